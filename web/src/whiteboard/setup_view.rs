//! The start of a story as a table that looks like the picture: servers with their names, roles, terms and logs.

use leptos::prelude::*;
use leptos::web_sys::{Event, HtmlInputElement};
use raft_core::{ServerId, Term};
use raft_sim_classroom::possible_logs::{MOST_TERMS, PastedQuestion};
use raft_sim_classroom::whiteboard::{MAX_FIRST_INDEX, Setup, SetupRole, TEMPLATES};
use raft_sim_picture::marks::hue;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::draft::{self, draft, edit, parse_number, with_row};
use super::entry_view::{EntryField, EntryTools, SelectedEntry};
use super::moves_view::ServerButtons;
use super::verdict_view::{LogsVerdict, UncheckedLogs};
use super::{session, story, text as texts};
use crate::components::board::of_server;
use crate::components::reference_view::with_references;
use crate::dom::browser;
use crate::dom::events::select_all;
use crate::dom::fields::{Labelled, PasteField};
use crate::dom::flow::{Anew, Repeat, When};
use crate::dom::widgets::CloseButton;
use crate::host::{self, scheduler};
use crate::signal::react;
use crate::state::learning::exam::WantsPaste;
use crate::state::page::{Page, use_page};
use crate::state::run::work::DraftField;
use crate::text::language::{t, verbatim};

const ROLES: [(SetupRole, &str); 3] =
    [(SetupRole::Follower, "follower"), (SetupRole::Leader, "leader"), (SetupRole::Down, "crashed")];

/// Returns the handler of a field that changes the draft. Afterwards the field shows what the draft has.
fn on_edit(
    page: Page,
    shown: impl Fn() -> String + 'static,
    change: impl Fn(&mut Setup, &str) -> Result<(), Text> + 'static,
) -> impl Fn(Event) + 'static {
    move |event| {
        let field: HtmlInputElement = event_target(&event);
        edit(page, |setup| change(setup, &field.value()));
        field.set_value(&untrack(&shown));
    }
}

/// The column beside the table: how to draw, what is wrong, and whether Raft can reach these logs.
#[component]
pub(super) fn SetupPanel(stories: ViewFn) -> impl IntoView {
    let page = use_page();

    // The first template is the empty whiteboard.
    let paper_templates = &TEMPLATES[1..];
    let template = move |&(name, title, _): &(&'static str, &'static str, &str)| {
        view! { <button on:click=move |_| session::edit(page, |editor| editor.use_template(name))>{t(title)}</button> }
    };

    let lists_stories = move || !page.is_embed && !draft::has_moves(page) && !draft(page).shows_answers.get();
    let can_be_checked = move || draft(page).setup.with(Setup::can_be_checked);

    let advice = move || {
        let is_drawing = draft(page).problem.with(Option::is_none) && !draft(page).shows_answers.get();
        let words = draft(page).setup.with(Setup::advice)?;
        is_drawing.then(|| view! { <p class="board-note">{t(words)}</p> })
    };

    view! {
        <div class="message-panel setup-panel">
            <div class="board-advice">
                <h3>{t("Draw the start")}</h3>
                <p>{t(texts::HOW_TO_DRAW)}</p>
                <TablePaste />
                <p class="templates" hidden=page.is_embed>
                    {t("From the paper:")}
                    {paper_templates.iter().map(template).collect_view()}
                </p>
            </div>
            <Anew view=advice />
            <When holds=lists_stories>{stories.run()}</When>
            <When holds=can_be_checked fallback=UncheckedLogs>
                <LogsVerdict />
            </When>
        </div>
    }
}

/// The field for a printed table or a whole question. It lists the lines and commands that it has not read.
#[component]
fn TablePaste() -> impl IntoView {
    let page = use_page();
    let pasted = RwSignal::new(None);
    let lost_commands = RwSignal::new(Vec::new());

    let typed = keep_typed_table(page);

    let take = move |text: String| {
        pasted.set(None);
        lost_commands.set(Vec::new());
        let is_read = edit(page, |setup| {
            let mut question = PastedQuestion::read(&[&text]).map_err(Text::verbatim)?;
            question.table.logs.no_op = setup.has_no_op;
            *setup = Setup::of_table(&question.table);
            lost_commands.set(setup.add_writes_of(&question));
            pasted.set(Some(question));
            Ok(())
        });
        if is_read {
            page.set_draft(DraftField::Table, None);
        }
    };

    // Another part of the page can ask for this field.
    let wants_paste = page.state::<WantsPaste>().0;
    react(move || {
        if wants_paste.get() {
            scheduler::soon(move || {
                wants_paste.set(false);
                if let Some(details) = browser::find("details:has(#logs-paste)") {
                    browser::set(&details, "open", "");
                }
                host::focus("logs-paste");
            });
        }
    });

    let unread = move || {
        let question = pasted.get()?;
        Some(view! { <UnreadParts warning=question.warning()? parts=question.unread /> })
    };
    let lost = move || {
        let parts = lost_commands.get();
        let warning = text!("An entry can hold only a write such as x=1, so these commands are left out:");
        (!parts.is_empty()).then(|| view! { <UnreadParts warning parts /> })
    };

    view! {
        <PasteField
            id="logs-paste"
            title="Paste a table of logs"
            button="Read these logs"
            example="a: 1 1 2\nb: [1][1][3]"
            take
            pasted=typed
        />
        <Anew view=unread />
        <Anew view=lost />
    }
}

/// Returns the text of the field for a table. The open run keeps it until it has been read.
fn keep_typed_table(page: Page) -> RwSignal<String> {
    let typed = RwSignal::new(String::new());
    let kept = move || untrack(|| page.draft(DraftField::Table)).unwrap_or_default();
    react(move || {
        page.visit.track();
        typed.set(kept());
    });
    react(move || {
        let text = typed.get();
        untrack(|| page.set_draft(DraftField::Table, Some(text).filter(|text| !text.is_empty())));
    });
    typed
}

/// The parts of a pasted text that the table does not have.
#[component]
fn UnreadParts(warning: Text, parts: Vec<String>) -> impl IntoView {
    view! {
        <div class="unread-lines" role="status">
            <b>{t(warning)}</b>
            <ul>{parts.into_iter().map(|part| view! { <li>{part}</li> }).collect_view()}</ul>
        </div>
    }
}

/// The table, and the controls under it.
#[component]
pub(super) fn SetupTable() -> impl IntoView {
    let page = use_page();
    let selected = RwSignal::new(None::<SelectedEntry>);
    let first_index = Memo::new(move |_| draft(page).setup.with(|setup| setup.labels.first_index() as usize));
    let columns = Memo::new(move |_| {
        let longest = draft(page).setup.with(|setup| setup.rows.iter().map(|row| row.log.len()).max().unwrap_or(0));
        field_count(longest, first_index.get())
    });
    let rows = move || draft(page).setup.with(|setup| setup.rows.len());
    let problem = move || if draft::hides_answer(page) { None } else { draft(page).problem.get() };
    let error = move || t(draft(page).refusal.get().or_else(problem).unwrap_or_default());

    view! {
        <div
            class="stage setup"
            style=("--columns", move || columns.get().to_string())
            style=("--rows", move || rows().to_string())
        >
            <div class="setup-rows">
                <div class="setup-indexes" aria-hidden="true">
                    <span>{t("index")}</span>
                    <div class="setup-log">
                        <Repeat count=move || columns.get() let:column>
                            <span>{move || first_index.get() + column}</span>
                        </Repeat>
                    </div>
                </div>
                <Repeat count=rows let:row>
                    <ServerRow row first_index selected />
                </Repeat>
            </div>
            <p class="setup-problem" role="alert">
                {error}
            </p>
            <EntryTools selected />
        </div>
        <SetupControls />
    }
}

/// Returns the number of fields for a log: its entries from `first_index` on, and an empty field that adds one.
fn field_count(log_length: usize, first_index: usize) -> usize {
    let visible_entries = (log_length + 1).saturating_sub(first_index);
    visible_entries + 1
}

/// The server in a row; `None` after the row was removed.
type RowServer = Memo<Option<ServerId>>;

/// Returns the label of a control with the name of its server. It watches the run, in which that name can change.
fn label(page: Page, id: RowServer, words: &'static str) -> impl Fn() -> Option<String> + Copy {
    move || page.watch(|_| id.get().map(|id| t(of_server(words, id))))
}

fn term(page: Page, row: usize) -> Term {
    with_row(page, row, Setup::term_of)
}

fn role(page: Page, row: usize) -> Option<SetupRole> {
    with_row(page, row, |_, row| Some(row.role))
}

#[component]
fn ServerRow(row: usize, first_index: Memo<usize>, selected: RwSignal<Option<SelectedEntry>>) -> impl IntoView {
    let page = use_page();
    let id = Memo::new(move |_| with_row(page, row, |_, row| Some(row.id)));

    let name = move || with_row(page, row, |setup, row| setup.labels.name(row.id));
    let rename = on_edit(page, name, move |setup, typed| setup.labels.set_name(setup.rows[row].id, typed));
    let vote = move || with_row(page, row, |_, row| row.vote.map(|vote| t(text!("voted for {vote}", vote))));
    let fields = move || field_count(with_row(page, row, |_, row| row.log.len()), first_index.get());

    view! {
        <div
            class=move || format!("setup-row hue{}", hue(term(page, row)))
            data-leader=move || role(page, row) == Some(SetupRole::Leader)
            role="group"
            tabindex="-1"
            aria-label=name
        >
            <input
                class="setup-name"
                aria-label=label(page, id, "Name")
                spellcheck="false"
                prop:value=name
                on:change=rename
                on:focus=select_all
            />
            <div class="setup-facts">{role_field(page, row, id)} {term_field(page, row, id)} <small>{vote}</small></div>
            <div class="setup-log">
                <Repeat count=fields let:column>
                    <EntryField row index=Signal::derive(move || first_index.get() + column) selected />
                </Repeat>
            </div>
            {row_buttons(page, row, id)}
        </div>
    }
}

fn role_field(page: Page, row: usize, id: RowServer) -> impl IntoView {
    let set_role = move |event| {
        if let Some((role, _)) = ROLES.into_iter().find(|(_, name)| *name == event_target_value(&event)) {
            edit(page, |setup| {
                setup.set_role(row, role);
                Ok(())
            });
        }
    };
    let option = |(choice, name): (SetupRole, &'static str)| {
        view! {
            <option value=name prop:selected=move || role(page, row) == Some(choice)>
                {t(name)}
            </option>
        }
    };

    view! {
        <select aria-label=label(page, id, "Role") on:change=set_role>
            {ROLES.map(option).collect_view()}
        </select>
    }
}

fn term_field(page: Page, row: usize, id: RowServer) -> impl IntoView {
    let shown = move || term(page, row).to_string();
    let set_term = on_edit(page, shown, move |setup, typed| {
        setup.set_term(row, parse_number(typed, 0, MOST_TERMS)?.map(Term));
        Ok(())
    });

    view! {
        <label>
            {t("term")}
            <input
                aria-label=label(page, id, "Term")
                inputmode="numeric"
                prop:value=shown
                on:change=set_term
                on:focus=select_all
            />
        </label>
    }
}

/// Returns the buttons that make a first move with the server, and the one that removes it.
fn row_buttons(page: Page, row: usize, id: RowServer) -> impl IntoView {
    // During a question, buttons that only a possible start has would give the answer away.
    let can_move = Memo::new(move |_| draft(page).problem.with(Option::is_none) && !draft::hides_answer(page));
    let move_buttons = move || {
        let id = id.get()?;
        can_move.get().then(|| view! { <ServerButtons id has_menu=false /> })
    };

    let remove = move || _ = edit(page, |setup| setup.remove_server(row));
    let remove_button = move || {
        let id = id.get()?;
        page.version.track();
        Some(view! { <CloseButton name=of_server("Remove", id) close=remove /> })
    };

    view! {
        <div class="setup-moves">
            <Anew view=move_buttons />
            <Anew view=remove_button />
        </div>
    }
}

/// The settings of the whole start, and the way to the picture.
#[component]
fn SetupControls() -> impl IntoView {
    let page = use_page();

    let first_index = move || draft(page).setup.with(|setup| setup.labels.first_index().to_string());
    let set_first_index = on_edit(page, first_index, |setup, typed| {
        setup.renumber(parse_number(typed, 1, MAX_FIRST_INDEX)?.unwrap_or(1));
        Ok(())
    });

    let set_no_op = move |event| {
        edit(page, |setup| {
            setup.has_no_op = event_target_checked(&event);
            Ok(())
        });
    };

    let is_blocked = move || draft(page).problem.with(Option::is_some) && !draft::hides_answer(page);
    let finish = move |_| {
        if draft(page).problem.with_untracked(Option::is_none) {
            story::show_end(page);
        } else {
            // The reason why there are no moves is the answer.
            draft(page).is_asked.set(false);
        }
    };

    view! {
        <div class="board-moves">
            <button on:click=move |_| _ = edit(page, Setup::add_server)>{t("Add server")}</button>
            <Labelled name="First index">
                <input inputmode="numeric" prop:value=first_index on:change=set_first_index on:focus=select_all />
            </Labelled>
            <label>
                <input
                    type="checkbox"
                    prop:checked=move || draft(page).setup.with(|setup| setup.has_no_op)
                    on:change=set_no_op
                />
                {with_references(t("New leaders append a no-op (§8)"))}
            </label>
            <span class="space" />
            <button aria-disabled=move || is_blocked().to_string() on:click=finish>
                <When holds=move || draft::has_moves(page) fallback=|| t("Go to the moves")>
                    {t("Replay the moves")}
                </When>
                <span aria-hidden="true">{verbatim("→")}</span>
            </button>
        </div>
    }
}

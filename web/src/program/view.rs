//! The panel with the editor and the results of the tests.

use leptos::html;
use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::session::{Editor, ProgramState, state};
use super::stored_view::StoredCodeCards;
use super::{Playing, STAGES, Test, script, stage_result, stored, text as texts};
use crate::components::panel::Panel;
use crate::components::reference_view::with_references;
use crate::dom::browser;
use crate::dom::fields::on_file;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::{NotLoaded, OuterLink, Prose};
use crate::host;
use crate::signal::SetIfNew as _;
use crate::state::keymap::Command;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::state::workspace::PROGRAM;
use crate::state::workspace::side_panel::scroll_to_top;
use crate::text::language::{t, verbatim};

/// The panel, as `app/side_panel.rs` lists it. The browser stores the code for the page itself, like saved runs, so an
/// embed has no such panel.
pub const PANEL: Panel = Panel {
    id: PROGRAM,
    title: texts::TITLE,
    view: || view! { <ProgramPanel /> }.into_any(),
    open: |_| scroll_to_top(),
    needs: Some(Command::SavedWork),
};

/// The panel about the reader's program.
#[component]
fn ProgramPanel() -> impl IntoView {
    if host::served_key().is_some() {
        view! { <PlayedProgram /> }.into_any()
    } else if browser::is_one_file() {
        view! {
            <div class="program-note">
                <p>{t(texts::NOT_CONTAINED)}</p>
            </div>
        }
        .into_any()
    } else {
        view! { <EditedProgram /> }.into_any()
    }
}

/// The panel of `raftlab play`.
#[component]
fn PlayedProgram() -> impl IntoView {
    let page = use_page();
    let servers = state(page).servers;

    let note = move || match servers.get().and_then(other_servers) {
        None => view! {
            <p>{t(texts::OUTSIDE)}</p>
            <div class="actions">
                <CompareButton />
            </div>
        }
        .into_any(),
        Some(reason) => view! {
            <OtherServers reason />
            <div class="actions">
                <RunButton />
            </div>
        }
        .into_any(),
    };

    view! {
        <div class="program-note">
            <When holds=move || servers.get() == Some(Playing::Starting)>
                <p role="status" class="program-says">
                    {t(texts::STARTS)}
                </p>
            </When>
            <div>
                <Anew view=note />
            </div>
        </div>
    }
}

/// The panel with the editor, or with the reason why it does not load.
#[component]
fn EditedProgram() -> impl IntoView {
    let editor = state(use_page()).editor;

    // After a failure, `Loading` builds the `CodeEditor` again, which tries once more.
    let load = move || {
        if editor.get_untracked() != Editor::Ready {
            editor.set_if_new(Editor::Loading);
        }
    };
    load();

    let load_error = move || match editor.get() {
        Editor::Loading | Editor::Ready => None,
        Editor::NotLoaded(file) => Some(view! { <NotLoaded file again=load /> }.into_any()),
        Editor::NeedsNode(command) => Some(view! { <NodeJsMissing command /> }.into_any()),
    };

    view! {
        <div class="program">
            <Anew view=load_error />
            <When holds=move || matches!(editor.get(), Editor::Loading | Editor::Ready)>
                <ProgramBar />
                <When holds=move || editor.get() == Editor::Ready>
                    <StoredCodeCards />
                </When>
                <div class="program-both">
                    <CodeEditor />
                    <ProgramResults />
                </div>
            </When>
        </div>
    }
}

/// Returns the kind of the servers and its reason, if they do not run the program.
fn other_servers(servers: Playing) -> Option<(&'static str, Text)> {
    match servers {
        Playing::Starting | Playing::Program => None,
        Playing::Recording => Some((texts::RECORDING, texts::NOT_ASKED.into())),
        Playing::BuiltIn(why) => Some((texts::BUILT_IN, why)),
    }
}

/// The sentences about servers that do not run the program.
#[component]
fn OtherServers(reason: (&'static str, Text), #[prop(optional)] class: Option<&'static str>) -> impl IntoView {
    let (what, why) = reason;
    view! {
        <p class=class>
            <b>{t(what)}</b>
            " "
            <Prose words=why />
        </p>
    }
}

/// The note of a page that was built without Node.js.
#[component]
fn NodeJsMissing(command: String) -> impl IntoView {
    let (instruction, link_or_command) = if command.is_empty() {
        let link = view! { <OuterLink href="https://nodejs.org">{verbatim("nodejs.org")}</OuterLink> };
        (texts::DOWNLOAD, link.into_any())
    } else {
        (texts::INSTALL, view! { <code>{command}</code> }.into_any())
    };

    view! {
        <div class="program-note" role="alert">
            <p>
                <b>{t(texts::NEEDS_NODE)}</b>
                " "
                {t(instruction)}
            </p>
            <p>{link_or_command}</p>
            <p>
                <Prose words=texts::SERVE_AGAIN />
            </p>
        </div>
    }
}

/// The buttons above the code.
#[component]
fn ProgramBar() -> impl IntoView {
    let page = use_page();
    let &ProgramState { editor, is_testing, .. } = state(page);

    let toggle_tests =
        move |_| if is_testing.get_untracked() { script::stop_tests(page) } else { script::start_tests(page) };

    view! {
        <fieldset class="actions editor-bar" disabled=move || editor.get() != Editor::Ready>
            <RunButton />
            <button on:click=toggle_tests>{move || t(if is_testing.get() { texts::STOP } else { texts::TEST })}</button>
            <CompareButton />
            <button on:click=move |_| script::save(page)>{t(texts::SAVE)}</button>
            <label class="button">
                <input type="file" on:change=on_file(move |file| script::open(page, file)) />
                {t(texts::OPEN)}
            </label>
            <button on:click=move |_| super::stored_view::begin_code(page, None)>{t(texts::USE_TEMPLATE)}</button>
        </fieldset>
    }
}

/// The button that lets the servers run the program.
#[component]
fn RunButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button class="primary" on:click=move |_| script::run(page)>
            {t(texts::RUN)}
        </button>
    }
}

/// The button that compares the program with the Raft of the page.
#[component]
fn CompareButton() -> impl IntoView {
    let page = use_page();
    view! { <button on:click=move |_| _ = page.dispatch(Task::CompareWithRaft)>{t(texts::COMPARE)}</button> }
}

/// The element that the script fills with the editor.
#[component]
fn CodeEditor() -> impl IntoView {
    let page = use_page();
    let host = NodeRef::<html::Div>::new();
    let code = stored::initial_code(page);
    host.on_load(move |host| script::show_editor(page, &host, code));

    view! { <div class="program-code" id="program-code" node_ref=host /> }
}

/// The messages about the program, and the results of its tests.
#[component]
fn ProgramResults() -> impl IntoView {
    let page = use_page();
    let &ProgramState { missing_file, servers, tests, outdated, status, error, .. } = state(page);
    let is_tested = move || tests.with(|tests| !tests.is_empty());

    let load_error = move || {
        let (file, request) = missing_file.get()?;
        Some(view! { <NotLoaded file again=move || script::try_again(page, request) /> })
    };
    let message = move || match servers.get() {
        _ if status.with(|status| !status.is_empty()) || error.with(|error| !error.is_empty()) => status.get(),
        Some(Playing::Starting) => texts::STARTS.into(),
        Some(Playing::Program) => texts::PLAYS.into(),
        _ => Text::default(),
    };
    let servers_note = move || {
        let reason = other_servers(servers.get()?)?;
        Some(view! { <OtherServers reason class="program-about" /> })
    };

    view! {
        <div class="program-results" tabindex="0">
            <Anew view=load_error />
            <p role="alert" class="program-wrong">
                {move || verbatim(error.get())}
            </p>
            <p role="status" class="program-says">
                {move || t(message())}
            </p>
            <When holds=move || !is_tested()>
                <p class="program-about">{t(texts::ABOUT)}</p>
            </When>
            <When holds=move || servers.with(Option::is_none)>
                <p class="program-about">{t(texts::NOT_YET)}</p>
            </When>
            <Anew view=servers_note />
            <GuideLinks />
            <When holds=move || is_tested() && outdated.get()>
                <p class="program-about">{t(texts::OUTDATED)}</p>
            </When>
            <ol class="program-stages" aria-label=t(texts::RESULTS)>
                {STAGES.iter().map(|&(name, about)| live_stage(name, about, tests)).collect_view()}
            </ol>
        </div>
    }
}

/// Returns a [`StageResult`] that is built again only with a new test of its own, so its button keeps the focus.
fn live_stage(name: &'static str, about: &'static str, all_tests: RwSignal<Vec<Test>>) -> impl IntoView {
    let own_tests =
        move || all_tests.with(|tests| tests.iter().filter(|test| test.stage == name).cloned().collect::<Vec<_>>());
    let count = Memo::new(move |_| own_tests().len());

    let stage = move || {
        count.get(); // This is the only subscription.
        view! { <StageResult name about tests=untrack(own_tests) /> }
    };
    view! { <Anew view=stage /> }
}

/// The links to the docs if they exist: a release has them, a development build does not.
#[component]
fn GuideLinks() -> impl IntoView {
    let docs = browser::root().get_attribute("data-docs")?;
    let [guide, reference] =
        ["write-your-own-raft.html", "test-protocol.html#inputs"].map(|file| [&docs, file].concat());

    Some(view! {
        <p class="program-links">
            <OuterLink href=guide>{t(texts::GUIDE)}</OuterLink>
            <OuterLink href=reference>{t(texts::REFERENCE)}</OuterLink>
        </p>
    })
}

/// A stage with its result, and with the tests that did not pass.
#[component]
fn StageResult(name: &'static str, about: &'static str, tests: Vec<Test>) -> impl IntoView {
    let result = stage_result(&tests);
    let passed_count = tests.iter().filter(|test| test.passed == Some(true)).count();
    let problems = tests.into_iter().filter(|test| test.passed != Some(true));

    view! {
        <li data-result=result>
            <b>{verbatim(name)}</b>
            " "
            <span>{with_references(t(about))}</span>
            {(passed_count > 0).then(|| view! { <small>{t(texts::passed(passed_count))}</small> })}
            {problems.map(|test| view! { <TestProblem test /> }).collect_view()}
        </li>
    }
}

/// A test that did not pass, with the button that shows its run.
#[component]
fn TestProblem(test: Test) -> impl IntoView {
    let page = use_page();

    let title = (!test.title.is_empty()).then(|| {
        view! {
            <p>
                <b>{t(Text::from(test.title))}</b>
            </p>
        }
    });
    let show_button = test.recording.map(|recording| {
        let show = move |_| _ = page.dispatch(Task::ShowRecording(recording.clone()));
        view! {
            <button class="primary" on:click=show>
                {t(texts::SHOW)}
            </button>
        }
    });

    view! { <div class="program-test">{title} <p>{with_references(t(Text::from(test.message)))}</p> {show_button}</div> }
}

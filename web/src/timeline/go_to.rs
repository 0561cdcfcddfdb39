//! The card that searches for an event or a condition, or goes to a time.

use leptos::html;
use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Goal, Stop};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{parse_time, read_condition};

use super::conditions::refusal;
use super::search::{Find, GoToState, go, show_status, start_search};
use super::text as texts;
use super::transport::NextListedEventButton;
use crate::components::popover::PopoverCard;
use crate::dom::events::{on_enter, on_number};
use crate::dom::fields::{Choice, for_code};
use crate::dom::flow::When;
use crate::host;
use crate::state::keymap::{self, Command};
use crate::state::page::tasks::Task;
use crate::state::page::{Model, use_page};
use crate::state::playback::{InVain, Playback};
use crate::state::workspace::popover::Popover;
use crate::text::common;
use crate::text::language::t;

/// The time limits to choose from for a condition.
const LIMITS_SECONDS: [u64; 4] = [10, 60, 600, 3_600];
const DEFAULT_LIMIT_SECONDS: u64 = LIMITS_SECONDS[1];

/// The card that starts a search.
#[component]
pub fn GoToCard() -> impl IntoView {
    let page = use_page();
    let chosen = &page.state::<GoToState>().kind;
    let kinds = Stop::ALL
        .map(|(kind, name)| view! { <Choice value=name name=texts::kind(kind) is_chosen=kind == chosen.get() /> });

    let pick = move |event| {
        if let Some(kind) = Stop::find(&event_target_value(&event)) {
            page.state::<GoToState>().kind.set(kind);
        }
    };

    view! {
        <PopoverCard popover=Popover::GoTo title=texts::TITLE>
            <div class="row">
                <select class="wide first full" aria-label=t(texts::KIND) on:change=pick>
                    {kinds.collect_view()}
                </select>
            </div>
            <div class="row">
                <FindButton words=texts::PREVIOUS command=Command::FindPrevious />
                <FindButton words=texts::NEXT command=Command::FindNext />
            </div>
            <MomentForm />
            <ConditionForm />
            <SearchStatus />
            <div class="row">
                {(!page.is_embed).then(|| view! { <NextListedEventButton /> })}
                <button on:click=move |_| _ = page.dispatch(Task::Compare)>{t(texts::COMPARE)}</button>
            </div>
        </PopoverCard>
    }
}

/// The button that goes to the next or the previous event, with its key.
#[component]
fn FindButton(words: &'static str, command: Command) -> impl IntoView {
    let page = use_page();
    let is_forward = command == Command::FindNext;
    let find = move |_| go(page, is_forward);
    view! { <button on:click=find>{t(words)} <kbd aria-hidden="true">{t(keymap::shown(command))}</kbd></button> }
}

/// A field for a line of text that can be wrong. Typing clears its error.
#[component]
fn CheckedField(
    id: &'static str,
    example: &'static str,
    text: RwSignal<String>,
    error: RwSignal<Text>,
    /// Runs when Enter is pressed.
    enter: impl Fn() + 'static,
    /// The id of its suggestions.
    #[prop(optional)]
    list: Option<&'static str>,
    #[prop(optional)] node_ref: NodeRef<html::Input>,
) -> impl IntoView {
    let typed = move |event| {
        text.set(event_target_value(&event));
        error.set(Text::default());
    };

    view! {
        <input
            use:for_code
            class="wide mono"
            id=id
            list=list
            aria-describedby=format!("{id}-wrong")
            placeholder=t(example)
            aria-invalid=move || error.with(|error| !error.is_empty()).to_string()
            node_ref=node_ref
            on:input=typed
            on:keydown=on_enter(enter)
        />
    }
}

/// The error of the [`CheckedField`] with an id.
#[component]
fn FieldError(of: &'static str, error: RwSignal<Text>) -> impl IntoView {
    view! {
        <p class="warm" id=format!("{of}-wrong") role="alert">
            {move || t(error.get())}
        </p>
    }
}

/// The field for a time, and the button that goes there.
#[component]
fn MomentForm() -> impl IntoView {
    let page = use_page();
    let text = RwSignal::new(String::new());
    let error = RwSignal::new(Text::default());

    let go = move || {
        // The field also accepts the format of the clock: `820.0 ms`.
        let without_spaces: String = text.get_untracked().split_whitespace().collect();
        match parse_time(&without_spaces) {
            Some(to) => {
                page.pause();
                page.seek(to);
            }
            None => error.set(texts::no_moment(&without_spaces)),
        }
    };

    view! {
        <div>
            <label for="to-moment">{t(texts::MOMENT)}</label>
            <div class="row">
                <CheckedField id="to-moment" example="1.5s" text error enter=go />
                <button on:click=move |_| go()>{t(texts::GO)}</button>
            </div>
            <FieldError of="to-moment" error />
        </div>
    }
}

/// The fields for a condition and a time limit, and the button that runs until the condition holds.
#[component]
fn ConditionForm() -> impl IntoView {
    let page = use_page();
    let text = RwSignal::new(String::new());
    let error = RwSignal::new(Text::default());
    let input = NodeRef::<html::Input>::new();
    let limit_seconds = RwSignal::new(DEFAULT_LIMIT_SECONDS);
    let suggestions = ["leader", "no leader", "joint", "quiet", "not safe", "commit >= 2 on all", "C1 got ok"];

    let scenario = page.scenario();
    let is_refused = |condition: &str| {
        read_condition(condition, &scenario).is_ok_and(|(predicate, _)| refusal(&scenario, &predicate).is_some())
    };
    let suggestions: Vec<&'static str> = suggestions.into_iter().filter(|condition| !is_refused(condition)).collect();

    // The card does not submit a form, because a sandboxed frame refuses that.
    let run = move || {
        let condition = text.get_untracked();
        match page.read(|playback| read_condition(&condition, playback.scenario())) {
            Ok((predicate, typed_limit)) => {
                if let Some(reason) = refusal(&page.scenario(), &predicate) {
                    return error.set(common::error(reason));
                }

                let limit = typed_limit.unwrap_or(Time::seconds(limit_seconds.get_untracked()));
                let failing = texts::nowhere(&condition, common::length(limit));
                let status = Find::Looks { what: Text::verbatim(condition), failing };
                start_search(page, Goal::Holds(predicate), limit, InVain::Stay, status);
            }
            Err(mistake) => {
                // The wrong word is selected, so the error needs no line or column.
                if let Some(input) = input.get_untracked() {
                    let start = mistake.column.saturating_sub(1);
                    let _ = input.focus();
                    let _ = input.set_selection_range(start, start + mistake.found.chars().count() as u32);
                }
                error.set(common::mistake(&mistake));
            }
        }
    };
    let limit_choice = |seconds: u64| {
        let is_chosen = seconds == DEFAULT_LIMIT_SECONDS;
        view! { <Choice value=seconds.to_string() name=texts::limit(seconds) is_chosen /> }
    };

    view! {
        <div>
            <label for="until">{t(texts::CONDITION)}</label>
            <div class="row">
                <CheckedField id="until" example="S1 is leader" list="until-some" node_ref=input text error enter=run />
                <datalist id="until-some">
                    {suggestions.into_iter().map(|condition| view! { <option value=condition /> }).collect_view()}
                </datalist>
            </div>
            <FieldError of="until" error />
            <div class="row">
                <label>
                    {t(texts::AT_MOST)}
                    <select aria-label=t(texts::WITHIN) on:change=on_number(move |seconds| limit_seconds.set(seconds))>
                        {LIMITS_SECONDS.map(limit_choice).collect_view()}
                    </select>
                </label>
                <button on:click=move |_| run()>{t(texts::RUN)}</button>
            </div>
        </div>
    }
}

/// The progress or the result of the search, and the button that cancels it.
#[component]
fn SearchStatus() -> impl IntoView {
    let page = use_page();
    // Any action of the reader ends the search.
    let is_seeking = move || page.with(Model::is_seeking);
    let message = move || {
        let (_, now) = page.moment.get();
        if let Some(to) = page.read(Playback::seek_goal) {
            return texts::looks(Text::verbatim(common::moment(to)), common::moment(now));
        }
        match &*page.state::<GoToState>().find.borrow() {
            Find::Looks { what, .. } if is_seeking() => texts::looks(what.clone(), common::moment(now)),
            Find::Said { message, version } if *version == page.read(Playback::version) => message.clone(),
            _ => Text::default(),
        }
    };
    let can_cancel = move || {
        page.moment.track();
        is_seeking()
    };

    let cancel = move |_| {
        page.change(Playback::cancel_move);
        show_status(page, Find::Idle);
        host::focus("until");
    };

    view! {
        <div class="row">
            <p class="wide" role="status">
                {move || t(message())}
            </p>
            <When holds=can_cancel>
                <button on:click=cancel>{t(texts::CANCEL)}</button>
            </When>
        </div>
    }
}

//! The card that searches for an event or a condition, or goes to a time.

use raft_sim_engine::world::World;
use raft_sim_scenario::text::Text;
use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::{Event, HtmlInputElement};
use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Stop};
use raft_sim_scenario::{parse_time, read_condition};

use super::text as says;
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{code_field, option, row, text_button};
use crate::state::app_state::{Model, Page};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::state::playback::Playback;
use crate::state::popover;
use crate::state::popover::Popover;
use crate::state::tasks::Task;
use crate::text::common;

/// The state of a search for a moment.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Find {
    /// There is no search.
    #[default]
    Idle,
    /// The search runs.
    Looks {
        /// The target, in words.
        what: Text,
        /// The message for a search without a result.
        failing: Text,
        /// The event to return to if the search finds nothing.
        back: Option<u64>,
    },
    /// The result.
    Said(Text),
}

/// Shows the state of the search.
fn tell(page: Page, find: Find) {
    FIND.set(find);
    // The elements listen to this signal.
    page.moment.update(|_| ());
}

/// Shows the result of a search.
pub fn ended(page: Page, progress: Progress) {
    let Find::Looks { what, failing, back } = FIND.take() else { return };
    let said = match progress {
        Progress::Open => return,
        Progress::Found => says::found(what, common::moment(page.now())),
        Progress::Nowhere => {
            back.into_iter().for_each(|event| page.seek_event(event));
            failing
        }
    };
    tell(page, Find::Said(said));
}

/// Starts a search that covers at most this simulated time.
pub fn look_for(page: Page, goal: Goal, within: Time, find: Find) {
    page.poster.set(false);
    page.change(|playback| playback.look_for(goal, within));
    tell(page, find);
}

thread_local! {
    static FIND: RefCell<Find> = const { RefCell::new(Find::Idle) };
    /// The last selected kind of event.
    static KIND: Cell<Stop> = const { Cell::new(Stop::Election) };
}

/// The simulated time in which an event must occur.
const FAR: Time = Time::seconds(600);

/// The time limits to choose from, in seconds.
const WITHIN: [u64; 4] = [10, 60, 600, 3_600];

/// Goes to the next or previous event of the selected kind.
pub fn go(page: Page, forward: bool) {
    let kind = KIND.get();
    let goal = if forward { Goal::Next(kind) } else { Goal::Previous(kind) };
    let what = Text::from(says::kind(kind));
    let failing = if forward {
        says::none_after(what.clone(), says::limit(FAR.0 / 1_000_000))
    } else {
        says::none_before(what.clone())
    };
    let back = Some(page.world(World::events));
    look_for(page, goal, FAR, Find::Looks { what, failing, back });
}

/// The card that starts a search.
pub fn go_to_card(page: Page) -> El {
    let choice = |(kind, name): &(Stop, &str)| option(name, says::kind(*kind), *kind == KIND.get());
    let pick = |event: Event| {
        if let Some(kind) = Stop::find(&event_target_value(&event)) {
            KIND.set(kind);
        }
    };
    let kinds = html("select").class("wide first full").attr("aria-label", says::KIND).on("change", pick);
    let button = |words: &str, forward, key| {
        let key = html("kbd").attr("aria-hidden", "true").text(keymap::shown(key));
        text_button(words, move || go(page, forward)).child(key)
    };
    popover::card(page, says::TITLE, Popover::GoTo)
        .child(row().child(kinds.children(Stop::ALL.iter().map(choice))))
        .child(row().child(button(says::PREVIOUS, false, Command::FindPrevious)).child(button(
            says::NEXT,
            true,
            Command::FindNext,
        )))
        .child(to_moment(page))
        .child(until(page))
        .child(status(page))
        .child(row().child(text_button(says::COMPARE, move || _ = page.dispatch(Task::CompareBranch(None)))))
}

/// A text field with its label and its error.
struct CheckedField {
    text: RwSignal<String>,
    wrong: RwSignal<Text>,
    field: El,
    alert: El,
}

fn line(id: &str, placeholder: &str) -> CheckedField {
    let (text, wrong) = (RwSignal::new(String::new()), RwSignal::new(Text::default()));
    let described = format!("{id}-wrong");
    let field = code_field()
        .class("wide mono")
        .attr("id", id)
        .attr("aria-describedby", &described)
        .attr("placeholder", placeholder)
        .truth("aria-invalid", move || !wrong.with(|wrong| wrong.is_empty()))
        .on("input", move |event| {
            text.set(event_target_value(&event));
            wrong.set(Text::default());
        });
    let alert = html("p").class("warm").attr("id", &described).attr("role", "alert").say(move || wrong.get());
    CheckedField { text, wrong, field, alert }
}

fn to_moment(page: Page) -> El {
    let CheckedField { text, wrong, field, alert } = line("to-moment", "1.5s");
    let go = move || {
        // The field also accepts the format of the clock: `820.0 ms`.
        let plain: String = text.get_untracked().split_whitespace().collect();
        match parse_time(&plain) {
            Some(to) => {
                page.pause();
                page.seek(to);
            }
            None => wrong.set(says::no_moment(&plain)),
        }
    };
    html("div")
        .child(html("label").attr("for", "to-moment").text(says::MOMENT))
        .child(row().child(field.on_enter(go)).child(text_button(says::GO, go)))
        .child(alert)
}

fn until(page: Page) -> El {
    let CheckedField { text, wrong, field, alert } = line("until", "S1 is leader");
    let field = field.attr("list", "until-some");
    let within = RwSignal::new(WITHIN[1]);
    let some = ["leader", "no leader", "joint", "quiet", "not safe", "commit >= 2 on all", "C1 got ok"];
    let list = html("datalist").attr("id", "until-some");
    let list = list.children(some.map(|condition| html("option").attr("value", condition)));
    // The card does not submit a form, because a sandboxed frame refuses that.
    let input: HtmlInputElement = field.as_node();
    let run = move || {
        let condition = text.get_untracked();
        match page.read(|playback| read_condition(&condition, playback.scenario())) {
            Ok((predicate, limit)) => {
                let limit = limit.unwrap_or(Time::seconds(within.get_untracked()));
                let failing = says::nowhere(&condition, common::length(limit));
                look_for(
                    page,
                    Goal::Holds(predicate),
                    limit,
                    Find::Looks { what: Text::verbatim(condition), failing, back: None },
                );
            }
            Err(error) => {
                let start = error.column.saturating_sub(1);
                let _ = input.focus();
                let _ = input.set_selection_range(start, start + error.found.chars().count() as u32);
                // The text has only one line, so the error needs no line number. The wrong word is selected.
                wrong.set(common::mistake(&error));
            }
        }
    };
    let time = |seconds: u64| option(seconds, says::limit(seconds), seconds == WITHIN[1]);
    let pick = move |seconds| within.set(seconds);
    let limit = html("select").attr("aria-label", says::WITHIN).on_number("change", pick).children(WITHIN.map(time));
    let go = text_button(says::RUN, run.clone());
    html("div")
        .child(html("label").attr("for", "until").text(says::CONDITION))
        .child(row().child(field.on_enter(run)).child(list))
        .child(alert)
        .child(row().child(html("label").text(says::AT_MOST).child(limit)).child(go))
}

fn status(page: Page) -> El {
    // Any action of the reader ends the search.
    let under_way = move || page.with(Model::under_way);
    let said = move || {
        let (_, now) = page.moment.get();
        if let Some(to) = page.with(|model| model.jump) {
            return says::looks(Text::verbatim(common::moment(to)), common::moment(now));
        }
        FIND.with_borrow(|find| match find {
            Find::Looks { what, .. } if under_way() => says::looks(what.clone(), common::moment(now)),
            Find::Said(words) => words.clone(),
            _ => Text::default(),
        })
    };
    let looks = move || {
        page.moment.track();
        under_way()
    };
    let cancel = move || {
        let press = move || {
            page.change(Playback::give_up);
            tell(page, Find::Idle);
            browser::focus("until");
        };
        text_button(says::CANCEL, press)
    };
    row().child(html("p").class("wide").attr("role", "status").say(said)).when(looks, cancel)
}

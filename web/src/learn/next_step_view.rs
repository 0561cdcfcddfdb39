//! The suggestion under the ring, with the button that carries it out.

use leptos::prelude::untrack;
use raft_core::Time;
use raft_sim_explain::why::Question;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use super::next_step::{Hint, Try, hint};
use super::{course_view, library_text};
use crate::dom::element::{El, html, react};
use crate::dom::scheduler;
use crate::dom::signal::RwSignal;
use crate::state::app_state::{Dialog, Page};
use crate::state::tasks::Task;
use crate::text::common;

/// The shortest real time that a suggestion stays while time runs, in microseconds.
const LONG_ENOUGH: u64 = 1_200_000;

/// The simulated time that the reader watches again: enough for a write.
const BACK: Time = Time::millis(100);

/// Returns the suggestion for the present moment. It stays long enough to be read.
fn steady(page: Page) -> RwSignal<Hint> {
    let said = move || page.cluster.with(|cluster| hint(cluster, page.tried.get()));
    let line = RwSignal::new(untrack(said));
    let mut since = 0;
    react(Box::new(move || {
        page.moment.track();
        let (wanted, real) = (said(), scheduler::clock());
        // The reader needs time for each line, but a server that leads already must not be called a candidate.
        let passes = line.with_untracked(|line| line.passes);
        let early = page.playing.get() && real < since + LONG_ENOUGH && !passes;
        if !early && line.with_untracked(|line| *line != wanted) {
            since = real;
            line.set(wanted);
        }
    }));
    line
}

/// Returns the suggestion in one line.
pub fn line(page: Page) -> El {
    let [says, offer] = parts(page);
    html("div").class("hint").child(says).child(offer)
}

/// Returns the sentence of the suggestion, and the place of its button. The button stays while its text changes, so
/// that it keeps the focus.
pub fn parts(page: Page) -> [El; 2] {
    let line = steady(page);
    let offer = move || line.with(|line| line.offer);
    let take = move || {
        if let Some(offer) = line.with_untracked(|line| line.offer) {
            take(page, offer);
        }
    };
    let button = move || {
        html("button").say(move || offer().map(|offer| offer_words(page, offer)).unwrap_or_default()).click(take)
    };
    let says = html("span").class("says").say(move || line.with(|line| line.says.clone()));
    [says, html("span").class("suggested").when(move || offer().is_some(), button)]
}

fn offer_words(page: Page, offer: Try) -> Text {
    match offer {
        Try::CrashLeader => "Crash the leader".into(),
        Try::Write => text!("Write x={value}", value = page.next_value()),
        Try::WatchAgain => "Watch it again".into(),
        Try::Restart(id) => text!("Restart {server}", server = id),
        Try::Heal => "Heal all links".into(),
        Try::Why => common::WHY.into(),
        Try::Course => library_text::START.into(),
        Try::Share => "Share this run".into(),
    }
}

/// Carries out the suggested action.
fn take(page: Page, offer: Try) {
    match offer {
        Try::CrashLeader => page.crash_leader(),
        Try::Write => page.write_next(None),
        Try::WatchAgain => {
            page.tried.update(|tried| tried.back = true);
            page.seek(page.now().since(BACK));
            page.play();
        }
        Try::Restart(id) => {
            page.act(Action::Restart(Who::Server(id)));
            page.play();
        }
        Try::Heal => page.heal(),
        Try::Why => _ = page.dispatch(Task::AnswerWhy(Question::NoLeader, None)),
        Try::Course => course_view::resume(page),
        Try::Share => page.dialog.set(Some(Dialog::Share)),
    }
}

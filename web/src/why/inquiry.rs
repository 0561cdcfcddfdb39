//! The one open question of the page. Nothing is computed before a question is asked.
//!
//! Most questions are about a moment: they pause the run, and have a [`Why`]. The question about *speed*, "Why are
//! writes slow?", is about the whole cluster, and `slow_writes_view` computes its answer.

use std::cell::RefCell;

use raft_library::bottleneck::Obstacle;
use raft_sim_explain::inspect::Subject;
use raft_sim_explain::why::{Question, Step};
use raft_sim_scenario::text::Text;

use super::{Reply, card_of, first_question};
use crate::drawing::emphasis::Fact;
use crate::host;
use crate::host::scheduler::Job;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::selection::Selection;

/// The question, its answer, and the state of the search for steps.
#[derive(Clone, PartialEq, Debug)]
pub struct Why {
    pub reply: Reply,
    pub solution: Solution,
}

/// The state of the search for steps that would change the answer, which `solution` runs.
#[derive(Clone, PartialEq, Debug)]
pub enum Solution {
    /// No search was started.
    Unasked,
    Searching,
    /// The search ended without a result.
    NotFound(Text),
    /// The found steps in words, of which `done` have been executed.
    Steps {
        summary: Text,
        instructions: Vec<Text>,
        done: usize,
        is_running: bool,
    },
    /// The steps were executed and had another result.
    Missed,
}

#[derive(Default)]
struct Inquiry {
    /// The subject whose card shows the question. It stays after closing: a question is open only while `why` or
    /// `speed` is set. At most one of them is.
    card: RwSignal<Option<Subject>>,
    why: RwSignal<Option<Why>>,
    /// Set while the question is why writes are slow. Each new value asks it again.
    speed: RwSignal<Option<u32>>,
    /// The steps that the search has found, one for each instruction of [`Solution::Steps`]. [`forget`] clears them.
    found: RefCell<Vec<Step>>,
}

/// The running search for steps.
pub(super) static SEARCH: Job = Job::idle();

/// Returns the current question and its answer.
pub(super) fn asked(page: Page) -> RwSignal<Option<Why>> {
    page.state::<Inquiry>().why
}

/// Returns the signal that is set while the question is why writes are slow.
pub(super) fn asked_about_speed(page: Page) -> RwSignal<Option<u32>> {
    page.state::<Inquiry>().speed
}

pub(super) fn found_steps(page: Page) -> &'static RefCell<Vec<Step>> {
    &page.state::<Inquiry>().found
}

/// Returns true if the card of a subject has an open question, and subscribes to that.
pub(super) fn is_open(page: Page, subject: Subject) -> bool {
    let Inquiry { card, why, speed, .. } = page.state::<Inquiry>();
    card.get() == Some(subject) && (why.with(Option::is_some) || speed.with(Option::is_some))
}

pub(super) fn subject(page: Page) -> Subject {
    page.state::<Inquiry>().card.get_untracked().unwrap_or(Subject::Cluster)
}

/// Opens the questions about the emphasized or selected object, or else about the cluster. The same key closes them.
pub fn toggle(page: Page) {
    if close_if_shown(page) {
        return;
    }

    let emphasis = page.focus.get_untracked().shown();
    if let Some(Fact::Call(client, serial)) = emphasis {
        return ask(page, Question::Waits(client, Some(serial)));
    }

    let selected = page.selection.get_untracked().and_then(Selection::subject);
    let subject = emphasis.and_then(Fact::subject).or(selected).unwrap_or(Subject::Cluster);
    page.open_subject(subject);

    // Under load, the cluster's card opens with the question about speed: single entries commit too fast to follow.
    let can_measure_speed = || page.world(|world| Obstacle::of(world).is_none());
    if subject == Subject::Cluster && can_measure_speed() {
        return show_speed(page);
    }
    open(page, subject);
}

/// Answers the first question of a card.
pub(super) fn open(page: Page, subject: Subject) {
    answer(page, page.world(|world| first_question(subject, world)), subject);
}

/// Answers a question from another part of the page.
pub fn ask(page: Page, question: Question) {
    let subject = page.world(|world| card_of(question, world));
    page.open_subject(subject);
    answer(page, question, subject);
    reveal();
}

/// Asks why writes are slow, from another part of the page or from a button that the answer replaces.
pub fn ask_about_speed(page: Page) {
    page.open_subject(Subject::Cluster);
    show_speed(page);
    reveal();
}

/// Moves the focus to the answer, which also scrolls its card there.
pub(super) fn reveal() {
    host::focus_soon("why-answer");
}

/// Shows why writes are slow. That is about the cluster and not about a moment, so the run goes on.
pub(super) fn show_speed(page: Page) {
    // `Some` opens the question. `forget` then increments the count, which starts a new analysis.
    asked_about_speed(page).update(|count| *count = count.or(Some(0)));
    forget(page);
    page.state::<Inquiry>().card.set(Some(Subject::Cluster));
}

/// Pauses, and answers a question about the current moment on the card of a subject.
pub(super) fn answer(page: Page, question: Question, subject: Subject) {
    if untrack(|| page.hides_reasons()) {
        return;
    }

    page.pause();
    close(page);

    let reply = page.read(|playback| Reply::to(question, subject, playback));
    page.announcement.set(first_line(&reply));
    asked(page).set(Some(Why { reply, solution: Solution::Unasked }));
    page.state::<Inquiry>().card.set(Some(subject));
}

pub(super) fn first_line(reply: &Reply) -> Text {
    reply.lines.first().map(|line| line.text.clone()).unwrap_or_default()
}

/// Closes the question if its card is in view. Returns false otherwise.
pub fn close_if_shown(page: Page) -> bool {
    let is_shown = untrack(|| page.shows_subject(subject(page)) && is_open(page, subject(page)));
    if !is_shown {
        return false;
    }

    host::focus_found(".card-questions:focus-within > .inspect-fold");
    close(page);
    true
}

/// Closes the question and ends the search.
pub(super) fn close(page: Page) {
    asked_about_speed(page).set(None);
    forget(page);
}

/// Removes the answer and ends the search. The question why writes are slow fits any run, so it is asked again.
pub fn forget(page: Page) {
    asked_about_speed(page).update(|count| *count = count.map(|count| count + 1));
    asked(page).set(None);
    SEARCH.end();
    found_steps(page).take();
}

pub(super) fn reply(page: Page) -> Option<Reply> {
    asked(page).with_untracked(|why| why.as_ref().map(|why| why.reply.clone()))
}

/// Goes to the moment of the answer. If the run has changed since, it asks the question again.
pub(super) fn go_back(page: Page) {
    let Some(reply) = reply(page) else { return };
    page.pause();

    if page.read(|playback| playback.version()) != reply.version {
        let reply = page.read(|playback| Reply::to(reply.question, subject(page), playback));
        // The steps were found in the other run.
        forget(page);
        return asked(page).set(Some(Why { reply, solution: Solution::Unasked }));
    }

    if !page.read(|playback| reply.is_about_present(playback)) {
        page.seek_event(reply.events);
        // The question may have been asked between two events.
        if page.now() < reply.at {
            page.seek(reply.at);
        }
    }
}

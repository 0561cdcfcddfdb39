//! The open question of a card, and the search for the steps that would change its answer. It computes nothing before
//! a question is asked.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_library::bottleneck::Obstacle;
use raft_sim_explain::inspect::Subject;
use raft_sim_explain::narration::why::found as found_words;
use raft_sim_explain::why::{Found, Goal, Question, Search, Step};
use raft_sim_scenario::Action;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::scheduler::Job;
use crate::dom::{browser, scheduler};
use crate::drawing::emphasis::Fact;
use crate::state::app_state::{Page, Selection};
use crate::text::common;
use crate::text::common::steps;
use crate::why::{Reply, about, card_of};

/// The real time between two steps, in milliseconds.
const STEP: u64 = 450;

/// The question, its answer, and the state of the search for steps.
#[derive(Clone, PartialEq, Debug)]
pub struct Why {
    /// The answer.
    pub reply: Reply,
    /// The steps that would achieve the condition.
    pub way: Solution,
}

/// The state of the search for steps.
#[derive(Clone, PartialEq, Debug)]
pub enum Solution {
    /// No search was started.
    Unasked,
    /// The search runs.
    Looks,
    /// The search ended without a result.
    None(Text),
    /// The steps. `done` of them are carried out; `goes` is true while they are being carried out.
    Steps { head: Text, orders: Vec<Text>, done: usize, goes: bool },
    /// The steps were executed and had another result.
    Missed,
}

/// The one open question of the page.
#[derive(Default)]
struct Inquiry {
    /// The subject whose card shows it.
    card: RwSignal<Option<Subject>>,
    why: RwSignal<Option<Why>>,
    /// Set while the question is why writes are slow. Each new value asks it again.
    speed: RwSignal<Option<u32>>,
    /// The steps that the search has found.
    found: RefCell<Vec<Step>>,
}

/// The running search.
static SEARCH: Job = Job::idle();

/// Returns the current question and its answer.
pub(super) fn asked(page: Page) -> RwSignal<Option<Why>> {
    page.state::<Inquiry>().why
}

/// Returns the signal that is set while the question is why writes are slow.
pub(super) fn asked_about_speed(page: Page) -> RwSignal<Option<u32>> {
    page.state::<Inquiry>().speed
}

fn found_steps(page: Page) -> &'static RefCell<Vec<Step>> {
    &page.state::<Inquiry>().found
}

// ---- The question ------------------------------------------------------------------------------------

/// Returns true if the card of a subject has an open question, and subscribes to that.
pub(super) fn is_open(page: Page, subject: Subject) -> bool {
    let Inquiry { card, why, speed, .. } = page.state::<Inquiry>();
    card.get() == Some(subject) && (why.with(Option::is_some) || speed.with(Option::is_some))
}

fn subject(page: Page) -> Subject {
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
    // Under load, single entries and messages are gone before anyone has read about them.
    if subject == Subject::Cluster && page.world(|world| Obstacle::of(world).is_none()) {
        return show_speed(page);
    }
    open(page, subject);
}

/// Answers the first question of a card.
pub(super) fn open(page: Page, subject: Subject) {
    answer(page, page.world(|world| about(subject, world)), subject);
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
    browser::focus_soon("why-answer");
}

/// Shows why writes are slow. That is about the cluster and not about a moment, so the run goes on.
pub(super) fn show_speed(page: Page) {
    asked_about_speed(page).update(|turn| _ = turn.get_or_insert(0));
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
    asked(page).set(Some(Why { reply, way: Solution::Unasked }));
    page.state::<Inquiry>().card.set(Some(subject));
}

pub(super) fn first_line(reply: &Reply) -> Text {
    reply.lines.first().map(|line| line.text.clone()).unwrap_or_default()
}

/// Closes the question if its card is in view. Returns false otherwise.
pub fn close_if_shown(page: Page) -> bool {
    let is_shown = untrack(|| page.shows_subject(subject(page)) && is_open(page, subject(page)));
    if is_shown {
        browser::find(".card-questions:focus-within > .inspect-fold").iter().for_each(browser::focus_on);
        close(page);
    }
    is_shown
}

/// Closes the question and ends the search.
pub(super) fn close(page: Page) {
    asked_about_speed(page).set(None);
    forget(page);
}

/// Removes the answer and ends the search. The question why writes are slow fits any run, so it is asked again.
pub fn forget(page: Page) {
    asked_about_speed(page).update(|turn| *turn = turn.map(|turn| turn + 1));
    asked(page).set(None);
    SEARCH.end();
    found_steps(page).take();
}

fn reply(page: Page) -> Option<Reply> {
    asked(page).with_untracked(|why| why.as_ref().map(|why| why.reply.clone()))
}

fn set_way(page: Page, way: Solution) {
    asked(page).update(|why| {
        if let Some(why) = why {
            why.way = way;
        }
    });
}

/// Goes to the moment of the answer. If the run has changed since, it asks the question again.
pub(super) fn go_back(page: Page) {
    let Some(reply) = reply(page) else { return };
    page.pause();
    if page.read(|playback| playback.version()) != reply.version {
        let reply = page.read(|playback| Reply::to(reply.question, subject(page), playback));
        // The steps were found in the other run.
        forget(page);
        return asked(page).set(Some(Why { reply, way: Solution::Unasked }));
    }
    if !page.read(|playback| reply.is_of(playback)) {
        page.seek_event(reply.events);
        if page.now() < reply.at {
            page.seek(reply.at);
        }
    }
}

// ---- The steps ---------------------------------------------------------------------------------------

/// Searches for steps in slices after each frame.
pub(super) fn look(page: Page) {
    go_back(page);
    let Some(reply) = reply(page) else { return };
    let mut search = page.world(|world| Search::new(Goal::of(reply.question, world), world));
    set_way(page, Solution::Looks);
    page.announcement.set(common::LOOKS.into());
    browser::focus_soon("why-stop");
    SEARCH.start(move || look_on(page, &reply, &mut search));
}

/// Continues the search for a slice. Returns true at its end.
fn look_on(page: Page, of: &Reply, search: &mut Search) -> bool {
    let goes_on = asked(page)
        .with_untracked(|why| why.as_ref().is_some_and(|why| why.way == Solution::Looks && why.reply == *of));
    if !goes_on {
        return true;
    }
    let found = scheduler::work(|| search.advance(1).clone(), |found| *found == Found::NotYet);
    let head = found_words(&found);
    match found {
        Found::NotYet => return false,
        Found::Way(way) if !way.is_empty() => {
            let orders = page.world(|world| steps(&way, world));
            page.announcement.set(Text::sentences([head.clone()].into_iter().chain(orders.iter().cloned())));
            found_steps(page).replace(way);
            set_way(page, Solution::Steps { head, orders, done: 0, goes: false });
            browser::focus_soon("why-do");
        }
        _ => {
            page.announcement.set(head.clone());
            set_way(page, Solution::None(head));
        }
    }
    true
}

/// Cancels the search.
pub(super) fn stop(page: Page) {
    SEARCH.end();
    set_way(page, Solution::Unasked);
    browser::focus_soon("why-take");
}

/// Executes the steps one after another.
pub(super) fn carry_out(page: Page) {
    go_back(page);
    let waits = found_steps(page).borrow().first().is_some_and(Step::is_wait);
    if let Some(reply) = reply(page).filter(|_| waits) {
        // Another action may follow in the known history. This note starts a separate branch.
        page.act(Action::Note(reply.question.to_string()));
    }
    step(page, 0);
}

fn step(page: Page, n: usize) {
    let Some(step) = found_steps(page).borrow().get(n).cloned() else { return };
    let done = page.take(&step);
    let all = found_steps(page).borrow().len();
    if !done || n + 1 == all {
        return scheduler::soon(move || finish(page, done));
    }
    let version = page.read(|playback| playback.version());
    asked(page).update(|why| {
        if let Some(Why { way: Solution::Steps { orders, done, goes, .. }, .. }) = why {
            (*done, *goes) = (n + 1, true);
            page.announcement.set(texts::done(n + 1, all, orders[n].clone()));
        }
    });
    scheduler::later(STEP, move || {
        // The reader has done something else, or closed the question.
        let same = page.read(|playback| playback.version() == version);
        let goes = asked(page).with_untracked(
            |why| matches!(why, Some(Why { way: Solution::Steps { done, goes: true, .. }, .. }) if *done == n + 1),
        );
        match (same, goes) {
            (true, true) => self::step(page, n + 1),
            (false, true) => set_way(page, Solution::Missed),
            _ => {}
        }
    });
}

/// Processes the remaining events of this instant, then asks the same question again.
fn finish(page: Page, done: bool) {
    let Some(old) = reply(page) else { return };
    if done {
        page.seek(page.now());
    }
    let reply = page.read(|playback| Reply::to(old.question, subject(page), playback));
    let way = if reply.so { Solution::Missed } else { Solution::Unasked };
    let said = match way {
        Solution::Missed => texts::MISSED.into(),
        _ => first_line(&reply),
    };
    forget(page);
    asked(page).set(Some(Why { reply, way }));
    page.announcement.set(said);
    reveal();
}

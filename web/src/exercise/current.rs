//! The attempt at the open exercise, and the way back to its start.

use std::cell::RefCell;

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, parse};

use super::chunks::COURSE;
use super::hand_in::BuiltIn;
use super::{Attempt, is_about, rule_work, text as texts};
use crate::host;
use crate::signal::*;
use crate::state::learning::rule_step;
use crate::state::page::Page;
use crate::state::playback::{Edit, Playback};
use crate::state::run::work::DocumentId;
use crate::state::sharing::shared_run::Shared;

/// The current exercise. Only [`update_attempt`] writes it. It is no signal, so reading it subscribes to nothing.
#[derive(Default)]
struct CurrentAttempt(RefCell<Option<Attempt>>);

/// Returns true if the open run has a condition to reach, and subscribes to that. Rules have a card of their own.
pub fn has_card(page: Page) -> bool {
    page.watch(|playback| !playback.scenario().goals.is_empty())
}

/// Returns the meaning of the link to the open run, if that is an exercise. The tools come after the judge's chunk, so
/// their dialogs always get an answer.
pub fn shared(page: Page) -> Option<Shared> {
    (COURSE.get()?.shared)(page)
}

pub fn judge_link(page: Page) -> Option<Shared> {
    with_attempt(page, |attempt| attempt.shared(built_in(page).as_ref()))
}

/// Returns the warnings about work that the link to the open run lacks.
pub fn gaps_of_link(page: Page) -> Vec<Text> {
    let rule = rule_work::has_unchecked_rule(page).then(|| texts::UNCHECKED_RULE.into());
    let answer = if page.scenario().is_attempt() { open_question(page) } else { None };
    rule.into_iter().chain(answer.map(|(_, question)| texts::unanswered(&question))).collect()
}

/// Returns the step and the words of the first question that still needs a written answer.
pub(super) fn open_question(page: Page) -> Option<(usize, String)> {
    with_attempt(page, |attempt| attempt.open_question().map(|(step, question)| (step, question.to_owned())))?
}

/// Returns true if the user has turned this exercise into another one. Whoever only gets the link to such a copy has
/// the exercise that their teacher means.
pub fn is_edited_copy(page: Page, original: &Scenario) -> bool {
    let began_with_it = page.read(|playback| playback.work().document == Some(DocumentId::of_run(original)));
    began_with_it && !is_about(&page.scenario(), original)
}

/// Returns the scenario of the library from which the open run comes.
pub(super) fn built_in(page: Page) -> Option<BuiltIn> {
    let name = page.library_scenario.get_untracked()?;
    Some(BuiltIn { name, scenario: parse(page.shipped(name)?.text).ok()?.scenario })
}

/// Reads the attempt of the open run, which is graded anew if it has changed. Returns `None` outside an exercise.
pub(super) fn with_attempt<T>(page: Page, read: impl FnOnce(&Attempt) -> T) -> Option<T> {
    update_attempt(page);
    page.state::<CurrentAttempt>().0.borrow().as_ref().map(read)
}

fn update_attempt(page: Page) {
    let run = page.scenario();
    let CurrentAttempt(current) = page.state();
    if current.borrow().as_ref().is_some_and(|attempt| attempt.is_of(&run)) {
        return;
    }

    let mut attempt = match current.take() {
        Some(previous) => previous.follow(&run),
        None => Attempt::of(&run),
    };
    if let Some(attempt) = &mut attempt {
        let begun = page.read(|playback| playback.role().exercise().map(|exercise| Scenario::clone(exercise)));
        attempt.recall(begun.or_else(|| Some(built_in(page)?.scenario)));
    }
    current.replace(attempt);
}

/// Returns to the moment at which the reader takes over.
pub fn start_over(page: Page) {
    let Some(scenario) = with_attempt(page, |attempt| attempt.start().cloned()).flatten() else { return };

    // A new history entry lets the browser's Back button return to the attempt.
    page.enter(untrack(|| page.activity()));
    // The record of the attempt stays, too.
    page.without_edit(|| {
        rule_work::type_rules(page, None);
        page.apply_from_start(Edit::StartOver(Box::new(scenario)), Time::ZERO, false);
    });
    page.change(Playback::show_readers_turn);
    host::focus_soon(if untrack(|| has_card(page)) { "play" } else { rule_step::FIELD });
}

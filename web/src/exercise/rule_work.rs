//! The reader's work on an exercise that asks for rules: the draft in its fields, its check, and the verdict.
//!
//! The verdict is that of the open run, so a link, the Rules tab and Undo all lead to the same one.

use raft_core::Time;
use raft_sim_classroom::exercise::first_wrong_rule;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::rule::{EditedRule, Rule};
use raft_sim_scenario::text::Text;

use super::chunks::{COURSE, TOOLS};
use super::current::with_attempt;
use super::rule_task::{Work, attempt_with, counterexample, draft_of, read_draft};
use super::step::{self, Step};
use super::{Attempt, rule_text as texts, text as exercise_text};
use crate::host;
use crate::signal::*;
use crate::state::learning::progress;
use crate::state::learning::rule_failure::{self, Failure};
use crate::state::learning::rule_step::FIELD;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::Edit;
use crate::state::recent;

/// The button that shares a right rule.
pub(super) const SHARE: &str = "rule-share";

/// The reader's work on the open exercise. It stays while the page shows other runs of that exercise.
#[derive(Default)]
struct OpenWork(RwSignal<Work>);

/// The parts of the card that no check changes.
#[derive(Clone, PartialEq)]
pub(super) struct Task {
    pub digest: u32,
    pub rules: Vec<Rule>,
    /// True if the exercise also has a condition to reach. The card of that condition then has its texts and buttons.
    pub has_goals: bool,
    pub step: Option<Step>,
}

/// The verdict on the rules in the fields.
#[derive(Clone, PartialEq, Default)]
pub struct Verdict {
    pub says: Text,
    pub is_right: bool,
}

impl Verdict {
    /// Returns true for ✓ and false for ✕; `None` while there is no verdict.
    pub fn sign(&self) -> Option<bool> {
        (!self.says.is_empty() && self.says != texts::SEARCHING).then_some(self.is_right)
    }
}

pub(super) fn work(page: Page) -> RwSignal<Work> {
    page.state::<OpenWork>().0
}

/// Returns the exercise of the open run with its given rules, if the page knows it.
pub(super) fn exercise(page: Page) -> Option<Scenario> {
    step::exercise(page).or_else(|| with_attempt(page, |attempt| attempt.start().cloned())?)
}

impl Task {
    /// Returns the task of the open run.
    pub fn of(page: Page) -> Option<Task> {
        let run = page.scenario();
        let given = exercise(page).map(|exercise| exercise.given_line()).or(run.given)?;
        let (rules, has_goals) = (run.rules_to_write.clone(), !run.goals.is_empty());
        Some(Task { digest: given.digest.unwrap_or_default(), rules, has_goals, step: Step::of(page) })
    }
}

/// Returns true if the open run asks for rules, and subscribes to that. An embed has the task only in the layout of an
/// exercise.
pub fn has_task(page: Page) -> bool {
    let has_room = !page.is_embed || (page.layout.get() == Layout::Exercise && !page.embed_options.readonly);
    has_room && page.watch(|playback| !playback.scenario().rules_to_write.is_empty())
}

/// Keeps the work in step with the open run, while the current owner exists.
pub fn follow(page: Page) {
    let has_task = Memo::new(move |_| has_task(page));
    react(move || {
        if has_task.get() {
            COURSE.follow(move |course| (course.follow_task)(page));
        }
    });
}

pub(super) fn follow_task(page: Page) {
    let task = watch_task(page);
    react(move || {
        page.visit.track();
        if let Some(task) = task.get() {
            untrack(|| {
                resume(page, task.digest);
                follow_run(page);
            });
        }
    });
}

/// Returns a memo with the task of the open run.
pub(super) fn watch_task(page: Page) -> Memo<Option<Task>> {
    Memo::new(move |_| {
        page.version.track();
        page.library_scenario.track();
        Task::of(page)
    })
}

/// Goes on with the work on an exercise, or begins it.
fn resume(page: Page, exercise: u32) {
    if work(page).with_untracked(|work| work.exercise != exercise) {
        work(page).set(Work { exercise, ..Work::default() });
    }

    // A link without a draft opens as in a fresh browser, and the page offers the earlier work.
    type_rules(page, untrack(|| page.activity()).sandbox().and_then(|sandbox| sandbox.typed_rule.clone()));
    if !page.scenario().is_attempt() {
        forget_check(page);
    }
}

/// Puts a draft into the fields and into the URL. Without one, the fields have the rules of the run.
pub fn type_rules(page: Page, draft: Option<String>) {
    if untrack(|| page.activity()).sandbox().is_some_and(|sandbox| sandbox.typed_rule != draft) {
        page.change_sandbox(|sandbox| sandbox.typed_rule.clone_from(&draft));
        recent::note_edit(page, true);
    }
    if work(page).with_untracked(|work| work.draft != draft) {
        work(page).update(|work| work.draft = draft);
        forget_check(page);
    }
}

fn forget_check(page: Page) {
    work(page).update(|work| {
        work.says = Text::default();
        work.guess = None;
        work.shows_other = false;
    });
}

/// Returns the draft in the fields, and subscribes to it.
pub fn watch_draft(page: Page) -> String {
    page.version.track();
    work(page).with(|work| work.draft.clone()).unwrap_or_else(|| draft_of_run(page))
}

/// Returns the rules of the open run. One whose line the reader has deleted is the teacher's again.
fn draft_of_run(page: Page) -> String {
    let run = page.scenario();
    if run.has_all_written_rules() {
        return draft_of(&run);
    }
    let given = exercise(page).map(|exercise| exercise.rules).unwrap_or_default();
    draft_of(&Scenario { rules: given, ..Scenario::clone(&run) }.with_rules(&run.rules))
}

/// Returns true if a field has a rule that the open run lacks, because nobody has checked it.
pub fn has_unchecked_rule(page: Page) -> bool {
    let Work { draft, shows_other, .. } = work(page).get_untracked();
    let is_unchecked = !shows_other && draft.is_some_and(|draft| !is_in_run(page, &draft));
    (untrack(|| has_task(page)) && is_unchecked) || page.read(|playback| playback.work().has_rule_draft())
}

/// Returns true if the open run has the rules of a draft.
fn is_in_run(page: Page, draft: &str) -> bool {
    let run = page.scenario();
    read_draft(&run.rules_to_write, draft).is_ok_and(|written| written == run.written_rules())
}

/// Lets the fields follow a change of the rules that comes from elsewhere, such as the Rules tab or Undo.
fn follow_run(page: Page) {
    let visit = page.visit.get_untracked();
    let mut known = page.scenario().written_rules();
    react(move || {
        page.version.track();
        let written = page.scenario().written_rules();
        // Another place brings its own draft.
        if written == known || page.visit.get_untracked() != visit {
            return;
        }
        known = written;

        let Work { draft, shows_other, .. } = work(page).get_untracked();
        if !shows_other && draft.is_some_and(|draft| !is_in_run(page, &draft)) {
            type_rules(page, None);
        }
    });
}

/// Returns the verdict, and subscribes to it.
pub fn watch_verdict(page: Page) -> Verdict {
    page.version.track();
    let Work { draft, says, shows_other, .. } = work(page).get();
    let run = page.scenario();

    if let Some(Err(mistake)) = draft.as_ref().map(|draft| read_draft(&run.rules_to_write, draft)) {
        return Verdict { says: mistake, is_right: false };
    }
    if shows_other || draft.is_some_and(|draft| !is_in_run(page, &draft)) {
        return Verdict { says, is_right: shows_other };
    }

    let of_run = with_attempt(page, |attempt| verdict_of(attempt, &run)).unwrap_or_default();
    let is_outdated = says == texts::RIGHT && !of_run.is_right;
    if says.is_empty() || is_outdated { of_run } else { Verdict { says, ..of_run } }
}

fn verdict_of(attempt: &Attempt, run: &Scenario) -> Verdict {
    if let Some(says) = attempt.right_rules() {
        return Verdict { says, is_right: true };
    }

    let says = match attempt.at(Time::ZERO) {
        // The card of the condition says it.
        _ if !run.goals.is_empty() => None,
        Some(_) if attempt.start().is_none() => {
            Some(Text::sentences([exercise_text::OTHER.into(), exercise_text::OPEN_AGAIN.into()]))
        }
        Some(_) if !run.is_intact() => Some(texts::OTHER_RUN.into()),
        Some(standing) => Some(standing.says()),
        // The given rule is no answer of the reader.
        None if run.is_attempt() => attempt.wrong_rule(),
        None => None,
    };
    Verdict { says: says.unwrap_or_default(), is_right: false }
}

/// Checks the draft once the search has been downloaded, unless it has a mistake.
pub fn check_draft(page: Page) {
    let draft = untrack(|| watch_draft(page));
    type_rules(page, Some(draft.clone()));
    let Ok(written) = read_draft(&page.scenario().rules_to_write, &draft) else { return };

    let is_current = still_current(page);
    TOOLS.with(move |tools| {
        if is_current() {
            (tools.check_rules)(page, written);
        }
    });
}

/// Returns a function that tells whether the reader has neither left nor typed since, during a download or a search.
pub(super) fn still_current(page: Page) -> impl Fn() -> bool {
    let state = move || (page.visit.get_untracked(), work(page).with_untracked(|work| work.draft.clone()));
    let before = state();
    move || state() == before
}

/// Shows that the rules are right, or a run in which one of them fails.
pub(super) fn check(page: Page, written: Vec<EditedRule>) {
    let Some(exercise) = exercise(page) else { return announce(page, texts::LACKS_EXERCISE.into()) };
    let wrong = first_wrong_rule(&written).map(|(rule, difference)| (rule.clone(), difference));

    // The run has the reader's steps towards a condition, so it stays.
    if !exercise.goals.is_empty() {
        let Scenario { bugs, rules, .. } = Scenario::clone(&page.scenario()).with_rules(&written);
        page.apply(Edit::Rules { bugs, rules });
        return announce(page, wrong.map_or(texts::RIGHT.into(), |(_, difference)| difference));
    }

    let Some((wrong, difference)) = wrong else {
        let step = Step::of(page);
        if let Some(step) = &step {
            progress::add(step.name);
        }
        announce(page, texts::RIGHT.into());
        work(page).update(|work| work.hints = 0);
        let has_next = step.is_some_and(|step| !step.is_last());
        return show(page, attempt_with(&exercise, &written), Time::ZERO, if has_next { step::NEXT } else { SHARE });
    };

    announce(page, texts::SEARCHING.into());
    let is_current = still_current(page);
    rule_failure::find(page, vec![wrong], move |failure| {
        if !is_current() {
            return;
        }

        let (result, run, at) = match failure {
            Failure::Violates(run) => (texts::VIOLATES, counterexample(&exercise, &written, run), Time::ZERO),
            Failure::Stalls(run, end) => (texts::STALLS, counterexample(&exercise, &written, run), end),
            Failure::None => (texts::NO_RUN, attempt_with(&exercise, &written), Time::ZERO),
        };
        announce(page, Text::sentences([difference, result.into()]));
        show(page, run, at, FIELD);
    });
}

fn announce(page: Page, says: Text) {
    page.announcement.set(says.clone());
    work(page).update(|work| {
        work.says = says;
        work.shows_other = false;
    });
}

/// Shows a run of the exercise at the time `at`, and moves the focus. The run plays if `at` is 0.
pub(super) fn show(page: Page, attempt: Edit, at: Time, focus: &'static str) {
    page.apply_from_start(attempt, at, at == Time::ZERO);
    host::focus_soon(focus);
}

//! The start while its author draws it. The run follows each draft that a scenario can express, and otherwise keeps the
//! last one that it could.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_classroom::possible_logs::{LogTable, QUESTION};
use raft_sim_classroom::whiteboard::{Setup, SetupRow};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Step, Trigger, text};

use crate::dom::signal::{SetIfNew as _, react};
use crate::state::app_state::Page;
use crate::text::common;

/// The drawn start.
#[derive(Default)]
pub(super) struct Draft {
    /// True while the table of the start takes the place of the picture.
    pub is_open: RwSignal<bool>,
    pub setup: RwSignal<Setup>,
    /// The reason why the run does not have this start.
    pub problem: RwSignal<Option<Text>>,
    /// The reason why the last input was refused.
    pub refusal: RwSignal<Option<Text>>,
    /// True while the answer to "Could these logs exist?" is hidden, because the link was a question.
    pub is_asked: RwSignal<bool>,
    /// True if the answers are unfolded, because the link was about them.
    pub shows_answers: Cell<bool>,
    /// The start and the labels that the run had when the draft last agreed with it.
    basis: RefCell<Option<Labelled>>,
    /// The setup of a link that is about to open, and true if it is a question.
    linked: RefCell<Option<(Setup, bool)>>,
}

pub(super) fn draft(page: Page) -> &'static Draft {
    page.state()
}

/// Returns the run of a template.
pub fn template(name: &str) -> Option<Labelled> {
    Setup::template(name).map(|(setup, scenario)| Labelled::new(scenario, setup.labels))
}

/// Returns the run of a `#logs=` link. Logs that no scenario can have appear only in the draft.
pub fn linked_logs(page: Page, link: &str) -> Option<Labelled> {
    let mut setup = Setup::of_table(&LogTable::from_link(link)?);
    setup.labels.says_drawn = true;
    let (_, empty) = Setup::template("")?;
    let run = Labelled::new(setup.applied_to(&empty).unwrap_or(empty), setup.labels.clone());
    draft(page).linked.replace(Some((setup, link.trim().ends_with(QUESTION))));
    Some(run)
}

/// Returns the number of steps up to the first move. Captions and settings belong to the start.
fn steps_before_moves(scenario: &Scenario) -> usize {
    let is_no_move = |action: &Action| action.is_remark() || matches!(action, Action::Set(_));
    let is_of_start = |step: &&Step| step.trigger == Trigger::At(Time::ZERO) && step.actions.iter().all(is_no_move);
    let prelude = Setup::steps_in(scenario);
    prelude + scenario.steps[prelude..].iter().take_while(is_of_start).count()
}

/// Returns true if the story has moves, and subscribes to this.
pub(super) fn has_moves(page: Page) -> bool {
    page.watch(|playback| steps_before_moves(playback.scenario()) < playback.scenario().steps.len())
}

/// Returns true if the start of the run can be drawn, and subscribes to this.
pub(super) fn is_drawable(page: Page) -> bool {
    !page.figure.readonly && !page.figure.exam && page.watch(|playback| Setup::can_draw(playback.scenario()))
}

fn basis(page: Page) -> Labelled {
    let scenario = page.scenario();
    let steps = scenario.steps[..Setup::steps_in(&scenario)].to_vec();
    let (servers, starts) = (scenario.servers.clone(), scenario.starts.clone());
    Labelled::new(Scenario { servers, starts, steps, ..Scenario::default() }, page.labels())
}

/// Reads the draft from the run, unless it still describes it: only the draft knows which terms were typed.
fn read_run(page: Page) {
    let Draft { setup, problem, refusal, basis: known, .. } = draft(page);
    let now = Some(basis(page));
    if known.replace(now.clone()) != now {
        setup.set(Setup::of_scenario(&page.scenario(), &page.labels()).unwrap_or_default());
        problem.set(None);
        refusal.set(None);
    }
}

/// Opens the table for a story that has only its start, and closes it with the first move.
pub(super) fn follow(page: Page) {
    let Draft { is_open, is_asked, shows_answers, linked, basis: known, .. } = draft(page);
    react(move || {
        page.visit.track();
        untrack(|| {
            let (scenario, link) = (page.scenario(), linked.take());
            let is_new = page.now() == Time::ZERO && scenario.steps.len() == Setup::steps_in(&scenario);
            is_open.set(is_drawable(page) && is_new && (!page.embed || link.is_some()));
            is_asked.set(link.as_ref().is_some_and(|(_, is_question)| *is_question));
            shows_answers.set(link.is_some());
            known.take();
            if let Some((setup, _)) = link {
                known.replace(Some(basis(page)));
                draft(page).problem.set(setup.applied_to(&scenario).err());
                draft(page).setup.set(setup);
            }
        });
    });
    react(move || {
        let is_past_start =
            page.watch(|playback| playback.run().steps_done() > steps_before_moves(playback.scenario()));
        if is_past_start {
            close(page);
        } else if is_open.get() {
            page.version.track();
            untrack(|| read_run(page));
        }
    });
}

/// Goes to the start, and opens its table.
pub(super) fn open(page: Page) {
    let scenario = Scenario::clone(&page.scenario());
    let steps = steps_before_moves(&scenario);
    page.menu.set(false);
    page.change(|playback| playback.show_steps(scenario, steps));
    draft(page).is_open.set(true);
}

/// Shows the picture again.
pub(super) fn close(page: Page) {
    draft(page).is_open.set_if_new(false);
}

/// Changes the draft, and replays the story from it. If `change` refuses, everything stays as it is.
pub(super) fn edit(page: Page, change: impl FnOnce(&mut Setup) -> Result<(), Text>) -> bool {
    let Draft { setup, problem, refusal, basis: known, .. } = draft(page);
    let mut changed = setup.get_untracked();
    let refused = change(&mut changed).err().map(common::error);
    refusal.set_if_new(refused.clone());
    if refused.is_some() {
        return false;
    }
    // A pasted table or a template replaces the names, but not the look.
    changed.labels.says_drawn = page.labels().says_drawn;
    page.edit_labels(Arc::new(changed.labels.clone()));
    match changed.applied_to(&page.scenario()) {
        Ok(scenario) => {
            let steps = steps_before_moves(&scenario);
            page.change(|playback| playback.show_steps(scenario, steps));
            problem.set_if_new(None);
        }
        Err(why) => problem.set(Some(why)),
    }
    known.replace(Some(basis(page)));
    setup.set(changed);
    true
}

/// Reads the row at a position, and subscribes to it.
pub(super) fn with_row<T: Default>(page: Page, row: usize, read: impl FnOnce(&Setup, &SetupRow) -> T) -> T {
    draft(page).setup.with(|setup| setup.rows.get(row).map(|row| read(setup, row)).unwrap_or_default())
}

/// Reads a whole number within limits; `None` for an empty field.
pub(super) fn number(typed: &str, least: u64, most: u64) -> Result<Option<u64>, Text> {
    let wrong = || text!("“{typed}” is not a number from {least} to {most}", typed = typed.to_owned(), least, most);
    let number = || typed.trim().parse().ok().filter(|number| (least..=most).contains(number)).ok_or_else(wrong);
    if typed.trim().is_empty() { Ok(None) } else { number().map(Some) }
}

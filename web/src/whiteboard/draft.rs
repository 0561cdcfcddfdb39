//! The table of the start: when it is open, and what it shows. The start itself belongs to the editor.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_classroom::possible_logs::{LogTable, QUESTION};
use raft_sim_classroom::whiteboard::{Setup, SetupRow, steps_before_moves};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::session::{self, StoryStore};
use crate::dom::signal::{SetIfNew as _, react};
use crate::dom::{browser, scheduler};
use crate::state::activity::Layout;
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

/// Returns true if the story has moves, and subscribes to this.
pub(super) fn has_moves(page: Page) -> bool {
    page.watch(|playback| steps_before_moves(playback.scenario()) < playback.scenario().steps.len())
}

/// Returns true if the start of the run can be drawn, and subscribes to this.
pub(super) fn is_drawable(page: Page) -> bool {
    !page.embed_options.readonly
        && !page.embed_options.exam
        && page.watch(|playback| Setup::can_draw(playback.scenario(), playback.labels()))
}

/// Shows the editor's start, and subscribes to it. A refused one stays on the screen, because the run has another.
fn read_editor(page: Page) {
    let Draft { is_open, setup, problem, .. } = draft(page);
    problem.set_if_new(session::read(page, |it| it.editor.drawing().refusal.clone()));
    if problem.with_untracked(Option::is_some) {
        is_open.set_if_new(true);
    }
    if is_open.get() {
        setup.set_if_new(session::read(page, |it| it.editor.start()).unwrap_or_default());
    }
}

/// Begins the session of each visit. Opens the table for a story that has only its start, and closes it with a move.
pub(super) fn follow(page: Page, store: StoryStore) {
    let Draft { is_open, is_asked, shows_answers, linked, refusal, .. } = draft(page);
    react(move || {
        page.visit.track();
        if session::is_current(page) || page.layout.get_untracked() != Layout::Whiteboard {
            return;
        }
        untrack(|| {
            let link = linked.take();
            is_asked.set(link.as_ref().is_some_and(|(_, is_question)| *is_question));
            shows_answers.set(link.is_some());
            refusal.set(None);
            session::begin(page, store, link.map(|(setup, _)| setup));
            let scenario = page.scenario();
            let is_new = page.now() == Time::ZERO && scenario.steps.len() == Setup::steps_in(&scenario);
            is_open.set(is_drawable(page) && is_new && (!page.is_embed || shows_answers.get()));
        });
    });
    react(move || {
        read_editor(page);
        if page.watch(|playback| playback.run().steps_done() > steps_before_moves(playback.scenario())) {
            close(page);
        }
    });
}

/// Goes to the start, and opens its table.
pub(super) fn open(page: Page) {
    let scenario = Scenario::clone(&page.scenario());
    let steps = steps_before_moves(&scenario);
    page.is_menu_open.set(false);
    page.change(|playback| playback.show_steps(scenario, steps));
    draft(page).is_open.set(true);
    untrack(|| read_editor(page));
    scheduler::soon(|| browser::find(".setup:not(:focus-within) .setup-row").iter().for_each(browser::focus_on));
}

/// Shows the picture again, unless the start is refused.
pub(super) fn close(page: Page) {
    draft(page).is_open.set_if_new(draft(page).problem.with_untracked(Option::is_some));
}

/// Changes the start, and replays the story from it. If `change` refuses, everything stays as it is.
pub(super) fn edit(page: Page, change: impl FnOnce(&mut Setup) -> Result<(), Text>) -> bool {
    let Draft { setup, refusal, .. } = draft(page);
    let mut changed = setup.get_untracked();
    let refused = change(&mut changed).err().map(common::error);
    refusal.set_if_new(refused.clone());
    if refused.is_none() && setup.with_untracked(|shown| *shown != changed) {
        set_start(page, &changed);
    }
    refused.is_none()
}

/// Replaces the start.
pub(super) fn set_start(page: Page, start: &Setup) {
    session::edit(page, |editor| editor.set_start(start.clone()));
    untrack(|| read_editor(page));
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

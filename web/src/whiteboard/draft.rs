//! The table of the start: when it is open, and what it shows.
//!
//! The *start* of a story is a [`Setup`]: the servers with their roles, terms and logs before the first move. It
//! belongs to the session's editor, and the [`Draft`] has a copy for the table. The author can draw a start that no
//! scenario can have. The table then stays open and shows the problem.
//!
//! A *visit* lasts from entering an activity, such as the whiteboard, until entering the next one.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::possible_logs::{LogTable, QUESTION};
use raft_sim_classroom::whiteboard::{Setup, SetupRow, steps_before_moves};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::session::{self, StoryStore};
use crate::host::{self, scheduler};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::run::work::DraftField;
use crate::text::common;

/// The state of the table.
#[derive(Default)]
pub(super) struct Draft {
    /// True while the table of the start takes the place of the picture.
    /// [`begin_visit`] sets its first value, and [`open`] and [`close`] change it. While there is a `problem`,
    /// [`read_editor`] and even [`close`] set it to true.
    pub is_open: RwSignal<bool>,
    pub setup: RwSignal<Setup>,
    /// The reason why the run does not have this start. [`read_editor`] copies it from the editor's `refusal`.
    pub problem: RwSignal<Option<Text>>,
    /// The reason why the last input was refused. Unlike with a `problem`, that input never became part of `setup`.
    pub refusal: RwSignal<Option<Text>>,
    /// True while the answer to "Could these logs exist?" is hidden, because the link was a question.
    pub is_asked: RwSignal<bool>,
    /// True if the answers are unfolded, because the link was about them.
    pub shows_answers: Cell<bool>,
    /// The logs of a link that is about to open. [`linked_logs`] sets them, and [`begin_visit`] takes them.
    linked: RefCell<Option<LinkedLogs>>,
}

struct LinkedLogs {
    setup: Setup,
    is_question: bool,
}

pub(super) fn draft(page: Page) -> &'static Draft {
    page.state()
}

/// Returns the run of a template.
pub fn template(name: &str) -> Option<Arc<Scenario>> {
    Setup::template(name).map(|(_, scenario)| scenario.into())
}

/// Returns the run of a `#logs=` link. Logs that no scenario can have appear only in the draft.
pub fn linked_logs(page: Page, link: &str) -> Option<Arc<Scenario>> {
    let mut setup = Setup::of_table(&LogTable::from_link(link)?);
    setup.labels.says_drawn = true;

    let (_, empty) = Setup::template("")?;
    let run = Arc::new(Scenario { labels: setup.labels.clone(), ..setup.applied_to(&empty).unwrap_or(empty) });

    let is_question = link.trim().ends_with(QUESTION);
    draft(page).linked.replace(Some(LinkedLogs { setup, is_question }));
    Some(run)
}

/// Returns true while the table asks a question, so that nothing may tell whether its start is possible. Subscribes to
/// this.
pub fn hides_answer(page: Page) -> bool {
    draft(page).is_asked.get() && draft(page).is_open.get()
}

/// Returns true if the story has moves, and subscribes to this.
pub(super) fn has_moves(page: Page) -> bool {
    page.watch(|playback| steps_before_moves(playback.scenario()) < playback.scenario().steps.len())
}

/// Returns true if the start of the run can be drawn, and subscribes to this.
pub(super) fn is_drawable(page: Page) -> bool {
    !page.embed_options.readonly
        && !page.embed_options.exam
        && page.watch(|playback| Setup::can_draw(playback.scenario()))
}

/// Shows the editor's start, and subscribes to it. A refused one stays on the screen, because the run has another.
fn read_editor(page: Page) {
    let Draft { is_open, setup, problem, .. } = draft(page);
    problem.set_if_new(session::read(page, |session| session.editor.drawing().refusal.clone()));
    if problem.with_untracked(Option::is_some) {
        is_open.set_if_new(true);
    }

    if is_open.get() {
        setup.set_if_new(session::read(page, |session| session.editor.start()).unwrap_or_default());
    }
}

/// Begins the session of each visit. Opens the table for a story that has only its start, and closes it with a move.
pub(super) fn follow(page: Page, store: StoryStore) {
    react(move || {
        page.visit.track();
        if !session::is_current(page) && page.layout.get_untracked() == Layout::Whiteboard {
            untrack(|| begin_visit(page, store));
        }
    });

    react(move || {
        // This subscribes to the session and to `is_open`, so the effect runs again after `begin_visit`. It must
        // precede `close`, which needs the current `problem`. Both write only changed values, so the effect settles.
        read_editor(page);
        let has_moved = page.watch(|playback| playback.run().steps_done() > steps_before_moves(playback.scenario()));
        if has_moved {
            close(page);
        }
    });
}

fn begin_visit(page: Page, store: StoryStore) {
    let Draft { is_open, is_asked, shows_answers, linked, refusal, .. } = draft(page);

    let logs = linked.take();
    is_asked.set(logs.as_ref().is_some_and(|logs| logs.is_question));
    shows_answers.set(logs.is_some());
    refusal.set(None);
    session::begin(page, store, logs.map(|logs| logs.setup));

    let scenario = page.scenario();
    // Unlike `steps_before_moves`, `steps_in` does not count the steps with captions and settings after the setup.
    let has_only_start = page.now() == Time::ZERO && scenario.steps.len() == Setup::steps_in(&scenario);
    // An embed opens with the table only for a `#logs=` link.
    let may_open = !page.is_embed || shows_answers.get();
    let has_typed_table = page.draft(DraftField::Table).is_some();
    is_open.set(is_drawable(page) && (has_only_start || has_typed_table) && may_open);
}

/// Goes to the start, and opens its table.
pub(super) fn open(page: Page) {
    let steps = steps_before_moves(&page.scenario());
    page.hide_menu();
    page.change(|playback| playback.show_steps(steps));

    draft(page).is_open.set(true);
    untrack(|| read_editor(page));
    scheduler::soon(|| host::focus_found(".setup:not(:focus-within) .setup-row"));
}

/// Shows the picture again, unless the start is refused.
pub(super) fn close(page: Page) {
    let has_problem = draft(page).problem.with_untracked(Option::is_some);
    draft(page).is_open.set_if_new(has_problem);
}

/// Changes the start, and replays the story from it. If `change` refuses, shows its reason and returns false.
pub(super) fn edit(page: Page, change: impl FnOnce(&mut Setup) -> Result<(), Text>) -> bool {
    let Draft { setup, refusal, .. } = draft(page);
    let mut changed = setup.get_untracked();
    if let Err(why) = change(&mut changed) {
        refusal.set_if_new(Some(common::error(why)));
        return false;
    }

    refusal.set_if_new(None);
    if setup.with_untracked(|shown| *shown != changed) {
        set_start(page, &changed);
    }
    true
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
pub(super) fn parse_number(typed: &str, min: u64, max: u64) -> Result<Option<u64>, Text> {
    if typed.trim().is_empty() {
        return Ok(None);
    }

    match typed.trim().parse() {
        Ok(number) if (min..=max).contains(&number) => Ok(Some(number)),
        _ => Err(text!(
            "“{typed}” is not a number from {least} to {most}",
            typed = typed.to_owned(),
            least = min,
            most = max
        )),
    }
}

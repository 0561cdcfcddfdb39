//! All edits of a story.
//!
//! The caller makes a move or a stop on the engine's timeline, which decides whether it is possible, but can only
//! append. The editor takes the resulting scenario, and restores the steps that followed the cursor.
//!
//! Apart from typing, each edit goes through `Editor::edit`. To undo one, the caller keeps the [`Drawing`] from before
//! it, and gives that to [`Editor::restore`].
//!
//! The *cursor* is the moment at which the author works, and the *strip* lists the stops. A start is *refused* if no
//! scenario can begin with it.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::share_link::route::Frame;
use raft_sim_explain::storyboard::{keep_stops_apart, without_stale_choices};
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::pointer::Pointer;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Step, Trigger};

use super::as_scenario::TEMPLATES;
use super::drawing::{Cursor, Drawing, StopState};
use super::moves::{followed_by, steps_before_moves, without_move};
use super::setup::Setup;
use super::stored::StoredStory;
use super::strip::{Strip, only_adds_unplayed_steps, with_caption};

/// A story that is being drawn.
#[derive(Clone, Debug)]
pub struct Editor {
    drawing: Drawing,
    strip: Strip,
    cursor: Cursor,
    /// The moment at which the author has last typed the caption of a new stop, or made or removed a move.
    typed_at: Cursor,
    translate: fn(Text) -> String,
}

impl Editor {
    /// Opens a story. `translate` translates the proposed captions.
    pub fn new(story: Arc<Scenario>, cursor: Cursor, translate: fn(Text) -> String) -> Editor {
        Editor::of(Drawing::of(story), cursor, translate)
    }

    /// Opens a saved story; `None` if it is damaged.
    pub fn reopen(stored: &StoredStory, translate: fn(Text) -> String) -> Option<Editor> {
        let (drawing, cursor) = stored.read()?;
        let mut editor = Editor::of(drawing, cursor, translate);

        // Only a refused start is stored beside its story. If it is possible in this release, the story gets it now.
        if editor.drawing.refusal.is_none()
            && let Some(start) = editor.drawing.start.clone()
        {
            editor.set_start(start);
        }
        Some(editor)
    }

    fn of(mut drawing: Drawing, cursor: Cursor, translate: fn(Text) -> String) -> Editor {
        let strip = drawing.first_replay(translate);
        Editor { drawing, strip, cursor, typed_at: cursor, translate }
    }

    /// Notes the start from which the story was made, or could not be made. That is no edit.
    pub fn assume_start(&mut self, setup: Setup) {
        self.drawing.refusal = setup.applied_to(self.story()).err();
        self.drawing.start = Some(setup);
    }

    /// Returns the present version.
    pub fn drawing(&self) -> &Drawing {
        &self.drawing
    }

    /// Returns its story.
    pub fn story(&self) -> &Arc<Scenario> {
        &self.drawing.story
    }

    /// Returns its stops.
    pub fn strip(&self) -> &Strip {
        &self.strip
    }

    /// Returns the warning for an author who shares an impossible move, or captions whose pictures have changed.
    pub fn share_warning(&self) -> Option<Text> {
        let impossible = self.strip.impossible.iter().map(|(_, why)| why.clone());
        let sentences: Vec<Text> = impossible.chain(self.caption_warning()).collect();
        (!sentences.is_empty()).then(|| Text::sentences(sentences))
    }

    fn caption_warning(&self) -> Option<Text> {
        let flagged = (1_usize..).zip(&self.strip.stops).filter(|(_, stop)| self.drawing.is_flagged(stop));
        let numbers: Vec<String> = flagged.map(|(number, _)| number.to_string()).collect();
        (!numbers.is_empty()).then(|| {
            text!(
                "Some captions may no longer fit their pictures. Stops to check: {stops}.",
                stops = numbers.join(", ")
            )
        })
    }

    /// Returns its start as the author sees it, if it can be drawn.
    pub fn start(&self) -> Option<Setup> {
        self.drawing.start.clone().or_else(|| Setup::of_scenario(self.story()))
    }

    /// Returns its saved form.
    pub fn stored(&self) -> StoredStory {
        StoredStory::of(&self.drawing, self.cursor, Frame::Board)
    }

    /// Returns the same with a link that opens the sandbox.
    pub fn stored_for_sandbox(&self) -> StoredStory {
        StoredStory::of(&self.drawing, self.cursor, Frame::Tools)
    }

    /// Returns the moment at which the next edit happens.
    pub fn cursor(&self) -> Cursor {
        self.cursor
    }

    /// Goes to another moment, which edits nothing.
    pub fn look_at(&mut self, cursor: Cursor) {
        self.cursor = cursor;
    }

    /// Takes a story that was changed as a whole, such as by another rule or title.
    pub fn record(&mut self, story: &Scenario, cursor: Cursor) {
        self.edit_run(cursor, |drawing| drawing.set_story(story.clone(), None));

        // A refused start gets another try, because the old rules can have been the reason.
        if self.drawing.refusal.is_some()
            && let Some(start) = self.drawing.start.clone()
        {
            self.set_start(start);
        }
    }

    /// Takes a run of the sandbox. `reworded` is the step of a stop whose caption the author has just saved or removed.
    pub fn record_run(&mut self, run: &Scenario, cursor: Cursor, reworded: Option<usize>) {
        self.edit(cursor, |drawing| {
            // The replay gives this stop a new state, in which its caption fits its picture.
            drawing.stops.retain(|state| Some(state.step) != reworded);
            drawing.set_story(run.clone(), reworded);

            // The text can have another start than the one that was drawn.
            if drawing.refusal.is_none() {
                drawing.start = None;
            }
        });
    }

    /// Takes the version of another editor as one edit.
    pub fn adopt(&mut self, other: Editor) {
        self.edit(other.cursor, |drawing| *drawing = other.drawing);
    }

    /// Returns to an earlier version, exactly as it was.
    pub fn restore(&mut self, version: Drawing, cursor: Cursor) {
        if version.story != *self.story() {
            self.strip = Strip::of(&version.story);
        }
        let before = core::mem::replace(&mut self.drawing, version);
        // The caption of a new stop stays at its moment, unless it is the thing that returns.
        if before.typed == self.drawing.typed {
            self.move_typed_caption(&before.story, cursor);
        } else {
            self.typed_at = cursor;
        }
        self.cursor = cursor;
    }

    /// Takes the half-typed captions that [`Drawing::typed_lines`] has given for this story.
    pub fn restore_typed(&mut self, lines: &str) {
        for line in lines.lines() {
            // A caption whose stop is gone has no field.
            _ = self.drawing.read_typed(line);
        }
    }

    /// Returns true if the steps after the cursor were made by hand, so that they can follow a new move. A written
    /// script waits for things that do not happen while the clock stands still.
    pub fn can_insert(&self) -> bool {
        if !self.story().goals.is_empty() {
            return false;
        }
        if self.story().is_drawn() {
            return true;
        }

        // By hand, time passes only in a step without actions, and nobody adds notes or questions.
        let is_written = |action: &Action| matches!(action, Action::Note(_) | Action::Ask(_));
        let mut now = self.cursor.now;
        for step in self.later_steps() {
            let Trigger::At(time) = step.trigger else { return false };
            if step.actions.is_empty() {
                now = time;
            } else if time != now || step.actions.iter().any(is_written) {
                return false;
            }
        }
        true
    }

    /// Returns the steps after the cursor.
    pub fn later_steps(&self) -> &[Step] {
        self.story().steps.get(self.cursor.steps..).unwrap_or_default()
    }

    /// Inserts a move at the cursor. `moved` is the scenario that ends with it, and `cursor` the moment after it.
    pub fn insert_move(&mut self, moved: &Scenario, cursor: Cursor) -> Result<(), Text> {
        let story = followed_by(moved, self.later_steps(), self.cursor.now)?.with_look_of(self.story());
        let story = story.with_supplied(&self.story().labels.supplied);
        let step = self.cursor.steps;
        self.edit_run(cursor, |drawing| drawing.set_story(story, Some(step)));
        Ok(())
    }

    /// Removes the move in a step.
    pub fn remove_move(&mut self, step: usize) -> Result<(), Text> {
        let scenario = without_move(self.story(), step)?;
        self.apply_removal(scenario, step);
        Ok(())
    }

    /// Removes the stop in a step.
    pub fn remove_stop(&mut self, step: usize) {
        self.apply_removal(with_caption(self.story(), step, None), step);
    }

    /// Takes a scenario that lacks a step or a part of it. The cursor moves back if a whole step before it is gone.
    fn apply_removal(&mut self, mut scenario: Scenario, step: usize) {
        keep_stops_apart(self.story(), &mut scenario, step);

        let before = &self.story().steps;
        let mut cursor = self.cursor;
        if step < cursor.steps && scenario.steps.len() < before.len() {
            cursor.steps -= 1;
            cursor.event = cursor.event.saturating_sub(1);
            // The events of a removed wait are gone, too, so only the steps can tell the moment.
            if before[step].actions.is_empty() {
                cursor = Cursor { steps: cursor.steps, ..Cursor::default() };
            }
        }

        let story = scenario.with_look_of(self.story());
        self.edit_run(cursor, |drawing| drawing.set_story(story, Some(step)));
    }

    /// Stores the half-typed caption of the stop in a step, or of a new stop if `stop` is `None`. If `typed` is `None`,
    /// it discards that caption.
    pub fn type_caption(&mut self, stop: Option<usize>, typed: Option<String>) {
        if self.drawing.typed(stop) == typed.as_deref() {
            return;
        }

        match stop.and_then(|step| self.drawing.state_mut(step)) {
            Some(state) => state.typed = typed,
            None => {
                self.drawing.typed = typed;
                self.typed_at = self.cursor;
            }
        }
    }

    /// Returns the moment to which the half-typed caption of a new stop belongs while the author looks at another stop.
    pub fn typed_at(&self) -> Cursor {
        self.typed_at
    }

    /// Takes the story with all half-typed captions, as one edit.
    pub fn keep_typed_captions(&mut self, story: &Scenario, cursor: Cursor) {
        self.edit(cursor, |drawing| {
            drawing.forget_typed_captions();
            drawing.set_story(story.clone(), None);
        });
    }

    /// Does the same for the field of a note.
    pub fn type_note(&mut self, note: &str, typed: Option<String>) {
        if self.drawing.typed_note(note) == typed.as_deref() {
            return;
        }

        let digest = Digest::of(&note);
        self.drawing.typed_notes.retain(|(of, _)| *of != digest);
        self.drawing.typed_notes.extend(typed.map(|typed| (digest, typed)));
    }

    /// Takes a story with a new or reworded stop right before `cursor`.
    pub fn keep_stop(&mut self, mut story: Scenario, cursor: Cursor, pointer: Option<Pointer>) {
        let step = cursor.steps.saturating_sub(1);
        let is_new = story.steps.len() != self.story().steps.len();
        if let Some(kept) = story.steps.get_mut(step) {
            kept.set_pointer(pointer);
        }

        self.edit(cursor, |drawing| {
            drawing.set_story(story, Some(step));
            drawing.stops.retain(|state| state.step != step);
            if is_new {
                drawing.typed = None;
            }
        });

        // The replay also accepts the proposals of earlier releases, but this author has seen only the current one.
        if let Some(stop) = self.strip.stops.iter().find(|stop| stop.step == step)
            && let Some(state) = self.drawing.state_mut(step)
        {
            let is_proposed = (self.translate)(stop.proposals.current.clone()) == stop.caption;
            *state = StopState::of(stop, is_proposed);
        }
    }

    /// Sets or removes the pointer of the stop in a step.
    pub fn point(&mut self, step: usize, pointer: Option<Pointer>) {
        self.edit(self.cursor, |drawing| {
            if let Some(step) = Arc::make_mut(&mut drawing.story).steps.get_mut(step) {
                step.set_pointer(pointer);
            }
        });
    }

    /// Sets the words of the story's line `show`, or removes this line.
    pub fn show_only(&mut self, words: Option<Vec<&'static str>>) {
        self.edit(self.cursor, |drawing| Arc::make_mut(&mut drawing.story).labels.show = words);
    }

    /// Notes that the typed caption in a step also fits its changed picture.
    pub fn confirm_caption(&mut self, step: usize) {
        let stop = self.strip.stops.iter().find(|stop| stop.step == step && self.drawing.is_flagged(stop));
        let Some(picture) = stop.map(|stop| stop.picture) else { return };
        self.edit(self.cursor, |drawing| {
            if let Some(state) = drawing.state_mut(step) {
                state.written_for = picture;
            }
        });
    }

    /// Replaces the start, and goes there. A refused one stays as it was typed.
    pub fn set_start(&mut self, setup: Setup) {
        self.begin_with(setup, Scenario::clone(self.story()));
    }

    /// Replaces the start by a template. A title that the author has typed stays.
    pub fn use_template(&mut self, name: &str) {
        let Some((setup, template)) = Setup::template(name) else { return };
        let mut scenario = Scenario::clone(self.story());
        if TEMPLATES.iter().any(|(_, title, _)| *title == scenario.title) {
            scenario.title = template.title;
        }
        self.begin_with(setup, scenario);
    }

    fn begin_with(&mut self, mut setup: Setup, scenario: Scenario) {
        // A pasted table or a template replaces the names, but not the look.
        setup.labels.says_drawn = self.story().labels.says_drawn;
        setup.labels.show.clone_from(&self.story().labels.show);

        // Of a refused start, the story takes at least the logs if it can.
        let (mut scenario, refusal) = match setup.applied_to(&scenario) {
            Ok(scenario) => (scenario, None),
            Err(why) => (setup.only_logs().applied_to(&scenario).unwrap_or(scenario), Some(why)),
        };

        scenario.labels.clone_from(&setup.labels);
        renumber_pointers(&mut scenario, self.story().labels.first_index());

        let steps = steps_before_moves(&scenario);
        self.edit_run(Cursor { steps, now: Time::ZERO, event: steps as u64 }, |drawing| {
            drawing.set_story(scenario, Some(0));
            drawing.start = Some(setup);
            drawing.refusal = refusal;
        });
    }

    /// Returns a copy that ends at the cursor, with a title of its own.
    #[must_use]
    pub fn with_other_ending(&self, title: String) -> Editor {
        let mut scenario = Scenario { title, ..Scenario::clone(self.story()) };
        scenario.steps.truncate(self.cursor.steps);
        let mut drawing = self.drawing.clone();
        drawing.set_story(scenario.with_look_of(self.story()), None);
        Editor::of(drawing, self.cursor, self.translate)
    }

    /// Applies a change that can concern the start or the moves.
    fn edit_run(&mut self, cursor: Cursor, change: impl FnOnce(&mut Drawing)) {
        self.edit(cursor, |drawing| {
            let before = drawing.story.clone();
            change(drawing);
            drawing.complete_edit(&before);
        });
    }

    /// Applies a change, updates the strip and the proposed captions, and goes to `cursor`.
    fn edit(&mut self, cursor: Cursor, change: impl FnOnce(&mut Drawing)) {
        let before = self.drawing.clone();
        change(&mut self.drawing);

        // Each action in the sandbox is an edit, and replaying a long run for each one would stall the page.
        let keeps_strip = self.drawing.stops == before.stops && only_adds_unplayed_steps(&before.story, self.story());
        if !keeps_strip {
            if *self.story() != before.story {
                let mut scenario = Scenario::clone(self.story());
                scenario.hide_outdated_texts();
                // The `in-flight` and `followed` lines of a stop can name messages that the edit has taken away.
                let scenario = without_stale_choices(scenario);
                if scenario != **self.story() {
                    self.drawing.story = scenario.into();
                }
            }
            self.strip = self.drawing.replay(self.translate);
        }

        self.move_typed_caption(&before.story, cursor);
        self.cursor = cursor;
    }

    /// Lets the half-typed caption of a new stop follow a move at `cursor`, and keep its moment after any other edit.
    fn move_typed_caption(&mut self, before: &Scenario, cursor: Cursor) {
        let count_moves = |story: &Scenario| story.actions().filter(|action| !action.is_remark()).count();
        if count_moves(self.story()) != count_moves(before) {
            self.typed_at = cursor;
        } else if (cursor.now, cursor.event) <= (self.typed_at.now, self.typed_at.event) {
            // Each step is an event.
            let added_steps = self.story().steps.len() as isize - before.steps.len() as isize;
            self.typed_at.steps = self.typed_at.steps.saturating_add_signed(added_steps);
            self.typed_at.event = self.typed_at.event.saturating_add_signed(added_steps as i64);
        }
    }
}

/// Keeps each pointer at an entry on its column, after the logs have got another first index.
fn renumber_pointers(story: &mut Scenario, old_first_index: u64) {
    let first_index = story.labels.first_index();
    for action in story.steps.iter_mut().flat_map(|step| &mut step.actions) {
        if let Action::Stop { pointer: Some(Pointer::Entry(entry)), .. } = action {
            entry.index.0 = (entry.index.0 + first_index).saturating_sub(old_first_index).max(1);
        }
    }
}

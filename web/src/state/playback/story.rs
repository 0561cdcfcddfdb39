//! The playback of a story in the viewer: its buttons, its questions, and the way back to an ordinary run.
//!
//! A *story* is a scenario with captions, and a *stop* is one captioned moment. The [`Reader`] is a cursor over the
//! story's *positions*: its beginning, its stops and its end.
//!
//! The run is simulated twice. The picture shows the world of the `Reader`, which can be inside a step. The timeline
//! catches up with it event by event, because an embedding page gets its events from there, and the user can leave the
//! viewer at any moment.

#[cfg(test)]
mod tests;

use raft_core::Time;
pub use raft_sim_explain::storyboard::is_story;
use raft_sim_explain::storyboard::{Line, StopText, Walk, stops_in};
use raft_sim_scenario::{Action, Answers};

use super::reader::{CoverPhase, Reader};
use super::reading::{MIN_READING_MICROS, NOTE_MICROS_PER_LETTER};
use super::{Drive, EVENTS_PER_CLOCK_CHECK, Edit, Playback};
use crate::state::learning::quiz::Halt;

/// The longest frame that counts, in microseconds. A slow device then still reaches each stop in time.
const MAX_FRAME_MICROS: u64 = 250_000;

/// The number of events by which the timeline follows a new position at once. Later frames do the rest.
const IMMEDIATE_CATCH_UP: usize = 20 * EVENTS_PER_CLOCK_CHECK;

/// A move in a story, from a button, a key or an embedding page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoryCommand {
    /// Go on: to the answer, to the next position, or to the end of the motion.
    Next,
    /// Go to the position before.
    Back,
    /// Go to a position. At the beginning, the answers are forgotten.
    To(usize),
    /// Go to a position, and show the way from the stop before it, if there is one. On that way, skip the rest.
    PlayTo(usize),
    /// Show the way to the present position again.
    Replay,
    /// Go to a time, which can lie between two positions.
    Seek(Time),
}

/// The stops that a story leaves by itself, after the time to read them. It always waits for an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Autoplay {
    /// The story waits at every stop.
    Off,
    /// Those of a `note`. An embedding page counts on `play` to pause at a `stop`, as in the sandbox.
    Notes,
    /// All stops without an open question.
    All,
}

/// A story that is open in the viewer.
#[derive(Clone, Debug)]
pub(super) struct ViewerState {
    reader: Reader,
    /// False if the user prefers reduced motion.
    animates: bool,
    autoplay: Autoplay,
    /// The real microseconds for which "Play all" still shows this text.
    reading_time: u64,
    /// True if the timeline has yet to catch up with the reader.
    needs_catch_up: bool,
}

/// The result of a frame in the viewer.
enum ViewerTick {
    /// The reader has reached its position, or plays although the story is over.
    Arrived,
    /// The time to read the caption is over.
    CaptionRead,
    /// The picture has moved, or the story has just been simulated to its end.
    Changed,
    Unchanged,
}

impl ViewerState {
    /// Advances the animation and the reading time if the story plays, and simulates ahead in any case.
    fn tick(&mut self, is_playing: bool, real_micros: u64, has_time: &mut dyn FnMut() -> bool) -> ViewerTick {
        let reader = &mut self.reader;
        let was_on_its_way = !reader.has_arrived() && !reader.is_between();
        let was_outlined = reader.is_outlined();

        if is_playing {
            reader.animate(real_micros as f64 / 1e6, has_time);
            self.reading_time = self.reading_time.saturating_sub(real_micros);
        }
        reader.prepare(has_time);
        self.needs_catch_up |= was_on_its_way;

        let has_just_arrived = was_on_its_way && reader.has_arrived();
        // A stop can turn out to be the end only later, when the rest of the story has been simulated.
        let plays_at_end = is_playing && reader.is_at_end();
        if has_just_arrived || plays_at_end {
            return ViewerTick::Arrived;
        }
        if is_playing && !was_on_its_way && self.reading_time == 0 {
            return ViewerTick::CaptionRead;
        }

        let has_moved = is_playing && was_on_its_way && !reader.is_pending();
        if has_moved || reader.is_outlined() != was_outlined { ViewerTick::Changed } else { ViewerTick::Unchanged }
    }
}

/// The treatment of a step that the viewer has shown only in part when the user leaves it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OpenStep {
    /// Removes the lines after the present moment.
    Cut,
    /// Executes the rest of the step.
    Finish,
}

impl Playback {
    /// Makes the run a story, at a position.
    pub fn open_in_viewer(&mut self, position: usize, animates: bool) {
        self.seek_event(0);
        let mut reader = Reader::new(self.scenario(), position);
        if self.is_inline {
            reader.make_inline();
        }

        self.drive = Drive::Viewer(Box::new(ViewerState {
            reader,
            animates,
            autoplay: Autoplay::Off,
            reading_time: 0,
            needs_catch_up: true,
        }));
        self.follow_reader();
    }

    /// Returns the reader, if the run is in the viewer.
    pub fn reader(&self) -> Option<&Reader> {
        self.viewer().map(|viewer| &viewer.reader)
    }

    /// Returns the number of stops that an ordinary run has passed.
    pub fn stops_passed(&self) -> usize {
        if let Some((number, _)) = self.stop_inside_step() {
            return number;
        }
        stops_in(self.scenario()).partition_point(|stop| stop.line.step < self.run().steps_done())
    }

    /// Shows a position of the story outside the viewer, with the text or the question of its stop.
    pub fn show_position(&mut self, position: &Walk) {
        self.stand_still();
        self.halts.clear();
        self.unfinished = None;
        self.timeline.show(position);
        self.sync_history();

        // The event can have earlier stops, whose halts come first.
        self.halt_at_event();
        let Some(stop) = position.present_stop() else { return };
        while self.halt().is_some_and(|halt| is_of_another_stop(halt, stop)) {
            self.halts.show_next();
        }
    }

    /// Returns the latest stop with its number if the present moment is inside a step, which no time or event addresses.
    pub fn stop_inside_step(&self) -> Option<(usize, Line)> {
        let next_line = match self.reader().map(Reader::walk) {
            Some(walk) if walk.event().is_none() => walk.next_line(),
            _ => self.timeline.open_step()?.next_line(),
        };
        let stops = stops_in(self.scenario());
        let number = stops.partition_point(|stop| stop.line < next_line);
        Some((number, stops.get(number.checked_sub(1)?)?.line))
    }

    /// Returns true if a story needs further frames to simulate in the background, even if it is paused.
    pub fn is_preparing(&self) -> bool {
        self.viewer().is_some_and(|viewer| viewer.needs_catch_up || !viewer.reader.is_outlined())
    }

    /// Returns true if [`StoryCommand::Next`] shows the answer to the present question.
    pub fn reveals_answer(&self) -> bool {
        let Some(Halt::Asked(asked)) = &self.halts.shown else { return false };
        let is_open = self.reader().is_some_and(Reader::has_open_question);
        // The answer to a prediction only comes later in the story.
        let is_prediction = matches!(asked.quiz.answers, Answers::Run(_));
        is_open && !is_prediction && asked.can_reveal()
    }

    /// Follows the user's setting for motion.
    pub fn set_animates(&mut self, animates: bool) {
        if let Drive::Viewer(viewer) = &mut self.drive {
            viewer.animates = animates;
        }
    }

    /// Moves in the story. Returns false if it has nothing in this direction.
    pub fn turn(&mut self, command: StoryCommand) -> bool {
        let is_playing = self.is_playing();
        if command == StoryCommand::Next && self.reveals_answer() {
            self.skip();
            return true;
        }

        let Drive::Viewer(viewer) = &mut self.drive else { return false };
        let ViewerState { reader, animates, autoplay, .. } = &mut **viewer;
        if command != StoryCommand::Next {
            *autoplay = Autoplay::Off;
        }

        match command {
            StoryCommand::Next if reader.is_at_end() => return false,
            StoryCommand::Next if reader.has_arrived() && *animates => reader.animate_to_next(),
            StoryCommand::Next if reader.has_arrived() => reader.jump_to(reader.position() + 1),
            // A second press skips the animation.
            StoryCommand::Next if is_playing || reader.is_between() => reader.jump_to(reader.position()),
            // `follow_reader` resumes a paused animation.
            StoryCommand::Next => {}
            StoryCommand::Back if reader.bookmark().is_first => return false,
            // Until the story is fully simulated, the position can be `END`, far beyond the last stop.
            StoryCommand::Back => reader.jump_to((reader.position() - 1).min(reader.walk().stops().len())),
            // A second click on a link skips the animation.
            StoryCommand::PlayTo(position) if reader.is_on_way_to(position) => reader.jump_to(position),
            // The way to the first stop only prepares the story, and would first take its picture away.
            StoryCommand::PlayTo(position @ 2..) if *animates => reader.animate_to(position),
            StoryCommand::To(0) => reader.begin_again(),
            StoryCommand::To(position) | StoryCommand::PlayTo(position) => reader.jump_to(position),
            StoryCommand::Seek(time) => reader.seek(time),
            // The motion is all that this command asks for, so it also plays if motion is reduced.
            StoryCommand::Replay => reader.animate_to(reader.position()),
        }

        self.follow_reader();
        true
    }

    /// Makes the story an ordinary run at the same moment.
    pub fn leave_viewer(&mut self, open_step: OpenStep) {
        let Some(walk) = self.reader().map(|reader| reader.walk().clone()) else { return };
        self.drive = Drive::FREE;

        self.stand_still();
        self.halts.clear();
        self.timeline.show(&walk);
        if self.timeline.open_step().is_some() {
            match open_step {
                OpenStep::Cut => _ = self.apply(Edit::CutOpenStep),
                OpenStep::Finish => _ = self.timeline.step(),
            }
        }
        self.sync_history();
    }

    /// Plays or pauses a story. After the end, it begins again.
    pub fn autoplay(&mut self, autoplay: Autoplay) {
        let plays = autoplay != Autoplay::Off;
        if plays && self.reader().is_some_and(Reader::is_at_end) {
            self.turn(StoryCommand::To(0));
        }

        let was_playing = self.is_playing();
        let Drive::Viewer(viewer) = &mut self.drive else { return };
        viewer.autoplay = autoplay;
        let has_arrived = viewer.reader.has_arrived() || viewer.reader.is_between();
        self.drive_on(plays);

        // The user has already read the stop at which the story was paused.
        if plays && !was_playing && has_arrived {
            self.turn(StoryCommand::Next);
        }
    }

    /// Lets a frame pass. Returns true if there is something new to draw.
    pub fn tick_story(&mut self, real_micros: u64, has_time: &mut dyn FnMut() -> bool) -> bool {
        let is_playing = self.is_playing();
        // A pause must not leave the picture faded out.
        if !is_playing && self.cover_phase() == CoverPhase::Fading {
            self.hide_cover();
            return true;
        }

        let Drive::Viewer(viewer) = &mut self.drive else { return false };

        let has_changed = match viewer.tick(is_playing, real_micros.min(MAX_FRAME_MICROS), has_time) {
            ViewerTick::Arrived => {
                self.follow_reader();
                true
            }
            ViewerTick::CaptionRead => self.turn(StoryCommand::Next),
            ViewerTick::Changed => true,
            ViewerTick::Unchanged => false,
        };

        while self.catch_up(EVENTS_PER_CLOCK_CHECK) && has_time() {}
        has_changed
    }

    /// Continues after the user's answer. If the run decides, it plays to the next stop.
    pub(super) fn continue_story_after_answer(&mut self) {
        let Drive::Viewer(viewer) = &mut self.drive else { return };
        let Some(Halt::Asked(asked)) = &self.halts.shown else { return };

        viewer.reader.pass(asked);
        if matches!(asked.quiz.answers, Answers::Run(_)) {
            self.turn(StoryCommand::Next);
        } else {
            viewer.reading_time = reading_time(asked.reason().unwrap_or_default().len());
            let continues = viewer.autoplay != Autoplay::Off;
            self.drive_on(continues);
        }
    }

    /// Reads the story again at the same position, because a written answer has changed its text.
    pub(super) fn reload_story(&mut self) {
        if let Some(viewer) = self.viewer() {
            let has_cover = self.has_cover();
            self.open_in_viewer(viewer.reader.position(), viewer.animates);
            if has_cover {
                self.add_cover();
            }
        }
    }

    pub(super) fn reader_mut(&mut self) -> Option<&mut Reader> {
        if let Drive::Viewer(viewer) = &mut self.drive { Some(&mut viewer.reader) } else { None }
    }

    fn viewer(&self) -> Option<&ViewerState> {
        if let Drive::Viewer(viewer) = &self.drive { Some(viewer) } else { None }
    }

    /// Updates the playback after the reader has left or reached a position.
    fn follow_reader(&mut self) {
        let Drive::Viewer(viewer) = &mut self.drive else { return };
        let reader = &viewer.reader;
        let caption_length = reader.stop().map_or(0, |stop| stop.caption().len());
        let reason = reader.outcome().and_then(|asked| asked.reason()).unwrap_or_default();
        viewer.reading_time = reading_time(caption_length + reason.len());

        // Both `note` and `stop` lines make a stop of the story, but `Autoplay::Notes` ends only at a `stop`.
        let is_at_stop_action = reader.reached_stop().is_some_and(|stop| {
            let step = &self.timeline.scenario().steps[stop.line.step];
            step.actions.iter().any(|action| matches!(action, Action::Stop { .. }))
        });
        if reader.is_at_end() || (is_at_stop_action && viewer.autoplay == Autoplay::Notes) {
            viewer.autoplay = Autoplay::Off;
        }
        let continues_by_itself = viewer.autoplay != Autoplay::Off && !reader.has_open_question();
        let moves = !(reader.has_arrived() || reader.is_between()) || continues_by_itself;
        self.halts.shown = reader.question().map(Halt::Asked);

        viewer.needs_catch_up = true;
        self.drive_on(moves);
        self.catch_up(IMMEDIATE_CATCH_UP);
    }

    /// Moves the timeline towards the reader. Returns true if it needs more than this many events.
    pub(super) fn catch_up(&mut self, events: usize) -> bool {
        let Drive::Viewer(viewer) = &mut self.drive else { return false };
        if !viewer.needs_catch_up {
            return false;
        }

        let goal = viewer.reader.walk().world().events();
        let next = goal.min(self.timeline.events().saturating_add(events as u64));
        self.timeline.seek_event(next);

        // A timeline ends after a simulated day. If it fell short of `next`, it will never catch up.
        let needs_catch_up = next < goal && self.timeline.events() == next;
        viewer.needs_catch_up = needs_catch_up;
        self.sync_history();
        needs_catch_up
    }
}

fn is_of_another_stop(halt: &Halt, stop: &StopText) -> bool {
    match halt {
        Halt::Said(text) => !text.is_empty() && !stop.texts.contains(text),
        Halt::Asked(asked) => stop.question.as_ref() != Some(&*asked.quiz),
        Halt::Program(_) => true,
        Halt::Violated => false,
    }
}

fn reading_time(letters: usize) -> u64 {
    MIN_READING_MICROS + letters as u64 * NOTE_MICROS_PER_LETTER
}

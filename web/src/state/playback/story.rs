//! The playback of a story in the viewer: its buttons, its questions, and the way into an experiment.
//!
//! The picture shows the world of the [`Reader`], which can be inside a step. The timeline follows it event by event,
//! for the messages to an embedding page and for an experiment.

#[cfg(test)]
mod tests;

pub use raft_sim_explain::storyboard::is_story;
use raft_sim_explain::storyboard::stops_in;
use raft_sim_scenario::{Action, Answers};

use super::reader::Reader;
use super::reading::{MIN_READING_MICROS, NOTE_MICROS_PER_LETTER};
use super::{Drive, EVENTS_PER_CLOCK_CHECK, Playback};
use crate::state::quiz::Halt;

/// The longest frame that counts, in microseconds. A slow device then still reaches each stop in time.
const MAX_FRAME_MICROS: u64 = 250_000;

/// A wish of the reader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoryCommand {
    /// Go on: to the answer, to the next position, or to the end of the motion.
    Next,
    /// Go to the position before.
    Back,
    /// Go to a position.
    To(usize),
}

/// The stops that a story leaves by itself, after the time to read them. It always waits for an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Autoplay {
    /// None.
    Off,
    /// Those of a `note`. An embedding page counts on `play` to pause at a `stop`, as in the sandbox.
    Notes,
    /// All.
    All,
}

/// A story that is being told.
#[derive(Clone, Debug)]
pub(super) struct ViewerState {
    reader: Reader,
    /// False if the reader has asked for less motion.
    animates: bool,
    autoplay: Autoplay,
    /// The real microseconds for which "Play all" still shows this text.
    reading_time: u64,
    /// True if the timeline has yet to catch up with the reader.
    is_ahead: bool,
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
        let reader = Reader::new(&self.labelled(), position);
        self.drive = Drive::Viewer(Box::new(ViewerState {
            reader,
            animates,
            autoplay: Autoplay::Off,
            reading_time: 0,
            is_ahead: true,
        }));
        self.follow_reader();
    }

    /// Returns the reader, if the run is in the viewer.
    pub fn reader(&self) -> Option<&Reader> {
        self.viewer().map(|viewer| &viewer.reader)
    }

    /// Returns the number of stops that an ordinary run has passed.
    pub fn stops_passed(&self) -> usize {
        stops_in(&self.labelled()).partition_point(|stop| stop.line.step < self.run().steps_done())
    }

    /// Returns true if a story needs further frames although it may stand still.
    pub fn is_preparing(&self) -> bool {
        self.viewer().is_some_and(|viewer| viewer.is_ahead || !viewer.reader.is_outlined())
    }

    /// Returns true if [`StoryCommand::Next`] shows the answer to the present question.
    pub fn reveals_answer(&self) -> bool {
        let Some(Halt::Asked(asked)) = &self.waits else { return false };
        let is_open = self.reader().is_some_and(Reader::has_open_question);
        is_open && !matches!(asked.quiz.answers, Answers::Run(_)) && asked.clone().skip()
    }

    /// Follows the reader's setting for motion.
    pub fn set_animates(&mut self, animates: bool) {
        if let Drive::Viewer(viewer) = &mut self.drive {
            viewer.animates = animates;
        }
    }

    /// Moves in the story. Returns false if it has nothing in this direction.
    pub fn turn(&mut self, turn: StoryCommand) -> bool {
        if turn == StoryCommand::Next && self.reveals_answer() {
            self.skip();
            return true;
        }
        let Drive::Viewer(viewer) = &mut self.drive else { return false };
        let ViewerState { reader, animates, autoplay, .. } = &mut **viewer;
        if turn != StoryCommand::Next {
            *autoplay = Autoplay::Off;
        }
        match turn {
            StoryCommand::Next if reader.is_at_end() => return false,
            StoryCommand::Next if reader.has_arrived() => reader.go(reader.position() + 1, *animates),
            StoryCommand::Next if self.playing => reader.go(reader.position(), false),
            // A paused motion goes on.
            StoryCommand::Next => {}
            StoryCommand::Back if reader.bookmark().is_first => return false,
            StoryCommand::Back => reader.go((reader.position() - 1).min(reader.walk().stops().len()), false),
            StoryCommand::To(position) => reader.go(position, false),
        }
        self.follow_reader();
        true
    }

    /// Makes the story an ordinary run at the same moment.
    pub fn leave_viewer(&mut self, open_step: OpenStep) {
        let Some(walk) = self.reader().map(|reader| reader.walk().clone()) else { return };
        self.drive = Drive::FREE;
        let (now, events) = (walk.world().now(), walk.world().events());
        if open_step == OpenStep::Cut && walk.event().is_none() {
            let copy = walk.scenario_until_here();
            // Amid the deliveries of its first line, the step has no finished line.
            let has_step = copy.steps.len() > walk.steps_done();
            self.playing = false;
            self.show_moment(copy, now, events - u64::from(!has_step));
        } else {
            self.seek_event(events);
            self.pass_time(now);
        }
    }

    /// Plays or pauses a story. After the end, it begins again.
    pub fn autoplay(&mut self, autoplay: Autoplay) {
        let plays = autoplay != Autoplay::Off;
        if plays && self.reader().is_some_and(Reader::is_at_end) {
            self.turn(StoryCommand::To(0));
        }
        let was_playing = self.playing;
        let Drive::Viewer(viewer) = &mut self.drive else { return };
        viewer.autoplay = autoplay;
        self.playing = plays;
        if plays && !was_playing && viewer.reader.has_arrived() {
            self.turn(StoryCommand::Next);
        }
    }

    /// Lets a frame pass. Returns true if there is something new to draw.
    pub fn tick_story(&mut self, real: u64, has_time: &mut dyn FnMut() -> bool) -> bool {
        let Drive::Viewer(viewer) = &mut self.drive else { return false };
        let ViewerState { reader, reading_time, is_ahead, .. } = &mut **viewer;
        let real = real.min(MAX_FRAME_MICROS);
        let (had_arrived, was_outlined) = (reader.has_arrived(), reader.is_outlined());
        if self.playing {
            reader.animate(real as f64 / 1e6, has_time);
            *reading_time = reading_time.saturating_sub(real);
        }
        reader.prepare(has_time);
        *is_ahead |= !had_arrived;
        let mut has_changed =
            self.playing && !had_arrived && !reader.is_pending() || reader.is_outlined() != was_outlined;
        if reader.has_arrived() && !had_arrived || self.playing && reader.is_at_end() {
            self.follow_reader();
            has_changed = true;
        } else if self.playing && had_arrived && *reading_time == 0 {
            has_changed = self.turn(StoryCommand::Next);
        }
        while self.catch_up(EVENTS_PER_CLOCK_CHECK) && has_time() {}
        has_changed
    }

    /// Goes on after the reader's answer. If the run decides, it plays to the next stop.
    pub(super) fn continue_story_after_answer(&mut self) {
        let (Drive::Viewer(viewer), Some(Halt::Asked(asked))) = (&mut self.drive, &self.waits) else { return };
        if matches!(asked.quiz.answers, Answers::Run(_)) {
            viewer.reader.pass(asked.picked.first().copied());
            self.turn(StoryCommand::Next);
        } else {
            viewer.reader.pass(None);
            viewer.reading_time = reading_time(asked.reason().unwrap_or_default().len());
            self.playing = viewer.autoplay != Autoplay::Off;
        }
    }

    /// Reads the story again at the same position, because a written answer has changed its text.
    pub(super) fn reload_story(&mut self) {
        if let Some(viewer) = self.viewer() {
            self.open_in_viewer(viewer.reader.position(), viewer.animates);
            self.continue_story_after_answer();
        }
    }

    fn viewer(&self) -> Option<&ViewerState> {
        if let Drive::Viewer(viewer) = &self.drive { Some(viewer) } else { None }
    }

    /// Updates the playback after the reader has left or reached a position.
    fn follow_reader(&mut self) {
        let Drive::Viewer(viewer) = &mut self.drive else { return };
        let reader = &viewer.reader;
        let outcome = reader.outcome().and_then(|asked| asked.reason()).unwrap_or_default();
        viewer.reading_time = reading_time(reader.stop().map_or(0, |stop| stop.caption().len()) + outcome.len());
        let step =
            reader.stop().filter(|_| reader.has_arrived()).map(|it| &self.timeline.scenario().steps[it.line.step]);
        let halts = step.is_some_and(|step| step.actions.iter().any(|action| matches!(action, Action::Stop(_))));
        if reader.is_at_end() || halts && viewer.autoplay == Autoplay::Notes {
            viewer.autoplay = Autoplay::Off;
        }
        viewer.is_ahead = true;
        self.waits = reader.question().map(Halt::Asked);
        self.playing = !reader.has_arrived() || viewer.autoplay != Autoplay::Off && !reader.has_open_question();
        self.catch_up(20 * EVENTS_PER_CLOCK_CHECK);
    }

    /// Moves the timeline towards the reader. Returns true if it needs more than this many events.
    pub(super) fn catch_up(&mut self, events: usize) -> bool {
        let Drive::Viewer(viewer) = &mut self.drive else { return false };
        if !viewer.is_ahead {
            return false;
        }
        let goal = viewer.reader.walk().world().events();
        let next = goal.min(self.timeline.events().saturating_add(events as u64));
        self.timeline.seek_event(next);
        // A timeline ends after a simulated day.
        let is_ahead = next < goal && self.timeline.events() == next;
        viewer.is_ahead = is_ahead;
        self.sync_history();
        is_ahead
    }
}

fn reading_time(letters: usize) -> u64 {
    MIN_READING_MICROS + letters as u64 * NOTE_MICROS_PER_LETTER
}

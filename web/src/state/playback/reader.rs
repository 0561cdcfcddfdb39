//! The viewer's cursor in a story, and the animation from one position to the next.
//!
//! A *stop* is a moment with a caption. *Position* 0 is the beginning, position n is the nth stop, and the end follows
//! the last stop that the run reaches. The [`Outline`] simulates ahead, and keeps a *station* for each position: its
//! state, and the timing of the way there. A [`Walk`] is a run that advances in *moves*: one event, action or delivery
//! each.

mod cover;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Failure, Record};
use raft_sim_explain::narration::{brief, headlines};
use raft_sim_explain::storyboard::{Ending, StopText, Walk};
use raft_sim_picture::moment::ShownParts;
use raft_sim_picture::stop::StopPicture;
use raft_sim_picture::{Arrangement, Moment};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answers, Quiz, text};
use std::sync::Arc;

pub use self::cover::CoverPhase;
use self::cover::CoverState;
use super::outline::Outline;
use crate::state::learning::quiz::Asked;
use crate::state::place::activity::END;

/// The number of moves that are simulated before the first picture. Most stories have fewer.
const FIRST_SLICE: usize = 1_500;

/// The number of moves between two checks of the clock.
const SLICE: usize = 25;

/// The number of sentences about the latest events.
const MAX_NEWS: usize = 3;

#[derive(Clone, Copy, PartialEq, Debug)]
enum Phase {
    /// The outline has not reached the position yet.
    Pending {
        animates: bool,
    },
    /// The animation has run for `clock` real seconds, and is in this cue (time span) of the station's schedule.
    Moving {
        cue: usize,
        clock: f64,
    },
    /// The picture stands still at a time before the position, which an embedding page has chosen.
    Between,
    Arrived,
}

/// The user's answer to a question about what will happen.
#[derive(Clone, Copy, Debug)]
struct Guess {
    /// The position of the question.
    position: usize,
    /// The index of the chosen answer.
    answer: usize,
}

/// A story with the current position in it.
#[derive(Clone, Debug)]
pub struct Reader {
    outline: Outline,
    /// The moment in the picture.
    walk: Walk,
    /// The position at which the reader waits, or to which the picture moves.
    position: usize,
    phase: Phase,
    /// The position up to which the user has answered or skipped all questions.
    passed: usize,
    /// True if the story has neither an introduction nor questions, because the page around it has the text.
    is_inline: bool,
    /// Only the latest guess is kept, because the run decides each question before it asks the next.
    guess: Option<Guess>,
    /// The questions that the user has answered or given up, each with its position.
    answered: Vec<(usize, Asked)>,
    /// True if the user had answered the question of the position before they came here.
    is_revisit: bool,
    /// Sentences about the latest events of the animation, oldest first.
    news: Vec<Text>,
    cover: CoverState,
}

/// The state of a reader, for the views.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Bookmark {
    /// The position, or [`END`] after the last stop.
    pub position: usize,
    /// The number of stops up to the position.
    pub stop: usize,
    /// The number of stops whose headings give no answer away.
    pub revealed: usize,
    /// True if no position comes before it.
    pub is_first: bool,
    /// True if the user has come back to a question that they have answered.
    pub is_revisit: bool,
    /// True if the picture shows the position.
    pub has_arrived: bool,
    /// The reason why the story ends, if the picture shows its end.
    pub ending: Option<Ending>,
    /// True if all positions are known.
    pub is_outlined: bool,
    /// The latest events on the way.
    pub news: Vec<Text>,
    /// The state of the picture that stands for the story until it begins.
    pub cover: CoverPhase,
}

impl Reader {
    pub(super) fn new(story: &Arc<Scenario>, position: usize) -> Reader {
        let mut outline = Outline::new(story);
        outline.extend(FIRST_SLICE);
        let mut reader = Reader {
            walk: outline.stations[0].walk.clone(),
            outline,
            position: 0,
            phase: Phase::Arrived,
            passed: 0,
            is_inline: false,
            guess: None,
            answered: Vec::new(),
            is_revisit: false,
            news: Vec::new(),
            cover: CoverState::default(),
        };
        reader.jump_to(position);
        reader
    }

    /// Returns the moment in the picture.
    pub fn walk(&self) -> &Walk {
        &self.walk
    }

    /// Returns the moments of the positions that are known so far.
    pub fn positions(&self) -> impl Iterator<Item = &Walk> {
        self.outline.stations.iter().map(|station| &station.walk)
    }

    /// Returns the reason why the story ends, and its number of reached stops, once all positions are known.
    pub fn ending(&self) -> Option<(Ending, usize)> {
        Some((self.outline.ending?, self.outline.stops))
    }

    /// Returns the state for the views.
    pub fn bookmark(&self) -> Bookmark {
        let stops = self.walk.stops();
        let stop_count = if self.is_outlined() { self.outline.stops } else { stops.len() };
        // The stop with index i has position i + 1, so the index `passed` is the first stop that is not passed.
        let open_question = (self.passed..stops.len()).find(|index| stops[*index].question.is_some());

        Bookmark {
            position: if self.position > stop_count { END } else { self.position },
            stop: self.position.min(stop_count),
            revealed: open_question.map_or(stops.len(), |index| index + 1),
            is_first: self.position <= self.first_position(),
            is_revisit: self.is_revisit,
            has_arrived: self.has_arrived(),
            ending: if self.is_at_end() { self.outline.ending } else { None },
            is_outlined: self.is_outlined(),
            news: if self.is_pending() { vec![text!("Simulating the story …")] } else { self.news.clone() },
            cover: self.cover.phase,
        }
    }

    /// Returns the stop at which the reader waits, or to which the picture moves.
    pub fn stop(&self) -> Option<&StopText> {
        self.walk.stops()[..self.outline.stops].get(self.position.checked_sub(1)?)
    }

    /// Returns the earlier question that the run has answered on the way here, with the user's guess.
    pub fn outcome(&self) -> Option<Asked> {
        if self.has_arrived() { self.outcome_at(self.position) } else { None }
    }

    /// Like [`Reader::outcome`], for any position.
    pub fn outcome_at(&self, position: usize) -> Option<Asked> {
        let outcome = self.outline.stations.get(position)?.outcome?;
        let mut asked = self.question_at(outcome.asked_at)?;

        if let Some(guess) = self.guess
            && guess.position == outcome.asked_at
        {
            asked.picked.push(guess.answer);
        }

        asked.given = true;
        asked.prediction = Some(outcome.prediction);
        Some(asked)
    }

    /// Returns the user's answer to an earlier question that the run has yet to decide.
    pub fn open_guess(&self) -> Option<String> {
        let guess = self.guess?;
        if guess.position >= self.position || self.is_at_end() {
            return None;
        }

        let stations_since_guess = self.outline.stations.get(guess.position..=self.position)?;
        let mut outcomes = stations_since_guess.iter().filter_map(|station| station.outcome);
        if outcomes.any(|outcome| outcome.asked_at == guess.position) {
            return None;
        }
        self.question_at(guess.position)?.answers().into_iter().nth(guess.answer)
    }

    /// Returns the most important events between the last stop and the end.
    pub fn epilogue(&self) -> Text {
        let protocol = self.walk.world().protocol();
        let records = headlines(&self.outline.last_records, MAX_NEWS);
        let parts = ShownParts::of(&self.walk.story().labels);
        Text::sentences(records.into_iter().filter_map(|record| brief(record, parts, protocol)))
    }

    /// Returns the step that has ended the story early.
    pub fn failure(&self) -> Option<&Failure> {
        self.outline.scout.failures().last()
    }

    /// Returns the choices for the picture, with room for the whole story.
    pub fn picture(&self, arrangement: Arrangement, translate: fn(Text) -> String) -> StopPicture<'_> {
        let mut picture = match self.cover() {
            Some(cover) => cover.picture(arrangement, translate),
            None => self.picture_of_walk(arrangement, translate),
        };
        picture.extent = self.outline.extent;
        picture.final_index = self.outline.longest_log;
        picture
    }

    fn picture_of_walk(&self, arrangement: Arrangement, translate: fn(Text) -> String) -> StopPicture<'_> {
        let mut picture = self.walk.stop_picture(arrangement, translate);
        // The walk is still at the previous stop until its next move.
        if self.reached_stop().is_none() {
            picture.mentions.clear();
        }

        picture.has_open_question = self.has_open_question();
        picture
    }

    /// Returns true if the picture shows the position.
    pub fn has_arrived(&self) -> bool {
        self.phase == Phase::Arrived
    }

    /// Returns true if the picture shows the end.
    pub fn is_at_end(&self) -> bool {
        self.has_arrived() && self.is_outlined() && self.position + 1 == self.outline.stations.len()
    }

    /// Returns true at a question that waits for its answer, and on the way to it. One that the user has skipped waits
    /// again when they return to it.
    pub fn has_open_question(&self) -> bool {
        let Some(quiz) = self.stop().and_then(|stop| stop.question.as_ref()) else { return false };
        // `answered` lacks the written answers.
        let can_be_skipped = !self.is_inline && !matches!(quiz.answers, Answers::Text(_));
        let is_answered = self.answered.iter().any(|(position, _)| *position == self.position);
        self.position > self.passed || (can_be_skipped && !is_answered)
    }

    pub(super) fn position(&self) -> usize {
        self.position
    }

    pub(super) fn is_pending(&self) -> bool {
        matches!(self.phase, Phase::Pending { .. })
    }

    pub(super) fn is_outlined(&self) -> bool {
        self.outline.ending.is_some()
    }

    /// Returns the stop that the picture shows; `None` on the way to it.
    pub(super) fn reached_stop(&self) -> Option<&StopText> {
        if self.has_arrived() { self.stop() } else { None }
    }

    pub(super) fn question(&self) -> Option<Asked> {
        if self.is_inline {
            return None;
        }
        let quiz = self.reached_stop()?.question.as_ref()?;
        let Some((_, answered)) = self.answered.iter().find(|(position, _)| *position == self.position) else {
            return Some(self.asked(quiz));
        };

        // A prediction shows its outcome only if the user has been there.
        let mut seen_outcomes =
            self.outline.stations.iter().take(self.passed.saturating_add(2)).filter_map(|station| station.outcome);
        let outcome = seen_outcomes.find(|outcome| outcome.asked_at == self.position);
        let mut asked = answered.clone();
        asked.prediction = outcome.map(|outcome| outcome.prediction);
        Some(asked)
    }

    fn question_at(&self, position: usize) -> Option<Asked> {
        let quiz = self.walk.stops()[position - 1].question.as_ref()?;
        Some(self.asked(quiz))
    }

    /// Leaves the introduction, and counts all questions as done.
    pub(super) fn make_inline(&mut self) {
        self.is_inline = true;
        self.passed = END;
        self.jump_to(self.position);
    }

    /// Returns to the beginning, from where each question is asked anew.
    pub(super) fn begin_again(&mut self) {
        if !self.is_inline {
            self.passed = 0;
        }
        self.guess = None;
        self.answered.clear();
        self.jump_to(0);
    }

    /// Counts the present question as done, and keeps the answer for a user who comes back to it.
    pub(super) fn pass(&mut self, asked: &Asked) {
        self.passed = self.passed.max(self.position);
        if let (Answers::Run(_), Some(&answer)) = (&asked.quiz.answers, asked.picked.first()) {
            self.guess = Some(Guess { position: self.position, answer });
        }
        // A written answer is part of the story.
        if asked.given && asked.written().is_none() {
            self.answered.push((self.position, asked.clone()));
        }
    }

    /// Returns the content of the picture.
    pub fn moment(&self) -> Moment<'_> {
        if let Some(cover) = self.cover() {
            return self.without_extras(cover.moment());
        }
        if self.is_between() {
            return self.without_extras(self.walk.moment_in_motion());
        }
        let Phase::Moving { cue, clock } = self.phase else { return self.without_extras(self.walk.moment()) };

        let mut moment = self.walk.moment_in_motion();
        self.outline.stations[self.position].schedule.place_messages(&mut moment, cue, clock);
        self.without_extras(moment)
    }

    /// Returns the moment to which the picture moves, as soon as the outline has it.
    pub(super) fn moment_at_position(&self) -> Option<Moment<'_>> {
        Some(self.without_extras(self.outline.stations.get(self.position)?.walk.moment()))
    }

    /// Leaves out the clients and messages that play no part.
    fn without_extras<'m>(&self, mut moment: Moment<'m>) -> Moment<'m> {
        if self.is_outlined() {
            // A client that never asks is no part of the story.
            let end = self.outline.scout.world();
            moment.clients.retain(|client| end.client(client.id).is_some_and(|at_end| at_end.last_call().is_some()));
        }

        // The messages that a script does not deliver pile up, and would hide those that it is about.
        let pictured = self.cover().map_or(self.position, |cover| cover.position);
        if !self.walk.story().is_drawn()
            && let Some(station) = self.outline.stations.get(pictured)
        {
            moment.tuck_away(&|message| message.is_held && is_left_over(message.id, &station.walk));
        }
        moment
    }

    /// Shows a position without an animation.
    pub(super) fn jump_to(&mut self, position: usize) {
        self.head_for(position, Phase::Pending { animates: false });
    }

    /// Shows the moment after all events of a time, or the end of a story that is shorter.
    pub(super) fn seek(&mut self, time: Time) {
        let first_later = |outline: &Outline| outline.stations.iter().position(|it| it.walk.world().now() > time);
        while !self.is_outlined() && first_later(&self.outline).is_none() {
            self.outline.extend(FIRST_SLICE);
        }
        let Some(next @ 1..) = first_later(&self.outline) else { return self.jump_to(END) };

        let mut walk = self.outline.stations[next - 1].walk.clone();
        let is_at_stop = next > 1 && walk.world().now() == time && walk.next_due().is_none_or(|due| due > time);
        if is_at_stop {
            return self.jump_to(next - 1);
        }
        while walk.next_due().is_some_and(|due| due <= time) && walk.next().is_some() {}
        walk.pass_time(time);

        self.jump_to(next);
        (self.walk, self.phase) = (walk, Phase::Between);
    }

    /// Returns true while the picture stands still between two positions.
    pub(super) fn is_between(&self) -> bool {
        self.phase == Phase::Between
    }

    /// Starts the animation to any position, from the one before it.
    pub(super) fn animate_to(&mut self, position: usize) {
        // `END` lies beyond the last station, and `depart` would jump there.
        let position = self.within_story(position);

        // The author of a story that opens at its first stop has hidden the way there.
        let animates = position > usize::from(self.walk.story().opens_at_first_stop());
        self.head_for(position, Phase::Pending { animates });
    }

    /// Returns true while the picture moves to a position.
    pub(super) fn is_on_way_to(&self, position: usize) -> bool {
        !self.has_arrived() && self.position == self.within_story(position)
    }

    /// Returns the last position in place of a later one, once it is known.
    fn within_story(&self, position: usize) -> usize {
        if self.is_outlined() { position.min(self.outline.stations.len() - 1) } else { position }
    }

    /// Starts the animation to the next position.
    pub(super) fn animate_to_next(&mut self) {
        self.head_for(self.position + 1, Phase::Pending { animates: true });
    }

    fn head_for(&mut self, position: usize, phase: Phase) {
        self.position = position.max(self.first_position());
        // The questions before the position count as skipped.
        self.passed = self.passed.max(self.position.saturating_sub(1));
        self.is_revisit = self.answered.iter().any(|(position, _)| *position == self.position);
        self.phase = phase;
        self.news.clear();
        self.depart();
        self.update_cover();
    }

    /// Simulates more of the story, while the frame has time.
    pub(super) fn prepare(&mut self, has_time: &mut dyn FnMut() -> bool) {
        while !self.is_outlined() {
            self.outline.extend(SLICE);
            if !has_time() {
                break;
            }
        }
        self.depart();
    }

    /// Moves the picture on. If the frames have too little time for all moves, it arrives in time with a jump.
    pub(super) fn animate(&mut self, seconds: f64, has_time: &mut dyn FnMut() -> bool) {
        if self.cover.phase == CoverPhase::Fading {
            return self.cover.fade(seconds);
        }

        let Phase::Moving { cue, clock } = &mut self.phase else { return };
        let schedule = &self.outline.stations[self.position].schedule;
        *clock += seconds;
        if *clock >= schedule.length() {
            self.jump_to(self.position);
            return;
        }

        // Make the move of each cue that has ended by now. The last cue ends at `length()`, so `cue` stays in range.
        let mut records = Vec::new();
        while schedule.cues[*cue].ends <= *clock {
            if schedule.cues[*cue].has_move
                && let Some(step) = self.walk.next()
            {
                records.extend(step.records);
            }
            *cue += 1;
            if cue.is_multiple_of(SLICE) && !has_time() {
                break;
            }
        }

        self.walk.pass_time(schedule.time_at(*cue, *clock));
        self.add_news(&records);
    }

    /// Adds a sentence for the most important of these records. A repeated sentence moves to the end.
    fn add_news(&mut self, records: &[Record]) {
        let protocol = self.walk.world().protocol();
        for record in headlines(records, 1) {
            let Some(sentence) = brief(record, ShownParts::of(&self.walk.story().labels), protocol) else { continue };
            self.news.retain(|earlier| *earlier != sentence);
            self.news.push(sentence);
        }
        self.news.drain(..self.news.len().saturating_sub(MAX_NEWS));
    }

    /// Leaves for the position, as soon as the outline has it.
    fn depart(&mut self) {
        let Phase::Pending { mut animates } = self.phase else { return };
        // Any position beyond the story, such as `END`, means its last one.
        if self.is_outlined() && self.position >= self.outline.stations.len() {
            self.position = self.outline.stations.len() - 1;
            animates = false;
        }

        match self.outline.stations.get(self.position) {
            Some(station) if animates && station.schedule.length() > 0.0 => {
                // The schedule begins at the previous station.
                self.walk = self.outline.stations[self.position - 1].walk.clone();
                self.phase = Phase::Moving { cue: 0, clock: 0.0 };
            }
            Some(station) => {
                self.walk = station.walk.clone();
                self.phase = Phase::Arrived;
            }
            // `prepare` tries again when it has simulated more.
            None => {}
        }
    }

    /// Returns 1 for a story that skips its beginning, and otherwise 0.
    fn first_position(&self) -> usize {
        usize::from(self.is_inline || self.walk.story().opens_at_first_stop())
    }

    /// Returns a question of the story before its answer.
    pub fn asked(&self, quiz: &Quiz) -> Asked {
        Asked::new(Box::new(quiz.clone()), self.walk.story())
    }
}

/// Returns true if a message is still held at a position, and is not among the causes of its stop.
fn is_left_over(id: u64, position: &Walk) -> bool {
    let is_held = position.world().network().held.binary_search_by_key(&id, |flight| flight.id).is_ok();
    is_held && !position.cause().is_some_and(|cause| cause.has(id))
}

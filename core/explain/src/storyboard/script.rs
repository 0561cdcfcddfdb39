//! The parts of a story that its text alone determines: the stops, and the hidden set-up.
//!
//! A *remark* is a line that does not change the world, and a *text* is a remark that makes a stop: a caption or a
//! question. The *set-up* is a first step with which the whiteboard builds the state that its author has drawn.

use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Ordering;

use raft_core::Time;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::run::by_move::Line;
use raft_sim_picture::setup::prelude_of;
use raft_sim_scenario::pointer::Pointer;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, MessageChoice, Predicate, Quiz, Scenario, Step, Trigger};

/// The words of a stop.
#[derive(Clone, PartialEq, Debug)]
pub struct StopText {
    /// The line of its first text.
    pub first_line: Line,
    /// Its last line. The marks and expectations that directly follow its texts in their step belong to it.
    pub line: Line,
    /// The texts of its lines `note` and `stop`.
    pub texts: Vec<String>,
    /// Its question, which follows the texts.
    pub question: Option<Quiz>,
    /// The reason for the right answer; may be empty.
    pub reason: String,
    /// The thing that it points at.
    pub pointer: Option<Pointer>,
    /// Its lines `point messages`.
    pub(super) message_choices: Vec<(Line, MessageChoice)>,
}

impl StopText {
    fn empty(line: Line) -> StopText {
        StopText {
            first_line: line,
            line,
            texts: Vec::new(),
            question: None,
            reason: String::new(),
            pointer: None,
            message_choices: Vec::new(),
        }
    }

    fn add_remark(&mut self, story: &Scenario, line: Line, action: &Action) {
        self.line = line;
        if let (Action::Stop { .. }, Some(pointer)) = (action, story.steps[line.step].pointer()) {
            self.pointer = Some(pointer.clone());
        }

        match action {
            Action::Note(text) | Action::Stop { caption: text, .. } if !text.is_empty() => self.texts.push(text.into()),
            Action::Ask(quiz) => self.question = Some(Quiz::clone(quiz)),
            Action::Because(reason) => self.reason = reason.into(),
            Action::PointMessages(choice) => self.message_choices.push((line, MessageChoice::clone(choice))),
            _ => {}
        }
    }

    /// Returns its texts as one; empty if it has only a question.
    pub fn caption(&self) -> Text {
        Text::sentences(self.texts.iter().cloned().map(Text::from))
    }

    /// Returns its last line `point messages followed`.
    pub(super) fn followed(&self) -> Option<&MessageChoice> {
        self.message_choices.iter().map(|(_, choice)| choice).rfind(|choice| choice.followed.is_some())
    }

    /// Returns the condition of its question, if the run decides the answer.
    pub fn condition(&self) -> Option<&Predicate> {
        if let Answers::Run(condition) = &self.question.as_ref()?.answers { Some(condition) } else { None }
    }
}

/// Returns the stops of a story, including those that its run never reaches.
///
/// Texts with no action and no time between them form one stop, unless a line `new-stop` separates them.
pub fn stops_in(story: &Scenario) -> Vec<StopText> {
    // On the whiteboard, the author has kept each caption as a stop of its own. A text with `show` has the stops that it
    // has in a course.
    let has_stop_per_step = story.is_drawn() || story.labels.show.is_some();
    let mut reader = StopReader { story, has_stop_per_step, closed: Vec::new(), open: None, latest_time: Time::ZERO };
    for (step_index, step) in story.steps.iter().enumerate() {
        reader.begin_step(step);
        for (action_index, action) in step.actions.iter().enumerate() {
            reader.read_action(Line::new(step_index, action_index), action);
        }
    }

    reader.close_stop();
    reader.closed
}

/// Adds lines `new-stop` to a story in which `step` was inserted, edited or removed, so that no two stops have become
/// one. An inserted step is a stop of its own. Texts that formed one stop `before` still do.
pub fn keep_stops_apart(before: &Scenario, edited: &mut Scenario, step: usize) {
    let was_apart = |step| !continues_stop(before, step);
    let [separates_this, separates_next] = match edited.steps.len().cmp(&before.steps.len()) {
        Ordering::Greater => [true, true],
        Ordering::Equal => [was_apart(step), was_apart(step + 1)],
        Ordering::Less => [was_apart(step) || was_apart(step + 1), false],
    };

    for (step, separates) in [(step, separates_this), (step + 1, separates_next)] {
        if !separates || !continues_stop(edited, step) {
            continue;
        }
        let mut later_steps = edited.steps[step..].iter_mut();
        if let Some(Step { actions, .. }) = later_steps.find(|step| step.actions.iter().any(Action::makes_stop)) {
            actions.insert(0, Action::NewStop);
        }
    }
}

/// Returns true if a stop that begins before a step has a text in this step or a later one.
fn continues_stop(story: &Scenario, step: usize) -> bool {
    stops_in(story).iter().any(|stop| stop.first_line.step < step && step <= stop.line.step)
}

struct StopReader<'a> {
    story: &'a Scenario,
    /// True if the texts of two steps never form one stop.
    has_stop_per_step: bool,
    closed: Vec<StopText>,
    /// The stop that further remarks can still join.
    open: Option<StopText>,
    /// The latest time of an `at` step so far.
    latest_time: Time,
}

impl StopReader<'_> {
    /// Closes the open stop, unless it can continue in this step.
    fn begin_step(&mut self, step: &Step) {
        let may_wait = match step.trigger {
            Trigger::At(time) => time > self.latest_time,
            Trigger::After(wait) => wait > Time::ZERO,
            Trigger::When { .. } => true,
        };
        if let Trigger::At(time) = step.trigger {
            self.latest_time = self.latest_time.max(time);
        }

        if may_wait || self.has_stop_per_step {
            self.close_stop();
        }

        // A followed message brings its card, and a stop has only one card.
        if let Some(stop) = &self.open
            && (stop.followed().is_some() || followed_in(&step.actions).is_some())
        {
            self.close_stop();
        }
    }

    fn read_action(&mut self, line: Line, action: &Action) {
        if !action.is_remark() || *action == Action::NewStop {
            self.close_stop();
        } else if action.makes_stop() {
            // A text after a question can give its answer away.
            if self.open.as_ref().is_some_and(|stop| stop.question.is_some()) {
                self.close_stop();
            }
            self.open.get_or_insert_with(|| StopText::empty(line)).add_remark(self.story, line, action);
        } else if let Some(stop) = &mut self.open
            && stop.line.step == line.step
        {
            stop.add_remark(self.story, line, action);
        }
    }

    fn close_stop(&mut self) {
        self.closed.extend(self.open.take());
    }
}

/// Returns the last line `point messages followed` of a step.
pub fn followed_in(actions: &[Action]) -> Option<&MessageChoice> {
    actions.iter().rev().find_map(|action| match action {
        Action::PointMessages(choice) if choice.followed.is_some() => Some(&**choice),
        _ => None,
    })
}

/// Returns the number of steps before the beginning of a story: 1 if the whiteboard has written a set-up, or else 0.
pub fn hidden_steps(story: &Scenario) -> usize {
    let Some(prelude) = prelude_of(story) else { return 0 };

    // An older text lacks the line `drawn`, but only the whiteboard writes fillers (`write _=_`).
    let is_filler =
        |action: &Action| matches!(action, Action::Request { operation, .. } if *operation == Operation::filler());
    usize::from(story.is_drawn() || prelude.actions.iter().any(is_filler))
}

/// Returns the number of the first event after the hidden set-up, or 0 if a story has none.
pub fn first_shown_event(story: &Scenario) -> u64 {
    // Event 0 creates the world, and the set-up is event 1.
    if hidden_steps(story) == 0 { 0 } else { 2 }
}

/// Returns the records of a story's run without those of its hidden set-up.
pub fn without_setup<'r>(story: &Scenario, records: &'r [Record]) -> &'r [Record] {
    let first = first_shown_event(story);
    &records[records.partition_point(|record| record.event < first)..]
}

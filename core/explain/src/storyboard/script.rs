//! The parts of a story that its text alone determines: the stops, and the hidden set-up.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::run::by_move::Line;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::pointer::Pointer;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{
    Action, Answers, MessageChoice, Predicate, Quiz, Remark, Scenario, Select, Step, Trigger, Which,
};

/// The words of a stop.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct StopText {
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
/// Texts with no action and no time between them form one stop.
pub fn stops_in(story: &Labelled) -> Vec<StopText> {
    let is_drawn = story.is_drawn();
    let mut stops = Vec::new();
    let mut open: Option<StopText> = None;
    let mut latest_time = Time::ZERO;
    for (step, Step { trigger, actions }) in story.scenario.steps.iter().enumerate() {
        let may_wait = match *trigger {
            Trigger::At(time) => time > latest_time,
            Trigger::After(wait) => wait > Time::ZERO,
            Trigger::When { .. } => true,
        };
        if let Trigger::At(time) = *trigger {
            latest_time = latest_time.max(time);
        }
        // On the whiteboard, the author has kept each caption as a stop of its own.
        stops.extend(open.take_if(|_| may_wait || is_drawn));
        // A stop has only one card.
        stops.extend(open.take_if(|stop| stop.followed().is_some() || followed_in(actions).is_some()));
        for (index, action) in actions.iter().enumerate() {
            let line = Line::new(step, index);
            let is_text = action.makes_stop();
            // A text after a question can give its answer away.
            stops.extend(open.take_if(|stop| !action.is_remark() || is_text && stop.question.is_some()));
            if is_text && open.is_none() {
                open = Some(StopText {
                    line,
                    texts: Vec::new(),
                    question: None,
                    reason: String::new(),
                    pointer: None,
                    message_choices: Vec::new(),
                });
            }
            let Some(stop) = open.as_mut().filter(|stop| is_text || stop.line.step == step) else { continue };
            stop.line = line;
            if let (Action::Stop(_), Some(pointer)) = (action, story.pointer(step)) {
                stop.pointer = Some(pointer.clone());
            }
            match action.remark() {
                Some(Remark::Note(text) | Remark::Stop(text)) if !text.is_empty() => stop.texts.push(text.into()),
                Some(Remark::Question(quiz)) => stop.question = Some(quiz.clone()),
                Some(Remark::Reason(reason)) => stop.reason = reason.into(),
                Some(Remark::Messages(choice)) => stop.message_choices.push((line, choice)),
                _ => {}
            }
        }
    }
    stops.extend(open);
    stops
}

/// Returns the last line `point messages followed` of a step.
#[doc(hidden)]
pub fn followed_in(actions: &[Action]) -> Option<MessageChoice> {
    actions.iter().rev().find_map(|action| match action.remark()? {
        Remark::Messages(choice) if choice.followed.is_some() => Some(choice),
        _ => None,
    })
}

/// Returns the number of steps before the beginning of a story: 1 if the whiteboard has written a set-up, or else 0.
pub fn hidden_steps(story: &Labelled) -> usize {
    // An older text does not say that it is drawn, but only the whiteboard writes fillers.
    let is_filler =
        |action: &Action| matches!(action, Action::Request { operation, .. } if *operation == Operation::filler());
    prelude_of(&story.scenario).is_some_and(|step| story.is_drawn() || step.actions.iter().any(is_filler)).into()
}

/// Returns the first step if it has the form in which the whiteboard sets a start up. A drawn move is a step with one
/// action, so it never has this form.
pub fn prelude_of(scenario: &Scenario) -> Option<&Step> {
    let step =
        scenario.steps.first().filter(|step| step.trigger == Trigger::At(Time::ZERO) && step.actions.len() > 1)?;
    // A set-up drops its leftover messages, and then only crashes servers and restores settings.
    let last_move = step.actions.iter().rfind(|action| !matches!(action, Action::Crash(_) | Action::Set(_)))?;
    let drops_all = matches!(last_move, Action::Drop(Select { link: None, kind: None, which: Which::All }));
    let is_authors =
        |action: &Action| action.is_remark() || matches!(action, Action::Partition(_) | Action::Cut { .. });
    (drops_all && !step.actions.iter().any(is_authors)).then_some(step)
}

//! A lesson: a scenario that waits at its stops, and plays again when the reader switches a rule on.
//!
//! ```
//! use raft_sim_classroom::lesson::LessonScript;
//!
//! let script = LessonScript::read(
//!     "raft 1
//!      only 1 rule majority = 1
//!      at 0ms isolate S1
//!      timeout S1
//!      only 1 at 5ms stop S1 leads alone.
//!      expect S1 is leader
//!      switch Ask a majority
//!      only 2 at 5ms stop S1 waits.
//!      expect no leader",
//! );
//! let script = script.expect("a lesson");
//! assert_eq!(script.stops().iter().map(|stop| &*stop.text).collect::<Vec<_>>(), ["S1 leads alone.", "S1 waits."]);
//! assert!(script.false_claims().is_empty());
//! ```
//!
//! Each run of a lesson is an ordinary [`Scenario`], so a reader can share it, and change it with all tools.
//!
//! - `detour`: the wrong rules that a stop offers beside its switch
//! - `fault`: the fault of a button, which the reader can also cause in the picture
//! - `caption`: the sentences on the way from one stop to the next

mod caption;
mod detour;
mod fault;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{Operation, Outcome, Request};
use raft_sim_explain::storyboard::{Ending, Walk};
use raft_sim_picture::Moment;
use raft_sim_picture::cause::Cause;
use raft_sim_picture::extent::Extent;
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_picture::moment::{RaftPart, ShownParts};
use raft_sim_scenario::document::{Document, DocumentKind, DocumentRun, StepButton};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, Predicate, Quiz, Remark, Scenario, Who, has_opening};

use crate::mistake::LineMistake;
pub use detour::Detour;
pub use fault::PictureFault;

/// The greatest number of events in a run of a lesson.
const MOST_EVENTS: usize = 50_000;

/// The greatest number of reads in a run after which its answers are checked.
const MOST_CHECKS: usize = 20;

/// The time in which the picture lets a timer run out that a step ends.
const RUNNING_OUT: Time = Time::millis(45);

/// The stops of a lesson, in their order.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LessonScript {
    stops: Vec<LessonStop>,
    false_claims: Vec<(Time, LineMistake)>,
}

/// A moment at which a lesson waits for its reader.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct LessonStop {
    /// Its run.
    pub run: Arc<LessonRun>,
    /// The number of events of the run up to here.
    pub event: u64,
    /// Its sentences; empty if it has only a question.
    pub text: String,
    /// Its question, with a choice of answers.
    pub question: Option<Quiz>,
    /// The reason for the right answer, which the next stop gives.
    pub reason: String,
    /// The button that goes on, unless it only continues.
    pub button: Option<Button>,
    /// The wrong rules that it offers beside its switch.
    pub options: Vec<Detour>,
    /// The number of conditions that are checked at this moment.
    pub claims: usize,
    /// Its line.
    pub line: u32,
    /// The index of its step.
    step: usize,
}

/// A button at a stop, with its words.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Button {
    /// `press Crash S1`: the reader causes what the next step does.
    Deed(String),
    /// `switch Ask a majority`: the reader switches a rule on, and the next run begins.
    Switch(String),
}

/// A run of a lesson, and how the picture shows it.
#[derive(Clone, PartialEq, Debug)]
pub struct LessonRun {
    scenario: Scenario,
    parts: ShownParts,
    mechanisms: MechanismSet,
    /// The timers that steps end.
    timeouts: Vec<(Time, ServerId)>,
    /// The event from which no order of the requests explains the answers.
    broken_at: Option<u64>,
    pictures: StopPictures,
}

/// The facts about the stops of a run that their pictures need.
#[derive(Clone, PartialEq, Debug, Default)]
struct StopPictures {
    /// The time, the event and the cause of each stop.
    causes: Vec<(Time, u64, Cause)>,
    extent: Extent,
    longest_log: u64,
}

impl StopPictures {
    fn add(&mut self, world: &World, cause: &Cause) {
        self.causes.push((world.now(), world.events(), cause.clone()));
        let logs = world.servers().iter().map(|server| server.log().last_index().0);
        self.longest_log = logs.fold(self.longest_log, u64::max);
    }
}

impl LessonScript {
    /// Reads a lesson, and plays its runs to find the stops.
    pub fn read(text: &str) -> Result<LessonScript, LineMistake> {
        LessonScript::of(&Document::parse(text).map_err(LineMistake::first)?)
    }

    /// Plays the runs of a document to find the stops.
    #[doc(hidden)]
    pub fn of(document: &Document) -> Result<LessonScript, LineMistake> {
        let wrong = |line: u32, why| LineMistake::in_text(document.source(), line, why);
        if let Some(name) = &document.first_run().extras.level_name {
            return Err(wrong(name.line, text!("a lesson has no line \"level\"")));
        }
        let count = document.runs().iter().take_while(|run| run.extras.detour.is_none()).count();
        let (main, detours) = document.runs().split_at(count);
        let mut script = LessonScript::default();
        for (place, run) in main.iter().enumerate() {
            script.add_run(run, place + 1 == main.len(), &wrong)?;
        }
        script.add_detours(main, detours, &wrong)?;
        Ok(script)
    }

    /// Returns the stops, without those of detours. A lesson has at least one.
    pub fn stops(&self) -> &[LessonStop] {
        &self.stops
    }

    /// Returns the claims that are false, and the steps that are not possible, each with its time.
    pub fn false_claims(&self) -> &[(Time, LineMistake)] {
        &self.false_claims
    }

    /// Adds the stops of another lesson at the end.
    pub fn append(&mut self, other: LessonScript) {
        self.stops.extend(other.stops);
        self.false_claims.extend(other.false_claims);
    }

    /// Plays a run, and records its false claims.
    fn play(&mut self, DocumentRun { scenario, lines, extras, .. }: &DocumentRun, wrong: Wrong<'_>) -> Played {
        let played = Played::of(scenario, extras.shown_parts.as_deref().map(shown_parts).unwrap_or_default());
        for failure in played.walk.failures().iter().chain(played.walk.unmet_choices()) {
            let line = failure.line(lines);
            self.false_claims.push((failure.at, wrong(line, failure.text.clone())));
        }
        played
    }

    fn add_run(&mut self, written: &DocumentRun, is_last: bool, wrong: Wrong<'_>) -> Result<(), LineMistake> {
        let DocumentRun { scenario, lines, extras, .. } = written.clone();
        let Played { ends, broken_at, is_cut, pictures, .. } = self.play(written, wrong);
        let parts = extras.shown_parts.as_deref().map(shown_parts).unwrap_or_default();
        let mechanisms = MechanismSet::named(extras.shown_parts.as_deref().unwrap_or_default());
        let timeouts = timeouts(&scenario, &ends);
        let run = Arc::new(LessonRun { scenario, parts, mechanisms, timeouts, broken_at, pictures });
        let first = self.stops.len();
        let mut buttons = extras.buttons.iter().peekable();
        for place in 0..run.scenario.steps.len() {
            let line = lines.trigger(place);
            let Some((_, event)) = ends.get(place) else { return Err(wrong(line, unreached(is_cut))) };
            let Some(mut stop) = LessonStop::of(place, &run, *event, line).map_err(|why| wrong(line, why))? else {
                continue;
            };
            if stop.question.is_none() {
                let own = buttons.next_if(|button| button.value.step == place);
                stop.button = own.map(|button| Button::of(&button.value));
            }
            self.stops.push(stop);
        }
        if let Some(button) = buttons.next() {
            return Err(wrong(
                button.line,
                text!("a button needs a \"stop\" in its step, and a stop has one button or one question"),
            ));
        }
        let own = &self.stops[first..];
        if own.is_empty() {
            let line = extras.detour.map_or(1, |name| name.line);
            return Err(wrong(line, text!("each run of a lesson needs a \"stop\"")));
        }
        let is_switch = |stop: &LessonStop| matches!(stop.button, Some(Button::Switch(_)));
        match own.iter().enumerate().find(|(place, stop)| is_switch(stop) != (place + 1 == own.len() && !is_last)) {
            Some((_, stop)) => Err(wrong(
                stop.line,
                text!(
                    "each run but the last one ends with a \"switch\": start its step with \"only\" and the number of this run"
                ),
            )),
            None => Ok(()),
        }
    }
}

/// Returns the reason why a run ends before one of its steps.
fn unreached(is_cut: bool) -> Text {
    match is_cut {
        true => text!(
            "a run of a lesson has at most {n} events, and this step comes later: choose an earlier time",
            n = MOST_EVENTS
        ),
        false => text!("the run does not reach this step"),
    }
}

/// Returns true if a text is a scenario with a stop, and with a line that only a lesson has.
pub fn is_lesson(text: &str) -> bool {
    DocumentKind::of(text) == DocumentKind::Lesson && has_opening(text)
}

fn shown_parts(words: &[&str]) -> ShownParts {
    let named = RaftPart::ALL.into_iter().filter(|(_, word)| words.contains(word));
    let parts = named.fold(ShownParts::NONE, |parts, (part, _)| parts.with(part));
    // A line with only mechanisms adds them to the whole picture.
    if parts == ShownParts::NONE && !words.is_empty() { ShownParts::default() } else { parts }
}

impl Button {
    fn of(StepButton { words, is_switch, .. }: &StepButton) -> Button {
        if *is_switch { Button::Switch(words.clone()) } else { Button::Deed(words.clone()) }
    }
}

/// A function that returns the mistake in a line.
type Wrong<'a> = &'a dyn Fn(u32, Text) -> LineMistake;

/// A scenario after its last step.
struct Played {
    walk: Walk,
    /// The time and the number of events after each step that it has reached.
    ends: Vec<(Time, u64)>,
    broken_at: Option<u64>,
    /// True if it has ended at the limit of events.
    is_cut: bool,
    pictures: StopPictures,
}

impl Played {
    fn of(scenario: &Scenario, parts: ShownParts) -> Played {
        let is_read = |record: &Record| matches!(&record.what, What::Ended { operation, .. } if operation.is_read());
        let mut walk = lesson_walk(scenario).with_parts(parts);
        let mut pictures = StopPictures::default();
        let mut ends = Vec::new();
        let mut broken_at = None;
        let mut checks = 0..MOST_CHECKS;
        let mut has_read = false;
        while !walk.is_script_over()
            && let Some(step) = walk.next()
        {
            if step.line.is_some() {
                pictures.extent.include(walk.world());
            }
            if let Some(cause) = walk.cause() {
                pictures.add(walk.world(), cause);
            }
            has_read |= step.records.iter().any(is_read);
            let Some(event) = walk.event() else { continue };
            // Only a read can reveal the harm, and a check is expensive.
            let is_checked = core::mem::take(&mut has_read) && broken_at.is_none() && checks.next().is_some();
            if is_checked && !walk.world().holds(&Predicate::Linearizable) {
                broken_at = Some(event);
            }
            ends.resize(walk.steps_done(), (step.at, event));
        }
        Played { is_cut: walk.ending() == Some(Ending::TooLong), walk, ends, broken_at, pictures }
    }
}

/// Returns the start of a lesson's run. A lesson hides no step, and its last stop is its end.
pub(crate) fn lesson_walk(scenario: &Scenario) -> Walk {
    Walk::from_start(&Labelled::plain(scenario.clone())).with_max_events(MOST_EVENTS as u64).endless()
}

fn timeouts(scenario: &Scenario, ends: &[(Time, u64)]) -> Vec<(Time, ServerId)> {
    let mut timeouts = Vec::new();
    for (step, (at, _)) in scenario.steps.iter().zip(ends) {
        for action in &step.actions {
            if let Action::Timeout(Who::Server(id)) = action {
                timeouts.push((*at, *id));
            }
        }
    }
    timeouts
}

impl LessonStop {
    /// Returns the stop of a step that has a text or a question.
    fn of(step: usize, run: &Arc<LessonRun>, event: u64, line: u32) -> Result<Option<LessonStop>, Text> {
        let mut stop = LessonStop {
            run: run.clone(),
            event,
            text: String::new(),
            question: None,
            reason: String::new(),
            button: None,
            options: Vec::new(),
            claims: 0,
            line,
            step,
        };
        for action in &run.scenario.steps[step].actions {
            match action.remark() {
                Some(Remark::Reason(reason)) => stop.reason = reason.into(),
                Some(Remark::Stop(text) | Remark::Note(text)) if stop.text.is_empty() => stop.text = text.into(),
                Some(Remark::Question(quiz))
                    if stop.question.is_none() && matches!(quiz.answers, Answers::Choice(_)) =>
                {
                    stop.question = Some(quiz.clone());
                }
                Some(Remark::Stop(_) | Remark::Note(_) | Remark::Question(_)) => {
                    return Err(text!("a stop has one text, and one question with a choice such as Yes (No)"));
                }
                Some(Remark::Expectation(_, None)) => stop.claims += 1,
                _ => {}
            }
        }
        Ok((!stop.text.is_empty() || stop.question.is_some()).then_some(stop))
    }
}

impl LessonRun {
    /// Returns its scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns the parts that its picture shows.
    pub fn parts(&self) -> ShownParts {
        self.parts
    }

    /// Returns the room that it needs in the picture.
    #[doc(hidden)]
    pub fn extent(&self) -> Extent {
        self.pictures.extent
    }

    /// Returns the highest index in the logs of its stops.
    #[doc(hidden)]
    pub fn longest_log(&self) -> u64 {
        self.pictures.longest_log
    }

    /// Returns the cause of the stop at this moment; `None` between two stops.
    #[doc(hidden)]
    pub fn cause(&self, world: &World) -> Option<&Cause> {
        let mut causes = self.pictures.causes.iter();
        causes.find(|(at, event, _)| *at == world.now() && *event == world.events()).map(|(.., cause)| cause)
    }

    /// Returns a moment of this run as the lesson shows it: with its parts, and always with the value of one key.
    pub fn moment<'a>(&'a self, world: &'a World, records: &[Record]) -> Moment<'a> {
        let mut moment = Moment::of(world, records);
        let mut actions = self.scenario.steps.iter().flat_map(|step| &step.actions).rev();
        let last =
            actions.find_map(|it| if let Action::Request { operation, .. } = it { Some(operation) } else { None });
        moment.key = last.map_or(moment.key, |operation| operation.key());
        moment.clients.retain(|_| last.is_some());
        if self.broken_at.is_some_and(|event| event <= world.events()) {
            show_harm(&mut moment, world);
        }
        hide_overtaken_reads(&mut moment, world);
        for (at, id) in self.timeouts.iter().filter(|(at, _)| *at > world.now()) {
            if let Some(server) = moment.servers.iter_mut().find(|server| server.id == *id) {
                server.shorten_timer(at.since(world.now()), RUNNING_OUT);
            }
        }
        // A server with a bug can believe that its disk has written more.
        for (shown, server) in moment.servers.iter_mut().zip(world.servers()) {
            shown.durable = shown.durable.min(server.disk().log.last_index());
            let fault = records.iter().rev().find_map(|record| match record.what {
                What::Wiped(id) if id == server.id => Some(true),
                What::Restarted(id) if id == server.id => Some(false),
                _ => None,
            });
            shown.is_destroyed = fault == Some(true) && !server.is_up();
        }
        // Votes are the subject from the first term on, until the terms of entries take over.
        if self.parts.has(RaftPart::Terms) && !self.parts.has(RaftPart::EntryTerms) {
            moment.show_votes(world);
        }
        moment.show_mechanisms(world, records, self.mechanisms);
        if let Some(cause) = self.cause(world) {
            moment.show_cause(world, cause);
        }
        moment.show_only(self.parts);
        moment
    }
}

/// Marks the clients of a broken promise: each reader, and a writer whose saved write no running server has.
fn show_harm(moment: &mut Moment<'_>, world: &World) {
    let is_kept = |operation: &Operation| {
        let mut entries = world.servers().iter().filter(|server| server.is_up()).flat_map(|server| server.log().iter());
        entries.any(|entry| Request::of_entry(entry).is_some_and(|request| request.operation == *operation))
    };
    for client in &mut moment.clients {
        client.is_wronged |= match client.verdict {
            Some(Verdict::Ok(Outcome::Value(_))) => true,
            Some(Verdict::Ok(Outcome::Done)) => !client.operation.is_some_and(is_kept),
            _ => false,
        };
    }
    // A count of copies would only distract from the harm.
    moment.history = None;
}

/// Clears the card of a correct read once another value is saved. Beside "saved", it would look like a lost write.
fn hide_overtaken_reads(moment: &mut Moment<'_>, world: &World) {
    let is_overtaken = |id| {
        let Some(Call { operation: read, result: Some((heard_at, Verdict::Ok(Outcome::Value(heard)))), .. }) =
            world.client(id).and_then(Client::last_call)
        else {
            return false;
        };
        world.clients().iter().filter_map(Client::last_call).any(|call| match (&call.operation, &call.result) {
            (Operation::Set { key, value }, Some((saved_at, Verdict::Ok(_)))) => {
                key == read.key() && saved_at > heard_at && heard.as_ref() != Some(value)
            }
            _ => false,
        })
    };
    for client in moment.clients.iter_mut().filter(|client| !client.is_wronged && is_overtaken(client.id)) {
        client.operation = None;
        client.verdict = None;
        client.asked = None;
    }
}

/// Splits the text of a stop into its first sentence, which is its heading, and the rest.
pub fn heading_and_rest(text: &str) -> (&str, &str) {
    let ends = [". ", "? ", "。", "？"].into_iter().filter_map(|end| Some(text.find(end)? + end.len()));
    let (heading, rest) = text.split_at(ends.min().unwrap_or(text.len()));
    (heading.trim_end(), rest)
}

#[cfg(test)]
mod tests;

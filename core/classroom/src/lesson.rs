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
//! A *claim* is an `expect` line: a lesson with a false one still opens, and reports it.
//!
//! - `detour`: the wrong rules that a stop offers beside its switch
//! - `fault`: the fault of a button, which the reader can also cause in the picture
//! - `caption`: the sentences on the way from one stop to the next
//! - `picture`: a moment as the lesson shows it

mod caption;
mod detour;
mod fault;
mod picture;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::storyboard::{Ending, Walk};
use raft_sim_picture::cause::Cause;
use raft_sim_picture::extent::Extent;
use raft_sim_picture::mentions::Mention;
use raft_sim_picture::moment::{Pointed, ShownParts};
use raft_sim_scenario::document::{Document, DocumentKind, DocumentRun, StepButton};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, Predicate, Quiz, Scenario, Who, has_opening};

use crate::mistake::LineMistake;
pub use detour::Detour;
pub use fault::PictureFault;

/// The greatest number of events in a run of a lesson.
const MAX_EVENTS: usize = 50_000;

/// The greatest number of reads in a run after which its answers are checked.
const MAX_CHECKS: usize = 20;

/// The stops of a lesson, in their order.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LessonScript {
    stops: Vec<LessonStop>,
    false_claims: Vec<(Time, LineMistake)>,
}

/// A moment at which a lesson waits for its reader.
#[derive(Clone, PartialEq, Debug)]
pub struct LessonStop {
    /// Its run.
    pub run: Arc<LessonRun>,
    /// Its time.
    pub at: Time,
    /// The number of events of the run up to here.
    pub event: u64,
    /// Its sentences; empty if it has only a question.
    pub text: String,
    /// Its question, with a choice of answers.
    pub question: Option<Quiz>,
    /// The reason for the right answer, which the next stop gives.
    pub reason: String,
    /// Its `press` or `switch` button; `None` if it has neither.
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
    /// The scripted `timeout` actions.
    timeouts: Vec<(Time, ServerId)>,
    /// The first event at which a check found the clients' history not linearizable. The picture then marks the harm.
    broken_at: Option<u64>,
    pictures: StopPictures,
}

/// The facts about the stops of a run that their pictures need.
#[derive(Clone, PartialEq, Debug, Default)]
struct StopPictures {
    subjects: Vec<StopSubject>,
    extent: Extent,
    longest_log: u64,
}

#[derive(Clone, PartialEq, Debug)]
struct StopSubject {
    at: Time,
    event: u64,
    cause: Cause,
    named: Vec<Mention>,
    pointed: Option<Pointed>,
}

impl StopPictures {
    fn add(&mut self, walk: &Walk, cause: &Cause) {
        let world = walk.world();
        self.subjects.push(StopSubject {
            at: world.now(),
            event: world.events(),
            cause: cause.clone(),
            named: walk.named_entries(),
            pointed: walk.pointed(),
        });

        walk.reserve_room(&mut self.extent);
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
    pub fn of(document: &Document) -> Result<LessonScript, LineMistake> {
        let error_at = |line: u32, why| LineMistake::in_text(document.source(), line, why);
        if let Some(name) = &document.first_run().level.name {
            return Err(error_at(name.line, text!("a lesson has no line \"level\"")));
        }

        // A document lists its main runs first, and then those of its detours.
        let count = document.runs().iter().take_while(|run| run.lesson.detour.is_none()).count();
        let (main, detours) = document.runs().split_at(count);

        let mut script = LessonScript::default();
        for (index, run) in main.iter().enumerate() {
            script.add_run(run, RunEnd::of(index, main.len()), &error_at)?;
        }
        script.add_detours(main, detours, &error_at)?;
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
    fn play(&mut self, DocumentRun { scenario, lines, .. }: &DocumentRun, error_at: ErrorAt<'_>) -> Played {
        let played = Played::of(scenario);
        for failure in played.walk.failures().iter().chain(played.walk.unmet_choices()) {
            let line = failure.line(lines);
            self.false_claims.push((failure.at, error_at(line, failure.text.clone())));
        }
        played
    }

    /// Plays a run, and adds its stops with their buttons.
    fn add_run(&mut self, written: &DocumentRun, end: RunEnd, error_at: ErrorAt<'_>) -> Result<(), LineMistake> {
        let DocumentRun { scenario, lines, lesson, .. } = written;
        let Played { step_ends, broken_at, is_cut, pictures, .. } = self.play(written, error_at);
        let run = Arc::new(LessonRun {
            scenario: scenario.clone(),
            timeouts: timeouts(scenario, &step_ends),
            broken_at,
            pictures,
        });

        let first_stop = self.stops.len();
        // The buttons are in the order of their steps. One that no stop takes is left over, and is refused below.
        let mut buttons = lesson.buttons.iter().peekable();
        for step in 0..scenario.steps.len() {
            let line = lines.trigger(step);
            let Some(step_end) = step_ends.get(step) else { return Err(error_at(line, unreached(is_cut))) };
            let stop = LessonStop::of(step, &run, *step_end, line).map_err(|why| error_at(line, why))?;
            let Some(mut stop) = stop else { continue };

            if stop.question.is_none() {
                let button = buttons.next_if(|button| button.value.step == step);
                stop.button = button.map(|button| Button::of(&button.value));
            }
            self.stops.push(stop);
        }

        if let Some(unused) = buttons.next() {
            let why = text!("a button needs a \"stop\" in its step, and a stop has one button or one question");
            return Err(error_at(unused.line, why));
        }
        let new_stops = &self.stops[first_stop..];
        if new_stops.is_empty() {
            let line = lesson.detour.as_ref().map_or(1, |name| name.line);
            return Err(error_at(line, text!("each run of a lesson needs a \"stop\"")));
        }
        check_switches(new_stops, end, error_at)
    }
}

/// The way in which a run must end.
#[derive(Clone, Copy, PartialEq)]
enum RunEnd {
    /// Its last stop has a switch, which leads to the next run.
    Switch,
    /// It is the last run of its lesson or detour.
    Final,
}

impl RunEnd {
    fn of(run_index: usize, run_count: usize) -> RunEnd {
        if run_index + 1 == run_count { RunEnd::Final } else { RunEnd::Switch }
    }
}

/// Refuses a missing or misplaced switch among the stops of one run.
fn check_switches(stops: &[LessonStop], end: RunEnd, error_at: ErrorAt<'_>) -> Result<(), LineMistake> {
    for (index, stop) in stops.iter().enumerate() {
        let needs_switch = end == RunEnd::Switch && index + 1 == stops.len();
        if stop.switch().is_some() != needs_switch {
            let why = text!(
                "each run but the last one ends with a \"switch\": start its step with \"only\" and the number of this run"
            );
            return Err(error_at(stop.line, why));
        }
    }
    Ok(())
}

/// Returns the reason why a run ends before one of its steps.
fn unreached(is_cut: bool) -> Text {
    match is_cut {
        true => text!(
            "a run of a lesson has at most {n} events, and this step comes later: choose an earlier time",
            n = MAX_EVENTS
        ),
        false => text!("the run does not reach this step"),
    }
}

/// Returns true if a text is a scenario with a stop, and with a line that only a lesson has.
pub fn is_lesson(text: &str) -> bool {
    DocumentKind::of(text) == DocumentKind::Lesson && has_opening(text)
}

impl Button {
    fn of(StepButton { words, is_switch, .. }: &StepButton) -> Button {
        if *is_switch { Button::Switch(words.clone()) } else { Button::Deed(words.clone()) }
    }
}

/// A function that returns the mistake in a line.
type ErrorAt<'a> = &'a dyn Fn(u32, Text) -> LineMistake;

/// A scenario after its last step.
struct Played {
    walk: Walk,
    /// The time and the number of events after each step that it has reached.
    step_ends: Vec<(Time, u64)>,
    broken_at: Option<u64>,
    /// True if it has ended at the limit of events.
    is_cut: bool,
    pictures: StopPictures,
}

impl Played {
    fn of(scenario: &Scenario) -> Played {
        let is_read = |record: &Record| matches!(&record.what, What::Ended { operation, .. } if operation.is_read());
        let mut walk = lesson_walk(scenario);
        let mut pictures = StopPictures::default();
        let mut step_ends = Vec::new();
        let mut broken_at = None;
        let mut checks_left = MAX_CHECKS;
        let mut has_read = false;

        while !walk.is_script_over()
            && let Some(step) = walk.next()
        {
            if step.line.is_some() {
                pictures.extent.include(walk.story(), walk.world());
            }
            if let Some(cause) = walk.cause() {
                pictures.add(&walk, cause);
            }

            has_read |= step.records.iter().any(is_read);
            // Inside a step of the scenario, there is no event number yet.
            let Some(event) = walk.event() else { continue };
            step_ends.resize(walk.steps_done(), (step.at, event));

            // Only a read can reveal the harm, and a check is expensive.
            if has_read && broken_at.is_none() && checks_left > 0 {
                checks_left -= 1;
                if !walk.world().holds(&Predicate::Linearizable) {
                    broken_at = Some(event);
                }
            }
            has_read = false;
        }

        Played { is_cut: walk.ending() == Some(Ending::TooLong), walk, step_ends, broken_at, pictures }
    }
}

/// Returns the start of a lesson's run. A lesson hides no step, and its last stop is its end.
pub(crate) fn lesson_walk(scenario: &Scenario) -> Walk {
    Walk::from_start(&Arc::new(scenario.clone())).with_max_events(MAX_EVENTS as u64).endless()
}

fn timeouts(scenario: &Scenario, step_ends: &[(Time, u64)]) -> Vec<(Time, ServerId)> {
    let mut timeouts = Vec::new();
    for (step, (at, _)) in scenario.steps.iter().zip(step_ends) {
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
    fn of(step: usize, run: &Arc<LessonRun>, (at, event): (Time, u64), line: u32) -> Result<Option<LessonStop>, Text> {
        let mut stop = LessonStop {
            run: run.clone(),
            at,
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
            match action {
                Action::Because(reason) => stop.reason = reason.into(),
                Action::Stop { caption: text, .. } | Action::Note(text) if stop.text.is_empty() => {
                    stop.text = text.into()
                }
                Action::Ask(quiz) if stop.question.is_none() && matches!(quiz.answers, Answers::Choice(_)) => {
                    stop.question = Some(Quiz::clone(quiz));
                }
                Action::Stop { .. } | Action::Note(_) | Action::Ask(_) => {
                    return Err(text!("a stop has one text, and one question with a choice such as Yes (No)"));
                }
                Action::Expect { within: None, .. } => stop.claims += 1,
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
        ShownParts::of(&self.scenario.labels)
    }

    /// Returns the room that it needs in the picture.
    pub fn extent(&self) -> Extent {
        self.pictures.extent
    }

    /// Returns the highest index in the logs of its stops.
    pub fn longest_log(&self) -> u64 {
        self.pictures.longest_log
    }

    /// Returns the cause of the stop at this moment; `None` between two stops.
    pub fn cause(&self, world: &World) -> Option<&Cause> {
        self.subject(world).map(|stop| &stop.cause)
    }

    /// Returns the entries that the stop at this moment names; none between two stops.
    pub fn named_entries(&self, world: &World) -> &[Mention] {
        self.subject(world).map_or(&[], |stop| &stop.named)
    }

    fn subject(&self, world: &World) -> Option<&StopSubject> {
        self.pictures.subjects.iter().find(|stop| stop.at == world.now() && stop.event == world.events())
    }
}

/// Splits the text of a stop into its first sentence, which is its heading, and the rest.
pub fn heading_and_rest(text: &str) -> (&str, &str) {
    let ends = [". ", "? ", "。", "？"].into_iter().flat_map(|sign| text.match_indices(sign));
    let ends = ends.map(|(start, sign)| start + sign.len());
    let first_end = ends.filter(|end| !is_inside_sentence(&text[..*end], &text[*end..])).min();

    let (heading, rest) = text.split_at(first_end.unwrap_or(text.len()));
    (heading.trim_end(), rest)
}

/// Returns true if a text ends with the full stop of an abbreviation or an ordinal number, and `rest` continues it.
fn is_inside_sentence(text: &str, rest: &str) -> bool {
    let Some(text) = text.strip_suffix(". ") else { return false };
    let last_word = text.rsplit([' ', '(']).next().unwrap_or(text);
    let next_word = rest.split(' ').next().unwrap_or(rest);

    // "i.e.", "e.g."
    let is_letter = |part: &str| part.len() == 1 && part.as_bytes()[0].is_ascii_alphabetic();
    let is_abbreviation = last_word == "vs" || (last_word.contains('.') && last_word.split('.').all(is_letter));
    // "Der 1. Server", "Step 2. S1 wins". Later in a text, a number is usually an index or a term.
    let is_ordinal = last_word.parse::<u32>().is_ok() && text.matches(' ').count() <= 1;

    // A sentence can also start with `x=1`, `matchIndex` or `etcd`.
    let is_name = next_word == "etcd" || next_word.contains(|sign: char| sign == '=' || sign.is_ascii_uppercase());
    let starts_small = next_word.starts_with(|first: char| first.is_lowercase() || first.is_ascii_digit());
    is_abbreviation || is_ordinal || (starts_small && !is_name)
}

#[cfg(test)]
mod tests;

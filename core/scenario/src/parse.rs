//! The parser: from text to a scenario. It first reads the names of the servers and clients, then all lines in one
//! pass.

mod action;
mod ask;
mod header;
mod leftover;
mod predicate;
mod complete;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;

use super::ast::{Action, Predicate, Scenario, Step, Trigger};
use super::characters::shown;
use super::document::statements::STATEMENTS;
use super::error::{ParseError, Problem};
use super::lex::{CURSOR, Line, Result, Roster, Word};
use super::message_choice::MessageChoice;
use super::protocol::Protocol;
use super::remark::ends_in_stop;
use super::settings::Setting;
use super::{MAX_ACTIONS, MAX_BYTES, MAX_STEPS, MAX_TIME, parse_time};

/// A scenario with the line numbers of its steps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Parsed {
    /// The scenario.
    pub scenario: Scenario,
    /// The line numbers of its steps.
    pub lines: Lines,
}

/// The line numbers of the steps and actions.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lines {
    steps: Vec<(u32, Vec<u32>)>,
}

impl Lines {
    /// Returns the line of a step's trigger, from 1; 0 if there is no such step.
    pub fn trigger(&self, step: usize) -> u32 {
        self.steps.get(step).map_or(0, |(line, _)| *line)
    }

    /// Returns the lines for the same steps with fewer actions: each action has the line of its trigger.
    #[doc(hidden)]
    pub fn of_steps(&self) -> Lines {
        Lines { steps: self.steps.iter().map(|(line, actions)| (*line, alloc::vec![*line; actions.len()])).collect() }
    }

    /// Changes every line number.
    pub(crate) fn renumber(&mut self, number: impl Fn(u32) -> u32) {
        for (trigger, actions) in &mut self.steps {
            *trigger = number(*trigger);
            actions.iter_mut().for_each(|line| *line = number(*line));
        }
    }

    /// Returns the line of an action, from 1; 0 if there is no such action.
    pub fn action(&self, step: usize, action: usize) -> u32 {
        self.steps.get(step).and_then(|(_, actions)| actions.get(action)).copied().unwrap_or(0)
    }
}

/// A statement that starts with its own word, for the parser and the reference.
pub(crate) struct Statement<P: 'static> {
    pub(crate) word: &'static str,
    /// The syntax after the word.
    pub(crate) takes: &'static str,
    pub(crate) does: &'static str,
    pub(crate) example: &'static str,
    pub(crate) parse: P,
}

impl<P> Statement<P> {
    pub(crate) fn find<'t>(table: &'t [Statement<P>], word: &str) -> Option<&'t Statement<P>> {
        table.iter().find(|statement| statement.word == word)
    }
}

/// Returns the word and the description of each statement. An action comes before the line of the header with the same
/// word.
pub(crate) fn statements() -> impl Iterator<Item = (&'static str, &'static str)> {
    let actions = ACTIONS.iter().map(|row| (row.word, row.does));
    let triggers = TRIGGERS.iter().map(|row| (row.word, row.does));
    let further = STATEMENTS.iter().map(|row| (row.word, row.does));
    actions.chain(triggers).chain(HEADER.iter().map(|row| (row.word, row.does))).chain(further)
}

pub(crate) use action::Parse as ParseAction;
pub(crate) use action::{ACTIONS, select};
pub(crate) use complete::complete_in;
pub use complete::{Help, Offer, complete};
pub(crate) use header::{HEADER, names as names_in, names_of};
pub(crate) use predicate::PREDICATES;

type ParseTrigger = fn(&mut Line<'_>) -> Result<Trigger>;

/// All triggers.
pub(crate) const TRIGGERS: &[Statement<ParseTrigger>] = &[
    Statement {
        word: "at",
        takes: "TIME",
        does: "Runs the actions at this time since the start. This time must not be before the time of a step above it.",
        example: "at 20ms",
        parse: |line| line.time(Time::ZERO).map(Trigger::At),
    },
    Statement {
        word: "after",
        takes: "TIME",
        does: "Runs the actions this long after the previous step.",
        example: "after 1.5s",
        parse: |line| line.time(Time::ZERO).map(Trigger::After),
    },
    Statement {
        word: "when",
        takes: "PREDICATE [within TIME]",
        does: "Runs the actions as soon as the predicate holds. The scenario fails if this takes longer than the given time. The default is 60 simulated seconds.",
        example: "when S1 is leader within 2s",
        parse: |line| {
            let predicate = predicate::parse_watched(line)?;
            Ok(Trigger::When { predicate, within: within(line)? })
        },
    },
];

/// Returns true if the word starts a step.
pub(crate) fn is_trigger(word: &str) -> bool {
    TRIGGERS.iter().any(|trigger| trigger.word == word)
}

/// The maximum number of reported mistakes.
pub const MAX_MISTAKES: usize = 20;

/// Parses a scenario. Refuses the whole text at the first mistake and returns its place.
pub fn parse(text: &str) -> core::result::Result<Parsed, ParseError> {
    let (text, names) = text_and_roster(text)?;
    let mut parser = Parser::new(&names);
    for line in lines(text, &names) {
        parser.statement(line)?;
    }
    Ok(parser.parsed)
}

/// Returns all mistakes in a text, at most one per line. The first one is that of [`parse`]. Mistakes that only follow
/// from an earlier one are left out. A mistake in the list of servers or clients is returned alone, because every name
/// depends on it.
pub fn mistakes(text: &str) -> Vec<ParseError> {
    let (text, names) = match text_and_roster(text) {
        Ok(opened) => opened,
        Err(mistake) => return Vec::from([mistake]),
    };
    parse_lines(&lines(text, &names).collect::<Vec<_>>(), &names, &mut |_, _| None).err().unwrap_or_default()
}

/// A parser that sees each line first, with the index of the current step. `None` leaves the line to the scenario.
type FurtherStatements<'a> = &'a mut dyn FnMut(Line<'_>, Option<usize>) -> Option<Result<()>>;

/// Parses lines, and continues after a mistake as [`mistakes`] describes.
pub(crate) fn parse_lines(
    lines: &[Line<'_>],
    names: &Roster,
    further: FurtherStatements<'_>,
) -> core::result::Result<Parsed, Vec<ParseError>> {
    let mut parser = Parser::new(names);
    let mut mistakes = Vec::new();
    for line in lines.iter().map(|line| line.with(names)) {
        let step = parser.parsed.scenario.steps.len().checked_sub(1);
        let Err(mistake) = further(line, step).unwrap_or_else(|| parser.statement(line)) else { continue };
        match mistake.problem {
            // Either of the two times can be the wrong one.
            Problem::Over(_) => parser.earliest = Time::ZERO,
            _ => parser.pass_over(line),
        }
        // The line can contain a question.
        parser.takes_reason = true;
        // A limit that is exceeded stays exceeded.
        let is_full = matches!(mistake.problem, Problem::TooMany(..));
        mistakes.push(mistake);
        if is_full || mistakes.len() == MAX_MISTAKES {
            break;
        }
    }
    if mistakes.is_empty() { Ok(parser.parsed) } else { Err(mistakes) }
}

/// Checks the first line, and returns the text and the names that it can use.
fn text_and_roster(text: &str) -> Result<(&str, Roster)> {
    if text.len() > MAX_BYTES {
        return Err(at_start(Problem::TooBig));
    }
    let text = text.strip_prefix('\u{FEFF}').unwrap_or(text);
    check_characters(text)?;
    Ok((text, header::names(text)?))
}

/// Parses a condition that a run can wait for, with an optional `within TIME`. It can use the names of the scenario.
/// The columns of an error refer to this text.
pub fn parse_condition(text: &str, scenario: &Scenario) -> core::result::Result<(Predicate, Option<Time>), ParseError> {
    check_characters(text)?;
    let Scenario { servers, learners, spares, sites, clients, .. } = scenario.clone();
    let newcomers = scenario.newcomers().into();
    let names = Roster { servers, learners, spares, newcomers, sites, clients, ..Roster::default() };
    let mut line = Line::new(text, 1, &names);
    let predicate = predicate::parse_watched(&mut line)?;
    let within = within(&mut line)?;
    line.end()?;
    Ok((predicate, within))
}

/// Checks one line alone: a line of the header, or an action.
pub(crate) fn check_statement(line: Line<'_>, in_steps: bool) -> Result<()> {
    let mut parser = Parser::new(line.names);
    if in_steps {
        parser.begin(Trigger::At(Time::ZERO), 1);
        parser.takes_reason = true;
    }
    parser.statement(line)
}

fn lines<'a>(text: &'a str, names: &'a Roster) -> impl Iterator<Item = Line<'a>> {
    text.lines().zip(1..).map(|(text, number)| Line::new(text, number, names))
}

pub(crate) fn at_start(problem: Problem) -> ParseError {
    ParseError { line: 1, column: 1, found: String::new(), problem, nearest: None }
}

fn check_characters(text: &str) -> Result<()> {
    lines(text, &Roster::default()).try_for_each(|line| line.check_characters())
}

/// Parses `within TIME` if it is next.
fn within(line: &mut Line<'_>) -> Result<Option<Time>> {
    line.take_if("within").then(|| line.time(Time::ZERO)).transpose()
}

/// The state of the parser.
pub(crate) struct Parser {
    parsed: Parsed,
    /// The statements that were given and may occur only once.
    given: Vec<&'static str>,
    actions: usize,
    /// True if the next line can have the reason for an answer.
    takes_reason: bool,
    /// The earliest possible time of the last step.
    earliest: Time,
}

impl Parser {
    fn new(names: &Roster) -> Self {
        let Roster { servers, learners, spares, sites, clients, protocol, .. } = names.clone();
        let scenario = Scenario { protocol, servers, learners, spares, sites, clients, ..Scenario::default() };
        let parsed = Parsed { scenario, lines: Lines::default() };
        Parser { parsed, given: Vec::new(), actions: 0, takes_reason: false, earliest: Time::ZERO }
    }

    fn statement(&mut self, line: Line<'_>) -> Result<()> {
        self.read_statement(line).map_err(|error| {
            let in_steps = !self.parsed.scenario.steps.is_empty();
            leftover::of_second_statement(&line, &error, in_steps).unwrap_or(error)
        })
    }

    fn read_statement(&mut self, mut line: Line<'_>) -> Result<()> {
        let Some(word) = line.take() else { return Ok(()) };
        if let Some(trigger) = Statement::find(TRIGGERS, word.text) {
            let start = line;
            let trigger = (trigger.parse)(&mut line)?;
            return self.step(trigger, start, line);
        }
        if word.text == "point" && line.take_if("messages") {
            return self.message_choice(word, line);
        }
        let header = Statement::find(HEADER, word.text);
        let action = Statement::find(ACTIONS, word.text);
        if self.parsed.scenario.steps.is_empty() {
            match (header, action) {
                (Some(statement), _) => {
                    if self.given.contains(&statement.word) {
                        return Err(line.error(word, Problem::Twice("the line")));
                    }
                    self.given.extend(header::ONCE.iter().find(|once| **once == statement.word));
                    let known = self.parsed.scenario.settings.len();
                    (statement.parse)(&mut self.parsed.scenario, &mut line)?;
                    if self.parsed.scenario.protocol != Protocol::Raft
                        && let Some(reason) = header::refused(&self.parsed.scenario, word.text, known)
                    {
                        return Err(line.error_from(word, Problem::OtherProtocol(reason)));
                    }
                }
                (None, Some(_)) => return Err(line.error(word, Problem::BeforeSteps)),
                (None, None) => {
                    let words = HEADER.iter().map(|s| s.word).chain(TRIGGERS.iter().map(|s| s.word));
                    let unknown = || line.unknown(word, Problem::Unknown("statement"), words);
                    return Err(misplaced(&line, word, "statement", "at").unwrap_or_else(unknown));
                }
            }
            return line.end();
        }
        match (action, header) {
            (Some(statement), _) => self.action(statement, word, line),
            (None, Some(_)) => {
                // `start S1` alone means a server that is down.
                let restarts = word.text == "start" && line.who().is_ok() && line.peek().is_none();
                let nearest = restarts.then(|| String::from("restart"));
                Err(ParseError { nearest, ..line.error(word, Problem::AfterHeader) })
            }
            (None, None) => {
                let words = ACTIONS.iter().map(|s| s.word).chain(TRIGGERS.iter().map(|s| s.word));
                Err(misplaced(&line, word, "action", "at")
                    .unwrap_or_else(|| line.unknown(word, Problem::Unknown("action"), words)))
            }
        }
    }

    /// Continues after a line with a mistake. A trigger starts a step even if it has a mistake, for the actions below
    /// it.
    fn pass_over(&mut self, mut line: Line<'_>) {
        let begins = line.take().is_some_and(|word| is_trigger(word.text));
        if begins && self.parsed.scenario.steps.is_empty() {
            self.begin(Trigger::At(self.earliest), line.number);
        }
    }

    /// Parses the optional action after a trigger.
    fn step(&mut self, trigger: Trigger, start: Line<'_>, mut line: Line<'_>) -> Result<()> {
        if self.parsed.scenario.steps.len() == MAX_STEPS {
            return Err(start.error_here(Problem::TooMany("steps", MAX_STEPS)));
        }
        self.earliest = match trigger {
            Trigger::At(time) if time < self.earliest => {
                return Err(start.error_here(Problem::Over(self.earliest)));
            }
            Trigger::At(time) => time,
            Trigger::After(time) => self.earliest + time,
            Trigger::When { .. } => self.earliest,
        };
        if self.earliest > MAX_TIME {
            return Err(start.error_here(Problem::Times(Time::ZERO, MAX_TIME)));
        }
        // A condition can continue.
        let (more, before_time): (&[&str], &str) = match trigger {
            Trigger::When { within: None, .. } => (&["within", "and", "or"], "within"),
            Trigger::When { .. } => (&["and", "or"], "at"),
            _ => (&[], "at"),
        };
        self.begin(trigger, line.number);
        let Some(word) = line.take() else { return Ok(()) };
        match Statement::find(ACTIONS, word.text) {
            Some(statement) => self.action(statement, word, line),
            // After a trigger, `start` more likely means `restart`.
            None if word.text != "start" && Statement::find(HEADER, word.text).is_some() => {
                Err(line.error(word, Problem::AfterHeader))
            }
            None => {
                let words = ACTIONS.iter().map(|s| s.word).chain(more.iter().copied());
                Err(misplaced(&line, word, "action", before_time)
                    .unwrap_or_else(|| line.unknown(word, Problem::Unknown("action"), words)))
            }
        }
    }

    fn begin(&mut self, trigger: Trigger, line: u32) {
        self.takes_reason = false;
        self.parsed.scenario.steps.push(Step { trigger, actions: Vec::new() });
        self.parsed.lines.steps.push((line, Vec::new()));
    }

    fn action(&mut self, statement: &Statement<action::Parse>, word: Word<'_>, mut line: Line<'_>) -> Result<()> {
        let is_after_question = core::mem::replace(&mut self.takes_reason, word.text == "ask");
        if word.text == "because" && !is_after_question {
            return Err(line.error(word, Problem::Expected("\"ask\" on the line above")));
        }
        let start = line;
        let with_duration = |error| leftover::of_duration(&start, word, &error).unwrap_or(error);
        let actions = statement.parse.run(&mut line).map_err(with_duration)?;
        line.end().map_err(|error| with_duration(repeated(statement, line, error)))?;
        for action in actions {
            let Scenario { protocol, bugs, .. } = &self.parsed.scenario;
            if let Some(reason) = protocol.refuses(&action, bugs) {
                return Err(line.error_from(word, Problem::OtherProtocol(reason)));
            }
            self.push(action, &line)?;
        }
        Ok(())
    }

    fn message_choice(&mut self, word: Word<'_>, mut line: Line<'_>) -> Result<()> {
        if !self.parsed.scenario.steps.last().is_some_and(|step| ends_in_stop(&step.actions)) {
            return Err(line.error(word, Problem::Expected("a \"stop\", \"note\" or \"ask\" above \"point messages\"")));
        }
        self.takes_reason = false;
        let choice = MessageChoice::parse(&mut line)?;
        line.end()?;
        self.push(Action::point_messages(&choice), &line)
    }

    fn push(&mut self, action: Action, line: &Line<'_>) -> Result<()> {
        if self.actions == MAX_ACTIONS {
            return Err(line.error_here(Problem::TooMany("actions", MAX_ACTIONS)));
        }
        self.actions += 1;
        let step = self.parsed.scenario.steps.last_mut().expect("actions come after a trigger");
        step.actions.push(action);
        let (_, lines) = self.parsed.lines.steps.last_mut().expect("every step has its lines");
        lines.push(line.number);
        Ok(())
    }
}

/// Returns the error for a word that is right in another statement, with the word that is missing before it.
fn misplaced(line: &Line<'_>, word: Word<'_>, what: &'static str, before_time: &str) -> Option<ParseError> {
    let next = line.peek().map_or("", |next| next.text);
    let nearest = match word.text {
        "and" => return Some(line.error(word, Problem::Superfluous("and"))),
        "then" => return Some(line.error(word, Problem::Superfluous("then"))),
        text if text.parse::<u64>().is_err() && parse_time(text).is_some() => format!("{before_time} {text}"),
        text @ ("safe" | "votes" | "linearizable" | "joint" | "quiet" | "violated" | "no" | "one") => {
            format!("expect {text}")
        }
        text if what == "statement" && text.strip_prefix('S').is_some_and(|id| id.parse::<u64>().is_ok()) => {
            format!("start {text}")
        }
        text if Setting::find(text).is_some() => format!("set {text}"),
        text if next == "=" && line.key_of(word, text).is_ok() => format!("write {text}"),
        _ => return None,
    };
    Some(ParseError { nearest: Some(nearest), ..line.error(word, Problem::Unknown(what)) })
}

/// Returns the error after an action for one server. If another server follows, the error says how to write it.
fn repeated(statement: &Statement<action::Parse>, mut line: Line<'_>, error: ParseError) -> ParseError {
    let takes_one =
        matches!(statement.parse, action::Parse::Who(_) | action::Parse::Each(_) | action::Parse::EachOrClient(..));
    // The completion asks for the words that are possible at the cursor: none.
    let is_word = line.peek().is_some_and(|word| word.text != CURSOR);
    if takes_one && is_word && line.who().is_ok() {
        let problem = Problem::NextLine([statement.word, &error.found].join(" "));
        return ParseError { problem, ..error };
    }
    error
}

/// Returns an error for a word that is not a whole token.
fn found(text: &str, error: ParseError) -> ParseError {
    ParseError { found: shown(text), ..error }
}

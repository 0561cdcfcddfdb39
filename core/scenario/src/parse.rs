//! The parser: from text to a scenario. It first reads the names of the servers and clients (the *roster*), then all
//! lines in one pass.
//!
//! ```text
//! raft 1                the header: all lines above the first trigger
//! servers 3
//! at 20ms crash S1      a step: a trigger, with an optional action on its line
//!   write x=1           more actions of that step
//! ```
//!
//! The first word of a statement selects a row of `HEADER`, `TRIGGERS` or `ACTIONS`, which parses the rest. Scenarios,
//! lessons and levels share these tables, and `document/statements.rs` has the statements of only one kind.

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
use super::document::{self, DocumentKind};
use super::error::{ParseError, Problem};
use super::lex::{Line, Result, Roster, Word};
use super::message_choice::MessageChoice;
use super::protocol::Protocol;
use super::remark::ends_in_stop;
use super::settings::Setting;
use super::{MAX_ACTIONS, MAX_STEPS, MAX_TIME, parse_time};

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
    /// For each step, the line of its trigger and the lines of its actions.
    steps: Vec<(u32, Vec<u32>)>,
}

impl Lines {
    /// Returns the line of a step's trigger, from 1; 0 if there is no such step.
    pub fn trigger(&self, step: usize) -> u32 {
        self.steps.get(step).map_or(0, |(line, _)| *line)
    }

    /// Returns the lines for the same steps with fewer actions: each action has the line of its trigger.
    pub fn of_steps(&self) -> Lines {
        Lines { steps: self.steps.iter().map(|(line, actions)| (*line, alloc::vec![*line; actions.len()])).collect() }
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

    pub(crate) fn words(table: &[Statement<P>]) -> impl Iterator<Item = &'static str> {
        table.iter().map(|statement| statement.word)
    }
}

/// Returns the word and the description of each statement. An action comes before the line of the header with the same
/// word.
pub(crate) fn statements() -> impl Iterator<Item = (&'static str, &'static str)> {
    let actions = ACTIONS.iter().map(|row| (row.word, row.does));
    let triggers = TRIGGERS.iter().map(|row| (row.word, row.does));
    let header = HEADER.iter().map(|row| (row.word, row.does));
    let own = STATEMENTS.iter().map(|row| (row.word, row.does));
    actions.chain(triggers).chain(header).chain(own)
}

pub(crate) use action::Parse as ParseAction;
pub(crate) use action::{ACTIONS, select};
pub use complete::{Help, Offer, complete};
pub(crate) use header::{HEADER, ParseHeader, names as names_in, names_of};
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
    match document::parse::runs(text, Some(DocumentKind::Scenario), &|line| line) {
        Ok(mut runs) => Ok(runs.swap_remove(0).into()),
        Err(mut mistakes) => Err(mistakes.swap_remove(0)),
    }
}

/// Returns all mistakes in a text, at most one per line. The first one is that of [`parse`]. Mistakes that only follow
/// from an earlier one are left out. A mistake in the list of servers or clients is returned alone, because every name
/// depends on it.
pub fn mistakes(text: &str) -> Vec<ParseError> {
    document::parse::runs(text, Some(DocumentKind::Scenario), &|line| line).err().unwrap_or_default()
}

impl Scenario {
    /// Returns this edited scenario as its own text gives it, or the mistake for which no link could open it, such as
    /// an action of a server that is gone. A pointer at such a server is dropped instead.
    pub fn checked(mut self) -> core::result::Result<Scenario, ParseError> {
        self.drop_stale_pointers();
        parse(&crate::format(&self)).map(|parsed| parsed.scenario)
    }
}

/// The parser of the statements that only one kind of document has. It sees each line first, with the index of the
/// current step, and returns `None` to leave the line to the tables here.
type OwnParser<'a> = &'a mut dyn FnMut(Line<'_>, Option<usize>) -> Option<Result<()>>;

/// Parses lines, and continues after a mistake as [`mistakes`] describes.
pub(crate) fn parse_lines(
    lines: &[Line<'_>],
    names: &Roster,
    parse_own: OwnParser<'_>,
) -> core::result::Result<Parsed, Vec<ParseError>> {
    let mut parser = Parser::new(names);
    let mut mistakes = Vec::new();
    for line in lines.iter().map(|line| line.with(names)) {
        let step = parser.parsed.scenario.steps.len().checked_sub(1);
        let result = parse_own(line, step).unwrap_or_else(|| parser.statement(line));
        let Err(mistake) = result else { continue };
        parser.recover(line, &mistake.problem);

        // A limit that is exceeded stays exceeded.
        let is_full = matches!(mistake.problem, Problem::TooMany(..));
        mistakes.push(mistake);
        if is_full || mistakes.len() == MAX_MISTAKES {
            break;
        }
    }

    if mistakes.is_empty() { Ok(parser.parsed) } else { Err(mistakes) }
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
        parser.begin_step(Trigger::At(Time::ZERO), 1);
        parser.allows_because = true;
    }
    parser.statement(line)
}

fn lines<'a>(text: &'a str, names: &'a Roster) -> impl Iterator<Item = Line<'a>> {
    text.lines().zip(1..).map(|(text, number)| Line::new(text, number, names))
}

/// Returns an error at the start of the text.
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

pub(crate) struct Parser {
    parsed: Parsed,
    /// The statements that were given and may occur only once.
    given: Vec<&'static str>,
    action_count: usize,
    /// True if the next action may be `because`. An `ask` sets it, and any other action or a new step clears it.
    /// `recover` and `check_statement` set it too, because the line above is invalid or unknown there.
    allows_because: bool,
    /// The earliest possible time of the last step, below which no later `at` may go. A `when` counts as no wait.
    earliest: Time,
}

impl Parser {
    fn new(names: &Roster) -> Self {
        let Roster { servers, learners, spares, sites, clients, protocol, .. } = names.clone();
        let scenario = Scenario { protocol, servers, learners, spares, sites, clients, ..Scenario::default() };
        let parsed = Parsed { scenario, lines: Lines::default() };
        Parser { parsed, given: Vec::new(), action_count: 0, allows_because: false, earliest: Time::ZERO }
    }

    fn in_steps(&self) -> bool {
        !self.parsed.scenario.steps.is_empty()
    }

    /// Parses a line. If it has two statements, the error says so.
    fn statement(&mut self, line: Line<'_>) -> Result<()> {
        self.read_statement(line)
            .map_err(|error| leftover::of_second_statement(&line, &error, self.in_steps()).unwrap_or(error))
    }

    /// Selects the parser for a line. Keep `parse_statement` in `complete.rs` in sync with these cases.
    fn read_statement(&mut self, mut line: Line<'_>) -> Result<()> {
        let Some(word) = line.take() else { return Ok(()) };

        if let Some(trigger) = Statement::find(TRIGGERS, word.text) {
            self.trigger_line(trigger, line)
        } else if word.text == "point" && line.take_if("messages") {
            self.message_choice(word, line)
        } else if self.in_steps() {
            self.action_line(word, line)
        } else {
            self.header_line(word, line)
        }
    }

    fn header_line(&mut self, word: Word<'_>, mut line: Line<'_>) -> Result<()> {
        let Some(statement) = Statement::find(HEADER, word.text) else {
            if Statement::find(ACTIONS, word.text).is_some() {
                return Err(line.error(word, Problem::BeforeSteps));
            }
            let words = Statement::words(HEADER).chain(Statement::words(TRIGGERS));
            return Err(misplaced(&line, word, "statement", "at")
                .unwrap_or_else(|| line.unknown(word, Problem::Unknown("statement"), words)));
        };

        if self.given.contains(&statement.word) {
            return Err(line.error(word, Problem::Twice("the line")));
        }
        let parse = match statement.parse {
            ParseHeader::Once(parse) => {
                self.given.push(statement.word);
                parse
            }
            ParseHeader::Repeated(parse) => parse,
        };

        let scenario = &mut self.parsed.scenario;
        let earlier_settings = scenario.settings.len();
        parse(scenario, &mut line)?;

        if scenario.protocol != Protocol::Raft
            && let Some(reason) = header::refused_by_paxos(scenario, word.text, earlier_settings)
        {
            return Err(line.error_from(word, Problem::OtherProtocol(reason)));
        }
        line.end()
    }

    fn action_line(&mut self, word: Word<'_>, mut line: Line<'_>) -> Result<()> {
        if let Some(statement) = Statement::find(ACTIONS, word.text) {
            return self.action(statement, word, line);
        }

        if Statement::find(HEADER, word.text).is_some() {
            let means_restart = word.text == "start" && line.who().is_ok() && line.peek().is_none();
            let nearest = means_restart.then(|| String::from("restart"));
            return Err(ParseError { nearest, ..line.error(word, Problem::AfterHeader) });
        }

        let words = Statement::words(ACTIONS).chain(Statement::words(TRIGGERS));
        Err(misplaced(&line, word, "action", "at")
            .unwrap_or_else(|| line.unknown(word, Problem::Unknown("action"), words)))
    }

    /// Begins a step, and parses the optional action after its trigger.
    fn trigger_line(&mut self, statement: &Statement<ParseTrigger>, mut line: Line<'_>) -> Result<()> {
        let start = line;
        let trigger = (statement.parse)(&mut line)?;
        if self.parsed.scenario.steps.len() == MAX_STEPS {
            return Err(start.error_here(Problem::TooMany("steps", MAX_STEPS)));
        }
        self.advance_earliest(&trigger).map_err(|problem| start.error_here(problem))?;

        // After `when`, an unknown word may be meant to continue the condition, and a bare time to limit it.
        let (continuations, time_keyword): (&[&str], &str) = match trigger {
            Trigger::When { within: None, .. } => (&["within", "and", "or"], "within"),
            Trigger::When { .. } => (&["and", "or"], "at"),
            _ => (&[], "at"),
        };
        self.begin_step(trigger, line.number);

        let Some(word) = line.take() else { return Ok(()) };
        match Statement::find(ACTIONS, word.text) {
            Some(statement) => self.action(statement, word, line),
            // After a trigger, `start` more likely means `restart`.
            None if word.text != "start" && Statement::find(HEADER, word.text).is_some() => {
                Err(line.error(word, Problem::AfterHeader))
            }
            None => {
                let words = Statement::words(ACTIONS).chain(continuations.iter().copied());
                Err(misplaced(&line, word, "action", time_keyword)
                    .unwrap_or_else(|| line.unknown(word, Problem::Unknown("action"), words)))
            }
        }
    }

    fn advance_earliest(&mut self, trigger: &Trigger) -> core::result::Result<(), Problem> {
        self.earliest = match *trigger {
            Trigger::At(time) if time < self.earliest => return Err(Problem::Over(self.earliest)),
            Trigger::At(time) => time,
            Trigger::After(time) => self.earliest + time,
            Trigger::When { .. } => self.earliest,
        };
        if self.earliest > MAX_TIME { Err(Problem::PastEnd(self.earliest)) } else { Ok(()) }
    }

    /// Keeps a mistake in a line from causing more in the lines below it.
    fn recover(&mut self, line: Line<'_>, problem: &Problem) {
        if matches!(problem, Problem::Over(_)) {
            // Either of the two times can be the wrong one.
            self.earliest = Time::ZERO;
        } else if line.peek().is_some_and(|word| is_trigger(word.text)) && !self.in_steps() {
            // The actions below a wrong trigger still need a step.
            self.begin_step(Trigger::At(self.earliest), line.number);
        }

        // The line may contain a question.
        self.allows_because = true;
    }

    fn begin_step(&mut self, trigger: Trigger, line: u32) {
        self.allows_because = false;
        self.parsed.scenario.steps.push(Step { trigger, actions: Vec::new() });
        self.parsed.lines.steps.push((line, Vec::new()));
    }

    fn action(&mut self, statement: &Statement<action::Parse>, word: Word<'_>, mut line: Line<'_>) -> Result<()> {
        let is_after_question = core::mem::replace(&mut self.allows_because, word.text == "ask");
        if word.text == "because" && !is_after_question {
            return Err(line.error(word, Problem::Expected("\"ask\" on the line above")));
        }

        let start = line;
        let explain_duration = |error| leftover::of_duration(&start, word, &error).unwrap_or(error);
        let actions = statement.parse.run(&mut line).map_err(explain_duration)?;
        if let Err(error) = line.end() {
            return Err(explain_duration(leftover::of_second_server(statement, line, error)));
        }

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

        self.allows_because = false;
        let choice = MessageChoice::parse(&mut line)?;
        line.end()?;
        self.push(Action::PointMessages(choice.into()), &line)
    }

    fn push(&mut self, action: Action, line: &Line<'_>) -> Result<()> {
        if self.action_count == MAX_ACTIONS {
            return Err(line.error_here(Problem::TooMany("actions", MAX_ACTIONS)));
        }

        self.action_count += 1;
        let step = self.parsed.scenario.steps.last_mut().expect("actions come after a trigger");
        step.actions.push(action);
        let (_, lines) = self.parsed.lines.steps.last_mut().expect("every step has its lines");
        lines.push(line.number);
        Ok(())
    }
}

/// Returns the error for a word that is right in another statement, with the word that is missing before it: `set
/// latency` for `latency`. `what` is the kind of word that was expected, and a bare time gets `time_keyword`.
fn misplaced(line: &Line<'_>, word: Word<'_>, what: &'static str, time_keyword: &str) -> Option<ParseError> {
    let next = line.peek().map_or("", |next| next.text);
    let nearest = match word.text {
        "and" => return Some(line.error(word, Problem::Superfluous("and"))),
        "then" => return Some(line.error(word, Problem::Superfluous("then"))),
        text if parse_time(text).is_some() => format!("{time_keyword} {text}"),
        text @ ("safe" | "votes" | "linearizable" | "joint" | "quiet" | "violated" | "no" | "one") => {
            format!("expect {text}")
        }
        // Only the header expects a "statement". There, `S1 term 2` lacks its `start`.
        text if what == "statement" && text.strip_prefix('S').is_some_and(|id| id.parse::<u64>().is_ok()) => {
            format!("start {text}")
        }
        text if Setting::find(text).is_some() => format!("set {text}"),
        text if next == "=" && line.key_of(word, text).is_ok() => format!("write {text}"),
        _ => return None,
    };
    Some(ParseError { nearest: Some(nearest), ..line.error(word, Problem::Unknown(what)) })
}

/// Returns the same error, but quoting `text` instead of the word at its position.
fn with_found(text: &str, error: ParseError) -> ParseError {
    ParseError { found: shown(text), ..error }
}

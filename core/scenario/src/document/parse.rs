//! The parser of a document. It selects the lines of each run, and gives them to the parser of runs together with
//! the statements of its own kind.
//!
//! Only a lesson has several runs. Its text has *sections*: the main one, and one from each `detour` line on. A section
//! has one run, and one more for each `switch`. Each line belongs to all runs of its section, unless it starts with
//! `only` and their numbers.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::compact;

use super::statements::{self, OwnLines, ParseOwn};
use super::{DocumentKind, DocumentRun, LessonLines, OnLine, used_names};
use crate::labels::Labels;
use crate::lex::{Line, Result, Roster};
use crate::parse::{self, Statement, at_start, is_trigger};
use crate::pointer::{Pointer, caption_of};
use crate::{Action, MAX_BYTES, MAX_MISTAKES, ParseError, Parsed, Problem, Scenario, spelling};

/// The maximum number of runs of a lesson.
const MAX_RUNS: usize = 9;

/// The maximum number of detours of a lesson, and of the runs of each. Opening a lesson plays them all.
const MAX_DETOURS: usize = 4;
const MAX_RUNS_OF_A_DETOUR: usize = 4;

type OrMistakes<T> = core::result::Result<T, Vec<ParseError>>;

/// Parses the runs of a text as a kind of document, or for `None` as the kind that the text has. `number` turns the
/// number of a line into the one that the user knows.
pub(crate) fn runs(
    text: &str,
    kind: Option<DocumentKind>,
    number: &dyn Fn(u32) -> u32,
) -> OrMistakes<Vec<DocumentRun>> {
    if text.len() > MAX_BYTES {
        return Err(Vec::from([at_start(Problem::TooBig)]));
    }

    let text = text.strip_prefix('\u{FEFF}').unwrap_or(text);
    let kind = kind.unwrap_or_else(|| DocumentKind::of(text));
    let empty_roster = Roster::default();
    let lines: Vec<Line<'_>> =
        text.lines().zip(1..).map(|(text, at)| Line::new(text, number(at), &empty_roster)).collect();
    lines.iter().try_for_each(|line| check_characters(*line)).map_err(|mistake| [mistake])?;

    let first_detour = if kind == DocumentKind::Lesson { lines.iter().position(is_detour) } else { None };
    let (main, detours) = lines.split_at(first_detour.unwrap_or(lines.len()));

    let mut runs = section(main, kind, MAX_RUNS)?;
    if let Some(price) = statements_named("price", main).first() {
        return Err(Vec::from([price.error_here(Problem::Expected("the line \"detour NAME\" above a price"))]));
    }

    let opening = main.iter().copied().find(|line| first_word(line) == "raft");
    add_detours(&mut runs, opening, detours)?;
    Ok(runs)
}

/// Returns the lines of each run of a valid text, with their numbers and without `only`.
pub fn lines_of_runs(text: &str) -> Vec<Vec<(u32, String)>> {
    let empty_roster = Roster::default();
    let lines: Vec<Line<'_>> = text.lines().zip(1..).map(|(text, at)| Line::new(text, at, &empty_roster)).collect();

    let mut runs = Vec::new();
    for section in lines.chunk_by(|_, next| !is_detour(next)) {
        let run_count = statements_named("switch", section).len() + 1;
        for run in 1..=run_count {
            let own_lines = lines_of_run(section, run, run_count, &mut Vec::new());
            runs.push(own_lines.iter().map(|line| (line.number, line.rest().into())).collect());
        }
    }
    runs
}

/// Parses the lines from the first `detour` on. Each detour borrows `opening`, the main section's line `raft 1`.
fn add_detours(runs: &mut Vec<DocumentRun>, opening: Option<Line<'_>>, lines: &[Line<'_>]) -> OrMistakes<()> {
    for (detour, count) in lines.chunk_by(|_, next| !is_detour(next)).zip(1..) {
        let mistake = |problem| Err(Vec::from([detour[0].error_here(problem)]));
        if count > MAX_DETOURS {
            return mistake(Problem::TooMany("detours", MAX_DETOURS));
        }
        if first_word(&detour[0]) == "only" {
            return mistake(Problem::Expected("\"detour\" at the start of its line"));
        }

        let detour_lines: Vec<Line<'_>> = opening.iter().chain(detour).copied().collect();
        let detour_runs = section(&detour_lines, DocumentKind::Lesson, MAX_RUNS_OF_A_DETOUR)?;

        let name = &detour_runs[0].lesson.detour;
        if runs.iter().any(|run| run.lesson.detour == *name) {
            return mistake(Problem::Twice("the line"));
        }
        runs.extend(detour_runs);
    }
    Ok(())
}

fn is_detour(line: &Line<'_>) -> bool {
    first_word(&after_only(*line)) == "detour"
}

/// Returns the lines with this statement, each after its `only`.
fn statements_named<'a>(word: &str, lines: &[Line<'a>]) -> Vec<Line<'a>> {
    lines.iter().copied().map(after_only).filter(|line| first_word(line) == word).collect()
}

/// Parses each run of a section.
fn section(lines: &[Line<'_>], kind: DocumentKind, max_runs: usize) -> OrMistakes<Vec<DocumentRun>> {
    let is_lesson = kind == DocumentKind::Lesson;
    let switches = if is_lesson { statements_named("switch", lines) } else { Vec::new() };
    if let Some(surplus) = switches.get(max_runs - 1) {
        return Err(Vec::from([surplus.error_here(Problem::TooMany("runs", max_runs))]));
    }

    let run_count = switches.len() + 1;
    let mut runs = Vec::new();
    let mut mistakes = Vec::new();
    for number in 1..=run_count {
        let own_lines = if is_lesson { &lines_of_run(lines, number, run_count, &mut mistakes) } else { lines };
        match parse_run(own_lines, kind) {
            Ok(run) => runs.push(run),
            Err(more) => mistakes.extend(more),
        }
    }

    if !mistakes.is_empty() {
        // A line that several runs share has its mistake in each of them.
        compact::sort_by_key(&mut mistakes, |mistake| mistake.line);
        mistakes.dedup_by_key(|mistake| mistake.line);
        mistakes.truncate(MAX_MISTAKES);
        return Err(mistakes);
    }

    if is_lesson {
        finish_lesson(&mut runs, &switches).map_err(|mistake| [mistake])?;
    }
    Ok(runs)
}

/// Checks one line alone, for a document of any kind.
pub(crate) fn check_statement(mut line: Line<'_>, in_steps: bool) -> Result<()> {
    take_only(&mut line, MAX_RUNS)?;
    let Some((row, mut rest)) = statements::find(line) else { return parse::check_statement(line, in_steps) };
    (row.parse.read)(&mut OwnLines::default(), &mut rest, in_steps.then_some(0))?;
    rest.end()
}

/// Returns a line after `only 1 2`, whatever these numbers are.
pub(crate) fn after_only(mut line: Line<'_>) -> Line<'_> {
    if first_word(&line) == "only" {
        line.take();
        while line.take_number().is_some() {}
    }
    line
}

/// Returns the next word of a line; empty if it has none.
pub(crate) fn first_word<'a>(line: &Line<'a>) -> &'a str {
    line.peek().map_or("", |word| word.text)
}

/// Refuses control characters, except in the texts that [`statements`] cleans.
fn check_characters(line: Line<'_>) -> Result<()> {
    // `takes` is the syntax that the reference shows, such as `TEXT` or `NAME: TEXT`.
    match statements::find(after_only(line)) {
        Some((row, _)) if row.takes == "TEXT" => Ok(()),
        Some((row, mut rest)) if row.takes.ends_with(": TEXT") => rest.take_until(':').check_characters(),
        _ => line.check_characters(),
    }
}

/// Takes `only 1 2` if it is next, and returns these runs.
fn take_only(line: &mut Line<'_>, run_count: usize) -> Result<Option<Vec<usize>>> {
    if !line.take_if("only") {
        return Ok(None);
    }

    let mut runs = Vec::new();
    while let Some(word) = line.take_number() {
        let run =
            line.number_of(word, word.text, "the number of a run (each \"switch\" adds one)", 1, run_count as u64)?;
        runs.push(run as usize);
    }

    if runs.is_empty() || line.here().is_none() {
        return Err(line.error_here(Problem::Expected("a run with a statement such as \"only 1 bug double-vote\"")));
    }
    Ok(Some(runs))
}

/// Returns the lines of a run, each after its `only`. The `only` of a trigger applies to the whole step.
fn lines_of_run<'a>(lines: &[Line<'a>], run: usize, run_count: usize, mistakes: &mut Vec<ParseError>) -> Vec<Line<'a>> {
    let mut own = Vec::new();
    // Each trigger sets this for the lines up to the next one. The header has no trigger, so it starts as true.
    let mut has_step = true;
    for mut line in lines.iter().copied() {
        let starts_step = is_trigger(first_word(&after_only(line)));
        let has_line = match take_only(&mut line, run_count) {
            Ok(None) => true,
            Ok(Some(runs)) => runs.contains(&run),
            Err(mistake) => {
                mistakes.push(mistake);
                false
            }
        };

        if starts_step {
            has_step = has_line;
        }
        if has_line && has_step {
            own.push(line);
        }
    }
    own
}

fn parse_run(lines: &[Line<'_>], kind: DocumentKind) -> OrMistakes<DocumentRun> {
    let is_own = |line: &Line<'_>| statements::find(*line).is_some_and(|(row, _)| row.parse.kinds.contains(&kind));
    // The statements of this kind can stand anywhere, even above `raft 1`.
    let opening = lines.iter().position(|line| line.peek().is_some() && !is_own(line)).unwrap_or(0);
    let names = parse::names_of(&lines[opening..]).map_err(|mistake| [mistake])?;

    let mut own = OwnLines::default();
    let parsed = parse::parse_lines(lines, &names, &mut |line, step| {
        let (row, mut rest) = statements::find(line)?;
        if !row.parse.kinds.contains(&kind) {
            return Some(Err(line.error_here(wrong_kind(row, kind)?)));
        }
        Some((row.parse.read)(&mut own, &mut rest, step).and_then(|()| rest.end()))
    });

    match parsed {
        Ok(Parsed { mut scenario, lines }) => {
            scenario.labels = own.labels;
            attach_pointers(own.points, &mut scenario)?;
            scenario.hide_outdated_texts();
            Ok(DocumentRun { scenario, lines, lesson: own.lesson, level: own.level })
        }
        Err(mistakes) => {
            Err(mistakes.into_iter().map(|mistake| explain(mistake, lines, &names, &own.labels, kind)).collect())
        }
    }
}

/// Returns the problem with a statement of another kind of document. `None` leaves it to the table of every run,
/// which reports it as unknown.
fn wrong_kind(row: &Statement<ParseOwn>, kind: DocumentKind) -> Option<Problem> {
    Some(Problem::Expected(match (row.parse.kinds, kind) {
        // This line is in a text that is read as a scenario.
        _ if row.word == "level" => return None,
        ([DocumentKind::Level], _) => "the line \"level NAME\" above a statement of a level",
        ([DocumentKind::Scenario], _) => "no \"drawn\" or \"supplied\" in a lesson or a level",
        (_, DocumentKind::Level) => "no statement about stops or parts in a level, whose player sees every message",
        _ => return None,
    }))
}

/// Gives the `point` lines to their stops, now that these are known.
fn attach_pointers(points: Vec<OnLine<(usize, Pointer)>>, scenario: &mut Scenario) -> OrMistakes<()> {
    for OnLine { line, value: (step, pointer) } in points {
        if caption_of(&scenario.steps[step]).is_none() {
            let problem = Problem::Expected(statements::STOP_ABOVE_POINT);
            return Err(Vec::from([ParseError { line, found: "point".into(), ..at_start(problem) }]));
        }
        scenario.steps[step].set_pointer(Some(pointer));
    }
    Ok(())
}

/// Improves a mistake with what the parser of runs does not know: the `name` lines and the statements of this kind.
fn explain(mistake: ParseError, lines: &[Line<'_>], names: &Roster, labels: &Labels, kind: DocumentKind) -> ParseError {
    if let Some(line) = lines.iter().find(|line| line.number == mistake.line)
        && let Some(correction) = used_names::correction(*line, names, labels)
    {
        return correction;
    }

    if !matches!(mistake.problem, Problem::Unknown("statement" | "action")) {
        return mistake;
    }
    match spelling::nearest(&mistake.found, statements::words(kind)).map(String::from) {
        // The statement exists, but it must start its line.
        Some(word) if word == mistake.found => {
            ParseError { problem: Problem::NextLine(word), nearest: None, ..mistake }
        }
        nearest => ParseError { nearest: mistake.nearest.or(nearest), ..mistake },
    }
}

/// Checks what concerns all runs of a lesson, so that its canonical text is a lesson again.
fn finish_lesson(runs: &mut [DocumentRun], switches: &[Line<'_>]) -> Result<()> {
    if !runs.iter().any(|run| run.scenario.actions().any(Action::makes_stop)) {
        return Err(at_start(Problem::Expected("a \"stop\" of the lesson")));
    }
    check_switches(runs, switches)?;

    runs[0].lesson.has_needless_only = runs[0].lesson == LessonLines::default();
    Ok(())
}

/// Checks that each `switch` ends a run of its own, which is not the last one.
fn check_switches(runs: &[DocumentRun], switches: &[Line<'_>]) -> Result<()> {
    let mut ended = Vec::new();
    for switch in switches {
        let has_switch = |run: &usize| runs[*run].lesson.buttons.iter().any(|button| button.line == switch.number);
        let owners: Vec<usize> = (0..runs.len()).filter(has_switch).collect();

        match owners[..] {
            [run] if run != runs.len() - 1 && !ended.contains(&run) => ended.push(run),
            _ => {
                let what = "a step of the one run that this button ends (start its step with \"only\" and this run)";
                return Err(switch.error_here(Problem::Expected(what)));
            }
        }
    }
    Ok(())
}

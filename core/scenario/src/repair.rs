//! Reads scenario text as people save, type and paste it.
//!
//! [`read`] accepts text that [`parse`](crate::parse()) refuses if its meaning is clear: a text in a Markdown fence or
//! a quoted mail, typographic signs, decimal commas, capital letters, a semicolon after each line. A line that `parse`
//! accepts keeps its meaning, and a repair counts only if `parse` can then continue. Share links contain canonical text
//! and are read by `parse` alone.
//!
//! - `frame`: finds the lines of the scenario in the surrounding text
//! - `line`: tries repairs in one line, and stores the origin of each character for the position of an error
//! - `word`: proposes replacements for the word at which the parser stopped, with `amount` for numbers and `names` for
//!   servers
//! - `scan`: finds the limits of words

mod frame;
mod line;
mod word;
mod amount;
mod names;
mod scan;
#[cfg(test)]
mod tests;

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;

use self::frame::PastedScenario;
pub use self::frame::has_opening;
use self::line::{TrackedLine, position_of};
use self::word::Ambiguity;
use super::ast::{Predicate, Scenario};
use super::characters::shown;
use super::document::{self, DocumentKind, DocumentRun};
use super::error::{ParseError, Problem};
use super::highlighting::takes_text;
use super::lex::{Line, Result, Roster};
use super::parse::{at_start, check_statement, is_trigger, names_in};
use super::{MAX_BYTES, MAX_MISTAKES, Parsed, parse_condition};

/// Reads a scenario as a person wrote it. The position of an error refers to this text.
///
/// ```
/// use raft_sim_scenario::{format, read};
///
/// let parsed = read("> Raft 1;\n> at 1,5s crash s1;\n").expect("a quoted scenario");
/// assert_eq!(format(&parsed.scenario), "raft 1\nat 1.5s crash S1\n");
/// ```
pub fn read(text: &str) -> core::result::Result<Parsed, Vec<ParseError>> {
    let (mut runs, _) = document(text, Some(DocumentKind::Scenario))?;
    Ok(runs.swap_remove(0).into())
}

/// The first characters of other file formats, with the name of each format.
const OTHER_FORMATS: [(&str, &str); 5] = [
    ("{\\rtf", "a Rich Text document"),
    ("PK\u{3}\u{4}", "a Word document or a ZIP archive"),
    ("%PDF", "a PDF document"),
    ("<!doctype", "a web page"),
    ("<html", "a web page"),
];

/// Parses a condition as a person wrote it, see [`parse_condition`].
pub fn read_condition(text: &str, scenario: &Scenario) -> Result<(Predicate, Option<Time>)> {
    parse_condition(text, scenario).or_else(|_| {
        let mut line = TrackedLine::new(text);
        line.repair(&|text| parse_condition(text, scenario).map(drop));
        parse_condition(&line.text(), scenario).map_err(|error| locate_in_line(error, &line, text))
    })
}

/// Reads a document as a person wrote it. Returns its runs, and its text after the repairs. Without `kind`, the text
/// decides.
pub(crate) fn document(
    written: &str,
    kind: Option<DocumentKind>,
) -> core::result::Result<(Vec<DocumentRun>, String), Vec<ParseError>> {
    match document::parse::runs(written, kind, &|line| line) {
        Ok(runs) => return Ok((runs, written.into())),
        Err(mistakes) if written.len() > MAX_BYTES => return Err(mistakes),
        Err(_) => {}
    }

    let repaired = RepairedText::of(written, document::parse::check_statement)?;
    match repaired.document(written, kind) {
        // The second half of a broken sentence can look like a statement of a document: "won the election". The check
        // for the statements of every run refuses that line, which then joins the line above.
        Err(mistakes) if repaired.is_wrapped => {
            RepairedText::of(written, check_statement)?.document(written, kind).map_err(|_| mistakes)
        }
        read => read,
    }
}

/// Checks one line alone. The flag is true below the header.
type CheckLine = fn(Line<'_>, bool) -> Result<()>;

/// A text after its repairs.
struct RepairedText {
    lines: Vec<TrackedLine>,
    /// True if a mail program may have broken its lines.
    is_wrapped: bool,
}

impl RepairedText {
    fn of(text: &str, check: CheckLine) -> core::result::Result<RepairedText, Vec<ParseError>> {
        let begins = |start: &str| text.get(..start.len()).is_some_and(|text| text.eq_ignore_ascii_case(start));
        if let Some((_, what)) = OTHER_FORMATS.iter().find(|(start, _)| begins(start)) {
            return Err(Vec::from([at_start(Problem::Document(what))]));
        }

        let PastedScenario { mut lines, wrap_width } =
            PastedScenario::find(text).map_err(|error| Vec::from([error]))?;
        let names = repair_roster(&mut lines);
        repair_statements(&mut lines, &names, wrap_width, check);
        Ok(RepairedText { lines, is_wrapped: wrap_width.is_some() })
    }

    fn text(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text(), String::from("\n")]).collect()
    }

    /// Parses the repaired text, and returns it too. The positions of errors refer to the text as the user wrote it.
    fn document(
        &self,
        written: &str,
        kind: Option<DocumentKind>,
    ) -> core::result::Result<(Vec<DocumentRun>, String), Vec<ParseError>> {
        let text = self.text();
        // Parse twice: `locate` needs errors with the repaired text's line numbers, but the runs need the user's.
        if let Err(mistakes) = document::parse::runs(&text, kind, &|line| line) {
            return Err(mistakes.into_iter().map(|error| self.locate(error, written)).collect());
        }

        let runs = document::parse::runs(&text, kind, &|line| self.written_number(line))?;
        Ok((runs, text))
    }

    /// Returns the number that a repaired line has in the text as the user wrote it.
    fn written_number(&self, number: u32) -> u32 {
        self.line(number).map_or(number, TrackedLine::number)
    }

    fn line(&self, number: u32) -> Option<&TrackedLine> {
        self.lines.get((number as usize).checked_sub(1)?)
    }

    fn locate(&self, error: ParseError, written: &str) -> ParseError {
        match self.line(error.line) {
            Some(line) => locate_in_line(error, line, written),
            None => error,
        }
    }
}

/// Returns an error of a repaired line with its position and words in the text as the user wrote it.
fn locate_in_line(error: ParseError, line: &TrackedLine, written: &str) -> ParseError {
    let at = position_of(&error);
    let (range, problem) = match word::ambiguity(&line.plain(), at, &error) {
        Some(Ambiguity { range, choices }) => (range, Problem::Unclear(choices)),
        None => (at..at + line.length_of(at, &error.found), error.problem),
    };

    let (number, column) = line.origin(range.start);
    if range.is_empty() {
        return ParseError { line: number, column, problem, ..error };
    }

    // Quote the user's own characters, not the repaired ones.
    let (_, last_column) = line.origin(range.end - 1);
    let length = (last_column + 1).saturating_sub(column) as usize;
    let from_column = frame::line_of(written, number).chars().skip(column.saturating_sub(1) as usize);
    let found = shown(&from_column.take(length).collect::<String>());
    ParseError { line: number, column, found, problem, ..error }
}

/// Repairs the first line and the lines that define servers and clients, because all other lines use these names.
fn repair_roster(lines: &mut [TrackedLine]) -> Roster {
    const ROSTER: [&str; 4] = ["servers", "learners", "spares", "clients"];
    // The lines accepted so far. Each further one is checked together with them.
    let mut roster = String::new();

    for line in lines {
        let word = line.statement();
        if word.is_empty() {
            continue;
        }
        if is_trigger(&word) {
            break;
        }

        let is_first_statement = roster.is_empty();
        if is_first_statement {
            if !line.repair(&|text| names_in(text).map(drop)) {
                break;
            }
            roster.push_str("raft 1\n");
        } else if ROSTER.contains(&word.as_str()) {
            line.begin_with(&word);
            if line.repair(&|text| names_in(&[&roster, text].concat()).map(drop)) {
                roster.push_str(&line.text());
                roster.push('\n');
            }
        }
    }

    names_in(&roster).or_else(|_| names_in("raft 1")).unwrap_or_default()
}

/// Repairs all other lines. Joins those that a mail program broke, and splits those with two statements.
fn repair_statements(lines: &mut Vec<TrackedLine>, names: &Roster, wrap_width: Option<usize>, check_line: CheckLine) {
    let checker = |in_steps: bool| move |text: &str| check_line(Line::new(text, 1, names), in_steps);
    let mut in_steps = false;
    let mut mistakes = 0;
    let mut uses_semicolons = false;
    let mut previous_statement: Option<usize> = None;

    // Joining and splitting change the list. The second half of a split line is visited next.
    let mut index = 0;
    while index < lines.len() && mistakes < MAX_MISTAKES {
        let keyword = lines[index].statement();
        if keyword.is_empty() {
            index += 1;
            continue;
        }

        if let Some(previous) = previous_statement
            && let Some(joined) = rejoin(&lines[previous], &lines[index], wrap_width, &checker(in_steps))
        {
            lines[previous] = joined;
            lines.remove(index);
            continue;
        }

        // The first trigger ends the header. A detour has a header of its own.
        in_steps = keyword != "detour" && (in_steps || is_trigger(&lines[index].statement_after_only()));

        let outcome = repair_or_split(lines, index, &checker(in_steps));
        mistakes += usize::from(!outcome.is_valid);
        uses_semicolons |= outcome.removed_semicolon;
        previous_statement = Some(index);
        index += 1;
    }

    if uses_semicolons {
        remove_semicolons_from_values(lines);
    }
}

struct LineOutcome {
    is_valid: bool,
    /// True if a semicolon ended the statement.
    removed_semicolon: bool,
}

/// Repairs a line. If only its part before a semicolon can be repaired, the rest becomes the next line.
fn repair_or_split(lines: &mut Vec<TrackedLine>, index: usize, check: &dyn Fn(&str) -> Result<()>) -> LineOutcome {
    let original = lines[index].clone();
    let is_valid = lines[index].repair(check);

    if !is_valid
        && let Some((mut first, rest)) = original.split_at(';')
        && first.repair(check)
    {
        lines[index] = first;
        lines.insert(index + 1, rest);
        return LineOutcome { is_valid: true, removed_semicolon: true };
    }

    LineOutcome { is_valid, removed_semicolon: original.ends_with(';') && !lines[index].ends_with(';') }
}

/// Removes the semicolon of `write x=1;`, which the parser accepts as a part of the value. A text keeps its semicolon.
fn remove_semicolons_from_values(lines: &mut [TrackedLine]) {
    for line in lines {
        if !line.statement().is_empty() && !takes_text(&line.statement_after_only()) {
            line.cut_end(';');
        }
    }
}

/// Returns a line joined with the next one if a mail program broke it in two: the next word did not fit into the width,
/// and the next line is invalid alone.
fn rejoin(
    line: &TrackedLine,
    next: &TrackedLine,
    wrap_width: Option<usize>,
    check: &dyn Fn(&str) -> Result<()>,
) -> Option<TrackedLine> {
    let width = wrap_width?;
    let text = next.text();
    let word_length = text.split_whitespace().next().map_or(0, |word| word.chars().count());
    if line.length() + 1 + word_length <= width {
        return None;
    }

    let error = check(&text).err()?;
    // A misspelt statement is a mistake and does not continue the line above.
    if error.nearest.is_some_and(|nearest| check(&text.replacen(&error.found, &nearest, 1)).is_ok()) {
        return None;
    }

    let joined = line.joined(next);
    check(&joined.text()).is_ok().then_some(joined)
}

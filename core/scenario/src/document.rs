//! A document: a scenario, a lesson or a level. All three have one parser, with its comments, repairs and suggestions.
//!
//! [`parse`](crate::parse()) and [`read`](crate::read()) are this parser, limited to scenarios. Nothing here plays a
//! run: the crate of lessons and levels checks what only a run can show.
//!
//! - `statements`: the table of the statements that only one kind of document has
//! - `parse`: the lines of each run, `only` and `detour`
//! - `format`: the canonical text, and `comments`: a tidy text that keeps its comments
//!
//! ```
//! use raft_sim_scenario::document::{Document, DocumentKind};
//!
//! let lesson = Document::read("> raft 1\n> at 1000ms stop Look.\n> Press Go on").expect("a lesson");
//! assert_eq!(lesson.kind(), DocumentKind::Lesson);
//! assert_eq!(lesson.format(), "raft 1\nat 1s\n  stop Look.\n  press Go on\n");
//! ```

pub(crate) mod statements;
pub(crate) mod parse;
mod format;
mod comments;
mod used_names;

use alloc::string::String;
use alloc::vec::Vec;

pub use self::comments::{formatted, has_comments};
pub use self::parse::lines_of_runs;
use self::statements::STATEMENTS;
use crate::operation::{ClientId, Operation};
use crate::parse::Statement;
use crate::{Action, Lines, ParseError, Parsed, Scenario, repair};

/// The words for the parts of the picture that `show` can name.
#[rustfmt::skip]
pub const PICTURE_PARTS: [&str; 11] = [
    "disks", "copies", "roles", "logs", "timers", "counts", "majorities", "terms", "entry-terms", "commits", "names",
];

/// A part of Raft beyond roles and logs that the picture can draw.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mechanism {
    Violations,
    Votes,
    NextIndex,
    CommitIndex,
    Voters,
    Reads,
    CheckQuorum,
    Durability,
    Snapshots,
    Sessions,
    Windows,
    Waiting,
    Leases,
}

/// The further words of `show`. A lesson, and a scenario with `show`, draws only the mechanisms that it names.
pub const PICTURE_MECHANISMS: [(&str, Mechanism); 13] = [
    ("violations", Mechanism::Violations),
    ("votes", Mechanism::Votes),
    ("next-index", Mechanism::NextIndex),
    ("commit-index", Mechanism::CommitIndex),
    ("voters", Mechanism::Voters),
    ("reads", Mechanism::Reads),
    ("check-quorum", Mechanism::CheckQuorum),
    ("durability", Mechanism::Durability),
    ("snapshots", Mechanism::Snapshots),
    ("sessions", Mechanism::Sessions),
    ("windows", Mechanism::Windows),
    ("waiting", Mechanism::Waiting),
    ("leases", Mechanism::Leases),
];

/// A scenario, a lesson or a level. Two documents are equal if they mean the same, whatever their texts look like.
#[derive(Clone, Debug)]
pub struct Document {
    /// At least one. Only a lesson can have more.
    runs: Vec<DocumentRun>,
    /// The text to which the line numbers refer.
    source: String,
}

/// A kind of document.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DocumentKind {
    /// A run, or an exercise.
    Scenario,
    /// Runs with stops and buttons.
    Lesson,
    /// A level of the game.
    Level,
}

/// The statements that apply to one run.
#[derive(Clone, Debug)]
pub struct DocumentRun {
    /// The scenario.
    pub scenario: Scenario,
    /// The line numbers of its steps.
    pub lines: Lines,
    /// The statements of a lesson; empty in another document.
    pub lesson: LessonLines,
    /// The statements of a level; empty in another document.
    pub level: LevelLines,
}

/// The statements that only the run of a lesson has.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonLines {
    /// True if nothing but an `only 1` makes the text a lesson.
    pub has_needless_only: bool,
    /// `press` and `switch`.
    pub buttons: Vec<OnLine<StepButton>>,
    /// `option`.
    pub options: Vec<OnLine<StepOption>>,
    /// `detour`: the name of the detour to which the run belongs.
    pub detour: Option<OnLine<String>>,
    /// `price`: the cost of a detour's rule, if that rule works.
    pub price: Option<OnLine<String>>,
    /// `control`: this run of a detour has the right rule.
    pub control: Option<OnLine<()>>,
}

/// The statements that only a level has.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LevelLines {
    /// `level`.
    pub name: Option<OnLine<String>>,
    /// `broken`.
    pub broken_rule: Option<OnLine<String>>,
    /// `card`.
    pub cards: Vec<OnLine<(ClientId, Operation)>>,
    /// `goal a saved write is lost`.
    pub goal_is_lost_write: bool,
    /// `best`.
    pub fewest_moves: Option<usize>,
    /// `solution`: the letters of the moves.
    pub solution: Option<OnLine<String>>,
    /// `give-up`.
    pub can_give_up: bool,
    /// `guide`: moves with their sentences.
    pub guide: Vec<OnLine<(Action, String)>>,
    /// `hint`.
    pub hints: Vec<String>,
    /// `won`.
    pub won: Vec<String>,
    /// `teaches`.
    pub teaches: Option<String>,
}

/// The button of a step in a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepButton {
    /// The index of the step.
    pub step: usize,
    /// The words on the button.
    pub words: String,
    /// True for `switch`, which begins the next run.
    pub is_switch: bool,
}

/// A wrong rule that a step of a lesson offers beside its `switch`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepOption {
    /// The index of the step.
    pub step: usize,
    /// The name of the detour that plays the rule.
    pub detour: String,
    /// The words on the button.
    pub words: String,
}

/// A value with the line that gives it. Comparisons ignore the line.
#[derive(Clone, Eq, Debug)]
pub struct OnLine<T> {
    /// The line, from 1.
    pub line: u32,
    /// The value.
    pub value: T,
}

impl Document {
    /// Parses a text without repairs. The error has the mistakes in the order of their lines, and at least one.
    pub fn parse(text: &str) -> Result<Document, Vec<ParseError>> {
        Ok(Document { runs: parse::runs(text, None, &|line| line)?, source: text.into() })
    }

    /// Reads a text as a person wrote or pasted it, see [`repair`]. Lines and columns refer to this text.
    pub fn read(text: &str) -> Result<Document, Vec<ParseError>> {
        Ok(Document { runs: repair::document(text, None)?.0, source: text.into() })
    }

    /// Returns the repaired text that [`Document::parse`] accepts, with its comments.
    pub fn repaired(text: &str) -> Result<String, Vec<ParseError>> {
        Ok(repair::document(text, None)?.1)
    }

    /// Returns the canonical text, for which [`Document::parse`] returns an equal document.
    pub fn format(&self) -> String {
        format::format(&self.runs)
    }

    /// Returns its kind.
    pub fn kind(&self) -> DocumentKind {
        let DocumentRun { lesson, level, .. } = self.first_run();
        if level.name.is_some() {
            DocumentKind::Level
        } else if *lesson != LessonLines::default() {
            DocumentKind::Lesson
        } else {
            DocumentKind::Scenario
        }
    }

    /// Returns its runs: the first one, and one for each `switch` and `detour`.
    pub fn runs(&self) -> &[DocumentRun] {
        &self.runs
    }

    /// Returns the first run of a lesson, or the only run of another document.
    pub fn first_run(&self) -> &DocumentRun {
        &self.runs[0]
    }

    /// Returns its scenario; `None` for a lesson or a level.
    pub fn scenario(&self) -> Option<Parsed> {
        (self.kind() == DocumentKind::Scenario).then(|| self.first_run().clone().into())
    }

    /// Returns the text that it was read from; empty if it was made from a scenario.
    pub fn source(&self) -> &str {
        &self.source
    }
}

impl From<DocumentRun> for Parsed {
    fn from(DocumentRun { scenario, lines, .. }: DocumentRun) -> Parsed {
        Parsed { scenario, lines }
    }
}

impl From<Parsed> for Document {
    fn from(Parsed { scenario, lines }: Parsed) -> Document {
        let run = DocumentRun { scenario, lines, lesson: LessonLines::default(), level: LevelLines::default() };
        Document { runs: Vec::from([run]), source: String::new() }
    }
}

impl DocumentKind {
    /// Returns the kind of a text from the first words of its lines. The text may have mistakes.
    pub fn of(text: &str) -> DocumentKind {
        let first_words = || text.lines().filter_map(|line| line.split_whitespace().next());
        if first_words().any(|word| word == "level") {
            return DocumentKind::Level;
        }

        let mut rows = first_words().filter_map(|word| Statement::find(STATEMENTS, word));
        let has_lesson_statement = rows.any(|row| row.parse.kinds == [DocumentKind::Lesson]);
        // A lesson needs a stop. Without one, a line such as `press S1` is more likely a wrong action in a scenario.
        if has_lesson_statement && text.split_whitespace().any(|word| matches!(word, "stop" | "ask" | "note")) {
            DocumentKind::Lesson
        } else {
            DocumentKind::Scenario
        }
    }
}

impl PartialEq for Document {
    fn eq(&self, other: &Document) -> bool {
        self.runs == other.runs
    }
}

impl PartialEq for DocumentRun {
    fn eq(&self, other: &DocumentRun) -> bool {
        self.scenario == other.scenario && self.lesson == other.lesson && self.level == other.level
    }
}

impl<T: PartialEq> PartialEq for OnLine<T> {
    fn eq(&self, other: &OnLine<T>) -> bool {
        self.value == other.value
    }
}

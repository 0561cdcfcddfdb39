//! The one glossary of captions, the search field and `docs/glossary.md`.
//!
//! A term is a position in two tables: [`WORDS`] finds it in a text, and [`DEFINITIONS`] explains it.

mod definitions;
#[cfg(test)]
mod tests;
mod words;

use std::ops::Range;

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

pub use definitions::DEFINITIONS;
pub use words::WORDS;

/// The greatest number of marks in a caption. More would compete with its content.
const MAX_MARKS: usize = 3;

/// The words around a term in a question about its meaning.
const QUESTION_WORDS: &str = "what|what's|is|are|does|a|an|the|mean|meaning|of|define|definition|in|Raft";

/// The spellings of a term.
pub struct Word {
    /// Its forms and synonyms, with `|` between them. A catalog translates them as a whole.
    pub forms: &'static str,
    /// The chapter whose rule the definition would give away.
    pub chapter: &'static str,
}

/// The explanation of a term.
pub struct Definition {
    /// The term.
    pub title: &'static str,
    /// Its meaning.
    pub means: &'static str,
    /// The section that describes it.
    pub source: Source,
    /// The story of the library that shows it.
    pub story: &'static str,
}

/// A section or figure of one of the two texts about Raft.
#[derive(Clone, Copy)]
pub enum Source {
    /// The extended paper.
    Paper(&'static str),
    /// A figure of the extended paper.
    Figure(usize),
    /// Ongaro's dissertation.
    Thesis(&'static str),
}

impl Source {
    /// Returns the citation.
    pub fn words(self) -> Text {
        match self {
            Source::Paper(section) => text!("paper {section}", section = Text::verbatim(section)),
            Source::Figure(number) => text!("paper Figure {number}", number),
            Source::Thesis(section) => text!("thesis {section}", section = Text::verbatim(section)),
        }
    }
}

/// A term in a text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TermMark {
    /// The position of the term in the tables.
    pub term: usize,
    /// Its bytes in the text.
    pub range: Range<usize>,
}

/// Returns the first use of the most special terms in a caption.
pub fn marks(said: &str, translate: fn(Text) -> String, is_allowed: &dyn Fn(&Word) -> bool) -> Vec<TermMark> {
    let said = said.to_ascii_lowercase();
    let mut all = Vec::new();
    for (term, word) in WORDS.iter().enumerate().rev() {
        for form in spellings(word.forms, translate).split('|') {
            all.extend(uses(&said, form).into_iter().map(|range| TermMark { term, range }));
        }
    }
    // "commit index" is neither "commit" nor "index".
    let is_whole = |mark: &&TermMark| {
        let overlaps = |other: &TermMark| other.range.start < mark.range.end && mark.range.start < other.range.end;
        !all.iter().any(|other| overlaps(other) && other.range.len() > mark.range.len())
    };
    all.chunk_by(|a, b| a.term == b.term)
        .filter_map(|same| same.iter().filter(is_whole).min_by_key(|mark| mark.range.start))
        .filter(|mark| is_allowed(&WORDS[mark.term]))
        .take(MAX_MARKS)
        .cloned()
        .collect()
}

/// Returns the definition for a query that is only a term, or that asks what one means.
pub fn look_up(query: &str, translate: fn(Text) -> String) -> Option<&'static Definition> {
    let mark = marks(query, translate, &|_| true).into_iter().next()?;
    let mut rest = query.to_ascii_lowercase();
    rest.replace_range(mark.range, " ");
    // From the end, so that "what's" goes before "what".
    for word in spellings(QUESTION_WORDS, translate).rsplit('|') {
        for range in uses(&rest, word).into_iter().rev() {
            rest.replace_range(range, " ");
        }
    }
    if rest.contains(char::is_alphanumeric) { None } else { Some(&DEFINITIONS[mark.term]) }
}

/// Returns the English and the translated forms, because names and untranslated captions stay in English.
fn spellings(forms: &'static str, translate: fn(Text) -> String) -> String {
    [forms, "|", &translate(forms.into())].concat().to_ascii_lowercase()
}

/// Returns the places of a form as a whole word. Chinese has no spaces, so there each place counts.
fn uses(said: &str, form: &str) -> Vec<Range<usize>> {
    let continues_word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '=' | '_');
    let is_word = |range: &Range<usize>| {
        !form.is_ascii()
            || !(said[..range.start].ends_with(continues_word) || said[range.end..].starts_with(continues_word))
    };
    said.match_indices(form).map(|(start, _)| start..start + form.len()).filter(is_word).collect()
}

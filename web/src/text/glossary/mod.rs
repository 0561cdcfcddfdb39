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

/// Returns the first use of each term in a caption, for the few most specialized terms that are allowed.
pub fn marks(caption: &str, translate: fn(Text) -> String, is_allowed: &dyn Fn(&Word) -> bool) -> Vec<TermMark> {
    let uses = all_uses(&caption.to_ascii_lowercase(), translate);

    let mut marks = Vec::new();
    for uses_of_term in uses.chunk_by(|a, b| a.term == b.term) {
        // "commit index" is neither "commit" nor "index".
        let whole_uses = uses_of_term.iter().filter(|mark| !overlaps_longer(mark, &uses));
        let Some(first) = whole_uses.min_by_key(|mark| mark.range.start) else { continue };

        if is_allowed(&WORDS[first.term]) {
            marks.push(first.clone());
        }
        if marks.len() == MAX_MARKS {
            break;
        }
    }
    marks
}

/// Returns each use of a term in a lowercase text, grouped by term, with the most specialized term first.
fn all_uses(text: &str, translate: fn(Text) -> String) -> Vec<TermMark> {
    let mut uses = Vec::new();
    for (term, word) in WORDS.iter().enumerate().rev() {
        for form in spellings(word.forms, translate).split('|') {
            uses.extend(find_word(text, form).into_iter().map(|range| TermMark { term, range }));
        }
    }
    uses
}

fn overlaps_longer(mark: &TermMark, others: &[TermMark]) -> bool {
    others.iter().any(|other| {
        let overlaps = other.range.start < mark.range.end && mark.range.start < other.range.end;
        overlaps && other.range.len() > mark.range.len()
    })
}

/// Returns the definition for a query that is only a term, or that asks what one means.
pub fn look_up(query: &str, translate: fn(Text) -> String) -> Option<&'static Definition> {
    let mark = marks(query, translate, &|_| true).into_iter().next()?;

    // Blank out the term and the words of a question. Nothing else may be left.
    let mut rest = query.to_ascii_lowercase();
    rest.replace_range(mark.range, " ");
    // From the end, so that "what's" goes before "what".
    for word in spellings(QUESTION_WORDS, translate).rsplit('|') {
        for range in find_word(&rest, word).into_iter().rev() {
            rest.replace_range(range, " ");
        }
    }

    if rest.contains(char::is_alphanumeric) { None } else { Some(&DEFINITIONS[mark.term]) }
}

/// Returns the English and the translated forms, because names and untranslated captions stay in English.
fn spellings(forms: &'static str, translate: fn(Text) -> String) -> String {
    [forms, "|", &translate(forms.into())].concat().to_ascii_lowercase()
}

/// Returns the byte ranges at which a text has a whole word. Chinese has no spaces, so there each match counts.
fn find_word(text: &str, word: &str) -> Vec<Range<usize>> {
    let continues_word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '=' | '_');

    let mut ranges = Vec::new();
    for (start, _) in text.match_indices(word) {
        let end = start + word.len();
        let is_whole = !text[..start].ends_with(continues_word) && !text[end..].starts_with(continues_word);
        if is_whole || !word.is_ascii() {
            ranges.push(start..end);
        }
    }
    ranges
}

//! The references to the Raft paper and the thesis in a translated text, and their URLs.
//!
//! `§5.3` alone cites the extended paper, and `thesis §4.1` Ongaro's dissertation. In a list such as
//! `thesis §4.2.3, §6.2`, a section belongs to the same work as the one before it.

use std::ops::Range;

/// The page of the paper's PDF on which each section begins.
const SECTION_PAGES: [(&str, u8); 23] = [
    ("1", 1),
    ("2", 1),
    ("3", 2),
    ("4", 3),
    ("5", 3),
    ("5.1", 5),
    ("5.2", 5),
    ("5.3", 6),
    ("5.4", 8),
    ("5.4.1", 8),
    ("5.4.2", 8),
    ("5.4.3", 9),
    ("5.5", 10),
    ("5.6", 10),
    ("6", 10),
    ("7", 11),
    ("8", 13),
    ("9", 13),
    ("9.1", 13),
    ("9.2", 14),
    ("9.3", 15),
    ("10", 15),
    ("11", 16),
];

/// The pages of the paper's figures, from Figure 1 on.
const FIGURE_PAGES: [u8; 16] = [2, 4, 5, 5, 5, 6, 7, 8, 9, 10, 11, 12, 12, 14, 14, 15];

/// The words before the number of a section or a figure, in each language of the page.
const SIGNS: [&str; 3] = ["§", "Figure ", "图 "];

/// The names of the works in each language. The thesis is first, because its Chinese name ends with the paper's.
const NAMES: [(&str, Work); 4] =
    [("thesis", Work::Thesis), ("学位论文", Work::Thesis), ("paper", Work::Paper), ("论文", Work::Paper)];

/// One of the two texts about Raft.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Work {
    /// The extended version of the paper.
    Paper,
    /// Ongaro's dissertation.
    Thesis,
}

impl Work {
    /// Returns the URL of its PDF.
    pub fn url(self) -> &'static str {
        match self {
            Work::Paper => "https://raft.github.io/raft.pdf",
            Work::Thesis => "https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf",
        }
    }

    /// Returns the words that tell a reader which text it is.
    pub fn description(self) -> &'static str {
        match self {
            Work::Paper => "The extended Raft paper",
            Work::Thesis => "Diego Ongaro's thesis",
        }
    }
}

/// A section or a figure that a text cites.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reference {
    /// Its bytes in the text.
    pub range: Range<usize>,
    /// The work that it is in.
    pub work: Work,
    /// Its page in the PDF, which is known only for the paper.
    page: Option<u8>,
}

impl Reference {
    /// Returns the URL that opens it.
    pub fn url(&self) -> String {
        match self.page {
            Some(page) => format!("{}#page={page}", self.work.url()),
            None => self.work.url().into(),
        }
    }
}

/// Returns the references of a text in their order.
pub fn references(text: &str) -> Vec<Reference> {
    let mut found = Vec::new();
    for (start, _) in text.char_indices() {
        if let Some(reference) = reference_at(text, start, found.last()) {
            found.push(reference);
        }
    }
    found
}

fn reference_at(text: &str, start: usize, previous: Option<&Reference>) -> Option<Reference> {
    let (before, rest) = text.split_at(start);
    let sign = SIGNS.into_iter().find(|sign| rest.starts_with(sign))?;
    let number = leading_number(&rest[sign.len()..])?;
    let range = start..start + sign.len() + number.len();

    let stated_work = stated_work(before, previous);
    if stated_work == Some(Work::Thesis) {
        return Some(Reference { range, work: Work::Thesis, page: None });
    }

    if sign != "§" {
        // In the middle of a sentence, "Figure 2" can be a figure of the author's own text.
        let is_citation = stated_work.is_some() || range.len() == text.len();
        let page = *FIGURE_PAGES.get(number.parse::<usize>().ok()?.checked_sub(1)?)?;
        return is_citation.then_some(Reference { range, work: Work::Paper, page: Some(page) });
    }

    if let Some((_, page)) = SECTION_PAGES.iter().find(|(section, _)| *section == number) {
        return Some(Reference { range, work: Work::Paper, page: Some(*page) });
    }

    // The paper has no such section: "The thesis limits the size of a message (§10.2.2)."
    let is_about_thesis = NAMES.iter().any(|(name, work)| *work == Work::Thesis && before.contains(name));
    is_about_thesis.then_some(Reference { range, work: Work::Thesis, page: None })
}

/// Returns the `5.4.2` at the start of a text, without the full stop of its sentence.
fn leading_number(text: &str) -> Option<&str> {
    let length = text.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b'.').count();
    Some(text[..length].trim_end_matches('.')).filter(|number| !number.is_empty())
}

/// Returns the work with whose name, or with whose list of references, the text before a reference ends.
fn stated_work(before: &str, previous: Option<&Reference>) -> Option<Work> {
    if let Some((_, work)) = NAMES.iter().find(|(name, _)| before.trim_end().ends_with(name)) {
        return Some(*work);
    }

    let previous = previous?;
    matches!(before.get(previous.range.end..)?, ", " | "，" | "、").then_some(previous.work)
}

#[cfg(test)]
mod tests {
    use super::Work::{Paper, Thesis};
    use super::*;

    #[track_caller]
    fn check_references(text: &str, expected: &[(&str, Work, Option<u8>)]) {
        let found = references(text).into_iter().map(|Reference { range, work, page }| (&text[range], work, page));
        assert_eq!(found.collect::<Vec<_>>(), expected);
    }

    #[test]
    fn a_reference_leads_to_its_work_in_both_languages() {
        let list = [("§6", Paper, Some(10)), ("§4.2.3", Thesis, None), ("§5.1", Thesis, None)];
        check_references("§6, thesis §4.2.3, §5.1.", &list);
        check_references("论文 §6，学位论文 §4.2.3、§5.1。", &list);
        check_references("(§5.4.2, Figure 8)", &[("§5.4.2", Paper, Some(8)), ("Figure 8", Paper, Some(8))]);
        check_references("Figure 2", &[("Figure 2", Paper, Some(4))]);
        check_references("论文图 3", &[("图 3", Paper, Some(5))]);
        check_references("The thesis has a limit (§10.2.2).", &[("§10.2.2", Thesis, None)]);
    }

    #[test]
    fn other_numbers_are_no_references() {
        for text in ["§", "§.", "§x", "§17.4 of the notes", "See Figure 2 above.", "Figure 0", "Figure 99"] {
            check_references(text, &[]);
        }
    }
}

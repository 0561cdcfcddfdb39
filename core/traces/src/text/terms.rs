//! Finds the term in a line of debug output. It follows a *label* such as `term` or `T`, or else is guessed.
//!
//! Each sign is a word, so `->` has two. A word is *attached* if no space precedes it, as `Term` in `LastLogTerm`.

use raft_core::Term;

use super::acts::{Act, ActKind};
use super::servers::Subject;
use super::words::LineWords;

/// Words between a label and its number.
const SEPARATORS: [&str; 18] =
    [":", "=", "(", "[", "#", "-", ">", "<", "{", "\"", "'", "is", "to", "of", "now", "no", "t", "term"];
const MAX_SEPARATORS: usize = 3;
/// The beginnings of words that turn `Term` into the label of another term than the server's: `LastLogTerm`.
const QUALIFIER_STEMS: [&str; 8] = ["log", "last", "pre", "conflict", "entry", "include", "x", "old"];
const MAX_QUALIFIER_DISTANCE: usize = 3;
/// The maximum number of signs before a term without a label.
const MAX_SIGNS: usize = 2;

impl LineWords<'_> {
    /// Returns the highest term with a label, unless it is 0. The others are earlier terms of the server.
    pub(super) fn term(&self) -> Option<Term> {
        self.highest_labelled_term().filter(|term| *term > 0).map(Term)
    }

    /// Recognises `term 0 starts as follower`.
    pub(super) fn is_follower_in_term_zero(&self) -> bool {
        self.all.iter().any(|word| word.is(&["follower"])) && self.highest_labelled_term() == Some(0)
    }

    /// Returns the number after the new role or after the subject: 5 for `S1 becomes leader (5)` and `[S1][5] votes …`.
    pub(super) fn guess_term(&self, subject: &Subject, act: &Act) -> Option<Term> {
        // A subject that the line does not name comes before the first word.
        let after_subject = self.bare_term(subject.end.unwrap_or(0));
        // In the file of server 2, `elected as leader: 2` can name the server, unless the line does that elsewhere.
        let own_number =
            subject.name.rsplit(|c: char| !c.is_ascii_digit()).next().and_then(|digits| digits.parse().ok());
        let is_own_number = |term: &Term| subject.end.is_none() && own_number == Some(term.0);

        match act.kind {
            ActKind::Votes(_) => after_subject,
            _ => self.bare_term(act.end).filter(|term| !is_own_number(term)).or(after_subject),
        }
    }

    fn bare_term(&self, from: usize) -> Option<Term> {
        let signs = ["_", "]", "[", "(", ":", "|", "-", ","];
        let index = (from..=from + MAX_SIGNS).find(|index| !self.is_at(*index, &signs))?;
        self.get(index)?.small_number().filter(|term| *term > 0).map(Term)
    }

    fn highest_labelled_term(&self) -> Option<u64> {
        let mut highest = None;
        for label in (0..self.all.len()).filter(|index| self.is_term_label(*index)) {
            let mut from = label + 1;
            while let Some((number, end)) = self.value_of_label(from) {
                highest = highest.max(Some(number));

                // Another term follows an arrow: `term 4 -> 5`.
                let has_arrow = self.is_at(end, &["-", "="]) && self.is_at(end + 1, &[">", "-"]);
                if !has_arrow {
                    break;
                }
                from = end + 2;
            }
        }
        highest
    }

    fn is_term_label(&self, index: usize) -> bool {
        let word = &self.all[index];
        if !word.is(&["term", "epoch"]) && word.text != "T" {
            return false;
        }

        let mut before = self.all[..index].iter().rev().take(MAX_QUALIFIER_DISTANCE);
        let is_qualified = word.is_attached && before.any(|word| word.has_stem(&QUALIFIER_STEMS));
        !is_qualified
    }

    /// Returns the number after a label, and the index after it: `: 5`, `=5`, `(5)`, ` 5`, `-5`, `is 5`, and not `=-1`.
    pub(super) fn value_of_label(&self, label_end: usize) -> Option<(u64, usize)> {
        let index = (label_end..=label_end + MAX_SEPARATORS).find(|index| !self.is_at(*index, &SEPARATORS))?;
        let number = self.get(index)?.number()?;
        let is_negative =
            matches!(&self.all[..index], [.., sign, minus] if minus.text == "-" && sign.is(&[":", "=", "("]));
        (!is_negative).then_some((number, index + 1))
    }
}

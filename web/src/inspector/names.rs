//! The names in a sentence of a card, each of which leads to another card.

use raft_core::Position;
use raft_sim_explain::inspect::{Subject, named};
use raft_sim_picture::mentions::mentions;

/// Splits a translated sentence into plain words and names. `entries` are those that the sentence is about.
pub fn split<'s>(sentence: &'s str, entries: &[Position]) -> Vec<(&'s str, Option<Subject>)> {
    let mut pieces = Vec::new();
    let mut previous_end = 0;
    for (range, mention) in mentions(sentence) {
        let Some(subject) = named(&mention, entries) else { continue };
        pieces.push((&sentence[previous_end..range.start], None));
        previous_end = range.end;
        pieces.push((&sentence[range], Some(subject)));
    }

    pieces.push((&sentence[previous_end..], None));
    pieces.retain(|(words, _)| !words.is_empty());
    pieces
}

#[cfg(test)]
mod tests {
    use raft_core::{Index, ServerId, Term};

    use super::*;

    #[test]
    fn an_entry_is_a_name_only_if_its_term_is_known() {
        let entry = Position { term: Term(2), index: Index(3) };
        let expected = [
            ("S1", Some(Subject::Server(ServerId(1)))),
            (" has ", None),
            ("entry 3", Some(Subject::Entry(entry))),
            (", but no entry 4.", None),
        ];
        assert_eq!(split("S1 has entry 3, but no entry 4.", &[entry]), expected);
    }
}

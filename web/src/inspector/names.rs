//! The names in a sentence of a card, each of which leads to another card.
//!
//! They are found in the translated sentence while it still says `S1`, and only then do servers get their own names. A
//! user's value can read `S1` or `3@2` too, so it is *masked* during the search.

use raft_core::Position;
use raft_sim_explain::inspect::{Subject, named};
use raft_sim_picture::mentions::mentions;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::{Form, Text};

/// The character before each digit of a masked text. No name matches across it.
const MASK: char = '\0';

/// Translates a sentence, and splits it into plain words and names. `entries` are those that the sentence is about.
pub fn split(
    sentence: &Text,
    entries: &[Position],
    labels: &Labels,
    translate: fn(Text) -> String,
) -> Vec<(String, Option<Subject>)> {
    let mask = |part: &Text| has_false_name(part, entries).then(|| masked(&translate(part.clone())));
    let sentence = translate(sentence.replacing(&mask));
    let plain = |words: &str| (words.replace(MASK, ""), None);

    let mut pieces = Vec::new();
    let mut previous_end = 0;
    for (range, mention) in mentions(&sentence) {
        let Some(subject) = named(&mention, entries) else { continue };
        pieces.push(plain(&sentence[previous_end..range.start]));
        previous_end = range.end;

        let name = match subject {
            Subject::Server(id) => labels.name(id),
            _ => sentence[range].to_owned(),
        };
        pieces.push((name, Some(subject)));
    }

    pieces.push(plain(&sentence[previous_end..]));
    pieces.retain(|(words, _)| !words.is_empty());
    pieces
}

/// Returns true for a value, a command or an author's words in which something looks like a name.
fn has_false_name(part: &Text, entries: &[Position]) -> bool {
    let is_list_of_ids = part.chars().all(|letter| letter.is_ascii_digit() || "SC ,–|".contains(letter));
    let is_quoted = part.is_literal() || (matches!(part.form(), Form::Verbatim | Form::Words) && !is_list_of_ids);
    is_quoted && mentions(part).iter().any(|(_, mention)| named(mention, entries).is_some())
}

fn masked(words: &str) -> Text {
    let mut masked = String::new();
    for letter in words.chars() {
        if letter.is_ascii_digit() {
            masked.push(MASK);
        }
        masked.push(letter);
    }
    Text::verbatim(masked)
}

#[cfg(test)]
mod tests {
    use raft_core::{Index, ServerId, Term};
    use raft_sim_scenario::text;

    use super::*;

    const ENTRY: Position = Position { term: Term(2), index: Index(3) };

    #[track_caller]
    fn check_pieces(sentence: Text, expected: &[(&str, Option<Subject>)]) {
        let mut labels = Labels::default();
        labels.set_name(ServerId(2), "Oslo").expect("a name");
        labels.set_name(ServerId(3), "S2").expect("a name");

        let pieces = split(&sentence, &[ENTRY], &labels, String::from);
        assert_eq!(pieces.iter().map(|(words, subject)| (words.as_str(), *subject)).collect::<Vec<_>>(), expected);
    }

    fn server(id: u32) -> Option<Subject> {
        Some(Subject::Server(ServerId(id)))
    }

    #[test]
    fn an_entry_is_a_name_only_if_its_term_is_known() {
        check_pieces(
            text!("{server} has entry {index}, but no entry 4.", server = ServerId(1), index = ENTRY.index),
            &[
                ("S1", server(1)),
                (" has ", None),
                ("entry 3", Some(Subject::Entry(ENTRY))),
                (", but no entry 4.", None),
            ],
        );
    }

    #[test]
    fn an_own_name_leads_to_its_server() {
        check_pieces(
            Text::list([ServerId(2), ServerId(3)]),
            &[("Oslo", server(2)), (" and ", None), ("S2", server(3))],
        );
    }

    #[test]
    fn a_value_is_no_name() {
        for value in [Text::literal("3@2"), Text::literal("S2"), Text::literal("Oslo"), Text::verbatim("cas x S2 3@2")]
        {
            check_pieces(text!("It is {value}.", value = &value), &[(&format!("It is {value}."), None)]);
        }
    }
}

//! The boxes with which an author chooses the words of `show`. One box stands for the words that belong together.

use raft_sim_scenario::document::PICTURE_PARTS;

/// A box.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PartBox {
    /// Its label.
    pub name: &'static str,
    /// Its words, the main one first.
    words: &'static [&'static str],
}

/// All boxes, in the order in which a text would introduce their parts.
pub const BOXES: [PartBox; 9] = [
    PartBox { name: "Roles", words: &["roles"] },
    PartBox { name: "Logs", words: &["logs"] },
    PartBox { name: "Copies on their way", words: &["copies"] },
    PartBox { name: "Disks", words: &["durability", "disks"] },
    PartBox { name: "Timers and heartbeats", words: &["timers"] },
    PartBox { name: "Counts and majorities", words: &["counts", "majorities"] },
    PartBox { name: "Terms and votes", words: &["terms", "entry-terms", "votes"] },
    PartBox { name: "The paper's words", words: &["commits", "names"] },
    PartBox { name: "Violations", words: &["violations"] },
];

/// The words of a `show` line; `None` without one.
type Show = Option<Vec<&'static str>>;

impl PartBox {
    /// Returns true if it is ticked for a story. Without `show`, the picture has everything that the run uses.
    pub fn is_ticked(self, show: &Show) -> bool {
        self.words.iter().any(|word| spelled_out(show).contains(word))
    }

    /// Returns the words after a click on it. Words that no box has stay.
    pub fn toggled(self, show: &Show) -> Vec<&'static str> {
        let mut words = spelled_out(show);
        words.retain(|word| !self.words.contains(word));
        if !self.is_ticked(show) {
            words.extend(self.words);
        }
        // Mechanisms alone would bring back all parts.
        if !words.iter().any(|word| PICTURE_PARTS.contains(word)) {
            words.clear();
        }
        words
    }
}

/// Returns the words that a story's picture follows, with the parts that its text only implies.
fn spelled_out(show: &Show) -> Vec<&'static str> {
    match show {
        None => BOXES.iter().flat_map(|part| part.words).copied().collect(),
        Some(words) if words.is_empty() || words.iter().any(|word| PICTURE_PARTS.contains(word)) => words.clone(),
        Some(mechanisms) => PICTURE_PARTS.iter().filter(|word| **word != "disks").chain(mechanisms).copied().collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_click_changes_one_box_and_keeps_the_words_that_have_none() {
        let mut show = Some(vec!["leases"]);
        for part in BOXES.into_iter().skip(1).chain(BOXES.into_iter().rev()) {
            let expected = BOXES.map(|other| other.is_ticked(&show) != (other == part));
            show = Some(part.toggled(&show));
            assert_eq!(BOXES.map(|other| other.is_ticked(&show)), expected, "{part:?}");
        }
        assert!(show.is_some_and(|words| words.contains(&"leases")));
    }

    #[test]
    fn the_first_click_takes_away_only_its_part() {
        let words = BOXES[6].toggled(&None).join(" ");
        assert_eq!(words, "roles logs copies durability disks timers counts majorities commits names violations");
    }
}

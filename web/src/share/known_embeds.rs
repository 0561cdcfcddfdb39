//! The ids of a story's inline embeds. Links in an author's text name them, so they must survive each correction.
//!
//! The browser stores a line for each *key*, followed by the ids: `run-3f2a raft-split-vote-3f2 raft-second`. A story
//! has up to two keys. That of its saved version survives any edit in the page. That of its run without the texts also
//! finds a story that comes back as a link or a file, with other captions or another title.

use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format, text};

use crate::text::common;

/// The start of each id that the script for code blocks accepts.
const PREFIX: &str = "raft-";

const MAX_WORDS_IN_ID: usize = 3;
const MAX_ID_LENGTH: usize = 60;

/// The number of stored lines, which is enough for 500 stories.
const MAX_LINES: usize = 1_000;

/// The names under which the browser remembers the ids of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryKeys {
    saved_story: Option<String>,
    run_digest: u64,
}

impl StoryKeys {
    /// Returns the keys of a story. `saved_story` is the id of its saved version.
    pub fn of(scenario: &Scenario, saved_story: Option<String>) -> StoryKeys {
        let mut run = Scenario { title: String::new(), about: Vec::new(), ..scenario.clone() };
        for step in &mut run.steps {
            step.actions.retain(|action| !action.is_remark());
        }
        StoryKeys { saved_story, run_digest: Digest::of(&format(&run)) }
    }

    /// Returns the keys, the more certain one first.
    fn names(&self) -> Vec<String> {
        let saved = self.saved_story.iter().map(|id| format!("saved-{id}"));
        saved.chain([format!("run-{:x}", self.run_digest)]).collect()
    }

    /// Returns the story's ids from the stored text, or else a new one such as `raft-split-vote-3f2`.
    pub fn ids(&self, stored: &str, title: &str) -> Vec<String> {
        for name in self.names() {
            let line = stored.lines().find_map(|line| line.strip_prefix(&name)?.strip_prefix(' '));
            let ids = Vec::from_iter(line.unwrap_or_default().split(' ').filter(|id| is_valid(id)).map(String::from));
            if !ids.is_empty() {
                return ids;
            }
        }
        vec![self.propose(title)]
    }

    /// The digits tell stories apart whose titles begin alike, or have no Latin letters.
    fn propose(&self, title: &str) -> String {
        let title = title.to_ascii_lowercase();
        let words = title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        let mut name: String = words.take(MAX_WORDS_IN_ID).flat_map(|word| [word, "-"]).collect();
        name.truncate(MAX_ID_LENGTH / 2);
        format!("{PREFIX}{name}{:03x}", self.run_digest % 0x1000)
    }

    /// Returns the stored text with these ids for the story. The least recently shared stories give way.
    pub fn remember(&self, stored: &str, ids: &[String]) -> String {
        let names = self.names();
        let own = names.iter().map(|name| format!("{name} {}", ids.join(" ")));
        let is_own = |line: &str| line.split(' ').next().is_some_and(|key| names.iter().any(|name| name == key));
        let others = stored.lines().filter(|line| !is_own(line)).map(String::from);
        Vec::from_iter(own.chain(others).take(MAX_LINES)).join("\n")
    }
}

/// Returns an id for a further embed of the story, such as `raft-split-2`.
pub fn further_id(ids: &[String]) -> String {
    let first = ids.first().map_or(PREFIX, String::as_str);
    let stem = &first[..first.len().min(MAX_ID_LENGTH - "-99".len())];
    (2..).map(|number| format!("{stem}-{number}")).find(|id| !ids.contains(id)).unwrap_or_default()
}

/// Returns true for an id that needs no escapes in HTML, a URL or a selector.
fn is_valid(id: &str) -> bool {
    id.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && id.len() <= MAX_ID_LENGTH
        && id.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter))
}

/// Returns the error in a typed id. `others` are the ids of the story's other embeds.
pub fn error_in(typed: &str, others: &[String]) -> Option<Text> {
    let id = Text::verbatim(common::cut(typed, MAX_ID_LENGTH));
    if !is_valid(typed) {
        Some(text!(
            "“{id}” is not an id. Start with a letter, and use at most {most} letters, digits and hyphens, as in raft-split.",
            id,
            most = MAX_ID_LENGTH
        ))
    } else if others.iter().any(|other| other == typed) {
        Some(text!("Another embed of this story has the id “{id}”. Choose a different one.", id))
    } else {
        None
    }
}

/// Returns the error in an id that a code block cannot have.
pub fn error_in_block(id: &str) -> Option<Text> {
    let has_prefix = id.strip_prefix(PREFIX).is_some_and(|rest| !rest.is_empty());
    (!has_prefix).then(|| text!("The id of a code block must start with “raft-”, as in raft-split."))
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    fn keys(title: &str, steps: &str, saved_story: Option<&str>) -> StoryKeys {
        let scenario = parse(&format!("raft 1\ntitle {title}\n{steps}")).expect("a scenario").scenario;
        StoryKeys::of(&scenario, saved_story.map(String::from))
    }

    #[test]
    fn an_id_survives_new_texts_and_in_a_saved_story_also_new_actions() {
        let first = keys("A crsh", "at 1s crash S1\nstop It crshes.", Some("a"));
        let ids = first.ids("", "A crsh");
        assert!(ids[0].starts_with("raft-a-crsh-"), "{ids:?}");
        let stored = first.remember("", &ids);

        let corrected = "at 1s crash S1\nstop It crashes.";
        for (steps, saved_story, is_same) in [
            (corrected, Some("a"), true),
            (corrected, None, true),
            (corrected, Some("copy"), true),
            ("at 1s crash S2\nstop It crashes.", Some("a"), true),
            ("at 1s crash S2\nstop It crashes.", Some("b"), false),
        ] {
            let found = keys("A crash", steps, saved_story).ids(&stored, "A crash");
            assert_eq!(found == ids, is_same, "{steps} {saved_story:?}");
        }
    }

    #[test]
    fn a_story_has_one_line_for_each_key_and_the_oldest_lines_give_way() {
        let story = keys("A", "at 1s stop One.", Some("a"));
        let full = Vec::from_iter((0..MAX_LINES).map(|n| format!("run-{n} id{n}"))).join("\n");
        let stored = story.remember(&story.remember(&full, &["old".into()]), &["new".into(), "new-2".into()]);

        assert_eq!(story.ids(&stored, "A"), ["new", "new-2"]);
        assert_eq!(stored.lines().count(), MAX_LINES);
        assert!(stored.contains("\nrun-0 id0\n") && !stored.contains("old"));
    }

    #[test]
    fn each_proposed_id_suits_a_code_block() {
        let story = keys("A", "at 1s stop One.", None);
        for title in ["Figure 8: \"why\" it fails", "选举", &"long".repeat(40)] {
            let mut ids = story.ids("", title);
            for _ in 0..12 {
                let id = further_id(&ids);
                assert_eq!(error_in(&id, &ids), None);
                ids.push(id);
            }
            assert!(ids.iter().all(|id| is_valid(id) && error_in_block(id).is_none()), "{ids:?}");
        }
    }

    #[test]
    fn an_id_that_would_break_its_snippet_is_refused() {
        for typed in ["", "two words", "a\"b", "8", "选举", &"a".repeat(61), "taken"] {
            assert!(error_in(typed, &["taken".into()]).is_some(), "{typed}");
        }
        assert!(error_in("split", &[]).is_none() && error_in_block("split").is_some());
    }
}

//! The keys under which the browser remembers the inline embeds of a story. Links in the author's text name their ids,
//! so a story must find its embeds again after each correction.
//!
//! The browser stores a line for each key, followed by the embeds: `run-3f2a raft-split,1,logs raft-split-2,4,dark`.
//! A story has up to three keys, the most certain one first:
//!
//! 1. `saved-…`, of its saved version, survives any edit in the page.
//! 2. `run-…`, of its run without the texts, finds a story that comes back as a link or a file with other words.
//! 3. `title-…` also finds it with other stops or actions.

use raft_sim_scenario::Scenario;
use raft_sim_scenario::hasher::Digest;

use crate::state::scenarios::is_default_title;

/// The name under which the browser stores the lines.
pub const EMBEDS: &str = "embeds";

/// The number of stored lines, which is enough for 500 stories.
pub const MAX_LINES: usize = 1_500;

/// The keys of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryKeys {
    names: Vec<String>,
    /// The digest of its run without the texts and the labels.
    pub run_digest: u64,
}

impl StoryKeys {
    /// Returns the keys of a story. `saved_story` is the id of its saved version.
    pub fn of(scenario: &Scenario, saved_story: Option<&str>) -> StoryKeys {
        let run_digest = Digest::of(&scenario.text_without_words());

        let mut names = Vec::from_iter(saved_story.map(saved_key));
        names.push(format!("run-{run_digest:x}"));
        if !scenario.title.is_empty() && !is_default_title(&scenario.title) {
            names.push(format!("title-{:x}", Digest::of(&scenario.title)));
        }
        StoryKeys { names, run_digest }
    }

    /// Returns the story's line from the stored text, without its key.
    pub fn line<'s>(&self, stored: &'s str) -> Option<&'s str> {
        self.names.iter().find_map(|name| stored.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')))
    }

    /// Returns the stored text with this line for the story. The least recently shared stories give way.
    pub fn with_line(&self, stored: &str, line: &str) -> String {
        with_lines(stored, &self.names, line)
    }

    /// Returns the stored text in which a saved copy of the story has its embeds too; `None` if it has none.
    pub fn passed_on(&self, stored: &str, saved_copy: &str) -> Option<String> {
        Some(with_lines(stored, &[saved_key(saved_copy)], self.line(stored)?))
    }
}

fn saved_key(id: &str) -> String {
    format!("saved-{id}")
}

fn with_lines(stored: &str, keys: &[String], line: &str) -> String {
    let own = keys.iter().map(|key| format!("{key} {line}"));
    let is_own = |line: &str| line.split(' ').next().is_some_and(|first| keys.iter().any(|key| key == first));
    let others = stored.lines().filter(|line| !is_own(line)).map(String::from);
    Vec::from_iter(own.chain(others).take(MAX_LINES)).join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_pointers_change_no_key() {
        let keys = |text: &str| StoryKeys::of(&raft_sim_scenario::parse(text).expect("a scenario").scenario, None);
        assert_eq!(keys("raft 1\ndrawn\nname S1 Ann\nat 1s stop Look.\npoint S1"), keys("raft 1\nat 1s stop Look."));
    }
}

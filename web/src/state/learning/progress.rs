//! The user's progress in the scenarios of the library. The browser stores it. If the browser refuses, it lasts as
//! long as the page.

use raft_core::compact::SortedSet;
use raft_sim_scenario::{Action, Scenario};

use super::course::Course;
use super::lesson_files;
use crate::host::storage;
use crate::state::scenarios;

/// The actions that the user has tried.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tried {
    /// Crashed a leader.
    pub crash: bool,
    /// Wrote something.
    pub write: bool,
    /// Cut links.
    pub wall: bool,
    /// Went back in time.
    pub back: bool,
    /// Opened a lesson.
    pub course: bool,
}

impl Tried {
    /// Notes the actions of a run that is opened again.
    pub fn recall(&mut self, scenario: &Scenario) {
        let has = |is_wanted: fn(&Action) -> bool| scenario.actions().any(is_wanted);
        self.crash = has(|action| matches!(action, Action::Crash(_)));
        self.write = has(|action| matches!(action, Action::Request { .. }));
        self.wall = has(|action| matches!(action, Action::Partition(_) | Action::Isolate(_) | Action::Cut { .. }));
    }

    /// Returns true after the first action on the run.
    pub fn any(self) -> bool {
        self.crash || self.write || self.wall || self.back
    }
}

/// The prefix of a story whose plain name stands for a chapter.
const STORY_PREFIX: &str = "story:";

/// Returns the name under which a scenario of the library is completed, so that reading it completes no chapter.
pub fn story_key(name: &str) -> String {
    if Course::first().number(name).is_some() { [STORY_PREFIX, name].concat() } else { name.to_owned() }
}

/// The completed scenarios of the library. They are stored as names with spaces between them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Done(SortedSet<String>);

impl Done {
    /// Reads stored names, and omits names that neither the library nor the course contains.
    pub fn read(stored: &str) -> Done {
        let is_known = |name: &&str| {
            scenarios::name(name.strip_prefix(STORY_PREFIX).unwrap_or(name)).is_some() || lesson_files::exists(name)
        };
        Done(stored.split_whitespace().filter(is_known).map(String::from).collect())
    }

    /// Returns the stored form.
    pub fn write(&self) -> String {
        self.0.iter().map(String::as_str).collect::<Vec<_>>().join(" ")
    }

    /// Returns true if this scenario is completed.
    pub fn has(&self, name: &str) -> bool {
        self.0.contains(name)
    }

    /// Returns true if this story is completed. Releases up to 0.1.5 stored each story under its plain name.
    pub fn has_story(&self, name: &str) -> bool {
        self.has(name) || self.has(&[STORY_PREFIX, name].concat())
    }

    /// Adds the progress of another browser. Returns true if any of it is new.
    pub fn join(&mut self, other: &Done) -> bool {
        let before = self.0.len();
        self.0.extend(other.0.iter().cloned());
        self.0.len() > before
    }
}

/// The name under which the browser stores the completed scenarios.
const STORAGE_KEY: &str = "done";

/// Returns the scenarios that are completed in any tab.
pub fn done() -> Done {
    Done::read(&storage::read(STORAGE_KEY).text)
}

/// Adds the progress in a file. Returns true if any of it is new.
pub fn import(other: &Done) -> bool {
    let is_new = done().join(other);
    if is_new {
        let other = other.clone();
        // Unknown names stay: another tab can have a later version of the library.
        storage::change(STORAGE_KEY, move |stored| {
            let mut all = other.clone();
            all.0.extend(stored.split_whitespace().map(String::from));
            all.write()
        });
    }
    is_new
}

/// Adds a completed scenario.
pub fn add(name: &str) {
    import(&Done(SortedSet::from_iter([name.to_owned()])));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_story_completes_no_chapter_and_no_extra() {
        let stories = ["first-election", "split-vote", "pre-vote"];
        let done = Done::read(&stories.map(story_key).join(" "));
        assert!(stories.iter().all(|name| done.has_story(name)));
        assert!(!Course::first().chapters.iter().any(|chapter| chapter.is_done(&done)));
    }
}

//! The doors of the library, and what is behind each. Plain data; `library_view` shows it.

use raft_library::catalogue::{ABOUT, Entry, Kind};
use raft_sim_engine::share_link::route::Overlay;

use super::library_text as words;

/// The topics of real clusters, and their problems.
const PROBLEMS: [&str; 2] = ["Running a cluster", "Network faults"];

/// A part of the library.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Door {
    /// The courses, frequent questions, and scenarios by topic.
    #[default]
    Learn,
    /// The levels of the game, the exercises, and the scenarios without one rule of Raft.
    Play,
    /// Scenarios with problems of real clusters.
    Problems,
}

impl Door {
    /// All doors, in their order.
    pub const ALL: [Door; 3] = [Door::Learn, Door::Play, Door::Problems];

    /// Returns the door of a scenario.
    pub fn of(entry: &Entry) -> Door {
        match entry.kind {
            Kind::Exercise | Kind::Broken => Door::Play,
            Kind::Shown if PROBLEMS.contains(&entry.topic) => Door::Problems,
            Kind::Shown => Door::Learn,
        }
    }

    /// Returns the door of the questions about a scenario: those of operators are problems of real clusters.
    pub fn of_questions(entry: &Entry) -> Door {
        if entry.topic == PROBLEMS[0] { Door::Problems } else { Door::Learn }
    }

    /// Returns the door that a route opens.
    pub fn of_overlay(overlay: &Overlay) -> Door {
        match overlay {
            Overlay::Map | Overlay::Solved(_) => Door::Play,
            Overlay::Problems => Door::Problems,
            _ => Door::Learn,
        }
    }

    /// Returns its part of a route.
    pub fn overlay(self) -> Overlay {
        match self {
            Door::Learn => Overlay::Library,
            Door::Play => Overlay::Map,
            Door::Problems => Overlay::Problems,
        }
    }

    /// Returns its name and what is behind it.
    pub fn words(self) -> (&'static str, &'static str) {
        match self {
            Door::Learn => words::LEARN,
            Door::Play => words::PLAY,
            Door::Problems => words::PROBLEMS,
        }
    }

    /// Returns its topics in the order of a course, each with its scenarios.
    pub fn topics(self, all: &[Entry]) -> Vec<(&'static str, Vec<&Entry>)> {
        let of = |topic: &&'static str| -> Vec<&Entry> {
            all.iter().filter(|entry| entry.topic == *topic && Door::of(entry) == self).collect()
        };
        let topics = ABOUT.iter().map(|topic| (*topic, of(topic)));
        topics.filter(|(_, entries)| !entries.is_empty()).collect()
    }
}

#[cfg(test)]
mod tests {
    use raft_library::catalogue::entries;

    use super::*;

    #[test]
    fn each_scenario_is_behind_one_door() {
        let all = entries();
        let behind: Vec<&str> = Door::ALL
            .iter()
            .flat_map(|door| door.topics(&all))
            .flat_map(|(_, entries)| entries)
            .map(|entry| entry.shipped.name)
            .collect();
        assert_eq!(behind.len(), all.len());
        assert!(all.iter().all(|entry| behind.contains(&entry.shipped.name)));
        let problems: Vec<&str> = Door::Problems.topics(&all).into_iter().map(|(topic, _)| topic).collect();
        assert_eq!(problems, ["Network faults", "Running a cluster"]);
    }
}

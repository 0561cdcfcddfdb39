//! The stories by topic, each with its key stop and its related items, from `core/library/stories.txt`.
//!
//! The page runs this code at the end of every story. It uses no table with the texts of scenarios, so that the page
//! need not download them.

use raft_sim_scenario::Scenario;

use crate::recognition::{has_library_captions, name_by_title};
use crate::{catalogue, scenarios};

const TABLE: &str = include_str!("../stories.txt");

/// A topic of the library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Topic {
    /// Its name in `#library=NAME`.
    pub name: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// The question that its stories answer.
    pub about: &'static str,
}

/// The topic with the problems of real clusters.
pub const OPERATION: Topic = Topic {
    name: "running-a-cluster",
    title: catalogue::OPERATION,
    about: "What goes wrong in production, and what fixes it?",
};

/// The topics, in the order of a course.
pub const TOPICS: [Topic; 11] = [
    Topic { name: "elections", title: catalogue::VOTES, about: "Who becomes the leader, and when? §5.2, §5.4.1" },
    Topic { name: "log-consistency", title: catalogue::LOGS, about: "How do different logs become equal? §5.3" },
    Topic { name: "commitment", title: catalogue::COMMIT, about: "When is an entry safe for good? §5.3, §5.4" },
    Topic { name: "network-faults", title: catalogue::NETWORK, about: "Which failures does a cluster survive?" },
    Topic { name: "clients-and-reads", title: catalogue::CLIENTS, about: "What can a client rely on? §8" },
    Topic { name: "persistence", title: catalogue::DISK, about: "What must be on disk, and when?" },
    Topic { name: "snapshots", title: catalogue::SNAPSHOTS, about: "What replaces the old entries of a log? §7" },
    Topic { name: "membership-changes", title: catalogue::MEMBERS, about: "How do servers join and leave safely? §6" },
    Topic { name: "replication-modes", title: catalogue::PACE, about: "How fast can a leader send its entries?" },
    OPERATION,
    Topic { name: "raft-and-paxos", title: catalogue::PAXOS, about: "Where do the two protocols differ?" },
];

impl Topic {
    /// Returns the topic of a story or an exercise.
    pub fn of(scenario: &str) -> Option<Topic> {
        let (title, _) = catalogue::topic_and_sections(scenario)?;
        TOPICS.into_iter().find(|topic| topic.title == title)
    }

    /// Returns its stories in their order.
    pub fn stories(self) -> impl Iterator<Item = Story> {
        all().filter(move |story| Topic::of(story.name) == Some(self))
    }

    /// Returns the related items of all its stories, each once.
    pub fn related(self, kind: Related) -> Vec<&'static str> {
        let mut names = Vec::new();
        for name in self.stories().flat_map(|story| story.related(kind)) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }
}

/// A story of the library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Story {
    /// Its name in `#demo=NAME`.
    pub name: &'static str,
    /// The stop that makes its point, from 1.
    pub key_stop: usize,
    /// Its line of the table.
    line: &'static str,
}

/// A kind of related item.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Related {
    /// The story whose rule this one breaks.
    Breaks,
    /// A chapter of the course.
    Lesson,
    /// A level of the game.
    Level,
    /// An exercise, or a rule to write.
    Exercise,
}

/// The way in which a counterpart differs from its story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counterpart {
    /// It breaks a rule that the story shows.
    WithoutRule,
    /// It keeps the rule that the story breaks.
    WithRule,
    /// It repairs the story's fault.
    WithFix,
    /// It has the fault that the story repairs.
    WithoutFix,
}

impl Story {
    /// Returns the story with this name.
    pub fn find(name: &str) -> Option<Story> {
        all().find(|story| story.name == name)
    }

    /// Returns the story whose title and captions a scenario has. A share link contains the text, and not the name.
    pub fn told_by(scenario: &Scenario) -> Option<Story> {
        if has_library_captions(scenario) { Story::find(name_by_title(scenario)?) } else { None }
    }

    /// Returns the names of its related items of one kind, the closest first.
    pub fn related(self, kind: Related) -> impl Iterator<Item = &'static str> {
        let prefix = match kind {
            Related::Breaks => "breaks=",
            Related::Lesson => "lesson=",
            Related::Level => "level=",
            Related::Exercise => "exercise=",
        };
        self.line.split(' ').filter_map(move |item| item.strip_prefix(prefix))
    }

    /// Returns true if its introduction describes the logs with which it begins.
    pub(crate) fn introduces_logs(self) -> bool {
        self.line.split(' ').any(|item| item == "cover=logs")
    }

    /// Returns true if the page opens it with the diagram of the roles.
    pub fn is_about_roles(self) -> bool {
        self.line.split(' ').any(|item| item == "view=roles")
    }

    /// Returns the kind and the name of the story to compare this one with. Of several bugs, that is the first one.
    pub fn counterpart(self) -> Option<(Counterpart, &'static str)> {
        let bug = all().find(|other| other.related(Related::Breaks).any(|name| name == self.name));
        let candidates = [
            (Counterpart::WithRule, self.related(Related::Breaks).next()),
            (Counterpart::WithFix, scenarios::fix_name(self.name)),
            (Counterpart::WithoutFix, self.name.strip_suffix("-fixed").and_then(scenarios::name)),
            (Counterpart::WithoutRule, bug.map(|bug| bug.name)),
        ];
        candidates.into_iter().find_map(|(kind, name)| Some((kind, name?)))
    }
}

/// Returns all stories in the order of the library.
pub fn all() -> impl Iterator<Item = Story> {
    // A line has the name, the key stop and the related items: `split-vote 4 lesson=split-vote exercise=even-votes`.
    TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let mut words = line.split(' ');
        Some(Story { name: words.next()?, key_stop: words.next()?.parse().ok()?, line })
    })
}

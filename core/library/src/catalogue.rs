//! The catalogue: each shipped scenario with its title, its topic and the sections of the paper that it shows.

use raft_core::compact;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::{self as scenario, Action, Scenario};

use crate::rule_topics::TOPICS;
use crate::scenarios;
use crate::scenarios::Shipped;
use crate::symptoms::symptoms;

/// The kind of a scenario.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A scenario with all rules of Raft.
    Shown,
    /// An exercise.
    Exercise,
    /// A scenario without one rule of Raft.
    Broken,
}

/// A scenario in the list of the library.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The scenario file.
    pub shipped: &'static Shipped,
    /// Its kind.
    pub kind: Kind,
    /// Its title.
    pub title: String,
    /// The first paragraph of its description.
    pub about: String,
    /// Its topic.
    pub topic: &'static str,
    /// The sections of the paper or the dissertation.
    pub sections: Vec<&'static str>,
    /// The number of questions.
    pub questions: usize,
    /// All of its texts: the title, the description, then the notes and questions.
    pub texts: Vec<String>,
    /// The words with which people look for it.
    pub symptoms: Vec<&'static str>,
}

// `rule_topics.rs` repeats some of these titles, and must spell them in the same way.
pub(crate) const VOTES: &str = "Elections";
pub(crate) const LOGS: &str = "Log consistency";
pub(crate) const COMMIT: &str = "Commitment";
pub(crate) const DISK: &str = "Persistence";
pub(crate) const MEMBERS: &str = "Membership changes";
pub(crate) const SNAPSHOTS: &str = "Snapshots";
pub(crate) const CLIENTS: &str = "Clients and reads";
pub(crate) const NETWORK: &str = "Network faults";
pub(crate) const PACE: &str = "Replication modes";
pub(crate) const OPERATION: &str = "Running a cluster";
pub(crate) const PAXOS: &str = "Raft and Paxos";

/// The topics, in the order of a course.
pub const ABOUT: [&str; 11] = [VOTES, LOGS, COMMIT, NETWORK, CLIENTS, DISK, SNAPSHOTS, MEMBERS, PACE, OPERATION, PAXOS];

/// The topic and sections of each scenario and exercise. Those of bugs come from the table of bugs.
const ROWS: &[(&str, &str, &str)] = &[
    ("terms", VOTES, "§5.1"),
    ("first-election", VOTES, "§5.2"),
    ("three-roles", VOTES, "§5.1, §5.2, Figure 4"),
    ("leader-crash", VOTES, "§5.2, §5.3"),
    ("split-vote", VOTES, "§5.2"),
    ("repeated-split", VOTES, "§5.2, §9.3"),
    ("timer-reset", VOTES, "§5.2, Figure 2"),
    ("three-of-five-dead", NETWORK, "§5.2, §5.3"),
    ("write-and-commit", COMMIT, "§5.3"),
    ("committed-and-nobody-knows", COMMIT, "§5.4.1, §5.4.2, §8"),
    ("minority-leader-and-heal", NETWORK, "§5.1, §5.3"),
    ("longer-log", VOTES, "§5.4.1"),
    ("figure-6", LOGS, "§5.3, Figure 6"),
    ("figure-7", LOGS, "§5.3, Figure 7"),
    ("figure-8", COMMIT, "§5.4.2, Figure 8"),
    ("committed-survives", COMMIT, "§5.4.3, Figure 9"),
    ("deposed-leader-commits", COMMIT, "§5.4.1, §5.4.3"),
    ("delayed-append", LOGS, "§5.1, §5.3, Figure 2"),
    ("heartbeat-checks-the-log", LOGS, "§5.3, Figure 2"),
    ("first-entry", LOGS, "§5.3, Figure 2"),
    ("disruptive-server", VOTES, "§6, thesis §4.2.3"),
    ("removed-server", MEMBERS, "§6, thesis §4.2.3"),
    ("pre-vote", VOTES, "thesis §9.6"),
    ("pre-vote-alone", NETWORK, "thesis §6.2, thesis §9.6"),
    ("check-quorum", NETWORK, "thesis §6.2"),
    ("one-way-link", NETWORK, "thesis §6.2"),
    ("quorum-loss", NETWORK, "§5.2"),
    ("constrained-election", NETWORK, "§5.4.1"),
    ("chained", NETWORK, "§5.2, thesis §6.2, thesis §9.6"),
    ("two-servers", NETWORK, "§5.2"),
    ("cluster-of-one", NETWORK, "§5.2, §5.3"),
    ("even-sizes", NETWORK, "§5.2"),
    ("three-by-three", NETWORK, "§5.2"),
    ("transfer", VOTES, "thesis §3.10"),
    ("transfer-lagging", VOTES, "thesis §3.10"),
    ("pipelining", PACE, "thesis §10.2.2"),
    ("slow-follower", PACE, "§5.3, thesis §10.2.2"),
    ("streaming-heartbeats", PACE, "§5.3"),
    ("streaming-stuck", PACE, "§5.3"),
    ("snapshot-laggard", SNAPSHOTS, "§7"),
    ("snapshot-race", SNAPSHOTS, "§7"),
    ("snapshot-chunks", SNAPSHOTS, "§7"),
    ("joint-consensus", MEMBERS, "§6"),
    ("joint-crash", MEMBERS, "§6"),
    ("two-changes-at-once", MEMBERS, "thesis §4.1"),
    ("leader-leaves", MEMBERS, "§6, thesis §4.2.2"),
    ("learner-promotion", MEMBERS, "§6, thesis §4.2.1"),
    ("single-server-2015-fixed", MEMBERS, "thesis §4.1"),
    ("slow-disk", DISK, "§5.6, thesis §10.2.1"),
    ("power-cut", DISK, "§5.4.2, §8, Figure 2"),
    ("lost-vote", DISK, "§5.1, §5.2"),
    ("lost-suffix", DISK, "§5.1, §5.3"),
    ("wiped-disk", DISK, "§5.1"),
    ("stale-read", CLIENTS, "§8, thesis §6.4"),
    ("read-index", CLIENTS, "§8, thesis §6.4"),
    ("find-the-leader", CLIENTS, "§8"),
    ("duplicate-request", CLIENTS, "§8, thesis §6.3"),
    ("unknown-outcome", CLIENTS, "§8"),
    ("lease-clock-skew", CLIENTS, "§8, thesis §6.4.1"),
    ("transfer-lease", CLIENTS, "thesis §3.10, thesis §6.4.1"),
    ("slow-disk-leader", OPERATION, "§5.2, §5.6"),
    ("round-trip-time", OPERATION, "§5.6"),
    ("two-data-centres", OPERATION, "§5.2"),
    ("witness", OPERATION, "§5.2"),
    ("new-cluster", OPERATION, "§6"),
    ("local-read", OPERATION, "§8"),
    ("add-before-remove", OPERATION, "§6"),
    ("preferred-leader", OPERATION, "thesis §3.10"),
    ("rolling-restart", OPERATION, "§5.2, thesis §3.10"),
    ("rolling-upgrade", OPERATION, "thesis §4.2.3, thesis §9.6"),
    ("snapshot-cycle", OPERATION, "§7"),
    ("fsync-off", OPERATION, "§5.6"),
    ("lock-holder-stalls", OPERATION, "§8"),
    ("leader-key-not-renewed", OPERATION, "§5.2"),
    ("raft-or-paxos", PAXOS, "§3, §10"),
    ("paxos-old-log", PAXOS, "§5.4.1"),
    ("paxos-figure-8", PAXOS, "§5.4.2"),
    ("paxos-duel", PAXOS, "§5.2"),
    ("two-leaders", NETWORK, "§5.1, §5.2"),
    ("even-votes", VOTES, "§5.2"),
    ("overwritten-entry", LOGS, "§5.3"),
    ("done-unknown", CLIENTS, "§8"),
    ("one-term-two-leaders", VOTES, "§5.2"),
    ("lost-write", VOTES, "§5.4.1"),
    ("counted-too-early", COMMIT, "§5.4.2, Figure 8"),
    ("observed-crash", VOTES, "§5.2, §5.3"),
    ("figure-7-a", LOGS, "§5.3, Figure 7"),
    ("figure-7-b", LOGS, "§5.3, Figure 7"),
    ("figure-7-c", LOGS, "§5.3, Figure 7"),
    ("figure-7-d", LOGS, "§5.3, Figure 7"),
    ("figure-7-e", LOGS, "§5.3, Figure 7"),
    ("figure-7-f", LOGS, "§5.3, Figure 7"),
];

/// Returns all scenarios in the order of the library, without the [`fixes`].
pub fn entries() -> Vec<Entry> {
    let entries_of = |list: &'static [Shipped], kind: Kind| list.iter().filter_map(move |shipped| entry(shipped, kind));
    entries_of(scenarios::SHIPPED, Kind::Shown)
        .chain(entries_of(scenarios::EXERCISES, Kind::Exercise))
        .chain(entries_of(scenarios::BROKEN, Kind::Broken))
        .collect()
}

/// Returns the stories that repair the fault of another one.
pub fn fixes() -> Vec<Entry> {
    scenarios::FIXES.iter().filter_map(|shipped| entry(shipped, Kind::Shown)).collect()
}

fn entry(shipped: &'static Shipped, kind: Kind) -> Option<Entry> {
    let scenario = scenario::parse(shipped.text).ok()?.scenario;
    let (topic, sections) = topic_and_sections(shipped.name)?;
    let questions = questions(&scenario);
    let texts = texts(&scenario);
    let about = scenario.about.into_iter().next().unwrap_or_default();
    let sections = sections.split(", ").collect();
    let symptoms = symptoms(shipped.name);
    Some(Entry { shipped, kind, title: scenario.title, about, topic, sections, questions, texts, symptoms })
}

pub(crate) fn topic_and_sections(name: &str) -> Option<(&'static str, &'static str)> {
    if let Some((_, topic, sections)) = ROWS.iter().find(|(scenario, ..)| *scenario == name) {
        return Some((topic, sections));
    }

    if let Some(faulty) = name.strip_suffix("-fixed") {
        return topic_and_sections(faulty);
    }

    // Any other scenario has the name of its bug.
    let (topic, _) = TOPICS.iter().find(|(_, names)| names.contains(&name))?;
    Some((topic, Bug::find(name)?.row().section))
}

/// Returns all texts of a scenario for its reader. The search index relies on the title and the description coming
/// first.
fn texts(scenario: &Scenario) -> Vec<String> {
    let mut texts = vec![scenario.title.clone()];
    texts.extend(scenario.about.iter().cloned());
    for action in scenario.actions() {
        // A reason is left out: it says why a rule holds, and not what the scenario is about.
        match action {
            Action::Note(text) | Action::Stop { caption: text, .. } => texts.push(text.into()),
            Action::Ask(quiz) => texts.push(quiz.question.clone()),
            _ => {}
        }
    }
    texts
}

/// Returns the number of questions in a scenario.
pub fn questions(scenario: &Scenario) -> usize {
    let actions = scenario.actions();
    actions.filter(|action| matches!(action, Action::Ask(_))).count()
}

/// Returns the sections of all entries: those of the paper, those of the dissertation, and the figures.
pub fn sections(entries: &[Entry]) -> Vec<&'static str> {
    let mut all: Vec<&str> = entries.iter().flat_map(|entry| entry.sections.iter().copied()).collect();
    compact::sort_by_key(&mut all, |section| sort_key(section));
    all.dedup();
    all
}

/// Returns the rank of a section's source, and its numbers: `thesis §9.6` has `(1, [9, 6])`.
fn sort_key(section: &str) -> (usize, Vec<u32>) {
    let prefixes = ["§", "thesis §", "Figure "];
    let group = prefixes.iter().position(|prefix| section.starts_with(prefix)).unwrap_or(prefixes.len());
    let numbers = section.split(|c: char| !c.is_ascii_digit()).filter_map(|number| number.parse().ok());
    (group, numbers.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_scenario_of_the_shelf_has_its_topic_and_sections() {
        let all = entries();
        assert_eq!(all.len(), scenarios::SHIPPED.len() + scenarios::EXERCISES.len() + scenarios::BROKEN.len());
        assert_eq!(fixes().len(), scenarios::FIXES.len());
        for entry in &all {
            assert!(ABOUT.contains(&entry.topic), "{}: {}", entry.shipped.name, entry.topic);
            for section in &entry.sections {
                assert!(
                    sort_key(section).0 < 3 && !sort_key(section).1.is_empty(),
                    "{}: {section}",
                    entry.shipped.name
                );
            }
            assert_eq!(entry.questions > 0, entry.kind != Kind::Exercise, "{}", entry.shipped.name);
        }
        for (name, ..) in ROWS {
            assert!(scenarios::find(name).is_some(), "{name} is not on the shelf");
            assert_eq!(ROWS.iter().filter(|(other, ..)| other == name).count(), 1, "{name}");
        }
        for topic in ABOUT {
            assert!(all.iter().any(|entry| entry.topic == topic), "no scenario has the topic {topic}");
        }
    }

    #[test]
    fn sections_stand_in_the_order_of_the_paper() {
        let all = sections(&entries());
        let at = |section: &str| all.iter().position(|other| *other == section).expect("a section");
        assert!(at("§5.2") < at("§5.4.1") && at("§5.4.1") < at("§5.4.2") && at("§5.4.2") < at("§7"));
        assert!(at("§8") < at("thesis §4.1") && at("thesis §9.6") < at("thesis §10.2.1"));
    }
}

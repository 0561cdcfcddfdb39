//! The answer, with the sentences that the page and `raftlab` share.

use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::world::World;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;
use raft_sim_scenario::{Action, Scenario, text};

use super::figures::{Figures, Latency};

/// The factor by which the run on the screen must be worse than its restart to count as recovering.
pub(super) const LAG_FACTOR: u64 = 2;

/// The results of the experiments.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Report {
    /// The offered writes per second.
    pub load: u64,
    /// The figures of the restarted cluster; `None` if it is too busy to be measured.
    pub unchanged: Option<Figures>,
    /// The restarted cluster.
    pub scenario: Scenario,
    /// The changes that help, the best first.
    pub suggestions: Vec<Suggestion>,
    /// The names of the changes that were tried and did not help.
    pub without_effect: Vec<Text>,
    /// The sentence about a run on the screen that is much slower than its restart.
    pub lag: Option<Text>,
    /// True if the present run never reaches the throughput of its restart. All figures and scenarios then continue it.
    pub is_stuck: bool,
    /// The number of seeds behind each figure.
    pub seeds: u64,
    /// True if the limit of events shortened an experiment.
    pub is_cut_short: bool,
    /// The number of simulated events.
    pub events: u64,
}

/// A change that helps.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Suggestion {
    /// Its name, such as "512 entries per message".
    pub name: Text,
    /// The step that applies it to the present run.
    pub actions: Vec<Action>,
    /// The figures of the restarted cluster with this change.
    pub figures: Figures,
    /// That cluster.
    pub scenario: Scenario,
    /// The time in which it was measured.
    pub period: Range<Time>,
    /// Its side effect on the present run.
    pub warning: Option<Text>,
}

impl Report {
    /// Returns true if the unchanged cluster commits all of the load.
    pub fn keeps_up(&self) -> bool {
        self.unchanged.is_some_and(|it| it.tenths_per_second == self.load * 10 && it.latency.median().is_some())
    }

    /// Returns the first sentence of the answer.
    pub fn headline(&self) -> Text {
        let load = grouped(self.load);
        match self.unchanged {
            None => text!("The cluster sends too many messages to be measured."),
            Some(Figures { latency: Latency::NoCommits, .. }) => {
                text!("The cluster commits none of its {load} writes/s.", load)
            }
            Some(Figures { latency: Latency::Median(median), has_disk_backlog, .. }) if self.keeps_up() => {
                let time = length(median);
                let mut sentences =
                    vec![text!("The cluster keeps up with {load} writes/s, at a latency of {time}.", load, time)];
                sentences.extend(has_disk_backlog.then(disk_backlog));
                Text::sentences(sentences)
            }
            Some(figures) => {
                text!("The cluster commits {committed} of {load} writes/s.", committed = figures.throughput(), load)
            }
        }
    }

    /// Returns the sentence above the table of changes.
    pub fn introduction(&self) -> Text {
        match self.unchanged {
            None => text!("Try a lower load, or fewer servers."),
            Some(_) if self.suggestions.is_empty() => text!("None of the changes that were tried makes it faster."),
            Some(_) if self.is_stuck => {
                text!(
                    "A restart would be faster, but this run does not recover. The same run, continued with one change:"
                )
            }
            Some(_) => text!("The same cluster, started again with one change:"),
        }
    }

    /// Returns [`Report::lag`] for a later moment of the run on the screen, which may have recovered by then.
    pub fn lag_at(&self, screen: &World) -> Option<Text> {
        if self.lag.is_some() { lag_of_screen(screen, self.unchanged?) } else { None }
    }

    /// Returns the headings of the table's columns.
    pub fn columns() -> [Text; 3] {
        [text!("Change"), text!("writes/s"), text!("write latency")]
    }

    /// Returns the name of the unchanged cluster in the table.
    pub fn no_change() -> Text {
        text!("No change")
    }

    /// Returns the sentences below the table.
    pub fn footnote(&self) -> Text {
        let mut notes = Vec::new();
        if !self.without_effect.is_empty() {
            notes.push(text!("No improvement: {changes}.", changes = Text::list(self.without_effect.iter().cloned())));
        }
        if self.seeds > 1 {
            notes.push(text!("Runs vary, so each row is the worst of {count} seeds.", count = self.seeds));
        }
        if self.is_cut_short {
            notes.push(text!("Some runs were cut short at the limit of events, so their figures are less exact."));
        }
        Text::sentences(notes)
    }
}

/// Describes the last second of the run on the screen, if it was much worse than a steady restart.
pub(super) fn lag_of_screen(screen: &World, restarted: Figures) -> Option<Text> {
    if screen.is_full_of_entries() {
        return Some(text!("More entries would need too much memory. Snapshots keep the log short."));
    }
    let recent = recent_writes(screen)?;
    if commits_far_less(screen, restarted) {
        let rate = grouped(recent.committed_per_second());
        return Some(text!("The run on the screen is still recovering: it commits {rate} writes/s.", rate));
    }
    let steady = restarted.latency.median()?;
    let time = recent.median.filter(|median| median.0 > steady.0 * LAG_FACTOR)?;
    Some(text!("The run on the screen is still recovering: its latency is {time}.", time = length(time)))
}

/// Returns true if the last second of a run had far fewer commits than its restart.
pub(super) fn commits_far_less(world: &World, restarted: Figures) -> bool {
    // Under a light load, one write more or less in a second is chance.
    recent_writes(world)
        .is_some_and(|it| it.per_second(it.committed + 1) * 10 * LAG_FACTOR < restarted.tenths_per_second)
}

/// Returns the figures of the last second. Those from before a change of the load say nothing about this one.
fn recent_writes(world: &World) -> Option<WriteFigures> {
    Some(world.metrics().writes()?.recent()).filter(|recent| recent.offered > 0 && recent.from >= world.load_since())
}

pub(super) fn disk_backlog() -> Text {
    text!("But a disk falls further and further behind.")
}

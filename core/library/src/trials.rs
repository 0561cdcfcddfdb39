//! The trials of *Try this*: each is a running cluster, a question, and a control with which the user finds the answer.
//!
//! They are not among the [`scenarios`](crate::scenarios), because they have no captions and no end, and most have a
//! heavy load.
//!
//! A new trial needs a file in `core/library/trials`, a row in `TRIALS` and in `docs/settings.md`, and its formula in
//! `tests/it/trials.rs`.

mod measurement;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, text};

use crate::words::words;

pub use measurement::{Measurement, Periods};

/// The time at which a trial opens. The cluster has run long enough by then for the figures before the change.
pub const OPENING_TIME: Time = Time::seconds(3);

/// A question about performance, with the run that answers it.
#[derive(PartialEq, Eq, Debug)]
pub struct Trial {
    /// Its name in `#trial=NAME`.
    pub name: &'static str,
    /// The title of its scenario.
    pub title: &'static str,
    /// The situation at the start, and the question.
    pub about: &'static str,
    /// The reason for the result. It states a rule, because the user can choose any value.
    pub why: &'static str,
    /// The controls for the change.
    pub controls: &'static [Control],
    /// The figures that answer the question.
    pub figures: &'static [Figure],
    /// The lesson of the chapter that links to it.
    pub lesson: &'static str,
    /// The text of its scenario, which ends before the change.
    pub scenario: &'static str,
    /// The words that find it, besides those of its title and question.
    keywords: &'static str,
}

/// A control of a trial.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Control {
    /// A setting of the whole cluster, by its name.
    Setting(&'static str),
    /// The latency between two servers, in both directions.
    Latency(ServerId, ServerId),
    /// The transfer of the leadership.
    MoveLeader,
}

impl Control {
    /// Returns true if an action changes what this control changes.
    fn covers(self, action: &Action) -> bool {
        match (self, action) {
            (Control::Setting(name), Action::Set(set)) => set.change.name() == name,
            (Control::Latency(..), Action::Set(set)) => set.change.name() == "latency",
            (Control::MoveLeader, Action::Transfer { .. }) => true,
            _ => false,
        }
    }
}

/// A figure that a trial compares.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Figure {
    /// Committed writes per second.
    Throughput,
    /// The median write latency.
    Median,
    /// The 99th percentile of the write latency.
    P99,
    /// Elections started per second.
    Elections,
}

/// All trials, in the order of the menu.
pub static TRIALS: [Trial; 8] = [
    Trial {
        name: "pipelining",
        title: "Pipelining",
        about: "With stop-and-wait, this cluster cannot keep up with 3,000 writes per second. Can another mode?",
        why: "The window is the number of messages in flight per follower. The limit is window × batch per round trip. Stop-and-wait has a window of 1, and 1 × 64 entries per 30 ms are 2,133 per second.",
        controls: &[Control::Setting("replication"), Control::Setting("window")],
        figures: &[Figure::Throughput, Figure::Median],
        lesson: "round-trips",
        scenario: include_str!("../trials/pipelining.raft"),
        keywords: "throughput replication window many messages in flight",
    },
    Trial {
        name: "batch",
        title: "Batch size",
        about: "1,000 writes arrive per second, and a round trip takes 20 ms. How many entries must a message carry?",
        why: "Stop-and-wait commits at most one batch per round trip. With 50 round trips per second, 1,000 writes need batches of 20, and only larger ones clear a backlog.",
        controls: &[Control::Setting("batch")],
        figures: &[Figure::Throughput, Figure::Median],
        lesson: "round-trips",
        scenario: include_str!("../trials/batch.raft"),
        keywords: "throughput backlog",
    },
    Trial {
        name: "slow-followers",
        title: "Slow followers",
        about: "S1 starts as the leader of three servers. Does one slow follower slow down writes? Do two?",
        why: "A commit waits for the fastest majority: among three servers, the leader and its faster follower. Writes therefore slow down only when both followers are slow.",
        controls: &[Control::Latency(ServerId(1), ServerId(2)), Control::Latency(ServerId(1), ServerId(3))],
        figures: &[Figure::Throughput, Figure::Median],
        lesson: "a-majority",
        scenario: include_str!("../trials/slow-followers.raft"),
        keywords: "latency straggler",
    },
    Trial {
        name: "group-commit",
        title: "Group commit",
        about: "A disk write takes 2 ms at first. Does a disk that is ten times slower commit fewer writes?",
        why: "With group commit, entries that arrive during one disk write share the next one. A slower disk adds latency, but costs throughput only once it fills the window or causes elections.",
        controls: &[Control::Setting("fsync")],
        figures: &[Figure::Throughput, Figure::Median],
        lesson: "write-and-commit",
        scenario: include_str!("../trials/group-commit.raft"),
        keywords: "slow fsync flush latency throughput",
    },
    Trial {
        name: "far-leader",
        title: "A distant leader",
        about: "S1 is in Asia, S2 and S3 are in the western US, and S4 and S5 in the eastern US. The load enters at the leader, so the clients' distance is not counted. Where should the leader be?",
        why: "Among five servers, a commit takes one round trip to the leader's second-nearest follower. On the initial network, that is 160 ms from Asia, and 60 ms from either US region.",
        controls: &[Control::MoveLeader],
        figures: &[Figure::Throughput, Figure::Median],
        lesson: "write-and-commit",
        scenario: include_str!("../trials/far-leader.raft"),
        keywords: "three regions far placement latency geo wan",
    },
    Trial {
        name: "late-heartbeats",
        title: "Late heartbeats",
        about: "Followers wait 150 to 300 ms for a heartbeat. How long can the leader pause between heartbeats?",
        why: "A follower starts an election when the gap between two messages exceeds its timeout. To avoid that, keep the interval plus the variation in latency below the shortest timeout.",
        controls: &[Control::Setting("heartbeat")],
        figures: &[Figure::Elections],
        lesson: "silent-leader",
        scenario: include_str!("../trials/late-heartbeats.raft"),
        keywords: "interval election timeout",
    },
    Trial {
        name: "large-entries",
        title: "Large entries",
        about: "Each entry occupies a link for 400 ms, which is longer than an election timeout. Which mode still commits writes?",
        why: "With stop-and-wait and pipelining, heartbeats queue behind a large entry, so followers can time out before it arrives. Streaming sends heartbeats separately.",
        controls: &[Control::Setting("replication")],
        figures: &[Figure::Throughput, Figure::Elections],
        lesson: "large-entry",
        scenario: include_str!("../trials/large-entries.raft"),
        keywords: "streaming bandwidth replication big",
    },
    Trial {
        name: "fifteen-thousand",
        title: "15,000 writes per second",
        about: "A round trip takes 2 ms, and a disk write 1 ms. Which mode commits 99 % of the writes within 5 ms?",
        why: "A commit needs a round trip and a disk write. With stop-and-wait, a write first waits for the previous batch, which can take as long again. Computation takes no time here.",
        controls: &[Control::Setting("replication")],
        figures: &[Figure::Throughput, Figure::P99],
        lesson: "round-trips",
        scenario: include_str!("../trials/fifteen-thousand.raft"),
        keywords: "p99 tail latency throughput pipelining benchmark",
    },
];

/// The words that find all trials.
const COMMON_KEYWORDS: &str = "trial experiment performance slider tuning";

/// A text with more words is probably a log, which can contain the name of a trial by chance.
const MAX_QUESTION_WORDS: usize = 8;

impl Trial {
    /// Returns the trial with this name, or an error that lists all names.
    pub fn find(name: &str) -> Result<&'static Trial, Text> {
        TRIALS.iter().find(|trial| trial.name == name).ok_or_else(|| {
            let names = Text::verbatim(TRIALS.each_ref().map(|trial| trial.name).join(", "));
            text!("No trial has this name. Write one of: {names}.", names)
        })
    }

    /// Returns true if [`why`](Trial::why) applies to the latest change of a run. It does not explain a crash.
    pub fn explains_latest_change(&self, run: &Run) -> bool {
        let steps = run.scenario().steps.iter().take(run.steps_done());
        let latest = steps.flat_map(|step| &step.actions).rfind(|action| !action.is_remark());
        latest.is_some_and(|action| self.controls.iter().any(|control| control.covers(action)))
    }

    /// Describes the elections between two measurements, unless the trial expects some. After unexpected ones,
    /// [`why`](Trial::why) does not explain the figures.
    pub fn unexpected_elections(&self, before: &Measurement, after: &Measurement) -> Option<Text> {
        let expects_elections =
            self.figures.contains(&Figure::Elections) || self.controls.contains(&Control::MoveLeader);
        let count = after.elections_so_far.saturating_sub(before.elections_so_far);
        if expects_elections || count == 0 {
            return None;
        }

        let elections = match count {
            1 => text!("An election has started since the change."),
            _ => text!("{count} elections have started since the change.", count),
        };
        let leader = match (before.leader, after.leader) {
            (_, None) => text!("No server leads now."),
            (Some(old), Some(new)) if old != new => text!("{new} leads now instead of {old}.", new, old),
            (_, Some(leader)) => text!("{leader} leads now.", leader),
        };
        Some(Text::sentences([elections, leader]))
    }

    /// Returns true if its cluster is under load, which the charts need.
    pub fn has_load(&self) -> bool {
        self.figures.contains(&Figure::Throughput)
    }
}

/// Returns the trials that a question names, or that have at least three quarters of its words.
pub fn search(query: &str) -> Vec<&'static Trial> {
    let asked = words(query);
    let fits = |trial: &&Trial| {
        let name = words(&trial.name.replace('-', " "));
        if asked.len() <= MAX_QUESTION_WORDS && asked.windows(name.len()).any(|adjacent| adjacent == name) {
            return true;
        }

        let known = words(&[trial.title, trial.about, trial.keywords, COMMON_KEYWORDS].join(" "));
        let shared = asked.iter().filter(|word| known.contains(word)).count();
        shared > 0 && shared * 4 >= asked.len() * 3
    };
    TRIALS.iter().filter(fits).collect()
}

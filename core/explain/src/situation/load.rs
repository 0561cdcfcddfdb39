//! The captions of a cluster under load. They state measurements and name no bottleneck, which only an experiment
//! can find.

use raft_core::Time;
use raft_sim_engine::metrics::{WriteFigures, Writes};
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;

use super::Situation::Measured;
use super::{Caption, Cluster};

/// The time in which elections are counted.
/// The text "Elections repeat" spells out this duration, so change both together.
const ELECTION_WINDOW: Time = Time::seconds(3);

/// The number of elections in that time from which they are more than a change of the leader.
const MANY_ELECTIONS: u64 = 4;

/// The length from which a queue is worth a sentence.
const LONG_QUEUE: Time = Time::millis(250);

/// The start of a load, which only fills the pipeline.
const WARM_UP: Time = Time::seconds(1);

/// The time over which a slowly growing backlog is measured.
const BACKLOG_WINDOW: Time = Time::seconds(3);

impl Cluster<'_> {
    /// Returns the caption of a working leader under load.
    pub(super) fn under_load(&self, leader: &Server) -> Caption {
        let rate = self.world.settings().all().load.into();
        let recent = self.world.metrics().writes().map(Writes::recent).unwrap_or_default();

        // Figures from before a change of the load would contradict the setting.
        let is_measured = recent.to >= self.world.load_since() + Time::seconds(1);
        let caption = if is_measured {
            self.throughput(&recent)
        } else {
            Measured.says(text!(
                "{leader} receives {rate} writes per second.",
                leader = leader.id,
                rate = grouped(rate)
            ))
        };

        let remark = self.longest_queue().or_else(|| self.fault(leader));
        let sentences = [caption.text].into_iter().chain(simulator_limit(&recent)).chain(remark);
        Caption { text: Text::sentences(sentences), ..caption }
    }

    /// Compares the commits of the last second with the load.
    fn throughput(&self, recent: &WriteFigures) -> Caption {
        let rate = u64::from(self.world.settings().all().load);
        // The picture shows the present backlog, and `recent` has that of the last tick.
        let waiting = self.world.metrics().writes().map_or(0, Writes::waiting);

        // Commits come in batches, so a second may have 5 % more or fewer than were offered.
        let tolerance = rate / 20 + 1;
        let is_steady = recent.committed > 0 && recent.committed.abs_diff(rate) <= tolerance;
        let writes_per_quarter_second = rate / 4 + 1;
        let has_backlog = self.is_backlog_growing(recent) || recent.waiting > writes_per_quarter_second;
        let is_catching_up = recent.committed > rate;

        let committed = grouped(recent.committed);
        let rate = grouped(rate);
        if is_steady && !has_backlog && recent.refused + recent.lost == 0 {
            return Measured.says(text!("The cluster keeps up with {rate} writes per second.", rate));
        }

        let text = if is_catching_up {
            text!("The cluster commits {committed} writes per second, while {rate} are offered.", committed, rate)
        } else if has_backlog && waiting > 1 {
            text!(
                "The cluster commits {committed} of {rate} writes per second, and {waiting} are waiting.",
                committed,
                rate,
                waiting = grouped(waiting)
            )
        } else {
            text!("The cluster commits {committed} of {rate} writes per second.", committed, rate)
        };
        Caption { is_overloaded: !is_catching_up, ..Measured.says(text) }
    }

    /// Returns true if a load is slightly too high, which the figures of one second do not show.
    fn is_backlog_growing(&self, recent: &WriteFigures) -> bool {
        let Some(writes) = self.world.metrics().writes() else { return false };
        let from = recent.to.since(BACKLOG_WINDOW);
        if from < self.world.load_since() + WARM_UP {
            return false;
        }

        // The backlog grows if more than about 2 % of the offered writes have not ended.
        let figures = writes.between(from, recent.to);
        let ended = figures.committed + figures.refused + figures.lost;
        let tolerance = figures.offered / 50 + 2;
        figures.offered > ended + tolerance
    }

    /// Returns the caption of a load during which elections go on although no fault explains them.
    pub(super) fn repeated_elections(&self) -> Option<Caption> {
        let writes = self.world.metrics().writes()?;
        let recent = writes.recent();
        if recent.offered == 0 || recent.elections == 0 || self.has_cuts {
            return None;
        }

        let from = recent.to.since(ELECTION_WINDOW);
        // The metrics have no elections from before the load, so the whole window must lie within the load.
        if from < self.world.load_since() {
            return None;
        }

        let count = writes.between(from, recent.to).elections;
        // One split vote has several elections too, but is soon over. So some must be in the window's first half.
        let began_early = writes.between(from, recent.to.since(Time(ELECTION_WINDOW.0 / 2))).elections > 0;
        let has_majority = self.world.servers().iter().any(|server| !self.is_cut_off(server));
        if count < MANY_ELECTIONS || !began_early || !has_majority {
            return None;
        }

        let elections = text!("Elections repeat: {count} in the last 3 seconds.", count);
        let caption = self.throughput(&recent);
        let text = Text::sentences([elections, caption.text].into_iter().chain(self.longest_queue()));
        Some(Caption { text, ..caption })
    }

    /// Describes the work that is already queued. It keeps its due time, so a better setting does not help at once.
    fn longest_queue(&self) -> Option<Text> {
        let link = self.world.longest_link_queue();
        let disk = self.world.longest_disk_queue();
        if link.max(disk) < LONG_QUEUE {
            None
        } else if link > disk {
            Some(text!("A link needs {time} for its queued messages.", time = length(link)))
        } else {
            Some(text!("A disk needs {time} for its queued writes.", time = length(disk)))
        }
    }
}

fn simulator_limit(recent: &WriteFigures) -> Option<Text> {
    if recent.over_limit == 0 {
        return None;
    }
    Some(text!("The simulator refuses writes beyond {limit} uncommitted entries.", limit = grouped(MAX_UNCOMMITTED)))
}

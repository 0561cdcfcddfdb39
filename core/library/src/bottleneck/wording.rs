//! The sentences of the answer. `reasons.rs` has the words for each cause.
//!
//! The *headline* names the symptom and its causes, and the *evidence* supports it. A finding without causes stands for
//! a healthy cluster. An *aftermath* is a symptom that earlier settings have left, and the present ones do not cause.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;

use super::causes::Finding;
use super::experiment::Outcome;
use super::factors::{Cause, Symptom};
use super::figures::{Figures, Latency};
use super::reasons::Reasons;
use super::report::{Diagnosis, Report};
use super::window::Window;
use crate::throughput::has_outage;

/// The latency from which a cluster with a cause does not keep up, even if it commits every write in the end.
const BACKLOG_LATENCY: Time = Time::seconds(1);

/// Puts a finding into words.
pub(super) fn diagnosis(world: &World, window: &Window, finding: Option<&Finding>) -> Diagnosis {
    let load = world.settings().all().load.into();
    let wording = window.actual.as_ref().zip(finding).map(|(actual, finding)| Wording { world, actual, finding, load });
    let wording = wording.as_ref();
    Diagnosis {
        load,
        period: window.period.clone(),
        figures: wording.map(|wording| wording.actual.figures),
        keeps_up: wording.is_some_and(Wording::keeps_up),
        causes: finding.map_or(vec![Cause::Unknown], |finding| finding.causes.clone()),
        headline: wording.map_or(text!("The cluster sends too many messages to be measured."), Wording::headline),
        evidence: wording.map(Wording::evidence).unwrap_or_default(),
        recovering: wording.and_then(Wording::recovering),
    }
}

struct Wording<'a> {
    world: &'a World,
    actual: &'a Outcome,
    finding: &'a Finding,
    load: u64,
}

impl Wording<'_> {
    fn keeps_up(&self) -> bool {
        let figures = self.actual.figures;
        let is_prompt = |median| median < BACKLOG_LATENCY || self.finding.causes.is_empty();
        figures.shortfall(self.load) == 0 && figures.latency.median().is_some_and(is_prompt)
    }

    fn headline(&self) -> Text {
        let symptom = self.symptom();
        match self.reasons().clause() {
            Some(reason) => text!("{symptom}, because {reason}.", symptom, reason),
            None => text!("{symptom}.", symptom),
        }
    }

    /// Returns the part of the headline before "because".
    fn symptom(&self) -> Text {
        let figures = self.actual.figures;
        let load = grouped(self.load);
        let is_healthy = self.finding.causes.is_empty();
        let misses_a_few = is_healthy && figures.shortfall(self.load) > 0;

        if figures.latency == Latency::NoCommits {
            text!("Nothing commits")
        } else if self.finding.symptom == Symptom::MissingWrites || misses_a_few {
            text!("The cluster commits {committed} of {load} writes/s", committed = figures.throughput(), load)
        } else if is_healthy && self.keeps_up() {
            text!("The cluster keeps up with {load} writes/s", load)
        } else if !is_healthy && self.finding.symptom == Symptom::Tail {
            text!("The slowest 1 % of the writes take {time} or more", time = duration(figures.writes.p99))
        } else {
            text!("Writes take {time}", time = duration(figures.writes.median))
        }
    }

    fn evidence(&self) -> Vec<Text> {
        let figures = self.actual.figures;
        let finding = self.finding;
        let mut sentences = self.reasons().evidence();
        if finding.causes.is_empty() {
            sentences.push(self.healthy_latency());
        } else if finding.causes == [Cause::Unknown] && !finding.is_aftermath {
            sentences.push(text!("None of the experiments explains this."));
        }

        sentences.extend(self.failures());
        if !finding.is_aftermath {
            sentences.extend(self.replays());
        }

        if let Some(p99) = figures.long_tail()
            && finding.symptom == Symptom::Latency
        {
            sentences.push(text!("The p99 latency of this run is {time}.", time = length(p99)));
        }
        if figures.has_disk_backlog && self.reasons().suspects().commit_parts().has_overloaded_disk() {
            sentences.push(Warning::DiskBacklog.text());
        }
        if finding.is_incomplete {
            sentences.push(text!("Some possible causes were not measured, because their runs have too many events."));
        }
        sentences
    }

    /// Says how many writes were refused or lost in a change of the leader.
    fn failures(&self) -> Option<Text> {
        let writes = self.actual.figures.writes;
        if !has_outage(&writes) || self.actual.is_full {
            return None;
        }

        // `over_limit` counts the refusals that are due to the simulator's limit of uncommitted entries.
        let failed = writes.refused + writes.lost - writes.over_limit;
        let percent = (failed * 100 + writes.offered / 2).checked_div(writes.offered)?.min(100);
        match writes.elections {
            _ if percent == 0 => None,
            0 | 1 => Some(text!("{percent} % of the writes fail for lack of a leader.", percent)),
            count => Some(text!(
                "Servers start {count} elections, and {percent} % of the writes fail for lack of a leader.",
                count = grouped(count),
                percent
            )),
        }
    }

    fn healthy_latency(&self) -> Text {
        let median = self.actual.figures.writes.median.unwrap_or_default();
        let time = length(median);
        let is_within_a_tenth = |trip: Time| trip.0.abs_diff(median.0) <= median.0 / 10;
        match self.actual.round_trip {
            Some(trip) if trip > Time::ZERO && is_within_a_tenth(trip) => {
                text!("Its latency of {time} is the round trip to a majority.", time)
            }
            Some(trip) if trip < median => {
                text!(
                    "Its latency is {time}, of which the round trip to a majority takes {trip}.",
                    time,
                    trip = length(trip)
                )
            }
            _ => text!("Its latency is {time}.", time),
        }
    }

    /// Says what one replay has measured. `condition` names its change, such as "with instant disks".
    fn replay(&self, condition: Text, figures: Figures) -> Text {
        let sentence = match self.finding.symptom {
            Symptom::MissingWrites if figures.shortfall(self.load) == 0 => {
                text!("{condition}, all writes would commit.", condition)
            }
            Symptom::MissingWrites if figures.latency == Latency::NoCommits => {
                text!("{condition}, still nothing would commit.", condition)
            }
            Symptom::MissingWrites => {
                text!("{condition}, {rate} writes/s would commit.", condition, rate = figures.throughput())
            }
            Symptom::Latency => {
                text!("{condition}, writes would take {time}.", condition, time = duration(figures.writes.median))
            }
            Symptom::Tail => {
                text!("{condition}, p99 would be {time}.", condition, time = duration(figures.writes.p99))
            }
        };
        sentence.capital()
    }

    /// Says what the replays without the causes have measured.
    fn replays(&self) -> Vec<Text> {
        let alone = &self.finding.alone;
        let mut sentences = Vec::new();

        // Adjacent causes whose results read the same share a sentence: "Without faults or with instant disks, …".
        let result = |figures: &Figures| self.replay(Text::default(), *figures);
        for group in alone.chunk_by(|(_, one), (_, other)| result(one) == result(other)) {
            let conditions = group.iter().map(|(cause, _)| self.reasons().without(*cause));
            let either = conditions.reduce(|condition, other| text!("{condition} or {other}", condition, other));
            let (_, figures) = group[0];
            sentences.push(self.replay(either.unwrap_or_default(), figures));
        }

        if let Some(figures) = self.finding.together {
            let all = if alone.len() == 2 { text!("with both changes") } else { text!("with all these changes") };
            sentences.push(self.replay(all, figures));
        }
        sentences
    }

    fn recovering(&self) -> Option<Text> {
        let figures = self.actual.figures;
        let rate = grouped(figures.writes.committed_per_second());
        let load = grouped(self.load);
        (figures.latency == Latency::Falls).then(|| {
            text!("A backlog drains: the cluster commits {rate} writes/s, while {load} are offered.", rate, load)
        })
    }

    fn reasons(&self) -> Reasons<'_> {
        Reasons { world: self.world, actual: self.actual, finding: self.finding }
    }
}

fn duration(time: Option<Time>) -> String {
    time.map_or("–".into(), length)
}

/// A thing that the figures of a change do not show.
pub(super) enum Warning {
    Elections,
    Chance,
    DiskBacklog,
    SlowFailover,
    Deposes(ServerId),
}

impl Warning {
    pub(super) fn text(self) -> Text {
        match self {
            Warning::Elections => text!("Elections go on, so these figures vary."),
            Warning::Chance => text!("Chance plays a part, so these figures vary."),
            Warning::DiskBacklog => text!("A disk has a long queue of writes."),
            Warning::SlowFailover => text!("A failover then takes longer."),
            Warning::Deposes(leader) => text!("Tried on the present run, this deposed the leader {leader}.", leader),
        }
    }
}

impl Diagnosis {
    /// Returns the sentence that names the measured period, for a run that has reached `now`.
    pub fn period_text(&self, now: Time) -> Text {
        let from = length(self.period.start);
        let to = length(self.period.end);
        if self.figures.is_none() {
            Text::default()
        } else if self.period.end > now {
            text!("Measured from {from} to {to}, by playing ahead without further steps.", from, to)
        } else {
            text!("Measured from {from} to {to}.", from, to)
        }
    }
}

impl Report {
    /// Returns the sentence above the table of changes.
    pub fn introduction(&self) -> Text {
        match (self.is_replayed, self.suggestions.is_empty()) {
            _ if self.unchanged.is_none() => text!("No change could be measured. Try a lower load, or fewer servers."),
            (true, true) => text!("Without new faults, the cluster recovers by itself."),
            (true, false) => {
                text!(
                    "Without new faults, the cluster recovers by itself. With one change, this period would have had:"
                )
            }
            (false, true) => text!("None of the changes that were tried makes it faster."),
            (false, false) => text!("The same run, continued with one change:"),
        }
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
        if !self.also_helpful.is_empty() {
            notes.push(text!("Also helpful: {changes}.", changes = Text::list(&self.also_helpful)));
        }
        if !self.without_effect.is_empty() {
            notes.push(text!(
                "Tried alone, without a clear gain: {changes}.",
                changes = Text::list(&self.without_effect)
            ));
        }
        if !self.not_measured.is_empty() {
            let changes = Text::list(&self.not_measured);
            notes.push(text!("Not measured, because the runs have too many events: {changes}.", changes));
        }
        if !self.not_in_effect.is_empty() {
            let changes = Text::list(&self.not_in_effect);
            notes.push(text!(
                "Not measured, because the change did not take effect or did not last: {changes}.",
                changes
            ));
        }
        Text::sentences(notes)
    }
}

//! The sources of all reasons and histories: the world, its messages and its records.
//!
//! A *place* is an index into the records. Searches take `&dyn Fn`, so that the page downloads each of them once.

use alloc::vec::Vec;

use raft_core::{Cause, Index, Membership, Note, Position, ServerId, Tally};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, Trip, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, Start, Step, format_action};

use super::{Reason, Subject};
use crate::exchange::Followed;

/// A moment of a run with its past.
pub(super) struct Inspector<'a> {
    pub world: &'a World,
    pub records: &'a [Record],
    /// True if the records begin at the start of the run.
    pub has_all_records: bool,
    /// The disks at the start.
    pub starts: &'a [Start],
    /// The steps until now.
    pub steps: &'a [Step],
    /// The messages in flight, and the held ones.
    pub flights: Vec<&'a Flight>,
}

impl<'a> Inspector<'a> {
    pub fn new(timeline: &'a Timeline) -> Inspector<'a> {
        Inspector::within(timeline.run().world(), timeline)
    }

    pub fn within(world: &'a World, timeline: &'a Timeline) -> Inspector<'a> {
        let run = timeline.run();
        Inspector {
            world,
            records: records_until(world, timeline),
            has_all_records: timeline.first_record() == 0,
            starts: &run.scenario().starts,
            steps: run.scenario().steps.get(..run.steps_done()).unwrap_or(&run.scenario().steps),
            flights: world.flights(),
        }
    }

    pub fn reason(&self, subject: Subject) -> Option<Reason> {
        match subject {
            Subject::Cluster => self.world.leading().is_none().then(|| self.no_leader()),
            Subject::Server(id) => Some(self.server(self.world.server(id)?)),
            Subject::Entry(entry) => Some(self.entry(entry)),
            Subject::Client(id) => Some(self.client(self.world.client(id)?)),
        }
    }

    pub fn runs_own_raft(&self) -> bool {
        self.world.protocol() == Protocol::Raft && !self.world.has_programs()
    }

    /// Drops a reason that would be a guess, and cites the paper only for a run that keeps its rules.
    pub fn qualified(&self, reason: Option<Reason>) -> Option<Reason> {
        if !self.runs_own_raft() {
            return None;
        }
        let reason = reason?;
        Some(match self.deviation() {
            Some(cause) if reason.section.is_some() => Reason { section: None, ..reason }
                .and(text!("Raft's guarantees may not hold here, because {cause}.", cause)),
            _ => reason,
        })
    }

    /// Returns the way in which this run leaves the assumptions of the paper, as a clause.
    pub fn deviation(&self) -> Option<Text> {
        if let Some(edited) = self.world.edited_rules().first() {
            return Some(text!("the rule {rule} is changed", rule = Text::verbatim(edited.rule.name())));
        }
        if let Some(bug) = self.world.bugs().first() {
            return Some(text!("the bug {bug} changes a rule", bug = Text::verbatim(bug.name())));
        }
        let mut actions = self.steps.iter().flat_map(|step| &step.actions);
        if let Some(damage) = actions.find(|action| Fault::of(action) == Some(Fault::Loss)) {
            return Some(text!("“{step}” has damaged a disk", step = Text::verbatim(format_action(damage))));
        }
        let given = self.committed_at(self.starts.iter().map(|start| start.commit).max()?)?;
        (!self.rivals(given).is_empty()).then(|| text!("the initial logs do not protect their committed entries"))
    }

    pub fn is_under_load(&self) -> bool {
        self.world.settings().all().load > 0
    }

    pub fn tally(&self, members: &Membership, agrees: &dyn Fn(ServerId) -> bool) -> Tally {
        members.tally(&self.world.in_force().rules, agrees)
    }

    pub fn committed_at(&self, index: Index) -> Option<Position> {
        Some(Position { term: self.world.checker().committed_term(index)?, index })
    }

    /// Returns a fitting message that no loss and no cut keeps from its receiver. It may be held.
    pub fn flight(&self, from: Place, to: Place, fits: &dyn Fn(&Flight) -> bool) -> Option<&'a Flight> {
        let is_cut = self.world.network().is_cut(from, to);
        let on_link = self.flights.iter().copied().filter(|flight| (flight.from, flight.to) == (from, to));
        let mut fitting = on_link.filter(|flight| flight.lost.is_none() && (flight.waited || !is_cut) && fits(flight));
        fitting.clone().find(|flight| flight.held.is_none()).or_else(|| fitting.next())
    }

    /// Returns the place of the last fitting record.
    pub fn last(&self, fits: &dyn Fn(&What) -> bool) -> Option<usize> {
        self.records.iter().rposition(|record| fits(&record.what))
    }

    /// Returns the last fitting decision of a server, with its place.
    pub fn last_decision(&self, server: ServerId, fits: &dyn Fn(&Note) -> bool) -> Option<(usize, &'a Note)> {
        self.records.iter().enumerate().rev().find_map(|(place, record)| match &record.what {
            What::Decided(id, note) if *id == server && fits(note) => Some((place, note)),
            _ => None,
        })
    }

    /// Returns the message whose arrival has caused a record.
    pub fn trigger(&self, place: usize) -> Option<&'a Trip> {
        let record = &self.records[place];
        match record.what {
            // One step of a script can deliver a message, and then do these.
            What::Decided(_, Note::Campaigns { cause: Cause::Timeout, .. } | Note::AsksFirst { .. }) => return None,
            What::Decided(..) | What::Asks { tries: 2.., .. } | What::Ended { .. } => {}
            _ => return None,
        }
        let is_of_same_step = |it: &&Record| it.event == record.event && it.what.subject() == record.what.subject();
        let mut earlier = self.records[..place].iter().rev().take_while(is_of_same_step);
        earlier.find_map(|it| if let What::Arrived(trip) = &it.what { Some(trip) } else { None })
    }

    /// Returns the message that a record is about, or that has caused it.
    pub fn message_of(&self, place: usize) -> Option<Followed> {
        let record = &self.records[place];
        let trip = record.what.ended_trip().map(|(trip, _)| trip).or_else(|| self.trigger(place))?;
        Some(Followed::new(trip.id, record.event.saturating_sub(1)))
    }
}

/// Returns the records that precede a world. All records of a step have one event, so only a replay can divide them.
fn records_until<'a>(world: &World, timeline: &'a Timeline) -> &'a [Record] {
    let records = timeline.records();
    if core::ptr::eq(world, timeline.run().world()) || world.events() == 0 {
        return records;
    }
    let mut run = RunByMove::new(timeline.run_at(world.events() - 1));
    let mut trace = Trace::new();
    let digest = world.digest();
    while run.advance(&mut trace).is_some() && run.is_inside_step() && run.run().world().digest() != digest {}
    let end = records.partition_point(|record| record.event < world.events()) + trace.drain().count();
    records.get(..end).unwrap_or(records)
}

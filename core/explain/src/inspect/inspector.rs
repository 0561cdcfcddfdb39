//! The sources of all reasons and histories: the world, its messages and its records.
//!
//! A record is identified by its index in [`Inspector::records`]. Searches take `&dyn Fn`, so that the page downloads
//! each of them once.

use alloc::borrow::Cow;
use alloc::vec::Vec;

use raft_core::{Cause, Index, Membership, Note, Position, ServerId, Tally};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, Trip, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::by_move::{Line, RunByMove};
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::bugs::Bug;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Protocol, Start, Step, format_action};

use super::reason::MAX_SENTENCES;
use super::topics::rules_behind;
use super::{Reason, Subject};
use crate::exchange::Followed;
use crate::facts;
use crate::facts::links::loss_in_flight;
use crate::narration::OwnRule;
use crate::storyboard::{first_shown_event, without_setup};

/// A moment of a run with its past. For a drawn story, that past begins after the hidden set-up.
pub(super) struct Inspector<'a> {
    pub world: &'a World,
    pub records: &'a [Record],
    /// True if the records begin at the start of the run.
    pub has_all_records: bool,
    /// The disks at the start.
    pub starts: Cow<'a, [Start]>,
    /// The servers that run from the start without being members.
    pub spares: &'a [ServerId],
    /// The steps until now. The last one may have only begun.
    pub steps: &'a [Step],
    /// The first line that is not finished, if the moment is inside a step.
    pub next_line: Option<Line>,
    /// The messages in flight, and the held ones.
    pub flights: Vec<&'a Flight>,
}

impl<'a> Inspector<'a> {
    pub fn new(timeline: &'a Timeline) -> Inspector<'a> {
        Inspector::within(timeline.world(), timeline)
    }

    pub fn within(world: &'a World, timeline: &'a Timeline) -> Inspector<'a> {
        let run = timeline.run();
        let Past { records, next_line } = past_of(world, timeline);
        Inspector {
            world,
            records: without_setup(run.scenario(), records),
            next_line,
            has_all_records: timeline.first_record() == 0,
            starts: starts_of(timeline),
            spares: &run.scenario().spares,
            steps: run.scenario().steps.get(..run.steps_done()).unwrap_or(&run.scenario().steps),
            flights: world.flights(),
        }
    }

    pub fn reason(&self, subject: Subject) -> Option<Reason> {
        match subject {
            Subject::Cluster => self.world.leading().is_none().then(|| self.no_leader()),
            Subject::Server(id) => Some(self.server(self.world.server(id)?)),
            Subject::Entry(entry) => Some(self.entry_with_past(entry)),
            Subject::Client(id) => Some(self.client(self.world.client(id)?)),
        }
    }

    pub fn runs_own_raft(&self) -> bool {
        self.world.protocol() == Protocol::Raft && !self.world.has_programs()
    }

    /// Drops a reason that would be a guess, and cites the paper only for a run that keeps its rules. Any other reason
    /// names the edited rules on which it may rest.
    pub fn qualified(&self, reason: Option<Reason>) -> Option<Reason> {
        if !self.runs_own_raft() {
            return None;
        }

        let mut reason = reason?;
        let Some(section) = reason.section else { return Some(reason) };
        if !self.may_deviate() {
            return Some(reason);
        }

        reason.section = None;
        for rule in OwnRule::all(self.world.edited_rules(), &[]) {
            if rules_behind(section).iter().any(|names| rule.is_among(names)) {
                reason = reason.and(rule.sentence());
            }
        }
        let caveat =
            self.deviation().map(|cause| text!("Raft's guarantees may not hold here, because {cause}.", cause));
        Some(reason.and(caveat.unwrap_or_default()))
    }

    /// Shortens the reason of a server or client to its most important sentences, which come first.
    pub fn brief(&self, reason: Reason) -> Reason {
        let reason = reason.shortened(MAX_SENTENCES);

        // A section would bring the caveat of `qualified`. These reasons rely on the rules, but not on intact disks.
        let keeps_rules = self.world.edited_rules().is_empty() && self.world.bugs().is_empty();
        let has_needless_caveat = reason.is_full() && keeps_rules && self.may_deviate();
        if has_needless_caveat { Reason { section: None, ..reason } } else { reason }
    }

    /// Returns false if the run certainly keeps the assumptions of the paper, so that a reason may make its promises.
    pub fn may_deviate(&self) -> bool {
        self.world.edited_rules().iter().any(|edited| !edited.is_paper()) || self.other_deviation().is_some()
    }

    /// Returns the way in which this run is known to leave the assumptions of the paper, as a clause. A rule in other
    /// words is none, and neither is a stricter rule.
    fn deviation(&self) -> Option<Text> {
        match self.world.edited_rules().iter().find(|edited| edited.is_unsafe_for_small_inputs()) {
            Some(edited) => Some(text!("the rule {rule} is changed", rule = Text::verbatim(edited.rule.name()))),
            None => self.other_deviation(),
        }
    }

    /// Returns a deviation that is no edited rule.
    fn other_deviation(&self) -> Option<Text> {
        if let Some(bug) = Bug::deciding(self.world.bugs()).next() {
            return Some(text!("the bug {bug} changes a rule", bug = Text::verbatim(bug.name())));
        }

        if let Some(damage) = self.finished_actions().find(|action| Fault::of(action) == Some(Fault::Loss)) {
            return Some(text!("“{step}” has damaged a disk", step = Text::verbatim(format_action(damage))));
        }

        // A scenario can declare an entry as committed although a server without it could win an election.
        let given = self.committed_at(self.starts.iter().map(|start| start.commit).max()?)?;
        (!self.rivals(given).is_empty()).then(|| text!("the initial logs do not protect their committed entries"))
    }

    pub fn finished_actions(&self) -> impl Iterator<Item = &'a Action> {
        let next_line = self.next_line;
        self.steps.iter().enumerate().flat_map(move |(index, step)| {
            let open_line = next_line.filter(|line| line.step == index);
            step.actions.iter().take(open_line.map_or(usize::MAX, |line| line.action))
        })
    }

    pub fn is_under_load(&self) -> bool {
        self.world.settings().all().load > 0
    }

    pub fn tally(&self, members: &Membership, agrees: &dyn Fn(ServerId) -> bool) -> Tally {
        facts::tally(self.world, members, agrees)
    }

    pub fn committed_at(&self, index: Index) -> Option<Position> {
        Some(Position { term: self.world.checker().committed_term(index)?, index })
    }

    /// Returns a matching message that no loss and no cut keeps from its receiver. It is held only if all of them are.
    pub fn flight(&self, from: Place, to: Place, is_match: &dyn Fn(&Flight) -> bool) -> Option<&'a Flight> {
        let on_link = self.flights.iter().copied().filter(|flight| (flight.from, flight.to) == (from, to));
        let mut matching = on_link.filter(|flight| loss_in_flight(self.world, flight).is_none() && is_match(flight));
        matching.clone().find(|flight| flight.held.is_none()).or_else(|| matching.next())
    }

    /// Returns the index of the last matching record.
    pub fn last_record(&self, is_match: &dyn Fn(&What) -> bool) -> Option<usize> {
        self.records.iter().rposition(|record| is_match(&record.what))
    }

    /// Returns the index of the first matching record from `start` on.
    pub fn next_record(&self, start: usize, is_match: &dyn Fn(&What) -> bool) -> Option<usize> {
        Some(start + self.records[start..].iter().position(|record| is_match(&record.what))?)
    }

    /// Returns the last matching decision of a server, with the index of its record.
    pub fn last_decision(&self, server: ServerId, is_match: &dyn Fn(&Note) -> bool) -> Option<(usize, &'a Note)> {
        self.records.iter().enumerate().rev().find_map(|(record_index, record)| match &record.what {
            What::Decided(id, note) if *id == server && is_match(note) => Some((record_index, note)),
            _ => None,
        })
    }

    /// Returns the message whose arrival has caused a record. The engine records an arrival directly before the
    /// receiver's reactions, so the search ends at a record of another event, server or client.
    pub fn trigger(&self, record_index: usize) -> Option<&'a Trip> {
        let record = &self.records[record_index];
        match record.what {
            // No message causes a timeout, even if the same step of the scenario has just delivered one.
            What::Decided(_, Note::Campaigns { cause: Cause::Timeout, .. } | Note::AsksFirst { .. }) => return None,
            What::Decided(..) | What::Asks { tries: 2.., .. } | What::Ended { .. } => {}
            _ => return None,
        }

        let is_of_same_step =
            |other: &&Record| other.event == record.event && other.what.subject() == record.what.subject();
        let mut earlier = self.records[..record_index].iter().rev().take_while(is_of_same_step);
        earlier.find_map(|other| if let What::Arrived(trip) = &other.what { Some(trip) } else { None })
    }

    /// Returns the message that a record is about, or that has caused it.
    pub fn message_of(&self, record_index: usize) -> Option<Followed> {
        let record = &self.records[record_index];
        let trip = record.what.ended_trip().map(|(trip, _)| trip).or_else(|| self.trigger(record_index))?;
        Some(Followed::new(trip.id, record.event.saturating_sub(1)))
    }
}

/// Returns the disks at the start of a run, or after its hidden set-up. Of the latter's entries, it has only the terms.
fn starts_of(timeline: &Timeline) -> Cow<'_, [Start]> {
    let story = timeline.run().scenario();
    let Some(setup) = first_shown_event(story).checked_sub(1) else { return Cow::Borrowed(&story.starts) };

    let start_of = |server: &Server| {
        let terms = (1..=server.log().last_index().0).map(|index| server.log().term(Index(index)).unwrap_or_default());
        // A server that the set-up has crashed no longer knows its commit index.
        let given = story.starts.iter().find(|start| start.server == server.id).map(|start| start.commit);
        Start {
            server: server.id,
            term: server.term(),
            vote: server.voted_for(),
            log: terms.map(|term| (term, None)).collect(),
            commit: server.commit().max(given.unwrap_or_default()),
        }
    };
    let run = timeline.run_at(setup.min(timeline.events()));
    run.world().servers().iter().map(start_of).collect()
}

/// The part of a run that precedes a world.
struct Past<'a> {
    records: &'a [Record],
    next_line: Option<Line>,
}

/// Returns the past of a world, which may be in the middle of a step of the scenario. All records of a step have the
/// same event number, so only a replay shows how many of them have happened.
fn past_of<'a>(world: &World, timeline: &'a Timeline) -> Past<'a> {
    let records = timeline.records();
    if core::ptr::eq(world, timeline.world()) || world.events() == 0 {
        return Past { records, next_line: timeline.open_step().map(RunByMove::next_line) };
    }

    // Replay the last step move by move until it arrives at this world, and count the records on the way.
    let mut run = RunByMove::new(timeline.run_at(world.events() - 1));
    let mut trace = Trace::new();
    let digest = world.digest();
    while run.advance(&mut trace).is_some() {
        if !run.is_inside_step() || run.run().world().digest() == digest {
            break;
        }
    }

    let end = records.partition_point(|record| record.event < world.events()) + trace.drain().count();
    Past { records: records.get(..end).unwrap_or(records), next_line: run.is_inside_step().then(|| run.next_line()) }
}

//! The reason for an event that is over, for questions in the past tense. The present reason of the same subject can be
//! about something newer: a server that has stepped down may lead again.

use alloc::vec::Vec;

use raft_core::{Note, Position, RoleName, ServerId};
use raft_sim_engine::world::event_log::What;

use super::reason::sentence;
use super::{Inspector, Reason};
use crate::narration::names;
use crate::why::PastEvent;

impl Inspector<'_> {
    /// Explains the latest such event; `None` if the records have none that is over.
    pub(super) fn past_event(&self, event: PastEvent) -> Option<Reason> {
        match event {
            PastEvent::LostLeadership(server) => self.lost_leadership(server),
            PastEvent::LostElection(server) => self.last_defeat(server),
            PastEvent::Won(server) => self.former_win(server),
            PastEvent::NoLeader => self.last_vacancy(),
            PastEvent::Uncommitted(entry) => self.late_commit(entry),
        }
    }

    fn lost_leadership(&self, server: ServerId) -> Option<Reason> {
        let is_over = |leadership| self.end_of_office(leadership).is_some();
        let leadership = self
            .newest_leadership(self.records.len(), &|leadership| leadership.leader == server && is_over(leadership))?;

        let term = leadership.term;
        self.step_down(self.end_of_office(leadership)?).or_else(|| {
            let crash = text!(
                "{server} led term {term} until it crashed, and every server restarts as a follower.",
                server,
                term
            );
            Some(Reason::plain(crash).see("§5.2"))
        })
    }

    fn last_defeat(&self, server: ServerId) -> Option<Reason> {
        let view = self.world.server(server)?.view();
        let mut undecided_or_won = view.filter(|view| view.role == RoleName::Candidate).map(|view| view.term);
        // The record of the server's next request for pre-votes, unless an election comes before it.
        let mut next_round = None;

        for (record_index, record) in self.records.iter().enumerate().rev() {
            match record.what {
                What::Decided(id, Note::Leads { term, .. }) if id == server => undecided_or_won = Some(term),
                What::Decided(id, Note::Campaigns { term, .. }) if id == server && Some(term) != undecided_or_won => {
                    return Some(Reason::plain(self.lost_election(server, term, record_index)).see("§5.2"));
                }
                What::Decided(id, Note::Campaigns { .. }) if id == server => next_round = None,
                What::Decided(id, Note::AsksFirst { .. }) if id == server => {
                    if let Some(defeat) = next_round.and_then(|end| self.lost_pre_vote(server, record_index..end)) {
                        return Some(Reason::plain(defeat).see("thesis §9.6"));
                    }
                    next_round = Some(record_index);
                }
                _ => {}
            }
        }
        None
    }

    fn former_win(&self, server: ServerId) -> Option<Reason> {
        if self.world.server(server)?.leads() {
            return None;
        }
        let (_, Note::Leads { term, votes }) =
            self.last_decision(server, &|note| matches!(note, Note::Leads { .. }))?
        else {
            return None;
        };

        let term = *term;
        let voters = names(&Vec::from_iter(self.world.ids().filter(|id| votes.contains(id))));
        let first = text!("{server} won term {term}, because {voters} voted for it.", server, term, voters);
        let shorter_log = self.win_with_shorter_log(server).unwrap_or_default();
        Some(Reason::plain(first).and(self.election_cause(term)).and(shorter_log).see("§5.2"))
    }

    /// Explains the time before the present leader was elected, by the cause that lasted longest.
    fn last_vacancy(&self) -> Option<Reason> {
        let leader = self.world.leading()?;
        let term = leader.term();
        let previous = self.leadership_before(term);

        let mut failed = self.failed_elections();
        failed.retain(|failed| failed.term < term && Some(failed.term) > previous.map(|previous| previous.term));
        let longest = self.longest_failure(&failed);

        // With PreVote, no election starts while no server reaches a majority.
        let start = previous.and_then(|previous| self.end_of_office(previous));
        let first_election = failed.first().map(|failed| failed.start).or_else(|| self.candidacy(leader.id, term));
        let isolation = start.zip(first_election).and_then(|(start, end)| {
            let wait = self.records[end].at.since(self.records[start].at);
            let is_longest = start < end && longest.is_none_or(|(_, time)| time < wait);
            let cause = if is_longest { self.past_isolation(leader.id, start..end)? } else { return None };
            Some(text!("{server} could not reach a majority while {cause}.", server = leader.id, cause))
        });

        let failure = isolation.or_else(|| longest.map(|(failed, _)| self.nobody_won(failed)));
        let first = text!("{server} is the leader now, since the election of term {term}.", server = leader.id, term);
        Some(Reason::plain(first).and(self.election_cause(term)).and(failure.unwrap_or_default()).see("§5.2"))
    }

    /// Says what a committed entry had to wait for.
    fn late_commit(&self, entry: Position) -> Option<Reason> {
        if self.committed_at(entry.index) != Some(entry) {
            return None;
        }
        let creation = self.creation_of(entry)?;
        let commit = self.commit_of(entry)?;
        let leader = self.records[creation].what.subject()?.server()?;
        let leadership = self.newest_leadership(creation + 1, &|leadership| leadership.term == entry.term)?;
        let end = self.end_of_office(leadership).filter(|end| *end < commit);

        let isolation = self.past_isolation(leader, creation..end.unwrap_or(commit));
        let cause = isolation
            .map(|cause| text!("{leader} could not commit the entry while {cause}", leader, cause))
            .or_else(|| end.map(|end| self.departure(leader, end)))
            .or_else(|| self.slow_commit(entry))?;
        Some(Reason::plain(sentence(cause)).and(self.entry(entry).first).naming(entry).see("§5.3"))
    }
}

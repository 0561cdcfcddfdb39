//! The reason why an entry is committed, lost or still open (§5.3, §5.4).
//!
//! An entry is *lost* once a committed entry rules it out, and *open* while it is neither committed nor lost. Only a
//! run without a *deviation*, such as a bug or a damaged disk, gets promises about the future.

use alloc::vec::Vec;

use raft_core::{Index, Note, Payload, Position, ServerId};
use raft_sim_engine::checks::safety::{Conflict, Violation};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::{Request, Sessions};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::{Claim, Inspector, Reason, holders, holds};
use crate::facts::votes::accepts_log;
use crate::narration::names;

impl Inspector<'_> {
    pub(super) fn entry(&self, entry: Position) -> Reason {
        let Position { index, term } = entry;
        let checker = self.world.checker();
        let committed = self.committed_at(index);
        let exists = self.has_existed(entry);

        let reason = if committed == Some(entry) {
            self.committed(entry)
        } else if committed.is_none() && index <= checker.committed() {
            let state = text!("Index {index} is committed, but its entry is no longer known", index);
            return Reason::new(Claim::State, state, text!("snapshots have replaced it")).see("§7");
        } else if !exists && term.0 == 0 {
            // A question about an index has term 0 if no log has an entry there.
            return Reason::plain(text!("No log has an entry at index {index}.", index));
        } else if !exists {
            return Reason::plain(text!("No leader has appended entry {index} of term {term}.", index, term));
        } else if let Some(winner) = self.ruled_out_by(entry) {
            self.lost(entry, winner)
        } else {
            self.open(entry)
        };

        let content = if self.is_no_op(entry) {
            text!("It is a no-op: a new leader appends this empty entry to commit any entries of earlier terms.")
        } else {
            self.duplicate(entry).unwrap_or_default()
        };
        reason.naming(entry).and(content)
    }

    /// Returns true if an entry is known to have been in a log.
    pub(super) fn has_existed(&self, entry: Position) -> bool {
        self.world.checker().created_payload(entry).is_some() || !holders(self.world, entry).is_empty()
    }

    /// Returns true for a leader's no-op (§8). An empty entry of a given log only stands for some command.
    fn is_no_op(&self, entry: Position) -> bool {
        self.world.checker().created_payload(entry) == Some(&Payload::Noop) && self.initial_holders(entry).is_empty()
    }

    /// Explains an entry of Multi-Paxos whose index is committed with other content. The terms do not decide this,
    /// because each leader gives its own term to the entries that it takes over.
    pub(super) fn replaced_in_paxos(&self, entry: Position) -> Option<Reason> {
        let Position { index, term } = entry;
        let checker = self.world.checker();
        // Term 0 stands for any entry at the index.
        if term.0 == 0 || *checker.created_payload(entry)? == checker.committed_entry(index)?.payload {
            return None;
        }

        let state = text!("Entry {index} of term {term} is not committed", index, term);
        Some(Reason::new(Claim::State, state, text!("another entry is committed in its place")))
    }

    fn committed(&self, entry: Position) -> Reason {
        let index = entry.index;
        let reason = self.counted(entry).unwrap_or_else(|| {
            let cause = if self.is_given_as_committed(index) {
                text!("the scenario starts that way")
            } else if self.may_deviate() {
                text!("a server has applied it")
            } else {
                text!("a majority stored it, or a later entry, in the leader's own term")
            };
            Reason::new(Claim::State, text!("Entry {index} is committed", index), cause).see("§5.4")
        });
        if self.may_deviate() {
            return self.without_guarantee(reason, entry);
        }

        // A reason has three sentences, so the general guarantee gives way to those about this very entry.
        let dashed = self.dashed_copies(entry);
        let has_content_sentence = self.is_no_op(entry) || self.duplicate(entry).is_some();
        let guarantee = if has_content_sentence && !dashed.is_empty() {
            Text::default()
        } else {
            text!("Every future leader has it, because no majority votes for a log without it.")
        };
        reason.claiming(Claim::Committed).and(guarantee).and(dashed)
    }

    /// Adapts the reason for a commit to a run with a deviation, in which the entry may be gone or in danger.
    /// `explaining` replaces the state before the colon, and keeps the cause of the commit.
    fn without_guarantee(&self, reason: Reason, entry: Position) -> Reason {
        let Position { index, term } = entry;
        let state = if holders(self.world, entry).is_empty() {
            text!("Entry {index} is lost, although it was committed", index)
        } else if let Some(leader) = self.world.leading()
            && leader.term() > term
            && !holds(self.world, leader, entry)
        {
            text!(
                "The leader {leader} lacks entry {index} of term {term}, although it was committed",
                leader = leader.id,
                index,
                term
            )
        } else {
            return reason.and(self.danger(entry));
        };
        reason.explaining(state).and(self.removal(entry))
    }

    pub(super) fn is_given_as_committed(&self, index: Index) -> bool {
        self.starts.iter().any(|start| start.commit >= index)
    }

    /// Explains a commit with the count of the leader that made it; `None` if the records do not have it.
    fn counted(&self, entry: Position) -> Option<Reason> {
        let record_index = self.commit_of(entry)?;
        let What::Decided(leader, Note::Commits { index: last, copies, of }) = self.records[record_index].what else {
            return None;
        };
        let counted = self.committed_at(last)?;

        // In joint consensus, the record before the commit has the counts of both sets of voters.
        let copies = match self.records[record_index.saturating_sub(1)].what {
            What::Decided(_, Note::CountsJointCopies { old, new, .. }) => text!(
                "copies on {old} of {all_old} old and {new} of {all_new} new voters",
                old = old.have,
                all_old = old.of,
                new = new.have,
                all_new = new.of
            ),
            _ => text!("{copies} of {all} copies", copies, all = of),
        };

        // The reply that has completed the majority shows the leader's term at that time.
        let is_of_older_term = self.trigger(record_index).is_some_and(|reply| reply.gist.term() > counted.term);
        let cause = if is_of_older_term {
            text!("{leader} counted {copies} of an entry from an older term", leader, copies)
        } else if counted == entry {
            text!("{leader} counted {copies} in its own term", leader, copies)
        } else {
            text!(
                "{leader} counted {copies} for the later entry {last} in its own term, which commits all before it",
                leader,
                copies,
                last
            )
        };

        let state = text!("Entry {index} is committed", index = entry.index);
        let section = if counted.term == entry.term { "§5.3" } else { "§5.4.2" };
        Some(Reason::new(Claim::State, state, cause).naming(counted).see(section))
    }

    /// Returns the committed entry that no log can have together with this one.
    pub(super) fn ruled_out_by(&self, entry: Position) -> Option<Position> {
        if let Some(committed) = self.committed_at(entry.index) {
            return (committed != entry).then_some(committed);
        }

        // Terms never decrease within a log, so a newer term at an earlier index excludes the entry too. The search
        // goes backwards, so `last` returns the first such entry in the log.
        let last = self.world.checker().committed();
        let earlier = (1..=last.0).rev().map_while(|index| self.committed_at(Index(index)));
        earlier.take_while(|committed| committed.index < entry.index && committed.term > entry.term).last()
    }

    fn lost(&self, entry: Position, winner: Position) -> Reason {
        let Position { index, term } = winner;
        let cause = match index == entry.index {
            true => text!("entry {index} of term {term} is committed in its place", index, term),
            false => text!("it cannot follow the newer entry {index} of term {term}, which is committed", index, term),
        };

        let Position { index, term } = entry;
        let has_applied = |server: &Server| server.commit() >= index && server.log().holds(entry);
        let (claim, state) = if !self.may_deviate() {
            (Claim::Lost, text!("Entry {index} of term {term} will never be committed", index, term))
        } else if self.world.servers().iter().any(has_applied) {
            (
                Claim::State,
                text!("Entry {index} of term {term} is applied, but conflicts with an earlier commit", index, term),
            )
        } else {
            (Claim::State, text!("Entry {index} of term {term} is not committed", index, term))
        };
        Reason::new(claim, state, cause).and(self.removal(entry)).see("§5.3")
    }

    fn open(&self, entry: Position) -> Reason {
        let index = entry.index;
        let state = text!("Entry {index} is not committed", index);
        let reason = match self.world.leading().filter(|leader| leader.term() >= entry.term) {
            Some(leader) if holds(self.world, leader, entry) => self.uncommitted(leader, entry),
            _ if holders(self.world, entry).is_empty() => {
                Reason::new(Claim::State, state, text!("no log has it any more"))
            }
            Some(leader) => {
                let cause =
                    text!("{leader} leads term {term} without that entry", leader = leader.id, term = leader.term());
                Reason::new(Claim::State, state, cause).and(text!("No committed entry rules it out yet.")).see("§5.3")
            }
            None => self.no_leader().explaining(text!("Entry {index} has no leader that could commit it", index)),
        };
        if !self.is_safe(entry) {
            return reason.and(self.removal(entry));
        }

        // The cause stays, because the leader and the client still wait for the same thing.
        reason.explaining(match self.world.leading().filter(|leader| leader.term() >= entry.term) {
            Some(leader) => text!(
                "Entry {index} is safe on a majority, but the leader {leader} does not know that yet",
                index,
                leader = leader.id
            ),
            None => text!("Entry {index} is safe on a majority, but has no leader that could find that out", index),
        })
    }

    /// Returns the voters whose logs could win an election without an entry.
    pub(super) fn rivals(&self, entry: Position) -> Vec<ServerId> {
        let world = self.world;
        let can_win = |rival: &&Server| {
            let members = rival.view().map_or(world.latest_members(), |view| view.members);
            members.votes(rival.id) && self.tally(members, &|voter| accepts_log(world, voter, rival.id)).agreed
        };

        world
            .servers()
            .iter()
            .filter(|server| !holds(world, server, entry))
            .filter(can_win)
            .map(|server| server.id)
            .collect()
    }

    /// Names the servers that could still replace an entry, as in Figure 8.
    pub(super) fn danger(&self, entry: Position) -> Text {
        match &self.rivals(entry)[..] {
            [] => Text::default(),
            rivals => text!(
                "{rivals} could still win an election without this entry, and replace it.",
                rivals = names(rivals)
            ),
        }
    }

    /// Names the servers that have removed an entry for a leader's entries.
    fn removal(&self, entry: Position) -> Text {
        let mut servers = Vec::new();
        let mut leaders = Vec::new();
        for record_index in self.events_of_entry(entry) {
            if let What::Decided(server, Note::Truncates { .. }) = self.records[record_index].what
                && !servers.contains(&server)
                && let Some(leader) = self.trigger(record_index).and_then(|trip| trip.from.server())
            {
                servers.push(server);
                if !leaders.contains(&leader) {
                    leaders.push(leader);
                }
            }
        }

        if servers.is_empty() {
            return Text::default();
        }
        text!("{servers} removed it to match {leaders}.", servers = names(&servers), leaders = names(&leaders))
    }

    pub(super) fn request_in(&self, entry: Position) -> Option<Request> {
        match self.world.checker().created_payload(entry)? {
            Payload::Command(command) => Request::decode(command),
            _ => None,
        }
    }

    /// Returns the request that a leader appends in a record. Two leaders of one term can append different ones at one
    /// position. The checker keeps only the first of them, so a later one is known only while its leader has it.
    pub(super) fn appended_request(&self, record_index: usize) -> Option<Request> {
        let What::Decided(leader, Note::AppendsCommand { at }) = self.records[record_index].what else { return None };
        let is_disputed = |violation: &Violation| matches!(violation.clash, Conflict::LogsDisagree { .. });
        if !self.world.checker().violations().iter().any(is_disputed) {
            return self.request_in(at);
        }

        let mut creations = self.creations_of(at);
        if creations.next() == Some(record_index) && self.has_all_records && self.initial_holders(at).is_empty() {
            return self.request_in(at);
        }

        // The leader can have lost its entry, and got the other one since.
        let entry = self.world.server(leader)?.log().entry(at.index).filter(|entry| entry.term == at.term)?;
        let has_replaced_it = self.records[record_index + 1..].iter().any(|record| match record.what {
            What::Decided(id, Note::Stores { first, last }) => id == leader && (first..=last).contains(&at.index),
            What::Decided(id, Note::AppendsCommand { at: again }) => id == leader && again == at,
            _ => false,
        });
        match &entry.payload {
            Payload::Command(command) if !has_replaced_it => Request::decode(command),
            _ => None,
        }
    }

    /// Names the other entry of a request that was sent twice (thesis §6.3).
    fn duplicate(&self, entry: Position) -> Option<Text> {
        let Request { client, serial, sessions, operation } = self.request_in(entry)?;
        let client = client?;

        // Prefer the entry through which a write has taken effect, and otherwise name the request's first entry.
        // With a broken rule, the committed entry at that index can be another one than the applied write.
        let checker = self.world.checker();
        let has_request =
            |index: &Index| checker.committed_entry(*index).is_some_and(|entry| Request::is_in(entry, client, serial));
        let applied =
            checker.first_applied(client, serial).filter(has_request).and_then(|index| self.committed_at(index));
        let original = self.entries_of_request(client, serial).first().copied().filter(|first| *first < entry);
        let Some(applied) = applied.filter(|applied| *applied != entry && !operation.is_read()) else {
            let Position { index, term } = original?;
            return Some(text!("It is {client}'s retry of entry {index} of term {term}.", client, index, term));
        };

        let Position { index, term } = applied;
        let is_committed = self.committed_at(entry.index) == Some(entry);
        Some(match is_committed {
            false
                if let Some(original) = original
                    && applied > entry =>
            {
                text!(
                    "It is {client}'s retry of entry {first} of term {first_term}, and a later retry was saved as entry {index} of term {term}.",
                    client,
                    first = original.index,
                    first_term = original.term,
                    index,
                    term
                )
            }
            false if applied > entry => {
                text!("{client}'s retry was saved as entry {index} of term {term}.", client, index, term)
            }
            true if sessions == Sessions::Off => {
                text!("It repeats entry {index} of term {term}, and without sessions both take effect.", index, term)
            }
            true if let Some(server) = self.applied_again_by(entry.index) => {
                text!(
                    "It repeats entry {index} of term {term}, and {server} has applied it again.",
                    index,
                    term,
                    server
                )
            }
            true if !self.may_deviate() => {
                text!("It repeats entry {index} of term {term}, so sessions skip it as a duplicate.", index, term)
            }
            _ => text!("It repeats the request in entry {index} of term {term}.", index, term),
        })
    }

    /// Returns a server that is known to have applied a request for the second time at an index.
    fn applied_again_by(&self, index: Index) -> Option<ServerId> {
        self.world.checker().violations().iter().find_map(|violation| match violation.clash {
            Conflict::DoneTwice { server, second, .. } if second == index => Some(server),
            _ => None,
        })
    }
}

//! The judge's facts: the world before and after an event, and what it has seen in earlier worlds. It reads no
//! records and no notes.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use raft_core::{
    Entry, Envelope, Index, Log, Membership, Message, Payload, Position, Progress, RuleSet, ServerId, Term, View,
    VoteRefusal,
};
use raft_sim::scenario::{Action, Protocol, Who};
use raft_sim::world::World;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::event_log::Trace;
use raft_sim::world::network::{Flight, Parcel, Place};

/// One event or action.
#[derive(Clone)]
pub struct Moment {
    pub before: World,
    pub after: World,
    pub action: Option<Action>,
    /// The message that left the network.
    pub gone: Option<Flight>,
}

/// The history up to a moment, inclusive.
#[derive(Default)]
pub struct History {
    pub leaders: BTreeSet<(Term, ServerId)>,
    /// The terms that ended with the crash of their leader.
    pub crashed_leaders: BTreeSet<(Term, ServerId)>,
    /// The votes that arrived: term, voter and candidate.
    pub votes: BTreeSet<(Term, ServerId, ServerId)>,
    /// The servers that a voter has told of their removal.
    pub told_of_removal: BTreeSet<ServerId>,
    /// The applied entries. An entry is unknown if a snapshot replaced it in the same event.
    pub applied: Vec<(ServerId, Index, Option<Entry>)>,
    /// The moments at which a request for a vote or a pre-vote arrived.
    pub requests: Vec<Moment>,
}

impl History {
    pub fn add(&mut self, moment: &Moment) {
        for (was, is) in moment.before.servers().iter().zip(moment.after.servers()) {
            if is.leads() {
                self.leaders.insert((is.term(), is.id));
            } else if was.leads() && moment.stops(is.id) {
                self.crashed_leaders.insert((was.term(), is.id));
            }
            if is.commit() != moment.commit_before(is.id) {
                let new = Index::all(moment.commit_before(is.id).next()..=is.commit());
                self.applied.extend(new.map(|index| (is.id, index, moment.entry(is.id, index).cloned())));
            }
        }
        let Some(Envelope { from, to, term, message }) = moment.envelope() else { return };
        match message {
            Message::RequestVote { .. } | Message::RequestPreVote { .. } => self.requests.push(moment.clone()),
            Message::RequestVoteReply { refused: None } => _ = self.votes.insert((*term, *from, *to)),
            Message::RequestVoteReply { refused: Some(VoteRefusal::Removed { .. }) }
            | Message::PreVoteReply { refused: Some(VoteRefusal::Removed { .. }), .. } => {
                self.told_of_removal.insert(*to);
            }
            _ => {}
        }
    }

    /// Returns true if a server has applied a fitting entry at an index. `None` stands for any server.
    pub fn has_applied(&self, server: Option<ServerId>, index: Index, fits: impl Fn(&Entry) -> bool) -> bool {
        let mut there = self.applied.iter().filter(|(id, at, _)| *at == index && server.is_none_or(|one| one == *id));
        there.any(|(.., entry)| entry.as_ref().is_none_or(&fits))
    }
}

/// The world of the moment.
impl Moment {
    pub fn at(world: &World) -> Moment {
        Moment { before: world.clone(), after: world.clone(), action: None, gone: None }
    }

    /// Goes to the next moment: an action, or without one the next event.
    pub fn advance(&mut self, action: Option<Action>, trace: &mut Trace) {
        self.before.clone_from(&self.after);
        match &action {
            Some(action) => _ = self.after.act(action, trace),
            None => _ = self.after.step(trace),
        }
        let (before, after) = (self.before.flights(), self.after.flights());
        let place = before.iter().zip(&after).take_while(|(was, is)| was.id == is.id).count();
        let moves = matches!(action, None | Some(Action::Deliver(_) | Action::Drop(_)));
        self.gone = before.get(place).filter(|_| moves).map(|flight| (*flight).clone());
        self.action = action;
    }

    /// Returns true if the run has its own expression for a rule.
    pub fn edits(&self, rule: &str) -> bool {
        self.own_rules().any(|line| line.split(" = ").next() == Some(rule))
    }

    pub fn own_rules(&self) -> impl Iterator<Item = String> {
        let bugs = Bug::deciding(self.after.bugs()).filter_map(|bug| bug.row().as_rule().map(String::from));
        self.after.edited_rules().iter().map(ToString::to_string).chain(bugs)
    }

    pub fn rules(&self) -> &impl RuleSet {
        &self.after.in_force().rules
    }

    /// Returns true if these servers are a majority. The rules of the run define the word.
    pub fn is_majority(&self, members: &Membership, agrees: impl Fn(ServerId) -> bool) -> bool {
        let enough =
            |set: &[ServerId]| set.iter().filter(|id| agrees(**id)).count() >= self.rules().majority(set.len());
        match members.is_joint() {
            true => self.rules().joint_agreement(enough(&members.voters), enough(&members.outgoing)),
            false => enough(&members.voters),
        }
    }
}

/// The messages of the moment.
impl Moment {
    /// Returns the message between servers that left the network.
    pub fn envelope(&self) -> Option<&Envelope> {
        if let Parcel::Raft(envelope) = &self.gone.as_ref()?.parcel { Some(envelope) } else { None }
    }

    /// Returns the message that arrived on a link.
    pub fn message(&self, from: ServerId, to: ServerId) -> Option<&Message> {
        self.envelope().filter(|it| (it.from, it.to) == (from, to)).map(|it| &it.message)
    }

    /// Returns the entries of the arriving message, after their previous position.
    pub fn carried(&self) -> Option<(Position, &[Entry])> {
        match &self.envelope()?.message {
            Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } => {
                Some((*previous, entries))
            }
            _ => None,
        }
    }

    pub fn carried_at(&self, index: Index) -> Option<&Entry> {
        let (previous, entries) = self.carried()?;
        entries.get(index.0.checked_sub(previous.index.0 + 1)? as usize)
    }

    /// Returns the new messages.
    pub fn sent(&self) -> impl Iterator<Item = &Flight> {
        self.after.flights().into_iter().filter(|flight| flight.id > self.before.flights_sent())
    }

    pub fn sends(&self, from: ServerId, to: ServerId, fits: impl Fn(&Message) -> bool) -> bool {
        let mut on_link = self.sent().filter(|it| (it.from, it.to) == (Place::Server(from), Place::Server(to)));
        on_link.any(|flight| matches!(&flight.parcel, Parcel::Raft(envelope) if fits(&envelope.message)))
    }

    /// Returns true if a server rejects AppendEntries. With leases, the reply waits until its first term is on disk.
    pub fn rejects(&self, from: ServerId, to: ServerId) -> bool {
        let is_withheld = self.after.server(from).is_some_and(|it| it.disk().state.term.0 == 0 && it.term().0 > 0);
        is_withheld || self.sends(from, to, |reply| matches!(reply, Message::AppendRefused { .. }))
    }
}

/// One server at the moment.
impl Moment {
    pub fn logs(&self, id: ServerId) -> Option<[&Log; 2]> {
        Some([self.before.server(id)?.log(), self.after.server(id)?.log()])
    }

    /// Returns an entry that a server has, or had during the event.
    pub fn entry(&self, id: ServerId, index: Index) -> Option<&Entry> {
        let [was, is] = self.logs(id)?;
        is.entry(index).or_else(|| was.entry(index).filter(|_| self.carried_at(index).is_none()))
    }

    /// Returns true if the process of the server ends. Two actions start it again at once.
    pub fn stops(&self, id: ServerId) -> bool {
        let is_paxos = self.after.protocol() != Protocol::Raft;
        match &self.action {
            Some(Action::ForceNewCluster(who)) => *who == Who::Server(id),
            Some(Action::Reconfigure { via, .. }) => is_paxos && *via == Some(Who::Server(id)),
            _ => self.after.server(id).is_some_and(|server| !server.is_up()),
        }
    }

    pub fn commit_before(&self, id: ServerId) -> Index {
        self.before.server(id).filter(|_| !self.stops(id)).map_or(Index(0), |server| server.commit())
    }

    pub fn views(&self, id: ServerId) -> Option<[View<'_>; 2]> {
        Some([self.before.server(id)?.view()?, self.after.server(id)?.view()?])
    }

    /// Returns each configuration that a server had during the event.
    pub fn configurations(&self, id: ServerId) -> Option<Vec<Membership>> {
        let [was, is] = self.views(id)?;
        let between = Index::all(was.last.index.next()..=is.last.index).filter_map(|index| {
            let entry = self.entry(id, index).or(self.after.checker().committed_entry(index))?;
            if let Payload::Membership(members) = &entry.payload { Some(&**members) } else { None }
        });
        // With a tiny majority, joint consensus can begin, end and disappear into a snapshot in one event.
        let is_hidden = is.snapshot.index > was.last.index && is.members_index > was.last.index.next();
        let joint = is_hidden.then(|| Membership { outgoing: was.members.voters.clone(), ..is.members.clone() });
        Some([was.members, is.members].into_iter().chain(between).cloned().chain(joint).collect())
    }

    /// Returns the index that the arriving message acknowledges.
    pub fn acknowledged(&self, from: ServerId, to: ServerId) -> Option<Index> {
        match self.message(from, to)? {
            Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => Some(*matched),
            Message::HeartbeatReply { verified, .. } => Some(*verified),
            Message::StreamOpen { last, .. } => Some(last.index),
            Message::AppendRefused { previous, .. } => Some(self.rules().refusal_proves(*previous)),
            _ => None,
        }
    }

    /// Returns the numbers of copies that a leader can have counted during the event. Its own write can end in it.
    pub fn copies(&self, id: ServerId, index: Index, voters: &[ServerId]) -> Option<RangeInclusive<usize>> {
        let views = self.views(id)?;
        let has = |voter: &&ServerId| {
            let known = views.iter().filter_map(|view| Some(progress(view, **voter)?.matched));
            **voter != id && known.chain(self.acknowledged(**voter, id)).any(|matched| matched >= index)
        };
        let others = voters.iter().filter(has).count();
        let [least, most] = views.map(|view| others + usize::from(voters.contains(&id) && view.durable >= index));
        Some(least.min(most)..=least.max(most))
    }
}

/// Returns what a leader knows of a follower.
pub fn progress<'a>(leader: &View<'a>, follower: ServerId) -> Option<&'a Progress> {
    leader.followers.iter().find(|progress| progress.server == follower)
}

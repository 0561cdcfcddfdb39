//! The obstacles to a majority. Elections, commits and reads each find the obstacle of every voter, and only
//! those that cost the majority are the reason: one crashed server of five explains nothing.
//!
//! For example, a leader of five needs two more copies. S2 and S3 are down, S4 is behind, and the reply of S5 is in
//! flight. The crashes alone leave a majority, and together with S4's lag they do not. So that lag is the *deciding*
//! obstacle, and the cause names S2, S3 and S4.

use alloc::vec::Vec;

use raft_core::{Membership, ServerId, View};
use raft_sim_engine::world::network::{Flight, Loss};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_scenario::text::Text;

use super::{Claim, Inspector};
use crate::facts::links::{Link, link};
use crate::facts::runs;
use crate::narration::names;

/// The reason why a server lacks the agreement of a voter, from the most lasting to the most fleeting.
///
/// The order matters: `is_fault`, `rules_out_vote`, `no_leader.rs` and `replication.rs` use variants as thresholds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Obstacle {
    Down,
    Paused,
    Cut,
    /// Only the way to the voter is cut.
    CutThere,
    /// Only the way back is cut.
    CutBack,
    TotalLoss,
    NewerLog,
    KnowsRemoval,
    NewerTerm,
    HearsLeader,
    VotedForOther,
    /// The voter got the request, and crashed before its reply left.
    CrashedFirst,
    /// The voter has not answered, and takes itself for a learner or a stranger.
    UnawareVoter,
    /// The voter has not answered, and no record says why.
    Silent,
    /// The voter was down or cut off when a message was due.
    Missed,
    Lost,
    Held,
    NeedsSnapshot,
    Behind,
    /// The leader sends nothing new before a reply to earlier entries.
    AwaitsEarlier,
    Unsent,
    /// A vote request leaves only when the candidate's own vote is on its disk.
    OwnDisk,
    RequestInFlight,
    Disk,
    /// The voter has the entry, and no message says so.
    Unconfirmed,
    ReplyInFlight,
}

/// The obstacles that cost a majority.
pub(super) struct Shortfall {
    /// The most fleeting of them.
    pub deciding: Obstacle,
    /// All of them, as a clause.
    pub cause: Text,
}

/// A [`Shortfall`] before it is put into words.
struct Missing {
    deciding: Obstacle,
    voters: Vec<(ServerId, Obstacle)>,
}

impl Obstacle {
    /// Returns the obstacle that a lost message leaves.
    pub fn of_loss(loss: Loss) -> Obstacle {
        if matches!(loss, Loss::Cut | Loss::Down) { Obstacle::Missed } else { Obstacle::Lost }
    }

    /// Returns true if it lasts until somebody repairs it.
    pub fn is_fault(self) -> bool {
        self <= Obstacle::TotalLoss
    }

    /// Returns true if a candidate cannot get the vote by waiting: there is a fault, a refusal or a lost message.
    pub fn rules_out_vote(self) -> bool {
        self <= Obstacle::Lost
    }

    pub fn claim(self) -> Claim {
        if self.is_fault() { Claim::Blocked } else { Claim::Waiting }
    }

    pub fn unless_held(self, flight: &Flight) -> Obstacle {
        if flight.held.is_some() { Obstacle::Held } else { self }
    }

    /// Returns what it means for a server that the reply to its request met this obstacle; `None` if the server itself
    /// was down or paused.
    pub fn of_reply(self) -> Option<Obstacle> {
        match self {
            Obstacle::Down | Obstacle::Paused => None,
            Obstacle::CutThere => Some(Obstacle::CutBack),
            _ => Some(self),
        }
    }

    /// Says that this obstacle stood between a server and some voters at an earlier time.
    pub fn past_clause(self, server: ServerId, voters: &[ServerId]) -> Text {
        let is_one = voters.len() == 1;
        let others = names(voters);
        match self {
            Obstacle::Down if is_one => text!("{others} was down", others),
            Obstacle::Down => text!("{others} were down", others),
            Obstacle::Paused if is_one => text!("{others} was paused", others),
            Obstacle::Paused => text!("{others} were paused", others),
            Obstacle::Cut => text!("{server} was cut off from {others}", server, others),
            Obstacle::CutThere => text!("the way from {server} to {others} was cut", server, others),
            Obstacle::CutBack => text!("the way from {others} to {server} was cut", others, server),
            Obstacle::NewerLog => text!("the log of {server} was too old for {others}", server, others),
            Obstacle::KnowsRemoval => text!("{server} was no longer a voter for {others}", server, others),
            Obstacle::NewerTerm => text!("a newer term had begun on {others}", others),
            Obstacle::VotedForOther => text!("{others} had voted for another candidate", others),
            Obstacle::HearsLeader | Obstacle::Missed | Obstacle::Lost => self.clause(server, voters),
            _ => text!("no reply of {others} arrived in time", others),
        }
    }

    /// Says that this obstacle stands between a server and some voters.
    pub fn clause(self, server: ServerId, voters: &[ServerId]) -> Text {
        let is_one = voters.len() == 1;
        let others = names(voters);
        match self {
            Obstacle::Down if is_one => text!("{others} is down", others),
            Obstacle::Down => text!("{others} are down", others),
            Obstacle::Paused if is_one => text!("{others} is paused", others),
            Obstacle::Paused => text!("{others} are paused", others),
            Obstacle::Cut => text!("{server} is cut off from {others}", server, others),
            Obstacle::CutThere => text!("the way from {server} to {others} is cut", server, others),
            Obstacle::CutBack => text!("the way from {others} to {server} is cut", others, server),
            Obstacle::TotalLoss => {
                text!("the network loses all of {server}'s messages to or from {others}", server, others)
            }
            Obstacle::NewerLog => text!("the log of {server} is too old for {others}", server, others),
            Obstacle::KnowsRemoval => text!("{server} is no longer a voter for {others}", server, others),
            Obstacle::NewerTerm => text!("a newer term has begun on {others}", others),
            Obstacle::HearsLeader => text!("{others} still trusted a leader when {server} asked", others, server),
            Obstacle::VotedForOther => text!("{others} already voted for another candidate", others),
            Obstacle::CrashedFirst => {
                text!("{others} crashed before answering the request of {server}", others, server)
            }
            Obstacle::UnawareVoter if is_one => {
                text!("{others} has not answered, and does not know that it is a voter", others)
            }
            Obstacle::UnawareVoter => text!("{others} have not answered, and do not know that they are voters", others),
            Obstacle::Silent => text!("no vote of {others} has arrived", others),
            Obstacle::Missed => {
                text!("an earlier crash or cut stopped {server}'s messages to or from {others}", server, others)
            }
            Obstacle::Lost => text!("the network lost {server}'s messages to or from {others}", server, others),
            Obstacle::Held => text!("the network holds {server}'s messages to or from {others}", server, others),
            Obstacle::NeedsSnapshot => text!("{others} must first install a snapshot", others),
            Obstacle::Behind => text!("{others} must first catch up on earlier entries", others),
            Obstacle::AwaitsEarlier => {
                text!("{server} still waits for {others} to acknowledge earlier entries", server, others)
            }
            Obstacle::Unsent => text!("{server} has yet to send the entry to {others}", server, others),
            Obstacle::OwnDisk => {
                text!("{server} must write its own vote to disk before it asks {others}", server, others)
            }
            Obstacle::RequestInFlight => {
                text!("the request of {server} is still on its way to {others}", server, others)
            }
            Obstacle::Disk => text!("{others} must first finish writing to disk", others),
            Obstacle::Unconfirmed => text!("{server} has no acknowledgement from {others} yet", server, others),
            Obstacle::ReplyInFlight if is_one => text!("the reply of {others} is still on its way", others),
            Obstacle::ReplyInFlight => text!("the replies of {others} are still on their way", others),
        }
    }
}

impl Inspector<'_> {
    /// Returns the fault that stops a new request to another server, or its reply. With the same server twice, it
    /// returns that server's own crash or pause.
    pub(super) fn fault(&self, server: ServerId, other: ServerId) -> Option<Obstacle> {
        let world = self.world;
        match world.server(other).map(Server::condition) {
            None | Some(Condition::Down) => return Some(Obstacle::Down),
            Some(Condition::Paused) => return Some(Obstacle::Paused),
            Some(Condition::Up) if server == other => return None,
            Some(Condition::Up) => {}
        }

        let is_dead = link(world, server, other).min(link(world, other, server)) == Link::Dead;
        is_dead.then(|| match (world.is_cut(server, other), world.is_cut(other, server)) {
            (true, true) => Obstacle::Cut,
            (true, false) => Obstacle::CutThere,
            (false, true) => Obstacle::CutBack,
            (false, false) => Obstacle::TotalLoss,
        })
    }

    /// Returns the fault that keeps new messages of a sender from a server, as a clause.
    pub(super) fn silence(&self, server: ServerId, sender: ServerId) -> Option<Text> {
        if runs(self.world, sender) && link(self.world, sender, server) != Link::Dead {
            return None;
        }

        let fault = match self.fault(server, sender)? {
            // A cut in the other direction is not what stops these messages.
            Obstacle::CutThere => Obstacle::TotalLoss,
            fault => fault,
        };
        Some(fault.clause(server, &[sender]))
    }

    /// Returns the faults that keep a voter from a majority in any new election, as a clause.
    pub(super) fn isolation(&self, view: &View<'_>) -> Option<Text> {
        if !view.members.votes(view.id) {
            return None;
        }
        Some(self.shortfall(view.id, view.members, &|voter| self.fault(view.id, voter))?.cause)
    }

    /// Returns the most lasting obstacles that leave a server without a majority; `None` if it has one.
    pub(super) fn shortfall(
        &self,
        server: ServerId,
        members: &Membership,
        obstacle_of: &dyn Fn(ServerId) -> Option<Obstacle>,
    ) -> Option<Shortfall> {
        // With a changed rule, even all voters may be no majority. `Down` stands for that, because no wait ends it.
        if !self.tally(members, &|_| true).agreed {
            let cause = text!("the changed rule accepts no majority of these voters");
            return Some(Shortfall { deciding: Obstacle::Down, cause });
        }

        let mut missing = self.costly_obstacles(members, obstacle_of)?;
        self.add_hidden_cuts(server, &mut missing.voters);
        Some(Shortfall { deciding: missing.deciding, cause: list_obstacles(server, missing.voters, Obstacle::clause) })
    }

    /// Like [`Self::shortfall`], for the obstacles of an earlier time.
    pub(super) fn past_shortfall(
        &self,
        server: ServerId,
        members: &Membership,
        obstacle_of: &dyn Fn(ServerId) -> Option<Obstacle>,
    ) -> Option<Shortfall> {
        let Missing { deciding, voters } = self.costly_obstacles(members, obstacle_of)?;
        Some(Shortfall { deciding, cause: list_obstacles(server, voters, Obstacle::past_clause) })
    }

    fn costly_obstacles(
        &self,
        members: &Membership,
        obstacle_of: &dyn Fn(ServerId) -> Option<Obstacle>,
    ) -> Option<Missing> {
        let mut missing: Vec<(ServerId, Obstacle)> =
            members.all_voters().into_iter().filter_map(|voter| Some((voter, obstacle_of(voter)?))).collect();
        let deciding = self.deciding_obstacle(members, &missing)?;

        if deciding.is_fault() {
            // All faults are named together, because repairing only some of them may not be enough.
            missing.retain(|(_, obstacle)| obstacle.is_fault());
        } else if self.costs_majority(members, &missing, &|obstacle| obstacle == deciding) {
            // This obstacle costs the majority alone, so the others need no mention.
            missing.retain(|(_, obstacle)| *obstacle == deciding);
        } else {
            missing.retain(|(_, obstacle)| *obstacle <= deciding);
        }
        Some(Missing { deciding, voters: missing })
    }

    /// Returns the first obstacle that costs the majority together with all more lasting ones.
    fn deciding_obstacle(&self, members: &Membership, missing: &[(ServerId, Obstacle)]) -> Option<Obstacle> {
        let obstacles = missing.iter().map(|(_, obstacle)| *obstacle);
        obstacles.filter(|limit| self.costs_majority(members, missing, &|obstacle| obstacle <= *limit)).min()
    }

    /// Returns true if there is no majority without the voters whose obstacles are selected.
    fn costs_majority(
        &self,
        members: &Membership,
        missing: &[(ServerId, Obstacle)],
        is_selected: &dyn Fn(Obstacle) -> bool,
    ) -> bool {
        let is_blocked = |voter| missing.iter().any(|(id, obstacle)| *id == voter && is_selected(*obstacle));
        !self.tally(members, &|voter| !is_blocked(voter)).agreed
    }

    /// Adds the cuts to voters that are down or paused, because a restart alone does not bring those back.
    fn add_hidden_cuts(&self, server: ServerId, missing: &mut Vec<(ServerId, Obstacle)>) {
        for (voter, obstacle) in missing.clone() {
            let is_stopped = matches!(obstacle, Obstacle::Down | Obstacle::Paused);
            if is_stopped && self.world.is_cut(server, voter) && self.world.is_cut(voter, server) {
                let position = missing.partition_point(|(id, _)| *id < voter);
                missing.insert(position, (voter, Obstacle::Cut));
            }
        }
    }

    /// Returns the sentence that says whose agreement a server needs, and if that follows from an outdated
    /// configuration.
    pub(super) fn majority_of(&self, view: &View<'_>) -> Text {
        self.outdated_voters(view).unwrap_or_else(|| self.majority_size(view.members))
    }

    /// Returns a sentence if a server has missed a committed change of the voters.
    pub(super) fn outdated_voters(&self, view: &View<'_>) -> Option<Text> {
        let (index, members) = self.committed_members();
        let has_missed_change = index > view.members_index && members.all_voters() != view.members.all_voters();
        has_missed_change.then(|| lacks_configuration(view))
    }

    /// Returns the sentence that says how many voters must agree.
    pub(super) fn majority_size(&self, members: &Membership) -> Text {
        if members.is_joint() {
            let old = names(&members.outgoing);
            let new = names(&members.voters);
            return text!("Joint consensus needs a majority of {old}, and another of {new}.", old, new);
        }

        let tally = self.tally(members, &|_| true);
        text!("A majority needs {need} of the {all} voters.", need = tally.need, all = tally.of)
    }
}

/// Returns the sentence about a server that counts in an outdated configuration.
pub(super) fn lacks_configuration(view: &View<'_>) -> Text {
    let voters = names(&view.members.all_voters());
    text!("{server} lacks the latest configuration, and counts the votes of {voters}.", server = view.id, voters)
}

/// Joins one clause for each kind of obstacle, the most fleeting first, in the form `a, b, and c`.
fn list_obstacles(
    server: ServerId,
    mut missing: Vec<(ServerId, Obstacle)>,
    clause_of: fn(Obstacle, ServerId, &[ServerId]) -> Text,
) -> Text {
    let mut list = Text::default();
    while let Some(next) = missing.iter().map(|(_, obstacle)| *obstacle).max() {
        let voters: Vec<ServerId> =
            missing.iter().filter(|(_, obstacle)| *obstacle == next).map(|(id, _)| *id).collect();
        missing.retain(|(_, obstacle)| *obstacle != next);

        let clause = clause_of(next, server, &voters);
        let is_in_middle = !list.is_empty() && !missing.is_empty();
        list =
            if is_in_middle { text!("{first}, {second}", first = list, second = clause) } else { both(list, clause) };
    }
    list
}

/// Joins two clauses, of which the first may be empty.
pub(super) fn both(first: Text, second: Text) -> Text {
    if first.is_empty() { second } else { text!("{first}, and {second}", first, second) }
}

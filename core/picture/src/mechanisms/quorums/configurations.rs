//! The voters during a change of the configuration, with the copies or votes that they have (§6).

use alloc::vec::Vec;

use raft_core::{Index, Membership, Position, RoleName, RuleSet, ServerId, Term, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::{Quorum, Rail, lack_in_words, rail};
use crate::mechanisms::remark::joined;
use crate::mechanisms::votes::electoral_view;
use crate::wording::Wording;

/// The importance of a server's configuration. The derived order compares the fields from the top.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_leader: bool,
    is_active: bool,
    term: Term,
    last: Position,
}

fn rank(view: &View<'_>) -> Rank {
    let is_active = view.role != RoleName::Follower;
    Rank { is_leader: view.role == RoleName::Leader, is_active, term: view.term, last: view.last }
}

/// Returns the voters of the most important server, beside those of a server that disagrees.
pub fn read(world: &World) -> Option<Quorum> {
    let views = world.servers().iter().filter_map(|server| electoral_view(world, server));
    let views: Vec<_> = views.filter(|it| !it.members.voters.is_empty()).collect();
    let main = views.iter().max_by_key(|view| rank(view))?;
    // Removed servers keep their configuration for ever, which matters only if they campaign or are its majority.
    let can_decide = |members: &Membership| {
        let holders = views.iter().filter(|it| it.members == members && members.votes(it.id));
        holders.count() >= world.in_force().rules.majority(members.voters.len())
    };
    let matters =
        |view: &View<'_>| view.role != RoleName::Follower || main.members.contains(view.id) || can_decide(view.members);
    let others = views.iter().filter(|view| view.members.voters != main.members.voters && matters(view));
    let Some(other) = others.max_by_key(|view| rank(view)) else { return Some(own_sets(world, main, None)) };
    let are_rivals = other.role != RoleName::Follower && !other.members.is_joint() && !main.members.is_joint();
    if !are_rivals {
        return Some(own_sets(world, main, Some(other)));
    }
    let is_other_older = (other.members_index, other.id) < (main.members_index, main.id);
    Some(rivals(world, if is_other_older { [other, main] } else { [main, other] }))
}

/// Counts for a server in a set: the copies of its entry at an index, or else its votes.
fn count(world: &World, view: &View<'_>, title: Text, voters: &[ServerId], index: Option<Index>) -> Rail {
    let entry = index.and_then(|index| world.server(view.id)?.log().position(index));
    let agrees = |server: &Server| match entry {
        Some(entry) => server.disk().log.holds(entry) || server.disk().log.base().index > entry.index,
        None if view.role == RoleName::Leader => (server.term(), server.voted_for()) == (view.term, Some(view.id)),
        None => view.votes.contains(&server.id),
    };
    rail(world, title, voters, view.term, &|id| world.server(id).is_some_and(agrees))
}

fn basis(view: &View<'_>, index: Option<Index>) -> Text {
    match index {
        Some(index) => text!("copies of entry {index}", index),
        None if view.role == RoleName::PreCandidate => text!("pre-votes for {server}", server = view.id),
        None => text!("votes for {server}", server = view.id),
    }
}

/// Returns the index of a leader's configuration, if it has appended that itself.
fn own_change(world: &World, view: &View<'_>) -> Option<Index> {
    let term = world.server(view.id)?.log().term(view.members_index)?;
    (view.role == RoleName::Leader && term == view.term).then_some(view.members_index)
}

/// Returns the index whose copies count for one of two rivals; `None` if its votes count.
fn counted_index(world: &World, view: &View<'_>) -> Option<Index> {
    if let Some(index) = own_change(world, view) {
        return Some(index);
    }
    // A leader that other voters have elected has only copies to show.
    let lacks_votes = count(world, view, Text::default(), &view.members.voters, None).lack() > 0;
    let latest = view.commit.next().min(view.last.index);
    (view.role == RoleName::Leader && lacks_votes && latest > Index(0)).then_some(latest)
}

/// Returns the counts of two leaders or candidates with different voters, the older configuration first.
fn rivals(world: &World, views: [&View<'_>; 2]) -> Quorum {
    let column = |view: &View<'_>| counted_index(world, view);
    // Two changes of the same configuration are equally new.
    let [earlier, later] = views.map(|it| world.server(it.id).and_then(|it| it.log().term(views[0].members_index)));
    let is_successor = views[0].members_index < views[1].members_index && earlier == later;
    let titles = if is_successor { [text!("old"), text!("new")] } else { views.map(|it| it.id.into()) };
    let [old, new] =
        [0, 1].map(|n| count(world, views[n], titles[n].clone(), &views[n].members.voters, column(views[n])));
    let is_harm = old.lack() + new.lack() == 0 && !old.agreeing.iter().any(|id| new.agreeing.contains(id));
    let [first, second] = views.map(|view| basis(view, column(view)));
    let [one, other] = views.map(|view| if column(view).is_some() { text!("copies") } else { text!("votes") });
    let verdict = Wording { long: text!("two majorities that share no server"), short: text!("no overlap") };
    Quorum {
        rails: [old, new].into(),
        basis: if first == second {
            Wording { long: text!("copies of each leader's entry"), short: one }
        } else {
            Wording { long: joined(first, second), short: joined(one, other) }
        },
        verdict: if is_harm { verdict } else { Default::default() },
        is_harm,
        ..Quorum::default()
    }
}

/// Returns the count of one server in its own sets, beside the voters of a server that disagrees.
fn own_sets(world: &World, view: &View<'_>, other: Option<&View<'_>>) -> Quorum {
    let Membership { voters, outgoing, .. } = view.members;
    let open = if view.members_index > view.commit { view.members_index } else { view.commit.next() };
    // A winner keeps its votes until a follower has answered it.
    let has_won = !view.followers.is_empty()
        && view.followers.iter().all(|it| it.matched == Index(0))
        && own_change(world, view).is_none();
    let counts_copies = view.role == RoleName::Follower || (view.role == RoleName::Leader && !has_won);
    let index = open.min(view.last.index);
    let column = (counts_copies && index > Index(0)).then_some(index);
    let counted = |title, voters| count(world, view, title, voters, column);
    let idle = |title, voters| Rail { need: None, ..counted(title, voters) };
    let mut rails: Vec<Rail> = match other {
        _ if view.members.is_joint() => [counted(text!("old"), outgoing), counted(text!("new"), voters)].into(),
        Some(other) if other.members_index <= view.members_index => {
            [idle(text!("old"), &other.members.voters), counted(text!("new"), voters)].into()
        }
        Some(other) => [counted(text!("old"), voters), idle(text!("new"), &other.members.voters)].into(),
        None => [counted(text!("voters"), voters)].into(),
    };
    if view.role == RoleName::Follower {
        rails.iter_mut().for_each(|rail| rail.need = None);
        let basis = column.map(|_| Wording::same(basis(view, column))).unwrap_or_default();
        return Quorum { rails, basis, column, ..Quorum::default() };
    }
    let verdict = match column {
        Some(index) if index <= view.commit => Wording::same(text!("committed")),
        None if view.role == RoleName::Leader => Wording::same(text!("elected")),
        _ => lack_in_words(&rails),
    };
    Quorum { rails, basis: Wording::same(basis(view, column)), verdict, column, ..Quorum::default() }
}

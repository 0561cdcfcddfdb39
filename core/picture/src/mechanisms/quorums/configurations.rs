//! The voters during a change of the configuration, with the copies or votes that they have (§6).
//!
//! Servers can disagree about the voters, so the picture takes the view of the *main* server, which has the highest
//! [`Rank`], and of one *dissenter* with other voters. If both lead or campaign and neither is in joint consensus,
//! they are *rivals*, and each counts in its own configuration. Otherwise, only the main server counts.
//!
//! A *column* is the index whose copies are counted. Without a column, votes are counted.

use alloc::vec::Vec;

use raft_core::{Index, Membership, Note, Position, RoleName, RuleSet, ServerId, Term, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::{Quorum, Rail, lack_in_words, rail};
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
pub fn read(world: &World, records: &[Record]) -> Option<Quorum> {
    let views: Vec<_> = views_with_voters(world).into_iter().map(|view| with_winning_votes(view, records)).collect();
    let main = views.iter().max_by_key(|view| rank(view))?;

    let dissenter = dissenter(world, &views, main);
    if let Some(other) = dissenter
        && other.role != RoleName::Follower
        && !other.members.is_joint()
        && !main.members.is_joint()
    {
        let is_other_older = (other.members_index, other.id) < (main.members_index, main.id);
        return Some(if is_other_older { rivals(world, other, main) } else { rivals(world, main, other) });
    }
    Some(own_sets(world, main, dissenter))
}

/// Gives a leader the votes that have elected it, which only the records remember. It has none if they have forgotten.
fn with_winning_votes<'v>(view: View<'v>, records: &'v [Record]) -> View<'v> {
    if view.role != RoleName::Leader {
        return view;
    }

    let votes = records.iter().rev().find_map(|record| match &record.what {
        What::Decided(id, Note::Leads { term, votes }) if (*id, *term) == (view.id, view.term) => Some(&votes[..]),
        _ => None,
    });
    View { votes: votes.unwrap_or_default(), ..view }
}

/// Returns true while a change of the configuration is under way, or servers disagree about the voters.
pub fn is_changing(world: &World) -> bool {
    let views = views_with_voters(world);
    let Some(main) = views.iter().max_by_key(|view| rank(view)) else { return false };

    // A server that has restarted does not know its commit index yet, so that of the cluster counts.
    let is_uncommitted = main.members_index > main.commit.max(world.checker().committed());
    is_uncommitted || main.members.is_joint() || main.joining.is_some() || dissenter(world, &views, main).is_some()
}

fn views_with_voters(world: &World) -> Vec<View<'_>> {
    let views = world.servers().iter().filter_map(|server| electoral_view(world, server));
    views.filter(|view| !view.members.voters.is_empty()).collect()
}

/// Returns the most important server whose voters differ from those of the main one.
fn dissenter<'v>(world: &World, views: &'v [View<'v>], main: &View<'_>) -> Option<&'v View<'v>> {
    // A removed server keeps its old configuration for ever. It counts only if it leads or campaigns, or if a majority
    // of that configuration still has it.
    let has_majority = |members: &Membership| {
        let holders = views.iter().filter(|view| view.members == members && members.votes(view.id));
        holders.count() >= world.in_force().rules.majority(members.voters.len())
    };
    let matters = |view: &View<'_>| {
        view.role != RoleName::Follower || main.members.contains(view.id) || has_majority(view.members)
    };

    let dissenters = views.iter().filter(|view| view.members.voters != main.members.voters && matters(view));
    dissenters.max_by_key(|view| rank(view))
}

/// Counts for a server in a set: the copies of its entry in a column, or else its votes.
fn count(world: &World, view: &View<'_>, title: Text, voters: &[ServerId], column: Option<Index>) -> Rail {
    let Some(index) = column else { return rail(world, title, voters, view.term, &|id| view.votes.contains(&id)) };

    let term = term_at(world, view, index);
    let has_copy = |server: &Server| {
        let stored = &server.disk().log;
        let is_compacted = index < stored.base().index;
        term == if is_compacted { world.term_of_entry(server, index) } else { stored.term(index) }
    };
    rail(world, title, voters, view.term, &|id| world.server(id).is_some_and(has_copy))
}

/// Returns the term of a server's entry, also if its snapshot has replaced it.
fn term_at(world: &World, view: &View<'_>, index: Index) -> Option<Term> {
    world.term_of_entry(world.server(view.id)?, index)
}

fn basis(view: &View<'_>, column: Option<Index>) -> Text {
    match column {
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
fn rival_column(world: &World, view: &View<'_>) -> Option<Index> {
    if let Some(index) = own_change(world, view) {
        return Some(index);
    }

    // A leader shows the copies of an entry instead, unless a majority of its voters has elected it and kept its term.
    let still_agrees = |id| view.votes.contains(&id) && world.server(id).is_some_and(|it| it.term() == view.term);
    let lacks_votes = rail(world, Text::default(), &view.members.voters, view.term, &still_agrees).lack() > 0;
    let latest = view.commit.next().min(view.last.index);
    (view.role == RoleName::Leader && lacks_votes && latest > Index(0)).then_some(latest)
}

/// Returns true if two logs conflict at the earlier of their configurations. Neither then follows from the other, so
/// their rails have the names of their servers instead of "old" and "new".
fn have_diverged(world: &World, one: &View<'_>, other: &View<'_>) -> bool {
    let index = one.members_index.min(other.members_index);
    term_at(world, one, index).zip(term_at(world, other, index)).is_some_and(|(one, other)| one != other)
}

fn rival_basis(view: &View<'_>, column: Option<Index>) -> Wording {
    let Some(index) = column else {
        let short = if view.role == RoleName::PreCandidate { text!("pre-votes") } else { text!("votes") };
        return Wording { long: basis(view, None), short };
    };
    Wording { long: text!("copies of {server}'s entry {index}", server = view.id, index), short: text!("copies") }
}

/// Returns the counts of two leaders or candidates with different voters. `old` has the older configuration.
fn rivals(world: &World, old: &View<'_>, new: &View<'_>) -> Quorum {
    let is_successor = old.members_index < new.members_index && !have_diverged(world, old, new);
    let (old_title, new_title) =
        if is_successor { (text!("old"), text!("new")) } else { (old.id.into(), new.id.into()) };

    let old_column = rival_column(world, old);
    let new_column = rival_column(world, new);
    let old_rail = count(world, old, old_title, &old.members.voters, old_column);
    let new_rail = count(world, new, new_title, &new.members.voters, new_column);

    let have_majorities = old_rail.lack() == 0 && new_rail.lack() == 0;
    let is_harm = have_majorities && !old_rail.agreeing.iter().any(|id| new_rail.agreeing.contains(id));
    let verdict = if is_harm {
        Wording { long: text!("two majorities that share no server"), short: text!("no overlap") }
    } else {
        Wording::default()
    };

    let left_basis = Some(rival_basis(old, old_column));
    let basis = rival_basis(new, new_column);
    Quorum { rails: [old_rail, new_rail].into(), basis, left_basis, verdict, is_harm, ..Quorum::default() }
}

/// Returns the index whose copies count for a server without a rival; `None` if its votes count.
fn own_column(world: &World, view: &View<'_>) -> Option<Index> {
    // A new leader shows its votes until it knows a `matchIndex`, all of which start at 0.
    let has_just_won = !view.votes.is_empty()
        && !view.followers.is_empty()
        && view.followers.iter().all(|follower| follower.matched == Index(0))
        && own_change(world, view).is_none();
    let counts_copies = view.role == RoleName::Follower || (view.role == RoleName::Leader && !has_just_won);

    let uncommitted = if view.members_index > view.commit { view.members_index } else { view.commit.next() };
    let index = uncommitted.min(view.last.index);
    (counts_copies && index > Index(0)).then_some(index)
}

/// Returns the count of one server in its own sets, beside the voters of a dissenter, which decide nothing.
fn own_sets(world: &World, view: &View<'_>, dissenter: Option<&View<'_>>) -> Quorum {
    let Membership { voters, outgoing, .. } = view.members;
    let column = own_column(world, view);

    let counted = |title, voters| count(world, view, title, voters, column);
    let idle = |title, voters| Rail { need: None, ..counted(title, voters) };
    let mut rails: Vec<Rail> = match dissenter {
        _ if view.members.is_joint() => [counted(text!("old"), outgoing), counted(text!("new"), voters)].into(),
        Some(other) if have_diverged(world, view, other) => {
            [idle(other.id.into(), &other.members.voters), counted(view.id.into(), voters)].into()
        }
        Some(other) if other.members_index <= view.members_index => {
            [idle(text!("old"), &other.members.voters), counted(text!("new"), voters)].into()
        }
        Some(other) => [counted(text!("old"), voters), idle(text!("new"), &other.members.voters)].into(),
        None => [counted(text!("voters"), voters)].into(),
    };

    // A follower decides nothing, so it needs no majority and has no verdict. Nor has a leader with nothing to count.
    let has_unknown_votes = view.role == RoleName::Leader && column.is_none() && view.votes.is_empty();
    if view.role == RoleName::Follower || has_unknown_votes {
        for rail in &mut rails {
            rail.need = None;
        }
        let basis = if column.is_some() { Wording::same(basis(view, column)) } else { Wording::default() };
        return Quorum { rails, basis, column, ..Quorum::default() };
    }

    let verdict = match column {
        Some(index) if index <= view.commit => Wording::same(text!("committed")),
        None if view.role == RoleName::Leader => Wording::same(text!("elected")),
        _ => lack_in_words(&rails),
    };
    let basis = Wording::same(basis(view, column));
    let is_about_pre_votes = view.role == RoleName::PreCandidate;
    Quorum { rails, basis, verdict, is_about_pre_votes, column, ..Quorum::default() }
}

//! Sets of voters with those that agree: on an entry, on a candidate, or that a leader still leads.

use alloc::vec::Vec;

use raft_core::{Index, Membership, RoleName, RuleSet, ServerId, Term, Timer, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, about, duration, joined};
use super::set::{Mechanism, MechanismSet};
use super::votes::electoral_view;
use crate::wording::Wording;

/// A set of voters.
#[derive(Clone, Debug)]
pub struct Rail {
    pub title: Text,
    pub voters: Vec<ServerId>,
    pub agreeing: Vec<ServerId>,
    /// The size of a majority; `None` if this set decides nothing.
    pub need: Option<usize>,
    /// The term of the server that counts.
    pub term: Term,
}

impl Rail {
    /// Returns the number of voters that a majority still lacks.
    pub fn lack(&self) -> usize {
        self.need.unwrap_or(0).saturating_sub(self.agreeing.len())
    }
}

/// One or two sets of voters.
#[derive(Clone, Debug, Default)]
pub struct Quorum {
    pub rails: Vec<Rail>,
    /// The thing that is counted.
    pub basis: Wording,
    pub verdict: Wording,
    pub is_harm: bool,
    /// True if it counts the answers to a leader.
    pub is_about_answers: bool,
    /// The index whose copies are counted.
    pub column: Option<Index>,
}

impl Quorum {
    /// Counts the copies of a later entry among the same voters.
    pub fn recount(&mut self, index: Index, stores: &dyn Fn(ServerId) -> bool) {
        for rail in &mut self.rails {
            rail.agreeing = rail.voters.iter().copied().filter(|id| stores(*id)).collect();
        }
        self.column = Some(index);
        self.basis = Wording::same(text!("copies of entry {index}", index));
        self.verdict = lack_in_words(&self.rails);
    }

    pub fn in_words(&self, is_asked: bool) -> Vec<Text> {
        let rail = |rail: &Rail| {
            let counted = if rail.agreeing.is_empty() { text!("none") } else { Text::list(&rail.agreeing) };
            about(&rail.title, text!("{counted} out of {voters}", counted, voters = Text::list(&rail.voters)))
        };
        let verdict =
            joined(self.basis.long.clone(), if is_asked { Text::default() } else { self.verdict.long.clone() });
        self.rails.iter().map(rail).chain(Some(verdict).filter(|words| !words.is_empty())).collect()
    }
}

/// Returns the quorum that matters most: two configurations, a waiting read, a deaf leader, or else the voters.
pub fn read(world: &World, set: MechanismSet) -> Option<Quorum> {
    let voters = set.has(Mechanism::Voters).then(|| configurations(world)).flatten();
    if voters.as_ref().is_some_and(|quorum| quorum.rails.len() > 1) {
        return voters;
    }
    let leaders = || world.servers().iter().filter(|server| server.leads());
    let read = leaders().filter(|_| set.has(Mechanism::Reads)).find_map(|leader| confirmation(world, leader));
    // Leases need CheckQuorum, but have their own picture.
    let is_checked =
        set.is_about(Mechanism::CheckQuorum) || set.has(Mechanism::CheckQuorum) && !set.has(Mechanism::Leases);
    let check = || leaders().filter(|_| is_checked).find_map(|it| deafness(world, it, set));
    read.or_else(check).map(|quorum| Quorum { is_about_answers: true, ..quorum }).or(voters)
}

fn rail(world: &World, title: Text, voters: &[ServerId], term: Term, agrees: &dyn Fn(ServerId) -> bool) -> Rail {
    let agreeing = voters.iter().copied().filter(|id| agrees(*id)).collect();
    Rail { title, voters: voters.into(), agreeing, need: Some(world.in_force().rules.majority(voters.len())), term }
}

/// Returns the voters that a leader hears. One rail cannot show this in joint consensus.
fn heard(world: &World, leader: &View<'_>, hears: &dyn Fn(ServerId) -> bool) -> Option<Rail> {
    let title = text!("{leader} hears", leader = leader.id);
    let agrees = |id| id == leader.id || hears(id);
    (!leader.members.is_joint()).then(|| rail(world, title, &leader.members.voters, leader.term, &agrees))
}

fn waiting_round(server: &Server) -> Option<u64> {
    server.process()?.node.raft()?.oldest_read_round()
}

fn confirmation(world: &World, leader: &Server) -> Option<Quorum> {
    let (round, view) = waiting_round(leader).zip(leader.view())?;
    let rail = heard(world, &view, &|id| view.followers.iter().any(|it| it.server == id && it.answered >= round))?;
    Some(Quorum {
        basis: Wording { long: text!("in the round for this read"), short: text!("for this read") },
        verdict: Wording::same(text!("the read needs {n}", n = rail.need?)),
        rails: [rail].into(),
        ..Quorum::default()
    })
}

/// Returns the answers to a leader that cannot hear a majority.
fn deafness(world: &World, server: &Server, set: MechanismSet) -> Option<Quorum> {
    let (view, leader) = (server.view()?, server.id);
    let is_open = |from, to| !world.is_cut(from, to) && !world.is_held(Place::Server(from), Place::Server(to));
    let answers = |id| world.server(id).is_some_and(Server::runs) && is_open(leader, id) && is_open(id, leader);
    let reachable = heard(world, &view, &answers).filter(|rail| rail.lack() > 0)?;
    let n = reachable.need?;
    let Some((_, due)) = server.other_timers().find(|(timer, _)| *timer == Timer::Quorum) else {
        return set.is_about(Mechanism::CheckQuorum).then(|| Quorum {
            rails: [reachable].into(),
            verdict: Wording {
                long: text!("no majority, but {leader} still leads", leader),
                short: text!("no majority"),
            },
            ..Quorum::default()
        });
    };
    let time = duration(due.since(world.now()));
    let counts = |id| answers(id) || view.followers.iter().any(|it| it.server == id && it.active);
    Some(Quorum {
        rails: [reachable].into(),
        basis: match heard(world, &view, &counts)?.lack() {
            0 => Wording { long: text!("earlier answers still count"), short: Text::default() },
            _ => Wording { long: text!("next check in {time}", time = &time), short: text!("check in {time}", time) },
        },
        verdict: Wording {
            long: text!("{leader} needs {n}, or it steps down", leader, n),
            short: text!("needs {n} to stay", n),
        },
        ..Quorum::default()
    })
}

/// Returns the servers at which a read waits, with the words for the oldest one.
pub fn waiting_reads(world: &World, remarks: &mut Vec<Remark>) -> Vec<(ServerId, Text)> {
    let mut all = Vec::new();
    for server in world.servers() {
        let Some(key) = server.oldest_read_key() else { continue };
        all.push((server.id, text!("read {key}", key = Text::verbatim(key))));
        if server.leads() && waiting_round(server).is_none() && server.log().term(server.commit()) < Some(server.term())
        {
            let mut remark = Remark::new(server.id, Topic::Request, text!("the read waits"), text!("for a commit"));
            remark.detail.long = text!("for a commit in term {term}", term = server.term());
            remarks.push(remark);
        }
    }
    all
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

fn configurations(world: &World) -> Option<Quorum> {
    let views = world.servers().iter().filter_map(|server| electoral_view(world, server));
    let views: Vec<_> = views.filter(|it| !it.members.voters.is_empty()).collect();
    let rank =
        |view: &&View<'_>| (view.role == RoleName::Leader, view.role != RoleName::Follower, view.term, view.last);
    let main = views.iter().max_by_key(rank)?;
    // Removed servers keep their configuration for ever, which matters only if they campaign or are its majority.
    let can_decide = |members: &Membership| {
        let holders = views.iter().filter(|it| it.members == members && members.votes(it.id));
        holders.count() >= world.in_force().rules.majority(members.voters.len())
    };
    let differs = |view: &&View<'_>| {
        view.members.voters != main.members.voters
            && (view.role != RoleName::Follower || main.members.contains(view.id) || can_decide(view.members))
    };
    let other = views.iter().filter(differs).max_by_key(rank);
    let is_rival = |other: &&View<'_>| other.role != RoleName::Follower && !other.members.is_joint();
    Some(match other.filter(is_rival).filter(|_| !main.members.is_joint()) {
        Some(rival) if (rival.members_index, rival.id) < (main.members_index, main.id) => rivals(world, [rival, main]),
        Some(rival) => rivals(world, [main, rival]),
        None => own_sets(world, main, other),
    })
}

/// Returns the index of a leader's configuration, if it has appended that itself.
fn own_change(world: &World, view: &View<'_>) -> Option<Index> {
    let term = world.server(view.id)?.log().term(view.members_index)?;
    (view.role == RoleName::Leader && term == view.term).then_some(view.members_index)
}

/// Returns the counts of two leaders or candidates with different voters, the older configuration first.
fn rivals(world: &World, views: [&View<'_>; 2]) -> Quorum {
    // A leader that other voters have elected has only copies to show.
    let column = |view: &View<'_>| {
        let lacks_votes = count(world, view, Text::default(), &view.members.voters, None).lack() > 0;
        let latest = Some(view.commit.next().min(view.last.index)).filter(|index| index.0 > 0);
        own_change(world, view).or(latest.filter(|_| view.role == RoleName::Leader && lacks_votes))
    };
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
    let counts_copies = view.role == RoleName::Follower || view.role == RoleName::Leader && !has_won;
    let column = Some(open.min(view.last.index)).filter(|index| counts_copies && index.0 > 0);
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

fn lack_in_words(rails: &[Rail]) -> Wording {
    let lacking: Vec<_> = rails.iter().filter(|rail| rail.lack() > 0).collect();
    match lacking[..] {
        [] => Wording::same(text!("a majority")),
        [rail] => {
            let missing: Vec<_> = rail.voters.iter().filter(|id| !rail.agreeing.contains(id)).collect();
            let named = match (rail.lack(), &missing[..]) {
                (1, [one, other]) => text!("needs {one} or {other}", one = *one, other = *other),
                (n, _) if n == missing.len() => text!("needs {missing}", missing = Text::list(missing)),
                (n, _) => text!("needs {n} of {missing}", n, missing = Text::list(missing)),
            };
            Wording { long: named, short: text!("needs {n} more", n = rail.lack()) }
        }
        _ => Wording { long: text!("needs both majorities"), short: text!("needs both") },
    }
}

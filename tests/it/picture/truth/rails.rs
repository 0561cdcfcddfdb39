//! A rail has the voters of a server, and a filled pip for each copy, vote or answer that there is.

use raft_core::{Index, Note, RoleName};
use raft_sim::world::network::Place;
use raft_sim::world::node_host::Server;
use raft_sim_picture::marks::{Group, Subject};

use super::Case;
use super::mechanisms::{label, named, notes, numbers, row};
use crate::picture::{Findings, reading};

/// The voters of a rail in the order of their names, each with true for a filled pip.
type Pips<'c> = [(&'c Server, bool)];

pub fn check(findings: &mut Findings, case: &Case<'_>) {
    // The right rail comes first, and its basis last.
    let rails = case.groups.iter().map(|(group, _)| *group).filter(|group| group.subject == Subject::Part("rail"));
    let bases = case.drawn.labels().into_iter().filter(|(label, _)| label.name == "rail-basis");
    let bases: Vec<&str> = bases.map(|(label, _)| label.words.as_str()).rev().collect();

    for (number, rail) in rails.enumerate() {
        let pips = pips(case, rail);
        if pips.is_empty() {
            continue;
        }
        check_voters(findings, case, &pips);

        let Some(&basis) = bases.get(number).or(bases.first()) else { continue };
        match reading::text(rail, "rail-title") {
            Some(title) if title.ends_with("hears") => check_answers(findings, case, &pips, title, basis),
            _ if basis.starts_with("copies of") => check_copies(findings, case, &pips, basis),
            _ if basis.contains("votes for") => check_votes(findings, case, &pips, basis),
            _ => {}
        }
    }

    let has_paper_rules = case.world.bugs().is_empty() && case.world.edited_rules().is_empty();
    if has_paper_rules && label(case, "rail-verdict") == Some("elected") {
        for (count, _) in case.drawn.labels().into_iter().filter(|(label, _)| label.name == "rail-count") {
            let [votes, voters] = numbers(&count.words)[..] else { panic!("{count:?} is no count") };
            findings.check("a majority has elected a leader", 2 * votes > voters, &count.words);
        }
    }
}

fn pips<'c>(case: &Case<'c>, rail: &Group) -> Vec<(&'c Server, bool)> {
    let mut pips = Vec::new();
    for shape in reading::shapes(rail).filter(|shape| shape.name.ends_with("agreeing")) {
        pips.extend(reading::starts(reading::path(shape)).map(|at| (row(case, at.y), shape.name == "agreeing")));
    }
    pips.sort_by_key(|(server, _)| server.id);
    pips
}

fn shows(pips: &Pips<'_>, agrees: &dyn Fn(&Server) -> bool) -> bool {
    pips.iter().all(|(server, is_filled)| agrees(server) == *is_filled)
}

fn check_voters(findings: &mut Findings, case: &Case<'_>, pips: &Pips<'_>) {
    let voters: Vec<_> = pips.iter().map(|(server, _)| server.id).collect();
    let nodes = case.world.servers().iter().filter_map(|server| server.process()?.node.raft());
    let mut known = nodes.flat_map(|node| [node.view().members, node.electorate(&case.world.in_force().rules)]);
    let is_right = known.any(|members| members.voters == voters || members.outgoing == voters);
    findings.check("a rail has the voters of a server", is_right, &voters);
}

fn check_answers(findings: &mut Findings, case: &Case<'_>, pips: &Pips<'_>, title: &str, basis: &str) {
    let node = named(case.world, title).process().unwrap().node.raft().unwrap();
    let leader = node.view().id;
    let is_open =
        |from, to| !case.world.is_cut(from, to) && !case.world.is_held(Place::Server(from), Place::Server(to));
    let has_answered = |server: &Server| match node.view().followers.iter().find(|it| it.server == server.id) {
        None => true,
        Some(follower) if basis.contains("read") => follower.answered >= node.oldest_read_round().unwrap(),
        Some(_) => server.runs() && is_open(leader, server.id) && is_open(server.id, leader),
    };
    let is_right = node.role() == RoleName::Leader && shows(pips, &has_answered);
    findings.check("a rail has the answers to its leader", is_right, &basis);
}

/// Checks "copies of S1's entry 2", or "copies of entry 2", which is a leader's if there is one.
fn check_copies(findings: &mut Findings, case: &Case<'_>, pips: &Pips<'_>, basis: &str) {
    let numbers = numbers(basis);
    let index = Index(*numbers.last().unwrap());
    let can_be_owner = |server: &&Server| match numbers[..] {
        [owner, _] => u64::from(server.id.0) == owner,
        _ => server.leads() || case.world.leader().is_none(),
    };
    if pips.iter().any(|(server, _)| server.disk().log.base().index > index) {
        findings.see("a snapshot instead of a copy");
    }

    // Without the past, the term of an entry in a snapshot is unknown.
    let has_copies_of = |owner: &Server| {
        let Some(term) = case.past.term_in(owner.log(), index) else { return index < owner.log().base().index };
        pips.iter().all(|(server, is_filled)| match case.past.term_in(&server.disk().log, index) {
            Some(stored) => *is_filled == (stored == term),
            None => !is_filled || index < server.disk().log.base().index,
        })
    };
    let is_right = case.world.servers().iter().filter(can_be_owner).any(has_copies_of);
    findings.check("a rail has the copies on the disks", is_right, &basis);
}

/// Checks "votes for S1": those that it has counted so far, or those that have elected it.
fn check_votes(findings: &mut Findings, case: &Case<'_>, pips: &Pips<'_>, basis: &str) {
    let candidate = named(case.world, basis);
    let winning = notes(case, candidate.id).find_map(|note| match note {
        Note::Leads { votes, .. } if candidate.leads() => Some(&votes[..]),
        _ => None,
    });
    let votes = winning.unwrap_or(candidate.view().unwrap().votes);
    findings.check("a rail has the votes", shows(pips, &|server| votes.contains(&server.id)), &(basis, votes));
}

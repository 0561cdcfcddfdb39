//! The faults of `start` lines with which even correct Raft can violate a property.
//!
//! Logs that Raft can reach are not enough. A term with entries has had its leader, so the terms and votes must keep it
//! from getting a second one. A term is *open* if they do not. Only the newest term with entries matters: whoever could
//! win an older term could also win that one.

use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_explain::storyboard::prelude_of;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Protocol, Scenario};

use super::log::{end, end_before};
use super::{Cell, Contradiction, Logs, ServerLog};

/// A server with the terms and the writes of its entries.
pub(crate) type WrittenLog<'a> = (ServerId, &'a [(Term, Option<Operation>)]);

/// Finds an entry that has different commands in two `start` lines. [`Logs::of_start`] sees only
/// their terms.
pub fn conflicting_commands(scenario: &Scenario) -> Option<Contradiction> {
    let logs: Vec<WrittenLog<'_>> = scenario.starts.iter().map(|start| (start.server, &start.log[..])).collect();
    if scenario.protocol == Protocol::Raft { different_commands(&logs) } else { None }
}

/// Returns the reason why Raft never produces the logs of the `start` lines.
pub fn objection(scenario: &Scenario) -> Option<Contradiction> {
    Logs::of_start(scenario).and_then(|logs| logs.objection()).or_else(|| conflicting_commands(scenario))
}

/// Finds an index and a term for which two logs have different commands (§5.3).
pub(crate) fn different_commands(logs: &[WrittenLog<'_>]) -> Option<Contradiction> {
    for (position, &(one, log)) in logs.iter().enumerate() {
        for &(other, other_log) in &logs[position + 1..] {
            let Some(offset) = log.iter().zip(other_log).position(|(a, b)| a.0 == b.0 && a.1 != b.1) else { continue };

            let index = Index(offset as u64 + 1);
            let text = text!(
                "{one} and {other} have different commands in entry {index} of term {term}.",
                one,
                other,
                index,
                term = log[offset].0
            );
            return Some(Contradiction { text, cells: [one, other].map(|server| Cell { server, index }) });
        }
    }
    None
}

/// Names an open term as the cause of a violation, unless a changed rule can be the cause. Many scenarios leave a term
/// open and never use that, so ask only after a violation.
pub fn missing_votes(scenario: &Scenario) -> Option<Text> {
    if !scenario.bugs.is_empty() || !scenario.rules.is_empty() {
        return None;
    }

    let OpenTerm { term, voters } = OpenTerm::of(scenario, &rows_of(scenario))?;
    Some(text!(
        "The start lets even correct Raft violate a property: term {term} has entries, so it has had a leader, but {servers} can still vote in it, and elect another one.",
        term,
        servers = Text::list(&voters)
    ))
}

/// Closes an open term: the servers in it that could have elected its leader get this vote.
pub(crate) fn add_votes(scenario: &mut Scenario) {
    let rows = rows_of(scenario);
    let Some(OpenTerm { term, .. }) = OpenTerm::of(scenario, &rows) else { return };

    // Any server with the term's last entry can have been its leader, unless the given votes say otherwise.
    let votes_for = |server| rows.iter().filter(|row| row.term == Some(term) && row.vote == Some(server)).count();
    let has_other_vote = |row: &ServerLog| row.term == Some(term) && row.vote.is_some_and(|vote| vote != row.server);
    let leader = rows.iter().rev().max_by_key(|row| (end(&row.log), !has_other_vote(row), votes_for(row.server)));
    let leader = leader.expect("an open term has an entry");

    let could_vote = |row: &&ServerLog| end_before(&row.log, term) <= end_before(&leader.log, term);
    let voters: Vec<ServerId> = rows.iter().filter(could_vote).map(|row| row.server).collect();
    for start in &mut scenario.starts {
        if start.term == term && voters.contains(&start.server) {
            start.vote = start.vote.or(Some(leader.server));
        }
    }
}

/// The newest term with entries, and a majority that can elect one of its own servers for it.
struct OpenTerm {
    term: Term,
    voters: Vec<ServerId>,
}

impl OpenTerm {
    fn of(scenario: &Scenario, rows: &[ServerLog]) -> Option<OpenTerm> {
        // The prelude of a drawn leader moves a majority to a later term.
        let is_election = |action: &Action| matches!(action, Action::Timeout(_));
        let has_drawn_leader = prelude_of(scenario).is_some_and(|step| step.actions.iter().any(is_election));
        if has_drawn_leader || scenario.protocol != Protocol::Raft {
            return None;
        }

        let Position { term, .. } = rows.iter().map(|row| end(&row.log)).max()?;
        let is_below = |row: &ServerLog| row.term < Some(term);
        rows.iter().filter(|row| is_below(row)).find_map(|candidate| {
            let grants_vote = |row: &&ServerLog| {
                let is_free = row.term == Some(term) && row.vote.is_none_or(|vote| vote == candidate.server);
                (is_below(row) || is_free) && end(&row.log) <= end(&candidate.log)
            };
            let voters: Vec<ServerId> = rows.iter().filter(grants_vote).map(|row| row.server).collect();
            (voters.len() > rows.len() / 2).then_some(OpenTerm { term, voters })
        })
    }
}

/// Returns the voters as they start. One without a `start` line is in term 0.
fn rows_of(scenario: &Scenario) -> Vec<ServerLog> {
    let row = |&server: &ServerId| {
        let start = scenario.starts.iter().find(|start| start.server == server);
        ServerLog {
            server,
            log: start.iter().flat_map(|start| &start.log).map(|(term, _)| *term).collect(),
            term: Some(start.map_or(Term(0), |start| start.term)),
            vote: start.and_then(|start| start.vote),
            commit: Index(0),
        }
    };
    scenario.servers.iter().map(row).collect()
}

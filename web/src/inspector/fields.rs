//! The fields of a server, each with its name, its value and its meaning.

use raft_core::{Index, Position, RoleName, ServerId, State, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::figure_2::pipelining_note;
use raft_sim_explain::message::{Field, field};
use raft_sim_scenario::operation::FILLER;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::program_fields;
use crate::text::common;

/// Returns the state of a server: memory, disk and timers.
pub fn of_server(world: &World, server: &Server, now: Time) -> Vec<Field> {
    let mut fields = if world.has_programs() { program_fields::reported(world, server) } else { raft_state(server) };
    add_timers(server, now, &mut fields);
    fields
}

/// Returns a key of a running server's state machine with its value: x, unless it has only other keys.
pub fn applied_value(server: &Server) -> Option<(Text, Text)> {
    let store = server.store()?;
    let value_of_x = store.value("x").map(|value| ("x", value));
    let pair = value_of_x.or_else(|| store.iter().find(|(key, _)| *key != FILLER));

    Some(match pair {
        Some((key, value)) => (Text::literal(key), Text::literal(value)),
        None => (Text::verbatim("x"), text!("none")),
    })
}

/// The state of Figure 2, as the columns of the table of all servers. The persistent state comes first.
///
/// A column finds its field by this name, so renaming only the field leaves a dash in the table.
pub const OVERVIEW: [&str; 7] =
    ["currentTerm", "votedFor", "last entry", "commitIndex", "lastApplied", "nextIndex", "matchIndex"];

/// Returns a server's values for [`OVERVIEW`], with a dash for each that it lacks.
pub fn overview(world: &World, id: ServerId) -> [Text; OVERVIEW.len()] {
    let mut fields = world.server(id).map(|server| of_server(world, server, world.now())).unwrap_or_default();

    // The leader keeps these two for each follower.
    if let Some(leader) = world.leading().and_then(Server::view)
        && let Some(progress) = leader.followers.iter().find(|progress| progress.server == id)
    {
        fields.push(field("nextIndex", progress.next, ""));
        fields.push(field("matchIndex", progress.matched, ""));
    }

    OVERVIEW.map(|name| match fields.iter().find(|field| field.name == name) {
        Some(field) => field.value.clone(),
        None => "–".into(),
    })
}

fn raft_state(server: &Server) -> Vec<Field> {
    let vote = server.voted_for().map_or("none".into(), Text::from);
    let last = server.log().last();
    let disk = server.disk();
    let is_term_stored = disk.state.term == server.term();
    let is_vote_stored = is_term_stored && disk.state.voted_for == server.voted_for();

    let mut fields = vec![
        field("currentTerm", Text::verbatim(server.term()), if is_term_stored { "on disk" } else { "not on disk yet" }),
        field("votedFor", vote, if is_vote_stored { "in this term; on disk" } else { "not on disk yet" }),
        field("last entry", last_entry(last), ""),
    ];

    if let Some(view) = server.view() {
        fields.push(field("on disk up to", Text::verbatim(view.durable.min(disk.log.last_index())), ""));
        fields.push(field("commitIndex", Text::verbatim(view.commit), "known to be committed"));
        fields.push(field("lastApplied", Text::verbatim(view.applied), "applied to the state machine"));
        fields.push(field("leader", view.leader.map_or("unknown".into(), Text::from), "as far as it knows"));
        if matches!(view.role, RoleName::PreCandidate | RoleName::Candidate) {
            fields.push(field("votes", common::list(view.votes), "received so far"));
        }
    } else {
        fields.push(field("in memory", "nothing", "a crash loses everything that is not on disk"));
    }
    fields
}

/// Returns the value of the field "last entry".
pub fn last_entry(Position { index, term }: Position) -> Text {
    if index == Index(0) { "none".into() } else { text!("{entry} of term {term}", entry = index, term) }
}

fn add_timers(server: &Server, now: Time, fields: &mut Vec<Field>) {
    if server.pace() != Pace::TRUE {
        fields.push(field("clock", Text::verbatim(server.pace()), "its timers use this clock"));
    }

    let pending = server.pending_reads();
    if pending > 0 {
        fields.push(field("pending reads", Text::verbatim(pending), "not answered yet"));
    }
    if let Some(due) = server.read_lease() {
        let left = text!("{time} left", time = common::length(due.since(now)));
        fields.push(field("read lease", left, "until then it answers reads without a heartbeat round"));
    }

    if let Some((started, due)) = server.election_timer() {
        let timeout = common::length(due.since(started));
        let left = text!("{time} of {all}", time = common::length(due.since(now)), all = timeout);
        fields.push(field("election timer", left, "left"));
    }
    if let Some((_, due)) = server.heartbeat_timer()
        && server.view().is_some_and(|view| view.role == RoleName::Leader)
    {
        fields.push(field("next heartbeat", text!("in {time}", time = common::length(due.since(now))), ""));
    }
}

/// Returns the note on the `nextIndex` of a leader that pipelines; empty for other servers.
pub fn pipelining(server: &Server) -> Text {
    server.view().and_then(|view| view.followers.iter().find_map(pipelining_note)).unwrap_or_default()
}

/// Returns the leader's state of each follower: server, `nextIndex`, `matchIndex`, unanswered messages.
pub fn followers(server: &Server) -> Vec<[Text; 4]> {
    let Some(view) = server.view() else { return Vec::new() };
    let rows = view.followers.iter().map(|progress| {
        [progress.server.into(), progress.next.into(), progress.matched.into(), unanswered(&progress.state)]
    });
    rows.collect()
}

fn unanswered(state: &State) -> Text {
    match state {
        State::Probe { in_flight: None } => "–".into(),
        State::Probe { in_flight: Some(sent) } => text!("up to {index}", index = sent.last),
        State::Replicate { window } => text!("{n} in flight", n = window.messages()),
        State::Stream { window, .. } => text!("stream, {n} in flight", n = window.messages()),
        State::Snapshot { snapshot, offset, .. } => text!(
            "snapshot up to {index}, {offset} of {all} bytes",
            index = snapshot.last.index,
            offset,
            all = snapshot.image.len()
        ),
    }
}

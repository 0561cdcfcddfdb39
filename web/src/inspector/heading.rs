//! The words at the top of a card. They have only state, so they also appear during an open question.

use raft_core::{Entry, Position, RoleName};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::caption;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::inspect::holders;
use raft_sim_explain::message::value_of;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::drawing::ServerState;
use crate::text::common;

/// Returns the role and the term of a server: `leader of term 1`.
pub fn of_server(server: &ServerState) -> Text {
    let term = server.term;
    if server.condition == Condition::Up && server.role == RoleName::Leader {
        return text!("leader of term {term}", term);
    }
    text!("{role} in term {term}", role = common::role(server.role, server.condition), term)
}

/// Returns the content, the term and the copies of an entry: `x=1, term 1, on S1 and S3`.
pub fn of_entry(world: &World, entry: Position) -> Text {
    // The checker still knows an entry that has left all logs.
    let logs = world.servers().iter().map(|server| server.log());
    let stored = logs.filter_map(|log| log.entry(entry.index)).find(|stored| stored.term == entry.term);
    let payload = stored.map(|stored| &stored.payload).or_else(|| world.checker().created_payload(entry));
    let payload = payload.filter(|payload| {
        // An author may have given only the term.
        !value_of(world, &Entry { term: entry.term, payload: (*payload).clone() }).is_empty()
    });
    let content = payload.map(|payload| common::said(&caption(payload))).unwrap_or_default();

    let holders = holders(world, entry);
    let copies = match holders.len() {
        0 => text!("in no log"),
        count if count > 2 && count == world.servers().len() => text!("on all servers"),
        _ => text!("on {servers}", servers = common::list(&holders)),
    };

    let parts = [content, text!("term {n}", n = entry.term), copies];
    common::with_commas(&mut parts.into_iter().filter(|part| !part.is_empty()))
}

/// Returns the sentence about the snapshots that end with an entry, because a click on a snapshot selects this entry.
pub fn of_snapshots(world: &World, entry: Position) -> Option<Text> {
    let with_snapshot = world.servers().iter().filter(|server| server.log().base() == entry);
    let servers: Vec<_> = with_snapshot.map(|server| server.id).collect();

    (!servers.is_empty()).then(|| {
        text!(
            "On {servers}, a snapshot of the state machine replaces the log up to this entry (§7).",
            servers = common::list(&servers)
        )
    })
}

#[cfg(test)]
mod tests {
    use raft_core::{Index, Term, Time};
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::playback::Playback;

    #[test]
    fn an_entry_keeps_its_content_after_it_has_left_all_logs() {
        let text = "raft 1\nservers 3\nat 0ms timeout S1\nat 100ms isolate S1\nat 110ms write x=1 to S1\nat 900ms heal";
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        for (millis, index, expected) in [
            (105, 1, "no-op, term 1, on all servers"),
            (105, 2, "term 1, in no log"),
            (150, 2, "x=1, term 1, on S1"),
            (1_500, 2, "x=1, term 1, in no log"),
        ] {
            while !playback.seek(Time::millis(millis)) {}
            assert_eq!(of_entry(playback.world(), Position { term: Term(1), index: Index(index) }), expected);
        }
    }
}

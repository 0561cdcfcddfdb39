//! The state that a server's menu and its card show, under the names of Figure 2. Plain data.

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common;

/// Returns the names and values. A crashed server has only its persistent state, and a program only what it reports.
pub fn variables(world: &World, id: ServerId) -> Vec<(Text, Text)> {
    let Some(server) = world.server(id) else { return Vec::new() };
    let term = (Text::verbatim("currentTerm"), server.term().into());
    let vote = (Text::verbatim("votedFor"), server.voted_for().map_or(text!("none"), Text::from));

    if world.has_programs() {
        let Some(report) = world.program_report(id) else { return Vec::new() };
        let reported_term = report.term.is_some().then_some(term);
        let reported_vote = report.vote.is_some().then_some(vote);
        return reported_term.into_iter().chain(reported_vote).collect();
    }

    let has_snapshot = server.log().base().index.0 > 0;
    let log = match server.log().last_index().0 {
        0 => text!("empty"),
        index if has_snapshot => text!("up to {index}", index),
        1 => text!("1 entry"),
        n => text!("{n} entries", n),
    };

    let mut fields = vec![term, vote, (text!("log"), log)];
    if server.is_up() {
        fields.push((Text::verbatim("commitIndex"), server.commit().into()));
        fields.push((Text::verbatim("lastApplied"), server.applied().into()));
    }
    fields
}

/// Returns the time until the next heartbeat or election timeout of a running server.
pub fn timer(world: &World, id: ServerId) -> Option<(Text, Text)> {
    let server = world.server(id)?;
    if !server.runs() || world.has_programs() {
        return None;
    }

    let (name, timer) = if server.leads() {
        (text!("heartbeat in"), server.heartbeat_timer())
    } else {
        (text!("timeout in"), server.election_timer())
    };

    let (_, due) = timer?;
    Some((name, Text::verbatim(common::length(due.since(world.now())))))
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::world::run::Run;
    use raft_sim_scenario::parse;

    use super::*;

    #[test]
    fn a_server_shows_the_state_that_it_has() {
        let text = "raft 1\nservers 3\nset latency 10ms\nset election-timeout 1s\nat 0ms timeout S1\nat 50ms crash S3";
        let (run, _) = Run::played(parse(text).expect("a scenario").scenario, 100);
        for (id, rest) in [
            (1, ", commitIndex 1, lastApplied 1, heartbeat in 20 ms"),
            (2, ", commitIndex 0, lastApplied 0, timeout in 980 ms"),
            (3, ""),
        ] {
            let mut fields = variables(run.world(), ServerId(id));
            fields.extend(timer(run.world(), ServerId(id)));
            let words: Vec<String> = fields.iter().map(|(name, value)| format!("{name} {value}")).collect();
            assert_eq!(words.join(", "), format!("currentTerm 1, votedFor S1, log 1 entry{rest}"));
        }
    }
}

//! The meaning of the warnings about stalls, and about settings under which no leader lasts.

use raft_core::{ServerId, Time};
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;
use raft_sim::world::node_host::Server;

use super::moment::Moment;
use super::observed::Observed;
use super::sentence::Sentence;

/// The number of events for which "never" is tried out.
const TRIAL_EVENTS: usize = 100;

/// Returns true if a warning holds.
pub fn holds(s: &Sentence, m: &Moment, observed: &Observed) -> Option<bool> {
    let world = &m.after;
    let settings = world.settings();
    let named = |name| world.server(s.server(name)?).zip(observed.server(s.server(name)?));
    let is_long_ago = |time: Time| Some(time + s.time("time")? <= world.now());
    let is_connected_majority =
        |ids: &[ServerId]| are_connected(world, ids) && m.is_majority(world.cluster(), |id| ids.contains(&id));
    let voters = world.cluster().all_voters();
    let timeouts = || voters.iter().map(|id| settings.election_timeout(*id));
    Some(match s.kind() {
        "No leader for {time}, although {servers} are up and connected." => {
            let has_not_led =
                |id| Some(!world.server(id)?.leads() && is_long_ago(observed.server(id)?.leadership_changed)?);
            let ids = s.servers("servers")?;
            is_connected_majority(&ids) && ids.into_iter().all(|id| has_not_led(id) == Some(true))
        }
        "{leader} has not committed entry {entry} for {time}, although {servers} are up and connected." => {
            let (leader, history) = named("leader")?;
            let since = history.uncommitted_since?.max(history.commit_changed).max(history.leadership_changed);
            let ids = s.servers("servers")?;
            let is_stuck = leader.leads() && leader.commit().next() == s.index("entry")? && is_long_ago(since)?;
            is_stuck && ids.contains(&leader.id) && is_connected_majority(&ids)
        }
        "{server} has received no committed entry for {time}, although {server} and its leader {leader} are up and connected." =>
        {
            let (leader, _) = named("leader")?;
            let (server, history) = named("server")?;
            let is_stuck = is_long_ago(history.log_changed.max(history.commit_changed))?;
            let is_behind = leader.leads() && server.commit() < leader.commit();
            is_stuck && is_behind && are_connected(world, &[leader.id, server.id])
        }
        "All servers have the same election timeout ({timeout}). They start elections at the same time and split the votes. Use a range: {statement}." =>
        {
            let timeout = s.time("timeout")?;
            let are_equal = timeouts().all(|range| range == (timeout..timeout + Time(1)));
            let has_partners =
                |id: &ServerId| m.is_majority(world.cluster(), |other| are_connected(world, &[*id, other]));
            let recently = world.now().since(Time(3 * timeout.0))..world.now() + Time(1);
            are_equal && voters.iter().any(has_partners) && observed.elections(recently) > 1
        }
        "Followers start an election after {timeout} without a heartbeat, but a leader sends a heartbeat only every {heartbeat}. Use a shorter interval: {statement}." =>
        {
            let timeout = s.time("timeout")?;
            let heartbeat = s.time("heartbeat")?;
            let are_set = timeouts().any(|range| range.start == timeout)
                && voters.iter().any(|id| settings.heartbeat(*id) == heartbeat);
            are_set && s.clause("statement")?.time("value")? < timeout && timeout <= heartbeat
        }
        "A message takes {latency} or longer. With an election timeout of at most {timeout}, a candidate never gets its votes in time. Use a longer timeout: {statement}." =>
        {
            let links = voters.iter().flat_map(|from| voters.iter().map(move |to| (*from, *to)));
            let fastest =
                links.filter(|(from, to)| from != to).map(|(from, to)| settings.latency(from, to).start).min()?;
            // A range does not include its end.
            let longest = timeouts().map(|range| range.end).max()?.since(Time(1));
            s.time("latency")? <= fastest && longest <= s.time("timeout")? && !elects_soon(world)
        }
        _ => return None,
    })
}

/// Returns true if servers run, and each message between them arrives.
fn are_connected(world: &World, ids: &[ServerId]) -> bool {
    let is_open = |from, to| from == to || !world.is_cut(from, to) && world.settings().loss_percent(from, to) == 0;
    let runs = |id| world.server(id).is_some_and(Server::runs);
    ids.iter().all(|from| runs(*from) && ids.iter().all(|to| is_open(*from, *to)))
}

/// Returns true if a server wins an election in a copy of the world.
fn elects_soon(world: &World) -> bool {
    let newest_term = |world: &World| world.leading().map(Server::term);
    let mut copy = world.clone();
    let mut trace = Trace::silent();
    (0..TRIAL_EVENTS).any(|_| copy.step(&mut trace) && newest_term(&copy) > newest_term(world))
}

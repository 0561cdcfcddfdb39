//! The events after the last step that still belong to a story, such as the copying of its last write.
//!
//! A copy of the world plays ahead, and the story ends at the first event with the least pending work. So it does not
//! wait for what never ends, such as the elections of an isolated server.

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::{Action, Network, Predicate};

use super::StopText;

/// The longest time for which a story plays on. It covers an election with timeouts of up to two seconds.
const MAX_TIME: Time = Time::seconds(3);

/// The same in events, which a copy of the world plays within one frame.
const MAX_EVENTS: usize = 2_000;

/// Returns true if a story whose script is over in this world would play further events.
pub fn has_aftermath(world: &World) -> bool {
    last_event(world, None) > world.events()
}

/// Returns true if `ends-at-stop` ends a story at its last stop. It does not if that stop has a question, or if an
/// action or another step follows.
pub(super) fn is_cut_off(story: &Scenario, last_stop: &StopText) -> bool {
    let [last_step] = &story.steps[last_stop.line.step..] else { return false };
    let only_remarks_follow = last_step.actions[last_stop.line.action..].iter().all(Action::is_remark);
    story.labels.ends_at_stop && only_remarks_follow && last_stop.question.is_none()
}

/// Returns the number of the last event of a story whose script is over in this world.
///
/// `asked` is the condition of a question that the run has yet to answer.
pub(super) fn last_event(world: &World, asked: Option<&Predicate>) -> u64 {
    // The story ends at once on a manual network, where only timers would fire, and after a violation, which later
    // events could hide.
    if world.settings().network() == Network::Manual || !world.checker().violations().is_empty() {
        return world.events();
    }

    let deadline = world.now() + MAX_TIME;
    let mut ahead = world.clone();
    let mut trace = Trace::silent();
    let mut least_pending = Pending::of(world, asked);
    let mut best_event = world.events();

    for _ in 0..MAX_EVENTS {
        let waits_for_program = ahead.question().is_some();
        let is_out_of_time = ahead.next_due().is_none_or(|due| due > deadline);
        if least_pending == Pending::NOTHING || waits_for_program || is_out_of_time {
            break;
        }

        ahead.step(&mut trace);
        let pending = Pending::of(&ahead, asked);
        if pending < least_pending {
            least_pending = pending;
            best_event = ahead.events();
        }
    }
    best_event
}

/// The things that a story waits for. Field order matters: the derived ordering compares the answer first, because the
/// way to it can create work.
#[derive(PartialEq, PartialOrd)]
struct Pending {
    lacks_answer: bool,
    work: usize,
}

impl Pending {
    const NOTHING: Pending = Pending { lacks_answer: false, work: 0 };

    fn of(world: &World, asked: Option<&Predicate>) -> Pending {
        Pending { lacks_answer: asked.is_some_and(|condition| !world.holds(condition)), work: pending_work(world) }
    }
}

/// Counts the requests without a result, an unfinished transfer or join, and the running members that have not caught
/// up with a leader.
fn pending_work(world: &World) -> usize {
    let clients = world.clients().iter().filter(|client| !client.is_paused());
    let requests: usize = clients.map(|client| client.wishes.len() + usize::from(client.waits_for().is_some())).sum();

    let cluster = world.cluster();
    let members = world.servers().iter().filter(|server| server.is_up() && cluster.contains(server.id));
    let Some(leader) = world.leading() else { return requests + members.count() };

    let lagging_members = members.filter(|server| !has_caught_up(world, server, leader)).count();
    let is_changing = leader.view().is_some_and(|view| view.transfer.is_some() || view.joining.is_some());
    requests + lagging_members + usize::from(is_changing)
}

fn has_caught_up(world: &World, server: &Server, leader: &Server) -> bool {
    if server.term() != leader.term() {
        return false;
    }
    // Under load, some entry is always on its way.
    if world.settings().all().load > 0 {
        return true;
    }

    // An entry of an older term can stay uncommitted for good (§5.4.2).
    let last = leader.log().last();
    let final_commit = if last.term == leader.term() { last.index } else { leader.commit() };
    server.log().last() == last && server.commit() >= final_commit
}

#[cfg(test)]
mod tests {
    use alloc::format;

    use raft_sim_scenario::document::Document;

    use super::*;
    use crate::storyboard::Storyboard;

    #[test]
    fn a_story_ends_at_its_stop_only_if_it_says_so_and_nothing_follows() {
        for (mark, rest, plays_on) in [
            ("ends-at-stop", "", false),
            ("ends-at-stop", "point messages none", false),
            ("", "", true),
            ("ends-at-stop", "crash S3", true),
            ("ends-at-stop", "at 105ms crash S3", true),
            ("ends-at-stop", "ask \"Is it saved?\" = C1 got ok", true),
        ] {
            let text = format!("raft 1\n{mark}\nat 0ms timeout S1\nat 100ms write x=1\nat 105ms stop Look.\n{rest}");
            let story = Document::parse(&text).expect("a story").first_run().scenario.clone().into();
            assert_eq!(Storyboard::of(&story).end.world().now() > Time::millis(105), plays_on, "{text}");
        }
    }
}

//! Clusters that change under load, at default settings: random requests to add, remove, promote and replace servers,
//! transfers, crashes and partitions. Nothing unsafe happens, and the cluster finds a leader again.

use std::sync::atomic::{AtomicU64, Ordering};

use raft_core::{Membership, Payload, Position, Rules, ServerId, Time};
use raft_sim::explore::{Chance, draw};
use raft_sim::formats::share_link::{View, encode};
use raft_sim::scenario::{Action, Heal, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::node_host::{Condition, Server};

/// The longest election timeout of the default settings.
const TIMEOUT: Time = Time::millis(300);

fn runs() -> u64 {
    effort::runs(100)
}

/// Ten seconds of changes and faults. At the end the network is healed, and few servers are down.
fn disturb(seed: u64) -> Timeline {
    let mut chance = Chance::new(seed);
    let (voters, spares) = (*chance.pick(&[3, 3, 4, 5]), 1 + chance.below(2));
    let (servers, load) = (voters + spares, *chance.pick(&[5, 20, 100]));
    let names: String = (voters + 1..=servers).map(|number| format!(" S{number}")).collect();
    let header = format!("raft 1\nservers {voters}\nspares{names}\nseed {seed}\nset load {load}/s\n");
    let mut timeline = Timeline::new(parse(&header).expect("a scenario").scenario);
    timeline.seek(Time::seconds(1));
    let mut at = 1_000;
    while at < 11_000 {
        let server = draw::server(1 + chance.below(servers));
        let action = match chance.below(10) {
            0..=3 => Action::Reconfigure { change: draw::change(&mut chance, servers), via: None },
            4 => Action::Transfer { to: server, via: None },
            5 => Action::Crash(server),
            6 | 7 => Action::Restart(server),
            8 => Action::Isolate(server),
            _ => Action::Heal(Heal::All),
        };
        // An action that is impossible at this moment leaves no trace: there is no leader, or the server is down.
        _ = timeline.act(action);
        at += 20 + chance.below(600);
        timeline.seek(Time::millis(at));
    }
    for server in (1..=servers).filter(|_| chance.below(4) > 0) {
        _ = timeline.act(Action::Restart(draw::server(server)));
    }
    timeline.act(Action::Heal(Heal::All)).expect("the network can always be healed");
    timeline
}

/// The configurations that may be in force: the latest of any log, and the one before it as long as that one may be lost.
fn latest(world: &World) -> Vec<Membership> {
    let of = |server: &Server| {
        let (first, log) = (server.log().base().index.0 + 1, server.log());
        let entries = log.iter().zip(first..).filter_map(|(entry, index)| match &entry.payload {
            Payload::Membership(members) => {
                Some((Position { term: entry.term, index: raft_core::Index(index) }, Membership::clone(members)))
            }
            _ => None,
        });
        entries.collect::<Vec<_>>()
    };
    let mut all: Vec<_> = world.servers().iter().flat_map(of).collect();
    all.push((Position::default(), world.members_at_start().clone()));
    all.sort_by_key(|(at, _)| *at);
    all.dedup_by_key(|(at, _)| *at);
    let committed = world.checker().committed();
    let settled = all.iter().rposition(|(at, _)| at.index <= committed).unwrap_or(0);
    all.drain(..settled);
    all.into_iter().map(|(_, members)| members).collect()
}

fn can_lead(world: &World) -> bool {
    let up = |id: ServerId| world.server(id).is_some_and(|server| server.condition() == Condition::Up);
    latest(world).iter().all(|members| members.tally(&Rules::PAPER, up).agreed)
}

/// Judges a run, or says what is wrong with a link that replays it. Returns whether a majority was up at the end.
fn judge(seed: u64) -> Result<bool, String> {
    let mut timeline = disturb(seed);
    let (end, possible) = (timeline.now(), can_lead(timeline.run().world()));
    let wrong = |timeline: &Timeline, what: &str| {
        let view = View { at: Some(timeline.now()), ..View::default() };
        Err(format!("seed {seed}: {what}\n{}", encode(timeline.scenario(), &view)))
    };
    while timeline.run().world().leader().is_none() && timeline.now() < end + Time(10 * TIMEOUT.0) {
        timeline.step();
    }
    if possible && timeline.run().world().leader().is_none() {
        return wrong(&timeline, "no leader after ten election timeouts");
    }
    timeline.seek(end + Time::seconds(6));
    let term = timeline.run().world().leader().and_then(|id| timeline.run().world().server(id)).map(Server::term);
    timeline.seek(end + Time::seconds(12));
    let world = timeline.run().world();
    let later = world.leader().and_then(|id| world.server(id)).map(Server::term);
    if let Some(violation) = world.checker().violations().first() {
        return wrong(&timeline, &format!("{violation:?}"));
    }
    if possible && (term.is_none() || later != term) {
        return wrong(&timeline, &format!("term {term:?} became {later:?} although nothing happened"));
    }
    Ok(possible)
}

#[test]
fn a_cluster_that_changes_under_load_is_safe_and_finds_a_leader() {
    let (next, led) = (AtomicU64::new(0), AtomicU64::new(0));
    let workers = std::thread::available_parallelism().map_or(1, usize::from);
    let wrong: Vec<String> = std::thread::scope(|scope| {
        let work = || {
            let seeds = std::iter::from_fn(|| Some(next.fetch_add(1, Ordering::Relaxed)).filter(|seed| *seed < runs()));
            let judged =
                seeds.map(|seed| judge(seed).map(|possible| led.fetch_add(possible.into(), Ordering::Relaxed)));
            judged.filter_map(Result::err).collect::<Vec<_>>()
        };
        let all: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
        all.into_iter().flat_map(|worker| worker.join().expect("a run does not panic")).collect()
    });
    let led = led.into_inner();
    println!("{} runs, {led} of them with a majority at the end", runs());
    assert!(wrong.is_empty(), "{} of {} runs:\n{}", wrong.len(), runs(), wrong.join("\n"));
    if effort::is_thorough() {
        assert!(led > runs() / 2, "{led} of {} runs say something of leaders", runs());
    }
}

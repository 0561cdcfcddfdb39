//! The animated cluster, with the texts of the scenario below it. The animation repeats, and shows only its end to
//! readers who prefer reduced motion.

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_picture::View;
use raft_sim_picture::moment::sides;
use raft_sim_picture::svg::{Animation, roomy_rows};

use super::super::Excerpt;
use super::canvas;
use super::cluster::{framed, ring_view};

/// The maximum number of moving messages.
const MESSAGES: usize = 400;

/// The maximum number of moments, besides those at which a message starts or ends.
const MOMENTS: u64 = 500;

/// Returns the animation of a part on the ring, slowed down by a factor.
pub fn moving(excerpt: &Excerpt, slower: u64) -> String {
    animated(excerpt, ring_view(), "animation of the cluster", slower)
}

/// Returns the animation of a part in rows with the logs, slowed down by a factor.
pub fn moving_rows(excerpt: &Excerpt, slower: u64) -> String {
    // The rows have room for the partition with the most groups.
    let mut roomiest = excerpt.moment();
    let ids: Vec<_> = roomiest.servers.iter().map(|server| server.id).collect();
    let parted = excerpt.lanes.parted.iter().filter(|parted| parted.to.is_none_or(|to| to > excerpt.from));
    roomiest.cuts =
        parted.map(|parted| &parted.what).max_by_key(|cuts| sides(cuts, &ids).len()).cloned().unwrap_or_default();
    animated(excerpt, roomy_rows(&roomiest, true), "animation of the cluster and its logs", slower)
}

fn animated(excerpt: &Excerpt, view: View<'static>, what: &str, slower: u64) -> String {
    let mut animation = Animation::new(view, excerpt.from..excerpt.to);
    let (messages, left_out) = canvas::messages(excerpt, MESSAGES);
    let unfinished = excerpt.world().flights().into_iter().take(MESSAGES / 4).map(|flight| (flight.id, flight.sent));
    let (ids, mut times): (BTreeSet<u64>, BTreeSet<Time>) =
        messages.iter().map(|(trip, ..)| (trip.id, trip.sent)).chain(unfinished).unzip();
    times.extend(messages.iter().map(|(_, ended, _)| *ended));
    replay(excerpt, &times, &mut |part| {
        let (world, mut moment) = (part.world(), part.moment());
        moment.messages.retain(|message| ids.contains(&message.id));
        animation.add(world.now(), moment, world.settings().all().election_timeout.end);
    });
    for record in &excerpt.records {
        match &record.what {
            What::Says(text) | What::Stops(text) if !text.is_empty() => animation.add_caption(record.at, text),
            _ => {}
        }
    }
    let (width, height, elements) =
        animation.finish((excerpt.to.since(excerpt.from).0.saturating_mul(slower) / 1_000).max(100));
    let remark = match left_out {
        0 => String::new(),
        _ => format!("{left_out} of {} messages are not drawn", left_out + messages.len()),
    };
    framed(excerpt, what, &remark, (width, height), &elements)
}

/// Plays a part again. Calls a function at its start and end, at these times, and at other events that are far enough
/// from the last call.
fn replay(excerpt: &Excerpt, times: &BTreeSet<Time>, call: &mut dyn FnMut(&Excerpt)) {
    let mut trace = Trace::new();
    let mut part = Excerpt::empty(Run::new(excerpt.run.scenario().clone(), &mut trace), Time(u64::MAX), None);
    let (gap, mut now) = (Time(excerpt.to.since(excerpt.from).0 / MOMENTS), excerpt.from);
    while now < excerpt.to {
        while !part.run.advance(now, 1_000, &mut trace) {
            part.take(&mut trace);
        }
        part.take(&mut trace);
        call(&part);
        let event = part.run.next_due().map_or(excerpt.to, |due| due.max(now + gap));
        now = times.range(now + Time(1)..).next().map_or(event, |time| event.min(*time));
    }
    call(excerpt);
}

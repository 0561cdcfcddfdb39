//! The animated cluster, with the texts of the scenario below it. The animation repeats, and shows only its end to
//! readers who prefer reduced motion.

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_picture::View;
use raft_sim_picture::moment::sides;
use raft_sim_picture::svg::Animation;

use super::super::Excerpt;
use super::super::film::Film;
use super::canvas;
use super::cluster::{framed, ring_view, rows_view};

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
    let mut roomiest = excerpt.end.moment();
    let ids: Vec<_> = roomiest.servers.iter().map(|server| server.id).collect();
    let parted = excerpt.lanes.parted.iter().filter(|parted| parted.to.is_none_or(|to| to >= excerpt.from));
    roomiest.cuts =
        parted.map(|parted| &parted.what).max_by_key(|cuts| sides(cuts, &ids).len()).cloned().unwrap_or_default();
    animated(excerpt, rows_view(excerpt, &roomiest, true), "animation of the cluster and its logs", slower)
}

fn animated(excerpt: &Excerpt, view: View<'static>, what: &str, slower: u64) -> String {
    let mut film = Film::of(excerpt);
    let mut animation = Animation::new(view, film.span.clone()).labelled(excerpt.labels());
    let (messages, left_out) = canvas::messages(excerpt, MESSAGES);
    let unfinished = excerpt.world().flights().into_iter().take(MESSAGES / 4).map(|flight| (flight.id, flight.sent));
    let (ids, mut times): (BTreeSet<u64>, BTreeSet<Time>) =
        messages.iter().map(|(trip, ..)| (trip.id, trip.sent)).chain(unfinished).unzip();
    times.extend(messages.iter().map(|(_, ended, _)| *ended));
    times.extend(excerpt.records.iter().filter(|record| record.what.is_text()).map(|record| record.at));
    let length = film.span.end.since(film.span.start);
    let mut now = film.span.start;
    while film.advance(now, usize::MAX) {
        let world = film.walk.world();
        let mut moment = film.moment();
        moment.messages.retain(|message| ids.contains(&message.id));
        animation.add(now, moment, world.settings().all().election_timeout.end);
        animation.add_caption(now, &film.caption);
        if now == film.span.end {
            break;
        }
        // Other events than those of these times count only if they are far enough apart.
        let event = film.walk.next_due().map_or(excerpt.to, |due| due.max(world.now() + Time(length.0 / MOMENTS)));
        let next = film.next_time(times.range(world.now() + Time(1)..).next().map_or(event, |time| event.min(*time)));
        // One `settle` can have thousands of beats.
        let least = if excerpt.pace.beats.len() as u64 > MOMENTS { length.0 / MOMENTS } else { 0 };
        now = next.max(now + Time(least)).min(film.span.end);
    }
    let (width, height, elements) = animation.finish((length.0.saturating_mul(slower) / 1_000).max(100));
    let remark = match left_out {
        0 => String::new(),
        _ => format!("{left_out} of {} messages are not drawn", left_out + messages.len()),
    };
    framed(excerpt, what, &remark, (width, height), &elements)
}

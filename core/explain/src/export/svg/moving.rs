//! The animated cluster, with the texts of the scenario below it. The animation repeats, and shows only its end to
//! readers who prefer reduced motion.
//!
//! The animation is built from *keyframes*, which are moments of a [`Film`]. To keep the file small, only the drawn
//! messages and the captions ask for keyframes at their exact times. Other events that are close together share one.
//!
//! *Run time* is the simulator's clock. *Film time* adds pauses to it, for captions and for moves by hand.

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_picture::View;
use raft_sim_picture::moment::sides;
use raft_sim_picture::svg::Animation;
use raft_sim_scenario::text::Text;

use super::super::Excerpt;
use super::super::film::Film;
use super::cluster::{Rows, framed, ring_view, rows_view};
use super::messages::{DrawnMessages, Routine};

const MAX_MESSAGES: usize = 400;

/// The maximum number of keyframes, besides those of messages, captions and pauses.
const MAX_KEYFRAMES: u64 = 500;

const MIN_PLAYING_MILLIS: u64 = 100;

/// Returns the animation of a part on the ring, slowed down by a factor.
pub fn moving(excerpt: &Excerpt, slower: u64) -> String {
    animated(excerpt, ring_view(), text!("animation of the cluster"), slower)
}

/// Returns the animation of a part in rows with the logs, slowed down by a factor.
pub fn moving_rows(excerpt: &Excerpt, slower: u64) -> String {
    // The rows have room for the partition with the most groups.
    let mut roomiest = excerpt.end.moment();
    let ids: Vec<_> = roomiest.servers.iter().map(|server| server.id).collect();
    let partitions = excerpt.lanes.parted.iter().filter(|partition| partition.to.is_none_or(|to| to >= excerpt.from));
    let most_groups = partitions.max_by_key(|partition| sides(&partition.what, &ids).len());
    roomiest.cuts = most_groups.map(|partition| partition.what.clone()).unwrap_or_default();

    let view = rows_view(excerpt, &roomiest, Rows::WithMessages);
    animated(excerpt, view, text!("animation of the cluster and its logs"), slower)
}

fn animated(excerpt: &Excerpt, mut view: View<'static>, subject: Text, slowdown: u64) -> String {
    view.translate = excerpt.translate;
    let slowdown = slowdown.max(1);
    let mut film = Film::of(excerpt, slowdown);
    let mut animation = Animation::new(view, film.span.clone()).labelled(excerpt.labels());
    let messages = DrawnMessages::of(excerpt, &excerpt.records, MAX_MESSAGES, Routine::AsManyAsFit);
    let schedule = Schedule::of(&film, &messages);

    let mut now = film.span.start;
    while film.advance(now) {
        let mut moment = film.moment();
        moment.messages.retain(|message| schedule.message_ids.contains(&message.id));
        if let Some(still) = film.still() {
            animation.add_rest(now, &moment, &still);
        } else {
            animation.add(now, moment, film.walk.world().settings().all().election_timeout.end);
        }
        animation.add_caption(now, film.caption());

        if now == film.span.end {
            break;
        }
        now = schedule.next_keyframe(excerpt, &film, now);
    }

    let playing_millis = (film.length().0.saturating_mul(slowdown) / 1_000).max(MIN_PLAYING_MILLIS);
    let (width, height, elements) = animation.finish(playing_millis);
    let remark = messages.omission.map(|omission| excerpt.say(omission)).unwrap_or_default();
    framed(excerpt, subject, &remark, (width, height), &elements)
}

/// The messages that an animation shows, and the run times that need a keyframe.
struct Schedule {
    message_ids: BTreeSet<u64>,
    exact_times: BTreeSet<Time>,
    /// The least time between two other keyframes.
    min_gap: Time,
}

impl Schedule {
    fn of(film: &Film, drawn: &DrawnMessages) -> Schedule {
        let mut message_ids = BTreeSet::new();
        let mut exact_times = BTreeSet::new();
        for message in &drawn.messages {
            message_ids.insert(message.trip.id);
            exact_times.insert(message.trip.sent);
            exact_times.extend(message.ended_at);
        }
        Schedule { message_ids, exact_times, min_gap: Time(film.length_in_motion().0 / MAX_KEYFRAMES) }
    }

    /// Returns the film time of the keyframe after the one at `film_now`.
    fn next_keyframe(&self, excerpt: &Excerpt, film: &Film, film_now: Time) -> Time {
        let run_now = film.walk.world().now();
        let min_gap = self.min_gap;

        let mut run_time = film.walk.next_due().map_or(excerpt.to, |due| due.max(run_now + min_gap));
        if let Some(&exact_time) = self.exact_times.range(run_now + Time(1)..).next() {
            run_time = run_time.min(exact_time);
        }

        // One `settle` can have thousands of pauses. Then all keyframes keep the gap, except those of a rest.
        let has_many_pauses = excerpt.pace.beats.len() as u64 > MAX_KEYFRAMES;
        let earliest = if has_many_pauses { film_now + min_gap } else { film_now };
        film.next_time(run_time).max(earliest).min(film.end_of_phase())
    }
}

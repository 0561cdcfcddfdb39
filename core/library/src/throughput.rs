//! The throughput that a cluster can sustain, and the comparison of two figures, which are a *tie* if they are close.
//!
//! The answer to "Why are writes slow?" and the comparison of runs share this code, so that they agree. All rates are
//! in tenths of writes per second.

use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::metrics::{WriteFigures, Writes};

/// The difference in percent up to which two figures are a tie.
const TIE_PERCENT: u64 = 5;

/// Returns true if a figure is higher than another by more than a tie.
pub fn exceeds(one: u64, other: u64) -> bool {
    one * (100 - TIE_PERCENT) > other * 100
}

/// Returns the rate of commits in a period, given the offered `load` in tenths. A cluster that keeps up has exactly the
/// rate of its load, and the extra commits of a draining backlog do not count.
pub fn tenths_per_second(writes: &Writes, period: &Range<Time>, load: u64) -> u64 {
    let early = writes.between(period.start, Time(period.start.0.midpoint(period.end.0)));
    let late = writes.between(early.to, period.end);
    lasting_tenths(&writes.between(period.start, period.end), latency_grows(&early, &late), load)
}

/// Returns [`tenths_per_second`] for the figures of a period.
pub(crate) fn lasting_tenths(whole: &WriteFigures, latency_grows: bool, load: u64) -> u64 {
    let measured = commit_rate(whole).min(load);
    let takes_all = whole.refused + whole.lost == 0 && !latency_grows;
    if takes_all && !exceeds(load, measured) { load } else { measured }
}

/// Returns true if writes wait longer and longer, given the two halves of a period.
pub(crate) fn latency_grows(early: &WriteFigures, late: &WriteFigures) -> bool {
    // A median that rises by up to an eighth is noise.
    let noise = |median: Time| median.0 / 8;
    let medians = early.median.zip(late.median);

    if late.over_limit > 0 {
        // The backlog is at the simulator's limit, so the latency levels off at the time that it takes to commit all of
        // it. It still grows if less than 90 % of the backlog commits within the p99 latency.
        // The rate is in tenths, so it is the number of commits in ten seconds.
        let committed_within_p99 = commit_rate(late) * late.p99.unwrap_or_default().0 / Time::seconds(10).0;
        let has_slowed = medians.is_some_and(|(before, after)| after.0 > before.0 + noise(before));
        return has_slowed || committed_within_p99 * 10 < late.waiting * 9;
    }

    // After a long overload, the growth is only a small share of the latency, so 2 % of the half's length is enough.
    let max_noise = late.to.since(late.from).0 / 50;
    let has_slowed = medians.is_none_or(|(before, after)| after.0 > before.0 + noise(before).min(max_noise));

    let gains_backlog = |half: &WriteFigures| {
        let one_percent = half.offered / 100;
        half.offered > half.committed + half.refused + half.lost + one_percent
    };
    gains_backlog(early) && gains_backlog(late) && has_slowed
}

/// Returns true if writes were lost or refused, apart from those over the simulator's limit of uncommitted entries. The
/// reason is a missing leader, unless the logs fill the simulator's memory.
pub(crate) fn has_outage(span: &WriteFigures) -> bool {
    span.refused + span.lost > span.over_limit
}

/// Returns the tenths of commits per second.
fn commit_rate(span: &WriteFigures) -> u64 {
    let of_span = span.per_second(span.committed * 10);
    if has_outage(span) {
        return of_span;
    }

    // A span can end just before or after a batch, so the time from commit to commit is more exact.
    let mut from_commit_to_commit = *span;
    from_commit_to_commit.from = span.previous_commit;
    from_commit_to_commit.to = span.last_commit;
    let of_batches = from_commit_to_commit.per_second(span.committed * 10);

    // If that changes the rate by more than a tie, commits have paused at an end of the span, and the pause counts.
    if exceeds(of_span, of_batches) || exceeds(of_batches, of_span) { of_span } else { of_batches }
}

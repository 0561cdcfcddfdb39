//! The lasting throughput of a load, and the difference at which two figures are no tie. The answer to "Why are writes
//! slow?" and the comparison of runs share them, so that they agree.

use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::metrics::{WriteFigures, Writes};

/// The difference in percent up to which two figures are a tie.
const TIE_PERCENT: u64 = 5;

/// Returns true if a figure is higher than another by more than a tie.
pub fn exceeds(one: u64, other: u64) -> bool {
    one * (100 - TIE_PERCENT) > other * 100
}

/// Returns the committed writes per second in a period, in tenths, as `load` is. A cluster that keeps up has exactly the
/// rate of its load, and a backlog that drains is no lasting throughput.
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
    if late.over_limit > 0 {
        // The backlog is at the simulator's limit. The latency levels off at the time that it takes to commit all of it.
        let committed_meanwhile = commit_rate(late) * late.p99.unwrap_or_default().0 / Time::seconds(10).0;
        let has_risen = early.median.zip(late.median).is_some_and(|(early, late)| late.0 > early.0 + early.0 / 8);
        return has_risen || committed_meanwhile * 10 < late.waiting * 9;
    }
    // After a long overload, the growth is only a small share of the latency.
    let noise = |median: Time| (median.0 / 8).min(late.to.since(late.from).0 / 50);
    let has_slowed = early.median.zip(late.median).is_none_or(|(early, late)| late.0 > early.0 + noise(early));
    let gains_backlog = |it: &WriteFigures| it.offered > it.committed + it.refused + it.lost + it.offered / 100;
    gains_backlog(early) && gains_backlog(late) && has_slowed
}

/// Returns true if writes were lost or refused for lack of a leader.
pub(crate) fn has_outage(span: &WriteFigures) -> bool {
    span.refused + span.lost > span.over_limit
}

/// Returns the tenths of commits per second. A span can end just before or after a batch, so the time counts from
/// commit to commit. If that changes more than a tie, commits have paused at an end of the span, and the pause counts.
fn commit_rate(span: &WriteFigures) -> u64 {
    let of_span = span.per_second(span.committed * 10);
    if has_outage(span) {
        return of_span;
    }
    let mut from_commit_to_commit = *span;
    from_commit_to_commit.from = span.previous_commit;
    from_commit_to_commit.to = span.last_commit;
    let of_batches = from_commit_to_commit.per_second(span.committed * 10);
    if exceeds(of_span, of_batches) || exceeds(of_batches, of_span) { of_span } else { of_batches }
}

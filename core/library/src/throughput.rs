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
    let whole = writes.between(period.start, period.end);
    let measured = commit_rate(&whole).min(load);
    let takes_all = whole.refused + whole.lost == 0 && backlog_grows(writes, period) != Some(true);
    if takes_all && !exceeds(load, measured) { load } else { measured }
}

/// Returns true if writes pile up in both halves of a period, or `None` if a half has no writes.
pub(crate) fn backlog_grows(writes: &Writes, period: &Range<Time>) -> Option<bool> {
    let part = |from, to| Some(writes.between(from, to)).filter(|part| part.offered > 0);
    let early = part(period.start, Time(period.start.0.midpoint(period.end.0)))?;
    let late = part(early.to, period.end)?;
    let has_slowed = early.median.zip(late.median).is_none_or(|(early, late)| late.0 > early.0 + early.0 / 8);
    let gains_backlog = |it: &WriteFigures| it.offered > it.committed + it.refused + it.lost + it.offered / 100;
    // A backlog at the simulator's limit would grow without that limit.
    Some(late.over_limit > 0 || (gains_backlog(&early) && gains_backlog(&late) && has_slowed))
}

/// Returns the tenths of commits per second. A span can end just before or after a batch, so the time counts from
/// commit to commit. If that changes more than a tie, commits have paused at an end of the span, and the pause counts.
fn commit_rate(span: &WriteFigures) -> u64 {
    let of_span = span.per_second(span.committed * 10);
    let mut from_commit_to_commit = *span;
    from_commit_to_commit.from = span.previous_commit;
    from_commit_to_commit.to = span.last_commit;
    let of_batches = from_commit_to_commit.per_second(span.committed * 10);
    if exceeds(of_span, of_batches) || exceeds(of_batches, of_span) { of_span } else { of_batches }
}

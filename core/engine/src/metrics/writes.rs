//! The writes of the load over time: how many were offered, what became of them, and how long their commits took.
//!
//! Each offered write is in exactly one state: committed, refused, lost or waiting. No-ops, configurations and the
//! requests of clients do not count. Time is cut into *ticks*, and ticks are merged into a bounded number of columns.
//!
//! After a violation, a state is not final. A committed write that a later leader lacks is *overwritten*: it counts as
//! lost, at the time of its commit. And a lost write can be committed after all. Both correct earlier columns.

mod lineage;

use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Position, ServerId, Time};

pub(super) use self::lineage::LeaderWrites;
use self::lineage::Lineage;
use super::Histogram;
use crate::world::load::MAX_UNCOMMITTED;

/// The length of a tick, and the first width of a column.
const TICK: Time = Time::millis(100);

/// The number of columns at which each pair is merged.
const MAX_COLUMNS: usize = 256;

/// The number of latest ticks that are kept, however wide the columns are.
const KEPT_TICKS: usize = 30;

/// The number of latest lost writes that are recognised if a leader commits them after all.
const KEPT_LOSSES: usize = 2 * MAX_UNCOMMITTED as usize;

/// The figures of the load in a span of time.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct WriteFigures {
    /// The start of the span.
    pub from: Time,
    /// Its end.
    pub to: Time,
    /// The writes that were due.
    pub offered: u64,
    /// The writes that were committed, and not overwritten since.
    pub committed: u64,
    /// The writes that no leader accepted.
    pub refused: u64,
    /// The part of the refused writes that met the simulator's limit of uncommitted entries.
    pub over_limit: u64,
    /// The writes that reached a leader, and can no longer be committed or were overwritten.
    pub lost: u64,
    /// The part of the lost writes that a leader had committed in this span. Only a violation causes these.
    pub overwritten: u64,
    /// The writes without a result at the end.
    pub waiting: u64,
    /// The elections that were started.
    pub elections: u64,
    /// The median time from the offer of a write to its commit; `None` without commits.
    pub median: Option<Time>,
    /// The 99th percentile of that time.
    pub p99: Option<Time>,
    /// The time of the last commit before the span, or zero.
    pub previous_commit: Time,
    /// The time of the last commit before its end, or zero.
    pub last_commit: Time,
}

impl WriteFigures {
    /// Converts a count in this span to a rounded rate.
    pub fn per_second(&self, count: u64) -> u64 {
        let micros = self.to.since(self.from).0;
        (count * 1_000_000 + micros / 2).checked_div(micros).unwrap_or(0)
    }

    /// Returns the rate of offered writes.
    pub fn offered_per_second(&self) -> u64 {
        self.per_second(self.offered)
    }

    /// Returns the number of commits, including those that were overwritten later.
    pub fn commits(&self) -> u64 {
        self.committed + self.overwritten
    }

    /// Returns the rate of these commits.
    pub fn committed_per_second(&self) -> u64 {
        self.per_second(self.commits())
    }
}

/// A tick or a column. It keeps the distribution of its latencies, because quantiles cannot be merged.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Span {
    counts: WriteFigures,
    latencies: Histogram,
}

impl Span {
    fn empty(from: Time, to: Time) -> Span {
        Span { counts: WriteFigures { from, to, ..WriteFigures::default() }, latencies: Histogram::default() }
    }

    /// Merges consecutive spans.
    fn merged(spans: &[Arc<Span>]) -> Span {
        let Some((first, rest)) = spans.split_first() else { return Span::default() };
        let mut all = Span::clone(first);
        for span in rest {
            all.extend(span);
        }
        all
    }

    fn extend(&mut self, next: &Span) {
        let counts = &mut self.counts;
        counts.to = next.counts.to;
        counts.offered += next.counts.offered;
        counts.committed += next.counts.committed;
        counts.refused += next.counts.refused;
        counts.over_limit += next.counts.over_limit;
        counts.lost += next.counts.lost;
        counts.overwritten += next.counts.overwritten;
        counts.waiting = next.counts.waiting;
        counts.last_commit = next.counts.last_commit;
        counts.elections += next.counts.elections;
        self.latencies.merge(&next.latencies);
    }

    fn figures(&self) -> WriteFigures {
        let quantile = |thousandths| self.latencies.quantile_if_any(thousandths).map(Time);
        WriteFigures { median: quantile(500), p99: quantile(990), ..self.counts }
    }
}

/// A write without a result.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct OpenWrite {
    serial: u64,
    offered: Time,
    server: ServerId,
    /// Its entry; `None` while it waits for the server's disk.
    entry: Option<Position>,
}

/// A write that was lost without a commit.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct LostWrite {
    serial: u64,
    offered: Time,
    /// The start of the tick that counts it as lost.
    lost: Time,
}

/// The new state of writes that were committed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Overwritten,
    Restored,
}

/// The series of a run's load. Clones share the complete ticks and columns.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Writes {
    /// The width of a column.
    width: Time,
    /// All complete ticks since the start of the run. The last column can be narrower than the others.
    columns: Arc<Vec<Arc<Span>>>,
    latest_ticks: Arc<Vec<Arc<Span>>>,
    /// The present tick, which is incomplete.
    tick: Span,
    /// The figures of the second before `tick`, which `advance` updates.
    recent: WriteFigures,
    /// In the order of their serial numbers.
    open: VecDeque<OpenWrite>,
    /// The latest [`KEPT_LOSSES`] lost writes.
    losses: Arc<VecDeque<LostWrite>>,
    lineage: Lineage,
    /// The entry that was committed last. After a violation, an earlier one can have a higher index.
    last_committed: Position,
    /// The writes that were lost since the metrics last started to count.
    pub(super) lost: u64,
}

impl Writes {
    /// Creates the series of a run whose first load starts now.
    pub(super) fn new(now: Time, last_committed: Position) -> Writes {
        let start = now.0 - now.0 % TICK.0;
        let mut width = TICK.0;
        while start > width * MAX_COLUMNS as u64 {
            width *= 2;
        }

        // Empty columns cover the time before the load.
        let column = |number: u64| Arc::new(Span::empty(Time(number * width), Time(start.min((number + 1) * width))));
        Writes {
            width: Time(width),
            columns: Arc::new((0..start.div_ceil(width)).map(column).collect()),
            latest_ticks: Arc::default(),
            tick: Span::empty(Time(start), Time(start) + TICK),
            recent: Span::empty(Time(start), Time(start)).counts,
            open: VecDeque::new(),
            losses: Arc::default(),
            lineage: Lineage::default(),
            last_committed,
            lost: 0,
        }
    }

    /// Returns the figures of the second before the present tick.
    pub fn recent(&self) -> WriteFigures {
        self.recent
    }

    /// Returns the number of writes without a result.
    pub fn waiting(&self) -> u64 {
        self.open.len() as u64
    }

    /// Returns the figures of the whole run, including the present tick.
    pub fn total(&self) -> WriteFigures {
        let mut all = Span::merged(&self.columns);
        all.extend(&self.tick);
        WriteFigures { waiting: self.waiting(), ..all.figures() }
    }

    /// Returns the figures of the columns that lie within a range, or of the ticks if these are still known.
    pub fn between(&self, from: Time, to: Time) -> WriteFigures {
        let has_ticks = self.latest_ticks.first().is_some_and(|first| first.counts.from <= from);
        let spans = if has_ticks { &self.latest_ticks } else { &self.columns };

        let first = spans.partition_point(|span| span.counts.from < from);
        let end = spans.partition_point(|span| span.counts.to <= to);
        if first < end { Span::merged(&spans[first..end]).figures() } else { Span::empty(from, from).counts }
    }

    /// Returns the series before the present tick. All columns but the last are at least `min_width` wide.
    pub fn columns(&self, min_width: Time) -> Vec<WriteFigures> {
        let columns_per_group = min_width.0.div_ceil(self.width.0).clamp(1, MAX_COLUMNS as u64);
        self.columns.chunks(columns_per_group as usize).map(|spans| Span::merged(spans).figures()).collect()
    }

    /// Writes one row for each column that ends after `since`. Times are in microseconds.
    pub fn csv(&self, since: Time) -> String {
        let mut out = String::from("from,to,offered,committed,refused,lost,waiting,p50,p99,overwritten\n");
        let cell = |time: Option<Time>| time.map(|time| format!("{}", time.0)).unwrap_or_default();
        for column in self.columns(TICK).iter().filter(|column| column.to > since) {
            let WriteFigures { from: Time(from), to: Time(to), offered, committed, refused, lost, waiting, .. } =
                column;
            let median = cell(column.median);
            let p99 = cell(column.p99);
            let overwritten = column.overwritten;
            out.push_str(&format!(
                "{from},{to},{offered},{committed},{refused},{lost},{waiting},{median},{p99},{overwritten}\n"
            ));
        }
        out
    }

    /// Records a write that reaches no server.
    pub(crate) fn refuse(&mut self, is_over_limit: bool) {
        self.tick.counts.offered += 1;
        self.tick.counts.refused += 1;
        self.tick.counts.over_limit += u64::from(is_over_limit);
    }

    /// Records a write that goes to a server.
    pub(crate) fn offer(&mut self, now: Time, serial: u64, server: ServerId, entry: Option<Position>) {
        self.tick.counts.offered += 1;
        self.open.push_back(OpenWrite { serial, offered: now, server, entry });
    }

    /// Records the entry of a write, or `None` if its server refuses it.
    pub(crate) fn answer(&mut self, serial: u64, entry: Option<Position>) {
        let Some(index) = self.index_of(serial) else { return };
        if entry.is_some() {
            self.open[index].entry = entry;
        } else {
            self.open.remove(index);
            self.tick.counts.refused += 1;
        }
    }

    /// Records the commit of an entry. Returns its latency if it is a write of the load, and so has a serial number,
    /// and if no leader has committed it before.
    pub(super) fn commit(&mut self, now: Time, entry: Position, serial: Option<u64>) -> Option<Time> {
        self.last_committed = entry;
        let serial = serial?;
        let offered = match self.index_of(serial) {
            Some(index) => self.open.remove(index)?.offered,
            None => self.take_back_loss(serial)?,
        };
        let latency = now.since(offered);

        self.lineage.push(serial);
        self.tick.counts.committed += 1;
        self.tick.counts.last_commit = now;
        self.tick.latencies.add(latency);
        Some(latency)
    }

    /// Lets the committed writes that a leader lacks count as overwritten, and all others as committed.
    pub(super) fn follow_leader(&mut self, leader: &LeaderWrites) {
        let before = self.lineage.overwritten.clone();
        self.lineage.follow(leader);
        let after = self.lineage.overwritten.clone();

        for commits in before.iter() {
            self.correct_commits(commits, Fate::Restored);
        }
        for commits in after.iter() {
            self.correct_commits(commits, Fate::Overwritten);
        }

        let count = |ranges: &[Range<u64>]| ranges.iter().map(|range| range.end - range.start).sum::<u64>();
        self.lost = (self.lost + count(&after)).saturating_sub(count(&before));
    }

    /// Gives the commits with these numbers another fate, in the spans in which they happened.
    fn correct_commits(&mut self, commits: &Range<u64>, fate: Fate) {
        // Returns the number of the span's first commit, given that of the next span.
        let correct = |end: u64, span: &mut WriteFigures| {
            let start = end - span.commits();
            let count = end.min(commits.end).saturating_sub(start.max(commits.start));
            if fate == Fate::Overwritten {
                span.committed -= count;
                span.overwritten += count;
                span.lost += count;
            } else {
                span.committed += count;
                span.overwritten -= count;
                span.lost -= count;
            }
            start
        };

        let end_of_complete_ticks = correct(self.lineage.end(), &mut self.tick.counts);
        for spans in [&mut self.columns, &mut self.latest_ticks] {
            let mut end = end_of_complete_ticks;
            for span in Arc::make_mut(spans).iter_mut().rev() {
                if end <= commits.start {
                    break;
                }
                end = correct(end, &mut Arc::make_mut(span).counts);
            }
        }
    }

    /// Lets a lost write count as waiting until now. Returns the time of its offer.
    fn take_back_loss(&mut self, serial: u64) -> Option<Time> {
        let index = self.losses.iter().position(|write| write.serial == serial)?;
        let LostWrite { offered, lost, .. } = Arc::make_mut(&mut self.losses).remove(index)?;
        self.lost = self.lost.saturating_sub(1);

        self.tick.counts.lost -= u64::from(self.tick.counts.from == lost);
        for spans in [&mut self.columns, &mut self.latest_ticks] {
            for span in Arc::make_mut(spans).iter_mut().filter(|span| span.counts.to > lost) {
                let counts = &mut Arc::make_mut(span).counts;
                counts.lost -= u64::from(counts.from <= lost);
                counts.waiting += 1;
            }
        }
        Some(offered)
    }

    /// Records that a leader commits with a log that lacks the entries of some waiting writes.
    pub(super) fn lose_entries(&mut self, is_lacking: &dyn Fn(Position) -> bool) {
        self.lose(&|write| write.entry.is_some_and(is_lacking));
    }

    /// Records a crash, which loses the writes that the server has not appended yet.
    pub(crate) fn crash(&mut self, server: ServerId) {
        self.lose(&|write| write.server == server && write.entry.is_none());
    }

    pub(super) fn count_election(&mut self) {
        self.tick.counts.elections += 1;
    }

    /// Completes the ticks that end by a time. Call it before recording anything at that time. `terms_are_final` is
    /// false for Multi-Paxos, where a new leader rewrites old entries with its own term.
    pub(super) fn advance(&mut self, until: Time, terms_are_final: bool) {
        if self.tick.counts.to > until {
            return;
        }

        // A waiting write is lost if another entry was committed at its index, unless its own leader is newer and, in a
        // violation, lacks that entry. It is also lost if an entry of a later term was committed before it, because the
        // terms in a log never decrease.
        let last = self.last_committed;
        self.lose_entries(&|entry| {
            let is_replaced = entry.index <= last.index && entry.term <= last.term;
            is_replaced || (terms_are_final && entry.term < last.term)
        });

        while self.tick.counts.to <= until {
            self.complete_tick();
        }

        let ticks_per_second = (Time::seconds(1).0 / TICK.0) as usize;
        let last_second = &self.latest_ticks[self.latest_ticks.len().saturating_sub(ticks_per_second)..];
        self.recent = Span::merged(last_second).figures();
    }

    fn complete_tick(&mut self) {
        self.tick.counts.waiting = self.waiting();
        let WriteFigures { to, last_commit, .. } = self.tick.counts;

        let mut next = Span::empty(to, to + TICK);
        next.counts.previous_commit = last_commit;
        next.counts.last_commit = last_commit;
        let tick = Arc::new(core::mem::replace(&mut self.tick, next));

        self.add_to_columns(&tick);

        let ticks = Arc::make_mut(&mut self.latest_ticks);
        if ticks.len() == KEPT_TICKS {
            ticks.remove(0);
        }
        ticks.push(tick);
    }

    fn add_to_columns(&mut self, tick: &Arc<Span>) {
        let start = tick.counts.from.0;
        let columns = Arc::make_mut(&mut self.columns);

        let are_all_full = start == self.width.0 * MAX_COLUMNS as u64;
        if are_all_full {
            *columns = columns.chunks(2).map(|pair| Arc::new(Span::merged(pair))).collect();
            self.width = self.width + self.width;
        }

        let starts_column = start.is_multiple_of(self.width.0);
        match columns.last_mut() {
            Some(last) if !starts_column => Arc::make_mut(last).extend(tick),
            _ => columns.push(tick.clone()),
        }
    }

    fn lose(&mut self, is_lost: &dyn Fn(&OpenWrite) -> bool) {
        for &OpenWrite { serial, offered, .. } in self.open.iter().filter(|write| is_lost(write)) {
            let losses = Arc::make_mut(&mut self.losses);
            if losses.len() == KEPT_LOSSES {
                losses.pop_front();
            }
            losses.push_back(LostWrite { serial, offered, lost: self.tick.counts.from });

            self.tick.counts.lost += 1;
            self.lost += 1;
        }
        self.open.retain(|write| !is_lost(write));
    }

    fn index_of(&self, serial: u64) -> Option<usize> {
        self.open.binary_search_by_key(&serial, |write| write.serial).ok()
    }
}

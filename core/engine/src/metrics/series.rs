//! Values over time, in a bounded number of columns of equal width. If there are too many columns, each pair is merged.
//!
//! A column has *counts*, which grow while it is open, and *gauges*, which describe the state at its end.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;

/// The first width of a column.
const FIRST_WIDTH: Time = Time::millis(10);

const MAX_COLUMNS: usize = 128;

/// The columns so far. Clones share the complete ones.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Series {
    since: Time,
    width: Time,
    complete: Vec<Arc<Column>>,
    /// The column of the current time.
    pub(super) open: Column,
}

/// The events of one span of time, and the state at its end.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Column {
    /// Entries that were committed for the first time.
    pub committed: u32,
    /// Messages that were sent.
    pub messages: u32,
    /// The bytes of those messages.
    pub traffic: u64,
    /// Messages in flight at the end. Merged columns have the higher value, here and in the fields below.
    pub in_flight: u32,
    /// The length of the longest queue in front of a link at the end, as a time.
    pub queue: Time,
    /// Operations of clients without an answer at the end, including those that are not sent yet.
    pub wishes: u32,
    /// The servers, in ascending order.
    pub servers: Vec<ServerColumn>,
}

/// The part of one server.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ServerColumn {
    /// The number of entries that it wrote to its disk.
    pub entries: u32,
    /// The bytes of their commands.
    pub bytes: u64,
    /// The number of committed entries that its log lacked at the end.
    pub lag: u32,
    /// The number of incomplete disk writes at the end.
    pub writes: u32,
    /// The number of events that wait while it is paused, at the end.
    pub inbox: u32,
}

impl Series {
    pub(super) fn new(since: Time, servers: usize) -> Series {
        Series { since, width: FIRST_WIDTH, complete: Vec::new(), open: Column::empty(servers) }
    }

    pub(super) fn add_server(&mut self, position: usize) {
        for column in self.complete.iter_mut().map(Arc::make_mut).chain([&mut self.open]) {
            column.servers.insert(position, ServerColumn::default());
        }
    }

    /// Returns the start of the first column.
    pub fn since(&self) -> Time {
        self.since
    }

    /// Returns the width of a column.
    pub fn width(&self) -> Time {
        self.width
    }

    /// Returns all columns in order. The last one is not complete.
    pub fn columns(&self) -> impl Iterator<Item = &Column> {
        self.complete.iter().map(|column| &**column).chain([&self.open])
    }

    /// Returns the end of the open column.
    pub(super) fn open_until(&self) -> Time {
        Time(self.since.0 + self.width.0 * (self.complete.len() as u64 + 1))
    }

    /// Completes the open column with the state at its end.
    pub(super) fn complete_column(&mut self, gauges: &Column) {
        let empty = Column::empty(self.open.servers.len());
        let mut column = core::mem::replace(&mut self.open, empty);
        column.set_gauges(gauges);
        self.complete.push(Arc::new(column));

        if self.complete.len() == MAX_COLUMNS {
            let merged = self.complete.chunks(2).map(|pair| Arc::new(pair[0].merged_with(&pair[1])));
            self.complete = merged.collect();
            self.width = Time(self.width.0 * 2);
        }
    }
}

impl Column {
    pub(super) fn empty(servers: usize) -> Column {
        Column { servers: alloc::vec![ServerColumn::default(); servers], ..Column::default() }
    }

    /// Copies the gauges and keeps the counts.
    pub(super) fn set_gauges(&mut self, gauges: &Column) {
        self.in_flight = gauges.in_flight;
        self.queue = gauges.queue;
        self.wishes = gauges.wishes;
        for (server, gauges) in self.servers.iter_mut().zip(&gauges.servers) {
            let ServerColumn { entries, bytes, .. } = *server;
            *server = ServerColumn { entries, bytes, ..*gauges };
        }
    }

    /// Adds the counts of two columns, and keeps the higher gauges.
    fn merged_with(&self, next: &Column) -> Column {
        let servers = self.servers.iter().zip(&next.servers).map(|(a, b)| ServerColumn {
            entries: a.entries + b.entries,
            bytes: a.bytes + b.bytes,
            lag: a.lag.max(b.lag),
            writes: a.writes.max(b.writes),
            inbox: a.inbox.max(b.inbox),
        });
        Column {
            committed: self.committed + next.committed,
            messages: self.messages + next.messages,
            traffic: self.traffic + next.traffic,
            in_flight: self.in_flight.max(next.in_flight),
            queue: self.queue.max(next.queue),
            wishes: self.wishes.max(next.wishes),
            servers: servers.collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_stay_few_and_lose_nothing() {
        let mut series = Series::new(Time::ZERO, 1);
        for n in 0..2_000 {
            series.open.messages += 1;
            series.open.servers[0].entries += 2;
            let lag = if n == 777 { 9 } else { 0 };
            let gauges =
                Column { servers: alloc::vec![ServerColumn { lag, ..ServerColumn::default() }], ..Column::default() };
            series.complete_column(&gauges);
        }
        assert!(series.columns().count() <= MAX_COLUMNS);
        assert_eq!(series.columns().map(|column| column.messages).sum::<u32>(), 2_000);
        assert_eq!(series.columns().map(|column| column.servers[0].entries).sum::<u32>(), 4_000);
        assert_eq!(series.columns().map(|column| column.servers[0].lag).max(), Some(9));
        let columns = series.columns().count() as u64;
        assert_eq!(series.open_until(), Time(series.width().0 * columns));
    }
}

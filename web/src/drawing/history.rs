//! The known history of the run: the lines of the event list and the marks of the scrub bar.
//!
//! The page reads it from the records of the run when time first passes them. It stays when the reader goes back, so
//! that the reader can see the later part and return to it. An action in the past removes the later part.

use std::borrow::Borrow;

use raft_core::compact::SortedMap;
use raft_core::{Note, ServerId, Term, Time};
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::intervals::Intervals;
use raft_sim_explain::narration::{Line, Weight, has_line, line, line_at};
use raft_sim_picture::roles::Transitions;

/// A record of the event list with its number.
#[derive(Clone, PartialEq, Debug)]
pub struct ListedRecord {
    /// Its number in the run, from 0.
    pub place: usize,
    /// Its importance.
    pub weight: Weight,
    /// The record.
    pub record: Record,
}

impl ListedRecord {
    /// Returns true for a line that outlasts the details. Pipelining can cause thousands of rejections per second,
    /// which would push out the elections and the faults.
    fn is_worth_keeping(&self) -> bool {
        let is_rejection =
            matches!(self.record.what, What::Decided(_, Note::RefusesAppend { .. } | Note::Backtracks { .. }));
        self.weight == Weight::Story && !is_rejection
    }
}

impl Borrow<Record> for ListedRecord {
    fn borrow(&self) -> &Record {
        &self.record
    }
}

/// Returns the records that have a line in the event list without details, with their indexes in `listed`.
pub fn main_records(listed: &[ListedRecord]) -> impl DoubleEndedIterator<Item = (usize, &ListedRecord)> {
    let items = listed.iter().enumerate();
    items.filter(|(index, item)| item.weight == Weight::Story && has_line(listed, *index))
}

/// Returns the last line of the event list without details.
pub fn last_line(listed: &[ListedRecord]) -> Option<Line> {
    main_records(listed).next_back().and_then(|(index, _)| line_at(listed, index))
}

/// A time with one leader, the one of the highest term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeaderInterval {
    /// The leader.
    pub leader: ServerId,
    /// The term.
    pub term: Term,
    /// The start.
    pub from: Time,
    /// The end; `None` if it is not over.
    pub to: Option<Time>,
}

/// A mark on the scrub bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The time.
    pub at: Time,
    /// The event.
    pub sign: Sign,
}

/// The signs on the scrub bar.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Sign {
    /// Entries were committed.
    Commit,
    /// A server crashed.
    Crash,
    /// A server was paused.
    Pause,
    /// A server restarted or resumed.
    Back,
    /// A server started an election.
    Campaigns,
    /// Links were cut or healed.
    Links,
    /// The scenario stops or marks this moment.
    Stop,
    /// A safety property was violated.
    Broken,
}

/// The known history of the run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct History {
    /// The number of records read so far.
    records_read: usize,
    /// The first event after the hidden set-up of a drawn story. The earlier ones count as details.
    pub first_shown_event: u64,
    /// The records that the event list shows.
    pub listed: Vec<ListedRecord>,
    /// The leaders over time.
    pub leaders: Vec<LeaderInterval>,
    /// The signs, in order.
    pub marks: Vec<Mark>,
    /// The states, partitions and requests with a duration, for the space-time diagram.
    pub lanes: Intervals,
    /// Changes whenever the leaders or the marks do.
    pub version: u64,
}

/// The maximum number of stored lines. The oldest details are removed first, then the oldest lines of the event list.
const MAX_LISTED_RECORDS: usize = 20_000;

/// The maximum number of marks and leaderships on the scrub bar.
const MAX_MARKS: usize = 8_000;

/// The number of positions on the scrub bar. Two marks of one kind at the same position are one mark.
const SCRUB_SLOTS: u64 = 1_000;

impl History {
    /// Returns the number of records from the start of the run that it has read.
    pub fn records_read(&self) -> usize {
        self.records_read
    }

    /// Reads the new records of a run. `first` is the number of the first given record. Records after a gap are left for
    /// later, because the leaders and the lanes follow from all earlier ones.
    pub fn read(&mut self, first: usize, records: &[Record]) {
        let Some(already_read) = self.records_read.checked_sub(first) else { return };
        let new_records = records.get(already_read..).unwrap_or_default();
        for (number, record) in (self.records_read..).zip(new_records) {
            if is_routine(&record.what) {
                continue;
            }
            self.track(record);
            let is_hidden = record.event < self.first_shown_event && !matches!(record.what, What::Violates(_));
            let weight = if is_hidden { Weight::Detail } else { line(record).weight };
            self.listed.push(ListedRecord { place: number, weight, record: record.clone() });
        }
        self.records_read += new_records.len();

        self.limit_lines();
        self.limit_scrub_bar();
    }

    /// Shrinks a list that is too long to three quarters of its limit at most: first by the details in its older half,
    /// and then by its oldest lines.
    fn limit_lines(&mut self) {
        if self.listed.len() <= MAX_LISTED_RECORDS {
            return;
        }

        let first_recent = self.listed[MAX_LISTED_RECORDS / 2].place;
        self.listed.retain(|item| item.place >= first_recent || item.is_worth_keeping());

        let excess = self.listed.len().saturating_sub(MAX_LISTED_RECORDS * 3 / 4);
        self.listed.drain(..excess);
    }

    /// Removes the marks that cover each other and the leaders that are too brief to see, if there are too many.
    fn limit_scrub_bar(&mut self) {
        let Some(last_mark) = self.marks.last() else { return };
        let slot_micros = last_mark.at.0 / SCRUB_SLOTS + 1;

        if self.marks.len() > MAX_MARKS {
            let mut last_slot_by_sign = SortedMap::new();
            self.marks.retain(|mark| {
                let slot = mark.at.0 / slot_micros;
                let previous_slot = last_slot_by_sign.insert(mark.sign, slot);
                previous_slot != Some(slot)
            });
        }
        if self.leaders.len() > MAX_MARKS {
            let min_micros = slot_micros / 4;
            self.leaders.retain(|interval| interval.to.is_none_or(|to| to.since(interval.from).0 > min_micros));
        }
    }

    /// Updates the lanes, the leaders and the marks for a new record.
    fn track(&mut self, record: &Record) {
        // The hidden set-up leads to the states of the start, but its requests are no part of the story.
        let is_hidden_request = record.event < self.first_shown_event && matches!(record.what, What::Asks { .. });
        if !is_hidden_request {
            self.lanes.read(record);
        }

        let at = record.at;
        let sign = match &record.what {
            What::Decided(server, Note::Leads { term, .. }) => return self.begin_interval(*server, *term, at),
            What::Decided(server, Note::StepsDown { led: true, .. }) | What::GivesUp(server) => {
                return self.end_interval(*server, at);
            }
            What::Decided(_, Note::Campaigns { .. }) => Sign::Campaigns,
            What::Decided(_, Note::Commits { .. }) => Sign::Commit,
            What::Crashed(server, _) => {
                self.end_interval(*server, at);
                Sign::Crash
            }
            What::Paused(_) => Sign::Pause,
            What::Restarted(_) | What::Resumed(_) => Sign::Back,
            What::Cut(_) | What::Partitioned(_) | What::Healed(_) => Sign::Links,
            What::Stops(_) | What::Poses(_) | What::Marks(_) => Sign::Stop,
            What::Violates(_) | What::Fails(_) => Sign::Broken,
            _ => return,
        };
        self.marks.push(Mark { at, sign });
        self.version += 1;
    }

    /// Lets a new leader replace the current one, unless its term is older.
    fn begin_interval(&mut self, leader: ServerId, term: Term, from: Time) {
        if let Some(last) = self.leaders.last_mut()
            && last.to.is_none()
        {
            if last.term > term {
                return;
            }
            last.to = Some(from);
        }

        self.leaders.push(LeaderInterval { leader, term, from, to: None });
        self.version += 1;
    }

    fn end_interval(&mut self, leader: ServerId, at: Time) {
        if let Some(last) = self.leaders.last_mut()
            && last.leader == leader
            && last.to.is_none()
        {
            last.to = Some(at);
            self.version += 1;
        }
    }

    /// Removes everything from this time on, because an action has changed the future. At most the first
    /// `record_count` records count as read.
    pub fn cut(&mut self, record_count: usize, at: Time) {
        // The marks have only their time, so all records of this time are read again.
        let first_of_time = self.listed.get(self.listed.partition_point(|item| item.record.at < at));
        let record_count = first_of_time.map_or(record_count, |item| item.place.min(record_count));

        self.records_read = self.records_read.min(record_count);
        self.listed.truncate(self.current(record_count));
        self.marks.truncate(self.marks.partition_point(|mark| mark.at < at));

        self.leaders.retain(|interval| interval.from < at);
        if let Some(last) = self.leaders.last_mut() {
            last.to = last.to.filter(|to| *to < at);
        }

        self.lanes.cut(at, self.listed.iter().map(|item| &item.record));
        self.version += 1;
    }

    /// Returns the interval of the leader at a time.
    pub fn leader_at(&self, at: Time) -> Option<&LeaderInterval> {
        let latest = self.leaders.iter().rfind(|interval| interval.from <= at)?;
        latest.to.is_none_or(|to| to > at).then_some(latest)
    }

    /// Returns the lines after the hidden set-up.
    pub fn after_setup(&self) -> &[ListedRecord] {
        &self.listed[self.setup_lines()..]
    }

    fn setup_lines(&self) -> usize {
        self.listed.partition_point(|item| item.record.event < self.first_shown_event)
    }

    /// Returns the changes of role in the first `record_count` records, apart from those of the hidden set-up.
    pub fn transitions(&self, record_count: usize) -> Transitions {
        let past = &self.listed[..self.current(record_count)];
        let (setup, shown) = past.split_at(self.setup_lines().min(past.len()));

        let mut transitions = Transitions::default();
        setup.iter().for_each(|item| transitions.read(&item.record));
        transitions.start_anew();
        shown.iter().for_each(|item| transitions.read(&item.record));
        transitions
    }

    /// Returns the number of lines that belong to the first `record_count` records.
    pub fn current(&self, record_count: usize) -> usize {
        self.listed.partition_point(|item| item.place < record_count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn leads(at: u64, server: u32, term: u64) -> Record {
        let note = Note::Leads { term: Term(term), votes: Vec::new() };
        Record { at: Time::millis(at), event: at, what: What::Decided(ServerId(server), note) }
    }

    fn crash(at: u64, server: u32) -> Record {
        Record { at: Time::millis(at), event: at, what: What::Crashed(ServerId(server), 0) }
    }

    #[test]
    fn a_leader_interval_ends_with_a_crash_and_reopens_when_the_history_is_cut() {
        let records = [leads(10, 1, 1), crash(50, 1), leads(90, 2, 2)];
        let mut history = History::default();
        history.read(0, &records[..1]);
        history.read(0, &records);
        let first =
            LeaderInterval { leader: ServerId(1), term: Term(1), from: Time::millis(10), to: Some(Time::millis(50)) };
        assert_eq!(history.leaders[0], first);
        assert_eq!(history.leaders.len(), 2);
        history.cut(1, Time::millis(20));
        assert_eq!(history.leaders, [LeaderInterval { to: None, ..first }]);
        assert_eq!((history.listed.len(), history.marks.len()), (1, 0));
    }

    #[test]
    fn a_flood_of_rejections_pushes_out_no_election() {
        let note = Note::Backtracks { follower: ServerId(2), next: raft_core::Index(1) };
        let rejection = Record { at: Time::millis(20), event: 20, what: What::Decided(ServerId(1), note) };
        let mut records = vec![rejection; MAX_LISTED_RECORDS + 1];
        records[0] = leads(10, 1, 1);
        let mut history = History::default();
        history.read(0, &records);
        assert!(history.listed.len() < MAX_LISTED_RECORDS);
        assert_eq!(history.listed[0].record, records[0]);
    }

    #[test]
    fn a_history_stays_small_and_keeps_the_story() {
        let small = |n: u64| {
            let (server, index) = (ServerId(1), raft_core::Index(n));
            let what = match n % 50 {
                0 => What::Decided(server, Note::Commits { index, copies: 3, of: 5 }),
                _ => What::Applied { server, first: index, last: index },
            };
            Record { at: Time::millis(n), event: n, what }
        };
        let mut history = History::default();
        for n in 0..100 {
            let interval = [leads(n * 1_000, 1, n), crash(n * 1_000 + 900, 1)];
            let records: Vec<Record> = interval.into_iter().chain((0..998).map(|m| small(n * 1_000 + m))).collect();
            history.read(n as usize * 1_000, &records);
        }
        assert!(history.listed.len() <= MAX_LISTED_RECORDS && history.marks.len() <= MAX_MARKS);
        assert_eq!(history.leaders.len(), 100);
        assert_eq!(history.listed.iter().filter(|item| item.weight == Weight::Story).count(), 200 + 2_000);
    }

    #[test]
    fn a_leader_of_an_older_term_does_not_paint_over_the_newer_one() {
        let mut history = History::default();
        history.read(0, &[leads(10, 1, 5), leads(20, 2, 4)]);
        assert_eq!(history.leaders.len(), 1);
        assert_eq!(history.leaders[0].leader, ServerId(1));
    }
}

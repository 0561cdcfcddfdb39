//! The times of the lines of a log, and the merge of its parts.
//!
//! The lines of a part keep their order, even if its clock was set back. So its time never goes back: a line with an
//! earlier time stamp gets the time of the line before it. If that moves a fact by more than [`JITTER`], this time is
//! a *setback*. It keeps the facts in order, but is not true, so a report never shows it.

use alloc::vec;
use alloc::vec::Vec;

use super::LogReader;
use super::clocks::{self, PartClock};
use super::problems::Sign;
use super::tidy::tidy;
use super::time_stamps::{self, JITTER, Moment, TimeStamp};

impl LogReader {
    /// Gives the time of the current line to the facts and signals from these indexes on.
    /// A part must have begun, so that there is a current part and a current writer.
    pub(crate) fn stamp(&mut self, line: &str, first_fact: usize, first_signal: usize) {
        let has_facts = self.facts.len() > first_fact;
        let (file_index, number) = self.origin(self.line_number);
        let tidied = tidy(line);
        let stamp = time_stamps::better(time_stamps::stamp(&tidied), self.object_stamp);
        match stamp {
            Some(stamp) => {
                let is_utc = self.advance_time(stamp, has_facts) == stamp.at && stamp.offset.is_some();
                let signals = &self.server_log.signals[first_signal..];
                if has_facts || signals.iter().any(|signal| signal.problem.sign != Sign::None) {
                    *self.are_times_utc.get_or_insert(true) &= is_utc;
                }
            }
            None if time_stamps::has_unread_date(&tidied) => _ = self.first_unread_date.get_or_insert(self.line_number),
            None => {}
        }

        let file = &mut self.files[file_index];
        file.stamps += u64::from(stamp.is_some());
        file.is_understood |= has_facts;
        if number == 1 && stamp.is_none() {
            file.undated_first_line = Some(self.line_number);
        }
        if !line.ends_with(['\n', '\r']) {
            file.unended_line = Some(self.line_number);
        }

        let part_index = self.part_index();
        let part = &mut self.parts[part_index];
        part.has_facts |= has_facts;
        self.writers[self.writer].has_facts |= has_facts;
        for fact in &mut self.facts[first_fact..] {
            (fact.at, fact.slack) = (part.now, part.slack);
            fact.part = part_index;
        }
        for signal in &mut self.server_log.signals[first_signal..] {
            (signal.at, signal.slack) = (part.now, part.slack);
        }
    }

    /// Moves the time of the current part to the time stamp of the current line. Returns this time on the part's clock.
    fn advance_time(&mut self, stamp: TimeStamp, has_facts: bool) -> Moment {
        let part_index = self.part_index();
        let part = &mut self.parts[part_index];
        let before = if part.now == Moment::UNKNOWN { part.begins } else { part.now };
        let at = part.zones.align(stamp, before);

        // Only facts count, because etcd 3.4 writes whole seconds in the lines of Raft, and microseconds in the others.
        if has_facts {
            part.precision = part.precision.max(stamp.precision);
            if at.0 + stamp.precision + JITTER < part.now.0 && !part.setbacks.contains_key(&part.now) {
                // The line before keeps its true time.
                part.now.0 += 1;
                part.setbacks.insert(part.now, self.line_number);
            }
        }

        part.now = part.now.max(at);
        // The slack says how much later than `part.now` the line can be, because its time stamp is rounded down.
        let latest_possible = at.0 + stamp.precision - 1;
        part.slack = (latest_possible - part.now.0).max(0);
        at
    }

    /// Returns true if the clock of a part was set back between two of its times.
    pub(crate) fn has_setback(&self, part: usize, from: Moment, to: Moment) -> bool {
        let correction = self.clocks.get(part).map_or(0, |clock| clock.correction);
        let first = self.parts[part].setbacks.range(Moment(from.0 - correction)..).next();
        first.is_some_and(|(setback, _)| setback.0 + correction <= to.0)
    }

    /// Returns a time of a part, unless a setback hides it. Beside other parts, a setback hides all later times,
    /// because nothing shows how the clocks differ from then on.
    pub(crate) fn known_time(&self, part: usize, at: Moment) -> Moment {
        let is_alone = self.parts.iter().filter(|part| part.has_facts).count() == 1;
        let from = if is_alone { at } else { Moment::UNKNOWN };
        if self.has_setback(part, from, at) { Moment::UNKNOWN } else { at }
    }

    /// Merges the facts of all parts in the order of their time stamps and messages.
    pub(crate) fn merge(&mut self) {
        self.correct_clocks();
        self.move_headings_to_facts();
        // At equal times, the part that began first comes first.
        self.facts.sort_by_key(|fact| fact.at);
        if self.parts.len() > 1 {
            self.renumber_runs();
        }
        self.renumber_lines();
    }

    /// A heading has no time, so it takes the line of the next fact of its part. Before the part's first fact, it only
    /// shows that a server starts.
    fn move_headings_to_facts(&mut self) {
        let next_line = |heading: &u64| {
            let next = self.facts.partition_point(|fact| fact.line < *heading);
            let (before, after) = (&self.facts[next.checked_sub(1)?], self.facts.get(next)?);
            (before.part == after.part).then_some(after.line)
        };
        self.runner.headings = self.runner.headings.iter().filter_map(next_line).collect();
    }

    /// Counts the runs in the new order, as if all lines were in one part. So far, they count on from part to part.
    fn renumber_runs(&mut self) {
        let mut marks = vec![0; self.parts.len()];
        let mut run = 0;
        for fact in &mut self.facts {
            let marks_in_part = fact.run - self.parts[fact.part].runs_before;
            if marks_in_part > marks[fact.part] {
                marks[fact.part] = marks_in_part;
                run += 1;
            }
            fact.run = run;
        }
    }

    fn correct_clocks(&mut self) {
        let clocks = self.parts.iter().map(|part| PartClock {
            precision: part.precision,
            set_back_at: part.setbacks.keys().next().copied(),
            has_facts: part.has_facts,
        });
        (self.reference_clock, self.clocks) = clocks::compare(&self.facts, &clocks.collect::<Vec<_>>());

        let facts = self.facts.iter_mut().map(|fact| (fact.part, &mut fact.at));
        let signals = self.server_log.signals.iter_mut().map(|signal| (signal.part, &mut signal.at));
        for (part, at) in facts.chain(signals) {
            if *at != Moment::UNKNOWN {
                at.0 += self.clocks[part].correction;
            }
        }
    }

    /// Numbers the lines of the facts in their new order from 1, and then those of the signals.
    /// Labels and headings move with their facts. All other line numbers in the reader stay as they were.
    fn renumber_lines(&mut self) {
        let mut labels = core::mem::take(&mut self.text.labels);
        let headings = core::mem::take(&mut self.runner.headings);

        let facts = self.facts.iter_mut().map(|fact| &mut fact.line);
        let signals = self.server_log.signals.iter_mut().map(|signal| &mut signal.line);
        for line in facts.chain(signals) {
            let origin = self.origins[*line as usize - 1];
            if self.merged_lines.last() != Some(&origin) {
                self.merged_lines.push(origin);
            }

            let old_line = core::mem::replace(line, self.merged_lines.len() as u64);
            self.text.labels.extend(labels.remove(&old_line).map(|label| (*line, label)));
            if headings.binary_search(&old_line).is_ok() {
                self.runner.headings.push(*line);
            }
        }
    }
}

//! The times of the lines of a log, and their order.
//!
//! The lines of one program keep their order, even if its clock was set back. The logs of several servers are merged by
//! time, also if they follow one another in one file, as `kubectl logs --prefix` prints them.
//!
//! So the time of a file goes back only where the log of another server begins. Any other line with an earlier time
//! stamp gets the time of the line before it. A real server's fact that moves by more than [`JITTER`] is a *setback*.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;

use super::tidy::tidy;
use super::time_stamps::{self, Moment, TimeStamp};
use super::{LogReader, clocks};

/// Lines of several threads or pipes change places by at most so many microseconds.
const JITTER: i64 = 200_000;

impl LogReader {
    /// Gives the time of the current line to the facts and signals from these indexes on.
    /// A file must have begun, so that there is a current file and a current writer.
    pub(crate) fn stamp(&mut self, line: &str, first_fact: usize, first_signal: usize) {
        let has_facts = self.facts.len() > first_fact;
        if let Some(stamp) = time_stamps::better(time_stamps::stamp(&tidy(line)), self.object_stamp) {
            self.advance_time(stamp, has_facts);
        }

        let file_index = self.file_index();
        let file = &mut self.files[file_index];
        file.lacks_line_end = !line.ends_with(['\n', '\r']);
        if has_facts {
            file.is_understood = true;
            self.writers[self.writer].now = Some(file.now);
        }

        for fact in &mut self.facts[first_fact..] {
            (fact.at, fact.slack) = (file.now, file.slack);
            fact.file = file_index;
        }
        for signal in &mut self.server_log.signals[first_signal..] {
            (signal.at, signal.slack) = (file.now, file.slack);
        }
    }

    /// Moves the time of the current file to the time stamp of the current line.
    fn advance_time(&mut self, stamp: TimeStamp, has_facts: bool) {
        let file_index = self.file_index();
        let file = &mut self.files[file_index];
        let writer = &self.writers[self.writer];
        let at = file.zones.align(stamp, file.now);
        let writer_now = writer.now.map_or(at, |now| now.max(at));
        let goes_back_from = |now: Moment| self.server_log.is_server && at.0 + stamp.precision + JITTER < now.0;

        if let Some(last) = file.last_stamp.replace(at) {
            file.steps_back += u64::from(at.0 + stamp.precision + JITTER < last.0);
            file.steps_forward += u64::from(at.0 > last.0);
        }

        // The time goes back for the file but not for the writer, so the log of another server begins.
        // `run` grows when a line marks the start of a test or a CI job.
        let is_named = writer.prefix.is_some() || writer.name.is_some();
        if is_named && self.run == file.runs_before && goes_back_from(file.now) && !goes_back_from(writer_now) {
            file.now = writer_now;
            file.is_concatenated = true;
        }
        file.now = file.now.max(writer_now);
        // The slack says how much later than `file.now` the line can be, because its time stamp is rounded down.
        let latest_possible = at.0 + stamp.precision - 1;
        file.slack = (latest_possible - file.now.0).max(0);

        // Only facts count, because etcd 3.4 writes whole seconds in the lines of Raft, and microseconds in the others.
        if has_facts {
            file.precision = file.precision.max(stamp.precision);
            if goes_back_from(file.now) {
                file.setbacks.entry(file.now).or_insert(self.line_number);
            }
        }

        if self.line_number == file.lines_before + 1 {
            file.first_line_has_stamp = true;
        } else {
            file.later_stamps += 1;
        }
    }

    /// Returns true if a time of a file may belong to a line whose own time stamp is earlier.
    pub(crate) fn is_setback(&self, file: usize, at: Moment) -> bool {
        let correction = self.clocks.get(file).map_or(0, |clock| clock.correction);
        self.files.get(file).is_some_and(|file| file.setbacks.contains_key(&Moment(at.0 - correction)))
    }

    /// Merges the lines of several servers in the order of their time stamps and messages.
    pub(crate) fn merge(&mut self) {
        self.correct_clocks();
        self.move_headings_to_facts();
        self.sort_by_time();
        if self.files.len() > 1 {
            self.renumber_runs();
        }
        self.renumber_lines();
    }

    /// A heading has no time, so it takes the line of the next fact of its file. Before the file's first fact, it only
    /// shows that a server starts.
    fn move_headings_to_facts(&mut self) {
        let next_line = |heading: &u64| {
            let next = self.facts.partition_point(|fact| fact.line < *heading);
            let (before, after) = (&self.facts[next.checked_sub(1)?], self.facts.get(next)?);
            (before.file == after.file).then_some(after.line)
        };
        self.runner.headings = self.runner.headings.iter().filter_map(next_line).collect();
    }

    /// Sorts the facts. At equal times, the file that began first comes first, and then its name decides. The order in
    /// which the files were given counts only for lines without a time.
    fn sort_by_time(&mut self) {
        let mut starts = BTreeMap::new();
        for fact in self.facts.iter().filter(|fact| fact.at != Moment::UNKNOWN) {
            starts.entry(fact.file).or_insert(fact.at);
        }

        let files = &self.files;
        let rank_of = |file: usize| (starts.get(&file), &files[file].name);
        self.facts.sort_by_key(|fact| (fact.at, (fact.at != Moment::UNKNOWN).then(|| rank_of(fact.file))));
    }

    /// Counts the runs in the new order, as if all lines were in one file. So far, they count on from file to file.
    fn renumber_runs(&mut self) {
        let mut marks = vec![0; self.files.len()];
        let mut run = 0;
        for fact in &mut self.facts {
            let marks_in_file = fact.run - self.files[fact.file].runs_before;
            if marks_in_file > marks[fact.file] {
                marks[fact.file] = marks_in_file;
                run += 1;
            }
            fact.run = run;
        }
    }

    fn correct_clocks(&mut self) {
        let precisions: Vec<i64> = self.files.iter().map(|file| file.precision).collect();
        self.clocks = clocks::compare(&self.facts, &precisions);

        let facts = self.facts.iter_mut().map(|fact| (fact.file, &mut fact.at));
        let signals = self.server_log.signals.iter_mut().map(|signal| (signal.file, &mut signal.at));
        for (file, at) in facts.chain(signals) {
            if *at != Moment::UNKNOWN {
                at.0 += self.clocks[file].correction;
            }
        }
    }

    /// Numbers the lines of the facts in their new order from 1, and then those of the signals.
    /// Labels and headings move with their facts. All other line numbers in the reader stay as they were.
    fn renumber_lines(&mut self) {
        let mut labels = core::mem::take(&mut self.text.labels);
        let headings = core::mem::take(&mut self.runner.headings);

        let facts = self.facts.iter_mut().map(|fact| (fact.file, &mut fact.line));
        let signals = self.server_log.signals.iter_mut().map(|signal| (signal.file, &mut signal.line));
        for (file, line) in facts.chain(signals) {
            let original = (file, *line - self.files[file].lines_before);
            if self.merged_lines.last() != Some(&original) {
                self.merged_lines.push(original);
            }

            let old_line = core::mem::replace(line, self.merged_lines.len() as u64);
            self.text.labels.extend(labels.remove(&old_line).map(|label| (*line, label)));
            if headings.binary_search(&old_line).is_ok() {
                self.runner.headings.push(*line);
            }
        }
    }
}

//! The times of the lines of a log, and their order.
//!
//! The lines of one program keep their order, even if its clock was set back. The logs of several servers are merged by
//! time, also if they follow one another in one file, as `kubectl logs --prefix` prints them.

use alloc::vec::Vec;

use super::tidy::tidy;
use super::time_stamps::{self, Moment};
use super::{LogReader, clocks};

/// Lines of several threads or pipes change places by at most so many microseconds.
const JITTER: i64 = 200_000;

impl LogReader {
    /// Adds the time stamp of a line to its facts.
    pub(crate) fn stamp(&mut self, line: &str, facts: usize, signals: usize) {
        let file = self.sources.len().saturating_sub(1);
        let Some(source) = self.sources.get_mut(file) else { return };
        source.is_understood |= self.facts.len() > facts;
        source.is_open = !line.ends_with(['\n', '\r']);
        let Some(writer) = self.origins.get_mut(self.origin) else { return };
        let is_first = self.number == source.before + 1;
        if let Some(stamp) = time_stamps::better(time_stamps::stamp(&tidy(line)), self.stamped) {
            let at = source.zones.align(stamp, source.now);
            let exact = stamp.exact;
            let own = writer.now.map_or(at, |now| now.max(at));
            let goes_back = |at: Moment, now: Moment| self.server_log.is_server && at.0 + exact + JITTER < now.0;
            let is_named = writer.prefix.is_some() || writer.name.is_some();
            if is_named && self.run == 0 && goes_back(at, source.now) && !goes_back(at, own) {
                (source.now, source.has_parts) = (own, true);
            }
            source.now = source.now.max(own);
            source.slack = (at.0 + exact - 1 - source.now.0).max(0);
            // etcd 3.4 writes whole seconds in the lines of Raft, and microseconds in the others.
            if self.facts.len() > facts {
                source.exact = source.exact.max(exact);
                if goes_back(at, source.now) {
                    source.setbacks.entry(source.now).or_insert(self.number);
                }
            }
            source.stamps[usize::from(!is_first)] += 1;
        }
        if self.facts.len() > facts {
            writer.now = Some(source.now);
        }
        self.facts[facts..]
            .iter_mut()
            .for_each(|fact| (fact.at, fact.slack, fact.source) = (source.now, source.slack, file));
        self.server_log.signals[signals..]
            .iter_mut()
            .for_each(|signal| (signal.at, signal.slack) = (source.now, source.slack));
    }

    /// Returns true if a time of a file may belong to a line whose own time stamp is earlier.
    pub(crate) fn is_setback(&self, source: usize, at: Moment) -> bool {
        let correction = self.clocks.get(source).map_or(0, |clock| clock.correction);
        self.sources.get(source).is_some_and(|file| file.setbacks.contains_key(&Moment(at.0 - correction)))
    }

    /// Merges the lines of several servers in the order of their time stamps and messages.
    pub(crate) fn merge(&mut self) {
        let exact: Vec<i64> = self.sources.iter().map(|source| source.exact).collect();
        self.clocks = clocks::compare(&self.facts, &exact);
        let clocks = &self.clocks;
        let correct = |at: &mut Moment, source: usize| {
            if *at != Moment::default() {
                at.0 += clocks[source].correction;
            }
        };
        self.facts.iter_mut().for_each(|fact| correct(&mut fact.at, fact.source));
        self.server_log.signals.iter_mut().for_each(|signal| correct(&mut signal.at, signal.source));
        self.facts.sort_by_key(|fact| fact.at);
        let signals = self.server_log.signals.iter_mut().map(|signal| (signal.source, &mut signal.line));
        for (source, line) in self.facts.iter_mut().map(|fact| (fact.source, &mut fact.line)).chain(signals) {
            let place = (source, *line - self.sources[source].before);
            if self.places.last() != Some(&place) {
                self.places.push(place);
            }
            *line = self.places.len() as u64;
        }
    }
}

//! Finds the end of a leadership in a log: when it was, why, and how long the cluster had no leader after it.
//!
//! A leader that crashes or hangs writes no line about it, and the others notice only after an election timeout. So the
//! time is exact only if a line shows its start: a transfer, a leader that gives up, or a connection that closes.
//!
//! A *reign* is one leadership. The facts show that it has ended, and the *signals* (lines that name a known problem)
//! show the [`reason`]. All times are microseconds. The *slack* of a time says how much later the true time can be.

mod reason;
mod outage;

use raft_core::Term;

use super::endings::{Ending, Gap, Reason};
use super::leadership::Odd;
use super::problems::Sign;
use super::signals::Signal;
use super::time_stamps::{Moment, SECOND};
use super::{Event, Fact, LogReader};

/// Lines about one event are at most so far apart. A time with a larger error is not exact.
const TOLERANCE: i64 = 50_000;

/// A leadership, with the lines of its Raft group in the order of time.
pub(crate) struct Reign<'a> {
    pub reader: &'a LogReader,
    pub facts: &'a [Fact],
    pub signals: &'a [Signal],
    /// The line that names its leader, and the one that names the next leader.
    pub start: &'a Fact,
    pub next: Option<&'a Fact>,
    /// The program that wrote the lines of the leader.
    pub leader_writer: Option<usize>,
    /// True if any leader of the Raft group would have a line in the log.
    pub shows_every_leader: bool,
}

pub(crate) struct ReignEnd {
    pub at: Moment,
    pub ending: Ending,
    /// The line that explains it.
    pub cause: Option<Odd>,
}

/// The start of a time without a leader.
#[derive(Clone, Copy)]
struct LossTime {
    at: Moment,
    slack: i64,
    part: usize,
    /// False if the leader may have been lost earlier.
    is_exact: bool,
}

impl<'a> Reign<'a> {
    /// Returns `None` if the log shows no end.
    pub(crate) fn end(&self) -> Option<ReignEnd> {
        let first_evidence = self.first_evidence_of_end();

        // The last leader of the log stops or is removed, and at most restarts afterwards.
        if self.next.is_none() && first_evidence.is_none_or(Fact::is_stop) {
            let until = first_evidence.map_or(i64::MAX, |restart| restart.at.0);
            let stop = self.leader_signals(Sign::Stops, self.start.at.0, until).next();
            if let Some(departure) = stop.or_else(|| self.removal(until)) {
                let (reason, cause) = reason::of_departure(departure);
                let at = self.reader.known_time(departure.part, departure.at);
                return Some(ReignEnd { at, ending: Ending { reason, gap: None }, cause: Some(cause) });
            }
        }

        let evidence = first_evidence.or(self.next)?;
        let reason::Explanation { reason, cause, mut lost } = reason::explain(self, evidence);
        if !self.knows_order(evidence, lost) {
            let ending = Ending { reason: Reason::Unknown, gap: self.next.map(|_| Gap::Unknown) };
            return Some(ReignEnd { at: Moment::UNKNOWN, ending, cause: None });
        }

        // The line about the next leader does not show when this one was lost.
        lost.is_exact &= first_evidence.is_some() || lost.at < evidence.at;

        let (at, gap) = self.next.map(|next| self.outage(lost, reason, next)).unzip();
        Some(ReignEnd { at: at.unwrap_or(lost.at), ending: Ending { reason, gap }, cause })
    }

    /// Returns false if a clock was set back, so that the times around the end do not show which lines belong to it.
    fn knows_order(&self, evidence: &Fact, lost: LossTime) -> bool {
        let is_known = |part: usize, at: Moment| self.reader.known_time(part, at) == at;
        is_known(evidence.part, evidence.at)
            && is_known(lost.part, lost.at)
            && evidence.at.0 + evidence.slack >= self.start.at.0
    }

    /// Returns the first fact up to the next leader that shows that this leadership is over.
    fn first_evidence_of_end(&self) -> Option<&'a Fact> {
        // Only a log without terms relies on lines such as `no metadata leader`.
        let no_leader = match self.start.term() {
            Term(0) => self.facts_until(self.next_start()).find(|fact| misses_leader(self.facts, fact, self.start)),
            _ => None,
        };
        let evidence = [self.step_down(self.next_start()), self.winning_candidacy(), no_leader];
        evidence.into_iter().flatten().min_by_key(|fact| fact.at)
    }

    /// Returns the first line of the leader that shows that it no longer leads.
    fn step_down(&self, until: i64) -> Option<&'a Fact> {
        let term = self.start.term();
        let mut own =
            self.facts_until(until).filter(|fact| fact.server == self.start.server && fact.basis.is_in_order());
        own.find(|fact| {
            let is_in_later_term = term > Term(0) && fact.term() > term;
            matches!(fact.event, Event::Follows | Event::NoLeader) || fact.is_stop() || is_in_later_term
        })
    }

    /// Returns the last line up to a time that says that the leader was removed from the cluster.
    fn removal(&self, until: i64) -> Option<&'a Signal> {
        let own = self.leader_signals(Sign::Removed, self.start.at.0, until).next_back();
        let of_others =
            self.signals(Sign::PeerRemoved, self.start.at.0, until).rfind(|line| self.is_about_leader(line));
        own.into_iter().chain(of_others).max_by_key(|signal| signal.at)
    }

    /// Returns the start of the election that the next leader won. Its earlier attempts prove nothing: it may have been
    /// cut off while the leader worked.
    fn winning_candidacy(&self) -> Option<&'a Fact> {
        let next = self.next?;
        let is_its_candidacy = |fact: &&Fact| {
            // If another server's line names the winner, the order of the two lines proves nothing.
            let is_before_win = fact.line < next.line || !next.basis.is_in_order();
            fact.server == next.server && fact.is_candidacy() && is_before_win
        };

        // One election has several lines.
        let last = self.facts_until(next.at.0).rfind(is_its_candidacy)?;
        self.facts_until(next.at.0).filter(is_its_candidacy).find(|fact| fact.at.0 >= last.at.0 - TOLERANCE)
    }

    /// Returns the possible error of a time between two parts. A corrected clock is known only within its limits.
    fn clock_error(&self, one: usize, other: usize) -> i64 {
        if one == other {
            return 0;
        }
        let clocks = [one, other].into_iter().filter_map(|part| self.reader.clocks.get(part));
        clocks.filter(|clock| clock.correction != 0).map(|clock| clock.uncertainty.unwrap_or(SECOND)).sum()
    }

    /// Returns the latest time at which the leadership can have begun.
    fn latest_start(&self) -> i64 {
        self.start.at.0 + self.start.slack
    }

    fn next_start(&self) -> i64 {
        self.next.map_or(i64::MAX, |next| next.at.0)
    }

    /// Returns the facts after the start of the leadership, up to a time.
    fn facts_until(&self, until: i64) -> impl DoubleEndedIterator<Item = &'a Fact> + use<'a> {
        let start_line = self.start.line;
        self.facts_between(self.start.at.0, until).iter().filter(move |fact| fact.line > start_line)
    }

    fn facts_between(&self, from: i64, to: i64) -> &'a [Fact] {
        between(self.facts, |fact| fact.at, from, to)
    }

    /// Returns the signals of a kind between two times, after the start of the leadership.
    fn signals(&self, sign: Sign, from: i64, to: i64) -> impl DoubleEndedIterator<Item = &'a Signal> + use<'a> {
        let signals = between(self.signals, |signal| signal.at, from.max(self.start.at.0 + 1), to);
        signals.iter().filter(move |signal| signal.problem.sign == sign)
    }

    /// Returns those of [`Self::signals()`] that the leader wrote.
    fn leader_signals(&self, sign: Sign, from: i64, to: i64) -> impl DoubleEndedIterator<Item = &'a Signal> {
        self.signals(sign, from, to).filter(|signal| self.is_by_leader(signal))
    }

    fn is_about_leader(&self, signal: &Signal) -> bool {
        signal.peer.as_ref().and_then(|peer| self.reader.names.known(peer)) == Some(self.start.server)
    }

    fn is_by_leader(&self, signal: &Signal) -> bool {
        // Among the mixed lines of several servers, only a leader can write these.
        let is_of_a_leader = matches!(signal.problem.sign, Sign::Stall | Sign::NoMajority);
        self.leader_writer == Some(signal.writer) || (is_of_a_leader && self.reader.writers[signal.writer].is_shared)
    }
}

/// Returns true if `fact` says that there is no leader, and the previous line of its writer about leaders, if there is
/// one, names the server of `leader`.
pub(crate) fn misses_leader(facts: &[Fact], fact: &Fact, leader: &Fact) -> bool {
    if fact.event != Event::NoLeader {
        return false;
    }

    let earlier = &facts[..facts.partition_point(|other| other.line < fact.line)];
    let is_about_leaders =
        |other: &&Fact| other.writer == fact.writer && matches!(other.event, Event::Leads(_) | Event::NoLeader);
    let previous = earlier.iter().rfind(is_about_leaders);
    previous.is_none_or(|previous| previous.event != Event::NoLeader && previous.server == leader.server)
}

/// Returns the items from one time up to and including another. They must be in the order of time.
fn between<T>(items: &[T], time: impl Fn(&T) -> Moment, from: i64, to: i64) -> &[T] {
    let start = items.partition_point(|item| time(item).0 < from);
    let end = items.partition_point(|item| time(item).0 <= to);
    &items[start..end.max(start)]
}

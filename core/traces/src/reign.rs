//! Finds the end of a leadership in a log: when it was, why, and how long the cluster had no leader after it.
//!
//! A leader that crashes or hangs writes no line about it, and the others notice only after an election timeout. So the
//! time is exact only if a line shows its start: a transfer, a leader that gives up, or a connection that closes.

use alloc::collections::{BTreeMap, BTreeSet};

use raft_core::{Term, Time};
use raft_sim_scenario::text::Text;

use super::endings::{Ending, Gap, Reason};
use super::leadership::Odd;
use super::problems::Sign;
use super::signals::{ProbeReport, Signal};
use super::time_stamps::Moment;
use super::{Event, Fact, LogReader};

/// A second in microseconds, the unit of all times here.
const SECOND: i64 = 1_000_000;
/// The longest time from a fault to the election that it causes.
const SIGHT: i64 = 20 * SECOND;
/// The longest time from an election until the former leader runs again and writes a line about it.
const LONGEST_HANG: i64 = 600 * SECOND;
/// The greatest age of the failure in a report about a probe.
const PROBE_AGE: i64 = 5 * SECOND;
/// Lines about one event are at most so far apart. A time with a larger error is not exact.
const MOMENT: i64 = 50_000;

/// A leadership, with the lines of its Raft group in the order of time.
pub(crate) struct Reign<'a> {
    pub reader: &'a LogReader,
    pub facts: &'a [Fact],
    pub signals: &'a [Signal],
    /// The line that names its leader, and the one that names the next leader.
    pub start: &'a Fact,
    pub next: Option<&'a Fact>,
    /// The program that wrote the lines of the leader.
    pub home: Option<usize>,
}

/// The start of a time without a leader.
struct Since {
    at: Moment,
    /// The true time is up to so much later.
    slack: i64,
    source: usize,
    /// False if the leader may have been lost earlier.
    is_exact: bool,
}

impl<'a> Reign<'a> {
    /// Returns the time of its end, the end, and the line that explains it. `None` if the log shows no end.
    pub(crate) fn end(&self) -> Option<(Moment, Ending, Option<Odd>)> {
        let no_leader = self.later().find(|fact| self.start.term() == Term(0) && misses(self.facts, fact, self.start));
        let own = self.step_down(self.next.map_or(i64::MAX, |next| next.at.0));
        let first = [own, self.winning_candidacy(), no_leader].into_iter().flatten().min_by_key(|fact| fact.at);
        if self.next.is_none() && first.is_none_or(is_stop) {
            let mut stops = self.signs(Sign::Stops, self.start.at.0, first.map_or(i64::MAX, |restart| restart.at.0));
            if let Some(stop) = stops.find(|stop| self.home == Some(stop.origin)) {
                return Some((stop.at, Ending { reason: Reason::Stopped, gap: None }, Some(Odd::of(stop))));
            }
        }
        let seen = first.or(self.next)?;
        let mut since = Since { at: seen.at, slack: seen.slack, source: seen.source, is_exact: false };
        let (reason, line) = self.reason(seen, &mut since);
        since.is_exact &= first.is_some() || since.at < seen.at;
        let (at, gap) = self.next.map(|next| self.outage(&since, reason, next)).unzip();
        Some((at.unwrap_or(since.at), Ending { reason, gap }, line))
    }

    /// Returns the reason for the end that `seen` shows, and its line. A line that also shows the time changes `since`.
    fn reason(&self, seen: &Fact, since: &mut Since) -> (Reason, Option<Odd>) {
        let timeout = self.reader.server_log.timers.election_timeout();
        let (at, now) = (seen.at.0, seen.at.0 + seen.slack + MOMENT);
        let is_own = |signal: &&Signal| self.home == Some(signal.origin);
        let stops = self.signs(Sign::Stops, at - SIGHT, now).rfind(is_own);
        // With whole seconds, the transfer that began this leadership can seem to follow its start.
        let is_new = |signal: &&Signal| is_own(signal) || signal.at.0 > self.latest_start();
        if let Some(transfer) = self.signs(Sign::Transfer, at - timeout - SECOND, now).find(is_new) {
            since.is_exact = true;
            let stops = stops.map(|stops| explained(stops, text!("it was told to stop, and transfers its leadership")));
            return (
                if stops.is_some() { Reason::Shutdown } else { Reason::Transfer },
                stops.or(Some(Odd::of(transfer))),
            );
        }
        // A leader that hangs writes its line when it runs again, which can be long after the election.
        let began = |stall: &Signal| stall.at.0 - stall.took.unwrap_or(0);
        let spans_election = |stall: &&Signal| began(stall) < at + seen.slack && stall.took >= Some(timeout / 2);
        let stall = self.signs(Sign::Stall, at, at + LONGEST_HANG).filter(is_own).find(spans_election);
        if let Some(stall) = stall.filter(|_| stops.is_none()) {
            let slack = stall.slack + (began(stall) - at).max(0);
            let at = Moment(began(stall).min(at)).max(self.start.at);
            *since = Since { at, slack, source: stall.source, is_exact: false };
            return (Reason::Slow, Some(Odd::of(stall)));
        }
        if let Some(gives_up) = self.signs(Sign::NoMajority, at - SECOND, now).find(is_own).filter(|_| stops.is_none())
        {
            since.is_exact = seen.server == self.start.server && seen.event != Event::NoLeader;
            return (Reason::NoMajority, Some(Odd::of(gives_up)));
        }
        let closed = self.closed(at);
        if let Some(closed) = closed {
            *since =
                Since { at: closed.at, slack: closed.slack, source: closed.source, is_exact: !self.timed_out(closed) };
        }
        if let Some(stops) = stops {
            return (Reason::Stopped, Some(Odd::of(stops)));
        }
        if let Some(fails) = self.signs(Sign::Fails, since.at.0 - 3 * timeout, now).rfind(is_own) {
            return (Reason::Failed, Some(Odd::of(fails)));
        }
        let restart = self.step_down(at + SIGHT).filter(|fact| is_stop(fact));
        let about_leader =
            |sign: Sign, until: i64| self.signs(sign, at - 3 * timeout, until).filter(|s| self.is_about(s));
        if let Some(closed) = closed {
            return match restart.is_some() || about_leader(Sign::Refused, at + SIGHT).next().is_some() {
                true => (Reason::Stopped, Some(explained(closed, text!("it stopped, and its connections closed")))),
                false => (Reason::Unreachable, Some(Odd::of(closed))),
            };
        }
        // A slow line counts if it is near, and if its duration is near the election timeout.
        let is_long =
            |signal: &&Signal| signal.took.map_or(signal.problem.sign == Sign::Stall, |took| took >= timeout / 2);
        let slow = |sign: Sign| self.signs(sign, at - 2 * timeout, at + 2 * timeout).filter(is_own).find(is_long);
        if let Some(slow) = slow(Sign::Stall).or_else(|| slow(Sign::Slow)).filter(|slow| began(slow) <= now) {
            return (Reason::Slow, Some(Odd::of(slow)));
        }
        if let Some(Fact { at, line, .. }) = restart {
            return (
                Reason::Stopped,
                Some(Odd { at: *at, line: *line, meaning: text!("the server or its Raft restarted") }),
            );
        }
        let failure =
            |sign: Sign| about_leader(sign, now + SECOND).find(|signal| self.is_current(signal, at)).map(Odd::of);
        let line = [Sign::Refused, Sign::Silent].into_iter().find_map(failure);
        let line = line.or_else(|| self.late_step_down(timeout / 2)).or_else(|| failure(Sign::Unreachable));
        (if line.is_some() { Reason::Unreachable } else { Reason::Unknown }, line)
    }

    /// Returns the line at which the leader steps down, if its successor has sent heartbeats for `least` or longer.
    fn late_step_down(&self, least: i64) -> Option<Odd> {
        let next = self.next.filter(|next| next.server != self.start.server && next.at != Moment::default())?;
        let own = self.step_down(next.at.0 + LONGEST_HANG).filter(|own| !is_stop(own))?;
        let knows_leader = |fact: &Fact| fact.origin == own.origin && matches!(fact.event, Event::Leads(_));
        if self.until(own.at.0).any(|fact| (next.line..own.line).contains(&fact.line) && knows_leader(fact)) {
            return None;
        }
        let delay = own.at.0 - next.at.0 - next.slack - self.clock_error(own.source, next.source);
        // A clock that is ahead looks the same.
        let has_limits =
            |fact: &Fact| self.reader.clocks.get(fact.source).is_some_and(|clock| clock.uncertainty.is_some());
        let agree = own.source != next.source && has_limits(own) && has_limits(next)
            || own.origin != next.origin && self.sees_start(own) && self.sees_start(next);
        let misses_it = |signal: &Signal| signal.origin != own.origin && self.is_about_its_host(signal);
        let is_missed = |sign: Sign| self.signs(sign, next.at.0, own.at.0).any(misses_it);
        let is_certain = agree || is_missed(Sign::Silent) || is_missed(Sign::Unreachable);
        let meaning = text!("it steps down long after its successor has won, so it probably hung or was cut off");
        (delay >= least && is_certain).then_some(Odd { at: own.at, line: own.line, meaning })
    }

    /// Returns true if the writer of a line has logged the start of this leadership at the same time as the first server.
    fn sees_start(&self, line: &Fact) -> bool {
        let names_leader = |fact: &Fact| fact.server == self.start.server && fact.event == self.start.event;
        let near = between(self.facts, |fact| fact.at, self.start.at.0, self.start.at.0 + MOMENT);
        near.iter().any(|fact| fact.origin == line.origin && fact.slack <= MOMENT && names_leader(fact))
    }

    /// Returns the possible error of a time between two files. A clock that was corrected is known only within its limits.
    fn clock_error(&self, one: usize, other: usize) -> i64 {
        let clock = |source: usize| self.reader.clocks.get(source).filter(|clock| clock.correction != 0);
        let clocks = [one, other].into_iter().filter_map(clock).filter(|_| one != other);
        clocks.map(|clock| clock.uncertainty.unwrap_or(SECOND)).sum()
    }

    /// Returns the time at which the leader was lost at the latest, and what is known about the time until the next one.
    fn outage(&self, since: &Since, reason: Reason, next: &Fact) -> (Moment, Gap) {
        let is_moved = self.reader.is_setback(since.source, since.at) || self.reader.is_setback(next.source, next.at);
        if since.at == Moment::default() || is_moved || !self.sees_election(next) {
            return (since.at, Gap::Unknown);
        }
        let (seen, slack) = (next.at.0 - since.at.0, since.slack + self.clock_error(since.source, next.source));
        let time = |micros: i64| Time::millis(micros.max(0).unsigned_abs() / 1_000);
        if since.is_exact && slack + next.slack <= MOMENT {
            return (since.at, Gap::Exact(time(seen)));
        }
        match self.wait_of_voters(reason, next).filter(|wait| *wait > seen - slack) {
            Some(wait) => (since.at.min(Moment(next.at.0 + next.slack - wait)), Gap::at_least(time(wait))),
            None => (since.at, Gap::at_least(time(seen - slack))),
        }
    }

    /// Returns the least time for which the voters of the next leader have missed this one. `None` if one of them may
    /// have voted sooner: in a transfer, after a restart, with other timers, or because it is this leader.
    fn wait_of_voters(&self, reason: Reason, next: &Fact) -> Option<i64> {
        let wait = self.reader.server_log.timers.least_wait().filter(|wait| next.at.0 - wait > self.latest_start())?;
        let near = between(self.facts, |fact| fact.at, next.at.0 - wait - SECOND, next.at.0 + SECOND);
        let votes = || near.iter().filter(|fact| fact.event == Event::Vote(next.term(), next.server));
        let has_waited = |vote: &Fact| {
            let mut own = near.iter().filter(|fact| fact.server == vote.server && fact.basis.is_in_order()).peekable();
            let has_timers = own.peek().is_some_and(|fact| self.reader.origins[fact.origin].has_timers);
            vote.server != self.start.server && has_timers && !own.any(is_stop)
        };
        let is_planned = matches!(reason, Reason::Transfer | Reason::Shutdown);
        let is_shown = next.basis.is_in_order() && votes().any(|vote| vote.server != next.server);
        (!is_planned && is_shown && votes().chain([next]).all(has_waited)).then_some(wait)
    }

    /// Returns true if the log shows when the next leader won, and each term before it. A server that was cut off hears
    /// of a leader late, and an excerpt can lack leaders.
    fn sees_election(&self, next: &Fact) -> bool {
        let near = between(self.facts, |fact| fact.at, next.at.0 - SECOND, next.at.0 + SECOND);
        let takes_part = |fact: &Fact| match fact.event {
            Event::Vote(term, to) => (term, to) == (next.term(), next.server),
            Event::Leads(_) => fact.server == next.server && fact.basis.is_in_order(),
            _ => false,
        };
        let term = |fact: &Fact| if let Event::Campaigns(term) = fact.event { term } else { fact.term() };
        let terms: BTreeSet<Term> = self.later().map(term).collect();
        let mut skipped = self.start.term().0 + 1..next.term().0;
        near.iter().any(takes_part) && skipped.all(|skipped| terms.contains(&Term(skipped)))
    }

    /// Returns the facts after its start, up to the next leader.
    fn later(&self) -> impl DoubleEndedIterator<Item = &'a Fact> + use<'a> {
        self.until(self.next.map_or(i64::MAX, |next| next.at.0))
    }

    fn until(&self, until: i64) -> impl DoubleEndedIterator<Item = &'a Fact> + use<'a> {
        let line = self.start.line;
        between(self.facts, |fact| fact.at, self.start.at.0, until).iter().filter(move |fact| fact.line > line)
    }

    /// Returns the first line of the leader that shows that it leads no longer.
    fn step_down(&self, until: i64) -> Option<&'a Fact> {
        let (leader, term) = (self.start.server, self.start.term());
        self.until(until).filter(|fact| fact.server == leader && fact.basis.is_in_order()).find(|fact| {
            matches!(fact.event, Event::Follows | Event::NoLeader)
                || is_stop(fact)
                || fact.term() > term && term > Term(0)
        })
    }

    /// Returns the start of the election that the next leader won. Its earlier attempts prove nothing: it may have been
    /// cut off while the leader worked.
    fn winning_candidacy(&self) -> Option<&'a Fact> {
        let next = self.next?;
        let stands = |fact: &&Fact| {
            let is_candidacy = matches!(fact.event, Event::Campaigns(_)) || fact.is_own_vote();
            fact.server == next.server && is_candidacy && (fact.line < next.line || !next.basis.is_in_order())
        };
        let last = self.later().rfind(stands)?;
        self.later().filter(stands).find(|fact| fact.at.0 >= last.at.0 - MOMENT)
    }

    /// Returns the line at which the last of the other servers lost its connection to the leader for good.
    fn closed(&self, at: i64) -> Option<&'a Signal> {
        let mut closed: BTreeMap<usize, &Signal> = BTreeMap::new();
        let mut stopped: BTreeMap<usize, Moment> = BTreeMap::new();
        for signal in between(self.signals, |signal| signal.at, (at - SIGHT).max(self.start.at.0), at) {
            // A server that stops closes its connections itself.
            let stops = stopped.get(&signal.origin).is_some_and(|stop| signal.at.0 - stop.0 < 2 * SECOND);
            match signal.problem.sign {
                Sign::Stops if self.home != Some(signal.origin) => _ = stopped.insert(signal.origin, signal.at),
                Sign::Closed if self.is_about(signal) && !stops => _ = closed.entry(signal.origin).or_insert(signal),
                Sign::Reconnected if self.is_about(signal) => _ = closed.remove(&signal.origin),
                _ => {}
            }
        }
        closed.into_values().max_by_key(|signal| signal.at)
    }

    /// Returns true if a connection closed after a silence, so that the leader was lost earlier. The default logger of
    /// etcd names the timeout in the next line, and only with an address.
    fn timed_out(&self, closed: &Signal) -> bool {
        self.signs(Sign::Silent, closed.at.0 - SIGHT, closed.at.0 + MOMENT)
            .any(|silent| silent.origin == closed.origin && (silent.at >= closed.at || self.is_about(silent)))
    }

    /// Returns true if a line shows a failure during this leadership, which has not ended before `election`.
    fn is_current(&self, failure: &Signal, election: i64) -> bool {
        let age = match failure.probe {
            Some(ProbeReport::Pending) => return false,
            Some(ProbeReport::Failed) => PROBE_AGE,
            None => 0,
        };
        let mut reconnections = self.signs(Sign::Reconnected, failure.at.0, election - MOMENT);
        failure.at.0 - age > self.latest_start()
            && !reconnections.any(|signal| signal.origin == failure.origin && self.is_about(signal))
    }

    /// Returns the latest time at which the leadership can have begun.
    fn latest_start(&self) -> i64 {
        self.start.at.0 + self.start.slack
    }

    /// Returns the lines of a kind between two times, after the start of the leadership.
    fn signs(&self, sign: Sign, from: i64, to: i64) -> impl DoubleEndedIterator<Item = &'a Signal> + use<'a> {
        let signals = between(self.signals, |signal| signal.at, from.max(self.start.at.0 + 1), to);
        signals.iter().filter(move |signal| signal.problem.sign == sign)
    }

    /// Returns true if the peer of a line is the leader, also at another port, such as that of its gossip.
    fn is_about_its_host(&self, signal: &Signal) -> bool {
        let at_host = signal.peer.as_ref().and_then(|peer| self.reader.names.only_one_at_host(peer));
        self.is_about(signal) || at_host == Some(self.start.server)
    }

    /// Returns true if the peer of a line is the leader.
    fn is_about(&self, signal: &Signal) -> bool {
        signal.peer.as_ref().and_then(|peer| self.reader.names.known(peer)) == Some(self.start.server)
    }
}

/// Returns true if a line says that there is no leader, and its writer has not known another leader than this one last.
pub(crate) fn misses(facts: &[Fact], line: &Fact, leader: &Fact) -> bool {
    let mut earlier = facts[..facts.partition_point(|fact| fact.line < line.line)].iter();
    let is_about_leader =
        |fact: &&Fact| fact.origin == line.origin && matches!(fact.event, Event::Leads(_) | Event::NoLeader);
    let is_this = |known: &Fact| known.event != Event::NoLeader && known.server == leader.server;
    line.event == Event::NoLeader && earlier.rfind(is_about_leader).is_none_or(is_this)
}

fn is_stop(fact: &Fact) -> bool {
    matches!(fact.event, Event::Crash | Event::Restart)
}

fn explained(signal: &Signal, meaning: Text) -> Odd {
    Odd { meaning, ..Odd::of(signal) }
}

/// Returns the part between two times of a list in the order of time.
fn between<T>(all: &[T], at: impl Fn(&T) -> Moment, from: i64, to: i64) -> &[T] {
    let start = all.partition_point(|one| at(one).0 < from);
    &all[start..all.partition_point(|one| at(one).0 <= to).max(start)]
}

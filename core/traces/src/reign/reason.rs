//! Finds the reason why a leadership ended.
//!
//! The *evidence* is the first fact that shows the end, such as the next election. Each possible reason has a method
//! that looks for its *signals* (lines that name a known problem) around the time of the evidence, and [`explain`]
//! takes the first reason that it finds. Times are microseconds, and the *slack* of a time says how much later the true
//! time can be. A *writer* is the program that printed a line.

use alloc::collections::BTreeMap;

use raft_core::Term;

use super::{LossTime, Reign, TOLERANCE, between};
use crate::problems::Sign;
use crate::signals::{ProbeReport, Signal};
use crate::time_stamps::{Moment, SECOND};
use crate::{Event, Fact, Odd, Reason};

/// The longest time from a fault to the election that it causes.
const FAULT_WINDOW: i64 = 20 * SECOND;
/// The longest time from an election until the former leader runs again and writes a line about it.
const MAX_HANG: i64 = 600 * SECOND;
/// The greatest age of the failure in a report about a probe.
const MAX_PROBE_AGE: i64 = 5 * SECOND;
/// A server that stops closes its own connections within this time.
const SHUTDOWN_TIME: i64 = 2 * SECOND;
/// The number of election timeouts before the end in which a failure counts.
const FAILURE_TIMEOUTS: i64 = 3;
/// The number of election timeouts around the end in which a slow operation counts.
const SLOW_TIMEOUTS: i64 = 2;

pub(super) struct Explanation {
    pub reason: Reason,
    /// The line that shows the reason.
    pub cause: Option<Odd>,
    pub lost: LossTime,
}

pub(super) fn explain(reign: &Reign, evidence: &Fact) -> Explanation {
    let mut search = Search {
        reign,
        evidence,
        end: evidence.at.0,
        latest_end: evidence.at.0 + evidence.slack + TOLERANCE,
        timeout: reign.reader.server_log.timers.election_timeout(),
        lost: LossTime { at: evidence.at, slack: evidence.slack, part: evidence.part, is_exact: false },
    };

    // These reasons have their own time of the loss.
    let stop = search.stop();
    let closed = search.last_closed_connection();
    let timed = search
        .transfer(stop)
        .or_else(|| Some(search.departure(stop.or_else(|| search.removal(closed))?, closed)))
        .or_else(|| search.hang())
        .or_else(|| search.no_majority());
    if let Some(explanation) = timed {
        return explanation;
    }

    // For the other reasons, the leader was lost when its connections closed.
    if let Some(closed) = closed {
        search.lost = search.time_of(closed);
    }

    search
        .machine_failure()
        .or_else(|| Some(search.disconnection(closed?)))
        .or_else(|| search.slow_operation())
        .or_else(|| search.restart())
        .or_else(|| search.unreachable())
        .unwrap_or(Explanation { reason: Reason::Unknown, cause: None, lost: search.lost })
}

/// Returns the reason and the cause for a line about the leader's stop or removal.
pub(super) fn of_departure(signal: &Signal) -> (Reason, Odd) {
    match signal.problem.sign {
        Sign::Stops => (Reason::Stopped, Odd::of(signal)),
        _ => (Reason::Removed, Odd { meaning: text!("it was removed from the cluster"), ..Odd::of(signal) }),
    }
}

struct Search<'a> {
    reign: &'a Reign<'a>,
    evidence: &'a Fact,
    /// The time of the evidence, and the latest time that another line about the same event can have.
    end: i64,
    latest_end: i64,
    /// The election timeout.
    timeout: i64,
    /// The best known time of the loss so far.
    lost: LossTime,
}

impl<'a> Search<'a> {
    fn conclude(&self, reason: Reason, cause: Odd) -> Explanation {
        Explanation { reason, cause: Some(cause), lost: self.lost }
    }

    /// Returns true if a delay is near enough to the election timeout to count.
    fn is_long(&self, delay: i64) -> bool {
        delay >= self.timeout / 2
    }

    /// Returns true if the evidence is a line of the leader, which still runs.
    fn is_leader_running(&self) -> bool {
        self.evidence.server == self.reign.start.server && !self.evidence.is_stop()
    }

    /// Returns the leader's last line about a stop. An old one counts if the leader has been silent since its shutdown,
    /// because the others can need any time for their election.
    fn stop(&self) -> Option<&'a Signal> {
        let stop = self.reign.leader_signals(Sign::Stops, self.reign.start.at.0, self.latest_end).next_back()?;
        let recent = self.end - FAULT_WINDOW;
        let was_silent = stop.shutdown.silence.is_none_or(|silence| stop.ended().0 + silence >= recent);
        (stop.at.0 >= recent || (was_silent && !self.is_leader_running())).then_some(stop)
    }

    /// Returns the line about the leader's removal, unless its connections had `closed` before.
    fn removal(&self, closed: Option<&Signal>) -> Option<&'a Signal> {
        // The slack does not count, because the next leader can remove this one within the second of its election.
        let removal = self.reign.removal(self.end + TOLERANCE)?;
        closed.is_none_or(|closed| removal.at.0 - closed.at.0 < SHUTDOWN_TIME).then_some(removal)
    }

    /// A leader that stops or is removed leads until its connections close, or it steps down. If no line shows either,
    /// it is gone after its last line.
    fn departure(&self, signal: &Signal, closed: Option<&Signal>) -> Explanation {
        let lost = match closed {
            Some(closed) => self.time_of(closed),
            None if self.is_leader_running() || signal.ended() > self.lost.at => self.lost,
            None => LossTime { at: signal.ended(), slack: signal.slack, part: signal.part, is_exact: false },
        };
        let (reason, cause) = of_departure(signal);
        Explanation { reason, cause: Some(cause), lost }
    }

    fn time_of(&self, closed: &Signal) -> LossTime {
        LossTime { at: closed.at, slack: closed.slack, part: closed.part, is_exact: !self.has_timed_out(closed) }
    }

    fn transfer(&self, stop: Option<&Signal>) -> Option<Explanation> {
        // With whole seconds, the transfer that began this leadership can seem to follow its start.
        let is_new = |signal: &&Signal| self.reign.is_by_leader(signal) || signal.at.0 > self.reign.latest_start();
        let mut attempts = self.reign.signals(Sign::Transfer, self.end - self.timeout - SECOND, self.latest_end);
        let transfer = attempts.find(|attempt| is_new(attempt) && self.has_succeeded(attempt))?;

        let (reason, cause) = match stop {
            Some(stop) => {
                let meaning = text!("it was told to stop, and transfers its leadership");
                (Reason::Shutdown, Odd { meaning, ..Odd::of(stop) })
            }
            None => (Reason::Transfer, Odd::of(transfer)),
        };
        Some(Explanation { reason, cause: Some(cause), lost: LossTime { is_exact: true, ..self.lost } })
    }

    /// Returns true if the server that was to take over has won the next term, before the leader gave up.
    fn has_succeeded(&self, transfer: &Signal) -> bool {
        let Reign { start, next: Some(next), reader, .. } = self.reign else { return false };
        let is_transferee = transfer.peer.as_ref().is_none_or(|peer| reader.names.known(peer) == Some(next.server));
        let skips_terms = start.term() > Term(0) && next.term() > start.term().next();
        is_transferee && next.server != start.server && !skips_terms && self.no_majority().is_none()
    }

    /// A leader that hangs writes its line when it runs again, which can be long after the election.
    fn hang(&self) -> Option<Explanation> {
        let spans_end = |stall: &&Signal| {
            stall.began() < self.end + self.evidence.slack && stall.took.is_some_and(|took| self.is_long(took))
        };
        let stall = self.reign.leader_signals(Sign::Stall, self.end, self.end + MAX_HANG).find(spans_end)?;

        let lost = LossTime {
            // The start of the stall, but within the leadership. If the start moves back, the slack grows by as much.
            at: Moment(stall.began().min(self.end)).max(self.reign.start.at),
            slack: stall.slack + (stall.began() - self.end).max(0),
            part: stall.part,
            is_exact: false,
        };
        Some(Explanation { reason: Reason::Slow, cause: Some(Odd::of(stall)), lost })
    }

    fn no_majority(&self) -> Option<Explanation> {
        let gives_up = self.reign.leader_signals(Sign::NoMajority, self.end - SECOND, self.latest_end).next()?;
        let is_own_step_down =
            self.evidence.server == self.reign.start.server && self.evidence.event != Event::NoLeader;
        let lost = LossTime { is_exact: is_own_step_down, ..self.lost };
        Some(Explanation { reason: Reason::NoMajority, cause: Some(Odd::of(gives_up)), lost })
    }

    /// Returns the line at which the last of the other servers lost its connection to the leader for good.
    fn last_closed_connection(&self) -> Option<&'a Signal> {
        // Both maps have writers as their keys.
        let mut closed: BTreeMap<usize, &Signal> = BTreeMap::new();
        let mut stopped: BTreeMap<usize, Moment> = BTreeMap::new();

        let from = (self.end - FAULT_WINDOW).max(self.reign.start.at.0);
        for signal in between(self.reign.signals, |signal| signal.at, from, self.end) {
            let is_stopping = stopped.get(&signal.writer).is_some_and(|stop| signal.at.0 - stop.0 < SHUTDOWN_TIME);
            match signal.problem.sign {
                Sign::Stops if !self.reign.is_by_leader(signal) => {
                    stopped.insert(signal.writer, signal.at);
                }
                Sign::Closed if self.reign.is_about_leader(signal) && !is_stopping => {
                    closed.entry(signal.writer).or_insert(signal);
                }
                Sign::Reconnected if self.reign.is_about_leader(signal) => {
                    closed.remove(&signal.writer);
                }
                _ => {}
            }
        }
        closed.into_values().max_by_key(|signal| signal.at)
    }

    /// Returns true if a connection closed after a silence, so that the leader was lost earlier. The default logger of
    /// etcd names the timeout in the next line, and only with an address.
    fn has_timed_out(&self, closed: &Signal) -> bool {
        let mut silences = self.reign.signals(Sign::Silent, closed.at.0 - FAULT_WINDOW, closed.at.0 + TOLERANCE);
        silences.any(|silent| {
            silent.writer == closed.writer && (silent.at >= closed.at || self.reign.is_about_leader(silent))
        })
    }

    fn machine_failure(&self) -> Option<Explanation> {
        let from = self.lost.at.0 - FAILURE_TIMEOUTS * self.timeout;
        let failure = self.reign.leader_signals(Sign::Fails, from, self.latest_end).next_back()?;
        Some(self.conclude(Reason::Failed, Odd::of(failure)))
    }

    /// The leader has stopped if it restarts or refuses connections. Otherwise the others only cannot reach it.
    fn disconnection(&self, closed: &Signal) -> Explanation {
        let mut refusals = self.failed_contacts(Sign::Refused, self.end + FAULT_WINDOW);
        if self.restart().is_some() || refusals.next().is_some() {
            let meaning = text!("it stopped, and its connections closed");
            self.conclude(Reason::Stopped, Odd { meaning, ..Odd::of(closed) })
        } else {
            self.conclude(Reason::Unreachable, Odd::of(closed))
        }
    }

    fn slow_operation(&self) -> Option<Explanation> {
        let window = SLOW_TIMEOUTS * self.timeout;
        let first_long = |sign: Sign| {
            let mut near = self.reign.leader_signals(sign, self.end - window, self.end + window);
            // A stall also counts if its line has no duration.
            near.find(|signal| signal.took.map_or(sign == Sign::Stall, |took| self.is_long(took)))
        };

        let slow = first_long(Sign::Stall).or_else(|| first_long(Sign::Slow))?;
        (slow.began() <= self.latest_end).then(|| self.conclude(Reason::Slow, Odd::of(slow)))
    }

    fn restart(&self) -> Option<Explanation> {
        let &Fact { at, line, .. } = self.reign.step_down(self.end + FAULT_WINDOW).filter(|fact| fact.is_stop())?;
        Some(self.conclude(Reason::Stopped, Odd { at, line, meaning: text!("the server or its Raft restarted") }))
    }

    fn unreachable(&self) -> Option<Explanation> {
        let failure = |sign: Sign| {
            self.failed_contacts(sign, self.latest_end + SECOND).find(|signal| self.is_current(signal)).map(Odd::of)
        };
        let cause = failure(Sign::Refused)
            .or_else(|| failure(Sign::Silent))
            .or_else(|| self.late_step_down())
            .or_else(|| failure(Sign::Unreachable))?;
        Some(self.conclude(Reason::Unreachable, cause))
    }

    /// Returns the signals of a kind about the leader, from shortly before the end.
    fn failed_contacts(&self, sign: Sign, until: i64) -> impl Iterator<Item = &'a Signal> {
        let from = self.end - FAILURE_TIMEOUTS * self.timeout;
        self.reign.signals(sign, from, until).filter(|signal| self.reign.is_about_leader(signal))
    }

    /// Returns true if a failure happened during this leadership, and its writer has not reconnected before the end.
    fn is_current(&self, failure: &Signal) -> bool {
        let age = match failure.probe {
            Some(ProbeReport::Pending) => return false,
            Some(ProbeReport::Failed) => MAX_PROBE_AGE,
            None => 0,
        };
        let mut reconnections = self.reign.signals(Sign::Reconnected, failure.at.0, self.end - TOLERANCE);
        failure.at.0 - age > self.reign.latest_start()
            && !reconnections.any(|signal| signal.writer == failure.writer && self.reign.is_about_leader(signal))
    }

    /// Returns the line at which the leader steps down, if its successor has sent heartbeats for a long time by then.
    fn late_step_down(&self) -> Option<Odd> {
        let reign = self.reign;
        let next = reign.next.filter(|next| next.server != reign.start.server && next.at != Moment::UNKNOWN)?;
        let step_down = reign.step_down(next.at.0 + MAX_HANG).filter(|fact| !fact.is_stop())?;

        // An old leader that names a leader before it steps down was neither hung nor cut off all the time.
        let mut meanwhile =
            reign.facts_until(step_down.at.0).filter(|fact| (next.line..step_down.line).contains(&fact.line));
        let knew_leader =
            meanwhile.any(|fact| fact.writer == step_down.writer && matches!(fact.event, Event::Leads(_)));
        let delay = step_down.at.0 - next.at.0 - next.slack - reign.clock_error(step_down.part, next.part);
        if knew_leader || !self.is_long(delay) {
            return None;
        }

        // A clock that is ahead also looks like a delay, so this needs comparable clocks or a failed contact.
        let is_real_delay = self.clock_difference(next).is_some_and(|difference| self.is_long(delay - difference))
            || self.log_start_together(step_down, next)
            || self.is_missed_between(next, step_down);
        let meaning = text!("it steps down long after its successor has won, so it probably hung or was cut off");
        is_real_delay.then_some(Odd { at: step_down.at, line: step_down.line, meaning })
    }

    /// Returns the difference between the clocks of the leader and its successor, as far as their time stamps show it.
    /// The successor learned of the leader's term at about the time of its win.
    fn clock_difference(&self, next: &Fact) -> Option<i64> {
        let start = self.reign.start;
        let near = self.reign.facts_between(start.at.0 - FAULT_WINDOW, start.at.0 + FAULT_WINDOW);
        let in_term = near
            .iter()
            .find(|fact| fact.server == next.server && fact.basis.is_in_order() && fact.term() == start.term())?;
        let difference = (start.at.0 - in_term.at.0).abs() - start.slack.max(in_term.slack);
        (start.term() > Term(0)).then_some(difference.max(0))
    }

    /// Returns true if the writers of two lines logged the start of the leadership at the same time.
    fn log_start_together(&self, one: &Fact, other: &Fact) -> bool {
        one.writer != other.writer && self.logs_start_on_time(one.writer) && self.logs_start_on_time(other.writer)
    }

    fn logs_start_on_time(&self, writer: usize) -> bool {
        let start = self.reign.start;
        let names_leader = |fact: &Fact| fact.server == start.server && fact.event == start.event;
        let near = self.reign.facts_between(start.at.0, start.at.0 + TOLERANCE);
        near.iter().any(|fact| fact.writer == writer && fact.slack <= TOLERANCE && names_leader(fact))
    }

    /// Returns true if another server fails to reach the old leader's host before the old leader steps down.
    fn is_missed_between(&self, next: &Fact, step_down: &Fact) -> bool {
        let misses_it = |signal: &Signal| signal.writer != step_down.writer && self.is_about_leader_host(signal);
        let has_sign = |sign: Sign| self.reign.signals(sign, next.at.0, step_down.at.0).any(misses_it);
        has_sign(Sign::Silent) || has_sign(Sign::Unreachable)
    }

    /// Returns true if the peer of a line is the leader, even at another port, such as that of its gossip.
    fn is_about_leader_host(&self, signal: &Signal) -> bool {
        let at_host = signal.peer.as_ref().and_then(|peer| self.reign.reader.names.only_one_at_host(peer));
        self.reign.is_about_leader(signal) || at_host == Some(self.reign.start.server)
    }
}

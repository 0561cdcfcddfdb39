//! Measures the time without a leader between two leaderships.
//!
//! Unless a line shows exactly when the leader was lost, the result is the larger of two lower bounds: the time between
//! the lines minus its possible error, and the time for which the voters' timers must have run. Times are microseconds.
//!
//! The *slack* of a time says how much later the true time can be. A *setback* is a time stamp that goes back. A fact
//! is *in order* if it is neither taken from a message nor only implied.

use alloc::collections::BTreeSet;

use raft_core::{Term, Time};

use super::{LossTime, Reign, TOLERANCE};
use crate::time_stamps::{Moment, SECOND};
use crate::{Event, Fact, Gap, Reason};

impl Reign<'_> {
    /// Returns the latest time at which the leader was lost, and the time from then until the `next` leader.
    pub(super) fn outage(&self, lost: LossTime, reason: Reason, next: &Fact) -> (Moment, Gap) {
        let has_setback = self.reader.has_setback(lost.part, lost.at, next.at)
            || self.reader.known_time(next.part, next.at) == Moment::UNKNOWN;
        if lost.at == Moment::UNKNOWN
            || has_setback
            || !self.shows_election_of(next)
            || !self.rules_out_leader_before(next)
        {
            return (lost.at, Gap::Unknown);
        }

        let measured = next.at.0 - lost.at.0;
        let error = lost.slack + self.clock_error(lost.part, next.part);
        if lost.is_exact && error + next.slack <= TOLERANCE {
            return (lost.at, Gap::Exact(whole_millis(measured)));
        }

        match self.wait_of_voters(reason, next) {
            Some(wait) if wait > measured - error => {
                let wait_start = Moment(next.at.0 + next.slack - wait);
                (lost.at.min(wait_start), Gap::at_least(whole_millis(wait)))
            }
            _ => (lost.at, Gap::at_least(whole_millis(measured - error))),
        }
    }

    /// Returns the least time for which the voters of the next leader have missed this one. `None` if one of them may
    /// have voted sooner, as in a transfer.
    fn wait_of_voters(&self, reason: Reason, next: &Fact) -> Option<i64> {
        let wait = self.reader.server_log.timers.least_wait()?;
        let wait_start = next.at.0 - wait;
        if matches!(reason, Reason::Transfer | Reason::Shutdown) || wait_start <= self.latest_start() {
            return None;
        }

        let near = self.facts_between(wait_start - SECOND, next.at.0 + SECOND);
        let votes = near.iter().filter(|fact| fact.event == Event::Vote(next.term(), next.server));
        let shows_voters = next.basis.is_in_order() && votes.clone().any(|vote| vote.server != next.server);
        (shows_voters && votes.chain([next]).all(|vote| self.has_waited(vote, near))).then_some(wait)
    }

    /// Returns false if the voter is the old leader, has not logged its timers, or restarts in the `near` facts.
    fn has_waited(&self, vote: &Fact, near: &[Fact]) -> bool {
        let mut own = near.iter().filter(|fact| fact.server == vote.server && fact.basis.is_in_order()).peekable();
        let has_timers = own.peek().is_some_and(|fact| self.reader.writers[fact.writer].has_timers);
        vote.server != self.start.server && has_timers && !own.any(Fact::is_stop)
    }

    /// Returns true if the log shows when the next leader won. A server that was cut off hears of a leader late.
    fn shows_election_of(&self, next: &Fact) -> bool {
        let near = self.facts_between(next.at.0 - SECOND, next.at.0 + SECOND);
        near.iter().any(|fact| match fact.event {
            Event::Vote(term, candidate) => term == next.term() && candidate == next.server,
            Event::Leads(_) => fact.server == next.server && fact.basis.is_in_order(),
            _ => false,
        })
    }

    /// Returns true if no other server can have led before the next leader. An excerpt can lack whole terms, and the
    /// log of one server can lack the leaders among the others.
    fn rules_out_leader_before(&self, next: &Fact) -> bool {
        if self.start.term() == Term(0) || next.term() == Term(0) {
            return self.shows_every_leader;
        }

        let logged_terms: BTreeSet<Term> = self.facts_until(next.at.0).map(Fact::named_term).collect();
        let mut terms_between = self.start.term().0 + 1..next.term().0;
        terms_between.all(|term| self.shows_every_leader && logged_terms.contains(&Term(term)))
    }
}

fn whole_millis(micros: i64) -> Time {
    Time::millis(micros.max(0).unsigned_abs() / 1_000)
}

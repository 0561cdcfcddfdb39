//! The differences between the clocks of the parts of a log.
//!
//! A message arrives after it was sent. A server logs its vote or its leadership before another server logs the message
//! about it, and a candidate asks before a server votes for it. Each such pair of lines limits the difference between
//! two clocks. Clocks within the limits do not change, and the others are set by the *reference*: the clock that most
//! others agree with.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Reverse;

use raft_core::{ServerId, Term};

use super::time_stamps::Moment;
use super::{Event, Fact};

/// The clock of a part.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Clock {
    /// The correction in microseconds that makes its times comparable with those of the reference.
    pub correction: i64,
    /// The possible error of the correction. `None` if no message limits it on both sides.
    pub uncertainty: Option<i64>,
}

/// A vote or a leadership, which several servers can log. `candidate` is `None` for a leadership.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Landmark {
    group: u32,
    server: ServerId,
    term: Term,
    candidate: Option<ServerId>,
}

impl Landmark {
    fn of(fact: &Fact) -> Option<Landmark> {
        let (term, candidate) = match fact.event {
            Event::Vote(term, candidate) => (term, Some(candidate)),
            Event::Leads(Some(term)) => (term, None),
            _ => return None,
        };
        Some(Landmark { group: fact.group, server: fact.server, term, candidate })
    }
}

/// The properties of a part that matter for its clock.
pub(crate) struct PartClock {
    /// The precision of its time stamps in microseconds.
    pub precision: i64,
    /// The time from which its lines say nothing about the clock.
    pub set_back_at: Option<Moment>,
    pub has_facts: bool,
}

/// Returns the part with the reference, and the clock of each part.
pub(crate) fn compare(facts: &[Fact], parts: &[PartClock]) -> (usize, Vec<Clock>) {
    let mut skews = Skews::unlimited(parts);
    skews.limit_by_messages(facts);
    skews.limit_by_votes(facts);
    let by_agreement = skews.parts_by_agreement();
    skews.combine();

    // A clock that is settled early keeps its time.
    let reference = by_agreement.first().copied().unwrap_or(0);
    let mut clocks = vec![Clock::default(); parts.len()];
    for part in by_agreement {
        clocks[part] = skews.settle(part, reference);
    }
    (reference, clocks)
}

/// A limit above any real difference.
const UNLIMITED: i64 = i64::MAX / 4;

struct Skews<'a> {
    /// For each pair of parts: correction of `a` − correction of `b` ≤ `limits[a][b]`.
    limits: Vec<Vec<i64>>,
    parts: &'a [PartClock],
}

impl Skews<'_> {
    fn unlimited(parts: &[PartClock]) -> Skews<'_> {
        let mut limits = vec![vec![UNLIMITED; parts.len()]; parts.len()];
        for (part, row) in limits.iter_mut().enumerate() {
            row[part] = 0;
        }
        Skews { limits, parts }
    }

    /// A server's own line about a landmark comes before the lines about its messages.
    /// A fact that is not "in order" comes from a message, or is only implied.
    fn limit_by_messages(&mut self, facts: &[Fact]) {
        let mut own_lines: BTreeMap<Landmark, &Fact> = BTreeMap::new();
        for fact in facts.iter().filter(|fact| fact.basis.is_in_order()) {
            if let Some(landmark) = Landmark::of(fact) {
                own_lines.entry(landmark).or_insert(fact);
            }
        }

        for message in facts.iter().filter(|fact| !fact.basis.is_in_order()) {
            if let Some(own_line) = Landmark::of(message).and_then(|landmark| own_lines.get(&landmark)) {
                self.require_order(own_line, message);
            }
        }
    }

    /// A candidacy comes before the votes for it.
    fn limit_by_votes(&mut self, facts: &[Fact]) {
        let mut candidacies: BTreeMap<(u32, Term, ServerId), &Fact> = BTreeMap::new();
        for fact in facts.iter().filter(|fact| fact.basis.is_in_order() && (fact.is_own_vote() || fact.names_leader()))
        {
            candidacies.entry((fact.group, fact.term(), fact.server)).or_insert(fact);
        }
        // A vote after the win is no candidacy: a server that restarts can print its vote again.
        candidacies.retain(|_, first| first.is_own_vote());

        for vote in facts.iter().filter(|fact| fact.basis.is_in_order()) {
            if let Event::Vote(term, candidate) = vote.event
                && let Some(candidacy) = candidacies.get(&(vote.group, term, candidate))
            {
                self.require_order(candidacy, vote);
            }
        }
    }

    fn require_order(&mut self, cause: &Fact, effect: &Fact) {
        let is_reliable = |fact: &Fact| {
            fact.at != Moment::UNKNOWN && self.parts[fact.part].set_back_at.is_none_or(|setback| fact.at < setback)
        };
        if cause.part != effect.part && is_reliable(cause) && is_reliable(effect) {
            let limit = &mut self.limits[cause.part][effect.part];
            // A time stamp is rounded down, so the effect can be up to one unit later.
            *limit = (*limit).min(effect.at.0 - cause.at.0 + self.parts[effect.part].precision);
        }
    }

    /// Sorts the parts by the number of others whose messages fit their clock, the highest first.
    fn parts_by_agreement(&self) -> Vec<usize> {
        let mut parts: Vec<usize> = (0..self.parts.len()).collect();
        let agree = |a: usize, b: usize| (0..UNLIMITED).contains(&self.limits[a][b].min(self.limits[b][a]));
        let allies = |part: usize| (0..self.parts.len()).filter(|other| agree(part, *other)).count();
        parts.sort_by_cached_key(|part| Reverse((self.parts[*part].has_facts, allies(*part))));
        parts
    }

    /// Tightens each limit by the paths through other parts (Floyd–Warshall).
    fn combine(&mut self) {
        let parts = self.limits.len();
        let mut limits = self.limits.clone();
        for middle in 0..parts {
            for a in 0..parts {
                for b in 0..parts {
                    let (first, second) = (limits[a][middle], limits[middle][b]);
                    if first < UNLIMITED && second < UNLIMITED {
                        limits[a][b] = limits[a][b].min(first + second);
                    }
                }

                // The limits contradict each other if a clock was set during the log. They then stay as they were.
                if limits[a][a] < 0 {
                    return;
                }
            }
        }
        self.limits = limits;
    }

    /// Chooses the correction of a part relative to the reference, and limits the others accordingly.
    fn settle(&mut self, part: usize, reference: usize) -> Clock {
        if part == reference {
            return Clock { correction: 0, uncertainty: Some(0) };
        }

        let (min, max) = (-self.limits[reference][part], self.limits[part][reference]);
        let has_both_limits = -UNLIMITED < min && max < UNLIMITED;
        // A clock changes only if a limit requires it: to the middle between two limits, or else to the only one.
        let correction = if (min..=max).contains(&0) {
            0
        } else if has_both_limits {
            min + (max - min) / 2
        } else if min > 0 {
            min
        } else {
            max
        };
        let uncertainty = has_both_limits.then(|| (max - correction).max(correction - min).max(0));

        self.limits[part][reference] = correction;
        self.limits[reference][part] = -correction;
        self.combine();
        Clock { correction, uncertainty }
    }
}

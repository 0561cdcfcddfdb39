//! The differences between the clocks of several files.
//!
//! A message arrives after it was sent. A server logs its vote or its leadership before another server logs the message
//! about it, and a term starts with its first candidate. Each such pair of lines limits the difference between two
//! clocks. Clocks within the limits do not change.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use super::time_stamps::Moment;
use super::{Event, Fact};

/// The clock of a file.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Clock {
    /// The correction in microseconds that makes its times comparable with those of the first file.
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

/// Returns the clock of each file. `precisions` has the precision of its time stamps in microseconds.
pub(crate) fn compare(facts: &[Fact], precisions: &[i64]) -> Vec<Clock> {
    let mut skews = Skews::unlimited(precisions);
    skews.limit_by_messages(facts);
    skews.limit_by_terms(facts);
    skews.combine();

    (0..precisions.len()).map(|file| skews.settle(file)).collect()
}

/// A limit above any real difference.
const UNLIMITED: i64 = i64::MAX / 4;

struct Skews<'a> {
    /// For each pair of files: correction of `a` − correction of `b` ≤ `limits[a][b]`.
    limits: Vec<Vec<i64>>,
    precisions: &'a [i64],
}

impl Skews<'_> {
    fn unlimited(precisions: &[i64]) -> Skews<'_> {
        let mut limits = vec![vec![UNLIMITED; precisions.len()]; precisions.len()];
        for (file, row) in limits.iter_mut().enumerate() {
            row[file] = 0;
        }
        Skews { limits, precisions }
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

    /// The candidacy that starts a term comes before the other lines of this term.
    fn limit_by_terms(&mut self, facts: &[Fact]) {
        // The first candidacy in each file, by Raft group and term.
        let mut candidacies: BTreeMap<(u32, Term), Vec<&Fact>> = BTreeMap::new();
        for fact in facts.iter().filter(|fact| fact.basis.is_in_order() && fact.is_own_vote()) {
            let of_term = candidacies.entry((fact.group, fact.term())).or_default();
            if of_term.iter().all(|other| other.file != fact.file) {
                of_term.push(fact);
            }
        }

        for fact in facts {
            let learned_term = if !fact.basis.is_in_order() {
                // A message does not show when its writer learned of a term. Term 0 stands for none.
                Term(0)
            } else if fact.is_own_vote() {
                // A candidate starts its term itself, and has only learned of the previous one.
                Term(fact.term().0.saturating_sub(1))
            } else {
                fact.term()
            };

            // With candidates in several files, a server can have learned of the term from any of them.
            if let Some([only]) = candidacies.get(&(fact.group, learned_term)).map(Vec::as_slice) {
                self.require_order(only, fact);
            }
        }
    }

    fn require_order(&mut self, cause: &Fact, effect: &Fact) {
        if cause.file != effect.file && cause.at != Moment::UNKNOWN && effect.at != Moment::UNKNOWN {
            let limit = &mut self.limits[cause.file][effect.file];
            // A time stamp is rounded down, so the effect can be up to one unit later.
            *limit = (*limit).min(effect.at.0 - cause.at.0 + self.precisions[effect.file]);
        }
    }

    /// Tightens each limit by the paths through other files (Floyd–Warshall).
    fn combine(&mut self) {
        let files = self.limits.len();
        let mut limits = self.limits.clone();
        for middle in 0..files {
            for a in 0..files {
                for b in 0..files {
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

    /// Chooses the correction of a file relative to file 0, and limits the others accordingly.
    fn settle(&mut self, file: usize) -> Clock {
        if file == 0 {
            return Clock { correction: 0, uncertainty: Some(0) };
        }

        let (min, max) = (-self.limits[0][file], self.limits[file][0]);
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

        self.limits[file][0] = correction;
        self.limits[0][file] = -correction;
        self.combine();
        Clock { correction, uncertainty }
    }
}

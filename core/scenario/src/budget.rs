//! The limits for the faults of one schedule: "2 crashes, 3 drops, 1 partition".
//!
//! Late and reordered messages and early timeouts are not faults: Raft's safety does not depend on time. Raft does not
//! tolerate the loss of disk data, so a schedule contains such faults only if its budget names them.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use super::characters::shown;
use super::error::{ParseError, Problem};
use super::spelling::nearest;
use super::units::number;

/// A kind of event that a budget limits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// `crash`
    Crash,
    /// `pause`
    Pause,
    /// A message is lost.
    Drop,
    /// A message arrives twice.
    Duplicate,
    /// `partition`, `isolate`, `cut`
    Partition,
    /// A clock runs fast or slow.
    Clock,
    /// A change of the cluster, or a leadership transfer.
    Change,
    /// A client's request.
    Request,
    /// `wipe`, `lose`, `forget-vote`: faults that Raft does not tolerate.
    Loss,
    /// Any action: the length of the schedule.
    Step,
}

/// The words and the default limit of a [`Fault`].
struct Kind {
    singular: &'static str,
    plural: &'static str,
    default_limit: u16,
}

impl Kind {
    fn has_word(&self, word: &str) -> bool {
        word == self.singular || word == self.plural
    }
}

/// All kinds, in the order of [`Fault`], which indexes this table and a [`Budget`].
const KINDS: [Kind; 10] = [
    Kind { singular: "crash", plural: "crashes", default_limit: 3 },
    Kind { singular: "pause", plural: "pauses", default_limit: 1 },
    Kind { singular: "drop", plural: "drops", default_limit: 6 },
    Kind { singular: "duplicate", plural: "duplicates", default_limit: 3 },
    Kind { singular: "partition", plural: "partitions", default_limit: 3 },
    Kind { singular: "clock", plural: "clocks", default_limit: 2 },
    Kind { singular: "change", plural: "changes", default_limit: 4 },
    Kind { singular: "request", plural: "requests", default_limit: 12 },
    Kind { singular: "loss", plural: "losses", default_limit: 0 },
    Kind { singular: "step", plural: "steps", default_limit: 100 },
];

/// The kinds that are not faults. They keep their default limits if a budget does not name them.
const NO_FAULTS: [Fault; 3] = [Fault::Change, Fault::Request, Fault::Step];

/// The form of one part of a budget, for errors.
pub(crate) const LIMIT: &str = "a number and what it limits, such as 2 crashes";

/// The highest limit.
pub const MOST: u64 = 1_000;

/// The remaining budget.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Budget {
    limits: [u16; KINDS.len()],
    /// The kinds that an `allow` line names with their default limits. Only this tells them from unnamed ones.
    names_default: [bool; KINDS.len()],
}

impl Default for Budget {
    fn default() -> Budget {
        Budget { limits: KINDS.map(|kind| kind.default_limit), ..Budget::EMPTY }
    }
}

impl Budget {
    const EMPTY: Budget = Budget { limits: [0; KINDS.len()], names_default: [false; KINDS.len()] };

    /// Parses `2 crashes, 3 drops`. Faults that are not listed are forbidden. The error names the mistake and a valid
    /// form.
    pub fn parse(text: &str) -> Result<Budget, String> {
        let mut budget = Budget::faultless();
        for part in text.split(',').map(str::trim).filter(|part| !part.is_empty()) {
            let (count, word) = part.split_once(' ').unwrap_or((part, ""));
            let word = word.trim();
            let count = match number(count) {
                Some(count @ 0..=MOST) if !word.is_empty() => count as u16,
                Some(_) if !word.is_empty() => return Err(mistake(count, Problem::Bounds("a number", 0, MOST))),
                _ => return Err(mistake(part, Problem::Expected(LIMIT))),
            };

            if !budget.limit(word, count) {
                return Err(mistake(word, Problem::Unknown("limit")));
            }
        }
        Ok(budget)
    }

    /// Returns a budget without faults and with the default limits for everything else.
    pub fn faultless() -> Budget {
        let mut budget = Budget::EMPTY;
        for kind in NO_FAULTS {
            budget.limits[kind as usize] = KINDS[kind as usize].default_limit;
        }
        budget
    }

    /// Returns the limits for a solution of an exercise. Actions that are no faults have no limit, unless the exercise
    /// names them.
    pub fn of_exercise(mut self) -> Budget {
        for kind in NO_FAULTS {
            if self.has_default(kind) && !self.names_default[kind as usize] {
                self.limits[kind as usize] = MOST as u16;
            }
        }
        self
    }

    fn has_default(&self, kind: Fault) -> bool {
        self.left(kind) == KINDS[kind as usize].default_limit
    }

    /// Like [`Budget::limit`], for an `allow` line, in which a limit also counts if it equals the default.
    pub(crate) fn allow(&mut self, word: &str, count: u16) -> bool {
        let is_known = self.limit(word, count);
        if let Some(kind) = NO_FAULTS.into_iter().find(|kind| KINDS[*kind as usize].has_word(word)) {
            self.names_default[kind as usize] = self.has_default(kind);
        }
        is_known
    }

    /// Sets the limit for a word such as `crashes`. Returns false for an unknown word.
    pub fn limit(&mut self, word: &str, count: u16) -> bool {
        let Some(index) = KINDS.iter().position(|kind| kind.has_word(word)) else {
            return false;
        };
        self.limits[index] = count;
        true
    }

    /// Returns the words for all kinds.
    pub fn words() -> impl Iterator<Item = &'static str> {
        KINDS.iter().map(|kind| kind.plural)
    }

    /// Returns the shortest text that is parsed as the same budget: `2 crashes, 0 requests`.
    pub fn brief(&self) -> String {
        let parts = self.limits_unlike(&Budget::faultless());
        if parts.is_empty() { counted(Fault::Crash as usize, 0) } else { parts.join(", ") }
    }

    /// Returns the limits that `other` does not have, in words.
    fn limits_unlike(&self, other: &Budget) -> Vec<String> {
        let differing =
            (0..KINDS.len()).filter(|index| self.limits[*index] != other.limits[*index] || self.names_default[*index]);
        differing.map(|index| counted(index, self.limits[index])).collect()
    }

    /// Returns the remaining number of a kind.
    pub fn left(&self, kind: Fault) -> u16 {
        self.limits[kind as usize]
    }

    /// Uses one of a kind and one step. Returns false if the budget does not allow it. `None` uses only a step.
    pub(crate) fn take(&mut self, kind: Option<Fault>) -> bool {
        if self.left(Fault::Step) == 0 || kind.is_some_and(|kind| self.left(kind) == 0) {
            return false;
        }

        self.limits[Fault::Step as usize] -= 1;
        if let Some(kind) = kind {
            self.limits[kind as usize] -= 1;
        }
        true
    }
}

fn mistake(found: &str, problem: Problem) -> String {
    let nearest = match problem {
        Problem::Unknown(_) => nearest(found, Budget::words()).map(String::from),
        _ => None,
    };
    ParseError { line: 1, column: 1, found: shown(found), problem, nearest }.text().into()
}

/// `1 crash`, `2 crashes`
fn counted(index: usize, count: u16) -> String {
    let Kind { singular, plural, .. } = KINDS[index];
    format!("{count} {}", if count == 1 { singular } else { plural })
}

impl Fault {
    /// Returns a number of this kind in words.
    pub fn counted(self, count: u16) -> String {
        counted(self as usize, count)
    }
}

/// `2 crashes, 3 drops, 80 steps`
impl fmt::Display for Budget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.limits_unlike(&Budget::EMPTY).join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_budget_reads_what_it_prints() {
        let budget = Budget::parse("2 crashes, 3 drops, 1 partition").expect("a budget");
        assert_eq!(Budget::parse(&alloc::string::ToString::to_string(&budget)), Ok(budget));
        assert_eq!(
            [Fault::Crash, Fault::Drop, Fault::Partition, Fault::Pause].map(|kind| budget.left(kind)),
            [2, 3, 1, 0]
        );
        assert!(budget.left(Fault::Step) > 0, "what is no fault need not be named");
    }

    #[test]
    fn the_brief_form_reads_back_too() {
        for text in ["0 crashes", "2 crashes, 1 partition", "0 requests", "1 loss, 7 steps", ""] {
            let budget = Budget::parse(text).expect("a budget");
            assert_eq!(Budget::parse(&budget.brief()), Ok(budget), "{text}");
        }
    }

    #[test]
    fn a_mistake_is_named() {
        for (text, word) in
            [("2 crushes", "crushes"), ("many crashes", "many"), ("crashes", "crashes"), ("9999 drops", "9999")]
        {
            assert!(Budget::parse(text).expect_err("a slip").contains(word), "{text}");
        }
    }
}

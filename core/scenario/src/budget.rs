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

/// The singular, the plural and the default limit of each kind.
const KINDS: [(&str, &str, u16); 10] = [
    ("crash", "crashes", 3),
    ("pause", "pauses", 1),
    ("drop", "drops", 6),
    ("duplicate", "duplicates", 3),
    ("partition", "partitions", 3),
    ("clock", "clocks", 2),
    ("change", "changes", 4),
    ("request", "requests", 12),
    ("loss", "losses", 0),
    ("step", "steps", 100),
];

/// The kinds that are not faults. They keep their default limits if a budget does not name them.
const NO_FAULTS: [Fault; 3] = [Fault::Change, Fault::Request, Fault::Step];

/// The form of one part of a budget, for errors.
pub(crate) const LIMIT: &str = "a number and what it limits, such as 2 crashes";

/// The highest limit.
pub const MOST: u64 = 1_000;

/// The remaining budget.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Budget([u16; KINDS.len()]);

impl Default for Budget {
    fn default() -> Budget {
        Budget(KINDS.map(|(_, _, usual)| usual))
    }
}

impl Budget {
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
        let mut budget = Budget([0; KINDS.len()]);
        for kind in NO_FAULTS {
            budget.0[kind as usize] = KINDS[kind as usize].2;
        }
        budget
    }

    /// Returns the limits for a solution of an exercise. Actions that are no faults have no limit, unless the exercise names
    /// them.
    #[doc(hidden)]
    pub fn of_exercise(mut self) -> Budget {
        for kind in NO_FAULTS {
            if self.left(kind) == KINDS[kind as usize].2 {
                self.0[kind as usize] = MOST as u16;
            }
        }
        self
    }

    /// Sets the limit for a word such as `crashes`. Returns false for an unknown word.
    pub fn limit(&mut self, word: &str, count: u16) -> bool {
        let place = KINDS.iter().position(|(one, many, _)| [*one, *many].contains(&word));
        place.map(|place| self.0[place] = count).is_some()
    }

    /// Returns the words for all kinds.
    pub fn words() -> impl Iterator<Item = &'static str> {
        KINDS.iter().map(|(_, many, _)| *many)
    }

    /// Returns the shortest text that is parsed as the same budget: `2 crashes, 0 requests`.
    pub fn brief(&self) -> String {
        let parts = self.limits_unlike(&Budget::faultless());
        if parts.is_empty() { counted(Fault::Crash as usize, 0) } else { parts.join(", ") }
    }

    /// Returns the limits that `other` does not have, in words.
    fn limits_unlike(&self, other: &Budget) -> Vec<String> {
        let places = (0..KINDS.len()).filter(|place| self.0[*place] != other.0[*place]);
        places.map(|place| counted(place, self.0[place])).collect()
    }

    /// Returns the remaining number of a kind.
    pub fn left(&self, kind: Fault) -> u16 {
        self.0[kind as usize]
    }

    /// Uses one of a kind and one step. Returns false if the budget does not allow it. `None` uses only a step.
    pub(crate) fn take(&mut self, kind: Option<Fault>) -> bool {
        let fits = self.left(Fault::Step) > 0 && kind.is_none_or(|kind| self.left(kind) > 0);
        if fits {
            self.0[Fault::Step as usize] -= 1;
            if let Some(kind) = kind {
                self.0[kind as usize] -= 1;
            }
        }
        fits
    }
}

fn mistake(found: &str, problem: Problem) -> String {
    let nearest = nearest(found, Budget::words()).filter(|_| matches!(problem, Problem::Unknown(_))).map(String::from);
    ParseError { line: 1, column: 1, found: shown(found), problem, nearest }.text().into()
}

/// `1 crash`, `2 crashes`
fn counted(place: usize, count: u16) -> String {
    let (one, many, _) = KINDS[place];
    format!("{count} {}", if count == 1 { one } else { many })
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
        f.write_str(&self.limits_unlike(&Budget([0; KINDS.len()])).join(", "))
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

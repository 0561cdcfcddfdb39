//! The levels of the game that an instructor has assigned. The Teach dialog and the grading share them.

use crate::host::storage::{self, Refusal, Value};
use crate::signal::*;

/// The name under which the browser stores them, because grading follows days later.
const STORED: &str = "homework";

/// The name under which it stores all that were assigned, one on each line, the latest first.
const EARLIER: &str = "homework.earlier";

/// The numbers of the levels as they were typed, such as `1-4`: `page.state::<AssignedLevels>()`.
#[derive(Default)]
pub struct AssignedLevels {
    numbers: RwSignal<String>,
    refusal: RwSignal<Option<Refusal>>,
}

impl AssignedLevels {
    /// Reads the stored numbers. Each dialog does so when it opens, since an import or another tab can change them.
    pub fn load(&self) {
        let Value { text, refusal } = storage::read(STORED);
        self.refusal.set(if text.is_empty() { None } else { refusal });
        self.numbers.set(text);
        self.keep();
    }

    /// Remembers the present numbers, so that those of the next homework do not replace them.
    pub fn keep(&self) {
        let numbers = one_word(&self.numbers.get_untracked());
        if numbers.is_empty() || storage::read(EARLIER).text.lines().any(|line| line == numbers) {
            return;
        }
        storage::change(EARLIER, move |stored| {
            Vec::from_iter([numbers.as_str()].into_iter().chain(stored.lines())).join("\n")
        });
    }

    /// Returns the numbers of the other homeworks, the latest first, and subscribes to them.
    pub fn earlier(&self) -> Vec<String> {
        let present = one_word(&self.get());
        storage::read(EARLIER).text.lines().filter(|line| *line != present).map(String::from).collect()
    }

    /// Returns the numbers, and subscribes to them. They are blank until the instructor assigns some.
    pub fn get(&self) -> String {
        self.numbers.get()
    }

    /// Changes the numbers, and stores them.
    pub fn set(&self, numbers: String) {
        self.refusal.set(storage::replace(STORED, Some(&numbers)));
        self.numbers.set(numbers);
    }

    /// Returns the reason why the numbers last only as long as the page, and subscribes to it.
    pub fn refusal(&self) -> Option<Refusal> {
        self.refusal.get()
    }
}

/// Returns numbers such as `1-3, 7` without spaces, because a backup tells lines apart by their first word.
fn one_word(numbers: &str) -> String {
    numbers.split_whitespace().collect()
}

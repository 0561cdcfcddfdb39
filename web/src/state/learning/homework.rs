//! The levels of the game that an instructor has assigned. The Teach dialog and the grading share them.

use crate::host::storage::{self, Refusal, Value};
use crate::signal::*;

/// The name under which the browser stores them, because grading follows days later.
const STORED: &str = "homework";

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

//! The levels of the game that an instructor has assigned. The Teach dialog and the grading share them.

use leptos::prelude::*;

use crate::dom::browser;

/// The name under which the browser stores them, because grading follows days later.
const STORED: &str = "homework";

/// The numbers of the levels as they were typed, such as `1-4`: `page.state::<AssignedLevels>()`.
#[derive(Default)]
pub struct AssignedLevels(RwSignal<String>);

impl AssignedLevels {
    /// Reads the stored numbers. Each dialog does so when it opens, since an import or another tab can change them.
    pub fn load(&self) {
        if let Some(numbers) = browser::stored(STORED) {
            self.0.set(numbers);
        }
    }

    /// Returns the numbers, and subscribes to them. They are blank until the instructor assigns some.
    pub fn get(&self) -> String {
        self.0.get()
    }

    /// Changes the numbers, and stores them.
    pub fn set(&self, numbers: String) {
        browser::store(STORED, &numbers);
        self.0.set(numbers);
    }
}

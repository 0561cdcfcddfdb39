//! The library's scenarios whose texts the page has.

use std::cell::RefCell;

use super::library_texts::loaded_text;
use crate::state::page::Page;
use crate::state::scenarios::{self, Shipped};

/// The scenarios that the page has asked for.
#[derive(Default)]
struct LoadedScenarios(RefCell<Vec<Shipped>>);

impl Page {
    /// Returns a scenario of the library if its text is loaded: see `loading::load_scenario`. The open scenario and
    /// the one that shows its fix are always loaded.
    pub fn shipped(&self, name: &str) -> Option<Shipped> {
        let mut loaded = self.state::<LoadedScenarios>().0.borrow_mut();
        if let Some(shipped) = loaded.iter().find(|shipped| shipped.name == name) {
            return Some(*shipped);
        }

        let name = scenarios::name(name)?;
        // The cache keeps each text for the life of the page, so it is leaked only once.
        let text = loaded_text(name)?.leak();
        loaded.push(Shipped { name, text });
        loaded.last().copied()
    }
}

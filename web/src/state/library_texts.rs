//! The texts of the library's scenarios. Without the tools, the page has only those that the reader has opened.
//!
//! Code that a reader of a link, figure or lesson runs must use no table of [`scenarios`] with texts: the reader would
//! load the whole table. The exercises are the exception, because the page judges each solution by its original.

use std::cell::RefCell;

use super::app_state::Page;
use super::scenarios::{self, Shipped};
use crate::dom::loading;

/// The scenarios that came as files.
#[derive(Default)]
struct LoadedScenarios(RefCell<Vec<Shipped>>);

impl Page {
    /// Returns a scenario of the library if its text is loaded: see [`loading::load_scenario`]. The open scenario and
    /// its fix always are.
    pub fn shipped(&self, name: &str) -> Option<Shipped> {
        let mut loaded = self.state::<LoadedScenarios>().0.borrow_mut();
        if let Some(shipped) = loaded.iter().find(|shipped| shipped.name == name) {
            return Some(*shipped);
        }
        let name = scenarios::name(name)?;
        let text = if loading::has_tools() { compiled_text(name)? } else { loading::scenario_text(name)?.leak() };
        loaded.push(Shipped { name, text });
        loaded.last().copied()
    }

    /// Returns a scenario of the course if its text is loaded.
    pub fn lesson_text(&self, name: &str) -> Option<String> {
        match loading::has_tools() {
            true => super::lesson_files::text(name).map(String::from),
            false => loading::scenario_text(&["lesson-", name].concat()),
        }
    }
}

// Apart from its caller, so that the table belongs to the tools.
#[inline(never)]
fn compiled_text(name: &str) -> Option<&'static str> {
    Some(scenarios::find(name)?.text)
}

//! The texts of the library's scenarios, which are downloaded on demand.
//!
//! The table with all texts is in the tools chunk, a part of the WebAssembly module that loads later. Until that has
//! loaded, the page fetches each scenario as a file. Code for links, embeds and lessons must therefore call
//! [`loaded_text`] or `Page::shipped`: a direct call of [`scenarios::find`] would pull all texts into their download.

use crate::host::loading::{self, split_points};
use crate::state::scenarios;

split_points! {
    /// The texts of all scenarios.
    static LIBRARY: LibraryTexts in Tools {
        text: fn(&str) -> Option<&'static str> = |name| Some(scenarios::find(name)?.text);
    }
}

/// Returns the text of a scenario of the library if it is loaded.
pub fn loaded_text(name: &str) -> Option<String> {
    match LIBRARY.get() {
        Some(library) => (library.text)(name).map(String::from),
        None => loading::scenario_text(name),
    }
}

//! The warning in the console about options that an embed's document has no use for. Readers are not told, because the
//! embed works without them.

use crate::host;
use crate::signal::*;
use crate::state::page::Page;

/// The options of the sandbox and the viewer. A lesson and a level have their own parts and controls.
const NOT_ON_STAGE: [&str; 5] = ["view", "controls", "charts", "settings", "poster"];

/// Names each option that has no effect on what the embed has opened.
pub fn warn(page: Page) {
    if !page.is_embed {
        return;
    }

    let options = page.embed_options;
    let is_inline_lesson = page.has_lesson() && options.is_inline;
    if page.has_lesson() || page.has_level() {
        // Neither has a poster, so `poster=0` gets what it asks for.
        let is_used = |name: &str| (is_inline_lesson && name == "controls") || (name == "poster" && !options.poster);
        for name in NOT_ON_STAGE.into_iter().filter(|name| host::query(name).is_some() && !is_used(name)) {
            warn_about(name, "A lesson or a level has its own parts and controls.");
        }
    }

    let is_inline =
        is_inline_lesson || options.is_chart_figure || (options.is_inline && untrack(|| page.is_in_viewer()));
    if host::marked("data-inline").is_some() && !is_inline {
        let advice = "It needs a story or a lesson, without at, exam, settings or a list of controls; or view=charts.";
        warn_about("inline", advice);
    }
}

/// Writes a warning about an option to the console.
pub fn warn_about(option: &str, reason: &str) {
    host::warn(&format!("Raft Playground, option {option}: {reason}"));
}

//! Exports of a part of a run for other tools: sequence diagrams, a log with vector clocks, pictures and animations.
//! All of them are texts without scripts, made from the same records as the page.

mod chronicle;
mod clocks;
mod excerpt;
mod figure;
mod film;
mod inline;
#[cfg(feature = "serde")]
mod json;
mod messages;
mod one_file;
mod pace;
mod quiz;
mod reel;
mod report;
mod sequence;
mod shortfall;
mod svg;
mod transcript;

#[cfg(test)]
mod tests;

use raft_sim_engine::world::event_log::Trip;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

pub use chronicle::Chronicle;
pub use clocks::{PATTERN, shiviz};
pub use excerpt::Until;
pub use excerpt::{Excerpt, ExcerptReplay, MOST_RECORDS};
pub use figure::{figure, figure_route, stop_caption};
pub use inline::InlineStory;
#[cfg(feature = "serde")]
pub use json::{json, to_json};
pub use one_file::page_with_run;
pub use quiz::{answer, choices};
pub use raft_sim_picture::link::{MOST_PICTURE_BYTES, is_exported, link_in, linked};
pub use reel::{FRAME, MOST_FRAMES, Reel};
pub use report::report;
pub use sequence::{mermaid, plantuml};
pub use shortfall::{ShortfallCheck, failure_warning, shortfall};
pub use svg::escaped;
pub use svg::{COLOURS, history, log, metrics, moving, moving_rows, ring, rows, space_time};
pub use transcript::{millis, transcript, transcript_line};

/// Returns the label of a message on an arrow, such as `vote reply: yes, term 2`. For a client's message it is the
/// operation.
fn label(trip: &Trip, operation: Option<&str>) -> Text {
    let kind = Text::from(crate::narration::kind(trip.kind));
    let name = match (trip.kind, trip.gist.agrees()) {
        (_, None) | (MessageKind::Answer, Some(true)) => kind,
        (_, Some(true)) => text!("{message}: yes", message = kind),
        (_, Some(false)) => text!("{message}: no", message = kind),
    };
    if matches!(trip.kind, MessageKind::Request | MessageKind::Answer) {
        return operation.map_or(name, Text::literal);
    }

    let term = trip.gist.term();
    let Some(first) = trip.gist.first() else { return text!("{message}, term {term}", message = name, term) };
    let entries = crate::narration::entries(first, trip.gist.last().index);
    text!("{message}, term {term}, {entries}", message = name, term, entries)
}

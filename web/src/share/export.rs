//! The exports in the share dialog. A text is created when its format is chosen. `film.js` creates pictures with pixels
//! ([`super::raster_export`]).

use std::sync::Arc;

use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use raft_core::Time;
use raft_sim_explain::export;
use raft_sim_explain::export::Excerpt;
use raft_sim_scenario::{Scenario, parse_time};
use raft_sim_traces as foreign_traces;

use super::raster_export;
use super::text as says;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{field, labelled, option};
use crate::state::app_state::Page;

/// The maximum number of events for an export on the page. `raftlab` has no such limit.
pub const MOST_EVENTS: usize = 300_000;

/// The factor by which an animation is slower than the run.
pub const SLOWER: u64 = 20;

/// The kind of an export.
enum Make {
    /// A picture, which can also be saved as PNG.
    Picture(fn(&Excerpt) -> String),
    /// A text.
    Text(fn(&Excerpt) -> String),
    /// An export of the run from its start.
    Whole(fn(Arc<Scenario>, Option<Time>, usize) -> String),
    /// An animation as GIF.
    Film,
}

/// An export: its label, its file name, its kind.
type Format = (&'static str, &'static str, Make);

const FORMATS: [Format; 16] = [
    (says::SPACE_TIME, "space-time.svg", Make::Picture(export::space_time)),
    (says::LOGS, "logs.svg", Make::Picture(export::log)),
    (says::RING, "ring.svg", Make::Picture(export::ring)),
    (says::ROWS, "rows.svg", Make::Picture(export::rows)),
    (says::HISTORY, "history.svg", Make::Picture(export::history)),
    (says::METRICS, "metrics.svg", Make::Picture(export::metrics)),
    (says::MOVING, "moving.svg", Make::Picture(|excerpt| export::moving(excerpt, SLOWER))),
    (says::MOVING_ROWS, "moving-rows.svg", Make::Picture(|excerpt| export::moving_rows(excerpt, SLOWER))),
    (says::GIF, "moving.gif", Make::Film),
    (says::MERMAID, "run.mmd", Make::Text(|excerpt| export::mermaid(excerpt, false))),
    (says::PLANTUML, "run.puml", Make::Text(|excerpt| export::plantuml(excerpt, false))),
    (says::SHIVIZ, "run.log", Make::Text(export::shiviz)),
    (says::TRANSCRIPT, "run.txt", Make::Text(|excerpt| export::transcript(excerpt, false))),
    (says::JSON, "run.json", Make::Text(export::json)),
    (says::TRACE, "run.jsonl", Make::Whole(foreign_traces::write)),
    (says::REPORT, "report.html", Make::Whole(export::report)),
];

/// Returns the choice of a format and a time range, and the export.
pub fn exporting(page: Page) -> El {
    let made: RwSignal<Option<usize>> = RwSignal::new(None);
    let now = page.now();
    let (from, to) = (RwSignal::new(Some(Time::ZERO)), RwSignal::new(Some(now)));
    let pick = move |event| made.set(event_target_value(&event).parse().ok());
    let options = FORMATS.iter().enumerate().map(|(n, (words, ..))| option(n, words, false));
    let nothing = html("option").attr("value", "").text(says::CHOOSE);
    let select =
        html("select").attr("aria-labelledby", "share-tools-label").on("change", pick).child(nothing).children(options);
    let shown = move || {
        let format = made.get().and_then(|n| FORMATS.get(n))?;
        let (from, to) = (from.get(), to.get());
        Some(untrack(|| match (from, to) {
            (Some(from), Some(to)) if from < to => result(page, format, from, to),
            _ => html("p").class("warm").attr("role", "status").text(says::NO_STRETCH),
        }))
    };
    html("div")
        .class("field exporting")
        .child(html("h3").attr("id", "share-tools-label").text(says::HEAD))
        .child(html("div").class("with").child(select).child(moment(says::FROM, from, Time::ZERO)).child(moment(
            says::TO,
            to,
            now,
        )))
        .slot(shown)
}

/// Returns a field for a time in milliseconds. An empty field has the initial value.
fn moment(label: &'static str, time: RwSignal<Option<Time>>, first: Time) -> El {
    let set = move |event| time.set(read(&event_target_value(&event), first));
    let shown = milliseconds(first);
    let input = html("input")
        .attr("type", "text")
        .attr("inputmode", "decimal")
        .attr("size", "7")
        .prop("value", move || JsValue::from_str(&shown))
        .on("change", set);
    labelled(label, input)
}

/// Returns a time as the fields show it.
fn milliseconds(time: Time) -> String {
    let (whole, part) = (time.0 / 1_000, time.0 % 1_000);
    if part == 0 { whole.to_string() } else { format!("{whole}.{part:03}") }
}

fn read(typed: &str, empty: Time) -> Option<Time> {
    let typed = typed.trim();
    if typed.is_empty() {
        return Some(empty);
    }
    let typed = typed.replace(',', ".");
    // A number without a unit is in milliseconds.
    parse_time(&[&typed, "ms"].concat()).or_else(|| parse_time(&typed))
}

fn result(page: Page, (words, name, make): &'static Format, from: Time, to: Time) -> El {
    let scenario = page.scenario();
    let made = match make {
        Make::Film => return raster_export::maker(scenario, from, to, name),
        Make::Whole(make) => Some((make(scenario, Some(to), MOST_EVENTS), false)),
        Make::Picture(make) => excerpt(scenario, from, to).map(|excerpt| (make(&excerpt), true)),
        Make::Text(make) => excerpt(scenario, from, to).map(|excerpt| (make(&excerpt), false)),
    };
    let Some((text, picture)) = made else { return html("p").attr("role", "status").text(says::TOO_LONG) };
    let kind = if picture { "image/svg+xml" } else { "text/plain" };
    let address = format!("data:{kind};charset=utf-8,{}", js_sys::encode_uri_component(&text));
    let keep = html("a").class("button").attr("href", &address).attr("download", name).text(says::SAVE);
    html("div")
        .class("field")
        .child(field("share-export", words, text.clone(), 5))
        .child(html("div").class("with").child(keep).maybe(picture.then(|| raster_export::pixels(text, name))))
}

fn excerpt(scenario: Arc<Scenario>, from: Time, to: Time) -> Option<Excerpt> {
    Excerpt::of(scenario, from, Some(to), MOST_EVENTS)
}

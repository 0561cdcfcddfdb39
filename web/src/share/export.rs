//! The exports in the share dialog. A text is created when its format is chosen. `film.js` creates pictures with pixels
//! ([`super::raster_export`]).

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_explain::export;
use raft_sim_explain::export::Excerpt;
use raft_sim_scenario::{Scenario, parse_time};
use raft_sim_traces as foreign_traces;

use super::raster_export::{GifMaker, PngMaker};
use super::text as says;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::Anew;
use crate::dom::take_away::{CopyField, address_of};
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The maximum number of events for an export on the page. `raftlab` has no such limit.
pub const MOST_EVENTS: usize = 300_000;

/// The maximum number of events for a look at the end of a run, which nobody has asked for.
const EVENTS_AHEAD: usize = 20_000;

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

/// The choice of a format and a time range, and the export.
#[component]
pub fn ExportForm() -> impl IntoView {
    let made: RwSignal<Option<usize>> = RwSignal::new(None);
    let last = last_time(use_page());
    let (from, to) = (RwSignal::new(Some(Time::ZERO)), RwSignal::new(Some(last)));
    let pick = move |event| made.set(event_target_value(&event).parse().ok());
    let formats = FORMATS
        .iter()
        .enumerate()
        .map(|(n, &(name, ..))| view! { <Choice value=n.to_string() name is_chosen=false /> });
    let shown = move || {
        let format = made.get().and_then(|n| FORMATS.get(n))?;
        Some(match (from.get(), to.get()) {
            (Some(from), Some(to)) if from < to => view! { <ExportResult format from to /> }.into_any(),
            _ => view! {
                <p class="warm" role="status">
                    {t(says::NO_STRETCH)}
                </p>
            }
            .into_any(),
        })
    };
    view! {
        <div class="field exporting">
            <h3 id="share-tools-label">{t(says::HEAD)}</h3>
            <div class="with">
                <select aria-labelledby="share-tools-label" on:change=pick>
                    <Choice value="" name=says::CHOOSE is_chosen=false />
                    {formats.collect_view()}
                </select>
                <TimeField name=says::FROM time=from first=Time::ZERO />
                <TimeField name=says::TO time=to first=last />
            </div>
            <Anew view=shown />
        </div>
    }
}

/// Returns the run up to its last step, unless it is long.
pub fn whole_run(page: Page) -> Option<Excerpt> {
    Excerpt::of(page.scenario(), Time::ZERO, None, EVENTS_AHEAD)
}

/// Returns the time at which an export ends at first: the present moment. At the start of a run, it is the last step,
/// or else one second.
fn last_time(page: Page) -> Time {
    let is_later = |time: &Time| *time > Time::ZERO;
    let end = || whole_run(page).map(|whole| whole.to).filter(is_later);
    Some(page.now()).filter(is_later).or_else(end).unwrap_or(Time::seconds(1))
}

/// A field for a time in milliseconds. An empty field has the initial value.
#[component]
fn TimeField(name: &'static str, time: RwSignal<Option<Time>>, first: Time) -> impl IntoView {
    let set = move |event| time.set(read(&event_target_value(&event), first));
    view! {
        <Labelled name>
            <input type="text" inputmode="decimal" size="7" prop:value=milliseconds(first) on:change=set />
        </Labelled>
    }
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

/// The export of a time range in a format, with the buttons that save it.
#[component]
fn ExportResult(format: &'static Format, from: Time, to: Time) -> impl IntoView {
    let (&(words, file, ref make), scenario) = (format, use_page().scenario());
    let made = match make {
        Make::Film => return view! { <GifMaker scenario from to file /> }.into_any(),
        Make::Whole(make) => Some((make(scenario, Some(to), MOST_EVENTS), false)),
        Make::Picture(make) => excerpt(scenario, from, to).map(|excerpt| (make(&excerpt), true)),
        Make::Text(make) => excerpt(scenario, from, to).map(|excerpt| (make(&excerpt), false)),
    };
    let Some((text, picture)) = made else { return view! { <p role="status">{t(says::TOO_LONG)}</p> }.into_any() };
    if picture {
        return view! { <SavedPicture svg=text at=to file /> }.into_any();
    }
    let address = address_of("text/plain", &text);
    view! {
        <div class="field">
            <CopyField id="share-export" name=words rows=5 text=move || text.clone() />
            <div class="with">
                <a class="button" href=address download=file>
                    {t(says::SAVE)}
                </a>
            </div>
        </div>
    }
    .into_any()
}

/// A picture, with the buttons that save it as SVG and as PNG. Both contain the link to the run at this time.
#[component]
pub fn SavedPicture(svg: String, at: Time, file: &'static str) -> impl IntoView {
    let svg = export::linked(&svg, &use_page().link_at(at, None));
    let address = address_of("image/svg+xml", &svg);
    view! {
        <div class="form-preview">
            <img src=address.clone() alt=t(says::PREVIEW) />
        </div>
        <div class="with">
            <a class="button" href=address download=file>
                {t(says::SAVE_SVG)}
            </a>
            <PngMaker svg file />
        </div>
    }
}

/// Returns the part of a run between two times, unless the run is too long for the page.
pub fn excerpt(scenario: Arc<Scenario>, from: Time, to: Time) -> Option<Excerpt> {
    Excerpt::of(scenario, from, Some(to), MOST_EVENTS).map(|excerpt| excerpt.labelled(&use_page().labels()))
}

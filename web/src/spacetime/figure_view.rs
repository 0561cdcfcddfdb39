//! The sequence diagram that an embed shows in the place of its picture. It has the elements of the sandbox's diagram,
//! and some more for its words.

use std::cell::Cell;

use leptos::html;
use leptos::prelude::*;
use raft_core::Time;
use raft_sim_picture::geometry::path;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_SERVERS, text};

use super::paint::{write_caption, write_drawing};
use super::view::{DiagramState, DrawingElements, texts};
use super::zoom::Zoom;
use crate::dom::resize::watch_size;
use crate::dom::scheduler;
use crate::drawing::geometry::scrub;
use crate::drawing::spacetime::figure::{Figure, Sheet};
use crate::drawing::spacetime::{DrawnMessage, Progress};
use crate::state::app_state::{Model, Page, use_page};
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::t;

/// The numbers of elements for the names of the lines, the times, and the other words.
const MAX_LINES: usize = 2 * MAX_SERVERS;
const MAX_TIMES: usize = 20;
const MAX_LABELS: usize = 48;

/// The number of the latest messages that the description names.
const DESCRIBED_MESSAGES: usize = 8;

/// The real time in which the drawing covers most of a leap forward. A stop and a move by hand are such leaps.
const GLIDE_MICROS: f64 = 120_000.0;

#[derive(Default)]
struct FigureState {
    /// The width and the height; `None` without a figure.
    size: Cell<Option<(f64, f64)>>,
    /// The position on the story's axis in the last drawing, and its real time in microseconds.
    drawn: Cell<Option<(Time, u64)>>,
}

/// The empty figure.
#[component]
pub fn SequenceDiagram() -> impl IntoView {
    let page = use_page();
    let container = NodeRef::<html::Div>::new();
    let FigureState { size, .. } = page.state();

    on_cleanup(move || page.state::<FigureState>().size.set(None));
    container.on_load(move |container| {
        watch_size(&container, move |width, height| {
            size.set(Some((width, height)));
            scheduler::soon(move || page.repaint());
        });
    });

    view! {
        <div class="picture-frame space-time sequence" node_ref=container>
            <svg id="sequence" role="img">
                <path class="axis" id="sequence-axis" />
                <DrawingElements />
                {texts("lane-name", "sequence-name", MAX_LINES)}
                {texts("tick", "sequence-time", MAX_TIMES)}
                {texts("label", "sequence-label", MAX_LABELS)}
            </svg>
        </div>
    }
}

/// Draws the present moment, if the figure is on the page.
pub fn paint(model: &mut Model, page: Page, real_micros: u64) {
    let state = page.state::<FigureState>();
    let Some((width, height)) = state.size.get() else { return };
    let sheet = Sheet { width, height, say: t };
    let playback = &model.playback;

    let figure = match page.chronicle(playback) {
        Some((chronicle, moves)) => {
            let target = chronicle.position(moves, playback.now());
            let pixel = Time((chronicle.length().0 as f64 / width) as u64);
            let position =
                if model.reduced_motion { target } else { glide(state.drawn.get(), target, pixel, real_micros) };
            state.drawn.set(Some((position, real_micros)));
            model.is_stale |= position != target;
            Figure::of_story(&chronicle, position, sheet)
        }
        None => figure_of_run(playback, sheet),
    };
    if model.is_stale {
        scheduler::wake();
    }

    let painter = &mut model.painter;
    painter.write("sequence", "viewBox", path(&[("0 0 ", width), (" ", height)], ""));
    painter.write("sequence", "aria-label", description(&figure));
    painter.write("sequence-axis", "d", figure.axis);

    let all_captions = [
        ("sequence-name", &figure.line_names, MAX_LINES),
        ("sequence-time", &figure.times, MAX_TIMES),
        ("sequence-label", &figure.labels, MAX_LABELS),
    ];
    for (id, captions, count) in all_captions {
        for n in 0..count {
            write_caption(painter, &format!("{id}-{n}"), captions.get(n));
        }
    }
    write_drawing(painter, figure.drawing, &page.state::<DiagramState>().filled_paths);
}

fn figure_of_run(playback: &Playback, sheet: Sheet) -> Figure {
    let world = playback.world();
    let window = Zoom::initial(world, sheet.width).window(world.now(), scrub::span(playback.end()));
    Figure::of_run(window, world, playback.records(), &playback.history, sheet)
}

/// Returns the next position on the way from the last drawing to a target. The way back takes no time.
fn glide(drawn: Option<(Time, u64)>, target: Time, pixel: Time, real_micros: u64) -> Time {
    const MAX_FRAME_MICROS: u64 = 40_000;

    let Some((position, drawn_micros)) = drawn else { return target };
    let distance = target.since(position);
    if distance <= pixel {
        return target;
    }
    let elapsed = real_micros.saturating_sub(drawn_micros).min(MAX_FRAME_MICROS);
    position + Time((distance.0 as f64 * elapsed as f64 / GLIDE_MICROS) as u64 + 1)
}

/// Returns the latest messages, for screen readers.
fn description(figure: &Figure) -> Text {
    let describe = |DrawnMessage { trip, progress, .. }: &DrawnMessage| {
        let message =
            text!("{message}, from {from} to {to}", message = common::kind(trip.kind), from = trip.from, to = trip.to);
        match progress {
            Progress::Arrived => text!("{message}, arrived", message),
            Progress::Lost => text!("{message}, lost", message),
            Progress::InFlight(_) => message,
        }
    };

    let latest = &figure.messages[figure.messages.len().saturating_sub(DESCRIBED_MESSAGES)..];
    let messages = latest.iter().map(|message| text!("{message}.", message = describe(message).capital()));
    Text::sentences([text!("Sequence diagram.")].into_iter().chain(messages))
}

//! The element of the sequence diagram, which takes the place of the picture, and its painting in each frame.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::{html, svg};
use raft_sim_picture::geometry::path;
use raft_sim_picture::marks::Mark;
use raft_sim_picture::sequence::{AxisPosition, Message, Progress, Sequence};
use raft_sim_picture::{Arrangement, View};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::zoom::Zoom;
use crate::dom::resize::watch_size;
use crate::drawing::canvas::{Access, Canvas};
use crate::drawing::geometry::scrub;
use crate::drawing::spacetime::figure;
use crate::drawing::{diagram_size, translated};
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::{Model, Page, use_page};
use crate::state::playback::Playback;
use crate::text::common;

/// The number of the latest messages that the description names.
const DESCRIBED_MESSAGES: usize = 8;

/// The real time in which the drawing covers most of a leap forward. A stop and a move by hand are such leaps.
const GLIDE_MICROS: f64 = 120_000.0;

#[derive(Default)]
struct FigureState {
    size: Cell<(f64, f64)>,
    /// The elements, and the marks of the last frame in them.
    surface: RefCell<Option<(Canvas, Vec<Mark>)>>,
    /// The position on the story's axis in the last drawing, and its real time in microseconds.
    drawn: Cell<Option<(AxisPosition, u64)>>,
}

/// The diagram, which fills its box.
#[component]
pub fn SequenceDiagram() -> impl IntoView {
    let page = use_page();
    let frame = NodeRef::<html::Div>::new();
    let group = NodeRef::<svg::G>::new();
    let FigureState { size, surface, drawn } = page.state();

    react(move || {
        let (Some(frame), Some(group)) = (frame.get(), group.get()) else { return };
        surface.replace(Some((Canvas::new(group.into(), Access::Nothing), Vec::new())));
        drawn.set(None);

        size.set((0.0, 0.0));
        watch_size(&frame, move |width, height| {
            size.set((width, height));
            scheduler::soon(move || page.repaint());
        });
    });

    view! {
        <div class="picture-frame sequence" node_ref=frame>
            <svg id="sequence" role="img">
                <g node_ref=group />
            </svg>
        </div>
    }
}

/// Draws the present moment, if the figure is on the page.
pub fn paint(model: &mut Model, page: Page, real_micros: u64) {
    let FigureState { size, surface, drawn } = page.state();
    let (width, height) = diagram_size(size.get());
    let mut surface = surface.borrow_mut();
    let Some((canvas, marks)) = surface.as_mut() else { return };
    if width <= 0.0 || !canvas.element().is_connected() {
        return;
    }

    let playback = &model.playback;
    let mut sequence = match page.chronicle(playback) {
        Some((chronicle, moves)) => {
            let target = chronicle.position(moves, playback.pictured_world().now());
            let precision = AxisPosition((chronicle.length().0 as f64 / width / 10.0) as u64);
            let jumps = model.reduced_motion || playback.cover().is_some();
            let position = if jumps { target } else { glide(drawn.get(), target, precision, real_micros) };
            drawn.set(Some((position, real_micros)));
            model.is_stale |= position != target;
            figure::of_story(&chronicle, position)
        }
        None => sequence_of_run(playback, width),
    };
    sequence.hides_verdicts = page.has_open_question(playback) || playback.cover().is_some() || page.embed_options.exam;
    if model.is_stale {
        scheduler::wake();
    }

    let mut view = View::new(width, height, Arrangement::Ring);
    view.labels = playback.labels();
    view.translate = translated;
    let new_marks = sequence.marks(&view);
    canvas.paint(&new_marks, marks);
    *marks = new_marks;

    model.painter.write("sequence", "viewBox", path(&[("0 0 ", width), (" ", height)], ""));
    model.painter.write("sequence", "aria-label", description(&sequence));
}

fn sequence_of_run(playback: &Playback, width: f64) -> Sequence {
    let world = playback.world();
    let window = Zoom::initial(world, width).window(world.now(), scrub::span(playback.end()));
    figure::of_run(window, world, playback.shown_records(), &playback.history, width)
}

/// Returns the next position on the way from the last drawing to a target. The way back takes no time.
fn glide(
    drawn: Option<(AxisPosition, u64)>,
    target: AxisPosition,
    precision: AxisPosition,
    real_micros: u64,
) -> AxisPosition {
    const MAX_FRAME_MICROS: u64 = 40_000;

    let Some((position, drawn_micros)) = drawn else { return target };
    if target.since(position) <= precision {
        return target;
    }
    let elapsed = real_micros.saturating_sub(drawn_micros).min(MAX_FRAME_MICROS);
    position.towards(target, elapsed as f64 / GLIDE_MICROS) + AxisPosition(1)
}

/// Returns the latest messages, for screen readers.
fn description(sequence: &Sequence) -> Text {
    let describe = |Message { trip, progress, .. }: &Message| {
        let is_secret = sequence.hides_verdicts && *progress == Progress::InFlight;
        let kind = common::kind(trip.kind);
        let name = match trip.gist.agrees() {
            Some(agrees) if !is_secret => {
                text!("{kind} ({verdict})", kind, verdict = if agrees { text!("yes") } else { text!("no") })
            }
            _ => kind.into(),
        };

        let message = text!("{message}, from {from} to {to}", message = name, from = trip.from, to = trip.to);
        match progress {
            Progress::Arrived => text!("{message}, arrived", message),
            Progress::Lost => text!("{message}, lost", message),
            Progress::InFlight => message,
        }
    };

    let latest = &sequence.messages[sequence.messages.len().saturating_sub(DESCRIBED_MESSAGES)..];
    let messages = latest.iter().map(|message| text!("{message}.", message = describe(message).capital()));
    Text::sentences([text!("Sequence diagram.")].into_iter().chain(messages))
}

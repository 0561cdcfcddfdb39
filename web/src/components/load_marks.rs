//! The layer over the live charts of a load. It shows the marks, dims the future, and seeks to the time of a click.
//!
//! A *mark* is a changed setting or a fault. Each has a vertical line, and a button with its name if there is room.
//! The lines use percent of the layer as coordinates, and the names use pixels.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::MouseEvent;
use raft_core::Time;
use raft_sim_picture::lettering::Font;
use raft_sim_scenario::text;

use crate::dom::flow::Repeat;
use crate::dom::resize::watch_size;
use crate::dom::zoom::window_rect;
use crate::drawing::geometry::{draw, tenths};
use crate::drawing::load_charts::percent;
use crate::drawing::load_marks::{LoadMark, MarkKind, marks, place_names};
use crate::state::embed_options::Control;
use crate::state::page::{Page, use_page};
use crate::text::common::length;
use crate::text::language::t;

/// The font of a mark's name, as in `load-charts.css`.
const NAME_FONT: Font = Font::regular(12.0);

/// The pixels that a mark's button adds to the width of its name.
const NAME_PADDING: f64 = 10.0;

/// The pixels by which a name may pass the end of the charts.
const NAME_OVERHANG: f64 = 24.0;

/// The mean distance between marks, in pixels, below which their lines would hide the charts.
const DENSE_DISTANCE: f64 = 48.0;

/// The distance in pixels up to which a click means a mark's line.
const SNAP_DISTANCE: f64 = 6.0;

/// A mark that has room for its name.
#[derive(PartialEq)]
struct PlacedMark {
    mark: LoadMark,
    /// The marks in its tooltip, in order: itself, and its neighbours that have no room for their names.
    listed: Vec<LoadMark>,
    /// The start of its name, in pixels.
    left: f64,
    is_in_second_row: bool,
}

/// The signals from which the layer is drawn.
#[derive(Clone, Copy)]
struct Layer {
    /// The time at the right edge.
    span: Memo<Time>,
    width: RwSignal<f64>,
    marks: Memo<Vec<LoadMark>>,
    is_dense: Memo<bool>,
    named: Memo<Vec<PlacedMark>>,
}

impl Layer {
    /// Returns the SVG path of the marks that a filter includes. Among dense marks, an unnamed one gets only a tick.
    fn lines(self, includes: fn(&LoadMark) -> bool) -> String {
        const FULL_LINE: &str = " 0V100";
        const BOTTOM_TICK: &str = " 95V100";

        let mut path = String::new();
        for mark in self.marks.read().iter().filter(|mark| includes(mark)) {
            let is_tick = self.is_dense.get() && !self.named.read().iter().any(|placed| placed.mark.at == mark.at);
            let x = percent(mark.at, self.span.get());
            draw(&mut path, &[("M", x)], if is_tick { BOTTOM_TICK } else { FULL_LINE });
        }
        path
    }

    /// Returns the time at `x` pixels from the left edge, or that of a mark close to it.
    fn snapped_time(self, x: f64) -> Time {
        let to_micros = |pixels: f64| (self.span.get().0 as f64 * pixels / self.width.get().max(1.0)) as u64;
        let exact = Time(to_micros(x));
        let distance = |at: &Time| at.0.abs_diff(exact.0);

        let nearest_mark = self.marks.read().iter().map(|mark| mark.at).min_by_key(distance);
        match nearest_mark {
            Some(at) if distance(&at) <= to_micros(SNAP_DISTANCE) => at,
            _ => exact,
        }
    }
}

/// The layer, for charts whose time axis ends at `span`.
#[component]
pub(super) fn Marks(span: Memo<Time>) -> impl IntoView {
    let page = use_page();
    let element = NodeRef::<html::Div>::new();
    let width = RwSignal::new(0.0);
    element.on_load(move |element| watch_size(&element, move |new_width, _| _ = width.try_set(new_width)));

    let is_figure = page.embed_options.is_chart_figure;
    let marks = Memo::new(move |_| {
        let mut marks = page.watch(|playback| marks(&playback.history));
        // An author who labels a figure has named all that matters in it.
        if is_figure && marks.iter().any(|mark| mark.is_authored) {
            marks.retain(|mark| mark.is_authored);
        }
        marks
    });
    let is_dense = Memo::new(move |_| marks.read().len() as f64 * DENSE_DISTANCE > width.get());
    let named = Memo::new(move |_| place_marks(&marks.read(), span.get(), width.get(), is_figure));
    let layer = Layer { span, width, marks, is_dense, named };
    let now_percent = move || percent(page.moment.get().1, span.get()).min(100.0);

    let click = move |event: MouseEvent| {
        let Some(element) = element.get() else { return };
        let bounds = window_rect(&element);
        // The bounds differ from the layer's own width if a style scales it.
        let x = (f64::from(event.client_x()) - bounds.left) * width.get() / bounds.width();
        go_to(page, layer.snapped_time(x));
    };

    view! {
        <div class="load-marks" node_ref=element inert=!page.embed_options.has(Control::Scrub)>
            <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" on:click=click>
                <rect x=move || tenths(now_percent()) width=move || tenths(100.0 - now_percent()) height="100" />
                <path d=move || layer.lines(|mark| mark.kind != MarkKind::Fault) />
                <path class="failed" d=move || layer.lines(|mark| mark.kind == MarkKind::Fault) />
            </svg>
            <Repeat count=move || named.with(Vec::len) let:index>
                <MarkButton named index />
            </Repeat>
        </div>
    }
}

/// The name of a mark, which seeks to its time.
#[component]
fn MarkButton(named: Memo<Vec<PlacedMark>>, index: usize) -> impl IntoView {
    let page = use_page();
    // Returns a closure that follows one property of the mark at this index.
    let follow = move |read: fn(&PlacedMark) -> String| move || named.read().get(index).map(read).unwrap_or_default();

    let click = move |_| {
        if let Some(at) = named.with(|named| named.get(index).map(|placed| placed.mark.at)) {
            go_to(page, at);
        }
    };

    view! {
        <button
            class:failed=move || named.read().get(index).is_some_and(|placed| placed.mark.kind == MarkKind::Fault)
            class:second-row=move || named.read().get(index).is_some_and(|placed| placed.is_in_second_row)
            style:left=follow(|placed| tenths(placed.left) + "px")
            title=follow(tooltip)
            aria-label=follow(button_name)
            on:click=click
        >
            {follow(|placed| t(&placed.mark.name))}
        </button>
    }
}

fn button_name(PlacedMark { mark, .. }: &PlacedMark) -> String {
    t(text!("{change}: go to {time}", change = &mark.name, time = length(mark.at)))
}

fn tooltip(placed: &PlacedMark) -> String {
    let line = |mark: &LoadMark| format!("{} ({})", t(&mark.name), length(mark.at));
    placed.listed.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Returns the marks whose names fit above charts of this width, in one row or in two.
fn place_marks(marks: &[LoadMark], span: Time, width: f64, has_second_row: bool) -> Vec<PlacedMark> {
    let name_width = |mark: &LoadMark| NAME_FONT.width(&t(&mark.name)) + NAME_PADDING;
    let name_length = |mark: &LoadMark| Time((span.0 as f64 * name_width(mark) / width.max(1.0)) as u64);

    // Only the first mark of a group can get a name.
    let mut groups: Vec<Vec<LoadMark>> = Vec::new();
    for mark in marks {
        match groups.last_mut() {
            Some(group) if mark.gives_way_to(&group[0], name_length(&group[0])) => group.push(mark.clone()),
            _ => groups.push(vec![mark.clone()]),
        }
    }

    let measure = |mark: &LoadMark| (percent(mark.at, span) * width / 100.0, name_width(mark));
    let names: Vec<_> = groups.iter().map(|group| measure(&group[0])).collect();
    let rooms = place_names(&names, width + NAME_OVERHANG);

    let left_over = names.iter().zip(&rooms).filter(|(_, room)| has_second_row && room.is_none());
    let mut lower_rooms =
        place_names(&Vec::from_iter(left_over.map(|(name, _)| *name)), width + NAME_OVERHANG).into_iter();

    let mut placed = Vec::new();
    let mut listed = Vec::new();
    for (group, room) in groups.iter().zip(rooms) {
        listed.extend_from_slice(group);
        let is_in_second_row = room.is_none();
        if let Some(room) = room.or_else(|| lower_rooms.next().flatten()) {
            let listed = std::mem::take(&mut listed);
            placed.push(PlacedMark { mark: group[0].clone(), listed, left: room.start, is_in_second_row });
        }
    }
    placed
}

fn go_to(page: Page, time: Time) {
    page.hide_poster();
    page.pause();
    page.seek(time);
}

//! The size of the space-time diagram, and the part of the run that it shows.

use raft_core::Time;
use std::cell::Cell;

use super::zoom::Zoom;
use crate::drawing::geometry::scrub;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::playback::Playback;

#[derive(Default)]
pub(super) struct DiagramState {
    /// The width and the height; 0 while it is hidden.
    pub size: Cell<(f64, f64)>,
    /// The number of lines that fit. Each resize notifies its subscribers, even if the number stays the same.
    pub max_lines: RwSignal<usize>,
    /// The index of the first client with a line. Only [`choose_lines`] sets it, and each later [`Frame`] starts there.
    pub first_client: Cell<usize>,
    /// A bit for each path of [`Drawing::tinted`], which [`paint`] sets if its element is not empty.
    pub filled_paths: Cell<u64>,
    /// The moment of the last drawing.
    pub drawn_at: Cell<Time>,
    /// The visible part of the run, once the reader has zoomed or scrolled.
    pub chosen_zoom: Cell<Option<Zoom>>,
}

impl DiagramState {
    /// Returns the visible part of the run.
    pub fn zoom(&self, playback: &Playback) -> Zoom {
        let (width, _) = self.size.get();
        self.chosen_zoom.get().unwrap_or_else(|| Zoom::initial(playback.world(), width))
    }
}

/// Zooms around a time, or around the current moment. Positive steps zoom out.
pub fn zoom(page: Page, steps: i64, anchor: Option<Time>) {
    change_zoom(page, &|zoom, now, span| zoom.by(steps, anchor.unwrap_or(now), now, span));
}

/// Scrolls by a share of the window in thousandths.
pub fn turn(page: Page, thousandths: i64) {
    change_zoom(page, &|zoom, now, span| zoom.scrolled(thousandths, now, span));
}

/// Replaces the zoom. `change` also gets the present time and the length of the run.
fn change_zoom(page: Page, change: &dyn Fn(Zoom, Time, Time) -> Zoom) {
    let state = page.state::<DiagramState>();
    let zoom = page.read(|playback| change(state.zoom(playback), playback.now(), scrub::span(playback.end())));
    state.chosen_zoom.set(Some(zoom));
    page.refresh();
}

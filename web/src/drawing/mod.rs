//! The data behind the page's pictures, and the code that paints them.
//!
//! The picture of the cluster is the data of the crate `raft-sim-picture`: a `screen` asks for it in each frame, and a
//! `canvas` writes its differences to the elements. [`ClusterState`] is what components follow with signals.

mod cluster;
pub mod links;
pub mod emphasis;
pub mod partition;
pub mod text;
pub mod history;
pub mod load_charts;
pub mod load_marks;
pub mod hidden_setup;
pub mod spacetime;
pub mod geometry;
#[cfg(target_arch = "wasm32")]
pub(crate) mod painter;
#[cfg(target_arch = "wasm32")]
pub(crate) mod canvas;
#[cfg(target_arch = "wasm32")]
pub(crate) mod screen;
#[cfg(target_arch = "wasm32")]
pub(crate) mod still;
#[cfg(not(target_arch = "wasm32"))]
mod without_elements;

use raft_core::Term;

pub use cluster::{ClusterState, ServerState, VotingRole};
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use without_elements::{Painter, Screen};
#[cfg(target_arch = "wasm32")]
pub(crate) use {painter::Painter, screen::Screen};

/// Returns a text of the picture in the reader's language. A picture takes the names from its own run.
pub(crate) fn translated(text: raft_sim_scenario::text::Text) -> String {
    crate::text::language::in_language(text)
}

/// Returns the size at which a diagram is drawn in a box. In a large one, it is drawn smaller and then enlarged, so
/// that its words grow with it.
pub fn diagram_size((width, height): (f64, f64)) -> (f64, f64) {
    const ROOMY_WIDTH: f64 = 680.0;
    const ROOMY_HEIGHT: f64 = 380.0;

    let scale = (width / ROOMY_WIDTH).min(height / ROOMY_HEIGHT).max(1.0);
    (width / scale, height / scale)
}

/// Returns the number of the style for a term's colour. The colours repeat, and the number of the term
/// distinguishes terms of the same colour.
pub fn tint(term: Term) -> u64 {
    raft_sim_picture::marks::hue(term).into()
}

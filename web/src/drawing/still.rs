//! A picture that is only to look at.

use leptos::prelude::*;
use leptos::{html, svg};
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::{path, tenths};
use raft_sim_picture::marks::Mark;
use raft_sim_scenario::text::Text;

use super::canvas::{Access, Canvas};
use crate::dom::resize::watch_size;
use crate::signal::react;

/// Draws a picture in its own size, and again when a signal in `picture` changes. A stylesheet can make it smaller.
///
/// Give the view of the picture [`translated`](super::translated) as its `translate`.
#[component]
pub fn StillPicture(
    /// Returns the picture.
    picture: Box<dyn Fn() -> Picture + Send + Sync>,
    /// Its name for screen readers, in the reader's language; without one, they skip it.
    #[prop(optional)]
    label: Option<String>,
) -> impl IntoView {
    let picture = Memo::new(move |_| picture());
    let size = move || picture.with(|picture| (picture.seating.width, picture.seating.height));
    let group = NodeRef::<svg::G>::new();
    paint_into(group, Box::new(move || picture.with(|picture| picture.marks.clone())));

    view! {
        <svg
            class="still-picture"
            role=label.as_ref().map(|_| "img")
            aria-hidden=label.is_none().then_some("true")
            aria-label=label.clone()
            width=move || tenths(size().0)
            height=move || tenths(size().1)
            viewBox=move || path(&[("0 0 ", size().0), (" ", size().1)], "")
        >
            <g node_ref=group />
        </svg>
    }
}

/// Draws a picture that is as wide as the box around it.
#[component]
pub fn WidePicture(
    /// Returns the picture for a width.
    picture: Box<dyn Fn(f64) -> Picture + Send + Sync>,
    /// Returns the sentences that screen readers say in its place.
    sentences: Box<dyn Fn() -> Vec<Text> + Send + Sync>,
) -> impl IntoView {
    let label = Memo::new(move |_| sentences().into_iter().map(super::translated).collect::<Vec<_>>().join("; "));
    let container = NodeRef::<html::Div>::new();
    let width = RwSignal::new(0.0);
    container.on_load(move |container| watch_size(&container, move |new_width, _| _ = width.try_set(new_width)));

    view! {
        <div class="wide-picture" role="img" aria-label=move || label.get() node_ref=container>
            <StillPicture picture=Box::new(move || picture(width.get())) />
        </div>
    }
}

/// Draws a sample of the picture's signs.
#[component]
pub fn SampleSign(marks: Vec<Mark>) -> impl IntoView {
    let group = NodeRef::<svg::G>::new();
    paint_into(group, Box::new(move || marks.clone()));
    view! {
        <svg class="sample-sign" aria-hidden="true" viewBox="-28 -16 56 32">
            <g node_ref=group />
        </svg>
    }
}

/// Paints marks into a group once it exists, and again when a signal in `marks` changes.
fn paint_into(group: NodeRef<svg::G>, marks: Box<dyn Fn() -> Vec<Mark>>) {
    let mut canvas = None;
    let mut before = Vec::new();
    react(move || {
        let Some(group) = group.get() else { return };
        let marks = marks();
        canvas.get_or_insert_with(|| Canvas::new(group.into(), Access::Nothing)).paint(&marks, &before);
        before = marks;
    });
}

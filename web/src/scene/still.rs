//! A picture that is only to look at.

use leptos::prelude::*;
use leptos::svg;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::{path, tenths};
use raft_sim_picture::marks::Mark;

use super::canvas::{Access, Canvas};
use crate::dom::element::react;
use crate::dom::signal::Memo;

/// Draws a picture in its own size, and again when a signal in `picture` changes. A stylesheet can make it smaller.
///
/// Give the view of the picture [`translated`](super::translated) as its `translate`.
#[component]
pub fn StillPicture(
    /// Returns the picture.
    picture: Box<dyn Fn() -> Picture>,
    /// Its name for screen readers, in the reader's language; without one, they skip it.
    #[prop(optional)]
    label: Option<String>,
) -> impl IntoView {
    let picture = Memo::new(picture);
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

fn paint_into(group: NodeRef<svg::G>, marks: Box<dyn Fn() -> Vec<Mark>>) {
    let (mut canvas, mut before) = (None, Vec::new());
    react(Box::new(move || {
        let Some(group) = group.get() else { return };
        let marks = marks();
        canvas.get_or_insert_with(|| Canvas::new(group.into(), Access::Nothing)).paint(&marks, &before);
        before = marks;
    }));
}

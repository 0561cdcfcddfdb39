//! The components that add and remove parts of a view: [`When`], [`Anew`], [`Each`] and [`Repeat`].
//!
//! They stand in for three means of Leptos, each for a reason:
//!
//! - `<Show>` drops the effects of a nested `<Show>` one task after their signals, so such an effect can still run, and
//!   panic. Here, a part ends at once and as a whole.
//! - `<For>` needs keys, and it moves all rows if two are added before them. A moved row loses the focus.
//! - A closure that returns elements keeps the old ones and gives them new attributes. A field would keep its focus and
//!   its scroll position for another thing.
//!
//! Each component boxes its arguments for a function that is not generic, so the download has that code only once.

use std::any::Any;

use leptos::prelude::*;

use super::rows::{Item, Row, Rows};
use crate::signal::{react, sealed};

/// Shows its children while a condition holds, and otherwise the fallback.
#[component]
pub fn When(
    holds: impl Fn() -> bool + Send + Sync + 'static,
    #[prop(optional, into)] fallback: Option<ViewFn>,
    children: ChildrenFn,
) -> impl IntoView {
    when(Box::new(holds), children, fallback)
}

fn when(holds: Box<dyn Fn() -> bool + Send + Sync>, children: ChildrenFn, fallback: Option<ViewFn>) -> Rows {
    let holds = Memo::new(move |_| holds());
    anew(Box::new(move || if holds.get() { Some(children()) } else { fallback.as_ref().map(ViewFn::run) }))
}

/// Builds a view from nothing whenever a signal that `view` has read changes. The body of a component subscribes to
/// nothing, so `view` itself must read the signals.
#[component]
pub fn Anew<V: IntoView + 'static>(view: impl Fn() -> V + 'static) -> impl IntoView {
    anew(Box::new(move || Some(view().into_any())))
}

fn anew(view: Box<dyn Fn() -> Option<AnyView>>) -> Rows {
    let rows = Rows::new();
    let outer = Owner::current().unwrap_or_default();

    react(move || {
        // The old view ends before the new one is built.
        drop(rows.take());
        let row = Row::new(&outer, Box::new(()), &|_| view());
        rows.show(row.into_iter().collect());
    });
    rows
}

/// Shows a view for each item, and keeps it as long as an equal item is in the list.
///
/// The list has no keys, because the number of an event or a message means something else in another run. A view builds
/// its fixed parts from its item alone, and reads everything else in closures.
#[component]
pub fn Each<T: Clone + PartialEq + 'static, V: IntoView + 'static>(
    items: impl Fn() -> Vec<T> + 'static,
    children: impl Fn(T) -> V + 'static,
) -> impl IntoView {
    let items = move || items().into_iter().map(|item| Box::new(item) as Box<dyn Item>).collect();
    let view = move |item: &dyn Any| {
        let item = item.downcast_ref::<T>()?.clone();
        Some(sealed(|| children(item)).into_any())
    };
    each(Box::new(items), Box::new(view))
}

/// Shows a view for each position up to a number. The views stay, and follow what is at their position.
#[component]
pub fn Repeat<V: IntoView + 'static>(
    count: impl Fn() -> usize + Send + Sync + 'static,
    children: impl Fn(usize) -> V + 'static,
) -> impl IntoView {
    repeat(Box::new(count), Box::new(move |index| children(index).into_any()))
}

fn repeat(count: Box<dyn Fn() -> usize + Send + Sync>, view: Box<dyn Fn(usize) -> AnyView>) -> Rows {
    let count = Memo::new(move |_| count());
    let indexes = move || (0..count.get()).map(|index| Box::new(index) as Box<dyn Item>).collect();
    each(Box::new(indexes), Box::new(move |index| index.downcast_ref().copied().map(&view)))
}

/// Builds the view of a boxed item; `None` if the item has another type.
type ItemView = dyn Fn(&dyn Any) -> Option<AnyView>;

fn each(items: Box<dyn Fn() -> Vec<Box<dyn Item>>>, view: Box<ItemView>) -> Rows {
    let rows = Rows::new();
    let outer = Owner::current().unwrap_or_default();

    react(move || {
        let items = items();
        let mut old_rows = rows.take();

        let mut new_rows = Vec::new();
        for item in items {
            let row = match old_rows.iter().position(|row| row.shows(&*item)) {
                Some(index) => Some(old_rows.remove(index)),
                // A signal in a row must not build the whole list again.
                None => untrack(|| Row::new(&outer, item, &*view)),
            };
            new_rows.extend(row);
        }

        // Dropping the rows that are left removes their nodes.
        drop(old_rows);
        rows.show(new_rows);
    });
    rows
}

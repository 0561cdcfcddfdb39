//! A place in a view whose rows come and go. The components of [`super::flow`] fill it.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use leptos::attr::Attribute;
use leptos::attr::any_attribute::AnyAttribute;
use leptos::prelude::*;
use leptos::tachys::hydration::Cursor;
use leptos::tachys::view::any_view::AnyViewState;
use leptos::tachys::view::{Mountable, Position, PositionState};
use leptos::web_sys::{Comment, Element, Node};

/// The thing that a row shows. All lists share one function, whatever the type of their items.
pub trait Item: Any {
    /// Returns true if the other one has the same type and value.
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: PartialEq + 'static> Item for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

/// The nodes of a view, with the owner of its signals.
pub struct Row {
    item: Box<dyn Item>,
    owner: Owner,
    nodes: AnyViewState,
    /// Its position among the rows, once it is shown.
    position: Option<usize>,
}

impl Row {
    /// Builds the view for an item, if it has one.
    pub fn new(outer: &Owner, item: Box<dyn Item>, view: &dyn Fn(&dyn Any) -> Option<AnyView>) -> Option<Row> {
        let owner = outer.with(Owner::new);
        let nodes = owner.with(|| view(&*item).map(Render::build))?;
        Some(Row { item, owner, nodes, position: None })
    }

    /// Returns true if it shows an equal item.
    pub fn shows(&self, item: &dyn Item) -> bool {
        Item::equals(&*self.item, item)
    }
}

impl Drop for Row {
    /// The signals are dropped after the nodes, because their removal can cause an event.
    fn drop(&mut self) {
        self.nodes.unmount();
        self.owner.cleanup();
    }
}

/// The place, as a part of a view.
#[derive(Clone, Copy)]
pub struct Rows(StoredValue<ShownRows, LocalStorage>);

/// The rows, and the invisible node after them.
#[derive(Clone)]
pub struct ShownRows(Rc<RefCell<Vec<Row>>>, Comment);

impl Rows {
    /// Creates an empty place that belongs to the current owner.
    pub fn new() -> Rows {
        Rows(StoredValue::new_local(ShownRows(Rc::default(), document().create_comment(""))))
    }

    /// Returns the rows. Their nodes stay until they are dropped.
    pub fn take(self) -> Vec<Row> {
        self.0.with_value(|shown| shown.0.take())
    }

    /// Shows rows. Only those at a wrong position are moved, because a moved element loses the focus.
    pub fn show(self, mut rows: Vec<Row>) {
        let ShownRows(shown, end) = self.0.get_value();
        let (mut next, mut stayed): (&dyn Mountable, usize) = (&end, usize::MAX);
        for (position, row) in rows.iter_mut().enumerate().rev() {
            match row.position.replace(position) {
                Some(before) if before < stayed => stayed = before,
                _ => _ = next.insert_before_this(&mut row.nodes),
            }
            next = &row.nodes;
        }
        shown.replace(rows);
    }
}

impl Mountable for ShownRows {
    fn unmount(&mut self) {
        self.0.borrow_mut().iter_mut().for_each(|row| row.nodes.unmount());
        self.1.unmount();
    }

    fn mount(&mut self, parent: &Element, before: Option<&Node>) {
        self.0.borrow_mut().iter_mut().for_each(|row| row.nodes.mount(parent, before));
        self.1.mount(parent, before);
    }

    fn insert_before_this(&self, child: &mut dyn Mountable) -> bool {
        self.0.borrow().iter().any(|row| row.nodes.insert_before_this(child)) || self.1.insert_before_this(child)
    }

    fn elements(&self) -> Vec<Element> {
        self.0.borrow().iter().flat_map(|row| row.nodes.elements()).collect()
    }
}

impl Render for Rows {
    type State = ShownRows;

    fn build(self) -> ShownRows {
        self.0.get_value()
    }

    fn rebuild(self, state: &mut ShownRows) {
        let mut old = std::mem::replace(state, self.build());
        old.insert_before_this(state);
        old.unmount();
    }
}

impl AddAnyAttr for Rows {
    type Output<A: Attribute> = Rows;

    fn add_any_attr<A: Attribute>(self, _: A) -> Rows {
        self
    }
}

/// Leptos requires this of every view. The page renders only in the browser.
impl RenderHtml for Rows {
    type AsyncOutput = Rows;
    type Owned = Rows;
    const MIN_LENGTH: usize = 0;

    fn dry_resolve(&mut self) {}

    async fn resolve(self) -> Rows {
        self
    }

    fn to_html_with_buf(self, _: &mut String, _: &mut Position, _: bool, _: bool, _: Vec<AnyAttribute>) {}

    fn hydrate<const FROM_SERVER: bool>(self, _: &Cursor, _: &PositionState) -> ShownRows {
        self.build()
    }

    fn into_owned(self) -> Rows {
        self
    }
}

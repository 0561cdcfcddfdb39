//! A part of a view whose content comes and goes. The components of [`super::flow`] fill it.
//!
//! A *row* is the built view of one item. The rows have no element around them: they are siblings before an empty
//! comment node, which keeps their position in the document.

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

/// A handle to the rows, which is also their view.
#[derive(Clone, Copy)]
pub struct Rows(StoredValue<ShownRows, LocalStorage>);

/// The rows, and the invisible node after them.
#[derive(Clone)]
pub struct ShownRows {
    rows: Rc<RefCell<Vec<Row>>>,
    end: Comment,
}

impl Rows {
    /// Creates an empty list that belongs to the current owner.
    pub fn new() -> Rows {
        Rows(StoredValue::new_local(ShownRows { rows: Rc::default(), end: document().create_comment("") }))
    }

    /// Takes the rows out. Their nodes stay in the document until they are dropped.
    pub fn take(self) -> Vec<Row> {
        self.0.with_value(|shown| shown.rows.take())
    }

    /// Shows rows. Only those at a wrong position are moved, because a moved element loses the focus.
    /// Call [`Rows::take`] first, and pass those of its rows that remain, together with the new ones.
    pub fn show(self, mut rows: Vec<Row>) {
        let shown = self.0.get_value();

        // Go from the last row to the first. A row can stay if it was already before all rows that have stayed so far.
        // Any other row, new or old, is inserted before its successor.
        let mut successor: &dyn Mountable = &shown.end;
        let mut first_unmoved = usize::MAX;
        for (position, row) in rows.iter_mut().enumerate().rev() {
            match row.position {
                Some(old_position) if old_position < first_unmoved => first_unmoved = old_position,
                _ => _ = successor.insert_before_this(&mut row.nodes),
            }
            row.position = Some(position);
            successor = &row.nodes;
        }

        shown.rows.replace(rows);
    }
}

impl Mountable for ShownRows {
    fn unmount(&mut self) {
        for row in self.rows.borrow_mut().iter_mut() {
            row.nodes.unmount();
        }
        self.end.unmount();
    }

    fn mount(&mut self, parent: &Element, before: Option<&Node>) {
        for row in self.rows.borrow_mut().iter_mut() {
            row.nodes.mount(parent, before);
        }
        self.end.mount(parent, before);
    }

    fn insert_before_this(&self, child: &mut dyn Mountable) -> bool {
        for row in self.rows.borrow().iter() {
            if row.nodes.insert_before_this(child) {
                return true;
            }
        }
        self.end.insert_before_this(child)
    }

    fn elements(&self) -> Vec<Element> {
        self.rows.borrow().iter().flat_map(|row| row.nodes.elements()).collect()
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

//! The border between Leptos components and the elements of [`super::element`]: each can contain the other.

use leptos::attr::Attribute;
use leptos::attr::any_attribute::AnyAttribute;
use leptos::prelude::*;
use leptos::tachys::hydration::Cursor;
use leptos::tachys::view::{Mountable, Position, PositionState};
use leptos::web_sys::Element;

use super::element::{El, html, keep};

impl El {
    /// Builds a view with one root element, which lives as long as the current owner.
    pub fn of(view: impl IntoView + 'static) -> El {
        let (mut state, parent) = (view.build(), html("div"));
        state.mount(parent.node(), None);
        keep::<Box<dyn std::any::Any>>(Box::new(state));
        El(parent.node().first_element_child().expect("the view has a root element"))
    }

    /// Returns the element as a part of a view.
    pub fn view(self) -> BuiltElement {
        BuiltElement(StoredValue::new_local(self.0))
    }
}

/// An element that exists already, as a part of a view.
#[derive(Clone, Copy)]
pub struct BuiltElement(StoredValue<Element, LocalStorage>);

impl Render for BuiltElement {
    type State = Element;

    fn build(self) -> Element {
        self.0.get_value()
    }

    fn rebuild(self, state: &mut Element) {
        let new = self.build();
        let _ = state.replace_with_with_node_1(&new);
        *state = new;
    }
}

impl AddAnyAttr for BuiltElement {
    type Output<A: Attribute> = BuiltElement;

    fn add_any_attr<A: Attribute>(self, _: A) -> BuiltElement {
        self
    }
}

/// Leptos requires this of every view. The page renders only in the browser.
impl RenderHtml for BuiltElement {
    type AsyncOutput = BuiltElement;
    type Owned = BuiltElement;
    const MIN_LENGTH: usize = 0;

    fn dry_resolve(&mut self) {}

    async fn resolve(self) -> BuiltElement {
        self
    }

    fn to_html_with_buf(self, _: &mut String, _: &mut Position, _: bool, _: bool, _: Vec<AnyAttribute>) {}

    fn hydrate<const FROM_SERVER: bool>(self, _: &Cursor, _: &PositionState) -> Element {
        self.build()
    }

    fn into_owned(self) -> BuiltElement {
        self
    }
}

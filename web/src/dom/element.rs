//! Elements: DOM nodes with Leptos signals.
//!
//! All elements have one type, and closures are boxed, so an attribute costs only one call.
//!
//! ```ignore
//! html("button").class("primary").say(move || label.get()).on("click", move |_| page.play())
//! ```

use std::any::Any;

use leptos::prelude::*;
use leptos::wasm_bindgen::prelude::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{self, Element, Event};

use super::browser;
use super::signal::{Memo, RwSignal, sealed, unsealed};

use crate::text::language::{Say, is_read};

/// An element with its children.
#[derive(Clone)]
pub struct El(pub(super) Element);

const SVG: &str = "http://www.w3.org/2000/svg";

/// Creates an HTML element.
pub fn html(tag: &'static str) -> El {
    El(browser::document().create_element(tag).expect("the name of an element"))
}

/// Creates an SVG element.
pub fn svg(tag: &'static str) -> El {
    El(browser::document().create_element_ns(Some(SVG), tag).expect("the name of an element"))
}

/// Creates an SVG path.
pub fn path(class: &str, d: &str) -> El {
    svg("path").class(class).attr("d", d)
}

/// Calls a function for each event of the window while the current owner exists.
pub fn on_window(event: &'static str, act: impl FnMut(Event) + 'static) {
    listen(&browser::window(), event, Box::new(act));
}

impl El {
    /// Sets the classes.
    pub fn class(self, names: &str) -> El {
        self.attr("class", names)
    }

    /// Sets an attribute to a constant.
    pub fn attr(self, name: &'static str, value: impl Say) -> El {
        browser::set(&self.0, name, &in_attribute(name, value));
        self
    }

    /// Sets an attribute that depends on signals; `None` removes it.
    pub fn bind<T: Say>(self, name: &'static str, value: impl Fn() -> Option<T> + 'static) -> El {
        bind(self.0.clone(), name, Box::new(move || value().map(|value| in_attribute(name, value))));
        self
    }

    /// Sets an attribute that depends on signals and always exists.
    pub fn follow<T: Say>(self, name: &'static str, value: impl Fn() -> T + 'static) -> El {
        self.bind(name, move || Some(value()))
    }

    /// Sets an attribute without a value, such as `hidden`, depending on signals.
    pub fn flag(self, name: &'static str, on: impl Fn() -> bool + 'static) -> El {
        self.bind(name, move || on().then(String::new))
    }

    /// Sets an attribute to `true` or `false`, such as `aria-pressed`, depending on signals.
    pub fn truth(self, name: &'static str, on: impl Fn() -> bool + 'static) -> El {
        self.bind(name, move || Some(String::from(if on() { "true" } else { "false" })))
    }

    /// Sets a property of the node, such as `value`, depending on signals.
    pub fn prop(self, name: &'static str, value: impl Fn() -> JsValue + 'static) -> El {
        let element = self.0.clone();
        react(Box::new(move || {
            let _ = js_sys::Reflect::set(&element, &JsValue::from_str(name), &value());
        }));
        self
    }

    /// Sets a custom CSS property, depending on signals.
    pub fn style(self, name: &'static str, value: impl Fn() -> String + 'static) -> El {
        style(self.0.clone(), name, Box::new(value));
        self
    }

    /// Sets a constant text.
    pub fn text(self, text: impl Say) -> El {
        self.add(browser::document().create_text_node(&text.said()).as_ref());
        self
    }

    /// Sets a constant text that has code between backticks.
    pub fn prose(self, text: impl Say) -> El {
        let said = text.said();
        said.split('`').enumerate().fold(self, |whole, (place, part)| match place % 2 {
            0 => whole.verbatim(part),
            _ => whole.child(html("code").verbatim(part)),
        })
    }

    /// Sets a text that is not translated: names, code, text of a user.
    pub fn verbatim(self, text: &str) -> El {
        self.add(browser::document().create_text_node(text).as_ref());
        self
    }

    /// Sets a text that depends on signals.
    pub fn say<T: Say>(self, text: impl Fn() -> T + 'static) -> El {
        say(&self.0, Box::new(move || text().said()));
        self
    }

    /// Adds a child.
    pub fn child(self, child: El) -> El {
        self.add(child.0.as_ref());
        self
    }

    /// Adds a child if there is one.
    pub fn maybe(self, child: Option<El>) -> El {
        self.children(child)
    }

    /// Adds children.
    pub fn children(self, children: impl IntoIterator<Item = El>) -> El {
        for child in children {
            self.add(child.0.as_ref());
        }
        self
    }

    /// Adds an element that is built again when a signal in `view` changes.
    pub fn slot(self, view: impl Fn() -> Option<El> + 'static) -> El {
        slot(&self.0, Box::new(view));
        self
    }

    /// Adds an element that exists while a condition holds.
    pub fn when(self, holds: impl Fn() -> bool + 'static, view: impl Fn() -> El + 'static) -> El {
        let holds = Memo::new(holds);
        self.slot(move || holds.get().then(&view))
    }

    /// Adds an element for each item, and keeps it as long as an equal item is in the list.
    ///
    /// A list has no keys, because the number of an event or a message means something else in another run. `view`
    /// builds the fixed parts of an element from its item alone, and reads everything else in effects.
    pub fn each<T: PartialEq + 'static>(
        self,
        items: impl Fn() -> Vec<T> + 'static,
        view: impl Fn(&T) -> El + 'static,
    ) -> El {
        let items = move || items().into_iter().map(|item| Box::new(item) as Box<dyn Item>).collect();
        let view = move |item: &dyn Any| sealed(|| view(item.downcast_ref().expect("a list has items of one type")));
        each(&self.0, Box::new(items), Box::new(view));
        self
    }

    /// Adds an element for each position up to a number. The elements stay, and follow what is at their position.
    pub fn repeat(self, count: impl Fn() -> usize + 'static, view: impl Fn(usize) -> El + 'static) -> El {
        repeat(self, Memo::new(count), Box::new(view))
    }

    /// Calls a function for each event of this kind.
    pub fn on(self, event: &'static str, act: impl FnMut(Event) + 'static) -> El {
        listen(&self.0, event, Box::new(act));
        self
    }

    /// Calls a function for events of these kinds, once the whole page is loaded.
    pub fn on_later(self, events: &[&'static str], act: impl Fn(&Event) + Copy + 'static) -> El {
        events.iter().fold(self, |element, name| {
            element.on(name, move |event| {
                if browser::whole() {
                    act(&event);
                }
            })
        })
    }

    /// Keeps the text of a field equal to a signal.
    pub fn edits(self, text: RwSignal<String>) -> El {
        self.prop("value", move || text.get().into()).on("input", move |event| text.set(event_target_value(&event)))
    }

    /// Calls a function with the value of a field after each event of this kind, if the value is a whole number.
    pub fn on_number(self, event: &'static str, act: impl Fn(u64) + 'static) -> El {
        self.on(event, move |event| event_target_value(&event).trim().parse().into_iter().for_each(&act))
    }

    /// Calls a function for each click.
    pub fn click(self, mut act: impl FnMut() + 'static) -> El {
        self.on("click", move |_| act())
    }

    /// Calls a function when Enter is pressed.
    pub fn on_enter(self, mut act: impl FnMut() + 'static) -> El {
        self.on("keydown", move |event| {
            if browser::key(&event) == "Enter" {
                event.prevent_default();
                act();
            }
        })
    }

    /// Returns the node.
    pub fn node(&self) -> &Element {
        &self.0
    }

    /// Returns the node with its specific type.
    pub fn as_node<T: JsCast>(&self) -> T {
        self.0.clone().unchecked_into()
    }

    fn add(&self, node: &web_sys::Node) {
        let _ = self.0.append_child(node);
    }
}

/// Returns the value of an attribute, translated if people read it.
pub fn in_attribute(name: &str, value: impl Say) -> String {
    if is_read(name) { value.said() } else { value.english() }
}

/// Runs a function now, and again whenever a signal that it has read changes, while its owner exists.
pub fn react(mut run: Box<dyn FnMut()>) {
    keep(RenderEffect::new(move |_| unsealed(&mut run)));
}

/// Keeps a value as long as the current owner.
pub(super) fn keep<T: 'static>(what: T) {
    StoredValue::new_local(what);
}

fn bind(element: Element, name: &'static str, value: Box<dyn Fn() -> Option<String>>) {
    let mut before: Option<Option<String>> = None;
    react(Box::new(move || {
        let value = value();
        if before.as_ref() != Some(&value) {
            browser::set_or_remove(&element, name, value.as_deref());
            before = Some(value);
        }
    }));
}

fn style(element: Element, name: &'static str, value: Box<dyn Fn() -> String>) {
    let style = element.unchecked_into::<web_sys::HtmlElement>().style();
    react(Box::new(move || {
        let _ = style.set_property(name, &value());
    }));
}

fn say(element: &Element, text: Box<dyn Fn() -> String>) {
    let node = browser::document().create_text_node("");
    let _ = element.append_child(&node);
    let mut before = String::new();
    react(Box::new(move || {
        let text = text();
        if text != before {
            node.set_data(&text);
            before = text;
        }
    }));
}

/// Creates an invisible node that marks a position among its siblings.
fn marker(parent: &Element) -> web_sys::Comment {
    let marker = browser::document().create_comment("");
    let _ = parent.append_child(&marker);
    marker
}

fn insert(element: &Element, before: &web_sys::Node) {
    if let Some(parent) = before.parent_node() {
        let _ = parent.insert_before(element, Some(before));
    }
}

fn slot(parent: &Element, view: Box<dyn Fn() -> Option<El>>) {
    let place = marker(parent);
    let outer = Owner::current().unwrap_or_default();
    let mut shown: Option<(Owner, El)> = None;
    react(Box::new(move || {
        // The data of the old element is dropped after the element, because its removal can cause an event.
        if let Some((owner, El(old))) = shown.take() {
            old.remove();
            owner.cleanup();
        }
        let owner = outer.with(Owner::new);
        shown = owner.with(&view).map(|new| {
            insert(&new.0, &place);
            (owner, new)
        });
    }));
}

/// An item of a list. All lists share one function, whatever the type of their items.
trait Item: Any {
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: PartialEq + 'static> Item for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

type Items = Vec<Box<dyn Item>>;

type ItemView = dyn Fn(&dyn Any) -> El;

fn repeat(parent: El, count: Memo<usize>, view: Box<dyn Fn(usize) -> El>) -> El {
    parent.each(move || (0..count.get()).collect(), move |n| unsealed(|| view(*n)))
}

fn each(parent: &Element, items: Box<dyn Fn() -> Items>, view: Box<ItemView>) {
    let place = marker(parent);
    let outer = Owner::current().unwrap_or_default();
    let mut shown: Vec<(Box<dyn Item>, Owner, El)> = Vec::new();
    react(Box::new(move || {
        let items = items();
        if shown.len() == items.len() && shown.iter().zip(&items).all(|((known, ..), item)| known.equals(&**item)) {
            return;
        }
        let mut old = core::mem::take(&mut shown);
        for item in items {
            let kept = old.iter().position(|(known, ..)| known.equals(&*item)).map(|at| old.remove(at));
            // A signal in an element must not build the whole list again.
            shown.push(kept.unwrap_or_else(|| {
                let owner = outer.with(Owner::new);
                let element = owner.with(|| untrack(|| view(&*item)));
                (item, owner, element)
            }));
        }
        for (_, owner, El(element)) in old {
            element.remove();
            owner.cleanup();
        }
        // Only elements at a wrong position are moved, because a moved element loses the focus.
        let mut next: web_sys::Node = place.clone().into();
        for (.., El(element)) in shown.iter().rev() {
            if element.next_sibling().as_ref() != Some(&next) {
                insert(element, &next);
            }
            next = element.clone().into();
        }
    }));
}

fn listen(target: &web_sys::EventTarget, event: &'static str, mut act: Box<dyn FnMut(Event)>) {
    // The function does not subscribe to the signals that it reads.
    let act: Closure<dyn FnMut(Event)> = Closure::new(move |event| untrack(|| act(event)));
    let _ = target.add_event_listener_with_callback(event, act.as_ref().unchecked_ref());
    keep(Listener { target: target.clone(), event, act });
}

/// A listener that ends with its owner. Some events, such as `close`, still arrive after their element was removed.
struct Listener {
    target: web_sys::EventTarget,
    event: &'static str,
    act: Closure<dyn FnMut(Event)>,
}

impl Drop for Listener {
    fn drop(&mut self) {
        let _ = self.target.remove_event_listener_with_callback(self.event, self.act.as_ref().unchecked_ref());
    }
}

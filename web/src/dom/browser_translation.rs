//! Keeps texts up to date in a page that the browser translates.
//!
//! Chrome replaces each text node by a `<font>` element, while Leptos goes on writing to the node that it created. So
//! the replaced nodes of an element wait in a *store* outside the document, each in a *slot* that stands for its
//! `<font>`. Any change in the store puts them back, and the browser translates the new content.

use js_sys::{Array, WeakMap};
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::{Element, MutationObserver, MutationObserverInit, Node};

use super::{browser, js};

/// The text nodes that one element has lost, and the `<font>` elements that it has gained for them.
struct Replacement {
    parent: Node,
    texts: Vec<Node>,
    fonts: Vec<Node>,
}

/// Starts to watch for translated texts below an element.
pub fn follow(root: &Element) {
    // Maps each store to the array of its `<font>` elements, for as long as a view holds one of its nodes.
    let fonts_of_store = WeakMap::new();

    if let Some(store_observer) = store_observer(fonts_of_store.clone())
        && let Some(page_observer) = page_observer(fonts_of_store, store_observer)
    {
        let _ = page_observer.observe_with_options(root, &all_children());
    }
}

/// Creates the observer that puts the nodes of a store back into the page when one of them changes.
fn store_observer(fonts_of_store: WeakMap) -> Option<MutationObserver> {
    observer(move |records| {
        for record in records {
            let changed: Node = js::get(&record, "target").unchecked_into();
            restore(&changed.get_root_node(), &fonts_of_store);
        }
    })
}

/// Creates the observer that moves replaced text nodes into stores, and lets `store_observer` watch these.
fn page_observer(fonts_of_store: WeakMap, store_observer: MutationObserver) -> Option<MutationObserver> {
    observer(move |records| {
        // Only a translation adds `<font>` elements, so an untranslated page skips the records.
        if browser::find("font").is_none() {
            return;
        }

        for replacement in replacements(records) {
            let Some(store) = create_store(&replacement) else { continue };
            fonts_of_store.set(&store, &replacement.fonts.iter().collect::<Array>());

            let options = all_children();
            options.set_character_data(true);
            let _ = store_observer.observe_with_options(&store, &options);
        }
    })
}

fn observer(callback: impl FnMut(Array) + 'static) -> Option<MutationObserver> {
    MutationObserver::new(Closure::<dyn FnMut(Array)>::new(callback).into_js_value().unchecked_ref()).ok()
}

fn all_children() -> MutationObserverInit {
    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_subtree(true);
    options
}

/// Returns the elements that have lost text nodes and gained translations, in one record or in several.
fn replacements(records: Array) -> Vec<Replacement> {
    let mut replacements: Vec<Replacement> = Vec::new();
    for record in records {
        let nodes = |list| Array::from(&js::get(&record, list)).into_iter().map(JsCast::unchecked_into::<Node>);
        let is_lost_text = |node: &Node| node.node_type() == Node::TEXT_NODE && node.parent_node().is_none();
        let texts: Vec<Node> = nodes("removedNodes").filter(is_lost_text).collect();
        let fonts: Vec<Node> = nodes("addedNodes").filter(|node| node.node_name() == "FONT").collect();
        if texts.is_empty() && fonts.is_empty() {
            continue;
        }

        let parent: Node = js::get(&record, "target").unchecked_into();
        match replacements.iter_mut().rfind(|earlier| earlier.parent == parent) {
            Some(earlier) => {
                earlier.texts.extend(texts);
                earlier.fonts.extend(fonts);
            }
            None => replacements.push(Replacement { parent, texts, fonts }),
        }
    }

    replacements.retain(|replacement| !replacement.texts.is_empty() && !replacement.fonts.is_empty());
    replacements
}

/// Moves the replaced nodes into a new store. If the translation has joined some, they share the last slot.
fn create_store(replacement: &Replacement) -> Option<Node> {
    let store: Node = browser::document().create_document_fragment().into();
    for (index, text) in replacement.texts.iter().enumerate() {
        // A slot is an empty copy of its `<font>`, because Leptos inserts a sibling only if the parent is an element.
        if let Some(font) = replacement.fonts.get(index) {
            store.append_child(&font.clone_node().ok()?).ok()?;
        }
        store.last_child()?.append_child(text).ok()?;
    }
    Some(store)
}

/// Replaces each translation by the present content of its slot.
fn restore(store: &Node, fonts_of_store: &WeakMap) {
    let Ok(fonts) = fonts_of_store.get(store).dyn_into::<Array>() else { return };
    fonts_of_store.delete(store);

    for (font, index) in fonts.into_iter().zip(0..) {
        let content = store.child_nodes().get(index).map(|slot| Array::from(&slot.child_nodes()));
        let _ = font.unchecked_into::<Element>().replace_with_with_node(&content.unwrap_or_default());
    }
}

//! The elements of a picture. A canvas compares each picture with the one before, and writes only the differences.
//!
//! Any part of the picture can move in any frame, so none of it goes through signals. Marks are compared by their
//! position in the tree: an entry that scrolls out of view leaves its element to the next one.

use std::mem::discriminant;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Text};
use raft_sim_picture::marks::{EntryState, Group, Mark, Subject};
use raft_sim_picture::svg;

use super::emphasis::Fact;
use crate::dom::browser;

/// The reader's access to the things in a picture.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Access {
    /// Servers, clients and logs are controls, and have ids.
    Everything,
    /// Only the logs are. Another picture on the page has the servers.
    Logs,
    /// The picture is only to look at.
    Nothing,
}

/// An SVG group, and the elements in it.
pub struct Canvas {
    root: Node,
    access: Access,
}

/// The element of a mark.
struct Node {
    element: Element,
    text: Option<Text>,
    children: Vec<Node>,
    /// True if each child follows a space, so that the texts of a control are separate words.
    has_spaces: bool,
}

impl Canvas {
    /// Creates a canvas in an empty element.
    pub fn new(element: Element, access: Access) -> Canvas {
        for (name, value) in svg::INHERITED {
            browser::set(&element, name, value);
        }
        Canvas { root: Node { element, text: None, children: Vec::new(), has_spaces: false }, access }
    }

    /// Returns its element.
    pub fn element(&self) -> &Element {
        &self.root.element
    }

    /// Shows marks. `before` are the marks of the previous call.
    pub fn paint(&mut self, marks: &[Mark], before: &[Mark]) {
        self.root.paint_children(marks, before, self.access);
    }

    /// Shows one mark, and leaves the others as they are. The first calls must come in the order of the marks.
    pub fn paint_one(&mut self, index: usize, mark: &Mark, before: Option<&Mark>) {
        self.root.paint_child(index, mark, before, self.access);
    }
}

impl Node {
    fn new(mark: &Mark, access: Access) -> Node {
        let element = svg_element(svg::tag(mark));
        let has_spaces = matches!(mark, Mark::Group(Group { subject: Subject::Server(_) | Subject::Client(_), .. }));
        let mut node = Node { element, text: None, children: Vec::new(), has_spaces };
        node.paint(mark, None, access);
        node
    }

    /// Writes the differences between two marks. `before` is `None` for a new element.
    fn paint(&mut self, mark: &Mark, before: Option<&Mark>, access: Access) {
        let element = &self.element;
        svg::attributes(mark, before, svg::themed, &mut |name, value| {
            browser::set_or_remove(element, name, Some(value).filter(|value| !value.is_empty()));
        });

        match (mark, before) {
            (Mark::Label(label), Some(Mark::Label(before))) if label.words == before.words => {}
            (Mark::Label(label), _) => self.set_text(&label.words),
            (Mark::Group(group), Some(Mark::Group(before))) => {
                if group.subject != before.subject {
                    describe(element, group.subject, Some(before.subject), access);
                }
                self.paint_children(&group.marks, &before.marks, access);
            }
            (Mark::Group(group), _) => {
                describe(element, group.subject, None, access);
                self.paint_children(&group.marks, &[], access);
            }
            _ => {}
        }
    }

    fn set_text(&mut self, words: &str) {
        match &self.text {
            // The browser would compute the style of a new node again.
            Some(text) => text.set_data(words),
            None => {
                let text = browser::document().create_text_node(words);
                self.text = self.element.append_child(&text).ok().map(JsCast::unchecked_into);
            }
        }
    }

    fn paint_children(&mut self, marks: &[Mark], before: &[Mark], access: Access) {
        while self.children.len() > marks.len() {
            let Some(Node { element, .. }) = self.children.pop() else { break };
            if self.has_spaces
                && let Some(space) = element.previous_sibling()
            {
                let _ = self.element.remove_child(&space);
            }
            element.remove();
        }

        for (index, mark) in marks.iter().enumerate() {
            self.paint_child(index, mark, before.get(index), access);
        }
    }

    /// Reuses, replaces or appends the element of one child. `before` must be the mark that this element shows. With
    /// `None`, the element is appended, so `index` must then be the number of children.
    fn paint_child(&mut self, index: usize, mark: &Mark, before: Option<&Mark>, access: Access) {
        match self.children.get_mut(index).zip(before) {
            Some((node, before)) if can_become(before, mark) => node.paint(mark, Some(before), access),
            Some((node, _)) => {
                let new = Node::new(mark, access);
                let _ = node.element.replace_with_with_node_1(&new.element);
                *node = new;
            }
            None => {
                let new = Node::new(mark, access);
                if self.has_spaces {
                    let _ = self.element.append_with_str_1(" ");
                }
                let _ = self.element.append_child(&new.element);
                self.children.push(new);
            }
        }
    }
}

/// Creates an element for a moving part. All other elements come from views.
pub(super) fn svg_element(tag: &str) -> Element {
    browser::document().create_element_ns(Some("http://www.w3.org/2000/svg"), tag).expect("a tag of SVG")
}

/// Returns true if the element of a mark can show another one. A control keeps its meaning as long as it exists.
fn can_become(before: &Mark, mark: &Mark) -> bool {
    match (before, mark) {
        (Mark::Group(before), Mark::Group(group)) => match group.subject {
            Subject::Part(_) | Subject::Server(_) | Subject::Client(_) | Subject::Log(_) => {
                before.subject == group.subject
            }
            _ => discriminant(&before.subject) == discriminant(&group.subject),
        },
        _ => svg::tag(before) == svg::tag(mark),
    }
}

/// Returns the class of a group.
fn class(subject: Subject, access: Access) -> &'static str {
    match subject {
        Subject::Part(name) => name,
        Subject::Server(_) if access == Access::Everything => "server",
        Subject::Server(_) => "log-owner",
        Subject::Client(_) => "client",
        Subject::Log(_) => "log-row",
        Subject::Entry(_, EntryState::Committed) => "cell committed",
        Subject::Entry(_, EntryState::CommittedInMemory) => "cell committed unsaved",
        Subject::Entry(_, EntryState::Stored) => "cell stored",
        Subject::Entry(_, EntryState::Unsaved) => "cell unsaved",
        Subject::Entry(..) => "cell folded",
        Subject::Replaced(_) => "replaced",
        Subject::Message(_) => "capsule",
        Subject::Count(_) => "count",
        Subject::Committed(_) => "committed-in-cluster",
        _ => "",
    }
}

/// Returns the fact that a group shows.
fn fact(subject: Subject) -> Option<Fact> {
    match subject {
        Subject::Server(id) | Subject::Log(id) => Some(Fact::Server(id)),
        Subject::Client(id) => Some(Fact::Client(id)),
        Subject::Entry(at, _) | Subject::Replaced(at) => Some(Fact::Entry(at)),
        _ => None,
    }
}

/// Writes the attributes that say what a group shows. The names of controls come from `cluster_view::names`.
fn describe(element: &Element, subject: Subject, before: Option<Subject>, access: Access) {
    let new_class = class(subject, access);
    if before.map(|before| class(before, access)) != Some(new_class) {
        browser::set(element, "class", new_class);
    }
    if access == Access::Nothing {
        return;
    }

    if let Some(new_fact) = fact(subject)
        && before.and_then(fact) != Some(new_fact)
    {
        browser::set(element, "data-fact", &new_fact.to_string());
    }

    // A control gets an id and a role, and a layer without controls is hidden from screen readers.
    let (id, role) = match subject {
        Subject::Server(id) if access == Access::Everything => (format!("server-{}", id.0), "button"),
        Subject::Client(id) => (format!("client-{}", id.0), "button"),
        Subject::Log(id) => (format!("log-{}", id.0), "img"),
        Subject::Part("servers") if access == Access::Everything => return,
        Subject::Part("ground" | "cluster-facts" | "links" | "servers" | "messages") => {
            return browser::set(element, "aria-hidden", "true");
        }
        _ => return,
    };
    browser::set(element, "id", &id);
    browser::set(element, "role", role);
}

//! The text field, and the layer with the coloured lines below it.

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::{Element, Event, HtmlDivElement, HtmlTextAreaElement, MouseEvent};
use raft_sim_scenario::{Class, MAX_BYTES, ParseError};

use super::completion;
use super::completion::{CompletionList, Offers};
use super::text as texts;
use super::view::Editor;
use crate::dom::flow::Anew;
use crate::dom::{browser, js};
use crate::editor::{Piece, bytes_before, difference, line_and_column, pieces, place_of, units_before};
use crate::text::language::t;

/// The maximum number of replaced texts that undo can restore.
const MAX_BEFORE: usize = 20;

/// The id of the field.
pub const ID: &str = "editor-text";

/// The field with its lines. Its methods need the elements of [`EditorFrame`].
#[derive(Clone, Copy, Default)]
pub struct Field {
    area: NodeRef<html::Textarea>,
    lines: NodeRef<html::Div>,
    /// The element that scrolls.
    frame: NodeRef<html::Div>,
    drawn: StoredValue<Drawn>,
}

/// The state of the visible lines.
#[derive(Default)]
struct Drawn {
    lines: Vec<String>,
    /// The marked errors.
    wrong: Vec<ParseError>,
    /// The current line of the run, from 1.
    stands: u32,
    /// The texts that the page replaced. The browser cannot undo these changes.
    before: Vec<String>,
}

impl Field {
    /// Returns true if the elements exist, and subscribes to this.
    pub fn is_built(&self) -> bool {
        self.area.with(Option::is_some)
    }

    fn area(&self) -> HtmlTextAreaElement {
        self.area.get_untracked().expect("the field is built")
    }

    fn lines(&self) -> HtmlDivElement {
        self.lines.get_untracked().expect("the field is built")
    }

    fn frame(&self) -> HtmlDivElement {
        self.frame.get_untracked().expect("the field is built")
    }

    /// Returns the element of a line, from 1.
    fn line(&self, line: u32) -> Option<Element> {
        self.lines().children().item(line.checked_sub(1)?)
    }

    /// Returns the text of the field.
    pub fn text(&self) -> String {
        self.area().value()
    }

    /// Shows another text, and stores the previous one for undo.
    pub fn show(&self, text: &str) {
        let was = self.text();
        if !was.is_empty() && was != text {
            let before = &mut self.drawn.write_value().before;
            if before.len() == MAX_BEFORE {
                before.remove(0);
            }
            before.push(was);
        }
        self.write(text);
    }

    /// Replaces the text and keeps the position of the cursor if possible.
    fn write(&self, text: &str) {
        let area = self.area();
        let at = js::number(&area, "selectionStart") as u32;
        area.set_value(text);
        self.select(at, at);
    }

    /// Returns the position of the cursor in bytes.
    pub fn cursor(&self) -> usize {
        bytes_before(&self.text(), js::number(&self.area(), "selectionStart") as usize)
    }

    /// Sets the position of the cursor.
    pub fn set_cursor(&self, bytes: usize) {
        let at = units_before(&self.text(), bytes) as u32;
        self.select(at, at);
    }

    fn select(&self, from: u32, to: u32) {
        js::call(&self.area(), "setSelectionRange", &[from.into(), to.into()]);
    }

    /// Selects the text of an error.
    pub fn go_to(&self, wrong: &ParseError) {
        let text = self.text();
        let from = place_of(&text, wrong);
        let to = if text[from..].starts_with(&wrong.found) { from + wrong.found.len() } else { from };
        let _ = self.area().focus();
        let (from, to) = (units_before(&text, from) as u32, units_before(&text, to) as u32);
        self.select(from, to);
        self.reveal(wrong.line);
    }

    /// Inserts text like typed text, so that the browser can undo it. Returns false if the browser refuses.
    pub fn insert(&self, from: usize, to: usize, text: &str) -> bool {
        let whole = self.text();
        let _ = self.area().focus();
        self.select(units_before(&whole, from) as u32, units_before(&whole, to) as u32);
        if text.is_empty() { exec_command("delete", None) } else { exec_command("insertText", Some(text)) }
    }

    /// Undoes the last change. If the browser has nothing to undo, restores the last text that the page replaced, and
    /// returns it.
    pub fn undo(&self) -> Option<String> {
        let was = self.text();
        let _ = self.area().focus();
        exec_command("undo", None);
        if self.text() != was {
            return None;
        }
        let before = self.drawn.write_value().before.pop()?;
        self.write(&before);
        Some(before)
    }

    /// Keeps the message about the text visible while the user types, and also the line with the cursor if the message
    /// would cover it.
    pub fn keep_in_view(&self, said: &str) {
        if !self.is_typed_in() {
            return;
        }
        if let Some(said) = browser::by_id(said) {
            scroll_to(&said);
        }
        self.reveal(line_and_column(&self.text(), self.cursor()).0);
    }

    /// Scrolls to the current line of the run.
    pub fn reveal_present(&self) {
        let line = self.drawn.read_value().stands;
        self.reveal(line);
    }

    fn is_typed_in(&self) -> bool {
        browser::document().active_element().is_some_and(|active| active == **self.area())
    }

    // ---- The coloured lines ------------------------------------------------------------------------

    /// Draws the lines that have changed.
    pub fn draw(&self, text: &str, wrong: &[ParseError]) {
        let mut drawn = self.drawn.write_value();
        for old in std::mem::take(&mut drawn.wrong) {
            self.draw_again(&drawn.lines, old.line, None);
        }
        let new: Vec<&str> = text.split('\n').collect();
        let (start, end) = difference(&drawn.lines, &new);
        let node = self.lines();
        for n in (start..drawn.lines.len() - end).rev() {
            if let Some(old) = node.children().item(n as u32) {
                old.remove();
            }
        }
        let after = node.children().item(start as u32);
        for line in &new[start..new.len() - end] {
            self.draw_line(line, None, after.as_ref());
        }
        let changed = start..drawn.lines.len() - end;
        drawn.lines.splice(changed, new[start..new.len() - end].iter().map(|line| String::from(*line)));
        for mistake in wrong {
            self.draw_again(&drawn.lines, mistake.line, Some(mistake));
        }
        drawn.wrong = wrong.to_vec();
        let stands = drawn.stands;
        drop(drawn);
        self.stand(stands);
    }

    /// Draws a line again, with its error if it has one.
    fn draw_again(&self, lines: &[String], line: u32, wrong: Option<&ParseError>) {
        let place = line.saturating_sub(1);
        if let (Some(old), Some(line)) = (self.lines().children().item(place), lines.get(place as usize)) {
            self.draw_line(line, wrong, Some(&old));
            old.remove();
        }
    }

    /// Adds a line before another one, or at the end.
    fn draw_line(&self, line: &str, wrong: Option<&ParseError>, next: Option<&Element>) {
        let line = view! { <ColouredLine line=line.to_owned() wrong=wrong.cloned() /> };
        line.build().mount(&self.lines(), next.map(|next| &**next));
    }

    /// Marks the current line of the run, from 1; 0 marks none.
    pub fn stand(&self, line: u32) {
        self.drawn.write_value().stands = line;
        let marked = self.lines().query_selector(".here").ok().flatten();
        let here = self.line(line);
        if marked == here {
            return;
        }
        if let Some(marked) = marked {
            let _ = marked.class_list().remove_1("here");
        }
        if let Some(here) = here {
            let _ = here.class_list().add_1("here");
            if !self.is_typed_in() {
                self.reveal(line);
            }
        }
    }

    /// Scrolls only the editor until a line is visible.
    fn reveal(&self, line: u32) {
        let Some(line) = self.line(line) else { return };
        let frame = self.frame();
        let (top, height) = (js::number(&line, "offsetTop") as i32, js::number(&line, "offsetHeight") as i32);
        if top < frame.scroll_top() {
            frame.set_scroll_top(top);
        } else if top + height > frame.scroll_top() + frame.client_height() {
            frame.set_scroll_top(top + height - frame.client_height());
        }
    }

    /// Returns the position of the list of words: its distance from the top of the box, and true if it must be above
    /// the line.
    pub fn below(&self, line: u32) -> (i32, bool) {
        let Some(line) = self.line(line) else {
            return (0, false);
        };
        let frame = self.frame();
        let top = js::number(&line, "offsetTop") as i32 - frame.scroll_top();
        let above = top > frame.client_height() / 2;
        if above {
            (frame.client_height() - top, true)
        } else {
            (top + js::number(&line, "offsetHeight") as i32, false)
        }
    }
}

/// A line with its colours and its error.
#[component]
fn ColouredLine(line: String, wrong: Option<ParseError>) -> impl IntoView {
    let piece = |(at, class, wrong): Piece| {
        let (name, words) = (class.map_or("", class_name), line[at].to_owned());
        view! { <span class=if wrong { [name, " wrong"].concat() } else { name.into() }>{words}</span> }
    };
    view! {
        <div class=if wrong.is_some() {
            "ed-line bad"
        } else {
            "ed-line"
        }>{pieces(&line, wrong.as_ref()).into_iter().map(piece).collect_view()}</div>
    }
}

/// Scrolls as little as necessary.
pub(crate) fn scroll_to(element: &Element) {
    js::call(element, "scrollIntoView", &[js::object(&[("block", "nearest".into())])]);
}

fn class_name(class: Class) -> &'static str {
    match class {
        Class::Comment => "k-comment",
        Class::Statement => "k-statement",
        Class::Word => "k-word",
        Class::Name => "k-name",
        Class::Server => "k-server",
        Class::Number => "k-number",
        Class::Text => "k-text",
        Class::Sign => "k-sign",
        Class::Value => "k-value",
    }
}

/// Executes a command of the browser's editor.
fn exec_command(what: &str, text: Option<&str>) -> bool {
    let text = text.map_or(JsValue::UNDEFINED, JsValue::from_str);
    js::call(&browser::document(), "execCommand", &[what.into(), JsValue::FALSE, text]).is_truthy()
}

// ---- The view ----------------------------------------------------------------------------------------

/// The box: line numbers, coloured lines, the field above them, and the list of completions.
#[component]
pub fn EditorFrame(editor: Editor) -> impl IntoView {
    let (field, list) = (editor.field, RwSignal::new(Offers::default()));
    let gutter = move |event: MouseEvent| {
        let Some(line) = browser::target(&event).and_then(|at| browser::closest(&at, ".ed-line")) else { return };
        let all = field.lines().children();
        let place = (0..all.length()).find(|n| all.item(*n).is_some_and(|other| other == line));
        editor.seek_line(place.map_or(0, |place| place + 1));
    };
    view! {
        <div class="editor-frame">
            <div class="editor-box" node_ref=field.frame on:scroll=move |_| completion::close(list)>
                <div class="editor-paper">
                    <div class="editor-lines" aria-hidden="true" dir="ltr" node_ref=field.lines on:click=gutter />
                    <textarea
                        id=ID
                        spellcheck="false"
                        dir="ltr"
                        aria-label=t(texts::FIELD)
                        autocapitalize="off"
                        autocomplete="off"
                        maxlength=MAX_BYTES.to_string()
                        aria-autocomplete="list"
                        aria-invalid=move || editor.is_wrong().to_string()
                        aria-describedby="editor-state"
                        aria-controls=move || list.with(Offers::is_open).then_some(completion::ID)
                        aria-activedescendant=move || list.with(Offers::active_id)
                        node_ref=field.area
                        on:input=move |event| typed(editor, list, &event)
                        on:keydown=move |event| completion::key(editor, list, &event)
                        on:click=move |_| completion::close(list)
                        on:blur=move |_| completion::close(list)
                    />
                </div>
            </div>
            <Anew view=move || list.with(Offers::is_shown).then(|| view! { <CompletionList editor list /> }) />
        </div>
    }
}

fn typed(editor: Editor, list: RwSignal<Offers>, event: &Event) {
    let text = editor.field.text();
    let kind = js::get(event, "inputType").as_string();
    let fixed_times = matches!(kind.as_deref(), Some("insertText" | "deleteContentBackward" | "insertCompositionText"));
    editor.typed(text.clone());
    if fixed_times { completion::look(editor, list, &text, false) } else { completion::close(list) }
}

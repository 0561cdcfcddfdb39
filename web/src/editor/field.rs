//! A text field with syntax highlighting.
//!
//! A `<textarea>` cannot colour its text, so it lies on top of a layer that repeats each line as coloured spans. The
//! browser does the editing, and [`Field::draw`] updates the layer. Line numbers start at 1.

use std::ops::Range;

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::{Element, Event, HtmlDivElement, HtmlTextAreaElement, MouseEvent};
use raft_sim_scenario::{Class, MAX_BYTES, ParseError};

use super::completion;
use super::completion::{Cause, CompletionList, Completions};
use super::text as texts;
use super::view::Editor;
use crate::dom::flow::Anew;
use crate::dom::{browser, js};
use crate::editor::{
    Piece, bytes_before, cursor_after_change, error_offset, line_and_column, pieces, unchanged_lines, units_before,
};
use crate::text::language::t;

/// The maximum number of replaced texts that undo can restore.
const MAX_UNDO_STEPS: usize = 20;

/// The most lines that [`Field::type_over`] removes and inserts. A browser lays out the field again for each of them.
const MAX_TYPED_LINES: usize = 20;

/// The id of the field.
pub const ID: &str = super::session::FIELD;

/// The field with its lines. Its methods need the elements of [`EditorFrame`].
#[derive(Clone, Copy, Default)]
pub struct Field {
    area: NodeRef<html::Textarea>,
    lines: NodeRef<html::Div>,
    /// The element that scrolls.
    frame: NodeRef<html::Div>,
    state: StoredValue<FieldState>,
}

#[derive(Default)]
struct FieldState {
    /// The text of each line in the coloured layer.
    lines: Vec<String>,
    /// The errors that are marked in these lines.
    errors: Vec<ParseError>,
    /// The line of the run's last executed step; 0 for none.
    current_line: u32,
    /// The lines that are struck out; `None` after an edit, which moves and replaces their elements.
    hidden_lines: Option<Vec<u32>>,
    /// The texts that the page replaced. The browser cannot undo these changes.
    undo_stack: Vec<String>,
    /// The text that the page wrote last.
    written: String,
    /// True if the browser can undo edits of that text. Its earlier edits belong to another text, and undoing them
    /// would insert parts of it.
    has_edits: bool,
}

/// The vertical position of the list of completions.
pub struct Placement {
    /// Pixels from the bottom of the box if the list is above its line, and otherwise from the top.
    pub distance: i32,
    pub is_above: bool,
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

    fn line(&self, line: u32) -> Option<Element> {
        self.lines().children().item(line.checked_sub(1)?)
    }

    pub fn text(&self) -> String {
        self.area().value()
    }

    /// Shows another text, and stores the previous one for undo.
    pub fn show(&self, text: &str) {
        let old_text = self.text();
        if !old_text.is_empty() && old_text != text {
            let undo_stack = &mut self.state.write_value().undo_stack;
            if undo_stack.len() == MAX_UNDO_STEPS {
                undo_stack.remove(0);
            }
            undo_stack.push(old_text);
        }

        self.write(text);
    }

    /// Replaces the text and keeps the position of the cursor if possible.
    fn write(&self, text: &str) {
        let area = self.area();
        let cursor = units_before(text, cursor_after_change(&self.text(), text, self.cursor())) as u32;
        area.set_value(text);
        self.select(cursor, cursor);

        let mut state = self.state.write_value();
        state.written = text.to_owned();
        state.has_edits = false;
    }

    /// Returns the position of the cursor in bytes.
    pub fn cursor(&self) -> usize {
        bytes_before(&self.text(), js::number(&self.area(), "selectionStart") as usize)
    }

    pub fn cursor_line(&self) -> u32 {
        let (line, _) = line_and_column(&self.text(), self.cursor());
        line
    }

    pub fn set_cursor(&self, bytes: usize) {
        let cursor = units_before(&self.text(), bytes) as u32;
        self.select(cursor, cursor);
    }

    /// Selects a range of UTF-16 units.
    fn select(&self, from: u32, to: u32) {
        js::call(&self.area(), "setSelectionRange", &[from.into(), to.into()]);
    }

    /// Selects a range of bytes in `text`, which is the text of the field.
    fn focus_and_select(&self, text: &str, range: Range<usize>) {
        let _ = self.area().focus();
        self.select(units_before(text, range.start) as u32, units_before(text, range.end) as u32);
    }

    /// Selects the wrong word of an error, and scrolls to it.
    pub fn select_error(&self, error: &ParseError) {
        let text = self.text();
        let start = error_offset(&text, error);
        let length = if text[start..].starts_with(&error.found) { error.found.len() } else { 0 };

        self.focus_and_select(&text, start..start + length);
        self.reveal(error.line);
    }

    /// Puts the cursor at the start of a line, and scrolls to it.
    pub fn go_to_line(&self, line: u32) {
        let text = self.text();
        let start = super::offsets::line_offset(&text, line);
        self.focus_and_select(&text, start..start);
        self.reveal(line);
    }

    /// Replaces a range of bytes as if by typing, so that the browser can undo it. Returns false if that takes too
    /// many lines, or if the browser refuses. The field gets the focus in any case.
    pub fn type_over(&self, range: Range<usize>, text: &str) -> bool {
        let old_text = self.text();
        let line_count = old_text[range.clone()].lines().count() + text.lines().count();
        self.focus_and_select(&old_text, range);
        if line_count > MAX_TYPED_LINES {
            return false;
        }

        if text.is_empty() { exec_command("delete", None) } else { exec_command("insertText", Some(text)) }
    }

    /// Undoes the last change. If the browser has nothing to undo, restores the last text that the page replaced, and
    /// returns it.
    pub fn undo(&self) -> Option<String> {
        let old_text = self.text();
        let _ = self.area().focus();
        if self.has_edits() {
            exec_command("undo", None);
        }
        if self.text() != old_text {
            return None;
        }

        let restored = self.state.write_value().undo_stack.pop()?;
        self.write(&restored);
        Some(restored)
    }

    fn has_edits(&self) -> bool {
        self.state.read_value().has_edits
    }

    /// Records that the browser has changed the text.
    fn note_edit(&self, text: &str, is_undo: bool) {
        let mut state = self.state.write_value();
        state.has_edits = !is_undo || text != state.written;
    }

    /// Keeps the message about the text visible while the user types, and also the line with the cursor if the message
    /// would cover it.
    pub fn keep_in_view(&self, message_id: &str) {
        if !self.has_focus() {
            return;
        }

        if let Some(message) = browser::by_id(message_id) {
            browser::scroll_to(&message);
        }
        self.reveal(self.cursor_line());
    }

    /// Scrolls to the current line of the run.
    pub fn reveal_current_line(&self) {
        let line = self.state.read_value().current_line;
        self.reveal(line);
    }

    fn has_focus(&self) -> bool {
        browser::document().active_element().is_some_and(|active| active == **self.area())
    }

    // ---- The coloured lines ------------------------------------------------------------------------

    /// Updates the coloured layer to show this text with these errors.
    pub fn draw(&self, text: &str, errors: &[ParseError]) {
        let mut state = self.state.write_value();

        // The old marks go first, while their line numbers are still valid.
        for old_error in std::mem::take(&mut state.errors) {
            self.redraw_line(&state.lines, old_error.line, None);
        }
        self.replace_changed_lines(&mut state.lines, text);
        for error in errors {
            self.redraw_line(&state.lines, error.line, Some(error));
        }
        state.errors = errors.to_vec();
        state.hidden_lines = None;

        // The current line may have a new element. Marking it borrows the state again.
        let current_line = state.current_line;
        drop(state);
        self.mark_current_line(current_line);
    }

    /// Replaces everything from the first to the last changed line, both in the layer and in `lines`.
    fn replace_changed_lines(&self, lines: &mut Vec<String>, text: &str) {
        let new_lines: Vec<&str> = text.split('\n').collect();
        let (prefix, suffix) = unchanged_lines(lines, &new_lines);
        let removed = prefix..lines.len() - suffix;
        let inserted = &new_lines[prefix..new_lines.len() - suffix];

        // After each removal, an index would make the browser count the lines again.
        let mut next = self.lines().children().item(prefix as u32);
        for _ in removed.clone() {
            let Some(element) = next else { break };
            next = element.next_element_sibling();
            element.remove();
        }
        for line in inserted {
            self.insert_line(line, None, next.as_ref());
        }

        lines.splice(removed, inserted.iter().map(|line| String::from(*line)));
    }

    fn redraw_line(&self, lines: &[String], number: u32, error: Option<&ParseError>) {
        let index = number.saturating_sub(1);
        if let Some(old_element) = self.lines().children().item(index)
            && let Some(line) = lines.get(index as usize)
        {
            self.insert_line(line, error, Some(&old_element));
            old_element.remove();
        }
    }

    /// Adds a line before another one, or at the end.
    fn insert_line(&self, line: &str, error: Option<&ParseError>, next: Option<&Element>) {
        let line = view! { <ColouredLine line=line.to_owned() error=error.cloned() /> };
        line.build().mount(&self.lines(), next.map(|next| &**next));
    }

    /// Strikes out exactly these lines.
    pub fn mark_hidden_lines(&self, lines: Vec<u32>) {
        if self.state.read_value().hidden_lines.as_ref() == Some(&lines) {
            return;
        }

        while let Ok(Some(marked)) = self.lines().query_selector(".unused") {
            let _ = marked.class_list().remove_1("unused");
        }
        for line in lines.iter().filter_map(|line| self.line(*line)) {
            let _ = line.class_list().add_1("unused");
        }
        self.state.write_value().hidden_lines = Some(lines);
    }

    /// Marks the current line of the run, from 1; 0 marks none.
    pub fn mark_current_line(&self, line: u32) {
        self.state.write_value().current_line = line;
        let marked = self.lines().query_selector(".here").ok().flatten();
        let current = self.line(line);
        if marked == current {
            return;
        }

        if let Some(marked) = marked {
            let _ = marked.class_list().remove_1("here");
        }
        if let Some(current) = current {
            let _ = current.class_list().add_1("here");
            if !self.has_focus() {
                self.reveal(line);
            }
        }
    }

    /// Scrolls only the editor until a line is visible.
    fn reveal(&self, line: u32) {
        let Some(line) = self.line(line) else { return };
        let frame = self.frame();
        let top = js::number(&line, "offsetTop") as i32;
        let height = js::number(&line, "offsetHeight") as i32;

        if top < frame.scroll_top() {
            frame.set_scroll_top(top);
        } else if top + height > frame.scroll_top() + frame.client_height() {
            frame.set_scroll_top(top + height - frame.client_height());
        }
    }

    /// Places the list of completions above a line in the lower half of the box, and otherwise below it.
    pub fn list_placement(&self, line: u32) -> Placement {
        let Some(line) = self.line(line) else { return Placement { distance: 0, is_above: false } };
        let frame = self.frame();

        let top = js::number(&line, "offsetTop") as i32 - frame.scroll_top();
        if top > frame.client_height() / 2 {
            Placement { distance: frame.client_height() - top, is_above: true }
        } else {
            Placement { distance: top + js::number(&line, "offsetHeight") as i32, is_above: false }
        }
    }
}

/// A line with its colours and its error.
#[component]
fn ColouredLine(line: String, error: Option<ParseError>) -> impl IntoView {
    let span = |piece: Piece| {
        let colour = piece.class.map_or("", class_name);
        let class = if piece.is_error { [colour, " wrong"].concat() } else { colour.into() };
        view! { <span class=class>{line[piece.range].to_owned()}</span> }
    };

    let class = if error.is_some() { "ed-line bad" } else { "ed-line" };
    view! { <div class=class>{pieces(&line, error.as_ref()).into_iter().map(span).collect_view()}</div> }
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
fn exec_command(command: &str, text: Option<&str>) -> bool {
    let text = text.map_or(JsValue::UNDEFINED, JsValue::from_str);
    js::call(&browser::document(), "execCommand", &[command.into(), JsValue::FALSE, text]).is_truthy()
}

// ---- The view ----------------------------------------------------------------------------------------

/// The box: line numbers, coloured lines, the field above them, and the list of completions.
#[component]
pub fn EditorFrame(editor: Editor) -> impl IntoView {
    let field = editor.field;
    let list = RwSignal::new(Completions::default());

    let seek_line = move |event: MouseEvent| {
        let Some(line) = browser::target(&event).and_then(|target| browser::closest(&target, ".ed-line")) else {
            return;
        };
        let lines = field.lines().children();
        let index = (0..lines.length()).find(|index| lines.item(*index).as_ref() == Some(&line));
        editor.seek_line(index.map_or(0, |index| index + 1));
    };

    view! {
        <div class="editor-frame">
            <div class="editor-box" node_ref=field.frame on:scroll=move |_| completion::close(list)>
                <div class="editor-paper">
                    <div class="editor-lines" aria-hidden="true" dir="ltr" node_ref=field.lines on:click=seek_line />
                    <textarea
                        id=ID
                        spellcheck="false"
                        dir="ltr"
                        aria-label=t(texts::FIELD)
                        autocapitalize="off"
                        autocomplete="off"
                        maxlength=MAX_BYTES.to_string()
                        aria-autocomplete="list"
                        aria-invalid=move || editor.has_errors().to_string()
                        aria-describedby="editor-state"
                        aria-controls=move || list.with(Completions::has_offers).then_some(completion::ID)
                        aria-activedescendant=move || list.with(Completions::active_id)
                        node_ref=field.area
                        on:beforeinput=move |event| before_input(editor, &event)
                        on:input=move |event| on_input(editor, list, &event)
                        on:keydown=move |event| completion::on_key(editor, list, &event)
                        on:click=move |_| completion::close(list)
                        on:blur=move |_| completion::close(list)
                    />
                </div>
            </div>
            <Anew view=move || list.with(Completions::is_shown).then(|| view! { <CompletionList editor list /> }) />
        </div>
    }
}

/// The `inputType` of the browser's own undo.
const UNDO: &str = "historyUndo";

fn input_type(event: &Event) -> String {
    js::get(event, "inputType").as_string().unwrap_or_default()
}

/// Lets *Undo* in the browser's menus restore a text that the page has replaced.
fn before_input(editor: Editor, event: &Event) {
    if input_type(event) == UNDO && !editor.field.has_edits() {
        event.prevent_default();
        editor.undo();
    }
}

fn on_input(editor: Editor, list: RwSignal<Completions>, event: &Event) {
    let text = editor.field.text();
    let kind = input_type(event);
    editor.field.note_edit(&text, kind == UNDO);
    editor.text_changed(text.clone());

    // Only keystrokes open the list. Pasting, undoing and the like close it.
    match kind.as_str() {
        "insertText" | "deleteContentBackward" | "insertCompositionText" => {
            completion::update(editor, list, &text, Cause::Typing);
        }
        _ => completion::close(list),
    }
}

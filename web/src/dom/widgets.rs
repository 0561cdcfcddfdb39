//! Small elements that several features use: rows, fields, text to copy, and the content of dialogs.

use leptos::prelude::{event_target, event_target_checked, event_target_value};
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Clipboard, Event, File, HtmlElement, HtmlInputElement, HtmlTextAreaElement};

use super::element::{El, html, svg};
use super::icons::{close_icon, picture};
use super::signal::{Memo, RwSignal};
use super::{browser, js, scheduler};
use crate::text::common;
use crate::text::language::Say;
use raft_sim_scenario::text::Text;

/// The parts of a dialog.
pub struct DialogContent {
    /// Its heading.
    pub title: &'static str,
    /// True if the first field takes the focus, and not the dialog itself.
    pub fields: bool,
    /// The elements from top to bottom.
    pub body: Vec<El>,
}

/// A row of a control.
pub fn row() -> El {
    html("div").class("row")
}

/// Returns a field with its name before it.
pub fn labelled(name: impl Say, field: El) -> El {
    html("label").child(html("span").text(name)).child(field)
}

/// Returns one choice of a list.
pub fn option(value: impl ToString, name: impl Say, chosen: bool) -> El {
    html("option").attr("value", value.to_string()).flag("selected", move || chosen).text(name)
}

/// Returns a button with a constant text.
pub fn text_button(words: impl Say, act: impl FnMut() + 'static) -> El {
    html("button").text(words).click(act)
}

/// Returns the message that a file of the page did not load, with the button that tries again.
pub fn not_loaded(file: &str, again: impl FnMut() + 'static) -> El {
    let words = html("p").text(common::NOT_LOADED).verbatim(" ").child(html("code").verbatim(file));
    html("div").class("not-loaded").attr("role", "alert").child(words).child(text_button(common::TRY_AGAIN, again))
}

/// Returns a box to tick. `set` receives its new state.
pub fn checkbox(on: Memo<bool>, set: impl Fn(bool) + 'static) -> El {
    let field = html("input").attr("type", "checkbox").prop("checked", move || on.get().into());
    field.on("change", move |event| set(event_target_checked(&event)))
}

/// Returns a button with a cross. Screen readers hear its name.
pub fn close_button(name: impl Say, close: impl FnMut() + 'static) -> El {
    html("button").class("quiet icon").attr("aria-label", name).click(close).child(close_icon())
}

/// Returns a button that shows and hides a part.
pub fn expander(name: impl Say, open: RwSignal<bool>) -> El {
    let button = html("button").truth("aria-expanded", move || open.get());
    button.click(move || open.update(|open| *open = !*open)).text(name)
}

/// Returns a tab. The arrow keys call `turn` with the step to its neighbour.
pub fn tab_button(is_on: impl Fn() -> bool + Copy + 'static, turn: impl Fn(isize) + 'static) -> El {
    let key = move |event: Event| {
        let step = match browser::key(&event).as_str() {
            "ArrowRight" => 1,
            "ArrowLeft" => -1,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        turn(step);
    };
    let button = html("button").class("tab").attr("role", "tab").truth("aria-selected", is_on);
    button.follow("tabindex", move || if is_on() { "0" } else { "-1" }).on("keydown", key)
}

/// Returns a link that opens in another tab.
pub fn outer_link(address: &str) -> El {
    html("a").attr("href", address).attr("target", "_blank").attr("rel", "noopener")
}

/// Returns a field for a line of code, which the browser does not correct.
pub fn code_field() -> El {
    let field = html("input").attr("type", "text").attr("dir", "ltr").attr("spellcheck", "false");
    field.attr("autocapitalize", "off").attr("autocomplete", "off")
}

/// Returns a field that opens one file of these types.
pub fn file_field(types: &str, open: impl Fn(File) + 'static) -> El {
    html("input").attr("type", "file").attr("accept", types).on("change", move |event| {
        let input: HtmlInputElement = event_target(&event);
        input.files().and_then(|files| files.get(0)).into_iter().for_each(&open);
        // The same file can be selected again.
        input.set_value("");
    })
}

/// Returns a field for a number. `set` receives each valid number.
pub fn number(most: &str, name: impl Say, set: impl Fn(u64) + 'static) -> El {
    let field = html("input").attr("type", "number").attr("min", "0").attr("max", most);
    field.attr("aria-label", name).on_number("change", set)
}

/// Returns a table. The number of its rows can change.
pub fn table(name: &str, heads: &[&str], rows: impl Fn() -> u64 + 'static, row: impl Fn(usize) -> El + 'static) -> El {
    let head = |name: &&str| match *name {
        "" => html("td"),
        name => html("th").attr("scope", "col").text(name),
    };
    let head = html("tr").children(heads.iter().map(head));
    let body = html("tbody").repeat(move || rows() as usize, row);
    let table = html("table").class("grid-table").attr("aria-label", name).child(html("thead").child(head)).child(body);
    html("div").child(html("h3").text(name)).child(table)
}

/// Returns the bars of a histogram, which are buttons, and its axis. For the place of a bar, `runs` returns its height,
/// `name` its description, and `from` its start on the axis.
pub fn histogram<T: Say>(
    bars: usize,
    runs: impl Fn(usize) -> usize + Copy + 'static,
    name: impl Fn(usize) -> Text + Copy + 'static,
    from: impl Fn(usize) -> T + Copy + 'static,
    open: impl Fn(usize) + Copy + 'static,
) -> [El; 2] {
    let most = Memo::new(move || (0..bars).map(runs).fold(1, usize::max));
    let bar = |place: usize| {
        html("button")
            .follow("aria-label", move || name(place))
            .follow("title", move || name(place))
            .flag("disabled", move || runs(place) == 0)
            .style("--high", move || format!("{}%", (runs(place) * 100).div_ceil(most.get())))
            .click(move || open(place))
            .child(html("span").attr("aria-hidden", "true"))
    };
    let ends = [0, bars / 2, bars - 1].map(|place| html("span").say(move || from(place)));
    let axis = html("div").class("ends").attr("aria-hidden", "true").children(ends);
    [html("div").class("runs").attr("role", "group").children((0..bars).map(bar)), axis]
}

/// Returns a small bar for a cell of a table, from path data in a picture of 100 by 8.
pub fn spark(d: impl Fn() -> String + 'static) -> El {
    let bar = svg("path").class("bars").follow("d", d);
    picture("0 0 100 8").class("spark").attr("preserveAspectRatio", "none").child(bar)
}

/// Saves a text as a file. A sandboxed frame may refuse this.
pub fn save_file(name: &str, text: &str) {
    let address = format!("data:text/plain;charset=utf-8,{}", js_sys::encode_uri_component(text));
    html("a").attr("href", &address).attr("download", name).as_node::<HtmlElement>().click();
}

/// The text of a button that has copied something.
pub const COPIED: &str = "Copied";

/// Copies a text. If the browser refuses, selects the text, so that the reader can copy it.
pub fn copy(id: &'static str, text: String, said: RwSignal<&'static str>) {
    let select = move || {
        if let Some(field) = browser::by_id(id) {
            let _ = field.focus();
            if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
                input.select();
            } else if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>() {
                area.select();
            }
        }
        said.set("Selected: press Ctrl+C");
    };
    // Without a secure context, the browser has no clipboard, and its getter returns `undefined`.
    let clipboard = js::get(&browser::window().navigator(), "clipboard");
    let Some(clipboard) = clipboard.dyn_ref::<Clipboard>().cloned() else { return select() };
    leptos::task::spawn_local(async move {
        match wasm_bindgen_futures::JsFuture::from(clipboard.write_text(&text)).await {
            Ok(_) => {
                said.set(COPIED);
                scheduler::later(2_000, move || {
                    said.set("");
                });
            }
            Err(_) => select(),
        }
    });
}

/// Returns a field with a text to copy. Without rows it has one line.
pub fn field(id: &'static str, label: &'static str, text: String, rows: usize) -> El {
    changing_field(id, label, rows, None, move || text.clone())
}

/// Returns a field with a text to copy that depends on signals.
pub fn changing_field(
    id: &'static str,
    label: &'static str,
    rows: usize,
    choice: Option<El>,
    text: impl Fn() -> String + Clone + 'static,
) -> El {
    let said = RwSignal::new("");
    let value = text.clone();
    let label_id = format!("{id}-label");
    let area = if rows == 0 {
        html("input").attr("type", "text").attr("autofocus", "").on("focus", select_all)
    } else {
        html("textarea").attr("rows", rows.to_string()).attr("spellcheck", "false")
    };
    let area = area
        .attr("id", id)
        .attr("readonly", "")
        .attr("aria-labelledby", &label_id)
        .prop("value", move || JsValue::from_str(&value()));
    let press = html("button")
        .click(move || copy(id, text(), said))
        .say(move || String::from(if said.get() == COPIED { COPIED } else { "Copy" }));
    html("div")
        .class("field")
        .child(html("h3").attr("id", &label_id).text(label))
        .maybe(choice)
        .child(html("div").class("with").child(area).child(press))
        .child(html("small").attr("role", "status").say(move || said.get().to_owned()))
}

fn select_all(event: Event) {
    event_target::<HtmlInputElement>(&event).select();
}

/// Returns a closed part in which the reader can paste a text instead of a file. `words` are its title and its button.
pub fn paste_field(id: &str, words: [&str; 2], example: &str, take: impl Fn(String) + 'static) -> El {
    let (pasted, label) = (RwSignal::new(String::new()), format!("{id}-label"));
    let area = html("textarea").attr("id", id).attr("rows", "3").attr("spellcheck", "false");
    let area = area.attr("aria-labelledby", &label).attr("placeholder", example);
    let area = area.on("input", move |event| pasted.set(event_target_value(&event)));
    let button = html("button").flag("disabled", move || pasted.with(|text| text.trim().is_empty()));
    let button = button.click(move || take(pasted.get_untracked())).text(words[1]);
    html("details")
        .child(html("summary").attr("id", &label).text(words[0]))
        .child(html("div").class("field").child(area).child(html("div").class("with").child(button)))
}

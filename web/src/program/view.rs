//! The panel with the editor, and the connection to the worker that runs the program. `program/program.js` has both; the
//! page loads it when the panel opens.
//!
//! The code comes only from this editor, from a file that the reader opens in it, and from the storage of the browser.

use std::cell::{Cell, RefCell};

use js_sys::{Array, Function, Promise};
use leptos::prelude::untrack;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::File;
use raft_core::Time;
use raft_sim_scenario::text::Text;
use wasm_bindgen_futures::JsFuture;

use super::{STAGES, Servers, Test, result, stored, text as says};
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{file_field, not_loaded, outer_link, save_file, text_button};
use crate::dom::{browser, js, lazy_script, scheduler};
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::side_panel::{PROGRAM, Panel, from_the_top};
use crate::state::tasks::Task;
use crate::text::language::Say as _;

/// The script with the editor and the worker.
const SCRIPT: &str = "program/program.js";

/// The time without typing before the program plays again, in milliseconds.
const REST: u64 = 400;

/// The largest file in bytes.
const MOST_BYTES: f64 = 1_000_000.0;

/// The function that receives the news of the tests.
type News = Closure<dyn FnMut(JsValue)>;

/// The state of the editor's files.
#[derive(Clone, PartialEq, Eq)]
enum Editor {
    Loads,
    Here,
    /// This file did not load.
    NotLoaded(String),
    /// The page was built without Node.js. The value is the command that installs it, or empty.
    NeedsNode(String),
}

/// The last order for the worker.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Order {
    Play,
    Test,
}

thread_local! {
    static EDITOR: RwSignal<Editor> = RwSignal::lasting(Editor::Loads);
    /// The file of the worker that did not load.
    static MISSING: RwSignal<Option<(String, Order)>> = RwSignal::lasting(None);
    /// The servers of the run; `None` until the reader has started a program.
    static SERVERS: RwSignal<Option<Servers>> = RwSignal::lasting(None);
    static CODE: RefCell<String> = const { RefCell::new(String::new()) };
    /// The number of changes of the code.
    static TURN: Cell<u64> = const { Cell::new(0) };
    static TESTS: RwSignal<Vec<Test>> = RwSignal::lasting(Vec::new());
    static TESTS_RUN: RwSignal<bool> = RwSignal::lasting(false);
    /// True if the code has changed since the tests started.
    static OUTDATED: RwSignal<bool> = RwSignal::lasting(false);
    /// The message about the editor or the tests.
    static SAID: RwSignal<Text> = RwSignal::lasting(Text::default());
    static HAS_SAID: Cell<bool> = const { Cell::new(false) };
    /// The reason why the program cannot run.
    static WRONG: RwSignal<String> = RwSignal::lasting(String::new());
    /// The function that ends the tests, and the receiver of their news.
    static END: RefCell<Option<Function>> = const { RefCell::new(None) };
    static NEWS: RefCell<Option<News>> = const { RefCell::new(None) };
    static TYPED: RefCell<Option<News>> = const { RefCell::new(None) };
}

/// The panel, as `app/side_panel.rs` lists it. The browser stores the code for the page itself, like saved runs, so a figure
/// has no such panel.
pub const PANEL: Panel =
    Panel { id: PROGRAM, title: says::TITLE, view: panel, open: |_| from_the_top(), needs: Some(Command::SavedRuns) };

/// Explains beside the code why the program cannot run. An empty text removes the explanation. Returns false if the panel
/// is closed.
pub fn explain(why: &str) -> bool {
    if !why.is_empty() {
        forget();
    }
    WRONG.with(|wrong| wrong.set_if_new(why.to_owned()));
    browser::by_id("program-code").is_some()
}

/// Says what happens to the program.
pub fn say(text: impl Into<Text>) {
    HAS_SAID.set(true);
    SAID.with(|said| said.set_if_new(text.into()));
}

/// Removes the message about the program, because another run opens.
pub fn forget() {
    // A first visit has no message, and does not load this code.
    if HAS_SAID.take() {
        SAID.with(|said| said.set(Text::default()));
    }
}

/// Names the servers of the run. Returns the previous ones.
pub fn show_servers(servers: Servers) -> Option<Servers> {
    SERVERS.with(|shown| {
        let before = shown.get_untracked();
        shown.set_if_new(Some(servers));
        before
    })
}

/// Plays a scenario with the program and returns the recording, or the reason why there is none. Returns `None` if the
/// worker does not load.
pub async fn play(text: &str, until: Time) -> Option<String> {
    let order = js::object(&[("code", code()), ("text", text.into()), ("until", (until.0 as f64).into())]);
    let mut begin = |done: Function, _| call("run", vec![order.clone(), done.into()], |_| ());
    let news = JsFuture::from(Promise::new(&mut begin)).await.ok()?;
    note_missing(&news, Order::Play);
    ["recording", "what"].into_iter().find_map(|name| js::get(&news, name).as_string())
}

/// Shows the file that the worker lacks. Any other news of the worker removes this message.
fn note_missing(news: &JsValue, order: Order) {
    let file = js::get(news, "file").as_string();
    if file.is_some() {
        forget();
    }
    MISSING.with(|missing| missing.set_if_new(file.map(|file| (file, order))));
}

/// Returns the code of the editor, for the script.
fn code() -> JsValue {
    CODE.with_borrow(|code| code.into())
}

/// Calls a function of the script, which loads first.
fn call(what: &'static str, given: Vec<JsValue>, then: impl FnOnce(JsValue) + 'static) {
    lazy_script::with(SCRIPT, "raftProgram", move |script| match script {
        Some(script) => {
            let given: Array = [what.into()].into_iter().chain(given).collect();
            then(script.apply(&JsValue::NULL, &given).unwrap_or_default());
        }
        None => EDITOR.with(|editor| editor.set(Editor::NotLoaded(SCRIPT.into()))),
    });
}

/// Returns the key of `raftlab play`, if this command serves the page.
pub fn key() -> Option<String> {
    browser::find("script[data-play]")?.get_attribute("data-play")
}

fn panel(page: Page) -> El {
    if key().is_some() {
        let starts = || SAID.with(|said| said.with(|said| said.as_str() == says::STARTS));
        let status = || html("p").attr("role", "status").class("program-says").text(says::STARTS);
        return html("div").class("program-note").when(starts, status).slot(move || Some(played(page)));
    }
    // The page in one file has its module at such an address.
    if browser::find("script[data-wasm^='blob:']").is_some() {
        return html("div").class("program-note").child(html("p").text(says::NOT_CONTAINED));
    }
    let editor = EDITOR.with(|editor| *editor);
    let load = move || {
        if editor.get_untracked() != Editor::Here {
            editor.set_if_new(Editor::Loads);
        }
    };
    load();
    let can_load = move || matches!(editor.get(), Editor::Loads | Editor::Here);
    let why_not = move || match editor.get() {
        Editor::Loads | Editor::Here => None,
        Editor::NotLoaded(file) => Some(not_loaded(&file, load)),
        Editor::NeedsNode(command) => Some(needs_node(&command)),
    };
    html("div")
        .class("program")
        .slot(why_not)
        .when(can_load, move || buttons(page))
        .when(move || editor.get() == Editor::Here, || untrack(|| stored::cards(replace)))
        .when(can_load, move || untrack(|| code_and_results(page)))
}

/// Returns the panel of `raftlab play`.
fn played(page: Page) -> El {
    let (words, button) = match other_servers() {
        None => (html("p").text(says::OUTSIDE), compare(page)),
        Some(words) => (words, text_button(says::RUN, move || run(page)).class("primary")),
    };
    html("div").child(words).child(html("div").class("actions").child(button))
}

/// Returns the sentences about the servers, if the reader has started a program and they do not run it.
fn other_servers() -> Option<El> {
    let (what, why) = match SERVERS.with(|servers| servers.get())? {
        Servers::Program => return None,
        Servers::Recording => (says::RECORDING, says::NOT_ASKED.into()),
        Servers::BuiltIn(why) => (says::BUILT_IN, why),
    };
    Some(html("p").child(html("b").text(what)).verbatim(" ").prose(why))
}

fn needs_node(command: &str) -> El {
    let (words, way) = match command {
        "" => (says::DOWNLOAD, outer_link("https://nodejs.org").verbatim("nodejs.org")),
        command => (says::INSTALL, html("code").verbatim(command)),
    };
    html("div")
        .class("program-note")
        .attr("role", "alert")
        .child(html("p").child(html("b").text(says::NEEDS_NODE)).verbatim(" ").text(words))
        .child(html("p").child(way))
        .child(html("p").prose(says::SERVE_AGAIN))
}

fn code_and_results(page: Page) -> El {
    let host = html("div").class("program-code").attr("id", "program-code");
    let code = stored::first();
    show(page, &host, code);
    let status = html("p").attr("role", "status").class("program-says");
    let wrong = html("p").attr("role", "alert").class("program-wrong");
    let is_tested = || TESTS.with(|tests| tests.with(|tests| !tests.is_empty()));
    let is_outdated = move || is_tested() && OUTDATED.with(|outdated| outdated.get());
    let never_ran = || SERVERS.with(|servers| servers.with(Option::is_none));
    let missing = move || {
        let (file, order) = MISSING.with(|missing| missing.get())?;
        Some(not_loaded(&file, move || try_again(page, order)))
    };
    // A stage is built again only with a new test of its own, so its button keeps the focus.
    let stages = STAGES.iter().fold(html("ol"), |list, stage| {
        let count = Memo::new(|| tests_of(stage.0).len());
        list.slot(move || {
            count.get();
            Some(untrack(|| of_stage(page, stage)))
        })
    });
    let side = html("div")
        .class("program-results")
        .attr("tabindex", "0")
        .slot(missing)
        .child(wrong.say(|| Text::verbatim(WRONG.with(|wrong| wrong.get()))))
        .child(status.say(|| SAID.with(|said| said.get())))
        .when(move || !is_tested(), || html("p").class("program-about").text(says::ABOUT))
        .when(never_ran, || html("p").class("program-about").text(says::NOT_YET))
        .slot(|| Some(other_servers()?.class("program-about")))
        .maybe(links())
        .when(is_outdated, || html("p").class("program-about").text(says::OUTDATED))
        .child(stages.class("program-stages").attr("aria-label", says::RESULTS));
    html("div").class("program-both").child(host).child(side)
}

/// Repeats the order for which the worker did not load.
fn try_again(page: Page, order: Order) {
    MISSING.with(|missing| missing.set(None));
    match order {
        Order::Test => test(),
        Order::Play if page.read(|playback| playback.live) => _ = page.dispatch(Task::ProgramChanged),
        Order::Play => run(page),
    }
}

/// Returns links to the docs if they exist: a release has them, a development build does not.
fn links() -> Option<El> {
    let docs = browser::root().get_attribute("data-docs")?;
    let link = |file: &str, words: &str| outer_link(&[&docs, file].concat()).text(words);
    let (guide, reference) =
        (link("own-raft.html", says::GUIDE), link("testing-your-raft.html#inputs", says::REFERENCE));
    Some(html("p").class("program-links").child(guide).child(reference))
}

/// Shows a code in the editor; without one, the template.
fn show(page: Page, host: &El, code: Option<String>) {
    say(says::LOADS);
    let mut is_first = true;
    let typed = Closure::new(move |text: JsValue| {
        let text = text.as_string().unwrap_or_default();
        CODE.set(text.clone());
        stored::report(&text, !is_first);
        if core::mem::take(&mut is_first) {
            EDITOR.with(|editor| editor.set_if_new(Editor::Here));
            return forget();
        }
        changed(page);
    });
    let given: Vec<JsValue> = vec![host.node().into(), code.into(), says::CODE.said().into(), typed.as_ref().clone()];
    TYPED.set(Some(typed));
    call("edit", [given, vec![Closure::once_into_js(failed)]].concat(), |_| ());
}

/// Shows why the editor does not load.
fn failed(news: JsValue) {
    let text = |name: &str| js::get(&news, name).as_string();
    let file = || Editor::NotLoaded(text("file").unwrap_or_default());
    EDITOR.with(|editor| editor.set(text("command").map_or_else(file, Editor::NeedsNode)));
}

/// Ends the tests of the old code. Lets the program play again after a pause in typing, if the servers run it.
fn changed(page: Page) {
    let turn = TURN.get() + 1;
    TURN.set(turn);
    OUTDATED.with(|outdated| outdated.set_if_new(true));
    if TESTS_RUN.with(|run| run.get_untracked()) {
        stop();
    }
    scheduler::later(REST, move || {
        if TURN.get() == turn && page.read(|playback| playback.live) {
            page.dispatch(Task::ProgramChanged);
        }
    });
}

/// Starts a run with the code. The last change of the code then needs no run of its own.
fn run(page: Page) {
    TURN.set(TURN.get() + 1);
    page.dispatch(Task::RunProgram);
}

fn buttons(page: Page) -> El {
    let button = |words: &'static str, act: fn(Page)| text_button(words, move || act(page));
    let runs = || TESTS_RUN.with(|run| run.get());
    let begin_or_end = move || if untrack(runs) { stop() } else { test() };
    let file = file_field(".mjs,.js,text/javascript", open);
    let save = |_| call("whole", vec![code(), saver()], |_| ());
    html("fieldset")
        .class("actions editor-bar")
        .flag("disabled", || EDITOR.with(|editor| editor.get() != Editor::Here))
        .child(button(says::RUN, run).class("primary"))
        .child(html("button").click(begin_or_end).say(move || if runs() { says::STOP } else { says::TEST }))
        .child(compare(page))
        .child(button(says::SAVE, save))
        .child(html("label").class("button").child(file).text(says::OPEN))
        .child(button(says::ANEW, |_| replace(None)))
}

fn compare(page: Page) -> El {
    text_button(says::COMPARE, move || _ = page.dispatch(Task::CompareWithRaft))
}

/// Returns the function that saves a text as a file.
fn saver() -> JsValue {
    Closure::once_into_js(|text: JsValue| save_file("raft.mjs", &text.as_string().unwrap_or_default()))
}

fn open(file: File) {
    spawn_local(async move {
        let code = if file.size() < MOST_BYTES { browser::read_file(&file).await } else { None };
        match code {
            Some(code) => replace(Some(code)),
            None => say(says::NO_FILE),
        }
    });
}

/// Replaces the code in the editor.
fn replace(code: Option<String>) {
    call("replace", vec![code.into()], |_| ());
}

fn stop() {
    if let Some(end) = END.take() {
        let _ = end.call0(&JsValue::NULL);
    }
    TESTS_RUN.with(|run| run.set(false));
    forget();
}

/// Starts the tests.
fn test() {
    TESTS.with(|tests| tests.set(Vec::new()));
    TESTS_RUN.with(|run| run.set(true));
    OUTDATED.with(|outdated| outdated.set(false));
    explain("");
    say(says::RUNS);
    let news = Closure::new(|news: JsValue| hear(&news));
    let given: Vec<JsValue> = vec![js::object(&[("code", code()), ("tests", true.into())]), news.as_ref().clone()];
    NEWS.set(Some(news));
    call("run", given, |end| END.set(end.dyn_into().ok()));
}

fn hear(news: &JsValue) {
    let text = |name: &str| js::get(news, name).as_string();
    let end = |words: Text| {
        TESTS_RUN.with(|run| run.set(false));
        say(words);
    };
    note_missing(news, Order::Test);
    match text("type").as_deref() {
        Some("missing") => TESTS_RUN.with(|run| run.set(false)),
        Some("test") => {
            let of = |name: &str| text(name).unwrap_or_default();
            let test = Test {
                stage: of("stage"),
                is_last: js::get(news, "last").is_truthy(),
                title: of("title"),
                passed: js::get(news, "passed").as_bool(),
                says: of("says"),
                recording: text("recording"),
            };
            if test.passed == Some(false) {
                say(says::failed(&test.stage));
                scheduler::later(0, || call("showFailure", Vec::new(), |_| ()));
            }
            TESTS.with(|tests| tests.update(|tests| tests.push(test)));
        }
        Some("done") if has_failed() => TESTS_RUN.with(|run| run.set(false)),
        Some("done") => end(says::PASSED.into()),
        _ => end(Text::verbatim(text("what").unwrap_or_default())),
    }
}

fn has_failed() -> bool {
    TESTS.with(|tests| tests.with_untracked(|tests| tests.iter().any(|test| test.passed == Some(false))))
}

fn tests_of(stage: &str) -> Vec<Test> {
    TESTS.with(|tests| tests.with(|tests| tests.iter().filter(|test| test.stage == stage).cloned().collect()))
}

/// Returns a stage with its result, and with the tests that did not pass.
fn of_stage(page: Page, &(name, about): &(&str, &str)) -> El {
    let tests = tests_of(name);
    let count = tests.iter().filter(|test| test.passed == Some(true)).count();
    let shown = tests.iter().filter(|test| test.passed != Some(true));
    html("li")
        .attr("data-result", result(&tests))
        .child(html("b").verbatim(name))
        .text(" ")
        .child(html("span").text(about))
        .maybe((count > 0).then(|| html("small").text(says::passed(count))))
        .children(shown.map(|test| of_test(page, test)))
}

fn of_test(page: Page, test: &Test) -> El {
    let show = test.recording.clone().map(|recording| {
        let show = move || _ = page.dispatch(Task::ShowRecording(recording.clone()));
        text_button(says::SHOW, show).class("primary")
    });
    let title = (!test.title.is_empty()).then(|| html("p").child(html("b").text(&test.title)));
    html("div").class("program-test").maybe(title).child(html("p").text(&test.says)).maybe(show)
}

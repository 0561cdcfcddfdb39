//! The connection to the editor and to the worker that runs the program. `program/program.js` has both; the page loads
//! it when the panel opens.
//!
//! The code comes only from this editor, from a file that the reader opens in it, and from the storage of the browser.

use std::cell::{Cell, RefCell};

use js_sys::{Array, Function, Promise};
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Element, File};
use raft_core::Time;
use raft_sim_scenario::text::Text;
use wasm_bindgen_futures::JsFuture;

use super::{Servers, Test, stored, text as texts};
use crate::dom::signal::SetIfNew as _;
use crate::dom::take_away::save_file;
use crate::dom::{browser, js, lazy_script, scheduler};
use crate::state::app_state::Page;
use crate::state::tasks::Task;
use crate::text::language::t;

/// The script with the editor and the worker.
const SCRIPT: &str = "program/program.js";

/// The time without typing before the program plays again, in milliseconds.
const REST: u64 = 400;

/// The largest file in bytes.
const MAX_FILE_BYTES: f64 = 1_000_000.0;

/// The function that receives the news of the tests.
type News = Closure<dyn FnMut(JsValue)>;

/// The state of the editor's files.
#[derive(Clone, PartialEq, Eq, Default)]
pub(super) enum Editor {
    #[default]
    Loads,
    Here,
    /// This file did not load.
    NotLoaded(String),
    /// The page was built without Node.js. The value is the command that installs it, or empty.
    NeedsNode(String),
}

/// The last order for the worker.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Order {
    Play,
    Test,
}

/// The reader's program, with its editor and its tests.
#[derive(Default)]
pub(super) struct ProgramState {
    pub(super) editor: RwSignal<Editor>,
    /// The file of the worker that did not load.
    pub(super) missing: RwSignal<Option<(String, Order)>>,
    /// The servers of the run; `None` until the reader has started a program.
    pub(super) servers: RwSignal<Option<Servers>>,
    pub(super) tests: RwSignal<Vec<Test>>,
    pub(super) tests_run: RwSignal<bool>,
    /// True if the code has changed since the tests started.
    pub(super) outdated: RwSignal<bool>,
    /// The message about the editor or the tests.
    pub(super) said: RwSignal<Text>,
    /// The reason why the program cannot run.
    pub(super) wrong: RwSignal<String>,
    code: RefCell<String>,
    /// The number of changes of the code.
    turn: Cell<u64>,
    /// The function that ends the tests, and the receiver of their news.
    end: RefCell<Option<Function>>,
    news: RefCell<Option<News>>,
    typed: RefCell<Option<News>>,
}

/// True if there is a message about the program.
#[derive(Default)]
struct HasSaid(Cell<bool>);

pub(super) fn state(page: Page) -> &'static ProgramState {
    page.state()
}

/// Explains beside the code why the program cannot run. An empty text removes the explanation. Returns false if the
/// panel is closed.
pub fn explain(page: Page, why: &str) -> bool {
    if !why.is_empty() {
        forget(page);
    }
    state(page).wrong.set_if_new(why.to_owned());
    browser::by_id("program-code").is_some()
}

/// Says what happens to the program.
pub fn say(page: Page, text: impl Into<Text>) {
    page.state::<HasSaid>().0.set(true);
    state(page).said.set_if_new(text.into());
}

/// Removes the message about the program, because another run opens.
pub fn forget(page: Page) {
    if page.state::<HasSaid>().0.take() {
        state(page).said.set(Text::default());
    }
}

/// Names the servers of the run. Returns the previous ones.
pub fn show_servers(page: Page, servers: Servers) -> Option<Servers> {
    let before = state(page).servers.get_untracked();
    state(page).servers.set_if_new(Some(servers));
    before
}

/// Plays a scenario with the program and returns the recording, or the reason why there is none. Returns `None` if the
/// worker does not load.
pub async fn play(page: Page, text: &str, until: Time) -> Option<String> {
    let order = js::object(&[("code", code(page)), ("text", text.into()), ("until", (until.0 as f64).into())]);
    let mut begin = |done: Function, _| call(page, "run", vec![order.clone(), done.into()], |_| ());
    let news = JsFuture::from(Promise::new(&mut begin)).await.ok()?;
    note_missing(page, &news, Order::Play);
    ["recording", "what"].into_iter().find_map(|name| js::get(&news, name).as_string())
}

/// Shows the file that the worker lacks. Any other news of the worker removes this message.
fn note_missing(page: Page, news: &JsValue, order: Order) {
    let file = js::get(news, "file").as_string();
    if file.is_some() {
        forget(page);
    }
    state(page).missing.set_if_new(file.map(|file| (file, order)));
}

/// Returns the code of the editor, for the script.
fn code(page: Page) -> JsValue {
    state(page).code.borrow().as_str().into()
}

/// Calls a function of the script, which loads first.
fn call(page: Page, what: &'static str, given: Vec<JsValue>, then: impl FnOnce(JsValue) + 'static) {
    lazy_script::with(SCRIPT, "raftProgram", move |script| match script {
        Some(script) => {
            let given: Array = [what.into()].into_iter().chain(given).collect();
            then(script.apply(&JsValue::NULL, &given).unwrap_or_default());
        }
        None => state(page).editor.set(Editor::NotLoaded(SCRIPT.into())),
    });
}

/// Returns the key of `raftlab play`, if this command serves the page.
pub fn key() -> Option<String> {
    browser::find("script[data-play]")?.get_attribute("data-play")
}

/// Repeats the order for which the worker did not load.
pub(super) fn try_again(page: Page, order: Order) {
    state(page).missing.set(None);
    match order {
        Order::Test => test(page),
        Order::Play if page.read(|playback| playback.has_live_program) => _ = page.dispatch(Task::ProgramChanged),
        Order::Play => run(page),
    }
}

/// Shows a code in the editor; without one, the template.
pub(super) fn show(page: Page, host: &Element, code: Option<String>) {
    say(page, texts::LOADS);
    let mut is_first = true;
    let typed = Closure::new(move |text: JsValue| {
        let text = text.as_string().unwrap_or_default();
        stored::report(page, &text, !is_first);
        state(page).code.replace(text);
        if core::mem::take(&mut is_first) {
            state(page).editor.set_if_new(Editor::Here);
            return forget(page);
        }
        changed(page);
    });
    let failed = Closure::once_into_js(move |news: JsValue| failed(page, &news));
    let given: Vec<JsValue> = vec![host.into(), code.into(), t(texts::CODE).into(), typed.as_ref().clone(), failed];
    state(page).typed.replace(Some(typed));
    call(page, "edit", given, |_| ());
}

/// Shows why the editor does not load.
fn failed(page: Page, news: &JsValue) {
    let text = |name: &str| js::get(news, name).as_string();
    let file = || Editor::NotLoaded(text("file").unwrap_or_default());
    state(page).editor.set(text("command").map_or_else(file, Editor::NeedsNode));
}

/// Ends the tests of the old code. Lets the program play again after a pause in typing, if the servers run it.
fn changed(page: Page) {
    let program = state(page);
    let turn = program.turn.get() + 1;
    program.turn.set(turn);
    program.outdated.set_if_new(true);
    if program.tests_run.get_untracked() {
        stop(page);
    }
    scheduler::later(REST, move || {
        if program.turn.get() == turn && page.read(|playback| playback.has_live_program) {
            page.dispatch(Task::ProgramChanged);
        }
    });
}

/// Starts a run with the code. The last change of the code then needs no run of its own.
pub(super) fn run(page: Page) {
    let turn = &state(page).turn;
    turn.set(turn.get() + 1);
    page.dispatch(Task::RunProgram);
}

/// Saves the code as a file.
pub(super) fn save(page: Page) {
    let save = Closure::once_into_js(|text: JsValue| save_file("raft.mjs", &text.as_string().unwrap_or_default()));
    call(page, "whole", vec![code(page), save], |_| ());
}

/// Opens a file in the editor.
pub(super) fn open(page: Page, file: File) {
    spawn_local(async move {
        let code = if file.size() < MAX_FILE_BYTES { browser::read_file(&file).await } else { None };
        match code {
            Some(code) => replace(page, Some(code)),
            None => say(page, texts::NO_FILE),
        }
    });
}

/// Replaces the code in the editor.
pub(super) fn replace(page: Page, code: Option<String>) {
    call(page, "replace", vec![code.into()], |_| ());
}

/// Ends the tests.
pub(super) fn stop(page: Page) {
    if let Some(end) = state(page).end.take() {
        let _ = end.call0(&JsValue::NULL);
    }
    state(page).tests_run.set(false);
    forget(page);
}

/// Starts the tests.
pub(super) fn test(page: Page) {
    let program = state(page);
    program.tests.set(Vec::new());
    program.tests_run.set(true);
    program.outdated.set(false);
    explain(page, "");
    say(page, texts::RUNS);
    let news = Closure::new(move |news: JsValue| hear(page, &news));
    let given: Vec<JsValue> = vec![js::object(&[("code", code(page)), ("tests", true.into())]), news.as_ref().clone()];
    program.news.replace(Some(news));
    call(page, "run", given, move |end| _ = program.end.replace(end.dyn_into().ok()));
}

fn hear(page: Page, news: &JsValue) {
    let ProgramState { tests, tests_run, .. } = state(page);
    let text = |name: &str| js::get(news, name).as_string();
    let end = |words: Text| {
        tests_run.set(false);
        say(page, words);
    };
    let has_failed = || tests.with_untracked(|tests| tests.iter().any(|test| test.passed == Some(false)));
    note_missing(page, news, Order::Test);
    match text("type").as_deref() {
        Some("missing") => tests_run.set(false),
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
                say(page, texts::failed(&test.stage));
                scheduler::later(0, move || call(page, "showFailure", Vec::new(), |_| ()));
            }
            tests.update(|tests| tests.push(test));
        }
        Some("done") if has_failed() => tests_run.set(false),
        Some("done") => end(texts::PASSED.into()),
        _ => end(Text::verbatim(text("what").unwrap_or_default())),
    }
}

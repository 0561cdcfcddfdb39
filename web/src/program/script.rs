//! The connection to the editor and to the worker that runs the program. `program/program.js` has both; the page loads
//! it when the panel opens.
//!
//! The script exports one function, whose first argument names the operation (see [`call`]). It answers through
//! callbacks, with *messages*: plain objects, whose `type` tells those of the worker apart.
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

use super::{Playing, Test, result_without_failure, stored, text as texts};
use crate::dom::copy_and_save::save_file;
use crate::dom::{browser, js, lazy_script, text_file};
use crate::host::{self, scheduler};
use crate::signal::SetIfNew as _;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::workspace::PROGRAM;
use crate::text::language::t;

/// The script with the editor and the worker.
const SCRIPT: &str = "program/program.js";

/// The time without typing before the program plays again.
const DEBOUNCE_MILLIS: u64 = 400;

const MAX_FILE_BYTES: f64 = 1_000_000.0;

type JsCallback = Closure<dyn FnMut(JsValue)>;

/// The state of the editor's files.
#[derive(Clone, PartialEq, Eq, Default)]
pub(super) enum Editor {
    #[default]
    Loading,
    Ready,
    /// This file did not load.
    NotLoaded(String),
    /// The page was built without Node.js. The value is the command that installs it, or empty.
    NeedsNode(String),
}

/// The work that the worker is asked to do.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Request {
    Play,
    Test,
}

/// The reader's program, with its editor and its tests.
#[derive(Default)]
pub(super) struct ProgramState {
    pub(super) editor: RwSignal<Editor>,
    /// The file of the worker that did not load, and the request that failed because of it.
    pub(super) missing_file: RwSignal<Option<(String, Request)>>,
    /// The servers of the run; `None` until the reader has started a program.
    pub(super) servers: RwSignal<Option<Playing>>,
    pub(super) tests: RwSignal<Vec<Test>>,
    pub(super) is_testing: RwSignal<bool>,
    /// True if the code has changed since the tests started.
    pub(super) outdated: RwSignal<bool>,
    /// The message about the editor or the tests.
    pub(super) status: RwSignal<Text>,
    /// The reason why the program cannot run.
    pub(super) error: RwSignal<String>,
    code: RefCell<String>,
    /// Increases with each change of the code, so that an older timer has no effect.
    edit_count: Cell<u64>,
    /// The script's function that ends the tests.
    stop_tests: RefCell<Option<Function>>,

    // These are kept because JavaScript cannot call a dropped closure.
    on_test_message: RefCell<Option<JsCallback>>,
    on_code: RefCell<Option<JsCallback>>,
}

/// True if [`ProgramState::status`] has a message. [`say`] sets it, and [`forget`] clears it.
#[derive(Default)]
struct HasStatus(Cell<bool>);

pub(super) fn state(page: Page) -> &'static ProgramState {
    page.state()
}

/// Explains beside the code why the program cannot run. An empty text removes the explanation. Returns false if the
/// panel is closed.
pub fn explain(page: Page, why: &str) -> bool {
    if !why.is_empty() {
        forget(page);
    }
    state(page).error.set_if_new(why.to_owned());
    browser::by_id("program-code").is_some()
}

/// Says what happens to the program.
pub fn say(page: Page, text: impl Into<Text>) {
    page.state::<HasStatus>().0.set(true);
    state(page).status.set_if_new(text.into());
}

/// Removes the message of [`say`], if there is one.
pub fn forget(page: Page) {
    if page.state::<HasStatus>().0.take() {
        state(page).status.set(Text::default());
    }
}

/// Names the servers of the run.
pub fn show_servers(page: Page, servers: Playing) {
    state(page).servers.set_if_new(Some(servers));
}

/// Plays a scenario with the program and returns the recording, or the reason why there is none. Returns `None` if the
/// worker does not load.
pub async fn play(page: Page, text: &str, until: Time) -> Option<String> {
    let request = js::object(&[("code", code(page)), ("text", text.into()), ("until", (until.0 as f64).into())]);
    let mut send = |resolve: Function, _reject| call(page, "run", vec![request.clone(), resolve.into()], |_| ());
    let message = JsFuture::from(Promise::new(&mut send)).await.ok()?;

    update_missing_file(page, &message, Request::Play);
    string_field(&message, "recording").or_else(|| string_field(&message, "what"))
}

fn string_field(message: &JsValue, name: &str) -> Option<String> {
    js::get(message, name).as_string()
}

/// Shows the file that the worker lacks. Any other message of the worker removes this note.
fn update_missing_file(page: Page, message: &JsValue, request: Request) {
    let file = string_field(message, "file");
    if file.is_some() {
        forget(page);
    }
    state(page).missing_file.set_if_new(file.map(|file| (file, request)));
}

/// Returns the code of the editor, for the script.
fn code(page: Page) -> JsValue {
    state(page).code.borrow().as_str().into()
}

/// Takes the stored code as the program, even if the editor is closed. Returns false if there is none.
pub fn use_stored_code(page: Page) -> bool {
    let Some(code) = stored::initial_code(page) else { return false };
    state(page).code.replace(code);
    true
}

/// Calls a function of the script, which loads first. `then` gets its return value.
fn call(page: Page, operation: &'static str, arguments: Vec<JsValue>, then: impl FnOnce(JsValue) + 'static) {
    lazy_script::with(SCRIPT, "raftProgram", move |script| match script {
        Some(script) => {
            let arguments: Array = [operation.into()].into_iter().chain(arguments).collect();
            then(script.apply(&JsValue::NULL, &arguments).unwrap_or_default());
        }
        None => state(page).editor.set(Editor::NotLoaded(SCRIPT.into())),
    });
}

/// Returns the key of `raftlab play`, if this command serves the page.
pub fn key() -> Option<String> {
    browser::find("script[data-play]")?.get_attribute("data-play")
}

/// Repeats the request for which the worker did not load.
pub(super) fn try_again(page: Page, request: Request) {
    state(page).missing_file.set(None);
    match request {
        Request::Test => start_tests(page),
        Request::Play if page.read(|playback| playback.has_live_program()) => _ = page.dispatch(Task::ProgramChanged),
        Request::Play => run(page),
    }
}

/// Shows a code in the editor; without one, the template.
pub(super) fn show_editor(page: Page, host: &Element, code: Option<String>) {
    say(page, texts::LOADS);

    // The editor reports its code once when it opens, and then after each change.
    let mut is_open = false;
    let on_code = Closure::new(move |code: JsValue| {
        let code = code.as_string().unwrap_or_default();
        if is_open {
            // This must precede `set_shown`, after which the code of another tab would look like the user's edit.
            stored::save(page, &code);
        }
        stored::set_shown(page, &code);
        state(page).code.replace(code);

        if is_open {
            code_changed(page);
        } else {
            is_open = true;
            state(page).editor.set_if_new(Editor::Ready);
            forget(page);
        }
    });
    let on_error = Closure::once_into_js(move |message: JsValue| show_load_error(page, &message));

    let label = t(texts::CODE);
    let arguments: Vec<JsValue> = vec![host.into(), code.into(), label.into(), on_code.as_ref().clone(), on_error];
    state(page).on_code.replace(Some(on_code));
    call(page, "edit", arguments, |_| ());
}

fn show_load_error(page: Page, message: &JsValue) {
    state(page).editor.set(match string_field(message, "command") {
        Some(command) => Editor::NeedsNode(command),
        None => Editor::NotLoaded(string_field(message, "file").unwrap_or_default()),
    });
}

/// Ends the tests of the old code. Lets the program play again after a pause in typing, if the servers run it.
fn code_changed(page: Page) {
    let program = state(page);
    let this_edit = program.edit_count.get() + 1;
    program.edit_count.set(this_edit);

    program.outdated.set_if_new(true);
    if program.is_testing.get_untracked() {
        stop_tests(page);
    }

    scheduler::later(DEBOUNCE_MILLIS, move || {
        if program.edit_count.get() == this_edit && page.read(|playback| playback.has_live_program()) {
            page.dispatch(Task::ProgramChanged);
        }
    });
}

/// Starts a run with the code. The last change of the code then needs no run of its own.
pub(super) fn run(page: Page) {
    let edit_count = &state(page).edit_count;
    edit_count.set(edit_count.get() + 1);
    page.dispatch(Task::RunProgram);
}

/// Saves the code as a file.
pub(super) fn save(page: Page) {
    let save = Closure::once_into_js(|text: JsValue| save_file("raft.mjs", &text.as_string().unwrap_or_default()));
    // The script joins the code and the protocol module into one file, which `raftlab test` accepts.
    call(page, "whole", vec![code(page), save], |_| ());
}

/// Opens a file in the editor.
pub(super) fn open(page: Page, file: File) {
    spawn_local(async move {
        if file.size() >= MAX_FILE_BYTES {
            return say(page, texts::NO_FILE);
        }
        match text_file::read(&file).await {
            Ok(code) => stored::begin_code(page, Some(code)),
            Err(reason) => say(page, reason),
        }
    });
}

/// Replaces the code in the editor; `None` stands for the template.
pub(super) fn replace(page: Page, code: Option<String>) {
    call(page, "replace", vec![code.into()], |_| ());
}

pub(super) fn stop_tests(page: Page) {
    if let Some(stop) = state(page).stop_tests.take() {
        let _ = stop.call0(&JsValue::NULL);
    }
    state(page).is_testing.set(false);
    forget(page);
}

/// Opens the panel, and tests the program there.
pub fn show_tests(page: Page) {
    page.show_panel(PROGRAM);
    host::focus_soon("tab-program");
    if !state(page).is_testing.get_untracked() {
        start_tests(page);
    }
}

pub(super) fn start_tests(page: Page) {
    let program = state(page);
    program.tests.set(Vec::new());
    program.is_testing.set(true);
    program.outdated.set(false);
    explain(page, "");
    say(page, texts::RUNS);

    let request = js::object(&[("code", code(page)), ("tests", true.into())]);
    let on_message = Closure::new(move |message: JsValue| receive_test_message(page, &message));
    let arguments: Vec<JsValue> = vec![request, on_message.as_ref().clone()];
    program.on_test_message.replace(Some(on_message));
    call(page, "run", arguments, move |stop| _ = program.stop_tests.replace(stop.dyn_into().ok()));
}

fn receive_test_message(page: Page, message: &JsValue) {
    update_missing_file(page, message, Request::Test);

    let kind = string_field(message, "type");
    if kind.as_deref() == Some("test") {
        return add_test_result(page, message);
    }

    // Any other message ends the tests.
    let program = state(page);
    program.is_testing.set(false);

    let has_failed = program.tests.with_untracked(|tests| tests.iter().any(|test| test.passed == Some(false)));
    match kind.as_deref() {
        // A missing file and a failed test are already shown.
        Some("missing") => {}
        Some("done") if has_failed => {}
        Some("done") => say(page, program.tests.with_untracked(|tests| result_without_failure(tests))),
        _ => say(page, Text::verbatim(string_field(message, "what").unwrap_or_default())),
    }
}

fn add_test_result(page: Page, message: &JsValue) {
    let test = Test {
        stage: string_field(message, "stage").unwrap_or_default(),
        is_last: js::get(message, "last").is_truthy(),
        title: string_field(message, "title").unwrap_or_default(),
        passed: js::get(message, "passed").as_bool(),
        message: string_field(message, "says").unwrap_or_default(),
        recording: string_field(message, "recording"),
    };

    if test.passed == Some(false) {
        say(page, texts::failed(&test.stage));
        // The script scrolls to the failure, which must be rendered first.
        scheduler::later(0, move || call(page, "showFailure", Vec::new(), |_| ()));
    }
    state(page).tests.update(|tests| tests.push(test));
}

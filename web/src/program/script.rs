//! The connection to the editor and to the worker that runs the program. `program/program.js` has both; the page loads
//! it when the panel opens.
//!
//! The script exports one function, whose first argument names the operation (see [`call`]). It answers through
//! callbacks, with *messages*: plain objects, whose `type` tells those of the worker apart.
//!
//! The code comes only from this editor, from a file that the reader opens in it, and from the storage of the browser.

use std::cell::RefCell;

use js_sys::{Array, Function};
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Element, File};
use raft_sim_scenario::text::Text;

use super::session::{Editor, Request, explain, forget, say, state, update_missing_file};
use super::{Test, result_without_failure, stored, stored_view, text as texts};
use crate::dom::copy_and_save::save_file;
use crate::dom::{js, lazy_script, text_file};
use crate::host::{self, scheduler};
use crate::signal::SetIfNew as _;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::workspace::PROGRAM;
use crate::text::language::t;

/// The time without typing before the program plays again.
const DEBOUNCE_MILLIS: u64 = 400;

const MAX_FILE_BYTES: f64 = 1_000_000.0;

type JsCallback = Closure<dyn FnMut(JsValue)>;

/// The functions that the page and the script have given each other. JavaScript cannot call a dropped closure.
#[derive(Default)]
struct Callbacks {
    /// The script's function that ends the tests.
    stop_tests: RefCell<Option<Function>>,
    on_test_message: RefCell<Option<JsCallback>>,
    on_code: RefCell<Option<JsCallback>>,
}

fn callbacks(page: Page) -> &'static Callbacks {
    page.state()
}

fn string_field(message: &JsValue, name: &str) -> Option<String> {
    js::get(message, name).as_string()
}

/// Returns the code of the editor, for the script.
fn code(page: Page) -> JsValue {
    state(page).code.borrow().as_str().into()
}

/// Calls a function of the script, which loads first. `then` gets its return value.
fn call(page: Page, operation: &'static str, arguments: Vec<JsValue>, then: impl FnOnce(JsValue) + 'static) {
    lazy_script::with_program(move |script| match script {
        Some(script) => {
            let arguments: Array = [operation.into()].into_iter().chain(arguments).collect();
            then(script.apply(&JsValue::NULL, &arguments).unwrap_or_default());
        }
        None => state(page).editor.set(Editor::NotLoaded(lazy_script::PROGRAM.into())),
    });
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
    callbacks(page).on_code.replace(Some(on_code));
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
            Ok(code) => stored_view::begin_code(page, Some(code)),
            Err(reason) => say(page, reason),
        }
    });
}

/// Replaces the code in the editor; `None` stands for the template.
pub(super) fn replace(page: Page, code: Option<String>) {
    call(page, "replace", vec![code.into()], |_| ());
}

pub(super) fn stop_tests(page: Page) {
    if let Some(stop) = callbacks(page).stop_tests.take() {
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
    callbacks(page).on_test_message.replace(Some(on_message));
    call(page, "run", arguments, move |stop| _ = callbacks(page).stop_tests.replace(stop.dyn_into().ok()));
}

fn receive_test_message(page: Page, message: &JsValue) {
    update_missing_file(page, string_field(message, "file"), Request::Test);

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

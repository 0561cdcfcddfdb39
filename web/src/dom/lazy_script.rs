//! Scripts that are loaded on demand. Each one defines one function of the window.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Function;
use leptos::prelude::*;

use super::{browser, js};

thread_local! {
    /// The number of scripts that failed to load. A browser remembers a failure by its URL, so the next attempt has
    /// this number in its query.
    static FAILURES: Cell<u32> = const { Cell::new(0) };
}

/// Loads a script if necessary, and passes its function `name` to `then`. After a failure it passes `None`, and the
/// next call tries again.
pub fn with(file: &'static str, name: &'static str, then: impl FnOnce(Option<Function>) + 'static) {
    if let Some(function) = js::function(&browser::window(), name) {
        return then(Some(function));
    }
    // The single-file page runs all of its scripts at its start, and can load no others.
    if browser::is_one_file() {
        return then(None);
    }

    // The handlers of `load` and `error` share `then`, which can run only once.
    let then = Rc::new(Cell::new(Some(then)));
    append_script(file, move || {
        let function = js::function(&browser::window(), name);
        if function.is_none() {
            FAILURES.set(FAILURES.get() + 1);
        }
        if let Some(then) = then.take() {
            then(function);
        }
    });
}

/// The script with the editor of the user's program, and with its worker.
pub const PROGRAM: &str = "program/program.js";

/// Does the same for [`PROGRAM`]. The first argument of its function names the operation.
pub fn with_program(then: impl FnOnce(Option<Function>) + 'static) {
    with(PROGRAM, "raftProgram", then);
}

/// Adds a `<script>` to the document, and calls `on_end` when it has loaded or failed.
fn append_script(file: &str, on_end: impl Fn() + Clone + 'static) {
    let url = browser::versioned(file);
    let source = match FAILURES.get() {
        0 => url,
        failures => format!("{url}?again={failures}"),
    };

    let on_error = on_end.clone();
    let script = move || {
        view! {
            <script
                type="module"
                crossorigin="anonymous"
                src=source
                on:load=move |_| on_end()
                on:error=move |_| on_error()
            />
        }
    };

    if let Some(head) = browser::document().head() {
        // The script outlives the view that asked for it.
        Owner::default().with(|| leptos::mount::mount_to(head.into(), script).forget());
    }
}

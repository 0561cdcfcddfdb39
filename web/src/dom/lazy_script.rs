//! Scripts that are loaded on demand. Each one defines one function of the window.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Function;
use leptos::prelude::*;

use super::{browser, js};

thread_local! {
    /// The number of scripts that failed to load. A browser remembers a failure by its address, so the next attempt has
    /// this number in its query.
    static FAILURES: Cell<u32> = const { Cell::new(0) };
}

/// Passes the function of a script to `then` after loading; `None` if loading fails. The next call then tries again.
pub fn with(address: &'static str, name: &'static str, then: impl FnOnce(Option<Function>) + 'static) {
    if let Some(there) = js::function(&browser::window(), name) {
        return then(Some(there));
    }
    // The page in one file runs all of its scripts at its start, and can load no others.
    if browser::is_one_file() {
        return then(None);
    }
    let then = Rc::new(Cell::new(Some(then)));
    let arrived = move || {
        let function = js::function(&browser::window(), name);
        FAILURES.set(FAILURES.get() + u32::from(function.is_none()));
        then.take().into_iter().for_each(|then| then(function.clone()));
    };
    let address = browser::versioned(address);
    let source = match FAILURES.get() {
        0 => address,
        failures => format!("{address}?again={failures}"),
    };
    let failed = arrived.clone();
    let script = move || {
        view! {
            <script
                type="module"
                crossorigin="anonymous"
                src=source
                on:load=move |_| arrived()
                on:error=move |_| failed()
            />
        }
    };
    if let Some(head) = browser::document().head() {
        // The script outlives the view that asked for it.
        Owner::default().with(|| leptos::mount::mount_to(head.into(), script).forget());
    }
}

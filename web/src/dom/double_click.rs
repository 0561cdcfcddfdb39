//! The rule for double clicks: a further click counts only if the command of the first one is still under the pointer.
//!
//! The first click can put another control there, or give its own button another meaning, and the user has not read
//! either. A command is the name of its control, so it does not matter whether the element was rebuilt. A control
//! whose name changes while it does the same, such as *Write x=2*, names its command in `data-command`.

use std::cell::RefCell;

use leptos::web_sys::Event;

use super::events::{intercept, swallow};
use super::{browser, js};

const CONTROLS: &str = "button, a[href], label, summary, input, select, textarea, \
                        [role=button], [role=switch], [role=tab], [role=option], [role=slider]";

thread_local! {
    /// The command of the latest first click; `None` if it has hit no control.
    static FIRST_COMMAND: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Starts to apply the rule.
pub fn guard() {
    // The press moves the focus and opens lists, and the page can change again before the release.
    for event in ["mousedown", "click"] {
        intercept(event, Box::new(|event| check(&event)));
    }
}

fn check(event: &Event) {
    // The browser counts the clicks of a series. A click by the keyboard or a script has the number 0.
    let number = js::number(event, "detail");
    if number == 1.0 {
        FIRST_COMMAND.set(command_at(event));
    } else if number > 1.0 && FIRST_COMMAND.with_borrow(|first| *first != command_at(event)) {
        swallow(event);
    }
}

fn command_at(event: &Event) -> Option<String> {
    let control = browser::closest(&browser::target(event)?, CONTROLS)?;
    // A click on a label reaches its field, too.
    let control = browser::closest(&control, "label").unwrap_or(control);

    let name = control.get_attribute("data-command").or_else(|| control.get_attribute("aria-label"));
    name.or_else(|| control.text_content())
}

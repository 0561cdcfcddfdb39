//! The dialog that checks and replays another implementation's log. It shows the servers, their logs, the lines, the
//! space-time diagram and the violations.

use std::cell::RefCell;

use leptos::prelude::*;
use leptos::web_sys::{Event, File, HtmlInputElement};
use raft_sim_traces as foreign_traces;

use super::desk::TraceDesk;
use super::leaders_view::TraceLeaders;
use super::replay_view::TraceReplay;
use super::report_view::{KnownProblems, TraceFindings, TraceVerdict};
use super::{Walk, text as texts};
use crate::components::modal::Modal;
use crate::dom::fields::{Labelled, PasteField};
use crate::dom::flow::Anew;
use crate::dom::widgets::Prose;
use crate::state::page::{Dialog, Page, use_page};
use crate::text::language::t;

/// The maximum number of events that are taken from the page's own run.
const MAX_EVENTS: usize = 50_000;

/// The dropped files that the dialog opens.
#[derive(Default)]
struct DroppedLogs(RefCell<Vec<File>>);

/// Opens the dialog with these files.
pub fn open(page: Page, files: Vec<File>) {
    page.state::<DroppedLogs>().0.replace(files);
    page.open_dialog(Dialog::Trace);
}

/// Opens the dialog with the text of a log.
pub fn open_text(page: Page, text: &str) {
    let parts = js_sys::Array::of1(&text.into());
    open(page, File::new_with_str_sequence(&parts, "").into_iter().collect());
}

/// The dialog that checks a log.
#[component]
pub fn TraceDialog() -> impl IntoView {
    let page = use_page();
    page.pause_behind_dialog();
    let desk = TraceDesk::new(page);
    let dropped = page.state::<DroppedLogs>().0.take();
    if dropped.is_empty() {
        desk.reopen();
    } else {
        desk.open_files(dropped);
    }

    let problems = move || {
        let problems = desk.problems.get();
        (!problems.is_empty()).then(|| view! { <KnownProblems problems /> })
    };
    let result = move || {
        desk.log_changed.track();
        let has_steps = desk.peek(Walk::is_empty) == Some(false);
        has_steps.then(|| {
            view! {
                <div class="compare-both">
                    <TraceVerdict desk />
                    <TraceFindings desk />
                    <TraceLeaders desk />
                    <TraceReplay desk />
                </div>
            }
        })
    };

    view! {
        <Modal title=texts::TITLE>
            <div class="compare trace">
                <p>
                    <Prose words=texts::ABOUT />
                </p>
                <TraceSource desk />
                <p role="status">{move || t(desk.progress.get().map(texts::reading).unwrap_or_default())}</p>
                <Anew view=problems />
                <p class="warm" role="alert">
                    {move || t(desk.error.get())}
                </p>
                <Anew view=result />
            </div>
        </Modal>
    }
}

/// The three ways to open a log: files, the run of the page, and pasted text.
#[component]
fn TraceSource(desk: TraceDesk) -> impl IntoView {
    let page = use_page();

    let open_files = move |event: Event| {
        if let Some(files) = event_target::<HtmlInputElement>(&event).files() {
            desk.open_files((0..files.length()).filter_map(|index| files.get(index)).collect());
        }
    };
    let open_this_run = move |_| {
        let states = page.read(|playback| playback.until_present()).states_within(MAX_EVENTS);
        let trace = foreign_traces::write(page.scenario(), Some(page.now()), states);
        // A verdict on a part of the run would look like one on all of it.
        match trace.warning() {
            Some(warning) => desk.refuse_unread(warning),
            None => desk.open_text(trace.text),
        }
    };

    let example = "{\"server\":\"S2\",\"event\":\"vote\",\"term\":5,\"for\":\"S1\"}";
    view! {
        <div class="trace-source">
            <Labelled name=texts::FILE>
                " " <input type="file" multiple id="trace-file" on:change=open_files />
            </Labelled>
            <button on:click=open_this_run>{t(texts::THIS_RUN)}</button>
            <PasteField
                id="trace-text"
                title=texts::PASTE
                button=texts::READ
                example
                take=move |text| desk.open_text(text)
            />
        </div>
    }
}

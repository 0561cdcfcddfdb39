//! The user's program: its code, the messages beside it, and its requests to the worker.

use std::cell::{Cell, RefCell};

use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::{Playing, Test, stored};
use crate::host::{self, ProgramReply};
use crate::signal::*;
use crate::state::page::Page;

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
    pub(super) code: RefCell<String>,
    /// Increases with each change of the code, so that an older timer has no effect.
    pub(super) edit_count: Cell<u64>,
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
    host::has_element("#program-code")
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

/// Takes the stored code as the program, even if the editor is closed. Returns false if there is none.
pub fn use_stored_code(page: Page) -> bool {
    let Some(code) = stored::initial_code(page) else { return false };
    state(page).code.replace(code);
    true
}

/// Plays a scenario with the program and returns the recording, or the reason why there is none. Returns `None` if the
/// worker does not load.
pub async fn play(page: Page, text: &str, until: Time) -> Option<String> {
    let code = state(page).code.borrow().clone();
    let on_missing = move |script: &str| state(page).editor.set(Editor::NotLoaded(script.into()));
    let (text, missing_file) = match host::run_program(&code, text, until, on_missing).await {
        ProgramReply::Text(text) => (Some(text), None),
        ProgramReply::MissingFile(file) => (None, Some(file)),
        ProgramReply::Nothing => (None, None),
    };

    update_missing_file(page, missing_file, Request::Play);
    text
}

/// Shows the file that the worker lacks. Any other message of the worker removes this note.
pub(super) fn update_missing_file(page: Page, file: Option<String>, request: Request) {
    if file.is_some() {
        forget(page);
    }
    state(page).missing_file.set_if_new(file.map(|file| (file, request)));
}

//! The linked files and the worker of the user's program. Both answer like a download. No `raftlab play` is running.

use futures::channel::oneshot;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::document;
use crate::host::ProgramReply;

/// Returns the recording of a program's code for the text of a scenario up to a time, or else an error message.
pub type Program = fn(code: &str, scenario: &str, until: Time) -> String;

/// Waits like a download. Returns false if it fails.
async fn arrives() -> bool {
    let (sender, receiver) = oneshot::channel();
    document().downloads.add(None, move |has_arrived| _ = sender.send(has_arrived));
    receiver.await.unwrap_or_default()
}

pub async fn fetch_linked_file(url: &str) -> Result<String, Text> {
    let file = if arrives().await { document().browser.files.borrow().get(url).cloned() } else { None };
    file.ok_or_else(|| Text::verbatim("The browser has no such file."))
}

pub async fn run_program(
    code: &str,
    scenario: &str,
    until: Time,
    _on_missing: impl Fn(&str) + Copy + 'static,
) -> ProgramReply {
    let program = if arrives().await { document().browser.program.get() } else { None };
    match program {
        Some(program) => ProgramReply::Text(program(code, scenario, until)),
        None => ProgramReply::MissingFile("program/worker.js".into()),
    }
}

pub fn served_key() -> Option<String> {
    None
}

pub fn served_link() -> Option<String> {
    None
}

pub async fn request_raftlab(_url: &str, _body: Option<&str>) -> Option<String> {
    None
}

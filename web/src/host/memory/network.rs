//! The linked files, which answer like a download. There is no worker for the user's program, and no `raftlab play`.

use futures::channel::oneshot;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::document;
use crate::host::ProgramReply;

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
    _code: &str,
    _scenario: &str,
    _until: Time,
    _on_missing: impl Fn(&str) + Copy + 'static,
) -> ProgramReply {
    ProgramReply::MissingFile("program/worker.js".into())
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

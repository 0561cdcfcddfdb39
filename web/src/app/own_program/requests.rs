//! Sends requests to the user's program, in the page's interpreter or behind `raftlab play`, and shows their errors.

use raft_core::Time;
use raft_sim_suite::recording;
use raft_sim_suite::run::Played;

use super::{Failure, has_live_program, replay, runs_in_page, state};
use crate::host::{self, scheduler};
use crate::program::{session as editor, text as texts};
use crate::state::page::{Notice, Page, Topic};
use crate::text::common::NOT_LOADED;

/// The time before another attempt after an error.
const RETRY_MILLIS: u64 = 1_000;

/// Sends a scenario to the program, and calls `then` with the result. Does nothing while the program is busy.
/// After an error, it shows the error and never calls `then`.
pub(super) fn play(page: Page, text: String, until: Time, then: impl FnOnce(Page, Played) + 'static) {
    if state(page).is_busy.replace(true) {
        return;
    }

    scheduler::spawn(async move {
        let reply = if runs_in_page(page) {
            editor::play(page, &text, until).await
        } else {
            host::request_raftlab(&format!("run?{}", until.0), Some(&text)).await
        };

        let Some(played) = reply.as_deref().and_then(recording::read) else {
            // A reply that is not a recording is an error message.
            report_error(page, reply);
            // Staying busy keeps the next frame from repeating the failed request at once.
            return scheduler::later(RETRY_MILLIS, move || state(page).is_busy.set(false));
        };

        state(page).is_busy.set(false);
        let diagnosis = reply.as_deref().and_then(recording::diagnosis);
        state(page).failure.replace(diagnosis.map(|diagnosis| Failure { scenario_text: text, diagnosis }));

        // The error of an earlier request no longer applies.
        editor::explain(page, "");
        page.withdraw_notice(Topic::ProgramError);
        then(page, played);
    });
}

/// Shows an error beside the code, or else in a notice. `message` is `None` if no reply came.
fn report_error(page: Page, message: Option<String>) {
    let error = Notice { head: texts::CANNOT_CONTINUE.into(), topic: Topic::ProgramError, ..Notice::default() };
    if runs_in_page(page) {
        let is_shown_in_editor = editor::explain(page, message.as_deref().unwrap_or_default());
        if is_shown_in_editor {
            return;
        }
        if message.is_none() {
            return page.report(Notice { text: NOT_LOADED.into(), ..error });
        }
    }

    page.report(Notice { quote: message.unwrap_or("raftlab play has ended.".into()), ..error });
}

/// Polls `raftlab play` for the version of the program's files, and replays the run after each change.
/// `known_version` is empty for the first request.
pub(super) fn watch_files(page: Page, known_version: String) {
    scheduler::spawn(async move {
        let Some(version) = host::request_raftlab(&format!("changed?{known_version}"), None).await else {
            return scheduler::later(RETRY_MILLIS, move || watch_files(page, known_version));
        };

        let has_changed = !known_version.is_empty() && version != known_version;
        if has_changed && has_live_program(page) {
            replay(page);
        }
        watch_files(page, version);
    });
}

//! The runs whose links have been checked. Unpacking a link takes about a frame, so each run is checked only once,
//! and the dialog checks a long list piece by piece before it reads the list.

use std::cell::RefCell;

use super::json::read_run;
use super::{MAX_RUNS, SavedRun, SavedRunError};

/// The number of remembered runs: those of the storage and of a file, and some of their earlier versions.
const CAPACITY: usize = 3 * MAX_RUNS;

type Outcome = Result<SavedRun, SavedRunError>;

thread_local! {
    /// The JSON of each run with its outcome, the oldest first.
    static CHECKED: RefCell<Vec<(String, Outcome)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the run with this JSON.
pub(super) fn read(json: &str) -> Outcome {
    CHECKED.with_borrow_mut(|checked| {
        if let Some((_, outcome)) = checked.iter().find(|(known, _)| known == json) {
            return outcome.clone();
        }

        if checked.len() == CAPACITY {
            _ = checked.remove(0);
        }
        let outcome = read_run(json);
        checked.push((json.to_owned(), outcome.clone()));
        outcome
    })
}

/// Returns the JSON of those runs in a list that have not been checked. A list with too many runs has none, because
/// its file is refused at once.
#[cfg(target_arch = "wasm32")]
pub(super) fn missing_in(list: &str) -> Vec<String> {
    let runs = super::json::run_texts(list);
    if runs.len() > MAX_RUNS {
        return Vec::new();
    }

    let is_checked = |json: &str| CHECKED.with_borrow(|checked| checked.iter().any(|(known, _)| known == json));
    runs.into_iter().filter(|json| !is_checked(json)).map(String::from).collect()
}

//! The runs whose links have been checked. Unpacking a long link takes a frame, so each run is checked only once,
//! and the dialog checks a long list piece by piece before it reads the list.

use std::cell::RefCell;

use super::json::{read_run, run_texts};
use super::{MAX_RUNS, SavedRun, SavedRunError};

/// The number of remembered runs: those of the storage and of a file, and some of their earlier versions.
const CAPACITY: usize = 3 * MAX_RUNS;

type Outcome = Result<SavedRun, SavedRunError>;

/// The JSON of each checked run with its outcome, the oldest first: `page.state::<CheckedRuns>()`.
#[derive(Debug, Default)]
pub struct CheckedRuns(RefCell<Vec<(String, Outcome)>>);

impl CheckedRuns {
    /// Returns the run with this JSON.
    pub fn read(&self, json: &str) -> Outcome {
        let mut checked = self.0.borrow_mut();
        if let Some((_, outcome)) = checked.iter().find(|(known, _)| known == json) {
            return outcome.clone();
        }

        if checked.len() == CAPACITY {
            _ = checked.remove(0);
        }
        let outcome = read_run(json);
        checked.push((json.to_owned(), outcome.clone()));
        outcome
    }

    /// Returns the JSON of those runs in a list that have not been checked. A list with too many runs has none,
    /// because its file is refused at once.
    pub fn missing_in(&self, list: &str) -> Vec<String> {
        let runs = run_texts(list);
        if runs.len() > MAX_RUNS {
            return Vec::new();
        }

        let checked = self.0.borrow();
        runs.into_iter().filter(|json| checked.iter().all(|(known, _)| known != json)).map(String::from).collect()
    }
}

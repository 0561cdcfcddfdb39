//! The end of the process at a signal such as Ctrl+C, which runs no destructor.

use crate::output::files::remove_staged_files;
use crate::suite::process_tree::kill_all;

/// The exit code by which shells report Ctrl+C.
const INTERRUPTED: i32 = 130;

/// From now on, cleans up at each signal that asks the process to end.
pub fn clean_up_at_end() {
    // An error means that the handler is there already.
    let _ = ctrlc::set_handler(end);
}

fn end() {
    // The locks keep other threads from adding anything until the process has ended.
    let _trees = kill_all();
    let _files = remove_staged_files();
    std::process::exit(INTERRUPTED);
}

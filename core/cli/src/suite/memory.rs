//! The memory of a program, with that of the processes that it has started: behind a script, `go run` or `npm start`,
//! the first process is not the server.
//!
//! Only a list of all processes shows who started whom. That list takes long to read, so all programs share it.

use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::{Duration, Instant};

use sysinfo::{Pid, Process, ProcessRefreshKind, ProcessesToUpdate, System};

/// The time for which a new child process can go unnoticed.
const LIST_LIFETIME: Duration = Duration::from_millis(250);

/// `None` where the operating system tells nothing about its processes.
static PROCESSES: LazyLock<Option<Mutex<ProcessList>>> =
    LazyLock::new(|| System::new().ok().map(|system| Mutex::new(ProcessList { system, read_at: None })));

struct ProcessList {
    system: System,
    read_at: Option<Instant>,
}

/// Returns the bytes that a process and its descendants use, or 0 if that is unknown.
pub fn used_by(process: u32) -> u64 {
    let Some(list) = &*PROCESSES else { return 0 };
    let mut list = list.lock().unwrap_or_else(PoisonError::into_inner);

    // Linux would list each thread as a child, with all the memory of its process.
    let no_details = ProcessRefreshKind::nothing().without_tasks();
    if list.read_at.is_none_or(|time| time.elapsed() > LIST_LIFETIME) {
        list.system.refresh_processes_specifics(ProcessesToUpdate::All, true, no_details);
        list.read_at = Some(Instant::now());
    }

    let lineage =
        |process: &Process| Lineage { id: process.pid(), parent: process.parent(), start_time: process.start_time() };
    let all = Vec::from_iter(list.system.processes().values().map(lineage));
    let family = with_descendants(Pid::from_u32(process), &all);
    list.system.refresh_processes_specifics(ProcessesToUpdate::Some(&family), true, no_details.with_memory());
    family.iter().filter_map(|id| list.system.process(*id)).map(Process::memory).sum()
}

/// The place of a process among the others.
struct Lineage {
    id: Pid,
    parent: Option<Pid>,
    /// In seconds since 1970.
    start_time: u64,
}

/// Returns a process and its descendants. On Windows, an orphan keeps the ID of its parent, and a later process can get
/// this ID. So a child counts only if it has not started before its parent.
fn with_descendants(first: Pid, all: &[Lineage]) -> Vec<Pid> {
    let start_time = all.iter().find(|process| process.id == first).map_or(0, |process| process.start_time);
    let mut family = vec![(first, start_time)];
    let mut visited = 0;
    while let Some(&(parent, parent_start)) = family.get(visited) {
        visited += 1;
        for child in all.iter().filter(|process| process.parent == Some(parent) && process.start_time >= parent_start) {
            // Reused IDs within one second can still form a cycle.
            if family.iter().all(|(id, _)| *id != child.id) {
                family.push((child.id, child.start_time));
            }
        }
    }
    family.into_iter().map(|(id, _)| id).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_orphan_is_no_child_of_a_later_process_with_the_id_of_its_parent() {
        // 2 is the program and 3 its child. 4 is the orphan, and has the child 5.
        let all = [(2, 1, 100), (3, 2, 100), (4, 2, 99), (5, 4, 101)].map(|(id, parent, start_time)| Lineage {
            id: Pid::from_u32(id),
            parent: Some(Pid::from_u32(parent)),
            start_time,
        });
        assert_eq!(with_descendants(Pid::from_u32(2), &all), [2, 3].map(Pid::from_u32));
    }
}

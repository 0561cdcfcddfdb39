//! The lines of the student's code in the stacks that Go prints after a panic, or after SIGQUIT for a late answer.
//!
//! The reason comes first, and then a paragraph for each goroutine, with two lines for each call:
//!
//! ```text
//! panic: runtime error: index out of range [-1]
//!
//! goroutine 7 [running]:
//! lab/raft.(*Raft).Start(0xc000120000)
//!     lab/raft/raft.go:80 +0x1d
//! ```

/// The starts of the lines with which Go gives up.
const REASONS: [&str; 3] = ["panic: ", "fatal error: ", "SIGQUIT"];

/// The most calls that are shown.
const MAX_CALLS: usize = 8;

/// The most log lines that are shown before the reason.
const MAX_PRINTED: usize = 5;

/// Returns the last log lines, the reason, and the calls of the goroutine that ran. It leaves out all addresses, so the
/// text is the same in each run.
pub fn read(errors: &str) -> Option<String> {
    let lines: Vec<&str> = errors.lines().collect();
    let reason_index = lines.iter().rposition(|line| REASONS.iter().any(|reason| line.starts_with(reason)))?;
    let (log, dump) = lines.split_at(reason_index);
    let reason = if dump[0].starts_with("SIGQUIT") { "A goroutine runs and does not block:" } else { dump[0] };
    let calls = running_calls(dump)?;

    let printed = log[log.len().saturating_sub(MAX_PRINTED)..].iter().filter(|line| !line.starts_with("runtime: "));
    let mut shown: Vec<String> = printed.map(|line| format!("    | {line}")).collect();
    shown.push(format!("    {reason}"));
    shown.extend(calls.iter().map(|call| format!("    {call}")));
    Some(shown.join("\n"))
}

/// Describes the innermost calls of the running goroutine, unless none of them is in the student's code.
fn running_calls(dump: &[&str]) -> Option<Vec<String>> {
    let is_running = |header: &&str| header.contains("[running") || header.contains("[syscall");
    let stack = dump.split(|line| line.is_empty()).find(|stack| stack.first().is_some_and(is_running))?;

    let mut calls: Vec<String> = stack.windows(2).filter_map(|pair| call(pair[0], pair[1])).collect();
    calls.dedup();
    calls.truncate(MAX_CALLS);
    (!calls.is_empty()).then_some(calls)
}

/// Describes a call in the student's code, such as `raft/raft.go:80: in (*Raft).Start`. `first_location` in
/// `suite/lab/suspects.rs` parses this form.
fn call(function_line: &str, file_line: &str) -> Option<String> {
    // The copy is the module `lab`, in which the adapter's files have `raftlab` in their paths.
    let in_module = file_line.strip_prefix("\tlab/").filter(|path| !path.contains("raftlab"))?;
    let location = in_module.split(" +0x").next()?.split(" fp=").next()?;
    if function_line.starts_with("created by ") {
        return Some(format!("{location}: starts the goroutine"));
    }

    let (function, _arguments) = function_line.rsplit_once('(')?;
    let (_package, name) = function.split_once('.')?;
    Some(format!("{location}: in {name}"))
}

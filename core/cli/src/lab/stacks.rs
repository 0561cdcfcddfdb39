//! The lines of the student's code in the stacks that Go prints after a panic, or after the signal for a late answer.

/// The starts of the lines with which Go gives up.
const REASONS: [&str; 3] = ["panic: ", "fatal error: ", "SIGQUIT"];

/// The most calls that are shown.
const MOST_CALLS: usize = 8;

/// The most log lines that are shown before the reason.
const MOST_PRINTED: usize = 5;

/// Returns the last log lines, the reason, and the calls of the goroutine that ran. It leaves out all addresses, so the
/// text is the same in each run.
pub fn read(errors: &str) -> Option<String> {
    let lines: Vec<&str> = errors.lines().collect();
    let place = lines.iter().rposition(|line| REASONS.iter().any(|reason| line.starts_with(reason)))?;
    let printed = lines[place.saturating_sub(MOST_PRINTED)..place].iter().filter(|line| !line.starts_with("runtime: "));
    let reason =
        if lines[place].starts_with("SIGQUIT") { "A goroutine runs and does not block:" } else { lines[place] };
    let is_running =
        |stack: &&[&str]| stack.first().is_some_and(|head| head.contains("[running") || head.contains("[syscall"));
    let stack = lines[place..].split(|line| line.is_empty()).find(is_running)?;
    let mut calls: Vec<String> = stack.windows(2).filter_map(|pair| call(pair[0], pair[1])).collect();
    calls.dedup();
    calls.truncate(MOST_CALLS);
    let shown = printed.map(|line| format!("| {line}")).chain([reason.to_owned()]);
    (!calls.is_empty()).then(|| shown.chain(calls).map(|line| format!("    {line}")).collect::<Vec<_>>().join("\n"))
}

/// Describes a call in the student's code, from its two lines in a stack.
fn call(function: &str, place: &str) -> Option<String> {
    let place = place.strip_prefix("\tlab/").filter(|place| !place.contains("raftlab"))?.split(" +0x").next()?;
    let place = place.split(" fp=").next()?;
    if function.starts_with("created by ") {
        return Some(format!("{place}: starts the goroutine"));
    }
    let (_, name) = function.rsplit_once('(')?.0.split_once('.')?;
    Some(format!("{place}: in {name}"))
}

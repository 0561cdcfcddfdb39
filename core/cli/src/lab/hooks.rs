//! The statements of the student's code whose lines a report can name: assignments to fields, sends on channels, and
//! saves. Each one gets a *hook* in front of it, which is a call of `adapter/added/hooks.go`:
//!
//! ```text
//! raftlabAssign("term");rf.term++
//! ```
//!
//! There is no parser, and a misplaced hook breaks the build, so a line of an unknown form gets none.

use super::source::GoFile;

/// The methods of the Persister that save.
pub const SAVE_CALLS: [&str; 3] = [".Save(", ".SaveRaftState(", ".SaveStateAndSnapshot("];

/// Parts of the names of variables that hold a message. Its fields can have the same names as those of the Raft.
const MESSAGE_NAMES: [&str; 5] = ["reply", "resp", "arg", "req", "msg"];

/// The keywords that can precede a receive, or a line break inside a statement.
const KEYWORDS: [&str; 7] = ["return", "case", "if", "for", "switch", "chan", "range"];

/// Returns each hook, with the byte offset at which it is inserted.
pub fn hooks(file: &GoFile) -> Vec<(usize, String)> {
    let mut previous = "";
    // The receiver of the current method, such as `rf` after `func (rf *Raft)`.
    let mut receiver = None;
    let mut found = Vec::new();
    for (start, line) in file.lines().filter(|(_, line)| !line.trim().is_empty()) {
        if let Some(declaration) = line.strip_prefix("func") {
            receiver = declaration.trim_start().strip_prefix('(').and_then(|rest| rest.split_whitespace().next());
        } else if ends_statement(previous)
            && let Some(call) = hook(line.trim(), receiver)
        {
            let indent = line.len() - line.trim_start().len();
            found.push((start + indent, call));
        }
        previous = line.trim();
    }
    found
}

/// Returns true if a new statement begins after this line.
fn ends_statement(line: &str) -> bool {
    let is_complete = line.ends_with(|last: char| last.is_alphanumeric() || "_{})]:\"".contains(last));
    let is_keyword = line.split_whitespace().next_back().is_some_and(|word| KEYWORDS.contains(&word));
    is_complete && !is_keyword || line.ends_with("++") || line.ends_with("--")
}

fn hook(statement: &str, receiver: Option<&str>) -> Option<String> {
    if let Some((channel, value)) = statement.split_once("<-")
        && is_path(channel.trim())
    {
        // `return <-done` receives, and `done <-chan bool` declares a field.
        let is_send = !KEYWORDS.contains(&channel.trim()) && !value.trim_start().starts_with("chan ");
        return is_send.then(|| format!("raftlabSend({});", channel.trim()));
    }

    // A line that ends with a comma may be an element of a list.
    let saves = |method: &&str| statement.split_once(method).is_some_and(|(persister, _)| is_path(persister));
    if SAVE_CALLS.iter().any(saves) && !statement.ends_with(',') {
        return Some("raftlabSave();".into());
    }

    let calls: String =
        assigned_fields(statement, receiver)?.iter().map(|name| format!("raftlabAssign(\"{name}\");")).collect();
    (!calls.is_empty()).then_some(calls)
}

/// Returns `term`, `peers` and `peers.next` for `rf.state.term, rf.peers[i].next = …`, and `None` without an
/// assignment.
fn assigned_fields(statement: &str, receiver: Option<&str>) -> Option<Vec<String>> {
    let mut fields = Vec::new();
    for target in left_side(statement)?.split(',').map(str::trim) {
        // This rejects the left sides of `term := 1` and `rf.log[0] >= 1`.
        let path = target.split('[').next()?;
        let ends_like_target = target.ends_with(|last: char| last.is_alphanumeric() || matches!(last, '_' | ']'));
        if !is_path(path) || !ends_like_target {
            return None;
        }

        let variable = path.split('.').next()?;
        let Some((_, field)) = path.rsplit_once('.') else { continue };
        if !may_be_raft(variable, receiver) {
            continue;
        }

        fields.push(field.to_owned());
        if let Some((_, element_field)) = target.rsplit_once("].")
            && is_path(element_field)
        {
            fields.push(format!("{field}.{element_field}"));
        }
    }
    Some(fields)
}

/// Returns the text before `=`, `+=`, `-=`, `++` or `--`, but not before `==`.
fn left_side(statement: &str) -> Option<&str> {
    match statement.split_once('=') {
        Some((_, right)) if right.starts_with('=') => None,
        Some((left, _)) => Some(left.strip_suffix(['+', '-']).unwrap_or(left)),
        None => statement.strip_suffix("++").or_else(|| statement.strip_suffix("--")),
    }
}

/// Returns true for the receiver of a method. In a plain function, any variable counts that is not named like a
/// message.
fn may_be_raft(variable: &str, receiver: Option<&str>) -> bool {
    match receiver {
        Some(receiver) => variable == receiver,
        None => !MESSAGE_NAMES.iter().any(|part| variable.to_lowercase().contains(part)),
    }
}

/// Returns true for names with dots between them.
fn is_path(text: &str) -> bool {
    text.split('.').all(|name| !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || c == '_'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_start_of_a_statement_gets_a_hook() {
        for (code, expected) in [
            ("{\nrf.term++", "raftlabAssign(\"term\");"),
            ("{\nrf.a.b, c, rf.log[i+1] = f()", "raftlabAssign(\"b\");raftlabAssign(\"log\");"),
            ("{\nrf.all[i].next--", "raftlabAssign(\"all\");raftlabAssign(\"all.next\");"),
            ("case 1:\n// why\nrf.next[i] -= 1", "raftlabAssign(\"next\");"),
            ("f()\nrf.applyCh <- ApplyMsg{", "raftlabSend(rf.applyCh);"),
            ("}\nrf.persister.Save(state, nil)", "raftlabSave();"),
            ("{\nrf.last = <-done", "raftlabAssign(\"last\");"),
            ("func (r *Raft) f() {\nr.Log, copy.Log = nil, nil", "raftlabAssign(\"Log\");"),
            ("{\nreply.Term = rf.Term", ""),
            ("{\nrf.term == 1,", ""),
            ("{\nrf.log[0] >= 1,", ""),
            ("{\nterm := rf.term", ""),
            ("{\nif rf.term = 1; ok {", ""),
            ("for ; ok;\nrf.term++ {", ""),
            ("if\nrf.term = 1; ok {", ""),
            ("{\nreturn <-done", ""),
            ("struct {\ndone <-chan bool", ""),
            ("{\ncase rf.applyCh <- message:", ""),
            ("{\ntext := `\nrf.term = 1`", ""),
        ] {
            let calls: String =
                hooks(&GoFile::new(String::new(), code.into())).into_iter().map(|hook| hook.1).collect();
            assert_eq!(calls, expected, "{code}");
        }
    }
}

//! The statements of the student's code whose lines a report can name: assignments to fields, sends on channels, and
//! saves. Each one gets a call of `adapter/added/hooks.go` in front of it.

use super::source::GoFile;

/// The methods of the Persister that save.
pub const SAVES: [&str; 3] = [".Save(", ".SaveRaftState(", ".SaveStateAndSnapshot("];

/// Parts of the names of variables that hold a message. Its fields can have the same names as those of the Raft.
const MESSAGES: [&str; 5] = ["reply", "resp", "arg", "req", "msg"];

/// The keywords that can precede a receive, or a line break inside a statement.
const KEYWORDS: [&str; 7] = ["return", "case", "if", "for", "switch", "chan", "range"];

/// Returns each call, with the place at which it is inserted.
pub fn hooks(file: &GoFile) -> Vec<(usize, String)> {
    let (mut previous, mut receiver) = ("", None);
    let mut found = Vec::new();
    for (start, line) in file.lines().filter(|(_, line)| !line.trim().is_empty()) {
        if let Some(declaration) = line.strip_prefix("func") {
            receiver = declaration.trim_start().strip_prefix('(').and_then(|rest| rest.split_whitespace().next());
        } else if ends_statement(previous) {
            found.extend(hook(line.trim(), receiver).map(|call| (start + line.len() - line.trim_start().len(), call)));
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
        let is_send = !KEYWORDS.contains(&channel.trim()) && !value.trim_start().starts_with("chan ");
        return is_send.then(|| format!("raftlabSend({});", channel.trim()));
    }
    let saves = |method: &&str| statement.split_once(method).is_some_and(|(persister, _)| is_path(persister));
    if SAVES.iter().any(saves) && !statement.ends_with(',') {
        return Some("raftlabSave();".into());
    }
    let calls: String =
        assigned_fields(statement, receiver)?.iter().map(|name| format!("raftlabAssign(\"{name}\");")).collect();
    (!calls.is_empty()).then_some(calls)
}

/// Returns `term`, `peers` and `peers.next` for `rf.state.term, rf.peers[i].next = …`, and `None` without an assignment.
/// In a method, only the fields of its receiver count.
fn assigned_fields(statement: &str, receiver: Option<&str>) -> Option<Vec<String>> {
    let counted = statement.strip_suffix("++").or_else(|| statement.strip_suffix("--"));
    let targets = match statement.split_once('=') {
        Some((_, value)) if value.starts_with('=') => return None,
        Some((targets, _)) => targets.strip_suffix(['+', '-']).unwrap_or(targets),
        None => counted?,
    };
    let mut fields = Vec::new();
    for target in targets.split(',').map(str::trim) {
        let path = target.split('[').next().filter(|path| is_path(path))?;
        if !target.ends_with(|last: char| last.is_alphanumeric() || last == '_' || last == ']') {
            return None;
        }
        let variable = path.split('.').next()?;
        let is_message = MESSAGES.iter().any(|part| variable.to_lowercase().contains(part));
        if receiver.map_or(!is_message, |receiver| receiver == variable) {
            let field = path.rsplit_once('.').map(|(_, field)| field);
            let of_element = target.rsplit_once("].").map(|(_, inner)| inner).filter(|inner| is_path(inner));
            fields.extend(field.map(String::from));
            fields.extend(field.zip(of_element).map(|(list, inner)| format!("{list}.{inner}")));
        }
    }
    Some(fields)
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

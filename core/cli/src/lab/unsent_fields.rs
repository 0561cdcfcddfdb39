//! The fields of requests and replies that gob leaves out, because their names begin in lower case.
//!
//! Gob is the encoding of the lab's RPCs. A lab can work without such a field, so it is never a failure: it only
//! explains one.

use super::source::GoFile;

/// A field that never reaches the receiver.
pub struct UnsentField {
    pub name: String,
    /// The file, the line and the struct.
    pub location: String,
    /// The handler whose request or reply contains it.
    pub method: String,
    /// True if the Raft seems to depend on its value.
    pub is_needed: bool,
}

/// Returns these fields for the package in a folder.
pub(super) fn find(folder: &str, files: &[GoFile]) -> Vec<UnsentField> {
    let mut found = Vec::new();
    for (method, parameters) in files.iter().flat_map(handlers) {
        // A call names its handler in a string, such as "Raft.AppendEntries".
        let is_called = files.iter().any(|file| file.text.contains(&format!("{method}\"")));
        if !is_called {
            continue;
        }

        for StructField { name, owner, file, line, .. } in unexported_fields(parameters, files) {
            let location = format!("{folder}/{file}:{line} in {owner}");
            let is_needed = is_needed(name, files);
            found.push(UnsentField { name: name.into(), location, method: method.into(), is_needed });
        }
    }
    found
}

struct StructField<'a> {
    name: &'a str,
    /// The code with its name and type, such as `Index, term int`.
    declaration: &'a str,
    /// The name of the struct.
    owner: &'a str,
    file: &'a str,
    line: usize,
}

/// Returns the unexported fields of the structs among a handler's parameters, and of the structs that are sent inside
/// them.
fn unexported_fields<'a>(parameters: &'a str, files: &'a [GoFile]) -> Vec<StructField<'a>> {
    // Each word is tried as the name of a struct.
    let mut pending: Vec<&str> = words(parameters).collect();
    let mut visited = Vec::new();
    let mut unexported = Vec::new();
    while let Some(owner) = pending.pop() {
        if visited.contains(&owner) {
            continue;
        }
        visited.push(owner);

        for field in files.iter().flat_map(|file| fields(file, owner)) {
            if field.name.starts_with(char::is_uppercase) {
                pending.extend(words(field.declaration));
            } else {
                unexported.push(field);
            }
        }
    }
    unexported
}

/// Returns true if the code uses `.field` anywhere.
fn is_needed(field: &str, files: &[GoFile]) -> bool {
    // In Figure 2, leaderId only redirects clients.
    if field.eq_ignore_ascii_case("leaderId") {
        return false;
    }

    let mut after_dots = files.iter().flat_map(|file| file.code.split('.').skip(1));
    after_dots.any(|rest| words(rest).next() == Some(field))
}

/// Returns the name and the parameters of each method of the form `Name(args Args, reply *Reply) {`.
fn handlers(file: &GoFile) -> impl Iterator<Item = (&str, &str)> {
    file.methods().filter(|(name, _)| name.starts_with(char::is_uppercase)).filter_map(|(name, _)| {
        let signature = &file.code[file.function(Some("Raft"), name)? + name.len()..];
        let (parameters, rest) = signature.split_once(')')?;
        let (_args, reply) = parameters.split_once(',')?;
        let returns_nothing = rest.trim_start().starts_with('{');
        (reply.contains('*') && returns_nothing).then_some((name, parameters))
    })
}

/// Returns the fields of a struct, if the file declares it.
fn fields<'a>(file: &'a GoFile, owner: &'a str) -> Vec<StructField<'a>> {
    let declares = |line: &str| words(line).skip_while(|word| *word == "type").take(2).eq([owner, "struct"]);

    let mut found = Vec::new();
    let mut brace_depth = 0;
    for (line, number) in file.code.lines().zip(1..).skip_while(|(line, _)| !declares(line)) {
        let body = if brace_depth == 0 { line.split_once('{').unwrap_or_default().1 } else { line };
        for declaration in body.split(';') {
            for name in declared_names(declaration) {
                found.push(StructField { name, declaration, owner, file: &file.name, line: number });
            }
        }

        brace_depth = (brace_depth + line.matches('{').count()).saturating_sub(line.matches('}').count());
        if brace_depth == 0 {
            break;
        }
    }
    found
}

/// Returns `Index` and `term` for `Index, term int`, and `Mutex` for an embedded `sync.Mutex`.
fn declared_names(declaration: &str) -> impl Iterator<Item = &str> {
    // The commas of a function's type separate no fields.
    let parts = declaration.split('(').next().unwrap_or_default().split(',');
    parts.filter_map(|part| words(part.split_whitespace().next()?).last())
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_structs_of_a_handler_count_with_those_inside_them() {
        let code = "type Raft struct { log []Entry }
type Entry struct {
    Command interface{} // any value
    Index, term int
    Next *Entry
}
type (
    Args struct{ Entries []Entry; leaderId int; sync.Mutex }
)
type Reply struct{ unused bool }
func (r *Raft) Append(args *Args,
    reply *Reply) { r.follow(args.leaderId, args.Entries[0].term); call(\"Raft.Append\") }
func (r *Raft) Copy(me int, to *Raft) {}";
        let found = find("raft", &[GoFile::new("a.go".into(), code.into())]);
        let found: Vec<_> = found.iter().map(|field| (&*field.name, &*field.location, field.is_needed)).collect();
        let expected = [
            ("unused", "raft/a.go:10 in Reply", false),
            ("leaderId", "raft/a.go:8 in Args", false),
            ("term", "raft/a.go:4 in Entry", true),
        ];
        assert_eq!(found, expected);
    }
}

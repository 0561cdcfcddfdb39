//! The fields of requests and replies that gob leaves out, because their names begin in lower case.
//!
//! A lab can work without such a field, so it is never a failure: it only explains one.

use super::source::GoFile;

/// A field that never reaches the receiver.
pub struct UnsentField {
    /// Its name.
    pub name: String,
    /// The file, the line and the struct.
    pub place: String,
    /// The handler whose request or reply contains it.
    pub method: String,
    /// True if the Raft seems to depend on its value.
    pub is_needed: bool,
}

/// Returns these fields for the package in a folder.
pub(super) fn find(folder: &str, files: &[GoFile]) -> Vec<UnsentField> {
    let mut found = Vec::new();
    for (method, parameters) in files.iter().flat_map(handlers) {
        if !files.iter().any(|file| file.text.contains(&format!("{method}\""))) {
            continue;
        }
        let (mut wanted, mut seen) = (Vec::from_iter(words(parameters)), Vec::new());
        while let Some(owner) = wanted.pop() {
            if seen.contains(&owner) {
                continue;
            }
            seen.push(owner);
            for file in files {
                for (name, of_type, line) in fields(file, owner) {
                    if name.starts_with(char::is_uppercase) {
                        wanted.extend(words(of_type));
                    } else {
                        let place = format!("{folder}/{}:{line} in {owner}", file.name);
                        let is_needed = is_needed(name, files);
                        found.push(UnsentField { name: name.into(), place, method: method.into(), is_needed });
                    }
                }
            }
        }
    }
    found
}

fn is_needed(field: &str, files: &[GoFile]) -> bool {
    let mut selected = files.iter().flat_map(|file| file.code.split('.').skip(1)).filter_map(|rest| words(rest).next());
    // In Figure 2, leaderId only redirects clients.
    !field.eq_ignore_ascii_case("leaderId") && selected.any(|name| name == field)
}

/// Returns the name and the parameters of each method that has the form of a handler.
fn handlers(file: &GoFile) -> impl Iterator<Item = (&str, &str)> {
    file.methods().filter(|(name, _)| name.starts_with(char::is_uppercase)).filter_map(|(name, _)| {
        let signature = &file.code[file.function(Some("Raft"), name)? + name.len()..];
        let (parameters, rest) = signature.split_once(')')?;
        (parameters.split_once(',')?.1.contains('*') && rest.trim_start().starts_with('{'))
            .then_some((name, parameters))
    })
}

/// Returns the name, the type and the line of each field of a struct, if the file declares it.
fn fields<'a>(file: &'a GoFile, owner: &str) -> Vec<(&'a str, &'a str, usize)> {
    let declares = |line: &str| words(line).skip_while(|word| *word == "type").take(2).eq([owner, "struct"]);
    let (mut found, mut depth) = (Vec::new(), 0);
    for (line, number) in file.code.lines().zip(1..).skip_while(|(line, _)| !declares(line)) {
        let body = if depth == 0 { line.split_once('{').unwrap_or_default().1 } else { line };
        for declaration in body.split(';') {
            // The commas of a function's type separate no fields.
            let names = declaration.split('(').next().unwrap_or_default().split(',');
            let names = names.filter_map(|part| words(part.split_whitespace().next()?).last());
            found.extend(names.map(|name| (name, declaration, number)));
        }
        depth = (depth + line.matches('{').count()).saturating_sub(line.matches('}').count());
        if depth == 0 {
            break;
        }
    }
    found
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
        let found: Vec<_> = found.iter().map(|field| (&*field.name, &*field.place, field.is_needed)).collect();
        let expected = [
            ("unused", "raft/a.go:10 in Reply", false),
            ("leaderId", "raft/a.go:8 in Args", false),
            ("term", "raft/a.go:4 in Entry", true),
        ];
        assert_eq!(found, expected);
    }
}

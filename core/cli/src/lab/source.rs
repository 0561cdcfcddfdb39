//! A file of Go: its imports, loops and functions, found without a parser.

use std::ops::Range;

/// A source file of the lab.
pub struct GoFile {
    /// The name, without a folder.
    pub name: String,
    /// The content.
    pub text: String,
    /// The content with spaces in place of comments and of the inside of literals, whose quotes all become `"`. A byte
    /// offset means the same here as in `text`.
    pub code: String,
}

impl GoFile {
    /// Reads the text of a file.
    pub fn new(name: String, text: String) -> GoFile {
        let blank = |text: &str| text.bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect::<String>();

        let mut code = String::new();
        let mut rest = text.as_str();
        while let Some(first) = rest.chars().next() {
            if rest.starts_with("//") {
                let length = rest.find('\n').unwrap_or(rest.len());
                code += &blank(&rest[..length]);
            } else if let Some(comment) = rest.strip_prefix("/*") {
                let length = comment.find("*/").map_or(rest.len(), |inside| inside + "/**/".len());
                code += &blank(&rest[..length]);
            } else if let Some(inside) = literal(rest) {
                code += &format!("\"{}\"", blank(inside));
            } else {
                code.push(first);
            }
            // Each branch must add exactly as many bytes to `code` as it has read.
            rest = &text[code.len()..];
        }
        GoFile { name, text, code }
    }

    /// Returns the name of the package.
    pub fn package(&self) -> &str {
        self.code.split_whitespace().nth(1).unwrap_or_default()
    }

    /// Returns the byte ranges of the imported paths, without their quotes.
    pub fn imports(&self) -> Vec<Range<usize>> {
        let is_declaration = |line: &str| {
            matches!(line.trim_start().split([' ', '\t', '(']).next(), Some("func" | "type" | "var" | "const"))
        };
        let end = self.lines().find(|(_, line)| is_declaration(line)).map_or(self.code.len(), |(start, _)| start);

        // Each string before the first declaration is an import.
        let mut quotes = self.code[..end].match_indices('"').map(|(offset, _)| offset);
        let mut paths = Vec::new();
        while let (Some(open), Some(close)) = (quotes.next(), quotes.next()) {
            paths.push(open + 1..close);
        }
        paths
    }

    /// Returns the offset of the body of each loop that neither counts nor has a range, such as `for !done {`.
    pub fn open_loops(&self) -> impl Iterator<Item = usize> {
        self.lines().filter_map(|(start, line)| {
            let (head, body) = line.split_once('{')?;
            let mut words = head.split_whitespace();
            let can_wait = words.next() == Some("for") && !head.contains(';') && words.all(|word| word != "range");
            // In `for has([]int{`, the first brace opens a literal.
            let is_body = head.matches('(').count() == head.matches(')').count() && !body.contains('{');
            (can_wait && is_body).then_some(start + head.len() + 1)
        })
    }

    /// Returns the offset of the name of a function, or of a method of the type `receiver`.
    pub fn function(&self, receiver: Option<&str>, name: &str) -> Option<usize> {
        self.lines().find_map(|(start, line)| {
            let mut rest = line.trim_start().strip_prefix("func")?;
            if let Some(receiver) = receiver {
                let (declared_receiver, after) = rest.split_once(')')?;
                if !declared_receiver.trim_end().ends_with(receiver) {
                    return None;
                }
                rest = after;
            }

            let rest = rest.trim_start();
            let is_whole_name = rest.strip_prefix(name)?.trim_start().starts_with('(');
            is_whole_name.then_some(start + line.len() - rest.len())
        })
    }

    /// Returns the name and the line of each method of the type `Raft`.
    pub fn methods(&self) -> impl Iterator<Item = (&str, usize)> {
        self.code.lines().zip(1..).filter_map(|(line, number)| {
            // For example, `func (rf *Raft) Start(`.
            let (receiver, rest) = line.strip_prefix("func")?.trim_start().strip_prefix('(')?.split_once(')')?;
            let name = rest.split('(').next()?.trim();
            receiver.trim_end().ends_with("Raft").then_some((name, number))
        })
    }

    /// Returns true if the file declares the lab's disk.
    pub fn has_persister(&self) -> bool {
        self.code.contains("type Persister struct")
    }

    /// Returns true if the file belongs to the lab's tests, although its name does not end in `_test.go`.
    pub fn is_of_tester(&self) -> bool {
        let imports_testing = self.imports().into_iter().any(|range| &self.text[range] == "testing");
        let serves_tests = self.code.contains("type rfsrv struct") || self.text.contains("\"rfsrv.");
        (imports_testing || serves_tests) && self.function(None, "Make").is_none()
    }

    /// Returns the lines of the code, each with its offset.
    pub fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.code.split_inclusive('\n').scan(0, |offset, line| {
            let start = *offset;
            *offset += line.len();
            Some((start, line))
        })
    }
}

/// Returns the inside of the string or character at the start of a text.
fn literal(text: &str) -> Option<&str> {
    let quote = text.chars().next().filter(|first| matches!(first, '"' | '\'' | '`'))?;
    let rest = &text[1..];
    let is_raw = quote == '`';

    let mut is_escaped = false;
    for (offset, c) in rest.char_indices() {
        if c == quote && !is_escaped {
            return Some(&rest[..offset]);
        }
        is_escaped = c == '\\' && !is_escaped && !is_raw;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(text: &str) -> GoFile {
        GoFile::new(String::new(), text.into())
    }

    #[test]
    fn comments_and_strings_are_no_imports() {
        let file =
            file("// 选举 \"a\"\npackage p\nimport \"b\"\nimport (\n/* \"c\" */ d `e`\n)\nvar f = \"g\\\"\" + \"\"");
        assert_eq!(Vec::from_iter(file.imports().into_iter().map(|place| &file.text[place])), ["b", "e"]);
        assert_eq!(file.package(), "p");
    }

    #[test]
    fn only_a_loop_that_can_wait_is_open() {
        for (line, body) in [
            ("for {}", Some(5)),
            ("\tfor !done() { // {", Some(14)),
            ("for c != '{' {", Some(14)),
            ("for i := 0; i < 3; i++ {", None),
            ("for range []int{", None),
            ("for has([]int{", None),
            ("format := T{", None),
            ("// for {", None),
        ] {
            assert_eq!(file(line).open_loops().next(), body, "{line}");
        }
    }
}

//! A file of Go: its imports, loops and functions, found without a parser.

use std::ops::Range;

/// A source file of the lab.
pub struct GoFile {
    /// The name, without a folder.
    pub name: String,
    /// The content.
    pub text: String,
    /// The content with spaces in place of comments and of the inside of literals. Each byte keeps its place.
    pub code: String,
}

impl GoFile {
    /// Reads the text of a file.
    pub fn new(name: String, text: String) -> GoFile {
        let (mut code, mut rest) = (String::new(), &*text);
        let blank = |text: &str| text.bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect::<String>();
        while let Some(first) = rest.chars().next() {
            if rest.starts_with("//") {
                code += &blank(&rest[..rest.find('\n').unwrap_or(rest.len())]);
            } else if let Some(comment) = rest.strip_prefix("/*") {
                code += &blank(&rest[..comment.find("*/").map_or(rest.len(), |end| end + 4)]);
            } else if let Some(inside) = literal(rest) {
                code += &format!("\"{}\"", blank(inside));
            } else {
                code.push(first);
            }
            rest = &text[code.len()..];
        }
        GoFile { name, text, code }
    }

    /// Returns the name of the package.
    pub fn package(&self) -> &str {
        self.code.split_whitespace().nth(1).unwrap_or_default()
    }

    /// Returns the places of the imported paths, without their quotes.
    pub fn imports(&self) -> Vec<Range<usize>> {
        let is_declaration = |line: &str| {
            matches!(line.trim_start().split([' ', '\t', '(']).next(), Some("func" | "type" | "var" | "const"))
        };
        let end = self.lines().find(|(_, line)| is_declaration(line)).map_or(self.code.len(), |(start, _)| start);
        let quotes: Vec<usize> = self.code[..end].match_indices('"').map(|(place, _)| place).collect();
        quotes.iter().zip(quotes.iter().skip(1)).step_by(2).map(|(open, close)| open + 1..*close).collect()
    }

    /// Returns the start of the body of each loop that neither counts nor has a range.
    pub fn open_loops(&self) -> impl Iterator<Item = usize> {
        self.lines().filter_map(|(start, line)| {
            let (head, body) = line.split_once('{')?;
            let mut words = head.split_whitespace();
            let is_open = words.next() == Some("for") && !head.contains(';') && words.all(|word| word != "range");
            let is_body = head.matches('(').count() == head.matches(')').count() && !body.contains('{');
            (is_open && is_body).then_some(start + head.len() + 1)
        })
    }

    /// Returns the place of the name of a function, or of a method of the type `receiver`.
    pub fn function(&self, receiver: Option<&str>, name: &str) -> Option<usize> {
        self.lines().find_map(|(start, line)| {
            let mut rest = line.trim_start().strip_prefix("func")?;
            if let Some(receiver) = receiver {
                rest = rest.split_once(')').filter(|(of, _)| of.trim_end().ends_with(receiver))?.1;
            }
            let rest = rest.trim_start();
            rest.strip_prefix(name)?.trim_start().starts_with('(').then_some(start + line.len() - rest.len())
        })
    }

    /// Returns the name and the line of each method of the type `Raft`.
    pub fn methods(&self) -> impl Iterator<Item = (&str, usize)> {
        self.code.lines().zip(1..).filter_map(|(line, number)| {
            let (receiver, rest) = line.strip_prefix("func")?.trim_start().strip_prefix('(')?.split_once(')')?;
            receiver.trim_end().ends_with("Raft").then_some((rest.split('(').next()?.trim(), number))
        })
    }

    /// Returns true if the file declares the lab's disk.
    pub fn has_persister(&self) -> bool {
        self.code.contains("type Persister struct")
    }

    /// Returns true if the file belongs to the lab's tests, although its name does not end in `_test.go`.
    pub fn is_of_tester(&self) -> bool {
        let tests = self.imports().into_iter().any(|place| &self.text[place] == "testing");
        let serves_tests = self.code.contains("type rfsrv struct") || self.text.contains("\"rfsrv.");
        (tests || serves_tests) && self.function(None, "Make").is_none()
    }

    /// Returns the lines of the code, each with its place.
    pub fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.code.split_inclusive('\n').scan(0, |next, line| Some((std::mem::replace(next, *next + line.len()), line)))
    }
}

/// Returns the inside of the string or character at the start of a text.
fn literal(text: &str) -> Option<&str> {
    let quote = text.chars().next().filter(|first| matches!(first, '"' | '\'' | '`'))?;
    let mut is_escaped = false;
    let length = text[1..].find(|c| {
        let ends = c == quote && !is_escaped;
        is_escaped = c == '\\' && !is_escaped && quote != '`';
        ends
    })?;
    Some(&text[1..1 + length])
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

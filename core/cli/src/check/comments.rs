//! The warning about a comment that looks like the number of a message. It cannot become an error or a number, because
//! stored scenarios must keep their meaning.

use super::Warning;

/// Returns the warnings about all lines of a text.
pub fn warnings(source: &str) -> Vec<Warning> {
    let warning = |(number, line)| Some(Warning { line: Some(number), text: misplaced_number(line)?.into() });
    (1..).zip(source.lines()).filter_map(warning).collect()
}

/// Finds the `#2` in `point messages followed append from S1 #2`.
fn misplaced_number(line: &str) -> Option<String> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let (statement, comment) = words.split_at(words.iter().position(|word| word.starts_with('#'))?);
    let number: u32 = comment[0][1..].parse().ok()?;

    let start = statement.iter().position(|word| *word == "point")?;
    let ["point", "messages", "followed", kind, "from" | "to", ..] = statement[start..] else { return None };
    Some(format!("\"#{number}\" starts a comment here: to choose that message, write \"followed {kind} #{number}\""))
}

//! Finds the limits of words and statements in a line of plain characters. A position is an index into the line.

use alloc::string::String;

/// Returns the end of the word that begins here. The signs that end it are those of `word_end` in `lex.rs`.
pub(super) fn word_end(line: &[char], at: usize) -> usize {
    if matches!(line.get(at), Some('=' | '<' | '>' | '|')) {
        return at + 1;
    }

    let ends_word = |index: &usize| match line[*index] {
        '=' | '<' | '|' => true,
        // `S1->S2` is one word.
        '>' => line[index - 1] != '-',
        '!' => line.get(index + 1) == Some(&'='),
        c => c == ' ',
    };
    (at + 1..line.len()).find(ends_word).unwrap_or(line.len())
}

/// Returns the end of the statement: a comment, or the end of the line.
pub(super) fn statement_end(line: &[char], at: usize) -> usize {
    let begins_comment = |index: &usize| line[*index] == '#' && line[index - 1] == ' ';
    (at.max(1)..line.len()).find(begins_comment).unwrap_or(line.len())
}

pub(super) fn previous_word_start(line: &[char], at: usize) -> usize {
    let end = line[..at].iter().rposition(|c| *c != ' ').unwrap_or(0);
    line[..end].iter().rposition(|c| *c == ' ').map_or(0, |space| space + 1)
}

pub(super) fn skip_spaces(line: &[char], at: usize) -> usize {
    at + line[at..].iter().take_while(|c| **c == ' ').count()
}

/// Skips the punctuation at the end of a word. Returns `None` if the word continues, or if a semicolon separates it
/// from another statement.
pub(super) fn skip_punctuation(line: &[char], at: usize) -> Option<usize> {
    let end = at + line[at..].iter().take_while(|c| matches!(c, ',' | ':' | '.' | ';')).count();
    let ends_word = line.get(end).is_none_or(|c| *c == ' ');
    let separates_statements = line[at..end].contains(&';') && !is_blank_or_comment(&line[end..]);
    (ends_word && !separates_statements).then_some(end)
}

/// Returns the letters that begin here, in lower case.
pub(super) fn letters(line: &[char], at: usize) -> String {
    line[at..].iter().take_while(|c| c.is_alphabetic()).map(char::to_ascii_lowercase).collect()
}

pub(super) fn is_digit_at(line: &[char], at: usize) -> bool {
    line.get(at).is_some_and(char::is_ascii_digit)
}

pub(super) fn is_blank_or_comment(rest: &[char]) -> bool {
    rest.iter().find(|c| **c != ' ').is_none_or(|c| *c == '#')
}

//! Positions in the text. Rust counts bytes (an *offset*), the browser UTF-16 units, and a [`ParseError`] lines and
//! characters, both from 1.

use std::ops::Range;

use raft_sim_scenario::ParseError;

/// Converts a position of the browser, which counts UTF-16 units, to bytes.
pub fn bytes_before(text: &str, units: usize) -> usize {
    let mut seen = 0;
    for (offset, c) in text.char_indices() {
        if seen >= units {
            return offset;
        }
        seen += c.len_utf16();
    }
    text.len()
}

/// Converts a position in bytes to UTF-16 units.
pub fn units_before(text: &str, bytes: usize) -> usize {
    text.char_indices().take_while(|(offset, _)| *offset < bytes).map(|(_, c)| c.len_utf16()).sum()
}

/// Returns the position of a cursor in a changed text. It stays beside the words that the user is typing, also if a
/// line appears above them.
pub fn cursor_after_change(old: &str, new: &str, cursor: usize) -> usize {
    let (before, after) = old.split_at(cursor);
    // The page ends each text that it writes with a line break.
    let kept_end = new.trim_end_matches('\n').strip_suffix(after.trim_end_matches('\n'));
    match kept_end {
        Some(new_before) if !new.starts_with(before) => new_before.len(),
        _ => cursor,
    }
}

/// Returns the line of a position in bytes, from 1, and the number of characters before it in the line.
pub fn line_and_column(text: &str, bytes: usize) -> (u32, usize) {
    let before = &text[..bytes.min(text.len())];
    let line = before.rsplit('\n').next().unwrap_or_default();
    (1 + before.matches('\n').count() as u32, line.chars().count())
}

/// Returns the offset of an error in the whole text.
pub fn error_offset(text: &str, error: &ParseError) -> usize {
    let line_start = line_offset(text, error.line);
    let line = text[line_start..].split('\n').next().unwrap_or_default();

    let word_start = column_offset(line, error.column);
    line_start + find_in_word(line, word_start, &error.found).unwrap_or(word_start)
}

/// Returns the start of a line in bytes. Lines count from 1.
pub(super) fn line_offset(text: &str, line: u32) -> usize {
    text.split_inclusive('\n').take(line.saturating_sub(1) as usize).map(str::len).sum()
}

/// Returns the range of an error's wrong word, and the nearest valid word.
pub fn correction(text: &str, error: &ParseError) -> Option<(Range<usize>, String)> {
    let nearest = error.nearest.as_ref()?;
    let start = error_offset(text, error);
    text[start..].starts_with(&error.found).then(|| (start..start + error.found.len(), nearest.clone()))
}

/// Returns the bytes of a line that are marked for its error.
pub fn error_range(line: &str, error: &ParseError) -> Range<usize> {
    let word_start = column_offset(line, error.column);

    // If something is missing at the end, the last word is marked.
    let trimmed = line.trim_end();
    if word_start >= trimmed.len() {
        let last_word_start = trimmed.trim_end_matches(|c: char| !c.is_whitespace()).len();
        return last_word_start..trimmed.len();
    }

    match find_in_word(line, word_start, &error.found) {
        Some(start) if !error.found.is_empty() => start..start + error.found.len(),
        _ => word_start..word_start + word_at(line, word_start).len().max(1),
    }
}

fn column_offset(line: &str, column: u32) -> usize {
    let chars_before = column.saturating_sub(1) as usize;
    line.char_indices().nth(chars_before).map_or(line.len(), |(offset, _)| offset)
}

/// Returns the offset in the line of a part of a word, such as `S9` in `S1->S9`.
fn find_in_word(line: &str, word_start: usize, part: &str) -> Option<usize> {
    let distance = line[word_start..].find(part)?;
    (distance <= word_at(line, word_start).len()).then_some(word_start + distance)
}

fn word_at(line: &str, start: usize) -> &str {
    line[start..].split(char::is_whitespace).next().unwrap_or_default()
}

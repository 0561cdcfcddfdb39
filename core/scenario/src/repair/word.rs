//! Proposes replacements for the word at which the parser stopped. The caller tries them in order, so a guess may be
//! wrong.
//!
//! A line has two forms with the same positions: `written` has the user's characters, and `line` their [`plain`] forms.
//! `at` is the position of the parser's error.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::super::error::ParseError;
use super::amount;
use super::names::{PartitionGroups, canonical_name, groups_start, link};
use super::scan::{is_blank_or_comment, is_digit_at, previous_word_start, statement_end, word_end};

/// A part of a line, and the text that may be meant there.
pub(super) type Replacement = (Range<usize>, String);

/// A part of a line whose meaning only the user can choose.
pub(super) struct Ambiguity {
    pub(super) range: Range<usize>,
    pub(super) choices: Vec<String>,
}

/// Returns the replacements to try, in order.
pub(super) fn replacements(written: &[char], at: usize) -> Vec<Replacement> {
    if at >= written.len() {
        return Vec::new();
    }

    let line: Vec<char> = written.iter().copied().map(plain).collect();
    let line = line.as_slice();
    let end = word_end(line, at);
    // In a partition, commas and other signs define the groups, so the repairs for lists and signs are skipped.
    let is_partition = groups_start(line, at).is_some();
    let mut all = Vec::new();

    // Phrases, which can reach beyond the word.
    all.extend(unescaped(written, at));
    if !is_partition {
        all.extend(colon_after_keyword(line, at, end).or_else(|| comma_list(written, line, at)));
    }
    all.extend(comparison(line, at));
    all.extend(amount::repair(line, at));
    if amount::skip_range_sign(line, at).is_some() {
        // In `10ms to 20ms`, the parser has already accepted the lower bound.
        all.extend(amount::repair(line, previous_word_start(line, at)));
    }
    all.extend(link(line, at));
    if let Some(groups) = PartitionGroups::read(line, at)
        && !groups.is_ambiguous
    {
        all.push((groups.range.clone(), groups.text()));
    }

    // Spellings of the word itself, each with one more change.
    let word = spelled_out(&line[at..end]);
    let is_last = is_blank_or_comment(&line[end..]);
    let bare = bare(&word, is_last);
    let cased = cased(&bare);
    let hyphened = cased.replace('_', "-");
    if word.ends_with(':') {
        // The move of a guide and the name of an option need their colon.
        all.extend([&cased, &hyphened].map(|word| (at..end, format!("{word}:"))));
    }
    all.extend([word, bare, cased.clone(), hyphened].map(|word| (at..end, word)));

    // Signs that the language does not have.
    if !is_partition {
        all.extend(comment(line, at));
        all.extend(lone_sign(line, at));
    }
    all.extend(plain_quotes(written, at));

    // This comes last, because such a word can be a value.
    all.extend(switch(&cased).map(|word| (at..end, word.into())));
    all
}

/// Returns the choices if an error is in an ambiguous partition or amount.
pub(super) fn ambiguity(line: &[char], at: usize, error: &ParseError) -> Option<Ambiguity> {
    match PartitionGroups::read(line, at) {
        Some(groups) if groups.is_ambiguous => {
            Some(Ambiguity { choices: Vec::from([groups.text()]), range: groups.range })
        }
        _ => amount::ambiguity(line, at, error.wanted()?),
    }
}

/// Returns the plain sign for a typographic one.
pub(super) fn plain(c: char) -> char {
    match c {
        // The full-width forms have the order of ASCII.
        '\u{FF01}'..='\u{FF5E}' => char::from_u32(u32::from(c) - 0xFEE0).unwrap_or(c),
        '₀'..='₉' => char::from(b'0' + (u32::from(c) - u32::from('₀')) as u8),
        '‐'..='―' | '−' | '﹘' | '﹣' => '-',
        '⟶' | '⇒' | '⟹' | '➔' | '➜' | '➞' | '➡' => '→',
        '⟵' | '⇐' | '⟸' | '⬅' => '←',
        '⟷' | '⇔' | '⟺' | '⇄' | '⇆' => '↔',
        '⩾' | '≧' => '≥',
        '⩽' | '≦' => '≤',
        'µ' | 'μ' => 'u',
        '×' => 'x',
        '⁄' | '∕' => '/',
        '│' | '┃' | '∣' | '¦' => '|',
        '、' | '،' => ',',
        '。' => '.',
        '٪' => '%',
        // Cyrillic letters that look like those of names.
        'С' => 'C',
        'с' => 'c',
        'Ѕ' => 'S',
        'ѕ' => 's',
        'х' => 'x',
        c if c.is_whitespace() => ' ',
        c => c,
    }
}

/// Writes arrows, comparisons and fractions in ASCII. Leaves out characters that only join or style others.
fn spelled_out(chars: &[char]) -> String {
    let mut out = String::new();
    for c in chars {
        match c {
            '→' => out.push_str("->"),
            '←' => out.push_str("<-"),
            '↔' => out.push('-'),
            '≥' => out.push_str(">="),
            '≤' => out.push_str("<="),
            '≠' => out.push_str("!="),
            '…' => out.push_str(".."),
            '½' => out.push_str("1/2"),
            '¼' => out.push_str("1/4"),
            '\u{AD}' | '\u{200C}' | '\u{200D}' | '\u{FE0E}' | '\u{FE0F}' => {}
            c => out.push(*c),
        }
    }
    out
}

/// Undoes the escapes of HTML and Markdown in the rest of the line: `&gt;`, `\|`.
fn unescaped(written: &[char], at: usize) -> Option<Replacement> {
    let mut rest: String = written[at..].iter().collect();
    if !rest.contains(['\\', '&']) {
        return None;
    }

    for sign in "\\|_-><*#`~[](){}!.+\"".chars() {
        rest = rest.replace(&format!("\\{sign}"), &format!("{sign}"));
    }
    for (entity, sign) in
        [("&gt;", ">"), ("&lt;", "<"), ("&quot;", "\""), ("&#39;", "'"), ("&nbsp;", " "), ("&amp;", "&")]
    {
        rest = rest.replace(entity, sign);
    }

    // Markdown marks a line break with a backslash.
    let end = rest.trim_end_matches('\\').len();
    rest.truncate(end);
    Some((at..written.len(), rest))
}

/// Returns the comparison for `==`, `=>`, `=<` and `<>` of other languages.
fn comparison(line: &[char], at: usize) -> Option<Replacement> {
    let is_part = |c: &char| matches!(c, '=' | '<' | '>' | '!');
    let start = line[..at].iter().rposition(|c| !is_part(c)).map_or(0, |index| index + 1);
    let end = at + line[at..].iter().take_while(|c| is_part(c)).count();

    let sign = match line[start..end] {
        ['=', '='] | ['=', '=', '='] => "=",
        ['=', '>'] => ">=",
        ['=', '<'] => "<=",
        ['<', '>'] | ['=', '!'] | ['!', '=', '='] => "!=",
        _ => return None,
    };
    Some((start..end, sign.into()))
}

/// Returns a word without the marks around it and the punctuation after it.
fn bare(word: &str, is_last: bool) -> String {
    let is_end = |c: char| matches!(c, ',' | ':' | '.') || c == ';' && is_last;
    let mut word = word.trim_end_matches(is_end);
    let is_mark = |c: char| "\"'`*“”„‟«»‘’‚″".contains(c);
    while let Some(inside) = word.strip_prefix(is_mark).and_then(|word| word.strip_suffix(is_mark)) {
        word = inside.trim_end_matches(is_end);
    }
    word.into()
}

/// Returns a word in lower case, with capital letters for servers and clients.
fn cased(word: &str) -> String {
    let parts = word.split_inclusive(|c: char| !c.is_alphanumeric());
    let cased = parts.map(|part| {
        let name = part.trim_end_matches(|c: char| !c.is_alphanumeric());
        canonical_name(name).unwrap_or_else(|| name.to_ascii_lowercase()) + &part[name.len()..]
    });
    cased.collect()
}

/// Returns `on` or `off` for the words of other programs.
fn switch(word: &str) -> Option<&'static str> {
    match word {
        "true" | "yes" | "enabled" | "1" => Some("on"),
        "false" | "no" | "disabled" | "0" => Some("off"),
        _ => None,
    }
}

/// Replaces a colon in the first word by a space: `seed:7`.
fn colon_after_keyword(line: &[char], at: usize, end: usize) -> Option<Replacement> {
    let colon = at + line[at..end].iter().position(|c| *c == ':')?;
    let is_first_word = is_blank_or_comment(&line[..at]);
    is_first_word.then(|| (colon..colon + 1, " ".into()))
}

/// Replaces the commas in the rest of the statement by spaces, unless it has a quoted text.
fn comma_list(written: &[char], line: &[char], at: usize) -> Option<Replacement> {
    let end = statement_end(line, at);
    if line[at..end].contains(&'"') {
        return None;
    }

    // A comma between two digits belongs to a number, except in `log 1,1,2`.
    let is_log = line[..at].split(|c| !c.is_alphabetic()).any(|word| word.iter().copied().eq("log".chars()));
    let is_between_digits = |index: usize| index > 0 && is_digit_at(line, index - 1) && is_digit_at(line, index + 1);
    let is_separator = |index: usize| line[index] == ',' && (is_log || !is_between_digits(index));
    if !(at..end).any(is_separator) {
        return None;
    }

    let text = (at..end).map(|index| if is_separator(index) { ' ' } else { written[index] }).collect();
    Some((at..end, text))
}

/// Repairs comments and separator lines of other languages.
fn comment(line: &[char], at: usize) -> Option<Replacement> {
    let is_start = line[..at].iter().all(|c| *c == ' ');
    match &line[at..] {
        ['/', '/', ..] => Some((at..at + 2, "#".into())),
        [';', ..] | ['-', '-', ..] | ['=', '=', ..] | ['*', '*', ..] | ['~', '~', ..] if is_start => {
            Some((at..at + 1, "#".into()))
        }
        _ => None,
    }
}

/// Removes a sign between two words that the language does not have: `servers = 3`, `at 5ms: crash S1`, `- crash S1`.
fn lone_sign(line: &[char], at: usize) -> Option<Replacement> {
    let is_lone = line.get(at + 1).is_none_or(|c| *c == ' ');
    let compares = |c: &char| matches!(c, '=' | '<' | '>' | '!');
    let is_superfluous = match line[at] {
        ':' | ',' | '-' | '→' => is_lone,
        '•' | '*' | '·' | '+' => line[..at].iter().all(|c| *c == ' '),
        ';' => is_blank_or_comment(&line[at + 1..]),
        '=' => !line[..at].last().is_some_and(compares) && !line.get(at + 1).is_some_and(compares),
        _ => false,
    };
    is_superfluous.then(|| (at..at + 1, String::new()))
}

/// Replaces typographic quotation marks around whole texts by plain ones, and trims these texts.
fn plain_quotes(written: &[char], at: usize) -> Option<Replacement> {
    let mut out = String::new();
    let mut has_changed = false;
    let mut index = at;

    while index < written.len() {
        let begins_word = index == at || matches!(written[index - 1], ' ' | '(');
        if begins_word && let Some(end) = closing_quote(written, index) {
            let inside: String = written[index + 1..end].iter().collect();
            if inside.contains('"') {
                return None;
            }
            has_changed |= written[index] != '"' || written[end] != '"';
            out.extend(["\"", inside.trim(), "\""]);
            index = end + 1;
        } else {
            out.push(written[index]);
            index += 1;
        }
    }

    has_changed.then_some((at..written.len(), out))
}

/// Returns the position of the closing mark if a quotation begins at `start`.
fn closing_quote(written: &[char], start: usize) -> Option<usize> {
    let closing_marks = match written[start] {
        '"' if written[start + 1..].contains(&'"') => "\"",
        '"' | '“' | '”' | '″' => "”“″\"",
        '„' | '‟' => "“”\"",
        '«' => "»",
        '»' => "«",
        '‘' | '‚' | '\'' => "’‘'",
        '「' => "」",
        _ => return None,
    };

    // A mark inside a word, such as an apostrophe, closes nothing.
    let ends_word = |index: usize| written.get(index + 1).is_none_or(|c| matches!(c, ' ' | ')' | '{' | ',' | ';'));
    (start + 1..written.len()).find(|index| closing_marks.contains(written[*index]) && ends_word(*index))
}

//! Logs as programs print them: `{"S1": [1, 2]}`, `S1 term=3 log=[1 2]` or `[{Term:1 Command:x}]`.
//!
//! [`split_collection`] first gives each log its own line. [`plain`] then rewrites a line in three passes:
//!
//! 1. The name gets a colon: `[S1] 1 2` becomes `S1: 1 2`.
//! 2. *Records* in brackets become entries or facts: `{Index:5 Term:2}` becomes `(5@2)`.
//! 3. *Fields* outside brackets, which are a key, a sign and a value, become words: `term=3` becomes `term 3`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::units;

use crate::possible_logs::line_kinds::{is_index_line, is_prose};
use crate::possible_logs::read_error::{ReadError, error};
use crate::possible_logs::vocabulary::Keyword;
use crate::possible_logs::words::{is_keyword, starts_with_prefixed_entry, words};

/// The deepest brackets that are rewritten. Each level reads its content again.
const MAX_DEPTH: usize = 4;
/// The maximum number of keys that are rewritten in a line, which can hold a whole table.
const MAX_KEYS: usize = 50;

/// Replaces the lines of a list or a map of all logs by one line for each log.
pub(super) fn split_collection(lines: &mut Vec<String>) -> Result<(), ReadError> {
    // Go prints a map as `map[S1:[1 2] S2:[1]]`.
    let start = lines.iter().position(|line| line.trim().trim_start_matches("map").starts_with(['[', '{']));
    let end = lines.iter().rposition(|line| line.trim().ends_with([']', '}']));
    let Some((start, end)) = start.zip(end).filter(|(start, end)| start <= end) else { return Ok(()) };
    let text = lines[start..=end].join(" ");
    let Some(items) = items(text.trim().trim_start_matches("map")) else { return Ok(()) };

    // If there are other rows, the list is a single log.
    let mut other_lines = lines[..start].iter().chain(&lines[end + 1..]);
    if !other_lines.all(|line| is_prose(line) || is_index_line(line)) {
        return Ok(());
    }

    let is_pair = |item: &&str| item.starts_with('[') && words(item).len() == 2;
    if items.iter().all(is_pair) {
        let text = "each pair can be one entry or a whole log: write one log per line, such as \"S1: 1 1 2\"";
        return Err(error(0, items[0], text.into()));
    }
    lines.splice(start..=end, items.into_iter().map(String::from));
    Ok(())
}

/// Returns the items inside one pair of brackets, if there are several and each has a list.
fn items(text: &str) -> Option<Vec<&str>> {
    let inside = text.strip_prefix(['[', '{'])?.strip_suffix([']', '}'])?;
    let mut items = Vec::new();
    let mut depth = 0_usize;
    let mut start = 0;
    for (at, bracket) in inside.match_indices(['[', '{', ']', '}']) {
        depth = if "[{".contains(bracket) { depth + 1 } else { depth.checked_sub(1)? };
        if depth == 0 {
            items.push(inside[start..=at].trim_start_matches([',', ' ', '\t']));
            start = at + 1;
        }
    }

    let is_complete = words(&inside[start..]).is_empty();
    (is_complete && items.len() > 1 && items.iter().all(|item| item.contains('['))).then_some(items)
}

/// Rewrites the records and fields of a line as the entries and facts of a plain row.
pub(super) fn plain(line: &str) -> String {
    // Chinese has no space before a number.
    let mut line = line.replace("任期", "任期 ").replace("任期  ", "任期 ").replace("<nil>", "nil");
    // A quote before a colon ends a key of JSON or Python. Such a line loses all quotes of that kind.
    for (quoted_key, quote) in [("\":", '"'), ("':", '\'')] {
        if line.contains(quoted_key) {
            line.retain(|c| c != quote);
        }
    }
    plain_keys(&plain_brackets(&with_colon(&line).unwrap_or(line)))
}

/// Gives a colon to the name in `[S1] 1 2`, `*S1* 1 2`, `S1 -> 1 2` and `Node 1 [1, 2]`.
fn with_colon(line: &str) -> Option<String> {
    let enclosed = |(open, close): (char, char)| line.trim_start().strip_prefix(open)?.split_once(close);
    let (name, log) = [('[', ']'), ('*', '*')]
        .into_iter()
        .find_map(enclosed)
        .or_else(|| ["->", "=>", "→"].into_iter().find_map(|arrow| line.split_once(arrow)))
        .or_else(|| split_before_list(line))?;
    let name = name.trim();

    // `[t1] [t3]` has two entries and no name.
    let is_entry = line.trim_start().starts_with('[') && starts_with_prefixed_entry(&[line]);
    if !is_name(name) || is_entry || log.trim().is_empty() {
        return None;
    }
    Some(format!("{name}: {}", log.trim_start_matches([':', ' '])))
}

/// Splits `Node 1 [1, 2]` into a name of two words and the list.
fn split_before_list(line: &str) -> Option<(&str, &str)> {
    let (name, list) = line.split_at(line.find('[')?);
    let starts_with_entry = list[1..].starts_with(|c: char| c.is_ascii_digit() || "[]({".contains(c))
        || starts_with_prefixed_entry(&[list]);
    (words(name).len() == 2 && starts_with_entry && !name.contains('\t')).then_some((name, list))
}

/// Returns true for one word such as `S1`, also after a noun such as `Node`.
fn is_name(text: &str) -> bool {
    let id = match text.split_once(' ') {
        Some((noun, id)) if Keyword::of(noun) == Some(Keyword::Name) => id,
        _ => text,
    };
    text.starts_with(char::is_alphabetic) && id.chars().all(char::is_alphanumeric) && !is_keyword(text)
}

/// Rewrites each pair of brackets, from the inside out. Braces and angle brackets become square ones.
fn plain_brackets(line: &str) -> String {
    let mut plain = String::new();
    // For each open bracket, its offset in `plain` and the character that closes it.
    let mut open: Vec<(usize, char)> = Vec::new();
    for (at, c) in line.char_indices() {
        let closed = open.pop_if(|(_, closing)| *closing == c);
        if let Some((start, _)) = closed
            && open.len() < MAX_DEPTH
        {
            let group = plain.split_off(start);
            let is_in_list = open.last().is_some_and(|(_, closing)| *closing == ']');
            push_group(&mut plain, &group[1..], c, is_in_list);
            continue;
        }

        match c {
            '(' => open.push((plain.len(), ')')),
            '[' => open.push((plain.len(), ']')),
            '{' => open.push((plain.len(), '}')),
            '<' if line[at + 1..].starts_with(|next: char| next.is_ascii_digit()) => open.push((plain.len(), '>')),
            _ => {}
        }
        plain.push(c);
    }
    plain
}

/// Appends the plain form of the content of one pair of brackets.
fn push_group(plain: &mut String, content: &str, closing: char, is_in_list: bool) {
    let tokens = tokens(content);
    let expects_entry = closing == '}' || is_in_list;
    if let Some(entry) = entry(&tokens, expects_entry) {
        remove_type_name(plain);
        *plain += &entry;
    } else if let Some(facts) = facts(&tokens) {
        *plain += &facts;
    } else if closing == ')' {
        *plain += &format!("({content})");
    } else if keys(content).iter().any(|key| key.keyword == Keyword::Log) {
        // The record of a whole server loses its brackets, so that the next pass sees its fields.
        *plain += &format!(" {content} ");
    } else {
        *plain += &format!("[{content}]");
    }
}

fn tokens(content: &str) -> Vec<&str> {
    content.split(|c: char| c.is_whitespace() || ":=,;|\"'()[]".contains(c)).filter(|token| !token.is_empty()).collect()
}

/// Removes the `LogEntry` before `{ term: 1 }`.
fn remove_type_name(before: &mut String) {
    if before.trim_end().ends_with("Entry") {
        before.truncate(before.trim_end().trim_end_matches(|c: char| c.is_alphabetic() || c == '.').len());
    }
}

/// Rewrites a record with a term as `(INDEX@TERM,COMMAND)`. Returns `None` if the record is not a single entry.
/// `expects_entry` is true in braces and inside a list, where a term alone is enough: `{Term:1}`.
fn entry(tokens: &[&str], expects_entry: bool) -> Option<String> {
    let number = |key| units::number(tokens_after(tokens, key)?.first()?);
    let term = number(Keyword::Term)?;
    let index = number(Keyword::Index).map(|index| format!("{index}@"));
    // The colon keeps a command such as 7 apart from an index.
    let command = tokens_after(tokens, Keyword::Command).map(|command| format!(",:{}", command.join("_")));

    let keywords = tokens.iter().copied().filter_map(Keyword::of);
    if keywords.clone().filter(|key| *key == Keyword::Term).count() != 1 {
        return None;
    }

    // Without a command, the term may be the current term of the server: `(term 3)` or `{term: 3, vote: S2}`.
    let is_of_server = |key: Keyword| key.is_role() || matches!(key, Keyword::Vote | Keyword::Commit | Keyword::Log);
    let is_lone_term = !expects_entry && index.is_none();
    if command.is_none() && (is_lone_term || keywords.clone().any(is_of_server)) {
        return None;
    }
    Some(format!("({}{term}{})", index.unwrap_or_default(), command.unwrap_or_default()))
}

fn tokens_after<'a>(tokens: &'a [&'a str], key: Keyword) -> Option<&'a [&'a str]> {
    let position = tokens.iter().position(|token| Keyword::of(token) == Some(key))?;
    Some(&tokens[position + 1..])
}

/// Rewrites `leader, term 3` as `(leader) term 3`. Returns `None` if there is any other word.
fn facts(tokens: &[&str]) -> Option<String> {
    let mut plain = String::new();
    let mut rest = tokens.iter().filter(|token| !matches!(**token, "of" | "in" | "current"));
    while let Some(token) = rest.next() {
        match Keyword::of(token)? {
            Keyword::Role => {}
            role if role.is_role() => plain += &format!(" ({token})"),
            fact if fact.is_fact() => plain += &format!(" {} {} ", token.to_ascii_lowercase(), rest.next()?),
            _ => return None,
        }
    }
    (!plain.is_empty()).then_some(plain)
}

/// A known word before `:` or `=`.
struct Key {
    keyword: Keyword,
    /// The byte offset of the word.
    start: usize,
    /// The byte offset of the `:` or `=`.
    sign: usize,
}

/// Returns the keys outside brackets.
fn keys(line: &str) -> Vec<Key> {
    let mut keys = Vec::new();
    let mut depth = 0_usize;
    for (sign, c) in line.char_indices() {
        match c {
            '(' | '[' => depth += 1,
            ')' | ']' => depth = depth.saturating_sub(1),
            ':' | '=' if depth == 0 => {
                let before = line[..sign].trim_end();
                let start = before.trim_end_matches(|c: char| c.is_alphanumeric() || "_-./".contains(c)).len();
                keys.extend(Keyword::of(&before[start..]).map(|keyword| Key { keyword, start, sign }));
            }
            _ => {}
        }
    }
    keys
}

/// Rewrites `S1 role=leader term=3 log=[1]` as `S1 (leader) term 3: [1]`.
fn plain_keys(line: &str) -> String {
    let keys = keys(line);
    let has_log_key = keys.iter().any(|key| key.keyword == Keyword::Log);

    // `plain` is the rewritten form of `line[..done]`. A field that stays is copied with the text after it.
    let mut plain = String::new();
    let mut done = 0;
    for Key { keyword, start, sign } in keys.into_iter().take(MAX_KEYS) {
        // A key inside the previous value is skipped.
        let Some(between) = line.get(done..start) else { continue };
        plain += between;
        done = start;

        // Semicolons separate the rows of a table in one line.
        let row_start = plain.rfind(';').map_or(0, |at| at + 1);
        let field = Field {
            before: plain[row_start..].trim_matches([' ', '\t', '|']),
            keyword,
            key: &line[start..sign],
            has_equals_sign: line[sign..].starts_with('='),
            after: line[sign + 1..].trim_start(),
        };

        if field.starts_log() {
            done = sign + 1;
            if let Some(label) = field.label_with_colon() {
                plain.replace_range(row_start.., &label);
            }
        } else if (has_log_key || field.follows_name())
            && let Some(words) = field.as_words()
        {
            let value_start = line.len() - field.after.len();
            done = value_start + field.value().len();
            plain += &words;
        }
    }
    plain + &line[done..]
}

/// A key with the text around it.
struct Field<'a> {
    /// The row up to the key, already rewritten.
    before: &'a str,
    keyword: Keyword,
    key: &'a str,
    has_equals_sign: bool,
    /// The rest of the line after the sign.
    after: &'a str,
}

impl Field<'_> {
    /// Returns true for a key such as `log=` after a name. A plain row leaves this key out.
    fn starts_log(&self) -> bool {
        let is_digit = |c: char| c.is_ascii_digit();
        // The 3 of an unknown `length=3` must not become an entry.
        let has_unknown_value =
            self.before.split_once([':', '=']).is_some_and(|(_, value)| value.trim_start().starts_with(is_digit));
        // `Look at these logs:`
        let ends_sentence = self.after.is_empty() && !self.before.contains(is_digit);
        self.keyword == Keyword::Log && !self.before.is_empty() && !has_unknown_value && !ends_sentence
    }

    /// Returns the text before the log as a label: `S1's` becomes `S1:`. Returns `None` if it needs no colon.
    fn label_with_colon(&self) -> Option<String> {
        let starts_with_fact = self.before.split(' ').next().and_then(Keyword::of).is_some_and(Keyword::is_fact);
        let needs_colon = !self.before.contains([':', '=']) && !starts_with_fact;
        needs_colon.then(|| self.before.trim_end_matches("'s").replace(',', " ") + ":")
    }

    /// Returns false if the key may be a part of the name, as in `Term: 1 1 2` and `S1 term: 1 1 2`.
    fn follows_name(&self) -> bool {
        self.before.contains([':', '=']) || !self.before.is_empty() && self.has_equals_sign
    }

    /// Returns the word after the sign. A name can have several words if a comma ends it.
    fn value(&self) -> &str {
        match self.after.split_once(',') {
            Some((name, _)) if self.keyword == Keyword::Name && !name.contains([':', '=']) => name,
            _ => self.after.split([' ', '\t', ',', ';', ':', '|', '[']).next().unwrap_or_default(),
        }
    }

    /// Returns a name, a role or a fact as a plain row writes it.
    fn as_words(&self) -> Option<String> {
        let value = self.value();
        if value.is_empty() {
            return None;
        }
        match self.keyword {
            Keyword::Name if self.before.is_empty() => Some(format!("{value}: ")),
            Keyword::Role if is_keyword(value) => Some(format!("({value})")),
            fact if fact.is_fact() => Some(format!("{} {value}", self.key.to_ascii_lowercase())),
            _ => None,
        }
    }
}

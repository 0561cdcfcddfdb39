//! Logs as programs print them: `{"S1": [1, 2]}`, `S1 term=3 log=[1 2]` or `[{Term:1 Command:x}]`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::units;

use crate::possible_logs::line_kinds::{is_head, is_prose};
use crate::possible_logs::read_error::{ReadError, error};
use crate::possible_logs::row::{is_keyword, starts_with_prefixed_entry, words};
use crate::possible_logs::vocabulary::Keyword;

/// The deepest brackets that are rewritten. Each level reads its content again.
const MAX_DEPTH: usize = 4;

/// Replaces the lines of a list or a map of all logs by one line for each log.
pub(super) fn split_collection(lines: &mut Vec<String>) -> Result<(), ReadError> {
    let start = lines.iter().position(|line| line.trim().trim_start_matches("map").starts_with(['[', '{']));
    let end = lines.iter().rposition(|line| line.trim().ends_with([']', '}']));
    let Some((start, end)) = start.zip(end).filter(|(start, end)| start <= end) else { return Ok(()) };
    let text = lines[start..=end].join(" ");
    // Beside other rows, it is only one of the logs.
    let is_alone = || lines[..start].iter().chain(&lines[end + 1..]).all(|line| is_prose(line) || is_head(line));
    let Some(items) = items(text.trim().trim_start_matches("map")).filter(|_| is_alone()) else { return Ok(()) };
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
    let before_arrow = || ["->", "=>", "→"].into_iter().find_map(|arrow| line.split_once(arrow));
    let before_list = || {
        let (name, list) = line.split_at(line.find('[')?);
        let starts_with_entry = list[1..].starts_with(|c: char| c.is_ascii_digit() || "[]({".contains(c))
            || starts_with_prefixed_entry(&[list]);
        (words(name).len() == 2 && starts_with_entry && !name.contains('\t')).then_some((name, list))
    };
    let (name, log) =
        [('[', ']'), ('*', '*')].into_iter().find_map(enclosed).or_else(before_arrow).or_else(before_list)?;
    let name = name.trim();
    let id =
        name.split_once(' ').filter(|(noun, _)| Keyword::of(noun) == Some(Keyword::Name)).map_or(name, |(_, id)| id);
    let is_name = name.starts_with(char::is_alphabetic) && id.chars().all(char::is_alphanumeric) && !is_keyword(name);
    let is_entry = line.trim_start().starts_with('[') && starts_with_prefixed_entry(&[line]);
    (is_name && !is_entry && !log.trim().is_empty()).then(|| format!("{name}: {}", log.trim_start_matches([':', ' '])))
}

/// Rewrites each pair of brackets, from the inside out. Braces and angle brackets become square ones.
fn plain_brackets(line: &str) -> String {
    let mut plain = String::new();
    let mut open: Vec<(usize, char)> = Vec::new();
    for (at, c) in line.char_indices() {
        if let Some((start, _)) = open.pop_if(|(_, closing)| *closing == c).filter(|_| open.len() < MAX_DEPTH) {
            let group = plain.split_off(start);
            let content = &group[1..];
            let tokens = tokens(content);
            let is_listed = open.last().is_some_and(|(_, closing)| *closing == ']');
            if let Some(entry) = entry(&tokens, c == '}' || is_listed) {
                remove_type_name(&mut plain);
                plain += &entry;
            } else if let Some(facts) = facts(&tokens) {
                plain += &facts;
            } else if c == ')' {
                plain += &format!("({content})");
            } else if keys(content).iter().any(|key| key.keyword == Keyword::Log) {
                plain += &format!(" {content} ");
            } else {
                plain += &format!("[{content}]");
            }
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

fn tokens(content: &str) -> Vec<&str> {
    content.split(|c: char| c.is_whitespace() || ":=,;|\"'()[]".contains(c)).filter(|token| !token.is_empty()).collect()
}

/// Removes the `LogEntry` before `{ term: 1 }`.
fn remove_type_name(before: &mut String) {
    if before.trim_end().ends_with("Entry") {
        before.truncate(before.trim_end().trim_end_matches(|c: char| c.is_alphabetic() || c == '.').len());
    }
}

/// Rewrites a record with a term as `(INDEX@TERM,COMMAND)`. Outside a list, `(term 3)` alone is the term of the server.
fn entry(tokens: &[&str], is_listed: bool) -> Option<String> {
    let after = |key| Some(&tokens[tokens.iter().position(|token| Keyword::of(token) == Some(key))? + 1..]);
    let number = |key| units::number(after(key)?.first()?);
    let term = number(Keyword::Term)?;
    let index = number(Keyword::Index).map(|index| format!("{index}@"));
    // The colon keeps a command such as 7 apart from an index.
    let command = after(Keyword::Command).map(|command| format!(",:{}", command.join("_")));
    let is_of_server = |key: Keyword| key.is_role() || matches!(key, Keyword::Vote | Keyword::Commit | Keyword::Log);
    let is_server = command.is_none() && tokens.iter().filter_map(|token| Keyword::of(token)).any(is_of_server);
    let terms = tokens.iter().filter(|token| Keyword::of(token) == Some(Keyword::Term)).count();
    let is_entry = terms == 1 && !is_server && (is_listed || index.is_some() || command.is_some());
    is_entry.then(|| format!("({}{term}{})", index.unwrap_or_default(), command.unwrap_or_default()))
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
    start: usize,
    /// The position of its sign.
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
    /// The most keys of a row: one of each kind for each server of a table in one line.
    const MAX_KEYS: usize = 50;
    let keys = keys(line);
    let names_log = keys.iter().any(|key| key.keyword == Keyword::Log);
    let mut plain = String::new();
    let mut copied = 0;
    for Key { keyword, start, sign } in keys.into_iter().take(MAX_KEYS) {
        let Some(between) = line.get(copied..start) else { continue };
        plain += between;
        copied = start;
        let row_start = plain.rfind(';').map_or(0, |at| at + 1);
        let row = plain[row_start..].trim_matches([' ', '\t', '|']);
        let rest = line[sign + 1..].trim_start();
        let word = rest.split([' ', '\t', ',', ';', ':', '|', '[']).next().unwrap_or_default();
        let up_to_comma = rest.split_once(',').map(|(name, _)| name).filter(|name| !name.contains([':', '=']));
        let value = up_to_comma.filter(|_| keyword == Keyword::Name).unwrap_or(word);
        let after_name = row.split_once([':', '=']).map(|(_, after)| after.trim_start());
        // In `Term: 1 1 2` and `S1 term: 1 1 2`, the word is a part of the name.
        let is_field = names_log || after_name.is_some() || !row.is_empty() && line[sign..].starts_with('=');
        let has_value = is_field && !value.is_empty();
        match keyword {
            Keyword::Name if has_value && row.is_empty() => plain += &format!("{value}: "),
            Keyword::Role if has_value && is_keyword(value) => plain += &format!("({value})"),
            fact if has_value && fact.is_fact() => {
                plain += &format!("{} {value}", line[start..sign].to_ascii_lowercase())
            }
            Keyword::Log => {
                // The 3 of an unknown `length=3` must not become an entry.
                let has_unknown_value = after_name.is_some_and(|after| after.starts_with(|c: char| c.is_ascii_digit()));
                let ends_sentence = rest.is_empty() && !row.contains(|c: char| c.is_ascii_digit());
                if row.is_empty() || has_unknown_value || ends_sentence {
                    continue;
                }
                let starts_with_fact = row.split(' ').next().and_then(Keyword::of).is_some_and(Keyword::is_fact);
                if after_name.is_none() && !starts_with_fact {
                    let label = row.trim_end_matches("'s").replace(',', " ") + ":";
                    plain.replace_range(row_start.., &label);
                }
                copied = sign + 1;
                continue;
            }
            _ => continue,
        }
        copied = line.len() - rest.len() + value.len();
    }
    plain + &line[copied..]
}

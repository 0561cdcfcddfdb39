//! Repairs the names of servers and clients, links between them, and the groups of a `partition`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::scan::{letters, skip_punctuation, skip_spaces, statement_end};
use super::word::Replacement;

/// Returns `leader`, `s1` or `c2` as the language writes it.
pub(super) fn canonical_name(word: &str) -> Option<String> {
    let lower = word.to_ascii_lowercase();
    let digits = lower.strip_prefix(['s', 'c']).filter(|digits| !digits.is_empty());
    if digits.is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_digit())) {
        return Some(lower.to_ascii_uppercase());
    }
    matches!(lower.as_str(), "leader" | "follower").then_some(lower)
}

/// Returns the canonical form of the name that begins here, and its end.
fn read_name(line: &[char], at: usize) -> Option<(String, usize)> {
    let word: String = line.get(at..)?.iter().take_while(|c| c.is_alphanumeric()).collect();
    Some((canonical_name(&word)?, at + word.chars().count()))
}

/// Repairs links: `s1 → s3`, `S1 - S3`, `S3 <- S1`.
pub(super) fn link(line: &[char], at: usize) -> Option<Replacement> {
    let (from, next) = read_name(line, at)?;
    let start = skip_spaces(line, next);
    let is_sign = |c: &&char| matches!(c, '-' | '=' | '<' | '>' | '~' | '→' | '←' | '↔');
    let sign: String = line[start..].iter().take_while(is_sign).collect();
    let (to, end) = read_name(line, skip_spaces(line, start + sign.chars().count()))?;

    let text = match sign.as_str() {
        "->" | "-->" | "=>" | "==>" | "~>" | ">" | "→" | "-→" => format!("{from}->{to}"),
        "<-" | "<--" | "←" => format!("{to}->{from}"),
        "-" | "--" | "<->" | "<-->" | "<=>" | "↔" => format!("{from}-{to}"),
        _ => return None,
    };
    Some((at..skip_punctuation(line, end)?, text))
}

/// Returns the start of the groups if the position is inside a `partition`.
pub(super) fn groups_start(line: &[char], at: usize) -> Option<usize> {
    const KEYWORD: &str = "partition";
    let begins_keyword = |index: &usize| (*index == 0 || line[index - 1] == ' ') && letters(line, *index) == KEYWORD;
    let keyword_start = (0..at.min(line.len())).find(begins_keyword)?;
    Some(skip_spaces(line, keyword_start + KEYWORD.len()))
}

/// The groups of a `partition`.
pub(super) struct PartitionGroups {
    pub(super) range: Range<usize>,
    groups: Vec<Vec<String>>,
    /// True if the names can also form other groups: `S1,S2 S3,S4`, `S1 S2 - S3`.
    pub(super) is_ambiguous: bool,
}

impl PartitionGroups {
    /// Reads all groups of the `partition` that contains the position.
    pub(super) fn read(line: &[char], at: usize) -> Option<PartitionGroups> {
        let start = groups_start(line, at)?;
        let range = start..statement_end(line, start);
        let names = read_names(line, range.clone())?;

        // The gap before the first name separates nothing.
        let has_gap = |wanted: Gap| names.iter().skip(1).any(|(gap, _)| *gap == wanted);
        if has_gap(Gap::Range) {
            return None;
        }

        // Without a sign, the groups of `S1,S2 S3,S4` probably end at the spaces.
        let has_sign = has_gap(Gap::Sign) || has_gap(Gap::Dash);
        let splits_at_spaces = !has_sign && has_gap(Gap::Comma) && has_gap(Gap::Space);
        let is_ambiguous = splits_at_spaces || has_gap(Gap::Dash);

        let mut groups: Vec<Vec<String>> = Vec::new();
        for (gap, name) in names {
            let starts_group = matches!(gap, Gap::Sign | Gap::Dash) || (splits_at_spaces && gap == Gap::Space);
            match groups.last_mut() {
                Some(group) if !starts_group => group.push(name),
                _ => groups.push(Vec::from([name])),
            }
        }
        Some(PartitionGroups { range, groups, is_ambiguous })
    }

    pub(super) fn text(&self) -> String {
        self.groups.iter().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | ")
    }
}

/// Returns each name with the gap before it; `None` if the range contains another word.
fn read_names(line: &[char], range: Range<usize>) -> Option<Vec<(Gap, String)>> {
    let mut names = Vec::new();
    let mut at = range.start;
    loop {
        let gap: String = line[at..range.end].iter().take_while(|c| !c.is_alphanumeric()).collect();
        at += gap.chars().count();
        if at == range.end {
            return Some(names);
        }

        let (name, end) = read_name(line, at)?;
        names.push((Gap::of(&gap), name));
        at = end;
    }
}

/// The characters between two names.
#[derive(Clone, Copy, PartialEq)]
enum Gap {
    /// `S1 S2`
    Space,
    /// `S1 - S2`
    Dash,
    /// `S1-S3` or `S1..S3`, which can mean a link, two groups, or three servers.
    Range,
    /// `S1 | S2`, `S1 / S2` or `{S1} {S2}`
    Sign,
    /// `S1, S2`
    Comma,
    /// Any other number of spaces.
    Blank,
}

impl Gap {
    fn of(text: &str) -> Gap {
        match text {
            " " => Gap::Space,
            " - " => Gap::Dash,
            _ if text.contains(['-', '.']) => Gap::Range,
            _ if text.contains(|c| !matches!(c, ' ' | ',')) => Gap::Sign,
            _ if text.contains(',') => Gap::Comma,
            _ => Gap::Blank,
        }
    }
}

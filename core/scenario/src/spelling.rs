//! The valid word that is nearest to a misspelt one.

use alloc::vec;
use alloc::vec::Vec;

/// The length of the longest word that gets a suggestion.
const MAX_WORD_BYTES: usize = 24;

/// Words of everyday language and of other tools, with the word of a scenario that means the same.
const SYNONYMS: &[(&str, &str)] = &[
    ("appendentries", "append"),
    ("assert", "expect"),
    ("boot", "restart"),
    ("campaign", "timeout"),
    ("check", "expect"),
    ("connect", "heal"),
    ("crashed", "down"),
    ("dead", "down"),
    ("delay", "latency"),
    ("disconnect", "isolate"),
    ("elect", "timeout"),
    ("fail", "crash"),
    ("get", "read"),
    ("halt", "crash"),
    ("heartbeat-interval", "heartbeat"),
    ("installsnapshot", "snapshot"),
    ("kill", "crash"),
    ("master", "leader"),
    ("packet-loss", "loss"),
    ("primary", "leader"),
    ("put", "write"),
    ("quorum", "majority"),
    ("reboot", "restart"),
    ("reconnect", "heal"),
    ("recover", "restart"),
    ("replica", "follower"),
    ("requestvote", "vote"),
    ("secondary", "follower"),
    ("slave", "follower"),
    ("sleep", "after"),
    ("split", "partition"),
    ("start", "restart"),
    ("stop", "crash"),
    ("suspend", "pause"),
    ("unpause", "resume"),
    ("verify", "expect"),
    ("wait", "after"),
];

/// Returns the candidate that a wrong word probably means: a synonym, or a word with similar letters. A third of the
/// letters can be wrong, or one in a short word, but never all.
pub(crate) fn nearest<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    nearest_of(word, &mut candidates.into_iter())
}

/// Takes `dyn`, so that it is compiled once and not for each type of candidates.
fn nearest_of<'a>(word: &str, candidates: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    if word.len() > MAX_WORD_BYTES {
        return None;
    }

    let lower = word.to_ascii_lowercase();
    let synonym = SYNONYMS.iter().find(|(other, _)| *other == lower).map(|(_, meant)| *meant);
    let close_candidates = candidates.filter_map(|candidate| {
        let edits = if synonym == Some(candidate) { 0 } else { distance(&lower, candidate) };
        let max_edits = (candidate.len() / 3).max(1);
        (edits <= max_edits && edits < candidate.len()).then_some((edits, candidate))
    });

    // In a tie, a candidate that completes the word wins.
    let (_, nearest) = close_candidates.min_by_key(|(edits, candidate)| (*edits, !candidate.starts_with(&lower)))?;
    Some(nearest)
}

/// Returns the number of letters to add, remove, replace or swap with their neighbour: the restricted
/// Damerau-Levenshtein distance.
pub fn distance(a: &str, b: &str) -> usize {
    let (a, b) = (a.as_bytes(), b.as_bytes());

    // Cell `j` of row `i` is the distance from `a[..i]` to `b[..j]`. A row needs only the two rows above it.
    let mut two_above = vec![0; b.len() + 1];
    let mut above: Vec<usize> = (0..=b.len()).collect();
    for i in 1..=a.len() {
        let mut row = vec![i; b.len() + 1];
        for j in 1..=b.len() {
            let replaced = above[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            let removed = above[j] + 1;
            let added = row[j - 1] + 1;
            row[j] = replaced.min(removed).min(added);

            let is_swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            if is_swapped {
                row[j] = row[j].min(two_above[j - 2] + 1);
            }
        }
        two_above = above;
        above = row;
    }
    above[b.len()]
}

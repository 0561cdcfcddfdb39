//! The valid word that is nearest to a misspelt one.

use alloc::vec;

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

/// Returns the candidate that a wrong word probably means: a synonym, or a word with similar letters. At most a third of
/// the letters can be wrong, but always one.
pub(crate) fn nearest<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    nearest_of(word, &mut candidates.into_iter())
}

/// Is compiled once, and not for each type of candidates.
fn nearest_of<'a>(word: &str, candidates: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    if word.len() > 24 {
        return None;
    }
    let lower = word.to_ascii_lowercase();
    let synonym = SYNONYMS.iter().find(|(other, _)| *other == lower).map(|(_, meant)| *meant);
    candidates
        .map(|candidate| (if synonym == Some(candidate) { 0 } else { distance(&lower, candidate) }, candidate))
        .filter(|(distance, candidate)| *distance <= (candidate.len() / 3).max(1) && *distance < candidate.len())
        .min_by_key(|(distance, candidate)| (*distance, !candidate.starts_with(&lower)))
        .map(|(_, candidate)| candidate)
}

/// Returns the number of letters to add, remove, replace or swap with their neighbour.
pub fn distance(a: &str, b: &str) -> usize {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let (mut before, mut last) = (vec![0; b.len() + 1], (0..=b.len()).collect::<vec::Vec<usize>>());
    for i in 1..=a.len() {
        let mut row = vec![i; b.len() + 1];
        for j in 1..=b.len() {
            let replaced = last[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            row[j] = replaced.min(last[j] + 1).min(row[j - 1] + 1);
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                row[j] = row[j].min(before[j - 2] + 1);
            }
        }
        (before, last) = (last, row);
    }
    last[b.len()]
}

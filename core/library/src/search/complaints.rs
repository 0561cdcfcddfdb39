//! The frequent complaints of operators, in their own words: "the servers won't elect a leader".
//!
//! A complaint names an effect with several causes, and a scenario shows only one of them. So each has an answer that
//! lists what to check, and claims no cause. A *bare* complaint says nothing else, so it hints at no cause either.

use crate::words::{in_english, words};

/// The most words between two parts of a wording.
const MAX_GAP: usize = 2;

/// The most words of a bare complaint. A longer text asks about one: "is it possible that no leader is ever elected".
const MAX_BARE_WORDS: usize = 6;

/// The words that say that something does not succeed. `t` is the end of `won't`.
const FAILS: &str = "no|not|never|cannot|cant|unable|t|fail*";
const OFTEN: &str = "frequent*|constant*|continu*|repeated*|often|keep|keeps|flap*|unstable|instability";
const SERVER: &str = "server*|node*|member*|master*|follower*|peer*|cluster|raft";

/// The name of each answer, with its wordings. A wording is a sequence of parts, and a part matches any of its words.
/// `*` stands for any ending, so `["leader*", "flap*|instability"]` matches "leadership is flapping".
/// A part that starts with `+` must follow without a gap: "no reply from the leader" does not say "no leader".
/// The first row that matches wins, and its name must be one in `answers.txt`.
const COMPLAINTS: [(&str, &[&[&str]]); 4] = [
    (
        "leader-changes",
        &[
            &[OFTEN, "election*|reelection*|leadership"],
            &[OFTEN, "leader", "chang*|switch*"],
            &[OFTEN, "chang*|switch*|losing|loses", "leader*"],
            &["leader*", "chang*|switch*|election*|lost|loss", "frequently|constantly|repeatedly|often|every"],
            &["chang*|switch*|losing|loses", "leader*", "frequently|constantly|repeatedly|often|every"],
            &["leader*", "flap*|instability"],
            &["leader*", "keeps|frequently|constantly|often", "chang*|switch*"],
        ],
    ),
    (
        "no-leader",
        &[
            &[FAILS, "elect|elects|electing|reelect"],
            &["leader", FAILS, "elected"],
            &["no", "+leader"],
            &["no", "leader", "elected"],
            &["leader", "election", "fail*|never|stuck"],
            &["cluster", "no|without", "leader"],
        ],
    ),
    (
        "majority-is-down",
        &[&["no|lost|loses|losing|loss", "quorum"], &["quorum", "lost|loss"], &["all", SERVER, "down"]],
    ),
    ("cannot-join", &[&[SERVER, FAILS, "join*|rejoin*"], &[FAILS, "join|rejoin", SERVER], &[SERVER, "join*", "fail*"]]),
];

/// A complaint needs one of these words, or the name of a product.
const SUBJECTS: &str = "raft|cluster|leader*|follower*|member*|node*|quorum";

/// The words of elections and joins that are not those of Raft.
const OTHER_SUBJECTS: &str = "agent*|client*|worker*|leaf*|lock*|session*|lease*|controller*|scheduler|wan";

/// The complaint in a text.
#[derive(Clone, Copy)]
pub(super) struct Complaint {
    /// The name of its answer.
    pub answer: &'static str,
    pub is_bare: bool,
}

/// Returns the complaint in a lowercase text.
pub(super) fn find(lowercase: &str) -> Option<Complaint> {
    let english = in_english(lowercase);
    let words: Vec<&str> = english.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let mentions = |subjects: &str| words.iter().any(|word| is_one_of(word, subjects));
    let is_about_cluster = mentions(SUBJECTS) || super::PRODUCTS.into_iter().any(mentions);
    if !is_about_cluster || mentions(OTHER_SUBJECTS) {
        return None;
    }

    let occurs_anywhere = |wording: &&[&str]| has_wording(&words, wording, words.len());
    let (answer, wordings) = COMPLAINTS.iter().find(|(_, wordings)| wordings.iter().any(occurs_anywhere))?;

    let is_bare = words.len() <= MAX_BARE_WORDS && words.iter().all(|word| adds_nothing(word, wordings));
    Some(Complaint { answer, is_bare })
}

/// Returns true for a word of the complaint itself, the name of a product, and a word without meaning such as "my".
fn adds_nothing(word: &str, wordings: &[&[&str]]) -> bool {
    let mut parts = wordings.iter().copied().flatten().chain(&super::PRODUCTS).chain(&["cluster"]);
    parts.any(|part| is_one_of(word, part.trim_start_matches('+'))) || words(word).is_empty()
}

/// Returns true if a wording starts after at most `gap` words.
fn has_wording(words: &[&str], wording: &[&str], gap: usize) -> bool {
    let Some((part, later_parts)) = wording.split_first() else { return true };
    let (part, gap) = part.strip_prefix('+').map_or((*part, gap), |adjacent| (adjacent, 0));
    let mut starts = words.iter().enumerate().take(gap + 1);
    starts.any(|(index, word)| is_one_of(word, part) && has_wording(&words[index + 1..], later_parts, MAX_GAP))
}

/// Returns true if a word matches one of the patterns that `|` separates.
pub(super) fn is_one_of(word: &str, part: &str) -> bool {
    part.split('|').any(|pattern| match pattern.strip_suffix('*') {
        Some(prefix) => word.starts_with(prefix),
        None => word == pattern,
    })
}

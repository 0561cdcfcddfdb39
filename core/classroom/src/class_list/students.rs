//! The students behind submissions. A student can have several rows in a list, several files, and two folders of a
//! learning platform, and gets one row.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::timestamp::has_year;

/// Names that forms write for everyone who is not logged in.
const NOBODY: [&str; 8] = ["anonymous", "anonym", "anonyme", "anónimo", "guest", "unknown", "n/a", "匿名"];

/// The maximum number of words in a name.
pub(super) const MAX_NAME_WORDS: usize = 6;

/// Returns true for a few words that are all capitalised, or in a script without capitals.
pub(super) fn is_like_name(text: &str) -> bool {
    let is_capitalised = |word: &str| word.starts_with(|c: char| c.is_alphabetic() && !c.is_lowercase());
    text.split(' ').all(is_capitalised) && text.split(' ').count() <= MAX_NAME_WORDS
}

/// Returns true if a text names nobody.
pub(super) fn is_nobody(name: &str) -> bool {
    !name.contains(char::is_alphanumeric) || NOBODY.contains(&name.trim().to_lowercase().as_str())
}

/// Returns a name in a form that is the same for `Example, Ada` and `ada example`; empty if it names nobody.
pub(super) fn comparable(name: &str) -> String {
    if is_nobody(name) {
        return String::new();
    }
    let given_first = name.split_once(',').map(|(family, given)| format!("{given} {family}"));
    let name = given_first.unwrap_or_else(|| name.to_string()).to_lowercase();
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns true if two [`comparable`] names can be spellings of one: the initials of one are among those of the other,
/// and they share a word or its abbreviation. An empty name is related to all.
pub(super) fn are_related(one: &str, other: &str) -> bool {
    let initials = |name: &str| Vec::from_iter(name.split(' ').filter_map(|word| word.chars().next()));
    let count = |initials: &[char], letter: &char| initials.iter().filter(|initial| *initial == letter).count();
    let is_part = |part: &[char], whole: &[char]| part.iter().all(|letter| count(part, letter) <= count(whole, letter));

    let abbreviates = |short: &str, long: &str| long.starts_with(short.trim_end_matches('.'));
    let is_shared = |word| other.split(' ').any(|theirs| abbreviates(word, theirs) || abbreviates(theirs, word));
    let shares_word = one.split(' ').any(is_shared);

    let (one, other) = (initials(one), initials(other));
    shares_word && (is_part(&one, &other) || is_part(&other, &one))
}

/// Returns the student's name in the name of a folder or file. Learning platforms write
/// `Ada Example_123_assignsubmission_file_`, `Exercise 3_ada_attempt_2026-12-01` and `exampleada_123_4567_solution`. In
/// other names, such as `s1023456` and `group_2`, digits belong to the name.
pub fn student_of(name: &str) -> &str {
    let account = account_of(name);
    if account.is_empty() {
        return name;
    }

    // The part after the last `_` is the student's ID.
    match account.rsplit_once('_') {
        Some((student, _)) => student.strip_suffix("_LATE").unwrap_or(student),
        None => account,
    }
}

/// Returns the part of a platform's file name that two students with the same name do not share; empty for other names.
pub fn account_of(name: &str) -> &str {
    // Moodle: `Ada Example_123_assignsubmission_file_` gives `Ada Example_123`.
    if let Some((account, _)) = name.split_once("_assignsubmission_") {
        return account;
    }

    // Blackboard: `Exercise 3_ada_attempt_2026-12-01` gives `ada`.
    if let Some((before, date)) = name.split_once("_attempt_")
        && date.get(..4).is_some_and(has_year)
    {
        return before.rsplit('_').next().unwrap_or(before);
    }

    // Canvas: the file `exampleada_123_4567_solution` gives `exampleada_123`, as do the answers `exampleada_123_text`
    // and `exampleada_123_link`. Late work has `LATE` as its second part.
    let parts: Vec<&str> = name.split('_').collect();
    let id_position = if parts.get(1) == Some(&"LATE") { 2 } else { 1 };
    let is_id = |part: &str| part.len() > 2 && part.bytes().all(|byte| byte.is_ascii_digit());
    let is_from_canvas = match parts.get(id_position..) {
        Some([id, "text" | "link"]) => is_id(id),
        Some([id, file_id, _, ..]) => is_id(id) && is_id(file_id),
        _ => false,
    };
    if is_from_canvas { &name[..parts[..=id_position].join("_").len()] } else { "" }
}

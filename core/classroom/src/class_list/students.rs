//! The students behind submissions. A student can have several rows in a list, several files, and two folders of a
//! learning platform, and gets one row.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::compact;

use super::{ClassList, Roster, Solution, Student, Submission};

/// Names that forms write for everyone who is not logged in.
const NOBODY: [&str; 8] = ["anonymous", "anonym", "anonyme", "anónimo", "guest", "unknown", "n/a", "匿名"];

/// Returns true if a text names nobody.
pub(super) fn is_nobody(name: &str) -> bool {
    !name.contains(char::is_alphanumeric) || NOBODY.contains(&name.trim().to_lowercase().as_str())
}

/// Joins the submissions of each student. The first value of a pair is the account: an address, a login or a number,
/// which is empty if it is not known. Two students with the same name have different accounts.
pub fn of_each_student(all: impl IntoIterator<Item = (String, Submission)>) -> Vec<Submission> {
    let roster: Roster = all.into_iter().map(|(account, submission)| Student::new(&account, submission)).collect();
    ClassList::from(roster).submissions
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
    if let Some((before, _)) = name.split_once("_attempt_") {
        return before.rsplit('_').next().unwrap_or(before);
    }

    // Canvas: `exampleada_123_4567_solution` gives `exampleada_123`. A late file has `LATE` as its second part.
    let parts: Vec<&str> = name.splitn(5, '_').collect();
    let is_id = |part: &str| part.len() > 2 && part.bytes().all(|byte| byte.is_ascii_digit());
    match &*parts {
        [student, id, other, _, ..] if is_id(id) && is_id(other) => &name[..student.len() + "_".len() + id.len()],
        [student, "LATE", id, other, _] if is_id(id) && is_id(other) => {
            &name[..student.len() + "_LATE_".len() + id.len()]
        }
        _ => "",
    }
}

/// Makes one submission of the file of one student. A file with the solutions of several students is a list.
pub fn of_student(found: Vec<Submission>, student: &str) -> Vec<Submission> {
    let mut names: Vec<String> =
        found.iter().map(|one| comparable(&one.name)).filter(|name| !name.is_empty()).collect();
    compact::sort(&mut names);
    names.dedup();

    let solutions: Vec<Solution> = found.iter().flat_map(|submission| submission.solutions.iter().cloned()).collect();
    if names.len() > 1 && solutions.len() > 1 {
        return found;
    }
    [Submission { name: student.into(), solutions, file: String::new() }].into()
}

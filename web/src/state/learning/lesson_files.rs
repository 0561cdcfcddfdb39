//! The scenarios of the course, which are the files of `www/course/lessons`.

macro_rules! lesson_files {
    ($($name:literal)*) => {
        const NAMES: &[&str] = &[$($name),*];
        // Apart from the names, so that only the course chunk contains the texts.
        const TEXTS: &[&str] = &[$(include_str!(concat!("../../../../www/course/lessons/", $name, ".raft"))),*];
    };
}

lesson_files! {
    "one-server" "copies" "one-leader" "the-log" "silent-leader" "a-majority" "one-vote" "old-leader" "leftover-entry"
    "old-answer" "who-may-lead" "longer-and-older" "still-lost" "write-and-commit" "split-vote" "figure-7" "raft-or-paxos"
    "applied-twice" "cheap-reads" "long-log" "new-server" "three-to-five" "returning-server" "deaf-leader" "round-trips"
    "large-entry"
}

/// Returns true if the course has a file of this name.
pub fn exists(name: &str) -> bool {
    NAMES.contains(&name)
}

/// Returns the text of a file.
pub fn text(name: &str) -> Option<&'static str> {
    Some(TEXTS[NAMES.iter().position(|known| *known == name)?])
}

//! The list of all values in the storage of the browser. The export and the import of `saved/backup.rs` follow it.
//!
//! Using a value that is not listed here fails the test that does it, also in a browser.

use self::Kind::{Local, Preference, Work};

/// The meaning of a stored value for a backup.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Something that the user has made or reached. A backup has it.
    Work(Merge),
    /// A choice about this browser. A file can come from anyone, so an import never changes it.
    Preference,
    /// A note about another value, which means nothing in another browser.
    Local,
}

/// The way in which the copy of a file joins that of the browser.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Merge {
    /// Each saved run is kept once.
    Runs,
    /// Whatever is completed in either copy is completed.
    Progress,
    /// The versions of the file follow those of the browser. They include the value `NAME.others`.
    Versions,
    /// Each level keeps its shorter win.
    Wins,
    /// The answers of the file fill the gaps.
    Answers,
    /// The lines of the file are added, unless the browser has one with the same first word.
    Lines,
    /// The one run that a release up to 0.3.0 has kept becomes a record of recent work.
    LastRun,
    /// The copy of the file counts only if the browser has none.
    FillIn,
}

/// The names of the values. One that ends with a dot stands for all names that begin with it.
const VALUES: &[(&str, Kind)] = &[
    ("saved", Work(Merge::Runs)),
    ("saved.unread", Work(Merge::Runs)),
    ("done", Work(Merge::Progress)),
    ("program", Work(Merge::Versions)),
    ("draft", Work(Merge::Versions)),
    ("exam", Work(Merge::Versions)),
    ("levels", Work(Merge::Wins)),
    ("sheet.", Work(Merge::Answers)),
    ("embeds", Work(Merge::Lines)),
    ("work.", Work(Merge::FillIn)),
    ("last", Work(Merge::LastRun)),
    ("chapter", Work(Merge::FillIn)),
    ("chapter.", Work(Merge::FillIn)),
    ("practice", Work(Merge::FillIn)),
    ("homework", Work(Merge::FillIn)),
    ("homework.earlier", Work(Merge::Lines)),
    ("last.watched", Local),
    ("last.extras", Local),
    ("exam.draft", Local),
    ("exam.open", Local),
    ("exam.left", Local),
    ("graded", Local),
    ("entry.", Local),
    ("public-url", Preference),
    ("theme", Preference),
    ("language", Preference),
    ("shortcuts", Preference),
    ("layout", Preference),
    ("panel", Preference),
    ("diagram", Preference),
];

/// Returns the name and the kind of the value to which a stored name belongs: `spare1.draft.others` to `draft`.
pub fn find(stored_name: &str) -> Option<(&str, Kind)> {
    let name = match stored_name.split_once('.') {
        Some((first, rest)) if first.starts_with("spare") => rest,
        _ => stored_name,
    };
    let name = name.strip_suffix(".others").unwrap_or(name);

    let is_named = |listed: &str| if listed.ends_with('.') { name.starts_with(listed) } else { name == listed };
    VALUES.iter().find(|(listed, _)| is_named(listed)).map(|(_, kind)| (name, *kind))
}

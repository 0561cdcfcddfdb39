//! The decisions about a student's work that the input does not prove. Each becomes a note that names its students.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

/// A reason to check the row of a student. Students with an equal doubt share one note.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Doubt {
    /// Nothing but the name joins the student's entries.
    JoinedByName,
    /// A row without a name is joined by a key, which nothing shows to be the student's own.
    JoinedWithoutName,
    /// The joined entries have these different names or numbers.
    Differences(String),
    /// These files are joined by their folder, or by the form of their names.
    SeveralFiles(String),
    /// The student has answered these different sheets of an exam.
    SeveralSheets(String),
    /// Another student has this name, too.
    SameName(String),
    /// Another student has this address or number, too.
    SameKey(String),
    /// The row has no name, or is above such a row.
    NoName,
    /// The name comes from a plain text without a regular layout.
    GuessedName,
    /// The student's links stand beside these names.
    OtherNames(String),
    /// The student is in this file, which could also be the work of one student.
    ListInFile(String),
    /// The student is in a table that this person has sent.
    ListInMail(String),
    /// The row has links in several columns, of which these count.
    SeveralColumns(String),
    OnlyQuotedLinks,
    UnusedQuotedLinks,
    /// The student has a mark, but also work that cannot be read, for these reasons.
    Unread(String),
}

impl Doubt {
    fn note(&self, names: Text) -> Text {
        let verbatim = |value: &String| Text::verbatim(value);
        match self {
            Doubt::JoinedByName => {
                text!(
                    "Several submissions are joined by their name alone. Check that each is one person: {names}.",
                    names
                )
            }
            Doubt::JoinedWithoutName => text!(
                "Rows without a name are joined by their address or number. Check that each is one person: {names}.",
                names
            ),
            Doubt::Differences(values) => text!(
                "The rows of {name} count as one student, although they differ: {values}.",
                name = names,
                values = verbatim(values)
            ),
            Doubt::SeveralFiles(files) => text!(
                "These files count as the work of {names}: {files}. If they are from different students, put each into a folder of its own.",
                names,
                files = verbatim(files)
            ),
            Doubt::SeveralSheets(sheets) => text!(
                "The links of {names} are for the sheets {sheets}, so they may be from different students.",
                names,
                sheets = verbatim(sheets)
            ),
            Doubt::SameName(_) => text!("These students have the same name and are graded separately: {names}.", names),
            Doubt::SameKey(key) => {
                text!("These students share {key} and are graded separately: {names}.", key = verbatim(key), names)
            }
            Doubt::NoName => {
                text!("A row without a name is graded separately, but may belong to the row above it: {names}.", names)
            }
            Doubt::GuessedName => {
                text!("The text does not show clearly whose each link is. Check these rows: {names}.", names)
            }
            Doubt::OtherNames(labels) => text!(
                "All these links count as the work of {name}, although they stand beside different names: {names}. If this is a class list, grade it as a text file of its own.",
                name = names,
                names = verbatim(labels)
            ),
            Doubt::ListInFile(file) => text!(
                "“{file}” is read as a class list, because its links stand beside different names: {names}.",
                file = verbatim(file),
                names
            ),
            Doubt::ListInMail(sender) => text!(
                "The mail of {sender} has a table, which is read as a class list: {names}.",
                sender = verbatim(sender),
                names
            ),
            Doubt::SeveralColumns(columns) => text!(
                "Links stand in several columns. Only those in {columns} count for: {names}.",
                columns = verbatim(columns),
                names
            ),
            Doubt::OnlyQuotedLinks => text!(
                "Links in quoted or forwarded text count for students without other links. Check whose work they are: {names}.",
                names
            ),
            Doubt::UnusedQuotedLinks => {
                text!("Links in quoted text do not count for students with links of their own: {names}.", names)
            }
            Doubt::Unread(reasons) => {
                text!("Only a part of the work of {names} is graded: {reasons}.", names, reasons = verbatim(reasons))
            }
        }
    }
}

/// Returns the notes for the rows of a class, each given as its name and its doubts.
pub(super) fn notes<'a>(rows: impl Iterator<Item = (&'a str, &'a [Doubt])>) -> Vec<Text> {
    let mut names_by_doubt: BTreeMap<&Doubt, Vec<String>> = BTreeMap::new();
    for (row, (name, doubts)) in rows.enumerate() {
        let name = name_or_number(name, row);
        for (position, doubt) in doubts.iter().enumerate() {
            if !doubts[..position].contains(doubt) {
                names_by_doubt.entry(doubt).or_default().push(name.clone());
            }
        }
    }
    names_by_doubt.into_iter().map(|(doubt, names)| doubt.note(Text::verbatim(names.join("; ")))).collect()
}

/// Returns the words by which other rows and notes refer to a row.
pub(super) fn name_or_number(name: &str, row: usize) -> String {
    if name.is_empty() { alloc::format!("number {}", row + 1) } else { name.into() }
}

//! The students of a class with their identities. A student with several rows, files or mails gets one submission.
//!
//! Each row, file or mail is first an *entry* of its own. [`groups`] decides which entries belong together, and
//! [`Roster::merged`] joins them. The solutions of a student are then in the order of their times, or else
//! in that of the list. *Namesakes* are different students with the same name.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::doubts::{self, Doubt};
use super::grouping::{Group, groups};
use super::identity::{Detail, Key, is_rounded};
use super::students::{comparable, is_like_name};
use super::timestamp::Timestamp;
use super::{ClassList, Identity, Solution, Submission};

/// A submission with the identity of its student.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Student {
    /// The number and the email address.
    pub identity: Identity,
    /// The name and the solutions.
    pub submission: Submission,
    /// The time of each solution. Unknown times at the end can be missing.
    pub(super) times: Vec<Timestamp>,
    /// The links in the quoted text of the student's mails.
    pub(super) quoted: Vec<Solution>,
    /// The reasons why some files or mails cannot be read, if the student has other work.
    pub(super) unread: Vec<String>,
    /// The words beside the links in a file or mail of this student, which could be the names of others.
    pub(super) labels: Vec<String>,
    /// The path of the entry's file, unless it is certain that all files with its key are one student's.
    pub(super) doubtful_file: String,
    /// True for a row of a table whose header has a column for the students.
    pub(super) is_listed: bool,
    /// True for a row whose column for the name is empty.
    pub(super) lacks_name: bool,
    /// The doubts about an entry, which [`Roster::merged`] turns into the notes of the class.
    pub(super) doubts: Vec<Doubt>,
}

/// A [`ClassList`] that keeps the identities. A student can have several entries until [`Roster::merged`] joins them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Roster {
    /// The entries in the order of the list.
    pub students: Vec<Student>,
    /// The first row, if it counts as the header without a known column name.
    pub guessed_header: Option<String>,
    /// The doubtful decisions, which the instructor should check.
    pub notes: Vec<Text>,
}

impl Student {
    /// Returns the student with an email address or a login, which is empty if it is unknown.
    pub fn new(account: &str, submission: Submission) -> Student {
        Student { identity: Identity::of_account(account), submission, ..Student::default() }
    }

    /// Gives all solutions of an entry its time.
    pub(super) fn set_time(&mut self, time: Timestamp) {
        self.times = vec![time; self.submission.solutions.len()];
    }

    /// Returns the time of the solution at a position.
    pub(super) fn time(&self, solution: usize) -> Timestamp {
        self.times.get(solution).copied().unwrap_or_default()
    }

    /// Returns the name as entries are compared by it; empty if a key only stands in for it.
    pub(super) fn comparable_name(&self) -> String {
        let name = comparable(&self.submission.name);
        if name == self.identity.shown_key().to_lowercase() { String::new() } else { name }
    }

    /// Returns false if the entry has nothing but placeholders and links that the instructor has sent.
    pub(super) fn has_work(&self) -> bool {
        self.submission.solutions.iter().any(Solution::can_be_work)
    }

    /// Adds all work in a file or a text of this student, whatever names it has.
    pub(super) fn take_content(&mut self, content: &Roster) {
        for entry in &content.students {
            self.take_work(entry);
        }
        self.doubts.retain(|doubt| !matches!(doubt, Doubt::GuessedName | Doubt::NoName));

        let labels = Vec::from_iter(content.names().into_iter().map(String::from));
        if labels.len() > 1 {
            self.doubts.push(Doubt::OtherNames(labels.join("; ")));
        } else {
            self.labels.extend(labels);
        }
    }

    fn take_work(&mut self, other: &Student) {
        for (position, solution) in other.submission.solutions.iter().enumerate() {
            self.add_solution(solution, other.time(position));
        }
        self.quoted.extend_from_slice(&other.quoted);
        self.unread.extend_from_slice(&other.unread);
        self.labels.extend_from_slice(&other.labels);
        self.doubts.extend_from_slice(&other.doubts);
    }

    /// Joins the entries of a student. The earlier values stay.
    fn of_group(Group { entries, is_joined_by_name }: &Group) -> Student {
        let mut student = Student::default();
        if let Some(named) = entries.iter().find(|entry| !entry.comparable_name().is_empty()) {
            student.submission.name.clone_from(&named.submission.name);
        }

        for entry in entries {
            let Student { identity, submission, .. } = &mut student;
            for (own, new) in [
                (&mut identity.number, &entry.identity.number),
                (&mut identity.email, &entry.identity.email),
                (&mut identity.login, &entry.identity.login),
                (&mut identity.label, &entry.identity.label),
                (&mut submission.name, &entry.submission.name),
                (&mut submission.file, &entry.submission.file),
            ] {
                if own.is_empty() {
                    own.clone_from(new);
                }
            }
            identity.details.extend_from_slice(&entry.identity.details);
            student.take_work(entry);
        }

        student.doubts.extend(is_joined_by_name.then_some(Doubt::JoinedByName));
        let has_nameless_part = entries.len() > 1 && entries.iter().any(|entry| entry.lacks_name);
        student.doubts.extend(has_nameless_part.then_some(Doubt::JoinedWithoutName));
        student.doubts.extend(differences(entries));
        student.settle_solutions();
        student
    }

    /// Decides what counts: the student's own solutions, or else quoted links, or else what cannot be read.
    fn settle_solutions(&mut self) {
        let quoted = core::mem::take(&mut self.quoted);
        let is_new = |link: &Solution| !self.submission.solutions.contains(link);
        if !self.has_work() && quoted.iter().any(Solution::can_be_work) {
            // A mail quotes the latest mail first.
            for link in quoted.iter().rev() {
                self.add_solution(link, Timestamp::UNKNOWN);
            }
            self.doubts.push(Doubt::OnlyQuotedLinks);
        } else if quoted.iter().any(|link| link.can_be_work() && is_new(link)) {
            self.doubts.push(Doubt::UnusedQuotedLinks);
        }

        let all = core::mem::take(&mut self.submission.solutions).into_iter().zip(core::mem::take(&mut self.times));
        let (placeholders, readable): (Vec<_>, Vec<_>) =
            all.partition(|(solution, _)| solution.unread_reason().is_some());
        let reasons = placeholders.iter().filter_map(|(solution, _)| solution.unread_reason()).map(String::from);
        self.unread.extend(reasons);

        (self.submission.solutions, self.times) = readable.into_iter().unzip();
        if self.submission.solutions.is_empty() && !self.unread.is_empty() {
            let all_reasons = core::mem::take(&mut self.unread).join("; ");
            self.add_solution(&Solution::Link(all_reasons), Timestamp::UNKNOWN);
        }
    }

    /// Inserts a solution before those that are known to be later. Of two copies, the later one stays.
    pub(super) fn add_solution(&mut self, solution: &Solution, time: Timestamp) {
        let solutions = &mut self.submission.solutions;
        if let Some(copy) = solutions.iter().position(|known| known == solution) {
            if time.is_before(self.times[copy]) {
                return;
            }
            solutions.remove(copy);
            self.times.remove(copy);
        }

        let position = self.times.iter().position(|known| time.is_before(*known)).unwrap_or(solutions.len());
        solutions.insert(position, solution.clone());
        self.times.insert(position, time);
    }
}

impl Roster {
    /// Joins the entries of each student, and adds a number or an address to the names of namesakes.
    pub fn merged(mut self) -> Roster {
        let entries = core::mem::take(&mut self.students);
        if let Some(entry) = entries.iter().find(|entry| is_rounded(&entry.identity.number)) {
            self.notes.push(text!(
                "The spreadsheet has rounded student numbers, such as {number}. Format their column as text, and save the list again.",
                number = Text::verbatim(&*entry.identity.number)
            ));
        }

        self.students = groups(&entries).iter().map(Student::of_group).collect();
        self.doubt_shared_keys();
        self.doubt_labels();
        self.label_namesakes();

        let rows = self.students.iter().map(|Student { submission: Submission { name, file, .. }, doubts, .. }| {
            (if name.is_empty() { &**file } else { &**name }, &**doubts)
        });
        self.notes.extend(doubts::notes(rows));
        for student in &mut self.students {
            student.doubts.clear();
            student.labels.clear();
        }
        self
    }

    /// Returns the different names that have work.
    pub(super) fn names(&self) -> Vec<&str> {
        let mut seen = BTreeSet::from([String::new()]);
        let mut names = Vec::new();
        for student in &self.students {
            if student.has_work() && seen.insert(comparable(&student.submission.name)) {
                names.push(&*student.submission.name);
            }
        }
        names
    }

    /// Returns the values that several students have, each with their positions. An empty value is left out.
    fn rows_by(&self, value_of: &dyn Fn(&Student) -> String) -> BTreeMap<String, Vec<usize>> {
        let mut rows: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (row, student) in self.students.iter().enumerate() {
            rows.entry(value_of(student)).or_default().push(row);
        }
        rows.retain(|value, rows| !value.is_empty() && rows.len() > 1);
        rows
    }

    fn doubt_shared_keys(&mut self) {
        for kind in [Key::Email, Key::Number] {
            for (key, rows) in self.rows_by(&|student| student.identity.key(kind).unwrap_or_default()) {
                for row in rows {
                    self.students[row].doubts.push(Doubt::SameKey(key.clone()));
                }
            }
        }
    }

    /// Finds links that may have been handed in for another student of the class.
    fn doubt_labels(&mut self) {
        let names: BTreeSet<String> = self.students.iter().map(Student::comparable_name).collect();
        for student in &mut self.students {
            let own = student.comparable_name();
            let is_of_other = |label: &&String| comparable(label) != own && names.contains(&comparable(label));
            student.doubts.extend(student.labels.iter().filter(is_of_other).cloned().map(Doubt::OtherNames));
        }
    }

    /// Appends to each name what tells it from its namesakes, as in `Ada (ada@example.org)`.
    fn label_namesakes(&mut self) {
        for (name, rows) in self.rows_by(&|student| comparable(&student.submission.name)) {
            let identities = Vec::from_iter(rows.iter().map(|row| &self.students[*row].identity));
            let labels = Vec::from_iter(identities.iter().map(|identity| distinction(identity, &identities)));

            for (row, label) in rows.into_iter().zip(labels) {
                let student = &mut self.students[row];
                student.doubts.push(Doubt::SameName(name.clone()));
                if !label.is_empty() && label != name {
                    student.submission.name = format!("{} ({label})", student.submission.name);
                }
            }
        }
    }
}

impl FromIterator<Student> for Roster {
    fn from_iter<T: IntoIterator<Item = Student>>(students: T) -> Roster {
        Roster { students: students.into_iter().collect(), ..Roster::default() }
    }
}

impl From<Roster> for ClassList {
    fn from(roster: Roster) -> ClassList {
        let Roster { students, guessed_header, .. } = roster.merged();
        ClassList { submissions: students.into_iter().map(|student| student.submission).collect(), guessed_header }
    }
}

/// Returns a key of a student, or else the details that not all namesakes have.
fn distinction(identity: &Identity, namesakes: &[&Identity]) -> String {
    let key = identity.shown_key().to_lowercase();
    if !key.is_empty() && namesakes.iter().any(|other| other.shown_key().to_lowercase() != key) {
        return key;
    }

    let mut texts: Vec<&str> = Vec::new();
    for detail in &identity.details {
        if namesakes.iter().any(|other| !other.details.contains(detail)) && !texts.contains(&&*detail.text) {
            texts.push(&detail.text);
        }
    }
    texts.join(", ")
}

/// Returns the doubts that the joined entries of a student belong to different people.
fn differences(entries: &[&Student]) -> Vec<Doubt> {
    let distinct = |value_of: &dyn Fn(&Student) -> Option<&String>| {
        let mut values: Vec<&str> = Vec::new();
        for value in entries.iter().filter_map(|entry| value_of(entry)).filter(|value| !value.is_empty()) {
            if !values.iter().any(|known| comparable(known) == comparable(value)) {
                values.push(value);
            }
        }
        (values.len() > 1).then(|| values.join("; "))
    };

    let numbers = distinct(&|entry| Some(&entry.identity.number));
    let names = distinct(&|entry| (!entry.comparable_name().is_empty()).then_some(&entry.submission.name));

    // A key can be a tutor's, and a column with an unknown heading can have the rest of the name.
    let name_parts =
        || entries.iter().flat_map(|entry| &entry.identity.details).filter(|detail| is_like_name(&detail.text));
    let is_disputed = |part: &&Detail| name_parts().any(|other| part.contradicts(other));
    let disputed = name_parts().find(is_disputed).and_then(|part| {
        distinct(&|entry| Some(&entry.identity.details.iter().find(|detail| detail.column == part.column)?.text))
    });

    let files = distinct(&|entry| Some(&entry.doubtful_file));
    [numbers.or(names).or(disputed).map(Doubt::Differences), files.map(Doubt::SeveralFiles)]
        .into_iter()
        .flatten()
        .collect()
}

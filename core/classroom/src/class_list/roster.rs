//! The students of a class with their identities. A student with several rows, files or mails gets one submission.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::identity::is_rounded;
use super::students::comparable;
use super::{ClassList, Identity, Submission, of_student};

/// A submission with the identity of its student.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Student {
    /// The number and the email address.
    pub identity: Identity,
    /// The name and the solutions.
    pub submission: Submission,
}

/// A [`ClassList`] that keeps the identities. A student can have several entries until [`Roster::merged`] joins them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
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
        Student { identity: Identity::of_account(account), submission }
    }

    /// Adds another entry of this student. The earlier values stay.
    fn absorb(&mut self, other: &Student) {
        let Student { identity, submission } = self;
        for (own, new) in [
            (&mut identity.number, &other.identity.number),
            (&mut identity.email, &other.identity.email),
            (&mut identity.login, &other.identity.login),
            (&mut identity.label, &other.identity.label),
            (&mut submission.name, &other.submission.name),
            (&mut submission.file, &other.submission.file),
        ] {
            if own.is_empty() {
                own.clone_from(new);
            }
        }
        for solution in &other.submission.solutions {
            if !submission.solutions.contains(solution) {
                submission.solutions.push(solution.clone());
            }
        }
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
        let mut by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for group in groups(&entries) {
            let mut student = Student::default();
            group.iter().for_each(|entry| student.absorb(entry));
            self.notes.extend(disagreement(&group).map(|values| {
                let name = Text::verbatim(&*student.submission.name);
                text!("The rows of {name} count as one student, although they differ: {values}.", name, values)
            }));
            by_name.entry(comparable(&student.submission.name)).or_default().push(self.students.len());
            self.students.push(student);
        }
        for (name, namesakes) in by_name.iter().filter(|(name, rows)| !name.is_empty() && rows.len() > 1) {
            let labelled = namesakes.iter().map(|row| {
                let Student { identity, submission } = &mut self.students[*row];
                let label = if identity.label.is_empty() { &identity.number } else { &identity.label }.to_lowercase();
                if !label.is_empty() && label != *name {
                    submission.name = format!("{} ({label})", submission.name);
                }
                submission.name.clone()
            });
            let names = Text::verbatim(labelled.collect::<Vec<_>>().join("; "));
            self.notes.push(text!("These students have the same name and are graded separately: {names}.", names));
        }
        self
    }

    /// Returns the entries of a file or mail that seems to come from one student: they get this name and
    /// account, unless the file is a list of several students.
    pub fn of_owner(self, name: &str, account: &str) -> Vec<Student> {
        if of_student(ClassList::from(self.clone()).submissions, name).len() > 1 {
            return self.students;
        }
        self.of_folder(name, account)
    }

    /// Does the same for a file in a student's folder. Only different identities make it a list, and names do not.
    pub fn of_folder(mut self, name: &str, account: &str) -> Vec<Student> {
        // A table without solutions, such as a student's measurements, has numbers but no students.
        if self.students.iter().all(|entry| entry.submission.solutions.is_empty()) {
            self.students.clear();
        }
        let is_identified = |group: &&Vec<&Student>| group.iter().any(|entry| known_keys(entry) > 0);
        if groups(&self.students).iter().filter(is_identified).count() > 1 {
            return self.students;
        }
        let owner = Student::new(account, Submission { name: name.into(), ..Submission::default() });
        let of_owner = |entry: &Student| {
            let mut student = owner.clone();
            student.absorb(entry);
            // The account of a platform or a sender is certain, whereas a student can type anything.
            student.identity = if account.is_empty() { &entry.identity } else { &owner.identity }.clone();
            student
        };
        if self.students.is_empty() { vec![owner] } else { self.students.iter().map(of_owner).collect() }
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

fn known_keys(entry: &Student) -> usize {
    entry.identity.keys().iter().filter(|key| !key.is_empty()).count()
}

/// Returns the entries of each student, in the order of the list.
fn groups(entries: &[Student]) -> Vec<Vec<&Student>> {
    let mut index = StudentIndex::default();
    let mut student_of = vec![0; entries.len()];
    // Complete entries go first, so an entry with only a name sees all students that it could belong to.
    for count in (0..=3).rev() {
        for (row, entry) in entries.iter().enumerate().filter(|(_, entry)| known_keys(entry) == count) {
            student_of[row] = index.add(entry);
        }
    }
    let mut groups = vec![Vec::new(); index.keys.len()];
    entries.iter().zip(&student_of).for_each(|(entry, student)| groups[*student].push(entry));
    student_of.iter().map(|student| core::mem::take(&mut groups[*student])).filter(|group| !group.is_empty()).collect()
}

/// The students found so far, numbered from 0.
#[derive(Default)]
struct StudentIndex {
    /// [`Identity::keys`] of each student.
    keys: Vec<[String; 3]>,
    /// The students with each email address, login, number and name.
    by_value: [BTreeMap<String, Vec<usize>>; 4],
}

impl StudentIndex {
    /// Returns the student of an entry, who is new if no known one fits.
    fn add(&mut self, entry: &Student) -> usize {
        let [email, login, number] = entry.identity.keys();
        let values = [email, login, number, comparable(&entry.submission.name)];
        let student = self.find(&values, &entry.identity).unwrap_or_else(|| {
            self.keys.push(Default::default());
            self.keys.len() - 1
        });
        for (field, value) in values.into_iter().enumerate().filter(|(_, value)| !value.is_empty()) {
            if let Some(key) = self.keys[student].get_mut(field).filter(|key| key.is_empty()) {
                key.clone_from(&value);
            }
            let students = self.by_value[field].entry(value).or_default();
            if !students.contains(&student) {
                students.push(student);
            }
        }
        student
    }

    fn find(&self, values: &[String; 4], identity: &Identity) -> Option<usize> {
        let [same_email, same_login, same_number, same_name] =
            [0, 1, 2, 3].map(|field| self.by_value[field].get(&values[field]).map_or(&[][..], Vec::as_slice));
        let agrees = |student: &&usize| {
            self.keys[**student].iter().zip(values).all(|(old, new)| old.is_empty() || new.is_empty() || old == new)
        };
        // A platform gives each person one login, whereas a student can type any address or number.
        let allows_login = |student: &&usize| {
            let [_, old, _] = &self.keys[**student];
            let [_, new, ..] = values;
            old.is_empty() || new.is_empty() || old == new
        };
        let by_email = same_email.iter().find(allows_login);
        let by_number = || {
            if is_rounded(&identity.number) {
                return None;
            }
            let fits = |student: &&usize| same_name.contains(student) || !identity.is_number_guessed && agrees(student);
            same_number.iter().filter(allows_login).find(fits)
        };
        let by_name = || {
            let mut candidates = same_name.iter().filter(agrees);
            candidates.next().filter(|_| candidates.next().is_none())
        };
        let by_login = || same_login.iter().find(|student| same_name.contains(student) || agrees(student));
        by_email.or_else(by_login).or_else(by_number).or_else(by_name).copied()
    }
}

/// Returns the values that suggest that the entries of a student belong to different people.
fn disagreement(entries: &[&Student]) -> Option<Text> {
    let differing = |value: fn(&Student) -> String| {
        let mut values: Vec<String> = Vec::new();
        for value in entries.iter().map(|entry| value(entry)).filter(|value| !value.is_empty()) {
            if !values.iter().any(|known| comparable(known) == comparable(&value)) {
                values.push(value);
            }
        }
        (values.len() > 1).then(|| Text::verbatim(values.join("; ")))
    };
    let has_certain_number = |entry: &&Student| !entry.identity.number.is_empty() && !entry.identity.is_number_guessed;
    let others = || differing(|entry| entry.identity.possible_numbers.join(" "));
    differing(|entry| entry.identity.number.clone())
        .or_else(|| others().filter(|_| !entries.iter().all(has_certain_number)))
        .or_else(|| differing(|entry| entry.submission.name.clone()))
}

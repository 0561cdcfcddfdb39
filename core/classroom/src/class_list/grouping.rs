//! Decides which entries of a class list belong to the same student. A wrong join loses a student, whereas a wrong
//! split only costs a row, so each join needs evidence.
//!
//! An *entry* is one row, file or mail. Its *keys* are those of [`Identity`], and its *details* are the other cells
//! that could hold a name. Two values are *compatible* if they are equal or one is unknown. An address or a number is
//! *shared* if it stands beside unrelated names, as that of a tutor or a mailing list does.
//!
//! An entry joins an earlier student by:
//!
//! 1. a key that is not guessed, unless the class has shared keys of its kind;
//! 2. a key for which only one of these two doubts applies, and which is not shared itself, if the name is the same and
//!    all keys and details are compatible;
//! 3. the name alone, if all keys and details are compatible with exactly one student. The instructor gets a note.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::Student;
use super::identity::{Detail, Identity, Key};
use super::students::are_related;

/// The entries of one student, in the order of the list.
#[derive(Default)]
pub struct Group<'a> {
    pub entries: Vec<&'a Student>,
    pub is_joined_by_name: bool,
}

/// Returns the students in the order of their first entries.
pub fn groups(entries: &[Student]) -> Vec<Group<'_>> {
    // Complete entries go first, so an entry with only a name sees all students that it could belong to.
    let mut index = StudentIndex { shared: shared_keys(entries), ..StudentIndex::default() };
    let mut student_of = alloc::vec![0; entries.len()];
    for count in (0..=Key::ALL.len()).rev() {
        for (row, entry) in entries.iter().enumerate().filter(|(_, entry)| entry.identity.keys().count() == count) {
            student_of[row] = index.add(entry);
        }
    }

    let mut groups: Vec<Group> = Vec::new();
    let mut group_of = BTreeMap::new();
    for (entry, student) in entries.iter().zip(student_of) {
        let group = *group_of.entry(student).or_insert(groups.len());
        if group == groups.len() {
            groups.push(Group { entries: Vec::new(), is_joined_by_name: index.students[student].is_joined_by_name });
        }
        groups[group].entries.push(entry);
    }
    groups
}

fn shared_keys(entries: &[Student]) -> BTreeSet<(Key, String)> {
    let mut names: BTreeMap<(Key, String), BTreeSet<String>> = BTreeMap::new();
    for entry in entries {
        // A platform gives each person one login, whereas a student can type any address or number.
        for key in entry.identity.keys().filter(|(key, _)| matches!(key, Key::Email | Key::Number)) {
            names.entry(key).or_default().insert(entry.comparable_name());
        }
    }

    names.retain(|_, names| names.iter().any(|one| names.iter().any(|other| !are_related(one, other))));
    names.into_keys().collect()
}

/// The first known keys and all details of a student.
#[derive(Default)]
struct KnownStudent {
    keys: BTreeMap<Key, String>,
    details: Vec<Detail>,
    is_joined_by_name: bool,
}

impl KnownStudent {
    fn contradicts(&self, identity: &Identity, kind: Key) -> bool {
        self.keys.get(&kind).zip(identity.key(kind)).is_some_and(|(own, theirs)| *own != theirs)
    }

    /// Two folders can belong to one student, so they contradict nothing.
    fn is_compatible(&self, identity: &Identity) -> bool {
        ![Key::Login, Key::Email, Key::Number].into_iter().any(|kind| self.contradicts(identity, kind))
            && !self.details.iter().any(|own| identity.details.iter().any(|theirs| own.contradicts(theirs)))
    }
}

/// The students found so far, numbered from 0.
#[derive(Default)]
struct StudentIndex {
    students: Vec<KnownStudent>,
    by_key: BTreeMap<(Key, String), BTreeSet<usize>>,
    by_name: BTreeMap<String, BTreeSet<usize>>,
    shared: BTreeSet<(Key, String)>,
}

impl StudentIndex {
    /// Returns the student of an entry, who is new if no known one fits.
    fn add(&mut self, entry: &Student) -> usize {
        let identity = &entry.identity;
        let name = entry.comparable_name();
        let student = if let Some(student) = identity.keys().find_map(|key| self.find_by_key(&key, &name, identity)) {
            student
        } else if let Some(student) = self.find_by_name(&name, identity) {
            self.students[student].is_joined_by_name = true;
            student
        } else {
            self.students.push(KnownStudent::default());
            self.students.len() - 1
        };

        let known = &mut self.students[student];
        for (kind, value) in identity.keys() {
            known.keys.entry(kind).or_insert_with(|| value.clone());
            self.by_key.entry((kind, value)).or_default().insert(student);
        }
        for detail in &identity.details {
            if !known.details.contains(detail) {
                known.details.push(detail.clone());
            }
        }
        self.by_name.entry(name).or_default().insert(student);
        student
    }

    fn find_by_key(&self, key: &(Key, String), name: &str, identity: &Identity) -> Option<usize> {
        let (kind, _) = *key;
        // If some addresses are those of tutors, this one may be that of a tutor with few students.
        let has_shared_peers = self.shared.iter().any(|(other, _)| *other == kind);
        let is_guessed = identity.guessed.contains(&kind);
        if self.shared.contains(key) || is_guessed && has_shared_peers {
            return None;
        }

        let fits = |student: &usize| {
            let known = &self.students[*student];
            if is_guessed || has_shared_peers {
                self.by_name.get(name).is_some_and(|namesakes| namesakes.contains(student))
                    && known.is_compatible(identity)
            } else {
                !known.contradicts(identity, Key::Login)
            }
        };
        self.by_key.get(key)?.iter().copied().find(fits)
    }

    fn find_by_name(&self, name: &str, identity: &Identity) -> Option<usize> {
        if name.is_empty() {
            return None;
        }
        let namesakes = self.by_name.get(name)?.iter().copied();
        let mut candidates = namesakes.filter(|student| self.students[*student].is_compatible(identity));
        let student = candidates.next()?;
        candidates.next().is_none().then_some(student)
    }
}

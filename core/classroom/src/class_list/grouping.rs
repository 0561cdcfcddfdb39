//! Decides which entries of a class list belong to the same student.
//!
//! An *entry* is one row, file or mail. Its *keys* are the email address, the login and the student number, each of
//! which can be unknown. Two values are *compatible* if they are equal or one is unknown. An entry joins an earlier
//! student by one of its keys, or at last by its name.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use super::identity::is_rounded;
use super::students::comparable;
use super::{Identity, Student};

/// Returns the entries of each student, in the order of the list.
pub fn groups(entries: &[Student]) -> Vec<Vec<&Student>> {
    // Complete entries go first, so an entry with only a name sees all students that it could belong to.
    let mut index = StudentIndex::default();
    let mut student_of = vec![0; entries.len()];
    for count in (0..=Identity::KEYS).rev() {
        for (row, entry) in entries.iter().enumerate().filter(|(_, entry)| entry.identity.known_keys() == count) {
            student_of[row] = index.add(entry);
        }
    }

    let mut by_student = vec![Vec::new(); index.keys.len()];
    for (entry, student) in entries.iter().zip(&student_of) {
        by_student[*student].push(entry);
    }

    // The first entry of a student decides the position of the group.
    let mut groups = Vec::new();
    for student in student_of {
        if !by_student[student].is_empty() {
            groups.push(core::mem::take(&mut by_student[student]));
        }
    }
    groups
}

/// Keys in lower case. An unknown one is empty.
#[derive(Default)]
struct Keys {
    email: String,
    login: String,
    number: String,
}

impl Keys {
    fn of(identity: &Identity) -> Keys {
        Keys {
            email: identity.email.to_lowercase(),
            login: identity.login.to_lowercase(),
            number: identity.number.to_lowercase(),
        }
    }

    fn are_compatible(&self, other: &Keys) -> bool {
        compatible(&self.email, &other.email)
            && compatible(&self.login, &other.login)
            && compatible(&self.number, &other.number)
    }

    fn fill_unknown(&mut self, other: &Keys) {
        for (own, new) in
            [(&mut self.email, &other.email), (&mut self.login, &other.login), (&mut self.number, &other.number)]
        {
            if own.is_empty() {
                own.clone_from(new);
            }
        }
    }
}

fn compatible(one: &str, other: &str) -> bool {
    one.is_empty() || other.is_empty() || one == other
}

/// The students found so far, numbered from 0.
#[derive(Default)]
struct StudentIndex {
    /// The first known keys of each student.
    keys: Vec<Keys>,
    by_email: StudentsByValue,
    by_login: StudentsByValue,
    by_number: StudentsByValue,
    by_name: StudentsByValue,
}

impl StudentIndex {
    /// Returns the student of an entry, who is new if no known one fits.
    fn add(&mut self, entry: &Student) -> usize {
        let keys = Keys::of(&entry.identity);
        let name = comparable(&entry.submission.name);
        let student = self.find(&keys, &name, &entry.identity).unwrap_or_else(|| {
            self.keys.push(Keys::default());
            self.keys.len() - 1
        });

        self.keys[student].fill_unknown(&keys);
        self.by_email.add(keys.email, student);
        self.by_login.add(keys.login, student);
        self.by_number.add(keys.number, student);
        self.by_name.add(name, student);
        student
    }

    fn find(&self, keys: &Keys, name: &str, identity: &Identity) -> Option<usize> {
        let namesakes = self.by_name.get(name);
        let all_keys_fit = |student: &&usize| self.keys[**student].are_compatible(keys);
        // A platform gives each person one login, whereas a student can type any address or number.
        let login_fits = |student: &&usize| compatible(&self.keys[**student].login, &keys.login);

        if let Some(student) = self.by_email.get(&keys.email).iter().find(login_fits) {
            return Some(*student);
        }

        let confirms_login = |student: &&usize| namesakes.contains(student) || all_keys_fit(student);
        if let Some(student) = self.by_login.get(&keys.login).iter().find(confirms_login) {
            return Some(*student);
        }

        // A guessed number needs the same name, and a rounded one can belong to many students.
        let confirms_number =
            |student: &&usize| namesakes.contains(student) || !identity.is_number_guessed && all_keys_fit(student);
        if !is_rounded(&identity.number)
            && let Some(student) = self.by_number.get(&keys.number).iter().filter(login_fits).find(confirms_number)
        {
            return Some(*student);
        }

        // A name alone counts only if it leaves no choice.
        let mut candidates = namesakes.iter().filter(all_keys_fit);
        let student = candidates.next()?;
        candidates.next().is_none().then_some(*student)
    }
}

/// The students whose entries have each value. An empty value has no students.
#[derive(Default)]
struct StudentsByValue(BTreeMap<String, Vec<usize>>);

impl StudentsByValue {
    fn get(&self, value: &str) -> &[usize] {
        self.0.get(value).map_or(&[], Vec::as_slice)
    }

    fn add(&mut self, value: String, student: usize) {
        if value.is_empty() {
            return;
        }
        let students = self.0.entry(value).or_default();
        if !students.contains(&student) {
            students.push(student);
        }
    }
}

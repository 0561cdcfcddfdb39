//! The files in a folder of submissions: which of them can be read, and whose they are.
//!
//! A file is a class list, or the work of one *owner*. A learning platform names the owner in the path, with an
//! *account* that tells namesakes apart. Any other file belongs to its innermost folder, or is a student by itself if
//! it has none. All paths are relative to the folder of the class, with `/` between their parts.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use super::doubts::Doubt;
use super::identity::{Detail, Key};
use super::{Roster, Student, Submission, account_of, student_of, unread};

/// The first bytes of formats that cannot be read, each with its description.
const BINARY_FORMATS: [(&[u8], &str); 7] = [
    (b"%PDF", "a PDF document"),
    (b"\x89PNG", "a picture"),
    (b"\xFF\xD8\xFF", "a picture"),
    (b"GIF8", "a picture"),
    (b"\x1F\x8B", "a packed file: unpack it first"),
    (b"7z\xBC\xAF", "a packed file: unpack it first"),
    (b"Rar!", "a packed file: unpack it first"),
];

/// The words before the number of an attempt, in the name of its folder.
const ATTEMPT_WORDS: [&str; 7] = ["attempt", "try", "v", "version", "versuch", "essai", "intento"];

/// Describes a file that its first bytes show to be no text. The description completes "The file is …".
pub fn binary_format(bytes: &[u8]) -> Option<&'static str> {
    BINARY_FORMATS.iter().find(|(start, _)| bytes.starts_with(start)).map(|(_, description)| *description)
}

/// Returns true if a decoded file has too many control characters for a text.
pub fn looks_binary(text: &str) -> bool {
    const SAMPLE_LENGTH: usize = 4_096;
    const MAX_CONTROL_CHARACTERS: usize = 10;
    const ESCAPE: char = '\u{1b}';

    let sample = text.chars().take(SAMPLE_LENGTH);
    sample.filter(|c| c.is_control() && !c.is_whitespace() && *c != ESCAPE).count() > MAX_CONTROL_CHARACTERS
}

/// Returns true for the name of a file or folder that an operating system has made.
pub fn is_system_file(name: &str) -> bool {
    name.starts_with("._") || [".DS_Store", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name)
}

impl Student {
    /// Says that the name is from this file, and is no reason to join the entry with one of another such file.
    pub fn keep_apart_from_other_files(&mut self, file: &str) {
        if !self.is_listed {
            self.identity.details.push(Detail::new(String::new(), file));
        }
    }
}

impl Roster {
    /// Returns the content of a file that cannot be read.
    pub fn unreadable(path: &str, why: &str) -> Roster {
        let file = path.rsplit('/').next().unwrap_or(path);
        let submission = Submission { solutions: vec![unread(file, why)], file: file.into(), name: String::new() };
        Roster::from_iter([Student::new("", submission)])
    }

    /// Returns this content, or a placeholder for its file if it has neither a link nor a list of students.
    pub fn or_unreadable(self, path: &str) -> Roster {
        let is_empty = |entry: &Student| entry.submission.solutions.is_empty() && entry.quoted.is_empty();
        let has_nothing = self.students.iter().all(is_empty) && !self.is_list();
        if has_nothing { Roster::unreadable(path, "it has no link") } else { self }
    }

    /// Gives the content of a file in the folder of a class to its owner, unless it is a class list.
    pub fn of_path(self, path: &str) -> Vec<Student> {
        let content = self.or_unreadable(path);
        if let Some(from_moodle) = path.split('/').find(|part| part.contains("_assignsubmission_")) {
            return content.of_folder(student_of(from_moodle), account_of(from_moodle));
        }

        let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
        let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
        let in_folder = |name: &str| if folder.is_empty() { name.into() } else { format!("{folder}/{name}") };
        let mut entries = match account_of(stem) {
            "" if folder.is_empty() => content.of_owner(stem, ""),
            "" if !content.is_list() => {
                let mut owner = content.owner(without_attempt(folder), "");
                owner.identity.folder = folder.into();
                vec![owner]
            }
            "" => content.students,
            // A name such as `hw_2026_1201_final` only looks like a platform's, and many folders can have it.
            account => content.of_folder(&in_folder(student_of(stem)), &in_folder(account)),
        };

        // Blackboard's files are one student's if they agree up to the attempt. The account alone does not show that,
        // because `Exercise_a_lee` and `Exercise_b_lee` both give `lee`.
        let from_blackboard = path.split_once("_attempt_").filter(|_| !account_of(stem).is_empty());
        if let [owner] = &mut *entries {
            owner.doubtful_file = from_blackboard.map_or(path, |(before_attempt, _)| before_attempt).into();
        }
        entries
    }

    /// Returns the entries of a file or mail that seems to come from one student: they get this name and
    /// account, unless the file is a list of several students. With an account, different names do not make it a list.
    pub fn of_owner(mut self, name: &str, account: &str) -> Vec<Student> {
        if account.is_empty() && self.students.iter().any(|entry| entry.is_listed) {
            return self.students;
        }
        if !account.is_empty() || self.is_list() || self.names().len() < 2 {
            return self.of_folder(name, account);
        }

        // If the names are only words such as `Result`, other students' files have them, too.
        for entry in &mut self.students {
            entry.doubts.push(Doubt::ListInFile(name.into()));
            entry.keep_apart_from_other_files(name);
        }
        self.students
    }

    /// Does the same as [`Roster::of_owner`] for a file in a student's folder. Only a header or different identities
    /// make it a list, and different names do not.
    pub fn of_folder(self, name: &str, account: &str) -> Vec<Student> {
        if self.is_list() { self.students } else { vec![self.owner(name, account)] }
    }

    /// Returns true if a header or keys show that the entries are those of several students.
    pub(super) fn is_list(&self) -> bool {
        // A table without solutions, such as a student's measurements, can have numbers but no students.
        let has_solutions = self.students.iter().any(Student::has_work);
        let is_student = |entry: &&Student| entry.is_listed || has_solutions && entry.identity.keys().next().is_some();
        let person = |entry: &Student| (entry.comparable_name(), Vec::from_iter(entry.identity.keys()));

        let mut people = self.students.iter().filter(is_student).map(person);
        people.next().is_some_and(|first| people.any(|other| other != first))
    }

    /// Returns one entry with all this content.
    fn owner(&self, name: &str, account: &str) -> Student {
        let mut owner = Student::new(account, Submission { name: name.into(), ..Submission::default() });
        owner.take_content(self);

        // The account of a platform is certain, whereas an address in a file can be anybody's.
        if account.is_empty()
            && let Some(entry) = self.students.iter().find(|entry| entry.has_work())
        {
            owner.identity.email.clone_from(&entry.identity.email);
            owner.identity.number.clone_from(&entry.identity.number);
            owner.identity.guessed = vec![Key::Email, Key::Number];
        }
        owner
    }
}

/// Returns `Ada` for `Ada/attempt 2` and `Ada/v2`. Such folders are then joined by their name, with a note.
fn without_attempt(folder: &str) -> &str {
    const MAX_DIGITS: usize = 2;

    let Some((parent, name)) = folder.rsplit_once('/') else { return folder };
    let without_number = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let word = without_number.trim_end_matches([' ', '_', '-']).to_ascii_lowercase();
    let is_attempt = (1..=MAX_DIGITS).contains(&(name.len() - without_number.len())) && ATTEMPT_WORDS.contains(&&*word);
    if is_attempt { parent } else { folder }
}

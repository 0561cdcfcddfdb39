//! Collects the submissions in the arguments of `raftlab grade`, and finds out whose they are.
//!
//! An argument is a link, a single file, or an *archive*: a folder or a ZIP file.

use std::path::Path;

use encoding_rs::Encoding;
use raft_sim_classroom::class_list::{Roster, Solution, Student, Submission};

use super::archive::{self, File, MAX_BYTES};
use super::formats::{self, Content};
use crate::document::is_link;
use crate::output::note;
use crate::source::{STDIN, empty_error, is_blank, read_maybe_empty};

/// Collects the submissions, one for each student. A path that does not exist is an error, and nothing is judged.
pub fn submissions(arguments: &[String], encoding: Option<&'static Encoding>) -> Result<Vec<Student>, String> {
    if let Some(missing) = arguments.iter().find(|argument| is_missing_path(argument)) {
        return Err(format!("{missing}: no such file, and no link"));
    }

    let is_sole_argument = arguments.len() == 1;
    let mut students = Vec::new();
    for argument in arguments {
        let path = Path::new(argument);
        if path.is_dir() {
            let files = archive::read_folder(path).map_err(|error| format!("{argument}: {error}"))?;
            students.extend(read_archive(&files, encoding));
        } else if argument == STDIN || path.exists() {
            students.extend(read_file_argument(argument, is_sole_argument, encoding)?);
        } else {
            let solutions = vec![Solution::Link(argument.clone())];
            students.push(Student::new("", Submission { solutions, ..Submission::default() }));
        }
    }

    let roster = Roster::from_iter(students).merged();
    for text in &roster.notes {
        note(text);
    }
    Ok(roster.students)
}

fn is_missing_path(argument: &str) -> bool {
    let is_path = !is_link(argument) && !argument.contains("://") && argument != STDIN;
    is_path && !Path::new(argument).exists()
}

/// Reads a file or standard input. An empty file or a wrong format is an error only in a sole argument, so that one
/// student's file does not stop the grading of the others. Empty standard input is always an error.
fn read_file_argument(
    argument: &str,
    is_sole_argument: bool,
    encoding: Option<&'static Encoding>,
) -> Result<Vec<Student>, String> {
    let path = Path::new(argument);
    let bytes = read_maybe_empty(path, MAX_BYTES).map_err(|error| format!("{argument}: {error}"))?;
    if is_blank(&bytes) && (is_sole_argument || argument == STDIN) {
        return Err(empty_error(argument));
    }

    if let Some(files) = archive::read_zip(argument, &bytes) {
        let files = files.map_err(|error| format!("{argument}: {error}"))?;
        return Ok(read_archive(&files, encoding));
    }

    let file_name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let content = match formats::read(argument, &bytes, encoding) {
        Ok(content) => content,
        Err(why) if is_sole_argument => return Err(format!("{argument} is {why}")),
        Err(why) => Content { roster: Roster::unreadable(&file_name, &why), is_mail: false },
    };

    let mut students = content.roster.students;
    match students.as_mut_slice() {
        [] if !is_sole_argument => note(format!("{argument} is skipped: it has no students and no solutions")),
        // The results show the name of the file if neither the list nor the solution names the student.
        [student] if student.submission.name.is_empty() => student.submission.file = file_name,
        _ if is_sole_argument || content.is_mail || argument == STDIN => {}
        // The name beside the only link can be a word such as `Result`, which other files have, too.
        [student] => student.keep_apart_from_other_files(argument),
        _ => {
            students = Roster::from_iter(students).of_path(&file_name);
            if let [student] = &mut *students {
                note(format!("{argument} counts as one student's work: if it is a class list, grade it by itself"));
                student.keep_apart_from_other_files(argument);
            }
        }
    }
    Ok(students)
}

fn read_archive(files: &[File], encoding: Option<&'static Encoding>) -> Vec<Student> {
    files.iter().flat_map(|file| read_archived_file(file, encoding)).collect()
}

fn read_archived_file(file: &File, encoding: Option<&'static Encoding>) -> Vec<Student> {
    let content = match &file.bytes {
        Ok(bytes) => formats::read(&file.path, bytes, encoding),
        Err(why) => Err(why.clone()),
    };

    let has_name = |student: &Student| !student.submission.name.is_empty();
    match content {
        // The senders of mails take precedence over the path.
        Ok(Content { roster, is_mail: true }) if roster.students.iter().all(has_name) => roster.students,
        Ok(content) => content.roster.of_path(&file.path),
        Err(why) => Roster::unreadable(&file.path, &why).of_path(&file.path),
    }
}

//! The submissions in the arguments of `raftlab grade`: links, class lists, scenarios, mails, folders and ZIP files.

use std::collections::BTreeSet;
use std::io::Cursor;
use std::path::Path;

use encoding_rs::Encoding;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Message, MessageParser};
use raft_sim_classroom::class_list::{
    Roster, Solution, Student, Submission, account_of, is_mail, is_scenario, is_workbook, student_of, unread,
};
use raft_sim_engine::share_link::all_links;
use raft_sim_traces::decode;

use super::archive::{self, File, MOST_BYTES};
use crate::document::is_link;
use crate::output::note;
use crate::source::{STDIN, empty_error, is_blank, read_maybe_empty};
use crate::workbook;

/// The beginnings of files that contain no text, and what they are.
const OTHERS: [(&[u8], &str); 7] = [
    (b"%PDF", "a PDF document"),
    (b"\x89PNG", "a picture"),
    (b"\xFF\xD8\xFF", "a picture"),
    (b"GIF8", "a picture"),
    (b"\x1F\x8B", "a packed file: unpack it first"),
    (b"7z\xBC\xAF", "a packed file: unpack it first"),
    (b"Rar!", "a packed file: unpack it first"),
];

/// Collects the submissions, one for each student. A path that does not exist is an error, and nothing is judged.
pub fn submissions(arguments: &[String], encoding: Option<&'static Encoding>) -> Result<Vec<Student>, String> {
    let is_path = |argument: &&String| !is_link(argument) && !argument.contains("://") && *argument != "-";
    if let Some(missing) = arguments.iter().filter(is_path).find(|path| !Path::new(path).exists()) {
        return Err(format!("{missing}: no such file, and no link"));
    }
    let mut all: Vec<Student> = Vec::new();
    for argument in arguments {
        let path = Path::new(argument);
        if path.is_dir() {
            let files = archive::folder(path).map_err(|error| format!("{argument}: {error}"))?;
            all.extend(of_files(&files, encoding));
        } else if argument == "-" || path.exists() {
            let bytes = read_maybe_empty(path, MOST_BYTES).map_err(|error| format!("{argument}: {error}"))?;
            // One student's empty file does not stop the others.
            if is_blank(&bytes) && (arguments.len() == 1 || argument == STDIN) {
                return Err(empty_error(argument));
            }
            if let Some(files) = archive::unpacked(argument, &bytes) {
                let files = files.map_err(|error| format!("{argument}: {error}"))?;
                all.extend(of_files(&files, encoding));
                continue;
            }
            let file = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
            let mut found = match read(argument, &bytes, encoding) {
                Ok((found, _)) => found,
                Err(why) if arguments.len() == 1 => return Err(format!("{argument} is {why}")),
                Err(why) => vec![Student::new("", of_unread(&file, &why))],
            };
            if found.is_empty() && arguments.len() > 1 {
                note(format!("{argument} is skipped: it has no students and no solutions"));
            }
            if let [Student { submission: Submission { name, file: of_one, .. }, .. }] = &mut *found
                && name.is_empty()
            {
                *of_one = file;
            }
            all.extend(found);
        } else {
            let solutions = vec![Solution::Link(argument.clone())];
            all.push(Student::new("", Submission { solutions, ..Submission::default() }));
        }
    }
    let roster = Roster::from_iter(all).merged();
    roster.notes.iter().for_each(note);
    Ok(roster.students)
}

/// Returns a submission whose reason names the file that cannot be read.
fn of_unread(file: &str, what: &str) -> Submission {
    Submission { solutions: vec![unread(file, what)], file: file.to_owned(), ..Submission::default() }
}

/// Returns the submissions in the files of a folder.
fn of_files(files: &[File], encoding: Option<&'static Encoding>) -> Vec<Student> {
    let groups = archive::groups(files);
    files.iter().flat_map(|file| of_file(file, &groups, encoding)).collect()
}

/// Returns the submissions in a file of a folder. Learning platforms make a folder for each student, or a file.
fn of_file(file: &File, groups: &BTreeSet<String>, encoding: Option<&'static Encoding>) -> Vec<Student> {
    let File { path, bytes } = file;
    let parts: Vec<&str> = path.split('/').collect();
    let file = parts.last().copied().unwrap_or_default();
    let folders = &parts[..parts.len() - 1];
    let platform = folders.iter().find(|folder| folder.contains("_assignsubmission_"));
    let is_group = folders.first().is_some_and(|folder| groups.contains(*folder));
    let folder = platform.or(folders.get(usize::from(is_group))).copied();
    let owner = folder.unwrap_or_else(|| file.rsplit_once('.').map_or(file, |(stem, _)| stem));
    let (student, account) = (student_of(owner), account_of(owner));
    match bytes.as_ref().map_err(Clone::clone).and_then(|bytes| read(path, bytes, encoding)) {
        Ok((found, true)) if found.iter().all(|one| !one.submission.name.is_empty()) => found,
        Ok((found, _)) if folder.is_some() => Roster::from_iter(found).of_folder(student, account),
        Ok((found, _)) => Roster::from_iter(found).of_owner(student, account),
        Err(why) => vec![Student::new(account, Submission { name: student.to_owned(), ..of_unread(file, &why) })],
    }
}

/// Reads a file. The second value is true for mails, whose senders are the students. The error says what the file is.
fn read(file: &str, bytes: &[u8], encoding: Option<&'static Encoding>) -> Result<(Vec<Student>, bool), String> {
    if is_workbook(bytes) {
        return Ok((of_workbook(file, bytes)?, false));
    }
    if let Some((_, kind)) = OTHERS.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err((*kind).to_owned());
    }
    if bytes.starts_with(b"From ") {
        let mails = MessageIterator::new(Cursor::new(bytes)).filter_map(Result::ok);
        let mails = mails.filter_map(|mail| MessageParser::new().parse(mail.contents()).map(|mail| of_mail(&mail)));
        return Ok((mails.flatten().collect(), true));
    }
    if let Some(mail) = is_mail(bytes).then(|| MessageParser::new().parse(bytes)).flatten() {
        return Ok((of_mail(&mail), true));
    }
    let (mut text, found) = decode::decode(bytes);
    let signs = text.chars().take(4_096).filter(|c| c.is_control() && !c.is_whitespace() && *c != '\u{1b}').count();
    if signs > 10 {
        return Err("no text".to_owned());
    }
    if found == decode::Encoding::Windows1252 {
        match encoding {
            Some(encoding) => text = encoding.decode(bytes).0,
            None => {
                note(format!("{file} is not in Unicode and is read as windows-1252: see --encoding if names are wrong"))
            }
        }
    }
    Ok((list(file, Roster::of_file(file, &text)), false))
}

/// Reads the sheets with solutions, or all sheets if none has one.
fn of_workbook(file: &str, bytes: &[u8]) -> Result<Vec<Student>, String> {
    let sheets = workbook::read(file, bytes)?.into_iter().map(|(name, rows)| (name, Roster::of_rows(rows)));
    let (mut used, mut skipped): (Vec<_>, Vec<_>) =
        sheets.partition(|(_, sheet)| sheet.students.iter().any(|one| !one.submission.solutions.is_empty()));
    if used.is_empty() {
        used.append(&mut skipped);
    }
    skipped.iter().for_each(|(name, _)| note(format!("{file}: the sheet \"{name}\" is skipped: it has no solutions")));
    Ok(used.into_iter().flat_map(|(name, sheet)| list(&name, sheet)).collect())
}

fn list(file: &str, list: Roster) -> Vec<Student> {
    if let Some(header) = list.guessed_header {
        note(format!("{file}: the first row is read as the names of the columns: {header}"));
    }
    list.students
}

/// Returns what the sender of a mail submitted, or the list in the mail.
fn of_mail(mail: &Message) -> Vec<Student> {
    let sender = mail.from().and_then(|from| from.first());
    let address = sender.and_then(|sender| sender.address()).unwrap_or_default();
    let name = sender.and_then(|sender| sender.name()).unwrap_or(address);
    let texts = [mail.body_text(0), mail.body_html(0)].into_iter().flatten();
    let body = texts
        .map(|text| Roster::read(&text))
        .find(|list| list.students.iter().any(|one| !one.submission.solutions.is_empty()));
    let attached = mail.attachments().filter(|part| !part.is_message()).flat_map(|part| {
        let text = decode::decode(part.contents()).0.into_owned();
        if is_scenario(&text) {
            vec![Solution::Text(text)]
        } else {
            all_links(&text).into_iter().map(Solution::Link).collect()
        }
    });
    let attached = Submission { solutions: attached.collect(), ..Submission::default() };
    body.unwrap_or_else(|| Roster::from_iter([Student::new("", attached)])).of_owner(name, address)
}

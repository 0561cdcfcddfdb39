//! Reads the submissions in one file, whose content shows its format: a workbook, mails, or text.

use std::io::Cursor;

use encoding_rs::Encoding;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Addr, Address, DateTime, Message, MessageParser, MessagePart, MimeHeaders};
use raft_sim_classroom::class_list::{
    Mail, Roster, Student, binary_format, is_mail, is_workbook, looks_binary, unread,
};
use raft_sim_traces::decode;

use crate::output::note;
use crate::workbook::{self, MergedCells};

pub(super) struct Content {
    pub(super) roster: Roster,
    /// True for mails, which name their students by their senders.
    pub(super) is_mail: bool,
}

/// Reads a file. The error completes the sentence "The file is …".
pub(super) fn read(file: &str, bytes: &[u8], encoding: Option<&'static Encoding>) -> Result<Content, String> {
    let content = |students, is_mail| Ok(Content { roster: Roster::from_iter::<Vec<Student>>(students), is_mail });
    if is_workbook(bytes) {
        return content(read_workbook(file, bytes)?, false);
    }
    if let Some(description) = binary_format(bytes) {
        return Err(description.to_owned());
    }
    if bytes.starts_with(b"From ") {
        return content(read_mbox(file, bytes, encoding), true);
    }
    if is_mail(bytes)
        && let Some(mail) = MessageParser::new().parse(bytes)
    {
        return content(read_mail(&mail, encoding), true);
    }
    content(read_text(file, bytes, encoding)?, false)
}

fn read_text(file: &str, bytes: &[u8], encoding: Option<&'static Encoding>) -> Result<Vec<Student>, String> {
    let (mut text, detected) = decode::decode(bytes);
    if looks_binary(&text) {
        return Err("no text".to_owned());
    }

    // Windows-1252 is only the guess for text that is not Unicode.
    if detected == decode::Encoding::Windows1252 {
        if let Some(encoding) = encoding {
            text = encoding.decode(bytes).0;
        } else {
            note(format!("{file} is not in Unicode and is read as windows-1252: see --encoding if names are wrong"));
        }
    }

    let roster = Roster::of_file(file, &text);
    note_guessed_header(file, &roster);
    Ok(roster.students)
}

/// Reads the sheets with solutions, or all sheets if none has one.
fn read_workbook(file: &str, bytes: &[u8]) -> Result<Vec<Student>, String> {
    let sheets = workbook::read(file, bytes, MergedCells::InEachRow)?
        .into_iter()
        .map(|(name, rows)| (name, Roster::of_rows(rows)));
    let (mut used, mut skipped): (Vec<_>, Vec<_>) = sheets.partition(|(_, roster)| has_solutions(roster));
    if used.is_empty() {
        used.append(&mut skipped);
    }
    for (name, _) in skipped {
        note(format!("{file}: the sheet \"{name}\" is skipped: it has no solutions"));
    }

    let mut students = Vec::new();
    for (name, roster) in used {
        note_guessed_header(&name, &roster);
        students.extend(roster.students);
    }
    Ok(students)
}

fn read_mbox(file: &str, bytes: &[u8], encoding: Option<&'static Encoding>) -> Vec<Student> {
    let mut students = Vec::new();
    for (raw, number) in MessageIterator::new(Cursor::new(bytes)).zip(1..) {
        match raw.as_ref().ok().and_then(|raw| MessageParser::new().parse(raw.contents())) {
            Some(mail) => students.extend(read_mail(&mail, encoding)),
            None => note(format!("{file}: mail {number} is skipped: it cannot be read")),
        }
    }
    students
}

/// Returns the entries of a mail. Attached mails count for their own senders.
fn read_mail(message: &Message, encoding: Option<&'static Encoding>) -> Vec<Student> {
    let first = |people| Option::and_then(people, Address::first).map(person).unwrap_or_default();
    let recipients = [message.to(), message.cc()].into_iter().flatten().flat_map(Address::iter);
    let sent = message.date().filter(|date| date.is_valid()).map(DateTime::to_timestamp);
    let mut mail =
        Mail::new(first(message.from()), first(message.reply_to()), &Vec::from_iter(recipients.map(person)), sent);

    let subject = message.subject().unwrap_or_default().to_owned();
    mail.bodies = vec![joined(message.text_bodies()), joined(message.html_bodies()), subject];

    let mut attached_mails = Vec::new();
    let is_body = |id: &u32| message.text_body.contains(id) || message.html_body.contains(id);
    for (part, id) in message.parts.iter().zip(0..) {
        let name = part.attachment_name().unwrap_or("an attachment");
        let is_own_text = is_body(&id) && is_unnamed_text(part);
        if let Some(attached) = part.message() {
            attached_mails.extend(read_mail(attached, encoding));
        } else if part.content_id().is_some() && part.content_type().is_some_and(|kind| kind.ctype() == "image") {
            mail.pictures.push(unread(name, "a picture"));
        } else if !part.is_multipart() && !is_own_text {
            match read(name, part.contents(), encoding) {
                Ok(Content { roster, is_mail: true }) => attached_mails.extend(roster.students),
                Ok(content) => mail.attachments.push(content.roster.or_unreadable(name)),
                Err(why) => mail.attachments.push(Roster::unreadable(name, &why)),
            }
        }
    }
    [mail.students(), attached_mails].concat()
}

fn person<'a>(address: &'a Addr) -> (&'a str, &'a str) {
    (address.name().unwrap_or_default(), address.address().unwrap_or_default())
}

/// Returns false for a file, which a mail program can show inside the text.
fn is_unnamed_text(part: &MessagePart) -> bool {
    part.is_text() && part.attachment_name().is_none()
}

/// Returns the text of a body, which some programs split at each picture.
fn joined<'a>(parts: impl Iterator<Item = &'a MessagePart<'a>>) -> String {
    parts.filter(|part| is_unnamed_text(part)).filter_map(MessagePart::text_contents).collect::<Vec<_>>().join("\n")
}

fn has_solutions(roster: &Roster) -> bool {
    roster.students.iter().any(|student| !student.submission.solutions.is_empty())
}

fn note_guessed_header(file: &str, roster: &Roster) {
    if let Some(header) = &roster.guessed_header {
        note(format!("{file}: the first row is read as the names of the columns: {header}"));
    }
}

//! Mails with solutions. All links of a mail are the work of its author, whatever words stand beside them.
//!
//! A reply has *own* text, and the *quoted* text of earlier mails, which often has the instructor's link. Quoted links
//! count only for a student who has no other link.

pub(super) mod quotation;

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::{all_links, find_link};
use raft_sim_scenario::characters::shown;

use super::doubts::Doubt;
use super::identity::{Detail, Key};
use super::timestamp::Timestamp;
use super::{Roster, Solution, Student, Submission, delimited, html, is_scenario, plain, solutions, table, unread};
use quotation::{Body, FoundHeader, Header, Person, headers, introduces_quotation, is_marked, sender};

/// A mail after its MIME parts are decoded.
#[derive(Clone, Debug, Default)]
pub struct Mail {
    header: Header,
    /// The forms of its text, such as plain text and HTML. The first one with a solution counts.
    pub bodies: Vec<String>,
    /// The content of each attached file.
    pub attachments: Vec<Roster>,
    /// The placeholders for the pictures in its text. Most are logos, so they matter only if the mail has no link.
    pub pictures: Vec<Solution>,
}

impl Mail {
    /// Returns a mail without content. A person is a name and an address, and the date is in seconds since 1970.
    pub fn new(from: (&str, &str), reply_to: (&str, &str), recipients: &[(&str, &str)], sent: Option<i64>) -> Mail {
        let person = |(name, address): &(&str, &str)| Person::new(name, address);
        let header = Header {
            from: person(&from),
            reply_to: person(&reply_to),
            recipients: recipients.iter().map(person).collect(),
            sent: sent.map_or(Timestamp::UNKNOWN, Timestamp::of_seconds),
        };
        Mail { header, ..Mail::default() }
    }

    /// Returns the entry of the author, and those of the class lists and other people's mails that the mail contains.
    pub fn students(&self) -> Vec<Student> {
        // The plain form of a body can lack a link that its HTML has behind some words.
        let bodies: Vec<Body> = self.bodies.iter().map(|body| Body::split(&html::text(body))).collect();
        let has_work = |text: &&str| solutions(text).iter().any(Solution::can_be_work);
        let own_texts = || bodies.iter().map(|body| &*body.own);
        let own = own_texts().find(has_work).or(own_texts().next()).unwrap_or_default();
        let quoted = bodies.iter().map(|body| &*body.quoted).find(has_work).unwrap_or_default();

        // Only the HTML form keeps the rows of a pasted table. A signature can be a table of addresses, too.
        let is_class = |table: &Roster| table.is_list() && table.names().len() > 1;
        let list = own_texts().filter_map(delimited::rows).map(table::read).find(is_class);
        let own_content =
            list.unwrap_or_else(|| if is_scenario(own) { Roster::of_file("", own) } else { plain::read(own) });

        let mut author = entry_of(&self.header);
        let mut others = Vec::new();
        for content in [&own_content].into_iter().chain(&self.attachments) {
            if content.is_list() {
                others.extend_from_slice(&content.students);
            } else {
                author.take_content(content);
            }
        }
        for listed in &mut others {
            listed.doubts.push(Doubt::ListInMail(author.submission.name.clone()));
        }

        if !author.has_work() {
            others.extend(self.forwarded(quoted));
        }
        // The links of a forwarded mail have their own row.
        if author.has_work() || others.is_empty() {
            author.quoted.extend(links(quoted));
        }
        // A table in the text is all that the mail has.
        if !author.has_work() && !has_work(&own) {
            for placeholder in self.placeholders(&author, own) {
                author.add_solution(&placeholder, Timestamp::UNKNOWN);
            }
        }

        author.set_time(self.header.sent);
        let has_something = !author.submission.solutions.is_empty() || !author.quoted.is_empty();
        has_something.then_some(author).into_iter().chain(others).collect()
    }

    /// Returns an entry for each quoted mail with a link. The mail that this one replies to gets none.
    fn forwarded(&self, quoted: &str) -> Vec<Student> {
        let lines: Vec<&str> = quoted.lines().map(|line| line.strip_prefix('>').unwrap_or(line)).collect();
        let mut entries = Vec::new();
        for Mail { header, bodies, .. } in split_mails(&lines, headers(&lines)) {
            let mut entry = entry_of(&header);
            entry.quoted = links(&bodies[0]);
            if !self.header.is_to(header.author()) && entry.quoted.iter().any(Solution::can_be_work) {
                entries.push(entry);
            }
        }
        entries
    }

    /// Says what a mail without work has instead, unless its attachments already do.
    fn placeholders(&self, author: &Student, own_text: &str) -> Vec<Solution> {
        if !self.pictures.is_empty() || !author.submission.solutions.is_empty() {
            return self.pictures.clone();
        }
        let words = own_text.split_whitespace().collect::<Vec<_>>().join(" ");
        let what = if words.is_empty() { String::new() } else { format!(", only \"{}\"", shown(&words)) };
        vec![unread("a mail", &format!("it has no link of its own{what}"))]
    }
}

/// Returns an empty entry for the author of a mail.
fn entry_of(header: &Header) -> Student {
    let author = header.author();
    let mut entry = Student::new(&author.address, Submission { name: author.name.clone(), ..Submission::default() });

    // Many senders can have one `Reply-To`, such as that of a list.
    if !author.is(&header.from) {
        entry.identity.guessed.push(Key::Email);
        entry.identity.details.push(Detail::new("From".into(), &header.from.address));
    }
    entry
}

fn links(text: &str) -> Vec<Solution> {
    all_links(text).into_iter().map(Solution::Link).collect()
}

/// Splits some lines at their headers. The mail to which another one replies stays in the text of this reply.
fn split_mails(lines: &[&str], headers: Vec<FoundHeader>) -> Vec<Mail> {
    let mut starts: Vec<FoundHeader> = Vec::new();
    for next in headers {
        let is_quoted = |FoundHeader { header, .. }: &FoundHeader| {
            header.is_to(next.header.author()) && !header.sent.is_before(next.header.sent)
        };
        if !starts.last().is_some_and(is_quoted) {
            starts.push(next);
        }
    }

    let ends = starts.iter().skip(1).map(|next| next.lines.start).chain([lines.len()]);
    let mail = |(found, end): (&FoundHeader, usize)| Mail {
        header: found.header.clone(),
        bodies: vec![lines[found.lines.end..end].join("\n")],
        ..Mail::default()
    };
    starts.iter().zip(ends).map(mail).collect()
}

/// Reads mails that were copied from a mail program, with the headers that it shows. Returns `None` unless the header
/// of a mail comes before the first link and before the header of a table.
pub(super) fn read_pasted(text: &str) -> Option<Roster> {
    let lines: Vec<&str> = text.lines().collect();
    let headers = headers(&lines);
    let first = headers.first()?;
    // The receipt of a platform has fields, too, but no sender.
    if first.header.from.address.is_empty() && !lines[first.lines.clone()].iter().any(|line| sender(line).is_some()) {
        return None;
    }

    let above = &lines[..first.lines.start];
    if above.iter().any(|line| find_link(line).is_some() || delimited::rows(line).is_some()) {
        return None;
    }
    Some(split_mails(&lines, headers).iter().flat_map(Mail::students).collect())
}

/// Reads a reply that was copied without its header, as the entry of one student. Returns `None` for a class list,
/// and unless the text has exactly one quotation.
pub(super) fn read_reply(text: &str) -> Option<Roster> {
    if text.lines().filter(|line| introduces_quotation(line)).count() != 1 {
        return None;
    }

    let body = Body::split(text);
    let own = plain::read(&body.own);
    let solutions = solutions(&body.own);
    // Without a header, an unmarked quotation has no visible end, so the next student's mail could be part of it.
    let are_marked = body.quoted.lines().all(|line| is_marked(line) || find_link(line).is_none());
    if solutions.is_empty() || own.names().len() > 1 || !are_marked {
        return None;
    }

    let name = own.names().first().map(|name| String::from(*name)).unwrap_or_default();
    let mut student = Student::new("", Submission { name, solutions, file: String::new() });
    student.quoted = links(&body.quoted);
    Some(Roster::from_iter([student]))
}

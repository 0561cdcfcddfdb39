//! The forms by which mail programs show another mail in a text. They are the same in all languages:
//!
//! - a `>` before each line;
//! - a *header* of *fields*, such as `Fra: Lee <lee@example.org>` and `Sendt: 30. november 2026 10:00`;
//! - an introduction that ends with a colon, such as `On 30 Nov 2026, at 10:00, Lee wrote:`.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;

use crate::class_list::clean_name;
use crate::class_list::timestamp::{Timestamp, has_clock, has_year};

/// Names of the sender's field. With one of them, a header needs fewer fields.
const SENDERS: &str = "from von de da van от 发件人";
/// The maximum number of words in the name of a field.
const MAX_FIELD_WORDS: usize = 3;
/// The maximum number of fields in a header.
const MAX_FIELDS: usize = 100;

/// A sender or a recipient.
#[derive(Clone, Debug, Default)]
pub struct Person {
    /// The name, or else the address.
    pub name: String,
    pub address: String,
}

impl Person {
    pub fn read(text: &str) -> Person {
        let address = text.split([' ', '<', '>', '[', ']', ':', '"', ',', ';']).find(|word| word.contains('@'));
        Person::new(&clean_name(text.split(['<', '[']).next().unwrap_or_default()), address.unwrap_or_default())
    }

    pub fn new(name: &str, address: &str) -> Person {
        Person { name: if name.is_empty() { address } else { name }.into(), address: address.into() }
    }

    pub fn is(&self, other: &Person) -> bool {
        if self.address.is_empty() || other.address.is_empty() {
            self.name == other.name
        } else {
            self.address.eq_ignore_ascii_case(&other.address)
        }
    }
}

/// The people and the date of a mail.
#[derive(Clone, Debug, Default)]
pub struct Header {
    pub from: Person,
    pub reply_to: Person,
    pub recipients: Vec<Person>,
    pub sent: Timestamp,
}

impl Header {
    /// Returns the person who has written the mail. A mailing list or a form puts itself into `From`, and the author
    /// into `Reply-To`. Other lists put themselves into `Reply-To`, but are then also a recipient.
    pub fn author(&self) -> &Person {
        let reply_to = &self.reply_to;
        let is_other = !reply_to.address.is_empty() && !reply_to.is(&self.from) && !self.is_to(reply_to);
        if is_other { reply_to } else { &self.from }
    }

    pub fn is_to(&self, person: &Person) -> bool {
        self.recipients.iter().any(|recipient| recipient.is(person))
    }

    /// Reads the header at the start of some lines, and returns it with its number of lines.
    fn read(lines: &[&str]) -> Option<(Header, usize)> {
        let mut fields: Vec<(&str, &str)> = Vec::new();
        let mut known_sender = None;
        for (name, value) in
            lines.iter().take(MAX_FIELDS).take_while(|line| !is_marked(line)).map_while(|line| field(line))
        {
            if is_sender(name) {
                if known_sender.is_some() {
                    break;
                }
                known_sender = Some(fields.len());
            }
            fields.push((name, value));
        }

        let with_address = fields.iter().position(|(_, value)| value.contains('@'));
        let sender = known_sender.or(with_address).unwrap_or(0);
        let from = Person::read(fields.get(sender)?.1);
        let has_time = fields.iter().any(|(_, value)| has_year(value) && has_clock(value));
        let min_fields = match (known_sender, with_address) {
            (Some(_), Some(_)) => 1,
            (Some(_), None) => 2,
            (None, Some(_)) if from.name != from.address => 2,
            (None, Some(_)) if has_time => 3,
            (None, None) if has_time => 4,
            (None, _) => return None,
        };
        let length = fields.len();
        if length < min_fields {
            return None;
        }

        fields.remove(sender);
        let reply_to = fields.iter().position(|(name, _)| name.eq_ignore_ascii_case("reply-to"));
        let reply_to = reply_to.map(|position| Person::read(fields.remove(position).1)).unwrap_or_default();
        let sent = fields.iter().map(|(_, value)| Timestamp::read(value)).find(|time| time.is_known());

        // The first address is the recipient's. Without an address, any field can name the recipient.
        let mut recipients = Vec::from_iter(fields.iter().map(|(_, value)| Person::read(value)));
        if let Some(position) = recipients.iter().position(|person| !person.address.is_empty()) {
            recipients = [recipients.swap_remove(position)].into();
        }
        Some((Header { from, reply_to, recipients, sent: sent.unwrap_or_default() }, length))
    }
}

/// A header in a text.
pub struct FoundHeader {
    pub header: Header,
    /// The numbers of its lines.
    pub lines: core::ops::Range<usize>,
}

/// Returns the headers in the lines of a text, without those behind a `>`.
pub fn headers(lines: &[&str]) -> Vec<FoundHeader> {
    let mut found = Vec::new();
    let mut at = 0;
    while at < lines.len() {
        match Header::read(&lines[at..]) {
            Some((header, length)) => {
                found.push(FoundHeader { header, lines: at..at + length });
                at += length;
            }
            None => at += 1,
        }
    }
    found
}

/// The lines of a mail's text.
#[derive(Default)]
pub struct Body {
    pub own: String,
    pub quoted: String,
}

impl Body {
    pub fn split(text: &str) -> Body {
        // Some programs append the earlier mail without a `>` before each line.
        let lines: Vec<&str> = text.lines().collect();
        let first_header = headers(&lines).first().map_or(lines.len(), |found| found.lines.start);
        let is_unmarked = |at: &usize| {
            let next_text = lines[at + 1..].iter().find(|line| !line.trim().is_empty());
            next_text.is_some_and(|next| !is_marked(next))
        };
        let mut introductions = (0..first_header).filter(|at| introduces_quotation(lines[*at]));
        let unmarked_start = introductions.find(is_unmarked).unwrap_or(first_header);

        let mut body = Body::default();
        for (at, line) in lines.iter().enumerate() {
            let part = if is_marked(line) || at >= unmarked_start { &mut body.quoted } else { &mut body.own };
            part.extend([*line, "\n"]);
        }
        body
    }
}

pub fn is_marked(line: &str) -> bool {
    line.trim_start().starts_with('>')
}

/// Returns true for a line that ends with a colon, and has two of a year, a clock and an address. Only in English,
/// the words are enough: `On Monday, Ada wrote:`.
pub fn introduces_quotation(line: &str) -> bool {
    let line = line.trim_end();
    let has_date = line.split(' ').any(|word| has_year(word) && !word.contains('@'));
    let has_source = [has_date, has_clock(line), line.contains('@')].into_iter().filter(|has| *has).count() >= 2;
    (has_source && line.ends_with([':', '：']) || line.starts_with("On ") && line.ends_with(" wrote:"))
        && !is_marked(line)
        && find_link(line).is_none()
}

/// Returns the name and the value in a line such as `Subject: Exercise 3`. A line with a link is no field.
pub fn field(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.trim_start_matches(['>', ' ', '*']).split_once([':', '：'])?;
    let (name, value) = (name.trim_end(), value.trim_start_matches('*').trim());

    let is_name = name.split_whitespace().count() <= MAX_FIELD_WORDS
        && name.starts_with(char::is_alphabetic)
        && !name.contains(|c: char| c.is_ascii_digit() || c.is_ascii_punctuation() && c != '-');
    (is_name && !value.is_empty() && !value.starts_with("//") && find_link(line).is_none()).then_some((name, value))
}

fn is_sender(field_name: &str) -> bool {
    let name = field_name.to_lowercase();
    SENDERS.split(' ').any(|known| known == name)
}

/// Returns the name in a line that names the sender of a mail: `From: Ada <ada@example.org>`.
pub fn sender(line: &str) -> Option<String> {
    let (name, value) = field(line)?;
    is_sender(name).then(|| Person::read(value).name)
}

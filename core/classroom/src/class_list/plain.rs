//! Class lists in plain text: a link for each student, after the name or below it.
//!
//! A link gets the first of these names that exists:
//!
//! 1. the text before it on its line,
//! 2. the sender of a mail whose header comes after the previous link,
//! 3. the nearest name on a line above it,
//! 4. the text after it on its line.
//!
//! Any other line with a name is a student who has submitted nothing.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;

use super::{Solution, Submission, clean_name, headings};

/// The maximum number of words in a name on its own line.
const MAX_NAME_WORDS: usize = 6;
/// The words that begin the sender line of a mail.
const SENDERS: [&str; 6] = ["from", "von", "de", "da", "van", "от"];
/// The words that begin the other header lines of a mail.
const OTHER_HEADERS: [&str; 20] = [
    "date", "sent", "to", "cc", "subject", "reply-to", "datum", "gesendet", "an", "betreff", "envoyé", "à", "objet",
    "fecha", "enviado", "para", "asunto", "data", "inviato", "oggetto",
];

pub fn read(text: &str) -> Vec<Submission> {
    let mut submissions: Vec<Submission> = Vec::new();
    let mut has_names_beside = false;
    let mut rest = text;
    while let Some(found) = find_link(rest) {
        let before = &rest[..found.start];
        rest = &rest[found.end..];
        let (above, same_line) = before.split_at(before.rfind('\n').map_or(0, |at| at + 1));
        let beside = name_beside(same_line);
        has_names_beside |= !beside.is_empty();

        let Gap { sender, mut names } = Gap::read(above, submissions.last_mut());
        let name = if beside.is_empty() { sender.or_else(|| names.pop()).unwrap_or_default() } else { beside };
        submissions.extend(names.into_iter().map(without_solution));

        // An HTML mail can have a link twice: as the target of an anchor, and as its text.
        let solution = Solution::Link(found.link);
        let is_repeated = name.is_empty() && submissions.last().is_some_and(|last| last.solutions.contains(&solution));
        if !is_repeated {
            submissions.push(Submission { name, solutions: vec![solution], file: String::new() });
        }
    }
    let Gap { names, .. } = Gap::read(rest, submissions.last_mut());
    submissions.extend(names.into_iter().map(without_solution));

    // In a mail, lines without a link are greetings and not students.
    let has_solution = |submission: &Submission| !submission.solutions.is_empty();
    let is_single_mail = !has_names_beside && submissions.iter().filter(|one| has_solution(one)).count() == 1;
    if is_single_mail || text.lines().find_map(sender).is_some() {
        submissions.retain(has_solution);
    }
    submissions
}

fn without_solution(name: String) -> Submission {
    Submission { name, ..Submission::default() }
}

/// The names in the lines between two links.
struct Gap {
    sender: Option<String>,
    /// The names that have a line of their own.
    names: Vec<String>,
}

impl Gap {
    /// Reads the text after the link of `previous`. The rest of that link's line can give it its missing name.
    fn read(text: &str, previous: Option<&mut Submission>) -> Gap {
        let mut lines = text.lines();
        if let Some(previous) = previous {
            let after_link = clean_name(lines.next().unwrap_or_default());
            if previous.name.is_empty() && is_name(&after_link) {
                previous.name = after_link;
            }
        }

        let sender = lines.clone().find_map(sender);
        // `Hello,` is a greeting, and `# Exercise` a title.
        let lines = lines
            .filter(|line| mail_header(line).is_none() && !line.trim_end().ends_with(',') && !line.starts_with('#'));
        Gap { sender, names: lines.map(clean_name).filter(|name| is_name(name)).collect() }
    }
}

/// Returns the name before a link. In Markdown, this is `Ada` for both `Ada: [solution](` and `[Ada](`.
fn name_beside(text: &str) -> String {
    if let Some((before, _link_text)) = text.trim_end().strip_suffix("](").and_then(|text| text.rsplit_once('[')) {
        let name = clean_name(before);
        if name.contains(char::is_alphanumeric) {
            return name;
        }
    }
    clean_name(text)
}

/// Returns the name in a line that names the sender of a mail: `From: Ada <ada@example.org>`.
fn sender(line: &str) -> Option<String> {
    let (_, value) = mail_header(line).filter(|(name, _)| SENDERS.contains(&&**name))?;
    let name = clean_name(value.split_once('<').map_or(value, |(name, _)| name));
    Some(if name.is_empty() { clean_name(value) } else { name })
}

/// Splits a header line of a mail into its name in lower case and its value.
fn mail_header(line: &str) -> Option<(String, &str)> {
    let (name, value) = line.trim_start_matches(['>', ' ', '*']).split_once(':')?;
    let name = name.to_lowercase();
    (SENDERS.contains(&&*name) || OTHER_HEADERS.contains(&&*name)).then_some((name, value))
}

/// Returns true if a line without a link is a student's name, and not a sentence such as `My solution:`.
fn is_name(line: &str) -> bool {
    let has_letters = line.chars().any(char::is_alphabetic);
    has_letters
        && !headings::is_link(line)
        && line.split(' ').count() <= MAX_NAME_WORDS
        && !line.ends_with(['.', '!', '?'])
}

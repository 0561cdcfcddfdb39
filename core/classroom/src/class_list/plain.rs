//! Class lists in plain text: a link for each student, after the name or below it.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;

use super::{Solution, Submission, headings, label};

/// The maximum number of words in a name on its own line.
const MOST_WORDS: usize = 6;
/// The words that begin the sender line of a mail.
const SENDERS: [&str; 6] = ["from", "von", "de", "da", "van", "от"];
/// The words that begin the other header lines of a mail.
const MAIL: [&str; 20] = [
    "date", "sent", "to", "cc", "subject", "reply-to", "datum", "gesendet", "an", "betreff", "envoyé", "à", "objet",
    "fecha", "enviado", "para", "asunto", "data", "inviato", "oggetto",
];

/// Reads the submissions.
pub fn read(text: &str) -> Vec<Submission> {
    let (mut all, mut rest, mut has_names_beside) = (Vec::<Submission>::new(), text, false);
    while let Some(found) = find_link(rest) {
        let before = &rest[..found.start];
        has_names_beside |= !name_beside(before.rsplit('\n').next().unwrap_or_default()).is_empty();
        let name = between(&mut all, before, true);
        rest = &rest[found.end..];
        let solution = Solution::Link(found.link);
        // A mail has the link a second time, as the words of the first one.
        let repeated = name.is_empty() && all.last().is_some_and(|last| last.solutions.contains(&solution));
        if !repeated {
            all.push(Submission { name, solutions: vec![solution], file: String::new() });
        }
    }
    between(&mut all, rest, false);
    // In a single mail, lines without a link are greetings and not students.
    let is_single = all.iter().filter(|one| !one.solutions.is_empty()).count() == 1;
    if is_single && !has_names_beside || text.lines().any(|line| sender(line).is_some()) {
        all.retain(|submission| !submission.solutions.is_empty());
    }
    all
}

/// Reads the text between two links. Returns the name that belongs to the next link, and adds the students without one.
fn between(all: &mut Vec<Submission>, text: &str, is_before_link: bool) -> String {
    let mut lines: Vec<&str> = text.lines().collect();
    if text.ends_with('\n') {
        lines.push("");
    }
    let beside = if is_before_link { lines.pop().map(name_beside).unwrap_or_default() } else { String::new() };
    if let Some(last) = all.last_mut().filter(|_| !lines.is_empty()) {
        // The rest of the line with the previous link.
        let behind = label(lines.remove(0));
        if last.name.is_empty() && is_name(&behind) {
            last.name = behind;
        }
    }
    let sender = lines.iter().find_map(|line| sender(line));
    let names = lines
        .iter()
        .filter(|line| heading(line).is_none() && !line.trim_end().ends_with(',') && !line.starts_with('#'));
    let mut names: Vec<String> = names.map(|line| label(line)).filter(|name| is_name(name)).collect();
    let name = match (beside.is_empty(), sender) {
        (false, _) => beside,
        (true, Some(name)) => name,
        (true, None) if is_before_link => names.pop().unwrap_or_default(),
        (true, None) => String::new(),
    };
    all.extend(names.into_iter().map(|name| Submission { name, ..Submission::default() }));
    name
}

/// Returns the name before a link. A link in Markdown has its own words: `Ada: [solution](`.
fn name_beside(text: &str) -> String {
    let before =
        text.trim_end().strip_suffix("](").and_then(|text| text.rsplit_once('[')).map(|(before, _)| label(before));
    before.filter(|name| name.contains(char::is_alphanumeric)).unwrap_or_else(|| label(text))
}

/// Returns the name in a line that names the sender of a mail: `From: Ada <ada@example.org>`.
fn sender(line: &str) -> Option<String> {
    let (_, value) = heading(line).filter(|(name, _)| SENDERS.contains(&&**name))?;
    let name = label(value.split_once('<').map_or(value, |(name, _)| name));
    Some(if name.is_empty() { label(value) } else { name })
}

/// Splits a line above a mail into its name and its value.
fn heading(line: &str) -> Option<(String, &str)> {
    let (name, value) = line.trim_start_matches(['>', ' ', '*']).split_once(':')?;
    let name = name.to_lowercase();
    (SENDERS.contains(&&*name) || MAIL.contains(&&*name)).then_some((name, value))
}

/// Returns true if a line without a link is a student's name, and not a sentence such as `My solution:`.
fn is_name(line: &str) -> bool {
    let has_letters = line.chars().any(char::is_alphabetic);
    has_letters && !headings::is_link(line) && line.split(' ').count() <= MOST_WORDS && !line.ends_with(['.', '!', '?'])
}

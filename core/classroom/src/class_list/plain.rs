//! Class lists in plain text: a link for each student, after the name or below it.
//!
//! A link gets the first of these names that exists:
//!
//! 1. the text before it on its line,
//! 2. the sender of a mail whose header comes after the previous link,
//! 3. the nearest name on a line above it,
//! 4. the text after it on its line.
//!
//! Any other line with a name is a student who has submitted nothing. A *description* such as `Second try` is no name,
//! because many students write the same words. Its link belongs to the student of the previous link, unless it has a
//! name of its own.
//!
//! These rules are guesses, so all students get a note unless the layout is *regular*: the names are all beside their
//! links, or all on the line above, and no other line could be a name. `Eve:` shows by its colon that it has no link.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;

use super::doubts::Doubt;
use super::mail::quotation::{field, introduces_quotation, sender};
use super::students::MAX_NAME_WORDS;
use super::{Roster, Solution, Student, Submission, clean_name, headings};

/// The words that begin a description.
const OPENINGS: &str = "my our your the this here first second third last new old final corrected correction update \
                        updated try attempt version answer answers solution solutions sheet level exercise \
                        meine hier erster zweiter versuch korrigiert korrektur lösung";
/// The same in Chinese, which has no spaces between words.
const CHINESE_OPENINGS: [&str; 9] = ["我的", "这是", "第一次", "第二次", "第三次", "答案", "更正", "修改", "链接"];

/// The source of a link's name.
#[derive(Clone, Copy, PartialEq)]
enum NamePlace {
    Beside,
    Above,
    /// After the link, or nowhere.
    Elsewhere,
}

pub fn read(text: &str) -> Roster {
    let mut submissions: Vec<Submission> = Vec::new();
    let mut places = Vec::new();
    let mut is_regular = true;
    let mut previous_description = None;
    let mut rest = text;
    while let Some(found) = find_link(rest) {
        let before = &rest[..found.start];
        rest = &rest[found.end..];
        let (above, same_line) = before.split_at(before.rfind('\n').map_or(0, |at| at + 1));
        let Gap { sender, mut names, mut description, has_bare_name } = Gap::read(above, submissions.last_mut());
        let mut beside = name_beside(same_line);
        if is_description(&beside) {
            description = Some(core::mem::take(&mut beside));
        }

        let place = match (beside.is_empty(), sender.is_none() && names.is_empty()) {
            (false, _) => NamePlace::Beside,
            (true, false) => NamePlace::Above,
            (true, true) => NamePlace::Elsewhere,
        };
        is_regular &= if place == NamePlace::Beside { !has_bare_name } else { names.len() <= 1 };

        let name = if beside.is_empty() { sender.or_else(|| names.pop()).unwrap_or_default() } else { beside };
        submissions.extend(names.into_iter().map(without_solution));

        // The same description again is that of the next student.
        let solution = Solution::Link(found.link);
        let is_another_try = name.is_empty() && description.is_some() && description != previous_description;
        previous_description = description;
        if is_another_try && let Some(last) = submissions.last_mut() {
            last.solutions.push(solution);
            is_regular = false;
            continue;
        }

        // An HTML mail can have a link twice: as the target of an anchor, and as its text. Its last place counts.
        if name.is_empty()
            && let Some(last) = submissions.last_mut().filter(|last| last.solutions.contains(&solution))
        {
            last.solutions.retain(|known| *known != solution);
            last.solutions.push(solution);
        } else {
            places.push(place);
            submissions.push(Submission { name, solutions: vec![solution], file: String::new() });
        }
    }
    let Gap { names, .. } = Gap::read(rest, submissions.last_mut());
    submissions.extend(names.into_iter().map(without_solution));

    // In a mail, lines without a link are greetings and not students.
    let has_solution = |submission: &Submission| !submission.solutions.is_empty();
    let is_single_mail = matches!(places[..], [NamePlace::Above | NamePlace::Elsewhere]);
    if is_single_mail || text.lines().find_map(sender).is_some() {
        submissions.retain(has_solution);
    }

    is_regular &= places.iter().all(|place| *place == places[0]);
    let doubts = if is_regular || submissions.len() < 2 { Vec::new() } else { vec![Doubt::GuessedName] };
    submissions
        .into_iter()
        .map(|submission| Student { submission, doubts: doubts.clone(), ..Student::default() })
        .collect()
}

fn without_solution(name: String) -> Submission {
    Submission { name, ..Submission::default() }
}

/// The names in the lines between two links.
struct Gap {
    sender: Option<String>,
    /// The names that have a line of their own.
    names: Vec<String>,
    /// The last line, if it is a description.
    description: Option<String>,
    /// True if some words have no separator after them, so that they could name the author of the lines below.
    has_bare_name: bool,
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
        let lines = lines.filter(|line| !line.trim_end().ends_with(',') && !line.starts_with('#'));
        let lines = lines.filter(|line| !introduces_quotation(line) && (sender.is_none() || field(line).is_none()));
        let has_bare_name = lines
            .clone()
            .any(|line| clean_name(line).contains(char::is_alphabetic) && !line.trim_end().ends_with([':', ';', '：']));

        let mut names: Vec<String> = lines.map(clean_name).filter(|name| !name.is_empty()).collect();
        let description = names.pop_if(|last| is_description(last));
        names.retain(|name| is_name(name));
        Gap { sender, names, description, has_bare_name }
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

/// Returns true for `First try` and `Here are my answers`, but not for the name `My Nguyen`.
fn is_description(text: &str) -> bool {
    let mut words = text.split([' ', ',']);
    let first = words.next().unwrap_or_default().to_lowercase();
    let may_be_name = text.split(' ').count() <= 3 && words.any(|word| word.starts_with(char::is_uppercase));
    OPENINGS.split(' ').any(|opening| opening == first) && !may_be_name
        || CHINESE_OPENINGS.iter().any(|opening| text.starts_with(opening))
}

/// Returns true if a line without a link is a student's name, and not a sentence such as `My solution:`.
fn is_name(line: &str) -> bool {
    let has_letters = line.chars().any(char::is_alphabetic);
    has_letters
        && !headings::is_link(line)
        && !is_description(line)
        && line.split(' ').count() <= MAX_NAME_WORDS
        && !line.ends_with(['.', '!', '?'])
}

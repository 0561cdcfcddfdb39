//! The addresses of lessons: `#lesson=one-vote&stop=3`, and those of earlier courses.

use super::course::Course;
use crate::state::scenarios;

/// The scenarios of the first lessons. Old links name a lesson by its number here.
const FIRST_ORDER: [&str; 11] = [
    "terms",
    "first-election",
    "leader-crash",
    "split-vote",
    "write-and-commit",
    "minority-leader-and-heal",
    "longer-log",
    "figure-7",
    "figure-8",
    "one-term-two-leaders",
    "raft-or-paxos",
];

/// The meaning of a link with `#lesson=`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LessonLink {
    /// A lesson of the course, from 1, and the text after `stop=`.
    Stop(usize, Option<String>),
    /// A scenario of the library that was a lesson.
    Scenario(&'static str),
    /// A name that no lesson has.
    Unknown(String),
}

impl LessonLink {
    /// Reads a link, and ignores the characters after it. Without a stop, a figure shows the scenario of an old lesson.
    pub fn read(link: &str, is_figure: bool) -> Option<LessonLink> {
        let (name, rest) = word(link.split_once("#lesson=")?.1);
        let stop = rest.strip_prefix("&stop=").map(|rest| word(rest).0.to_owned());
        let numbered = name.parse::<usize>().ok().and_then(|old| FIRST_ORDER.get(old.checked_sub(1)?));
        let name = numbered.copied().unwrap_or(name);
        let old = scenarios::name(name).filter(|name| FIRST_ORDER.contains(name));
        Some(match (Course::first().number(name), old) {
            (Some(_), Some(old)) if is_figure && stop.is_none() => LessonLink::Scenario(old),
            (Some(number), _) => LessonLink::Stop(number, stop),
            (None, Some(old)) => LessonLink::Scenario(old),
            (None, None) => LessonLink::Unknown(name.to_owned()),
        })
    }
}

/// Returns the word at the start of a text, and the rest.
fn word(text: &str) -> (&str, &str) {
    text.split_at(text.find(|c: char| !c.is_ascii_alphanumeric() && c != '-').unwrap_or(text.len()))
}

/// Returns the address of a stop, from 0.
pub fn address(name: &str, place: usize) -> String {
    if place == 0 { format!("#lesson={name}") } else { format!("#lesson={name}&stop={}", place + 1) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_old_name_and_number_opens_the_lesson_about_the_same_thing() {
        let expected = [8, 7, 5, 14, 13, 6, 11, 15, 12, 0, 16];
        for (place, name) in FIRST_ORDER.into_iter().enumerate() {
            let lesson = match expected[place] {
                0 => LessonLink::Scenario(name),
                number => LessonLink::Stop(number, None),
            };
            for link in [format!("#lesson={name}"), format!("https://example.org/raft/#lesson={}).", place + 1)] {
                assert_eq!(LessonLink::read(&link, false).as_ref(), Some(&lesson), "{link}");
                assert_eq!(LessonLink::read(&link, true), Some(LessonLink::Scenario(name)), "{link}");
            }
        }
    }

    #[test]
    fn the_address_of_a_stop_leads_to_it() {
        assert_eq!(LessonLink::read(&address("split-vote", 2), true), Some(LessonLink::Stop(14, Some("3".into()))));
        assert_eq!(LessonLink::read(&address("copies", 0), true), Some(LessonLink::Stop(2, None)));
        assert_eq!(LessonLink::read("#lesson=12", false), Some(LessonLink::Unknown("12".into())));
        assert_eq!(LessonLink::read("#demo=terms", false), None);
    }
}

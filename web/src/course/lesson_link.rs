//! The URLs of lessons: `#lesson=one-vote&stop=3`, and those of earlier courses.

use raft_sim_engine::share_link::route::{Place, Route};

use crate::state::learning::course::Course;

/// The lessons of the earliest course. Old links name one by its position here, from 1, so the order is frozen.
const OLD_LESSONS: [&str; 11] = [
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

/// Returns the name for which an old number stands, or else the same name.
fn resolve_number(name: &str) -> &str {
    let old_index = name.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    old_index.and_then(|index| OLD_LESSONS.get(index)).copied().unwrap_or(name)
}

/// Returns the lesson, from 1, for the name or the old number in a link.
pub fn number(name: &str) -> Option<usize> {
    Course::first().number(resolve_number(name))
}

/// Returns the library scenario that a link to an old lesson opens instead. This happens if no chapter has replaced the
/// lesson, or if an embed names no stop.
pub fn former_scenario(route: &Route, is_embed: bool) -> Option<&'static str> {
    let Place::Lesson(name) = &route.place else { return None };
    let old = OLD_LESSONS.into_iter().find(|old| *old == resolve_number(name))?;

    let is_embed_without_stop = is_embed && route.stop.is_none();
    (is_embed_without_stop || number(old).is_none()).then_some(old)
}

/// Returns the URL fragment of a stop: index 2 becomes `stop=3`, and index 0 has no `stop`.
pub fn address(name: &str, stop_index: usize) -> String {
    let stop = (stop_index > 0).then(|| (stop_index + 1).to_string());
    Route { stop, ..Place::Lesson(name.into()).into() }.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_old_name_and_number_opens_the_lesson_about_the_same_thing() {
        let expected = [8, 7, 5, 23, 22, 6, 11, 24, 12, 0, 25];
        for (place, name) in OLD_LESSONS.into_iter().enumerate() {
            let lesson = Some(expected[place]).filter(|number| *number > 0);
            for given in [name.to_owned(), (place + 1).to_string()] {
                let route = Place::Lesson(given.clone()).into();
                assert_eq!(number(&given), lesson, "{given}");
                assert_eq!(former_scenario(&route, false), lesson.is_none().then_some(name), "{given}");
                assert_eq!(former_scenario(&route, true), Some(name), "{given}");
            }
        }
        assert_eq!(number("12"), None);
    }

    #[test]
    fn the_address_of_a_stop_opens_the_lesson_in_a_figure_too() {
        let route = Route::parse(&address("split-vote", 2)).expect("a route");
        assert_eq!((route.stop.as_deref(), former_scenario(&route, true)), (Some("3"), None));
    }
}

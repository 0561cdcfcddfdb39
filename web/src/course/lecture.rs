//! The course as slides.

use raft_sim_classroom::slides::Deck;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::lesson_link;
use crate::state::course::{Chapter, Course, Part};
use crate::state::lesson_files;
use crate::state::lesson_text as texts;

/// Adds a lesson of the course, from 1. Its links start with the address of the page.
pub fn add_chapter(deck: &mut Deck, number: usize, page: &str) {
    let course = Course::first();
    let Some(lesson) = course.chapter(number) else { return };
    // A test reads each lesson.
    let Ok(script) = lesson.script(&|name| lesson_files::text(name).map(String::from)) else { return };
    let label = texts::title(&course, number);
    deck.add_lesson(label, &script, &|place, _| [page, &lesson_link::address(&lesson.scenario, place)].concat());
    if !lesson.rule.is_empty() {
        let notes = Text::sentences([text!("This chapter leads to a rule."), source(&course, number)]);
        let rule = text!("Rule {n}: {rule}", n = number, rule = lesson.rule.clone());
        deck.conclude(script.stops().len(), rule, notes);
    }
}

/// Adds a cover, the chapters of a part, and a slide with their rules.
pub fn add_part(deck: &mut Deck, part: &Part, page: &str) {
    let course = Course::first();
    let chapters = &course.chapters[part.chapters.clone()];
    let (Some(first), Some(last)) = (chapters.first(), chapters.last()) else { return };
    let numbers = || part.chapters.clone().map(|index| index + 1);
    let link = |lesson: &Chapter, stop| [page, &lesson_link::address(&lesson.scenario, stop)].concat();
    let list = |line: fn(&Chapter) -> String| {
        chapters.iter().zip(numbers()).map(|(lesson, n)| text!("{n}. {line}", n, line = line(lesson))).collect()
    };
    deck.add_text(
        part.title.clone().into(),
        vec![part.about.clone().into()],
        list(|it| it.title.clone()),
        link(first, 0),
    );
    numbers().for_each(|number| add_chapter(deck, number, page));
    let heading = if part.chapters.start == 0 { text!("These rules are Raft.") } else { part.title.clone().into() };
    let notes = numbers().map(|number| source(&course, number)).chain([part.end.clone().into()]).collect();
    deck.add_text(heading, list(|it| it.rule.clone()), notes, link(last, stops(last)));
}

/// Returns the rule of a chapter with its source.
fn source(course: &Course, number: usize) -> Text {
    Text::sentences([course.chapters[number - 1].rule.clone().into(), texts::source(course, number)])
}

fn stops(lesson: &Chapter) -> usize {
    lesson.script(&|name| lesson_files::text(name).map(String::from)).map_or(0, |script| script.stops().len())
}

#[cfg(test)]
mod tests {
    use raft_sim_classroom::slides::Slide;

    use super::*;

    #[test]
    fn the_lecture_has_each_stop_of_each_chapter_between_a_cover_and_the_rules_and_cuts_no_text() {
        let course = Course::first();
        check_lecture(&course, &course.parts[0], "one-server&stop=2", "still-lost&stop=14");
        check_lecture(&course, &course.parts[1], "applied-twice&stop=2", "large-entry&stop=10");
    }

    fn check_lecture(course: &Course, part: &Part, third: &str, last: &str) {
        let mut deck = Deck::new(String::from);
        add_part(&mut deck, part, "https://example.org/");
        assert_eq!(deck.slides().len(), course.chapters[part.chapters.clone()].iter().map(stops).sum::<usize>() + 2);
        let links: Vec<&str> = deck.slides().iter().map(Slide::link).collect();
        assert_eq!(links[2], format!("https://example.org/#lesson={third}"));
        assert_eq!(links[links.len() - 1], format!("https://example.org/#lesson={last}"));
        for slide in deck.slides() {
            assert!(!slide.heading().is_empty() && !slide.notes().is_empty(), "{}", slide.link());
            assert!(slide.texts().iter().all(|text| text.size >= 17.0), "{}", slide.link());
        }
    }
}

//! The course as slides.

use raft_sim_classroom::slides::Deck;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::course::{Course, Lesson};
use super::{lesson_link, lesson_text as words};
use crate::state::lesson_files;

/// Adds a lesson of the course, from 1. Its links start with the address of the page.
pub fn add_chapter(deck: &mut Deck, number: usize, page: &str) {
    let course = Course::first();
    let Some(lesson) = course.lesson(number) else { return };
    // A test reads each lesson.
    let Ok(script) = lesson.script(&|name| lesson_files::text(name).map(String::from)) else { return };
    let label = words::title(number, course.chapters(), &lesson.title);
    deck.add_lesson(label, &script, &|place, _| [page, &lesson_link::address(&lesson.scenario, place)].concat());
    if !lesson.rule.is_empty() {
        let source = Text::sentences([text!("This chapter leads to a rule."), in_paper(lesson)]);
        let rule = text!("Rule {n}: {rule}", n = number, rule = lesson.rule.clone());
        deck.conclude(script.stops().len(), rule, source);
    }
}

/// Adds a cover, the chapters, and a slide with their rules.
pub fn add_course(deck: &mut Deck, page: &str) {
    let course = Course::first();
    let chapters = &course.lessons[..course.chapters()];
    let link =
        |lesson: Option<&Lesson>| [page, &lesson_link::address(lesson.map_or("", |it| &it.scenario), 0)].concat();
    let numbered = |(lesson, n): (&Lesson, usize)| text!("{n}. {line}", n, line = lesson.title.clone());
    let contents = chapters.iter().zip(1..).map(numbered).collect();
    deck.add_text(course.title.clone().into(), vec![course.about.clone().into()], contents, link(chapters.first()));
    (1..=chapters.len()).for_each(|number| add_chapter(deck, number, page));
    let rules = chapters.iter().zip(1_usize..).map(|(lesson, n)| text!("{n}. {line}", n, line = lesson.rule.clone()));
    let notes = chapters.iter().map(in_paper).collect();
    let summary = format!("{}&stop={}", link(chapters.last()), chapters.last().map_or(0, stops) + 1);
    deck.add_text(text!("These rules are Raft."), rules.collect(), notes, summary);
}

/// Returns the rule of a lesson with the words of the paper.
fn in_paper(lesson: &Lesson) -> Text {
    let source = text!("In the paper: {words}", words = lesson.paper.clone());
    Text::sentences([lesson.rule.clone().into(), source])
}

fn stops(lesson: &Lesson) -> usize {
    lesson.script(&|name| lesson_files::text(name).map(String::from)).map_or(0, |script| script.stops().len())
}

#[cfg(test)]
mod tests {
    use raft_sim_classroom::slides::Slide;

    use super::*;

    #[test]
    fn the_lecture_has_each_stop_of_each_chapter_between_a_cover_and_the_rules_and_cuts_no_text() {
        let (course, mut deck) = (Course::first(), Deck::new(String::from));
        add_course(&mut deck, "https://example.org/");
        let counts: Vec<usize> = course.lessons[..course.chapters()].iter().map(stops).collect();
        assert_eq!(deck.slides().len(), counts.iter().sum::<usize>() + 2);
        let links: Vec<&str> = deck.slides().iter().map(Slide::link).collect();
        assert_eq!(links[2], "https://example.org/#lesson=one-server&stop=2");
        assert_eq!(links[links.len() - 1], format!("https://example.org/#lesson=still-lost&stop={}", counts[11] + 1));
        for slide in deck.slides() {
            assert!(!slide.heading().is_empty() && !slide.notes().is_empty(), "{}", slide.link());
            assert!(slide.texts().iter().all(|text| text.size >= 17.0), "{}", slide.link());
        }
    }
}

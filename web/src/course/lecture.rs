//! The course as slides.

use raft_sim_classroom::slides::Deck;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::lesson_link;
use crate::state::learning::course::{Chapter, Course, Part};
use crate::state::learning::{lesson_files, lesson_text as texts};

/// Adds the slides of a chapter, by its number from 1.
pub fn add_chapter(deck: &mut Deck, number: usize, page_url: &str) {
    let course = Course::first();
    let Some(chapter) = course.chapter(number) else { return };
    // A test makes sure that each shipped script can be read.
    let Ok(script) = chapter.script(&|name| lesson_files::text(name).map(String::from)) else { return };

    let label = texts::title(&course, number);
    deck.add_lesson(label, &script, &|stop, _| stop_url(page_url, chapter, stop));

    if !chapter.rule.is_empty() {
        let notes = Text::sentences([text!("This chapter leads to a rule."), rule_with_source(&course, number)]);
        let rule = text!("Rule {n}: {rule}", n = number, rule = chapter.rule.clone());
        deck.conclude(script.stops().len(), rule, notes);
    }
}

/// Adds a cover, the chapters of a part, and a slide with their rules.
pub fn add_part(deck: &mut Deck, part: &Part, page_url: &str) {
    let course = Course::first();
    let chapters = &course.chapters[part.chapters.clone()];
    let (Some(first), Some(last)) = (chapters.first(), chapters.last()) else { return };
    let numbers = || part.chapters.clone().map(|index| index + 1);
    let numbered_list = |line: fn(&Chapter) -> String| {
        chapters.iter().zip(numbers()).map(|(chapter, n)| text!("{n}. {line}", n, line = line(chapter))).collect()
    };

    let titles = numbered_list(|chapter| chapter.title.clone());
    deck.add_text(part.title.clone().into(), vec![part.about.clone().into()], titles, stop_url(page_url, first, 0));

    for number in numbers() {
        add_chapter(deck, number, page_url);
    }

    let is_first_part = part.chapters.start == 0;
    let heading = if is_first_part { text!("These rules are Raft.") } else { part.title.clone().into() };
    let rules = numbered_list(|chapter| chapter.rule.clone());
    let notes = numbers().map(|number| rule_with_source(&course, number)).chain([part.end.clone().into()]).collect();
    // The summary of a part follows its last stop.
    let summary_url = stop_url(page_url, last, stop_count(last));
    deck.add_text(heading, rules, notes, summary_url);
}

fn stop_url(page_url: &str, chapter: &Chapter, stop: usize) -> String {
    [page_url, &lesson_link::address(&chapter.scenario, stop)].concat()
}

fn rule_with_source(course: &Course, number: usize) -> Text {
    Text::sentences([course.chapters[number - 1].rule.clone().into(), texts::source(course, number)])
}

fn stop_count(chapter: &Chapter) -> usize {
    chapter.script(&|name| lesson_files::text(name).map(String::from)).map_or(0, |script| script.stops().len())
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
        assert_eq!(
            deck.slides().len(),
            course.chapters[part.chapters.clone()].iter().map(stop_count).sum::<usize>() + 2
        );
        let links: Vec<&str> = deck.slides().iter().map(Slide::link).collect();
        assert_eq!(links[2], format!("https://example.org/#lesson={third}"));
        assert_eq!(links[links.len() - 1], format!("https://example.org/#lesson={last}"));
        for slide in deck.slides() {
            assert!(!slide.heading().is_empty() && !slide.notes().is_empty(), "{}", slide.link());
            assert!(slide.texts().iter().all(|text| text.size >= 17.0), "{}", slide.link());
        }
    }
}

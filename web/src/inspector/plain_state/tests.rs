//! The cards of the chapters, which must not run ahead of the course.

use std::sync::Arc;

use raft_sim_picture::description::in_words;

use super::*;
use crate::inspector::plain_message;
use crate::state::learning::course::Course;
use crate::state::learning::lesson_files;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::selection::facts::Facts;
use crate::state::selection::reveal::Reveal;
use crate::text::glossary::WORDS;

fn open(name: &str) -> OpenLesson {
    let course = Course::first();
    let number = course.number(name).expect("a chapter");
    let script = course.chapters[number - 1].script(&|name| lesson_files::text(name).map(String::from));
    OpenLesson { number: Some(number), script: Arc::new(script.expect("a lesson")), ..OpenLesson::default() }
}

/// Returns the cards of all servers, entries, clients and messages at a stop.
fn cards(lesson: &OpenLesson) -> Vec<Facts> {
    let mut playback = Playback::new(lesson.stop().run.scenario().clone());
    playback.jump_to_stop(lesson.stop());
    let mut moment = playback.moment();
    moment.show_other_messages();

    let mut subjects: Vec<_> = moment.clients.iter().map(|client| Subject::Client(client.id)).collect();
    for server in &moment.servers {
        subjects.push(Subject::Server(server.id));
        if let Some(log) = server.log
            && moment.parts.has(RaftPart::Logs)
        {
            subjects
                .extend((1..=log.last_index().0).filter_map(|index| log.position(Index(index))).map(Subject::Entry));
        }
    }

    let mut cards = Vec::new();
    for subject in subjects {
        let PlainState { name, detail, fields } = of(subject, &playback, &moment).expect("a card");
        cards.push(Facts { name, detail, fields, ..Facts::default() });
    }
    let checks = Reveal::of(&playback, Some(lesson), false).checks;
    for message in &moment.messages {
        cards.push(plain_message::of(message.id, lesson, &playback, &moment, checks).expect("a card"));
    }
    cards
}

#[test]
fn no_card_of_part_one_has_a_word_of_a_later_chapter() {
    let course = Course::first();
    let mut checks = 0;
    for (chapter, number) in course.chapters[course.parts[0].chapters.clone()].iter().zip(1..) {
        let lesson = open(&chapter.scenario);
        let later: Vec<_> = course.chapters[number..].iter().flat_map(|chapter| &chapter.words).collect();
        for facts in (0..lesson.stops().len()).flat_map(|stop| cards(&lesson.at(stop, None))) {
            checks += facts.checks.len();
            let mut texts = vec![facts.name, facts.detail, facts.verdict];
            texts.extend(facts.notes);
            texts.extend(facts.fields.into_iter().flat_map(<[Text; 2]>::from));
            texts.extend(facts.checks.into_iter().map(|check| check.question));
            for said in texts {
                let is_early = later.iter().any(|word| said.to_lowercase().contains(&word.to_lowercase()));
                assert!(!is_early, "chapter {number}: {said:?}");
            }
        }
    }
    assert!(checks > 0);
}

#[test]
fn a_vote_request_shows_its_log_as_soon_as_the_chapter_demands_that() {
    let fields = |stop: usize| {
        let cards = cards(&open("who-may-lead").at(stop - 1, None));
        let request = cards.into_iter().find(|facts| facts.name == "Vote request").expect("a request");
        request.fields.iter().map(|(name, value)| format!("{name} {value}")).collect::<Vec<_>>()
    };
    assert_eq!(fields(3), ["term 2"]);
    assert_eq!(fields(9)[1..], ["last entry 2", "term of that entry 1"]);
}

#[test]
fn cards_and_the_description_name_an_entry_as_the_picture_does() {
    let detour = open("three-to-five").trying("old-approve").expect("a detour");
    for (stop, name, other) in [(1, "plan", "old + new"), (detour.stops().len() - 1, "old + new", "plan")] {
        let lesson = detour.at(stop, None);
        let mut playback = Playback::new(lesson.stop().run.scenario().clone());
        playback.jump_to_stop(lesson.stop());
        let first_server = in_words(&playback.moment()).remove(0);
        assert!(first_server.contains(name) && !first_server.contains(other), "{first_server:?}");
        let fields: Vec<_> = cards(&lesson).into_iter().flat_map(|facts| facts.fields).collect();
        let has = |word: &str| fields.iter().any(|(_, value)| value.contains(word));
        assert!(has(name) && !has(other), "{fields:?}");
    }
}

#[test]
fn each_word_of_the_glossary_waits_for_a_chapter_that_exists() {
    let course = Course::first();
    for word in WORDS {
        assert!(course.is_among_first(word.chapter, course.chapter_count()), "{}", word.forms);
    }
}

//! The questions of "Test yourself" about part two of the course. Each is the first question of a library story.

use std::sync::Arc;

use raft_library::scenarios;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_explain::storyboard::{Reached, Walk, stops_in};
use raft_sim_picture::Moment;
use raft_sim_picture::description::in_words;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Quiz, parse};

use crate::drawing::ClusterState;
use crate::drawing::partition::network;

/// The number of these questions in a round.
pub const COUNT: usize = 5;

/// The number of stops whose captions set the scene.
const SCENE_STOPS: usize = 3;

/// The maximum number of moves that one call of [`Walk::advance`] simulates.
const MOVES_PER_CALL: usize = 1_000;

/// The chapters with their stories. A stored round has only its seed, so a change here changes its questions.
/// `tests/it/practice.txt` pins their options.
const STORIES: [(&str, &[&str]); 9] = [
    ("applied-twice", &["duplicate-request", "no-dedup"]),
    ("cheap-reads", &["read-index", "read-before-current-term-commit"]),
    ("long-log", &["snapshot-laggard", "snapshot-race"]),
    ("new-server", &["learner-promotion", "add-before-remove"]),
    ("three-to-five", &["joint-consensus", "joint-crash"]),
    ("returning-server", &["pre-vote", "disruptive-server"]),
    ("deaf-leader", &["one-way-link"]),
    ("round-trips", &["pipelining"]),
    ("large-entry", &["streaming-stuck"]),
];

/// A question of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryQuestion {
    /// The chapter that teaches its answer.
    pub chapter: &'static str,
    /// The captions that lead to it.
    pub scene: Vec<String>,
    /// The question and its answers.
    pub quiz: Quiz,
    /// The position of the right answer.
    pub right: usize,
    /// The reason for it.
    pub reason: String,
    name: &'static str,
    story: Arc<Scenario>,
    /// The index of its stop.
    stop: usize,
}

impl StoryQuestion {
    /// Draws the questions of a round, each from another chapter.
    pub fn draw(seed: u32) -> Vec<StoryQuestion> {
        // Each choice uses up one digit of the seed, in the base of its number of options.
        let mut digits = seed as usize;
        let mut choose = |options: usize| {
            let choice = digits % options;
            digits /= options;
            choice
        };

        let mut chapters = STORIES.to_vec();
        while chapters.len() > COUNT {
            chapters.remove(choose(chapters.len()));
        }

        let questions = chapters.into_iter().map(|(chapter, names)| Self::of(chapter, names[choose(names.len())]));
        questions.map(|question| question.expect("each listed story has a question")).collect()
    }

    fn of(chapter: &'static str, name: &'static str) -> Option<StoryQuestion> {
        let story = Arc::new(parse(scenarios::find(name)?.text).ok()?.scenario);
        let stops = stops_in(&story);
        let stop = stops.iter().position(|stop| stop.question.is_some())?;
        let quiz = stops[stop].question.clone()?;
        let right = quiz.answers.listed().iter().position(|answer| answer.right)?;

        let scene_start = (stop + 1).saturating_sub(SCENE_STOPS);
        let scene = stops[scene_start..=stop].iter().flat_map(|stop| stop.texts.clone()).collect();
        Some(StoryQuestion { chapter, scene, quiz, right, reason: stops[stop].reason.clone(), name, story, stop })
    }

    /// Simulates the story up to the question.
    pub fn walk(&self) -> Walk {
        let mut walk = Walk::new(&self.story);
        loop {
            match walk.advance(MOVES_PER_CALL, &mut Vec::new()) {
                Reached::Stop(index) if index == self.stop => return walk,
                Reached::End(_) => return walk,
                _ => {}
            }
        }
    }

    /// Returns the route to its stop, with the way back.
    pub fn route(&self) -> Route {
        Route {
            stop: Some((self.stop + 1).to_string()),
            back: Some(Box::new(Overlay::Practice.into())),
            ..Place::Demo(self.name.into()).into()
        }
    }
}

/// Returns the moment of a question, without the verdicts that would answer it.
pub fn moment(walk: &Walk) -> Moment<'_> {
    let mut moment = walk.moment();
    moment.hide_verdicts();
    moment
}

/// Describes the picture of a question for screen readers.
pub fn description(walk: &Walk) -> Vec<Text> {
    [in_words(&moment(walk)), network(&ClusterState::of(walk.world()))].concat()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::state::learning::course::Course;

    #[test]
    fn each_chapter_of_part_two_has_questions_with_one_right_answer_and_a_reason() {
        let course = Course::first();
        let part_two = course.chapters[course.parts[1].chapters.clone()].iter().map(|it| it.scenario.as_str());
        assert!(part_two.eq(STORIES.map(|(chapter, _)| chapter)));
        for (chapter, names) in STORIES {
            for name in names {
                let question = StoryQuestion::of(chapter, name).expect(name);
                assert_eq!(question.quiz.answers.listed().iter().filter(|it| it.right).count(), 1, "{name}");
                assert!(!question.reason.is_empty() && !question.scene.is_empty(), "{name}");
            }
        }
    }

    #[test]
    fn the_description_has_the_partition() {
        let source = "raft 1\nservers 3\nat 1ms partition S1 S2 | S3\nat 2ms stop S3 is cut off.\n";
        let mut walk = Walk::new(&Arc::new(parse(source).expect("a story").scenario));
        while !matches!(walk.advance(1_000, &mut Vec::new()), Reached::Stop(_) | Reached::End(_)) {}
        let sentences = description(&walk);
        assert!(sentences.iter().any(|said| said.as_str() == "S3 is isolated."), "{sentences:?}");
    }

    #[test]
    fn the_seeds_reach_every_story() {
        let drawn: BTreeSet<_> = (0..40).flat_map(|n| StoryQuestion::draw(n * 100_003)).map(|it| it.name).collect();
        assert_eq!(drawn, STORIES.iter().flat_map(|(_, names)| names.iter().copied()).collect());
    }
}

//! The sections of the library, and the links and pictures of a topic. Plain data; `view` shows it.

pub mod next_story;
pub mod search;
pub mod search_text;
pub mod text;
mod titles;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chunks;
pub(crate) mod left_place;
#[cfg(target_arch = "wasm32")]
pub(crate) mod related_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod search_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod story_card_view;
#[cfg(target_arch = "wasm32")]
mod trial_card_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;

use raft_library::answers::{Answer, answers};
use raft_library::stories::{Related, TOPICS, Topic};
use raft_library::{levels, scenarios};
use raft_sim_engine::share_link::route::Place;
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Picture, Seating, View};
use raft_sim_scenario::text::Text;

use self::text as texts;
use crate::state::learning::course::{Chapter, Course};
use crate::state::learning::lesson_text;
use crate::state::page::Page;
use crate::state::place::activity::{COURSE_SECTION, EXERCISES_SECTION};

/// The stories that a newcomer reads first.
pub const FIRST_STORIES: [&str; 4] = ["first-election", "write-and-commit", "leader-crash", "minority-leader-and-heal"];

/// A page of the library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Section {
    /// The first stories and the courses.
    Start,
    /// The contents of the course.
    Course,
    /// The stories of a topic, and all that relates to them.
    Topic(Topic),
    /// The trials of *Try this*.
    Trials,
    /// The levels and exercises of all topics.
    Exercises,
    /// The saved runs, and the ways to a new one.
    SavedWork,
}

impl Section {
    /// Returns the section that the user has seen last.
    pub fn seen_last(page: Page) -> Option<Section> {
        Section::named(&page.last_section()?)
    }

    /// Returns all sections in their order.
    pub fn all() -> impl Iterator<Item = Section> {
        let after_topics = [Section::Trials, Section::Exercises, Section::SavedWork];
        [Section::Start, Section::Course].into_iter().chain(TOPICS.map(Section::Topic)).chain(after_topics)
    }

    /// Returns the section of `#library=NAME`.
    pub fn named(name: &str) -> Option<Section> {
        Section::all().find(|section| section.name() == name)
    }

    /// Returns its name in a URL.
    pub fn name(self) -> &'static str {
        match self {
            Section::Start => "",
            Section::Course => COURSE_SECTION,
            Section::Topic(topic) => topic.name,
            Section::Trials => "trials",
            Section::Exercises => EXERCISES_SECTION,
            Section::SavedWork => "your-runs",
        }
    }

    /// Returns its place in a route.
    pub fn place(self) -> Place {
        Place::Library(self.name().into())
    }

    /// Returns its heading, and the line below it.
    pub fn words(self) -> (&'static str, &'static str) {
        match self {
            Section::Start => texts::START_HERE,
            Section::Course => texts::COURSE,
            Section::Topic(topic) => (topic.title, topic.about),
            Section::Trials => texts::TRIALS,
            Section::Exercises => texts::EXERCISES,
            Section::SavedWork => texts::SAVED_WORK,
        }
    }
}

/// Returns the chapters of a topic in the order of the course.
pub fn chapters(topic: Topic) -> Vec<(Text, Place)> {
    let course = Course::first();
    let related = topic.related(Related::Lesson);
    let lessons = course.chapters.iter().zip(1..).filter(|(lesson, _)| related.contains(&lesson.scenario.as_str()));
    let link = |(lesson, number): (&Chapter, usize)| {
        (lesson_text::title(&course, number), Place::Lesson(lesson.scenario.clone()))
    };
    lessons.map(link).collect()
}

/// Returns the levels of a topic, then its exercises, then its rules to write.
pub fn practice(topic: Topic) -> Vec<(Text, Place)> {
    let related_levels = topic.related(Related::Level);
    let levels = levels::NAMES.iter().copied().filter(|name| related_levels.contains(name)).filter_map(|name| {
        let n = levels::number(name)?;
        let title = title_in(levels::source(name)?);
        Some((raft_sim_scenario::text!("Level {n}: {title}", n, title), Place::Level(name.into())))
    });

    let related_exercises = topic.related(Related::Exercise);
    let exercises = scenarios::EXERCISES
        .iter()
        .chain(scenarios::RULES)
        .filter(|exercise| related_exercises.contains(&exercise.name))
        .map(|exercise| (title_in(exercise.text).into(), Place::Demo(exercise.name.into())));

    levels.chain(exercises).collect()
}

/// Returns the title in the text of a scenario or a level.
fn title_in(source: &'static str) -> &'static str {
    source.lines().find_map(|line| line.strip_prefix("title ")).unwrap_or_default()
}

/// Returns the frequent questions that a story of this topic answers.
pub fn questions(topic: Topic) -> Vec<Answer> {
    let is_about_raft = |answer: &Answer| search::tool_for(answer).is_none();
    answers()
        .into_iter()
        .filter(is_about_raft)
        .filter(|answer| Topic::of(answer.moment.scenario) == Some(topic))
        .collect()
}

/// Returns the picture of a stop for a card, in the format 4:3.
pub fn card_picture(stop: &Walk, translate: fn(Text) -> String) -> Picture {
    let mut moment = stop.moment();
    let is_of_library = true;
    let arrangement = Surface::Embed.arrangement(stop.story(), is_of_library);
    if arrangement == Arrangement::Ring {
        moment.hide_values();
    }

    let mut view = View::new(400.0, 300.0, arrangement);
    view.has_key = false;
    view.translate = translate;

    // The card shrinks a picture with many rows, which therefore gets the width to match.
    view.height = Seating::of(&moment, &view).height;
    view.width = view.height * 4.0 / 3.0;
    raft_sim_picture::picture(&moment, &view)
}

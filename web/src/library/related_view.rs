//! The cards at the end of a story, which lead to the next story, to its related items and to the library.

use leptos::prelude::*;
use raft_library::levels;
use raft_library::stories::{Counterpart, Related, Story, Topic};
use raft_sim_engine::share_link::route::Place;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::next_story;
use super::{Section, text as texts};
use crate::components::place_link::PlaceLink;
use crate::dom::flow::Anew;
use crate::state::learning::course::Course;
use crate::state::page::{Page, use_page};
use crate::text::common;
use crate::text::language::t;

struct Card {
    title: &'static str,
    about: Text,
    place: Place,
}

/// The cards for the open story. A user's own story leads only to the library.
#[component]
pub fn RelatedCards() -> impl IntoView {
    let page = use_page();

    let link = |Card { title, about, place }| {
        let class = if title == texts::NEXT_STORY { "button next-story" } else { "button" };
        view! {
            <PlaceLink route=place.into() class=class>
                <b>{t(title)}</b>
                " "
                <span>{t(about)}</span>
            </PlaceLink>
        }
    };

    let cards = move || {
        let story = page.library_scenario.get().and_then(Story::find);
        let related = [next(page), story.and_then(counterpart), story.and_then(practice), story.and_then(chapter)];
        related.into_iter().flatten().chain([more_stories(story)]).map(link).collect_view()
    };

    (!page.is_embed).then(|| view! { <Anew view=cards /> })
}

/// Returns the story after the open one, which can also have come by its share link.
fn next(page: Page) -> Option<Card> {
    page.version.track();
    let (name, section) = next_story::of_open_story(page)?;
    let (list, _) = section.words();
    Some(Card { title: texts::NEXT_STORY, about: text!("In “{list}”", list), place: Place::Demo(name.into()) })
}

fn counterpart(story: Story) -> Option<Card> {
    let (kind, name) = story.counterpart()?;
    let about = match kind {
        Counterpart::WithoutRule => match Bug::find(name)?.row().breaks {
            Some(property) => text!("{property} is violated", property = property.title()),
            None => text!("See what goes wrong"),
        },
        Counterpart::WithRule => text!("How correct Raft behaves"),
        Counterpart::WithFix => text!("The same run, repaired"),
        Counterpart::WithoutFix => text!("The run with the problem"),
    };
    Some(Card { title: texts::counterpart(kind), about, place: Place::Demo(name.into()) })
}

/// Returns the story's level, or else its exercise.
fn practice(story: Story) -> Option<Card> {
    let (about, place) = match story.related(Related::Level).next() {
        Some(level) => (text!("Level {n} of the game", n = levels::number(level)?), Place::Level(level.into())),
        None => (text!("An exercise"), Place::Demo(story.related(Related::Exercise).next()?.into())),
    };
    Some(Card { title: common::TO_LEVEL, about, place })
}

fn chapter(story: Story) -> Option<Card> {
    let name = story.related(Related::Lesson).next()?;
    let course = Course::first();
    let n = course.number(name)?;

    let about = if n <= course.chapter_count() {
        text!("Chapter {n} of the course", n)
    } else {
        text!("An extra of the course")
    };
    let place = Place::Lesson(name.into());
    Some(Card { title: "Learn it", about, place })
}

fn more_stories(story: Option<Story>) -> Card {
    let topic = story.and_then(|story| Topic::of(story.name));
    let about = topic.map_or(text!("Open the library"), |topic| topic.title.into());
    Card { title: "More stories", about, place: topic.map_or(Section::Start, Section::Topic).place() }
}

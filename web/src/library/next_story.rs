//! The story that follows another one in a list of the library.

use raft_library::stories::{self, Story, Topic};

use super::{FIRST_STORIES, Section};
use crate::state::page::Page;

/// Returns the story after the open one, which can also have come by its share link.
pub fn of_open_story(page: Page) -> Option<(&'static str, Section)> {
    next_story(Story::told_by(&page.scenario())?, Section::seen_last(page))
}

/// Returns the name of the next story, and the section that lists it. A topic's last story leads to the next topic.
fn next_story(story: Story, came_from: Option<Section>) -> Option<(&'static str, Section)> {
    if came_from == Some(Section::Start)
        && let Some(name) = FIRST_STORIES.into_iter().skip_while(|name| *name != story.name).nth(1)
    {
        return Some((name, Section::Start));
    }

    let next = stories::all().skip_while(|other| *other != story).nth(1)?;
    Some((next.name, Section::Topic(Topic::of(next.name)?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(name: &str, came_from: Option<Section>, expected: Option<(&str, &str)>) {
        let next = next_story(Story::find(name).expect("a story"), came_from);
        assert_eq!(next.map(|(name, section)| (name, section.name())), expected);
    }

    #[test]
    fn the_next_story_is_in_the_readers_list_or_else_in_the_topic() {
        let start = Some(Section::Start);
        check("first-election", start, Some(("write-and-commit", "")));
        check("first-election", None, Some(("terms", "elections")));
        check("terms", start, Some(("leader-crash", "elections")));
        check("minority-leader-and-heal", start, Some(("three-of-five-dead", "network-faults")));
        check("transfer-to-lagging", None, Some(("figure-6", "log-consistency")));
        check("paxos-duel", None, None);
    }
}

//! The choices that *Share* makes for an inline embed: a height that suits its story, and the words of its links.

use std::sync::Arc;

use raft_sim_classroom::lesson::{LessonScript, heading_and_rest};
use raft_sim_explain::export::{InlineStory, stop_caption};
use raft_sim_picture::Arrangement;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::state::embed_options::{DIAGRAM_ALONE_HEIGHT, INLINE_CAPTION_ON_PHONE};

const DIAGRAM_HEIGHT_PER_FURTHER_SERVER: i32 = 16;

/// The height by which the buttons of a lesson exceed the controls of a story.
const LESSON_BUTTONS: i32 = 16;

/// The author's choices for an inline embed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InlineChoice {
    /// True if it shows the logs.
    pub has_logs: bool,
    /// True if it shows the captions.
    pub has_captions: bool,
    /// True if it shows a diagram in the place of the cluster.
    pub is_diagram: bool,
}

/// An inline embed of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InlineEmbed {
    /// The author's choices.
    pub choice: InlineChoice,
    /// The height in pixels, without the captions.
    pub bare_height: i32,
    /// The stops that the story reaches.
    pub stops: Vec<LinkedStop>,
}

/// A stop to which a link in the author's text can lead.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkedStop {
    /// Its number, from 1.
    pub number: usize,
    /// Its caption and its question, or else a name such as "Stop 2".
    pub caption: String,
}

impl LinkedStop {
    /// Returns the words that *Share* proposes for its link.
    pub fn words(&self) -> &str {
        heading_and_rest(&self.caption).0
    }
}

impl InlineEmbed {
    /// Simulates at most `max_events` of a story, and measures its stops.
    pub fn measure(
        story: &Arc<Scenario>,
        choice: InlineChoice,
        max_events: usize,
        translate: fn(Text) -> String,
    ) -> InlineStory {
        let arrangement = if choice.has_logs { Arrangement::Rows } else { Arrangement::Ring };
        InlineStory::of(story, Some(arrangement), max_events, translate)
    }

    /// Returns the embed of a measured story.
    pub fn of(story: &InlineStory, choice: InlineChoice, translate: fn(Text) -> String) -> InlineEmbed {
        let reached = &story.end().stops()[..story.end().stops_reached()];
        let stops = linked_stops(reached.iter().map(stop_caption), translate);
        let bare_height = if choice.is_diagram {
            DIAGRAM_ALONE_HEIGHT + story.further_servers() * DIAGRAM_HEIGHT_PER_FURTHER_SERVER
        } else {
            story.height()
        };
        InlineEmbed { choice, bare_height, stops }
    }

    /// Returns the embed of a lesson to which the measured run belongs.
    #[must_use]
    pub fn with_stops_of(self, lesson: &LessonScript, translate: fn(Text) -> String) -> InlineEmbed {
        let stops = linked_stops(lesson.stops().iter().map(|stop| stop.text.clone().into()), translate);
        InlineEmbed { stops, bare_height: self.bare_height + LESSON_BUTTONS, ..self }
    }

    /// Returns the height of the whole embed.
    pub fn height(&self) -> i32 {
        if self.choice.has_captions { self.bare_height + INLINE_CAPTION_ON_PHONE } else { self.bare_height }
    }
}

fn linked_stops(captions: impl Iterator<Item = Text>, translate: fn(Text) -> String) -> Vec<LinkedStop> {
    let linked = |(caption, number): (Text, usize)| {
        let caption = if caption.is_empty() { text!("Stop {number}", number) } else { caption };
        LinkedStop { number, caption: translate(caption) }
    };
    captions.zip(1..).map(linked).collect()
}

#[cfg(test)]
mod tests {
    use raft_library::scenarios::find;
    use raft_sim_scenario::parse;

    use super::*;

    fn embed(text: &str) -> InlineEmbed {
        let story = Arc::new(parse(text).expect("a scenario").scenario);
        let choice = InlineChoice { has_logs: true, has_captions: false, is_diagram: false };
        InlineEmbed::of(&InlineEmbed::measure(&story, choice, 100_000, String::from), choice, String::from)
    }

    #[test]
    fn the_height_grows_with_the_cluster_and_exceeds_400_for_five_servers_only_to_keep_their_roles() {
        let height = |servers| embed(&format!("raft 1\nservers {servers}\nat 1s stop Look.\n")).height();
        assert!(height(3) < height(7) && height(7) < height(9));

        let partition = find("minority-leader-and-heal").expect("a story").text;
        assert_eq!(embed(partition).height(), 440);
        assert!(embed(find("leader-crash").expect("a story").text).height() <= 400);
    }

    #[test]
    fn only_a_stop_that_the_run_reaches_gets_a_link() {
        let text = "raft 1\nat 1s stop One. More.\nat 2s stop Two.\nwhen S1 term = 99 within 1s\nstop Three.\n";
        let stops = embed(text).stops;
        assert_eq!(Vec::from_iter(stops.iter().map(|stop| (stop.number, stop.words()))), [(1, "One."), (2, "Two.")]);
    }

    #[test]
    fn the_link_to_a_stop_without_a_caption_has_words() {
        let stops = embed("raft 1\nat 1s stop One.\nat 2s stop\n").stops;
        assert_eq!(Vec::from_iter(stops.iter().map(LinkedStop::words)), ["One.", "Stop 2"]);
    }
}

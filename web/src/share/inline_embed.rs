//! The choices that *Share* makes for an inline embed: its id, a height that suits its story, and an example link.

use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Seating};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;

use crate::state::embed_options::{INLINE_CAPTION_ON_PHONE, INLINE_CONTROLS};

/// The width of a column of text on a phone, where the rows need the most height.
const PHONE_WIDTH: f64 = 358.0;

/// A height in which no rows fit, so that a picture grows to the least that it needs.
const TOO_LOW: f64 = 100.0;

/// The further height that gives tight rows their terms and their legend.
const SPARE_HEIGHT: i32 = 80;

const MIN_ROWS_HEIGHT: i32 = 300;

/// In a lower ring, the messages cover the words of the servers on a phone.
const MIN_RING_HEIGHT: i32 = 360;

/// The height that still leaves some paragraphs in view. A cluster of the usual size shrinks to stay within it.
const USUAL_MAX_HEIGHT: i32 = 400;
const USUAL_SERVERS: usize = 5;
const HEIGHT_PER_FURTHER_SERVER: i32 = 36;

const MAX_WORDS_IN_ID: usize = 3;

/// The author's choices for an inline embed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InlineChoice {
    /// The stop at which it opens, from 1.
    pub stop: usize,
    /// True if it shows the logs.
    pub has_logs: bool,
    /// True if it shows the captions.
    pub has_captions: bool,
}

/// An inline embed of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InlineEmbed {
    /// The author's choices.
    pub choice: InlineChoice,
    /// The number of events up to the chosen stop.
    pub event: u64,
    /// The height in pixels, without the captions.
    pub bare_height: i32,
    /// The stop of the example link.
    pub example_stop: usize,
    /// The words of the example link.
    pub example_words: String,
}

impl InlineEmbed {
    /// Simulates at most `max_events` of a story, and measures its stops.
    pub fn of(story: &Labelled, choice: InlineChoice, max_events: usize, translate: fn(Text) -> String) -> InlineEmbed {
        let arrangement = if choice.has_logs { Arrangement::Rows } else { Arrangement::Ring };
        let mut walk = Walk::new(story).with_max_events(max_events as u64);
        let mut event = 0;
        let mut tight_height = 0;
        while let Some(step) = walk.next() {
            let Some(index) = step.stop else { continue };
            if index < choice.stop {
                event = walk.world().events();
            }
            tight_height = tight_height.max(height_on_phone(&walk, arrangement, translate));
        }

        let further_servers = walk.world().servers().len().saturating_sub(USUAL_SERVERS) as i32;
        let max_height = USUAL_MAX_HEIGHT + further_servers * HEIGHT_PER_FURTHER_SERVER;
        let min_height = if choice.has_logs { MIN_ROWS_HEIGHT } else { MIN_RING_HEIGHT };
        let bare_height = (tight_height + SPARE_HEIGHT + INLINE_CONTROLS).clamp(min_height, max_height);

        // The example leads to another stop, so that the author sees it work.
        let example_stop = if choice.stop < walk.stops().len() { choice.stop + 1 } else { 1 };
        let example_words = match walk.stops().get(example_stop - 1) {
            Some(stop) if !stop.texts.is_empty() => heading_and_rest(&translate(stop.caption())).0.to_owned(),
            _ => translate(raft_sim_scenario::text!("Stop {number}", number = example_stop)),
        };
        InlineEmbed { choice, event, bare_height, example_stop, example_words }
    }

    /// Returns the height of the whole embed.
    pub fn height(&self) -> i32 {
        if self.choice.has_captions { self.bare_height + INLINE_CAPTION_ON_PHONE } else { self.bare_height }
    }
}

fn height_on_phone(walk: &Walk, arrangement: Arrangement, translate: fn(Text) -> String) -> i32 {
    let moment = walk.moment();
    let stop = walk.stop_picture(arrangement, translate);
    Seating::of(&moment, &stop.view(&moment, Surface::Embed, (PHONE_WIDTH, TOO_LOW))).height as i32
}

/// Returns an id such as `raft-split-vote-3f2`, whose prefix a code block requires. The last part is a hash of the
/// embed's link, because one page can have several embeds with the same title.
pub fn element_id(title: &str, link: &str) -> String {
    let title = title.to_ascii_lowercase();
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let name: String = words.take(MAX_WORDS_IN_ID).flat_map(|word| [word, "-"]).collect();
    let hash = link.bytes().fold(0, |hash, byte| (hash * 31 + u32::from(byte)) % 4093);
    format!("raft-{name}{hash:03x}")
}

#[cfg(test)]
mod tests {
    use raft_library::scenarios::find;
    use raft_sim_scenario::parse;

    use super::*;

    fn embed(text: &str, stop: usize) -> InlineEmbed {
        let story = Labelled::plain(parse(text).expect("a scenario").scenario);
        InlineEmbed::of(&story, InlineChoice { stop, has_logs: true, has_captions: false }, 100_000, String::from)
    }

    #[test]
    fn the_height_grows_with_the_cluster_and_is_at_most_400_for_five_servers() {
        let height = |servers| embed(&format!("raft 1\nservers {servers}\nat 1s stop Look.\n"), 1).height();
        assert!(height(3) < height(7) && height(7) < height(9));

        let partition = find("minority-leader-and-heal").expect("a story").text;
        assert_eq!(embed(partition, 1).height(), 400);
    }

    #[test]
    fn the_example_leads_to_the_next_stop_or_else_the_first() {
        let text = "raft 1\nat 1s stop One.\nat 2s stop Two.\n";
        assert_eq!([1, 2].map(|stop| embed(text, stop).example_stop), [2, 1]);
    }

    #[test]
    fn an_id_has_only_plain_letters_and_tells_two_links_apart() {
        assert_eq!(element_id("Figure 8: \"why\" it fails", "a"), "raft-figure-8-why-061");
        assert_eq!(element_id("选举", "b"), "raft-062");
    }
}

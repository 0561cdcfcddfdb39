//! The choices that *Share* makes for an inline embed: a height that suits its story, and the words of its links.

use std::sync::Arc;

use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_explain::export::stop_caption;
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::extent::Extent;
use raft_sim_picture::stop::{StopPicture, Surface};
use raft_sim_picture::{Arrangement, Seating};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::state::embed_options::{DIAGRAM_ALONE_HEIGHT, INLINE_CAPTION_ON_PHONE, INLINE_CONTROLS};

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
const DIAGRAM_HEIGHT_PER_FURTHER_SERVER: i32 = 16;

/// The most further height that an embed takes to keep the roles of its servers on a phone.
const MAX_HEIGHT_FOR_ROLES: i32 = 120;
const HEIGHT_STEP: usize = 20;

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
    pub fn of(
        story: &Arc<Scenario>,
        choice: InlineChoice,
        max_events: usize,
        translate: fn(Text) -> String,
    ) -> InlineEmbed {
        let arrangement = if choice.has_logs { Arrangement::Rows } else { Arrangement::Ring };
        let mut walk = Walk::new(story).with_max_events(max_events as u64);
        let mut stops = Vec::new();
        let mut tight_height = 0;
        let mut extent = Extent::default();
        while let Some(step) = walk.next() {
            let Some(index) = step.stop else { continue };
            let number = index + 1;
            let caption = stop_caption(&walk.stops()[index]);
            let caption = if caption.is_empty() { text!("Stop {number}", number) } else { caption };
            stops.push(LinkedStop { number, caption: translate(caption) });
            tight_height = tight_height.max(height_on_phone(&walk, arrangement, translate));
            walk.reserve_room(&mut extent);
        }
        extent.finish(walk.world());

        let further_servers = walk.world().servers().len().saturating_sub(USUAL_SERVERS) as i32;
        let max_height = USUAL_MAX_HEIGHT + further_servers * HEIGHT_PER_FURTHER_SERVER;
        let min_height = if choice.has_logs { MIN_ROWS_HEIGHT } else { MIN_RING_HEIGHT };
        let bare_height = if choice.is_diagram {
            DIAGRAM_ALONE_HEIGHT + further_servers * DIAGRAM_HEIGHT_PER_FURTHER_SERVER
        } else {
            let usual = (tight_height + SPARE_HEIGHT + INLINE_CONTROLS).clamp(min_height, max_height);
            let picture = StopPicture { extent, ..walk.stop_picture(arrangement, translate) };
            height_with_roles(&walk, &picture, usual).unwrap_or(usual)
        };
        InlineEmbed { choice, bare_height, stops }
    }

    /// Returns the height of the whole embed.
    pub fn height(&self) -> i32 {
        if self.choice.has_captions { self.bare_height + INLINE_CAPTION_ON_PHONE } else { self.bare_height }
    }
}

/// Returns the least height from the `usual` one on at which the servers on a phone have their roles beside them. In
/// low rows, an entry has its term beside its content, and so takes the width of these words.
fn height_with_roles(walk: &Walk, picture: &StopPicture<'_>, usual: i32) -> Option<i32> {
    let moment = walk.moment();
    (usual..=usual + MAX_HEIGHT_FOR_ROLES).step_by(HEIGHT_STEP).find(|height| {
        let mut view = picture.view(&moment, Surface::Embed, (PHONE_WIDTH, f64::from(height - INLINE_CONTROLS)));
        view.is_phone = true;
        Seating::of(&moment, &view).has_role_words()
    })
}

fn height_on_phone(walk: &Walk, arrangement: Arrangement, translate: fn(Text) -> String) -> i32 {
    let moment = walk.moment();
    let stop = walk.stop_picture(arrangement, translate);
    Seating::of(&moment, &stop.view(&moment, Surface::Embed, (PHONE_WIDTH, TOO_LOW))).height as i32
}

#[cfg(test)]
mod tests {
    use raft_library::scenarios::find;
    use raft_sim_scenario::parse;

    use super::*;

    fn embed(text: &str) -> InlineEmbed {
        let story = Arc::new(parse(text).expect("a scenario").scenario);
        InlineEmbed::of(
            &story,
            InlineChoice { has_logs: true, has_captions: false, is_diagram: false },
            100_000,
            String::from,
        )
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

//! A story as an inline embed: the height that suits it, and the picture that stands in its place until it has loaded.

use alloc::string::String;
use alloc::sync::Arc;

use raft_sim_picture::Arrangement;
use raft_sim_picture::description::in_words;
use raft_sim_picture::extent::Extent;
use raft_sim_picture::stop::{StopPicture, Surface};
use raft_sim_picture::svg::{INLINE_CONTROLS, poster, seating_on_phone};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::excerpt::title_of;
use super::stop_caption;
use crate::storyboard::Walk;

/// A height in which no rows fit, so that a picture grows to the least that it needs.
const TOO_LOW: i32 = 130;

/// The further height that gives tight rows their terms and their legend.
const SPARE_HEIGHT: i32 = 80;

const MIN_ROWS_HEIGHT: i32 = 300;

/// In a lower ring, the messages cover the words of the servers on a phone.
const MIN_RING_HEIGHT: i32 = 360;

/// The height that still leaves some paragraphs in view. A cluster of the usual size shrinks to stay within it.
const USUAL_MAX_HEIGHT: i32 = 400;
const USUAL_SERVERS: usize = 5;
const HEIGHT_PER_FURTHER_SERVER: i32 = 36;

/// The most further height that an embed takes to keep the roles of its servers on a phone.
const MAX_HEIGHT_FOR_ROLES: i32 = 120;
const HEIGHT_STEP: usize = 20;

/// A story that has been played to its end, with the room that its stops need.
#[derive(Clone, Debug)]
pub struct InlineStory {
    end: Walk,
    arrangement: Arrangement,
    extent: Extent,
    final_index: u64,
    /// The least height of the picture on a phone.
    tight_height: i32,
    translate: fn(Text) -> String,
}

impl InlineStory {
    /// Simulates at most `max_events` of a story, and measures its stops. Without an `arrangement`, it has that of an
    /// embed without the option `view`.
    pub fn of(
        story: &Arc<Scenario>,
        arrangement: Option<Arrangement>,
        max_events: usize,
        translate: fn(Text) -> String,
    ) -> InlineStory {
        let arrangement = arrangement.unwrap_or_else(|| Surface::Embed.arrangement(story, false));
        let end = Walk::new(story).with_max_events(max_events as u64);
        let mut inline =
            InlineStory { end, arrangement, extent: Extent::default(), final_index: 0, tight_height: 0, translate };

        while let Some(step) = inline.end.next() {
            if step.stop.is_some() {
                inline.measure_position();
            }
        }
        inline.measure_position();
        inline.extent.finish(inline.end.world());
        inline
    }

    fn measure_position(&mut self) {
        self.end.reserve_room(&mut self.extent);
        let stop = self.end.stop_picture(self.arrangement, self.translate);
        self.final_index = self.final_index.max(stop.final_index);

        let moment = self.end.moment();
        let seating = seating_on_phone(&moment, &stop, TOO_LOW);
        self.tight_height = self.tight_height.max(seating.height as i32);
    }

    /// Returns the end of the story.
    pub fn end(&self) -> &Walk {
        &self.end
    }

    /// Returns the number of servers beyond those of a usual cluster.
    pub fn further_servers(&self) -> i32 {
        self.end.world().servers().len().saturating_sub(USUAL_SERVERS) as i32
    }

    /// Returns the height of the picture and the controls.
    pub fn height(&self) -> i32 {
        let max_height = USUAL_MAX_HEIGHT + self.further_servers() * HEIGHT_PER_FURTHER_SERVER;
        let min_height = if self.arrangement == Arrangement::Ring { MIN_RING_HEIGHT } else { MIN_ROWS_HEIGHT };
        let usual = (self.tight_height + SPARE_HEIGHT + INLINE_CONTROLS).clamp(min_height, max_height);

        // In low rows, an entry has its term beside its content, and so takes the width of the words for the roles.
        let moment = self.end.moment();
        let stop = self.stop_picture(&self.end);
        let mut heights = (usual..=usual + MAX_HEIGHT_FOR_ROLES).step_by(HEIGHT_STEP);
        let has_roles = |height: &i32| seating_on_phone(&moment, &stop, *height).has_role_words();
        heights.find(has_roles).unwrap_or(usual)
    }

    fn stop_picture<'w>(&self, position: &'w Walk) -> StopPicture<'w> {
        let stop = position.stop_picture(self.arrangement, self.translate);
        StopPicture { extent: self.extent, final_index: self.final_index, has_open_question: false, ..stop }
    }

    /// Returns an SVG of a position that fills the width of its column, and follows the reader's theme.
    /// `keeps_questions` is true for a lesson, whose picture must not answer them.
    pub fn poster(&self, position: &Walk, keeps_questions: bool) -> String {
        let has_open_question = keeps_questions && position.withholds_answer();
        let mut moment = position.moment();
        if has_open_question {
            moment.hide_verdicts();
        }
        moment.clients.retain(|client| self.end.world().client(client.id).is_some_and(|it| it.last_call().is_some()));
        let stop = StopPicture { has_open_question, ..self.stop_picture(position) };
        let say = |text: Text| (self.translate)(position.story().labels.named(text));
        let caption = position.present_stop().map(stop_caption).map(|text| (self.translate)(text)).unwrap_or_default();

        let title = (self.translate)(String::from(title_of(position.story())).into());
        let description = [caption, say(Text::sentences(in_words(&moment)))].join(" ");
        poster(&moment, &stop, self.height(), &title, &description)
    }
}

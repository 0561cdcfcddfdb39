//! The picture in the preview of an embed.

use std::sync::Arc;

use raft_sim_engine::world::World;
use raft_sim_explain::export::{Excerpt, Until};
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::stop::{StopPicture, Surface};
use raft_sim_picture::svg::INLINE_CONTROLS;
use raft_sim_picture::{Arrangement, Moment, Picture, Seating};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::inline_embed::InlineEmbed;
use crate::state::playback::Reader;

/// The height that an embed has for its picture. More rows make it grow.
const HEIGHT: f64 = 350.0;

/// The position at which an embed opens.
pub struct Preview {
    excerpt: Excerpt,
    arrangement: Arrangement,
    /// The height of an inline embed's picture; `None` for an embed with a box.
    inline_height: Option<f64>,
    /// The story, if it waits behind a cover.
    covered: Option<Reader>,
    /// True if the embed has the calm picture of the sandbox.
    pub is_sandbox: bool,
}

impl Preview {
    /// Plays a run up to that position. Returns `None` if this takes more than `max_events`.
    pub fn of(story: &Arc<Scenario>, until: Until, has_logs: bool, max_events: usize) -> Option<Preview> {
        let arrangement = if has_logs { Arrangement::Rows } else { Arrangement::Ring };
        let excerpt = Excerpt::of_story(story, None, until, max_events)?;
        Some(Preview { excerpt, arrangement, inline_height: None, covered: None, is_sandbox: false })
    }

    /// Makes it the preview of a whole story, which opens on its cover if it has one.
    pub fn add_cover(&mut self, story: &Arc<Scenario>) {
        let reader = Reader::with_cover(story);
        self.covered = reader.cover().is_some().then_some(reader);
    }

    /// Makes it the preview of an inline embed, which has its own height and no open question.
    pub fn make_inline(&mut self, inline: &InlineEmbed) {
        self.inline_height = Some(f64::from(inline.bare_height - INLINE_CONTROLS));
    }

    /// Returns the position.
    pub fn position(&self) -> &Walk {
        self.excerpt.end()
    }

    /// Returns the position of the cover, if it has one.
    pub fn cover_position(&self) -> Option<&Walk> {
        Some(self.covered.as_ref()?.cover()?.walk)
    }

    /// Returns its world.
    pub fn world(&self) -> &World {
        self.excerpt.world()
    }

    /// Draws the position, without the verdicts that would answer an open question.
    pub fn picture(&self, width: f64, translate: fn(Text) -> String) -> Picture {
        if let Some(reader) = &self.covered {
            return self.draw(&reader.moment(), &reader.picture(self.arrangement, translate), width);
        }

        let position = self.excerpt.end();
        let mut stop = position.stop_picture(self.arrangement, translate);
        stop.has_open_question &= self.inline_height.is_none();

        let mut moment = position.moment();
        if stop.has_open_question {
            moment.hide_verdicts();
        }
        if self.is_sandbox {
            moment.hide_settled_voters(position.world());
        }
        self.draw(&moment, &stop, width)
    }

    fn draw(&self, moment: &Moment<'_>, stop: &StopPicture<'_>, width: f64) -> Picture {
        let mut view = stop.view(moment, Surface::Embed, (width, self.inline_height.unwrap_or(HEIGHT)));
        view.is_sandbox = self.is_sandbox;
        view.is_calm = self.is_sandbox;
        view.height = Seating::of(moment, &view).height;
        raft_sim_picture::picture(moment, &view)
    }
}

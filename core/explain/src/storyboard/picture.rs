//! The picture of a position in a story, and the warnings beside it on slides and in reports.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_picture::extent::Extent;
use raft_sim_picture::mentions::Mention;
use raft_sim_picture::slide::{SlidePicture, SlideStyle};
use raft_sim_picture::stop::StopPicture;
use raft_sim_picture::{Arrangement, named};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use super::{StopText, Walk};

impl Walk {
    /// Returns the choices for the picture of this position alone. Its question counts as open.
    pub fn stop_picture(&self, arrangement: Arrangement, translate: fn(Text) -> String) -> StopPicture<'_> {
        let stop = self.present_stop.map(|index| &self.stops()[index]);
        let mut extent = Extent::default();
        if stop.is_some() {
            self.reserve_room(&mut extent);
        }

        StopPicture {
            arrangement,
            labels: &self.story().labels,
            is_drawn: self.story().is_drawn(),
            has_open_question: stop.is_some_and(|stop| stop.question.is_some()),
            mentions: stop.map(|stop| self.subject(stop, translate)).unwrap_or_default(),
            named: self.named_entries(),
            extent,
            final_index: self.world().servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0),
            translate,
        }
    }

    /// Returns true if the last stop up to here is a question. A picture that ends here leaves that to the reader, and
    /// must lack its link, because the story has the answer.
    pub fn withholds_answer(&self) -> bool {
        self.stops()[..self.stops_reached()].last().is_some_and(|stop| stop.question.is_some())
    }

    /// Adds the room that the picture of this position needs to that of its story.
    pub fn reserve_room(&self, extent: &mut Extent) {
        extent.include(self.story(), self.world());
        extent.include_stop(&self.moment(), &self.named_entries());
    }

    /// Returns the entries that the texts of the present stop name. They come from the author's words, so that a story
    /// has the same columns in each language.
    pub fn named_entries(&self) -> Vec<Mention> {
        let Some(index) = self.present_stop else { return Vec::new() };
        let stop = &self.stops()[index];
        named::entries_in(&stop.caption(), stop.question.as_ref())
    }

    /// Returns the things that the question and the caption of the present stop name. They keep their colour while the
    /// rest of the picture turns pale; with an empty list, nothing does.
    pub fn subject(&self, stop: &StopText, translate: fn(Text) -> String) -> Vec<Mention> {
        // The card of a followed message compares whole logs, whichever entries the caption names.
        if self.followed_message().is_some() {
            return Vec::new();
        }

        let mentions_in = |text: Text| self.highlight(&translate(self.story().labels.named(text)));
        match &stop.question {
            // A question keeps its subject even after a violation.
            Some(quiz) => [mentions_in(quiz.question.clone().into()), mentions_in(stop.caption())].concat(),
            None if self.world().checker().violations().is_empty() => mentions_in(stop.caption()),
            // The servers of a violation must not turn pale.
            None => Vec::new(),
        }
    }

    /// Returns the style with the story's names and look, and with the present card.
    pub fn style(&self) -> SlideStyle {
        SlideStyle {
            labels: Labels::clone(&self.story().labels),
            is_whiteboard: self.story().is_drawn(),
            card: self.card().cloned(),
            ..SlideStyle::default()
        }
    }

    /// Draws the present moment beside a caption. A question hides the facts that would answer it.
    pub fn picture(
        &self,
        caption: &str,
        is_asked: bool,
        translate: fn(Text) -> String,
        style: &SlideStyle,
    ) -> SlidePicture {
        SlidePicture::styled(self.moment(), caption, is_asked, translate, style)
    }

    /// Returns each difference from correct Raft: what the servers do, and for a bug the correct rule.
    pub fn broken_rules(&self) -> Vec<(Text, Text)> {
        let mut rules = Vec::new();
        for row in self.world().bugs().iter().map(|bug| bug.row()) {
            let bug = text!("Bug: {instead}", instead = row.instead);
            rules.push((bug, text!("Correct rule: {rule}", rule = row.rule)));
        }
        for rule in self.world().edited_rules() {
            rules.push((text!("Changed rule: {rule}.", rule = Text::verbatim(rule)), Text::default()));
        }
        rules
    }
}

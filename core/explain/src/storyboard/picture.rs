//! A position of a story on paper: its picture, and the warnings beside it. Slides and reports share both.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_picture::slide::{SlidePicture, SlideStyle};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use super::Walk;

impl Walk {
    /// Returns the style with the story's names and look, and with the present card.
    pub fn style(&self) -> SlideStyle {
        let mut style = SlideStyle::default();
        style.labels = Labels::clone(&self.story().labels);
        style.is_whiteboard = self.story().is_drawn();
        style.card = self.card().cloned();
        style
    }

    /// Draws the present moment beside a caption. A question hides the facts that would answer it.
    pub fn picture(
        &self,
        said: &str,
        is_asked: bool,
        translate: fn(Text) -> String,
        style: &SlideStyle,
    ) -> SlidePicture {
        SlidePicture::styled(self.moment(), said, is_asked, translate, style)
    }

    /// Returns each difference from correct Raft: what the servers do, and for a bug the correct rule.
    pub fn broken_rules(&self) -> Vec<(Text, Text)> {
        let bugs = self.world().bugs().iter().map(|bug| {
            let row = bug.row();
            (text!("Bug: {instead}", instead = row.instead), text!("Correct rule: {rule}", rule = row.rule))
        });
        let edited = self.world().edited_rules().iter();
        bugs.chain(edited.map(|rule| (text!("Changed rule: {rule}.", rule = Text::verbatim(rule)), Text::default())))
            .collect()
    }
}

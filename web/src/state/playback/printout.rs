//! A story on paper, where nobody can press *Next*: one stop (a captioned moment) as a picture, and the captions.

use std::sync::Arc;

use raft_library::cover::stops_until_question;
use raft_library::recognition::name_by_title;
use raft_library::stories::Story;
use raft_sim_explain::storyboard::StopText;
use raft_sim_picture::card::MessageFacts;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Moment, View};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::reader::Reader;

/// The printed parts of a story. They end at its first question, because the rest could give the answer away.
pub struct Printout {
    /// The story at the pictured stop.
    reader: Reader,
    /// The number of printed stops.
    stop_count: usize,
}

impl Printout {
    /// Simulates a story, and pictures its key stop in the library, or else its last. Returns `None` if the run reaches
    /// no stop, or takes too long.
    pub fn of(story: &Arc<Scenario>, has_time: &mut dyn FnMut() -> bool) -> Option<Printout> {
        // The snippets of Share have the text of a library story, and not its name.
        let key_stop = name_by_title(story).and_then(Story::find).map(|story| story.key_stop);
        Printout::with_key_stop(story, key_stop, has_time)
    }

    fn with_key_stop(
        story: &Arc<Scenario>,
        key_stop: Option<usize>,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Option<Printout> {
        let mut reader = Reader::new(story, 0);
        reader.prepare(has_time);
        let (_, reached_stops) = reader.ending()?;

        let stop_count = stops_until_question(&reader.walk().stops()[..reached_stops]);
        reader.jump_to(key_stop.unwrap_or(stop_count).min(stop_count));
        (stop_count > 0).then_some(Printout { reader, stop_count })
    }

    /// Returns the story at the pictured stop.
    pub fn reader(&self) -> &Reader {
        &self.reader
    }

    /// Returns the printed stops.
    pub fn stops(&self) -> &[StopText] {
        &self.reader.walk().stops()[..self.stop_count]
    }

    /// Returns the number of the pictured stop, from 1.
    pub fn pictured_stop(&self) -> usize {
        self.reader.position()
    }

    /// Returns the card of the message that a stop, from 1, follows. A question has none, as in the viewer.
    pub fn followed_card(&self, stop: usize) -> Option<&MessageFacts> {
        let position = self.reader.positions().nth(stop)?;
        let has_question = self.stops().get(stop.checked_sub(1)?)?.question.is_some();
        if position.followed_message().is_some() && !has_question { position.card() } else { None }
    }

    /// Passes the content and the view of the picture to the function that draws them.
    pub fn draw<T>(
        &self,
        arrangement: Arrangement,
        size: (f64, f64),
        translate: fn(Text) -> String,
        draw: impl FnOnce(&Moment<'_>, View<'_>) -> T,
    ) -> T {
        let mut moment = self.reader.moment();
        if self.reader.has_open_question() {
            moment.hide_verdicts();
        }

        let stop = self.reader.picture(arrangement, translate);
        draw(&moment, stop.view(&moment, Surface::Embed, size))
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    /// Checks the pictured stop and the number of printed stops.
    #[track_caller]
    fn check(steps: &[&str], key_stop: Option<usize>, expected: Option<(usize, usize)>) {
        let text = format!("raft 1\nservers 3\n{}\n", steps.join("\n"));
        let story = Arc::new(parse(&text).expect("a scenario").scenario);
        let printout = Printout::with_key_stop(&story, key_stop, &mut || true);
        assert_eq!(printout.map(|it| (it.pictured_stop(), it.stops().len())), expected);
    }

    #[test]
    fn a_printout_pictures_the_key_stop_or_the_last_and_ends_at_the_first_question() {
        let [one, two, three] = ["at 1s stop One.", "at 2s stop Two.", "at 3s stop Three."];
        let question = "at 2s ask \"Is S1 the leader?\" Yes (No)";
        let unreached = "when S1 term = 99 within 1s\n  stop Never.";
        check(&[one, two, three], None, Some((3, 3)));
        check(&[one, two, three], Some(2), Some((2, 3)));
        check(&[one, question, three], None, Some((2, 2)));
        check(&[one, question, three], Some(3), Some((2, 2)));
        check(&[one, question, three], Some(1), Some((1, 2)));
        check(&[one, unreached], None, Some((1, 1)));
        check(&[unreached], None, None);
    }
}

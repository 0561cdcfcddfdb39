//! A story on paper, where nobody can press *Next*: one stop (a captioned moment) as a picture, and the captions.

use raft_sim_explain::storyboard::StopText;
use raft_sim_picture::Moment;
use raft_sim_scenario::labels::Labelled;

use super::reader::Reader;

/// The printed parts of a story. They end at its first question, because the rest could give the answer away.
pub struct Printout {
    /// The story at the pictured stop.
    reader: Reader,
    /// The number of printed stops.
    length: usize,
}

impl Printout {
    /// Simulates a story, and pictures its key stop (from 1) or else its last. Returns `None` if the run reaches no
    /// stop, or takes too long.
    pub fn of(story: &Labelled, key_stop: Option<usize>, has_time: &mut dyn FnMut() -> bool) -> Option<Printout> {
        let mut reader = Reader::new(story, 0);
        reader.prepare(has_time);
        let (_, reached) = reader.ending()?;
        let first_question = reader.walk().stops()[..reached].iter().position(|stop| stop.question.is_some());
        let length = first_question.map_or(reached, |index| index + 1);
        reader.jump_to(key_stop.unwrap_or(length).min(length));
        (length > 0).then_some(Printout { reader, length })
    }

    /// Returns the story at the pictured stop.
    pub fn reader(&self) -> &Reader {
        &self.reader
    }

    /// Returns the printed stops.
    pub fn stops(&self) -> &[StopText] {
        &self.reader.walk().stops()[..self.length]
    }

    /// Returns the number of the pictured stop, from 1.
    pub fn pictured_stop(&self) -> usize {
        self.reader.position()
    }

    /// Returns the content of the picture.
    pub fn moment(&self) -> Moment<'_> {
        let mut moment = self.reader.moment();
        if self.reader.has_open_question() {
            moment.hide_verdicts();
        }
        moment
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
        let story = Labelled::plain(parse(&text).expect("a scenario").scenario);
        let printout = Printout::of(&story, key_stop, &mut || true);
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

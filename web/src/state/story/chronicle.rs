//! The whole story behind a diagram that is in the place of its picture.

use std::cell::RefCell;
use std::rc::Rc;

use raft_sim_explain::export::Chronicle;
use raft_sim_picture::roles::{ExtraBoxes, Transitions};

use crate::signal::*;
use crate::state::page::Page;
use crate::state::playback::{Playback, is_story};

/// The chronicle of one version of the run, if it has one.
#[derive(Default)]
struct Cache(RefCell<Option<(u64, Option<Rc<Chronicle>>)>>);

impl Page {
    /// Returns the chronicle of the open story, and the number of its past moves. Returns `None` for any other run, for
    /// a very long story, and after a story's end.
    pub(crate) fn chronicle(self, playback: &Playback) -> Option<(Rc<Chronicle>, usize)> {
        untrack(|| self.story_diagram())?;

        let mut cache = self.state::<Cache>().0.borrow_mut();
        cache.take_if(|(version, _)| *version != playback.version());
        let (_, chronicle) = cache.get_or_insert_with(|| {
            let run = playback.scenario().clone();
            (playback.version(), if is_story(&run) { Chronicle::of(&run).map(Rc::new) } else { None })
        });

        let chronicle = chronicle.clone()?;
        let moves = match playback.reader() {
            Some(reader) => chronicle.moves_at(reader.cover().map_or(reader.walk(), |cover| cover.walk)),
            None => match playback.stop_inside_step() {
                Some((number, _)) => chronicle.moves_until_stop(number - 1),
                None => chronicle.moves_in(playback.world())?,
            },
        };
        Some((chronicle, moves))
    }
}

/// Returns the changes of role in the first moves of a story, and the boxes that the whole story needs.
pub fn transitions_in(chronicle: &Chronicle, moves: usize) -> (Transitions, ExtraBoxes) {
    let mut transitions = Transitions::starting_in(chronicle.first_world());
    for record in chronicle.records_of(moves) {
        transitions.read(record);
    }
    (transitions, ExtraBoxes::for_records(&mut chronicle.records.iter()))
}

//! The captions on the way from one stop to the next.

use alloc::vec::Vec;

use raft_core::Note;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{brief, headline};
use raft_sim_picture::moment::RaftPart;
use raft_sim_scenario::text::Text;

use super::LessonRun;

impl LessonRun {
    /// Returns the captions of some events of this run, in their order. Of equal captions, only the last one is kept.
    pub fn captions(&self, records: &[Record]) -> Vec<Text> {
        // Heartbeats get a caption only in lessons that do not yet show the counts of votes and copies.
        let is_news =
            |record: &&Record| !(matches!(record.what, What::Heartbeats(_)) && self.parts().has(RaftPart::Counts));

        let mut captions: Vec<Text> = Vec::new();
        for caption in records.iter().filter(is_news).filter_map(|record| self.caption(record)) {
            captions.retain(|earlier| *earlier != caption);
            captions.push(caption);
        }
        captions
    }

    fn caption(&self, record: &Record) -> Option<Text> {
        let protocol = self.scenario().protocol;
        match self.parts().has(RaftPart::Names) && is_beyond_basics(&record.what) {
            true => Some(headline(record, protocol)),
            false => brief(record, self.parts(), protocol),
        }
    }
}

/// Returns true for any request, and for the steps of ReadIndex, snapshots, membership changes and PreVote.
fn is_beyond_basics(what: &What) -> bool {
    let What::Decided(_, note) = what else { return matches!(what, What::Asks { .. }) };
    matches!(
        note,
        Note::HoldsRead { .. }
            | Note::ReadTooEarly { .. }
            | Note::ForwardsRead { .. }
            | Note::TakesSnapshot { .. }
            | Note::SendsSnapshot { .. }
            | Note::InstallsSnapshot { .. }
            | Note::ChangesMembers { .. }
            | Note::AsksFirst { .. }
            | Note::WouldVote { .. }
            | Note::WouldNotVote { .. }
            | Note::IgnoresCandidate { .. }
    )
}

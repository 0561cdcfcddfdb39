//! The captions on the way from one stop to the next.

use alloc::vec::Vec;

use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::brief;
use raft_sim_picture::moment::RaftPart;
use raft_sim_scenario::text::Text;

use super::LessonRun;

impl LessonRun {
    /// Returns the captions of some events of this run, in their order. A repeated caption stands only at its end.
    pub fn captions(&self, records: &[Record]) -> Vec<Text> {
        // Heartbeats are news only until the course goes on to count votes and copies.
        let is_news =
            |record: &&Record| !(matches!(record.what, What::Heartbeats(_)) && self.parts.has(RaftPart::Counts));
        let mut captions: Vec<Text> = Vec::new();
        for caption in
            records.iter().filter(is_news).filter_map(|record| brief(record, self.parts, self.scenario().protocol))
        {
            captions.retain(|earlier| *earlier != caption);
            captions.push(caption);
        }
        captions
    }
}

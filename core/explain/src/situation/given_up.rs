//! The remarks about a transfer or a request that has just been given up. Without them, a click seems to do nothing.

use raft_core::{Note, Time};
use raft_sim_engine::world::client::{MOST_ATTEMPTS, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::Cluster;
use crate::narration::duration;

/// The simulated time for which a cancelled transfer is mentioned: enough to read it even at real-time speed.
const READING_TIME: Time = Time::seconds(5);

impl Cluster<'_> {
    /// Says why a leader has cancelled its transfer (thesis §3.10). `recent` has the latest record first.
    pub(super) fn cancelled_transfer(&self, leader: &Server, recent: &[&Record]) -> Option<Text> {
        for record in recent.iter().take_while(|record| record.at + READING_TIME > self.world.now()) {
            match record.what {
                What::Decided(id, Note::GivesUpTransfer { to }) if id == leader.id => {
                    return Some(text!(
                        "{leader} has cancelled the transfer: {server} did not take over within the election timeout of {time}.",
                        leader = id,
                        server = to,
                        time = Text::verbatim(duration(self.world.settings().election_timeout(id).start))
                    ));
                }
                What::Decided(_, Note::HandsOver { .. } | Note::Leads { .. }) | What::Changed(_) => return None,
                _ => {}
            }
        }
        None
    }

    /// Names a client whose attempts have run out since the cluster lost its leader.
    pub(super) fn exhausted_client(&self) -> Option<Text> {
        if self.world.leader().is_some() {
            return None;
        }

        let now = self.world.now();
        let (leaderless_since, _) = self.world.metrics().spans(now).last().filter(|(_, end)| *end == now)?;
        let (client, call) = self.calls().find(|(_, call)| match call.result {
            Some((ended, Verdict::Failed | Verdict::Unknown)) => {
                call.tries >= MOST_ATTEMPTS && ended > leaderless_since
            }
            _ => false,
        })?;

        Some(text!(
            "{client} has given up after {count} attempts, before a leader was elected.",
            client,
            count = call.tries
        ))
    }
}

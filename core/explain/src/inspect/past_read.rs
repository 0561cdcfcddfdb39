//! The wait of a past attempt of a read without a log entry (thesis §6.4). `client.rs` describes that of a read that is
//! still open.

use raft_core::{Index, Note, ServerId};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::attempts::PastAttempt;

impl Inspector<'_> {
    /// Returns a clause if a read needed more than its usual round trips, or one of them did not end in time.
    pub(super) fn wait_of_read(&self, attempt: &PastAttempt) -> Option<Text> {
        let server = attempt.server;
        let (start, reaction) = self.reaction(attempt)?;
        let next = |from, is_match: &dyn Fn(&What) -> bool| {
            self.next_record(from, is_match).filter(|found| *found < attempt.window.end)
        };
        let ends_wait = |what: &What| matches!(what, What::Decided(id, Note::AnswersRead { .. } | Note::FailsRead { .. }) if *id == server);

        let leader = match *reaction {
            Note::ReadTooEarly { .. } => return Some(had_to_commit(server)),
            Note::HoldsRead { .. } if next(start, &ends_wait).is_none() => {
                return Some(text!("no majority confirmed {server} as the leader in time", server));
            }
            Note::ForwardsRead { leader } => leader,
            _ => return None,
        };

        let request = next(start, &|what| is_arrival(what, MessageKind::ReadIndex, server, leader));
        let reply =
            request.and_then(|at| next(at, &|what| is_arrival(what, MessageKind::ReadIndexReply, leader, server)));
        let decisions = &self.records[request.unwrap_or(attempt.window.end)..reply.unwrap_or(attempt.window.end)];
        let decision = decisions.iter().find_map(|record| match &record.what {
            What::Decided(id, note @ (Note::ReadTooEarly { .. } | Note::AnswersRead { .. })) if *id == leader => {
                Some(note)
            }
            _ => None,
        });

        match (decision, reply) {
            (Some(Note::ReadTooEarly { .. }), _) => Some(had_to_commit(leader)),
            (Some(&Note::AnswersRead { index, .. }), Some(reply)) if self.had_not_applied(server, index, reply) => {
                Some(text!("{server} first had to apply the log up to the read index {index}", server, index))
            }
            (_, None) if next(start, &ends_wait).is_none() => {
                Some(text!("{server} got no read index from {leader} in time", server, leader))
            }
            _ => None,
        }
    }

    /// Returns true if a server is known to have lacked an index in its state machine at the record `at`.
    fn had_not_applied(&self, server: ServerId, index: Index, at: usize) -> bool {
        let next_sign = self.records[at..].iter().find_map(|record| match record.what {
            What::Applied { server: id, first, .. } if id == server => Some(first <= index),
            What::Crashed(id, _) if id == server => Some(false),
            _ => None,
        });
        next_sign.unwrap_or_else(|| self.world.server(server).is_some_and(|host| host.applied() < index))
    }
}

fn is_arrival(what: &What, kind: MessageKind, from: ServerId, to: ServerId) -> bool {
    matches!(what, What::Arrived(trip) if (trip.kind, trip.from, trip.to) == (kind, Place::Server(from), Place::Server(to)))
}

fn had_to_commit(leader: ServerId) -> Text {
    text!("{leader} first had to commit an entry of its own term", leader)
}

//! The slow disk, slow link or lost message for which a commit has waited.
//!
//! A commit waits for one path only: that of the copy which completes the majority. A part of that path is *slow* if it
//! takes at least the time between two heartbeats.

use core::ops::Range;

use raft_core::{Note, Position, ServerId, Time};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::{Loss, Place};
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::obstacle::Obstacle;
use crate::narration::duration;

/// A part of the path to a commit.
#[derive(Clone, Copy)]
enum Stage {
    Disk(ServerId),
    Link {
        from: ServerId,
        to: ServerId,
    },
    /// The time until a lost message to or from this follower is repeated.
    Loss(ServerId),
}

/// An entry that the leader which created it has also committed. The numbers are indexes into the records.
#[derive(Clone, Copy)]
struct CommitPath {
    entry: Position,
    leader: ServerId,
    creation: usize,
    commit: usize,
}

impl Inspector<'_> {
    /// Names the slowest part of the path to an entry's commit, as a clause; `None` if no part was slow.
    pub(super) fn slow_commit(&self, entry: Position) -> Option<Text> {
        let path = self.commit_path(entry)?;
        let CommitPath { leader, creation, commit, .. } = path;

        let (time, stage) = match self.trigger(commit) {
            Some(reply) => self.slowest_stage(path, reply)?,
            // No message has caused the commit, so the leader's own copy has completed the majority.
            None => self.disk_wait(path, leader, self.records[creation].at..self.records[commit].at),
        };
        if time < self.world.settings().heartbeat(leader) {
            return None;
        }

        let time = Text::verbatim(duration(time));
        Some(match stage {
            Stage::Loss(follower) => Obstacle::Lost.past_clause(leader, &[follower]),
            Stage::Disk(server) => text!("the commit waited {time} for the disk of {server}", time, server),
            Stage::Link { from, to } => {
                text!(
                    "the commit waited {time} for a message from {sender} to {server}",
                    time,
                    sender = from,
                    server = to
                )
            }
        })
    }

    fn commit_path(&self, entry: Position) -> Option<CommitPath> {
        if self.committed_at(entry.index) != Some(entry) {
            return None;
        }

        let creation = self.creation_of(entry)?;
        let commit = self.commit_of(entry)?;
        let leader = self.records[creation].what.subject()?.server()?;
        let committer = self.records[commit].what.subject()?.server()?;
        (committer == leader).then_some(CommitPath { entry, leader, creation, commit })
    }

    /// Returns the longest stage, with its time, on the way through the follower whose reply has caused the commit.
    fn slowest_stage(&self, path: CommitPath, reply: &Trip) -> Option<(Time, Stage)> {
        let CommitPath { entry, leader, creation, commit } = path;
        let follower = reply.from.server()?;
        let copy = (creation..commit).find(|record_index| {
            matches!(self.records[*record_index].what, What::Decided(id, Note::Stores { first, last })
                if id == follower && (first..=last).contains(&entry.index))
        })?;
        let request = self.trigger(copy)?;

        let appended = self.records[creation].at;
        let stored = self.records[copy].at;
        let committed = self.records[commit].at;
        let request_arrived = self.arrival_of(request, stored);
        let reply_arrived = self.arrival_of(reply, committed);

        let loss_wait = |window: Range<usize>, from: ServerId, to: ServerId, time: Time| {
            (if self.has_loss_on_link(window, from, to) { time } else { Time::ZERO }, Stage::Loss(follower))
        };

        // Of equally long stages, the later one is named.
        let stages = [
            loss_wait(creation..copy, leader, follower, request.sent.since(appended)),
            loss_wait(copy..commit, follower, leader, reply.sent.since(stored)),
            self.disk_wait(path, leader, appended..request.sent),
            (request_arrived.since(request.sent), Stage::Link { from: leader, to: follower }),
            self.disk_wait(path, follower, request_arrived..reply.sent),
            (reply_arrived.since(reply.sent), Stage::Link { from: follower, to: leader }),
            (committed.since(reply_arrived), Stage::Disk(leader)),
        ];
        stages.into_iter().max_by_key(|(time, _)| *time)
    }

    /// Returns the stage of a server's disk. A wait counts for it only if a write ended at the end of that wait.
    fn disk_wait(&self, path: CommitPath, server: ServerId, wait: Range<Time>) -> (Time, Stage) {
        let records = self.records[path.creation..path.commit].iter();
        let has_waited = records.rev().any(|record| record.at == wait.end && record.what == What::Synced(server));
        let time = if has_waited { wait.end.since(wait.start) } else { Time::ZERO };
        (time, Stage::Disk(server))
    }

    /// Returns the time at which a message has left its link. During a blocking write, it is handled only later.
    fn arrival_of(&self, message: &Trip, handled: Time) -> Time {
        let is_waiting = |what: &What| matches!(what, What::WaitsForDisk(trip) if trip.id == message.id);
        self.last_record(&is_waiting).map_or(handled, |waiting| self.records[waiting].at)
    }

    fn has_loss_on_link(&self, window: Range<usize>, from: ServerId, to: ServerId) -> bool {
        let link = (Place::Server(from), Place::Server(to));
        self.records[window].iter().any(|record| {
            matches!(record.what, What::Lost(trip, Loss::Chance | Loss::Dropped) if (trip.from, trip.to) == link)
        })
    }

    /// Returns true if a slow disk write blocked a server at a time.
    pub(super) fn is_blocked_for_long(&self, server: ServerId, at: Time) -> bool {
        self.records.iter().any(|record| {
            matches!(record.what, What::Blocks(id, length) if id == server && (record.at..record.at + length).contains(&at))
        })
    }
}

//! Snapshots (§7): a snapshot of the state machine replaces the start of the log. A leader sends it in chunks to a
//! follower that needs removed entries.
//!
//! The leader sends one chunk (`piece` in the messages) at a time. The follower replies with the number of bytes that
//! it has, and acknowledges the last chunk like an AppendEntries. A *slot* is an index into the leader's list of
//! followers.
//!
//! The *base* of a log is the last position that was removed from it. `rules` answers as the paper does, unless the
//! host has replaced a rule to show a bug (a *broken rule*).

use alloc::sync::Arc;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::ops::{Deref, RangeInclusive};

use crate::ids::{Index, Position, ServerId, Term};
use crate::membership::Membership;
use crate::message::{Message, NO_ROUND};
use crate::node::{Node, Role};
use crate::note::Note;
use crate::progress::{MAX_SHORT_MESSAGE_BYTES, Progress, State};
use crate::read::LeaderReads;
use crate::rules::RuleSet;
use crate::step::{Effect, Sink};

/// The state of a state machine at one point of the log, with everything that Raft needs of the entries that it
/// replaces (§7).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The last entry that it includes.
    #[cfg_attr(feature = "serde", serde(deserialize_with = "crate::serialization::position"))]
    pub last: Position,
    /// The configuration at that entry. It is empty if that is the cluster's first one, and the server joined later.
    pub membership: Arc<Membership>,
    /// The image of the state machine, as the host made it.
    pub image: Image,
}

/// Shared bytes, or a part of them.
#[derive(Clone, Default)]
pub struct Image {
    all: Arc<[u8]>,
    from: usize,
    to: usize,
}

impl Image {
    /// Returns a part of at most `max_len` bytes from an offset on.
    pub fn piece(&self, offset: usize, max_len: usize) -> Image {
        let from = self.from + offset.min(self.len());
        Image { all: self.all.clone(), from, to: self.to.min(from.saturating_add(max_len)) }
    }
}

impl Deref for Image {
    type Target = [u8];
    fn deref(&self) -> &[u8] {
        &self.all[self.from..self.to]
    }
}

impl From<&[u8]> for Image {
    fn from(bytes: &[u8]) -> Image {
        Image { all: bytes.into(), from: 0, to: bytes.len() }
    }
}

impl PartialEq for Image {
    fn eq(&self, other: &Image) -> bool {
        self[..] == other[..]
    }
}

impl Eq for Image {}

impl Hash for Image {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self[..].hash(state);
    }
}

impl fmt::Debug for Image {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes", self.len())
    }
}

/// A snapshot whose first chunks have arrived.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct PartialSnapshot {
    /// The term of its sender. Equal states need not have equal images, so another leader starts a new transfer.
    term: Term,
    last: Position,
    bytes: alloc::vec::Vec<u8>,
}

/// Snapshots of the server's own state machine.
impl Node {
    /// Replaces the log up to an applied index by a snapshot of the host's state machine. Some entries before it are
    /// kept (§7).
    pub(crate) fn compact(&mut self, index: Index, image: Image, out: &mut impl Sink) {
        // After a restart, a state machine on disk is ahead of the commit index. Up to there, the log may still have
        // entries that were replaced, and `snapshot_is_news` would take an older snapshot for a newer one.
        let is_settled = index <= self.applied && index <= self.commit;
        if !is_settled || index <= self.storage.snapshot().last.index {
            return;
        }
        let Some(last) = self.log().position(index) else { return };

        let membership = self.storage.memberships().at(index).clone();
        // A follower that is only slightly behind can then get entries instead of the whole snapshot.
        let last_to_remove = Index(index.0.saturating_sub(self.config.keep_entries));
        let base = self.log().position(last_to_remove.max(self.log().base().index)).unwrap_or(last);
        out.note(|| Note::TakesSnapshot { last, base: base.index });
        self.storage.compact(Snapshot { last, membership, image }, base, out);
    }
}

/// The leader's side (InstallSnapshot RPC, Figure 13).
impl Node {
    /// Sends the next chunk of the snapshot to a follower that needs removed entries.
    pub(crate) fn send_snapshot(&mut self, slot: usize, out: &mut impl Sink) {
        let heartbeats = self.heartbeats();
        let Role::Leader { followers, .. } = &mut self.role else { return };
        let progress = &mut followers[slot];
        let server = progress.server;

        // A transfer in progress continues with its snapshot, even if there is a newer one. Otherwise a slow follower
        // might never receive a complete snapshot.
        let (snapshot, offset) = match &progress.state {
            State::Snapshot { snapshot, offset, .. } => (snapshot.clone(), *offset),
            _ => {
                let snapshot = self.storage.snapshot().clone();
                out.note(|| Note::SendsSnapshot { to: server, last: snapshot.last });
                (snapshot, 0)
            }
        };
        progress.state = State::Snapshot { snapshot: snapshot.clone(), offset, sent_in: heartbeats };

        let piece = snapshot.image.piece(offset, self.config.snapshot_piece.max(1));
        let message = Message::InstallSnapshot {
            last: snapshot.last,
            membership: snapshot.membership,
            offset,
            of: snapshot.image.len(),
            piece,
        };
        self.send(server, message, out);
    }

    /// Handles a follower's acknowledgement of a chunk.
    pub(crate) fn receive_chunk_accepted(
        &mut self,
        from: ServerId,
        last: Position,
        chunk_offset: usize,
        received: usize,
        out: &mut impl Sink,
    ) {
        let Some(slot) = self.follower_slot(from) else { return out.note(|| Note::IgnoresLate { from }) };
        let Role::Leader { followers, .. } = &mut self.role else { return };
        match &mut followers[slot].state {
            // Only the first reply to the current chunk counts, or each duplicate would start its own series of chunks.
            // `received` is below the offset if the follower has restarted.
            State::Snapshot { snapshot, offset, .. }
                if snapshot.last == last && chunk_offset == *offset && received != chunk_offset =>
            {
                *offset = received;
                self.send_snapshot(slot, out);
            }
            _ => out.note(|| Note::IgnoresLate { from }),
        }
    }
}

impl Progress {
    /// Returns true if the last chunk must be sent again.
    pub(crate) fn chunk_is_lost(&self, reads: &LeaderReads, chunk_bytes: usize) -> bool {
        let State::Snapshot { snapshot, sent_in, .. } = &self.state else { return false };

        // A snapshot that is one short message is cheap to repeat, and the first copy that arrives ends the transfer.
        if snapshot.image.len() <= chunk_bytes.min(MAX_SHORT_MESSAGE_BYTES) {
            return sent_in + 1 < reads.heartbeats();
        }

        // Otherwise copies would queue up on a slow link, so only the reply to a later heartbeat proves a loss.
        *sent_in < reads.heartbeats_at(self.answered)
    }
}

/// The follower's side (InstallSnapshot RPC, Figure 13).
impl Node {
    /// Collects a chunk, and installs the snapshot when it is complete.
    #[expect(clippy::too_many_arguments, reason = "the fields of one message")]
    pub(crate) fn receive_snapshot_chunk(
        &mut self,
        from: ServerId,
        last: Position,
        membership: Arc<Membership>,
        offset: usize,
        total_bytes: usize,
        piece: &Image,
        rules: &impl RuleSet,
        out: &mut impl Sink,
    ) {
        if !rules.snapshot_is_news(last.index, self.commit) {
            // The follower has all these entries and possibly more, and tells the leader (§7).
            out.note(|| Note::IgnoresSnapshot { last, commit: self.commit });
            // The leader has dropped its end of a stream to send this snapshot.
            self.close_stream(out);
            let reply = self.envelope(from, Message::AppendAccepted { matched: self.commit, round: NO_ROUND });
            return self.storage.send_when_durable(reply, out);
        }

        // The leader has dropped its end of the stream here too. An acknowledgement in flight can end this needless
        // transfer before its last chunk, so the stream must not wait for that chunk to close it.
        if self.log().holds(last) {
            self.close_stream(out);
        }

        let term = self.term();
        let incoming = match self.partial_snapshot.take() {
            Some(incoming) if incoming.term == term && incoming.last == last => incoming,
            _ => PartialSnapshot { term, last, bytes: alloc::vec::Vec::new() },
        };
        let incoming = self.partial_snapshot.insert(incoming);

        // Any other chunk is repeated or follows a lost one. The reply tells the leader where to continue.
        if offset == incoming.bytes.len() {
            incoming.bytes.extend_from_slice(piece);
        }
        let received = incoming.bytes.len();
        if received < total_bytes {
            return self.send(from, Message::PieceAccepted { last, offset, received }, out);
        }

        let image = Image::from(&incoming.bytes[..]);
        self.partial_snapshot = None;

        // The first configuration is in no entry, so a server that has joined may not know it. Its snapshot then has no
        // voters, which means that nothing has changed up to `last`.
        let membership = if membership.voters.is_empty() { self.snapshot().membership.clone() } else { membership };
        self.install_snapshot(Snapshot { last, membership, image }, rules, out);
        let reply = self.envelope(from, Message::AppendAccepted { matched: last.index, round: NO_ROUND });
        self.storage.send_when_durable(reply, out);
    }

    /// Returns the last entry of the snapshot that the leader of this term is sending, and the bytes received so far.
    #[inline]
    pub(crate) fn incoming_snapshot(&self) -> Option<(Position, usize)> {
        let partial = self.partial_snapshot.as_ref().filter(|partial| partial.term == self.term())?;
        Some((partial.last, partial.bytes.len()))
    }

    /// Frees the chunks of a snapshot whose last entry the server has just committed. A leader has sent entries
    /// instead, so the remaining chunks will never arrive.
    #[inline]
    pub(crate) fn drop_overtaken_snapshot(&mut self, committed: RangeInclusive<Index>) {
        if self.partial_snapshot.as_ref().is_some_and(|partial| committed.contains(&partial.last.index)) {
            self.partial_snapshot = None;
        }
    }

    /// Installs a snapshot. If the log contains its last entry, the entries after it are kept. Otherwise the whole log
    /// is removed (§7).
    fn install_snapshot(&mut self, snapshot: Snapshot, rules: &impl RuleSet, out: &mut impl Sink) {
        let last = snapshot.last;
        let base = possible_base(rules.snapshot_base(last, self.log().term(last.index)), last);
        let kept = self.log().holds(base);
        out.note(|| Note::InstallsSnapshot { last, kept });

        let old_members = self.storage.memberships().latest().clone();
        self.storage.compact(snapshot.clone(), base, out);
        self.commit = self.commit.max(last.index);
        self.applied = self.applied.max(last.index);

        out.push(Effect::Restore(snapshot));
        self.close_stream(out);
        self.note_members(&old_members, out);
    }
}

/// Corrects the start of the log that a broken rule may return. It must not be after the snapshot, which would leave a
/// gap, and index 0 has term 0.
fn possible_base(base: Position, last: Position) -> Position {
    match base.index.min(last.index) {
        Index(0) => Position::default(),
        index => Position { term: base.term, index },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chunked::tests::fed;

    #[test]
    fn images_are_told_apart_by_their_bytes() {
        let [image, other] = [&b"0123"[..], b"0124"].map(Image::from);
        let [a, b] = [image.piece(1, 2), other.piece(1, 2)];
        assert!(image != other && a == b && fed(&a) == fed(&b) && fed(&image) != fed(&other));
        assert_eq!((&a[..], alloc::format!("{a:?}")), (&b"12"[..], "2 bytes".into()));
    }
}

//! The trouble that later lines show to be over.
//!
//! Servers start one after another, so each log of a healthy cluster has refused connections and failed joins. They
//! must neither hide a later fault nor become a part of its explanation.
//!
//! Two kinds of trouble can end: a *wait* of the writer, such as for a leader, and the *absence* of a peer. The
//! constants name rows of the table of problems, with `|` between them.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::evidence::FileLine;
use super::{Problem, has_name};
use crate::peer_names;
use crate::time_stamps::{Moment, SECOND, stamp};

/// The lines of a server that waits, each with the lines that end this wait.
pub(super) const WAITS: [(&str, &str); 7] = [
    ("join-fails|no-rejoin|joins-gossip", "joined-gossip"),
    ("vault-join-fails", "joined-vault|unsealed"),
    ("sealed|not-initialised|half-initialised|first-entries-missing", "unsealed"),
    ("no-peers", "has-leader|found-peers"),
    ("not-started|old-cluster|stranger|no-leader|no-winner", "has-leader"),
    ("change-refused", REMOVES),
    ("no-routes|no-meta-leader", "has-meta-leader"),
];

/// The lines about a peer that is away.
pub(super) const AWAY: &str = "unreachable|closed|follower-behind";
/// The lines about a peer that is back.
pub(super) const BACK: &str = "reconnected|replicates|has-route";
/// The lines about a peer that is no longer a member.
const REMOVES: &str = "removes-peer|removes-member";
/// The signs of a peer that was not running.
pub(super) const STOPPED: &str = "refused|unknown-name|closed";
/// The signs of a slow peer or network. They explain a lost leader also after the peer is back.
pub(super) const SLOW: &str = "no-reply|no-connection";

/// Further problems that end with a wait or an absence. Any other problem in such a line stays.
pub(super) const PASSING: &str = "hangs-up|cluster-port|not-a-voter|loopback";

/// Lines of one server are out of order by at most this time.
const MAX_DISORDER: i64 = SECOND;

/// The maximum number of absent peers, and of removed ones, that are tracked.
const MAX_PEERS: usize = 64;

/// The news in later lines about the trouble of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LaterNews {
    Ended,
    PeerRemoved,
    /// The peer was not gone for good. Its absence can still explain a lost leader, so the line remains evidence.
    PeerIsBack,
}

impl LaterNews {
    pub(super) fn is_end(self) -> bool {
        self != LaterNews::PeerIsBack
    }
}

type NewsByLine = BTreeMap<FileLine, LaterNews>;

/// The news about all lines of a log. Any later line can add to it.
#[derive(Default)]
pub(super) struct News {
    /// The lines whose trouble is over or whose peer is back.
    pub by_line: NewsByLine,
    /// The lines after which their writer knows a leader, at any distance.
    pub before_leader: BTreeSet<FileLine>,
}

/// The trouble of one server that has not ended yet.
#[derive(Default)]
pub(super) struct OpenTrouble {
    /// The open lines of each wait, in the order of [`WAITS`].
    waits: [Vec<FileLine>; WAITS.len()],
    /// The lines since the last one that names a leader.
    since_leader: Vec<FileLine>,
    absences: BTreeMap<String, PeerAbsence>,
    /// The peers that were removed. A request that was in flight can still fail afterwards.
    removed: BTreeSet<String>,
    /// The time of the last line.
    now: Moment,
}

#[derive(Default)]
struct PeerAbsence {
    /// The lines whose trouble ends if the peer has only restarted.
    transient: Vec<FileLine>,
    /// The lines that say no more than that the peer does not answer, timeouts included.
    unanswered: Vec<FileLine>,
    /// True if its name has the form that the member lists of hashicorp/raft use.
    has_listed_name: bool,
    was_stopped: bool,
    was_slow: bool,
}

impl OpenTrouble {
    /// Reads a line with its problems and clues, and records its news about earlier lines.
    pub(super) fn read(&mut self, rows: &[&Problem], line: &str, at: FileLine, news: &mut News) {
        let time_stamp = stamp(line);
        if let Some(time_stamp) = time_stamp {
            self.advance_to(time_stamp.at);
        }

        // Only a real log line ends trouble. A bug report has sentences such as "I expect that Vault is unsealed".
        let is_log_line = time_stamp.is_some() || line.contains("[INF");
        let logs = |names: &str| is_log_line && has_row(rows, names);

        if logs("has-leader") {
            news.before_leader.extend(self.since_leader.drain(..));
        } else {
            self.since_leader.push(at);
        }

        let news = &mut news.by_line;
        for ((waits, ends), lines) in WAITS.iter().zip(&mut self.waits) {
            if logs(ends) {
                news.extend(lines.drain(..).map(|line| (line, LaterNews::Ended)));
            } else if has_row(rows, waits) && rows.iter().copied().all(is_transient) {
                lines.push(at);
            }
        }

        if logs(BACK) {
            self.read_return(line, news);
        } else if logs(REMOVES) {
            for peer in peer_names::all(line) {
                self.remove(peer.into(), news);
            }
        } else if logs("stored-addresses") {
            self.read_member_list(line, news);
        } else if has_row(rows, AWAY) {
            self.read_absence(rows, line, at, news);
        }
    }

    /// Starts anew if the time goes back, because people paste the logs of several servers one after another.
    fn advance_to(&mut self, now: Moment) {
        if now.0 + MAX_DISORDER < self.now.0 {
            *self = OpenTrouble::default();
        }
        self.now = now;
    }

    fn read_absence(&mut self, rows: &[&Problem], line: &str, at: FileLine, news: &mut NewsByLine) {
        if self.absences.len() >= MAX_PEERS {
            return;
        }
        let Some(peer) = peer_names::of(line) else { return };

        // A follower that is behind has answered.
        let is_unanswered =
            !has_row(rows, "follower-behind") && rows.iter().all(|row| is_transient(row) || has_name(SLOW, row.name));
        if is_unanswered && self.removed.contains(peer) {
            news.insert(at, LaterNews::PeerRemoved);
            return;
        }

        let absence = self.absences.entry(peer.into()).or_default();
        if rows.iter().copied().all(is_transient) {
            absence.transient.push(at);
        }
        if is_unanswered {
            absence.unanswered.push(at);
        }
        absence.has_listed_name |= ["peer=", "server-id=", "{Voter "].iter().any(|label| line.contains(label));
        absence.was_stopped |= has_row(rows, STOPPED);
        absence.was_slow |= has_row(rows, SLOW);
    }

    /// Example: `peer a1 became active`.
    fn read_return(&mut self, line: &str, news: &mut NewsByLine) {
        self.removed.retain(|peer| !peer_names::is_in(line, peer));

        // A peer can have two absences, because some lines have its id and others its address.
        let ended: Vec<_> = self.absences.extract_if(.., |peer, _| peer_names::is_in(line, peer)).collect();
        let was_restart =
            ended.iter().any(|(_, absence)| absence.was_stopped) && !ended.iter().any(|(_, absence)| absence.was_slow);
        for (_, absence) in ended {
            if was_restart {
                news.extend(absence.transient.into_iter().map(|line| (line, LaterNews::Ended)));
            } else {
                news.extend(absence.unanswered.into_iter().map(|line| (line, LaterNews::PeerIsBack)));
            }
        }
    }

    /// Finds a removed peer by its absence from the new list: a removal names an ID, and a failed heartbeat an address.
    /// Example: `… RemoveServer … [{Suffrage:Voter ID:a Address:10.0.1.2:8300}]`.
    fn read_member_list(&mut self, line: &str, news: &mut NewsByLine) {
        // A list that is cut off has only some members.
        let Some((members, _)) = line.split_once("[{").and_then(|(_, list)| list.split_once("}]")) else { return };
        self.removed.retain(|peer| !peer_names::is_in(members, peer));

        if line.contains("RemoveServer") {
            let listed = self.absences.iter().filter(|(_, absence)| absence.has_listed_name).map(|(peer, _)| peer);
            let gone: Vec<String> = listed.filter(|peer| !peer_names::is_in(members, peer)).cloned().collect();
            for peer in gone {
                self.remove(peer, news);
            }
        }
    }

    fn remove(&mut self, peer: String, news: &mut NewsByLine) {
        let absence = self.absences.remove(&peer).unwrap_or_default();
        news.extend(absence.unanswered.into_iter().map(|line| (line, LaterNews::PeerRemoved)));
        if self.removed.len() < MAX_PEERS {
            self.removed.insert(peer);
        }
    }
}

fn has_row(rows: &[&Problem], names: &str) -> bool {
    rows.iter().any(|row| has_name(names, row.name))
}

/// Returns true if a row is no trouble, or trouble that ends with a wait or an absence.
fn is_transient(row: &Problem) -> bool {
    let mut can_end = WAITS.iter().map(|(waits, _)| *waits).chain([AWAY, STOPPED, PASSING]);
    !row.is_trouble() || can_end.any(|names| has_name(names, row.name))
}

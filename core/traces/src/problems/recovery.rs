//! The trouble that later lines show to be over.
//!
//! Servers start one after another, so each log of a healthy cluster has refused connections and failed joins. They must
//! neither hide a later fault nor become a part of its explanation.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::evidence::LinePlace;
use super::{Problem, has_name};
use crate::peer_names;
use crate::time_stamps::{Moment, stamp};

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

/// Lines of one server are out of order by at most so many microseconds.
const DISORDER: i64 = 1_000_000;

/// The most peers that are away at once.
const MOST_PEERS: usize = 64;

/// The news in later lines about the trouble of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LaterNews {
    Ended,
    PeerRemoved,
    /// The peer was not gone for good. Its absence can still explain a lost leader, so the line remains evidence.
    PeerIsBack,
}

pub(super) type NewsByLine = BTreeMap<LinePlace, LaterNews>;

/// The trouble of one server that has not ended yet.
#[derive(Default)]
pub(super) struct OpenTrouble {
    waits: [Vec<LinePlace>; WAITS.len()],
    absences: BTreeMap<String, PeerAbsence>,
    /// The peers that were removed. A request that was in flight can still fail afterwards.
    removed: BTreeSet<String>,
    /// The time of the last line.
    now: Moment,
}

#[derive(Default)]
struct PeerAbsence {
    lines: Vec<LinePlace>,
    /// The lines that say no more than that the peer does not answer, timeouts included.
    unanswered: Vec<LinePlace>,
    /// True if its name has the form that the member lists of hashicorp/raft use.
    has_listed_name: bool,
    was_stopped: bool,
    was_slow: bool,
}

impl OpenTrouble {
    /// Reads a line with its problems and clues, and records its news about earlier lines.
    pub(super) fn read(&mut self, rows: &[&Problem], line: &str, place: LinePlace, news: &mut NewsByLine) {
        // People paste the logs of several servers one after another.
        let time = stamp(line).map(|stamp| (stamp.at, stamp.exact));
        if let Some((now, _)) = time {
            if now.0 + DISORDER < self.now.0 {
                *self = OpenTrouble::default();
            }
            self.now = now;
        }
        let has = |names: &str| rows.iter().any(|row| has_name(names, row.name));
        // A report has sentences such as "I expect that Vault is unsealed".
        let is_logged = time.is_some() || line.contains("[INF");
        let can_end = || rows.iter().all(|row| !row.is_trouble() || is_passing(row.name));
        for ((waits, ends), lines) in WAITS.iter().zip(&mut self.waits) {
            if has(ends) && is_logged {
                news.extend(lines.drain(..).map(|line| (line, LaterNews::Ended)));
            } else if has(waits) && can_end() {
                lines.push(place);
            }
        }
        if has(BACK) && is_logged {
            self.read_return(line, news);
        } else if has(REMOVES) && is_logged {
            peer_names::all(line).for_each(|peer| self.remove(peer.into(), news));
        } else if has("stored-addresses") && is_logged {
            self.read_member_list(line, news);
        } else if has(AWAY)
            && self.absences.len() < MOST_PEERS
            && let Some(peer) = peer_names::of(line)
        {
            let is_silence = |row: &&Problem| !row.is_trouble() || is_passing(row.name) || has_name(SLOW, row.name);
            let is_unanswered = !has("follower-behind") && rows.iter().all(is_silence);
            if is_unanswered && self.removed.contains(peer) {
                news.insert(place, LaterNews::PeerRemoved);
                return;
            }
            let absence = self.absences.entry(peer.into()).or_default();
            absence.lines.extend(can_end().then_some(place));
            absence.unanswered.extend(is_unanswered.then_some(place));
            absence.has_listed_name |= ["peer=", "server-id=", "{Voter "].iter().any(|label| line.contains(label));
            absence.was_stopped |= has(STOPPED);
            absence.was_slow |= has(SLOW);
        }
    }

    fn read_return(&mut self, line: &str, news: &mut NewsByLine) {
        self.removed.retain(|peer| !peer_names::is_in(line, peer));
        // Some lines have the id of a peer, and others its address.
        let over: Vec<_> = self.absences.extract_if(.., |peer, _| peer_names::is_in(line, peer)).collect();
        let was_restart =
            over.iter().any(|(_, absence)| absence.was_stopped) && !over.iter().any(|(_, absence)| absence.was_slow);
        for (_, absence) in over {
            match was_restart {
                true => news.extend(absence.lines.into_iter().map(|line| (line, LaterNews::Ended))),
                false => news.extend(absence.unanswered.into_iter().map(|line| (line, LaterNews::PeerIsBack))),
            }
        }
    }

    /// Finds a removed peer by its absence from the new list: a removal names an ID, and a failed heartbeat an address.
    fn read_member_list(&mut self, line: &str, news: &mut NewsByLine) {
        // A list that is cut off has only some members.
        let Some((members, _)) = line.split_once("[{").and_then(|(_, list)| list.split_once("}]")) else { return };
        self.removed.retain(|peer| !peer_names::is_in(members, peer));
        if line.contains("RemoveServer") {
            let listed = self.absences.iter().filter(|(_, absence)| absence.has_listed_name).map(|(peer, _)| peer);
            let gone: Vec<String> = listed.filter(|peer| !peer_names::is_in(members, peer)).cloned().collect();
            gone.into_iter().for_each(|peer| self.remove(peer, news));
        }
    }

    fn remove(&mut self, peer: String, news: &mut NewsByLine) {
        let absence = self.absences.remove(&peer).unwrap_or_default();
        news.extend(absence.unanswered.into_iter().map(|line| (line, LaterNews::PeerRemoved)));
        if self.removed.len() < MOST_PEERS {
            self.removed.insert(peer);
        }
    }
}

fn is_passing(name: &str) -> bool {
    WAITS.iter().map(|(waits, _)| *waits).chain([AWAY, STOPPED, PASSING]).any(|names| has_name(names, name))
}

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
pub(super) const WAITS: [(&str, &str); 6] = [
    ("join-fails|no-rejoin|joins-gossip", "joined-gossip"),
    ("vault-join-fails", "joined-vault|unsealed"),
    ("sealed|not-initialised|half-initialised|first-entries-missing", "unsealed"),
    ("no-peers", "has-leader|found-peers"),
    ("not-started|old-cluster", "has-leader"),
    ("no-routes|no-meta-leader", "has-meta-leader"),
];

/// The lines about a peer that is away.
pub(super) const AWAY: &str = "unreachable|closed|follower-behind";
/// The lines about a peer that is back.
pub(super) const BACK: &str = "reconnected|replicates|has-route";
/// The signs of a peer that was not running.
pub(super) const STOPPED: &str = "refused|unknown-name|closed";
/// The signs of a slow peer or network. They explain a lost leader also after the peer is back.
pub(super) const SLOW: &str = "no-reply|no-connection";

/// Further problems that end with a wait or an absence. Any other problem in such a line stays.
pub(super) const PASSING: &str = "hangs-up|cluster-port|not-a-voter";

/// Lines of one server are out of order by at most so many microseconds.
const DISORDER: i64 = 1_000_000;

/// The most peers that are away at once.
const MOST_PEERS: usize = 64;

/// The trouble of one server that has not ended yet.
#[derive(Default)]
pub(super) struct OpenTrouble {
    waits: [Vec<LinePlace>; WAITS.len()],
    absences: BTreeMap<String, PeerAbsence>,
    /// The time of the last line.
    now: Moment,
}

#[derive(Default)]
struct PeerAbsence {
    lines: Vec<LinePlace>,
    was_stopped: bool,
    was_slow: bool,
}

impl OpenTrouble {
    /// Reads a line with its problems and clues, and adds the earlier lines that it ends to a set.
    pub(super) fn read(&mut self, rows: &[&Problem], line: &str, place: LinePlace, ended: &mut BTreeSet<LinePlace>) {
        // People paste the logs of several servers one after another.
        let time = stamp(line);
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
                ended.extend(lines.drain(..));
            } else if has(waits) && can_end() {
                lines.push(place);
            }
        }
        if has(BACK) && is_logged {
            // Some lines have the id of a peer, and others its address.
            let names: Vec<String> =
                self.absences.keys().filter(|peer| peer_names::is_in(line, peer)).cloned().collect();
            let over: Vec<PeerAbsence> = names.iter().filter_map(|peer| self.absences.remove(peer)).collect();
            if over.iter().any(|absence| absence.was_stopped) && !over.iter().any(|absence| absence.was_slow) {
                ended.extend(over.into_iter().flat_map(|absence| absence.lines));
            }
        } else if has(AWAY)
            && self.absences.len() < MOST_PEERS
            && let Some(peer) = peer_names::of(line)
        {
            let absence = self.absences.entry(peer.into()).or_default();
            absence.lines.extend(can_end().then_some(place));
            absence.was_stopped |= has(STOPPED);
            absence.was_slow |= has(SLOW);
        }
    }
}

fn is_passing(name: &str) -> bool {
    WAITS.iter().map(|(waits, _)| *waits).chain([AWAY, STOPPED, PASSING]).any(|names| has_name(names, name))
}

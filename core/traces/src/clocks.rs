//! The differences between the clocks of several files.
//!
//! A message arrives after it was sent. A server logs its vote or its leadership before another server logs the message
//! about it, and a term starts with its first candidate. Each such pair of lines limits the difference between two
//! clocks. Clocks within the limits do not change.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use super::time_stamps::Moment;
use super::{Event, Fact};

/// The clock of a file.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Clock {
    /// The correction in microseconds that makes its times comparable with those of the first file.
    pub correction: i64,
    /// The possible error of the correction. `None` if no message limits it on both sides.
    pub uncertainty: Option<i64>,
}

/// A vote for a server or the leadership of a term, with the Raft group and the server.
type Landmark = (u32, ServerId, Term, Option<ServerId>);
/// A file, and a time of its clock.
type FileTime = (usize, Moment);

/// A limit above any real difference.
const UNLIMITED: i64 = i64::MAX / 4;

/// The limits for each pair of files: clock `a` with its correction is at most `limits[a][b]` ahead of clock `b`.
struct SkewLimits(Vec<Vec<i64>>);

impl SkewLimits {
    fn add(&mut self, first: FileTime, then: FileTime, exact: &[i64]) {
        let ((sender, sent), (receiver, received)) = (first, then);
        if sender != receiver && sent != Moment::default() && received != Moment::default() {
            let limit = &mut self.0[sender][receiver];
            *limit = (*limit).min(received.0 - sent.0 + exact[receiver]);
        }
    }

    /// Combines the limits of several pairs. If a clock was set while the logs were written, the limits contradict each
    /// other, and only the direct limits count.
    fn combine(&mut self) {
        let all = self.0.len();
        let mut limits = self.0.clone();
        for middle in 0..all {
            for a in 0..all {
                for b in 0..all {
                    let (first, second) = (limits[a][middle], limits[middle][b]);
                    if first < UNLIMITED && second < UNLIMITED {
                        limits[a][b] = limits[a][b].min(first + second);
                    }
                }
                if limits[a][a] < 0 {
                    return;
                }
            }
        }
        self.0 = limits;
    }
}

/// Returns the clock of each file. `exact` is the precision of its time stamps.
pub(crate) fn compare(facts: &[Fact], exact: &[i64]) -> Vec<Clock> {
    let files = exact.len();
    let mut limits = SkewLimits(vec![vec![UNLIMITED; files]; files]);
    (0..files).for_each(|file| limits.0[file][file] = 0);
    let own = |fact: &&Fact| fact.basis.is_in_order();
    let mut said: BTreeMap<Landmark, FileTime> = BTreeMap::new();
    let mut begun: BTreeMap<(u32, Term), Vec<FileTime>> = BTreeMap::new();
    let landmark = |fact: &Fact| match fact.event {
        Event::Vote(term, to) => Some((fact.group, fact.server, term, Some(to))),
        Event::Leads(Some(term)) => Some((fact.group, fact.server, term, None)),
        _ => None,
    };
    for fact in facts.iter().filter(own) {
        if let Some(landmark) = landmark(fact) {
            said.entry(landmark).or_insert((fact.source, fact.at));
        }
        if fact.is_own_vote() {
            let begins = begun.entry((fact.group, fact.term())).or_default();
            if begins.iter().all(|(file, _)| *file != fact.source) {
                begins.push((fact.source, fact.at));
            }
        }
    }
    for fact in facts {
        if let Some(first) = landmark(fact).and_then(|landmark| said.get(&landmark)).filter(|_| !own(&fact)) {
            limits.add(*first, (fact.source, fact.at), exact);
        }
        // Several candidates can have started a term, and other servers can have learned of it from any of them.
        let term = if own(&fact) { fact.term() } else { Term(0) };
        let before = term.0.saturating_sub(fact.is_own_vote().into());
        if let Some([first]) = begun.get(&(fact.group, Term(before))).map(Vec::as_slice) {
            limits.add(*first, (fact.source, fact.at), exact);
        }
    }
    limits.combine();
    (0..files).map(|file| settle(&mut limits, file)).collect()
}

/// Chooses the correction of a file, and limits the others accordingly.
fn settle(limits: &mut SkewLimits, file: usize) -> Clock {
    if file == 0 {
        return Clock { correction: 0, uncertainty: Some(0) };
    }
    let (most, least) = (limits.0[file][0], -limits.0[0][file]);
    let (above, below) = (most < UNLIMITED, least > -UNLIMITED);
    let both = above && below;
    // A clock changes only if a limit requires it.
    let correction = match () {
        () if (least..=most).contains(&0) => 0,
        () if both => least + (most - least) / 2,
        () if below && least > 0 => least,
        () => most,
    };
    let uncertainty = both.then(|| (most - correction).max(correction - least).max(0));
    (limits.0[file][0], limits.0[0][file]) = (correction, -correction);
    limits.combine();
    Clock { correction, uncertainty }
}

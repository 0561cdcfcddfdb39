//! The check of the facts about one cluster: Raft's safety properties, and the rules for a single server.
//!
//! A log of a correct program must have no certain finding. Lines can be missing everywhere, and debug output of
//! several threads can be out of order. Each finding therefore has a certainty: two lines prove it, it is valid if the
//! log is complete, or there is another explanation.
//!
//! [`events`] replays each fact on its server and reports contradictions. It leaves the properties between servers to
//! the simulator's [`Checker`], which gets line numbers as its times. After the last fact, [`certainty`] rates each
//! finding. A *writer* is the program that printed a line, as an index into the reader's list.

mod events;
mod certainty;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use raft_core::{Index, Log, Payload, Position, ServerId, Term, Time};
use raft_sim_engine::checks::safety::{Checker, Conflict, Violation};
use raft_sim_scenario::hasher::Digest;

use super::finding::Clash;
use super::{Basis, Event, Fact, Replay, Server};
use certainty::Doubt;
pub(crate) use certainty::LogContext;
use events::ServerAtLine;

/// The maximum number of findings for each rule that wait for their review. It can make most of them unclear, so this
/// is far more than a report has.
const MAX_PENDING: usize = 2_000;
/// The maximum number of indexes, in all, by which servers can be ahead of the stored entries.
const MAX_SKIPPED_ENTRIES: u64 = 1_000_000;

/// The facts about one cluster so far.
#[derive(Default)]
pub(crate) struct ClusterCheck {
    pub(crate) servers: BTreeMap<ServerId, Server>,
    checker: Checker,
    /// The digest of each conflict that `copy_violations` has reported, and whether it had no doubt.
    copied_conflicts: BTreeSet<(u64, bool)>,
    pending: Vec<PendingFinding>,
    /// The number of pending findings without a doubt, by the name of their rule.
    undoubted: BTreeMap<&'static str, usize>,
    /// The writer of the current line. `track_line` sets it, and `report` copies it into each finding.
    writer: usize,

    // Elections.
    /// The first vote of each voter in each term.
    votes: BTreeMap<(ServerId, Term), ChosenServer>,
    /// The first leader of each term.
    leaders: BTreeMap<Term, ChosenServer>,
    /// The doubt about the last line with a new leader. `lead` sets it for the violations that this line causes.
    last_leader_doubt: Option<Doubt>,

    // Entries.
    /// The first entry at each position.
    stored: BTreeMap<Position, StoredEntry>,
    /// The first server that committed each index, and the line.
    committed: BTreeMap<Index, (ServerId, u64)>,
    /// The first entry at each index that a server logged as applied, with its term.
    applied: BTreeMap<Index, AppliedEntry>,
    /// The first snapshot that ends at each index.
    snapshots: BTreeMap<Index, AppliedEntry>,
    /// The commit indexes that leaders logged, with their terms.
    leader_commits: Vec<(Term, Index)>,
    /// The numbers of entries with equal values and with different values on several servers.
    equal_values: u64,
    unequal_values: u64,
    /// True if the log starts in the middle of a run, so that the first entry of a server can have any index.
    starts_midway: bool,
    /// The remaining number of entries that can be skipped without a line. Each of them needs memory.
    skip_budget: u64,
    /// True from [`Event::EntriesHidden`] to the end of the cluster.
    ignores_entries: bool,

    // The signs that lines are missing, out of order, or from several clusters.
    /// True if a line says that no new cluster begins in the log.
    is_one_cluster: bool,
    /// The servers that got their name from a prefix or a file, because a line did not name them.
    unnamed: BTreeSet<ServerId>,
    /// The first program that writes as each server, and the line.
    first_writers: BTreeMap<ServerId, (usize, u64)>,
    /// The first line of another program that writes as the same server.
    second_writer_lines: BTreeMap<ServerId, u64>,
    /// The first line on which a server returns to an earlier state without a restart in the log.
    regressions: BTreeMap<ServerId, (u64, Regression)>,
    /// For each candidate and term, the first server that voted for it after the candidate voted for another server.
    contradicting_voters: BTreeMap<(ServerId, Term), ServerId>,
    /// The first line before which lines of the server are missing.
    gaps: BTreeMap<ServerId, u64>,
    /// The line of the last crash or restart of each server.
    restarts: BTreeMap<ServerId, u64>,
    /// The line of the last [`Event::Comeback`] of each server.
    comebacks: BTreeMap<ServerId, u64>,
    last_lines: BTreeMap<ServerId, u64>,
    /// For each server, the highest term that it mentions, and the line.
    mentions: BTreeMap<ServerId, (Term, u64)>,
}

/// A finding without its final certainty. Later lines can make it doubtful.
struct PendingFinding {
    line: u64,
    earlier: Option<u64>,
    clash: Clash,
    doubt: Option<Doubt>,
    /// True if the two lines prove it, although its kind of clash usually needs a complete log.
    is_proven: bool,
    writer: usize,
}

/// The earlier state to which a server returns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Regression {
    Term,
    /// It is a candidate after it voted for another server in the same term.
    Candidacy {
        vote_line: u64,
        voted_for: ServerId,
        term: Term,
    },
}

/// A line that says that a server is the leader, or gets a vote.
#[derive(Clone, Copy)]
struct ChosenServer {
    id: ServerId,
    line: u64,
    writer: usize,
    doubt: Option<Doubt>,
}

struct StoredEntry {
    by: ServerId,
    line: u64,
    payload: Option<Payload>,
}

#[derive(Clone, Copy)]
struct AppliedEntry {
    by: ServerId,
    line: u64,
    term: Term,
}

impl ClusterCheck {
    /// Starts the check of a cluster. All clusters of a log share one budget of skipped entries.
    pub(crate) fn after(previous: Option<&ClusterCheck>) -> ClusterCheck {
        let skip_budget = previous.map_or(MAX_SKIPPED_ENTRIES, |previous| previous.skip_budget);
        ClusterCheck { skip_budget, ..ClusterCheck::default() }
    }

    /// Checks the next fact, and adds its changes to the replay.
    pub(crate) fn add(&mut self, fact: &Fact, replay: &mut Option<Replay>) {
        let Fact { line, server: id, basis, .. } = *fact;
        match fact.event {
            Event::Append(..) | Event::Truncate(_) | Event::Commit(_) | Event::Apply(..) | Event::Snapshot(_)
                if self.ignores_entries => {}
            Event::Campaigns(_) | Event::Announced | Event::NoLeader | Event::Led { .. } => {}
            Event::OneCluster => self.is_one_cluster = true,
            Event::Mentions(term) => {
                let highest = self.mentions.entry(id).or_default();
                *highest = (*highest).max((term, line));
            }
            _ => {
                self.track_line(fact);
                ServerAtLine { check: self, replay, line, id, basis }.check_event(&fact.event);
                self.copy_violations(line);
            }
        }
    }

    /// Records who wrote a line, and whether lines are missing before it.
    fn track_line(&mut self, fact: &Fact) {
        let Fact { line, server: id, basis, writer, .. } = *fact;
        self.writer = writer;
        self.last_lines.insert(id, line);
        if basis == Basis::Unnamed {
            self.unnamed.insert(id);
        }

        if basis.is_own_output() {
            let (first_writer, _) = *self.first_writers.entry(id).or_insert((writer, line));
            if first_writer != writer {
                self.second_writer_lines.entry(id).or_insert(line);
            }
        }

        // A crashed server acts again, so the line about its restart is missing.
        let is_down = self.servers.get(&id).is_some_and(|server| !server.up);
        if is_down && !fact.is_stop() {
            self.gaps.entry(id).or_insert(line);
        }
    }

    /// Returns true if a server has restarted after a line, and is certainly the same server.
    fn has_come_back(&self, id: ServerId, after_line: u64) -> bool {
        self.comebacks.get(&id).is_some_and(|line| *line > after_line)
    }

    fn has_no_entries(&self) -> bool {
        self.stored.is_empty() && self.checker.stored_up_to() == Index(0)
    }

    /// Stops checking entries, because later lines lack some. Votes, terms and leaders are still checked.
    fn ignore_entries(&mut self) {
        if self.ignores_entries {
            return;
        }

        self.ignores_entries = true;
        self.checker = Checker::default();
        for (term, leader) in &self.leaders {
            self.checker.elected(Time(leader.line), *term, leader.id, &Log::default());
        }
    }

    /// Copies the violations that the simulator's checker found.
    /// Each `Conflict` becomes a `Clash`, with the earlier line that it contradicts (0 if unknown). Call this after
    /// `track_line` and `check_event`, which set `writer` and `last_leader_doubt`.
    fn copy_violations(&mut self, line: u64) {
        // The checker stores only a few violations, and the unclear ones must not use up that room.
        for Violation { clash: conflict, .. } in self.checker.take_violations() {
            let (earlier, clash) = match conflict {
                Conflict::TwoLeaders { term, first, second } => {
                    (self.leaders.get(&term).map(|leader| leader.line), Clash::Leaders { term, first, second })
                }
                Conflict::LogsDisagree { at, server } => {
                    let (by, earlier) = self.stored.get(&at).map_or((server, 0), |stored| (stored.by, stored.line));
                    (Some(earlier), Clash::OtherBefore { at, server, first: by })
                }
                Conflict::LeaderLacks { leader, term, entry, committed_in } => {
                    let (by, earlier) = self.committed.get(&entry.index).copied().unwrap_or((leader, 0));
                    (Some(earlier), Clash::Lacks { leader, term, entry, committed_in, by })
                }
                // This conflict's `first` and `second` are the terms of the two entries.
                Conflict::AppliedDifferently { index, server, first: before, second: term } if before != term => {
                    let (by, earlier) = self.committed.get(&index).copied().unwrap_or((server, 0));
                    (Some(earlier), Clash::OtherCommit { index, server, term, first: by, before })
                }
                // An entry with two values is found when it is stored.
                _ => continue,
            };

            let doubt = self.doubt_about_violation(clash);
            if self.copied_conflicts.insert((Digest::of(&conflict), doubt.is_none())) {
                self.report(line, earlier, clash, doubt);
            }
        }
    }

    fn doubt_about_violation(&self, clash: Clash) -> Option<Doubt> {
        match clash {
            Clash::Leaders { term, .. } => {
                // Both leaders' lines count. `Unnamed` can be dismissed later, so it must not hide another doubt.
                Doubt::worse(self.last_leader_doubt, self.leaders.get(&term).and_then(|leader| leader.doubt))
            }
            Clash::Lacks { leader, entry, committed_in, .. } => {
                // Only a leader's line proves the term of a commit: a follower can be in a later term than it logged.
                let is_commit_proven =
                    self.leader_commits.iter().any(|(term, index)| *term <= committed_in && *index >= entry.index);
                // Unlike with `worse`, any doubt about the leader's line comes first here, even `Unnamed`.
                self.last_leader_doubt.or((!is_commit_proven).then_some(Doubt::Order(leader)))
            }
            _ => None,
        }
    }

    /// Adds a finding. Lines count from 1, so an `earlier` line of 0 is unknown.
    fn report(&mut self, line: u64, earlier: Option<u64>, clash: Clash, doubt: Option<Doubt>) {
        let count = self.undoubted.entry(clash.rule().name()).or_default();
        if *count >= MAX_PENDING {
            return;
        }
        *count += usize::from(doubt.is_none());

        // A doubtful finding is reported once for each rule and server. The review can dismiss `Unnamed`, so no other
        // doubt stands for it.
        let is_unnamed = |doubt: Option<Doubt>| doubt.map(|doubt| matches!(doubt, Doubt::Unnamed(_)));
        let is_alike = |other: &PendingFinding| {
            other.clash.topic() == clash.topic() && is_unnamed(other.doubt) == is_unnamed(doubt)
        };
        let is_repeated = doubt.is_some() && self.pending.iter().any(is_alike);
        if !is_repeated {
            let earlier = earlier.filter(|earlier| *earlier > 0);
            self.pending.push(PendingFinding { line, earlier, clash, doubt, is_proven: false, writer: self.writer });
        }
    }

    pub(crate) fn highest_term(&self) -> Term {
        self.servers.values().map(|server| server.term).max().unwrap_or_default()
    }

    pub(crate) fn highest_commit(&self) -> Index {
        // A crashed server has forgotten its commit index, but its entries are still committed.
        self.servers.values().map(|server| server.commit).fold(self.checker.committed(), Index::max)
    }

    pub(crate) fn terms_with_leader(&self) -> usize {
        self.leaders.len()
    }
}

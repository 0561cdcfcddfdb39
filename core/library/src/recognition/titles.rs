//! The story that a title names. The tables hold only hashes, so they add no text to a program.

use raft_sim_scenario::Scenario;

use super::hash;
use crate::scenarios::{BROKEN, EXERCISES, FIXES, SHIPPED, Shipped};

/// Returns the name of the only story that a scenario can be.
pub fn name_by_title(scenario: &Scenario) -> Option<&'static str> {
    name_by_title_hash(hash(scenario.title.as_bytes()))
}

/// Returns the name of the story that has or had a title with this hash.
pub fn name_by_title_hash(wanted: u32) -> Option<&'static str> {
    TITLES.iter().chain(EARLIER_TITLES).find(|(hash, _)| *hash == wanted).map(|(_, name)| *name)
}

/// Returns the name of the built-in exercise with the title of a scenario. Only a solution of 0.1.13 or earlier needs
/// this, because it has no `given` line.
pub fn exercise_by_title(scenario: &Scenario) -> Option<&'static str> {
    static EXERCISE_TITLES: [(u32, &str); EXERCISES.len()] = titles(&[EXERCISES]);

    let wanted = hash(scenario.title.as_bytes());
    EXERCISE_TITLES.iter().find(|(hash, _)| *hash == wanted).map(|(_, name)| *name)
}

/// The hash of each story's title, with its name.
static TITLES: [(u32, &str); SHIPPED.len() + BROKEN.len() + FIXES.len()] = titles(&[SHIPPED, BROKEN, FIXES]);

/// Builds [`TITLES`] at compile time, where `for` loops and the parser are not available.
const fn titles<const COUNT: usize>(mut lists: &[&[Shipped]]) -> [(u32, &'static str); COUNT] {
    let mut titles = [(0, ""); COUNT];
    let mut index = 0;
    while let [list, other_lists @ ..] = lists {
        let mut list = *list;
        while let [story, others @ ..] = list {
            titles[index] = (hash_of_title(story.text.as_bytes()), story.name);
            index += 1;
            list = others;
        }
        lists = other_lists;
    }
    titles
}

const fn hash_of_title(mut text: &[u8]) -> u32 {
    loop {
        match text {
            [b'\n', b't', b'i', b't', b'l', b'e', b' ', title @ ..] => return hash_of_line(title),
            [_, rest @ ..] => text = rest,
            [] => panic!("each story has a title"),
        }
    }
}

/// Hashes a text up to the end of its first line.
pub(super) const fn hash_of_line(text: &[u8]) -> u32 {
    let mut end = 0;
    while end < text.len() && !matches!(text[end], b'\r' | b'\n') {
        end += 1;
    }
    hash(text.split_at(end).0)
}

const fn title(title: &str, name: &'static str) -> (u32, &'static str) {
    (hash(title.as_bytes()), name)
}

/// The titles that stories had in earlier releases. When you change a title, add the old one, which share links keep.
static EARLIER_TITLES: &[(u32, &str)] = &[
    title("Broken: an acknowledgement before the disk has it", "ack-before-fsync"),
    title("Broken: joint consensus without an end", "auto-leave-by-proposer-only"),
    title("Broken: elected by a cluster that is gone", "campaign-with-unapplied-conf"),
    title("A chain: the lead goes to and fro", "chained"),
    title("CheckQuorum: a leader that nobody answers", "check-quorum"),
    title("Broken: a follower commits what nobody proved", "commit-clamped-to-own-last"),
    title("Broken: Figure 8, an old entry is counted", "commit-old-term"),
    title("Broken: the single-server change of 2015", "conf-before-current-term-commit"),
    title("Only one could win, and it may not", "constrained-election"),
    title("Broken: a crash takes what was acknowledged", "crash-truncates-to-commit"),
    title("A deposed leader completes an old commit", "deposed-leader-commits"),
    title("A deposed leader commits an old entry", "deposed-leader-commits"),
    title("Broken: straight to another cluster", "direct-config-jump"),
    title("Asked twice, done once", "duplicate-request"),
    title("Figure 6: what logs are made of", "figure-6"),
    title("The leader dies in the middle of a change", "joint-crash"),
    title("Broken: the last term is made up", "last-term-is-current-on-restart"),
    title("A leader that leaves", "leader-leaves"),
    title("Broken: a voter that does not know it", "learner-never-votes"),
    title("A new server listens before it votes", "learner-promotion"),
    title("A new server catches up before it votes", "learner-promotion"),
    title("A lease outlives its time on a slow clock", "lease-clock-skew"),
    title("Broken: a lease without an end", "lease-not-checked"),
    title("A lost vote, and two leaders in one term", "lost-vote"),
    title("Broken: a leader that goes by old knowledge", "match-kept-across-terms"),
    title("Minority leader, and heal", "minority-leader-and-heal"),
    title("Broken: a refusal taken for an acknowledgement", "nack-sets-match"),
    title("A new cluster grows again with empty disks", "new-cluster-fixed"),
    title("Broken: a leader of nobody", "no-check-quorum"),
    title("Broken: asked twice, done twice", "no-dedup"),
    title("Broken: a leader that waits for a client", "no-noop"),
    title("Broken: entries follow anything", "no-prev-check"),
    title("Broken: anybody may lead", "no-uptodate-check"),
    title("Broken: an old snapshot takes a server back", "old-snapshot-installed"),
    title("A leader that speaks and cannot hear", "one-way-link"),
    title("Several appends on their way", "pipelining"),
    title("PreVote: coming back without harm", "pre-vote"),
    title("Broken: a question that changes the term", "prevote-bumps-term"),
    title("Broken: would vote, leader or not", "prevote-ignores-lease"),
    title("Broken: two servers that refuse each other for ever", "prevote-reject-term-ignored"),
    title("Broken: two servers refuse each other forever", "prevote-reject-term-ignored"),
    title("Everybody reaches only S5", "quorum-loss"),
    title("Broken: a new leader answers too early", "read-before-current-term-commit"),
    title("ReadIndex: reading without writing", "read-index"),
    title("Broken: a leader that does not ask whether it leads", "read-without-quorum"),
    title("Broken: a leader that does not go", "removed-leader-stays"),
    title("Broken: a leader that counts what it has not written", "self-ack-before-fsync"),
    title("Broken: a vote that is told before it is on disk", "send-before-fsync"),
    title("Broken: each is told apart who belongs", "set-peers-everywhere"),
    title("One server at a time, and the bug of 2015", "single-server-2015-fixed"),
    title("Slow disks: nothing is promised before it is written", "slow-disk"),
    title("A longer election timeout survives the slow disk", "slow-disk-leader-fixed"),
    title("One slow follower holds up nobody", "slow-follower"),
    title("Broken: a snapshot on top of another log", "snapshot-keeps-conflict"),
    title("A snapshot for a server that was away", "snapshot-laggard"),
    title("A snapshot that comes late", "snapshot-race"),
    title("Broken: a snapshot forgets the clients", "snapshot-without-sessions"),
    title("Broken: an old leader is not told", "stale-leader-ignored"),
    title("The stale read that does not happen", "stale-read"),
    title("Broken: a heartbeat that vouches for the log", "stream-ack-unverified"),
    title("Broken: a stream begun in the wrong place", "stream-no-handshake-check"),
    title("A heartbeat behind a fat append", "streaming-heartbeats"),
    title("A stuck stream under live heartbeats", "streaming-stuck"),
    title("Broken: a term that a restart forgets", "term-not-persisted"),
    title("Handing over leadership", "transfer"),
    title("Handing over to a server that lags behind", "transfer-lagging"),
    title("Broken: handed over to one who cannot take it", "transfer-to-lagging"),
    title("Broken: a late message cuts the log", "truncate-always"),
    title("Done, failed, or nobody knows", "unknown-outcome"),
    title("Broken: votes in spite of a lease", "vote-ignores-lease"),
    title("Broken: a vote that a restart forgets", "vote-not-persisted"),
    title("Broken: a vote that is taken back", "vote-reset-same-term"),
    title("Broken: one vote, counted twice", "votes-counted-by-message"),
    title("A wiped disk comes back under its old name", "wiped-disk"),
];

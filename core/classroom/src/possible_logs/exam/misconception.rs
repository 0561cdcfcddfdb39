//! The typical misconceptions from which wrong answers come.
//!
//! Each row has the variant, its name and the belief. A variant's number is its position in [`Misconception::ALL`],
//! which also indexes the counts of a graded sheet.

macro_rules! misconceptions {
    ($($variant:ident $name:literal $belief:literal,)*) => {
        /// A wrong belief about Raft.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Misconception {
            $(#[doc = $belief] $variant,)*
        }

        impl Misconception {
            /// All misconceptions.
            pub const ALL: [Misconception; [$($name),*].len()] = [$(Misconception::$variant),*];

            /// Returns its name in tables and JSON.
            pub fn name(self) -> &'static str {
                [$($name),*][self as usize]
            }

            /// Returns what the student believes.
            pub fn belief(self) -> &'static str {
                [$($belief),*][self as usize]
            }
        }
    };
}

misconceptions! {
    TermsDecrease "terms-decrease" "The terms in a log can decrease.",
    NoTermSkipped "no-term-skipped" "Each term leaves an entry.",
    LogsNeverConflict "logs-never-conflict" "Two logs never have different entries at the same index.",
    TwoLeaders "two-leaders-in-a-term" "Two servers can create entries of the same term.",
    AnyLogWins "any-log-wins" "A candidate can win with any log.",
    LongerLogWins "longer-log-wins" "Voters compare only the lengths of the logs.",
    LastTermOnly "last-term-only" "Voters compare only the terms of the last entries.",
    NewestLogWins "only-newest-wins" "Only a server with the most up-to-date log can win.",
    EqualLogLoses "equal-log-loses" "A candidate needs a more up-to-date log than its voter.",
    RunningMajority "majority-of-running" "A majority of the running servers is enough.",
    MajorityIsSafe "majority-is-safe" "An entry on a majority is committed, whatever its term is.",
    SafeOnAll "safe-only-on-all" "An entry is safe only when all servers have it.",
    VotesTwice "votes-twice" "A server can vote for two candidates in one term.",
    VoteStays "vote-stays" "A vote of an earlier term still binds the server.",
    OldTermCounts "old-term-counts" "A request of an older term counts like any other.",
    KeepsTerm "keeps-term" "A reply has the term that the server had before the request.",
    EchoesTerm "echoes-term" "A reply always has the term of the request.",
    IndexOnly "index-only" "A follower checks only the index of the previous entry.",
    HeartbeatUnchecked "heartbeat-unchecked" "A heartbeat does not check the log.",
    AlwaysTruncates "always-truncates" "A follower deletes all entries after prevLogIndex, even without a conflict.",
    KeepsTail "keeps-tail" "A follower replaces conflicting entries, and keeps the entries after them.",
    NeverDeletes "never-deletes" "A follower rejects entries that conflict with its own.",
}

//! The table of rules: inputs, the paper's expression, and the reason for the rule.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use core::cell::RefCell;

use raft_core::{Index, Message, Position, RuleSet, Rules, ServerId, Term};

use super::value::{Answer, Input, Type, Value};
use super::{EditedRule, Expression};
use crate::markdown::{rows, with_section};

/// A rule of [`TABLE`], by its index there.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Rule(u8);

/// A rule of Raft.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// Its name in scenarios.
    pub name: &'static str,
    /// Its inputs.
    pub inputs: &'static [Named],
    /// The type of its answer.
    pub answer: Type,
    /// The meaning of its answer.
    pub means: &'static str,
    /// The paper's expression.
    pub paper: &'static str,
    /// The condition that all inputs meet.
    pub possible: &'static str,
    /// The answers that cannot violate safety.
    pub safe: Safe,
    /// The section of the paper.
    pub section: &'static str,
    /// The reason for the rule.
    pub why: &'static str,
}

/// An input of a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Named {
    /// Its name in expressions.
    pub name: &'static str,
    /// Its type.
    pub kind: Type,
}

/// The answers of a rule that cannot violate safety where they differ from the paper's. `true` is higher than `false`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Safe {
    /// Lower answers than the paper's, such as `false` for a vote.
    Lower,
    /// Higher answers than the paper's, such as a larger majority.
    Higher,
    /// All answers: the rule keeps the cluster available.
    All,
    /// Only the paper's answer.
    Paper,
}

/// Turns `last_index` into `last-index`.
const fn hyphened<const N: usize>(identifier: &str) -> [u8; N] {
    let mut word = [0; N];
    let mut at = 0;
    while at < N {
        let byte = identifier.as_bytes()[at];
        word[at] = if byte == b'_' { b'-' } else { byte };
        at += 1;
    }
    word
}

/// The name of an identifier in scenarios.
macro_rules! word {
    ($identifier:ident) => {{
        const WORD: &[u8] = &hyphened::<{ stringify!($identifier).len() }>(stringify!($identifier));
        match core::str::from_utf8(WORD) {
            Ok(word) => word,
            Err(_) => panic!("an identifier is text"),
        }
    }};
}

/// The first of its arguments.
macro_rules! first {
    ($first:literal $(, $rest:literal)*) => {
        $first
    };
}

/// Defines [`TABLE`], and lets [`RuleTable`] answer each rule of the core.
///
/// Each rule has this form, with the fields of [`Row`] in its body. Without `given`, all inputs are possible.
///
/// ```text
/// name_in_core as name_in_scenarios(input: Type) -> Answer {
///     "means",
///     given "possible",
///     "paper", Safe, "section",
///     "why",
/// }
/// ```
macro_rules! rules {
    ($($of_core:ident as $name:ident($($input:ident: $kind:ty),*) -> $answer:ty {
        $means:literal, $(given $possible:literal,)? $paper:literal, $safe:ident, $section:literal, $why:literal,
    })+) => {
        /// Every rule, in the order of the core.
        pub const TABLE: &[Row] = &[$(Row {
            name: word!($name),
            inputs: &[$(Named { name: word!($input), kind: <$kind as Input>::TYPE }),*],
            answer: <$answer as Input>::TYPE,
            means: $means,
            paper: $paper,
            possible: first!($($possible,)? "true"),
            safe: Safe::$safe,
            section: $section,
            why: $why,
        }),+];

        /// Numbers the rules in the order of the table.
        #[expect(non_camel_case_types, reason = "the names of the core")]
        #[derive(Clone, Copy)]
        enum RuleIndex {
            $($of_core,)+
        }

        impl RuleSet for RuleTable {
            $(#[inline]
            fn $of_core(&self, $($input: $kind),*) -> $answer {
                match self.edited(RuleIndex::$of_core) {
                    Some(expression) => <$answer>::read(expression.result(&[$(Input::value($input)),*])),
                    None => (Rules::PAPER.$of_core)($($input),*),
                }
            })+
        }

        impl RuleSet for WatchedRules<'_> {
            $(fn $of_core(&self, $($input: $kind),*) -> $answer {
                let answer = self.table.$of_core($($input),*);
                let is_broken = answer != (Rules::PAPER.$of_core)($($input),*);
                let rule = Rule(RuleIndex::$of_core as u8);
                self.asked.borrow_mut().push(AskedRule { rule, answer: answer.value(), is_broken });
                answer
            })+
        }

        /// The answers of a table of functions to all small inputs, rule by rule.
        #[cfg(test)]
        pub(crate) fn answers_of(rules: &Rules) -> Vec<super::small_inputs::Answers> {
            use super::small_inputs::Function;
            vec![$(Function::<($($kind,)*), $answer>::answers(rules.$of_core)),+]
        }
    };
}

rules! {
    majority as majority(voters: usize) -> usize {
        "The number of votes or copies that decide.",
        given "voters > 0",
        "voters / 2 + 1", Higher, "§5.2",
        "Two majorities have a server in common. It cannot vote for two leaders, and it knows each committed entry.",
    }
    joint_agreement as joint_majority(new: bool, old: bool) -> bool {
        "True if the votes or copies are enough for a decision in joint consensus. `new` is true if a majority of the new voters agrees. `old` is true if a majority of the old voters agrees.",
        "new and old", Lower, "§6",
        "If one side could decide alone, the old and the new voters could each elect a leader.",
    }
    vote_is_free as may_vote_for(voted_for: Option<ServerId>, candidate: ServerId) -> bool {
        "True if a server can vote for `candidate`. `voted-for` is its earlier vote in this term.",
        "voted-for = none or voted-for = candidate", Lower, "§5.2",
        "With two votes of one server, two candidates can win the same term.",
    }
    electorate as election_config(latest: Index, commit: Index) -> Index {
        "The answer is an index. A candidate counts its votes in the last configuration up to this index. `latest` is the index of the last configuration in its log. `commit` is its commit index.",
        "latest", Paper, "thesis §4.1",
        "A server uses a new configuration before it is committed. Otherwise a majority of the old voters and a majority of the new voters may have no server in common.",
    }
    vote_lapses as forgets_vote(vote_term: Term, term: Term) -> bool {
        "True if a server that becomes a follower forgets its vote. `vote-term` is the term of this vote. `term` is the server's term.",
        given "vote-term <= term",
        "vote-term < term", Lower, "§5.1",
        "If a server forgot its vote, it could vote again in the same term.",
    }
    votes_when_asked as answers_vote_request(voter: bool) -> bool {
        "True if a server can vote. `voter` is true if the server is a voter in the configuration that it knows.",
        "true", Lower, "thesis §4.1",
        "A new voter may not have received its configuration yet, and the candidate may need its vote.",
    }
    counts_vote as counts_vote(repeated: bool) -> bool {
        "True if a candidate counts a vote. `repeated` is true if it has already counted a vote of this server.",
        "not repeated", Lower, "§5.2",
        "The network can duplicate a vote. A majority consists of voters, not of messages.",
    }
    resets_timer as resets_timer(from_leader: bool, grants_vote: bool) -> bool {
        "True if a server resets its election timer after a vote request or a message of a leader. `from-leader` is true if the leader of the server's term has sent the message. `grants-vote` is true if the server grants its vote. A server also resets its timer when it starts an election.",
        given "not from-leader or not grants-vote",
        "from-leader or grants-vote", Higher, "§5.2, Figure 2",
        "If a server also reset its timer when it rejects a vote request, a candidate that cannot win could keep it from starting an election. Then the cluster has no leader. A lease relies on the reset after a message of the leader.",
    }
    last_told as candidate_last(last: Position, term: Term) -> Position {
        "The position that a candidate reports as the end of its log. `last` is the position of its last entry. `term` is its term before the election.",
        given "last.term <= term",
        "last", Lower, "§5.4.1",
        "Voters compare this position with their logs. If the candidate reports a position after its last entry, voters do not see that it lacks entries.",
    }
    up_to_date as up_to_date(candidate: Position, voter: Position) -> bool {
        "True if the candidate's log is at least as up to date as the voter's log. `candidate` and `voter` are the positions of their last entries.",
        "candidate.term > voter.term or candidate.term = voter.term and candidate.index >= voter.index", Lower, "§5.4.1",
        "Only a candidate with all committed entries may win. A leader never adds missing entries to its own log.",
    }
    sticks_to_leader as ignores_candidates(hears_leader: bool, check_quorum: bool, transfer: bool) -> bool {
        "True if a server ignores a vote request. `hears-leader` is true if it has heard from a leader recently. `check-quorum` is the setting. `transfer` is true if the leader has asked the candidate to start this election.",
        "hears-leader and check-quorum and not transfer", Higher, "thesis §4.2.3",
        "A removed server cannot disturb a leader that works, and no new leader is elected during a lease.",
    }
    pre_vote_despite_leader as grants_pre_vote(hears_leader: bool) -> bool {
        "True if a server can grant a pre-vote. `hears-leader` is true if it has heard from a leader recently. Without a leader, this rule is not applied.",
        "not hears-leader", All, "thesis §9.6",
        "A server that was disconnected does not replace a leader that works.",
    }
    asks_in as pre_vote_term(term: Term) -> Term {
        "The term of a server while it requests pre-votes. `term` is its term before this.",
        "term", Higher, "thesis §9.6",
        "If the server raises its term too early, the leader steps down, even if the server cannot win the election. If it lowers its term, it can vote twice in one term.",
    }
    adopts_term as adopts_term(message: &Message) -> bool {
        "True if a server adopts the newer term of a message. `message` is the kind of this message.",
        "true", Higher, "§5.1",
        "Old leaders and candidates step down when they learn of a newer term.",
    }
    accepts_leader as accepts_leader(leader_term: Term, term: Term) -> bool {
        "True if a server accepts entries from a leader. `leader-term` is the term of the leader's message. `term` is the server's term.",
        given "leader-term <= term",
        "leader-term >= term", Lower, "§5.1, Figure 2",
        "A delayed message of an old leader can otherwise replace entries that a newer leader has committed.",
    }
    answers_old_leader as answers_old_leader(leader_term: Term, term: Term) -> bool {
        "True if a server replies to a leader of an older term. `leader-term` is the leader's term. `term` is the server's term.",
        given "leader-term < term",
        "leader-term < term", All, "§5.1",
        "An old leader learns of the newer term from this reply, and steps down.",
    }
    may_hand_over as may_transfer(match_index: Index, last_index: Index) -> bool {
        "True if a leader can transfer its leadership to a follower. The follower's log is equal to the leader's log up to `match-index`. `last-index` is the leader's last index.",
        given "match-index <= last-index",
        "match-index = last-index", All, "thesis §3.10",
        "A server without the complete log does not win the election, and the cluster waits for a leader.",
    }
    previous_matches as previous_matches(previous: Position, own_term: Option<Term>) -> bool {
        "True if a follower accepts the entries after `previous`. `own-term` is the term of the follower's entry at the same index.",
        given "previous.index > 0 or own-term = 0",
        "own-term = previous.term", Lower, "§5.3",
        "If two logs have an entry with the same index and term, they are equal up to this entry. This check guarantees it.",
    }
    conflicts as conflicts(own_term: Term, leader_term: Term) -> bool {
        "True if a follower deletes one of its entries and all entries after it. `own-term` is the term of this entry. `leader-term` is the term of the leader's entry at the same index.",
        "own-term != leader-term", Paper, "§5.3",
        "A message can arrive late. Entries that are equal to the leader's entries may already be committed, so they must stay.",
    }
    follower_commit as follower_commit(leader_commit: Index, match_index: Index, last_index: Index) -> Index {
        "The commit index of a follower after a message with entries. This message proves that its log is equal to the leader's log up to `match-index`. `last-index` is the follower's last index.",
        given "match-index <= last-index",
        "min(leader-commit, match-index)", Lower, "§5.3",
        "The follower's entries after `match-index` can differ from the leader's entries.",
    }
    refusal_proves as match_after_rejection(previous: Index) -> Index {
        "When a follower rejects entries, the leader considers their logs equal up to this index. `previous` is the index at which the logs differ.",
        "0", Lower, "§5.3",
        "A rejection proves only that the logs differ at `previous`. It does not prove that they are equal anywhere.",
    }
    match_outlives as match_after_election(match_index: Index) -> Index {
        "A new leader considers a follower's log equal to its log up to this index. `match-index` is the value from an earlier term in which this server was the leader.",
        "0", Lower, "§5.3, Figure 2",
        "Another leader may have replaced the follower's entries since that term.",
    }
    counts_for_commit as counts_for_commit(entry_term: Term, term: Term) -> bool {
        "True if a leader commits an entry because a majority stores it. `entry-term` is the term of the entry. `term` is the leader's term.",
        given "entry-term <= term",
        "entry-term = term", Lower, "§5.4.2",
        "A later leader can replace an entry of an older term, even if a majority stores it (Figure 8).",
    }
    stream_begins as stream_begins(last: Position, own_term: Option<Term>) -> bool {
        "True if a leader starts a stream after `last`. The follower names this position of its log. `own-term` is the term of the leader's entry at the same index.",
        given "last.index > 0 or own-term = 0",
        "own-term = last.term", Lower, "§5.3",
        "If the two entries differ, the stream gives the follower a log that the leader does not have.",
    }
    stream_follows as stream_follows(previous: Position, match_index: Index, own_term: Option<Term>) -> bool {
        "True if a follower accepts the entries of a stream after `previous`. The stream has verified the follower's log up to `match-index`. `own-term` is the term of the follower's entry at the index of `previous`.",
        given "previous.index > 0 or own-term = 0",
        "previous.index <= match-index and (own-term = none or own-term = previous.term)", Lower, "§5.3",
        "The stream has compared the two logs only up to `match-index`. After it, an entry can be missing, or come from an old leader.",
    }
    heartbeat_proves as match_after_heartbeat(match_index: Index, last_index: Index) -> Index {
        "The index that a follower acknowledges when it answers a heartbeat, with `replication streaming`. The stream has verified its log up to `match-index`. `last-index` is its last index.",
        given "match-index <= last-index",
        "match-index", Lower, "§5.3",
        "Such a heartbeat contains no position in the log. It proves nothing about the entries after `match-index`.",
    }
    heartbeat_commit as heartbeat_commit(leader_commit: Index, match_index: Index, last_index: Index) -> Index {
        "The commit index that a follower learns from a heartbeat, with `replication streaming`. The stream has verified its log up to `match-index`. The leader and the follower both apply this rule, each with the last index of its log as `last-index`.",
        given "match-index <= last-index",
        "min(leader-commit, match-index)", Lower, "§5.3",
        "The follower's entries after `match-index` can differ from the leader's entries.",
    }
    snapshot_is_news as installs_snapshot(snapshot_index: Index, commit: Index) -> bool {
        "True if a server installs a snapshot. `snapshot-index` is the last index that the snapshot contains. `commit` is the server's commit index.",
        "snapshot-index > commit", Lower, "§7",
        "An old snapshot removes committed entries that came after it.",
    }
    snapshot_base as snapshot_base(last: Position, own_term: Option<Term>) -> Position {
        "When a server installs a snapshot, it keeps the entries after this position. If its log does not contain this position, it deletes its whole log. `last` is the last entry of the snapshot. `own-term` is the term of the server's entry at the same index.",
        "last", Paper, "§7",
        "If the server has a different entry at this index, the entries after it can conflict with the leader's entries.",
    }
    changes_by_log as changes_by_log() -> bool {
        "True if a membership change is an entry of the log.",
        "true", Higher, "§6",
        "All servers learn of the changes in the same order. No server decides with a configuration that is not in the log.",
    }
    needs_joint as needs_joint(changed_voters: usize) -> bool {
        "True if a membership change uses joint consensus. `changed-voters` is the number of voters that it adds or removes.",
        "changed-voters > 1", Higher, "§6, thesis §4.3",
        "If two or more voters change at once, a majority of the old voters and a majority of the new voters may have no server in common.",
    }
    may_change_again as may_change_again(latest: Index, commit: Index) -> bool {
        "True if a leader can start a membership change. `latest` is the index of the last configuration in its log. `commit` is its commit index.",
        "latest <= commit", Lower, "thesis §4.1",
        "Two changes at the same time change two voters. Then an old majority and a new majority may have no server in common.",
    }
    may_change_in_term as may_change_in_term(committed_term: Term, term: Term) -> bool {
        "True if a leader can start a membership change. `committed-term` is the term of its last committed entry. `term` is its term.",
        given "committed-term <= term",
        "committed-term = term", Lower, "thesis §4.1 (corrected in 2015)",
        "Other logs may still contain a change of an earlier leader. After the leader commits an entry of its own term, this change can no longer be committed.",
    }
    leaves_joint as leaves_joint(entered_term: Term, term: Term) -> bool {
        "True if a leader ends joint consensus. `entered-term` is the term in which joint consensus began. `term` is the leader's term.",
        given "entered-term <= term",
        "true", All, "§6",
        "The leader that began the change can crash. Then the next leader must complete the change.",
    }
    leads_unelectable as leads_after_removal(committed: bool) -> bool {
        "True if a leader continues to lead although it is no longer a voter. `committed` is true if its removal is committed.",
        "not committed", All, "§6",
        "A removed leader must first commit its own removal: if it steps down earlier, the cluster can get stuck. This simulator asks the rule only after the commit, so its runs do not show that.",
    }
    may_read as may_read(committed_term: Term, term: Term) -> bool {
        "True if a leader can answer reads. `committed-term` is the term of its last committed entry. `term` is its term.",
        given "committed-term <= term",
        "committed-term = term", Lower, "§8, thesis §6.4",
        "A new leader has all committed entries, but does not know yet which ones are committed.",
    }
    read_needs_round as read_needs_round(lease: bool) -> bool {
        "True if a read waits for a round of heartbeats. `lease` is true if the leader has a lease.",
        "not lease", Higher, "§8, thesis §6.4",
        "Another leader may exist already, with newer writes.",
    }
    lease_ends as lease_ends(confirmed: bool) -> bool {
        "True if a lease ends when its time is over. `confirmed` is true if a majority has answered the heartbeat that began the lease.",
        "true", Higher, "thesis §6.4.1",
        "After this time the followers can elect another leader.",
    }
}

impl Rule {
    /// Every rule.
    pub fn all() -> impl Iterator<Item = Rule> {
        (0..TABLE.len() as u8).map(Rule)
    }

    /// A rule by its name.
    pub fn find(name: &str) -> Option<Rule> {
        Rule::all().find(|rule| rule.name() == name)
    }

    /// Its row in the table.
    pub fn row(self) -> &'static Row {
        TABLE.get(usize::from(self.0)).expect("a rule is a place in the table")
    }

    /// Its name in scenarios.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// The paper's expression.
    pub fn paper(self) -> EditedRule {
        EditedRule::parse(&format!("{} = {}", self.name(), self.row().paper)).expect("the paper's expression is valid")
    }
}

/// The rules of a run: the paper's, except for those that were edited.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RuleTable {
    /// The edited expression for each row of [`TABLE`]. There is no list if no rule was edited.
    edited: Option<Box<[Option<Expression>]>>,
}

impl RuleTable {
    /// The paper's rules.
    pub const PAPER: RuleTable = RuleTable { edited: None };

    /// Replaces a rule.
    pub fn edit(&mut self, EditedRule { rule, expression }: EditedRule) {
        let rules = self.edited.get_or_insert_with(|| vec![None; TABLE.len()].into());
        rules[usize::from(rule.0)] = Some(expression);
    }

    #[inline]
    fn edited(&self, rule: RuleIndex) -> Option<&Expression> {
        self.edited.as_ref()?[rule as usize].as_ref()
    }
}

/// The rules of a run, which note each question that a server asks them.
#[derive(Debug)]
pub struct WatchedRules<'a> {
    table: &'a RuleTable,
    asked: RefCell<Vec<AskedRule>>,
}

/// The answer of a rule to a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AskedRule {
    /// The rule.
    pub rule: Rule,
    /// Its answer.
    pub answer: Value,
    /// True if the paper's rule gives another answer to the same inputs.
    pub is_broken: bool,
}

impl WatchedRules<'_> {
    /// Watches a table.
    pub fn new(table: &RuleTable) -> WatchedRules<'_> {
        WatchedRules { table, asked: RefCell::default() }
    }

    /// Returns the answers so far, in their order.
    pub fn into_answers(self) -> Vec<AskedRule> {
        self.asked.into_inner()
    }
}

/// The table as Markdown.
pub fn reference() -> String {
    let row = |&Row { name, inputs, means, paper, section, why, .. }: &Row| {
        let inputs = inputs.iter().map(|input| match input.kind {
            Type::Number => format!("`{}`", input.name),
            kind => format!("`{}`: {}", input.name, kind.describe()),
        });
        let inputs: Vec<String> = inputs.collect();
        [format!("`{name}`"), inputs.join("<br>"), format!("`{paper}`"), means.into(), with_section(why, section)]
    };
    rows(["`rule`", "Inputs", "Default", "Result", "Needed because"], TABLE.iter().map(row))
}

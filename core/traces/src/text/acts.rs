//! Finds the act in a line of debug output: a vote, a new role or a restart.
//!
//! Each act has a keyword such as `vote` or `leader`, and a method that gets the index of this keyword and checks the
//! words around it. An act that its clause denies, as in `will not vote for S1`, does not count.
//!
//! A number or a *sign* such as `=` is a word of its own, and is *attached* if no space precedes it.

use alloc::string::String;

use super::servers::{Expected, ROLES};
use super::words::{LineWords, Word};

/// Words in a clause about an event that did not happen.
const DENIALS: [&str; 29] = [
    "not", "no", "never", "cannot", "cant", "can't", "don't", "didn't", "doesn't", "won't", "isn't", "wasn't",
    "haven't", "hasn't", "without", "if", "unless", "before", "should", "could", "would", "will", "may", "might",
    "must", "longer", "already", "unable", "about",
];
/// The beginnings of such words.
const DENIAL_STEMS: [&str; 22] = [
    "reject", "refus", "den", "declin", "fail", "ignor", "stale", "outdat", "drop", "abort", "cancel", "insuff", "try",
    "tri", "attempt", "want", "wait", "lost", "los", "stop", "ceas", "pre",
];
/// Verbs about messages: a vote is requested or arrives.
const MESSAGE_STEMS: [&str; 14] = [
    "request", "ask", "send", "sent", "receiv", "got", "get", "collect", "need", "solicit", "pre", "count", "has",
    "have",
];
/// Verbs for a change of the role, if `to` or `into` follows.
const CHANGE_STEMS: [&str; 9] =
    ["convert", "switch", "turn", "transition", "chang", "promot", "transform", "mov", "back"];
/// Verbs for getting a majority.
const GAIN_STEMS: [&str; 10] = ["receiv", "got", "get", "has", "won", "win", "achiev", "obtain", "gain", "reach"];
/// Words between a verb and the new role.
const FILLERS: [&str; 14] =
    ["a", "an", "the", "new", "as", "to", "into", "state", "role", "of", "now", "了", "新", "的"];

/// The maximum number of words between a verb and the new role.
const MAX_FILLERS: usize = 8;
// The numbers of words beside a keyword that are searched for the rest of its act.
const GRANT_REACH: usize = 14;
const ELECTION_REACH: usize = 4;
const MAJORITY_REACH: usize = 3;
// The numbers of other words that can precede the candidate, as in `votes for the new S1`.
const MAX_SKIPPED_IN_VOTE: usize = 2;
const MAX_SKIPPED_IN_GRANT: usize = 3;
const MAX_SKIPPED_IN_CHINESE: usize = 4;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ActKind {
    /// A vote for a candidate; `None` is a vote for itself.
    Votes(Option<String>),
    Leads,
    /// The server is a follower or a candidate.
    OtherRole,
    Restart,
}

pub(super) struct Act {
    pub kind: ActKind,
    /// The range of its words. A vote ends after the name of the candidate.
    pub start: usize,
    pub end: usize,
    /// True if it is a conclusion from the line.
    pub is_implied: bool,
}

impl Act {
    fn new(kind: ActKind, start: usize, end: usize) -> Act {
        Act { kind, start, end, is_implied: false }
    }
}

impl<'a> LineWords<'a> {
    /// Returns the first act of the line. `OtherRole` or an implied leadership counts only if there is nothing else.
    pub(super) fn act(&self) -> Option<Act> {
        let has_refusal = self.all.iter().any(is_refusal);
        let mut fallback = None;
        for keyword in 0..self.all.len() {
            let vote = if has_refusal { None } else { self.vote_at(keyword) };
            match vote.or_else(|| self.role_or_restart_at(keyword)) {
                Some(act) if act.kind != ActKind::OtherRole && !act.is_implied => return Some(act),
                act => fallback = fallback.or(act),
            }
        }
        fallback
    }

    fn vote_at(&self, keyword: usize) -> Option<Act> {
        match &self.all[keyword] {
            word if word.has_stem(&["grant"]) => self.grants(keyword),
            word if word.is(&["vote", "votes", "voted", "voting"]) => self.votes_for(keyword),
            // "agrees", "votes for"
            word if word.contains(&["同意", "投票给", "投给"]) => {
                self.vote_for_next_server(keyword, keyword + 1, MAX_SKIPPED_IN_CHINESE)
            }
            _ => None,
        }
    }

    fn role_or_restart_at(&self, keyword: usize) -> Option<Act> {
        match &self.all[keyword] {
            word if word.is(&["leader", "leadership"]) => {
                self.becomes(keyword, ActKind::Leads).or_else(|| self.leader_elected(keyword))
            }
            word if word.is(&["election", "elections"]) => self.election(keyword),
            word if word.is(&["majority"]) => self.majority(keyword),
            word if word.is(&["candidate", "follower"]) => self.becomes(keyword, ActKind::OtherRole),
            word if word.has_stem(&["crash", "reboot", "restart"]) => self.restart(keyword),
            _ => None,
        }
    }

    /// Recognises `Granting Vote to S1` and `granted vote request from S1`, and not `vote granted by S1` or `from S1`.
    fn grants(&self, keyword: usize) -> Option<Act> {
        if !self.can_cast_vote(keyword) || !self.all.iter().any(|word| word.is(&["vote", "votes"])) {
            return None;
        }

        let mut follows_request = false;
        for (index, word) in self.all.iter().enumerate().skip(keyword + 1).take(GRANT_REACH) {
            let precedes_candidate = word.is(&["to", "for"])
                || is_arrow(&self.all[index - 1], word)
                || (word.is(&["from"]) && follows_request);
            if precedes_candidate
                && let Some(vote) = self.vote_for_next_server(keyword, index + 1, MAX_SKIPPED_IN_GRANT)
            {
                return Some(vote);
            }

            // `granted vote node=1 candidate=2`
            if word.is(&["candidate"])
                && let Some(candidate) = self.server(index, Expected::Candidate)
            {
                return Some(Act::new(ActKind::Votes(Some(candidate.name)), keyword, candidate.end));
            }

            if word.is(&["from", "by"]) {
                return None;
            }
            follows_request |= word.has_stem(&["request"]);
        }
        None
    }

    /// Recognises `votes for S1` and `Vote To 2`, and not `votedFor: 1`, which can be an old state.
    fn votes_for(&self, keyword: usize) -> Option<Act> {
        let preposition = self.get(keyword + 1)?;
        if !self.can_cast_vote(keyword) || preposition.is_attached || !preposition.is(&["for", "to"]) {
            return None;
        }
        self.vote_for_next_server(keyword, keyword + 2, MAX_SKIPPED_IN_VOTE)
    }

    /// Returns false if the clause denies the vote, or is about a vote that is requested or arrives.
    fn can_cast_vote(&self, keyword: usize) -> bool {
        let clause = self.clause_before(keyword);
        !has_denial(clause) && !clause.iter().any(|word| word.has_stem(&MESSAGE_STEMS))
    }

    /// Returns a vote for the server whose name starts at `from`, or up to `max_skipped` words later.
    fn vote_for_next_server(&self, keyword: usize, from: usize, max_skipped: usize) -> Option<Act> {
        let vote = |candidate, end| Some(Act::new(ActKind::Votes(candidate), keyword, end));
        for index in from..=from + max_skipped {
            let word = self.get(index)?;
            // In `me=2`, the pronoun is a label.
            let is_label = self.get(index + 1).is_some_and(|next| next.is_attached);
            if word.is(&["itself", "self", "himself", "herself", "myself", "me", "themselves"]) && !is_label {
                return vote(None, index + 1);
            }
            // `votes for term 5`
            if word.is(&["term", "t"]) {
                return None;
            }

            if let Some(candidate) = self.server(index, Expected::Candidate) {
                return vote(Some(candidate.name), candidate.end);
            }
            if self.allows_free_names
                && let Some(candidate) = self.hyphenated_server(index)
            {
                return vote(Some(candidate.name), candidate.end);
            }
            if word.small_number().is_some() {
                return vote(Some(word.text.into()), index + 1);
            }
        }
        None
    }

    /// Recognises a new role: `becomes the new leader`, `converting to leader`, `Candidate -> Leader`, `elected as
    /// leader`, `I am the leader`.
    fn becomes(&self, role: usize, kind: ActKind) -> Option<Act> {
        // `elected leader S2` is about another server, unlike `became leader node=2`.
        if self.server(role + 1, Expected::AnyServer).is_some() && !self.is_at(role + 2, &["="]) {
            return None;
        }

        let is_filler = |word: &Word| word.is(&FILLERS) || (word.is_sign() && !word.is(&[",", ";", "."]));
        let verb = self.all[..role].iter().rposition(|word| !is_filler(word))?;
        let fillers = &self.all[verb + 1..role];
        let happened =
            fillers.len() <= MAX_FILLERS && self.changes_role(verb, fillers) && !has_denial(self.clause_before(verb));
        happened.then_some(Act::new(kind, verb, role + 1))
    }

    /// Returns true if a verb and the filler words after it lead to a new role.
    fn changes_role(&self, verb: usize, fillers: &[Word]) -> bool {
        let has_to = fillers.iter().any(|word| word.is(&["to", "into"]));
        match &self.all[verb] {
            word if word.has_stem(&["becom", "becam"]) || word.is(&["elected", "am"]) => true,
            // `S1 is now the leader`
            word if word.is(&["is"]) => fillers.first().is_some_and(|word| word.is(&["now"])),
            // "becomes", "is elected", "turns into"
            word if word.contains(&["成为", "当选", "变为"]) => true,
            word if word.has_stem(&CHANGE_STEMS) => has_to,
            // The old role takes the place of the verb: `Candidate -> Leader`, `changes from candidate to leader`.
            word if word.is(&ROLES) => {
                let has_arrow = fillers.windows(2).any(|pair| is_arrow(&pair[0], &pair[1]))
                    || fillers.iter().any(|word| word.text == "→");
                let is_change = |word: &Word| word.has_stem(&["chang", "convert", "switch", "transition"]);
                has_arrow || (has_to && self.clause_before(verb).iter().any(is_change))
            }
            _ => false,
        }
    }

    /// Recognises `LEADER ELECTED!`, unless a server follows, which could be the leader.
    fn leader_elected(&self, keyword: usize) -> Option<Act> {
        let happened = self.is_at(keyword + 1, &["elected"])
            && !has_denial(self.clause_before(keyword))
            && self.first_server(keyword + 2..self.all.len()).is_none();
        happened.then_some(Act::new(ActKind::Leads, keyword, keyword + 1))
    }

    /// Recognises `won the election`, `election success` and `starts an election`.
    fn election(&self, keyword: usize) -> Option<Act> {
        let near = &self.all[keyword.saturating_sub(ELECTION_REACH)..(keyword + ELECTION_REACH).min(self.all.len())];
        if has_denial(near) || near.iter().any(|word| word.is(&["false", "result"])) {
            return None;
        }

        let has_won = near.iter().any(|word| word.is(&["won", "win", "wins", "winning"]));
        let outcome = self.all[keyword + 1..].iter().find(|word| !word.is_sign() && !word.is(&["is", "was"]));
        let kind = if has_won || outcome.is_some_and(|word| word.has_stem(&["succe"])) {
            ActKind::Leads
        } else if near.iter().any(|word| word.has_stem(&["start", "begin", "call", "kick", "launch", "initiat"])) {
            // This does not count as a vote for itself, because the printed term can be the previous one.
            ActKind::OtherRole
        } else {
            return None;
        };
        Some(Act::new(kind, keyword.saturating_sub(1), keyword + 1))
    }

    /// Recognises `receives majority votes in term 1`, which implies that the server is the leader.
    fn majority(&self, keyword: usize) -> Option<Act> {
        let is_of_votes = self.all[keyword + 1..].iter().take(MAJORITY_REACH).any(|word| word.is(&["vote", "votes"]));
        let clause = self.clause_before(keyword);
        let happened = is_of_votes && clause.iter().any(|word| word.has_stem(&GAIN_STEMS)) && !has_denial(clause);
        happened.then(|| Act { is_implied: true, ..Act::new(ActKind::Leads, keyword.saturating_sub(1), keyword + 1) })
    }

    /// Recognises `S1 restarts`, and not `S1 restarts its election timer`.
    fn restart(&self, keyword: usize) -> Option<Act> {
        let is_other_topic = |word: &Word| word.has_stem(&["elect", "time", "heart", "vote", "follow", "cand", "lead"]);
        let happened = !self.all.iter().any(is_other_topic) && !has_denial(self.clause_before(keyword));
        happened.then_some(Act::new(ActKind::Restart, keyword, keyword + 1))
    }

    /// Returns the words before `index` that are in the same clause.
    fn clause_before(&self, index: usize) -> &[Word<'a>] {
        let ends_clause = |word: &Word| word.is(&[";", ",", "，", "。", "and", "then", "so", "->"]);
        let start = self.all[..index].iter().rposition(ends_clause).map_or(0, |end| end + 1);
        &self.all[start..index]
    }
}

fn has_denial(words: &[Word]) -> bool {
    words.iter().any(|word| word.is(&DENIALS) || word.has_stem(&DENIAL_STEMS) || word.text.contains(['不', '没', '未']))
}

/// Returns true if a word rules out a vote anywhere in its line.
fn is_refusal(word: &Word) -> bool {
    word.is(&["false"]) || word.has_stem(&["reject", "refus", "den", "declin"]) || word.text.contains("拒绝")
}

fn is_arrow(first: &Word, second: &Word) -> bool {
    first.is(&["-", "="]) && second.text == ">"
}

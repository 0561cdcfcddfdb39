//! Reads the messages of Raft that a program in Go prints as structs, with the field names of the paper.
//!
//! Positions count words. `VoteGranted:true` has four: `Vote`, the *attached* `Granted`, the *sign* `:`, and `true`.

use alloc::format;
use alloc::string::String;
use core::ops::Range;

use raft_core::Term;

use super::words::{LineWords, Word};

pub(super) struct GrantedVote {
    pub term: Term,
    pub voter: String,
    pub candidate: String,
}

impl<'a> LineWords<'a> {
    /// Reads a vote request with its reply. In both of these lines, S2 votes for S0:
    ///
    /// - `{Node 2}'s state is … {Term:1, CandidateId:0, …} and RequestVoteReply {Term:1, VoteGranted:true}`
    /// - `{Node 0} receives … {Term:1 VoteGranted:true} from {Node 2} after sending … {Term:1 CandidateId:0 …}`
    pub(super) fn granted_vote_reply(&self) -> Option<GrantedVote> {
        let granted_field = self.field_name("vote", "grant")?;
        let granted = self.all[granted_field.end..].iter().find(|word| !word.is_sign())?;
        if !granted.is(&["true"]) {
            return None;
        }

        let candidate_field = self.field_name("candidate", "id")?;
        let (number, _value_end) = self.value_of_label(candidate_field.end)?;
        let (_, term) = self.struct_around(candidate_field.start)?;
        let candidate = format!("S{number}");

        // The candidate prints `receives … from {Node 2}`. Otherwise the voter prints the line, and comes first in it.
        let from = self.all.iter().position(|word| word.is(&["from"]));
        // The name starts in one of the next two words, because a brace is a word too.
        let voter = match from.and_then(|from| self.first_server(from + 1..from + 3)) {
            Some(sender) if sender.name != candidate => sender,
            _ => self.first_server(0..self.all.len())?,
        };
        Some(GrantedVote { term, voter: voter.name, candidate })
    }

    /// Returns the term and the leader in `{Term:1 LeaderId:2 PrevLogIndex:0 …}`.
    pub(super) fn append_entries_request(&self) -> Option<(Term, String)> {
        let leader_field = self.field_name("leader", "id")?;
        let (number, _) = self.value_of_label(leader_field.end)?;
        let (words, term) = self.struct_around(leader_field.start)?;

        // The printed state of a server also has a leader, which may belong to an earlier term.
        let is_request =
            words.windows(2).any(|pair| pair[0].has_stem(&["prev"]) && pair[1].is_attached && pair[1].is(&["log"]));
        is_request.then(|| (term, format!("S{number}")))
    }

    /// Finds a name with two words, such as `CandidateId`.
    fn field_name(&self, first: &str, second_stem: &str) -> Option<Range<usize>> {
        let is_name = |pair: &[Word]| pair[0].is(&[first]) && pair[1].is_attached && pair[1].has_stem(&[second_stem]);
        let start = self.all.windows(2).position(is_name)?;
        Some(start..start + 2)
    }

    /// Returns the words in the braces around `index`, and the value of their field `Term`, which must not be 0.
    fn struct_around(&self, index: usize) -> Option<(&[Word<'a>], Term)> {
        let open = self.all[..index].iter().rposition(|word| word.is(&["{"]))?;
        let close = index + self.all[index..].iter().take_while(|word| !word.is(&["}"])).count();

        // `LastLogTerm` is the term of an entry.
        let is_term_field = |at: &usize| self.all[*at].is(&["term"]) && !self.all[at - 1].has_stem(&["log", "last"]);
        let label = (open..close).find(is_term_field)?;
        let (term, _) = self.value_of_label(label + 1)?;
        (term > 0).then_some((&self.all[open..close], Term(term)))
    }
}

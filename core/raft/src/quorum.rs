//! Agreement: a majority, and in joint consensus a majority of both sets (§6).
//!
//! Elections, commits and reads all count voters here. Any two majorities of one set share a server, so each decision
//! involves a server that took part in the previous one.

use crate::ids::{Index, ServerId};
use crate::membership::Membership;
use crate::rules::RuleSet;

/// The state of a vote. Of two sets of voters, it is the one that is further from agreement.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Tally {
    /// The number of voters that agree.
    pub have: usize,
    /// The number of voters that must agree.
    pub need: usize,
    /// The number of voters.
    pub of: usize,
    /// True if there is agreement.
    pub agreed: bool,
}

/// The maximum number of voters for the fast path of [`Membership::agreed_index`].
const FEW_VOTERS: usize = 8;

impl Membership {
    /// Counts the voters that agree on something.
    pub fn tally(&self, rules: &impl RuleSet, agrees: impl Fn(ServerId) -> bool) -> Tally {
        let new = tally_set(&self.voters, rules, &agrees);
        if !self.is_joint() {
            return new;
        }

        let old = tally_set(&self.outgoing, rules, &agrees);
        let agreed = rules.joint_agreement(new.agreed, old.agreed);

        // This compares the missing votes, `need - have`, without a subtraction that could go below 0. The sums
        // saturate because a broken rule can need any number of voters.
        let is_old_worse = old.have.saturating_add(new.need) < new.have.saturating_add(old.need);
        let worse = if is_old_worse { old } else { new };
        Tally { agreed, ..worse }
    }

    /// In joint consensus, counts the old voters and the new ones that agree on something.
    pub fn joint_tally(&self, rules: &impl RuleSet, agrees: impl Fn(ServerId) -> bool) -> Option<(Tally, Tally)> {
        self.is_joint().then(|| (tally_set(&self.outgoing, rules, &agrees), tally_set(&self.voters, rules, &agrees)))
    }

    /// Returns the highest index that a majority has reached, or `beyond` if that is higher. `matched` gives the index
    /// of each voter.
    pub fn agreed_index(&self, beyond: Index, rules: &impl RuleSet, matched: impl Fn(ServerId) -> Index) -> Index {
        if !self.is_joint() && self.voters.len() <= FEW_VOTERS {
            return self.agreed_by_few(beyond, rules, matched);
        }

        let mut agreed = beyond;
        for id in self.voters.iter().chain(&self.outgoing) {
            let index = matched(*id);
            if index > agreed && self.tally(rules, |id| matched(id) >= index).agreed {
                agreed = index;
            }
        }
        agreed
    }

    /// The fast path of `agreed_index` for one small set of voters: it calls `matched` only once for each.
    fn agreed_by_few(&self, beyond: Index, rules: &impl RuleSet, matched: impl Fn(ServerId) -> Index) -> Index {
        let need = rules.majority(self.voters.len());
        let mut indexes = [beyond; FEW_VOTERS];
        let indexes = &mut indexes[..self.voters.len().min(FEW_VOTERS)];
        for (index, id) in indexes.iter_mut().zip(&self.voters) {
            *index = matched(*id);
        }

        let is_on_majority = |index: Index| indexes.iter().filter(|other| **other >= index).count() >= need;
        let mut agreed = beyond;
        for &index in indexes.iter() {
            if index > agreed && is_on_majority(index) {
                agreed = index;
            }
        }
        agreed
    }
}

fn tally_set(voters: &[ServerId], rules: &impl RuleSet, agrees: &impl Fn(ServerId) -> bool) -> Tally {
    let have = voters.iter().filter(|id| agrees(**id)).count();
    let of = voters.len();
    let need = rules.majority(voters.len());
    Tally { have, need, of, agreed: have >= need }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Rules;
    use alloc::vec::Vec;

    fn servers(ids: &[u32]) -> Vec<ServerId> {
        ids.iter().copied().map(ServerId).collect()
    }

    #[track_caller]
    fn check(voters: &[u32], outgoing: &[u32], agree: &[u32], expected: bool) {
        let membership = Membership { voters: servers(voters), outgoing: servers(outgoing), ..Membership::default() };
        let tally = membership.tally(&Rules::PAPER, |id| agree.contains(&id.0));
        assert_eq!(tally.agreed, expected, "{agree:?} of {voters:?} and {outgoing:?}");
    }

    #[test]
    fn joint_consensus_needs_a_majority_of_both() {
        check(&[1, 2, 3], &[], &[1, 3], true);
        check(&[1, 2, 3], &[], &[3, 4, 5], false);
        check(&[1, 4, 5], &[1, 2, 3], &[1, 4, 5], false);
        check(&[1, 4, 5], &[1, 2, 3], &[1, 2, 3], false);
        check(&[1, 4, 5], &[1, 2, 3], &[1, 2, 4], true);
        check(&[4, 5], &[1, 2, 3], &[2, 3, 4, 5], true);
        check(&[], &[], &[1], false);
    }

    #[test]
    fn the_agreed_index_is_the_highest_that_enough_have_reached() {
        let at = |voters: &[u32], outgoing: &[u32], reached: &[u64]| {
            let membership =
                Membership { voters: servers(voters), outgoing: servers(outgoing), ..Membership::default() };
            membership.agreed_index(Index(0), &Rules::PAPER, |id| Index(reached[id.0 as usize - 1])).0
        };
        assert_eq!(at(&[1, 2, 3], &[], &[5, 3, 2]), 3);
        assert_eq!(at(&[1, 2, 3, 4], &[], &[5, 4, 3, 2]), 3);
        assert_eq!(at(&[1, 4, 5], &[1, 2, 3], &[9, 1, 3, 7, 8]), 3);
        assert_eq!(at(&[1], &[], &[4]), 4);
        // More voters than the fast path takes.
        assert_eq!(at(&[1, 2, 3, 4, 5, 6, 7, 8, 9], &[], &[1, 1, 1, 1, 5, 5, 5, 5, 5]), 5);
        assert_eq!(at(&[1, 2, 3, 4, 5, 6, 7, 8, 9], &[], &[1, 1, 1, 1, 1, 5, 5, 5, 5]), 1);
    }

    /// In joint consensus, the tally shows the set that lacks more votes.
    #[test]
    fn a_tally_is_of_the_set_that_is_further_from_agreement() {
        #[track_caller]
        fn check(rules: &impl RuleSet, new: (u32, usize), old: (u32, usize), expected: Tally) {
            let (voters, outgoing): (Vec<u32>, Vec<u32>) = ((1..=new.0).collect(), (11..=10 + old.0).collect());
            let membership =
                Membership { voters: servers(&voters), outgoing: servers(&outgoing), ..Membership::default() };
            let agrees = |id: ServerId| if id.0 > 10 { id.0 as usize <= 10 + old.1 } else { id.0 as usize <= new.1 };
            assert_eq!(membership.tally(rules, agrees), expected);
        }
        let tally = |have, need, of, agreed| Tally { have, need, of, agreed };
        check(&Rules::PAPER, (5, 3), (5, 2), tally(2, 3, 5, false));
        check(&Rules::PAPER, (3, 2), (5, 3), tally(2, 2, 3, true));
        check(&Rules::PAPER, (3, 1), (3, 2), tally(1, 2, 3, false));
        check(&Rules::PAPER, (3, 0), (5, 1), tally(0, 2, 3, false));
        let either = Rules { joint_agreement: |new, old| new || old, ..Rules::PAPER };
        check(&either, (3, 2), (3, 1), tally(1, 2, 3, true));
    }
}

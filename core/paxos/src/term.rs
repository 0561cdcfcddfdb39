//! Each term belongs to one server, so a term has one candidate and votes cannot split.
//!
//! The servers take turns: S1 owns the terms 1, 16, 31, …, and S15 owns 15, 30, 45, ….

use raft_core::{ServerId, Term};

/// The highest number of a server. It is fixed, because a term must keep its owner whatever the size of the cluster is.
pub const OWNERS: u64 = 15;

/// Returns the server that owns a term above 0.
pub fn owner(term: Term) -> ServerId {
    ServerId(((term.0 + OWNERS - 1) % OWNERS + 1) as u32)
}

/// Returns the first term of a server after `term`, if so many owners take turns.
pub fn next(term: Term, server: ServerId, owners: u64) -> Term {
    let first = term.0 + 1;
    // This is `server - first` modulo `owners`, without a negative number on the way.
    let terms_to_skip = (u64::from(server.0) + owners - first % owners) % owners;
    Term(first + terms_to_skip)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_term_of_a_server_is_the_first_that_it_owns() {
        for server in (1..=15).map(ServerId) {
            for term in 0..50 {
                let first = (term + 1..).map(Term).find(|later| owner(*later) == server);
                assert_eq!(Some(next(Term(term), server, OWNERS)), first);
            }
        }
    }
}

//! Checks of a run: the safety properties of Figure 3 and the lemmas behind them, stalls, linearizable client
//! histories, and the predicates that a scenario expects.

pub mod safety;
pub mod lemmas;
pub(crate) mod read_freshness;
pub mod liveness;
pub mod stability;
pub mod linearizability;
pub mod predicates;
pub mod verdict;

//! The additions of version 0.1.11 to the public API, without `#[doc(hidden)]` items.

use raft_core::{Config, ConfigError, Index, Node, Time};
use raft_sim_engine::metrics::seeds::ExtraMetrics;

fn additions() {
    function!(Config::check: (&Config) -> Result<(), ConfigError>);
    some_variants!(ConfigError { ElectionTimeout { start: Time, end: Time }, LeaseWithoutCheckQuorum });
    some_variants!(ConfigError { Heartbeat { heartbeat: Time, min_timeout: Time }, ClockDrift { percent: u64 } });
    traits!(ConfigError: Copy + Eq + std::error::Error);
    function!(Node::commit_to_store: (&Node) -> Index);
    let _: Index = Index::MAX;
    some_fields!(ExtraMetrics { is_unchecked: bool });
}

//! The additions of version 0.1.12 to the public API, without `#[doc(hidden)]` items.

use raft_core::Config;

fn additions() {
    function!(Config::production: () -> Config);
}

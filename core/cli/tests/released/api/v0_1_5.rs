//! The additions of version 0.1.5 to the public API, without `#[doc(hidden)]` items.

use raft_sim::text::Text;
use raft_sim_classroom::lesson::Detour;

fn lessons() {
    some_fields!(Detour { price: Option<String> });
    function!(Detour::verdict: (&Detour) -> Option<Text>);
}

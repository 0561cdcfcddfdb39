//! The additions of version 0.1.6 to the public API, without `#[doc(hidden)]` items.

use raft_sim::scenario::parse::Lines;
use raft_sim_classroom::lesson::{Detour, LessonStop};
use raft_sim_engine::world::run::Failure;

fn additions() {
    function!(Detour::stops: (&Detour) -> &[LessonStop]);
    function!(Detour::control_stops: (&Detour) -> &[LessonStop]);
    function!(Failure::line: (&Failure, &Lines) -> u32);
    function!(raft_sim_picture::text::grouped: (u64) -> String);
}

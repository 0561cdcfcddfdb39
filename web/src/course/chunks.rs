//! The split points of this feature: the code that it loads on demand.

use raft_sim_engine::world::run::Run;

use crate::host::loading::split_points;
use crate::state::learning::course::Watch;

split_points! {
    /// The grading of an exercise.
    pub(super) static COURSE: CourseCards in Course {
        is_solved: fn(&mut Watch, &Run) -> bool = Watch::is_solved;
    }
}

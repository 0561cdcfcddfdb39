//! The split points of this feature. Its answers are in the details chunk, and only these functions need the tools.

use leptos::prelude::*;

use super::{slow_writes_view, solution};
use crate::host::loading::split_points;
use crate::state::page::Page;

split_points! {
    /// The search for steps, and the experiments that find a bottleneck.
    pub(super) static TOOLS: WhyTools in Tools {
        search: fn(Page) = solution::start_search;
        slow_writes: fn() -> AnyView = || slow_writes_view::SlowWrites().into_any();
    }
}

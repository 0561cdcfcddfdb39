//! The split points of this feature: the code that it loads on demand.

use leptos::prelude::*;

use super::own_cluster_view;
use crate::host::loading::split_points;

split_points! {
    /// The form for the user's own cluster.
    pub(super) static TOOLS: AnswerTools in Tools {
        own_cluster: fn() -> AnyView = || own_cluster_view::OwnClusterForm().into_any();
    }
}

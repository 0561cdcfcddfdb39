//! The diagram in a link to a story. A story has its *own* one, with which it opens, and a link names only another.

use raft_library::stories::Story;
use raft_sim_engine::share_link::route::Diagram;
use raft_sim_scenario::Scenario;

use crate::state::workspace::DiagramKind;

/// Returns the diagram that a link to a story shows; `None` for the cluster.
pub fn opened_by_link(story: &Scenario, linked: Option<Diagram>) -> Option<DiagramKind> {
    match linked {
        None => Story::told_by(story).is_some_and(Story::is_about_roles).then_some(DiagramKind::Roles),
        Some(Diagram::Cluster) => None,
        Some(Diagram::Roles) => Some(DiagramKind::Roles),
        Some(Diagram::Sequence) => Some(DiagramKind::SpaceTime),
    }
}

/// Returns what a link to a story must name to show a diagram, or the cluster for `None`.
pub fn named_in_link(story: &Scenario, shown: Option<DiagramKind>) -> Option<Diagram> {
    let name = match shown {
        None => Diagram::Cluster,
        Some(DiagramKind::Roles) => Diagram::Roles,
        Some(DiagramKind::SpaceTime) => Diagram::Sequence,
    };
    (shown != opened_by_link(story, None)).then_some(name)
}

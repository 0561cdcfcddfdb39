//! A diagram of a story's position that is only to look at, for the preview of an embed.

use leptos::prelude::*;
use raft_sim_explain::export::Chronicle;
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::marks::Mark;
use raft_sim_picture::roles::{Layout, Roles};
use raft_sim_picture::{Arrangement, Picture, View};

use crate::drawing::spacetime::figure;
use crate::drawing::still::StillPicture;
use crate::drawing::translated;
use crate::host::loading::split_points;
use crate::state::story::chronicle::transitions_in;
use crate::state::workspace::DiagramKind;

/// The size at which a diagram is drawn, before a stylesheet shrinks it.
const WIDTH: f64 = 640.0;
const HEIGHT: f64 = 288.0;

split_points! {
    /// The preview, which is empty for a very long story.
    pub(crate) static DIAGRAM_PREVIEW: DiagramPreview in Diagrams {
        draw: fn(DiagramKind, &Walk) -> AnyView = draw;
    }
}

fn draw(kind: DiagramKind, position: &Walk) -> AnyView {
    let Some(chronicle) = Chronicle::of(position.story()) else { return ().into_any() };
    let mut view = View::new(WIDTH, HEIGHT, Arrangement::Ring);
    view.labels = &position.story().labels;
    view.translate = translated;

    let mut picture = Picture::default();
    picture.seating.width = WIDTH;
    picture.seating.height = HEIGHT;
    picture.marks = match kind {
        DiagramKind::Roles => roles(&chronicle, position, &view),
        DiagramKind::SpaceTime => {
            let now = chronicle.position(chronicle.moves_at(position), position.world().now());
            figure::of_story(&chronicle, now).marks(&view)
        }
    };
    view! { <StillPicture picture=Box::new(move || picture.clone()) /> }.into_any()
}

fn roles(chronicle: &Chronicle, position: &Walk, view: &View<'_>) -> Vec<Mark> {
    let moment = position.moment();
    let (transitions, extra_boxes) = transitions_in(chronicle, chronicle.moves_at(position));
    let roles = Roles::of(&moment, position.world(), &transitions, extra_boxes);
    Layout::new(&roles, view).marks()
}

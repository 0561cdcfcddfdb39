//! A diagram of a story's position that is only to look at, for the preview of an embed.

use leptos::prelude::*;
use raft_sim_explain::export::Chronicle;
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::geometry::{path, translate};
use raft_sim_picture::roles::{Layout, Roles};
use raft_sim_picture::{Arrangement, Picture, View};

use crate::dom::loading::split_points;
use crate::drawing::spacetime::figure::{Figure, Sheet};
use crate::drawing::spacetime::{Caption, ENDS};
use crate::drawing::still::StillPicture;
use crate::drawing::translated;
use crate::state::chronicle::transitions_in;
use crate::state::workspace::DiagramKind;
use crate::text::language::t;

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
    match kind {
        DiagramKind::Roles => roles(&chronicle, position),
        DiagramKind::SpaceTime => sequence(&chronicle, position),
    }
}

fn roles(chronicle: &Chronicle, position: &Walk) -> AnyView {
    let moment = position.moment();
    let (transitions, extra_boxes) = transitions_in(chronicle, chronicle.moves_at(position));
    let roles = Roles::of(&moment, position.world(), &transitions, extra_boxes);
    let mut view = View::new(WIDTH, HEIGHT, Arrangement::Ring).with_eight_hues();
    view.labels = &position.story().labels;
    view.translate = translated;

    let mut picture = Picture::default();
    picture.seating.width = WIDTH;
    picture.seating.height = HEIGHT;
    picture.marks = Layout::new(&roles, &view).marks();
    view! { <StillPicture picture=Box::new(move || picture.clone()) /> }.into_any()
}

fn sequence(chronicle: &Chronicle, position: &Walk) -> AnyView {
    let until = chronicle.position(chronicle.moves_at(position), position.world().now());
    let Figure { drawing, axis, line_names, times, labels, .. } =
        Figure::of_story(chronicle, until, Sheet { width: WIDTH, height: HEIGHT, say: t });

    let plain = [
        ("axis", &axis),
        ("parted-time", &drawing.parted),
        ("line", &drawing.lines),
        ("silent", &drawing.silent),
        ("lost-heartbeats", &drawing.lost_heartbeats),
        ("stands-line", &drawing.candidates),
        ("lost", &drawing.lost),
        ("crashed", &drawing.crashes),
    ];
    let plain = plain.map(|(class, path)| (class.to_owned(), path.clone()));
    let calls = ENDS.into_iter().zip(&drawing.calls).map(|(end, path)| (format!("call {end}"), path.clone()));
    let tinted = drawing.tinted().map(|(class, tint, path)| (format!("{class} hue{tint}"), path.to_owned()));
    let paths = plain.into_iter().chain(calls).chain(tinted).map(|(class, d)| view! { <path class=class d=d /> });

    let all_captions = [("lane-name", &line_names), ("tick", &times), ("label", &labels), ("asked", &drawing.asked)];
    let text = |class: &'static str, Caption { at, words }: &Caption| {
        view! {
            <text class=class transform=translate(*at)>
                {t(words)}
            </text>
        }
    };
    let texts = all_captions.into_iter().flat_map(|(class, all)| all.iter().map(move |caption| text(class, caption)));

    view! {
        <div class="space-time sequence">
            <svg aria-hidden="true" viewBox=path(&[("0 0 ", WIDTH), (" ", HEIGHT)], "")>
                {paths.collect_view()}
                {texts.collect_view()}
            </svg>
        </div>
    }
    .into_any()
}

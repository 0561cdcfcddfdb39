//! The description of the picture for screen readers.

use leptos::prelude::*;
use raft_sim_picture::description::{in_words, mechanisms_in_words};
use raft_sim_scenario::text::Text;

use super::description::summary;
use crate::dom::flow::Anew;
use crate::drawing::ClusterState;
use crate::drawing::partition::network;
use crate::state::page::{PICTURE_SUMMARY, Page, use_page};
use crate::state::playback::{Playback, Reader};
use crate::text::language::t;

/// The description of the picture. It is updated while time stands still.
#[component]
pub fn PictureSummary() -> impl IntoView {
    let page = use_page();
    let description = move || {
        let sentences = page.cluster.with(|cluster| page.watch(|playback| describe_picture(page, cluster, playback)));
        view! { <span>{sentences.iter().map(|sentence| t(sentence) + " ").collect::<String>()}</span> }
    };

    view! {
        <p class="unseen" id=PICTURE_SUMMARY>
            <Anew view=description />
        </p>
    }
}

fn describe_picture(page: Page, cluster: &ClusterState, playback: &Playback) -> Vec<Text> {
    let mut moment = page.shown_moment(playback);
    // In a chapter, the controls of the picture name the messages.
    if playback.is_lesson() {
        moment.messages.clear();
    }

    // Lessons and levels are *staged*.
    if playback.is_staged() {
        [in_words(&moment), network(cluster)].concat()
    } else if let Some(cover) = playback.reader().and_then(Reader::cover) {
        let world = cover.walk.world();
        [summary(&ClusterState::of(world), world), mechanisms_in_words(&moment)].concat()
    } else {
        [summary(cluster, playback.world()), mechanisms_in_words(&moment)].concat()
    }
}

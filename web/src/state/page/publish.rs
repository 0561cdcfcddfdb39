//! Copies the state of the run into the signals. `app/render.rs` does so while it draws, and nothing else writes them.

use super::{Model, Page};
use crate::drawing::ClusterState;
use crate::drawing::geometry::scrub;
use crate::host;
use crate::signal::*;
use crate::state::playback::{Playback, Reader};
use crate::state::run::turns::{RenderPart, RenderPlan};

impl Page {
    /// Publishes the position in the open story. Returns true if it has changed.
    pub(crate) fn publish_bookmark(self, playback: &Playback) -> bool {
        let bookmark = playback.reader().map(Reader::bookmark);
        let has_changed = self.bookmark.with_untracked(|known| *known != bookmark);
        if has_changed {
            self.bookmark.set(bookmark);
            // Two captions of a story can have the same event and time.
            self.notify_moment();
        }
        has_changed
    }

    /// Publishes the servers, clients and links. Returns true if a server has changed.
    pub(crate) fn publish_cluster(self, playback: &Playback) -> bool {
        let cluster = ClusterState::of(playback.world());
        let have_servers_changed = self.cluster.with_untracked(|known| known.servers != cluster.servers);
        self.cluster.set_if_new(cluster);
        have_servers_changed
    }

    /// Publishes the moment and the state of play, as far as they are due.
    pub(crate) fn publish_playback(self, model: &mut Model, plan: RenderPlan) {
        let playback = &model.playback;
        if plan.draws(RenderPart::Diagram) {
            self.scrub_bar.set_if_new((playback.history.version, scrub::span(playback.end())));
        }

        self.branches.set_if_new(playback.branches().len());
        self.playing.set_if_new(playback.is_playing());
        self.is_between_stops.set_if_new(playback.is_between_stops());
        self.halt.set_if_new(playback.halt().cloned());

        if plan.recomputes {
            self.moment.set_if_new((playback.world().events(), playback.now()));
            // The setting for reduced motion can change at any time.
            model.reduced_motion = host::reduced_motion();
        }
    }

    /// Runs the subscribers of the present moment again, although its event and its time are the same.
    pub(crate) fn notify_moment(self) {
        self.moment.update(|_| ());
    }
}

//! Reading the open run, moving it, and opening another one. `state/run/editing.rs` changes it.
//!
//! A run is the execution of a scenario. Its labels only affect how it is shown: the names of the servers, the first
//! column of the logs, and whether it looks like a story that was drawn on the whiteboard.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_picture::Arrangement;
use raft_sim_picture::stop::Surface;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;

use super::fixed_times::is_arranged;
use super::open_run::OpenRun;
use crate::host;
use crate::signal::*;
use crate::state::embed_options::rows_fit;
use crate::state::page::{Page, Roster};
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;
use crate::text::language;

impl Page {
    /// Reads the run without subscribing. A view that must follow it calls [`Page::watch`].
    pub fn read<T>(&self, read: impl FnOnce(&Playback) -> T) -> T {
        self.with(|model| read(&model.playback))
    }

    /// Reads the run, and subscribes to the present moment.
    pub fn watch<T>(&self, read: impl FnOnce(&Playback) -> T) -> T {
        self.moment.track();
        self.read(read)
    }

    /// Reads the world of the present moment, without subscribing.
    pub fn world<T>(&self, read: impl FnOnce(&World) -> T) -> T {
        self.read(|playback| read(playback.world()))
    }

    /// Returns the scenario of the run.
    pub fn scenario(&self) -> Arc<Scenario> {
        self.read(|playback| playback.scenario().clone())
    }

    /// Returns the scenario for a link, an embed or an export: see [`Playback::shared_scenario`].
    pub fn shared_scenario(&self) -> Arc<Scenario> {
        self.read(Playback::shared_scenario)
    }

    /// Returns the canonical text of the run, as it leaves the page.
    pub fn text(&self) -> String {
        raft_sim_scenario::format(&self.shared_scenario())
    }

    /// Returns the title of the scenario, or another text if it has none. An exam hides the title.
    pub fn title_or(&self, fallback: &str) -> String {
        let title = self.title.get();
        if title.is_empty() || self.embed_options.exam { fallback.to_owned() } else { title }
    }

    /// Returns the labels of the run.
    pub fn labels(&self) -> Labels {
        self.read(|playback| playback.labels().clone())
    }

    /// Moves the run or changes how it plays, and shows the result. An unfinished move ends, because it would lead away
    /// from that result.
    pub(crate) fn change<T>(&self, change: impl FnOnce(&mut Playback) -> T) -> T {
        self.update(|model| model.playback.cancel_move());
        self.adjust(change)
    }

    /// Like [`Page::change`], for a change that leaves the moment alone. An unfinished seek goes on.
    pub(crate) fn adjust<T>(&self, change: impl FnOnce(&mut Playback) -> T) -> T {
        let result = self.update(|model| {
            model.playback.cancel_move_but_seek();
            model.note_change();
            change(&mut model.playback)
        });
        self.refresh();
        result
    }

    /// Opens another run at a time, in the same activity.
    pub fn open_run(&self, run: OpenRun, at: Time, playing: bool) {
        self.reset_selections();
        self.update(|model| {
            model.playback = Playback::open(run);
            model.playback.is_inline = self.embed_options.is_inline;
        });
        self.mark_unedited();
        self.show_new_run(at, playing);
    }

    /// Forgets what the page has shown of the previous run, and takes the new one from its start to a time.
    pub(crate) fn show_new_run(&self, at: Time, playing: bool) {
        self.needs_rows.set_if_new(self.opens_with_logs(&self.scenario()));
        // An error can be the reason why this run opens.
        if self.notice.with_untracked(|notice| notice.as_ref().is_some_and(|notice| notice.is_info)) {
            self.dismiss_notice();
        }

        self.update(|model| {
            model.is_untouched = false;
            model.origin = None;
            model.linked_end = Time::ZERO;
            model.painter.forget();
            model.cluster_screen.settle();
            model.cluster_screen.reset_scale();
            model.opened_runs += 1;
        });
        self.adapt_playback();
        self.pace.set(self.read(|playback| playback.pace));
        self.notify_extras();

        if at > Time::ZERO {
            self.seek(at);
        } else {
            // If the scenario starts with a text for the user, the run waits from the start.
            self.refresh();
        }

        // Users who ask for less motion start the run themselves.
        if playing && self.with(|model| model.playback.halt().is_none() && !model.reduced_motion) {
            self.play();
        }
    }

    /// Returns true if an embed or the viewer shows this run as rows with logs, and not as a ring.
    fn opens_with_logs(&self, run: &Scenario) -> bool {
        if !self.is_embed {
            return Surface::Viewer.arrangement(run, self.is_library_story(run)) == Arrangement::Rows;
        }

        // The viewer shrinks its picture until the rows fit.
        let has_room = self.layout.get_untracked() == Layout::Viewer || rows_fit(run.servers.len(), host::height());
        has_room && self.embeds_logs_of(run)
    }

    /// Updates everything that depends on the run as a whole, if the run has changed. Each picture starts with this, so
    /// an action cannot forget it.
    pub(crate) fn follow_run(&self, playback: &Playback) {
        language::use_names(playback.labels());

        let world = playback.world();
        // A step can start a server.
        let has_same_servers = self.roster.with_untracked(|roster| roster.servers.len() == world.servers().len());
        if self.version.get_untracked() == playback.version() && has_same_servers {
            return;
        }

        let clients = world.clients().iter().map(|client| client.id).collect();
        self.roster.set_if_new(Roster { servers: world.ids().collect(), clients });
        self.version.set_if_new(playback.version());

        // Notify the subscribers: these values can be equal in another run, and still mean something else.
        self.notify_moment();
        self.scrub_bar.update(|_| ());

        let scenario = playback.scenario();
        self.title.set_if_new(scenario.title.clone());
        self.about.set_if_new(scenario.about.clone());
        self.fixed_times.set_if_new(is_arranged(scenario));
    }
}

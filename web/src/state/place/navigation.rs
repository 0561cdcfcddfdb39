//! Going from one [`Activity`] to another. Nothing else changes what is open.
//!
//! A place is an activity with its own entry in the browser's history. [`Page::enter`] and [`Page::enter_run`] add an
//! entry, and [`Page::update_place`] replaces it. [`Page::experiment`] and [`Page::show_tools`] enter the sandbox with
//! the run that is open.

use std::mem::discriminant;
use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use super::activity::{Activity, Layout, Mode, OpenLibrary, Sandbox, Tools, has_moment};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::playback::{Edit, OpenStep, Playback};
use crate::state::recent;
use crate::state::run::open_run::{Extras, OpenRun, Servers};
use crate::state::workspace::STOPS;
use crate::state::workspace::side_panel::first_tab;

/// The link by which a run was opened. The URL keeps its short form until the run changes.
pub(crate) struct Origin {
    pub route: Route,
    pub scenario: Arc<Scenario>,
}

/// The name of the library's section that the user has seen last. Its list decides which story comes next.
#[derive(Default)]
struct LastSection(RefCell<Option<String>>);

impl Page {
    /// Opens a route, once the code for it has been downloaded. Returns false if it is refused at once.
    pub fn go(&self, route: impl Into<Route>) -> bool {
        self.dispatch(Task::Open(Box::new(route.into())))
    }

    /// Opens a link of the user's own work, with the parts of its run that the link lacks.
    pub fn reopen(&self, link: &str, extras: Extras) -> bool {
        self.dispatch(match Route::parse(link) {
            Ok(route) => Task::Reopen(Box::new((route, extras))),
            // This shows the error.
            Err(_) => Task::OpenLink(link.into()),
        })
    }

    /// Goes to another place, which adds an entry to the browser's history. Call it before the run changes.
    pub fn enter(&self, activity: Activity) {
        self.enter_with(activity, &Playback::release_to_clock);
    }

    /// Goes to another place. `release` ends the control of a lesson, a level or the viewer over the run. It runs after
    /// the old place is written to the history, because the URL of that place depends on this control.
    pub(in crate::state) fn enter_with(&self, activity: Activity, release: &dyn Fn(&mut Playback)) {
        self.dispatch(Task::LeavePlace);
        self.visit.update(|visit| *visit += 1);

        // These layouts announce no events, so a screen reader would still find the previous place's announcement.
        let layout = activity.layout(false);
        if matches!(layout, Layout::Lesson | Layout::Level | Layout::Viewer | Layout::Library) {
            self.announcement.set_if_new(Text::default());
        }
        if !activity.can_be_presented() {
            self.is_presenting.set_if_new(false);
        }

        if layout != Layout::Tools {
            self.close_tools();
        }

        self.update(|model| release(&mut model.playback));
        self.activity.set(activity);
        self.mark_unedited();
        self.adapt_playback();
        debug_assert!(layout != Layout::Tools || !self.read(Playback::is_staged), "only the clock drives a sandbox");
    }

    /// Resets the side panel's tab, and closes the popover, the highlight, and any card but that of a message.
    fn close_tools(&self) {
        self.arrange(|workspace| {
            workspace.tab = if workspace.edits_story() { STOPS } else { first_tab(self.is_embed) }
        });
        self.leave_card();
        self.hide_popover();
        self.highlight.set_if_new(None);
    }

    /// Returns true if the user has changed the run in this place. Moving through time or a lesson is no change.
    pub fn is_edited(&self) -> bool {
        !self.has_lesson() && self.with(|model| model.unedited != Some(model.playback.scenario().clone()))
    }

    /// Makes the present run the baseline of [`Page::is_edited`], after a change that the user did not make.
    pub(in crate::state) fn mark_unedited(&self) {
        self.update(|model| model.unedited = Some(model.playback.scenario().clone()));
        recent::follow_page(*self);
    }

    /// Makes changes of the run that are no work of the user. Their record stays as it was before.
    pub fn without_edit(&self, change: impl FnOnce()) {
        recent::store(*self);
        let was_edited = self.is_edited();
        change();
        if was_edited { recent::follow_page(*self) } else { self.mark_unedited() }
    }

    /// Goes on within the same place, such as to the next stop of a lesson. This replaces the entry of the history.
    pub fn update_place(&self, activity: Activity) {
        debug_assert!(self.activity.with_untracked(discriminant) == discriminant(&activity), "that is another place");
        self.activity.set(activity);
    }

    /// Changes the open sandbox, which stays the same place.
    pub fn change_sandbox(&self, change: impl FnOnce(&mut Sandbox)) {
        if let Activity::Sandbox(mut sandbox) = self.activity.get_untracked() {
            change(&mut sandbox);
            self.update_place(Activity::Sandbox(sandbox));
        }
    }

    /// Reads the activity, and subscribes to it.
    pub fn activity(&self) -> Activity {
        self.activity.get()
    }

    /// Opens a run at a time, as a new place with all tools.
    pub fn enter_run(&self, run: OpenRun, at: Time, playing: bool) {
        self.enter(self.activity.with_untracked(Activity::with_new_run));
        self.open_run(run, at, playing);
    }

    /// Shows the same run with all tools, because the user has asked for one of them.
    pub fn show_tools(&self) {
        self.present(false);
        self.leave_viewer(Mode::Auto(Tools::Shown), OpenStep::Cut);
        if self.layout.get_untracked() != Layout::Tools {
            self.enter_tools();
        }
    }

    /// Takes the run of a story, an answer, a lesson or a level into the sandbox, where the user can change it. A
    /// presentation continues.
    pub fn experiment(&self) {
        if self.is_in_viewer() {
            self.experiment_with_story();
        } else if self.layout.get_untracked() == Layout::Answer {
            self.enter_tools();
        } else {
            self.leave_stage();
        }
    }

    /// Takes the run of a lesson or a level into the sandbox. An answer stays, because its time moves freely.
    pub(in crate::state) fn leave_stage(&self) {
        if self.has_lesson() || self.has_level() {
            self.enter_tools();
        }
    }

    fn enter_tools(&self) {
        if self.lesson.with_untracked(|lesson| lesson.as_ref().is_some_and(|open| open.number.is_some())) {
            // The texts of a chapter describe this very run.
            self.apply(Edit::SupplyAll);
        }
        // An exercise and a whiteboard stay the author's document, and have no way back to their parts.
        let is_experiment = self.has_lesson() || self.layout.get_untracked() == Layout::Answer;
        self.enter(self.activity.with_untracked(Activity::with_tools));
        if is_experiment {
            self.show_everything();
        }
        self.refresh();
    }

    /// Gives an experiment the whole picture. The way back leads to the author's parts, so this is no edit.
    pub(in crate::state) fn show_everything(&self) {
        if self.scenario().labels.show.is_some() {
            self.without_edit(|| _ = self.apply(Edit::ShowEverything));
        }
    }

    /// Opens a section of the library. The run waits behind it as it is, also that of a lesson, a level or a story.
    pub fn open_library(&self, section: &'static str, last_story: Option<&'static str>) {
        let behind = match self.activity.get_untracked() {
            Activity::Library(library) => library.behind,
            other => other,
        };

        if self.read(Playback::is_playing) {
            // `pause` clears `is_untouched`, although the user has not acted on the run.
            let was_untouched = self.with(|model| model.is_untouched);
            self.pause();
            self.update(|model| model.is_untouched = was_untouched);
        }

        self.hide_menu();
        self.dismiss_notice();
        self.enter_with(Activity::Library(Box::new(OpenLibrary { section, behind, last_story })), &|_| ());
        // The entry that the user has just left keeps the section from which they came there.
        self.set_last_section(Some(section.into()));
    }

    /// Returns the name of the library's section that the user has seen last on their way to this place.
    pub fn last_section(&self) -> Option<String> {
        self.state::<LastSection>().0.borrow().clone()
    }

    /// Replaces that section.
    pub fn set_last_section(&self, section: Option<String>) {
        self.state::<LastSection>().0.replace(section);
    }

    /// Returns from the library to the place behind it.
    pub fn close_library(&self) {
        if let Activity::Library(library) = self.activity.get_untracked() {
            self.enter_with(library.behind, &|_| ());
            self.refresh();
        }
    }

    /// Starts or ends a presentation, if the activity has one.
    pub fn present(&self, starts: bool) {
        if self.activity.with_untracked(|activity| activity.layout(starts)) != self.layout.get_untracked() {
            self.leave_card();
            self.hide_popover();
            self.is_presenting.set(starts);
            self.adapt_playback();
        }
    }

    /// After an action, adds a back link to the moment that a share link has opened, because the action replaces that
    /// URL. It takes `Model::origin`, so only the first action does this.
    pub(in crate::state) fn keep_way_to_origin(&self) {
        let Some(Origin { mut route, scenario }) = self.update(|model| model.origin.take()) else { return };
        match route.place {
            Place::Home | Place::FreePlay | Place::Board(_) | Place::Trial(_) => return,
            // The back link contains the scenario itself, so the file is not fetched again.
            Place::Src(_) => route.place = Place::Scenario(scenario),
            _ => {}
        }

        // The link of a saved story opens its latest version, so it would lead to the changed run.
        if route.saved_story.is_some() {
            return;
        }
        let is_share_link = route.frame.is_none() && route.back.is_none();
        if is_share_link && has_moment(&route.view) {
            self.change_sandbox(|sandbox| sandbox.back = Some(Box::new(Route { overlay: None, ..route })));
        }
    }

    /// Returns true if the texts around the run describe what the built-in Raft does.
    pub fn is_about_built_in_raft(&self) -> bool {
        self.has_lesson() || self.has_level() || self.answer.with_untracked(Option::is_some)
    }

    /// Adapts the playback to the place: its speed, the time to read captions, the pause after the last step, and the
    /// program of `raftlab play`.
    pub(crate) fn adapt_playback(&self) {
        let layout = self.layout.get_untracked();
        let has_own_texts = matches!(layout, Layout::Lesson | Layout::Level | Layout::Answer) || self.has_lesson();
        let has_caption = !has_own_texts && self.embed_options.has_caption;
        // In an embed, the command `play` must continue past the end of the script.
        let pauses_at_end = layout == Layout::Tools && !self.is_embed;

        self.update(|model| {
            model.playback.adapt_to(layout, has_caption);
            model.playback.pause_at_script_end(pauses_at_end);
        });

        let is_free =
            |playback: &Playback| playback.servers() != Servers::Program && !playback.scenario().programs.are_needed();
        // The hidden run behind the library keeps its servers.
        let is_for_program = layout != Layout::Library && !self.is_about_built_in_raft();
        if is_for_program && self.with(|model| model.has_served_program && is_free(&model.playback)) {
            self.apply(Edit::DefaultToProgram);
        }
    }

    /// Returns true if a lesson is open, and does not subscribe to that.
    pub fn has_lesson(&self) -> bool {
        self.lesson.with_untracked(Option::is_some)
    }

    /// Returns true if a level is open, and does not subscribe to that.
    pub fn has_level(&self) -> bool {
        self.game.with_untracked(Option::is_some)
    }
}

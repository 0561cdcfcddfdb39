//! The switch between Auto and By hand. By hand, the run is on the whiteboard: its clock is stopped, and messages wait.
//!
//! A move is an action that changes the cluster, unlike a caption. The switch loses no work:
//!
//! - Without a move on the whiteboard, Auto resumes the run as it was.
//! - At the end of a story from the sandbox's editor, Auto continues that story.
//! - Otherwise Auto plays a copy, because starting the clock adds a step and removes the later ones.
//! - If the copy of a story is still unchanged, By hand returns to the original.
//!
//! A *story* is a scenario with captions, and a *drawn* one was made on the whiteboard.
//!
//! The state for these returns holds the value of `page.visit`, so it expires when the user goes anywhere else.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use raft_sim_classroom::whiteboard::{Cursor, caption_of};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, MAX_LINKED_EVENT, Place, Route};
use raft_sim_scenario::document::Document;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use crate::host;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::{Activity, Layout, Sandbox};
use crate::state::playback::{Edit, Playback};

/// The run in Auto, as the user left it for the whiteboard.
struct SuspendedAuto {
    scenario: Arc<Scenario>,
    was_playing: bool,
    /// The visit of the whiteboard.
    visit: u32,
}

/// The moment that a copy had reached when the author returned to the story. The whiteboard offers to open it.
#[derive(Clone, PartialEq)]
pub struct ReachedMoment {
    pub route: Route,
    /// The visit of the whiteboard.
    pub visit: u32,
}

/// A story as its author left it for Auto, which plays a copy.
struct OriginalStory {
    sandbox: Sandbox,
    story: Arc<Scenario>,
    cursor: Cursor,
    /// The copy. A change of it is an experiment, which "By hand" continues.
    copy: Arc<Scenario>,
    /// The visit of this copy.
    visit: u32,
}

type Warning = fn(Page) -> Option<Text>;

type KeepDrafts = fn(Page) -> bool;

/// A function that makes a move in a story.
type MakeMove = fn(Page, Edit) -> bool;

/// The state of the switch. The whiteboard's code loads on demand, and then registers its functions here.
#[derive(Default)]
pub struct ByHand {
    /// The whiteboard's own way to make a move.
    pub make_move: Cell<Option<MakeMove>>,
    pub reached: RwSignal<Option<ReachedMoment>>,
    /// The whiteboard's warning about captions that may be outdated.
    pub caption_warning: Cell<Option<Warning>>,
    /// The story editor's way to keep its half-typed captions.
    pub keep_drafts: Cell<Option<KeepDrafts>>,
    /// Set by [`Page::go_by_hand`], and taken by [`Page::go_auto`].
    suspended_auto: RefCell<Option<SuspendedAuto>>,
    /// Set when Auto opens a copy, and taken by [`Page::go_by_hand`].
    original_story: RefCell<Option<OriginalStory>>,
}

impl Page {
    /// Applies an edit that appends a step. The whiteboard keeps the later steps of its story, and elsewhere the move
    /// replaces them.
    pub fn make_move(&self, edit: Edit) -> bool {
        match self.state::<ByHand>().make_move.get() {
            Some(make_move) if self.layout.get_untracked() == Layout::Whiteboard => make_move(*self, edit),
            _ => self.apply(edit),
        }
    }

    /// Makes the captions that the author has only typed a part of the run. Returns false, with a notice, if one of
    /// them is refused.
    pub fn keep_typed_captions(&self) -> bool {
        let Some(keep_drafts) = self.state::<ByHand>().keep_drafts.get() else { return true };
        untrack(|| keep_drafts(*self))
    }

    /// Stops the clock, and puts the run on the whiteboard.
    pub fn go_by_hand(&self) {
        if let Some(original) = self.take_original_story() {
            self.return_to(original);
            return;
        }

        let was_playing = self.playing.get_untracked();
        let sandbox = self.activity.with_untracked(Activity::to_sandbox);
        self.hide_poster();
        self.enter(sandbox.on_whiteboard().into());

        let suspended = SuspendedAuto { scenario: self.scenario(), was_playing, visit: self.visit.get_untracked() };
        self.state::<ByHand>().suspended_auto.replace(Some(suspended));

        self.reset_selections();
        // The switch counts as a change of the run: it cancels a seek, and draws the page.
        self.change(|_| ());
    }

    /// Returns the story of which the run is an unchanged copy.
    fn take_original_story(&self) -> Option<OriginalStory> {
        if let Some(original) = self.state::<ByHand>().original_story.take()
            && original.visit == self.visit.get_untracked()
            && original.copy == self.scenario()
        {
            return Some(original);
        }

        // After a reload, only the URL still knows the story.
        self.story_of_back_link()
    }

    /// Returns the story to which the back link leads, if the run is its unchanged copy.
    fn story_of_back_link(&self) -> Option<OriginalStory> {
        let sandbox = self.activity.get_untracked().sandbox()?.clone();
        let back = sandbox.back.as_deref()?;
        if back.frame != Some(Frame::Board) || back.view.event.is_none() {
            return None;
        }

        let story = match &back.place {
            Place::Scenario(story) => story.clone(),
            Place::Text(text) => Arc::new(Document::parse(text).ok()?.first_run().scenario.clone()),
            _ => return None,
        };

        // Repeat the switch to Auto, and compare its result with the open run.
        let mut replay = Playback::new(story.clone());
        replay.open_view(back.view);
        // A URL can come from anyone, so the replay gets about the effort that the open run has taken.
        replay.hurry_seek(self.world(|world| world.events()).max(MAX_LINKED_EVENT));
        let cursor = Cursor::of(replay.run());
        replay.apply(Edit::LetFlow).ok()?;
        if raft_sim_scenario::format(&replay.linked_scenario())
            != raft_sim_scenario::format(&self.read(Playback::linked_scenario))
        {
            return None;
        }

        let sandbox = sandbox.back_on_whiteboard();
        Some(OriginalStory { sandbox, story, cursor, copy: self.scenario(), visit: self.visit.get_untracked() })
    }

    /// Replaces a copy with its story, at the moment at which the author left it.
    fn return_to(&self, original: OriginalStory) {
        let reached = (self.now() > original.cursor.now).then(|| self.route_to_whiteboard());

        self.enter(original.sandbox.into());
        self.reset_selections();
        self.without_edit(|| _ = self.apply(Edit::ReturnToStory(original.story, original.cursor)));

        let visit = self.visit.get_untracked();
        self.state::<ByHand>().reached.set(reached.map(|route| ReachedMoment { route, visit }));
    }

    /// Lets the run move by itself. A run without a move since [`Page::go_by_hand`] stays as it was.
    pub fn go_auto(&self) {
        let Activity::Sandbox(sandbox) = self.activity.get_untracked() else { return };
        let plays = match self.state::<ByHand>().suspended_auto.take() {
            Some(suspended) if self.can_resume(&suspended) => {
                self.enter(sandbox.off_whiteboard().into());
                self.reset_selections();
                suspended.was_playing
            }
            _ if self.is_at_end_of_sandbox_story() => {
                self.continue_story_in_auto();
                !host::reduced_motion()
            }
            _ => {
                self.open_copy_in_auto(*sandbox);
                !host::reduced_motion()
            }
        };

        if plays { self.play() } else { self.refresh() }
    }

    /// Returns true if the user has neither made a move nor gone elsewhere since leaving Auto.
    fn can_resume(&self, suspended: &SuspendedAuto) -> bool {
        let scenario = self.scenario();
        suspended.visit == self.visit.get_untracked() && moves(&suspended.scenario).eq(moves(&scenario))
    }

    fn is_at_end_of_sandbox_story(&self) -> bool {
        self.workspace.get_untracked().edits_story() && !self.scenario().is_drawn() && !self.has_later_steps()
    }

    fn has_later_steps(&self) -> bool {
        self.read(|playback| playback.run().steps_done() < playback.scenario().steps.len())
    }

    fn continue_story_in_auto(&self) {
        // Starting the clock is the last move on the whiteboard, so the sandbox finds it in the saved story.
        self.make_move(Edit::LetFlow);

        self.enter(self.activity.with_untracked(Activity::to_sandbox).off_whiteboard().into());
        self.reset_selections();
    }

    /// Replaces the run of the whiteboard with a copy in which messages flow and timers run.
    fn open_copy_in_auto(&self, whiteboard: Sandbox) {
        let story = self.scenario();
        let cursor = self.read(|playback| Cursor::of(playback.run()));
        let is_own_drawing = story.is_drawn() && whiteboard.library_scenario.is_none();
        let is_story = is_own_drawing || whiteboard.saved_story.is_some();
        // An experiment keeps its link to the story that it began with, until it is saved as a story of its own.
        let route_to_story = (is_story && !whiteboard.is_what_if()).then(|| self.route_to_whiteboard());

        // Starting the clock removes the later steps, so the links to the original are made before it.
        self.enter(whiteboard.clone().playing_copy(route_to_story).into());
        self.reset_selections();
        self.keep_way_to_later_steps();
        self.without_edit(|| _ = self.apply(Edit::LetFlow));

        // Any other run has lost nothing, so By hand simply continues its copy.
        let has_lost_steps = !self.scenario().steps.starts_with(&story.steps);
        let returns_to_original = is_story || has_lost_steps;
        let visit = self.visit.get_untracked();
        let original = OriginalStory { sandbox: whiteboard, story, cursor, copy: self.scenario(), visit };
        self.state::<ByHand>().original_story.replace(returns_to_original.then_some(original));
    }

    /// Returns the route that shares the whiteboard: it opens at the first stop. A solution, and a story without
    /// stops, open at the present moment.
    pub fn story_route(&self) -> Route {
        let scenario = self.scenario();
        let has_stops = scenario.goals.is_empty() && scenario.steps.iter().any(|step| caption_of(step).is_some());
        let route = self.route_to_whiteboard();
        Route { view: if has_stops { View::default() } else { route.view }, ..route }
    }

    /// Returns the route to the present moment on the whiteboard.
    pub fn route_to_whiteboard(&self) -> Route {
        self.read(Playback::route_to_whiteboard)
    }

    /// Adds a back link to the whole story, if the next move removes its later steps. An existing back link stays.
    pub fn keep_way_to_later_steps(&self) {
        let is_exercise = !self.scenario().goals.is_empty();
        if self.has_later_steps() && !is_exercise {
            let route = Box::new(self.route_to_whiteboard());
            self.change_sandbox(|sandbox| _ = sandbox.back.get_or_insert(route));
        }
    }
}

fn moves(scenario: &Scenario) -> impl Iterator<Item = &Action> {
    scenario.actions().filter(|action| !action.is_remark())
}

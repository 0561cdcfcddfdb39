//! The modes Auto and By hand. By hand, the run is on the whiteboard: its clock stands still, and messages wait.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::{Cursor, caption_of};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, MAX_LINKED_EVENT, Place, Route};
use raft_sim_scenario::document::Document;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::activity::{Activity, Layout, Sandbox};
use super::app_state::Page;
use super::playback::Playback;
use crate::dom::browser;

/// The automatic run as the user left it: its scenario, whether it played, and the visit of the whiteboard.
#[derive(Default)]
struct LeftAuto(RefCell<Option<(Arc<Scenario>, bool, u32)>>);

/// A story as its author left it for Auto, which plays a copy.
struct LeftStory {
    sandbox: Sandbox,
    story: Labelled,
    cursor: Cursor,
    /// The copy. A change of it is an experiment, which "By hand" continues.
    copy: Labelled,
    /// The visit of this copy.
    visit: u32,
}

/// A change that appends a step to the run.
pub type Move<'m> = &'m dyn Fn(&mut Playback) -> Result<(), Text>;
type Warning = fn(Page) -> Option<Text>;

/// A function that makes a move in a story.
type MakeMove = fn(Page, Move<'_>) -> Result<(), Text>;

/// The things that the switch and the whiteboard tell each other.
#[derive(Default)]
pub struct ByHand {
    /// The whiteboard's own way to make a move, once its code has run.
    pub make_move: Cell<Option<MakeMove>>,
    /// The moment that Auto had reached when the author returned to the story, and the visit of this return.
    pub reached: RwSignal<Option<(Route, u32)>>,
    /// The whiteboard's warning about captions that may be outdated, once its code has run.
    pub caption_warning: Cell<Option<Warning>>,
    left: RefCell<Option<LeftStory>>,
}

impl Page {
    /// Makes a move. The whiteboard keeps the later steps of its story, and elsewhere the move replaces them.
    pub fn make_move(&self, change: Move<'_>) -> Result<(), Text> {
        match self.state::<ByHand>().make_move.get().filter(|_| self.layout.get_untracked() == Layout::Whiteboard) {
            Some(make_move) => make_move(*self, change),
            None => self.change(change),
        }
    }

    /// Stops the clock, and puts the run on the whiteboard.
    pub fn go_by_hand(&self) {
        let left = self.state::<ByHand>().left.take();
        let left = left.filter(|it| it.visit == self.visit.get_untracked() && it.copy == self.labelled());
        if let Some(left) = left.or_else(|| self.story_of_way_back()) {
            return self.return_to(left);
        }
        let (activity, was_playing) = (untrack(|| self.activity()), self.playing.get_untracked());
        let sandbox = activity.sandbox().or(activity.with_new_run().sandbox()).cloned().unwrap_or_default();
        self.poster.set(false);
        self.enter(Sandbox { is_by_hand: true, is_story: false, ..sandbox }.into());
        self.state::<LeftAuto>().0.replace(Some((self.scenario(), was_playing, self.visit.get_untracked())));
        self.reset_selections();
        self.change(|_| ());
    }

    /// Returns the story to which the URL leads back, if the run is its unchanged copy. A reload leaves nothing else.
    fn story_of_way_back(&self) -> Option<LeftStory> {
        let mut sandbox = untrack(|| self.activity()).sandbox()?.clone();
        let back = sandbox.back.take().filter(|back| back.frame == Some(Frame::Board))?;
        let story = match back.place {
            Place::Scenario(story) => story,
            Place::Text(text) => Document::parse(&text).ok()?.first_run().labelled(),
            _ => return None,
        };
        let mut replay = Playback::new(story.clone());
        replay.show_moment(Scenario::clone(&story.scenario), back.view.at?, back.view.event?.min(MAX_LINKED_EVENT));
        let cursor = Cursor::of(replay.run());
        replay.let_flow();
        if replay.labelled().format() != self.text() {
            return None;
        }
        let sandbox = Sandbox { is_by_hand: true, is_story: false, saved_story: back.saved_story, ..sandbox };
        Some(LeftStory { sandbox, story, cursor, copy: self.labelled(), visit: self.visit.get_untracked() })
    }

    fn return_to(&self, left: LeftStory) {
        let reached = (self.now() > left.cursor.now).then(|| self.route_to_whiteboard());
        self.enter(left.sandbox.into());
        self.reset_selections();
        self.change(|playback| playback.show_cursor(&left.story.scenario, left.cursor));
        self.edit_labels(left.story.labels);
        self.mark_unedited();
        self.state::<ByHand>().reached.set(reached.map(|route| (route, self.visit.get_untracked())));
    }

    /// Lets the run move by itself. A run without a move since [`Page::go_by_hand`] stays as it was.
    pub fn go_auto(&self) {
        let Activity::Sandbox(sandbox) = untrack(|| self.activity()) else { return };
        let left = self.state::<LeftAuto>().0.take().filter(|(.., visit)| *visit == self.visit.get_untracked());
        let story = self.labelled();
        let is_story = story.is_drawn() && sandbox.library_scenario.is_none() || sandbox.saved_story.is_some();
        let unchanged = left.filter(|(scenario, ..)| moves(scenario).eq(moves(&story.scenario)));
        let cursor = self.read(|playback| Cursor::of(playback.run()));
        let way_back = Route { saved_story: sandbox.saved_story.clone(), ..self.route_to_whiteboard() };
        let back = if is_story && unchanged.is_none() { Some(Box::new(way_back)) } else { sandbox.back.clone() };
        // Without a move, Auto needs no copy, and the sandbox goes on saving the story itself.
        let saved_story = if unchanged.is_some() { sandbox.saved_story.clone() } else { None };
        self.enter(Sandbox { is_by_hand: false, saved_story, back, ..Sandbox::clone(&sandbox) }.into());
        self.reset_selections();
        if unchanged.is_none() {
            self.keep_way_to_later_steps();
            self.change(Playback::let_flow);
            self.mark_unedited();
            let has_lost_steps = !self.scenario().steps.starts_with(&story.scenario.steps);
            let visit = self.visit.get_untracked();
            let left = LeftStory { sandbox: *sandbox, story, cursor, copy: self.labelled(), visit };
            self.state::<ByHand>().left.replace((is_story || has_lost_steps).then_some(left));
        }
        let plays = unchanged.map_or_else(|| !browser::reduced_motion(), |(_, was_playing, _)| was_playing);
        if plays { self.play() } else { self.refresh(true) }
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
        let (scenario, event) = (self.scenario(), self.world(|world| world.events()));
        let view = View { at: Some(self.now()), event: Some(event), ..View::default() };
        let needs_program = scenario.programs.are_needed();
        Route { view, needs_program, frame: Some(Frame::Board), ..Place::Scenario(self.labelled()).into() }
    }

    /// Leads back to the story on the whiteboard, if the next move removes some of its steps.
    pub fn keep_way_to_later_steps(&self) {
        let has_later_steps = self.read(|playback| playback.run().steps_done() < playback.scenario().steps.len());
        if has_later_steps && self.scenario().goals.is_empty() {
            let route = Box::new(self.route_to_whiteboard());
            self.change_sandbox(|sandbox| _ = sandbox.back.get_or_insert(route));
        }
    }
}

fn moves(scenario: &Scenario) -> impl Iterator<Item = &Action> {
    scenario.steps.iter().flat_map(|step| &step.actions).filter(|action| !action.is_remark())
}

//! The switch "Auto | By hand". By hand, the run is on the whiteboard: its clock stands still, and messages wait.

use std::cell::RefCell;
use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::caption_of;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::{Action, Scenario};

use super::activity::{Activity, Layout, Sandbox};
use super::app_state::{Page, use_page};
use super::playback::Playback;
use crate::dom::browser;
use crate::dom::icons::HandIcon;
use crate::text::language::t;

/// The automatic run as the user left it: its scenario, whether it played, and the visit of the whiteboard.
#[derive(Default)]
struct LeftAuto(RefCell<Option<(Arc<Scenario>, bool, u32)>>);

impl Page {
    /// Stops the clock, and puts the run on the whiteboard.
    pub fn go_by_hand(&self) {
        let (activity, was_playing) = (untrack(|| self.activity()), self.playing.get_untracked());
        let sandbox = activity.sandbox().or(activity.with_new_run().sandbox()).cloned().unwrap_or_default();
        self.poster.set(false);
        self.enter(Sandbox { is_by_hand: true, is_story: false, ..sandbox }.into());
        self.state::<LeftAuto>().0.replace(Some((self.scenario(), was_playing, self.visit.get_untracked())));
        self.forget_choices();
        self.change(|_| ());
    }

    /// Lets the run move by itself. A run without a move since [`Page::go_by_hand`] stays as it was.
    pub fn go_auto(&self) {
        let Activity::Sandbox(sandbox) = untrack(|| self.activity()) else { return };
        let left = self.state::<LeftAuto>().0.take().filter(|(.., visit)| *visit == self.visit.get_untracked());
        let unchanged = left.filter(|(scenario, ..)| moves(scenario).eq(moves(&self.scenario())));
        self.enter(Sandbox { is_by_hand: false, ..*sandbox }.into());
        self.forget_choices();
        if unchanged.is_none() {
            self.keep_way_to_later_steps();
            self.change(Playback::let_flow);
        }
        let plays = unchanged.map_or_else(|| !browser::reduced_motion(), |(_, was_playing, _)| was_playing);
        if plays { self.play() } else { self.refresh(true) }
    }

    /// Returns the route that shares the whiteboard: it opens at the first stop. A solution, and a story without
    /// stops, open at the present moment.
    pub fn story_route(&self) -> Route {
        let scenario = self.scenario();
        let has_stops = scenario.goals.is_empty() && scenario.steps.iter().any(|step| caption_of(step).is_some());
        let route = self.route_to_board();
        Route { view: if has_stops { View::default() } else { route.view }, ..route }
    }

    /// Returns the route to the present moment on the whiteboard.
    pub fn route_to_board(&self) -> Route {
        let (scenario, event) = (self.scenario(), self.world(|world| world.events()));
        let view = View { at: Some(self.now()), event: Some(event), ..View::default() };
        let needs_program = scenario.programs.are_needed();
        Route { view, needs_program, frame: Some(Frame::Board), ..Place::Scenario(self.labelled()).into() }
    }

    /// Leads back to the story on the whiteboard, if the next move removes some of its steps.
    pub fn keep_way_to_story(&self) {
        if self.layout.get_untracked() == Layout::Board {
            self.keep_way_to_later_steps();
        }
    }

    fn keep_way_to_later_steps(&self) {
        let has_later_steps = self.read(|playback| playback.run().steps_done() < playback.scenario().steps.len());
        if has_later_steps && self.scenario().goals.is_empty() {
            let route = Box::new(self.route_to_board());
            self.change_sandbox(|sandbox| _ = sandbox.back.get_or_insert(route));
        }
    }
}

fn moves(scenario: &Scenario) -> impl Iterator<Item = &Action> {
    scenario.steps.iter().flat_map(|step| &step.actions).filter(|action| !action.is_remark())
}

/// The switch. The recorded log of a real cluster has none, because no move could change it.
#[component]
pub fn ModeSwitch() -> impl IntoView {
    let page = use_page();
    let is_by_hand = page.layout.get_untracked() == Layout::Board;
    let switch = move |_| {
        if is_by_hand {
            page.go_auto()
        } else {
            page.go_by_hand()
        }
        // The other layout has a switch of its own.
        crate::dom::scheduler::later(50, || browser::focus_soon("mode"));
    };
    view! {
        <button
            id="mode"
            class="mode"
            role="switch"
            aria-checked=is_by_hand.to_string()
            aria-label=t("By hand")
            title=t("By hand, the clock stops and you deliver each message")
            hidden=move || page.watch(|playback| playback.is_recording)
            on:click=switch
        >
            <span>{t("Auto")}</span>
            <span>
                <HandIcon />
                <i>{t("By hand")}</i>
            </span>
        </button>
    }
}

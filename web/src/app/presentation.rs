//! Starts and ends a presentation, and moves through it.
//!
//! A presenter's clicker moves between sections. A section starts at each `mark` of the scenario. Where there are none,
//! it moves between the run's turning points.

use std::cell::RefCell;

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Route};
use raft_sim_engine::timeline::go_to::{Goal, Stop};
use raft_sim_engine::world::event_log::What;
use raft_sim_scenario::Action;

use crate::signal::*;
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::place::activity::{Activity, Layout};
use crate::state::playback::{InVain, Playback};
use crate::state::run::fixed_times::sections_ahead;
use crate::timeline::search::{Find, start_search};
use crate::timeline::text as timeline_text;

/// The simulated time in which the next section must start.
const MAX_SECTION_DISTANCE: Time = Time::seconds(600);

/// The sandbox to which the page returns after presenting its run as a story, and the `Page::visit` of that story. If
/// the visit has changed by then, the user has opened something else, and stays there.
#[derive(Default)]
struct SandboxAfterwards(RefCell<Option<(Activity, u32)>>);

/// The direction of a move between sections.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Back,
}

/// Goes to the next or previous section and pauses there. Before the first section is the start, or the moment at which
/// an embed opens. Returns false if an embed has no such section.
pub fn go_to_section(page: Page, direction: Direction) -> bool {
    let forward = direction == Direction::Forward;
    let has_sections = page.read(|playback| sections_ahead(playback.run()));
    let has_marks = page.scenario().actions().any(|action| matches!(action, Action::Mark(_)));
    if !page.is_embed && !(if forward { has_sections } else { has_marks }) {
        go_to_turning_point(page, direction);
        return true;
    }
    page.pause();

    let is_last = forward && !has_sections;
    let is_first = !forward && page.now() <= opening_view(page).at.unwrap_or_default();
    if page.is_embed && (is_last || is_first) {
        // The slide deck around the embed takes over.
        return false;
    }
    if page.is_embed && !forward && !has_mark_since_opening(page) {
        let View { at, event, .. } = opening_view(page);
        match event {
            Some(event) => page.seek_event(event),
            None => page.seek(at.unwrap_or_default()),
        }
        return true;
    }

    let goal = if forward { Goal::Next(Stop::Section) } else { Goal::Previous(Stop::Section) };
    let in_vain = if forward { InVain::Return } else { InVain::Stay };
    let what = timeline_text::kind(Stop::Section);
    let failing = timeline_text::none_after(what.into(), timeline_text::limit(MAX_SECTION_DISTANCE.0 / 1_000_000));
    start_search(page, goal, MAX_SECTION_DISTANCE, in_vain, Find::Looks { what: what.into(), failing });
    true
}

/// Returns the moment at which the run has opened. In an embed, that is the teacher's, and its first section.
fn opening_view(page: Page) -> View {
    page.with(|model| model.opening_view)
}

fn has_mark_since_opening(page: Page) -> bool {
    let since = opening_view(page).at.unwrap_or_default();
    page.read(|playback| {
        let is_between = |at| since < at && at < playback.now();
        playback.records().iter().any(|record| matches!(record.what, What::Marks(_)) && is_between(record.at))
    })
}

/// Goes to the next or previous turning point. After the last one the run plays on, and before the first is the start.
fn go_to_turning_point(page: Page, direction: Direction) {
    if direction == Direction::Forward {
        page.unfold_story();
        page.hide_menu();
        return page.change(Playback::go_to_next_turning_point);
    }

    match page.read(Playback::previous_turning_point) {
        Some(event) => page.seek_event(event),
        None => {
            page.pause();
            page.seek(Time::ZERO);
        }
    }
}

/// Starts or ends presentation mode. A run with stops is presented in the viewer, unless it is an experiment.
pub fn toggle(page: Page) {
    let starts = page.layout.get_untracked() != Layout::Present;
    let afterwards = &page.state::<SandboxAfterwards>().0;

    if starts && !page.keep_typed_captions() {
        return;
    }

    if starts && presents_as_story(page) {
        open_viewer(page, page.read(|playback| playback.stops_passed()));
    } else if let Some((sandbox, visit)) = afterwards.take()
        && visit == page.visit.get_untracked()
    {
        page.leave_viewer_for(sandbox);
    }
    page.present(starts);
}

/// Returns true if a presentation has to move the sandbox's run into the viewer.
fn presents_as_story(page: Page) -> bool {
    let activity = untrack(|| page.activity());
    let Some(sandbox) = activity.sandbox() else { return false };

    // An experiment has a link back to where it began. The author's own run can have one too, to its saved version.
    let is_own_version = |back: &Route| back.saved_story.is_some() && back.frame == Some(Frame::Tools);
    let is_experiment = sandbox.back.as_deref().is_some_and(|back| !is_own_version(back));
    // The viewer would go back to the previous stop.
    let waits_at_violation = page.halt.get_untracked() == Some(Halt::Violated);

    !sandbox.is_in_viewer() && !is_experiment && !waits_at_violation && page.can_open_in_viewer()
}

/// Presents the story of the editor from its beginning.
pub fn present_story(page: Page) {
    if !page.keep_typed_captions() {
        return;
    }
    open_viewer(page, 0);
    page.present(true);
}

fn open_viewer(page: Page, position: usize) {
    let sandbox = untrack(|| page.activity());
    page.open_in_viewer(position);
    page.state::<SandboxAfterwards>().0.replace(Some((sandbox, page.visit.get_untracked())));
}

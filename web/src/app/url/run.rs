//! Opens the run of a route, in the layout (`route.frame`) and at the moment (`route.view`) that the route names.
//!
//! A story, which is a scenario with captions, opens in the viewer unless the route asks for something else. A *drawn*
//! story was made on the whiteboard, and a *variant* is a story of the library with another seed or cluster size. The
//! *poster* is the play button that covers an embed until it starts.

use std::sync::Arc;

use raft_core::Time;
use raft_library::recognition::{Recognised, exercise_by_title, name_by_title, recognise_as};
use raft_library::trials;
use raft_library::variant::{Variant, shrink};
use raft_sim_engine::share_link::route::{Frame, MAX_LINKED_EVENT, Place, Route};
use raft_sim_engine::share_link::{LinkError, View};
use raft_sim_engine::timeline::Branch;
use raft_sim_explain::storyboard::without_stale_choices;
use raft_sim_scenario::{self as scenario, Scenario};

use super::refusal::Refusal;
use super::request::{Kept, Obstacle, require_chunk, require_scenario, require_supplied_texts, require_trial};
use super::stop;
use crate::app::chunks::{TOOLS, WHITEBOARD};
use crate::signal::*;
use crate::state::page::{Model, Page, Topic};
use crate::state::place::activity::{
    Activity, END, Layout, Mode, RunKind, Sandbox, asks_for_story, has_moment, library_scenario, stop_name,
};
use crate::state::place::navigation::Origin;
use crate::state::playback::{Pace, Playback, is_story};
use crate::state::run::first_run;
use crate::state::run::open_run::{OpenRun, Servers};
use crate::state::run::variant::OpenVariant;
use crate::state::scenarios;
use crate::state::selection::Selection;
use crate::state::workspace::{SETTINGS, side_panel};
use crate::text::language::{authored, in_language};
use crate::{host, program};

/// The initial length of the branch that shows the fix for a scenario. A comparison starts with this part.
const FIX_BRANCH_LENGTH: Time = Time::seconds(5);

/// Shows a run with all that its route names. `kept` has the parts that a route lacks.
pub(super) fn show(page: Page, mut route: Route, run: &Arc<Scenario>, kept: Option<&Kept>) -> Result<(), Obstacle> {
    let AdaptedRun { scenario, variant } = apply_seed_and_size(page, run, &route.view)?;
    if variant.is_some() {
        // The link's answer and stop refer to the original story, and not to its variant.
        route.answer = None;
        route.stop = None;
    }
    let adapted = Arc::new(read_earlier_solution(page, scenario)?.with_look_of(run));
    let linked_end = route.compared_until.take().unwrap_or_default();

    let opens_viewer = opens_viewer(page, &route, &adapted);
    let whole = with_extras(page, &route, adapted, kept)?;
    let other_branches = whole.extras.branches.iter().map(|branch| &branch.scenario);
    for branch in [&whole.scenario].into_iter().chain(other_branches) {
        require_supplied_texts(page, branch)?;
    }

    // All downloads come before the first change of the screen.
    let comparison = match route.view.compare.filter(|_| !page.is_embed) {
        Some(contrast) => Some((require_chunk(&TOOLS)?, contrast)),
        None => None,
    };

    if opens_viewer {
        show_story(page, route, whole)?;
    } else {
        show_run(page, route, whole)?;
    }
    if let Some((tools, contrast)) = comparison {
        (tools.compare_clusters)(page, contrast);
    }

    page.update(|model| model.linked_end = linked_end);
    page.last_variant().set(variant.map(|variant| OpenVariant { variant, given: Scenario::clone(run) }));
    Ok(())
}

/// Returns the whole run of a route: with the parts that this browser has kept, or else with its fix as a branch.
fn with_extras(page: Page, route: &Route, scenario: Arc<Scenario>, kept: Option<&Kept>) -> Result<OpenRun, Obstacle> {
    Ok(match kept {
        Some(Kept::Left(left)) => OpenRun { scenario, extras: left.extras.clone() },
        Some(Kept::Stored(extras)) => {
            let has_program = extras.wants_program(route.needs_program) && (require_chunk(&TOOLS)?.load_program)(page);
            OpenRun::of_stored(scenario, extras.clone(), route.needs_program, has_program)
        }
        None => {
            let mut run = OpenRun::new(scenario);
            run.extras.branches.extend(fix_branch(page, route)?);
            run
        }
    })
}

/// Gives a solution of 0.1.13 or earlier its `given` line, if it continues the built-in exercise with its title.
fn read_earlier_solution(page: Page, run: Scenario) -> Result<Scenario, Obstacle> {
    let may_be_earlier = run.given.is_none() && run.goals.iter().all(|goal| goal.demand.is_none());
    if may_be_earlier
        && let Some(name) = exercise_by_title(&run)
        && let Ok(exercise) = scenario::parse(require_scenario(page, name)?.text).map(|parsed| parsed.scenario)
        && run.steps.len() > exercise.steps.len()
        && run.fits(exercise.given_line())
    {
        return Ok(run.into_attempt_at(&exercise));
    }
    Ok(run)
}

/// A scenario with the seed and the size that a link names.
struct AdaptedRun {
    scenario: Scenario,
    variant: Option<Variant>,
}

fn apply_seed_and_size(page: Page, original: &Scenario, view: &View) -> Result<AdaptedRun, Obstacle> {
    let applied = view.apply(original.clone());
    if !changes_run(view) {
        return Ok(AdaptedRun { scenario: applied.map_err(LinkError::Scenario)?, variant: None });
    }

    // `shrink` can still fit a story to a smaller cluster that `apply` has refused.
    if let Some(story) = require_story_of(page, original)?
        && let Some(changed) = applied.clone().ok().or_else(|| shrink(original, view))
        && let Some(variant) = Variant::of(original, &changed, story, in_language)
    {
        return Ok(AdaptedRun { scenario: variant.scenario.clone(), variant: Some(variant) });
    }

    let scenario = without_stale_choices(applied.map_err(LinkError::Scenario)?);
    Ok(AdaptedRun { scenario, variant: None })
}

/// Returns the story of the library from which a scenario comes. If it does not match the story's present text, the
/// tools chunk compares it with earlier wordings.
fn require_story_of(page: Page, scenario: &Scenario) -> Result<Option<Recognised>, Obstacle> {
    let Some(name) = name_by_title(scenario) else { return Ok(None) };
    match recognise_as(scenario, require_scenario(page, name)?) {
        Some(story) => Ok(Some(story)),
        None => Ok((require_chunk(&TOOLS)?.recognise_story)(scenario)),
    }
}

/// Returns true if a link names a seed or a size.
pub(super) fn changes_run(view: &View) -> bool {
    view.seed.is_some() || view.servers.is_some()
}

/// Shows a run outside the viewer.
fn show_run(page: Page, mut route: Route, whole: OpenRun) -> Result<(), Obstacle> {
    let run = whole.scenario.clone();
    let sandbox = sandbox_of(page, &route)?;
    let mut linked_stop = Ok(None);
    if page.is_embed {
        route.frame = page.embed_options.frame(route.frame, run.is_drawn());
        if page.embed_options.is_chart_figure {
            route.stop.get_or_insert_with(|| stop_name(END));
        }
        linked_stop = stop::add_moment(&mut route, &run);
    }
    let view = route.view;

    let opens_whiteboard = route.frame.map_or(run.is_drawn(), |frame| frame == Frame::Board);
    if opens_whiteboard {
        require_chunk(&WHITEBOARD)?;
    }

    page.dismiss_notice();
    let lacks_program = route.needs_program && whole.extras.servers != Servers::Program && host::served_key().is_none();
    let has_trial = sandbox.trial.is_some();
    enter(page, route, sandbox, whole);

    // The route has led to the end of the stop's step. The whiteboard stays there, because it moves by whole steps.
    if let Ok(Some(position)) = &linked_stop
        && !opens_whiteboard
    {
        page.update(|model| model.playback.show_position(position));
        page.refresh();
    }

    if has_trial && !page.is_embed && page.layout.get_untracked() == Layout::Tools {
        page.show_panel(SETTINGS);
        side_panel::scroll_to_top();
    }

    if let Err(unknown) = linked_stop {
        unknown.show_as_ignored(page);
    } else if lacks_program {
        page.inform_about(Topic::MissingProgram, program::text::MISSING.into(), program::text::NOT_IN_LINK.into());
    } else if !page.with(Model::is_seeking) {
        page.compare_with_link(&view);
    }
    Ok(())
}

fn opens_viewer(page: Page, route: &Route, run: &Scenario) -> bool {
    // Embed codes from earlier releases name the whiteboard for a drawn story, and open in the viewer all the same.
    let is_embedded_whiteboard = page.is_embed && route.frame == Some(Frame::Board);
    let frame = if is_embedded_whiteboard { None } else { route.frame };

    // The program of `raftlab play` plays every scenario, and the captions are not about that program.
    let is_possible = page.embed_options.uses_viewer && host::served_key().is_none();
    is_possible && asks_for_story(&Route { frame, ..route.clone() }) && is_story(run)
}

/// Shows a story in the viewer, at the stop of its route.
fn show_story(page: Page, route: Route, run: OpenRun) -> Result<(), Obstacle> {
    let route = Route { answer: None, frame: None, ..route };
    let sandbox = Sandbox { mode: Mode::Viewer, ..sandbox_of(page, &route)? };
    let position =
        stop::linked_position(&route, &run.scenario).map_err(|unknown| Obstacle::Refused(Refusal::Stop(unknown)))?;

    page.dismiss_notice();
    page.set_edits_story(false);
    page.enter(Activity::of_run(&route, sandbox, RunKind::Other, false));
    page.open_run(run, Time::ZERO, false);

    // The story's cover does the job of a poster, so there is none unless the embed asks for it.
    if host::query("poster").is_none() {
        page.hide_poster();
    }
    page.show_linked_diagram(route.diagram);
    page.begin_reading(position);
    // Even `stop=0` asks for the picture of that very moment.
    if route.stop.is_some() {
        page.change(Playback::hide_cover);
    }
    page.update(|model| model.origin = Some(Origin { route, scenario: model.playback.scenario().clone() }));
    Ok(())
}

/// Shows the home page or the sandbox behind a dialog, an error or a download.
pub(super) fn show_paused(page: Page, place: Place) {
    let run = OpenRun::new(default_run(&place));
    enter(page, place.into(), Sandbox::default(), run);
    page.pause();
    page.update(|model| model.is_untouched = true);
}

/// Returns the run of the home page, or that of the sandbox.
pub(super) fn default_run(place: &Place) -> Arc<Scenario> {
    Arc::new(if *place == Place::Home { first_run::with_value() } else { scenarios::first() })
}

/// Looks up the scenario of the library and the answer that a route names.
fn sandbox_of(page: Page, route: &Route) -> Result<Sandbox, Obstacle> {
    let mut sandbox = Sandbox::default();
    if let Some(name) = library_scenario(route) {
        sandbox.library_scenario = Some(require_scenario(page, name)?.name);
    }

    let trial = if let Place::Trial(name) = &route.place { Some(name) } else { route.trial.as_ref() };
    if let Some(name) = trial {
        sandbox.trial = Some(require_trial(name)?);
    }

    if let Some(name) = &route.answer {
        let unknown = || LinkError::View { name: "answer".into(), found: name.clone() };
        sandbox.answer =
            Some((require_chunk(&TOOLS)?.find_answer)(name, sandbox.library_scenario).ok_or_else(unknown)?);
    }
    Ok(sandbox)
}

/// The moment at which a run opens.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Opening {
    /// The link names its moment.
    Linked,
    /// The home page or the sandbox, at `first_run::opening_time`.
    FirstRun,
    /// A trial, at `trials::OPENING_TIME`.
    Trial,
    /// A template of the whiteboard, at its first stop.
    Template,
    /// An exercise, where it first waits for the reader.
    Task,
    /// Any other run: at its start, unless [`go_to_moment`] skips to its first stop.
    Start,
}

impl Opening {
    fn of(route: &Route, run: &Scenario, is_embed: bool) -> Opening {
        match route.place {
            _ if has_moment(&route.view) => Opening::Linked,
            Place::Home | Place::FreePlay => Opening::FirstRun,
            Place::Trial(_) => Opening::Trial,
            Place::Board(_) => Opening::Template,
            // An embed waits under its poster.
            _ if waits_for_reader(run) && !is_embed => Opening::Task,
            _ => Opening::Start,
        }
    }
}

/// Returns true for an exercise, unless it asks only for rules and has steps, which show how those rules fail.
fn waits_for_reader(run: &Scenario) -> bool {
    !run.goals.is_empty() || (run.is_exercise() && run.steps.is_empty())
}

/// Replaces the activity and the run, and applies the moment, the speed and the selection of the route.
fn enter(page: Page, route: Route, sandbox: Sandbox, whole: OpenRun) {
    let run = whole.scenario.clone();
    let view = route.view;
    let kind = first_run::kind_of(&run);
    let is_drawn = kind == RunKind::DrawnStory && sandbox.library_scenario.is_none();
    let opening = Opening::of(&route, &run, page.is_embed);
    let at = match opening {
        Opening::FirstRun => first_run::opening_time(&run),
        _ => view.at.unwrap_or_default(),
    };
    let starts_playing = !matches!(opening, Opening::Linked | Opening::Task) && !page.is_embed;

    if kind == RunKind::Home {
        page.note_tried(|tried| tried.recall(&run));
    }
    page.set_edits_story(route.saved_story.is_some() && !run.is_drawn());
    // `enter` writes the old run into the browser's history, so it comes before `open_run`.
    page.enter(Activity::of_run(&route, sandbox, kind, page.is_embed));
    page.open_run(whole, at, starts_playing);

    go_to_moment(page, &view, is_drawn);
    if opening == Opening::Task && page.layout.get_untracked() != Layout::Whiteboard {
        page.change(Playback::show_task);
    }
    if opening == Opening::Trial {
        // Seek at once. A pause, as by a dialog, would cancel a seek over several frames, and the trial would lack its
        // measurements from before the user's change.
        page.change(|playback| {
            playback.seek(trials::OPENING_TIME);
            playback.hurry_seek(u64::MAX);
        });
    }

    apply_speed_and_selection(page, &view);
    page.update(|model| {
        model.is_untouched = !matches!(opening, Opening::Linked | Opening::Start);
        model.opening_view = View { at: Some(model.playback.goal_or_now()), ..route.view };
        model.origin = Some(Origin { route, scenario: model.playback.scenario().clone() });
    });
}

fn apply_speed_and_selection(page: Page, view: &View) {
    if let Some(speed) = view.speed {
        page.set_pace(Some(Pace::of_speed(speed)));
    }

    let exists = |id: &_| page.condition(*id).is_some();
    if let Some(id) = view.select.filter(exists) {
        page.select(Selection::Server(id));
    }
}

/// Goes to the moment that a link names, or to the first stop of a drawn story.
fn go_to_moment(page: Page, view: &View, is_drawn: bool) {
    let is_on_whiteboard = page.layout.get_untracked() == Layout::Whiteboard;

    // The steps before the first stop only set a drawn story up.
    let skips_setup = is_on_whiteboard || (is_drawn && page.is_embed);
    if skips_setup && !has_moment(view) {
        page.change(Playback::show_first_stop);
        if !is_on_whiteboard {
            // The poster would cover the first stop, and its button would skip it.
            page.hide_poster();
            page.change(Playback::halt_at_event);
        }
    }

    if has_moment(view) {
        page.change(|playback| {
            playback.open_view(*view);
            // An embedding page can ask for the state at once, and counts on that of the linked event.
            if page.is_embed && view.event.is_some() {
                playback.hurry_seek(MAX_LINKED_EVENT);
            }
        });
    }
}

/// Returns the run with the fix for a route's scenario of the library, as another branch.
fn fix_branch(page: Page, route: &Route) -> Result<Option<Branch>, Obstacle> {
    let Some(name) = library_scenario(route) else { return Ok(None) };
    // The fix arrives together with its story.
    let story = require_scenario(page, name)?;
    let fix = scenarios::fix_name(story.name).and_then(|name| scenario::parse(page.shipped(name)?.text).ok());

    Ok(match fix.map(|parsed| parsed.scenario) {
        Some(fix) if !page.is_embed => {
            Some(Branch { name: authored(&fix.title), scenario: fix.into(), from: Time::ZERO, end: FIX_BRANCH_LENGTH })
        }
        _ => None,
    })
}

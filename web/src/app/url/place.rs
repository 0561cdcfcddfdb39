//! From a route to its lesson, level, dialog or run. The screen does not change before the last download.

use leptos::prelude::*;
use raft_sim_classroom::lesson::is_lesson;
use raft_sim_classroom::level::is_level;
use raft_sim_engine::share_link::LinkError;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route};
use raft_sim_scenario::document::Document;
use raft_sim_scenario::labels::Labelled;

use super::refusal::Refusal;
use super::request::{Download, Obstacle, Request, code, shipped};
use super::run;
use crate::app::chunks::{COURSE, DETAILS, GAME, TOOLS, WHITEBOARD};
use crate::app::history::{self, Arrival};
use crate::library::Section;
use crate::state::activity::{Activity, Layout};
use crate::state::app_state::Page;
use crate::{editor, program, saved};

/// Shows the place of a route with its dialog. The request keeps the repairs of its text for the next attempt.
pub(super) fn show(page: Page, request: &mut Request) -> Result<(), Obstacle> {
    if let Some(written) = request.file.as_ref().filter(|text| Document::parse(text).is_err()) {
        let text = (code(&DETAILS)?.repair)(page, written).ok_or(Obstacle::Refused(Refusal::AlreadyShown))?;
        request.route.place = Place::Text(text.clone());
        request.file = Some(text);
    }
    let Some(overlay) = &request.route.overlay else { return show_place(page, request) };
    if let Overlay::PossibleLogs(link) = overlay {
        let logs = (code(&WHITEBOARD)?.linked_logs)(page, link).ok_or(LinkError::Corrupt)?;
        let route =
            Route { frame: Some(Frame::Board), back: request.route.back.clone(), ..Place::of_run(&logs).into() };
        return run::show(page, route, &logs, request.left.as_ref());
    }
    let tools = code(&TOOLS)?;
    if request.route.place != Place::Start {
        show_place(page, request)?;
    } else if request.arrival == Arrival::Url {
        run::show_paused(page, start(page, Some(overlay)));
    }
    // The place of a URL stays if only its dialog has an error.
    opened((tools.open_overlay)(page, overlay, request.left.is_some()) || request.arrival == Arrival::Url)
}

/// Returns the place of a URL that names none.
pub(super) fn start(page: Page, overlay: Option<&Overlay>) -> Place {
    let is_of_tool = matches!(overlay, Some(Overlay::Exam(_) | Overlay::Sheet(_)));
    if page.is_embed || is_of_tool { Place::FreePlay } else { Place::Home }
}

fn show_place(page: Page, request: &Request) -> Result<(), Obstacle> {
    let mut route = request.route.clone();
    // An embed has no home page.
    if route.place == Place::Start || route.place == Place::Home && page.is_embed {
        route.place = start(page, None);
    }
    // The sandbox must not take an action before it can save the story.
    let is_in_sandbox = route.frame.map_or(route.view.at.is_some(), |frame| frame == Frame::Tools);
    if route.saved_story.is_some() && is_in_sandbox && !page.is_embed {
        code(&TOOLS)?;
    }
    // A share link has no frame, and opens with the built-in Raft. So does the tab that has the program in its editor.
    let has_program = program::script::key().is_some() || request.arrival == Arrival::Url && history::is_own_entry();
    let lacks_program = route.needs_program && route.frame.is_some() && !has_program;
    // The tab has kept only the result of another seed or size, which no longer tells that it was a story.
    let is_varied = run::changes_run(&route.view) && !matches!(route.place, Place::Large(_) | Place::Recording(_));
    let found = match (&route.place, &request.file, &request.left) {
        (Place::Library(name), ..) => return show_library(page, name, request.arrival),
        (Place::Lesson(_), ..) => return opened((code(&COURSE)?.open)(page, &route)),
        (Place::Level(_), ..) => return opened((code(&GAME)?.open)(page, &route)),
        (_, Some(text), _) | (Place::Text(text), ..) if is_level(text) || is_lesson(text) => {
            let open = if is_level(text) { code(&GAME)?.open } else { code(&COURSE)?.open };
            return opened(open(page, &Route { place: Place::Text(text.clone()), ..route }));
        }
        // The tab still has what the URL leaves out, such as the answers of a program.
        (.., Some(left)) if !is_varied => Some(left.run.clone()),
        _ if lacks_program => None,
        (Place::Large(_) | Place::Recording(_), ..) => None,
        (_, Some(text), _) | (Place::Text(text), ..) => Some(read(page, text)?),
        (Place::Demo(name), ..) => Some(read(page, shipped(page, name)?.text)?),
        (Place::Src(url), ..) => return Err(Obstacle::Needs(Download::File(url.clone()))),
        (Place::Board(name), ..) => {
            let unknown = || LinkError::View { name: "board".into(), found: name.clone() };
            Some((code(&WHITEBOARD)?.template)(name).ok_or_else(unknown)?)
        }
        (Place::Scenario(linked), ..) => Some(linked.clone()),
        (Place::Start | Place::Home | Place::FreePlay, ..) => Some(run::first(&route.place)),
    };
    if let Some(found) = found {
        return run::show(page, route, &found, request.left.as_ref());
    }
    run::show_paused(page, Place::FreePlay);
    page.enter(Activity::Missing(Box::new(route)));
    Ok(())
}

fn show_library(page: Page, name: &str, arrival: Arrival) -> Result<(), Obstacle> {
    let section = Section::named(name).ok_or_else(|| Obstacle::Refused(Refusal::Topic(name.into())))?;
    code(&TOOLS)?;
    saved::autosave::store(page);
    let last_story = page.library_scenario.get_untracked();
    // After Back, the last place lies ahead in the history, and is none to return to.
    if arrival == Arrival::Url && page.layout.get_untracked() != Layout::Library {
        run::show_paused(page, start(page, None));
    }
    page.open_library(section.name(), last_story);
    Ok(())
}

/// Converts the result of a feature that shows its own errors.
fn opened(is_open: bool) -> Result<(), Obstacle> {
    if is_open { Ok(()) } else { Err(Obstacle::Refused(Refusal::AlreadyShown)) }
}

/// Returns the run in a text.
fn read(page: Page, text: &str) -> Result<Labelled, Obstacle> {
    editor::view::came_as(page, text);
    let document = Document::parse(text).map_err(|mut mistakes| {
        Obstacle::Refused(Refusal::Mistake { text: text.into(), mistake: Box::new(mistakes.swap_remove(0)) })
    })?;
    Ok(document.first_run().labelled())
}

//! Opens what a route names: its `Place` (a lesson, a level, the library or a run) and its `Overlay` (a dialog).
//!
//! A function that lacks a download returns [`Obstacle::Needs`], and `url.rs` calls [`show`] again when it has arrived.
//! So each function asks for all its downloads before it changes the screen.

use std::sync::Arc;

use raft_sim_classroom::lesson::is_lesson;
use raft_sim_classroom::level::is_level;
use raft_sim_engine::share_link::LinkError;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;

use super::refusal::Refusal;
use super::request::{
    Download, Kept, Obstacle, Request, require_chunk, require_scenario, require_supplied_texts, require_trial,
};
use super::run;
use crate::app::chunks::{COURSE, DETAILS, GAME, TOOLS, WHITEBOARD};
use crate::library::{Section, left_place};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::{Activity, Layout};
use crate::state::place::opening::Arrival;
use crate::{editor, host};

/// Shows the place of a route with its dialog. The request keeps the repairs of its text for the next attempt.
pub(super) fn show(page: Page, request: &mut Request) -> Result<(), Obstacle> {
    repair_file(page, request)?;

    match &request.route.overlay {
        None => show_place(page, request),
        Some(Overlay::PossibleLogs(link)) => show_logs_on_whiteboard(page, request, link),
        Some(overlay) => show_with_dialog(page, request, overlay),
    }
}

/// Replaces a file or a paste that the parser refuses by its repaired text.
fn repair_file(page: Page, request: &mut Request) -> Result<(), Obstacle> {
    if let Some(written) = &request.file
        && Document::parse(written).is_err()
    {
        let text = (require_chunk(&DETAILS)?.repair)(page, written).ok_or(Obstacle::Refused(Refusal::AlreadyShown))?;
        request.route.place = Place::Text(text.clone());
        request.file = Some(text);
    }
    Ok(())
}

fn show_logs_on_whiteboard(page: Page, request: &Request, link: &str) -> Result<(), Obstacle> {
    let logs = (require_chunk(&WHITEBOARD)?.linked_logs)(page, link).ok_or(LinkError::Corrupt)?;
    let route =
        Route { frame: Some(Frame::Board), back: request.route.back.clone(), ..Place::Scenario(logs.clone()).into() };
    run::show(page, route, &logs, request.kept.as_ref())
}

fn show_with_dialog(page: Page, request: &Request, overlay: &Overlay) -> Result<(), Obstacle> {
    let tools = require_chunk(&TOOLS)?;
    if request.route.place != Place::Start {
        show_place(page, request)?;
    } else if request.arrival == Arrival::Url {
        // The URL names only a dialog, which needs something behind it. After an action, the current screen stays.
        run::show_paused(page, default_place(page, Some(overlay)));
    }

    let is_return = matches!(request.kept, Some(Kept::Left(_)));
    let is_dialog_open = (tools.open_overlay)(page, overlay, is_return);
    if is_dialog_open { Ok(()) } else { Err(Obstacle::Refused(Refusal::OnlyDialog)) }
}

/// Returns the place of a URL that names none.
pub(super) fn default_place(page: Page, overlay: Option<&Overlay>) -> Place {
    let is_exam = matches!(overlay, Some(Overlay::Exam(_) | Overlay::Sheet(_)));
    if page.is_embed || is_exam { Place::FreePlay } else { Place::Home }
}

fn show_place(page: Page, request: &Request) -> Result<(), Obstacle> {
    let mut route = request.route.clone();
    // An embed has no home page.
    if route.place == Place::Start || (route.place == Place::Home && page.is_embed) {
        route.place = default_place(page, None);
    }

    // The code that saves a story is in the tools chunk, and must be there before the user's first edit.
    let is_in_sandbox = match route.frame {
        Some(frame) => frame == Frame::Tools,
        None => route.view.at.is_some(),
    };
    if route.saved_story.is_some() && is_in_sandbox && !page.is_embed {
        require_chunk(&TOOLS)?;
    }

    match &route.place {
        Place::Library(name) => return show_library(page, name, request.arrival),
        Place::Lesson(_) => return opened((require_chunk(&COURSE)?.open)(page, &route)),
        Place::Level(_) => return opened((require_chunk(&GAME)?.open)(page, &route)),
        _ => {}
    }

    // A text can be a level or a lesson, too.
    let linked_text = if let Place::Text(text) = &route.place { Some(text) } else { None };
    if let Some(text) = request.file.as_ref().or(linked_text)
        && (is_level(text) || is_lesson(text))
    {
        if let Ok(document) = Document::parse(text) {
            require_supplied_texts(page, &document.first_run().scenario)?;
        }
        let open = if is_level(text) { require_chunk(&GAME)?.open } else { require_chunk(&COURSE)?.open };
        return opened(open(page, &Route { place: Place::Text(text.clone()), ..route }));
    }

    if let Some(found) = find_run(page, &route, request)? {
        return run::show(page, route, &found, request.kept.as_ref());
    }

    // Only another tab has the run.
    run::show_paused(page, Place::FreePlay);
    page.enter(Activity::Missing(Box::new(route)));
    Ok(())
}

/// Returns the run of a route, or `None` if it needs something that only another tab has.
fn find_run(page: Page, route: &Route, request: &Request) -> Result<Option<Arc<Scenario>>, Obstacle> {
    let is_only_an_id = matches!(route.place, Place::Large(_) | Place::Recording(_));
    // With another seed or size, the run must come from its source again: only the original is recognised as a story.
    let needs_original = run::changes_run(&route.view) && !is_only_an_id;
    if let Some(Kept::Left(left)) = &request.kept
        && !needs_original
    {
        // The tab still has what the URL leaves out, such as the answers in a recording.
        return Ok(Some(left.scenario.clone()));
    }

    // The user's own run finds its program in the editor. A share link falls back on the built-in Raft.
    // The key authorizes requests to `raftlab play`, and exists only if that command serves the page.
    let has_program = host::served_key().is_some() || request.kept.is_some();
    // The page's own URL for the run of a program always names its layout, the `frame`.
    let is_share_link = route.frame.is_none();
    let lacks_program = route.needs_program && !has_program && !is_share_link;
    if lacks_program || is_only_an_id {
        return Ok(None);
    }

    if let Some(text) = &request.file {
        return parse_run(page, text).map(Some);
    }
    let found = match &route.place {
        Place::Text(text) => parse_run(page, text)?,
        Place::Demo(name) => parse_run(page, require_scenario(page, name)?.text)?,
        Place::Trial(name) => parse_run(page, require_trial(name)?.scenario)?,
        Place::Src(url) => return Err(Obstacle::Needs(Download::File(url.clone()))),
        Place::Board(name) => {
            let unknown = || LinkError::View { name: "board".into(), found: name.clone() };
            (require_chunk(&WHITEBOARD)?.template)(name).ok_or_else(unknown)?
        }
        Place::Scenario(linked) => linked.clone(),
        Place::Start | Place::Home | Place::FreePlay => run::default_run(&route.place),
        Place::Library(_) | Place::Lesson(_) | Place::Level(_) | Place::Large(_) | Place::Recording(_) => {
            return Ok(None);
        }
    };
    Ok(Some(found))
}

fn show_library(page: Page, name: &str, arrival: Arrival) -> Result<(), Obstacle> {
    let section = Section::named(name).ok_or_else(|| Obstacle::Refused(Refusal::Topic(name.into())))?;
    require_chunk(&TOOLS)?;

    let last_story = page.library_scenario.get_untracked();

    // Closing the library returns to the screen behind it. After Back, that must not be the one that the user just
    // left.
    if arrival == Arrival::Url && page.layout.get_untracked() != Layout::Library {
        run::show_paused(page, default_place(page, None));
    }
    if arrival == Arrival::Action {
        left_place::forget(page);
    }
    page.open_library(section.name(), last_story);
    Ok(())
}

/// Converts the result of a feature that shows its own errors.
fn opened(is_open: bool) -> Result<(), Obstacle> {
    if is_open { Ok(()) } else { Err(Obstacle::Refused(Refusal::AlreadyShown)) }
}

/// Returns the run in a text.
fn parse_run(page: Page, text: &str) -> Result<Arc<Scenario>, Obstacle> {
    editor::session::set_opened_text(page, text);
    let document = Document::parse(text).map_err(|mut mistakes| {
        Obstacle::Refused(Refusal::Mistake { text: text.into(), mistake: Box::new(mistakes.swap_remove(0)) })
    })?;
    Ok(Arc::new(document.first_run().scenario.clone()))
}

//! Starts the page's logic. `shell.rs` adds the views, and the tests run it without them.

use super::chunks::{TOOLS, WHITEBOARD};
use super::{keys, render, tasks, title, url};
use crate::host::{self, Event, scheduler};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::page::tasks::{Hooks, Views};
use crate::state::place::activity::Layout;
use crate::state::place::history;
use crate::state::playback::Playback;
use crate::state::recent;
use crate::{course, exercise, whiteboard};

/// Creates the page, which has no place yet.
pub fn create(views: Views) -> Page {
    Page::new(Hooks { render: render::render, dispatch: tasks::dispatch, views })
}

/// Opens the URL, and starts all that lasts as long as the page.
pub fn start(page: Page) {
    if !page.is_embed {
        recent::begin(page);
    }
    url::follow(page);
    scheduler::every_frame(move |elapsed_micros| run_frame(page, elapsed_micros));

    if !page.is_embed {
        history::follow(page, title::title);
        keys::load(page);
        if host::served_key().is_some() {
            TOOLS.with(move |tools| (tools.start_program)(page));
        }
    }

    host::listen(Event::Resized, move || page.measure_window());
    course::navigation::watch(page);
}

/// Does the work of one animation frame. Returns true if the page needs another one.
fn run_frame(page: Page, elapsed_micros: u64) -> bool {
    // The run behind the library is hidden, so nothing is said about its servers.
    if let Some(tools) = TOOLS.get()
        && page.layout.get_untracked() != Layout::Library
    {
        (tools.follow_program)(page);
    }

    let needs_another_frame = page.frame(elapsed_micros);
    if let Some(tools) = TOOLS.get() {
        (tools.follow_faults)(page, elapsed_micros);
    }
    needs_another_frame
}

/// Returns the layout whose parts are on the screen. Another layout removes the element whose event asked for it, so
/// it takes over only with the next frame.
pub fn built_layout(page: Page) -> RwSignal<Layout> {
    let built = RwSignal::new(page.layout.get_untracked());
    react(move || {
        page.layout.track();
        scheduler::soon(move || built.set_if_new(page.layout.get_untracked()));
    });
    built
}

/// Starts the logic of a layout, which lasts as long as the current owner. It comes before the layout's views.
pub fn follow_layout(page: Page, layout: Layout) {
    // A presentation has its own theme.
    page.measure_window();

    match layout {
        Layout::Whiteboard => WHITEBOARD.follow(move |board| (board.follow)(page)),
        Layout::Exercise => exercise::rule_work::follow(page),
        Layout::Tools => {
            exercise::rule_work::follow(page);
            if !page.is_embed {
                make_room_for_run(page);
            }
        }
        _ => {}
    }
}

/// Tells the workspace about the parts of the run that need room.
fn make_room_for_run(page: Page) {
    react(move || {
        let has_charts = page.watch(Playback::has_load_series);
        let servers = page.roster.with(|roster| roster.servers.len());
        page.arrange(|workspace| {
            workspace.servers = servers;
            workspace.set_has_charts(has_charts);
        });
    });
}

/// Gives a story in the sandbox its editing session. It outlasts a presentation, which is another layout.
pub fn follow_story(page: Page) {
    let needs_session = Memo::new(move |_| whiteboard::sandbox::needs_session(page));
    react(move || {
        if needs_session.get() {
            TOOLS.follow(move |tools| (tools.follow_story)(page));
        }
    });
}

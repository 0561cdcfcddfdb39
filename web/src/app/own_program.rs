//! Lets the user's own Raft program act as the servers of the run.
//!
//! The program runs either in the page, in the interpreter of the Code tab, or behind the HTTP server of
//! `raftlab play`. The page sends it a scenario, and gets the scenario back with the program's *answers*: a recording
//! of what each server did, up to a given time. The page replays these answers, and asks for more when they run out.
//!
//! The open run knows whether the program is its servers (`state/run/open_run.rs`). This module starts the program, fetches
//! its answers, and tells the user if other servers play.

mod requests;
mod servers;

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::compare::Pair;
use raft_sim_explain::narration::line;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format};
use raft_sim_suite::recording;

use self::requests::{play, watch_files};
use super::url;
use crate::host::{self, scheduler};
use crate::program::{session as editor, stored, text as texts};
use crate::rules::text::first_difference;
use crate::signal::*;
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::place::screen_route::{self, Occasion};
use crate::state::playback::{Edit, LOOKAHEAD, Playback, for_program};
use crate::state::run::comparison::{SideRun, SideRuns};
use crate::state::run::open_run::{OpenRun, Servers};
use crate::state::run::{failed_run, first_run};
use crate::state::scenarios::is_default_title;
use crate::text::common::moment;

/// The size of the cluster that replaces a run which the program does not play.
const NEW_CLUSTER_SIZE: u32 = 3;

/// The time between two checks of a busy program.
const POLL_MILLIS: u64 = 20;

/// The state of the user's program.
#[derive(Default)]
struct OwnProgram {
    /// True if the program runs behind `raftlab play`, and not in the page.
    is_served: Cell<bool>,
    /// True while a request is under way, and for a while after an error. The program takes one request at a time.
    is_busy: Cell<bool>,
    /// The run of the failed test that [`show_recording`] has opened last.
    test_run: RefCell<Option<Arc<Scenario>>>,
    /// True once the user has started a program.
    has_program: Cell<bool>,
    named: RefCell<Option<servers::Named>>,
    /// The failure that the program's latest reply reported.
    failure: RefCell<Option<Failure>>,
    /// True if the last frame was at or after this failure.
    was_at_failure: Cell<bool>,
}

/// A run in which the user's solution of a course lab failed.
#[derive(Clone)]
struct Failure {
    scenario_text: String,
    /// The mistake, with the line to look at.
    diagnosis: String,
}

fn state(page: Page) -> &'static OwnProgram {
    page.state()
}

/// Starts the program of `raftlab play`, which serves this page.
pub fn start(page: Page) {
    state(page).is_served.set(true);
    state(page).has_program.set(true);
    page.update(|model| model.has_served_program = true);
    page.adapt_playback();
    scheduler::wake();

    // A run in the URL has priority, also after a reload.
    if host::fragment().is_empty() {
        open_first(page);
    }
    watch_files(page, String::new());
}

/// Lets the program of `raftlab play` play the scenario of the command line.
fn open_first(page: Page) {
    url::open(page, &host::served_link().unwrap_or_default());
}

/// Prepares the program for a stored run of it. Returns false if this browser has none.
pub fn load(page: Page) -> bool {
    let has_program = host::served_key().is_some() || editor::use_stored_code(page);
    state(page).has_program.set(state(page).has_program.get() || has_program);
    has_program
}

/// Does the work of a frame.
pub fn follow(page: Page) {
    servers::follow(page);
    if state(page).has_program.get() {
        halt_at_failure(page);
        for run in page.state::<SideRuns>().0.take() {
            play_beside(page, run);
        }
    }
}

/// Plays a run for a tool, such as *Compare*, once the program is free.
fn play_beside(page: Page, run: SideRun) {
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || play_beside(page, run));
    }

    // The diagnosis of the open run still holds afterwards.
    let failure = state(page).failure.borrow().clone();
    play(page, text_for_program(&run.scenario), run.until, move |page, played| {
        state(page).failure.replace(failure);
        (run.then)(played.scenario);
    });
}

/// Shows the diagnosis of a lab under the picture when the run reaches its failure, by playing or by a jump.
fn halt_at_failure(page: Page) {
    let Some(Failure { scenario_text: failed_run, diagnosis }) = &*state(page).failure.borrow() else {
        return state(page).was_at_failure.set(false);
    };

    let is_jumping = page.read(Playback::is_seeking);
    if is_jumping || page.read(Playback::is_playing) {
        // This check runs before a frame. If the run stops at the failure in this frame, it takes another to notice.
        scheduler::wake();
    }

    let has_failed =
        |playback: &Playback| playback.world().problem().is_some() || !playback.run().failures().is_empty();
    let is_at_failure = !is_jumping && page.read(|playback| playback.has_live_program() && has_failed(playback));
    let was_at_failure = state(page).was_at_failure.replace(is_at_failure);
    if is_at_failure && !was_at_failure && text_for_program(&page.scenario()) == *failed_run {
        page.change(|playback| playback.halt_with(Halt::Said(diagnosis.clone())));
    }
}

/// Returns the text that a program plays. Its recording has no labels, and a new name must not make it play again.
fn text_for_program(scenario: &Scenario) -> String {
    format(&scenario.as_played())
}

/// Lets the program of the editor play the open run from its start, with all its branches. The program of
/// `raftlab play` returns to its first scenario.
pub fn run(page: Page) {
    if !runs_in_page(page) {
        return open_first(page);
    }
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || run(page));
    }
    editor::say(page, texts::STARTS);

    // The servers change only once the code has proved that it runs.
    let first = choose_run(page).unwrap_or_else(|_| new_cluster());
    play(page, text_for_program(&first), LOOKAHEAD, move |page, played| {
        adopt_code(page);
        editor::forget(page);
        // The user may have done something meanwhile.
        match choose_run(page) {
            Ok(_) => take_over(page),
            Err(reason) => open_new_cluster(page, reason),
        }
        page.apply(Edit::NewProgram(played.scenario.programs));
        page.show_new_run(Time::ZERO, true);
    });
}

/// Notes that the code of the editor is about to be the servers of a run.
fn adopt_code(page: Page) {
    state(page).has_program.set(true);
    stored::keep_template(page);
}

/// Returns the version of the open run that the program plays. If it gets a new cluster instead, returns the reason
/// that the user needs.
fn choose_run(page: Page) -> Result<Scenario, Option<Text>> {
    let scenario = Scenario::clone(&page.scenario());
    if state(page).test_run.borrow().as_ref().is_some_and(|test| test.eq_without_labels(&scenario)) {
        return Err(None);
    }
    for_program(&first_run::without_value(scenario)).map_err(Some)
}

/// Makes the program the servers of the open run. Undo and Back return to the previous ones.
fn take_over(page: Page) {
    if !has_live_program(page) {
        // The run no longer is the story, the trial or the saved story of its place.
        page.enter(untrack(|| page.activity()).with_new_run());
        page.reset_selections();
    }
    page.apply(Edit::UseProgram);

    let title = &page.scenario().title;
    if title.is_empty() || is_default_title(title) {
        page.apply(Edit::Title(texts::FIRST_RUN.into()));
    }
}

fn new_cluster() -> Scenario {
    let servers = Scenario::first_servers(NEW_CLUSTER_SIZE);
    Scenario { title: texts::FIRST_RUN.into(), servers, ..Scenario::default() }
}

/// Opens a new cluster as another place. With a reason, a link leads back to the run that no program can play.
fn open_new_cluster(page: Page, reason: Option<Text>) {
    let mut replaced = untrack(|| screen_route::route(page, None, Occasion::Leaving));
    replaced.view.at.get_or_insert(page.now());
    replaced.back = None;

    page.enter_run(OpenRun::new(new_cluster()).on(Servers::Program), Time::ZERO, false);
    if let Some(reason) = reason {
        page.change_sandbox(|sandbox| sandbox.back = Some(Box::new(replaced)));
        editor::say(page, Text::sentences([texts::PLAYS.into(), texts::new_cluster(reason)]));
    }
}

/// Opens a recording of the editor's program.
pub fn show_recording(page: Page, text: &str) {
    let Some(played) = recording::read(text) else { return };
    adopt_code(page);
    failed_run::open(page, played, Servers::Program);
    state(page).test_run.replace(Some(page.scenario()));
}

/// Says what a change of the program changed: beside the code, if the user writes it in the page.
fn report_change(page: Page, head: &'static str, text: Text) {
    if runs_in_page(page) {
        editor::say(page, Text::sentences([head.into(), text]));
    } else {
        page.announcement.set(Text::sentences([head.into(), text.clone()]));
        page.inform(head, text);
    }
}

/// Returns true if the program runs in this page.
fn runs_in_page(page: Page) -> bool {
    !state(page).is_served.get()
}

/// Returns true if the program acts as the servers of the open run.
fn has_live_program(page: Page) -> bool {
    page.read(Playback::has_live_program)
}

/// Asks the program how the run continues.
pub fn request_answers(page: Page) {
    if state(page).is_busy.get() {
        return;
    }

    let asked = page.scenario();
    play(page, text_for_program(&asked), page.read(Playback::time_to_ask_for), move |page, played| {
        // The user may have done something while the program played. Then it is asked again.
        if Arc::ptr_eq(&page.scenario(), &asked) {
            page.apply(Edit::Answers(played.scenario.programs));
        }
    });
}

/// Plays the same run with the changed program, as soon as the program has finished the last one.
pub fn replay(page: Page) {
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || replay(page));
    }
    // A run that waits for its first answers has nothing to compare, and `request_answers` fetches them anyway.
    if page.read(Playback::lacks_first_answers) {
        return;
    }

    let (before, end) = page.read(|playback| (playback.scenario().clone(), playback.end()));
    play(page, text_for_program(&before), end.max(LOOKAHEAD), move |page, played| {
        // The user may have done something while the program played, or opened another run.
        if !has_live_program(page) {
            return;
        }
        if page.read(|playback| text_for_program(playback.scenario()) != text_for_program(&before)) {
            return replay(page);
        }

        let now = page.now();
        page.apply(Edit::NewProgram(played.scenario.programs));
        // The run keeps its length, also if the user has gone back in time.
        if now < end {
            page.adjust(|playback| playback.keep_end(end));
        }

        // Show the diagnosis again if the changed program still fails here.
        state(page).was_at_failure.set(false);
        show_difference(page, before, end.max(LOOKAHEAD));
    });
}

/// Goes to the first event that a change of the program changed, and names it.
fn show_difference(page: Page, before: Arc<Scenario>, until: Time) {
    let after = page.scenario();
    let mut pair = Pair::new([before, after]);
    pair.approach(until, usize::MAX);
    let Some(difference) = pair.divergence() else {
        return report_change(page, texts::SAME_RUN, Text::default());
    };

    let [old, new] = difference.first.each_ref().map(|record| match record {
        Some(record) => line(record).text,
        None => Text::from("nothing happens."),
    });
    report_change(page, "Your program has changed.", first_difference(moment(difference.at), old, new));
    page.pause();
    page.seek(difference.at);
}

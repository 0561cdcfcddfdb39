//! Lets the user's own Raft program act as the servers of the run.
//!
//! The program runs either in the page, in the interpreter of the Code tab, or behind the HTTP server of
//! `raftlab play`. The page sends it a scenario, and gets the scenario back with the program's *answers*: a recording
//! of what each server did, up to a given time. The page replays these answers, and asks for more when they run out.
//!
//! The features that open or change a run know nothing of programs. Before each frame, [`follow`] chooses the servers
//! of a new run, and notifies the user if they are not the program.

mod requests;
mod servers;

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::compare::Pair;
use raft_sim_explain::narration::line;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format};
use raft_sim_suite::recording;
use raft_sim_suite::run::Played;

use self::requests::{play, watch_files};
use self::servers::{ServerChoice, choose_servers, setting, switch_to_built_in, switch_to_program};
use super::screen_route::{self, Occasion};
use super::url;
use crate::dom::{browser, scheduler};
use crate::program::script as editor;
use crate::program::text as texts;
use crate::program::{for_program, refusal};
use crate::rules::text::first_difference;
use crate::state::activity::RunKind;
use crate::state::app_state::{Notice, Page};
use crate::state::comparison::{SideRun, SideRuns};
use crate::state::first_run;
use crate::state::playback::{LOOKAHEAD, Playback};
use crate::state::quiz::Halt;
use crate::state::scenarios::is_default_title;
use crate::state::supplied_texts;
use crate::text::common::moment;

/// The part of a failed run that plays when it opens.
const LEAD_IN: Time = Time::millis(50);

/// The size of the cluster that replaces a run which the program does not play.
const NEW_CLUSTER_SIZE: u32 = 3;

/// The time between two checks of a busy program.
const POLL_MILLIS: u64 = 20;

/// The state of the user's program.
#[derive(Default)]
struct OwnProgram {
    /// The key that authorizes requests to `raftlab play`. It is empty if the program runs in the page.
    key: RefCell<String>,
    /// True while a request is under way, and for a while after an error. The program takes one request at a time.
    is_busy: Cell<bool>,
    /// True from [`show_recording`] of a failed test until the program gets another scenario.
    is_of_test: Cell<bool>,
    /// The number of edited texts. Only the last one is played.
    edits: Cell<u32>,
    /// True once the user has started a program.
    has_program: Cell<bool>,
    /// The run whose servers were chosen last.
    last_choice: RefCell<Option<ServerChoice>>,
    /// Set by [`switch_to_program`], and cleared when [`request_answers`] gets its reply.
    pending_start: RefCell<Option<PendingStart>>,
    /// The failure that the program's latest reply reported.
    failure: RefCell<Option<Failure>>,
    /// True if the last frame was at or after this failure.
    was_at_failure: Cell<bool>,
}

/// A run that waits for the first answers of the program.
struct PendingStart {
    scenario: Arc<Scenario>,
    opens_at: Time,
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

/// Starts the program if `raftlab play` serves this page.
pub fn start(page: Page) {
    let Some(key) = editor::key() else { return };
    state(page).key.replace(key);
    state(page).has_program.set(true);
    scheduler::wake();

    // A run in the URL has priority, also after a reload.
    if browser::fragment().is_empty() {
        open_first(page);
    }
    watch_files(page, String::new());
}

/// Lets the program of `raftlab play` play the scenario of the command line.
fn open_first(page: Page) {
    let link = browser::find("script[data-play]").and_then(|script| script.get_attribute("data-scenario"));
    url::open(page, &link.unwrap_or_default());
    switch_to_program(page);
}

/// Chooses the servers of the run, if the user has a program.
pub fn follow(page: Page) {
    if state(page).has_program.get() {
        choose_servers(page);
        halt_at_failure(page);
        for run in page.state::<SideRuns>().0.take() {
            play_beside(page, run);
        }
    }
}

/// Plays a run for *Compare* once the program is free.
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
    let is_at_failure = !is_jumping && page.read(|playback| playback.has_live_program && has_failed(playback));
    let was_at_failure = state(page).was_at_failure.replace(is_at_failure);
    if is_at_failure && !was_at_failure && text_for_program(&page.scenario()) == *failed_run {
        page.change(|playback| playback.halt_with(Halt::Said(diagnosis.clone())));
    }
}

/// Returns the text that a program plays. Its recording has no labels, and a new name must not make it play again.
fn text_for_program(scenario: &Scenario) -> String {
    format(&scenario.without_labels())
}

/// Returns the time at which the run opens, if it waits for the first answers of the program.
fn start_time(page: Page) -> Option<Time> {
    match &*state(page).pending_start.borrow() {
        Some(start) if Arc::ptr_eq(&start.scenario, &page.scenario()) => Some(start.opens_at),
        _ => None,
    }
}

/// Lets the program of the editor play the current scenario from its start. A new cluster replaces the run of a test.
/// The program of `raftlab play` returns to its first scenario.
pub fn run(page: Page) {
    if !runs_in_page(page) {
        return open_first(page);
    }
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || run(page));
    }
    editor::say(page, texts::STARTS);

    // A run that no program can play is replaced by a new cluster, too.
    let current = for_program(&page.scenario(), setting(page));
    let is_of_test = state(page).is_of_test.get() && current.programs.are_needed();
    let reason = if is_of_test { None } else { refusal(&current) };
    // The user has not chosen the cluster of the home page, and will not miss it.
    let is_of_home_page = first_run::kind_of(&current) == RunKind::Home;
    let scenario = if is_of_test || reason.is_some() {
        Scenario { servers: Scenario::first_servers(NEW_CLUSTER_SIZE), ..Scenario::default() }
    } else {
        current
    };
    let has_own_title = !scenario.title.is_empty() && !is_default_title(&scenario.title);
    let scenario = if has_own_title { scenario } else { Scenario { title: texts::FIRST_RUN.into(), ..scenario } };

    play(page, text_for_program(&scenario), LOOKAHEAD, move |page, played| match reason {
        Some(reason) if !is_of_home_page => begin_instead(page, played, reason),
        _ => begin(page, played),
    });
}

/// Lets the stored program play the open run again after a reload, up to the moment of its URL.
pub fn resume(page: Page) {
    if !editor::use_stored_code(page) {
        return page.inform(texts::MISSING, texts::NOT_IN_LINK);
    }

    state(page).has_program.set(true);
    switch_to_program(page);
}

/// Opens a recording of the editor's program a little before its end.
pub fn show_recording(page: Page, text: &str) {
    if let Some(played) = recording::read(text) {
        let at = played.end.since(LEAD_IN);
        open(page, Arc::new(recording::shown(played)), at);
        state(page).is_of_test.set(true);
    }
}

fn begin(page: Page, played: Played) {
    let before = page.scenario();
    open(page, supplied_texts::after_change(&before, played.scenario.with_labels_of(&before)).into(), Time::ZERO);
    state(page).is_of_test.set(false);
}

/// Opens a new cluster in place of a run that no program can play, with the reason and a link back to that run.
fn begin_instead(page: Page, played: Played, reason: Text) {
    let mut replaced = untrack(|| screen_route::route(page, None, Occasion::Leaving));
    replaced.view.at.get_or_insert(page.now());
    replaced.back = None;

    begin(page, played);
    page.change_sandbox(|sandbox| sandbox.back = Some(Box::new(replaced)));
    editor::say(page, Text::sentences([texts::PLAYS.into(), texts::new_cluster(reason)]));
}

fn open(page: Page, run: Arc<Scenario>, at: Time) {
    page.load(run, at, true);
    page.change(|playback| playback.has_live_program = true);
    state(page).has_program.set(true);
    editor::say(page, texts::PLAYS);
}

/// Says what a change of the program changed: beside the code, if the user writes it in the page.
fn report_change(page: Page, head: &'static str, text: Text) {
    if runs_in_page(page) {
        editor::say(page, Text::sentences([head.into(), text]));
    } else {
        page.announcement.set(Text::sentences([head.into(), text.clone()]));
        page.notice.set(Some(Notice { head: head.into(), text, is_info: true, ..Notice::default() }));
    }
}

/// Returns true if the program runs in this page.
fn runs_in_page(page: Page) -> bool {
    state(page).key.borrow().is_empty()
}

/// Returns true if the program acts as the servers of the open run.
fn has_live_program(page: Page) -> bool {
    page.read(|playback| playback.has_live_program)
}

/// Asks the program how the run continues.
pub fn request_answers(page: Page) {
    if state(page).is_busy.get() {
        return;
    }

    let asked = page.scenario();
    let start = start_time(page);
    let until = page.read(Playback::time_to_ask_for).max(start.unwrap_or_default() + LOOKAHEAD);
    play(page, text_for_program(&asked), until, move |page, played| {
        // The user may have done something while the program played. Then it is asked again.
        if !page.read(|playback| playback.has_live_program && Arc::ptr_eq(playback.scenario(), &asked)) {
            return;
        }

        // `Page::change` would cancel the move that waits for these answers.
        let is_moving = page.read(Playback::has_unfinished_move);
        page.update(|model| model.playback.take_answers(played.scenario));
        page.refresh();
        if state(page).pending_start.take().is_some() {
            editor::say(page, texts::PLAYS);
        }

        if let Some(start) = start
            && !is_moving
        {
            page.seek(start);
            if start == Time::ZERO {
                page.change(Playback::halt_at_start);
            }
        }
    });
}

/// Replaces the run by that of an edited text. The user's program plays it if it can, and otherwise the user is told
/// that the servers change.
pub fn rewrite(page: Page, scenario: Scenario) {
    state(page).edits.set(state(page).edits.get() + 1);
    if !scenario.programs.are_needed() {
        return page.rewrite(scenario);
    }

    let why = match refusal(&scenario) {
        None if has_live_program(page) => {
            return play_edited(page, scenario, state(page).edits.get());
        }
        None => Text::from(texts::ONLY_RECORDED),
        Some(reason) => texts::cannot_play(reason),
    };
    switch_to_built_in(page, scenario);
    page.inform(texts::BUILT_IN, why);
}

/// Plays the text of an edit once the program is free, unless a later edit has replaced it by then.
fn play_edited(page: Page, edited: Scenario, edit: u32) {
    let is_wanted = move || state(page).edits.get() == edit && has_live_program(page);
    if !is_wanted() {
        return;
    }
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || play_edited(page, edited, edit));
    }

    play(page, text_for_program(&edited), page.now() + LOOKAHEAD, move |page, played| {
        if is_wanted() {
            page.rewrite(played.scenario.with_labels_of(&edited));
            state(page).is_of_test.set(false);
        }
    });
}

/// Takes the answers of another program. The steps after a mistake of the program stay: the corrected program needs them.
fn replace_answers(page: Page, scenario: Scenario) {
    page.change(|playback| playback.replace(scenario.with_labels_of(playback.scenario())));
}

/// Plays the same run with the changed program, as soon as the program has finished the last one.
pub fn replay(page: Page) {
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || replay(page));
    }
    // A run that waits for its first answers has nothing to compare, and `request_answers` fetches them anyway.
    if start_time(page).is_some() {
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
        replace_answers(page, played.scenario);
        // The run keeps its length, also if the user has gone back in time.
        if now < end {
            page.during_seek(|| page.change(|playback| playback.keep_end(end)));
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

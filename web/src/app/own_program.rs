//! Lets the user's own Raft program act as the servers of the run.
//!
//! The program runs either in the page, in the interpreter of the Code tab, or behind the HTTP server of
//! `raftlab play`. The page sends it a scenario, and gets the scenario back with the program's *answers*: a recording
//! of what each server did, up to a given time. The page replays these answers, and asks for more when they run out.
//!
//! The features that open or change a run know nothing of programs. Before each frame, [`follow`] chooses the servers
//! of a new run, and notifies the user if they are not the program.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::Response;
use raft_core::Time;
use raft_sim_engine::timeline::compare::Pair;
use raft_sim_explain::narration::line;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format};
use raft_sim_suite::run::Played;
use raft_sim_suite::{recording, refused};
use wasm_bindgen_futures::JsFuture;

use super::screen_route::{self, Occasion};
use super::url;
use crate::dom::{browser, js, scheduler};
use crate::program::script as editor;
use crate::program::text as texts;
use crate::program::{Servers, Setting, for_program};
use crate::rules::text::first_difference;
use crate::state::app_state::{Notice, Page};
use crate::state::playback::Playback;
use crate::state::quiz::Halt;
use crate::text::common::{NOT_LOADED, moment};

/// The time that the program plays ahead of the user.
const LOOKAHEAD: Time = Time::seconds(5);

/// The part of a failed run that plays when it opens.
const LEAD_IN: Time = Time::millis(50);

/// The time before another attempt after an error, in milliseconds.
const RETRY_MILLIS: u64 = 1_000;

/// The time between two checks of a busy program, in milliseconds.
const POLL_MILLIS: u64 = 20;

/// The state of the user's program.
#[derive(Default)]
struct OwnProgram {
    /// The key that authorizes requests to `raftlab play`. It is empty if the program runs in the page.
    key: RefCell<String>,
    /// True while a request is under way, and for a while after an error. The program takes one request at a time.
    is_busy: Cell<bool>,
    /// True if the program's run comes from a failed test.
    is_of_test: Cell<bool>,
    /// The number of edited texts. Only the last one is played.
    edits: Cell<u32>,
    /// True once the user has started a program.
    has_program: Cell<bool>,
    /// The run whose servers were chosen last.
    last_choice: RefCell<Option<ServerChoice>>,
    pending_start: RefCell<Option<PendingStart>>,
    /// The failure that the program's latest reply reported.
    failure: RefCell<Option<Failure>>,
    /// True if the last frame was at or after this failure.
    was_at_failure: Cell<bool>,
}

/// The inputs from which the servers of a run were chosen.
struct ServerChoice {
    scenario: Arc<Scenario>,
    setting: Setting,
}

/// A run that waits for the first answers of the program.
struct PendingStart {
    scenario: Arc<Scenario>,
    opens_at: Time,
}

/// A run in which the user's solution of a course lab failed.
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
    }
}

/// Shows the diagnosis of a lab under the picture when the run reaches its failure, by playing or by a jump.
fn halt_at_failure(page: Page) {
    let Some(Failure { scenario_text: failed_run, diagnosis }) = &*state(page).failure.borrow() else {
        return state(page).was_at_failure.set(false);
    };
    let is_jumping = page.with(|model| model.seek_target.is_some());
    if is_jumping || page.read(Playback::is_playing) {
        // This check runs before a frame. If the run stops at the failure in this frame, it takes another to notice.
        scheduler::wake();
    }
    let has_failed =
        |playback: &Playback| playback.world().problem().is_some() || !playback.run().failures().is_empty();
    let is_at_failure = !is_jumping && page.read(|playback| playback.has_live_program && has_failed(playback));
    let was_at_failure = state(page).was_at_failure.replace(is_at_failure);
    if is_at_failure && !was_at_failure && format(&page.scenario()) == *failed_run {
        page.change(|playback| playback.halt_with(Halt::Said(diagnosis.clone())));
    }
}

/// Returns the circumstances that decide, together with the scenario, which servers a run gets.
fn setting(page: Page) -> Setting {
    let scenario_name = page.library_scenario.get_untracked();
    let is_lesson_or_level = page.has_lesson() || page.has_level();
    Setting {
        is_played: !runs_in_page(page),
        is_recording: page.read(|playback| playback.is_recording),
        is_explained: is_lesson_or_level || page.answer.with_untracked(Option::is_some),
        is_shipped: scenario_name.is_some() || is_lesson_or_level,
    }
}

/// Switches between the program and the built-in Raft if the run or its circumstances have changed.
fn choose_servers(page: Page) {
    let scenario = page.scenario();
    let setting = setting(page);
    let previous = state(page).last_choice.replace(Some(ServerChoice { scenario: scenario.clone(), setting }));
    if let Some(previous) = &previous
        && Arc::ptr_eq(&previous.scenario, &scenario)
        && previous.setting == setting
    {
        return;
    }
    let servers = Servers::of(&scenario, setting);
    let has_programs = scenario.programs.are_needed();
    let is_live = page.read(|playback| playback.has_live_program);
    match servers {
        Servers::Program if !has_programs || !is_live => switch_to_program(page),
        Servers::BuiltIn(_) if has_programs => switch_to_built_in(page, Scenario::clone(&scenario)),
        Servers::BuiltIn(_) => page.update(|model| model.playback.has_live_program = false),
        Servers::Program | Servers::Recording => {}
    }
    // Lessons follow each other, and one notice is enough for all of them.
    let is_other_scenario =
        previous.is_some_and(|previous| previous.scenario.title != scenario.title) && !setting.is_explained;
    announce(page, servers, is_other_scenario);
}

/// Makes the program the servers of the run, which returns to its present moment once the answers arrive.
fn switch_to_program(page: Page) {
    let at = page.with(|model| model.next_seek.or(model.seek_target)).unwrap_or(page.now());
    let scenario = Scenario { programs: Answers::none(), ..for_program(&page.scenario(), setting(page)) };
    page.update(|model| {
        model.playback.has_live_program = true;
        model.playback.is_recording = false;
    });
    replace_answers(page, scenario);
    state(page).pending_start.replace(Some(PendingStart { scenario: page.scenario(), opens_at: at }));
    state(page).is_of_test.set(false);
    editor::say(page, texts::STARTS);
}

/// Returns the time at which the run opens, if it waits for the first answers of the program.
fn start_time(page: Page) -> Option<Time> {
    match &*state(page).pending_start.borrow() {
        Some(start) if Arc::ptr_eq(&start.scenario, &page.scenario()) => Some(start.opens_at),
        _ => None,
    }
}

/// Replaces the run with a scenario on the built-in Raft.
fn switch_to_built_in(page: Page, scenario: Scenario) {
    page.update(|model| model.playback.has_live_program = false);
    page.rewrite(Scenario { programs: Answers::default(), ..scenario });
    editor::forget(page);
}

/// Names the servers in the panel, and in a notice if the user expects others.
fn announce(page: Page, servers: Servers, is_other_scenario: bool) {
    let before = editor::show_servers(page, servers.clone());
    let is_news = if runs_in_page(page) {
        // The notice that a link lacks its program says more, and must stay.
        before == Some(Servers::Program) && !has_notice(page, &[texts::MISSING])
    } else {
        before.as_ref() != Some(&servers) || is_other_scenario
    };
    match servers {
        Servers::Program if runs_in_page(page) => {
            withdraw_notice(page, &[texts::BUILT_IN, texts::RECORDING, texts::MISSING])
        }
        Servers::Program if before.is_none_or(|before| before == Servers::Program) => {}
        Servers::Program => page.inform(texts::BACK, Text::default()),
        _ if !is_news => {}
        Servers::Recording => page.inform(texts::RECORDING, texts::NOT_ASKED),
        Servers::BuiltIn(why) => {
            editor::forget(page);
            page.inform(texts::BUILT_IN, why);
        }
    }
}

/// Removes the notice if it has one of these heads, because it is no longer true.
fn withdraw_notice(page: Page, heads: &[&str]) {
    if has_notice(page, heads) {
        page.notice.set(None);
    }
}

fn has_notice(page: Page, heads: &[&str]) -> bool {
    page.notice.get_untracked().is_some_and(|notice| heads.contains(&notice.head.as_str()))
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
    let current = for_program(&page.scenario(), setting(page));
    let is_of_test = state(page).is_of_test.get() && current.programs.are_needed();
    let refusal = if is_of_test { None } else { refused(&current) };
    let scenario = if is_of_test || refusal.is_some() {
        Scenario { servers: Scenario::first_servers(3), ..Scenario::default() }
    } else {
        current
    };
    let scenario = Scenario { title: texts::FIRST_RUN.into(), ..scenario };
    play(page, format(&scenario), LOOKAHEAD, move |page, played| match refusal {
        Some(refusal) => begin_instead(page, played, &refusal.reason),
        None => begin(page, played),
    });
}

/// Opens a recording of the editor's program a little before its end.
pub fn show_recording(page: Page, text: &str) {
    if let Some(played) = recording::read(text) {
        let at = played.end.since(LEAD_IN);
        open(page, Labelled::plain(recording::shown(played)), at);
        state(page).is_of_test.set(true);
    }
}

fn begin(page: Page, played: Played) {
    open(page, page.labelled().with_scenario(played.scenario), Time::ZERO);
    state(page).is_of_test.set(false);
}

/// Opens a new cluster in place of a run that no program can play, with the reason and a link back to that run.
fn begin_instead(page: Page, played: Played, reason: &str) {
    let mut replaced = untrack(|| screen_route::route(page, None, Occasion::Leaving));
    replaced.view.at.get_or_insert(page.now());
    replaced.back = None;
    begin(page, played);
    page.change_sandbox(|sandbox| sandbox.back = Some(Box::new(replaced)));
    editor::say(page, Text::sentences([texts::PLAYS.into(), texts::new_cluster(reason)]));
}

fn open(page: Page, run: Labelled, at: Time) {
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

/// Asks the program how the run continues.
pub fn request_answers(page: Page) {
    if state(page).is_busy.get() {
        return;
    }
    let asked = page.scenario();
    let start = start_time(page);
    play(page, format(&asked), start.unwrap_or(page.now()) + LOOKAHEAD, move |page, played| {
        // The user may have done something while the program played. Then it is asked again.
        if !page.read(|playback| playback.has_live_program && Arc::ptr_eq(playback.scenario(), &asked)) {
            return;
        }
        replace_answers(page, played.scenario);
        if state(page).pending_start.take().is_some() {
            editor::say(page, texts::PLAYS);
        }
        match start {
            Some(Time::ZERO) => page.change(Playback::halt_at_start),
            Some(start) => page.seek(start),
            None => {}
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
    let why = match refused(&scenario) {
        None if page.read(|playback| playback.has_live_program) => {
            return play_edited(page, format(&scenario), state(page).edits.get());
        }
        None => Text::from(texts::ONLY_RECORDED),
        Some(refusal) => texts::cannot_play(&refusal.reason),
    };
    switch_to_built_in(page, scenario);
    page.inform(texts::BUILT_IN, why);
}

fn play_edited(page: Page, text: String, edit: u32) {
    let is_wanted = move || state(page).edits.get() == edit && page.read(|playback| playback.has_live_program);
    if !is_wanted() {
        return;
    }
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || play_edited(page, text, edit));
    }
    play(page, text, page.now() + LOOKAHEAD, move |page, played| {
        if is_wanted() {
            page.rewrite(played.scenario);
            state(page).is_of_test.set(false);
        }
    });
}

/// Takes the new answers. The steps after a mistake of the program stay: the corrected program needs them.
fn replace_answers(page: Page, scenario: Scenario) {
    let (now, name) = page.read(|playback| (playback.now(), playback.name().to_owned()));
    if !page.change(|playback| playback.replace(scenario)) {
        page.seek(now);
    }
    page.rename(None, &name);
}

/// Sends a scenario to the program, and calls `then` with the result. Does nothing while the program is busy.
fn play(page: Page, text: String, until: Time, then: impl FnOnce(Page, Played) + 'static) {
    if state(page).is_busy.replace(true) {
        return;
    }
    spawn_local(async move {
        let reply = if runs_in_page(page) {
            editor::play(page, &text, until).await
        } else {
            fetch(page, "POST", &format!("run?{}", until.0), Some(&text)).await
        };
        if let Some(played) = reply.as_ref().and_then(|reply| recording::read(reply)) {
            state(page).is_busy.set(false);
            let diagnosis = reply.as_deref().and_then(recording::diagnosis);
            state(page).failure.replace(diagnosis.map(|diagnosis| Failure { scenario_text: text, diagnosis }));
            editor::explain(page, "");
            withdraw_notice(page, &[texts::CANNOT_CONTINUE]);
            return then(page, played);
        }
        // A reply that is not a recording is an error message.
        let is_shown_in_editor = runs_in_page(page) && editor::explain(page, reply.as_deref().unwrap_or_default());
        if !is_shown_in_editor {
            match reply {
                None if runs_in_page(page) => page.show_error(texts::CANNOT_CONTINUE, NOT_LOADED, ""),
                why => page.show_error(
                    texts::CANNOT_CONTINUE,
                    Text::default(),
                    why.unwrap_or("raftlab play has ended.".into()),
                ),
            }
        }
        // Staying busy keeps the next frame from repeating the failed request at once.
        scheduler::later(RETRY_MILLIS, move || state(page).is_busy.set(false));
    });
}

/// Polls `raftlab play` for the version of the program's files, and replays the run after each change.
fn watch_files(page: Page, known_version: String) {
    spawn_local(async move {
        let Some(version) = fetch(page, "GET", &format!("changed?{known_version}"), None).await else {
            return scheduler::later(RETRY_MILLIS, move || watch_files(page, known_version));
        };
        let has_changed = !known_version.is_empty() && version != known_version;
        if has_changed && page.read(|playback| playback.has_live_program) {
            replay(page);
        }
        watch_files(page, version);
    });
}

/// Plays the same run with the changed program, as soon as the program has finished the last one.
pub fn replay(page: Page) {
    if state(page).is_busy.get() {
        return scheduler::later(POLL_MILLIS, move || replay(page));
    }
    // The run has nothing to compare yet, and asks by itself.
    if start_time(page).is_some() {
        return;
    }
    let (before, end) = page.read(|playback| (playback.scenario().clone(), playback.end()));
    play(page, format(&before), end.max(LOOKAHEAD), move |page, played| {
        // The user may have done something while the program played, or opened another run.
        if !page.read(|playback| playback.has_live_program) {
            return;
        }
        if page.read(|playback| format(playback.scenario()) != format(&before)) {
            return replay(page);
        }
        let now = page.now();
        replace_answers(page, played.scenario);
        // The run keeps its length, also if the user has gone back in time.
        if now < end {
            page.change(|playback| playback.seek(end));
            page.seek(now);
        }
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
    let [old, new] = difference
        .first
        .each_ref()
        .map(|record| record.as_ref().map_or_else(|| Text::from("nothing happens."), |record| line(record).text));
    report_change(page, "Your program has changed.", first_difference(moment(difference.at), old, new));
    page.pause();
    page.seek(difference.at);
}

/// Sends a request to `raftlab play`. Returns `None` if it does not answer.
async fn fetch(page: Page, method: &str, url: &str, body: Option<&str>) -> Option<String> {
    let headers = js::object(&[("x-raftlab", state(page).key.borrow().as_str().into())]);
    let init = js::object(&[("method", method.into()), ("headers", headers), ("body", body.into())]);
    let response = JsFuture::from(browser::window().fetch_with_str_and_init(url, init.unchecked_ref())).await.ok()?;
    let response: Response = response.dyn_into().ok()?;
    let text = JsFuture::from(response.text().ok()?).await.ok()?;
    if response.ok() { text.as_string() } else { None }
}

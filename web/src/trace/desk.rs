//! The state of the dialog for another implementation's log: it reads the log in slices, and moves through it.
//!
//! The [`Walk`] through the log is no signal, so three signals without a value announce its changes. Reading and
//! playing continue in later tasks, which stop if another log has been opened or the dialog has been closed.
//!
//! The recording of a tested program, which `recording::read` accepts, opens as a run of the page. Any other trace
//! stays in the dialog. If it has messages, it plays there, and [`Walk`] calls it a *recording* too.

use std::cell::RefCell;
use std::rc::Rc;

use leptos::prelude::*;
use leptos::web_sys::File;
use raft_core::Time;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;
use raft_sim_suite::recording;
use raft_sim_traces::problems::Advice;
use raft_sim_traces::{MOST_BYTES, Reading, Report, Sighting, TraceError};

use super::{Walk, quote, text as texts};
use crate::dom::text_file;
use crate::host::{self, scheduler};
use crate::state::page::Page;
use crate::state::run::failed_run;
use crate::state::run::open_run::{OpenRun, Servers};

/// The longest time of one slice of reading, in microseconds. It fits into a frame.
const SLICE_MICROS: u64 = 10_000;
/// The number of lines between two looks at the clock.
const LINES_PER_BATCH: u64 = 100;
/// The most lost leaders whose lines are quoted. The table of leaders has all of them.
const MAX_CAUSES: usize = 3;
/// A recording plays so many times slower than real time.
const SLOWDOWN: u64 = 25;

/// The name and the text of a file.
type LogFile = (String, Rc<str>);

/// The last logs of real servers. The dialog opens with them, so that Back from the simulator returns to their result.
#[derive(Default)]
struct LastServerLogs(RefCell<Vec<LogFile>>);

/// The state and the signals of the dialog. They end with it.
#[derive(Clone, Copy)]
pub struct TraceDesk {
    page: Page,
    walk: StoredValue<Option<Walk>, LocalStorage>,
    /// The number of opened logs. Only the last one is read.
    generation: StoredValue<u32>,
    /// The reasons why a real cluster lost its first leaders or has none, each with the line that shows it.
    pub causes: StoredValue<Vec<(Text, String)>>,
    /// Notifies when the number of done steps changes.
    pub position_changed: RwSignal<()>,
    /// Notifies in each frame of a playing recording, whose messages also move between two steps.
    pub frame_played: RwSignal<()>,
    pub log_changed: RwSignal<()>,
    /// The progress while a log is read, in thousandths.
    pub progress: RwSignal<Option<u64>>,
    /// The error for a log that cannot be read.
    pub error: RwSignal<Text>,
    /// The known problems of the log, each with its advice. A log that cannot be checked can have some, too.
    pub problems: RwSignal<Vec<(Text, Advice)>>,
    /// True while a recording plays.
    pub is_playing: RwSignal<bool>,
}

impl TraceDesk {
    /// Creates the state without a log.
    pub fn new(page: Page) -> TraceDesk {
        TraceDesk {
            page,
            walk: StoredValue::new_local(None),
            generation: StoredValue::new(0),
            causes: StoredValue::new(Vec::new()),
            position_changed: RwSignal::new(()),
            frame_played: RwSignal::new(()),
            log_changed: RwSignal::new(()),
            progress: RwSignal::new(None),
            error: RwSignal::default(),
            problems: RwSignal::new(Vec::new()),
            is_playing: RwSignal::new(false),
        }
    }

    /// Reads a log without a file.
    pub fn open_text(self, text: String) {
        self.start_reading(vec![(String::new(), text.into())]);
    }

    /// Reads the last logs of real servers again, if there are any.
    pub fn reopen(self) {
        let files = self.page.state::<LastServerLogs>().0.borrow().clone();
        if !files.is_empty() {
            self.start_reading(files);
        }
    }

    /// Reads the files of a log, if there are any.
    pub fn open_files(self, files: Vec<File>) {
        if files.is_empty() {
            return;
        }

        // A log in UTF-16 has twice as many bytes.
        if files.iter().map(|file| file.size()).sum::<f64>() > 2.0 * MOST_BYTES as f64 {
            return self.refuse_unread(texts::unreadable(texts::too_large(MOST_BYTES)));
        }

        leptos::task::spawn_local(async move {
            let mut texts = Vec::new();
            for file in files {
                match text_file::read_log(&file).await {
                    Ok(text) => texts.push((file.name(), text.into())),
                    Err(reason) => return self.refuse_unread(texts::unreadable_file(&file.name(), reason)),
                }
            }
            self.start_reading(texts);
        });
    }

    /// Shows the reason why a log is not read, in place of the previous log and its verdict.
    pub fn refuse_unread(self, why: Text) {
        if self.forget_log().is_some() {
            self.error.set(why);
        }
    }

    /// Returns the number of the next log; `None` if the dialog has closed.
    fn forget_log(self) -> Option<u32> {
        let generation = self.generation()?.wrapping_add(1);
        self.generation.set_value(generation);
        self.progress.set(None);
        self.error.set(Text::default());
        self.problems.set(Vec::new());
        self.is_playing.set(false);
        self.walk.set_value(None);
        self.log_changed.set(());
        Some(generation)
    }

    /// Forgets the previous log, and begins to read these files, each with its name and its text.
    fn start_reading(self, files: Vec<LogFile>) {
        let Some(generation) = self.forget_log() else { return };

        if let [(_, text)] = &*files
            && let Some(played) = recording::read(text)
        {
            let page = self.page;
            return page.leave_dialog(move || failed_run::open(page, played, Servers::Recording));
        }

        match Reading::of_files(files.clone(), None) {
            Ok(reading) => self.read_slice(generation, reading.to_replay(), files),
            Err(error) => self.refuse(&error.to_string()),
        }
    }

    /// Reads for one slice of time. Then schedules the next slice, or shows the result.
    fn read_slice(self, generation: u32, mut reading: Reading<Rc<str>>, files: Vec<LogFile>) {
        let deadline = scheduler::clock() + SLICE_MICROS;
        loop {
            match reading.go_on(LINES_PER_BATCH) {
                Err(error) => return self.finish_reading(reading, files, Err(error)),
                Ok(is_complete) if is_complete => return self.finish_reading(reading, files, Ok(())),
                Ok(_) if scheduler::clock() > deadline => break,
                Ok(_) => {}
            }
        }

        self.progress.set(Some(reading.progress()));
        scheduler::later(0, move || {
            if self.generation() == Some(generation) {
                self.read_slice(generation, reading, files);
            }
        });
    }

    /// Shows the known problems, and then the replay or the error.
    fn finish_reading(self, reading: Reading<Rc<str>>, files: Vec<LogFile>, outcome: Result<(), TraceError>) {
        self.progress.set(None);

        let (names, contents): (Vec<String>, Vec<Rc<str>>) = files.iter().cloned().unzip();
        let problem = |sighting: &Sighting| (texts::sighting(sighting, &names), sighting.advice.clone());
        self.problems.set(reading.sightings().iter().map(problem).collect());

        let has_problems = !reading.sightings().is_empty();
        let result = outcome.and_then(|()| reading.end());
        let has_leaders = result.as_ref().is_ok_and(|(report, _)| !report.leadership.is_empty());
        self.page.state::<LastServerLogs>().0.replace(if has_problems || has_leaders { files } else { Vec::new() });

        let (report, replay) = match result {
            Ok(result) => result,
            Err(error) => return self.refuse(&error.to_string()),
        };
        self.causes.set_value(causes_of_missing_leaders(&report, &contents));
        self.walk.set_value(Some(Walk::new(report, replay)));
        self.log_changed.set(());

        if self.peek(Walk::is_recording) == Some(true) {
            if host::reduced_motion() {
                self.seek(|walk| Some(walk.len()));
            } else {
                self.toggle_play();
            }
        }
    }

    /// Plays the recording, or pauses it. At the end it starts again.
    pub fn toggle_play(self) {
        let is_playing = !self.is_playing.get_untracked();
        self.is_playing.set(is_playing);
        if !is_playing {
            return;
        }

        if self.is_at_end() {
            let has_moved = self.change(|walk| walk.go_to_time(Time::ZERO)) == Some(true);
            if has_moved {
                self.position_changed.set(());
            }
        }
        self.schedule_frame(self.generation.get_value(), scheduler::clock());
    }

    /// Advances the recording in the next frame, by the real time since `previous_frame`.
    fn schedule_frame(self, generation: u32, previous_frame: u64) {
        scheduler::soon(move || {
            // The signals are gone when the dialog is closed.
            if self.generation() != Some(generation) || !self.is_playing.get_untracked() {
                return;
            }

            let now = scheduler::clock();
            let elapsed = Time((now - previous_frame) / SLOWDOWN);
            let has_moved = self.change(|walk| walk.go_to_time(walk.now() + elapsed)) == Some(true);
            let is_at_end = self.is_at_end();
            if has_moved || is_at_end {
                self.position_changed.set(());
            }
            self.frame_played.set(());

            if is_at_end {
                self.is_playing.set(false);
            } else {
                self.schedule_frame(generation, now);
            }
        });
    }

    fn is_at_end(self) -> bool {
        self.peek(|walk| walk.now() == walk.end()).unwrap_or(true)
    }

    /// Returns the number of the present log; `None` after the dialog was closed.
    fn generation(self) -> Option<u32> {
        self.generation.try_get_value()
    }

    fn refuse(self, why: &str) {
        self.error.try_set(texts::unreadable(why.to_owned().into()));
    }

    /// Reads the log, and subscribes to the position in it.
    pub fn read<T>(self, read: impl FnOnce(&Walk) -> T) -> Option<T> {
        self.position_changed.track();
        self.peek(read)
    }

    /// Reads the log without subscribing.
    pub fn peek<T>(self, read: impl FnOnce(&Walk) -> T) -> Option<T> {
        self.walk.try_with_value(|walk| walk.as_ref().map(read)).flatten()
    }

    fn change<T>(self, change: impl FnOnce(&mut Walk) -> T) -> Option<T> {
        self.walk.try_update_value(|walk| walk.as_mut().map(change)).flatten()
    }

    /// Goes to the position that `to` finds, if it finds one.
    pub fn seek(self, to: impl FnOnce(&Walk) -> Option<usize>) {
        let Some(step) = self.peek(to).flatten() else { return };

        self.is_playing.set(false);
        self.change(|walk| walk.go(step));
        self.position_changed.set(());
    }

    /// Closes the dialog, and plays a run with its logs and its story.
    pub fn open_run(self, scenario: Scenario, at: Time) {
        let page = self.page;
        page.leave_dialog(move || {
            let is_playing = true;
            page.enter_run(OpenRun::new(scenario).on(Servers::Recording), at, is_playing);
        });
    }
}

/// Returns the reasons why the cluster lost its first leaders or has none, with the text of the lines that show them.
fn causes_of_missing_leaders(report: &Report, contents: &[Rc<str>]) -> Vec<(Text, String)> {
    let losses = report.causes().take(MAX_CAUSES).map(|(reign, odd)| (texts::cause(report, &reign.leader, odd), odd));
    let elections = report.leaderless.iter().map(|odd| (texts::odd_line(report, odd), odd));
    losses.chain(elections).filter_map(|(reason, odd)| Some((reason, quote(report, contents, odd.line)?))).collect()
}

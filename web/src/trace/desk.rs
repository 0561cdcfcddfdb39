//! The state of the dialog for another implementation's log: it reads the log in slices, and moves through it.

use std::rc::Rc;

use leptos::prelude::*;
use leptos::web_sys::File;
use raft_core::Time;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_suite::recording;
use raft_sim_traces::problems::Advice;
use raft_sim_traces::{MOST_BYTES, Reading, Sighting};

use super::{Walk, quote, text as texts};
use crate::dom::{browser, scheduler};
use crate::state::app_state::Page;

/// The part of a failed run that plays when its recording opens.
const BEFORE: Time = Time::millis(50);
/// The longest time of one slice of reading, in microseconds. It fits into a frame.
const SLICE: u64 = 10_000;
/// The number of lines between two looks at the clock.
const LINES: u64 = 100;
/// A recording plays so many times slower than real time.
const SLOWER: u64 = 25;

/// The state and the signals of the dialog. They end with it.
#[derive(Clone, Copy)]
pub struct TraceDesk {
    page: Page,
    walk: StoredValue<Option<Walk>, LocalStorage>,
    /// The number of opened logs. Only the last one is read.
    round: StoredValue<u32>,
    /// The reason why a real cluster lost its leader or has none, with the line that shows it.
    pub cause: StoredValue<Option<(Text, String)>>,
    /// Changes with the position in the log.
    pub changed: RwSignal<()>,
    /// Changes in each frame while a recording plays.
    pub frame: RwSignal<()>,
    /// Changes with the log.
    pub there: RwSignal<()>,
    /// The number of lines read so far.
    pub reading: RwSignal<Option<u64>>,
    /// The error for a log that cannot be read.
    pub wrong: RwSignal<Text>,
    /// The known problems of the log, each with its advice. A log that cannot be checked can have some, too.
    pub problems: RwSignal<Vec<(Text, Advice)>>,
    /// True while a recording plays.
    pub plays: RwSignal<bool>,
}

impl TraceDesk {
    /// Creates the state without a log.
    pub fn new(page: Page) -> TraceDesk {
        TraceDesk {
            page,
            walk: StoredValue::new_local(None),
            round: StoredValue::new(0),
            cause: StoredValue::new(None),
            changed: RwSignal::new(()),
            frame: RwSignal::new(()),
            there: RwSignal::new(()),
            reading: RwSignal::new(None),
            wrong: RwSignal::default(),
            problems: RwSignal::new(Vec::new()),
            plays: RwSignal::new(false),
        }
    }

    /// Reads a log without a file.
    pub fn take_text(self, text: String) {
        self.begin(vec![(String::new(), text)]);
    }

    /// Reads the files of a log, if there are any.
    pub fn take_files(self, files: Vec<File>) {
        if files.is_empty() {
            return;
        }
        // A log in UTF-16 has twice as many bytes.
        if files.iter().map(|file| file.size()).sum::<f64>() > 2.0 * MOST_BYTES as f64 {
            return self.refuse(&texts::too_large(MOST_BYTES));
        }
        leptos::task::spawn_local(async move {
            let mut texts = Vec::new();
            for file in files {
                let Some(text) = browser::read_file(&file).await else { return self.refuse("") };
                texts.push((file.name(), text));
            }
            self.begin(texts);
        });
    }

    /// Reads a log, with one slice in each frame.
    fn begin(self, files: Vec<(String, String)>) {
        let Some(round) = self.round().map(|round| round.wrapping_add(1)) else { return };
        self.round.set_value(round);
        self.wrong.set(Text::default());
        self.problems.set(Vec::new());
        self.plays.set(false);
        self.walk.set_value(None);
        self.there.set(());
        let files: Vec<(String, Rc<str>)> = files.into_iter().map(|(name, text)| (name, text.into())).collect();
        let texts = files.clone();
        if let [(_, text)] = &*files
            && let Some(played) = recording::read(text)
        {
            // The run of a tested program opens like any other run, a little before its problem.
            let at = played.end.since(BEFORE);
            return self.open_run(recording::shown(played), at);
        }
        match Reading::of_files(files, None) {
            Ok(reading) => self.go_on(round, reading.to_replay(), texts),
            Err(error) => self.refuse(&error.to_string()),
        }
    }

    fn go_on(self, round: u32, mut reading: Reading<Rc<str>>, files: Vec<(String, Rc<str>)>) {
        let until = scheduler::clock() + SLICE;
        let error = loop {
            match reading.go_on(LINES) {
                Err(error) => break Some(error),
                Ok(true) => break None,
                Ok(false) if scheduler::clock() > until => {
                    self.reading.set(Some(reading.progress()));
                    return scheduler::later(0, move || {
                        if self.round() == Some(round) {
                            self.go_on(round, reading, files);
                        }
                    });
                }
                Ok(false) => {}
            }
        };
        self.reading.set(None);
        let (names, texts): (Vec<String>, Vec<Rc<str>>) = files.into_iter().unzip();
        let problem = |sighting: &Sighting| (texts::sighting(sighting, &names), sighting.advice.clone());
        self.problems.set(reading.sightings().iter().map(problem).collect());
        match error.map_or_else(|| reading.end(), Err) {
            Ok((report, replay)) => {
                let odd = report.leaderless.as_ref().map(|odd| (texts::leaderless(&report, odd), odd.line));
                let cause = report.causes.first().map(|cause| (texts::cause(&report, cause), cause.line.line));
                let cause = cause.or(odd).and_then(|(said, line)| Some((said, quote(&report, &texts, line)?)));
                self.cause.set_value(cause);
                self.walk.set_value(Some(Walk::new(report, replay)));
            }
            Err(error) => return self.refuse(&error.to_string()),
        }
        self.there.set(());
        if self.peek(Walk::is_recording) == Some(true) {
            if browser::reduced_motion() {
                self.seek(|walk| Some(walk.len()));
            } else {
                self.play();
            }
        }
    }

    /// Plays the recording, or pauses it. At the end it starts again.
    pub fn play(self) {
        let plays = !self.plays.get_untracked();
        self.plays.set(plays);
        if plays {
            let from_start = |walk: &mut Walk| walk.now() == walk.end() && walk.go_to_time(Time::ZERO);
            if self.change(from_start) == Some(true) {
                self.changed.set(());
            }
            self.next_frame(self.round.get_value(), scheduler::clock());
        }
    }

    fn next_frame(self, round: u32, before: u64) {
        scheduler::soon(move || {
            // The signals are gone when the dialog is closed.
            if self.round() != Some(round) || !self.plays.get_untracked() {
                return;
            }
            let now = scheduler::clock();
            let go = |walk: &mut Walk| {
                let moved = walk.go_to_time(walk.now() + Time((now - before) / SLOWER));
                (moved, walk.now() == walk.end())
            };
            let (moved, ends) = self.change(go).unwrap_or((false, true));
            if moved || ends {
                self.changed.set(());
            }
            self.frame.set(());
            if ends {
                self.plays.set(false);
            } else {
                self.next_frame(round, now);
            }
        });
    }

    /// Returns the number of the present log; `None` after the dialog was closed.
    fn round(self) -> Option<u32> {
        self.round.try_get_value()
    }

    fn refuse(self, why: &str) {
        self.reading.try_set(None);
        self.wrong.try_set(Text::sentences([texts::UNREADABLE.into(), why.to_owned().into()]));
    }

    /// Reads the log, and subscribes to the position in it.
    pub fn read<T>(self, of: impl FnOnce(&Walk) -> T) -> Option<T> {
        self.changed.track();
        self.peek(of)
    }

    /// Reads the log without subscribing.
    pub fn peek<T>(self, of: impl FnOnce(&Walk) -> T) -> Option<T> {
        self.walk.try_with_value(|walk| walk.as_ref().map(of)).flatten()
    }

    fn change<T>(self, change: impl FnOnce(&mut Walk) -> T) -> Option<T> {
        self.walk.try_update_value(|walk| walk.as_mut().map(change)).flatten()
    }

    /// Goes to the position that `to` finds, if it finds one.
    pub fn seek(self, to: impl FnOnce(&Walk) -> Option<usize>) {
        let Some(step) = self.peek(to).flatten() else { return };
        self.plays.set(false);
        self.change(|walk| walk.go(step));
        self.changed.set(());
    }

    /// Closes the dialog, and plays a run with its logs and its story.
    pub fn open_run(self, scenario: Scenario, at: Time) {
        let page = self.page;
        page.leave_dialog(move || {
            page.load(Labelled::plain(scenario), at, true);
            page.update(|model| model.playback.is_recording = true);
        });
    }
}

//! The run that a command works on, and the moment at which the command looks at it.
//!
//! A time on the command line, such as `--at`, comes first. Next is the moment in a link, which is a stop, a time, or
//! the number of an event with or without its time. Without any of these, the run goes to its last step.

use std::sync::Arc;

use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_engine::share_link::View;
use raft_sim_engine::timeline::Timeline;
use raft_sim_explain::export::Until;
use raft_sim_explain::storyboard::Walk;
use raft_sim_scenario::document::DocumentKind;
use raft_sim_scenario::{Lines, Parsed, Scenario};

use crate::check::MAX_EVENTS;
use crate::document::OpenDocument;
use crate::output::note;

/// The scenario that a command reads.
#[derive(Args)]
pub struct Input {
    /// The scenario: a file, a link, or - for standard input
    #[arg(value_hint = ValueHint::FilePath)]
    pub file: String,
}

impl Input {
    /// Reads the scenario.
    pub fn load(&self) -> Result<Loaded, String> {
        load(&self.file)
    }

    /// Reads a scenario, a lesson or a level.
    pub fn open(&self) -> Result<OpenDocument, String> {
        OpenDocument::read(&self.file)
    }
}

/// A scenario and its source.
pub struct Loaded {
    /// The scenario.
    pub story: Arc<Scenario>,
    /// The lines of its steps.
    pub lines: Lines,
    /// The moment that a link shows.
    pub view: View,
    /// The position in a story that a link names. It can lie inside the event of `view`.
    pub position: Option<Walk>,
}

impl Loaded {
    /// Returns a scenario for the built-in servers. A lesson, a level or the run of a program is an error.
    pub fn of_scenario(open: &OpenDocument) -> Result<Loaded, String> {
        if open.needs_program {
            return Err(
                "link: a program has played this run, and this command has only the built-in servers: pass the \
                        link to `raftlab play` or `raftlab test --replay`, or delete its `&program=missing`"
                    .into(),
            );
        }
        Loaded::for_any_servers(open)
    }

    fn for_any_servers(open: &OpenDocument) -> Result<Loaded, String> {
        let parsed = open.document.scenario().ok_or_else(|| {
            let reason = match open.document.kind() {
                DocumentKind::Level => "the line \"level\" makes this a level",
                _ => "\"press\", \"switch\" and \"only\" make this a lesson",
            };
            format!(
                "{}: {reason}, and this command needs a scenario: try \"raftlab check\", \"export\" or \"open\"",
                open.name
            )
        })?;

        let story = Arc::new(parsed.scenario);
        let position = open.position_in(&story)?;
        let event = position.as_ref().map(|position| position.world().events()).or(open.view.event);
        Ok(Loaded { view: View { event, ..open.view }, position, story, lines: parsed.lines })
    }

    /// Returns the run of any document: of a lesson up to a stop, and of a level after the moves of its link.
    pub fn of_any(open: &OpenDocument) -> Result<Loaded, String> {
        match open.document.kind() {
            DocumentKind::Lesson => Loaded::of_stop(open, &open.lesson()?),
            DocumentKind::Level => Ok(Loaded::up_to(open.game()?.scenario(), None)),
            _ => Loaded::of_scenario(open),
        }
    }

    /// Returns the run of a lesson up to the stop that its link names, or else to its last one.
    pub fn of_stop(open: &OpenDocument, script: &LessonScript) -> Result<Loaded, String> {
        let stop = open.stop_in(script)?;
        if open.document.runs().len() > 1 {
            note(format!("the lesson has several runs: this is the one with the stop in line {}", stop.line));
        }
        Ok(Loaded::up_to(stop.run.scenario().clone(), Some(stop.event)))
    }

    /// Returns a scenario up to an event, or to its end.
    pub fn up_to(scenario: Scenario, event: Option<u64>) -> Loaded {
        let view = View { event, ..View::default() };
        Loaded { story: Arc::new(scenario), lines: Lines::default(), view, position: None }
    }

    /// Returns a copy of the scenario.
    pub fn scenario(&self) -> Scenario {
        Scenario::clone(&self.story)
    }

    /// Returns the scenario with the lines of its steps.
    pub fn parsed(&self) -> Parsed {
        Parsed { scenario: self.scenario(), lines: self.lines.clone() }
    }

    /// Returns the time from the command line, or else that of the link. `None` is the last step.
    pub fn time(&self, requested: Option<Time>) -> Option<Time> {
        if let Some(time) = requested.or(self.view.at) {
            return Some(time);
        }

        let mut timeline = Timeline::new(self.scenario());
        timeline.seek_event(self.view.event?);
        Some(timeline.now())
    }

    /// Returns the end of an excerpt: the time from the command line, or else the moment of the link.
    pub fn until(&self, requested: Option<Time>) -> Option<Until> {
        if let Some(time) = requested {
            return Some(Until::Time(time));
        }
        if let Some(stop) = self.position.as_ref().and_then(Walk::present_stop) {
            return Some(Until::Stop(stop.line));
        }

        match (self.view.at, self.view.event) {
            (Some(at), Some(event)) => Some(Until::Moment { at, event }),
            (at, event) => event.map(Until::Event).or(at.map(Until::Time)),
        }
    }

    /// Runs to the time from the command line, or else to the moment of the link, or else to the last step.
    pub fn timeline(self, requested: Option<Time>) -> Timeline {
        let view = if requested.is_some() { View { at: requested, ..View::default() } } else { self.view };

        let mut timeline = Timeline::new(self.scenario());
        if let Some(time) = view.at {
            timeline.approach_moment(time, view.event.unwrap_or(u64::MAX), MAX_EVENTS);
        } else if view.event.is_none() {
            run_to_last_step(&mut timeline);
        }
        match (&self.position, view.event) {
            (_, None) => {}
            (Some(position), Some(_)) => position.show_in(&mut timeline),
            (None, Some(event)) => timeline.seek_event(event),
        }

        if view.digest.is_some_and(|digest| digest != timeline.world().digest()) {
            note("the link comes from another version: the same steps lead to another state here");
        }
        timeline
    }
}

fn run_to_last_step(timeline: &mut Timeline) {
    for _ in 0..MAX_EVENTS {
        if timeline.run().is_over() || !timeline.step() {
            return;
        }
    }
}

/// Reads a scenario. The error has a line for each mistake: its position, the wrong text and a correction.
pub fn load(file: &str) -> Result<Loaded, String> {
    Loaded::of_scenario(&OpenDocument::read(file)?)
}

/// Reads a scenario that the user's program is to play.
pub fn load_for_program(file: &str) -> Result<Parsed, String> {
    Ok(Loaded::for_any_servers(&OpenDocument::read(file)?)?.parsed())
}

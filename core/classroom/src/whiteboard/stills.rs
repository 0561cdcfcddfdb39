//! The stills of a story: its steps with a caption. On a time axis they all coincide, so events address them.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Step, Trigger, format_action};

/// The highest event of a still. A link opens no later one.
const MAX_EVENTS: u64 = 100_000;

/// The number of indexes in a thumbnail.
const THUMBNAIL_COLUMNS: u64 = 12;

/// The stills of a scenario, and the step at which it fails.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Storyboard {
    /// The stills in their order, also those that the run does not reach.
    pub stills: Vec<Still>,
    /// The first impossible step, and the sentence about it.
    pub impossible: Option<(usize, Text)>,
}

/// A moment with a caption.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Still {
    /// The index of its step.
    pub step: usize,
    /// Its caption.
    pub caption: String,
    /// The time and the number of events after its step; `None` if the run does not get there.
    pub moment: Option<(Time, u64)>,
    /// Its small picture.
    pub thumbnail: Thumbnail,
}

/// The servers and the ends of their logs.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Thumbnail {
    /// A row for each server.
    pub rows: Vec<ThumbnailRow>,
}

/// A server in a thumbnail.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct ThumbnailRow {
    /// The term that it leads.
    pub leads: Option<Term>,
    /// False after a crash.
    pub is_up: bool,
    /// The terms of its entries in the last columns.
    pub terms: Vec<Term>,
}

impl Thumbnail {
    /// Returns the thumbnail of a world.
    pub fn of(world: &World) -> Thumbnail {
        let last = world.servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0);
        let first = last.saturating_sub(THUMBNAIL_COLUMNS) + 1;
        let rows = world.servers().iter().map(|server| ThumbnailRow {
            leads: server.leads().then(|| server.term()),
            is_up: server.is_up(),
            terms: (first..=server.log().last_index().0)
                .map(|it| server.log().term(Index(it)).unwrap_or_default())
                .collect(),
        });
        Thumbnail { rows: rows.collect() }
    }
}

impl Storyboard {
    /// Plays a scenario up to its last step.
    pub fn of(scenario: &Arc<Scenario>) -> Storyboard {
        let (mut trace, mut board) = (Trace::silent(), Storyboard::default());
        let mut run = Run::new(scenario.clone(), &mut trace);
        // A long recording without captions needs no replay.
        let is_instant = scenario.steps.iter().all(|step| step.trigger == Trigger::At(Time::ZERO));
        let steps =
            scenario.steps.iter().rposition(|step| is_instant || caption_of(step).is_some()).map_or(0, |it| it + 1);
        for (step, written) in scenario.steps.iter().enumerate().take(steps) {
            while run.steps_done() <= step
                && !run.is_halted()
                && run.world().events() < MAX_EVENTS
                && run.step(&mut trace)
            {}
            let Some(caption) = caption_of(written) else { continue };
            let world = Some(run.world()).filter(|_| run.steps_done() > step);
            let (moment, thumbnail) =
                (world.map(|it| (it.now(), it.events())), world.map(Thumbnail::of).unwrap_or_default());
            board.stills.push(Still { step, caption: caption.into(), moment, thumbnail });
        }
        board.impossible = run.failures().last().filter(|_| run.is_halted()).map(|failure| {
            let action = failure.action.and_then(|action| scenario.steps[failure.step].actions.get(action));
            let says = match action.map(format_action) {
                Some(action) => text!(
                    "The move “{action}” is impossible now: {reason}.",
                    action = Text::verbatim(action),
                    reason = &failure.found
                ),
                None => text!("The scenario fails: {reason}.", reason = &failure.text),
            };
            (failure.step, says)
        });
        board
    }
}

/// Returns the caption of a step.
pub fn caption_of(step: &Step) -> Option<&str> {
    step.actions.iter().find_map(|action| if let Action::Stop(caption) = action { Some(&**caption) } else { None })
}

/// Returns the scenario in which a step has another caption, or none. A step that does nothing else then goes.
pub fn with_caption(scenario: &Scenario, step: usize, caption: Option<String>) -> Scenario {
    let mut scenario = scenario.clone();
    let actions = &mut scenario.steps[step].actions;
    if let Some(place) = actions.iter().position(|action| matches!(action, Action::Stop(_))) {
        actions.splice(place..=place, caption.map(Action::Stop));
    }
    // The next step can count its time from this one.
    let is_timed = |step: &Step| matches!(step.trigger, Trigger::At(_));
    if actions.is_empty() && scenario.steps.get(step + 1).is_none_or(is_timed) {
        scenario.steps.remove(step);
    }
    scenario
}

//! The strip under the whiteboard: a tile for each step with a `stop`. Moves by hand take no time, so a stop is
//! identified by its event number and not by its time.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Failure, Record};
use raft_sim_engine::world::run::by_move::Line;
use raft_sim_explain::storyboard::{Ending, Walk};
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::pointer::caption_of;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Trigger};

use super::moves::move_in_words;
use super::proposal::{proposal_without_overwrite, proposal_without_rounds, proposals_of_last_move, proposed_caption};
use super::writes::StuckWrite;

/// The number of indexes in a thumbnail.
const THUMBNAIL_COLUMNS: u64 = 12;

/// The stops of a scenario, and the step at which it fails.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Strip {
    /// The stops in their order, including those that the run does not reach.
    pub stops: Vec<StripStop>,
    /// The first impossible step, and the sentence about it.
    pub impossible: Option<(usize, Text)>,
}

/// A moment with a caption.
#[derive(Clone, PartialEq, Debug)]
pub struct StripStop {
    /// The index of its step.
    pub step: usize,
    /// Its caption.
    pub caption: String,
    /// The number of events after its step; `None` if the run does not get there.
    pub event: Option<u64>,
    /// Its small picture.
    pub thumbnail: Thumbnail,
    pub(super) proposals: Proposals,
    /// A digest of all that its caption can speak of.
    pub(super) picture: u64,
}

impl StripStop {
    /// `walk` must be right after the step, or have ended before it. `records` are all its records so far.
    fn of(story: &Scenario, step: usize, caption: &str, walk: &Walk, records: &[Record]) -> StripStop {
        let is_reached = walk.steps_done() > step;
        let world = is_reached.then(|| walk.world());
        StripStop {
            step,
            caption: caption.into(),
            event: world.map(World::events),
            thumbnail: world.map(|world| Thumbnail::of(world, story.labels.first_index())).unwrap_or_default(),
            proposals: Proposals::of(story, records),
            picture: picture_digest(walk, caption),
        }
    }
}

/// The captions that the whiteboard proposes for a stop. Saved stories can have those of earlier releases.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Proposals {
    pub current: Text,
    /// The proposals of releases 0.1.5 to 0.1.13.
    pub earlier: [Text; 2],
    /// Release 0.1.4 proposed one of these.
    of_last_move: Vec<Text>,
}

impl Proposals {
    fn of(story: &Scenario, records: &[Record]) -> Proposals {
        let named = |text| story.labels.named(text);
        Proposals {
            current: named(proposed_caption(story, records)),
            earlier: [proposal_without_rounds(story, records), proposal_without_overwrite(story, records)].map(named),
            of_last_move: proposals_of_last_move(records).map(named).collect(),
        }
    }

    pub fn all(&self) -> impl Iterator<Item = &Text> {
        [&self.current].into_iter().chain(&self.earlier).chain(&self.of_last_move)
    }
}

/// The servers and the ends of their logs.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Thumbnail {
    /// A row for each server.
    pub rows: Vec<ThumbnailRow>,
}

/// A server in a thumbnail.
#[derive(Clone, PartialEq, Debug)]
pub struct ThumbnailRow {
    /// The term that it leads.
    pub leads: Option<Term>,
    /// False after a crash.
    pub is_up: bool,
    /// The terms of its entries in the last columns.
    pub terms: Vec<Term>,
}

impl Thumbnail {
    /// Returns the thumbnail of a world whose logs are shown from an index on.
    pub fn of(world: &World, first_index: u64) -> Thumbnail {
        let last = world.servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0);
        let first = first_index.max(last.saturating_sub(THUMBNAIL_COLUMNS) + 1);

        let rows = world.servers().iter().map(|server| ThumbnailRow {
            leads: server.leads().then(|| server.term()),
            is_up: server.is_up(),
            terms: (first..=server.log().last_index().0)
                .map(|index| server.log().term(Index(index)).unwrap_or_default())
                .collect(),
        });
        Thumbnail { rows: rows.collect() }
    }
}

impl Strip {
    /// Plays a drawn story up to its last step, and any other run up to its last caption.
    pub fn of(story: &Arc<Scenario>) -> Strip {
        let mut walk = Walk::new(story);
        let mut stops = Vec::new();
        let mut records = Vec::new();
        let checks_all = checks_all_steps(story);
        for (step, caption) in story.steps.iter().map(caption_of).enumerate() {
            if caption.is_none() && !checks_all {
                continue;
            }

            while walk.steps_done() <= step
                && let Some(next) = walk.next()
            {
                records.extend(next.records);
            }
            if let Some(caption) = caption {
                stops.push(StripStop::of(story, step, caption, &walk, &records));
            }
        }

        let is_fatal = |failure: &&Failure| walk.ending() == Some(Ending::Halted) && failure.step == walk.steps_done();
        let failure = walk.failures().last().filter(is_fatal);
        let failed = failure.map(|failure| (failure.step, why_it_fails(story, failure)));

        // The run goes on after a stuck write, and has none after a failure.
        let stuck = if story.is_drawn() { StuckWrite::first(story) } else { None };
        let stuck = stuck.map(|write| (write.line.step, why_impossible(story, write.line, &write.reason())));
        Strip { stops, impossible: stuck.or(failed) }
    }
}

/// Returns true if the steps after the last caption are played too. Each drawn move must be possible, whereas a long
/// recording needs no such check.
fn checks_all_steps(story: &Scenario) -> bool {
    story.is_drawn() || story.steps.iter().all(|step| step.trigger == Trigger::At(Time::ZERO))
}

/// Returns true if `after` only adds steps that [`Strip::of`] would not play, so that the strip stays the same.
pub(super) fn only_adds_unplayed_steps(before: &Scenario, after: &Scenario) -> bool {
    if checks_all_steps(before) || checks_all_steps(after) {
        return false;
    }

    let Some(added) = after.steps.strip_prefix(before.steps.as_slice()) else { return false };
    let header = |story: &Scenario| Scenario { steps: Vec::new(), ..Scenario::clone(story) };
    !added.is_empty() && added.iter().all(|step| caption_of(step).is_none()) && header(before) == header(after)
}

/// Unlike the digest of a world, it leaves out what the whiteboard does not show, such as timers and event numbers.
/// Saved stories contain it, so a change of its parts would flag all their typed captions.
fn picture_digest(walk: &Walk, caption: &str) -> u64 {
    let world = walk.world();
    let mut parts = Vec::new();
    for server in world.servers() {
        // A new name matters only if the caption mentions the server.
        let name = Some(walk.story().labels.name(server.id)).filter(|name| caption.contains(name.as_str()));
        let role = (server.condition() as u8, server.view().map(|view| view.role as u8));
        parts.push(Digest::of(&(name, role, server.term(), server.voted_for(), server.commit())));
        parts.extend(server.log().iter().map(|entry| Digest::of(&entry)));
        parts.extend(world.ids().map(|other| u64::from(world.is_cut(server.id, other))));
    }

    let waiting = world.flights().into_iter().filter(|flight| flight.lost.is_none());
    parts.extend(waiting.map(|flight| Digest::of(&(flight.from.server(), flight.to.server(), flight.kind()))));
    Digest::of(&parts)
}

fn why_it_fails(story: &Scenario, failure: &Failure) -> Text {
    match failure.action {
        Some(action) => why_impossible(story, Line::new(failure.step, action), &failure.found),
        None => text!("The scenario fails: {reason}.", reason = &failure.text),
    }
}

fn why_impossible(story: &Scenario, line: Line, reason: &Text) -> Text {
    let action = move_in_words(&story.steps[line.step].actions[line.action], &story.labels);
    text!("The move “{action}” is impossible now: {reason}.", action, reason)
}

/// Returns the scenario in which the first `stop` of a step has another caption, or is removed.
pub fn with_caption(scenario: &Scenario, step: usize, caption: Option<String>) -> Scenario {
    match scenario.steps[step].actions.iter().position(|action| matches!(action, Action::Stop { .. })) {
        Some(action) => scenario.with_caption(step, action, caption),
        None => scenario.clone(),
    }
}

//! The first difference between the run before a change of the rules and the run after it.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::compare::Pair;
use raft_sim_engine::world::event_log::Record;
use raft_sim_explain::narration::line;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::drawing::hidden_setup::{IN_SETUP, is_in_setup};
use crate::host::scheduler::{self, Job};
use crate::signal::*;
use crate::state::page::Page;
use crate::text::common::moment;

/// The number of events between two looks at the clock.
const EVENTS_PER_PIECE: usize = 200;
/// The shortest part of the runs that is compared.
const MIN_COMPARED: Time = Time::seconds(5);

/// The result of the comparison.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Change {
    pub description: Text,
    /// `None` if the runs are equal, or differ in a hidden setup.
    pub first_difference: Option<SeekTarget>,
    /// The run before the change.
    pub before: Arc<Scenario>,
    /// The run after the change.
    pub after: Arc<Scenario>,
}

/// The position of a difference in the new run.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum SeekTarget {
    Event(u64),
    /// The new run has no record of its own there.
    Time(Time),
}

/// The result for the last change of the rules.
#[derive(Default)]
pub(super) struct LastChange(pub RwSignal<Option<Change>>);

/// The comparison in progress.
static COMPARISON: Job = Job::idle();

/// Compares the current run with the run before a change.
pub fn compare(page: Page, before: Arc<Scenario>) {
    forget(page);
    let after = page.scenario();
    let end = page.now().max(MIN_COMPARED);
    let mut pair = Pair::new([before.clone(), after.clone()]);
    let mut run_slice = move || {
        let advance = || pair.divergence().is_some() || pair.approach(end, EVENTS_PER_PIECE);
        let is_done = scheduler::work(advance, |is_done| !is_done);
        if is_done {
            let (description, first_difference) = describe(page, &pair, end);
            let change = Change { description, first_difference, before: before.clone(), after: after.clone() };
            page.state::<LastChange>().0.set(Some(change));
        }
        is_done
    };

    // The first slice runs now, and the others after the next frames.
    let is_done = run_slice();
    if !is_done {
        COMPARISON.start(run_slice);
    }
}

/// Returns true if a comparison has a result, and subscribes to that.
pub fn is_known(page: Page) -> bool {
    page.state::<LastChange>().0.with(Option::is_some)
}

/// Forgets the comparison, because another run opens.
pub fn forget(page: Page) {
    COMPARISON.end();
    page.state::<LastChange>().0.set_if_new(None);
}

fn describe(page: Page, pair: &Pair, end: Time) -> (Text, Option<SeekTarget>) {
    let Some(divergence) = pair.divergence() else { return (texts::no_difference(moment(end)), None) };
    if is_in_setup(divergence, &page.scenario()) {
        return (IN_SETUP.into(), None);
    }

    let [old, new] = &divergence.first;
    let sentence = |record: &Option<Record>| match record {
        Some(record) => line(record).text,
        None => texts::NOTHING_HAPPENS.into(),
    };
    let target = match new {
        Some(record) => SeekTarget::Event(record.event),
        None => SeekTarget::Time(divergence.at),
    };
    (texts::first_difference(moment(divergence.at), sentence(old), sentence(new)), Some(target))
}

pub(super) fn seek(page: Page, target: SeekTarget) {
    page.pause();
    match target {
        SeekTarget::Event(event) => page.seek_event(event),
        SeekTarget::Time(time) => page.seek(time),
    }
}

//! The first difference between the run before a change of the rules and the run after it.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::compare::Pair;
use raft_sim_engine::world::event_log::Record;
use raft_sim_explain::narration::line;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::flow::Anew;
use crate::drawing::hidden_setup::{IN_SETUP, is_in_setup};
use crate::host::scheduler::{self, Job};
use crate::signal::SetIfNew as _;
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::text::common::moment;
use crate::text::language::t;

/// The number of events between two looks at the clock.
const EVENTS_PER_PIECE: usize = 200;
/// The shortest part of the runs that is compared.
const MIN_COMPARED: Time = Time::seconds(5);

/// The result of the comparison.
#[derive(Clone, PartialEq, Debug)]
struct Change {
    description: Text,
    /// `None` if the runs are equal, or differ in a hidden setup.
    first_difference: Option<SeekTarget>,
    /// The run before the change.
    before: Arc<Scenario>,
    /// The run after the change.
    after: Arc<Scenario>,
}

/// The position of a difference in the new run.
#[derive(Clone, Copy, PartialEq, Debug)]
enum SeekTarget {
    Event(u64),
    /// The new run has no record of its own there.
    Time(Time),
}

/// The result for the last change of the rules.
#[derive(Default)]
struct LastChange(RwSignal<Option<Change>>);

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

fn seek(page: Page, target: SeekTarget) {
    page.pause();
    match target {
        SeekTarget::Event(event) => page.seek_event(event),
        SeekTarget::Time(time) => page.seek(time),
    }
}

/// The card with the first difference, with buttons that go there and that show both runs.
#[component]
pub fn FirstDifferenceCard() -> impl IntoView {
    let page = use_page();
    let LastChange(change) = page.state();

    let seek_button = move |target: SeekTarget| {
        view! { <button on:click=move |_| seek(page, target)>{t(texts::GO_TO_DIFFERENCE)}</button> }
    };
    let compare_button = move |branch: usize| {
        let compare = move |_| _ = page.dispatch(Task::CompareBranch(branch));
        view! { <button on:click=compare>{t(texts::COMPARE_RUNS)}</button> }
    };

    let card = move || {
        let Change { description, first_difference, before, after } = change.get()?;

        // The numbers of the event and of the branch hold only for this run and for this list of branches.
        page.version.track();
        page.branches.track();
        if !page.scenario().eq_without_labels(&after) {
            return None;
        }
        let branch = page
            .read(|playback| playback.branches().iter().position(|branch| branch.scenario.eq_without_labels(&before)));

        Some(view! {
            <div class="run-warning" role="note">
                <span>{t(description)}</span>
                <div class="why-row">{first_difference.map(seek_button)} {branch.map(compare_button)}</div>
            </div>
        })
    };

    view! { <Anew view=card /> }
}

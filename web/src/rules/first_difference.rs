//! The first difference between the run before a change of the rules and the run after it.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::compare::Pair;
use raft_sim_explain::narration::line;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::flow::Anew;
use crate::dom::scheduler;
use crate::dom::scheduler::Job;
use crate::dom::signal::SetIfNew as _;
use crate::drawing::hidden_setup::{IN_SETUP, is_in_setup};
use crate::state::app_state::{Page, use_page};
use crate::state::tasks::Task;
use crate::text::common::moment;
use crate::text::language::t;

/// The events of one piece of work.
const EVENTS: usize = 200;
/// The shortest part of the runs that is compared.
const MIN_COMPARED: Time = Time::seconds(5);

/// The result of the comparison.
#[derive(Clone, PartialEq, Debug)]
struct Change {
    says: Text,
    /// The first event that differs in the new run, or its time.
    first: Option<Result<u64, Time>>,
    /// The run before the change.
    before: Arc<Scenario>,
    /// The run after the change.
    after: Arc<Scenario>,
}

/// The result for the last change of the rules.
#[derive(Default)]
struct LastChange(RwSignal<Option<Change>>);

/// The comparison in progress.
static PAIR: Job = Job::idle();

/// Compares the current run with the run before a change.
pub fn compare(page: Page, before: Arc<Scenario>) {
    forget(page);
    let after = page.scenario();
    if before.rules == after.rules {
        return;
    }
    let end = page.now().max(MIN_COMPARED);
    let mut pair = Pair::new([before.clone(), after.clone()]);
    let mut slice = move || {
        let there = scheduler::work(|| pair.divergence().is_some() || pair.approach(end, EVENTS), |there| !there);
        if there {
            page.state::<LastChange>().0.set(Some(change(page, &pair, before.clone(), after.clone(), end)));
        }
        there
    };
    if !slice() {
        PAIR.start(slice);
    }
}

/// Returns true if a comparison has a result, and subscribes to that.
pub fn is_known(page: Page) -> bool {
    page.state::<LastChange>().0.with(Option::is_some)
}

/// Forgets the comparison, because another run opens.
pub fn forget(page: Page) {
    PAIR.end();
    page.state::<LastChange>().0.set_if_new(None);
}

fn change(page: Page, pair: &Pair, before: Arc<Scenario>, after: Arc<Scenario>, end: Time) -> Change {
    let Some(divergence) = pair.divergence() else {
        return Change { says: texts::no_difference(moment(end)), first: None, before, after };
    };
    if is_in_setup(divergence, &page.labelled()) {
        return Change { says: IN_SETUP.into(), first: None, before, after };
    }
    let [old, new] = &divergence.first;
    let said =
        |record: &Option<_>| record.as_ref().map_or_else(|| texts::NOTHING_HAPPENS.into(), |record| line(record).text);
    let first = new.as_ref().map(|record| record.event).ok_or(divergence.at);
    Change {
        says: texts::first_difference(moment(divergence.at), said(old), said(new)),
        first: Some(first),
        before,
        after,
    }
}

/// The card with the first difference, with buttons that go there and that show both runs.
#[component]
pub fn FirstDifferenceCard() -> impl IntoView {
    let page = use_page();
    let LastChange(change) = page.state();
    let go = move |first: Result<u64, Time>| {
        page.pause();
        match first {
            Ok(event) => page.seek_event(event),
            Err(time) => page.seek(time),
        }
    };
    let compare = move |place| _ = page.dispatch(Task::CompareBranch(place));
    let card = move || {
        let Change { says, first, before, after } = change.get()?;
        // The numbers of the event and of the branch hold only for this run and for this list of branches.
        page.version.track();
        page.branches.track();
        if page.scenario() != after {
            return None;
        }
        let branch = page.read(|playback| playback.branches().iter().position(|branch| branch.scenario == before));
        Some(view! {
            <div class="run-warning" role="note">
                <span>{t(says)}</span>
                <div class="why-row">
                    {first
                        .map(|first| {
                            view! { <button on:click=move |_| go(first)>{t(texts::GO_TO_DIFFERENCE)}</button> }
                        })}
                    {branch
                        .map(|place| {
                            view! { <button on:click=move |_| compare(place)>{t(texts::COMPARE_RUNS)}</button> }
                        })}
                </div>
            </div>
        })
    };
    view! { <Anew view=card /> }
}

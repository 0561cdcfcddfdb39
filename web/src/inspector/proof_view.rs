//! The linearizability check: its button, its verdict, and the picture of its proof.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::checks::linearizability::Check;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::text::Text;

use super::clients::{self, Answer, MAX_WORK, Placement, Proof, Step, WORK_PER_PIECE};
use super::text as texts;
use crate::components::reference_view::with_references;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::drawing::geometry::tenths;
use crate::host::scheduler::{self, Job};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The running check. A new check ends the old one.
static CHECK: Job = Job::idle();

/// The time at which each operation takes effect, while a proof is visible. `signs_view` draws them in the space-time
/// diagram. They are no signal, so a change appears only with the next refresh of the page.
#[derive(Default)]
pub struct EffectTimes(pub RefCell<Vec<(ClientId, Time)>>);

#[derive(Clone, PartialEq)]
enum CheckState {
    Idle,
    Running { work_done: usize },
    Done(Proof),
}

impl CheckState {
    fn status(&self) -> Text {
        match self {
            CheckState::Idle => Text::default(),
            CheckState::Running { work_done } => texts::searching(*work_done),
            CheckState::Done(proof) => texts::verdict(proof),
        }
    }

    fn class(&self) -> &'static str {
        let CheckState::Done(proof) = self else { return "verdict" };
        match proof.answer {
            Answer::Yes => "verdict yes",
            Answer::No => "verdict no",
            Answer::Unknown => "verdict open",
        }
    }
}

/// The button that checks the history of all clients, with the result.
#[component]
pub fn LinearizabilityCheck() -> impl IntoView {
    let page = use_page();
    let state = RwSignal::new(CheckState::Idle);
    on_cleanup(move || discard_check(page));
    reset_when_outdated(page, state);

    let picture = move || match state.get() {
        CheckState::Done(proof) => Some(view! { <ProofPicture proof /> }),
        CheckState::Idle | CheckState::Running { .. } => None,
    };

    view! {
        <div class="question">
            <button on:click=move |_| start_check(page, state)>{t(texts::QUESTION)}</button>
            <p class="why">{with_references(t(texts::MEANING))}</p>
            <p role="status" class=move || state.with(CheckState::class)>
                {move || t(state.with(CheckState::status))}
            </p>
            <Anew view=picture />
        </div>
    }
}

fn discard_check(page: Page) {
    CHECK.end();
    page.state::<EffectTimes>().0.borrow_mut().clear();
}

/// Discards a check of another run, and a proof about a later moment.
fn reset_when_outdated(page: Page, state: RwSignal<CheckState>) {
    Effect::new(move |previous_version: Option<u64>| {
        let (_, now) = page.moment.get();
        let version = page.version.get();
        let is_other_run = previous_version != Some(version);

        let is_outdated = state.with_untracked(|state| match state {
            CheckState::Idle => false,
            CheckState::Running { .. } => is_other_run,
            CheckState::Done(proof) => is_other_run || proof.until > now,
        });
        if is_outdated {
            discard_check(page);
            state.set(CheckState::Idle);
            page.refresh();
        }
        version
    });
}

/// Runs the first slice of the check now, and one more after every frame, so that the page always reacts.
fn start_check(page: Page, state: RwSignal<CheckState>) {
    discard_check(page);
    let mut check = page.world(|world| Check::new(world.history(), MAX_WORK));
    let until = page.now();
    let mut work_done = 0;

    let mut run_slice = move || {
        let advance = || {
            work_done += WORK_PER_PIECE;
            check.go(WORK_PER_PIECE)
        };
        let verdict = scheduler::work(advance, Option::is_none);

        match &verdict {
            Some(verdict) => show_proof(page, state, clients::prove(&check, verdict, until)),
            None => state.set(CheckState::Running { work_done }),
        }
        verdict.is_some()
    };

    let is_done = run_slice();
    if !is_done {
        CHECK.start(run_slice);
    }
}

fn show_proof(page: Page, state: RwSignal<CheckState>, proof: Proof) {
    page.state::<EffectTimes>().0.borrow_mut().clone_from(&proof.effect_times);
    state.set(CheckState::Done(proof));
    browser::reveal(".verdict");
    page.refresh();
}

/// The picture of the proof: a row for each operation.
#[component]
fn ProofPicture(proof: Proof) -> impl IntoView {
    // All rows share one time axis, whose length must not be 0.
    let from = proof.steps.iter().map(|step| step.from).min()?;
    let to = proof.steps.iter().map(|step| step.response.as_ref().map_or(proof.until, |(at, _)| *at)).max()?;
    let to = to.max(from + Time(1));

    let left_out = proof.operation_count.saturating_sub(proof.steps.len());
    let row = |step| view! { <ProofRow step from to /> };

    Some(view! {
        <div>
            {(left_out > 0).then(|| view! { <p class="why">{t(texts::earlier(left_out))}</p> })}
            <ol class="proof" aria-label=t(texts::QUESTION)>
                {proof.steps.into_iter().map(row).collect_view()}
            </ol>
        </div>
    })
}

/// An operation, with a bar from request to answer and a mark for its effect. The track spans `from` to `to`.
#[component]
fn ProofRow(step: Step, from: Time, to: Time) -> impl IntoView {
    let percent = |at: Time| {
        let elapsed = at.clamp(from, to).since(from);
        format!("{}%", tenths(elapsed.0 as f64 * 100.0 / to.since(from).0 as f64))
    };

    let left = percent(step.from);
    let right = percent(step.response.as_ref().map_or(to, |(at, _)| *at));
    let bar_class = if step.response.is_none() { "span open" } else { "span" };
    let effect_mark = step.at().map(|at| {
        view! {
            <span class="moment" style=("left", percent(at))>
                "◆"
            </span>
        }
    });
    let class = match step.placement {
        Placement::At(_) | Placement::InConflict => "",
        Placement::Never => "never",
        Placement::Impossible => "clashes",
    };

    view! {
        <li class=class>
            <b>{t(texts::who(step.client))} " " <code>{t(Text::verbatim(&step.operation))}</code></b>
            <span class="track" aria-hidden="true">
                <span class=bar_class style=("left", left) style=("--to", right) />
                {effect_mark}
            </span>
            <small>{t(texts::step(&step))}</small>
        </li>
    }
}

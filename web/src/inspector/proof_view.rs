//! The linearizability check: its button, its verdict, and the picture of its proof.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::checks::linearizability::Check;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::text::Text;

use super::clients;
use super::clients::{Answer, MAX_WORK, Place, Proof, SLICE, Step};
use super::text as texts;
use crate::dom::flow::Anew;
use crate::dom::scheduler::Job;
use crate::dom::{browser, scheduler};
use crate::drawing::geometry::tenths;
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The running check. A new check ends the old one.
static CHECK: Job = Job::idle();

/// The time at which each operation takes effect, while this is visible.
#[derive(Default)]
pub struct EffectTimes(pub RefCell<Vec<(ClientId, Time)>>);

/// The progress of the check, or its result.
#[derive(Clone, PartialEq)]
enum State {
    Asked(usize),
    Found(Proof),
}

/// The button that checks the history of all clients, with the result.
#[component]
pub fn LinearizabilityCheck() -> impl IntoView {
    let page = use_page();
    let state: RwSignal<Option<State>> = RwSignal::new(None);
    let forget = move || {
        CHECK.end();
        page.state::<EffectTimes>().0.borrow_mut().clear();
    };
    on_cleanup(forget);
    let ask = move |_| {
        forget();
        begin(page, state);
    };
    // The check belonged to a later moment or another run.
    Effect::new(move |before: Option<u64>| {
        let ((_, now), version) = (page.moment.get(), page.version.get());
        let is_outdated =
            |state: &State| before != Some(version) || matches!(state, State::Found(proof) if proof.until > now);
        if state.with_untracked(|state| state.as_ref().is_some_and(is_outdated)) {
            forget();
            state.set(None);
            page.refresh();
        }
        version
    });
    let said = move || {
        state.with(|state| match state {
            None => Text::default(),
            Some(State::Asked(work)) => texts::searching(*work),
            Some(State::Found(proof)) => texts::verdict(proof),
        })
    };
    let answer = move || {
        state.with(|state| match state {
            Some(State::Found(proof)) => match proof.answer {
                Answer::Yes => "verdict yes",
                Answer::No => "verdict no",
                Answer::Open => "verdict open",
            },
            _ => "verdict",
        })
    };
    let picture = move || match state.get()? {
        State::Found(proof) => Some(view! { <ProofPicture proof /> }),
        State::Asked(_) => None,
    };
    view! {
        <div class="question">
            <button on:click=ask>{t(texts::QUESTION)}</button>
            <p class="why">{t(texts::MEANING)}</p>
            <p role="status" class=answer>
                {move || t(said())}
            </p>
            <Anew view=picture />
        </div>
    }
}

/// Continues the check for a slice after every frame, so that the page always reacts.
fn begin(page: Page, state: RwSignal<Option<State>>) {
    let mut check = page.world(|world| Check::new(world.history(), MAX_WORK));
    let (until, mut work) = (page.now(), 0);
    let mut slice = move || {
        let piece = || {
            work += SLICE;
            check.go(SLICE)
        };
        let Some(verdict) = scheduler::work(piece, Option::is_none) else {
            state.set(Some(State::Asked(work)));
            return false;
        };
        let proof = clients::prove(&check, &verdict, until);
        page.state::<EffectTimes>().0.borrow_mut().clone_from(&proof.points);
        state.set(Some(State::Found(proof)));
        browser::reveal(".verdict");
        page.refresh();
        true
    };
    if !slice() {
        CHECK.start(slice);
    }
}

/// The picture of the proof: a row for each operation.
#[component]
fn ProofPicture(proof: Proof) -> impl IntoView {
    let from = proof.steps.iter().map(|step| step.from).min()?;
    let to = proof.steps.iter().map(|step| step.told.as_ref().map_or(proof.until, |(at, _)| *at)).max()?;
    let to = to.max(from + Time(1));
    let left_out = proof.all.saturating_sub(proof.steps.len());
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
    let share = |at: Time| {
        let (at, all) = (at.clamp(from, to).since(from).0, to.since(from).0);
        format!("{}%", tenths(at as f64 * 100.0 / all as f64))
    };
    let (left, right) = (share(step.from), share(step.told.as_ref().map_or(to, |(at, _)| *at)));
    let open = if step.told.is_none() { "span open" } else { "span" };
    let moment = step.at().map(|at| {
        view! {
            <span class="moment" style=("left", share(at))>
                "◆"
            </span>
        }
    });
    let class = match step.place {
        Place::At(_) | Place::Among => "",
        Place::Never => "never",
        Place::Conflicts => "clashes",
    };
    view! {
        <li class=class>
            <b>{t(texts::who(step.client))} " " <code>{t(Text::verbatim(&step.asked))}</code></b>
            <span class="track" aria-hidden="true">
                <span class=open style=("left", left) style=("--to", right) />
                {moment}
            </span>
            <small>{t(texts::step(&step))}</small>
        </li>
    }
}

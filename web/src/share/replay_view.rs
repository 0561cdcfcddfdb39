//! The wait for an export. A long run replays in slices between frames, with its progress and a button that cancels it.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_explain::export::ShortfallCheck;

use super::export::{Shortfall, TooLong};
use super::text as texts;
use crate::dom::flow::{Anew, When};
use crate::host::scheduler::{self, AWAITED_SLICE_MICROS, Job};
use crate::text::language::t;

/// The number of moves between two looks at the clock.
const MOVES_PER_BATCH: usize = 100;

/// The replay in progress: a new one ends the old one.
static REPLAY: Job = Job::idle();

/// The work on an export.
pub trait ExportWork {
    /// Makes one move of the run. Returns its time, or `None` at the end.
    fn step(&mut self) -> Option<Time>;

    /// Returns the view of the export, or `None` if the run has too many events.
    fn finish(self: Box<Self>) -> Option<AnyView>;
}

/// The export and the check for its warning. Each replays the run.
struct Replays {
    work: Box<dyn ExportWork>,
    check: ShortfallCheck,
}

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Replaying,
    Cancelled,
    Done,
}

impl Replays {
    /// Advances both for a slice of time. Returns the time that they have reached, or `None` at their end.
    fn advance(&mut self) -> Option<Time> {
        let mut has_time = scheduler::time(AWAITED_SLICE_MICROS);
        loop {
            let mut reached = None;
            for _ in 0..MOVES_PER_BATCH {
                reached = Some(self.work.step().max(self.check.step())?);
            }
            if !has_time() {
                return reached;
            }
        }
    }

    fn finish(self) -> AnyView {
        let Some(export) = self.work.finish() else { return view! { <TooLong /> }.into_any() };
        let warning = self.check.finish();
        view! {
            <Shortfall warning />
            {export}
        }
        .into_any()
    }
}

/// An export with its warning, or the progress until its run has been replayed.
#[component]
pub fn ReplayedExport(work: Box<dyn ExportWork>, check: ShortfallCheck) -> impl IntoView {
    // A short run needs no progress.
    let mut replays = Replays { work, check };
    let Some(reached) = replays.advance() else { return replays.finish() };

    let reached = RwSignal::new(reached);
    let stage = RwSignal::new(Stage::Replaying);
    let replays = StoredValue::new_local(Some(replays));

    REPLAY.start(move || {
        if stage.try_get_untracked() != Some(Stage::Replaying) {
            return true;
        }
        let time = replays.try_update_value(|replays| replays.as_mut()?.advance()).flatten();
        match time {
            Some(time) => reached.set(time),
            None => stage.set(Stage::Done),
        }
        time.is_none()
    });

    let outcome = move || match stage.get() {
        Stage::Replaying => None,
        Stage::Cancelled => Some(view! { <p role="status">{t(texts::CANCELLED)}</p> }.into_any()),
        Stage::Done => {
            let finished = replays.try_update_value(Option::take).flatten();
            untrack(|| finished.map(Replays::finish))
        }
    };

    view! {
        <When holds=move || stage.get() == Stage::Replaying>
            <div class="with">
                <span>{move || t(texts::replaying(reached.get()))}</span>
                <button on:click=move |_| stage.set(Stage::Cancelled)>{t(texts::CANCEL)}</button>
            </div>
        </When>
        <Anew view=outcome />
    }
    .into_any()
}

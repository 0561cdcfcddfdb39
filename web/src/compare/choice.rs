//! The choice of the runs that the dialog compares, and the URL that names them.

use std::sync::Arc;

use raft_sim_engine::share_link::route::Overlay;
use raft_sim_engine::timeline::compare::{Contrast, Knob};
use raft_sim_scenario::Protocol;

use super::comparison::Pairing;
use super::text as texts;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::playback::Playback;
use crate::state::run::comparison::GivenRuns;

/// The runs that the dialog shows, or showed last.
#[derive(Default)]
pub(super) struct Chosen(pub RwSignal<Option<Pairing>>);

/// Opens the dialog with the latest other branch, or else with the most obvious other cluster.
pub fn open(page: Page) {
    match page.branches.get_untracked().checked_sub(1) {
        Some(latest) => show(page, Pairing::Branch(latest)),
        None if page.scenario().programs.are_needed() => show(page, Pairing::Raft),
        None if texts::rule_sides(&page.scenario()).is_some() => show(page, Pairing::Rules),
        None if page.scenario().protocol == Protocol::MultiPaxos => vary(page, Knob::PROTOCOL),
        None => vary(page, Knob::REPLICATION),
    }
}

/// Opens the dialog with two clusters that differ in one setting.
pub fn vary(page: Page, knob: Knob) {
    show(page, Pairing::Contrast(Contrast::default_for(knob, &page.scenario())));
}

/// Opens the dialog with two given runs. The open run waits behind it, and then plays on.
pub fn given(page: Page, runs: GivenRuns) {
    let was_playing = page.read(Playback::is_playing);
    let visit = page.visit.get_untracked();

    show(page, Pairing::Given(Arc::new(runs)));
    page.state::<Resume>().0.set(was_playing.then_some(visit));
}

/// The value of `Page::visit` at which [`given`] paused a playing run. Closing the dialog clears it, and resumes the
/// run unless the user has entered another activity since.
#[derive(Default)]
pub(super) struct Resume(pub std::cell::Cell<Option<u32>>);

/// Opens the dialog that a URL names. `is_return` is true if this tab has shown it. Returns false if this tab
/// lacks the other run.
pub fn reopen(page: Page, overlay: &Overlay, is_return: bool) -> bool {
    let branch_count = page.read(|playback| playback.branches().len());
    let last_shown = page.state::<Chosen>().0.get_untracked();

    // This reverses the mapping in `show`. If the overlay does not identify the runs, `last_shown` does.
    match overlay {
        Overlay::CompareModes(workload) => show(page, Pairing::Modes(*workload)),
        Overlay::CompareProgram => show(page, Pairing::Raft),
        Overlay::CompareRules => show(page, Pairing::Rules),
        Overlay::CompareBranch => {
            let Some(pairing) = branch_or_given_runs(last_shown, branch_count, is_return) else {
                // An open notice stays, because it may say that the run itself differs from the link.
                if page.notice.with_untracked(Option::is_none) {
                    page.inform("The run opens without its comparison.", "The link contains only one of the two runs.");
                }
                return false;
            };
            show(page, pairing);
        }
        // The caller passes only comparisons, so this is `CompareSettings`.
        _ => match last_shown {
            Some(contrast @ Pairing::Contrast(_)) => show(page, contrast),
            _ => vary(page, Knob::REPLICATION),
        },
    }
    true
}

/// Returns the runs for `Overlay::CompareBranch`, which stands for all runs that no URL contains.
fn branch_or_given_runs(last_shown: Option<Pairing>, branch_count: usize, is_return: bool) -> Option<Pairing> {
    match last_shown {
        Some(branch @ Pairing::Branch(index)) if index < branch_count => Some(branch),
        Some(given @ Pairing::Given(_)) if is_return => Some(given),
        // A link can name a scenario of the library with a fix, which is its first branch.
        _ if branch_count > 0 => Some(Pairing::Branch(0)),
        _ => None,
    }
}

/// Opens the dialog, or shows other runs in it, and lets the URL name them.
pub fn show(page: Page, pairing: Pairing) {
    let contrast = pairing.contrast();
    let content = match pairing {
        // No URL contains these runs, but Back needs one to close the dialog.
        Pairing::Branch(_) | Pairing::Given(_) => Overlay::CompareBranch,
        Pairing::Contrast(_) => Overlay::CompareSettings,
        Pairing::Raft => Overlay::CompareProgram,
        Pairing::Rules => Overlay::CompareRules,
        Pairing::Modes(workload) => Overlay::CompareModes(workload),
    };
    page.state::<Chosen>().0.set(Some(pairing));
    page.open_comparison(content, contrast);
}

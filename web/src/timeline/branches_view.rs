//! The tree of branches that were started by actions in the past.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::{Branch, MOST_BRANCHES};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::branches::{Node, tree};
use crate::components::modal::DialogButton;
use crate::components::popover::{PopoverButton, PopoverCard};
use crate::dom::browser;
use crate::dom::flow::{Anew, When};
use crate::dom::icons::ForkIcon;
use crate::dom::signal::WithSome as _;
use crate::dom::widgets::CloseButton;
use crate::drawing::geometry::tenths;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::branch_name::first_difference;
use crate::state::playback::undo::Checkpoint;
use crate::state::popover::Popover;
use crate::state::tasks::Task;
use crate::state::undo;
use crate::text::common;
use crate::text::language::t;

/// The button that opens the card with the branches, with their number.
#[component]
pub fn BranchesButton() -> impl IntoView {
    let page = use_page();
    let name = Memo::new(move |_| common::other_branches(page.branches.get()));
    view! {
        <PopoverButton popover=Popover::Branches name title="Other branches">
            <ForkIcon />
            <span aria-hidden="true">{move || page.branches.get().to_string()}</span>
        </PopoverButton>
    }
}

/// The card with the tree.
#[component]
pub fn BranchesCard() -> impl IntoView {
    let (page, forgotten) = (use_page(), RwSignal::new(None));
    // The list is short, so it is built again after a change.
    let list = move || {
        page.branches.track();
        page.version.track();
        let node = page.read(|playback| {
            let others: Vec<&Scenario> = playback.branches().iter().map(|branch| &*branch.scenario).collect();
            tree(playback.scenario(), &others)
        });
        view! {
            <ul class="branches">
                <BranchTree node forgotten />
            </ul>
        }
    };
    view! {
        <PopoverCard popover=Popover::Branches title="Other branches">
            <p>{t("An action in the past starts a new branch. Choose a branch to return to it.")}</p>
            <Anew view=list />
            <When holds=move || page.branches.get() == MOST_BRANCHES>
                <p>
                    {t(
                        "The page cannot keep more branches. The next new branch replaces the oldest branch without a name.",
                    )}
                </p>
            </When>
            <DeletedBranch forgotten />
            <When holds=move || !page.is_embed>
                <p>{t("A reload or a link keeps only the open branch. To keep the others, save the run.")}</p>
                <DialogButton dialog=Dialog::SavedWork words="Save the run …" />
            </When>
        </PopoverCard>
    }
}

/// A deleted branch with its position and its name.
type Forgotten = Option<(usize, Branch, String)>;

/// The last deleted branch, and the button that restores it.
#[component]
fn DeletedBranch(forgotten: RwSignal<Forgotten>) -> impl IntoView {
    let page = use_page();
    let undo = move |_| {
        if let Some((place, branch, _)) = forgotten.try_update(Option::take).flatten() {
            page.change(|playback| playback.put_branch(place, branch));
        }
        browser::enter(".pop");
    };
    view! {
        <div class=move || if forgotten.with(Option::is_some) { "kept-status" } else { "kept-status wordless" }>
            <p role="status">{move || t(forgotten.with_some(|(_, _, name)| common::deleted(name)))}</p>
            <When holds=move || forgotten.with(Option::is_some)>
                <button id="branch-undo" on:click=undo>
                    {t(common::UNDO)}
                </button>
            </When>
        </div>
    }
}

/// A branch and the branches that separate from it.
#[component]
fn BranchTree(node: Node, forgotten: RwSignal<Forgotten>) -> impl IntoView {
    let Node { place, from, branches } = node;
    let subtree = |node| view! { <BranchTree node forgotten /> }.into_any();
    view! {
        <li>
            <BranchRow place from forgotten />
            {(!branches.is_empty()).then(|| view! { <ul>{branches.into_iter().map(subtree).collect_view()}</ul> })}
        </li>
    }
}

/// The name of a branch, its buttons, and its line in the tree. `place` and `from` are those of its [`Node`].
#[component]
fn BranchRow(place: Option<usize>, from: Option<Time>, forgotten: RwSignal<Forgotten>) -> impl IntoView {
    let page = use_page();
    // The name that the reader gave it, its times, and its first difference from the current branch.
    let (value, start, end, what) = page.read(|playback| match place.map(|n| &playback.branches()[n]) {
        Some(branch) => {
            (branch.name.clone(), branch.from, branch.end, t(first_difference(playback.scenario(), &branch.scenario)))
        }
        None => (playback.name().to_owned(), Time::ZERO, playback.end(), String::new()),
    });
    let start = from.unwrap_or(start);
    let named = if value.is_empty() { what.clone() } else { value.clone() };
    let label = match place {
        Some(_) => text!("Name of the branch “{name}”", name = Text::verbatim(&named)),
        None => "Name of this branch".into(),
    };
    let opener = |n: usize| {
        let go = move |_| {
            page.popover.set(None);
            take_branch(page, n);
            browser::focus("play");
        };
        let (from, end) = (common::moment(start), common::moment(end));
        view! {
            <button class=if n == 0 { "wide first" } else { "wide" } on:click=go>
                <code>{what}</code>
                <small>{t(text!("from {from}, played until {end}", from, end))}</small>
            </button>
        }
    };
    view! {
        <div class="future">
            {place.map(opener)} <BranchLine start end /> <div class="row unbroken">
                <input
                    class="wide"
                    type="text"
                    maxlength="40"
                    aria-label=t(label)
                    placeholder=t(if place.is_some() { "rename" } else { "rename this branch" })
                    prop:value=value
                    on:change=move |event| page.rename(place, &event_target_value(&event))
                />
                {place.map(|place| view! { <BranchButtons place named forgotten /> })}
            </div>
        </div>
    }
}

/// Switches to another branch, and goes to the time at which it separates.
fn take_branch(page: Page, index: usize) {
    let before = page.read(Checkpoint::of);
    let Some((end, fork)) = page.change(|playback| playback.take_branch(index)) else { return };
    undo::remember(page, before);
    // Going to the end first rebuilds the history of the whole branch, which the views show as its future.
    page.update(|model| {
        model.seek_target = Some(end);
        model.next_seek = Some(fork);
    });
}

/// The buttons that compare with another branch, and delete it.
#[component]
fn BranchButtons(place: usize, named: String, forgotten: RwSignal<Forgotten>) -> impl IntoView {
    let page = use_page();
    let compare = text!("Compare with the branch “{name}”", name = Text::verbatim(&named));
    let forget = text!("Delete the branch “{name}”", name = Text::verbatim(&named));
    let close = move || {
        let branch = page.change(|playback| playback.drop_branch(place));
        forgotten.set(branch.map(|branch| (place, branch, named.clone())));
        browser::focus_soon("branch-undo");
    };
    view! {
        <button aria-label=t(compare) on:click=move |_| _ = page.dispatch(Task::CompareBranch(place))>
            {t("Compare")}
        </button>
        <CloseButton name=forget close />
    }
}

/// The line of a branch in the tree. It starts where the branch separates, and its length is the time that was shown.
#[component]
fn BranchLine(start: Time, end: Time) -> impl IntoView {
    let last =
        use_page().read(|playback| playback.branches().iter().map(|branch| branch.end).fold(playback.end(), Time::max));
    let x = |at: Time| 300.0 * at.0 as f64 / last.0.max(1) as f64;
    let (from, end) = (tenths(x(start)), tenths(x(end).max(x(start) + 2.0)));
    let parts = if start > Time::ZERO { format!("M{from} 0V5") } else { String::new() };
    view! {
        <svg class="stretch" viewBox="0 0 302 10" aria-hidden="true" preserveAspectRatio="none">
            <path d=format!("{parts}M{from} 5H{end}") />
        </svg>
    }
}

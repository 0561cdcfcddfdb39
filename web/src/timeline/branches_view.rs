//! The tree of branches that were started by actions in the past.

use leptos::prelude::*;
use leptos::web_sys::{Event, HtmlInputElement};
use raft_core::Time;
use raft_sim_engine::timeline::{Branch, MOST_UNNAMED_BRANCHES};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::branches::{Node, tree};
use crate::components::modal::DialogButton;
use crate::components::popover::{PopoverButton, PopoverCard};
use crate::dom::flow::{Anew, When};
use crate::dom::icons::ForkIcon;
use crate::dom::widgets::CloseButton;
use crate::drawing::geometry::tenths;
use crate::host;
use crate::signal::WithSome as _;
use crate::state::page::tasks::Task;
use crate::state::page::{Dialog, use_page};
use crate::state::playback::{BranchEdit, Edit, Playback};
use crate::state::run::branch_name::first_difference;
use crate::state::workspace::popover::Popover;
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
    let page = use_page();
    let deleted = RwSignal::new(None);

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
                <BranchTree node deleted />
            </ul>
        }
    };

    let is_full = move || {
        page.track_extras();
        let unnamed = page.read(|playback| playback.branches().iter().filter(|branch| branch.name.is_empty()).count());
        unnamed >= MOST_UNNAMED_BRANCHES
    };

    view! {
        <PopoverCard popover=Popover::Branches title="Other branches">
            <p>{t("An action in the past starts a new branch. Choose a branch to return to it.")}</p>
            <Anew view=list />
            <When holds=is_full>
                <p>
                    {t(
                        "The page cannot keep more branches. The next new branch replaces the oldest branch without a name.",
                    )}
                </p>
            </When>
            <DeletionNotice deleted />
            <When holds=move || !page.is_embed>
                <p>
                    {t("A link has only the open branch. To keep the others after you close this tab, save the run.")}
                </p>
                <DialogButton dialog=Dialog::SavedWork words="Save the run …" />
            </When>
        </PopoverCard>
    }
}

/// A branch that can still be restored at its old index.
struct DeletedBranch {
    index: usize,
    branch: Branch,
    shown_name: String,
}

type LastDeleted = Option<DeletedBranch>;

/// The last deleted branch, and the button that restores it.
#[component]
fn DeletionNotice(deleted: RwSignal<LastDeleted>) -> impl IntoView {
    let page = use_page();
    let undo = move |_| {
        if let Some(DeletedBranch { index, branch, .. }) = deleted.try_update(Option::take).flatten() {
            page.apply(Edit::Branch(BranchEdit::Restore(index, branch)));
        }
        host::focus_first_in(".pop");
    };

    view! {
        <div class=move || if deleted.with(Option::is_some) { "kept-status" } else { "kept-status wordless" }>
            <p role="status">{move || t(deleted.with_some(|deleted| common::deleted(&deleted.shown_name)))}</p>
            <When holds=move || deleted.with(Option::is_some)>
                <button id="branch-undo" on:click=undo>
                    {t(common::UNDO)}
                </button>
            </When>
        </div>
    }
}

/// A branch and the branches that separate from it.
#[component]
fn BranchTree(node: Node, deleted: RwSignal<LastDeleted>) -> impl IntoView {
    let Node { index, from, branches } = node;
    let subtree = |node| view! { <BranchTree node deleted /> }.into_any();
    view! {
        <li>
            <BranchRow index from deleted />
            {(!branches.is_empty()).then(|| view! { <ul>{branches.into_iter().map(subtree).collect_view()}</ul> })}
        </li>
    }
}

/// The facts that the row of a branch shows.
struct BranchSummary {
    /// The name that the reader gave it; empty without one.
    name: String,
    /// Its first difference from the current branch.
    difference: String,
    start: Time,
    end: Time,
}

fn summary(playback: &Playback, index: Option<usize>) -> BranchSummary {
    let Some(index) = index else {
        let name = playback.name().to_owned();
        return BranchSummary { name, difference: String::new(), start: Time::ZERO, end: playback.end() };
    };

    let branch = &playback.branches()[index];
    let difference = t(first_difference(playback.scenario(), &branch.scenario));
    BranchSummary { name: branch.name.clone(), difference, start: branch.from, end: branch.end }
}

/// The name of a branch, its buttons, and its line in the tree. `index` is `None` for the current branch, and `from` is
/// the time at which the branch leaves its parent in the tree.
#[component]
fn BranchRow(index: Option<usize>, from: Option<Time>, deleted: RwSignal<LastDeleted>) -> impl IntoView {
    let page = use_page();
    let BranchSummary { name, difference, start, end } = page.read(|playback| summary(playback, index));
    let start = from.unwrap_or(start);
    let shown_name = if name.is_empty() { difference.clone() } else { name.clone() };

    let label = match index {
        Some(_) => text!("Name of the branch “{name}”", name = Text::verbatim(&shown_name)),
        None => "Name of this branch".into(),
    };
    let rename = move |event: Event| {
        let field: HtmlInputElement = event_target(&event);
        if let Err(advice) = page.try_apply(Edit::Branch(BranchEdit::Rename(index, field.value()))) {
            field.set_value("");
            page.inform(text!("This branch has no name."), advice);
        }
    };
    let open_button = |index: usize| {
        let open = move |_| {
            page.hide_popover();
            page.apply(Edit::TakeBranch(index));
            host::focus("play");
        };
        let (from, end) = (common::moment(start), common::moment(end));
        view! {
            <button class=if index == 0 { "wide first" } else { "wide" } on:click=open>
                <code>{difference}</code>
                <small>{t(text!("from {from}, played until {end}", from, end))}</small>
            </button>
        }
    };

    view! {
        <div class="future">
            {index.map(open_button)} <BranchLine start end /> <div class="row unbroken">
                <input
                    class="wide"
                    type="text"
                    maxlength="40"
                    aria-label=t(label)
                    placeholder=t(if index.is_some() { "rename" } else { "rename this branch" })
                    prop:value=name
                    on:input=rename
                />
                {index.map(|index| view! { <BranchButtons index shown_name deleted /> })}
            </div>
        </div>
    }
}

/// The buttons that compare with another branch, and delete it.
#[component]
fn BranchButtons(index: usize, shown_name: String, deleted: RwSignal<LastDeleted>) -> impl IntoView {
    let page = use_page();
    let compare_label = text!("Compare with the branch “{name}”", name = Text::verbatim(&shown_name));
    let delete_label = text!("Delete the branch “{name}”", name = Text::verbatim(&shown_name));

    let delete = move || {
        let branch = page.read(|playback| playback.branches().get(index).cloned());
        page.apply(Edit::Branch(BranchEdit::Delete(index)));
        deleted.set(branch.map(|branch| DeletedBranch { index, branch, shown_name: shown_name.clone() }));
        host::focus_soon("branch-undo");
    };

    view! {
        <button aria-label=t(compare_label) on:click=move |_| _ = page.dispatch(Task::CompareBranch(index))>
            {t("Compare")}
        </button>
        <CloseButton name=delete_label close=delete />
    }
}

/// The line of a branch in the tree. It starts where the branch separates, and its length is the time that was shown.
#[component]
fn BranchLine(start: Time, end: Time) -> impl IntoView {
    // Together, these are the width of the `viewBox`.
    const FULL_LENGTH: f64 = 300.0;
    const MIN_LENGTH: f64 = 2.0;

    let latest_end =
        use_page().read(|playback| playback.branches().iter().map(|branch| branch.end).fold(playback.end(), Time::max));
    let x = |at: Time| FULL_LENGTH * at.0 as f64 / latest_end.0.max(1) as f64;
    let left = tenths(x(start));
    let right = tenths(x(end).max(x(start) + MIN_LENGTH));
    let fork = if start > Time::ZERO { format!("M{left} 0V5") } else { String::new() };

    view! {
        <svg class="stretch" viewBox="0 0 302 10" aria-hidden="true" preserveAspectRatio="none">
            <path d=format!("{fork}M{left} 5H{right}") />
        </svg>
    }
}

//! The tree of branches that were started by actions in the past.

use leptos::prelude::event_target_value;
use leptos::web_sys::Event;
use raft_core::Time;
use raft_sim_engine::timeline::{Branch, MOST_BRANCHES};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::branches::{Node, tree};
use crate::dom::browser;
use crate::dom::element::{El, html, svg};
use crate::dom::icons::{fork_icon, picture};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{close_button, row, text_button};
use crate::scene::geometry::tenths;
use crate::state::app_state::Page;
use crate::state::playback::Playback;
use crate::state::popover;
use crate::state::popover::{Popover, opener};
use crate::state::tasks::Task;
use crate::text::common;

/// Returns the button if there is another branch.
pub fn branches_button(page: Page) -> El {
    let words = move || common::other_branches(page.branches.get());
    let count = html("span").attr("aria-hidden", "true").say(move || page.branches.get().to_string());
    opener(page, Popover::Branches, "")
        .follow("aria-label", words)
        .attr("title", "Other branches")
        .child(fork_icon())
        .child(count)
}

/// Returns the card with the tree.
pub fn branches_card(page: Page) -> El {
    let card =
        popover::card(page, "Other branches", Popover::Branches).child(html("p").text(
            "Your action in the past started a new branch. The old branch is kept: choose it here to return to it.",
        ));
    // The list is short, so it is built again after a change.
    let forgotten = RwSignal::new(None);
    let list = move || {
        page.branches.track();
        page.version.track();
        page.read(|playback| {
            let others: Vec<&Scenario> = playback.branches().iter().map(|branch| &*branch.scenario).collect();
            let root = tree(playback.scenario(), &others);
            Some(html("ul").class("branches").child(tree_item(page, forgotten, &root, playback)))
        })
    };
    let is_full = move || page.branches.get() == MOST_BRANCHES;
    let full = || {
        html("p")
            .text("The page cannot keep more branches. The next new branch replaces the oldest branch without a name.")
    };
    card.slot(list).when(is_full, full).child(status(page, forgotten))
}

/// A deleted branch with its position and its name.
type Forgotten = Option<(usize, Branch, String)>;

/// The last deleted branch, and the button that restores it.
fn status(page: Page, forgotten: RwSignal<Forgotten>) -> El {
    let said = move || forgotten.with_some(|(_, _, name)| common::deleted(name));
    let back = move || {
        forgotten.update(|forgotten| {
            if let Some((place, branch, _)) = forgotten.take() {
                page.change(|playback| playback.put_branch(place, branch));
            }
        });
        browser::enter(".pop");
    };
    let undo = move || text_button(common::UNDO, back).attr("id", "branch-undo");
    html("div")
        .class("kept-status")
        .child(html("p").attr("role", "status").say(said))
        .when(move || forgotten.with(Option::is_some), undo)
}

/// Returns a branch and the branches that separate from it.
fn tree_item(page: Page, forgotten: RwSignal<Forgotten>, node: &Node, playback: &Playback) -> El {
    let view = html("li").child(branch_view(page, forgotten, node, playback));
    if node.branches.is_empty() {
        return view;
    }
    view.child(html("ul").children(node.branches.iter().map(|branch| tree_item(page, forgotten, branch, playback))))
}

/// Returns a row: the name of a branch, its buttons, and its line in the tree.
fn branch_view(page: Page, forgotten: RwSignal<Forgotten>, node: &Node, playback: &Playback) -> El {
    let place = node.place;
    // The name that the reader gave it, its times, and its first action that the current branch does not have.
    let (value, from, end, what) = match place.map(|n| &playback.branches()[n]) {
        Some(branch) => (branch.name.clone(), branch.from, branch.end, playback.first_difference(branch)),
        None => (playback.name().to_owned(), Time::ZERO, playback.end(), String::new()),
    };
    let from = node.from.unwrap_or(from);
    let stretch = stretch(from, end, playback);
    let named = if value.is_empty() { what.clone() } else { value.clone() };
    let label = match place {
        Some(_) => text!("Name of the branch “{name}”", name = Text::verbatim(&named)),
        None => "Name of this branch".into(),
    };
    let rename = move |event: Event| page.rename(place, &event_target_value(&event));
    let name = html("input")
        .class("wide")
        .attr("type", "text")
        .attr("maxlength", "40")
        .attr("aria-label", &label)
        .attr("placeholder", if place.is_some() { "rename" } else { "rename this branch" })
        .prop("value", move || value.as_str().into())
        .on("change", rename);
    let mut first = row().class("row line").child(name);
    if let Some(n) = place {
        let forget = text!("Delete the branch “{name}”", name = Text::verbatim(&named));
        let compare = html("button")
            .attr("aria-label", text!("Compare with the branch “{name}”", name = Text::verbatim(&named)))
            .text("Compare");
        let throw = move || {
            forgotten.set(page.change(|playback| playback.drop_branch(n)).map(|branch| (n, branch, named.clone())));
            browser::focus_soon("branch-undo");
        };
        first = first
            .child(compare.click(move || _ = page.dispatch(Task::CompareBranch(Some(n)))))
            .child(close_button(forget, throw));
    }
    let (from, end) = (common::moment(from), common::moment(end));
    let go = move || {
        page.popover.set(None);
        if let Some(n) = place {
            page.take_branch(n);
        }
        browser::focus("play");
    };
    let what = html("code").text(&what);
    let when = html("small").text(text!("from {from}, played until {end}", from, end));
    let go = place.map(|n| {
        let class = if n == 0 { "wide first" } else { "wide" };
        html("button").class(class).click(go).child(what).child(when)
    });
    html("div").class("future").maybe(go).child(stretch).child(first)
}

/// Returns the line of a branch in the tree. It starts where the branch separates, and its length is the time that was
/// shown.
fn stretch(start: Time, end: Time, playback: &Playback) -> El {
    let last = playback.branches().iter().map(|branch| branch.end).fold(playback.end(), Time::max);
    let x = |at: Time| 300.0 * at.0 as f64 / last.0.max(1) as f64;
    let (from, end) = (tenths(x(start)), tenths(x(end).max(x(start) + 2.0)));
    let parts = if start > Time::ZERO { format!("M{from} 0V5") } else { String::new() };
    let line = svg("path").attr("d", format!("{parts}M{from} 5H{end}"));
    picture("0 0 302 10").class("stretch").attr("preserveAspectRatio", "none").child(line)
}

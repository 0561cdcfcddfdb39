//! The cards of the control bar, and the buttons that open them.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_sim_scenario::text::Text;

use super::app_state::{Page, use_page};
use crate::dom::browser;
use crate::dom::widgets::CloseButton;
use crate::text::language::t;

/// The cards of the control bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Popover {
    /// The size of the cluster, and the ways to the other settings.
    Cluster,
    /// The voters.
    Voters,
    /// Requests.
    Write,
    /// Partitions.
    Partition,
    /// Latency, loss and other settings of the network.
    Network,
    /// Protocol settings.
    Protocol,
    /// The rules of Raft, on the whiteboard.
    Rules,
    /// Election timing.
    Timing,
    /// Other branches.
    Branches,
    /// The search for an event.
    GoTo,
    /// The captions of the run.
    Captions,
}

impl Popover {
    /// Returns the id of its button.
    pub fn button(self) -> &'static str {
        match self {
            Popover::Cluster => "open-cluster",
            Popover::Voters => "open-voters",
            Popover::Write => "open-write",
            Popover::Partition => "open-partition",
            Popover::Network => "open-network",
            Popover::Protocol | Popover::Timing => "open-protocol",
            Popover::Rules => "open-rules",
            Popover::Branches => "open-branches",
            Popover::GoTo => "open-goto",
            Popover::Captions => "open-captions",
        }
    }

    /// Returns the card whose button stays on the screen while this one is open.
    fn entrance(self) -> Popover {
        match self {
            Popover::Partition | Popover::Rules | Popover::Branches | Popover::GoTo | Popover::Captions => self,
            _ => Popover::Cluster,
        }
    }
}

/// A button that opens a card, or closes it.
#[component]
pub fn PopoverButton(
    popover: Popover,
    /// Its name for screen readers, if that differs from its text.
    #[prop(optional)]
    name: Option<Memo<Text>>,
    #[prop(optional)] title: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let is_open = move || page.popover.get().is_some_and(|open| open == popover || open.entrance() == popover);
    let press = move |_| {
        page.popover.set((!untrack(is_open)).then_some(popover));
        if page.popover.get_untracked().is_some() {
            browser::enter(".pop");
        }
    };
    view! {
        <button
            class="fault"
            id=popover.button()
            title=title.map(t)
            aria-label=move || name.map(|name| t(name.get()))
            aria-haspopup="dialog"
            aria-expanded=move || is_open().to_string()
            on:click=press
        >
            {children()}
        </button>
    }
}

/// Closes a card, and returns the focus to its button.
pub fn close(page: Page, popover: Popover) {
    page.popover.set(None);
    let entrance = Some(popover.entrance().button()).filter(|id| browser::by_id(id).is_some());
    browser::focus(entrance.unwrap_or(Popover::Cluster.button()));
}

/// A card with a title.
#[component]
pub fn PopoverCard(
    popover: Popover,
    #[prop(into)] title: Text,
    /// All its classes.
    #[prop(default = "pop")]
    class: &'static str,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let close = move || close(page, popover);
    let escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            close();
        }
    };
    browser::enter(".pop");
    view! {
        <div class=class role="dialog" aria-label=t(&title) on:keydown=escape>
            <h3>{t(&title)} <CloseButton name="Close" close /></h3>
            {children()}
        </div>
    }
}

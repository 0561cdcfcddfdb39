//! The two bars at the bottom: the scrub bar, and the controls with their cards.

use crate::controls::{faults, protocol, timing_view};
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{expander, text_button};
use crate::spacetime;
use crate::state::app_state::Page;
use crate::state::popover::{Popover, opener};
use crate::timeline::{branches_view, go_to, scrubber, transport};

/// The section of time: the space-time diagram, and the scrub bar under it.
pub fn time_bar(page: Page) -> El {
    let speed =
        html("div").class("speed-here").child(transport::speed_choice(page)).child(transport::next_button(page));
    let hidden = RwSignal::new(false);
    html("section")
        .class("time")
        .attr("aria-label", "Time")
        .when(move || page.diagram.get(), move || spacetime::view::space_time(page, hidden))
        .child(scrubber::scrub(page))
        .when(move || !page.embed && (!page.diagram.get() || hidden.get()), move || spacetime::view::opener(page))
        .child(speed)
}

/// The controls: time on the left, faults on the right.
pub fn control_bar(page: Page) -> El {
    transport::transport(page, || actions(page))
}

/// The buttons at the right end of the bar.
fn actions(page: Page) -> El {
    let leader = Memo::new(move || page.cluster.with(|cluster| cluster.leader));
    let sheet = expander("Actions …", page.sheet).class("faults-button");
    let crash = fault(page, "Crash leader", Page::crash_leader);
    let heal = move || fault(page, "Heal links", Page::heal);
    html("div")
        .follow("class", move || if page.sheet.get() { "pops open" } else { "pops" })
        .child(sheet)
        .when(move || page.branches.get() > 0, move || branches_view::branches_button(page))
        .child(opener(page, Popover::GoTo, "Go to …"))
        .child(opener(page, Popover::Write, "Write …"))
        .child(crash.flag("disabled", move || leader.get().is_none()))
        .child(opener(page, Popover::Partition, "Partition …"))
        .when(move || page.cluster.with(|cluster| !cluster.cuts.is_empty()), heal)
        .child(opener(page, Popover::Network, "Network …"))
        .child(opener(page, Popover::Protocol, "Protocol …"))
        .slot(move || page.popover.get().map(|popover| card(page, popover)))
}

fn fault(page: Page, words: &str, act: fn(&Page)) -> El {
    let press = move || {
        page.sheet.set(false);
        act(&page);
    };
    text_button(words, press).class("fault")
}

/// The card that a button of the bar opens.
fn card(page: Page, popover: Popover) -> El {
    match popover {
        Popover::Write => faults::write_card(page),
        Popover::Partition => faults::partition_card(page),
        Popover::Network => faults::network_card(page),
        Popover::Protocol => protocol::protocol_card(page),
        Popover::Timing => timing_view::timing_card(page),
        Popover::Branches => branches_view::branches_card(page),
        Popover::GoTo => go_to::go_to_card(page),
    }
}

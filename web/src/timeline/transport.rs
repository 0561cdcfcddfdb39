//! The playback controls at the start of the control bar.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Event, HtmlAnchorElement};

use super::scrubber::scrub;
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::icons::{back_icon, forward_icon, pause_icon, play_icon};
use crate::dom::signal::Memo;
use crate::dom::widgets::{outer_link, text_button};
use crate::state::app_state::Page;
use crate::state::embed_options::{Control, Part};
use crate::state::playback::Pace;

/// Returns the control bar. `actions` creates the buttons at its end.
pub fn transport(page: Page, actions: impl FnOnce() -> El) -> El {
    let has = |control| page.figure.has(control);
    let bar = html("section")
        .class("bar")
        .attr("aria-label", "Controls")
        .maybe(has(Control::Step).then(|| back(page)))
        .maybe(has(Control::Play).then(|| play(page)))
        .maybe(has(Control::Step).then(|| forward(page)))
        .maybe(has(Control::Clock).then(|| html("span").class("clock").attr("id", "clock")));
    // A figure with the full scrub bar needs no small one.
    let slim = page.embed && has(Control::Scrub) && !page.figure.shows(Part::Time);
    bar.maybe(slim.then(|| scrub(page)))
        .maybe(has(Control::Speed).then(|| speed_choice(page)))
        .maybe(has(Control::Next).then(|| next_button(page)))
        .maybe((!slim).then(|| html("span").class("space")))
        .maybe(has(Control::Faults).then(actions))
        .maybe((page.embed && page.figure.links).then(|| open_full(page)))
}

/// Returns the three buttons for time, with another button after them.
pub fn steps(page: Page, other: El) -> El {
    html("div").class("transport").attr("role", "group").attr("aria-label", "Controls").children([
        back(page),
        play(page),
        forward(page),
        other,
    ])
}

/// Returns the button that plays and pauses.
pub fn play(page: Page) -> El {
    let playing = Memo::new(move || page.playing.get());
    html("button")
        .class("play")
        .attr("id", "play")
        .follow("aria-label", move || if playing.get() { "Pause" } else { "Play" })
        .attr("title", "Play or pause (Space)")
        .click(move || page.toggle())
        .slot(move || Some(if playing.get() { pause_icon() } else { play_icon() }))
}

/// Returns the button that goes to the previous change.
pub fn back(page: Page) -> El {
    let button =
        html("button").attr("aria-label", "Step back").attr("title", "To the previous change (← is one event)");
    button.class("icon").click(move || page.step_to_change(false)).child(back_icon())
}

/// Returns the button that goes to the next change.
pub fn forward(page: Page) -> El {
    let button = html("button").attr("aria-label", "Step forward").attr("title", "To the next change (→ is one event)");
    button.class("icon").click(move || page.step_to_change(true)).child(forward_icon())
}

/// Returns the choice of a speed.
pub fn speed_choice(page: Page) -> El {
    // The speed of a link or an embedding page can be missing in the list.
    let paces = move || {
        let mut paces = Pace::ALL.to_vec();
        let now = page.pace.get();
        if !paces.contains(&now) {
            paces.push(now);
        }
        paces
    };
    let pick = move |event: Event| {
        let value = event_target_value(&event);
        if let Some(pace) = untrack(paces).into_iter().find(|pace| pace.name() == value) {
            page.set_pace(pace);
        }
    };
    let option = move |n: usize| {
        let pace = move || paces().get(n).copied();
        let name = move || pace().map(Pace::name).unwrap_or_default();
        let option = html("option").follow("value", name);
        option.flag("selected", move || pace() == Some(page.pace.get())).say(name)
    };
    let select = html("select")
        .attr("aria-label", "Speed: simulated time per real time")
        .on("change", pick)
        .repeat(move || paces().len(), option)
        // This comes after the options, because only an existing option can be selected.
        .prop("value", move || page.pace.get().name().into());
    html("label").class("speed").child(html("span").class("speed-word").text("Speed")).child(select)
}

/// Returns the button for the next line of the story.
pub fn next_button(page: Page) -> El {
    text_button("Next in story", move || page.next_in_story())
        .class("next-event")
        .attr("title", "To the next line of the story (N)")
}

fn open_full(page: Page) -> El {
    // The link is created only when the pointer or the focus reaches it. Updating it constantly would be slow.
    let fresh = move |event: Event| {
        let target = event.current_target().and_then(|target| target.dyn_into::<HtmlAnchorElement>().ok());
        if let Some(anchor) = target {
            anchor.set_href(&page.link());
        }
    };
    outer_link(&browser::here())
        .class("button quiet open-full")
        .attr("aria-label", "Open in the playground")
        .on("pointerenter", fresh)
        .on("focus", fresh)
        .on("click", fresh)
        .child(html("span").text("Open in the playground"))
        .text(" ↗")
}

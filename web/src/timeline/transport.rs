//! The playback controls at the start of the control bar.

use leptos::html;
use leptos::prelude::*;
use raft_sim_scenario::text;

use super::scrubber::ScrubBar;
use crate::components::mode_switch::ModeSwitch;
use crate::components::place_link::BackToStoryLink;
use crate::dom::browser;
use crate::dom::flow::{Repeat, When};
use crate::dom::icons::{BackIcon, ForwardIcon, PauseIcon, PlayIcon};
use crate::state::app_state::{Page, use_page};
use crate::state::embed_options::{Control, Part};
use crate::state::playback::{Pace, Playback};
use crate::state::tasks::Task;
use crate::text::language::t;

/// The control bar. Its children are the buttons at its end.
#[component]
pub fn ControlBar(children: Children) -> impl IntoView {
    let page = use_page();
    let has = |control| page.embed_options.has(control);
    // An embed with the full scrub bar needs no small one.
    let slim = page.is_embed && has(Control::Scrub) && !page.embed_options.shows(Part::Time);
    view! {
        <section class="bar" aria-label=t("Controls")>
            {has(Control::Step).then(|| view! { <BackButton /> })}
            {has(Control::Play).then(|| view! { <PlayButton /> })}
            {has(Control::Step).then(|| view! { <ForwardButton /> })}
            {has(Control::Clock).then(|| view! { <span class="clock" id="clock" /> })}
            {slim.then(|| view! { <ScrubBar /> })}
            {has(Control::Speed).then(|| view! { <SpeedChoice /> })}
            {(page.is_embed && has(Control::Next)).then(|| view! { <NextListedEventButton /> })}
            {(!slim).then(|| view! { <span class="space" /> })}
            {has(Control::Faults).then(children)}
            {page.is_embed.then(|| view! { <BackToStoryLink /> })}
            {(page.is_embed && page.embed_options.has_switch()).then(|| view! { <ModeSwitch /> })}
            {(page.is_embed && page.embed_options.links).then(|| view! { <PlaygroundLink /> })}
        </section>
    }
}

/// The three buttons for time, with its children after them.
#[component]
pub fn StepButtons(#[prop(optional)] children: Option<Children>) -> impl IntoView {
    view! {
        <div class="transport" role="group" aria-label=t("Controls")>
            <BackButton />
            <PlayButton />
            <ForwardButton />
            {children.map(|children| children())}
        </div>
    }
}

/// The button that plays and pauses.
#[component]
pub fn PlayButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="play"
            id="play"
            aria-label=move || t(if page.playing.get() { "Pause" } else { "Play" })
            title=t("Play or pause (Space)")
            on:click=move |_| page.toggle()
        >
            <When holds=move || page.playing.get() fallback=|| view! { <PlayIcon /> }>
                <PauseIcon />
            </When>
        </button>
    }
}

/// The button that goes to the previous change.
#[component]
pub fn BackButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="icon"
            aria-label=t("Step back")
            title=t("To the previous change (← is one event)")
            on:click=move |_| step_with(page, Playback::previous_change)
        >
            <BackIcon />
        </button>
    }
}

/// The button that goes to the next change.
#[component]
pub fn ForwardButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="icon"
            aria-label=t("Step forward")
            title=t("To the next change (→ is one event)")
            on:click=move |_| step_with(page, Playback::next_change)
        >
            <ForwardIcon />
        </button>
    }
}

/// The choice of a speed.
#[component]
pub fn SpeedChoice() -> impl IntoView {
    let page = use_page();
    // The speed of a link or an embedding page can be missing in the list.
    let paces = move || {
        let mut paces: Vec<Option<Pace>> = [None].into_iter().chain(Pace::ALL.map(Some)).collect();
        let now = page.pace.get();
        if !paces.contains(&now) {
            paces.push(now);
        }
        paces
    };
    let value_of = |pace: Option<Pace>| pace.map_or_else(|| "auto".into(), Pace::name);
    let pick = move |event| {
        let value = event_target_value(&event);
        if let Some(pace) = untrack(paces).into_iter().find(|pace| value_of(*pace) == value) {
            page.set_pace(pace);
        }
    };
    let reached = Memo::new(move |_| {
        page.pace.track();
        page.playing.track();
        page.watch(Playback::reached_speed)
    });
    let option = move |n: usize| {
        let pace = move || paces().get(n).copied();
        let name = move || pace().map(value_of).unwrap_or_default();
        let is_chosen = move || pace() == Some(page.pace.get());
        let label = move || match (pace() == Some(None), reached.get()) {
            (true, Some(speed)) if is_chosen() => t(text!("Automatic ({speed})", speed)),
            (true, _) => t("Automatic"),
            (false, Some(speed)) if is_chosen() => format!("{} ({speed})", name()),
            (false, _) => name(),
        };
        // After a choice of the reader, the browser follows only the property.
        view! {
            <option value=name selected=is_chosen prop:selected=is_chosen>
                {label}
            </option>
        }
    };
    view! {
        <label class="speed">
            <span class="speed-word">{t("Speed")}</span>
            <select aria-label=t("Speed: simulated time per real time") on:change=pick>
                <Repeat count=move || paces().len() children=option />
            </select>
        </label>
    }
}

/// The button for the next line of the event list.
#[component]
pub fn NextListedEventButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="next-event"
            title=t("To the next line of the event list (N)")
            on:click=move |_| page.next_listed_event()
        >
            {t("Next event")}
        </button>
    }
}

/// The link from an embed to its run on the whole page.
#[component]
pub fn PlaygroundLink() -> impl IntoView {
    let (page, link) = (use_page(), NodeRef::<html::A>::new());
    // The link is created only when the pointer or the focus reaches it. Updating it constantly would be slow.
    let renew = move || link.get_untracked().iter().for_each(|link| link.set_href(&page.link()));
    view! {
        <a
            class="button quiet open-full"
            href=browser::here()
            target="_blank"
            rel="noopener"
            aria-label=t("Open in the playground")
            node_ref=link
            on:pointerenter=move |_| renew()
            on:focus=move |_| renew()
            on:click=move |_| renew()
        >
            <span>{t("Open in the playground")}</span>
            " ↗"
        </a>
    }
}

/// Takes a step, and announces its effect.
fn step_with(page: Page, step: fn(&mut Playback)) {
    page.poster.set(false);
    page.change(step);
    page.dispatch(Task::SayStep);
}

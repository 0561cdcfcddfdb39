//! The playback controls at the start of the control bar.

use leptos::html;
use leptos::prelude::*;
use raft_sim_engine::share_link::View;
use raft_sim_scenario::text;

use crate::components::mode_switch::ModeSwitch;
use crate::components::place_link::BackToStoryLink;
use crate::dom::flow::{Repeat, When};
use crate::dom::icons::{BackIcon, ForwardIcon, PauseIcon, PlayIcon};
use crate::host;
use crate::state::embed_options::{Control, Part};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::playback::{Pace, Playback};
use crate::text::language::t;

/// The control bar. Its children are the buttons at its end.
#[component]
pub fn ControlBar(scrub_bar: fn() -> AnyView, children: Children) -> impl IntoView {
    let page = use_page();
    let has = |control| page.embed_options.has(control);
    // An embed with the full scrub bar needs no small one.
    let has_slim_bar = page.is_embed && has(Control::Scrub) && !page.embed_options.shows(Part::Time);

    view! {
        <section class="bar" aria-label=t("Controls")>
            {has(Control::Step).then(|| view! { <BackButton /> })}
            {has(Control::Play).then(|| view! { <PlayButton /> })}
            {has(Control::Step).then(|| view! { <ForwardButton /> })}
            {has(Control::Clock).then(|| view! { <span class="clock" id="clock" /> })}
            {has_slim_bar.then(scrub_bar)}
            {has(Control::Speed).then(|| view! { <SpeedChoice /> })}
            {(page.is_embed && has(Control::Next)).then(|| view! { <NextListedEventButton /> })}
            {(!has_slim_bar).then(|| view! { <span class="space" /> })}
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
            data-command="play"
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

/// The choice without a fixed pace.
const AUTOMATIC: Option<Pace> = None;

/// The choice of a speed. Under a heavy load, the chosen option also shows the actual speed: `1× (0.4×)`.
#[component]
pub fn SpeedChoice() -> impl IntoView {
    let page = use_page();
    let reached_speed = Memo::new(move |_| {
        page.pace.track();
        page.playing.track();
        page.watch(Playback::reached_speed)
    });

    let pick = move |event| {
        let value = event_target_value(&event);
        let paces = offered_paces(page.pace.get_untracked());
        if let Some(pace) = paces.into_iter().find(|pace| option_value(*pace) == value) {
            page.set_pace(pace);
        }
    };

    let option = move |index: usize| {
        let pace = move || offered_paces(page.pace.get()).get(index).copied();
        let name = move || pace().map(option_value).unwrap_or_default();
        let is_chosen = move || pace() == Some(page.pace.get());
        let label = move || {
            let is_automatic = pace() == Some(AUTOMATIC);
            match (is_automatic, reached_speed.get()) {
                (true, Some(speed)) if is_chosen() => t(text!("Auto ({speed})", speed)),
                (true, _) => t("Automatic"),
                (false, Some(speed)) if is_chosen() => format!("{} ({speed})", name()),
                (false, _) => name(),
            }
        };

        // Once the user has chosen an option, the browser ignores the attribute `selected`, so set the property, too.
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
                <Repeat count=move || offered_paces(page.pace.get()).len() children=option />
            </select>
        </label>
    }
}

/// Returns the usual choices, and the current one if a link or an embedding page has set another.
fn offered_paces(current: Option<Pace>) -> Vec<Option<Pace>> {
    let mut paces: Vec<_> = [AUTOMATIC].into_iter().chain(Pace::ALL.map(Some)).collect();
    if !paces.contains(&current) {
        paces.push(current);
    }
    paces
}

fn option_value(pace: Option<Pace>) -> String {
    pace.map_or_else(|| "auto".into(), Pace::name)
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
    let page = use_page();
    let link = NodeRef::<html::A>::new();

    // The link is created only when the pointer or the focus reaches it. Updating it constantly would be slow.
    let update_href = move || {
        if let Some(link) = link.get_untracked() {
            let has_secret = page.scenario().has_sample_solution();
            link.set_href(&if has_secret { page.link_at(View::default()) } else { page.link() });
        }
    };

    view! {
        <a
            class="button quiet open-full"
            href=host::here()
            target="_blank"
            rel="noopener"
            aria-label=t("Open in the playground")
            node_ref=link
            on:pointerenter=move |_| update_href()
            on:focus=move |_| update_href()
            on:click=move |_| update_href()
        >
            <span>{t("Open in the playground")}</span>
            " ↗"
        </a>
    }
}

/// Takes a step, and announces its effect.
fn step_with(page: Page, step: fn(&mut Playback)) {
    page.hide_poster();
    page.change(step);
    page.dispatch(Task::SayStep);
}

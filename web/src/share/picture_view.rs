//! The form *Picture*: stops of the story as one figure, or the whole picture of one moment.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::export;
use raft_sim_explain::export::Until;
use raft_sim_explain::storyboard::{Stop, Storyboard, stops_in};
use raft_sim_scenario::text::Text;

use super::embed_snippets::{Run, markdown_picture};
use super::export::{SavedPicture, Shortfall, TooLong, cluster_picture, picture_link};
use super::moments::{MomentField, TickBox, moments};
use super::text as texts;
use crate::dom::copy_and_save::CopyField;
use crate::dom::flow::Anew;
use crate::state::page::use_page;
use crate::state::sharing::link_base;
use crate::text::common;
use crate::text::language::t;

/// The choice of what the picture shows, and the picture.
#[component]
pub fn PictureForm(has_logs: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let story = page.shared_scenario();
    let storyboard = (!stops_in(&story).is_empty()).then(|| Arc::new(Storyboard::of(&story)));
    let storyboard = storyboard.filter(|storyboard| !storyboard.stops.is_empty());
    let has_stops = storyboard.is_some();

    // The choices are the stops, if there are any, and then the moments.
    let moments = moments(page);
    let mut choices: Vec<Text> = moments.iter().map(|moment| moment.name.clone()).collect();
    if has_stops {
        choices.insert(0, texts::STOPS.into());
    }

    // The list begins with the present moment, unless the run is at its start. A picture of the start shows nothing,
    // so the default is then the last moment.
    let is_at_start = moments[0].until == Until::Event(0);
    let chosen = RwSignal::new(if is_at_start && !has_stops { moments.len() - 1 } else { 0 });
    let moment_index = move || chosen.get().checked_sub(usize::from(has_stops));

    let result = move || {
        let Some(index) = moment_index() else {
            return storyboard.clone().map(|storyboard| view! { <StopsFigure storyboard /> }.into_any());
        };

        let file = page.file_name(if has_logs.get() { "-rows.svg" } else { "-ring.svg" });
        link_base::track();
        Some(match cluster_picture(&story, moments.get(index)?.until, has_logs.get()) {
            Some((svg, opens)) => view! { <PictureResult svg opens file /> }.into_any(),
            None => view! { <TooLong /> }.into_any(),
        })
    };

    view! {
        <div class="with">
            <MomentField name=texts::SHOWS choices chosen />
            <span class="with" hidden=move || moment_index().is_none()>
                <TickBox name=texts::WITH_LOGS is_on=has_logs />
            </span>
        </div>
        <Anew view=result />
    }
}

/// A tick box for each stop, and the figure of the ticked ones.
#[component]
fn StopsFigure(storyboard: Arc<Storyboard>) -> impl IntoView {
    let page = use_page();
    let ticks: Vec<RwSignal<bool>> = storyboard.stops.iter().map(|_| RwSignal::new(true)).collect();
    let tick_box = |(index, stop): (usize, &Stop)| {
        view! { <TickBox name=texts::stop(index + 1, export::stop_caption(&stop.text)) is_on=ticks[index] /> }
    };
    let boxes = storyboard.stops.iter().enumerate().map(tick_box).collect_view();
    let ticks = StoredValue::new(ticks);
    let warning = export::failure_warning(storyboard.end.failures());

    let are_all_ticked = move || ticks.get_value().iter().all(|tick| tick.get());
    let toggle_all = move |_| {
        let is_on = !untrack(are_all_ticked);
        for tick in ticks.get_value() {
            tick.set(is_on);
        }
    };

    let figure = move || {
        let ticked = storyboard.stops.iter().zip(ticks.get_value()).filter(|(_, tick)| tick.get());
        let stops: Vec<&Stop> = ticked.map(|(stop, _)| stop).collect();
        if stops.is_empty() {
            return view! { <p role="status">{t(texts::NO_STOP)}</p> }.into_any();
        }

        link_base::track();
        let svg = export::figure(&storyboard, &stops, t);
        let opens = export::figure_route(&stops);
        view! { <PictureResult svg opens file=page.file_name(".svg") /> }.into_any()
    };

    view! {
        <div class="field stops-figure">
            <div class="stop-ticks" role="group" aria-label=t(texts::STOPS)>
                {boxes}
            </div>
            <div class="with">
                <button on:click=toggle_all>
                    {move || t(if are_all_ticked() { texts::NO_STOPS } else { texts::ALL_STOPS })}
                </button>
            </div>
            <Shortfall warning />
            <Anew view=figure />
        </div>
    }
}

/// A picture with its files and its Markdown. `opens` is the target of its link, if it has one.
#[component]
fn PictureResult(svg: String, opens: Option<Route>, file: String) -> impl IntoView {
    let page = use_page();
    let link = opens.map(|route| picture_link(page, route));
    let title = untrack(|| page.shared_title(common::NAME));
    let markdown = match &link {
        Some(link) => Run::of_link(link_base::get(), link, title).picture(&file),
        None => markdown_picture(&title, &file),
    };

    view! {
        <SavedPicture svg link file />
        <CopyField id="share-embed" name=texts::MARKDOWN rows=2 text=move || markdown.clone() />
    }
}

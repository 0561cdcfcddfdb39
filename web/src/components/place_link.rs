//! Links to places of the page, which the user can also copy or open in another tab.

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::dom::flow::{Anew, When};
use crate::state::page::{Page, use_page};
use crate::state::place::activity::{Layout, has_moment, is_stop_of_story};
use crate::text::language::t;

/// A link to a route.
#[component]
pub fn PlaceLink(
    route: Route,
    class: &'static str,
    /// The effect of a plain click, if it does more than open the route.
    #[prop(optional_no_strip)]
    open: Option<fn(&Page)>,
    /// True while the link leads to the open page of a navigation.
    #[prop(optional)]
    is_current: Option<Signal<bool>>,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let href = route.to_string();

    // The browser's own navigation would lose the present moment, and add to the history of a page around this one.
    let click = move |event: MouseEvent| {
        let has_modifier = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
        if has_modifier {
            return;
        }

        event.prevent_default();
        match open {
            Some(open) => open(&page),
            None => _ = page.go(route.clone()),
        }
    };

    view! {
        <a class=class href=href aria-current=move || is_current?.get().then_some("page") on:click=click>
            {children()}
        </a>
    }
}

/// The link to the place that the user left to experiment, if there is one.
#[component]
pub fn BackLink() -> impl IntoView {
    let page = use_page();
    let back = Memo::new(move |_| page.activity().sandbox()?.back.clone());

    let link = move || {
        let route = *back.get()?;
        let label = back_label(&route);
        Some(view! {
            <PlaceLink route class="button way-back">
                <span>{t(label)}</span>
            </PlaceLink>
        })
    };

    view! { <Anew view=link /> }
}

fn back_label(route: &Route) -> Text {
    if route.overlay == Some(Overlay::Practice) {
        text!("Back to the question")
    } else if route.frame == Some(Frame::Board) || is_stop_of_story(route) || route.saved_story.is_some() {
        text!("Back to the story")
    } else if has_moment(&route.view) {
        text!("Back to the original run")
    } else if matches!(route.place, Place::Level(_) | Place::Text(_)) && route.stop.is_none() {
        text!("Back to the level")
    } else {
        text!("Back to the chapter")
    }
}

/// Returns true if the run can open in the viewer and has no [`BackLink`], and subscribes to that.
fn offers_story(page: Page) -> bool {
    page.version.track();
    let is_dead_end = page.activity().sandbox().is_some_and(|sandbox| sandbox.back.is_none());
    is_dead_end && matches!(page.layout.get(), Layout::Tools | Layout::Whiteboard) && page.can_open_in_viewer()
}

/// The way from a run with stops to the viewer.
#[component]
pub fn ReadButton() -> impl IntoView {
    let page = use_page();
    let read = move |_| {
        if page.keep_typed_captions() {
            page.open_in_viewer(0);
        }
    };

    view! {
        <When holds=move || offers_story(page)>
            <button class="quiet read-story" title=t("Read from the start") on:click=read>
                <span>{t("Read from the start")}</span>
            </button>
        </When>
    }
}

/// The way from an experiment in an embed to its story.
#[component]
pub fn BackToStoryLink() -> impl IntoView {
    let page = use_page();
    let comes_from_story =
        move || page.activity().sandbox().and_then(|sandbox| sandbox.back.as_deref()).is_some_and(is_stop_of_story);

    view! {
        <When holds=comes_from_story>
            <BackLink />
        </When>
    }
}

//! The home page: what Raft is for, the picture with one sentence and one suggested action, and links to the rest.
//!
//! The timeline appears after the user's first action. Its space is reserved, so the picture does not move.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};

use super::cards::CardPlace;
use super::main_area::PictureArea;
use super::{sandbox_chunk, text as texts};
use crate::components::place_link::PlaceLink;
use crate::course::next_step_view::{self, HintSentence, TourButton};
use crate::dom::flow::When;
use crate::game;
use crate::saved::offer_view::ContinueButton;
use crate::state::learning::chapter_link;
use crate::state::page::{Page, use_page};
use crate::text::language::t;
use crate::timeline::transport::{BackButton, ForwardButton, PlayButton};

/// The parts of the home page below the header.
#[component]
pub fn HomePage() -> impl IntoView {
    view! {
        <Purpose />
        <Demonstration />
        <CardPlace />
        <HomeLinks />
    }
}

/// The purpose of Raft.
#[component]
fn Purpose() -> impl IntoView {
    view! {
        <section class="purpose" aria-labelledby="purpose">
            <h2 id="purpose">{t(texts::PURPOSE)}</h2>
            <p>{t(texts::AGREE)}<br />{t(texts::SURVIVE)}</p>
        </section>
    }
}

/// The picture, its sentence, and the suggested action.
#[component]
fn Demonstration() -> impl IntoView {
    let page = use_page();
    let hint = next_step_view::present(page);

    view! {
        <main class="stage" aria-label=t(texts::CLUSTER)>
            <PictureArea />
            <HintSentence hint />
            <div class="transport">
                <PlayButton />
                <TourButton hint />
            </div>
            <div class="time-line">
                <When holds=move || page.tried.get().any()>
                    <div>
                        <BackButton />
                        {sandbox_chunk::part(|sandbox| sandbox.scrub_bar)}
                        <ForwardButton />
                    </div>
                </When>
            </div>
        </main>
    }
}

/// The links to the course, the game, the library, the sandbox, the whiteboard, and the tools for a class.
#[component]
fn HomeLinks() -> impl IntoView {
    view! {
        <nav class="ways-on" aria-label=t(texts::NEXT_STEPS)>
            <HomeLink words=texts::LEARN route=chapter_link::next_chapter() />
            <HomeLink words=texts::PLAY route=game::link::entrance() />
            <HomeLink words=texts::LIBRARY route=Place::Library(String::new()).into() />
            <HomeLink words=texts::SANDBOX route=Place::FreePlay.into() open=Page::choose_all_tools />
            <HomeLink words=texts::DRAW route=Place::Board(String::new()).into() />
            <HomeLink words=texts::TEACH route=Overlay::Teach.into() />
            <ContinueButton />
        </nav>
    }
}

/// A link whose `words` have the form "Name: description".
#[component]
fn HomeLink(words: &'static str, route: Route, #[prop(optional)] open: Option<fn(&Page)>) -> impl IntoView {
    // Both parts are one text, because "Play" alone has the translation of the button that starts the run.
    let words = t(words);
    let (name, about) = words.split_once([':', '：']).unwrap_or((&words, ""));
    let name = name.to_owned();
    let about = about.to_owned();

    view! {
        <PlaceLink route open class="way-on">
            <b>{name}</b>
            <span>{about}</span>
        </PlaceLink>
    }
}

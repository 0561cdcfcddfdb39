//! The cards of stories in the library, each with the picture of its key stop.

use std::sync::Arc;

use leptos::prelude::*;
use raft_library::scenarios;
use raft_library::stories::Story;
use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_engine::share_link::route::Place;
use raft_sim_explain::storyboard::{Reached, Walk};
use raft_sim_picture::Picture;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::{parse, text};

use super::{card_picture, text as texts};
use crate::components::done_sign::DoneSign;
use crate::components::place_link::PlaceLink;
use crate::dom::flow::Anew;
use crate::drawing::still::StillPicture;
use crate::host::scheduler;
use crate::state::learning::progress;
use crate::state::page::use_page;
use crate::state::sharing::share_form::Form;
use crate::text::language::{in_language, t};

/// The number of moves between two looks at the clock.
const MOVES_PER_CALL: usize = 100;

/// The picture of a key stop with its caption, once the story is simulated that far.
type KeyStop = RwSignal<Option<(Picture, String)>>;

/// A story on its way to its key stop.
struct Pending {
    story: Story,
    walk: Walk,
    key_stop: KeyStop,
}

/// The cards of stories. The texts appear at once, and the pictures follow in their order.
#[component]
pub fn StoryCards(stories: Vec<Story>) -> impl IntoView {
    let begin = |story: Story| {
        let run = Arc::new(parse(scenarios::find(story.name)?.text).ok()?.scenario);
        Some(Pending { story, walk: Walk::new(&run), key_stop: RwSignal::new(None) })
    };
    let pending: Vec<Pending> = stories.into_iter().filter_map(begin).collect();

    let card = |Pending { story, walk, key_stop }: &Pending| {
        view! { <StoryCard story=*story run=walk.story().clone() stops=walk.stops().len() key_stop=*key_stop /> }
    };
    let cards = pending.iter().map(card).collect_view();
    draw_in_slices(pending);

    view! {
        <ul class="library-cards" role="list">
            {cards}
        </ul>
    }
}

fn draw_in_slices(mut pending: Vec<Pending>) {
    scheduler::soon(move || {
        if scheduler::work(|| advance(&mut pending), |has_more| *has_more) {
            draw_in_slices(pending);
        }
    });
}

/// Simulates a piece of the first story. Returns false if none is left, or if the reader has left the cards.
fn advance(pending: &mut Vec<Pending>) -> bool {
    let Some(next) = pending.first_mut().filter(|next| !next.key_stop.is_disposed()) else { return false };

    match next.walk.advance(MOVES_PER_CALL, &mut Vec::new()) {
        // A story counts its stops from 1.
        Reached::Stop(index) if index + 1 == next.story.key_stop => {
            let caption = in_language(next.walk.stops()[index].caption());
            next.key_stop.set(Some((card_picture(&next.walk, in_language), caption)));
            pending.remove(0);
        }
        Reached::End(_) => _ = pending.remove(0),
        _ => {}
    }
    true
}

/// A card. The link in its heading covers all of it, except the controls in its last line.
#[component]
fn StoryCard(story: Story, run: Arc<Scenario>, stops: usize, key_stop: KeyStop) -> impl IntoView {
    let page = use_page();
    // Unlike `t`, `in_language` does not insert the server names of the run that is open behind the library.
    let title = in_language(run.title.clone().into());
    let about = in_language(run.about.first().cloned().unwrap_or_default().into());

    let picture = move || {
        let (picture, label) = key_stop.get()?;
        Some(view! { <StillPicture picture=Box::new(move || picture.clone()) label /> })
    };

    let titled = story.counterpart().map(|(kind, name)| (texts::counterpart(kind), name));
    let counterpart = titled.map(|(title, name)| {
        view! {
            <PlaceLink route=Place::Demo(name.into()).into() class="counterpart">
                {t(title)}
            </PlaceLink>
        }
    });

    let embed_label = in_language(text!("Embed: {title}", title = run.title.clone()));
    let embed = move |_| {
        page.go(Place::Demo(story.name.into()));
        page.share_as(Form::Frame);
    };

    view! {
        <li class="library-card" data-story=story.name>
            <h3>
                <PlaceLink route=Place::Demo(story.name.into()).into() class="card-title">
                    {title}
                </PlaceLink>
            </h3>
            <p>{heading_and_rest(&about).0.to_owned()}</p>
            <div class="key-stop">
                <Anew view=picture />
            </div>
            <div class="card-foot">
                <span>{t(texts::stops(stops))}</span>
                {counterpart}
                {progress::done().has_story(story.name).then(|| view! { <DoneSign /> })}
                <button aria-haspopup="dialog" aria-label=embed_label on:click=embed>
                    {t("Embed")}
                </button>
            </div>
        </li>
    }
}

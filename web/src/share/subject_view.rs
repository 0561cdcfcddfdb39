//! The subject of a link, which is the story or the present moment, and the preview of what it opens.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Place;
use raft_sim_explain::storyboard::{StopText, Walk, stops_in};
use raft_sim_picture::{Arrangement, Moment, Picture, View, picture};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::dom::browser;
use crate::dom::direction::directed;
use crate::dom::widgets::OuterLink;
use crate::drawing::still::StillPicture;
use crate::drawing::translated;
use crate::state::activity::Layout;
use crate::state::app_state::{Page, use_page};
use crate::state::mode::ByHand;
use crate::state::playback::{self, Playback};
use crate::state::share_form::AsksForStory;
use crate::text::common;
use crate::text::language::{authored, t};

/// The most moves that the preview of a drawn story makes on the way to its first stop.
const MAX_MOVES: usize = 2_000;

/// Returns the stops of the open run; none if its link cannot tell a story.
pub fn stops(page: Page) -> Vec<StopText> {
    let is_told = playback::is_story(&page.labelled()) && !page.has_lesson() && !page.has_level();
    if is_told { stops_in(&page.labelled()) } else { Vec::new() }
}

/// Returns true if the dialog opens with the story. Whoever explores a run shares a moment, unless they have asked.
pub fn begins_with_story(page: Page) -> bool {
    let is_asked = page.state::<AsksForStory>().0.take();
    let is_usual = match page.layout.get_untracked() {
        Layout::Tools | Layout::Answer | Layout::Present => false,
        Layout::Whiteboard => page.story_route().view.at.is_none(),
        _ => true,
    };
    (is_asked || is_usual) && !stops(page).is_empty()
}

/// Returns the link to the story, or to the present moment.
pub fn link(page: Page, is_story: bool) -> String {
    let route = match (page.layout.get_untracked() == Layout::Whiteboard, is_story) {
        (true, false) => page.route_to_whiteboard(),
        (_, true) => Place::of_run(&page.labelled()).into(),
        (false, false) => return page.link(),
    };
    browser::published() + &route.to_string()
}

/// The choice between the story and the present moment, for a run with stops.
#[component]
pub fn SubjectChoice(is_story: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let count = stops(page).len();
    let button = move |value: bool, name: Text, detail: Text| {
        view! {
            <button aria-pressed=move || (is_story.get() == value).to_string() on:click=move |_| is_story.set(value)>
                <b>{t(name)}</b>
                <small>{t(detail)}</small>
            </button>
        }
    };
    let length =
        if count == 1 { text!("1 stop, from the start") } else { text!("{count} stops, from the start", count) };
    let story = button(true, text!("The story"), length);
    let moment = button(false, text!("This moment"), Text::verbatim(common::moment(page.now())));
    (count > 0).then(|| {
        view! {
            <div class="doors subjects" role="group" aria-label=t("What to share")>
                {story}
                {moment}
            </div>
        }
    })
}

/// The first picture and words that the recipient gets, with a way to try the link.
#[component]
pub fn LinkPreview(is_story: bool, link: String) -> impl IntoView {
    let page = use_page();
    let (shown, words) = if is_story { beginning(page) } else { page.read(|playback| present(page, playback)) };
    let title = untrack(|| page.title_or(common::NAME));
    view! {
        <div class="link-preview" role="group" aria-label=t("What the recipient gets")>
            <StillPicture picture=Box::new(move || shown.clone()) />
            <div>
                <b>{directed(authored(title))}</b>
                <p>{directed(t(words))}</p>
                <OuterLink href=link>{t("Open as the recipient")}</OuterLink>
            </div>
        </div>
    }
}

fn beginning(page: Page) -> (Picture, Text) {
    let story = page.labelled();
    let mut walk = Walk::new(&story);
    let words = if story.is_drawn() {
        walk.advance(MAX_MOVES, &mut Vec::new());
        walk.stops().first().map(StopText::caption).unwrap_or_default()
    } else {
        Text::sentences(story.scenario.about.iter().cloned().map(Text::from))
    };
    (draw(page, &walk.moment()), words)
}

fn present(page: Page, playback: &Playback) -> (Picture, Text) {
    // Only the sandbox shows the automatic caption.
    let words = if page.layout.get_untracked() == Layout::Tools { playback.caption().text } else { Text::default() };
    (draw(page, &playback.moment()), words)
}

fn draw(page: Page, moment: &Moment<'_>) -> Picture {
    let labels = page.labels();
    let mut view = View::new(440.0, 280.0, Arrangement::Rows);
    view.labels = &labels;
    view.translate = translated;
    view.has_key = false;
    // They could answer a question that is still open.
    view.has_facts = false;
    picture(moment, &view)
}

/// The warning that the story on the whiteboard has captions whose pictures have changed.
#[component]
pub fn CaptionWarning() -> impl IntoView {
    let page = use_page();
    let is_author = page.layout.get_untracked() == Layout::Whiteboard && !page.is_embed;
    let warning = page.state::<ByHand>().caption_warning.get().filter(|_| is_author);
    untrack(|| warning?(page)).map(|words| view! { <p class="warm">{t(words)}</p> })
}

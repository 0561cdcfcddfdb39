//! The subject of a link, which is a whole story or chapter or else the present moment, and its preview.

use leptos::prelude::*;
use raft_library::cover::Cover;
use raft_library::recognition::{Likeness, recognise};
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::storyboard::{StopText, Walk, stops_in};
use raft_sim_picture::{Arrangement, Moment, View, picture};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::linked_moment::LinkedMoment;
use crate::components::diagram_preview::DIAGRAM_PREVIEW;
use crate::dom::direction::directed;
use crate::dom::flow::When;
use crate::dom::widgets::OuterLink;
use crate::drawing::still::StillPicture;
use crate::drawing::translated;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::playback::{self, Playback, Reader};
use crate::state::sharing::link_base;
use crate::state::story::mode::ByHand;
use crate::text::common;
use crate::text::language::{authored, t};

const PREVIEW_WIDTH: f64 = 440.0;
const PREVIEW_HEIGHT: f64 = 280.0;

/// Returns the stops of the open run; none if its link cannot tell a story.
pub fn stops(page: Page) -> Vec<StopText> {
    let tells_story = playback::is_story(&page.scenario()) && !page.has_lesson() && !page.has_level();
    if tells_story { stops_in(&page.scenario()) } else { Vec::new() }
}

/// Returns the number of stops of the open story or lesson.
pub fn stop_count(page: Page) -> usize {
    page.lesson.get_untracked().map_or_else(|| stops(page).len(), |lesson| lesson.script.stops().len())
}

/// Returns true on the whiteboard and in the sandbox's story editor.
pub fn is_in_editor(page: Page) -> bool {
    untrack(|| page.layout.get() == Layout::Whiteboard || page.shows_story_editor()) && !page.is_embed
}

/// Returns true if the dialog opens with the story. Whoever only explores a run shares a moment.
pub fn begins_with_story(page: Page) -> bool {
    let prefers_story = match page.layout.get_untracked() {
        Layout::Tools => untrack(|| page.shows_story_editor() || page.saved_story().is_some()),
        Layout::Answer | Layout::Present => false,
        Layout::Whiteboard => page.story_route().view.at.is_none(),
        _ => true,
    };
    page.has_lesson() || (prefers_story && !stops(page).is_empty())
}

/// Returns the name of the open run in the library, if it is an unchanged story from there.
pub fn library_story(page: Page) -> Option<&'static str> {
    let run = page.shared_scenario();
    if page.has_lesson() || !run.goals.is_empty() {
        return None;
    }

    let story = recognise(&run)?;
    (story.likeness == Likeness::Identical && run.labels.is_empty()).then_some(story.name)
}

/// Returns "This moment".
pub fn present_moment(page: Page) -> LinkedMoment {
    let edits_story = is_in_editor(page);
    page.read(|playback| LinkedMoment::present(playback, edits_story))
}

/// Returns the route to a moment of the open run. A chapter opens at its beginning, or else at its present stop.
pub fn route(page: Page, moment: LinkedMoment) -> Route {
    if let Some(lesson) = page.lesson.get_untracked() {
        let mut route = match moment {
            LinkedMoment::Beginning => Route::from(lesson.source),
            LinkedMoment::Stop(number) => Route { stop: Some(number.to_string()), ..lesson.source.into() },
            _ => lesson.route(),
        };
        // Always name a stop. Without one, an embed opens the earlier course's lesson of this name, if there is one.
        route.stop.get_or_insert_with(|| "1".into());
        return route;
    }

    let trial = if let LinkedMoment::Auto(_) = moment { untrack(|| page.trial()) } else { None };
    Route { trial: trial.map(|trial| trial.name.into()), ..page.read(|playback| moment.route(playback)) }
}

/// Returns the link to a moment, with the diagram on the screen. An embed names that in its options instead.
pub fn link(page: Page, moment: LinkedMoment) -> String {
    link_base::get() + &Route { diagram: page.diagram_for_link(), ..route(page, moment) }.to_string()
}

/// Returns the sentence about what [`link`] opens.
pub fn description(page: Page, is_story: bool) -> Text {
    match (page.has_lesson(), is_story) {
        _ if page.scenario().has_sample_solution() => {
            text!("The links and files of this dialog contain the exercise without your sample solution.")
        }
        (true, true) => text!("This link opens the chapter at its beginning."),
        (true, false) => text!("This link opens the chapter at this stop."),
        _ if page.scenario().programs.are_needed() => text!(
            "This link contains the actions of the run, but no program or recording. The recipient can play them with the built-in Raft."
        ),
        (false, true) => text!(
            "This link opens the story at its beginning. The link contains the whole story: nothing is stored on a server."
        ),
        (false, false) => text!(
            "This link opens the same run at {now}, with the same events. The link contains the whole run: nothing is stored on a server.",
            now = common::moment(page.read(Playback::goal_or_now))
        ),
    }
}

/// The choice between the story and the present moment, for a run with stops.
#[component]
pub fn SubjectChoice(is_story: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let lesson = page.lesson.get_untracked();
    let count = stop_count(page);
    // The answer takes a replay of the story, which a memo makes only once it is asked.
    let is_lesson = lesson.is_some();
    let has_late_stop = Memo::new(move |_| !is_lesson && untrack(|| page.read(Playback::has_stop_beyond_viewer)));

    let button = move |selects_story: bool, name: Text, detail: Text| {
        view! {
            <button
                aria-pressed=move || (is_story.get() == selects_story).to_string()
                on:click=move |_| is_story.set(selects_story)
            >
                <b>{t(name)}</b>
                <small>{t(detail)}</small>
            </button>
        }
    };

    let length =
        if count == 1 { text!("1 stop, from the start") } else { text!("{count} stops, from the start", count) };
    let story = button(true, if lesson.is_some() { text!("The chapter") } else { text!("The story") }, length);

    let position = match lesson {
        Some(lesson) => text!("Stop {number}", number = count.min(lesson.stop_index + 1)),
        None => Text::verbatim(common::moment(page.read(Playback::goal_or_now))),
    };
    let moment = button(false, text!("This moment"), position);

    (count > 0).then(|| {
        view! {
            <div class="doors subjects" role="group" aria-label=t("What to share")>
                {story}
                {moment}
            </div>
            <When holds=move || is_story.get() && has_late_stop.get()>
                <p class="warm">{t(Text::sentences([common::LATE_STOP.into(), common::late_stop_advice()]))}</p>
            </When>
        }
    })
}

/// The first picture and words that the recipient gets, with a way to try the link.
#[component]
pub fn LinkPreview(is_story: bool, link: String) -> impl IntoView {
    let page = use_page();
    let opens_at_beginning = is_story || page.scenario().has_sample_solution();
    let (picture, words) = if opens_at_beginning { preview_of_story(page) } else { preview_of_moment(page) };
    let title = untrack(|| page.title_or(common::NAME));

    view! {
        <div class="link-preview" role="group" aria-label=t("What the recipient gets")>
            {picture}
            <div>
                <b>{directed(authored(title))}</b>
                <p>{directed(t(words))}</p>
                <OuterLink href=link>{t("Open as the recipient")}</OuterLink>
            </div>
        </div>
    }
}

fn preview_of_story(page: Page) -> (AnyView, Text) {
    let story = page.shared_scenario();
    let mut walk = Walk::new(&story);
    let words = if story.opens_at_first_stop() {
        for step in walk.by_ref() {
            if step.stop.is_some() {
                break;
            }
        }
        walk.stops().first().map(StopText::caption).unwrap_or_default()
    } else {
        Text::sentences(story.about.iter().cloned().map(Text::from))
    };

    let reader = Reader::with_cover(&story);
    let position = reader.cover().map_or(&walk, |cover| cover.walk);
    let moment = reader.cover().map_or_else(|| walk.moment(), Cover::moment);
    (draw_diagram(page, position).unwrap_or_else(|| draw(page, &moment, false)), words)
}

fn preview_of_moment(page: Page) -> (AnyView, Text) {
    let moment = present_moment(page);
    page.read(|playback| {
        let words = match moment {
            LinkedMoment::Stop(position) => stops_in(playback.scenario()).get(position - 1).map(StopText::caption),
            // Only the sandbox shows the automatic caption.
            _ => (page.layout.get_untracked() == Layout::Tools).then(|| playback.caption().text),
        };
        let diagram = playback.reader().and_then(|reader| draw_diagram(page, reader.walk()));
        let picture =
            diagram.unwrap_or_else(|| draw(page, &page.shown_moment(playback), page.is_calm_sandbox(playback)));
        (picture, words.unwrap_or_default())
    })
}

/// Draws the diagram that the viewer has in the place of the cluster, if it has one.
fn draw_diagram(page: Page, position: &Walk) -> Option<AnyView> {
    let kind = untrack(|| page.story_diagram())?;
    let position = position.clone();
    let diagram = DIAGRAM_PREVIEW.view(move |table| (table.draw)(kind, &position));
    Some(view! { <div class="diagram-preview">{diagram}</div> }.into_any())
}

fn draw(page: Page, moment: &Moment<'_>, is_sandbox: bool) -> AnyView {
    let labels = page.labels();
    let mut view = View::new(PREVIEW_WIDTH, PREVIEW_HEIGHT, Arrangement::Rows);
    view.labels = &labels;
    view.translate = translated;
    view.has_key = false;
    // The facts could answer a question that is still open.
    view.has_facts = false;
    view.is_sandbox = is_sandbox;
    view.is_calm = is_sandbox;

    let picture = picture(moment, &view);
    view! { <StillPicture picture=Box::new(move || picture.clone()) /> }.into_any()
}

/// The warning that the story in the editor has captions whose pictures have changed.
#[component]
pub fn CaptionWarning() -> impl IntoView {
    let page = use_page();
    let find_warning = page.state::<ByHand>().caption_warning.get()?;
    if !is_in_editor(page) {
        return None;
    }

    let warning = untrack(|| find_warning(page))?;
    Some(view! { <p class="warm">{t(warning)}</p> })
}

//! The library as a page: its sections, the search, and the content of one section.

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;
use raft_library::stories::{OPERATION, Related, Story, TOPICS, Topic};
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::left_place::{self, Exit, LeftPlace};
use super::search_view::SearchField;
use super::story_card_view::StoryCards;
use super::trial_card_view::TrialCards;
use super::{FIRST_STORIES, Section, search_text, text as texts};
use crate::components::done_sign::DoneSign;
use crate::components::place_link::PlaceLink;
use crate::components::reference_view::with_references;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::dom::widgets::OuterLink;
use crate::host::{self, scheduler};
use crate::library;
use crate::state::learning::course::Course;
use crate::state::learning::{answer_link, progress};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The id of the search field.
const SEARCH: &str = "library-words";

/// The library below its header.
#[component]
pub fn LibraryPage(
    /// The content of "Saved work".
    #[prop(into)]
    saved_work: ViewFn,
    /// The button that opens the check of a log.
    #[prop(into)]
    log_button: ViewFn,
    /// The cards of the courses.
    #[prop(into)]
    courses: ViewFn,
    /// The contents of the first course.
    #[prop(into)]
    contents: ViewFn,
) -> impl IntoView {
    let page = use_page();
    // This view still exists for a frame after the reader has left the library, and then keeps its last section.
    let open_section = Memo::new(move |last: Option<&Section>| {
        let named = page.activity().library().and_then(|library| Section::named(library.section));
        named.or(last.copied()).unwrap_or(Section::Start)
    });

    let content = move || {
        let section = open_section.get();

        let (title, about) = section.words();
        let action = match section {
            // The topic about real clusters offers to check the reader's log, in place of a chapter.
            Section::Topic(OPERATION) => Some(log_button.run()),
            Section::Topic(topic) => Some(view! { <LearnLink topic /> }.into_any()),
            Section::Start | Section::Course | Section::Trials | Section::Exercises | Section::SavedWork => None,
        };
        let body = match section {
            Section::Start => view! { <StartHere courses=courses.clone() /> }.into_any(),
            Section::Topic(topic) => view! { <TopicContent topic /> }.into_any(),
            Section::Course => contents.run(),
            Section::Trials => view! { <TrialCards /> }.into_any(),
            Section::Exercises => view! { <AllExercises /> }.into_any(),
            Section::SavedWork => saved_work.run(),
        };

        scroll_to_top();
        view! {
            <div class="library-head">
                <div>
                    <h2 id="library-section">{t(title)}</h2>
                    <p>{with_references(t(about))}</p>
                </div>
                {action}
            </div>
            {body}
        }
    };

    let section_link = move |section: Section| {
        let is_current = Signal::derive(move || open_section.get() == section);
        view! {
            <PlaceLink route=section.place().into() class="button" is_current>
                {t(section.words().0)}
            </PlaceLink>
        }
    };

    let left = left_place::take(page, open_section.get_untracked());
    let query = match &left {
        Some(LeftPlace { exit: Exit::Search(query), .. }) => query.clone(),
        _ => String::new(),
    };
    let remember_link = move |event: MouseEvent| {
        let link = browser::target(&event).and_then(|target| browser::closest(&target, "a"));
        if let Some(href) = link.and_then(|link| link.get_attribute("href")) {
            left_place::remember(page, browser::root().scroll_top(), Exit::Link(href));
        }
    };

    scheduler::soon(move || match left {
        Some(left) => return_to(&left),
        None => set_initial_focus(page),
    });
    on_cleanup(scroll_to_top);

    view! {
        <div class="library">
            <SearchField id=SEARCH resting=search_text::IN_LIBRARY query />
            <nav class="topics" aria-label=t("Topics")>
                {Section::all().map(section_link).collect_view()}
            </nav>
            <main aria-labelledby="library-section" on:click=remember_link>
                <Anew view=content />
            </main>
        </div>
    }
}

fn scroll_to_top() {
    browser::root().set_scroll_top(0);
}

/// Shows the part of the page that the reader has left, with the focus on the link or the search.
fn return_to(left: &LeftPlace) {
    match &left.exit {
        Exit::Search(_) => host::focus(SEARCH),
        Exit::Link(href) => {
            if let Some(link) = browser::find(&format!(".library main a[href=\"{href}\"]")) {
                browser::focus_on(&link);
            }
        }
    }
    browser::root().set_scroll_top(left.scroll_top);
}

/// Focuses the story or the chapter that the reader has left, or else the search.
fn set_initial_focus(page: Page) {
    let is_focus_taken = browser::find(".library :focus:not([data-holds-focus]), dialog[open]").is_some();
    if is_focus_taken {
        return;
    }

    let story = untrack(|| page.activity()).library().and_then(|library| library.last_story);
    let card = story.and_then(|name| browser::find(&format!("[data-story={name}] .card-title")));
    match card.or_else(|| browser::find(".library .first")) {
        Some(last_visited) => browser::focus_on(&last_visited),
        // On a phone, a focused field opens the keyboard.
        None if !browser::has_coarse_pointer() => host::focus(SEARCH),
        None => {}
    }
}

/// The first stories, the courses, and the entry points for players, instructors and operators.
#[component]
fn StartHere(courses: ViewFn) -> impl IntoView {
    let link = |(route, (name, about)): (Route, (&'static str, &'static str))| {
        view! {
            <PlaceLink route class="button">
                <b>{t(name)}</b>
                " "
                <small>{t(about)}</small>
            </PlaceLink>
        }
    };

    let entry_points = [
        (Section::Topic(OPERATION).place().into(), texts::PROBLEMS),
        (Overlay::Teach.into(), texts::FOR_CLASS),
        (Overlay::Map.into(), texts::PLAY),
        (Place::FreePlay.into(), texts::SANDBOX),
    ];

    view! {
        <StoryCards stories=FIRST_STORIES.into_iter().filter_map(Story::find).collect() />
        <div class="library-ways">{entry_points.map(link).collect_view()}</div>
        {courses.run()}
    }
}

/// The link to the chapter for a topic's first story.
#[component]
fn LearnLink(topic: Topic) -> impl IntoView {
    let course = Course::first();
    let number = course.number(topic.related(Related::Lesson).first()?)?;
    let chapter = course.chapter(number)?;
    let label = t(text!("Learn it: {title}", title = chapter.title.clone()));
    let route = Place::Lesson(chapter.scenario.clone()).into();

    Some(view! {
        <PlaceLink route class="button primary">
            {label}
        </PlaceLink>
    })
}

/// The stories of a topic, its questions, chapters and exercises, and then its bugs.
#[component]
fn TopicContent(topic: Topic) -> impl IntoView {
    let (bugs, stories): (Vec<_>, Vec<_>) = topic.stories().partition(|story| Bug::find(story.name).is_some());
    let questions = library::questions(topic);
    let questions = questions.iter().map(|answer| (answer.question.into(), answer_link::route(answer))).collect();

    let bugs = (!bugs.is_empty()).then(|| {
        view! {
            <div class="library-head">
                <div>
                    <h2>{t(texts::BUGS.0)}</h2>
                    <p>{t(texts::BUGS.1)}</p>
                </div>
            </div>
            <StoryCards stories=bugs />
        }
    });

    view! {
        <StoryCards stories />
        <div class="library-lists">
            <LinkList title="Frequent questions" links=questions>
                <AnswerPagesLink />
            </LinkList>
            <LinkList title="Chapters" links=routes(library::chapters(topic)) />
            <LinkList title="Practise" links=routes(library::practice(topic)) />
        </div>
        {bugs}
    }
}

/// The levels and exercises by topic.
#[component]
fn AllExercises() -> impl IntoView {
    let list = |topic: Topic| view! { <LinkList title=topic.title links=routes(library::practice(topic)) /> };
    view! { <div class="library-lists">{TOPICS.map(list).collect_view()}</div> }
}

fn routes(links: Vec<(Text, Place)>) -> Vec<(Text, Route)> {
    links.into_iter().map(|(label, place)| (label, place.into())).collect()
}

/// Links below a heading, unless there are none. Its children follow the links.
#[component]
fn LinkList(
    title: &'static str,
    links: Vec<(Text, Route)>,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let done = progress::done();

    let item = |(label, route): (Text, Route)| {
        let is_done = matches!(&route.place, Place::Demo(name) | Place::Lesson(name) if done.has(name));
        let sign = (is_done && route.answer.is_none()).then(|| view! { <DoneSign /> });
        view! {
            <li>
                <PlaceLink route class="related">
                    {t(label)}
                </PlaceLink>
                " "
                {sign}
            </li>
        }
    };

    (!links.is_empty()).then(|| {
        view! {
            <section aria-label=t(title)>
                <h3>{t(title)}</h3>
                <ul role="list">{links.into_iter().map(item).collect_view()}</ul>
                {children.map(|children| children())}
            </section>
        }
    })
}

/// The link to the pages of the answers, if they exist: a release has them, a development build does not.
#[component]
fn AnswerPagesLink() -> impl IntoView {
    let docs = browser::root().get_attribute("data-docs")?;
    let href = [docs.strip_suffix("docs/")?, "a/"].concat();
    Some(view! {
        <p>
            <OuterLink href>{t(texts::PAGES)}</OuterLink>
        </p>
    })
}

//! The text under the viewer's picture. It is the story's introduction, the caption of a stop (a captioned moment), or
//! the latest events while the run moves between two stops.
//!
//! `room_view.rs` reserves the height of these texts, so a new paragraph here needs a copy there.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::contents_view::read_story;
use super::room_view::TextRoom;
use super::text as texts;
use crate::components::reference_view::with_references;
use crate::components::sentence::Sentence;
use crate::components::stop_view::{LatestEvents, StopWords};
use crate::dom::direction::{directed, direction};
use crate::dom::flow::{Anew, When};
use crate::signal::WithSome as _;
use crate::state::page::{Page, use_page};
use crate::state::playback::Reader;
use crate::text::common;
use crate::text::language::{authored, t};

/// The text of the present position. `question` creates the card of a stop's question.
#[component]
pub fn StoryCaption(#[prop(into)] question: ViewFn) -> impl IntoView {
    let page = use_page();
    // `None` between two stops. Position 0 is the introduction, and a position after the last stop is the end.
    let shown = Memo::new(move |_| {
        page.bookmark.with_some(|bookmark| bookmark.has_arrived.then_some((bookmark.position, bookmark.stop)))
    });

    let news = move || page.bookmark.with_some(|bookmark| bookmark.news.clone());
    let content = move || {
        // Another story can open at the same position.
        page.visit.track();
        match shown.get() {
            None => view! { <LatestEvents captions=news /> }.into_any(),
            Some((0, _)) => view! { <Introduction /> }.into_any(),
            Some((position, stop)) => view! {
                <Outcome />
                <OpenGuess />
                <Caption stop is_past=position != stop />
                {question.run()}
                <Warnings />
            }
            .into_any(),
        }
    };

    view! {
        <section class="talk-text" tabindex="0" aria-label=t("What happens")>
            <div id="story-says" role="status" class:is-revisit=move || page.bookmark.with_some(|it| it.is_revisit)>
                <Anew view=content />
            </div>
            <TextRoom />
        </section>
    }
}

#[component]
fn Introduction() -> impl IntoView {
    let page = use_page();
    let about = move || {
        let mut paragraphs = page.about.get().into_iter().map(authored);
        let first = match paragraphs.next() {
            Some(words) => words,
            None if page.is_covered() => t("Press Start to follow this story from stop to stop."),
            None => t("Press Next to follow this story from stop to stop."),
        };
        let (question, rest) = texts::question_and_rest(&first);

        view! {
            <p>
                <bdi dir=direction(&first).unwrap_or("ltr")>
                    <b>{question.to_owned()}</b>
                    {with_references(rest.to_owned())}
                </bdi>
            </p>
            {paragraphs.map(|words| view! { <p>{with_references(words)}</p> }).collect_view()}
        }
    };

    view! {
        <div class="introduction">
            <p class="stop-heading">{move || directed(authored(page.title_or(common::UNTITLED_STORY)))}</p>
            {about}
        </div>
    }
}

/// The caption of a stop, counted from 1. The end of a story repeats the last caption, with `is_past` set.
#[component]
fn Caption(stop: usize, is_past: bool) -> impl IntoView {
    let page = use_page();
    let said = Memo::new(move |_| {
        page.version.track();
        let caption = read_story(page, |reader| {
            let index = stop.checked_sub(1)?;
            Some(texts::caption(reader.walk().stops().get(index)?, is_past))
        });
        t(caption.unwrap_or_default())
    });
    let epilogue = if is_past { read_story(page, texts::epilogue).map(t) } else { None };

    view! {
        <div class="story-caption" hidden=move || said.with(String::is_empty)>
            <StopWords said />
        </div>
        {epilogue.map(|words| view! { <p class="story-epilogue">{words}</p> })}
    }
}

/// The result of an earlier question, which the run has decided on the way here.
#[component]
fn Outcome() -> impl IntoView {
    let asked = read_story(use_page(), Reader::outcome)?;
    let reason = asked.reason().unwrap_or_default();

    Some(view! {
        <p class="story-outcome">
            {directed(authored(&asked.quiz.question))} " " <b>{t(asked.verdict().unwrap_or_default())}</b> " "
            <Sentence text=move || reason.clone() />
        </p>
    })
}

/// The user's answer while its result is still ahead, so that the click does not seem to be lost.
#[component]
fn OpenGuess() -> impl IntoView {
    let answer = authored(read_story(use_page(), Reader::open_guess)?);
    Some(view! { <p class="story-outcome">{t(texts::open_guess(answer))}</p> })
}

/// A violation, and the reason for an early end.
#[component]
fn Warnings() -> impl IntoView {
    let page = use_page();
    let picture_shows_violation = |page| read_story(page, |reader| reader.walk().moment().shows_violation());

    view! {
        {warning(page, violation, picture_shows_violation)}
        {warning(page, early_end, |_| false)}
    }
}

/// Shows the text that `find` returns, if any. While the picture says the same, only screen readers get it.
fn warning(page: Page, find: fn(Page) -> Option<Text>, is_in_picture: fn(Page) -> bool) -> impl IntoView {
    let text = Memo::new(move |_| {
        page.bookmark.track();
        page.halt.track();
        find(page)
    });
    // Reading the memo repeats the check whenever the text changes.
    let is_unseen = move || text.with(|_| is_in_picture(page));

    view! {
        <When holds=move || text.with(Option::is_some)>
            <p class="story-warning" class:unseen=is_unseen>
                "✕ "
                {move || t(text.get().unwrap_or_default())}
            </p>
        </When>
    }
}

fn violation(page: Page) -> Option<Text> {
    // The violation could give the answer away.
    if read_story(page, Reader::has_open_question) {
        return None;
    }
    read_story(page, |reader| texts::violation(reader.walk()))
}

fn early_end(page: Page) -> Option<Text> {
    if read_story(page, Reader::is_at_end) { read_story(page, texts::early_end) } else { None }
}

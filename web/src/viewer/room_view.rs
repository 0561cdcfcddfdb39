//! The room for the texts of a story. Invisible copies of them lie on top of each other, so the browser gives the text
//! one height at any width, and no stop moves the picture.

use leptos::prelude::*;
use raft_core::compact;
use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_picture::mentions::{Mention, mentions};
use raft_sim_scenario::text::Text;

use super::contents_view::{broken_rule, read};
use super::text as texts;
use crate::dom::flow::Anew;
use crate::dom::signal::WithSome as _;
use crate::state::app_state::{Page, use_page};
use crate::state::playback::Reader;
use crate::state::quiz::Asked;
use crate::state::quiz_text;
use crate::text::common;
use crate::text::language::{authored, t};

/// The number of the longest texts that get a copy.
const MAX_COPIES: usize = 24;

/// A paragraph: its class, its bold words, and the plain words or the buttons after them.
#[derive(Clone)]
struct Paragraph(&'static str, String, Vec<String>);

/// The copies. Their words are attributes, which no search of the page finds.
#[component]
pub fn TextRoom() -> impl IntoView {
    let page = use_page();
    let is_outlined = Memo::new(move |_| page.bookmark.with_some(|it| it.is_outlined));
    let paragraph = |Paragraph(class, bold, rest)| {
        view! {
            <p class=class>
                <b data-words=bold />
                <span>{rest.into_iter().map(|words| view! { <i data-words=words /> }).collect_view()}</span>
            </p>
        }
    };
    let copy = move |text: Vec<Paragraph>| {
        view! {
            <div class="text-room" aria-hidden="true">
                {text.into_iter().map(paragraph).collect_view()}
            </div>
        }
    };
    let copies = move || {
        page.version.track();
        page.visit.track();
        is_outlined.track();
        let mut texts = read(page, |reader| texts(reader, !page.is_embed));
        let end = texts.pop();
        compact::sort_by_key(&mut texts, |text| text.iter().map(|it| it.1.len() + it.2.concat().len()).sum::<usize>());
        texts.into_iter().rev().take(MAX_COPIES).chain(end).map(copy).collect_view()
    };
    view! {
        <Anew view=move || copy(introduction(page)) />
        <Anew view=copies />
    }
}

fn introduction(page: Page) -> Vec<Paragraph> {
    let mut text = vec![Paragraph("room-title", authored(page.title_or(common::UNTITLED_STORY)), Vec::new())];
    text.extend(page.about.get().into_iter().map(|about| plain("room-about", authored(about))));
    text.extend(Some(t(broken_rule(page))).filter(|it| !it.is_empty()).map(|rule| plain("room-note room-rule", rule)));
    text
}

/// Returns the text of each position after the beginning. A question has a second one, with its verdict.
fn texts(reader: &Reader, has_offers: bool) -> Vec<Vec<Paragraph>> {
    let stops = reader.walk().stops();
    let reached = reader.ending().map_or(stops.len(), |(_, reached)| reached);
    let warning = |words| plain("room-note", ["✕ ", &t(words)].concat());
    let mut texts = Vec::new();
    let mut has_guess = false;
    for (position, walk) in reader.positions().enumerate().skip(1) {
        let is_past = position > reached;
        let stop = position.min(reached).checked_sub(1).map(|index| &stops[index]);
        let mut text = Vec::new();
        if let Some(asked) = reader.outcome_at(position) {
            let mut outcome = verdict("room-note", &asked);
            outcome.2.push(authored(&asked.quiz.question));
            text.push(outcome);
            has_guess = false;
        }
        text.extend(has_guess.then(|| plain("room-note", t(texts::open_guess(t(quiz_text::YES))))));
        let caption = padded(stop.map(|stop| texts::caption(stop, is_past)).unwrap_or_default());
        let violation = texts::violation(walk).map(warning);
        if let Some(quiz) = stop.and_then(|stop| stop.question.as_ref()).filter(|_| !is_past) {
            let mut asked = reader.asked(quiz);
            let question = padded(quiz.question.clone().into());
            let mut buttons: Vec<String> = asked.answers().into_iter().map(authored).collect();
            buttons.extend(asked.wants_all().then(|| t(quiz_text::GIVE)));
            text.extend([caption, t(asked.instruction())].into_iter().filter(|it| !it.is_empty()).map(|it| plain("", it)));
            text.push(Paragraph("room-question", question.clone(), buttons));
            text.extend(asked.written().map(|_| plain("room-field", String::new())));
            has_guess = stop.is_some_and(|stop| stop.condition().is_some());
            asked.given = true;
            let mut verdict = verdict("", &asked);
            if has_offers && quiz.answers.listed().iter().any(|answer| answer.so.is_some()) {
                verdict.0 = "room-offer";
            }
            texts.push(
                [Paragraph("room-caption", question, Vec::new()), verdict]
                    .into_iter()
                    .chain(violation.clone())
                    .collect(),
            );
        } else {
            let (heading, rest) = heading_and_rest(&caption);
            text.push(Paragraph("room-caption", heading.into(), vec![rest.into()]));
            text.extend(is_past.then(|| texts::epilogue(reader)).flatten().map(|it| plain("room-note", t(it))));
        }
        text.extend(violation);
        texts.push(text);
    }
    if let Some(end) = texts.last_mut() {
        end.extend(texts::early_end(reader).map(warning));
        end.push(plain("room-ways", String::new()));
    }
    texts
}

fn plain(class: &'static str, words: String) -> Paragraph {
    Paragraph(class, String::new(), vec![words])
}

/// Returns the verdict on a wrong answer, which is the longest.
fn verdict(class: &'static str, asked: &Asked) -> Paragraph {
    let verdict = Text::sentences([quiz_text::WRONG.into(), asked.verdict().unwrap_or_default()]);
    Paragraph(class, t(verdict), vec![padded(asked.reason().unwrap_or_default())])
}

/// Translates a sentence, and widens each name in it by the outline and the crown that it can get.
fn padded(sentence: Text) -> String {
    let mut words = t(sentence);
    for (name, mention) in mentions(&words).into_iter().rev() {
        let outline = match mention {
            Mention::Role(_) | Mention::Clients => continue,
            Mention::Server(_) => "000",
            _ => "00",
        };
        let unbroken = words[name.clone()].replace([' ', '-'], "\u{a0}") + outline;
        words.replace_range(name, &unbroken);
    }
    words
}

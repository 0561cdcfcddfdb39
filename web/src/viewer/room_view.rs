//! Reserves space for the tallest text of a story, so that the picture does not move from one caption to the next.
//!
//! Invisible copies of the texts lie on top of each other, and the browser finds their height at any width. The copies
//! must mirror what `caption_view.rs` shows at each position: the introduction, each stop, and the end.

use leptos::prelude::*;
use raft_core::compact;
use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_explain::storyboard::{StopText, Walk};
use raft_sim_picture::mentions::{Mention, mentions};
use raft_sim_scenario::text::Text;

use super::contents_view::read_story;
use super::text as texts;
use crate::components::stop_view::other_messages_label;
use crate::dom::flow::Anew;
use crate::signal::WithSome as _;
use crate::state::learning::quiz::Asked;
use crate::state::learning::quiz_text;
use crate::state::page::{Page, use_page};
use crate::state::playback::Reader;
use crate::text::common;
use crate::text::language::{authored, t};

/// The number of the longest texts that get a copy.
const MAX_COPIES: usize = 24;

/// A paragraph of an invisible copy.
#[derive(Clone)]
struct Paragraph {
    /// The CSS class that gives it the size of the visible paragraph.
    class: &'static str,
    bold: String,
    /// The plain sentences or the labels of buttons after the bold words.
    rest: Vec<String>,
}

impl Paragraph {
    fn plain(class: &'static str, words: String) -> Paragraph {
        Paragraph { class, bold: String::new(), rest: vec![words] }
    }

    fn heading(class: &'static str, bold: String) -> Paragraph {
        Paragraph { class, bold, rest: Vec::new() }
    }

    fn note(words: String) -> Paragraph {
        Paragraph::plain("room-note", words)
    }

    fn warning(words: Text) -> Paragraph {
        Paragraph::note(["✕ ", &t(words)].concat())
    }

    fn caption(words: &str) -> Paragraph {
        let (heading, rest) = heading_and_rest(words);
        Paragraph { class: "room-caption", bold: heading.into(), rest: vec![rest.into()] }
    }

    /// Returns the result of an earlier question, together with that question.
    fn outcome(asked: &Asked) -> Paragraph {
        let mut outcome = Paragraph::verdict("room-note", asked);
        outcome.rest.push(authored(&asked.quiz.question));
        outcome
    }

    /// Returns the verdict on a wrong answer, which is the longest.
    fn verdict(class: &'static str, asked: &Asked) -> Paragraph {
        let verdict = Text::sentences([quiz_text::WRONG.into(), asked.verdict().unwrap_or_default()]);
        Paragraph { class, bold: t(verdict), rest: vec![padded(asked.reason().unwrap_or_default())] }
    }

    fn byte_count(&self) -> usize {
        self.bold.len() + self.rest.concat().len()
    }
}

/// The copies. Their words are attributes, which no search of the page finds.
#[component]
pub fn TextRoom() -> impl IntoView {
    let page = use_page();
    // The positions of a long story are computed over several frames. This turns true when all are known.
    let is_outlined = Memo::new(move |_| page.bookmark.with_some(|bookmark| bookmark.is_outlined));

    let paragraph = |Paragraph { class, bold, rest }| {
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

        let mut texts = read_story(page, |reader| position_texts(reader, !page.is_embed));
        // The end always gets a copy, because its buttons take space that its length does not show.
        let end = texts.pop();
        compact::sort_by_key(&mut texts, |text| text.iter().map(Paragraph::byte_count).sum::<usize>());
        texts.into_iter().rev().take(MAX_COPIES).chain(end).map(copy).collect_view()
    };

    view! {
        <Anew view=move || copy(introduction(page)) />
        <Anew view=copies />
    }
}

fn introduction(page: Page) -> Vec<Paragraph> {
    let mut text = vec![Paragraph::heading("room-title", authored(page.title_or(common::UNTITLED_STORY)))];
    let mut paragraphs = page.about.get().into_iter().map(authored);
    if let Some(first) = paragraphs.next() {
        let (question, rest) = texts::question_and_rest(&first);
        text.push(Paragraph { class: "room-about", bold: question.into(), rest: vec![rest.into()] });
    }
    text.extend(paragraphs.map(|words| Paragraph::plain("room-about", words)));
    text
}

/// Returns the text of each position after the introduction. A question has a second one, with its verdict.
///
/// With `has_offers`, a verdict can have a button that tries the user's answer out.
fn position_texts(reader: &Reader, has_offers: bool) -> Vec<Vec<Paragraph>> {
    let stops = reader.walk().stops();
    let reached_stops = reader.ending().map_or(stops.len(), |(_, reached)| reached);

    let mut all = Vec::new();
    // True between a question about the future and the position at which the run decides it.
    let mut has_open_guess = false;
    for (position, walk) in reader.positions().enumerate().skip(1) {
        // The end comes after the last stop, and repeats its caption.
        let is_past = position > reached_stops;
        let stop = position.min(reached_stops).checked_sub(1).map(|index| &stops[index]);
        let caption = caption_with_button(stop, walk, is_past);
        let violation = violation_warning(walk);

        let mut text = Vec::new();
        if let Some(asked) = reader.outcome_at(position) {
            text.push(Paragraph::outcome(&asked));
            has_open_guess = false;
        } else if has_open_guess {
            text.push(Paragraph::note(t(texts::open_guess(t(quiz_text::YES)))));
        }

        if !is_past
            && let Some(stop) = stop
            && let Some(quiz) = &stop.question
        {
            let asked = reader.asked(quiz);
            let question = padded(quiz.question.clone().into());
            text.extend(open_question(caption, question.clone(), &asked));
            has_open_guess = stop.condition().is_some();

            // The answered form is a copy of its own. It goes in first, because the last copy must be that of the end.
            let mut answered = answered_question(question, asked, has_offers);
            answered.extend(violation.clone());
            all.push(answered);
        } else {
            text.push(Paragraph::caption(&caption));
            if is_past && let Some(epilogue) = texts::epilogue(reader) {
                text.push(Paragraph::note(t(epilogue)));
            }
        }

        text.extend(violation);
        all.push(text);
    }

    if let Some(end) = all.last_mut() {
        end.extend(texts::early_end(reader).map(Paragraph::warning));
        // The buttons of `EndChoices`.
        end.push(Paragraph::plain("room-ways", String::new()));
    }
    all
}

/// Returns the caption of a stop, followed by the label of the button that shows the other messages.
fn caption_with_button(stop: Option<&StopText>, walk: &Walk, is_past: bool) -> String {
    let mut caption = padded(stop.map(|stop| texts::caption(stop, is_past)).unwrap_or_default());

    let other_messages = if is_past { walk.world().network().held.len() } else { walk.moment().other_messages };
    if other_messages > 0 && !caption.is_empty() {
        // The button wraps as a whole, so its spaces must not break.
        caption.extend([" ", &t(other_messages_label(other_messages, false)).replace(' ', "\u{a0}")]);
    }
    caption
}

/// Returns the warning about a violation, unless the picture shows it.
fn violation_warning(walk: &Walk) -> Option<Paragraph> {
    let violation = texts::violation(walk)?;
    (!walk.moment().shows_violation()).then(|| Paragraph::warning(violation))
}

/// Returns a question with its caption, and the buttons or the field for the answer.
fn open_question(caption: String, question: String, asked: &Asked) -> Vec<Paragraph> {
    let mut text = Vec::new();
    for words in [caption, t(asked.instruction())] {
        if !words.is_empty() {
            text.push(Paragraph::plain("", words));
        }
    }

    let mut buttons: Vec<String> = asked.labels().into_iter().map(t).collect();
    if asked.wants_all() {
        buttons.push(t(quiz_text::GIVE));
    }
    text.push(Paragraph { class: "room-question", bold: question, rest: buttons });

    if asked.written().is_some() {
        text.push(Paragraph::plain("room-field", String::new()));
    }
    text
}

fn answered_question(question: String, mut asked: Asked, has_offers: bool) -> Vec<Paragraph> {
    let has_offer = has_offers && asked.quiz.answers.listed().iter().any(|answer| answer.so.is_some());
    let verdict_class = if has_offer { "room-offer" } else { "" };

    asked.given = true;
    vec![Paragraph::heading("room-caption", question), Paragraph::verdict(verdict_class, &asked)]
}

/// Translates a sentence, and pads the names in it. A visible name is wider than its letters: it has an outline, and a
/// server can have the leader's crown.
fn padded(sentence: Text) -> String {
    let mut words = t(sentence);
    // Backwards, so that a replacement does not shift the ranges that are still to come.
    for (name, mention) in mentions(&words).into_iter().rev() {
        // Only the width of these digits matters.
        let padding = match mention {
            Mention::Role(_) | Mention::Clients => continue,
            Mention::Server(_) => "000",
            _ => "00",
        };
        let unbroken = words[name.clone()].replace([' ', '-'], "\u{a0}") + padding;
        words.replace_range(name, &unbroken);
    }
    words
}

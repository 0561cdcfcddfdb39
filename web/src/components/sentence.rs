//! Sentences that are linked to the picture, in two ways:
//!
//! - A *mention* of a server, client, entry or message is styled like that thing in the picture. [`Words`] splits the
//!   sentence into *pieces* for this, and for the terms of the glossary.
//! - One sentence can *lead* the picture, which then dims all that the sentence does not mention. The candidates
//!   register in `Page::sentences`, where a later position has priority.
//!
//! `said` is always a text that is already translated.

use std::sync::atomic::{AtomicU32, Ordering};

use leptos::prelude::*;
use raft_core::Term;
use raft_sim_picture::marks::hue;
use raft_sim_picture::mentions::{Look, Mention, mentions, stressed};
use raft_sim_picture::moment::ShownParts;

use super::reference_view::with_references;
use crate::dom::direction::direction;
use crate::dom::flow::Anew;
use crate::drawing::emphasis::Fact;
use crate::signal::react;
use crate::state::page::{Page, use_page};
use crate::text::common;
use crate::text::glossary::TermMark;
use crate::text::language::{Say, t};

/// A sentence with styled mentions that does not lead the picture.
#[component]
pub fn Sentence<T: Say>(
    text: impl Fn() -> T + Send + Sync + 'static,
    #[prop(optional)] is_in_button: bool,
) -> impl IntoView {
    let said = Memo::new(move |_| t(text()));
    view! { <Words said is_in_button /> }
}

/// A sentence that also leads the picture: the things that it names keep their colour, and the rest turns pale.
///
/// Among several such sentences, the latest one to start leading wins, unless it mentions nothing. A role alone, such
/// as "leader", does not count as a mention for this.
#[component]
pub fn PointingSentence<T: Say>(
    text: impl Fn() -> T + Send + Sync + 'static,
    /// The condition under which it leads; without one, it always does.
    #[prop(optional)]
    leads: Option<Memo<bool>>,
    /// True for the lowest priority: it leads only while no other sentence does.
    #[prop(optional)]
    is_modest: bool,
    #[prop(optional)] is_in_button: bool,
) -> impl IntoView {
    let said = Memo::new(move |_| t(text()));
    register_while(use_page(), leads, said, if is_modest { Priority::Lowest } else { Priority::Highest });

    view! { <Words said is_in_button /> }
}

/// The priority of a sentence that begins to lead, among those that are registered already.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Priority {
    Highest,
    Lowest,
}

/// Lets a text lead the picture while a condition holds.
pub fn lead_while(page: Page, leads: Memo<bool>, said: Memo<String>) {
    register_while(page, Some(leads), said, Priority::Highest);
}

fn register_while(page: Page, leads: Option<Memo<bool>>, said: Memo<String>, priority: Priority) {
    react(move || {
        if leads.is_none_or(|leads| leads.get()) {
            register(page, said, priority);
        }
    });
}

/// Keeps the mentions of a sentence in `Page::sentences` while the current owner exists.
fn register(page: Page, said: Memo<String>, priority: Priority) {
    static NEXT_ID: AtomicU32 = AtomicU32::new(0);
    let id = NEXT_ID.fetch_add(1, Ordering::Relaxed);

    react(move || {
        let mentions = said.with(|said| stressed(said));
        page.sentences.update(|sentences| {
            if let Some((_, registered)) = sentences.iter_mut().find(|(other, _)| *other == id) {
                *registered = mentions;
            } else {
                let index = if priority == Priority::Highest { sentences.len() } else { 0 };
                sentences.insert(index, (id, mentions));
            }
        });
    });

    on_cleanup(move || page.sentences.update(|sentences| sentences.retain(|(other, _)| *other != id)));
}

/// A piece of a sentence: plain words, or a mention.
#[derive(Clone, PartialEq, Default)]
struct Piece {
    words: String,
    /// The classes of a mention; `None` for plain words.
    class: Option<String>,
    /// The fact that pointing at it emphasizes.
    fact: Option<Fact>,
    /// True for a name or a value, which must match the picture even if the browser translates the page.
    is_verbatim: bool,
    /// The term of the glossary that it opens.
    term: Option<usize>,
}

/// A translated sentence with styled mentions, and with links to the sections that it cites.
#[component]
pub fn Words(
    said: Memo<String>,
    #[prop(optional)] terms: Option<Memo<Vec<TermMark>>>,
    /// True inside a button, which must not contain a link.
    #[prop(optional)]
    is_in_button: bool,
) -> impl IntoView {
    let page = use_page();
    let pieces = Memo::new(move |_| {
        let mut pieces = said.with(|said| split_at_mentions(page, said));
        for mark in terms.map(|terms| terms.get()).unwrap_or_default() {
            mark_term(&mut pieces, &mark);
        }
        pieces
    });

    let piece = move |Piece { words, class, fact, is_verbatim, term }| {
        let has_links = words.contains('§') && !is_in_button;
        let words = if has_links { with_references(words) } else { words.into_any() };
        view! {
            <span
                class=class.unwrap_or_default()
                data-fact=fact.map(|fact| fact.to_string())
                translate=is_verbatim.then_some("no")
                data-term=term.map(|term| term.to_string())
                role=term.map(|_| "button")
                aria-haspopup=term.map(|_| "dialog")
                tabindex=term.map(|_| "0")
            >
                {words}
            </span>
        }
    };

    // A browser's translation can move words between the pieces, so another sentence reuses none of them.
    let content = move || {
        said.with(|_| ());
        move || pieces.get().into_iter().map(piece).collect_view()
    };

    view! {
        <span class="sentence" dir=move || said.with(|said| direction(said))>
            <Anew view=content />
        </span>
    }
}

/// Splits a sentence at its mentions of things that the present moment has.
fn split_at_mentions(page: Page, said: &str) -> Vec<Piece> {
    let plain = |words: &str| Piece { words: words.into(), ..Piece::default() };

    // A sentence without mentions does not subscribe to the run.
    let mentions = mentions(said);
    if mentions.is_empty() {
        return vec![plain(said)];
    }

    let mut pieces = Vec::new();
    let mut plain_start = 0;
    page.cluster.track();
    page.watch(|playback| {
        let moment = playback.moment();
        for (range, mention) in mentions {
            let Some(look) = mention.certain_look(&moment) else { continue };
            let Some((mut class, fact)) = appearance(look, moment.parts) else { continue };
            if let Mention::Server(id) = mention
                && moment.server(id).is_some_and(|server| moment.is_outdated_leader(server))
            {
                class.push_str(" is-outdated");
            }
            let is_verbatim = matches!(mention, Mention::Server(_) | Mention::Client(_) | Mention::Value(_));

            pieces.push(plain(&said[plain_start..range.start]));
            plain_start = range.end;
            pieces.push(Piece { words: said[range].into(), class: Some(class), fact, is_verbatim, term: None });
        }
    });

    pieces.push(plain(&said[plain_start..]));
    pieces
}

/// Gives a term of the glossary a piece of its own. A mention stays whole, and opens the term that begins in it.
fn mark_term(pieces: &mut Vec<Piece>, mark: &TermMark) {
    // Find the piece in which the term starts, and its offset there.
    let mut start = mark.range.start;
    let mut index = 0;
    while pieces.get(index).is_some_and(|piece| piece.words.len() <= start) {
        start -= pieces[index].words.len();
        index += 1;
    }

    let Some(piece) = pieces.get_mut(index) else { return };
    if piece.class.is_some() {
        piece.term.get_or_insert(mark.term);
        return;
    }

    // The piece keeps the words before the term.
    let mut words = piece.words.split_off(start);
    let after = words.split_off(mark.range.len().min(words.len()));
    pieces.insert(index + 1, Piece { words, term: Some(mark.term), ..Piece::default() });
    pieces.insert(index + 2, Piece { words: after, ..Piece::default() });
}

/// Returns the classes that style a mention.
pub fn chip_class(look: Look) -> Option<String> {
    appearance(look, ShownParts::default()).map(|(class, _)| class)
}

/// Returns the classes of a word, and the fact that pointing at it emphasizes.
fn appearance(look: Look, parts: ShownParts) -> Option<(String, Option<Fact>)> {
    let classes = |kind: &str, state: &str, term: Term| format!("word word-{kind} is-{state} hue{}", hue(term));

    Some(match look {
        Look::Server(id, term, role, condition) => {
            (classes("server", common::role_class(role, condition), term), Some(Fact::Server(id)))
        }
        Look::Client(id) => (classes("client", "", Term(0)), Some(Fact::Client(id))),
        Look::Entry(position, is_known) => {
            let state = if is_known { "known" } else { "" };
            (classes("entry", state, parts.term_of_entry(position.term)), Some(Fact::Entry(position)))
        }
        Look::Message(Some((id, term))) => (classes("message", "", term), Some(Fact::Message(id))),
        Look::Message(None) => (classes("message", "", Term(0)), None),
    })
}

//! Sentences that point: their words look like the things in the picture, and the picture lights what they name.

use std::sync::atomic::{AtomicU32, Ordering};

use leptos::prelude::*;
use raft_core::Term;
use raft_sim_picture::marks::hue_of_eight;
use raft_sim_picture::mentions::{Look, Mention, mentions, stressed};
use raft_sim_picture::moment::ShownParts;

use crate::dom::direction::direction;
use crate::dom::flow::Anew;
use crate::dom::signal::react;
use crate::drawing::emphasis::Fact;
use crate::state::app_state::{Page, use_page};
use crate::text::common;
use crate::text::glossary::TermMark;
use crate::text::language::{Say, t};

/// A sentence whose words look like their things, and which leaves the picture as it is.
#[component]
pub fn Sentence<T: Say>(text: impl Fn() -> T + Send + Sync + 'static) -> impl IntoView {
    let said = Memo::new(move |_| t(text()));
    view! { <Words said /> }
}

/// A sentence that also leads the picture: the things that it names keep their colour, and the rest turns pale.
///
/// Of several such sentences, the one that began to lead last and names something leads. Roles alone, such as
/// "leader", name too little.
#[component]
pub fn PointingSentence<T: Say>(
    text: impl Fn() -> T + Send + Sync + 'static,
    /// The condition under which it leads; without one, it always does.
    #[prop(optional)]
    leads: Option<Memo<bool>>,
    /// True if it leads only while no other sentence does.
    #[prop(optional)]
    is_modest: bool,
) -> impl IntoView {
    let said = Memo::new(move |_| t(text()));
    lead_as(use_page(), leads, said, if is_modest { Rank::Last } else { Rank::First });
    view! { <Words said /> }
}

/// The place of a sentence that begins to lead, among those that lead already.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rank {
    First,
    Last,
}

/// Lets a text lead the picture while a condition holds.
pub fn lead_while(page: Page, leads: Memo<bool>, said: Memo<String>) {
    lead_as(page, Some(leads), said, Rank::First);
}

fn lead_as(page: Page, leads: Option<Memo<bool>>, said: Memo<String>, rank: Rank) {
    react(move || {
        if leads.is_none_or(|leads| leads.get()) {
            lead(page, said, rank);
        }
    });
}

/// Keeps the things of a sentence in the page's list while the current owner exists.
fn lead(page: Page, said: Memo<String>, rank: Rank) {
    static NUMBER: AtomicU32 = AtomicU32::new(0);
    let number = NUMBER.fetch_add(1, Ordering::Relaxed);
    react(move || {
        let named = said.with(|said| stressed(said));
        page.sentences.update(|all| match all.iter_mut().find(|(other, _)| *other == number) {
            Some((_, known)) => *known = named,
            None => all.insert(if rank == Rank::First { all.len() } else { 0 }, (number, named)),
        });
    });
    on_cleanup(move || page.sentences.update(|all| all.retain(|(other, _)| *other != number)));
}

/// A piece of a sentence: plain words, or the name of a thing.
#[derive(Clone, PartialEq, Default)]
struct Piece {
    words: String,
    class: Option<String>,
    fact: Option<Fact>,
    /// True for a name or a value, which must match the picture even if the browser translates the page.
    is_verbatim: bool,
    /// The term of the glossary that it opens.
    term: Option<usize>,
}

/// A translated sentence whose words look like their things.
#[component]
pub fn Words(said: Memo<String>, #[prop(optional)] terms: Option<Memo<Vec<TermMark>>>) -> impl IntoView {
    let page = use_page();
    let pieces = Memo::new(move |_| {
        let mut pieces = said.with(|said| pieces(page, said));
        for mark in terms.map(|terms| terms.get()).unwrap_or_default() {
            mark_term(&mut pieces, &mark);
        }
        pieces
    });
    let piece = |Piece { words, class, fact, is_verbatim, term }| {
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

/// Splits a sentence at the names of things that the present moment has.
fn pieces(page: Page, said: &str) -> Vec<Piece> {
    let plain = |words: &str| Piece { words: words.into(), ..Piece::default() };
    let (named, mut pieces, mut end) = (mentions(said), Vec::new(), 0);
    if !named.is_empty() {
        page.cluster.track();
        page.watch(|playback| {
            let moment = playback.moment();
            for (words, mention) in named {
                let Some((class, fact)) = mention.certain_look(&moment).and_then(|look| appearance(look, moment.parts))
                else {
                    continue;
                };
                pieces.push(plain(&said[end..words.start]));
                end = words.end;
                let is_verbatim = matches!(mention, Mention::Server(_) | Mention::Client(_) | Mention::Value(_));
                pieces.push(Piece { words: said[words].into(), class: Some(class), fact, is_verbatim, term: None });
            }
        });
    }
    pieces.push(plain(&said[end..]));
    pieces
}

/// Gives a term a piece of its own. The name of a thing stays whole, and opens the term that begins in it.
fn mark_term(pieces: &mut Vec<Piece>, mark: &TermMark) {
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
    let mut words = piece.words.split_off(start);
    let after = words.split_off(mark.range.len().min(words.len()));
    pieces.insert(index + 1, Piece { words, term: Some(mark.term), ..Piece::default() });
    pieces.insert(index + 2, Piece { words: after, ..Piece::default() });
}

/// Returns the classes with which a word looks like its thing.
pub fn chip_class(look: Look) -> Option<String> {
    appearance(look, ShownParts::default()).map(|(class, _)| class)
}

/// Returns the classes of a word, and the fact that pointing at it emphasizes.
fn appearance(look: Look, parts: ShownParts) -> Option<(String, Option<Fact>)> {
    let (kind, state, term, fact) = match look {
        Look::Server(id, term, role, condition) => {
            ("server", common::role_class(role, condition), term, Some(Fact::Server(id)))
        }
        Look::Client(id) => ("client", "", Term(0), Some(Fact::Client(id))),
        Look::Entry(at, is_known) => {
            ("entry", if is_known { "known" } else { "" }, parts.term_of_entry(at.term), Some(Fact::Entry(at)))
        }
        Look::Message(latest) => {
            ("message", "", latest.map_or(Term(0), |(_, term)| term), latest.map(|(id, _)| Fact::Message(id)))
        }
        _ => return None,
    };
    Some((format!("word word-{kind} is-{state} hue{}", hue_of_eight(term)), fact))
}

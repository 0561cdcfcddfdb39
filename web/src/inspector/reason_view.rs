//! The reason at the top of a card, and the signal that keeps it true while the run plays.

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;
use raft_core::Position;
use raft_sim_explain::inspect::{Explanation, Subject};
use raft_sim_picture::mentions::Look;
use raft_sim_scenario::text::Text;

use super::{content, names};
use crate::components::message_card::AfterAnswerNote;
use crate::components::reference_view::section_tag;
use crate::components::sentence::chip_class;
use crate::dom::direction::direction;
use crate::dom::events::on_enter;
use crate::dom::flow::Anew;
use crate::drawing::ServerState;
use crate::host::scheduler;
use crate::signal::{SetIfNew as _, react};
use crate::state::page::use_page;
use crate::state::selection::Selection;
use crate::text::language::{in_language, server_names, t};

/// While the run plays, the next explanation waits this many times as long as the last one took.
const WAIT_PER_COST: u64 = 200;

/// The longest such wait.
const MAX_WAIT_MICROS: u64 = 1_000_000;

/// The inputs of the last explanation. Explaining can be slow, so a playing run does not do it in every frame.
struct Explained {
    version: u64,
    servers: Vec<ServerState>,
    events: u64,
    /// The real time until which further events do not replace it.
    due_micros: u64,
}

impl Explained {
    fn can_stay(&self, version: u64, servers: &[ServerState], events: u64, now_micros: u64) -> bool {
        // An action, a new role and a step back show at once, so that the reason never contradicts the heading.
        if version != self.version || servers != self.servers || events < self.events {
            return false;
        }
        events == self.events || now_micros < self.due_micros
    }
}

/// Returns the reason and the history of the present moment. Both are empty while they could give an answer away.
pub fn explanation(subject: Subject) -> RwSignal<Explanation> {
    let page = use_page();
    let explanation = RwSignal::new(Explanation::default());
    let is_in_view = Memo::new(move |_| page.shows_subject(subject));
    let servers = Memo::new(move |_| page.cluster.with(|cluster| cluster.servers.clone()));

    let mut last: Option<Explained> = None;
    react(move || {
        if page.hides_reasons() {
            return explanation.set_if_new(Explanation::default());
        }
        if page.playing.get() && !is_in_view.get() {
            return;
        }

        let version = page.version.get();
        let servers = servers.get();
        let (events, _) = page.moment.get();
        let started = scheduler::clock();
        if page.playing.get() && last.as_ref().is_some_and(|last| last.can_stay(version, &servers, events, started)) {
            return;
        }

        explanation.set_if_new(page.read(|playback| content::of(subject, playback)));

        let cost = scheduler::clock().saturating_sub(started);
        let due_micros = started + (cost * WAIT_PER_COST).min(MAX_WAIT_MICROS);
        last = Some(Explained { version, servers, events, due_micros });
    });
    explanation
}

/// The reason, if there is one. It is no live region, because it changes while the run plays.
#[component]
pub fn ReasonBox(subject: Subject, explanation: RwSignal<Explanation>) -> impl IntoView {
    let reason = Memo::new(move |_| explanation.with(|explanation| explanation.reason.clone()));
    // The cluster's reason has a fixed height, so a long one scrolls, also by keyboard.
    let is_of_cluster = subject == Subject::Cluster;

    let content = move || {
        let reason = reason.get()?;
        Some(view! {
            <p
                class="inspect-reason"
                id=(!is_of_cluster).then_some("inspect-reason")
                tabindex=is_of_cluster.then_some("0")
            >
                <b>{with_names(reason.first, &reason.entries, subject, NameStyle::Chip)}</b>
                " "
                {with_names(reason.rest, &reason.entries, subject, NameStyle::Chip)}
                " "
                {reason.section.map(section_tag)}
            </p>
        })
    };

    view! {
        <AfterAnswerNote />
        <Anew view=content />
    }
}

/// The look of a server's name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum NameStyle {
    /// As in the picture, with its present role and term.
    Chip,
    /// As a plain link, for a sentence about the past.
    Plain,
}

/// Returns a sentence on the card of `card_subject`, in which each other name opens its card.
pub fn with_names(sentence: Text, entries: &[Position], card_subject: Subject, style: NameStyle) -> AnyView {
    let piece = |(words, subject): (String, Option<Subject>)| {
        let other_subject = subject.filter(|subject| *subject != card_subject);
        match other_subject.and_then(Selection::of_subject) {
            Some(selection) => view! { <NameLink words selection style /> }.into_any(),
            None => words.into_any(),
        }
    };

    let pieces = names::split(&sentence, entries, &server_names(), in_language);
    let pieces = pieces.into_iter().map(piece).collect_view();
    view! {
        <span class="sentence" dir=direction(&t(&sentence))>
            {pieces}
        </span>
    }
    .into_any()
}

/// A name in a sentence. It is no `<button>`, after which a line could break before the full stop.
#[component]
fn NameLink(words: String, selection: Selection, style: NameStyle) -> impl IntoView {
    let page = use_page();
    let class = move || {
        let (Selection::Server(id), NameStyle::Chip) = (selection, style) else { return None };
        let server = page.cluster.with(|cluster| cluster.server(id).cloned())?;
        chip_class(Look::Server(id, server.term, server.role, server.condition))
    };

    let open = move || {
        page.point(None);
        page.inspect(selection);
    };
    let click = move |event: MouseEvent| {
        event.stop_propagation();
        open();
    };

    // Keyboard shortcuts select servers and clients, so a long history needs no Tab stop for each of their names.
    let is_tab_stop = style == NameStyle::Chip || matches!(selection, Selection::Entry(_));

    view! {
        <span
            class=move || class().unwrap_or_else(|| "name-link".into())
            role="link"
            tabindex=if is_tab_stop { "0" } else { "-1" }
            data-fact=selection.fact().map(|fact| fact.to_string())
            on:click=click
            on:keydown=on_enter(open)
        >
            {words}
        </span>
    }
}

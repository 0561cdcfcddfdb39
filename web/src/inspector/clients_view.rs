//! The card of a client: its locks, its requests, and the buttons that act for it.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::world::kv_store::{ClientId, Operation, Token};
use raft_sim_explain::inspect::{Subject, stale_reads};
use raft_sim_explain::why::Question;
use raft_sim_scenario::Action;
use raft_sim_scenario::text::Text;

use super::clients::{self, PastRequest};
use super::frame_view::CardFrame;
use super::history_view::HistoryList;
use super::proof_view::LinearizabilityCheck;
use super::reason_view::{ReasonBox, explanation};
pub use super::signs_view::{light, paint};
use super::text as texts;
use crate::dom::flow::{Each, Repeat, When};
use crate::dom::widgets::Expander;
use crate::drawing::emphasis::Fact;
use crate::drawing::spacetime::ENDS;
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::selection::Selection;
use crate::text::language::t;

/// The label [`texts::LOCK`] names this time.
const LOCK_TTL: Time = Time::seconds(1);

/// The card for a selected client.
#[component]
pub fn ClientCard(chosen: ClientId, questions: AnyView) -> impl IntoView {
    let page = use_page();
    let subject = Subject::Client(chosen);
    let explanation = explanation(subject);
    let actions = (!page.embed_options.readonly).then(|| view! { <ClientActions chosen /> }).into_any();
    let locks = move || watch_locks(page, chosen);

    let history = Memo::new(move |_| watch_requests(page, chosen));
    let latest_first = Memo::new(move |_| history.with(|(requests, _)| Vec::from_iter(requests.iter().rev().cloned())));
    let count = move || history.with(|(requests, _)| requests.len());
    let earlier = move || history.with(|(_, earlier)| *earlier);

    view! {
        <CardFrame name=chosen detail=Memo::new(|_| "client".into()) actions>
            <ReasonBox subject explanation />
            {questions}
            <p class="why" hidden=move || page.hides_reasons() || locks().is_empty()>
                {move || t(locks())}
            </p>
            <h4>{t(texts::ASKED)}</h4>
            <When holds=move || count() == 0>
                <p class="empty">{t(texts::NOTHING_ASKED)}</p>
            </When>
            <ol class="deeds">
                <Repeat count let:index>
                    <RequestLine chosen requests=latest_first index />
                </Repeat>
            </ol>
            <When holds=move || earlier() != 0>
                <p class="why">{move || t(texts::earlier(earlier()))}</p>
            </When>
            <h4>{t(texts::ALL)}</h4>
            <ClientChoice chosen />
            <When holds=move || !page.hides_reasons()>
                <LinearizabilityCheck />
            </When>
            <HistoryList subject explanation />
        </CardFrame>
    }
}

/// Returns the latest requests of a client, oldest first, and the number of earlier ones.
fn watch_requests(page: Page, id: ClientId) -> (Vec<PastRequest>, usize) {
    let hides_reasons = page.hides_reasons();
    page.watch(|playback| {
        let Some(client) = clients::find(playback.world(), id) else { return Default::default() };
        let stale = if hides_reasons { Vec::new() } else { stale_reads(client, playback.world(), playback.timeline()) };
        clients::history(client, &stale)
    })
}

/// Returns a sentence for each lock that a client believes to have.
fn watch_locks(page: Page, id: ClientId) -> Text {
    let locks = page.watch(|playback| {
        let world = playback.world();
        Some(clients::locks(clients::find(world, id)?, world))
    });
    Text::sentences(locks.iter().flatten().map(texts::lock))
}

/// A button for each client, because the picture leaves out those that are idle or finished.
#[component]
fn ClientChoice(chosen: ClientId) -> impl IntoView {
    let page = use_page();
    let clients = move || page.roster.get().clients;
    let has_several = move || clients().len() > 1;

    let button = move |id: ClientId| {
        let is_pressed = (chosen == id).to_string();
        view! {
            <button class="small" aria-pressed=is_pressed on:click=move |_| page.inspect(Selection::Client(id))>
                {id.to_string()}
            </button>
        }
    };

    view! {
        <When holds=has_several>
            <div class="actions">
                <Each items=clients children=button />
            </div>
        </When>
    }
}

/// The buttons that pause a client, take a lock, and write with its fencing token.
#[component]
fn ClientActions(chosen: ClientId) -> impl IntoView {
    let page = use_page();
    let is_paused =
        move || page.cluster.with(|cluster| cluster.clients.iter().any(|client| client.id == chosen && client.paused));
    let uses_locks = Memo::new(move |_| {
        page.version.track();
        clients::uses_locks(&page.scenario())
    });
    let is_unfolded = RwSignal::new(false);

    let toggle_pause = move |_| {
        page.act(if untrack(is_paused) { Action::ResumeClient(chosen) } else { Action::PauseClient(chosen) });
    };

    let send = move |operation: Operation| _ = page.act(Action::Request { operation, to: None, by: Some(chosen) });
    let lock = move |_| send(Operation::Lock { key: page.world(clients::lock_key), owner: chosen, ttl: LOCK_TTL });
    let write = move |_| {
        let token = Some(Token { key: page.world(clients::lock_key), index: None });
        send(Operation::SetWith { key: "data".into(), value: chosen.to_string().as_str().into(), ttl: None, token });
    };

    view! {
        <div class="client-actions">
            <button on:click=toggle_pause>{move || t(if is_paused() { texts::RESUME } else { texts::PAUSE })}</button>
            <When holds=move || !uses_locks.get()>
                <Expander name="More …" open=is_unfolded />
            </When>
            <When holds=move || uses_locks.get() || is_unfolded.get()>
                <button on:click=lock>{t(texts::LOCK)}</button>
                <button on:click=write>{t(texts::WRITE_WITH_TOKEN)}</button>
            </When>
        </div>
    }
}

/// A line of the history. It emphasizes the same request in the diagram, the logs and the event list.
#[component]
fn RequestLine(chosen: ClientId, requests: Memo<Vec<PastRequest>>, index: usize) -> impl IntoView {
    let page = use_page();

    // The line stays while other requests move to its index, so each part looks its request up again.
    let serial = move || requests.with(|requests| Some(requests.get(index)?.serial));
    let text_of = move |read: fn(&PastRequest) -> Text| {
        requests.with(|requests| requests.get(index).map(read).unwrap_or_default())
    };

    let fact = move || Some(Fact::Call(chosen, serial()?).to_string());
    let class = move || format!("deed {}", text_of(result_class));
    let operation = move || text_of(|request| Text::verbatim(&request.operation));

    let ask_why = move |_| {
        if let Some(serial) = untrack(serial) {
            page.dispatch(Task::AnswerWhy(Question::Waits(chosen, Some(serial))));
        }
    };

    view! {
        <li class="row">
            <button class=class data-fact=fact>
                <i aria-hidden="true">{move || t(text_of(|request| Text::verbatim(texts::sign(request))))}</i>
                <b class="mono">{move || t(operation())}</b>
                <span>{move || t(text_of(texts::result))}</span>
                <small>{move || t(text_of(texts::when))}</small>
            </button>
            <button
                class="quiet"
                hidden=move || !page.offers_questions()
                aria-label=move || t(texts::why(&operation()))
                on:click=ask_why
            >
                {t(texts::WHY)}
            </button>
        </li>
    }
}

fn result_class(request: &PastRequest) -> Text {
    Text::from(if request.is_stale { "stale-read" } else { ENDS[request.end as usize] })
}

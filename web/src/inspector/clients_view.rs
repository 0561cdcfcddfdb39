//! The view of clients: the history of one client, the pending writes of a server, and the signs in the space-time
//! diagram.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::kv_store::{ClientId, Operation, Token};
use raft_sim_engine::world::network;
use raft_sim_explain::inspect::{Subject, stale_reads};
use raft_sim_explain::why::Question;
use raft_sim_scenario::Action;
use raft_sim_scenario::text::Text;

use super::clients;
use super::clients::{PastRequest, Pending, Stage};
use super::frame_view::CardFrame;
use super::history_view::HistoryList;
use super::proof_view::{EffectTimes, LinearizabilityCheck};
use super::reason_view::{ReasonBox, explanation};
use super::server_view::of_server;
use super::text as texts;
use crate::dom::browser;
use crate::dom::flow::{Anew, Each, Repeat, When};
use crate::drawing::emphasis::{Emphasis, Fact};
use crate::drawing::geometry::tenths;
use crate::drawing::painter::{Painter, overlay};
use crate::drawing::spacetime::{ENDS, Frame};
use crate::state::app_state::{Page, Selection, use_page};
use crate::state::playback::Playback;
use crate::state::tasks::Task;
use crate::text::language::t;

// ---- The selected client -----------------------------------------------------------------------------

/// The card for a selected client.
#[component]
pub fn ClientCard(chosen: ClientId, questions: AnyView) -> impl IntoView {
    let page = use_page();
    let subject = Subject::Client(chosen);
    let explanation = explanation(subject);
    let actions = (!page.embed_options.readonly).then(|| view! { <ClientActions chosen /> }).into_any();
    let past = Memo::new(move |_| {
        let hides_reasons = page.hides_reasons();
        page.watch(|playback| {
            let Some(client) = client(playback, chosen) else { return Default::default() };
            let stale =
                if hides_reasons { Vec::new() } else { stale_reads(client, playback.world(), playback.timeline()) };
            clients::history(client, &stale)
        })
    });
    let locks = move || {
        let locks = page.watch(|playback| Some(clients::locks(client(playback, chosen)?, playback.world())));
        Text::sentences(locks.iter().flatten().map(texts::lock))
    };
    let count = move || past.with(|(requests, _)| requests.len());
    let earlier = move || past.with(|(_, earlier)| *earlier);
    // The latest request comes first.
    let requests = Memo::new(move |_| past.with(|(requests, _)| requests.iter().rev().cloned().collect::<Vec<_>>()));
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
                <Repeat count let:n>
                    <RequestLine chosen requests n />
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
    const TTL: Time = Time::seconds(1);
    let page = use_page();
    let is_paused =
        move || page.cluster.with(|cluster| cluster.clients.iter().any(|client| client.id == chosen && client.paused));
    let pause = move |_| {
        page.act(if untrack(is_paused) { Action::ResumeClient(chosen) } else { Action::PauseClient(chosen) });
    };
    let ask = move |operation: fn(ClientId, Arc<str>) -> Operation| {
        let key = page.world(clients::lock_key);
        page.act(Action::Request { operation: operation(chosen, key), to: None, by: Some(chosen) });
    };
    let lock = move |_| ask(|owner, key| Operation::Lock { key, owner, ttl: TTL });
    let write = move |_| {
        ask(|id, key| {
            let token = Some(Token { key, index: None });
            Operation::SetWith { key: "data".into(), value: id.to_string().as_str().into(), ttl: None, token }
        });
    };
    view! {
        <div class="client-actions">
            <button on:click=pause>{move || t(if is_paused() { texts::RESUME } else { texts::PAUSE })}</button>
            <button on:click=lock>{t(texts::LOCK)}</button>
            <button on:click=write>{t(texts::WRITE_WITH_TOKEN)}</button>
        </div>
    }
}

/// A line of the history. It emphasizes the same request in the diagram, the logs and the event list.
#[component]
fn RequestLine(chosen: ClientId, requests: Memo<Vec<PastRequest>>, n: usize) -> impl IntoView {
    let page = use_page();
    let part =
        move |of: fn(&PastRequest) -> Text| requests.with(|requests| requests.get(n).map(of).unwrap_or_default());
    let call = move || requests.with(|requests| requests.get(n).map(|request| (chosen, request.serial)));
    let fact = move || call().map(|(id, serial)| Fact::Call(id, serial).to_string());
    let kind = |request: &PastRequest| if request.is_stale { "stale-read" } else { ENDS[request.end as usize] }.into();
    let class = move || format!("deed {}", part(kind));
    let asked = move || part(|request| Text::verbatim(&request.asked));
    let ask = move |_| {
        if let Some((id, serial)) = untrack(call) {
            page.dispatch(Task::AnswerWhy(Question::Waits(id, Some(serial))));
        }
    };
    view! {
        <li class="row">
            <button class=class data-fact=fact>
                <i aria-hidden="true">{move || t(part(|request| Text::verbatim(texts::sign(request))))}</i>
                <b class="mono">{move || t(asked())}</b>
                <span>{move || t(part(texts::result))}</span>
                <small>{move || t(part(texts::when))}</small>
            </button>
            <button
                class="quiet"
                hidden=move || !page.offers_questions()
                aria-label=move || t(texts::why(&asked()))
                on:click=ask
            >
                {t(texts::WHY)}
            </button>
        </li>
    }
}

// ---- Contents of a server ----------------------------------------------------------------------------

/// The keys and values of a server, and its pending writes in grey.
#[component]
pub fn StoreContents(id: ServerId) -> impl IntoView {
    let held = of_server(use_page(), id, |server| clients::contents(server).unwrap_or_default());
    let values = move || {
        let values = held.with(|held| held.values.join("  "));
        if values.is_empty() { Text::from(texts::EMPTY) } else { Text::verbatim(values) }
    };
    let pending = move || {
        let writes = held.with(|held| held.pending.clone());
        (!writes.is_empty()).then(|| view! { <PendingWrites writes /> })
    };
    let more = move || held.with(|held| held.more);
    view! {
        <div>
            <p class="mono">{move || t(values())}</p>
            <Anew view=pending />
            <When holds=move || more() != 0>
                <p class="why">{move || t(texts::more(more()))}</p>
            </When>
        </div>
    }
}

/// The list of the writes that a server has not applied.
#[component]
fn PendingWrites(writes: Vec<Pending>) -> impl IntoView {
    let row = |one: &Pending| {
        let class = match one.stage {
            Stage::Committed => "committed",
            Stage::Stored => "stored",
            Stage::Written => "written",
        };
        view! {
            <li class=class data-fact=Fact::Entry(one.at).to_string()>
                <code>{t(Text::verbatim(&one.words))}</code>
                <small>{t(texts::pending(one))}</small>
            </li>
        }
    };
    view! {
        <ul class="pending" aria-label=t(texts::PENDING)>
            {writes.iter().map(row).collect_view()}
        </ul>
    }
}

// ---- Signs in the space-time diagram -----------------------------------------------------------------

/// Draws the signs on the bars, and the moments of a linearization.
pub fn paint(page: Page, painter: &mut Painter, playback: &Playback, frame: &Frame) {
    // The signs of the previous run are removed, too.
    if playback.history.lanes.calls.is_empty() && browser::document().get_element_by_id("call-ends").is_none() {
        return;
    }
    let world = playback.world();
    let signs = clients::signs(frame, world.clients(), playback.records(), world.now());
    painter.draw_above("#st", "call-ends", signs.ends);
    painter.draw_above("#st", "call-ok", signs.ok);
    painter.draw_above("#st", "call-failed", signs.failed);
    painter.draw_above("#st", "call-unknown", signs.unknown);
    painter.draw_above("#st", "call-retries", signs.retries);
    painter.draw_above("#st", "call-moments", clients::diamonds(frame, &page.state::<EffectTimes>().0.borrow()));
}

/// Draws a border around emphasized bars, and shows the request and its answer.
pub fn light(painter: &mut Painter, playback: &Playback, frame: &Frame, emphasis: &Emphasis) {
    let (now, mut bars, mut said) = (playback.now(), String::new(), None);
    for (id, serial) in &emphasis.calls {
        let Some(y) = frame.place(network::Place::Client(*id)) else {
            continue;
        };
        let Some(client) = client(playback, *id) else { continue };
        for request in client.calls(*serial).map(clients::request) {
            let Some((left, right)) = frame.cut(request.from, request.to.unwrap_or(now)) else { continue };
            let (left, right) = (left - 2.0, right + 2.0);
            crate::drawing::geometry::draw(
                &mut bars,
                &[("M", left), (" ", y - 6.0), ("H", right), ("V", y + 6.0), ("H", left)],
                "z",
            );
            if matches!(emphasis.fact, Some(Fact::Call(..))) {
                said = Some((left, y, texts::line(*id, &request)));
            }
        }
    }
    painter.draw_above("#st", "lit-calls", bars);
    draw_label(painter, frame, said);
}

fn client(playback: &Playback, id: ClientId) -> Option<&Client> {
    playback.world().clients().iter().find(|client| client.id == id)
}

/// Draws a text above the bar, inside the diagram.
fn draw_label(painter: &mut Painter, frame: &Frame, said: Option<(f64, f64, Text)>) {
    const ID: &str = "lit-told";
    overlay("text", "#st", ID);
    let (x, y, text) = said.unwrap_or_default();
    let late = x > (frame.across.start + frame.across.end) / 2.0;
    painter.write(ID, "x", tenths(if late { frame.across.end } else { x.max(frame.across.start) }));
    painter.write(ID, "y", tenths(y - 9.0));
    painter.write(ID, "text-anchor", if late { "end" } else { "start" });
    painter.say(ID, text);
}

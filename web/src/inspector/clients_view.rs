//! The view of clients: the history of one client, the pending writes of a server, the linearizability check, and the
//! signs in the space-time diagram.

use raft_sim_engine::world::network;
use raft_sim_scenario::text::Text;
use std::cell::RefCell;
use std::sync::Arc;

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_engine::checks::linearizability::Check;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::kv_store::{ClientId, Operation, Token};
use raft_sim_explain::why::Question;
use raft_sim_scenario::Action;

use super::clients;
use super::clients::{Answer, Contents, MOST_WORK, PastRequest, Pending, Place, Proof, SLICE, Stage, Step};
use super::text as say;
use super::view::of_server;
use crate::dom::element::{El, html};
use crate::dom::scheduler::Job;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::text_button;
use crate::dom::{browser, scheduler};
use crate::scene::geometry::tenths;
use crate::scene::highlight::{Fact, Highlight};
use crate::scene::painter::{Painter, overlay};
use crate::scene::spacetime::{ENDS, Frame, SIGNS};
use crate::state::app_state::{Chosen, Page};
use crate::state::playback::Playback;
use crate::state::tasks::Task;

// ---- The selected client -----------------------------------------------------------------------------

/// The card for a selected client.
pub fn card(page: Page, card: El) -> El {
    let chosen = Memo::new(move || match page.chosen.get() {
        Some(Chosen::Client(id)) => Some(id),
        _ => None,
    });
    card.when(move || chosen.with(Option::is_some), move || client_card(page, chosen))
}

fn client_card(page: Page, chosen: Memo<Option<ClientId>>) -> El {
    let past = Memo::new(move || {
        page.watch(|playback| Some(clients::history(client(playback, chosen.get()?)?))).unwrap_or_default()
    });
    let name = move || chosen.get().map(|id| id.to_string()).unwrap_or_default();
    let locks = move || {
        let locks = page.watch(|playback| Some(clients::locks(client(playback, chosen.get()?)?, playback.world())));
        Text::sentences(locks.iter().flatten().map(say::lock))
    };
    // The latest request comes first.
    let count = move || past.with(|(requests, _)| requests.len());
    let request = Memo::new(move || past.with(|(requests, _)| requests.iter().rev().cloned().collect::<Vec<_>>()));
    html("div")
        .class("of-client")
        .child(html("h3").say(name))
        .child(actions(page, chosen))
        .child(html("p").class("why").say(locks))
        .child(html("h4").text(say::ASKED))
        .when(move || count() == 0, || html("p").class("empty").text(say::NOTHING_ASKED))
        .child(html("ol").class("deeds").repeat(count, move |n| request_view(page, chosen, request, n)))
        .when(
            move || past.with(|(_, earlier)| *earlier > 0),
            move || html("p").class("why").say(move || past.with(|(_, earlier)| say::earlier(*earlier))),
        )
        .child(html("h4").text(say::ALL))
        .child(question(page))
}

/// Returns the buttons that pause a client, take a lock, and write with its fencing token.
fn actions(page: Page, chosen: Memo<Option<ClientId>>) -> El {
    const TTL: Time = Time::seconds(1);
    let is_paused = move || {
        let id = chosen.get();
        page.cluster.with(|cluster| cluster.clients.iter().any(|client| Some(client.id) == id && client.paused))
    };
    let pause = move || {
        if let Some(id) = chosen.get_untracked() {
            page.act(if untrack(is_paused) { Action::ResumeClient(id) } else { Action::PauseClient(id) });
        }
    };
    let ask = move |operation: fn(ClientId, Arc<str>) -> Operation| {
        if let Some(id) = chosen.get_untracked() {
            let key = page.world(clients::lock_key);
            page.act(Action::Request { operation: operation(id, key), to: None, by: Some(id) });
        }
    };
    let lock = move || ask(|owner, key| Operation::Lock { key, owner, ttl: TTL });
    let write = move || {
        ask(|id, key| {
            let token = Some(Token { key, index: None });
            Operation::SetWith { key: "data".into(), value: id.to_string().as_str().into(), ttl: None, token }
        });
    };
    html("div")
        .class("actions")
        .child(html("button").say(move || if is_paused() { say::RESUME } else { say::PAUSE }).click(pause))
        .child(text_button(say::LOCK, lock))
        .child(text_button(say::WRITE_WITH_TOKEN, write))
}

/// Returns a line of the history. It highlights the same request in the diagram, the logs and the story.
fn request_view(page: Page, chosen: Memo<Option<ClientId>>, requests: Memo<Vec<PastRequest>>, n: usize) -> El {
    let part =
        move |of: fn(&PastRequest) -> Text| requests.with(|requests| requests.get(n).map(of).unwrap_or_default());
    let call = move || chosen.get().zip(requests.with(|requests| requests.get(n).map(|request| request.serial)));
    let fact = move || call().map(|(id, serial)| Fact::Call(id, serial).to_string());
    let class = move || format!("deed {}", part(|request| ENDS[request.end as usize].into()));
    let button = html("button")
        .follow("class", class)
        .bind("data-fact", fact)
        .child(html("i").attr("aria-hidden", "true").say(move || part(|request| SIGNS[request.end as usize].into())))
        .child(html("b").class("mono").say(move || part(|request| Text::verbatim(&request.asked))))
        .child(html("span").say(move || part(say::told)))
        .child(html("small").say(move || part(say::when)));
    let ask =
        move || call().map(|(id, serial)| page.dispatch(Task::AnswerWhy(Question::Waits(id, Some(serial)), None)));
    let ask = text_button(say::WHY, move || _ = untrack(ask))
        .class("quiet")
        .follow("aria-label", move || say::why(&part(|request| Text::verbatim(&request.asked))));
    html("li").class("row").child(button).child(ask)
}

// ---- Linearizability ---------------------------------------------------------------------------------

/// The running check. A new check ends the old one.
static CHECK: Job = Job::idle();

thread_local! {
    /// The time at which each operation takes effect, while this is visible.
    static POINTS: RefCell<Vec<(ClientId, Time)>> = const { RefCell::new(Vec::new()) };
}

/// The progress of the check, or its result.
#[derive(Clone, PartialEq)]
enum State {
    Asked(usize),
    Found(Proof),
}

fn question(page: Page) -> El {
    let state: RwSignal<Option<State>> = RwSignal::new(None);
    let forget = move || {
        CHECK.end();
        POINTS.with_borrow_mut(Vec::clear);
    };
    on_cleanup(forget);
    let ask = move || {
        forget();
        begin(page, state);
    };
    // The check belonged to a later moment or another run.
    Effect::new(move |before: Option<u64>| {
        let ((_, now), version) = (page.moment.get(), page.version.get());
        let is_outdated =
            |state: &State| before != Some(version) || matches!(state, State::Found(proof) if proof.until > now);
        if state.with_untracked(|state| state.as_ref().is_some_and(is_outdated)) {
            forget();
            state.set(None);
            page.refresh(true);
        }
        version
    });
    let said = move || {
        state.with(|state| match state {
            None => Text::default(),
            Some(State::Asked(work)) => say::searching(*work),
            Some(State::Found(proof)) => say::verdict(proof),
        })
    };
    let answer = move || {
        state.with(|state| match state {
            Some(State::Found(proof)) => match proof.answer {
                Answer::Yes => "verdict yes",
                Answer::No => "verdict no",
                Answer::Open => "verdict open",
            },
            _ => "verdict",
        })
    };
    html("div")
        .class("question")
        .child(text_button(say::QUESTION, ask))
        .child(html("p").class("why").text(say::MEANING))
        .child(html("p").attr("role", "status").follow("class", answer).say(said))
        .slot(move || state.with(|state| picture(state.as_ref()?)))
}

/// Continues the check for a slice after every frame, so that the page always reacts.
fn begin(page: Page, state: RwSignal<Option<State>>) {
    let mut check = page.world(|world| Check::new(world.history(), MOST_WORK));
    let (until, mut work) = (page.now(), 0);
    let mut slice = move || {
        let piece = || {
            work += SLICE;
            check.go(SLICE)
        };
        let Some(verdict) = scheduler::work(piece, Option::is_none) else {
            state.set(Some(State::Asked(work)));
            return false;
        };
        let proof = clients::prove(&check, &verdict, until);
        POINTS.with_borrow_mut(|points| points.clone_from(&proof.points));
        state.set(Some(State::Found(proof)));
        browser::reveal(".verdict");
        page.refresh(true);
        true
    };
    if !slice() {
        CHECK.start(slice);
    }
}

/// Returns the picture of the proof: a row for each operation, with a bar from request to answer and a mark for its
/// effect.
fn picture(state: &State) -> Option<El> {
    let State::Found(proof) = state else { return None };
    let from = proof.steps.iter().map(|step| step.from).min()?;
    let to = proof.steps.iter().map(|step| step.told.as_ref().map_or(proof.until, |(at, _)| *at)).max()?;
    let to = to.max(from + Time(1));
    let left_out = proof.all.saturating_sub(proof.steps.len());
    let rows = proof.steps.iter().map(|step| row(step, from, to));
    let list = html("ol").class("proof").attr("aria-label", say::QUESTION).children(rows);
    let more = (left_out > 0).then(|| html("p").class("why").text(say::earlier(left_out)));
    Some(html("div").maybe(more).child(list))
}

fn row(step: &Step, from: Time, to: Time) -> El {
    let share = |at: Time| {
        let (at, all) = (at.clamp(from, to).since(from).0, to.since(from).0);
        format!("{}%", tenths(at as f64 * 100.0 / all as f64))
    };
    let (left, right) = (share(step.from), share(step.told.as_ref().map_or(to, |(at, _)| *at)));
    let open = if step.told.is_none() { "span open" } else { "span" };
    let bar = html("span").class(open).style("left", move || left.clone()).style("--to", move || right.clone());
    let moment =
        step.at().map(share).map(|at| html("span").class("moment").style("left", move || at.clone()).text("◆"));
    let track = html("span").class("track").attr("aria-hidden", "true").child(bar).maybe(moment);
    let class = match step.place {
        Place::At(_) | Place::Among => "",
        Place::Never => "never",
        Place::Conflicts => "clashes",
    };
    html("li")
        .class(class)
        .child(html("b").text(say::who(step.client)).text(" ").child(html("code").text(&step.asked)))
        .child(track)
        .child(html("small").text(say::step(step)))
}

// ---- Contents of a server ----------------------------------------------------------------------------

/// Returns the keys and values of a server, and its pending writes in grey.
pub fn contents(page: Page, chosen: Memo<Option<ServerId>>) -> El {
    let held = of_server(page, chosen, |server, _| clients::contents(server).unwrap_or_default());
    let values = move || {
        let values = held.with(|held| held.values.join("  "));
        if values.is_empty() { say::EMPTY.to_owned() } else { values }
    };
    html("div").child(html("p").class("mono").say(values)).slot(move || held.with(pending_list)).when(
        move || held.with(|held| held.more > 0),
        move || html("p").class("why").say(move || held.with(|held| say::more(held.more))),
    )
}

fn pending_list(held: &Contents) -> Option<El> {
    let row = |one: &Pending| {
        let class = match one.stage {
            Stage::Committed => "committed",
            Stage::Stored => "stored",
            Stage::Written => "written",
        };
        html("li")
            .class(class)
            .attr("data-fact", Fact::Entry(one.at).to_string())
            .child(html("code").text(&one.words))
            .child(html("small").text(say::pending(one)))
    };
    let list = html("ul").class("pending").attr("aria-label", say::PENDING);
    (!held.pending.is_empty()).then(|| list.children(held.pending.iter().map(row)))
}

// ---- Signs in the space-time diagram -----------------------------------------------------------------

/// Draws the signs on the bars, and the moments of a linearization.
pub fn paint(painter: &mut Painter, playback: &Playback, frame: &Frame) {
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
    painter.draw_above("#st", "call-moments", POINTS.with_borrow(|points| clients::diamonds(frame, points)));
}

/// Draws a border around highlighted bars, and shows the request and its answer.
pub fn light(painter: &mut Painter, playback: &Playback, frame: &Frame, highlight: &Highlight) {
    let (now, mut bars, mut said) = (playback.now(), String::new(), None);
    for (id, serial) in &highlight.calls {
        let Some(y) = frame.place(network::Place::Client(*id)) else {
            continue;
        };
        let Some(client) = client(playback, *id) else { continue };
        for request in client.calls(*serial).map(clients::request) {
            let Some((left, right)) = frame.cut(request.from, request.to.unwrap_or(now)) else { continue };
            let (left, right) = (left - 2.0, right + 2.0);
            crate::scene::geometry::draw(
                &mut bars,
                &[("M", left), (" ", y - 6.0), ("H", right), ("V", y + 6.0), ("H", left)],
                "z",
            );
            if matches!(highlight.fact, Some(Fact::Call(..))) {
                said = Some((left, y, say::line(*id, &request)));
            }
        }
    }
    painter.draw_above("#st", "lit-calls", bars);
    tell(painter, frame, said);
}

fn client(playback: &Playback, id: ClientId) -> Option<&Client> {
    playback.world().clients().iter().find(|client| client.id == id)
}

/// Draws a text above the bar, inside the diagram.
fn tell(painter: &mut Painter, frame: &Frame, said: Option<(f64, f64, Text)>) {
    const ID: &str = "lit-told";
    overlay("text", "#st", ID);
    let (x, y, text) = said.unwrap_or_default();
    let late = x > (frame.across.start + frame.across.end) / 2.0;
    painter.write(ID, "x", tenths(if late { frame.across.end } else { x.max(frame.across.start) }));
    painter.write(ID, "y", tenths(y - 9.0));
    painter.write(ID, "text-anchor", if late { "end" } else { "start" });
    painter.say(ID, text);
}

//! The panel beside the picture. It has the selected message with its moves, or else the message that the last move
//! has delivered, or else advice.

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::{WaitingMessage, WaitingPile};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Loss};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::figure_2;
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::{Action, Select, Step, Who, text};

use super::moves_view::ALL_MESSAGES;
use super::stops::neighbour;
use super::{draft, session, text as texts};
use crate::components::board::mark_deciding;
use crate::components::message_card::MessageCard;
use crate::dom::flow::{Anew, When};
use crate::signal::WithSome as _;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::state::selection::facts::Facts;
use crate::state::selection::reveal::Checks;
use crate::text::language::t;

/// The panel. It keeps its width, so the rows never move.
#[component]
pub(super) fn MessagePanel() -> impl IntoView {
    let page = use_page();
    let message = Memo::new(move |_| match page.chosen_message() {
        Some(_) => page.paused_message(),
        None if page.reveal().checks == Checks::Hidden => None,
        None => page.watch(last_delivery).map(Facts::from),
    });
    mark_deciding(page, move || message.with_some(|facts| facts.deciding));

    let content = move || match (message.get(), page.chosen_message()) {
        (Some(facts), Some(id)) => waiting_card(page, facts, id),
        (Some(facts), None) => delivered_card(page, facts),
        (None, _) => view! { <Advice /> }.into_any(),
    };

    view! {
        <div class="message-panel">
            <Anew view=content />
        </div>
    }
}

/// Returns the card of the message that the last move has delivered, unless something else has happened since.
fn last_delivery(playback: &Playback) -> Option<MessageFacts> {
    let done = playback.scenario().steps.get(..playback.run().steps_done())?;

    // Remarks, such as captions, change nothing, so the last move is the step before them. Each step is an event.
    let is_remark = |step: &&Step| step.actions.iter().all(Action::is_remark);
    let remarks = done.iter().rev().take_while(is_remark).count();
    let before = playback.timeline().run_at(playback.timeline().events().checked_sub(remarks as u64 + 1)?);

    let only_steps_followed = before.steps_done() + remarks + 1 == done.len();
    if only_steps_followed { figure_2::next_delivery(&before) } else { None }
}

fn waiting_card(page: Page, facts: Facts, id: u64) -> AnyView {
    let piles = page.watch(|playback| WaitingPile::all(playback.world()));
    let pile = piles.into_iter().find(|pile| pile.messages.iter().any(|message| message.id == id));

    view! {
        <MessageCard facts is_selected=true>
            {pile.map(|pile| view! { <WaitingMoves id pile /> })}
        </MessageCard>
    }
    .into_any()
}

fn delivered_card(page: Page, facts: Facts) -> AnyView {
    let offers_reply = facts.is_accepted.is_some() && !page.embed_options.readonly;
    match page.watch(|playback| waiting_reply(playback.world())) {
        Some(id) if offers_reply => view! {
            <MessageCard facts>
                <MoveButton id words="Deliver the reply" action=Action::Deliver class="first" />
            </MessageCard>
        }
        .into_any(),
        _ => view! { <MessageCard facts /> }.into_any(),
    }
}

/// Returns the number of the last message that was sent, if it is a reply that waits.
fn waiting_reply(world: &World) -> Option<u64> {
    let mut waiting = WaitingPile::all(world).into_iter().flat_map(|pile| pile.messages);
    let last = waiting.find(|message| message.id == world.flights_sent())?;
    last.card.is_reply.then_some(last.id)
}

#[component]
fn MoveButton(
    id: u64,
    words: &'static str,
    action: fn(Select) -> Action,
    #[prop(optional)] class: Option<&'static str>,
) -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class=class
            hidden=move || !page.offers_action(&action(ALL_MESSAGES))
            on:click=move |_| page.act_on_message(id, action)
        >
            {t(words)}
        </button>
    }
}

/// The moves for a waiting message, and the choice among those of its pile.
#[component]
fn WaitingMoves(id: u64, pile: WaitingPile) -> impl IntoView {
    let page = use_page();
    let talk = pile.from.server().zip(pile.to.server()).map(|(from, to)| {
        let (a, b) = (from.min(to), from.max(to));
        let settle = move |_| _ = page.act(Action::Settle(vec![Who::Server(a), Who::Server(b)]));
        view! { <button on:click=settle>{t(text!("Deliver all between {a} and {b}", a, b))}</button> }
    });

    let down_receiver = pile.to.server().filter(|id| page.condition(*id) == Some(Condition::Down));
    let warning =
        down_receiver.map(|server| text!("{server} is down: a message that you deliver now is lost.", server));

    let moves = (!page.embed_options.readonly).then(|| {
        view! {
            <div class="message-moves">
                <MoveButton id words="Deliver" action=Action::Deliver class="primary first" />
                <MoveButton id words="Drop" action=Action::Drop />
                <MoveButton id words="Duplicate" action=Action::Duplicate />
                {talk}
            </div>
        }
    });

    view! {
        <PileChoices selected=id messages=pile.messages />
        {warning.map(|words| view! { <p>{t(words)}</p> })}
        {moves}
    }
}

/// A button for each message of a pile that has several.
#[component]
fn PileChoices(selected: u64, messages: Vec<WaitingMessage>) -> impl IntoView {
    let page = use_page();
    let all = messages.len();

    let choice = |(id, n): (u64, usize)| {
        view! {
            <button
                aria-label=t(text!("Message {n} of {all}", n, all))
                aria-pressed=(id == selected).to_string()
                on:click=move |_| page.inspect(Selection::Message(id))
            >
                {n}
            </button>
        }
    };
    let choices = messages.iter().map(|message| message.id).zip(1..).map(choice).collect_view();

    (all > 1).then(|| view! { <div class="pile-choices">{t("Oldest first:")} {choices}</div> })
}

/// The text in place of a card.
#[component]
fn Advice() -> impl IntoView {
    let page = use_page();
    let is_drawable = move || page.is_embed && draft::is_drawable(page);
    let inserts = move || session::inserts_moves(page);

    // A heading and two paragraphs. Before a later stop, the user is reading the story.
    let advice = Memo::new(move |_| match neighbour(page, true) {
        Some(_) if inserts() => [texts::HOW_TO_READ[0], texts::HOW_TO_READ[1], texts::HOW_TO_INSERT],
        Some(_) => texts::HOW_TO_READ,
        None if has_lost_messages(page) => ["Your move", texts::LOST, texts::HOW_MORE],
        None if is_write_unsent(page) => ["Your move", texts::NOT_SENT, texts::HOW_MORE],
        None => ["Your move", texts::HOW, texts::HOW_MORE],
    });
    let heading = move || match page.title.get() {
        title if advice.get()[0] == texts::HOW_TO_READ[0] && !title.is_empty() => title,
        _ => t(advice.get()[0]),
    };

    view! {
        <div class="board-advice" hidden=page.embed_options.readonly>
            <h3>{heading}</h3>
            <p>{move || t(advice.get()[1])}</p>
            <p>{move || t(advice.get()[2])}</p>
            <p hidden=move || page.watch(|_| !session::can_save(page))>{t(texts::HOW_TO_POINT)}</p>
            <When holds=is_drawable>
                <button on:click=move |_| draft::open(page)>{t("Edit the start")}</button>
            </When>
        </div>
    }
}

/// Returns true if the last message that was sent goes over a cut link. It has no card.
fn has_lost_messages(page: Page) -> bool {
    page.watch(|playback| {
        let world = playback.world();
        let is_last = |flight: &&Flight| flight.id == world.flights_sent() && flight.lost == Some(Loss::Cut);
        !WaitingPile::any(world) && world.flights().iter().any(is_last)
    })
}

/// Returns true if the last move was a request, and a follower's `nextIndex` is below the leader's last index.
fn is_write_unsent(page: Page) -> bool {
    page.watch(|playback| {
        let last = playback.scenario().steps.iter().take(playback.run().steps_done()).next_back();
        let is_write = last.is_some_and(|step| matches!(step.actions.last(), Some(Action::Request { .. })));
        let leader = playback.world().leading().and_then(|leader| leader.view());
        is_write
            && leader.is_some_and(|leader| leader.followers.iter().any(|follower| follower.next < leader.last.index))
    })
}

//! The card beside the picture: a waiting message with its moves, or a delivered one with the checks of its receiver.

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::WaitingPile;
use raft_sim_engine::world::network::{Flight, Loss, Place};
use raft_sim_explain::figure_2;
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::{Action, Select, Step, Who, text};

use super::stops::neighbour;
use super::story::{OpenCard, close_card, story};
use super::{draft, session, text as texts};
use crate::components::board::mark_deciding;
use crate::components::message_card::MessageCard;
use crate::dom::browser;
use crate::dom::flow::{Anew, When};
use crate::state::app_state::{Page, use_page};
use crate::state::facts::Facts;
use crate::state::playback::Playback;
use crate::text::language::t;

/// The content of the card.
#[derive(Clone, PartialEq)]
enum Shown {
    /// A waiting message, by its number, and its pile.
    Waiting(MessageFacts, u64, WaitingPile),
    /// The last delivery, and the number of the reply that it has caused.
    Delivered(MessageFacts, Option<u64>),
    Nothing,
}

fn shown(page: Page) -> Shown {
    let open = story(page).card.get();
    page.watch(|playback| {
        let (world, piles) = (playback.world(), WaitingPile::all(playback.world()));
        match open {
            OpenCard::Waiting(id) => {
                let flight = world.flights().into_iter().find(|flight| flight.id == id)?;
                let pile = piles.into_iter().find(|pile| (pile.from, pile.to) == (flight.from, flight.to))?;
                Some(Shown::Waiting(figure_2::fields(world, flight), id, pile))
            }
            OpenCard::Delivered if !page.embed_options.exam => {
                let card = last_delivery(playback)?;
                let mut replies = piles.iter().flat_map(|pile| &pile.messages).filter(|message| message.card.is_reply);
                let reply = replies.find(|it| it.id == world.flights_sent()).filter(|_| card.is_accepted.is_some());
                Some(Shown::Delivered(card, reply.map(|message| message.id)))
            }
            _ => None,
        }
    })
    .unwrap_or(Shown::Nothing)
}

/// The place of the card. It keeps its width, so the rows never move.
#[component]
pub(super) fn MessagePanel() -> impl IntoView {
    let page = use_page();
    let content = Memo::new(move |_| shown(page));
    mark_deciding(page, move || {
        content.with(|it| if let Shown::Delivered(card, _) = it { card.deciding } else { None })
    });
    let close = Some(Callback::new(move |()| close_card(page)));
    let card = move || match content.get() {
        Shown::Waiting(card, id, pile) => view! {
            <MessageCard facts=Facts::from(card) close>
                <WaitingMoves id pile />
            </MessageCard>
        }
        .into_any(),
        Shown::Delivered(card, Some(id)) if !page.embed_options.readonly => view! {
            <MessageCard facts=Facts::from(card) close>
                <MoveButton id words="Deliver the reply" action=Action::Deliver class="first" />
            </MessageCard>
        }
        .into_any(),
        Shown::Delivered(card, _) => view! { <MessageCard facts=Facts::from(card) close /> }.into_any(),
        Shown::Nothing => view! { <Advice /> }.into_any(),
    };
    view! {
        <div class="message-panel">
            <Anew view=card />
        </div>
    }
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
        <button class=class on:click=move |_| page.act_on_message(id, action)>
            {t(words)}
        </button>
    }
}

/// The moves for a waiting message, and the choice among those of its pile.
#[component]
fn WaitingMoves(id: u64, pile: WaitingPile) -> impl IntoView {
    let (page, all) = (use_page(), pile.messages.len());
    let choice = |(message, n): (&raft_sim_classroom::whiteboard::WaitingMessage, usize)| {
        let other = message.id;
        let open = move |_| {
            story(page).card.set(OpenCard::Waiting(other));
            browser::enter(".message-panel");
        };
        view! {
            <button
                aria-label=t(text!("Message {n} of {all}", n, all))
                aria-pressed=(other == id).to_string()
                on:click=open
            >
                {n}
            </button>
        }
    };
    let choices = (all > 1).then(|| {
        view! {
            <div class="pile-choices">
                {t("Oldest first:")} {pile.messages.iter().zip(1..).map(choice).collect_view()}
            </div>
        }
    });
    let talk = pile.from.server().zip(pile.to.server()).map(|(from, to)| {
        let (a, b) = (from.min(to), from.max(to));
        let settle = move |_| _ = page.act(Action::Settle(vec![Who::Server(a), Who::Server(b)]));
        view! { <button on:click=settle>{t(text!("Deliver all between {a} and {b}", a, b))}</button> }
    });
    let is_down = |end: Place| page.world(|world| world.server(end.server()?).filter(|it| !it.is_up()).map(|it| it.id));
    let warning =
        is_down(pile.to).map(|server| text!("{server} is down: a message that you deliver now is lost.", server));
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
        {choices}
        {warning.map(|words| view! { <p>{t(words)}</p> })}
        {moves}
    }
}

/// The text in place of a card.
#[component]
fn Advice() -> impl IntoView {
    let page = use_page();
    let is_drawable = move || page.is_embed && draft::is_drawable(page);
    let inserts = move || !page.is_embed && session::read(page, |it| it.editor.can_insert());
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

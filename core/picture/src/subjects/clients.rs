//! The clients that have a card. A story keeps all that have asked, but in a sandbox they would pile up.

use alloc::vec::Vec;

use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::{Operation, Outcome};

use crate::mentions::Mention;
use crate::moment::{ClientState, Moment};
use crate::view::{Arrangement, View};

/// The card of one client, or of several in the same state.
pub struct Card<'m> {
    pub owner: &'m ClientState<'m>,
    pub others: Vec<&'m ClientState<'m>>,
    /// True if the picture is about its owner, so that it is neither shared nor left out.
    is_subject: bool,
}

/// The state of a client's latest request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Waiting,
    Unanswered,
    Failed,
    Saved,
    /// Any other result, such as a value.
    Answered,
}

/// Returns the cards in the order of their names. In a sandbox, they are merged or dropped until `max_cards` remain,
/// except for those that the picture is about.
pub fn cards<'m>(moment: &'m Moment<'m>, view: &View<'_>, max_cards: usize) -> Vec<Card<'m>> {
    if view.arrangement == Arrangement::Logs {
        return Vec::new();
    }

    let card = |owner| Card { owner, others: Vec::new(), is_subject: is_subject(owner, moment, view) };
    let mut cards: Vec<Card<'m>> = moment.clients.iter().map(card).collect();
    cards.retain(|card| view.has_idle_clients || card.is_subject || card.owner.operation.is_some());

    if view.is_sandbox {
        cards.retain(|card| card.is_subject || !is_superseded(card.owner, moment));
        merge_cards(&mut cards, &|client, _| matches!(state(client), State::Unanswered | State::Failed));
        fit(&mut cards, max_cards);
    }
    cards
}

fn state(client: &ClientState<'_>) -> State {
    match client.verdict {
        None => State::Waiting,
        Some(Verdict::Unknown) => State::Unanswered,
        Some(Verdict::Failed) => State::Failed,
        Some(Verdict::Ok(Outcome::Done | Outcome::Token(_))) => State::Saved,
        Some(_) => State::Answered,
    }
}

fn is_subject(client: &ClientState<'_>, moment: &Moment<'_>, view: &View<'_>) -> bool {
    let is_named = view.selected_client == Some(client.id) || view.mentions.contains(&Mention::Client(client.id));
    let has_copies = moment.mechanisms.retry.as_ref().is_some_and(|retry| retry.client == client.id);
    let has_fault = client.is_wronged || client.is_paused || (has_copies && client.follows_doubled_write);
    is_named || (view.is_sandbox && has_fault)
}

/// Returns true if a client has its answer, and another one has a later answer of the same kind.
fn is_superseded(client: &ClientState<'_>, moment: &Moment<'_>) -> bool {
    // Answers can overtake each other, so a write whose value the leader has counts as later than any other.
    let recency = |client: &ClientState<'_>| (has_present_value(client, moment), client.ended, client.id);
    matches!(state(client), State::Saved | State::Answered)
        && moment.clients.iter().any(|other| state(other) == state(client) && recency(other) > recency(client))
}

fn has_present_value(client: &ClientState<'_>, moment: &Moment<'_>) -> bool {
    let Some(Operation::Set { key, value }) = client.operation else { return false };
    moment.leader().and_then(|leader| leader.store?.value(key)) == Some(&**value)
}

/// Gives up details until the cards have room. It merges the clients that wait for the same server, then drops the
/// finished ones from the oldest, and at last merges all that still wait.
fn fit(cards: &mut Vec<Card<'_>>, max_cards: usize) {
    if cards.len() > max_cards {
        merge_cards(cards, &|client, other| state(client) == State::Waiting && client.asked == other.asked);
    }

    while cards.len() > max_cards {
        let finished = (0..cards.len()).filter(|n| !cards[*n].is_subject && cards[*n].owner.verdict.is_some());
        let Some(oldest) = finished.min_by_key(|n| cards[*n].owner.ended) else {
            merge_cards(cards, &|_, _| true);
            return;
        };
        cards.remove(oldest);
    }
}

/// Joins the cards of clients that are in the same state and meet a condition.
fn merge_cards(cards: &mut Vec<Card<'_>>, belong_together: &dyn Fn(&ClientState<'_>, &ClientState<'_>) -> bool) {
    for card in core::mem::take(cards) {
        let can_merge = |earlier: &&mut Card<'_>| {
            let are_alike = state(earlier.owner) == state(card.owner) && belong_together(earlier.owner, card.owner);
            are_alike && !earlier.is_subject && !card.is_subject
        };
        match cards.iter_mut().find(can_merge) {
            Some(earlier) => earlier.others.extend([card.owner].into_iter().chain(card.others)),
            None => cards.push(card),
        }
    }
}

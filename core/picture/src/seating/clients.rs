//! The places of the clients: in the row of their server, in the free corners of the ring, or above the servers.

use alloc::vec::Vec;

use raft_sim_engine::world::kv_store::ClientId;

use super::board::ROOMY_WHITEBOARD;
use super::{Seating, WALL};
use crate::geometry::{Rect, bounded, point};
use crate::moment::{ClientState, Moment};
use crate::subjects::{Card, cards};
use crate::view::{Arrangement, View};

/// The part of a picture that has the clients. It holds for a whole run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum ClientPlace {
    /// A column on the left, in which each client is level with its server.
    Column,
    /// The left corners of a ring beside logs.
    Corners,
    /// A strip above the servers.
    #[default]
    Above,
}

/// The distance of a card from the left edge.
const MARGIN: f64 = 8.0;

/// The least and the greatest width of a card beside the servers.
const CARD_WIDTHS: (f64, f64) = (132.0, 200.0);

/// The width of a picture from which the cards beside the servers are large.
const WIDE: f64 = 1_150.0;

/// The height of a card with one line.
const LOW_CARD: f64 = 28.0;

/// The heights of a small and of a large card with two lines.
const HIGH_CARDS: (f64, f64) = (42.0, 54.0);

/// The space between two cards.
const GAP: f64 = 6.0;

/// The least and the greatest width of a card above the servers.
const LOW_CARD_WIDTHS: (f64, f64) = (170.0, 280.0);

/// The width in which the heading can name an exchange and its sender.
const NARROWEST_HEADING: f64 = 180.0;

/// The height that a column leaves to the heading and the key.
const AROUND_COLUMN: f64 = 58.0;

/// The length that a client's line needs to carry a token.
pub(super) const ROOM_FOR_TOKEN: f64 = 52.0;

/// The cards for which a sandbox always has room: one for each side of a wall.
const SANDBOX_CARDS: usize = 2;

/// The most cards in the column of a sandbox. More would no longer be near the rows of their servers.
const SANDBOX_COLUMN: usize = 4;

/// Returns the number of cards that need room. It includes later ones, so that no server moves when they come or go.
pub(super) fn card_count(moment: &Moment<'_>, view: &View<'_>) -> usize {
    if view.arrangement == Arrangement::Logs {
        return 0;
    }
    let count = cards(moment, view, SANDBOX_CARDS).len();
    // Under a heavy load, the charts need the height more than a client who may never ask.
    let expects_requests = count > 0 || (view.arrangement == Arrangement::Rows && !moment.is_heavy_load);
    if view.is_sandbox && expects_requests {
        count.max(SANDBOX_CARDS)
    } else if view.has_idle_clients && !view.is_whiteboard {
        count
    } else {
        count.max(view.extent.clients)
    }
}

/// Returns true if the height and the kind of a picture allow the clients a place. The width is up to the caller.
pub(super) fn allows(place: ClientPlace, moment: &Moment<'_>, view: &View<'_>) -> bool {
    let count = card_count(moment, view);
    // The editor of the whiteboard cannot know its later clients.
    let can_be_beside = count > 0 && (!view.is_whiteboard || view.extent.is_known());
    let lowest_card = if view.width >= WIDE { LOW_CARD } else { HIGH_CARDS.0 };
    match place {
        ClientPlace::Above => true,
        ClientPlace::Corners => can_be_beside && count <= 2,
        ClientPlace::Column if view.is_board && view.width < WIDE => false,
        ClientPlace::Column => can_be_beside && count as f64 * (lowest_card + GAP) + AROUND_COLUMN <= view.height,
    }
}

fn per_line(width: f64) -> usize {
    (((width - 12.0) / (LOW_CARD_WIDTHS.0 + GAP)) as usize).max(1)
}

/// Returns the right edge of the cards beside the servers.
pub(super) fn right_of_cards(view: &View<'_>) -> f64 {
    // Up to the width of the viewer, the logs need every pixel that the requests do not.
    let for_request = (56.0 + 8.0 * view.extent.longest_request as f64).min(152.0);
    MARGIN + bounded(CARD_WIDTHS.0 + (view.width - 880.0) / 4.0, CARD_WIDTHS.0.max(for_request), CARD_WIDTHS.1)
}

impl Seating {
    /// Returns the width of the clients' column; 0 without one.
    pub(crate) fn client_column(&self) -> f64 {
        if self.client_place == ClientPlace::Column { self.right_of_cards + 2.0 } else { 0.0 }
    }

    /// Returns the width that the cards beside the servers leave.
    pub(super) fn width_without_clients(&self) -> f64 {
        self.width - if self.client_place == ClientPlace::Above { 0.0 } else { self.right_of_cards }
    }

    /// Returns the height for the cards above the servers.
    pub(super) fn strip_height(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if self.client_place != ClientPlace::Above {
            return 0.0;
        }
        let awaits_client =
            view.is_whiteboard && view.arrangement != Arrangement::Logs && self.width >= ROOMY_WHITEBOARD;
        let count = card_count(moment, view).max(usize::from(awaits_client));
        count.div_ceil(per_line(self.width)) as f64 * (LOW_CARD + GAP)
    }

    /// Returns true if the heading has no room right of the cards above the servers.
    pub(super) fn cards_fill_their_line(&self, moment: &Moment<'_>, view: &View<'_>) -> bool {
        let cards = card_count(moment, view) as f64 * (LOW_CARD_WIDTHS.0 + GAP);
        self.client_place == ClientPlace::Above && cards + NARROWEST_HEADING + 16.0 > self.width
    }

    fn room_for_cards(&self) -> usize {
        if self.client_place != ClientPlace::Column {
            return SANDBOX_CARDS;
        }
        (((self.height - AROUND_COLUMN) / (HIGH_CARDS.0 + GAP)) as usize).clamp(SANDBOX_CARDS, SANDBOX_COLUMN)
    }

    /// Returns the client whose card shows this one.
    pub(crate) fn owner_of_card(&self, client: ClientId) -> ClientId {
        self.shared_cards.iter().find(|(other, _)| *other == client).map_or(client, |(_, owner)| *owner)
    }

    /// Gives each visible client its card, and the heading its place.
    pub(super) fn seat_clients(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let cards = cards(moment, view, self.room_for_cards());
        for Card { owner, others, .. } in &cards {
            self.shared_cards.extend(others.iter().map(|other| (other.id, owner.id)));
        }
        let clients: Vec<_> = cards.iter().map(|card| card.owner).collect();
        self.clients = clients.iter().map(|client| (client.id, Rect::default())).collect();
        self.heading = point(12.0, 18.0);
        match self.client_place {
            ClientPlace::Column => self.seat_in_column(&self.wishes(moment, &clients)),
            ClientPlace::Corners => self.seat_in_corners(&self.wishes(moment, &clients), view),
            ClientPlace::Above => self.seat_above(moment, view),
        }
    }

    /// Returns each client's position among the clients, with the height at which it would like to be. Those that have
    /// asked a server come first.
    fn wishes(&self, moment: &Moment<'_>, clients: &[&ClientState<'_>]) -> Vec<(usize, f64)> {
        // The next request goes to the leader. Further idle clients have no reason to follow it around.
        let mut next_server = moment.leader().or(moment.servers.first()).map(|server| server.id);
        let mut wishes = Vec::new();
        for has_asked in [true, false] {
            for (n, client) in clients.iter().enumerate().filter(|(_, client)| client.asked.is_some() == has_asked) {
                let seat = client.asked.or_else(|| next_server.take()).and_then(|id| self.seat(id));
                wishes.push((n, seat.map_or(self.rows_bottom(), |seat| self.height_of_card_for(seat))));
            }
        }
        wishes
    }

    /// Puts each client at its height, or as near to it as the others allow.
    fn seat_in_column(&mut self, wishes: &[(usize, f64)]) {
        let needed = |card: f64| wishes.len() as f64 * (card + GAP) + AROUND_COLUMN;
        let height = if self.width >= WIDE && needed(HIGH_CARDS.1) <= self.height {
            HIGH_CARDS.1
        } else if needed(HIGH_CARDS.0) <= self.height {
            HIGH_CARDS.0
        } else {
            LOW_CARD
        };
        let (first, last) = (32.0 + height / 2.0, self.height - 26.0 - height / 2.0);
        let mut middles = Vec::new();
        for (_, wish) in wishes {
            middles.extend(self.free_height(bounded(*wish, first, last), &middles, height + GAP, (first, last)));
        }
        for (seated, (n, _)) in wishes.iter().enumerate() {
            // The gaps of a crowded column can be too small for the last cards.
            let y = if middles.len() == wishes.len() { middles[seated] } else { first + *n as f64 * (height + GAP) };
            self.clients[*n].1 = Rect::new(MARGIN, y - height / 2.0, self.right_of_cards, y + height / 2.0);
        }
    }

    /// Returns the height nearest to a wish that is a step away from those that are taken, if possible in its island.
    fn free_height(&self, wish: f64, taken: &[f64], step: f64, (first, last): (f64, f64)) -> Option<f64> {
        let heights = [wish].into_iter().chain(taken.iter().flat_map(|y| [y + step, y - step]));
        let heights = heights.chain(self.servers.iter().map(|seat| seat.at.y));
        let is_on_wall = |y: f64| self.islands.iter().skip(1).any(|it| (it.top - WALL / 2.0 - y).abs() < step / 2.0);
        let is_free = |y: &f64| (first..=last).contains(y) && taken.iter().all(|other| (other - y).abs() > step - 0.1);
        let island = |y: f64| self.islands.iter().position(|island| (island.top..island.bottom).contains(&y));
        heights.filter(is_free).min_by_key(|y| (island(*y) != island(wish), is_on_wall(*y), (y - wish).abs() as u32))
    }

    /// Puts the clients beside the first and the last row. A single one takes the corner that is nearer to its server.
    fn seat_in_corners(&mut self, wishes: &[(usize, f64)], view: &View<'_>) {
        let half = HIGH_CARDS.0 / 2.0;
        let missing_rows = view.extent.servers.saturating_sub(self.servers.len()) as f64;
        let inset = (self.pitch / 2.0).max(self.half.y);
        // A card moves away from the server in the next row, as far as the heading and the key allow.
        let upper = (self.rows_top() + inset - 6.0).max(32.0 + half);
        let lower = (self.rows_bottom() + missing_rows * self.pitch - inset + 6.0).min(self.height - 24.0 - half);
        let is_first_above = match wishes {
            [(_, one), (_, other)] => one <= other,
            _ => wishes.iter().all(|(_, y)| *y <= (upper + lower + self.pitch) / 2.0),
        };
        for ((n, _), middle) in wishes.iter().zip(if is_first_above { [upper, lower] } else { [lower, upper] }) {
            self.clients[*n].1 = Rect::new(MARGIN, middle - half, self.right_of_cards, middle + half);
        }
    }

    /// Puts the clients side by side. The heading is above or beside them, so that their lines do not cross it.
    fn seat_above(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let count = if view.is_sandbox { self.clients.len() } else { card_count(moment, view) };
        let columns = per_line(self.width).min(count).max(1);
        // An attempt and a waiting time need more room.
        let widest =
            LOW_CARD_WIDTHS.1 + if moment.mechanisms.set.is_empty() || view.is_whiteboard { GAP } else { 110.0 };
        let mut width = ((self.width - 12.0) / columns as f64).min(widest);
        let mut top = 7.0;
        if view.is_board {
            // A board has no such lines.
            self.heading.y += self.strip_height(moment, view);
        } else if self.has_own_heading {
            top += 25.0;
        } else if count > 0 {
            let wanted = if count == 1 { self.width * 0.48 } else { NARROWEST_HEADING + 10.0 };
            let for_heading = wanted.min(self.width - 12.0 - count as f64 * (LOW_CARD_WIDTHS.0 + GAP));
            width = width.min((self.width - 12.0 - for_heading) / count as f64);
            self.heading = point(count as f64 * width + 10.0, top + LOW_CARD / 2.0);
        }
        for (n, (_, card)) in self.clients.iter_mut().enumerate() {
            let corner = point(MARGIN + (n % columns) as f64 * width, top + (n / columns) as f64 * (LOW_CARD + GAP));
            *card = Rect::new(0.0, 0.0, width - GAP, LOW_CARD).moved(corner);
        }
    }
}

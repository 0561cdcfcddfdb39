//! The positions of the clients' cards: in the row of their server, in the free corners of the ring, or above the
//! servers. `story_clients.rs` chooses among these places for a whole story.
//!
//! Beside the servers, each card has a [`Wish`]. The cards take their positions in turn, each as near to its wish as
//! the earlier ones allow.
//!
//! In a sandbox, a client can ask another server at any time, and its card must not follow it around. A visible card
//! therefore keeps its place, until a new wall divides the servers beside it.

use alloc::vec::Vec;
use core::ops::RangeInclusive;

use raft_sim_engine::world::kv_store::ClientId;

use super::board::ROOMY_WHITEBOARD;
use super::{Island, Seating, WALL};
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

/// The preferred position of a card beside the servers.
struct Wish {
    /// The card's index in [`Seating::clients`].
    card: usize,
    /// The y of its middle.
    y: f64,
}

/// The distance of a card from the left edge.
pub(super) const MARGIN: f64 = 8.0;

/// The width that the margins take from a line of cards above the servers.
const STRIP_MARGINS: f64 = 12.0;

/// The limits for the width of a card beside the servers.
const MIN_CARD_WIDTH: f64 = 132.0;
const MAX_CARD_WIDTH: f64 = 200.0;

/// The width of a picture from which the cards beside the servers are large.
const WIDE: f64 = 1_150.0;

/// The usual width of the picture in the viewer. Up to it, the logs have no width to spare.
const VIEWER_WIDTH: f64 = 880.0;

/// The height of a card with one line.
const LOW_CARD: f64 = 28.0;

/// The heights of a card with two lines.
pub(super) const SMALL_CARD: f64 = 42.0;
const LARGE_CARD: f64 = 54.0;

/// The space between two cards.
pub(super) const GAP: f64 = 6.0;

/// The limits for the width of a card above the servers.
const MIN_STRIP_CARD_WIDTH: f64 = 170.0;
const MAX_STRIP_CARD_WIDTH: f64 = 280.0;

/// The width in which the heading can name an exchange and its sender.
const NARROWEST_HEADING: f64 = 180.0;

/// The height that a column leaves to the heading.
pub(super) const ABOVE_COLUMN: f64 = 32.0;

/// The height that a column leaves to the key.
pub(super) const UNDER_COLUMN: f64 = 26.0;

const AROUND_COLUMN: f64 = ABOVE_COLUMN + UNDER_COLUMN;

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

/// Returns true if the clients can be in this part of a picture. The caller checks that the servers and logs still fit.
pub(super) fn allows(place: ClientPlace, moment: &Moment<'_>, view: &View<'_>) -> bool {
    let count = card_count(moment, view);
    // The whiteboard's editor does not know how many clients will come, so they stay above the servers.
    let can_be_beside = count > 0 && (!view.is_whiteboard || view.extent.is_known());
    let lowest_card = if view.width >= WIDE { LOW_CARD } else { SMALL_CARD };

    match place {
        ClientPlace::Above => true,
        ClientPlace::Corners => can_be_beside && count <= 2,
        ClientPlace::Column if view.is_board && view.width < WIDE => false,
        ClientPlace::Column => can_be_beside && column_height(count, lowest_card) <= view.height,
    }
}

/// Returns the height of a picture that has just enough room for a column of cards.
fn column_height(count: usize, card_height: f64) -> f64 {
    count as f64 * (card_height + GAP) + AROUND_COLUMN
}

/// Returns true if a y is at least a `step` away from those that are taken.
fn is_apart(y: f64, taken: &[f64], step: f64) -> bool {
    let tolerance = 0.1;
    taken.iter().all(|other| (other - y).abs() > step - tolerance)
}

fn cards_per_line(width: f64) -> usize {
    (((width - STRIP_MARGINS) / (MIN_STRIP_CARD_WIDTH + GAP)) as usize).max(1)
}

/// Returns the right edge of the cards beside the servers.
pub(super) fn right_of_cards(view: &View<'_>) -> f64 {
    // A card grows for a long request, or by a quarter of the width that the picture has beyond that of the viewer.
    let beyond_viewer = view.width - VIEWER_WIDTH;
    // A request needs its padding and 8 px for each letter.
    let for_request = (56.0 + 8.0 * view.extent.longest_request as f64).min(152.0);
    MARGIN + bounded(MIN_CARD_WIDTH + beyond_viewer / 4.0, MIN_CARD_WIDTH.max(for_request), MAX_CARD_WIDTH)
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

        // A roomy whiteboard keeps a line free for its first client.
        let awaits_client =
            view.is_whiteboard && view.arrangement != Arrangement::Logs && self.width >= ROOMY_WHITEBOARD;
        let count = card_count(moment, view).max(usize::from(awaits_client));
        count.div_ceil(cards_per_line(self.width)) as f64 * (LOW_CARD + GAP)
    }

    /// Returns true if the heading has no room right of the cards above the servers.
    pub(super) fn cards_fill_their_line(&self, moment: &Moment<'_>, view: &View<'_>) -> bool {
        let cards_width = card_count(moment, view) as f64 * (MIN_STRIP_CARD_WIDTH + GAP);
        self.client_place == ClientPlace::Above && cards_width + NARROWEST_HEADING + 2.0 * MARGIN > self.width
    }

    fn max_sandbox_cards(&self) -> usize {
        if self.client_place != ClientPlace::Column {
            return SANDBOX_CARDS;
        }
        (((self.height - AROUND_COLUMN) / (SMALL_CARD + GAP)) as usize).clamp(SANDBOX_CARDS, SANDBOX_COLUMN)
    }

    /// Returns the client whose card shows this one.
    pub(crate) fn owner_of_card(&self, client: ClientId) -> ClientId {
        self.shared_cards.iter().find(|(other, _)| *other == client).map_or(client, |(_, owner)| *owner)
    }

    /// Gives each visible client its card, and the heading its position. The servers must have theirs already.
    pub(super) fn seat_clients(&mut self, earlier: &Seating, moment: &Moment<'_>, view: &View<'_>) {
        let cards = cards(moment, view, self.max_sandbox_cards());
        for Card { owner, others, .. } in &cards {
            self.shared_cards.extend(others.iter().map(|other| (other.id, owner.id)));
        }

        let clients: Vec<_> = cards.iter().map(|card| card.owner).collect();
        self.clients = clients.iter().map(|client| (client.id, Rect::default())).collect();

        let kept: Vec<_> = clients.iter().map(|client| self.kept_card(client.id, earlier)).collect();
        self.fill_slots(&kept, earlier);

        self.heading = point(12.0, 18.0);
        if view.extent.is_known() && !view.is_chapter() && !view.is_board && self.seat_for_story(moment, view) {
            return;
        }
        match self.client_place {
            ClientPlace::Column => {
                let stay = |card: usize| Some(Wish { card, y: earlier.clients[kept[card]?].1.centre().y });
                let mut wishes: Vec<_> = (0..clients.len()).filter_map(stay).collect();
                let staying = wishes.len();
                wishes.extend(self.wishes(moment, view, &clients).into_iter().filter(|it| kept[it.card].is_none()));
                self.seat_in_column(&wishes, staying);
            }
            ClientPlace::Corners => {
                let chooses_side = self.islands.len() > 1 && kept.iter().all(Option::is_none);
                let wishes =
                    if !view.is_sandbox || chooses_side { self.wishes(moment, view, &clients) } else { Vec::new() };
                self.seat_in_corners(&wishes, view);
            }
            ClientPlace::Above => self.seat_above(moment, view),
        }
    }

    /// Returns the index of a client's card in an earlier seating, if the card keeps its place.
    fn kept_card(&self, client: ClientId, earlier: &Seating) -> Option<usize> {
        let has_new_sides = self.islands.len() > earlier.islands.len() && self.client_place != ClientPlace::Above;
        if !self.is_sandbox || self.client_place != earlier.client_place || has_new_sides {
            return None;
        }
        earlier.clients.iter().position(|(id, _)| *id == client)
    }

    /// Leaves each `kept` card in its slot if that still has room, and gives each other card the first free one.
    fn fill_slots(&mut self, kept: &[Option<usize>], earlier: &Seating) {
        let slots = 0..kept.len().max(SANDBOX_CARDS);
        let kept_slot = |card: &Option<usize>| Some(earlier.card_slots[(*card)?]).filter(|slot| slots.contains(slot));
        let taken: Vec<_> = kept.iter().map(kept_slot).collect();

        let mut free = slots.filter(|slot| !taken.contains(&Some(*slot)));
        for slot in &taken {
            self.card_slots.extend(slot.or_else(|| free.next()));
        }
    }

    /// Returns a wish for each client. Those that have asked a server come first.
    fn wishes(&self, moment: &Moment<'_>, view: &View<'_>, clients: &[&ClientState<'_>]) -> Vec<Wish> {
        // A beginner knows a client by its place, so in a chapter C1 keeps the first row, C2 the second, and so on.
        if view.is_chapter() {
            let row_y = |row| self.servers.iter().find(|seat| seat.row == row).map(|seat| self.card_y_for(seat));
            return (0..clients.len())
                .map(|card| Wish { card, y: row_y(card).unwrap_or(self.rows_bottom()) })
                .collect();
        }

        // The next request goes to the leader. Further idle clients have no reason to follow it around.
        let mut next_server = moment.leader().or(moment.servers.first()).map(|server| server.id);

        let mut wishes = Vec::new();
        for has_asked in [true, false] {
            for (card, client) in clients.iter().enumerate() {
                if client.asked.is_some() != has_asked {
                    continue;
                }
                let server = if has_asked { client.asked } else { next_server.take() };
                let seat = server.and_then(|id| self.seat(id));
                wishes.push(Wish { card, y: seat.map_or(self.rows_bottom(), |seat| self.card_y_for(seat)) });
            }
        }
        wishes
    }

    /// Returns the height of the cards in a column of so many.
    pub(super) fn card_height(&self, count: usize) -> f64 {
        if self.width >= WIDE && column_height(count, LARGE_CARD) <= self.height {
            LARGE_CARD
        } else if column_height(count, SMALL_CARD) <= self.height {
            SMALL_CARD
        } else {
            LOW_CARD
        }
    }

    /// Gives each card a free place near its wish. The first `staying` wishes are the places that these cards have.
    fn seat_in_column(&mut self, wishes: &[Wish], staying: usize) {
        let height = self.card_height(wishes.len());
        let step = height + GAP;
        let min_y = ABOVE_COLUMN + height / 2.0;
        let max_y = self.height - UNDER_COLUMN - height / 2.0;

        let mut middles = Vec::new();
        for (n, wish) in wishes.iter().enumerate() {
            let y = bounded(wish.y, min_y, max_y);
            let stays = n < staying && is_apart(y, &middles, step);
            middles.extend(if stays { Some(y) } else { self.nearest_free_y(y, &middles, step, min_y..=max_y) });
        }

        // The gaps of a crowded column can be too small for the last cards. All are then stacked from the top.
        let all_fit = middles.len() == wishes.len();
        for (n, wish) in wishes.iter().enumerate() {
            let y = if all_fit { middles[n] } else { min_y + wish.card as f64 * step };
            self.clients[wish.card].1 = Rect::new(MARGIN, y - height / 2.0, self.right_of_cards, y + height / 2.0);
        }
    }

    /// Returns a y within `limits` that is at least a `step` away from those that are taken.
    fn nearest_free_y(&self, wish: f64, taken: &[f64], step: f64, limits: RangeInclusive<f64>) -> Option<f64> {
        let next_to_cards = taken.iter().flat_map(|y| [y + step, y - step]);
        let level_with_servers = self.servers.iter().map(|seat| seat.at.y);
        let candidates = [wish].into_iter().chain(next_to_cards).chain(level_with_servers);

        let is_free = |y: &f64| limits.contains(y) && is_apart(*y, taken, step);

        // The island matters most, and the distance least.
        candidates.filter(is_free).min_by_key(|&y| {
            let leaves_island = self.island_at(y) != self.island_at(wish);
            let mut walls = self.islands.iter().skip(1).map(|island| island.top - WALL / 2.0);
            let is_on_wall = walls.any(|wall| (wall - y).abs() < step / 2.0);
            (leaves_island, is_on_wall, (y - wish).abs() as u32)
        })
    }

    fn island_at(&self, y: f64) -> Option<usize> {
        self.islands.iter().position(|island| (island.top..island.bottom).contains(&y))
    }

    /// Puts the clients beside the first and the last row: by their wishes, or else by their slots. A single wish gets
    /// the nearer corner. [`allows`] ensures that at most two cards need room.
    fn seat_in_corners(&mut self, wishes: &[Wish], view: &View<'_>) {
        let half = SMALL_CARD / 2.0;
        let missing_rows = view.extent.servers.saturating_sub(self.servers.len()) as f64;
        let [upper, lower] = self.corners(self.rows_top(), self.rows_bottom() + missing_rows * self.pitch);

        let is_first_above = match wishes {
            [first, second] => first.y <= second.y,
            _ => wishes.iter().all(|wish| wish.y <= (upper + lower + self.pitch) / 2.0),
        };
        for (wish, slot) in wishes.iter().zip(if is_first_above { [0, 1] } else { [1, 0] }) {
            self.card_slots[wish.card] = slot;
        }

        for ((_, card), slot) in self.clients.iter_mut().zip(&self.card_slots) {
            let y = if *slot == 0 { upper } else { lower };
            *card = Rect::new(MARGIN, y - half, self.right_of_cards, y + half);
        }
    }

    /// Returns the y of the two cards beside rows with these edges.
    pub(super) fn corners(&self, rows_top: f64, rows_bottom: f64) -> [f64; 2] {
        let half = SMALL_CARD / 2.0;
        // A card moves away from the server in the next row, as far as the heading and the key allow.
        let nudge = 6.0;
        let inset = (self.pitch / 2.0).max(self.half.y) - nudge;
        [(rows_top + inset).max(ABOVE_COLUMN + half), (rows_bottom - inset).min(self.height - 24.0 - half)]
    }

    /// Puts the clients side by side. The heading is above or beside them, so that their lines do not cross it.
    pub(super) fn seat_above(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let used_slots = self.card_slots.iter().max().map_or(0, |last| last + 1);
        let count = if view.is_sandbox { used_slots } else { card_count(moment, view) };
        let columns = cards_per_line(self.width).min(count).max(1);
        let strip_width = self.width - STRIP_MARGINS;

        // With mechanisms, a card can also show the number of its attempt and its waiting time.
        let is_plain = moment.mechanisms.set.is_empty() || view.is_whiteboard;
        let max_width = MAX_STRIP_CARD_WIDTH + if is_plain { GAP } else { 110.0 };
        let mut width = (strip_width / columns as f64).min(max_width);

        let mut top = 7.0;
        if view.is_board {
            // The clients of a board have no lines, so the heading goes under them.
            self.heading.y += self.strip_height(moment, view);
        } else if self.has_own_heading {
            top += 25.0;
        } else if count > 0 {
            // The cards shrink, so that the heading fits on their right.
            let wanted = if count == 1 { self.width * 0.48 } else { NARROWEST_HEADING + 10.0 };
            let for_heading = wanted.min(strip_width - count as f64 * (MIN_STRIP_CARD_WIDTH + GAP));
            width = width.min((strip_width - for_heading) / count as f64);
            self.heading = point(count as f64 * width + 10.0, top + LOW_CARD / 2.0);
        }

        for ((_, card), n) in self.clients.iter_mut().zip(&self.card_slots) {
            let corner = point(MARGIN + (n % columns) as f64 * width, top + (n / columns) as f64 * (LOW_CARD + GAP));
            *card = Rect::new(0.0, 0.0, width - GAP, LOW_CARD).moved(corner);
        }
    }

    /// Returns the x from which the foot of an island is free of cards.
    pub(crate) fn foot_start(&self, island: &Island) -> f64 {
        let foot = island.rows_bottom..island.rows_bottom + island.foot;
        let in_foot = self.clients.iter().filter(|(_, card)| foot.contains(&card.top));
        in_foot.map(|(_, card)| card.right).fold(0.0, f64::max) + GAP
    }
}

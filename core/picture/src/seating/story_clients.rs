//! The cards of a story's clients, which keep their places from the first stop to the last.
//!
//! The servers move when a wall comes or goes, so a place depends only on the [`OuterRows`] and on the client's
//! [`Home`].

use alloc::vec::Vec;

use raft_sim_engine::world::kv_store::ClientId;

use super::clients::{ABOVE_COLUMN, ClientPlace, GAP, MARGIN, SMALL_CARD, UNDER_COLUMN};
use super::{Seating, TIGHT};
use crate::extent::Home;
use crate::geometry::Rect;
use crate::moment::Moment;
use crate::view::{Arrangement, View};

/// The height of a card under the rows.
const FOOT_CARD: f64 = 22.0;

/// The share of the picture's width that such a card takes, and its limit. The facts of the cluster need the rest.
const FOOT_CARD_SHARE: f64 = 0.42;
const MAX_FOOT_CARD_WIDTH: f64 = 200.0;

/// The rows at the moments of a story that have the most walls and servers.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct OuterRows {
    pub top: f64,
    pub bottom: f64,
    /// The further height that a wall puts between two rows.
    pub divider: f64,
    /// The height by which a disc sticks out above and under them.
    pub overhang: f64,
}

impl Seating {
    /// Places the cards. Returns false if the story's extent does not know all of them, as after a reader's own request.
    pub(super) fn seat_for_story(&mut self, moment: &Moment<'_>, view: &View<'_>) -> bool {
        let mut homes = view.extent.homes();
        let place_of = |id: ClientId, homes: &[(ClientId, Home)]| homes.iter().position(|(own, _)| *own == id);
        if self.client_place != ClientPlace::Above {
            homes.sort_by_key(|(_, home)| home.row);
        }
        let Some(slots) = self.clients.iter().map(|(id, _)| place_of(*id, &homes)).collect() else { return false };
        self.card_slots = slots;

        let (middles, height) = match self.client_place {
            ClientPlace::Above => {
                self.seat_above(moment, view);
                // Two figures side by side have their clients in the same place.
                if !view.is_figure(moment) {
                    self.move_under_wall(&homes, view);
                }
                return true;
            }
            ClientPlace::Corners => (self.middles_in_corners(&homes), SMALL_CARD),
            ClientPlace::Column => (self.middles_in_column(&homes), self.card_height(homes.len())),
        };
        for ((_, card), slot) in self.clients.iter_mut().zip(&self.card_slots) {
            let y = middles[(*slot).min(middles.len() - 1)];
            *card = Rect::new(MARGIN, y - height / 2.0, self.right_of_cards, y + height / 2.0);
        }
        true
    }

    fn y_of(&self, home: Home) -> f64 {
        let OuterRows { top, divider, .. } = self.outer_rows;
        top + (f64::from(home.row) + 0.5) * self.pitch + f64::from(home.island) * divider
    }

    /// Returns the upper and the lower corner, or the nearer one for a single client.
    fn middles_in_corners(&self, homes: &[(ClientId, Home)]) -> Vec<f64> {
        let OuterRows { top, bottom, overhang, .. } = self.outer_rows;
        let [upper, lower] = self.corners(top - overhang, bottom + overhang);
        match homes {
            [(_, home)] if self.y_of(*home) > (upper + lower + self.pitch) / 2.0 => [lower].into(),
            _ => [upper, lower].into(),
        }
    }

    /// Returns a y for each home, from the top. Cards that would overlap move apart.
    fn middles_in_column(&self, homes: &[(ClientId, Home)]) -> Vec<f64> {
        let height = self.card_height(homes.len());
        let mut middles: Vec<f64> = homes.iter().map(|(_, home)| self.y_of(*home)).collect();

        let mut highest = ABOVE_COLUMN + height / 2.0;
        for y in &mut middles {
            *y = y.max(highest);
            highest = *y + height + GAP;
        }
        let mut lowest = self.height - UNDER_COLUMN - height / 2.0;
        for y in middles.iter_mut().rev() {
            *y = y.min(lowest);
            lowest = *y - height - GAP;
        }
        middles
    }

    /// Moves the card of one client that asks behind the last wall under the rows, so that its line crosses no wall.
    fn move_under_wall(&mut self, homes: &[(ClientId, Home)], view: &View<'_>) {
        // Some facts leave no room in a foot that is narrow, or that also has the key.
        let is_foot_tight = self.width < TIGHT || self.legend_y.is_none();
        let has_long_facts = self.reserved.rails > 0.0 || view.extent.has_long_facts;
        if self.arrangement != Arrangement::Rows || view.extent.islands != 2 || (is_foot_tight && has_long_facts) {
            return;
        }

        let Some((client, _)) = homes.iter().rfind(|(_, home)| home.island > 0) else { return };
        if let Some((_, card)) = self.clients.iter_mut().find(|(id, _)| id == client) {
            let top = self.outer_rows.bottom + self.outer_rows.overhang + 2.0;
            let right = MARGIN + (self.width * FOOT_CARD_SHARE).min(MAX_FOOT_CARD_WIDTH);
            *card = Rect::new(MARGIN, top, right, top + FOOT_CARD);
        }
    }
}

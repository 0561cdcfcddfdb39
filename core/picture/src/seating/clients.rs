//! The places of the clients: in a column on the left, or in a narrow picture above the servers.

use alloc::vec::Vec;

use super::{CLIENT_TRUNK, Seating};
use crate::geometry::{Rect, bounded, point};
use crate::moment::{ClientState, Moment};
use crate::view::{Arrangement, View};

/// The width of a picture from which the clients have a column.
const WIDE_ENOUGH: f64 = 1_150.0;

/// The width of the column, and of a card in it.
const COLUMN: (f64, f64) = (212.0, 192.0);

/// The heights of a card with one and with two lines.
const CARDS: (f64, f64) = (28.0, 54.0);

/// The space between two cards.
const GAP: f64 = 6.0;

/// The width of a card above the servers: the least, and the most.
const CHIP: (f64, f64) = (170.0, 280.0);

fn visible<'m>(moment: &'m Moment<'_>, view: &View<'_>) -> Vec<&'m ClientState<'m>> {
    let shows = |client: &&ClientState<'_>| {
        view.arrangement != Arrangement::Logs && (view.has_idle_clients || client.operation.is_some())
    };
    moment.clients.iter().filter(shows).collect()
}

/// Returns the number of cards that need room.
fn seats(moment: &Moment<'_>, view: &View<'_>) -> usize {
    match visible(moment, view).len() {
        // Under a heavy load, the charts need the height more than a client who may never ask.
        0 if view.arrangement != Arrangement::Logs && !moment.is_heavy_load => view.extent.idle_clients,
        count => count,
    }
}

/// Returns true if the clients have a column.
pub(super) fn has_column(moment: &Moment<'_>, view: &View<'_>) -> bool {
    let count = seats(moment, view) as f64;
    !view.is_whiteboard && view.width >= WIDE_ENOUGH && count > 0.0 && count * (CARDS.0 + GAP) + 64.0 <= view.height
}

fn per_line(width: f64) -> usize {
    (((width - 12.0) / (CHIP.0 + GAP)) as usize).max(1)
}

/// Returns true if the only card shares its line with the heading, because a ring needs the height.
fn is_beside_heading(moment: &Moment<'_>, view: &View<'_>) -> bool {
    view.arrangement == Arrangement::Ring && view.width >= 560.0 && seats(moment, view) == 1
}

/// Returns the height for the cards above the heading.
pub(super) fn strip_height(moment: &Moment<'_>, view: &View<'_>, width: f64) -> f64 {
    if has_column(moment, view) {
        return 0.0;
    }
    if is_beside_heading(moment, view) {
        return GAP;
    }
    let mut count = seats(moment, view);
    // The clients of a drawn story appear with their first request, which must not move the rows.
    if view.is_whiteboard && view.arrangement != Arrangement::Logs {
        count = count.max(view.extent.clients).max(usize::from(width >= 640.0));
    }
    count.div_ceil(per_line(width)) as f64 * (CARDS.0 + GAP)
}

/// Returns the left edge of a ring beside logs. The lines of the clients run left of it.
pub(super) fn room_for_lines(seating: &Seating) -> f64 {
    if seating.has_client_column { COLUMN.0 + 70.0 } else { CLIENT_TRUNK + 7.0 }
}

impl Seating {
    /// Returns the width of the clients' column; 0 without one.
    pub(crate) fn client_column(&self) -> f64 {
        if self.has_client_column { COLUMN.0 } else { 0.0 }
    }

    /// Gives each visible client its card, and puts the heading under or beside the cards.
    pub(super) fn seat_clients(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let clients = visible(moment, view);
        let strip = strip_height(moment, view, self.width);
        self.heading = point(self.client_column() + CLIENT_TRUNK + 6.0, strip + 18.0);
        if self.has_client_column {
            return self.seat_in_column(moment, clients);
        }
        let columns = per_line(self.width).min(clients.len()).max(1);
        // An attempt and a waiting time need more room.
        let widest = CHIP.1 + if moment.mechanisms.set.is_empty() || view.is_whiteboard { GAP } else { 110.0 };
        let mut width = ((self.width - 12.0) / columns as f64).min(widest);
        if is_beside_heading(moment, view) {
            width = width.min(self.width / 2.0 - 50.0);
            self.heading = point(width + 16.0, 7.0 + CARDS.0 / 2.0);
        }
        for (n, client) in clients.into_iter().enumerate() {
            let corner = point(9.0 + (n % columns) as f64 * width, 7.0 + (n / columns) as f64 * (CARDS.0 + GAP));
            self.clients.push((client.id, Rect::new(0.0, 0.0, width - GAP, CARDS.0).moved(corner)));
        }
    }

    /// Puts each client into the row of the server that it has asked, or as near to it as the others allow.
    fn seat_in_column(&mut self, moment: &Moment<'_>, clients: Vec<&ClientState<'_>>) {
        let wanted = |client: &ClientState<'_>| {
            let server = client.asked.or(moment.leader().map(|leader| leader.id));
            server.and_then(|id| self.seat(id)).or(self.servers.first()).map_or(0.0, |seat| seat.at.y)
        };
        let mut left: Vec<(f64, usize)> = clients.iter().enumerate().map(|(n, client)| (wanted(client), n)).collect();
        let is_tall = clients.len() as f64 * (CARDS.1 + GAP) + 64.0 <= self.height;
        let high = if is_tall { CARDS.1 } else { CARDS.0 };
        self.clients = clients.iter().map(|client| (client.id, Rect::default())).collect();
        let mut free = 28.0;
        while let Some(next) = (0..left.len()).min_by_key(|n| left[*n].0 as u32) {
            let lowest = self.height - 28.0 - left.len() as f64 * (high + GAP);
            let (y, n) = left.remove(next);
            let top = bounded(y - high / 2.0, free, lowest);
            self.clients[n].1 = Rect::new(COLUMN.0 - COLUMN.1 - 4.0, top, COLUMN.0 - 4.0, top + high);
            free = top + high + GAP;
        }
    }
}

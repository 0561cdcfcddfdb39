//! The animation from one seating to another, here called a *slide*. A *share* is its progress, from 0 to 1.

use super::{Island, Seating};
use crate::geometry::{Rect, mix, point};
use crate::view::Arrangement;

/// The share of a slide after which the rows have parted, so that a new wall can appear between them.
const PARTED: f64 = 0.8;

/// The greatest sideways detour of a server that passes another one, in half widths of a server.
const SWERVE: f64 = 2.6;

impl Seating {
    /// Returns true if this seating can slide to another: it has the same width and the same servers, and they or the
    /// clients of a story are somewhere else. In a sandbox, a server can also join, and rails can come or go.
    pub fn slides_to(&self, other: &Seating) -> bool {
        let mut seats = self.servers.iter().zip(&other.servers);
        let gains_server =
            other.is_sandbox && !self.servers.is_empty() && self.servers.len() + 1 == other.servers.len();
        let has_same_count = self.servers.len() == other.servers.len();
        let has_same_servers =
            (has_same_count || gains_server) && seats.clone().all(|(here, there)| here.id == there.id);
        if self.width != other.width || !has_same_servers {
            return false;
        }

        let has_moved_server = seats.any(|(here, there)| here.at.distance(there.at) > 1.0);
        let has_other_rails = other.is_sandbox && self.reserved.rails != other.reserved.rails;
        has_moved_server || has_other_rails
    }

    /// Returns the seating at a share of the slide from an earlier one to this one.
    ///
    /// Both must begin with the same servers in the same order, which [`Seating::slides_to`] checks.
    #[must_use]
    pub fn slid_from(mut self, earlier: &Seating, share: f64) -> Seating {
        let share = self.slide_walls(earlier, share);
        self.slide_servers(earlier, share);
        if self.client_place == earlier.client_place {
            for (id, card) in &mut self.clients {
                if let Some((_, before)) = earlier.clients.iter().find(|(other, _)| other == id) {
                    *card = card.moved(point(0.0, (before.top - card.top) * (1.0 - share)));
                }
            }
        }

        let (from, to) = (earlier.oval, self.oval);
        let size = point(from.width(), from.height()).towards(point(to.width(), to.height()), share);
        self.oval = Rect::around(from.centre().towards(to.centre(), share), size.x, size.y);

        self.ring_only_progress = mix(earlier.ring_only_progress, self.ring_only_progress, share);
        self.lane = mix(earlier.lane, self.lane, share);
        if self.arrangement == earlier.arrangement {
            self.slide_logs(earlier, share);
        }
        if self.has_discs == earlier.has_discs {
            self.half = earlier.half.towards(self.half, share);
        }
        self
    }

    fn slide_logs(&mut self, earlier: &Seating, share: f64) {
        if self.is_sandbox && self.reserved.rails != earlier.reserved.rails {
            // Folded logs would choose other columns again and again on their way.
            if self.may_fold || earlier.may_fold {
                return;
            }
            // New rails wait until the logs have made room for them.
            self.reserved.rails = self.reserved.rails.min(earlier.reserved.rails);
        }
        self.logs.0 = mix(earlier.logs.0, self.logs.0, share);
    }

    /// Moves the walls that stay, and lets the new ones appear last. Returns the share of their way that the servers
    /// have covered.
    fn slide_walls(&mut self, earlier: &Seating, share: f64) -> f64 {
        let walls = self.islands.len().saturating_sub(1);
        let has_new_wall = (0..walls).any(|n| self.same_wall(n, earlier).is_none());
        let moved = if has_new_wall { (share / PARTED).min(1.0) } else { share };

        for n in 0..walls {
            if let Some(before) = self.same_wall(n, earlier) {
                let shift = (before.bottom - self.islands[n].bottom) * (1.0 - moved);
                self.islands[n].wall_opacity = mix(before.wall_opacity, 1.0, share * share);
                self.islands[n].bottom += shift;
                self.islands[n + 1].top += shift;
            } else {
                self.islands[n].wall_opacity = ((share - PARTED) / (1.0 - PARTED)).max(0.0);
            }
        }
        moved
    }

    /// Returns the earlier island above the wall that has the same servers on its sides as the one under island `n`.
    fn same_wall<'e>(&self, n: usize, earlier: &'e Seating) -> Option<&'e Island> {
        let pairs = || self.servers.iter().zip(&earlier.servers);
        let is_same = |m: &usize| pairs().all(|(now, before)| (now.island <= n) == (before.island <= *m));
        (0..earlier.islands.len()).find(is_same).map(|m| &earlier.islands[m])
    }

    fn slide_servers(&mut self, earlier: &Seating, share: f64) {
        // A parabola that is 0 at both ends of the slide, and 1 in its middle.
        let midway = 4.0 * share * (1.0 - share);
        for (seat, before) in self.servers.iter_mut().zip(&earlier.servers) {
            // Words that change sides are now measured to their other end, which is about 70 % of their room further.
            let start_to_words =
                if before.side == seat.side { before.to_words } else { -before.to_words - 0.7 * self.words.x };
            seat.to_words = mix(start_to_words, seat.to_words, share);
            seat.lift = mix(before.lift, seat.lift, share);

            // A server that moves up takes the inside of the ring, so that it passes one that moves down.
            let rises = self.is_on_ring && seat.row < before.row;
            let inwards = (self.oval.centre().x - mix(before.at.x, seat.at.x, 0.5)).signum();
            let swerve = if rises { inwards * midway * SWERVE * self.half.x } else { 0.0 };

            if seat.row != before.row {
                self.crossing = midway;
            }
            seat.at = before.at.towards(seat.at, share).plus(swerve, 0.0);
            // The words of a row do not swerve with their server.
            if self.arrangement != Arrangement::Ring {
                seat.to_words -= swerve;
            }
        }

        if self.arrangement != Arrangement::Ring {
            self.slide_new_rows(earlier, share);
        }
    }

    /// Lets a new server come from under the last row. Its words stay in line with those of the others.
    fn slide_new_rows(&mut self, earlier: &Seating, share: f64) {
        let words_x = self.servers.first().map_or(0.0, |first| first.at.x + first.to_words);
        let under_rows = earlier.rows_bottom() + self.pitch / 2.0;
        for seat in self.servers.iter_mut().skip(earlier.servers.len()) {
            seat.at.y = mix(under_rows, seat.at.y, share);
            seat.to_words = words_x - seat.at.x;
        }
    }
}

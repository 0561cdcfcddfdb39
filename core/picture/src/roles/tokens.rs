//! The tokens of the servers, and their places in a box.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::world::node_host::Condition;

use super::{Role, Roles, Token};
use crate::geometry::{Point, Rect, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Label, Mark, Shape, hue};
use crate::parts::glyphs::PAUSE;
use crate::parts::{Look, body, name_among};
use crate::view::View;
use crate::{basic_text, text};

/// The width beyond which a name is cut.
const MAX_NAME_WIDTH: f64 = 84.0;

/// The distance between two tokens.
const GAP: f64 = 9.0;

/// The distance from the end of a pill to its words.
const PADDING: f64 = 8.0;

/// The size of all tokens: a *disc* with the term under it, or a *pill* with the term inside.
#[derive(Clone, Copy)]
pub(super) struct Form {
    is_disc: bool,
    /// Half of the size of the body.
    half: Point,
    /// The size of a token with the free space around it.
    cell: Point,
}

impl Form {
    pub fn disc(roles: &Roles<'_>, view: &View<'_>) -> Form {
        let half = point((widest_name(roles, view) / 2.0 + 7.0).max(20.0), 20.0);
        let term_width = widest(roles, Font::regular(view.smallest()), &|token| term(token, true, view));
        Form { is_disc: true, half, cell: point(term_width.max(2.0 * half.x) + GAP, 64.0) }
    }

    pub fn pill(roles: &Roles<'_>, view: &View<'_>) -> Form {
        let term_width = widest(roles, Font::regular(view.smallest()), &|token| term(token, false, view));
        let half = point((widest_name(roles, view) + 3.0 + term_width) / 2.0 + PADDING, 12.5);
        Form { is_disc: false, half, cell: point(2.0 * half.x + GAP / 2.0, 28.0) }
    }

    /// Returns the number of tokens that fit into an area.
    pub fn capacity(self, area: Rect) -> usize {
        (area.width() / self.cell.x) as usize * (area.height() / self.cell.y) as usize
    }

    /// Returns the height that a number of tokens need in a width.
    pub fn height_of(self, count: usize, width: f64) -> f64 {
        count.div_ceil(((width / self.cell.x) as usize).max(1)) as f64 * self.cell.y
    }

    /// Returns the centre of the body of one of `count` tokens in an area, and the scale at which all of them fit.
    pub fn place(self, index: usize, count: usize, area: Rect) -> (Point, f64) {
        let scale_with = |columns: usize| {
            let rows = count.div_ceil(columns);
            (area.width() / (columns as f64 * self.cell.x)).min(area.height() / (rows as f64 * self.cell.y)).min(1.0)
        };
        // Among equal scales, this takes the last one, which has the longest rows.
        let most_columns = (1..=count).max_by(|a, b| scale_with(*a).total_cmp(&scale_with(*b))).unwrap_or(1);
        let rows = count.div_ceil(most_columns);
        let columns = count.div_ceil(rows);
        let scale = scale_with(columns);

        let (row, column) = (index / columns, index % columns);
        let in_row = columns.min(count - row * columns);
        let x = (column as f64 - (in_row - 1) as f64 / 2.0) * self.cell.x;
        let y = (row as f64 - (rows - 1) as f64 / 2.0) * self.cell.y - if self.is_disc { 9.0 } else { 0.0 };
        (area.centre().plus(x * scale, y * scale), scale)
    }

    /// Draws a token around the origin, with the body that the server has in the picture of the cluster.
    pub fn draw(self, token: &Token<'_>, roles: &Roles<'_>, view: &View<'_>) -> Vec<Mark> {
        let server = token.server;
        let look = Look { is_voteless: token.role == Role::NonVoter, is_lit: true };
        let mut marks = body(server, hue(server.term), self.half, look);

        let (ink, term_ink) = match token.role {
            Role::Leader if self.is_disc => (Colour::On, Colour::of_term(server.term)),
            Role::Leader => (Colour::On, Colour::On),
            Role::Crashed => (Colour::Soft, Colour::Soft),
            _ => (Colour::Ink, Colour::of_term(server.term)),
        };
        let size = view.smallest();
        let name = Label::new("name", Point::default(), name(token, roles, view), Font::bold(size), ink);
        let term = Label::new("term", Point::default(), term(token, self.is_disc, view), Font::regular(size), term_ink);
        if self.is_disc {
            marks.extend([name.into(), Label { at: point(0.0, self.half.y + 11.0), ..term }.into()]);
        } else {
            let end = self.half.x - PADDING;
            marks.push(Label { at: point(-end, 0.0), ..name }.anchored(Anchor::Start).into());
            marks.push(Label { at: point(end, 0.0), ..term }.anchored(Anchor::End).into());
        }

        if server.condition == Condition::Paused {
            let at = point(self.half.x - 3.0, 5.0 - self.half.y);
            marks.push(Shape::plate(Rect::around(at, 15.0, 15.0), 7.5).filled(Colour::FaultTint).into());
            marks.push(PAUSE.lined(at, Colour::Fault, 2.0));
        }
        marks
    }
}

fn name(token: &Token<'_>, roles: &Roles<'_>, view: &View<'_>) -> String {
    let id = token.server.id;
    let mut others = roles.tokens.iter().filter(|other| other.server.id != id).map(|other| view.name_of(other.server));
    let name = name_among(view.name_of(token.server), &mut others, Font::bold(view.smallest()), MAX_NAME_WIDTH);
    name.unwrap_or_else(|| id.to_string())
}

fn term(token: &Token<'_>, is_long: bool, view: &View<'_>) -> String {
    let term = token.server.term;
    view.say(if is_long { basic_text::term(term) } else { text::short_term(term) })
}

fn widest_name(roles: &Roles<'_>, view: &View<'_>) -> f64 {
    widest(roles, Font::bold(view.smallest()), &|token| name(token, roles, view))
}

fn widest(roles: &Roles<'_>, font: Font, words: &dyn Fn(&Token<'_>) -> String) -> f64 {
    roles.tokens.iter().map(|token| font.width(&words(token))).fold(0.0, f64::max)
}

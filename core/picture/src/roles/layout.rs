//! The positions in the diagram of the roles, and its marks. The diagram always fits its view.
//!
//! The boxes that arrows connect form the *row*. The boxes of crashed servers and non-voters stand *aside*: to its
//! right, or under it in a narrow, tall view. With little room, the tokens become pills. Then all arrows
//! but the lit one lose their words. Last, the tokens of a crowded box shrink.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;

use super::arch::Arch;
use super::arrows::Arrows;
use super::tokens::Form;
use super::{ExtraBoxes, Role, Roles, Transition, text};
use crate::geometry::{Point, Rect, point};
use crate::lettering::{ARIAL_WIDTH_RATIO, Font, wrapped};
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::ServerState;
use crate::parts::{Look, body};
use crate::view::View;

const MAX_WIDTH: f64 = 920.0;

/// The width from which the boxes aside are to the right of the row.
const MIN_WIDE: f64 = 600.0;

/// The height below which the arrows stay close to the boxes, and no box is under them.
const MIN_TALL: f64 = 200.0;

/// The width of the followers' box, relative to the other boxes of the row.
const FOLLOWER_SHARE: f64 = 1.5;

/// The width that the title of a box needs. Below it, the followers' box gives up its larger share.
const TITLE_WIDTH: f64 = 70.0;

/// The font size to which words shrink where they have too little room.
pub(super) const MIN_FONT_SIZE: f64 = 10.0;

const TITLE_HEIGHT: f64 = 24.0;
const FOOTNOTE_HEIGHT: f64 = 20.0;
const ASIDE_HEIGHT: f64 = 54.0;

/// The height to which a box grows if there is room, even if its tokens need less.
const ROOMY_BOX_HEIGHT: f64 = 112.0;

/// The number of tokens whose room counts for more than the words on the arrows.
const USUAL_SERVERS: usize = 5;

/// The diagram of the roles in a view.
pub struct Layout<'a> {
    pub(super) roles: &'a Roles<'a>,
    pub(super) view: &'a View<'a>,
    boxes: Vec<(Role, Rect)>,
    /// The area of the row.
    row: Rect,
    arrows: Arrows,
    form: Form,
    /// The middle of the remark about the run, if it has one.
    footnote: Option<Point>,
    /// The start of the hint, if it has a free line without taking room from anything else.
    hint: Option<Point>,
}

impl<'a> Layout<'a> {
    /// Arranges the diagram in the size of a view, whose names, colours and language it has, too.
    pub fn new(roles: &'a Roles<'a>, view: &'a View<'a>) -> Layout<'a> {
        let frame = Frame::of(roles.extra_boxes, view);
        let Frame { left, row_right, gap, .. } = frame;
        let mut boxes = row_of_boxes(roles.extra_boxes.pre_candidates, left, row_right, gap);
        let mut arrows = Arrows::between(&boxes, roles, view, rise(view));
        let follower_width = boxes[0].1.width();

        // The heights, from the top: the arrows, the row, the arrows back, the footnote, and the boxes aside.
        let has_remark = roles.remark.is_some();
        let footnote_height = if has_remark { FOOTNOTE_HEIGHT } else { 0.0 };
        let strip_height = frame.strip_height();
        let free_height = |arrows: &Arrows| {
            view.height - arrows.height_above() - arrows.height_below() - strip_height - footnote_height
        };

        // The arrows keep their words only if the usual tokens still have room.
        let (disc, pill) = (Form::disc(roles, view), Form::pill(roles, view));
        let count = roles.tokens.len();
        let usual_height = TITLE_HEIGHT + pill.height_of(count.min(USUAL_SERVERS), follower_width);
        let has_words = arrows.keep_words_if(free_height(&arrows) >= usual_height, roles, (left, row_right));

        let max_height = free_height(&arrows).max(TITLE_HEIGHT + 8.0);
        let largest_box = Rect::new(0.0, TITLE_HEIGHT, follower_width, max_height);
        let form = if strip_height == 0.0 && disc.capacity(largest_box) >= count { disc } else { pill };
        let height = (TITLE_HEIGHT + form.height_of(count, follower_width) + 6.0).max(ROOMY_BOX_HEIGHT).min(max_height);

        // The hint takes the last line of the spare height.
        let has_hint = has_words && !has_remark && strip_height == 0.0 && max_height - height >= FOOTNOTE_HEIGHT;
        let hint_height = if has_hint { FOOTNOTE_HEIGHT } else { 0.0 };
        let top = (max_height - height - hint_height) / 2.0 + arrows.height_above();
        let row = Rect::new(left, top, row_right, top + height);
        for (_, area) in &mut boxes {
            (area.top, area.bottom) = (row.top, row.bottom);
        }

        let under_arrows = row.bottom + arrows.height_below();
        boxes.extend(frame.boxes_aside(row, under_arrows + footnote_height, view));

        let last_line = under_arrows + FOOTNOTE_HEIGHT / 2.0;
        let footnote = has_remark.then_some(point(row.centre().x, last_line));
        let hint = has_hint.then_some(point(left, last_line));
        Layout { roles, view, boxes, row, arrows, form, footnote, hint }
    }

    /// Returns the resting position and the scale of each token, in the order of the servers.
    pub(super) fn places(&self) -> Vec<(Point, f64)> {
        let tokens = &self.roles.tokens;
        let place = |(index, role): (usize, Role)| {
            let area = self.boxes.iter().find(|(other, _)| *other == role).map(|(_, area)| *area).unwrap_or_default();
            let earlier = tokens[..index].iter().filter(|token| token.role == role).count();
            self.form.place(earlier, self.roles.in_box(role).count(), Rect { top: area.top + TITLE_HEIGHT, ..area })
        };
        tokens.iter().map(|token| token.role).enumerate().map(place).collect()
    }

    /// Returns the line of a transition's arrow, if it has one.
    pub(super) fn arch(&self, transition: Transition) -> Option<Arch> {
        self.arrows.arch_between(transition.from, transition.to, self.row)
    }

    /// Draws the diagram with its tokens at rest.
    pub fn marks(&self) -> Vec<Mark> {
        self.marks_with(&self.places())
    }

    pub(super) fn marks_with(&self, places: &[(Point, f64)]) -> Vec<Mark> {
        let Layout { roles, view, .. } = *self;
        if roles.tokens.is_empty() {
            return self.remark_alone();
        }

        let latest_server = roles.latest.and_then(|latest| roles.token(latest.server));
        let lit_colour = latest_server.map_or(Colour::Ink, |token| Colour::of_term(token.server.term));
        let mut ground: Vec<Mark> = self.boxes.iter().map(|(role, area)| self.draw_box(*role, *area)).collect();
        ground.extend(self.arrows.draw(self.row, roles, view, lit_colour));
        ground.extend(self.draw_footnote());
        ground.extend(self.draw_hint());

        let tokens = roles.tokens.iter().zip(places).map(|(token, &(at, scale))| {
            Group { scale, ..Group::new(Subject::Server(token.server.id), at, self.form.draw(token, roles, view)) }
                .into()
        });
        Vec::from([Group::part("ground", ground).into(), Group::part("servers", tokens.collect()).into()])
    }

    fn draw_box(&self, role: Role, area: Rect) -> Mark {
        // No arrow leads to the crashed servers, so a crash lights their box.
        let is_lit = role == Role::Crashed && self.roles.latest.is_some_and(|latest| latest.to == role);
        let pen = if is_lit { Pen::new(Colour::Fault, 2.0) } else { Pen::new(Colour::Line, 1.0) };
        let plate = Shape::plate(area.grown(-1.0), 14.0).named("role-box").filled(Colour::Faint).lined(pen);

        let title = self.view.say(text::title(role));
        let font = Font::bold(14.0).shrunk(&title, area.width() - 3.0, MIN_FONT_SIZE);
        let title = font.fit(title, area.width());
        let colour = if matches!(role, Role::Crashed | Role::NonVoter) { Colour::Soft } else { Colour::Ink };
        let title = Label::new("role", point(area.centre().x, area.top + 14.0), title, font, colour);
        Group::part("role", Vec::from([plate.into(), title.into()])).into()
    }

    fn draw_footnote(&self) -> Option<Mark> {
        let words = self.view.say(self.roles.remark.as_ref()?);
        let font = Font::regular(self.view.smallest()).shrunk(&words, self.row.width(), MIN_FONT_SIZE);
        let words = font.fit(words, self.row.width());
        Some(Label::new("footnote", self.footnote?, words, font, Colour::Soft).into())
    }

    /// Draws what helps most to read this picture: the reason for two leaders, or else the key to the timers. It stands
    /// at the left edge, where it does not pass for the words of an arrow.
    fn draw_hint(&self) -> Vec<Mark> {
        const RADIUS: f64 = 7.0;

        let Some(start) = self.hint else { return Vec::new() };
        let font = Font::regular(self.view.smallest());
        let label = |at, words| Mark::from(Label::new("hint", at, words, font, Colour::Soft).anchored(Anchor::Start));

        let reason = self.roles.old_leader.as_ref().map(|reason| self.view.say(reason));
        if let Some(reason) = reason.filter(|reason| font.width(reason) <= self.row.width()) {
            return Vec::from([label(start, reason)]);
        }
        if self.roles.tokens.iter().all(|token| token.server.timer.is_none()) {
            return Vec::new();
        }

        // The first shape of a body is only the target of a pointer.
        let follower = ServerState { timer: Some(0.65), ..ServerState::new(ServerId(0)) };
        let ring = body(&follower, 0, point(RADIUS, RADIUS), Look::LIT_VOTER).split_off(1);
        let ring = Group::new(Subject::Part("key"), start.plus(RADIUS + 2.0, 0.0), ring);
        Vec::from([ring.into(), label(start.plus(2.0 * RADIUS + 9.0, 0.0), self.view.say(crate::text::TIMER))])
    }

    /// Draws the remark in the place of a diagram that would be wrong.
    fn remark_alone(&self) -> Vec<Mark> {
        let font = Font::regular(14.0);
        let words = self.view.say(self.roles.remark.clone().unwrap_or_default());
        let lines = wrapped(&words, font, self.view.width * ARIAL_WIDTH_RATIO);

        let label = |(n, line): (usize, &&str)| {
            let at = point(self.view.width / 2.0, (self.view.height + (2 * n) as f64 * 20.0 - 20.0) / 2.0);
            Label::new("footnote", at, String::from(*line), font, Colour::Soft).into()
        };
        Vec::from([Group::part("ground", lines.iter().enumerate().map(label).collect()).into()])
    }
}

/// The division of a view between the row and the boxes aside.
struct Frame {
    left: f64,
    row_right: f64,
    right: f64,
    /// The distance between two boxes.
    gap: f64,
    aside: Vec<Role>,
    /// The width of the column of the boxes aside; `None` if they are in a strip under the row.
    column_width: Option<f64>,
}

impl Frame {
    fn of(extra: ExtraBoxes, view: &View<'_>) -> Frame {
        let aside = present([(Role::NonVoter, extra.non_voters), (Role::Crashed, extra.crashed)]);
        let is_wide = view.width >= MIN_WIDE;
        let (gap, aside_width) = if is_wide { (24.0, 104.0) } else { (8.0, 72.0) };
        let column_width = (is_wide || view.height < MIN_TALL).then_some(aside_width);

        let left = ((view.width - MAX_WIDTH) / 2.0).max(2.0);
        let right = view.width - left;
        let row_right = match column_width {
            Some(width) if !aside.is_empty() => right - width - gap,
            _ => right,
        };
        Frame { left, row_right, right, gap, aside, column_width }
    }

    /// Returns the height that the boxes aside take under the row.
    fn strip_height(&self) -> f64 {
        if self.column_width.is_some() || self.aside.is_empty() { 0.0 } else { ASIDE_HEIGHT + self.gap }
    }

    /// Returns the boxes aside. `free_from` is the height at which the room under the row begins.
    fn boxes_aside(&self, row: Rect, free_from: f64, view: &View<'_>) -> impl Iterator<Item = (Role, Rect)> {
        let count = self.aside.len();
        let area = match self.column_width {
            // One box is level with the row, and two share the height of the row and its arrows.
            Some(width) if count == 1 => Rect::new(self.right - width, row.top, self.right, row.bottom),
            Some(width) => Rect::new(self.right - width, 0.0, self.right, view.height),
            None => {
                let top = free_from + self.gap;
                Rect::new(self.left, top, self.right, top + ASIDE_HEIGHT)
            }
        };
        self.aside.iter().copied().zip(halves(area, count, self.column_width.is_some()))
    }
}

/// Returns the height of an arrow's arch.
fn rise(view: &View<'_>) -> f64 {
    if view.height < MIN_TALL {
        9.0
    } else if view.width < MIN_WIDE {
        16.0
    } else {
        22.0
    }
}

fn present<const N: usize>(roles: [(Role, bool); N]) -> Vec<Role> {
    roles.into_iter().filter(|(_, is_present)| *is_present).map(|(role, _)| role).collect()
}

/// Returns the boxes of the row, which have no height yet. The first one is that of the followers.
fn row_of_boxes(has_pre_candidates: bool, mut left: f64, right: f64, gap: f64) -> Vec<(Role, Rect)> {
    use Role::*;
    let roles = present([(Follower, true), (PreCandidate, has_pre_candidates), (Candidate, true), (Leader, true)]);
    let others = (roles.len() - 1) as f64;
    let total = right - left - others * gap;
    let unit = (total / (others + FOLLOWER_SHARE)).max(TITLE_WIDTH).min(total / (others + 1.0));

    let mut boxes = Vec::new();
    for role in roles {
        let width = if role == Follower { total - others * unit } else { unit };
        boxes.push((role, Rect::new(left, 0.0, left + width, 0.0)));
        left += width + gap;
    }
    boxes
}

/// Divides an area among one or two boxes.
fn halves(area: Rect, count: usize, is_column: bool) -> [Rect; 2] {
    let middle = area.centre();
    match count {
        2 if is_column => [Rect { bottom: middle.y - 3.0, ..area }, Rect { top: middle.y + 3.0, ..area }],
        2 => [Rect { right: middle.x - 3.0, ..area }, Rect { left: middle.x + 3.0, ..area }],
        _ => [area; 2],
    }
}

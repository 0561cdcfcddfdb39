//! Gives each queue of messages its token: the largest form that its line can carry, and a position.
//!
//! A token *rests* in a still (a picture in which time does not run), and while its message is held or has ended. It
//! then looks for a free place, whereas a moving token goes on from its [`Spot`] in the previous picture.

use alloc::vec::Vec;

use raft_core::{Index, Term};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;

use super::queue::Queue;
use super::token::Token;
use super::way::{Way, wall_ahead};
use super::{merging, moving, resting};
use crate::geometry::{Point, Rect, bounded, point};
use crate::motion::{Form, Spot};
use crate::parts::Sheet;
use crate::view::Arrangement;

/// The width of a ring without logs from which its tokens have the name of their exchange.
const NAMED_RING: f64 = 420.0;

/// On a ring, a token may be as wide as this fraction of the ring, or as [`MIN_RING_ROOM`] if that is more.
const RING_ROOM_FRACTION: f64 = 0.6;
const MIN_RING_ROOM: f64 = 116.0;

/// In rows, a token leaves this much of the width of the messages' lane free.
const LANE_MARGIN: f64 = 14.0;

/// The width by which a brief token may exceed these limits.
const BRIEF_EXTRA_ROOM: f64 = 10.0;

/// A queue with its token. `share`, `shift` and `area` are zero until [`Placed::fly`] or [`resting::place`] sets them.
pub struct Placed<'m> {
    pub queue: Queue<'m>,
    pub way: Way,
    pub token: Token,
    /// Its place in the previous picture, if this one moves.
    pub earlier: Option<Spot>,
    /// The token's position along `way`, from 0 at its start to 1 at its end.
    pub share: f64,
    /// The distance from there to the token's centre.
    pub shift: Point,
    /// The size that the token has by its time, from 0 for the smallest to 1. [`Placed::fly`] sets it.
    pub growth: f64,
    /// The factor of the token's size. It follows from `growth`, and [`reduce_overlaps`] can lower it.
    pub scale: f64,
    pub area: Rect,
    /// True while the token of a neighbour stands for it. Its own area is then a point.
    pub is_merged: bool,
    /// True if an equal reply has the words, so that this one rests with only its tick.
    pub repeats_label: bool,
}

/// Returns the tokens of queues in their places.
pub fn all<'m>(sheet: &Sheet<'_>, queues: Vec<Queue<'m>>) -> Vec<Placed<'m>> {
    let mut all: Vec<Placed<'m>> = queues.into_iter().filter_map(|queue| Placed::new(sheet, queue)).collect();
    all.retain(|placed| placed.way.opacity > 0.0);
    label_equal_replies_once(sheet, &mut all);

    // Each token gets its position from exactly one of these two steps: from the second if it `seeks_free_place`. That
    // step avoids the resting tokens that the first has placed.
    continue_from_previous_picture(sheet, &mut all);
    resting::place(sheet, &mut all);

    if sheet.view.is_moving {
        reduce_overlaps(sheet, &mut all);
    }
    all
}

/// Leaves only the tick on all but one of the equal acknowledgements at a stop. In a ring, they would crowd the leader,
/// and in straight rows they would hide the line to a client.
fn label_equal_replies_once(sheet: &Sheet<'_>, all: &mut [Placed<'_>]) {
    let to_client = all.iter().find(|placed| placed.queue.first().to.server().is_none());
    let client = to_client.map(|placed| placed.way.curve.end());
    let is_crowded = sheet.seating.is_on_ring || client.is_some();
    if sheet.view.is_moving || sheet.view.is_exam || !is_crowded {
        return;
    }

    // The label goes to a reply that has arrived, because the stop is usually about its effect, and far from a client.
    let claim_to_label = |placed: &Placed<'_>| {
        let from_client = client.map_or(0.0, |client| client.distance(placed.way.curve.at(0.0)));
        (placed.queue.first().has_ended, from_client as u32)
    };

    for index in 0..all.len() {
        let Some(own) = all[index].plain_acknowledgement() else { continue };

        let equals = (0..all.len()).filter(|other| all[*other].plain_acknowledgement() == Some(own));
        let labelled = equals.max_by_key(|other| claim_to_label(&all[*other]));
        all[index].repeats_label = labelled != Some(index);
    }
}

/// Places the moving tokens, and the resting ones that already have a place. `fly` serves both, because it starts from
/// the token's `earlier` spot, which `lag_behind_moved_trunk` first corrects if the line has moved.
fn continue_from_previous_picture(sheet: &Sheet<'_>, all: &mut [Placed<'_>]) {
    for placed in all {
        if !placed.seeks_free_place(sheet) {
            placed.lag_behind_moved_trunk(sheet);
            placed.fly(sheet, placed.flown());
        }
    }
}

/// Merges or shrinks tokens that overlap. It changes `token`, `is_merged`, `scale` and `area`, but moves no centre.
fn reduce_overlaps(sheet: &Sheet<'_>, all: &mut [Placed<'_>]) {
    merging::merge_on_trunks(sheet, all);
    moving::make_room(all);
}

impl<'m> Placed<'m> {
    /// Returns a queue with the largest token that its line can carry, which is not placed yet.
    pub fn new(sheet: &Sheet<'_>, queue: Queue<'m>) -> Option<Placed<'m>> {
        let message = queue.first();
        let earlier = if sheet.view.is_moving { sheet.view.motion.earlier(message) } else { None };
        let way = Way::of(sheet, message, queue.track, earlier)?;

        // A held token never says more than when it last rested. The greater form is the one that says less.
        let mut form = largest_form(sheet, &queue, &way);
        if message.is_held
            && let Some(resting_form) = earlier.and_then(|spot| spot.resting_form)
        {
            form = form.max(resting_form);
        }
        // The rest of a queue is already at its receiver, where a wider token would have to move back.
        if earlier.is_some_and(|spot| spot.was_brief_in_queue) {
            form = form.max(Form::Brief);
        }

        let mut token = Token::of(sheet, &queue, form);
        while token.form != Form::Dot && token.size.x > widest_token(sheet, token.form) {
            token = Token::of(sheet, &queue, token.form.smaller());
        }

        Some(Placed {
            queue,
            way,
            token,
            earlier,
            share: 0.0,
            shift: Point::default(),
            growth: 1.0,
            scale: 1.0,
            area: Rect::default(),
            is_merged: false,
            repeats_label: false,
        })
    }

    /// Returns the receiver, the term and the index of a single acknowledgement that a stop is about, unless something
    /// keeps it from arriving.
    fn plain_acknowledgement(&self) -> Option<(Place, Term, Index)> {
        let [message] = self.queue.messages[..] else { return None };
        let is_plain = message.is_cause && !message.is_held && !message.is_stopped();
        is_plain.then_some((message.to, message.term, message.acknowledged?))
    }

    /// Returns the share of the flight that the token stands for. The token of an arrived message labels its whole
    /// arrow, so it counts as halfway, unless the reader follows this message.
    pub fn flown(&self) -> f64 {
        let message = self.queue.first();
        if message.has_ended && !message.is_followed { 0.5 } else { message.share }
    }

    pub fn rests(&self, sheet: &Sheet<'_>) -> bool {
        let message = self.queue.first();
        !sheet.view.is_moving || message.is_held || message.has_ended
    }

    /// Returns true if the token rests, and has no place yet. It keeps its previous place if it already rested there,
    /// or while the picture moves towards the next stop of a story.
    pub fn seeks_free_place(&self, sheet: &Sheet<'_>) -> bool {
        let stays = |spot: Spot| spot.resting_form.is_some() || sheet.view.motion.destination().is_some();
        self.rests(sheet) && !self.earlier.is_some_and(stays)
    }

    pub fn has_reached_cross(&self) -> bool {
        self.way.ends_at_cross() && self.share > 0.999
    }

    /// Returns true for a lost message that has reached its cross, or that rests without room for its words.
    pub fn is_only_a_cross(&self, sheet: &Sheet<'_>) -> bool {
        if self.rests(sheet) {
            self.way.ends_at_cross() && self.token.form == Form::Dot && self.queue.first().has_words()
        } else {
            self.has_reached_cross()
        }
    }

    /// Returns true if it is drawn as a dot: it has no words, or has shrunk too far for them.
    pub fn is_dot(&self) -> bool {
        self.token.form == Form::Dot || self.scale < self.token.least_readable_scale()
    }

    /// Returns true if a still shows the token for the first time, so that the page fades it in.
    pub fn is_new(&self, sheet: &Sheet<'_>) -> bool {
        let message = self.queue.first();
        if message.is_followed {
            return false;
        }
        let was_unseen = || sheet.view.motion.earlier(message).is_none_or(|spot| spot.is_new || spot.share == 0.0);
        message.has_ended || (!sheet.view.is_moving && was_unseen())
    }

    /// Returns the place of each of its messages, for the next picture.
    pub fn spots(&self, sheet: &Sheet<'_>) -> impl Iterator<Item = Spot> {
        let is_brief_queue = self.queue.messages.len() > 1 && self.token.form == Form::Brief;
        let spot = Spot {
            first_of_token: self.queue.first().id,
            track: self.queue.track,
            share: self.share * self.way.reach,
            shift: self.shift,
            growth: self.growth,
            opacity: if self.is_only_a_cross(sheet) { 0.0 } else { self.way.opacity },
            resting_form: self.rests(sheet).then_some(self.token.form),
            was_brief_in_queue: is_brief_queue || self.earlier.is_some_and(|spot| spot.was_brief_in_queue),
            is_new: self.is_new(sheet),
            ..Spot::START
        };
        let in_flight = self.queue.messages.iter().filter(|message| !message.has_ended);
        in_flight.map(move |message| Spot { id: message.id, flown: message.share, ..spot })
    }
}

fn largest_form(sheet: &Sheet<'_>, queue: &Queue<'_>, way: &Way) -> Form {
    let seating = sheet.seating;
    let message = queue.first();
    if !message.has_words() || rests_on_trunk(sheet, queue, way) {
        return Form::Dot;
    }

    // In a split vote, most replies say no, and must leave room for the votes that count.
    let refuses_vote = message.kind == MessageKind::VoteReply && message.agrees == Some(false);
    if refuses_vote && sheet.view.is_moving && seating.has_ring_beside_logs() {
        return Form::Brief;
    }

    let is_roomy =
        seating.arrangement == Arrangement::Ring && seating.oval.width() >= NAMED_RING && seating.servers.len() <= 5;
    if is_roomy && !sheet.is_busy() { Form::Named } else { Form::Short }
}

/// Returns true if a partition stops a message of a still on its *trunk*, the vertical line that a whole broadcast
/// shares. Words there would not tell to which receiver they belong.
fn rests_on_trunk(sheet: &Sheet<'_>, queue: &Queue<'_>, way: &Way) -> bool {
    let is_still_in_rows = !sheet.view.is_moving && !sheet.seating.is_on_ring;
    is_still_in_rows && way.ends_at_cross() && wall_ahead(sheet, queue.first()).is_some()
}

fn widest_token(sheet: &Sheet<'_>, form: Form) -> f64 {
    let seating = sheet.seating;
    let room = if seating.is_on_ring {
        (seating.oval.width() * RING_ROOM_FRACTION).max(MIN_RING_ROOM)
    } else {
        seating.lane - LANE_MARGIN
    };
    // Hiding the arrowhead is better than having no words.
    if form == Form::Brief { room + BRIEF_EXTRA_ROOM } else { room }
}

/// Returns the area of a token around a point, moved sideways into the room for messages.
pub fn inside(sheet: &Sheet<'_>, at: Point, size: Point) -> Rect {
    let room = sheet.seating.message_area();
    let x = bounded(at.x, room.left + size.x / 2.0, room.right - size.x / 2.0);
    Rect::around(point(x, at.y), size.x, size.y)
}

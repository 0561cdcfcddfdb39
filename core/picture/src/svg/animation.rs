//! An animation in CSS, made from the pictures of many moments.
//!
//! Each shape and text is in the file once, with the times at which it is visible. Timers and messages move between
//! these moments. Without motion, the file shows the last moment.
//!
//! | Term | Meaning |
//! |---|---|
//! | tick | the unit of time: the whole animation lasts [`TICKS`] |
//! | scene | the picture of a moment without its moving messages |
//! | piece | one SVG element, with the ticks at which it is visible and the keyframes of its motion |
//! | leg | a part of a message's flight. When it ends, it becomes one piece for its curve and one for the message |

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use core::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::labels::Labels;

use super::caption::{caption_elements, caption_height};
use super::file::{element, inheriting, shortened};
use super::flights::{Keyframe, Leg};
use super::stylesheet::{OPEN, Stylesheet, TICKS, percent};
use super::{attributes, light};
use crate::geometry::path;
use crate::marks::{Mark, Pen, Picture, Shape, Subject};
use crate::moment::{MessageState, Moment};
use crate::motion::Motion;
use crate::parts::Layer;
use crate::seating::Seating;
use crate::view::View;

/// The budget of bytes for the scenes at the start, and the amount by which it grows until the end.
const INITIAL_BUDGET: u64 = 60_000;
const BUDGET_GROWTH: u64 = 200_000;

/// The estimated bytes of a piece without its element, and of each time that it appears.
const BYTES_PER_PIECE: u64 = 60;
const BYTES_PER_APPEARANCE: u64 = 40;

/// A message with at least this scale is drawn in its full size.
const NEARLY_FULL_SCALE: f64 = 0.95;

/// The layer of the captions, after those of the picture.
const CAPTION_LAYER: usize = Layer::ALL.len();

/// An animation in the making. Its moments are added in the order of their times.
#[derive(Debug)]
pub struct Animation {
    view: View<'static>,
    labels: Labels,
    span: Range<Time>,
    /// The layout of the latest scene.
    seating: Seating,
    /// The height of the highest scene.
    height: f64,
    /// The lines of the longest caption.
    lines: usize,
    pieces: BTreeMap<Key, Piece>,
    /// The visible pieces of each [`Track`].
    visible: [BTreeSet<Key>; 2],
    /// The legs that have not ended yet.
    legs: Vec<Leg>,
    /// The positions from which a message continues when it is held or released, or its line changes.
    motion: Motion,
    /// The approximate size of the scenes so far.
    bytes: u64,
    /// True if the latest moment is a rest.
    is_resting: bool,
}

/// A set of pieces that is replaced as a whole.
#[derive(Clone, Copy)]
enum Track {
    Scene,
    Caption,
}

/// The identity of a piece. Field order matters: the derived ordering is the order of drawing.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Key {
    layer: usize,
    transform: String,
    /// Its number among the elements with this layer and transform.
    nth: usize,
    element: String,
}

/// The changes of an element over time.
#[derive(Debug, Default)]
struct Piece {
    /// The ticks at which it is visible, in order. The last range ends at [`OPEN`] until the piece disappears.
    shown: Vec<Range<u32>>,
    /// The keyframes of its motion.
    keyframes: String,
    /// The attribute that shows the end of this motion where the animation does not play.
    rest: String,
    /// The timer that it shows, since its last keyframe.
    timer: Option<Timer>,
}

/// The timer on the rim of a server: one dash of a dashed line, which shrinks at a constant speed.
#[derive(Clone, Copy, Debug)]
struct Timer {
    since: u32,
    dash: f64,
    gap: f64,
    /// The length that the dash loses in a tick.
    speed: f64,
}

impl Animation {
    /// Creates an empty animation of a time.
    pub fn new(view: View<'static>, span: Range<Time>) -> Animation {
        Animation {
            view,
            labels: view.labels.clone(),
            span,
            seating: Seating::default(),
            height: view.height,
            lines: 0,
            pieces: BTreeMap::new(),
            visible: Default::default(),
            legs: Vec::new(),
            motion: Motion::default(),
            bytes: 0,
            is_resting: false,
        }
    }

    /// Returns the animation with the names and the first column of a story.
    #[must_use]
    pub fn labelled(self, labels: &Labels) -> Animation {
        Animation { labels: labels.clone(), ..self }
    }

    fn view(&self) -> View<'_> {
        View { labels: &self.labels, is_moving: true, motion: &self.motion, ..self.view }
    }

    fn length(&self) -> u64 {
        self.span.end.since(self.span.start).0.max(1)
    }

    fn tick(&self, time: Time) -> u32 {
        let passed = time.since(self.span.start).0.min(self.length());
        (u128::from(passed) * u128::from(TICKS) / u128::from(self.length())) as u32
    }

    /// Adds a moment. `timeout` is the longest election timeout. If the run changes too often for a small file, the
    /// servers skip some moments, and only the messages follow each one.
    pub fn add(&mut self, now: Time, moment: Moment<'_>, timeout: Time) {
        let tick = self.tick(now);
        self.update_motion(&moment);
        let (scene, moving) = split_off_moving(moment);

        let budget = INITIAL_BUDGET + BUDGET_GROWTH * u64::from(tick) / u64::from(TICKS);
        let is_last_moment = tick == TICKS;
        let ends_rest = core::mem::take(&mut self.is_resting);
        if self.bytes <= budget || is_last_moment || ends_rest {
            self.add_scene(tick, &scene, timeout);
        }
        self.add_messages(tick, scene, moving);
    }

    /// Ends all motion at a moment, and shows a still picture of it until the next one.
    pub fn add_rest(&mut self, now: Time, moment: &Moment<'_>, still: &Moment<'_>) {
        let tick = self.tick(now);
        self.update_motion(moment);
        for mut leg in core::mem::take(&mut self.legs) {
            let message = moment.messages.iter().find(|message| message.id == leg.id);
            leg.shares.end = message.map_or(1.0, |message| message.share);
            self.end_leg(leg, tick);
        }

        let picture = crate::picture(still, &View { labels: &self.labels, ..self.view });
        self.show_scene(tick, picture, &|_| None);
        self.is_resting = true;
    }

    /// Stores the positions that the moving messages have reached.
    fn update_motion(&mut self, moment: &Moment<'_>) {
        self.motion.forget_ended(moment);
        for leg in &self.legs {
            if let Some(message) = moment.messages.iter().find(|message| message.id == leg.id) {
                self.motion.set(leg.pose_at(message.share).spot);
            }
        }
    }

    fn add_scene(&mut self, tick: u32, scene: &Moment<'_>, timeout: Time) {
        let picture = crate::picture(scene, &self.view());
        for spot in &picture.spots {
            self.motion.set(*spot);
        }

        let own_span = |server: Option<ServerId>| scene.server(server?)?.timer_span;
        self.show_scene(tick, picture, &|server| own_span(server).or(Some(timeout)));
    }

    /// Replaces the scene. `timer_span` returns the time in which a server's full timer runs out, unless it rests.
    fn show_scene(&mut self, tick: u32, picture: Picture, timer_span: &dyn Fn(Option<ServerId>) -> Option<Time>) {
        let mut leaves = Leaves::default();
        for (layer, mark) in picture.marks.iter().enumerate() {
            leaves.add(layer, "", mark);
        }

        for leaf in &leaves.all {
            let Some((dash, gap)) = leaf.timer_dashes else { continue };
            let span = timer_span(leaf.server);
            let span_ticks = span.map(|span| span.0.max(1) as f64 * f64::from(TICKS) / self.length() as f64);
            // `parts/servers.rs` makes the gap twice as long as the rim.
            let timer = Timer { since: tick, dash, gap, speed: span_ticks.map_or(0.0, |ticks| gap / 2.0 / ticks) };
            self.bytes += self.pieces.entry(leaf.key.clone()).or_default().set_timer(timer);
        }

        self.show(Track::Scene, tick, leaves.all.into_iter().map(|leaf| leaf.key).collect());
        self.height = self.height.max(picture.seating.height);
        self.seating = picture.seating;
    }

    /// Replaces the visible pieces of a track.
    fn show(&mut self, track: Track, tick: u32, keys: BTreeSet<Key>) {
        let visible = &mut self.visible[track as usize];
        for disappearing in visible.difference(&keys) {
            let piece = self.pieces.entry(disappearing.clone()).or_default();
            piece.stop_timer(tick);
            piece.shown.last_mut().expect("a visible piece has a time").end = tick;
        }

        for appearing in keys.difference(visible) {
            let piece = self.pieces.entry(appearing.clone()).or_default();
            if piece.shown.is_empty() {
                self.bytes += appearing.element.len() as u64 + BYTES_PER_PIECE;
            }
            self.bytes += BYTES_PER_APPEARANCE;
            piece.shown.push(tick..OPEN);
        }
        *visible = keys;
    }

    /// Ends the legs of messages that have arrived or changed their way, and starts those of the others.
    fn add_messages<'m>(&mut self, tick: u32, mut scene: Moment<'m>, mut moving: Vec<MessageState<'m>>) {
        // A new leg keeps clear of all other messages.
        scene.messages.extend(&moving);

        for mut leg in core::mem::take(&mut self.legs) {
            let message = scene.messages.iter().find(|message| message.id == leg.id);
            leg.shares.end = message.map_or(1.0, |message| message.share);
            if message.is_some_and(|message| leg.continues(message, &self.seating)) {
                moving.retain(|message| message.id != leg.id);
                self.legs.push(leg);
            } else {
                self.end_leg(leg, tick);
            }
        }

        for message in &moving {
            self.legs.extend(Leg::of(&scene, message, &self.view(), &self.seating, tick));
        }
    }

    fn end_leg(&mut self, leg: Leg, end: u32) {
        if leg.since == end {
            return;
        }

        let keyframes = leg.keyframes(end.min(TICKS));
        self.unused_piece(Layer::Links, leg.trail, leg.since).shown.push(leg.since..end);

        let piece = self.unused_piece(Layer::Messages, leg.body, leg.since);
        piece.shown.push(leg.since..end);
        for Keyframe { tick, centre, scale } in keyframes {
            let x = libm::round(centre.x) as i32;
            let y = libm::round(centre.y) as i32;
            let scale = if scale < NEARLY_FULL_SCALE { path(&[("scale(", scale)], ")") } else { String::new() };
            piece.keyframes.push_str(&format!("{}{{transform:translate({x}px,{y}px){scale}}}", percent(tick)));
            piece.rest = format!(" transform=\"translate({x} {y})\"");
        }
    }

    /// Returns a copy of an element that is unused from a tick on. All heartbeats share a few elements.
    fn unused_piece(&mut self, layer: Layer, element: String, since: u32) -> &mut Piece {
        // `nth` is the order of drawing. Its high bits are the element's length, so a message with more words is in
        // front. Its low 10 bits number the copies.
        let mut key = Key { layer: layer as usize, transform: String::new(), nth: element.len() << 10, element };
        while self.pieces.get(&key).and_then(|piece| piece.shown.last()).is_some_and(|last| last.end >= since) {
            key.nth += 1;
        }
        self.pieces.entry(key).or_default()
    }

    /// Shows a text under the picture, until the next one.
    pub fn add_caption(&mut self, now: Time, text: &str) {
        let key = |(nth, element)| Key { layer: CAPTION_LAYER, transform: String::new(), nth, element };
        let keys: BTreeSet<Key> = caption_elements(text, &self.view).into_iter().enumerate().map(key).collect();
        self.lines = self.lines.max(keys.len());
        self.show(Track::Caption, self.tick(now), keys);
    }

    /// Returns the width, the height and the elements of the animation, which repeats after so many milliseconds.
    pub fn finish(mut self, millis: u64) -> (i64, i64, String) {
        for leg in core::mem::take(&mut self.legs) {
            self.end_leg(leg, OPEN);
        }

        let mut digest = Digest::new();
        digest.word(millis);
        for (key, piece) in &mut self.pieces {
            piece.stop_timer(TICKS);
            piece.shown.retain(|shown| !shown.is_empty());
            (&key.element, &piece.shown, &piece.keyframes).hash(&mut digest);
        }

        let mut stylesheet = Stylesheet::new(digest.finish());
        let mut writer = GroupWriter::default();
        for (key, piece) in self.pieces {
            if piece.shown.is_empty() || key.element.is_empty() {
                continue;
            }

            // The captions go below the highest scene, which is known only now.
            let transform =
                if key.layer == CAPTION_LAYER { path(&[("translate(0 ", self.height)], ")") } else { key.transform };
            let position = if transform.is_empty() { transform } else { format!(" transform=\"{transform}\"") };
            writer.enter([position, stylesheet.visibility(&piece.shown)]);

            if piece.keyframes.is_empty() {
                writer.text += &key.element;
            } else {
                writer.text += &format!("<g{}{}>{}</g>\n", stylesheet.motion(piece.keyframes), piece.rest, key.element);
            }
        }

        let text = [inheriting(&writer.finish()), stylesheet.finish(millis)].concat();
        let height = self.height + caption_height(self.lines);
        (libm::ceil(self.view.width) as i64, libm::ceil(height) as i64, text)
    }
}

/// Splits a moment into its scene and its moving messages.
fn split_off_moving(mut scene: Moment<'_>) -> (Moment<'_>, Vec<MessageState<'_>>) {
    let messages = core::mem::take(&mut scene.messages);
    let (held, moving): (Vec<_>, Vec<_>) = messages.into_iter().partition(|message| message.is_held);
    scene.messages = held;

    // The moving messages are not in the scene, so its heading has to be told of their exchange.
    let latest = moving.iter().rfind(|message| message.has_words() && message.asker().server().is_some());
    scene.latest_request = latest.map(|message| MessageState { position: None, ..*message });

    // The scene changes only with events, so a running time would be wrong between them.
    for call in &mut scene.mechanisms.calls {
        let is_waiting = scene.clients.iter().any(|client| client.id == call.client && client.verdict.is_none());
        if is_waiting {
            call.waited = None;
        }
    }
    (scene, moving)
}

impl Piece {
    /// Lets the piece show a timer, unless its own one has this length and speed. Returns the bytes that this adds.
    fn set_timer(&mut self, timer: Timer) -> u64 {
        let is_same = |own: Timer| own.speed == timer.speed && (own.dash_at(timer.since) - timer.dash).abs() < 1.0;
        if self.timer.is_some_and(is_same) {
            return 0;
        }

        let before = self.keyframes.len();
        self.stop_timer(timer.since.saturating_sub(1));
        self.add_dashes(timer.since, timer);
        self.timer = Some(timer);
        (self.keyframes.len() - before) as u64
    }

    fn stop_timer(&mut self, tick: u32) {
        if let Some(timer) = self.timer.take() {
            self.add_dashes(tick.max(timer.since), timer);
        }
    }

    fn add_dashes(&mut self, tick: u32, timer: Timer) {
        let dashes = format!("{} {}", libm::round(timer.dash_at(tick)) as u32, timer.gap as u32);
        self.keyframes.push_str(&format!("{}{{stroke-dasharray:{dashes}}}", percent(tick)));
        self.rest = format!(" stroke-dasharray=\"{dashes}\"");
    }
}

impl Timer {
    fn dash_at(self, tick: u32) -> f64 {
        (self.dash - self.speed * f64::from(tick - self.since)).max(0.0)
    }
}

/// The shapes and texts of a picture without their groups.
#[derive(Default)]
struct Leaves {
    all: Vec<Leaf>,
    /// The number of leaves so far, by layer and transform.
    counts: BTreeMap<(usize, String), usize>,
}

struct Leaf {
    key: Key,
    /// The dash and the gap of a timer. They are not in its element, so that it stays the same piece as it runs out.
    timer_dashes: Option<(f64, f64)>,
    /// The server that it is a part of.
    server: Option<ServerId>,
}

impl Leaves {
    /// Adds the leaves of a mark. `transform` combines those of all groups around it.
    fn add(&mut self, layer: usize, transform: &str, mark: &Mark) {
        let (element, timer_dashes) = match mark {
            Mark::Group(group) => {
                let mut inner = String::from(transform);
                attributes(mark, None, light, &mut |name, value| {
                    if name == "transform" {
                        inner.push_str(&shortened(value));
                    }
                });

                let first = self.all.len();
                for child in &group.marks {
                    self.add(layer, &inner, child);
                }
                if let Subject::Server(id) = group.subject {
                    self.all[first..].iter_mut().for_each(|leaf| leaf.server = Some(id));
                }
                return;
            }
            Mark::Shape(shape @ Shape { name: "timer", pen: Some(pen), .. }) if layer == Layer::Servers as usize => {
                let solid = shape.clone().lined(Pen { dashes: None, ..*pen });
                (element(&solid.into()), pen.dashes)
            }
            _ => (element(mark), None),
        };

        let nth = self.counts.entry((layer, transform.into())).or_default();
        *nth += 1;
        let key = Key { layer, transform: transform.into(), nth: *nth, element };
        self.all.push(Leaf { key, timer_dashes, server: None });
    }
}

/// A writer of elements inside two nested groups. Successive elements share a group if its attributes are the same.
#[derive(Default)]
struct GroupWriter {
    text: String,
    /// The attributes of the outer and the inner group. A group without attributes is not written.
    open: [String; 2],
}

impl GroupWriter {
    /// Closes and opens groups, so that the next element is in groups with these attributes.
    fn enter(&mut self, groups: [String; 2]) {
        let shared = self.open.iter().zip(&groups).take_while(|(open, next)| open == next).count();
        for closing in &self.open[shared..] {
            if !closing.is_empty() {
                self.text.push_str("</g>\n");
            }
        }
        for opening in &groups[shared..] {
            if !opening.is_empty() {
                self.text.extend(["<g", opening, ">\n"]);
            }
        }
        self.open = groups;
    }

    /// Closes all groups, and returns the text.
    fn finish(mut self) -> String {
        self.enter(Default::default());
        self.text
    }
}

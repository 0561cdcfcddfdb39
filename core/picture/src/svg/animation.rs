//! An animation in CSS, made from the pictures of many moments.
//!
//! Each shape and text is in the file once, with the times at which it is visible. Timers and messages move between
//! these moments. Without motion, the file shows the last moment.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Time;
use raft_sim_scenario::characters::{in_direction_of, reads_right_to_left};
use raft_sim_scenario::labels::Labels;

use super::file::{element, inheriting, shortened};
use super::flights::Leg;
use super::{attributes, light};
use crate::geometry::{path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Label, Mark, Pen, Shape};
use crate::moment::{MessageState, Moment};
use crate::motion::Motion;
use crate::parts::Layer;
use crate::seating::Seating;
use crate::view::View;

/// The length of an animation in ticks, which are thousandths of a percent.
const TICKS: u32 = 100_000;

/// The end of a time that lasts until the last moment.
const OPEN: u32 = u32::MAX;

/// The approximate bytes for the scenes: at the start, and in addition over the whole time.
const BYTES: (u64, u64) = (60_000, 200_000);

/// The layer of the captions, after those of the picture.
const CAPTIONS: usize = Layer::ALL.len();

/// The type of a caption, the height of its lines, and their greatest number.
const CAPTION: (Font, f64, usize) = (Font::regular(18.0), 25.0, 3);

/// The height of the longest caption.
pub const CAPTION_HEIGHT: i64 = 8 + CAPTION.1 as i64 * CAPTION.2 as i64;

/// An animation in the making. Its moments are added in the order of their times.
#[derive(Debug)]
pub struct Animation {
    view: View<'static>,
    labels: Labels,
    span: Range<Time>,
    /// The places in the latest scene.
    seating: Seating,
    /// The height of the highest scene.
    height: f64,
    /// The lines of the longest caption.
    lines: usize,
    pieces: BTreeMap<Key, Piece>,
    /// The visible pieces of the latest scene, and of the latest caption.
    visible: [BTreeSet<Key>; 2],
    legs: Vec<Leg>,
    /// The places from which a message goes on when it is held or released, or its line changes.
    motion: Motion,
    /// The approximate size of the scenes so far.
    bytes: u64,
}

/// An element in its place. Field order matters: the derived ordering is the order of drawing.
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
    /// The ticks at which it is visible, in order.
    shown: Vec<Range<u32>>,
    /// The keyframes of its motion.
    keyframes: String,
    /// The attribute that has the end of this motion.
    rest: String,
    /// The timer that it shows, since its last keyframe.
    timer: Option<Timer>,
}

/// The rim of a server, which runs out at a constant speed.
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
        }
    }

    /// Returns the animation with the names and the first column of a story.
    #[doc(hidden)]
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
        let (tick, mut scene) = (self.tick(now), moment);
        self.motion.forget_ended(&scene);
        for leg in &self.legs {
            if let Some(message) = scene.messages.iter().find(|message| message.id == leg.id) {
                self.motion.set(leg.pose_at(message.share).spot);
            }
        }
        let (held, moving): (Vec<_>, Vec<_>) =
            core::mem::take(&mut scene.messages).into_iter().partition(|message| message.is_held);
        scene.messages = held;
        // The moving messages are not in the scene, so its heading has to be told of their exchange.
        let has_heading = |it: &&MessageState<'_>| it.has_words() && it.asker().server().is_some();
        scene.latest_request = moving.iter().rfind(has_heading).map(|it| MessageState { position: None, ..*it });
        // The scene changes only with events, so a running time would be wrong between them.
        let is_waiting = |id| scene.clients.iter().any(|client| client.id == id && client.verdict.is_none());
        scene.mechanisms.calls.iter_mut().filter(|call| is_waiting(call.client)).for_each(|call| call.waited = None);
        if self.bytes <= BYTES.0 + BYTES.1 * u64::from(tick) / u64::from(TICKS) || tick == TICKS {
            self.add_scene(tick, &scene, timeout);
        }
        self.add_messages(tick, scene, moving);
    }

    fn add_scene(&mut self, tick: u32, scene: &Moment<'_>, timeout: Time) {
        let picture = crate::picture(scene, &self.view());
        picture.spots.iter().for_each(|spot| self.motion.set(*spot));
        let mut leaves = Leaves::default();
        for (layer, mark) in picture.marks.iter().enumerate() {
            leaves.add(layer, "", mark);
        }
        let ticks = timeout.0.max(1) as f64 * f64::from(TICKS) / self.length() as f64;
        for (key, dashes) in &leaves.all {
            let Some((dash, gap)) = *dashes else { continue };
            // The gap of a rim is twice its length.
            let (timer, piece) =
                (Timer { since: tick, dash, gap, speed: gap / 2.0 / ticks }, self.pieces.entry(key.clone()));
            self.bytes += piece.or_default().set_timer(timer);
        }
        self.show(0, tick, leaves.all.into_iter().map(|(key, _)| key).collect());
        self.height = self.height.max(picture.seating.height);
        self.seating = picture.seating;
    }

    /// Shows these pieces in place of the visible ones of the scene (0) or of the caption (1).
    fn show(&mut self, part: usize, tick: u32, keys: BTreeSet<Key>) {
        for key in self.visible[part].difference(&keys) {
            let piece = self.pieces.entry(key.clone()).or_default();
            piece.stop_timer(tick);
            piece.shown.last_mut().expect("a visible piece has a time").end = tick;
        }
        for key in keys.difference(&self.visible[part]) {
            let piece = self.pieces.entry(key.clone()).or_default();
            self.bytes += 40 + if piece.shown.is_empty() { key.element.len() as u64 + 60 } else { 0 };
            piece.shown.push(tick..OPEN);
        }
        self.visible[part] = keys;
    }

    /// Ends the legs of messages that have arrived or changed their way, and starts those of the others.
    fn add_messages<'m>(&mut self, tick: u32, mut scene: Moment<'m>, mut moving: Vec<MessageState<'m>>) {
        // A new leg keeps clear of all other messages.
        scene.messages.extend(&moving);
        for mut leg in core::mem::take(&mut self.legs) {
            let message = scene.messages.iter().find(|message| message.id == leg.id);
            leg.shares.end = message.map_or(1.0, |message| message.share);
            if message.is_some_and(|message| leg.goes_on(message, &self.seating)) {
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
        let (shown, stops) = (leg.since..end, leg.stops(end.min(TICKS)));
        self.vacant(Layer::Links, leg.trail, leg.since).shown.push(shown.clone());
        let piece = self.vacant(Layer::Messages, leg.body, leg.since);
        piece.shown.push(shown);
        for (tick, at, scale) in stops {
            let (x, y) = (libm::round(at.x) as i32, libm::round(at.y) as i32);
            let scale = if scale < 0.95 { path(&[("scale(", scale)], ")") } else { String::new() };
            piece.keyframes.push_str(&format!("{}{{transform:translate({x}px,{y}px){scale}}}", percent(tick)));
            piece.rest = format!(" transform=\"translate({x} {y})\"");
        }
    }

    /// Returns a copy of an element that is unused from a tick on. All heartbeats share a few elements.
    fn vacant(&mut self, layer: Layer, element: String, since: u32) -> &mut Piece {
        // A message that says more is in front.
        let mut key = Key { layer: layer as usize, transform: String::new(), nth: element.len() << 10, element };
        while self.pieces.get(&key).and_then(|piece| piece.shown.last()).is_some_and(|last| last.end >= since) {
            key.nth += 1;
        }
        self.pieces.entry(key).or_default()
    }

    /// Shows a text under the picture, until the next one.
    pub fn add_caption(&mut self, now: Time, text: &str) {
        let key = |(nth, element)| Key { layer: CAPTIONS, transform: String::new(), nth, element };
        let keys: BTreeSet<Key> = caption_elements(text, &self.view).into_iter().enumerate().map(key).collect();
        self.lines = self.lines.max(keys.len());
        self.show(1, self.tick(now), keys);
    }

    /// Returns the width, the height and the elements of the animation, which repeats after so many milliseconds.
    pub fn finish(mut self, millis: u64) -> (i64, i64, String) {
        core::mem::take(&mut self.legs).into_iter().for_each(|leg| self.end_leg(leg, OPEN));
        let (mut style, mut elements) = (Style::default(), String::new());
        let mut around = [String::new(), String::new()];
        for (key, mut piece) in self.pieces {
            piece.stop_timer(TICKS);
            piece.shown.retain(|shown| !shown.is_empty());
            if piece.shown.is_empty() || key.element.is_empty() {
                continue;
            }
            let transform =
                if key.layer == CAPTIONS { path(&[("translate(0 ", self.height)], ")") } else { key.transform };
            let moved = if transform.is_empty() { transform } else { format!(" transform=\"{transform}\"") };
            regroup(&mut elements, &mut around, [moved, style.visibility(&piece.shown)]);
            elements.push_str(&match piece.keyframes.is_empty() {
                true => key.element,
                false => format!("<g{}{}>{}</g>\n", style.playing("m", piece.keyframes), piece.rest, key.element),
            });
        }
        regroup(&mut elements, &mut around, Default::default());
        let captions = if self.lines == 0 { 0.0 } else { 8.0 + CAPTION.1 * self.lines as f64 };
        let text = [inheriting(&elements), style.written(millis)].concat();
        (libm::ceil(self.view.width) as i64, libm::ceil(self.height + captions) as i64, text)
    }
}

impl Piece {
    /// Lets the piece show a timer, unless its own one has this length by now. Returns the bytes that this adds.
    fn set_timer(&mut self, timer: Timer) -> u64 {
        if self.timer.is_some_and(|own| (own.dash_at(timer.since) - timer.dash).abs() < 1.0) {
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

/// The shapes and texts of a picture without their groups. A timer has its dashes beside its element.
#[derive(Default)]
struct Leaves {
    all: Vec<(Key, Option<(f64, f64)>)>,
    counts: BTreeMap<(usize, String), usize>,
}

impl Leaves {
    fn add(&mut self, layer: usize, transform: &str, mark: &Mark) {
        let (element, dashes) = match mark {
            Mark::Group(group) => {
                let mut inner = String::from(transform);
                attributes(mark, None, light, &mut |name, value| {
                    if name == "transform" {
                        inner.push_str(&shortened(value));
                    }
                });
                return group.marks.iter().for_each(|mark| self.add(layer, &inner, mark));
            }
            Mark::Shape(shape @ Shape { name: "timer", pen: Some(pen), .. }) if layer == Layer::Servers as usize => {
                (element(&shape.clone().lined(Pen { dashes: None, ..*pen }).into()), pen.dashes)
            }
            _ => (element(mark), None),
        };
        let nth = self.counts.entry((layer, transform.into())).or_default();
        *nth += 1;
        self.all.push((Key { layer, transform: transform.into(), nth: *nth, element }, dashes));
    }
}

/// The keyframes of an animation, each with its number.
#[derive(Default)]
struct Style(BTreeMap<String, usize>);

impl Style {
    /// Returns the attributes of an element that plays keyframes: smoothly with the class `m`, in steps with `s`.
    fn playing(&mut self, class: &str, keyframes: String) -> String {
        let next = self.0.len();
        format!(" class=\"{class}\" style=\"animation-name:k{}\"", self.0.entry(keyframes).or_insert(next))
    }

    /// Returns the attributes of an element that is visible at these ticks; nothing if it always is.
    fn visibility(&mut self, shown: &[Range<u32>]) -> String {
        if shown.first() == Some(&(0..OPEN)) {
            return String::new();
        }
        let mut opacities = BTreeMap::from([(0, 0)]);
        opacities.extend(shown.iter().flat_map(|shown| [(shown.start, 1), (shown.end, 0)]));
        let stays = opacities.remove(&OPEN).is_some();
        let keyframes = opacities.iter().map(|(tick, opacity)| format!("{}{{opacity:{opacity}}}", percent(*tick)));
        self.playing("s", keyframes.collect()) + if stays { "" } else { " opacity=\"0\"" }
    }

    fn written(self, millis: u64) -> String {
        let all: String = self.0.iter().map(|(keyframes, n)| format!("@keyframes k{n}{{{keyframes}}}\n")).collect();
        format!(
            "<style>@media (prefers-reduced-motion: no-preference) {{\n.m{{animation:{millis}ms linear infinite}}\n\
             .s{{animation:{millis}ms step-end infinite}}\n{all}}}</style>\n"
        )
    }
}

/// Closes and opens groups, so that the next element is in groups with these attributes, the outer one first.
fn regroup(elements: &mut String, around: &mut [String; 2], next: [String; 2]) {
    let same = around.iter().zip(&next).take_while(|(open, next)| open == next).count();
    elements.extend(around[same..].iter().filter(|listed| !listed.is_empty()).map(|_| "</g>\n"));
    elements.extend(next[same..].iter().filter(|listed| !listed.is_empty()).flat_map(|listed| ["<g", listed, ">\n"]));
    *around = next;
}

fn percent(tick: u32) -> String {
    [format!("{}.{:03}", tick / 1_000, tick % 1_000).trim_end_matches('0').trim_end_matches('.'), "%"].concat()
}

/// Returns an element for each line of a caption. Their origin is the lower left corner of the picture.
pub fn caption_elements(text: &str, view: &View<'_>) -> Vec<String> {
    let (font, step, _) = CAPTION;
    let (x, anchor) = if reads_right_to_left(text) { (view.width - 8.0, Anchor::End) } else { (8.0, Anchor::Start) };
    let line = |(nth, words): (usize, String)| {
        let label =
            Label::new("", point(x, 21.0 + step * nth as f64), in_direction_of(text, &words), font, Colour::Ink);
        element(&label.anchored(anchor).into())
    };
    lines(text, view.width - 16.0).into_iter().enumerate().map(line).collect()
}

/// Breaks a caption into lines. A caption that is too long ends with `…`.
fn lines(text: &str, width: f64) -> Vec<String> {
    let (font, _, most) = CAPTION;
    let mut lines: Vec<String> = Vec::new();
    // A line can end after each Chinese letter.
    for piece in text.split_inclusive(|letter| letter == ' ' || letter >= '\u{2E80}') {
        let stays = lines.len() == most || piece.starts_with(['，', '。', '；', '：', '？', '、']);
        match lines.last_mut() {
            Some(line) if stays || font.width(line) + font.width(piece) + font.size <= width => line.push_str(piece),
            _ => lines.push(piece.into()),
        }
    }
    lines.into_iter().map(|line| font.fit(line.trim_end().into(), width)).collect()
}

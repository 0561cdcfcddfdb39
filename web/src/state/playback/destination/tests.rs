//! Tests that play stories and chapters frame by frame, and watch the messages in the pictures.

use std::collections::BTreeMap;

use raft_library::scenarios::{BROKEN, FIXES, SHIPPED, find};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::geometry::{Curve, Point, Rect};
use raft_sim_picture::moment::MessageState;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Picture, Seating, draw};
use raft_sim_scenario::{MessageKind, parse};

use super::*;
use crate::state::learning::course::Course;
use crate::state::learning::lesson_files;
use crate::state::playback::story::{StoryCommand, is_story};

const DESKTOP: (f64, f64) = (880.0, 544.0);
const PHONE: (f64, f64) = (374.0, 490.0);

/// The real time of a frame at 60 Hz.
const FRAME: u64 = 16_667;

/// The pixels by which a token can seem to go back, because it moves to the side of its line or changes its width.
const TOLERANCE: f64 = 6.0;

/// A screen that draws as the page does, and notes what a viewer must not see.
struct Watcher {
    size: (f64, f64),
    arrangement: Arrangement,
    motion: Motion,
    /// The latest line of each message in flight, and the share of it that its token had covered.
    progress: BTreeMap<u64, (Curve, f64)>,
    /// The story and its stop.
    place: String,
    faults: Vec<String>,
    /// The number of times that a message was seen again.
    steps: usize,
    frames_with_tokens: usize,
    frames_with_overlap: usize,
}

impl Watcher {
    fn new(size: (f64, f64)) -> Watcher {
        Watcher {
            size,
            arrangement: Arrangement::Rows,
            motion: Motion::default(),
            progress: BTreeMap::new(),
            place: String::new(),
            faults: Vec::new(),
            steps: 0,
            frames_with_tokens: 0,
            frames_with_overlap: 0,
        }
    }

    /// Plays a story through its stops. The frame after a stop is always short, because a long one would hide a jump.
    fn read(&mut self, name: &str, frame: u64) {
        let mut playback = Playback::new(parse(find(name).expect("a story").text).expect("a scenario").scenario);
        if !is_story(playback.scenario()) {
            return;
        }
        self.arrangement = Surface::Viewer.arrangement(playback.scenario(), true);
        playback.open_in_viewer(0, true);
        while playback.is_preparing() {
            playback.tick_story(frame, &mut || true);
        }
        self.begin_run();
        self.look(&playback);
        while playback.turn(StoryCommand::Next) {
            self.place = format!("demo={name}&stop={}", playback.reader().expect("a story").position());
            let mut micros = FRAME;
            while playback.is_playing() {
                playback.tick_story(std::mem::replace(&mut micros, frame), &mut || true);
                self.look(&playback);
            }
            if micros == FRAME {
                self.look(&playback);
            }
        }
    }

    fn begin_run(&mut self) {
        self.motion = Motion::default();
        self.progress.clear();
    }

    fn look(&mut self, playback: &Playback) {
        let mut moment = playback.moment();
        let stop = playback.reader().map(|reader| reader.picture(self.arrangement, String::from));
        let mut view = match &stop {
            Some(stop) => stop.view(&moment, Surface::Viewer, self.size),
            None => View::new(self.size.0, self.size.1, self.arrangement),
        };
        view.is_phone = self.size == PHONE;
        view.is_moving = playback.is_playing();
        if let Some(run) = playback.lesson_run() {
            view.has_idle_clients = true;
            (view.extent, view.final_index) = (run.extent(), run.longest_log());
        }
        let adjust = |moment: &mut Moment<'_>| {
            if !view.has_facts {
                moment.hide_verdicts();
            }
        };
        adjust(&mut moment);
        steer(&mut self.motion, playback, &view, &adjust);
        if moment.messages.is_empty() {
            return;
        }
        view.motion = &self.motion;
        let drawn = draw(&moment, &view, Seating::of(&moment, &view), !playback.is_playing());
        self.motion.remember(&moment, &drawn);
        for (id, area) in &drawn.messages {
            let message = moment.messages.iter().find(|message| message.id == *id).expect("a real message");
            self.check_wall(&drawn.seating, message, area.centre());
            if !message.has_ended {
                self.check_progress(&drawn.seating, message, area.centre());
            }
        }
        self.count_overlap(&drawn);
    }

    fn check_progress(&mut self, seating: &Seating, message: &MessageState<'_>, at: Point) {
        let is_reply = message.agrees.is_some() || message.kind == MessageKind::HeartbeatReply;
        let line = seating.route(message.from, message.to, is_reply).expect("a drawn message has a line");
        let (share, length) = nearest_share(line, at);
        let Some((earlier_line, earlier)) = self.progress.insert(message.id, (line, share)) else { return };
        // A line with corners has no matching places after its servers have moved.
        if earlier_line != line && length > line.at(0.0).distance(line.at(1.0)) + 1.0 {
            return;
        }
        self.steps += 1;
        let back = (earlier - share) * length;
        if back > TOLERANCE {
            let MessageState { kind, from, to, .. } = message;
            self.faults.push(format!("{}: {kind} {from}->{to} goes back {back:.0} px", self.place));
        }
    }

    fn check_wall(&mut self, seating: &Seating, message: &MessageState<'_>, at: Point) {
        // A held message was sent before the cut, and its fate is open.
        if message.is_lost || message.cut_at.is_some() || message.is_held {
            return;
        }
        let height = |place: Place| Some(seating.seat(place.server()?)?.at.y);
        let Some((start, end)) = height(message.from).zip(height(message.to)) else { return };
        let reached = if message.has_ended { end } else { at.y };
        let mut walls = seating.servers.iter().filter_map(|seat| seating.wall_above(seat.id));
        if walls.any(|wall| (start < wall) != (reached < wall)) {
            let MessageState { kind, from, to, .. } = message;
            let fault = format!("{}: {kind} {from}->{to} crosses a wall", self.place);
            if !self.faults.contains(&fault) {
                self.faults.push(fault);
            }
        }
    }

    fn count_overlap(&mut self, drawn: &Picture) {
        // A dot is as wide as it is high, and the messages of a queue share their area.
        let mut tokens: Vec<Rect> = Vec::new();
        for (_, area) in drawn.messages.iter().filter(|(_, area)| area.width() > area.height() + 1.0) {
            if !tokens.contains(area) {
                tokens.push(*area);
            }
        }
        let overlaps = |n: usize| tokens[..n].iter().any(|other| other.grown(-1.0).overlaps(tokens[n]));
        self.frames_with_tokens += usize::from(!tokens.is_empty());
        self.frames_with_overlap += usize::from((0..tokens.len()).any(overlaps));
    }

    fn conclude(&self, least_steps: usize) {
        assert!(self.faults.is_empty(), "{:?}:\n{}", self.size, self.faults.join("\n"));
        assert!(self.steps >= least_steps, "only {} steps", self.steps);
    }
}

/// Returns the share of a line that is nearest to a point, and the line's length.
fn nearest_share(line: Curve, at: Point) -> (f64, f64) {
    let distance = |share: &f64| line.at(*share).distance(at);
    let mut best = 0.5;
    for step in [0.1, 0.02, 0.004] {
        let near = (-5..=5).map(|n| (best + step * f64::from(n)).clamp(0.0, 1.0));
        best = near.map(|share| (distance(&share), share)).min_by(|a, b| a.0.total_cmp(&b.0)).expect("a share").1;
    }
    (best, 200.0 * line.at(0.0).distance(line.at(0.005)))
}

/// Returns the real time of a frame: a quick run looks less often.
fn long_frame() -> u64 {
    if effort::is_thorough() { FRAME } else { 15 * FRAME }
}

#[test]
fn no_message_of_a_story_moves_backwards_or_is_delivered_through_a_wall() {
    let mut watcher = Watcher::new(DESKTOP);
    for shipped in [SHIPPED, BROKEN, FIXES].into_iter().flatten() {
        watcher.read(shipped.name, long_frame());
    }
    watcher.conclude(3_000);
}

#[test]
fn no_message_moves_backwards_on_a_phone() {
    let mut watcher = Watcher::new(PHONE);
    for name in ["first-election", "split-vote", "figure-7", "figure-8", "double-vote", "pipelining"] {
        watcher.read(name, long_frame());
    }
    watcher.conclude(300);
}

#[test]
fn no_message_of_a_chapter_moves_backwards_or_is_delivered_through_a_wall() {
    let mut watcher = Watcher::new(DESKTOP);
    for chapter in &Course::first().chapters {
        let script = chapter.script(&|name| lesson_files::text(name).map(String::from)).expect("a lesson");
        let mut playback = Playback::default();
        for (stop, number) in script.stops().iter().zip(1..) {
            watcher.place = format!("lesson={}&stop={number}", chapter.scenario);
            if playback.is_run_of(stop) {
                playback.play_to_stop(stop);
            } else {
                playback = Playback::new(stop.run.scenario().clone());
                playback.jump_to_stop(stop);
                watcher.begin_run();
            }
            let mut micros = FRAME;
            while playback.is_playing() {
                playback.tick(std::mem::replace(&mut micros, long_frame()), || true);
                watcher.look(&playback);
            }
            watcher.look(&playback);
        }
    }
    watcher.conclude(2_000);
}

#[test]
fn the_tokens_of_a_split_vote_seldom_overlap() {
    let mut watcher = Watcher::new(DESKTOP);
    watcher.read("split-vote", FRAME);
    watcher.conclude(1_000);
    let Watcher { frames_with_overlap, frames_with_tokens, .. } = watcher;
    assert!(frames_with_overlap * 20 < frames_with_tokens, "{frames_with_overlap} of {frames_with_tokens}");
}

#[test]
fn merged_tokens_of_figure_8_seldom_overlap_and_never_go_back_on_a_phone() {
    let mut watcher = Watcher::new(PHONE);
    watcher.read("figure-8", FRAME);
    watcher.conclude(1_000);
    let Watcher { frames_with_overlap, frames_with_tokens, .. } = watcher;
    println!("{frames_with_overlap} of {frames_with_tokens} frames have an overlap");
    assert!(frames_with_overlap * 20 < frames_with_tokens);
}

#[test]
fn the_second_of_two_answers_keeps_its_place_when_the_first_arrives() {
    let mut watcher = Watcher::new(DESKTOP);
    watcher.read("leader-key-not-renewed", FRAME);
    watcher.conclude(100);
}

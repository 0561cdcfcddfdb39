//! The space-time diagram of an imported trace: one line per server, with its roles, its log changes and its messages.

use std::collections::BTreeMap;

use raft_core::{Cause, Note, ServerId, StepDown, Term, Time};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;
use raft_sim_traces::{Change, Message, Replay, Step};

use super::Walk;
use crate::drawing::geometry::draw;
use crate::drawing::history::History;
use crate::drawing::spacetime::{Drawing, Frame, Stroke};

/// The share of the way to its receiver after which a lost message ends.
const LOST_AT: f64 = 0.6;

impl Walk {
    /// Returns the space-time diagram. If the trace is no recording, its horizontal axis shows steps in place of time.
    pub fn diagram(&self, frame: &Frame) -> Drawing {
        let mut drawing = Drawing::of_states(frame, &self.history.lanes, &self.history.leaders, self.now);
        // The labels of the gaps are durations, which would show a number of steps as microseconds.
        drawing.gaps.clear();

        for message in &self.replay.journal().messages {
            self.draw_message(message, frame, &mut drawing);
        }

        let first_step = self.step_times.partition_point(|time| *time < frame.window.start);
        let end_step = self.at_time(frame.window.end).min(self.here);
        for index in first_step..end_step {
            self.draw_step(&self.replay.steps()[index], self.step_times[index], frame, &mut drawing);
        }
        drawing
    }

    /// Draws the part of a message's arrow that is inside the window and not in the future.
    fn draw_message(&self, message: &Message, frame: &Frame, drawing: &mut Drawing) {
        let flight = self.flight(message);
        if message.sent > self.now || message.sent > frame.window.end || flight.end <= frame.window.start {
            return;
        }
        let Some(sender_y) = frame.place(Place::Server(message.from)) else { return };
        let Some(receiver_y) = frame.place(Place::Server(message.to)) else { return };

        let final_share = if flight.is_lost { LOST_AT } else { 1.0 };
        let duration = flight.end.since(message.sent).0.max(1) as f64;
        let point_at = |time: Time| {
            let share = final_share * time.since(message.sent).0 as f64 / duration;
            (frame.x(time), sender_y + (receiver_y - sender_y) * share)
        };
        let (tail_x, tail_y) = point_at(message.sent.max(frame.window.start));
        let (head_x, head_y) = point_at(flight.end.min(self.now).min(frame.window.end));

        // A recording does not know the term of a message.
        let (arrows, ends) = drawing.paths(Stroke::of(MessageKind::like(&message.kind)), Term(0));
        draw(arrows, &[("M", tail_x), (" ", tail_y), ("L", head_x), (" ", head_y)], "");
        match message.arrived {
            Some(arrived) if arrived <= self.now => draw_dot(ends, head_x, head_y),
            None if flight.end <= self.now => draw_cross(&mut drawing.lost, head_x, head_y),
            _ => {}
        }
    }

    fn draw_step(&self, step: &Step, time: Time, frame: &Frame, drawing: &mut Drawing) {
        let Some(y) = frame.place(Place::Server(step.server)) else { return };
        let x = frame.x(time);

        match step.change {
            // Without messages, a vote is a vertical arrow to the candidate.
            Change::Votes(term, candidate) if candidate != step.server && !self.is_recording() => {
                let Some(candidate_y) = frame.place(Place::Server(candidate)) else { return };
                let (arrows, ends) = drawing.paths(Stroke::Vote, term);
                draw(arrows, &[("M", x), (" ", y), ("V", candidate_y)], "");
                draw_dot(ends, x, candidate_y);
            }
            // `ends` has one path per tint, and tint 0 belongs to no term.
            Change::Stores(..) | Change::Snapshot(_) => draw_dot(&mut drawing.ends[0], x, y),
            Change::Truncates(_) => draw_cross(&mut drawing.lost, x, y),
            _ => {}
        }
    }
}

fn draw_dot(path: &mut String, x: f64, y: f64) {
    draw(path, &[("M", x), (" ", y)], "h0");
}

/// Draws a cross of 6 by 6 pixels around a point.
fn draw_cross(path: &mut String, x: f64, y: f64) {
    draw(path, &[("M", x - 3.0), (" ", y - 3.0)], "l6 6m0 -6l-6 6");
}

/// Returns the history of leaders, elections and crashes, and the positions at which a server becomes leader.
///
/// A [`History`] reads the simulator's records, so each such step becomes the record that the simulator would write.
pub(super) fn history(replay: &Replay, step_times: &[Time]) -> (History, Vec<usize>) {
    let mut elections = Vec::new();
    let mut leaders: BTreeMap<ServerId, Term> = BTreeMap::new();
    let mut records = Vec::new();

    for ((step, at), position) in replay.steps().iter().zip(step_times).zip(1usize..) {
        let id = step.server;
        let mut add_record = |what: What| records.push(Record { at: *at, event: position as u64, what });
        match &step.change {
            Change::Leads(term) => {
                leaders.insert(id, *term);
                elections.push(position);
                add_record(What::Decided(id, Note::Leads { term: *term, votes: Vec::new() }));
            }
            Change::Term(term) => {
                // The step does not say who sent the higher term, so `from` is only a placeholder.
                let led = leaders.remove(&id).is_some();
                let reason = StepDown::HigherTerm { term: *term, from: id };
                add_record(What::Decided(id, Note::StepsDown { reason, led }));
            }
            Change::Votes(term, to) if *to == id => {
                add_record(What::Decided(id, Note::Campaigns { term: *term, cause: Cause::Timeout }));
            }
            Change::Crashes => {
                leaders.remove(&id);
                add_record(What::Crashed(id, 0));
            }
            Change::Restarts => {
                // The trace has no line for this leader's crash, but its leadership must end.
                if leaders.remove(&id).is_some() {
                    add_record(What::Crashed(id, 0));
                }
                add_record(What::Restarted(id));
            }
            _ => {}
        }
    }

    let mut history = History::default();
    history.read(0, &records);
    (history, elections)
}

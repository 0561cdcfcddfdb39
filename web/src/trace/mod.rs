//! The replay of another implementation's log: the state of its servers at a line, in the types that the page draws its
//! own runs from.

#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;

use std::collections::BTreeMap;

use raft_core::{Cause, Index, Note, RoleName, ServerId, StepDown, Term, Time};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;
use raft_sim_traces::{Change, Failure, Message, Replay, Report, Server, Step, value};

use crate::scene::geometry::draw;
use crate::scene::history::History;
use crate::scene::spacetime::{Drawing, Frame, Stroke};
use crate::scene::{Cell, CellState, Row, Shape};

/// An imported trace, and the reader's position in it.
pub struct Walk {
    /// The findings, and the size of the trace.
    pub report: Report,
    replay: Replay,
    history: History,
    /// The positions at which a server becomes leader.
    elections: Vec<usize>,
    /// The time of each step: its simulated time in a recording, and otherwise its number.
    clock: Vec<Time>,
    /// The shape of each message.
    shapes: Vec<Shape>,
    /// The number of steps before the current position.
    here: usize,
    /// The current time. While a recording plays, it is between two steps.
    now: Time,
    /// The servers at the current position.
    servers: BTreeMap<ServerId, Server>,
}

/// A server at a line of the log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TracedServer {
    /// Its id.
    pub id: ServerId,
    /// Its name in the trace.
    pub name: String,
    /// Its role, as far as the log contains it.
    pub role: RoleName,
    /// Its condition: up, paused or down.
    pub condition: Condition,
    /// Its term.
    pub term: Term,
}

/// A line of the log with its event in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Said {
    /// The number of steps up to and including this line.
    pub step: usize,
    /// Its line.
    pub line: u64,
    /// The displayed name of its line, with its file if there are several.
    pub place: String,
    /// Its effect.
    pub words: Text,
    /// True for the last line before the current position.
    pub now: bool,
    /// True if this line violates a rule of Raft.
    pub wrong: bool,
}

/// A message in flight.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Flying<'a> {
    /// The message.
    pub message: &'a Message,
    /// Its shape.
    pub shape: Shape,
    /// Its progress, from 0 to 1.
    pub share: f64,
}

/// The time for which a lost message is visible.
const LOST: Time = Time::millis(8);

/// The progress at which a lost message disappears.
const LOST_AT: f64 = 0.6;

/// A message that was sent in this time before the end, and did not arrive, is still in flight.
const IN_FLIGHT: Time = Time::millis(100);

/// The maximum number of messages, from the last one back, that can be in flight.
const FLYING: usize = 500;

/// The time before the problem of a recording at which it starts to play.
const BEFORE: Time = Time::millis(250);

/// Returns a line of a log. `line` is its number in the merged log.
pub fn quote<T: AsRef<str>>(report: &Report, files: &[T], line: u64) -> Option<String> {
    let (file, n) = report.place(line);
    files.get(file)?.as_ref().lines().nth(n.checked_sub(1)? as usize).map(str::to_owned)
}

impl Walk {
    /// Starts at the first violation, or at the end if there is none. A recording starts a little before its problem.
    pub fn new(report: Report, replay: Replay) -> Walk {
        let journal = replay.journal();
        let is_recording = !journal.messages.is_empty();
        let time = |(step, nth): (&Step, u64)| if is_recording { journal.time(step.line) } else { Time(nth) };
        let clock: Vec<Time> = replay.steps().iter().zip(1..).map(time).collect();
        let shapes = journal.messages.iter().map(|message| Shape::of(MessageKind::like(&message.kind))).collect();
        let (history, elections) = history(&replay, &clock);
        let first = report.all().next().map(|finding| replay.up_to(finding.line));
        let here = first.unwrap_or(clock.len());
        let mut walk =
            Walk { report, replay, history, elections, clock, shapes, here, now: Time::ZERO, servers: BTreeMap::new() };
        walk.go(here);
        if is_recording {
            walk.go_to_time(walk.end().since(BEFORE));
        }
        walk
    }

    /// Returns true if the trace has messages, so that it can play.
    pub fn is_recording(&self) -> bool {
        !self.shapes.is_empty()
    }

    /// Returns the problem of the test that wrote the recording.
    pub fn failure(&self) -> Option<&Failure> {
        self.replay.journal().failure.as_ref()
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the time at the end.
    pub fn end(&self) -> Time {
        if self.is_recording() { self.replay.journal().end() } else { Time(self.len() as u64) }
    }

    /// Returns the number of steps up to a time.
    pub fn at_time(&self, time: Time) -> usize {
        self.clock.partition_point(|step| *step <= time)
    }

    /// Goes to a time. Returns true if other steps happened by then.
    pub fn go_to_time(&mut self, time: Time) -> bool {
        let before = self.here;
        let here = self.at_time(time);
        if here != before {
            self.go(here);
        }
        self.now = time.min(self.end());
        here != before
    }

    /// Returns the end of a message's way, and its progress there.
    fn way(&self, message: &Message) -> (Time, f64) {
        match message.arrived {
            Some(arrived) => (arrived, 1.0),
            None if message.sent + IN_FLIGHT > self.end() => (message.sent + IN_FLIGHT, 1.0),
            None => (message.sent + LOST, LOST_AT),
        }
    }

    /// Returns the messages in flight, the latest first.
    pub fn flying(&self) -> impl Iterator<Item = Flying<'_>> {
        let messages = &self.replay.journal().messages;
        let sent = messages.partition_point(|message| message.sent <= self.now);
        let all = messages[..sent].iter().zip(&self.shapes).rev().take(FLYING);
        all.filter_map(|(message, shape)| {
            let (end, last) = self.way(message);
            let way = end.since(message.sent).0.max(1) as f64;
            let share = last * self.now.since(message.sent).0 as f64 / way;
            (self.now < end).then_some(Flying { message, shape: *shape, share })
        })
    }

    /// Returns the number of steps.
    pub fn len(&self) -> usize {
        self.replay.steps().len()
    }

    /// Returns true if the trace has no steps.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the number of steps before the current position.
    pub fn here(&self) -> usize {
        self.here
    }

    /// Returns the line of the last step.
    pub fn line(&self) -> u64 {
        self.here.checked_sub(1).map_or(0, |last| self.replay.steps()[last].line)
    }

    /// Goes to the position after this many steps.
    pub fn go(&mut self, step: usize) {
        self.here = step.min(self.len());
        self.now = match self.here.checked_sub(1) {
            None => Time::ZERO,
            Some(last) if self.here < self.len() => self.clock[last],
            Some(_) => self.end(),
        };
        self.servers = self.replay.after(self.here);
    }

    fn place(&self, line: u64) -> String {
        let (file, number) = self.report.place(line);
        match self.report.files.get(file).filter(|_| self.report.files.len() > 1) {
            Some(file) => format!("{file}:{number}"),
            None => number.to_string(),
        }
    }

    /// Returns the number of steps up to a line.
    pub fn at_line(&self, line: u64) -> usize {
        self.replay.up_to(line)
    }

    /// Returns the position of the next new leader.
    pub fn next_leader(&self) -> Option<usize> {
        self.elections.iter().copied().find(|step| *step > self.here)
    }

    /// Returns the position of the next finding.
    pub fn next_finding(&self) -> Option<usize> {
        self.report.all().map(|finding| self.at_line(finding.line)).find(|step| *step > self.here)
    }

    /// Returns the servers.
    pub fn traced_servers(&self) -> Vec<TracedServer> {
        let led = |term: Term| self.servers.values().any(|other| other.leads == Some(term));
        let stand = |(id, server): (&ServerId, &Server)| {
            let stood = server.vote == Some(*id) && !server.is_new() && !led(server.term);
            let role = match () {
                () if server.is_leader() => RoleName::Leader,
                () if stood => RoleName::Candidate,
                () => RoleName::Follower,
            };
            let condition = if server.up { Condition::Up } else { Condition::Down };
            TracedServer { id: *id, name: self.replay.name(*id).to_owned(), role, condition, term: server.term }
        };
        self.servers.iter().map(stand).collect()
    }

    /// Returns the last entries of each log.
    pub fn rows(&self, columns: u64) -> Vec<Row> {
        let last = self.servers.values().map(|server| server.log.last_index().0).max().unwrap_or(0);
        let first = (last + 1).saturating_sub(columns).max(1);
        let row = |stand: TracedServer| {
            let server = &self.servers[&stand.id];
            let from = first.max(server.log.base().index.0 + 1);
            let entries = (from..=last).map_while(|index| server.log.entry(Index(index)).map(|entry| (index, entry)));
            let cells = entries.map(|(index, entry)| Cell {
                index,
                term: entry.term,
                caption: value(&entry.payload),
                state: if index <= server.commit.0 { CellState::Committed } else { CellState::Stored },
            });
            let folded = Some(server.log.base()).filter(|base| base.index.0 >= first);
            let (cells, last, applied) = (cells.collect(), server.log.last_index().0, server.applied.0);
            Row { id: stand.id, role: stand.role, condition: stand.condition, folded, cells, last, applied, next: None }
        };
        self.traced_servers().into_iter().map(row).collect()
    }

    /// Returns the lines around the current position.
    pub fn said(&self, around: usize) -> Vec<Said> {
        let from = self.here.saturating_sub(around);
        let to = (from + 2 * around).min(self.len());
        let said = |(place, step): (usize, &Step)| Said {
            step: place + 1,
            line: step.line,
            place: self.place(step.line),
            words: self.replay.sentence(step),
            now: place + 1 == self.here,
            wrong: self.report.all().any(|finding| finding.line == step.line),
        };
        (from..).zip(&self.replay.steps()[from..to]).map(said).collect()
    }

    /// Returns the space-time diagram. If the trace is no recording, its horizontal axis shows steps in place of time.
    pub fn diagram(&self, frame: &Frame) -> Drawing {
        let now = self.now;
        let mut drawing = Drawing::of_states(frame, &self.history.lanes, &self.history.leaders, now);
        // These texts would show steps as microseconds.
        drawing.gaps.clear();
        self.messages(frame, &mut drawing);
        let first = self.clock.partition_point(|time| *time < frame.window.start);
        let window = first..self.at_time(frame.window.end).min(self.here).max(first);
        for (time, step) in self.clock[window.clone()].iter().zip(&self.replay.steps()[window]) {
            let Some(y) = frame.place(Place::Server(step.server)) else { continue };
            let x = frame.x(*time);
            match step.change {
                Change::Votes(term, to) if to != step.server && !self.is_recording() => {
                    if let Some(other) = frame.place(Place::Server(to)) {
                        let (arrows, ends) = drawing.paths(Stroke::Vote, term);
                        draw(arrows, &[("M", x), (" ", y), ("V", other)], "");
                        draw(ends, &[("M", x), (" ", other)], "h0");
                    }
                }
                Change::Stores(..) | Change::Snapshot(_) => {
                    draw(&mut drawing.ends[0], &[("M", x), (" ", y)], "h0");
                }
                Change::Truncates(_) => draw(&mut drawing.lost, &[("M", x - 3.0), (" ", y - 3.0)], "l6 6m0 -6l-6 6"),
                _ => {}
            }
        }
        drawing
    }

    /// Draws the messages of a recording as arrows.
    fn messages(&self, frame: &Frame, drawing: &mut Drawing) {
        for message in &self.replay.journal().messages {
            let (end, last) = self.way(message);
            if message.sent > self.now || message.sent > frame.window.end || end <= frame.window.start {
                continue;
            }
            let places = frame.place(Place::Server(message.from)).zip(frame.place(Place::Server(message.to)));
            let Some((from, to)) = places else { continue };
            let way = end.since(message.sent).0.max(1) as f64;
            // The part of the way between two times.
            let at = |time: Time| {
                let share = last * time.since(message.sent).0 as f64 / way;
                (frame.x(time), from + (to - from) * share)
            };
            let (left, right) = (at(message.sent.max(frame.window.start)), at(end.min(self.now).min(frame.window.end)));
            // A recording does not know the term of a message.
            let (arrows, ends) = drawing.paths(Stroke::of(MessageKind::like(&message.kind)), Term(0));
            draw(arrows, &[("M", left.0), (" ", left.1), ("L", right.0), (" ", right.1)], "");
            match message.arrived {
                Some(arrived) if arrived <= self.now => draw(ends, &[("M", right.0), (" ", right.1)], "h0"),
                None if end <= self.now => {
                    draw(&mut drawing.lost, &[("M", right.0 - 3.0), (" ", right.1 - 3.0)], "l6 6m0 -6l-6 6");
                }
                _ => {}
            }
        }
    }
}

/// Returns the history of leaders, elections and crashes, and the steps at which a server becomes leader.
fn history(replay: &Replay, clock: &[Time]) -> (History, Vec<usize>) {
    let mut all = History::default();
    let mut elections = Vec::new();
    let mut leads: BTreeMap<ServerId, Term> = BTreeMap::new();
    let mut records = Vec::new();
    for ((step, at), past) in replay.steps().iter().zip(clock).zip(1usize..) {
        let id = step.server;
        let mut tell = |what: What| records.push(Record { at: *at, event: past as u64, what });
        match &step.change {
            Change::Leads(term) => {
                leads.insert(id, *term);
                elections.push(past);
                tell(What::Decided(id, Note::Leads { term: *term, votes: Vec::new() }));
            }
            Change::Term(term) => {
                let (led, reason) = (leads.remove(&id).is_some(), StepDown::HigherTerm { term: *term, from: id });
                tell(What::Decided(id, Note::StepsDown { reason, led }));
            }
            Change::Votes(term, to) if *to == id => {
                tell(What::Decided(id, Note::Campaigns { term: *term, cause: Cause::Timeout }));
            }
            Change::Crashes => {
                leads.remove(&id);
                tell(What::Crashed(id, 0));
            }
            Change::Restarts => {
                if leads.remove(&id).is_some() {
                    tell(What::Crashed(id, 0));
                }
                tell(What::Restarted(id));
            }
            _ => {}
        }
    }
    all.read(0, &records);
    (all, elections)
}

#[cfg(test)]
mod tests {
    use raft_sim_traces::Reading;

    use super::*;

    const TRACE: &str = r#"{"server":"a1","event":"vote","term":1,"for":"a1"}
{"server":"b2","event":"vote","term":1,"for":"a1"}
{"server":"a1","event":"leader","term":1}
{"server":"a1","event":"append","index":1,"term":1,"value":"x=1"}
{"server":"b2","event":"append","index":1,"term":1,"value":"x=1"}
{"server":"a1","event":"commit","index":1}
{"server":"a1","event":"crash"}
{"server":"b2","event":"vote","term":2,"for":"b2"}
{"server":"b2","event":"vote","term":2,"for":"a1"}
"#;

    fn walk(text: &str) -> Walk {
        let mut reading = Reading::new(text, None).expect("a trace").to_replay();
        while !reading.go_on(100).expect("lines") {}
        let (report, replay) = reading.end().expect("an end");
        Walk::new(report, replay)
    }

    #[test]
    fn a_replay_starts_at_the_first_violation() {
        let mut walk = walk(TRACE);
        assert_eq!((walk.line(), walk.here()), (9, walk.len()));
        assert_eq!(walk.report.all().filter(|finding| finding.line == 9).count(), 1);
        let traced_servers = walk.traced_servers();
        assert_eq!(traced_servers[0].condition, Condition::Down);
        assert_eq!((traced_servers[1].role, traced_servers[1].term), (RoleName::Candidate, Term(2)));
        walk.go(walk.at_line(6));
        let roles: Vec<RoleName> = walk.traced_servers().iter().map(|stand| stand.role).collect();
        assert_eq!(roles, [RoleName::Leader, RoleName::Follower]);
        assert_eq!(walk.next_finding(), Some(walk.len()));
        walk.go(0);
        assert_eq!((walk.line(), walk.next_leader()), (0, Some(walk.at_line(3))));
    }

    const RECORDING: &str = r#"{"t":1,"server":"S1","event":"term","term":1}
{"t":1,"server":"S1","event":"vote","term":1,"for":"S1"}
{"t":2,"server":"S1","event":"send","to":"S2","message":1,"type":"vote"}
{"t":2,"server":"S1","event":"send","to":"S3","message":2,"type":"RequestVote"}
{"t":12,"server":"S2","event":"receive","message":1}
{"t":12,"server":"S2","event":"vote","term":1,"for":"S1"}
{"t":20,"server":"S3","event":"term","term":1}
{"t":190,"server":"S2","event":"send","to":"S1","message":3,"type":"vote-reply"}
{"t":200,"server":"S2","event":"problem","text":"no progress","raft":"S3 votes"}
"#;

    #[test]
    fn a_recording_plays_its_messages() {
        let mut walk = walk(RECORDING);
        assert!(walk.is_recording());
        let failure = walk.failure().expect("a problem");
        assert_eq!((&*failure.text, &*failure.raft, walk.end()), ("no progress", "S3 votes", Time::millis(200)));
        walk.go_to_time(Time::millis(7));
        let flying =
            |walk: &Walk| walk.flying().map(|one| (one.message.to.0, one.shape, one.share)).collect::<Vec<_>>();
        assert_eq!(flying(&walk), [(3, Shape::Vote, 0.375), (2, Shape::Vote, 0.5)]);
        assert_eq!(walk.traced_servers()[1].term, Term(0));
        assert!(walk.go_to_time(Time::millis(12)) && flying(&walk).is_empty());
        assert_eq!((walk.here(), walk.traced_servers()[1].term), (walk.at_line(6), Term(1)));
        let ids = [ServerId(1), ServerId(2), ServerId(3)];
        let drawing = walk.diagram(&Frame::new(Time::ZERO..walk.end(), &ids, &[], 800.0, 80.0));
        assert_eq!(drawing.arrows[0].0.matches('M').count(), 2);
        assert_eq!((drawing.arrows[0].1.matches('M').count(), drawing.lost.matches('M').count()), (1, 1));
        // The last message is not lost: the recording ends before it arrives.
        walk.go_to_time(walk.end());
        assert_eq!(flying(&walk), [(1, Shape::VoteReply, 0.1)]);
    }

    #[test]
    fn logs_of_a_trace_use_the_rows_of_the_page() {
        let mut walk = walk(TRACE);
        walk.go(walk.at_line(6));
        let states: Vec<_> =
            walk.rows(8).iter().map(|row| (row.cells[0].caption.clone(), row.cells[0].state)).collect();
        assert_eq!(states, [("x=1".to_owned(), CellState::Committed), ("x=1".to_owned(), CellState::Stored)]);
    }

    #[test]
    fn the_lines_around_the_position_are_listed_and_violations_marked() {
        let walk = walk(TRACE);
        let said = walk.said(2);
        assert_eq!(said.len(), 2);
        let last = said.last().expect("a line");
        assert!(last.now && last.wrong && last.line == 9, "{last:?}");
        assert_eq!(last.words, "b2 votes for a1 in term 2");
    }

    #[test]
    fn the_diagram_has_leaders_and_candidates() {
        let walk = walk(TRACE);
        let ids = [ServerId(1), ServerId(2)];
        let frame = Frame::new(Time(0)..Time(walk.len() as u64), &ids, &[], 800.0, 80.0);
        let drawing = walk.diagram(&frame);
        assert!(!drawing.leads.is_empty() && !drawing.crashes.is_empty() && !drawing.candidates.is_empty());
        assert_eq!(drawing.arrows[1].0.matches('M').count(), 2, "one vote right, one wrong");
    }
}

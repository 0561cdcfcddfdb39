//! The replay of another implementation's log: the state of its servers at a line, in the types that the page draws its
//! own runs from.
//!
//! A line of the log causes *steps*, each of which changes one server. A *position* is the number of steps that are
//! done. A *recording* is a trace with messages and simulated times, so it can play. In any other trace, the number of
//! a step serves as its time.

mod diagram;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod desk;
#[cfg(target_arch = "wasm32")]
mod report_view;
#[cfg(target_arch = "wasm32")]
mod leaders_view;
#[cfg(target_arch = "wasm32")]
mod replay_view;
pub mod text;

use std::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Term, Time};
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_picture::moment::{MessageState, ServerState};
use raft_sim_picture::{Arrangement, Moment, Picture, View, picture};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;
use raft_sim_traces::{Change, Failure, Message, Replay, Report, Server, Step, value};

use crate::drawing::history::History;
use crate::text::common;

/// An imported trace, and the reader's position in it.
pub struct Walk {
    /// The findings, and the size of the trace.
    pub report: Report,
    replay: Replay,
    history: History,
    /// The positions at which a server becomes leader.
    elections: Vec<usize>,
    /// The time of each step: its simulated time in a recording, and otherwise its number.
    step_times: Vec<Time>,
    /// The number of steps before the current position.
    here: usize,
    /// The current time. While a recording plays, it is between two steps.
    now: Time,
    /// The servers at the current position.
    servers: BTreeMap<ServerId, Server>,
    /// The names of the servers in the picture.
    short_names: BTreeMap<ServerId, String>,
    /// True if any line is about the entries of a log.
    has_logs: bool,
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
    /// Its condition: up or down.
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

/// The end of a message's flight, which the page invents if the message never arrives.
struct Flight {
    end: Time,
    is_lost: bool,
}

/// The height of a server's row in the picture. A cluster with more than [`MAX_TALL_ROWS`] servers has short rows.
const TALL_ROW_HEIGHT: f64 = 52.0;
const SHORT_ROW_HEIGHT: f64 = 26.0;
const MAX_TALL_ROWS: usize = 9;

const HEIGHT_WITHOUT_ROWS: f64 = 100.0;

/// The number of letters for which the picture has room in a server.
const MAX_NAME_LETTERS: usize = 7;

/// The width of `…`, in letters.
const ELLIPSIS_WIDTH: usize = 2;

/// The time for which a lost message is visible.
const LOST_FLIGHT_TIME: Time = Time::millis(8);

/// A message that was sent in this time before the end, and did not arrive, is still in flight.
const MAX_FLIGHT_TIME: Time = Time::millis(100);

/// The maximum number of messages, from the last one back, that can be in flight.
const MAX_IN_FLIGHT: usize = 500;

/// The time before the problem of a recording at which it starts to play.
const LEAD_IN: Time = Time::millis(250);

/// Returns a line of a log. `line` is its number in the merged log.
pub fn quote<T: AsRef<str>>(report: &Report, files: &[T], line: u64) -> Option<String> {
    let (file, number) = report.place(line);
    files.get(file)?.as_ref().lines().nth(number.checked_sub(1)? as usize).map(str::to_owned)
}

impl Walk {
    /// Starts at the first violation, or at the end if there is none. A recording starts a little before its problem.
    pub fn new(report: Report, replay: Replay) -> Walk {
        let journal = replay.journal();
        let is_recording = !journal.messages.is_empty();
        let time = |(step, nth): (&Step, u64)| if is_recording { journal.time(step.line) } else { Time(nth) };
        let step_times: Vec<Time> = replay.steps().iter().zip(1..).map(time).collect();
        let (history, elections) = diagram::history(&replay, &step_times);

        let first_finding = report.all().next().map(|finding| replay.up_to(finding.line));
        let here = first_finding.unwrap_or(step_times.len());
        let has_logs =
            replay.steps().iter().any(|step| matches!(step.change, Change::Stores(..) | Change::Snapshot(_)));

        let mut walk = Walk {
            report,
            replay,
            history,
            elections,
            step_times,
            here,
            now: Time::ZERO,
            servers: BTreeMap::new(),
            short_names: BTreeMap::new(),
            has_logs,
        };
        walk.go(here);
        // This needs the servers, which `go` has just computed.
        walk.short_names = walk.servers.keys().copied().zip(walk.names(MAX_NAME_LETTERS)).collect();
        if is_recording {
            walk.go_to_time(walk.end().since(LEAD_IN));
        }
        walk
    }

    /// Returns true if the trace has messages, so that it can play.
    pub fn is_recording(&self) -> bool {
        !self.replay.journal().messages.is_empty()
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
        self.step_times.partition_point(|step| *step <= time)
    }

    /// Goes to a time. Returns true if this changes the position.
    pub fn go_to_time(&mut self, time: Time) -> bool {
        let before = self.here;
        let here = self.at_time(time);
        if here != before {
            self.go(here);
        }
        self.now = time.min(self.end());
        here != before
    }

    fn flight(&self, message: &Message) -> Flight {
        match message.arrived {
            Some(arrived) => Flight { end: arrived, is_lost: false },
            None if message.sent + MAX_FLIGHT_TIME > self.end() => {
                Flight { end: message.sent + MAX_FLIGHT_TIME, is_lost: false }
            }
            None => Flight { end: message.sent + LOST_FLIGHT_TIME, is_lost: true },
        }
    }

    /// Returns the messages in flight, in the order of sending.
    fn flying(&self) -> impl Iterator<Item = MessageState<'_>> {
        let messages = &self.replay.journal().messages;
        let sent_count = messages.partition_point(|message| message.sent <= self.now);
        let recent = messages[..sent_count].iter().zip(0..).skip(sent_count.saturating_sub(MAX_IN_FLIGHT));

        recent.filter_map(|(message, id)| {
            let flight = self.flight(message);
            if flight.end <= self.now {
                return None;
            }

            let (from, to) = (Place::Server(message.from), Place::Server(message.to));
            let mut state = MessageState::new(id, MessageKind::like(&message.kind), from, to);
            state.share = self.now.since(message.sent).0 as f64 / flight.end.since(message.sent).0.max(1) as f64;
            state.body = Some(message.kind.as_str());
            state.is_lost = flight.is_lost;
            Some(state)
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

    /// Returns the line of the last step that is done; 0 at the start.
    pub fn line(&self) -> u64 {
        self.here.checked_sub(1).map_or(0, |last| self.replay.steps()[last].line)
    }

    /// Goes to the position after this many steps.
    pub fn go(&mut self, step: usize) {
        self.here = step.min(self.len());
        self.now = match self.here.checked_sub(1) {
            None => Time::ZERO,
            Some(last) if self.here < self.len() => self.step_times[last],
            // A recording can go on after its last step.
            Some(_) => self.end(),
        };
        self.servers = self.replay.after(self.here);
    }

    fn line_label(&self, line: u64) -> String {
        let (file, number) = self.report.place(line);
        match self.report.files.get(file) {
            Some(file) if self.report.files.len() > 1 => format!("{file}:{number}"),
            _ => number.to_string(),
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

    /// Returns the servers at the current position.
    pub fn traced_servers(&self) -> Vec<TracedServer> {
        let traced = |(&id, server): (&ServerId, &Server)| TracedServer {
            id,
            name: self.replay.name(id).to_owned(),
            role: self.role_of(id, server),
            condition: if server.up { Condition::Up } else { Condition::Down },
            term: server.term,
        };
        self.servers.iter().map(traced).collect()
    }

    /// Infers a role. A server that has voted for itself is a candidate until it restarts or its term has a leader.
    fn role_of(&self, id: ServerId, server: &Server) -> RoleName {
        let term_has_leader = || self.servers.values().any(|other| other.leads == Some(server.term));
        if server.is_leader() {
            RoleName::Leader
        } else if server.vote == Some(id) && !server.is_new() && !term_has_leader() {
            RoleName::Candidate
        } else {
            RoleName::Follower
        }
    }

    /// Returns the names of the servers for a label that shows only their first letters.
    pub fn names(&self, letters: usize) -> Vec<String> {
        shortened(&self.servers.keys().map(|id| self.replay.name(*id)).collect::<Vec<_>>(), letters)
    }

    /// Returns the current moment. It has only what the trace says: no values, and no facts of the cluster.
    fn moment(&self) -> Moment<'_> {
        let state = |traced: TracedServer| {
            let server = &self.servers[&traced.id];
            let mut state = ServerState::new(traced.id);
            state.name = Some(self.short_names.get(&traced.id).map_or(self.replay.name(traced.id), String::as_str));
            state.role = traced.role;
            state.condition = traced.condition;
            state.term = traced.term;
            state.log = self.has_logs.then_some(&server.log);
            state.commit = server.commit;
            state
        };

        let mut moment = Moment::default();
        moment.servers = self.traced_servers().into_iter().map(state).collect();
        moment.messages = self.flying().collect();
        moment.caption = Some(value);
        moment
    }

    /// Returns the picture of the servers and their logs, with the messages of a recording.
    pub fn picture(&self, width: f64, translate: fn(Text) -> String) -> Picture {
        let row_height = if self.servers.len() <= MAX_TALL_ROWS { TALL_ROW_HEIGHT } else { SHORT_ROW_HEIGHT };
        let height = HEIGHT_WITHOUT_ROWS + self.servers.len() as f64 * row_height;
        let arrangement = if self.is_recording() { Arrangement::Rows } else { Arrangement::Logs };

        let mut view = View::new(width, height, arrangement);
        view.translate = translate;
        picture(&self.moment(), &view)
    }

    /// Returns what the picture shows of each server, with its whole name.
    pub fn described(&self) -> Vec<Text> {
        let moment = self.moment();
        let describe = |server: &ServerState<'_>| common::server_with_log(&moment, self.replay.name(server.id), server);
        moment.servers.iter().map(describe).collect()
    }

    /// Returns a line for each of up to `2 * around` steps, starting `around` steps before the current position.
    pub fn said(&self, around: usize) -> Vec<Said> {
        let from = self.here.saturating_sub(around);
        let to = (from + 2 * around).min(self.len());

        let said = |(index, step): (usize, &Step)| Said {
            step: index + 1,
            line: step.line,
            place: self.line_label(step.line),
            words: self.replay.sentence(step),
            now: index + 1 == self.here,
            wrong: self.report.all().any(|finding| finding.line == step.line),
        };
        (from..).zip(&self.replay.steps()[from..to]).map(said).collect()
    }
}

/// Replaces the start that all names share by `…`, if their first `letters` would hardly tell them apart.
///
/// With 7 letters, `10.0.0.1:8300` and `10.0.0.2:8300` become `…1:8300` and `…2:8300`.
fn shortened(names: &[&str], letters: usize) -> Vec<String> {
    let prefix = common_prefix_length(names);
    let longest = names.iter().map(|name| name.chars().count()).max().unwrap_or(0);

    // Drop only as much of the prefix as the longest name needs to fit.
    let overflow = (longest + ELLIPSIS_WIDTH).saturating_sub(letters);
    let dropped = prefix.min(overflow);

    let prefix_fills_label = prefix + ELLIPSIS_WIDTH > letters;
    let saves_room = dropped > ELLIPSIS_WIDTH;
    let shorten = |name: &&str| {
        if prefix_fills_label && saves_room {
            ['…'].into_iter().chain(name.chars().skip(dropped)).collect()
        } else {
            (*name).to_owned()
        }
    };
    names.iter().map(shorten).collect()
}

/// Returns the number of characters with which all names begin; 0 for a single name.
fn common_prefix_length(names: &[&str]) -> usize {
    let [first, others @ ..] = names else { return 0 };
    let shared_with_first = |name: &&str| name.chars().zip(first.chars()).take_while(|(a, b)| a == b).count();
    others.iter().map(shared_with_first).min().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use raft_sim_picture::marks::{EntryState, Mark, Subject};
    use raft_sim_traces::Reading;

    use super::*;
    use crate::drawing::spacetime::{Frame, Stroke};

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
        let flying = |walk: &Walk| {
            walk.flying().map(|one| (one.to.to_string(), one.kind, one.share, one.is_lost)).collect::<Vec<_>>()
        };
        let vote = MessageKind::Vote;
        assert_eq!(flying(&walk), [("S2".into(), vote, 0.5, false), ("S3".into(), vote, 0.625, true)]);
        assert_eq!(
            words(&walk, "kind"),
            ["vote", "RequestVote"],
            "each message has the name that it was recorded with"
        );
        assert_eq!(walk.traced_servers()[1].term, Term(0));
        assert!(walk.go_to_time(Time::millis(12)) && flying(&walk).is_empty());
        assert_eq!((walk.here(), walk.traced_servers()[1].term), (walk.at_line(6), Term(1)));
        let ids = [ServerId(1), ServerId(2), ServerId(3)];
        let drawing = walk.diagram(&Frame::new(Time::ZERO..walk.end(), &ids, &[], 800.0, 80.0));
        assert_eq!(drawing.arrows[Stroke::Vote as usize][0].matches('M').count(), 2);
        assert_eq!((drawing.ends[0].matches('M').count(), drawing.lost.matches('M').count()), (1, 1));
        // The last message is not lost: the recording ends before it arrives.
        walk.go_to_time(walk.end());
        assert_eq!(flying(&walk), [("S1".into(), MessageKind::VoteReply, 0.1, false)]);
    }

    /// Returns the texts of one kind in the picture.
    fn words(walk: &Walk, name: &str) -> Vec<String> {
        let picture = walk.picture(800.0, String::from);
        picture.labels().iter().filter(|(label, _)| label.name == name).map(|(label, _)| label.words.clone()).collect()
    }

    #[test]
    fn the_picture_shows_the_entries_of_a_trace_and_who_knows_that_they_are_committed() {
        let mut walk = walk(TRACE);
        walk.go(walk.at_line(6));
        assert_eq!([words(&walk, "name"), words(&walk, "cmd")], [["a1", "b2"], ["x=1", "x=1"]]);
        let mut states = Vec::new();
        walk.picture(800.0, String::from).visit(&mut |mark, _, around| {
            if let (Mark::Shape(_), Some(Subject::Entry(_, state))) = (mark, around.last()) {
                states.push(*state);
            }
        });
        assert_eq!(states, [EntryState::Committed, EntryState::Stored]);
        assert_eq!(walk.described()[1], "b2: follower, term 1, last index 1, commit index 0");
    }

    #[test]
    fn the_picture_says_nothing_that_the_trace_does_not() {
        let unknown = walk(&TRACE.replace(r#","value":"x=1""#, ""));
        assert_eq!(words(&unknown, "num"), ["term 1", "term 1"]);
        assert!(["cmd", "value", "standing"].iter().all(|name| words(&unknown, name).is_empty()));
        assert_eq!(words(&walk(RECORDING), "end"), ["log: not reported"; 3]);
    }

    #[test]
    fn the_picture_tells_64_servers_with_similar_names_apart() {
        let line = |n| format!("{{\"server\":\"consul-server-{n}\",\"event\":\"term\",\"term\":1}}\n");
        let names = words(&walk(&(1..=64).map(line).collect::<String>()), "name");
        assert_eq!(names.iter().collect::<std::collections::BTreeSet<_>>().len(), 64, "{names:?}");
        assert_eq!(shortened(&["10.0.0.1:8300", "10.0.0.2:8300"], 7), ["…1:8300", "…2:8300"]);
        assert_eq!(shortened(&["server1", "server2"], 7), ["server1", "server2"]);
        assert_eq!(shortened(&["server1", "server2"], 4), ["…r1", "…r2"]);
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
        assert!(!drawing.leads[1].is_empty() && !drawing.crashes.is_empty() && !drawing.candidates.is_empty());
        assert_eq!(drawing.arrows[Stroke::Vote as usize].concat().matches('M').count(), 2, "one vote right, one wrong");
    }
}

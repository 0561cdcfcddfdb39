//! The sequence diagram of a stop shows the servers' states, and each message once, as far as it has got. Both diagrams
//! keep the servers' names apart.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::{Position, RoleName, ServerId, Term};
use raft_sim::explain::export::Chronicle;
use raft_sim::explain::storyboard::{Move, Walk};
use raft_sim::scenario::MessageKind;
use raft_sim::scenario::document::Document;
use raft_sim::text::Text;
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trip, What};
use raft_sim::world::node_host::{Condition, Server};
use raft_sim_picture::marks::{Colour, Group, Shape, Subject};
use raft_sim_picture::moment::request_of;
use raft_sim_picture::roles::{ExtraBoxes, Layout, Roles, Transitions};
use raft_sim_picture::{Arrangement, Picture, View};

use super::past::Past;
use super::{Findings, hue};
use crate::picture::reading;

pub fn check_sequence(
    findings: &mut Findings,
    chronicle: &Chronicle,
    stop: &Walk,
    records: &[Record],
    past: &Past,
    arrivals: &Arrivals,
) {
    let world = stop.world();
    let now = chronicle.position(chronicle.moves_at(stop), world.now());
    let sequence = chronicle.sequence(now, |time| time.to_string(), &|_| Text::default());

    // A narrow diagram leaves out more of the past.
    let width = if world.events().is_multiple_of(2) { 680.0 } else { 358.0 };
    let mut drawn = Picture::default();
    drawn.marks = sequence.marks(&View::new(width, 288.0, Arrangement::Ring));
    let groups: Vec<&Group> = reading::groups(&drawn).into_iter().map(|(group, _)| group).collect();

    for server in world.servers() {
        let mut shown = open_bars(&drawn, &groups, server);
        shown.sort_by_key(|(state, _)| *state);
        findings.check("an open bar is its server's state", shown == states(server), &(server.id, &shown));
    }

    let arrows: Vec<_> = groups.iter().filter_map(|group| arrow(group)).collect();
    let is_sample = sequence.omission.as_ref().is_some_and(|words| words.starts_with("only some"));
    for trip in &arrivals.decisive {
        // An exchange from before the previous stop is past, which a narrow diagram leaves out.
        let is_new = trip.id >= arrivals.first_of_scene && request_of(trip.kind) == trip.kind;
        let is_shown = if is_new {
            arrows.iter().any(|(id, _)| *id == trip.id)
        } else {
            sequence.messages.iter().any(|message| message.trip.id == trip.id)
        };
        findings.check("a message that has changed a server has an arrow", is_shown || is_sample, trip);
    }

    for (id, group) in &arrows {
        findings.check("a message has one arrow", arrows.iter().filter(|(other, _)| other == id).count() == 1, id);
        check_end(findings, records, *id, group);

        let is_faded = group.opacity < 1.0;
        let is_subject = stop.cause().is_some_and(|cause| cause.has(*id));
        let Some(request) = past.request_of(*id).filter(|request| arrivals.all.contains(&request.id)) else {
            continue;
        };
        // The answer to a client is a result, which needs no request unless the stop is about it.
        if !is_faded && (is_subject || request.kind() != MessageKind::Request) {
            let has_request = arrows.iter().any(|(other, _)| *other == request.id);
            findings.check("a reply is drawn with its request", has_request, &(id, is_subject, request));
        }
    }
}

/// The things that have happened since the diagram begins, as the test has noted them.
#[derive(Default)]
pub struct Arrivals {
    all: BTreeSet<u64>,
    /// The messages since the previous stop whose arrival has changed a server.
    decisive: Vec<Trip>,
    /// The first message that was sent after the previous stop.
    first_of_scene: u64,
    next_message: u64,
    states: Vec<(Term, Option<ServerId>, bool, Position)>,
}

impl Arrivals {
    /// Notes a move, which has led to a world.
    pub fn add(&mut self, step: &Move, world: &World) {
        let state = |server: &Server| (server.term(), server.voted_for(), server.leads(), server.log().last());
        let before = std::mem::replace(&mut self.states, world.servers().iter().map(state).collect());
        let arrived = Vec::from_iter(step.records.iter().filter_map(|record| match record.what {
            What::Arrived(trip) => Some(trip),
            _ => None,
        }));

        self.all.extend(arrived.iter().map(|trip| trip.id));
        self.next_message = self.next_message.max(step.sent.end);
        // With several arrivals in one move, any of them can have made the change. So can an operator's request.
        let has_request = step.records.iter().any(|record| matches!(record.what, What::Repeats(..)));
        if let [trip] = arrived[..]
            && !has_request
            && before.len() == self.states.len()
            && before != self.states
        {
            self.decisive.push(trip);
        }
    }

    pub fn pass_stop(&mut self) {
        self.decisive.clear();
        self.first_of_scene = self.next_message;
    }
}

/// Returns the bars that a server must have, each with the colour of its term.
fn states(server: &Server) -> Vec<(&'static str, Option<u8>)> {
    let role = match server.view().map(|view| view.role) {
        None => Some(("crashed", None)),
        Some(RoleName::Leader) => Some(("leader", Some(hue(server.term())))),
        Some(RoleName::Candidate) => Some(("candidate", Some(hue(server.term())))),
        Some(RoleName::PreCandidate) => Some(("candidate", Some(hue(Term(0))))),
        Some(RoleName::Follower) => None,
    };
    role.into_iter().chain((server.condition() == Condition::Paused).then_some(("paused", None))).collect()
}

/// Returns the bars on a server's line that reach the vertical line of the present.
fn open_bars(drawn: &Picture, groups: &[&Group], server: &Server) -> Vec<(&'static str, Option<u8>)> {
    let is_own_name = |name: &str, words: &str| name == "lane-name" && words == server.id.to_string();
    let (name, _) = drawn.labels().into_iter().find(|(label, _)| is_own_name(label.name, &label.words)).unwrap();
    let present = reading::shapes(groups[0]).map(reading::path).find(|path| path.contains('V')).unwrap();
    let now = reading::starts(present).next().unwrap().x;

    let is_open = |bar: &&Shape| {
        let Some((start, end)) = reading::path(bar).split_once('H') else { return false };
        (reading::starts(start).next().unwrap().y - name.at.y).abs() < 0.2 && reading::number(end) == now
    };
    let state = |bar: &Shape| match bar.pen.map(|pen| (pen.colour, pen.dashes)).unwrap() {
        (Colour::Term(hue), None) => ("leader", Some(hue)),
        (Colour::Term(hue), Some(_)) => ("candidate", Some(hue)),
        (Colour::Fault, _) => ("crashed", None),
        _ => ("paused", None),
    };
    let bars = groups.iter().filter(|group| group.subject == Subject::Part("state"));
    bars.flat_map(|group| reading::shapes(group)).filter(is_open).map(state).collect()
}

fn arrow(group: &Group) -> Option<(u64, &Group)> {
    let Subject::Message(id) = group.subject else { return None };
    reading::shapes(group).any(|shape| shape.name == "flown").then_some((id, group))
}

fn check_end(findings: &mut Findings, records: &[Record], id: u64, arrow: &Group) {
    let end = records.iter().rev().find_map(|record| match record.what {
        What::Arrived(trip) if trip.id == id => Some("head"),
        What::Lost(trip, _) if trip.id == id => Some("cross"),
        _ => None,
    });
    let has = |name: &str| reading::shapes(arrow).any(|shape| shape.name == name);
    let shown = ["head", "dot"].into_iter().find(|name| has(name)).unwrap_or("cross");
    findings.check("an arrow ends as its message has so far", shown == end.unwrap_or("dot"), &(id, shown, end));
}

#[test]
fn long_names_stay_different_in_both_diagrams() {
    for (names, expected) in [
        (["etcd-server-1", "etcd-server-2"], ["…1", "…2"]),
        (["Frankfurt-am-Main", "Singapore-Changi"], ["…", "…"]),
        (["database-in-a-east", "database-in-b-east"], ["S1", "S2"]),
    ] {
        let text = format!("raft 1\nservers 2\nname S1 {}\nname S2 {}\nat 0ms stop A.\n", names[0], names[1]);
        let story = Arc::new(Document::parse(&text).unwrap().first_run().scenario.clone());
        let mut view = View::new(680.0, 288.0, Arrangement::Ring);
        view.labels = &story.labels;

        let chronicle = Chronicle::of(&story).unwrap();
        let sequence = chronicle.sequence(chronicle.length(), |time| time.to_string(), &|_| Text::default());
        let stop = Walk::at_stop(&story, 1);
        let moment = stop.moment();
        let roles = Roles::of(&moment, stop.world(), &Transitions::default(), ExtraBoxes::default());

        for marks in [sequence.marks(&view), Layout::new(&roles, &view).marks()] {
            let mut drawn = Picture::default();
            drawn.marks = marks;
            let labels = drawn.labels().into_iter().filter(|(label, _)| label.name.ends_with("name"));
            let shown: Vec<&str> = labels.map(|(label, _)| label.words.as_str()).collect();
            assert!(
                shown[0] != shown[1] && shown[0].ends_with(expected[0]) && shown[1].ends_with(expected[1]),
                "{shown:?}"
            );
        }
    }
}

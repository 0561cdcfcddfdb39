//! The marks of each mechanism agree with the world and with its events.

use raft_core::{Index, Note, ServerId, State, Time, Timer};
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, What};
use raft_sim::world::kv_store::{Request, Store};
use raft_sim::world::node_host::Server;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::Point;
use raft_sim_picture::marks::{EntryState, Group, Mark, Subject};

use super::{Case, rails};
use crate::picture::{Findings, reading};

/// The claims that the runs must reach.
pub const CLAIMS: &[&str] = &[
    "a server names its vote",
    "a winner keeps its votes",
    "each cross is a refusal",
    "a refusal has happened",
    "a leader has stepped down",
    "a leader has handed over",
    "a counted copy is missing",
    "nextIndex is the leader's",
    "commitIndex and lastApplied are the server's",
    "a session has its last request",
    "a violation is the checker's",
    "two framed entries conflict",
    "a rail has the voters of a server",
    "a rail has the copies on the disks",
    "a rail has the answers to its leader",
    "a tray has the term and the vote of its disk",
    "a tray holds exactly the entries on the disk",
    "a write ends when it says",
    "a snapshot has its values",
    "a skipped entry repeats a request",
    "a window has only unacknowledged entries",
    "a full window is full",
    "a client has waited that long",
    "a lease ends when it says",
    "a promise has a running timer",
];

pub fn check(findings: &mut Findings, world: &World, records: &[Record], drawn: &Picture) {
    check_case(findings, &Case::new(world, records, drawn));
}

pub(super) fn check_case(findings: &mut Findings, case: &Case<'_>) {
    let Case { world, drawn, .. } = *case;
    rails::check(findings, case);
    for (server, group, _) in case.servers() {
        check_words(findings, case, server, group);
    }
    for (group, origin) in &case.groups {
        match group.subject {
            Subject::Part("remark") if drawn.columns.count > 0 => {
                check_remark(findings, case, row(case, origin.y), group)
            }
            Subject::Part("disk-tray") => check_tray(findings, case, group),
            Subject::Part("in-window") => check_window(findings, case, group),
            Subject::Part("conflicting-facts") => check_violation(findings, case, group),
            Subject::Part("retried") => check_copies(findings, case, group),
            Subject::Part("leases") => check_leases(findings, world, group),
            Subject::Entry(_, EntryState::InSnapshot) => check_snapshot(findings, row(case, origin.y), group),
            Subject::Client(id) => {
                let Some(words) = reading::text(group, "waited") else { continue };
                let call = world.client(id).unwrap().last_call().unwrap();
                let time = call.result.as_ref().map_or(world.now(), |(ended, _)| *ended).since(call.invoked);
                findings.check("a client has waited that long", is_time(words, time), &(words, time));
            }
            _ => {}
        }
    }
}

/// Returns the server whose row is nearest to a height.
pub(super) fn row<'c>(case: &Case<'c>, y: f64) -> &'c Server {
    case.servers().min_by_key(|(.., at)| (at.y - y).abs() as u32).unwrap().0
}

/// Returns the index and the centre of each entry in the row at a height.
fn cells(case: &Case<'_>, y: f64) -> Vec<(Index, Point)> {
    let cell = |(group, at): &(&Group, Point)| match group.subject {
        Subject::Entry(entry, state) if state != EntryState::InSnapshot && (at.y - y).abs() < 1.0 => {
            Some((entry.index, *at))
        }
        _ => None,
    };
    case.groups.iter().filter_map(cell).collect()
}

pub(super) fn numbers(words: &str) -> Vec<u64> {
    words.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

pub(super) fn named<'w>(world: &'w World, words: &str) -> &'w Server {
    world.server(ServerId(numbers(words)[0].try_into().unwrap())).unwrap()
}

fn is_time(words: &str, time: Time) -> bool {
    let (unit, error) = if words.contains(" ms") { (1e3, 1e3) } else { (1e6, time.0 as f64 / 10.0) };
    (reading::number(words) * unit - time.0 as f64).abs() <= error
}

fn vote(candidate: Option<ServerId>) -> String {
    candidate.map_or("not voted".into(), |id| format!("voted {id}"))
}

/// Returns the decisions of a server, the latest one first.
pub(super) fn notes<'c>(case: &Case<'c>, server: ServerId) -> impl Iterator<Item = &'c Note> {
    case.records.iter().rev().filter_map(move |record| match &record.what {
        What::Decided(id, note) if *id == server => Some(note),
        _ => None,
    })
}

fn progress<'c>(case: &Case<'c>, server: ServerId) -> &'c raft_core::Progress {
    case.world.leading().unwrap().view().unwrap().followers.iter().find(|it| it.server == server).unwrap()
}

fn check_words(findings: &mut Findings, case: &Case<'_>, server: &Server, group: &Group) {
    if let Some(words) = reading::text(group, "vote") {
        findings.check("a server names its vote", words == vote(server.voted_for()), &words);
    }
    if let Some(pips) = reading::pips(group).first().filter(|_| server.leads()) {
        let votes =
            notes(case, server.id).find_map(|it| if let Note::Leads { votes, .. } = it { Some(votes) } else { None });
        let voters = case.world.ids().filter(|id| votes.unwrap().contains(id)).count();
        let is_right = pips.filled == voters || server.view().unwrap().members.is_joint();
        findings.check("a winner keeps its votes", is_right, &(pips, votes));
    }
    for crosses in reading::shapes(group).filter(|shape| shape.name == "refusals") {
        let round =
            notes(case, server.id).take_while(|it| !matches!(it, Note::Campaigns { .. } | Note::AsksFirst { .. }));
        let heard = round.filter(|note| matches!(note, Note::HearsRefusal { .. })).count();
        findings.check("each cross is a refusal", reading::starts(reading::path(crosses)).count() <= heard, &heard);
    }
    if let Some(words) = reading::text(group, "next-label") {
        findings.check("nextIndex is the leader's", numbers(words) == [progress(case, server.id).next.0], &words);
    }
    if let Some(words) = reading::text(group, "session") {
        let is_right =
            server.store().unwrap().sessions().any(|(id, serial, _)| numbers(words) == [id.0.into(), serial]);
        findings.check("a session has its last request", is_right, &words);
    }
    if let Some(words) = reading::text(group, "pace") {
        findings.check("a clock says its speed", numbers(words) == [u64::from(server.pace().as_percent())], &words);
    }
}

fn check_remark(findings: &mut Findings, case: &Case<'_>, server: &Server, group: &Group) {
    let head = reading::text(group, "remark-head").unwrap();
    let Some(detail) = reading::text(group, "remark-detail") else { return };
    let (claim, holds) = match head.split(' ').next().unwrap() {
        "refused" => {
            let candidate = named(case.world, head);
            let has_refused = notes(case, server.id).any(|note| match *note {
                Note::RefusesVote { to, .. } | Note::WouldNotVote { to, .. } => to == candidate.id,
                Note::IgnoresCandidate { from, .. } | Note::KeepsPromise { from } => from == candidate.id,
                _ => false,
            });
            let is_reason = match detail.trim_start_matches("last entry: ").trim_start_matches("already ") {
                words if words.starts_with("term") => numbers(words)[0] == server.log().last().term.0,
                words if words.starts_with("index") => numbers(words)[0] == server.log().last_index().0,
                words if words.starts_with("in term") => numbers(words) == [server.term().0],
                words if words.starts_with("voted") => words == vote(server.voted_for()),
                words if words.starts_with("just heard") => {
                    server.view().unwrap().leader == Some(named(case.world, words).id)
                }
                words => words != "still leads" || server.leads(),
            };
            ("a refusal has happened", has_refused && is_reason)
        }
        "stepped" => {
            let has_led = notes(case, server.id).any(|note| matches!(note, Note::StepsDown { led: true, .. }));
            ("a leader has stepped down", has_led && !server.leads())
        }
        "hands" => ("a transfer has its target", server.view().unwrap().transfer == Some(named(case.world, detail).id)),
        "handed" => {
            let successor = named(case.world, detail).id;
            let has_told = notes(case, server.id).any(|it| matches!(it, Note::TellsToStand { to } if *to == successor));
            ("a leader has handed over", has_told && !server.leads())
        }
        "lacks" | "differs" if detail.ends_with("counts it") => {
            let (matched, leader) = (progress(case, server.id).matched, named(case.world, detail));
            ("a counted copy is missing", server.log().term(matched) != leader.log().term(matched))
        }
        "writing" => {
            let due = server.process().unwrap().disk.unsynced[0].due;
            ("a write ends when it says", is_time(detail, due.since(case.world.now())))
        }
        "window" => {
            let (State::Replicate { window } | State::Stream { window, .. }) = &progress(case, server.id).state else {
                panic!("{} has no window", server.id)
            };
            let (used, size) = (window.messages() as u64, u64::from(case.world.settings().all().window));
            ("a full window is full", used >= size && numbers(detail) == [used, size])
        }
        "commit" | "commitIndex" if !head.ends_with("fell") => {
            let shown = [numbers(head)[0], numbers(detail)[0]];
            ("commitIndex and lastApplied are the server's", shown == [server.commit().0, server.applied().0])
        }
        _ => return,
    };
    findings.check(claim, holds, &(server.id, head, detail));
}

pub(super) fn label<'c>(case: &Case<'c>, name: &str) -> Option<&'c str> {
    case.drawn.labels().into_iter().find(|(label, _)| label.name == name).map(|(label, _)| label.words.as_str())
}

fn check_violation(findings: &mut Findings, case: &Case<'_>, group: &Group) {
    let words = label(case, "violated");
    let mut titles = case.world.checker().violations().iter().map(|violation| violation.property().title());
    findings.check(
        "a violation is the checker's",
        titles.any(|it| words.is_none_or(|words| words.starts_with(it))),
        &words,
    );
    let frames = reading::shapes(group).filter(|shape| shape.name == "conflict").map(|it| reading::area(it).centre());
    let entry = |frame: Point| {
        let (index, _) = cells(case, frame.y).into_iter().find(|(_, at)| at.distance(frame) < 0.01)?;
        Some((index, row(case, frame.y).log().entry(index)?))
    };
    if let [(here, one), (there, other)] = frames.filter_map(entry).collect::<Vec<_>>()[..] {
        let conflicts = if here == there { one != other } else { one.payload == other.payload };
        findings.check("two framed entries conflict", conflicts, &(one, other));
    }
}

fn check_tray(findings: &mut Findings, case: &Case<'_>, group: &Group) {
    let tray = reading::area(reading::shapes(group).next().unwrap());
    let server = row(case, tray.centre().y);
    let disk = server.disk();
    for words in reading::texts(group, "durable") {
        let is_right = words == format!("term {}", disk.state.term) || words == vote(disk.state.voted_for);
        findings.check("a tray has the term and the vote of its disk", is_right, &words);
    }
    for (index, at) in cells(case, tray.centre().y) {
        let is_stored = disk.log.entry(index) == server.log().entry(index);
        findings.check(
            "a tray holds exactly the entries on the disk",
            is_stored == (at.x < tray.right),
            &(server.id, index),
        );
    }
}

fn check_snapshot(findings: &mut Findings, server: &Server, group: &Group) {
    let Some(words) = reading::text(group, "snapshot-content") else { return };
    for (key, value) in words.split([' ', ',']).filter_map(|pair| pair.split_once('=')) {
        let store = Store::from_image(&server.disk().snapshot.image).unwrap();
        findings.check("a snapshot has its values", store.value(key) == Some(value), &words);
    }
}

fn check_window(findings: &mut Findings, case: &Case<'_>, group: &Group) {
    let outline = reading::area(reading::shapes(group).next().unwrap());
    let follower = progress(case, row(case, outline.centre().y).id);
    let leader = case.drawn.seating.seat(case.world.leader().unwrap()).unwrap();
    let last = if let State::Probe { in_flight } = &follower.state {
        in_flight.unwrap().last
    } else {
        follower.next.previous()
    };
    for (index, _) in
        cells(case, leader.at.y).into_iter().filter(|(_, at)| (outline.left..outline.right).contains(&at.x))
    {
        findings.check(
            "a window has only unacknowledged entries",
            follower.matched < index && index <= last,
            &follower,
        );
    }
}

fn check_copies(findings: &mut Findings, case: &Case<'_>, group: &Group) {
    for mark in &group.marks {
        let Mark::Label(label) = mark else { continue };
        if label.words == "skipped" {
            let (server, _, seat) =
                case.servers().filter(|(.., at)| at.y < label.at.y).max_by_key(|it| it.2.y as u32).unwrap();
            let is_repeat = |(index, _): (Index, Point)| {
                let request = Request::of_entry(server.log().entry(index)?)?;
                Some(
                    case.world.checker().first_applied(request.client?, request.serial)? < index
                        && index <= server.applied(),
                )
            };
            let mut above = cells(case, seat.y).into_iter().filter(|(_, at)| (at.x - label.at.x).abs() < 12.0);
            findings.check(
                "a skipped entry repeats a request",
                above.any(|it| is_repeat(it) == Some(true)),
                &server.id,
            );
        }
    }
}

fn check_leases(findings: &mut Findings, world: &World, group: &Group) {
    for words in reading::texts(group, "lease-left") {
        let mut holders = world.servers().iter().filter(|it| it.view().is_some_and(|view| view.read_lease.is_some()));
        let is_right = holders.any(|holder| match holder.read_lease() {
            Some(due) => words != "never ends" && is_time(words, due.since(world.now())),
            None => words == "never ends",
        });
        findings.check("a lease ends when it says", is_right, &words);
    }
    for words in reading::texts(group, "lease-holder").into_iter().filter(|words| words.ends_with("will not vote")) {
        let server = named(world, words);
        let is_right = !server.is_up() || server.other_timers().any(|(timer, _)| timer == Timer::Lease);
        findings.check("a promise has a running timer", is_right, &words);
    }
}

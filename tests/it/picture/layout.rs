//! Everything has its own place, and can be read.

use std::collections::BTreeMap;

use raft_core::{RoleName, Tally, Term};
use raft_sim::explore::Chance;
use raft_sim::scenario::{MessageKind, Protocol};
use raft_sim_picture::geometry::{Point, Rect, point};
use raft_sim_picture::marks::{Label, Mark, Subject};
use raft_sim_picture::moment::{Load, MessageState};
use raft_sim_picture::{Arrangement, Moment, Picture, Seating, View, picture};

use super::runs;
use super::views::{self, Choices, SIZES};
use super::{Findings, reading};

/// The error of the numbers in a path, which have one decimal place.
const ROUNDING: f64 = 0.11;

#[test]
fn each_text_of_random_moments_in_four_sizes_can_be_read() {
    let mut findings = Findings::default();
    for seed in 0..effort::runs(200) {
        let mut chance = Chance::new(seed);
        runs::visit(runs::random(seed), 10, &mut |played| {
            let moment = played.moment();
            see_moment(&mut findings, &moment);
            for size in SIZES {
                let choices = Choices::random(&mut chance, &moment, size);
                let mut view = choices.view();
                if chance.once_in(3) {
                    view.translate = views::chinese;
                }
                findings.place = format!("seed {seed} at {}, {}", played.world().now(), views::describe(&view));
                check_layout(&mut findings, &moment, &view);
            }
        });
    }
    assert_eq!(findings.seen["moment"] as u64, 10 * effort::runs(200));
    #[rustfmt::skip]
    findings.conclude_random(&[
        "1 server", "15 servers", "8 clients", "Multi-Paxos", "sites", "joint consensus", "three islands", "a cut link",
        "a stream", "a crowd", "a held message", "a lost message", "a snapshot in flight", "a client's message",
        "a replaced entry", "a log of 1,000 entries", "a term of 6 digits", "a text that is cut", "Chinese",
    ]);
}

fn see_moment(findings: &mut Findings, moment: &Moment<'_>) {
    let (servers, messages) = (|| moment.servers.iter(), || moment.messages.iter());
    let ids: Vec<_> = servers().map(|server| server.id).collect();
    let islands = raft_sim_picture::moment::sides(&moment.cuts, &ids).len();
    let things = [
        ("moment", true),
        ("1 server", ids.len() == 1),
        ("15 servers", ids.len() == 15),
        ("8 clients", moment.clients.iter().filter(|client| client.operation.is_some()).count() == 8),
        ("Multi-Paxos", moment.protocol == Protocol::MultiPaxos),
        ("sites", !moment.sites.is_empty()),
        ("joint consensus", moment.members.is_some_and(|members| members.is_joint())),
        ("three islands", islands > 2),
        ("a cut link", islands == 1 && !moment.cuts.is_empty()),
        ("a stream", !moment.streams.is_empty()),
        ("a crowd", moment.messages.len() > 100),
        ("a held message", messages().any(|message| message.is_held)),
        ("a lost message", messages().any(|message| message.is_lost)),
        ("a snapshot in flight", messages().any(|message| matches!(message.load, Load::Snapshot(_)))),
        ("a client's message", messages().any(|message| message.from.server().is_none())),
        ("a replaced entry", servers().any(|server| server.replaced.is_some())),
        ("a log of 1,000 entries", servers().any(|server| server.log.is_some_and(|log| log.last_index().0 >= 1_000))),
        ("a term of 6 digits", servers().any(|server| server.term.0 >= 100_000)),
    ];
    things.into_iter().filter(|(_, is_there)| *is_there).for_each(|(thing, _)| findings.see(thing));
}

pub fn check_layout(findings: &mut Findings, moment: &Moment<'_>, view: &View<'_>) {
    let drawn = picture(moment, view);
    let texts = texts(&drawn);
    findings.check("the picture has the width of its view", drawn.seating.width == view.width, &drawn.seating.width);
    check_texts(findings, view, &drawn, &texts);
    check_servers_and_clients(findings, moment, view, &drawn);
    if view.arrangement != Arrangement::Logs {
        check_messages(findings, moment, &drawn, &texts);
    }
    findings.check("an election moves no server", after_election(moment, view).servers == drawn.seating.servers, &());
}

/// A text, the area that it covers, and true if it is a part of a server, a client or a log.
pub type Placed<'p> = (&'p Label, Rect, bool);

/// Returns the texts from the top.
pub fn texts(drawn: &Picture) -> Vec<Placed<'_>> {
    let mut all = Vec::new();
    drawn.visit(&mut |mark, origin, around| {
        let is_owned = |it: &Subject| matches!(it, Subject::Server(_) | Subject::Client(_) | Subject::Log(_));
        if let Mark::Label(label) = mark {
            all.push((label, label.area().moved(origin).grown(-ROUNDING), around.iter().any(is_owned)));
        }
    });
    all.sort_by(|one, other| one.1.top.total_cmp(&other.1.top));
    all
}

fn frame(drawn: &Picture) -> Rect {
    Rect::new(0.0, 0.0, drawn.seating.width, drawn.seating.height)
}

pub fn check_texts(findings: &mut Findings, view: &View<'_>, drawn: &Picture, texts: &[Placed<'_>]) {
    let shown = || texts.iter().filter(|(label, ..)| !label.words.is_empty());
    let outside = shown().find(|(_, area, _)| !frame(drawn).contains(*area));
    findings.check("each text is inside the picture", outside.is_none(), &outside);
    let small = shown().find(|(label, ..)| label.font.size < if view.is_phone { 12.0 } else { 13.0 });
    findings.check("each text is large enough", small.is_none(), &small);
    let pair = texts.iter().enumerate().filter(|(_, one)| !one.0.words.is_empty()).find_map(|(n, one)| {
        let mut near = texts[n + 1..].iter().take_while(|other| other.1.top < one.1.bottom);
        Some((one, near.find(|other| !other.0.words.is_empty() && other.1.overlaps(one.1))?))
    });
    findings.check("no text overlaps another", pair.is_none(), &pair);
    let is_cut = |label: &Label| label.words.is_empty() || label.words.ends_with('…');
    let must_be_whole = |label: &Label| matches!(label.name, "name" | "role" | "term" | "num" | "votes" | "seat");
    let cut = texts.iter().find(|(label, ..)| must_be_whole(label) && is_cut(label));
    findings.check("names, roles and terms are whole", cut.is_none(), &cut);
    let empty = texts.iter().find(|(label, ..)| matches!(label.name, "value" | "heard") && label.words.is_empty());
    findings.check("values and answers have letters", empty.is_none(), &empty);
    if shown().any(|(label, ..)| is_cut(label)) {
        findings.see("a text that is cut");
    }
    if shown().any(|(label, ..)| label.words == "领导者") {
        findings.see("Chinese");
    }
}

/// Returns the distance between a point and an area.
pub fn distance(at: Point, area: Rect) -> f64 {
    at.distance(point(at.x.clamp(area.left, area.right.max(area.left)), at.y.clamp(area.top, area.bottom)))
}

/// Returns true if two discs or pills share an area.
pub fn collide(one: Rect, other: Rect) -> bool {
    let straight = (one.width() - one.height() + other.width() - other.height()) / 2.0;
    let across = ((one.centre().x - other.centre().x).abs() - straight).max(0.0);
    across.hypot(one.centre().y - other.centre().y) < (one.height() + other.height()) / 2.0 - ROUNDING
}

fn check_servers_and_clients(findings: &mut Findings, moment: &Moment<'_>, view: &View<'_>, drawn: &Picture) {
    let (mut servers, mut clients) = (Vec::new(), Vec::new());
    for (group, origin) in reading::groups(drawn) {
        let face = || reading::area(reading::face(group)).moved(origin);
        if reading::shapes(group).any(|shape| shape.name == "face")
            && !matches!(group.subject, Subject::Server(_) | Subject::Part(_))
        {
            let inside = reading::area(reading::face(group)).grown(1.0);
            let spills = |mark: &&Mark| matches!(mark, Mark::Label(label) if !inside.contains(label.area()));
            let spilled = group.marks.iter().find(spills);
            findings.check("an entry, client or message holds its texts", spilled.is_none(), &(spilled, inside));
        }
        match group.subject {
            Subject::Server(_) => servers.push(face()),
            Subject::Client(_) => clients.push(face()),
            Subject::Entry(..) | Subject::Replaced(_) => {
                findings.check("each entry is inside the picture", frame(drawn).contains(face()), &group.subject);
            }
            _ => {}
        }
    }
    let is_named = |id| view.mentions.contains(&raft_sim_picture::mentions::Mention::Client(id));
    let visible = moment.clients.iter().filter(|it| view.has_idle_clients || it.operation.is_some() || is_named(it.id));
    let expected = (moment.servers.len(), if view.arrangement == Arrangement::Logs { 0 } else { visible.count() });
    let inside = |all: &[Rect]| all.iter().filter(|area| frame(drawn).contains(**area)).count();
    findings.check(
        "each server and client is in the picture",
        (inside(&servers), inside(&clients)) == expected,
        &expected,
    );
    let collides = (0..servers.len()).find(|n| servers[..*n].iter().any(|other| collide(servers[*n], *other)));
    findings.check("no server overlaps another", collides.is_none(), &collides);
    let covers = (0..clients.len()).find(|n| clients[..*n].iter().chain(&servers).any(|it| it.overlaps(clients[*n])));
    findings.check("no client overlaps a server or client", covers.is_none(), &covers);
}

fn check_messages(findings: &mut Findings, moment: &Moment<'_>, drawn: &Picture, texts: &[Placed<'_>]) {
    let groups = reading::groups(drawn);
    let capsule = |(group, origin): &(&raft_sim_picture::marks::Group, Point)| match group.subject {
        Subject::Message(id) => Some((id, reading::area(reading::face(group)).moved(*origin))),
        _ => None,
    };
    let (capsules, tokens): (BTreeMap<u64, Rect>, _) =
        (groups.iter().filter_map(capsule).collect(), reading::tokens(&groups));
    // A flow stands for the entries of a heavy load, and a message fades when its link is cut behind it.
    let is_single =
        |it: &&MessageState<'_>| it.cut_at.is_none() && (!moment.is_heavy_load || it.kind == MessageKind::Vote);
    let placed: BTreeMap<u64, Rect> = drawn.messages.iter().copied().collect();
    let missing = moment.messages.iter().filter(is_single).find(|it| !placed.contains_key(&it.id));
    findings.check("each message has a place", missing.is_none(), &missing);
    let outside = drawn.messages.iter().find(|(_, area)| !frame(drawn).contains(area.grown(-ROUNDING)));
    findings.check("each message is inside the picture", outside.is_none(), &outside);
    // In a crowd, one token stands for all at its place.
    let has_token = |area: &Rect| tokens.iter().any(|(at, radius)| at.distance(area.centre()) < *radius);
    let has_capsule = |area: &Rect| capsules.values().any(|it| it.centre().distance(area.centre()) < ROUNDING);
    // A dot without a free place passes behind a server, its words or a client.
    let seating = &drawn.seating;
    let is_behind = |area: &Rect| {
        let servers = seating.servers.iter().map(|seat| match seating.arrangement {
            Arrangement::Ring => seating.with_words_and_log(seat).grown(12.0),
            _ => seating.body(seat),
        });
        let remarks = texts.iter().filter(|it| it.0.name.starts_with("remark")).map(|it| it.1.grown(10.0));
        servers.chain(seating.clients.iter().map(|(_, card)| *card)).chain(remarks).any(|it| it.overlaps(*area))
    };
    let crosses = || groups.iter().flat_map(|(group, _)| reading::shapes(group)).filter(|shape| shape.name == "fault");
    let has_cross = |area: &Rect| crosses().any(|cross| reading::area(cross).contains(*area));
    let is_seen = |area: &Rect| has_capsule(area) || has_token(area) || has_cross(area) || is_behind(area);
    let unseen = drawn.messages.iter().take(100).find(|(_, area)| !is_seen(area));
    findings.check("each message is drawn at its place", unseen.is_none(), &unseen);
    let owned = || texts.iter().filter(|(label, _, is_owned)| *is_owned && !label.words.is_empty());
    let by_capsule = capsules.values().find_map(|capsule| owned().find(|text| text.1.overlaps(*capsule)));
    let by_token = tokens.iter().find_map(|(at, radius)| {
        let mut near =
            owned().skip_while(|text| text.1.top < at.y - 45.0).take_while(|text| text.1.top < at.y + radius);
        Some((at, near.find(|text| distance(*at, text.1) < radius - ROUNDING)?))
    });
    findings.check(
        "no message covers a name or a value",
        by_capsule.is_none() && by_token.is_none(),
        &(by_capsule, by_token),
    );
}

/// Returns the places after the last server has won an election against all others.
fn after_election(moment: &Moment<'_>, view: &View<'_>) -> Seating {
    let mut later = moment.clone();
    for server in &mut later.servers {
        (server.role, server.term) = (RoleName::Candidate, Term(server.term.0 * 10 + 10));
        server.votes = Some(Tally { have: 1, need: 3, of: 5, agreed: false });
    }
    later.servers.last_mut().unwrap().role = RoleName::Leader;
    later.messages.clear();
    Seating::of(&later, view)
}

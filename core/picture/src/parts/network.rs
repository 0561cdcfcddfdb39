//! The network: islands and the walls between them, sites, and the links that are cut or carry a stream. Other links
//! are drawn only while a message uses them.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::rule::RuleTable;
use raft_sim_scenario::text::Text;

use super::{Layer, Sheet, glyphs, open_links};
use crate::geometry::{Curve, Point, Rect, draw, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Pen, Shape, Subject};
use crate::moment::{Counted, Moment, RaftPart};
use crate::seating::{Island, WALL};
use crate::text;

/// The greatest number of cut links that have a name.
const NAMED_CUTS: usize = 3;

pub fn draw_ground(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    for island in &seating.islands {
        let card = Shape::plate(Rect::new(0.0, island.top, seating.width, island.bottom), 16.0);
        sheet.add(Layer::Ground, card.named("island").filled(Colour::Card).into());
        if island.bottom < seating.height {
            let mut zigzag = path(&[("M8 ", island.bottom + WALL / 2.0 - 4.0)], "l");
            (0..((seating.width - 16.0) / 24.0) as usize).for_each(|_| zigzag.push_str(" 12 8 12-8"));
            sheet.add(Layer::Ground, Shape::path(zigzag).named("wall").lined(Pen::new(Colour::Fault, 2.5)).into());
            sheet.taken.push(Rect::new(0.0, island.bottom + 4.0, seating.width, island.bottom + WALL - 4.0));
        }
    }
    if !sheet.moment.sites.is_empty() {
        draw_sites(sheet);
    } else if seating.ring > 0.0 && seating.islands.len() == 1 && seating.servers.len() > 2 {
        let (oval, (across, down)) = (seating.oval, (seating.oval.width() / 2.0, seating.oval.height() / 2.0));
        let mut ellipse = path(&[("M", oval.left), (" ", oval.top + down)], "");
        for side in [2.0, -2.0] {
            draw(&mut ellipse, &[("a", across), (" ", down), (" 0 1 0 ", side * across)], " 0");
        }
        sheet.add(Layer::Ground, Shape::path(ellipse).filled(Colour::Faint).into());
    }
}

/// Draws a band behind the rows of each site, in each island.
fn draw_sites(sheet: &mut Sheet<'_>) {
    let (moment, seating, font) = (sheet.moment, sheet.seating, Font::bold(sheet.view.smallest()));
    let left = seating.clients.first().filter(|_| seating.has_client_column).map_or(5.0, |(_, card)| card.right + 4.0);
    let right =
        if seating.ring > 0.0 { seating.width - 5.0 } else { seating.logs.0 - seating.reserved.before_logs() - 2.0 };
    for (site, island) in moment.sites.iter().flat_map(|site| (0..seating.islands.len()).map(move |n| (site, n))) {
        let seats = seating.servers.iter().filter(|seat| seat.island == island && site.servers.contains(&seat.id));
        let (top, bottom) =
            seats.fold((f64::MAX, 0.0), |(top, bottom), seat| (seat.at.y.min(top), seat.at.y.max(bottom)));
        if top > bottom {
            continue;
        }
        let band = Rect::new(left, top - seating.pitch / 2.0 + 1.5, right, bottom + seating.pitch / 2.0 - 1.5);
        sheet.add(Layer::Ground, Shape::plate(band, 12.0).named("site").filled(Colour::Faint).into());
        let lowest = band.bottom - 10.0;
        let corners = [(left + 6.0, Anchor::Start), (right - 6.0, Anchor::End)];
        let places = [110.0, 36.0].into_iter().flat_map(|room| {
            corners
                .into_iter()
                .flat_map(move |(x, anchor)| [band.top + 10.0, lowest].map(|y| (point(x, y), anchor, room)))
        });
        for (at, anchor, room) in places {
            let name = Label::new("site-name", at, font.fit(site.name.clone(), room), font, Colour::Soft);
            if sheet.offer(Layer::Ground, name.anchored(anchor)) {
                break;
            }
        }
    }
}

/// Writes under each island how many of the voters run in it.
pub fn draw_majorities(sheet: &mut Sheet<'_>) {
    let (moment, seating, view) = (sheet.moment, sheet.seating, sheet.view);
    // Two majorities are a harm, which would answer an open question.
    let has_majority = |island: &&Island| running_voters(moment, island).is_some_and(|count| count.agreed);
    if moment.mechanisms.is_asked && seating.islands.iter().filter(has_majority).count() > 1 {
        return;
    }
    for island in seating.islands.iter().filter(|_| seating.islands.len() > 1 && moment.parts.has(RaftPart::Majorities))
    {
        let Some(first) = island.servers.first().and_then(|id| seating.seat(*id)) else { continue };
        let Some(count) = running_voters(moment, island).filter(|_| island.has_foot()) else { continue };
        let is_large = island.foot > 40.0 && seating.word_size >= 15.0;
        let font = Font::bold(if is_large { 17.0 } else { view.smallest() });
        let under = if seating.ring > 0.5 { 14.0 } else { first.at.x - seating.half.x };
        let y = island.rows_bottom + if is_large { 22.0 } else { (island.foot - 10.0).min(14.0) };
        let colour = if count.agreed { Colour::Ink } else { Colour::Soft };
        let wording = text::majority(count);
        let choices = [wording.long, wording.short].into_iter().flat_map(|words: Text| {
            let words = view.say(words);
            let before_logs =
                (seating.logs.0 - seating.reserved.before_logs() - 8.0 - font.width(&words)).min(under).max(10.0);
            [before_logs, 10.0]
                .map(|x| Label::new("majority", point(x, y), words.clone(), font, colour).anchored(Anchor::Start))
        });
        if let Some(label) = choices.into_iter().find(|label| sheet.claim(label.area())) {
            let group = Group::new(Subject::Majority(first.id), Point::default(), Vec::from([label.into()]));
            sheet.add(Layer::Ground, group.into());
        }
    }
}

/// Counts the running voters of an island. Only a server with its latest log can win there, so the configuration of
/// this server counts, and not that of a leader behind a wall.
fn running_voters(moment: &Moment<'_>, island: &Island) -> Option<Counted> {
    let servers = island.servers.iter().filter_map(|id| moment.server(*id));
    let knowing = servers.filter(|server| server.members.is_some_and(|members| !members.voters.is_empty()));
    let members = knowing.max_by_key(|server| server.last()).map_or(moment.members, |server| server.members)?;
    let runs = |id| island.servers.contains(&id) && moment.server(id).is_some_and(|it| it.condition == Condition::Up);
    Some(Counted::of(members, &RuleTable::PAPER, &runs))
}

pub fn draw_links(sheet: &mut Sheet<'_>) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    let between = |from, to| seating.route(Place::Server(from), Place::Server(to), false);
    if let Some(leader) = moment.leader().filter(|_| !moment.streams.is_empty()) {
        let streams = traced(&mut moment.streams.iter().filter_map(|(from, to)| between(*from, *to)));
        let routes = moment.streams.iter().filter_map(|(from, to)| between(*from, *to));
        let beside = traced(&mut routes.map(|route| super::ways::beside_stream(sheet, route))).named("heartbeat-lane");
        sheet.add(Layer::Links, beside.lined(Pen::new(Colour::of(leader.term), 1.2).pale(true)).into());
        // A stream is a pipe: two walls in the colour of its term.
        sheet.add(Layer::Links, streams.clone().lined(Pen::new(Colour::of(leader.term), 13.0)).into());
        sheet.add(Layer::Links, streams.named("stream").lined(Pen::new(Colour::tint_of(leader.term), 10.0)).into());
        for route in blocked_streams(sheet).into_iter().filter_map(|(from, to)| between(from, to)) {
            let pipe = traced(&mut [route].into_iter());
            sheet.add(Layer::Links, pipe.clone().lined(Pen::new(Colour::Fault, 13.0)).into());
            sheet.add(Layer::Links, pipe.named("blocked-stream").lined(Pen::new(Colour::FaultTint, 8.0)).into());
        }
    }
    if moment.sites.is_empty() && moment.parts.has(RaftPart::Names) && !moment.slow_links.is_empty() {
        let routes = moment.slow_links.iter().filter(|link| !moment.cuts.contains(link));
        let mut path = String::new();
        for route in routes.filter_map(|(from, to)| between(*from, *to)) {
            route.trace(&mut path);
            route.trace_tip(&mut path);
        }
        let pen = Pen::new(Colour::Fault, 1.6).dashed(9.0, 7.0).pale(true);
        sheet.add(Layer::Links, Shape::path(path).named("slow-link").lined(pen).into());
    }
    if !sheet.view.links.is_empty() {
        let links = traced(&mut sheet.view.links.iter().filter_map(|(from, to)| seating.route(*from, *to, false)));
        sheet.add(Layer::Links, links.named("lit-ways").lined(Pen::new(Colour::Ink, 2.0).dashed(1.0, 5.0)).into());
    }
    if open_links::are_drawn(sheet) {
        return;
    }
    let island = |id| seating.seat(id).map(|seat| seat.island);
    let cuts = moment.cuts.iter().map(|(from, to)| (*from, *to, moment.cuts.contains(&(*to, *from))));
    let cuts: Vec<_> = cuts.filter(|(from, to, both)| island(*from) == island(*to) && (from < to || !both)).collect();
    for (from, to, both) in &cuts {
        // The requests of the open direction must not run over the cross. They leave the curve of the replies free.
        if let Some(route) = seating.route(Place::Server(*from), Place::Server(*to), !both) {
            let name = (cuts.len() <= NAMED_CUTS).then(|| text::cut(*from, *to, *both));
            draw_cut(sheet, route, *both, name);
        }
    }
}

/// Returns the streams whose entries are held. On the whiteboard, all messages wait, and that is no fault.
pub fn blocked_streams(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    if sheet.view.is_whiteboard { Vec::new() } else { sheet.moment.blocked_streams.clone() }
}

fn traced(curves: &mut dyn Iterator<Item = Curve>) -> Shape {
    let mut path = String::new();
    curves.for_each(|curve| curve.trace(&mut path));
    Shape::path(path)
}

/// Draws a cut link as two loose ends with a cross between them. If only one direction is cut, an arrow leads from
/// the sender into the cross, where the messages around the receiver do not cover it.
fn draw_cut(sheet: &mut Sheet<'_>, route: Curve, both: bool, name: Option<Text>) {
    let is_clear = |share: &f64| !sheet.covers_solid(Rect::around(route.at(*share), 18.0, 18.0));
    let share = [0.5, 0.38, 0.62, 0.26, 0.74].into_iter().find(is_clear);
    let middle = share.unwrap_or(0.5);
    let ends = traced(&mut [route.split(middle - 0.07).0, route.split(middle + 0.07).1].into_iter());
    let mut marks = Vec::from([ends.named("cut").lined(Pen::new(Colour::Fault, 1.6).dashed(1.0, 5.0)).into()]);
    let at = route.at(middle);
    if !both {
        let mut earlier = (1..20_u8).rev().map(|step| middle * f64::from(step) / 20.0);
        let before_cross = earlier.find(|share| route.at(*share).distance(at) >= 11.0);
        let shaft = route.split(before_cross.unwrap_or(middle)).0;
        let mut arrow = String::new();
        shaft.trace(&mut arrow);
        shaft.trace_tip(&mut arrow);
        marks.push(Shape::path(arrow).named("one-way").lined(Pen::new(Colour::Fault, 2.0)).into());
    }
    if share.is_some() {
        glyphs::add_fault(&mut marks, at);
    }
    sheet.add(Layer::Links, Group::part("", marks).into());
    if let Some(name) = name {
        name_cut(sheet, route, middle, name);
    }
}

/// Writes the name of a cut link beside its cross, on a plate that keeps the curves of messages away from the words.
fn name_cut(sheet: &mut Sheet<'_>, route: Curve, share: f64, name: Text) {
    let (words, font) = (sheet.view.say(name), Font::regular(sheet.view.smallest()));
    let (at, width) = (route.at(share), font.width(&words) + 8.0);
    let aside = width / 2.0 + 11.0;
    let places = [at.plus(-aside, 0.0), at.plus(aside, 0.0), at.plus(0.0, -20.0), at.plus(0.0, 20.0)];
    let mut areas =
        places.into_iter().take(if sheet.seating.ring > 0.0 { 4 } else { 1 }).map(|it| Rect::around(it, width, 18.0));
    let Some(area) = areas.find(|area| sheet.claim(*area)) else { return };
    sheet.add(Layer::Messages, Shape::plate(area, 6.0).filled(Colour::FaultTint).into());
    sheet.add(Layer::Messages, Label::new("cut-name", area.centre(), words, font, Colour::Fault).into());
}

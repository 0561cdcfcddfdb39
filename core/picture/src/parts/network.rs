//! The network: islands and the walls between them, sites, and the links that are cut or carry a stream. Other links
//! are drawn only while a message uses them.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::rule::RuleTable;
use raft_sim_scenario::text::Text;

use super::{Layer, Sheet, clients, glyphs, messages, open_links, rows};
use crate::geometry::{Curve, Point, Rect, bounded, draw, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Pen, Shape, Subject};
use crate::moment::{Counted, MessageState, Moment, RaftPart};
use crate::seating::{Island, Seat, WALL};
use crate::text;

/// The greatest number of cut links that have a name.
const NAMED_CUTS: usize = 3;

/// The distance between two lines of facts under an island.
const FOOT_LINE: f64 = 20.0;

/// The line of a slow link.
pub const SLOW_PEN: Pen = Pen { colour: Colour::Fault, width: 5.0, dashes: Some((0.1, 8.0)), is_pale: true };

pub fn draw_ground(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    for island in &seating.islands {
        let card = Shape::plate(Rect::new(0.0, island.top, seating.width, island.bottom), 16.0);
        sheet.add(Layer::Ground, card.named("island").filled(Colour::Card).into());
    }
    for island in seating.islands.iter().filter(|island| island.bottom < seating.height) {
        draw_wall(sheet, island);
    }
    if seating.has_ring_beside_logs() {
        rows::draw_bands(sheet);
    }
    if !sheet.moment.sites.is_empty() {
        draw_sites(sheet);
    } else if seating.ring > 0.5 && seating.islands.len() == 1 && seating.servers.len() > 2 {
        let (oval, (across, down)) = (seating.oval, (seating.oval.width() / 2.0, seating.oval.height() / 2.0));
        let mut ellipse = path(&[("M", oval.left), (" ", oval.top + down)], "");
        for side in [2.0, -2.0] {
            draw(&mut ellipse, &[("a", across), (" ", down), (" 0 1 0 ", side * across)], " 0");
        }
        sheet.add(Layer::Ground, Shape::path(ellipse).filled(Colour::Faint).into());
    }
}

/// Draws the wall under an island. It opens for the line of a client, because a partition does not stop clients.
fn draw_wall(sheet: &mut Sheet<'_>, island: &Island) {
    let (width, y) = (sheet.seating.width, island.bottom + WALL / 2.0);
    sheet.taken.push(Rect::new(0.0, island.bottom + 4.0, width, island.bottom + WALL - 4.0));
    let doors: Vec<f64> = clients::lines(sheet).filter_map(|line| Some(line.at(line.share_at_height(y)?).x)).collect();
    let mut zigzag = path(&[("M", 8.0), (" ", y - 4.0)], "");
    for tooth in 0..((width - 16.0) / 12.0) as u32 {
        let is_open = doors.iter().any(|x| (14.0 + 12.0 * f64::from(tooth) - x).abs() < 12.0);
        zigzag.extend([if is_open { "m12" } else { "l12" }, if tooth.is_multiple_of(2) { " 8" } else { "-8" }]);
    }
    let wall = Shape::path(zigzag).named("wall").lined(Pen::new(Colour::Fault, 2.5));
    if island.wall_opacity >= 1.0 {
        return sheet.add(Layer::Ground, wall.into());
    }
    // While the rows part, the two islands still look like one.
    let bridge = Shape::plate(Rect::new(0.0, y - WALL - 8.0, width, y + WALL + 8.0), 0.0).filled(Colour::Card);
    for (shape, opacity) in [(bridge, 1.0 - island.wall_opacity), (wall, island.wall_opacity)] {
        sheet.add(Layer::Ground, Group { opacity, ..Group::part("", Vec::from([shape.into()])) }.into());
    }
}

/// Draws a band behind the rows of each site, in each island.
fn draw_sites(sheet: &mut Sheet<'_>) {
    let (moment, seating, font) = (sheet.moment, sheet.seating, Font::bold(sheet.view.smallest()));
    let left = seating.client_column() + 5.0;
    let right =
        if seating.is_spread { seating.width - 5.0 } else { seating.logs.0 - seating.reserved.before_logs() - 2.0 };
    for (site, island) in moment.sites.iter().flat_map(|site| (0..seating.islands.len()).map(move |n| (site, n))) {
        let seats = seating.servers.iter().filter(|seat| seat.island == island && site.servers.contains(&seat.id));
        let (top, bottom) =
            seats.fold((f64::MAX, 0.0), |(top, bottom), seat| (seat.at.y.min(top), seat.at.y.max(bottom)));
        if top > bottom {
            continue;
        }
        let band = Rect::new(left, top - seating.pitch / 2.0 + 1.5, right, bottom + seating.pitch / 2.0 - 1.5);
        let plate = Shape::plate(band, 12.0).named("site");
        // Beside a ring, each row already has a band.
        let plate = if seating.has_ring_beside_logs() {
            plate.lined(Pen::new(Colour::Edge, 1.0).pale(true))
        } else {
            plate.filled(Colour::Faint)
        };
        sheet.add(Layer::Ground, plate.into());
        // In low rows, the name moves up between two branches, but not into the heading.
        let above_branch = bounded(top - 19.5, seating.heading.y + 19.0, band.top + 10.0);
        let heights = [above_branch, band.top + 10.0, band.bottom - 10.0];
        let lane_end = seating.message_area().right;
        // In straight rows, the trunks are on the left.
        let corners = if seating.is_spread {
            [(left + 12.0, Anchor::Start), (lane_end - 8.0, Anchor::End)]
        } else {
            [(lane_end, Anchor::End), (right - 6.0, Anchor::End)]
        };
        let places = [110.0, 36.0].into_iter().flat_map(|room| {
            corners.into_iter().flat_map(move |(x, anchor)| heights.map(|y| (point(x, y), anchor, room)))
        });
        for (at, anchor, room) in places {
            let name = Label::new("site-name", at, font.fit(site.name.clone(), room), font, Colour::Soft);
            if sheet.offer(Layer::Ground, name.anchored(anchor)) {
                break;
            }
        }
    }
}

/// Writes under each island how many of the voters run in it, unless a count of copies says it.
pub fn draw_majorities(sheet: &mut Sheet<'_>, layer: Layer) {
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
        if is_told_by_count(sheet, island, count.agreed) {
            continue;
        }
        let font = Font { size: view.smallest(), is_bold: count.agreed };
        let under =
            if seating.ring > 0.5 { seating.client_column() + 18.0 } else { seating.message_area().right + 2.0 };
        let Some(y) = line_for_size(sheet, island) else { continue };
        let colour = if count.agreed { Colour::Ink } else { Colour::Soft };
        let wording = text::majority(count, view.is_exam);
        let [long, short] = [wording.long, wording.short].map(|words| view.say(words));
        let before_logs =
            |words: &str| (seating.logs.0 - seating.reserved.before_logs() - 8.0 - font.width(words)).max(26.0);
        // Further left, the lines of messages can cross the words.
        let places = [
            (&long, under),
            (&long, before_logs(&long)),
            (&short, under),
            (&short, before_logs(&short)),
            (&short, 30.0),
            (&short, 10.0),
        ];
        let label = |(words, x): (&String, f64)| {
            Label::new("majority", point(x, y), words.clone(), font, colour).anchored(Anchor::Start)
        };
        if let Some(label) = places.into_iter().map(label).find(|label| sheet.claim(label.area())) {
            let group = Group::new(Subject::Majority(first.id), Point::default(), Vec::from([label.into()]));
            sheet.add(layer, group.into());
        }
    }
}

/// Returns the height of an island's size. Beside the count of an entry, it would read as a part of that count.
fn line_for_size(sheet: &Sheet<'_>, island: &Island) -> Option<f64> {
    let first = island.rows_bottom + (island.foot - 10.0).min(13.0);
    if !sheet.counts.iter().any(|count| island.servers.contains(&count.holder)) {
        return Some(first);
    }
    let second = first + FOOT_LINE;
    (second + FOOT_LINE / 2.0 <= island.rows_bottom + island.foot).then_some(second)
}

/// Returns true if the copies under an island show whether it is a majority. The chapters before terms teach this word.
fn is_told_by_count(sheet: &Sheet<'_>, island: &Island, is_majority: bool) -> bool {
    let Some(count) = sheet.counts.iter().find(|count| island.servers.contains(&count.holder)) else { return false };
    // In motion, a majority gets its copies in a moment, and the words would blink with each write.
    let is_due = is_majority && sheet.view.is_moving;
    (count.has_enough == is_majority || is_due) && sheet.moment.parts.has(RaftPart::Terms)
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
    draw_streams(sheet);
    draw_slow_links(sheet);
    if !sheet.view.links.is_empty() {
        let links =
            traced(&mut sheet.view.links.iter().filter_map(|(from, to)| sheet.seating.route(*from, *to, false)));
        sheet.add(Layer::Links, links.named("lit-ways").lined(Pen::new(Colour::Ink, 2.0).dashed(1.0, 5.0)).into());
    }
    if !open_links::are_drawn(sheet) {
        draw_cuts(sheet);
    }
}

fn draw_streams(sheet: &mut Sheet<'_>) {
    let moment = sheet.moment;
    let Some(leader) = moment.leader() else { return };
    let streams = open_streams(sheet);
    if streams.is_empty() {
        return;
    }
    let colour = sheet.view.colour_of(leader.term);
    let asker = Place::Server(leader.id);
    let track = sheet.track_beside_stream(asker);
    let beside = traced(&mut streams.iter().filter_map(|(_, to)| sheet.seating.line(asker, Place::Server(*to), track)));
    sheet.add(Layer::Links, beside.named("heartbeat-lane").lined(Pen::new(colour, 1.2).pale(true)).into());
    // A stream is a pipe: two walls in the colour of its term.
    let pipes = traced(&mut streams.iter().filter_map(|(from, to)| sheet.link(*from, *to)));
    sheet.add(Layer::Links, pipes.clone().lined(Pen::new(colour, 13.0)).into());
    sheet.add(Layer::Links, pipes.named("stream").lined(Pen::new(sheet.view.tint_of(leader.term), 10.0)).into());
    for (from, to) in blocked_streams(sheet) {
        let pipe = traced(&mut sheet.link(from, to).into_iter());
        sheet.add(Layer::Links, pipe.clone().lined(Pen::new(Colour::Fault, 13.0)).into());
        sheet.add(Layer::Links, pipe.named("blocked-stream").lined(Pen::new(Colour::FaultTint, 8.0)).into());
    }
}

/// Returns the streams that are drawn. Both ends can consider one open although a wall has cut it.
pub fn open_streams(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    sheet.moment.streams.iter().copied().filter(|stream| !sheet.moment.cuts.contains(stream)).collect()
}

/// Returns the slow links that are drawn. Between sites, they are normal, and a pipe would hide them.
pub fn slow_links(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    let moment = sheet.moment;
    if !moment.sites.is_empty() || !moment.streams.is_empty() || !moment.parts.has(RaftPart::Names) {
        return Vec::new();
    }
    moment.slow_links.iter().copied().filter(|link| !moment.cuts.contains(link)).collect()
}

/// Draws thick dots under each slow link. An arrow would pass for a message.
fn draw_slow_links(sheet: &mut Sheet<'_>) {
    let links = slow_links(sheet);
    if links.is_empty() {
        return;
    }
    let once = links.iter().filter(|(from, to)| from < to || !links.contains(&(*to, *from)));
    let lines = traced(&mut once.filter_map(|(from, to)| sheet.shared_link(*from, *to)));
    sheet.add(Layer::Links, lines.named("slow-link").lined(SLOW_PEN).into());
}

/// Draws the cut links that no wall stands for.
fn draw_cuts(sheet: &mut Sheet<'_>) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    let island = |id| seating.seat(id).map(|seat| seat.island);
    let cuts = moment.cuts.iter().map(|(from, to)| (*from, *to, moment.cuts.contains(&(*to, *from))));
    let cuts: Vec<_> = cuts.filter(|(from, to, both)| island(*from) == island(*to) && (from < to || !both)).collect();
    for &(from, to, both) in &cuts {
        // A lost message already shows where its link is cut.
        let ends = [Place::Server(from), Place::Server(to)];
        let is_lost_here =
            |it: &MessageState<'_>| it.replaces_cut() && ends.contains(&it.from) && ends.contains(&it.to);
        if !sheet.view.is_moving && moment.messages.iter().any(is_lost_here) {
            continue;
        }
        let line =
            if both { sheet.shared_link(from, to) } else { seating.line(ends[0], ends[1], sheet.track_of_cut()) };
        if let Some(line) = line {
            // In straight rows, cuts share a trunk, so only a name tells their ends.
            let name = (cuts.len() <= NAMED_CUTS && !seating.is_spread).then(|| text::cut(from, to, both));
            draw_cut(sheet, line, both, name);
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

/// Draws a cut link as a dotted line with a cross. If only one direction is cut, an arrowhead points into the cross.
fn draw_cut(sheet: &mut Sheet<'_>, route: Curve, both: bool, name: Option<Text>) {
    let middle = messages::place_of_cut(sheet, route, both);
    let line = traced(&mut [route].into_iter());
    let mut marks = Vec::from([line.named("cut").lined(Pen::new(Colour::Fault, 1.6).dashed(1.0, 5.0)).into()]);
    if !both {
        let mut tip = String::new();
        route.until(middle - 11.0 / route.length()).trace_tip(&mut tip);
        marks.push(Shape::path(tip).named("one-way").filled(Colour::Fault).into());
    }
    let cross = Rect::around(route.at(middle), 16.0, 16.0);
    if !sheet.is_behind_solid(cross) {
        glyphs::add_fault(&mut marks, cross.centre());
        sheet.taken.push(cross);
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
    let area = Rect::around(at.plus(-width / 2.0 - 11.0, 0.0), width, 18.0);
    // A message in the same row needs the room more. With each heartbeat, the name would blink.
    let tokens =
        || sheet.moment.messages.iter().filter(|it| !sheet.view.is_moving || it.has_words() && !sheet.is_busy());
    let has_message = |seat: &Seat| tokens().any(|it| it.asked() == Place::Server(seat.id));
    let is_in_the_way = |seat: &Seat| (seat.at.y - at.y).abs() < 20.0 && has_message(seat);
    if sheet.seating.servers.iter().any(is_in_the_way) || !sheet.claim(area) {
        return;
    }
    sheet.add(Layer::Messages, Shape::plate(area, 6.0).filled(Colour::FaultTint).into());
    sheet.add(Layer::Messages, Label::new("cut-name", area.centre(), words, font, Colour::Fault).into());
}

//! The ground under the servers: islands, the walls between them, and sites.
//!
//! An *island* is one side of a partition, or the whole cluster. Its *size* is the number of voters that run in it, and
//! appears in its *foot*, the room under its rows.

use alloc::vec::Vec;

use raft_core::Membership;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::rule::RuleTable;

use super::{FOOT_INSET, Layer, Sheet, clients, rows};
use crate::geometry::{Point, Rect, bounded, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Pen, Shape, Subject};
use crate::moment::{Counted, Moment, RaftPart};
use crate::seating::{Island, Seating, WALL};
use crate::text;

/// The distance between two lines of facts under an island.
const FOOT_LINE: f64 = 20.0;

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
    } else if is_ring_without_logs(seating) && seating.islands.len() == 1 && seating.servers.len() > 2 {
        sheet.add(Layer::Ground, ellipse(seating.oval).filled(Colour::Faint).into());
    }
}

/// Returns true for the ring without logs. While the servers slide between two layouts, the nearer one counts.
fn is_ring_without_logs(seating: &Seating) -> bool {
    seating.ring_only_progress > 0.5
}

fn ellipse(area: Rect) -> Shape {
    let radii = point(area.width() / 2.0, area.height() / 2.0);
    let mut arcs = path(&[("M", area.left), (" ", area.top + radii.y)], "");
    for across in [2.0 * radii.x, -2.0 * radii.x] {
        add_steps(&mut arcs, &[("a", radii.x), (" ", radii.y), (" 0 1 0 ", across)], " 0");
    }
    Shape::path(arcs)
}

/// Draws the wall under an island. It opens for the line of a client, because a partition does not stop clients.
fn draw_wall(sheet: &mut Sheet<'_>, island: &Island) {
    let width = sheet.seating.width;
    let y = island.bottom + WALL / 2.0;
    sheet.taken.push(Rect::new(0.0, island.bottom + 4.0, width, island.bottom + WALL - 4.0));

    // The zigzag starts 8 px from the edge. Each stroke is 12 px wide, and is skipped near a door.
    let doors: Vec<f64> = clients::lines(sheet).filter_map(|line| Some(line.at(line.share_at_height(y)?).x)).collect();
    let mut zigzag = path(&[("M", 8.0), (" ", y - 4.0)], "");
    for stroke in 0..((width - 16.0) / 12.0) as u32 {
        let middle = 14.0 + 12.0 * f64::from(stroke);
        let is_open = doors.iter().any(|door| (middle - door).abs() < 12.0);
        zigzag.extend([if is_open { "m12" } else { "l12" }, if stroke.is_multiple_of(2) { " 8" } else { "-8" }]);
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
    let Sheet { moment, seating, .. } = *sheet;
    let left = seating.client_column() + 5.0;
    let right =
        if seating.is_on_ring { seating.width - 5.0 } else { seating.logs.0 - seating.reserved.before_logs() - 2.0 };

    for site in moment.sites {
        for island in 0..seating.islands.len() {
            let seats = seating.servers.iter().filter(|seat| seat.island == island && site.servers.contains(&seat.id));
            let rows = seats.map(|seat| seat.at.y);
            let Some(first_y) = rows.clone().reduce(f64::min) else { continue };
            let last_y = rows.fold(0.0, f64::max);

            let band = Rect::new(left, first_y - seating.pitch / 2.0 + 1.5, right, last_y + seating.pitch / 2.0 - 1.5);
            let plate = Shape::plate(band, 12.0).named("site");
            // Beside a ring, each row already has a band.
            let plate = if seating.has_ring_beside_logs() {
                plate.lined(Pen::new(Colour::Edge, 1.0).pale(true))
            } else {
                plate.filled(Colour::Faint)
            };
            sheet.add(Layer::Ground, plate.into());
            draw_site_name(sheet, &site.name, band, first_y);
        }
    }
}

/// Writes the name of a site into the first free corner of its band, and cuts it short if there is none.
fn draw_site_name(sheet: &mut Sheet<'_>, name: &str, band: Rect, first_row_y: f64) {
    let seating = sheet.seating;
    let font = Font::bold(sheet.view.smallest());
    // In low rows, the name moves up between the lines of two servers, but not into the heading.
    let above_line = bounded(first_row_y - 19.5, seating.heading.y + 19.0, band.top + 10.0);
    let lane_end = seating.message_area().right;
    // In straight rows, the lines of messages run down on the left.
    let sides = if seating.is_on_ring {
        [(band.left + 12.0, Anchor::Start), (lane_end - 8.0, Anchor::End)]
    } else {
        [(lane_end, Anchor::End), (band.right - 6.0, Anchor::End)]
    };

    for max_width in [110.0, 36.0] {
        for (x, anchor) in sides {
            for y in [above_line, band.top + 10.0, band.bottom - 10.0] {
                let label = Label::new("site-name", point(x, y), font.fit(name.into(), max_width), font, Colour::Soft);
                if sheet.offer(Layer::Ground, label.anchored(anchor)) {
                    return;
                }
            }
        }
    }
}

/// Writes the size of each side of a partition, unless a count of copies says it. The counts must be drawn already.
pub fn draw_majorities(sheet: &mut Sheet<'_>, layer: Layer) {
    let Sheet { moment, seating, .. } = *sheet;
    if seating.islands.len() <= 1 || !moment.parts.has(RaftPart::Majorities) {
        return;
    }

    // A question at a partition is mostly about the side that can decide. None of the practice exam is.
    if moment.mechanisms.is_asked && !sheet.view.is_exam {
        return;
    }

    for island in seating.islands.iter().filter(|island| island.has_foot()) {
        if let Some(count) = running_voters(moment, island)
            && !is_shown_by_count(sheet, island, count.agreed)
        {
            draw_size(sheet, layer, island, count);
        }
    }
}

/// The gap below which two labels on one line read as one.
const WORDS_APART: f64 = 28.0;

fn draw_size(sheet: &mut Sheet<'_>, layer: Layer, island: &Island, count: Counted) {
    let Sheet { moment, view, seating, .. } = *sheet;
    let Some(first_seat) = island.servers.first().and_then(|id| seating.seat(*id)) else { return };
    let Some(y) = line_for_size(sheet, island) else { return };

    let font = Font { size: view.smallest(), is_bold: count.agreed };
    let colour = if count.agreed { Colour::Ink } else { Colour::Soft };
    let do_all_vote = configuration(moment, island)
        .is_some_and(|members| moment.servers.iter().all(|server| members.votes(server.id)));
    let noun = if do_all_vote { text::CountNoun::Servers } else { text::CountNoun::Voters };
    let wording = text::majority(count, (!view.is_exam).then_some(noun));
    let [long, short] = [wording.long, wording.short].map(|words| view.say(words));

    let best_x =
        if is_ring_without_logs(seating) { seating.client_column() + 18.0 } else { seating.message_area().right + 2.0 };
    let before_logs =
        |words: &str| (seating.logs.0 - seating.reserved.before_logs() - 8.0 - font.width(words)).max(26.0);
    // Further left, the lines of messages can cross the words.
    let leftmost = (seating.foot_start(island) + 2.0).max(30.0);
    let candidates = [
        (&long, best_x),
        (&long, before_logs(&long)),
        (&long, leftmost),
        (&short, best_x),
        (&short, before_logs(&short)),
        (&short, leftmost),
        (&short, 10.0),
    ];

    let labels = candidates
        .map(|(words, x)| Label::new("majority", point(x, y), words.clone(), font, colour).anchored(Anchor::Start));
    let free = || labels.iter().filter(|label| sheet.is_free(label.area()));
    let stands_apart = |area: Rect| sheet.is_free(Rect { right: area.right + WORDS_APART, ..area });
    let Some(label) = free().find(|label| stands_apart(label.area())).or_else(|| free().next()).cloned() else {
        return;
    };

    sheet.claim(label.area());
    let group = Group::new(Subject::Majority(first_seat.id), Point::default(), Vec::from([label.into()]));
    sheet.add(layer, group.into());
}

/// Returns the y coordinate of an island's size. Beside the count of an entry, it would read as a part of that count.
fn line_for_size(sheet: &Sheet<'_>, island: &Island) -> Option<f64> {
    let first = island.rows_bottom + (island.foot - 10.0).min(FOOT_INSET);
    if !sheet.counts.iter().any(|count| island.servers.contains(&count.holder)) {
        return Some(first);
    }
    let second = first + FOOT_LINE;
    (second + FOOT_LINE / 2.0 <= island.rows_bottom + island.foot).then_some(second)
}

/// Returns true if the copies under an island show whether it is a majority. It is always false in the chapters
/// without terms, because these teach the word "majority".
fn is_shown_by_count(sheet: &Sheet<'_>, island: &Island, is_majority: bool) -> bool {
    let Some(count) = sheet.counts.iter().find(|count| island.servers.contains(&count.holder)) else { return false };
    // In motion, a majority gets its copies in a moment, and the words would blink with each write.
    let is_due = is_majority && sheet.view.is_moving;
    (count.has_enough == is_majority || is_due) && sheet.moment.parts.has(RaftPart::Terms)
}

/// Returns the configuration that counts in an island. Only a server with its latest log can win there, so it is the
/// configuration of this server, and not that of a leader behind a wall.
fn configuration<'m>(moment: &'m Moment<'_>, island: &Island) -> Option<&'m Membership> {
    let servers = island.servers.iter().filter_map(|id| moment.server(*id));
    let configured = servers.filter(|server| server.members.is_some_and(|members| !members.voters.is_empty()));
    configured.max_by_key(|server| server.last()).map_or(moment.members, |server| server.members)
}

fn running_voters(moment: &Moment<'_>, island: &Island) -> Option<Counted> {
    let members = configuration(moment, island)?;
    let runs =
        |id| island.servers.contains(&id) && moment.server(id).is_some_and(|server| server.condition == Condition::Up);
    Some(Counted::of(members, &RuleTable::PAPER, &runs))
}

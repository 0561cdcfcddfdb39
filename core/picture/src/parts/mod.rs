//! The drawing of a picture. Each part adds its marks to a [`Sheet`], the most important one first: a text that finds
//! no free room later is left out.

mod servers;
mod names;
mod rows;
mod clients;
mod columns;
mod terms;
mod logs;
mod bars;
mod removed;
mod disks;
mod entries;
mod checks;
mod facts;
mod remarks;
mod violation;
mod rails;
mod trays;
mod snapshots;
mod windows;
mod retries;
mod leases;
mod mechanism_samples;
mod network;
mod open_links;
mod key;
mod messages;
mod tracks;
mod pointer;
mod steering;
pub(crate) mod glyphs;

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use crate::geometry::{Point, Rect};
use crate::lettering::Font;
use crate::marks::{Anchor, Group, Label, Mark, Picture};
use crate::moment::{Moment, RaftPart};
use crate::motion::Spot;
use crate::obstacles::{Obstacles, Solid};
use crate::seating::Seating;
use crate::subjects::Subjects;
use crate::view::{Arrangement, View};
use crate::wording::Wording;

pub(crate) use entries::plate;
pub use key::samples;
pub(crate) use messages::{Flight, Pose, name_of_message};
pub(crate) use pointer::ring;
pub(crate) use removed::{STRIP, struck_out};
pub(crate) use terms::add_heading as add_term_heading;
pub(crate) use violation::frame as conflict_frame;

/// A layer of the picture. The order is that of [`Picture::marks`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Layer {
    /// Islands, walls, sites and the key.
    Ground,
    /// The facts of the cluster, and the headings of the columns.
    Facts,
    /// The curves of links and messages.
    Links,
    /// The servers.
    Servers,
    /// The clients.
    Clients,
    /// The logs.
    Logs,
    /// The messages.
    Messages,
}

impl Layer {
    /// All layers, each with its name.
    pub const ALL: [(Layer, &str); 7] = [
        (Layer::Ground, "ground"),
        (Layer::Facts, "cluster-facts"),
        (Layer::Links, "links"),
        (Layer::Servers, "servers"),
        (Layer::Clients, "clients"),
        (Layer::Logs, "matrix"),
        (Layer::Messages, "messages"),
    ];
}

/// Returns the picture of a moment with the servers at these places. Without `has_logs`, the layers [`Layer::Facts`]
/// and [`Layer::Logs`] stay empty, for a caller that keeps them from an earlier picture.
pub fn draw(moment: &Moment<'_>, view: &View<'_>, seating: Seating, has_logs: bool) -> Picture {
    let mut sheet = Sheet::new(moment, view, &seating);
    let has_rows = view.arrangement != Arrangement::Ring;
    let columns = (has_rows && moment.parts.has(RaftPart::Logs)).then(|| columns::Grid::of(&sheet));
    let has_bars = columns.is_some() && bars::are_shown(&sheet);
    let entry_grid = if has_bars { None } else { columns.as_ref() };
    servers::draw(&mut sheet);
    if has_rows && has_logs && columns.is_none() && moment.parts.has(RaftPart::Disks) {
        disks::draw(&mut sheet);
    }
    clients::draw(&mut sheet);
    leases::draw(&mut sheet);
    network::draw_ground(&mut sheet);
    if seating.name_width > 0.0 {
        rows::draw_names(&mut sheet);
    }
    open_links::draw(&mut sheet);
    if has_logs && has_bars {
        bars::draw(&mut sheet);
    } else if has_logs && let Some(grid) = entry_grid {
        draw_rows(&mut sheet, grid);
    } else if columns.is_none() {
        violation::draw_without_logs(&mut sheet);
        violation::draw_verdict(&mut sheet, Layer::Links);
        remarks::draw_without_logs(&mut sheet);
    }
    if view.arrangement == Arrangement::Rows {
        rails::draw_reads(&mut sheet);
    }
    let has_parted = seating.crossing == 0.0 && seating.islands.iter().all(|island| island.wall_opacity > 0.0);
    // Beside entries, the size of a side depends on the counts, so it shares their layer.
    if has_parted && (has_logs || entry_grid.is_none()) {
        network::draw_majorities(&mut sheet, if entry_grid.is_some() { Layer::Facts } else { Layer::Ground });
    }
    if has_logs
        && rails::shown(&sheet).is_none()
        && let Some(grid) = entry_grid
    {
        facts::draw_bracket(&mut sheet, grid);
    }
    let mut messages = Vec::new();
    let mut signs = key::MessageSigns::default();
    let mut obstacles = Obstacles::default();
    if view.arrangement != Arrangement::Logs {
        network::draw_links(&mut sheet);
        obstacles = Obstacles { solid: sheet.solid.clone(), taken: sheet.taken.clone() };
        (messages, signs) = messages::draw(&mut sheet);
    }
    key::draw(&mut sheet, entry_grid, signs);
    pointer::draw(&mut sheet, columns.as_ref().filter(|_| has_logs), &messages);
    let layer = |(marks, (layer, name))| {
        // The logs fade in while the ring makes room, and are faint while their rows pass each other.
        let of_logs = (1.0 - seating.ring % 1.0) * (1.0 - 0.7 * seating.crossing);
        let opacity = if matches!(layer, Layer::Facts | Layer::Logs) { of_logs } else { 1.0 };
        Mark::from(Group { opacity: opacity * opacity, ..Group::part(name, marks) })
    };
    let marks = sheet.layers.into_iter().zip(Layer::ALL).map(layer).collect();
    let columns = columns.map(|grid| grid.columns).unwrap_or_default();
    Picture { marks, messages, columns, spots: sheet.spots, refusals: sheet.refusals, seating, obstacles }
}

/// Draws the logs with the mechanisms in their rows, and then the lines under them in the order of their importance.
fn draw_rows(sheet: &mut Sheet<'_>, grid: &columns::Grid) {
    facts::draw_loss(sheet, grid);
    rails::draw(sheet, grid);
    trays::draw(sheet, grid);
    windows::draw(sheet, grid);
    retries::draw(sheet, grid);
    violation::draw_in_rows(sheet, grid);
    let left_over = remarks::draw(sheet, grid);
    logs::draw(sheet, grid);
    violation::draw_verdict(sheet, Layer::Facts);
    rails::draw_counts(sheet);
    remarks::draw_below(sheet, &left_over);
    if rails::shown(sheet).is_none() && sheet.moment.mechanisms.violation.is_none() {
        facts::draw_counts(sheet, grid);
    }
    checks::draw(sheet, grid);
}

/// Draws only the messages of a picture again, and returns their earlier layer. That is possible in a crowd, whose
/// messages have neither words nor trails: otherwise the result is `None`, and the picture stays as it is.
pub fn move_crowd(moment: &Moment<'_>, view: &View<'_>, picture: &mut Picture) -> Option<Mark> {
    if moment.messages.len().min(picture.messages.len()) <= messages::CROWD {
        return None;
    }
    let mut sheet = Sheet::new(moment, view, &picture.seating);
    Obstacles { solid: sheet.solid, taken: sheet.taken } = picture.obstacles.clone();
    (picture.messages, _) = messages::draw(&mut sheet);
    let at = Layer::Messages as usize;
    let layer = Group::part(Layer::ALL[at].1, core::mem::take(&mut sheet.layers[at]));
    Some(core::mem::replace(picture.marks.get_mut(at)?, layer.into()))
}

/// A picture in the making.
struct Sheet<'s> {
    moment: &'s Moment<'s>,
    view: &'s View<'s>,
    seating: &'s Seating,
    subjects: Subjects<'s>,
    /// The areas of servers, their words and clients, which no message may cover.
    solid: Vec<Solid>,
    /// The areas of other texts, which no further text may cover.
    taken: Vec<Rect>,
    /// The right edges of the marks that follow the logs.
    row_ends: Vec<(ServerId, f64)>,
    /// The areas of the remarks about refused votes, each with its voter.
    refusals: Vec<(ServerId, Rect)>,
    /// The servers whose copies of a request have their effect under them, and need no remark.
    labelled_copies: Vec<ServerId>,
    /// The counts under the logs so far.
    counts: Vec<facts::DrawnCount>,
    /// In straight rows, the servers that have a trunk, from the left.
    askers: Vec<ServerId>,
    /// The places of the messages in flight.
    spots: Vec<Spot>,
    layers: [Vec<Mark>; Layer::ALL.len()],
}

impl<'s> Sheet<'s> {
    fn new(moment: &'s Moment<'s>, view: &'s View<'s>, seating: &'s Seating) -> Sheet<'s> {
        Sheet {
            moment,
            view,
            seating,
            subjects: Subjects::of(moment, view),
            solid: Vec::new(),
            taken: Vec::new(),
            row_ends: Vec::new(),
            refusals: Vec::new(),
            labelled_copies: Vec::new(),
            counts: Vec::new(),
            askers: if seating.is_spread { Vec::new() } else { tracks::askers(moment, view.is_moving) },
            spots: Vec::new(),
            layers: Default::default(),
        }
    }

    fn add(&mut self, layer: Layer, mark: Mark) {
        self.layers[layer as usize].push(mark);
    }

    /// Returns true if a layer has a shape with this name so far.
    fn has_shape(&self, layer: Layer, name: &str) -> bool {
        let mut is_found = false;
        crate::marks::visit(&self.layers[layer as usize], Point::default(), &mut Vec::new(), &mut |mark, _, _| {
            is_found |= matches!(mark, Mark::Shape(shape) if shape.name == name);
        });
        is_found
    }

    /// Returns the first of some texts that fits into a width, in the reader's language.
    fn fitting(&self, choices: &[Text], font: Font, room: f64) -> Option<String> {
        choices
            .iter()
            .filter(|words| !words.is_empty())
            .map(|words| self.view.say(words))
            .find(|words| font.width(words) <= room)
    }

    /// Returns the long words if they fit into a width, or else the short ones if those do.
    fn fitting_wording(&self, wording: &Wording, font: Font, room: f64) -> Option<String> {
        let fitting = |text| self.fitting(core::slice::from_ref(text), font, room);
        fitting(&wording.long).or_else(|| fitting(&wording.short))
    }

    /// Returns the height of the headings above the rows.
    fn heading_height(&self) -> f64 {
        self.seating.islands.first().map_or(0.0, |island| island.rows_top) - 12.0
    }

    /// Returns true while a load runs, under which the marks of single writes would flicker.
    fn is_busy(&self) -> bool {
        self.moment.has_load && self.view.is_moving
    }

    /// Returns true if an area is inside the picture, and covers no text.
    fn is_free(&self, area: Rect) -> bool {
        Rect::new(2.0, 1.0, self.seating.width - 2.0, self.seating.height - 1.0).contains(area)
            && !self.covers_solid(area)
            && !self.taken.iter().any(|other| other.overlaps(area))
    }

    fn covers_solid(&self, area: Rect) -> bool {
        self.solid.iter().any(|solid| solid.area.overlaps(area))
    }

    /// Returns true if a token in an area covers no server, client or text.
    fn has_room_for_token(&self, area: Rect) -> bool {
        area.bottom < self.seating.height
            && !self.solid.iter().any(|solid| solid.touches(area.grown(1.0)))
            && !self.taken.iter().any(|other| other.overlaps(area))
    }

    /// Returns true if a dot would be on a server, a client or their words, where it is not drawn.
    fn is_behind_solid(&self, dot: Rect) -> bool {
        self.solid.iter().any(|solid| solid.touches(if solid.corner == 0.0 { dot } else { dot.grown(-1.5) }))
    }

    /// Takes an area if it is free.
    fn claim(&mut self, area: Rect) -> bool {
        let is_free = self.is_free(area);
        if is_free {
            self.taken.push(Rect { left: area.left - 6.0, right: area.right + 6.0, ..area });
        }
        is_free
    }

    /// Adds a text if its area is free, and returns true then.
    fn offer(&mut self, layer: Layer, label: Label) -> bool {
        let is_free = !label.words.is_empty() && self.claim(label.area());
        if is_free {
            self.add(layer, label.into());
        }
        is_free
    }
}

/// Marks that follow each other from left to right.
#[derive(Default)]
struct Line {
    marks: Vec<Mark>,
    width: f64,
}

impl Line {
    /// Adds a text after a gap. Its own position does not count.
    fn add_text(&mut self, gap: f64, mut label: Label) {
        label.at = Point { x: self.width + gap, y: 0.0 };
        self.width += gap + label.font.width(&label.words);
        self.marks.push(label.anchored(Anchor::Start).into());
    }

    /// Leaves room for a sign after a gap, and returns its centre.
    fn make_room(&mut self, gap: f64, width: f64) -> Point {
        self.width += gap + width;
        Point { x: self.width - width / 2.0, y: 0.0 }
    }
}

//! The drawing of a picture. Each part adds its marks to a [`Sheet`], the most important one first: a text that finds
//! no free room later is left out.
//!
//! All lengths are in pixels, and a *share* is a fraction from 0 to 1. The parts also use these terms:
//!
//! - An *island* is one side of a partition, or the whole cluster. Its *foot* is the room for facts under its rows.
//! - The servers are on a *ring*, or above each other in *straight rows*. The *pitch* is the distance between two rows.
//! - A *still* is a picture in which time does not run.
//! - A *lit* thing is stressed, and keeps its full colour.
//! - A *pip* is a small circle that stands for one voter, and a *plate* is a rectangle with round corners.
//! - The *key* is the line that explains the signs.

mod servers;
mod server_words;
mod names;
mod rows;
mod clients;
mod columns;
mod terms;
mod logs;
mod folds;
mod bars;
mod removed;
mod disks;
mod entries;
mod checks;
mod facts;
mod bracket;
mod remarks;
mod violation;
mod rails;
mod trays;
mod snapshots;
mod windows;
mod retries;
mod leases;
mod samples;
mod mechanism_samples;
mod islands;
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

pub(crate) use entries::{plate, state_on_disk};
pub(crate) use messages::{Flight, Pose, name_of_message};
pub(crate) use names::name_among;
pub(crate) use pointer::ring;
pub(crate) use removed::struck_out;
pub use samples::samples;
pub(crate) use servers::{Look, body};
pub(crate) use terms::add_heading as add_term_heading;
pub(crate) use violation::frame as conflict_frame;

/// The hue of everything that has no term.
const GREY: u8 = 0;

/// The distance from the upper or lower edge of an island's foot to the middle of the nearest line of text.
const FOOT_INSET: f64 = 13.0;

/// A layer of the picture. The order is that of [`Picture::marks`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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
    let has_columns = view.arrangement != Arrangement::Ring && moment.parts.has(RaftPart::Logs);
    let grid = has_columns.then(|| columns::Grid::of(&sheet));
    let log_style = match &grid {
        None => LogStyle::Absent,
        Some(_) if bars::are_shown(&sheet) => LogStyle::Bars,
        Some(grid) => LogStyle::Entries(grid),
    };

    draw_cluster(&mut sheet, log_style, has_logs);
    draw_summaries(&mut sheet, log_style, has_logs);

    let mut messages = Vec::new();
    let mut signs = key::MessageSigns::default();
    let mut obstacles = Obstacles::default();
    if view.arrangement != Arrangement::Logs {
        network::draw_links(&mut sheet);
        obstacles = Obstacles { solid: sheet.solid.clone(), taken: sheet.taken.clone() };
        (messages, signs) = messages::draw(&mut sheet);
    }

    // The key comes this late because its items depend on the signs that have been drawn.
    key::draw(&mut sheet, log_style.entry_grid(), signs);
    pointer::draw(&mut sheet, if has_logs { grid.as_ref() } else { None }, &messages);

    // The logs fade in while the ring makes room, and are faint while their rows pass each other. `% 1.0` makes them
    // opaque at rest, where the progress is exactly 0 or 1.
    let log_opacity = (1.0 - seating.ring_only_progress % 1.0) * (1.0 - 0.7 * seating.crossing);
    let layer_group = |(marks, (layer, name))| {
        let opacity = if matches!(layer, Layer::Facts | Layer::Logs) { log_opacity } else { 1.0 };
        Mark::from(Group { opacity: opacity * opacity, ..Group::part(name, marks) })
    };
    let marks = sheet.layers.into_iter().zip(Layer::ALL).map(layer_group).collect();
    let columns = grid.map(|grid| grid.columns).unwrap_or_default();
    Picture { marks, messages, columns, spots: sheet.spots, refusals: sheet.refusals, seating, obstacles }
}

/// The way in which a picture shows the logs.
#[derive(Clone, Copy)]
enum LogStyle<'g> {
    Absent,
    /// One bar for each log, under heavy load.
    Bars,
    Entries(&'g columns::Grid),
}

impl<'g> LogStyle<'g> {
    fn entry_grid(self) -> Option<&'g columns::Grid> {
        if let LogStyle::Entries(grid) = self { Some(grid) } else { None }
    }
}

/// Draws the servers, the clients and the ground, and the logs unless the caller keeps those of an earlier picture.
fn draw_cluster(sheet: &mut Sheet<'_>, log_style: LogStyle<'_>, redraws_logs: bool) {
    let has_rows = sheet.view.arrangement != Arrangement::Ring;
    let has_disks = has_rows && matches!(log_style, LogStyle::Absent) && sheet.moment.parts.has(RaftPart::Disks);

    servers::draw(sheet);
    if has_disks && redraws_logs {
        disks::draw(sheet);
    }
    clients::draw(sheet);
    leases::draw(sheet);

    islands::draw_ground(sheet);
    if sheet.seating.name_width > 0.0 {
        rows::draw_names(sheet);
    }
    open_links::draw(sheet);

    match log_style {
        LogStyle::Absent => {
            violation::draw_without_logs(sheet);
            violation::draw_verdict(sheet, Layer::Links);
            remarks::draw_without_logs(sheet);
        }
        _ if !redraws_logs => {}
        LogStyle::Bars => bars::draw(sheet),
        LogStyle::Entries(grid) => draw_rows(sheet, grid),
    }
    if sheet.view.arrangement == Arrangement::Rows {
        rails::draw_reads(sheet);
    }
}

/// Draws the facts that are left out if a count of copies says the same: the size of each island, and the bracket.
fn draw_summaries(sheet: &mut Sheet<'_>, log_style: LogStyle<'_>, redraws_logs: bool) {
    let seating = sheet.seating;
    let are_islands_apart = seating.crossing == 0.0 && seating.islands.iter().all(|island| island.wall_opacity > 0.0);

    let Some(grid) = log_style.entry_grid() else {
        if are_islands_apart {
            islands::draw_majorities(sheet, Layer::Ground);
        }
        return;
    };
    if !redraws_logs {
        return;
    }

    // Beside entries, the size of an island depends on the counts, so it shares their layer.
    if are_islands_apart {
        islands::draw_majorities(sheet, Layer::Facts);
    }
    if rails::shown(sheet).is_none() {
        bracket::draw(sheet, grid);
    }
}

/// Draws the logs with the mechanisms in their rows, and then the lines under them in the order of their importance.
///
/// The remarks must follow the parts that fill `row_ends` and `labelled_copies`. The logs must follow all of these,
/// because they take the whole area of the rows, in which no later text finds room.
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
    rails::draw_counts(sheet, grid);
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

    let layer_index = Layer::Messages as usize;
    let layer = Group::part(Layer::ALL[layer_index].1, core::mem::take(&mut sheet.layers[layer_index]));
    Some(core::mem::replace(picture.marks.get_mut(layer_index)?, layer.into()))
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
    /// The right edges of the marks after the logs. `windows`, `violation` and `remarks` add theirs, in this order.
    row_ends: Vec<(ServerId, f64)>,
    /// The areas of the remarks about refused votes, each with its voter.
    refusals: Vec<(ServerId, Rect)>,
    /// The servers under whose copies of a request `retries` has written the effect, so that `remarks` omits it.
    labelled_copies: Vec<ServerId>,
    /// The counts that `facts` has drawn under the logs. `islands` and `bracket` leave out what these already say.
    counts: Vec<facts::DrawnCount>,
    /// In straight rows, the servers that have a vertical line for their requests, in the order of these lines.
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
            askers: if seating.is_on_ring { Vec::new() } else { tracks::askers(moment, view.is_moving) },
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

    /// Returns the y coordinate of the headings above the rows.
    fn heading_y(&self) -> f64 {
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
        // A dot may overlap the round edge of a server or client a little, but no words, whose corners are square.
        self.solid.iter().any(|solid| solid.touches(if solid.corner == 0.0 { dot } else { dot.grown(-1.5) }))
    }

    /// Takes an area with a margin on both sides if it is free, and returns true then.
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

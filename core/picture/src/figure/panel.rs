//! One panel of a figure: a row for each server, with its role, its term and its log.

use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Entry, Index, Payload, Position, RoleName, ServerId};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, EntryState, Label, Mark, Pen, Shape};
use crate::mentions::{Mention, stressed};
use crate::moment::{MessageState, Moment, Pointed, ServerState, TermRun, sides};
use crate::parts::glyphs::PAUSE;
use crate::parts::{STRIP, add_term_heading, conflict_frame, plate, ring, struck_out};
use crate::{View, text};

/// The size of a server's circle and of an entry, and the distance between two rows.
const CELL: f64 = 30.0;
const PITCH: f64 = 38.0;

/// The height of the indexes, and of the terms above them.
const HEAD: f64 = 18.0;

/// The width of the logs from which a panel shows only their ends.
const MAX_LOGS: f64 = 600.0;

const NAME: Font = Font::bold(13.0);
const SMALL: Font = Font::regular(13.0);
const TERM: Font = Font::bold(16.0);

/// A moment of a figure.
#[derive(Debug)]
pub struct Panel<'a> {
    pub(super) moment: Moment<'a>,
    pub(super) caption: String,
    warnings: Vec<Text>,
    mentions: Vec<Mention>,
}

impl<'a> Panel<'a> {
    /// Creates a panel with a caption in the reader's language. `warnings`, such as a violation, follow the caption.
    pub fn new(moment: Moment<'a>, caption: String, warnings: Vec<Text>) -> Panel<'a> {
        Panel { moment, mentions: stressed(&caption), caption, warnings }
    }

    fn sides(&self) -> Vec<Vec<ServerId>> {
        sides(&self.moment.cuts, &self.moment.servers.iter().map(|server| server.id).collect::<Vec<_>>())
    }

    /// Returns the cut links that no line of a partition shows, and the warnings.
    pub(super) fn faults(&self) -> Vec<Text> {
        let cuts = &self.moment.cuts;
        let sides = self.sides();
        let inside = cuts.iter().filter(|(from, to)| sides.iter().any(|side| side.contains(from) && side.contains(to)));
        let named = inside.filter_map(|&(from, to)| {
            let is_mutual = cuts.contains(&(to, from));
            (!is_mutual || from < to).then(|| text::cut(from, to, is_mutual))
        });
        named.chain(self.warnings.iter().cloned()).collect()
    }

    /// Returns the indexes that have a column.
    fn indexes(&self, view: &View<'_>, max_columns: u64) -> Range<u64> {
        let last = self.moment.servers.iter().map(ServerState::last_with_removed).max().unwrap_or(0);
        let first = view.labels.first_index().min(last).max(last.saturating_sub(max_columns) + 1);
        let first = self.moment.pointed.and_then(Pointed::entry).map_or(first, |at| first.min(at.index.0));
        first..(last + 1).min(first + max_columns)
    }

    fn entries_at(&self, index: u64) -> impl Iterator<Item = &Entry> {
        self.moment.servers.iter().filter_map(move |server| server.entry(index))
    }

    /// Returns true if an entry has its full colour: the caption names it, or none of the entries that are shown.
    fn is_loud(&self, index: u64, entry: &Entry, mut shown: Range<u64>) -> bool {
        let at = Position { term: entry.term, index: Index(index) };
        let caption = self.moment.caption_of(entry);
        self.mentions.iter().any(|it| it.names_entry(at, &caption)) || !shown.any(|other| self.mentions_index(other))
    }

    /// Returns true if the caption names an entry with this index.
    fn mentions_index(&self, index: u64) -> bool {
        self.mentions.iter().any(|mention| match mention {
            Mention::Entries(first, last, _) => (*first..=*last).contains(&index),
            Mention::Value(value) => self.entries_at(index).any(|entry| self.moment.caption_of(entry) == **value),
            _ => false,
        })
    }
}

/// A sign that the key explains if a panel has it, in the order of the key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sign {
    Entry,
    TermAbove,
    Committed,
    Unsaved,
    Removed,
    Snapshot,
    Leader,
    Candidate,
    Crashed,
    Voteless,
    Paused,
    Partition,
    Conflict,
}

impl Sign {
    pub(super) fn meaning(self) -> Text {
        match self {
            Sign::Entry => text!("A box shows an entry's term."),
            Sign::TermAbove => text!("Where all logs agree, the term stands above the boxes."),
            Sign::Committed => text!("Filled box: the server knows that it is committed."),
            Sign::Unsaved => text!("Dotted box: not on disk yet."),
            Sign::Removed => text!("Struck-out box: just removed."),
            Sign::Snapshot => text!("Empty box: in a snapshot."),
            Sign::Leader => text!("Filled circle: leader."),
            Sign::Candidate => text!("Double circle: candidate."),
            Sign::Crashed => text!("Dashed circle: crashed."),
            Sign::Voteless => text!("Dotted circle: not a voter."),
            Sign::Paused => text!("Two bars: paused."),
            Sign::Partition => text!("Line: partition."),
            Sign::Conflict => text!("Frames: the facts that conflict."),
        }
    }
}

/// The measures that all panels share.
pub(super) struct Grid<'v> {
    view: &'v View<'v>,
    /// The width for names left of the circles; 0 if all names fit into them.
    names: f64,
    /// The width for the terms of the servers.
    terms: f64,
    /// The distance between two columns.
    step: f64,
    /// The distance between two rows.
    pitch: f64,
    columns: u64,
    /// The room under each row, for the removed entries of any panel.
    strips: Vec<f64>,
    /// True if an entry shows its content under its term.
    has_content: bool,
}

impl<'v> Grid<'v> {
    pub(super) fn of(panels: &[Panel<'_>], view: &'v View<'v>) -> Grid<'v> {
        let mut names: f64 = 0.0;
        let mut terms = SMALL.width(&view.say(text!("term")));
        let mut numbers = CELL - 4.0;
        let mut contents: f64 = 0.0;
        let mut has_content = false;
        for panel in panels {
            for server in &panel.moment.servers {
                names = names.max(NAME.width(&view.labels.name(server.id)));
                terms = terms.max(SMALL.width(&server.term.0.to_string()));
            }
            // As in the paper, terms are enough until the story is about a value or a configuration.
            has_content |= panel.mentions.iter().any(|mention| matches!(mention, Mention::Value(_)));
            numbers = numbers.max(SMALL.width(&panel.moment.last_index().to_string()));
            for entry in panel.indexes(view, (MAX_LOGS / CELL) as u64).flat_map(|index| panel.entries_at(index)) {
                has_content |= matches!(entry.payload, Payload::Membership(_));
                numbers = numbers.max(TERM.width(&entry.term.0.to_string()));
                contents = contents.max(SMALL.width(&view.say(panel.moment.caption_of(entry))));
            }
        }
        let step = 7.0 + if has_content { numbers.max(contents.min(72.0) + 1.0) } else { numbers };
        let columns = panels.iter().map(|panel| panel.indexes(view, (MAX_LOGS / step) as u64).count());
        Grid {
            view,
            names: if names < CELL - 2.0 { 0.0 } else { names + 4.0 },
            terms: terms + 4.0,
            step,
            pitch: if has_content { PITCH + 8.0 } else { PITCH },
            columns: columns.max().unwrap_or(0) as u64,
            strips: strips(panels),
            has_content,
        }
    }

    pub(super) fn width(&self) -> f64 {
        self.left_of(self.columns)
    }

    pub(super) fn height(&self) -> f64 {
        self.head() + self.strips.iter().map(|strip| self.pitch + strip).sum::<f64>()
    }

    /// Returns the height above the rows. Boxes with content leave their term to a heading, where all logs agree.
    fn head(&self) -> f64 {
        if self.has_content { 2.0 * HEAD } else { HEAD }
    }

    /// Returns the terms above the columns, each with its words.
    fn term_headings(&self, panel: &Panel<'_>, indexes: Range<u64>) -> Vec<(TermRun, String)> {
        if !self.has_content {
            return Vec::new();
        }
        let with_words = |run: TermRun| {
            let room = (run.last + 1 - run.first) as f64 * self.step - 3.0;
            let choices = [text::term(run.term), text::short_term(run.term)].map(|words| self.view.say(words));
            Some((run, choices.into_iter().find(|words| SMALL.width(words) <= room)?))
        };
        panel.moment.term_runs(indexes).into_iter().filter_map(with_words).collect()
    }

    fn left_of(&self, column: u64) -> f64 {
        self.names + CELL + self.terms + column as f64 * self.step
    }

    /// Returns the arrow of a message, between the rows at these heights.
    fn arrow(message: &MessageState<'_>, rows: &[(ServerId, f64)]) -> Option<Mark> {
        let height = |server| rows.iter().find(|(id, _)| Some(*id) == server).map(|(_, y)| *y);
        let steps = [("M-1 ", height(message.from.server())?), ("h-8V", height(message.to.server())?)];
        let arrow = Shape::path(path(&steps, "h8m-4-4l4 4l-4 4")).named("pointer");
        Some(arrow.lined(Pen::new(Colour::Ink, 1.8)).into())
    }

    /// Returns the marks of a panel, and adds its signs.
    pub(super) fn draw(&self, panel: &Panel<'_>, signs: &mut BTreeSet<Sign>) -> Vec<Mark> {
        let indexes = panel.indexes(self.view, self.columns);
        let terms = self.term_headings(panel, indexes.clone());
        let mut sheet = PanelSheet { grid: self, panel, indexes, terms, marks: Vec::new(), signs };
        sheet.headings();
        let mut top = self.head();
        let mut rows = Vec::new();
        for side in panel.sides() {
            if top > self.head() {
                let line = Shape::path(path(&[("M0 ", top), ("h", self.width())], ""));
                sheet.shape(line.lined(Pen::new(Colour::Fault, 1.5)), Some(Sign::Partition));
            }
            for server in side.into_iter().filter_map(|id| panel.moment.server(id)) {
                sheet.server(server, top + self.pitch / 2.0);
                sheet.log(server, top + self.pitch / 2.0);
                sheet.removed(server, top + self.pitch / 2.0);
                sheet.conflict(server.id, top + self.pitch / 2.0);
                rows.push((server.id, top + self.pitch / 2.0));
                top += self.pitch + self.strips[rows.len() - 1];
            }
        }
        sheet.marks.extend(panel.moment.figure_arrows().into_iter().filter_map(|message| Self::arrow(message, &rows)));
        sheet.marks
    }
}

/// Returns the room under each row. It is the same in all panels, so that their rows line up.
fn strips(panels: &[Panel<'_>]) -> Vec<f64> {
    let rows = panels.iter().map(|panel| panel.moment.servers.len()).max().unwrap_or(0);
    let mut strips = alloc::vec![0.0; rows];
    for panel in panels {
        for (strip, id) in strips.iter_mut().zip(panel.sides().concat()) {
            if panel.moment.server(id).is_some_and(|server| server.replaced.is_some()) {
                *strip = STRIP;
            }
        }
    }
    strips
}

/// A panel in the making.
struct PanelSheet<'s> {
    grid: &'s Grid<'s>,
    panel: &'s Panel<'s>,
    indexes: Range<u64>,
    terms: Vec<(TermRun, String)>,
    marks: Vec<Mark>,
    signs: &'s mut BTreeSet<Sign>,
}

impl PanelSheet<'_> {
    fn shape(&mut self, shape: Shape, sign: Option<Sign>) {
        self.marks.push(shape.into());
        self.signs.extend(sign);
    }

    fn label(&mut self, name: &'static str, at: Point, words: String, font: Font, colour: Colour) {
        self.marks.push(Label::new(name, at, words, font, colour).into());
    }

    fn middle_of(&self, index: u64) -> f64 {
        self.grid.left_of(index - self.indexes.start) + self.grid.step / 2.0
    }

    fn middle_of_terms(&self) -> f64 {
        self.grid.left_of(0) - self.grid.terms / 2.0
    }

    /// Draws the headings, and a band behind each column that the caption names.
    fn headings(&mut self) {
        let grid = self.grid;
        let top = grid.head() - HEAD;
        let y = top + HEAD / 2.0;
        self.label("", point(self.middle_of_terms(), y), grid.view.say(text!("term")), SMALL, Colour::Soft);
        for index in self.indexes.clone() {
            let x = self.middle_of(index);
            if self.panel.mentions_index(index) {
                let band = Rect::new(x - grid.step / 2.0 - 1.0, top, x + grid.step / 2.0 + 1.0, grid.height());
                self.shape(Shape::plate(band, 6.0).named("band").filled(Colour::Tint(0)), None);
            }
            self.label("index", point(x, y), index.to_string(), SMALL, Colour::Soft);
        }
        for (run, words) in self.terms.clone() {
            let line = Rect::new(self.cell(run.first, 0.0).left, top - 1.0, self.cell(run.last, 0.0).right, top - 1.0);
            add_term_heading(&mut self.marks, self.grid.view.colour_of(run.term), words, SMALL, line);
            self.signs.insert(Sign::TermAbove);
        }
    }

    fn server(&mut self, server: &ServerState<'_>, y: f64) {
        let centre = point(self.grid.names + CELL / 2.0, y);
        let circle = |centre, size| Shape::plate(Rect::around(centre, size, size), size / 2.0);
        let colour = self.grid.view.colour_of(server.term);
        let pen = Pen::new(colour, 1.6);
        let is_voteless = self.panel.moment.members_for(server).is_some_and(|members| !members.votes(server.id));
        let (fill, pen, sign) = match server.role {
            _ if server.condition == Condition::Down => {
                (Colour::FaultTint, Pen::new(Colour::Fault, 1.6).dashed(3.0, 4.0), Some(Sign::Crashed))
            }
            RoleName::Leader => (colour, pen, Some(Sign::Leader)),
            RoleName::Candidate | RoleName::PreCandidate => (Colour::Card, pen, Some(Sign::Candidate)),
            RoleName::Follower if is_voteless => (Colour::Card, pen.dashed(0.1, 4.0), Some(Sign::Voteless)),
            RoleName::Follower => (Colour::Card, pen, None),
        };
        self.shape(circle(centre, CELL - 1.0).named(server.role_word()).filled(fill).lined(pen), sign);
        if self.panel.moment.pointed == Some(Pointed::Server(server.id)) {
            self.shape(ring(Rect::around(centre, CELL + 6.0, CELL + 6.0), CELL / 2.0 + 3.0), None);
        }
        if sign == Some(Sign::Candidate) {
            self.shape(circle(centre, CELL - 6.0).lined(Pen::new(colour, 1.0)), None);
        }
        if server.condition == Condition::Paused {
            let corner = centre.plus(14.0, 10.0);
            self.shape(circle(corner, 14.0).filled(Colour::Card), Some(Sign::Paused));
            self.marks.push(PAUSE.lined(corner, Colour::Fault, 2.0));
        }
        let name = self.grid.view.labels.name(server.id);
        if self.grid.names > 0.0 {
            let label = Label::new("name", point(self.grid.names - 6.0, y), name, NAME, Colour::Ink);
            self.marks.push(label.anchored(Anchor::End).into());
        } else {
            self.label("name", centre, name, NAME, if server.leads() { Colour::On } else { Colour::Ink });
        }
        self.label("term", point(self.middle_of_terms(), y), server.term.0.to_string(), SMALL, colour);
    }

    /// Frames a server's part in a violation.
    fn conflict(&mut self, server: ServerId, y: f64) {
        let facts = self.panel.moment.mechanisms.violation.iter().flat_map(|clash| &clash.facts);
        for (_, index) in facts.filter(|(id, _)| *id == server) {
            let (x, width) = match index.filter(|index| self.indexes.contains(&index.0)) {
                Some(index) => (self.middle_of(index.0), self.grid.step + 1.0),
                None => (self.grid.left_of(0) / 2.0 - 4.0, self.grid.left_of(0)),
            };
            self.marks.push(conflict_frame(Rect::around(point(x, y), width, self.grid.pitch - 3.0)));
            self.signs.insert(Sign::Conflict);
        }
    }

    /// Strikes out each removed entry in its column, under its successor if it has one.
    fn removed(&mut self, server: &ServerState<'_>, y: f64) {
        for (index, entry) in self.panel.moment.removed_entries(server) {
            if !self.indexes.contains(&index.0) {
                continue;
            }
            let mut area = self.cell(index.0, y);
            let mut font = TERM;
            if index <= server.last().index {
                area = Rect { top: area.bottom, bottom: area.bottom + STRIP, ..area };
                font = NAME;
            }
            let term = Label::new("removed", area.centre(), entry.term.0.to_string(), font, Colour::Fault);
            self.marks.extend(struck_out(area, term));
            self.signs.insert(Sign::Removed);
        }
    }

    fn cell(&self, index: u64, y: f64) -> Rect {
        Rect::around(point(self.middle_of(index), y), self.grid.step - 3.0, self.grid.pitch - (PITCH - CELL))
    }

    fn log(&mut self, server: &ServerState<'_>, y: f64) {
        let grid = self.grid;
        let last = server.last().index.0;
        // An empty row would suggest that the log reaches the first column.
        if server.log.is_none() || last + 1 < self.indexes.start {
            let words = if server.log.is_none() { text::NO_LOG.into() } else { text::ends_at(last) };
            let label = Label::new("", point(grid.left_of(0) + 2.0, y), grid.view.say(words), SMALL, Colour::Soft);
            self.marks.push(label.anchored(Anchor::Start).into());
        }
        for index in self.indexes.start..self.indexes.end.min(last + 1) {
            let centre = point(self.middle_of(index), y);
            let area = self.cell(index, y);
            let Some(entry) = server.entry(index) else {
                self.shape(plate(area, 0, EntryState::InSnapshot, true), Some(Sign::Snapshot));
                continue;
            };
            let (state, sign) = if index <= server.commit.0 {
                (EntryState::Committed, Some(Sign::Committed))
            } else if index > server.durable.0 {
                (EntryState::Unsaved, Some(Sign::Unsaved))
            } else {
                (EntryState::Stored, None)
            };
            let is_loud = self.panel.is_loud(index, entry, self.indexes.clone());
            let ink = if is_loud && state == EntryState::Committed {
                Colour::On
            } else {
                self.grid.view.colour_of(entry.term)
            };
            self.shape(plate(area, self.grid.view.hue(entry.term), state, is_loud), sign);
            let pointed = self.panel.moment.pointed.and_then(Pointed::entry);
            if pointed.is_some_and(|at| at.index.0 == index && at.term == entry.term) {
                self.shape(ring(area.grown(1.5), 6.0), None);
            }
            let content = if grid.has_content { self.panel.moment.caption_of(entry) } else { Text::default() };
            let states_term = content.is_empty() || !self.terms.iter().any(|(run, _)| run.contains(index));
            let lift = if states_term && !content.is_empty() { 8.0 } else { 0.0 };
            if states_term {
                let font = Font { is_bold: is_loud, ..TERM };
                self.label("num", centre.plus(0.0, -lift), entry.term.0.to_string(), font, ink);
                self.signs.insert(Sign::Entry);
            }
            let content = SMALL.fit_pair(grid.view.say(content), area.width() - 4.0);
            self.label("cmd", centre.plus(0.0, lift), content, SMALL, ink);
        }
    }
}

//! One panel of a figure: a row for each server, with its role, its term and its log.
//!
//! ```text
//!        term   1   2   3     the head: indexes, and above them terms if the boxes show their content
//!  (S1)    2   [1] [2] [2]    a row: the server's circle, its term, and a box for each entry
//!                  [x]        a strip: room for removed entries below those that replaced them
//!  -----------------------    the line between two sides of a partition
//!  (S2)    1   [1]
//! ```
//!
//! All panels of a figure share one [`Grid`], so that their rows and columns line up.

use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Entry, Index, Payload, Position, RoleName, ServerId};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use crate::entry_size::STRIP;
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, EntryState, Label, Mark, Pen, Shape, hue};
use crate::mentions::{Mention, stressed};
use crate::moment::{MessageState, Moment, Pointed, RaftPart, ServerState, ShownParts, TermRun, sides};
use crate::parts::glyphs::PAUSE;
use crate::parts::{add_term_heading, conflict_frame, plate, ring, state_on_disk, struck_out};
use crate::{View, text};

/// The size of a server's circle and of an entry, and the distance between two rows.
const CELL: f64 = 30.0;
const ROW_HEIGHT: f64 = 38.0;

/// The height of the indexes, and of the terms above them.
const HEADING_HEIGHT: f64 = 18.0;

/// The width of the logs from which a panel shows only their ends.
const MAX_LOG_WIDTH: f64 = 600.0;

/// The width up to which a column grows for the content of an entry.
const MAX_CONTENT_WIDTH: f64 = 72.0;

/// The space between two boxes.
const BOX_GAP: f64 = 3.0;

/// The space beside a text, on both sides together.
const PADDING: f64 = 4.0;

/// In a box with a term and a content, the distance of each from the middle. Such a row is also this much higher.
const TWO_LINE_OFFSET: f64 = 8.0;

/// The hue that belongs to no term.
const GREY: u8 = 0;

const NAME: Font = Font::bold(13.0);
const SMALL: Font = Font::regular(13.0);
const TERM: Font = Font::bold(16.0);

/// A moment of a figure.
#[derive(Debug)]
pub struct Panel<'a> {
    pub(super) moment: Moment<'a>,
    pub(super) caption: String,
    /// The answer to the caption's question, which is printed below all panels; may be empty.
    pub answer: String,
    warnings: Vec<Text>,
    mentions: Vec<Mention>,
}

impl<'a> Panel<'a> {
    /// Creates a panel with a caption in the reader's language. `warnings`, such as a violation, follow the caption.
    pub fn new(moment: Moment<'a>, caption: String, warnings: Vec<Text>) -> Panel<'a> {
        Panel { moment, mentions: stressed(&caption), caption, answer: String::new(), warnings }
    }

    fn sides(&self) -> Vec<Vec<ServerId>> {
        sides(&self.moment.cuts, &self.moment.servers.iter().map(|server| server.id).collect::<Vec<_>>())
    }

    /// Returns the cut links that no line of a partition shows, and the warnings.
    pub(super) fn faults(&self) -> Vec<Text> {
        let cuts = &self.moment.cuts;
        let sides = self.sides();

        let mut faults = Vec::new();
        for &(from, to) in cuts.iter() {
            let is_within_a_side = sides.iter().any(|side| side.contains(&from) && side.contains(&to));
            // A link that is cut in both directions is named once.
            let is_mutual = cuts.contains(&(to, from));
            if is_within_a_side && (!is_mutual || from < to) {
                faults.push(text::cut(from, to, is_mutual));
            }
        }
        faults.extend(self.warnings.iter().cloned());
        faults
    }

    /// Returns the indexes that have a column: the end of the logs, unless the story points at an earlier entry.
    fn indexes(&self, view: &View<'_>, max_columns: u64) -> Range<u64> {
        let last = self.moment.servers.iter().map(ServerState::last_with_removed).max().unwrap_or(0);
        let first_that_fits = last.saturating_sub(max_columns) + 1;
        let mut first = view.labels.first_index().min(last).max(first_that_fits);
        if let Some(pointed) = self.moment.pointed.and_then(Pointed::entry) {
            first = first.min(pointed.index.0);
        }
        first..(last + 1).min(first + max_columns)
    }

    fn entries_at(&self, index: u64) -> impl Iterator<Item = &Entry> {
        self.moment.servers.iter().filter_map(move |server| server.entry(index))
    }

    /// Returns true if an entry has its full colour: the caption names it, or none of the entries that are shown.
    fn is_highlighted(&self, index: u64, entry: &Entry, mut shown: Range<u64>) -> bool {
        let at = Position { term: entry.term, index: Index(index) };
        let content = self.moment.caption_of(entry);
        let is_mentioned = self.mentions.iter().any(|mention| mention.names_entry(at, &content));
        is_mentioned || !shown.any(|other| self.mentions_index(other))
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
    Indexes,
    Entry,
    TermAbove,
    Committed,
    Stored,
    Unsaved,
    Removed,
    Snapshot,
    Band,
    Leader,
    Candidate,
    Crashed,
    Voteless,
    Paused,
    Partition,
    Pointer,
    Conflict,
}

impl Sign {
    pub(super) fn meaning(self, parts: ShownParts) -> Text {
        let says_saved = !parts.has(RaftPart::Commits);
        match self {
            Sign::Indexes if !parts.has(RaftPart::Terms) => text!("The columns have their indexes above them."),
            Sign::Committed if says_saved => text!("Filled box: the server counts it as saved."),
            Sign::Stored if says_saved => text!("Dashed box: stored, but the server does not count it as saved."),
            Sign::Indexes => text!("The columns have their indexes above them, and each server its term beside it."),
            Sign::Entry => text!("A box shows an entry's term."),
            Sign::TermAbove => text!("If the entries of a column have one term, it stands above the index."),
            Sign::Committed => text!("Filled box: the server knows that it is committed."),
            Sign::Stored => text!("Dashed box: stored, but the server does not know it as committed."),
            Sign::Unsaved => text!("Dotted box: not on disk yet."),
            Sign::Removed => text!("Struck-out box: just removed."),
            Sign::Snapshot => text!("Empty box: in a snapshot."),
            Sign::Band => text!("Grey column and strong colour: the caption names the entry."),
            Sign::Leader => text!("Filled circle: leader."),
            Sign::Candidate => text!("Double circle: candidate."),
            Sign::Crashed => text!("Dashed circle: crashed."),
            Sign::Voteless => text!("Dotted circle: not a voter."),
            Sign::Paused => text!("Two bars: paused."),
            Sign::Partition => text!("Line between rows: partition."),
            Sign::Pointer => text!("Black frame: the subject of the caption."),
            Sign::Conflict => text!("Frames: the facts that conflict."),
        }
    }
}

/// The measures that all panels share.
pub(super) struct Grid<'v> {
    view: &'v View<'v>,
    parts: ShownParts,
    /// The width for names left of the circles; 0 if all names fit into them.
    names_width: f64,
    /// The width for the terms of the servers.
    terms_width: f64,
    column_width: f64,
    row_height: f64,
    /// The number of columns in the panel with the most, within [`MAX_LOG_WIDTH`].
    columns: u64,
    /// The room under each row, for the removed entries of any panel.
    strips: Vec<f64>,
    /// True if an entry shows its content under its term.
    has_content: bool,
}

/// The widest text of each kind in all panels.
struct TextWidths {
    name: f64,
    server_term: f64,
    /// An index, or the term of an entry.
    number: f64,
    /// The content of an entry; `None` if the boxes show only terms.
    content: Option<f64>,
}

impl TextWidths {
    fn of(panels: &[Panel<'_>], view: &View<'_>) -> TextWidths {
        let mut name: f64 = 0.0;
        let mut server_term = SMALL.width(&view.say(text!("term")));
        for server in panels.iter().flat_map(|panel| &panel.moment.servers) {
            name = name.max(NAME.width(&view.labels.name(server.id)));
            server_term = server_term.max(SMALL.width(&server.term.0.to_string()));
        }

        let mut number = CELL - PADDING;
        let mut content: f64 = 0.0;
        // As in the paper, terms are enough until the story is about a value or a configuration.
        let mut has_content = !ShownParts::of(view.labels).has(RaftPart::EntryTerms);
        for panel in panels {
            has_content |= panel.mentions.iter().any(|mention| matches!(mention, Mention::Value(_)));
            number = number.max(SMALL.width(&panel.moment.last_index().to_string()));

            // The number of columns depends on these widths, so measure as many as the narrowest columns would allow.
            let indexes = panel.indexes(view, (MAX_LOG_WIDTH / CELL) as u64);
            for entry in indexes.flat_map(|index| panel.entries_at(index)) {
                has_content |= matches!(entry.payload, Payload::Membership(_));
                number = number.max(TERM.width(&entry.term.0.to_string()));
                content = content.max(SMALL.width(&view.say(panel.moment.caption_of(entry))));
            }
        }
        TextWidths { name, server_term, number, content: has_content.then_some(content) }
    }
}

impl<'v> Grid<'v> {
    pub(super) fn of(panels: &[Panel<'_>], view: &'v View<'v>) -> Grid<'v> {
        let widest = TextWidths::of(panels, view);
        let names_fit_circles = widest.name < CELL - 2.0;
        let has_content = widest.content.is_some();

        let text_width = match widest.content {
            Some(content) => widest.number.max(content.min(MAX_CONTENT_WIDTH) + 1.0),
            None => widest.number,
        };
        let column_width = BOX_GAP + PADDING + text_width;
        let max_columns = (MAX_LOG_WIDTH / column_width) as u64;
        let columns = panels.iter().map(|panel| panel.indexes(view, max_columns).count());

        let parts = ShownParts::of(view.labels);
        Grid {
            view,
            parts,
            names_width: if names_fit_circles { 0.0 } else { widest.name + PADDING },
            terms_width: PADDING + if parts.has(RaftPart::Terms) { widest.server_term } else { PADDING },
            column_width,
            row_height: if has_content { ROW_HEIGHT + TWO_LINE_OFFSET } else { ROW_HEIGHT },
            columns: if parts.has(RaftPart::Logs) { columns.max().unwrap_or(0) as u64 } else { 0 },
            strips: strips(panels),
            has_content,
        }
    }

    pub(super) fn width(&self) -> f64 {
        self.left_of(self.columns)
    }

    pub(super) fn height(&self) -> f64 {
        self.head_height() + self.strips.iter().map(|strip| self.row_height + strip).sum::<f64>()
    }

    /// Returns the height above the rows. If the boxes show content, it includes a line for the terms.
    fn head_height(&self) -> f64 {
        if self.has_content { 2.0 * HEADING_HEIGHT } else { HEADING_HEIGHT }
    }

    /// Returns the terms above the columns, each in the longest wording that fits. A term without room is left out.
    fn term_headings(&self, panel: &Panel<'_>, indexes: Range<u64>) -> Vec<(TermRun, String)> {
        if !self.has_content || !self.parts.has(RaftPart::EntryTerms) {
            return Vec::new();
        }

        let with_words = |run: TermRun| {
            let room = (run.last + 1 - run.first) as f64 * self.column_width - BOX_GAP;
            let choices = [text::term(run.term), text::short_term(run.term)].map(|words| self.view.say(words));
            Some((run, choices.into_iter().find(|words| SMALL.width(words) <= room)?))
        };
        panel.moment.term_runs(indexes).into_iter().filter_map(with_words).collect()
    }

    fn left_of(&self, column: u64) -> f64 {
        self.names_width + CELL + self.terms_width + column as f64 * self.column_width
    }

    /// Returns the arrow of a message. `rows` has the middle of each server's row.
    fn arrow(message: &MessageState<'_>, rows: &[(ServerId, f64)]) -> Option<Mark> {
        let y_of = |server| rows.iter().find(|(id, _)| Some(*id) == server).map(|(_, y)| *y);

        // The path goes left from the sender, up or down, and right to the receiver, where it has its tip.
        let steps = [("M-1 ", y_of(message.from.server())?), ("h-8V", y_of(message.to.server())?)];
        let arrow = Shape::path(path(&steps, "h8m-4-4l4 4l-4 4")).named("pointer");
        Some(arrow.lined(Pen::new(Colour::Ink, 1.8)).into())
    }

    /// Returns the marks of a panel, and adds its signs.
    pub(super) fn draw(&self, panel: &Panel<'_>, signs: &mut BTreeSet<Sign>) -> Vec<Mark> {
        // `columns` is the count of the widest panel, so this gives the same indexes as the limit in `Grid::of`.
        let indexes = panel.indexes(self.view, self.columns);
        let term_headings = self.term_headings(panel, indexes.clone());
        let mut painter = Painter { grid: self, panel, indexes, term_headings, marks: Vec::new(), signs };
        painter.draw_headings();

        let mut top = self.head_height();
        let mut middles = Vec::new();
        for side in panel.sides() {
            if !middles.is_empty() {
                let line = Shape::path(path(&[("M0 ", top), ("h", self.width())], ""));
                painter.shape(line.lined(Pen::new(Colour::Fault, 1.5)), Some(Sign::Partition));
            }

            for server in side.into_iter().filter_map(|id| panel.moment.server(id)) {
                let y = top + self.row_height / 2.0;
                painter.draw_circle(server, y);
                painter.draw_name_and_term(server, y);
                if self.parts.has(RaftPart::Logs) {
                    painter.draw_log(server, y);
                }
                painter.draw_removed(server, y);
                painter.draw_conflict(server.id, y);

                let row = middles.len();
                top += self.row_height + self.strips[row];
                middles.push((server.id, y));
            }
        }

        for message in panel.moment.figure_arrows() {
            painter.marks.extend(Self::arrow(message, &middles));
        }
        painter.marks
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

/// The marks and signs of a panel while it is drawn. The parameter `y` of its methods is the middle of a row.
struct Painter<'s> {
    grid: &'s Grid<'s>,
    panel: &'s Panel<'s>,
    indexes: Range<u64>,
    term_headings: Vec<(TermRun, String)>,
    marks: Vec<Mark>,
    signs: &'s mut BTreeSet<Sign>,
}

impl Painter<'_> {
    fn shape(&mut self, shape: Shape, sign: Option<Sign>) {
        self.marks.push(shape.into());
        self.signs.extend(sign);
    }

    fn label(&mut self, name: &'static str, at: Point, words: String, font: Font, colour: Colour) {
        self.marks.push(Label::new(name, at, words, font, colour).into());
    }

    fn middle_of(&self, index: u64) -> f64 {
        self.grid.left_of(index - self.indexes.start) + self.grid.column_width / 2.0
    }

    fn middle_of_terms(&self) -> f64 {
        self.grid.left_of(0) - self.grid.terms_width / 2.0
    }

    /// Draws the headings, and a band behind each column that the caption names.
    fn draw_headings(&mut self) {
        let grid = self.grid;
        let top = grid.head_height() - HEADING_HEIGHT;
        let y = top + HEADING_HEIGHT / 2.0;
        if grid.parts.has(RaftPart::Terms) {
            self.label("", point(self.middle_of_terms(), y), grid.view.say(text!("term")), SMALL, Colour::Soft);
        }

        for index in self.indexes.clone() {
            let x = self.middle_of(index);
            if self.panel.mentions_index(index) {
                let band =
                    Rect::new(x - grid.column_width / 2.0 - 1.0, top, x + grid.column_width / 2.0 + 1.0, grid.height());
                self.shape(Shape::plate(band, 6.0).named("band").filled(Colour::Tint(GREY)), Some(Sign::Band));
            }
            self.signs.insert(Sign::Indexes);
            self.label("index", point(x, y), index.to_string(), SMALL, Colour::Soft);
        }

        for (run, words) in self.term_headings.clone() {
            let line = Rect::new(self.cell(run.first, 0.0).left, top - 1.0, self.cell(run.last, 0.0).right, top - 1.0);
            add_term_heading(&mut self.marks, Colour::of_term(run.term), words, SMALL, line);
            self.signs.insert(Sign::TermAbove);
        }
    }

    fn circle_centre(&self, y: f64) -> Point {
        point(self.grid.names_width + CELL / 2.0, y)
    }

    /// Draws a server's circle, whose fill and line show its role.
    fn draw_circle(&mut self, server: &ServerState<'_>, y: f64) {
        let centre = self.circle_centre(y);
        let circle = |centre, size| Shape::plate(Rect::around(centre, size, size), size / 2.0);
        let colour = Colour::of_term(server.term);
        let pen = Pen::new(colour, 1.6);

        let is_voteless = self.panel.moment.is_voteless(server);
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
            // A round frame would look like the second circle of a candidate.
            self.shape(ring(Rect::around(centre, CELL + 6.0, CELL + 6.0), 4.0), Some(Sign::Pointer));
        }
        if sign == Some(Sign::Candidate) {
            self.shape(circle(centre, CELL - 6.0).lined(Pen::new(colour, 1.0)), None);
        }
        if server.condition == Condition::Paused {
            let corner = centre.plus(14.0, 10.0);
            self.shape(circle(corner, 14.0).filled(Colour::Card), Some(Sign::Paused));
            self.marks.push(PAUSE.lined(corner, Colour::Fault, 2.0));
        }
    }

    fn draw_name_and_term(&mut self, server: &ServerState<'_>, y: f64) {
        let name = self.grid.view.labels.name(server.id);
        if self.grid.names_width > 0.0 {
            let label = Label::new("name", point(self.grid.names_width - 6.0, y), name, NAME, Colour::Ink);
            self.marks.push(label.anchored(Anchor::End).into());
        } else {
            let ink = if server.leads() { Colour::On } else { Colour::Ink };
            self.label("name", self.circle_centre(y), name, NAME, ink);
        }

        if self.grid.parts.has(RaftPart::Terms) {
            let colour = Colour::of_term(server.term);
            self.label("term", point(self.middle_of_terms(), y), server.term.0.to_string(), SMALL, colour);
        }
    }

    /// Frames a server's part in a violation: the entry if it has a column, and otherwise the circle and the term.
    fn draw_conflict(&mut self, server: ServerId, y: f64) {
        let facts = self.panel.moment.mechanisms.violation.iter().flat_map(|clash| &clash.facts);
        for (_, index) in facts.filter(|(id, _)| *id == server) {
            let (x, width) = match index.filter(|index| self.indexes.contains(&index.0)) {
                Some(index) => (self.middle_of(index.0), self.grid.column_width + 1.0),
                None => (self.grid.left_of(0) / 2.0 - 4.0, self.grid.left_of(0)),
            };
            self.marks.push(conflict_frame(Rect::around(point(x, y), width, self.grid.row_height - 3.0)));
            self.signs.insert(Sign::Conflict);
        }
    }

    /// Strikes out each removed entry in its column, under its successor if it has one.
    fn draw_removed(&mut self, server: &ServerState<'_>, y: f64) {
        for (index, entry) in self.panel.moment.removed_entries(server) {
            if !self.indexes.contains(&index.0) {
                continue;
            }

            let mut area = self.cell(index.0, y);
            let mut font = TERM;
            let has_successor = index <= server.last().index;
            if has_successor {
                area = Rect { top: area.bottom, bottom: area.bottom + STRIP, ..area };
                font = NAME;
            }

            let mut words = entry.term.0.to_string();
            if !self.grid.parts.has(RaftPart::EntryTerms) {
                font = SMALL;
                words = font.fit_pair(self.grid.view.say(self.panel.moment.caption_of(&entry)), area.width() - PADDING);
            }
            self.marks.extend(struck_out(area, Label::new("removed", area.centre(), words, font, Colour::Fault)));
            self.signs.insert(Sign::Removed);
        }
    }

    fn cell(&self, index: u64, y: f64) -> Rect {
        let height = self.grid.row_height - (ROW_HEIGHT - CELL);
        Rect::around(point(self.middle_of(index), y), self.grid.column_width - BOX_GAP, height)
    }

    fn draw_log(&mut self, server: &ServerState<'_>, y: f64) {
        let grid = self.grid;
        let last = server.last().index.0;

        // An empty row would suggest that the log reaches the first column.
        if server.log.is_none() || last + 1 < self.indexes.start {
            let words = if server.log.is_none() { text::NO_LOG.into() } else { text::ends_at(last) };
            let label = Label::new("", point(grid.left_of(0) + 2.0, y), grid.view.say(words), SMALL, Colour::Soft);
            self.marks.push(label.anchored(Anchor::Start).into());
        }

        for index in self.indexes.start..self.indexes.end.min(last + 1) {
            match server.entry(index) {
                Some(entry) => self.draw_entry(server, index, entry, y),
                None => {
                    let is_lit = true;
                    self.shape(plate(self.cell(index, y), GREY, EntryState::InSnapshot, is_lit), Some(Sign::Snapshot))
                }
            }
        }
    }

    fn draw_entry(&mut self, server: &ServerState<'_>, index: u64, entry: &Entry, y: f64) {
        let state = state_on_disk(server, index);
        let sign = match state {
            EntryState::Committed => Sign::Committed,
            EntryState::Stored => Sign::Stored,
            _ => Sign::Unsaved,
        };
        let term = self.grid.parts.term_of_entry(entry.term);
        let area = self.cell(index, y);
        let is_highlighted = self.panel.is_highlighted(index, entry, self.indexes.clone());
        self.shape(plate(area, hue(term), state, is_highlighted), Some(sign));

        let pointed = self.panel.moment.pointed.and_then(Pointed::entry);
        if pointed == Some(Position { term: entry.term, index: Index(index) }) {
            self.shape(ring(area.grown(1.5), 6.0), Some(Sign::Pointer));
        }

        let has_dark_fill = is_highlighted && state == EntryState::Committed;
        let ink = if has_dark_fill { Colour::On } else { Colour::of_term(term) };
        self.draw_entry_texts(index, entry, y, Font { is_bold: is_highlighted, ..TERM }, ink);
    }

    /// Writes an entry's term, its content, or the term above the content.
    fn draw_entry_texts(&mut self, index: u64, entry: &Entry, y: f64, term_font: Font, ink: Colour) {
        let content = if self.grid.has_content { self.panel.moment.caption_of(entry) } else { Text::default() };
        let has_term_heading = self.term_headings.iter().any(|(run, _)| run.contains(index));
        let shows_term = self.grid.parts.has(RaftPart::EntryTerms) && (content.is_empty() || !has_term_heading);

        let centre = point(self.middle_of(index), y);
        let offset = if shows_term && !content.is_empty() { TWO_LINE_OFFSET } else { 0.0 };
        if shows_term {
            self.label("num", centre.plus(0.0, -offset), entry.term.0.to_string(), term_font, ink);
            self.signs.insert(Sign::Entry);
        }

        let content = SMALL.fit_pair(self.grid.view.say(content), self.cell(index, y).width() - PADDING);
        self.label("cmd", centre.plus(0.0, offset), content, SMALL, ink);
    }
}

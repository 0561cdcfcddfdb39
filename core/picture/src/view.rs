//! The choices about a picture: its size, its arrangement, its parts, and what it stresses.
//!
//! Two flags sound alike, but are independent. [`View::is_board`] makes room for the controls with which a user
//! delivers messages by hand. [`View::is_whiteboard`] gives the look of a drawn story, with or without those controls.

use alloc::string::String;

use raft_core::ServerId;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::labels::{Labels, NO_LABELS};
use raft_sim_scenario::text::Text;

use crate::caption::Caption;
use crate::deciding::DecidingEntry;
use crate::extent::Extent;
use crate::lettering::Font;
use crate::mentions::Mention;
use crate::moment::{Moment, RaftPart, ServerState};
use crate::motion::{Motion, NO_MOTION};

/// An arrangement of the servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Arrangement {
    /// The servers on a ring, with clients and messages, and without logs.
    #[default]
    Ring,
    /// The whole picture: a row for each server, with clients, messages and logs. The servers stand on a ring beside
    /// the logs if there is room, and otherwise above each other.
    Rows,
    /// The rows without clients and messages.
    Logs,
}

/// The choices about a picture.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    /// The width. The picture is at least [`View::NARROWEST`] wide.
    pub width: f64,
    /// The height. The picture is higher if its rows need more.
    pub height: f64,
    /// The arrangement.
    pub arrangement: Arrangement,
    /// True on a phone, where the smallest text has 12 px and not 13.
    pub is_phone: bool,
    /// True if a line explains the signs, where there is room for it.
    pub has_key: bool,
    /// True if the picture counts the copies of an entry and says what is committed in the cluster. A question about
    /// these facts hides them.
    pub has_facts: bool,
    /// True if the picture names a violated property. A page that announces it elsewhere turns this off.
    pub names_violation: bool,
    /// True if the logs show the leader's `nextIndex` and `matchIndex`.
    pub has_progress: bool,
    /// True if clients are visible before their first request.
    pub has_idle_clients: bool,
    /// True for a run that its user changes, and that no author has prepared. Its finished clients leave, and its
    /// first conflict keeps a column.
    pub is_sandbox: bool,
    /// True if routine replication has no marks in the logs: no window, no consistency check, and no `nextIndex` or
    /// `matchIndex`. They keep their room, and return when replication becomes the subject.
    pub is_calm: bool,
    /// True for a question of the practice exam, which keeps the picture of its release.
    pub is_exam: bool,
    /// The client that the user has selected, which keeps a card of its own.
    pub selected_client: Option<ClientId>,
    /// True if the rows leave room for the cards and buttons of the game: see [`Seating::board_rows`](crate::Seating).
    pub is_board: bool,
    /// True for the whiteboard and its slides. Entries are squares, and the rows stay where they are.
    pub is_whiteboard: bool,
    /// True on a slide, where terms and entries have a larger font.
    pub is_slide: bool,
    /// The names of the servers, and the first column.
    pub labels: &'a Labels,
    /// The entry that decided about a message.
    pub deciding: Option<DecidingEntry>,
    /// True if the messages of straight rows take more of the width that the logs do not need.
    pub has_wide_lane: bool,
    /// True if the author has asked for the ring beside the logs, which then fold to make room for it.
    pub insists_on_ring: bool,
    /// The index that the logs will reach. The ring leaves room for it.
    pub final_index: u64,
    /// The room that the other moments of a story need.
    pub extent: Extent,
    /// True while time runs. Each message then keeps one form for its whole flight, even where it passes another one.
    /// In a still, it takes the nearest place on its line where it covers nothing.
    pub is_moving: bool,
    /// True if time runs so slowly that the eye can follow the messages of a heavy load.
    pub is_slow_motion: bool,
    /// The places of the messages in the previous picture and at the coming stop.
    pub motion: &'a Motion,
    /// The first index that gets a column; `None` for the latest entries.
    pub first_column: Option<u64>,
    /// The things that a sentence names. They keep their colour, and the rest turns pale.
    pub mentions: &'a [Mention],
    /// The entries that the texts of a stop name. They get readable columns, whether or not they are stressed.
    pub named: &'a [Mention],
    /// Words beside servers.
    pub server_notes: &'a [(ServerId, String)],
    /// Words above columns of the logs, by their index.
    pub column_notes: &'a [(u64, String)],
    /// Words beside messages, by their number.
    pub message_notes: &'a [(u64, String)],
    /// Messages with a line around them, by their number.
    pub circled: &'a [u64],
    /// Links that are drawn although nothing is on them.
    pub links: &'a [(Place, Place)],
    /// Returns a text in the reader's language.
    pub translate: fn(Text) -> String,
    /// True if the key says what a ring shows in place of the logs. On the page, a click on a server does that.
    pub(crate) explains_ring: bool,
}

impl View<'_> {
    /// The width below which the picture does not shrink.
    pub const NARROWEST: f64 = 280.0;

    /// The width from which the cards of a board stand beside their servers.
    pub const WIDE_BOARD: f64 = 860.0;

    /// Creates an English view with a key and the facts of the cluster.
    pub fn new(width: f64, height: f64, arrangement: Arrangement) -> View<'static> {
        View {
            width,
            height,
            arrangement,
            is_phone: false,
            has_key: true,
            has_facts: true,
            names_violation: true,
            has_progress: false,
            has_idle_clients: false,
            is_sandbox: false,
            is_calm: false,
            is_exam: false,
            selected_client: None,
            is_board: false,
            is_whiteboard: false,
            is_slide: false,
            labels: &NO_LABELS,
            deciding: None,
            has_wide_lane: false,
            insists_on_ring: false,
            final_index: 0,
            extent: Extent::default(),
            is_moving: false,
            is_slow_motion: false,
            motion: &NO_MOTION,
            first_column: None,
            mentions: &[],
            named: &[],
            server_notes: &[],
            column_notes: &[],
            message_notes: &[],
            circled: &[],
            links: &[],
            translate: String::from,
            explains_ring: false,
        }
    }

    /// Returns the view of an exported ring, whose key also explains the circles and the votes.
    #[must_use]
    pub fn with_explained_ring(self) -> Self {
        View { explains_ring: true, ..self }
    }

    /// Returns the size of the smallest text.
    pub fn smallest(&self) -> f64 {
        if self.is_phone { 12.0 } else { 13.0 }
    }

    /// Returns true if a term may stand once above the columns in which all logs agree. Each entry keeps its term where
    /// the reader compares terms: in the game, on the whiteboard, and in the chapters that introduce them.
    pub(crate) fn shares_terms(&self, moment: &Moment<'_>) -> bool {
        let knows_terms = moment.parts.has(RaftPart::EntryTerms) && moment.parts.has(RaftPart::Names);
        knows_terms && self.arrangement != Arrangement::Ring && !self.is_board && !self.is_whiteboard
    }

    /// Returns true for the picture of a chapter. A level also has idle clients, but its future is unknown.
    pub(crate) fn is_chapter(&self) -> bool {
        self.has_idle_clients && self.extent.is_known()
    }

    /// Returns true for a story whose author has chosen the parts. The heights of its rows do not depend on its logs, so
    /// that two such figures can stand side by side.
    pub(crate) fn is_figure(&self, moment: &Moment<'_>) -> bool {
        moment.has_chosen_parts && !self.has_idle_clients && !self.is_board
    }

    /// Returns the whole name of a server.
    pub(crate) fn name_of(&self, server: &ServerState<'_>) -> String {
        server.name.map_or_else(|| self.labels.name(server.id), String::from)
    }

    /// Returns the text of an entry or an operation in the reader's language, in its short form if it is too wide.
    pub(crate) fn say_within(&self, caption: Caption<'_>, font: Font, width: f64) -> String {
        let mut words = self.say(&caption.text);
        if font.width(&words) <= width {
            return words;
        }

        // The short forms are built only now, because that can mean decoding the entry. If none fits, the last stays.
        for short in caption.short_forms() {
            words = self.say(short);
            if font.width(&words) <= width {
                break;
            }
        }
        words
    }

    /// Returns a text in the reader's language.
    pub(crate) fn say(&self, text: impl Into<Text>) -> String {
        (self.translate)(self.labels.named(text.into()))
    }
}

//! The page as an embed: its visible parts, and its allowed actions.
//!
//! The options are in the query of an iframe, or in the attributes of `<raft-playground>` (`www/embed/v1.js`).
//! `query.rs` reads them, and `table.rs` describes them for `docs/embed-reference.md`. With `like=raftscope`, an embed
//! imitates RaftScope, another visualization of Raft.

use raft_sim_engine::share_link::route::Frame;
use raft_sim_picture::Arrangement;

use super::keymap::Command;
use super::workspace::DiagramKind;

mod query;
mod height;
pub mod dashboard;
#[cfg(test)]
mod table;

pub use height::{
    CHART_FIGURE_HEIGHT, DIAGRAM_ALONE_HEIGHT, INLINE_CAPTION_ON_PHONE, STAGED_HEIGHT, TALL_STORY, rows_fit,
    story_height,
};
pub use query::{unknown_part, view_error};

/// A visible part of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// The servers with their messages.
    Ring,
    /// The whole picture: servers, messages and logs.
    Rows,
    /// The line that explains the signs of the picture.
    Legend,
    /// The scenario's title.
    Title,
    /// The logs, with the leader's `nextIndex` and `matchIndex`.
    Logs,
    /// The side panel.
    EventList,
    /// The space-time diagram and the full scrub bar.
    Time,
    /// The diagram of the roles.
    Roles,
}

/// A control of the bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Control {
    /// The buttons for one step back and forward.
    Step,
    /// Play and pause.
    Play,
    /// The current time.
    Clock,
    /// A small scrub bar.
    Scrub,
    /// The speed.
    Speed,
    /// The button for the next line of the event list.
    Next,
    /// The buttons that change the run: write, crash, partition and others.
    Faults,
    /// The sandbox as its author saw it: the calm picture, the controls for time, and only the main actions.
    Sandbox,
}

impl Part {
    fn bit(self) -> u8 {
        1 << self as u8
    }
}

impl Control {
    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// The bit set for `all`. It lacks the roles and the sandbox, which embeds of earlier releases must not gain.
const ALL: u8 = !(1 << Part::Roles as u8 | 1 << Control::Sandbox as u8);

/// The names of the parts in the query.
pub const PARTS: [(&str, Part); 8] = [
    ("ring", Part::Ring),
    ("rows", Part::Rows),
    ("legend", Part::Legend),
    ("title", Part::Title),
    ("logs", Part::Logs),
    ("events", Part::EventList),
    ("time", Part::Time),
    ("roles", Part::Roles),
];

/// The name in `view` that means `charts=1`.
pub const CHARTS: &str = "charts";

/// The names of the controls in the query.
pub const CONTROLS: [(&str, Control); 8] = [
    ("step", Control::Step),
    ("play", Control::Play),
    ("clock", Control::Clock),
    ("scrub", Control::Scrub),
    ("speed", Control::Speed),
    ("next", Control::Next),
    ("faults", Control::Faults),
    ("sandbox", Control::Sandbox),
];

/// The parts and controls that the author of an embed has chosen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Choice {
    /// Neither `view` nor `controls`.
    Nothing,
    /// Only `view=rows,legend`, which Share adds to each run with logs.
    Rows,
    /// Anything else.
    Own,
}

/// The appearance of the page inside another page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EmbedOptions {
    /// The visible parts, with one bit for each [`Part`].
    parts: u8,
    /// The visible controls, with one bit for each [`Control`].
    controls: u8,
    /// The diagram that is the only part. It takes the place of the ring, and `parts` has the ring for it.
    pub diagram: Option<DiagramKind>,
    choice: Choice,
    /// True if the run decides between the ring and the rows.
    follows_run: bool,
    /// True if the embed links to the full page.
    pub links: bool,
    /// True if the user can move in time and change nothing.
    pub readonly: bool,
    /// True if every text about the run is hidden, so that a question can be asked about it.
    pub exam: bool,
    /// True if a caption says what happens.
    pub has_caption: bool,
    /// True if the embed waits behind a poster.
    pub poster: bool,
    /// True if the embed has the menus, keys and first run of RaftScope.
    pub raftscope: bool,
    /// True if the viewer can replace the controls: the options ask for nothing that it lacks.
    pub uses_viewer: bool,
    /// True if the viewer has no box, no introduction and no questions, because the page around it tells the story.
    pub is_inline: bool,
    /// True if the viewer shows the title.
    pub has_story_title: bool,
    /// True if the embed has the charts of a load; `None` shows them only for a trial.
    pub charts: Option<bool>,
    /// True if the charts are the only part of an inline embed.
    pub is_chart_figure: bool,
    /// True if the option `settings` asks for controls.
    pub has_settings: bool,
}

impl EmbedOptions {
    /// The page itself, with all parts.
    pub const WHOLE: EmbedOptions = EmbedOptions {
        parts: ALL,
        controls: ALL,
        diagram: None,
        choice: Choice::Nothing,
        follows_run: false,
        links: true,
        readonly: false,
        exam: false,
        has_caption: true,
        poster: false,
        raftscope: false,
        uses_viewer: true,
        is_inline: false,
        has_story_title: true,
        charts: None,
        is_chart_figure: false,
        has_settings: false,
    };

    /// Returns the layout of a run in the embed, given the one that its link names with `&in=`. `None` leaves it to
    /// the run. `is_drawn` is true for a story that was drawn on the whiteboard.
    pub fn frame(self, linked: Option<Frame>, is_drawn: bool) -> Option<Frame> {
        match (self.choice, linked) {
            (Choice::Nothing | Choice::Rows, Some(Frame::Board)) => linked,
            (Choice::Nothing, None) => None,
            // The whiteboard has its own parts and controls, and would ignore those of the options.
            // `Frame::Tools` keeps a drawn story from opening there.
            _ => is_drawn.then_some(Frame::Tools),
        }
    }

    /// Returns true if the embed shows this part.
    pub fn shows(self, part: Part) -> bool {
        self.parts & part.bit() != 0
    }

    /// Returns true if the embed shows the servers or their logs.
    pub fn has_picture(self) -> bool {
        self.shows(Part::Ring) || self.shows(Part::Logs)
    }

    /// Returns the arrangement of its picture.
    pub fn arrangement(self) -> Arrangement {
        if self.shows(Part::Rows) {
            Arrangement::Rows
        } else if self.shows(Part::Logs) {
            Arrangement::Logs
        } else {
            Arrangement::Ring
        }
    }

    /// Returns true if the author has named both the ring and the logs, as RaftScope has them.
    pub fn insists_on_ring(self) -> bool {
        self.shows(Part::Ring) && self.shows(Part::Logs) && self != EmbedOptions::WHOLE
    }

    /// Returns these options with the rows of logs added if the run needs them, unless they choose their own parts.
    pub fn for_run(mut self, needs_rows: bool) -> EmbedOptions {
        if self.follows_run && needs_rows {
            self.parts |= Part::Rows.bit();
        }
        self
    }

    /// Returns true if the bar has this control.
    pub fn has(self, control: Control) -> bool {
        self.controls & control.bit() != 0
    }

    /// Returns false if the author wants no controls at all.
    pub fn has_controls(self) -> bool {
        self.controls != 0
    }

    /// Returns true if the user can put the run on the whiteboard.
    pub fn has_switch(self) -> bool {
        self.has(Control::Play) && !self.has(Control::Sandbox) && !self.readonly && !self.raftscope
    }

    /// Returns true if the options ask for charts or settings.
    pub fn has_dashboard(self) -> bool {
        self.charts == Some(true) || self.has_settings
    }

    /// Returns true if the bar has any control.
    pub fn has_bar(self) -> bool {
        !self.is_chart_figure && (self.links || self.has_controls())
    }

    /// Returns true if this command is available in the embed.
    pub fn allows(self, command: Command) -> bool {
        use Command::{
            Commit, Crash, Deliver, Drop, Duplicate, ForgetLater, Heal, Highlight, Hold, Isolate, Knowledge,
            OneElection, Partition, Pause, Present, Quorum, Replication, Request, RestartAll, RestartLeader, Rules,
            SavedWork, Scenarios, Share, Text, Timeout, TwoElections, Why, Write,
        };

        match command {
            Share => self.links,
            // The browser stores saved runs for the page itself, and an embedding page has its own presentation mode.
            SavedWork | Present => self == EmbedOptions::WHOLE,
            Scenarios | Replication => self.links && !self.readonly,
            Rules | Text => !self.exam && !self.readonly,
            // The side panel shows the answer, and an exam does not have it.
            Why => self.shows(Part::EventList),
            Highlight | Quorum | Knowledge | Commit => !self.exam,
            Crash | Pause | Timeout | Write | Drop | Hold | Duplicate | Deliver | Isolate | Partition | Heal
            | Request | RestartLeader | RestartAll | OneElection | TwoElections | ForgetLater => !self.readonly,
            _ => true,
        }
    }

    /// Returns the names of its parts for the stylesheet.
    pub fn view(self) -> String {
        let shown = PARTS.iter().filter(|(_, part)| self.shows(*part));
        shown.map(|(name, _)| *name).chain(self.is_chart_figure.then_some(CHARTS)).collect::<Vec<_>>().join(" ")
    }
}

#[cfg(test)]
mod tests;

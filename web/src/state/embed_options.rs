//! The page as an embed: its visible parts, and its allowed actions.
//!
//! The options are in the query of an iframe, or in the attributes of `<raft-playground>` (`www/embed/v1.js`).
//! [`table`] describes both, also for `docs/embed.md`. With `like=raftscope`, an embed imitates RaftScope, another
//! visualization of Raft.

use raft_sim_engine::share_link::route::Frame;
use raft_sim_picture::Arrangement;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{distance, text};

use super::keymap::Command;

pub mod dashboard;
#[cfg(test)]
mod table;

/// The height of an embed with a lesson or a level: its picture and its strip.
pub const STAGED_HEIGHT: u32 = 680;

/// The height that suits a story with logs in a column of text, and any story on a phone.
pub const TALL_STORY: i32 = 600;

/// The greatest number of wrong letters for which an error suggests a name.
const MAX_TYPOS: usize = 2;

/// Returns the height of an embed in the viewer. In a narrow one, the caption has more lines. `www/embed/v1.js` has the
/// same formula, because it reserves the room before anything loads.
pub fn story_height(width: i32) -> i32 {
    if width < 560 { TALL_STORY } else { (width * 62 / 100 + 78).max(474) }
}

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

/// The bit set with every part, or with every control.
const ALL: u8 = u8::MAX;

/// The names of the parts in the query.
pub const PARTS: [(&str, Part); 7] = [
    ("ring", Part::Ring),
    ("rows", Part::Rows),
    ("legend", Part::Legend),
    ("title", Part::Title),
    ("logs", Part::Logs),
    ("events", Part::EventList),
    ("time", Part::Time),
];

/// The names of the controls in the query.
pub const CONTROLS: [(&str, Control); 7] = [
    ("step", Control::Step),
    ("play", Control::Play),
    ("clock", Control::Clock),
    ("scrub", Control::Scrub),
    ("speed", Control::Speed),
    ("next", Control::Next),
    ("faults", Control::Faults),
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
    /// True if the viewer shows the title.
    pub has_story_title: bool,
    /// True if the embed has the charts of a load; `None` shows them only for a trial.
    pub charts: Option<bool>,
    /// True if the option `settings` asks for controls.
    pub has_settings: bool,
}

impl EmbedOptions {
    /// The page itself, with all parts.
    pub const WHOLE: EmbedOptions = EmbedOptions {
        parts: ALL,
        controls: ALL,
        choice: Choice::Nothing,
        follows_run: false,
        links: true,
        readonly: false,
        exam: false,
        has_caption: true,
        poster: false,
        raftscope: false,
        uses_viewer: true,
        has_story_title: true,
        charts: None,
        has_settings: false,
    };

    /// Reads the options from a query. Ignores unknown values, which can belong to a later version.
    pub fn read(value: impl Fn(&str) -> Option<String>) -> EmbedOptions {
        let on = |name| value(name).is_some_and(|value| !is_off(&value));
        let off = |name| value(name).is_some_and(|value| is_off(&value));
        let readonly = on("readonly");
        let exam = on("exam");
        let raftscope = value("like").is_some_and(|like| like == "raftscope");
        let default_parts = if raftscope { "ring,logs,events" } else { "ring,legend" };
        let default_controls = if raftscope { "step,play,clock,scrub,speed" } else { "step,play,clock,scrub" };
        // The caption and the poster are on by default, except in an embed like RaftScope.
        let has_extra = |name| if raftscope { on(name) } else { !off(name) };
        let mut embed = EmbedOptions {
            parts: part_bits(value("view").as_deref().unwrap_or(default_parts)),
            controls: bits(
                value("controls").as_deref().unwrap_or(default_controls),
                &CONTROLS.map(|(name, control)| (name, control.bit())),
            ),
            choice: match (value("view").as_deref(), value("controls")) {
                (None, None) => Choice::Nothing,
                (Some("rows,legend"), None) => Choice::Rows,
                _ => Choice::Own,
            },
            follows_run: value("view").is_none() && !exam && !raftscope,
            links: !exam && !off("links"),
            readonly,
            exam,
            has_caption: !exam && has_extra("caption"),
            poster: has_extra("poster"),
            raftscope,
            uses_viewer: !raftscope && value("controls").is_none(),
            has_story_title: value("view").is_none(),
            charts: value("charts").map(|value| !is_off(&value)),
            has_settings: value("settings").is_some_and(|names| !names.is_empty()),
        };
        embed.resolve_conflicts();
        embed.has_story_title |= embed.shows(Part::Title);
        embed
    }

    /// Switches off everything that another option rules out.
    fn resolve_conflicts(&mut self) {
        if self.shows(Part::Rows) && self.parts != ALL {
            // The rows include the servers, and have plain logs of their own.
            self.parts |= Part::Ring.bit();
            self.parts &= !Part::Logs.bit();
        } else if self.shows(Part::Ring) && self.shows(Part::Logs) {
            self.parts |= Part::Rows.bit();
        }
        if self.exam {
            self.parts &= !(Part::Title.bit() | Part::EventList.bit());
        }
        if self.readonly {
            self.controls &= !Control::Faults.bit();
        }
        if !self.shows(Part::Ring) {
            // Both are part of the picture.
            self.poster = false;
            self.has_caption = false;
        }
        if self.has_dashboard() {
            // Neither the viewer nor the whiteboard has one.
            self.uses_viewer = false;
            self.choice = Choice::Own;
        }
        let needs_tools = self.shows(Part::Logs) || self.shows(Part::EventList) || self.shows(Part::Time);
        if needs_tools || !self.has_caption {
            self.uses_viewer = false;
        }
    }

    /// Returns the layout of a run in the embed, given the one that its link names with `&in=`. `None` leaves it to
    /// the run. `is_drawn` is true for a story that was drawn on the whiteboard.
    pub fn frame(self, linked: Option<Frame>, is_drawn: bool) -> Option<Frame> {
        match (self.choice, linked) {
            (Choice::Nothing | Choice::Rows, Some(Frame::Board)) => linked,
            (Choice::Nothing, None) => None,
            // The whiteboard has its own parts and controls, and would ignore those of the options.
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

    /// Returns true if the user can put the run on the whiteboard.
    pub fn has_switch(self) -> bool {
        self.has(Control::Play) && !self.readonly && !self.raftscope
    }

    /// Returns true if the options ask for charts or settings.
    pub fn has_dashboard(self) -> bool {
        self.charts == Some(true) || self.has_settings
    }

    /// Returns true if the bar has any control.
    pub fn has_bar(self) -> bool {
        self.links || self.controls != 0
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
        shown.map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
    }

    /// Returns the best height at this width, both in pixels.
    pub fn height(self, width: i32) -> i32 {
        let if_shown = |part, height| if self.shows(part) { height } else { 0 };
        let side = if_shown(Part::EventList, 260);
        let has_two_columns = width >= WIDE && side > 0 && self.shows(Part::Ring);
        let ring_width = if has_two_columns || self.shows(Part::Logs) { width / 2 } else { width };
        let ring = if_shown(Part::Ring, ring_width * 62 / 100) + if_shown(Part::Legend, 30);
        // Without `view`, the rows fit the iframes of 640×475 that other pages have for a ring.
        let rows = if_shown(Part::Rows, if self.follows_run { 426 } else { 440 });
        let picture = ring.max(rows).max(if_shown(Part::Logs, 290));
        let middle = if has_two_columns { picture.max(side) } else { picture + side };
        let bar = if self.has_bar() { 48 } else { 0 };
        if_shown(Part::Title, 40) + middle + if_shown(Part::Time, 220) + bar
    }
}

/// Returns false if an iframe of this height would hide some rows of a large cluster, whose ring needs less room.
pub fn rows_fit(servers: usize, height: f64) -> bool {
    servers <= 7 || height >= 240.0 + 24.0 * servers as f64
}

/// The width from which the events are beside the picture. `styles/embed.css` has the same value.
const WIDE: i32 = 700;

/// Returns the error for a `view` that names no known part, unless it asks for none.
pub fn view_error(list: &str) -> Option<Text> {
    if part_bits(list) != 0 || is_off(list) || list == "none" {
        return None;
    }
    let name = names_in(list).next()?;
    let found = Text::verbatim(crate::text::common::cut(name, 40));
    let hint = suggestion(&found, &PARTS.map(|(name, _)| name));
    Some(Text::sentences([text!("“{found}” is not a part of an embed.", found), hint]))
}

/// Suggests the name that was probably meant, or else lists all names.
fn suggestion(found: &str, names: &[&str]) -> Text {
    match names.iter().min_by_key(|known| distance(found, known)) {
        Some(nearest) if distance(found, nearest) <= MAX_TYPOS => {
            text!("Did you mean “{nearest}”?", nearest = Text::verbatim(nearest))
        }
        _ => text!("Write one of: {names}.", names = Text::verbatim(names.join(", "))),
    }
}

/// Returns true for a value that switches an option off. `www/boot.js` and `www/embed` accept the same values.
fn is_off(value: &str) -> bool {
    value == "0" || value.eq_ignore_ascii_case("false")
}

/// Splits the value of an option that is a list.
fn names_in(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ' ', '+']).filter(|name| !name.is_empty())
}

fn part_bits(list: &str) -> u8 {
    // Embeds that were written for 0.1.5 or earlier call the event list `story`.
    bits(&list.replace("story", "events"), &PARTS.map(|(name, part)| (name, part.bit())))
}

/// Returns the bit set for a list such as `ring,logs`. `names` has the bit of each known name.
fn bits(list: &str, names: &[(&str, u8)]) -> u8 {
    if list == "all" {
        return ALL;
    }
    let mut bits = 0;
    for word in names_in(list) {
        if let Some((_, bit)) = names.iter().find(|(name, _)| *name == word) {
            bits |= bit;
        }
    }
    bits
}

#[cfg(test)]
mod tests;

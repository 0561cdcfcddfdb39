//! The page as an embed: its visible parts, and its allowed actions.
//!
//! The options are in the query of an iframe, or in the attributes of `<raft-playground>` (`www/embed/v1.js`).
//! [`table`] describes both, also for `docs/embed.md`.

use raft_sim_engine::share_link::route::Frame;
use raft_sim_picture::mechanisms::{Mechanism, MechanismSet};
use raft_sim_scenario::{Action, Scenario};

use super::keymap::Command;

#[cfg(test)]
mod table;

/// The height of an embed with a lesson or a level: its picture and its strip.
pub const STAGED_HEIGHT: u32 = 680;

/// Returns the least height of an embed in the viewer. In a narrow one, the caption has more lines.
pub fn story_height(width: i32) -> i32 {
    if width < 560 { 600 } else { 474 }
}

/// A visible part of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// The ring.
    Ring,
    /// The whole picture in rows, in place of the ring and the logs.
    Rows,
    /// The line that explains the signs of the picture.
    Legend,
    /// The scenario's title.
    Title,
    /// The logs.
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
    /// True if the reader can move in time and change nothing.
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
}

impl EmbedOptions {
    /// The page itself, with all parts.
    pub const WHOLE: EmbedOptions = EmbedOptions {
        parts: u8::MAX,
        controls: u8::MAX,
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
    };

    /// Reads the options from a query. Ignores unknown values, which can belong to a later version.
    pub fn read(value: impl Fn(&str) -> Option<String>) -> EmbedOptions {
        let on = |name| value(name).is_some_and(|value| value != "0");
        let off = |name| value(name).is_some_and(|value| value == "0");
        let (readonly, exam) = (on("readonly"), on("exam"));
        let raftscope = value("like").is_some_and(|like| like == "raftscope");
        let (view, controls) = match raftscope {
            true => ("ring,logs,events", "step,play,clock,scrub,speed"),
            false => ("ring,legend", "step,play,clock,scrub"),
        };
        // Embeds that were written for 0.1.5 or earlier call the event list `story`.
        let asked_view = value("view").map(|names| names.replace("story", "events"));
        let mut embed = EmbedOptions {
            parts: bits(asked_view, view, &PARTS.map(|(name, part)| (name, part as u8))),
            controls: bits(value("controls"), controls, &CONTROLS.map(|(name, control)| (name, control as u8))),
            choice: match (value("view").as_deref(), value("controls")) {
                (None, None) => Choice::Nothing,
                (Some("rows,legend"), None) => Choice::Rows,
                _ => Choice::Own,
            },
            follows_run: value("view").is_none() && !exam && !raftscope,
            links: !exam && !off("links"),
            readonly,
            exam,
            has_caption: !exam && if raftscope { on("caption") } else { !off("caption") },
            poster: if raftscope { on("poster") } else { !off("poster") },
            raftscope,
            uses_viewer: !raftscope && value("controls").is_none(),
            has_story_title: value("view").is_none(),
        };
        if embed.parts == u8::MAX {
            // `all` is the ring with the logs beside it.
            embed.parts &= !(1 << Part::Rows as u8);
        } else if embed.shows(Part::Rows) {
            // The rows stand in the place of the ring, and have the logs.
            embed.parts = (embed.parts | 1 << Part::Ring as u8) & !(1 << Part::Logs as u8);
        }
        if exam {
            embed.parts &= !(1 << Part::Title as u8 | 1 << Part::EventList as u8);
        }
        if readonly {
            embed.controls &= !(1 << Control::Faults as u8);
        }
        // The poster is part of the picture.
        embed.poster &= embed.shows(Part::Ring);
        embed.has_caption &= embed.shows(Part::Ring);
        embed.uses_viewer &=
            embed.has_caption && ![Part::Logs, Part::EventList, Part::Time].into_iter().any(|part| embed.shows(part));
        embed.has_story_title |= embed.shows(Part::Title);
        embed
    }

    /// Returns the frame of a run in the embed, given that of its link. `None` leaves it to the run.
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
        self.parts & 1 << part as u8 != 0
    }

    /// Returns the embed with the parts that its run needs, unless its options have chosen them.
    pub fn for_run(self, needs_rows: bool) -> EmbedOptions {
        EmbedOptions { parts: self.parts | u8::from(self.follows_run && needs_rows) << Part::Rows as u8, ..self }
    }

    /// Returns true if the bar has this control.
    pub fn has(self, control: Control) -> bool {
        self.controls & 1 << control as u8 != 0
    }

    /// Returns true if the reader can put the run on the whiteboard.
    pub fn has_switch(self) -> bool {
        self.has(Control::Play) && !self.readonly && !self.raftscope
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

    /// Returns the best height at this width.
    pub fn height(self, width: i32) -> i32 {
        let shows = |part, height| if self.shows(part) { height } else { 0 };
        let side = shows(Part::Logs, 290) + shows(Part::EventList, 260);
        let beside = width >= WIDE && side > 0 && self.shows(Part::Ring);
        let ring = shows(Part::Ring, (if beside { width / 2 } else { width }) * 62 / 100) + shows(Part::Legend, 30);
        // Without `view`, the rows fit the iframes of 640×475 that other pages have for a ring.
        let ring = ring.max(shows(Part::Rows, if self.follows_run { 426 } else { 440 }));
        let middle = if beside { ring.max(side) } else { ring + side };
        let bar = if self.has_bar() { 48 } else { 0 };
        shows(Part::Title, 40) + middle + shows(Part::Time, 220) + bar
    }
}

/// Returns true if a scenario starts with entries, or has a step that adds or removes some.
pub fn is_about_logs(scenario: &Scenario) -> bool {
    let changes_logs = |action: &Action| {
        matches!(
            action,
            Action::Request { .. } | Action::Reconfigure { .. } | Action::Snapshot(_) | Action::Lose { .. }
        )
    };
    // Only rows have disks and snapshots.
    let mechanisms = MechanismSet::of_text(scenario);
    mechanisms.has(Mechanism::Durability)
        || mechanisms.has(Mechanism::Snapshots)
        || scenario.starts.iter().any(|start| !start.log.is_empty())
        || scenario.steps.iter().flat_map(|step| &step.actions).any(changes_logs)
}

/// Returns false if an iframe of this height would hide some rows of a large cluster, whose ring needs less room.
pub fn rows_fit(servers: usize, height: f64) -> bool {
    servers <= 7 || height >= 240.0 + 24.0 * servers as f64
}

/// The width from which the logs are beside the ring. `styles/embed.css` has the same value.
const WIDE: i32 = 700;

fn bits(asked: Option<String>, default: &str, names: &[(&str, u8)]) -> u8 {
    let asked = asked.unwrap_or_else(|| default.to_owned());
    if asked == "all" {
        return u8::MAX;
    }
    asked
        .split([',', ' ', '+'])
        .fold(0, |bits, word| names.iter().find(|(name, _)| *name == word).map_or(bits, |(_, place)| bits | 1 << place))
}

#[cfg(test)]
mod tests;

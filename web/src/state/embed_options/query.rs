//! Reads the options of an embed from a query such as `?view=ring,logs&readonly=1`.
//!
//! The *viewer* shows a story from caption to caption, with controls of its own. An embed uses it unless an option
//! asks for something that it lacks.

use raft_sim_scenario::text::Text;
use raft_sim_scenario::{distance, text};

use super::{ALL, CHARTS, CONTROLS, Choice, Control, EmbedOptions, PARTS, Part};
use crate::state::workspace::DiagramKind;
use crate::text::common;

/// The greatest number of wrong letters for which an error suggests a name.
const MAX_TYPOS: usize = 2;

/// The most characters of an unknown name that its error repeats.
pub(super) const MAX_QUOTED: usize = 40;

/// The values of the options that a query leaves out.
struct Defaults {
    view: &'static str,
    controls: &'static str,
    caption: bool,
    poster: bool,
}

const DEFAULTS: Defaults =
    Defaults { view: "ring,legend", controls: "step,play,clock,scrub", caption: true, poster: true };

const INLINE_DEFAULTS: Defaults = Defaults { caption: false, poster: false, ..DEFAULTS };

const RAFTSCOPE_DEFAULTS: Defaults =
    Defaults { view: "ring,logs,events", controls: "step,play,clock,scrub,speed", caption: false, poster: false };

impl EmbedOptions {
    /// Reads the options from a query. Ignores unknown values, which can belong to a later version.
    pub fn read(query: impl Fn(&str) -> Option<String>) -> EmbedOptions {
        let flag = |name| query(name).map(|value| !is_off(&value));
        let view = query("view");
        let controls = query("controls");
        let exam = flag("exam").unwrap_or(false);
        let raftscope = query("like").as_deref() == Some("raftscope");
        let is_inline = flag("inline").unwrap_or(false);
        let is_bare_picture = is_inline && controls.as_deref().is_some_and(is_off);
        let defaults = match (raftscope, is_inline) {
            (true, _) => RAFTSCOPE_DEFAULTS,
            (false, true) => INLINE_DEFAULTS,
            (false, false) => DEFAULTS,
        };

        let names_charts = view.as_deref().is_some_and(|list| names_in(list).any(|name| name == CHARTS));
        let choice = match (view.as_deref(), &controls) {
            (None, None) => Choice::Nothing,
            (Some("rows,legend"), None) => Choice::Rows,
            _ => Choice::Own,
        };
        let mut options = EmbedOptions {
            parts: part_bits(view.as_deref().unwrap_or(defaults.view)),
            controls: control_bits(controls.as_deref().unwrap_or(defaults.controls)),
            diagram: None,
            choice,
            follows_run: view.is_none() && !exam && !raftscope,
            links: !exam && flag("links").unwrap_or(true),
            readonly: flag("readonly").unwrap_or(false),
            exam,
            has_caption: !exam && flag("caption").unwrap_or(defaults.caption),
            poster: flag("poster").unwrap_or(defaults.poster),
            raftscope,
            uses_viewer: !raftscope && (controls.is_none() || is_bare_picture),
            is_inline,
            has_story_title: view.is_none() && !is_inline,
            charts: if names_charts { Some(true) } else { flag("charts") },
            is_chart_figure: false,
            has_settings: query("settings").is_some_and(|names| !names.is_empty()),
        };

        // In this order: the conflicts depend on the ring, which `rows` implies, and an exam removes the title.
        options.choose_diagram();
        options.combine_picture_parts(view.as_deref().is_some_and(|list| names_in(list).any(|name| name == "all")));
        let has_only_charts = names_charts && options.parts & !Part::Legend.bit() == 0 && !options.has_settings;
        options.is_chart_figure = is_inline && has_only_charts;
        options.resolve_conflicts();
        options.has_story_title |= options.shows(Part::Title);
        options
    }

    /// Puts a diagram in the place of the picture if it is the only part. A legend does not count, because it is inside
    /// the picture.
    fn choose_diagram(&mut self) {
        let visible = self.parts & !Part::Legend.bit();
        self.diagram = if visible == Part::Time.bit() {
            Some(DiagramKind::SpaceTime)
        } else if visible & !Part::Title.bit() == Part::Roles.bit() {
            Some(DiagramKind::Roles)
        } else {
            return;
        };

        self.parts = Part::Ring.bit() | (visible & Part::Title.bit());
        // The play button lies on the picture of the cluster.
        self.poster = false;
    }

    /// Sets the parts that follow from `rows` and `ring,logs`, which both put the servers and logs into one picture.
    fn combine_picture_parts(&mut self, is_all: bool) {
        if self.shows(Part::Rows) && !is_all {
            // The rows include the servers, and have plain logs of their own.
            self.parts |= Part::Ring.bit();
            self.parts &= !Part::Logs.bit();
        } else if self.shows(Part::Ring) && self.shows(Part::Logs) {
            self.parts |= Part::Rows.bit();
        }
    }

    /// Switches off everything that another option rules out.
    fn resolve_conflicts(&mut self) {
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

        if self.is_chart_figure {
            self.controls = 0;
        }
        if self.has_dashboard() {
            // Neither the viewer nor the whiteboard has one.
            self.uses_viewer = false;
            self.choice = Choice::Own;
        }
        let needs_tools =
            [Part::Logs, Part::EventList, Part::Time, Part::Roles].into_iter().any(|part| self.shows(part));
        // An inline embed hides its captions only from the eye, which is not enough for an exam.
        let tells_story = self.has_caption || (self.is_inline && !self.exam && self.shows(Part::Ring));
        if needs_tools || !tells_story {
            self.uses_viewer = false;
        }

        self.is_inline &= self.uses_viewer;
        if self.is_inline {
            self.poster = false;
        }
    }
}

/// Returns the error for a `view` that names no known part, unless it asks for none.
pub fn view_error(list: &str) -> Option<Text> {
    if names_in(list).any(is_part) { None } else { unknown_part(list) }
}

fn is_part(name: &str) -> bool {
    name == CHARTS || part_bits(name) != 0
}

/// Returns the sentences about the first name in a `view` that is no part.
pub fn unknown_part(list: &str) -> Option<Text> {
    if is_off(list) || list == "none" {
        return None;
    }

    let name = names_in(list).find(|name| !is_part(name))?;
    let found = Text::verbatim(common::cut(name, MAX_QUOTED));
    let hint = suggestion(&found, &[&PARTS.map(|(name, _)| name)[..], &[CHARTS]].concat());
    Some(Text::sentences([text!("“{found}” is not a part of an embed.", found), hint]))
}

/// Suggests the name that was probably meant, or else lists all names.
pub(super) fn suggestion(found: &str, names: &[&str]) -> Text {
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
pub(super) fn names_in(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ' ', '+']).filter(|name| !name.is_empty())
}

fn part_bits(list: &str) -> u8 {
    // Embeds that were written for 0.1.5 or earlier call the event list `story`.
    bits(&list.replace("story", "events"), &PARTS.map(|(name, part)| (name, part.bit())))
}

fn control_bits(list: &str) -> u8 {
    let named = bits(list, &CONTROLS.map(|(name, control)| (name, control.bit())));
    let of_sandbox = Control::Step.bit() | Control::Play.bit() | Control::Scrub.bit() | Control::Faults.bit();
    if named & Control::Sandbox.bit() == 0 { named } else { named | of_sandbox }
}

/// Returns the bit set for a list such as `ring,logs`. `names` has the bit of each known name.
fn bits(list: &str, names: &[(&str, u8)]) -> u8 {
    let mut bits = 0;
    for word in names_in(list) {
        if word == "all" {
            bits |= ALL;
        } else if let Some((_, bit)) = names.iter().find(|(name, _)| *name == word) {
            bits |= bit;
        }
    }
    bits
}

//! The saved form of a drawing: an ordinary link, and a line for each thing that a link cannot say.
//!
//! | Line | Content |
//! |---|---|
//! | `cursor STEPS` | the finished steps at the link's moment |
//! | `stop STEP proposed DIGEST`, or `typed` | the origin of a caption, and the picture that it was written for |
//! | `caption STEP TEXT`, or `new` for the step | a half-typed caption |
//! | `note DIGEST TEXT` | a half-typed replacement of the note whose text has this digest |
//! | `start no-op`, or `plain` | a refused start |
//! | `server ID ROLE TERM VOTE COMMIT ENTRY…` | a row of this start, with `-` for a value that was not typed |
//!
//! The order matters: a `caption` follows the `stop` of its step, and each `server` follows `start`. An unknown line
//! makes the whole story unreadable.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::RangeInclusive;

use raft_core::{Index, ServerId, Term};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::{MAX_SERVER_NUMBER, Scenario};

use super::drawing::{Cursor, Drawing, StopState};
use super::setup::{MAX_FIRST_INDEX, Setup, SetupRole, SetupRow, read_write};
use crate::possible_logs::{MOST_ENTRIES, MOST_SERVERS, MOST_TERMS};

const ROLES: [(SetupRole, &str); 3] =
    [(SetupRole::Follower, "follower"), (SetupRole::Leader, "leader"), (SetupRole::Down, "down")];

/// The highest index in a drawn log.
const MAX_INDEX: u64 = MAX_FIRST_INDEX + MOST_ENTRIES as u64;

/// A saved story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredStory {
    /// The link to the moment of its last edit, from `#` on.
    pub link: String,
    /// The lines with the unfinished work.
    pub draft: Vec<String>,
}

impl StoredStory {
    /// Creates one from the parts in a store, without checking them.
    pub fn new(link: String, draft: Vec<String>) -> StoredStory {
        StoredStory { link, draft }
    }

    pub(super) fn of(drawing: &Drawing, cursor: Cursor, frame: Frame) -> StoredStory {
        let mut draft = Vec::from([format!("cursor {}", cursor.steps)]);
        for StopState { step, is_proposed, written_for, .. } in &drawing.stops {
            draft.push(format!("stop {step} {} {written_for}", if *is_proposed { "proposed" } else { "typed" }));
        }
        draft.extend(drawing.unfinished_lines());
        StoredStory { link: link_to(&drawing.story, cursor, frame), draft }
    }

    /// Returns false if the link or a line is damaged, or exceeds a limit. A file can come from anyone.
    pub fn is_readable(&self) -> bool {
        self.parse().is_some()
    }

    /// Returns the link to the same story with another title.
    pub fn link_with_title(&self, title: &str) -> Option<String> {
        let (Drawing { story, .. }, cursor) = self.parse()?;
        let scenario = Scenario { title: title.into(), ..Scenario::clone(&story) };
        let frame = Route::parse(&self.link).ok()?.frame.unwrap_or(Frame::Board);
        Some(link_to(&scenario, cursor, frame))
    }

    pub(super) fn read(&self) -> Option<(Drawing, Cursor)> {
        let (mut drawing, cursor) = self.parse()?;
        drawing.refusal = drawing.start.as_ref().and_then(|start| start.applied_to(&drawing.story).err());
        Some((drawing, cursor))
    }

    fn parse(&self) -> Option<(Drawing, Cursor)> {
        let Route { place: Place::Text(text), view, .. } = Route::parse(&self.link).ok()? else { return None };
        let mut drawing = Drawing::of(Document::parse(&text).ok()?.first_run().scenario.clone().into());
        let mut cursor = Cursor { steps: 0, now: view.at?, event: view.event? };

        for line in &self.draft {
            match line.splitn(3, ' ').collect::<Vec<_>>()[..] {
                ["cursor", steps] => cursor.steps = steps.parse().ok()?,
                ["stop", step, rest] => {
                    let (origin, digest) = rest.split_once(' ')?;
                    drawing.stops.push(StopState {
                        step: step.parse().ok()?,
                        is_proposed: origin == "proposed",
                        written_for: digest.parse().ok()?,
                        typed: None,
                    });
                }
                ["start", kind] => {
                    let labels = drawing.story.labels.clone();
                    drawing.start = Some(Setup { rows: Vec::new(), labels, has_no_op: kind == "no-op" });
                }
                ["server", id, rest] => drawing.start.as_mut()?.rows.push(read_row(id, rest)?),
                _ => drawing.read_typed(line)?,
            }
        }

        let is_cluster =
            |rows: &[SetupRow]| (1..=MOST_SERVERS).contains(&rows.len()) && rows.is_sorted_by(|a, b| a.id < b.id);
        drawing.start.as_ref().is_none_or(|start| is_cluster(&start.rows)).then_some((drawing, cursor))
    }
}

impl Drawing {
    /// Returns the text of the story, with the unfinished work as comments.
    pub fn as_file(&self) -> String {
        let mut text = raft_sim_scenario::format(&self.story);
        for line in self.unfinished_lines() {
            text = text + "# " + &line + "\n";
        }
        text
    }

    /// Returns a line for each half-typed caption.
    pub fn typed_lines(&self) -> Vec<String> {
        let caption = |stop: &str, typed: &str| format!("caption {stop} {}", typed.replace(char::is_control, " "));
        let mut lines: Vec<String> = self.typed.iter().map(|typed| caption("new", typed)).collect();
        for stop in &self.stops {
            if let Some(typed) = &stop.typed {
                lines.push(caption(&stop.step.to_string(), typed));
            }
        }

        for (digest, typed) in &self.typed_notes {
            lines.push(format!("note {digest} {}", typed.replace(char::is_control, " ")));
        }
        lines
    }

    /// Takes one of these lines. Returns `None` for any other, and for a stop that it does not have.
    pub(super) fn read_typed(&mut self, line: &str) -> Option<()> {
        match line.splitn(3, ' ').collect::<Vec<_>>()[..] {
            ["caption", "new", text] => self.typed = Some(text.into()),
            ["caption", step, text] => self.state_mut(step.parse().ok()?)?.typed = Some(text.into()),
            ["note", digest, text] => self.typed_notes.push((digest.parse().ok()?, text.into())),
            _ => return None,
        }
        Some(())
    }

    fn unfinished_lines(&self) -> Vec<String> {
        let mut lines = self.typed_lines();
        // An accepted start is part of the story.
        if self.refusal.is_some()
            && let Some(start) = &self.start
        {
            lines.push(format!("start {}", if start.has_no_op { "no-op" } else { "plain" }));
            lines.extend(start.rows.iter().map(row_line));
        }
        lines
    }
}

/// Returns a deflated link. Computing the shorter form after each keystroke would be too slow.
fn link_to(story: &Scenario, cursor: Cursor, frame: Frame) -> String {
    let view = View { at: Some(cursor.now), event: Some(cursor.event), ..View::default() };
    Route { view, frame: Some(frame), ..Place::Text(raft_sim_scenario::format(story)).into() }.to_string()
}

/// Returns a line such as `server 2 follower 3 - - 1 3:x=1`.
fn row_line(row: &SetupRow) -> String {
    let role = ROLES.iter().find(|(role, _)| *role == row.role).map_or("", |(_, word)| word);
    let facts = [row.term.map(|term| term.0), row.vote.map(|id| id.0.into()), row.commit.map(|index| index.0)];
    let facts = facts.map(|fact| fact.map_or("-".into(), |number| number.to_string())).join(" ");

    let mut line = format!("server {} {role} {facts}", row.id.0);
    for (term, write) in &row.log {
        line += &match write {
            Some(write) => format!(" {term}:{write}"),
            None => format!(" {term}"),
        };
    }
    line
}

fn read_row(id: &str, rest: &str) -> Option<SetupRow> {
    let words: Vec<&str> = rest.split(' ').collect();
    let [role, term, vote, commit, log @ ..] = &words[..] else { return None };
    if log.len() as u64 > MAX_INDEX {
        return None;
    }

    // The outer `None` is an error, and the inner one a value that was not typed.
    let read_optional = |word: &str, max| if word == "-" { Some(None) } else { read_number(word, 0..=max).map(Some) };
    Some(SetupRow {
        id: ServerId(read_number(id, 1..=MAX_SERVER_NUMBER.into())? as u32),
        role: ROLES.iter().find(|(_, word)| word == role)?.0,
        term: read_optional(term, MOST_TERMS)?.map(Term),
        vote: read_optional(vote, MAX_SERVER_NUMBER.into())?.map(|id| ServerId(id as u32)),
        commit: read_optional(commit, log.len() as u64)?.map(Index),
        log: log.iter().copied().map(read_entry).collect::<Option<_>>()?,
    })
}

/// Reads `3` or `3:x=1`.
fn read_entry(word: &str) -> Option<(Term, Option<Operation>)> {
    let (term, write) = word.split_once(':').unwrap_or((word, ""));
    let write = if write.is_empty() { None } else { read_write(write).ok()? };
    Some((Term(read_number(term, 1..=MOST_TERMS)?), write))
}

fn read_number(word: &str, allowed: RangeInclusive<u64>) -> Option<u64> {
    word.parse().ok().filter(|number| allowed.contains(number))
}

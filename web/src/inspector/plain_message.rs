//! The card of a message in a chapter, limited to the fields and checks that the course has introduced.
//!
//! Until the course reaches the names of the paper, the card also uses the course's plain names.

use raft_core::Message;
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_explain::figure_2;
use raft_sim_picture::Moment;
use raft_sim_picture::card::Check;
use raft_sim_picture::description::message_name;
use raft_sim_picture::moment::{RaftPart, ShownParts};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MessageKind, text};

use super::plain_state::last_entries;
use crate::state::learning::course::Course;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::playback::Playback;
use crate::state::selection::facts::Facts;
use crate::state::selection::paused_message;
use crate::state::selection::reveal::Checks;

/// The reader's progress in the course.
struct Knowledge<'a> {
    course: &'a Course,
    lesson: &'a OpenLesson,
    parts: ShownParts,
}

impl Knowledge<'_> {
    /// Returns true if the reader knows the rule of a chapter. A user's lesson with the paper's names assumes them all.
    fn has_passed(&self, chapter: &str) -> bool {
        match self.lesson.passed_chapters() {
            Some(count) => self.course.is_among_first(chapter, count),
            None => self.parts.has(RaftPart::Names),
        }
    }

    /// Returns true if the reader has tried any rule of a chapter, right or wrong.
    fn has_tried(&self, chapter: &str) -> bool {
        self.lesson.tried_chapters().is_some_and(|count| self.course.is_among_first(chapter, count))
    }

    /// Returns the course's name for a field of Figure 2; `None` if the reader has not met the field.
    fn plain_name(&self, field: &str) -> Option<Text> {
        Some(match field {
            "command" => text!("request"),
            "response" => text!("answer"),
            "leaderHint" if self.parts.has(RaftPart::Roles) => text!("leader"),
            "term" if self.parts.has(RaftPart::Terms) => text!("term"),
            "prevLogIndex" if self.parts.has(RaftPart::Logs) => text!("after entry"),
            "prevLogTerm" if self.has_passed("leftover-entry") => text!("term of that entry"),
            "matchIndex" if self.parts.has(RaftPart::Logs) => text!("stored up to"),
            "lastIndex" if self.parts.has(RaftPart::Logs) => text!("last entry"),
            "lastLogIndex" if self.has_tried("who-may-lead") => text!("last entry"),
            "lastLogTerm" if self.has_tried("who-may-lead") => text!("term of that entry"),
            "leaderCommit" if self.parts.has(RaftPart::Commits) => text!("committed up to"),
            _ => return None,
        })
    }
}

/// Returns the card of a message in the picture.
pub fn of(id: u64, lesson: &OpenLesson, playback: &Playback, moment: &Moment<'_>, checks: Checks) -> Option<Facts> {
    let shown = moment.messages.iter().find(|message| message.id == id)?;
    let mut facts = paused_message::by_id(playback, id, checks)?;
    let knowledge = Knowledge { course: &Course::first(), lesson, parts: moment.parts };

    if moment.parts.has(RaftPart::Names) {
        facts.fields.retain(|(name, _)| name.as_str() != "sequenceNum" || knowledge.has_passed("applied-twice"));
        return Some(facts);
    }

    // The verdict and the notes are left out, because they speak of Figure 2.
    let flight = paused_message::flight(playback, id)?;
    let known_checks = plain_checks(flight.kind(), facts.checks, &knowledge);
    Some(Facts {
        name: message_name(moment, shown).capital(),
        detail: facts.detail,
        term: facts.term,
        fields: plain_fields(playback.world(), flight, moment, &knowledge),
        condition: if known_checks.is_empty() { Text::default() } else { facts.condition },
        checks: known_checks,
        ..Facts::default()
    })
}

fn plain_fields(world: &World, flight: &Flight, moment: &Moment<'_>, knowledge: &Knowledge<'_>) -> Vec<(Text, Text)> {
    let mut plain = Vec::new();
    for (field, value) in figure_2::fields(world, flight).fields {
        if let Some(name) = knowledge.plain_name(field) {
            plain.push((name, value));
        }
    }

    if let Parcel::Raft(envelope) = &flight.parcel
        && let Message::AppendEntries { entries, .. } = &envelope.message
    {
        plain.push((text!("carries"), last_entries(entries.iter().collect(), moment)));
    }
    plain
}

/// Returns the checks whose chapters the reader has passed.
fn plain_checks(kind: MessageKind, checks: Vec<Check>, knowledge: &Knowledge<'_>) -> Vec<Check> {
    // Each step has its chapter and its plain wording, in the order of Figure 2.
    let term = ("old-leader", text!("Is its term at least the receiver's?"));
    let steps = match kind {
        MessageKind::Append => vec![
            term,
            ("leftover-entry", text!("Does the entry before the new ones match?")),
            ("leftover-entry", text!("Delete conflicting entries")),
            ("the-log", text!("Append new entries")),
        ],
        MessageKind::Vote => vec![
            term,
            ("one-vote", text!("Is the vote free for this candidate?")),
            ("who-may-lead", text!("Is the candidate's log at least as up to date?")),
        ],
        _ => Vec::new(),
    };

    let mut plain = Vec::new();
    for (mut check, (chapter, question)) in checks.into_iter().zip(steps) {
        if knowledge.has_passed(chapter) {
            check.question = question;
            plain.push(check);
        }
    }
    plain
}

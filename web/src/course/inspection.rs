//! The facts about a server or a message of a chapter, limited to what the course has introduced.

use raft_core::{Entry, Index, Message, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_explain::figure_2;
use raft_sim_picture::Moment;
use raft_sim_picture::card::Check;
use raft_sim_picture::description::{listed, message_name};
use raft_sim_picture::moment::RaftPart;
use raft_sim_picture::text as drawn;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MessageKind, text};

use crate::state::course::Course;
use crate::state::facts::Facts;
use crate::state::open_lesson::OpenLesson;

/// The number of entries that a field lists.
const MAX_ENTRIES: usize = 6;

/// Returns the state of a server.
pub fn of_server(moment: &Moment<'_>, world: &World, id: ServerId) -> Option<Facts> {
    let shown = moment.server(id)?;
    let server = world.server(id)?;
    let has = |part| moment.parts.has(part);
    let mut fields = Vec::new();
    if has(RaftPart::Terms) {
        fields.push((text!("term"), shown.term.into()));
        fields.push((text!("voted for"), server.voted_for().map_or(text!("none"), Text::from)));
    }
    let value = shown.store.map(|store| drawn::value(moment.key, store.value(moment.key)));
    fields.push((text!("in memory"), value.unwrap_or(text!("nothing"))));
    fields.push((text!("on disk"), entries(server.disk().log.iter().collect(), moment)));
    let base = server.log().base().index;
    if has(RaftPart::Names) && base > Index(0) {
        fields.push((text!("snapshot up to"), base.into()));
    }
    if has(RaftPart::Logs) {
        fields.push((text!("last entry"), server.log().last_index().into()));
    }
    if has(RaftPart::Commits) && server.is_up() {
        fields.push((text!("committed up to"), shown.commit.into()));
    }
    // No remaining time is listed: a chapter can end a timer early, so only the picture knows how much is left.
    if shown.timer.is_some() {
        fields.push((text!("timer"), text!("running")));
    }
    let has_role = has(RaftPart::Roles) || !server.is_up();
    let detail = if has_role { drawn::role(shown.role, shown.condition).into() } else { text!("running") };
    Some(Facts { name: id.into(), detail, term: shown.term, fields, ..Facts::default() })
}

/// Returns the fields of a message in the picture, and the checks that its receiver would make now.
pub fn of_message(lesson: &OpenLesson, moment: &Moment<'_>, world: &World, id: u64) -> Option<Facts> {
    let shown = moment.messages.iter().find(|message| message.id == id)?;
    let stop = lesson.stop();
    let in_flight = world.flights().into_iter().find(|flight| flight.id == id);
    let flight = in_flight.or_else(|| stop.run.cause(world)?.ended_flight(id))?;
    // The checks could give the answer to a question away.
    let has_checks = in_flight.is_some() && stop.question.is_none() && stop.options.is_empty();
    let mut card = if has_checks { figure_2::on_arrival(world, flight) } else { figure_2::fields(world, flight) };
    // The text of a broken check would reveal the right rule, so the card then has only the fields.
    if card.checks.iter().any(|check| check.is_broken) {
        card = figure_2::fields(world, flight);
    }
    let course = Course::first();
    let has_names = moment.parts.has(RaftPart::Names);
    let knows = |chapter: &str| lesson.passed_chapters().map_or(has_names, |n| course.is_among_first(chapter, n));
    card.fields.retain(|(name, _)| *name != "sequenceNum" || knows("applied-twice"));
    if !has_names {
        // The stars and notes are about Figure 2, which the reader does not know yet.
        card.marked.clear();
        card.notes.clear();
    }
    let mut facts = Facts::from(card);
    if !has_names {
        // A vote request shows its `lastLog` fields as soon as the reader tries any rule in "who-may-lead".
        let shows_log = lesson.tried_chapters().is_some_and(|n| course.is_among_first("who-may-lead", n));
        facts.fields.retain(|(name, _)| shows_log || !name.starts_with("lastLog"));
        facts.name = message_name(moment, shown).capital();
        facts.fields = plain_fields(flight, facts.fields, moment, &knows);
        facts.checks = plain_checks(flight.kind(), facts.checks, &knows);
        facts.verdict = Text::default();
    }
    if !facts.checks.is_empty() || !facts.verdict.is_empty() {
        facts.condition = text!("If it arrives now:");
    }
    Some(facts)
}

/// Returns the introduced fields under the course's names for them.
fn plain_fields(
    flight: &Flight,
    fields: Vec<(Text, Text)>,
    moment: &Moment<'_>,
    knows: &dyn Fn(&str) -> bool,
) -> Vec<(Text, Text)> {
    let parts = moment.parts;
    let mut plain = Vec::new();
    for (name, value) in fields {
        let name = match name.as_str() {
            "command" => text!("request"),
            "response" => text!("answer"),
            "leaderHint" if parts.has(RaftPart::Roles) => text!("leader"),
            "term" if parts.has(RaftPart::Terms) => text!("term"),
            "prevLogIndex" if parts.has(RaftPart::Logs) => text!("after entry"),
            "prevLogTerm" if knows("leftover-entry") => text!("term of that entry"),
            "matchIndex" if parts.has(RaftPart::Logs) => text!("stored up to"),
            "lastIndex" if parts.has(RaftPart::Logs) => text!("last entry"),
            "lastLogIndex" => text!("last entry"),
            "lastLogTerm" => text!("term of that entry"),
            "leaderCommit" if parts.has(RaftPart::Commits) => text!("committed up to"),
            _ => continue,
        };
        plain.push((name, value));
    }
    if let Parcel::Raft(envelope) = &flight.parcel
        && let Message::AppendEntries { entries: carried, .. } = &envelope.message
    {
        plain.push((text!("carries"), entries(carried.iter().collect(), moment)));
    }
    plain
}

/// Returns the checks whose chapters the reader has passed. They come in the order of Figure 2.
fn plain_checks(kind: MessageKind, checks: Vec<Check>, knows: &dyn Fn(&str) -> bool) -> Vec<Check> {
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
        if knows(chapter) {
            check.question = question;
            plain.push(check);
        }
    }
    plain
}

/// Lists the last entries.
fn entries(all: Vec<&Entry>, moment: &Moment<'_>) -> Text {
    let omitted = all.len().saturating_sub(MAX_ENTRIES);
    let mut words = Vec::new();
    if omitted > 0 {
        words.push(Text::verbatim("…"));
    }
    for entry in &all[omitted..] {
        let caption = drawn::caption_under(entry, moment.rules);
        words.push(if moment.parts.has(RaftPart::EntryTerms) {
            text!("{entry} of term {term}", entry = caption, term = entry.term)
        } else {
            caption
        });
    }
    if words.is_empty() { text!("none") } else { listed(words) }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use raft_sim_picture::description::in_words;

    use super::*;
    use crate::state::lesson_files;
    use crate::state::playback::Playback;
    use crate::text::glossary::WORDS;

    fn open(name: &str) -> OpenLesson {
        let course = Course::first();
        let number = course.number(name).expect("a chapter");
        let script = course.chapters[number - 1].script(&|name| lesson_files::text(name).map(String::from));
        OpenLesson { number: Some(number), script: Arc::new(script.expect("a lesson")), ..OpenLesson::default() }
    }

    /// Returns the cards of all servers and messages at a stop.
    fn cards(lesson: &OpenLesson) -> Vec<Facts> {
        let mut playback = Playback::plain(lesson.stop().run.scenario().clone());
        playback.jump_to_stop(lesson.stop());
        let mut moment = playback.moment();
        moment.show_other_messages();
        let world = playback.world();
        let servers = moment.servers.iter().map(|server| of_server(&moment, world, server.id));
        let messages = moment.messages.iter().map(|message| of_message(lesson, &moment, world, message.id));
        servers.chain(messages).map(|facts| facts.expect("a card for all that the picture shows")).collect()
    }

    #[test]
    fn no_card_of_part_one_has_a_word_of_a_later_chapter() {
        let course = Course::first();
        let mut checks = 0;
        for (chapter, number) in course.chapters[course.parts[0].chapters.clone()].iter().zip(1..) {
            let lesson = open(&chapter.scenario);
            let later: Vec<_> = course.chapters[number..].iter().flat_map(|chapter| &chapter.words).collect();
            for facts in (0..lesson.stops().len()).flat_map(|stop| cards(&lesson.at(stop, None))) {
                checks += facts.checks.len();
                let mut texts = vec![facts.name, facts.detail, facts.verdict];
                texts.extend(facts.notes);
                texts.extend(facts.fields.into_iter().flat_map(<[Text; 2]>::from));
                texts.extend(facts.checks.into_iter().map(|check| check.question));
                for said in texts {
                    let is_early = later.iter().any(|word| said.to_lowercase().contains(&word.to_lowercase()));
                    assert!(!is_early, "chapter {number}: {said:?}");
                }
            }
        }
        assert!(checks > 0);
    }

    #[test]
    fn a_vote_request_shows_its_log_as_soon_as_the_chapter_demands_that() {
        let fields = |stop: usize| {
            let cards = cards(&open("who-may-lead").at(stop - 1, None));
            let request = cards.into_iter().find(|facts| facts.name == "Vote request").expect("a request");
            request.fields.iter().map(|(name, value)| format!("{name} {value}")).collect::<Vec<_>>()
        };
        assert_eq!(fields(3), ["term 2"]);
        assert_eq!(fields(9)[1..], ["last entry 2", "term of that entry 1"]);
    }

    #[test]
    fn cards_and_the_description_name_an_entry_as_the_picture_does() {
        let detour = open("three-to-five").trying("old-approve").expect("a detour");
        for (stop, name, other) in [(1, "plan", "old + new"), (detour.stops().len() - 1, "old + new", "plan")] {
            let lesson = detour.at(stop, None);
            let mut playback = Playback::plain(lesson.stop().run.scenario().clone());
            playback.jump_to_stop(lesson.stop());
            let first_server = in_words(&playback.moment()).remove(0);
            assert!(first_server.contains(name) && !first_server.contains(other), "{first_server:?}");
            let fields: Vec<_> = cards(&lesson).into_iter().flat_map(|facts| facts.fields).collect();
            let has = |word: &str| fields.iter().any(|(_, value)| value.contains(word));
            assert!(has(name) && !has(other), "{fields:?}");
        }
    }

    #[test]
    fn each_word_of_the_glossary_waits_for_a_chapter_that_exists() {
        let course = Course::first();
        for word in WORDS {
            assert!(course.is_among_first(word.chapter, course.chapter_count()), "{}", word.forms);
        }
    }
}

//! The keys against the real core and the judge of logs, and the links of an exam.

mod edition_2;
mod guessing;
mod model;

use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec;

use raft_core::{Envelope, Message, ServerId};
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::network::Parcel;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::parse;

use super::super::ServerLog;
use super::multiple_choice::MultipleChoice;
use super::*;

fn of_edition_1(kind: QuestionKind, level: Level, count: u32) -> Exam {
    Exam { edition: Edition::First, ..Exam::new(kind, level, count, 5) }
}

fn questions(kind: QuestionKind) -> impl Iterator<Item = MultipleChoice> {
    let exams = Level::ALL.map(|level| of_edition_1(kind, level, 100));
    exams.into_iter().flat_map(|exam| edition_1::multiple_choices(&exam, exam.sheet(0).code))
}

fn answer(question: &MultipleChoice) -> &str {
    &question.choices[question.right()].text
}

/// Plays the proof in the real core, and returns its messages in the order of sending.
#[track_caller]
fn play(question: &MultipleChoice) -> Vec<Envelope> {
    assert!(question.logs.run().is_ok(), "{question:?}");
    play_text(question.proof.as_ref().expect("possible logs"))
}

#[track_caller]
fn play_text(proof: &str) -> Vec<Envelope> {
    let text = format!("{proof}expect safe\n");
    let parsed = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut run = Run::new(Arc::new(parsed.scenario), &mut Trace::silent());
    let (mut seen, mut messages) = (BTreeSet::new(), Vec::new());
    while !run.is_over() && run.step(&mut Trace::silent()) {
        for flight in run.world().flights() {
            if let (true, Parcel::Raft(envelope)) = (seen.insert(flight.id), &flight.parcel) {
                messages.push(envelope.clone());
            }
        }
    }
    assert!(run.is_over() && run.failures().is_empty(), "{:?}\n{text}", run.failures());
    messages
}

/// Returns the words of a question for the fields of a request.
fn fields(request: &Message) -> String {
    match request {
        Message::RequestVote { last, .. } => format!("lastLogIndex = {} and lastLogTerm = {}.", last.index, last.term),
        Message::AppendEntries { previous: Position { index, term }, entries, commit, .. } => {
            let terms = boxes(&entries.iter().map(|entry| entry.term).collect::<Vec<_>>());
            let sent = if terms.is_empty() { "no entries".into() } else { format!("entries = {terms}") };
            format!("prevLogIndex = {index}, prevLogTerm = {term}, leaderCommit = {commit} and {sent}.")
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn about_half_of_the_logs_are_possible_with_and_without_empty_entries() {
    let mut possible = 0;
    for question in questions(QuestionKind::Possible) {
        for no_op in [false, true] {
            assert_eq!(question.logs.clone().with_no_op(no_op).run().is_ok(), answer(&question) == "Yes");
        }
        if answer(&question) == "Yes" {
            play(&question);
            possible += 1;
        }
    }
    assert!((120..180).contains(&possible), "{possible} of 300");
}

#[test]
fn the_winners_of_the_key_are_the_leaders_of_the_run() {
    for question in questions(QuestionKind::Winner) {
        let sent = play(&question).into_iter().filter(|sent| matches!(sent.message, Message::AppendEntries { .. }));
        assert_eq!(Text::list(sent.map(|sent| sent.from).collect::<BTreeSet<_>>()), answer(&question));
    }
}

#[test]
fn the_safe_entries_of_the_key_are_those_that_cannot_be_lost() {
    for question in questions(QuestionKind::Safe) {
        play(&question);
        let safe = question.logs.outlook().entries.into_iter().filter(|fate| fate.lost_if_wins.is_none());
        let terms: Vec<_> = safe.map(|fate| fate.at.term).collect();
        assert_eq!(answer(&question), format!("Up to index {}: {}", terms.len(), boxes(&terms)));
    }
}

#[test]
fn the_core_sends_the_request_of_the_question_and_the_reply_of_the_key() {
    for question in questions(QuestionKind::Reply) {
        let messages = play(&question);
        let place =
            messages.iter().rposition(|sent| question.text.starts_with(&sent.from.to_string())).expect("a reply");
        let reply = &messages[place];
        let Envelope { from, term, message, .. } =
            messages[..place].iter().rfind(|sent| sent.to == reply.from).expect("a request");
        let candidate = if matches!(message, Message::RequestVote { .. }) {
            format!("candidateId = {from}, ")
        } else {
            String::new()
        };
        let asked = candidate + &fields(message);
        assert!(question.text.contains(&format!("term = {term}, {asked}")), "{asked}: {question:?}");
        let result = match reply.message {
            Message::RequestVoteReply { refused } => format!("voteGranted = {}", refused.is_none()),
            _ => format!("success = {}", matches!(reply.message, Message::AppendAccepted { .. })),
        };
        assert!(answer(&question).starts_with(&format!("term = {}, {result}", reply.term)), "{question:?}");
    }
}

#[test]
fn answers_differ_one_is_right_and_each_misconception_occurs() {
    let (mut names, mut places) = (BTreeSet::new(), BTreeSet::new());
    for question in questions(QuestionKind::Mixed) {
        let choices = &question.choices;
        assert!((2..=4).contains(&choices.len()));
        assert_eq!(choices.iter().map(|choice| &choice.text).collect::<BTreeSet<_>>().len(), choices.len());
        assert_eq!(choices.iter().filter(|choice| choice.mistakes.is_empty()).count(), 1);
        names.extend(choices.iter().flat_map(|choice| &choice.mistakes).map(|mistake| mistake.name()));
        places.insert(question.right());
    }
    assert_eq!(names, Misconception::ALL.map(Misconception::name).into());
    assert_eq!(places.len(), 4);
}

/// A student's link has only a seed and letters. If the questions of a seed change, old links get wrong points.
#[test]
fn a_seed_gives_the_same_questions_in_each_version() {
    let mut all = String::new();
    for question in questions(QuestionKind::Mixed) {
        all += &question.logs.link();
        all.extend(question.choices.iter().map(|choice| format!("{:?}", choice.mistakes)));
    }
    assert_eq!(Digest::of(&all.as_bytes()), 14_475_160_569_736_001_374);
}

#[test]
fn a_link_that_is_cut_or_of_another_exam_gets_no_points() {
    let exam = Exam::read("https://example.org/#exam=reply.hard.3.7").expect("an exam");
    assert_eq!(exam.link(), "#exam=reply.hard.3.7");
    let sheet = Sheet { answers: vec![Some(1), None, Some(3)], ..exam.sheet(12) };
    let link = sheet.link();
    assert!(link.starts_with("#sheet=reply.hard.3.12.B0D."));
    assert_eq!(Sheet::read(&format!("<https://example.org/{link}.>")), Ok(sheet));
    assert!((0..link.len()).all(|end| Sheet::read(&link[..end]).is_err()));
    for (old, new, error) in [
        ("hard", "easy", "the sheet has the questions reply.easy.3, and the exam has reply.hard.3"),
        (".12.", ".13.", "the sheet is not from the exam with seed 7"),
        ("hard", "harder", "\"harder\" is no level: write one of easy, medium, hard"),
        (".3.", ".101.", "\"101\" is no number of questions: write a number from 1 to 100"),
        ("B0D", "B0E", "the link is incomplete or damaged: copy the whole link again"),
    ] {
        assert_eq!(exam.grade(&link.replace(old, new)), Err(error.into()));
    }
}

#[test]
fn no_election_is_under_way_in_a_question_about_the_next_leaders() {
    for question in questions(QuestionKind::Winner).chain(questions(QuestionKind::Safe)) {
        assert!(question.text.contains("servers are followers, and no message is in flight"), "{}", question.text);
    }
}

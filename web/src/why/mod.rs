//! The questions under the reason of a card, and their answers. Plain data.
//!
//! Each question has a *premise*: "Why is S2 not the leader?" assumes that it is not. The question's [`Goal`] is the
//! opposite, so the premise holds until the goal is reached.

pub(crate) mod inquiry;
#[cfg(target_arch = "wasm32")]
mod solution;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod slow_writes_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chunks;
pub mod text;

use raft_core::{Index, Position, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::inspect::{self, Subject};
use raft_sim_explain::narration::answer::{self, AnswerLine};
use raft_sim_explain::narration::why::{Said, premise};
use raft_sim_explain::storyboard::without_setup;
use raft_sim_explain::why::{Answer, Goal, Question};

use self::text as texts;
use crate::state::playback::Playback;

/// The maximum number of entries with a question.
const MAX_ENTRIES: u64 = 6;

/// An answer, and the moment that it is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reply {
    /// The question.
    pub question: Question,
    /// The time of the moment.
    pub at: Time,
    /// The number of events before the moment.
    pub events: u64,
    /// The version of the run. Every action changes it.
    pub version: u64,
    /// False if the question's goal is already reached.
    pub premise_holds: bool,
    /// The answer, and then the other facts.
    pub lines: Vec<AnswerLine>,
    /// All questions of the card about this moment, including this one.
    pub others: Vec<Question>,
}

impl Reply {
    /// Returns the answer for the current moment, on the card of `subject`.
    pub fn to(question: Question, subject: Subject, playback: &Playback) -> Reply {
        let world = playback.world();
        let answer = Answer::to(question, world, without_setup(playback.scenario(), playback.records()));
        let mut lines = answer::lines(&answer);

        // The answer opens with the main reason, unless the card already shows that above it.
        if let Some(reason) = inspect::answer(question, playback.timeline())
            && inspect::explain(subject, playback.timeline()).reason.is_none_or(|own| own.first != reason.first)
        {
            // The reason tells of a paused or cut-off leader, which a bare "there is a leader" would seem to deny.
            if question == Question::NoLeader
                && let Some(correction) = premise(question, answer.so)
            {
                lines.retain(|line| line.text != correction);
            }
            lines.insert(0, AnswerLine { text: reason.text(), section: reason.section, since: None });
        }
        if let Subject::Entry(entry) = subject
            && let Some((text, section)) = other_entry(question, entry, world)
        {
            lines.insert(0, AnswerLine { text, section, since: None });
        }

        let mut others = questions(world);
        others.retain(|other| is_about(*other, subject));
        if !others.contains(&question) {
            others.insert(0, question);
        }

        Reply {
            question,
            at: world.now(),
            events: world.events(),
            version: playback.version(),
            premise_holds: answer.so,
            lines,
            others,
        }
    }

    /// Returns true if the answer is about the present moment.
    pub fn is_about_present(&self, playback: &Playback) -> bool {
        let world = playback.world();
        (self.version, self.at, self.events) == (playback.version(), world.now(), world.events())
    }
}

/// Returns the first question on a card.
pub fn first_question(subject: Subject, world: &World) -> Question {
    match subject {
        Subject::Entry(at) => about_entry(at, world),
        Subject::Client(id) => Question::Waits(id, None),
        Subject::Server(id) => Question::NotLeader(id),
        Subject::Cluster => questions(world).first().copied().unwrap_or(Question::NoLeader),
    }
}

/// Returns the subject whose card answers a question.
pub fn card_of(question: Question, world: &World) -> Subject {
    match Subject::of(question, world) {
        // Term 0 stands for any term: in Multi-Paxos, a question about an index identifies no single entry.
        Subject::Entry(entry) if entry.term.0 == 0 => Subject::Cluster,
        subject => subject,
    }
}

fn is_about(question: Question, subject: Subject) -> bool {
    match (subject, question) {
        (Subject::Cluster, _) => true,
        (Subject::Server(own), Question::NotLeader(id) | Question::NotKnown(id, _)) => id == own,
        (Subject::Entry(own), Question::NotCommitted(index) | Question::NotKnown(_, index)) => index == own.index,
        (Subject::Client(own), Question::Waits(id, _)) => id == own,
        _ => false,
    }
}

/// Returns the question why an entry is not committed, or, if it is, why some servers do not know this.
fn about_entry(entry: Position, world: &World) -> Question {
    let not_committed = Question::NotCommitted(entry.index);
    if premise_holds(not_committed, world) {
        return not_committed;
    }

    let servers = world.servers();
    let is_known_to_any = servers.iter().any(|server| server.commit() >= entry.index && server.log().holds(entry));
    let unaware = servers.iter().find(|server| is_up(world, server.id) && server.commit() < entry.index);
    match unaware {
        Some(server) if is_known_to_any => Question::NotKnown(server.id, entry.index),
        _ => not_committed,
    }
}

/// Returns the questions of this moment, the most important first.
pub fn questions(world: &World) -> Vec<Question> {
    let servers = world.servers();
    let commit = servers.iter().map(|server| server.commit()).max().unwrap_or_default();
    let last = servers.iter().map(|server| server.log().last().index).max().unwrap_or_default();
    let uncommitted = Index(commit.0 + 1)..=last.min(Index(commit.0 + MAX_ENTRIES));
    let running_servers = servers.iter().filter(|server| is_up(world, server.id));

    let mut questions = vec![Question::NoLeader];
    questions.extend(world.clients().iter().map(|client| Question::Waits(client.id, None)));
    questions.extend(Index::all(uncommitted).map(Question::NotCommitted));
    questions.extend(running_servers.map(|server| Question::NotKnown(server.id, commit)));
    questions.extend(servers.iter().map(|server| Question::NotLeader(server.id)));

    questions.retain(|question| premise_holds(*question, world) && is_premise_known(*question, world));
    questions
}

fn premise_holds(question: Question, world: &World) -> bool {
    !Goal::of(question, world).is_reached(world)
}

/// Returns false if a question assumes something that a program does not report.
fn is_premise_known(question: Question, world: &World) -> bool {
    !world.has_programs() || !Answer::to(question, world, &[]).is_unreported()
}

fn is_up(world: &World, id: ServerId) -> bool {
    world.server(id).is_some_and(|server| server.condition() == Condition::Up)
}

/// Returns a note if the question, which names only an index, is about another entry than that of the card.
fn other_entry(question: Question, entry: Position, world: &World) -> Option<Said> {
    let goal = Goal::of(question, world);

    // Term 0 stands for any term: in Multi-Paxos, the term of an entry can change.
    let is_other = |meant: Position| meant.index == entry.index && meant.term != entry.term && meant.term.0 > 0;
    match goal {
        Goal::Committed(meant) | Goal::Known(_, meant) if is_other(meant) => {
            Some(texts::other_entry(meant, entry, Goal::Committed(meant).is_reached(world)))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests;

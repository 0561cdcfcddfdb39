//! The questions about a moment, and their answers. Plain data; `raft_sim_explain::why` searches for the steps.

#[cfg(target_arch = "wasm32")]
pub(crate) mod inquiry;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod slow_writes_view;
pub mod text;

use raft_core::{Index, Position, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::narration::answer::{self, AnswerLine};
use raft_sim_explain::narration::why::Said;
use raft_sim_explain::why::{Answer, Goal, Question};

use self::text as texts;
use crate::drawing::emphasis::Fact;
use crate::state::playback::Playback;

/// The maximum number of entries with a question.
const ENTRIES: u64 = 6;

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
    /// True if the statement in the question holds.
    pub so: bool,
    /// The answer, and then the other facts.
    pub lines: Vec<AnswerLine>,
    /// Other questions about this moment.
    pub others: Vec<Question>,
}

impl Reply {
    /// Returns the answer for the current moment. `entry` is the selected entry, which can differ from the committed
    /// one at its index.
    pub fn to(question: Question, entry: Option<Position>, playback: &Playback) -> Reply {
        let world = playback.world();
        let answer = Answer::to(question, world, playback.records());
        let mut lines = answer::lines(&answer);
        if let Some((text, section)) = entry.and_then(|entry| other_entry(question, entry, world)) {
            lines.insert(0, AnswerLine { text, section, since: None });
        }
        let mut others = questions(world);
        if !others.contains(&question) {
            others.insert(0, question);
        }
        let (at, events) = (world.now(), world.events());
        Reply { question, at, events, version: playback.version(), so: answer.so, lines, others }
    }

    /// Returns true if the answer is about the present moment.
    pub fn is_of(&self, playback: &Playback) -> bool {
        let world = playback.world();
        (self.version, self.at, self.events) == (playback.version(), world.now(), world.events())
    }
}

/// Returns the question about the emphasized fact or the selected server, or else about the cluster.
pub fn about(emphasis: Option<Fact>, chosen: Option<ServerId>, world: &World) -> Question {
    match (emphasis, chosen) {
        (Some(Fact::Entry(at)), _) => about_entry(at, world),
        (Some(Fact::Client(id)), _) => Question::Waits(id, None),
        (Some(Fact::Call(id, serial)), _) => Question::Waits(id, Some(serial)),
        (Some(Fact::Server(id)), _) | (_, Some(id)) => Question::NotLeader(id),
        _ => questions(world).first().copied().unwrap_or(Question::NoLeader),
    }
}

/// Returns the question why an entry is not committed, or, if it is, why some servers do not know this.
pub fn about_entry(at: Position, world: &World) -> Question {
    let question = Question::NotCommitted(at.index);
    let unaware = || {
        let known = world.servers().iter().any(|server| server.commit() >= at.index && server.log().holds(at));
        let unaware = world.servers().iter().find(|server| is_up(world, server.id) && server.commit() < at.index);
        unaware.filter(|_| known).map(|server| Question::NotKnown(server.id, at.index))
    };
    if is_so(question, world) { question } else { unaware().unwrap_or(question) }
}

/// Returns the questions of this moment, the most important first.
pub fn questions(world: &World) -> Vec<Question> {
    let mut all = vec![Question::NoLeader];
    let clients = world.clients().iter().map(|client| Question::Waits(client.id, None));
    let servers = world.servers();
    let commit = servers.iter().map(|server| server.commit()).max().unwrap_or_default();
    let last = servers.iter().map(|server| server.log().last().index).max().unwrap_or_default();
    let open = Index(commit.0 + 1)..=last.min(Index(commit.0 + ENTRIES));
    all.extend(clients);
    all.extend(Index::all(open).map(Question::NotCommitted));
    all.extend(servers.iter().filter(|server| is_up(world, server.id)).map(|s| Question::NotKnown(s.id, commit)));
    all.extend(servers.iter().map(|server| Question::NotLeader(server.id)));
    all.retain(|question| is_so(*question, world));
    all
}

fn is_so(question: Question, world: &World) -> bool {
    !Goal::of(question, world).is_reached(world)
}

fn is_up(world: &World, id: ServerId) -> bool {
    world.server(id).is_some_and(|server| server.condition() == Condition::Up)
}

/// Returns a note about the meant entry if the logs differ at its index.
fn other_entry(question: Question, entry: Position, world: &World) -> Option<Said> {
    let goal = Goal::of(question, world);
    // In Multi-Paxos, an entry gets new terms, so its goal has none.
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

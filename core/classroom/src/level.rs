//! A level of the game "You are the network": a scenario without a clock, with request cards and a goal.
//!
//! ```
//! use raft_sim_classroom::game::{Game, Move};
//! use raft_sim_classroom::level::Level;
//!
//! let level = Level::read(
//!     "raft 1
//!      level half
//!      about Lose a write that was saved.
//!      servers 4
//!      rule majority = voters / 2
//!      card write x=1
//!      goal a saved write is lost
//!      at 0ms timeout S1
//!      settle",
//! );
//! let moves = Move::read_all("w11s12t3s34").expect("moves");
//! assert!(Game::after(level.expect("a level").into(), &moves).is_ok_and(|game| game.is_won()));
//! ```

mod checks;
#[cfg(test)]
mod tests;

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_picture::Moment;
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Predicate, Scenario, has_opening};

use crate::game::Move;
use crate::mistake::LineMistake;

/// The bugs that a player can only see if the picture shows the votes.
const VOTE_BUGS: [&str; 2] = ["double-vote", "vote-not-persisted"];

/// A level.
#[derive(Clone, PartialEq, Debug)]
pub struct Level {
    name: String,
    /// The prepared start. Its last client is the witness, which only reads a lost value after a win.
    pub(crate) start: Scenario,
    /// The goal; `None` for "a saved write is lost".
    pub(crate) goal: Option<Predicate>,
    pub(crate) cards: Vec<RequestCard>,
    /// The moves that the page suggests one after another, each with its sentence.
    pub(crate) guide: Vec<(Action, String)>,
    /// The sentences after a win.
    pub(crate) won: Vec<String>,
    pub(crate) can_give_up: bool,
    /// The moves of a win; empty if the author gives none.
    pub(crate) solution: Vec<Move>,
    /// The author's own [`BrokenRule::sentence`].
    broken: Option<String>,
    hints: Vec<String>,
    teaches: Option<String>,
    best: Option<usize>,
}

/// A request that the player gives to a leader, once.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestCard {
    /// The client that sends it.
    pub client: ClientId,
    /// Its operation.
    pub operation: Operation,
}

/// The rule that a level breaks.
#[derive(Clone, PartialEq, Debug)]
pub struct BrokenRule {
    /// A sentence with the paper's words and the level's in brackets: `A server votes [once in a term|for everybody].`
    pub sentence: Text,
    /// The section of the paper.
    pub section: &'static str,
    /// The real systems that had this bug; empty if none is known.
    pub seen: String,
}

impl Level {
    /// Reads a level, and plays its start and its guide.
    pub fn read(text: &str) -> Result<Level, LineMistake> {
        Level::of(&Document::parse(text).map_err(LineMistake::first)?)
    }

    /// Plays the start and the guide of a document.
    pub fn of(document: &Document) -> Result<Level, LineMistake> {
        checks::level_of(document)
    }

    /// Returns true if its goal is a lost write, and no client ever writes. Such a level opens, but nobody can win it.
    pub fn lacks_write(&self) -> bool {
        let mut actions = self.start.actions();
        let writes = self.cards.iter().any(|card| !card.operation.is_read())
            || actions.any(|action| matches!(action, Action::Request { operation, .. } if !operation.is_read()));
        self.goal.is_none() && !writes
    }

    /// Returns its name in links.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns its title.
    pub fn title(&self) -> &str {
        if self.start.title.is_empty() { &self.name } else { &self.start.title }
    }

    /// Returns its goal in words: a heading, and perhaps more sentences.
    pub fn about(&self) -> &[String] {
        &self.start.about
    }

    /// Returns its request cards.
    pub fn cards(&self) -> &[RequestCard] {
        &self.cards
    }

    /// Returns its hints, the weakest one first.
    pub fn hints(&self) -> &[String] {
        &self.hints
    }

    /// Returns its lesson in one sentence.
    pub fn teaches(&self) -> Option<&str> {
        self.teaches.as_deref()
    }

    /// Returns true if it has a guide through its moves.
    pub fn has_guide(&self) -> bool {
        !self.guide.is_empty()
    }

    /// Returns the least known number of moves.
    pub fn best(&self) -> Option<usize> {
        self.best
    }

    /// Returns the rule that it breaks; `None` if its servers follow all rules.
    pub fn broken_rule(&self) -> Option<BrokenRule> {
        let mut rule = if let Some(bug) = self.start.bugs.first().map(|bug| bug.row()) {
            let sentence = text!("[{right}|{wrong}]", right = bug.rule, wrong = bug.instead);
            BrokenRule { sentence, section: bug.section, seen: bug.seen.into() }
        } else {
            let edited = self.start.rules.first()?;
            let (right, wrong) = (Text::verbatim(edited.rule.paper()), Text::verbatim(edited));
            // The paper first names a majority for elections, but a level can also break it for a commit.
            let section = if edited.rule.name() == "majority" { "§5.2, §5.3" } else { edited.rule.row().section };
            BrokenRule { sentence: text!("[{right}|{wrong}]", right, wrong), section, seen: String::new() }
        };

        if let Some(sentence) = &self.broken {
            rule.sentence = sentence.to_string().into();
        }
        Some(rule)
    }

    /// Returns the client that reads a lost value after a win.
    pub(crate) fn witness(&self) -> ClientId {
        ClientId(self.start.clients)
    }

    /// Returns a moment of this level as the picture shows it: without timers, and without messages, which are cards.
    pub fn moment<'a>(&'a self, world: &'a World, records: &[Record]) -> Moment<'a> {
        let mut moment = Moment::of(world, records);
        moment.messages.clear();
        self.show_clients(&mut moment);
        if self.start.bugs.iter().any(|bug| VOTE_BUGS.contains(&bug.name())) {
            moment.show_votes(world);
        }

        // Time does not pass, so the animation of replaced entries is shown at its end.
        for server in &mut moment.servers {
            server.timer = None;
            if let Some(replaced) = &mut server.replaced {
                replaced.fallen = 1.0;
            }
        }
        moment
    }

    /// Hides the clients that take no part, and chooses the key whose value the servers show: that of the witness, or
    /// else of an answered request, or else of the first card.
    fn show_clients<'a>(&'a self, moment: &mut Moment<'a>) {
        let answered = moment.clients.iter().find(|client| client.verdict.is_some());
        let first_card = self.cards.first().map(|card| &card.operation);
        let mut shown_operation = answered.and_then(|client| client.operation).or(first_card);

        let has_card = |id| self.cards.iter().any(|card| card.client == id);
        moment.clients.retain(|client| client.operation.is_some() || has_card(client.id));
        if let Some(witness) = moment.clients.iter_mut().find(|client| client.id == self.witness()) {
            witness.is_wronged = true;
            shown_operation = witness.operation.or(shown_operation);
        }

        if let Some(operation) = shown_operation {
            moment.key = operation.key();
        }
    }
}

/// Returns true if a text is a scenario with a line `level`.
pub fn is_level(text: &str) -> bool {
    DocumentKind::of(text) == DocumentKind::Level && has_opening(text)
}

/// Splits a translated [`BrokenRule::sentence`]: its start, the paper's words, the level's words, and its end.
pub fn rule_parts(sentence: &str) -> Option<[&str; 4]> {
    let (start, rest) = sentence.split_once('[')?;
    let (inside, end) = rest.rsplit_once(']')?;
    let (right, wrong) = inside.split_once('|')?;
    Some([start, right, wrong, end])
}

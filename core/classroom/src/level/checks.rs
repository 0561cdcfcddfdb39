//! From a document to a level: the checks that need several of its lines, or a run.

use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::document::{Document, DocumentRun, OnLine};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_CLIENTS, Predicate, Protocol, Scenario, Set, parse};

use super::{Level, RequestCard, rule_parts};
use crate::game::Game;
use crate::mistake::LineMistake;

/// The most servers and cards that the page has room for.
const MOST_SERVERS: usize = 7;
const MOST_CARDS: usize = 3;

/// The greatest number of events in a prepared start.
const MOST_EVENTS: usize = 2_000;

pub(super) fn level_of(document: &Document) -> Result<Level, LineMistake> {
    let DocumentRun { mut scenario, lines, extras, .. } = document.first_run().clone();
    let wrong = |line: u32, why: Text| LineMistake::in_text(document.source(), line, why);
    let head = extras.level_name.as_ref().map_or(1, |name| name.line);
    let goal = take_goal(&mut scenario, extras.goal_is_lost_write).map_err(|why| wrong(head, why))?;
    if let Some(broken) = &extras.broken_rule
        && (rule_parts(&broken.value).is_none() || scenario.bugs.len() + scenario.rules.len() == 0)
    {
        let why = text!(
            "\"broken\" describes a \"bug\" or \"rule\" of the level, such as \"broken A server votes [once in a term|for everybody].\""
        );
        return Err(wrong(broken.line, why));
    }
    let mut level = Level {
        name: extras.level_name.map(|name| name.value).unwrap_or_default(),
        start: scenario,
        goal,
        cards: Vec::new(),
        guide: extras.guide.iter().map(|guide| guide.value.clone()).collect(),
        won: extras.won,
        can_give_up: extras.can_give_up,
        solution: Vec::new(),
        broken: extras.broken_rule.map(|broken| broken.value),
        hints: extras.hints,
        teaches: extras.teaches,
        best: extras.fewest_moves,
    };
    for OnLine { line, value: (client, operation), .. } in extras.cards {
        level.add_card(client, operation).map_err(|why| wrong(line, why))?;
    }
    level.complete().map_err(|why| wrong(head, why))?;
    let (run, _) = Run::played(level.start.clone(), MOST_EVENTS);
    if let Some(failure) = run.failures().first() {
        let line = failure.line(&lines);
        return Err(wrong(line, failure.text.clone()));
    }
    let world = run.world();
    if !run.is_over() || world.now() > Time::ZERO || world.ids().any(|id| world.settings().fsync(id) > Time::ZERO) {
        let why = text!("a level has no clock: write its steps after \"at 0ms\", and leave out \"set fsync\"");
        return Err(wrong(head, why));
    }
    let mut game = Game::new(Arc::new(level.clone()));
    if game.is_won() {
        return Err(wrong(head, text!("the goal of this level holds before the first move")));
    }
    for OnLine { line, .. } in &extras.guide {
        if !game.guide().map(|(next, _)| next).is_some_and(|next| game.play(next)) {
            return Err(wrong(*line, text!("after the moves above, the player cannot make this move")));
        }
    }
    if let Some(OnLine { line, value: moves, .. }) = &extras.solution {
        let game = Game::read(game.level().clone(), moves).map_err(|why| wrong(*line, why))?;
        if !game.is_won() {
            return Err(wrong(*line, text!("the moves do not reach the goal")));
        }
        level.solution = game.made();
    }
    Ok(level)
}

/// Removes the goal from a scenario, which is then no exercise. The result is `None` for a lost write.
fn take_goal(scenario: &mut Scenario, is_lost_write: bool) -> Result<Option<Predicate>, Text> {
    match (is_lost_write, &*core::mem::take(&mut scenario.goals)) {
        (true, []) => Ok(None),
        (false, [goal]) if goal.within.is_none() && scenario.rules_to_write.is_empty() => {
            Ok(Some(goal.predicate.clone()))
        }
        _ => Err(text!("a level has one goal without \"within\": a condition, or \"goal a saved write is lost\"")),
    }
}

impl Level {
    fn add_card(&mut self, client: ClientId, operation: Operation) -> Result<(), Text> {
        if self.cards.len() == MOST_CARDS {
            return Err(text!("a level has at most {n} cards, each with a client of its own", n = MOST_CARDS));
        }
        let has_card = |client: ClientId| self.cards.iter().any(|card| card.client == client);
        if has_card(client) {
            let free = (1..MAX_CLIENTS).find(|number| !has_card(ClientId(*number))).unwrap_or(MAX_CLIENTS);
            return Err(text!(
                "each card needs a client of its own: write \"by C{free}\" here, with \"clients {n}\" in the header",
                free,
                n = free.max(self.start.clients)
            ));
        }
        self.cards.push(RequestCard { client, operation });
        Ok(())
    }

    /// Checks the header, and adds what each level has.
    fn complete(&mut self) -> Result<(), Text> {
        let start = &mut self.start;
        let is_plain = start.servers.iter().copied().eq((1..).map(ServerId).take(start.servers.len()))
            && start.learners.len() + start.spares.len() == 0
            && start.protocol == Protocol::Raft;
        if !is_plain || start.servers.len() > MOST_SERVERS || start.clients == MAX_CLIENTS {
            return Err(text!(
                "a level has at most {n} servers of Raft from S1 on, all of them voters, and at most {n} clients",
                n = MOST_SERVERS
            ));
        }
        if self.name.is_empty() || start.about.is_empty() {
            return Err(text!("a level needs a line \"level NAME\", and a line \"about\" with its goal in words"));
        }
        let reads = setting("reads log");
        let is_of_reads = |set: &Set| core::mem::discriminant(&set.change) == core::mem::discriminant(&reads.change);
        if self.goal.is_none() && start.settings.iter().any(|set| is_of_reads(set) && *set != reads) {
            return Err(text!("a read through the log shows that a write is lost: leave out \"set reads\""));
        }
        // Each entry belongs to a client, unless the level asks for the empty ones.
        start.settings.insert(0, setting("no-op off"));
        start.settings.push(setting("network manual"));
        start.clients += 1;
        Ok(())
    }
}

fn setting(words: &str) -> Set {
    let parsed = parse(&format!("raft 1\nset {words}\n")).ok();
    parsed.and_then(|mut parsed| parsed.scenario.settings.pop()).expect("a setting of the language")
}

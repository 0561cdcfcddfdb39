//! From a document to a level: the checks that need several of its lines, or a run.

use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::document::{Document, LevelLines, OnLine};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_CLIENTS, Predicate, Protocol, Scenario, Set, parse};

use super::{Level, RequestCard, rule_parts};
use crate::game::{Game, Move};
use crate::mistake::LineMistake;

/// The most servers and cards that the page has room for.
const MAX_SERVERS: usize = 7;
const MAX_CARDS: usize = 3;

/// The greatest number of events in a prepared start.
const MAX_EVENTS: usize = 2_000;

pub(super) fn level_of(document: &Document) -> Result<Level, LineMistake> {
    let reader = Reader { document, written: &document.first_run().level };
    let mut level = reader.read_header()?;
    reader.check_start(&level.start)?;

    let game = Game::new(Arc::new(level.clone()));
    if game.is_won() {
        return Err(reader.error(text!("the goal of this level holds before the first move")));
    }
    reader.check_guide(game.clone())?;
    level.solution = reader.read_solution(game.level())?;
    Ok(level)
}

struct Reader<'a> {
    document: &'a Document,
    written: &'a LevelLines,
}

impl Reader<'_> {
    /// Returns the level without its solution.
    fn read_header(&self) -> Result<Level, LineMistake> {
        let mut start = self.document.first_run().scenario.clone();
        let written = self.written.clone();
        let goal = take_goal(&mut start, written.goal_is_lost_write).map_err(|why| self.error(why))?;
        self.check_broken_rule(&start)?;

        let mut level = Level {
            name: written.name.map(|name| name.value).unwrap_or_default(),
            start,
            goal,
            cards: Vec::new(),
            guide: written.guide.iter().map(|guide| guide.value.clone()).collect(),
            won: written.won,
            can_give_up: written.can_give_up,
            solution: Vec::new(),
            broken: written.broken_rule.map(|broken| broken.value),
            hints: written.hints,
            teaches: written.teaches,
            best: written.fewest_moves,
        };
        for OnLine { line, value: (client, operation), .. } in written.cards {
            level.add_card(client, operation).map_err(|why| self.error_at(line, why))?;
        }
        level.check_header().map_err(|why| self.error(why))?;

        // The last line of a setting applies, so a level can switch no-ops on, but cannot choose its network.
        level.start.settings.insert(0, setting("no-op off"));
        level.start.settings.push(setting("network manual"));
        // The additional client is the witness, which reads a lost value after a win.
        level.start.clients += 1;
        Ok(level)
    }

    fn check_broken_rule(&self, start: &Scenario) -> Result<(), LineMistake> {
        let Some(broken) = &self.written.broken_rule else { return Ok(()) };
        let follows_all_rules = start.bugs.is_empty() && start.rules.is_empty();
        if follows_all_rules || rule_parts(&broken.value).is_none() {
            let why = text!(
                "\"broken\" describes a \"bug\" or \"rule\" of the level, such as \"broken A server votes [once in a term|for everybody].\""
            );
            return Err(self.error_at(broken.line, why));
        }
        Ok(())
    }

    /// Plays the prepared start, which must succeed and take no time.
    fn check_start(&self, start: &Scenario) -> Result<(), LineMistake> {
        let (run, _) = Run::played(start.clone(), MAX_EVENTS);
        if let Some(failure) = run.failures().first() {
            let line = failure.line(&self.document.first_run().lines);
            return Err(self.error_at(line, failure.text.clone()));
        }

        let world = run.world();
        let has_slow_disk = world.ids().any(|id| world.settings().fsync(id) > Time::ZERO);
        if !run.is_over() || world.now() > Time::ZERO || has_slow_disk {
            let why = text!("a level has no clock: write its steps after \"at 0ms\", and leave out \"set fsync\"");
            return Err(self.error(why));
        }
        Ok(())
    }

    fn check_guide(&self, mut game: Game) -> Result<(), LineMistake> {
        for OnLine { line, .. } in &self.written.guide {
            let is_played = match game.guide() {
                Some((next, _)) => game.play(next),
                None => false,
            };
            if !is_played {
                return Err(self.error_at(*line, text!("after the moves above, the player cannot make this move")));
            }
        }
        Ok(())
    }

    fn read_solution(&self, level: &Arc<Level>) -> Result<Vec<Move>, LineMistake> {
        let Some(OnLine { line, value: moves, .. }) = &self.written.solution else { return Ok(Vec::new()) };
        let game = Game::read(level.clone(), moves).map_err(|why| self.error_at(*line, why))?;
        if !game.is_won() {
            return Err(self.error_at(*line, text!("the moves do not reach the goal")));
        }
        Ok(game.made())
    }

    /// Returns a mistake of the whole level, which is reported at its line `level`.
    fn error(&self, why: Text) -> LineMistake {
        self.error_at(self.written.name.as_ref().map_or(1, |name| name.line), why)
    }

    fn error_at(&self, line: u32, why: Text) -> LineMistake {
        LineMistake::in_text(self.document.source(), line, why)
    }
}

/// Removes the goal from a scenario, which is then no exercise. The result is `None` for a lost write.
fn take_goal(scenario: &mut Scenario, is_lost_write: bool) -> Result<Option<Predicate>, Text> {
    if scenario.given.is_some() || scenario.goals.iter().any(|goal| goal.demand.is_some()) {
        return Err(text!("\"given\" and \"with\" belong to exercises, and a level cannot have them"));
    }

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
        if self.cards.len() == MAX_CARDS {
            return Err(text!("a level has at most {n} cards, each with a client of its own", n = MAX_CARDS));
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

    fn check_header(&self) -> Result<(), Text> {
        let start = &self.start;
        let is_numbered_from_one = start.servers.iter().copied().eq((1..).map(ServerId).take(start.servers.len()));
        let all_vote = start.learners.is_empty() && start.spares.is_empty();
        let is_plain = is_numbered_from_one && all_vote && start.protocol == Protocol::Raft;
        // One client must stay free for the witness, which `read_header` adds after this check.
        if !is_plain || start.servers.len() > MAX_SERVERS || start.clients == MAX_CLIENTS {
            return Err(text!(
                "a level has at most {n} servers of Raft from S1 on, all of them voters, and at most {n} clients",
                n = MAX_SERVERS
            ));
        }

        if self.name.is_empty() || start.about.is_empty() {
            return Err(text!("a level needs a line \"level NAME\", and a line \"about\" with its goal in words"));
        }

        let log_reads = setting("reads log");
        let sets_reads = |set: &Set| core::mem::discriminant(&set.change) == core::mem::discriminant(&log_reads.change);
        if self.goal.is_none() && start.settings.iter().any(|set| sets_reads(set) && *set != log_reads) {
            return Err(text!("a read through the log shows that a write is lost: leave out \"set reads\""));
        }
        Ok(())
    }
}

fn setting(words: &str) -> Set {
    let parsed = parse(&format!("raft 1\nset {words}\n")).ok();
    parsed.and_then(|mut parsed| parsed.scenario.settings.pop()).expect("a setting of the language")
}

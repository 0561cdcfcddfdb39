//! The lines that a level adds to a scenario: `level`, `card`, `broken`, `hint`, `best`, `guide`, `won`, `give-up`, and
//! the goal `a saved write is lost`.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{
    Action, MAX_CLIENTS, MAX_TEXT, Parsed, Predicate, Protocol, Scenario, Set, clean_text, has_opening, parse,
};

use super::{Level, RequestCard, rule_parts};
use crate::game::Game;
use crate::mistake::{LineMistake, first_word};

/// The first words of the lines.
const WORDS: [&str; 8] = ["level", "card", "broken", "hint", "best", "guide", "won", "give-up"];

/// The goal that only a level has.
const LOST: &str = "a saved write is lost";

/// The most servers and cards that the page has room for.
const MOST_SERVERS: usize = 7;
const MOST_CARDS: usize = 3;

/// The greatest number of events in a prepared start.
const MOST_EVENTS: usize = 2_000;

/// Returns true if a text is a scenario with a line `level`.
pub fn is_level(text: &str) -> bool {
    has_opening(text) && text.lines().any(|line| first_word(line).0 == "level")
}

/// A line of a level: its number, its first word, and the rest.
type OwnLine<'a> = (u32, &'a str, &'a str);

pub(super) fn read(text: &str) -> Result<Level, LineMistake> {
    let (mut plain, mut own) = (String::new(), Vec::<OwnLine<'_>>::new());
    for (line, number) in text.lines().zip(1..) {
        let (word, rest) = first_word(line);
        match WORDS.contains(&word) || word == "goal" && rest.starts_with("a saved") {
            true => own.push((number, word, rest)),
            false => plain.push_str(line),
        }
        plain.push('\n');
    }
    let Parsed { mut scenario, lines } = parse(&plain)?;
    let wrong = |line: u32, why: Text| LineMistake::in_text(text, line, why);
    let head = own.iter().find(|(_, word, _)| *word == "level").map_or(1, |(line, ..)| *line);
    let goal = take_goal(&mut scenario, &own).map_err(|why| wrong(head, why))?;
    let mut level = Level {
        name: String::new(),
        start: scenario,
        goal,
        cards: Vec::new(),
        guide: Vec::new(),
        won: Vec::new(),
        can_give_up: false,
        broken: None,
        hints: Vec::new(),
        best: None,
    };
    for (line, word, rest) in &own {
        level.add(word, rest).map_err(|why| wrong(*line, why))?;
    }
    level.complete().map_err(|why| wrong(head, why))?;
    let (run, _) = Run::played(level.start.clone(), MOST_EVENTS);
    if let Some(failure) = run.failures().first() {
        let line = failure.action.map_or(lines.trigger(failure.step), |action| lines.action(failure.step, action));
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
    for (line, ..) in own.iter().filter(|(_, word, _)| *word == "guide") {
        if !game.guide().map(|(next, _)| next).is_some_and(|next| game.play(next)) {
            return Err(wrong(*line, text!("after the moves above, the player cannot make this move")));
        }
    }
    Ok(level)
}

/// Removes the goal from a scenario, which is then no exercise. The result is `None` for a lost write.
fn take_goal(scenario: &mut Scenario, own: &[OwnLine<'_>]) -> Result<Option<Predicate>, Text> {
    let (lost, goals) =
        (own.iter().filter(|(_, word, _)| *word == "goal").count(), core::mem::take(&mut scenario.goals));
    match (lost, &*goals) {
        (1, []) => Ok(None),
        (0, [goal]) if goal.within.is_none() && scenario.rules_to_write.is_empty() => Ok(Some(goal.predicate.clone())),
        _ => Err(text!("a level has one goal without \"within\": a condition, or \"goal a saved write is lost\"")),
    }
}

impl Level {
    fn add(&mut self, word: &str, rest: &str) -> Result<(), Text> {
        let sentence = |text: &str| match clean_text(text, MAX_TEXT) {
            clean if clean.is_empty() => Err(text!("\"{word}\" needs a sentence", word = Text::verbatim(word))),
            clean => Ok(clean),
        };
        let is_repeated = match word {
            "level" => !core::mem::replace(&mut self.name, name(rest)?).is_empty(),
            "best" => {
                let best = rest.parse().ok().filter(|best| *best > 0);
                self.best
                    .replace(best.ok_or_else(|| text!("\"best\" needs a number of moves, such as \"best 4\""))?)
                    .is_some()
            }
            "broken" if rule_parts(rest).is_none() || self.start.bugs.len() + self.start.rules.len() == 0 => {
                return Err(text!(
                    "\"broken\" describes a \"bug\" or \"rule\" of the level, such as \"broken A server votes [once in a term|for everybody].\""
                ));
            }
            "broken" => self.broken.replace(sentence(rest)?).is_some(),
            "give-up" if rest.is_empty() => core::mem::replace(&mut self.can_give_up, true),
            "give-up" => return Err(text!("\"give-up\" stands alone: write its text after \"won\"")),
            "goal" if rest == LOST => false,
            "goal" => return Err(text!("write \"goal a saved write is lost\"")),
            _ => {
                match word {
                    "card" => self.add_card(rest)?,
                    "hint" => self.hints.push(sentence(rest)?),
                    "won" => self.won.push(sentence(rest)?),
                    _ => {
                        let form = || {
                            text!("write a move and its sentence, such as \"guide timeout S1: Fire the timer of S1.\"")
                        };
                        let (action, says) = rest.split_once(':').ok_or_else(form)?;
                        self.guide.push((self.action(action)?, sentence(says)?));
                    }
                }
                false
            }
        };
        if is_repeated {
            Err(text!("a level has only one line \"{word}\"", word = Text::verbatim(word)))
        } else {
            Ok(())
        }
    }

    fn add_card(&mut self, request: &str) -> Result<(), Text> {
        let Action::Request { operation, to: None, by } = self.action(request)? else {
            return Err(text!("a card is a request without a server, such as \"card write x=1 by C1\""));
        };
        let client = by.unwrap_or(ClientId(1));
        if self.cards.len() == MOST_CARDS || self.cards.iter().any(|card| card.client == client) {
            return Err(text!("a level has at most {n} cards, each with a client of its own", n = MOST_CARDS));
        }
        self.cards.push(RequestCard { client, operation });
        Ok(())
    }

    /// Reads one action for the servers and clients of this level.
    fn action(&self, statement: &str) -> Result<Action, Text> {
        let Scenario { servers, clients, .. } = &self.start;
        let text = format!("raft 1\nservers {}\nclients {clients}\nat 0ms {statement}\n", servers.len());
        let mut steps = parse(&text).map_err(|error| error.text())?.scenario.steps;
        steps.pop().and_then(|mut step| step.actions.pop()).ok_or_else(|| text!("an action is missing here"))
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

fn name(word: &str) -> Result<String, Text> {
    let fits = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    // A link calls shipped levels by their numbers, too, and ends with "end".
    let is_name = word.starts_with(|first: char| first.is_ascii_lowercase()) && word != "end";
    match is_name && word.len() <= 40 && word.bytes().all(fits) {
        true => Ok(word.into()),
        false => Err(text!("\"level\" needs a name of small letters, digits and hyphens, such as \"level two-votes\"")),
    }
}

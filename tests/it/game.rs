//! The levels of the game: each one can be won, not by chance, and its replay against correct Raft says what is true.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::{RoleName, ServerId};
use raft_library::levels;
use raft_sim::checks::safety::{Conflict, Violation};
use raft_sim::scenario::{Predicate, Scenario};
use raft_sim::world::World;
use raft_sim::world::client::Verdict;
use raft_sim::world::kv_store::{Outcome, caption};
use raft_sim::world::run::Run;
use raft_sim_classroom::game::{Game, Handling, Hint, Hints, Move, Solutions};
use raft_sim_classroom::level::Level;

use crate::tidy::{files, text};

/// Whole numbers below a limit that are the same for the same seed.
struct Dice(u64);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }

    /// Makes one of the possible moves, each with the same chance.
    fn play(&mut self, game: &mut Game, fits: impl Fn(&Move) -> bool) {
        let moves: Vec<Move> = game.moves().into_iter().filter(|next| *next != Move::GiveUp && fits(next)).collect();
        if !moves.is_empty() {
            assert!(game.play(moves[self.below(moves.len())]));
        }
    }
}

fn best(level: &Arc<Level>) -> Game {
    let game = Solutions::read(&text("tests/levels/best.txt")).unwrap().game(level).expect("a solution");
    game.unwrap_or_else(|why| panic!("{}: {why}", level.name()))
}

fn broken_levels() -> impl Iterator<Item = Arc<Level>> {
    levels::all().into_iter().filter(|level| level.broken_rule().is_some())
}

/// Returns the world at the end of a scenario, which has been written and read again.
fn end_of(scenario: &Scenario) -> World {
    let scenario = raft_sim::scenario::parse(&raft_sim::scenario::format(scenario)).unwrap().scenario;
    let (run, is_over) = Run::played(scenario, 10_000);
    assert!(is_over && run.failures().is_empty(), "{:?}", run.failures());
    run.world().clone()
}

#[test]
fn each_level_is_won_in_its_best_known_number_of_moves() {
    let all = levels::all();
    assert_eq!((all.len(), files("core/library/levels", &[".raft"]).len()), (16, 16));
    for (level, name) in all.iter().zip(levels::NAMES) {
        let game = best(level);
        assert_eq!((level.name(), level.hints().len()), (*name, 3));
        assert!(level.teaches().is_some(), "{name}");
        assert_eq!(level.best().unwrap_or(1), game.made().len(), "{name}");
        assert_eq!(end_of(&game.scenario()).digest(), game.world().digest(), "{name}");
    }
}

#[test]
fn a_guide_wins_its_level_and_ends_when_the_player_leaves_it() {
    for level in &levels::all()[..2] {
        let mut game = Game::new(level.clone());
        while let Some((next, _)) = game.guide() {
            assert!(game.play(next));
        }
        assert!(game.is_won() && game.harm().is_some_and(|harm| harm.read.is_none()) && game.replay().is_none());
        assert!(Game::after(level.clone(), &[Move::Crash(ServerId(3))]).unwrap().guide().is_none());
    }
}

#[test]
fn delivering_everything_in_order_wins_no_level_with_a_broken_rule() {
    for level in broken_levels() {
        let mut dice = Dice(1);
        for _ in 0..30 {
            let mut game = Game::new(level.clone());
            for _ in 0..10 {
                dice.play(&mut game, |next| matches!(next, Move::Timer(_) | Move::Give { .. }));
                while let Some(oldest) = game.world().flights().first().map(|flight| (flight.from, flight.to)) {
                    let (from, to) = (oldest.0.server().unwrap(), oldest.1.server().unwrap());
                    if !game.play(Move::Message { how: Handling::Deliver, from, to, place: 0 }) {
                        break;
                    }
                }
                assert!(!game.is_won(), "{}: {}", level.name(), Move::write_all(&game.made()));
            }
        }
    }
}

#[test]
#[ignore = "long: 300 games in each level"]
fn random_play_wins_at_most_one_game_in_ten_and_none_against_raft() {
    for level in &levels::all()[2..] {
        let mut dice = Dice(2);
        let is_won = |_: &usize| {
            let mut game = Game::new(level.clone());
            (0..30).for_each(|_| dice.play(&mut game, |_| true));
            game.is_won()
        };
        let wins = (0..300).filter(is_won).count();
        println!("{}: {wins} of 300", level.name());
        assert!(wins <= if level.broken_rule().is_some() { 30 } else { 0 }, "{}: {wins} of 300", level.name());
    }
}

/// Returns 100 different wins: an earlier win with random moves in between, and without those that became impossible.
fn wins(level: &Arc<Level>) -> Vec<Game> {
    let (mut dice, mut all) = (Dice(3), vec![best(level)]);
    let mut known = BTreeSet::from([Move::write_all(&all[0].made())]);
    for _ in 0..20_000 {
        let (earlier, mut game) = (all[dice.below(all.len())].made(), Game::new(level.clone()));
        for next in &earlier {
            if dice.below(earlier.len()) < 2 {
                dice.play(&mut game, |_| true);
            }
            game.play(*next);
        }
        if game.is_won() && known.insert(Move::write_all(&game.made())) {
            all.push(game);
        }
        if all.len() == 100 {
            return all;
        }
    }
    panic!("{}: only {} wins", level.name(), all.len());
}

/// Returns all clauses of a replay that are true of a world. It shares no code with the game.
fn facts(world: &World) -> Vec<String> {
    let mut facts = Vec::new();
    for (client, call) in world.clients().iter().filter_map(|client| Some((client.id, client.last_call()?))) {
        facts.push(match call.result.as_ref().map(|(_, verdict)| verdict) {
            None => format!("{client} still waits"),
            Some(Verdict::Ok(Outcome::Done)) => format!("{client} hears “saved”"),
            Some(Verdict::Ok(Outcome::Value(Some(value)))) => format!("{client} reads x={value}"),
            Some(other) => panic!("{other:?}"),
        });
    }
    for server in world.servers() {
        let (id, entries) = (server.id, server.log().iter().map(|entry| caption(&entry.payload)).collect::<Vec<_>>());
        facts.push(match server.view() {
            Some(view) if view.role == RoleName::Candidate => {
                format!("{id} is a candidate with {} of {} votes", view.votes.len(), world.servers().len())
            }
            Some(_) => format!("{id} is a {}", if server.leads() { "leader" } else { "follower" }),
            None => format!("{id} is down"),
        });
        facts.push(match entries.len() {
            0 => format!("the log of {id} is empty"),
            _ => format!("the log of {id} has {}", entries.join(" and ")),
        });
        facts.push(match server.commit().0 {
            0 => format!("{id} counts no entry as committed"),
            index => format!("{id} counts entry {index} as committed"),
        });
    }
    facts
}

#[test]
#[ignore = "long: many games in each level"]
fn the_replay_of_100_wins_is_safe_and_stops_with_a_true_sentence() {
    // A candidate's votes are no reason to stop.
    let plain = |world: &World| {
        facts(world).iter().map(|fact| fact.split(" with ").next().unwrap().to_owned()).collect::<Vec<_>>()
    };
    for level in broken_levels() {
        for game in wins(&level) {
            let (made, replay) = (game.made(), game.replay().unwrap());
            let about = format!("{} {}: {}", level.name(), Move::write_all(&made), replay.difference);
            let (stop, mut correct) = (replay.correct.made().len(), replay.correct.clone());
            assert!(correct.scenario().bugs.is_empty() && correct.scenario().rules.is_empty(), "{about}");
            assert_eq!(correct.made(), made[..stop], "{about}");
            for before in 0..stop {
                assert_eq!(plain(correct.until(before).world()), plain(game.until(before).world()), "{about}");
            }
            let [right, wrong] = [&correct, &game.until(stop)].map(|game| facts(&end_of(&game.scenario())));
            match replay
                .difference
                .strip_prefix("In correct Raft, ")
                .unwrap()
                .trim_end_matches('.')
                .split_once(". In your game, ")
            {
                Some((with, without)) => {
                    let has = |facts: &[String], fact: &str| facts.iter().any(|known| known == fact);
                    assert!(
                        has(&right, with) && !has(&wrong, with) && has(&wrong, without) && !has(&right, without),
                        "{about}"
                    );
                }
                None => assert!(
                    replay.difference.contains(&format!("move {} ", stop + 1)) && !correct.allows(made[stop]),
                    "{about}"
                ),
            }
            made[stop..].iter().for_each(|next| _ = correct.play(*next));
            let world = correct.world();
            assert!(
                !correct.is_won() && world.holds(&Predicate::Safe) && world.holds(&Predicate::Linearizable),
                "{about}"
            );
        }
    }
}

#[test]
#[ignore = "long: many games in each level"]
fn after_each_lost_write_a_client_reads_and_finds_no_value() {
    let mut reads = 0;
    for game in broken_levels().flat_map(|level| wins(&level)) {
        let Some((_, read)) = game.harm().unwrap().read else { continue };
        let world = end_of(&read.scenario);
        let write = read.heading.split_once(", and ").unwrap().1.strip_suffix(" is gone.").unwrap();
        let call = world.clients().last().and_then(|witness| witness.last_call()).unwrap();
        assert_eq!(
            (&**call.operation.key(), &call.result.as_ref().unwrap().1),
            (&write[..1], &Verdict::Ok(Outcome::Value(None)))
        );
        let is_in_a_log =
            world.servers().iter().flat_map(|it| it.log().iter()).any(|entry| caption(&entry.payload) == write);
        assert_eq!(read.facts.contains("no log has"), !is_in_a_log, "{}", read.facts);
        reads += 1;
    }
    assert_eq!(reads, 900);
}

#[test]
fn the_best_wins_are_saved_at_the_moves_where_their_rules_decide() {
    let stops: Vec<usize> = broken_levels().map(|level| best(&level).replay().unwrap().correct.made().len()).collect();
    assert_eq!(stops, [2, 4, 3, 6, 4, 8, 3, 4, 6, 7, 9, 5, 7]);
}

#[test]
fn a_win_leaves_the_moves_of_a_newer_release_in_the_link() {
    let level = &levels::all()[6];
    let mut solutions = Solutions::read("#solved=anyone.z9.later-level.t1.end").unwrap();
    for moves in ["t1w11s12t3s23", "w11s12t3s23"] {
        solutions.add(&Game::read(level.clone(), moves).unwrap());
    }
    assert_eq!(solutions.link(), "#solved=anyone.w11s12t3s23.anyone.z9.later-level.t1.end");
}

#[test]
fn the_leftover_is_won_with_either_write_and_stays_won() {
    // Up to release 0.1.12, C1 also had to hear “saved”, so a stored win can go on after the violation.
    for moves in ["w11c1t2s23w22s23t2s23r1t3s13", "w12c1t2s23w21s23t2s23r1t3s13", "w11t2s23w22s23t2s23t3s13s23"] {
        let game = Game::read(levels::all()[12].clone(), moves).unwrap();
        assert!(game.is_won() && Move::write_all(&game.made()) == moves, "{moves}");
    }
}

#[test]
fn a_link_keeps_the_shortest_win_and_a_cut_link_says_so() {
    let level = &levels::all()[6];
    let mut solutions = Solutions::default();
    for moves in ["t1w11s12t3s23", "w11s12t3s23", "t1t1w11s12t3s23"] {
        solutions.add(&Game::read(level.clone(), moves).unwrap());
    }
    let link = solutions.link();
    assert_eq!(link, "#solved=anyone.w11s12t3s23.end");
    assert_eq!(Solutions::read(&format!("(https://example.org/{link}).")), Ok(solutions));
    for end in "#solved=".len()..link.len() {
        assert!(Solutions::read(&link[..end]).unwrap_err().contains("incomplete"), "{}", &link[..end]);
    }
    let why = |moves: &str| {
        Solutions::read(&format!("#solved=anyone.{moves}.end")).unwrap().game(level).unwrap().unwrap_err()
    };
    assert_eq!(
        [why("w11"), why("w11w11"), why("g")].map(String::from),
        [
            "the moves do not reach the goal",
            "move 2 is not possible in this level",
            "move 1 is not possible in this level"
        ]
    );
}

#[test]
fn the_docs_have_each_level_and_an_example_that_can_be_won() {
    let page = text("docs/game.md");
    for (level, number) in levels::all().iter().zip(1..) {
        let source = levels::source(level.name()).unwrap();
        let rule = source.lines().find(|line| line.starts_with("bug ") || line.starts_with("rule "));
        let (rule, best) = (
            rule.map_or("none".into(), |line| format!("`{line}`")),
            level.best().map_or("–".into(), |n| n.to_string()),
        );
        let row = format!("| {number} {} | {rule} | {best} | `#level={}` |", level.title(), level.name());
        assert!(page.contains(&row), "docs/game.md needs this row:\n{row}");
    }
    let example = page.split("```").find(|block| block.contains("\nlevel ")).unwrap();
    assert!(Game::read(Level::read(example).unwrap().into(), "w11t2").is_ok_and(|game| game.is_won()));
}

#[test]
fn two_clients_that_are_told_saved_for_one_place_have_entries_of_the_same_term() {
    for level in broken_levels().filter(|level| ["two-votes", "forgotten-vote"].contains(&level.name())) {
        for game in wins(&level) {
            assert!(game.harm().unwrap().facts.contains("the same term"));
            let is_of_one_term = |it: &Violation| matches!(it.clash, Conflict::AppliedDifferently { first, second, .. } if first == second);
            assert!(
                game.world().checker().violations().iter().any(is_of_one_term),
                "{}",
                Move::write_all(&game.made())
            );
        }
    }
}

#[test]
fn the_sentence_of_a_move_names_what_the_broken_rule_has_done() {
    for (number, moves, news) in [
        (5, 3, "S5 counts the vote of S4 again, and becomes the leader of term 2."),
        (6, 4, "S2 crashes, and forgets its vote for S1."),
        (9, 3, "S2 crashes, and loses entries."),
    ] {
        assert!(best(&levels::all()[number - 1]).until(moves).news().ends_with(news), "{news}");
    }
    assert_eq!(Game::read(levels::all()[3].clone(), "t1s12c2").unwrap().news(), "S2 crashes.");
}

#[test]
fn a_second_vote_is_told_instead_of_an_earlier_rejection() {
    let news = Game::read(levels::all()[3].clone(), "t3t3d311t1s12s23").unwrap().news();
    assert!(news.starts_with("S2 votes for S3, although it has voted for S1 in this term. S3 becomes"), "{news}");
}

#[test]
fn a_write_that_a_leader_holds_back_has_its_reason() {
    let news = |number: usize| Game::read(levels::all()[number - 1].clone(), "w11w12").unwrap().news();
    assert!(news(12).ends_with("S1 does not send it to S2 and S3 yet: it waits for the reply to an earlier message."));
    assert!(!news(10).contains("does not send"));
}

fn hint(hints: &mut Hints, game: &Game) -> Hint {
    (0..1_000_000).find_map(|_| hints.advance(game)).expect("the search ends")
}

/// Returns a game that is not won, after one to twelve random moves.
fn any_position(level: &Arc<Level>, dice: &mut Dice) -> Game {
    let mut game = Game::new(level.clone());
    (0..=dice.below(12)).for_each(|_| dice.play(&mut game, |_| true));
    if game.is_won() { game.until(game.made().len() - 1) } else { game }
}

#[test]
#[ignore = "long: a search for each move"]
fn following_the_hints_wins_each_level_from_20_random_positions() {
    let (mut all, mut back) = (0, 0);
    for level in &levels::all()[..15] {
        let (mut dice, back_before) = (Dice(4), back);
        for _ in 0..20 {
            let (mut game, mut hints) = (any_position(level, &mut dice), Hints::default());
            let about = format!("{} {}", level.name(), Move::write_all(&game.made()));
            if let Hint::GoBack(moves) = hint(&mut hints, &game) {
                assert!(moves < game.made().len(), "{about}");
                (game, all, back) = (game.until(moves), all + 1, back + 1);
            }
            let Hint::Move(_, length) = hint(&mut hints, &game) else { panic!("{about}") };
            for left in (1..=length).rev() {
                let Hint::Move(next, promised) = hint(&mut hints, &game) else { panic!("{about}") };
                assert!(promised == left && game.play(next), "{about}");
            }
            assert!(game.is_won(), "{about}");
            all += length;
        }
        println!("{}: {} of 20 first hints go back", level.name(), back - back_before);
    }
    println!("{back} of 300 first hints go back, and so {back} of all {all} hints");
    assert!(back <= 120, "{back} of 300");
}

#[test]
#[ignore = "long: many games in each level"]
fn within_two_moves_of_a_win_the_hint_is_a_move() {
    for game in levels::all()[..15].iter().flat_map(|level| wins(level).into_iter().step_by(10)) {
        for left in [1, 2] {
            let found = hint(&mut Hints::default(), &game.until(game.made().len() - left));
            assert!(matches!(found, Hint::Move(_, n) if n <= left), "{}: {found:?}", Move::write_all(&game.made()));
        }
    }
}

#[test]
#[ignore = "long: many games in each level"]
fn a_hint_goes_back_no_further_than_necessary() {
    let level = Level::read(levels::source("forgotten-vote").unwrap()).unwrap();
    let game = Game::read(level.into(), "t1s12w11s12c2r2t3s23").unwrap();
    assert_eq!(hint(&mut Hints::default(), &game), Hint::GoBack(3));
}

#[test]
fn the_hints_restart_no_server_that_the_win_does_not_need() {
    let mut hints = Hints::default();
    for (moves, left) in [("c1", 4), ("c1t2", 3), ("c1t2s23", 2), ("t2c1", 3)] {
        let found = hint(&mut hints, &Game::read(levels::all()[0].clone(), moves).unwrap());
        assert!(matches!(found, Hint::Move(_, n) if n == left), "{moves}: {found:?}");
    }
}

#[test]
fn a_level_without_a_solution_gets_hints_too() {
    let source = levels::source("anyone").unwrap().replace("solution", "# solution");
    let game = Game::read(Level::read(&source).unwrap().into(), "w11s12s13").unwrap();
    assert_eq!(game.dead_end().as_deref(), Some("Every server has x=1, so every leader will, too."));
    assert_eq!(hint(&mut Hints::default(), &game), Hint::GoBack(2));
    let mistake = Level::read(&source.replace("# solution w11s12t3s23", "solution w11")).unwrap_err();
    assert_eq!((&*mistake.found, &*mistake.text), ("solution w11", "the moves do not reach the goal"));
}

#[test]
#[ignore = "long: many games in each level"]
fn no_win_passes_a_dead_end_and_no_play_leaves_one() {
    let (mut dice, mut dead_ends) = (Dice(5), 0);
    for level in broken_levels() {
        for game in wins(&level).into_iter().step_by(5) {
            let made = game.made();
            assert!((0..made.len()).all(|n| game.until(n).dead_end().is_none()), "{}", Move::write_all(&made));
        }
        for _ in 0..40 {
            let mut game = Game::new(level.clone());
            (0..8).for_each(|_| dice.play(&mut game, |next| matches!(next, Move::Give { .. } | Move::Talk(..))));
            if game.dead_end().is_some() {
                (0..40).for_each(|_| dice.play(&mut game, |_| true));
                assert!(game.dead_end().is_some(), "{} {}", level.name(), Move::write_all(&game.made()));
                dead_ends += 1;
            }
        }
    }
    assert!(dead_ends > 100, "{dead_ends}");
}

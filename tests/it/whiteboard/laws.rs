//! A drawing means what it says: a reachable start is safe, and a write appends an entry.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::{Index, ServerId, Term};
use raft_sim::explore::Chance;
use raft_sim::scenario::{Action, MAX_CLIENTS, Scenario, Who, format_action, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;
use raft_sim::world::free_client::free_client;
use raft_sim_classroom::possible_logs::PastedQuestion;
use raft_sim_classroom::whiteboard::{Cursor, Editor, Setup, SetupRole, read_write};

use super::editor::{Author, read};

/// Returns logs that leaders could have left behind, if they had needed no votes.
fn any_logs(chance: &mut Chance, servers: usize) -> Vec<Vec<u64>> {
    let mut logs = vec![Vec::new(); servers];
    for term in 1..=1 + chance.below(3) {
        let leader = chance.below(servers as u64) as usize;
        let before = logs[leader].len();
        logs[leader].extend(vec![term; 1 + chance.below(3) as usize]);

        let written = logs[leader].clone();
        for follower in (0..servers).filter(|follower| *follower != leader) {
            if chance.below(term + 2) < 3 {
                let missing = chance.below((written.len() - before) as u64) as usize;
                logs[follower] = written[..written.len() - missing].to_vec();
            }
        }
    }
    logs
}

/// Uses one of the table's tools other than the field of an entry.
fn use_any_tool(start: &mut Setup, chance: &mut Chance) {
    let row = chance.below(start.rows.len() as u64) as usize;
    let length = start.rows[row].log.len() as u64;
    match chance.below(8) {
        0..=1 if length > 0 => {
            let write = read_write(&format!("x={}", chance.below(9))).unwrap();
            start.set_write(row, 1 + chance.below(length) as usize, write);
        }
        2 => start.rows[row].commit = Some(Index(chance.below(length + 1))),
        3 => start.set_role(row, *chance.pick(&[SetupRole::Leader, SetupRole::Follower, SetupRole::Down])),
        4 => start.set_term(row, Some(Term(chance.below(5)))),
        _ => start.set_term(row, Some(start.rows[row].log.last().map_or(Term(0), |(term, _)| *term))),
    }
}

/// Pastes the logs as a table, in which some servers have a term and a vote.
fn paste_with_votes(start: &mut Setup, chance: &mut Chance) {
    let mut table = String::new();
    for row in &start.rows {
        let terms: String = row.log.iter().map(|(term, _)| format!(" {term}")).collect();
        let term = start.term_of(row).0.max(1) + chance.below(2);
        let vote = format!(" term {term} vote {}", chance.pick(&start.rows).id);
        table += &format!("{}:{terms}{}\n", row.id, if chance.once_in(3) { &vote } else { "" });
    }

    let mut question = PastedQuestion::read(&[&table]).unwrap_or_else(|error| panic!("{error}\n{table}"));
    question.table.logs.no_op = start.has_no_op;
    *start = Setup::of_table(&question.table);
}

/// Types the entries in any order, with other edits and reloads in between.
fn draw_any_start(chance: &mut Chance) -> Author {
    let mut author = Author::new();
    let mut start = author.0.start().unwrap();
    for _ in 0..chance.below(3) {
        start.add_server().unwrap();
    }
    start.has_no_op = chance.below(5) == 0;

    let mut entries = Vec::new();
    for (row, log) in any_logs(chance, start.rows.len()).into_iter().enumerate() {
        entries.extend((1..).zip(log).map(|(index, term)| (row, index, term)));
    }
    while !entries.is_empty() {
        let (row, index, term) = entries.swap_remove(chance.below(entries.len() as u64) as usize);
        start.set_entry(row, index, term).unwrap();
        if chance.below(entries.len() as u64 + 2) < 2 {
            use_any_tool(&mut start, chance);
        }
        if chance.below(30) == 0 {
            author.0.set_start(start);
            author.reopen();
            start = author.0.start().unwrap();
        }
    }

    if chance.once_in(4) {
        paste_with_votes(&mut start, chance);
        use_any_tool(&mut start, chance);
    }
    if chance.once_in(6) {
        start.remove_server(chance.below(start.rows.len() as u64) as usize).unwrap();
    }
    author.0.set_start(start);
    author
}

/// Returns a move that loses no stored data.
fn any_move(world: &World, chance: &mut Chance) -> Action {
    let flights = world.flights();
    if !flights.is_empty()
        && chance.below(3) == 0
        && let Some(message) = world.select(chance.pick(&flights).id)
    {
        return chance.pick(&[Action::Deliver, Action::Deliver, Action::Drop, Action::Duplicate])(message);
    }

    let mut ids = Vec::from_iter(world.ids().map(|id| id.0));
    let server = ids.swap_remove(chance.below(ids.len() as u64) as usize);
    let other = chance.pick(&ids);
    let leader = world.leader().unwrap_or(ServerId(1));
    let words = match chance.below(14) {
        0..=1 => format!("timeout S{server}"),
        2..=4 => format!("write y={} to {leader} by C{}", chance.below(99), 1 + chance.below(8)),
        5 => format!("heartbeat {leader}"),
        6 => format!("crash S{server}"),
        7 => format!("restart S{server}"),
        8 => format!("cut S{server}-S{other}"),
        9 => "heal".into(),
        10 => format!("settle S{server} S{other}"),
        _ => "settle".into(),
    };
    parse(&format!("raft 1\nservers 5\nclients 8\nat 0ms {words}")).unwrap().scenario.steps.remove(0).actions.remove(0)
}

#[test]
fn after_a_reachable_start_correct_raft_violates_no_property() {
    let mut starts = (0..).filter_map(|seed| {
        let mut chance = Chance::new(seed);
        let author = draw_any_start(&mut chance);
        let is_reachable = author.0.drawing().refusal.is_none() && author.0.start()?.answer().is_ok();
        is_reachable.then_some((seed, chance, author))
    });

    let mut violations = Vec::new();
    let mut cases: BTreeMap<&str, u64> = BTreeMap::new();
    for _ in 0..effort::runs(2_000) {
        let (seed, mut chance, author) = starts.next().unwrap();
        let scenario = Scenario { clients: MAX_CLIENTS, ..Scenario::clone(author.0.story()) };
        let trace = &mut Trace::silent();
        let mut start = World::new(&scenario, trace);
        for action in scenario.actions() {
            start.act(action, trace).unwrap();
        }

        let rows = author.0.start().unwrap().rows;
        let has_typed_vote = rows.iter().any(|row| row.vote.is_some());
        for (case, is_met) in [
            ("a leader", start.leader().is_some()),
            ("a commit mark", rows.iter().any(|row| row.commit > Some(Index(0)))),
            ("a pasted vote", has_typed_vote),
            ("added votes", !has_typed_vote && start.leader().is_none() && author.text().contains(" vote ")),
            ("a removed server", rows.iter().zip(1..).any(|(row, number)| row.id != ServerId(number))),
        ] {
            *cases.entry(case).or_default() += u64::from(is_met);
        }

        // The first election decides most, so each server gets to start it.
        for first in start.ids() {
            let mut world = start.clone();
            let mut moves = String::new();
            for turn in 0..20 {
                let action =
                    if turn == 0 { Action::Timeout(Who::Server(first)) } else { any_move(&world, &mut chance) };
                if world.act(&action, trace).is_ok() {
                    moves += &format!("at 0ms {}\n", format_action(&action));
                }
            }
            if let Some(violation) = world.checker().violations().first() {
                violations.push(format!("seed {seed}: {:?}\n{}{moves}", violation.property(), author.text()));
                break;
            }
        }
    }
    assert!(violations.is_empty(), "{} starts, such as:\n{}", violations.len(), violations[0]);
    assert!(!effort::is_thorough() || cases.values().all(|count| *count >= 20), "{cases:?}");
}

/// Presses *Write* as the page does.
fn press_write(author: &mut Author, leader: ServerId) -> bool {
    let timeline = author.here();
    let client = free_client(timeline.scenario(), timeline.run().world());
    author.act(&format!("write x=1 to {leader}{}", client.map(|client| format!(" by {client}")).unwrap_or_default()))
}

fn make_any_edit(author: &mut Author, chance: &mut Chance) {
    let scenario = Scenario::clone(author.0.story());
    let step = chance.below(scenario.steps.len() as u64 + 3) as usize;
    let row = chance.below(3) as usize;
    match chance.below(12) {
        0..=1 => author.change_start(|start| match start.rows[row].log.len() {
            length @ 1.. if chance.below(4) == 0 => start.delete_from(row, length),
            length => {
                let term = start.rows[row].log.last().map_or(1, |(term, _)| term.0);
                start.set_entry(row, length + 1, term).unwrap();
            }
        }),
        2 if (Setup::steps_in(&scenario)..scenario.steps.len()).contains(&step) => author.0.remove_move(step).unwrap(),
        3..=4 => {
            author.look(step);
            author.act(chance.pick::<&str>(&["settle", "drop all", "timeout S2", "crash S3", "isolate S1"]));
        }
        5..=6 => {
            // The old leader hears nothing of this election.
            author.look(usize::MAX);
            author.act("partition S1 | S2 S3\ntimeout S2\nsettle");
        }
        _ => {
            let timeline = author.look(step);
            let leaders = Vec::from_iter(timeline.run().world().servers().iter().filter(|server| server.leads()));
            if !leaders.is_empty() {
                press_write(author, chance.pick(&leaders).id);
            }
        }
    }
}

/// Returns the first step with a write on a leader that appends nothing, and the number of clients that wait then.
fn first_lost_write(scenario: &Scenario) -> Option<(usize, usize)> {
    let mut timeline = Timeline::new(scenario.clone());
    for (step, actions) in scenario.steps.iter().map(|step| &step.actions).enumerate() {
        let before = timeline.run().world().clone();
        while timeline.run().steps_done() <= step && !timeline.run().is_halted() && timeline.step() {}
        if timeline.run().is_halted() {
            break;
        }

        let [Action::Request { to: Some(Who::Server(id)), .. }] = actions[..] else { continue };
        let length = |world: &World| world.server(id).unwrap().log().last_index();
        if before.server(id).unwrap().leads() && length(timeline.run().world()) == length(&before) {
            return Some((step, before.clients().iter().filter(|client| client.waits_for().is_some()).count()));
        }
    }
    None
}

#[test]
fn after_any_edit_a_write_on_a_leader_appends_an_entry_or_is_named_as_impossible() {
    let mut named = 0;
    let mut two_leaders = 0;
    for seed in 0..effort::runs(2_000) {
        let chance = &mut Chance::new(seed);
        let mut author = Author::new();
        author.change_start(|start| {
            let leader = chance.below(3) as usize;
            start.set_entry(leader, 1 + chance.below(7) as usize, 1 + chance.below(3)).unwrap();
            start.set_role(leader, SetupRole::Leader);
        });

        for _ in 0..8 {
            make_any_edit(&mut author, chance);
            let end = author.look(usize::MAX);
            two_leaders += usize::from(end.run().world().servers().iter().filter(|server| server.leads()).count() > 1);
            let Some((step, waiting)) = first_lost_write(author.0.story()) else { continue };

            let text = author.text();
            let impossible = author.0.strip().impossible.as_ref().map(|(step, _)| *step);
            assert!(impossible.is_some_and(|named| named <= step), "seed {seed}: step {step} does nothing\n{text}");
            assert_eq!(waiting, MAX_CLIENTS as usize, "seed {seed}: a client is free at step {step}\n{text}");
            named += 1;
        }
    }
    if effort::is_thorough() {
        assert!(named > 20 && two_leaders > 20, "{named}, {two_leaders}");
    }
}

fn stored(lines: &str) -> (Author, Arc<Scenario>) {
    let story = read(&format!("raft 1\nservers 3\nset network manual\nset no-op off\ndrawn\n{lines}"));
    (Author(Editor::new(story.clone(), Cursor::default(), String::from)), story)
}

#[test]
fn a_stored_story_keeps_its_run_until_its_start_or_its_moves_change() {
    let start = "start S1 term 2 log 1 2\nstart S2 term 2 log 1\nstart S3 term 1 log 1\n";
    let moves = "at 0ms timeout S1\nat 0ms settle\nat 0ms write x=1 to S1\nat 0ms write x=2 to S1\n";
    let (mut author, story) = stored(&[start, moves].concat());
    author.look(3);
    author.say("Look.", None);
    author.reopen();
    assert_eq!(author.text().replace("at 0ms stop Look.\n", ""), raft_sim::scenario::format(&story));
    assert!(author.0.share_warning().unwrap().as_str().ends_with("is impossible now: C1 still waits for an answer."));

    assert!(author.act("heartbeat S1"));
    let text = author.text();
    assert!(text.matches("term 2 vote S1").count() == 2 && text.contains("x=2 to S1 by C2"), "{text}");
    assert_eq!(author.0.strip().impossible, None);

    // The added votes do not become typed ones.
    author.reopen();
    author.change_start(|start| start.set_term(2, None));
    assert!(!author.text().contains("vote"), "{}", author.text());
}

#[test]
fn a_stored_start_with_two_values_for_one_entry_is_not_called_reachable() {
    let (author, _) = stored("start S1 log 1:x=1\nstart S2 log 1\nstart S3 log 1\n");
    let reason = author.0.start().unwrap().answer().unwrap_err().text;
    assert_eq!(reason, "S1 and S2 have different commands in entry 1 of term 1.");
}

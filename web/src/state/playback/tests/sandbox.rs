//! Tests of the pictures of runs that nobody has prepared: they press the sandbox's buttons at random.

use raft_core::{Index, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::free_client::free_client;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_explore::Chance;
use raft_sim_picture::marks::{Colour, Mark, Subject};
use raft_sim_picture::mentions::{Mention, stressed};
use raft_sim_picture::{Arrangement, Moment, Picture, Seating, View, picture, text};
use raft_sim_scenario::{Action, Heal, Reconfiguration, Who};

use crate::course::next_step::wall;
use crate::state::playback::Playback;
use crate::state::run::membership::next_server;
use crate::state::scenarios;

const DESKTOP: (f64, f64) = (1_248.0, 540.0);
const BESIDE_TOOLS: (f64, f64) = (860.0, 500.0);
const PHONE: (f64, f64) = (374.0, 490.0);

/// A user of the sandbox.
struct User {
    playback: Playback,
    chance: Chance,
    writes: u32,
}

impl User {
    fn new(seed: u64) -> User {
        let mut user = User { playback: Playback::new(scenarios::first()), chance: Chance::new(seed), writes: 0 };
        user.wait(500);
        user
    }

    fn wait(&mut self, millis: u64) {
        assert!(self.playback.seek(self.playback.now() + Time::millis(millis)));
    }

    fn write(&mut self, to: Option<ServerId>) {
        self.writes += 1;
        let operation = Operation::Set { key: "x".into(), value: self.writes.to_string().into() };
        let by = free_client(self.playback.scenario(), self.playback.world());
        self.playback.act(Action::Request { operation, to: to.map(Who::Server), by }).expect("a write");
    }

    fn look(&self, size: (f64, f64)) -> Picture {
        picture(&self.playback.moment(), &view(size, &stressed(&self.playback.caption().text)))
    }

    fn press_any_button(&mut self) {
        let world = self.playback.world();
        let leaders: Vec<_> = world.servers().iter().filter(|it| it.leads()).map(|it| it.id).collect();
        let down = world.servers().iter().find(|it| !it.is_up()).map(|it| Who::Server(it.id));
        let action = match self.chance.below(24) {
            0 => down.map_or(Action::Crash(Who::Leader), Action::Restart),
            1..=4 if world.network().cuts.is_empty() => wall(world),
            1 => Action::Heal(Heal::All),
            5 if world.servers().len() == 5 => {
                let server = next_server(self.playback.scenario(), world).expect("a free name");
                Action::Reconfigure { change: Reconfiguration::Add(Who::Server(server)), via: None }
            }
            6..=16 if !leaders.is_empty() => {
                let leader = *self.chance.pick(&leaders);
                return self.write(Some(leader));
            }
            _ => return self.write(None),
        };
        // The page refuses a button that needs a leader while there is none.
        _ = self.playback.act(action);
    }
}

fn view((width, height): (f64, f64), mentions: &[Mention]) -> View<'_> {
    let mut view = View::new(width, height, Arrangement::Rows);
    view.is_sandbox = true;
    view.is_phone = (width, height) == PHONE;
    view.has_progress = true;
    view.has_wide_lane = true;
    view.mentions = mentions;
    view
}

fn words(drawn: &Picture, name: &str) -> Vec<String> {
    drawn.labels().iter().filter(|(label, _)| label.name == name).map(|(label, _)| label.words.clone()).collect()
}

fn first_conflict(world: &World) -> Option<Index> {
    let terms = |index: Index| world.servers().iter().filter_map(move |server| server.log().term(index));
    let mut indexes = (1..).map(Index).take_while(|index| terms(*index).count() > 1);
    indexes.find(|index| terms(*index).min() != terms(*index).max())
}

/// Returns the last column of a paused phone, if it has the caption's write and no room is left for the conflict.
fn named_write_on_phone(drawn: &Picture, world: &World, view: &View<'_>) -> Option<Index> {
    let last = Index(drawn.columns.first + drawn.columns.count - 1);
    let mut entries = world.servers().iter().filter_map(|server| server.log().entry(last));
    let is_named = entries.any(|entry| view.mentions.contains(&Mention::Value(text::caption(entry).into())));
    let has_earlier_column =
        words(drawn, "col").iter().any(|index| index.parse().is_ok_and(|index: u64| index < drawn.columns.first));
    (view.is_phone && !view.is_moving && is_named && !has_earlier_column).then_some(last)
}

/// Checks that each server's entry at an index is drawn.
fn check_column(drawn: &Picture, world: &World, index: Index, place: &str) {
    let mut shown = Vec::new();
    drawn.visit(&mut |mark, _, _| {
        if let Mark::Group(group) = mark
            && let Subject::Entry(at, _) = group.subject
            && at.index == index
        {
            shown.push(at.term);
        }
    });
    let stored: Vec<_> = world.servers().iter().filter_map(|server| server.log().term(index)).collect();
    assert_eq!(shown, stored, "{place}: entry {index}");
}

fn check_clients(drawn: &Picture, moment: &Moment<'_>, view: &View<'_>, place: &str) {
    let labels = drawn.labels();
    let cards = |heard| labels.iter().filter(|(label, _)| label.name == "heard" && label.words == heard).count();
    assert!(cards("saved") <= 1 && cards("no answer") <= 1 && cards("no request") == 0, "{place}");
    let has_waiting = moment.clients.iter().any(|client| client.operation.is_some() && client.verdict.is_none());
    let is_wait =
        |heard: &String| ["waiting", "awaits", "for ", "to retry"].iter().any(|start| heard.starts_with(start));
    assert_eq!(words(drawn, "heard").iter().any(is_wait), has_waiting, "{place}");
    assert!(drawn.seating.clients.len() <= if view.is_phone { 2 } else { 4 }, "{place}");

    let mut without_clients = moment.clone();
    without_clients.clients.clear();
    assert_eq!(Seating::of(&without_clients, view).servers, drawn.seating.servers, "{place}: clients move the servers");
}

fn check_texts(drawn: &Picture, place: &str) {
    let labels = drawn.labels();
    for (n, (label, area)) in labels.iter().enumerate() {
        let covered = labels[..n].iter().find(|(_, other)| other.grown(-1.0).overlaps(*area));
        assert!(covered.is_none() && area.right <= drawn.seating.width, "{place}: {label:?} and {covered:?}");
    }
}

#[test]
fn the_first_conflict_has_a_column_and_finished_clients_do_not_pile_up() {
    let mut folded_conflicts = 0;
    let mut crowds = 0;
    for seed in 0..effort::runs(60).max(8) {
        let mut user = User::new(seed);
        for press in 0..40 {
            user.press_any_button();
            let pause = *user.chance.pick(&[0, 8, 30, 90, 400]);
            user.wait(pause);
            let moment = user.playback.moment();
            let mentions = stressed(&user.playback.caption().text);
            crowds += usize::from(moment.clients.len() > 4);
            for size in [DESKTOP, BESIDE_TOOLS, PHONE] {
                let place = format!("seed {seed}, press {press}, {size:?}");
                let mut view = view(size, &mentions);
                view.is_moving = press % 4 == 0;
                let drawn = picture(&moment, &view);
                check_clients(&drawn, &moment, &view, &place);
                if !view.is_moving {
                    check_texts(&drawn, &place);
                }
                if let Some(index) = first_conflict(user.playback.world()) {
                    let is_folded = index.0 < drawn.columns.first;
                    let write =
                        if is_folded { named_write_on_phone(&drawn, user.playback.world(), &view) } else { None };
                    check_column(&drawn, user.playback.world(), write.unwrap_or(index), &place);
                    folded_conflicts += usize::from(is_folded);
                }
            }
        }
    }
    assert!(folded_conflicts > 50 && crowds > 20, "{folded_conflicts} conflicts in a fold, {crowds} crowds");
}

#[test]
fn a_visible_card_keeps_its_place_unless_a_wall_or_a_server_changes_the_rows() {
    let walls = |seating: &Seating| Vec::from_iter(seating.servers.iter().map(|seat| seating.wall_above(seat.id)));
    // They have the cards in a column, in the corners, and above the servers.
    for size in [DESKTOP, BESIDE_TOOLS, PHONE] {
        let mut prevented_jumps = 0;
        for seed in 0..effort::runs(200).max(8) {
            let mut user = User::new(seed);
            let mut earlier = Seating::default();
            for frame in 0..200 {
                if frame % 5 == 0 {
                    user.press_any_button();
                }
                let pause = *user.chance.pick(&[0, 3, 8, 15, 90]);
                user.wait(pause);

                let mut moment = user.playback.moment();
                moment.hide_settled_voters(user.playback.world());
                let mentions = stressed(&user.playback.caption().text);
                let seating = Seating::after(&earlier, &moment, &view(size, &mentions));
                let afresh = Seating::of(&moment, &view(size, &mentions));

                let place = format!("seed {seed}, frame {frame}, {size:?}");
                for (n, (id, card)) in seating.clients.iter().enumerate() {
                    assert!(!seating.clients[..n].iter().any(|(_, other)| other.overlaps(*card)), "{place}: {id}");
                    let before = earlier.clients.iter().find(|(other, _)| other == id);
                    if let Some((_, before)) = before
                        && walls(&earlier) == walls(&seating)
                    {
                        let distance = (card.left - before.left).abs() + (card.top - before.top).abs();
                        assert!(distance < 0.01, "{place}: {id} moves from {before:?} to {card:?}");
                        prevented_jumps += usize::from(afresh.clients[n].1.centre() != card.centre());
                    }
                }
                earlier = seating;
            }
        }
        assert!(prevented_jumps > 20, "{size:?}: {prevented_jumps}");
    }
}

#[test]
fn heartbeats_in_flight_end_at_a_new_wall() {
    let mut stopped = 0;
    for millis in (0..50).step_by(2) {
        let mut user = User::new(0);
        user.wait(millis);
        user.playback.act(wall(user.playback.world())).expect("a partition");
        let moment = user.playback.moment();
        let Picture { seating, messages, .. } = picture(&moment, &view(DESKTOP, &[]));
        let wall = seating.servers.iter().find_map(|seat| seating.wall_above(seat.id)).expect("a wall");
        for message in moment.messages.iter().filter(|message| message.cut_at.is_some()) {
            let sender = message.from.server().and_then(|id| seating.seat(id)).expect("a server");
            let (_, token) = messages.iter().find(|(id, _)| *id == message.id).expect("a token");
            assert!(if sender.at.y < wall { token.top <= wall } else { token.bottom >= wall }, "after {millis} ms");
            stopped += 1;
        }
    }
    assert!(stopped > 10, "{stopped}");
}

#[test]
fn the_write_button_prefers_a_client_that_knows_the_leader() {
    let mut user = User::new(0);
    let follower = user.playback.world().ids().find(|id| user.playback.world().leader() != Some(*id));
    user.write(follower);
    user.write(None);
    user.wait(300);
    user.write(None);
    let world = user.playback.world();
    let asked: Vec<_> = world.clients().iter().map(|client| Some(client.waits_for()?.asked)).collect();
    assert_eq!(asked, [None, world.leader()]);
}

#[test]
fn a_card_says_what_its_client_waits_for() {
    let mut user = User::new(0);
    let check = |user: &User, reason: &str| {
        for size in [DESKTOP, BESIDE_TOOLS, PHONE] {
            let heard = words(&user.look(size), "heard");
            assert!(matches!(&heard[..], [only] if only.ends_with(reason)), "{size:?}: {heard:?}");
        }
    };
    user.playback.act(wall(user.playback.world())).expect("a partition");
    user.write(user.playback.world().leader());
    check(&user, "answer");
    user.wait(40);
    check(&user, "commit");
    user.playback.act(Action::Crash(Who::Leader)).expect("a crash");
    check(&user, "timeout");
}

#[test]
fn the_counts_name_the_conflict_and_the_latest_commit_although_the_deposed_leader_has_more_entries() {
    let mut user = User::new(0);
    user.playback.act(wall(user.playback.world())).expect("a partition");
    let deposed = user.playback.world().leader();
    for _ in 0..20 {
        user.write(deposed);
        user.wait(100);
    }
    for _ in 0..10 {
        user.write(user.playback.world().leader());
        user.wait(200);
    }
    for size in [DESKTOP, BESIDE_TOOLS, PHONE] {
        let drawn = user.look(size);
        assert_eq!(words(&drawn, "counted-entry"), ["entry 2", "entry 12"], "{size:?}");
        assert_eq!(words(&drawn, "standing"), ["in conflict", "committed"], "{size:?}");
        let mut solid = Vec::new();
        drawn.visit(&mut |mark, _, around| {
            if let (Mark::Shape(shape), Some(Subject::Entry(at, _))) = (mark, around.last())
                && matches!(shape.fill, Some(Colour::Term(_)))
            {
                solid.push(at.index.0);
            }
        });
        assert_eq!(solid, [2, 12].repeat(3), "{size:?}");
        assert!(words(&drawn, "").iter().any(|key| key.ends_with("s committed")), "{size:?}: no key");
    }
}

//! A law: after any operations of a user, the screen, the reopened link, the saved work and the exports agree on the
//! moment, and a story's link on its diagram. `user.rs` has the operations, and checks each one on its own.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::whiteboard::{Cursor, Editor};
use raft_sim_engine::share_link::route::{Frame, MAX_LINKED_EVENT, Place, Route};
use raft_sim_engine::world::rng::Chance;
use raft_sim_explain::export::Excerpt;
use raft_sim_explain::storyboard::stops_in;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;

use super::user::{Shown, User, settle};
use crate::saved::{SavedRun, SavedRunList};
use crate::state::place::activity::Layout;
use crate::state::playback::{Edit, Playback};
use crate::state::run::stored_branch::SavedBranch;
use crate::state::run::stored_extras::StoredExtras;
use crate::state::story::diagram_link::{named_in_link, opened_by_link};
use crate::state::workspace::DiagramKind;

/// Settings under which many events have the same time, or none.
const NETWORKS: &[&str] = &["", "set latency 10ms\n", "set latency 10ms\nset replication pipelined\nset load 50/s\n"];

/// Steps that the user has not reached yet. Two of them fail, one after a line that works.
const SCRIPTS: &[&str] = &[
    "",
    "at 0ms timeout S1\n",
    "at 0ms timeout S1\nat 400ms crash S2\nat 400ms write x=7\nat 900ms restart S2\n",
    "at 0ms timeout S1\nat 200ms\n  crash S2\n  restart S3\nat 800ms write x=7\n",
    "at 0ms timeout S1\nwhen S1 term = 9 within 300ms\n  crash S1\n",
];

/// Runs with the time at which they have more events than [`MAX_LINKED_EVENT`].
const LONG_RUNS: &[(&str, Time)] = &[
    ("at 100s crash leader\nat 110s write x=1\nat 590s crash leader\nat 595s write x=2\n", Time::seconds(760)),
    ("set load 1000/s\nset replication pipelined\nset ordered-links on\nat 24s pause S1\n", Time::seconds(25)),
];

/// Opens a link as the page does.
fn open(link: &str) -> Playback {
    let route = Route::parse(link).unwrap_or_else(|error| panic!("{error}: {link}"));
    let mut playback = Playback::new(match route.place {
        Place::Scenario(run) => run,
        Place::Text(text) => Arc::new(Document::parse(&text).expect("a scenario").first_run().scenario.clone()),
        other => panic!("{other:?} is no run"),
    });
    if route.frame == Some(Frame::Board) {
        playback.adapt_to(Layout::Whiteboard, true);
    }

    playback.open_view(route.view);
    settle(&mut playback);
    let digest = playback.world().digest();
    assert!(route.view.digest.is_none_or(|linked| linked == digest), "the link warns of a difference: {link}");
    playback
}

fn check_opened(user: &User, opened: &Playback, form: &str) {
    let shown = &user.playback;
    assert_eq!(Shown::of(opened.world()), Shown::of(shown.world()), "{form} opens another moment\n{}", user.report());
    assert_eq!(opened.scenario().clone(), shown.scenario().clone(), "{form} opens another run\n{}", user.report());

    // The event list drops old details in a long run, at a time that depends on the frames. The scrub bar does not.
    let leaders = |playback: &Playback| {
        let past = playback.history.leaders.iter().filter(|interval| interval.from < playback.now());
        Vec::from_iter(past.map(|interval| (interval.leader, interval.from)))
    };
    assert_eq!(leaders(opened), leaders(shown), "{form} has other leaders\n{}", user.report());

    let past =
        |playback: &Playback| playback.history.listed[..playback.history.current(playback.record_count())].to_vec();
    let is_complete = shown.world().events() < 5_000 && shown.end() < Time::seconds(20);
    assert!(!is_complete || past(opened) == past(shown), "{form} has another event list\n{}", user.report());
}

fn check_link(user: &User) {
    check_opened(user, &open(&user.playback.route_to_moment().to_string()), "the link");
}

/// Checks the moment of the URL. Its scenario stays text, because packing it takes longer than a short run.
fn check_url(user: &User) {
    let place = Place::Text(raft_sim_scenario::format(user.playback.scenario()));
    let route = Route { place, view: user.playback.url_view(), ..user.playback.route_to_moment() };
    check_opened(user, &open(&route.to_string()), "the URL");
}

fn check_saved_work(user: &User) {
    let shown = &user.playback;
    let branches = shown.branches().iter().map(SavedBranch::of).collect();
    let branches = crate::state::run::stored_branch::fitting("", branches);
    let link = shown.route_to_moment().to_string();
    let run = SavedRun {
        name: "Run".into(),
        link,
        extras: StoredExtras { branches, ..StoredExtras::default() },
        ..SavedRun::default()
    };

    let stored = Editor::new(shown.scenario().clone(), Cursor::of(shown.run()), String::from).stored_for_sandbox();
    let story = SavedRun {
        name: "Story".into(),
        link: stored.link,
        id: Some("1".into()),
        draft: stored.draft,
        ..SavedRun::default()
    };
    let text = SavedRunList { runs: vec![run, story], ..SavedRunList::default() }.text();
    let list = SavedRunList::read(&text).expect("the saved work");

    check_opened(user, &open(&list.runs[0].link), "the saved run");

    let editor = Editor::reopen(&list.runs[1].story().expect("a story"), String::from).expect("a readable story");
    let mut opened = Playback::new(editor.story().clone());
    opened.edit(Edit::Story(Scenario::clone(editor.story()).into(), editor.cursor()));
    settle(&mut opened);
    check_opened(user, &opened, "the saved story");
}

fn check_exports(user: &User) {
    let run = user.playback.scenario().clone();
    let until = user.playback.until_present();
    let for_programs = Excerpt::for_programs(&run, Time::ZERO, until, usize::MAX).expect("no limit");
    let shown = Shown::of(user.playback.world());
    assert_eq!(Shown::of(for_programs.world()), shown, "an export ends at another moment\n{}", user.report());

    let linked =
        open(&Route { place: Place::Text(raft_sim_scenario::format(&run)), ..for_programs.route() }.to_string());
    assert_eq!(Shown::of(linked.world()), shown, "the link of an export opens another moment\n{}", user.report());
}

/// Checks that the viewer shows a stop that is kept now, unless its author is warned.
fn check_new_stop(user: &mut User) {
    user.add_caption();
    let mut viewer = Playback::new(user.playback.scenario().clone());
    // Captions without a move between them are one stop, which can end in a later step.
    let new_step = user.playback.run().steps_done() - 1;
    let number = stops_in(viewer.scenario()).partition_point(|stop| stop.line.step < new_step) + 1;
    viewer.open_in_viewer(number, false);
    while viewer.is_preparing() {
        viewer.tick_story(0, &mut || true);
    }

    let is_reached = (viewer.now(), viewer.world().digest()) == (user.playback.now(), user.playback.world().digest());
    assert_eq!(is_reached, !user.playback.has_stop_beyond_viewer(), "the reader lacks the stop\n{}", user.report());
}

fn check_link_during_seek(user: &mut User) {
    // The whiteboard moves by whole steps.
    if user.playback.is_by_hand() {
        user.switch_mode();
    }
    let link = user.share_during_seek();
    check_opened(user, &open(&link), "the link during a seek");
}

/// Checks that a link to a story opens each diagram that its reader can choose, and names none for the story's own.
fn check_diagrams(place: &Place, story: &Scenario, own: Option<DiagramKind>) {
    for shown in [None, Some(DiagramKind::Roles), Some(DiagramKind::SpaceTime)] {
        let link = Route { diagram: named_in_link(story, shown), ..place.clone().into() }.to_string();
        assert_eq!(opened_by_link(story, Route::parse(&link).expect("a link").diagram), shown, "{link}");
        assert_eq!(link.contains("&diagram="), shown != own, "{link}");
    }
}

fn check_packed_forms(user: &User) {
    check_link(user);
    check_saved_work(user);
}

fn short_run(seed: u64) {
    let mut chance = Chance::new(seed);
    let text = format!("raft 1\nservers 3\nseed {seed}\n{}{}", chance.pick(NETWORKS), chance.pick(SCRIPTS));
    let mut user = User::new(&text, seed);
    for _ in 0..40 {
        user.work();
        check_url(&user);
        check_exports(&user);
    }
    check_packed_forms(&user);
    check_link_during_seek(&mut user);
    check_new_stop(&mut user);
    check_diagrams(&Place::Text(raft_sim_scenario::format(user.playback.scenario())), user.playback.scenario(), None);
}

fn long_run(seed: u64) {
    let (script, time) = LONG_RUNS[seed as usize % LONG_RUNS.len()];
    let mut user = User::new(&format!("raft 1\nseed {}\n{script}", seed + 3), seed);
    user.seek(time);

    // A link by hand always names its event.
    user.switch_mode();
    user.act_in_one_pause();
    assert!(user.playback.url_view().event > Some(MAX_LINKED_EVENT), "no late event is named\n{}", user.report());
    check_link(&user);
    user.switch_mode();

    for _ in 0..30 {
        // An action in the early past would leave a short run.
        if user.playback.end() < time {
            user.seek(time);
        }
        user.work();
        check_url(&user);
    }

    user.seek(user.playback.end().max(time));
    check_new_stop(&mut user);
    check_packed_forms(&user);
    check_exports(&user);
}

#[test]
fn the_screen_the_link_the_saved_work_and_the_exports_agree_on_the_moment() {
    (0..effort::runs(2_000)).for_each(short_run);
}

#[test]
fn they_also_agree_after_more_events_than_a_link_may_name_without_a_time() {
    (0..effort::runs(10)).for_each(long_run);
}

#[test]
fn a_story_of_the_library_keeps_its_link_while_it_shows_its_own_diagram() {
    for (name, own) in [("leader-crash", None), ("three-roles", Some(DiagramKind::Roles))] {
        let text = raft_library::scenarios::find(name).expect("a story").text;
        check_diagrams(&Place::Demo(name.into()), &raft_sim_scenario::parse(text).expect("a scenario").scenario, own);
    }
}

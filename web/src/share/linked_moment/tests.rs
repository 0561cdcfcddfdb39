//! A law: the link, the iframe, the component, the code block and their preview all open the moment on the screen.

use std::sync::Arc;

use raft_sim_engine::share_link::route::{Frame, Place};
use raft_sim_engine::world::World;
use raft_sim_engine::world::rng::Chance;
use raft_sim_explain::export::Excerpt;
use raft_sim_explain::storyboard::Walk;
use raft_sim_scenario::parse;

use super::*;
use crate::share::embed_form::EmbedForm;
use crate::share::embed_snippets::Run;
use crate::state::place::activity::{Layout, stop_position};

/// With a fixed latency, many events have the same time.
const HEADERS: &[&str] = &["", "set latency 10ms\n", "set latency 10ms\nset load 50/s\n"];

const SCRIPTS: &[&str] = &[
    "at 0ms timeout S1\nat 300ms crash S2\nat 300ms write x=1\n",
    "at 0ms stop One.\nat 0ms timeout S1\nwhen leader note Two.\nafter 10ms write x=1\nstop Three.\n",
    "at 0ms timeout S1\nat 10ms stop One.\nat 10ms crash S3\nat 250ms note Two.\nat 250ms note And more.\n",
    "drawn\nset network manual\nat 0ms timeout S1\nstop One.\nat 0ms set network auto\nat 100ms stop Two.\n",
];

fn open(text: &str) -> Playback {
    Playback::new(Arc::new(parse(text).expect(text).scenario))
}

fn settle(playback: &mut Playback) {
    playback.hurry_seek(u64::MAX);
    while playback.is_preparing() {
        playback.tick_story(0, &mut || true);
    }
}

fn state_of(world: &World) -> (Time, u64) {
    (world.now(), world.digest())
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

/// Returns the routes that the link, the iframe, the component and the code block open.
fn routes_of_all_forms(playback: &Playback, moment: LinkedMoment) -> [Route; 4] {
    let route = moment.route(playback);
    let run = Run::of_route("https://host/raft/".into(), &route, "A title".into());
    let code = |is_component, is_block| {
        let form = EmbedForm { is_component, is_block, ..EmbedForm::default() };
        form.code(&form.applied_to(run.clone()), &route)
    };

    let frame = code(false, false);
    let of_frame = between(&frame, "src=\"", "\"").expect("a URL");

    let component = code(true, false);
    let stop = between(&component, " stop=\"", "\"").map(|stop| format!("&stop={stop}")).unwrap_or_default();
    let of_component = between(&component, " link=\"", "\"").expect("a link").replace("&amp;", "&") + &stop;

    let block = code(true, true);
    let (options, text) = between(&block, "# embed: ", "```").and_then(|it| it.split_once('\n')).expect("a block");
    let parts = options.split(' ').filter(|option| !option.starts_with("theme=")).flat_map(|option| ["&", option]);
    let of_block = Route::parse(&format!("#demo=any{}", String::from_iter(parts))).expect("the parts of a link");
    let place = Place::Scenario(parse(text).expect("a scenario").scenario.into());

    let read = |link: &str| Route::parse(link).expect(link);
    [read(&route.to_string()), read(of_frame), read(&of_component), Route { place, ..of_block }]
}

/// Opens a route as the page does.
fn state_at(route: &Route) -> (Time, u64) {
    let Place::Scenario(run) = &route.place else { panic!("{route:?} has no run") };
    if let Some(stop) = &route.stop {
        let position = stop_position(stop, stops_in(run).len()).expect("a stop of the story");
        return state_of(Walk::at_stop(run, position).world());
    }

    let mut opened = Playback::new(run.clone());
    if route.frame == Some(Frame::Board) {
        opened.adapt_to(Layout::Whiteboard, true);
    }
    opened.open_view(route.view);
    settle(&mut opened);
    state_of(opened.world())
}

/// Returns a random run at a random moment: in Auto, on the whiteboard or in the viewer.
fn random_screen(chance: &mut Chance) -> Playback {
    let seed = chance.below(1_000);
    let mut playback =
        open(&format!("raft 1\nservers 3\nseed {seed}\n{}{}", chance.pick(HEADERS), chance.pick(SCRIPTS)));
    let stops = stops_in(playback.scenario()).len() as u64;

    match chance.below(4) {
        0 => _ = playback.seek(Time(chance.below(50) * 10_000 + chance.below(2) * 1_234)),
        1 if stops > 0 => playback.open_in_viewer(1 + chance.below(stops) as usize, false),
        _ => playback.open_view(View { event: Some(chance.below(30)), ..View::default() }),
    }
    settle(&mut playback);

    if chance.once_in(4) {
        playback.adapt_to(Layout::Whiteboard, true);
    }
    playback
}

#[test]
fn all_forms_open_the_moment_on_the_screen() {
    for seed in 0..effort::runs(2_000) {
        let mut chance = Chance::new(seed);
        let playback = random_screen(&mut chance);
        let moment = LinkedMoment::present(&playback, chance.once_in(2));
        let shown = state_of(playback.world());

        let [link, embeds @ ..] = routes_of_all_forms(&playback, moment);
        assert_eq!(state_at(&link), shown, "seed {seed}: {link}");

        // A code block has no digest, because its author may edit the text.
        let without_digest = |route: &Route| Route { view: View { digest: None, ..route.view }, ..route.clone() };
        for embed in &embeds {
            assert_eq!(without_digest(embed), without_digest(&link), "seed {seed}");
        }

        let run = playback.scenario();
        let preview = Excerpt::of_story(run, None, moment.until(run), usize::MAX).expect("no limit");
        assert_eq!(preview.world().digest(), shown.1, "seed {seed}: the preview of {link}");
    }
}

#[test]
fn an_author_at_a_stop_shares_its_caption() {
    let story = "raft 1\nat 0ms timeout S1\nat 100ms stop One.\nat 200ms note Two.\nat 200ms note More.\n\
                 at 300ms stop Three.\ncrash S1\nstop Four.\n";
    for (millis, edits_story, stop) in
        [(100, true, Some("1")), (200, true, Some("2")), (300, true, Some("4")), (101, true, None), (100, false, None)]
    {
        let mut playback = open(story);
        playback.seek(Time(millis * 1_000));
        for route in routes_of_all_forms(&playback, LinkedMoment::present(&playback, edits_story)) {
            assert_eq!((route.stop.as_deref(), route.view.at.is_some()), (stop, stop.is_none()), "{millis} ms");
        }
    }
}

#[test]
fn no_moment_of_an_exercise_is_shared_with_its_sample_solution() {
    for seed in 0..effort::runs(300) {
        let chance = &mut Chance::new(seed);
        let header = chance.pick(HEADERS);
        let task = format!("raft 1\nseed {seed}\n{header}goal S2 is down\ngiven 1\nat 5ms stop Go.\n");
        let sample = format!("at {}ms crash S2\nmark solved\nafter 1ms note Like this.\n", 6 + chance.below(200));
        let mut playback = open(&[&*task, &sample].concat());
        playback.seek(Time::millis(chance.below(300)));

        let moments =
            [LinkedMoment::present(&playback, false), LinkedMoment::Beginning, LinkedMoment::at(playback.now())];
        let of_slides = playback.shared_route(playback.route_to_moment());
        for route in moments.map(|moment| moment.route(&playback)).into_iter().chain([of_slides]) {
            assert_eq!(route.place, Place::Scenario(open(&task).scenario().clone()), "seed {seed}");
            assert_eq!(route.view.digest, None, "the digest is that of another run");
        }
        assert_eq!(playback.shared_scenario(), *open(&task).scenario());
        assert_eq!(
            playback.route_to_moment().place,
            Place::Scenario(playback.scenario().clone()),
            "the author keeps it"
        );
    }
}

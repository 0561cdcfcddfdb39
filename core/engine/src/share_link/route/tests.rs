//! Tests of routes: random ones are printed and parsed again, and written ones have their meaning.

use alloc::format;

use raft_core::{ServerId, Time};
use raft_sim_scenario::{Speed, parse};

use super::*;
use crate::share_link::{decode, deflated};
use crate::world::rng::Chance;

fn maybe<T>(chance: &mut Chance, draw: impl FnOnce(&mut Chance) -> T) -> Option<T> {
    chance.once_in(2).then(|| draw(chance))
}

fn any_name(chance: &mut Chance) -> String {
    (0..=chance.below(3)).map(|_| *chance.pick(&["a", "play", "7", "-b", "s2", "back"])).collect()
}

fn any_text(chance: &mut Chance) -> String {
    let pieces = ["a", " ", "\n", "&at=1s", "&&", "#play", "%26", ">= (", "日志", "~", ":", "\"", "."];
    (0..chance.below(8)).map(|_| *chance.pick(&pieces)).collect()
}

fn any_view(chance: &mut Chance) -> View {
    View {
        at: maybe(chance, |it| Time(it.below(9_000_000))),
        event: maybe(chance, |it| it.below(999)),
        digest: maybe(chance, |it| it.below(u64::MAX)),
        seed: maybe(chance, |it| it.below(999)),
        servers: maybe(chance, |it| 1 + it.below(9) as u32),
        select: maybe(chance, |_| ServerId(2)),
        speed: Speed::parse(chance.pick::<&str>(&["1/20", "5", "none"])),
        compare: None,
    }
}

/// Returns a route with a place that takes all parts, and without a way back.
fn any_plain_route(chance: &mut Chance) -> Route {
    let place = match chance.below(10) {
        0 => Place::Home,
        1 => Place::FreePlay,
        // Packing a scenario is slow.
        2 if chance.once_in(8) => {
            let text = format!("raft 1\nseed {}\nat {}us crash S1\n", chance.below(99), chance.below(999_999));
            Place::Scenario(Arc::new(parse(&text).expect("a scenario").scenario))
        }
        2 | 3 => Place::Text(any_text(chance)),
        9 => Place::Trial(any_name(chance)),
        kind => [Place::Demo, Place::Lesson, Place::Level, Place::Large, Place::Recording][kind as usize - 4](
            any_name(chance),
        ),
    };
    Route {
        view: if matches!(place, Place::Lesson(_) | Place::Level(_)) { View::default() } else { any_view(chance) },
        place,
        detour: maybe(chance, any_name),
        stop: maybe(chance, any_name),
        diagram: maybe(chance, |it| it.pick(DIAGRAMS).1),
        moves: maybe(chance, any_name),
        frame: maybe(chance, |it| it.pick(FRAMES).1),
        library_scenario: maybe(chance, any_name),
        trial: maybe(chance, any_name),
        answer: maybe(chance, any_name),
        typed_rule: maybe(chance, any_text),
        saved_story: maybe(chance, |_| "1f3a".into()),
        needs_program: chance.once_in(2),
        back: None,
        compared_until: maybe(chance, |it| Time(it.below(99_000_000))),
        overlay: maybe(chance, |it| it.pick(OVERLAYS).1.clone()),
    }
}

fn any_route(chance: &mut Chance) -> Route {
    let name = any_name(chance);
    match chance.below(20) {
        0 => Route::default(),
        1 => match chance.pick(OVERLAYS).1.clone() {
            Overlay::Library => Place::Library(String::new()).into(),
            overlay => overlay.into(),
        },
        2 => Overlay::Solved(format!("#solved={name}.t1.end")).into(),
        3 => Overlay::Exam(format!("#exam=2.{name}.easy.3.7")).into(),
        4 => Overlay::Sheet(format!("#sheet={name}.easy.1.0.A.0123abcd")).into(),
        5 => Overlay::PossibleLogs(format!("#logs={name}:1.2_0&no-op&ask")).into(),
        6 => Route { view: any_view(chance), ..Place::Src(format!("https://example.org/?a=1&in={name}")).into() },
        7 => Route { overlay: maybe(chance, |_| Overlay::Teach), ..Place::Library(name).into() },
        _ => Route { back: maybe(chance, any_plain_route).map(Box::new), ..any_plain_route(chance) },
    }
}

#[test]
fn a_printed_route_parses_to_the_same_value() {
    for seed in 0..effort::runs(1_000) {
        let route = any_route(&mut Chance::new(seed));
        let url = format!("https://example.org/raft/?lang=zh{route}");
        assert_eq!(Route::parse(&url).as_ref(), Ok(&route), "seed {seed}: {url}");
        if matches!(route.place, Place::Demo(_) | Place::Scenario(_)) {
            assert_eq!(decode(&url).map(|link| link.view), Ok(route.view), "the released reader: {url}");
        }
    }
}

#[test]
fn documents_have_short_links() {
    let story = "raft 1\nservers 3\ndrawn\nname S1 领导\nfirst-index 3\nat 0ms timeout S1\nat 1.5s stop Look.\n";
    let lesson = "raft 1\nshow logs # for now\nat 1.5s stop Look.\npress Go\n";
    let level = "raft 1\nlevel mine\nat 0ms timeout S1\n";
    let run = Arc::new(parse(story).expect("a story").scenario);
    for (text, place) in [
        (story, Place::Scenario(run.clone())),
        (lesson, Place::Text(lesson.into())),
        (level, Place::Text(level.into())),
    ] {
        let link = Route::from(place.clone()).to_string();
        assert!(link.starts_with("#s2.") && link.len() < deflated(text).len(), "{link}");
        assert_eq!(Route::parse(&link), Ok(place.into()));
        assert_eq!(decode(&link).is_ok(), text == story);
    }
}

#[test]
fn a_text_comes_back_to_the_letter() {
    for text in ["level a\nat 1000ms x\n", "level a\r\n", "level a", "level a\n\u{1}\n", "level a\nat 2s\nat 1s\n\n"] {
        let route = Route::from(Place::Text(text.into()));
        assert_eq!(Route::parse(&route.to_string()), Ok(route));
    }
}

#[test]
fn a_link_that_a_tool_has_changed_keeps_its_meaning() {
    for (given, meant) in [
        ("(https://example.org/#level=4).", "#level=4"),
        ("#lesson=copies&amp;stop=2, which I like", "#lesson=copies&stop=2"),
        ("https://example.org/%23level%3Danyone%26moves%3Dt1", "#level=anyone&moves=t1"),
        ("https://example.org/%23solved%3Danyone.t1.end", "#solved=anyone.t1.end"),
        ("demo=terms&later=1&at=1s", "#demo=terms&at=1s"),
        ("https://example.org/#play.", "#play"),
        ("#", ""),
    ] {
        assert_eq!(Route::parse(given).map(|route| route.to_string()).as_deref(), Ok(meant), "{given}");
    }
    let level = Route { moves: Some("t1".into()), ..Place::Text("a &b".into()).into() };
    assert_eq!(Route::parse("#text=a%20&b&moves=t1"), Ok(level));
}

#[test]
fn the_names_on_the_page_open_the_same_places_as_the_released_names() {
    for (typed, released) in [
        ("#sandbox", "#tools"),
        ("#sandbox&at=1s", "#tools&at=1s"),
        ("#whiteboard", "#board"),
        ("#whiteboard=figure-7", "#board=figure-7"),
        ("#demo=terms&in=sandbox", "#demo=terms&in=tools"),
        ("#demo=terms&in=whiteboard", "#demo=terms&in=board"),
    ] {
        assert_eq!(Route::parse(typed), Route::parse(released), "{typed}");
        assert_eq!(Route::parse(typed).map(|route| route.to_string()).as_deref(), Ok(released), "{typed}");
    }
}

#[test]
fn the_parts_after_a_text_can_have_any_order() {
    let route = Route::parse("#text=a%20&b&in=tools&at=1s").expect("a route");
    assert_eq!(route.place, Place::Text("a &b".into()));
    assert_eq!(Route::parse("#text=a%20&b&at=1s&in=tools"), Ok(route));
}

#[test]
fn an_invalid_part_is_refused_with_an_example() {
    let error = Route::parse("#demo=terms&in=tool").expect_err("no such layout");
    assert_eq!(error.to_string(), "the link has an invalid part \"in=tool\": write for example \"in=tools\"");
    for url in ["#home&rule=7", "#home&dialog=x", "#home&back=nothing", "#home&back=home~back:home", "#home&at=x"] {
        assert!(matches!(Route::parse(url), Err(LinkError::View { .. })), "{url}");
    }
}

#[test]
fn words_and_file_names_are_not_links() {
    for text in ["", "play", "demo", "s3.raft", "level=info", "https://example.org/", "#play with it", "issue #12"] {
        assert!(!Route::is_link(text), "{text}");
    }
    for text in ["#play", "#lesson=x", "s2.AB", "#s3.AB", "https://example.org/#logs=1_1", "#demo=terms&at=x"] {
        assert!(Route::is_link(text), "{text}");
    }
}

#[test]
fn the_parts_after_a_text_can_have_escaped_ampersands() {
    for link in ["#text=raft%201&stop=3", "#text=raft%201&at=1s&stop=3", "#text=raft%201&stop=3&at=1s"] {
        let route = Route::parse(&link.replace('&', "&amp;")).expect("a route");
        assert_eq!(route.stop.as_deref(), Some("3"));
        assert_eq!(route, Route::parse(link).expect("a route"));
    }
}

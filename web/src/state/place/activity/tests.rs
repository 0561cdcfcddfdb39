//! Tests of the transitions, and of the way from an activity to its URL and back.

use raft_library::levels;
use raft_sim_classroom::game::Game;
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_classroom::level::Level;
use raft_sim_scenario::text::Text;

use super::*;
use crate::state::learning::lesson_files;
use crate::state::learning::open_game::GameScene;
use crate::state::scenarios;

fn route(url: &str) -> Route {
    Route::parse(url).expect("a route")
}

fn lesson() -> Activity {
    let script = Arc::new(LessonScript::read(lesson_files::text("copies").expect("a file")).expect("a lesson"));
    let source = Place::Lesson("copies".into());
    Activity::Lesson(OpenLesson { number: Some(2), source, script, stop_index: 2, ..OpenLesson::default() })
}

fn level() -> Activity {
    let source = levels::source("anyone").expect("a file");
    let game = Game::read(Arc::new(Level::read(source).expect("a level")), "w11").expect("a move");
    let route = route("#level=anyone&moves=w11");
    let open = OpenGame { game, source: source.into(), scene: GameScene::Moves, route, title: Text::default() };
    Activity::Level(Arc::new(open))
}

fn answer(name: String) -> ShownAnswer {
    ShownAnswer { name, question: "Why?", text: "Because.".into(), lesson: None }
}

fn opened(url: &str, run: RunKind, is_embed: bool) -> Activity {
    let route = route(url);
    let library_scenario = library_scenario(&route).and_then(scenarios::name);
    let sandbox = Sandbox { library_scenario, answer: route.answer.clone().map(answer), ..Sandbox::default() };
    Activity::of_run(&route, sandbox, run, is_embed)
}

fn back_of(activity: &Activity) -> Option<String> {
    Some(activity.sandbox()?.back.as_ref()?.to_string())
}

#[test]
fn an_experiment_leads_back_to_its_lesson_or_level_even_after_other_runs() {
    for (left, url) in [(lesson(), "#lesson=copies&stop=3"), (level(), "#level=anyone&moves=w11")] {
        for experiment in [left.with_tools(), left.with_new_run(), left.with_tools().with_new_run().with_tools()] {
            assert_eq!((experiment.layout(false), back_of(&experiment).as_deref()), (Layout::Tools, Some(url)));
        }
    }
    assert_eq!(back_of(&Activity::Home.with_tools()), None);
}

#[test]
fn another_run_keeps_nothing_that_describes_the_last_one() {
    let last = opened("#demo=majority&answer=a&rule=31&back=demo:terms~at:1s", RunKind::Other, false);
    assert_eq!(back_of(&last.with_tools()).as_deref(), Some("#demo=terms&at=1s"));
    assert_eq!(last.with_new_run().sandbox(), Some(&Sandbox::default()));
}

#[test]
fn the_home_page_takes_only_its_own_run() {
    assert!(Activity::Home.with_tools().without_tools(RunKind::Home) == Some(Activity::Home));
    assert!(lesson().with_tools().without_tools(RunKind::Other).is_none());
    assert_eq!(opened("#demo=majority&in=home", RunKind::Other, false).layout(false), Layout::Tools);
}

#[test]
fn a_presentation_keeps_its_layout_except_in_a_level() {
    for activity in [Activity::Home, lesson(), lesson().with_tools()] {
        assert_eq!(activity.layout(true), Layout::Present);
    }
    assert_eq!(level().layout(true), Layout::Level);
}

#[test]
fn only_the_plain_link_to_an_exercise_differs_in_an_embed() {
    for (url, layouts) in [
        ("#demo=even-votes", [Layout::Exercise, Layout::Tools]),
        ("#demo=even-votes&at=1s", [Layout::Tools; 2]),
        ("#demo=even-votes&in=exercise", [Layout::Exercise; 2]),
    ] {
        assert_eq!(
            [false, true].map(|is_embed| opened(url, RunKind::Exercise, is_embed).layout(false)),
            layouts,
            "{url}"
        );
    }
}

#[test]
fn the_url_of_a_run_opens_the_same_activity_also_in_an_embed() {
    let sandboxes = (0..16).map(|bits| Sandbox {
        trial: None,
        mode: Mode::Auto(Tools::Shown),
        library_scenario: (bits & 1 != 0).then_some("terms"),
        answer: (bits & 2 != 0).then(|| answer("about".into())),
        saved_story: None,
        typed_rule: (bits & 4 != 0).then(|| "voters /".into()),
        back: lesson().way_back().filter(|_| bits & 8 != 0),
    });
    for with_tools in sandboxes.map(Activity::from) {
        for run in [RunKind::Home, RunKind::Exercise, RunKind::Other] {
            for activity in with_tools.without_tools(run).iter().chain([&with_tools]) {
                for place in ["#home", "#tools&at=1s", "#demo=terms", "#demo=terms&at=1s", "#text=raft%201&at=1s"] {
                    let url = activity.complete(route(place), run).to_string();
                    assert!([false, true].iter().all(|is_embed| opened(&url, run, *is_embed) == *activity), "{url}");
                }
            }
        }
    }
}

#[test]
fn only_a_link_without_a_moment_a_tool_or_another_frame_asks_for_the_story() {
    for rest in ["", "&stop=2", "&seed=3&servers=5", "&in=answer&answer=about", "&dialog=library"] {
        assert!(asks_for_story(&route(&["#demo=terms", rest].concat())), "{rest}");
    }
    for rest in "at=0ms event=3 select=S1 speed=1/5 compare=pre-vote.off.on in=tools in=board answer=term".split(' ') {
        assert!(!asks_for_story(&route(&["#demo=terms&", rest].concat())), "{rest}");
    }
}

#[test]
fn a_linked_file_has_a_stop_unless_its_own_url_takes_it() {
    let stop = Route { stop: Some("2".into()), ..Place::Src("a.raft?b=1".into()).into() };
    assert_eq!(route(&stop.to_string()), stop);
    assert_eq!(route("#src=a.raft?b=1&stop=2"), Place::Src("a.raft?b=1&stop=2".into()).into());
}

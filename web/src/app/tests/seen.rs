//! The page as its user sees it: plain values that two pages can compare.

use raft_core::Time;
use raft_sim_engine::share_link::route::Overlay;
use raft_sim_scenario::{Scenario, format, format_action};

use crate::exercise::rule_work;
use crate::library::next_story;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::place::screen_route;
use crate::state::playback::{Pace, Playback};
use crate::state::run::open_run::{Role, Servers};

/// The screen, without all that a reload may forget: the selection, an open card, a notice and Undo.
#[derive(Clone, PartialEq, Debug)]
pub struct Seen {
    pub place: SeenPlace,
    /// `None` in a layout that shows no run.
    pub run: Option<SeenRun>,
    pub moment: Option<SeenMoment>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct SeenPlace {
    /// The layout behind a presentation.
    pub layout: Layout,
    /// The open dialog, if it has a URL.
    pub dialog: Option<Overlay>,
    /// The URL of a lesson's stop, a level's moves or the library's section.
    pub fixed_route: Option<String>,
    pub library_scenario: Option<&'static str>,
    pub trial: Option<&'static str>,
    pub saved_story: Option<String>,
    pub back_link: Option<String>,
    pub next_story: Option<&'static str>,
    /// The expressions in the fields of a rule exercise.
    pub typed_rules: Option<String>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct SeenRun {
    pub script: Script,
    pub name: String,
    /// The name, the first difference and the script of each other branch.
    pub branches: Vec<(String, Time, Script)>,
    pub servers: Servers,
    pub role: &'static str,
    /// The exercise that a student has begun.
    pub exercise: Option<Script>,
    /// The speed, which only the sandbox offers.
    pub pace: Option<Pace>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct SeenMoment {
    pub time: Time,
    pub digest: u64,
    /// The position in the viewer.
    pub stop: Option<usize>,
    /// True if the viewer's main button is *Show the answer*; `None` unless a question waits for a choice.
    pub shows_answer: Option<bool>,
}

/// A scenario as the user sees it.
#[derive(Clone, PartialEq, Debug)]
pub struct Script {
    pub text: String,
    pub shown_texts: Vec<String>,
}

impl Script {
    pub fn of(scenario: &Scenario) -> Script {
        let mut unlisted = scenario.clone();
        unlisted.labels.supplied.clear();
        let shown = scenario.actions().filter(|action| action.is_remark() && !action.is_hidden());
        Script { text: format(&unlisted), shown_texts: shown.map(format_action).collect() }
    }
}

impl Seen {
    pub fn of(page: Page) -> Seen {
        let place = SeenPlace::of(page);
        let shows_run = !matches!(place.layout, Layout::Library | Layout::Missing);
        Seen {
            run: shows_run.then(|| page.read(|playback| SeenRun::of(playback, place.layout))),
            moment: shows_run.then(|| page.read(SeenMoment::of)),
            place,
        }
    }
}

impl SeenPlace {
    fn of(page: Page) -> SeenPlace {
        let activity = page.activity();
        let layout = activity.layout(false);
        let sandbox = activity.sandbox().cloned().unwrap_or_default();
        let has_rule_fields = matches!(layout, Layout::Exercise | Layout::Tools) && rule_work::has_task(page);
        SeenPlace {
            layout,
            dialog: screen_route::overlay(page),
            fixed_route: activity.fixed_route().map(|route| route.to_string()),
            library_scenario: sandbox.library_scenario,
            trial: sandbox.trial.map(|trial| trial.name),
            saved_story: sandbox.saved_story,
            back_link: sandbox.back.map(|back| back.to_string()),
            next_story: if layout == Layout::Viewer {
                next_story::of_open_story(page).map(|(name, _)| name)
            } else {
                None
            },
            typed_rules: has_rule_fields.then(|| rule_work::watch_draft(page)),
        }
    }
}

impl SeenRun {
    fn of(playback: &Playback, layout: Layout) -> SeenRun {
        // All branches have the names and the look of the open one.
        let script = |scenario: &Scenario| Script::of(&scenario.relabelled(&Scenario::default()));
        let branches = playback.branches().iter().map(|it| (it.name.clone(), it.from, script(&it.scenario)));
        let role: &Role = playback.role();
        SeenRun {
            script: Script::of(playback.scenario()),
            name: playback.name().into(),
            branches: branches.collect(),
            servers: playback.servers(),
            role: role.stored_name(),
            exercise: role.exercise().map(|exercise| Script::of(exercise)),
            pace: if layout == Layout::Tools { playback.pace } else { None },
        }
    }
}

impl SeenMoment {
    fn of(playback: &Playback) -> SeenMoment {
        use crate::state::learning::quiz::Halt;

        let is_asked = matches!(playback.halt(), Some(Halt::Asked(asked)) if !asked.given && asked.written().is_none());
        SeenMoment {
            time: playback.now(),
            digest: playback.world().digest(),
            stop: playback.reader().map(|reader| reader.bookmark().position),
            shows_answer: (playback.reader().is_some() && is_asked).then(|| playback.reveals_answer()),
        }
    }
}

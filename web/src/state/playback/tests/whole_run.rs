//! A law: whatever kind of run is open and however the user changes it, Undo, Back, a link and *Saved work* each bring
//! back all of it, and nothing that the user has made is lost. `FIRST_SEED=7` begins with that walk.

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

use raft_core::Time;
use raft_library::counterexamples::known_runs;
use raft_sim_classroom::exercise::{Exercise, Verdict};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::{Action, Scenario, format, format_action, parse};

use super::stand_in::settle;
use crate::editor::Draft;
use crate::saved::{SavedRun, SavedRunList};
use crate::state::playback::{BranchEdit, Edit, Playback, Travel};
use crate::state::run::first_run;
use crate::state::run::open_run::{OpenRun, Role, Servers};
use crate::state::scenarios;

const OPERATIONS_PER_WALK: usize = 10;

const ACTIONS: &[&str] =
    &["crash S1", "crash S2", "restart S1", "crash leader", "isolate S3", "heal", "timeout S2", "write x=1"];
/// No program can play the last one.
const SETTINGS: &[&str] = &["set loss 10%", "set latency 30ms", "set pre-vote on"];
const BUGS: &[&str] = &["double-vote", "no-dedup"];
const RULES: &[&str] = &["", "rule majority = voters / 2", "rule majority = 1 + voters / 2"];

const STORIES: &[&str] = &["first-election", "leader-crash", "split-vote", "double-vote", "figure-8", "stale-read"];
const DRAWN_STORY: &str = "raft 1\ndrawn\nservers 3\nname S1 Ann\nset network manual\n\
                           at 0ms timeout S1\nat 0ms stop Ann asks.\npoint S1\nat 0ms settle\nat 0ms stop Ann leads.\n";
const EXERCISES: &[&str] = &[
    "raft 1\nservers 3\ngoal no leader within 1s\nallow 1 crash\nwhen leader stop Your turn.\n",
    "raft 1\nservers 4\nrule majority = voters / 2\ngoal rule majority\nat 0ms timeout S1\n",
];

static FINDING: LazyLock<Scenario> = LazyLock::new(|| {
    let rules = read("raft 1\nrule may-vote-for = true").rules;
    read(&format(&known_runs(&rules).finish().expect("a counterexample").supplied_from(0)))
});

fn read(text: &str) -> Scenario {
    parse(text).unwrap_or_else(|mistake| panic!("{mistake}\n{text}")).scenario
}

fn story(name: &str) -> Scenario {
    read(scenarios::find(name).expect(name).text)
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Start {
    Sandbox,
    LibraryStory,
    DrawnStory,
    Exercise,
    Finding,
    Program,
}

impl Start {
    const ALL: [Start; 6] =
        [Start::Sandbox, Start::LibraryStory, Start::DrawnStory, Start::Exercise, Start::Finding, Start::Program];

    /// Returns the scenario, and whether its texts come from the library or a search.
    fn scenario(self, chance: &mut Chance) -> (Scenario, bool) {
        match self {
            Start::Program if chance.once_in(2) => (story("first-election"), true),
            Start::Sandbox if chance.once_in(3) => (first_run::with_value(), false),
            Start::Sandbox | Start::Program => (read(&format!("raft 1\nservers 3\nseed {}", chance.below(99))), false),
            Start::LibraryStory => (story(chance.pick::<&str>(STORIES)), true),
            Start::DrawnStory => (read(DRAWN_STORY), false),
            Start::Exercise => (read(chance.pick::<&str>(EXERCISES)), false),
            Start::Finding => (FINDING.clone(), true),
        }
    }
}

/// The open branch as the user sees it.
#[derive(Clone, PartialEq, Debug)]
struct SeenBranch {
    moment: (Time, u64),
    digest: u64,
    listed_events: Vec<String>,
    script: Script,
    verdict: Option<Verdict>,
}

/// A scenario as the user sees it.
#[derive(Clone, PartialEq, Debug)]
struct Script {
    text: String,
    shown_texts: Vec<String>,
    has_program: bool,
}

/// The whole run as the user sees it.
#[derive(Clone, PartialEq, Debug)]
struct Seen {
    open: SeenBranch,
    name: String,
    branches: Vec<(String, Time, Script)>,
    servers: Servers,
    role: Role,
}

impl Script {
    fn of(scenario: &Scenario) -> Script {
        let mut unlisted = scenario.clone();
        unlisted.labels.supplied.clear();
        let shown = scenario.actions().filter(|action| action.is_remark() && !action.is_hidden());
        let has_program = scenario.programs.are_needed();
        Script { text: format(&unlisted), shown_texts: shown.map(format_action).collect(), has_program }
    }
}

impl SeenBranch {
    fn of(playback: &Playback) -> SeenBranch {
        let listed = &playback.history.listed[..playback.history.current(playback.record_count())];
        SeenBranch {
            moment: (playback.now(), playback.world().events()),
            digest: playback.world().digest(),
            listed_events: listed.iter().map(|item| format!("{:?}", item.record)).collect(),
            script: Script::of(playback.scenario()),
            verdict: Verdict::of_attempt(playback.scenario()),
        }
    }
}

impl Seen {
    fn of(playback: &Playback) -> Seen {
        // All branches have the names and the look of the open one.
        let branches =
            playback.branches().iter().map(|it| (it.name.clone(), it.end, Script::of(&it.scenario.without_labels())));
        Seen {
            open: SeenBranch::of(playback),
            name: playback.name().into(),
            branches: branches.collect(),
            servers: playback.servers(),
            role: playback.role().clone(),
        }
    }

    fn names(&self) -> BTreeSet<&str> {
        let all = self.branches.iter().map(|(name, ..)| name.as_str()).chain([self.name.as_str()]);
        all.filter(|name| !name.is_empty()).collect()
    }
}

/// Opens a run at the moment of a link, as the page does.
fn open(run: OpenRun, view: View) -> Playback {
    let mut playback = Playback::open(run);
    playback.open_view(view);
    settle(&mut playback);
    playback
}

fn read_link(link: &str) -> (Arc<Scenario>, Route) {
    let route = Route::parse(link).expect("a link");
    let Place::Scenario(scenario) = route.place.clone() else { panic!("{link} has no run") };
    (scenario, route)
}

struct Walk {
    playback: Playback,
    chance: Chance,
    /// The scenario as it was opened.
    original: Scenario,
    /// False once the user has deleted the line `supplied`, or if the run never had supplied texts.
    has_supplied_texts: bool,
    /// True once the user has been told that their run is another exercise.
    is_other_exercise: bool,
    log: Vec<String>,
}

impl Walk {
    fn begin(seed: u64) -> Walk {
        let mut chance = Chance::new(seed);
        let start = Start::ALL[seed as usize % Start::ALL.len()];
        let (original, has_supplied_texts) = start.scenario(&mut chance);

        let mut playback = Playback::new(original.clone());
        match start {
            Start::Program => playback.edit(Edit::UseProgram),
            Start::Exercise => playback.show_readers_turn(),
            _ => _ = playback.seek(Time::millis(chance.below(600))),
        }
        settle(&mut playback);

        let log = vec![format!("seed {seed}: {start:?}")];
        Walk { playback, chance, original, has_supplied_texts, is_other_exercise: false, log }
    }

    #[track_caller]
    fn check_same<T: PartialEq + std::fmt::Debug>(&self, found: &T, expected: &T, what: &str) {
        // The whole values would fill several screens.
        let [found_lines, expected_lines] = [found, expected].map(|value| move || format!("{value:#?}"));
        if found != expected {
            let (found, expected) = (found_lines(), expected_lines());
            let difference = found.lines().zip(expected.lines()).find(|(found, expected)| found != expected);
            panic!("{what}: found and expected {difference:#?}\n{}", self.report());
        }
    }

    fn report(&self) -> String {
        format!("{}\n{}", self.log.join("\n"), format(self.playback.scenario()))
    }

    fn note(&mut self, operation: &str) {
        self.log.push(format!("at {}, event {}: {operation}", self.playback.now(), self.playback.world().events()));
    }

    fn operate(&mut self) {
        let before = Seen::of(&self.playback);
        let Some(edit) = self.choose_edit() else { return self.move_in_time() };
        let is_step = !matches!(edit, Edit::Travel(_) | Edit::Branch(_));
        let renames = matches!(edit, Edit::Branch(BranchEdit::Rename(..)));

        let result = self.playback.apply(edit);
        settle(&mut self.playback);
        let after = Seen::of(&self.playback);
        let Ok(applied) = result else { return self.check_same(&after, &before, "a refusal has changed the run") };
        self.is_other_exercise |= applied.is_other_exercise;

        assert!(renames || after.names().is_superset(&before.names()), "a named branch is lost\n{}", self.report());
        if applied.is_undo_step {
            self.check_travel(Travel::Undo, &before);
            self.check_travel(Travel::Redo, &after);
        } else if is_step {
            self.check_same(&after.open.script, &before.open.script, "a change has no way back");
        }
    }

    fn move_in_time(&mut self) {
        if self.chance.once_in(3) {
            self.note("step");
            self.playback.step(self.chance.below(12) as i64 - 4);
        } else {
            let time = self.playback.now().since(Time::millis(400)) + Time::millis(self.chance.below(900));
            self.note(&format!("seek {time}"));
            self.playback.seek(time);
        }
        settle(&mut self.playback);
    }

    /// Returns `None` for a move in time.
    fn choose_edit(&mut self) -> Option<Edit> {
        let run = Scenario::clone(self.playback.scenario());
        let number = self.log.len();
        let branch = self.chance.below(self.playback.branches().len() as u64 + 1).checked_sub(1).map(|it| it as usize);

        let edit = match self.chance.below(22) {
            0..4 => self.action(ACTIONS),
            4 => self.action(SETTINGS),
            5 | 6 => {
                let bugs = if run.bugs.is_empty() { Bug::find(self.chance.pick::<&str>(BUGS)) } else { None };
                Edit::Rules { bugs: Vec::from_iter(bugs), rules: run.rules }
            }
            7 => Edit::Rules { bugs: run.bugs, rules: read(&format!("raft 1\n{}", self.chance.pick(RULES))).rules },
            8 | 9 => return self.typed_text(),
            10 => Edit::AddStop(format!("Mine {number}.")),
            11 => {
                let captions = self.playback.captions();
                let (line, _) = captions.get(self.chance.below(captions.len() as u64 + 1) as usize)?;
                Edit::Caption(*line, if self.chance.once_in(2) { String::new() } else { format!("Mine {number}.") })
            }
            12 => Edit::TakeBranch(branch?),
            13 => Edit::Branch(BranchEdit::Rename(branch, format!("Name {number}"))),
            14 | 15 => Edit::Travel(*self.chance.pick(&[Travel::Undo, Travel::Undo, Travel::Redo])),
            16 if self.chance.once_in(2) => Edit::UseProgram,
            16 => Edit::Variant(Box::new(Scenario { seed: run.seed + 1, ..run })),
            _ => return None,
        };

        let description: String = format!("{edit:?}").chars().take(100).collect();
        self.note(&description);
        Some(edit)
    }

    fn action(&mut self, choices: &[&str]) -> Edit {
        Edit::Act(read(&format!("raft 1\nat 0ms {}", self.chance.pick(choices))).steps.remove(0).actions)
    }

    /// Changes one line in the Text tab.
    fn typed_text(&mut self) -> Option<Edit> {
        let mut draft = Draft::of(self.playback.scenario(), None);
        let seed = *self.chance.pick(&[self.original.seed, self.original.seed + 1]);
        let (keyword, line) = match self.chance.below(7) {
            0..3 => ("seed ", format!("seed {seed}")),
            3 => ("title ", format!("title Title {}", self.log.len())),
            4 => ("supplied ", String::new()),
            _ => ("", format!("after {}ms heal", 1 + self.chance.below(300))),
        };
        self.note(&format!("type “{line}” for “{keyword}”"));
        self.has_supplied_texts &= keyword != "supplied ";

        let mut lines: Vec<&str> =
            draft.text.lines().filter(|it| keyword.is_empty() || !it.starts_with(keyword)).collect();
        let header = lines.iter().position(|line| line.starts_with("raft 1")).expect("the first line") + 1;
        lines.insert(if keyword.is_empty() { lines.len() } else { header }, &line);
        draft.write(lines.join("\n"));
        Some(Edit::Type(Box::new(draft.typed_scenario()?)))
    }

    fn check_travel(&mut self, travel: Travel, expected: &Seen) {
        self.playback.edit(Edit::Travel(travel));
        settle(&mut self.playback);
        self.check_same(&Seen::of(&self.playback), expected, &format!("{travel:?}"));
    }

    fn check_ways_back(&self) {
        let shown = Seen::of(&self.playback);
        let link = self.playback.route_to_moment().to_string();

        let back = open(self.playback.open_run(), self.playback.url_view());
        self.check_same(&Seen::of(&back), &shown, "leaving and coming back");

        let saved = SavedRun { name: "Run".into(), ..SavedRun::of(link.clone(), &self.playback.open_run().extras) };
        let stored = SavedRunList { runs: vec![saved], ..SavedRunList::default() }.text();
        let saved = SavedRunList::read(&stored).unwrap_or_else(|why| panic!("{why}\n{}", self.report())).runs.remove(0);
        let (scenario, route) = read_link(&saved.link);
        let reopened =
            open(OpenRun::of_stored(scenario.clone(), saved.extras.extras(), route.needs_program, true), route.view);
        self.check_same(&Seen::of(&reopened), &shown, "the saved run");

        self.check_same(&route.needs_program, &shown.open.script.has_program, "the link says that it lacks a program");
        if !route.needs_program {
            let linked = open(OpenRun::new(scenario), route.view);
            self.check_same(&SeenBranch::of(&linked), &shown.open, "the link");
        }
        self.check_verdict(&link, shown.open.verdict.as_ref());
    }

    /// The page may call a run solved only if the teacher's own file does, or if it has called it another exercise.
    fn check_verdict(&self, link: &str, shown: Option<&Verdict>) {
        if let Some(exercise) = Exercise::new(self.original.clone())
            && !self.is_other_exercise
        {
            let graded = exercise.grade(link).verdict.is_solved();
            self.check_same(&shown.is_some_and(Verdict::is_solved), &graded, "the page and the grader");
        }
    }

    /// The user's captions are always shown, and those of the library or a search never with another setup.
    fn check_texts(&self) {
        let run = self.playback.scenario();
        let is_own = |action: &Action| action.revealed().caption().is_some_and(|text| text.starts_with("Mine "));
        assert!(!run.actions().any(|it| is_own(it) && it.is_hidden()), "an own caption is hidden\n{}", self.report());

        let setup = |run: &Scenario| (run.seed, run.bugs.clone(), run.rules.clone(), run.programs.are_needed());
        if self.has_supplied_texts && setup(run) != setup(&self.original) {
            let is_false = |action: &Action| action.caption().is_some() && !is_own(action);
            assert!(!run.actions().any(is_false), "a caption describes another run\n{}", self.report());
        }
    }
}

#[test]
fn every_way_back_brings_the_whole_run_and_nothing_is_lost() {
    let first = std::env::var("FIRST_SEED").map_or(0, |seed| seed.parse().expect("a number"));
    for seed in first..first + effort::runs(2_000) {
        let mut walk = Walk::begin(seed);
        for _ in 0..OPERATIONS_PER_WALK {
            walk.operate();
            walk.check_texts();
            walk.check_ways_back();
        }
    }
}

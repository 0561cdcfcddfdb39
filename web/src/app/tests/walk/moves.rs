//! The places at which a walk starts, and its moves. A move whose control is not on the screen does nothing.

use raft_core::Time;
use raft_library::levels;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::{Change, Scenario, Scope, Set, parse};

use super::marks::Thing;
use crate::app::chunks::{COURSE, TOOLS};
use crate::app::tests::{Tab, rule_exercises};
use crate::exercise::{current, rule_work};
use crate::host::memory::{Downloads, Room};
use crate::saved::shelf::Shelf;
use crate::signal::*;
use crate::state::keymap::KEYS;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::{BranchEdit, Edit};
use crate::state::recent::offer;
use crate::state::scenarios;
use crate::{course, game, whiteboard};

/// The URL of a file on another site, and its text.
pub const FILE: (&str, &str) = ("https://example.org/own.raft", OWN_STORY);

const OWN_STORY: &str =
    "raft 1\ntitle My story\nservers 3\nwhen leader\n  note A leader.\n  write x=1\nwhen C1 got ok\n  note Saved.\n";
const DRAWN_STORY: &str = "raft 1\ndrawn\nservers 3\nname S1 Ann\nset network manual\n\
                           at 0ms timeout S1\nat 0ms stop Ann asks.\npoint S1\nat 0ms settle\nat 0ms stop Ann leads.\n";
const OWN_EXERCISE: &str =
    "raft 1\nservers 3\ngoal no leader within 1s\nallow 2 crashes\nwhen leader stop Your turn.\n";
const HOMEWORK: &str =
    "raft 1\ntitle Homework\nservers 3\ngoal no leader\nat 0ms timeout S1\nat 200ms ask text \"Why?\"\n";
const SOLVED_HOMEWORK: &str = "raft 1\ntitle Solved\nservers 3\ngoal no leader\ngiven 2\nat 0ms timeout S1\n\
                               at 200ms ask text \"Why?\" = \"A secret.\"\nat 300ms write x=secret\nat 400ms crash S1\n";
const SOLVED_RULE: &str = "raft 1\ntitle Solved rule\nservers 4\nrule majority = voters / 2\ngoal rule majority\ngiven 1\n\
                           at 0ms ask text \"Why?\" = \"A secret.\"\n";
const STORY_WITH_QUESTION: &str =
    "raft 1\ntitle Think\nservers 3\nat 0ms ask text \"Why?\"\nwhen leader stop A leader.\n";

/// A link to something that the page can open.
#[derive(Clone, Copy, Debug)]
pub enum Link {
    Plain(&'static str),
    /// The first level of the game.
    Level,
    /// The share link of a story of the library.
    SharedStory(&'static str),
    OwnStory,
    DrawnStory,
    OwnExercise,
    OwnRuleExercise(Frame),
    Homework,
    /// A teacher's own link, with the sample solution.
    SolvedHomework(Frame),
    SolvedRule,
    StoryWithQuestion,
    File,
}

/// Each activity is among them.
const LINKS: &[Link] = &[
    Link::Plain(""),
    Link::Plain("#tools"),
    Link::Plain("#demo=first-election"),
    Link::Plain("#library"),
    Link::Plain("#board"),
    Link::Plain("#lesson=one-vote"),
    Link::Level,
    Link::Plain("#demo=two-leaders"),
    Link::Plain("#demo=majority"),
    Link::Plain("#demo=first-election&stop=3"),
    Link::Plain("#demo=leader-crash&at=400ms"),
    Link::Plain("#demo=leader-crash&seed=5"),
    Link::Plain("#demo=terms&answer=about"),
    Link::Plain("#library=elections"),
    Link::Plain("#teach"),
    Link::Plain("#demo=no-such-story"),
    Link::SharedStory("leader-crash"),
    Link::OwnStory,
    Link::DrawnStory,
    Link::OwnExercise,
    Link::OwnRuleExercise(Frame::Exercise),
    Link::OwnRuleExercise(Frame::Tools),
    Link::Homework,
    Link::SolvedHomework(Frame::Exercise),
    Link::SolvedHomework(Frame::Tools),
    Link::SolvedRule,
    Link::StoryWithQuestion,
    Link::File,
];

impl Link {
    pub fn fragment(self) -> String {
        let place = match self {
            Link::Plain(fragment) => return fragment.into(),
            Link::OwnRuleExercise(frame) => return rule_exercises::link(frame),
            Link::Level => Place::Level(levels::NAMES[0].into()),
            Link::SharedStory(name) => shared(scenarios::find(name).expect("a story").text),
            Link::OwnStory => shared(OWN_STORY),
            Link::DrawnStory => shared(DRAWN_STORY),
            Link::OwnExercise => shared(OWN_EXERCISE),
            Link::Homework => shared(HOMEWORK),
            Link::SolvedHomework(frame) => {
                return Route { frame: Some(frame), ..shared(SOLVED_HOMEWORK).into() }.to_string();
            }
            Link::SolvedRule => shared(SOLVED_RULE),
            Link::StoryWithQuestion => shared(STORY_WITH_QUESTION),
            Link::File => Place::Src(FILE.0.into()),
        };
        Route::from(place).to_string()
    }
}

fn shared(text: &str) -> Place {
    Place::Scenario(parse(text).expect("a scenario").scenario.into())
}

/// The first link of a walk, and the browser that opens it.
#[derive(Debug)]
pub struct Start {
    pub link: Link,
    pub downloads: Downloads,
    pub room: Room,
    pub is_phone: bool,
    /// True if the user mostly works on one run. Otherwise they wander.
    stays: bool,
}

impl Start {
    pub fn random(seed: u64, chance: &mut Chance) -> Start {
        Start {
            link: LINKS[seed as usize % LINKS.len()],
            downloads: *chance.pick(&[Downloads::Arrive, Downloads::Arrive, Downloads::Held, Downloads::Needless]),
            room: if chance.once_in(8) { Room::Forbidden } else { Room::Plenty },
            is_phone: chance.once_in(4),
            stays: chance.once_in(2),
        }
    }
}

/// Something that happens to the page.
#[derive(Clone, Debug)]
pub enum Move {
    /// The user presses a key.
    Key(&'static str),
    /// The user clicks a control.
    Click(Control),
    /// The user makes one of the things that the screen offers. The number chooses it, and is its mark.
    Make(u64),
    /// The user closes the tab, and opens the link of its document in a new one, or else the home page.
    ComeBack,
    /// The user follows a link of the page.
    Follow(Link),
    /// The user opens the present run once more, by its link.
    FollowOwnUrl,
    /// The user types a URL.
    Type(Link),
    Back,
    Forward,
    Reload,
    /// The user goes to the other tab, which opens at this tab's URL the first time.
    SwitchTab,
    /// Milliseconds pass.
    Wait(u64),
    SetDownloads(Downloads),
    /// The oldest held download arrives.
    Deliver,
    /// The held downloads fail, and the user gives up.
    FailDownloads,
    /// The tools arrive, which the loader has fetched by itself.
    ToolsArrive,
    SetRoom(Room),
}

/// A control of a view.
#[derive(Clone, Copy, Debug)]
pub enum Control {
    Scrub(u64),
    ModeSwitch,
    Experiment,
    ReadStory,
    EditStory,
    BackLink,
    Answer(usize),
    NextStop,
    LevelMove(usize),
    Caption(&'static str),
    Loss(u32),
    Seed(u64),
    NameBranch(&'static str),
    TakeBranch,
    DeleteBranch,
    TypeRule(&'static str),
    CheckRule,
    StartOver,
    Save,
    OpenSaved,
    Continue,
}

/// The keys that change most.
const MAIN_KEYS: &[&str] = &["w", "w", "c", " ", "ArrowRight", "ArrowLeft", "Control+z", "Control+Shift+z", "Escape"];
const RULES: &[&str] = &["1", "voters / 2 + 1", "voters", "voters +"];

impl Move {
    pub fn random(start: &Start, chance: &mut Chance) -> Move {
        let is_work = chance.below(10) < if start.stays { 7 } else { 4 };
        if is_work { Move::work(chance) } else { Move::wander(chance) }
    }

    fn work(chance: &mut Chance) -> Move {
        match chance.below(9) {
            0 | 1 => Move::Key(chance.pick::<&str>(MAIN_KEYS)),
            2 => Move::Key(chance.pick(KEYS).keys[0]),
            3..6 => Move::Make(100_000 + chance.below(900_000)),
            _ => Move::Click(Control::random(chance)),
        }
    }

    fn wander(chance: &mut Chance) -> Move {
        match chance.below(23) {
            0..3 => Move::Follow(*chance.pick(LINKS)),
            3 => Move::FollowOwnUrl,
            4 => Move::Type(*chance.pick(LINKS)),
            5..9 => Move::Back,
            9 | 10 => Move::Forward,
            11 => Move::Reload,
            12 => Move::SwitchTab,
            13 | 14 => Move::Wait(*chance.pick(&[400, 2_000])),
            15 => Move::SetDownloads(*chance.pick(&[Downloads::Held, Downloads::Arrive])),
            16 => Move::Deliver,
            17 => Move::FailDownloads,
            18 => Move::ToolsArrive,
            19 => Move::SetRoom(*chance.pick(&[Room::Full, Room::Plenty])),
            _ => Move::ComeBack,
        }
    }

    /// Returns true for Undo and Redo.
    pub fn is_undo(&self) -> bool {
        matches!(self, Move::Key(key) if key.starts_with("Control+"))
    }

    /// Returns true if it can delete or undo a thing.
    pub fn takes_back(&self, thing: Thing) -> bool {
        match self {
            Move::Key(key) => self.is_undo() || (*key == "ArrowLeft" && thing == Thing::LevelMove),
            Move::Click(Control::DeleteBranch) => true,
            Move::Click(Control::TypeRule(_)) => thing == Thing::Rule,
            Move::Click(Control::Caption(_)) => matches!(thing, Thing::Caption | Thing::HalfTypedCaption),
            _ => false,
        }
    }

    /// Returns true if it cannot lead to another document.
    pub fn stays_on_document(&self) -> bool {
        match self {
            Move::Key(key) => MAIN_KEYS.contains(key) && !key.starts_with("Arrow"),
            Move::Click(control) => {
                !matches!(control, Control::BackLink | Control::NextStop | Control::OpenSaved | Control::Continue)
            }
            Move::Follow(_) | Move::FollowOwnUrl | Move::Type(_) | Move::Back | Move::Forward => false,
            _ => true,
        }
    }
}

impl Control {
    fn random(chance: &mut Chance) -> Control {
        let number = chance.below(4);
        let controls = [
            Control::Scrub(number * 150),
            Control::Scrub(number * 150),
            Control::ModeSwitch,
            Control::Experiment,
            Control::ReadStory,
            Control::EditStory,
            Control::BackLink,
            Control::Answer(number as usize),
            Control::NextStop,
            Control::LevelMove(number as usize),
            Control::Caption(["Look.", "And now?"][number as usize % 2]),
            Control::Loss(number as u32 * 5),
            Control::Seed(number + 2),
            Control::NameBranch(["mine", "other"][number as usize % 2]),
            Control::NameBranch(["mine", "other"][number as usize % 2]),
            Control::TakeBranch,
            Control::DeleteBranch,
            Control::TypeRule(RULES[number as usize]),
            Control::CheckRule,
            Control::StartOver,
            Control::Save,
            Control::OpenSaved,
            Control::Continue,
        ];
        *chance.pick(&controls)
    }

    /// Does what the view of the control does.
    pub fn click(self, tab: &Tab) {
        // The controls of the tools need their chunk.
        let needs_tools = matches!(self, Control::Loss(_) | Control::Seed(_) | Control::Save | Control::OpenSaved);
        tab.act(|page| {
            if page.dialog.get().is_none() && (!needs_tools || TOOLS.get().is_some()) {
                self.click_in(page, page.layout.get());
            }
        });
    }

    fn click_in(self, page: Page, layout: Layout) {
        let is_sandbox = layout == Layout::Tools;
        let has_branches = page.branches.get() > 0;
        let has_rule_card = matches!(layout, Layout::Exercise | Layout::Tools) && COURSE.get().is_some();
        let has_rule_task = has_rule_card && rule_work::has_task(page);

        match self {
            Control::Scrub(millis) if matches!(layout, Layout::Tools | Layout::Start | Layout::Exercise) => {
                page.pause();
                page.seek(Time::millis(millis));
            }
            Control::ModeSwitch if layout == Layout::Whiteboard => page.go_auto(),
            Control::ModeSwitch if matches!(layout, Layout::Tools | Layout::Exercise) => page.go_by_hand(),
            Control::Experiment if matches!(layout, Layout::Viewer | Layout::Lesson | Layout::Answer) => {
                page.experiment()
            }
            Control::Experiment if matches!(layout, Layout::Start | Layout::Exercise) => page.show_tools(),
            Control::ReadStory if matches!(layout, Layout::Tools | Layout::Whiteboard) && page.can_open_in_viewer() => {
                page.open_in_viewer(0);
            }
            Control::EditStory if layout == Layout::Viewer && page.can_edit_story() => page.edit_story(),
            Control::EditStory if page.takes_captions() => page.toggle_story_editor(),
            Control::BackLink => {
                if let Some(back) = page.activity().sandbox().and_then(|sandbox| sandbox.back.clone()) {
                    page.go(*back);
                }
            }
            Control::Answer(index) if page.halt.get().is_some() && layout != Layout::Library => page.answer(index),
            Control::NextStop if layout == Layout::Lesson => course::navigation::advance(page, None),
            Control::LevelMove(index) if layout == Layout::Level => {
                let moves = page.game.get().map(|open| open.game.moves()).unwrap_or_default();
                if let Some(next) = moves.get(index) {
                    game::table::play(page, *next);
                }
            }
            Control::Caption(text) if has_caption_field(page, layout) => {
                whiteboard::stops::current(page).keep(page, text, None);
            }
            Control::Loss(percent) if is_sandbox => {
                page.set_all(vec![Set { change: Change::Loss(percent), on: Scope::All }]);
            }
            Control::Seed(seed) if is_sandbox => {
                page.enter_variant(Scenario { seed, ..Scenario::clone(&page.scenario()) }, Time::ZERO, false);
            }
            Control::NameBranch(name) if is_sandbox => {
                _ = page.apply(Edit::Branch(BranchEdit::Rename(None, name.into())))
            }
            Control::TakeBranch if is_sandbox && has_branches => _ = page.apply(Edit::TakeBranch(0)),
            Control::DeleteBranch if is_sandbox && has_branches => _ = page.apply(Edit::Branch(BranchEdit::Delete(0))),
            Control::TypeRule(rule) if has_rule_task => rule_work::type_rules(page, Some(rule.into())),
            Control::CheckRule if has_rule_task => rule_work::check_draft(page),
            Control::StartOver if matches!(layout, Layout::Exercise | Layout::Tools) => current::start_over(page),
            Control::Save if is_sandbox => {
                page.pause();
                Shelf::open(page).save("My run");
            }
            Control::OpenSaved => {
                let shelf = Shelf::open(page);
                if let Some(run) = shelf.list.get().runs.first() {
                    shelf.open_run(run);
                }
            }
            Control::Continue => offer::take(page),
            _ => {}
        }
    }
}

pub fn has_caption_field(page: Page, layout: Layout) -> bool {
    let has_editor = layout == Layout::Whiteboard || page.shows_story_editor();
    has_editor && whiteboard::session::is_current(page)
}

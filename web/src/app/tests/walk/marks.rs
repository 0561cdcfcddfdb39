//! The things that a walk makes, each with a mark of its own, and the laws that none is lost and no solution leaks.

use std::rc::Rc;

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::Route;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::parse;

use super::moves::has_caption_field;
use crate::app::chunks::{COURSE, TOOLS};
use crate::app::tests::steps::SavedWork;
use crate::app::tests::{Seen, Tab};
use crate::exercise::{current, rule_work};
use crate::host::memory::{Browser, Downloads};
use crate::signal::*;
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::Edit;
use crate::state::run::work::DraftField;
use crate::whiteboard::caption::Caption;
use crate::{game, host, whiteboard};

/// The mark of each part of a sample solution.
const SECRET: &str = "secret";

/// A kind of work.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Thing {
    Answer,
    /// The rule of an exercise, typed and not checked.
    Rule,
    /// A field of the Rules tab.
    RuleField,
    Caption,
    HalfTypedCaption,
    Step,
    Table,
    LevelMove,
}

/// A thing that the user has made, with the words by which a screen shows it.
#[derive(Clone, Debug)]
pub struct Mark {
    pub thing: Thing,
    words: String,
}

impl Thing {
    const ALL: [Thing; 8] = [
        Thing::Answer,
        Thing::Rule,
        Thing::RuleField,
        Thing::Caption,
        Thing::HalfTypedCaption,
        Thing::Step,
        Thing::Table,
        Thing::LevelMove,
    ];

    /// Chooses one of the things that the screen lets the user make.
    pub fn choose(page: Page, number: u64) -> Option<Thing> {
        let possible: Vec<Thing> = Thing::ALL.into_iter().filter(|thing| thing.is_possible(page)).collect();
        (!possible.is_empty() && page.dialog.get().is_none()).then(|| *Chance::new(number).pick(&possible))
    }

    fn is_possible(self, page: Page) -> bool {
        let layout = page.layout.get();
        match self {
            Thing::Answer => layout != Layout::Library && written_answer(page).is_some(),
            Thing::Rule => {
                matches!(layout, Layout::Exercise | Layout::Tools)
                    && COURSE.get().is_some()
                    && rule_work::has_task(page)
            }
            Thing::RuleField => layout == Layout::Tools && TOOLS.get().is_some(),
            Thing::Caption | Thing::HalfTypedCaption => has_caption_field(page, layout),
            Thing::Step => matches!(layout, Layout::Start | Layout::Tools | Layout::Exercise | Layout::Whiteboard),
            Thing::Table => layout == Layout::Whiteboard,
            Thing::LevelMove => layout == Layout::Level,
        }
    }

    /// Returns true if it is typed into the field of an earlier thing, in place of that.
    pub fn replaces(self, earlier: Thing) -> bool {
        match self {
            Thing::Caption | Thing::HalfTypedCaption => matches!(earlier, Thing::Caption | Thing::HalfTypedCaption),
            Thing::Rule | Thing::RuleField | Thing::Table => earlier == self,
            Thing::Answer | Thing::Step | Thing::LevelMove => false,
        }
    }

    /// Makes it as its control does. Returns `None` if the page refuses, or stores it in another way.
    pub fn make(self, tab: &Tab, number: u64) -> Option<Mark> {
        let mut words = format!("mark{number}");
        tab.act(|page| match self {
            Thing::Answer => {
                let text = format!("{} {words}", written_answer(page).unwrap_or_default());
                page.apply(Edit::Answer { text, is_final: number.is_multiple_of(2) });
            }
            Thing::Rule => {
                words = format!("+ {number}");
                rule_work::type_rules(page, Some(format!("voters {words}")));
            }
            Thing::RuleField => page.set_draft(DraftField::Rule("majority"), Some(words.clone())),
            Thing::Caption => whiteboard::stops::current(page).keep(page, &words, None),
            Thing::HalfTypedCaption => whiteboard::stops::current(page).set_draft(page, Some(words.clone())),
            Thing::Step => {
                let mut script = parse(&format!("raft 1\nat 0ms write x={words}")).expect("a step").scenario;
                page.act_all(script.steps.remove(0).actions);
            }
            Thing::Table => page.set_draft(DraftField::Table, Some(words.clone())),
            Thing::LevelMove => {
                let moves = page.game.get().map(|open| open.game.moves()).unwrap_or_default();
                if !moves.is_empty() {
                    game::table::play(page, *Chance::new(number).pick(&moves));
                    words = level_moves(page);
                }
            }
        });
        Some(Mark { thing: self, words }).filter(|mark| mark.is_in(&words_on(tab)))
    }
}

impl Mark {
    pub fn is_in(&self, screen: &str) -> bool {
        screen.contains(&self.words)
    }
}

fn written_answer(page: Page) -> Option<String> {
    let Halt::Asked(asked) = page.halt.get()? else { return None };
    asked.written().map(String::from)
}

/// Returns the moves of the open level, in a form that begins with that of each earlier position.
fn level_moves(page: Page) -> String {
    let made = page.game.get().map(|open| open.game.made()).unwrap_or_default();
    made.iter().fold("moves:".into(), |words, next| format!("{words} {next:?};"))
}

/// Returns all words that a screen has, also in its fields and its other branches.
pub fn words_on(tab: &Tab) -> String {
    tab.read(|page| {
        let captions = page.read(Caption::all).into_iter().chain([Caption::New]);
        let half_typed: Vec<String> = captions.filter_map(|caption| caption.draft(page)).collect();
        let half_typed = if whiteboard::session::is_current(page) { half_typed } else { Vec::new() };
        // The fields of a rule return with Auto.
        let drafts = (page.read(|playback| playback.work().drafts.clone()), page.activity().to_sandbox().typed_rule);
        format!("{:?} {half_typed:?} {drafts:?} {}", Seen::of(page), level_moves(page))
    })
}

/// Opens each row of *Saved work* in a browser whose tabs are closed, and fails for a mark that none has.
pub fn check_reachable(browser: &Rc<Browser>, marks: &[Mark]) -> Result<(), String> {
    browser.downloads.set(Downloads::Needless);
    let mut missing = marks.to_vec();

    let tab = Tab::open_in(browser, "#tools");
    let (records, runs) = SavedWork::open(&tab).rows();
    for row in 0..records.len() + runs.len() {
        if missing.is_empty() {
            break;
        }
        let copy = tab.reloaded_copy();
        SavedWork::open(&copy).act(|shelf| match records.get(row) {
            Some(record) => record.open(shelf.page),
            None => shelf.open_run(&runs[row - records.len()]),
        });
        let screen = words_on(&copy);
        missing.retain(|mark| !mark.is_in(&screen));
    }

    if missing.is_empty() { Ok(()) } else { Err(format!("all that was made can be reached\n  lost: {missing:?}")) }
}

/// Fails if the address bar or anything that *Share* gives has a sample solution, or the solution of an open level.
pub fn check_secrets(tab: &Tab) -> Result<(), String> {
    let mut given_away = tab.read(|page| {
        let level = page.game.get().filter(|open| !open.game.is_won()).map(|open| open.shown_source());
        let has_solution = level.is_some_and(|text| text.lines().any(|line| line.starts_with("solution")));
        vec![
            ("the text of a level", if has_solution { SECRET.into() } else { String::new() }),
            // Embeds, slides and pictures are made of this scenario.
            ("the shared text", page.text()),
            ("the shared link", contents_of(&page.link_at(View::default()))),
            ("the link of the exercise", format!("{:?}", COURSE.get().and_then(|_| current::judge_link(page)))),
        ]
    });
    // The page writes the URL a moment after it has opened it.
    if tab.read(|_| host::marked("data-url-behind").is_none()) {
        given_away.push(("the URL", contents_of(&tab.fragment())));
    }

    match given_away.into_iter().find(|(_, contents)| contents.contains(SECRET)) {
        Some((place, _)) => Err(format!("no solution leaks\n  {place} has one")),
        None => Ok(()),
    }
}

fn contents_of(link: &str) -> String {
    format!("{:?}", Route::parse(&link[link.find('#').unwrap_or_default()..]))
}

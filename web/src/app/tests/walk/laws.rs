//! Makes the moves of a walk, and checks the laws after each one. The first line of an error names its law.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::rc::Rc;
use std::sync::Arc;

use raft_sim_engine::share_link::route::Place;

use super::marks::{self, Mark, Thing, words_on};
use super::moves::{FILE, Link, Move, Start};
use crate::app::chunks::COURSE;
use crate::app::tests::seen::Script;
use crate::app::tests::{Seen, Tab};
use crate::exercise::{current, rule_work};
use crate::host;
use crate::host::loading::{self, Chunk, Purpose};
use crate::host::memory::{Browser, Downloads, Room};
use crate::signal::*;
use crate::state::page::{Model, Page};
use crate::state::place::activity::Layout;
use crate::state::place::navigation::Origin;
use crate::state::place::{history, opening, screen_route};
use crate::state::recent::offer;
use crate::state::sharing::shared_run::Shared;
use crate::state::story::open_story::UNSAVED;

type Outcome = Result<(), String>;

/// The way in which a walk is made. Each is made in both.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Pace {
    /// Each screen is compared with a reloaded copy, for which the page stores all that it has.
    Careful,
    /// The next move can come while the page still waits to store.
    Hasty,
}

/// A user with one or two tabs.
pub struct Walker {
    pace: Pace,
    browser: Rc<Browser>,
    /// The first one is in front.
    tabs: Vec<WalkedTab>,
    /// All that the user has made, and not taken back.
    marks: Vec<Mark>,
    /// False once the storage has been full or forbidden.
    has_room: bool,
    /// True if an Undo has had to wait for the tools, so that it can happen in any later move.
    has_late_undo: bool,
}

struct WalkedTab {
    tab: Tab,
    /// The screen that the user has left at each entry of the history.
    left: BTreeMap<usize, Shown>,
    /// The URL and the screen for which a reload and a fresh page were tried last.
    tried: Option<(String, Seen)>,
    /// The link of the document on the screen, if the walk knows it.
    document: Option<Link>,
    /// The latest thing that the user has made on that document.
    latest: Option<Mark>,
}

/// A screen, and the parts of it that the page promises to bring back.
#[derive(Clone)]
struct Shown {
    seen: Seen,
    /// False while the run moves, and for a link that the page has not written: it starts to play when it opens.
    has_moment: bool,
    /// True for an error in place of the URL's content.
    is_refused: bool,
    /// True if the page was on the way to another place, or to another moment.
    is_between: bool,
}

impl Shown {
    fn of(tab: &Tab) -> Shown {
        tab.read(|page| {
            let is_on_way = page.is_between_stops.get() || page.bookmark.with_some(|mark| !mark.has_arrived);
            // Without a storage, the page can keep only what its URL has.
            let has_only_url = tab.browser().room.get() == Room::Forbidden;
            let is_url_behind = host::marked("data-url-behind").is_some();
            let plays_from_link = page.playing.get() && (has_only_url || host::entry_state().is_none());
            let awaits_rule_card = rule_work::has_task(page) && COURSE.get().is_none();
            let is_busy = opening::is_underway(page) || page.with(Model::is_seeking) || awaits_rule_card;
            let has_chosen_moment = !page.with(|model| model.is_untouched) && !is_backdrop(page);
            Shown {
                seen: Seen::of(page),
                has_moment: has_chosen_moment && !is_on_way && !plays_from_link,
                is_refused: history::has_refused_url(page),
                is_between: is_busy || (has_only_url && is_url_behind),
            }
        })
    }

    /// Compares it with the screen of a tab that should have brought it back.
    fn expect_in(&self, tab: &Tab, law: &str) -> Outcome {
        if self.is_refused || self.is_between {
            return Ok(());
        }

        tab.until("the moment", |page| !page.with(Model::is_seeking));
        self.compare(tab.seen(), law).map_err(|error| format!("{error}\n  at {:.200}", tab.fragment()))
    }

    fn compare(&self, mut seen: Seen, law: &str) -> Outcome {
        // A story that only the URL has gets a new id with each attempt to save it.
        if self.seen.place.saved_story.as_ref().is_some_and(|id| id.ends_with(UNSAVED)) {
            seen.place.saved_story = seen.place.saved_story.and(self.seen.place.saved_story.clone());
        }
        expect_same(&format!("{law}: the place"), &self.seen.place, &seen.place)?;
        expect_same(&format!("{law}: the run"), &self.seen.run, &seen.run)?;
        if !self.has_moment {
            return Ok(());
        }

        // The answer to a question of the viewer is not stored.
        let mut moment = seen.moment;
        if let Some((left, moment)) = self.seen.moment.as_ref().zip(moment.as_mut()) {
            moment.shows_answer = left.shows_answer.and(moment.shows_answer);
        }
        expect_same(&format!("{law}: the moment"), &self.seen.moment, &moment)
    }
}

/// Returns true for the unchanged home page or sandbox behind a dialog, whose link names only the dialog.
fn is_backdrop(page: Page) -> bool {
    let run = page.scenario();
    let is_default_run = |origin: &Origin| {
        Arc::ptr_eq(&origin.scenario, &run) && matches!(origin.route.place, Place::Home | Place::FreePlay)
    };
    screen_route::overlay(page).is_some() && page.with(|model| model.origin.as_ref().is_some_and(is_default_run))
}

/// Fails with the lines in which two values differ.
fn expect_same<T: PartialEq + Debug>(law: &str, expected: &T, found: &T) -> Outcome {
    if expected == found {
        return Ok(());
    }

    let [expected, found] = [expected, found].map(|value| format!("{value:#?}").replace("\\n", "\n"));
    let only_in = |text: &str, other: &str| {
        let lines = text.lines().filter(|line| other.lines().all(|known| known != *line));
        lines.map(|line| line.trim().chars().take(160).collect()).take(8).collect::<Vec<String>>().join(" | ")
    };
    Err(format!("{law}\n  expected: {}\n  found:    {}", only_in(&expected, &found), only_in(&found, &expected)))
}

impl Walker {
    pub fn begin(start: &Start, pace: Pace) -> Result<Walker, String> {
        let browser = fresh_browser();
        browser.downloads.set(start.downloads);
        browser.room.set(start.room);
        if start.is_phone {
            browser.size.set((375.0, 667.0));
        }

        let tab = Tab::open_in(&browser, &start.link.fragment());
        let mut walker = Walker {
            pace,
            browser,
            tabs: vec![WalkedTab::of(tab)],
            marks: Vec::new(),
            has_late_undo: false,
            has_room: start.room == Room::Plenty,
        };
        walker.tabs[0].arrive_at(Some(start.link));
        walker.check_screen()?;
        Ok(walker)
    }

    pub fn make(&mut self, next: &Move) -> Outcome {
        let before = words_on(&self.tabs[0].tab);
        let story = self.tabs[0].tab.seen();
        match next {
            Move::SwitchTab => self.switch_tab(),
            Move::SetRoom(room) => self.set_room(*room),
            Move::ComeBack => self.come_back()?,
            Move::Make(number) => self.make_thing(*number, &before),
            _ => {
                self.tabs[0].make(next)?;
                self.has_late_undo |= next.is_undo() && self.tabs[0].tab.is_downloading();
                let has_late_undo = self.has_late_undo;
                self.forget_taken_back(&before, |thing| has_late_undo || next.takes_back(thing));
            }
        }
        self.follow_saved_story(&story);
        self.check_screen()
    }

    /// Each entry of a saved story opens its latest version, so an edit changes what Back returns to.
    fn follow_saved_story(&mut self, before: &Seen) {
        let after = self.tabs[0].tab.seen();
        let story = &after.place.saved_story;
        if story.is_some() && *story == before.place.saved_story && after.run != before.run {
            for tab in &mut self.tabs {
                tab.left.retain(|_, left| left.seen.place.saved_story != *story);
            }
        }
    }

    fn check_screen(&mut self) -> Outcome {
        let front = &mut self.tabs[0];
        if front.tab.read(opening::is_underway) {
            return if front.tab.is_downloading() { Ok(()) } else { Err("an opening is left half done".into()) };
        }
        marks::check_secrets(&front.tab)?;
        if self.pace == Pace::Careful { front.compare_with_other_pages() } else { Ok(()) }
    }

    /// Closes all tabs, and looks for all that was made.
    pub fn finish(self) -> Outcome {
        drop(self.tabs);
        if self.has_room && !self.marks.is_empty() {
            marks::check_reachable(&self.browser, &self.marks)
        } else {
            Ok(())
        }
    }

    fn make_thing(&mut self, number: u64, before: &str) {
        let tab = &self.tabs[0].tab;
        let Some(thing) = tab.read(|page| Thing::choose(page, number)) else { return };
        let (entry, _) = tab.position();
        let mark = thing.make(tab, number);

        if tab.position().0 != entry {
            self.tabs[0].left.retain(|index, _| *index < entry);
        }
        self.forget_taken_back(before, |earlier| thing.replaces(earlier));
        self.marks.extend(mark.clone());
        self.tabs[0].latest = mark;
    }

    /// Forgets the marks that a move was allowed to remove from the screen, and has removed. The game stores a win.
    fn forget_taken_back(&mut self, before: &str, may_remove: impl Fn(Thing) -> bool) {
        let tab = &self.tabs[0].tab;
        let after = words_on(tab);
        let is_won = tab.read(|page| page.game.get().is_some_and(|open| open.game.is_won()));
        self.marks.retain(|mark| !(mark.is_in(before) && (is_won || (may_remove(mark.thing) && !mark.is_in(&after)))));
    }

    fn come_back(&mut self) -> Outcome {
        let WalkedTab { tab, document, latest, .. } = self.tabs.remove(0);
        let latest = latest.filter(|mark| self.has_room && mark.is_in(&words_on(&tab)));
        drop(tab);

        let downloads = self.browser.downloads.replace(Downloads::Arrive);
        let url = document.map(Link::fragment).unwrap_or_default();
        self.tabs.insert(0, WalkedTab::of(Tab::open_in(&self.browser, &url)));
        self.tabs[0].arrive_at(document);
        self.browser.downloads.set(downloads);

        let tab = &self.tabs[0].tab;
        let shown = |tab: &Tab| (tab.seen().run, tab.seen().place.typed_rules);
        expect_same("a link opens as in a fresh browser", &shown(&Tab::open_in(&fresh_browser(), &url)), &shown(tab))?;

        let Some(latest) = latest.filter(|_| document.is_some()) else { return Ok(()) };
        let copy = tab.reloaded_copy();
        copy.act(offer::take);
        if latest.is_in(&words_on(&copy)) { Ok(()) } else { Err(format!("a link offers the work on it\n  {latest:?}")) }
    }

    fn switch_tab(&mut self) {
        if self.tabs.len() == 1 {
            self.tabs.push(WalkedTab::of(Tab::open_in(&self.browser, &self.tabs[0].tab.fragment())));
        }
        self.tabs.swap(0, 1);
        // It handles the events that have waited for it.
        self.tabs[0].tab.act(|_| ());
    }

    fn set_room(&mut self, room: Room) {
        // A browser that forbids the storage does so for the whole visit.
        if self.browser.room.get() != Room::Forbidden {
            self.browser.room.set(room);
            self.has_room &= room == Room::Plenty;
        }
    }
}

fn fresh_browser() -> Rc<Browser> {
    let browser = Browser::new();
    browser.files.borrow_mut().insert(FILE.0.into(), FILE.1.into());
    browser
}

impl WalkedTab {
    fn of(tab: Tab) -> WalkedTab {
        WalkedTab { tab, left: BTreeMap::new(), tried: None, document: None, latest: None }
    }

    /// Notes the link that the user has just opened, if it has led to a document.
    fn arrive_at(&mut self, link: Option<Link>) {
        let shown = Shown::of(&self.tab);
        let has_run = !matches!(shown.seen.place.layout, Layout::Library | Layout::Lesson | Layout::Missing);
        let is_open = !shown.is_refused && !self.tab.is_downloading() && shown.seen.place.dialog.is_none();
        self.document = link.filter(|_| has_run && is_open);
        self.latest = None;
    }

    fn make(&mut self, next: &Move) -> Outcome {
        let url = self.tab.fragment();
        self.make_and_compare(next)?;
        match next {
            Move::Follow(link) | Move::Type(link) if self.tab.fragment() != url => self.arrive_at(Some(*link)),
            _ if !next.stays_on_document() => self.arrive_at(None),
            _ => {}
        }
        Ok(())
    }

    fn make_and_compare(&mut self, next: &Move) -> Outcome {
        let tab = &self.tab;
        let (entry, _) = tab.position();
        let before = Shown::of(tab);

        match next {
            Move::Key(key) => _ = tab.press(key),
            Move::Click(control) => control.click(tab),
            Move::Follow(link) => follow(tab, &link.fragment()),
            Move::FollowOwnUrl => follow(tab, &tab.fragment()),
            Move::Type(link) => tab.navigate(&link.fragment()),
            Move::Back => _ = tab.back(),
            Move::Forward => _ = tab.forward(),
            Move::Reload => tab.reload(),
            Move::Wait(millis) => tab.pass(*millis),
            Move::SetDownloads(downloads) => tab.act(|_| tab.browser().downloads.set(*downloads)),
            Move::Deliver => _ = tab.deliver_download(),
            Move::FailDownloads => tab.fail_downloads(),
            Move::ToolsArrive => return let_tools_arrive(tab),
            Move::SwitchTab | Move::SetRoom(_) | Move::ComeBack | Move::Make(_) => {
                unreachable!("the walker makes these")
            }
        }

        let (new_entry, _) = tab.position();
        if new_entry == entry {
            // A link lacks the branches, so the run that has them needs an entry of its own with the same URL.
            let has_run = !before.is_refused && !before.is_between;
            if matches!(next, Move::FollowOwnUrl) && has_run {
                let branches = |seen: Seen| seen.run.map(|run| (run.name, run.branches));
                return expect_same("Back can return to what was left", &branches(before.seen), &branches(tab.seen()));
            }
            return Ok(());
        }
        // A move can take time before it leaves its place, or pass through another one.
        let is_single_step = new_entry.abs_diff(entry) == 1;
        let is_at_once =
            matches!(next, Move::Follow(_) | Move::FollowOwnUrl | Move::Type(_) | Move::Back | Move::Forward);
        // A run can play on behind a dialog, and Back only closes that.
        let is_behind_dialog = tab.seen().place.dialog.is_some();
        self.left.insert(entry, Shown { has_moment: before.has_moment && is_at_once && !is_behind_dialog, ..before });

        if !matches!(next, Move::Back | Move::Forward) || !is_single_step {
            self.left.retain(|index, _| *index <= entry.min(new_entry));
            return Ok(());
        }
        match self.left.get(&new_entry) {
            Some(left) if !tab.is_downloading() => left.expect_in(tab, "Back and Forward return to what was left"),
            _ => Ok(()),
        }
    }

    fn compare_with_other_pages(&mut self) -> Outcome {
        let tab = &self.tab;
        let shown = Shown::of(tab);
        let tried = Some((tab.fragment(), shown.seen.clone()));
        if std::mem::replace(&mut self.tried, tried.clone()) == tried {
            return Ok(());
        }

        let reloaded = tab.reloaded_copy();
        shown.expect_in(&reloaded, "a reload shows the same")?;
        if shown.is_refused || shown.is_between {
            return Ok(());
        }
        check_fresh_page(tab, &reloaded.fragment())
    }
}

/// Follows a link, unless a dialog covers it.
fn follow(tab: &Tab, fragment: &str) {
    if tab.read(|page| page.dialog.get().is_none()) {
        tab.follow(if fragment.is_empty() { "#home" } else { fragment });
    }
}

fn let_tools_arrive(tab: &Tab) -> Outcome {
    // Otherwise, a command of the user may be waiting for them.
    if tab.is_downloading() {
        return Ok(());
    }

    let run = |page: Page| (page.scenario(), page.version.get());
    let (scenario, version) = tab.read(run);
    let downloads = tab.browser().downloads.replace(Downloads::Arrive);
    tab.read(|_| loading::load_chunk(Chunk::Tools, Purpose::Other, Box::new(|| ())));
    tab.browser().downloads.set(downloads);

    let (new_scenario, new_version) = tab.read(run);
    if Arc::ptr_eq(&scenario, &new_scenario) && version == new_version {
        return Ok(());
    }
    Err(format!("a late download changes no run\n{}", raft_sim_scenario::format(&new_scenario)))
}

/// Opens the URL in another browser, which must show the run that *Share* gives, or say what it lacks.
fn check_fresh_page(tab: &Tab, url: &str) -> Outcome {
    if tab.seen().run.is_none() {
        return Ok(());
    }

    let fresh = Tab::open_in(&fresh_browser(), url);
    if fresh.seen().place.layout == Layout::Missing {
        return Ok(());
    }
    expect_same("a fresh page shows the shared run", &tab.read(shared_run), &fresh.read(shared_run))
}

fn shared_run(page: Page) -> Script {
    // The dialog comes with the tools, which can judge an exercise.
    match current::judge_link(page) {
        Some(Shared::Counterexample(route, _)) if page.library_scenario.get().is_none() => match route.place {
            Place::Scenario(attempt) => Script::of(&attempt),
            _ => unreachable!("an attempt has no name"),
        },
        _ => Script::of(&page.shared_scenario()),
    }
}

//! The steps of a user that several tests share. Each one calls what its control calls.

use std::rc::Rc;

use raft_core::Time;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::rule::EditedRule;

use super::Tab;
use crate::host::memory::Browser;
use crate::rules;
use crate::saved::SavedRun;
use crate::saved::shelf::Shelf;
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::playback::{Edit, Playback};
use crate::state::recent::record::Record;
use crate::state::workspace::RULES;
use crate::whiteboard::caption::Caption;

/// Returns the link to the text of a scenario.
pub fn link_to(text: &str) -> String {
    let encoded: String = url::form_urlencoded::byte_serialize(text.as_bytes()).collect();
    format!("#text={}", encoded.replace('+', "%20"))
}

/// Returns a browser with stored values, in which no run plays by itself.
pub fn browser_with(values: &[(&str, &str)]) -> Rc<Browser> {
    let browser = Browser::new();
    browser.reduced_motion.set(true);
    for (name, text) in values {
        store(&browser, name, text);
    }
    browser
}

/// Stores a value, and tells no tab about it.
pub fn store(browser: &Browser, name: &str, text: &str) {
    browser.items.borrow_mut().insert(format!("raft-playground.{name}"), text.into());
}

/// Returns a stored value.
pub fn stored(browser: &Browser, name: &str) -> Option<String> {
    browser.items.borrow().get(&format!("raft-playground.{name}")).cloned()
}

/// Opens a URL in a fresh browser in which no run plays by itself.
pub fn visit(url: &str) -> Tab {
    visit_in(&browser_with(&[]), url)
}

/// Opens a URL in another tab, and waits for its moment.
pub fn visit_in(browser: &Rc<Browser>, url: &str) -> Tab {
    let tab = Tab::open_in(browser, url);
    tab.rest();
    tab
}

/// Closes a tab, and opens a URL in another one, which knows only the storage.
pub fn visit_again(tab: Tab, url: &str) -> Tab {
    tab.rest();
    let browser = tab.browser();
    drop(tab);
    visit_in(&browser, url)
}

/// Reloads a page that is at rest, and waits for its moment.
pub fn reload(tab: &Tab) {
    tab.rest();
    tab.reload();
    tab.rest();
}

/// Presses the browser's Back on a page that is at rest, and waits for the moment.
pub fn go_back(tab: &Tab) {
    tab.rest();
    assert!(tab.back(), "the history has an earlier entry");
    tab.rest();
}

/// Follows the link to the place that the user has left, such as *Back to the story*.
pub fn follow_back_link(tab: &Tab) {
    tab.act(|page| page.go(*page.activity().sandbox().and_then(|sandbox| sandbox.back.clone()).expect("a link back")));
    tab.rest();
}

/// Pauses at a time.
pub fn seek(tab: &Tab, millis: u64) {
    tab.act(|page| page.pause());
    tab.act(|page| page.seek(Time::millis(millis)));
    tab.rest();
}

/// Presses *Step back*.
pub fn step_back(tab: &Tab) {
    tab.act(|page| page.change(Playback::previous_change));
}

/// Returns the time and the digest of the shown world.
pub fn moment(tab: &Tab) -> (Time, u64) {
    tab.read(|page| page.world(|world| (world.now(), world.digest())))
}

/// Returns the text of the run, as *Share* gives it.
pub fn text(tab: &Tab) -> String {
    tab.read(|page| page.text())
}

/// Returns the share link from `#` on.
pub fn share_link(tab: &Tab) -> String {
    let link = tab.read(|page| page.link());
    link[link.find('#').expect("a fragment")..].into()
}

/// Returns the heading and the details of the notice, or an empty text.
pub fn notice(tab: &Tab) -> String {
    let notice = tab.read(|page| page.notice.get());
    notice.map(|notice| format!("{} {}", notice.head, notice.text)).unwrap_or_default()
}

/// Returns the number of other branches.
pub fn other_branches(tab: &Tab) -> usize {
    tab.read(|page| page.branches.get())
}

/// Switches to one of the other branches.
pub fn take_branch(tab: &Tab, index: usize) {
    assert!(tab.act(|page| page.apply(Edit::TakeBranch(index))));
    tab.rest();
}

/// Uses the switch *One vote per term*.
pub fn toggle_one_vote(tab: &Tab) {
    let bug = Bug::find("double-vote").expect("a bug");
    let run = tab.read(|page| page.scenario());
    change_rules(tab, rules::switched(&run.bugs, bug), run.rules.clone());
}

/// Types a rule, such as `majority = 1`, into the Rules tab.
pub fn edit_rule(tab: &Tab, line: &str) {
    let run = tab.read(|page| page.scenario());
    let rules = rules::expressions::with_edit(&run, EditedRule::parse(line).expect("a rule"));
    change_rules(tab, run.bugs.clone(), rules);
}

/// Presses *All rules on* in a run that is no exercise.
pub fn switch_all_rules_on(tab: &Tab) {
    change_rules(tab, Vec::new(), Vec::new());
}

fn change_rules(tab: &Tab, bugs: Vec<Bug>, rules: Vec<EditedRule>) {
    if !tab.read(|page| page.shows_panel(RULES)) {
        tab.act(|page| page.command(Command::Rules));
    }
    assert!(tab.act(|page| page.apply(Edit::Rules { bugs, rules })));
    tab.rest();
}

/// Types a caption and keeps its stop. In the sandbox, it first opens the story editor.
pub fn keep_stop(tab: &Tab, caption: &str) {
    if tab.read(|page| page.takes_captions() && !page.shows_story_editor()) {
        tab.act(|page| page.toggle_story_editor());
    }
    tab.act(|page| Caption::New.set_draft(page, Some(caption.into())));
    tab.act(|page| Caption::New.keep(page, caption, None));
}

/// The open list of *Saved work*.
pub struct SavedWork<'t> {
    tab: &'t Tab,
    shelf: Shelf,
    /// The list follows other tabs while this exists.
    owner: Owner,
}

impl<'t> SavedWork<'t> {
    pub fn open(tab: &'t Tab) -> SavedWork<'t> {
        tab.act(|page| {
            let owner = Owner::new();
            SavedWork { tab, shelf: owner.with(|| Shelf::open(page)), owner }
        })
    }

    /// Does what a control of the list does.
    pub fn act(&self, action: impl FnOnce(Shelf)) {
        self.tab.act(|_| action(self.shelf));
    }

    fn read<T>(&self, read: impl FnOnce(Shelf) -> T) -> T {
        // The events from other tabs arrive first.
        self.tab.read(|_| ());
        self.tab.read(|_| read(self.shelf))
    }

    /// Returns the names in the list, the latest first.
    pub fn names(&self) -> Vec<String> {
        self.read(|shelf| shelf.list.get().runs.into_iter().map(|run| run.name).collect())
    }

    /// Returns the recent work and the saved runs.
    pub fn rows(&self) -> (Vec<Record>, Vec<SavedRun>) {
        self.read(|shelf| (shelf.recent.get(), shelf.list.get().runs))
    }

    /// Returns the message below the form.
    pub fn status(&self) -> String {
        self.read(|shelf| shelf.status.get().text.to_string())
    }

    /// Returns a listed run.
    #[track_caller]
    pub fn run(&self, name: &str) -> SavedRun {
        self.read(|shelf| shelf.list.get().runs.into_iter().find(|run| run.name == name)).expect("a listed run")
    }

    pub fn save(&self, name: &str) {
        self.act(|shelf| shelf.save(name));
    }

    /// Opens a listed run, which closes the list.
    #[track_caller]
    pub fn open_run(self, name: &str) {
        let run = self.run(name);
        self.act(|shelf| shelf.open_run(&run));
        self.tab.rest();
    }
}

impl Drop for SavedWork<'_> {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.tab.read(|_| self.owner.cleanup());
        }
    }
}

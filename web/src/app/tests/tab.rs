//! A tab with the page in it, and the things that a user does there.

use std::cell::{Cell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

use super::Seen;
use crate::app::{begin, chunk_contents, keys};
use crate::host::memory::{self, Browser};
use crate::host::{self};
use crate::signal::*;
use crate::state::page::tasks::{ViewTask, Views};
use crate::state::page::{Model, Page};

/// The most frames that [`Tab::rest`] waits.
const MAX_FRAMES_TO_REST: usize = 600;

/// A tab with the running page. It also has the methods of [`memory::Tab`], such as `pass` and `fragment`.
pub struct Tab {
    host: memory::Tab,
    page: Cell<Page>,
}

/// The tasks that the page has given to its missing views.
#[derive(Default)]
struct ViewTasks(RefCell<Vec<ViewTask>>);

impl Deref for Tab {
    type Target = memory::Tab;

    fn deref(&self) -> &memory::Tab {
        &self.host
    }
}

impl Tab {
    /// Opens a URL, such as `#demo=terms` or `?embed=1#board`, in a fresh browser.
    pub fn open(url: &str) -> Tab {
        Tab::open_in(&Browser::new(), url)
    }

    /// Opens a URL in another tab of a browser.
    pub fn open_in(browser: &Rc<Browser>, url: &str) -> Tab {
        Tab::started(memory::Tab::open(browser, url))
    }

    fn started(host: memory::Tab) -> Tab {
        let tab = Tab { page: Cell::new(host.run(start_page)), host };
        tab.next_frame();
        tab
    }

    /// Reloads the page.
    pub fn reload(&self) {
        self.host.reload();
        self.page.set(self.host.run(start_page));
        self.next_frame();
    }

    /// Returns the tab as it would be after a reload. This one goes on.
    pub fn reloaded_copy(&self) -> Tab {
        Tab::started(self.host.reloaded_copy())
    }

    /// Does what a control does, and waits for the frame that shows it.
    pub fn act<T>(&self, action: impl FnOnce(Page) -> T) -> T {
        let result = self.read(action);
        self.next_frame();
        result
    }

    /// Reads the page. No time passes.
    pub fn read<T>(&self, read: impl FnOnce(Page) -> T) -> T {
        self.host.run(|| read(self.page.get()))
    }

    /// Presses a key outside any field, such as `w`, `ArrowRight` or `Control+z`. Returns false if it has no effect.
    pub fn press(&self, key: &str) -> bool {
        self.act(|page| {
            // A dialog takes all keys, and the browser closes it at Escape.
            if page.dialog.get().is_some() {
                if key == "Escape" {
                    page.close_dialog();
                }
                return key == "Escape";
            }
            keys::command_of(page, key).is_some_and(|command| page.command(command))
        })
    }

    /// Follows a link of the page.
    pub fn follow(&self, link: &str) {
        self.act(|page| page.dispatch(crate::state::page::tasks::Task::OpenLink(link.into())));
    }

    /// Types a fragment into the address bar.
    pub fn navigate(&self, fragment: &str) {
        self.host.navigate(fragment);
        self.next_frame();
    }

    /// Presses the browser's Back. Returns false if the history has no earlier entry.
    pub fn back(&self) -> bool {
        let has_moved = self.travel(-1);
        self.next_frame();
        has_moved
    }

    /// Presses the browser's Forward. Returns false if the history has no later entry.
    pub fn forward(&self) -> bool {
        let has_moved = self.travel(1);
        self.next_frame();
        has_moved
    }

    fn next_frame(&self) {
        self.pass(1);
    }

    /// Lets time pass until a condition holds.
    #[track_caller]
    pub fn until(&self, what: &str, holds: impl Fn(Page) -> bool) {
        for _ in 0..MAX_FRAMES_TO_REST {
            if self.read(&holds) {
                return;
            }
            self.next_frame();
        }
        panic!("waited in vain for {what}, at {}", self.fragment());
    }

    /// Lets time pass until the run has reached the moment of a seek, and the URL has caught up with the screen.
    #[track_caller]
    pub fn rest(&self) {
        self.until("the page to rest", |page| {
            let is_url_behind = host::marked("data-url-behind").is_some() && !page.is_embed;
            !page.with(Model::is_seeking) && !is_url_behind
        });
    }

    /// Returns what the user sees.
    pub fn seen(&self) -> Seen {
        self.read(Seen::of)
    }

    /// Returns the tasks that the page has given to its views since the last call, apart from reports of changes.
    pub fn view_tasks(&self) -> Vec<ViewTask> {
        self.read(|page| page.state::<ViewTasks>().0.take())
    }
}

/// Does what `shell.rs` does, without the views.
fn start_page() -> Page {
    chunk_contents::link_logic();
    let page = begin::create(Views { paint: |_, _, _| (), task: note_view_task });
    begin::start(page);

    let built_layout = begin::built_layout(page);
    react(move || {
        built_layout.track();
        untrack(|| begin::follow_layout(page, page.layout.get()));
    });
    begin::follow_story(page);
    page
}

fn note_view_task(page: Page, task: ViewTask) -> bool {
    if !matches!(task, ViewTask::ReportChanges { .. }) {
        page.state::<ViewTasks>().0.borrow_mut().push(task);
    }
    false
}

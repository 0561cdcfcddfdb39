//! The saved work as the dialog and the library list it, and the user's actions on it.
//!
//! Other tabs share the storage, so each action changes the list that is stored at that moment, not the one on screen.

use raft_sim_engine::share_link::decode;
use raft_sim_scenario::text::Text;

use super::backup::Values;
use super::store::{self, change_list, load_list, recover};
use super::{CheckedRuns, Full, SavedRun, SavedRunList, text as texts};
use crate::host::storage::{self, Refusal};
use crate::host::{self, scheduler};
use crate::signal::{SetIfNew as _, *};
use crate::state::learning::progress::{self, Done};
use crate::state::page::Page;
use crate::state::recent::record::{self, Life, Record};
use crate::state::recent::{self, offer};
use crate::state::run::stored_extras::clean;
use crate::text::common;
use crate::text::language::t;

/// The number of runs that are checked at once. A short list thus appears together with its dialog.
const SHORT_LIST: usize = 8;

/// Returns the reason why saved runs last only as long as the page.
pub(super) fn storage_warning() -> Option<&'static str> {
    store::refusal().map(|why| if why == Refusal::Full { texts::STORE_FULL } else { texts::REFUSED })
}

/// The message below the form of the dialog.
#[derive(Clone, Default)]
pub struct Status {
    pub text: Text,
    pub undo: Option<Deleted>,
}

/// The work that was just deleted.
#[derive(Clone)]
pub enum Deleted {
    /// A saved run, with its index.
    Run(usize, Box<SavedRun>),
    Record(Box<Record>),
}

impl Deleted {
    fn text(&self) -> Text {
        match self {
            Deleted::Run(_, run) => common::deleted(&run.name),
            Deleted::Record(record) => common::deleted(&texts::name_of(record)),
        }
    }
}

/// Returns the records that the list shows.
fn listed_records() -> Vec<Record> {
    record::all().into_iter().filter(|record| record.life != Life::Pointer).collect()
}

impl Status {
    fn of(text: impl Into<Text>) -> Status {
        Status { text: text.into(), undo: None }
    }

    fn after(deleted: Deleted) -> Status {
        Status { text: deleted.text(), undo: Some(deleted) }
    }
}

/// The list on the screen.
#[derive(Clone, Copy)]
pub struct Shelf {
    pub page: Page,
    pub list: RwSignal<SavedRunList>,
    /// The recent work, the newest first.
    pub recent: RwSignal<Vec<Record>>,
    /// False until `list` has the stored runs.
    pub is_loaded: RwSignal<bool>,
    /// The number of runs that [`Shelf::after_check`] has yet to check.
    pub unchecked: RwSignal<usize>,
    /// The completed scenarios, which the exported file contains.
    pub done: RwSignal<Done>,
    /// All other work, which it contains too.
    pub values: RwSignal<Values>,
    pub status: RwSignal<Status>,
    /// The index of the run whose name is being changed.
    pub renaming: RwSignal<Option<usize>>,
}

impl Shelf {
    /// Reads the saved work, and follows other tabs while the current owner exists.
    pub fn open(page: Page) -> Shelf {
        recent::store(page);
        let about_other_lists = recover(page);
        let first_message = storage_warning().or(about_other_lists).unwrap_or_default();
        let state = Shelf {
            page,
            list: RwSignal::default(),
            recent: RwSignal::new(listed_records()),
            is_loaded: RwSignal::new(false),
            unchecked: RwSignal::new(0),
            values: RwSignal::new(Values::of_browser()),
            done: RwSignal::new(progress::done()),
            status: RwSignal::new(Status::of(first_message)),
            renaming: RwSignal::new(None),
        };
        state.after_check(store::unchecked_runs(page), Box::new(move || state.show_stored_list()));
        storage::watch(move || state.reload());
        state
    }

    /// Opens a saved run.
    pub fn open_run(self, run: &SavedRun) {
        self.page.reopen(&run.own_link(), run.extras.extras());
    }

    /// Checks the links of runs without blocking the page, and then calls a function, even if the dialog is closed.
    fn after_check(self, runs: Vec<String>, then: Box<dyn FnOnce()>) {
        if runs.len() <= SHORT_LIST {
            return then();
        }
        self.check_later(runs, then);
    }

    fn check_later(self, mut runs: Vec<String>, then: Box<dyn FnOnce()>) {
        self.unchecked.try_set(runs.len());
        if runs.is_empty() {
            return then();
        }

        scheduler::later(0, move || {
            let mut has_time = scheduler::time(scheduler::AWAITED_SLICE_MICROS);
            while has_time()
                && let Some(run) = runs.pop()
            {
                _ = self.page.state::<CheckedRuns>().read(&run);
            }
            self.check_later(runs, then);
        });
    }

    fn show_stored_list(self) {
        self.list.try_set(load_list(self.page));
        self.is_loaded.set_if_new(true);
    }

    /// Changes the runs that are saved at this moment, and shows the result.
    fn change(self, change: impl Fn(&mut SavedRunList) -> Status + 'static) {
        // The room of a deleted run is needed for its undo.
        let has_undo = self.status.try_with_untracked(|status| status.undo.is_some()).unwrap_or_default();
        if !has_undo {
            recover(self.page);
        }

        let Some(mut status) = change_list(self.page, change) else {
            return self.show_error("The storage of this browser is full.");
        };
        if let Some(why) = storage_warning() {
            status.text = why.into();
        }

        // The dialog can be closed while a file is read. Like `try_set`, `set_if_new` ignores a disposed signal.
        self.renaming.try_set(None);
        self.status.try_set(status);
        self.show_stored_list();
        self.done.set_if_new(progress::done());
    }

    /// Shows the changes of other tabs.
    pub fn reload(self) {
        self.done.set_if_new(progress::done());
        self.values.set_if_new(Values::of_browser());
        self.recent.set_if_new(listed_records());

        // A check in progress ends with the list as it is then.
        if self.unchecked.get_untracked() == 0 {
            self.after_check(store::unchecked_runs(self.page), Box::new(move || self.follow_other_tabs()));
        }
    }

    /// Shows the stored list, unless this would remove the field for a new name.
    fn follow_other_tabs(self) {
        let list = load_list(self.page);
        if self.renaming.try_get_untracked() == Some(None) && self.list.with_untracked(|shown| *shown != list) {
            self.list.set(list);
            self.status.update(|status| {
                let deleted = status.undo.as_ref().map(Deleted::text);
                status.text = Text::sentences([texts::FOLLOWS.into(), deleted.unwrap_or_default()]);
            });
        }
    }

    /// Shows a message below the form.
    pub fn show_error(self, text: impl Into<Text>) {
        self.status.try_set(Status::of(text));
    }

    /// Saves the open run.
    pub fn save(self, name: &str) {
        let name = clean(name);
        let name = if name.is_empty() { common::UNTITLED.to_owned() } else { name };
        let link = self.page.link();
        let link = link.find('#').map_or_else(String::new, |at| link[at..].to_owned());
        if decode(&link).is_err() {
            return self.show_error(texts::TOO_LONG);
        }

        let extras = self.page.read(|playback| playback.open_run().extras);
        let branch_count = extras.branches.len();
        let run = SavedRun { name, at: host::unix_millis(), ..SavedRun::of(link, &extras) };
        let dropped_branches = branch_count - run.extras.branches.len();

        storage::ask_to_persist();
        self.change(move |list| match list.save(run.clone()) {
            Ok(()) => Status::of(texts::saved(dropped_branches)),
            Err(Full) => Status::of(texts::full()),
        });
    }

    /// Adds a copy of a run.
    pub fn copy(self, run: &SavedRun) {
        let mut copy = SavedRun { at: host::unix_millis(), ..run.clone() };
        copy.rename(&t(texts::copy_of(&run.name)));

        self.change(move |list| match list.add(copy.clone()) {
            Ok(()) => Status::of(texts::saved(0)),
            Err(Full) => Status::of(texts::full()),
        });
    }

    /// Renames a run, unless the name is empty.
    pub fn rename(self, run: SavedRun, name: String) {
        self.change(move |list| {
            let Some(stored) = list.runs.iter_mut().find(|stored| **stored == run) else {
                return Status::of(texts::GONE);
            };
            if !name.is_empty() {
                stored.rename(&name);
            }
            Status::default()
        });
    }

    /// Deletes a run, and offers to restore it.
    pub fn delete(self, run: SavedRun) {
        self.change(move |list| match list.runs.iter().position(|stored| *stored == run) {
            Some(index) => Status::after(Deleted::Run(index, list.runs.remove(index).into())),
            None => Status::of(texts::GONE),
        });
    }

    /// Deletes a record, and offers to restore it.
    pub fn delete_record(self, record: Record) {
        record::delete(&record.key);
        offer::withdraw(self.page);
        self.status.set(Status::after(Deleted::Record(record.into())));
        self.reload();
    }

    /// Puts deleted work back.
    pub fn restore(self, deleted: Deleted) {
        match deleted {
            Deleted::Run(index, run) => self.change(move |list| match list.restore(index, &run) {
                Ok(()) => Status::default(),
                Err(Full) => Status::of(texts::full()),
            }),
            Deleted::Record(record) => {
                let is_full = record.store() == Err(Refusal::Full);
                self.status.set(if is_full { Status::of(texts::STORE_FULL) } else { Status::default() });
                self.reload();
            }
        }
    }

    /// Adds the work in the text of a backup.
    pub fn import(self, text: String) {
        let runs = [self.page.state::<CheckedRuns>().missing_in(&text), store::unchecked_runs(self.page)].concat();
        self.after_check(runs, Box::new(move || self.import_checked(&text)));
    }

    fn import_checked(self, text: &str) {
        match SavedRunList::read_with(text, self.page.state()).and_then(|list| Ok((list, Values::read(text)?))) {
            Ok((list, values)) => self.add_work(list, &values),
            Err(error) => self.show_error(texts::refused(error.text())),
        }
    }

    /// Adds the content of a file to the work in this browser.
    fn add_work(self, mut runs: SavedRunList, values: &Values) {
        storage::ask_to_persist();
        let has_new_progress = progress::import(&std::mem::take(&mut runs.done));
        self.change(move |list| Status::of(texts::merged(list.merge(runs.clone()), has_new_progress)));

        let imported = values.import();
        let remarks = [
            (imported.has_news, texts::OTHER_WORK),
            (imported.has_unknown, texts::UNKNOWN_WORK),
            (imported.refusal.is_some(), texts::REFUSED_WORK),
        ];
        let remarks = remarks.into_iter().filter(|(applies, _)| *applies).map(|(_, remark)| Text::from(remark));
        self.status
            .try_update(|status| status.text = Text::sentences([status.text.clone()].into_iter().chain(remarks)));
        storage::announce_change();
    }
}

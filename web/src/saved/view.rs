//! The dialog with the saved runs. If the browser refuses to store data, saved runs last as long as the page, and the
//! page says so.
//!
//! Other tabs share the storage, so each action changes the list that is stored at that moment, not the one on screen.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::{File, KeyboardEvent};
use raft_sim_engine::share_link::decode;
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::text::Text;

use super::autosave::fragment;
use super::backup::Values;
use super::store::{self, change_list, load_list, recover};
use super::stories_view::time_of;
use super::{CheckedRuns, Full, MAX_FILE_BYTES, ReadError, SavedRun, SavedRunList, clean, text as texts};
use crate::components::modal::Modal;
use crate::dom::copy_and_save::file_url;
use crate::dom::fields::{Labelled, SubmitButton, on_file};
use crate::dom::flow::{Anew, When};
use crate::dom::text_file;
use crate::host::storage::{self, Refusal};
use crate::host::{self, scheduler};
use crate::signal::SetIfNew as _;
use crate::state::learning::progress::{self, Done};
use crate::state::page::{Dialog, Page, use_page};
use crate::state::place::activity::Layout;
use crate::text::common;
use crate::text::language::t;

/// The number of runs that are checked at once. A short list thus appears together with its dialog.
const SHORT_LIST: usize = 8;

/// Returns the reason why saved runs last only as long as the page.
fn storage_warning() -> Option<&'static str> {
    store::refusal().map(|why| if why == Refusal::Full { texts::STORE_FULL } else { texts::REFUSED })
}

/// The way of a dropped backup to the list that imports it.
#[derive(Default)]
struct Dropped {
    /// The list that was shown last, in the dialog or in the library.
    list: Cell<Option<DialogState>>,
    /// The backup that waits for the dialog.
    file: RefCell<Option<File>>,
}

/// Returns true if a file begins like a backup. A log can be too large to read it all for that.
pub async fn is_backup(file: &File) -> bool {
    const START_BYTES: i32 = 16 * 1024;

    let Ok(start) = file.slice_with_i32_and_i32(0, START_BYTES) else { return false };
    let start = text_file::decode(&start).await.map(|decoded| decoded.text).unwrap_or_default();
    start.trim_start().starts_with('{') && start.contains("\"raftPlayground\"")
}

/// Imports a file into the list on the screen, or else opens the dialog for it.
pub fn open_backup(page: Page, file: File) {
    let dropped = page.state::<Dropped>();
    if let Some(list) = dropped.list.get().filter(|list| !list.status.is_disposed()) {
        return list.import(file);
    }
    dropped.file.replace(Some(file));
    page.open_dialog(Dialog::SavedWork);
}

/// The message below the form of the dialog.
#[derive(Clone, Default)]
struct Status {
    text: Text,
    /// The run that was just deleted, with its index.
    undo: Option<(usize, SavedRun)>,
}

impl Status {
    fn of(text: impl Into<Text>) -> Status {
        Status { text: text.into(), undo: None }
    }
}

#[derive(Clone, Copy)]
struct DialogState {
    page: Page,
    list: RwSignal<SavedRunList>,
    /// False until `list` has the stored runs.
    is_loaded: RwSignal<bool>,
    /// The number of runs that [`DialogState::after_check`] has yet to check.
    unchecked: RwSignal<usize>,
    /// The completed scenarios, which the exported file contains.
    done: RwSignal<Done>,
    /// All other work, which it contains too.
    values: RwSignal<Values>,
    status: RwSignal<Status>,
    /// The index of the run whose name is being changed.
    renaming: RwSignal<Option<usize>>,
}

impl DialogState {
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
    fn reload(self) {
        self.done.set_if_new(progress::done());
        self.values.set_if_new(Values::of_browser());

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
                let deleted = status.undo.as_ref().map(|(_, run)| common::deleted(&run.name));
                status.text = Text::sentences([texts::FOLLOWS.into(), deleted.unwrap_or_default()]);
            });
        }
    }

    fn show_error(self, text: impl Into<Text>) {
        self.status.try_set(Status::of(text));
    }

    fn save(self, name: &str) {
        let name = clean(name);
        let name = if name.is_empty() { common::UNTITLED.to_owned() } else { name };
        let link = fragment(self.page);
        if decode(&link).is_err() {
            return self.show_error(texts::TOO_LONG);
        }

        let extras = self.page.read(|playback| playback.open_run().extras);
        let branch_count = extras.branches.len();
        let run = SavedRun { name, at: host::unix_millis(), ..SavedRun::of(link, extras) };
        let dropped_branches = branch_count - run.branches.len();

        storage::ask_to_persist();
        self.change(move |list| match list.save(run.clone()) {
            Ok(()) => Status::of(texts::saved(dropped_branches)),
            Err(Full) => Status::of(texts::full()),
        });
    }

    fn copy(self, run: &SavedRun) {
        let mut copy = SavedRun { at: host::unix_millis(), ..run.clone() };
        copy.rename(&t(texts::copy_of(&run.name)));

        self.change(move |list| match list.add(copy.clone()) {
            Ok(()) => Status::of(texts::saved(0)),
            Err(Full) => Status::of(texts::full()),
        });
    }

    fn rename(self, run: SavedRun, name: String) {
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

    fn delete(self, run: SavedRun) {
        self.change(move |list| match list.runs.iter().position(|stored| *stored == run) {
            Some(index) => Status { text: common::deleted(&run.name), undo: Some((index, list.runs.remove(index))) },
            None => Status::of(texts::GONE),
        });
    }

    fn restore(self, index: usize, run: SavedRun) {
        self.change(move |list| match list.restore(index, &run) {
            Ok(()) => Status::default(),
            Err(Full) => Status::of(texts::full()),
        });
    }

    fn import(self, file: File) {
        if file.size() > MAX_FILE_BYTES as f64 {
            return self.show_error(texts::refused(ReadError::TooLarge.text()));
        }

        leptos::task::spawn_local(async move {
            let text = match text_file::read(&file).await {
                Ok(text) => text,
                Err(reason) => return self.show_error(reason),
            };
            let runs = [self.page.state::<CheckedRuns>().missing_in(&text), store::unchecked_runs(self.page)].concat();
            self.after_check(runs, Box::new(move || self.import_text(&text)));
        });
    }

    fn import_text(self, text: &str) {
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

/// The dialog with the saved runs.
#[component]
pub fn SavedWorkDialog() -> impl IntoView {
    use_page().pause();
    view! {
        <Modal title=texts::TITLE has_fields=true>
            <SavedWork can_save=true />
        </Modal>
    }
}

/// The saved runs with their files. `can_save` adds the form for the present run.
#[component]
pub fn SavedWork(can_save: bool) -> impl IntoView {
    let page = use_page();
    let about_other_lists = recover(page);
    let first_message = storage_warning().or(about_other_lists).unwrap_or_default();
    let state = DialogState {
        page,
        list: RwSignal::default(),
        is_loaded: RwSignal::new(false),
        unchecked: RwSignal::new(0),
        values: RwSignal::new(Values::of_browser()),
        done: RwSignal::new(progress::done()),
        status: RwSignal::new(Status::of(first_message)),
        renaming: RwSignal::new(None),
    };
    state.after_check(store::unchecked_runs(page), Box::new(move || state.show_stored_list()));
    storage::watch(move || state.reload());

    let dropped = page.state::<Dropped>();
    dropped.list.set(Some(state));
    if let Some(file) = dropped.file.take() {
        state.import(file);
    }

    // A story on the whiteboard needs no form. The sandbox keeps it, because its autosave omits the other branches.
    let is_autosaved = untrack(|| page.saved_story().is_some() && page.layout.get() != Layout::Tools);
    let begin_story = move |_| page.leave_dialog(move || _ = page.go(Place::Board(String::new())));

    view! {
        <p>{t(if is_autosaved { texts::ABOUT_STORIES } else { texts::ABOUT })}</p>
        {(can_save && !is_autosaved).then(|| view! { <SaveRunForm state /> })}
        <When holds=move || is_autosaved>
            <div class="with">
                <button id="kept-name" on:click=begin_story>
                    {t("New story")}
                </button>
            </div>
        </When>
        <SavedWorkStatus state />
        <SavedRunItems state />
        <When holds=move || state.is_loaded.get()>
            <SavedRunFiles state />
        </When>
    }
}

/// The form that saves the present run under a name.
#[component]
fn SaveRunForm(state: DialogState) -> impl IntoView {
    let name = RwSignal::new(clean(&untrack(|| state.page.title_or(common::UNTITLED))));
    let save = move || state.save(&name.get_untracked());

    view! {
        <form class="field">
            <h3 id="kept-name-label">{t(texts::NAME)}</h3>
            <div class="with">
                <input
                    type="text"
                    id="kept-name"
                    maxlength="80"
                    autofocus
                    autocomplete="off"
                    aria-labelledby="kept-name-label"
                    prop:value=name.get_untracked()
                    on:input=move |event| name.set(event_target_value(&event))
                />
                <SubmitButton name=texts::SAVE class="primary" submit=save />
            </div>
        </form>
    }
}

/// The message about the last action, with the button that restores a deleted run.
#[component]
fn SavedWorkStatus(state: DialogState) -> impl IntoView {
    let undo = move || {
        let (index, run) = state.status.with(|status| status.undo.clone())?;
        let restore = move |_| {
            state.restore(index, run.clone());
            host::focus("kept-name");
        };
        Some(view! {
            <button id="kept-undo" on:click=restore>
                {t(common::UNDO)}
            </button>
        })
    };

    view! {
        <div class=move || {
            if state.status.with(|status| status.text.is_empty()) { "kept-status wordless" } else { "kept-status" }
        }>
            <p role="status">{move || state.status.with(|status| t(&status.text))}</p>
            <Anew view=undo />
        </div>
    }
}

/// The list of the saved runs.
#[component]
fn SavedRunItems(state: DialogState) -> impl IntoView {
    let is_checking = move || state.unchecked.get() > 0;
    let items = move || {
        let renaming = state.renaming.get();
        let list = state.list.get();
        if list.runs.is_empty() {
            return view! { <p>{t(texts::NONE)}</p> }.into_any();
        }

        let item = |(index, run): (usize, SavedRun)| match renaming == Some(index) {
            true => view! {
                <li>
                    <RenameRunForm state run />
                </li>
            }
            .into_any(),
            false if run.unread.is_some() => view! { <UnreadRunItem state run /> }.into_any(),
            false => view! { <SavedRunItem state index run /> }.into_any(),
        };
        view! { <ul class="kept">{list.runs.into_iter().enumerate().map(item).collect_view()}</ul> }.into_any()
    };

    view! {
        <div class="field" aria-busy=move || is_checking().to_string()>
            <h3>{t(texts::LIST)}</h3>
            <When holds=is_checking>
                <p>{move || t(texts::checking(state.unchecked.get()))}</p>
            </When>
            <Anew view=move || state.is_loaded.get().then(items) />
        </div>
    }
}

/// A run with the buttons that open, rename, copy and delete it.
#[component]
fn SavedRunItem(state: DialogState, index: usize, run: SavedRun) -> impl IntoView {
    let page = use_page();

    let to_open = run.clone();
    let open = move |_| {
        page.reopen(&to_open.own_link(), to_open.extras());
        // The dialog closes even if the link is invalid, because it would hide the error on the page.
        page.leave_dialog(|| ());
    };

    let rename = move |_| {
        state.renaming.set(Some(index));
        host::focus_soon("kept-rename");
    };

    let to_copy = run.clone();
    let copy = move |_| {
        state.copy(&to_copy);
        host::focus_soon("kept-name");
    };

    let saved_at = time_of(&run);
    let other_branches =
        (!run.branches.is_empty()).then(|| view! { <small>{t(common::other_branches(run.branches.len()))}</small> });
    view! {
        <li>
            <button class="kept-open" on:click=open>
                <bdi>{run.name.clone()}</bdi>
                <small>{saved_at}</small>
                {other_branches}
            </button>
            <button aria-label=t(texts::of(texts::RENAME, &run.name)) on:click=rename>
                {t(texts::RENAME)}
            </button>
            <button aria-label=t(texts::of(texts::COPY, &run.name)) hidden=run.id.is_none() on:click=copy>
                {t(texts::COPY)}
            </button>
            <DeleteButton state run=run.clone() />
        </li>
    }
}

/// A run that this version cannot open. It can only be deleted.
#[component]
fn UnreadRunItem(state: DialogState, run: SavedRun) -> impl IntoView {
    view! {
        <li>
            <div class="kept-open">
                <bdi>{run.name.clone()}</bdi>
                <small>{t(texts::NEEDS_NEWER_VERSION)}</small>
            </div>
            <DeleteButton state run=run.clone() />
        </li>
    }
}

/// The button that deletes a run.
#[component]
fn DeleteButton(state: DialogState, run: SavedRun) -> impl IntoView {
    let name = t(texts::of(texts::DELETE, &run.name));
    let delete = move |_| {
        state.delete(run.clone());
        host::focus_soon("kept-undo");
    };

    view! {
        <button aria-label=name on:click=delete>
            {t(texts::DELETE)}
        </button>
    }
}

/// The field for the new name of a run.
#[component]
fn RenameRunForm(state: DialogState, run: SavedRun) -> impl IntoView {
    let name = RwSignal::new(run.name.clone());

    let submit = move || {
        state.rename(run.clone(), clean(&name.get_untracked()));
        host::focus_soon("kept-name");
    };

    let cancel_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            state.renaming.set(None);
            state.reload();
        }
    };

    view! {
        <form class="with">
            <input
                type="text"
                id="kept-rename"
                maxlength="80"
                aria-label=t(texts::NEW_NAME)
                prop:value=name.get_untracked()
                on:input=move |event| name.set(event_target_value(&event))
                on:keydown=cancel_on_escape
            />
            <SubmitButton name=texts::DONE submit />
        </form>
    }
}

/// The link that exports all work, and the field that imports a file.
#[component]
fn SavedRunFiles(state: DialogState) -> impl IntoView {
    let has_work = move || {
        state.list.with(|list| !list.runs.is_empty()) || state.values.with(|values| *values != Values::default())
    };
    let export = move || {
        let mut list =
            SavedRunList { done: state.done.get(), ..store::with_refused_stories(state.page, state.list.get()) };
        list.other_fields += &state.values.with(Values::field);
        (list != SavedRunList::default()).then(|| {
            let url = file_url(&list.text());
            view! {
                <a class="button" href=url download="raft-playground-runs.json">
                    {t(texts::EXPORT)}
                </a>
            }
        })
    };

    view! {
        <When holds=has_work>
            <p>{t(texts::MAY_BE_CLEARED)}</p>
        </When>
        <div class="with kept-files">
            <Anew view=export />
            <Labelled name=texts::IMPORT class="button">
                <input
                    type="file"
                    accept=".json,application/json"
                    class="unseen"
                    id="kept-file"
                    on:change=on_file(move |file| state.import(file))
                />
            </Labelled>
        </div>
    }
}

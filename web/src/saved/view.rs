//! The dialog with the saved runs. If the browser refuses to store data, saved runs last as long as the page, and the
//! page says so.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::{File, KeyboardEvent};
use raft_sim_engine::share_link::route::Place;

use super::backup::Values;
use super::offer_view::date_of;
use super::recent_view::RecentWork;
use super::shelf::Shelf;
use super::store::{self};
use super::{MAX_FILE_BYTES, ReadError, SavedRun, SavedRunList, text as texts};
use crate::components::modal::Modal;
use crate::dom::copy_and_save::file_url;
use crate::dom::fields::{Labelled, SubmitButton, on_file};
use crate::dom::flow::{Anew, When};
use crate::dom::text_file;
use crate::host::{self};
use crate::state::page::{Dialog, Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::run::stored_extras::clean;
use crate::text::common;
use crate::text::language::t;

/// The way of a dropped backup to the list that imports it.
#[derive(Default)]
struct Dropped {
    /// The list that was shown last, in the dialog or in the library.
    list: Cell<Option<Shelf>>,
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
        return import(list, file);
    }
    dropped.file.replace(Some(file));
    page.open_dialog(Dialog::SavedWork);
}

/// Imports a file into a list.
fn import(state: Shelf, file: File) {
    if file.size() > MAX_FILE_BYTES as f64 {
        return state.show_error(texts::refused(ReadError::TooLarge.text()));
    }

    leptos::task::spawn_local(async move {
        let text = match text_file::read(&file).await {
            Ok(text) => text,
            Err(reason) => return state.show_error(reason),
        };
        state.import(text);
    });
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
    let state = Shelf::open(page);

    let dropped = page.state::<Dropped>();
    dropped.list.set(Some(state));
    if let Some(file) = dropped.file.take() {
        import(state, file);
    }

    // A story on the whiteboard needs no form. The sandbox keeps it, because a saved story lacks the other branches.
    let saves_itself = untrack(|| page.saved_story().is_some() && page.layout.get() != Layout::Tools);
    let begin_story = move |_| page.leave_dialog(move || _ = page.go(Place::Board(String::new())));

    view! {
        <p>{t(if saves_itself { texts::ABOUT_STORIES } else { texts::ABOUT })}</p>
        {(can_save && !saves_itself).then(|| view! { <SaveRunForm state /> })}
        <When holds=move || saves_itself>
            <div class="with">
                <button id="kept-name" on:click=begin_story>
                    {t("New story")}
                </button>
            </div>
        </When>
        <SavedWorkStatus state />
        <RecentWork state />
        <SavedRunItems state />
        <When holds=move || state.is_loaded.get()>
            <SavedRunFiles state />
        </When>
    }
}

/// The form that saves the present run under a name.
#[component]
fn SaveRunForm(state: Shelf) -> impl IntoView {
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
fn SavedWorkStatus(state: Shelf) -> impl IntoView {
    let undo = move || {
        let deleted = state.status.with(|status| status.undo.clone())?;
        let restore = move |_| {
            state.restore(deleted.clone());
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
fn SavedRunItems(state: Shelf) -> impl IntoView {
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
        view! { <ul class="kept saved-runs">{list.runs.into_iter().enumerate().map(item).collect_view()}</ul> }
            .into_any()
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
fn SavedRunItem(state: Shelf, index: usize, run: SavedRun) -> impl IntoView {
    let page = use_page();

    let to_open = run.clone();
    let open = move |_| {
        state.open_run(&to_open);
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

    let saved_at = date_of(run.at);
    let other_branches = (!run.extras.branches.is_empty())
        .then(|| view! { <small>{t(common::other_branches(run.extras.branches.len()))}</small> });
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
fn UnreadRunItem(state: Shelf, run: SavedRun) -> impl IntoView {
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
fn DeleteButton(state: Shelf, run: SavedRun) -> impl IntoView {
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
fn RenameRunForm(state: Shelf, run: SavedRun) -> impl IntoView {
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
fn SavedRunFiles(state: Shelf) -> impl IntoView {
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
                    on:change=on_file(move |file| import(state, file))
                />
            </Labelled>
        </div>
    }
}

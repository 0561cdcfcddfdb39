//! The dialog with the saved runs. If the browser refuses to store data, saved runs last as long as the page, and the
//! page says so.

use js_sys::Date;
use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, SubmitEvent};
use raft_sim_engine::share_link::decode_ignoring_labels;
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::text::Text;
use wasm_bindgen_futures::JsFuture;

use super::autosave::fragment;
use super::store::{SAVED, set_aside};
use super::stories_view::time_of;
use super::text as texts;
use super::{Book, BookError, MAX_FILE_BYTES, SavedBranch, SavedRun, clean, fitting};
use crate::components::modal::Modal;
use crate::dom::browser;
use crate::dom::fields::{Labelled, on_file};
use crate::dom::flow::{Anew, When};
use crate::dom::signal::SetIfNew as _;
use crate::dom::storage::{self, Refusal, Value};
use crate::state::activity::Layout;
use crate::state::app_state::{Page, use_page};
use crate::state::progress::{self, Done};
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::t;

fn book_in(text: &str) -> Book {
    Book::read(text).unwrap_or_default()
}

/// Returns the reason why saved runs last only as long as the page.
fn warning(value: &Value) -> Option<&'static str> {
    value.refusal.map(|why| if why == Refusal::Full { texts::STORE_FULL } else { texts::REFUSED })
}

/// The message below the form of the dialog, and the removed run that can be restored.
#[derive(Clone, Default)]
struct Status {
    text: Text,
    undo: Option<(usize, SavedRun)>,
}

impl Status {
    fn of(text: impl Into<Text>) -> Status {
        Status { text: text.into(), undo: None }
    }
}

/// The state of the dialog.
#[derive(Clone, Copy)]
struct SavedWorkDesk {
    page: Page,
    book: RwSignal<Book>,
    /// The completed scenarios, which the exported file contains.
    done: RwSignal<Done>,
    status: RwSignal<Status>,
    /// The run whose name is being changed.
    renames: RwSignal<Option<usize>>,
}

impl SavedWorkDesk {
    /// Changes the runs that are saved at this moment, and shows the result.
    fn change(self, change: impl Fn(&mut Book) -> Status + 'static) {
        set_aside();
        let mut changed = book_in(&storage::read(SAVED).text);
        let mut status = change(&mut changed);
        // Drafts have no limit of their own, and a larger text could not be read again.
        if changed.text().len() > MAX_FILE_BYTES {
            return self.show_error("The storage of this browser is full.");
        }
        let value = storage::change(SAVED, move |stored| {
            let mut book = book_in(stored);
            change(&mut book);
            book.text()
        });
        if let Some(why) = warning(&value) {
            status.text = why.into();
        }
        // The dialog can be closed while a file is read.
        self.renames.try_set(None);
        self.status.try_set(status);
        self.book.try_set(book_in(&value.text));
        self.done.set_if_new(progress::done());
    }

    /// Shows the changes of other tabs, unless this would remove the field for a new name.
    fn follow(self) {
        self.done.set_if_new(progress::done());
        let book = book_in(&storage::read(SAVED).text);
        if self.renames.get_untracked().is_none() && self.book.with_untracked(|shown| *shown != book) {
            self.book.set(book);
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
        let (name, link) = (clean(name), fragment(self.page));
        let name = if name.is_empty() { common::UNTITLED.to_owned() } else { name };
        if decode_ignoring_labels(&link).is_err() {
            return self.show_error(texts::TOO_LONG);
        }
        let (branch, all) = self.page.read(|playback| {
            (clean(playback.name()), playback.branches().iter().map(SavedBranch::of).collect::<Vec<_>>())
        });
        storage::ask_to_persist();
        let count = all.len();
        let branches = fitting(&link, all);
        let left = count - branches.len();
        let run = SavedRun { name, at: Date::now() as u64, link, branch, branches, ..SavedRun::default() };
        self.change(move |book| {
            Status::of(book.save(run.clone()).map_or_else(|_| texts::full(), |()| texts::saved(left)))
        });
    }

    fn take_in(self, file: leptos::web_sys::File) {
        if file.size() > MAX_FILE_BYTES as f64 {
            return self.show_error(texts::refused(BookError::TooLarge.text()));
        }
        leptos::task::spawn_local(async move {
            let text = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string());
            let Some(text) = text else { return self.show_error(texts::NO_FILE) };
            match Book::read(&text) {
                Ok(mut file) => {
                    storage::ask_to_persist();
                    let marked = progress::take_in(&std::mem::take(&mut file.done));
                    self.change(move |book| Status::of(texts::merged(book.merge(file.clone()), marked)));
                }
                Err(error) => self.show_error(texts::refused(error.text())),
            }
        });
    }
}

// ---- The dialog ----------------------------------------------------------------------------------------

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
    let unread = set_aside();
    let value = storage::read(SAVED);
    let first = warning(&value).or(unread.then_some(texts::UNREADABLE)).unwrap_or_default();
    let desk = SavedWorkDesk {
        page,
        book: RwSignal::new(book_in(&value.text)),
        done: RwSignal::new(progress::done()),
        status: RwSignal::new(Status::of(first)),
        renames: RwSignal::new(None),
    };
    storage::watch(move || desk.follow());
    // The whiteboard saves its story by itself. So does the sandbox, but without the other branches.
    let is_drawing = untrack(|| page.saved_story().is_some() && page.layout.get() != Layout::Tools);
    let begin_story = move |_| page.leave_dialog(move || _ = page.go(Place::Board(String::new())));
    view! {
        <p>{t(if is_drawing { texts::ABOUT_STORIES } else { texts::ABOUT })}</p>
        {(can_save && !is_drawing).then(|| view! { <SaveRunForm desk /> })}
        <When holds=move || is_drawing>
            <div class="with">
                <button id="kept-name" on:click=begin_story>
                    {t("New story")}
                </button>
            </div>
        </When>
        <SavedWorkStatus desk />
        <SavedRunList desk />
        <SavedRunFiles desk />
    }
}

/// The form that saves the present run under a name.
#[component]
fn SaveRunForm(desk: SavedWorkDesk) -> impl IntoView {
    let name = RwSignal::new(clean(&untrack(|| desk.page.title_or(common::UNTITLED))));
    let save = move |event: SubmitEvent| {
        event.prevent_default();
        desk.save(&name.get_untracked());
    };
    view! {
        <form class="field" on:submit=save>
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
                <button class="primary" type="submit">
                    {t(texts::SAVE)}
                </button>
            </div>
        </form>
    }
}

/// The message about the last action, with the button that restores a deleted run.
#[component]
fn SavedWorkStatus(desk: SavedWorkDesk) -> impl IntoView {
    let undo = move || {
        let (place, run) = desk.status.with(|status| status.undo.clone())?;
        let back = move |_| {
            let run = run.clone();
            desk.change(move |book| {
                book.restore(place, &run).map_or_else(|_| Status::of(texts::full()), |()| Status::default())
            });
            browser::focus("kept-name");
        };
        Some(view! {
            <button id="kept-undo" on:click=back>
                {t(common::UNDO)}
            </button>
        })
    };
    view! {
        <div class=move || {
            if desk.status.with(|status| status.text.is_empty()) { "kept-status wordless" } else { "kept-status" }
        }>
            <p role="status">{move || desk.status.with(|status| t(&status.text))}</p>
            <Anew view=undo />
        </div>
    }
}

/// The list of the saved runs.
#[component]
fn SavedRunList(desk: SavedWorkDesk) -> impl IntoView {
    let items = move || {
        let (renames, book) = (desk.renames.get(), desk.book.get());
        if book.runs.is_empty() {
            return view! { <p>{t(texts::NONE)}</p> }.into_any();
        }
        let item = |(place, run)| match renames == Some(place) {
            true => view! {
                <li>
                    <RenameRunForm desk run />
                </li>
            }
            .into_any(),
            false => view! { <SavedRunItem desk place run /> }.into_any(),
        };
        view! { <ul class="kept">{book.runs.into_iter().enumerate().map(item).collect_view()}</ul> }.into_any()
    };
    view! {
        <div class="field">
            <h3>{t(texts::LIST)}</h3>
            <Anew view=items />
        </div>
    }
}

/// A run with the buttons that open, rename, copy and delete it.
#[component]
fn SavedRunItem(desk: SavedWorkDesk, place: usize, run: SavedRun) -> impl IntoView {
    let (page, known) = (use_page(), run.clone());
    let open = move |_| {
        if page.dispatch(Task::OpenLink(known.own_link())) {
            page.restore_branches(&known.branch, known.branches.iter().filter_map(SavedBranch::branch));
        }
        // An error in the link appears on the page, which the dialog would hide. The click must leave the dialog first.
        page.leave_dialog(|| ());
    };
    let rename = move |_| {
        desk.renames.set(Some(place));
        browser::focus_soon("kept-rename");
    };
    let known = run.clone();
    let delete = move |_| {
        let known = known.clone();
        desk.change(move |book| {
            let Some(place) = book.runs.iter().position(|run| *run == known) else { return Status::of(texts::GONE) };
            let text = common::deleted(&known.name);
            Status { text, undo: Some((place, book.runs.remove(place))) }
        });
        browser::focus_soon("kept-undo");
    };
    let known = run.clone();
    let copy = move |_| {
        let mut copy = SavedRun { at: Date::now() as u64, ..known.clone() };
        copy.rename(&t(texts::copy_of(&known.name)));
        desk.change(move |book| {
            Status::of(book.add(copy.clone()).map_or_else(|_| texts::full(), |()| texts::saved(0)))
        });
        browser::focus_soon("kept-name");
    };
    let when = time_of(&run);
    let others =
        (!run.branches.is_empty()).then(|| view! { <small>{t(common::other_branches(run.branches.len()))}</small> });
    view! {
        <li>
            <button class="kept-open" on:click=open>
                <bdi>{run.name.clone()}</bdi>
                <small>{when}</small>
                {others}
            </button>
            <button aria-label=t(texts::of(texts::RENAME, &run.name)) on:click=rename>
                {t(texts::RENAME)}
            </button>
            <button aria-label=t(texts::of(texts::COPY, &run.name)) hidden=run.id.is_none() on:click=copy>
                {t(texts::COPY)}
            </button>
            <button aria-label=t(texts::of(texts::DELETE, &run.name)) on:click=delete>
                {t(texts::DELETE)}
            </button>
        </li>
    }
}

/// The field for the new name of a run.
#[component]
fn RenameRunForm(desk: SavedWorkDesk, run: SavedRun) -> impl IntoView {
    let name = RwSignal::new(run.name.clone());
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let (known, name) = (run.clone(), clean(&name.get_untracked()));
        desk.change(move |book| {
            let Some(run) = book.runs.iter_mut().find(|run| **run == known) else { return Status::of(texts::GONE) };
            if !name.is_empty() {
                run.rename(&name);
            }
            Status::default()
        });
        browser::focus_soon("kept-name");
    };
    let leave = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            desk.renames.set(None);
            desk.follow();
        }
    };
    view! {
        <form class="with" on:submit=submit>
            <input
                type="text"
                id="kept-rename"
                maxlength="80"
                aria-label=t(texts::NEW_NAME)
                prop:value=name.get_untracked()
                on:input=move |event| name.set(event_target_value(&event))
                on:keydown=leave
            />
            <button type="submit">{t(texts::DONE)}</button>
        </form>
    }
}

/// The link that exports all runs, and the field that imports a file.
#[component]
fn SavedRunFiles(desk: SavedWorkDesk) -> impl IntoView {
    let export = move || {
        let book = Book { done: desk.done.get(), ..desk.book.get() };
        (book != Book::default()).then(|| {
            let address = format!("data:application/json,{}", js_sys::encode_uri_component(&book.text()));
            view! {
                <a class="button" href=address download="raft-playground-runs.json">
                    {t(texts::EXPORT)}
                </a>
            }
        })
    };
    view! {
        <When holds=move || desk.book.with(|book| !book.runs.is_empty())>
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
                    on:change=on_file(move |file| desk.take_in(file))
                />
            </Labelled>
        </div>
    }
}

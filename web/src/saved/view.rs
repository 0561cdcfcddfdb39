//! The dialog with the saved runs, the last run of the previous visit, and the message about a new version. If the
//! browser refuses to store data, saved runs last as long as the page, and the page says so.

use raft_sim_scenario::text::Text;
use std::cell::Cell;

use js_sys::{Date, Function};
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::Event;
use raft_sim_engine::share_link;
use raft_sim_engine::share_link::Source;
use wasm_bindgen_futures::JsFuture;

use super::text as says;
use super::{Book, BookError, MOST_BYTES, SavedBranch, SavedRun, clean, fitting};
use crate::dom::element::{El, html, on_window};
use crate::dom::signal::RwSignal;
use crate::dom::storage::{self, Refusal, Value};
use crate::dom::widgets::{DialogContent, close_button, file_field, text_button};
use crate::dom::{browser, js};
use crate::state::app_state::Page;
use crate::state::progress::{self, Done};
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language;

/// A notice that the page shows without a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Offer {
    /// Continue the last run of the previous visit. The value is its link.
    Continue(String),
    /// Load a new version of the page.
    Reload,
}

// ---- The browser's store -----------------------------------------------------------------------------

const SAVED: &str = "saved";
const UNREAD: &str = "saved.unread";
const LAST: &str = "last";

thread_local! {
    static OFFER: RwSignal<Option<Offer>> = RwSignal::lasting(None);
    static FOLLOWS: Cell<bool> = const { Cell::new(false) };
}

/// The current offer of the page.
pub fn offered() -> RwSignal<Option<Offer>> {
    OFFER.with(|offer| *offer)
}

/// Moves unreadable saved runs to another key, so that they are not overwritten. Returns true if there are any.
fn set_aside() -> bool {
    let Some(text) = browser::stored(SAVED).filter(|text| Book::read(text).is_err()) else { return false };
    // A full storage has no room for a copy.
    if storage::set(SAVED, None).and_then(|()| storage::set(UNREAD, Some(&text))).is_err() {
        browser::store(SAVED, &text);
    }
    true
}

fn book_in(text: &str) -> Book {
    Book::read(text).unwrap_or_default()
}

/// Returns the reason why saved runs last only as long as the page.
fn warning(value: &Value) -> Option<&'static str> {
    value.refusal.map(|why| if why == Refusal::Full { says::STORE_FULL } else { says::REFUSED })
}

// ---- The last run of the previous visit ----------------------------------------------------------------

/// After the reader's first action, stores the last moment of the visit, and announces new versions of the page.
pub fn follow(page: Page) {
    if page.embed || FOLLOWS.replace(true) {
        return;
    }
    // On a phone, closing the browser only hides the page.
    for event in ["pagehide", "visibilitychange"] {
        on_window(event, move |_| remember(page));
    }
    let news = move || {
        if update().is_some() {
            offered().set(Some(Offer::Reload));
        }
    };
    on_window("raft-update", move |_| news());
    news();
}

fn remember(page: Page) {
    if page.with(|model| !model.untouched) {
        // If this fails, the next visit starts like the first one.
        browser::store(LAST, &fragment(page));
    }
}

fn fragment(page: Page) -> String {
    let link = page.link();
    link.find('#').map_or_else(String::new, |at| link[at..].to_owned())
}

/// Offers a visitor without a link to continue the last run.
pub fn begin(page: Page) {
    let linked = browser::window().location().hash().is_ok_and(|hash| hash.len() > 1);
    if !linked
        && let Some(link) = browser::stored(LAST)
        && share_link::decode(&link).is_ok()
    {
        offered().set(Some(Offer::Continue(link)));
    }
    follow(page);
}

/// Returns the function that loads the new version. `offline.js` has defined it.
fn update() -> Option<Function> {
    js::function(&browser::window(), "raftUpdate")
}

/// Returns the card of a notice.
pub fn card(page: Page, offer: Offer) -> El {
    let close = move || offered().set(None);
    let (head, text, press) = match &offer {
        Offer::Continue(link) => (says::CONTINUE, about(link), says::GO_ON),
        Offer::Reload => (says::NEW_VERSION, says::STAYS.into(), says::RELOAD),
    };
    let take = move || {
        close();
        match &offer {
            Offer::Continue(link) => _ = page.dispatch(Task::OpenLink(link.clone())),
            Offer::Reload => {
                let _ = browser::window().location().set_hash(&fragment(page));
                if let Some(update) = update() {
                    let _ = update.call0(&JsValue::NULL);
                }
            }
        }
    };
    html("div")
        .class("notice calm offer")
        .attr("role", "status")
        .child(html("b").text(head))
        .child(close_button("Dismiss", close))
        .child(html("p").text(&text))
        .child(text_button(press, take))
}

fn about(link: &str) -> Text {
    let Ok(link) = share_link::decode(link) else { return Text::default() };
    let Source::Scenario(scenario, _) = link.source else { return Text::default() };
    let title = if scenario.title.is_empty() { common::UNTITLED } else { &scenario.title };
    says::at(title, common::moment(link.view.at.unwrap_or_default()))
}

// ---- The dialog ----------------------------------------------------------------------------------------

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

#[derive(Clone, Copy)]
struct SavedRunsDialog {
    page: Page,
    book: RwSignal<Book>,
    /// The completed scenarios, which the exported file contains.
    done: RwSignal<Done>,
    status: RwSignal<Status>,
    /// The run whose name is being changed.
    renames: RwSignal<Option<usize>>,
}

/// Returns the dialog.
pub fn dialog(page: Page) -> DialogContent {
    page.pause();
    let unread = set_aside();
    let value = storage::read(SAVED);
    let first = warning(&value).or(unread.then_some(says::UNREADABLE)).unwrap_or_default();
    let desk = SavedRunsDialog {
        page,
        book: RwSignal::new(book_in(&value.text)),
        done: RwSignal::new(progress::done()),
        status: RwSignal::new(Status::of(first)),
        renames: RwSignal::new(None),
    };
    storage::watch(move || desk.follow());
    DialogContent {
        title: says::TITLE,
        fields: true,
        body: vec![html("p").text(says::ABOUT), desk.form(), desk.status(), desk.list(), desk.files()],
    }
}

/// Returns a field for the name of a run.
fn name_field(id: &str, name: RwSignal<String>) -> El {
    let field = html("input").attr("type", "text").attr("id", id).attr("maxlength", "80");
    let field = field.prop("value", move || name.get_untracked().into());
    field.on("input", move |event| name.set(event_target_value(&event)))
}

impl SavedRunsDialog {
    /// Changes the runs that are saved at this moment, and shows the result.
    fn change(self, change: impl Fn(&mut Book) -> Status + 'static) {
        set_aside();
        let mut status = change(&mut book_in(&storage::read(SAVED).text));
        let value = storage::change(SAVED, move |stored| {
            let mut book = book_in(stored);
            change(&mut book);
            book.text()
        });
        if let Some(why) = warning(&value) {
            status.text = why.into();
        }
        self.renames.set(None);
        self.status.set(status);
        self.book.set(book_in(&value.text));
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
                status.text = Text::sentences([says::FOLLOWS.into(), deleted.unwrap_or_default()]);
            });
        }
    }

    fn tell(self, text: impl Into<Text>) {
        self.status.set(Status::of(text));
    }

    fn form(self) -> El {
        let name = RwSignal::new(clean(&self.page.title_or(common::UNTITLED)));
        let save = move |event: Event| {
            event.prevent_default();
            self.save(&name.get_untracked());
        };
        let input = name_field("kept-name", name).attr("autofocus", "").attr("autocomplete", "off");
        let input = input.attr("aria-labelledby", "kept-name-label");
        html("form")
            .class("field")
            .on("submit", save)
            .child(html("h3").attr("id", "kept-name-label").text(says::NAME))
            .child(
                html("div")
                    .class("with")
                    .child(input)
                    .child(html("button").class("primary").attr("type", "submit").text(says::SAVE)),
            )
    }

    fn save(self, name: &str) {
        let (name, link) = (clean(name), fragment(self.page));
        let name = if name.is_empty() { common::UNTITLED.to_owned() } else { name };
        if share_link::decode(&link).is_err() {
            return self.tell(says::TOO_LONG);
        }
        let (branch, all) = self.page.read(|playback| {
            (clean(playback.name()), playback.branches().iter().map(SavedBranch::of).collect::<Vec<_>>())
        });
        let count = all.len();
        let branches = fitting(&link, all);
        let left = count - branches.len();
        let run = SavedRun { name, at: Date::now() as u64, link, branch, branches };
        self.change(move |book| {
            Status::of(book.save(run.clone()).map_or_else(|_| says::full(), |()| says::saved(left)))
        });
    }

    fn status(self) -> El {
        let undo = move || {
            let (place, run) = self.status.with(|status| status.undo.clone())?;
            let back = move || {
                let run = run.clone();
                self.change(move |book| {
                    book.restore(place, &run).map_or_else(|_| Status::of(says::full()), |()| Status::default())
                });
                browser::focus("kept-name");
            };
            Some(text_button(common::UNDO, back).attr("id", "kept-undo"))
        };
        html("div")
            .class("kept-status")
            .child(html("p").attr("role", "status").say(move || self.status.with(|status| status.text.clone())))
            .slot(undo)
    }

    fn list(self) -> El {
        let items = move || {
            let renames = self.renames.get();
            let book = self.book.get();
            if book.runs.is_empty() {
                return Some(html("p").text(says::NONE));
            }
            let item = |(n, run): (usize, SavedRun)| untrack(|| self.item(n, run, renames == Some(n)));
            Some(html("ul").class("kept").children(book.runs.into_iter().enumerate().map(item)))
        };
        html("div").class("field").child(html("h3").text(says::LIST)).slot(items)
    }

    fn item(self, n: usize, run: SavedRun, renames: bool) -> El {
        if renames {
            return html("li").child(self.naming(run));
        }
        let known = run.clone();
        let open = move || {
            if self.page.dispatch(Task::OpenLink(known.link.clone())) {
                self.page.restore_branches(&known.branch, known.branches.iter().filter_map(SavedBranch::branch));
            }
            // An error in the link appears on the page, which the dialog would hide. The click must leave the dialog
            // first.
            self.page.leave_dialog(|| ());
        };
        let when = Date::new(&JsValue::from_f64(run.at as f64));
        let when = when.to_locale_string(&language::tag(), &JsValue::UNDEFINED).as_string().unwrap_or_default();
        let button = |what: &'static str| html("button").attr("aria-label", says::of(what, &run.name)).text(what);
        let rename = move || {
            self.renames.set(Some(n));
            browser::focus_soon("kept-rename");
        };
        let known = run.clone();
        let delete = move || {
            let known = known.clone();
            self.change(move |book| {
                let Some(place) = book.runs.iter().position(|run| *run == known) else { return Status::of(says::GONE) };
                let text = common::deleted(&known.name);
                Status { text, undo: Some((place, book.runs.remove(place))) }
            });
            browser::focus_soon("kept-undo");
        };
        let name = html("bdi").verbatim(&run.name);
        let others = (!run.branches.is_empty()).then(|| html("small").text(common::other_branches(run.branches.len())));
        let open = html("button").class("kept-open").click(open).child(name);
        html("li")
            .child(open.child(html("small").verbatim(&when)).maybe(others))
            .child(button(says::RENAME).click(rename))
            .child(button(says::DELETE).click(delete))
    }

    /// Returns the field for the new name of a run.
    fn naming(self, run: SavedRun) -> El {
        let name = RwSignal::new(run.name.clone());
        let done = move || {
            let (known, name) = (run.clone(), clean(&name.get_untracked()));
            self.change(move |book| {
                let Some(run) = book.runs.iter_mut().find(|run| **run == known) else { return Status::of(says::GONE) };
                if !name.is_empty() {
                    run.name.clone_from(&name);
                }
                Status::default()
            });
            browser::focus_soon("kept-name");
        };
        let submit = move |event: Event| {
            event.prevent_default();
            done();
        };
        let leave = move |event: Event| {
            if browser::key(&event) == "Escape" {
                event.prevent_default();
                self.renames.set(None);
                self.follow();
            }
        };
        let input = name_field("kept-rename", name).attr("aria-label", says::NEW_NAME).on("keydown", leave);
        let press = html("button").attr("type", "submit").text(says::DONE);
        html("form").class("with").on("submit", submit).child(input).child(press)
    }

    fn files(self) -> El {
        let export = move || {
            let book = Book { done: self.done.get(), ..self.book.get() };
            if book == Book::default() {
                return None;
            }
            let address = format!("data:application/json,{}", js_sys::encode_uri_component(&book.text()));
            let link = html("a").class("button").attr("href", &address).attr("download", "raft-playground-runs.json");
            Some(link.text(says::EXPORT))
        };
        let input = file_field(".json,application/json", move |file| self.take_in(file));
        let input = input.class("unseen").attr("id", "kept-file");
        let label = html("label").class("button").child(html("span").text(says::IMPORT)).child(input);
        html("div").class("with kept-files").slot(export).child(label)
    }

    fn take_in(self, file: leptos::web_sys::File) {
        if file.size() > MOST_BYTES as f64 {
            return self.tell(says::refused(BookError::TooLarge.text()));
        }
        leptos::task::spawn_local(async move {
            let text = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string());
            let Some(text) = text else { return self.tell(says::NO_FILE) };
            match Book::read(&text) {
                Ok(mut file) => {
                    let marked = progress::take_in(&std::mem::take(&mut file.done));
                    self.change(move |book| Status::of(says::merged(book.merge(file.clone()), marked)));
                }
                Err(error) => self.tell(says::refused(error.text())),
            }
        });
    }
}

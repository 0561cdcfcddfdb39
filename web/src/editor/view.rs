//! The editor. Actions on the page change its text, and changes of the text change the run. Each change is stored
//! first, so that not even a panic loses it.

use std::cell::RefCell;
use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{ParseError, text};

use super::controls::{EditorBar, EditorStatus, OutdatedCard, TextLinkCard};
use super::field::{EditorFrame, Field};
use super::text as texts;
use crate::dom::flow::When;
use crate::dom::signal::{SetIfNew as _, react};
use crate::dom::versions::{VersionCards, Versions};
use crate::dom::{browser, scheduler};
use crate::editor::{Draft, has_comments, line_now, step_of_line, time_of_step};
use crate::state::app_state::{Page, use_page};
use crate::state::keymap::Command;
use crate::state::side_panel::{Panel, scroll_to_top};
use crate::state::tasks::Task;
use crate::state::workspace::TEXT;
use crate::text::common;
use crate::text::language::t;

/// The time without typing before a text is run, in milliseconds.
const REST: u64 = 250;

/// The texts of the editor. They stay while the panel is closed.
struct EditorTexts {
    /// The typed texts in the storage. Each tab has its own run, so none follows the text of another tab.
    stored: Versions,
    /// The text in the editor.
    draft: RefCell<Option<Draft>>,
    /// The original text of the last opened run, with its comments.
    came: RefCell<Option<String>>,
}

impl Default for EditorTexts {
    fn default() -> Self {
        EditorTexts { stored: Versions::new("draft"), draft: RefCell::default(), came: RefCell::default() }
    }
}

impl EditorTexts {
    fn draft_of(&self, now: &Labelled) -> Draft {
        Draft::of(&now.scenario, self.source(now).as_deref())
    }

    fn follows(&self, draft: &mut Draft, now: &Labelled) -> bool {
        draft.follow(&now.scenario, self.source(now).as_deref())
    }

    /// Returns the text that the run came from, unless the run has other labels by now.
    fn source(&self, now: &Labelled) -> Option<String> {
        let came = self.came.borrow().clone();
        let is_current = |text: &String| {
            let draft = Draft::of(&now.scenario, Some(text));
            draft.text == *text && draft.labels().as_ref() == Some(&*now.labels)
        };
        if now.labels.is_empty() && came.as_ref().is_none_or(|text| !has_labels(text)) {
            return came;
        }
        came.filter(is_current).or_else(|| Some(now.format()))
    }

    /// Reads or changes the text in the editor, if it has been open.
    fn with_draft<T>(&self, act: impl FnOnce(&mut Draft) -> T) -> Option<T> {
        self.draft.borrow_mut().as_mut().map(act)
    }
}

fn has_labels(text: &str) -> bool {
    Document::parse(text).is_ok_and(|document| !document.first_run().extras.labels.is_empty())
}

fn texts(page: Page) -> &'static EditorTexts {
    page.state()
}

/// Records that a run is opened from a text.
pub fn came_as(page: Page, text: &str) {
    texts(page).came.replace(Some(text.to_owned()));
}

/// Returns true if the run has comments that a link omits.
pub fn run_has_comments(page: Page) -> bool {
    let (texts, run) = (texts(page), page.labelled());
    let text = texts.with_draft(|draft| {
        texts.follows(draft, &run);
        (draft.news().is_none() && draft.kind_apart().is_none()).then(|| draft.text.clone())
    });
    has_comments(&text.flatten().unwrap_or_else(|| texts.draft_of(&run).text))
}

/// Opens the editor, or closes it.
pub fn toggle(page: Page) {
    if page.shows_panel(PANEL.id) {
        return page.show_first_tab();
    }
    page.show_panel(PANEL.id);
    scroll_to_top();
    browser::focus_soon(super::field::ID);
}

/// The state that the parts of the panel share.
#[derive(Clone, Copy)]
pub struct Editor {
    page: Page,
    pub(super) field: Field,
    /// The mistakes in the text after a pause in typing.
    pub(super) wrong: RwSignal<Vec<ParseError>>,
    /// True if the text describes another run than the visible one.
    pub(super) writes: RwSignal<bool>,
    /// The first line that has failed in the run so far, with the reason.
    pub(super) failure: RwSignal<Option<Text>>,
    outdated: RwSignal<bool>,
    /// The kind of the text, if it is a lesson or a level.
    pub(super) kind_apart: RwSignal<Option<DocumentKind>>,
    /// True if the link to the text is visible.
    pub(super) links: RwSignal<bool>,
    /// The message beside the buttons.
    pub(super) said: RwSignal<&'static str>,
    /// Counts the changes of the text, so that an older timer has no effect.
    turn: RwSignal<u64>,
}

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel {
    id: TEXT,
    title: texts::TEXT,
    view: || view! { <EditorPanel /> }.into_any(),
    open: |_| scroll_to_top(),
    needs: Some(Command::Rules),
};

/// The panel with the text of the run.
#[component]
fn EditorPanel() -> impl IntoView {
    let page = use_page();
    let (editor, versions) = (Editor::new(page), texts(page).stored);
    let text = move || texts(page).with_draft(|draft| draft.text.clone()).unwrap_or_default();
    let mut first = Some(text());
    react(move || {
        if !editor.field.is_built() {
            return;
        }
        if let Some(text) = first.take() {
            editor.field.show(&text);
            editor.field.draw(&text, &editor.wrong.get_untracked());
        }
        page.moment.track();
        page.title.track();
        page.scrub_bar.track();
        page.branches.track();
        untrack(|| editor.follow());
    });
    editor.soon(|field| field.reveal_present());
    let restore = move |text: &str| editor.put_all(text);
    view! {
        <div class="editor">
            <VersionCards versions about=texts::STORED field=super::field::ID shown=text show=restore />
            <When holds=move || editor.outdated.get()>
                <OutdatedCard editor />
            </When>
            <EditorBar editor />
            <When holds=move || editor.links.get() && !editor.is_apart()>
                <TextLinkCard text=editor.field.text() />
            </When>
            <EditorFrame editor />
            <EditorStatus editor />
            <p class="editor-about">{t(texts::ABOUT)}</p>
        </div>
    }
}

impl Editor {
    /// Continues with the text of the last panel, or starts with the text of the run.
    fn new(page: Page) -> Editor {
        let (texts, now) = (texts(page), page.labelled());
        let mut draft = texts.draft.borrow_mut();
        // The whiteboard can rename servers and leave the scenario as it is.
        draft.take_if(|draft| draft.news().is_none() && draft.labels().is_some_and(|own| own != *page.labels()));
        let draft = draft.get_or_insert_with(|| texts.draft_of(&now));
        texts.follows(draft, &now);
        if texts.stored.has(&draft.text) {
            texts.stored.edit(&draft.text);
        }
        Editor {
            page,
            field: Field::default(),
            wrong: RwSignal::new(draft.mistakes().to_vec()),
            writes: RwSignal::new(draft.news().is_some()),
            failure: RwSignal::new(None),
            outdated: RwSignal::new(draft.outdated),
            kind_apart: RwSignal::new(draft.kind_apart()),
            links: RwSignal::new(false),
            said: RwSignal::new(""),
            turn: RwSignal::new(0),
        }
    }

    pub(super) fn is_wrong(&self) -> bool {
        self.wrong.with(|wrong| !wrong.is_empty())
    }

    pub(super) fn is_apart(&self) -> bool {
        self.kind_apart.get().is_some()
    }

    pub(super) fn is_closed(&self) -> bool {
        self.turn.is_disposed()
    }

    /// Calls a function with the next frame, if the panel is still open.
    fn soon(self, act: fn(Field)) {
        scheduler::soon(move || {
            if !self.is_closed() {
                act(self.field);
            }
        });
    }

    /// Writes the current run into the text, and marks its current line.
    fn follow(self) {
        let (now, done) = self.page.read(|playback| (playback.labelled(), playback.run().steps_done()));
        let texts = texts(self.page);
        let seen = texts.with_draft(|draft| {
            let text = texts.follows(draft, &now).then(|| draft.text.clone());
            let line = draft.parsed().map_or(0, |parsed| line_now(parsed, done));
            (text, line, draft.outdated, draft.news().is_some())
        });
        let Some((text, line, outdated, news)) = seen.filter(|_| !self.is_closed()) else { return };
        if let Some(text) = text {
            self.field.show(&text);
            self.field.draw(&text, &[]);
            self.wrong.set(Vec::new());
        }
        self.outdated.set_if_new(outdated);
        self.writes.set_if_new(news);
        self.kind_apart.set_if_new(texts.with_draft(|draft| draft.kind_apart()).flatten());
        self.failure.set_if_new(self.first_failure());
        self.field.stand(line);
    }

    fn first_failure(self) -> Option<Text> {
        let failure = self.page.read(|playback| playback.run().failures().first().cloned())?;
        let line = texts(self.page).with_draft(|draft| Some(failure.line(&draft.parsed()?.lines)))??;
        Some(text!("Line {line}: {what}.", line, what = failure.text))
    }

    /// Handles typed text.
    pub(super) fn typed(self, text: String) {
        texts(self.page).stored.write(&text);
        let known = self.wrong.get_untracked();
        let still = texts(self.page).with_draft(|draft| {
            draft.write(text.clone());
            // A corrected mistake disappears at once. A half-typed word is not a mistake yet.
            draft.mistakes().iter().filter(|mistake| was_there(mistake, &known)).cloned().collect()
        });
        let still: Vec<_> = still.unwrap_or_default();
        self.field.draw(&text, &still);
        self.wrong.set_if_new(still);
        self.writes.set_if_new(true);
        self.turn.update(|turn| *turn += 1);
        let turn = self.turn.get_untracked();
        scheduler::later(REST, move || {
            if self.is_closed() {
                // The text still becomes the run.
                return run(self.page);
            }
            if self.turn.get_untracked() == turn {
                self.rest();
            }
        });
    }

    /// Runs the text after a pause in typing, or shows its mistakes.
    fn rest(self) {
        let wrong = texts(self.page).with_draft(|draft| draft.mistakes().to_vec()).unwrap_or_default();
        self.field.draw(&self.field.text(), &wrong);
        if let Some((first, more)) = wrong.split_first() {
            self.page.announcement.set(Text::sentences([common::mistake_there(first), texts::more(more.len())]));
        }
        self.wrong.set_if_new(wrong);
        run(self.page);
        self.follow();
        self.soon(|field| field.keep_in_view("editor-state"));
    }

    /// Replaces a part of the text, so that the browser can undo it.
    pub(super) fn put(self, from: usize, to: usize, text: &str) {
        if self.field.insert(from, to, text) {
            return;
        }
        let mut whole = self.field.text();
        whole.replace_range(from..to, text);
        self.field.show(&whole);
        self.typed(whole);
    }

    /// Replaces the whole text, so that the browser can undo it.
    pub(super) fn put_all(self, text: &str) {
        self.put(0, self.field.text().len(), text);
    }

    /// Replaces the text by that of the run.
    pub(super) fn take_run(self) {
        let draft = texts(self.page).draft_of(&self.page.labelled());
        self.put_all(&draft.text);
        texts(self.page).draft.replace(Some(draft));
        self.rest();
    }

    /// Undoes the last change in the text or on the page.
    pub(super) fn undo(self) {
        if let Some(text) = self.field.undo() {
            self.typed(text);
        }
    }

    /// Goes to the time at which the step of a line happens.
    pub(super) fn seek_line(self, line: u32) {
        let step = texts(self.page).with_draft(|draft| {
            let parsed = draft.parsed()?;
            Some((step_of_line(parsed, line)?, parsed.scenario.clone()))
        });
        let Some((step, scenario)) = step.flatten() else { return self.said.set(texts::HEADER) };
        match time_of_step(&scenario, step) {
            Some(time) => {
                self.said.set("");
                self.page.pause();
                self.page.seek(time);
            }
            None => self.said.set(texts::NEVER),
        }
    }
}

/// Returns true if an error was known before, possibly on another line.
fn was_there(mistake: &ParseError, known: &[ParseError]) -> bool {
    known.iter().any(|other| ParseError { line: mistake.line, ..other.clone() } == *mistake)
}

/// Runs the text if it describes another run.
fn run(page: Page) {
    if let Some(scenario) = texts(page).with_draft(|draft| draft.news().cloned()).flatten() {
        page.dispatch(Task::Rewrite(Box::new(scenario)));
    }
    texts(page).with_draft(|draft| draft.labels()).flatten().into_iter().for_each(|it| page.edit_labels(Arc::new(it)));
}

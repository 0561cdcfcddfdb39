//! The editor's panel, which keeps the text and the run in step:
//!
//! - Text to run: [`Editor::text_changed`] stores each change first, so that not even a panic loses it. After a pause
//!   in typing, [`Editor::apply`] runs the text or shows its errors.
//! - Run to text: [`Editor::follow_run`] writes actions on the page into the text.
//!
//! [`EditorTexts`] outlives the panel, whereas [`Editor`] has the signals of one open panel.

use std::ops::Range;

use leptos::prelude::*;
use raft_sim_explain::warnings::LineWarning;
use raft_sim_scenario::document::DocumentKind;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{ParseError, text};

use super::controls::{EditorBar, EditorStatus, OutdatedCard, TextLinkCard};
use super::field::{EditorFrame, Field};
use super::session::{add_missed_actions, editor_texts, run_draft};
use super::text as texts;
use crate::components::panel::Panel;
use crate::dom::flow::When;
use crate::dom::version_cards::VersionCards;
use crate::editor::{Draft, current_line, step_of_line, time_of_step};
use crate::host::scheduler;
use crate::signal::{SetIfNew as _, react};
use crate::state::keymap::Command;
use crate::state::page::{Page, use_page};
use crate::state::workspace::TEXT;
use crate::state::workspace::side_panel::scroll_to_top;
use crate::text::common;
use crate::text::language::t;

/// The time without typing before a text is run.
const DEBOUNCE_MILLIS: u64 = 250;

/// The state that the parts of the panel share.
#[derive(Clone, Copy)]
pub struct Editor {
    pub(super) page: Page,
    pub(super) field: Field,
    /// The errors that are shown. New ones appear only after a pause in typing.
    pub(super) errors: RwSignal<Vec<ParseError>>,
    /// The warnings about the text as it was last run.
    pub(super) warnings: RwSignal<Vec<LineWarning>>,
    /// True if the text describes another run than the visible one. Each keystroke sets it, and [`Editor::follow_run`]
    /// then replaces it by the draft's real state.
    pub(super) has_pending_edits: RwSignal<bool>,
    /// The first line that has failed in the run so far, with the reason.
    pub(super) failure: RwSignal<Option<Text>>,
    /// The first of [`Draft::hidden_lines`].
    pub(super) first_hidden_line: RwSignal<Option<u32>>,
    /// See [`Draft::outdated`].
    outdated: RwSignal<bool>,
    /// The kind of the text, if it is a lesson or a level.
    pub(super) standalone_kind: RwSignal<Option<DocumentKind>>,
    /// True if the link to the text is visible.
    pub(super) shows_link: RwSignal<bool>,
    /// Fires when the page has changed the text.
    pub(super) followed: Trigger,
    /// The message beside the buttons.
    pub(super) message: RwSignal<&'static str>,
    /// Counts the changes of the text, so that an older timer has no effect.
    edit_count: RwSignal<u64>,
}

/// A copy of what the panel shows about the draft, so that the draft is not borrowed while the panel changes.
struct DraftStatus {
    new_text: Option<String>,
    current_line: u32,
    hidden_lines: Vec<u32>,
    is_outdated: bool,
    has_pending_edits: bool,
    standalone_kind: Option<DocumentKind>,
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
    let editor = Editor::new(page);
    let versions = editor_texts(page).stored;
    let text = move || editor_texts(page).with_draft(|draft| draft.text.clone()).unwrap_or_default();

    // The field gets its text once its elements exist, and follows the run from then on.
    let mut initial_text = Some(text());
    react(move || {
        if !editor.field.is_built() {
            return;
        }
        if let Some(text) = initial_text.take() {
            editor.field.show(&text);
            editor.field.draw(&text, &editor.errors.get_untracked());
        }

        page.moment.track();
        page.title.track();
        page.scrub_bar.track();
        page.branches.track();
        untrack(|| editor.follow_run());
    });
    editor.soon(|field| field.reveal_current_line());

    let restore = move |text: &str| editor.replace_by_other(text);

    view! {
        <div class="editor">
            <VersionCards versions about=texts::STORED field=super::field::ID shown=text show=restore />
            <When holds=move || editor.outdated.get()>
                <OutdatedCard editor />
            </When>
            <EditorBar editor />
            <When holds=move || editor.shows_link.get() && !editor.is_standalone() && !editor.has_errors()>
                <TextLinkCard editor />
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
        let texts = editor_texts(page);
        let run = page.scenario();
        let mut draft = texts.draft.borrow_mut();
        let draft = draft.get_or_insert_with(|| texts.draft_of(&run));
        texts.follow_run(draft, &run);
        texts.stored.follow(&draft.text);

        Editor {
            page,
            field: Field::default(),
            errors: RwSignal::new(draft.errors().to_vec()),
            warnings: RwSignal::new(draft.warnings()),
            has_pending_edits: RwSignal::new(draft.pending_scenario().is_some()),
            failure: RwSignal::new(None),
            first_hidden_line: RwSignal::new(draft.hidden_lines().first().copied()),
            outdated: RwSignal::new(draft.outdated),
            standalone_kind: RwSignal::new(draft.standalone_kind()),
            shows_link: RwSignal::new(false),
            followed: Trigger::new(),
            message: RwSignal::new(""),
            edit_count: RwSignal::new(0),
        }
    }

    pub(super) fn has_errors(&self) -> bool {
        self.errors.with(|errors| !errors.is_empty())
    }

    pub(super) fn is_standalone(&self) -> bool {
        self.standalone_kind.get().is_some()
    }

    pub(super) fn is_closed(&self) -> bool {
        self.edit_count.is_disposed()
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
    fn follow_run(self) {
        let run = self.page.scenario();
        let steps_done = self.page.read(|playback| playback.run().steps_done());
        let texts = editor_texts(self.page);

        let status = texts.with_draft(|draft| {
            let has_changed = texts.follow_run(draft, &run);
            DraftStatus {
                new_text: has_changed.then(|| draft.text.clone()),
                current_line: draft.parsed().map_or(0, |parsed| current_line(parsed, steps_done)),
                hidden_lines: draft.hidden_lines(),
                is_outdated: draft.outdated,
                has_pending_edits: draft.pending_scenario().is_some(),
                standalone_kind: draft.standalone_kind(),
            }
        });
        let Some(status) = status else { return };
        if self.is_closed() {
            return;
        }

        if let Some(text) = status.new_text {
            self.field.show(&text);
            self.field.draw(&text, &[]);
            self.errors.set(Vec::new());
            self.update_warnings();
            self.followed.notify();
        }

        self.outdated.set_if_new(status.is_outdated);
        self.has_pending_edits.set_if_new(status.has_pending_edits);
        self.standalone_kind.set_if_new(status.standalone_kind);
        self.failure.set_if_new(self.first_failure());
        self.first_hidden_line.set_if_new(status.hidden_lines.first().copied());
        self.field.mark_hidden_lines(status.hidden_lines);
        self.field.mark_current_line(status.current_line);
    }

    /// Writes the captions that the author has only typed into the run and its text, before the text leaves the page.
    /// Returns false, with a notice, if one of them is refused.
    pub(super) fn keep_typed_captions(self) -> bool {
        let is_text_of_run = untrack(|| !self.has_errors() && !self.is_standalone() && !self.has_pending_edits.get());
        if !is_text_of_run {
            return true;
        }

        let is_kept = self.page.keep_typed_captions();
        untrack(|| self.follow_run());
        is_kept
    }

    fn update_warnings(self) {
        self.warnings.set_if_new(editor_texts(self.page).with_draft(|draft| draft.warnings()).unwrap_or_default());
    }

    fn first_failure(self) -> Option<Text> {
        let failure = self.page.read(|playback| playback.run().failures().first().cloned())?;
        let line = editor_texts(self.page).with_draft(|draft| Some(failure.line(&draft.parsed()?.lines)))??;
        Some(text!("Line {line}: {what}.", line, what = failure.text))
    }

    /// Takes the new text of the field.
    pub(super) fn text_changed(self, text: String) {
        editor_texts(self.page).stored.write(&text);

        // A corrected error disappears at once. A new one waits, because it can be a half-typed word.
        let shown_errors = self.errors.get_untracked();
        let mut remaining_errors = Vec::new();
        editor_texts(self.page).with_draft(|draft| {
            draft.write(text.clone());
            remaining_errors.extend(draft.errors().iter().filter(|error| is_among(error, &shown_errors)).cloned());
        });
        self.field.draw(&text, &remaining_errors);
        self.errors.set_if_new(remaining_errors);

        self.has_pending_edits.set_if_new(true);
        self.apply_after_pause();
    }

    fn apply_after_pause(self) {
        self.edit_count.update(|count| *count += 1);
        let this_edit = self.edit_count.get_untracked();

        scheduler::later(DEBOUNCE_MILLIS, move || {
            if self.is_closed() {
                // The text still becomes the run.
                add_missed_actions(self.page);
                run_draft(self.page);
            } else if self.edit_count.get_untracked() == this_edit {
                self.apply();
            }
        });
    }

    /// Runs the text, or shows its errors.
    fn apply(self) {
        if let Some(text) = add_missed_actions(self.page) {
            self.field.show(&text);
        }

        let errors = editor_texts(self.page).with_draft(|draft| draft.errors().to_vec()).unwrap_or_default();
        self.field.draw(&self.field.text(), &errors);
        if let Some((first, others)) = errors.split_first() {
            let sentences = [common::parse_error_with_position(first), texts::more_errors(others.len())];
            self.page.announcement.set(Text::sentences(sentences));
        }
        self.errors.set_if_new(errors);
        self.update_warnings();

        run_draft(self.page);
        self.follow_run();
        self.soon(|field| field.keep_in_view("editor-state"));
    }

    /// Replaces a range of bytes in a way that can be undone. This runs [`Editor::text_changed`] before it returns,
    /// so the draft must not be borrowed.
    pub(super) fn replace(self, range: Range<usize>, replacement: &str) {
        if self.field.type_over(range.clone(), replacement) {
            return;
        }

        // No input event reports this change.
        let mut text = self.field.text();
        let end = range.start + replacement.len();
        text.replace_range(range, replacement);
        self.field.show(&text);
        self.field.set_cursor(end);
        self.text_changed(text);
    }

    pub(super) fn replace_all(self, text: &str) {
        self.replace(0..self.field.text().len(), text);
    }

    /// Replaces the text by an unrelated one. The typed text stays among the stored versions.
    pub(super) fn begin_text(self, text: &str) {
        editor_texts(self.page).stored.add(text);
        self.replace_by_other(text);
    }

    fn replace_by_other(self, text: &str) {
        editor_texts(self.page).with_draft(Draft::forget_missed_actions);
        self.replace_all(text);
    }

    /// Replaces the text by that of the run.
    pub(super) fn reset_to_run(self) {
        let draft = editor_texts(self.page).draft_of(&self.page.scenario());
        self.begin_text(&draft.text);
        editor_texts(self.page).draft.replace(Some(draft));
        self.apply();
    }

    /// Undoes the last change in the text or on the page.
    pub(super) fn undo(self) {
        if let Some(text) = self.field.undo() {
            self.text_changed(text);
        }
    }

    /// Goes to the time at which the step of a line happens.
    pub(super) fn seek_line(self, line: u32) {
        let step = editor_texts(self.page).with_draft(|draft| {
            let parsed = draft.parsed()?;
            Some((step_of_line(parsed, line)?, parsed.scenario.clone()))
        });
        let Some((step, scenario)) = step.flatten() else { return self.message.set(texts::HEADER) };

        match time_of_step(&scenario, step) {
            Some(time) => {
                self.message.set("");
                self.page.pause();
                self.page.seek(time);
            }
            None => self.message.set(texts::NEVER),
        }
    }
}

/// Returns true if the list has this error, possibly on another line.
fn is_among(error: &ParseError, errors: &[ParseError]) -> bool {
    errors.iter().any(|other| ParseError { line: error.line, ..other.clone() } == *error)
}

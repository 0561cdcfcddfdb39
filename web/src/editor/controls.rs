//! The parts around the text: its buttons, its state, and the cards above it.

use leptos::prelude::*;
use leptos::web_sys::File;
use raft_sim_engine::share_link::View;
use raft_sim_explain::warnings::LineWarning;
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::{MAX_BYTES, ParseError};

use super::offsets::line_offset;
use super::view::Editor;
use super::{correction, field, formatted, fragment_with_comments, has_comments, text as texts};
use crate::components::link_notice::LinkNotice;
use crate::components::one_file::OneFile;
use crate::dom::copy_and_save::{copy, save_file};
use crate::dom::fields::on_file;
use crate::dom::flow::{Anew, When};
use crate::dom::text_file;
use crate::signal::react;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::state::playback::Playback;
use crate::state::sharing::link_base;
use crate::text::common;
use crate::text::file_name::file_name;
use crate::text::language::t;

/// The maximum number of errors below the text.
const MAX_ERRORS: usize = 4;

/// The buttons above the text.
#[component]
pub fn EditorBar(editor: Editor) -> impl IntoView {
    let Editor { field, shows_link, message, .. } = editor;
    let page = use_page();
    let has_errors = move || editor.has_errors();

    let link = page.embed_options.links.then(|| {
        let toggle = move |_| {
            let is_opened = !shows_link.get_untracked() && editor.keep_typed_captions();
            shows_link.set(is_opened);
        };
        view! {
            <button
                aria-expanded=move || shows_link.get().to_string()
                disabled=move || has_errors() || editor.is_standalone()
                on:click=toggle
            >
                {t(texts::LINK)}
            </button>
        }
    });

    let go_to_line = move |_| editor.seek_line(field.cursor_line());
    let copy_text = move |_| {
        if editor.keep_typed_captions() {
            copy(field::ID, field.text(), message);
        }
    };
    let download_text = move |_| {
        if editor.keep_typed_captions() {
            download(&field.text());
        }
    };
    let copy_label = move || t(if message.get() == texts::COPIED { texts::COPIED } else { texts::COPY });

    view! {
        <div class="actions editor-bar">
            <button disabled=move || editor.is_standalone() on:click=go_to_line>
                {t(texts::GO)}
            </button>
            <button disabled=has_errors on:click=move |_| format_text(editor)>
                {t(texts::FORMAT)}
            </button>
            <button on:click=move |_| editor.undo()>{t(texts::UNDO)}</button>
            <button on:click=copy_text>{copy_label}</button>
            {link}
            <button on:click=download_text>{t(texts::DOWNLOAD)}</button>
            <label class="button">
                // With `accept`, iOS greys out the files whose ending it does not know.
                <input type="file" on:change=on_file(move |file| open_file(editor, file)) />
                {t(texts::OPEN)}
            </label>
        </div>
    }
}

/// Saves a text under its own title, because it can differ from the open run.
fn download(text: &str) {
    let title = Document::parse(text).map(|document| document.first_run().scenario.title.clone());
    save_file(&file_name(&title.unwrap_or_default(), ".raft"), text);
}

/// Formats the text. The cursor goes to the start of the line with the same number as before.
fn format_text(editor: Editor) {
    let old_text = editor.field.text();
    let Some(new_text) = formatted(&old_text).filter(|text| *text != old_text) else { return };

    let cursor_line = editor.field.cursor_line();
    editor.replace_all(&new_text);
    editor.field.set_cursor(line_offset(&new_text, cursor_line));
}

fn open_file(editor: Editor, file: File) {
    // A file in UTF-16 has twice as many bytes.
    if file.size() > 2.0 * MAX_BYTES as f64 {
        return editor.message.set(texts::NO_FILE);
    }

    leptos::task::spawn_local(async move {
        match text_file::read(&file).await {
            _ if editor.is_closed() => {}
            Ok(text) => {
                editor.message.set("");
                editor.begin_text(&Document::repaired(&text).unwrap_or(text).replace("\r\n", "\n"));
            }
            Err(reason) => editor.page.show_error("The file could not be opened.", reason, file.name()),
        }
    });
}

/// The state of the text: it equals the run, is being written, has errors, or has a line that failed.
#[component]
pub fn EditorStatus(editor: Editor) -> impl IntoView {
    let message = move || match editor.message.get() {
        // The copy button shows this message itself.
        texts::COPIED => "",
        message => message,
    };
    let has_failed = move || !editor.has_pending_edits.get() && editor.failure.with(Option::is_some);
    let state = move || {
        if editor.has_pending_edits.get() {
            texts::WRITING.into()
        } else {
            let hidden = || editor.first_hidden_line.get().map(texts::hidden_from);
            editor.failure.get().or_else(hidden).unwrap_or(texts::SAME.into())
        }
    };

    view! {
        <div class="editor-state" id="editor-state">
            <Anew view=move || editor.standalone_kind.get().map(|kind| view! { <OpenCard editor kind /> }) />
            <When holds=move || !editor.has_errors() && !editor.is_standalone()>
                <p class=move || if has_failed() { "failed" } else { "fine" }>{move || t(state())}</p>
            </When>
            <Anew view=move || editor.has_errors().then(|| view! { <ErrorList editor errors=editor.errors.get() /> }) />
            <div aria-live="polite">
                <Anew view=move || view! { <WarningList editor warnings=editor.warnings.get() /> } />
            </div>
            <p role="status">{move || t(message())}</p>
            // If the text has an error, the message about it uses this space.
            <small class=move || editor.has_errors().then_some("unseen")>{t(texts::COMPLETION_KEYS)}</small>
        </div>
    }
}

/// The card that opens the lesson or the level in the text.
#[component]
fn OpenCard(editor: Editor, kind: DocumentKind) -> impl IntoView {
    let page = use_page();
    let open = move |_| _ = page.dispatch(Task::OpenText(editor.field.text(), View::default()));
    let label = if kind == DocumentKind::Level { texts::OPEN_LEVEL } else { texts::OPEN_LESSON };

    view! {
        <div class="editor-card">
            <p>{t(texts::STANDALONE)}</p>
            <div class="with">
                <button on:click=open>{t(label)}</button>
                <button on:click=move |_| editor.reset_to_run()>{t(texts::TAKE_RUN)}</button>
            </div>
        </div>
    }
}

/// The first errors. All of them are marked in the text.
#[component]
fn ErrorList(editor: Editor, errors: Vec<ParseError>) -> impl IntoView {
    let omitted = errors.len().saturating_sub(MAX_ERRORS);
    let shown = errors.into_iter().take(MAX_ERRORS).map(|error| view! { <ErrorItem editor error /> });

    view! {
        <div>
            <p>{t(texts::WRONG)}</p>
            <ul>{shown.collect_view()}</ul>
            {(omitted > 0).then(|| view! { <p>{t(texts::more_errors(omitted))}</p> })}
        </div>
    }
}

/// The first warnings, each with a button that puts the cursor into its line.
#[component]
fn WarningList(editor: Editor, warnings: Vec<LineWarning>) -> impl IntoView {
    let omitted = warnings.len().saturating_sub(MAX_ERRORS);
    let item = move |LineWarning { line, text, .. }| {
        view! {
            <li>
                <button class="quiet" on:click=move |_| editor.field.go_to_line(line)>
                    {t(texts::warning_in(line))}
                </button>
                <span>{t(texts::warning(text))}</span>
            </li>
        }
    };

    (!warnings.is_empty()).then(|| {
        view! {
            <ul>
                {warnings.into_iter().take(MAX_ERRORS).map(item).collect_view()}
                {(omitted > 0).then(|| view! { <li>{t(texts::more_warnings(omitted))}</li> })}
            </ul>
        }
    })
}

/// An error with its position and its correction.
#[component]
fn ErrorItem(editor: Editor, error: ParseError) -> impl IntoView {
    const MAX_IN_BUTTON: usize = 60;

    let fix_button = error.nearest.as_deref().map(|word| {
        let error = error.clone();
        let fix = move |_| {
            if let Some((range, word)) = correction(&editor.field.text(), &error) {
                editor.replace(range, &word);
            }
        };
        view! { <button on:click=fix>{t(texts::instead(&common::cut(word, MAX_IN_BUTTON)))}</button> }
    });

    let position = texts::position(error.line, error.column);
    let description = common::mistake(&error);

    view! {
        <li>
            <button class="quiet" on:click=move |_| editor.field.select_error(&error)>
                {t(position)}
            </button>
            <span>{t(description)}</span>
            {fix_button}
        </li>
    }
}

/// The link to the text, with a note about the parts that the link leaves out. While the run has not caught up with an
/// edit, there is no link to copy.
#[component]
pub fn TextLinkCard(editor: Editor) -> impl IntoView {
    let page = use_page();
    let message = RwSignal::new("");
    let is_pending = move || editor.has_pending_edits.get();

    let link_and_note = Memo::new(move |previous: Option<&(String, &'static str)>| {
        page.version.track();
        editor.followed.track();
        if is_pending() {
            return (String::new(), previous.map_or("", |(_, note)| note));
        }

        // Its comments can explain the solution, too.
        if page.scenario().has_sample_solution() {
            return (page.link_at(View::default()), texts::LINK_WITHOUT_SOLUTION);
        }

        let text = editor.field.text();
        match fragment_with_comments(&text, &page.read(Playback::link_view)) {
            Some(fragment) => (link_base::get() + &fragment, texts::LINK_WITH),
            None if has_comments(&text) => (page.link(), texts::LINK_TOO_LONG),
            None => (page.link(), texts::LINK_PLAIN),
        }
    });
    let link = Memo::new(move |_| link_and_note.get().0);

    // "Copied" was about the earlier link.
    react(move || {
        link.track();
        message.set("");
    });

    view! {
        <div class="editor-card">
            <div class="with">
                <input type="text" id="editor-link" readonly prop:value=move || link.get() aria-label=t(texts::LINK) />
                <button disabled=is_pending on:click=move |_| copy("editor-link", link.get(), message)>
                    {t(texts::COPY_LINK)}
                </button>
            </div>
            <small>{move || t(link_and_note.get().1)}</small>
            <LinkNotice file=move || OneFile {
                title: page.shared_title(""),
                link: link.get(),
            } />
            <small role="status">{move || t(message.get())}</small>
        </div>
    }
}

/// The card about a text that could not follow the run.
#[component]
pub fn OutdatedCard(editor: Editor) -> impl IntoView {
    view! {
        <div class="editor-card" role="status">
            <p>{t(texts::OUTDATED)}</p>
            <button on:click=move |_| editor.reset_to_run()>{t(texts::TAKE_RUN)}</button>
        </div>
    }
}

//! The parts around the text: its buttons, its state, and the cards above it.

use leptos::prelude::*;
use leptos::web_sys::File;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::World;
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::{MAX_BYTES, ParseError};

use super::text as texts;
use super::view::Editor;
use super::{field, fixed, fragment_with_comments, has_comments, line_and_column, tidied};
use crate::components::link_notice::LinkNotice;
use crate::components::one_file::OneFile;
use crate::dom::browser;
use crate::dom::fields::on_file;
use crate::dom::flow::{Anew, When};
use crate::dom::take_away::{copy, save_file};
use crate::state::app_state::use_page;
use crate::state::link_base;
use crate::state::playback::Playback;
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::file_name::file_name;
use crate::text::language::t;

/// The maximum number of errors below the text.
const MAX_MISTAKES: usize = 4;

/// The buttons above the text.
#[component]
pub fn EditorBar(editor: Editor) -> impl IntoView {
    let Editor { field, links, said, .. } = editor;
    let is_wrong = move || editor.is_wrong();
    let link = use_page().embed_options.links.then(|| {
        let toggle = move |_| links.update(|links| *links = !*links);
        view! {
            <button
                aria-expanded=move || links.get().to_string()
                disabled=move || is_wrong() || editor.is_apart()
                on:click=toggle
            >
                {t(texts::LINK)}
            </button>
        }
    });
    let go_to_line = move |_| editor.seek_line(line_and_column(&field.text(), field.cursor()).0);
    view! {
        <div class="actions editor-bar">
            <button disabled=move || editor.is_apart() on:click=go_to_line>
                {t(texts::GO)}
            </button>
            <button disabled=is_wrong on:click=move |_| in_order(editor)>
                {t(texts::FORMAT)}
            </button>
            <button on:click=move |_| editor.undo()>{t(texts::UNDO)}</button>
            <button on:click=move |_| copy(
                field::ID,
                field.text(),
                said,
            )>{move || t(if said.get() == texts::COPIED { texts::COPIED } else { texts::COPY })}</button>
            {link}
            <button on:click=move |_| download(&field.text())>{t(texts::DOWNLOAD)}</button>
            <label class="button">
                // With `accept`, iOS greys out the files whose ending it does not know.
                <input type="file" on:change=on_file(move |file| open(editor, file)) />
                {t(texts::OPEN)}
            </label>
        </div>
    }
}

/// Saves a text under its own title, because it can differ from the open run.
fn download(text: &str) {
    let title = Document::parse(text).map(|document| document.first_run().labelled().scenario.title.clone());
    save_file(&file_name(&title.unwrap_or_default(), ".raft"), text);
}

fn in_order(editor: Editor) {
    let text = editor.field.text();
    let Some(tidy) = tidied(&text).filter(|tidy| *tidy != text) else { return };
    let (line, _) = line_and_column(&text, editor.field.cursor());
    editor.put_all(&tidy);
    let lines = tidy.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    editor.field.set_cursor(lines.map(str::len).sum());
}

fn open(editor: Editor, file: File) {
    // A character can have two bytes.
    if file.size() > 2.0 * MAX_BYTES as f64 {
        return editor.said.set(texts::NO_FILE);
    }
    leptos::task::spawn_local(async move {
        match browser::read_file(&file).await {
            _ if editor.is_closed() => {}
            Some(text) => {
                editor.said.set("");
                editor.put_all(&Document::repaired(&text).unwrap_or(text).replace("\r\n", "\n"));
            }
            None => editor.said.set(texts::NO_FILE),
        }
    });
}

/// The state of the text: it equals the run, is being written, has errors, or has a line that failed.
#[component]
pub fn EditorStatus(editor: Editor) -> impl IntoView {
    let said = move || match editor.said.get() {
        texts::COPIED => "",
        said => said,
    };
    let has_failed = move || !editor.writes.get() && editor.failure.with(Option::is_some);
    let state = move || {
        if editor.writes.get() { texts::WRITING.into() } else { editor.failure.get().unwrap_or(texts::SAME.into()) }
    };
    view! {
        <div class="editor-state" id="editor-state">
            <Anew view=move || editor.kind_apart.get().map(|kind| view! { <OpenCard editor kind /> }) />
            <When holds=move || !editor.is_wrong() && !editor.is_apart()>
                <p class=move || if has_failed() { "failed" } else { "fine" }>{move || t(state())}</p>
            </When>
            <Anew view=move || editor.is_wrong().then(|| view! { <MistakeList editor all=editor.wrong.get() /> }) />
            <p role="status">{move || t(said())}</p>
            // If the text has an error, the message about it uses this space.
            <small class=move || editor.is_wrong().then_some("unseen")>{t(texts::HOW)}</small>
        </div>
    }
}

/// The card that opens the lesson or the level in the text.
#[component]
fn OpenCard(editor: Editor, kind: DocumentKind) -> impl IntoView {
    let page = use_page();
    let open = move |_| _ = page.dispatch(Task::OpenText(editor.field.text(), View::default()));
    let words = if kind == DocumentKind::Level { texts::OPEN_LEVEL } else { texts::OPEN_LESSON };
    view! {
        <div class="editor-card">
            <p>{t(texts::APART)}</p>
            <div class="with">
                <button on:click=open>{t(words)}</button>
                <button on:click=move |_| editor.take_run()>{t(texts::TAKE_RUN)}</button>
            </div>
        </div>
    }
}

/// The first mistakes. All of them are marked in the text.
#[component]
fn MistakeList(editor: Editor, all: Vec<ParseError>) -> impl IntoView {
    let more = all.len().saturating_sub(MAX_MISTAKES);
    let shown = all.into_iter().take(MAX_MISTAKES).map(|wrong| view! { <MistakeItem editor wrong /> });
    view! {
        <div>
            <p>{t(texts::WRONG)}</p>
            <ul>{shown.collect_view()}</ul>
            {(more > 0).then(|| view! { <p>{t(texts::more(more))}</p> })}
        </div>
    }
}

/// A mistake with its place and its correction.
#[component]
fn MistakeItem(editor: Editor, wrong: ParseError) -> impl IntoView {
    let mend = wrong.nearest.as_deref().map(|word| {
        let wrong = wrong.clone();
        let mend = move |_| {
            if let Some((at, word)) = fixed(&editor.field.text(), &wrong) {
                editor.put(at.start, at.end, &word);
            }
        };
        view! { <button on:click=mend>{t(texts::instead(word))}</button> }
    });
    let (place, words) = (texts::place(wrong.line, wrong.column), common::mistake(&wrong));
    view! {
        <li>
            <button class="quiet" on:click=move |_| editor.field.go_to(&wrong)>
                {t(place)}
            </button>
            <span>{t(words)}</span>
            {mend}
        </li>
    }
}

/// The link to a text, with a note about the parts that the link leaves out.
#[component]
pub fn TextLinkCard(text: String) -> impl IntoView {
    let page = use_page();
    let event = page.read(Playback::linked_event);
    let view = View { at: Some(page.now()), event, digest: Some(page.world(World::digest)), ..View::default() };
    let whole = fragment_with_comments(&text, &view);
    let carries = match &whole {
        Some(_) => texts::LINK_WITH,
        None if has_comments(&text) => texts::LINK_TOO_LONG,
        None => texts::LINK_PLAIN,
    };
    let link = Memo::new(move |_| whole.as_ref().map_or_else(|| page.link(), |fragment| link_base::get() + fragment));
    let said = RwSignal::new("");
    view! {
        <div class="editor-card">
            <div class="with">
                <input type="text" id="editor-link" readonly value=move || link.get() aria-label=t(texts::LINK) />
                <button on:click=move |_| copy("editor-link", link.get(), said)>{t(texts::COPY_LINK)}</button>
            </div>
            <small>{t(carries)}</small>
            <LinkNotice file=move || OneFile {
                title: page.shared_title(""),
                link: link.get(),
            } />
            <small role="status">{move || t(said.get())}</small>
        </div>
    }
}

/// The card about a text that could not follow the run.
#[component]
pub fn OutdatedCard(editor: Editor) -> impl IntoView {
    view! {
        <div class="editor-card" role="status">
            <p>{t(texts::OUTDATED)}</p>
            <button on:click=move |_| editor.take_run()>{t(texts::TAKE_RUN)}</button>
        </div>
    }
}

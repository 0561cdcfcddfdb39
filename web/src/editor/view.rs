//! The editor. Actions on the page change its text, and changes of the text change the run. Each change is stored
//! first, so that not even a panic loses it.

use raft_sim_engine::world::World;
use raft_sim_scenario::text::Text;
use std::cell::RefCell;
use std::sync::Arc;

use leptos::prelude::{GetValue as _, LocalStorage, StoredValue, untrack};
use leptos::web_sys::File;
use raft_sim_engine::share_link::View;
use raft_sim_scenario as scenario;
use raft_sim_scenario::{MAX_BYTES, ParseError, Scenario};

use super::field::Field;
use super::text as says;
use crate::dom::element::{El, html, react};
use crate::dom::signal::RwSignal;
use crate::dom::versions::Versions;
use crate::dom::widgets::{copy, expander, file_field, save_file, text_button};
use crate::dom::{browser, js, scheduler};
use crate::editor::{
    Draft, fragment_with_comments, has_comments, line_and_column, line_now, mended, step_of_line, tidied, time_of_step,
};
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::side_panel::{Panel, PanelId, from_the_top};
use crate::state::tasks::Task;
use crate::text::common;

/// The time without typing before a text is run, in milliseconds.
const REST: u64 = 250;

/// The maximum number of errors below the text.
const MAX_MISTAKES: usize = 4;

thread_local! {
    /// The typed texts in the storage. Each tab has its own run, so none follows the text of another tab.
    static STORED: Versions = Versions::new("draft");
    /// The text in the editor. It stays while the panel is closed.
    static DRAFT: RefCell<Option<Draft>> = const { RefCell::new(None) };
    /// The original text of the last opened run, with its comments.
    static CAME: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Records that a run is opened from a text.
pub fn came_as(text: &str) {
    CAME.set(Some(text.to_owned()));
}

/// Records that a run is opened from a link. Some links contain a text with comments.
pub fn came_by(link: &str) {
    let text = link.split_once("#text=").and_then(|(_, rest)| rest.split('&').next());
    if let Some(text) =
        text.and_then(|text| js::call(&browser::window(), "decodeURIComponent", &[text.into()]).as_string())
    {
        CAME.set(Some(text));
    }
}

fn draft_of(now: &Arc<Scenario>) -> Draft {
    CAME.with_borrow(|came| Draft::of(now, came.as_deref()))
}

fn follows(draft: &mut Draft, now: &Arc<Scenario>) -> bool {
    CAME.with_borrow(|came| draft.follow(now, came.as_deref()))
}

/// Returns true if the run has comments that a link omits.
pub fn run_has_comments(run: &Arc<Scenario>) -> bool {
    let text = DRAFT.with_borrow_mut(|draft| {
        let draft = draft.as_mut()?;
        follows(draft, run);
        draft.news().is_none().then(|| draft.text.clone())
    });
    has_comments(&text.unwrap_or_else(|| draft_of(run).text))
}

/// Opens the editor, or closes it.
pub fn toggle(page: Page) {
    if page.panel.get_untracked() == PANEL.id {
        return page.show_story();
    }
    page.show_panel(PANEL.id);
    shown();
    browser::focus_soon(super::field::ID);
}

/// Prepares the page for the editor. On a narrow page it is further down and needs the height.
fn shown() {
    from_the_top();
    browser::reveal("#tab-text");
}

/// The state that the parts of the panel share.
#[derive(Clone, Copy)]
pub(crate) struct Editor {
    page: Page,
    field: StoredValue<Field, LocalStorage>,
    /// The mistakes in the text after a pause in typing.
    wrong: RwSignal<Vec<ParseError>>,
    /// True if the text describes another run than the visible one.
    writes: RwSignal<bool>,
    outdated: RwSignal<bool>,
    /// True if the link to the text is visible.
    links: RwSignal<bool>,
    /// The message beside the buttons.
    said: RwSignal<&'static str>,
    /// Counts the changes of the text, so that an older timer has no effect.
    turn: RwSignal<u64>,
}

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel =
    Panel { id: PanelId("text"), title: says::TEXT, view: panel, open: |_| shown(), needs: Some(Command::Rules) };

fn panel(page: Page) -> El {
    let now = page.scenario();
    let mut draft = DRAFT.take().unwrap_or_else(|| draft_of(&now));
    follows(&mut draft, &now);
    let stored = STORED.with(|stored| *stored);
    if stored.has(&draft.text) {
        stored.edit(&draft.text);
    }
    let field = Field::new();
    let editor = Editor {
        page,
        field: StoredValue::new_local(field.clone()),
        wrong: RwSignal::new(draft.mistakes().to_vec()),
        writes: RwSignal::new(draft.news().is_some()),
        outdated: RwSignal::new(draft.outdated),
        links: RwSignal::new(false),
        said: RwSignal::new(""),
        turn: RwSignal::new(0),
    };
    let text = draft.text.clone();
    DRAFT.set(Some(draft));
    field.show(&text);
    field.draw(&text, &editor.wrong.get_untracked());
    let restore = move |text: &str| editor.put(0, editor.field().text().len(), text);
    let view = html("div")
        .class("editor")
        .child(stored.cards(says::STORED, super::field::ID, move || editor.field().text(), restore))
        .when(move || editor.outdated.get(), move || outdated_card(editor))
        .child(buttons(editor))
        .when(move || editor.links.get(), move || link_card(editor))
        .child(super::field::view(editor, &field))
        .child(state(editor))
        .child(html("p").class("editor-about").text(says::ABOUT));
    scheduler::soon(move || field.reveal_present());
    react(Box::new(move || {
        page.moment.track();
        page.title.track();
        page.paint.track();
        page.branches.track();
        untrack(|| follow(editor));
    }));
    view
}

/// Writes the current run into the text, and marks its current line.
fn follow(editor: Editor) {
    let (now, done) = editor.page.read(|playback| (playback.scenario().clone(), playback.run().steps_done()));
    let seen = DRAFT.with_borrow_mut(|draft| {
        let draft = draft.as_mut()?;
        let text = follows(draft, &now).then(|| draft.text.clone());
        let line = draft.read.as_ref().map_or(0, |parsed| line_now(parsed, done));
        Some((text, line, draft.outdated, draft.news().is_some()))
    });
    let Some((text, line, outdated, news)) = seen else { return };
    let Some(field) = editor.field.try_get_value() else { return };
    if let Some(text) = text {
        field.show(&text);
        field.draw(&text, &[]);
        editor.wrong.set(Vec::new());
    }
    editor.outdated.set_if_new(outdated);
    editor.writes.set_if_new(news);
    field.stand(line);
}

impl Editor {
    pub(crate) fn field(&self) -> Field {
        self.field.get_value()
    }

    pub(crate) fn is_wrong(&self) -> bool {
        self.wrong.with(|wrong| !wrong.is_empty())
    }

    /// Handles typed text.
    pub(crate) fn typed(self, text: String) {
        STORED.with(|stored| stored.write(&text));
        let known = self.wrong.get_untracked();
        let still = DRAFT.with_borrow_mut(|draft| {
            let Some(draft) = draft.as_mut() else { return Vec::new() };
            draft.write(text.clone());
            // A corrected mistake disappears at once. A half-typed word is not a mistake yet.
            draft.mistakes().iter().filter(|mistake| was_there(mistake, &known)).cloned().collect()
        });
        self.field().draw(&text, &still);
        self.wrong.set_if_new(still);
        self.writes.set_if_new(true);
        self.turn.update(|turn| *turn += 1);
        let turn = self.turn.get_untracked();
        let page = self.page;
        scheduler::later(REST, move || {
            if self.field.try_get_value().is_none() {
                // The panel was closed; the text still becomes the run.
                return run(page);
            }
            if self.turn.get_untracked() == turn {
                self.rest();
            }
        });
    }

    /// Runs the text after a pause in typing, or shows its mistakes.
    fn rest(self) {
        let wrong = DRAFT.with_borrow(|draft| draft.as_ref().map_or(Vec::new(), |draft| draft.mistakes().to_vec()));
        let field = self.field();
        field.draw(&field.text(), &wrong);
        if let Some((first, more)) = wrong.split_first() {
            self.page.live.set(Text::sentences([common::mistake_there(first), says::more(more.len())]));
        }
        self.wrong.set_if_new(wrong);
        run(self.page);
        follow(self);
        scheduler::soon(move || {
            if let Some(field) = self.field.try_get_value() {
                field.keep_in_view("editor-state");
            }
        });
    }

    /// Replaces a part of the text, so that the browser can undo it.
    pub(crate) fn put(self, from: usize, to: usize, text: &str) {
        if self.field().insert(from, to, text) {
            return;
        }
        let field = self.field();
        let mut whole = field.text();
        whole.replace_range(from..to, text);
        field.show(&whole);
        self.typed(whole);
    }
}

/// Returns true if an error was known before, possibly on another line.
fn was_there(mistake: &ParseError, known: &[ParseError]) -> bool {
    known.iter().any(|other| ParseError { line: mistake.line, ..other.clone() } == *mistake)
}

/// Runs the text if it describes another run.
fn run(page: Page) {
    let news = DRAFT.with_borrow(|draft| draft.as_ref().and_then(|draft| draft.news().cloned()));
    if let Some(scenario) = news {
        page.dispatch(Task::Rewrite(Box::new(scenario)));
    }
}

// ---- The parts around the text -------------------------------------------------------------------

fn buttons(editor: Editor) -> El {
    let button = |words: &'static str, act: fn(Editor)| text_button(words, move || act(editor));
    let copied = move || if editor.said.get() == says::COPIED { says::COPIED } else { says::COPY };
    let copy = html("button").click(move || copy(super::field::ID, editor.field().text(), editor.said));
    let link = || expander(says::LINK, editor.links).flag("disabled", move || editor.is_wrong());
    let file = file_field(".raft,text/plain", move |file| open(editor, file));
    html("div")
        .class("actions editor-bar")
        .child(button(says::GO, go_to_line))
        .child(button(says::FORMAT, in_order).flag("disabled", move || editor.is_wrong()))
        .child(button(says::UNDO, undo))
        .child(copy.say(copied))
        .maybe(editor.page.figure.links.then(link))
        .child(button(says::DOWNLOAD, |editor| save_file("scenario.raft", &editor.field().text())))
        .child(html("label").class("button").child(file).text(says::OPEN))
}

/// Returns the state of the text: it equals the run, is being written, or has errors.
fn state(editor: Editor) -> El {
    let fine = move || String::from(if editor.writes.get() { says::WRITING } else { says::SAME });
    let unseen = move || editor.is_wrong().then_some("unseen");
    html("div")
        .class("editor-state")
        .attr("id", "editor-state")
        .when(move || !editor.is_wrong(), move || html("p").class("fine").say(fine))
        .slot(move || editor.is_wrong().then(|| untrack(|| mistakes(editor))))
        .child(html("p").attr("role", "status").say(move || match editor.said.get() {
            says::COPIED => String::new(),
            said => said.into(),
        }))
        // If the text has an error, the message about it uses this space.
        .child(html("small").bind("class", unseen).text(says::HOW))
}

/// Returns the first mistakes, each with its place and correction. All of them are marked in the text.
fn mistakes(editor: Editor) -> El {
    let all = editor.wrong.get();
    let more = all.len().saturating_sub(MAX_MISTAKES);
    let shown = all.iter().take(MAX_MISTAKES).map(|wrong| mistake(editor, wrong));
    html("div")
        .child(html("p").text(says::WRONG))
        .child(html("ul").children(shown))
        .maybe((more > 0).then(|| html("p").text(says::more(more))))
}

fn mistake(editor: Editor, wrong: &ParseError) -> El {
    let (shown, nearest) = (wrong.clone(), wrong.clone());
    let show = text_button(says::place(wrong.line, wrong.column), move || editor.field().go_to(&shown)).class("quiet");
    let mend = move |word: &str| {
        let nearest = nearest.clone();
        let act = move || {
            if let Some((at, word)) = mended(&editor.field().text(), &nearest) {
                editor.put(at.start, at.end, &word);
            }
        };
        text_button(says::instead(word), act)
    };
    html("li").child(show).child(html("span").text(common::mistake(wrong))).maybe(wrong.nearest.as_deref().map(mend))
}

/// Returns the link to the current text, with a note about the parts that the link leaves out.
fn link_card(editor: Editor) -> El {
    let page = editor.page;
    let text = editor.field().text();
    let view = View { at: Some(page.now()), digest: Some(page.world(World::digest)), ..View::default() };
    let whole = fragment_with_comments(&text, &view).map(|fragment| [browser::published(), fragment].concat());
    let carries = match &whole {
        Some(_) => says::LINK_WITH,
        None if has_comments(&text) => says::LINK_TOO_LONG,
        None => says::LINK_PLAIN,
    };
    let link = whole.unwrap_or_else(|| page.link());
    let said = RwSignal::new("");
    let shown = html("input")
        .attr("type", "text")
        .attr("id", "editor-link")
        .attr("readonly", "")
        .attr("value", &link)
        .attr("aria-label", says::LINK);
    let copy = text_button(says::COPY_LINK, move || copy("editor-link", link.clone(), said));
    html("div")
        .class("editor-card")
        .child(html("div").class("with").child(shown).child(copy))
        .child(html("small").text(carries))
        .child(html("small").attr("role", "status").say(move || said.get().to_owned()))
}

fn outdated_card(editor: Editor) -> El {
    let take = move || {
        let now = editor.page.scenario();
        let field = editor.field();
        let draft = draft_of(&now);
        editor.put(0, field.text().len(), &draft.text.clone());
        DRAFT.set(Some(draft));
        editor.rest();
    };
    html("div")
        .class("editor-card")
        .attr("role", "status")
        .child(html("p").text(says::OUTDATED))
        .child(text_button(says::TAKE_RUN, take))
}

// ---- Buttons ---------------------------------------------------------------------------------------

/// Undoes the last change in the text or on the page.
pub(crate) fn undo(editor: Editor) {
    if let Some(text) = editor.field().undo() {
        editor.typed(text);
    }
}

/// Goes to the time of the line with the cursor.
fn go_to_line(editor: Editor) {
    let field = editor.field();
    let (line, _) = line_and_column(&field.text(), field.cursor());
    seek_line(editor, line);
}

/// Goes to the time at which the step of a line happens.
pub(crate) fn seek_line(editor: Editor, line: u32) {
    let step = DRAFT.with_borrow(|draft| {
        let parsed = draft.as_ref()?.read.as_ref().ok()?;
        Some((step_of_line(parsed, line)?, parsed.scenario.clone()))
    });
    let Some((step, scenario)) = step else { return editor.said.set(says::HEADER) };
    match time_of_step(&scenario, step) {
        Some(time) => {
            editor.said.set("");
            editor.page.pause();
            editor.page.seek(time);
        }
        None => editor.said.set(says::NEVER),
    }
}

fn in_order(editor: Editor) {
    let field = editor.field();
    let text = field.text();
    let Some(tidy) = tidied(&text).filter(|tidy| *tidy != text) else { return };
    let (line, _) = line_and_column(&text, field.cursor());
    editor.put(0, text.len(), &tidy);
    let lines = tidy.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    field.set_cursor(lines.map(str::len).sum());
}

fn open(editor: Editor, file: File) {
    // A character can have two bytes.
    if file.size() > 2.0 * MAX_BYTES as f64 {
        return editor.said.set(says::NO_FILE);
    }
    leptos::task::spawn_local(async move {
        match browser::read_file(&file).await {
            Some(text) => {
                let text = scenario::repaired(&text).unwrap_or(text).replace("\r\n", "\n");
                editor.said.set("");
                editor.put(0, editor.field().text().len(), &text);
            }
            None => editor.said.set(says::NO_FILE),
        }
    });
}

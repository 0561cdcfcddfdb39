//! The editing session of the open story: its editor, and its saved version.
//!
//! ```text
//! open run ── follow_run ──▶ Editor ──── save ────▶ store
//!          ◀──── show ──────        ◀── catch_up ──
//! ```
//!
//! Each change of the editor is an edit of the open run, which has the only history. After Undo, the editor takes the
//! version that the run has brought back.
//!
//! The whiteboard and the sandbox share the session, so a story keeps its id and its drafts from one to the other.
//! A session with an id is *parked* while the author works on another story.
//! If another tab has changed the saved story, this tab goes on with a new id.
//!
//! The editor's *drawing* is the story together with unfinished work, such as half-typed captions. A story is *drawn*
//! if it was made on the whiteboard. Each call of `Page::enter` begins a new *visit*.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use raft_sim_classroom::whiteboard::{Cursor, Drawing, Editor, Setup, StoredStory, caption_of};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_TITLE, Scenario, clean_text, text};

use super::{caption, sandbox, shown_parts, text as texts};
use crate::host::{self, storage};
use crate::signal::*;
use crate::state::page::{Dialog, Page};
use crate::state::place::activity::{Layout, Sandbox};
use crate::state::playback::{BranchEdit, Edit, Playback, StoryVersion, UndoHistory, UndoStep};
use crate::state::run::open_run::Servers;
use crate::state::run::work::DraftField;
use crate::state::scenarios;
use crate::state::story::mode::ByHand;
use crate::state::story::open_story::UNSAVED;
use crate::state::story::story_keys::{EMBEDS, StoryKeys};
use crate::text::common;
use crate::text::language::{in_language, t};

/// The end of an id in the URL after the story was deleted. A reload keeps the warning, and does not save the story again.
const DELETED: &str = "-deleted";

/// The number of values from which a random id is drawn.
const ID_RANGE: u64 = 100_000_000_000_000;

/// The access to the saved runs, which are another feature.
#[derive(Clone, Copy)]
pub struct StoryStore {
    /// Returns the story with an id.
    pub load: fn(Page, &str) -> Option<StoredStory>,
    /// Saves a story under an id and a name.
    pub save: fn(Page, &str, &str, &StoredStory) -> Result<(), Text>,
}

/// The work on one story in this tab.
pub(super) struct Session {
    pub editor: Editor,
    /// The number by which the history of the run knows its versions.
    number: u64,
    /// The reason why the last edit is not saved. Each attempt to save replaces it.
    save_error: Option<Text>,
    /// True if the store no longer has the story. The next edit saves it again.
    pub is_deleted: bool,
    /// The version that this tab has last loaded or saved. Any other version in the store was written elsewhere.
    stored: Option<StoredStory>,
    /// True if the sandbox has left the story for another branch of its run. [`follow_sandbox`] sets it when it parks
    /// the session, and resumes only such sessions.
    is_branch: bool,
    /// `None` until the first edit that is worth saving.
    id: Option<String>,
}

#[derive(Default)]
struct Sessions {
    open: RwSignal<Option<Session>>,
    parked: RefCell<Vec<Session>>,
    /// The value of `Page::visit` to which the open one belongs.
    visit: Cell<Option<u32>>,
    store: Cell<Option<StoryStore>>,
}

/// The kind of an edit.
#[derive(Clone, Copy)]
enum EditKind {
    /// The author edits a caption, which is always worth saving.
    Caption(UndoStep),
    /// The author edits something else.
    Other,
    /// The editor follows an edit of the run, which is the step for Undo.
    Following,
}

impl EditKind {
    fn undo_step(self) -> UndoStep {
        match self {
            EditKind::Caption(step) => step,
            EditKind::Other => UndoStep::Own,
            EditKind::Following => UndoStep::None,
        }
    }
}

fn sessions(page: Page) -> &'static Sessions {
    page.state()
}

impl Session {
    fn of(editor: Editor) -> Session {
        let number = host::random();
        Session { editor, number, save_error: None, is_deleted: false, is_branch: false, stored: None, id: None }
    }

    /// Returns true if the run has the present version of this session.
    fn is_known_to_run(&self, page: Page) -> bool {
        let is_this =
            |version: &StoryVersion| version.session == self.number && version.drawing == *self.editor.drawing();
        page.read(|playback| playback.undo.story().is_some_and(is_this))
    }

    /// Returns true if the store has the story with its last edit.
    pub fn is_saved(&self) -> bool {
        self.stored.is_some() && self.why_unsaved().is_none()
    }

    /// Returns the reason why the store lacks a story that is worth saving.
    pub fn why_unsaved(&self) -> Option<Text> {
        if self.is_deleted { Some(text!("It was deleted from this browser.")) } else { self.save_error.clone() }
    }

    /// Returns the version that is stored at this moment.
    fn load(&self, page: Page) -> Option<StoredStory> {
        let store = sessions(page).store.get()?;
        (store.load)(page, self.id.as_ref()?)
    }

    fn save(&mut self, page: Page) {
        let Some(store) = sessions(page).store.get() else { return };
        if !can_save(page) {
            return;
        }

        let has_conflict = self.load(page).is_some_and(|found| Some(found) != self.stored);
        if has_conflict {
            self.id = None;
            page.inform(text!("Another tab has changed this story."), text!("Both versions are under “Saved work”."));
        }

        let name = name_of(&self.editor);
        let version = if is_on_whiteboard(page) { self.editor.stored() } else { self.editor.stored_for_sandbox() };
        self.is_deleted = false;
        let id = self.id.get_or_insert_with(new_id);
        self.save_error = (store.save)(page, id, &name, &version).err();
        if self.save_error.is_none() {
            self.stored = Some(version);
        }
    }

    /// Notes a deletion by another tab, or tries again to save, because that tab may have made room.
    fn check_store(&mut self, page: Page) {
        if self.save_error.is_some() {
            return self.save(page);
        }
        self.is_deleted = self.id.is_some() && self.load(page).is_none();
    }

    /// Takes a stored version that is newer, such as one with another name, or tries again to save.
    fn catch_up(&mut self, page: Page) {
        self.check_store(page);

        let Some(found) = self.load(page) else { return };
        if self.save_error.is_some() || self.stored.as_ref() == Some(&found) {
            return;
        }

        if let Some(editor) = Editor::reopen(&found, in_language) {
            self.editor.adopt(editor);
        }
        self.stored = Some(found);
    }

    fn id_in_url(&self) -> Option<String> {
        let mut id = self.id.clone()?;
        if self.is_deleted {
            id += DELETED;
        } else if self.save_error.is_some() {
            id += UNSAVED;
        }
        Some(id)
    }

    /// Returns the route to the author's moment in the sandbox.
    fn route_to_sandbox(&self) -> Route {
        let Cursor { now, event, .. } = self.editor.cursor();
        let view = View { at: Some(now), event: Some(event), ..View::default() };
        let place = Place::Scenario(self.editor.story().clone());
        Route { view, frame: Some(Frame::Tools), saved_story: self.id_in_url(), ..place.into() }
    }
}

/// Returns the title, or else the last caption, so that two stories without titles differ in a list.
fn name_of(editor: &Editor) -> String {
    let has_words = |name: &str| name.contains(char::is_alphanumeric);

    // Every new sandbox has the same title.
    let title = &editor.story().title;
    if !scenarios::is_default_title(title) && has_words(title) {
        return title.clone();
    }

    match editor.strip().stops.iter().rfind(|stop| has_words(&stop.caption)) {
        Some(stop) => stop.caption.clone(),
        None => t(texts::UNTITLED),
    }
}

/// Returns false in an embed, in an exercise, for a recording, and for a run that needs a program.
pub(super) fn can_save(page: Page) -> bool {
    let fits_link = !page.scenario().programs.are_needed() && page.read(Playback::servers) != Servers::Recording;
    !page.is_embed && page.scenario().goals.is_empty() && fits_link
}

/// Asks the browser to keep its storage, because the author has saved a caption on purpose.
pub(super) fn ask_to_persist(page: Page) {
    if can_save(page) {
        storage::ask_to_persist();
    }
}

fn is_on_whiteboard(page: Page) -> bool {
    page.layout.get_untracked() == Layout::Whiteboard
}

/// Reads the open session, and subscribes to its edits.
pub(super) fn read<T: Default>(page: Page, read: impl FnOnce(&Session) -> T) -> T {
    sessions(page).open.with(|open| open.as_ref().map(read).unwrap_or_default())
}

/// Asks the open editor, and subscribes to its edits.
pub fn ask(page: Page, question: fn(&Editor) -> bool) -> bool {
    read(page, |session| question(&session.editor))
}

fn ask_untracked(page: Page, question: fn(&Editor) -> bool) -> bool {
    untrack(|| ask(page, question))
}

/// Returns the present moment of the run.
pub(super) fn cursor(page: Page) -> Cursor {
    page.read(Playback::cursor)
}

/// Returns true if the run belongs to the open session. An effect can still run after the user has gone elsewhere.
pub fn is_current(page: Page) -> bool {
    let is_editable = is_on_whiteboard(page) || untrack(|| sandbox::is_open(page));
    sessions(page).visit.get() == Some(page.visit.get_untracked()) && is_editable
}

/// Opens the session for a new visit: a parked one, a saved one, or a new one with a link's start.
pub(super) fn begin(page: Page, store: StoryStore, start: Option<Setup>) {
    let Sessions { open, parked, visit, .. } = sessions(page);
    sessions(page).store.set(Some(store));
    visit.set(Some(page.visit.get_untracked()));
    if let Some(previous) = open.try_update(Option::take).flatten()
        && previous.id.is_some()
    {
        parked.borrow_mut().push(previous);
    }

    let mut session = match page.saved_story() {
        Some(id) if can_save(page) => resume(page, store, &id),
        _ => session_of_run(page),
    };
    if let Some(start) = start {
        session.editor.assume_start(start);
    }
    session.catch_up(page);
    if is_shown(page, session.editor.story()) {
        session.editor.look_at(cursor(page));
    }

    if !is_on_whiteboard(page) {
        restore_parts(page, &mut session);
    }

    // Opening a version that is newer than the link is no edit.
    page.without_edit(|| show(page, session, UndoStep::None));
}

/// Gives an experiment the parts of the story that it began with, because it is about to become a story again.
fn restore_parts(page: Page, session: &mut Session) {
    if session.id.is_none()
        && session.editor.story().labels.show.is_none()
        && let Some(words) = shown_parts::of_original(page)
    {
        session.editor.show_only(Some(words));
    }
}

fn session_of_run(page: Page) -> Session {
    let mut editor = Editor::new(page.scenario(), cursor(page), in_language);
    editor.restore_typed(&untrack(|| page.draft(DraftField::Captions)).unwrap_or_default());
    Session::of(editor)
}

/// Takes the latest parked session that is wanted.
fn take_parked(page: Page, is_wanted: &dyn Fn(&Session) -> bool) -> Option<Session> {
    let mut parked = sessions(page).parked.borrow_mut();
    let position = parked.iter().rposition(is_wanted)?;
    Some(parked.remove(position))
}

/// Returns the session for the id in a URL. An unknown id, such as one of another browser, opens the URL's run.
fn resume(page: Page, store: StoryStore, id_in_url: &str) -> Session {
    let id = id_in_url.trim_end_matches(UNSAVED).trim_end_matches(DELETED);
    if let Some(session) = take_parked(page, &|parked| parked.id.as_deref() == Some(id)) {
        return session;
    }

    if id_in_url.ends_with(UNSAVED) {
        // Only the URL has this version. Another attempt saves it, or brings the warning back.
        let mut session = session_of_run(page);
        session.save(page);
        return session;
    }

    if let Some(stored) = (store.load)(page, id)
        && let Some(editor) = Editor::reopen(&stored, in_language)
    {
        return Session { stored: Some(stored), id: Some(id.into()), ..Session::of(editor) };
    }

    // A deleted story needs an id to keep its warning. It gets a new one, because the id in a URL can be any text.
    Session { id: id_in_url.ends_with(DELETED).then(new_id), ..session_of_run(page) }
}

fn new_id() -> String {
    format!("{:x}", host::random() % ID_RANGE)
}

/// Returns true if the run is this story.
fn is_shown(page: Page, story: &Arc<Scenario>) -> bool {
    Arc::ptr_eq(story, &page.scenario()) || completed_by_run(page, story) == *page.scenario()
}

/// Returns true if the run has the scenario of this story, apart from its labels.
fn has_scenario_of(page: Page, story: &Arc<Scenario>) -> bool {
    Arc::ptr_eq(story, &page.scenario()) || completed_by_run(page, story).eq_without_labels(&page.scenario())
}

/// Returns a story with what only the page has added to the run, which does not make it another story: the answers of
/// a program, and the line `supplied`.
fn completed_by_run(page: Page, story: &Scenario) -> Scenario {
    let run = page.scenario();
    let story = Scenario { programs: run.programs.clone(), ..story.clone() };
    if story.labels.supplied.is_empty() { story.with_supplied(&run.labels.supplied) } else { story }
}

/// Makes a session the open one, and lets the run and the URL follow it.
fn show(page: Page, mut session: Session, step: UndoStep) {
    if !session.is_known_to_run(page) {
        let version = StoryVersion { session: session.number, drawing: session.editor.drawing().clone() };
        page.apply(Edit::Drawing(version.into(), step));
    }

    // A saved story has its half-typed captions itself.
    let typed = if session.is_saved() { Vec::new() } else { session.editor.drawing().typed_lines() };
    page.set_draft(DraftField::Captions, (!typed.is_empty()).then(|| typed.join("\n")));

    let story = session.editor.story().clone();
    let target = session.editor.cursor();
    if !is_shown(page, &story) || cursor(page) != target {
        page.apply(Edit::Story(story, target));
        session.editor.look_at(cursor(page));
    }

    if untrack(|| page.saved_story()) != session.id_in_url() {
        page.change_sandbox(|sandbox| sandbox.saved_story = session.id_in_url());
    }
    sessions(page).open.set(Some(session));
}

/// Changes the open session and shows the result. During `change`, [`read`] finds no session and returns its default.
fn update(page: Page, step: UndoStep, change: &mut dyn FnMut(&mut Session)) {
    let Some(mut session) = sessions(page).open.try_update_untracked(Option::take).flatten() else { return };
    change(&mut session);
    show(page, session, step);
}

/// Returns true if the run comes from the library, or from a story to which it leads back.
fn is_experiment(page: Page) -> bool {
    let activity = untrack(|| page.activity());
    let Some(sandbox) = activity.sandbox() else { return false };
    let leads_back_to_story = sandbox.back.as_ref().is_some_and(|back| matches!(back.place, Place::Scenario(_)));
    sandbox.library_scenario.is_some() || leads_back_to_story
}

/// Makes an edit, and saves it if the run is a story. Any run becomes one with the first caption of its own.
fn apply(page: Page, kind: EditKind, change: &mut dyn FnMut(&mut Editor)) {
    update(page, kind.undo_step(), &mut |session| {
        let before = session.editor.drawing().clone();
        change(&mut session.editor);

        let is_caption = matches!(kind, EditKind::Caption(_));
        if is_caption && is_on_whiteboard(page) {
            restore_parts(page, session);
        }

        let is_own_drawing = is_on_whiteboard(page) && session.editor.story().is_drawn() && !is_experiment(page);
        let is_worth_saving = is_caption || is_own_drawing || session.id.is_some();
        if *session.editor.drawing() != before && is_worth_saving {
            // Withdraw the offer to continue the copy that the sandbox has played (see `notes_view`).
            page.state::<ByHand>().reached.set_if_new(None);
            let original = if session.id.is_none() { page.with(|model| model.unedited.clone()) } else { None };
            session.save(page);

            if let Some((original, id)) = original.zip(session.id.as_deref()) {
                inherit_embeds(&original, id);
            }
        }
    });
}

/// Gives the first saved copy of a story the embeds of its original, which the author's text may link to.
fn inherit_embeds(original: &Scenario, id: &str) {
    if let Some(text) = StoryKeys::of(original, None).passed_on(&storage::read(EMBEDS).text, id) {
        // With a full storage, the story itself is not saved, and has a warning.
        storage::replace(EMBEDS, Some(&text));
    }
}

/// Brings the editor up to date with the run: its moment, and changes from elsewhere, such as a switched-off rule.
///
/// Call it before an edit. Otherwise [`show`] would reset the run to the editor's older story.
pub(super) fn follow_run(page: Page) {
    if !is_current(page) {
        return;
    }

    let is_story_unchanged = untrack(|| read(page, |session| is_shown(page, session.editor.story())));
    let is_known = untrack(|| read(page, |session| session.is_known_to_run(page)));
    if is_story_unchanged && is_known {
        sessions(page).open.update_untracked(|open| {
            if let Some(session) = open {
                session.editor.look_at(cursor(page));
            }
        });
    } else if let Some(version) = restored_version(page) {
        apply(page, EditKind::Following, &mut |editor| editor.restore(version.clone(), cursor(page)));
    } else if is_story_unchanged {
        apply(page, EditKind::Following, &mut |editor| editor.look_at(cursor(page)));
    } else if is_on_whiteboard(page) {
        apply(page, EditKind::Following, &mut |editor| editor.record(&page.scenario(), cursor(page)));
    } else {
        follow_sandbox(page);
    }
}

/// Returns the version of the open session that Undo or Redo has brought back with the run.
fn restored_version(page: Page) -> Option<Drawing> {
    let StoryVersion { session, drawing } = page.read(|playback| playback.undo.story().cloned())?;
    let is_of_open_session = untrack(|| read(page, |open| open.number == session));
    (is_of_open_session && is_shown(page, &drawing.story)).then_some(drawing)
}

/// Takes a change of the sandbox. An action in the past replaces all later steps, and the saved story must not lose
/// their captions, so it stays as it is while the run goes on without it.
fn follow_sandbox(page: Page) {
    let loses_captions =
        untrack(|| read(page, |session| session.id.is_some() && sandbox::loses_captions(page, &session.editor)));
    // The author can return to the branch of such a story. Branches share their labels, so the story brings its own.
    let resumed = take_parked(page, &|parked| parked.is_branch && has_scenario_of(page, parked.editor.story()));
    if !loses_captions && resumed.is_none() {
        return apply(page, EditKind::Following, &mut |editor| editor.record_run(&page.scenario(), cursor(page), None));
    }

    // The run continues in another session.
    let Some(old) = sessions(page).open.try_update_untracked(Option::take).flatten() else { return };
    let mut new = resumed.unwrap_or_else(|| branch_off(page, &old));
    new.editor.look_at(cursor(page));
    new.catch_up(page);

    page.change_sandbox(|sandbox| sandbox.back = loses_captions.then(|| Box::new(old.route_to_sandbox())));
    if loses_captions {
        page.inform(text!("This run continues without some captions."), texts::way_to_captions(old.is_saved()));
    } else {
        page.dismiss_notice();
    }

    if old.id.is_some() {
        sessions(page).parked.borrow_mut().push(Session { is_branch: true, ..old });
    }
    show(page, new, UndoStep::None);
}

/// Returns a session for the run, which has left the story of `old`. The half-typed new caption comes along.
fn branch_off(page: Page, old: &Session) -> Session {
    let mut new = session_of_run(page);
    new.editor.type_caption(None, old.editor.drawing().typed(None).map(String::from));

    // A change in the Text tab can drop some captions and bring others, which need a saved story too.
    let is_new = |caption: &str| old.editor.drawing().captions().all(|known| known != caption);
    let has_new_caption = new.editor.drawing().captions().any(is_new);
    if has_new_caption {
        new.save(page);
    }
    new
}

/// Keeps the session in step with the run and with the store, while the current owner exists.
pub(super) fn follow(page: Page) {
    page.state::<ByHand>().caption_warning.set(Some(|page| read(page, |session| session.editor.share_warning())));
    page.state::<ByHand>().keep_drafts.set(Some(caption::keep_drafts));

    // Undo of a half-typed caption changes neither the version of the run nor its moment.
    let returns = Memo::new(move |_| {
        page.track_extras();
        page.with(|model| model.returns)
    });
    react(move || {
        page.version.track();
        page.moment.track();
        returns.get();
        untrack(|| follow_run(page));
    });

    // The dialog *Saved work* can rename or delete the story.
    let mut last_dialog = None;
    react(move || {
        let previous_dialog = std::mem::replace(&mut last_dialog, page.dialog.get());
        if previous_dialog == Some(Dialog::SavedWork) {
            untrack(|| sync_with_store(page, Session::catch_up));
        }
    });

    // Another tab's edits are not loaded while the author works here. The next save keeps both versions.
    storage::watch(move || sync_with_store(page, Session::check_store));
}

fn sync_with_store(page: Page, sync: fn(&mut Session, Page)) {
    follow_run(page);
    if is_current(page) {
        update(page, UndoStep::Own, &mut |session| sync(session, page));
    }
}

/// Saves a deleted story again.
pub(super) fn save_again(page: Page) {
    sync_with_store(page, Session::save);
}

/// Edits the story.
pub fn edit(page: Page, mut change: impl FnMut(&mut Editor)) {
    follow_run(page);
    apply(page, EditKind::Other, &mut change);
}

/// Edits a caption.
pub(super) fn edit_caption(page: Page, step: UndoStep, mut change: impl FnMut(&mut Editor)) {
    follow_run(page);
    apply(page, EditKind::Caption(step), &mut change);
}

/// Returns true if the later steps would replay after a move, and subscribes to this. In an embed and in an unsaved
/// experiment with a story, they never do.
pub(super) fn inserts_moves(page: Page) -> bool {
    let is_what_if = page.is_embed || page.activity().sandbox().is_some_and(Sandbox::is_what_if);
    !is_what_if && ask(page, Editor::can_insert)
}

/// Makes a move at the present moment, either before the later steps or in their place: see [`inserts_moves`].
pub(super) fn make_move(page: Page, edit: Edit) -> bool {
    if !is_current(page) {
        return page.apply(edit);
    }

    // The move meets the shown world, so the editor must not take the goal of an unfinished seek for the present.
    page.update(|model| model.playback.cancel_move());
    follow_run(page);
    if ask_untracked(page, |editor| editor.drawing().refusal.is_some()) {
        page.refuse(text!("correct the start first"));
        return false;
    }

    let keeps_later_steps =
        untrack(|| inserts_moves(page)) && ask_untracked(page, |editor| !editor.later_steps().is_empty());
    if keeps_later_steps { insert_move(page, edit) } else { replace_later_steps(page, edit) }
}

/// Makes the move in the run, which drops the later steps. The editor still has them, and puts them after the move.
fn insert_move(page: Page, edit: Edit) -> bool {
    let story = page.scenario();
    if !page.apply(edit) {
        return false;
    }
    page.apply(Edit::Branch(BranchEdit::Rejoin(story)));

    let mut result = Ok(());
    apply(page, EditKind::Following, &mut |editor| result = editor.insert_move(&page.scenario(), cursor(page)));
    follow_run(page);
    result.map_err(|why| page.refuse(why)).is_ok()
}

fn replace_later_steps(page: Page, edit: Edit) -> bool {
    page.keep_way_to_later_steps();
    if !page.apply(edit) {
        return false;
    }

    // The editor still has the old story, until `follow_run` below.
    let loses_stops = ask_untracked(page, |editor| editor.later_steps().iter().any(|step| caption_of(step).is_some()));
    if loses_stops {
        // The session goes on without its id, so the saved version keeps these stops.
        let without_id = |session: Session| Session { number: session.number, ..Session::of(session.editor) };
        sessions(page).open.update(|open| *open = open.take().map(without_id));
    }
    follow_run(page);
    true
}

/// Saves the story, and continues in a copy that ends at the present moment.
pub(super) fn begin_other_ending(page: Page) {
    follow_run(page);
    let mut saved_story = None;
    update(page, UndoStep::None, &mut |session| {
        session.save(page);

        let title = t(text!("{name} (another ending)", name = common::original_name(&name_of(&session.editor))));
        let mut copy = Session::of(session.editor.with_other_ending(clean_text(&title, MAX_TITLE)));
        copy.save(page);
        saved_story = copy.id_in_url();

        if session.save_error.is_none() {
            page.inform(text!("This is a copy that ends here."), text!("Both versions are under “Saved work”."));
        }
        sessions(page).parked.borrow_mut().push(copy);
    });

    // This starts a visit, for which `begin` finds the parked copy by its id.
    page.enter(Sandbox::editing(saved_story).into());
    // Undo would turn the copy into its original.
    page.update(|model| model.playback.undo = UndoHistory::default());
}

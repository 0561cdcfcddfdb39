//! The state of the page.
//!
//! Values that change with every frame are not signals: `refresh` computes a new scene, paints the moving parts, and
//! updates only the signals that differ. The other modules of this folder contain the methods of [`Page`].

use leptos::prelude::*;
use raft_sim_engine::world::World;
use raft_sim_scenario::text::Text;
use std::any::Any;
use std::ops::Deref;
use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route};
use raft_sim_engine::timeline::compare::Contrast;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_picture::Arrangement;
use raft_sim_picture::geometry::Rect;
use raft_sim_picture::marks::Columns;
use raft_sim_picture::mentions::Mention;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::{Labelled, Labels};

use super::activity::{Activity, Layout, Sandbox, ShownAnswer, stop_name};
use super::embed_options::{EmbedOptions, Part, is_about_logs, rows_fit};
use super::fixed_times::is_arranged;
use super::highlight::Highlight;
use super::layout::{diagram_is_kept, kept_arrangement, panel_is_kept};
use super::navigation::Origin;
use super::open_game::OpenGame;
use super::open_lesson::OpenLesson;
use super::playback::{Bookmark, Pace, Playback};
use super::popover::Popover;
use super::progress::Tried;
use super::quiz::Halt;
use super::side_panel;
use super::side_panel::PanelId;
use super::tasks::{Hooks, Task};
use crate::dom::signal::{SetIfNew as _, assert_unsealed};
use crate::dom::{browser, js, scheduler};
use crate::drawing::ClusterState;
use crate::drawing::emphasis::{Emphasis, Focus};
use crate::drawing::painter::Painter;
use crate::drawing::screen::Screen;
use crate::text::language;

/// The id of the element that describes the picture in words.
pub const PICTURE_SUMMARY: &str = "picture-summary";

/// The selected object, shown in the inspector.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selection {
    /// A server.
    Server(ServerId),
    /// A message, by its number.
    Message(u64),
    /// A client.
    Client(ClientId),
    /// The link between two servers.
    Link(ServerId, ServerId),
}

impl Selection {
    /// Returns the server, if it is one.
    pub fn server(self) -> Option<ServerId> {
        if let Selection::Server(id) = self { Some(id) } else { None }
    }

    /// Moves the keyboard focus to a server or message.
    pub fn focus(self) {
        match self {
            Selection::Server(id) => browser::focus(&format!("server-{}", id.0)),
            Selection::Message(id) => browser::focus(&format!("flight-{id}")),
            Selection::Client(_) | Selection::Link(..) => {}
        }
    }

    /// Returns the message, if it is one.
    pub fn message(self) -> Option<u64> {
        if let Selection::Message(id) = self { Some(id) } else { None }
    }
}

/// The dialogs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dialog {
    /// The dialog for sharing.
    Share,
    /// The map of the game.
    Levels,
    /// The tasks of an instructor.
    Teach,
    /// The legend and the keys.
    Help,
    /// The comparison of two runs.
    Compare,
    /// The check of another implementation's log.
    Trace,
    /// The check of the solutions of a class.
    Grade,
    /// The text about the simulation and its limits.
    Model,
    /// The saved runs.
    SavedWork,
    /// Exam questions with their key.
    Exam,
    /// The exam questions of a student.
    Sheet,
    /// The check of a class, with the exam in place of an exercise.
    GradeExam,
    /// Exam questions for practice, each with its verdict.
    Practice,
}

/// A message for the reader that stays until it is closed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Notice {
    /// The subject.
    pub head: Text,
    /// The details.
    pub text: Text,
    /// The text to which it refers.
    pub quote: String,
    /// True if it is not an error.
    pub calm: bool,
}

/// A line of the event list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventLine {
    /// The number of its record.
    pub place: usize,
    /// The event that it belongs to.
    pub event: u64,
    /// The time, as text.
    pub at: String,
    /// The event.
    pub title: Text,
    /// The reason or the consequence.
    pub detail: Text,
    /// The section of the paper.
    pub section: Option<&'static str>,
    /// True for an important event.
    pub big: bool,
    /// True for a text of the scenario.
    pub note: bool,
}

/// The visible part of the event list.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct EventList {
    /// The lines.
    pub lines: Vec<Arc<EventLine>>,
    /// The number of lines before the present moment.
    pub past: usize,
    /// True if there are earlier lines.
    pub earlier: bool,
    /// True if there are later lines.
    pub later: bool,
    /// The number of additional pages that the reader has opened.
    pub pages: usize,
}

impl EventList {
    /// Returns the latest important line up to the present moment.
    pub fn last_news(&self) -> Option<&EventLine> {
        self.lines.iter().take(self.past).map(Arc::as_ref).rfind(|line| line.big || line.note)
    }
}

/// The state that determines the lines of the event list: the version of the run, the present line, the number of known
/// lines, and for all events the start and the length of the stored records.
pub(crate) type EventListBasis = (u64, usize, usize, Option<(usize, usize)>);

/// A message that pointer and keyboard can select.
#[derive(Clone, PartialEq, Debug)]
pub struct Target {
    /// The message.
    pub id: u64,
    /// The name for screen readers.
    pub name: Text,
    /// Its area in the picture.
    pub area: Rect,
}

/// The part of the state that no component listens to.
#[derive(Default)]
pub struct Model {
    /// The run.
    pub playback: Playback,
    /// The link that opened the run.
    pub(crate) origin: Option<Origin>,
    /// The run as the user found it in this place; `None` if it counts as edited anyway.
    pub(crate) unedited: Option<Labelled>,
    /// The picture of the cluster.
    pub(crate) cluster_screen: Screen,
    /// The picture of the logs, beside a ring.
    pub(crate) log_screen: Screen,
    /// The replies in flight that had news when they were first drawn, see `cluster_view/paint.rs`.
    pub(crate) replies_with_news: Vec<u64>,
    /// True if the pictures must be drawn again although the run has not changed.
    pub(crate) is_stale: bool,
    /// The link under the pointer.
    pub(crate) pointed_link: Option<(ServerId, ServerId)>,
    pub(crate) painter: Painter,
    /// The places where the fact under the pointer appears.
    pub(crate) emphasis: Emphasis,
    /// True if a highlight has marked the pictures.
    pub(crate) has_highlight_marks: bool,
    pub(crate) render_turns: super::turns::RenderTurns,
    pub(crate) event_list_shown: Option<EventListBasis>,
    pub(crate) event_list_due: u64,
    pub(crate) event_list_brief: bool,
    pub(crate) event_list_pages: usize,
    /// The real time for which the run still has to advance. It collects frames that were skipped because of reduced
    /// motion or too many events.
    pub(crate) pending_micros: u64,
    pub(crate) rush: super::time::Rush,
    pub(crate) reduced_motion: bool,
    pub(crate) moment_due: u64,
    pub(crate) diagram_due: u64,
    pub(crate) logs_due: u64,
    /// A jump that takes more than one frame.
    pub(crate) seek_target: Option<Time>,
    /// The time of the next jump.
    pub(crate) next_seek: Option<Time>,
    /// True for the first scenario before any action of the reader.
    pub(crate) is_untouched: bool,
    /// True while an embed is not visible. It is then paused.
    pub(crate) is_away: bool,
    pub(crate) announced: usize,
    pub(crate) announce_due: u64,
}

/// The servers and clients of the run.
pub type Roster = (Vec<ServerId>, Vec<ClientId>);

/// The page: all signals, and access to the model. A component gets it from [`use_page`].
#[derive(Clone, Copy)]
pub struct Page(&'static PageState);

/// Returns the page from the context.
pub fn use_page() -> Page {
    expect_context()
}

impl Deref for Page {
    type Target = PageState;

    fn deref(&self) -> &PageState {
        self.0
    }
}

/// The state behind [`Page`].
pub struct PageState {
    /// The owner of everything that lives as long as the page.
    owner: Owner,
    /// The state of each feature that has asked for it.
    features: StoredValue<Vec<&'static dyn Any>, LocalStorage>,
    pub(crate) hooks: Hooks,
    pub(crate) model: StoredValue<Model, LocalStorage>,
    /// The thing that is open. Only `navigation.rs` writes it.
    pub(super) activity: RwSignal<Activity>,
    /// The number of places that the user has entered.
    pub visit: RwSignal<u32>,
    /// True during a presentation.
    pub(super) is_presenting: RwSignal<bool>,
    /// The layout of the activity.
    pub layout: Memo<Layout>,
    /// The activity, if it is a lesson.
    pub lesson: Memo<Option<OpenLesson>>,
    /// The activity, if it is a level.
    pub game: Memo<Option<Arc<OpenGame>>>,
    /// The scenario of the library from which the run of the sandbox began.
    pub library_scenario: Memo<Option<&'static str>>,
    /// The answer that the run of the sandbox shows.
    pub answer: Memo<Option<ShownAnswer>>,
    /// The servers, clients and links, as far as they change with an event.
    pub cluster: RwSignal<ClusterState>,
    /// The indexes that the logs show.
    pub columns: RwSignal<Columns>,
    /// The places of the servers while a menu or a lesson is open; none while they slide.
    pub seats: RwSignal<Vec<Rect>>,
    /// The servers and clients of the present moment.
    pub roster: RwSignal<Roster>,
    /// The arrangement that the reader has chosen for the layout with all tools.
    pub chosen_arrangement: RwSignal<Arrangement>,
    /// The sentences that lead the picture, each with a number and with the things that it names.
    pub sentences: RwSignal<Vec<(u32, Vec<Mention>)>>,
    /// True if the reader has asked to draw a wall. A finger then draws, and does not scroll.
    pub is_drawing: RwSignal<bool>,
    /// The first visible index of the logs; `None` if they follow the latest entries.
    pub logs_from: RwSignal<Option<u64>>,
    /// True while time runs.
    pub playing: RwSignal<bool>,
    /// The speed of simulated time; `None` for the automatic pace.
    pub pace: RwSignal<Option<Pace>>,
    /// The reason why the run waits for the reader.
    pub waits: RwSignal<Option<Halt>>,
    /// The position in the story, while the viewer tells the run.
    pub bookmark: RwSignal<Option<Bookmark>>,
    /// The scenario's title.
    pub title: RwSignal<String>,
    /// The description of the scenario.
    pub about: RwSignal<Vec<String>>,
    /// The selected object.
    pub selection: RwSignal<Option<Selection>>,
    /// True if its menu is open.
    pub is_menu_open: RwSignal<bool>,
    /// The current highlight.
    pub highlight: RwSignal<Option<Highlight>>,
    /// The fact under the pointer, and the fact that a click keeps emphasized in every picture.
    pub focus: RwSignal<Focus>,
    /// The messages that can be selected.
    pub targets: RwSignal<Vec<Target>>,
    /// The event list.
    pub event_list: RwSignal<EventList>,
    /// True if the event list also shows routine events.
    pub shows_routine_events: RwSignal<bool>,
    /// The version of the scrub bar's marks, and its time span. It changes whenever the bar must be drawn again.
    pub scrub_bar: RwSignal<(u64, Time)>,
    /// The version of the run on the page: see [`Playback::version`].
    pub version: RwSignal<u64>,
    /// The current event and time. It changes at most ten times per second, and with the version of the run.
    pub moment: RwSignal<(u64, Time)>,
    /// The open dialog.
    pub dialog: RwSignal<Option<Dialog>>,
    /// The latest content of a dialog whose URL depends on its content.
    pub dialog_content: RwSignal<Option<Overlay>>,
    /// The setting that the comparison dialog shows or showed last.
    pub contrast: RwSignal<Option<Contrast>>,
    /// The open card of the control bar.
    pub popover: RwSignal<Option<Popover>>,
    /// The number of other branches.
    pub branches: RwSignal<usize>,
    /// True if the scenario sets timers or delays.
    pub fixed_times: RwSignal<bool>,
    /// The current notice.
    pub notice: RwSignal<Option<Notice>>,
    /// The current announcement for screen readers.
    pub announcement: RwSignal<Text>,
    /// True if the sandbox shows the side panel, and with it the tools of the picture and of time.
    pub is_panel_open: RwSignal<bool>,
    /// The selected panel.
    pub panel: RwSignal<PanelId>,
    /// True if the space-time diagram is visible.
    pub diagram: RwSignal<bool>,
    /// A counter that changes with the language. All texts are then written again.
    pub language: RwSignal<u32>,
    /// The actions that the reader has tried.
    pub tried: RwSignal<Tried>,
    /// True for an embed.
    pub is_embed: bool,
    /// Its visible parts and allowed actions.
    pub embed_options: EmbedOptions,
    /// True if the run was drawn or about logs when it opened. The reader's actions do not rearrange an embed.
    pub(super) needs_rows: RwSignal<bool>,
    /// True while the embed waits behind its poster.
    pub poster: RwSignal<bool>,
}

impl Page {
    /// Creates the page with the first scenario.
    pub fn new(hooks: Hooks) -> Page {
        let is_embed = browser::query("embed").as_deref() == Some("1");
        let embed_options = if is_embed { EmbedOptions::read(browser::query) } else { EmbedOptions::WHOLE };
        let model = Model { reduced_motion: browser::reduced_motion(), is_untouched: true, ..Model::default() };
        let activity = RwSignal::new(Activity::from(Sandbox::default()));
        let is_presenting = RwSignal::new(false);
        let state = PageState {
            owner: Owner::current().expect("the page is created by a component"),
            features: StoredValue::new_local(Vec::new()),
            hooks,
            model: StoredValue::new_local(model),
            activity,
            visit: RwSignal::new(0),
            is_presenting,
            layout: Memo::new(move |_| activity.get().layout(is_presenting.get())),
            lesson: Memo::new(move |_| if let Activity::Lesson(lesson) = activity.get() { Some(lesson) } else { None }),
            game: Memo::new(move |_| if let Activity::Level(game) = activity.get() { Some(game) } else { None }),
            library_scenario: Memo::new(move |_| activity.get().sandbox()?.library_scenario),
            answer: Memo::new(move |_| activity.get().sandbox()?.answer.clone()),
            cluster: RwSignal::default(),
            columns: RwSignal::default(),
            roster: RwSignal::default(),
            chosen_arrangement: RwSignal::new(kept_arrangement()),
            sentences: RwSignal::default(),
            seats: RwSignal::default(),
            is_drawing: RwSignal::new(false),
            logs_from: RwSignal::new(None),
            playing: RwSignal::new(false),
            pace: RwSignal::new(None),
            waits: RwSignal::new(None),
            bookmark: RwSignal::new(None),
            title: RwSignal::default(),
            about: RwSignal::default(),
            selection: RwSignal::new(None),
            is_menu_open: RwSignal::new(false),
            highlight: RwSignal::new(None),
            focus: RwSignal::default(),
            targets: RwSignal::default(),
            event_list: RwSignal::default(),
            shows_routine_events: RwSignal::new(false),
            scrub_bar: RwSignal::new((0, Time::ZERO)),
            version: RwSignal::new(0),
            moment: RwSignal::new((0, Time::ZERO)),
            dialog: RwSignal::new(None),
            dialog_content: RwSignal::new(None),
            contrast: RwSignal::new(None),
            popover: RwSignal::new(None),
            branches: RwSignal::new(0),
            fixed_times: RwSignal::new(false),
            notice: RwSignal::new(None),
            announcement: RwSignal::default(),
            is_panel_open: RwSignal::new(is_embed || panel_is_kept()),
            panel: RwSignal::new(side_panel::EVENT_LIST),
            diagram: RwSignal::new(embed_options.shows(Part::Time) && (is_embed || diagram_is_kept())),
            language: RwSignal::new(0),
            tried: RwSignal::default(),
            is_embed,
            embed_options,
            needs_rows: RwSignal::new(false),
            poster: RwSignal::new(embed_options.poster),
        };
        Page(Box::leak(Box::new(state)))
    }

    /// Returns the state of a feature, which outlives its views. The first call creates it, and its signals belong to
    /// the page.
    pub fn state<T: Default + 'static>(self) -> &'static T {
        let state = self.feature(|state| state.is::<T>(), || Box::new(T::default()));
        state.downcast_ref().expect("the state was found by its type")
    }

    fn feature(self, is_it: fn(&dyn Any) -> bool, create: fn() -> Box<dyn Any>) -> &'static dyn Any {
        self.features.with_value(|all| all.iter().copied().find(|state| is_it(*state))).unwrap_or_else(|| {
            let state: &'static dyn Any = Box::leak(self.owner.with(|| untrack(create)));
            self.features.update_value(|all| all.push(state));
            state
        })
    }

    /// Reads the model.
    pub fn with<T>(&self, read: impl FnOnce(&Model) -> T) -> T {
        assert_unsealed();
        self.model.with_value(read)
    }

    /// Reads the run.
    pub fn read<T>(&self, read: impl FnOnce(&Playback) -> T) -> T {
        self.with(|model| read(&model.playback))
    }

    /// Reads the run, and subscribes to the present moment.
    pub fn watch<T>(&self, read: impl FnOnce(&Playback) -> T) -> T {
        self.moment.track();
        self.read(read)
    }

    /// Reads the world of the present moment.
    pub fn world<T>(&self, read: impl FnOnce(&World) -> T) -> T {
        self.read(|playback| read(playback.world()))
    }

    /// Returns the scenario of the run with its names and its look.
    pub fn labelled(&self) -> Labelled {
        self.read(Playback::labelled)
    }

    /// Returns the scenario of the run.
    pub fn scenario(&self) -> Arc<Scenario> {
        self.read(|playback| playback.scenario().clone())
    }

    /// Changes the model without notifying anyone.
    pub(crate) fn update<T>(&self, change: impl FnOnce(&mut Model) -> T) -> T {
        self.try_update(change).expect("the model lives as long as the page")
    }

    /// Changes the model if the page still exists.
    pub(crate) fn try_update<T>(&self, change: impl FnOnce(&mut Model) -> T) -> Option<T> {
        self.model.try_update_value(change)
    }

    /// Changes the run and shows the result.
    pub(crate) fn change<T>(&self, change: impl FnOnce(&mut Playback) -> T) -> T {
        let result = self.update(|model| {
            if model.is_seeking() {
                model.cancel_seek();
            }
            model.is_untouched = false;
            model.announce_due = 0;
            change(&mut model.playback)
        });
        self.refresh(true);
        result
    }

    /// Shows a run at a time, in the same activity.
    pub fn replace_run(&self, run: Labelled, at: Time, playing: bool) {
        self.reset_selections();
        if self.is_embed {
            // The viewer shrinks its picture until the rows fit.
            let has_room = self.layout.get_untracked() == Layout::Viewer
                || rows_fit(run.scenario.servers.len(), js::number(&browser::window(), "innerHeight"));
            self.needs_rows.set_if_new(has_room && (run.is_drawn() || is_about_logs(&run.scenario)));
        }
        self.update(|model| {
            model.is_untouched = false;
            model.cancel_seek();
            model.origin = None;
            model.playback = Playback::new(run);
            model.unedited = Some(model.playback.labelled());
            model.painter.forget();
            model.cluster_screen.settle();
            model.log_screen.settle();
            model.event_list_pages = 0;
            model.announced = usize::MAX;
        });
        self.choose_pace();
        self.pace.set(self.read(|playback| playback.pace));
        if at > Time::ZERO {
            self.seek(at);
        } else {
            // If the scenario starts with a text for the reader, the run waits from the start.
            self.refresh(true);
        }
        // Readers who ask for less motion start the run themselves.
        if playing && self.with(|model| model.playback.waits.is_none() && !model.reduced_motion) {
            self.play();
        }
    }

    /// Updates everything that depends on the run as a whole, if the run has changed. Each picture starts with this, so
    /// an action cannot forget it.
    pub(crate) fn follow_run(&self, playback: &Playback) {
        language::use_names(&playback.labels);
        let world = playback.world();
        // A step can start a server.
        let has_same_servers = self.roster.with_untracked(|(servers, _)| servers.len() == world.servers().len());
        if self.version.get_untracked() == playback.version() && has_same_servers {
            return;
        }
        self.roster.set_if_new((world.ids().collect(), world.clients().iter().map(|client| client.id).collect()));
        self.version.set_if_new(playback.version());
        // Another run can have the same numbers of events and marks at the same time.
        self.moment.update(|_| ());
        self.scrub_bar.update(|_| ());
        let scenario = playback.scenario();
        self.title.set_if_new(scenario.title.clone());
        self.about.set_if_new(scenario.about.clone());
        self.fixed_times.set_if_new(is_arranged(scenario));
    }

    /// Clears the selection: the selected object may not exist in the new run.
    pub(crate) fn reset_selections(&self) {
        self.selection.set(None);
        self.is_menu_open.set(false);
        self.focus.set(Focus::default());
        self.logs_from.set(None);
        self.highlight.set(None);
        self.leave_details();
        self.dispatch(Task::ForgetRun);
    }

    /// Paints the moving parts again, because there are new elements.
    pub fn repaint(&self) {
        self.try_update(|model| model.painter.forget());
        self.refresh(true);
    }

    /// Draws the pictures again with the next frame.
    pub fn redraw_soon(&self) {
        self.try_update(|model| model.is_stale = true);
        scheduler::wake();
    }

    /// Scrolls the logs to an index. At the end they follow the latest entries again.
    pub fn show_logs_from(&self, first: u64) {
        let tail = self.columns.with_untracked(|columns| (columns.last + 1).saturating_sub(columns.count));
        self.logs_from.set(Some(first.max(1)).filter(|first| *first < tail));
        self.refresh(true);
    }

    /// Returns the link to the current moment.
    pub fn link(&self) -> String {
        if let Some(bookmark) = self.read(|playback| Some(playback.reader()?.bookmark())) {
            let stop = (!bookmark.is_first).then(|| stop_name(bookmark.position));
            return browser::published() + &Route { stop, ..Place::of_run(&self.labelled()).into() }.to_string();
        }
        if self.layout.get_untracked() == Layout::Whiteboard {
            return browser::published() + &self.story_route().to_string();
        }
        self.link_at(self.now(), Some(self.world(World::digest)))
    }

    /// Returns the link to a time of the run.
    pub fn link_at(&self, at: Time, digest: Option<u64>) -> String {
        // The bare link of a drawn story opens on the whiteboard, where this run would stand still.
        let frame = self.read(Playback::has_left_drawing).then_some(Frame::Tools);
        browser::published() + &Route { frame, ..route_to(&self.labelled(), at, digest) }.to_string()
    }

    /// Returns the labels for another run of the same servers, which nobody has drawn.
    pub fn labels_without_look(&self) -> Labels {
        let mut labels = Arc::unwrap_or_clone(self.labels());
        labels.says_drawn = false;
        labels
    }

    /// Returns the names of the servers, the first column and the look.
    pub fn labels(&self) -> Arc<Labels> {
        self.read(|playback| playback.labels.clone())
    }

    /// Applies the user's edit of the labels. The run stays at its moment, because they change no event.
    pub fn edit_labels(&self, labels: Arc<Labels>) {
        if self.labels() != labels {
            self.update(|model| (model.playback.labels, model.origin) = (labels, None));
            self.version.update(|_| ());
            self.repaint();
        }
    }

    /// Returns the canonical text of the run.
    pub fn text(&self) -> String {
        self.labelled().format()
    }

    /// Returns the link to the open exercise of the library, without the steps of the reader.
    pub fn exercise_link(&self) -> Option<String> {
        let name = self.library_scenario.get_untracked()?;
        let is_exercise = !self.scenario().goals.is_empty();
        is_exercise.then(|| browser::published() + &Route::from(Place::Demo(name.into())).to_string())
    }

    /// Closes the open dialog, then calls a function. The click must leave the dialog first.
    pub fn leave_dialog(&self, then: impl FnOnce() + 'static) {
        let page = *self;
        scheduler::soon(move || {
            page.dialog.set(None);
            then();
        });
    }

    /// Shows a notice that is not an error.
    pub fn inform(&self, head: impl Into<Text>, text: impl Into<Text>) {
        self.notice.set(Some(Notice { head: head.into(), text: text.into(), calm: true, ..Notice::default() }));
    }

    /// Returns the title of the scenario, or another text if it has none. An exam hides the title.
    pub fn title_or(&self, other: &str) -> String {
        self.title.with(|title| if title.is_empty() || self.embed_options.exam { other } else { title }.to_owned())
    }

    /// Shows an error to the reader.
    pub fn show_error(&self, head: impl Into<Text>, text: impl Into<Text>, quote: impl Into<String>) {
        let notice = Notice { head: head.into(), text: text.into(), quote: quote.into(), ..Notice::default() };
        self.announcement.set(Text::sentences([notice.head.clone(), notice.text.clone()]));
        self.dispatch(Task::ReportError(notice.clone()));
        self.notice.set(Some(notice));
    }
}

/// Returns the complete link to a moment of a run.
pub fn link_to(run: &Labelled, now: Time, digest: Option<u64>) -> String {
    browser::published() + &route_to(run, now, digest).to_string()
}

fn route_to(run: &Labelled, now: Time, digest: Option<u64>) -> Route {
    let needs_program = run.scenario.programs.are_needed();
    let view = View { at: Some(now), digest: digest.filter(|_| !needs_program), ..View::default() };
    Route { view, needs_program, ..Place::of_run(run).into() }
}

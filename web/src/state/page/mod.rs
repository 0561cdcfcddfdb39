//! [`Page`], the handle by which every component reaches the shared state. This state has three parts:
//!
//! - [`PageState`] has the signals, to which views subscribe. One with a rule about it is [`Published`], and changes
//!   only through a method.
//! - [`Model`] has the run and everything else that changes with each frame, which is too often for signals.
//!   [`Page::refresh`] draws it, and copies the values that views need into the signals.
//! - [`Page::state`] returns the state of a single feature.
//!
//! The other modules of `state` add the methods of [`Page`], one topic each.

mod model;
mod published;
mod refresh;
mod publish;
mod dialog;
mod notice;
mod event_list;
pub(crate) mod tasks;

use std::any::Any;
use std::ops::Deref;
use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim_engine::share_link::route::Overlay;
use raft_sim_engine::timeline::compare::Contrast;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_picture::geometry::Rect;
use raft_sim_picture::marks::Columns;
use raft_sim_picture::mentions::Mention;
use raft_sim_scenario::text::Text;

use self::tasks::Hooks;
use super::embed_options::EmbedOptions;
use super::learning::open_game::OpenGame;
use super::learning::open_lesson::OpenLesson;
use super::learning::progress::Tried;
use super::learning::quiz::Halt;
use super::place::activity::{Activity, Layout, Sandbox, ShownAnswer};
use super::playback::{Bookmark, Pace};
use super::selection::highlight::Highlight;
use super::selection::{Selection, Target};
use super::workspace::Workspace;
use super::workspace::layout::first_workspace;
use super::workspace::popover::Popover;
use crate::drawing::ClusterState;
use crate::drawing::emphasis::Focus;
use crate::host;
use crate::signal::*;

pub use dialog::{Dialog, MissingContent};
pub use event_list::{EventLine, EventList};
pub use model::Model;
pub use notice::{Notice, Topic};
pub use published::Published;

/// The id of the element that describes the picture in words.
pub const PICTURE_SUMMARY: &str = "picture-summary";

/// The servers and clients of the run.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Roster {
    /// The servers, including those that are down.
    pub servers: Vec<ServerId>,
    /// The clients, including idle ones.
    pub clients: Vec<ClientId>,
}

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
    /// The number of activities entered so far. State that is valid for only one visit stores this number.
    pub visit: Published<u32>,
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
    pub cluster: Published<ClusterState>,
    /// The indexes that the logs show.
    pub columns: RwSignal<Columns>,
    /// The areas of the servers while a menu or a lesson is open; none while they slide.
    pub seats: RwSignal<Vec<Rect>>,
    /// The servers and clients of the present moment.
    pub roster: Published<Roster>,
    /// The visible sentences that emphasize parts of the picture: the id of each, and the things that it names.
    pub sentences: RwSignal<Vec<(u32, Vec<Mention>)>>,
    /// True if the user has asked to draw a partition. A finger then draws, and does not scroll.
    pub is_drawing: RwSignal<bool>,
    /// The first visible index of the logs; `None` if they follow the latest entries.
    pub logs_from: RwSignal<Option<u64>>,

    /// True while time runs.
    pub playing: Published<bool>,
    /// The speed of simulated time; `None` for the automatic pace.
    pub pace: Published<Option<Pace>>,
    /// The reason why the run waits for the user.
    pub halt: Published<Option<Halt>>,
    /// The position in the story, while the run is in the viewer.
    pub bookmark: Published<Option<Bookmark>>,
    /// The scenario's title.
    pub title: Published<String>,
    /// The description of the scenario.
    pub about: Published<Vec<String>>,

    /// The selected object.
    pub selection: Published<Option<Selection>>,
    /// True if its menu is open.
    pub is_menu_open: Published<bool>,
    /// True from a press on an object until its card, which may still be loading, has taken the focus.
    pub card_wants_focus: RwSignal<bool>,
    /// The current highlight.
    pub highlight: Published<Option<Highlight>>,
    /// The fact under the pointer, and the fact that a click keeps emphasized in every picture.
    pub focus: Published<Focus>,
    /// The messages that can be selected.
    pub targets: RwSignal<Vec<Target>>,

    /// The event list.
    pub event_list: RwSignal<EventList>,
    /// True if the event list also shows routine events.
    pub shows_routine_events: RwSignal<bool>,
    /// The version of the scrub bar's marks, and its time span. It changes whenever the bar must be drawn again.
    pub scrub_bar: Published<(u64, Time)>,
    /// The version of the run on the page: see `Playback::version`.
    pub version: Published<u64>,
    /// The current event and time. It changes at most ten times per second, and with the version of the run.
    pub moment: Published<(u64, Time)>,

    /// The open dialog.
    pub dialog: Published<Option<Dialog>>,
    /// The latest content of a dialog whose URL depends on its content.
    pub dialog_content: Published<Option<Overlay>>,
    /// The setting that the comparison dialog shows or showed last.
    pub contrast: Published<Option<Contrast>>,
    /// The open card of the control bar.
    pub popover: Published<Option<Popover>>,
    /// The number of other branches.
    pub branches: Published<usize>,
    /// True if the scenario sets timers or delays.
    pub fixed_times: Published<bool>,
    /// The current notice.
    pub notice: Published<Option<Notice>>,
    /// True while a lesson is on the way to its stop, moving or paused.
    pub is_between_stops: Published<bool>,
    /// The current announcement for screen readers.
    pub announcement: RwSignal<Text>,

    /// The open parts of the sandbox. [`Page::arrange`] changes them.
    pub workspace: Published<Workspace>,
    /// A counter that changes with the language. All texts are then written again.
    pub language: RwSignal<u32>,
    /// The actions that the user has tried.
    pub tried: Published<Tried>,

    /// True for an embed.
    pub is_embed: bool,
    /// Its visible parts and allowed actions.
    pub embed_options: EmbedOptions,
    /// True if an embed or the viewer shows the run as rows with logs. This is decided when the run opens, so the
    /// user's actions do not rearrange the picture.
    pub(super) needs_rows: RwSignal<bool>,
    /// True while the embed waits behind its poster: a title and a play button.
    pub poster: Published<bool>,
}

impl Page {
    /// Creates the page with the first scenario.
    pub fn new(hooks: Hooks) -> Page {
        let is_embed = host::is_embed();
        let embed_options = if is_embed { EmbedOptions::read(host::query) } else { EmbedOptions::WHOLE };
        let model = Model { reduced_motion: host::reduced_motion(), is_untouched: true, ..Model::default() };
        let activity = RwSignal::new(Activity::from(Sandbox::default()));
        let is_presenting = RwSignal::new(false);

        let state = PageState {
            owner: Owner::current().expect("the page is created by a component"),
            features: StoredValue::new_local(Vec::new()),
            hooks,
            model: StoredValue::new_local(model),
            activity,
            visit: Published::new(0),
            is_presenting,
            layout: Memo::new(move |_| activity.get().layout(is_presenting.get())),
            lesson: Memo::new(move |_| if let Activity::Lesson(lesson) = activity.get() { Some(lesson) } else { None }),
            game: Memo::new(move |_| if let Activity::Level(game) = activity.get() { Some(game) } else { None }),
            library_scenario: Memo::new(move |_| activity.get().sandbox()?.library_scenario),
            answer: Memo::new(move |_| activity.get().sandbox()?.answer.clone()),
            cluster: Published::default(),
            columns: RwSignal::default(),
            roster: Published::default(),
            sentences: RwSignal::default(),
            seats: RwSignal::default(),
            is_drawing: RwSignal::new(false),
            logs_from: RwSignal::new(None),
            playing: Published::new(false),
            pace: Published::new(None),
            halt: Published::new(None),
            bookmark: Published::new(None),
            title: Published::default(),
            about: Published::default(),
            selection: Published::new(None),
            is_menu_open: Published::new(false),
            card_wants_focus: RwSignal::new(false),
            highlight: Published::new(None),
            focus: Published::default(),
            targets: RwSignal::default(),
            event_list: RwSignal::default(),
            shows_routine_events: RwSignal::new(false),
            scrub_bar: Published::new((0, Time::ZERO)),
            version: Published::new(0),
            moment: Published::new((0, Time::ZERO)),
            dialog: Published::new(None),
            dialog_content: Published::new(None),
            contrast: Published::new(None),
            popover: Published::new(None),
            branches: Published::new(0),
            fixed_times: Published::new(false),
            notice: Published::new(None),
            is_between_stops: Published::default(),
            announcement: RwSignal::default(),
            workspace: Published::new(first_workspace(is_embed, embed_options)),
            language: RwSignal::new(0),
            tried: Published::default(),
            is_embed,
            embed_options,
            needs_rows: RwSignal::new(false),
            poster: Published::new(embed_options.poster),
        };

        // The state lives as long as the tab. Leaking it makes `Page` a `Copy` value for every closure.
        Page(Box::leak(Box::new(state)))
    }

    /// Returns the state of a feature, which outlives its views. The first call creates it, and its signals belong to
    /// the page.
    pub fn state<T: Default + 'static>(self) -> &'static T {
        let state = self.find_or_create(|state| state.is::<T>(), || Box::new(T::default()));
        state.downcast_ref().expect("the state was found by its type")
    }

    /// Does the work of [`Page::state`]. It is not generic, so the download contains its code only once.
    fn find_or_create(self, has_type: fn(&dyn Any) -> bool, create: fn() -> Box<dyn Any>) -> &'static dyn Any {
        let existing = self.features.with_value(|states| states.iter().copied().find(|state| has_type(*state)));
        if let Some(state) = existing {
            return state;
        }

        // The view that happens to ask first must neither own the new signals nor subscribe to anything.
        let state: &'static dyn Any = Box::leak(self.owner.with(|| untrack(create)));
        self.features.update_value(|states| states.push(state));
        state
    }

    /// Reads the model without subscribing. It is borrowed meanwhile, so `read` must not change it through the page.
    pub fn with<T>(&self, read: impl FnOnce(&Model) -> T) -> T {
        // An item of `<Each>` is reused in other runs, so it must not copy anything from this one.
        assert_unsealed();
        self.model.with_value(read)
    }

    /// Changes the model without notifying anyone. `change` must not reach the model again through the page.
    pub(crate) fn update<T>(&self, change: impl FnOnce(&mut Model) -> T) -> T {
        self.try_update(change).expect("the model lives as long as the page")
    }

    /// Like [`Page::update`], but returns `None` if the model is already borrowed, or the page no longer exists.
    pub(crate) fn try_update<T>(&self, change: impl FnOnce(&mut Model) -> T) -> Option<T> {
        self.model.try_update_value(change)
    }
}

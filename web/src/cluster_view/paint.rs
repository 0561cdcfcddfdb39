//! Draws the cluster in each frame.
//!
//! A [`Moment`] is the state of the run, and a [`View`] holds the options for drawing it. This module fills the view
//! from the state of the page, lets the [`Screen`] show both, and then publishes the positions that components need.
//!
//! The options depend on what drives the [`Playback`]: it has a `reader` in the viewer of stories, `is_by_hand` on the
//! whiteboard, and `is_staged` in a lesson or a level. A *board* has room for the controls of `components::board`.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::description::{message_in_words, message_name};
use raft_sim_picture::mechanisms::Mechanism;
use raft_sim_picture::mentions::Mention;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Moment, Picture, Seating, View};

use super::{names, server_middles, text as texts};
use crate::components::board::BoardState;
use crate::drawing::emphasis::{Emphasis, Fact};
use crate::drawing::screen::{Pass, Screen};
use crate::drawing::translated;
use crate::signal::SetIfNew as _;
use crate::state::embed_options::{Control, Part};
use crate::state::page::{Model, Page};
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;
use crate::state::playback::destination::steer;
use crate::state::run::shown_moment::OtherMessages;
use crate::state::selection::highlight::{Highlight, HighlightNotes};
use crate::state::selection::{Selection, Target};
use crate::text::common;
use crate::text::language::t;

/// The maximum number of messages that the keyboard can reach.
const MAX_TARGETS: usize = 60;

/// Draws the present moment. With `updates_states`, it also writes all attributes for screen readers.
pub fn paint(model: &mut Model, page: Page, notes: &HighlightNotes, pass: Pass, updates_states: bool) {
    let Model { playback, cluster_screen: screen, motion, emphasis, pointed_link, painter, .. } = model;
    let moment = page.shown_moment(playback);
    let selection = page.selection.get_untracked();
    let focus = page.focus.get_untracked().shown();
    let arrangement = untrack(|| page.arrangement());

    // The view borrows these values.
    let story_stop = playback.reader().map(|reader| reader.picture(arrangement, translated));
    let mentions = leading_mentions(page, playback);
    let links = extra_links(emphasis, selection, *pointed_link);
    let message_notes = message_notes(playback, selection, focus);

    let surface = if page.is_embed { Surface::Embed } else { Surface::Viewer };
    let mut view = match &story_stop {
        Some(stop) => stop.view(&moment, surface, screen.size),
        None => view_of_run(page, playback, &moment, &mentions),
    };
    add_choices(&mut view, page, playback);
    view.server_notes = &notes.servers;
    view.column_notes = &notes.columns;
    view.circled = &emphasis.messages;
    view.links = &links;
    view.message_notes = &message_notes;

    let columns_before = screen.picture.columns;
    if screen.is_visible() {
        let fitted = fit_to_screen(&mut view, screen, playback, &moment);

        // `motion` links this frame to the previous one and to the coming stop. Only a copy of the view borrows it.
        steer(motion, playback, &view, &|stop| page.adjust_moment(playback, stop));
        let mut view_in_motion = view;
        view_in_motion.motion = motion;
        screen.show(&moment, &view_in_motion, fitted, pass);
        motion.remember(&moment, &screen.picture);
    }

    publish_layout(page, playback, screen, &moment, &view);

    let is_paused = !playback.is_playing();
    if screen.is_visible() && (updates_states || pass.has_servers) {
        names::name_controls(painter, page, &moment, &screen.picture, updates_states || is_paused);
    }

    // The name of a paused log lists the entries in its columns, which can change while the servers still slide.
    let has_new_columns = screen.picture.columns != columns_before;
    if updates_states || (is_paused && has_new_columns) {
        names::write_states(painter, page, &moment, screen.picture.columns, is_paused);
    }
}

/// Sets the size of the view, and the scale of the screen. Returns the seating if shrinking has computed it.
fn fit_to_screen(
    view: &mut View<'_>,
    screen: &mut Screen,
    playback: &Playback,
    moment: &Moment<'_>,
) -> Option<Seating> {
    (view.width, view.height) = screen.size;
    view.is_phone = screen.is_phone;
    view.is_board = playback.is_board(view.width);

    // The controls that lie over these pictures would not shrink with them, so they scroll.
    if playback.level().is_some() || playback.is_by_hand() {
        screen.reset_scale();
        return None;
    }
    Some(screen.shrink_to_fit(moment, view))
}

/// Updates the signals from which components learn what the picture shows, and where.
fn publish_layout(page: Page, playback: &Playback, screen: &Screen, moment: &Moment<'_>, view: &View<'_>) {
    let seating = &screen.picture.seating;
    page.columns.set_if_new(screen.picture.columns);

    if page.is_menu_open.get_untracked() || playback.is_lesson() {
        let bodies = seating.servers.iter().map(|seat| seating.body(seat));
        page.seats.set_if_new(if screen.is_sliding() { Vec::new() } else { bodies.collect() });
    }
    if playback.level().is_some() || playback.is_by_hand() {
        let rows = if view.is_board { seating.board_rows() } else { Vec::new() };
        page.state::<BoardState>().rows.set_if_new(rows);
    }
    // A diagram tucks no messages away.
    let has_diagram = untrack(|| page.story_diagram()).is_some();
    page.state::<OtherMessages>().count.set_if_new(if has_diagram { 0 } else { moment.other_messages });

    let targets = if playback.is_playing() { Vec::new() } else { targets(moment, &screen.picture) };
    if !targets.is_empty() {
        server_middles::follow(page);
    }
    page.targets.set_if_new(targets);
}

/// Returns the mentions of the last registered sentence that has any. The viewer does not use them.
fn leading_mentions(page: Page, playback: &Playback) -> Vec<Mention> {
    let leading = page.sentences.with_untracked(|all| all.iter().rfind(|(_, named)| !named.is_empty()).cloned());
    let Some((_, mut mentions)) = leading else { return Vec::new() };

    // A stop that names no single entry is about the whole logs of its servers.
    let is_entry = |mention: &Mention| matches!(mention, Mention::Value(_) | Mention::Entries(..));
    if playback.is_lesson() && !mentions.iter().any(is_entry) {
        mentions.push(Mention::Entries(1, u64::MAX, None));
    }
    mentions
}

/// Adds the choices of the user, and of the author of an embed.
fn add_choices(view: &mut View<'_>, page: Page, playback: &Playback) {
    let wants_legend = page.embed_options.shows(Part::Legend) || page.embed_options.shows(Part::Logs);
    let allows_legend = page.layout.get_untracked() != Layout::Start || view.arrangement == Arrangement::Rows;
    view.has_key = wants_legend && allows_legend;
    view.insists_on_ring = page.embed_options.insists_on_ring();
    view.deciding = page.state::<BoardState>().deciding.get_untracked();
    view.first_column = page.logs_from.get_untracked();

    // The card of a followed message compares whole logs, so the caption's mentions must not dim any entry.
    if playback.followed_message().is_some() {
        view.mentions = &[];
    }

    // The viewer counts as moving until its stop, even in a pause: a still picture puts the messages elsewhere.
    view.is_moving = playback.reader().map_or(playback.is_playing(), |reader| !reader.has_arrived());
    view.is_slow_motion = playback.is_slow_motion();
}

/// Returns the view of a run outside the viewer.
fn view_of_run<'v>(page: Page, playback: &'v Playback, moment: &Moment<'_>, mentions: &'v [Mention]) -> View<'v> {
    let layout = page.layout.get_untracked();
    let mut view = View::new(0.0, 0.0, untrack(|| page.arrangement()));
    view.translate = translated;
    view.labels = playback.labels();
    view.mentions = mentions;
    view.is_whiteboard = playback.is_by_hand();
    view.has_idle_clients = playback.is_staged();
    view.has_wide_lane = !playback.is_staged();
    choose_details(&mut view, page, playback, moment);

    view.is_sandbox = page.is_sandbox(playback);
    view.is_calm = page.is_calm_sandbox(playback) && !wants_replication_marks(page);

    // These layouts have a card or a banner for a violation.
    view.names_violation = !matches!(layout, Layout::Tools | Layout::Exercise | Layout::Whiteboard);

    if let Some(Selection::Client(id)) = page.selection.get_untracked() {
        view.selected_client = Some(id);
    }
    if let Some(run) = playback.lesson_run() {
        view.final_index = run.longest_log();
        view.extent = run.extent();
        view.named = run.named_entries(playback.world());
    }
    view
}

/// Returns true if even a calm sandbox marks routine replication: the user inspects it, or a lecturer may refer to it.
fn wants_replication_marks(page: Page) -> bool {
    let inspects = matches!(page.selection.get_untracked(), Some(Selection::Server(_) | Selection::Message(_)));
    let has_highlight = page.highlight.with_untracked(Option::is_some);
    inspects || has_highlight || page.layout.get_untracked() == Layout::Present
}

/// Decides whether the picture shows facts about the whole cluster, and the leader's progress for each follower.
fn choose_details(view: &mut View<'_>, page: Page, playback: &Playback, moment: &Moment<'_>) {
    // The highlight *Knowledge* shows only what this server can know.
    let observer = page.highlight.with_untracked(|highlight| match highlight {
        Some(Highlight::Knowledge(id)) => Some(*id),
        _ => None,
    });

    let could_reveal_answer = page.has_open_question(playback) || page.embed_options.exam;
    let is_plain_whiteboard = playback.is_by_hand() && !moment.has_lost_entry();
    view.has_facts = !could_reveal_answer && observer.is_none() && !playback.is_won_level() && !is_plain_whiteboard;

    // An embed with rows leaves out the progress, unless it is a sandbox or its options ask for the logs.
    let is_sandbox = page.embed_options.has(Control::Faults);
    let has_plain_rows = view.arrangement == Arrangement::Rows && !page.embed_options.shows(Part::Logs);
    let layout_has_progress = match page.layout.get_untracked() {
        Layout::Tools if !has_plain_rows => true,
        // A question can ask for `nextIndex` or `matchIndex`.
        _ if could_reveal_answer => false,
        Layout::Tools => is_sandbox,
        Layout::Present => !playback.is_lesson(),
        _ => false,
    };
    // At a stop, the author must not count on marks that the reader will not get.
    let is_at_drawn_stop = playback.caption_here().is_some() && playback.scenario().is_drawn();
    let wants_progress = layout_has_progress || (playback.is_by_hand() && !is_at_drawn_stop);
    let allows_progress = !moment.has_chosen_parts || moment.mechanism_set().has(Mechanism::NextIndex);
    view.has_progress =
        wants_progress && allows_progress && observer.is_none_or(|id| playback.world().leader() == Some(id));
}

/// Returns the links that are drawn although they may be empty: the selected one, the one under the pointer, and those
/// of emphasized messages that have ended.
fn extra_links(
    emphasis: &Emphasis,
    selection: Option<Selection>,
    pointed: Option<(ServerId, ServerId)>,
) -> Vec<(Place, Place)> {
    let mut links = Vec::new();
    if let Some(Selection::Link(a, b)) = selection {
        links.push((Place::Server(a), Place::Server(b)));
    }
    if let Some((a, b)) = pointed {
        links.push((Place::Server(a), Place::Server(b)));
    }
    if !matches!(emphasis.fact, Some(Fact::Entry(_) | Fact::Client(_))) {
        links.extend(emphasis.ended_messages.iter().map(|message| (message.trip.from, message.trip.to)));
    }
    links
}

/// Returns the words beside the selected message and the one under the pointer.
fn message_notes(playback: &Playback, selection: Option<Selection>, focus: Option<Fact>) -> Vec<(u64, String)> {
    // The notes use terms of the paper, which an author who chooses the parts may not have introduced yet.
    if playback.is_lesson() || playback.labels().show.is_some() {
        return Vec::new();
    }

    // A followed message needs no note, because its card has the same words.
    let selection = if playback.followed_message().is_some() { None } else { selection };
    if selection.and_then(Selection::message).is_none() && !matches!(focus, Some(Fact::Message(_))) {
        return Vec::new();
    }

    let is_noted = |id: u64| selection == Some(Selection::Message(id)) || focus == Some(Fact::Message(id));
    let flights = playback.world().flights().into_iter().filter(|flight| is_noted(flight.id));
    flights.map(|flight| (flight.id, t(texts::label(flight)))).collect()
}

/// Returns the messages that keyboard and pointer can select while time is paused.
fn targets(moment: &Moment<'_>, picture: &Picture) -> Vec<Target> {
    let target = |(id, area): &(u64, _)| {
        let message = moment.messages.iter().find(|message| message.id == *id)?;
        let name =
            if moment.has_chosen_parts { message_name(moment, message) } else { common::kind(message.kind).into() };
        Some(Target { id: *id, name: message_in_words(name, message), area: *area })
    };
    picture.messages.iter().take(MAX_TARGETS).filter_map(target).collect()
}

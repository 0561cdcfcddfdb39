//! The drawing of the present moment: the page's choices become a view, and its screen shows the result.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::description::message_in_words;
use raft_sim_picture::mentions::Mention;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Moment, Picture, View};

use super::{names, server_middles, text as texts};
use crate::components::board::BoardState;
use crate::dom::signal::SetIfNew as _;
use crate::drawing::emphasis::{Emphasis, Fact};
use crate::drawing::screen::Pass;
use crate::drawing::translated;
use crate::state::activity::Layout;
use crate::state::app_state::{Model, Page, Selection, Target};
use crate::state::embed_options::{Control, Part};
use crate::state::highlight::{Highlight, HighlightNotes};
use crate::state::playback::Playback;
use crate::state::playback::destination::steer;
use crate::state::shown_moment::OtherMessages;
use crate::text::common;
use crate::text::language::t;

/// The maximum number of messages that the keyboard can reach.
const TARGETS: usize = 60;

/// Draws the present moment. `anew` also updates the names for screen readers.
pub fn paint(model: &mut Model, page: Page, notes: &HighlightNotes, pass: Pass, anew: bool) {
    let Model { playback, cluster_screen, motion, emphasis, pointed_link, .. } = model;
    let moment = page.shown_moment(playback);
    let (chosen, focus) = (page.selection.get_untracked(), page.focus.get_untracked().shown());
    let arrangement = untrack(|| page.arrangement());
    let stop = playback.reader().map(|reader| reader.picture(arrangement, translated));
    let mentions = leading_mentions(page, playback);
    let (links, message_notes) = (links(emphasis, chosen, *pointed_link), message_notes(playback, chosen, focus));
    let surface = if page.is_embed { Surface::Embed } else { Surface::Viewer };
    let mut view = match &stop {
        Some(stop) => stop.view(&moment, surface, cluster_screen.size),
        None => view_of_run(page, playback, &moment, &mentions),
    };
    add_choices(&mut view, page, playback);
    (view.server_notes, view.column_notes) = (&notes.servers, &notes.columns);
    (view.circled, view.links, view.message_notes) = (&emphasis.messages, &links, &message_notes);
    if cluster_screen.is_visible() {
        (view.width, view.height) = cluster_screen.size;
        view.is_phone = cluster_screen.is_phone;
        view.is_board = playback.is_board(view.width);
        if shrinks_to_fit(page, playback) {
            cluster_screen.shrink_to_fit(&moment, &mut view);
        } else {
            cluster_screen.reset_scale();
        }
        steer(motion, playback, &view, &|stop| page.adjust_moment(playback, stop));
        let mut continued = view;
        continued.motion = motion;
        cluster_screen.show(&moment, &continued, pass);
        motion.remember(&moment, &cluster_screen.picture);
    }
    let columns = cluster_screen.picture.columns;
    page.columns.set_if_new(columns);
    if page.is_menu_open.get_untracked() || playback.is_lesson() {
        let seating = &cluster_screen.picture.seating;
        let resting = seating.servers.iter().filter(|_| !cluster_screen.is_sliding());
        page.seats.set_if_new(resting.map(|seat| seating.body(seat)).collect());
    }
    if playback.level().is_some() || playback.is_by_hand() {
        let rows = if view.is_board { cluster_screen.picture.seating.board_rows() } else { Vec::new() };
        page.state::<BoardState>().rows.set_if_new(rows);
    }
    page.state::<OtherMessages>().count.set_if_new(moment.other_messages);
    let targets = if playback.is_playing() { Vec::new() } else { targets(&moment, &cluster_screen.picture) };
    if !targets.is_empty() {
        server_middles::follow(page);
    }
    page.targets.set_if_new(targets);
    if cluster_screen.is_visible() && (anew || pass.has_servers) {
        names::name_controls(&mut model.painter, &moment, &cluster_screen.picture);
    }
    if anew {
        names::write(&mut model.painter, page, &moment, columns, !playback.is_playing());
    }
}

/// Returns true if a picture that is too high shrinks. Otherwise, it scrolls.
fn shrinks_to_fit(page: Page, playback: &Playback) -> bool {
    let has_fixed_place = match page.layout.get_untracked() {
        Layout::Answer => true,
        Layout::Present => !playback.is_lesson(),
        Layout::Tools => page.embed_options.has(Control::Faults),
        _ => false,
    };
    has_fixed_place || playback.reader().is_some() || untrack(|| page.card()).is_some()
}

/// Returns the things that the leading sentence names, outside the viewer.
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
    view.has_key = page.embed_options.shows(Part::Legend) || page.embed_options.shows(Part::Logs);
    view.has_key &= page.layout.get_untracked() != Layout::Start || view.arrangement == Arrangement::Rows;
    view.insists_on_ring = page.embed_options.insists_on_ring();
    view.deciding = page.state::<BoardState>().deciding.get_untracked();
    view.first_column = page.logs_from.get_untracked();
    // The card compares whole logs, whichever entries the caption names.
    if playback.followed_message().is_some() {
        view.mentions = &[];
    }
    // A pause on the way to a stop freezes the frame, because a still would put the messages elsewhere.
    view.is_moving = playback.reader().map_or(playback.is_playing(), |reader| !reader.has_arrived());
    view.is_slow_motion = playback.is_slow_motion();
}

/// Returns the view of a run outside the viewer.
fn view_of_run<'v>(page: Page, playback: &'v Playback, moment: &Moment<'_>, mentions: &'v [Mention]) -> View<'v> {
    let layout = page.layout.get_untracked();
    let mut view = View::new(0.0, 0.0, untrack(|| page.arrangement())).with_eight_hues();
    // An embed with rows is as calm as a lesson, unless it asks for the logs by name.
    let is_calm = view.arrangement == Arrangement::Rows && !page.embed_options.shows(Part::Logs);
    let has_tools = layout == Layout::Tools && !is_calm;
    let knower = page.highlight.with_untracked(|highlight| match highlight {
        Some(Highlight::Knowledge(id)) => Some(*id),
        _ => None,
    });
    view.has_facts =
        !page.has_open_question(playback) && !page.embed_options.exam && knower.is_none() && !playback.is_won_level();
    view.has_progress =
        (has_tools || playback.is_by_hand()) && knower.is_none_or(|id| playback.world().leader() == Some(id));
    view.is_whiteboard = playback.is_by_hand();
    view.has_facts &= !view.is_whiteboard || moment.has_lost_entry();
    view.labels = playback.labels();
    view.mentions = mentions;
    view.has_idle_clients = playback.is_staged();
    let has_actions = page.embed_options.has(Control::Faults);
    let can_be_sandbox = matches!(layout, Layout::Start | Layout::Tools | Layout::Present) && has_actions;
    view.is_sandbox = can_be_sandbox && !playback.is_by_hand() && !playback.is_staged();
    if let Some(Selection::Client(id)) = page.selection.get_untracked() {
        view.selected_client = Some(id);
    }
    // These layouts have a card or a banner for it.
    view.names_violation = !matches!(layout, Layout::Tools | Layout::Exercise | Layout::Whiteboard);
    view.has_wide_lane = !playback.is_staged();
    view.translate = translated;
    if let Some(run) = playback.lesson_run() {
        view.final_index = run.longest_log();
        view.extent = run.extent();
    }
    view
}

/// Returns the links that are drawn although they may be empty: the selected one, the one under the pointer, and those
/// of emphasized messages that have ended.
fn links(emphasis: &Emphasis, chosen: Option<Selection>, pointed: Option<(ServerId, ServerId)>) -> Vec<(Place, Place)> {
    let chosen = match chosen {
        Some(Selection::Link(a, b)) => Some((a, b)),
        _ => None,
    };
    let mut links = Vec::new();
    links.extend(chosen.into_iter().chain(pointed).map(|(a, b)| (Place::Server(a), Place::Server(b))));
    if !matches!(emphasis.fact, Some(Fact::Entry(_) | Fact::Client(_))) {
        links.extend(emphasis.ended_messages.iter().map(|message| (message.trip.from, message.trip.to)));
    }
    links
}

/// Returns the words beside the selected message and the one under the pointer.
fn message_notes(playback: &Playback, chosen: Option<Selection>, focus: Option<Fact>) -> Vec<(u64, String)> {
    // The words are the paper's, which a chapter may not have introduced.
    if playback.is_lesson() {
        return Vec::new();
    }
    // The card of a followed message has these words.
    let chosen = if playback.followed_message().is_some() { None } else { chosen };
    let is_noted = |id: u64| chosen == Some(Selection::Message(id)) || focus == Some(Fact::Message(id));
    if chosen.and_then(Selection::message).is_none() && !matches!(focus, Some(Fact::Message(_))) {
        return Vec::new();
    }
    let flights = playback.world().flights().into_iter().filter(|flight| is_noted(flight.id));
    flights.map(|flight| (flight.id, t(texts::label(flight)))).collect()
}

/// Returns the messages that keyboard and pointer can select while time is paused.
fn targets(moment: &Moment<'_>, picture: &Picture) -> Vec<Target> {
    let target = |(id, area): &(u64, _)| {
        let message = moment.messages.iter().find(|message| message.id == *id)?;
        Some(Target { id: *id, name: message_in_words(common::kind(message.kind).into(), message), area: *area })
    };
    picture.messages.iter().take(TARGETS).filter_map(target).collect()
}

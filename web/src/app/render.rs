//! Drawing the current moment: computes the scene, paints the motion, and sets the signals that differ.

use raft_core::ServerId;

use super::{crash_screen, highlight};
use crate::dom::{browser, scheduler};
use crate::embed::post_message;
use crate::inspector::clients_view;
use crate::scene::geometry::scrub;
use crate::scene::{ClusterState, Logs};
use crate::state::app_state::{Model, Page};
use crate::state::turns::Turn;
use crate::story::{live_region, visible_lines};
use crate::text::common;
use crate::timeline::scrubber;
use crate::{lenses, ring, spacetime};

/// Shows the current moment. `now` updates everything at once. While time runs, texts are updated only a few times per
/// second.
pub fn render(page: &Page, now: bool) {
    if now {
        scheduler::wake();
    }
    // The readers of signals run after this function, when the model is free again.
    if page.try_update(|model| draw(model, *page, now)).is_some() {
        post_message::tell(page, now);
    }
}

/// Draws the parts whose turn it is.
fn draw(model: &mut Model, page: Page, now: bool) {
    page.follow_run(&model.playback);
    let real = scheduler::clock();
    // If play has ended, everything is updated.
    let now = now || page.playing.get_untracked() != model.playback.playing;
    let world = model.playback.world();
    let (events, time, span) = (world.events(), world.now(), scrub::span(model.playback.end()));
    let servers: Vec<ServerId> = world.ids().collect();
    ring::motion::paint(model, page);
    let turn = if now { Turn::All } else { model.turn.next(model.motion.is_crowd(), events) };
    let anew = turn.of(Turn::Rest) && is_due(&mut model.moment_due, now, real);
    let aloud = turn.of(Turn::Diagram) && is_due(&mut model.diagram_due, now, real);
    pictures(model, page, turn, anew, aloud);
    if turn.of(Turn::Rest) {
        model.painter.timers(&model.motion, &servers);
        model.painter.say("clock", common::moment(time));
        visible_lines::follow(model, page, now, real);
    }
    if turn.of(Turn::Diagram) {
        scrubber::paint(&mut model.painter, &model.playback, span, aloud);
        page.paint.set_if_new((model.playback.history.version, span));
    }
    live_region::follow(model, page, now, real);
    let playback = &model.playback;
    crash_screen::all_is_well(playback.scenario(), time);
    if now && !playback.branches().is_empty() {
        crash_screen::others(playback.branches());
    }
    page.branches.set_if_new(playback.branches().len());
    page.playing.set_if_new(playback.playing);
    page.waits.set_if_new(playback.waits.clone());
    if anew {
        // The setting for reduced motion can change at any time.
        model.reduced_motion = browser::reduced_motion();
        page.moment.set_if_new((events, time));
    }
}

/// Returns true for `now`, and otherwise ten times per second. `due` is the next of these times.
fn is_due(due: &mut u64, now: bool, real: u64) -> bool {
    let is_due = now || real >= *due;
    if is_due {
        *due = real + 100_000;
    }
    is_due
}

/// Draws the servers, the logs and the diagram, with highlights and lenses. `anew` looks for the marked places again,
/// and `aloud` updates the description of the diagram.
fn pictures(model: &mut Model, page: Page, turn: Turn, anew: bool, aloud: bool) {
    let (world, lens) = (model.playback.world(), page.lens.with_untracked(Option::is_some));
    let (width, from) = (page.logs_width.get_untracked(), page.logs_from.get_untracked());
    let marked = lens || model.lens;
    let picture = (turn.of(Turn::Rest) || marked).then(|| ClusterState::of(world));
    let logs = (turn.of(Turn::Logs) || marked).then(|| Logs::fit(world, width, from));
    let frame = spacetime::view::shown_frame(&model.playback);
    if let Some(frame) = frame.as_ref().filter(|_| page.diagram.get_untracked() && turn.of(Turn::Diagram)) {
        spacetime::view::paint(&mut model.painter, &model.playback, aloud);
        clients_view::paint(&mut model.painter, &model.playback, frame);
    }
    if page.focus.get_untracked().shown().is_some() || model.highlight.fact.is_some() {
        highlight::light(model, page, frame.as_ref(), anew);
    }
    if let Some(both) = picture.as_ref().zip(logs.as_ref()).filter(|_| marked) {
        lenses::view::paint(model, page, both, frame.as_ref(), anew);
        highlight::watch(page);
        model.lens = lens;
    }
    if let Some(picture) = picture {
        page.cluster.set_if_new(picture);
    }
    if let Some(logs) = logs {
        page.logs.set_if_new(logs);
    }
}

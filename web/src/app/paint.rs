//! Paints the parts of the page that bypass signals: the pictures, the clock and the scrub bar. `render.rs` says when.
//!
//! Pictures have two kinds of marks: the *emphasis* of the fact under the pointer, and a *highlight*, which is an
//! overlay that the user switches on.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::sandbox_chunk::SANDBOX;
use super::view_chunks::{DIAGRAMS, TOOL_VIEWS};
use super::{crash_screen, emphasis};
use crate::drawing::geometry::scrub;
use crate::drawing::screen::Pass;
use crate::state::page::{Model, Page};
use crate::state::playback::{CoverPhase, Playback};
use crate::state::run::turns::{RenderPart, RenderPlan, take_if_due};
use crate::text::common;
use crate::timeline::seek_progress;
use crate::{cluster_view, highlights, spacetime};

/// Paints the parts whose turn it is.
pub fn paint(model: &mut Model, page: Page, plan: RenderPlan) {
    seek_progress::follow(page, model.playback.seek_goal(), plan.real_micros);
    draw_pictures(model, page, plan);
    if plan.part == RenderPart::Picture {
        return;
    }

    if plan.recomputes {
        // A new text lays out the whole page again, and nobody reads sixty times per second.
        model.painter.say("clock", Text::verbatim(common::moment(model.playback.goal_or_now())));
    }
    if let Some(sandbox) = SANDBOX.get()
        && plan.draws(RenderPart::Diagram)
    {
        let span = scrub::span(model.playback.end());
        (sandbox.paint_scrub_bar)(page, &mut model.painter, &model.playback, span, plan.updates_descriptions);
    }
    remember_for_crash(&model.playback, model.playback.now(), plan.is_forced);
}

/// Lets the crash screen link to a moment that was drawn without a panic.
fn remember_for_crash(playback: &Playback, time: Time, is_forced: bool) {
    crash_screen::remember_run(playback.scenario().clone(), time);
    if is_forced && !playback.branches().is_empty() {
        crash_screen::remember_branches(playback.branches());
    }
}

/// Draws the cluster and the space-time diagram, with their emphasis and highlight.
fn draw_pictures(model: &mut Model, page: Page, plan: RenderPlan) {
    // A story's cover stays as it is while it fades out.
    if model.playback.cover_phase() == CoverPhase::Fading {
        return;
    }

    // A highlight or an emphasis that has just ended needs one more pass, which removes its marks.
    let has_highlight = page.highlight.with_untracked(Option::is_some);
    let updates_highlight = has_highlight || model.has_highlight_marks;
    model.has_highlight_marks = has_highlight;
    let updates_emphasis = page.focus.get_untracked().shown().is_some() || model.emphasis.fact.is_some();

    let diagram = spacetime::view::shown_frame(page, &model.playback);
    if let Some(diagram) = &diagram
        && let Some(sandbox) = SANDBOX.get()
        && plan.draws(RenderPart::Diagram)
    {
        (sandbox.paint_diagram)(model, page, diagram, plan.updates_descriptions);
    }

    // The tokens of the roles can be the servers' controls, whose states the cluster's painting writes.
    if let Some(diagrams) = DIAGRAMS.get()
        && plan.draws(RenderPart::Rest)
    {
        (diagrams.paint)(model, page, plan.real_micros);
    }

    // The emphasis and the highlight's notes are inputs of the cluster's picture, so they come before it.
    if updates_emphasis {
        emphasis::find(model, page, plan.recomputes);
    }
    let highlight_notes = match TOOL_VIEWS.get() {
        Some(tools) if updates_highlight => (tools.draw_highlight)(model, page, diagram.as_ref(), plan.recomputes),
        _ => Default::default(),
    };

    let has_servers = plan.draws(RenderPart::Rest);

    // While the parts take turns, entries scroll faster than anyone reads, so the logs change as often as other texts.
    let throttles_logs = plan.part == RenderPart::Logs;
    let has_logs =
        plan.draws(RenderPart::Logs) && take_if_due(&mut model.logs_due_micros, !throttles_logs, plan.real_micros);

    let pass = Pass { real: plan.real_micros, slides: !model.reduced_motion, has_logs, has_servers };
    cluster_view::paint::paint(model, page, &highlight_notes, pass, plan.recomputes || plan.have_servers_changed);

    // The picture reuses its elements for other entries, so their marks are set after each drawing.
    if updates_emphasis {
        emphasis::apply(model, page, diagram.as_ref(), plan.recomputes);
    }
    if updates_highlight {
        highlights::view::shade(page);
        emphasis::observe_side_column(page);
    }
}

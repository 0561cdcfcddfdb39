//! The sandbox's chunk, which the reader of a story does not need: the caption, the side panel, the timeline with its
//! diagram, and the buttons that change the run.
//!
//! Nothing waits for this chunk. The header, the picture and the playback controls are in the first one, so they
//! appear at once, and keep their elements and the focus when the other parts join them.

use leptos::prelude::*;
use raft_core::Time;

use super::bars::{self, EmbedTime};
use super::chunks::EVENT_LINES;
use super::main_area::{EmbedHalt, EmbedNotes};
use super::side_column::SideColumn;
use super::{emphasis, pointer, workspace};
use crate::dom::flow::When;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::Point;
use crate::drawing::painter::Painter;
use crate::drawing::spacetime::Frame;
use crate::embed::embedded_page;
use crate::host::loading::{self, split_points};
use crate::host::scheduler;
use crate::inspector::clients_view;
use crate::signal::react;
use crate::spacetime;
use crate::state::page::{Model, Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::place::opening;
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::t;
use crate::timeline::scrubber::{self, ScrubBar};

split_points! {
    /// The views and the painting of the sandbox, on the page and in an embed.
    pub(super) static SANDBOX: Sandbox in Sandbox {
        caption_place: fn() -> AnyView = workspace::caption_place;
        side_column: fn() -> AnyView = || SideColumn().into_any();
        time_place: fn() -> AnyView = || workspace::TimePlace().into_any();
        scrub_bar: fn() -> AnyView = || ScrubBar().into_any();
        actions: fn() -> AnyView = bars::actions;
        presentation_actions: fn() -> AnyView = bars::presentation_actions;
        embed_notes: fn() -> AnyView = || EmbedNotes().into_any();
        embed_halt: fn() -> AnyView = || EmbedHalt().into_any();
        embed_time: fn() -> AnyView = || EmbedTime().into_any();
        // The flag of these two is true if they also update the description for screen readers.
        paint_scrub_bar: fn(Page, &mut Painter, &Playback, Time, bool) = scrubber::paint;
        paint_diagram: fn(&mut Model, Page, &Frame, bool) = paint_diagram;
        emphasize: fn(&mut Model, Page, Option<&Frame>, bool) = emphasis::apply_to_diagram;
        fact_in_diagram: fn(Page, &Model, Point) -> Option<Fact> = pointer::fact_in_diagram;
    }
}

/// True after the user has dismissed a failed download of the chunk.
#[derive(Default)]
struct IsDismissed(RwSignal<bool>);

/// Downloads the chunk for each place that shows a part of it, and draws the parts when they have arrived.
pub fn follow(page: Page) {
    // The sandbox also stands in for a URL that waits for a download, and that URL may open a story.
    let needing_visit = Memo::new(move |_| (is_needed(page) && !opening::is_underway(page)).then(|| page.visit.get()));
    react(move || {
        if needing_visit.get().is_some() {
            download(page);
        }
    });

    // A paused page draws no frames by itself.
    let missing_tables = move || [SANDBOX.track().is_none(), EVENT_LINES.track().is_none()];
    let mut known = untrack(missing_tables);
    react(move || {
        let missing = missing_tables();
        if std::mem::replace(&mut known, missing) != missing {
            scheduler::soon(move || page.repaint());
            // An embed out of view gets no frames either.
            if page.is_embed {
                scheduler::later(0, move || embedded_page::report_height(page));
            }
        }
    });
}

fn is_needed(page: Page) -> bool {
    match page.layout.get() {
        Layout::Tools => true,
        // The scrub bar appears after the user's first action.
        Layout::Start => page.tried.get().any(),
        Layout::Present => !matches!(page.activity().layout(false), Layout::Viewer | Layout::Lesson),
        _ => false,
    }
}

fn download(page: Page) {
    if SANDBOX.get().is_some() {
        return;
    }

    let IsDismissed(is_dismissed) = page.state();
    is_dismissed.set(false);
    SANDBOX.with(|_| ());
    loading::after_code(|has_arrived| is_dismissed.set(!has_arrived));
}

/// Chooses a view of the table.
type Part = fn(&Sandbox) -> fn() -> AnyView;

/// Returns a part that is empty until the chunk has arrived.
pub fn part(part: Part) -> AnyView {
    SANDBOX.view_once_loaded(move |sandbox| part(sandbox)())
}

/// Returns a part whose place offers another attempt once the user has dismissed a failed download. Each layout that
/// needs the chunk for its buttons has one such part.
pub fn part_or_retry(part: Part) -> AnyView {
    let fallback = || view! { <Retry /> };
    view! {
        <When holds=|| SANDBOX.track().is_some() fallback>
            {self::part(part)}
        </When>
    }
    .into_any()
}

#[component]
fn Retry() -> impl IntoView {
    let page = use_page();
    let IsDismissed(is_dismissed) = page.state();

    view! {
        <div class="late-part">
            <button hidden=move || !is_dismissed.get() on:click=move |_| download(page)>
                {t(common::TRY_AGAIN)}
            </button>
        </div>
    }
}

fn paint_diagram(model: &mut Model, page: Page, diagram: &Frame, updates_description: bool) {
    spacetime::view::paint(page, &mut model.painter, &model.playback, updates_description);
    clients_view::paint(page, &mut model.painter, &model.playback, diagram);
}

//! The share dialog: the run as a link, a QR code, an embed snippet, and an export.

use std::rc::Rc;

use raft_core::Time;
use raft_sim_engine::share_link::{MAX_LINK, View};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario as scenario;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::embed_snippets::{Run, SNIPPETS};
use super::export::exporting;
use super::qr_code;
use crate::dom::browser;
use crate::dom::element::{El, html, svg};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{DialogContent, changing_field, expander, field, option};
use crate::state::app_state::{Dialog, Page, link_to};
use crate::state::scenarios;
use crate::text::common;

/// The most marks at which a figure can start.
const MARKS: usize = 20;

/// Returns the dialog. `lacks` describes the parts that the link leaves out.
pub fn share(page: Page, lacks: Option<&str>) -> DialogContent {
    page.pause();
    let (link, exercise) = (page.link(), page.exercise_link());
    let title = page.title_or(common::NAME);
    let text = page.read(|playback| scenario::format(playback.scenario()));
    let now = common::moment(page.now());
    let says = text!(
        "This link opens the same run at {now}, with the same events. The link contains the whole run: nothing is stored on a server.",
        now
    );
    let is_too_long = link.len() > MAX_LINK;
    // With steps of the reader, the link is a solution.
    let is_solution = exercise.is_some() && page.read(|playback| scenarios::of(playback.scenario()).is_none());
    let name = if is_solution { super::text::SOLUTION } else { "Link" };
    let too_long = || html("p").class("warm").attr("role", "alert").text(super::text::TOO_LONG_LINK);
    let mut body = vec![
        html("p").text(&says),
        html("div").class("with").child(page.dialog_button(Dialog::SavedRuns, super::text::KEEP)),
        field("share-link", name, link.clone(), 0)
            .maybe(is_too_long.then(too_long))
            .maybe(lacks.map(|words| html("small").text(words))),
        qr(link),
        snippet(starts(page, &title)),
        field("share-text", "The same as text", text, 7),
        exporting(page),
    ];
    if let Some(exercise) = exercise.filter(|_| !is_solution) {
        body.insert(1, field("students-link", super::text::STUDENTS, exercise, 0));
    }
    DialogContent { title: "Share this run", fields: true, body }
}

/// Returns the moments at which a figure can start: the present one, the start of the run, and its marks.
fn starts(page: Page, title: &str) -> Vec<(Text, Run)> {
    page.read(|playback| {
        let (scenario, now) = (playback.scenario(), playback.now());
        // The pictures of the scenarios lie beside the reference pages, which only a release has.
        let shipped = scenarios::of(scenario).filter(|_| browser::root().has_attribute("data-docs"));
        let mark = |record: &Record| match &record.what {
            What::Marks(name) => Some((super::text::mark(name, record.at), record.at, None)),
            _ => None,
        };
        let marks = playback.all_records().iter().filter_map(mark).take(MARKS);
        let present = (super::text::present(now), now, Some(playback.world().digest()));
        let start = (Text::from(super::text::START), Time::ZERO, None);
        let run = |(name, at, digest): (Text, Time, Option<u64>)| {
            let link = link_to(scenario, at, digest);
            let fragment = link.split_once('#').map_or("", |(_, fragment)| fragment).to_owned();
            let view = View { at: (at > Time::ZERO).then_some(at), ..View::default() };
            let shipped = shipped.map(|shipped| (shipped.name, view.to_string()));
            (name, Run { page: browser::published(), fragment, title: title.to_owned(), shipped })
        };
        [present, start].into_iter().chain(marks).map(run).collect()
    })
}

/// Returns the button that shows the link as a QR code.
fn qr(link: String) -> El {
    let open = RwSignal::new(false);
    let press = expander("QR code", open);
    let shown = move || match qr_code::outline(&link) {
        Some((size, d)) => html("div").class("qr").child(
            svg("svg")
                .attr("viewBox", format!("-4 -4 {0} {0}", size + 8))
                .attr("role", "img")
                .attr("aria-label", "QR code of the link")
                .attr("shape-rendering", "crispEdges")
                .child(svg("path").attr("d", &d)),
        ),
        None => html("p").class("empty").text("This link is too long for a QR code. Share it as text."),
    };
    html("div").class("field").child(html("div").class("with").child(press)).when(move || open.get(), shown)
}

/// The snippet for the selected kind of page and the selected start.
fn snippet(starts: Vec<(Text, Run)>) -> El {
    let (place, start) = (RwSignal::new(0_u64), RwSignal::new(0_u64));
    let moments = starts.iter().enumerate().map(|(n, (name, _))| option(n, name, false));
    let moment = html("select").on_number("change", move |n| start.set(n)).children(moments);
    let moment = html("label").child(html("span").text(super::text::STARTS)).text(" ").child(moment);
    let runs: Rc<[Run]> = starts.iter().map(|(_, run)| run.clone()).collect();
    let options = SNIPPETS.iter().enumerate().map(|(number, snippet)| {
        let option = html("option").attr("value", number.to_string());
        if snippet.name { option.verbatim(snippet.place) } else { option.text(snippet.place) }
    });
    let choice =
        html("select").attr("aria-label", "Kind of page").on_number("change", move |n| place.set(n)).children(options);
    let choice = html("div").class("with").child(choice).child(moment);
    let chosen = move || SNIPPETS.get(place.get() as usize);
    let other = Rc::clone(&runs);
    let needs = move || {
        let snippet = chosen()?;
        Some(
            snippet
                .lacks(&other[start.get() as usize])
                .map_or_else(|| snippet.setting.into(), crate::share::text::lay_beside),
        )
    };
    let text = move || chosen().map(|snippet| snippet.of(&runs[start.get() as usize])).unwrap_or_default();
    let note = html("small").attr("role", "status").say(move || needs().unwrap_or_default());
    changing_field("share-embed", "Embed code", 3, Some(choice), text).child(note)
}

//! The exports in the share dialog. A text is created when its format is chosen. `film.js` creates pictures with pixels
//! ([`super::raster_export`]).

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::export;
use raft_sim_explain::export::{Excerpt, ExcerptReplay, ShortfallCheck, Until};
use raft_sim_explain::storyboard::{MAX_STORY_EVENTS, stops_in};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::parse_time;
use raft_sim_scenario::text::Text;
use raft_sim_traces::TraceWriter;

use super::raster_export::{GifMaker, PngMaker};
use super::replay_view::{ExportWork, ReplayedExport};
use super::{subject_view, text as texts};
use crate::dom::copy_and_save::{CopyField, file_url, url_of};
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::Anew;
use crate::host::scheduler;
use crate::state::page::{Page, use_page};
use crate::state::playback::{LOOKAHEAD, Playback};
use crate::state::sharing::link_base;
use crate::text::language::{self, t};
use crate::text::language_choice;

/// The maximum number of events for an export on the page, which is that of the viewer. `raftlab` has no such limit.
pub const MAX_EVENTS: usize = MAX_STORY_EVENTS as usize;

/// The factor by which an animation is slower than the run.
pub const SLOWDOWN: u64 = 20;

/// The most characters of an export in its field. A browser lays out all of them, however few it shows.
const MAX_SHOWN: usize = 20_000;

/// The most bytes of a picture whose preview appears at once. A browser draws an SVG in one task.
const MAX_PREVIEWED: usize = 600_000;

/// The kind of an export, with the function that renders it.
enum Kind {
    /// A picture, which can also be saved as PNG.
    Picture(fn(&Excerpt) -> String),
    /// A text for programs, which has all events and no names.
    Data(fn(&Excerpt) -> String),
    /// A text for people.
    Text(fn(&Excerpt) -> String),
    /// An export of the run from its start.
    Whole(fn(&Arc<Scenario>, Until, usize) -> String),
    /// The changes of the servers from the start, as a log.
    Trace,
    /// An animation as GIF.
    Gif,
}

struct Format {
    label: &'static str,
    file_suffix: &'static str,
    kind: Kind,
    /// False if the start of the time range has no effect.
    has_start: bool,
}

impl Format {
    const fn new(label: &'static str, file_suffix: &'static str, kind: Kind) -> Format {
        Format { label, file_suffix, kind, has_start: true }
    }

    const fn without_start(self) -> Format {
        Format { has_start: false, ..self }
    }
}

/// The texts for people leave out routine events, such as heartbeats.
const WITH_ROUTINE: bool = false;

const FORMATS: [Format; 16] = [
    Format::new(texts::SPACE_TIME, "-space-time.svg", Kind::Picture(export::space_time)),
    Format::new(texts::LOGS, "-logs.svg", Kind::Picture(export::log)).without_start(),
    Format::new(texts::RING, "-ring.svg", Kind::Picture(export::ring)).without_start(),
    Format::new(texts::ROWS, "-rows.svg", Kind::Picture(export::rows)).without_start(),
    Format::new(texts::HISTORY, "-history.svg", Kind::Picture(export::history)),
    Format::new(texts::METRICS, "-metrics.svg", Kind::Picture(export::metrics)).without_start(),
    Format::new(texts::MOVING, "-moving.svg", Kind::Picture(|excerpt| export::moving(excerpt, SLOWDOWN))),
    Format::new(
        texts::MOVING_ROWS,
        "-moving-rows.svg",
        Kind::Picture(|excerpt| export::moving_rows(excerpt, SLOWDOWN)),
    ),
    Format::new(texts::GIF, "-moving.gif", Kind::Gif),
    Format::new(texts::MERMAID, ".mmd", Kind::Text(|excerpt| export::mermaid(excerpt, WITH_ROUTINE))),
    Format::new(texts::PLANTUML, ".puml", Kind::Text(|excerpt| export::plantuml(excerpt, WITH_ROUTINE))),
    Format::new(texts::SHIVIZ, ".log", Kind::Data(export::shiviz)),
    Format::new(texts::TRANSCRIPT, ".txt", Kind::Text(|excerpt| export::transcript(excerpt, WITH_ROUTINE))),
    Format::new(texts::JSON, ".json", Kind::Data(export::json)),
    Format::new(texts::TRACE, ".jsonl", Kind::Trace).without_start(),
    Format::new(
        texts::REPORT,
        "-report.html",
        Kind::Whole(|story, until, budget| export::report(story, until, budget, &language_choice::tag(), translated)),
    )
    .without_start(),
];

/// Returns a text of an export in the page's language. In English, it has the words of `raftlab`, and not of the page.
fn translated(text: Text) -> String {
    if language_choice::tag() == "en" { text.into() } else { language::in_language(text) }
}

/// The choice of a format and a time range, and the export.
#[component]
pub fn ExportForm() -> impl IntoView {
    let format_index: RwSignal<Option<usize>> = RwSignal::new(None);
    let page = use_page();
    let default_end = default_end(page);
    let from = RwSignal::new(Ok(None));
    let to = RwSignal::new(Ok(default_end));

    let pick = move |event| format_index.set(event_target_value(&event).parse().ok());
    let formats = FORMATS
        .iter()
        .enumerate()
        .map(|(index, format)| view! { <Choice value=index.to_string() name=format.label is_chosen=false /> });

    let format = move || format_index.get().and_then(|index| FORMATS.get(index));
    let has_start = move || format().is_none_or(|format| format.has_start);

    let result = move || {
        let format = format()?;
        page.title.track();
        link_base::track();

        let from = if format.has_start { from.get() } else { Ok(None) };
        Some(match (from, to.get()) {
            (Ok(from), Ok(to)) if from.zip(to).is_none_or(|(from, to)| from < to) => {
                if waits_for_program(page, to) {
                    view! { <p role="status">{t(texts::WAITS_FOR_PROGRAM)}</p> }.into_any()
                } else {
                    view! { <ExportResult format from to /> }.into_any()
                }
            }
            _ => view! {
                <p class="warm" role="status">
                    {t(texts::NO_STRETCH)}
                </p>
            }
            .into_any(),
        })
    };

    view! {
        <div class="field exporting">
            <h3 id="share-tools-label">{t(texts::HEAD)}</h3>
            <div class="with">
                <select aria-labelledby="share-tools-label" on:change=pick>
                    <Choice value="" name=texts::CHOOSE is_chosen=false />
                    {formats.collect_view()}
                </select>
                <span style:display=move || if has_start() { "contents" } else { "none" }>
                    <TimeField name=texts::FROM time=from initial=None empty=texts::FROM_START />
                </span>
                <TimeField name=texts::TO time=to initial=default_end empty=texts::TO_END />
            </div>
            <Anew view=result />
        </div>
    }
}

/// Returns true if the user's program must first play up to the end of an export, and then subscribes to its answers.
fn waits_for_program(page: Page, to: Option<Time>) -> bool {
    // The end of a story comes a little after its last step.
    let to = to.unwrap_or(page.read(Playback::end) + LOOKAHEAD);
    let waits = page.update(|model| model.playback.asks_program_until(to, MAX_EVENTS));
    if waits {
        page.version.track();
        scheduler::wake();
    }
    waits
}

/// Returns the time at which an export ends at first; `None` for the end of the story.
fn default_end(page: Page) -> Option<Time> {
    let story = page.shared_scenario();
    if story.is_drawn() || !stops_in(&story).is_empty() || page.scenario().has_sample_solution() {
        return None;
    }

    // Any other run has no end of its own, so its reader decides how far it goes.
    match page.read(Playback::goal_or_now) {
        Time::ZERO => story.steps.is_empty().then_some(Time::seconds(1)),
        now => Some(now),
    }
}

#[derive(Clone, Copy)]
struct InvalidTime;

/// A field for a time in milliseconds. An empty field has the initial value, or else the meaning `empty`.
#[component]
fn TimeField(
    name: &'static str,
    time: RwSignal<Result<Option<Time>, InvalidTime>>,
    initial: Option<Time>,
    empty: &'static str,
) -> impl IntoView {
    let set = move |event| time.set(parse_field(&event_target_value(&event)).map(|typed| typed.or(initial)));
    let value = initial.map(milliseconds);
    let hint = value.as_ref().map_or(empty.into(), Text::verbatim);

    view! {
        <Labelled name>
            <input
                type="text"
                inputmode="decimal"
                size="7"
                placeholder=t(hint)
                prop:value=value.unwrap_or_default()
                on:change=set
            />
        </Labelled>
    }
}

/// Returns a time as the fields show it.
fn milliseconds(time: Time) -> String {
    let (whole, part) = (time.0 / 1_000, time.0 % 1_000);
    if part == 0 { whole.to_string() } else { format!("{whole}.{part:03}") }
}

fn parse_field(typed: &str) -> Result<Option<Time>, InvalidTime> {
    let typed = typed.trim();
    if typed.is_empty() {
        return Ok(None);
    }

    let typed = typed.replace(',', ".");
    // A number without a unit is in milliseconds.
    parse_time(&[&typed, "ms"].concat()).or_else(|| parse_time(&typed)).map(Some).ok_or(InvalidTime)
}

/// The export of a time range in a format, with the buttons that save it.
#[component]
fn ExportResult(format: &'static Format, from: Option<Time>, to: Option<Time>) -> impl IntoView {
    let page = use_page();
    let file = untrack(|| page.file_name(format.file_suffix));
    let story = page.shared_scenario();

    // Later events can have the present time too, and the export must not go further than the picture.
    let present = page.read(Playback::goal_or_now);
    let is_shown_run = !page.scenario().has_sample_solution();
    let to =
        to.map(|to| if to == present && is_shown_run { page.read(Playback::until_present) } else { Until::Time(to) });
    let end = to.unwrap_or(Until::End);
    let of_story = || ExcerptReplay::of_story(&story, from, end, MAX_EVENTS);

    let source = match &format.kind {
        Kind::Picture(_) | Kind::Text(_) | Kind::Gif => Source::Excerpt(Box::new(of_story())),
        Kind::Data(_) => {
            let until = to.unwrap_or(Until::LastStep);
            Source::Excerpt(Box::new(ExcerptReplay::for_programs(&story, from.unwrap_or_default(), until, MAX_EVENTS)))
        }
        Kind::Trace => {
            Source::Trace(Box::new(TraceWriter::new(story.clone(), end.time(), end.states_within(MAX_EVENTS))))
        }
        Kind::Whole(_) => Source::Story(story.clone(), end),
    };

    let work: Box<dyn ExportWork> = Box::new(PendingExport { page, format, file, source });
    let check = ShortfallCheck::new(story, end, MAX_EVENTS);
    view! { <ReplayedExport work check /> }
}

/// An export whose run is being replayed.
struct PendingExport {
    page: Page,
    format: &'static Format,
    file: String,
    source: Source,
}

/// The input of a format.
enum Source {
    Excerpt(Box<ExcerptReplay>),
    Trace(Box<TraceWriter>),
    Story(Arc<Scenario>, Until),
}

impl ExportWork for PendingExport {
    fn step(&mut self) -> Option<Time> {
        match &mut self.source {
            Source::Excerpt(replay) => replay.step(),
            Source::Trace(writer) => writer.step(),
            Source::Story(..) => None,
        }
    }

    fn finish(self: Box<Self>) -> Option<AnyView> {
        let PendingExport { page, format, file, source } = *self;
        let saved_text = |text| view! { <SavedText text words=format.label file=file.clone() /> }.into_any();

        Some(match (source, &format.kind) {
            (Source::Excerpt(replay), Kind::Gif) => {
                let excerpt = replay.finish()?.translated(translated);
                view! { <GifMaker excerpt file /> }.into_any()
            }
            (Source::Excerpt(replay), Kind::Picture(render)) => {
                let excerpt = replay.finish()?.translated(translated);
                let link = excerpt.picture_route().map(|route| picture_link(page, route));
                view! { <SavedPicture svg=render(&excerpt) link file /> }.into_any()
            }
            (Source::Excerpt(replay), Kind::Text(render)) => {
                saved_text(render(&replay.finish()?.translated(translated)))
            }
            (Source::Excerpt(replay), Kind::Data(render)) => saved_text(render(&replay.finish()?)),
            (Source::Trace(writer), _) => {
                let trace = writer.finish();
                let warning = trace.warning();
                let text = saved_text(trace.text);
                view! {
                    <Shortfall warning />
                    {text}
                }
                .into_any()
            }
            (Source::Story(story, end), Kind::Whole(render)) => saved_text(render(&story, end, MAX_EVENTS)),
            _ => unreachable!("`ExportResult` chooses the source for the kind"),
        })
    }
}

/// The warning above an export that does not have the whole story.
#[component]
pub fn Shortfall(warning: Option<Text>) -> impl IntoView {
    warning.map(|warning| {
        view! {
            <p class="warm" role="status">
                {t(warning)}
            </p>
        }
    })
}

/// The message in place of an export with too many events.
#[component]
pub fn TooLong() -> impl IntoView {
    view! { <p role="status">{t(texts::TOO_LONG)}</p> }
}

/// A text, with the buttons that copy and save it.
#[component]
fn SavedText(text: String, words: &'static str, file: String) -> impl IntoView {
    let url = file_url(&text);
    let beginning = text.char_indices().nth(MAX_SHOWN).map(|(end, _)| [&text[..end], "…"].concat());
    let note = beginning.is_some().then(|| view! { <small>{t(texts::ONLY_BEGINNING)}</small> });

    view! {
        <div class="field">
            <CopyField id="share-export" name=words rows=5 beginning text=move || text.clone() />
            {note}
            <div class="with">
                <a class="button" href=url download=file>
                    {t(texts::SAVE)}
                </a>
            </div>
        </div>
    }
}

/// A picture, with the buttons that save it as SVG and as PNG. Both contain the link, if it has one.
#[component]
pub fn SavedPicture(svg: String, link: Option<String>, file: String) -> impl IntoView {
    let is_too_long = link.as_deref().is_some_and(link_base::is_too_long);
    let svg = link.map(|link| export::linked(&svg, if is_too_long { "" } else { &link })).unwrap_or(svg);
    let url = file_url(&svg);
    let warning = is_too_long.then(|| Text::from(texts::NO_LINK_IN_PICTURE));

    view! {
        <Shortfall warning />
        <PicturePreview svg=svg.clone() />
        <div class="with">
            <a class="button" href=url download=file.clone()>
                {t(texts::SAVE_SVG)}
            </a>
            <PngMaker svg file />
        </div>
    }
}

/// The preview of a picture. A large one waits for a click.
#[component]
fn PicturePreview(svg: String) -> impl IntoView {
    let is_shown = RwSignal::new(svg.len() <= MAX_PREVIEWED);
    let preview = move || {
        if !is_shown.get() {
            return view! {
                <div class="with">
                    <button on:click=move |_| is_shown.set(true)>{t(texts::SHOW_PREVIEW)}</button>
                </div>
            }
            .into_any();
        }

        // A strict policy for images allows only `data:` URLs.
        let url = url_of("image/svg+xml", &svg);
        view! {
            <div class="form-preview">
                <img src=url alt=t(texts::PREVIEW) />
            </div>
        }
        .into_any()
    };
    view! { <Anew view=preview /> }
}

/// Returns the link inside a picture, for a route to the open run.
pub fn picture_link(page: Page, route: Route) -> String {
    // A lesson links to its stop instead, because its run makes no sense without the captions.
    if page.has_lesson() {
        return subject_view::link(page, subject_view::present_moment(page));
    }

    let needs_program = page.scenario().programs.are_needed();
    link_base::get() + &Route { needs_program, ..route }.to_string()
}

/// Returns the picture of the cluster and the route that it may have, unless the run is too long for the page.
pub fn cluster_picture(story: &Arc<Scenario>, until: Until, has_logs: bool) -> Option<(String, Option<Route>)> {
    let excerpt = Excerpt::of_story(story, None, until, MAX_EVENTS)?.translated(translated);
    let svg = if has_logs { export::rows(&excerpt) } else { export::ring(&excerpt) };
    Some((svg, excerpt.picture_route()))
}

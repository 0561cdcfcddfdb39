//! `raftlab export`: a part of a run in the formats of other tools.

use std::error::Error;
use std::io::Write;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use clap::{Args, ValueEnum, ValueHint};
use raft_core::Time;
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::export;
use raft_sim_explain::export::{Excerpt, FRAME, InlineStory, MOST_FRAMES, Reel, Until};
use raft_sim_explain::storyboard::{Storyboard, stops_in};
use raft_sim_scenario::document::DocumentKind;
use raft_sim_scenario::{Protocol, Scenario};
use raft_sim_traces as foreign_traces;

use crate::arguments::{count, time};
use crate::check::MAX_EVENTS;
use crate::convert::{base_url, configured_url};
use crate::document::OpenDocument;
use crate::input::{Input, Loaded};
use crate::outcome::Outcome;
use crate::output::files::write_pictures;
use crate::output::{Output, note, note_late_start};
use crate::page::read_page;
use crate::slides;

/// The largest factor of `--slower`.
const MAX_SLOWDOWN: u64 = 10_000;

/// Export a run as a picture, a diagram, slides or data
#[derive(Args)]
pub struct Export {
    #[command(flatten)]
    input: Input,
    /// Set the format
    #[arg(long = "as", value_name = "FORMAT")]
    format: Format,
    /// Choose the picture, with --as svg
    #[arg(long, default_value = "spacetime")]
    view: SvgView,
    /// Choose the panels of --as figure, such as 2 or 1,3-5, or the stop of --view embed [default: all stops; for
    /// --view embed, the first]
    #[arg(long, value_name = "LIST", value_delimiter = ',', value_parser = stop_numbers)]
    stops: Vec<RangeInclusive<usize>>,
    /// Start at this simulated time [default: the start of the story]
    #[arg(long, value_name = "TIME", value_parser = time)]
    from: Option<Time>,
    /// Stop at this simulated time [default: the end of the story; for json, trace and shiviz, the last step]
    // The manual writes `--at` for `--as html`, which opens at this time.
    #[arg(long, alias = "at", value_name = "TIME", value_parser = time)]
    to: Option<Time>,
    /// Include routine events, such as heartbeats that change nothing
    #[arg(long)]
    all: bool,
    /// Slow an animation down by this factor
    #[arg(long, value_name = "N", value_parser = count, default_value_t = 20)]
    slower: u64,
    /// The page for --as html, if this program contains none: the file raft-playground.html
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    page: Option<PathBuf>,
    /// Start the link inside each picture with the URL of your playground [default: $PLAYGROUND_URL, else that of
    /// the build, if it has one]
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    url: String,
}

/// The formats of other tools.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    /// Sequence diagram for Mermaid
    Mermaid,
    /// Sequence diagram for PlantUML
    Plantuml,
    /// Log with vector clocks for ShiViz
    Shiviz,
    /// Events as text
    Transcript,
    /// Events and final state as JSON
    Json,
    /// Server log that `raftlab trace` checks
    Trace,
    /// Picture: see --view
    Svg,
    /// The stops as lettered panels in one SVG: see --stops
    Figure,
    /// Web page with pictures at each stop and mark
    Report,
    /// The playground with this run in one file, which needs no network
    Html,
    /// Frames of an animation, in the --out folder
    Frames,
    /// A slide for each text and mark, in the --out folder
    Slides,
}

#[derive(Clone, Copy, ValueEnum)]
pub enum SvgView {
    /// Space-time diagram
    Spacetime,
    /// Logs of all servers
    Log,
    /// Servers on a ring, with clients and messages
    Ring,
    /// Servers in rows, with clients, messages and logs
    Rows,
    /// The picture of an inline embed at a stop, for any width and theme: see --stops
    Embed,
    /// Client operations
    History,
    /// Charts
    Metrics,
    /// Animated ring
    Moving,
    /// Animated rows
    MovingRows,
}

impl SvgView {
    pub fn is_animated(self) -> bool {
        matches!(self, SvgView::Moving | SvgView::MovingRows)
    }

    /// Returns false for a picture of the end, and for the metrics, which count from the start of the story.
    pub fn has_start(self) -> bool {
        self.is_animated() || matches!(self, SvgView::Spacetime | SvgView::History)
    }
}

impl Export {
    /// Prints the part of the run.
    pub fn run(self, out: &mut Output) -> Outcome {
        let format = self.format;
        let mut open = self.input.open()?;
        // Even a picture that ends before the solution would have it in its link.
        open.remove_sample_solution()?;

        // These two formats take a whole document, such as a lesson with all its runs. The others take one run.
        if format == Format::Slides {
            return self.write_slides(&open, out);
        }
        if format == Format::Html {
            out.write_all(self.one_file(open)?.as_bytes())?;
            return Ok(ExitCode::SUCCESS);
        }

        let is_poster = format == Format::Svg && matches!(self.view, SvgView::Embed);
        let is_lesson = open.document.kind() == DocumentKind::Lesson;
        let loaded = if is_poster && is_lesson { self.stop_of_lesson(&open)? } else { Loaded::of_any(&open)? };
        let story = &loaded.story;
        let chosen_end = loaded.until(self.to);
        let until = chosen_end.unwrap_or(Until::End);

        // Formats for readers show the story with its names. Formats for programs get all events, and no names.
        let start = if format == Format::Svg && !self.view.has_start() { None } else { self.from };
        let story_excerpt = || self.checked(Excerpt::of_story(story, start, until, MAX_EVENTS), start);
        let from = start.unwrap_or_default();
        let raw_end = chosen_end.unwrap_or(Until::LastStep);
        let raw_excerpt = || self.checked(Excerpt::for_programs(story, from, raw_end, MAX_EVENTS), start);

        // `has_effect` in command_line.rs lists the options that each format uses.
        let text = match format {
            Format::Mermaid => export::mermaid(&story_excerpt()?, self.all),
            Format::Plantuml => export::plantuml(&story_excerpt()?, self.all),
            Format::Transcript => export::transcript(&story_excerpt()?, self.all),
            Format::Shiviz => export::shiviz(&raw_excerpt()?),
            Format::Json => {
                let excerpt = raw_excerpt()?;
                // The other formats say this in their own text.
                if excerpt.hidden_by_load() > 0 {
                    note("under a load, the events of single entries are left out, and counted in \"leftOut\"");
                }
                export::json(&excerpt)
            }
            Format::Trace => {
                if story.protocol != Protocol::Raft {
                    note("a trace of Multi-Paxos has no entries and commits, because its checks are those of Raft");
                }
                let trace = foreign_traces::write(
                    story.without_labels().into(),
                    loaded.time(self.to),
                    until.states_within(MAX_EVENTS),
                );
                if let Some(warning) = trace.warning() {
                    note(warning);
                }
                trace.text
            }
            Format::Report => export::report(story, until, MAX_EVENTS, "en", String::from),
            Format::Figure => self.figure(story)?,
            Format::Svg if is_poster => {
                let first = if self.stops.is_empty() || is_lesson {
                    chosen_end
                } else {
                    Some(Until::Stop(self.chosen_stop(&stops_in(story))?.line))
                };
                let excerpt =
                    self.checked(Excerpt::of_story(story, None, first.unwrap_or(Until::FirstStop), MAX_EVENTS), None)?;
                self.linked(poster(&excerpt, is_lesson), excerpt.picture_route())?
            }
            Format::Svg => {
                let excerpt = story_excerpt()?;
                self.linked(self.svg(&excerpt), excerpt.picture_route())?
            }
            Format::Frames => self.write_frames(&story_excerpt()?, out)?,
            Format::Slides | Format::Html => unreachable!("these formats have returned above"),
        };

        // A figure has no end of its own.
        let end = if format == Format::Figure { Until::End } else { until };
        if let Some(warning) = export::shortfall(story.clone(), end, MAX_EVENTS) {
            note_shortfall(&self.input, &warning);
        }
        out.write_all(text.as_bytes())?;
        Ok(ExitCode::SUCCESS)
    }

    /// Returns the page in one file. It opens at the time of an option, or else as the link of the run does.
    fn one_file(&self, mut open: OpenDocument) -> Result<String, String> {
        if let Some(at) = self.to.or(self.from.filter(|from| *from > Time::ZERO)) {
            open.move_to(at)?;
        }

        let link = open.link()?;
        let page = read_page(self.page.as_deref())?;
        export::page_with_run(&String::from_utf8_lossy(&page), &link)
            .ok_or_else(|| "--page: this file is not the page raft-playground.html of this version".into())
    }

    fn figure(&self, story: &Arc<Scenario>) -> Result<String, String> {
        let file = &self.input.file;
        let board = Storyboard::of(story);
        // A run that fails does not reach all the stops that its text has.
        let written = board.end.stops().len();
        let reached = board.stops.len();
        if written == 0 {
            return Err(format!(
                "{file}: a figure needs a stop: add a line such as \"note S1 leads.\", or use --as svg"
            ));
        }

        let all = 1..=written;
        let numbers = if self.stops.is_empty() { std::slice::from_ref(&all) } else { &self.stops };
        let stop = |number: usize| match board.stops.get(number - 1) {
            Some(stop) => Ok(stop),
            None if number > written => {
                Err(format!("--stops: the story has no stop {number}: its last one is {written}"))
            }
            None => Err(format!(
                "{file}: the run fails or is too long before stop {}: try \"raftlab check\", or earlier --stops",
                reached + 1
            )),
        };
        let stops = numbers.iter().cloned().flatten().map(stop).collect::<Result<Vec<_>, _>>()?;

        self.linked(export::figure(&board, &stops, String::from), export::figure_route(&stops))
    }

    /// Returns the one of these stops that `--stops` names, or else the first.
    fn chosen_stop<'a, T>(&self, stops: &'a [T]) -> Result<&'a T, String> {
        let number = match &self.stops[..] {
            [] => 1,
            [range] if range.start() == range.end() => *range.start(),
            _ => return Err("--stops: --view embed shows one stop: write one number, such as 2".into()),
        };
        stops.get(number - 1).ok_or(format!("--stops: the story has no stop {number}: it has {}", stops.len()))
    }

    /// Returns a lesson's run up to the stop at which its embed opens. The stops count through all its runs.
    fn stop_of_lesson(&self, open: &OpenDocument) -> Result<Loaded, String> {
        let script = open.lesson()?;
        if self.stops.is_empty() && open.names_stop() {
            return Loaded::of_stop(open, &script);
        }
        let stop = self.chosen_stop(script.stops())?;
        Ok(Loaded::up_to(stop.run.scenario().clone(), Some(stop.event)))
    }

    /// Reports a part that is too long, empty or incomplete.
    fn checked(&self, excerpt: Option<Excerpt>, from: Option<Time>) -> Result<Excerpt, String> {
        let excerpt =
            excerpt.ok_or_else(|| format!("{}: the run is longer than {MAX_EVENTS} events", self.input.file))?;

        note_late_start(from.unwrap_or_default(), excerpt.to);
        if excerpt.left_out > 0 {
            note(format!("{} later events are left out: choose a part with --from and --to", excerpt.left_out));
        }
        Ok(excerpt)
    }

    fn svg(&self, excerpt: &Excerpt) -> String {
        match self.view {
            SvgView::Spacetime => export::space_time(excerpt),
            SvgView::Log => export::log(excerpt),
            SvgView::Ring => export::ring(excerpt),
            SvgView::Rows => export::rows(excerpt),
            SvgView::Embed => poster(excerpt, false),
            SvgView::History => export::history(excerpt),
            SvgView::Metrics => export::metrics(excerpt),
            SvgView::Moving => export::moving(excerpt, self.slower()),
            SvgView::MovingRows => export::moving_rows(excerpt, self.slower()),
        }
    }

    fn slower(&self) -> u64 {
        self.slower.clamp(1, MAX_SLOWDOWN)
    }

    /// Returns a picture with its link, if it may have one.
    fn linked(&self, svg: String, route: Option<Route>) -> Result<String, String> {
        let Some(route) = route else { return Ok(svg) };
        Ok(export::linked(&svg, &self.link(route)?))
    }

    /// Returns the link to a moment of a run. Without a URL, it still opens when its picture is dropped on the page.
    /// The link is empty if no page could open it.
    fn link(&self, route: Route) -> Result<String, String> {
        let base = configured_url(self.url.clone())?.unwrap_or_default();
        let link = format!("{base}{route}");
        if Route::parse(&link).is_err() {
            note_missing_links(&self.input);
            return Ok(String::new());
        }
        Ok(link)
    }

    /// Writes slides to the folder of `--out`, and their headings and notes to standard output.
    fn write_slides(&self, open: &OpenDocument, out: &mut Output) -> Outcome {
        let folder = out.take_folder().ok_or("--as slides writes files: add --out <FOLDER>")?;
        let deck = slides::deck(&self.input, open, self.to, &base_url(self.url.clone())?)?;
        out.write_all(slides::write(&deck, &folder)?.as_bytes())?;
        Ok(ExitCode::SUCCESS)
    }

    /// Writes the pictures of a film to the folder of `--out`, and returns a line with their number.
    fn write_frames(&self, excerpt: &Excerpt, out: &mut Output) -> Result<String, Box<dyn Error>> {
        let folder = out.take_folder().ok_or("--as frames writes files: add --out <FOLDER>")?;
        let mut reel = Reel::of(excerpt, self.slower());
        if reel.is_faster() {
            note(format!(
                "an animation has at most {MOST_FRAMES} frames, so this one is faster than --slower {}",
                self.slower()
            ));
        }
        if let Some(limit) = reel.rest_limit() {
            note(format!(
                "to fit into {MOST_FRAMES} frames, the rests at the stops are shortened to {limit}: \
                 choose a part with --from and --to, or use --as svg --view moving"
            ));
        }

        let link = match excerpt.picture_route() {
            Some(end) => self.link(end.place.into())?,
            None => String::new(),
        };
        let frames = (0..).map_while(|number| {
            let svg = reel.next_frame()?;
            let link = if link.is_empty() { String::new() } else { format!("{link}&at={}", reel.moment(number)) };
            Some(export::linked(&svg, &link))
        });
        let count = write_pictures(&folder, 0, frames)?;
        Ok(format!("{count} pictures, each to be shown for {} ms\n", FRAME.0 / 1_000))
    }
}

/// Returns the picture that an inline embed has at the end of a part.
fn poster(excerpt: &Excerpt, is_lesson: bool) -> String {
    let story = excerpt.end().story();
    let inline = InlineStory::of(story, None, MAX_EVENTS, String::from);
    inline.poster(excerpt.end(), is_lesson)
}

/// Says that an export does not have the whole story.
pub fn note_shortfall(input: &Input, warning: &str) {
    note(format!("{}: {warning} Try \"raftlab check\".", input.file));
}

/// Says that the pictures of an export cannot reopen their run.
pub fn note_missing_links(input: &Input) {
    note(format!("{}: the story is too long for a link, so the export has no link that reopens it", input.file));
}

/// Reads the number of a stop, or a range of them.
fn stop_numbers(text: &str) -> Result<RangeInclusive<usize>, &'static str> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    match (first.trim().parse(), last.trim().parse()) {
        (Ok(first @ 1..), Ok(last)) if first <= last => Ok(first..=last),
        _ => Err("write the numbers of stops from 1, such as 2 or 1,3-5"),
    }
}

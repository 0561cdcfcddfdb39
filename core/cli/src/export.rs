//! `raftlab export`: a part of a run in the formats of other tools.

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use clap::{Args, ValueEnum, ValueHint};
use raft_core::Time;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_explain::export;
use raft_sim_explain::export::{Excerpt, FRAME, MOST_FRAMES, Reel};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::{Labelled, Labels};
use raft_sim_traces as foreign_traces;

use crate::arguments::{count, time};
use crate::check::MOST_EVENTS;
use crate::convert::{base, known_address};
use crate::document::OpenDocument;
use crate::input::{Input, Loaded};
use crate::outcome::Outcome;
use crate::output::files::write_pictures;
use crate::output::{Output, note, note_late_start};
use crate::page::read_page;
use crate::slides;

/// Export a run as a picture, a diagram, slides or data
#[derive(Args)]
pub struct Export {
    #[command(flatten)]
    input: Input,
    /// Set the format
    #[arg(long = "as", value_name = "FORMAT", required_unless_present = "json")]
    format: Option<Format>,
    /// The same as --as json.
    #[arg(long, hide = true)]
    json: bool,
    /// Choose the picture, with --as svg
    #[arg(long, default_value = "spacetime")]
    view: SvgView,
    /// Start at this simulated time
    #[arg(long, value_name = "TIME", value_parser = time, default_value = "0ms")]
    from: Time,
    /// Stop at this simulated time [default: the last step]
    #[arg(long, aliases = ["at", "until"], value_name = "TIME", value_parser = time)]
    to: Option<Time>,
    /// Include heartbeats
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
    /// Web page with pictures at each mark, and the texts between them
    Report,
    /// The playground with this run in one file, which needs no network
    Html,
    /// Frames of an animation, in the --out folder
    Frames,
    /// A slide for each text and mark, in the --out folder
    Slides,
}

#[derive(Clone, Copy, ValueEnum)]
enum SvgView {
    /// Space-time diagram
    Spacetime,
    /// Logs of all servers
    Log,
    /// Servers on a ring, with clients and messages
    Ring,
    /// Servers in rows, with clients, messages and logs
    Rows,
    /// Client operations
    History,
    /// Charts
    Metrics,
    /// Animated ring
    Moving,
    /// Animated rows
    MovingRows,
}

impl Export {
    /// Prints the part of the run.
    pub fn run(self, out: &mut Output) -> Outcome {
        let format = self.format.unwrap_or(Format::Json);
        if format == Format::Slides {
            return self.write_slides(out);
        }
        let open = self.input.open()?;
        if format == Format::Html {
            out.write_all(self.one_file(open)?.as_bytes())?;
            return Ok(ExitCode::SUCCESS);
        }
        let loaded = Loaded::of_any(&open)?;
        let to = loaded.time(self.to);
        let scenario = loaded.labelled.scenario;
        if format == Format::Frames {
            return self.write_frames(scenario, &loaded.labelled.labels, to, out);
        }
        let text = match format {
            Format::Trace => foreign_traces::write(scenario, to, MOST_EVENTS),
            Format::Report => export::report(scenario, to, MOST_EVENTS),
            Format::Svg => {
                let excerpt = self.excerpt(scenario.clone(), to)?.labelled(&loaded.labelled.labels);
                export::linked(
                    &self.text(format, &excerpt),
                    &format!("{}&at={}", self.link(&scenario, &loaded.labelled.labels)?, excerpt.to),
                )
            }
            format => self.text(format, &self.excerpt(scenario, to)?),
        };
        out.write_all(text.as_bytes())?;
        Ok(ExitCode::SUCCESS)
    }

    /// Returns the page in one file. It opens at the time of an option, or else as the link of the run does.
    fn one_file(&self, mut open: OpenDocument) -> Result<String, String> {
        if let Some(at) = self.to.or(Some(self.from).filter(|from| *from > Time::ZERO)) {
            open.move_to(at)?;
        }
        let link = open.link()?;
        let page = read_page(self.page.as_deref())?;
        export::page_with_run(&String::from_utf8_lossy(&page), &link)
            .ok_or_else(|| "--page: this file is not the page raft-playground.html of this version".into())
    }

    fn excerpt(&self, scenario: Arc<Scenario>, to: Option<Time>) -> Result<Excerpt, String> {
        let excerpt = Excerpt::of(scenario, self.from, to, MOST_EVENTS)
            .ok_or_else(|| format!("{}: the run is longer than {MOST_EVENTS} events", self.input.file))?;
        note_late_start(self.from, excerpt.to);
        if excerpt.left_out > 0 {
            note(format!("{} later events are left out: choose a part with --from and --to", excerpt.left_out));
        }
        Ok(excerpt)
    }

    fn text(&self, format: Format, excerpt: &Excerpt) -> String {
        match (format, self.view) {
            (Format::Mermaid, _) => export::mermaid(excerpt, self.all),
            (Format::Plantuml, _) => export::plantuml(excerpt, self.all),
            (Format::Shiviz, _) => export::shiviz(excerpt),
            (Format::Transcript, _) => export::transcript(excerpt, self.all),
            (Format::Json, _) => export::json(excerpt),
            (_, SvgView::Spacetime) => export::space_time(excerpt),
            (_, SvgView::Log) => export::log(excerpt),
            (_, SvgView::Ring) => export::ring(excerpt),
            (_, SvgView::Rows) => export::rows(excerpt),
            (_, SvgView::History) => export::history(excerpt),
            (_, SvgView::Metrics) => export::metrics(excerpt),
            (_, SvgView::Moving) => export::moving(excerpt, self.slower()),
            (_, SvgView::MovingRows) => export::moving_rows(excerpt, self.slower()),
        }
    }

    fn slower(&self) -> u64 {
        self.slower.clamp(1, 10_000)
    }

    /// Returns the link to the start of a run. Without an address, it still opens when its picture is dropped on the page.
    fn link(&self, scenario: &Arc<Scenario>, labels: &Labels) -> Result<String, String> {
        Ok(known_address(self.url.clone())?.unwrap_or_default()
            + &Route::from(Place::of_run(&Labelled::new(scenario.clone(), labels.clone()))).to_string())
    }

    /// Writes slides to the folder of `--out`, and their headings and notes to standard output.
    fn write_slides(&self, out: &mut Output) -> Outcome {
        let folder = out.take_folder().ok_or("--as slides writes files: add --out <FOLDER>")?;
        let deck = slides::deck(&self.input, self.to, &base(self.url.clone())?)?;
        out.write_all(slides::write(&deck, &folder)?.as_bytes())?;
        Ok(ExitCode::SUCCESS)
    }

    /// Writes the pictures of a film to the folder of `--out`, and their number to standard output.
    fn write_frames(&self, scenario: Arc<Scenario>, labels: &Labels, to: Option<Time>, out: &mut Output) -> Outcome {
        let folder = out.take_folder().ok_or("--as frames writes files: add --out <FOLDER>")?;
        let to = to.map_or_else(|| self.excerpt(scenario.clone(), None).map(|excerpt| excerpt.to), Ok)?;
        let whole = to.since(self.from).0.saturating_mul(self.slower()) / FRAME.0 + 1;
        if whole > MOST_FRAMES {
            note(format!(
                "an animation has at most {MOST_FRAMES} frames, so this one is faster than --slower {}",
                self.slower()
            ));
        }
        let link = self.link(&scenario, labels)?;
        let mut reel = Reel::new(scenario, self.from, to, self.slower(), MOST_EVENTS);
        let frame = |number| Some(export::linked(&reel.next_frame()?, &format!("{link}&at={}", reel.moment(number))));
        let count = write_pictures(&folder, 0, (0..).map_while(frame))?;
        writeln!(out, "{count} pictures, each to be shown for {} ms", FRAME.0 / 1_000)?;
        Ok(ExitCode::SUCCESS)
    }
}

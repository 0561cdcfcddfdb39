//! Scenarios from files, links and standard input. No input is trusted.

use std::path::Path;

use clap::{Args, ValueHint};
use raft_core::Time;
use raft_library::scenarios;
use raft_sim_classroom::lesson::is_lesson;
use raft_sim_classroom::level::is_level;
use raft_sim_engine::share_link;
use raft_sim_engine::share_link::{Source, View};
use raft_sim_engine::timeline::Timeline;
use raft_sim_explain::export::{MOST_PICTURE_BYTES, link_in};
use raft_sim_scenario as scenario;
use raft_sim_scenario::{MAX_BYTES, MAX_MISTAKES, Parsed, Scenario, parse};

use crate::check::MOST_EVENTS;
use crate::output::note;
use crate::source::{read_bytes, read_text};

/// The scenario that a command reads.
#[derive(Args)]
pub struct Input {
    /// The scenario: a file, a link, or - for standard input
    #[arg(value_hint = ValueHint::FilePath)]
    pub file: String,
}

impl Input {
    /// Reads the scenario.
    pub fn load(&self) -> Result<Loaded, String> {
        load(&self.file)
    }
}

/// A scenario and its source.
pub struct Loaded {
    /// The scenario with the lines of its steps.
    pub parsed: Parsed,
    /// The moment that a link shows.
    pub view: View,
}

impl Loaded {
    /// Returns the time of an option, or else of the link. `None` is the last step.
    pub fn time(&self, option: Option<Time>) -> Option<Time> {
        let event = || {
            let mut timeline = Timeline::new(self.parsed.scenario.clone());
            timeline.seek_event(self.view.event?);
            Some(timeline.now())
        };
        option.or(self.view.at).or_else(event)
    }

    /// Runs to the time of an option, or else to the moment of the link, or else to the last step.
    pub fn timeline(self, option: Option<Time>) -> Timeline {
        let mut timeline = Timeline::new(self.parsed.scenario);
        let view = if option.is_some() { View::default() } else { self.view };
        match (option.or(view.at), view.event) {
            (Some(time), _) => _ = timeline.approach(time, MOST_EVENTS),
            (None, Some(_)) => {}
            (None, None) => run_to_last_step(&mut timeline),
        }
        if let Some(event) = view.event {
            timeline.seek_event(event);
        }
        if view.digest.is_some_and(|digest| digest != timeline.run().world().digest()) {
            note("the link comes from another version: the same steps lead to another state here");
        }
        timeline
    }
}

/// Runs a scenario to its last step.
fn run_to_last_step(timeline: &mut Timeline) {
    for _ in 0..MOST_EVENTS {
        if timeline.run().is_over() || !timeline.step() {
            return;
        }
    }
}

/// Reads a scenario. The error has a line for each mistake: its place, the wrong text and a correction.
pub fn load(file: &str) -> Result<Loaded, String> {
    if is_link(file) {
        return load_link(file);
    }
    if Path::new(file).extension().is_some_and(|ending| ["svg", "png"].iter().any(|it| ending.eq_ignore_ascii_case(it)))
    {
        let picture = read_bytes(file, MOST_PICTURE_BYTES)?;
        let missing =
            || format!("{file}: the picture contains no link: only a picture that the playground has saved does");
        return load_link(&link_in(&picture).ok_or_else(missing)?);
    }
    let text = read_text(file, 2 * MAX_BYTES).map_err(|error| error + &shipped(file))?;
    if let Some(link) = share_link::only_link(&text) {
        return load_link(&link);
    }
    match scenario::read(&text) {
        Ok(parsed) => Ok(Loaded { parsed, view: View::default() }),
        Err(_) if is_level(&text) => Err(format!(
            "{file}: the line \"level\" makes this a level: use its file with \"raftlab check\" or \"raftlab grade\", or open it in the page"
        )),
        Err(_) if is_lesson(&text) => Err(format!(
            "{file}: \"show\", \"press\", \"switch\" and \"only\" make this a lesson: check its file with \"raftlab check\", or open it in the page"
        )),
        Err(mistakes) => {
            let mut said: Vec<_> = mistakes.iter().map(|mistake| format!("{file}:{mistake}")).collect();
            if mistakes.len() == MAX_MISTAKES {
                said.push(format!("{file}: these are the first {MAX_MISTAKES} mistakes"));
            }
            Err(said.join("\n"))
        }
    }
}

/// Returns the text of a file or link if it is of a kind, such as a lesson. Standard input can be read only once, so
/// it never is.
pub fn text_if(file: &str, is_of_kind: fn(&str) -> bool) -> Option<String> {
    let text = match Path::new(file).is_file() {
        true => read_text(file, 2 * MAX_BYTES).ok()?,
        false => share_link::text_of(file)?,
    };
    is_of_kind(&text).then_some(text)
}

/// Returns advice if a name that is no file is the name of a scenario that comes with the page.
fn shipped(name: &str) -> String {
    match scenarios::find(name) {
        Some(_) if !Path::new(name).exists() => format!("; to use the scenario of this name, write '#demo={name}'"),
        _ => String::new(),
    }
}

/// Returns true if an argument is a link. An existing file is a file, whatever its name.
pub fn is_link(argument: &str) -> bool {
    let forms = ["#s2.", "#s1.", "#text=", "#demo=", "#src=", "#sheet=", "#solved=", "#level="];
    let has_form = forms.iter().any(|form| argument.contains(form));
    (has_form || argument.starts_with("s2.") || argument.starts_with("s1.")) && !Path::new(argument).exists()
}

fn load_link(text: &str) -> Result<Loaded, String> {
    let link = share_link::decode(text).map_err(|error| format!("link: {error}"))?;
    let (scenario, lines) = match link.source {
        Source::Scenario(scenario, lines) => (*scenario, lines),
        Source::Demo(name) => {
            let shipped = scenarios::find(&name);
            let shipped =
                shipped.ok_or_else(|| format!("link: no scenario has the name `{name}`: try `raftlab find`"))?;
            let parsed = parse(shipped.text).map_err(|error| format!("link: {error}"))?;
            (parsed.scenario, parsed.lines)
        }
        Source::Src(address) => {
            return Err(format!("link: it names a file elsewhere; download {address} first"));
        }
    };
    if link.view.compare.is_some() {
        note("the link compares two clusters: this is the run without `&compare`");
    }
    let parsed = match link.view {
        View { seed: None, servers: None, .. } => Parsed { scenario, lines },
        view => changed(scenario, &view).map_err(|error| format!("link: with its `&servers`: {error}"))?,
    };
    Ok(Loaded { parsed, view: link.view })
}

fn changed(scenario: Scenario, view: &View) -> Result<Parsed, scenario::ParseError> {
    parse(&scenario::format(&view.apply(scenario)?))
}

//! `cargo xtask test`: runs parts of the table and prints a summary.

mod table;

use std::time::{Duration, Instant};

use clap::builder::{PossibleValue, PossibleValuesParser};

use self::table::{PARTS, Part, Stage};
use crate::native;
use crate::run::{Outcome, beside};

/// The arguments of the command.
#[derive(clap::Args)]
pub struct Options {
    /// Run all parts, with `--thorough`
    #[arg(long, conflicts_with = "parts")]
    all: bool,
    /// Make all random runs, in an optimised build, and run all browser tests with their whole sweeps
    #[arg(long)]
    thorough: bool,
    /// Test the folder `dist` as it is, without a new build
    #[arg(long)]
    built: bool,
    /// Fail if a tool is missing, instead of skipping its parts
    #[arg(long)]
    strict: bool,
    /// The parts to run [default: libraries page]
    #[arg(value_name = "PART", value_parser = names(), hide_default_value = true)]
    parts: Vec<String>,
}

impl Options {
    fn selects(&self, part: &Part) -> bool {
        match part.stage {
            _ if !self.parts.is_empty() => self.parts.iter().any(|name| name == part.name),
            Stage::Quick => true,
            Stage::Dist if self.built => false,
            _ => self.all,
        }
    }
}

/// The result of a part.
struct Report {
    part: &'static Part,
    took: Duration,
    verdict: Verdict,
}

enum Verdict {
    Passed,
    /// A tool is missing, and the text says how to install it.
    Skipped(String),
    Failed(String),
}

fn names() -> PossibleValuesParser {
    PossibleValuesParser::new(PARTS.iter().map(|part| PossibleValue::new(part.name).help(part.about)))
}

/// Runs the selected parts. A failure does not stop the parts after it.
pub fn test(options: &Options) -> Outcome {
    let started = Instant::now();
    if options.thorough || options.all {
        native::test_thoroughly();
    }
    let mut reports = vec![];
    let mut ready = vec![];
    // Tools come first, because two parts that run at once cannot both use the package manager.
    for part in PARTS.iter().filter(|part| options.selects(part)) {
        match part.requirements.iter().try_for_each(|require| require()) {
            Ok(()) => ready.push(part),
            Err(advice) => {
                let verdict = if options.strict { Verdict::Failed(advice) } else { Verdict::Skipped(advice) };
                reports.push(Report { part, took: Duration::ZERO, verdict });
            }
        }
    }
    let has = |stage| ready.iter().any(|part| part.stage == stage);
    if has(Stage::OnDist) && !has(Stage::Dist) && !options.built {
        ready.extend(PARTS.iter().filter(|part| part.stage == Stage::Dist));
    }

    let parts_of = |stage| ready.iter().copied().filter(move |part| part.stage == stage);
    let run_stage = |stage| Vec::from_iter(parts_of(stage).map(|part| report(part, part.run)));
    reports.extend(run_stage(Stage::Quick));
    let release_lane = || {
        let mut reports = run_stage(Stage::Dist);
        let has_dist = reports.iter().all(|report| matches!(report.verdict, Verdict::Passed));
        let without_dist = || Err("not run: the release folder did not build".into());
        let run = |part: &'static Part| report(part, if has_dist { part.run } else { without_dist });
        reports.extend(parts_of(Stage::OnDist).map(run));
        Ok(reports)
    };
    let (of_release, of_source) = beside(release_lane, || Ok(run_stage(Stage::Source)))?;
    reports.extend(of_source.into_iter().chain(of_release));
    reports.extend(run_stage(Stage::Alone));
    summarise(&reports, started.elapsed())
}

fn report(part: &'static Part, run: fn() -> Outcome) -> Report {
    println!("\n━━ {}: {}", part.name, part.about);
    let started = Instant::now();
    let outcome = run().inspect_err(|error| println!("{error}"));
    Report { part, took: started.elapsed(), verdict: outcome.map_or_else(Verdict::Failed, |()| Verdict::Passed) }
}

fn summarise(reports: &[Report], took: Duration) -> Outcome {
    println!("\n━━ summary");
    let line = |mark: &str, name: &str, took: Duration, text: &str| {
        println!("{mark:8} {name:9} {:3} min {:02} s  {text}", took.as_secs() / 60, took.as_secs() % 60);
    };
    let (mut passed, mut failed, mut skipped) = (vec![], vec![], vec![]);
    for Report { part, took, verdict } in reports {
        let (names, mark, text) = match verdict {
            Verdict::Passed => (&mut passed, "ok", part.about),
            Verdict::Skipped(advice) => (&mut skipped, "skipped", advice.as_str()),
            Verdict::Failed(error) => (&mut failed, "FAILED", error.lines().next().unwrap_or_default()),
        };
        names.push(part.name);
        line(mark, part.name, *took, text);
        if let Some(omission) = (part.omission)() {
            println!("{:33}{omission}", "");
        }
    }
    line("", "total", took, "");
    // The details come last, because a CI service may keep only the end of a log.
    for Report { part, verdict, .. } in reports {
        if let Verdict::Failed(error) = verdict
            && let Some((_, details)) = error.split_once('\n')
        {
            println!("\n{}:\n{details}", part.name);
        }
    }
    println!("\n{} passed, {} failed, {} skipped", passed.len(), failed.len(), skipped.len());
    if failed.is_empty() {
        return Ok(());
    }
    Err(format!("{} failed; to run only this: `cargo xtask test {}`", failed.join(", "), failed.join(" ")))
}

//! Chooses the run of a lesson that `raftlab run` prints.
//!
//! The lesson's own runs are numbered from 1, and so are those of each detour. A false claim is no error here, because
//! the author runs the lesson to find out why the claim is false.

use std::sync::Arc;

use clap::Args;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::document::{DocumentKind, DocumentRun};

use crate::arguments::count;
use crate::check::MAX_EVENTS;
use crate::document::OpenDocument;
use crate::input::Loaded;
use crate::output::note;

/// The options that choose a run.
#[derive(Args)]
pub struct RunOfLesson {
    /// Choose this run of a lesson, as `only` numbers it [default: the first one that fails, else the last one]
    #[arg(long, value_name = "N", value_parser = count)]
    run: Option<u64>,
    /// Choose among the runs of this detour of a lesson
    #[arg(long, value_name = "NAME")]
    detour: Option<String>,
}

impl RunOfLesson {
    /// Returns the chosen run of a lesson, or the only run of a scenario.
    pub fn load(&self, open: &OpenDocument) -> Result<Loaded, String> {
        let has_choice = self.run.is_some() || self.detour.is_some();
        if open.document.kind() != DocumentKind::Lesson {
            if has_choice {
                return Err(format!("{}: only a lesson has several runs: leave out --run and --detour", open.name));
            }
            return Loaded::of_scenario(open);
        }
        if open.names_stop() && !has_choice {
            return Loaded::of_stop(open, &open.unchecked_lesson()?);
        }

        let runs = open.document.runs();
        let chosen = self.choose(runs).map_err(|error| format!("{}: {error}", open.name))?;
        if runs.len() > 1 && self.run.is_none() {
            note_default_choice(runs, chosen);
        }
        Ok(Loaded {
            story: Arc::new(chosen.scenario.clone()),
            lines: chosen.lines.clone(),
            view: View::default(),
            position: None,
        })
    }

    fn choose<'a>(&self, runs: &'a [DocumentRun]) -> Result<&'a DocumentRun, String> {
        let detour = self.detour.as_deref();
        let numbered = runs_of(runs, detour);
        let Some(&last) = numbered.last() else {
            let mut names: Vec<&str> = runs.iter().filter_map(detour_of).collect();
            names.dedup();
            let advice = if names.is_empty() { "leave it out".into() } else { format!("write {}", names.join(" or ")) };
            return Err(format!("--detour {}: the lesson has no such detour: {advice}", detour.unwrap_or_default()));
        };

        if let Some(number) = self.run {
            let run = usize::try_from(number).ok().and_then(|number| numbered.get(number.checked_sub(1)?));
            return run.copied().ok_or_else(|| format!("--run {number}: write a number from 1 to {}", numbered.len()));
        }

        // Without `--detour`, a failing run of any detour counts, too.
        let mut candidates = runs.iter().filter(|run| detour.is_none() || detour_of(run) == detour);
        Ok(candidates.find(|run| fails(run)).unwrap_or(last))
    }
}

/// Names the options that would choose the same run.
fn note_default_choice(runs: &[DocumentRun], chosen: &DocumentRun) {
    let detour = detour_of(chosen);
    let earlier = runs_of(runs, detour).into_iter().take_while(|run| !std::ptr::eq(*run, chosen)).count();
    let option = detour.map(|name| format!("--detour {name} ")).unwrap_or_default();
    note(format!("the lesson has several runs: this is {option}--run {}", earlier + 1));
}

fn fails(run: &DocumentRun) -> bool {
    let (played, _) = Run::played(run.scenario.clone(), MAX_EVENTS);
    !played.failures().is_empty()
}

fn detour_of(run: &DocumentRun) -> Option<&str> {
    run.lesson.detour.as_ref().map(|name| name.value.as_str())
}

fn runs_of<'a>(runs: &'a [DocumentRun], detour: Option<&str>) -> Vec<&'a DocumentRun> {
    runs.iter().filter(|run| detour_of(run) == detour).collect()
}

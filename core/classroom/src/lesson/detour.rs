//! The wrong rules of a lesson. Each one has runs of its own, and then leads back to the stop that offers it.
//!
//! A stop with a `switch` offers a wrong rule by a line `option NAME: TEXT`. The runs of that rule follow the main
//! runs, in a *section* that begins with `detour NAME`. A section can end with a *control run*, in which the right rule
//! meets the same faults.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::{DocumentRun, OnLine, StepOption};
use raft_sim_scenario::text::Text;

use super::{Button, ErrorAt, LessonScript, LessonStop, RunEnd, unreached};
use crate::mistake::LineMistake;

/// A wrong rule, or a trade-off, that the reader can choose.
#[derive(Clone, PartialEq, Debug)]
pub struct Detour {
    /// Its name in links.
    pub name: String,
    /// The words on its button.
    pub words: String,
    /// The stops of its rule. The last one leads back to the choice.
    pub script: Arc<LessonScript>,
    /// A last run in which the right rule survives the same faults. It has the line `control`, or no stop.
    pub control: Option<Scenario>,
    /// The cost of a rule that works; `None` if the rule fails.
    pub price: Option<String>,
    /// The stops of `script`, followed by those of `control`.
    stops: Arc<[LessonStop]>,
}

impl Detour {
    /// Returns all stops as links count them: those of its rule, and then those of its control run.
    pub fn stops(&self) -> &[LessonStop] {
        &self.stops
    }

    /// Returns the stops of its control run. Without any, no reader sees that run.
    pub fn control_stops(&self) -> &[LessonStop] {
        self.stops.get(self.script.stops.len()..).unwrap_or_default()
    }

    /// Returns the verdict at the last stop of a trade-off.
    pub fn verdict(&self) -> Option<Text> {
        Some(Text::sentences([text!("Works, at a price."), self.price.clone()?.into()]))
    }
}

impl LessonScript {
    /// Returns the wrong rules, each with the index of the stop that offers it.
    pub fn detours(&self) -> impl Iterator<Item = (usize, &Detour)> {
        self.stops.iter().enumerate().flat_map(|(index, stop)| stop.options.iter().map(move |detour| (index, detour)))
    }

    /// Plays the runs of the detours, and gives each detour to the stop with its `option`.
    pub(super) fn add_detours(
        &mut self,
        main: &[DocumentRun],
        detours: &[DocumentRun],
        error_at: ErrorAt<'_>,
    ) -> Result<(), LineMistake> {
        if let Some(option) = detours.iter().find_map(|run| run.lesson.options.first()) {
            return Err(error_at(
                option.line,
                text!("a detour has no \"option\": offer each rule at the first choice"),
            ));
        }
        refuse_control(main, error_at)?;

        // Each main run but the last has exactly one switch, so the nth switch belongs to the nth run.
        let switch_stops: Vec<_> = (0..self.stops.len()).filter(|stop| self.stops[*stop].switch().is_some()).collect();
        let mut unused = Section::all(detours);
        for (run_index, run) in main.iter().enumerate() {
            for OnLine { line, value: option, .. } in &run.lesson.options {
                let stop = switch_stops.get(run_index).filter(|stop| self.stops[**stop].step == option.step);
                let Some(&stop) = stop else {
                    let why = text!("an \"option\" belongs to the step and the run of a \"switch\"");
                    return Err(error_at(*line, why));
                };

                let section = Section::take(&mut unused, &option.detour).map_err(|why| error_at(*line, why))?;
                let detour = self.play_detour(option, section.runs, error_at)?;
                self.stops[stop].options.push(detour);
            }
        }

        if let Some(section) = unused.first() {
            let why = text!("no stop offers this detour: write \"option NAME: TEXT\" below a \"switch\"");
            return Err(error_at(section.name.line, why));
        }
        Ok(())
    }

    /// Plays the runs of a detour, and records their false claims.
    fn play_detour(
        &mut self,
        option: &StepOption,
        runs: &[DocumentRun],
        error_at: ErrorAt<'_>,
    ) -> Result<Detour, LineMistake> {
        let price = price_of(runs, error_at)?;
        let is_control = |run: &DocumentRun| run.lesson.control.is_some() || !has_stop(&run.scenario);
        let (rule_runs, control) = match runs {
            [earlier @ .., last] if !earlier.is_empty() && is_control(last) => (earlier, Some(last)),
            _ => (runs, None),
        };
        refuse_control(rule_runs, error_at)?;

        let mut script = LessonScript::default();
        for (index, run) in rule_runs.iter().enumerate() {
            // `runs` includes the control run, so the run before it also needs a switch.
            script.add_run(run, RunEnd::of(index, runs.len()), error_at)?;
        }
        let stops_of_rule = script.stops.len();
        if let Some(run) = control {
            script.add_control_run(run, error_at)?;
        }

        // The detour lists all stops, but its script keeps only those of the wrong rule.
        let stops = script.stops.as_slice().into();
        script.stops.truncate(stops_of_rule);
        self.false_claims.append(&mut script.false_claims);
        Ok(Detour {
            name: option.detour.clone(),
            words: option.words.clone(),
            script: Arc::new(script),
            control: control.map(|run| run.scenario.clone()),
            price,
            stops,
        })
    }

    fn add_control_run(&mut self, run: &DocumentRun, error_at: ErrorAt<'_>) -> Result<(), LineMistake> {
        if has_stop(&run.scenario) {
            return self.add_run(run, RunEnd::Final, error_at);
        }

        let played = self.play(run, error_at);
        if played.step_ends.len() < run.scenario.steps.len() {
            return Err(error_at(run.lines.trigger(played.step_ends.len()), unreached(played.is_cut)));
        }
        Ok(())
    }
}

struct Section<'a> {
    name: &'a OnLine<String>,
    runs: &'a [DocumentRun],
}

impl<'a> Section<'a> {
    fn all(runs: &'a [DocumentRun]) -> Vec<Section<'a>> {
        let chunks = runs.chunk_by(|one, next| one.lesson.detour == next.lesson.detour);
        chunks.filter_map(|runs| Some(Section { name: runs[0].lesson.detour.as_ref()?, runs })).collect()
    }

    /// Removes the section with this name from a list, so that no second option can use it.
    fn take(unused: &mut Vec<Section<'a>>, name: &str) -> Result<Section<'a>, Text> {
        match unused.iter().position(|section| section.name.value == name) {
            Some(index) => Ok(unused.remove(index)),
            None => Err(text!(
                "each option needs runs of its own: begin them at the end of the lesson with \"detour {name}\"",
                name = Text::verbatim(name)
            )),
        }
    }
}

/// Refuses the line `control` in runs that cannot be control runs.
fn refuse_control(runs: &[DocumentRun], error_at: ErrorAt<'_>) -> Result<(), LineMistake> {
    let Some(control) = runs.iter().find_map(|run| run.lesson.control.as_ref()) else { return Ok(()) };
    let why = text!(
        "a control run is the last run of a detour, after those of its wrong rule: give its number, as in \"only 3 control\""
    );
    Err(error_at(control.line, why))
}

fn price_of(runs: &[DocumentRun], error_at: ErrorAt<'_>) -> Result<Option<String>, LineMistake> {
    let Some(price) = runs.iter().find_map(|run| run.lesson.price.as_ref()) else { return Ok(None) };
    match runs.iter().all(|run| run.lesson.price.as_ref() == Some(price)) {
        true => Ok(Some(price.value.clone())),
        false => Err(error_at(
            price.line,
            text!("a price belongs to the whole detour: write it in the header, without \"only\""),
        )),
    }
}

fn has_stop(scenario: &Scenario) -> bool {
    scenario.actions().any(raft_sim_scenario::Action::makes_stop)
}

impl LessonStop {
    /// Returns the rules among which the reader chooses here, each with its detour if it is wrong; none without a
    /// choice. They are in alphabetical order, so that the order does not give the right one away.
    pub fn choices(&self) -> Vec<(&str, Option<&Detour>)> {
        if self.options.is_empty() {
            return Vec::new();
        }

        let mut all: Vec<_> = self.options.iter().map(|detour| (&*detour.words, Some(detour))).collect();
        all.extend(self.switch().map(|right_rule| (right_rule, None)));
        compact::sort_by_key(&mut all, |(words, _)| *words);
        all
    }

    /// Returns the words of its button, if that is a switch.
    pub fn switch(&self) -> Option<&str> {
        if let Some(Button::Switch(words)) = &self.button { Some(words) } else { None }
    }
}

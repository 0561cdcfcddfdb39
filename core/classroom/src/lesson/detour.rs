//! The wrong rules of a lesson. Each one has runs of its own, and then leads back to the stop that offers it.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::{DocumentRun, OnLine, StepOption};
use raft_sim_scenario::text::Text;

use super::{Button, LessonScript, LessonStop, Wrong, unreached};
use crate::mistake::LineMistake;

/// A wrong rule, or a trade-off, that the reader can choose.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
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
    /// Returns the wrong rules, each with the place of the stop that offers it.
    pub fn detours(&self) -> impl Iterator<Item = (usize, &Detour)> {
        self.stops.iter().enumerate().flat_map(|(place, stop)| stop.options.iter().map(move |detour| (place, detour)))
    }

    /// Plays the runs of the detours, and gives each detour to the stop with its `option`.
    pub(super) fn add_detours(
        &mut self,
        main: &[DocumentRun],
        detours: &[DocumentRun],
        wrong: Wrong<'_>,
    ) -> Result<(), LineMistake> {
        if let Some(option) = detours.iter().find_map(|run| run.extras.options.first()) {
            return Err(wrong(option.line, text!("a detour has no \"option\": offer each rule at the first choice")));
        }
        refuse_control(main, wrong)?;
        let sections = detours.chunk_by(|one, next| one.extras.detour == next.extras.detour);
        let mut unused: Vec<_> = sections.filter_map(|runs| Some((runs[0].extras.detour.as_ref()?, runs))).collect();
        let mut run_ends = (0..self.stops.len()).filter(|place| self.stops[*place].switch().is_some());
        let run_ends: Vec<_> = main.iter().map(|_| run_ends.next()).collect();
        for (run, end) in main.iter().zip(run_ends) {
            for OnLine { line, value: option, .. } in &run.extras.options {
                let Some(choice) = end.filter(|end| self.stops[*end].step == option.step) else {
                    return Err(wrong(*line, text!("an \"option\" belongs to the step and the run of a \"switch\"")));
                };
                let Some(place) = unused.iter().position(|(name, _)| name.value == option.detour) else {
                    let why = text!(
                        "each option needs runs of its own: begin them at the end of the lesson with \"detour {name}\"",
                        name = Text::verbatim(&option.detour)
                    );
                    return Err(wrong(*line, why));
                };
                let (_, runs) = unused.remove(place);
                let detour = self.play_detour(option, runs, wrong)?;
                self.stops[choice].options.push(detour);
            }
        }
        let why = || text!("no stop offers this detour: write \"option NAME: TEXT\" below a \"switch\"");
        unused.first().map_or(Ok(()), |(name, _)| Err(wrong(name.line, why())))
    }

    /// Plays the runs of a detour, and records their false claims.
    fn play_detour(
        &mut self,
        option: &StepOption,
        runs: &[DocumentRun],
        wrong: Wrong<'_>,
    ) -> Result<Detour, LineMistake> {
        let price = price_of(runs, wrong)?;
        let is_control = |run: &DocumentRun| run.extras.control.is_some() || !has_stop(&run.scenario);
        let (of_rule, control) = match runs {
            [earlier @ .., last] if !earlier.is_empty() && is_control(last) => (earlier, Some(last)),
            _ => (runs, None),
        };
        refuse_control(of_rule, wrong)?;
        let mut script = LessonScript::default();
        for (place, run) in of_rule.iter().enumerate() {
            script.add_run(run, place + 1 == runs.len(), wrong)?;
        }
        let stops_of_rule = script.stops.len();
        if let Some(run) = control {
            script.add_control_run(run, wrong)?;
        }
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

    fn add_control_run(&mut self, run: &DocumentRun, wrong: Wrong<'_>) -> Result<(), LineMistake> {
        if has_stop(&run.scenario) {
            return self.add_run(run, true, wrong);
        }
        let played = self.play(run, wrong);
        if played.ends.len() < run.scenario.steps.len() {
            return Err(wrong(run.lines.trigger(played.ends.len()), unreached(played.is_cut)));
        }
        Ok(())
    }
}

/// Refuses the line `control` in runs that cannot be control runs.
fn refuse_control(runs: &[DocumentRun], wrong: Wrong<'_>) -> Result<(), LineMistake> {
    let Some(control) = runs.iter().find_map(|run| run.extras.control.as_ref()) else { return Ok(()) };
    let why = text!(
        "a control run is the last run of a detour, after those of its wrong rule: give its number, as in \"only 3 control\""
    );
    Err(wrong(control.line, why))
}

fn price_of(runs: &[DocumentRun], wrong: Wrong<'_>) -> Result<Option<String>, LineMistake> {
    let Some(price) = runs.iter().find_map(|run| run.extras.price.as_ref()) else { return Ok(None) };
    match runs.iter().all(|run| run.extras.price.as_ref() == Some(price)) {
        true => Ok(Some(price.value.clone())),
        false => Err(wrong(
            price.line,
            text!("a price belongs to the whole detour: write it in the header, without \"only\""),
        )),
    }
}

fn has_stop(scenario: &Scenario) -> bool {
    use raft_sim_scenario::Action::{Ask, Note, Stop};
    scenario.steps.iter().flat_map(|step| &step.actions).any(|action| matches!(action, Stop(_) | Note(_) | Ask(_)))
}

impl LessonStop {
    /// Returns the rules among which the reader chooses here, each with its detour if it is wrong; none without a choice.
    /// They are in alphabetical order, so that their places tell nothing.
    pub fn choices(&self) -> Vec<(&str, Option<&Detour>)> {
        let right = self.switch().filter(|_| !self.options.is_empty()).map(|words| (words, None));
        let mut all: Vec<_> = self.options.iter().map(|it| (&*it.words, Some(it))).chain(right).collect();
        compact::sort_by_key(&mut all, |(words, _)| *words);
        all
    }

    /// Returns the words of its button, if that is a switch.
    pub fn switch(&self) -> Option<&str> {
        if let Some(Button::Switch(words)) = &self.button { Some(words) } else { None }
    }
}

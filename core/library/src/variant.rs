//! A story of the library with another seed or size.
//!
//! Its captions and expectations name the servers and times of one run, so any other run must do without them.

use raft_sim_engine::metrics::seeds::{ProblemKind, Sample};
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Predicate, Scenario, Trigger, Who, text};

use crate::recognition::{Recognised, recognise};

/// The limit of the search for an impossible step. The page waits for it.
const MAX_EVENTS: usize = 200_000;

/// The run that takes the place of a story.
#[derive(Clone, Debug)]
pub struct Variant {
    /// The actions of the story, without its texts and expectations.
    pub scenario: Scenario,
    /// The name of the story in `#demo=NAME`.
    pub name: &'static str,
    /// The story as the library has it.
    pub original: Scenario,
    /// True if the script ends early, before a step that this run cannot take.
    pub is_cut: bool,
}

impl Variant {
    /// Returns the run to open instead of `changed`, or `None` if its captions still apply. `given` is the scenario
    /// that was recognised as `story`, and `changed` is that scenario with the seed and servers that the user wants.
    pub fn of(
        given: &Scenario,
        changed: &Scenario,
        story: Recognised,
        translate: fn(Text) -> String,
    ) -> Option<Variant> {
        let Recognised { name, original, has_earlier_wording, .. } = story;
        let is_same_run = |other: &Scenario| other.seed == changed.seed && other.servers == changed.servers;
        let is_unchanged = is_same_run(given);
        // Captions of an earlier release may belong to another seed or size than the story has now.
        let is_back_at_original = is_same_run(&original) && !has_earlier_wording;
        if is_unchanged || is_back_at_original {
            return None;
        }

        let mut plain = changed.clone();
        plain.forget_texts();
        // Replace the title too, because one such as "Split vote" may be false for this run.
        plain.title = translate(text!("Variant of “{title}”", title = Text::from(original.title.clone())));
        let is_cut = cut_at_impossible_step(&mut plain);
        Some(Variant { scenario: plain, name, original, is_cut })
    }

    /// Does the same in English, for a program that contains all stories.
    pub fn find(given: &Scenario, changed: &Scenario) -> Option<Variant> {
        Variant::of(given, changed, recognise(given)?, String::from)
    }
}

/// Applies a view with fewer servers that [`View::apply`] has refused for a story. It removes the story's texts and
/// expectations, and drops the missing servers from conditions such as `when S1 is leader or S5 is leader`. Returns
/// `None` if a step still needs one of them.
pub fn shrink(story: &Scenario, view: &View) -> Option<Scenario> {
    let servers = Scenario::first_servers(view.servers?);
    let is_missing = |option: &Predicate| matches!(option, Predicate::Is(Who::Server(id), _) if !servers.contains(id));

    let mut plain = story.clone();
    plain.forget_texts();
    for step in &mut plain.steps {
        if let Trigger::When { predicate: Predicate::Or(options), .. } = &mut step.trigger
            && !options.iter().all(is_missing)
        {
            options.retain(|option| !is_missing(option));
        }
    }
    view.apply(plain).ok()
}

/// Removes the failed expectations from runs with many seeds, and returns true, if their scenario is a story of the
/// library. Calling it links the texts of all stories into a program.
pub fn ignore_story_expectations(scenario: &Scenario, samples: &mut [Sample]) -> bool {
    let is_story = recognise(scenario).is_some();
    if is_story {
        for sample in samples {
            sample.problems.retain(|problem| problem.kind != ProblemKind::Expectation);
        }
    }
    is_story
}

/// Ends a scenario where the engine would halt it, such as at `restart S3` after another server has crashed. The
/// servers behave the same, but the run does not count as failed. Returns true if there is such a step.
fn cut_at_impossible_step(scenario: &mut Scenario) -> bool {
    let (run, _) = Run::played(scenario.clone(), MAX_EVENTS);
    let Some(failure) = run.failures().first() else { return false };

    match failure.action {
        Some(action) => {
            scenario.steps.truncate(failure.step + 1);
            scenario.steps[failure.step].actions.truncate(action);
        }
        // The trigger has failed, such as a `when` that did not come true in time.
        None => scenario.steps.truncate(failure.step),
    }
    true
}

#[cfg(test)]
mod tests;

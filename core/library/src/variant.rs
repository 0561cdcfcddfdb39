//! A story of the library with another seed or size.
//!
//! Its captions and expectations name the servers and times of one run, so any other run must do without them. A story
//! is recognised by its content, because its share link contains its text and not its name.

use raft_sim_engine::metrics::seeds::{ProblemKind, Sample};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, parse, text};

use crate::scenarios::{self, BROKEN, FIXES, SHIPPED, Shipped};

/// The limit of the search for an impossible step. The page waits for it.
const MAX_EVENTS: usize = 200_000;

/// The run that takes the place of a story.
#[derive(Clone, Debug)]
#[non_exhaustive]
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
    /// Decides what opens when `given` gets the seed and the servers of `changed`. With `None`, `changed` keeps its
    /// texts. `story` is the one that [`name_by_title`] names, which the page may have to download first.
    pub fn of(given: &Scenario, changed: &Scenario, story: Shipped, translate: fn(Text) -> String) -> Option<Variant> {
        let original = parse(story.text).ok()?.scenario;
        let is_same_run = |other: &Scenario| other.seed == changed.seed && other.servers == changed.servers;
        if is_same_run(given) || is_same_run(&original) || !is_told_by(given, &original) {
            return None;
        }
        let mut plain = changed.clone();
        plain.forget_texts();
        // A title such as "Split vote" is a claim, too.
        plain.title = translate(text!("Variant of “{title}”", title = Text::from(original.title.clone())));
        let is_cut = cut_at_impossible_step(&mut plain);
        Some(Variant { scenario: plain, name: story.name, original, is_cut })
    }

    /// Does the same in English, for a program that contains all stories.
    pub fn find(given: &Scenario, changed: &Scenario) -> Option<Variant> {
        Variant::of(given, changed, *scenarios::find(name_by_title(given)?)?, String::from)
    }
}

/// Removes the failed expectations from runs with many seeds, and returns true, if their scenario is a story of the
/// library. It adds all stories to a program.
pub fn ignore_story_expectations(scenario: &Scenario, samples: &mut [Sample]) -> bool {
    let Some(story) = name_by_title(scenario).and_then(scenarios::find) else { return false };
    let is_story = parse(story.text).is_ok_and(|original| is_told_by(scenario, &original.scenario));
    if is_story {
        for sample in samples {
            sample.problems.retain(|problem| problem.kind != ProblemKind::Expectation);
        }
    }
    is_story
}

/// Returns true if a scenario has the header of a story, and no text or expectation of its own. An experiment with the
/// story can have other actions and more clients.
fn is_told_by(scenario: &Scenario, story: &Scenario) -> bool {
    let header = |of: &Scenario| Scenario { seed: 0, servers: Vec::new(), clients: 0, steps: Vec::new(), ..of.clone() };
    header(scenario) == header(story) && remarks(scenario).all(|remark| remarks(story).any(|known| known == remark))
}

fn remarks(scenario: &Scenario) -> impl Iterator<Item = &Action> {
    scenario.steps.iter().flat_map(|step| &step.actions).filter(|action| action.is_remark())
}

/// Ends a script where the engine would halt it, such as at `restart S3` after another server has crashed. The servers
/// behave the same, but the run does not count as failed. Returns true if there is such a place.
fn cut_at_impossible_step(scenario: &mut Scenario) -> bool {
    let (run, _) = Run::played(scenario.clone(), MAX_EVENTS);
    let Some(failure) = run.failures().first() else { return false };
    match failure.action {
        Some(action) => {
            scenario.steps.truncate(failure.step + 1);
            scenario.steps[failure.step].actions.truncate(action);
        }
        None => scenario.steps.truncate(failure.step),
    }
    true
}

/// Returns the name of the only story that a scenario can be. It adds no text to a program.
pub fn name_by_title(scenario: &Scenario) -> Option<&'static str> {
    let wanted = hash_of_line(scenario.title.as_bytes());
    TITLES.iter().find(|(hash, _)| *hash == wanted).map(|(_, name)| *name)
}

/// The hash of each story's title, with its name.
static TITLES: [(u32, &str); SHIPPED.len() + BROKEN.len() + FIXES.len()] = titles(&[SHIPPED, BROKEN, FIXES]);

const fn titles<const COUNT: usize>(mut lists: &[&[Shipped]]) -> [(u32, &'static str); COUNT] {
    let mut titles = [(0, ""); COUNT];
    let mut index = 0;
    while let [list, other_lists @ ..] = lists {
        let mut list = *list;
        while let [story, others @ ..] = list {
            titles[index] = (hash_of_title(story.text.as_bytes()), story.name);
            index += 1;
            list = others;
        }
        lists = other_lists;
    }
    titles
}

const fn hash_of_title(mut text: &[u8]) -> u32 {
    loop {
        match text {
            [b'\n', b't', b'i', b't', b'l', b'e', b' ', title @ ..] => return hash_of_line(title),
            [_, rest @ ..] => text = rest,
            [] => panic!("each story has a title"),
        }
    }
}

const fn hash_of_line(mut text: &[u8]) -> u32 {
    let mut hash: u32 = 0;
    while let [byte, rest @ ..] = text
        && !matches!(*byte, b'\r' | b'\n')
    {
        hash = hash.wrapping_mul(31).wrapping_add(*byte as u32);
        text = rest;
    }
    hash
}

#[cfg(test)]
mod tests;

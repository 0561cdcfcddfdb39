//! The answers to frequent questions: a few sentences, and the moment of a run that shows them. They come from
//! `core/library/answers.txt`. Each claim is a predicate that holds at this moment, and the tests check it.

use raft_core::Time;

const TEXT: &str = include_str!("../answers.txt");

/// The answer to a frequent question.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Answer {
    /// Its name in the URL of its page.
    pub name: &'static str,
    /// The question.
    pub question: &'static str,
    /// Other wordings of the question, for the search.
    pub wordings: Vec<&'static str>,
    /// The answer in up to six sentences, which begin with its verdict.
    pub text: &'static str,
    /// The moment that shows it.
    pub moment: Moment,
    /// What many people think, after `Many people think that`.
    pub belief: &'static str,
    /// The reason why this is wrong.
    pub correction: &'static str,
    /// The moment that refutes it.
    pub refuted: Moment,
    /// The names of related answers.
    pub related: Vec<&'static str>,
}

/// A moment of a scenario.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Moment {
    /// The name of the scenario.
    pub scenario: &'static str,
    /// The simulated time.
    pub at: Time,
    /// The predicates that hold at this time.
    pub claims: Vec<&'static str>,
}

impl Answer {
    /// Returns true if this scenario shows the answer, or if the run with its fix does.
    pub fn shown_by(&self, scenario: &str) -> bool {
        self.moment.scenario.strip_suffix("-fixed").unwrap_or(self.moment.scenario) == scenario
    }
}

impl Moment {
    /// Returns the link that opens the run at this moment.
    pub fn link(&self) -> String {
        format!("#demo={}&at={}", self.scenario, self.at)
    }
}

/// Returns the first sentence of a text.
pub fn first_sentence(text: &str) -> &str {
    text.find(". ").map_or(text, |end| &text[..=end])
}

/// Returns all answers, the most frequent questions first.
pub fn answers() -> Vec<Answer> {
    let mut all: Vec<Answer> = Vec::new();
    for line in TEXT.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        // An indented line has a keyword and its value. Any other line is the name of the next answer.
        let Some((word, value)) = line.strip_prefix("  ").and_then(|line| line.split_once(' ')) else {
            all.push(Answer { name: line, ..Answer::default() });
            continue;
        };
        let Some(answer) = all.last_mut() else { continue };

        // After a line `many`, `run` and `expect` describe the moment that refutes the belief. A `run` resets the
        // claims of its moment, so it must come before its `expect` lines.
        let moment = if answer.belief.is_empty() { &mut answer.moment } else { &mut answer.refuted };
        match word {
            "ask" => answer.question = value,
            "also" => answer.wordings = value.split(", ").collect(),
            "say" => answer.text = value,
            "many" => answer.belief = value,
            "but" => answer.correction = value,
            "next" => answer.related = value.split(' ').collect(),
            "expect" => moment.claims.push(value),
            "run" => {
                // For example, `figure-8 at 438ms`.
                let (scenario, at) = value.split_once(" at ").unwrap_or((value, ""));
                let at = at.strip_suffix("ms").and_then(|at| at.parse().ok()).map_or(Time::ZERO, Time::millis);
                *moment = Moment { scenario, at, claims: Vec::new() };
            }
            _ => debug_assert!(false, "answers.txt: `{word}`"),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use raft_sim_engine::timeline::Timeline;
    use raft_sim_engine::world::World;
    use raft_sim_engine::world::node_host::Server;
    use raft_sim_explain::storyboard::Storyboard;
    use raft_sim_scenario::{parse, read_condition};

    use super::*;
    use crate::scenarios;

    #[test]
    fn each_claim_of_an_answer_holds_at_its_moment() {
        let mut wrong = Vec::new();
        for answer in answers() {
            for moment in [&answer.moment, &answer.refuted].into_iter().filter(|moment| !moment.scenario.is_empty()) {
                let name = format!("{}: {} at {}", answer.name, moment.scenario, moment.at);
                let Some(shipped) = scenarios::find(moment.scenario) else {
                    wrong.push(format!("{name}: there is no such scenario"));
                    continue;
                };
                let scenario = parse(shipped.text).expect("a shipped scenario reads").scenario;
                let mut run = Timeline::new(scenario.clone());
                run.seek(moment.at);
                for claim in &moment.claims {
                    match read_condition(claim, &scenario) {
                        Ok((predicate, _)) if run.run().world().holds(&predicate) => {}
                        Ok(_) => wrong.push(format!("{name}: `{claim}` does not hold")),
                        Err(error) => wrong.push(format!("{name}: `{claim}`: {error}")),
                    }
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    /// A link to a time shows all events of this time, including the steps that follow a caption at once.
    #[test]
    fn an_answer_at_the_time_of_a_stop_shows_the_faults_of_this_stop() {
        let faults = |world: &World| {
            let running: Vec<bool> = world.servers().iter().map(Server::is_up).collect();
            (world.network().cuts.clone(), running)
        };

        let mut wrong = Vec::new();
        for answer in answers() {
            for moment in [&answer.moment, &answer.refuted] {
                let Some(shipped) = scenarios::find(moment.scenario) else { continue };
                let scenario = parse(shipped.text).expect("a shipped scenario reads").scenario;
                let board = Storyboard::of(&Arc::new(scenario.clone()));
                let Some(stop) = board.stops.iter().rfind(|stop| stop.at.world().now() == moment.at) else { continue };

                let mut run = Timeline::new(scenario);
                run.seek(moment.at);
                if faults(run.world()) != faults(stop.at.world()) {
                    wrong.push(format!("{}: {} at {}", answer.name, moment.scenario, moment.at));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn each_answer_is_complete() {
        let all = answers();
        for answer in &all {
            assert_eq!(all.iter().filter(|other| other.name == answer.name).count(), 1, "{}", answer.name);
            assert!(answer.question.ends_with('?') && answer.text.ends_with('.'), "{}", answer.name);
            assert!(answer.text.split(". ").count() <= 6, "{} has more than six sentences", answer.name);
            assert!(!answer.moment.scenario.is_empty(), "{} has no moment", answer.name);
            assert_eq!(answer.belief.is_empty(), answer.refuted.scenario.is_empty(), "{}", answer.name);
            for related in &answer.related {
                assert!(
                    all.iter().any(|other| other.name == *related),
                    "{}: there is no answer `{related}`",
                    answer.name
                );
            }
        }
    }
}

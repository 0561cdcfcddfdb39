//! The scenarios that ship, and the search over them: by a question, a name of the paper, a symptom or a line of a log.
//!
//! - [`scenarios`]: the texts of all scenarios, compiled in.
//! - [`levels`]: the levels of the game.
//! - [`counterexamples`]: known runs in which a wrong rule violates a safety property.
//! - [`rule_topics`]: the rules that a scenario can switch off, by topic.
//! - [`catalogue`]: each scenario with its title, topic and sections of the paper.
//! - `stories`: the order of the stories, their key stops and their related items.
//! - `cover`: the picture of a story before it begins.
//! - `recognition`: the story from which a scenario comes.
//! - `variant`: the plain run that a story becomes with another seed or size.
//! - `trials`: the questions about performance of *Try this*, and their measurements.
//! - `bottleneck`: the answer to "Why are writes slow?", by experiment.
//! - `throughput`: the throughput of a load and a tie, for that answer and for comparisons.
//! - `companions`: the settings that belong to a load.
//! - `random_faults`: faults and their repairs for a live run.
//! - [`symptoms`]: the words with which people look for a scenario.
//! - [`answers`]: the answers to frequent questions, each with the moment of a run that shows it.
//! - [`search`]: what fits a question, the best first.
//! - [`forecast`]: the effect of the numbers of a real cluster.
//!
//! The page and `raftlab find` use the same catalogue and the same search.

pub mod scenarios;
pub mod levels;
pub mod counterexamples;
pub mod rule_topics;
pub mod catalogue;
pub mod stories;
pub mod cover;
pub mod recognition;
pub mod variant;
pub mod trials;
pub mod bottleneck;
pub mod throughput;
pub mod companions;
pub mod random_faults;
pub mod symptoms;
pub mod answers;
pub mod search;
pub mod forecast;
mod words;

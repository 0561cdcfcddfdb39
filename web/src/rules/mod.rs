//! The list of Raft's rules with their switches, and the two conflicting facts of a violation. Plain data; `view` and
//! `violation_card` show it.

pub mod expressions;
#[cfg(target_arch = "wasm32")]
mod expressions_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod first_difference;
#[cfg(target_arch = "wasm32")]
pub(crate) mod violation_card;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;
pub mod title_text;

use raft_core::{Index, Note, ServerId, Term, Time};
use raft_sim_engine::checks::lemmas::BrokenLemma;
use raft_sim_engine::checks::safety::{Conflict, SafetyProperty, Violation};
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{line, title, violations};
use raft_sim_scenario::text::Text;

use crate::drawing::emphasis::Fact;
use crate::state::rule_topics::TOPICS;

/// The rules of a topic.
pub fn rules_of(topic: usize) -> impl Iterator<Item = Bug> {
    TOPICS.get(topic).into_iter().flat_map(|(_, names)| names.iter()).filter_map(|name| Bug::find(name))
}

/// Returns the effect of a missing rule.
pub fn effect(bug: Bug) -> Text {
    match bug.row().breaks {
        Some(promise) => raft_sim_scenario::text!("{property} can be violated.", property = title(promise)),
        None => "The cluster can stop making progress.".into(),
    }
}

/// Returns true if a rule matches the search: all words occur in its texts, in English or in the reader's language.
pub fn is_found(bug: Bug, topic: &'static str, search: &str, said: impl Fn(&Text) -> String) -> bool {
    let row = bug.row();
    let shown = [title_text::title(bug).into(), row.rule.into(), row.instead.into(), effect(bug), topic.into()];
    let there = shown.iter().map(said).chain([row.name, row.section, row.seen].map(str::to_owned));
    let there = there.chain(shown.iter().map(Text::to_string)).collect::<Vec<_>>().join(" ").to_lowercase();
    search.to_lowercase().split_whitespace().all(|word| there.contains(word))
}

/// Returns the switched-off rules after one of them was switched.
pub fn switched(off: &[Bug], bug: Bug) -> Vec<Bug> {
    let mut all = off.to_vec();
    crate::state::toggle(&mut all, bug);
    all
}

/// A violation: two facts that contradict each other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ViolationFacts {
    /// The violated safety property.
    pub promise: SafetyProperty,
    /// The time of the violation.
    pub at: Time,
    /// The earlier fact and the later one.
    pub sides: [Side; 2],
    /// The lemmas that were broken before.
    pub before: Vec<Side>,
}

/// One of two conflicting facts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Side {
    /// The fact, in words.
    pub text: Text,
    /// The subject of the fact. It is emphasized when the fact is selected.
    pub fact: Option<Fact>,
    /// The time and the event that caused the fact, if they are still known.
    pub since: Option<(Time, u64)>,
}

impl ViolationFacts {
    /// Describes a violation, with the source of its two facts and the lemmas that were broken before.
    pub fn of(violation: &Violation, broken: &[BrokenLemma], records: &[Record]) -> ViolationFacts {
        let seen = |what: &dyn Fn(&What) -> bool| {
            records.iter().find(|record| what(&record.what)).map(|record| (record.at, record.event))
        };
        let itself = seen(&|what| matches!(what, What::Violates(other) if **other == *violation));
        let leads = |id: ServerId, of: Term| {
            seen(
                &|what| matches!(what, What::Decided(server, Note::Leads { term, .. }) if *server == id && *term == of),
            )
        };
        let applied = |index: Index| {
            seen(&|what| matches!(what, What::Applied { first, last, .. } if *first <= index && index <= *last))
        };
        let server = |id: ServerId| Some(Fact::Server(id));
        // The subject and the cause of the earlier fact, and of the later one.
        let (earlier, later) = match violation.clash {
            Conflict::TwoLeaders { term, first, second } => {
                ((server(first), leads(first, term)), (server(second), itself))
            }
            Conflict::LeaderRewrites { leader, .. } => {
                let mut until_then = records.iter().rev().filter(|record| record.at <= violation.at);
                let led = until_then
                    .find(|record| matches!(record.what, What::Decided(id, Note::Leads { .. }) if id == leader));
                ((server(leader), led.map(|record| (record.at, record.event))), (server(leader), itself))
            }
            Conflict::LogsDisagree { at, server: by } => ((Some(Fact::Entry(at)), None), (server(by), itself)),
            // Either of them can be the later one.
            Conflict::LeaderLacks { leader, term, entry, .. } => {
                ((Some(Fact::Entry(entry)), applied(entry.index)), (server(leader), leads(leader, term).or(itself)))
            }
            Conflict::StatesDiffer { index, server: by } | Conflict::AppliedDifferently { index, server: by, .. } => {
                ((None, applied(index)), (server(by), itself))
            }
            Conflict::DoneTwice { client, server: by, first, .. } => {
                ((Some(Fact::Client(client)), applied(first)), (server(by), itself))
            }
            Conflict::StaleRead { client, missed, .. } => {
                ((None, applied(missed)), (Some(Fact::Client(client)), itself))
            }
        };
        let [first, second] = text::conflict(&violation.clash);
        let sides = [(first, earlier), (second, later)].map(|(text, (fact, since))| Side { text, fact, since });
        let before =
            broken.iter().filter(|lemma| lemma.at <= violation.at).map(|lemma| broken_lemma(lemma, records)).collect();
        ViolationFacts { promise: violation.property(), at: violation.at, sides, before }
    }
}

/// Describes a broken lemma, with the first event at that time that concerns its server.
fn broken_lemma(lemma: &BrokenLemma, records: &[Record]) -> Side {
    let server = lemma.what.server();
    let then = records.iter().filter(|record| record.at == lemma.at);
    let mut of_it = then.filter(|record| server.is_none() || line(record).server == server);
    let since = of_it.next().map(|record| (record.at, record.event));
    Side { text: violations::lemma(&lemma.what), fact: server.map(Fact::Server), since }
}

#[cfg(test)]
mod tests;

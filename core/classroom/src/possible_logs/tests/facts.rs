//! Known terms and votes against a second model, in which each server has a last term and a vote in it.

use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use super::{Log, all_logs, check_run, newness, replicated};
use crate::possible_logs::Logs;

/// The last term of each server, and its vote in this term.
type Commitments = [(u8, Option<usize>); 3];

/// The maximum number of entries in a log.
const LENGTH: usize = 2;

/// Returns all logs that three servers can have with these facts.
fn states(facts: &Commitments) -> BTreeSet<Vec<Log>> {
    let mut all = BTreeSet::from([vec![Log::new(); 3]]);
    for term in 1..=facts.iter().map(|(last, _)| *last).max().unwrap_or_default() {
        let vote = |server: usize| facts[server].1.filter(|_| facts[server].0 == term);
        let acts = |server: usize| facts[server].0 >= term;
        let may_stand = |server: usize| acts(server) && vote(server).is_none_or(|vote| vote == server);
        let mut new = BTreeSet::new();
        for logs in &all {
            let older = |one: usize, other: usize| newness(&logs[one]) < newness(&logs[other]);
            let is_right = |server| vote(server).is_none_or(|vote| may_stand(vote) && !older(vote, server));
            if !(0..3).all(is_right) {
                continue;
            }
            new.insert(logs.clone());
            for leader in (0..3).filter(|leader| may_stand(*leader)) {
                let has_vote = |server: &usize| {
                    let stands = (0..3).any(|voter| vote(voter) == Some(*server));
                    let is_free = vote(*server).is_none_or(|vote| vote == leader);
                    *server == leader || acts(*server) && is_free && !stands && !older(leader, *server)
                };
                if (0..3).filter(has_vote).count() > 1 {
                    new.extend(led(logs, leader, term, &acts));
                }
            }
        }
        all = new;
    }
    all
}

/// Returns the logs after the term of a leader.
fn led(logs: &[Log], leader: usize, term: u8, acts: &dyn Fn(usize) -> bool) -> Vec<Vec<Log>> {
    let mut all = Vec::new();
    let mut own = logs[leader].clone();
    while own.len() <= LENGTH {
        all.extend(replicated(logs, leader, &own, acts));
        own.push(term);
    }
    all
}

#[test]
fn known_terms_and_votes_agree_with_an_exhaustive_search() {
    let logs = all_logs(3, LENGTH);
    let mut seed = 7_u64;
    let mut draw = |below: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (seed >> 33) % below
    };
    for _ in 0..effort::runs(25) {
        let facts: Commitments = core::array::from_fn(|_| {
            let (last, vote) = (draw(4) as u8 + 1, draw(5) as usize);
            (last, (vote < 3).then_some(vote))
        });
        let known = states(&facts);
        for nth in 0..logs.len().pow(3) {
            let terms =
                [nth / logs.len().pow(2), nth / logs.len() % logs.len(), nth % logs.len()].map(|n| logs[n].clone());
            let text = |(log, (last, vote)): (&Log, &(u8, Option<usize>))| {
                let mut words: Vec<String> = log.iter().map(u8::to_string).collect();
                words.extend(["term".into(), last.to_string()]);
                words.extend(vote.iter().flat_map(|vote| ["vote S".into(), (vote + 1).to_string()]));
                words.join(" ").replace("S ", "S")
            };
            let texts: Vec<String> = terms.iter().zip(&facts).map(text).collect();
            let found = Logs::read(texts.iter().map(String::as_str)).expect("logs").run();
            assert_eq!(found.is_ok(), known.contains(terms.as_slice()), "{texts:?}: {found:?}");
            if let Some(run) = found.ok().filter(|_| nth % 5 == 0) {
                check_run(&run.scenario);
            }
        }
    }
}

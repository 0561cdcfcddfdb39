//! Tests of client operations, retries and answers.

use super::*;
use crate::operation::Token;
use crate::property::SafetyProperty;

#[test]
fn operations_that_change_a_key_without_setting_it() {
    let request = |operation, to, by| Action::Request { operation, to, by };
    let append = Operation::Append { key: "x".into(), value: "abc".into() };
    check_action("append x abc", request(append.clone(), None, None));
    check_action("append x abc to S1 by C2", request(append, Some(S1), Some(ClientId(2))));
    check_action("delete x to leader", request(Operation::Delete { key: "x".into() }, Some(Who::Leader), None));
    check_mistake("append x", "2:16: a value such as 1 is missing");
    check_mistake("delete", "2:14: a key such as x is missing");
}

#[test]
fn keys_that_expire_and_fencing_tokens() {
    let request = |operation, by| Action::Request { operation, to: None, by };
    let lock = |owner| Operation::Lock { key: "job".into(), owner: ClientId(owner), ttl: Time::seconds(10) };
    check_action("lock job ttl 10s", request(lock(1), None));
    check_action("lock job ttl 10s by C2", request(lock(2), Some(ClientId(2))));
    let write = |ttl, token: bool| {
        let token = token.then(|| Token { key: "job".into(), index: None });
        request(Operation::SetWith { key: "x".into(), value: "1".into(), ttl, token }, None)
    };
    check_action("write x=1 ttl 500ms", write(Some(Time::millis(500)), false));
    check_action("write x=1 token job", write(None, true));
    check_action("write x=1 ttl 500ms token job", write(Some(Time::millis(500)), true));
    check_predicate("C2 holds job", Predicate::Holds(ClientId(2), "job".into()));
    check_mistake("lock job", "2:16: the time to live of the lock, such as \"ttl 10s\" is missing");
    check_mistake("write x=1 ttl 1s ttl 2s", "2:25: the word \"ttl\" is given twice");
    check_mistake("write x=1 ttl 0ms", "2:22: this time must be from 1ms to 86400s, not \"0ms\"");
    check_mistake("cas x 1 2 ttl 1s", "2:18: \"ttl\" is unexpected here: end the line before it");
}

#[test]
fn clients_that_are_paused() {
    check_action("pause C2", Action::PauseClient(ClientId(2)));
    check_action("resume C1", Action::ResumeClient(ClientId(1)));
    check_mistake("pause C9", "2:14: there is no client \"C9\" in this scenario: write \"clients 9\" in the header");
}

#[test]
fn retries() {
    check_action("retry C2", Action::Retry(ClientId(2)));
    check_mistake("retry", "2:13: a client such as C1 is missing");
    check_mistake("retry S1", "2:14: expected a client such as C1, found \"S1\"");
}

#[test]
fn conditions_about_the_past_are_checked_at_one_moment() {
    check_predicate("linearizable", Predicate::Linearizable);
    check_predicate("violated exactly-once", Predicate::Violated(SafetyProperty::ExactlyOnce));
    check_predicate("C2 got expired", Predicate::Got(ClientId(2), Got::Expired));
    let refused = "this condition can be checked at one moment only: write it after \"expect\", without \"within\"";
    check_mistake("expect linearizable within 1s", &format!("2:15: {refused}"));
    check_mistake("expect safe and not violated linearizability within 1s", &format!("2:15: {refused}"));
    check_refused("raft 1\nwhen quiet or linearizable", &format!("2:6: {refused}"));
}

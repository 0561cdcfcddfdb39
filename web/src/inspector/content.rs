//! The reason and the history of a card. Plain data.

use raft_sim_explain::inspect::{Explanation, Subject, add_older, explain_in};

use crate::state::playback::Playback;

/// Explains a subject at the present moment.
pub fn of(subject: Subject, playback: &Playback) -> Explanation {
    let mut explanation = explain_in(subject, playback.world(), playback.timeline());

    // A long run pushes its early events out of the timeline's records, but the event list keeps them.
    let listed = &playback.history.listed;
    // `place` is the number of a record in the whole run.
    let older = &listed[..listed.partition_point(|item| item.place < playback.first_record())];
    let mut latest_first = older.iter().rev().map(|item| &item.record);
    add_older(&mut explanation, subject, &mut latest_first, playback.world(), playback.timeline());
    explanation
}

#[cfg(test)]
mod tests {
    use raft_core::{Index, Position, ServerId, Term, Time};
    use raft_sim_scenario::parse;

    use super::*;

    #[test]
    fn each_card_keeps_its_history_in_a_long_run() {
        let text = "raft 1\nset heartbeat 5ms\nat 0ms timeout S1\nat 100ms crash S2";
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        let mut lines_at = |seconds| {
            while !playback.seek(Time::seconds(seconds)) {}
            Vec::from_iter(of(Subject::Cluster, &playback).history.into_iter().map(|line| line.text))
        };
        let early = lines_at(1);
        assert_eq!(early.last().expect("a line"), "S2 crashes.");
        assert_eq!(lines_at(60), early);
        assert!(playback.records()[0].at > Time::seconds(1));

        let no_op = Subject::Entry(Position { index: Index(1), term: Term(1) });
        for (subject, words) in [(Subject::Server(ServerId(2)), "S2 crashes."), (no_op, "Entry 1 is copied to")] {
            assert!(of(subject, &playback).history.iter().any(|line| line.text.starts_with(words)), "{words}");
        }
    }
}

//! The chapter to revisit after a wrong answer to an exam question.

use raft_sim_classroom::possible_logs::exam::{Proof, Question, QuestionKind};

/// The chapters, each with the names of the misconceptions and bugs that it is about.
const SUBJECTS: [(&str, &[&str]); 16] = [
    ("one-server", &["ack-before-fsync", "self-ack-before-fsync", "crash-truncates-to-commit"]),
    ("the-log", &["nack-sets-match"]),
    ("silent-leader", &["timer-reset-without-vote"]),
    ("a-majority", &["majority-of-running", "safe-only-on-all", "votes-counted-by-message"]),
    (
        "one-vote",
        &[
            "no-term-skipped",
            "two-leaders-in-a-term",
            "votes-twice",
            "vote-stays",
            "double-vote",
            "send-before-fsync",
            "term-not-persisted",
            "vote-not-persisted",
            "vote-reset-same-term",
        ],
    ),
    ("old-leader", &["terms-decrease", "old-term-counts", "keeps-term", "echoes-term", "stale-leader-ignored"]),
    (
        "leftover-entry",
        &[
            "logs-never-conflict",
            "index-only",
            "heartbeat-unchecked",
            "always-truncates",
            "keeps-tail",
            "never-deletes",
            "no-prev-check",
            "truncate-always",
            "commit-clamped-to-own-last",
            "heartbeat-commit-unclamped",
        ],
    ),
    ("old-answer", &["read-without-quorum", "lease-not-checked", "vote-ignores-lease"]),
    (
        "who-may-lead",
        &[
            "any-log-wins",
            "longer-log-wins",
            "last-term-only",
            "only-newest-wins",
            "equal-log-loses",
            "no-uptodate-check",
            "uptodate-by-length",
            "last-term-is-current-on-restart",
            "transfer-to-lagging",
        ],
    ),
    ("still-lost", &["majority-is-safe", "commit-old-term", "no-noop", "match-kept-across-terms"]),
    ("applied-twice", &["no-dedup"]),
    ("cheap-reads", &["read-before-current-term-commit"]),
    ("long-log", &["old-snapshot-installed", "snapshot-without-sessions"]),
    ("new-server", &["learner-never-votes", "campaign-with-unapplied-conf", "removed-leader-stays"]),
    ("returning-server", &["prevote-bumps-term", "prevote-ignores-lease"]),
    ("deaf-leader", &["no-check-quorum"]),
];

/// Returns the chapter about the misconception behind an answer, or else about the question's subject.
pub fn chapter_for(question: &Question, answer: usize) -> &'static str {
    let subject = match question.proof {
        Proof::Bug(name) => Some(name),
        _ => question.mistakes(answer).first().map(|mistake| mistake.name()),
    };

    subject.and_then(chapter_about).unwrap_or(match question.kind {
        QuestionKind::Winner => "who-may-lead",
        QuestionKind::Safe => "still-lost",
        QuestionKind::Reply if question.text.contains("RequestVote") => "who-may-lead",
        _ => "leftover-entry",
    })
}

fn chapter_about(subject: &str) -> Option<&'static str> {
    SUBJECTS.iter().find(|(_, subjects)| subjects.contains(&subject)).map(|(chapter, _)| *chapter)
}

#[cfg(test)]
mod tests {
    use raft_sim_classroom::possible_logs::exam::{Exam, Level, Misconception};

    use super::*;
    use crate::state::learning::course::Course;

    #[test]
    fn each_misconception_and_each_changed_rule_has_a_chapter() {
        let mut subjects = Misconception::ALL.map(Misconception::name).to_vec();
        for level in Level::ALL {
            for question in (0..10).flat_map(|seed| Exam::new(QuestionKind::Rule, level, 10, seed).sheet(0).questions())
            {
                if let Proof::Bug(name) = question.proof {
                    subjects.push(name);
                }
            }
        }
        let course = Course::first();
        for subject in subjects {
            assert!(chapter_about(subject).and_then(|chapter| course.number(chapter)).is_some(), "{subject}");
        }
    }
}

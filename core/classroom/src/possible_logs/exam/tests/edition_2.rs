//! The keys of edition 2 against the real core and an exhaustive search, and its links.

use super::super::super::LogTable;
use super::guessing::drawn;
use super::model::can_exist;
use super::*;

/// Returns the answer with a tick for each of these servers.
fn ticked(question: &Question, servers: impl Iterator<Item = ServerId>) -> usize {
    let (boxes, names) = (question.field.boxes(), servers.map(|server| server.to_string()).collect::<BTreeSet<_>>());
    names.iter().map(|name| 1 << boxes.iter().position(|other| other == name).expect("a box")).sum()
}

/// Checks the key of a question about logs. The key of a changed rule is the property that the run of its bug violates,
/// which the tests of the library check.
#[track_caller]
pub fn confirm(question: &Question) {
    let Question { kind, table, right, .. } = question;
    let messages = match &question.proof {
        Proof::Run(text) => play_text(text),
        Proof::Contradiction => return assert!(*right == 1 && !can_exist(&table.logs), "{question:?}"),
        _ => return assert_eq!(*kind, QuestionKind::Rule),
    };
    let found = match kind {
        // The last steps of the run expect the logs.
        QuestionKind::Possible => 0,
        QuestionKind::Winner => {
            let sent = messages.iter().filter(|sent| matches!(sent.message, Message::AppendEntries { .. }));
            ticked(question, sent.map(|sent| sent.from))
        }
        QuestionKind::Safe => {
            // Each server has been a candidate, and the run has shown that the next entry can be lost.
            let sent = messages.iter().filter(|sent| matches!(sent.message, Message::AppendEntries { .. }));
            let winners: BTreeSet<ServerId> = sent.map(|sent| sent.from).collect();
            let logs = || table.logs.servers.iter().filter(|row| winners.contains(&row.server)).map(|row| &row.log);
            assert!(table.logs.later_winners(&[]).is_empty());
            let first = logs().next().expect("a winner");
            (1..=first.len()).take_while(|length| logs().all(|log| log.starts_with(&first[..*length]))).count()
        }
        _ => replies(question, &messages),
    };
    assert_eq!(found, *right, "{question:?}");
    if *kind != QuestionKind::Possible {
        let answer = broadcast::before_newer_terms(table).answer();
        let origin = answer.unwrap_or_else(|reason| panic!("{}: {question:?}", reason.text)).origin;
        play_text(&origin.scenario);
    }
}

/// Checks the last request to each receiver against the question, and returns the answer that the core gives.
fn replies(question: &Question, messages: &[Envelope]) -> usize {
    let rows = &question.table.logs.servers;
    let sender = rows.iter().find(|row| question.text.starts_with(&row.server.to_string())).expect("a sender");
    let is_ticked = |row: &&ServerLog| {
        let request = messages.iter().rfind(|sent| sent.to == row.server).expect("a request");
        let asked = format!("from {} with term = {}, {}", request.from, request.term, fields(&request.message));
        assert!(question.text.contains(&asked), "{asked}: {question:?}");
        match (&messages.iter().rfind(|sent| sent.from == row.server).expect("a reply").message, &question.proof) {
            (_, Proof::Run(run)) if question.text.contains("exactly the log") => {
                run.contains(&format!("expect {} log = {}\n", row.server, super::super::super::run::shown(&sender.log)))
            }
            (Message::RequestVoteReply { refused }, _) => refused.is_none(),
            (reply, _) => matches!(reply, Message::AppendAccepted { .. }),
        }
    };
    ticked(question, rows.iter().filter(|row| row.server != sender.server).filter(is_ticked).map(|row| row.server))
}

fn mixed() -> Vec<Question> {
    Level::ALL.into_iter().flat_map(|level| drawn(&Exam::new(QuestionKind::Mixed, level, 50, 5), 0, 50)).collect()
}

/// A student's link has only a seed and numbers. If the questions of a seed change, old links get wrong points.
#[test]
fn a_seed_gives_the_same_questions_in_each_version_and_their_keys_hold() {
    let mut all = String::new();
    for question in mixed() {
        confirm(&question);
        let bug = if let Proof::Bug(name) = question.proof { name } else { "" };
        all += &format!("{} {bug} {} {:?}\n", question.table.link(), question.right, question.wrong);
    }
    assert_eq!(Digest::of(&all.as_bytes()), 17_440_581_744_271_899_624);
}

#[test]
fn the_exhaustive_search_finds_a_run_only_to_possible_logs() {
    for (logs, is_possible) in
        [("1|2|1", true), ("1|2|3", false), ("1|2 3|2 4", true), ("1 2|1 3|1 4", false), ("1 2|1 1 2|1", false)]
    {
        assert_eq!(can_exist(&Logs::read([logs]).expect("logs")), is_possible, "{logs}");
    }
    for question in drawn(&Exam::new(QuestionKind::Possible, Level::Hard, 10, 5), 0, 10) {
        assert_eq!(can_exist(&question.table.logs), question.right == 0, "{question:?}");
    }
}

#[test]
fn a_sheet_has_each_rule_once_and_those_of_its_level_first() {
    let all = |level| Exam::new(QuestionKind::Rule, level, 100, 5).sheet(0).questions();
    let links = |questions: &[Question]| questions.iter().map(Question::link).collect::<BTreeSet<_>>();
    let first: Vec<Question> = Level::ALL.into_iter().flat_map(|level| all(level)[..12].to_vec()).collect();
    assert_eq!(links(&first).len(), 36);
    assert_eq!(links(&all(Level::Hard)), links(&first));
}

#[test]
fn own_logs_get_their_key_or_the_reason_why_they_have_none() {
    let figure_8 = "1 2; 1 2; 1 2; 1; 1 3";
    for (text, expected) in [
        ("possible=1; 2; 1", "A"),
        ("possible=#logs=1_2_1&no-op", "B"),
        ("winner=(a) 1 1; (b) 1 2; (c) 1", "(a) and (b)"),
        ("winner=S2: 1 1; S5: 1 2 down; S7: 1", "S2"),
        ("winner=1 down; 1 down; 1", "No server"),
        (&format!("safe={figure_8}"), "index 1"),
        (&format!("safe={figure_8} down"), "index 2"),
        ("safe=1 2 4 | 1 2 2 5 | 1 2 2 5 | 1 3 | 1", "index 1"),
        ("safe=1 down; 1 down; 1", "too many servers are down"),
        ("winner=1; 2; 3", "these logs are impossible"),
        ("possible=S1: 1 1 leader term 1; S2: 1 2; S3: 1 2", "B"),
        (
            "winner=S1: 1 1 leader term 1; S2: 1 2; S3: 1 2",
            "S1 does not lead the newest term: S2 has term 2. Leave out",
        ),
        ("reply=1", "\"reply\" is no question about logs"),
        ("safe", "the question has no logs"),
        ("safe=1 x", "log 1: \"x\" is not a term"),
    ] {
        let found = OwnQuestion::read(text).map(|own| own.question().field.words(own.question().right));
        assert!(found.as_ref().map_or_else(|why| why.starts_with(expected), |it| it == expected), "{text}: {found:?}");
    }
    assert!(OwnQuestion::new(QuestionKind::Rule, &LogTable::read(["1"]).expect("a log")).is_err());
}

#[test]
fn an_own_question_states_the_premises_of_its_key() {
    let text = |logs: &str| OwnQuestion::read(logs).expect(logs).question().text.clone();
    assert!(text("possible=a: 1 1 leader term 1; b: 1 2; c: 1 2").starts_with("a leads the newest term."));
    assert!(text("winner=1 term 2 vote S2; 1 term 2 vote S2; 1").contains("in any later term"));
}

#[test]
fn only_possible_logs_have_an_old_leader() {
    for (logs, has_old_leader) in [
        ("1 1 leader term 1; 1 2; 1 2", true),
        ("1 leader term 1; 1 1; 1 term 2", true),
        ("1 2 leader; 1 2; 1 1", false),
        ("1 leader term 1; 2; 3", false),
    ] {
        let table = LogTable::read([logs]).expect("a table");
        assert_eq!(table.old_leader().is_some(), has_old_leader, "{logs}");
        if has_old_leader {
            assert!(
                table.answer().is_err_and(|why| why.text.starts_with("S1 does not lead the newest term")),
                "{logs}"
            );
        }
    }
}

#[test]
fn a_link_that_is_cut_or_of_another_exam_gets_no_points() {
    let mut exam = Exam::new(QuestionKind::Winner, Level::Easy, 3, 7);
    assert_eq!(exam.link(), "#exam=2.winner.easy.3.7");
    let without_own = exam.clone();
    exam.own.push(OwnQuestion::read("safe=(a) 1 1; (b) 1 1 leader; (c) 1").expect("a question"));
    assert_eq!(Exam::read(&exam.link()).as_ref(), Ok(&exam));
    let mut sheet = exam.sheet(12);
    sheet.answers = vec![Some(2), None, Some(0), Some(7)];
    let link = sheet.link();
    assert!(link.starts_with("#sheet=2.winner.easy.3.") && link.contains(".12.02xx0007."), "{link}");
    assert_eq!(Sheet::read(&format!("<https://example.org/{link}.>")), Ok(sheet));
    assert!(exam.grade(&link).is_ok_and(|marks| marks.points > 0));
    assert!((0..link.len()).all(|end| Sheet::read(&link[..end]).is_err()));
    let first_edition = Exam::read("winner.easy.3.7").expect("an exam");
    for (exam, link, error) in [
        (&first_edition, link.clone(), "the sheet has the questions 2.winner.easy.3, and the exam has winner.easy.3"),
        (&without_own, link.clone(), "the sheet and the exam differ in the instructor's own logs"),
        (&exam, link.replace(".12.", ".13."), "the sheet is not from the exam with seed 7"),
        (&exam, link.replace("0007.", "0020."), "the link is incomplete or damaged"),
        (&exam, link.replace("02xx", "02xy"), "the link is incomplete or damaged"),
    ] {
        assert!(exam.grade(&link).is_err_and(|why| why.starts_with(error)), "{link}: {:?}", exam.grade(&link));
    }
    for (link, error) in [
        ("rule.easy.3.7", "\"rule\" is no kind"),
        ("2.rule.easy.37.7", "the kind rule has only 36 questions"),
        ("2.safe.easy.0.7", "\"0\" is no number of questions"),
        ("2.safe.easy.7", "\"2.safe.easy.7\" is no exam"),
        ("2.safe.easy.1.abc.7", "the link is incomplete or damaged"),
    ] {
        assert!(Exam::read(link).is_err_and(|why| why.starts_with(error)), "{link}");
    }
}

#[test]
fn the_introduction_of_a_sheet_does_not_deny_the_subject_of_a_question() {
    let [mixed, rules] = [QuestionKind::Mixed, QuestionKind::Rule].map(|it| Exam::new(it, Level::Hard, 12, 1).sheet(0));
    assert!(rules.questions().iter().any(|question| question.text.contains("snapshot")));
    assert!(!rules.rules().contains("snapshot") && !rules.rules().contains("row"));
    assert!(mixed.rules().ends_with("only a question without logs can be about snapshots or membership changes."));
}

#[test]
fn the_report_of_a_student_starts_with_the_points_and_hides_the_seed() {
    let exam = Exam::new(QuestionKind::Rule, Level::Easy, 3, 918_273);
    let mut sheet = exam.sheet(4);
    sheet.answers[0] = Some(sheet.questions()[0].right);
    let report = crate::exam_files::report_page(&exam.grade(&sheet.link()).expect("its sheet"), "Ada <3", "");

    let (top, questions) = report.split_once("<section>").expect("a question");
    assert!(top.contains("<h1>Report for Ada &lt;3, sheet 4-") && top.contains("1 of 3 right"), "{top}");
    assert_eq!(questions.matches("The student chose").count(), 1);
    assert!(!report.contains("918273"));
}

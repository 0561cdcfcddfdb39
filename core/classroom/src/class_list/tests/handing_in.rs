//! Tests of the owner and the order of solutions: replies, several tries, and times.

use raft_sim_engine::world::rng::Chance;

use super::*;
use crate::possible_logs::exam::{Exam, Level, QuestionKind};

#[test]
fn words_beside_a_link_name_no_student() {
    let links = Links::new();
    for (text, expected) in [
        ("First try: {1}\nCorrected: {2}\n", " 1+2"),
        ("Ada: {1}\nsecond try: {2}\nBen: {1}\n", "Ada 1+2, Ben 1"),
        ("Ada\nMy answers:\n{1}\nBen\nMy answers:\n{2}\n", "Ada 1, Ben 2"),
        ("My answers: {1}\nMy answers: {2}\n", " 1,  2"),
        ("My Nguyen: {1}\nSok Try: {2}\nVan: {1}\n", "My Nguyen 1, Sok Try 2, Van 1"),
        ("我的答案：{1}\n更正：{2}\n", " 1+2"),
        ("Hi,\nsee {1}\nThanks,\n\nOn Monday, Ms Lee wrote:\n> Ada: {2}\n", "see 1"),
        ("From: Ada <a@x.org>\n\nBen: {1}\nEve: {2}\n", "Ada 1+2"),
        ("From: Lee <l@x.org>\n\nName,Link\nBen,{1}\nEve,{2}\n", "Ben 1, Eve 2"),
        (
            "From: Lee <l@x.org><br><table><tr><td><p>Imię</p></td><td><p>Link</p></td></tr>\
             <tr><td><p>Ben<o:p></o:p></p></td><td><p>{1}</p></td></tr><tr><td><p>Eve</p></td><td><p>{2}</p></td></tr></table>",
            "Ben 1, Eve 2",
        ),
        ("Fra: Ada <a@x.org>\nEmne: Raft\n\n{1}\n\nFra: Ben <b@x.org>\nEmne: Raft\n\n{2}\n", "Ada 1, Ben 2"),
        ("From: Ada <a@x.org>\nReply-To: all@x.org\nTo: all@x.org\n\n{1}\n", "Ada 1"),
        ("Name,Answer\nAda,\"Hi\nFrom: a@x.org\n{1}\"\nBen,{2}\n", "Ada 1, Ben 2"),
        (
            "Homework 3\n\nFrom: Ada <a@x.org>\n\n{1}\n> Link: {2}\n\nFrom: Ben <b@x.org>\n\nSorry.\n",
            "Ada 1, Ben `cannot read a mail: it has no link of its own, only \"Sorry.\"`",
        ),
        (
            "From: Lee <l@x.org>\nTo: a@x.org\nDate: 1 Dec 2026\n\n{1}\n\nFrom: Ada <a@x.org>\nDate: 2 Dec 2026\n\n{2}\n",
            "Lee 1, Ada 2",
        ),
    ] {
        assert_eq!(links.summary_of(&links.fill(text)), expected, "{text}");
    }
}

#[test]
fn times_give_the_order_of_a_students_solutions() {
    let links = Links::new();
    for (text, expected) in [
        ("Timestamp,Name,Link\n2026-12-02 9:00,Ada,{1}\n2026-12-01 10:00,Ada,{2}\n", "Ada 2+1"),
        ("12/1/2026 1:00 PM,Ada,{1}\n12/1/2026 11:00 AM,Ada,{2}\n", "Ada 2+1"),
        ("提交时间,姓名,链接\n2026年12月10日 9:00,李雷,{1}\n2026年12月9日 9:00,李雷,{2}\n", "李雷 2+1"),
        ("Start time,Completion time,Name,Link\n46358.1,46358.9,Ada,{1}\n46358.2,46358.3,Ada,{2}\n", "Ada 2+1"),
        ("Début,Fin,Name,Link\n46358.3,46358.4,Ada,{1}\n46358.1,46358.2,Ada,{2}\n", "Ada 2+1"),
        ("Due date,Name,Link\n2026-12-02,Ada,{1}\n2026-12-01,Ada,{2}\n", "Ada 1+2"),
        ("Name,Link\nAda,{1}\nAda,{2}\nAda,{1}\n", "Ada 2+1"),
        ("Date,Name,Link\n2026-12-03,Ada,{1}\n2026-12-02,Ada,{2}\n2026-12-01,Ada,{1}\n", "Ada 2+1"),
    ] {
        assert_eq!(links.summary_of(&links.fill(text)), expected, "{text}");
    }
}

#[test]
fn a_doubt_about_the_owner_gets_a_note_and_drops_no_link() {
    let links = Links::new();
    let read = |text: &str| Roster::read(&links.fill(text));
    let in_file = |text: &str, account| Roster::from_iter(read(text).of_owner("Ada", account));
    for (roster, students, words) in [
        (read("From: Ada <a@x.org>\n\nBen: {1}\nEve: {2}\n"), 1, "the work of Ada, although they stand beside"),
        (read("From: Ada <a@x.org>\n\nSee below.\n> {1}\n> {2}\n"), 1, "whose work they are: Ada."),
        (in_file("Ben: {1}\nEve: {2}\n", "ada_1"), 1, "different names: Ben; Eve."),
        (read("Ada, here: {1}\nBen, mine: {2}\n"), 2, "Check these rows"),
        (read("Ada: {1}\nAda: {2}\n"), 1, "by their name alone"),
        (read("{1}\nAda\n{2}\nBen\n"), 3, "Check these rows: number 1; Ada; Ben."),
        (read("Name,Email,Link\nAda,t@x.org,{1}\nBen,t@x.org,{2}\n"), 2, "share t@x.org"),
        (read("Name,Link,Comment\nAda,{1},\nBen,,{2}\n"), 2, "“Comment” count for: Ben."),
        (in_file("Ben: {1}\nEve: {2}\n", ""), 2, "“Ada” is read as a class list"),
    ] {
        let roster = roster.merged();
        let count: usize = roster.students.iter().map(|student| student.submission.solutions.len()).sum();
        assert_eq!((roster.students.len(), count), (students, 2), "{words}");
        assert!(matches!(&roster.notes[..], [note] if note.contains(words)), "{words}: {:?}", roster.notes);
    }
}

/// Returns the link of a student's sheet with this number of right answers.
fn sheet(exam: &Exam, student: u32, right: usize) -> String {
    let mut sheet = exam.sheet(student);
    let answer = |(position, key): (usize, usize)| Some(if position < right { key } else { usize::from(key == 0) });
    sheet.answers = sheet.questions().iter().map(|question| question.right).enumerate().map(answer).collect();
    format!("https://example.org/{}", sheet.link())
}

fn exam() -> Exam {
    Exam::new(QuestionKind::Rule, Level::Easy, 4, 7)
}

fn graded(exam: &Exam, text: &str) -> Vec<Row> {
    let mut results = Results::default();
    for student in Roster::read(text).merged().students {
        results.add_answers(exam, &student.submission);
        results.attribute_to(&student);
    }
    results.rows().to_vec()
}

#[test]
fn the_reason_says_if_no_time_shows_the_latest_sheet() {
    let exam = exam();
    let [early, late] = [3, 4].map(|right| sheet(&exam, 1, right));
    for (first, second, is_unclear) in [
        ("2026-12-01", "2026-12-02", false),
        ("", "", true),
        ("1/2/2026", "2/1/2026", true),
        ("1.2.26", "1.2.26", true),
    ] {
        let rows = graded(&exam, &format!("Date,Name,Link\n{first},Ada,{early}\n{second},Ada,{late}\n"));
        let doubt = if is_unclear { "; no time shows which is the latest: link 1 has 3 right" } else { "" };
        assert_eq!(rows[0].reason(), format!("4 of 4 right on sheet 1; link 2 of 2{doubt}"), "{first}");
    }
}

#[test]
fn a_note_names_the_student_with_two_sheets_or_a_damaged_link() {
    let exam = exam();
    let [first, second] = [1, 2].map(|student| sheet(&exam, student, 3));
    for (other, expected) in [(&*second, "Ada are for the sheets 1, 2"), (&first[..first.len() - 1], "work of Ada")] {
        let mut results = Results::default();
        results.add_answers(&exam, &ClassList::read(&format!("Ada: {first}\nAda: {other}\n")).submissions[0]);
        assert!(matches!(&results.notes()[..], [note] if note.contains(expected)), "{:?}", results.notes());
    }
}

#[test]
fn of_equal_solutions_the_latest_one_with_the_most_answers_counts() {
    let text = "raft 1\nservers 3\ngoal S1 is leader\nat 0ms ask text \"Why?\"";
    let exercise = Exercise::new(parse(text).expect("a scenario").scenario).expect("it has a goal");
    let solution = |answer: &&str| Solution::Text(format!("{text}{answer}\nat 1ms timeout S1\n"));
    for (answers, expected) in
        [(["", " = late"], "late"), ([" = early", " = late"], "late"), ([" = early", ""], "early")]
    {
        let mut results = Results::default();
        results
            .add(&exercise, &Submission { solutions: answers.iter().map(solution).collect(), ..Submission::default() });
        assert_eq!(results.rows()[0].written.answers, [expected]);
    }
}

const LABELS: [&str; 7] =
    ["", "Here are my answers:\n", "First try: ", "Raft homework, part B: ", "Voilà ", "作业：", "I think, see\n\n"];
const SIGNATURES: [&str; 4] =
    ["", "Best regards\nA student\n", "-- \nMSc, year 2 | lab@x.org\n", "Sent from my phone\n"];
const QUOTATIONS: [&str; 7] = [
    "",
    "On Monday, Lee wrote:\n> Your sheet:\n> LINK\n",
    "On 1 Dec 2026, at 9:00, Lee <lee@x.org> wrote:\n\nModel answers: LINK\n",
    "-----Original Message-----\nFrom: Lee <lee@x.org>\nSent: 1 December 2026 9:00\n\nEve: LINK\n",
    "Von: Lee\nGesendet: 1. Dezember 2026\n\nLINK\n",
    "------ 原始邮件 ------\n发件人：Lee <lee@x.org>\n主题：作业\n\nLINK\n",
    "> From: Eve <eve@x.org>\n> Subject: look\n>\n>> LINK\n",
];

#[test]
fn each_sender_gets_the_points_of_the_latest_own_link() {
    const STUDENTS: u32 = 3;
    let exam = exam();
    let foreign = sheet(&exam, 9, 4);
    for seed in 0..effort::runs(5_000) {
        let chance = &mut Chance::new(seed);
        let mut mails = Vec::new();
        let mut expected = Vec::new();
        for student in 1..=STUDENTS {
            let mut points = 0;
            for day in 2..3 + chance.below(3) {
                let mut mail = format!(
                    "From: Student {student} <s{student}@x.org>\nTo: Lee <lee@x.org>\nDate: {day} Dec 2026\n\nHi,\n"
                );
                // A later mail can be a question without a link.
                for _ in 0..u64::from(day == 2) + chance.below(3) {
                    points = chance.below(4) as usize;
                    mail += &format!("{}{}\n", chance.pick(&LABELS), sheet(&exam, student, points));
                }
                mail +=
                    &format!("{}\n{}\n", chance.pick(&SIGNATURES), chance.pick(&QUOTATIONS).replace("LINK", &foreign));
                mails.insert(chance.below(mails.len() as u64 + 1) as usize, mail);
            }
            expected.push((format!("Student {student}"), Some(points)));
        }

        let text = mails.concat();
        let result = |row: &Row| (row.name.clone(), row.marks.as_ref().map(|marks| marks.points));
        let mut found: Vec<_> = graded(&exam, &text).iter().map(result).collect();
        // A mail without a link may forward that of Eve, who then gets a row.
        found.retain(|(name, _)| name != "Eve");
        found.sort();
        assert_eq!(found, expected, "{text}");
    }
}

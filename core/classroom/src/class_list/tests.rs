//! Tests of class lists from forms, learning platforms, spreadsheets and mails.

mod handing_in;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::parse;

use super::*;
use crate::exercise::Exercise;

/// Returns an address with the solution that has this title.
fn link(title: char) -> String {
    let text = format!("raft 1\ntitle {title}\nservers 3\nat 1ms timeout S1\nat 2ms crash S1\n");
    let scenario = parse(&text).expect("a scenario").scenario;
    format!("https://example.org/raft/{}", encode(&scenario, &View::default()))
}

/// Two links, created once because packing takes time.
struct Links([String; 2]);

impl Links {
    fn new() -> Links {
        Links(['1', '2'].map(link))
    }

    /// Replaces `{1}` with the first link.
    fn fill(&self, text: &str) -> String {
        text.replace("{1}", &self.0[0]).replace("{2}", &self.0[1])
    }

    /// Returns the names with the numbers of their solutions: `Ada 1, Eve -`.
    fn summary_of(&self, text: &str) -> String {
        let number = |solution: &Solution| match solution {
            Solution::Text(_) => "text".to_string(),
            // A line end can remove the start of an address.
            Solution::Link(link) => match self.0.iter().position(|known| known.ends_with(&**link)) {
                Some(place) => (place + 1).to_string(),
                None => format!("`{link}`"),
            },
        };
        let submissions = ClassList::read(text).submissions;
        let summary = submissions.iter().map(|Submission { name, solutions, .. }| match &**solutions {
            [] => format!("{name} -"),
            all => format!("{name} {}", all.iter().map(number).collect::<Vec<_>>().join("+")),
        });
        summary.collect::<Vec<_>>().join(", ")
    }
}

#[test]
fn each_student_of_a_list_keeps_name_and_solution() {
    let (links, mut wrong) = (Links::new(), String::new());
    for (kind, text, expected) in LISTS {
        let summary = links.summary_of(&links.fill(text));
        if summary != *expected {
            wrong += &format!("{kind}: {summary}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

const LISTS: &[(&str, &str, &str)] = &[
    ("names before links", "Ada {1}\nBen {2}\n", "Ada 1, Ben 2"),
    ("links alone", "{1}\n{2}\n", " 1,  2"),
    ("a link without an address", "Ada: #demo=two-leaders\n", "Ada `#demo=two-leaders`"),
    ("CSV without a header", "Ada,{1}\nBen,{2}\nEve,\n", "Ada 1, Ben 2, Eve -"),
    ("CSV with a header and more columns", "Name,Link,Points\nAda,{1},3\nEve,,0\n", "Ada 1, Eve -"),
    ("the links first", "Link;Name\n{1};Ada\n;Eve\n", "Ada 1, Eve -"),
    ("the hint of Excel", "sep=;\r\nName;Link\r\nAda;{1}\r\n", "Ada 1"),
    ("quotes", "\"Name\",\"Link\"\n\"Example, Ada\",\"{1}\"\n\"O\"\"Hara\",\"{2}\"\n", "Example, Ada 1, O\"Hara 2"),
    ("a comma in a name without quotes", "Name,Link\nExample, Ada,{1}\nBen,{2}\n", "Example, Ada 1, Ben 2"),
    ("family and given names", "Surname,First name,Link\nExample,Ada,{1}\n", "Ada Example 1"),
    (
        "a form",
        "Timestamp,Email address,Your name,Link to your solution\n\
         2026/12/01 10:00:01,ada@example.org,Ada,{1}\n2026/12/01 10:02:11,ben@example.org,Ben,{2}\n",
        "Ada 1, Ben 2",
    ),
    (
        "a form that asks for no name",
        "Timestamp,Email address,Link,Comment\n10:00:01,ada@example.org,{1},It was fun\n10:02:11,ben@example.org,,\n",
        "ada@example.org 1, ben@example.org -",
    ),
    (
        "lines above a table with answers as HTML",
        "# Exported today\n# by the course\nFull name,Email address,Text\nAda,a@example.org,<p>See {1}</p>\n\
         \n   \nBen,b@example.org,\nZoe,z@example.org,<p>Here:&nbsp;{2}</p>\n",
        "Ada 1, Ben -, Zoe 2",
    ),
    (
        "a German form",
        "Zeitstempel;E-Mail-Adresse;Vorname;Nachname;Lösung\n01.12.2026 10:00;a@example.org;Zoë;Müller;{1}\n",
        "Zoë Müller 1",
    ),
    ("a Chinese form", "提交时间,姓名,链接\n2026-12-01,王小明,{1}\n2026-12-01,李雷,\n", "王小明 1, 李雷 -"),
    (
        "answers as HTML",
        "Identifier,Full name,Status,Online text\n\
         Participant 1,Ada,Submitted,\"<p dir=\"\"ltr\"\"><a href=\"\"{1}\"\">my solution</a></p>\"\n\
         Participant 2,Eve,No submission,\n",
        "Ada 1, Eve -",
    ),
    (
        "grades with a row of possible points",
        "Student,ID,Section,Exercise 1\n    Points Possible,,,10\n\"Example, Ada\",17,A,{1}\n",
        "Example, Ada 1",
    ),
    (
        "two columns like those of a grading worksheet",
        "Time,Name,Email,Student ID,Group,Partner (name),Partner (email),Link\n\
         2026-12-01 15:00,Ada,a@example.org,1000017,A,,,{1}\n2026-12-01 15:01,Ben,b@example.org,1000042,A,,,{2}\n",
        "Ada 1, Ben 2",
    ),
    (
        "words and a colon before a link, as in a chat",
        "Timestamp,Email Address,Link\n12/1/2026 15:00:05,a@example.org,My solution: {1}\n\
         12/1/2026 15:01:05,b@example.org,My solution: {2}\n",
        "a@example.org 1, b@example.org 2",
    ),
    ("tags in a wrong order", "Name,Link\nAda,{1}\nBen,x   <blockquote></td></blockquote>\n", "Ada 1, Ben `x`"),
    (
        "a link in a cell of two rows",
        "<table><tr><th>Name</th><th>Link</th></tr><tr><td>Ada</td><td rowspan=\"2\"><a href=\"{1}\">{1}</a></td></tr>\
         <tr><td>Ben</td></tr></table>",
        "Ada 1, Ben 1",
    ),
    (
        "teams",
        "Email,Member 1 (full name),Member 2 (full name),Member 3 (optional),Link\n\
         a@example.org,Ada,Ben,,{1}\ne@example.org,Eve,Kim,Zoe,{2}\n",
        "Ada 1, Ben 1, Eve 2, Kim 2, Zoe 2",
    ),
    (
        "numbered questions",
        "Question 1: your name,Question 2: your tutor,Question 3: link\nAda,Lee,{1}\nBen,Lee,{2}\n",
        "Ada 1, Ben 2",
    ),
    (
        "mails with one Reply-To",
        "From: Ada <a@example.org>\nReply-To: Course <raft@example.org>\n\n{1}\n\n\
         From: Ben <b@example.org>\nReply-To: Course <raft@example.org>\n\n{2}\n",
        "Course (a@example.org) 1, Course (b@example.org) 2",
    ),
    ("a title above the header", "Exercise 3,,\n,,\nName,Link,Points\nAda,{1},\nBen,{2},\n", "Ada 1, Ben 2"),
    ("entities", "Name,Link\nJ&uuml;rgen &amp; Zo&#235;,{1}\n", "Jürgen & Zoë 1"),
    ("tabs of a copied table", "Name\tLink\nAda\t{1}\nEve\t\n", "Ada 1, Eve -"),
    ("a table in Markdown", "| Name | Link |\n|---|---|\n| Ada | {1} |\n| Eve | |\n", "Ada 1, Eve -"),
    ("a list in Markdown", "# Exercise\n\n- [Ada]({1})\n- **Ben**: [solution]({2})\n", "Ada 1, Ben 2"),
    ("numbers and dashes", "1. Ada – {1}\n2) Ben = {2}\n", "Ada 1, Ben 2"),
    ("names above links", "Ada\n{1}\n\nBen\n{2}\n", "Ada 1, Ben 2"),
    ("line ends of an old Mac", "Ada: {1}\rEve:\rBen: {2}\r", "Ada 1, Eve -, Ben 2"),
    ("a column that only sounds like a name", "Email,Last modified,Link\na@example.org,today,{1}\n", "a@example.org 1"),
    ("a student without a link", "Ada: {1}\nEve:\nBen: {2}\n", "Ada 1, Eve -, Ben 2"),
    (
        "mails",
        "From: Ada Example <ada@example.org>\nDate: today\nSubject: exercise\n\nHello, here is my solution:\n{1}\n\
         Best regards\n\nFrom: Ben <ben@example.org>\nSubject: exercise\n\n{2}\n",
        "Ada Example 1, Ben 2",
    ),
    ("one mail", "Hello,\nhere is my solution:\n{1}\nBest regards\nAda\n", " 1"),
    ("only the head", "Name,Email,Link\r\n", ""),
    (
        "a name beside two rows",
        "<table><tr><th colspan=2>Homework</th></tr><tr><th>Name</th><th>Try</th><th>Link</th></tr><tr><td rowspan=2>Ada</td><td>1</td>\
         <td>{1}</td></tr><tr><td>2</td><td>{2}</td></tr><tr><td colspan=\"2\">Eve</td><td>{2}</td></tr></table>",
        "Ada 1+2, Eve 2",
    ),
    ("a page", "<table><tr><th>Name</th><th>Link</th></tr><tr><td>Ada</td><td>{1}</td></tr></table>", "Ada 1"),
    ("two solutions of one student", "Name,Link 1,Link 2\nAda,{1},{2}\n", "Ada 1+2"),
    ("a link in the feedback", "Name,Feedback,Link\nAda,{2},{1}\nBen,{2},\n", "Ada 1, Ben -"),
    ("a link in the wrong field", "Name,Link,Comment\nAda,{1},\nBen,,{2}\n", "Ada 1, Ben 2"),
    ("a link in a heading", "name,id,Solve {2} again\nAda,4711,{1}\nBen,4712,\n", "Ada 1, Ben -"),
    ("a link in the title", "Task,#demo=two-leaders\nName,Link\nAda,{1}\n", "Ada 1"),
    (
        "Moodle's worksheet in Danish, without online texts",
        "Id,Fulde navn,Status,Karakter,Maks,Ændret (aflevering),Ændret (karakter),Kommentar\n\
         Deltager 1,Ada,Afleveret,,10,1. december 2026 15:00,-,Se {2}\nDeltager 2,Ben,Intet,,10,-,-,\n",
        "Ada -, Ben -",
    ),
    ("a surname beside a name", "Name,Surname,Link\nAda,Berg,{1}\nAda,Lund,{2}\n", "Ada Berg 1, Ada Lund 2"),
    ("an unknown heading for it", "Name,Efternavn,Link\nAda,Berg,{1}\nAda,Lund,{2}\n", "Ada (Berg) 1, Ada (Lund) 2"),
    ("the name of a tutor", "Tutor's name,Your name,Link\nLee,Ada,{1}\nLee,Ben,{2}\n", "Ada 1, Ben 2"),
    ("a chat", "1.12.26, 9:05 - Ada: mine\n{1}\n1.12.26, 9:07 - +1 555: late, sorry {2}\n", "Ada 1, +1 555 2"),
    (
        "names above times",
        "Ada\n Monday at 9:05 AM\nhere\n{1}\n9:06\n{2}\nBen\n Today at 1:00 PM\n{2}\n",
        "Ada 1+2, Ben 2",
    ),
    (
        "a forum",
        "<h3>Re: Task</h3><div>by Ada Berg - 1 May 2026, 9:05</div><p>Ecco {1}</p>\n\
         <h3>Re: Task</h3><div>by Ben Lund - 2 May 2026, 9:05</div><p>{2}</p>",
        "Ada Berg 1, Ben Lund 2",
    ),
    ("the blank sheet that was sent", "Name,Sent,Back\nAda,#sheet=2.rule.easy.1.1.xx.4aecd8ef,{1}\n", "Ada 1"),
    ("a question that sounds like a name", "Name,Your first try?,Link\nAda,Yes,{1}\n", "Ada 1"),
    ("names below unknown headings", "Etunimi,Linkki,Sukunimi\nAda,{1},Berg\nAda,{2},Lund\n", "Ada Berg 1, Ada Lund 2"),
    ("an answer that is no link", "Name,Link\nAda,I forgot it\nBen,{1}\n", "Ada `I forgot it`, Ben 1"),
    (
        "the text of a scenario",
        "Name,Answer\nAda,\"raft 1\nservers 3\nat 1ms timeout S1\n\"\nBen,{1}\n",
        "Ada text, Ben 1",
    ),
    (
        "a form without a login",
        "ID,Email,Name,Your full name,Link\n1,anonymous,,Ada,{1}\n2,anonymous,,Ben,\n",
        "Ada 1, Ben -",
    ),
    (
        "a form that a student sends twice",
        "Email address,Name,Link\na@x.org,Ada,{1}\nb@x.org,Ben,{1}\nA@x.org,Ada L.,{2}\n",
        "Ada 1+2, Ben 1",
    ),
    (
        "two students with the same name",
        "Email address,Name,Link\na@x.org,Ada,{1}\nb@x.org,Ada,{2}\n",
        "Ada (a@x.org) 1, Ada (b@x.org) 2",
    ),
    (
        "Blackboard's test results",
        "Username,Last Name,First Name,Question ID 1,Question 1,Answer 1\n\
         ada1,E,Ada,Question ID 1,Paste your link.,{1}\nada2,E,Ada,Question ID 1,Paste your link.,\n",
        "Ada E (ada1) 1, Ada E (ada2) -",
    ),
    (
        "different logins with the same name and number",
        "Username,Name,Student ID,Link\nada1,Ada,12345,{1}\nada2,Ada,12345,{2}\n",
        "Ada (ada1) 1, Ada (ada2) 2",
    ),
    (
        "different logins with the same address",
        "Username,Name,Email,Link\nada1,Ada,a@x.org,{1}\nben2,Ben,a@x.org,{2}\n",
        "Ada 1, Ben 2",
    ),
    ("a question for the name", "E-Mail;Wie heißt du?;Link\na@x.org;Ada;{1}\n", "Ada 1"),
    ("a name beside two tries", "Name,Try,Link\nAda,1,{1}\n,2,{2}\nBen,1,{1}\n", "Ada 1,  2, Ben 1"),
    ("a text with two tries", "Ada: {1}\nBen: {1}\nAda: {2}\n", "Ada 1+2, Ben 1"),
    ("the same name in two forms", "Name,Link\n\"Example, Ada\",{1}\nAda Example,{2}\n", "Example, Ada 1+2"),
    ("nobody", "", ""),
];

#[test]
fn the_number_of_a_question_or_a_test_is_no_student_number() {
    for list in [
        "Name,Question ID,Answer\nAda,Question ID 1,\nAda,Question ID 2,\n",
        "Name,Quiz ID,Answer\nAda,70123,\nBen,70123,\nEve,70123,\n",
    ] {
        let students = Roster::read(list).students;
        assert!(students.len() > 1 && students.iter().all(|student| student.identity.number.is_empty()), "{list}");
    }
}

#[test]
fn a_link_over_several_lines_is_one_link() {
    let links = Links::new();
    let [first, second] = &links.0;
    for width in [20, 40, 76] {
        for end in ["\n", "\r\n", "\n> ", "=\n", " "] {
            let pieces = first.as_bytes().chunks(width).map(String::from_utf8_lossy);
            let broken = pieces.collect::<Vec<_>>().join(end);
            let list = format!("Ada: {broken}\nBen: {second}\n");
            assert_eq!(links.summary_of(&list), "Ada 1, Ben 2", "{list}");
            let table = format!("Name,Link\nAda,\"{broken}\"\nBen,{second}\n");
            assert_eq!(links.summary_of(&table), "Ada 1, Ben 2", "{table}");
        }
    }
}

#[test]
fn a_link_in_the_address_of_a_mail_filter_is_found() {
    let link = link('1');
    let encoded = |text: &str| text.replace('%', "%25").replace(':', "%3A").replace('/', "%2F").replace('#', "%23");
    let dashed = link.replace('_', "-5F").replace('-', "-2D").replace("-2D5F", "-5F");
    for address in [
        format!("https://eu.safelinks.protection.outlook.com/?url={}&data=05%7C02%7C&reserved=0", encoded(&link)),
        format!("https://www.google.com/url?q={}&sa=D&ust=17", link.replace('#', "%23")),
        format!("https://urldefense.com/v3/__{}__;Iw!!AbC!x$", link.replace('#', "*")),
        format!(
            "https://urldefense.proofpoint.com/v2/url?u={}&d=DwM&c=x",
            dashed.replace('/', "_").replace(':', "-3A").replace('#', "-23")
        ),
        format!(
            "https://eu.safelinks.protection.outlook.com/?url={}%3BIw!!AbC&data=05",
            encoded(&format!("https://urldefense.com/v3/__{}__", link.replace('#', "*")))
        ),
        format!(
            "https://urldefense.com/v3/__https://safelinks.example.org/?url={}&data=05__;JSU!!AbC",
            encoded(&link).replace('%', "*")
        ),
        format!("https://learn.example.org/url?u={}", encoded(&encoded(&link))),
    ] {
        let list = ClassList::read(&format!("Name,Link\nAda,{address}\n"));
        let [Submission { name, solutions, .. }] = &*list.submissions else { panic!("{address}: {list:?}") };
        let [Solution::Link(found)] = &**solutions else { panic!("{address}: {solutions:?}") };
        let source = |link: &str| raft_sim_engine::share_link::decode(link).map(|link| link.source);
        assert_eq!((&**name, source(found)), ("Ada", source(&link)), "{address}");
    }
}

fn results(list: &str) -> Results {
    let exercise = parse("raft 1\nservers 3\ngoal S1 is leader\n").expect("a scenario").scenario;
    let exercise = Exercise::new(exercise).expect("it has a goal");
    let mut results = Results::default();
    for submission in ClassList::read(list).submissions {
        results.add(&exercise, &submission);
    }
    results
}

/// Returns the link of a solution with these steps.
fn solution(author: &str, steps: &str) -> String {
    let text = format!("raft 1\nauthor {author}\nservers 3\ngoal S1 is leader\n{steps}\n");
    encode(&parse(&text).expect("a scenario").scenario, &View::default())
}

#[test]
fn equal_runs_name_each_other() {
    let (ada, ben) = (solution("Ada", "at 1ms timeout S1"), solution("Ben", "at 1ms note Mine!\nat 1ms timeout S1"));
    let (eve, untouched) = (solution("Eve", "at 2ms timeout S1"), solution("Zoe", ""));
    let results = results(&format!("{ada}\n{ben}\n{eve}\n{untouched}\nUwe: {untouched}\n"));
    let rows: Vec<String> = (0..5)
        .map(|row| {
            format!("{} {} {}", results.rows()[row].name, results.rows()[row].word(), results.same_run(row).join("+"))
        })
        .collect();
    assert_eq!(rows, ["Ada solved Ben", "Ben solved Ada", "Eve solved ", "Zoe not-reached ", "Uwe not-reached "]);
    assert_eq!(results.solved(), 3);
}

#[test]
fn a_spreadsheet_opens_the_table_and_calculates_nothing() {
    let ada = solution("Ada", "at 1ms timeout S1");
    let list = format!("Name;Link\n=1+1;{ada}\n\"Example; \"\"Eve\"\"\";\n@Ben;{}\n\"Zoe;=1+1\";\n", &ada[..30]);
    let csv = results(&list).csv();
    let mut lines = csv.lines();
    assert_eq!(lines.next(), Some("\u{FEFF}number,name,verdict,solved_at_us,reason,same_run_as"));
    let starts = [
        "1,\"'=1+1\",solved,",
        "2,\"Example; \"\"Eve\"\"\",missing,,",
        "3,\"'@Ben\",unreadable,,",
        "4,\"Zoe;'=1+1\",missing,",
    ];
    for (line, start) in lines.zip(starts) {
        assert!(line.starts_with(start), "{line}");
    }
    assert_eq!(csv.lines().count(), 5);
}

#[test]
fn answers_and_explanations_are_text_in_the_table() {
    let text = "raft 1\nservers 3\ngoal S1 is leader\nat 0ms ask text \"=Why, S1?\"";
    let exercise = Exercise::new(parse(text).expect("a scenario").scenario).expect("it has a goal");
    let mut results = Results::default();
    let mut add = |solution: &str| {
        let solutions = [Solution::Text(format!("{text}{solution}\n"))].into();
        results.add(&exercise, &Submission { solutions, ..Submission::default() });
    };
    add(" = =HYPERLINK(\"x\"), <b>שלום</b>\nat 1ms timeout S1");
    add("\nat 1ms timeout S1\nat 9ms\n mark +1\n note Look.");
    results.add(&exercise, &Submission::default());
    assert_eq!(results.questions(), ["=Why, S1?"]);
    let csv = results.csv();
    let ends: Vec<&str> = csv.lines().map(|line| line.split_once("same_run_as").map_or(line, |(_, end)| end)).collect();
    assert_eq!(ends[0], ",\"'=Why, S1?\",explanations");
    assert!(ends[1].ends_with(",number 2,\"'=HYPERLINK(\"\"x\"\"), <b>שלום</b>\","), "{csv}");
    assert!(ends[2].ends_with(",number 1,,\"'+1: Look.\""), "{csv}");
    assert!(ends[3].ends_with("nothing was submitted,,,"), "{csv}");
}

#[test]
fn learning_platforms_put_the_name_of_the_student_into_the_name_of_the_file() {
    for (file, student, account) in [
        ("Ada Example_123_assignsubmission_file_", "Ada Example", "Ada Example_123"),
        ("Exercise 3_s1023456_attempt_2026-12-01-10-00-00_x", "s1023456", "s1023456"),
        ("exampleada_12345_67890_solution", "exampleada", "exampleada_12345"),
        ("exampleada_LATE_12345_67890_my_solution", "exampleada", "exampleada_LATE_12345"),
        ("exampleada_12345_text", "exampleada", "exampleada_12345"),
        ("exampleada_LATE_12345_link", "exampleada", "exampleada_LATE_12345"),
        ("hw3_attempt_2_ada", "hw3_attempt_2_ada", ""),
        ("s1023456", "s1023456", ""),
        ("Ada", "Ada", ""),
        ("group_2", "group_2", ""),
    ] {
        assert_eq!((student_of(file), account_of(file)), (student, account), "{file}");
    }
}

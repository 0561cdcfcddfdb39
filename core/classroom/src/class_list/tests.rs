//! Tests of the rows that texts and tables give, and of their results.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::share_link::{View, encode, encode_text};
use raft_sim_scenario::parse;
use raft_sim_scenario::text::Text;

use super::steps::{finish, step};
use super::*;
use crate::exercise::Exercise;

const EXERCISE: &str = "raft 1\nservers 3\ngoal S1 is leader within 100ms\n";

/// Returns the URL of the exercise with these steps.
fn link(steps: &str) -> String {
    let scenario = parse(&format!("{EXERCISE}{steps}\n")).expect("a scenario").scenario;
    format!("https://example.org/raft/{}", encode(&scenario, &View::default()))
}

fn assignment(text: &str) -> Assignment {
    Assignment::Exercise(Exercise::new(parse(text).expect("a scenario").scenario).expect("it has a goal").into())
}

/// Returns the results, or the message or question that takes their place.
fn graded(exercise: &str, parts: &[Part], by: Option<&str>) -> Result<Results, String> {
    let list = finish(ClassList::new(parts, &assignment(exercise), Header::NamesColumns))?;
    let choices = Choices { by: by.map(|by| list.column(by).expect("a heading")), ..Choices::default() };
    let columns = Vec::from_iter(list.link_columns().iter().map(|column| list.headings()[*column].clone()));
    let mut results = Results::new(assignment(exercise), list, choices).map_err(|obstacle| match obstacle {
        Obstacle::WhichLinks => format!("which of {columns:?}"),
        Obstacle::Join(reason) => String::from(reason),
    })?;
    while !results.grade_next() {}
    Ok(results)
}

fn part(origin: Origin, text: &str, damage: Option<Text>) -> Part {
    finish(Part::of_text(origin, text, damage))
}

fn pasted(text: &str) -> [Part; 1] {
    [part(Origin::default(), text, None)]
}

/// The links that stand for `{win}`, `{loss}` and `{task}`. They are created once, because packing takes time.
struct Links([String; 3]);

impl Links {
    fn new() -> Links {
        Links(["at 1ms timeout S1", "at 1ms timeout S2", ""].map(link))
    }

    fn fill(&self, text: &str) -> String {
        text.replace("{win}", &self.0[0]).replace("{loss}", &self.0[1]).replace("{task}", &self.0[2])
    }

    /// Returns the name and the verdict of each row: `Ada: solved | Eve: missing`.
    fn summary(&self, text: &str, by: Option<&str>) -> String {
        graded(EXERCISE, &pasted(&self.fill(text)), by).map_or_else(|message| message, |results| summary(&results))
    }
}

fn summary(results: &Results) -> String {
    Vec::from_iter(results.rows().iter().map(|row| format!("{}: {}", row.name, row.word()))).join(" | ")
}

#[test]
fn each_row_of_the_input_is_a_row_of_the_result() {
    let links = Links::new();
    let mut wrong = String::new();
    for (kind, text, expected) in LISTS {
        let summary = links.summary(text, None);
        if !summary.starts_with(expected) || summary.matches(" | ").count() != expected.matches(" | ").count() {
            wrong += &format!("{kind}: {summary}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

const ADA_AND_BEN: &str = "Ada: solved | Ben: not-reached";
const ADA_AND_EVE: &str = "Ada: solved | Eve: missing";

const LISTS: &[(&str, &str, &str)] = &[
    ("names before links", "Ada {win}\nBen: {loss}\n", ADA_AND_BEN),
    ("names after links", "{win} – Ada\n{loss} Ben\n", ADA_AND_BEN),
    ("names above links", "Ada\n{win}\n\nBen\n{loss}", "Ada:  | : solved | Ben:  | : not-reached"),
    ("line ends of an old Mac", "Ada: {win}\rBen: {loss}\r", ADA_AND_BEN),
    ("a text that starts like a mailbox", "From my run: {win}\n", "From my run: solved"),
    ("no header", "Eve,\nAda,{win}\n", "Eve: missing | Ada: solved"),
    (
        "no header, and words below students without a link",
        "Eve,\nZoe,\nBen,I forgot it\nAda,{win}\n",
        "the input cannot be graded: if \"Ben, I forgot it\" is the header",
    ),
    (
        "no header, and words below a student with two cells",
        "Eve,e1,\nBen,b2,sorry\nAda,a3,{win}\n",
        "the input cannot be graded: if \"Ben, b2, sorry\" is the header",
    ),
    ("no header, and the task in the first row", "Eve,{task}\nAda,{win}\n", "Eve: not-reached | Ada: solved"),
    (
        "no header, and words below the task",
        "Eve,<p>{task}</p>\nBen,sorry\nAda,{win}\n",
        "Eve: not-reached | Ben: unreadable | Ada: solved",
    ),
    ("the heading of the names in capitals", "id,Name,link\n1,Ada,{win}\n2,Eve,\n", ADA_AND_EVE),
    ("links without names", "{win}\n{loss} at last, really\nEve\n", ": solved | at last, really: not-reached | Eve: "),
    ("equal names", "Name,Link\nAda,{win}\nAda,{loss}\n", "Ada: solved | Ada: not-reached"),
    ("the links first", "Link;Name\n{win};Ada\n;Eve\n", ADA_AND_EVE),
    ("the heading of the names", "id,link,name\n1,{win},Ada\n2,-,Eve\n", ADA_AND_EVE),
    ("a short row", "Name\tLink\tPoints\nAda\t{win}\t3\nEve\n", ADA_AND_EVE),
    ("the hint of Excel", "sep=|\r\nName|Link\r\nAda|{win}\r\nEve|\r\n", ADA_AND_EVE),
    ("commas in names", "L, Ada;{win}\nM, Ben;{loss}\n", "L, Ada: solved | M, Ben: not-reached"),
    ("commas in a comment", "a;b;c\nL, Ada;{win};\"1, 2\n3, 4, 5\n6, 7, 8\"\n", "L, Ada: solved"),
    ("a title", "raft 1 homework,,\n,,\nName,Link,Points\nAda,{win},\nEve,,\n", ADA_AND_EVE),
    ("a title with the task", "Solve #demo=two-leaders\nName,Link\nAda,{win}\nEve,\n", ADA_AND_EVE),
    ("the task in a heading", "Name,Solve {task}\nAda,{win}\nEve,\n", ADA_AND_EVE),
    ("the task in a column", "Name,Question,Answer\nAda,{task},{win}\nEve,{task},\n", ADA_AND_EVE),
    ("the task beside a damaged link", "Name,Link\nAda,{task} #s2.broken\n", "Ada: unreadable"),
    (
        "an attempt above the header",
        "Zoe,{loss}\nName,Link\nAda,{win}\n",
        "Zoe: not-reached | Name: unreadable | Ada: solved",
    ),
    ("words without a link", "Name,Link\nAda,{win}\nBen,I forgot it\n", "Ada: solved | Ben: unreadable"),
    ("two links in a cell", "Name,Link\nAda,{win} {loss}\n", "Ada: solved"),
    ("the text of a scenario", "Name,Answer\nAda,\"raft 1\nservers 3\nat 1ms timeout S1\n\"\n", "Ada: solved"),
    ("HTML in cells", "Name,Text\nAda,\"<p><a href=\"\"{win}\"\">mine</a></p>\"\nEve,<p>&nbsp;</p>\n", ADA_AND_EVE),
    ("a page", "<h1>Class</h1><p>Ada: {win}</p><p>Ben: {loss}</p>", "Class:  | Ada: solved | Ben: not-reached"),
    (
        "paragraphs in the cells of a page",
        "<table>\n\t<tr><th>Name<th>Link\n\t<tr><td><a href=\"user?id=1\">Ada</a></td><td><p>Hi</p><p>{win}</p></td></tr>\
         <tr><td>Eve</td><td></td></tr></table>",
        ADA_AND_EVE,
    ),
    (
        "merged cells",
        "<table><tr><th colspan=3>Homework</th></tr><tr><th>name</th><th>Try</th><th>Link</th></tr>\
         <tr><td rowspan=2>Ada</td><td>1</td><td>{loss}</td></tr><tr><td>2</td><td rowspan=\"2\">{win}</td></tr>\
         <tr><td colspan=\"2\">Ben</td></tr></table>",
        "Ada: not-reached | Ada: solved | Ben: solved",
    ),
    ("a link below a table", "<table><tr><td>Ada<td>{win}</table><p>Ben: {loss}</p>", "which of [\"1\", \"2\"]"),
    ("a link in the feedback", "Name,Link,Feedback\nAda,{loss},{win}\n", "which of [\"Link\", \"Feedback\"]"),
    (
        "a row that is only a link",
        "Name,Link,Feedback\nAda,{loss},{win}\n{loss}\n",
        "which of [\"Name\", \"Link\", \"Feedback\"]",
    ),
    ("equal headings", "Name,Link,Link\nAda,{loss},{win}\n", "which of [\"Link\", \"Link (3)\"]"),
    ("a quote inside a cell", "Name,Link,Note\nAda,{win},5\" disk\nEve,,\"a\nb\"\n", ADA_AND_EVE),
    (
        "a quote without its end",
        "Name,Link\r\nAda,\"{loss}\r\nBen,{win}\r\n",
        "the input cannot be graded: line 2: a quotation mark",
    ),
    ("a mail", "From: Ada <a@example.org>\n\nThanks!\n> {win}\n", "the input cannot be graded: it is a mail"),
    ("a mail in a cell", "Name,Answer\nAda,\"Hi\nFrom: a@example.org\n{win}\"\n", "Ada: solved"),
    ("only a header", "Name,Email,Link\r\n", "the input cannot be graded: it has no link"),
];

#[test]
fn only_equal_values_of_the_named_column_join_rows() {
    let list = "Name,Login,Link\nAda,al,{win}\nBen,,{loss}\nAda L.,\" AL\",{loss}\nCem,,{win}\nDan,d,\n";
    let expected = "al: solved | Ben: not-reached | Cem: solved | d: missing";
    assert_eq!(Links::new().summary(list, Some("Login")), expected);
}

#[test]
fn a_column_with_one_value_for_everybody_is_refused() {
    let list = "Name,Email,Link\nAda,anonymous,{win}\nBen,Anonymous,{loss}\nEve,,\n";
    let message = Links::new().summary(list, Some("Email"));
    assert!(message.starts_with("the column \"Email\" has no other value than \"anonymous\", so 2 rows"), "{message}");
}

#[test]
fn a_short_row_leaves_a_csv_file_a_table() {
    let text = Links::new().fill("Name,Link,Feedback\nAda,,{win}\nBen {loss}\n");
    let parts = [part(Origin { path: "class.csv".into(), given: Given::Alone }, &text, None)];
    assert_eq!(graded(EXERCISE, &parts, None).expect_err("a question"), "which of [\"Name\", \"Feedback\"]");
}

#[test]
fn only_the_instructor_says_whether_a_subfolder_is_another_student() {
    let links = Links::new();
    let joined = |paths: [&str; 3], by: &str| {
        let file = |(path, text): (&str, &str)| {
            part(Origin { path: path.into(), given: Given::InFolder }, &links.fill(text), None)
        };
        let parts = Vec::from_iter(paths.into_iter().zip(["{loss}", "{win}", "{loss}"]).map(file));
        graded(EXERCISE, &parts, Some(by)).map_or_else(|message| message, |results| summary(&results))
    };

    for (paths, folders) in [
        (["Ada/old.txt", "Ada/src/new.txt", "Ben/a.txt"], "\"Ada\" and \"Ada/src\""),
        (["Ada/old/a.txt", "Ada/src/deep/a.txt", "Ben/a.txt"], "\"Ada/old\" and \"Ada/src/deep\""),
    ] {
        let message = joined(paths, "folder");
        assert!(message.contains(folders) && message.contains("top_folder"), "{message}");
        assert_eq!(joined(paths, "top_folder"), ADA_AND_BEN);
    }
    // An overview above the folders of the students belongs to none of them.
    let with_overview = ["All/list.txt", "All/Files/Ada/a.txt", "All/Files/Ben/a.txt"];
    assert_eq!(
        joined(with_overview, "folder"),
        "All/list.txt: not-reached | All/Files/Ada: solved | All/Files/Ben: not-reached"
    );
    let message = joined(["Info/list.txt", "Files/Ada/a.txt", "Files/Ben/a.txt"], "folder");
    assert!(message.contains("remove \"Info/list.txt\""), "{message}");

    assert_eq!(joined(["Ada/src/a.txt", "Ada/src/b.txt", "Ben/a.txt"], "folder"), "Ada/src: solved | Ben: not-reached");
}

#[test]
fn a_class_in_a_text_file_among_others_is_not_one_student() {
    let list = Links::new().fill("Name\tLink\nAda\t{win}\nBen\t{loss}\n");
    let summary_of = |path: &str| {
        let parts = [part(Origin { path: path.into(), given: Given::InFolder }, &list, None)];
        summary(&graded(EXERCISE, &parts, None).expect("results"))
    };
    assert_eq!(summary_of("class.txt"), "class.txt: unreadable");
    assert_eq!(summary_of("class.tsv"), "Ada: solved | Ben: not-reached");
}

#[test]
fn a_file_in_a_folder_is_one_row_unless_it_is_a_table() {
    let links = Links::new();
    let file = |path: &str, text: &str, damage: Option<&'static str>| {
        part(Origin { path: path.into(), given: Given::InFolder }, &links.fill(text), damage.map(Into::into))
    };
    let parts = [
        file("Ada/both.txt", "Gr\u{FFFD}\u{FFFD}e,\nBen: {loss}\nEve: {win}", Some("malformed")),
        file("Ada/notes.txt", "No link.", None),
        file("Ben/link.txt", "{loss}", None),
        file("late.CSV", "Name,file,Link\nCem,x,{loss}\nDan,y,", None),
        file("old.csv", "Name,Link\nZo\u{FFFD},{win}", Some("malformed")),
    ];

    let results = graded(EXERCISE, &parts, None).expect("results");
    let rest = "Cem: not-reached | Dan: missing | old.csv: unreadable";
    assert_eq!(
        summary(&results),
        format!("Ada/both.txt: solved | Ada/notes.txt: unreadable | Ben/link.txt: not-reached | {rest}")
    );
    assert_eq!(results.rows()[5].reason(), "cannot read old.csv: malformed");
    assert_eq!(results.list().headings(), ["Name", "input_file", "Link", "file", "folder"]);
    assert_eq!(summary(&graded(EXERCISE, &parts, Some("folder")).expect("results")), format!("{ADA_AND_BEN} | {rest}"));
}

#[test]
fn a_link_over_several_lines_is_one_link() {
    let links = Links::new();
    for width in [20, 40, 76] {
        for end in ["\n", "\r\n", "\n> ", "=\n", " "] {
            let pieces = links.0[0].as_bytes().chunks(width).map(String::from_utf8_lossy);
            let broken = pieces.collect::<Vec<_>>().join(end);
            // If a line ends before the `#`, the start of the URL is a line without a link.
            let lines = links.summary(&format!("Ada: {broken}\nBen: {{loss}}\n"), None);
            assert!(lines.ends_with(": solved | Ben: not-reached") && (width == 20 || lines == ADA_AND_BEN), "{lines}");
            let table = format!("Name,Link\nAda,\"{broken}\"\nBen,{{loss}}\n");
            assert_eq!(links.summary(&table, None), ADA_AND_BEN, "{table}");
        }
    }
}

#[test]
fn a_link_in_the_address_of_a_mail_filter_is_found() {
    let link = link("at 1ms timeout S1");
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
        let results = graded(EXERCISE, &pasted(&format!("Name,Link\nAda,{address}\n")), None).expect("results");
        assert_eq!(summary(&results), "Ada: solved", "{address}");
    }
}

#[test]
fn equal_runs_name_each_other() {
    let by =
        |author: &str, steps: &str| encode_text(&format!("{EXERCISE}author {author}\n{steps}\n"), &View::default());
    let ada = by("Ada", "at 1ms timeout S1");
    let ben = by("Ben", "at 1ms note Mine!\nat 1ms timeout S1");
    let list = format!(
        "{ada}\n{ben}\n{}\n{untouched}\nUwe: {untouched}\n",
        by("Eve", "at 2ms timeout S1"),
        untouched = by("Zoe", "")
    );

    let results = graded(EXERCISE, &pasted(&list), None).expect("results");
    let rows =
        Vec::from_iter((0..5).map(|row| format!("{} {}", results.rows()[row].name, results.same_run(row).join("+"))));
    assert_eq!(rows, ["Ada Ben", "Ben Ada", "Eve ", "Zoe ", "Uwe "]);
    assert_eq!(results.solved(), 3);
}

#[test]
fn a_spreadsheet_opens_the_table_and_calculates_nothing() {
    let list = format!("name;verdict;=Link\n=1+1;@x;{}\n\"Zoe;=1+1\";\"a \"\"b\"\"\";\n", link("at 1ms timeout S1"));
    let csv = finish(graded(EXERCISE, &pasted(&list), None).expect("results").csv());
    let lines = Vec::from_iter(csv.lines());
    assert_eq!(lines[0], "\u{FEFF}number,name,verdict,solved_at_us,reason,same_run_as,input_verdict,\"'=Link\"");
    assert!(lines[1].starts_with("1,\"'=1+1\",solved,") && lines[1].contains(",\"'@x\",https://"), "{csv}");
    assert_eq!(lines[2..], ["2,\"Zoe;'=1+1\",missing,,nothing was submitted,,\"a \"\"b\"\"\","]);
}

#[test]
fn answers_and_explanations_are_text_in_the_table() {
    let text = "raft 1\nservers 3\ngoal S1 is leader\nat 0ms ask text \"=Why, S1?\"";
    let solutions =
        [" = =HYPERLINK(\"x\"), <b>שלום</b>\nat 1ms timeout S1", "\nat 1ms timeout S1\nat 9ms\n mark +1\n note Look."];
    let parts = solutions.map(|solution| part(Origin::default(), &format!("{text}{solution}\n"), None));

    let csv = finish(graded(text, &parts, None).expect("results").csv());
    let lines = Vec::from_iter(csv.lines().map(ToString::to_string));
    assert!(lines[0].ends_with("same_run_as,\"'=Why, S1?\",explanations"), "{csv}");
    assert!(lines[1].ends_with(",number 2,\"'=HYPERLINK(\"\"x\"\"), <b>שלום</b>\","), "{csv}");
    assert!(lines[2].ends_with(",number 1,,\"'+1: Look.\""), "{csv}");
}

#[test]
fn an_oversized_list_is_refused() {
    let long = format!("Name,Link\nAda,#s2.broken\n{}", "Eve,\n".repeat(10_000));
    let wide = format!("#s2.broken{}", ",x".repeat(1_000));
    for (list, limit) in [(long, "10000 rows"), (wide, "1000 columns")] {
        let message = graded(EXERCISE, &pasted(&list), None).expect_err("too large");
        assert!(message.replace([',', '\u{202f}'], "").contains(limit), "{message}");
    }
}

#[test]
fn a_table_with_the_most_rows_is_read_in_short_steps() {
    let text = format!("Title\nName,Link\nAda,#s2.broken\n{}", "Eve,\n".repeat(9_999));
    let mut reading = core::pin::pin!(Part::of_text(Origin::default(), &text, None));
    assert!((0..10_000).all(|_| step(reading.as_mut()).is_none()));
    assert_eq!(graded(EXERCISE, &[finish(reading)], None).expect("results").size(), 10_000);
}

#[test]
fn the_row_that_looks_like_a_header_is_shown_and_can_be_a_student() {
    let parts = pasted(&Links::new().fill("Eve,\nBen,sorry\nAda,{win}\n"));
    for (header, rows) in [(Header::NamesColumns, 1), (Header::IsStudent, 3)] {
        let list = finish(ClassList::new(&parts, &assignment(EXERCISE), header)).expect("a list");
        assert_eq!(list.header_rows(), ["Eve", "Ben, sorry"]);
        assert_eq!(list.rows.len(), rows);
    }
}

#[test]
fn among_several_files_a_text_is_one_row_and_a_doubt_costs_one() {
    let links = Links::new();
    let doubtful = "Dear teacher,\nmy name is Zoe, group 6\nThanks, and regards\nMy link, {win}\n";
    let long = format!("{{win}},\n{}", "Eve,\n".repeat(20_000));
    let files =
        [("ada.txt", doubtful), ("ben.html", "<p>My link</p><p>6: {loss}</p>"), ("cem.csv", "a,\nb,\nc,d\ne,{win}")];
    let parts = Vec::from_iter(
        files
            .into_iter()
            .chain([("dan.csv", &*long)])
            .map(|(path, text)| part(Origin { path: path.into(), given: Given::AmongFiles }, &links.fill(text), None)),
    );

    let results = graded(EXERCISE, &parts, None).expect("results");
    assert_eq!(
        summary(&results),
        "ada.txt: solved | ben.html: not-reached | cem.csv: unreadable | dan.csv: unreadable"
    );
    assert_eq!(results.list().headings(), ["file"]);
}

#[test]
fn an_answer_with_a_comma_stays_as_it_is() {
    let list = format!("name,Link,Note\nAda,{},\"first, = 2 votes\"\n", link("at 1ms timeout S1"));
    let csv = finish(graded(EXERCISE, &pasted(&list), None).expect("results").csv());
    assert!(csv.ends_with(",\"first, = 2 votes\"\n"), "{csv}");
}

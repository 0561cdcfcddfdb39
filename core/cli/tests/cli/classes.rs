//! The solutions of a class as learning platforms, spreadsheets and mail programs save them.

use std::fs;
use std::io::{Cursor, Write};
use std::path::PathBuf;

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::{Answer, EXERCISE, handed_in, raftlab};

/// Returns a ZIP file with these texts.
fn zipped(files: &[(&str, &str)]) -> Vec<u8> {
    let mut out = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        out.start_file(*name, SimpleFileOptions::default()).expect("a name");
        out.write_all(text.as_bytes()).expect("memory");
    }
    out.finish().expect("memory").into_inner()
}

/// Returns a workbook with the rows of its sheets. A sheet whose name starts with `-` is hidden.
fn workbook(sheets: &[(&str, &str)]) -> Vec<u8> {
    let ids = || sheets.iter().zip(1..);
    let book: String = ids()
        .map(|((name, _), id)| {
            let state = if name.starts_with('-') { "hidden" } else { "visible" };
            format!("<sheet name=\"{name}\" sheetId=\"{id}\" state=\"{state}\" r:id=\"r{id}\"/>")
        })
        .collect();
    let places: String = ids()
        .map(|(_, id)| format!("<Relationship Id=\"r{id}\" Type=\"worksheet\" Target=\"worksheets/{id}.xml\"/>"))
        .collect();
    let sheet = |rows: &str| {
        let cell = |(place, text): (String, &str)| match text.strip_prefix('=') {
            Some(formula) => format!("<c r=\"{place}\" t=\"str\"><f>{formula}</f><v>my solution</v></c>"),
            None if text.is_empty() => String::new(),
            None => format!("<c r=\"{place}\" t=\"inlineStr\"><is><t>{text}</t></is></c>"),
        };
        let row = |(row, n): (&str, u32)| {
            let cells = row.split('|').zip('A'..).map(|(text, column)| cell((format!("{column}{n}"), text)));
            format!("<row r=\"{n}\">{}</row>", cells.collect::<String>())
        };
        // A first cell with `^` is merged with the one above.
        let merged = rows.lines().zip(1..).filter(|(row, _)| row.starts_with('^'));
        let merged: String = merged.map(|(_, n)| format!("<mergeCell ref=\"A{}:A{n}\"/>", n - 1)).collect();
        let rows: String = rows.replace('^', "").lines().zip(1..).map(row).collect();
        format!("<worksheet><sheetData>{rows}</sheetData><mergeCells>{merged}</mergeCells></worksheet>")
    };
    let mut files = vec![
        ("[Content_Types].xml".to_owned(), "<Types/>".to_owned()),
        (
            "_rels/.rels".into(),
            "<Relationships><Relationship Id=\"r0\" Type=\"x/relationships/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>"
                .into(),
        ),
        ("xl/workbook.xml".into(), format!("<workbook><sheets>{book}</sheets></workbook>")),
        ("xl/_rels/workbook.xml.rels".into(), format!("<Relationships>{places}</Relationships>")),
    ];
    files.extend(ids().map(|((_, rows), id)| (format!("xl/worksheets/{id}.xml"), sheet(rows))));
    zipped(&files.iter().map(|(name, text)| (&**name, &**text)).collect::<Vec<_>>())
}

/// An OpenDocument table in which a cell of two rows has an address behind its words.
fn open_document(link: &str) -> Vec<u8> {
    let cell = |text: &str| {
        format!("<table:table-cell office:value-type=\"string\"><text:p>{text}</text:p></table:table-cell>")
    };
    let row = |cells: [&str; 2]| format!("<table:table-row>{}</table:table-row>", cells.map(cell).concat());
    let words = format!("<text:a xlink:type=\"simple\" xlink:href=\"{link}\">my solution</text:a>");
    let first = row(["Ada", &words]).replace("><text:p><text:a", " table:number-rows-spanned=\"2\"><text:p><text:a");
    let second = format!("<table:table-row>{}<table:covered-table-cell/></table:table-row>", cell("Ben"));
    let rows = [row(["Name", "Solution"]), first, second].concat();
    let content = format!(
        "<office:document-content><office:body><office:spreadsheet><table:table table:name=\"a\">{rows}</table:table>\
         </office:spreadsheet></office:body></office:document-content>"
    );
    let kind = "application/vnd.oasis.opendocument.spreadsheet";
    let manifest = format!(
        "<manifest:manifest><manifest:file-entry manifest:full-path=\"/\" manifest:media-type=\"{kind}\"/></manifest:manifest>"
    );
    zipped(&[("mimetype", kind), ("META-INF/manifest.xml", &manifest), ("content.xml", &content)])
}

/// A folder that is removed at the end of the test.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str, files: &[(&str, &[u8])]) -> Folder {
        let folder = std::env::temp_dir().join(format!("raftlab-{name}-{}", std::process::id()));
        for (file, bytes) in files {
            let path = folder.join(file);
            fs::create_dir_all(path.parent().expect("a folder")).expect("a place for files");
            fs::write(path, bytes).expect("a place for files");
        }
        Folder(folder)
    }

    /// Returns `solved Ada, unreadable Ben: reason`, and the notes.
    fn grade(&self, file: &str) -> (String, String) {
        let path = self.0.join(file);
        let answer = raftlab(&["grade", "--json", EXERCISE, path.to_str().expect("a plain name")], "");
        let rows: Vec<serde_json::Value> =
            serde_json::from_str(&answer.out).unwrap_or_else(|_| panic!("{}", answer.err));
        let text = |row: &serde_json::Value, name: &str| row[name].as_str().expect("a text").to_owned();
        let row = |row: &serde_json::Value| match &*text(row, "verdict") {
            "unreadable" => format!("unreadable {}: {}", text(row, "name"), text(row, "reason")),
            word => format!("{word} {}", text(row, "name")),
        };
        (rows.iter().map(row).collect::<Vec<_>>().join(", "), answer.err)
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Returns the links of a right solution and of another one.
fn links() -> [String; 2] {
    let all = handed_in();
    let find = |start: &str| all.iter().find(|(_, verdict)| verdict.starts_with(start)).expect("a solution").0.clone();
    [find("solved"), find("not-reached")]
}

#[test]
fn each_student_in_a_folder_or_a_zip_file_has_one_row() {
    let [right, wrong] = links();
    let files = [
        ("Ada Example_12_assignsubmission_file_/first.txt", &*wrong),
        ("Ada Example_12_assignsubmission_onlinetext_/onlinetext.html", &right),
        ("Ada Example_13_assignsubmission_file_/try.txt", &wrong),
        ("Ben_14_assignsubmission_file_/essay.docx", "PK\u{3}\u{4}"),
        ("Eve_15_assignsubmission_file_/two tries.txt", &format!("{wrong}\n{right}\n")),
        ("Eve_15_assignsubmission_file_/.DS_Store", "x"),
        ("__MACOSX/._Eve", "x"),
    ];
    let zip = zipped(&files);
    let bytes: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (*name, text.as_bytes())).collect();
    let expected = "solved Ada Example (ada example_12), not-reached Ada Example (ada example_13), \
        unreadable Ben: cannot read essay.docx: a document of an office program: save it as text, solved Eve";
    assert_eq!(Folder::new("moodle", &bytes).grade("").0, expected);
    assert_eq!(Folder::new("zip", &[("all.zip", &zip)]).grade("all.zip").0, expected);
}

#[test]
fn the_groups_of_a_class_can_have_folders() {
    let [right, wrong] = links();
    let folder = Folder::new(
        "groups",
        &[
            ("groups/Group A/Ada/x.txt", right.as_bytes()),
            ("groups/Group A/Ben/x.txt", wrong.as_bytes()),
            ("groups/Group B/Eve/x.txt", right.as_bytes()),
            ("tries/Ada/try 1/x.txt", wrong.as_bytes()),
            ("tries/Ada/try 2/x.txt", right.as_bytes()),
            ("tries/Ben.bin", b"\x01\x02\x03\x04\x05\x06\x07\x01\x02\x03\x04\xFF"),
        ],
    );
    assert_eq!(folder.grade("groups").0, "solved Group A/Ada, not-reached Group A/Ben, solved Group B/Eve");
    assert_eq!(folder.grade("tries").0, "solved Ada, unreadable Ben: cannot read Ben.bin: no text");
}

#[test]
fn a_login_keeps_its_digits_and_a_mail_has_the_name_of_its_sender() {
    let [right, wrong] = links();
    let mail = |from: &str, link: &str| format!("From: {from}\nMessage-ID: <1@x.org>\nMIME-Version: 1.0\n\n{link}\n");
    let (first, second) = (mail("Ada <a@x.org>", &wrong), mail("\"Ada E.\" <a@x.org>", &right));
    let folder = Folder::new(
        "logins",
        &[
            ("mails/Exercise 3.eml", first.as_bytes()),
            ("mails/Re Exercise 3.eml", second.as_bytes()),
            ("logins/s1023456.txt", right.as_bytes()),
            ("logins/s1023457.txt", right.as_bytes()),
        ],
    );
    assert_eq!(folder.grade("mails").0, "solved Ada");
    assert_eq!(folder.grade("logins").0, "solved s1023456, solved s1023457");
}

#[test]
fn quoted_links_never_replace_the_senders_own() {
    let [right, wrong] = links();
    let mail = |name: &str, kind: &str, body: String| {
        format!("From: {name} <{name}@x.org>\nMIME-Version: 1.0\nContent-Type: {kind}\n\n{body}\n")
    };
    let parts = |body: &str, kind: &str, file: &str| {
        format!("--b\n\n{body}\n--b\nContent-Type: {kind}\nContent-Disposition: attachment\n\n{file}\n--b--")
    };
    const MIXED: &str = "multipart/mixed; boundary=b";

    let mails = [
        mail("Ada", "text/plain", format!("Mine: {right}\n\nOn Monday, Lee wrote:\n> Yours: {wrong}")),
        mail("Ben", "text/html", format!("<a href=\"{wrong}\">Mine</a><blockquote><p>{right}</p></blockquote>")),
        mail("Eve", MIXED, parts(&format!("Attached.\n> {wrong}"), "text/plain", &right)),
        mail("Lee", MIXED, parts("For you.", "message/rfc822", &mail("Uwe", "text/plain", right.clone()))),
        mail("Zoe", "text/plain", format!("See below.\n> {right}")),
    ];
    let mailbox: String = mails.iter().map(|mail| format!("From x@x.org Tue Dec 01 10:00:00 2026\n{mail}\n")).collect();
    let (rows, notes) = Folder::new("replies", &[("all.mbox", mailbox.as_bytes())]).grade("all.mbox");
    let of_lee = "unreadable Lee: cannot read a mail: it has no link of its own, only \"For you.\"";
    assert_eq!(rows, format!("solved Ada, not-reached Ben, solved Eve, {of_lee}, solved Uwe, solved Zoe"));
    assert!(notes.contains("whose work they are: Zoe.") && notes.contains("own: Ada; Ben; Eve."), "{notes}");
}

#[test]
fn each_part_of_a_mail_is_graded_or_reported() {
    let [right, wrong] = links();
    let mail = |name: &str, body: &str, headers: &str, content: &str| {
        format!(
            "From x@x.org Tue Dec 01 10:00:00 2026\nFrom: {name} <{name}@x.org>\nTo: lee@x.org\n\
             Content-Type: multipart/mixed; boundary=b\n\n--b\n\n{body}\n--b\n{headers}\n\n{content}\n--b--\n\n"
        )
    };
    const PDF: &str = "Content-Type: application/pdf; name=run.pdf";
    const LOGO: &str = "Content-Type: image/png; name=logo.png\nContent-ID: <1>";
    let scenario = raftlab(&["text", &right], "").out;
    let forwarded = format!("See below.\n\nFrom: Zoe <zoe@x.org>\nTo: Tutor <tutor@x.org>\n\n{right}");

    let mailbox = [
        mail("Ada", "Attached.", PDF, "%PDF-1.4"),
        mail("Ben", &wrong, PDF, "%PDF-1.4"),
        mail("Cem", &wrong, LOGO, "x"),
        mail("Dan", "Look:", LOGO, "x"),
        mail("Eve", "Attached.", "Content-Type: text/plain\nContent-Disposition: inline; filename=run.txt", &scenario),
        mail(
            "Tutor",
            &forwarded,
            "Content-Type: text/csv; name=a.csv",
            &format!("Name,Link\nUwe,{right}\nVic,{wrong}"),
        ),
    ];
    let (rows, notes) = Folder::new("parts", &[("all.mbox", mailbox.concat().as_bytes())]).grade("all.mbox");
    assert_eq!(
        rows,
        "unreadable Ada: cannot read run.pdf: a PDF document, not-reached Ben, not-reached Cem, \
         unreadable Dan: cannot read logo.png: a picture, solved Eve, \
         unreadable Tutor: cannot read a mail: it has no link of its own, only \"See below.\", \
         solved Uwe, not-reached Vic, solved Zoe"
    );
    assert!(notes.contains("work of Ben is graded: cannot read run.pdf") && !notes.contains("Cem"), "{notes}");
}

#[test]
fn all_visible_sheets_count_with_the_addresses_behind_their_words() {
    let [right, wrong] = links();
    let formula = format!("=HYPERLINK(\"{}\"&amp;\"{}\",\"my solution\")", &right[..90], &right[90..]);
    let first = format!("Name|Try|Solution\nAda|1|{wrong}\n^|2|{right}\nBen|1|{formula}\n|2|{wrong}");
    let book = workbook(&[
        ("Group A", &first),
        ("Group B", &format!("Name|Solution\nEve|{right}")),
        ("-Old", &format!("Name|Solution\nZoe|{wrong}")),
        ("Dates", "Exercise|Until\n3|Monday"),
    ]);
    let folder = Folder::new("sheets", &[("class.xlsx", &book), ("class.ods", &open_document(&right))]);
    let (rows, notes) = folder.grade("class.xlsx");
    assert_eq!(rows, "solved Ada, solved Ben, not-reached , solved Eve", "{notes}");
    assert!(notes.contains("may belong to the row above it: Ben; number 3."), "{notes}");
    assert!(notes.contains("the sheet \"-Old\" is hidden"), "{notes}");
    assert_eq!(folder.grade("class.ods").0, "solved Ada, solved Ben");
}

#[test]
fn a_workbook_with_a_password_says_so() {
    let manifest = "<manifest:manifest><manifest:file-entry manifest:full-path=\"content.xml\">\
                    <manifest:encryption-data></manifest:encryption-data></manifest:file-entry></manifest:manifest>";
    let kind = "application/vnd.oasis.opendocument.spreadsheet";
    let file = zipped(&[("mimetype", kind), ("META-INF/manifest.xml", manifest), ("content.xml", "")]);
    let folder = Folder::new("password", &[("class.ods", &file)]);
    let Answer { code, err, .. } =
        raftlab(&["grade", EXERCISE, folder.0.join("class.ods").to_str().expect("a name")], "");
    assert!(code == 2 && err.contains("class.ods is a document with a password: save it without one"), "{err}");
}

#[test]
fn a_packed_log_is_read_and_a_shorter_film_replaces_a_longer_one() {
    let packed = b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x02\xff";
    let folder = Folder::new("film", &[("a.log.gz", packed), ("film/299.svg", b"mine")]);
    let path = |name: &str| folder.0.join(name).to_str().expect("a plain name").to_owned();
    let answer = raftlab(&["trace", &path("a.log.gz")], "");
    assert!(answer.code == 2 && answer.err.contains("a.log.gz: "), "{}", answer.err);
    for (to, pictures) in [("40ms", 11), ("20ms", 6)] {
        let story = super::file("leader-crash");
        let answer = raftlab(&["export", &story, "--as", "frames", "--to", to, "--out", &path("film")], "");
        assert_eq!(
            (answer.code, fs::read_dir(path("film")).map(Iterator::count).ok()),
            (0, Some(pictures + 1)),
            "{to}"
        );
    }
}

#[test]
fn grade_takes_levels_by_their_numbers_and_names_each_level() {
    let list = "Ada #solved=half.w11s12t3s34.echo.t5u541s45.end\nBen https://example.org/#level=half&moves=w11\n";
    let Answer { code, out, .. } = raftlab(&["grade", "levels=3,5", "-"], list);
    let lines: Vec<&str> = out.lines().map(str::trim).collect();
    assert_eq!(
        lines,
        [
            "solved      1: Ada: 2 of 2 levels",
            "3 Half is enough: 4 moves",
            "5 Echo: 3 moves",
            "not-reached 2: Ben: 0 of 2 levels; 3 Half is enough: the moves do not reach the goal",
            "3 Half is enough: not won",
            "5 Echo: not won",
            "1 of 2 solved",
        ]
    );
    assert_eq!(code, 1);
    let json = raftlab(&["grade", "--json", "core/library/levels/echo.raft", "-"], list).out;
    assert!(json.contains(r#""levels":[{"level":"Echo","moves":3}]"#), "{json}");
    let Answer { code, err, .. } = raftlab(&["grade", "levels=1-17", "-"], list);
    assert!(code == 2 && err.contains("\"1-17\" names no levels: write numbers from 1 to 16"), "{err}");
    assert_eq!(raftlab(&["check", "core/library/levels/first-write.raft"], "").code, 0);
    assert!(raftlab(&["run", "core/library/levels/echo.raft"], "").err.contains("makes this a level"));
}

#[test]
fn a_workbook_can_contain_a_table_of_logs() {
    let book = workbook(&[("Logs", "Server|1|2\na|1|1\nb|1"), ("Notes", "c|1")]);
    assert_eq!(super::spreadsheets::logs(&book), "a[1,1] b[1]");
}

#[test]
fn a_copied_exercise_keeps_its_demands_under_a_new_title() {
    for (name, demand, steps) in [
        ("observed-crash", "after a crash of the leader", "after 1ms write x=1\nwhen C1 got ok timeout follower"),
        ("lost-write", "for a confirmed write", "when leader write x=1"),
        ("overwritten-entry", "with the entry of a client", ""),
    ] {
        let original = raftlab(&["text", &format!("#demo={name}")], "").out;
        let copy = original.replace("title Exercise:", "title Homework 2:").replace("stop ", "stop Now: ");
        let solution = format!("{copy}{steps}\n");
        let folder = Folder::new(name, &[("copy.raft", copy.as_bytes())]);
        let graded = raftlab(&["grade", &folder.0.join("copy.raft").to_string_lossy(), "-"], &solution).out;
        assert!(graded.starts_with("not-reached") && graded.contains(demand), "{graded}");
    }
}

#[test]
fn files_with_one_name_and_several_links_are_different_students_with_a_note() {
    let [right, wrong] = links();
    let two_tries = format!("{wrong}\n{right}\n");
    let files = ["Ada/answer.txt", "Ben/answer.txt"];
    let folder = Folder::new("arguments", &files.map(|file| (file, two_tries.as_bytes())));

    let [ada, ben] = files.map(|file| folder.0.join(file).to_string_lossy().into_owned());
    let Answer { out, err, .. } = raftlab(&["grade", EXERCISE, &ada, &ben], "");
    assert!(out.contains("2 of 2"), "{out}");
    assert_eq!(err.matches("counts as one student's work").count(), 2, "{err}");
}

#[test]
fn the_only_folder_of_a_zip_file_is_that_of_the_class() {
    let [right, wrong] = links();
    let zip = zipped(&[("Exercise 3/Ada.txt", &right), ("Exercise 3/Ben.txt", &wrong)]);
    let (rows, notes) = Folder::new("outer", &[("download.zip", &zip)]).grade("download.zip");
    assert_eq!((&*rows, &*notes), ("solved Ada, not-reached Ben", ""));
}

#[test]
fn logins_of_blackboard_with_the_same_end_get_a_note() {
    let [right, wrong] = links();
    let files =
        [("HW_a_lee_attempt_2026-12-01.txt", right.as_bytes()), ("HW_b_lee_attempt_2026-12-01.txt", wrong.as_bytes())];
    let (_, notes) = Folder::new("underscores", &files).grade("");
    assert!(notes.contains("HW_a_lee; HW_b_lee"), "{notes}");
}

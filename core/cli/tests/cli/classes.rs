//! The solutions of a class as learning platforms and spreadsheets save them.

use std::fs;
use std::io::{Cursor, Write};
use std::path::PathBuf;

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::{Answer, handed_in, raftlab, raftlab_in};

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
            // A script writes no value.
            Some(formula) if formula.ends_with("\"\")") => format!("<c r=\"{place}\"><f>{formula}</f></c>"),
            Some(formula) => format!("<c r=\"{place}\" t=\"str\"><f>{formula}</f><v>my solution</v></c>"),
            None if text.is_empty() => String::new(),
            // A number with the format `0000000`.
            None if text.starts_with("00") => {
                format!("<c r=\"{place}\" s=\"1\"><v>{}</v></c>", text.trim_start_matches('0'))
            }
            // The XML of a cell.
            None if text.starts_with("<c ") => text.into(),
            None => format!("<c r=\"{place}\" t=\"inlineStr\"><is><t>{text}</t></is></c>"),
        };
        let row = |(row, n): (&str, u32)| {
            let cells = row.split('|').zip('A'..).map(|(text, column)| cell((format!("{column}{n}"), text)));
            format!("<row r=\"{n}\">{}</row>", cells.collect::<String>())
        };
        // A first cell with `^` is merged with the one above.
        let merged = rows.lines().zip(1..).filter(|(row, _)| row.starts_with('^'));
        let merged: String = merged.map(|(_, n)| format!("<mergeCell ref=\"A{}:A{n}\"/>", n - 1)).collect();
        // A last line such as `B2:B3#s2.…` puts a link behind these cells.
        let (rows, link) = match rows.split_once("\nB2:B3#") {
            Some((rows, link)) => (rows, format!("<hyperlink ref=\"B2:B3\" r:id=\"page\" location=\"{link}\"/>")),
            None => (rows, String::new()),
        };
        let rows: String = rows.replace('^', "").lines().zip(1..).map(row).collect();
        format!(
            "<worksheet><sheetData>{rows}</sheetData><mergeCells>{merged}</mergeCells>\
             <hyperlinks>{link}</hyperlinks></worksheet>"
        )
    };
    let mut files = vec![
        ("[Content_Types].xml".to_owned(), "<Types/>".to_owned()),
        (
            "_rels/.rels".into(),
            "<Relationships><Relationship Id=\"r0\" Type=\"x/relationships/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>"
                .into(),
        ),
        (
            "xl/styles.xml".into(),
            "<styleSheet><numFmts><numFmt numFmtId=\"164\" formatCode=\"0000000\"/></numFmts>\
             <cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"164\"/></cellXfs></styleSheet>"
                .into(),
        ),
        ("xl/workbook.xml".into(), format!("<workbook><sheets>{book}</sheets></workbook>")),
        ("xl/_rels/workbook.xml.rels".into(), format!("<Relationships>{places}</Relationships>")),
    ];
    files.extend(ids().map(|((_, rows), id)| (format!("xl/worksheets/{id}.xml"), sheet(rows))));
    let page = "<Relationships><Relationship Id=\"page\" Type=\"x/relationships/hyperlink\" Target=\"https://example.org/\"/></Relationships>";
    files.extend(ids().map(|(_, id)| (format!("xl/worksheets/_rels/{id}.xml.rels"), page.to_owned())));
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
    open_document_with(&[row(["Name", "Solution"]), first, second].concat())
}

/// An OpenDocument table with the XML of these rows.
fn open_document_with(rows: &str) -> Vec<u8> {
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

    fn run(&self, arguments: &[&str]) -> Answer {
        let arguments = [&["grade", "#demo=two-leaders"], arguments].concat();
        raftlab_in(self.0.to_str().expect("a plain name"), &arguments, "")
    }

    /// Returns `solved Ada, unreadable Ben: reason`, and the notes.
    fn grade(&self, arguments: &[&str]) -> (String, String) {
        let answer = self.run(&[&["--json"], arguments].concat());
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
fn each_file_of_a_folder_or_a_zip_file_has_one_row_until_its_folder_joins_them() {
    let [right, wrong] = links();
    let files = [
        ("Ada_12/first.txt", &*wrong),
        ("Ada_12/onlinetext.html", &format!("<p><a href=\"{right}\">mine</a></p>")),
        ("Ada_13/try.txt", &wrong),
        ("Ben_14/essay.docx", "PK\u{3}\u{4}"),
        ("Cem_15/reply.eml", &format!("From: Cem <c@example.org>\nSubject: Re\n\n> {right}\n")),
        ("Eve_16/two tries.txt", &format!("From my first run: {wrong}\n{right}\n")),
        ("Eve_16/.DS_Store", "x"),
        ("__MACOSX/._Eve", "x"),
    ];
    let bytes: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (*name, text.as_bytes())).collect();
    let folder = Folder::new("moodle", &bytes);
    let packed = Folder::new("zip", &[("all.zip", &zipped(&files))]);

    let rows = folder.grade(&["."]).0;
    assert!(
        rows.starts_with("not-reached Ada_12/first.txt, solved Ada_12/onlinetext.html, not-reached Ada_13/"),
        "{rows}"
    );
    assert_eq!(packed.grade(&["all.zip"]).0, rows);
    assert_eq!(
        packed.grade(&["all.zip", "--by", "folder"]).0,
        "solved Ada_12, not-reached Ada_13, \
         unreadable Ben_14: cannot read Ben_14/essay.docx: it is damaged or incomplete: download or save it again, \
         unreadable Cem_15: cannot read Cem_15/reply.eml: it is a mail, which cannot show whose links it contains: \
         copy the names and the links into a table, solved Eve_16"
    );
}

#[test]
fn an_empty_folder_has_a_row_unless_it_is_beside_the_files_of_a_student() {
    let [right, _] = links();
    let packed = zipped(&[("Ada/x.txt", &right), ("Ada/img/", ""), ("Ben/", ""), ("Ben/img/", ""), (".git/", "")]);
    let files = [
        ("all/Ada/x.txt", right.as_bytes()),
        ("all/Ada/img/.DS_Store", b""),
        ("all/Ben/img/.DS_Store", b""),
        ("all.zip", &packed),
    ];

    let folder = Folder::new("empty", &files);
    for input in ["all", "all.zip"] {
        let rows = folder.grade(&[input, "--by", "folder"]).0;
        assert_eq!(rows, "solved Ada, unreadable Ben: cannot read Ben/: the folder has no files", "{input}");
    }
}

#[test]
fn equal_names_in_two_folders_join_nothing() {
    let [right, wrong] = links();
    let folder = Folder::new("groups", &[("A/Lee/x.txt", right.as_bytes()), ("B/Lee/x.txt", wrong.as_bytes())]);
    assert_eq!(folder.grade(&["A", "B", "--by", "folder"]).0, "solved A/Lee, not-reached B/Lee");
}

#[test]
fn a_question_or_a_wrong_column_gives_no_marks_and_no_file() {
    let [right, wrong] = links();
    let list = format!("Student,Answer,Feedback\nAda,{wrong},See {right}\nBen,{right},\n");
    let folder = Folder::new("questions", &[("class.csv", list.as_bytes())]);
    for (options, says) in [
        (&[][..], "--links COLUMN for each one with the students' work:\n   2  Answer\n   3  Feedback"),
        (&["--links", "answer"], "--links answer: there is no such column. Give a heading or a number:\n   1  Student"),
        (&["--links", "2", "--by", "4"], "--by 4: there is no such column"),
        (&["--links", "2", "--by", "1", "--by", "3"], "--by takes one column"),
    ] {
        let Answer { code, out, err } = folder.run(&[&["class.csv", "--csv", "--out", "marks.csv"], options].concat());
        assert!(code == 2 && out.is_empty() && err.contains(says), "{options:?}: {err}");
        assert!(!folder.0.join("marks.csv").exists());
    }

    let (rows, summary) = folder.grade(&["class.csv", "--links", "Answer"]);
    assert_eq!(rows, "not-reached Ada, solved Ben");
    assert!(summary.contains("the column \"Answer\"") && summary.contains("--by COLUMN"), "{summary}");
    assert_eq!(folder.grade(&["class.csv", "--links", "2", "--links", "3"]).0, "solved Ada, solved Ben");
}

#[test]
fn all_visible_sheets_count_with_the_links_behind_their_words() {
    let [right, wrong] = links();
    let formula = format!("=HYPERLINK(\"{}\"&amp;\"{}\",\"my solution\")", &right[..90], &right[90..]);
    let first = format!("name|Try|Solution\nAda|1|{wrong}\n^|2|{right}\nBen|1|{formula}\n|2|{wrong}");
    let fragment = right.split_once('#').expect("a link").1;
    let book = workbook(&[
        ("Group A", &first),
        ("Group B", &format!("name|Solution\nEve|ours\nKim|ours\nLee|\nB2:B3#{fragment}")),
        ("-Old", &format!("name|Solution\nZoe|{wrong}")),
        ("Dates", "Exercise|Until\n3|Monday"),
    ]);
    let folder = Folder::new("sheets", &[("class.xlsx", &book), ("class.ods", &open_document(&right))]);

    let (rows, notes) = folder.grade(&["class.xlsx"]);
    assert_eq!(
        rows,
        "not-reached Ada, solved Ada, solved Ben, not-reached 2, solved Eve, solved Kim, missing Lee, \
         unreadable class.xlsx: cannot read the sheet \"Dates\" of class.xlsx: it has no link"
    );
    assert!(notes.contains("the sheet \"-Old\" is hidden"), "{notes}");
    assert!(folder.run(&["class.xlsx", "--csv"]).out.contains("same_run_as,Try,Solution,worksheet\n"));
    assert_eq!(folder.grade(&["class.ods"]).0, "solved Ada, solved Ben");
}

#[test]
fn a_formula_without_a_value_has_its_link_also_outside_the_other_cells() {
    let [right, wrong] = links().map(|link| format!("=HYPERLINK(\"{link}\",\"\")"));
    let last = workbook(&[("a", &format!("Ada|{right}\nBen|{wrong}\n|{right}"))]);
    let first = workbook(&[("a", &format!("{right}|\n{wrong}|Ben"))]);
    let folder = Folder::new("formulas", &[("last.xlsx", &last), ("first.xlsx", &first)]);
    assert_eq!(folder.grade(&["last.xlsx"]).0, "solved Ada, not-reached Ben, solved ");
    assert_eq!(folder.grade(&["first.xlsx"]).0, "solved , not-reached Ben");
}

#[test]
fn a_sheet_that_cannot_be_read_is_a_row_and_a_far_cell_takes_no_memory() {
    let [right, _] = links();
    let with_cell = |cell: &str| {
        let tuesday = format!("name|link\nBen|{right}\n{cell}");
        let book = workbook(&[("Monday", &format!("name|link\nAda|{right}")), ("Tuesday", &tuesday)]);
        Folder::new("far-cell", &[("a.xlsx", &book)]).grade(&["a.xlsx"]).0
    };
    let unreadable = "solved Ada, unreadable a.xlsx: cannot read the sheet \"Tuesday\" of a.xlsx:";

    for (cell, expected) in [
        ("<c r=\"ALL1048576\"><v>7</v></c>", "solved Ada, solved Ben, missing 7".to_owned()),
        ("<c r=\"XFD1048576\"><v>7</v></c>", format!("{unreadable} the input has more than 1000 columns")),
        ("<c r=\"A3\"><v>7<!v></c>", format!("{unreadable} it is damaged")),
    ] {
        let rows = with_cell(cell);
        assert!(rows.starts_with(&expected), "{cell}: {rows}");
    }

    let far = open_document_with(
        "<table:table-row table:number-rows-repeated=\"1000000\"><table:table-cell \
         table:number-columns-repeated=\"90\" office:value-type=\"float\" office:value=\"7\"/></table:table-row>",
    );
    let Answer { code, err, .. } = Folder::new("far-cells", &[("a.ods", &far)]).run(&["a.ods"]);
    assert!(code == 2 && err.contains("it is too large"), "{err}");
}

#[test]
fn a_student_number_keeps_the_zeros_that_its_workbook_shows() {
    let [right, _] = links();
    let ods = open_document_with(&format!(
        "<table:table-row><table:table-cell office:value-type=\"float\" office:value=\"4217\"><text:p>0004217</text:p>\
         </table:table-cell><table:table-cell office:value-type=\"string\"><text:p>{right}</text:p></table:table-cell>\
         </table:table-row>"
    ));
    let folder = Folder::new("zeros", &[("a.xlsx", &workbook(&[("a", &format!("0004217|{right}"))])), ("a.ods", &ods)]);
    assert_eq!(folder.grade(&["a.xlsx", "a.ods"]).0, "solved 0004217, solved 0004217");
}

#[test]
fn a_refused_file_gets_the_advice_that_helps() {
    let whole = zipped(&[("Ada/link.txt", &links()[0])]);
    let essay = zipped(&[("[Content_Types].xml", "<Types/>"), ("word/document.xml", "<w/>")]);
    let folder =
        Folder::new("advice", &[("cut.zip", &whole[..whole.len() / 2]), ("a.docx", &essay), ("a.xlsx", &essay)]);
    let large = fs::File::create(folder.0.join("large.zip")).expect("a file");
    large.set_len(40_000_000).expect("room for a file");

    for (file, advice) in [
        ("cut.zip", "damaged or incomplete"),
        ("a.xlsx", "damaged or incomplete"),
        ("a.docx", "save it as text"),
        ("large.zip", "unpack it, and give the folder"),
    ] {
        let Answer { code, err, .. } = folder.run(&[file]);
        assert!(code == 2 && err.contains(advice), "{file}: {err}");
    }
}

#[test]
fn several_lists_keep_their_students_and_a_first_row_can_be_a_student() {
    let [right, wrong] = links();
    let [monday, tuesday] = [format!("Ada: {right}\nBen: {wrong}\n"), format!("Cem: {wrong}\n")];
    let list = format!("Eve,sorry\nKim,{right}\n");
    let files = [("a.txt", monday.as_bytes()), ("b.txt", tuesday.as_bytes()), ("list.csv", list.as_bytes())];
    let folder = Folder::new("several", &files);
    assert_eq!(folder.grade(&["a.txt", "b.txt"]).0, "solved Ada, not-reached Ben, not-reached Cem");

    let (rows, notes) = folder.grade(&["list.csv"]);
    assert!(
        rows == "solved Kim" && notes.contains("\"Eve, sorry\": if that is a student, pass --no-header"),
        "{notes}"
    );
    assert_eq!(
        folder.grade(&["list.csv", "--no-header"]).0,
        "unreadable Eve: there is no link in \"sorry\", solved Kim"
    );
}

#[cfg(unix)]
#[test]
fn an_interrupted_export_leaves_no_hidden_file() {
    use rustix::process::{Pid, Signal, kill_process};

    let folder = tempfile::tempdir().expect("a folder");
    let files = || fs::read_dir(&folder).expect("a folder").count();
    let mut export = std::process::Command::new(env!("CARGO_BIN_EXE_raftlab"))
        .args(["export", "#demo=leader-crash", "--as", "frames", "--out"])
        .arg(folder.path())
        .stdout(std::process::Stdio::null())
        .stderr(std::process::Stdio::null())
        .spawn()
        .expect("raftlab starts");
    while files() == 0 {
        assert!(export.try_wait().expect("a child").is_none(), "the export has written nothing");
    }

    kill_process(Pid::from_child(&export), Signal::INT).expect("a running child");
    export.wait().expect("a child");
    let mut names = fs::read_dir(&folder).expect("a folder").flatten().map(|entry| entry.file_name());
    assert!(!names.any(|name| name.to_string_lossy().starts_with('.')));
}

#[test]
fn a_workbook_with_a_password_says_so() {
    let manifest = "<manifest:manifest><manifest:file-entry manifest:full-path=\"content.xml\">\
                    <manifest:encryption-data></manifest:encryption-data></manifest:file-entry></manifest:manifest>";
    let kind = "application/vnd.oasis.opendocument.spreadsheet";
    let file = zipped(&[("mimetype", kind), ("META-INF/manifest.xml", manifest), ("content.xml", "")]);
    let folder = Folder::new("password", &[("class.ods", &file)]);
    let Answer { code, err, .. } = folder.run(&["class.ods"]);
    assert!(code == 2 && err.contains("\"class.ods\" cannot be graded: it is a document with a password"), "{err}");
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
            "Each row is graded by itself: --by COLUMN joins the rows of one student.",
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
fn an_old_link_to_an_exercise_with_demands_is_no_attempt() {
    let text = include_str!("../../../library/scenarios/exercises/lost-write.raft");
    let task = raftlab(&["link", "-"], &text.replace(" with lost-write", "")).out;
    let solution = include_str!("../../../../tests/exercises/lost-write.txt").lines().next().expect("a link");
    let list = format!("Name,Solve {}\nAda,{solution}\nEve,\n", task.trim());

    let Answer { out, err, .. } = raftlab(&["grade", "#demo=lost-write", "-"], &list);
    assert!(out.starts_with("solved      1: Ada") && out.contains("1 of 2 solved"), "{out}{err}");
}

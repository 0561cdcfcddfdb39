//! The law of grading: each student gets their own mark, or a note names their row.
//!
//! Each student of a random class answers a sheet of their own, so its number shows whose work a row has. The class is
//! written as a list, a folder or a mailbox, with some *habits* that make it hard to read.

use std::fs;

use raft_sim_classroom::possible_logs::exam::{Exam, Level, QuestionKind};
use raft_sim_engine::world::rng::Chance;
use serde_json::Value;

use super::raftlab;

const QUESTIONS: usize = 3;
const MAX_STUDENTS: u32 = 6;
/// The sheet of the instructor's model answers.
const MODEL_SHEET: u32 = MAX_STUDENTS + 1;

const GIVEN_NAMES: [&str; 3] = ["Ada", "Amir", "Wei"];
const FAMILY_NAMES: [&str; 5] = ["Berg", "Brown", "O'Hara", "Müller", "Zhang"];
const TUTORS: [&str; 2] = ["Lee", "Novak"];

/// The links of all sheets, by their number from 1 and by their points.
struct Links(Vec<Vec<String>>);

impl Links {
    fn of(exam: &Exam) -> Links {
        let link = |student: u32, points: usize| {
            let mut sheet = exam.sheet(student);
            let keys = sheet.questions().into_iter().map(|question| question.right).enumerate();
            sheet.answers = keys.map(|(n, key)| Some(if n < points { key } else { usize::from(key == 0) })).collect();
            format!("https://example.org/raft/{}", sheet.link())
        };
        Links((1..=MODEL_SHEET).map(|student| (0..=QUESTIONS).map(|points| link(student, points)).collect()).collect())
    }

    fn get(&self, sheet: u32, points: usize) -> &str {
        &self.0[sheet as usize - 1][points]
    }
}

struct Person {
    sheet: u32,
    given: &'static str,
    family: &'static str,
    tutor: &'static str,
    /// The points of each attempt, the latest one last.
    attempts: Vec<usize>,
    /// True if the student leaves the name empty, where that is possible.
    is_nameless: bool,
}

impl Person {
    fn name(&self) -> String {
        if self.is_nameless { String::new() } else { format!("{} {}", self.given, self.family) }
    }

    fn login(&self) -> String {
        format!("s102345{}", self.sheet)
    }

    fn email(&self) -> String {
        format!("{}@example.org", self.login())
    }
}

/// One attempt, or the row of a student without one.
struct HandIn<'a> {
    person: &'a Person,
    link: &'a str,
    /// Its number among the student's attempts, from 1.
    attempt: usize,
}

struct Writer<'a> {
    chance: &'a mut Chance,
    /// True for a class with emails and without any habit.
    is_clean: bool,
    model: &'a str,
    /// The number of parts of a name that a row must show: 1 below an unknown heading, and else 2.
    known_name_parts: usize,
}

type Files = Vec<(String, String)>;

impl Writer<'_> {
    fn has_habit(&mut self) -> bool {
        !self.is_clean && self.chance.below(3) == 0
    }

    fn list(&mut self, hand_ins: &[HandIn]) -> Files {
        type Cell = Box<dyn Fn(&HandIn) -> String>;
        let part = |get: fn(&Person) -> &'static str| -> Cell {
            Box::new(move |row| if row.person.is_nameless { "" } else { get(row.person) }.into())
        };
        let (given, family) = (|| part(|person| person.given), || part(|person| person.family));
        let whole = || -> Cell { Box::new(|row| row.person.name()) };

        let layout = self.chance.below(if self.is_clean { 4 } else { 6 });
        let mut columns: Vec<(&str, Cell)> = match layout {
            0 => vec![("Full name", whole())],
            1 => vec![("First name", given()), ("Last name", family())],
            2 => vec![("Name", given()), ("Surname", family())],
            3 => vec![("Preferred name", given()), ("Your name", whole())],
            4 => vec![("Name", given()), ("Efternavn", family())],
            _ => vec![("Etunimi", given()), ("Sukunimi", family())],
        };
        let mut extra: Vec<(&str, Cell)> = vec![("Link", Box::new(|row| row.link.into()))];
        extra.push(("Timestamp", Box::new(|row| format!("2026-12-0{} 15:0{}", row.attempt, row.person.sheet))));
        if !self.has_habit() {
            extra.push(("Email", Box::new(|row| row.person.email())));
        }
        if self.has_habit() {
            extra.push((
                *self.chance.pick(&["Tutor's name", "Name of mentor"]),
                Box::new(|row| row.person.tutor.into()),
            ));
        }
        if self.has_habit() {
            extra.push(("Email of mentor", Box::new(|row| format!("{}@example.org", row.person.tutor))));
        }
        if self.chance.below(2) == 0 {
            extra.push(("Comment", Box::new(|row| ["Done", "Fixed it"][row.attempt - 1].into())));
        }
        if self.has_habit() {
            let model = self.model.to_owned();
            extra.push((
                "Feedback",
                Box::new(move |row| if row.person.tutor == TUTORS[0] { model.clone() } else { String::new() }),
            ));
        }
        for column in extra {
            columns.insert(self.chance.below(columns.len() as u64 + 1) as usize, column);
        }

        let (is_foreign, has_question) = (self.has_habit(), self.has_habit());
        if is_foreign || layout >= 4 {
            self.known_name_parts = 1;
        }
        let heading = |heading: &str| {
            let words: String = if is_foreign { heading.chars().rev().collect() } else { heading.into() };
            if has_question && heading == "Link" { format!("{words} (like {})", self.model) } else { words }
        };
        let mut lines = vec![Vec::from_iter(columns.iter().map(|(name, _)| heading(name)))];
        lines.extend(hand_ins.iter().map(|row| columns.iter().map(|(_, cell)| cell(row)).collect()));

        let separator = *self.chance.pick(&[",", ";", "\t"]);
        vec![("class.csv".into(), lines.iter().map(|cells| cells.join(separator) + "\n").collect())]
    }

    fn folder(&mut self, hand_ins: &[HandIn]) -> Files {
        let layout = self.chance.below(7);
        let label = *self.chance.pick(&["", "Result: ", "Task: https://example.org/raft/#demo=two-leaders\nResult: "]);
        let file = |HandIn { person, link, attempt }: &HandIn| {
            let Person { sheet, given, family, tutor, .. } = person;
            let login = person.login();
            let path = match layout {
                0 => format!("Group {tutor}/{login}/answer {attempt}.txt"),
                1 => format!("Group {tutor}/{given} {family} {sheet}/attempt {attempt}/link.txt"),
                2 => format!("{login}/hw3/link{attempt}.txt"),
                3 => format!("{given} {family}_{sheet}_assignsubmission_file_/{attempt}.txt"),
                4 => format!("{given}{family}_471{sheet}_900{attempt}_link.txt"),
                5 => format!("Group {tutor}/{login} {attempt}.txt"),
                _ => format!("{login}-{attempt}.txt"),
            };
            (path, if link.is_empty() { "I could not do it.".into() } else { format!("{label}{link}\n") })
        };

        let mut files: Files = hand_ins.iter().map(file).collect();
        if self.has_habit() {
            files.push((format!("Group {}/README.txt", TUTORS[0]), format!("An example: {}", self.model)));
        }
        files
    }

    fn mailbox(&mut self, hand_ins: &[HandIn]) -> Files {
        const QUOTATIONS: [&str; 4] = [
            "Den 30. nov. 2026 kl. 10.00 skrev Lee <lee@example.org>:\n> ",
            "________\nFra: Lee <lee@example.org>\nSendt: 30. november 2026 10:00\nEmne: Raft\n\n",
            "Lähettäjä: Lee\nLähetetty: 30. marraskuuta 2026 10:00\nVastaanottaja: Kurssi\nAihe: Raft\n\n",
            "2026年11月30日(月) 10:00 Lee <lee@example.org>:\n\n",
        ];
        let (is_through_list, hides_address) = (self.has_habit(), self.has_habit());

        let mut mailbox = String::new();
        for HandIn { person, link, attempt } in hand_ins {
            let (name, email) = (person.name(), person.email());
            let from = match is_through_list {
                true if hides_address && !person.is_nameless => format!("\"{name}\" <list@example.org>"),
                true => format!("\"{name} via list\" <list@example.org>\nReply-To: \"{name}\" <{email}>"),
                false => format!("\"{name}\" <{email}>"),
            };
            let quotation = match self.has_habit() {
                true => format!("{}{}", self.chance.pick(&QUOTATIONS), self.model),
                false => String::new(),
            };
            mailbox += &format!(
                "From x@example.org Tue Dec  1 15:00:00 2026\nFrom: {from}\nTo: Lee <lee@example.org>\n\
                 Date: 0{attempt} Dec 2026 15:00:00 +0100\nMIME-Version: 1.0\nContent-Type: text/plain; charset=utf-8\n\n\
                 Hello,\n{link}\nBest regards\n\n{quotation}\n\n"
            );
        }
        vec![("all.mbox".into(), mailbox)]
    }
}

/// Returns the rows and the notes of `raftlab grade`.
fn grade(exam: &Exam, files: &Files) -> (Vec<Value>, String) {
    let folder = tempfile::TempDir::new().expect("a folder");
    for (path, text) in files {
        let path = folder.path().join(path);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        fs::write(path, text).expect("a file");
    }

    let is_one_file = matches!(&files[..], [(name, _)] if ["class.csv", "all.mbox"].contains(&&**name));
    let argument = folder.path().join(if is_one_file { &files[0].0 } else { "" });
    let answer = raftlab(&["grade", "--json", &exam.link(), &argument.to_string_lossy()], "");
    (serde_json::from_str(&answer.out).expect(&answer.err), answer.err)
}

/// Returns the fault in the grading of the class of a seed.
fn fault(seed: u64, exam: &Exam, links: &Links) -> Option<String> {
    let chance = &mut Chance::new(seed);
    let is_clean = seed.is_multiple_of(4);
    let size = 3 + chance.below(u64::from(MAX_STUDENTS) - 2) as u32;
    let person = |sheet: u32| Person {
        sheet,
        given: chance.pick::<&str>(&GIVEN_NAMES),
        family: chance.pick::<&str>(&FAMILY_NAMES),
        tutor: chance.pick::<&str>(&TUTORS),
        attempts: (0..*chance.pick(&[0, 1, 1, 1, 2, 2])).map(|_| chance.below(QUESTIONS as u64 + 1) as usize).collect(),
        is_nameless: !is_clean && chance.below(8) == 0,
    };
    let mut people: Vec<Person> = (1..=size).map(person).collect();
    people[0].attempts.resize(1, 0);
    people.retain(|person| !person.attempts.is_empty() || !person.is_nameless);
    if is_clean {
        // Namesakes rightly get a note.
        people.sort_by_key(Person::name);
        people.dedup_by_key(|person| person.name());
    }

    let mut hand_ins = Vec::new();
    for person in &people {
        let attempts = person.attempts.iter().map(|points| links.get(person.sheet, *points));
        for (link, attempt) in attempts.chain(person.attempts.is_empty().then_some("")).zip(1..) {
            hand_ins.insert(chance.below(hand_ins.len() as u64 + 1) as usize, HandIn { person, link, attempt });
        }
    }

    let form = chance.below(if is_clean { 3 } else { 4 });
    let mut writer = Writer { chance, is_clean, model: links.get(MODEL_SHEET, QUESTIONS), known_name_parts: 2 };
    let files = match form {
        0 | 1 => writer.list(&hand_ins),
        2 => writer.mailbox(&hand_ins),
        _ => writer.folder(&hand_ins),
    };
    let (rows, notes) = grade(exam, &files);

    let is_named = |person: &Person, text: &str| {
        let has = |part: &str| text.to_lowercase().contains(&part.to_lowercase());
        has(&person.login())
            || [person.given, person.family].into_iter().filter(|part| has(part)).count() >= writer.known_name_parts
    };

    // The note about several sheets would excuse every wrong join, but an exercise has no such note.
    let (of_sheets, others): (Vec<&str>, Vec<&str>) =
        notes.lines().partition(|note| note.contains(" are for the sheets "));
    let is_noted = |person: &Person| {
        // It does show which row has the work of a student.
        let row = of_sheets.iter().find_map(|note| {
            let (row, sheets) = note.split_once("The links of ")?.1.split_once(" are for the sheets ")?;
            sheets.contains(&person.sheet.to_string()).then_some(row)
        });
        others.iter().any(|note| is_named(person, note) || row.is_some_and(|row| note.contains(row)))
    };
    let has_own_mark = |person: &Person| {
        rows.iter().any(|row| match person.attempts.last() {
            Some(points) => {
                // The only file in the folder of a group gives a row with the name of this folder.
                let is_own_group = row["name"] == format!("Group {}", person.tutor);
                let has_own_name = person.is_nameless || is_own_group || is_named(person, &row.to_string());
                row["sheet"] == person.sheet && row["points"] == *points && has_own_name
            }
            None => row["points"].is_null() && is_named(person, &row.to_string()),
        })
    };

    let fault =
        if let Some(lost) = people.iter().find(|person| !has_own_mark(person) && (is_clean || !is_noted(person))) {
            format!("the student of sheet {} has a wrong mark or no row", lost.sheet)
        } else if is_clean && (!notes.is_empty() || rows.len() != people.len()) {
            "a clean class has a note or an extra row".into()
        } else {
            return None;
        };
    let input: String = files.iter().map(|(path, text)| format!("== {path}\n{text}\n")).collect();
    let rows: String = rows.iter().map(|row| format!("{}: {}\n", row["name"], row["reason"])).collect();
    Some(format!("seed {seed}: {fault}\n{input}{rows}{notes}"))
}

#[test]
fn each_student_gets_their_own_mark_or_a_note_names_their_row() {
    let exam = Exam::new(QuestionKind::Rule, Level::Easy, QUESTIONS as u32, 7);
    let links = Links::of(&exam);

    let classes = effort::runs(2_000);
    let faults: Vec<String> = (0..classes).filter_map(|seed| fault(seed, &exam, &links)).collect();
    assert!(
        faults.is_empty(),
        "{} of {classes} classes, such as:\n{}",
        faults.len(),
        faults[..faults.len().min(4)].join("\n")
    );
}

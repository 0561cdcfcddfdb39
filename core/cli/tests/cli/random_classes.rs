//! The law of grading: each row of a table is a row of the result, with its cells and its own points.
//!
//! A random table has arbitrary cells, and in each row an exam sheet with known points, or no link. It is saved as
//! spreadsheets do: with some delimiter and Unicode encoding, and perhaps with a title and empty rows.

use std::collections::BTreeSet;
use std::fs;

use raft_sim_classroom::possible_logs::exam::{Exam, Level, QuestionKind};
use raft_sim_engine::world::rng::Chance;
use serde_json::{Value, json};

use super::{Answer, raftlab};

const QUESTIONS: usize = 3;
const MAX_ROWS: usize = 6;

const HEADINGS: [&str; 8] = ["name", "Email", "姓名", "Last, first", "a;b", "Say \"why\"", "Two\nlines", "points"];
const LINK_HEADING: &str = "Your answer";
const FEEDBACK_HEADING: &str = "Feedback";
/// Some are equal except for their case, and some look like the parts of other formats.
const CELLS: [&str; 18] = [
    "",
    "",
    "Ada",
    "ADA",
    "Groß, Zoë",
    "李雷",
    "a@example.org",
    "1; 2; 3",
    "x\ty",
    "\"",
    "5\" disk, \"old\"",
    "one, two\nthree; four\n\nfive",
    "From: a@example.org",
    "=1+1",
    "007",
    "<b>x</b> &amp; y",
    "Total",
    "12/1/2026 9:00",
];

/// The links of all sheets, by their index and by their points.
struct Links(Vec<Vec<String>>);

impl Links {
    fn of(exam: &Exam) -> Links {
        let link = |index: usize, points: usize| {
            let mut sheet = exam.sheet(index as u32 + 1);
            let keys = sheet.questions().into_iter().map(|question| question.right).enumerate();
            sheet.answers = keys.map(|(n, key)| Some(if n < points { key } else { usize::from(key == 0) })).collect();
            format!("https://example.org/raft/{}", sheet.link())
        };
        Links((0..MAX_ROWS).map(|index| (0..=QUESTIONS).map(|points| link(index, points)).collect()).collect())
    }
}

struct Table {
    headings: Vec<&'static str>,
    rows: Vec<Vec<String>>,
    /// The points of each row; `None` if it has no link.
    points: Vec<Option<usize>>,
}

fn below(chance: &mut Chance, limit: usize) -> usize {
    chance.below(limit as u64) as usize
}

impl Table {
    fn draw(chance: &mut Chance, links: &Links) -> Table {
        let mut unused = Vec::from(HEADINGS);
        let mut headings = Vec::from_iter((0..=below(chance, 4)).map(|_| unused.remove(below(chance, unused.len()))));
        headings.insert(below(chance, headings.len() + 1), LINK_HEADING);

        let mut table = Table { headings, rows: Vec::new(), points: Vec::new() };
        let size = 1 + below(chance, MAX_ROWS);
        let certain_link = below(chance, size);
        while table.rows.len() < size {
            let index = table.rows.len();
            let points = (index == certain_link || below(chance, 4) > 0).then(|| below(chance, QUESTIONS + 1));
            let cell = |heading: &&str| match *heading {
                LINK_HEADING => points.map_or(String::new(), |points| links.0[index][points].clone()),
                _ => chance.pick(&CELLS).to_string(),
            };
            let row = Vec::from_iter(table.headings.iter().map(cell));
            if row.iter().any(|cell| !cell.is_empty()) {
                table.rows.push(row);
                table.points.push(points);
            }
        }
        table
    }

    /// Adds a column in which one row has a sheet with full marks.
    fn add_feedback(&mut self, chance: &mut Chance, links: &Links) {
        let column = below(chance, self.headings.len() + 1);
        let corrected = below(chance, self.rows.len());
        self.headings.insert(column, FEEDBACK_HEADING);
        for (index, row) in self.rows.iter_mut().enumerate() {
            let feedback =
                if index == corrected { format!("See {}", links.0[index][QUESTIONS]) } else { String::new() };
            row.insert(column, feedback);
        }
    }

    fn saved(&self, chance: &mut Chance) -> Vec<u8> {
        let delimiter = *chance.pick(&[",", ";", "\t"]);
        let quotes_all = below(chance, 3) == 0;
        let quoted = |cell: &String| match quotes_all || cell.contains(delimiter) || cell.contains(['"', '\n']) {
            true => format!("\"{}\"", cell.replace('"', "\"\"")),
            false => cell.clone(),
        };

        let empty = vec![String::new(); self.headings.len()];
        let mut rows = Vec::new();
        if below(chance, 3) == 0 {
            rows.push([&["Homework 3, winter; late".to_owned()], &empty[1..]].concat());
        }
        for row in [self.headings.iter().map(ToString::to_string).collect()].iter().chain(&self.rows) {
            rows.extend((below(chance, 5) == 0).then(|| empty.clone()));
            rows.push(row.clone());
        }

        let end = *chance.pick(&["\n", "\r\n"]);
        let text: String =
            rows.iter().map(|row| Vec::from_iter(row.iter().map(quoted)).join(delimiter) + end).collect();
        let marked = format!("\u{feff}{text}");
        match below(chance, 4) {
            0 => text.into(),
            1 => marked.into(),
            2 => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            _ => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        }
    }

    /// Returns the result of the rows with these indexes. All sheets are full, so the last one counts.
    fn expected(&self, group: &[usize]) -> Value {
        let counting = *group.iter().rfind(|index| self.points[**index].is_some()).unwrap_or(&group[0]);
        let cells = self.headings.iter().zip(&self.rows[counting]).map(|(heading, cell)| (*heading, cell.as_str()));
        let numbers = Vec::from_iter(group.iter().map(|index| index + 1));
        json!({"rows": numbers, "cells": Value::from_iter(cells), "points": self.points[counting]})
    }

    fn expected_rows(&self) -> Vec<Value> {
        (0..self.rows.len()).map(|index| self.expected(&[index])).collect()
    }

    fn has_one_repeated_value(&self, column: usize) -> bool {
        let values = self.rows.iter().map(|row| row[column].to_lowercase()).filter(|value| !value.is_empty());
        values.clone().count() > 1 && BTreeSet::from_iter(values).len() == 1
    }

    fn expected_groups(&self, column: usize) -> Vec<Value> {
        let value = |index: usize| self.rows[index][column].to_lowercase();
        let group_of = |own: usize| {
            let is_joined = |other: &usize| *other == own || !value(own).is_empty() && value(*other) == value(own);
            Some(Vec::from_iter((0..self.rows.len()).filter(is_joined))).filter(|group| group[0] == own)
        };
        (0..self.rows.len()).filter_map(group_of).map(|group| self.expected(&group)).collect()
    }
}

fn rows_of(answer: &Answer) -> Vec<Value> {
    let rows: Vec<Value> = serde_json::from_str(&answer.out).unwrap_or_else(|_| vec![json!({"rows": answer.err})]);
    rows.iter().map(|row| json!({"rows": row["rows"], "cells": row["cells"], "points": row["points"]})).collect()
}

#[test]
fn each_row_of_a_random_table_keeps_its_cells_and_its_points() {
    let exam = Exam::new(QuestionKind::Winner, Level::Easy, QUESTIONS as u32, 7);
    let links = Links::of(&exam);
    let file = tempfile::NamedTempFile::new().expect("a file");
    let grade = |options: &[&str]| {
        raftlab(&[&["grade", "--json", &exam.link(), &file.path().to_string_lossy()], options].concat(), "")
    };

    for seed in 0..effort::runs(2_000) {
        let chance = &mut Chance::new(seed);
        let mut table = Table::draw(chance, &links);
        fs::write(&file, table.saved(chance)).expect("a file");
        assert_eq!(rows_of(&grade(&[])), table.expected_rows(), "seed {seed}");

        let by = below(chance, table.headings.len());
        let joined = grade(&["--by", table.headings[by], "--latest", "last"]);
        if table.has_one_repeated_value(by) {
            let is_refused = joined.code == 2 && joined.out.is_empty() && joined.err.contains("no other value");
            assert!(is_refused, "seed {seed}, by column {by}: {}", joined.err);
        } else {
            assert_eq!(rows_of(&joined), table.expected_groups(by), "seed {seed}, by column {by}");
        }

        table.add_feedback(chance, &links);
        fs::write(&file, table.saved(chance)).expect("a file");
        let asked = grade(&[]);
        assert!(asked.code == 2 && asked.out.is_empty() && asked.err.contains("--links"), "seed {seed}: {}", asked.err);
        assert_eq!(rows_of(&grade(&["--links", LINK_HEADING])), table.expected_rows(), "seed {seed}, with feedback");
    }
}

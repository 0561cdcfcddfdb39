//! Parses the text file of a course. Each line is a keyword and its value:
//!
//! ```text
//! course 1
//! title Raft from nothing
//!
//! lesson One server
//! scenario one-server
//! ```
//!
//! `part` begins a part, and `lesson` or `extra` a chapter. The first part needs no such line. Any other line
//! describes the latest chapter, or the current part while that has no chapter yet.

use raft_library::levels;
use raft_sim_engine::share_link::route::Workload;

use super::{Chapter, Course, Part};
use crate::state::learning::lesson_files;
use crate::state::scenarios;

impl Course {
    /// Parses a course. An error contains its line.
    pub fn read(text: &str) -> Result<Course, String> {
        let mut parser = Parser::default();
        for (line, number) in text.lines().map(str::trim).zip(1..) {
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            parser.read_line(line).map_err(|why| format!("line {number}: {why}: {line}"))?;
        }
        parser.finish()
    }
}

#[derive(Default)]
struct Parser {
    has_header: bool,
    chapters: Vec<Chapter>,
    finished_parts: Vec<Part>,
    current_part: Part,
}

impl Parser {
    fn read_line(&mut self, line: &str) -> Result<(), &'static str> {
        let (keyword, value) = line.split_once(' ').unwrap_or((line, ""));
        let value = value.trim();
        if value.is_empty() {
            return Err("nothing is said after the first word");
        }

        if !self.has_header {
            if keyword != "course" || value != "1" {
                return Err("a course begins with `course 1`");
            }
            self.has_header = true;
            return Ok(());
        }

        let is_part_empty = self.current_part.chapters.is_empty();
        let follows_extra = self.chapters.last().is_some_and(|chapter| chapter.is_extra);
        match keyword {
            "title" if self.chapters.is_empty() => self.current_part.title = value.into(),
            "about" if is_part_empty => self.current_part.about = value.into(),
            "end" if is_part_empty => self.current_part.end = value.into(),
            "lesson" | "part" if follows_extra => return Err("the extras follow all lessons"),
            "part" if !is_part_empty => self.begin_part(value),
            "lesson" => {
                self.chapters.push(Chapter { title: value.into(), ..Chapter::default() });
                self.current_part.chapters.end += 1;
            }
            "extra" => self.chapters.push(Chapter { title: value.into(), is_extra: true, ..Chapter::default() }),
            _ => self.describe_chapter(keyword, value)?,
        }
        Ok(())
    }

    fn begin_part(&mut self, title: &str) {
        let next_chapter = self.current_part.chapters.end;
        let part = Part { title: title.into(), chapters: next_chapter..next_chapter, ..Part::default() };
        self.finished_parts.push(std::mem::replace(&mut self.current_part, part));
    }

    fn describe_chapter(&mut self, keyword: &str, value: &str) -> Result<(), &'static str> {
        match (keyword, self.chapters.last_mut()) {
            ("scenario", _) if !lesson_files::exists(value) && scenarios::name(value).is_none() => {
                return Err("no scenario has this name");
            }
            ("scenario", Some(chapter)) if chapter.scenario.is_empty() => chapter.scenario = value.into(),
            ("scenario", Some(chapter)) => chapter.further.push(value.into()),
            ("was", Some(chapter)) => chapter.was.push(value.into()),
            ("words", Some(chapter)) => chapter.words.extend(value.split(',').map(|word| word.trim().to_owned())),
            ("rule", Some(chapter)) => chapter.rule = value.into(),
            ("paper", Some(chapter)) => chapter.paper = value.into(),
            ("level", _) if !levels::NAMES.contains(&value) => return Err("no level has this name"),
            ("level", Some(chapter)) => chapter.level = value.into(),
            ("proof", _) if scenarios::name(value).is_none() => return Err("no story has this name"),
            ("proof", Some(chapter)) => chapter.proof = value.into(),
            ("compare", Some(chapter)) if value == "large-entries" => chapter.comparison = Some(Workload::LargeEntries),
            ("compare", _) => return Err("write `compare large-entries`"),
            ("hint", Some(chapter)) => chapter.hints.push(value.into()),
            ("nearly", Some(chapter)) => chapter.nearly.rule = value.into(),
            ("run", Some(chapter)) => chapter.nearly.runs.push(value.into()),
            ("because", Some(chapter)) => chapter.nearly.because = value.into(),
            _ => return Err("no such word here"),
        }
        Ok(())
    }

    fn finish(self) -> Result<Course, String> {
        let mut parts = self.finished_parts;
        parts.push(self.current_part);

        if let Some(chapter) = self.chapters.iter().find(|chapter| chapter.scenario.is_empty()) {
            return Err(format!("lesson `{}` has no scenario", chapter.title));
        }
        if parts.iter().any(|part| part.chapters.is_empty()) {
            return Err("each part of a course has lessons".into());
        }

        Ok(Course { title: parts[0].title.clone(), about: parts[0].about.clone(), chapters: self.chapters, parts })
    }
}

//! Reads the solutions on the command line. An argument is a link, a file, a folder or a ZIP file.
//!
//! Only one file or worksheet is in memory at a time, and only its rows are kept.

use std::path::Path;

use raft_sim_classroom::class_list::steps::finish;
use raft_sim_classroom::class_list::{Given, Origin, Part, Parts, binary_format, is_workbook};

use super::archive::{self, File};
use crate::document::is_link;
use crate::source::{STDIN, decode, empty_error, encoding_error, is_blank};
use crate::workbook::{MergedCells, Sheet, Workbook};

/// Reads all arguments. A path that does not exist is an error, and nothing is graded.
pub fn read(arguments: &[String]) -> Result<Vec<Part>, String> {
    let mut reader = Reader { parts: Parts::default(), has_one_argument: arguments.len() == 1 };
    for argument in arguments {
        reader.read_argument(argument)?;
    }
    Ok(reader.parts.into_vec())
}

struct Reader {
    parts: Parts,
    has_one_argument: bool,
}

impl Reader {
    fn read_argument(&mut self, argument: &str) -> Result<(), String> {
        let path = Path::new(argument);
        if argument != STDIN && !path.exists() {
            let is_link = is_link(argument) || argument.contains("://");
            return if is_link {
                self.add(Part::of_link(argument))
            } else {
                Err(format!("{argument}: no such file, and no link"))
            };
        }

        if path.is_dir() {
            let files = archive::list_folder(path).map_err(|error| format!("{argument}: {error}"))?;
            let files = files.into_iter().map(|(path, on_disk)| File { path, bytes: archive::read(&on_disk) });
            return self.read_archive(argument, files);
        }

        let origin =
            if argument == STDIN { Origin::default() } else { Origin { path: argument.into(), given: Given::Alone } };
        let bytes = match archive::read(path) {
            Ok(bytes) => bytes,
            Err(error) if argument == STDIN => return Err(format!("{argument}: {error}")),
            Err(error) => return self.add(Part::unreadable(origin, error.into())),
        };
        if is_blank(&bytes) && (self.has_one_argument || argument == STDIN) {
            return Err(empty_error(argument));
        }

        match archive::open_zip(&bytes).map(|mut zip| archive::unpack(argument, &mut zip)) {
            Some(Ok(files)) => self.read_archive(argument, files.into_iter()),
            Some(Err(reason)) => self.add(Part::unreadable(origin, reason.into())),
            None => self.read_file(origin, &bytes),
        }
    }

    fn read_archive(&mut self, argument: &str, files: impl Iterator<Item = File>) -> Result<(), String> {
        // The files of two folders can have the same names, and must not be joined by them.
        let prefix =
            if self.has_one_argument { String::new() } else { format!("{}/", argument.trim_end_matches(['/', '\\'])) };

        for File { path, bytes } in files {
            let origin = Origin { path: format!("{prefix}{path}"), given: Given::InFolder };
            match bytes {
                Ok(bytes) => self.read_file(origin, &bytes)?,
                Err(reason) => self.add(Part::unreadable(origin, reason.into()))?,
            }
        }
        Ok(())
    }

    /// Adds a part for a text, or one for each sheet of a workbook.
    fn read_file(&mut self, origin: Origin, bytes: &[u8]) -> Result<(), String> {
        if let Some(reason) = binary_format(bytes) {
            return self.add(Part::unreadable(origin, reason.into()));
        }
        if !is_workbook(bytes) {
            let decoded = decode(bytes);
            let damage = decoded.bad_line().map(|line| encoding_error(line).into());
            return self.add(finish(Part::of_text(origin, &decoded.text, damage)));
        }

        let reason = match Workbook::open(&origin.path, bytes, MergedCells::InEachRow) {
            Ok(book) => return self.read_sheets(origin, book),
            Err(_) if archive::open_zip(bytes).is_some() => "it is a packed file: unpack it first".into(),
            Err(what) => format!("it is {what}"),
        };
        self.add(Part::unreadable(origin, reason.into()))
    }

    fn read_sheets(&mut self, origin: Origin, book: Workbook) -> Result<(), String> {
        let mut sheets = book.peekable();
        if sheets.peek().is_none() {
            return self.add(Part::unreadable(origin, "it is empty".into()));
        }

        for (name, sheet) in sheets {
            let rows = sheet.as_ref().map(Sheet::rows).map_err(|what| format!("it is {what}").into());
            self.add(finish(Part::of_worksheet(origin.clone(), &name, rows)))?;
        }
        Ok(())
    }

    fn add(&mut self, part: Part) -> Result<(), String> {
        self.parts.add(part).map_err(String::from)
    }
}

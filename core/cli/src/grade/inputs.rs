//! Reads the solutions on the command line. An argument is a link, a file, a folder or a ZIP file.

use std::path::Path;

use raft_sim_classroom::class_list::{Origin, Part, binary_format, is_workbook};

use super::archive::{self, File, MAX_BYTES};
use crate::document::is_link;
use crate::output::note;
use crate::source::{STDIN, decode, empty_error, encoding_error, is_blank, read_maybe_empty};
use crate::workbook::{self, MergedCells};

/// Reads all arguments. A path that does not exist is an error, and nothing is graded.
pub fn read(arguments: &[String]) -> Result<Vec<Part>, String> {
    let mut parts = Vec::new();
    for argument in arguments {
        parts.extend(read_argument(argument, arguments.len() == 1)?);
    }
    Ok(parts)
}

fn read_argument(argument: &str, is_sole_argument: bool) -> Result<Vec<Part>, String> {
    let path = Path::new(argument);
    if argument != STDIN && !path.exists() {
        let is_link = is_link(argument) || argument.contains("://");
        return if is_link {
            Ok(vec![Part::of_link(argument)])
        } else {
            Err(format!("{argument}: no such file, and no link"))
        };
    }

    // The files of two folders can have the same names, and must not be joined by them.
    let prefix = if is_sole_argument { String::new() } else { format!("{}/", argument.trim_end_matches(['/', '\\'])) };
    let in_argument = |error: String| format!("{argument}: {error}");
    if path.is_dir() {
        let files = archive::read_folder(path).map_err(|error| in_argument(error.to_string()))?;
        return Ok(read_archive(&prefix, files));
    }

    let origin = Origin { path: if argument == STDIN { String::new() } else { argument.into() }, is_in_folder: false };
    let bytes = match read_maybe_empty(path, MAX_BYTES) {
        Ok(bytes) => bytes,
        Err(error) if argument == STDIN => return Err(in_argument(error.to_string())),
        Err(error) => return Ok(vec![Part::unreadable(origin, error.to_string().into())]),
    };
    if is_blank(&bytes) && (is_sole_argument || argument == STDIN) {
        return Err(empty_error(argument));
    }

    Ok(match archive::open_zip(&bytes).map(|mut zip| archive::unpack(argument, &mut zip)) {
        Some(Ok(files)) => read_archive(&prefix, files),
        Some(Err(reason)) => vec![Part::unreadable(origin, reason.into())],
        None => read_file(origin, &bytes),
    })
}

fn read_archive(prefix: &str, files: Vec<File>) -> Vec<Part> {
    let mut parts = Vec::new();
    for File { path, bytes } in files {
        let origin = Origin { path: format!("{prefix}{path}"), is_in_folder: true };
        match bytes {
            Ok(bytes) => parts.extend(read_file(origin, &bytes)),
            Err(reason) => parts.push(Part::unreadable(origin, reason.into())),
        }
    }
    parts
}

/// Returns a part for a text, or one for each sheet of a workbook.
fn read_file(origin: Origin, bytes: &[u8]) -> Vec<Part> {
    if let Some(reason) = binary_format(bytes) {
        return vec![Part::unreadable(origin, reason.into())];
    }
    if !is_workbook(bytes) {
        let decoded = decode(bytes);
        let damage = decoded.bad_line().map(|line| encoding_error(line).into());
        return vec![Part::of_text(origin, &decoded.text, damage)];
    }

    let reason = match workbook::read(&origin.path, bytes, MergedCells::InEachRow) {
        Ok(sheets) => match sheets_with_links(&origin, sheets) {
            parts if parts.is_empty() => "it has no link".into(),
            parts => return parts,
        },
        Err(_) if archive::open_zip(bytes).is_some() => "it is a packed file: unpack it first".into(),
        Err(what) => format!("it is {what}"),
    };
    vec![Part::unreadable(origin, reason.into())]
}

/// Skips the other sheets with a note: a workbook often has one with instructions or dates.
fn sheets_with_links(origin: &Origin, sheets: Vec<(String, Vec<Vec<String>>)>) -> Vec<Part> {
    let mut parts = Vec::new();
    for (name, rows) in sheets {
        match Part::of_worksheet(origin.clone(), &name, &rows) {
            Some(part) => parts.push(part),
            None => note(format!("{}: the sheet \"{name}\" is skipped: it has no link", origin.path)),
        }
    }
    parts
}

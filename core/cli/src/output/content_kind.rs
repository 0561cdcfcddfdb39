//! The note about an extension that promises another format than the output has.

use std::path::Path;

use super::note;
use crate::source::extension;

/// A format of the output.
pub struct ContentKind {
    description: &'static str,
    extensions: &'static [&'static str],
}

/// The output of slides and frames.
pub const FOLDER: ContentKind = ContentKind { description: "a folder of SVG pictures", extensions: &[] };
const SVG: ContentKind = ContentKind { description: "an SVG picture", extensions: &["svg", "xml"] };
const HTML: ContentKind = ContentKind { description: "an HTML page", extensions: &["html", "htm"] };
const XML: ContentKind = ContentKind { description: "XML", extensions: &["xml"] };
const JSON: ContentKind = ContentKind { description: "JSON", extensions: &["json", "jsonl"] };
const CSV: ContentKind = ContentKind { description: "a CSV table", extensions: &["csv"] };
const TEXT: ContentKind = ContentKind { description: "plain text", extensions: &["raft"] };

/// The extensions of formats that no command writes.
const NEVER_WRITTEN: &str = "png jpg jpeg gif webp mp4 webm pdf ppt pptx odp doc docx odt xls xlsx ods tsv zip gz";

impl ContentKind {
    /// Recognises the output of a command by its first bytes.
    pub fn of(start: &[u8]) -> ContentKind {
        let start = String::from_utf8_lossy(start).to_lowercase();
        let starts_with = |prefixes: &[&str]| prefixes.iter().any(|prefix| start.starts_with(prefix));
        if starts_with(&["<svg"]) {
            SVG
        } else if starts_with(&["<!doctype html", "<html"]) {
            HTML
        } else if starts_with(&["<"]) {
            XML
        } else if starts_with(&["{", "[{", "[]"]) {
            JSON
        } else if starts_with_csv_heading(&start) {
            CSV
        } else {
            TEXT
        }
    }

    /// Prints a note if the extension of a path belongs to another format.
    pub fn check_extension(&self, path: &Path) {
        let extension = &*extension(path);
        let is_known = NEVER_WRITTEN.split(' ').any(|other| other == extension)
            || [SVG, HTML, JSON, CSV, TEXT].iter().any(|kind| kind.extensions.contains(&extension));
        if is_known && !self.extensions.contains(&extension) {
            note(format!(
                "{} is {}: the extension .{extension} does not choose the format",
                path.display(),
                self.description
            ));
        }
    }
}

fn starts_with_csv_heading(text: &str) -> bool {
    const BYTE_ORDER_MARK: char = '\u{feff}';
    let Some((cell, _)) = text.split_once(',') else { return false };
    cell.trim_start_matches(BYTE_ORDER_MARK).chars().all(|c| c.is_alphanumeric() || c == '_')
}

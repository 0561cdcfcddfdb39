//! The parts of an OpenDocument file that calamine does not read, and the check of its size before calamine reads it.

use std::collections::BTreeMap;
use std::io::Read;
use std::ops::Range;

use calamine::Dimensions;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::{Fault, File, MAX_BYTES, MAX_CELLS};

/// The entry with the sheets.
const CONTENT: &str = "content.xml";

/// The parts of a sheet that calamine does not read. Equal neighbours are stored as one repeated cell, so each part has
/// a region.
#[derive(Default)]
pub struct Extras {
    /// The text of each number that is shown with leading zeros.
    pub padded_numbers: Vec<(Dimensions, String)>,
    /// The URL of each link.
    pub links: Vec<(Dimensions, String)>,
    /// The first column of each cell that covers several rows.
    pub merged_cells: Vec<Dimensions>,
}

/// A sheet, as far as it is read.
#[derive(Default)]
struct Scan {
    name: String,
    extras: Extras,
    /// The present row, with its repetitions.
    rows: Range<u32>,
    /// The present cell, with its repetitions.
    columns: Range<u32>,
    /// The value of the present cell, if it is a number.
    number: Option<String>,
    /// The numbers of rows and columns up to the last filled ones.
    height: u32,
    width: u32,
    /// The bytes of all texts, with their repetitions.
    bytes: u64,
}

/// Returns the extras by the name of their sheet; none for another kind of file.
pub(super) fn extras(archive: &mut ZipArchive<File>) -> Result<BTreeMap<String, Extras>, Fault> {
    // An encrypted content is no text, and calamine reports its password.
    let Some(content) = content(archive) else { return Ok(BTreeMap::new()) };
    let mut reader = Reader::from_str(&content);

    let mut sheets: Vec<Scan> = Vec::new();
    loop {
        match (reader.read_event().map_err(|_| Fault::Damaged)?, sheets.last_mut()) {
            (Event::Eof, _) => break,
            (Event::Start(tag), _) if tag.name().as_ref() == "table:table" => {
                sheets.push(Scan { name: attribute(&tag, "table:name").unwrap_or_default(), ..Scan::default() });
            }
            (Event::Start(tag) | Event::Empty(tag), Some(sheet)) => sheet.add_tag(&tag),
            (Event::Text(text), Some(sheet)) => sheet.add_text(text.trim()),
            _ => {}
        }
    }

    let total = |of: fn(&Scan) -> u64| sheets.iter().map(of).fold(0, u64::saturating_add);
    let area = total(|sheet| u64::from(sheet.height) * u64::from(sheet.width));
    if area > MAX_CELLS as u64 || total(|sheet| sheet.bytes) > MAX_BYTES as u64 {
        return Err(Fault::TooLarge);
    }
    Ok(sheets.into_iter().map(|sheet| (sheet.name, sheet.extras)).collect())
}

/// Returns the XML of the sheets.
fn content(archive: &mut ZipArchive<File>) -> Option<String> {
    // This entry tells OpenDocument from other ZIP files.
    archive.index_for_name("mimetype")?;

    let mut content = String::new();
    archive.by_name(CONTENT).ok()?.take(MAX_BYTES as u64).read_to_string(&mut content).ok()?;
    Some(content)
}

impl Scan {
    fn add_tag(&mut self, tag: &BytesStart) {
        let count = |name| attribute(tag, name).and_then(|count| count.parse().ok()).unwrap_or(1u32);
        let after = |range: &Range<u32>, name| range.end..range.end.saturating_add(count(name));

        match tag.name().as_ref() {
            "table:table-row" => {
                self.rows = after(&self.rows, "table:number-rows-repeated");
                self.columns = 0..0;
            }
            "table:table-cell" | "table:covered-table-cell" => {
                self.columns = after(&self.columns, "table:number-columns-repeated");
                self.number = attribute(tag, "office:value");

                if ["office:value-type", "table:formula"].iter().any(|name| attribute(tag, name).is_some()) {
                    self.height = self.rows.end;
                    self.width = self.width.max(self.columns.end);
                }

                let spanned = count("table:number-rows-spanned");
                if spanned > 1 {
                    let start = self.region().start;
                    let end = (start.0.saturating_add(spanned - 1), start.1);
                    self.extras.merged_cells.push(Dimensions { start, end });
                }
            }
            "text:a" => {
                let region = self.region();
                self.extras.links.extend(attribute(tag, "xlink:href").map(|url| (region, url)));
            }
            _ => {}
        }
    }

    fn add_text(&mut self, text: &str) {
        let repetitions = self.rows.len() as u64 * self.columns.len() as u64;
        self.bytes = self.bytes.saturating_add(repetitions.saturating_mul(text.len() as u64));

        if text.starts_with('0') && self.number.as_deref() == Some(text.trim_start_matches('0')) {
            self.extras.padded_numbers.push((self.region(), text.into()));
        }
    }

    /// Returns the present cell with its repetitions.
    fn region(&self) -> Dimensions {
        let end = (self.rows.end.saturating_sub(1), self.columns.end.saturating_sub(1));
        Dimensions { start: (self.rows.start, self.columns.start), end }
    }
}

fn attribute(tag: &BytesStart, name: &str) -> Option<String> {
    let value = tag.try_get_attribute(name).ok()??.value;
    Some(quick_xml::escape::unescape(&value).ok()?.into_owned())
}

//! The links and the merged cells of an OpenDocument file, which calamine does not read.

use std::io::{Cursor, Read};

use calamine::Dimensions;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

/// The entry with the sheets.
const CONTENT: &str = "content.xml";
/// The limit for its unpacked size.
const MAX_XML_BYTES: u64 = 128 * 1024 * 1024;

/// Returns the XML of the sheets, or `None` for another kind of file.
pub fn content(bytes: &[u8]) -> Option<String> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    // This entry tells OpenDocument from other ZIP files.
    archive.index_for_name("mimetype")?;

    let mut content = String::new();
    archive.by_name(CONTENT).ok()?.take(MAX_XML_BYTES).read_to_string(&mut content).ok()?;
    Some(content)
}

/// The parts of a sheet that calamine does not read.
#[derive(Default)]
pub struct Extras {
    /// The URL of each link, with its cell. Equal neighbours are stored as one repeated cell.
    pub links: Vec<(Dimensions, String)>,
    /// The first column of each cell that covers several rows.
    pub merged_cells: Vec<Dimensions>,
}

/// Reads the links and the merged cells of one sheet in a [`content`].
pub fn extras(content: &str, sheet: &str) -> Extras {
    let mut reader = Reader::from_str(content);
    let mut extras = Extras::default();
    let mut is_in_sheet = false;
    // The present row and cell, each with its repetitions.
    let mut rows = 0u32..0;
    let mut columns = 0u32..0;

    loop {
        let tag = match reader.read_event() {
            Ok(Event::Start(tag) | Event::Empty(tag)) => tag,
            Ok(Event::Eof) | Err(_) => return extras,
            Ok(_) => continue,
        };
        let count = |name| attribute(&tag, name).and_then(|count| count.parse().ok()).unwrap_or(1u32);

        match tag.name().as_ref() {
            "table:table" => {
                is_in_sheet = attribute(&tag, "table:name").is_some_and(|name| name == sheet);
                rows = 0..0;
            }
            "table:table-row" => {
                rows = rows.end..rows.end.saturating_add(count("table:number-rows-repeated"));
                columns = 0..0;
            }
            "table:table-cell" | "table:covered-table-cell" => {
                columns = columns.end..columns.end.saturating_add(count("table:number-columns-repeated"));
                let height = count("table:number-rows-spanned");
                if is_in_sheet && height > 1 {
                    let end = (rows.start.saturating_add(height - 1), columns.start);
                    extras.merged_cells.push(Dimensions { start: (rows.start, columns.start), end });
                }
            }
            "text:a" if is_in_sheet => {
                let end = (rows.end.saturating_sub(1), columns.end.saturating_sub(1));
                let region = Dimensions { start: (rows.start, columns.start), end };
                extras.links.extend(attribute(&tag, "xlink:href").map(|url| (region, url)));
            }
            _ => {}
        }
    }
}

fn attribute(tag: &BytesStart, name: &str) -> Option<String> {
    let value = tag.try_get_attribute(name).ok()??.value;
    Some(quick_xml::escape::unescape(&value).ok()?.into_owned())
}

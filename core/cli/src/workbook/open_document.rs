//! The links and the merged cells of an OpenDocument file, which calamine does not read.

use std::io::{Cursor, Read, Write};

use calamine::Dimensions;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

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

/// Returns a copy of a file with each URL of its [`content`] in the text of its cell.
pub fn with_inline_links(bytes: &[u8], content: &str) -> Option<Vec<u8>> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let mut out = ZipWriter::new(Cursor::new(Vec::new()));
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for index in 0..archive.len() {
        let file = archive.by_index_raw(index).ok()?;
        if file.name().ok()? != CONTENT {
            out.raw_copy_file(file).ok()?;
        }
    }
    out.start_file(CONTENT, stored).ok()?;
    out.write_all(inline_xml_links(content).as_bytes()).ok()?;
    Some(out.finish().ok()?.into_inner())
}

/// Replaces `<text:a xlink:href="https://…">my solution</text:a>` by `my solution https://…`.
fn inline_xml_links(content: &str) -> String {
    let mut out = String::with_capacity(content.len());
    let mut rest = content;
    while let Some((before, link)) = rest.split_once("<text:a ") {
        let Some((tag, after)) = link.split_once('>') else { break };
        let Some((words, after)) = after.split_once("</text:a>") else { break };
        let url = tag.split_once("href=\"").and_then(|(_, rest)| rest.split('"').next()).unwrap_or_default();
        out.extend([before, words, " ", url]);
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Returns the first column of each cell of a sheet that covers several rows.
pub fn merged_cells(content: &str, sheet: &str) -> Vec<Dimensions> {
    let mut reader = Reader::from_str(content);
    let mut regions = Vec::new();
    let mut is_in_sheet = false;
    let (mut row, mut next_row, mut column) = (0u32, 0u32, 0u32);

    loop {
        let tag = match reader.read_event() {
            Ok(Event::Start(tag) | Event::Empty(tag)) => tag,
            Ok(Event::Eof) | Err(_) => return regions,
            Ok(_) => continue,
        };
        let count = |name| attribute(&tag, name).and_then(|count| count.parse().ok()).unwrap_or(1u32);

        match tag.name().as_ref() {
            "table:table" => {
                is_in_sheet = attribute(&tag, "table:name").is_some_and(|name| name == sheet);
                next_row = 0;
            }
            "table:table-row" => {
                (row, column) = (next_row, 0);
                next_row = row.saturating_add(count("table:number-rows-repeated"));
            }
            "table:table-cell" | "table:covered-table-cell" => {
                let rows = count("table:number-rows-spanned");
                if is_in_sheet && rows > 1 {
                    regions.push(Dimensions { start: (row, column), end: (row.saturating_add(rows - 1), column) });
                }
                column = column.saturating_add(count("table:number-columns-repeated"));
            }
            _ => {}
        }
    }
}

fn attribute(tag: &BytesStart, name: &str) -> Option<String> {
    let value = tag.try_get_attribute(name).ok()??.value;
    Some(quick_xml::escape::unescape(&value).ok()?.into_owned())
}

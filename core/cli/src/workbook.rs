//! The visible sheets of a workbook, with the addresses behind the words of their cells.

use std::io::{Cursor, Read, Write};

use calamine::{Ods, OdsError, Range, Reader, SheetVisible, Sheets, Xls, XlsError, Xlsx, XlsxError};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

use crate::output::note;

/// The limit for the unpacked content of an OpenDocument file.
const MAX_XML_BYTES: u64 = 128 * 1024 * 1024;

type Rows = Vec<Vec<String>>;

/// Returns true if a workbook opens only with a password.
fn has_password(bytes: &[u8]) -> bool {
    let file = || Cursor::new(bytes);
    matches!(Xlsx::new(file()), Err(XlsxError::Password))
        || matches!(Xls::new(file()), Err(XlsError::Password))
        || matches!(Ods::new(file()), Err(OdsError::Password))
}

/// Returns the name and the rows of each visible sheet with content. The error says what the file is instead.
pub fn read(file: &str, bytes: &[u8]) -> Result<Vec<(String, Rows)>, &'static str> {
    sheets(file, bytes).map_err(|_| match has_password(bytes) {
        true => "a document with a password: save it without one",
        false => "a document of an office program: save it as text",
    })
}

fn sheets(file: &str, bytes: &[u8]) -> Result<Vec<(String, Rows)>, calamine::Error> {
    let with_addresses = open_document(bytes);
    let bytes = with_addresses.as_deref().unwrap_or(bytes);
    let mut book = calamine::open_workbook_auto_from_rs(Cursor::new(bytes))?;
    let hidden = book.sheets_metadata().iter().filter(|sheet| sheet.visible != SheetVisible::Visible);
    let hidden: Vec<String> = hidden.map(|sheet| sheet.name.clone()).collect();
    let mut sheets = Vec::new();
    for (name, cells) in book.worksheets() {
        if hidden.contains(&name) {
            note(format!("{file}: the sheet \"{name}\" is hidden and is not read"));
            continue;
        }
        let mut rows: Rows = cells.rows().map(|row| row.iter().map(ToString::to_string).collect()).collect();
        let mut sheet = SheetCells { rows: &mut rows, start: cells.start().unwrap_or_default() };
        if let Sheets::Xlsx(book) = &mut book {
            for link in book.hyperlinks_by_sheet_name(&name)? {
                // A sheet keeps the part after `#` apart.
                let fragment = link.location.map(|location| format!("#{location}")).unwrap_or_default();
                let address = link.target.map(|target| target + &fragment).unwrap_or_default();
                sheet.add(link.range.start, &address);
            }
        }
        if let Ok(formulas) = book.worksheet_formula(&name) {
            sheet.add_formulas(&formulas);
        }
        sheets.push((name, rows));
    }
    sheets.retain(|(_, rows)| !rows.is_empty());
    Ok(sheets)
}

struct SheetCells<'a> {
    rows: &'a mut Rows,
    /// The position of its first cell.
    start: (u32, u32),
}

impl SheetCells<'_> {
    /// Adds an address to a cell.
    fn add(&mut self, (row, column): (u32, u32), address: &str) {
        let place = row.checked_sub(self.start.0).zip(column.checked_sub(self.start.1));
        let cell = place.and_then(|(row, column)| self.rows.get_mut(row as usize)?.get_mut(column as usize));
        if let Some(cell) = cell.filter(|cell| !cell.contains(address)) {
            cell.push_str(&format!(" {address}"));
        }
    }

    /// Adds the addresses in formulas such as `HYPERLINK("https://…","my solution")`.
    fn add_formulas(&mut self, formulas: &Range<String>) {
        let (top, left) = formulas.start().unwrap_or_default();
        for (row, column, formula) in formulas.used_cells() {
            let Some((_, rest)) = formula.split_once("HYPERLINK(") else { continue };
            // `"https://…#s2."&"…"` is one address in two texts.
            let mut address = String::new();
            let mut parts = rest.split('"');
            while let (Some(between), Some(part)) = (parts.next(), parts.next()) {
                if !address.is_empty() && between.trim() != "&" {
                    break;
                }
                address.push_str(part);
            }
            self.add((top + row as u32, left + column as u32), &address);
        }
    }
}

/// Writes the addresses of an OpenDocument sheet into the texts of its cells. Returns `None` for other files.
fn open_document(bytes: &[u8]) -> Option<Vec<u8>> {
    const CONTENT: &str = "content.xml";
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    archive.index_for_name("mimetype")?;
    let mut content = String::new();
    archive.by_name(CONTENT).ok()?.take(MAX_XML_BYTES).read_to_string(&mut content).ok()?;
    let mut out = ZipWriter::new(Cursor::new(Vec::new()));
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for n in 0..archive.len() {
        let file = archive.by_index_raw(n).ok()?;
        if file.name().ok()? != CONTENT {
            out.raw_copy_file(file).ok()?;
        }
    }
    out.start_file(CONTENT, stored).ok()?;
    out.write_all(plain_links(&content).as_bytes()).ok()?;
    Some(out.finish().ok()?.into_inner())
}

/// Replaces `<text:a xlink:href="https://…">my solution</text:a>` by `my solution https://…`.
fn plain_links(content: &str) -> String {
    let (mut out, mut rest) = (String::with_capacity(content.len()), content);
    while let Some((before, link)) = rest.split_once("<text:a ") {
        let Some((tag, behind)) = link.split_once('>') else { break };
        let Some((words, behind)) = behind.split_once("</text:a>") else { break };
        let address = tag.split_once("href=\"").and_then(|(_, rest)| rest.split('"').next()).unwrap_or_default();
        out.extend([before, words, " ", address]);
        rest = behind;
    }
    out.push_str(rest);
    out
}

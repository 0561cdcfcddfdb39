//! Reads the visible sheets of a workbook as rows of text.
//!
//! A cell can show "my solution" and hide a link behind these words, so a share link is appended to its cell's text.
//! URLs come from the hyperlinks of an XLSX sheet, from `HYPERLINK` formulas, and from the XML of an OpenDocument file.

mod open_document;

use std::io::Cursor;

use calamine::{Data, Dimensions, Ods, OdsError, Range, Reader, SheetVisible, Sheets, Xls, XlsError, Xlsx, XlsxError};
use raft_sim_engine::share_link::find_link;

use crate::output::note;

type Rows = Vec<Vec<String>>;

/// The rows in which a cell appears that covers several rows.
#[derive(Clone, Copy, PartialEq)]
pub enum MergedCells {
    InFirstRow,
    InEachRow,
}

/// Returns true if a workbook opens only with a password.
fn has_password(bytes: &[u8]) -> bool {
    let file = || Cursor::new(bytes);
    matches!(Xlsx::new(file()), Err(XlsxError::Password))
        || matches!(Xls::new(file()), Err(XlsError::Password))
        || matches!(Ods::new(file()), Err(OdsError::Password))
}

/// Returns the name and the rows of each visible sheet with content. The error says what the file is instead.
pub fn read(file: &str, bytes: &[u8], merged: MergedCells) -> Result<Vec<(String, Rows)>, &'static str> {
    sheets(file, bytes, merged).map_err(|_| match has_password(bytes) {
        true => "a document with a password: save it without one",
        false => "a document of an office program: save it as text",
    })
}

fn sheets(file: &str, bytes: &[u8], merged: MergedCells) -> Result<Vec<(String, Rows)>, calamine::Error> {
    let content = open_document::content(bytes);
    let mut book = calamine::open_workbook_auto_from_rs(Cursor::new(bytes))?;
    let hidden = book.sheets_metadata().iter().filter(|sheet| sheet.visible != SheetVisible::Visible);
    let hidden: Vec<String> = hidden.map(|sheet| sheet.name.clone()).collect();

    let mut sheets = Vec::new();
    for (name, cells) in book.worksheets() {
        if hidden.contains(&name) {
            note(format!("{file}: the sheet \"{name}\" is hidden and is not read"));
            continue;
        }

        let mut sheet = Sheet {
            rows: cells.rows().map(|row| row.iter().map(text_of).collect()).collect(),
            start: cells.start().unwrap_or_default(),
        };
        let open_document::Extras { links, merged_cells } =
            open_document::extras(content.as_deref().unwrap_or_default(), &name);
        for (region, url) in links {
            sheet.append_url(region, &url);
        }
        if let Sheets::Xlsx(book) = &mut book {
            for link in book.hyperlinks_by_sheet_name(&name)? {
                // XLSX stores the part after `#` separately.
                let fragment = link.location.map(|location| format!("#{location}")).unwrap_or_default();
                let url = link.target.map(|target| target + &fragment).unwrap_or_default();
                sheet.append_url(link.range, &url);
            }
        }
        if let Ok(formulas) = book.worksheet_formula(&name) {
            sheet.append_formula_urls(&formulas);
        }
        if merged == MergedCells::InEachRow {
            let regions = match &mut book {
                Sheets::Xlsx(book) => book.merge_cells_by_sheet_name(&name)?,
                Sheets::Xls(book) => book.merge_cells_by_sheet_name(&name)?,
                _ => merged_cells,
            };
            regions.into_iter().for_each(|region| sheet.repeat_downwards(region));
        }
        sheets.push((name, sheet.rows));
    }

    sheets.retain(|(_, rows)| !rows.is_empty());
    Ok(sheets)
}

/// Returns the text of a cell. A workbook stores a date as a number of days, which no reader would recognise.
fn text_of(cell: &Data) -> String {
    match cell {
        Data::DateTime(time) if time.is_datetime() => {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
        }
        _ => cell.to_string(),
    }
}

/// The used part of a sheet.
struct Sheet {
    rows: Rows,
    /// The row and column of `rows[0][0]` in the whole sheet.
    start: (u32, u32),
}

impl Sheet {
    fn cell_mut(&mut self, (row, column): (u32, u32)) -> Option<&mut String> {
        let (top, left) = self.start;
        let cells = self.rows.get_mut(row.checked_sub(top)? as usize)?;
        cells.get_mut(column.checked_sub(left)? as usize)
    }

    /// Appends a share link to each used cell of a region. Other URLs, such as `mailto:`, would only change the text.
    fn append_url(&mut self, Dimensions { start, end }: Dimensions, url: &str) {
        if find_link(url).is_none() {
            return;
        }

        // A region can be a whole column, so it is cut to the used part of the sheet.
        let (top, left) = self.start;
        let rows = (top..).zip(&mut self.rows).skip(start.0.saturating_sub(top) as usize);
        for (_, cells) in rows.take_while(|(row, _)| *row <= end.0) {
            for (column, cell) in (left..).zip(cells) {
                if (start.1..=end.1).contains(&column) && !cell.is_empty() {
                    append(cell, url);
                }
            }
        }
    }

    fn repeat_downwards(&mut self, Dimensions { start: (top, column), end: (bottom, _) }: Dimensions) {
        let Some(text) = self.cell_mut((top, column)).cloned() else { return };
        for row in top..=bottom {
            let Some(cell) = self.cell_mut((row, column)) else { break };
            cell.clone_from(&text);
        }
    }

    fn append_formula_urls(&mut self, formulas: &Range<String>) {
        let (top, left) = formulas.start().unwrap_or_default();
        for (row, column, formula) in formulas.used_cells() {
            if let Some(url) = formula_url(formula).filter(|url| find_link(url).is_some()) {
                // A script writes a formula without its value, so the cell can be empty, and outside the used part.
                append(self.grow_to((top + row as u32, left + column as u32)), &url);
            }
        }
    }

    /// Extends the used part to a cell, and returns that cell.
    fn grow_to(&mut self, (row, column): (u32, u32)) -> &mut String {
        let (top, left) = self.start;
        if column < left {
            for cells in &mut self.rows {
                cells.splice(..0, vec![String::new(); (left - column) as usize]);
            }
        }
        self.rows.splice(..0, vec![Vec::new(); top.saturating_sub(row) as usize]);
        self.start = (top.min(row), left.min(column));

        let row = (row - self.start.0) as usize;
        let column = (column - self.start.1) as usize;
        self.rows.resize(self.rows.len().max(row + 1), Vec::new());
        let cells = &mut self.rows[row];
        cells.resize(cells.len().max(column + 1), String::new());
        &mut cells[column]
    }
}

fn append(cell: &mut String, url: &str) {
    if !cell.contains(url) {
        cell.push_str(&format!(" {url}"));
    }
}

/// Returns the URL in `HYPERLINK("https://…","my solution")`. It can consist of several strings: `"https://…#s2."&"…"`.
fn formula_url(formula: &str) -> Option<String> {
    let (_, arguments) = formula.split_once("HYPERLINK(")?;

    // The parts are alternately outside and inside quotes.
    let mut parts = arguments.split('"');
    let mut url = String::new();
    while let (Some(separator), Some(string)) = (parts.next(), parts.next()) {
        if !url.is_empty() && separator.trim() != "&" {
            break;
        }
        url.push_str(string);
    }
    Some(url)
}

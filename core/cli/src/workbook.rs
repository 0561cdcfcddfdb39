//! Reads the visible sheets of a workbook as rows of text, one sheet at a time.
//!
//! A cell can show "my solution" and hide a link behind these words, so a share link is appended to its cell's text.
//! URLs come from the hyperlinks of an XLSX sheet, from `HYPERLINK` formulas, and from the XML of an OpenDocument file.
//!
//! A file of 2 KB can have a cell in the last row and column, and calamine's ranges take memory for all the empty cells
//! before it. So XLSX and XLSB are read cell by cell, and the area of the other formats is limited before they are
//! read.

mod open_document;
mod sheet;

use std::collections::BTreeMap;
use std::io::Cursor;
use std::path::Path;

use calamine::{
    Data, Ods, OdsError, Range, Reader, SheetType, SheetVisible, Sheets, Style, Xls, XlsError, XlsOptions, Xlsb, Xlsx,
    XlsxError,
};
use zip::ZipArchive;

use crate::output::note;
use crate::source::extension;
use open_document::Extras;
pub use sheet::Sheet;

/// The limit for the cells of a sheet, and for the area of all sheets where the format needs that.
const MAX_CELLS: usize = 2_000_000;
/// The limit for the unpacked size of a workbook, and for the text in a sheet.
const MAX_BYTES: usize = 128 * 1024 * 1024;

type File<'a> = Cursor<&'a [u8]>;

/// An open workbook. It yields the name and the content of each visible sheet that is not empty.
pub struct Workbook<'a> {
    book: Sheets<File<'a>>,
    /// The visible sheets that are not read yet.
    names: std::vec::IntoIter<String>,
    /// The additions to each sheet of an OpenDocument file.
    extras: BTreeMap<String, Extras>,
    merged: MergedCells,
}

/// The rows in which a cell appears that covers several rows.
#[derive(Clone, Copy, PartialEq)]
pub enum MergedCells {
    InFirstRow,
    InEachRow,
}

/// The reason why a workbook or a sheet is not read. Its text completes "it is …".
#[derive(Clone, Copy)]
pub enum Fault {
    Damaged,
    TooLarge,
    Password,
    OtherDocument,
}

impl std::fmt::Display for Fault {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Fault::Damaged => "damaged or incomplete: download or save it again",
            Fault::TooLarge => "too large: delete the rows and columns beyond the table, or save the table as CSV",
            Fault::Password => "a document with a password: save it without one",
            Fault::OtherDocument => "a document of an office program: save it as text",
        })
    }
}

impl<E: Into<calamine::Error>> From<E> for Fault {
    fn from(error: E) -> Fault {
        use calamine::Error;
        match error.into() {
            Error::Xls(XlsError::Password) | Error::Xlsx(XlsxError::Password) | Error::Ods(OdsError::Password) => {
                Fault::Password
            }
            Error::Xls(XlsError::CellLimitExceeded { .. }) => Fault::TooLarge,
            _ => Fault::Damaged,
        }
    }
}

impl<'a> Workbook<'a> {
    /// Opens a workbook, and prints a note about each hidden sheet.
    pub fn open(file: &str, bytes: &'a [u8], merged: MergedCells) -> Result<Workbook<'a>, Fault> {
        let mut extras = BTreeMap::new();
        let book = if bytes.starts_with(b"PK") {
            let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| Fault::Damaged)?;
            if archive.decompressed_size().is_some_and(|size| size > MAX_BYTES as u128) {
                return Err(Fault::TooLarge);
            }
            extras = open_document::extras(&mut archive)?;
            open_zipped(bytes)
        } else {
            open_compound(bytes)
        };

        // Word and PowerPoint use the same containers.
        let is_named_workbook = ["xlsx", "xlsm", "xlsb", "xls", "ods"].contains(&&*extension(Path::new(file)));
        let book = book.map_err(|fault| match fault {
            Fault::Damaged if !is_named_workbook => Fault::OtherDocument,
            fault => fault,
        })?;

        let mut names = Vec::new();
        for sheet in book.sheets_metadata().iter().filter(|sheet| sheet.typ == SheetType::WorkSheet) {
            if sheet.visible == SheetVisible::Visible {
                names.push(sheet.name.clone());
            } else {
                note(format!("{file}: the sheet \"{}\" is hidden and is not read", sheet.name));
            }
        }
        Ok(Workbook { book, names: names.into_iter(), extras, merged })
    }

    fn read_sheet(&mut self, name: &str) -> Result<Sheet, Fault> {
        let Extras { padded_numbers, links, merged_cells } = self.extras.remove(name).unwrap_or_default();
        let mut sheet = match &mut self.book {
            Sheets::Xlsx(book) => read_xlsx(book, name)?,
            Sheets::Xlsb(book) => read_xlsb(book, name)?,
            book => read_ranges(&book.worksheet_range(name)?, &book.worksheet_formula(name)?)?,
        };

        for (region, text) in padded_numbers {
            sheet.replace(region, &text)?;
        }
        for (region, url) in links {
            sheet.append_url(region, &url)?;
        }
        if self.merged == MergedCells::InEachRow {
            let regions = match &mut self.book {
                Sheets::Xlsx(book) => book.merge_cells_by_sheet_name(name)?,
                Sheets::Xlsb(book) => book.merge_cells_by_sheet_name(name)?,
                Sheets::Xls(book) => book.merge_cells_by_sheet_name(name)?,
                Sheets::Ods(_) => merged_cells,
            };
            regions.into_iter().try_for_each(|region| sheet.repeat_downwards(region))?;
        }
        Ok(sheet)
    }
}

impl Iterator for Workbook<'_> {
    type Item = (String, Result<Sheet, Fault>);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let name = self.names.next()?;
            let sheet = self.read_sheet(&name);
            if !sheet.as_ref().is_ok_and(Sheet::is_empty) {
                return Some((name, sheet));
            }
        }
    }
}

fn open_zipped(bytes: &[u8]) -> Result<Sheets<File<'_>>, Fault> {
    let file = || Cursor::new(bytes);
    let excel = Xlsx::new(file()).map(Sheets::Xlsx).or_else(|_| Xlsb::new(file()).map(Sheets::Xlsb));
    Ok(excel.or_else(|_| Ods::new(file()).map(Sheets::Ods))?)
}

/// Opens an XLS file. An XLSX file with a password has the same container.
fn open_compound(bytes: &[u8]) -> Result<Sheets<File<'_>>, Fault> {
    if matches!(Xlsx::new(Cursor::new(bytes)), Err(XlsxError::Password)) {
        return Err(Fault::Password);
    }

    let mut options = XlsOptions::default();
    options.max_cells = MAX_CELLS;
    Ok(Sheets::Xls(Xls::new_with_options(Cursor::new(bytes), options)?))
}

fn read_xlsx(book: &mut Xlsx<File>, name: &str) -> Result<Sheet, Fault> {
    let mut sheet = Sheet::default();

    let mut cells = book.worksheet_cells_reader(name)?;
    while let Some((cell, style)) = cells.next_cell_with_style_id()? {
        let value = Data::from(cell.get_value().clone());
        let padded = cells.styles().get(style).and_then(|style| padded_number(&value, style));
        sheet.set(cell.get_position(), padded.unwrap_or_else(|| text_of(&value)))?;
    }
    drop(cells);

    for link in book.hyperlinks_by_sheet_name(name)? {
        // XLSX stores the part after `#` separately.
        let fragment = link.location.map(|location| format!("#{location}")).unwrap_or_default();
        let url = link.target.map(|target| target + &fragment).unwrap_or_default();
        sheet.append_url(link.range, &url)?;
    }

    let mut formulas = book.worksheet_cells_reader(name)?;
    while let Some(formula) = formulas.next_formula()? {
        sheet.append_formula_url(formula.get_position(), formula.get_value())?;
    }
    Ok(sheet)
}

fn read_xlsb(book: &mut Xlsb<File>, name: &str) -> Result<Sheet, Fault> {
    let mut sheet = Sheet::default();

    let mut cells = book.worksheet_cells_reader(name)?;
    while let Some(cell) = cells.next_cell()? {
        sheet.set(cell.get_position(), text_of(&cell.get_value().clone().into()))?;
    }
    drop(cells);

    for formula in book.worksheet_cells_reader(name)?.formulas()? {
        sheet.append_formula_url(formula.get_position(), formula.get_value())?;
    }
    Ok(sheet)
}

fn read_ranges(values: &Range<Data>, formulas: &Range<String>) -> Result<Sheet, Fault> {
    let mut sheet = Sheet::default();

    let (top, left) = values.start().unwrap_or_default();
    for (row, column, value) in values.used_cells() {
        sheet.set((top + row as u32, left + column as u32), text_of(value))?;
    }

    let (top, left) = formulas.start().unwrap_or_default();
    for (row, column, formula) in formulas.used_cells() {
        sheet.append_formula_url((top + row as u32, left + column as u32), formula)?;
    }
    Ok(sheet)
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

/// Returns a whole number with the leading zeros of a format such as `0000000`, which student numbers often have.
fn padded_number(cell: &Data, style: &Style) -> Option<String> {
    let format = &style.number_format.as_ref()?.format_code;
    let Data::Float(number) = cell else { return None };

    let is_padded = number.fract() == 0.0 && *number >= 0.0 && format.bytes().all(|byte| byte == b'0');
    is_padded.then(|| format!("{}{number}", "0".repeat(format.len().saturating_sub(number.to_string().len()))))
}

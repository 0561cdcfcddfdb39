//! The text in HTML: learning platforms keep answers as HTML, and browsers save pages as HTML.

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

/// The limit is high because a tag can contain a share link.
const MAX_TAG_BYTES: usize = 32 * 1024;
/// The maximum numbers of columns and rows of a merged cell. They keep the text of a small file small.
const MAX_COLSPAN: usize = 20;
const MAX_ROWSPAN: usize = 100;

/// Returns a text without tags and entities. The URL of a link replaces its tag. A row of a table becomes a line,
/// and its cells end with a tab. Each line of a quotation starts with `>`. A text without tags and entities does not
/// change.
pub fn text(html: &str) -> Cow<'_, str> {
    if next_tag(html, 0).is_none() {
        return decode(html);
    }

    // In HTML with these tags, tags break lines and line ends do not.
    let has_blocks = ["</p>", "</td>", "</div>", "</li>"].iter().any(|tag| html.contains(tag));
    let push = |out: &mut String, text: &str| match has_blocks {
        true => out.extend(text.chars().map(|c| if c == '\n' || c == '\r' { ' ' } else { c })),
        false => out.push_str(text),
    };

    let mut out = String::with_capacity(html.len());
    let mut cells = MergedCells::default();
    let mut quotation_starts = Vec::new();
    let mut done = 0;
    while let Some((start, end)) = next_tag(html, done) {
        push(&mut out, &html[done..start]);

        let tag = &html[start + 1..end - 1];
        let name = tag.split(char::is_whitespace).next().unwrap_or_default().to_ascii_lowercase();
        done = end;
        match name.as_str() {
            "a" => out.extend([" ", attribute(tag, "href").unwrap_or_default(), " "]),
            "td" | "th" => cells.start(tag, &mut out),
            "/td" | "/th" => cells.end(&mut out),
            "/tr" => {
                cells.end_row(&mut out);
                out.push('\n');
            }
            "br" | "br/" | "hr" | "/h1" | "/h2" | "/h3" | "/h4" | "/p" | "/div" | "/li" => out.push('\n'),
            "blockquote" => quotation_starts.push(out.len()),
            "/blockquote" => {
                // One mark is enough for nested quotations. The end of a cell can have removed the start.
                if let Some(start) = quotation_starts.pop()
                    && quotation_starts.is_empty()
                    && out.is_char_boundary(start)
                {
                    let quotation = out.split_off(start);
                    out.extend(quotation.lines().flat_map(|line| ["\n> ", line]));
                    out.push('\n');
                }
            }
            "script" | "style" => done = html[end..].find("</").map_or(html.len(), |at| end + at),
            _ => {}
        }
    }
    push(&mut out, &html[done..]);
    Cow::Owned(decode(&out).into_owned())
}

/// The cells of a table that cover several rows or columns. HTML leaves out the cells that they cover, but the text
/// needs a tab for each, or later cells would slip into other columns. The text is repeated in each of its rows.
#[derive(Default)]
struct MergedCells {
    /// For each column, the number of rows from this one on that an earlier cell covers.
    covered: Vec<usize>,
    /// For each column, the text of that cell.
    texts: Vec<String>,
    /// The position at which the text of the last cell starts.
    text_start: usize,
    /// The column after the last cell.
    column: usize,
    /// The number of columns of the last cell.
    width: usize,
}

impl MergedCells {
    /// Starts the cell of a tag. It follows the columns that cells from earlier rows cover.
    fn start(&mut self, tag: &str, out: &mut String) {
        let span = |name| attribute(tag, name).and_then(|count| count.parse().ok()).unwrap_or(1);
        let skipped = self.covered[self.column..].iter().take_while(|rows| **rows > 0).count();
        self.repeat(skipped, out);
        let first = self.column;
        self.text_start = out.len();
        self.width = span("colspan").clamp(1, MAX_COLSPAN);
        self.column = first + self.width;

        self.covered.resize(self.covered.len().max(self.column), 0);
        self.covered[first..self.column].fill(span("rowspan").min(MAX_ROWSPAN));
        self.texts.resize(self.texts.len().max(self.column), String::new());
        self.texts[first..self.column].fill(String::new());
    }

    fn end(&mut self, out: &mut String) {
        // The last paragraph of a cell ends no row.
        while out.len() > self.text_start && out.ends_with(['\n', ' ']) {
            out.pop();
        }
        if let Some(first) = self.column.checked_sub(self.width).and_then(|first| self.texts.get_mut(first))
            && let Some(text) = out.get(self.text_start..)
        {
            *first = text.trim().into();
        }
        *out += &"\t".repeat(self.width.max(1));
    }

    /// Writes the next columns, which cells from earlier rows cover.
    fn repeat(&mut self, columns: usize, out: &mut String) {
        for column in self.column..self.column + columns {
            out.extend([if self.covered[column] > 0 { &self.texts[column] } else { "" }, "\t"]);
        }
        self.column += columns;
    }

    fn end_row(&mut self, out: &mut String) {
        self.repeat(self.covered.len() - self.column, out);
        self.column = 0;
        for rows in &mut self.covered {
            *rows = rows.saturating_sub(1);
        }
        let used = self.covered.iter().rposition(|rows| *rows > 0).map_or(0, |last| last + 1);
        self.covered.truncate(used);
    }
}

/// Replaces entities: `&uuml;` is `ü`.
pub fn decode(text: &str) -> Cow<'_, str> {
    if text.contains('&') { html_escape::decode_html_entities(text) } else { Cow::Borrowed(text) }
}

/// Returns the start and the end of the next tag. `<ada@example.org>` and `<https://…>` are no tags.
fn next_tag(html: &str, from: usize) -> Option<(usize, usize)> {
    html[from..].match_indices('<').find_map(|(at, _)| {
        let start = from + at;
        let name = html[start + 1..].trim_start_matches(['/', '!']);
        let after_name = name.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '-');
        // Word writes tags such as `<o:p>`.
        let after_name = match after_name.strip_prefix(':') {
            Some(local) if local.starts_with(|c: char| c.is_ascii_alphabetic()) => {
                local.trim_start_matches(|c: char| c.is_ascii_alphanumeric())
            }
            _ => after_name,
        };
        let has_name = after_name.len() < name.len();
        if !has_name || !after_name.starts_with(|c: char| c.is_whitespace() || c == '>' || c == '/') {
            return None;
        }
        let length = html.as_bytes()[start..].iter().take(MAX_TAG_BYTES).position(|byte| *byte == b'>')?;
        Some((start, start + length + 1))
    })
}

/// Returns the value of an attribute in a tag. Excel writes numbers without quotes.
fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let value = tag.match_indices(name).find_map(|(at, _)| tag[at + name.len()..].strip_prefix('='))?;
    match value.chars().next().filter(|c| ['"', '\''].contains(c)) {
        Some(quote) => value[1..].split(quote).next(),
        None => value.split_whitespace().next(),
    }
}

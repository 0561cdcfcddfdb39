//! The text and the tables in HTML: learning platforms keep answers as HTML, and browsers save pages as HTML.

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;
use raft_sim_scenario::text::Text;

use super::limits::check_table;
use super::steps::pause;

/// The limit is high because a tag can contain a share link.
const MAX_TAG_BYTES: usize = 32 * 1024;
/// The maximum numbers of columns and rows of a merged cell. They keep the table of a small file small.
const MAX_COLSPAN: usize = 20;
const MAX_ROWSPAN: usize = 100;

/// Returns true if a text starts with a tag.
pub fn is_page(text: &str) -> bool {
    let text = text.trim_start();
    text.starts_with("<?xml") || text.starts_with('<') && next_tag(text, 0).is_some_and(|(start, _)| start == 0)
}

/// Returns a text without tags and entities. A share link behind words replaces its tag. A text without tags and
/// entities does not change.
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
    let mut done = 0;
    while let Some((start, end)) = next_tag(html, done) {
        push(&mut out, &html[done..start]);

        let tag = &html[start + 1..end - 1];
        done = end;
        match name_of(tag).as_str() {
            "a" => {
                let url = attribute(tag, "href").filter(|url| find_link(url).is_some());
                out.extend([" ", url.unwrap_or_default(), " "]);
            }
            "/td" | "/th" => out.push(' '),
            "br" | "br/" | "hr" | "/h1" | "/h2" | "/h3" | "/h4" | "/p" | "/div" | "/li" | "/tr" => out.push('\n'),
            "script" | "style" => done = html[end..].find("</").map_or(html.len(), |at| end + at),
            _ => {}
        }
    }
    push(&mut out, &html[done..]);
    Cow::Owned(decode(&out).into_owned())
}

/// Returns the rows of all tables on a page; `None` if no cell has a link. A line outside the tables is a row with one
/// cell if it has a link, so that no work is dropped.
pub async fn rows(html: &str) -> Result<Option<Vec<Vec<String>>>, Text> {
    let mut table = Table::default();
    // The tag of the cell in which the text from `done` on lies. HTML may omit the tags that end cells and rows.
    let mut cell_tag = None;
    let mut done = 0;
    let mut searched = 0;
    while let Some((start, end)) = next_tag(html, searched) {
        searched = end;
        let tag = &html[start + 1..end - 1];
        let name = name_of(tag);
        if !["table", "tr", "td", "th"].contains(&name.trim_start_matches('/')) {
            continue;
        }

        table.add(cell_tag.take(), &html[done..start]);
        done = end;
        match name.as_str() {
            "td" | "th" => cell_tag = Some(tag),
            "/td" | "/th" => {}
            _ => table.end_row(),
        }
        check_table(table.rows.len(), table.row.len())?;
        pause().await;
    }
    table.add(cell_tag, &html[done..]);
    table.end_row();
    Ok(table.has_link_in_cell.then_some(table.rows))
}

/// The rows so far. HTML leaves out the cells that a merged cell covers, so later ones would slip into other columns.
#[derive(Default)]
struct Table {
    rows: Vec<Vec<String>>,
    /// The cells of the row that has not ended yet.
    row: Vec<String>,
    /// For each column, the cell that covers it last.
    spans: Vec<Span>,
    has_link_in_cell: bool,
}

/// A cell whose text is repeated in each of its rows.
#[derive(Clone, Default)]
struct Span {
    text: String,
    /// The number of rows that it covers, from the present one on.
    rows: usize,
}

impl Table {
    /// Adds the content of a cell with this tag, or the HTML between cells.
    fn add(&mut self, cell_tag: Option<&str>, html: &str) {
        let content = text(html);
        let Some(tag) = cell_tag else {
            let with_links = content.lines().filter(|line| find_link(line).is_some());
            return self.rows.extend(with_links.map(|line| vec![line.into()]));
        };
        self.has_link_in_cell |= find_link(&content).is_some();

        while let Some(span) = self.spans.get(self.row.len()).filter(|span| span.rows > 0) {
            self.row.push(span.text.clone());
        }

        let count = |name| attribute(tag, name).and_then(|count| count.parse().ok()).unwrap_or(1);
        let rows = count("rowspan").clamp(1, MAX_ROWSPAN);
        let mut text = String::from(content.trim());
        for _ in 0..count("colspan").clamp(1, MAX_COLSPAN) {
            let column = self.row.len();
            self.spans.resize(self.spans.len().max(column + 1), Span::default());
            self.spans[column] = Span { text: text.clone(), rows };
            // Only the first column has the text.
            self.row.push(core::mem::take(&mut text));
        }
    }

    fn end_row(&mut self) {
        if self.row.is_empty() {
            return;
        }

        let rest = self.spans.iter().skip(self.row.len());
        self.row.extend(rest.map(|span| if span.rows > 0 { span.text.clone() } else { String::new() }));
        let row = core::mem::take(&mut self.row);
        if row.iter().any(|cell| !cell.is_empty()) {
            self.rows.push(row);
        }

        for span in &mut self.spans {
            span.rows = span.rows.saturating_sub(1);
        }
        let used = self.spans.iter().rposition(|span| span.rows > 0).map_or(0, |last| last + 1);
        self.spans.truncate(used);
    }
}

/// Returns the name in the text between `<` and `>`, in lower case.
fn name_of(tag: &str) -> String {
    tag.split(char::is_whitespace).next().unwrap_or_default().to_ascii_lowercase()
}

/// Replaces entities: `&uuml;` is `ü`.
fn decode(text: &str) -> Cow<'_, str> {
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

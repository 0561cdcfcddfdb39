//! The text in HTML: learning platforms keep answers as HTML, and browsers save pages as HTML.

use alloc::borrow::Cow;
use alloc::string::String;

/// The maximum size of a tag in bytes. A tag can contain the address of a link.
const MOST_TAG: usize = 32 * 1024;

/// Returns a text without tags and entities. The address of a link replaces its tag. A row of a table becomes a line,
/// and its cells end with a tab. A text without tags and entities does not change.
pub fn text(html: &str) -> Cow<'_, str> {
    if next_tag(html, 0).is_none() {
        return decode(html);
    }
    // In HTML with these tags, tags break lines and line ends do not.
    let has_blocks = ["</p>", "</td>", "</div>", "</li>"].iter().any(|tag| html.contains(tag));
    let (mut out, mut from) = (String::with_capacity(html.len()), 0);
    let push = |out: &mut String, text: &str| match has_blocks {
        true => out.extend(text.chars().map(|c| if c == '\n' || c == '\r' { ' ' } else { c })),
        false => out.push_str(text),
    };
    while let Some((start, end)) = next_tag(html, from) {
        push(&mut out, &html[from..start]);
        let tag = &html[start + 1..end - 1];
        let name = tag.split(char::is_whitespace).next().unwrap_or_default().to_ascii_lowercase();
        from = end;
        match name.as_str() {
            "a" => out.extend([" ", address(tag).unwrap_or_default(), " "]),
            "/td" | "/th" => out.push('\t'),
            "br" | "br/" | "/p" | "/div" | "/li" | "/tr" => out.push('\n'),
            "script" | "style" => from = html[end..].find("</").map_or(html.len(), |at| end + at),
            _ => {}
        }
    }
    push(&mut out, &html[from..]);
    Cow::Owned(decode(&out).into_owned())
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
        let behind = name.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '-');
        if behind.len() == name.len() || !behind.starts_with(|c: char| c.is_whitespace() || c == '>' || c == '/') {
            return None;
        }
        let length = html.as_bytes()[start..].iter().take(MOST_TAG).position(|byte| *byte == b'>')?;
        Some((start, start + length + 1))
    })
}

/// Returns the address in a tag `a`.
fn address(tag: &str) -> Option<&str> {
    let value = tag.split_once("href=")?.1;
    let quote = value.chars().next().filter(|c| ['"', '\''].contains(c))?;
    value[1..].split(quote).next()
}

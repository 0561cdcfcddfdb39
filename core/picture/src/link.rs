//! The link inside a picture, by which the picture opens its run again.

use alloc::format;
use alloc::string::String;

use raft_sim_engine::share_link::MAX_LINK;

use crate::svg::escaped;

/// The size up to which a picture is searched for its link.
pub const MOST_PICTURE_BYTES: usize = 64 * 1024 * 1024;

/// The text before and after the link in an SVG.
const IN_SVG: (&str, &str) = ("<metadata id=\"raft-link\">", "</metadata>");

/// The type and the keyword of the chunk with the link in a PNG. `www/film.js` writes it.
const IN_PNG: &[u8] = b"tEXtRaft link\0";

/// Returns an SVG with a link inserted after its first line. A link that is too long to open is stored as an empty one.
pub fn linked(svg: &str, link: &str) -> String {
    let link = if link.len() > MAX_LINK { "" } else { link };
    let (start, rest) = svg.split_at(svg.find('\n').map_or(0, |end| end + 1));
    format!("{start}{}{}{}\n{rest}", IN_SVG.0, escaped(link), IN_SVG.1)
}

/// Returns the link in the bytes of an SVG or a PNG, if the picture has one.
pub fn link_in(picture: &[u8]) -> Option<String> {
    let link = if picture.starts_with(b"\x89PNG") { link_in_png(picture) } else { link_in_svg(picture) };
    link.filter(|link| !link.is_empty())
}

/// Returns true for an SVG that [`linked`] has written, even if its link is empty.
pub fn is_exported(svg: &str) -> bool {
    link_in_svg(svg.as_bytes()).is_some()
}

fn link_in_png(picture: &[u8]) -> Option<String> {
    // A chunk has its length, four letters for its type, and its data. The length counts only the data.
    let type_start = find(picture, IN_PNG)?;
    let length = u32::from_be_bytes(*picture[..type_start].last_chunk()?) as usize;
    let link = picture[type_start..].get(IN_PNG.len()..length.checked_add(4)?)?;
    Some(String::from_utf8_lossy(link).into())
}

fn link_in_svg(picture: &[u8]) -> Option<String> {
    // A drawing program that saves the picture again may add attributes.
    let element = &picture[find(picture, b"id=\"raft-link\"")?..];
    let link = element.get(find(element, b">")? + 1..find(element, b"<")?)?;
    Some(String::from_utf8_lossy(link).trim().replace("&#39;", "'").replace("&amp;", "&"))
}

fn find(haystack: &[u8], needle: &[u8]) -> Option<usize> {
    haystack.windows(needle.len()).position(|window| window == needle)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINK: &str = "https://example.org/ada's/#demo=figure-8&event=87";

    #[test]
    fn a_picture_returns_its_link() {
        let svg = linked("<svg>\n<title>x</title></svg>", LINK);
        assert!(svg.starts_with("<svg>\n<metadata id=\"raft-link\">https://example.org/ada&#39;s/#demo=figure-8&amp;"));
        let length = (IN_PNG.len() - 4 + LINK.len()) as u32;
        let png = [b"\x89PNG\r\n", &length.to_be_bytes()[..], IN_PNG, LINK.as_bytes(), b"\0\0\0\0IEND"].concat();
        let saved_again = svg.replace("\"raft-link\">", "\"raft-link\" class=\"x\">\n  ");
        for picture in [svg.as_bytes(), &png, saved_again.as_bytes()] {
            assert_eq!(link_in(picture).as_deref(), Some(LINK));
        }
        for other in [b"<svg></svg>", &png[..30], &svg.as_bytes()[..40], b"\x89PNG", b""] {
            assert_eq!(link_in(other), None);
        }
    }
}

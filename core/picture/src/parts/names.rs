//! The names of servers where they have too little room. Different names stay different.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::Sheet;
use crate::lettering::Font;
use crate::moment::ServerState;

/// Returns the name of a server, or a short form of it that fits into a width.
pub fn within(sheet: &Sheet<'_>, server: &ServerState<'_>, font: Font, room: f64) -> String {
    let others = sheet.moment.servers.iter().filter(|other| other.id != server.id);
    let mut others = others.map(|other| sheet.view.name_of(other));
    name_among(sheet.view.name_of(server), &mut others, font, room).unwrap_or_else(|| server.id.to_string())
}

/// Returns a name, or a short form of it that fits into a width; `None` if each such form could mean another name.
pub fn name_among(name: String, others: &mut dyn Iterator<Item = String>, font: Font, room: f64) -> Option<String> {
    if font.width(&name) <= room {
        return Some(name);
    }
    shortened(&name, &others.collect::<Vec<_>>(), font, room)
}

/// Returns a short form of a name that fits into a width, and that none of the other names gets.
fn shortened(name: &str, others: &[String], font: Font, room: f64) -> Option<String> {
    // For "Follower 1", these are "Follo…", "Foll…1" and "F1".
    let forms: [&dyn Fn(&str) -> String; 3] = [
        &|name| font.fit(name.into(), room),
        &|name| match font.fit(name.into(), room - font.width(ending(name))) {
            start if start.ends_with('…') => start + ending(name),
            _ => String::new(),
        },
        &|name| name.chars().take(1).chain(ending(name).chars()).collect(),
    ];

    forms.into_iter().find_map(|form| {
        let short = form(name);
        let is_unique = others.iter().all(|other| *other != short && form(other) != short);
        (is_unique && !short.is_empty() && font.width(&short) <= room).then_some(short)
    })
}

/// Returns the number at the end of a name, or else its last letter.
fn ending(name: &str) -> &str {
    let last_letter = name.char_indices().next_back().map_or(0, |(at, _)| at);
    let number_start = name.trim_end_matches(|letter: char| letter.is_ascii_digit()).len();
    &name[number_start.min(last_letter)..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_name_keeps_what_tells_it_apart() {
        for (name, other, room, short) in [
            ("Frankfurt", "Singapore", 54.0, Some("Fran…")),
            ("Follower 1", "Follower 2", 54.0, Some("Foll…1")),
            ("Follower 11", "Follower 1", 54.0, Some("Fol…11")),
            ("Follower B", "Follower A", 22.0, Some("FB")),
            ("跟随者服务器甲", "跟随者服务器乙", 54.0, Some("跟随…甲")),
            ("server-a-east", "server-b-east", 54.0, None),
        ] {
            assert_eq!(shortened(name, &[other.into()], Font::bold(13.0), room).as_deref(), short);
        }
    }
}

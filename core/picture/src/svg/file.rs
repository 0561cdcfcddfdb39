//! A picture as the text of a file: its size, and its elements in the light colours.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::{INHERITED, attributes, light, tag};
use crate::geometry::Rect;
use crate::marks::{Colour, Mark, Outline, Picture};
use crate::moment::{Moment, sides};
use crate::seating::reserved::{Reserved, lease_height};
use crate::view::{Arrangement, View};

/// Returns a view of rows in which a moment has room: the servers are discs, and the logs show the content of about 25
/// entries, or without messages 50. Longer logs show only terms, and then fold.
pub fn roomy_rows(moment: &Moment<'_>, has_messages: bool) -> View<'static> {
    roomy_rows_from(moment, has_messages, 1)
}

/// Returns such a view for logs that are folded before an index.
pub fn roomy_rows_from(moment: &Moment<'_>, has_messages: bool, first_index: u64) -> View<'static> {
    let ids: Vec<_> = moment.servers.iter().map(|server| server.id).collect();
    let (rows, islands) = (ids.len() as f64, sides(&moment.cuts, &ids).len() as f64);
    let ends = moment.servers.iter().map(crate::moment::ServerState::last_with_removed);
    // The folded entries take up to two columns.
    let columns = ends.max().unwrap_or(0).saturating_sub(first_index.saturating_sub(3)) as f64;
    let logs = (columns * 88.0).min(704.0).max(columns * 64.0);
    let plain = View::new(0.0, f64::MAX, if has_messages { Arrangement::Rows } else { Arrangement::Logs });
    let reserved = Reserved::of(moment, &plain, f64::MAX);
    let remarks = if moment.mechanisms.remarks.is_empty() { 0.0 } else { reserved.remarks };
    let logs = logs.max(columns * 64.0 + remarks) + reserved.before_logs();
    let frame = 50.0 + islands * 70.0 + lease_height(moment, &plain);
    if !has_messages {
        return View::new((logs.min(2_600.0) + 230.0).max(624.0), frame + rows * 64.0, Arrangement::Logs);
    }
    let clients = 64.0 + moment.clients.len() as f64 * 60.0;
    // The widest ring and the words take up to 660 px. A wide picture also has a column of clients.
    let width = libm::ceil(logs.min(1_300.0) + 660.0).max(944.0);
    let width = if width >= 1_150.0 && !moment.clients.is_empty() { width + 264.0 } else { width };
    View::new(width, (frame + rows * 76.0).max(clients), Arrangement::Rows)
}

/// Returns the width and height of a picture in whole pixels.
pub fn size(picture: &Picture) -> (i64, i64) {
    (libm::ceil(picture.seating.width) as i64, libm::ceil(picture.seating.height) as i64)
}

/// Returns the elements of a picture, in one group.
pub fn elements(picture: &Picture) -> String {
    elements_of(&picture.marks)
}

/// Returns the elements of marks, in one group.
pub(crate) fn elements_of(marks: &[Mark]) -> String {
    inheriting(&written(marks))
}

/// Returns a file with elements on white, in a font that office programs have.
pub(crate) fn document(area: Rect, title: &str, description: &str, elements: &str) -> String {
    let [width, height] = [area.width(), area.height()].map(|length| libm::ceil(length) as u32);
    let [title, description] = [title, description].map(escaped);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" role=\"img\" font-family=\"Arial, Helvetica, 'Liberation Sans', sans-serif\">\n\
         <title>{title}</title>\n<desc>{description}</desc>\n\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n{elements}</svg>\n",
        light(Colour::Card)
    )
}

/// Returns elements in a group with the attributes that they inherit.
pub(super) fn inheriting(elements: &str) -> String {
    let inherited: String = INHERITED.iter().map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
    format!("<g{inherited}>\n{elements}</g>\n")
}

/// Returns the elements of marks.
pub(super) fn written(marks: &[Mark]) -> String {
    marks.iter().map(element).collect()
}

/// Returns the element of a mark; nothing if the mark is invisible.
pub(super) fn element(mark: &Mark) -> String {
    let (tag, mut listed) = (tag(mark), String::new());
    attributes(mark, None, light, &mut |name, value| listed.extend([" ", name, "=\"", &shortened(value), "\""]));
    match mark {
        Mark::Group(group) => match written(&group.marks) {
            inner if inner.is_empty() || listed.is_empty() => inner,
            inner => format!("<{tag}{listed}>\n{inner}</{tag}>\n"),
        },
        Mark::Shape(shape) if shape.fill.is_none() && shape.pen.is_none() => String::new(),
        Mark::Shape(shape) if shape.outline == Outline::Path(String::new()) => String::new(),
        Mark::Shape(_) => format!("<{tag}{listed}/>\n"),
        Mark::Label(label) if label.words.is_empty() => String::new(),
        Mark::Label(label) => format!("<{tag}{listed}>{}</{tag}>\n", escaped(&label.words)),
    }
}

/// Returns a value whose whole numbers have no `.0`.
pub(super) fn shortened(value: &str) -> String {
    let mut pieces = value.split(".0");
    let mut short = String::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        short.extend([if piece.starts_with(|c: char| c.is_ascii_digit()) { ".0" } else { "" }, piece]);
    }
    short
}

/// Returns a text that is escaped for XML, on one line.
pub fn escaped(text: &str) -> String {
    let line = text.replace(|c: char| c.is_control() || matches!(c, '\u{FFFE}' | '\u{FFFF}'), " ");
    html_escape::encode_double_quoted_attribute(&line).replace('\'', "&#39;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::Point;
    use crate::lettering::Font;
    use crate::marks::{Group, Label, Shape};

    #[test]
    fn a_file_has_only_visible_marks_and_short_numbers() {
        let unpainted = Shape::plate(Rect::default(), 2.0).into();
        let dot = Shape::path("M10.0 0.5h.01".into()).filled(Colour::Card).into();
        let label =
            |words: &str| Label::new("", Point::default(), words.into(), Font::regular(20.0), Colour::On).into();
        let marks = [Group::part("", [unpainted, label("")].into()).into(), dot, label("<1.0>")];
        assert_eq!(
            written(&marks),
            "<path d=\"M10 0.5h.01\" fill=\"#ffffff\"/>\n\
             <text x=\"0\" y=\"7\" font-size=\"20\" fill=\"#ffffff\">&lt;1.0&gt;</text>\n"
        );
    }
}

//! A picture as the text of a file: its size, and its elements in the light colours.

use alloc::format;
use alloc::string::String;

use super::{INHERITED, attributes, light, tag};
use crate::geometry::Rect;
use crate::marks::{Colour, Mark, Outline, Picture};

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
    let tag = tag(mark);
    let mut attribute_list = String::new();
    attributes(mark, None, light, &mut |name, value| {
        attribute_list.extend([" ", name, "=\"", &shortened(value), "\""])
    });

    match mark {
        Mark::Group(group) => match written(&group.marks) {
            inner if inner.is_empty() || attribute_list.is_empty() => inner,
            inner => format!("<{tag}{attribute_list}>\n{inner}</{tag}>\n"),
        },
        Mark::Shape(shape) if shape.fill.is_none() && shape.pen.is_none() => String::new(),
        Mark::Shape(shape) if shape.outline == Outline::Path(String::new()) => String::new(),
        Mark::Shape(_) => format!("<{tag}{attribute_list}/>\n"),
        Mark::Label(label) if label.words.is_empty() => String::new(),
        Mark::Label(label) => format!("<{tag}{attribute_list}>{}</{tag}>\n", escaped(&label.words)),
    }
}

/// Returns a value whose whole numbers have no `.0`: `M10.0 0.5h.01` becomes `M10 0.5h.01`.
pub(super) fn shortened(value: &str) -> String {
    let mut pieces = value.split(".0");
    let mut short = String::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        let has_more_decimals = piece.starts_with(|c: char| c.is_ascii_digit());
        if has_more_decimals {
            short.push_str(".0");
        }
        short.push_str(piece);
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

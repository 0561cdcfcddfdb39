//! The SVG elements of marks. The page creates these elements, and an export writes them as text.
//!
//! The page reuses its elements from frame to frame. The functions here therefore take the mark that an element showed
//! `before`, and set only the attributes that can have changed.

mod file;
mod export_size;
mod animation;
mod caption;
mod flights;
mod stylesheet;
mod poster;

use alloc::format;
use alloc::string::String;

use crate::geometry::{Point, draw, path, tenths, translate};
use crate::marks::{Anchor, Colour, Group, Label, Mark, Outline, Pen, Shape, TERM_COLOURS};

pub use animation::Animation;
pub use caption::{caption_elements, caption_height};
pub use export_size::roomy_rows;
pub(crate) use file::{document, elements_of};
pub use file::{elements, escaped, size};
pub use poster::{INLINE_CONTROLS, poster, seating_on_phone};

/// The attributes of the element around all marks, which these inherit.
pub const INHERITED: [(&str, &str); 4] =
    [("fill", "none"), ("stroke-linecap", "round"), ("stroke-linejoin", "round"), ("text-anchor", "middle")];

/// The distance from the middle of a line of text to its baseline, in font sizes.
const BASELINE_OFFSET: f64 = 0.35;

/// A function that returns the value of a colour.
pub type Palette = fn(Colour) -> &'static str;

/// Returns the name of a mark's element.
pub fn tag(mark: &Mark) -> &'static str {
    match mark {
        Mark::Group(_) => "g",
        Mark::Shape(Shape { outline: Outline::Box(..), .. }) => "rect",
        Mark::Shape(_) => "path",
        Mark::Label(_) => "text",
    }
}

/// Calls a function for each attribute of a mark's element. With the mark `before` of the same [`tag`], it does so only
/// for attributes that can differ, and an empty value removes one.
pub fn attributes(mark: &Mark, before: Option<&Mark>, palette: Palette, set: &mut dyn FnMut(&'static str, &str)) {
    // A new element has no attribute to remove.
    let set: &mut dyn FnMut(&'static str, &str) = &mut |name, value| {
        if before.is_some() || !value.is_empty() {
            set(name, value);
        }
    };

    match (mark, before) {
        (Mark::Group(group), Some(Mark::Group(before))) => set_group(group, Some(before), set),
        (Mark::Group(group), _) => set_group(group, None, set),
        (Mark::Shape(shape), Some(Mark::Shape(before))) => set_shape(shape, Some(before), palette, set),
        (Mark::Shape(shape), _) => set_shape(shape, None, palette, set),
        (Mark::Label(label), Some(Mark::Label(before))) => set_label(label, Some(before), palette, set),
        (Mark::Label(label), _) => set_label(label, None, palette, set),
    }
}

/// Evaluates to true if there is no earlier mark, or one of these fields differs.
macro_rules! differs {
    ($now:ident, $before:ident, $($field:ident),+) => {
        $before.is_none_or(|before| $(before.$field != $now.$field)||+)
    };
}

fn set_group(group: &Group, before: Option<&Group>, set: &mut dyn FnMut(&'static str, &str)) {
    if differs!(group, before, at, turn, scale) {
        let mut transform = translate(group.at);
        if group.turn != 0.0 {
            draw(&mut transform, &[("rotate(", group.turn)], ")");
        }
        if group.scale != 1.0 {
            draw(&mut transform, &[("scale(", group.scale)], ")");
        }

        let is_identity = group.at == Point::default() && group.turn == 0.0 && group.scale == 1.0;
        set("transform", if is_identity { "" } else { &transform });
    }

    if differs!(group, before, opacity) {
        let opacity = tenths(group.opacity);
        set("opacity", if group.opacity < 1.0 { &opacity } else { "" });
    }
}

fn set_shape(shape: &Shape, before: Option<&Shape>, palette: Palette, set: &mut dyn FnMut(&'static str, &str)) {
    if differs!(shape, before, name) {
        set("class", shape.name);
    }
    if differs!(shape, before, outline) {
        match &shape.outline {
            Outline::Path(path) => set("d", path),
            Outline::Box(..) => set_box(shape, before, set),
        }
    }
    if differs!(shape, before, fill) {
        set("fill", shape.fill.map_or("", palette));
    }

    match shape.pen {
        Some(pen) => set_stroke(pen, before.and_then(|before| before.pen), palette, set),
        None if differs!(shape, before, pen) => set("stroke", ""),
        None => {}
    }
}

fn set_stroke(pen: Pen, before: Option<Pen>, palette: Palette, set: &mut dyn FnMut(&'static str, &str)) {
    if differs!(pen, before, colour) {
        set("stroke", palette(pen.colour));
    }
    if differs!(pen, before, width) {
        set("stroke-width", &tenths(pen.width));
    }
    if differs!(pen, before, dashes) {
        let dashes = pen.dashes.map(|(dash, gap)| path(&[("", dash), (" ", gap)], ""));
        set("stroke-dasharray", &dashes.unwrap_or_default());
    }
    if differs!(pen, before, is_pale) {
        set("stroke-opacity", if pen.is_pale { ".45" } else { "" });
    }
}

fn set_box(shape: &Shape, before: Option<&Shape>, set: &mut dyn FnMut(&'static str, &str)) {
    let Some(numbers) = box_numbers(shape) else { return };
    let old_numbers = before.and_then(box_numbers);

    for (index, name) in ["x", "y", "width", "height", "rx"].into_iter().enumerate() {
        if old_numbers.is_none_or(|old| old[index] != numbers[index]) {
            set(name, &tenths(numbers[index]));
        }
    }
}

/// Returns the values of the attributes in [`set_box`], in their order; `None` for a path.
fn box_numbers(shape: &Shape) -> Option<[f64; 5]> {
    let Outline::Box(area, radius) = shape.outline else { return None };
    Some([area.left, area.top, area.width().max(0.0), area.height().max(0.0), radius.max(0.0)])
}

fn set_label(label: &Label, before: Option<&Label>, palette: Palette, set: &mut dyn FnMut(&'static str, &str)) {
    if differs!(label, before, name) {
        set("class", label.name);
    }
    if differs!(label, before, at, font) {
        set("x", &tenths(label.at.x));
        // Programs that convert SVG ignore `dominant-baseline`.
        set("y", &tenths(label.at.y + label.font.size * BASELINE_OFFSET));
    }
    if differs!(label, before, font) {
        set("font-size", &tenths(label.font.size));
        set("font-weight", if label.font.is_bold { "bold" } else { "" });
    }
    if differs!(label, before, condensed_width) {
        set("textLength", &label.condensed_width.map(tenths).unwrap_or_default());
        set("lengthAdjust", if label.condensed_width.is_some() { "spacingAndGlyphs" } else { "" });
    }
    if differs!(label, before, anchor) {
        let anchor = match label.anchor {
            Anchor::Start => "start",
            Anchor::Middle => "",
            Anchor::End => "end",
        };
        set("text-anchor", anchor);
    }
    if differs!(label, before, colour) {
        set("fill", palette(label.colour));
    }
}

/// Returns the custom property of the page that has a colour.
pub fn themed(colour: Colour) -> &'static str {
    values(colour).0
}

/// Returns the value of a colour in the light theme.
pub const fn light(colour: Colour) -> &'static str {
    values(colour).1
}

/// Returns the value of a colour in the dark theme.
pub const fn dark(colour: Colour) -> &'static str {
    values(colour).2
}

/// Returns the values of all colours in the light theme.
pub fn all_light() -> impl Iterator<Item = &'static str> {
    distinct_colours().map(light)
}

/// Returns CSS rules that turn the light colours of a file's elements into those of the dark theme.
fn dark_rules() -> String {
    let rules = |(light, dark)| format!("[fill='{light}']{{fill:{dark}}}[stroke='{light}']{{stroke:{dark}}}");
    distinct_colours().map(|colour| (light(colour), dark(colour))).map(rules).collect()
}

/// Returns one colour for each light value.
fn distinct_colours() -> impl Iterator<Item = Colour> {
    use Colour::{Card, Edge, Faint, Fault, FaultTint, Ink, Line, Term, Tint};
    let terms = (0..=TERM_COLOURS).flat_map(|hue| [Term(hue), Tint(hue)]);
    [Card, Faint, Line, Edge, Ink, Fault, FaultTint].into_iter().chain(terms)
}

/// Returns the custom property of a colour, and its light and dark value, as in `tokens.css`. Readers with any kind of
/// colour blindness can tell the colours of two terms in a row apart.
#[inline(always)]
const fn values(colour: Colour) -> (&'static str, &'static str, &'static str) {
    match colour {
        Colour::Card => ("var(--card)", "#ffffff", "#1a1d24"),
        Colour::Faint => ("var(--faint)", "#f4f3ef", "#242832"),
        Colour::Line => ("var(--line)", "#dddbd4", "#383d4a"),
        Colour::Edge => ("var(--edge)", "#8b8e95", "#7b8190"),
        Colour::Soft => ("var(--soft)", "#585d68", "#a9afbc"),
        Colour::Ink => ("var(--ink)", "#1a1c21", "#eef0f4"),
        Colour::On => ("var(--on)", "#ffffff", "#101217"),
        Colour::Fault => ("var(--danger)", "#ba2a1c", "#ff8577"),
        Colour::FaultTint => ("var(--danger-fill)", "#fdeeeb", "#3a2322"),
        Colour::Term(1) => ("var(--term1)", "#1c5fc9", "#7db2ff"),
        Colour::Term(2) => ("var(--term2)", "#942579", "#f590c4"),
        Colour::Term(3) => ("var(--term3)", "#2b7020", "#a2dc62"),
        Colour::Term(4) => ("var(--term4)", "#6a2fb8", "#c39bff"),
        Colour::Term(5) => ("var(--term5)", "#006b78", "#55d9cc"),
        Colour::Term(6) => ("var(--term6)", "#8f5600", "#f2bd56"),
        Colour::Term(7) => ("var(--term7)", "#232f6e", "#ccd3ff"),
        Colour::Term(8) => ("var(--term8)", "#5e6600", "#d9df4a"),
        Colour::Term(_) => ("var(--term0)", "#585d68", "#a9afbc"),
        Colour::Tint(1) => ("var(--t1)", "#e2ecfb", "#212f48"),
        Colour::Tint(2) => ("var(--t2)", "#f9e4f1", "#442638"),
        Colour::Tint(3) => ("var(--t3)", "#e0f2da", "#28381e"),
        Colour::Tint(4) => ("var(--t4)", "#ece5fa", "#322a4d"),
        Colour::Tint(5) => ("var(--t5)", "#d9f0f3", "#19383b"),
        Colour::Tint(6) => ("var(--t6)", "#faedd2", "#3c321c"),
        Colour::Tint(7) => ("var(--t7)", "#e0e3f1", "#30344a"),
        Colour::Tint(8) => ("var(--t8)", "#eef1c4", "#363818"),
        Colour::Tint(_) => ("var(--t0)", "#ecebe7", "#2a2e38"),
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::*;

    #[track_caller]
    fn check_attributes(group: Group, expected: &str) {
        let mut written = String::new();
        attributes(&group.into(), None, light, &mut |name, value| written.extend([name, "=", value]));
        assert_eq!(file::shortened(&written), expected);
    }

    #[test]
    fn a_group_at_the_origin_keeps_its_rotation_and_scale() {
        let plain = || Group::part("", Vec::new());
        check_attributes(plain(), "");
        check_attributes(Group { turn: 9.0, ..plain() }, "transform=translate(0 0)rotate(9)");
        check_attributes(Group { scale: 0.5, ..plain() }, "transform=translate(0 0)scale(0.5)");
    }
}

//! The width of texts, without a font.
//!
//! The widths are those of DejaVu Sans, which is wider than the other fonts that the picture names.

use alloc::string::String;
use alloc::vec::Vec;

/// The widths of the characters from the space to `~`, in hundredths of the size.
const REGULAR: [u8; 95] = [
    32, 41, 46, 84, 64, 96, 78, 28, 40, 40, 50, 84, 32, 37, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 34, 34, 84,
    84, 84, 54, 100, 69, 69, 70, 78, 64, 58, 78, 76, 30, 30, 66, 56, 87, 75, 79, 61, 79, 70, 64, 62, 74, 69, 99, 69,
    62, 69, 40, 34, 40, 84, 50, 50, 62, 64, 55, 64, 62, 36, 64, 64, 28, 28, 58, 28, 98, 64, 62, 64, 64, 42, 53, 40, 64,
    60, 82, 60, 60, 53, 64, 34, 64, 84,
];

/// The same for bold type.
const BOLD: [u8; 95] = [
    35, 46, 53, 84, 70, 101, 88, 31, 46, 46, 53, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70, 70, 70, 70, 40, 40,
    84, 84, 84, 59, 100, 78, 77, 74, 84, 69, 69, 83, 84, 38, 38, 78, 64, 100, 84, 86, 74, 86, 78, 73, 69, 82, 78, 111,
    78, 73, 73, 46, 37, 46, 84, 50, 50, 68, 72, 60, 72, 68, 44, 72, 72, 35, 35, 67, 35, 105, 72, 69, 72, 72, 50, 60,
    48, 72, 66, 93, 65, 66, 59, 72, 37, 72, 84,
];

/// The size and weight of a text.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Font {
    /// The size in pixels.
    pub size: f64,
    /// True for bold type.
    pub is_bold: bool,
}

impl Font {
    /// Returns regular type of a size.
    pub const fn regular(size: f64) -> Font {
        Font { size, is_bold: false }
    }

    /// Returns bold type of a size.
    pub const fn bold(size: f64) -> Font {
        Font { size, is_bold: true }
    }

    /// Returns the height of a line.
    pub fn height(self) -> f64 {
        self.size * 1.2
    }

    /// Returns an upper limit for the width of a text.
    pub fn width(self, text: &str) -> f64 {
        let widths = if self.is_bold { &BOLD } else { &REGULAR };
        let width = |letter: char| match letter {
            ' '..='~' => u32::from(widths[letter as usize - ' ' as usize]),
            '·' => 38,
            '–' => 50,
            '−' => 84,
            '→' => 90,
            '…' | '\u{3000}'..='\u{ffef}' => 100, // Chinese characters and full-width forms
            '\u{1f000}'.. => 130,                 // emoji
            _ => 110,
        };

        f64::from(text.chars().map(width).sum::<u32>()) * self.size / 100.0
    }

    /// Returns a text that fits into a width: a longer one ends with `…`, and is empty if no letter fits.
    pub fn fit(self, mut text: String, width: f64) -> String {
        if self.width(&text) <= width {
            return text;
        }

        // No letter is narrower than a quarter of the size.
        let max_letters = (width * 4.0 / self.size) as usize;
        text.truncate(text.char_indices().nth(max_letters).map_or(text.len(), |(at, _)| at));

        let ellipsis_width = self.size;
        while !text.is_empty() && self.width(&text) + ellipsis_width > width {
            text.pop();
        }
        if !text.is_empty() {
            text.push('…');
        }
        text
    }

    /// Returns a text such as `key=value` that fits into a width. A long key gives way before its value.
    pub(crate) fn fit_pair(self, text: String, width: f64) -> String {
        match text.find('=') {
            Some(key_length @ 3..) if self.width(&text) > width => self.fit_long_key(text, key_length, width),
            _ => self.fit(text, width),
        }
    }

    /// Shortens `key=value`. With less and less room, `temperature=21` becomes `te…=21`, `…=21`, `=21` and `t…`.
    fn fit_long_key(self, text: String, key_length: usize, width: f64) -> String {
        // The value includes its `=`.
        let (key, value) = text.split_at(key_length);
        let mut key_width = width - self.width(value);

        let ellipsis_width = self.size;
        if key_width < ellipsis_width {
            // Try the value alone. Only a word may lose its `=`, because a bare number would pass for a term.
            let is_word = value[1..].starts_with(|letter: char| letter.is_ascii_lowercase());
            let alone = if key_width < 0.0 && is_word { &value[1..] } else { value };
            if self.width(alone) <= width {
                return alone.into();
            }

            // Both parts must be cut. The key gets 40 %, and at least the room for about one letter and `…`.
            key_width = (width * 0.4).max(self.size * 1.7);
        }

        let key = self.fit(key.into(), key_width);
        let key = if key.is_empty() { "…".into() } else { key };
        let value = self.fit(value.into(), width - self.width(&key));

        let is_value_lost = value.is_empty() || value == "=…";
        if is_value_lost { self.fit(text, width) } else { key + &value }
    }

    /// Returns the largest font down to a size in which a text fits into a width.
    pub(crate) fn shrunk(mut self, text: &str, width: f64, smallest: f64) -> Font {
        while self.size > smallest && self.width(text) > width {
            self.size = (self.size - 1.0).max(smallest);
        }
        self
    }
}

/// The widths of `Font` are those of a wide font, and a slide names Arial, which needs at most this share of them.
pub(crate) const ARIAL_WIDTH_RATIO: f64 = 0.94;

/// Breaks a text into lines: at spaces, and between Chinese characters.
pub(crate) fn wrapped(mut text: &str, font: Font, width: f64) -> Vec<&str> {
    let mut lines = Vec::new();
    while !text.is_empty() {
        let end = end_of_first_line(text, font, width);
        lines.push(&text[..end]);
        text = text[end..].trim_start();
    }
    lines
}

/// Returns the byte offset at which the first line ends. A line has at least one letter, and a word that is wider than
/// the line is split.
fn end_of_first_line(text: &str, font: Font, width: f64) -> usize {
    let mut used_width = 0.0;
    let mut last_break = None;

    for (offset, letter) in text.char_indices() {
        let is_chinese = ('\u{4e00}'..='\u{9fff}').contains(&letter);
        if offset > 0 && (letter == ' ' || is_chinese) {
            last_break = Some(offset);
        }

        let scale = if letter.is_ascii() { ARIAL_WIDTH_RATIO } else { 1.0 };
        used_width += font.width(letter.encode_utf8(&mut [0; 4])) * scale;
        if used_width > width && offset > 0 {
            return last_break.unwrap_or(offset);
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_that_is_too_long_says_so() {
        let font = Font::regular(10.0);
        for (text, width, fitted) in
            [("x=1", 21.0, "x=1"), ("x=12345", 32.0, "x=1…"), ("领导者", 25.0, "领…"), ("x=1", 12.0, "")]
        {
            assert_eq!(font.fit(text.into(), width), fitted);
        }
    }

    #[test]
    fn a_long_key_gives_way_before_its_value() {
        for (width, fitted) in [(90.0, "temperature=21"), (48.0, "te…=21"), (32.0, "…=21"), (26.0, "=21"), (20.0, "t…")]
        {
            assert_eq!(Font::regular(10.0).fit_pair("temperature=21".into(), width), fitted);
        }
    }
}

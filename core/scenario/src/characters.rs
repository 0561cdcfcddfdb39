//! The characters that a text may contain, and the display of unknown text in a message.

use alloc::string::{String, ToString};

/// The maximum number of characters that a message quotes.
const MAX_SHOWN: usize = 60;

/// The maximum number of characters of a suggested form. It leaves room for a condition on each of 15 servers.
const MAX_SUGGESTED: usize = 400;

/// Returns true for characters that no text may contain: those that control a terminal, and those that reorder or hide
/// the text around them. Tabs are white space. The joiners U+200C and U+200D are allowed, because Persian and emoji
/// need them.
pub fn is_forbidden(c: char) -> bool {
    c.is_control() && c != '\t'
        || matches!(c,
            '\u{061C}' | '\u{180E}' | '\u{200B}' | '\u{200E}'..='\u{200F}' | '\u{2028}'..='\u{202E}'
            | '\u{2060}'..='\u{206F}' | '\u{FEFF}' | '\u{FFF9}'..='\u{FFFB}' | '\u{E0000}'..='\u{E007F}')
}

/// Returns true for letters of Hebrew, Arabic and similar scripts.
pub(crate) fn is_right_to_left(c: char) -> bool {
    matches!(c, '\u{0590}'..='\u{08FF}' | '\u{FB1D}'..='\u{FDFF}' | '\u{FE70}'..='\u{FEFE}'
        | '\u{10800}'..='\u{10FFF}' | '\u{1E800}'..='\u{1EFFF}')
}

/// Returns true if most words of a text are written from right to left; in a tie, the first word decides.
///
/// Unicode goes by the first letter, but a caption in any language can begin with `S1`, `x=1` or `RequestVote`. Such
/// words do not count.
pub fn reads_right_to_left(text: &str) -> bool {
    if !text.contains(is_right_to_left) {
        return false;
    }

    let words = text.split(' ').filter(|word| word.contains(char::is_alphabetic) && !is_identifier(word));
    // Each word votes 1 for right to left, or -1 against it.
    let mut votes = words.map(|word| if word.contains(is_right_to_left) { 1 } else { -1 });
    match votes.clone().sum::<i32>() {
        0 => votes.next() == Some(1),
        lead => lead > 0,
    }
}

fn is_identifier(word: &str) -> bool {
    word.is_ascii() && word.bytes().skip(1).any(|c| c.is_ascii_digit() || c.is_ascii_uppercase() || c == b'=')
}

/// Gives a line the direction of its paragraph, for a format without a `dir` attribute.
pub fn in_direction_of(paragraph: &str, line: &str) -> String {
    // RIGHT-TO-LEFT EMBEDDING, and the POP DIRECTIONAL FORMATTING that ends it.
    if reads_right_to_left(paragraph) { ["\u{202B}", line, "\u{202C}"].concat() } else { line.into() }
}

/// Returns the output of a program without its colours and cursor movements (ECMA-48, §5.4). Each other forbidden
/// character becomes U+FFFD, and the ends of lines stay.
pub fn without_escape_codes(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text.chars().peekable();
    while let Some(c) = rest.next() {
        match c {
            // A sequence such as `ESC [ 1;31 m` has parameters, and then one final character.
            '\u{1b}' if rest.next_if_eq(&'[').is_some() => {
                while rest.next_if(|c| matches!(c, ' '..='?')).is_some() {}
                rest.next_if(|c| matches!(c, '@'..='~'));
            }
            '\r' if rest.peek() == Some(&'\n') => {}
            c if c != '\n' && is_forbidden(c) => plain.push(char::REPLACEMENT_CHARACTER),
            c => plain.push(c),
        }
    }
    plain
}

/// Returns a piece of unknown text for a message: at most 60 characters, without invisible ones.
pub fn shown(text: &str) -> String {
    cut(text, MAX_SHOWN)
}

/// Returns a suggested form for a message. It can repeat the user's words, so it needs a limit, too.
pub(crate) fn suggested(form: &str) -> String {
    // A tab separates words, so it must not vanish.
    cut(&form.replace('\t', " "), MAX_SUGGESTED)
}

fn cut(text: &str, max_chars: usize) -> String {
    let visible = |c: &char| !is_forbidden(*c) && *c != '\t';
    if text.chars().nth(max_chars).is_none() && text.chars().all(|c| visible(&c)) {
        return text.to_string();
    }

    let mut short: String = text.chars().filter(visible).take(max_chars - 1).collect();
    short.push('…');
    short
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_values_do_not_decide_the_direction() {
        for text in ["يطلب S1 الأصوات من S2.", "S1 שולח RequestVote", "x=1 محفوظ", "Ann تطلب الأصوات", "فازت Ann"]
        {
            assert!(reads_right_to_left(text), "{text}");
        }
        for text in ["", "S1 x=1", "S1 asks S2.", "سارة asks for votes.", "Crash سارة", "S1投票给 سارة"]
        {
            assert!(!reads_right_to_left(text), "{text}");
        }
    }
}

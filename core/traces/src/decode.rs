//! The malformed bytes of a decoded file.
//!
//! `raftlab` and the page each decode a file with one library call, which follows a byte-order mark and turns malformed
//! bytes into U+FFFD. Nothing guesses an encoding, so a text is either right or refused.

use alloc::string::String;

use crate::Format;

/// The result of decoding a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decoded {
    /// The text, without a byte-order mark.
    pub text: String,
    /// True if the decoder has replaced bytes. A file can also contain a U+FFFD of its own.
    pub is_malformed: bool,
}

impl Decoded {
    /// Returns the first line that shows another encoding, from 1.
    pub fn bad_line(&self) -> Option<usize> {
        if self.starts_with_half_a_character() {
            return Some(1);
        }
        let position = if self.is_malformed { self.text.find(char::REPLACEMENT_CHARACTER)? } else { return None };
        Some(self.text[..position].matches('\n').count() + 1)
    }

    /// Does the same for a log. A server's own log is never refused, because rotation and crashes cut it in the middle
    /// of a character. In a trace, only the end may be cut, because a changed name or value changes the verdict.
    pub fn bad_line_of_log(&self) -> Option<usize> {
        let whole_lines = self.text.trim_end_matches(char::REPLACEMENT_CHARACTER);
        let is_damaged = self.is_malformed && whole_lines.contains(char::REPLACEMENT_CHARACTER);
        let is_trace = || matches!(Format::of(&self.text), Some(Format::Lines | Format::Maelstrom));
        if self.starts_with_half_a_character() || is_damaged && is_trace() { self.bad_line() } else { None }
    }

    /// Returns true for UTF-16 without a byte-order mark. It can be valid UTF-8, with a zero beside each letter.
    fn starts_with_half_a_character(&self) -> bool {
        matches!(self.text.as_bytes(), [0, 1..=u8::MAX, ..] | [1..=u8::MAX, 0, ..])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decoded(bytes: &[u8]) -> Decoded {
        Decoded { text: String::from_utf8_lossy(bytes).into(), is_malformed: core::str::from_utf8(bytes).is_err() }
    }

    #[test]
    fn the_first_line_with_malformed_bytes_is_named() {
        assert_eq!(decoded(b"raft 1\r\ntitle F\xFChrung\n\xFC").bad_line(), Some(2));
        assert_eq!(decoded(b"r\0a\0").bad_line(), Some(1));
        assert_eq!(decoded(b"\0{\0}").bad_line_of_log(), Some(1));
        assert_eq!(decoded(b"\0\0\0a log after its rotation").bad_line_of_log(), None);
        assert_eq!(decoded("title F\u{FFFD}hrung".as_bytes()).bad_line(), None);
    }

    #[test]
    fn only_a_trace_is_refused_and_not_for_its_cut_end() {
        let event: &[u8] = b"{\"server\":\"a\",\"event\":\"leader\",\"term\":1}\n";
        assert_eq!(decoded(&[event, b"{\"server\":\"\xFC\"}\n"].concat()).bad_line_of_log(), Some(2));
        assert_eq!(decoded(&[event, b"{\"server\":\"\xE2\x86"].concat()).bad_line_of_log(), None);
        assert_eq!(decoded(b"008256 VOTE S3 Granting Vote to S1 at T1\n\xE2\x86\nend").bad_line_of_log(), None);
    }
}

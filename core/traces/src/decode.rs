//! The decoder of files: editors, terminals and spreadsheets save text in different encodings.

use alloc::borrow::Cow;
use alloc::string::String;

/// The encoding of a text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Encoding {
    /// UTF-8, with or without a byte-order mark.
    Utf8,
    /// UTF-16, little-endian: "Unicode" in Notepad, and redirected output of PowerShell.
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
    /// The 8-bit encoding of Western European Windows.
    Windows1252,
}

/// The characters of the bytes 0x80 to 0x9F in Windows-1252. Unused bytes are the control characters of Latin-1.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', '\u{90}', '‘', '’',
    '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

/// Decodes a text without its byte-order mark. A byte-order mark decides the encoding, otherwise the bytes do. Every
/// sequence of bytes has a result; bytes that fit no encoding become U+FFFD.
pub fn decode(bytes: &[u8]) -> (Cow<'_, str>, Encoding) {
    match bytes {
        [0xEF, 0xBB, 0xBF, rest @ ..] => (String::from_utf8_lossy(rest), Encoding::Utf8),
        [0xFF, 0xFE, rest @ ..] => (utf_16(rest, u16::from_le_bytes), Encoding::Utf16Le),
        [0xFE, 0xFF, rest @ ..] => (utf_16(rest, u16::from_be_bytes), Encoding::Utf16Be),
        _ if has_zeros(bytes, 1) => (utf_16(bytes, u16::from_le_bytes), Encoding::Utf16Le),
        _ if has_zeros(bytes, 0) => (utf_16(bytes, u16::from_be_bytes), Encoding::Utf16Be),
        _ if is_utf_8(bytes) => (String::from_utf8_lossy(bytes), Encoding::Utf8),
        _ => (Cow::Owned(bytes.iter().copied().map(windows_1252).collect()), Encoding::Windows1252),
    }
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Cow<'_, str> {
    let units = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]]));
    Cow::Owned(char::decode_utf16(units).map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER)).collect())
}

/// Returns true if most pairs of bytes at the start have a zero only at `offset`, 0 or 1, as ASCII has in UTF-16.
fn has_zeros(bytes: &[u8], offset: usize) -> bool {
    const SAMPLE_BYTES: usize = 4_096;

    let pairs = bytes[..bytes.len().min(SAMPLE_BYTES)].chunks_exact(2);
    let total = pairs.len();
    let ascii = pairs.filter(|pair| pair[offset] == 0 && pair[1 - offset] != 0).count();
    total > 1 && ascii > total / 2
}

/// Returns true if bytes are UTF-8, possibly cut or with a few damaged characters.
fn is_utf_8(bytes: &[u8]) -> bool {
    let (mut valid, mut damaged) = (0_usize, 0_usize);
    for chunk in bytes.utf8_chunks() {
        // ASCII proves nothing, so only the first bytes of longer characters count.
        valid += chunk.valid().bytes().filter(|byte| *byte >= 0xC0).count();
        damaged += usize::from(!chunk.invalid().is_empty());
    }
    damaged <= valid
}

fn windows_1252(byte: u8) -> char {
    match byte {
        0x80..=0x9F => WINDOWS_1252[usize::from(byte - 0x80)],
        _ => char::from(byte),
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::*;

    #[track_caller]
    fn check_decodes(bytes: &[u8], text: &str, encoding: Encoding) {
        assert_eq!(decode(bytes), (Cow::Borrowed(text), encoding));
    }

    #[test]
    fn each_encoding_gives_the_same_text() {
        let text = "title Führung – “x”\r\nservers 3\r\n";
        let low: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let high: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        check_decodes(text.as_bytes(), text, Encoding::Utf8);
        check_decodes(&[b"\xEF\xBB\xBF", text.as_bytes()].concat(), text, Encoding::Utf8);
        check_decodes(&[b"\xFF\xFE", &*low].concat(), text, Encoding::Utf16Le);
        check_decodes(&[b"\xFE\xFF", &*high].concat(), text, Encoding::Utf16Be);
        check_decodes(&low, text, Encoding::Utf16Le);
        check_decodes(&high, text, Encoding::Utf16Be);
        check_decodes(b"title F\xFChrung \x96 \x93x\x94", "title Führung – “x”", Encoding::Windows1252);
    }

    #[test]
    fn a_text_that_is_cut_off_keeps_its_encoding() {
        check_decodes("für S1 → S2".as_bytes().split_last().expect("bytes").1, "für S1 → S", Encoding::Utf8);
        check_decodes(b"f\xC3\xBCr S1 \xE2\x86", "für S1 \u{FFFD}", Encoding::Utf8);
        check_decodes(b"\xFF\xFES\x001\x00S", "S1", Encoding::Utf16Le);
        check_decodes(b"", "", Encoding::Utf8);
        check_decodes(b"a", "a", Encoding::Utf8);
    }
}

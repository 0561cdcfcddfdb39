//! A file as text inside a page. `starter.js` reads this form, and must change with it.
//!
//! The file is compressed with gzip and written in base 91, which is shorter than base64. The digits are the characters
//! from `#` to `~` without `<`, so that no text can end its script element.

use libdeflater::{CompressionLvl, Compressor, Decompressor};

const BASE: u32 = 91;

/// The number of bits that two digits hold, because 2^13 < 91 × 91.
const PAIR_BITS: u32 = 13;

/// The number of bits that a single digit holds, because 2^6 < 91.
const DIGIT_BITS: u32 = 6;

/// The first bytes of a gzip file.
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// Returns the element that holds a compressed file.
pub fn element(name: &str, media_type: &str, content: &[u8]) -> String {
    let text = base91(&gzip(content));
    format!("<script type=\"application/gzip\" data-file=\"{name}\" data-type=\"{media_type}\">{text}</script>\n")
}

/// Returns one element for many small files, which compress better together. Each has a name and its gzipped content.
pub fn joint_element(media_type: &str, files: &[(String, Vec<u8>)]) -> Result<String, String> {
    let mut parts = Vec::new();
    for (name, compressed) in files {
        parts.push((name, gunzip(compressed).ok_or(format!("{name} is not compressed with gzip"))?));
    }
    // Files of a similar size have most in common.
    parts.sort_by_key(|(_, content)| content.len());

    let names: Vec<String> = parts.iter().map(|(name, content)| format!("{name}:{}", content.len())).collect();
    let joined: Vec<u8> = parts.into_iter().flat_map(|(_, content)| content).collect();
    Ok(element(&names.join(" "), media_type, &joined))
}

fn gunzip(compressed: &[u8]) -> Option<Vec<u8>> {
    // A gzip file ends with the length of its content.
    let mut content = vec![0; u32::from_le_bytes(*compressed.last_chunk()?) as usize];
    Decompressor::new().gzip_decompress(compressed, &mut content).ok()?;
    Some(content)
}

/// Compresses a file, unless it is compressed already, as the modules of a release are.
pub fn gzip(content: &[u8]) -> Vec<u8> {
    if content.starts_with(&GZIP_MAGIC) {
        return content.to_vec();
    }

    // The best level of this library is a twentieth smaller than that of zlib, and browsers read both.
    let mut compressor = Compressor::new(CompressionLvl::best());
    let mut compressed = vec![0; compressor.gzip_compress_bound(content.len())];
    let length = compressor.gzip_compress(content, &mut compressed).expect("the bound is large enough");
    compressed.truncate(length);
    compressed
}

/// Writes each group of [`PAIR_BITS`] bits as two digits. The low bits and the low digit come first.
fn base91(bytes: &[u8]) -> String {
    let mut text = String::new();
    let mut buffer = 0_u32;
    let mut buffered_bits = 0;

    for &byte in bytes {
        buffer |= u32::from(byte) << buffered_bits;
        buffered_bits += u8::BITS;
        if buffered_bits >= PAIR_BITS {
            let group = buffer & ((1 << PAIR_BITS) - 1);
            text.extend([digit(group % BASE), digit(group / BASE)]);
            buffer >>= PAIR_BITS;
            buffered_bits -= PAIR_BITS;
        }
    }

    // An incomplete last group gets only the digits that it needs.
    if buffered_bits > 0 {
        text.push(digit(buffer % BASE));
    }
    if buffered_bits > DIGIT_BITS {
        text.push(digit(buffer / BASE));
    }
    text
}

fn digit(value: u32) -> char {
    let code = b'#' + value as u8;
    char::from(if code < b'<' { code } else { code + 1 })
}

/// Writes all texts of a language's table, and then all translations: similar lines compress better.
pub fn columns(table: &str) -> String {
    let mut texts = vec![];
    let mut translations = vec![];
    for line in table.lines() {
        // In the table, the line after a text is its translation.
        let follows_text = texts.len() > translations.len();
        if follows_text {
            translations.push(line);
        } else if !line.is_empty() {
            texts.push(line);
        }
    }
    [texts, translations].concat().join("\n")
}

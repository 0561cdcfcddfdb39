//! A file as text inside a page. `starter.js` reads this form.

use libdeflater::{CompressionLvl, Compressor};

/// Returns the element that holds a compressed file.
pub fn element(name: &str, kind: &str, content: &[u8]) -> String {
    // The best level of this library is a twentieth smaller than that of zlib, and browsers read both.
    let mut gzip = Compressor::new(CompressionLvl::best());
    let mut compressed = vec![0; gzip.gzip_compress_bound(content.len())];
    let length = gzip.gzip_compress(content, &mut compressed).expect("the bound is large enough");
    let text = as_text(&compressed[..length]);
    format!("<script type=\"application/gzip\" data-file=\"{name}\" data-type=\"{kind}\">{text}</script>\n")
}

/// Writes bytes as text: two characters for 13 bits, which is shorter than base64. The 91 characters are those from `#`
/// to `~` without `<`, so no text ends its script.
fn as_text(bytes: &[u8]) -> String {
    let character = |value: u32| char::from(value as u8 + if value < 25 { 35 } else { 36 });
    let mut text = String::new();
    let (mut bits, mut count) = (0_u32, 0);
    for &byte in bytes {
        bits |= u32::from(byte) << count;
        count += 8;
        if count >= 13 {
            text.extend([(bits & 8191) % 91, (bits & 8191) / 91].map(character));
            bits >>= 13;
            count -= 13;
        }
    }
    text.extend((count > 0).then(|| character(bits % 91)));
    text.extend((count > 6).then(|| character(bits / 91)));
    text
}

/// Writes all texts of a language's table, and then all translations: similar lines compress better.
pub fn columns(table: &str) -> String {
    let (mut texts, mut translations) = (vec![], vec![]);
    for line in table.lines() {
        if texts.len() > translations.len() {
            translations.push(line);
        } else if !line.is_empty() && !line.starts_with("# ") {
            texts.push(line);
        }
    }
    [texts, translations].concat().join("\n")
}

//! Removes the names of the functions from a WebAssembly module. They are half of a development build, and only a
//! stack trace shows them.

/// The magic number and the version.
const HEADER_LENGTH: usize = 8;

/// The id of a custom section.
const CUSTOM: u8 = 0;

/// The start of the custom section with the names: the string `name`, prefixed with its length.
const NAMES: &[u8] = b"\x04name";

/// Returns a module without its name section. All other bytes stay as they are.
pub fn without_names(module: &[u8]) -> Vec<u8> {
    let mut start = HEADER_LENGTH;
    while let Some((content, end)) = section_at(module, start) {
        if module[start] == CUSTOM && content.starts_with(NAMES) {
            return [&module[..start], &module[end..]].concat();
        }
        start = end;
    }
    module.to_vec()
}

/// Returns the content and the end of a section, which consists of a byte for its id, its size, and its content.
fn section_at(module: &[u8], start: usize) -> Option<(&[u8], usize)> {
    let size_start = start + 1;
    let (size, size_length) = read_leb128(module.get(size_start..)?)?;

    let content_start = size_start + size_length;
    let content = module[content_start..].get(..size)?;
    Some((content, content_start + size))
}

/// Returns a number and its length in bytes. Each byte holds seven bits, the lowest first, and its top bit is set if
/// another byte follows.
fn read_leb128(bytes: &[u8]) -> Option<(usize, usize)> {
    let length = bytes.iter().position(|byte| byte & 0x80 == 0)? + 1;
    let number = bytes[..length].iter().rev().fold(0, |number, byte| number << 7 | usize::from(byte & 0x7f));
    Some((number, length))
}

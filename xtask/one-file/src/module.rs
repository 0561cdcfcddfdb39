//! Removes the names of the functions from a WebAssembly module. They are half of a development build, and only a
//! stack trace shows them.

/// The magic number and the version.
const HEADER_LENGTH: usize = 8;

/// The id of a custom section.
const CUSTOM: u8 = 0;

/// The start of the custom section with the names: its own name, after the length of that.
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

/// Returns the content and the end of a section, which has an id, a size in LEB128, and so many bytes.
fn section_at(module: &[u8], start: usize) -> Option<(&[u8], usize)> {
    let after_id = module.get(start + 1..)?;
    let digits = after_id.iter().position(|byte| byte & 0x80 == 0)? + 1;
    let size = after_id[..digits].iter().rev().fold(0, |size, byte| size << 7 | usize::from(byte & 0x7f));
    let content = after_id[digits..].get(..size)?;
    Some((content, start + 1 + digits + size))
}

//! The text of a log, as servers and their operators save it.

use std::io::Read;
use std::path::Path;

use flate2::read::MultiGzDecoder;
use raft_sim_traces::MOST_BYTES;

use crate::output::note;
use crate::source::{decode, empty_error, encoding_error, read_maybe_empty};

/// The limit before decoding. In UTF-16, a log has twice as many bytes.
const MAX_FILE_BYTES: usize = 2 * MOST_BYTES;

const GZIP_MAGIC: &[u8] = b"\x1F\x8B";

/// Reads a file, or standard input for `-`.
pub fn read_log(file: &str) -> Result<String, String> {
    let (_, text) = read_logs(&[file.to_owned()])?.remove(0);
    Ok(text)
}

/// Returns the name and the text of each log. Some may be empty, as after a rotation, but not all.
pub fn read_logs(files: &[String]) -> Result<Vec<(String, String)>, String> {
    let logs = files.iter().map(|file| Ok((file.clone(), text_of(file)?))).collect::<Result<Vec<_>, String>>()?;

    let empty_errors: Vec<String> =
        logs.iter().filter(|(_, text)| text.trim().is_empty()).map(|(file, _)| empty_error(file)).collect();
    if empty_errors.len() == logs.len() {
        return Err(empty_errors.join("\n"));
    }
    for error in empty_errors {
        note(format!("{error} and is skipped"));
    }
    Ok(logs)
}

fn text_of(file: &str) -> Result<String, String> {
    let bytes = read_maybe_empty(Path::new(file), MAX_FILE_BYTES).map_err(|error| format!("{file}: {error}"))?;
    let decoded = decode(&unpacked(file, bytes)?);
    match decoded.bad_line_of_log() {
        Some(line) => Err(format!("{file}: {}", encoding_error(line))),
        None => Ok(decoded.text),
    }
}

/// Unpacks a log that was rotated, such as `etcd.log.1.gz`.
fn unpacked(file: &str, bytes: Vec<u8>) -> Result<Vec<u8>, String> {
    if !bytes.starts_with(GZIP_MAGIC) {
        return Ok(bytes);
    }

    let mut out = Vec::new();
    let unpacked = MultiGzDecoder::new(&*bytes).take(MAX_FILE_BYTES as u64 + 1).read_to_end(&mut out);
    match unpacked {
        Err(error) if out.is_empty() => return Err(format!("{file}: {error}")),
        Err(error) => note(format!("{file} is damaged: {error}. Only its beginning is checked")),
        Ok(_) => note(format!("{file} was unpacked")),
    }

    if out.len() > MAX_FILE_BYTES {
        return Err(format!(
            "{file}: longer than {} KiB when it is unpacked, the most that is read",
            MAX_FILE_BYTES / 1024
        ));
    }
    Ok(out)
}

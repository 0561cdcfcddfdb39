//! Files and standard input, as every command reads them. Each error starts with the name of its file.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};

use encoding_rs::{Encoding, UTF_8};
use raft_sim_traces::decode::Decoded;
use same_file::Handle;

use crate::output::note;

/// The name of standard input on a command line.
pub const STDIN: &str = "-";

/// The extensions that make a word the name of a file, even if the file is missing.
const FILE_EXTENSIONS: [&str; 11] = ["log", "txt", "gz", "json", "jsonl", "csv", "tsv", "md", "xlsx", "xls", "ods"];

/// The inputs of this process. Reading adds to them, so no command can forget to protect one from its output.
static INPUTS: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());

/// The encoding of files without a byte-order mark. While it is not set, files are UTF-8 and `--encoding` is no cure.
static ENCODING: OnceLock<&Encoding> = OnceLock::new();

/// Reads the value of `--encoding`.
pub fn encoding(name: &str) -> Result<&'static Encoding, &'static str> {
    Encoding::for_label_no_replacement(name.as_bytes()).ok_or("write a name such as windows-1252, shift_jis or gbk")
}

/// Applies `--encoding` to all files that are read from now on.
pub fn use_encoding(encoding: Option<&'static Encoding>) {
    ENCODING.get_or_init(|| encoding.unwrap_or(UTF_8));
}

/// Turns bytes into text. A byte-order mark comes before `--encoding`.
pub fn decode(bytes: &[u8]) -> Decoded {
    let (text, _, is_malformed) = ENCODING.get().unwrap_or(&UTF_8).decode(bytes);
    Decoded { text: text.into_owned(), is_malformed }
}

/// Returns the message for a line with malformed bytes, with the cure.
pub fn encoding_error(line: usize) -> String {
    const SAVE: &str = "save the file as UTF-8 (in Excel, as \"CSV UTF-8\")";
    match ENCODING.get() {
        Some(encoding) => format!(
            "line {line} is not {}: {SAVE}, or name its encoding, as in --encoding windows-1252",
            encoding.name()
        ),
        None => format!("line {line} is not UTF-8: save the file as UTF-8"),
    }
}

/// Returns the text of a file, unless it has malformed bytes.
pub fn checked_text(file: &str, decoded: Decoded) -> Result<String, String> {
    match decoded.bad_line() {
        Some(line) => Err(format!("{file}: {}", encoding_error(line))),
        None => Ok(decoded.text),
    }
}

/// Reads a text. Empty input and malformed bytes are errors.
pub fn read_text(file: &str, max_bytes: usize) -> Result<String, String> {
    checked_text(file, decode(&read_bytes(file, max_bytes)?))
}

/// Reads a file, or standard input for `-`. Empty input is an error.
pub fn read_bytes(file: &str, max_bytes: usize) -> Result<Vec<u8>, String> {
    let bytes = read_maybe_empty(Path::new(file), max_bytes).map_err(|error| format!("{file}: {error}"))?;
    if is_blank(&bytes) { Err(empty_error(file)) } else { Ok(bytes) }
}

/// Reads one of several inputs, of which some may be empty. The limit is needed because a pipe may have no end.
pub fn read_maybe_empty(path: &Path, max_bytes: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    open_input(path)?.take(max_bytes as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > max_bytes {
        return Err(io::Error::other(format!("longer than {} KiB, the most that is read", max_bytes / 1024)));
    }
    Ok(bytes)
}

fn open_input(path: &Path) -> io::Result<Box<dyn Read>> {
    let is_first_read = protect(path);
    if path == Path::new(STDIN) {
        if !is_first_read {
            return Err(io::Error::other("standard input can be read only once: use a file for the other input"));
        }
        return Ok(Box::new(io::stdin()));
    }

    if path.is_dir() {
        return Err(io::Error::other("this is a folder: name a file inside it"));
    }
    match File::open(path) {
        Ok(file) => Ok(Box::new(file)),
        Err(error) if error.kind() == ErrorKind::NotFound => Err(io::Error::other("no such file")),
        // A wildcard without a match stays in the name, and Windows allows none there.
        Err(error) if cfg!(windows) && error.kind() == ErrorKind::InvalidFilename => {
            Err(io::Error::other("no such file"))
        }
        Err(error) => Err(error),
    }
}

/// Returns true if the bytes contain at most white space and a byte-order mark.
pub fn is_blank(bytes: &[u8]) -> bool {
    // The first test spares nearly every input the decoding.
    !bytes.iter().any(u8::is_ascii_graphic) && decode(bytes).text.trim().is_empty()
}

/// Returns the error for an input without content.
pub fn empty_error(file: &str) -> String {
    format!("{file}: {} is empty", if file == STDIN { "standard input" } else { "the file" })
}

/// Returns true for an existing file, or a pipe such as that of `<(command)`.
pub fn is_file(argument: &str) -> bool {
    Path::new(argument).metadata().is_ok_and(|metadata| !metadata.is_dir())
}

/// Returns the file to read for a command that takes either text or one file, such as `find`. `None` means that the
/// arguments are the text.
pub fn sole_file(arguments: &[String]) -> Result<Option<&str>, String> {
    match arguments {
        [argument] if argument == STDIN => Ok(Some(argument)),
        [argument] if argument.trim().is_empty() => Err("the argument is empty".into()),
        [argument] if is_file(argument) => {
            note(format!("reading the file {argument}"));
            Ok(Some(argument))
        }
        // This is a search term, not a missing file: operators ask about the `peers.json` of HashiCorp's Raft.
        [argument] if Path::new(argument).ends_with("peers.json") => Ok(None),
        [argument] if looks_like_file(argument) => Err(format!("{argument}: no such file")),
        _ => {
            // A word of a sentence can be the name of a file by chance, which deserves no note.
            let all_are_files = arguments.iter().all(|argument| is_file(argument));
            for file in arguments.iter().filter(|word| is_file(word) && (all_are_files || looks_like_file(word))) {
                note(format!("the file {file} is not read: only a sole argument can be a file"));
            }
            Ok(None)
        }
    }
}

fn looks_like_file(argument: &str) -> bool {
    // A rotated log has a number after its extension.
    let name = argument.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
    !name.contains(char::is_whitespace) && FILE_EXTENSIONS.contains(&&*extension(Path::new(name)))
}

/// Returns the extension of a path in lower case; empty if it has none.
pub fn extension(path: &Path) -> String {
    path.extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

/// Marks a file as an input, which no output may replace. Returns false if it was marked already.
pub fn protect(path: &Path) -> bool {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner).insert(path.to_owned())
}

/// Returns true if a file is an input, even under another name or as redirected standard input.
pub fn is_input(path: &Path) -> bool {
    // Opening a named pipe would block.
    let open = |path: &Path| if path.is_file() { Handle::from_path(path).ok() } else { None };
    let Some(file) = open(path) else { return false };

    let inputs = INPUTS.lock().unwrap_or_else(PoisonError::into_inner);
    let handle = |input: &PathBuf| if input == Path::new(STDIN) { Handle::stdin().ok() } else { open(input) };
    inputs.iter().filter_map(handle).any(|input| input == file)
}

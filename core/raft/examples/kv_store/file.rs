//! A server's file of records.
//!
//! A record is one line, with a checksum and a [`Write`] (encoding.rs). Each start and each snapshot writes a new file,
//! which replaces the old one when it is complete. Its three records are the *head*, and no crash can tear them. Later
//! records are appended, and each gets its `fsync` before the next one begins, so a crash can tear only the last.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write as _};
use std::path::{Path, PathBuf};

use raft_core::{Durable, Membership, ServerId, Write};

use super::{SERVERS, encoding};

/// The length of the start of a record: a checksum of eight hex digits, and a space.
const PREFIX_LENGTH: usize = 9;

/// The number of records in the head of a file.
pub const HEAD_RECORDS: usize = 3;

/// The length of the shortest record with a snapshot.
const MIN_SNAPSHOT_LENGTH: usize = 30;

/// The open file of a server. All its methods block.
pub struct RecordFile {
    folder: PathBuf,
    id: ServerId,
    /// `None` while it is replaced.
    file: Option<File>,
    /// The content of the file. It shares its commands and its snapshot with the core.
    pub stored: Durable,
    /// The lock that stops a second server with this ID. It has a file of its own, because `file` gets replaced.
    /// That file is empty until the server has written its first head.
    _lock: File,
}

impl RecordFile {
    /// Reads a server's file, and writes it anew.
    pub fn open(folder: &Path, id: ServerId) -> io::Result<RecordFile> {
        let mut lock = File::options().write(true).create(true).truncate(false).open(path_of(folder, id, "lock"))?;
        lock.try_lock().map_err(|error| io::Error::other(format!("{id} seems to run already: {error}")))?;
        let has_written_head = lock.metadata()?.len() > 0;
        let stored = read_file(folder, id, has_written_head)?;

        // The last process may have ended before its `fsync`, or at a failed one. After a failure, Linux can count the
        // unwritten pages as clean, so another `fsync` of the same file would prove nothing.
        let file = replace_file(folder, id, &stored)?;
        // The name of a new folder is stored in its parent.
        fs::canonicalize(folder)?.parent().map_or(Ok(()), sync_folder)?;

        writeln!(lock, "{id} has written {id}.disk")?;
        lock.sync_all()?;
        Ok(RecordFile { folder: folder.to_owned(), id, file: Some(file), stored, _lock: lock })
    }

    /// Returns when a write is on disk.
    pub fn store(&mut self, write: &Write) -> io::Result<()> {
        self.stored.write(write);
        if let Some(file) = &mut self.file
            && !matches!(write, Write::Snapshot { .. })
        {
            append(file, write)?;
            return file.sync_data();
        }

        // Windows may refuse to replace an open file.
        self.file = None;
        self.file = Some(replace_file(&self.folder, self.id, &self.stored)?);
        Ok(())
    }
}

/// Returns the writes that give an empty disk this content.
pub fn writes_of(stored: &Durable) -> [Write; HEAD_RECORDS] {
    let base = stored.log.base();
    [
        Write::State(stored.state),
        Write::Snapshot { snapshot: stored.snapshot.clone(), base },
        Write::Log { first: base.index.next(), entries: stored.log.iter().cloned().collect() },
    ]
}

fn path_of(folder: &Path, id: ServerId, ending: &str) -> PathBuf {
    folder.join(format!("{id}.{ending}"))
}

/// Replaces a server's file by one with this content, and returns it. A crash leaves one of the two, whole.
fn replace_file(folder: &Path, id: ServerId, stored: &Durable) -> io::Result<File> {
    let new_path = path_of(folder, id, "new");
    let mut file = File::create(&new_path)?;
    for write in writes_of(stored) {
        append(&mut file, &write)?;
    }
    file.sync_data()?;

    fs::rename(new_path, path_of(folder, id, "disk"))?;
    // Windows cannot flush a folder, and `rename` promises no durability by itself.
    if cfg!(windows) {
        file.sync_all()?;
    }
    sync_folder(folder)?;
    Ok(file)
}

fn sync_folder(folder: &Path) -> io::Result<()> {
    if cfg!(unix) { File::open(folder)?.sync_all() } else { Ok(()) }
}

fn append(file: &mut File, write: &Write) -> io::Result<()> {
    let text = encoding::encode(write)?;
    file.write_all(format!("{:08x} {text}\n", crc32fast::hash(text.as_bytes())).as_bytes())
}

/// Returns the content of a server's file without a torn last record, or an empty disk at its first start.
fn read_file(folder: &Path, id: ServerId, has_written_head: bool) -> io::Result<Durable> {
    let mut stored = Durable::new(Membership::of(SERVERS));
    let has_run = has_written_head || path_of(folder, id, "port").exists();
    let mut file = match File::open(path_of(folder, id, "disk")) {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            return if has_run { Err(lost_disk(id, "is missing")) } else { Ok(stored) };
        }
        opened => opened?,
    };
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;

    let mut intact_records = 0;
    let mut intact_length = 0;
    for record in bytes.split_inclusive(|byte| *byte == b'\n') {
        let Some(text) = intact(record) else { break };
        let unknown = |error| format!("{id}.disk has an unknown format after byte {intact_length}: {error}");
        stored.write(&parse(text).map_err(unknown).map_err(io::Error::other)?);
        intact_records += 1;
        intact_length += record.len();
    }
    let tail = &bytes[intact_length..];

    // Up to 0.1.11, a file had a head only once it had a snapshot, which is its second record.
    let may_hide_snapshot = intact_records < 2 && tail.len() >= MIN_SNAPSHOT_LENGTH;
    let needs_head = has_written_head || stored.snapshot.last.index.0 > 0 || may_hide_snapshot;

    // The server has not acknowledged a torn last record. It may have acknowledged all others.
    if (needs_head && intact_records < HEAD_RECORDS) || !is_torn(tail) {
        return Err(lost_disk(id, &format!("is damaged after byte {intact_length}")));
    }
    if !tail.is_empty() {
        let cut = tail.len();
        _ = writeln!(io::stderr(), "{id}.disk: cut an unfinished write of {cut} bytes after byte {intact_length}");
    }
    Ok(stored)
}

/// Returns the refusal to start a server that has lost data.
fn lost_disk(id: ServerId, fault: &str) -> io::Error {
    io::Error::other(format!(
        "{id}.disk {fault}\n\
         {id} must stay down: without all its votes and entries, it could make the cluster lose writes.\n\
         The other two servers work without it. To have three again, copy your keys to a cluster in a new folder."
    ))
}

/// Returns the text of a record that is complete and has the right checksum.
fn intact(record: &[u8]) -> Option<&[u8]> {
    let (checksum, text) = record.strip_suffix(b"\n")?.split_at_checked(PREFIX_LENGTH)?;
    (checksum == format!("{:08x} ", crc32fast::hash(text)).as_bytes()).then_some(text)
}

fn parse(text: &[u8]) -> io::Result<Write> {
    // Versions up to 0.1.10 wrote JSON, and Base64 has no braces.
    if text.starts_with(b"{") { Ok(serde_json::from_slice(text)?) } else { encoding::decode(text) }
}

/// Returns true if at most one unfinished write explains these last bytes of a file.
///
/// Such a write lacks its end, or has zeros where a block did not reach the disk. A record never contains a zero byte.
fn is_torn(tail: &[u8]) -> bool {
    match tail.iter().position(|byte| *byte == b'\n') {
        None => true,
        Some(end) => end + 1 == tail.len() && tail.contains(&0),
    }
}

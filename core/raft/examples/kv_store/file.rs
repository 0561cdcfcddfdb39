//! A server's file of records.
//!
//! A record is one line, with a checksum and a [`Write`] (encoding.rs). Each record gets its `fsync` before the next
//! one begins, so a crash can tear only the last. A snapshot starts a new file, which replaces the old one when it is
//! complete.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use raft_core::{Durable, Membership, ServerId, Write};

use super::{SERVERS, encoding};

/// The length of the start of a record: a checksum of eight hex digits, and a space.
const PREFIX_LENGTH: usize = 9;

/// The open file of a server. All its methods block.
pub struct RecordFile {
    folder: PathBuf,
    id: ServerId,
    file: File,
    /// The content of the file. It shares its commands and its snapshot with the core.
    pub stored: Durable,
    /// The lock that stops a second server with this ID. It has a file of its own, because a snapshot replaces `file`.
    _lock: File,
}

impl RecordFile {
    /// Opens a server's file, and repeats its writes in memory.
    pub fn open(folder: &Path, id: ServerId) -> io::Result<RecordFile> {
        let lock = open_locked(folder, id, "lock")?;
        // A server of 0.1.10 or earlier locks only this file.
        let mut file = open_locked(folder, id, "disk")?;
        let stored = recover(&mut file, id)?;

        // A crash during a compaction leaves an unfinished new file beside the complete old one.
        if let Err(error) = fs::remove_file(folder.join(format!("{id}.new")))
            && error.kind() != ErrorKind::NotFound
        {
            return Err(error);
        }

        // The last process may have ended before its `fsync`. The name of a new file is stored in its folder, and that
        // of a new folder in its parent.
        file.sync_all()?;
        fs::canonicalize(folder)?.ancestors().take(2).try_for_each(sync_folder)?;
        Ok(RecordFile { folder: folder.to_owned(), id, file, stored, _lock: lock })
    }

    /// Returns when a write is on disk.
    pub fn store(&mut self, write: &Write) -> io::Result<()> {
        self.stored.write(write);
        if matches!(write, Write::Snapshot { .. }) {
            return self.replace();
        }
        append(&mut self.file, write)?;
        self.file.sync_data()
    }

    /// Replaces the file by one without the entries that the snapshot contains. A crash leaves one of the two, whole.
    fn replace(&mut self) -> io::Result<()> {
        let new_path = self.folder.join(format!("{}.new", self.id));
        self.file = File::create(&new_path)?;
        for write in writes_of(&self.stored) {
            append(&mut self.file, &write)?;
        }
        self.file.sync_data()?;

        fs::rename(new_path, self.folder.join(format!("{}.disk", self.id)))?;
        sync_folder(&self.folder)
    }
}

/// Returns the writes that give an empty disk this content. The entries come last even if there are none, so that a
/// damaged snapshot does not look like a torn last record.
pub fn writes_of(stored: &Durable) -> [Write; 3] {
    let base = stored.log.base();
    [
        Write::State(stored.state),
        Write::Snapshot { snapshot: stored.snapshot.clone(), base },
        Write::Log { first: base.index.next(), entries: stored.log.iter().cloned().collect() },
    ]
}

fn open_locked(folder: &Path, id: ServerId, ending: &str) -> io::Result<File> {
    // Windows cannot shorten a file that is open for appending.
    let path = folder.join(format!("{id}.{ending}"));
    let file = File::options().read(true).write(true).create(true).truncate(false).open(path)?;
    file.try_lock().map_err(|error| io::Error::other(format!("{id} seems to run already: {error}")))?;
    Ok(file)
}

fn sync_folder(folder: &Path) -> io::Result<()> {
    if cfg!(unix) { File::open(folder)?.sync_all() } else { Ok(()) }
}

fn append(file: &mut File, write: &Write) -> io::Result<()> {
    let text = encoding::encode(write)?;
    file.write_all(format!("{:08x} {text}\n", crc32fast::hash(text.as_bytes())).as_bytes())
}

/// Returns the content of a file, and cuts a torn last record from it.
fn recover(file: &mut File, id: ServerId) -> io::Result<Durable> {
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;

    let mut stored = Durable::new(Membership::of(SERVERS));
    let mut intact_length = 0;
    for record in bytes.split_inclusive(|byte| *byte == b'\n') {
        let Some(text) = intact(record) else { break };
        let unknown = |error| format!("{id}.disk has an unknown format after byte {intact_length}: {error}");
        stored.write(&parse(text).map_err(unknown).map_err(io::Error::other)?);
        intact_length += record.len();
    }

    let tail = &bytes[intact_length..];
    if !tail.is_empty() {
        // The server has not acknowledged a torn last record. It may have acknowledged all others.
        if !is_torn(tail) {
            return Err(io::Error::other(format!("{id}.disk is damaged after byte {intact_length}")));
        }
        file.set_len(intact_length as u64)?;
        file.seek(SeekFrom::End(0))?;
        let cut = tail.len();
        _ = writeln!(io::stderr(), "{id}.disk: cut an unfinished write of {cut} bytes after byte {intact_length}");
    }
    Ok(stored)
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

/// Returns true if one unfinished write explains these last bytes of a file.
///
/// Such a write lacks its end, or has zeros where a block did not reach the disk. A record never contains a zero byte.
fn is_torn(tail: &[u8]) -> bool {
    match tail.iter().position(|byte| *byte == b'\n') {
        None => true,
        Some(end) => end + 1 == tail.len() && tail.contains(&0),
    }
}

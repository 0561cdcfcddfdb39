//! The disk: a file of records, and a thread that appends them.
//!
//! A record is one line, with a checksum and a [`Write`] as JSON. Each record gets its `fsync` before the next one
//! begins, so a crash can tear only the last. Many entries share an `fsync` by sharing a record.

use std::collections::VecDeque;
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom, Write as _};
use std::path::Path;
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::thread;
use std::time::{Duration, Instant};

use mio::Waker;
use raft_core::{Durable, Membership, ServerId, Token, Write};

use super::SERVERS;

/// The duration of a write after which the disk counts as hanging.
const MAX_WRITE_TIME: Duration = Duration::from_secs(1);

/// The length of the start of a record: a checksum of eight hex digits, and a space.
const PREFIX_LENGTH: usize = 9;

/// The event loop's side of the disk.
pub struct Disk {
    queue: VecDeque<(Token, Write)>,
    /// The thread gets one write at a time, so sending to it never blocks.
    thread: SyncSender<(Token, Write)>,
    results: Receiver<io::Result<(Token, Write)>>,
    writing_since: Option<Instant>,
}

impl Disk {
    /// Opens a server's disk and returns its content. The end of each later write wakes the event loop.
    pub fn open(folder: &Path, id: ServerId, event_loop: Waker) -> io::Result<(Disk, Durable)> {
        let (mut file, stored) = recover(folder, id)?;

        let (thread, writes) = mpsc::sync_channel(1);
        let (finished, results) = mpsc::sync_channel(1);
        thread::spawn(move || {
            for (token, write) in writes {
                let result = match append(&mut file, &write) {
                    Ok(()) => Ok((token, write)),
                    Err(error) => Err(io::Error::other(format!("cannot write {id}.disk: {error}"))),
                };
                _ = finished.send(result);
                _ = event_loop.wake();
            }
        });
        Ok((Disk { queue: VecDeque::new(), thread, results, writing_since: None }, stored))
    }

    /// Adds a write to the queue.
    pub fn enqueue(&mut self, token: Token, write: Write) {
        self.queue.push_back((token, write));
    }

    /// Gives the thread the next record, unless it has one.
    pub fn start_write(&mut self) -> io::Result<()> {
        if !self.is_busy()
            && let Some(record) = self.next_record()
        {
            self.thread.send(record).map_err(io::Error::other)?;
            self.writing_since = Some(Instant::now());
        }
        Ok(())
    }

    /// Returns the record that the thread has finished, if any.
    pub fn finished_write(&mut self) -> io::Result<Option<(Token, Write)>> {
        let Ok(result) = self.results.try_recv() else { return Ok(None) };
        self.writing_since = None;
        result.map(Some)
    }

    /// Returns true during a write.
    pub fn is_busy(&self) -> bool {
        self.writing_since.is_some()
    }

    /// Returns true during a write that takes far too long.
    pub fn hangs(&self) -> bool {
        self.writing_since.is_some_and(|start| start.elapsed() > MAX_WRITE_TIME)
    }

    /// Takes the first write, joined with all that continue its entries. The last token stands for all earlier ones.
    fn next_record(&mut self) -> Option<(Token, Write)> {
        let (mut token, write) = self.queue.pop_front()?;
        let Write::Log { first, entries } = write else { return Some((token, write)) };

        let mut joined = entries.to_vec();
        while let Some((next_token, Write::Log { first: next, entries })) = self.queue.front()
            && next.0 == first.0 + joined.len() as u64
        {
            token = *next_token;
            joined.extend_from_slice(entries);
            self.queue.pop_front();
        }
        Some((token, Write::Log { first, entries: joined.into_iter().collect() }))
    }
}

fn append(file: &mut File, write: &Write) -> io::Result<()> {
    let json = serde_json::to_string(write)?;
    file.write_all(format!("{:08x} {json}\n", crc32fast::hash(json.as_bytes())).as_bytes())?;
    file.sync_data()
}

/// Returns the JSON of a record that is complete and has the right checksum.
fn intact(record: &[u8]) -> Option<&[u8]> {
    let (checksum, json) = record.strip_suffix(b"\n")?.split_at_checked(PREFIX_LENGTH)?;
    (checksum == format!("{:08x} ", crc32fast::hash(json)).as_bytes()).then_some(json)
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

/// Opens a server's file, and repeats its writes in memory.
fn recover(folder: &Path, id: ServerId) -> io::Result<(File, Durable)> {
    // Windows cannot shorten a file that is open for appending.
    let path = folder.join(format!("{id}.disk"));
    let mut file = File::options().read(true).write(true).create(true).truncate(false).open(path)?;
    file.try_lock().map_err(|error| io::Error::other(format!("{id} seems to run already: {error}")))?;
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;

    let mut stored = Durable::new(Membership::of(SERVERS));
    let mut intact_length = 0;
    for record in bytes.split_inclusive(|byte| *byte == b'\n') {
        let Some(json) = intact(record) else { break };
        stored.write(&serde_json::from_slice(json)?);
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

    // The last process may have ended before its `fsync`.
    file.sync_all()?;
    if cfg!(unix) {
        // The name of a new file is stored in its folder, and that of a new folder in its parent.
        for folder in fs::canonicalize(folder)?.ancestors().take(2) {
            File::open(folder)?.sync_all()?;
        }
    }
    Ok((file, stored))
}

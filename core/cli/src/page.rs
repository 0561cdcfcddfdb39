//! The page on this machine, for `raftlab open` and `raftlab play`: one file, served to browsers on this machine only.

mod missing;

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::thread;
use std::time::Duration;

use clap::{Args, ValueHint};

use crate::outcome::Outcome;
use crate::output::{Output, note};
use crate::source::read_bytes;

/// The page as one file. It is empty if `build.rs` got no page.
const PAGE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/page.html"));

/// The longest head of a request. A browser sends less than 2 KB.
const MOST_HEAD: u64 = 16_384;

/// The longest body of a request.
const MOST_BODY: u64 = 1 << 20;

/// The limit for the file of `--page`, with room for a debug build.
const MAX_PAGE_BYTES: usize = 1 << 30;

/// The time in which a browser sends its request.
const PATIENCE: Duration = Duration::from_secs(10);

/// The source of the page, and its address.
#[derive(Args)]
pub struct PageOptions {
    /// The page, if this program contains none: the file raft-playground.html
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    page: Option<PathBuf>,
    /// The port on this machine. The browser keeps saved work for each port; 0 chooses a free one
    #[arg(long, value_name = "PORT", default_value_t = 7248)]
    port: u16,
    /// Print the URL without opening a browser
    #[arg(long)]
    no_browser: bool,
}

/// A request of a browser.
#[derive(Default)]
pub struct Request {
    /// The method and the path, such as `GET /`.
    pub what: String,
    /// The part of the path after `?`.
    pub query: String,
    /// The lines of the head, in lower case.
    pub head: Vec<String>,
    /// The body.
    pub body: String,
}

impl Request {
    /// Returns a field of the head.
    pub fn field(&self, name: &str) -> Option<&str> {
        self.head.iter().find_map(|line| Some(line.strip_prefix(name)?.strip_prefix(':')?.trim()))
    }
}

/// The answer to a request: its type and its content. Without one, there is no such page.
pub type Answer = Option<(&'static str, Vec<u8>)>;

impl PageOptions {
    /// Reads the page.
    pub fn read(&self) -> Result<Vec<u8>, String> {
        read_page(self.page.as_deref())
    }

    /// Prints the address, opens a browser, and answers requests until the user ends the program.
    pub fn serve(&self, link: &str, out: &mut Output, answer: &(dyn Fn(&Request) -> Answer + Sync)) -> Outcome {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, self.port))
            .map_err(|error| format!("--port {}: {error}; --port 0 chooses a free port", self.port))?;
        let host = listener.local_addr()?.to_string();
        let address = format!("http://{host}/{link}");
        writeln!(out, "{address}")?;
        out.flush()?;
        out.finish()?;
        if !self.no_browser && open::that_detached(&address).is_err() {
            note("no browser was found: open the URL above");
        }
        note("the page is available until you press Ctrl+C");
        // Each connection has its own thread: a browser can keep one open without a request.
        thread::scope(|scope| {
            for connection in listener.incoming().flatten() {
                // A browser that goes away ends its request. This is no error of the program.
                scope.spawn(|| _ = respond(connection, answer));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Reads the page from the file of `--page`, or else from this program.
pub fn read_page(file: Option<&Path>) -> Result<Vec<u8>, String> {
    match file {
        Some(path) => read_bytes(&path.to_string_lossy(), MAX_PAGE_BYTES).map_err(|error| format!("--page {error}")),
        None if PAGE.is_empty() => Err(missing::message()),
        None => Ok(PAGE.to_vec()),
    }
}

/// Returns true if this program contains the page.
pub fn has_page() -> bool {
    !PAGE.is_empty()
}

/// Puts an element at the start of the page's head. The content security policy forbids scripts that come later.
pub fn with_element(page: &[u8], element: &str) -> Result<Vec<u8>, &'static str> {
    const HEAD: &[u8] = b"<head>";
    let place = page.windows(HEAD.len()).position(|part| part == HEAD);
    let place = place.ok_or("--page: this file is not the page raft-playground.html")? + HEAD.len();
    Ok([&page[..place], element.as_bytes(), &page[place..]].concat())
}

/// Returns the last part of a path.
pub fn file_name(path: &str) -> String {
    Path::new(path).file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn respond(mut connection: TcpStream, answer: &(dyn Fn(&Request) -> Answer + Sync)) -> std::io::Result<()> {
    connection.set_read_timeout(Some(PATIENCE))?;
    let request = read(&connection)?;
    let (status, (kind, body)) = match answer(&request) {
        Some(answer) => ("200 OK", answer),
        None => ("404 Not Found", ("text/plain", Vec::new())),
    };
    write!(
        connection,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}; charset=utf-8\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
        body.len()
    )?;
    connection.write_all(&body)
}

/// Reads a request to its end: the browser reports an error if the connection ends before.
fn read(connection: &TcpStream) -> std::io::Result<Request> {
    let mut reader = BufReader::new(connection).take(MOST_HEAD);
    let mut request = Request::default();
    let mut first = String::new();
    reader.read_line(&mut first)?;
    let mut words = first.split(' ');
    let method = words.next().unwrap_or_default();
    let (path, query) = words.next().map_or(("", ""), |path| path.split_once('?').unwrap_or((path, "")));
    (request.what, request.query) = (format!("{method} {path}"), query.to_owned());
    let mut line = String::new();
    while reader.read_line(&mut line)? > 0 && !line.trim().is_empty() {
        request.head.push(std::mem::take(&mut line).trim().to_ascii_lowercase());
    }
    // A head that is cut may lack the fields that show the site of its sender.
    if reader.limit() == 0 && !line.ends_with('\n') {
        return Err(std::io::ErrorKind::InvalidData.into());
    }
    let length = request.field("content-length").and_then(|length| length.parse().ok()).unwrap_or(0);
    reader.into_inner().take(MOST_BODY.min(length)).read_to_string(&mut request.body)?;
    Ok(request)
}

//! A minimal HTTP server: one request for each connection, answered with 200 or 404.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;
use std::time::Duration;

/// The limit for the request line and the headers. A browser sends less than 2 KB.
const MAX_HEAD_BYTES: u64 = 16_384;

const MAX_BODY_BYTES: u64 = 1 << 20;

const READ_TIMEOUT: Duration = Duration::from_secs(10);

/// A request of a browser.
pub struct Request {
    /// The method and the path, such as `GET /`.
    pub route: String,
    /// The part of the URL after `?`.
    pub query: String,
    /// The header lines, in lower case.
    headers: Vec<String>,
    /// The body, cut at [`MAX_BODY_BYTES`].
    pub body: String,
}

impl Request {
    /// Returns the value of a header. Both its name and its value are in lower case.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.iter().find_map(|line| Some(line.strip_prefix(name)?.strip_prefix(':')?.trim()))
    }
}

/// A content type and a body, or `None` for 404.
pub type Response = Option<(&'static str, Vec<u8>)>;

/// Answers requests until the process ends.
pub(super) fn serve(listener: &TcpListener, handler: &(dyn Fn(&Request) -> Response + Sync)) {
    // Each connection has its own thread: a browser can keep one open without a request.
    thread::scope(|scope| {
        for connection in listener.incoming().flatten() {
            // An error, such as a browser that goes away, ends only this request.
            scope.spawn(|| _ = respond(connection, handler));
        }
    });
}

fn respond(mut connection: TcpStream, handler: &dyn Fn(&Request) -> Response) -> io::Result<()> {
    connection.set_read_timeout(Some(READ_TIMEOUT))?;
    let request = read_request(&connection)?;

    let (status, (kind, body)) = match handler(&request) {
        Some(response) => ("200 OK", response),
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
fn read_request(connection: &TcpStream) -> io::Result<Request> {
    let mut reader = BufReader::new(connection).take(MAX_HEAD_BYTES);

    // For example `POST /run?5000 HTTP/1.1`.
    let mut request_line = String::new();
    reader.read_line(&mut request_line)?;
    let mut words = request_line.split(' ');
    let method = words.next().unwrap_or_default();
    let target = words.next().unwrap_or_default();
    let (path, query) = target.split_once('?').unwrap_or((target, ""));

    let mut headers = Vec::new();
    let mut line = String::new();
    while reader.read_line(&mut line)? > 0 && !line.trim().is_empty() {
        headers.push(line.trim().to_ascii_lowercase());
        line.clear();
    }

    // If the limit came before the blank line, the headers that show the sender's site may be missing.
    let has_blank_line = line.ends_with('\n');
    if reader.limit() == 0 && !has_blank_line {
        return Err(io::ErrorKind::InvalidData.into());
    }

    let route = format!("{method} {path}");
    let mut request = Request { route, query: query.to_owned(), headers, body: String::new() };
    let length = request.header("content-length").and_then(|length| length.parse().ok()).unwrap_or(0);
    reader.into_inner().take(MAX_BODY_BYTES.min(length)).read_to_string(&mut request.body)?;
    Ok(request)
}

//! Packs the page of `cargo xtask serve` when the page asks for the file. Trunk forwards this one request to a
//! listener here, so no build waits for the packer.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{fs, thread};

use super::{NAME, compile_packer, pack};
use crate::files;

/// The longest wait for a request, so that a silent connection cannot block the others.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Answers each request with the page in a folder as one file, until this program ends. Returns the URL to ask.
pub fn answer_requests(page: PathBuf) -> io::Result<String> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let url = format!("http://{}/{NAME}", listener.local_addr()?);
    let started = SystemTime::now();

    thread::spawn(move || {
        // Trunk's first build needs all processors, so the packer is compiled after it.
        while files::modified(&page.join("index.html")) < Some(started) {
            thread::sleep(POLL_INTERVAL);
        }
        println!("The page is ready. The tool for \"Save as one HTML file\" compiles in the background:");
        // If this fails, the first request compiles it again and reports the error.
        if compile_packer().is_ok() {
            println!("Done. The page reloads after each edit, and Ctrl+C stops the server.");
        }

        for connection in listener.incoming().flatten() {
            // An error concerns only this connection, such as that of a closed tab.
            _ = answer(connection, &page);
        }
    });
    Ok(url)
}

fn answer(mut connection: TcpStream, page: &Path) -> io::Result<()> {
    connection.set_read_timeout(Some(REQUEST_TIMEOUT))?;
    // Closing a connection with an unread request would reset it.
    for line in BufReader::new(&connection).lines() {
        if line?.is_empty() {
            break;
        }
    }

    let (status, body) = match pack(page).and_then(|file| fs::read(&file).map_err(files::at(&file))) {
        Ok(html) => ("200 OK", html),
        Err(error) => {
            eprintln!("The page could not be saved as one file: {error}");
            ("500 Internal Server Error", vec![])
        }
    };

    let headers = "Content-Type: text/html; charset=utf-8\r\nCache-Control: no-store\r\nConnection: close";
    write!(connection, "HTTP/1.1 {status}\r\n{headers}\r\nContent-Length: {}\r\n\r\n", body.len())?;
    connection.write_all(&body)
}

//! The page on this machine, for `raftlab open` and `raftlab play`: one file, served to browsers on this machine only.

mod http;
mod missing;

use std::io::Write;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, ValueHint};

use crate::outcome::Outcome;
use crate::output::{Output, note};
use crate::source::read_bytes;
pub use http::{Request, Response};

/// The page as one file. It is empty if `build.rs` got no page.
const PAGE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/page.html"));

/// The limit for the file of `--page`, with room for a debug build.
const MAX_PAGE_BYTES: usize = 1 << 30;

/// The answer to a browser that another site has sent here.
const OTHER_SITE_MESSAGE: &str = "This page opens only at the URL that raftlab printed. Paste that URL into a new tab.";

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

impl PageOptions {
    /// Reads the page.
    pub fn read(&self) -> Result<Vec<u8>, String> {
        read_page(self.page.as_deref())
    }

    /// Prints the URL, opens a browser, and answers requests until the user ends the program.
    pub fn serve(&self, link: &str, out: &mut Output, handler: &(dyn Fn(&Request) -> Response + Sync)) -> Outcome {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, self.port))
            .map_err(|error| format!("--port {}: {error}; --port 0 chooses a free port", self.port))?;
        let host = listener.local_addr()?.to_string();
        let url = format!("http://{host}/{link}");
        writeln!(out, "{url}")?;
        out.flush()?;
        // This function does not return, so the file of `--out` must be written now.
        out.finish()?;

        if !self.no_browser && open::that_detached(&url).is_err() {
            note("no browser was found: open the URL above");
        }
        note("the page is available until you press Ctrl+C");
        http::serve(&listener, &|request| {
            if names_this_machine(request) { handler(request) } else { refusal(request) }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Returns false for a site that has pointed its own name to this machine (DNS rebinding). The browser would let that
/// site read the page, with the user's recording or the key to the user's program.
fn names_this_machine(request: &Request) -> bool {
    let host = request.header("host").and_then(|host| host.split(':').next());
    matches!(host, Some("127.0.0.1" | "localhost"))
}

/// Returns the response to a request of another site.
pub fn refusal(request: &Request) -> Response {
    (request.route == "GET /").then(|| ("text/plain", OTHER_SITE_MESSAGE.into()))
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
    let tag_start = page.windows(HEAD.len()).position(|part| part == HEAD);
    let tag_end = tag_start.ok_or("--page: this file is not the page raft-playground.html")? + HEAD.len();
    Ok([&page[..tag_end], element.as_bytes(), &page[tag_end..]].concat())
}

/// Returns the last part of a path.
pub fn file_name(path: &str) -> String {
    Path::new(path).file_name().unwrap_or_default().to_string_lossy().into_owned()
}

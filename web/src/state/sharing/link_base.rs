//! The URL with which all links for other people start.
//!
//! It is the page's own URL, unless that is local and the user has entered a public one. Only the form of `LinkNotice`
//! sets the public URL: a link or a message that could do so would send the user's students to any site.

use raft_sim_engine::share_link::LinkError;
use raft_sim_engine::share_link::route::Route;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::host::{self, storage};
use crate::signal::*;
use crate::text::common;

/// The name under which the browser stores the public URL. An empty value means none.
const PUBLIC_URL: &str = "public-url";

/// The most characters of a public URL. It is a part of every link and QR code, which need their room for the run.
const MAX_LENGTH: usize = 500;

/// The most characters of a refused URL that its error repeats.
const MAX_QUOTED: usize = 80;

/// Returns the base of links, without query and fragment, and subscribes to it.
pub fn get() -> String {
    public_url().unwrap_or_else(host::published)
}

/// Subscribes to the base, for a view whose components read it only once.
pub fn track() {
    storage::track();
}

/// Returns true if links open only on this computer, and subscribes to that.
pub fn is_local() -> bool {
    !is_public(&get())
}

/// Returns true if the page would refuse a link for its length, or for that of the text in it.
pub fn is_too_long(link: &str) -> bool {
    matches!(Route::parse(link), Err(LinkError::TooLong | LinkError::TooBig))
}

/// Returns true for a local page that is not inside another one.
pub fn takes_public_url() -> bool {
    host::is_top() && !is_public(&host::published())
}

/// Returns the URL that the user has entered, and subscribes to it.
pub fn public_url() -> Option<String> {
    track();
    if !takes_public_url() {
        return None;
    }

    let url = storage::read(PUBLIC_URL).text;
    is_public(&url).then_some(url)
}

/// Sets the public URL, or says what is wrong with it.
pub fn set_public_url(typed: &str) -> Result<(), Text> {
    parse(typed.trim()).map(store)
}

/// Lets links start with the page's own URL again.
pub fn remove_public_url() {
    store(String::new());
}

/// Returns false if the public URL lasts only as long as this tab.
pub fn is_stored() -> bool {
    storage::read(PUBLIC_URL).refusal.is_none()
}

/// Updates the links when another tab changes the public URL, while the current owner exists.
pub fn follow_other_tabs() {
    let shown = Memo::new(|_| public_url());
    // A memo is lazy, and this one must hold the value from before a change.
    react(move || _ = shown.get());
    // `watch` fires whenever another tab may have changed any stored value. `notify` reruns every view that has called
    // `track`, so it is called only if the public URL has changed.
    storage::watch(move || {
        if shown.get_untracked() != untrack(public_url) {
            storage::notify();
        }
    });
}

/// Returns true if a base names the single-file page, beside which there need not be a script for embeds.
pub fn is_single_file(base: &str) -> bool {
    page_name(base).is_some_and(|name| name != "index")
}

/// Returns the name of the HTML file in which a base ends, without its extension.
fn page_name(base: &str) -> Option<&str> {
    let (_, file) = base.rsplit_once('/')?;
    file.strip_suffix(".html").or_else(|| file.strip_suffix(".htm"))
}

fn store(url: String) {
    storage::change(PUBLIC_URL, move |_| url.clone());
    storage::notify();
}

/// Returns the base for a typed URL, which can also be a link to a run on the hosted page.
fn parse(typed: &str) -> Result<String, Text> {
    let quoted = Text::verbatim(common::cut(typed, MAX_QUOTED));
    let length = typed.chars().take_while(|letter| *letter != '#').count();
    if length > MAX_LENGTH {
        return Err(text!(
            "“{url}” has {length} characters, but a public URL can have at most {most}.",
            url = quoted,
            length,
            most = MAX_LENGTH
        ));
    }

    // A browser takes the second scheme of `https://https://example.org/` for the host.
    let Some(url) = web_url(typed).filter(|url| !["http", "https"].contains(&url.host.as_str())) else {
        return Err(text!(
            "“{url}” is not an http or https URL. Write it like https://example.org/raft/.",
            url = quoted
        ));
    };
    if is_loopback(&url.host) {
        return Err(text!(
            "“{url}” also opens only on your computer. Enter the URL of a hosted playground.",
            url = quoted
        ));
    }
    if url.has_login_or_query {
        return Err(text!("Write “{url}” without a user name, a password or a part after “?”.", url = quoted));
    }

    let mut base = url.base;
    // The code of an embed appends the paths of scripts to the base, so a folder needs its final slash.
    if !base.ends_with('/') && page_name(&base).is_none() {
        base.push('/');
    }
    Ok(base)
}

fn is_public(url: &str) -> bool {
    web_url(url).is_some_and(|url| !is_loopback(&url.host))
}

fn web_url(text: &str) -> Option<host::Url> {
    // Some browsers accept a space even in the name of a host.
    if text.contains(' ') {
        return None;
    }
    host::parse_url(text).filter(|url| matches!(url.scheme.as_str(), "http" | "https"))
}

/// Returns true if a host, as the browser normalizes it, is this computer.
fn is_loopback(host: &str) -> bool {
    let is_ipv4_loopback = host.starts_with("127.") && host.ends_with(|last: char| last.is_ascii_digit());
    is_ipv4_loopback || host.ends_with(".localhost") || ["localhost", "0.0.0.0", "[::1]", "[::]"].contains(&host)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_html_file_but_the_index_is_the_single_file_page() {
        for (end, expected) in [("raft.html", true), ("raft.htm", true), ("index.html", false), ("raft.html/", false)] {
            assert_eq!(is_single_file(&format!("https://example.org/{end}")), expected, "{end}");
        }
    }
}

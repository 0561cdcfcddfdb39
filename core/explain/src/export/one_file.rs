//! The page in one file, with a run that it opens at its start. `xtask/one-file` writes the page.

use alloc::string::String;

use super::escaped;

/// The start of the element that has the link to the run. `xtask/one-file/src/starter.js` reads it.
const SLOT: &str = "<meta name=\"raft-run\" content=\"";

/// Returns the page in one file with the run of a link, in place of an earlier run. Returns `None` for another page.
pub fn page_with_run(page: &str, link: &str) -> Option<String> {
    let (before, rest) = page.split_once(SLOT)?;
    let after_old_run = &rest[rest.find('"')?..];
    let fragment = link.find('#').map_or("", |start| &link[start..]);
    Some([before, SLOT, &escaped(fragment), after_old_run].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_replaces_the_earlier_one_and_adds_no_markup() {
        let page = |run: &str| ["<head>", SLOT, run, "\"></head>"].concat();
        let first = page_with_run(&page(""), "https://host/#text=\"></script>&at=1s").expect("a page");
        assert_eq!(first, page("#text=&quot;&gt;&lt;/script&gt;&amp;at=1s"));
        assert_eq!(page_with_run(&first, "#demo=terms"), Some(page("#demo=terms")));
        assert_eq!(page_with_run("<head></head>", "#demo=terms"), None);
    }
}

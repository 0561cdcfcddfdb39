//! The stylesheets of the page. Each is a list of `@import` lines in `www`, and each feature has its file in
//! `www/styles`. The build joins them, so that a browser needs one request for a stylesheet.

use std::path::Path;

use crate::files;
use crate::run::{Outcome, root};

const SHEETS: [&str; 3] = ["styles.css", "later.css", "levels.css"];

/// The folder in which `www/index.html` finds the joined stylesheets, whatever cargo's target folder is.
pub const FOR_TRUNK: &str = "target/styles";

/// Writes the joined stylesheets into a folder. A file that no stylesheet imports is an error.
pub fn write(folder: &Path) -> Outcome {
    let www = root().join("www");
    let mut unused = files::inside(&www.join("styles"));
    unused.retain(|file| files::has_extension(file, "css"));

    for sheet in SHEETS {
        let mut joined = String::new();
        for line in files::read(&www.join(sheet))?.lines() {
            match line.strip_prefix("@import \"").and_then(|rest| rest.strip_suffix("\";")) {
                Some(name) => {
                    let imported = www.join(name);
                    joined += &files::read(&imported)?;
                    unused.retain(|file| *file != imported);
                }
                None => joined += line,
            }
            joined.push('\n');
        }
        files::write(&folder.join(sheet), joined)?;
    }

    match unused.first() {
        Some(file) => Err(format!("{}: import this file in www/later.css", file.display())),
        None => Ok(()),
    }
}

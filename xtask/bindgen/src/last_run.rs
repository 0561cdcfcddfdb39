//! Remembers the last run for a module. Trunk calls the tool after each change, even to a stylesheet, and this
//! unoptimised build needs many seconds for the page.

use std::path::{Path, PathBuf};
use std::{fs, io};

/// The record of a run. It lies beside the module, because the output folder is published.
pub struct LastRun {
    file: PathBuf,
    /// The command line and the module, as they were before this run.
    input: String,
    output_folder: PathBuf,
}

impl LastRun {
    pub fn of(command_line: &[String], module: &Path, output_folder: &Path) -> LastRun {
        LastRun {
            file: module.with_extension("bindgen"),
            input: format!("{command_line:?}\n{}", describe(module)),
            output_folder: output_folder.to_owned(),
        }
    }

    /// Returns true if the last run had the same input, and nobody has changed its output.
    pub fn is_current(&self) -> bool {
        fs::read_to_string(&self.file).is_ok_and(|recorded| recorded == self.state())
    }

    pub fn record(&self) -> io::Result<()> {
        fs::write(&self.file, self.state())
    }

    /// Describes the input and the present output files, as the record stores them.
    fn state(&self) -> String {
        let entries = fs::read_dir(&self.output_folder).into_iter().flatten().flatten();
        let mut outputs: Vec<String> = entries.map(|entry| describe(&entry.path())).collect();
        outputs.sort();
        format!("{}{}", self.input, outputs.concat())
    }
}

/// Returns a line with the path of a file, its size and the time of its last change.
fn describe(file: &Path) -> String {
    let version = fs::metadata(file).map(|data| (data.len(), data.modified().ok()));
    format!("{} {version:?}\n", file.display())
}

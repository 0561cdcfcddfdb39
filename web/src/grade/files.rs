//! The files that an instructor has chosen or dropped, in the form and the order in which `raftlab grade` reads them.

use raft_core::compact;
use raft_sim_classroom::class_list::{Given, Origin, Part, binary_format, is_system_file, is_workbook};
use raft_sim_scenario::text::Text;
use raft_sim_traces::decode::Decoded;

use super::text as texts;
use crate::text::common;

/// The files to read, each with its origin, and a note for each hidden file or folder that is skipped.
pub struct Selection<F> {
    /// The files, folder by folder.
    pub files: Vec<(Origin, F)>,
    /// The notes.
    pub notes: Vec<Text>,
}

/// Sorts files by their paths, which start with the chosen folder. If it is the only one, the results leave it out.
pub fn select<F>(mut files: Vec<(String, F)>) -> Selection<F> {
    compact::sort_by(&mut files, |(a, _), (b, _)| a.split('/').cmp(b.split('/')));
    let first_folder = files.first().and_then(|(path, _)| Some(path[..=path.find('/')?].to_owned()));
    let only_folder = first_folder.filter(|folder| files.iter().all(|(path, _)| path.starts_with(folder)));
    let prefix_length = only_folder.map_or(0, |folder| folder.len());
    let outside_folder = if files.len() > 1 { Given::AmongFiles } else { Given::Alone };

    let mut selection = Selection { files: Vec::new(), notes: Vec::new() };
    for (path, file) in files {
        let given = if path.contains('/') { Given::InFolder } else { outside_folder };
        let origin = Origin { path: path[prefix_length..].into(), given };
        if origin.path.split('/').any(is_system_file) {
            continue;
        }
        match hidden_part(&origin.path).map(texts::hidden) {
            Some(note) if selection.notes.contains(&note) => {}
            Some(note) => selection.notes.push(note),
            None => selection.files.push((origin, file)),
        }
    }
    selection
}

/// Returns a path up to its first name that starts with a dot.
fn hidden_part(path: &str) -> Option<&str> {
    let start = if path.starts_with('.') { 0 } else { path.find("/.")? + 1 };
    Some(path[start..].find('/').map_or(path, |length| &path[..start + length]))
}

/// Returns the content of a file, from its bytes and their text.
pub async fn part(origin: Origin, bytes: &[u8], decoded: &Decoded) -> Part {
    match binary_format(bytes).or(is_workbook(bytes).then_some(texts::WORKBOOK)) {
        Some(reason) => Part::unreadable(origin, reason.into()),
        None => Part::of_text(origin, &decoded.text, decoded.bad_line().map(common::not_utf_8)).await,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selected(paths: &[&str]) -> Vec<(String, Given)> {
        let files = select(paths.iter().map(|path| (path.to_string(), ())).collect()).files;
        files.into_iter().map(|(origin, ())| (origin.path, origin.given)).collect()
    }

    #[test]
    fn a_folder_is_read_in_the_order_of_the_command_line_without_hidden_files() {
        let paths = ["in/Ada.txt", "in/Ada/b.txt", "in/Ada-x/a.txt", "in/.x/a.txt", "in/Ada/.DS_Store"];
        assert_eq!(
            selected(&paths),
            ["Ada/b.txt", "Ada-x/a.txt", "Ada.txt"].map(|path| (path.into(), Given::InFolder))
        );
    }

    #[test]
    fn the_files_of_two_folders_keep_their_folders() {
        let expected = [("A/x.txt", Given::InFolder), ("B/x.txt", Given::InFolder), ("c.csv", Given::AmongFiles)];
        assert_eq!(selected(&["B/x.txt", "c.csv", "A/x.txt"]), expected.map(|(path, given)| (path.into(), given)));
        assert_eq!(selected(&["c.txt"]), [("c.txt".into(), Given::Alone)]);
    }
}

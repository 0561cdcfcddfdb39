//! Folders of different depths, which do not show whose they are.
//!
//! `ada` and `ada/src` can be one student, or a group with a note and its first member. The *top folder* of a file is
//! its folder, cut to the depth of the least deep one. The instructor can join rows by that.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use super::Part;

/// The finding that the top folders would join other files than the folders do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Nesting {
    /// The number of names in a top folder.
    depth: usize,
    /// Two folders with the same top folder.
    pub example: [String; 2],
}

impl Nesting {
    /// Returns `None` if no two folders have the same top folder.
    pub fn of(parts: &[Part]) -> Option<Nesting> {
        let folders = Vec::from_iter(parts.iter().map(|part| part.origin.folder()).filter(|folder| !folder.is_empty()));
        let depth = folders.iter().map(|folder| folder.split('/').count()).min()?;

        let mut first_by_top: BTreeMap<&str, &str> = BTreeMap::new();
        for folder in folders {
            let first = *first_by_top.entry(cut(folder, depth)).or_insert(folder);
            if first != folder {
                return Some(Nesting { depth, example: [first.into(), folder.into()] });
            }
        }
        None
    }

    /// Returns the top folder of a folder.
    pub fn top_folder<'a>(&self, folder: &'a str) -> &'a str {
        cut(folder, self.depth)
    }
}

/// Returns the first `depth` names of a path. `depth` is at least 1.
fn cut(path: &str, depth: usize) -> &str {
    path.match_indices('/').nth(depth - 1).map_or(path, |(end, _)| &path[..end])
}

//! Folders of different depths, which do not show whose they are.
//!
//! `ada` and `ada/src` can be one student, or a group with a note and its first member. The *top folder* of a file is
//! its folder, cut to the depth of the least deep one. The instructor can join rows by that.
//!
//! A folder that contains all the others is the download itself, and no student's. A file directly in it, such as an
//! overview of the class, has no folder, just as if the instructor had named that one.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::{Origin, Part};

/// The folders of an input.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Folders {
    /// The folders with files that contain all the others.
    outer: Vec<String>,
    pub nesting: Option<Nesting>,
}

/// The finding that the top folders would join other files than the folders do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Nesting {
    /// The number of names in a top folder.
    depth: usize,
    /// The path of the first file in a folder of that depth.
    pub least_deep_file: String,
    /// Two folders with the same top folder.
    pub example: [String; 2],
}

impl Folders {
    pub fn of(parts: &[Part]) -> Folders {
        let mut inner: BTreeSet<&str> = parts.iter().map(|part| part.origin.folder()).collect();
        inner.remove("");

        // A folder sorts before all that are inside it.
        let mut folders = Folders::default();
        while let Some(first) = inner.pop_first()
            && !inner.is_empty()
            && inner.iter().all(|other| other.strip_prefix(first).is_some_and(|rest| rest.starts_with('/')))
        {
            folders.outer.push(first.into());
        }

        let files = parts.iter().map(|part| &part.origin).filter(|origin| !folders.folder(origin).is_empty());
        Folders { nesting: Nesting::of(&Vec::from_iter(files)), ..folders }
    }

    /// Returns the folder of a file; empty if it has none that can be a student's.
    pub fn folder<'a>(&self, file: &'a Origin) -> &'a str {
        if self.outer.iter().any(|outer| outer == file.folder()) { "" } else { file.folder() }
    }

    /// Returns the top folder of a file; empty unless there is a [`Nesting`].
    pub fn top_folder<'a>(&self, file: &'a Origin) -> &'a str {
        self.nesting.as_ref().map_or("", |nesting| cut(self.folder(file), nesting.depth))
    }
}

impl Nesting {
    /// Returns `None` if no two folders have the same top folder.
    fn of(files: &[&Origin]) -> Option<Nesting> {
        let depth_of = |file: &Origin| file.folder().split('/').count();
        let least_deep = files.iter().min_by_key(|file| depth_of(file))?;
        let depth = depth_of(least_deep);

        let mut first_by_top: BTreeMap<&str, &str> = BTreeMap::new();
        for folder in files.iter().map(|file| file.folder()) {
            let first = *first_by_top.entry(cut(folder, depth)).or_insert(folder);
            if first != folder {
                let example = [first.into(), folder.into()];
                return Some(Nesting { depth, least_deep_file: least_deep.path.clone(), example });
            }
        }
        None
    }
}

/// Returns the first `depth` names of a path. `depth` is at least 1.
fn cut(path: &str, depth: usize) -> &str {
    path.match_indices('/').nth(depth - 1).map_or(path, |(end, _)| &path[..end])
}

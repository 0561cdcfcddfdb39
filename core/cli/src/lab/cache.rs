//! The folder in the user's cache in which one lab is built.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, io};

/// The time for which an earlier program stays, because another `raftlab` may still test it.
const KEPT: Duration = Duration::from_secs(24 * 60 * 60);

/// The folder of a lab. Another `raftlab` waits until this value is dropped.
pub struct BuildFolder {
    path: PathBuf,
    _lock: File,
}

impl BuildFolder {
    /// Opens the folder for the Raft at a path.
    pub fn lock(raft: &Path) -> Result<BuildFolder, String> {
        let chosen = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
        let cache = chosen.or_else(|| Some(env::home_dir()?.join(".cache")));
        let path =
            cache.ok_or("--lab needs a folder for its build: set XDG_CACHE_HOME")?.join("raftlab").join(digest(&raft));
        let lock = fs::create_dir_all(&path).and_then(|()| File::create(path.join("lock")));
        match lock.and_then(|file| file.lock().map(|()| file)) {
            Ok(_lock) => Ok(BuildFolder { path, _lock }),
            Err(error) => Err(format!("{}: {error}: set XDG_CACHE_HOME to a folder for the build", path.display())),
        }
    }

    /// Replaces the content of a folder in it, and returns its path.
    pub fn fill(&self, name: &str, files: &BTreeMap<String, String>) -> Result<PathBuf, String> {
        let folder = self.path.join(name);
        let write = || -> io::Result<()> {
            if folder.exists() {
                fs::remove_dir_all(&folder)?;
            }
            files.iter().map(|(path, text)| (folder.join(path), text)).try_for_each(|(path, text)| {
                path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(&path, text))
            })
        };
        write().map_err(|error| format!("{}: {error}", folder.display()))?;
        Ok(folder)
    }

    /// Returns the path for the program of these sources, and removes old programs.
    pub fn program(&self, sources: &impl Hash) -> PathBuf {
        let folder = self.path.join("programs");
        for program in fs::read_dir(&folder).into_iter().flatten().flatten() {
            let built = program.metadata().and_then(|data| data.modified());
            if built.is_ok_and(|built| built.elapsed().is_ok_and(|age| age > KEPT)) {
                // This only saves space.
                let _ = fs::remove_file(program.path());
            }
        }
        folder.join(digest(sources))
    }
}

fn digest(value: &impl Hash) -> String {
    format!("{:016x}", BuildHasherDefault::<DefaultHasher>::default().hash_one(value))
}

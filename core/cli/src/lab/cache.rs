//! The folder in the user's cache in which one lab is built.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, io};

/// The time for which an earlier program stays, because another `raftlab` may still test it.
const MAX_PROGRAM_AGE: Duration = Duration::from_secs(24 * 60 * 60);

/// The folder of a lab. Another `raftlab` waits until this value is dropped.
pub struct BuildFolder {
    path: PathBuf,
    _lock: File,
}

impl BuildFolder {
    /// Opens the folder for the Raft at a path.
    pub fn lock(raft: &Path) -> Result<BuildFolder, String> {
        let configured = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
        let cache = configured
            .or_else(|| Some(env::home_dir()?.join(".cache")))
            .ok_or("--lab needs a folder for its build: set XDG_CACHE_HOME")?;
        let path = cache.join("raftlab").join(digest(&raft));

        let lock = lock_folder(&path)
            .map_err(|error| format!("{}: {error}: set XDG_CACHE_HOME to a folder for the build", path.display()))?;
        Ok(BuildFolder { path, _lock: lock })
    }

    /// Replaces the content of a folder in it, and returns its path.
    pub fn fill(&self, name: &str, files: &BTreeMap<String, String>) -> Result<PathBuf, String> {
        let folder = self.path.join(name);
        replace_folder(&folder, files).map_err(|error| format!("{}: {error}", folder.display()))?;
        Ok(folder)
    }

    /// Returns the path for the program of these sources, and removes old programs.
    pub fn program(&self, sources: &impl Hash) -> PathBuf {
        let folder = self.path.join("programs");
        for program in fs::read_dir(&folder).into_iter().flatten().flatten() {
            let built = program.metadata().and_then(|data| data.modified());
            if built.is_ok_and(|built| built.elapsed().is_ok_and(|age| age > MAX_PROGRAM_AGE)) {
                // This only saves space.
                let _ = fs::remove_file(program.path());
            }
        }
        folder.join(digest(sources))
    }
}

fn lock_folder(folder: &Path) -> io::Result<File> {
    fs::create_dir_all(folder)?;
    let file = File::create(folder.join("lock"))?;
    file.lock()?;
    Ok(file)
}

fn replace_folder(folder: &Path, files: &BTreeMap<String, String>) -> io::Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }

    for (name, text) in files {
        let path = folder.join(name);
        if let Some(parent) = path.parent() {
            fs::create_dir_all(parent)?;
        }
        fs::write(&path, text)?;
    }
    Ok(())
}

fn digest(value: &impl Hash) -> String {
    format!("{:016x}", BuildHasherDefault::<DefaultHasher>::default().hash_one(value))
}

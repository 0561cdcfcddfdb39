//! Files that are replaced atomically, and never if they are an input or somebody else's work.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use raft_sim_explain::export::is_exported;
use tempfile::TempPath;

use crate::signals;
use crate::source::is_input;

/// The temporary names of all files that were staged. Those of the committed ones no longer exist.
static STAGED: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Writes a whole file, unless it is an input.
pub fn write_file(path: &Path, text: &str) -> io::Result<()> {
    refuse_input(path)?;
    StagedFile::new(path, text.as_bytes())?.commit()
}

/// Writes pictures as `001.svg` and so on in place of an earlier series, and returns their count. If one of them is
/// refused, no file changes.
pub fn write_pictures(folder: &Path, first: usize, pictures: impl Iterator<Item = String>) -> io::Result<usize> {
    fs::create_dir_all(folder).map_err(in_file(folder))?;

    let mut paths = (first..).map(|number| folder.join(picture_name(number)));
    let mut staged = Vec::new();
    // `pictures` must come first in `zip`, or its end would use up one more path.
    for (picture, path) in pictures.zip(&mut paths) {
        refuse_input(&path)?;
        refuse_foreign(&path, is_our_picture(&path))?;
        staged.push(StagedFile::new(&path, picture.as_bytes())?);
    }

    // The rest of a longer series would seem to continue this one. `paths` is now at the first unused number.
    let outdated: Vec<PathBuf> = paths.take_while(|path| is_our_picture(path)).collect();
    for path in &outdated {
        refuse_input(path)?;
    }

    let count = staged.len();
    for file in staged {
        file.commit()?;
    }
    for path in &outdated {
        fs::remove_file(path).map_err(in_file(path))?;
    }
    Ok(count)
}

/// Returns the name of a picture in a series.
pub fn picture_name(number: usize) -> String {
    format!("{number:03}.svg")
}

fn is_our_picture(path: &Path) -> bool {
    // The frames of early versions contain no link.
    let is_frame = |svg: &str| svg.starts_with("<svg ") && svg.contains(": the cluster at ");
    path.is_file() && fs::read_to_string(path).is_ok_and(|svg| is_exported(&svg) || is_frame(&svg))
}

/// Fails if a file in an output folder exists and does not come from this program.
pub fn refuse_foreign(path: &Path, is_ours: bool) -> io::Result<()> {
    if path.exists() && !is_ours {
        return Err(in_file(path)(io::Error::other(
            "raftlab did not write this file: move it, or choose another folder",
        )));
    }
    Ok(())
}

/// Fails if the command has read this file.
pub(super) fn refuse_input(path: &Path) -> io::Result<()> {
    if is_input(path) {
        return Err(in_file(path)(io::Error::other("the output would replace this input: write it elsewhere")));
    }
    Ok(())
}

/// Returns true for a device, a pipe or an open file descriptor. Renaming a file cannot write to these.
pub(super) fn is_stream(path: &Path) -> bool {
    ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc"].iter().any(|start| path.starts_with(start))
        || cfg!(windows) && path.as_os_str().eq_ignore_ascii_case("nul")
        || path.metadata().is_ok_and(|metadata| !metadata.is_file())
}

/// Returns the folder that contains a file.
pub(super) fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Returns a function that puts the name of a file before an error.
pub(super) fn in_file(path: &Path) -> impl Fn(io::Error) -> io::Error {
    move |error| io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}

/// The complete new content of a file, under a temporary name beside it. Dropping it leaves the file unchanged.
pub(super) struct StagedFile {
    temporary: TempPath,
    target: PathBuf,
}

impl StagedFile {
    pub(super) fn new(path: &Path, content: impl Read) -> io::Result<StagedFile> {
        // A symbolic link stays a link: its target is written, even if that does not exist yet.
        let target = if let Ok(existing) = path.canonicalize() {
            existing
        } else if let Ok(missing) = path.read_link() {
            folder_of(path).join(missing)
        } else {
            path.to_owned()
        };
        StagedFile::write(target, content).map_err(in_file(path))
    }

    fn write(target: PathBuf, mut content: impl Read) -> io::Result<StagedFile> {
        signals::clean_up_at_end();
        let mut staged = STAGED.lock().unwrap_or_else(PoisonError::into_inner);
        // `create_new` gives the usual permissions, whereas temporary files are private by default.
        let mut file =
            tempfile::Builder::new().prefix(".raftlab-").make_in(folder_of(&target), |path| File::create_new(path))?;
        staged.push(file.path().to_owned());
        drop(staged);

        if target.exists() {
            // Renaming would ignore that the file is read-only.
            let old = File::options().write(true).open(&target)?;
            file.as_file().set_permissions(old.metadata()?.permissions())?;
        }

        io::copy(&mut content, file.as_file_mut())?;
        Ok(StagedFile { temporary: file.into_temp_path(), target })
    }

    pub(super) fn commit(self) -> io::Result<()> {
        // After a signal has removed the file, the process must end without an error about it.
        let _staged = STAGED.lock().unwrap_or_else(PoisonError::into_inner);
        self.temporary.persist(&self.target).map_err(|failure| in_file(&self.target)(failure.error))
    }
}

/// Removes the files that are not committed yet, and returns the lock that keeps further ones from being staged.
pub fn remove_staged_files() -> MutexGuard<'static, Vec<PathBuf>> {
    let staged = STAGED.lock().unwrap_or_else(PoisonError::into_inner);
    for path in staged.iter() {
        let _ = fs::remove_file(path);
    }
    staged
}

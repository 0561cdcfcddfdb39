//! The page as one file, which opens from a disk and is the page of `raftlab`.
//!
//! The *packer*, `xtask/one-file`, turns the folder of a built page into that file. A served page looks for the file in
//! its own folder when a user saves a run as HTML.

mod on_demand;

use std::path::{self, Path, PathBuf};
use std::time::SystemTime;
use std::{env, fs};

pub use self::on_demand::answer_requests;
use crate::parts::{self, Build};
use crate::run::{Outcome, command, in_parallel, root, run, target_dir};
use crate::{bindgen, files, serve, styles, tools, translations};

/// The name of the file beside a page.
pub const NAME: &str = "raft-playground.html";

const NEXT_STEP: &str = "In the page, click Share and \"Save as one HTML file\". It needs no restart.";

/// Writes a built page as one file. Its share links start with `PLAYGROUND_URL`.
pub fn write(page: &Path, file: &Path) -> Outcome {
    let url = env::var("PLAYGROUND_URL").unwrap_or_default();
    run(command(compile_packer()?).arg(page).arg(file).arg(url))
}

/// Compresses files in place, better than a host would.
pub fn compress(files: &[PathBuf]) -> Outcome {
    run(command(compile_packer()?).arg("--gzip").args(files))
}

fn compile_packer() -> Outcome<PathBuf> {
    tools::compile_own("one-file")
}

/// Packs the build that a plain `trunk serve` serves from a folder.
pub fn pack_for_trunk(page: &Path) -> Outcome {
    pack(&path::absolute(page).map_err(files::at(page))?)?;
    println!("{NEXT_STEP}");
    Ok(())
}

/// Returns the file beside a page, and packs the page if it has none. Trunk empties its folder with each build, so an
/// existing file is never stale.
fn pack(page: &Path) -> Outcome<PathBuf> {
    let file = page.join(NAME);
    // The file gets its real name only when it is complete, because a server may read it at any time.
    let partial = page.join(format!("{NAME}.{}", std::process::id()));
    let build_time = || files::modified(&page.join("index.html"));

    while !file.is_file() {
        let time_before =
            build_time().ok_or_else(|| format!("{} has no page: wait for `trunk serve`", page.display()))?;
        let packed = write(page, &partial);
        if build_time() == Some(time_before) {
            packed?;
            fs::rename(&partial, &file).map_err(files::at(&file))?;
        } else {
            // Trunk has replaced the page meanwhile, so the result can mix two builds.
            _ = fs::remove_file(&partial);
        }
    }
    Ok(file)
}

/// Builds an optimised file, and puts it where a running `cargo xtask serve` or `trunk serve` finds it.
pub fn build_for_serve() -> Outcome {
    tools::targets()?;
    let built = target_dir().join(NAME);
    let started = SystemTime::now();
    with_cargo_alone(&built)?;
    // The build takes minutes. With the time of its start, the file counts as outdated after an edit during the build.
    files::set_modified(&built, started)?;

    for page in [serve::folder(), root().join("dist")] {
        // Only a release has a service worker. It keeps its own file, which is smaller.
        let is_draft = page.join("index.html").is_file() && !page.join("sw.js").exists();
        if is_draft {
            add_to(&page)?;
        }
    }
    println!("{NEXT_STEP}");
    Ok(())
}

/// Copies the result of [`build_for_serve`] into the folder of a page. An outdated file may not understand the page's
/// stories, so it is left out.
pub fn add_to(page: &Path) -> Outcome {
    let built = target_dir().join(NAME);
    // A missing file has the time `None`, which is less than any other.
    let is_current = files::modified(&built) >= serve::last_change_of_sources();
    if is_current { files::copy(&built, &page.join(NAME)) } else { Ok(()) }
}

/// Builds the page as one file without trunk, Node.js, a browser or a download of a tool.
pub fn with_cargo_alone(file: &Path) -> Outcome {
    // Commands run in the root of the repository.
    let file = path::absolute(file).map_err(files::at(file))?;
    files::create_folder_of(&file)?;
    let (tool, ()) = in_parallel(bindgen::compile, || parts::compile(Build::Installed))?;

    let page = Build::Installed.folder().join("page");
    files::remove(&page)?;
    files::copy(&root().join("www"), &page)?;
    styles::write(&page)?;
    translations::write_tables(&page.join("lang"))?;
    files::copy(&root().join("docs/model.md"), &page.join("model.md"))?;

    let module = Build::Installed.folder().join("playground.wasm");
    in_parallel(
        || bindgen::write(&tool, &module, "playground", &page),
        || parts::write_simulator(Build::Installed, &tool, &page),
    )?;
    write(&page, &file)
}

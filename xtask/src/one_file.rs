//! The page as one file, which opens from a disk and is the page of `raftlab`. The program `xtask/one-file` writes it.

use std::env;
use std::path::{self, Path};

use crate::parts::{self, Build};
use crate::run::{Outcome, beside, cargo, root, run, target_dir};
use crate::{bindgen, files, serve, styles, tools, translations};

/// The name of the file in a release.
pub const NAME: &str = "raft-playground.html";

/// Writes a built page as one file. Its share links start with `PLAYGROUND_URL`.
pub fn write(page: &Path, file: &Path) -> Outcome {
    let address = env::var("PLAYGROUND_URL").unwrap_or_default();
    run(cargo().args(["run", "--quiet", "--package", "one-file", "--"]).arg(page).arg(file).arg(address))
}

/// Builds the file, and puts it where a running `cargo xtask serve` or `trunk serve` finds it.
pub fn build_for_serve() -> Outcome {
    tools::targets()?;
    with_cargo_alone(&target_dir().join(NAME))?;
    for page in [serve::folder(), root().join("dist")] {
        // A release, which has a service worker, keeps its own smaller file.
        if page.join("index.html").is_file() && !page.join("sw.js").exists() {
            add_to(&page)?;
        }
    }
    println!("In the page of `cargo xtask serve`, click Share and \"Save as one HTML file\". It needs no restart.");
    Ok(())
}

/// Copies the result of [`build_for_serve`] into the folder of a page. An outdated file may not understand the page's
/// stories, so it is left out, and the Share dialog names the command again.
pub fn add_to(page: &Path) -> Outcome {
    let built = target_dir().join(NAME);
    let is_current = files::modified(&built) >= serve::last_change_of_sources();
    if is_current { files::copy(&built, &page.join(NAME)) } else { Ok(()) }
}

/// Builds the page as one file without trunk, Node.js, a browser or a download of a tool.
pub fn with_cargo_alone(file: &Path) -> Outcome {
    // Commands run in the root of the repository.
    let file = path::absolute(file).map_err(files::at(file))?;
    files::create_folder_of(&file)?;
    let (tool, ()) = beside(bindgen::compile, || parts::compile(Build::Installed))?;
    let page = Build::Installed.folder().join("page");
    files::remove(&page)?;
    files::copy(&root().join("www"), &page)?;
    styles::write(&page)?;
    translations::write_tables(&page.join("lang"))?;
    files::copy(&root().join("docs/model.md"), &page.join("model.md"))?;
    let module = Build::Installed.folder().join("playground.wasm");
    beside(
        || bindgen::write(&tool, &module, "playground", &page),
        || parts::write_simulator(Build::Installed, &tool, &page),
    )?;
    write(&page, &file)
}

//! `cargo xtask archive`: the released `raftlab` for one system, with the page inside and the licences beside it.

use std::path::{Path, PathBuf};

use crate::run::{Outcome, cargo, command, root, run, target_dir};
use crate::{files, licences, one_file};

/// The licence of the C library in a program for musl, as Debian's and Ubuntu's package `musl-tools` installs it.
const MUSL_LICENCE: &str = "/usr/share/doc/musl/copyright";

/// Builds `raftlab` for a target with the page of a release folder, and packs it.
pub fn archive(target: &str, dist: &Path) -> Outcome {
    let dist = root().join(dist);
    let page = dist.join(one_file::NAME);
    if !page.is_file() {
        return Err(format!("{} is missing: `cargo xtask dist` writes it", page.display()));
    }

    run(command("rustup").args(["target", "add", target]))?;
    let mut build = cargo();
    build.args(["build", "--release", "--locked", "--package", "raftlab", "--target", target]);
    run(build.env("RAFTLAB_PAGE", page))?;

    let program = if target.contains("windows") { "raftlab.exe" } else { "raftlab" };
    let program = target_dir().join(target).join("release").join(program);
    let file = pack(&program, target, &dist, &target_dir().join("package"))?;
    println!("{}", file.display());
    Ok(())
}

/// Packs a program with its licences and those of its page, into the folder `to`. Returns the path of the archive.
pub fn pack(program: &Path, target: &str, dist: &Path, to: &Path) -> Outcome<PathBuf> {
    let name = format!("raftlab-{target}");
    let folder = to.join(&name);
    files::remove(&folder)?;
    files::copy(program, &folder.join(program.file_name().unwrap_or_default()))?;
    licences::write(&["raftlab"], target, &folder)?;
    files::copy(&dist.join(licences::ALL), &folder.join("licences-of-the-page.txt"))?;
    if target.ends_with("musl") {
        files::copy(Path::new(MUSL_LICENCE), &folder.join("licence-of-musl.txt"))
            .map_err(|error| format!("{error}\nthe program contains musl: install the package `musl-tools`"))?;
    }

    // The paths are relative, because GNU tar reads `C:` as the name of a host.
    let entries = files::inside(&folder);
    let mut tar = command("tar");
    tar.current_dir(&folder).args(["-czf", &format!("../{name}.tar.gz")]);
    run(tar.args(entries.iter().filter_map(|path| path.file_name())))?;
    Ok(folder.with_file_name(format!("{name}.tar.gz")))
}

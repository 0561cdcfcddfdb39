//! The server of etcd, for the test of `raftlab trace` and the benchmarks with a real cluster.

use std::fs;
use std::path::{Path, PathBuf};

use crate::run::{Outcome, command, find, run, target_dir};
use crate::{files, tools};

/// Finds or installs etcd.
pub fn require() -> Outcome {
    if !cfg!(unix) {
        return Err("the test pauses etcd with signals, which this system does not have".into());
    }
    install().map(drop).map_err(|why| format!("etcd is missing, and {why}: {}", tools::INSTALL_MICROMAMBA))
}

/// Returns the folder of the program. Installs it into `target/tools` if it is missing, from conda-forge or Debian.
pub fn install() -> Outcome<PathBuf> {
    let folder = target_dir().join("tools").join("etcd");
    let conda_bin = folder.join("bin");
    let debian_bin = folder.join("usr/bin");
    let on_path = find("etcd").and_then(|path| Some(path.parent()?.to_owned()));
    if let Some(bin) = on_path.iter().chain([&conda_bin, &debian_bin]).find(|bin| bin.join("etcd").is_file()) {
        return Ok(bin.clone());
    }

    if tools::install_with_conda("etcd", &folder) {
        return Ok(conda_bin);
    }
    unpack_debian_package(&folder)?;
    Ok(debian_bin)
}

/// Downloads the package and only unpacks it, because its installation would start a server.
fn unpack_debian_package(folder: &Path) -> Outcome {
    fs::create_dir_all(folder).map_err(files::at(folder))?;
    run(command("apt-get").args(["download", "etcd-server"]).current_dir(folder))?;

    let mut paths = fs::read_dir(folder).map_err(files::at(folder))?.flatten().map(|entry| entry.path());
    let package = paths.find(|path| files::has_extension(path, "deb")).ok_or("apt-get downloaded no package")?;
    run(command("dpkg").arg("--extract").arg(package).arg(folder))
}

//! The server of etcd, for the test of `raftlab trace` and the benchmarks with a real cluster.

use std::fs;
use std::path::PathBuf;

use crate::run::{Outcome, command, find, run, target_dir};
use crate::tools;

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
    let (of_conda, of_debian) = (folder.join("bin"), folder.join("usr/bin"));
    let on_path = find("etcd").and_then(|path| Some(path.parent()?.to_owned()));
    if let Some(bin) = on_path.iter().chain([&of_conda, &of_debian]).find(|bin| bin.join("etcd").is_file()) {
        return Ok(bin.clone());
    }
    if tools::conda("etcd", &folder) {
        return Ok(of_conda);
    }
    // The package is only unpacked, because its installation starts a server.
    let error = |error| format!("{}: {error}", folder.display());
    fs::create_dir_all(&folder).map_err(error)?;
    run(command("apt-get").args(["download", "etcd-server"]).current_dir(&folder))?;
    let mut files = fs::read_dir(&folder).map_err(error)?.flatten().map(|file| file.path());
    let package = files.find(|file| file.extension().is_some_and(|ending| ending == "deb"));
    run(command("dpkg").arg("--extract").arg(package.ok_or("apt-get downloaded no package")?).arg(&folder))?;
    Ok(of_debian)
}

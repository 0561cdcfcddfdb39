//! `cargo xtask packages`: packs everything that people install, and runs it from the packed files in an empty folder.
//! Nothing is published.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use crate::run::{Outcome, cargo, command, command_line, output_of, root, run, target_dir};
use crate::{archive, browser, dist, files, licences, node, one_file};

/// The crates that others can use, each after the crates that it needs.
pub const CRATES: [&str; 13] = [
    "raft-core",
    "raft-paxos",
    "raft-sim-scenario",
    "raft-sim-engine",
    "raft-sim-picture",
    "raft-sim-explain",
    "raft-sim-explore",
    "raft-sim-suite",
    "raft-sim-traces",
    "raft-sim-classroom",
    "raft-sim",
    "raft-library",
    "raftlab",
];

/// The file with the scenario in the README of `raftlab`.
const SCENARIO: &str = "cluster.raft";

/// Packs the crates into the folder `package` of the build folder. Cargo also checks their manifests.
pub fn pack() -> Outcome {
    let pack = |options: &[&str]| {
        let mut cargo = cargo();
        // The packages can also be tested before a commit.
        cargo.args(["package", "--quiet", "--no-verify", "--allow-dirty"]).args(options);
        cargo.args(CRATES.iter().flat_map(|name| ["--package", name]));
        cargo
    };
    // After a build, this needs no network.
    match output_of(&mut pack(&["--offline"])) {
        Some(_) => Ok(()),
        None => run(&mut pack(&[])),
    }
}

/// Packs the crates, with the page of the folder `dist` in `raftlab`.
fn pack_with_page() -> Outcome {
    // A package takes only files of its own folder. `core/cli/build.rs` finds the page there.
    let folder = root().join("core/cli/page");
    let file = folder.join(one_file::NAME);
    let packed = files::copy(&root().join("dist").join(one_file::NAME), &file).and_then(|()| pack());
    files::remove(&folder).and(packed)
}

/// Installs `raftlab` from its package, opens its page in a browser, and packs it as a release does.
pub fn installed() -> Outcome {
    pack_with_page()?;
    let place = Place::new()?;
    println!("{}\n{}", place.raftlab()?, place.archive()?);
    Ok(())
}

/// Packs and runs all packages, and prints the results.
pub fn packages(built: bool) -> Outcome {
    if !built {
        dist::dist()?;
    }
    pack_with_page()?;
    let place = Place::new()?;
    let mut shown = vec![place.core()?, place.raftlab()?, place.program()?, place.git_install()?];
    let file = pack_page()?;
    browser::npm_package(&file)?;
    let name = file.file_name().unwrap_or_default().display();
    shown.push(format!("{name}: a figure in a page of Vite and of esbuild, and `npx raft-playground`"));
    println!("\n━━ installed from files, in a folder outside the repository");
    println!("{}\n\nThe files are in {}", shown.join("\n\n"), packed().display());
    Ok(())
}

/// The folder of the packed files.
fn packed() -> PathBuf {
    target_dir().join("package")
}

/// Packs the page in `dist` and its component for npm. Returns the path of the file.
fn pack_page() -> Outcome<PathBuf> {
    let folder = target_dir().join("npm");
    run(node::for_release()?.args(["xtask/npm/main.mjs", "dist"]).arg(&folder))?;
    let mut npm = node::npm()?;
    let name = output_of(npm.args(["pack", "--silent", "--pack-destination"]).arg(packed()).arg(&folder))
        .ok_or_else(|| format!("`{}` failed", command_line(&npm)))?;
    Ok(packed().join(name.trim()))
}

/// An empty folder outside the repository, with the packed crates. It is removed at the end.
struct Place(PathBuf);

impl Drop for Place {
    fn drop(&mut self) {
        _ = fs::remove_dir_all(&self.0);
    }
}

impl Place {
    /// Unpacks the crates. Cargo finds them there instead of on crates.io.
    fn new() -> Outcome<Place> {
        // Always the same folder: cargo builds a crate again if its path has changed.
        let place = Place(env::temp_dir().join("raft-packages"));
        files::remove(&place.0)?;
        fs::create_dir_all(&place.0).map_err(files::at(&place.0))?;
        let mut config = "[patch.crates-io]\n".to_owned();
        for name in CRATES {
            let folder = folder_of(name);
            // Packed files have a fixed date. With it, cargo would take the build of earlier files for theirs.
            run(command("tar").arg("-xmzf").arg(packed().join(format!("{folder}.crate"))).arg("-C").arg(&place.0))?;
            if name != "raftlab" {
                config += &format!("{name} = {{ path = \"{folder}\" }}\n");
            }
        }
        place.write(".cargo/config.toml", &config)?;
        place.write(SCENARIO, &place.example("raftlab", "text")?)?;
        Ok(place)
    }

    /// The example of `raft-core` runs.
    fn core(&self) -> Outcome<String> {
        let manifest = self.locked(&folder_of("raft-core"))?;
        run(self.cargo("test").args(["--doc", "--manifest-path"]).arg(manifest))?;
        Ok(format!("{}.crate: the example of its documentation", folder_of("raft-core")))
    }

    /// The installed `raftlab` checks a scenario, finds one of its own, and shows its page.
    fn raftlab(&self) -> Outcome<String> {
        let folder = folder_of("raftlab");
        self.locked(&folder)?;
        run(self.cargo("install").args(["--locked", "--debug", "--root", "installed", "--path", &folder]))?;
        let checked = self.output("installed/bin/raftlab", &["check", SCENARIO])?;
        let found = self.output("installed/bin/raftlab", &["check", "#demo=figure-8"])?;
        browser::installed_raftlab(&self.program_at("installed/bin/raftlab"))?;
        Ok(format!("{folder}.crate: `raftlab open`, `play` and `check`\n{checked}{}", found.trim_end()))
    }

    /// The folder `dist` and an archive of the installed `raftlab` have our licences and those of the crates inside.
    fn archive(&self) -> Outcome<String> {
        let target = output_of(command("rustc").args(["--print", "host-tuple"])).ok_or("rustc names no target")?;
        let dist = root().join("dist");
        let file = archive::pack(&self.program_at("installed/bin/raftlab"), target.trim(), &dist, &self.0)?;
        let unpacked = self.0.join("unpacked");
        fs::create_dir_all(&unpacked).map_err(files::at(&unpacked))?;
        run(command("tar").arg("-xzf").arg(&file).arg("-C").arg(&unpacked))?;
        self.output("unpacked/raftlab", &["check", SCENARIO])?;
        for folder in [&dist, &unpacked] {
            require(&folder.join("LICENSE-MIT"), &["Permission is hereby granted"])?;
            require(&folder.join("LICENSE-APACHE"), &["Apache License"])?;
        }
        let of_page = ["\nleptos 0.", "Greg Johnston", "\nwasm-bindgen 0.", "\nminiz_oxide 0."];
        require(&dist.join(licences::ALL), &of_page)?;
        let of_editor = files::below(&dist).into_iter().find(|file| file.ends_with("program/dist/licences.txt"));
        require(&of_editor.ok_or("the editor has no licences")?, &["@codemirror/view", "Marijn Haverbeke"])?;
        require(&unpacked.join("licences-of-the-page.txt"), &of_page)?;
        // The allocator is a C library with a licence of its own, and the tables of encodings have one, too.
        require(&unpacked.join(licences::ALL), &["\nclap 4.", "Microsoft Corporation, Daan Leijen", "WHATWG"])?;
        Ok(format!("{}: the program and its licences", file.file_name().unwrap_or_default().display()))
    }

    /// The program in the README of `raft-sim` runs.
    fn program(&self) -> Outcome<String> {
        let manifest = "[package]\nname = \"program\"\nedition = \"2024\"\n\n[dependencies]\nraft-sim = \"0.1\"\n";
        self.write("program/Cargo.toml", manifest)?;
        self.write("program/src/main.rs", &self.example("raft-sim", "rust")?)?;
        // The versions of all other crates stay those of the repository.
        let lock = self.0.join(folder_of("raft-sim")).join("Cargo.lock");
        files::copy(&lock, &self.0.join("program/Cargo.lock"))?;
        let manifest = self.locked("program")?;
        run(self.cargo("build").arg("--manifest-path").arg(manifest))?;
        let story = self.output("built/debug/program", &[])?;
        let lines: Vec<_> = story.lines().collect();
        let digest = lines.last().filter(|line| line.starts_with("digest ")).ok_or("the program prints no digest")?;
        Ok(format!("{}.crate: the program of its README\n{}\n  …\n{digest}", folder_of("raft-sim"), lines[0]))
    }

    /// `raftlab` can be installed from the repository itself, and builds its page.
    fn git_install(&self) -> Outcome<String> {
        let address = format!("file://{}", root().display());
        let mut install = self.cargo("install");
        install.args(["--locked", "--root", "from-git", "--git", &address, "raftlab"]);
        run(&mut install)?;
        let checked = self.output("from-git/bin/raftlab", &["check", SCENARIO])?;
        browser::installed_raftlab(&self.program_at("from-git/bin/raftlab"))?;
        Ok(format!("cargo install --git, the last commit: `raftlab open`, `play` and `check`\n{}", checked.trim_end()))
    }

    /// A cargo command in the folder. Crates that are the same as in the workspace are built once.
    fn cargo(&self, name: &str) -> Command {
        let mut cargo = cargo();
        cargo.current_dir(&self.0).args([name, "--quiet"]);
        cargo.env("CARGO_TARGET_DIR", self.0.join("built")).env("CARGO_BUILD_BUILD_DIR", target_dir());
        cargo.env("CARGO_PROFILE_DEV_DEBUG", "false").env_remove("RAFTLAB_PAGE");
        cargo
    }

    /// Replaces the crates of this folder in a lock file, and nothing else. Returns the path of the manifest.
    fn locked(&self, folder: &str) -> Outcome<PathBuf> {
        let manifest = self.0.join(folder).join("Cargo.toml");
        run(self.cargo("update").args(["--workspace", "--manifest-path"]).arg(&manifest))?;
        Ok(manifest)
    }

    /// The first block of code in the README of an unpacked crate.
    fn example(&self, name: &str, language: &str) -> Outcome<String> {
        let file = self.0.join(folder_of(name)).join("README.md");
        let text = files::read(&file)?;
        let block = text.split(&format!("```{language}\n")).nth(1).and_then(|rest| rest.split("```").next());
        block.map(str::to_owned).ok_or_else(|| format!("the README of {name} has no example"))
    }

    fn write(&self, name: &str, text: &str) -> Outcome {
        files::write(&self.0.join(name), text)
    }

    fn program_at(&self, path: &str) -> PathBuf {
        self.0.join(format!("{path}{}", env::consts::EXE_SUFFIX))
    }

    /// Runs an installed program in the folder and returns what it prints.
    fn output(&self, program: &str, arguments: &[&str]) -> Outcome<String> {
        let mut command = Command::new(self.program_at(program));
        command.current_dir(&self.0).args(arguments).stdin(Stdio::null());
        let line = command_line(&command);
        println!("$ {line}");
        let output = command.output().map_err(|error| format!("`{line}` could not be run: {error}"))?;
        let printed = String::from_utf8_lossy(&output.stdout).into_owned();
        match output.status.success() {
            true => Ok(printed),
            false => Err(format!("`{line}` failed\n{printed}{}", String::from_utf8_lossy(&output.stderr))),
        }
    }
}

/// Fails unless a file contains each of these texts.
fn require(file: &Path, texts: &[&str]) -> Outcome {
    let content = files::read(file)?;
    match texts.iter().find(|text| !content.contains(**text)) {
        Some(text) => Err(format!("{} does not contain {text:?}", file.display())),
        None => Ok(()),
    }
}

/// The name of a crate with its version, as its file and its folder have it.
fn folder_of(name: &str) -> String {
    format!("{name}-{}", env!("CARGO_PKG_VERSION"))
}

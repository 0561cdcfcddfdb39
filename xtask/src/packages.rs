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
    let package_command = |options: &[&str]| {
        let mut cargo = cargo();
        // The packages can also be tested before a commit.
        cargo.args(["package", "--quiet", "--no-verify", "--allow-dirty"]).args(options);
        cargo.args(CRATES.iter().flat_map(|name| ["--package", name]));
        cargo
    };

    // After a build, this needs no network.
    match output_of(&mut package_command(&["--offline"])) {
        Some(_) => Ok(()),
        None => run(&mut package_command(&[])),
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
    let scratch = Scratch::new()?;
    println!("{}\n{}", scratch.test_raftlab()?, scratch.test_archive()?);
    Ok(())
}

/// Packs and runs all packages, and prints the results.
pub fn packages(built: bool) -> Outcome {
    if !built {
        dist::dist()?;
    }
    pack_with_page()?;

    let scratch = Scratch::new()?;
    let mut summaries =
        vec![scratch.test_core()?, scratch.test_raftlab()?, scratch.test_raft_sim()?, scratch.test_git_install()?];

    let file = pack_for_npm()?;
    browser::npm_package(&file)?;
    let name = file.file_name().unwrap_or_default().display();
    summaries.push(format!("{name}: a figure in a page of Vite and of esbuild, and `npx raft-playground`"));

    println!("\n━━ installed from files, in a folder outside the repository");
    println!("{}\n\nThe files are in {}", summaries.join("\n\n"), package_folder().display());
    Ok(())
}

fn package_folder() -> PathBuf {
    target_dir().join("package")
}

/// Packs the page in `dist` and its component for npm. Returns the path of the file.
fn pack_for_npm() -> Outcome<PathBuf> {
    let folder = target_dir().join("npm");
    run(node::for_release()?.args(["xtask/npm/main.mjs", "dist"]).arg(&folder))?;
    let mut npm = node::npm()?;
    let name = output_of(npm.args(["pack", "--silent", "--pack-destination"]).arg(package_folder()).arg(&folder))
        .ok_or_else(|| format!("`{}` failed", command_line(&npm)))?;
    Ok(package_folder().join(name.trim()))
}

/// A temporary folder outside the repository, with the unpacked crates. Each `test_` method uses them as a user would,
/// and returns its paragraph of the summary.
struct Scratch {
    root: PathBuf,
}

impl Drop for Scratch {
    fn drop(&mut self) {
        _ = fs::remove_dir_all(&self.root);
    }
}

impl Scratch {
    /// Unpacks the crates. Cargo finds them there instead of on crates.io.
    fn new() -> Outcome<Scratch> {
        // Always the same folder: cargo builds a crate again if its path has changed.
        let scratch = Scratch { root: env::temp_dir().join("raft-packages") };
        files::remove(&scratch.root)?;
        fs::create_dir_all(&scratch.root).map_err(files::at(&scratch.root))?;

        let mut config = "[patch.crates-io]\n".to_owned();
        for name in CRATES {
            let folder = folder_of(name);
            let package = package_folder().join(format!("{folder}.crate"));
            // `-m` drops the fixed date of the packed files, with which cargo would reuse a build of older sources.
            run(command("tar").arg("-xmzf").arg(package).arg("-C").arg(&scratch.root))?;
            if name != "raftlab" {
                config += &format!("{name} = {{ path = \"{folder}\" }}\n");
            }
        }

        scratch.write(".cargo/config.toml", &config)?;
        scratch.write(SCENARIO, &scratch.readme_example("raftlab", "text")?)?;
        Ok(scratch)
    }

    /// The example of `raft-core` runs.
    fn test_core(&self) -> Outcome<String> {
        let manifest = self.update_lock_file(&folder_of("raft-core"))?;
        run(self.cargo("test").args(["--doc", "--manifest-path"]).arg(manifest))?;
        Ok(format!("{}.crate: the example of its documentation", folder_of("raft-core")))
    }

    /// The installed `raftlab` checks a scenario, finds one of its own, and shows its page.
    fn test_raftlab(&self) -> Outcome<String> {
        let folder = folder_of("raftlab");
        self.update_lock_file(&folder)?;
        run(self.cargo("install").args(["--locked", "--debug", "--root", "installed", "--path", &folder]))?;

        let checked = self.output("installed/bin/raftlab", &["check", SCENARIO])?;
        let found = self.output("installed/bin/raftlab", &["check", "#demo=figure-8"])?;
        browser::installed_raftlab(&self.program_at("installed/bin/raftlab"))?;
        Ok(format!("{folder}.crate: `raftlab open`, `play` and `check`\n{checked}{}", found.trim_end()))
    }

    /// The folder `dist` and an archive of the installed `raftlab` have our licences and those of the crates inside.
    /// [`Self::test_raftlab`] must run first, because it installs the program.
    fn test_archive(&self) -> Outcome<String> {
        let target = output_of(command("rustc").args(["--print", "host-tuple"])).ok_or("rustc names no target")?;
        let dist = root().join("dist");
        let file = archive::pack(&self.program_at("installed/bin/raftlab"), target.trim(), &dist, &self.root)?;

        let unpacked = self.root.join("unpacked");
        fs::create_dir_all(&unpacked).map_err(files::at(&unpacked))?;
        run(command("tar").arg("-xzf").arg(&file).arg("-C").arg(&unpacked))?;
        self.output("unpacked/raftlab", &["check", SCENARIO])?;

        require_licences(&dist, &unpacked)?;
        Ok(format!("{}: the program and its licences", file.file_name().unwrap_or_default().display()))
    }

    /// The program in the README of `raft-sim` runs.
    fn test_raft_sim(&self) -> Outcome<String> {
        let manifest = "[package]\nname = \"program\"\nedition = \"2024\"\n\n[dependencies]\nraft-sim = \"0.1\"\n";
        self.write("program/Cargo.toml", manifest)?;
        self.write("program/src/main.rs", &self.readme_example("raft-sim", "rust")?)?;
        // The versions of all other crates stay those of the repository.
        let lock = self.root.join(folder_of("raft-sim")).join("Cargo.lock");
        files::copy(&lock, &self.root.join("program/Cargo.lock"))?;

        let manifest = self.update_lock_file("program")?;
        run(self.cargo("build").arg("--manifest-path").arg(manifest))?;
        let story = self.output("built/debug/program", &[])?;

        let lines: Vec<_> = story.lines().collect();
        let digest = lines.last().filter(|line| line.starts_with("digest ")).ok_or("the program prints no digest")?;
        Ok(format!("{}.crate: the program of its README\n{}\n  …\n{digest}", folder_of("raft-sim"), lines[0]))
    }

    /// `raftlab` can be installed from the repository itself, and builds its page.
    fn test_git_install(&self) -> Outcome<String> {
        let url = format!("file://{}", root().display());
        let mut install = self.cargo("install");
        install.args(["--locked", "--root", "from-git", "--git", &url, "raftlab"]);
        run(&mut install)?;

        let checked = self.output("from-git/bin/raftlab", &["check", SCENARIO])?;
        browser::installed_raftlab(&self.program_at("from-git/bin/raftlab"))?;
        Ok(format!("cargo install --git, the last commit: `raftlab open`, `play` and `check`\n{}", checked.trim_end()))
    }

    /// A cargo command in the folder. Crates that are the same as in the workspace are built once.
    fn cargo(&self, name: &str) -> Command {
        let mut cargo = cargo();
        cargo.current_dir(&self.root).args([name, "--quiet"]);
        cargo.env("CARGO_TARGET_DIR", self.root.join("built")).env("CARGO_BUILD_BUILD_DIR", target_dir());
        cargo.env("CARGO_PROFILE_DEV_DEBUG", "false").env_remove("RAFTLAB_PAGE");
        cargo
    }

    /// Points the lock file of a package to the unpacked crates, and changes no other version. Returns its manifest.
    fn update_lock_file(&self, folder: &str) -> Outcome<PathBuf> {
        let manifest = self.root.join(folder).join("Cargo.toml");
        run(self.cargo("update").args(["--workspace", "--manifest-path"]).arg(&manifest))?;
        Ok(manifest)
    }

    /// The first block of code in the README of an unpacked crate.
    fn readme_example(&self, name: &str, language: &str) -> Outcome<String> {
        let file = self.root.join(folder_of(name)).join("README.md");
        let text = files::read(&file)?;
        let block = text.split(&format!("```{language}\n")).nth(1).and_then(|rest| rest.split("```").next());
        block.map(str::to_owned).ok_or_else(|| format!("the README of {name} has no example"))
    }

    fn write(&self, name: &str, text: &str) -> Outcome {
        files::write(&self.root.join(name), text)
    }

    fn program_at(&self, path: &str) -> PathBuf {
        self.root.join(format!("{path}{}", env::consts::EXE_SUFFIX))
    }

    /// Runs an installed program in the folder and returns what it prints.
    fn output(&self, program: &str, arguments: &[&str]) -> Outcome<String> {
        let mut command = Command::new(self.program_at(program));
        command.current_dir(&self.root).args(arguments).stdin(Stdio::null());
        let line = command_line(&command);
        println!("$ {line}");

        let output = command.output().map_err(|error| format!("`{line}` could not be run: {error}"))?;
        let printed = String::from_utf8_lossy(&output.stdout).into_owned();
        if !output.status.success() {
            return Err(format!("`{line}` failed\n{printed}{}", String::from_utf8_lossy(&output.stderr)));
        }
        Ok(printed)
    }
}

/// Checks samples of the licences in the release folder and in an unpacked archive of `raftlab`.
fn require_licences(dist: &Path, archive: &Path) -> Outcome {
    for folder in [dist, archive] {
        require_texts(&folder.join("LICENSE-MIT"), &["Permission is hereby granted"])?;
        require_texts(&folder.join("LICENSE-APACHE"), &["Apache License"])?;
    }

    let page_samples = ["\nleptos 0.", "Greg Johnston", "\nwasm-bindgen 0.", "\nminiz_oxide 0."];
    require_texts(&dist.join(licences::ALL), &page_samples)?;
    let editor_file = files::below(dist).into_iter().find(|file| file.ends_with("program/dist/licences.txt"));
    require_texts(&editor_file.ok_or("the editor has no licences")?, &["@codemirror/view", "Marijn Haverbeke"])?;

    require_texts(&archive.join("licences-of-the-page.txt"), &page_samples)?;
    // The allocator is a C library with a licence of its own, and the tables of encodings have one, too.
    require_texts(&archive.join(licences::ALL), &["\nclap 4.", "Microsoft Corporation, Daan Leijen", "WHATWG"])
}

/// Fails unless a file contains each of these texts.
fn require_texts(file: &Path, texts: &[&str]) -> Outcome {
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

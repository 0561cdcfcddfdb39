//! The Rust programs that the user docs of a release show. They are taken from its files unchanged, built with the
//! libraries of today, and run.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};

use super::with_forward_slashes;
use crate::run::{Outcome, cargo, command, output_of, root, run, target_dir};
use crate::{files, native};

/// The last election and the digest that the program of `raft-sim` printed in each release.
const SIMULATED: [&str; 2] = ["S1 becomes the leader of term 2", "digest 3eb5424bc71392d6"];

/// The versions of the other crates with which a release has built `kv_store`, where releases differ.
pub struct Libraries {
    pub base64: &'static str,
    pub postcard: &'static str,
}

/// Tests the programs of the release with this number, which is unpacked in this folder.
pub fn test(release: &Path, number: &str, libraries: Libraries) -> Outcome {
    let package = release.join("programs");
    write_package(release, number, &package, libraries)?;

    let mut build = cargo();
    // With the profile and the folder of the other parts, cargo can reuse their dependencies.
    build.current_dir(&package).args(["build", "--quiet", "--profile", native::profile(), "--target-dir"]);
    run(build.arg(target_dir()))?;

    // This program asserts its own result.
    run(&mut command(program("core")))?;

    let story = output_of(&mut command(program("sim"))).ok_or("the program of raft-sim has failed")?;
    if !SIMULATED.iter().all(|line| story.contains(line)) {
        return Err(format!("the program of raft-sim prints another run:\n{story}"));
    }

    test_store(&package.join("cluster"))
}

/// Returns the path of a built program.
fn program(name: &str) -> PathBuf {
    native::folder().join(format!("documented-{name}{EXE_SUFFIX}"))
}

fn write_package(release: &Path, number: &str, package: &Path, Libraries { base64, postcard }: Libraries) -> Outcome {
    // As in a doctest, the statements of this README are the body of `main`.
    let statements = rust_block(&release.join("core/raft/README.md"))?;
    files::write(&package.join("core.rs"), format!("fn main() {{\n{statements}}}\n"))?;
    files::write(&package.join("sim.rs"), rust_block(&release.join("core/sim/README.md"))?)?;

    let today = with_forward_slashes(root());
    // Without the version, cargo would take the programs of another release with the same libraries for these.
    let manifest = format!(
        r#"package = {{ name = "documented", version = "{number}", edition = "2024" }}
workspace = {{}}
profile = {{ dev = {{ debug = false }}, checked = {{ inherits = "dev" }} }}
bin = [
    {{ name = "documented-core", path = "core.rs" }},
    {{ name = "documented-sim", path = "sim.rs" }},
    {{ name = "documented-store", path = "../core/raft/examples/kv_store/main.rs" }},
]

[dependencies]
raft-core = {{ path = "{today}/core/raft", features = ["serde"] }}
raft-sim = {{ path = "{today}/core/sim" }}
base64 = "{base64}"
crc32fast = "1"
mio = {{ version = "1", features = ["net", "os-poll"] }}
postcard = {{ version = "{postcard}", default-features = false, features = ["alloc"] }}
serde = {{ version = "1", features = ["derive"] }}
serde_json = "1"
"#
    );
    files::write(&package.join("Cargo.toml"), manifest)?;
    files::copy(&root().join("Cargo.lock"), &package.join("Cargo.lock"))
}

/// Returns the first Rust program of a Markdown file.
fn rust_block(file: &Path) -> Outcome<String> {
    let text = files::read(file)?;
    let block = text.split_once("```rust\n").and_then(|(_, rest)| rest.split_once("```"));
    block.map(|(code, _)| code.to_owned()).ok_or(format!("{} has no Rust program", file.display()))
}

/// Starts the three servers of `kv_store`, writes a key, kills a server and reads the key.
fn test_store(folder: &Path) -> Outcome {
    let store = |arguments: &[&str]| {
        let mut store = command(program("store"));
        store.arg(folder).args(arguments);
        store
    };

    let mut servers = vec![];
    for id in ["1", "2", "3"] {
        let server = store(&["serve", id]).stdout(Stdio::null()).spawn();
        servers.push(Server(server.map_err(|error| format!("kv_store: {error}"))?));
    }

    // A client retries until the servers have a leader.
    run(&mut store(&["put", "x", "stored"]))?;
    servers.pop();
    match output_of(&mut store(&["get", "x"])) {
        Some(value) if value.trim() == "stored" => Ok(()),
        other => Err(format!("kv_store has read {other:?} instead of the written value")),
    }
}

/// A process that is killed with this value.
struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        // An error only means that it has ended already.
        self.0.kill().and_then(|()| self.0.wait()).ok();
    }
}

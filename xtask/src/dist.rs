//! `cargo xtask dist`: builds the folder for a web server. It works under any path.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use crate::parts::{self, Build};
use crate::run::{Outcome, cargo, cargo_home, command, in_parallel, output_of, root, run, target_dir};
use crate::tools::PAGE_TARGET;
use crate::{files, licences, node, one_file, split, tools};

/// The profile of the released module, as in `www/index.html`.
pub const PROFILE: &str = "wasm-release";

/// The compiler flags of the released module.
const FLAGS: [&str; 3] = [
    // These flags replace those of `.cargo/config.toml`, which has the reason for this one.
    "--cfg=erase_components",
    // A function with one caller stays a function, which compresses better.
    // Small functions are inlined as usual.
    "-Cllvm-args=-inline-instr-cost=400",
    // The splitter follows the relocations.
    "-Clink-arg=--emit-relocs",
];

/// Builds the page, splits its module, and adds the pages of the scenarios, the manual, the list of files for use
/// without a network, compressed copies, and the page as one file.
pub fn dist() -> Outcome {
    // These commands are created first, so that a missing tool shows before the long build.
    let mut add_chunks = release_script("xtask/split/main.mjs")?;
    let mut trunk = tools::trunk()?;
    let folder = root().join("dist");
    files::remove(&folder)?;

    // The linker of each module uses one processor, so the page and the workers are built at the same time.
    let mut compile_page = page_compiler();
    let prepare_tools_and_workers = || {
        split::splitter()?;
        Ok((tools::mdbook()?, parts::prepare(Build::Release)?))
    };
    let ((), (mdbook, bindgen)) = in_parallel(|| run(&mut compile_page), prepare_tools_and_workers)?;

    // Trunk only copies the assets here, so its hook `cargo page-parts` is replaced with a harmless `cargo version`.
    trunk.env("CARGO_ALIAS_PAGE_PARTS", "version");
    run(trunk.args(["build", "--release", "--dist", "dist"]).arg(page_without_code()?))?;
    parts::write_simulator(Build::Release, &bindgen, &folder)?;
    parts::write_editor(&folder)?;
    licences::write_for_page(&folder)?;

    let linked = target_dir().join(PAGE_TARGET).join(PROFILE).join("playground.wasm");
    run(add_chunks.arg(split::split(&linked, &bindgen)?))?;
    one_file::compress(&own_modules(&folder))?;

    // Minify first, so that the copies which `packed.mjs` makes for hosts without CORS are minified too. `still.mjs`
    // then records the static HTML that is shown while the page loads.
    run(&mut release_script("xtask/terse.mjs")?)?;
    run(&mut release_script("xtask/packed.mjs")?)?;
    run(&mut release_script("xtask/still.mjs")?)?;
    // Link previews, oEmbed and the manual's examples need the full URL of the page.
    let public_url = env::var("PLAYGROUND_URL").unwrap_or_default();
    run(release_script("xtask/publish/main.mjs")?.arg(&public_url))?;
    run(release_script("xtask/manual/main.mjs")?.arg(mdbook).arg(&public_url))?;
    // The service worker has the checksums of the files, so no later step may change one.
    run(&mut release_script("xtask/offline.mjs")?)?;
    run(&mut release_script("xtask/compress.mjs")?)?;

    // The page loads this file only to save a run in it, so the service worker does not keep it.
    one_file::write(&folder, &folder.join(one_file::NAME))?;

    println!("Done. Upload the whole folder {} to your host.", folder.display());
    Ok(())
}

/// Returns the chunks and the workers' module, which `www/loader/packing.mjs` unpacks. QuickJS loads its own module.
fn own_modules(page: &Path) -> Vec<PathBuf> {
    let is_own_module = |path: &PathBuf| files::has_extension(path, "wasm") && !path.ends_with("quickjs.wasm");
    files::below(page).into_iter().filter(is_own_module).collect()
}

/// A Node.js command that runs a script on the folder `dist`. The first lines of each script say what it does.
fn release_script(script: &str) -> Outcome<Command> {
    let mut node = node::for_release()?;
    node.args([script, "dist"]);
    Ok(node)
}

/// A cargo command that compiles the page into one module, ready to be split.
fn page_compiler() -> Command {
    let flags: Vec<String> = FLAGS.map(str::to_owned).into_iter().chain(path_flags()).collect();
    let mut cargo = cargo();
    cargo.args(["build", "--quiet", "--package", "raft-web", "--bin", "playground", "--target", PAGE_TARGET]);
    cargo.args(["--profile", PROFILE, "--features", "split"]).env("CARGO_ENCODED_RUSTFLAGS", encoded(&flags));
    cargo
}

/// Writes a copy of `www/index.html` without its Rust crate, because trunk cannot split a module. Returns its path.
fn page_without_code() -> Outcome<PathBuf> {
    let source = root().join("www/index.html");
    let html = fs::read_to_string(&source).map_err(files::at(&source))?;
    let lines: Vec<&str> = html.lines().filter(|line| !line.contains(r#"rel="rust""#)).collect();

    // Trunk reads the paths of the assets relative to this file.
    let copy = root().join("target/release-page.html");
    files::write(&copy, lines.join("\n").replace(r#" href=""#, r#" href="../www/"#))?;
    Ok(copy)
}

/// Flags in the form of `CARGO_ENCODED_RUSTFLAGS`, in which a path can have a space.
pub fn encoded(flags: &[String]) -> String {
    flags.join("\u{1f}")
}

/// Flags that remove the folders of this machine from the messages of panics. The module becomes smaller, and the same
/// on each machine.
pub fn path_flags() -> Vec<String> {
    let mut folders = vec![root().to_owned()];
    let sysroot = output_of(command("rustc").args(["--print", "sysroot"]));
    folders.extend(sysroot.map(|path| Path::new(path.trim()).join("lib/rustlib/src/rust")));

    let registries = fs::read_dir(cargo_home().join("registry/src"));
    folders.extend(registries.into_iter().flatten().flatten().map(|entry| entry.path()));

    folders.iter().map(|folder: &PathBuf| format!("--remap-path-prefix={}=", folder.display())).collect()
}

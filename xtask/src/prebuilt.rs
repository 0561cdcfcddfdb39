//! Tools as their makers have built them: an archive of a release on GitHub, fetched with `curl` and opened with `tar`.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::Path;

use crate::files;
use crate::run::{Outcome, command, output_of};
use crate::tools::version;

/// The address of trunk for this machine.
pub fn trunk(version: &str) -> Option<String> {
    let (platform, ending) = (platform()?, if cfg!(windows) { "zip" } else { "tar.gz" });
    Some(format!("https://github.com/trunk-rs/trunk/releases/download/v{version}/trunk-{platform}.{ending}"))
}

/// The address of wasm-bindgen for this machine: the one from which trunk downloads it.
pub fn wasm_bindgen(version: &str) -> Option<String> {
    let platform = platform()?.replace("aarch64-unknown-linux-musl", "aarch64-unknown-linux-gnu");
    let release = format!("https://github.com/rustwasm/wasm-bindgen/releases/download/{version}");
    Some(format!("{release}/wasm-bindgen-{version}-{platform}.tar.gz"))
}

fn platform() -> Option<String> {
    let system = match OS {
        "linux" => "unknown-linux-musl",
        "macos" => "apple-darwin",
        "windows" => "pc-windows-msvc",
        _ => return None,
    };
    Some(format!("{ARCH}-{system}"))
}

/// Puts a program of an archive into a folder. Returns false, and leaves no program there, if the archive cannot be had
/// or its program does not run here with the wanted version.
pub fn download(address: &str, program: &str, wanted: &str, folder: &Path) -> bool {
    let (file, scratch) = (format!("{program}{EXE_SUFFIX}"), folder.join("download"));
    let outcome = unpack(address, &scratch).and_then(|()| {
        let found = files::below(&scratch).into_iter().find(|path| path.ends_with(&file));
        let runs = found.filter(|path| version(command(path).arg("--version")).as_deref() == Some(wanted));
        files::copy(&runs.ok_or("its archive has no program that runs on this machine")?, &folder.join(&file))
    });
    // This only saves space. A failure does not matter.
    _ = files::remove(&scratch);
    match &outcome {
        Ok(()) => println!("Downloaded {program} {wanted}."),
        Err(reason) => println!("No prebuilt {program} {wanted}: {reason}."),
    }
    outcome.is_ok()
}

fn unpack(address: &str, folder: &Path) -> Outcome {
    let archive = folder.join("archive");
    files::create_folder_of(&archive)?;
    let mut curl = command("curl");
    // A network that drops packets delays the build by seconds, and not for ever.
    curl.args(["--fail", "--silent", "--location", "--connect-timeout", "5", "--speed-time", "20", "--output"]);
    output_of(curl.arg(&archive).arg(address)).ok_or_else(|| format!("curl cannot fetch {address}"))?;
    output_of(command("tar").current_dir(folder).args(["-xf", "archive"])).ok_or("tar cannot open its archive")?;
    Ok(())
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt;

    use super::*;
    use crate::run::find;

    #[test]
    fn only_a_program_that_runs_with_the_wanted_version_is_taken() {
        if find("curl").is_none() {
            return eprintln!("skipped: this machine has no curl");
        }
        let place = std::env::temp_dir().join(format!("prebuilt-{}", std::process::id()));
        let program = place.join("tool-1.2-linux/tool");
        files::write(&program, "#!/bin/sh\necho tool 1.2\n").expect("a temporary file");
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("our own file");
        output_of(command("tar").current_dir(&place).args(["-czf", "tool.tar.gz", "tool-1.2-linux"])).expect("tar");
        let (bin, address) = (place.join("bin"), |name| format!("file://{}/{name}", place.display()));

        assert!(!download(&address("missing.tar.gz"), "tool", "1.2", &bin));
        assert!(!download(&address("tool-1.2-linux/tool"), "tool", "1.2", &bin), "no archive");
        assert!(!download(&address("tool.tar.gz"), "tool", "1.3", &bin), "another version");
        assert!(files::inside(&bin).is_empty());
        assert!(download(&address("tool.tar.gz"), "tool", "1.2", &bin));
        assert_eq!(files::inside(&bin), [bin.join("tool")]);
        assert_eq!(version(&mut command(bin.join("tool"))).as_deref(), Some("1.2"));
        files::remove(&place).expect("our own folder");
    }
}

//! Tools as their makers have built them: an archive of a release on GitHub, fetched with `curl` and opened with `tar`.
//!
//! An archive is opened only if it has the SHA-256 that the same release publishes.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::Path;

use sha2::{Digest, Sha256};

use crate::files;
use crate::run::{Outcome, command, output_of};
use crate::tools::version;

const SHA256_HEX_DIGITS: usize = 64;

/// An archive of a release.
pub struct Archive {
    url: String,
    /// The checksum is in a file with the archive's name and this further extension.
    checksum_extension: &'static str,
}

/// The archive of trunk for this machine.
pub fn trunk(version: &str) -> Option<Archive> {
    let platform = platform()?;
    let ending = if cfg!(windows) { "zip" } else { "tar.gz" };
    let url = format!("https://github.com/trunk-rs/trunk/releases/download/v{version}/trunk-{platform}.{ending}");
    Some(Archive { url, checksum_extension: "sha256" })
}

/// The archive of wasm-bindgen for this machine: the one that trunk would download.
pub fn wasm_bindgen(version: &str) -> Option<Archive> {
    let platform = platform()?.replace("aarch64-unknown-linux-musl", "aarch64-unknown-linux-gnu");
    let release = format!("https://github.com/wasm-bindgen/wasm-bindgen/releases/download/{version}");
    let url = format!("{release}/wasm-bindgen-{version}-{platform}.tar.gz");
    Some(Archive { url, checksum_extension: "sha256sum" })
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

impl Archive {
    /// Puts a program of the archive into a folder. Returns false, and leaves no program there, if the archive cannot
    /// be fetched or verified, or if its program does not run here with the wanted version.
    pub fn install(&self, program: &str, wanted: &str, folder: &Path) -> bool {
        let outcome = self.try_install(program, wanted, folder);
        match &outcome {
            Ok(()) => println!("Downloaded {program} {wanted}, and verified its SHA-256."),
            Err(reason) => println!("No prebuilt {program} {wanted}: {reason}."),
        }
        outcome.is_ok()
    }

    fn try_install(&self, program: &str, wanted: &str, folder: &Path) -> Outcome {
        let bytes = self.verified_bytes()?;
        let scratch = folder.join("download");
        let outcome = unpack(&bytes, &scratch).and_then(|()| copy_program(program, wanted, &scratch, folder));

        // This only saves space. A failure does not matter.
        _ = files::remove(&scratch);
        outcome
    }

    fn verified_bytes(&self) -> Outcome<Vec<u8>> {
        let checksum_url = format!("{}.{}", self.url, self.checksum_extension);
        let line = String::from_utf8_lossy(&fetch(&checksum_url)?).to_lowercase();
        // The name of the archive can follow the digits.
        let published = line.split_whitespace().next().filter(|digits| digits.len() == SHA256_HEX_DIGITS);
        let published = published.ok_or_else(|| format!("{checksum_url} contains no SHA-256"))?;

        let bytes = fetch(&self.url)?;
        let actual = sha256(&bytes);
        if actual != published {
            return Err(format!("{} has the SHA-256 {actual}, but its release publishes {published}", self.url));
        }
        Ok(bytes)
    }
}

/// The SHA-256 in hexadecimal digits.
fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

fn fetch(url: &str) -> Outcome<Vec<u8>> {
    let mut curl = command("curl");
    // A network that drops packets delays the build by seconds, and not for ever.
    curl.args(["--fail", "--silent", "--location", "--connect-timeout", "5", "--speed-time", "20"]);
    curl.args(["--proto-redir", "=https", url]);

    match curl.output() {
        Ok(output) if output.status.success() => Ok(output.stdout),
        _ => Err(format!("curl cannot fetch {url}")),
    }
}

fn unpack(archive: &[u8], folder: &Path) -> Outcome {
    // An interrupted installation can have left another program here.
    files::remove(folder)?;
    files::write(&folder.join("archive"), archive)?;
    output_of(command("tar").current_dir(folder).args(["-xf", "archive"])).ok_or("tar cannot open its archive")?;
    Ok(())
}

/// Copies a program from an unpacked archive into a folder, if it runs here and has the wanted version.
fn copy_program(program: &str, wanted: &str, unpacked: &Path, folder: &Path) -> Outcome {
    let file = format!("{program}{EXE_SUFFIX}");
    if let Some(path) = files::below(unpacked).iter().find(|path| path.ends_with(&file))
        && version(command(path).arg("--version")).as_deref() == Some(wanted)
    {
        return files::copy(path, &folder.join(&file));
    }
    Err("its archive has no program that runs on this machine".into())
}

#[cfg(all(test, unix))]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;
    use std::os::unix::fs::PermissionsExt;
    use std::path::PathBuf;
    use std::{fs, thread};

    use super::*;
    use crate::run::find;

    /// Serves the files of a folder on this machine, and returns the server's URL.
    fn serve(folder: PathBuf) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let url = format!("http://{}", listener.local_addr().expect("its address"));
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let request: String = lines.take_while(|line| !line.is_empty()).collect();
                let name = request.split([' ', '/']).nth(2).unwrap_or_default();
                _ = stream.write_all(&match fs::read(folder.join(name)) {
                    Ok(body) => [b"HTTP/1.0 200 OK\r\n\r\n", &body[..]].concat(),
                    Err(_) => b"HTTP/1.0 404 Not Found\r\n\r\n".to_vec(),
                });
            }
        });
        url
    }

    #[test]
    fn a_download_runs_only_with_its_published_checksum_and_stays_only_with_the_wanted_version() -> Outcome {
        if find("curl").is_none() {
            eprintln!("skipped: this machine has no curl");
            return Ok(());
        }
        let folder = std::env::temp_dir().join(format!("prebuilt-{}", std::process::id()));
        let [program, has_run, bin, packed, checksum_file] =
            ["tool-1.2/tool", "has-run", "bin", "tool.tgz", "tool.tgz.sha256"].map(|name| folder.join(name));
        files::write(&program, format!("#!/bin/sh\ntouch '{}'\necho tool 1.2\n", has_run.display()))?;
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("our own file");
        output_of(command("tar").current_dir(&folder).args(["-czf", "tool.tgz", "tool-1.2"])).expect("tar");
        let bytes = fs::read(&packed).expect("the archive");
        let checksum = sha256(&bytes);
        let archive = Archive { url: format!("{}/tool.tgz", serve(folder.clone())), checksum_extension: "sha256" };
        let check_refused = |wanted, reason: &str| {
            let error = archive.try_install("tool", wanted, &bin).expect_err(reason);
            assert!(error.contains(reason), "{error}");
            assert!(files::inside(&bin).is_empty(), "{reason}");
        };

        check_refused("1.2", "cannot fetch");
        let of_no_bytes = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        for (published, reason) in [("", "no SHA-256"), ("<!doctype html>", "no SHA-256"), (of_no_bytes, &checksum)] {
            files::write(&checksum_file, published)?;
            check_refused("1.2", reason);
        }
        assert!(!has_run.exists(), "a program ran without its checksum");

        // The forms in which trunk and wasm-bindgen publish their checksums.
        for published in [format!("{checksum}\n"), format!("{checksum}  gh-release/tool.tgz\n")] {
            files::write(&checksum_file, published)?;
            check_refused("1.3", "no program that runs");
            assert!(archive.install("tool", "1.2", &bin) && has_run.exists());
            assert_eq!(files::inside(&bin), [bin.join("tool")]);
            files::remove(&bin)?;
        }

        files::write(&packed, "no archive")?;
        files::write(&checksum_file, sha256(b"no archive"))?;
        check_refused("1.2", "tar cannot open");
        files::remove(&folder)
    }
}

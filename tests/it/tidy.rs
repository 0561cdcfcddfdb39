//! Rules for every file of the repository.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::golden;

/// The root of the repository.
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").canonicalize().expect("the root of the tree")
}

/// The text of a file.
pub fn text(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The files directly in a folder, in order. Hidden ones are not ours, such as the `.DS_Store` of macOS.
pub fn files_in(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(root().join(folder)).expect("a folder").map(|entry| entry.expect("an entry"));
    let visible = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut files: Vec<PathBuf> = visible.map(|entry| entry.path()).filter(|path| path.is_file()).collect();
    files.sort();
    files
}

/// Every file under a folder with one of these endings: its path from the root, and its text.
pub fn files(folder: &str, endings: &[&str]) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut folders = vec![root().join(folder)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder").map(|entry| entry.expect("an entry").path()) {
            let name = entry.file_name().expect("a name").to_string_lossy().into_owned();
            if entry.is_dir() {
                // What tools make is not ours.
                if !["target", "dist", "node_modules", ".git"].contains(&name.as_str()) {
                    folders.push(entry);
                }
            } else if endings.iter().any(|ending| name.ends_with(ending)) {
                let path = entry.strip_prefix(root()).expect("below the root").to_string_lossy();
                // The tests compare these paths with text, also on Windows.
                found.push((path.replace('\\', "/"), fs::read_to_string(&entry).expect("a text")));
            }
        }
    }
    found.sort();
    assert!(!found.is_empty(), "{folder} has files with {endings:?}");
    found
}

/// The lines of code of a file, with their numbers: no comments, nothing of its tests.
pub fn code(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut lines = (1..).zip(text.lines());
    let mut code = Vec::new();
    while let Some((number, line)) = lines.next() {
        if let Some(indent) = line.strip_suffix("#[cfg(test)]").filter(|indent| indent.trim().is_empty()) {
            skip_item(&mut lines.by_ref().map(|(_, line)| line), indent);
        } else if !line.trim().starts_with("//") {
            code.push((number, line.trim()));
        }
    }
    code.into_iter()
}

/// Skips an item, a field or a statement. rustfmt starts its first and its last line at the same column.
fn skip_item<'a>(lines: &mut impl Iterator<Item = &'a str>, indent: &str) {
    let mut outer =
        lines.filter_map(|line| line.strip_prefix(indent)).filter(|line| !line.starts_with([' ', '/', '#']));
    if outer.find(|line| line.ends_with([';', ',', '{', '}'])).is_some_and(|line| line.ends_with('{')) {
        outer.find(|line| ["}", "};"].contains(line));
    }
}

#[test]
fn only_the_items_of_tests_are_no_code() {
    let text = "#[cfg(test)]\nmod tests;\nfn a() {\n    #[cfg(test)]\n    count();\n    b();\n}\n\
                #[cfg(test)]\nmod more {\n    fn c() {\n    }\n}\nfn d() {}";
    assert_eq!(Vec::from_iter(code(text)), [(3, "fn a() {"), (6, "b();"), (7, "}"), (13, "fn d() {}")]);
}

/// The same, with each `use` of several lines as one.
fn statements(text: &str) -> Vec<(usize, String)> {
    let mut all: Vec<(usize, String)> = Vec::new();
    for (number, line) in code(text) {
        match all.last_mut() {
            Some((_, open)) if open.contains("use ") && !open.contains(';') => open.push_str(line),
            _ => all.push((number, line.to_owned())),
        }
    }
    all
}

fn is_test(path: &str) -> bool {
    path.ends_with("/tests.rs") || path.contains("/tests/")
}

/// The folders of the simulator's crates, each with the crates of the project that it may use besides the protocols.
const LAYERS: [(&str, &[&str]); 9] = [
    ("scenario", &[]),
    ("engine", &["scenario"]),
    ("picture", &["scenario", "engine"]),
    ("explain", &["scenario", "engine", "picture"]),
    ("explore", &["scenario", "engine", "explain"]),
    ("suite", &["scenario", "engine", "explain"]),
    ("traces", &["scenario", "engine"]),
    ("classroom", &["scenario", "engine", "picture", "explain"]),
    ("sim", &["scenario", "engine", "explain", "explore", "suite", "traces", "classroom"]),
];

/// The source files of the simulator's crates.
pub fn simulator() -> Vec<(String, String)> {
    LAYERS.iter().flat_map(|(folder, _)| files(&format!("core/{folder}/src"), &[".rs"])).collect()
}

/// Files of the crates that may know no clock, no chance and no world outside.
fn core() -> Vec<(String, String)> {
    let mut all = files("core/raft/src", &[".rs"]);
    all.extend(files("core/paxos/src", &[".rs"]));
    all.extend(simulator());
    all.retain(|(path, _)| !is_test(path));
    all
}

/// Fails with the list of findings, if there are any.
#[track_caller]
pub fn nothing(found: Vec<String>) {
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
fn every_source_file_opens_with_a_module_doc() {
    let all = ["core", "web", "tests", "xtask", "bench"].iter().flat_map(|folder| files(folder, &[".rs"]));
    nothing(all.filter(|(_, text)| !text.starts_with("//! ")).map(|(path, _)| path).collect());
}

/// A file that implements the paper names its sections. The exceptions are the contract, the notes, the view for
/// pictures, the copying of fields and the collections.
#[test]
fn every_file_of_the_protocol_names_its_sections() {
    let without = ["fields.rs", "compact.rs", "step.rs", "note.rs", "rules.rs", "view.rs"];
    let mut found = Vec::new();
    for (path, text) in files("core/raft/src", &[".rs"]) {
        let doc: String = text.lines().take_while(|line| line.starts_with("//!")).collect();
        if !doc.contains('§') && !doc.contains("Figure") && !without.iter().any(|file| path.ends_with(file)) {
            found.push(path);
        }
    }
    nothing(found);
}

#[test]
fn the_core_knows_no_clock_no_chance_no_float_and_no_std() {
    let forbidden = [
        "std::",
        "HashMap",
        "HashSet",
        "RandomState",
        "Instant",
        "SystemTime",
        "getrandom",
        "thread_rng",
        "println!",
        "f32",
        "f64",
    ];
    let mut found = Vec::new();
    for (path, text) in core() {
        for (number, line) in code(&text) {
            let words: Vec<&str> = line.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
            for word in forbidden {
                let there = if word.ends_with([':', '!']) { line.contains(word) } else { words.contains(&word) };
                // No run depends on a position in a picture.
                if there && !(word == "f64" && path.starts_with("core/picture/")) {
                    found.push(format!("{path}:{number}: {word}"));
                }
            }
        }
    }
    for (path, text) in core().iter().filter(|(path, _)| path.ends_with("/lib.rs")) {
        assert!(text.contains("#![no_std]"), "{path}");
    }
    nothing(found);
}

/// An `expect` states what cannot be otherwise; an `unwrap` says nothing.
#[test]
fn nothing_is_unwrapped_outside_tests() {
    let mut found = Vec::new();
    for (path, text) in ["core", "web", "xtask", "bench"].iter().flat_map(|folder| files(folder, &[".rs"])) {
        if !is_test(&path) {
            let lines = code(&text).filter(|(_, line)| line.contains(".unwrap()"));
            found.extend(lines.map(|(number, line)| format!("{path}:{number}: {line}")));
        }
    }
    nothing(found);
}

/// The layer of a folder of the page. A folder without a fixed layer is a feature.
fn layer(folder: &str) -> usize {
    match folder {
        "host" | "signal" | "dom" | "text" => 0,
        "drawing" => 1,
        "state" => 2,
        "components" => 3,
        "app" => 5,
        _ => 4,
    }
}

/// The folders that the code of a file imports from: the names after `crate::`.
fn imported(code: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (at, _) in code.match_indices("crate::") {
        let rest = &code[at + "crate::".len()..];
        let listed = rest.strip_prefix('{');
        let mut depth = 0;
        let end = listed.unwrap_or(rest).find(|c: char| {
            depth += i32::from(c == '{') - i32::from(c == '}');
            if listed.is_some() { depth < 0 } else { !c.is_alphanumeric() && c != '_' }
        });
        let names = &listed.unwrap_or(rest)[..end.unwrap_or_default()];
        let mut depth = 0;
        let first = names.split_inclusive([',', '{', '}']).filter(|part| {
            let outside = depth == 0;
            depth += i32::from(part.ends_with('{')) - i32::from(part.ends_with('}'));
            outside
        });
        let name = |part: &str| part.trim().split([':', ',', ' ']).next().unwrap_or_default().to_owned();
        found.extend(first.map(name).filter(|name| !name.is_empty()));
    }
    found
}

#[test]
fn imports_are_found_alone_and_in_lists() {
    let of = |code: &str| imported(code).into_iter().collect::<Vec<_>>().join(" ");
    assert_eq!(of("use crate::dom::{browser, scheduler};"), "dom");
    assert_eq!(
        of("use crate::{highlights, state::{time, quiz::Halt}, why};\nlet n = crate::ring::view::N;"),
        "highlights ring state why"
    );
}

#[test]
fn the_page_imports_only_from_the_layers_below() {
    let mut found = Vec::new();
    for (path, text) in files("web/src", &[".rs"]).into_iter().filter(|(path, _)| !is_test(path)) {
        let Some((own, _)) = path.trim_start_matches("web/src/").split_once('/') else { continue };
        for (number, line) in statements(&text) {
            for other in imported(&line) {
                let below = layer(&other) < layer(own) || layer(&other) == 0 && layer(own) == 0;
                if other != own && !below {
                    found.push(format!("{path}:{number}: `{own}` may not import from `{other}`; see ARCHITECTURE.md"));
                }
            }
        }
    }
    nothing(found);
}

#[test]
fn the_state_of_the_page_has_no_views() {
    let has_view = |text: &str| code(text).any(|(_, line)| line.contains("view! {"));
    let with_views = files("web/src/state", &[".rs"]).into_iter().filter(|(_, text)| has_view(text));
    nothing(with_views.map(|(path, _)| format!("{path}: a shared view belongs in web/src/components")).collect());
}

/// The tests run the real state, so all that it asks of a browser goes through `web/src/host`.
#[test]
fn the_state_of_the_page_names_no_browser() {
    let forbidden = ["target_arch", "wasm_bindgen", "web_sys", "js_sys", "leptos", "crate::dom"];
    let mut found = Vec::new();
    for (path, text) in files("web/src/state", &[".rs"]) {
        let lines = code(&text).filter(|(_, line)| forbidden.iter().any(|word| line.contains(word)));
        found.extend(lines.map(|(number, line)| format!("{path}:{number}: {line}")));
    }
    nothing(found);
}

#[test]
fn the_state_of_the_page_is_grouped_by_subject() {
    let paths = files("web/src/state", &[".rs"]).into_iter().map(|(path, _)| path);
    let at_top: Vec<String> = paths.filter(|path| !path.trim_start_matches("web/src/state/").contains('/')).collect();
    assert!(at_top.len() <= 20, "move some of these into a group: {at_top:?}");
}

#[test]
fn no_file_speaks_of_a_machine_or_is_left_unfinished() {
    let forbidden = ["/work/", "/root/", "/home/", "TODO", "FIXME", "dbg!("];
    let mut found = Vec::new();
    for (path, text) in files(".", &[".rs", ".css", ".js", ".mjs", ".toml", ".md", ".html", ".raft", ".txt"]) {
        if path != "tests/it/tidy.rs" {
            let words = forbidden.iter().filter(|word| text.contains(**word));
            found.extend(words.map(|word| format!("{path}: {word}")));
        }
    }
    nothing(found);
}

/// Safari before 26.2 ignores the shorthand if it has more than the kind of line.
#[test]
fn a_text_decoration_with_several_values_uses_longhands() {
    let mut found = Vec::new();
    for (path, text) in files("www", &[".css"]) {
        let values = text.split("text-decoration:").skip(1).filter_map(|rest| rest.split([';', '}']).next());
        found.extend(values.filter(|value| value.trim().contains(' ')).map(|value| format!("{path}:{value}")));
    }
    nothing(found);
}

#[test]
fn every_package_has_the_licence_of_the_workspace() {
    assert!(text("Cargo.toml").contains("license = \"MIT OR Apache-2.0\""));
    assert!(text("LICENSE-MIT").contains("Permission is hereby granted"));
    assert!(text("LICENSE-APACHE").contains("Apache License"));
    let packages = files(".", &["Cargo.toml"]).into_iter().filter(|(_, text)| text.contains("[package]"));
    nothing(packages.filter(|(_, text)| !text.contains("license.workspace = true")).map(|(path, _)| path).collect());
}

/// A package contains only files of its own folder.
#[test]
fn a_published_crate_includes_no_file_of_another_folder() {
    let mut found = Vec::new();
    let sources = ["raft", "paxos", "library", "cli"].map(|name| files(&format!("core/{name}/src"), &[".rs"]));
    for (path, text) in [sources.concat(), simulator()].concat() {
        // `core/engine/src/a/b.rs` is 2 folders below its crate.
        let depth = path.matches('/').count() - 2;
        let included = text.split("include_str!(").chain(text.split("include_bytes!(")).skip(1);
        let files = included.filter_map(|rest| rest.split('"').nth(1));
        found.extend(files.filter(|file| file.matches("../").count() > depth).map(|file| format!("{path}: {file}")));
    }
    nothing(found);
}

/// The lines of one section of a `Cargo.toml`.
fn section(manifest: &str, name: &str) -> Vec<String> {
    let lines = text(manifest).lines().map(String::from).collect::<Vec<_>>();
    let inside = lines.iter().skip_while(|line| **line != format!("[{name}]")).skip(1);
    inside.take_while(|line| !line.starts_with('[')).filter(|line| !line.is_empty()).cloned().collect()
}

/// The crates use each other as the picture in ARCHITECTURE.md shows, and the core needs nobody.
#[test]
fn dependencies_run_one_way() {
    assert_eq!(section("core/raft/Cargo.toml", "dependencies"), ["serde = { workspace = true, optional = true }"]);
    let others = [
        "libm",
        "miniz_oxide",
        "base64",
        "csv-core",
        "html-escape",
        "time",
        "serde",
        "serde-json-core",
        "serde_json",
        "percent-encoding",
        "once_cell",
    ];
    for (folder, below) in LAYERS {
        for line in section(&format!("core/{folder}/Cargo.toml"), "dependencies") {
            let name = line.split([' ', '.']).next().expect("a name");
            let is_below = name.strip_prefix("raft-sim-").is_some_and(|name| below.contains(&name));
            assert!(
                is_below || ["raft-core", "raft-paxos"].contains(&name) || others.contains(&name),
                "{folder}: {name}"
            );
        }
    }
    for (path, text) in core() {
        for web in ["wasm_bindgen", "web_sys", "js_sys", "leptos"] {
            assert!(!text.contains(web), "{path} knows of {web}");
        }
    }
}

/// The tool and the crate of wasm-bindgen must be one version: it is named for each in one place,
/// and these agree with what is locked.
#[test]
fn versions_of_tools_are_named_once_and_agree() {
    let lock = text("Cargo.lock");
    let package = lock.split("[[package]]").find(|package| package.contains("name = \"wasm-bindgen\"\n"));
    let locked = package.and_then(|package| package.split("version = \"").nth(1)?.split('"').next());
    let locked = locked.expect("the page links wasm-bindgen");
    assert!(text("Cargo.toml").contains(&format!("wasm-bindgen = \"={locked}\"")), "the crate is pinned to {locked}");
    assert!(text("xtask/src/bindgen.rs").contains(&format!("VERSION: &str = \"{locked}\"")), "the tool has {locked}");
    let elsewhere = files(".", &[".toml", ".mjs", ".md", ".html", "run"]).into_iter();
    let elsewhere = elsewhere.filter(|(path, text)| path != "Cargo.toml" && text.contains(locked));
    nothing(elsewhere.map(|(path, _)| path).collect());
    let rust =
        text("Cargo.toml").split("rust-version = \"").nth(1).expect("a version").split('"').next().map(String::from);
    let channel = text("rust-toolchain.toml");
    assert!(channel.contains(&format!("channel = \"{}", rust.expect("a version"))), "one version of Rust");
}

/// Otherwise, a change to a helper of the tests could change a release.
#[test]
fn the_scripts_of_the_release_load_nothing_from_the_tests() {
    let scripts = files("xtask", &[".js", ".mjs"]).into_iter();
    nothing(scripts.filter(|(_, text)| text.contains("tests/")).map(|(path, _)| path).collect());
}

/// The folder of the shipped scenarios.
const SCENARIOS: &str = "core/library/scenarios/";

/// A scenario that nobody can find is not shipped.
#[test]
fn every_shipped_scenario_is_on_the_shelf() {
    let shelf = text("core/library/src/scenarios.rs");
    let listed = |path: &str| shelf.contains(&path.replace(SCENARIOS, "\"../scenarios/"));
    nothing(files(SCENARIOS, &[".raft"]).into_iter().map(|(path, _)| path).filter(|path| !listed(path)).collect());
}

/// Each scenario asks its reader a question. A scenario with a bug also explains the rule, and marks the violation on
/// the timeline.
#[test]
fn every_shipped_scenario_asks_its_reader() {
    let mut missing = Vec::new();
    for (path, text) in files(SCENARIOS, &[".raft"]) {
        let wanted: &[&str] = match path.trim_start_matches(SCENARIOS).split_once('/') {
            None => &["ask"],
            Some(("bugs", _)) => &["about", "ask", "mark"],
            _ => &[],
        };
        let lacks = wanted.iter().filter(|word| !text.contains(&format!("\n{word} ")));
        missing.extend(lacks.map(|word| format!("{path}: {word}")));
    }
    nothing(missing);
}

/// The variants of an enum, from its source.
fn variants(path: &str, name: &str) -> Vec<String> {
    let source = text(path);
    let body = source.split(&format!("pub enum {name} {{\n")).nth(1).expect("the enum");
    let body = body.split("\n}\n").next().expect("its end");
    let own = body.lines().filter(|line| line.starts_with("    ") && !line.starts_with("     "));
    let names = own.map(|line| line.trim_start().chars().take_while(|c| c.is_ascii_alphanumeric()).collect::<String>());
    let names: Vec<String> = names.filter(|name| !name.is_empty()).collect();
    assert!(names.len() > 1, "{name} has variants");
    names
}

/// Every decision, with every reason that there is for it, and everything else that a transcript
/// can tell, is told in some golden script, and so was read by a person.
#[test]
fn everything_that_can_be_told_is_told_in_a_golden_script() {
    let note = |name| variants("core/raft/src/note.rs", name);
    let mut wanted: BTreeSet<String> = note("Note").into_iter().collect();
    for (decision, reasons) in [
        ("RefusesVote", "VoteRefusal"),
        ("WouldNotVote", "VoteRefusal"),
        ("Campaigns", "Cause"),
        ("HearsRefusal", "VoteRefusal"),
        ("RefusesAppend", "AppendRefusal"),
        ("StepsDown", "StepDown"),
        ("NotCommitted", "NotYet"),
        ("RefusesChange", "NoChange"),
    ] {
        wanted.extend(note(reasons).into_iter().map(|reason| format!("{decision}/{reason}")));
    }
    wanted.extend(variants("core/paxos/src/note.rs", "Note"));
    wanted.extend(variants("core/engine/src/world/event_log.rs", "What"));
    // After a rejection because of its old term, the candidate adopts the newer term and is no longer a candidate.
    wanted.remove("HearsRefusal/StaleTerm");
    // A server that hears from a leader ignores vote requests and sends no rejection. A pre-vote does not use the
    // vote of a term.
    wanted.remove("RefusesVote/HearsLeader");
    wanted.remove("WouldNotVote/AlreadyVoted");
    // In the scenario language, joint consensus always ends by itself.
    wanted.remove("RefusesChange/NotJoint");
    // This needs more than a million entries. A test in `narration/stalls.rs` has a lower limit.
    wanted.remove("RefusesLoad");
    // Golden scripts run no programs.
    wanted.remove("Notes");
    wanted.remove("GivesUp");
    // Only a wrong rule sends so many messages.
    wanted.remove("DropsSurplus");
    // Golden scripts have no violation and no failed expectation.
    wanted.remove("Violates");
    wanted.remove("Fails");
    // A script executes each step after the previous one, so no step is late.
    wanted.remove("Late");
    let seen = golden::seen();
    nothing(wanted.into_iter().filter(|name| !seen.contains(name)).collect());
}

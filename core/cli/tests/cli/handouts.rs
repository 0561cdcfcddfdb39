//! The laws of what a teacher hands out: it has no sample solution, and no link to the answer of its last question.

use std::fmt::Write as _;
use std::fs;

use raft_sim_engine::world::rng::Chance;
use raft_sim_explain::export::link_in;

use crate::raftlab;

const VIEWS: [&str; 8] = ["spacetime", "log", "ring", "rows", "history", "metrics", "moving", "moving-rows"];

/// Returns what a command prints, and then the files that it writes. A word `FOLDER` stands for a new folder.
fn outputs(command: &str, input: &str) -> Vec<String> {
    let folder = tempfile::tempdir().expect("a folder");
    let page = folder.path().join("page.html");
    fs::write(&page, "<meta name=\"raft-run\" content=\"\">").expect("a file");
    let out = folder.path().join("out");

    let words = command.split(' ').map(|word| match word {
        "FOLDER" => out.to_str().expect("a plain path"),
        "PAGE" => page.to_str().expect("a plain path"),
        _ => word,
    });
    let answer = raftlab(&Vec::from_iter(words), input);
    assert_eq!(answer.code, 0, "{command}: {}\n{input}", answer.err);

    let mut files: Vec<_> = fs::read_dir(out).into_iter().flatten().map(|file| file.expect("a file").path()).collect();
    files.sort();
    [answer.out].into_iter().chain(files.iter().map(|file| fs::read_to_string(file).expect("a text"))).collect()
}

#[test]
fn each_form_of_an_exercise_is_that_of_its_file_without_the_sample_solution() {
    let mut commands = ["link -", "link - --at 300ms", "export - --as html --page PAGE"].map(String::from).to_vec();
    let formats = "mermaid plantuml shiviz transcript json trace figure report".split(' ');
    commands.extend(formats.map(|format| format!("export - --as {format}")));
    commands.extend(VIEWS.map(|view| format!("export - --as svg --view {view} --to 60ms")));
    commands.extend(["slides", "frames --to 20ms"].map(|format| format!("export - --as {format} --out FOLDER")));

    for seed in 0..effort::runs(40) {
        let chance = &mut Chance::new(seed);
        let (goal, solution) = chance.pick(&[
            ("S2 is down", "crash S2"),
            ("C1 got ok", "write x=1"),
            ("leader and not one leader", "isolate leader"),
        ]);
        let (given, steps) = chance.pick(&[
            (1, "when leader stop Go."),
            (2, "at 0ms timeout S1\nwhen leader note Go."),
            (2, "when leader\nafter 1ms stop Go."),
        ]);
        let task = format!("raft 1\nservers 3\nseed {seed}\ngoal {goal} within 2s\ngiven {given}\n{steps}\n");
        let file = format!("{task}after {}ms {solution}\nnote Like this.\n", 1 + chance.below(20));

        for command in &commands {
            assert!(outputs(command, &file) == outputs(command, &task), "{command}\n{file}");
        }

        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("exercise.raft");
        fs::write(&path, &file).expect("a file");
        let verdict = |handed_in: &str| raftlab(&["grade", &path.to_string_lossy(), "-"], handed_in).out;
        assert!(verdict(&file).starts_with("solved"), "{file}");
        assert!(verdict(&outputs("link -", &file)[0]).starts_with("not-reached"), "{file}");
    }
}

#[test]
fn a_written_answer_is_a_sample_solution_even_without_steps() {
    let task = "raft 1\ngoal no leader\ngiven 1\nwhen leader ask text \"Why?\"";
    for command in ["link -", "export - --as report", "export - --as html --page PAGE"] {
        assert!(outputs(command, &format!("{task} = Its timer")) == outputs(command, task), "{command}");
    }
}

#[test]
fn a_picture_has_its_link_unless_its_last_stop_is_a_question() {
    const STOPS: u64 = 3;
    for seed in 0..effort::runs(40) {
        let chance = &mut Chance::new(seed);
        // The second stop of one story differs from the first, so that each story has both kinds.
        let first_asks = chance.once_in(2);
        let asks = [first_asks, !first_asks, chance.once_in(2)];
        let mut story = String::from("raft 1\nservers 3\nat 0ms timeout S1\n");
        for (stop, asks) in (1..).zip(asks) {
            let text = if asks { "ask \"Who leads?\" (S1) S2\nbecause It was first." } else { "stop Look." };
            writeln!(story, "at {}ms {text}", 10 * stop).expect("a string");
        }
        let link = outputs("link -", &story).remove(0);

        for (stop, asks) in (1..=STOPS).zip(asks) {
            let at_stop = format!("export {}&stop={stop}", link.trim());
            let mut commands = VIEWS.map(|view| format!("{at_stop} --as svg --view {view}")).to_vec();
            commands.push(format!("export - --as svg --view ring --to {}ms", 10 * stop + chance.below(10)));
            commands.push(format!("export - --as figure --stops 1-{stop}"));
            commands.push(format!("{at_stop} --as frames --slower 1 --out FOLDER"));

            for command in commands {
                let outputs = outputs(&command, &story);
                let pictures = Vec::from_iter(outputs.iter().filter(|output| output.contains("<svg")));
                assert!(!pictures.is_empty(), "{command}");
                assert!(pictures.iter().all(|svg| link_in(svg.as_bytes()).is_none() == asks), "{command}\n{story}");
            }
        }
    }
}

//! Command lines and their meaning.

use clap::parser::ValueSource;

use super::*;

/// Returns the command with the arguments that it gets, then the options without effect.
/// A `_` in the line is a space within a word.
fn meaning(line: &str) -> String {
    let words = line.split_whitespace().map(|word| OsString::from(word.replace('_', " ")));
    let (matches, unused) = match parse(std::iter::once("raftlab".into()).chain(words)) {
        Ok(parsed) => parsed,
        Err(error) => return format!("{:?}", error.kind()),
    };
    let Some((name, given)) = matches.subcommand() else { return "no command".to_owned() };
    let mut meaning = name.to_owned();
    for argument in Arguments::command().find_subcommand(name).expect("it was matched").get_arguments() {
        let id = argument.get_id().as_str();
        if given.value_source(id) == Some(ValueSource::CommandLine) {
            let values = given.get_raw(id).into_iter().flatten().map(|value| value.to_string_lossy());
            meaning += &format!(" {id}={}", values.collect::<Vec<_>>().join("|"));
        }
    }
    if unused.is_empty() { meaning } else { format!("{meaning}; without effect: {}", unused.join(" ")) }
}

#[test]
fn old_command_lines_keep_their_meaning() {
    let found = LINES.iter().map(|(line, expected)| (line, expected, meaning(line)));
    let wrong = found.filter(|(_, expected, found)| found != *expected);
    let wrong: Vec<String> = wrong.map(|(line, _, found)| format!("raftlab {line}\n    {found}")).collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

const LINES: &[(&str, &str)] = &[
    ("", "no command"),
    ("help", "DisplayHelp"),
    ("--help", "DisplayHelp"),
    ("-h", "DisplayHelp"),
    ("--json", "no command"),
    ("--until 5s", "no command"),
    ("--version", "DisplayVersion"),
    ("-V", "DisplayVersion"),
    ("run --version F", "DisplayVersion"),
    ("run --help", "DisplayHelp"),
    ("--until 5s --help", "DisplayHelp"),
    ("check F", "check files=F"),
    ("check F G H", "check files=F|G|H"),
    ("check --json F", "check files=F json=true"),
    ("--csv check F --until 1s", "check files=F; without effect: --csv --until 1s"),
    ("check -- F", "check files=F"),
    ("-- check F", "check files=F"),
    ("check -- --odd", "check files=--odd"),
    ("run F", "run file=F"),
    ("run F --state", "run file=F state=true"),
    ("run --state --until 50ms F", "run file=F until=50ms state=true"),
    ("--until 50ms run F", "run file=F until=50ms"),
    ("--until=50ms run F", "run file=F until=50ms"),
    ("--until 50ms --state run F", "run file=F until=50ms state=true"),
    ("run --until=50ms F", "run file=F until=50ms"),
    ("run --until 1s --until 2s F", "run file=F until=2s"),
    ("run F --all --all", "run file=F all=true"),
    ("run --until-true S1_is_leader F", "run file=F until_true=S1 is leader"),
    ("run --metrics --from 1s --until 2s F", "run file=F until=2s from=1s metrics=true"),
    ("--metrics run --state F", "run file=F state=true metrics=true; without effect: --state"),
    ("run F G", "TooManyValues"),
    ("run -", "run file=-"),
    ("run #s2.x", "run file=#s2.x"),
    ("run -- F", "run file=F"),
    (
        "run --as svg --view ring --to 2s --slower 3 --format x --out y --csv --json --until 1s F",
        "run file=F until=1s json=true csv=true; without effect: --as svg --view ring --to 2s --slower 3 --format x --csv",
    ),
    ("why F why_is_nobody_leader?", "why file=F question=why is nobody leader?"),
    ("why F why is nobody leader --at 5ms --json", "why file=F question=why|is|nobody|leader at=5ms json=true"),
    ("--at 5ms --json why F why is nobody leader?", "why file=F question=why|is|nobody|leader? at=5ms json=true"),
    ("grade F #s2.x #s2.y", "grade exercise=F solutions=#s2.x|#s2.y"),
    ("grade --csv F -", "grade exercise=F solutions=- csv=true"),
    ("--csv grade F G", "grade exercise=F solutions=G csv=true"),
    ("export F --as svg", "export file=F format=svg"),
    ("export --as svg --view log --to 1.2s F", "export file=F format=svg view=log to=1.2s"),
    ("--as svg export F --from 1s --at 2s", "export file=F format=svg from=1s to=2s"),
    ("export F --as frames --out -pictures --slower 8", "export file=F format=frames slower=8"),
    ("trace F", "trace files=F"),
    ("trace F --format jsonl --json", "trace files=F format=jsonl json=true"),
    ("format F", "format file=F"),
    ("format --all - G", "TooManyValues"),
    ("link --at 1s F", "link file=F at=1s"),
    ("--at 1s link F", "link file=F at=1s"),
    ("text #s2.x", "text link=#s2.x"),
    ("text s2.x", "text link=s2.x"),
    ("explore", "explore"),
    ("explore --events 3M --jobs 2", "explore events=3M jobs=2"),
    ("explore --bug double-vote --bug no-noop --seeds 0..20", "explore bugs=double-vote|no-noop seeds=0..20"),
    (
        "explore --from - --goal S2_is_leader --budget 2_crashes,_1_drop",
        "explore from=- goal=S2 is leader budget=2 crashes, 1 drop",
    ),
    ("explore --table --json --seeds 0..1 --each 2k", "explore seeds=0..1 each=2k json=true table=true"),
    ("explore --merge --json F G", "explore json=true merge=true files=F|G"),
    ("explore --merge F --events 1", "explore events=1 merge=true files=F; without effect: --events"),
    ("explore --blind --time 1s --cpu 1s", "explore time=1s cpu=1s blind=true"),
    ("--until 5s explore --seeds 0..1", "explore seeds=0..1; without effect: --until 5s"),
    ("--json explore --seeds 0..1", "explore seeds=0..1 json=true"),
    ("-- explore", "explore"),
    ("--seeds 0..1 explore --jobs 1", "explore seeds=0..1 jobs=1"),
    ("run", "MissingRequiredArgument"),
    ("run F --seeds 0..1 --jobs 2 --json", "run file=F seeds=0..1 jobs=2 json=true"),
    (
        "run F --seeds 0..1 --csv --json --state",
        "run file=F state=true seeds=0..1 json=true csv=true; without effect: --state --json",
    ),
    ("run F --seeds 0..1 --until-true leader", "ArgumentConflict"),
    ("run F --seeds 9..3", "ValueValidation"),
    ("run F --metrics --csv", "run file=F metrics=true csv=true"),
    (
        "run F --jobs 2 --url=https://example.org/",
        "run file=F jobs=2 url=https://example.org/; without effect: --jobs --url",
    ),
    ("explore --until 5s", "UnknownArgument"),
    ("explore F", "MissingRequiredArgument"),
    ("runn F", "InvalidSubcommand"),
    ("--untl 5s run F", "UnknownArgument"),
];

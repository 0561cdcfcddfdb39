//! Parses the command line with clap, reports options that have no effect, and improves clap's errors.

mod arrange;
#[cfg(test)]
mod tests;
mod wildcards;

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command, CommandFactory, FromArgMatches};

use crate::output::note;
use crate::{Arguments, export};
use arrange::arrange;

/// The most valid values that an error message lists.
const MAX_LISTED_VALUES: usize = 12;

/// The largest edit distance at which a word counts as a typo of another.
const MAX_TYPO_DISTANCE: usize = 2;

/// Reads the command line. Exits if it is wrong or asks for help.
pub fn read(line: impl Iterator<Item = OsString>) -> Arguments {
    let line = if cfg!(windows) { wildcards::expand(&Arguments::command(), line) } else { line.collect() };
    let (matches, unused) = parse(line.into_iter()).unwrap_or_else(|error| error.exit());
    if !unused.is_empty() {
        note(format!("without effect here: {}", unused.join(" ")));
    }
    Arguments::from_arg_matches(&matches).unwrap_or_else(|error| error.exit())
}

/// Returns the arguments and the options without effect.
fn parse(line: impl Iterator<Item = OsString>) -> Result<(ArgMatches, Vec<String>), clap::Error> {
    let mut program = Arguments::command();
    let (line, mut unused) = arrange(&program, line);
    let command_name = line.iter().find_map(|token| Some(program.find_subcommand(token)?.get_name().to_owned()));
    let matches =
        program.try_get_matches_from_mut(line).map_err(|error| improve_error(error, &mut program, command_name))?;

    if let Some((name, given)) = matches.subcommand() {
        let command = program.find_subcommand(name).expect("clap found it");
        for arg in command.get_arguments() {
            let id = arg.get_id().as_str();
            if is_given(given, id) && !has_effect(name, id, given) {
                unused.extend(long_name(arg));
            }
        }
    }
    Ok((matches, unused))
}

/// Returns false for an argument that is absent or only has its default.
fn is_given(given: &ArgMatches, id: &str) -> bool {
    given.value_source(id) == Some(ValueSource::CommandLine)
}

fn long_name(arg: &Arg) -> Option<String> {
    arg.get_long().map(|long| format!("--{long}"))
}

/// Returns true if an argument has an effect together with the others. Its id is the name of its field.
///
/// This table only causes a note, so it must follow what each command's `run` does.
fn has_effect(command: &str, id: &str, given: &ArgMatches) -> bool {
    use export::Format::{Figure, Frames, Html, Mermaid, Plantuml, Report, Slides, Svg, Trace, Transcript};

    let has = |id| is_given(given, id);
    let exports = |formats: &[export::Format]| given.get_one("format").is_some_and(|format| formats.contains(format));
    let view_is = |test: fn(export::SvgView) -> bool| given.get_one("view").is_some_and(|view| test(*view));
    match (command, id) {
        ("run", "state" | "all") if has("seeds") => false,
        ("run", "json") if has("seeds") => !has("csv"),
        ("run", "from") if has("seeds") => true,
        ("run", "jobs" | "url") => has("seeds"),
        ("run", "csv") => has("seeds") || has("metrics") || has("writes"),
        ("run", "state") => !has("metrics") && !has("json"),
        ("run", "json") => !has("metrics"),
        ("run", "all") => !has("metrics") && !has("json") && !has("state"),
        ("run", "from") => !has("state") || has("metrics") || has("json"),

        ("grade", "json") => !has("csv"),

        ("export", "stops") if exports(&[Svg]) => view_is(|view| matches!(view, export::SvgView::Embed)),
        ("export", "view") => exports(&[Svg]),
        ("export", "slower") if exports(&[Svg]) => view_is(export::SvgView::is_animated),
        ("export", "slower") => exports(&[Frames]),
        ("export", "all") => exports(&[Mermaid, Plantuml, Transcript]),
        ("export", "from") if exports(&[Svg]) => view_is(export::SvgView::has_start),
        ("export", "from") => !exports(&[Trace, Slides, Figure, Report]),
        ("export", "page") => exports(&[Html]),
        ("export", "to") => !exports(&[Figure]),
        ("export", "stops") => exports(&[Figure]),
        ("export", "url") => exports(&[Svg, Figure, Frames, Slides]),

        ("explore", "merge" | "files" | "json") => true,
        ("explore", "bugs" | "from") => !has("merge") && !has("table"),
        ("explore", _) => !has("merge"),
        _ => true,
    }
}

/// Drops a long list of valid values, suggests the nearest command or option, and explains a surplus argument.
fn improve_error(mut error: clap::Error, program: &mut Command, command_name: Option<String>) -> clap::Error {
    if let Some(ContextValue::Strings(values)) = error.get(ContextKind::ValidValue)
        && values.len() > MAX_LISTED_VALUES
    {
        error.remove(ContextKind::ValidValue);
    }

    // For a command, our suggestion replaces that of clap.
    if let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidSubcommand) {
        let names = program.get_subcommands().map(Command::get_name).map(str::to_owned);
        if let Some(name) = nearest(word, names) {
            suggest(&mut error, ContextKind::SuggestedSubcommand, ContextValue::Strings(vec![name]));
        }
        return error;
    }

    let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidArg).cloned() else { return error };
    let Some(command) = command_name.and_then(|name| program.find_subcommand_mut(name)) else { return error };
    if error.kind() == ErrorKind::UnknownArgument && !word.starts_with('-') {
        return surplus_argument_error(command, &word);
    }

    // For an option, a suggestion of clap stays.
    if error.get(ContextKind::SuggestedArg).is_none()
        && let Some(option) = nearest(&word, command.get_arguments().filter_map(long_name))
    {
        suggest(&mut error, ContextKind::SuggestedArg, ContextValue::String(option));
    }
    error
}

fn surplus_argument_error(command: &mut Command, word: &str) -> clap::Error {
    let text = match command.get_name() {
        "test" if std::path::Path::new(word).is_dir() => {
            format!("write `--lab` before the folder of a lab: raftlab test --lab {word}")
        }
        "test" => format!("write `--` before your program: raftlab test -- {word} …"),
        name => format!("'{word}' is one too many for `raftlab {name}`: use one command for each"),
    };
    command.error(ErrorKind::TooManyValues, text)
}

/// Sets the suggestion of an error, and removes clap's other tips.
fn suggest(error: &mut clap::Error, kind: ContextKind, suggestion: ContextValue) {
    error.remove(ContextKind::Suggested);
    error.insert(kind, suggestion);
}

/// Returns the candidate that a mistyped word most likely means. Clap misses swapped letters, as in `--ulr`.
fn nearest(word: &str, candidates: impl Iterator<Item = String>) -> Option<String> {
    let (distance, nearest) = candidates.map(|candidate| (strsim::osa_distance(word, &candidate), candidate)).min()?;
    (distance <= MAX_TYPO_DISTANCE).then_some(nearest)
}

//! The command line before clap reads it.

#[cfg(test)]
mod tests;

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command, CommandFactory, FromArgMatches};

use crate::output::note;
use crate::{Arguments, export};

/// The most valid values that an error message lists.
const MOST_LISTED: usize = 12;

/// Reads the command line. Exits if it is wrong or asks for help.
pub fn read(line: impl Iterator<Item = OsString>) -> Arguments {
    let (matches, unused) = parse(line).unwrap_or_else(|error| error.exit());
    if !unused.is_empty() {
        note(format!("without effect here: {}", unused.join(" ")));
    }
    Arguments::from_arg_matches(&matches).unwrap_or_else(|error| error.exit())
}

/// Returns the arguments and the options without effect.
fn parse(line: impl Iterator<Item = OsString>) -> Result<(ArgMatches, Vec<String>), clap::Error> {
    let mut program = Arguments::command();
    let (line, mut unused) = arrange(&program, line);
    let name = line.iter().find_map(|token| Some(program.find_subcommand(token)?.get_name().to_owned()));
    let matches = program.try_get_matches_from_mut(line).map_err(|error| explain(error, &mut program, name))?;
    if let Some((name, given)) = matches.subcommand() {
        let command = program.find_subcommand(name).expect("clap found it");
        let is_unused = |arg: &&Arg| !has_effect(name, arg.get_id().as_str(), given);
        unused.extend(
            command.get_arguments().filter(is_unused).filter_map(Arg::get_long).map(|long| format!("--{long}")),
        );
    }
    Ok((matches, unused))
}

/// Returns true if an argument has an effect together with the others. An argument that is not given needs none.
fn has_effect(command: &str, argument: &str, given: &ArgMatches) -> bool {
    let has = |id| given.value_source(id) == Some(ValueSource::CommandLine);
    let exports = |formats: &[export::Format]| given.get_one("format").is_some_and(|format| formats.contains(format));
    use export::Format::{Figure, Frames, Json, Mermaid, Plantuml, Slides, Svg, Trace, Transcript};
    !has(argument)
        || match (command, argument) {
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
            ("export", "view") => exports(&[Svg]),
            ("export", "slower") => exports(&[Svg, Frames]),
            ("export", "all") => exports(&[Mermaid, Plantuml, Transcript]),
            ("export", "from") => !exports(&[Trace, Slides, Figure]),
            ("export", "to") => !exports(&[Figure]),
            ("export", "stops") => exports(&[Figure]),
            ("export", "url") => exports(&[Svg, Figure, Frames, Slides]),
            ("export", "json") => !has("format") || exports(&[Json]),
            ("explore", "merge" | "files" | "json") => true,
            ("explore", "bugs" | "from") => !has("merge") && !has("table"),
            ("explore", _) => !has("merge"),
            _ => true,
        }
}

/// Makes long errors of clap shorter, adds the nearest word where clap finds none, and names the mistake where a command
/// gets one more file.
fn explain(mut error: clap::Error, program: &mut Command, name: Option<String>) -> clap::Error {
    if matches!(error.get(ContextKind::ValidValue), Some(ContextValue::Strings(all)) if all.len() > MOST_LISTED) {
        error.remove(ContextKind::ValidValue);
    }
    if let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidSubcommand) {
        let names = program.get_subcommands().map(Command::get_name);
        let near = nearest(word, names.map(str::to_owned)).map(|name| ContextValue::Strings(vec![name]));
        // The nearest word is better than the one that clap finds.
        if near.is_some() {
            error.remove(ContextKind::SuggestedSubcommand);
        }
        suggest(&mut error, ContextKind::SuggestedSubcommand, near);
        return error;
    }
    let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidArg).cloned() else { return error };
    let Some(command) = name.and_then(|name| program.find_subcommand_mut(name)) else { return error };
    if error.kind() == ErrorKind::UnknownArgument && !word.starts_with('-') {
        let text = match command.get_name() {
            "test" if std::path::Path::new(&word).is_dir() => {
                format!("write `--lab` before the folder of a lab: raftlab test --lab {word}")
            }
            "test" => format!("write `--` before your program: raftlab test -- {word} …"),
            name => format!("'{word}' is one too many for `raftlab {name}`: use one command for each"),
        };
        return command.error(ErrorKind::TooManyValues, text);
    }
    let options = command.get_arguments().filter_map(Arg::get_long).map(|long| format!("--{long}"));
    suggest(&mut error, ContextKind::SuggestedArg, nearest(&word, options).map(ContextValue::String));
    error
}

/// Adds the nearest word to an error without one, in place of the other advice.
fn suggest(error: &mut clap::Error, kind: ContextKind, nearest: Option<ContextValue>) {
    if let Some(nearest) = nearest.filter(|_| error.get(kind).is_none()) {
        error.remove(ContextKind::Suggested);
        error.insert(kind, nearest);
    }
}

/// Returns the word with the fewest different letters. Clap does not find words with swapped letters, such as `--ulr`.
fn nearest(word: &str, words: impl Iterator<Item = String>) -> Option<String> {
    let distances = words.map(|other| (strsim::osa_distance(word, &other), other));
    distances.filter(|(distance, _)| *distance <= 2).min().map(|(_, other)| other)
}

/// A part of a command line: a word, or an option with its value.
struct CommandLinePart {
    /// `--until`; `None` for a word.
    option: Option<String>,
    tokens: Vec<OsString>,
}

/// Returns the command line in clap's order, and the parts without effect.
///
/// Options may stand before the command: `raftlab --until 50ms run FILE`. An option of another command has no effect,
/// because scripts may contain it. Only `explore` and `test` do not share their options.
fn arrange(program: &Command, line: impl IntoIterator<Item = OsString>) -> (Vec<OsString>, Vec<String>) {
    let mut line = line.into_iter();
    let mut front = Vec::from_iter(line.next());
    let mut parts = split(program, line);
    let place = parts.iter().position(|part| part.option.is_none());
    let name = place.map(|place| parts.remove(place).tokens).unwrap_or_default();
    let command = name.first().and_then(|name| program.find_subcommand(name));
    let (mut behind, mut unused) = (Vec::new(), Vec::new());
    let shares = |command: &&Command| !["explore", "test"].contains(&command.get_name());
    for (nth, part) in parts.into_iter().enumerate() {
        let has = |command: &Command| part.option.as_deref().is_some_and(|option| find(command, option).is_some());
        let leads = place.is_none_or(|place| nth < place);
        let ignores = leads || command.as_ref().is_some_and(shares);
        let to = match part.option.as_deref() {
            None | Some("--") => &mut behind,
            Some(_) if command.is_some_and(has) => &mut behind,
            Some(_) if has(program) => &mut front,
            Some(_) if ignores && program.get_subcommands().filter(shares).any(has) => &mut unused,
            Some(_) if leads => &mut front,
            Some(_) => &mut behind,
        };
        to.extend(part.tokens);
    }
    front.extend(name.into_iter().chain(behind));
    (front, unused.iter().map(|token| token.to_string_lossy().into_owned()).collect())
}

/// Splits a command line into words and options with their values.
fn split(program: &Command, line: impl Iterator<Item = OsString>) -> Vec<CommandLinePart> {
    let (mut line, mut parts, mut only_words) = (line.peekable(), Vec::new(), false);
    while let Some(mut token) = line.next() {
        let text = token.to_string_lossy().into_owned();
        if only_words || !text.starts_with('-') || text == "-" {
            parts.push(CommandLinePart { option: None, tokens: vec![token] });
            continue;
        }
        only_words = text == "--";
        let (option, value) = text.split_once('=').map_or((&*text, None), |(option, value)| (option, Some(value)));
        let known =
            find(program, option).or_else(|| program.get_subcommands().find_map(|command| find(command, option)));
        let mut tokens = Vec::new();
        if let Some(arg) = known.filter(|arg| value.is_none() && arg.get_action().takes_values()) {
            if !arg.is_require_equals_set() {
                tokens.extend(line.next());
            } else if let Some(address) = line.next_if(|next| is_address(&next.to_string_lossy())) {
                token.push("=");
                token.push(address);
            }
        }
        tokens.insert(0, token);
        parts.push(CommandLinePart { option: Some(option.to_owned()), tokens });
    }
    parts
}

/// Returns true if a word is the value of `--url`, and not the scenario. A link has a `#`.
fn is_address(word: &str) -> bool {
    word.contains("://") && !word.contains('#')
}

/// Finds an option of a command by its name: `--until` or `-V`.
fn find<'a>(command: &'a Command, option: &str) -> Option<&'a Arg> {
    command.get_arguments().find(|arg| match option.strip_prefix("--") {
        Some(long) => arg.get_long() == Some(long) || arg.get_all_aliases().is_some_and(|all| all.contains(&long)),
        None => arg.get_short().is_some_and(|short| option.chars().eq(['-', short])),
    })
}

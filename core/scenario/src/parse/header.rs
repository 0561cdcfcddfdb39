//! The parser of the header: servers and clients, initial settings, and initial disks.
//!
//! The header is read twice. Any line may name a server that a later line defines, so [`names`] first collects the
//! roster. Then the rows of [`HEADER`] parse each line in order.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, ServerId, Term};

use self::ParseHeader::{Once, Repeated};
use super::{Statement, at_start, is_trigger, lines, predicate, with_found, within};
use crate::ast::{Goal, Scenario, Site, Start};
use crate::budget::Budget;
use crate::bugs::Bug;
use crate::error::Problem;
use crate::exercise::{Demand, Given};
use crate::lex::{Line, Result, Roster, Word};
use crate::operation::Operation;
use crate::presets::{PRESETS, Preset};
use crate::programs::extra_check::ExtraCheck;
use crate::protocol::Protocol;
use crate::settings::parse::parse_set;
use crate::two_protocols::FIXED_MEMBERS;
use crate::units::named;
use crate::{MAX_CLIENTS, MAX_GOALS, MAX_LOG, MAX_NUMBER, MAX_SERVERS, MAX_STEPS, MAX_TEXT, MAX_TITLE, MAX_WORD};
use crate::{budget, rule};

type ParseLine = fn(&mut Scenario, &mut Line<'_>) -> Result<()>;

/// The parser of a line of the header, and how often that line may occur.
#[derive(Clone, Copy)]
pub(crate) enum ParseHeader {
    Once(ParseLine),
    Repeated(ParseLine),
}

/// The maximum length of a language code.
const MAX_LANG: usize = 35;

/// All statements of the header in canonical order.
pub(crate) const HEADER: &[Statement<ParseHeader>] = &[
    Statement {
        word: "raft",
        takes: "1",
        does: "The version of the scenario language. This is the first line of every scenario.",
        example: "raft 1",
        parse: Once(|_, line| line.count("a version").map(drop)),
    },
    Statement {
        word: "title",
        takes: "TEXT",
        does: "The title, on one line.",
        example: "title A leader counts only entries of its own term",
        parse: Once(|scenario, line| line.take_text(MAX_TITLE).map(|title| scenario.title = title)),
    },
    Statement {
        word: "about",
        takes: "TEXT",
        does: "The description. Repeat this line for more paragraphs.",
        example: "about Figure 8 of the paper.",
        parse: Repeated(|scenario, line| line.take_text(MAX_TEXT).map(|about| scenario.about.push(about))),
    },
    Statement {
        word: "author",
        takes: "TEXT",
        does: "The author.",
        example: "author A. Reader",
        parse: Once(|scenario, line| line.take_text(MAX_TITLE).map(|author| scenario.author = Some(author))),
    },
    Statement {
        word: "lang",
        takes: "CODE",
        does: "The language of the texts.",
        example: "lang pt-BR",
        parse: Once(lang),
    },
    Statement {
        word: "protocol",
        takes: "raft, or multi-paxos",
        does: "The protocol of the servers. The default is `raft`. docs/paxos.md lists what Multi-Paxos does not have.",
        example: "protocol multi-paxos",
        parse: Once(|_, line| protocol(line).map(drop)),
    },
    Statement {
        word: "servers",
        takes: "N, or S1 S2 …",
        does: "The voting servers, named S1 to S99. The default is 5. Voters, learners and spares together are at most 15.",
        example: "servers 3",
        parse: Once(read_already),
    },
    Statement {
        word: "learners",
        takes: "S6 …",
        does: "Servers that receive the log and count for no majority.",
        example: "learners S6",
        parse: Once(read_already),
    },
    Statement {
        word: "spares",
        takes: "S7 …",
        does: "Running servers outside the cluster. A membership change can add them.",
        example: "spares S7 S8",
        parse: Once(read_already),
    },
    Statement {
        word: "site",
        takes: "NAME S1 S2 …",
        does: "A group of servers, such as a data centre: `crash east` crashes all of them. In `set`, `on east` means its servers or links, and `on east-west` the links between two sites.",
        example: "site east S1 S2",
        parse: Repeated(read_already),
    },
    Statement {
        word: "clients",
        takes: "N",
        does: "The number of clients, 1 to 8. Their names are C1, C2, … The default is 1.",
        example: "clients 2",
        parse: Once(|_, line| {
            line.take();
            Ok(())
        }),
    },
    Statement {
        word: "seed",
        takes: "N",
        does: "The seed of all random numbers in the run: any 64-bit number. The default is 1.",
        example: "seed 7",
        parse: Once(|scenario, line| line.number("a seed", 0, u64::MAX).map(|seed| scenario.seed = seed)),
    },
    Statement {
        word: "preset",
        takes: "NAME",
        does: "The default settings of a real system. `set` lines override them.",
        example: "preset etcd-3.6",
        parse: Once(preset),
    },
    Statement {
        word: "set",
        takes: "NAME VALUE [on S1->S2, S1-S2, S3 or a site]",
        does: "A setting that applies from the start. If a setting occurs twice, the last line counts.",
        example: "set latency 10ms..20ms",
        parse: Repeated(|scenario, line| parse_set(line).map(|sets| scenario.settings.extend(sets))),
    },
    Statement {
        word: "bug",
        takes: "NAME",
        does: "Switches on a bug: the servers break one rule of Raft in this run. docs/injectable-bugs.md lists the names.",
        example: "bug commit-old-term",
        parse: Repeated(bug),
    },
    Statement {
        word: "rule",
        takes: "NAME = EXPRESSION",
        does: "Redefines a rule of Raft for this run, see [Rules](#rules). It has priority over `bug`.",
        example: "rule up-to-date = candidate.index >= voter.index",
        parse: Repeated(rule),
    },
    Statement {
        word: "start",
        takes: "S1 [term N] [vote S2] [log 1 1 2:x=1 …] [commit N]",
        does: "A server's initial disk. `log` lists each entry's term from index 1, optionally with its write: `2:x=1`. `term` defaults to that of the last entry.",
        example: "start S2 term 4 vote S1 log 1 1 2:x=1 4 commit 2",
        parse: Repeated(start),
    },
    Statement {
        word: "goal",
        takes: "PREDICATE [with DEMAND] [within TIME], or rule NAME",
        does: "Makes the scenario an exercise. The reader must reach its goals in order, each within its time limit (default: 60 simulated seconds after the last action) and with its [demand](#demands). `goal rule majority` asks for the expression of that rule.",
        example: "goal leader and not one leader within 5s",
        parse: Repeated(goal),
    },
    Statement {
        word: "allow",
        takes: "N crashes, N drops, …",
        does: "The only faults that the reader may use (default: all). The words are crashes, pauses, drops, duplicates, partitions, clocks, losses (of data on a disk), changes (of the members or the leader), requests (of clients) and steps (all actions together).",
        example: "allow 1 partition, 2 drops",
        parse: Once(allow),
    },
    Statement {
        word: "given",
        takes: "N [DIGEST]",
        does: "The first N steps belong to the exercise, and the others to a solution. By default, all belong to the exercise. The page adds this line at the reader's first change, with a digest of the header and these steps. A run that no longer fits it is no solution.",
        example: "given 2",
        parse: Once(given),
    },
    Statement {
        word: "watch",
        takes: "NAME",
        does: "Adds a check of each answer of your own program, and changes nothing for the simulated servers. docs/test-protocol.md lists the names.",
        example: "watch idle-term",
        parse: Once(watch),
    },
];

fn protocol(line: &mut Line<'_>) -> Result<Protocol> {
    let word = line.want("a protocol such as multi-paxos")?;
    Protocol::find(word.text).ok_or_else(|| line.unknown(word, Problem::Unknown("protocol"), Protocol::NAMES))
}

/// Returns the reason why Multi-Paxos cannot have the line that was just parsed, which starts with `word`.
/// `earlier_settings` is the number of settings before that line.
pub(super) fn refused_by_paxos(scenario: &Scenario, word: &str, earlier_settings: usize) -> Option<&'static str> {
    const RULES: &str = "only the rules of Raft are expressions";
    let new_settings = match word {
        "set" => &scenario.settings[earlier_settings..],
        // A preset inserts its settings at the front.
        "preset" => &scenario.settings[..scenario.settings.len() - earlier_settings],
        "learners" | "spares" => return Some(FIXED_MEMBERS),
        "rule" => return Some(RULES),
        "goal" if !scenario.rules_to_write.is_empty() => return Some(RULES),
        "servers" if scenario.servers.iter().any(|id| u64::from(id.0) > raft_paxos::term::OWNERS) => {
            return Some("only S1 to S15 own terms in Multi-Paxos");
        }
        _ => &[],
    };
    new_settings.iter().find_map(|set| scenario.protocol.refuses_setting(&set.change))
}

fn goal(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    if scenario.goals.len() == MAX_GOALS {
        return Err(line.error_at_start(Problem::TooMany("goals", MAX_GOALS)));
    }
    if line.take_if("rule") {
        return rule_to_write(scenario, line);
    }

    let predicate = predicate::parse_watched(line)?;
    let demand = if line.take_if("with") { Some(demand(line)?) } else { None };
    let within = within(line)?;
    scenario.goals.push(Goal { predicate, demand, within });
    Ok(())
}

fn demand(line: &mut Line<'_>) -> Result<Demand> {
    let word = line.want("a demand such as crash-after-write")?;
    match word.text {
        "crash-after-write" => Ok(Demand::CrashAfterWrite),
        "own-commit" => Ok(Demand::OwnCommit),
        "lost-write" => Ok(Demand::LostWrite),
        "client-entry" => predicate::position(line).map(Demand::ClientEntry),
        _ => Err(line.unknown(word, Problem::Unknown("demand"), Demand::NAMES)),
    }
}

/// Parses `2` or `2 3735928559`.
fn given(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let steps = line.number("a number of steps", 0, MAX_STEPS as u64)? as usize;
    let digest = match line.take_number() {
        Some(word) => Some(line.number_of(word, word.text, "a digest", 0, u32::MAX.into())? as u32),
        None => None,
    };
    scenario.given = Some(Given { steps, digest });
    Ok(())
}

fn watch(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let word = line.want("a check such as idle-term")?;
    let unknown = || line.unknown(word, Problem::Unknown("check"), ExtraCheck::NAMES);
    scenario.watch = Some(ExtraCheck::find(word.text).ok_or_else(unknown)?);
    Ok(())
}

/// Parses the name of a rule that the reader must write.
fn rule_to_write(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let name = line.peek();
    let rule = rule::name(line)?;
    if let Some(name) = name
        && scenario.rules_to_write.contains(&rule)
    {
        return Err(line.error(name, Problem::Twice("the rule")));
    }
    scenario.rules_to_write.push(rule);
    Ok(())
}

fn preset(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let word = line.want("a preset such as etcd-3.6")?;
    let unknown = || line.unknown(word, Problem::Unknown("preset"), PRESETS.iter().map(|preset| preset.name));
    let preset = Preset::find(word.text).ok_or_else(unknown)?;

    scenario.preset = Some(preset.name);
    // At the front, any `set` line overrides them. `refused_by_paxos` and `beside_preset` look for them there.
    scenario.settings.splice(0..0, preset.sets());
    Ok(())
}

/// Parses `2 crashes, 1 partition`. The commas are optional.
fn allow(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let mut budget = Budget::faultless();
    loop {
        let count = line.number(budget::LIMIT, 0, budget::MOST)?;
        let word = line.want(budget::LIMIT)?;
        let kind = word.text.trim_end_matches(',');
        if !budget.allow(kind, count as u16) {
            return Err(with_found(kind, line.unknown(word, Problem::Unknown("limit"), Budget::words())));
        }

        if line.peek().is_none() {
            scenario.allow = Some(budget);
            return Ok(());
        }
    }
}

fn bug(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let word = line.want("a bug such as commit-old-term")?;
    let is_own = |bug: &Bug| Protocol::of_bug(*bug) == scenario.protocol;
    let own_bugs = Bug::of_both_protocols().filter(is_own).map(Bug::name);
    let bug = Bug::find(word.text).ok_or_else(|| line.unknown(word, Problem::Unknown("bug"), own_bugs))?;

    if !is_own(&bug) {
        let reason = if bug.is_of_paxos() { "it needs \"protocol multi-paxos\"" } else { "it is a bug of Raft" };
        return Err(line.error(word, Problem::OtherProtocol(reason)));
    }
    if scenario.bugs.contains(&bug) {
        return Err(line.error(word, Problem::Twice("the bug")));
    }

    scenario.bugs.push(bug);
    Ok(())
}

fn rule(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let name = line.peek();
    let edited = rule::edited_rule(line)?;
    if let Some(name) = name
        && scenario.rules.iter().any(|other| other.rule == edited.rule)
    {
        return Err(line.error(name, Problem::Twice("the rule")));
    }
    scenario.rules.push(edited);
    Ok(())
}

/// Skips the lines with servers and clients, which [`names`] has already read.
fn read_already(_: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    while line.take().is_some() {}
    Ok(())
}

/// Checks the first line, and reads the lines that define servers and clients. Other lines may come before them.
pub(crate) fn names(text: &str) -> Result<Roster> {
    names_of(&lines(text, &Roster::default()).collect::<Vec<_>>())
}

/// Does the same as [`names`] for some lines of a text.
pub(crate) fn names_of(lines: &[Line<'_>]) -> Result<Roster> {
    let statements = || lines.iter().copied().filter_map(|mut line| Some((line.take()?, line)));
    let Some((word, mut line)) = statements().next() else { return Err(at_start(Problem::Opening)) };
    check_opening(word, &mut line)?;

    let header = || statements().take_while(|(word, _)| !is_trigger(word.text));
    let mut names = default_roster();
    let mut given = Vec::new();
    // Each group of lines needs the names of the group before it.
    for group in [&["servers", "clients"][..], &["protocol", "learners", "spares"], &["site"]] {
        for (word, mut line) in header().filter(|(word, _)| group.contains(&word.text)) {
            // There can be many sites, and the second pass refuses a second `protocol`.
            if given.contains(&word.text) && !matches!(word.text, "site" | "protocol") {
                return Err(line.error(word, Problem::Twice("the line")));
            }

            match word.text {
                // A wrong name is reported with the other lines of the header.
                "protocol" => names.protocol = protocol(&mut line).unwrap_or_default(),
                "site" => names.sites.push(site(&mut line, &names)?),
                "servers" => names.servers = parse_servers(&mut line)?,
                "clients" => names.clients = last_number(&mut line, "the number of clients", MAX_CLIENTS)?,
                "learners" => names.learners = new_servers(&mut line, &names)?,
                "spares" => names.spares = new_servers(&mut line, &names)?,
                _ => {}
            }
            given.push(word.text);
        }
    }
    Ok(names)
}

/// Returns the roster of a scenario that defines no servers or clients.
pub(super) fn default_roster() -> Roster {
    let Scenario { servers, clients, .. } = Scenario::default();
    Roster { servers, clients, ..Roster::default() }
}

/// Parses `east S1 S2`.
fn site(line: &mut Line<'_>, names: &Roster) -> Result<Site> {
    const WHAT: &str = "the name of a site: letters, digits and \"_\", such as east";
    let name = line.want(WHAT)?;
    if !is_site_name(name.text) {
        return Err(line.error(name, Problem::Expected(WHAT)));
    }
    if names.sites.iter().any(|site| site.name == name.text) {
        return Err(line.error(name, Problem::Twice("the site")));
    }

    let mut servers = Vec::new();
    loop {
        let (word, server) = line.new_server()?;
        if !names.has_server(server) {
            return Err(line.error(word, Problem::NoServer(server)));
        }
        if servers.contains(&server) || names.sites.iter().any(|site| site.servers.contains(&server)) {
            return Err(line.error(word, Problem::Twice("the server")));
        }

        servers.push(server);
        if line.peek().is_none() {
            compact::sort(&mut servers);
            return Ok(Site { name: String::from(name.text), servers });
        }
    }
}

fn is_site_name(text: &str) -> bool {
    let is_identifier = text.starts_with(char::is_alphabetic) && text.chars().all(|c| c.is_alphanumeric() || c == '_');
    let is_keyword = ["leader", "follower", "all", "majority", "none"].contains(&text);
    let is_server_or_client = named(text, 'S').is_some() || named(text, 'C').is_some();
    is_identifier && !is_keyword && !is_server_or_client && text.chars().count() <= MAX_WORD
}

/// Parses servers that are not `known` yet: `S6 S7`.
fn new_servers(line: &mut Line<'_>, known: &Roster) -> Result<Vec<ServerId>> {
    let mut servers = Vec::new();
    loop {
        let (word, server) = line.new_server()?;
        if servers.contains(&server) || known.has_server(server) {
            return Err(line.error(word, Problem::Twice("the server")));
        }
        if known.count() + servers.len() == MAX_SERVERS {
            return Err(line.error(word, Problem::TooMany("servers", MAX_SERVERS)));
        }

        servers.push(server);
        if line.peek().is_none() {
            compact::sort(&mut servers);
            return Ok(servers);
        }
    }
}

fn check_opening(word: Word<'_>, line: &mut Line<'_>) -> Result<()> {
    if word.text != "raft" {
        return Err(line.error(word, Problem::Opening));
    }

    let version = line.want("the version, as in \"raft 1\",")?;
    if version.text != "1" {
        return Err(with_found(&alloc::format!("raft {}", version.text), line.error(version, Problem::Version)));
    }
    line.end()
}

/// Parses `5` or `S1 S2 S4`.
fn parse_servers(line: &mut Line<'_>) -> Result<Vec<ServerId>> {
    if line.peek().is_some_and(|word| word.text.starts_with('S')) {
        return new_servers(line, &Roster::default());
    }
    last_number(line, "the number of servers", MAX_SERVERS as u32).map(Scenario::first_servers)
}

/// Reads a number from 1 to `max`, which ends the line.
fn last_number(line: &mut Line<'_>, what: &'static str, max: u32) -> Result<u32> {
    let count = line.number(what, 1, max.into())?;
    line.end().map(|()| count as u32)
}

fn lang(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    const WHAT: &str = "the code of a language such as en or pt-BR";
    let word = line.want(WHAT)?;
    let has_valid_characters = word.text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if word.text.len() > MAX_LANG || !has_valid_characters {
        return Err(line.error(word, Problem::Expected(WHAT)));
    }

    scenario.lang = Some(String::from(word.text));
    Ok(())
}

fn start(scenario: &mut Scenario, line: &mut Line<'_>) -> Result<()> {
    let at_server = *line;
    let server = line.server()?;
    if scenario.starts.iter().any(|start| start.server == server) {
        return Err(at_server.error_here(Problem::Twice("the start of")));
    }

    // The parts come in any order, so the term and the commit index are checked against the log afterwards.
    let mut start = Start { server, term: Term(0), vote: None, log: Vec::new(), commit: Index(0) };
    let mut term = None;
    let mut commit = None;
    let mut given = Vec::new();
    while let Some(word) = line.take() {
        if given.contains(&word.text) {
            return Err(line.error(word, Problem::Twice("the word")));
        }
        given.push(word.text);
        match word.text {
            "term" => term = Some(line.count("a term").map(Term)?),
            "vote" if line.take_if("none") => {}
            "vote" => start.vote = Some(line.server()?),
            "log" => log(scenario, line, &mut start)?,
            "commit" => commit = Some((*line, line.count("an index")?)),
            _ => {
                return Err(line.unknown(word, Problem::Unknown("part of a start"), ["term", "vote", "log", "commit"]));
            }
        }
    }

    let last = start.log.last().map_or(Term(0), |(term, _)| *term);
    start.term = term.unwrap_or(last);
    if start.term < last {
        return Err(with_found(&alloc::format!("{last}"), at_server.error_here(Problem::TermAbove)));
    }

    if let Some((at_commit, index)) = commit {
        if index > start.log.len() as u64 {
            return Err(at_commit.error_here(Problem::CommitAbove(start.log.len())));
        }
        start.commit = Index(index);
    }

    scenario.starts.push(start);
    Ok(())
}

/// Parses `1 1 2:x=1`, or an empty log.
fn log(scenario: &Scenario, line: &mut Line<'_>, start: &mut Start) -> Result<()> {
    if line.take_if("none") {
        return Ok(());
    }

    let entries_of_others: usize = scenario.starts.iter().map(|start| start.log.len()).sum();
    let mut previous_term = Term(1);
    while let Some(word) = line.take_number() {
        if entries_of_others + start.log.len() == MAX_LOG {
            return Err(line.error(word, Problem::TooMany("entries", MAX_LOG)));
        }

        let (number, key) = match word.text.split_once(':') {
            Some((number, key)) => (number, Some(key)),
            None => (word.text, None),
        };
        let term = Term(line.number_of(word, number, "a term", 1, MAX_NUMBER)?);
        if term < previous_term {
            return Err(line.error(word, Problem::TermOrder));
        }
        previous_term = term;

        let write = key.map(|key| write(line, word, key)).transpose()?;
        start.log.push((term, write));
    }
    Ok(())
}

/// Parses the write of an entry such as `2:x=1`. A word ends at `=`, so `word` is `2:x`, and `=1` is next.
fn write(line: &mut Line<'_>, word: Word<'_>, key: &str) -> Result<Operation> {
    let key = line.key_of(word, key)?;

    // In `1:x 2:y=1` and `1:x= 2:y=1`, the mistake is in the first entry, although only the second one shows it.
    let incomplete = |line: &Line<'_>| line.error_from(word, Problem::Expected("a write such as 2:x=1"));
    if !line.take_if("=") {
        return Err(incomplete(line));
    }

    let before_value = *line;
    let value = line.value()?;
    if value.contains(':') && line.peek().is_some_and(|next| next.text == "=") {
        return Err(incomplete(&before_value));
    }
    Ok(Operation::Set { key, value })
}

//! Logs of simulated clusters in the forms of real systems, as collectors write them. Such a log is mixed, late and cut.
//! A correct cluster is never accused, and a bug still is.

mod orders;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use raft_core::Time;
use raft_sim::formats::foreign_traces::{Report, check, write};
use raft_sim::scenario::parse;
use raft_sim::world::rng::{Purpose, Random};

use crate::chaos;

/// A change of a server that real systems log.
#[derive(Clone, Copy)]
enum Event {
    Votes(u64),
    Leads,
    Follows,
}

/// A line of the simulator's own trace: the time in microseconds, the server, the term and the event.
type Change = (u64, u64, u64, Event);

#[derive(Clone, Copy, PartialEq, Debug)]
enum Form {
    EtcdText,
    EtcdJson,
    Hashicorp,
    HashicorpJson,
    Nats,
    Tikv,
    Slog,
    SlogJson,
    Logrus,
    LogrusShort,
    Tracing,
    Student,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Collector {
    None,
    Docker,
    Compose,
    Kubernetes,
    Journald,
    Actions,
}

use Collector::{Actions, Compose, Docker, Journald, Kubernetes};
use Form::{
    EtcdJson, EtcdText, Hashicorp, HashicorpJson, Logrus, LogrusShort, Nats, Slog, SlogJson, Student, Tikv, Tracing,
};

const FORMS: [Form; 12] =
    [EtcdText, EtcdJson, Hashicorp, HashicorpJson, Nats, Tikv, Slog, SlogJson, Logrus, LogrusShort, Tracing, Student];
const COLLECTORS: [Collector; 6] = [Collector::None, Docker, Compose, Kubernetes, Journald, Actions];

impl Collector {
    /// Returns true if it writes the name of a server before each line.
    fn names(self) -> bool {
        matches!(self, Compose | Kubernetes | Journald)
    }

    fn prefix(self, service: &str, server: u64, at: u64) -> String {
        let iso = format!("2026-03-24T{}Z", time(at));
        match self {
            Collector::None => String::new(),
            Docker => format!("{iso} "),
            Compose => format!("{service}-{server}  | "),
            Kubernetes => format!("[pod/{service}-{server}/{service}] {iso} "),
            Journald => format!("Mar 24 {} {service}{server} {service}[71{server}]: ", &time(at)[..8]),
            Actions => format!("test (3)\tRun tests\t{iso} "),
        }
    }
}

/// Returns `17:42:28.123456`. A run begins at 17:42.
fn time(at: u64) -> String {
    let seconds = (17 * 60 + 42) * 60 + at / 1_000_000;
    format!("{:02}:{:02}:{:02}.{:06}", seconds / 3_600, seconds / 60 % 60, seconds % 60, at % 1_000_000)
}

/// Returns the line of a server of a cluster. Some systems do not log each event.
fn line(form: Form, cluster: u64, (at, server, term, event): Change) -> String {
    let time = time(at);
    let etcd = |server: u64| format!("8e9e05c5{cluster:04x}{server:04x}");
    let of_etcd = |server: u64, name: &dyn Fn(u64) -> String| match event {
        Event::Votes(to) if to == server => format!("{} became candidate at term {term}", name(server)),
        Event::Votes(to) => format!(
            "{} [logterm: 1, index: 3, vote: 0] cast MsgVote for {} [logterm: 1, index: 3] at term {term}",
            name(server),
            name(to)
        ),
        Event::Leads => format!("{} became leader at term {term}", name(server)),
        Event::Follows => format!("{} became follower at term {term}", name(server)),
    };
    let of_nats = |server: u64| format!("Na{cluster}t{server}xYz");
    let address = |server: u64| format!("10.{cluster}.0.{server}:8300");
    let role = |name: &str, label: &str| match form {
        Hashicorp => format!("entering {name} state: {label}=\"Node at {} [{name}]\"", address(server)),
        _ => format!("entering {name} state\",\"@module\":\"agent.server.raft\",\"{label}\":{{}}"),
    };
    let plain = match event {
        Event::Votes(to) => format!("granted vote|candidate={to}"),
        Event::Leads => "became leader|".into(),
        Event::Follows => "became follower|".into(),
    };
    let (message, field) = plain.split_once('|').expect("a message");
    let json = |message: String| {
        format!("{{\"@level\":\"info\",\"@timestamp\":\"2026-03-24T{time}Z\",\"@message\":\"{message}")
    };
    match form {
        EtcdText => format!("raft2026/03/24 {} INFO: {}", &time[..8], of_etcd(server, &etcd)),
        EtcdJson => format!(
            "{{\"level\":\"info\",\"ts\":\"2026-03-24T{time}Z\",\"caller\":\"raft/raft.go:700\",\"msg\":\"{}\"}}",
            of_etcd(server, &etcd)
        ),
        Hashicorp | HashicorpJson => {
            let (what, term) = match event {
                Event::Votes(to) if to == server => (role("candidate", "node"), Some(term)),
                Event::Leads => (role("leader", "leader"), None),
                Event::Follows | Event::Votes(_) => (role("follower", "follower"), None),
            };
            match form {
                Hashicorp => {
                    let term = term.map(|term| format!(" term={term}")).unwrap_or_default();
                    format!("2026-03-24T{time}Z [INFO]  agent.server.raft: {what}{term}")
                }
                _ => format!("{}{}}}", json(what), term.map(|term| format!(",\"term\":{term}")).unwrap_or_default()),
            }
        }
        Nats => {
            let what = match event {
                Event::Votes(to) if to == server => format!(
                    "Sending out voteRequest {{term:{term} lastTerm:0 lastIndex:0 candidate:{} reply:}}",
                    of_nats(server)
                ),
                Event::Votes(to) => format!(
                    "Received a voteRequest {{term:{term} lastTerm:0 lastIndex:0 candidate:{} reply:x}}",
                    of_nats(to)
                ),
                Event::Leads => "Switching to leader".into(),
                Event::Follows => "Switching to follower".into(),
            };
            format!("[1] 2026/03/24 {time} [DBG] RAFT [{} - _meta_] {what}", of_nats(server))
        }
        Tikv => {
            let what = of_etcd(server, &|_| String::new());
            let what = if matches!(event, Event::Votes(to) if to != server) { "became follower" } else { what.trim() };
            let (region, id) = (40 + cluster, 10 * server + cluster);
            format!(
                "[2026/03/24 {} +00:00] [INFO] [raft.rs:1228] [\"{what}\"] [term={term}] [raft_id={id}] [region_id={region}]",
                &time[..12]
            )
        }
        Slog => format!("time=2026-03-24T{time}Z level=INFO msg=\"{message}\" node={server} term={term} {field}"),
        SlogJson => {
            let field = field.replace("candidate=", ",\"candidate\":");
            format!(
                "{{\"time\":\"2026-03-24T{time}Z\",\"level\":\"INFO\",\"msg\":\"{message}\",\"node\":{server},\"term\":{term}{field}}}"
            )
        }
        Logrus => format!(
            "time=\"2026-03-24T{}Z\" level=info msg=\"{message}\" {field} node={server} term={term}",
            &time[..8]
        ),
        LogrusShort => format!("INFO[{:04}] {message:44} {field} node={server} term={term}", at / 1_000_000),
        Tracing => format!("2026-03-24T{time}Z  INFO raft{{node={server}}}: kv::raft: {message} term={term} {field}"),
        Student => {
            let stamp = at / 100;
            match event {
                Event::Votes(to) => format!("{stamp:06} VOTE S{server} Granting Vote to S{to} at T{term}"),
                Event::Leads => {
                    format!("{stamp:06} LEAD S{server} Achieved Majority for T{term} (3), converting to Leader")
                }
                Event::Follows => format!("{stamp:06} TERM S{server} converting to follower at T{term}"),
            }
        }
    }
}

/// Returns the changes in a run that real systems log.
fn changes(text: &str, until: Option<Time>) -> Vec<Change> {
    let trace = write(Arc::new(parse(text).expect("a scenario").scenario), until, 1_000_000).text;
    let field = |line: &str, name: &str| -> Option<String> {
        let (_, rest) = line.split_once(&format!("\"{name}\":"))?;
        Some(rest.trim_start_matches(['"', 'S']).split(['"', ',', '}']).next()?.to_owned())
    };
    let change = |line: &str| {
        let number = |name: &str| field(line, name)?.parse().ok();
        let event = match &*field(line, "event")? {
            "vote" => Event::Votes(number("for")?),
            "leader" => Event::Leads,
            "term" => Event::Follows,
            _ => return None,
        };
        let at = field(line, "t")?.replace('.', "").parse().ok()?;
        Some((at, number("server")?, number("term")?, event))
    };
    trace.lines().filter_map(change).collect()
}

/// Returns the lines of a cluster with the times at which they reach the log. The lines of each server keep their order.
fn lines(
    form: Form,
    collector: Collector,
    (cluster, service): (u64, &str),
    changes: &[Change],
    late: &dyn Fn(u64) -> u64,
) -> Vec<(u64, String)> {
    let mut out = Vec::new();
    let mut last = [0; 20];
    let configuration: Vec<String> =
        (1..=15).map(|n| format!("{{Suffrage:Voter ID:id{cluster}{n} Address:10.{cluster}.0.{n}:8300}}")).collect();
    for change in changes {
        let (at, server, ..) = *change;
        let last = &mut last[server as usize];
        let prefix = collector.prefix(service, server, at);
        if form == Hashicorp && *last == 0 {
            out.push((
                at,
                format!(
                    "{prefix}2026-03-24T{}Z [INFO]  agent.server.raft: initial configuration: index=1 servers=\"[{}]\"",
                    time(at),
                    configuration.join(" ")
                ),
            ));
        }
        *last = (at + late(at ^ server)).max(*last);
        out.push((*last, format!("{prefix}{}", line(form, cluster, *change))));
    }
    out
}

fn joined(mut lines: Vec<(u64, String)>) -> String {
    lines.sort_by_key(|(at, _)| *at);
    lines.into_iter().map(|(_, line)| line + "\n").collect()
}

fn checked(text: &str) -> Option<Report> {
    check(text, None).ok()
}

#[test]
fn a_correct_cluster_is_never_accused_whoever_wrote_and_collected_its_log() {
    let random = Random::new(7);
    let runs: Vec<Vec<Change>> = (0..24)
        .map(|seed| changes(&raft_sim::scenario::format(&chaos::scenario(seed)), Some(Time::seconds(5))))
        .collect();
    let (mut read, mut wrong) = (0, BTreeMap::new());
    for nth in 0..effort::runs(1_000) {
        let below = |what: u64, most: usize| {
            (random.roll(Purpose::Schedule, [what, 0], Time::ZERO, nth) % most.max(1) as u64) as usize
        };
        let late = |what: u64| below(1_000 + what, 40_000) as u64;
        let collector = COLLECTORS[below(1, COLLECTORS.len())];
        let (first, second) = (FORMS[below(2, FORMS.len())], FORMS[below(3, FORMS.len())]);
        if first == HashicorpJson && !collector.names() {
            continue;
        }
        let mut all = lines(first, collector, (1, "orders"), &runs[below(4, runs.len())], &late);
        // Two clusters in one log differ in something: their program, the names of their servers or their prefixes.
        let own = |form: Form| matches!(form, EtcdText | EtcdJson | Hashicorp | Nats | Tikv);
        let differ = collector.names() || own(first) && own(second);
        let several = below(5, 2) == 0 && differ && (second != HashicorpJson || collector.names());
        if several {
            all.extend(lines(second, collector, (2, "users"), &runs[below(6, runs.len())], &late));
        }
        let whole = joined(all);
        let place = |what: u64| {
            let at = below(what, whole.len());
            (at..).find(|at| whole.is_char_boundary(*at)).expect("the end is a boundary")
        };
        let (from, to) = (place(7), place(8));
        let cut = &whole[from.min(to)..from.max(to)];
        for text in [&whole, cut] {
            let Some(report) = checked(text) else { continue };
            read += 1;
            for found in &report.findings {
                let quote = |line: u64| text.lines().nth(line as usize - 1).unwrap_or_default();
                let lines = [found.earlier.map(quote), Some(quote(found.line))];
                let case = format!("{first:?} and {second:?} ({several}) by {collector:?}");
                wrong.entry(case).or_insert_with(|| format!("run {nth}: {}: {lines:#?}", found.text));
            }
        }
    }
    assert!(wrong.is_empty(), "{} kinds: {wrong:#?}", wrong.len());
    if effort::is_thorough() {
        assert!(read > 1_500, "{read}");
    }
}

#[test]
fn a_bug_is_found_whoever_wrote_and_collected_the_log() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/library/scenarios/bugs/double-vote.raft");
    let run = changes(&fs::read_to_string(file).expect("a scenario"), None);
    for form in FORMS {
        for collector in COLLECTORS {
            if form == HashicorpJson && !collector.names() {
                continue;
            }
            let text = joined(lines(form, collector, (1, "orders"), &run, &|_| 0));
            let report = checked(&text).unwrap_or_else(|| panic!("{form:?}\n{text}"));
            assert!(!report.findings.is_empty(), "{form:?} by {collector:?}: {:?}\n{text}", report.unclear);
        }
    }
}

//! The prefix that a log collector adds to each line. It names the container, pod or host that wrote the line.

use alloc::format;
use alloc::string::{String, ToString};

use raft_sim_scenario::value::Value;

use super::time_stamps::behind_stamp;

/// The longest name of a container.
const LONGEST: usize = 80;
/// Words before a `|` that name no container.
const NOT_NAMES: [&str; 14] = [
    "trace",
    "debug",
    "info",
    "notice",
    "warn",
    "warning",
    "error",
    "fatal",
    "panic",
    "leader",
    "candidate",
    "follower",
    "vote",
    "term",
];

/// The source of a line, and the line as its program wrote it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct PrefixedLine<'a> {
    /// The container, pod or host.
    pub name: Option<String>,
    /// The job and the step of a continuous integration.
    pub job: Option<&'a str>,
    pub line: &'a str,
}

/// Separates a line from its prefixes. Collectors can add one after the other.
pub(crate) fn split(line: &str) -> PrefixedLine<'_> {
    let mut origin = PrefixedLine { name: None, job: None, line };
    if line.starts_with('{') {
        return origin;
    }
    for _ in 0..4 {
        let line = origin.line;
        if let Some((job, rest)) = job(line) {
            (origin.job, origin.line) = (Some(job), rest);
        } else if let Some((name, rest)) =
            pod(line).or_else(|| tailed(line)).or_else(|| container(line)).or_else(|| unit(line))
        {
            (origin.name, origin.line) = (Some(name), rest);
        } else if let Some(rest) = collected(line) {
            origin.line = rest;
        } else {
            break;
        }
    }
    origin
}

/// Returns the source of an object of journald, Docker or Kubernetes.
pub(crate) fn of_object(value: &Value<'_>) -> Option<String> {
    let text = |name: &str| value.field(name).and_then(Value::text).map(|text| text.to_string());
    let pod = value.field("kubernetes").and_then(|more| more.field("pod_name")).and_then(Value::text);
    let unit = text("_SYSTEMD_UNIT").or_else(|| text("SYSLOG_IDENTIFIER")).unwrap_or_default();
    let host = || text("_HOSTNAME").map(|host| of_host(&host, unit.trim_end_matches(".service")));
    pod.map(|pod| pod.to_string()).or_else(|| text("CONTAINER_NAME")).or_else(|| text("container_name")).or_else(host)
}

/// Returns a name for a program on a host. Several servers on one host have numbers.
fn of_host(host: &str, unit: &str) -> String {
    if unit.contains(|c: char| c.is_ascii_digit()) { format!("{host}/{unit}") } else { host.to_string() }
}

fn is_name(name: &str) -> bool {
    let fits = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    !name.is_empty() && name.chars().all(fits) && name.contains(|c: char| c.is_ascii_lowercase())
}

/// Splits `test (1)<TAB>Run tests<TAB>2026-03-24T17:42:28.1234567Z …`.
fn job(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.split_once('\t')?;
    let (_, rest) = rest.split_once('\t')?;
    let rest = rest.trim_start_matches('\u{feff}');
    let job = &line[..line.len() - rest.len()];
    collected(rest).map(|rest| (job.trim(), rest))
}

/// Splits `[pod/nats-0/nats] …`.
fn pod(line: &str) -> Option<(String, &str)> {
    let (pod, rest) = line.strip_prefix("[pod/")?.split_once("] ")?;
    Some((pod.split('/').next()?.to_string(), rest))
}

/// Splits `nats-0 nats [1] …`: a pod and its container, as stern writes them.
fn tailed(line: &str) -> Option<(String, &str)> {
    let (pod, rest) = line.split_once(' ')?;
    let (container, rest) = rest.split_once(' ')?;
    let is_pod =
        pod.contains('-') && is_name(pod) && is_name(container) && pod.split('-').any(|part| part == container);
    (is_pod && (rest.starts_with(['[', '{']) || behind_stamp(rest).is_some())).then(|| (pod.to_string(), rest))
}

/// Splits `nats-0  | …`.
fn container(line: &str) -> Option<(String, &str)> {
    let end = line.bytes().take(LONGEST).position(|byte| byte == b'|')?;
    let name = line[..end].strip_suffix(' ')?.trim_end();
    let rest = &line[end + 1..];
    let is_other = NOT_NAMES.iter().any(|other| name.eq_ignore_ascii_case(other));
    (is_name(name) && !is_other && (rest.is_empty() || rest.starts_with(' '))).then(|| (name.to_string(), rest.trim()))
}

/// Splits `May 07 17:58:36 host etcd[12]: …`, also without the process and with the priority `<6>` before it.
fn unit(line: &str) -> Option<(String, &str)> {
    let behind = line.strip_prefix('<').and_then(|rest| rest.split_once('>'));
    let line = behind.filter(|(level, _)| level.parse::<u8>().is_ok()).map_or(line, |(_, line)| line);
    if !line.starts_with(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit()) {
        return None;
    }
    let (host, rest) = behind_stamp(line)?.split_once(' ')?;
    let (program, rest) = rest.split_once(": ")?;
    let numbered = program.strip_suffix(']').and_then(|program| program.split_once('['));
    // `May 07 17:58:36 info raft: …` has no host.
    let is_syslog = || line.starts_with(|c: char| c.is_ascii_uppercase()) && !NOT_NAMES.contains(&host);
    let program = match numbered {
        Some((program, process)) => process.bytes().all(|byte| byte.is_ascii_digit()).then_some(program)?,
        None => Some(program).filter(|_| is_syslog())?,
    };
    (is_name(host) && is_name(program)).then(|| (of_host(host, program), rest.trim_start()))
}

/// Removes a time stamp such as `2026-03-24T17:42:28.1234567Z`, which collectors add and few programs write.
fn collected(line: &str) -> Option<&str> {
    let (stamp, _) = line.split_once(' ').unwrap_or((line, ""));
    let is_stamp = stamp.len() >= 20 && stamp.as_bytes()[10] == b'T' && stamp.ends_with('Z');
    if is_stamp { behind_stamp(line) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_separated_from_the_prefixes_of_collectors() {
        let line = "S1 becomes leader at T5";
        for (prefix, name) in [
            ("", None),
            ("nats-0  | ", Some("nats-0")),
            ("kv_2 | 2026-03-24T17:42:28.123456789Z ", Some("kv_2")),
            ("[pod/nats-0/nats] ", Some("nats-0")),
            ("[pod/nats-0/nats] 2026-03-24T17:42:28Z ", Some("nats-0")),
            ("nats-0 nats 2026-03-24T17:42:28Z ", Some("nats-0")),
            ("May  7 17:58:36 east consul[12]: ", Some("east")),
            ("2026-05-07T17:58:36+0200 east etcd3[12]: ", Some("east/etcd3")),
            ("<6>May  7 17:58:36 kv-1 raft: ", Some("kv-1")),
            ("2026-03-24T17:42:28.1234567Z ", None),
            ("raft 3\tRun tests\t\u{feff}2026-03-24T17:42:28.1234567Z kv-1  | ", Some("kv-1")),
        ] {
            let text = format!("{prefix}{line}");
            let origin = split(&text);
            assert_eq!((origin.name.as_deref(), origin.line), (name, line), "{prefix}");
        }
        for own in [
            "May  7 17:58:36 info raft: S1 votes",
            "INFO | S1 votes",
            "S1 | T5 | votes",
            "2021-07-01 12:00:00.000001 I | raft: 1 x",
            "kv-0 votes [T5]",
            "a|b",
            "",
            "é |",
        ] {
            assert_eq!(split(own), PrefixedLine { name: None, job: None, line: own });
        }
    }
}

//! The prefix that a log collector adds to each line. It names the container, pod or host that wrote the line.

use alloc::format;
use alloc::string::{String, ToString};

use raft_sim_scenario::value::Value;

use super::time_stamps::after_stamp;

const MAX_CONTAINER_NAME_BYTES: usize = 80;
const MAX_PREFIXES: usize = 4;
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
    let mut prefixed = PrefixedLine { name: None, job: None, line };
    if line.starts_with('{') {
        return prefixed;
    }

    for _ in 0..MAX_PREFIXES {
        let line = prefixed.line;
        if let Some((job, rest)) = job(line) {
            (prefixed.job, prefixed.line) = (Some(job), rest);
        } else if let Some((name, rest)) = kubectl_pod(line)
            .or_else(|| stern_pod(line))
            .or_else(|| compose_container(line))
            .or_else(|| syslog_host(line))
        {
            (prefixed.name, prefixed.line) = (Some(name), rest);
        } else if let Some(rest) = strip_collector_stamp(line) {
            prefixed.line = rest;
        } else {
            break;
        }
    }
    prefixed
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
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    !name.is_empty() && name.chars().all(is_allowed) && name.contains(|c: char| c.is_ascii_lowercase())
}

/// Splits `test (1)<TAB>Run tests<TAB>2026-03-24T17:42:28.1234567Z …`.
fn job(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.split_once('\t')?;
    let (_, rest) = rest.split_once('\t')?;
    let rest = rest.trim_start_matches('\u{feff}');
    let job = &line[..line.len() - rest.len()];
    strip_collector_stamp(rest).map(|rest| (job.trim(), rest))
}

/// Splits `[pod/nats-0/nats] …`.
fn kubectl_pod(line: &str) -> Option<(String, &str)> {
    let (pod, rest) = line.strip_prefix("[pod/")?.split_once("] ")?;
    Some((pod.split('/').next()?.to_string(), rest))
}

/// Splits `nats-0 nats [1] …`: a pod and its container, as stern writes them.
fn stern_pod(line: &str) -> Option<(String, &str)> {
    let (pod, rest) = line.split_once(' ')?;
    let (container, rest) = rest.split_once(' ')?;

    let is_pod =
        pod.contains('-') && is_name(pod) && is_name(container) && pod.split('-').any(|part| part == container);
    (is_pod && (rest.starts_with(['[', '{']) || after_stamp(rest).is_some())).then(|| (pod.to_string(), rest))
}

/// Splits `nats-0  | …`.
fn compose_container(line: &str) -> Option<(String, &str)> {
    let end = line.bytes().take(MAX_CONTAINER_NAME_BYTES).position(|byte| byte == b'|')?;
    let name = line[..end].strip_suffix(' ')?.trim_end();
    let rest = &line[end + 1..];

    let is_other = NOT_NAMES.iter().any(|other| name.eq_ignore_ascii_case(other));
    (is_name(name) && !is_other && (rest.is_empty() || rest.starts_with(' '))).then(|| (name.to_string(), rest.trim()))
}

/// Splits `May 07 17:58:36 host etcd[12]: …`, also without the process and with the priority `<6>` before it.
fn syslog_host(line: &str) -> Option<(String, &str)> {
    let line = strip_priority(line).unwrap_or(line);
    let (host, rest) = after_stamp(line)?.split_once(' ')?;
    let (tag, rest) = rest.split_once(": ")?;

    // Without a process id, the date must start with a letter as in syslog. `May 07 17:58:36 info raft: …` has no host.
    let program = match tag.strip_suffix(']').and_then(|tag| tag.split_once('[')) {
        Some((program, process)) if process.bytes().all(|byte| byte.is_ascii_digit()) => program,
        None if line.starts_with(|c: char| c.is_ascii_uppercase()) && !NOT_NAMES.contains(&host) => tag,
        _ => return None,
    };
    (is_name(host) && is_name(program)).then(|| (of_host(host, program), rest.trim_start()))
}

/// Removes the priority of syslog, such as `<30>`.
fn strip_priority(line: &str) -> Option<&str> {
    let (priority, rest) = line.strip_prefix('<')?.split_once('>')?;
    priority.parse::<u8>().is_ok().then_some(rest)
}

/// Removes a time stamp such as `2026-03-24T17:42:28.1234567Z`, which collectors add and few programs write.
fn strip_collector_stamp(line: &str) -> Option<&str> {
    let (stamp, _) = line.split_once(' ').unwrap_or((line, ""));
    let is_stamp = stamp.len() >= "2026-03-24T17:42:28Z".len()
        && stamp.as_bytes()["2026-03-24".len()] == b'T'
        && stamp.ends_with('Z');
    if is_stamp { after_stamp(line) } else { None }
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

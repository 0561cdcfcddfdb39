//! The Raft group of a line. A process can have many groups with the same servers: the queues of RabbitMQ, the
//! partitions of Redpanda, the regions of TiKV, the ranges of CockroachDB, the tablets of YugabyteDB.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::tidy::is_number;

/// Words before the name of a group. A group with an id of its own needs no other words.
const IDS: [&str; 6] = ["group", "gid", "region", "range", "tablet", "vgid"];
/// Words that make up the name of a group together, such as a topic and a partition.
const PARTS: [&str; 16] = [
    "vhost",
    "queue",
    "topic",
    "partition",
    "shard",
    "stream",
    "consumer",
    "channel",
    "space",
    "part",
    "bucket",
    "vnode",
    "keyspace",
    "database",
    "table",
    "cluster",
];
/// Words whose value is a group only without a number: `service=orders`, and not `service=kv-1`, which is a server.
const SERVICES: [&str; 5] = ["service", "app", "namespace", "tenant", "ensemble"];
/// Words whose groups have numbers. `region us-east-1` is no group.
const NUMBERED: [&str; 6] = ["region", "range", "space", "part", "partition", "table"];
/// The longest name of a group.
const LONGEST: usize = 80;

/// A line that names its Raft group.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct GroupedLine {
    /// The name of the group.
    pub name: String,
    /// The line without it. The server of some systems is written as `node=NAME`.
    pub line: String,
}

/// A word about a group in a line.
struct GroupLabel {
    place: Range<usize>,
    name: String,
    is_id: bool,
}

/// Returns the group of a line, if the line names it.
pub(crate) fn find(line: &str) -> Option<GroupedLine> {
    let dialect = tuple(line).or_else(|| tablet(line)).or_else(|| replica(line)).or_else(|| shard(line));
    let dialect = dialect.or_else(|| range(line)).or_else(|| letter(line));
    let mut rest = dialect.as_ref().map_or(line, |found| &found.line).to_owned();
    let marks = marks(&rest);
    if marks.is_empty() {
        return dialect.or_else(|| path(line));
    }
    let has_id = marks.iter().any(|mark| mark.is_id);
    let mut names: Vec<&str> = marks.iter().filter(|mark| mark.is_id == has_id).map(|mark| &*mark.name).collect();
    names.sort_unstable();
    names.dedup();
    for mark in &marks {
        // The digits of a group are no server and no term.
        rest.replace_range(mark.place.clone(), &" ".repeat(mark.place.len()));
    }
    Some(GroupedLine { name: names.join(", "), line: rest })
}

/// Finds `group_id:4`, `region_id=90`, `queue 'orders' in vhost '/'` and `[gid 100]`.
fn marks(line: &str) -> Vec<GroupLabel> {
    let lower = line.to_ascii_lowercase();
    let mut found: Vec<GroupLabel> = Vec::new();
    let others = PARTS.iter().chain(&SERVICES).map(|part| (*part, false));
    for (label, is_id) in IDS.iter().map(|id| (*id, true)).chain(others) {
        for (from, _) in lower.match_indices(label) {
            let behind = from + label.len();
            let starts = !lower[..from].ends_with(|c: char| c.is_ascii_alphanumeric())
                || line[from..].starts_with(|c: char| c.is_ascii_uppercase());
            let is_known = found.iter().any(|mark| mark.place.contains(&from));
            let fits = |(name, _): &(&str, usize)| {
                starts && !is_known && (!SERVICES.contains(&label) || !name.contains(|c: char| c.is_ascii_digit()))
            };
            // `partition orders-3` of Kafka
            let of_topic = label == "partition" && is_partition(&line[behind..]);
            // `leader for topic orders`
            let is_said = ["for ", "of ", "in "].iter().any(|word| lower[..from].ends_with(word));
            let named = || value(&line[behind..], NUMBERED.contains(&label) && !of_topic);
            if let Some((name, end)) = named().or_else(|| said(&line[behind..]).filter(|_| is_said)).filter(fits) {
                found.push(GroupLabel { place: from..behind + end, name: format!("{label} {name}"), is_id });
            }
        }
    }
    found
}

/// Recognises a topic and its partition: ` orders-3`.
fn is_partition(text: &str) -> bool {
    let name = text.trim_start().split([' ', ':', ',', ']', ')']).next().unwrap_or_default();
    name.rsplit_once('-').is_some_and(|(topic, number)| topic.len() > 1 && is_number(number))
}

/// Returns the name in `for topic orders term 2`, and the position after it. `leader of group with 3 votes` has none.
fn said(text: &str) -> Option<(&str, usize)> {
    let name = text.strip_prefix(' ')?.split(' ').next()?.trim_end_matches([',', ':', '.', ';']);
    let next = text[1 + name.len()..].trim_start_matches([',', ':', '.', ';']).trim_start();
    let is_name = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    // Only a term follows the name, so the name is no other word of the sentence.
    let ends = ["term", "in term", "at term", "for term", "(term", "epoch", "in epoch", "with term", "T"];
    let fits = is_name && !is_server_or_term(name) && ends.iter().any(|end| next.starts_with(end));
    let others = ["in", "at", "for", "with", "on", "the", "new", "current", "its", "term", "epoch", "leader"];
    (fits && !others.contains(&name)).then_some((name, 1 + name.len()))
}

/// Returns the value after a label, and the position after it.
fn value(text: &str, needs_number: bool) -> Option<(&str, usize)> {
    let suffix = ["_id", "-id", " id", "Id", "ID", "id"].iter().find(|id| text.starts_with(**id));
    let from = suffix.map_or(0, |id| id.len());
    let signs = text[from..].bytes().take(4).take_while(|byte| b" =:#-_\"'[({<".contains(byte)).count();
    let (between, rest) = text[from..].split_at(signs);
    let quote = between.chars().last().filter(|c| ['"', '\''].contains(c));
    let ends = |c: char| match quote {
        Some(quote) => c == quote,
        None => c.is_whitespace() || ",;:)]}>\"'|".contains(c),
    };
    let value = &rest[..rest.find(ends).unwrap_or(rest.len())];
    let named = between.contains('=') || quote.is_some() || suffix.is_some() && between.contains(':');
    let has_digit = value.contains(|c: char| c.is_ascii_digit());
    // `queue orders: became leader`, and not `partition healed: …`.
    let titled = !needs_number && rest[value.len()..].starts_with([':', ')', ']']);
    let fits = if needs_number { is_number(value) } else { named || has_digit || titled };
    let is_other = !named && (is_server_or_term(value) || value.matches('.').count() > 2);
    let fits = fits && !between.is_empty() && (1..=LONGEST).contains(&value.len()) && !is_other;
    fits.then_some((value, from + signs + value.len()))
}

/// Recognises `S1` and `T5`.
fn is_server_or_term(value: &str) -> bool {
    let digits = value.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    value.len() - digits.len() == 1 && is_number(digits)
}

/// Reads the server of a queue as Erlang prints it: `{'%2F_orders','rabbit@east'}`.
fn tuple(line: &str) -> Option<GroupedLine> {
    let at = line.find("@")?;
    let from = line[..at].rfind('{')?;
    let end = at + line[at..].find('}')?;
    let (name, node) = line[from + 1..end].split_once(',')?;
    let host = node.split_once('@')?.1.trim_end_matches('\'');
    let name = name.trim_matches('\'').to_owned();
    (!host.is_empty() && !host.contains([' ', ',']))
        .then(|| GroupedLine { name, line: replaced(line, from..end + 1, host) })
}

/// Reads `T 6082f57e P b80b0623 [term 41550 LEADER]` of Kudu and YugabyteDB.
fn tablet(line: &str) -> Option<GroupedLine> {
    let from = line.find(" T ")? + 1;
    let mut words = line[from + 2..].split(' ');
    let (tablet, sign, server) = (words.next()?, words.next()?, words.next()?);
    let is_id = |word: &str| word.len() == 32 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let end = from + 2 + tablet.len() + 3 + server.len();
    (sign == "P" && is_id(tablet) && is_id(server))
        .then(|| GroupedLine { name: tablet.to_owned(), line: replaced(line, from..end, server) })
}

/// Reads `Node <orders/10.0.0.1:8081>` of JRaft.
fn replica(line: &str) -> Option<GroupedLine> {
    let from = line.find("ode <")? + "ode ".len();
    let end = from + line[from..].find('>')?;
    let (group, server) = line[from + 1..end].split_once('/')?;
    Some(GroupedLine { name: group.to_owned(), line: replaced(line, from - "node ".len()..end + 1, server) })
}

/// Reads `[00001:00002]` of Dragonboat: the shard and its replica.
fn shard(line: &str) -> Option<GroupedLine> {
    let is_id = |text: &str| text.len() == 5 && is_number(text);
    line.match_indices('[').find_map(|(from, _)| {
        let (shard, replica) = line.get(from + 1..from + 12)?.split_once(':')?;
        let fits = is_id(shard) && is_id(replica) && line[from + 12..].starts_with(']');
        let replica = replica.trim_start_matches('0');
        fits.then(|| GroupedLine { name: shard.to_owned(), line: replaced(line, from..from + 13, replica) })
    })
}

/// Reads `[n1,s1,r34/2:/Table/53]` of CockroachDB.
fn range(line: &str) -> Option<GroupedLine> {
    let (before, rest) = line.split_once(",r")?;
    let (range, _) = rest.split_once('/')?;
    let end = before.len() + 2 + range.len();
    is_number(range).then(|| GroupedLine { name: format!("range {range}"), line: format!("{before}{}", &line[end..]) })
}

/// Reads the group before a server: `[G100 S1]`, `G100-S1`, `orders/S1`.
fn letter(line: &str) -> Option<GroupedLine> {
    line.match_indices('S').find_map(|(server, _)| {
        let digits = line[server + 1..].bytes().take_while(u8::is_ascii_digit).count();
        let before = line[..server].strip_suffix([' ', '-', '/', ':', '.'])?;
        let word = before.bytes().rev().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'_').count();
        let from = before.len() - word;
        let group = &before[from..];
        let is_path = line[..server].ends_with('/') && group.starts_with(|c: char| c.is_ascii_lowercase());
        let fits = digits > 0 && (is_path || group.strip_prefix('G').is_some_and(is_number));
        fits.then(|| GroupedLine { name: group.to_owned(), line: format!("{}{}", &line[..from], &line[server..]) })
    })
}

/// The words in brackets that name no group.
const LEVELS: [&str; 9] = ["info", "warn", "warning", "error", "err", "debug", "trace", "notice", "raft"];

/// Returns the word in brackets before the server on a line about a leader: `[orders] [S1]`, `raft[orders] S1`. It can be
/// the name of a group.
pub(crate) fn label(line: &str) -> Option<&str> {
    let (before, rest) = line.split_once(']')?;
    let word = &before[before.rfind('[')? + 1..];
    let server = rest.trim_start_matches([' ', '[', ':']).split([' ', ']', ':']).next().unwrap_or_default();
    let is_word = word.len() > 1 && word.starts_with(|c: char| c.is_ascii_alphabetic()) && !word.contains(' ');
    let is_group = is_word && !LEVELS.contains(&&*word.to_ascii_lowercase()) && !is_server_or_term(word);
    (is_group && is_server_or_term(server) && line.to_ascii_lowercase().contains("lead")).then_some(word)
}

/// Finds `{kafka/orders/0}`.
fn path(line: &str) -> Option<GroupedLine> {
    line.match_indices(['{', '[']).find_map(|(from, _)| {
        let end = from + 1 + line[from + 1..].find(|c: char| "}], ".contains(c))?;
        let path = &line[from + 1..end];
        let (names, number) = path.rsplit_once('/')?;
        let fits = names.starts_with(|c: char| c.is_ascii_alphabetic()) && is_number(number);
        let line = || format!("{}{}", &line[..from + 1], &line[end..]);
        fits.then(|| GroupedLine { name: path.to_owned(), line: line() })
    })
}

fn replaced(line: &str, place: Range<usize>, server: &str) -> String {
    format!("{}node={server}{}", &line[..place.start], &line[place.end..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_group_of_a_line_is_found_in_the_forms_of_many_systems() {
        for (line, name, rest) in [
            ("raft - [group_id:4, {kafka/orders/0}] v.cc:443 - became the leader term: 1", "group 4", "became"),
            ("[shard 0:rs  ] raft - [group_id:6, {kafka/orders/2}] became the leader", "group 6", "became"),
            ("queue 'orders' in vhost '/': candidate -> leader in term: 2", "queue orders, vhost /", ": candidate"),
            ("[\"became leader at term 6\"] [raft_id=49] [region_id=90]", "region 90", "[raft_id=49]"),
            ("[gid 100][S1] becomes leader", "gid 100", "[S1]"),
            ("{Group 101} S1 becomes leader", "group 101", "S1"),
            ("queue orders: S1 becomes leader", "queue orders", ": S1"),
            ("level=INFO msg=\"became leader\" topic=orders partition=3 node=1", "partition 3, topic orders", "node=1"),
            ("{'%2F_orders','rabbit@east'}: candidate -> leader in term: 2", "%2F_orders", "node=east: candidate"),
            (
                "x.cc:7] T 6082f57e00094402a7ff15ae4795dac5 P b80b06235d304dad93ada855a442e051 [term 4 LEADER]: x",
                "6082f57e00094402a7ff15ae4795dac5",
                "] node=b80b06235d304dad93ada855a442e051 [term 4",
            ),
            ("Node <orders/10.0.0.1:8081> become leader of group, term=1", "orders", "node=10.0.0.1:8081 become"),
            ("raft: [00001:00002] became leader", "00001", "node=2 became"),
            ("[n1,s1,r34/2:/Table/53] 2 became leader", "range 34", "2 became leader"),
            ("{kafka/orders/0} S1 becomes leader", "kafka/orders/0", "S1"),
            ("partition orders-3: S1 becomes leader", "partition orders-3", ": S1"),
            ("S1 becomes leader for topic orders term 2", "topic orders", "S1 becomes leader for "),
            ("S1 becomes leader of group A in term 2", "group A", "in term 2"),
            ("[G100 S1] becomes leader", "G100", "[S1]"),
            ("000100 LEAD G100-S1 becomes leader", "G100", "LEAD S1 becomes"),
            ("orders/S1 becomes leader", "orders", "S1"),
            ("msg=\"became leader\" service=orders node=1", "service orders", "node=1"),
        ] {
            let found = find(line).unwrap_or_else(|| panic!("{line}"));
            assert!(found.name == name && found.line.contains(rest), "{line}: {found:?}");
        }
        for line in [
            "S1 becomes leader at T5",
            "S1 in the partition becomes leader at T5",
            "partition healed: S1 becomes leader",
            "region us-east-1: S1 becomes leader",
            "S1 becomes leader of group",
            "S1 becomes leader of group in term 2",
            "S1 becomes leader of group with 3 votes in term 2",
            "groups=3",
            "raft.go:123] S1 [1/3] becomes leader",
            "partition S1 | S2 S3",
            "msg=\"became leader\" service=kv-1",
            "10:00 S2 S1 becomes leader",
        ] {
            assert_eq!(find(line), None, "{line}");
        }
    }
}

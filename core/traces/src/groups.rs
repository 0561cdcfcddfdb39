//! The Raft group of a line. A process can have many groups with the same servers: the queues of RabbitMQ, the
//! partitions of Redpanda, the regions of TiKV, the ranges of CockroachDB, the tablets of YugabyteDB.
//!
//! A line names its group in *fields*, each a *label* with a value (`topic=orders partition=3`), or in the notation of
//! one system. The group is removed from the line, so that its digits are not read as a server or a term.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::tidy::is_number;

/// Labels whose value identifies a group. If a line has one, the other labels are left out of the name.
const ID_LABELS: [&str; 6] = ["group", "gid", "region", "range", "tablet", "vgid"];
/// Words that make up the name of a group together, such as a topic and a partition.
const PART_LABELS: [&str; 16] = [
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
const SERVICE_LABELS: [&str; 5] = ["service", "app", "namespace", "tenant", "ensemble"];
/// Words whose groups have numbers. `region us-east-1` is no group.
const NUMBER_LABELS: [&str; 6] = ["region", "range", "space", "part", "partition", "table"];

const MAX_NAME_BYTES: usize = 80;
/// The maximum number of signs between a label and its value.
const MAX_SEPARATOR_BYTES: usize = 4;

/// A line that names its Raft group.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct GroupedLine {
    /// The name of the group.
    pub name: String,
    /// The line without it. The server of some systems is written as `node=NAME`.
    pub line: String,
}

struct Field {
    /// The bytes of the label and the value in the line.
    range: Range<usize>,
    /// The label and the value with a space between them.
    name: String,
    is_id: bool,
}

/// Returns the group of a line, if the line names it.
pub(crate) fn find(line: &str) -> Option<GroupedLine> {
    let in_notation = erlang_queue(line)
        .or_else(|| kudu_tablet(line))
        .or_else(|| jraft_node(line))
        .or_else(|| dragonboat_shard(line))
        .or_else(|| cockroach_range(line))
        .or_else(|| group_before_server(line));
    let mut rest = in_notation.as_ref().map_or(line, |grouped| &grouped.line).to_owned();

    let fields = fields(&rest);
    if fields.is_empty() {
        return in_notation.or_else(|| partition_path(line));
    }

    // Spaces of the same length keep the ranges of the other fields valid.
    for field in &fields {
        rest.replace_range(field.range.clone(), &" ".repeat(field.range.len()));
    }
    Some(GroupedLine { name: group_name(&fields), line: rest })
}

/// Joins the ids among the fields, or all fields if there is no id. Their order in the line does not matter.
fn group_name(fields: &[Field]) -> String {
    let has_id = fields.iter().any(|field| field.is_id);
    let mut names: Vec<&str> = fields.iter().filter(|field| field.is_id || !has_id).map(|field| &*field.name).collect();
    names.sort_unstable();
    names.dedup();
    names.join(", ")
}

/// Finds `group_id:4`, `region_id=90`, `queue 'orders' in vhost '/'` and `[gid 100]`.
fn fields(line: &str) -> Vec<Field> {
    let lowercase = line.to_ascii_lowercase();
    let mut fields: Vec<Field> = Vec::new();
    for &label in ID_LABELS.iter().chain(&PART_LABELS).chain(&SERVICE_LABELS) {
        for (start, _) in lowercase.match_indices(label) {
            // A capital letter also starts a word: `raftGroup`.
            let starts_word = !lowercase[..start].ends_with(|c: char| c.is_ascii_alphanumeric())
                || line[start..].starts_with(|c: char| c.is_ascii_uppercase());
            if !starts_word || fields.iter().any(|field| field.range.contains(&start)) {
                continue;
            }

            let label_end = start + label.len();
            if let Some((name, length)) = value_of(label, &lowercase[..start], &line[label_end..]) {
                let is_id = ID_LABELS.contains(&label);
                fields.push(Field { range: start..label_end + length, name: format!("{label} {name}"), is_id });
            }
        }
    }
    fields
}

/// Returns the value of a label between the texts `before` and `after`, and the offset of its end in `after`.
fn value_of<'a>(label: &str, before: &str, after: &'a str) -> Option<(&'a str, usize)> {
    let follows_preposition = ["for ", "of ", "in "].iter().any(|word| before.ends_with(word));
    let (value, end) = match value_after_separator(label, after) {
        Some(found) => found,
        None if follows_preposition => value_in_sentence(after)?,
        None => return None,
    };

    let is_server = SERVICE_LABELS.contains(&label) && has_digit(value);
    (!is_server).then_some((value, end))
}

/// Reads `_id=90`, ` 'orders'` or ` orders:` after a label.
fn value_after_separator<'a>(label: &str, text: &'a str) -> Option<(&'a str, usize)> {
    let RawValue { value, end, is_explicit } = RawValue::parse(text)?;
    let is_kafka_partition = label == "partition" && is_partition(text);

    let is_group = if NUMBER_LABELS.contains(&label) && !is_kafka_partition {
        is_number(value)
    } else if is_explicit {
        true
    } else {
        // `queue orders: became leader`
        let is_heading = text[end..].starts_with([':', ')', ']']);
        let is_address = value.matches('.').count() > 2;
        (has_digit(value) || is_heading) && !is_server_or_term(value) && !is_address
    };
    is_group.then_some((value, end))
}

/// The text after a label, which may also be just the next word of a sentence.
struct RawValue<'a> {
    value: &'a str,
    end: usize,
    /// True if `=`, a quote or `id:` marks it as a value.
    is_explicit: bool,
}

impl RawValue<'_> {
    fn parse(text: &str) -> Option<RawValue<'_>> {
        let after_id = ["_id", "-id", " id", "Id", "ID", "id"].iter().find_map(|id| text.strip_prefix(id));
        let rest = after_id.unwrap_or(text);
        let signs = rest.bytes().take(MAX_SEPARATOR_BYTES).take_while(|byte| b" =:#-_\"'[({<".contains(byte));
        let (separator, rest) = rest.split_at(signs.count());

        let last_sign = separator.chars().last()?;
        let is_quoted = ['"', '\''].contains(&last_sign);
        let ends_value =
            |c: char| if is_quoted { c == last_sign } else { c.is_whitespace() || ",;:)]}>\"'|".contains(c) };
        let value = &rest[..rest.find(ends_value).unwrap_or(rest.len())];

        let end = text.len() - rest.len() + value.len();
        let is_explicit = separator.contains('=') || is_quoted || (after_id.is_some() && separator.contains(':'));
        (1..=MAX_NAME_BYTES).contains(&value.len()).then_some(RawValue { value, end, is_explicit })
    }
}

/// Recognises a topic and its partition: ` orders-3`.
fn is_partition(text: &str) -> bool {
    let name = text.trim_start().split([' ', ':', ',', ']', ')']).next().unwrap_or_default();
    name.rsplit_once('-').is_some_and(|(topic, number)| topic.len() > 1 && is_number(number))
}

/// Reads ` orders` in `leader for topic orders term 2`. A term must follow, or `leader of group having 3 votes` would
/// name a group.
fn value_in_sentence(text: &str) -> Option<(&str, usize)> {
    const PUNCTUATION: [char; 4] = [',', ':', '.', ';'];
    const TERM_STARTS: [&str; 9] =
        ["term", "in term", "at term", "for term", "(term", "epoch", "in epoch", "with term", "T"];
    const NOT_NAMES: [&str; 12] =
        ["in", "at", "for", "with", "on", "the", "new", "current", "its", "term", "epoch", "leader"];

    let name = text.strip_prefix(' ')?.split(' ').next()?.trim_end_matches(PUNCTUATION);
    let end = 1 + name.len();
    let rest = text[end..].trim_start_matches(PUNCTUATION).trim_start();

    let is_word = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    let is_name = is_word && !is_server_or_term(name) && !NOT_NAMES.contains(&name);
    (is_name && TERM_STARTS.iter().any(|start| rest.starts_with(start))).then_some((name, end))
}

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}

/// Recognises `S1` and `T5`.
fn is_server_or_term(value: &str) -> bool {
    let digits = value.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    value.len() - digits.len() == 1 && is_number(digits)
}

/// Reads the server of a queue as Erlang prints it: `{'%2F_orders','rabbit@east'}`.
fn erlang_queue(line: &str) -> Option<GroupedLine> {
    let at = line.find("@")?;
    let start = line[..at].rfind('{')?;
    let end = at + line[at..].find('}')?;

    let (name, node) = line[start + 1..end].split_once(',')?;
    let host = node.split_once('@')?.1.trim_end_matches('\'');
    let name = name.trim_matches('\'').to_owned();
    (!host.is_empty() && !host.contains([' ', ',']))
        .then(|| GroupedLine { name, line: replace_with_server(line, start..end + 1, host) })
}

/// Reads `T 6082f57e P b80b0623 [term 41550 LEADER]` of Kudu and YugabyteDB.
fn kudu_tablet(line: &str) -> Option<GroupedLine> {
    let start = line.find(" T ")? + 1;
    let mut words = line[start + "T ".len()..].split(' ');
    let (tablet, sign, server) = (words.next()?, words.next()?, words.next()?);

    let is_id = |word: &str| word.len() == 32 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let end = start + "T ".len() + tablet.len() + " P ".len() + server.len();
    (sign == "P" && is_id(tablet) && is_id(server))
        .then(|| GroupedLine { name: tablet.to_owned(), line: replace_with_server(line, start..end, server) })
}

/// Reads `Node <orders/10.0.0.1:8081>` of JRaft.
fn jraft_node(line: &str) -> Option<GroupedLine> {
    // The first letter can have either case, and a cut line can lack it.
    let start = line.find("ode <")?.checked_sub(1)?;
    let end = start + line.get(start..)?.find('>')?;
    let (group, server) = line.get(start + "Node <".len()..end)?.split_once('/')?;
    Some(GroupedLine { name: group.to_owned(), line: replace_with_server(line, start..end + 1, server) })
}

/// Reads `[00001:00002]` of Dragonboat: the shard and its replica.
fn dragonboat_shard(line: &str) -> Option<GroupedLine> {
    let is_id = |text: &str| text.len() == 5 && is_number(text);
    line.match_indices('[').find_map(|(start, _)| {
        let end = start + "[00001:00002]".len();
        let (shard, replica) = line.get(start + 1..end)?.strip_suffix(']')?.split_once(':')?;
        let server = replica.trim_start_matches('0');
        (is_id(shard) && is_id(replica))
            .then(|| GroupedLine { name: shard.to_owned(), line: replace_with_server(line, start..end, server) })
    })
}

/// Reads `[n1,s1,r34/2:/Table/53]` of CockroachDB.
fn cockroach_range(line: &str) -> Option<GroupedLine> {
    let (before, rest) = line.split_once(",r")?;
    let (range, _) = rest.split_once('/')?;
    let end = before.len() + ",r".len() + range.len();
    is_number(range).then(|| GroupedLine { name: format!("range {range}"), line: format!("{before}{}", &line[end..]) })
}

/// Reads the group before a server: `[G100 S1]`, `G100-S1`, `orders/S1`.
fn group_before_server(line: &str) -> Option<GroupedLine> {
    line.match_indices('S').find_map(|(server_start, _)| {
        let (before, server) = line.split_at(server_start);
        let up_to_group = before.strip_suffix([' ', '-', '/', ':', '.'])?;
        let prefix = up_to_group.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
        let group = &up_to_group[prefix.len()..];

        let is_server = server[1..].starts_with(|c: char| c.is_ascii_digit());
        let is_path = before.ends_with('/') && group.starts_with(|c: char| c.is_ascii_lowercase());
        let is_group = is_path || group.strip_prefix('G').is_some_and(is_number);
        (is_server && is_group).then(|| GroupedLine { name: group.to_owned(), line: format!("{prefix}{server}") })
    })
}

/// The words in brackets that name no group.
const LEVELS: [&str; 9] = ["info", "warn", "warning", "error", "err", "debug", "trace", "notice", "raft"];

/// Returns the word in brackets before the server on a line about a leader: `[orders] [S1]`, `raft[orders] S1`. It can
/// be the name of a group.
pub(crate) fn possible_name(line: &str) -> Option<&str> {
    let (before, rest) = line.split_once(']')?;
    let word = &before[before.rfind('[')? + 1..];
    let server = rest.trim_start_matches([' ', '[', ':']).split([' ', ']', ':']).next().unwrap_or_default();

    let is_word = word.len() > 1 && word.starts_with(|c: char| c.is_ascii_alphabetic()) && !word.contains(' ');
    let is_group = is_word && !LEVELS.contains(&&*word.to_ascii_lowercase()) && !is_server_or_term(word);
    (is_group && is_server_or_term(server) && line.to_ascii_lowercase().contains("lead")).then_some(word)
}

/// Finds `{kafka/orders/0}`.
fn partition_path(line: &str) -> Option<GroupedLine> {
    line.match_indices(['{', '[']).find_map(|(start, _)| {
        let end = start + 1 + line[start + 1..].find(|c: char| "}], ".contains(c))?;
        let path = &line[start + 1..end];
        let (names, number) = path.rsplit_once('/')?;

        let is_group = names.starts_with(|c: char| c.is_ascii_alphabetic()) && is_number(number);
        let line = || format!("{}{}", &line[..start + 1], &line[end..]);
        is_group.then(|| GroupedLine { name: path.to_owned(), line: line() })
    })
}

fn replace_with_server(line: &str, range: Range<usize>, server: &str) -> String {
    format!("{}node={server}{}", &line[..range.start], &line[range.end..])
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
            "ode <orders/10.0.0.1:8081> become leader",
            "géode <a/b> becomes leader",
            "raft.go:123] S1 [1/3] becomes leader",
            "partition S1 | S2 S3",
            "msg=\"became leader\" service=kv-1",
            "10:00 S2 S1 becomes leader",
        ] {
            assert_eq!(find(line), None, "{line}");
        }
    }
}

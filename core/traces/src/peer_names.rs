//! The other server that a line about a problem names.

/// Words before the other server of a line. A server's name is better than its address.
const PEERS: [&str; 14] = [
    "peer-id-from\":\"",
    "peer-id\":\"",
    "remote-member-id\":\"",
    "server-id=",
    "{Voter ",
    "{Nonvoter ",
    "peer=",
    "peer ",
    "ailed to contact ",
    "of member ",
    "from removed member ",
    "failed to dial ",
    "->",
    "dial tcp ",
];

/// Returns the other server of a line: `peer 8e9e…`, `"remote-peer-id":"8e9e…"`, `server-id=10.0.1.3:8300`.
pub(crate) fn of(line: &str) -> Option<&str> {
    all(line).next()
}

/// Returns each name that a line has for the other server, such as its ID and its address.
pub(crate) fn all(line: &str) -> impl Iterator<Item = &str> {
    // The peer only tells the writer that the writer was removed.
    let line = if line.contains("the member has been permanently removed") { "" } else { line };
    // A list of all members singles out none of them.
    let line = line.split_once("[{").map_or(line, |(before, _)| before);
    PEERS.iter().filter_map(move |label| {
        let name = line.split_once(label)?.1.split([' ', '"', ',', '}', ')', '\\']).next()?.trim_end_matches(':');
        // In `peer became inactive`, a word follows the label.
        let is_word = label.ends_with([' ', '>']) && !label.starts_with('{') && !name.contains(char::is_numeric);
        // The text before `->` is the writer's own address.
        let is_other = !name.contains("->") && writer(line) != Some(name);
        (!name.is_empty() && !is_word && is_other).then_some(name)
    })
}

/// Returns true if a line names a peer. A route of NATS from another machine comes from any port.
pub(crate) fn is_in(line: &str, peer: &str) -> bool {
    let is_local = ["127.", "localhost", "[::1]"].iter().any(|start| peer.starts_with(start));
    let name = peer.rsplit_once(':').filter(|_| !is_local && line.contains(" - rid:")).map_or(peer, |(host, _)| host);
    let is_part = |letter: char| letter.is_alphanumeric() || ".-".contains(letter);
    line.match_indices(name)
        .any(|(at, _)| !line[..at].ends_with(is_part) && !line[at + name.len()..].starts_with(is_part))
}

/// Returns the ID that a member of etcd gives itself in a line.
pub(crate) fn writer(line: &str) -> Option<&str> {
    line.split_once("local-member-id\":\"")?.1.split('"').next()
}

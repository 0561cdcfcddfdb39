//! The other server that a line about a problem names.

/// Words before the other server of a line, the best first: a server's name is better than its address.
const LABELS: [&str; 14] = [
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
    "removed member ",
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
    LABELS.iter().filter_map(move |label| name_after(line, label))
}

fn name_after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(label)?;
    let name = rest.split([' ', '"', ',', '}', ')', '\\']).next()?.trim_end_matches(':');

    // In a sentence a name needs a digit, or `peer became inactive` would name the peer `became`.
    let is_in_sentence = label.ends_with([' ', '>']) && !label.starts_with('{');
    let is_plain_word = is_in_sentence && !name.contains(char::is_numeric);
    // The text before `->` is the writer's own address.
    let is_writer = name.contains("->") || writer(line) == Some(name);
    (!name.is_empty() && !is_plain_word && !is_writer).then_some(name)
}

/// Returns true if a line has the name of a peer as a whole word.
pub(crate) fn is_in(line: &str, peer: &str) -> bool {
    // A route of NATS (`rid`) from another machine comes from any port, so only its host counts.
    let is_local = ["127.", "localhost", "[::1]"].iter().any(|start| peer.starts_with(start));
    let name = match peer.rsplit_once(':') {
        Some((host, _)) if !is_local && line.contains(" - rid:") => host,
        _ => peer,
    };

    let is_part = |letter: char| letter.is_alphanumeric() || ".-".contains(letter);
    line.match_indices(name)
        .any(|(at, _)| !line[..at].ends_with(is_part) && !line[at + name.len()..].starts_with(is_part))
}

/// Returns the ID that a member of etcd gives itself in a line.
/// Example: `"local-member-id":"8e9e…"`.
pub(crate) fn writer(line: &str) -> Option<&str> {
    line.split_once("local-member-id\":\"")?.1.split('"').next()
}

/// Returns the [`writer`], or else the server that a line of etcd's raft library begins with.
/// Example: `a1 stepped down to follower since quorum is not active`.
pub(crate) fn author(line: &str) -> Option<&str> {
    let verbs = [" stepped down to follower", " [term ", " starts leadership transfer"];
    writer(line).or_else(|| verbs.iter().find_map(|verb| line.split_once(verb)?.0.rsplit([' ', '"']).next()))
}

/// Returns the server that a line about a transfer names as the next leader.
pub(crate) fn transferee(line: &str) -> Option<&str> {
    if line.contains("received MsgTimeoutNow") {
        return author(line);
    }

    // `starts to transfer leadership to b2`, `starts leadership transfer from a1 to b2`
    let (_, rest) = line
        .split_once("transferee-member-id\":\"")
        .or_else(|| line.split_once("leadership to "))
        .or_else(|| line.split_once("transfer from ")?.1.split_once(" to "))?;
    rest.split([' ', '"', '\\']).next()
}

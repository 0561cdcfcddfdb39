//! Edits after which the student's Raft is still correct.

use super::Edits;

/// As in Figure 2, a new leader appends no empty entry, and a new commit index waits for the next message.
pub const NO_NOOP: Edits = &[
    ("self.apply_committed()\n                self.send_entries()", "self.apply_committed()"),
    ("self.append({\"term\": self.term})", "self.match[self.id] = self.last()\n        self.send_entries()"),
    ("self.next.setdefault(server, self.last())", "self.next.setdefault(server, self.last() + 1)"),
];

/// A message has at most 64 entries, and a rejection skips the whole conflicting term (§5.3).
pub const LIMIT: Edits = &[
    (
        "entries = self.log[previous - self.snapshot[\"index\"] :]",
        "entries = self.log[previous - self.snapshot[\"index\"] :][:64]",
    ),
    (
        "match=min(previous - 1, self.last())",
        "match=len([e for e in self.log if e[\"term\"] < (self.term_at(previous) or self.term + 1)])",
    ),
];

/// A leader sends each entry once, without waiting for the reply to the previous one (thesis §10.2.2).
pub const SENDS_AHEAD: Edits = &[(
    "entries = self.log[previous - self.snapshot[\"index\"] :]",
    "entries = self.log[previous - self.snapshot[\"index\"] :]\n        self.next[server] = self.last() + 1",
)];

/// A leader commits an entry of any term once every server stores it (§5.4.2).
pub const ON_ALL: Edits = &[(
    "self.term_at(index) == self.term and self.is_majority(copies)",
    "self.term_at(index) == self.term and self.is_majority(copies) or copies >= set(self.voters())",
)];

/// A new term is stored only before the next message.
pub const LAZY_TERM: Edits = &[
    ("term, None, None\n            self.save(\"term\", \"vote\")", "term, None, None"),
    ("self.effects.append(send(to,", "self.save(\"term\", \"vote\")\n        self.effects.append(send(to,"),
];

/// A follower without a vote records the leader of its term as its vote.
pub const VOTES_FOR_LEADER: Edits = &[(
    "self.leader = leader or self.leader",
    "self.leader = leader or self.leader
        if leader and not self.vote:
            self.vote = leader
            self.save(\"vote\")",
)];

/// A leader stores a snapshot only with its next heartbeat.
pub const LATE_SNAPSHOT: Edits = &[
    ("server.take_snapshot(input[\"index\"], input[\"data\"])", "server.late = input"),
    (
        "case \"timer\":",
        "case \"timer\":
            if late := vars(server).pop(\"late\", None):
                server.take_snapshot(late[\"index\"], late[\"data\"])",
    ),
];

/// Every change goes through joint consensus (§6).
pub const JOINT: Edits = &[
    (
        "return 2 * len([server for server in voters if server in servers]) > len(voters)",
        "changes = [entry for entry in self.log if \"voters\" in entry]
        groups = changes[-1].get(\"joint\", [voters]) if changes else [voters]
        return all(2 * len(set(group) & set(servers)) > len(group) for group in groups)",
    ),
    ("\"voters\": voters})", "\"voters\": sorted({*self.voters(), *voters}), \"joint\": [self.voters(), voters]})"),
    (
        "if self.role == \"leader\" and self.applied in self.changes:",
        "is_latest = not any(\"voters\" in later for later in self.log[self.applied - self.snapshot[\"index\"] :])
            if self.role == \"leader\" and \"joint\" in entry and is_latest:
                self.changes[self.last() + 1] = self.changes.pop(self.applied, 0)
                self.append({\"term\": self.term, \"voters\": entry[\"joint\"][1]})
            elif self.role == \"leader\" and self.applied in self.changes:",
    ),
];

/// An answer has only the fields of the state that have changed.
pub const CHANGES_ONLY: Edits = &[(
    "run(Server, step, report,",
    "def changes(server):
    old, server.shown = getattr(server, 'shown', {}), report(server)
    is_new = lambda name: name.startswith('log') or name not in old or old[name] != server.shown[name]
    return {name: value for name, value in server.shown.items() if is_new(name)}


run(Server, step, changes,",
)];

/// An answer omits the vote instead of reporting `null`.
pub const OMITS_NULL: Edits = &[("\"vote\": server.vote,", "**({\"vote\": server.vote} if server.vote else {}),")];

pub const NO_SNAPSHOTS: Edits = &[("\"change\", \"snapshot\"]", "\"change\"]")];

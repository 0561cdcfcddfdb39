//! The rules that safety depends on, each as the mistake of leaving it out.

use super::Edits;
use super::designs::{JOINT, LATE_SNAPSHOT, LIMIT, NO_NOOP, SENDS_AHEAD};

pub struct Rule {
    /// The title of the fixed scenario that shows the mistake.
    pub scenario: &'static str,
    /// A correct variation that the mistake needs to do harm.
    pub design: Edits,
    pub mistake: Edits,
    /// A part of the reported problem.
    pub says: &'static str,
}

pub const RULES: &[Rule] = &[
    // Figure 2: the state on disk.
    Rule {
        scenario: "a term without a vote survives a crash",
        design: &[],
        mistake: &[("term, None, None\n            self.save(\"term\", \"vote\")", "term, None, None")],
        says: "decreased",
    },
    Rule {
        scenario: "a vote survives a crash",
        design: &[],
        mistake: &[("            self.save(\"vote\")\n", "")],
        says: "forgot this vote",
    },
    Rule {
        scenario: "a candidate's own vote survives a crash",
        design: &[],
        mistake: &[("{self.id}\n        self.save(\"term\", \"vote\")", "{self.id}\n        self.save(\"term\")")],
        says: "forgot this vote",
    },
    Rule {
        scenario: "a vote that has counted survives a crash with a slow disk",
        design: &[],
        mistake: &[
            ("            self.save(\"vote\")\n", ""),
            ("granted=granted)", "granted=granted)\n        self.save(\"vote\")"),
        ],
        says: "Two leaders",
    },
    Rule {
        scenario: "a follower's copy of an entry survives a crash",
        design: &[],
        mistake: &[("entries[place:]\n                self.save(\"log\")", "entries[place:]")],
        says: "without the entry at index",
    },
    Rule {
        scenario: "an entry that replaces another one survives a crash with a slow disk",
        design: &[],
        mistake: &[
            ("entries[place:]\n                self.save(\"log\")", "entries[place:]"),
            (
                r#"ok=True, match=match, round=message["round"])"#,
                "ok=True, match=match, round=message[\"round\"])\n        if entries: self.save(\"log\")",
            ),
        ],
        says: "without the entry at index",
    },
    Rule {
        scenario: "all entries of one message survive a crash",
        design: &[],
        mistake: &[(
            "entries[place:]\n                self.save(\"log\")",
            "entries[place:]\n                self.effects.append(write({\"log\": self.log[: previous + place + 1]}))",
        )],
        says: "without the entry at index",
    },
    Rule {
        scenario: "the leader's copy of an entry counts only after it is on disk",
        design: &[],
        mistake: &[("self.log.append(entry)\n        self.save(\"log\")", "self.log.append(entry)")],
        says: "but C1 got ok",
    },
    // Figure 2: RequestVote, and candidates.
    Rule {
        scenario: "a request of an earlier term gets no vote",
        design: &[],
        mistake: &[(r#"granted = message["term"] == self.term and "#, "granted = ")],
        says: "has only reached term 1",
    },
    Rule {
        scenario: "three candidates at the same time end with one leader",
        design: &[],
        mistake: &[(" and self.vote in (None, sender)", "")],
        says: "voted for both",
    },
    Rule {
        scenario: "a longer log with an older last term gets no vote",
        design: &[],
        mistake: &[(
            r#"message["last"] >= [self.term_at(self.last()), self.last()]"#,
            r#"message["last"][1] >= self.last()"#,
        )],
        says: "log is older",
    },
    Rule {
        scenario: "a log that lacks one entry gets no vote",
        design: &[],
        mistake: &[(
            r#"message["last"] >= [self.term_at(self.last()), self.last()]"#,
            r#"message["last"][0] >= self.term_at(self.last())"#,
        )],
        says: "log is older",
    },
    Rule {
        scenario: "a log that lacks one entry gets no vote",
        design: &[],
        mistake: &[(
            r#"message["last"] >= [self.term_at(self.last()), self.last()]"#,
            r#"message["last"] >= [self.term_at(self.commit), self.commit]"#,
        )],
        says: "log is older",
    },
    Rule {
        scenario: "a vote of an earlier term does not count",
        design: &[],
        mistake: &[(r#"message["term"] == self.term and message["granted"]"#, r#"message["granted"]"#)],
        says: "necessary votes",
    },
    Rule {
        scenario: "the votes of two elections do not add up",
        design: &[],
        mistake: &[("self.id, {self.id}", "self.id, self.votes | {self.id}")],
        says: "necessary votes",
    },
    Rule {
        scenario: "two votes of four are no majority",
        design: &[],
        mistake: &[("> len(voters)", ">= len(voters)")],
        says: "necessary votes",
    },
    Rule {
        scenario: "a candidate appends no command",
        design: &[],
        mistake: &[(
            r#"case "command" if server.role == "leader":"#,
            "case \"command\" if server.role == \"candidate\":\n            server.log.append({\"term\": server.term, \"command\": input[\"command\"]})\n        case \"command\" if server.role == \"leader\":",
        )],
        says: "applied",
    },
    // Figure 2: AppendEntries.
    Rule {
        scenario: "the entries of a replaced leader are refused",
        design: &[],
        mistake: &[("if message[\"term\"] < self.term:\n            self.send(", "if False:\n            self.send(")],
        says: "had applied index",
    },
    Rule {
        scenario: "a follower commits only the entries that it has compared",
        design: &[],
        mistake: &[("self.term_at(previous) != term", "previous > self.last()")],
        says: "another entry before it",
    },
    Rule {
        scenario: "an entry of a later term is replaced, too (Figure 7)",
        design: &[],
        mistake: &[("self.term_at(previous) != term", "(self.term_at(previous) or 0) < term")],
        says: "another entry before it",
    },
    Rule {
        scenario: "an entry of a later term is replaced, too (Figure 7)",
        design: &[],
        mistake: &[(
            "self.term_at(previous + 1 + place) != entry",
            "(self.term_at(previous + 1 + place) or 0) < entry",
        )],
        says: "another entry before it",
    },
    Rule {
        scenario: "a heartbeat checks the previous entry, too",
        design: NO_NOOP,
        mistake: &[("elif self.term_at(previous) != term", "elif entries and self.term_at(previous) != term")],
        says: "before it was committed",
    },
    Rule {
        scenario: "removed entries do not return after a crash",
        design: &[],
        mistake: &[("+ place :] = entries[place:]", "+ place : previous + len(entries)] = entries[place:]")],
        says: "another entry before it",
    },
    Rule {
        scenario: "a late message does not remove an entry that the leader has counted",
        design: &[],
        mistake: &[(
            r#"if self.term_at(previous + 1 + place) != entry["term"]:"#,
            "if previous + place >= self.commit:",
        )],
        says: "without the entry at index",
    },
    Rule {
        scenario: "a follower commits only the entries that it has compared",
        design: LIMIT,
        mistake: &[(r#"min(message["commit"], match)"#, r#"min(message["commit"], self.last())"#)],
        says: "before it was committed",
    },
    Rule {
        scenario: "a follower confirms only the entries that it has compared",
        design: NO_NOOP,
        mistake: &[("ok=True, match=match,", "ok=True, match=self.last(),")],
        says: "before it was committed",
    },
    Rule {
        scenario: "a request of an earlier term is not confirmed in a later one",
        design: &[],
        mistake: &[(
            "self.send(sender, \"append-reply\", ok=False, match=0, round=0)",
            "self.send(sender, \"append-reply\", ok=True, match=message[\"previous\"][0] + len(message[\"entries\"]), round=0)",
        )],
        says: "before it was committed",
    },
    // Figure 2: leaders.
    Rule {
        scenario: "a rejection is no copy of an entry",
        design: SENDS_AHEAD,
        mistake: &[(
            "            self.next[sender] = max(1, min(",
            "            self.match[sender] = max(self.match.get(sender, 0), message[\"match\"])\n            self.advance_commit()\n            self.next[sender] = max(1, min(",
        )],
        says: "before it was committed",
    },
    Rule {
        scenario: "a reply confirms only the entries of its request",
        design: &[],
        mistake: &[(r#"max(self.match.get(sender, 0), message["match"])"#, "self.last()")],
        says: "before it was committed",
    },
    Rule {
        scenario: "a reply of an earlier term is no copy of an entry",
        design: &[],
        mistake: &[
            (r#"self.role != "leader" or message["term"] != self.term"#, r#"self.role != "leader""#),
            (
                r#"max(self.match.get(sender, 0), message["match"])"#,
                r#"max(self.match.get(sender, 0), min(message["match"], self.last()))"#,
            ),
        ],
        says: "before it was committed",
    },
    Rule {
        scenario: "a leader that leads again assumes nothing about the logs of its followers",
        design: &[],
        mistake: &[("self.next, self.match = {}, {}\n        self.changes", "self.next = {}\n        self.changes")],
        says: "before it was committed",
    },
    Rule {
        scenario: "a copy that is confirmed twice counts once",
        design: &[],
        mistake: &[
            (
                "self.next[sender] = self.match[sender] + 1",
                "self.next[sender] = self.match[sender] + 1\n            self.match[len(self.match) + 9] = self.match[sender]",
            ),
            ("and self.is_majority(copies)", "and 2 * len(copies) > len(self.voters())"),
        ],
        says: "before it was committed",
    },
    Rule {
        scenario: "a leader does not count the copies of an entry from its earlier term",
        design: NO_NOOP,
        mistake: &[("self.term_at(index) == self.term and ", "")],
        says: "Figure 8",
    },
    Rule {
        scenario: "a message with only older entries commits nothing",
        design: LIMIT,
        mistake: &[("self.term_at(index) == self.term and ", "")],
        says: "Figure 8",
    },
    // §7 and Figure 13.
    Rule {
        scenario: "the snapshot of a replaced leader is refused",
        design: &[],
        mistake: &[("if message[\"term\"] < self.term:\n            return", r#"self.term = message["term"]"#)],
        says: "decreased",
    },
    Rule {
        scenario: "the snapshot of a replaced leader is refused",
        design: &[],
        mistake: &[
            ("if message[\"term\"] < self.term:\n            return", "pass"),
            (r#"snapshot["index"] > self.commit"#, "True"),
        ],
        says: "applied index",
    },
    Rule {
        scenario: "an old snapshot does not replace newer entries",
        design: &[],
        mistake: &[(r#"snapshot["index"] > self.commit"#, "True")],
        says: "applied index",
    },
    Rule {
        scenario: "a late snapshot does not undo applied entries",
        design: &[],
        mistake: &[(r#"snapshot["index"] > self.commit"#, r#"snapshot["index"] > self.snapshot["index"]"#)],
        says: "applied index",
    },
    Rule {
        scenario: "conflicting entries after a snapshot are replaced",
        design: &[],
        mistake: &[(r#"self.log[previous - self.snapshot["index"] + place :] ="#, "self.log[previous + place :] =")],
        says: "applied",
    },
    Rule {
        scenario: "a follower keeps the entries after a snapshot that matches its log",
        design: &[],
        mistake: &[("if is_same else []", "if False else []")],
        says: "without the entry at index",
    },
    Rule {
        scenario: "a snapshot from the leader survives a crash",
        design: &[],
        mistake: &[("if is_same else []", "")],
        says: "removes all entries after it",
    },
    Rule {
        scenario: "a snapshot from the leader survives a crash",
        design: &[],
        mistake: &[("self.save(\"log\", \"snapshot\")\n            self.effects", "self.effects")],
        says: "without the entry at index",
    },
    Rule {
        scenario: "the reply to a snapshot confirms no later entry",
        design: &[],
        mistake: &[(r#"match=snapshot["index"], round"#, r#"match=snapshot["index"] + 1, round"#)],
        says: "before it was committed",
    },
    Rule {
        scenario: "the reply to a snapshot does not confirm the follower's own entries",
        design: LIMIT,
        mistake: &[("match=snapshot[\"index\"], round", "match=self.last(), round")],
        says: "before it was committed",
    },
    Rule {
        scenario: "a follower with a snapshot does not confirm its own entries",
        design: LIMIT,
        mistake: &[(
            "            # The snapshot has the first entries already.\n",
            "            return self.send(sender, \"append-reply\", ok=True, match=self.last(), round=message[\"round\"])\n",
        )],
        says: "before it was committed",
    },
    Rule {
        scenario: "a server keeps the entries after its own snapshot",
        design: &[],
        mistake: &[(r#"self.log = self.log[index - self.snapshot["index"] :]"#, "self.log = []")],
        says: "without the entry at index",
    },
    Rule {
        scenario: "a snapshot keeps the index of its data",
        design: LATE_SNAPSHOT,
        mistake: &[(r#"late["index"]"#, "server.applied")],
        says: "not the data of a snapshot",
    },
    Rule {
        scenario: "a crash during a snapshot loses no entry",
        design: &[],
        mistake: &[(
            "self.snapshot = snapshot\n        self.save(\"log\", \"snapshot\")",
            "self.snapshot = snapshot\n        self.save(\"log\")\n        self.save(\"snapshot\")",
        )],
        says: "without the entry at index",
    },
    Rule {
        scenario: "a vote compares the last entry of a snapshot",
        design: &[],
        mistake: &[(
            r#"message["last"] >= [self.term_at(self.last()), self.last()]"#,
            r#"message["last"] >= [self.log[-1]["term"] if self.log else 0, self.last()]"#,
        )],
        says: "S1 voted for S3",
    },
    Rule {
        scenario: "a vote compares the last entry of a snapshot",
        design: &[],
        mistake: &[(r#""term": self.term_at(index), "data""#, r#""term": self.term, "data""#)],
        says: "voted for S3",
    },
    // §6 and thesis §4.
    Rule {
        scenario: "a majority includes the servers that have joined",
        design: &[],
        mistake: &[(
            "voters = self.voters()\n        return 2",
            "voters = self.snapshot[\"voters\"]\n        return 2",
        )],
        says: "but C1 got ok",
    },
    Rule {
        scenario: "a restarted server uses the latest voters in its log",
        design: &[],
        mistake: &[(
            r#"for entry in self.log if "voters" in entry]"#,
            r#"for entry in self.log[: self.commit] if "voters" in entry]"#,
        )],
        says: "Two leaders",
    },
    Rule {
        scenario: "a leader that leaves counts neither its own copy nor its own vote",
        design: &[],
        mistake: &[(
            "2 * len([server for server in voters if server in servers]) > len(voters)",
            "2 * len(set(servers) & {self.id, *voters}) > len(voters)",
        )],
        says: r#"The scenario expects "not "#,
    },
    Rule {
        scenario: "a follower that leaves counts for no majority",
        design: &[],
        mistake: &[(
            "2 * len([server for server in voters if server in servers]) > len(voters)",
            "2 * len(servers) > len(voters)",
        )],
        says: r#"The scenario expects "not "#,
    },
    Rule {
        scenario: "a change that is removed from the log is undone",
        design: &[],
        mistake: &[(
            r#"return changes[-1] if changes else self.snapshot["voters"]"#,
            "self.known = changes[-1] if changes else getattr(self, \"known\", self.snapshot[\"voters\"])\n        return self.known",
        )],
        says: "S1 is the leader",
    },
    Rule {
        scenario: "a change of the voters waits until the previous one is committed",
        design: &[],
        mistake: &[(" or is_changing:", ":")],
        says: "applied",
    },
    Rule {
        scenario: "a new leader commits an entry before it changes the voters",
        design: NO_NOOP,
        mistake: &[("not self.may_decide() or is_changing", r#"self.role != "leader" or is_changing"#)],
        says: "applied",
    },
    Rule {
        scenario: "a snapshot keeps the voters",
        design: &[],
        mistake: &[(r#""data": data, "voters": voters}"#, r#""data": data, "voters": self.snapshot["voters"]}"#)],
        says: "leader",
    },
    Rule {
        scenario: "a snapshot has no voters of a later entry",
        design: &[],
        mistake: &[(r#""data": data, "voters": voters}"#, r#""data": data, "voters": self.voters()}"#)],
        says: "S1 is the leader",
    },
    Rule {
        scenario: "a follower takes the voters from the leader's snapshot",
        design: &[],
        mistake: &[(
            r#"snapshot = message["snapshot"]"#,
            r#"snapshot = {**message["snapshot"], "voters": self.voters()}"#,
        )],
        says: "S3 is the leader",
    },
    Rule {
        scenario: "joint consensus needs a majority of the old voters",
        design: JOINT,
        mistake: &[("for group in groups", "for group in groups[-1:]")],
        says: "but C1 got ok",
    },
    Rule {
        scenario: "joint consensus needs a majority of the new voters",
        design: JOINT,
        mistake: &[("for group in groups", "for group in groups[:1]")],
        says: "applied",
    },
    Rule {
        scenario: "the replacement of a voter needs joint consensus",
        design: JOINT,
        mistake: &[(
            "[self.voters(), voters]}",
            "[self.voters() if len(voters) != len(self.voters()) else voters, voters]}",
        )],
        says: "but C1 got ok",
    },
    // Thesis §6.4.
    Rule {
        scenario: "the reply to a heartbeat of an earlier term confirms no read",
        design: &[],
        mistake: &[("ok=False, match=0, round=0)", "ok=False, match=0, round=message[\"round\"])")],
        says: "not linearizable",
    },
    Rule {
        scenario: "the reply to the heartbeat just before a read does not confirm it",
        design: &[],
        mistake: &[(
            "ok=True, match=match, round=message[\"round\"]",
            "ok=True, match=match, round=message[\"round\"] + 1",
        )],
        says: "not linearizable",
    },
    Rule {
        scenario: "a late reply to an earlier heartbeat confirms no read",
        design: &[],
        mistake: &[(r#"message["round"] >= read["round"]"#, r#"message["ok"]"#)],
        says: "not linearizable",
    },
    Rule {
        scenario: "a late reply to an earlier heartbeat confirms no read",
        design: &[],
        mistake: &[(
            r#""round": self.round, "confirmed""#,
            r#""round": self.reads[0]["round"] if self.reads else self.round, "confirmed""#,
        )],
        says: "not linearizable",
    },
    Rule {
        scenario: "a leader that leads again forgets the reads of its earlier term",
        design: NO_NOOP,
        mistake: &[("self.changes, self.reads = {}, []\n", "self.changes = {}\n")],
        says: "not linearizable",
    },
    Rule {
        scenario: "a minority does not answer with an old value",
        design: &[],
        mistake: &[(r#"self.is_majority(read["confirmed"])"#, r#"len(read["confirmed"]) > 1"#)],
        says: "not linearizable",
    },
];

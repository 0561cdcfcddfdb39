//! One server: it translates between raft-core and the JSON protocol of `raftlab test`.
//!
//! Each input gets one *answer*, which has the effects of that input and the server's state. The protocol's disk is a
//! map, in which this server uses the keys `term`, `vote`, `snapshot` and `entry N`, and on a server that no
//! longer votes also `commit`.
//!
//! Some bugs are in the host and not in Raft. They are in `rules.habits`, which otherwise change nothing.

use std::collections::BTreeMap;
use std::mem;

use raft_core::{
    Answer, Change, Command, Config, Durable, Effect, Election, Entry, Envelope, Flow, HardState, Image, Index, Input,
    Log, Membership, Node, Outbox, Payload, Position, ProposalId, ReadAnswer, ReadId, ReadMode, Replication, RoleName,
    ServerId, Snapshot, Term, Time, Timer, Token, Way, Write,
};
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::rules_in_force::InForce;
use serde_json::{Map, Value, json};

use super::messages;

/// A server with everything that raft-core expects of its host.
pub struct Server {
    id: ServerId,
    node: Node,
    rules: InForce,
    outbox: Outbox,
    /// The disk after all writes, finished or not.
    disk: Durable,
    /// The effects for the next answer.
    effects: Vec<Value>,
    /// The ID of each waiting read, with the index that must be applied first.
    reads: Vec<(u64, Index)>,
    /// The new voters of each membership change that is not committed yet, by its ID.
    changes: BTreeMap<u64, Vec<ServerId>>,
    is_first_answer: bool,
    /// The commit index that was written to the disk last.
    stored_commit: Index,
}

/// The bugs that have an effect only if a new leader appends no empty entry.
const WITHOUT_NO_OP: [&str; 3] = ["commit-clamped-to-own-last", "commit-old-term", "read-before-current-term-commit"];

/// Changes the settings that a bug needs to have an effect.
/// It recognises a bug by a part of its name.
fn enable_settings_for(bugs: &[Bug], config: &mut Config) {
    let has = |part: &str| bugs.iter().any(|bug| bug.name().contains(part));
    if has("prevote") {
        config.election = Election::PreVote;
    }
    if has("stream") || has("heartbeat-commit") {
        config.replication = Replication::Streaming(Flow { messages: 16, bytes: 1 << 20, adaptive: false });
    }
    if has("lease") || has("check-quorum") {
        config.check_quorum = true;
    }
    if has("lease") {
        config.reads = ReadMode::Lease;
    }
    if WITHOUT_NO_OP.iter().any(|name| has(name)) {
        config.no_op = false;
    }
}

/// Returns true with the bug that stores every commit index, and cuts the log there after a crash.
fn truncates_to_commit(rules: &InForce) -> bool {
    rules.bugs.iter().any(|bug| bug.name() == "crash-truncates-to-commit")
}

impl Server {
    /// Starts from the disk.
    pub fn start(input: &Value, rules: InForce) -> Option<Server> {
        let id = ServerId(input["server"].as_u64()? as u32);
        let time = |value: &Value| value.as_f64().map(|ms| Time((ms * 1_000.0) as u64));
        let mut config = Config {
            election_timeout: time(&input["election_timeout"][0])?..time(&input["election_timeout"][1])?,
            heartbeat: time(&input["heartbeat"])?,
            ..Config::default()
        };
        enable_settings_for(&rules.bugs, &mut config);
        rules.habits.configure(&mut config);

        let mut disk = read_disk(&input["disk"], Membership::of(messages::read_servers(&input["voters"])?))?;
        let stored_commit = Index(input["disk"]["commit"].as_u64().unwrap_or_default());
        rules.habits.after_crash(&mut disk, stored_commit);

        let mut outbox = Outbox::without_notes();
        let commit = if truncates_to_commit(&rules) { Index(0) } else { stored_commit };
        let node = Node::start(id, config, disk.clone(), commit, &mut outbox);
        let mut server = Server {
            id,
            node,
            rules,
            outbox,
            disk,
            effects: Vec::new(),
            reads: Vec::new(),
            changes: BTreeMap::new(),
            is_first_answer: true,
            stored_commit: commit,
        };
        server.settle();
        Some(server)
    }

    /// Takes an input. Returns `None` if it is not part of the protocol.
    pub fn receive(&mut self, input: &Value) -> Option<()> {
        let id = || input["id"].as_u64();
        match input["type"].as_str()? {
            "message" => {
                let (term, message) = messages::read_message(&input["message"])?;
                let from = ServerId(input["from"].as_u64()? as u32);
                self.step(Input::Message(Envelope { from, to: self.id, term, message }));
            }
            "timer" => {
                let name = input["timer"].as_str()?;
                self.step(Input::TimerFired(Timer::ALL.into_iter().find(|timer| timer_name(*timer) == name)?));
            }
            "written" => self.step(Input::Persisted(Token(id()?))),
            "command" => {
                let command = Command::from(input["command"].as_str()?.as_bytes());
                self.step(Input::Propose(ProposalId(id()?), command));
            }
            "read" => self.step(Input::Read(ReadId(id()?))),
            "change" => {
                let id = id()?;
                let voters = messages::read_servers(&input["voters"])?;
                let change = self.change_to(&voters);
                self.changes.insert(id, voters);
                self.step(Input::Reconfigure(ProposalId(id), change));
            }
            "snapshot" => {
                let image = Image::from(input["data"].as_str()?.as_bytes());
                self.step(Input::Compact(Index(input["index"].as_u64()?), image));
            }
            _ => return None,
        }
        Some(())
    }

    /// Returns the shortest change to these voters.
    fn change_to(&self, voters: &[ServerId]) -> Change {
        let current = &self.node.members().voters;
        let joins: Vec<ServerId> = voters.iter().copied().filter(|id| !current.contains(id)).collect();
        let leaves: Vec<ServerId> = current.iter().copied().filter(|id| !voters.contains(id)).collect();
        match (joins.as_slice(), leaves.as_slice()) {
            ([id], []) => Change::Add(*id),
            ([], [id]) => Change::Remove(*id),
            _ => Change::Become { voters: voters.to_vec(), learners: Vec::new(), way: Way::Shortest },
        }
    }

    fn step(&mut self, input: Input) {
        self.node.step(input, &self.rules.rules, &mut self.outbox);
        self.settle();
    }

    /// Executes the effects of the core, which can cause further effects, and then answers the finished requests.
    fn settle(&mut self) {
        while !self.outbox.is_empty() {
            let effects: Vec<Effect> = self.outbox.drain().collect();
            for effect in effects {
                self.execute(effect);
            }
        }
        self.finish_reads();
        self.finish_changes();
    }

    fn finish_reads(&mut self) {
        let applied = self.node.view().applied;
        for (id, _) in self.reads.extract_if(.., |(_, index)| *index <= applied) {
            self.effects.push(json!({"type": "answer", "id": id}));
        }
    }

    /// Answers the membership changes that are committed, and rejects those that this server no longer works on.
    fn finish_changes(&mut self) {
        let view = self.node.view();
        let is_committed = view.members_index <= view.commit && !view.members.is_joint();
        // `Add` promises only a learner, and the leader can give up on promoting it.
        let is_working = view.role == RoleName::Leader && (!is_committed || view.joining.is_some());
        for (id, voters) in mem::take(&mut self.changes) {
            if is_committed && voters == view.members.voters {
                self.effects.push(json!({"type": "answer", "id": id}));
            } else if !is_working {
                self.effects.push(json!({"type": "reject", "id": id}));
            } else {
                self.changes.insert(id, voters);
            }
        }
    }

    fn execute(&mut self, effect: Effect) {
        match effect {
            Effect::Send(Envelope { to, term, message, .. }) => {
                self.effects.push(json!({"type": "send", "to": to.0, "message": messages::message(term, &message)}));
            }
            Effect::Arm(timer, range) => {
                let ms = [range.start, range.end].map(|time| time.0.max(1) as f64 / 1_000.0);
                self.effects.push(json!({"type": "set_timer", "timer": timer_name(timer), "ms": ms}));
            }
            Effect::Disarm(timer) => self.effects.push(json!({"type": "stop_timer", "timer": timer_name(timer)})),
            Effect::Persist(token, write) => {
                let data = self.write(&write);
                // With such a bug, the core hears that the write is complete before the disk has it.
                if self.rules.habits.acks_early(&write, self.node.role() == RoleName::Leader) {
                    self.node.step(Input::Persisted(token), &self.rules.rules, &mut self.outbox);
                }
                self.effects.push(json!({"type": "write", "data": data, "id": token.0}));
            }
            Effect::Apply(range) => {
                for index in Index::all(range.clone()) {
                    if let Some(Entry { payload: Payload::Command(command), .. }) = self.node.log().entry(index) {
                        let command = String::from_utf8_lossy(command.bytes());
                        self.effects.push(json!({"type": "apply", "index": index.0, "command": command}));
                    }
                }
                self.node.step(Input::Applied(*range.end()), &self.rules.rules, &mut self.outbox);
            }
            Effect::Restore(snapshot) => {
                let data = String::from_utf8_lossy(&snapshot.image);
                self.effects.push(json!({"type": "restore", "index": snapshot.last.index.0, "data": data}));
            }
            Effect::Answer(ProposalId(id), answer) => self.reject_unless_appended(id, answer),
            Effect::Read(ReadId(id), ReadAnswer::At(index)) => self.reads.push((id, index)),
            Effect::Read(ReadId(id), ReadAnswer::NotLeader(leader)) => self.reject(id, leader),
            Effect::Note(_) => {}
        }
    }

    fn reject_unless_appended(&mut self, id: u64, answer: Answer) {
        let leader = match answer {
            Answer::Appended(_) => return,
            Answer::NotLeader(leader) => leader,
            Answer::HandingOver(server) => Some(server),
            Answer::Refused(_) => None,
        };

        // A change to the voters that the leader already has needs no entry: `finish_changes` answers it.
        if self.changes.get(&id) == Some(&self.node.members().voters) && self.node.role() == RoleName::Leader {
            return;
        }

        self.changes.remove(&id);
        self.reject(id, leader);
    }

    fn reject(&mut self, id: u64, leader: Option<ServerId>) {
        self.effects.push(json!({"type": "reject", "id": id, "leader": leader.map(|leader| leader.0)}));
    }

    /// Applies a write to `disk`, and returns the keys that it changes with their values. `null` deletes a key.
    fn write(&mut self, write: &Write) -> Value {
        let mut data = Map::new();
        let before = self.disk.log.indexes();
        self.disk.write(write);

        match write {
            Write::State(state) => {
                let kept = self.rules.habits.persists(*state);
                data.insert("term".into(), kept.term.0.into());
                data.insert("vote".into(), kept.voted_for.map(|vote| vote.0).into());
            }
            Write::Log { first, entries } => {
                for (entry, index) in entries.iter().zip(first.0..) {
                    data.insert(entry_key(index), messages::entry(entry));
                }
            }
            Write::Snapshot { snapshot, base } => {
                let value = json!({
                    "last": messages::position(snapshot.last), "members": messages::membership(&snapshot.membership),
                    "data": String::from_utf8_lossy(&snapshot.image), "base": messages::position(*base),
                });
                data.insert("snapshot".into(), value);
            }
        }

        // Delete the entries that a conflict or a snapshot has removed from the log.
        let after = self.disk.log.indexes();
        for index in Index::all(before).filter(|index| !after.contains(index)) {
            data.insert(entry_key(index.0), Value::Null);
        }
        data.into()
    }

    /// Writes the commit index if the next start needs it. Nothing waits for this write.
    fn store_commit(&mut self) {
        let commit = if truncates_to_commit(&self.rules) {
            self.node.view().commit
        } else if self.node.needs_commit_at_start() {
            self.node.commit_to_store()
        } else {
            return;
        };

        if commit > self.stored_commit {
            self.stored_commit = commit;
            self.effects.push(json!({"type": "write", "data": {"commit": commit.0}, "id": 0}));
        }
    }

    /// Returns the answer to the last input.
    pub fn answer(&mut self) -> Value {
        self.store_commit();

        let view = self.node.view();
        let log = self.node.log();
        let mut answer = json!({
            "effects": mem::take(&mut self.effects),
            "role": view.role.name(),
            "term": view.term.0,
            "vote": view.voted_for.map(|vote| vote.0),
            "log": log.iter().map(|entry| entry.term.0).collect::<Vec<_>>(),
            "log_first": log.base().index.0 + 1,
        });
        if mem::take(&mut self.is_first_answer) {
            answer["supports"] = json!(["read", "change", "snapshot"]);
        }
        answer
    }
}

fn timer_name(timer: Timer) -> String {
    format!("{timer:?}").to_lowercase()
}

fn entry_key(index: u64) -> String {
    format!("entry {index}")
}

fn read_disk(value: &Value, members: Membership) -> Option<Durable> {
    let mut disk = Durable::new(members);
    disk.state = HardState {
        term: Term(value["term"].as_u64().unwrap_or_default()),
        voted_for: value["vote"].as_u64().map(|vote| ServerId(vote as u32)),
    };

    let mut base = Position::default();
    if let Some(snapshot) = value.get("snapshot") {
        base = messages::read_position(&snapshot["base"])?;
        disk.snapshot = Snapshot {
            last: messages::read_position(&snapshot["last"])?,
            membership: messages::read_membership(&snapshot["members"])?.into(),
            image: Image::from(snapshot["data"].as_str()?.as_bytes()),
        };
    }

    disk.log = Log::after(base);
    while let Some(entry) = value.get(entry_key(disk.log.last_index().0 + 1)) {
        disk.log.append(messages::read_entry(entry)?);
    }
    Some(disk)
}

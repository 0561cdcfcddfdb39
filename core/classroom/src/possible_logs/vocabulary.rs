//! The words that have a meaning in a table of logs, as courses and programs spell them.

/// The meaning of a word.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Keyword {
    Leader,
    Down,
    /// A role that does not change the answer.
    OtherRole,
    /// A missing entry or an empty log.
    Gap,
    Term,
    Vote,
    Commit,
    /// The word "role" itself, as the title of a column or the key of a field.
    Role,
    Name,
    Log,
    Index,
    Command,
}

impl Keyword {
    /// Returns the meaning of a word in any case, also in round brackets.
    pub fn of(word: &str) -> Option<Keyword> {
        Some(match &*word.trim_matches(['(', ')']).to_ascii_lowercase() {
            "leader" | "leads" | "领导者" | "领导人" | "主节点" => Keyword::Leader,
            "down" | "crashed" | "dead" | "offline" | "宕机" | "崩溃" | "离线" => Keyword::Down,
            "follower" | "candidate" | "跟随者" | "追随者" | "候选人" | "候选者" => Keyword::OtherRole,
            "none" | "empty" | "nil" | "null" | "-" | "–" | "—" | "_" | "∅" | "空" | "无" => Keyword::Gap,
            "term" | "currentterm" | "current_term" | "任期" | "当前任期" => Keyword::Term,
            "vote" | "votedfor" | "voted_for" => Keyword::Vote,
            "commit" | "commitindex" | "commit_index" | "提交索引" => Keyword::Commit,
            "role" | "state" | "status" | "角色" | "状态" => Keyword::Role,
            "name" | "server" | "servers" | "node" | "nodes" | "replica" | "peer" | "id" | "me" | "host"
            | "hostname" | "member" | "machine" | "process" | "节点" | "服务器" | "名称" => Keyword::Name,
            "log" | "logs" | "entries" | "terms" | "日志" => Keyword::Log,
            "index" | "indexes" | "indices" | "position" | "idx" | "entry" | "slot" | "logindex" | "#" | "索引"
            | "日志索引" | "槽位" | "位置" => Keyword::Index,
            "command" | "cmd" | "op" | "data" | "value" => Keyword::Command,
            _ => return None,
        })
    }

    pub fn is_role(self) -> bool {
        matches!(self, Keyword::Leader | Keyword::Down | Keyword::OtherRole)
    }

    /// Returns true for a word that a value follows. `Fact` in `row.rs` must have the same cases.
    pub fn is_fact(self) -> bool {
        matches!(self, Keyword::Term | Keyword::Vote | Keyword::Commit)
    }
}

//! Writes a run of the simulator as a trace. The lines contain the changes of the servers after each event. A step of a
//! script is one event, so changes that its later actions undo are missing.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Log, ServerId, Term, Time};
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::caption;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Protocol, Scenario};

/// The last written state of a server.
#[derive(Default)]
struct WrittenState {
    is_down: bool,
    term: Term,
    vote: Option<ServerId>,
    leads: bool,
    log: Log,
    commit: Index,
}

/// Returns the trace of a scenario up to a time; without a time, up to its last step. `budget` limits the events.
pub fn write(scenario: Arc<Scenario>, until: Option<Time>, budget: usize) -> String {
    let mut trace = Trace::silent();
    let mut run = Run::new(scenario, &mut trace);
    let mut out = String::new();
    let mut written: Vec<WrittenState> = run.world().servers().iter().map(|_| WrittenState::default()).collect();

    for _ in 0..budget {
        for (server, written) in run.world().servers().iter().zip(&mut written) {
            written.write_changes(run.world().now(), run.world().protocol(), server, &mut out);
        }
        if run.has_reached(until) || !run.step(&mut trace) {
            break;
        }
    }
    out
}

impl WrittenState {
    fn write_changes(&mut self, at: Time, protocol: Protocol, server: &Server, out: &mut String) {
        let mut write_line = |event: &str, fields: &str| {
            let t = format!("{}.{:03}", at.0 / 1_000, at.0 % 1_000);
            out.push_str(&format!("{{\"t\":{t},\"server\":\"{}\",\"event\":\"{event}\"{fields}}}\n", server.id));
        };

        self.write_restarts(server, &mut write_line);
        if !server.is_up() {
            return;
        }

        // The line about a new leader must come before the first entry of its term.
        self.write_election_changes(server, &mut write_line);

        // The reader of a trace judges logs by the rules of Raft.
        let commit = server.commit();
        if protocol == Protocol::Raft {
            self.write_log_changes(server, &mut write_line);
            if commit != self.commit {
                write_line("commit", &format!(",\"index\":{commit}"));
            }
        }
        self.commit = commit;
    }

    fn write_restarts(&mut self, server: &Server, write_line: &mut impl FnMut(&str, &str)) {
        let was_up = !self.is_down;
        let event = match (was_up, server.is_up()) {
            (true, false) => "crash",
            (false, true) => "restart",
            // The server crashed and restarted in one event.
            (true, true) if server.commit() < self.commit => "restart",
            _ => return,
        };

        write_line(event, "");
        self.is_down = !server.is_up();
        self.leads = false;
        self.commit = Index(0);
    }

    fn write_election_changes(&mut self, server: &Server, write_line: &mut impl FnMut(&str, &str)) {
        let term = server.term();
        if term != self.term {
            write_line("term", &format!(",\"term\":{term}"));
            self.term = term;
            self.vote = None;
            self.leads = false;
        }

        let vote = server.voted_for();
        if vote != self.vote
            && let Some(to) = vote
        {
            write_line("vote", &format!(",\"term\":{term},\"for\":\"{to}\""));
        }
        self.vote = vote;

        let leads = server.leads();
        if leads && !self.leads {
            write_line("leader", &format!(",\"term\":{term}"));
        }
        self.leads = leads;
    }

    fn write_log_changes(&mut self, server: &Server, write_line: &mut impl FnMut(&str, &str)) {
        let (old, log) = (&self.log, server.log());
        if old.last() == log.last() && old.base() == log.base() {
            return;
        }

        if log.base() != old.base() {
            let base = log.base();
            write_line("snapshot", &format!(",\"index\":{},\"term\":{}", base.index, base.term));
        }

        // The last common entry: the logs are identical up to there (§5.3).
        let mut common = old.last_index().min(log.last_index());
        while common > log.base().index && common > old.base().index && old.term(common) != log.term(common) {
            common = common.previous();
        }
        if old.last_index() > common {
            write_line("truncate", &format!(",\"index\":{}", common.next()));
        }

        for n in common.max(log.base().index).0 + 1..=log.last_index().0 {
            let Some(entry) = log.entry(Index(n)) else { continue };
            let value = caption(&entry.payload).replace(['"', '\\'], "?");
            write_line("append", &format!(",\"index\":{n},\"term\":{},\"value\":\"{value}\"", entry.term));
        }
        self.log = log.clone();
    }
}

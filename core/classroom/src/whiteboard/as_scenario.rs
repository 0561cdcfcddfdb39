//! A drawn start as the beginning of a scenario, and back.
//!
//! A [`Setup`] becomes `start` lines and a *prelude*, a first step that elects the leader. The way back plays the
//! prelude and reads the servers. That gives each value, but the author has typed only some, so the values that follow
//! from the rest are cleared again.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Payload, ServerId};
use raft_sim_engine::world::kv_store::{Operation, Request};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Network, Protocol, Scenario, Scope, Scoped, Set, Step};

use super::prelude;
use super::setup::{MAX_FIRST_INDEX, Setup, SetupRole, SetupRow};
use crate::possible_logs::start_lines::add_votes;
use crate::possible_logs::{LogTable, MOST_ENTRIES, MOST_SERVERS, MOST_TERMS};

/// The templates: the name in a link, the title, and the logs. The one without a name is the empty board.
pub const TEMPLATES: [(&str, &str, &str); 3] = [
    ("", "", "S1: none; S2: none; S3: none"),
    (
        "figure-7",
        "Figure 7",
        "L: 1 1 1 4 4 5 5 6 6 6 term 8 leader; (a) 1 1 1 4 4 5 5 6 6; (b) 1 1 1 4; (c) 1 1 1 4 4 5 5 6 6 6 6; \
         (d) 1 1 1 4 4 5 5 6 6 6 7 7; (e) 1 1 1 4 4 4 4; (f) 1 1 1 2 2 2 3 3 3 3 3",
    ),
    ("figure-8", "Figure 8", "S1: 1 2 commit 1 leader; S2: 1 2; S3: 1; S4: 1; S5: 1"),
];

impl SetupRow {
    fn of_server(server: &Server, given_commit: Index) -> SetupRow {
        let write = |payload: &Payload| match payload {
            Payload::Command(command) => {
                Some(Request::decode(command)?.operation).filter(|operation| *operation != Operation::filler())
            }
            _ => None,
        };
        let role = match (server.is_up(), server.leads()) {
            (false, _) => SetupRole::Down,
            (_, true) => SetupRole::Leader,
            _ => SetupRole::Follower,
        };

        let log = server.log().iter().map(|entry| (entry.term, write(&entry.payload))).collect();
        let commit = Some(server.commit().max(given_commit));
        SetupRow { id: server.id, role, term: Some(server.term()), vote: server.voted_for(), log, commit }
    }
}

impl Setup {
    /// Returns a template with the scenario that it starts from.
    pub fn template(name: &str) -> Option<(Setup, Scenario)> {
        let (_, title, logs) = TEMPLATES.iter().find(|(known, ..)| *known == name)?;
        let mut setup = Setup::of_table(&LogTable::read([*logs]).expect("a template is a table"));
        setup.labels.says_drawn = true;

        let settings = Vec::from([Set { change: Change::Network(Network::Manual), on: Scope::All }]);
        let empty = Scenario { title: String::from(*title), settings, ..Scenario::default() };
        let scenario = setup.applied_to(&empty).expect("a test applies each template");
        Some((setup, scenario))
    }

    /// Returns false if the start of a scenario is too large or too special to be drawn.
    pub fn can_draw(scenario: &Scenario) -> bool {
        let end = scenario.labels.first_index().min(MAX_FIRST_INDEX) as usize + MOST_ENTRIES;
        let is_small = |start: &raft_sim_scenario::Start| start.log.len() < end && start.term.0 <= MOST_TERMS;
        let all_vote = scenario.learners.is_empty() && scenario.spares.is_empty() && scenario.sites.is_empty();
        let is_plain =
            scenario.protocol == Protocol::Raft && !scenario.programs.are_needed() && scenario.goals.is_empty();
        is_plain && all_vote && scenario.servers.len() <= MOST_SERVERS && scenario.starts.iter().all(is_small)
    }

    /// Returns the start of a scenario, if it can be drawn.
    pub fn of_scenario(scenario: &Scenario) -> Option<Setup> {
        if !Setup::can_draw(scenario) {
            return None;
        }

        let world = prelude::world_after(scenario);
        let row = |server: &Server| SetupRow::of_server(server, given_commit(scenario, server.id).unwrap_or_default());
        let rows = world.servers().iter().map(row).collect();
        let mut setup =
            Setup { rows, labels: scenario.labels.clone(), has_no_op: Scoped::new(&scenario.settings).no_op() };

        setup.clear_implied_votes();
        setup.clear_added_votes(scenario);
        setup.clear_implied_commits(scenario);
        setup.clear_implied_terms();
        Some(setup)
    }

    /// Clears the votes that the leader's election brings about anyway.
    fn clear_implied_votes(&mut self) {
        let Some(&SetupRow { id: leader, term, .. }) = self.leader() else { return };
        for row in &mut self.rows {
            if row.vote == Some(leader) && row.term == term {
                row.vote = None;
            }
        }
    }

    /// Clears the votes that the next edit adds again, so that they follow the logs.
    fn clear_added_votes(&mut self, scenario: &Scenario) {
        let mut again = prelude::alone(scenario);
        let newest = self.rows.iter().map(SetupRow::last_term).max();
        for start in again.starts.iter_mut().filter(|start| Some(start.term) == newest) {
            start.vote = None;
        }

        add_votes(&mut again);
        if self.leader().is_none() && again.starts == scenario.starts {
            for row in self.rows.iter_mut().filter(|row| row.term == newest) {
                row.vote = None;
            }
        }
    }

    /// Keeps only the commit indexes of the `start` lines, unless the prelude depends on the others.
    fn clear_implied_commits(&mut self, scenario: &Scenario) {
        let mut cleared = self.clone();
        for row in &mut cleared.rows {
            row.commit = given_commit(scenario, row.id).filter(|commit| commit.0 > 0);
        }

        let given = prelude::alone(scenario);
        let is_same = |redrawn: Scenario| redrawn.starts == given.starts && redrawn.steps == given.steps;
        if self.leader().is_none() || cleared.applied_to(&given).is_ok_and(is_same) {
            *self = cleared;
        }
    }

    /// Clears each term that a server would have anyway. A vote needs its term, so the votes must be cleared first.
    fn clear_implied_terms(&mut self) {
        // The others' terms follow from the leader's, so the leader comes last, and keeps the term that they share.
        let leader = self.rows.iter().position(|row| row.role == SetupRole::Leader);
        for index in (0..self.rows.len()).filter(|index| Some(*index) != leader).chain(leader) {
            let typed = self.rows[index].term.take();
            let implied = self.term_of(&self.rows[index]);
            if typed != Some(implied) || self.rows[index].vote.is_some() {
                self.rows[index].term = typed;
            }
        }
    }

    /// Returns the number of steps with which a scenario sets its start up: 0 or 1.
    pub fn steps_in(scenario: &Scenario) -> usize {
        prelude::alone(scenario).steps.len()
    }

    /// Returns a story with this start in place of its own, or the reason why no scenario has this start.
    pub fn applied_to(&self, story: &Scenario) -> Result<Scenario, Text> {
        self.rows.iter().try_for_each(|row| self.check(row))?;

        let servers = self.rows.iter().map(|row| row.id).collect();
        let labels = self.labels.showing(story.labels.show.clone());
        let mut scenario = Scenario { servers, labels, ..story.clone() };
        if Scoped::new(&story.settings).no_op() != self.has_no_op {
            scenario.settings.retain(|set| !matches!(set.change, Change::NoOp(_)));
            if !self.has_no_op {
                scenario.settings.push(Set { change: Change::NoOp(false), on: Scope::All });
            }
        }

        let later: Vec<Step> = scenario.steps.drain(..).skip(Setup::steps_in(story)).collect();
        prelude::write(self, &mut scenario)?;
        scenario.steps.extend(later);

        // A later step or a setting can name a server that is gone.
        match scenario.clone().checked() {
            Ok(_) => Ok(scenario),
            Err(mistake) => Err(text!("The story needs another start: {reason}.", reason = mistake.text())),
        }
    }

    /// Refuses a row that no `start` line can express.
    fn check(&self, row: &SetupRow) -> Result<(), Text> {
        let server = row.id;
        let term = self.term_of(row);
        if let Some(before) = row.log.windows(2).position(|pair| pair[0].0 > pair[1].0) {
            // The second entry of the pair, counted from 1.
            let index = before + 2;
            return Err(text!("Entry {index} of {server} has an older term than the entry before it.", index, server));
        }

        if term < row.last_term() {
            let newer = row.last_term();
            return Err(text!(
                "{server} cannot be in term {term}: it has an entry of term {newer}.",
                server,
                term,
                newer
            ));
        }
        Ok(())
    }
}

/// Returns the commit index in a server's `start` line.
fn given_commit(scenario: &Scenario, server: ServerId) -> Option<Index> {
    scenario.starts.iter().find(|start| start.server == server).map(|start| start.commit)
}

//! The details of a server that is a program: only what the program has reported, and its own variables.

use raft_core::{Index, ServerId};
use raft_sim_engine::programs::fields::{LostValue, ProgramField};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::message::{Field, field};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common::moment;

/// A variable of the program.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct VariableRow {
    /// Its name in the program.
    pub name: Text,
    /// Its value.
    pub value: Text,
    /// Its latest change, with the line that made it; may be empty.
    pub change: Text,
    /// True if the server's latest step with a change has changed it.
    pub is_new: bool,
}

/// A heading with its variables.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct VariableTable {
    /// The heading.
    pub heading: Text,
    /// The variables.
    pub rows: Vec<VariableRow>,
}

/// Returns the state that a program has reported. Only the program knows what of it is on its disk.
pub fn reported(world: &World, server: &Server) -> Vec<Field> {
    let Some(report) = world.program_report(server.id) else {
        return vec![field("in memory", "nothing", "a crash loses everything that is not on disk")];
    };

    let unknown = || Text::from("not reported");
    // The outer `None` means that the program does not report its vote, and the inner one that it has not voted.
    let vote = report.vote.map_or_else(unknown, |vote| vote.map_or("none".into(), Text::from));
    let last = report.log.as_ref().map_or_else(unknown, |log| match log.end() {
        Some(end) => super::fields::last_entry(end),
        None => Text::verbatim(log.last()),
    });

    let mut fields = vec![
        field("currentTerm", report.term.map_or_else(unknown, Text::verbatim), ""),
        field("votedFor", vote, ""),
        field("last entry", last, ""),
    ];
    if let Some(log) = &report.log
        && log.first.previous() > Index(0)
    {
        fields.push(field("snapshot", text!("up to {index}", index = log.first.previous()), ""));
    }
    fields.push(field("lastApplied", Text::verbatim(server.applied()), "applied to the state machine"));
    fields
}

/// Returns the variables that a program shows. Those of a crashed server are its last ones.
pub fn variables(world: &World, id: ServerId) -> VariableTable {
    let is_up = world.server(id).is_some_and(Server::is_up);
    let heading = if is_up { "Your fields" } else { "Your fields before the crash" };

    let row = |field: &ProgramField| VariableRow {
        name: Text::verbatim(&field.name),
        value: Text::verbatim(&field.value),
        change: latest_change(field),
        is_new: field.is_new,
    };
    let rows = world.program_fields(id).into_iter().flat_map(|program| &program.fields).map(row).collect();
    VariableTable { heading: heading.into(), rows }
}

fn latest_change(field: &ProgramField) -> Text {
    let Some(previous) = &field.previous else { return Text::default() };
    let change = text!("was {value} until {moment}", value = Text::verbatim(previous), moment = moment(field.since));
    with_source(change, field)
}

/// Returns the variables whose values did not survive the latest restart.
pub fn lost(world: &World, id: ServerId) -> VariableTable {
    let Some(program) = world.program_fields(id) else { return VariableTable::default() };
    let Some(restarted_at) = program.restarted else { return VariableTable::default() };

    let row = |LostValue { before, after, .. }: &LostValue| VariableRow {
        name: Text::verbatim(&before.name),
        value: Text::verbatim(format!("{} → {after}", before.value)),
        change: match before.previous {
            Some(_) => with_source(text!("set at {moment}", moment = moment(before.since)), before),
            None => Text::default(),
        },
        is_new: false,
    };

    let heading = text!("Lost in the restart at {moment}", moment = moment(restarted_at));
    VariableTable { heading, rows: program.lost.iter().map(row).collect() }
}

/// Adds the line of the program that made a change, if it is known.
fn with_source(change: Text, field: &ProgramField) -> Text {
    match &field.source {
        Some(source) => text!("{change} · {source}", change, source = Text::verbatim(source)),
        None => change,
    }
}

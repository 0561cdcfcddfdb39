//! The cards of a chapter or a level, which have state and no reason.
//!
//! A chapter's picture has only the *parts* of Raft that the course has introduced, and its cards name only those.

use raft_core::{Entry, Index, Position, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::inspect::{Subject, holders};
use raft_sim_picture::description::listed;
use raft_sim_picture::moment::{RaftPart, ServerState};
use raft_sim_picture::{Moment, text as drawn};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::fields::applied_value;
use crate::state::playback::Playback;
use crate::state::selection::server_fields;
use crate::text::common;

/// The number of entries that a field lists.
const MAX_ENTRIES: usize = 6;

/// The content of a card.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct PlainState {
    /// The name of its subject.
    pub name: Text,
    /// The words after the name.
    pub detail: Text,
    /// The names and values.
    pub fields: Vec<(Text, Text)>,
}

/// Returns the card of a subject, if the moment has it.
pub fn of(subject: Subject, playback: &Playback, moment: &Moment<'_>) -> Option<PlainState> {
    match subject {
        Subject::Server(id) => of_server(id, playback, moment),
        Subject::Entry(at) => Some(of_entry(at, playback.world(), moment)),
        Subject::Client(id) => of_client(id, moment),
        Subject::Cluster => None,
    }
}

fn of_server(id: ServerId, playback: &Playback, moment: &Moment<'_>) -> Option<PlainState> {
    let shown = moment.server(id)?;
    let server = playback.world().server(id)?;

    let has_role = moment.parts.has(RaftPart::Roles) || !server.is_up();
    let detail = if has_role { drawn::role(shown.role, shown.condition).into() } else { text!("running") };
    let fields = if moment.has_chosen_parts {
        introduced_fields(server, shown, moment)
    } else {
        server_fields::variables(playback.world(), id).into_iter().chain(applied_value(server)).collect()
    };
    Some(PlainState { name: id.into(), detail, fields })
}

fn introduced_fields(server: &Server, shown: &ServerState<'_>, moment: &Moment<'_>) -> Vec<(Text, Text)> {
    let has = |part| moment.parts.has(part);
    let mut fields = Vec::new();
    if has(RaftPart::Terms) {
        fields.push((text!("term"), shown.term.into()));
        fields.push((text!("voted for"), server.voted_for().map_or(text!("none"), Text::from)));
    }

    let value = shown.store.map(|store| drawn::value(moment.key, store.value(moment.key)));
    fields.push((text!("in memory"), value.unwrap_or(text!("nothing"))));
    fields.push((text!("on disk"), last_entries(server.disk().log.iter().collect(), moment)));

    let snapshot_end = server.log().base().index;
    if has(RaftPart::Names) && snapshot_end > Index(0) {
        fields.push((text!("snapshot up to"), snapshot_end.into()));
    }
    if has(RaftPart::Logs) {
        fields.push((text!("last entry"), server.log().last_index().into()));
    }
    if has(RaftPart::Commits) && server.is_up() {
        fields.push((text!("committed up to"), shown.commit.into()));
    }

    // No remaining time is listed: a chapter can end a timer early, so only the picture knows how much is left.
    if shown.timer.is_some() {
        fields.push((text!("timer"), text!("running")));
    }
    fields
}

fn of_entry(at: Position, world: &World, moment: &Moment<'_>) -> PlainState {
    let mut fields = Vec::new();
    if moment.parts.has(RaftPart::EntryTerms) {
        fields.push((text!("term"), at.term.into()));
    }

    let mut servers = holders(world, at);
    fields.push((text!("copies on"), common::list(&servers)));

    // This is each server's own view. Whether it is right can be the point of the chapter or the level.
    servers.retain(|id| moment.server(*id).is_some_and(|server| server.commit >= at.index));
    let has_commits = moment.parts.has(RaftPart::Commits);
    let label = if has_commits { text!("counted as committed by") } else { text!("counted as saved by") };
    fields.push((label, common::list(&servers)));

    let detail = find_entry(at, world).map(|entry| moment.caption_of(&entry)).unwrap_or_default();
    PlainState { name: text!("Entry {index}", index = at.index), detail, fields }
}

/// Returns an entry from a log, or else from the checker, which still knows one that has left all logs.
fn find_entry(at: Position, world: &World) -> Option<Entry> {
    let mut at_index = world.servers().iter().filter_map(|server| server.log().entry(at.index));
    if let Some(stored) = at_index.find(|entry| entry.term == at.term) {
        return Some(stored.clone());
    }
    Some(Entry { term: at.term, payload: world.checker().created_payload(at)?.clone() })
}

fn of_client(id: ClientId, moment: &Moment<'_>) -> Option<PlainState> {
    let client = moment.clients.iter().find(|client| client.id == id)?;

    let mut fields = vec![(text!("request"), client.operation.map_or(text!("none"), drawn::operation))];
    if client.operation.is_some() {
        fields.extend(client.asked.map(|server| (text!("sent to"), server.into())));
        fields.push((text!("result"), drawn::heard(client, moment.parts)));
    }
    Some(PlainState { name: id.into(), detail: text!("client"), fields })
}

/// Lists the last entries as the picture names them.
pub(super) fn last_entries(all: Vec<&Entry>, moment: &Moment<'_>) -> Text {
    let omitted = all.len().saturating_sub(MAX_ENTRIES);
    let mut words = Vec::new();
    if omitted > 0 {
        words.push(Text::verbatim("…"));
    }

    for entry in &all[omitted..] {
        let caption = drawn::caption_under(entry, moment.rules);
        words.push(if moment.parts.has(RaftPart::EntryTerms) {
            text!("{entry} of term {term}", entry = caption, term = entry.term)
        } else {
            caption
        });
    }
    if words.is_empty() { text!("none") } else { listed(words) }
}

#[cfg(test)]
mod tests;

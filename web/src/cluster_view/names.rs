//! The attributes that make the things in the picture controls: their names for screen readers, and their states.
//!
//! `drawing::canvas` creates the elements, and gives them the ids `server-N`, `client-N` and `log-N`.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_picture::marks::{Columns, Mark, Subject};
use raft_sim_picture::{Layer, Moment, Picture};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::drawing::painter::Painter;
use crate::state::page::Page;
use crate::state::selection::Selection;
use crate::text::common;
use crate::text::language::Say;

/// Names the servers and clients. A name starts with the visible words, because speech input uses them, and goes on
/// with the facts that these lack. In a chapter, those would use terms that the reader has not met.
///
/// Wording the facts is costly. Unless `updates_all` is set, only a control with new visible words gets a new name.
pub fn name_controls(painter: &mut Painter, page: Page, moment: &Moment<'_>, picture: &Picture, updates_all: bool) {
    let layers = [Layer::Servers, Layer::Clients];
    for mark in layers.into_iter().flat_map(|layer| marks_of_layer(picture, layer)) {
        let Mark::Group(group) = mark else { continue };
        let element_id = match group.subject {
            Subject::Server(id) => format!("server-{}", id.0),
            Subject::Client(id) => format!("client-{}", id.0),
            _ => continue,
        };

        let mut name = visible_words(&group.marks);
        let has_new_words = painter.record_words(&element_id, &name);
        if !has_new_words && !updates_all {
            continue;
        }

        let facts = match group.subject {
            _ if page.has_lesson() => None,
            Subject::Server(id) => moment.server(id).map(|server| texts::server_facts(moment, server)),
            Subject::Client(id) => moment.clients.iter().find(|client| client.id == id).map(texts::client_facts),
            _ => None,
        };
        for fact in facts.into_iter().flatten().map(Say::said) {
            if !name.contains(&fact) {
                name = [&name, ", ", &fact].concat();
            }
        }
        painter.write(&element_id, "aria-label", Text::verbatim(name));
    }
}

fn marks_of_layer(picture: &Picture, layer: Layer) -> &[Mark] {
    match picture.marks.get(layer as usize) {
        Some(Mark::Group(group)) => &group.marks,
        _ => &[],
    }
}

fn visible_words(marks: &[Mark]) -> String {
    let words = marks.iter().filter_map(|mark| match mark {
        Mark::Label(label) if !label.words.is_empty() => Some(label.words.as_str()),
        _ => None,
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Writes the other attributes of servers, clients and logs. The entries of a log are read out only while time is
/// paused, and a chapter leaves them to its description of the picture.
pub fn write_states(painter: &mut Painter, page: Page, moment: &Moment<'_>, columns: Columns, is_paused: bool) {
    let selected = page.selection.get_untracked().and_then(Selection::server);
    write_server_states(painter, page, moment, selected);

    let has_logs = columns.count > 0;
    let names_entries = is_paused && !page.has_lesson();
    if has_logs {
        for server in &moment.servers {
            let id = format!("log-{}", server.id.0);
            let name = if names_entries { texts::log_name(moment, server, columns) } else { server.id.into() };
            painter.write(&id, "class", if selected == Some(server.id) { "log-row selected" } else { "log-row" });
            painter.write(&id, "aria-label", name);
        }
    }

    for client in &moment.clients {
        let id = format!("client-{}", client.id.0);
        painter.write(&id, "role", if page.embed_options.exam { "img" } else { "button" });
        painter.write(&id, "tabindex", if page.embed_options.exam { "-1" } else { "0" });
    }
}

fn write_server_states(painter: &mut Painter, page: Page, moment: &Moment<'_>, selected: Option<ServerId>) {
    let has_menu_or_card = page.is_menu_open.get_untracked() || untrack(|| page.card()).is_some();
    // Tab reaches one server, and the arrow keys reach the others.
    let tab_stop = selected.or(moment.servers.first().map(|server| server.id));

    for server in &moment.servers {
        let id = format!("server-{}", server.id.0);
        let is_selected = selected == Some(server.id);
        let attributes = [
            ("class", if is_selected { "server selected" } else { "server" }),
            ("tabindex", if tab_stop == Some(server.id) { "0" } else { "-1" }),
            ("aria-haspopup", "dialog"),
            ("aria-expanded", if is_selected && has_menu_or_card { "true" } else { "false" }),
            ("data-role", common::role_class(server.role, server.condition)),
            ("data-power", if server.condition == Condition::Paused { "paused" } else { "" }),
        ];
        for (name, value) in attributes {
            painter.write(&id, name, value);
        }
    }
}

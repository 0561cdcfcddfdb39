//! The attributes that make the things in the picture controls: their names for screen readers, and their states.

use leptos::prelude::*;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_picture::marks::{Columns, Mark, Subject};
use raft_sim_picture::{Layer, Moment, Picture};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::drawing::painter::Painter;
use crate::state::app_state::{Page, Selection};
use crate::text::common;
use crate::text::language::Say;

/// Names the servers and clients. A name starts with the visible words, because speech input uses them, and goes on
/// with the facts that these lack.
pub fn name_controls(painter: &mut Painter, moment: &Moment<'_>, picture: &Picture) {
    for mark in [Layer::Servers, Layer::Clients].into_iter().flat_map(|layer| inside(picture.marks.get(layer as usize)))
    {
        let Mark::Group(group) = mark else { continue };
        let (id, facts) = match group.subject {
            Subject::Server(id) => {
                (format!("server-{}", id.0), moment.server(id).map(|it| texts::server_facts(moment, it)))
            }
            Subject::Client(id) => {
                (format!("client-{}", id.0), moment.clients.iter().find(|it| it.id == id).map(texts::client_facts))
            }
            _ => continue,
        };
        let visible = group.marks.iter().filter_map(|mark| match mark {
            Mark::Label(label) if !label.words.is_empty() => Some(label.words.as_str()),
            _ => None,
        });
        let mut name = visible.collect::<Vec<_>>().join(" ");
        for fact in facts.into_iter().flatten().map(Say::said) {
            if !name.contains(&fact) {
                name = [&name, ", ", &fact].concat();
            }
        }
        painter.write(&id, "aria-label", Text::verbatim(name));
    }
}

fn inside(layer: Option<&Mark>) -> &[Mark] {
    if let Some(Mark::Group(group)) = layer { &group.marks } else { &[] }
}

/// Writes the other attributes of servers, clients and logs. The entries of a log are read out only while time is
/// paused.
pub fn write(painter: &mut Painter, page: Page, moment: &Moment<'_>, columns: Columns, is_paused: bool) {
    let chosen = page.selection.get_untracked().and_then(Selection::server);
    let is_open = page.is_menu_open.get_untracked() || untrack(|| page.card()).is_some();
    // Tab reaches one server, and the arrow keys reach the others.
    let reached = chosen.or(moment.servers.first().map(|server| server.id));
    for server in &moment.servers {
        let (id, is_chosen) = (format!("server-{}", server.id.0), chosen == Some(server.id));
        let attributes = [
            ("class", if is_chosen { "server selected" } else { "server" }),
            ("tabindex", if reached == Some(server.id) { "0" } else { "-1" }),
            ("aria-haspopup", "dialog"),
            ("aria-expanded", if is_chosen && is_open { "true" } else { "false" }),
            ("data-role", common::role_class(server.role, server.condition)),
            ("data-power", if server.condition == Condition::Paused { "paused" } else { "" }),
        ];
        attributes.into_iter().for_each(|(name, value)| painter.write(&id, name, value));
        if columns.count > 0 {
            let id = format!("log-{}", server.id.0);
            painter.write(&id, "class", if is_chosen { "log-row selected" } else { "log-row" });
            painter.write(
                &id,
                "aria-label",
                if is_paused { texts::log_name(moment, server, columns) } else { server.id.into() },
            );
        }
    }
    for client in &moment.clients {
        let id = format!("client-{}", client.id.0);
        painter.write(&id, "role", if page.is_embed { "img" } else { "button" });
        painter.write(&id, "tabindex", if page.is_embed { "-1" } else { "0" });
    }
}

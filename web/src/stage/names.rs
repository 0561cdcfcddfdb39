//! The attributes that make the things in the picture controls: their names for screen readers, and their states.

use raft_sim_engine::world::node_host::Condition;
use raft_sim_picture::Moment;
use raft_sim_picture::marks::Columns;
use raft_sim_picture::text::seat;

use super::text as words;
use crate::scene::painter::Painter;
use crate::state::app_state::{Chosen, Page};
use crate::text::common;

/// Writes the attributes of servers, clients and logs. The entries of a log are read out only while time is paused.
pub fn write(painter: &mut Painter, page: Page, moment: &Moment<'_>, columns: Columns, is_paused: bool) {
    let chosen = page.chosen.get_untracked().and_then(Chosen::server);
    // Tab reaches one server, and the arrow keys reach the others.
    let reached = chosen.or(moment.servers.first().map(|server| server.id));
    for server in &moment.servers {
        let (id, is_chosen) = (format!("server-{}", server.id.0), chosen == Some(server.id));
        let place = moment.members.and_then(|members| seat(server.id, members));
        let attributes = [
            ("class", if is_chosen { "server selected" } else { "server" }),
            ("tabindex", if reached == Some(server.id) { "0" } else { "-1" }),
            ("aria-haspopup", "dialog"),
            ("aria-expanded", if is_chosen && page.menu.get_untracked() { "true" } else { "false" }),
            ("data-role", common::role_class(server.role, server.condition)),
            ("data-power", if server.condition == Condition::Paused { "paused" } else { "" }),
        ];
        attributes.into_iter().for_each(|(name, value)| painter.write(&id, name, value));
        painter.write(&id, "aria-label", words::server_name(moment, server, place));
        if columns.count > 0 {
            let id = format!("log-{}", server.id.0);
            painter.write(&id, "class", if is_chosen { "log-row selected" } else { "log-row" });
            painter.write(
                &id,
                "aria-label",
                if is_paused { words::log_name(server, columns) } else { server.id.into() },
            );
        }
    }
    for client in &moment.clients {
        let id = format!("client-{}", client.id.0);
        painter.write(&id, "role", if page.embed { "img" } else { "button" });
        painter.write(&id, "tabindex", if page.embed { "-1" } else { "0" });
        painter.write(&id, "aria-label", words::client_name(client));
    }
}

//! The inspector: all fields of the selected server or message. Their menu has the actions.

use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::clients_view;
use super::fields;
use super::fields::Field;
use super::link_panel;
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::scene::{ServerScene, tint};
use crate::state::app_state::{Chosen, Page};
use crate::state::side_panel::{DETAILS, Panel, from_the_top};
use crate::text::common;
use raft_core::{ServerId, Time};

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel { id: DETAILS, title: "Details", view: inspector, open: |_| (), needs: None };

/// The details of the selected server, message, client or link.
fn inspector(page: Page) -> El {
    from_the_top();
    let how = || html("p").class("empty").text("To see details here, click a server or a message, or press a digit.");
    let card = html("div").class("inspect").when(move || page.chosen.get().is_none(), how);
    link_panel::card(page, clients_view::card(page, message_card(page, server_card(page, card))))
}

/// Returns a list of names and values. The elements stay while the values change, so that selected text stays selected.
fn facts_list(facts: Memo<Vec<Field>>) -> El {
    html("dl").class("facts").repeat(
        move || 2 * facts.with(Vec::len),
        move |n| {
            let at = n / 2;
            let part = move |of: fn(&Field) -> Text| facts.with(|facts| facts.get(at).map(of).unwrap_or_default());
            if n % 2 == 0 {
                return html("dt").say(move || part(|field| field.name.into()));
            }
            html("dd").say(move || part(|field| field.value.clone())).when(
                move || facts.with(|facts| facts.get(at).is_some_and(|field| !field.why.is_empty())),
                move || html("span").class("why").say(move || part(|field| common::section(field.why))),
            )
        },
    )
}

/// The card for a selected server. The same elements show the next selected server, so that the focus stays.
fn server_card(page: Page, card: El) -> El {
    let chosen = Memo::new(move || page.chosen.get().and_then(Chosen::server));
    let scene = Memo::new(move || {
        let id = chosen.get()?;
        page.cluster.with(|cluster| cluster.server(id).cloned())
    });
    let facts = of_server(page, chosen, fields::of_server);
    let followers = of_server(page, chosen, |server, _| fields::followers(server));
    let store = of_server(page, chosen, |server, _| {
        Some(server.store()?.sessions().map(common::session).collect::<Vec<Text>>())
    });
    let known = move || store.with_some(|sessions| !sessions.is_empty());
    let sessions = move || store.with_some(|sessions| common::with_commas(&mut sessions.iter().cloned()));
    let leading = move || !followers.with(Vec::is_empty);
    card.when(move || scene.with(Option::is_some), move || server_head(scene))
        .when(move || chosen.with(Option::is_some), move || facts_list(facts))
        .when(leading, || html("h4").text("Replication to its followers"))
        .when(leading, move || follower_table(followers))
        .when(move || store.with(Option::is_some), || html("h4").text("State machine"))
        .when(move || store.with(Option::is_some), move || clients_view::contents(page, chosen))
        .when(known, || html("h4").text("Client sessions"))
        .when(known, move || html("p").class("mono").say(sessions))
}

/// Returns a fact about the selected server at the present moment.
pub(super) fn of_server<T: Default + PartialEq + 'static>(
    page: Page,
    chosen: Memo<Option<ServerId>>,
    read: fn(&Server, Time) -> T,
) -> Memo<T> {
    let fact = move |id| page.watch(|playback| Some(read(playback.world().server(id)?, playback.now())));
    Memo::new(move || chosen.get().and_then(fact).unwrap_or_default())
}

fn server_head(scene: Memo<Option<ServerScene>>) -> El {
    let part = move |of: fn(&ServerScene) -> String| scene.with_some(of);
    let role = html("span")
        .class("role-chip")
        .follow("data-role", move || part(|s| common::role_class(s.role, s.condition).to_owned()))
        .say(move || part(|s| common::role(s.role, s.condition).to_owned()));
    let term = html("span")
        .follow("class", move || part(|s| format!("term-chip bg{}", tint(s.term))))
        .say(move || scene.with_some(|s| text!("term {n}", n = s.term)));
    html("h3").say(move || part(|s| s.id.to_string())).child(role).child(term)
}

fn follower_table(followers: Memo<Vec<[Text; 4]>>) -> El {
    let names = ["server", "nextIndex", "matchIndex", "unanswered"];
    let head = html("tr").children(names.map(|name| html("th").attr("scope", "col").text(name)));
    let rows = move || followers.with(Vec::len);
    let cell = move |row: usize, column: usize| {
        followers.with(|rows| rows.get(row).map(|row| row[column].clone()).unwrap_or_default())
    };
    let body = html("tbody").repeat(rows, move |row| {
        html("tr").children((0..4).map(move |column| html("td").say(move || cell(row, column))))
    });
    html("table").class("grid-table").child(html("thead").child(head)).child(body)
}

/// The card for a selected message.
fn message_card(page: Page, card: El) -> El {
    let chosen = Memo::new(move || page.chosen.get().and_then(Chosen::message));
    let facts = Memo::new(move || {
        let id = chosen.get()?;
        page.watch(|playback| {
            let flight = playback.world().flights().into_iter().find(|flight| flight.id == id)?;
            Some(fields::of_message(flight, playback.now(), playback.world().protocol()))
        })
    });
    let there = Memo::new(move || facts.with(Option::is_some));
    let listed = Memo::new(move || facts.get().map(|(_, facts)| facts).unwrap_or_default());
    let head = move || facts.get().map(|(head, _)| head).unwrap_or_default();
    let gone = || html("p").class("empty").text("This message is no longer in transit. Step back to see it again.");
    card.when(move || chosen.with(Option::is_some) && !there.get(), gone)
        .when(move || there.get(), move || html("h3").say(head))
        .when(move || there.get(), move || facts_list(listed))
}

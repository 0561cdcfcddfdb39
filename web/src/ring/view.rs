//! The view of the ring: servers, clients and messages in flight, with the legend.

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, MouseEvent};
use raft_core::{RoleName, ServerId, Term};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::cut_gesture;
use super::node_menu::menu;
use super::sites::{site_names, sites};
use super::text;
use crate::dom::element::{El, html, path, svg};
use crate::dom::icons::{picture, play_icon};
use crate::dom::resize::watch_size;
use crate::dom::signal::{Memo, unsealed};
use crate::dom::{browser, scheduler};
use crate::scene::geometry::{CLIENT, Point, Tenths, draw, tenths, translate};
use crate::scene::highlight::Fact;
use crate::scene::painter::{TAGS, point_in};
use crate::scene::text as drawn;
use crate::scene::{Ask, Ballot, ClientScene, Cut, Logs, ServerScene, Shape, tint};
use crate::state::app_state::{Chosen, Page, RING_SUMMARY};
use crate::text::common;

/// Returns the ring, with the menu of the selected object.
pub fn ring_box(page: Page) -> El {
    let area =
        html("div").class("ring-box").child(ring(page)).slot(move || if page.menu.get() { menu(page) } else { None });
    watch_size(&area.as_node(), move |width, height| {
        page.fit(width, height);
        // The positions are drawn first, and then the moving parts.
        scheduler::soon(move || page.repaint());
    });
    area
}

// ---- The ring -------------------------------------------------------------------------------

fn ring(page: Page) -> El {
    let press = move |event: Event| match nearest(page, &event, 18.0) {
        _ if cut_gesture::drawn() => {}
        Some(id) => page.choose(Chosen::Message(id), true),
        None => page.choose_nothing(),
    };
    let drawn = svg("svg")
        .class("ring")
        .follow("viewBox", move || {
            page.ring.with(|ring| format!("0 0 {} {}", ring.width.max(1.0) as u32, ring.height.max(1.0) as u32))
        })
        .attr("role", "group")
        .follow("aria-label", move || {
            page.roster.with(|(servers, _)| {
                raft_sim_scenario::text!("Cluster of {servers}", servers = common::servers(servers.len()))
            })
        })
        .bind("aria-describedby", move || (!page.playing.get()).then_some(RING_SUMMARY))
        .on("click", press)
        .on("contextmenu", move |event| {
            if let Some(id) = nearest(page, &event, 18.0) {
                event.prevent_default();
                page.choose(Chosen::Message(id), true);
            }
        })
        .child(svg("defs").child(hatch()))
        .slot(move || sites(page));
    links(page, drawn)
        .slot(move || site_names(page))
        .each(move || page.roster.get().1, move |id| client(page, *id))
        .child(svg("g").attr("aria-hidden", "true").children(Shape::ALL.map(|shape| shape_path("trail", shape))))
        .each(move || page.roster.get().0, move |id| server(page, *id))
        .child(flights())
        .child(targets(page))
        .child(overlay().children((0..TAGS).map(tag)))
}

/// Returns the message at a pointer.
fn nearest(page: Page, event: &Event, within: f64) -> Option<u64> {
    let svg: Element = event.current_target()?.unchecked_into();
    let mouse: &MouseEvent = event.unchecked_ref();
    let at = point_in(&svg, mouse.client_x(), mouse.client_y());
    page.with(|model| model.motion.nearest(at, within).map(|flight| flight.id))
}

fn hatch() -> El {
    svg("pattern")
        .attr("id", "hatch")
        .attr("width", "6")
        .attr("height", "6")
        .attr("patternTransform", "rotate(45)")
        .attr("patternUnits", "userSpaceOnUse")
        .child(svg("rect").attr("width", "6").attr("height", "6").attr("fill", "var(--faint)"))
        .child(svg("path").attr("d", "M0 0V6").attr("stroke", "var(--down)").attr("stroke-width", "1.4"))
}

/// A layer that pointers and screen readers ignore.
fn overlay() -> El {
    svg("g").attr("aria-hidden", "true").attr("pointer-events", "none")
}

fn shape_path(kind: &str, shape: Shape) -> El {
    let name = shape.class();
    svg("path").class(&format!("{kind} {name}")).attr("id", format!("{kind}-{name}"))
}

/// Returns the layer of the messages. Each shape is one path that is painted with every frame.
fn flights() -> El {
    overlay()
        .children(Shape::ALL.map(|shape| shape_path("body", shape)))
        .child(svg("path").class("refuse").attr("id", "flights-refuse"))
        .child(svg("path").class("held").attr("id", "flights-held"))
        .child(svg("path").class("lost").attr("id", "flights-lost"))
}

fn tag(n: usize) -> El {
    svg("g")
        .class("tag")
        .attr("id", format!("tag-{n}"))
        .attr("visibility", "hidden")
        .child(svg("rect").attr("id", format!("tag-box-{n}")).attr("height", "18").attr("rx", "9"))
        .child(svg("text").attr("id", format!("tag-text-{n}")).attr("x", "6").attr("y", "13"))
}

// ---- Links ----------------------------------------------------------------------------------

/// Returns the links as thin lines, with their cuts.
fn links(page: Page, ring: El) -> El {
    let cuts = Memo::new(move || page.cluster.with(|cluster| cluster.cuts.clone()));
    let whole = move || {
        let cuts = cuts.get();
        let servers = page.roster.get().0;
        page.ring.with(|ring| {
            let mut d = String::new();
            for (n, (a, from)) in ring.servers.iter().zip(&servers).enumerate() {
                for (b, to) in ring.servers.iter().zip(&servers).skip(n + 1) {
                    let is_cut = |cut: &Cut| (cut.from, cut.to) == (*from, *to) || (cut.to, cut.from) == (*from, *to);
                    if !cuts.iter().any(is_cut) {
                        d.push_str(&straight(*a, *b));
                    }
                }
            }
            d
        })
    };
    let cut = move || {
        let cuts = cuts.get();
        let many = cuts.len() > 4;
        let signs = cuts
            .iter()
            .filter_map(|cut| Some(cut_view(*cut, place_of(page, cut.from)?, place_of(page, cut.to)?, many)));
        Some(svg("g").attr("aria-hidden", "true").children(signs.flatten()))
    };
    let streams = Memo::new(move || page.cluster.with(|cluster| cluster.streams.clone()));
    let streams = move || {
        let streams = streams.get();
        let lines = streams.iter().filter_map(|(a, b)| Some(straight(place_of(page, *a)?, place_of(page, *b)?)));
        lines.collect::<String>()
    };
    let line = |class: &'static str, d: Box<dyn Fn() -> String>| {
        svg("path").class(class).follow("d", d).attr("aria-hidden", "true")
    };
    ring.child(line("link", Box::new(whole))).child(line("stream", Box::new(streams))).slot(cut)
}

/// Returns the position of a server.
fn place_of(page: Page, id: ServerId) -> Option<Point> {
    let n = page.roster.with(|(servers, _)| servers.iter().position(|server| *server == id))?;
    page.ring.with(|ring| ring.servers.get(n).copied())
}

fn straight(from: Point, to: Point) -> String {
    let mut d = String::new();
    draw(&mut d, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
    d
}

/// Returns a cut link: a dotted line with a cross. If one direction still works, an arrow beside the cross shows it.
fn cut_view(cut: Cut, from: Point, to: Point, many: bool) -> [El; 2] {
    let middle = translate(Point { x: (from.x + to.x) / 2.0, y: (from.y + to.y) / 2.0 });
    let turn = (to.y - from.y).atan2(to.x - from.x).to_degrees();
    let sign = match (cut.both, many) {
        (true, true) => "",
        (true, false) => "M-4 -4l8 8m0 -8l-8 8",
        // This direction is cut, and the other one works.
        (false, _) => "M-12 0h10m-4 -4l4 4l-4 4M3 -6v12",
    };
    let mark = path("cut-mark", sign).attr("fill", "none");
    [path("cut", &straight(from, to)), mark.attr("transform", format!("{middle} rotate({})", Tenths(turn)))]
}

// ---- Servers --------------------------------------------------------------------------------

fn server(page: Page, id: ServerId) -> El {
    let scene = Memo::new(move || page.cluster.with(|cluster| cluster.server(id).cloned()));
    let of = move |read: fn(&ServerScene) -> String| move || scene.with_some(read);
    let place = Memo::new(move || place_of(page, id).unwrap_or_default());
    let chosen = Memo::new(move || page.chosen.get() == Some(Chosen::Server(id)));
    // Tab reaches one server, and the arrow keys reach the others.
    let tab = Memo::new(move || match page.chosen.get() {
        Some(Chosen::Server(chosen)) => chosen == id,
        _ => page.roster.with(|(servers, _)| servers.first() == Some(&id)),
    });
    let radius = Memo::new(move || page.ring.with(|ring| ring.server.max(1.0)));
    let ring = Memo::new(move || page.ring.with(|ring| (ring.server.max(1.0), ring.servers.len())));
    let name = move || {
        let ring = ring.get();
        let name = |s: &ServerScene| drawn::server_name(s, under_name(s, ring).1.is_none());
        scene.with_some(name)
    };
    let all =
        |page: Page| page.roster.get().0.iter().map(|id| (Chosen::Server(*id), format!("server-{}", id.0))).collect();
    let whole = with_menu(page, svg("g"), Chosen::Server(id), all)
        .follow("class", move || if chosen.get() { "server selected" } else { "server" })
        .attr("id", format!("server-{}", id.0))
        .attr("data-fact", Fact::Server(id).to_string())
        .attr("role", "button")
        .follow("tabindex", move || if tab.get() { "0" } else { "-1" })
        .follow("aria-label", name)
        .truth("aria-expanded", move || chosen.get() && page.menu.get())
        .follow("data-role", of(|s| common::role_class(s.role, s.condition).into()))
        .follow("data-seat", of(|s| drawn::voteless(s).unwrap_or_default().into()))
        .follow("data-power", of(|s| if s.condition == Condition::Paused { "paused" } else { "" }.into()))
        .follow("transform", move || translate(place.get()));
    server_words(server_face(whole, id, scene, radius), id, scene, ring)
}

/// The maximum number of servers that have room for words of any size.
const FEW: usize = 7;

/// Returns the text under a server's name, and its font size. In a ring of many small servers, every server has one
/// letter without a size.
fn under_name(server: &ServerScene, ring: (f64, usize)) -> (Text, Option<f64>) {
    const SMALLEST: f64 = 9.0;
    let (radius, servers) = ring;
    if servers > FEW && word_size(radius, "follower".len()) < SMALLEST {
        return (drawn::under_name(server, true), None);
    }
    let word = drawn::under_name(server, false);
    let size = word_size(radius, word.chars().count()).max(SMALLEST);
    (word, Some(size))
}

/// Returns the font size at which this many letters fit into a circle, below its centre.
fn word_size(radius: f64, letters: usize) -> f64 {
    const BELOW: f64 = 14.0;
    const EDGE: f64 = 3.0;
    const WIDE: f64 = 0.54;
    let room = 2.0 * ((radius * radius - BELOW * BELOW).max(0.0).sqrt() - EDGE);
    let size = room / (WIDE * letters.max(1) as f64);
    size.min((radius / 3.1).max(11.0))
}

/// Returns the circles of a server, or the plate of a server that is down.
fn server_face(server: El, id: ServerId, scene: Memo<Option<ServerScene>>, radius: Memo<f64>) -> El {
    let circle = move |class: &'static str, more: f64| {
        svg("circle").class(class).follow("r", move || tenths(radius.get() + more))
    };
    let shows = move |what: fn(&ServerScene) -> bool| move || scene.with_some(what);
    let leads = shows(|s| s.role == RoleName::Leader && s.condition != Condition::Down);
    let rimmed = shows(|s| s.role != RoleName::Follower && s.condition != Condition::Down);
    let down = shows(|s| s.condition == Condition::Down);
    let timer = circle("timer", 0.0)
        .attr("id", format!("timer-{}", id.0))
        .attr("pathLength", "1000")
        .attr("stroke-dasharray", "0 2000")
        .attr("transform", "rotate(-90)");
    let plate = move || {
        svg("rect")
            .class("plate")
            .follow("x", move || tenths(-radius.get() * 0.74))
            .follow("y", move || tenths(-radius.get() * 0.42))
            .follow("width", move || tenths(radius.get() * 1.48))
            .follow("height", move || tenths(radius.get() * 0.98))
            .attr("rx", "6")
    };
    let cross = move || {
        path("cross", "M-4.5 -4.5l9 9m0 -9l-9 9")
            .follow("transform", move || translate(Point { x: 0.0, y: radius.get() * 0.84 }))
    };
    server
        .child(circle("pick", 13.0))
        .when(leads, move || circle("halo", 7.0))
        .child(circle("face", 0.0))
        .child(timer)
        .when(rimmed, move || circle("rim", 0.0))
        .when(down, plate)
        .when(down, cross)
}

/// Returns the texts of a server: name, role, votes, pause sign, term.
fn server_words(server: El, id: ServerId, scene: Memo<Option<ServerScene>>, ring: Memo<(f64, usize)>) -> El {
    let radius = Memo::new(move || ring.get().0);
    // `S15` does not fit into a small server.
    let small = move || String::from(if radius.get() < 22.0 { "13px" } else { "" });
    let name = svg("text").class("name").attr("y", "2").style("font-size", small).text(format!("{id} "));
    let under = Memo::new(move || {
        let ring = ring.get();
        scene.with_some(|s| under_name(s, ring))
    });
    let low =
        move || if under.with(|(_, size)| size.is_some()) { 16.0 } else { (radius.get() * 0.56).clamp(12.0, 14.0) };
    let role = svg("text")
        .class("role")
        .follow("y", move || tenths(low()))
        .follow("font-size", move || tenths(under.with(|(_, size)| size.unwrap_or(11.0))))
        .say(move || under.with(|(word, _)| word.clone()))
        // The accessible name has a space here, too.
        .text(" ");
    let votes = Memo::new(move || scene.with_some(|s| s.ballots.clone()));
    let paused = move || scene.with_some(|s| s.condition == Condition::Paused);
    let bars = move || pause_sign().follow("transform", move || translate(Point { x: 0.0, y: -radius.get() }));
    let term = Memo::new(move || scene.with(|scene| scene.as_ref().map(|s| s.term)));
    let chip = svg("g")
        .class("term")
        .follow("transform", move || translate(Point { x: radius.get() * 0.7, y: -radius.get() * 0.92 }))
        .slot(move || term.get().map(term_chip))
        .slot(move || term.get().map(|term| svg("text").attr("x", "7").attr("y", "4").text(format!("T{term}"))));
    let side = Memo::new(move || scene.with_some(|s| drawn::side(s.voting_role)));
    let side = move || side.get().map(|side| side_chip(side, radius));
    server
        .child(name)
        .child(role)
        .slot(move || Some(ballots(votes.get(), radius.get())))
        .when(paused, bars)
        .child(chip)
        .slot(side)
}

/// The sign of a paused server or client.
fn pause_sign() -> El {
    path("bars", "M-5 -5h3.4v10h-3.4zM1.6 -5h3.4v10h-3.4z")
}

/// The background of a term.
fn term_chip(term: Term) -> El {
    let width = 14.0 + 7.0 * format!("T{term}").len() as f64;
    svg("rect")
        .class(&format!("t{}", tint(term)))
        .attr("x", tenths(-width / 2.0 + 7.0))
        .attr("y", "-9")
        .attr("width", tenths(width))
        .attr("height", "18")
        .attr("rx", "9")
}

/// Returns the label on the lower edge of a server that shows its voting rights in joint consensus.
fn side_chip(side: &str, radius: Memo<f64>) -> El {
    let width = 12.0 + 6.2 * side.len() as f64;
    let plate = svg("rect")
        .attr("x", tenths(-width / 2.0))
        .attr("y", "-8")
        .attr("width", tenths(width))
        .attr("height", "16")
        .attr("rx", "8");
    svg("g")
        .class("seat")
        .attr("aria-hidden", "true")
        .follow("transform", move || translate(Point { x: 0.0, y: radius.get() }))
        .child(plate)
        .child(svg("text").attr("y", "3.6").text(side))
}

/// Returns the votes of a candidate with a dot for each voter: filled for a counted vote, dotted for a vote in flight,
/// a stroke for a rejection.
fn ballots(ballots: Vec<Ballot>, radius: f64) -> El {
    let step = (radius * 1.5 / ballots.len().max(1) as f64).min(9.0);
    let start = -step * (ballots.len().saturating_sub(1)) as f64 / 2.0;
    let y = tenths(radius + 16.0);
    svg("g").children(ballots.into_iter().enumerate().map(|(n, ballot)| {
        let x = tenths(start + step * n as f64);
        let class = match ballot {
            Ballot::Have => "ballot have",
            Ballot::Coming => "ballot coming",
            Ballot::Against => "ballot against",
            Ballot::Unknown => "ballot unknown",
        };
        if ballot == Ballot::Against {
            svg("path").class(class).attr("d", format!("M{x} {y}m-2.6 -2.6l5.2 5.2m0 -5.2l-5.2 5.2"))
        } else {
            svg("circle").class(class).attr("cx", &x).attr("cy", &y).attr("r", "3.2")
        }
    }))
}

/// Opens the menu of a server or message after a click with any button.
fn open_menu(page: Page, chosen: Chosen, event: &Event) {
    event.stop_propagation();
    event.prevent_default();
    page.choose(chosen, true);
    browser::enter(".menu");
}

/// Lets a click and Enter open the menu of a server or message. Up and down move to its neighbours among `all`.
fn with_menu(page: Page, element: El, it: Chosen, all: fn(Page) -> Vec<(Chosen, String)>) -> El {
    let key = move |event: Event| {
        let turn = match browser::key(&event).as_str() {
            "Enter" | " " => return open_menu(page, it, &event),
            "ArrowDown" => 1,
            "ArrowUp" => -1,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        let all = all(page);
        let here = all.iter().position(|(other, _)| *other == it).unwrap_or(0) as i64;
        if let Some((next, id)) = all.get((here + turn).rem_euclid(all.len().max(1) as i64) as usize) {
            page.choose(*next, false);
            browser::focus(id);
        }
    };
    let open = move |event| open_menu(page, it, &event);
    element.attr("aria-haspopup", "dialog").on("click", open).on("contextmenu", open).on("keydown", key)
}

// ---- Clients --------------------------------------------------------------------------------

fn client(page: Page, id: ClientId) -> El {
    let scene =
        Memo::new(move || page.cluster.with(|cluster| cluster.clients.iter().find(|client| client.id == id).cloned()));
    let of = move |read: fn(&ClientScene) -> Text| move || scene.with_some(read);
    let place = Memo::new(move || {
        let n = page.roster.with(|(_, clients)| clients.iter().position(|client| *client == id)).unwrap_or(0);
        page.ring.with(|ring| ring.clients.get(n).copied().unwrap_or_default())
    });
    let asks = move || {
        let asked = scene.with_some(|scene| scene.asks)?;
        Some(straight(place.get(), place_of(page, asked)?))
    };
    let state = of(|scene| {
        match scene.state {
            Ask::Idle => "idle",
            Ask::Waiting => "waiting",
            Ask::Done => "ok",
            Ask::Failed => "failed",
            Ask::Unknown => "unknown",
        }
        .into()
    });
    // In a low box, the text stands beside the name.
    let low = Memo::new(move || page.ring.with(|ring| ring.client_height < 36.0));
    let asked = of(|scene| if scene.text.is_empty() { "client".into() } else { scene.text.clone() });
    let ask = move || common::short(&asked(), if low.get() { 7 } else { 11 });
    // A long text is smaller, so that it does not touch the border.
    let ask_size = move || {
        let letters = ask().chars().count();
        let room = if low.get() { ASK_WIDTH - 20.0 } else { ASK_WIDTH };
        tenths((room / (0.62 * letters.max(1) as f64)).clamp(9.0, 11.0))
    };
    let place_in =
        move |low_one: &'static str, high_one: &'static str| move || if low.get() { low_one } else { high_one };
    let box_of_it = svg("g")
        .class("client")
        .attr("data-fact", Fact::Client(id).to_string())
        .attr("role", if page.embed { "img" } else { "button" })
        .attr("tabindex", if page.embed { "-1" } else { "0" })
        .follow("aria-label", of(drawn::client_name))
        .follow("data-state", state)
        .follow("transform", move || translate(place.get()))
        .child(client_box(page))
        // Screen readers read this as one text, with a space as in the name.
        .child(
            svg("text")
                .class("name")
                .follow("x", place_in("-26", "0"))
                .follow("y", place_in("4", "-3"))
                .text(format!("{id} ")),
        )
        .child(
            svg("text")
                .class("ask")
                .follow("x", place_in("11", "0"))
                .follow("y", place_in("4", "13"))
                .follow("font-size", ask_size)
                .say(ask),
        )
        .when(
            move || scene.with_some(|scene| scene.paused),
            move || {
                let top = move || page.ring.with(|ring| Point { x: 0.0, y: -ring.client_height / 2.0 });
                pause_sign().follow("transform", move || translate(top()))
            },
        );
    let link = svg("path").class("client-link").follow("d", move || asks().unwrap_or_default());
    svg("g").child(link.attr("aria-hidden", "true")).child(box_of_it)
}

/// The width of the text in a client's box.
const ASK_WIDTH: f64 = CLIENT.0 - 12.0;

fn client_box(page: Page) -> El {
    let high = Memo::new(move || page.ring.with(|ring| ring.client_height));
    svg("rect")
        .attr("x", tenths(-CLIENT.0 / 2.0))
        .follow("y", move || tenths(-high.get() / 2.0))
        .attr("width", tenths(CLIENT.0))
        .follow("height", move || tenths(high.get()))
        .attr("rx", "10")
}

// ---- Messages -------------------------------------------------------------------------------

/// Returns a target for each message while time is paused.
fn targets(page: Page) -> El {
    svg("g").each(
        move || page.targets.with(|targets| targets.iter().map(|target| target.id).collect()),
        move |id| target(page, *id),
    )
}

fn target(page: Page, id: u64) -> El {
    // The painter moves the target from here on.
    let at = unsealed(|| page.whereabouts(Chosen::Message(id))).unwrap_or_default();
    let name = move || page.targets.with(|targets| Some(targets.iter().find(|target| target.id == id)?.name.clone()));
    let chosen = move || page.chosen.get() == Some(Chosen::Message(id));
    let first = move || match page.chosen.get() {
        Some(Chosen::Message(chosen)) => chosen == id,
        _ => page.targets.with(|targets| targets.first().is_some_and(|target| target.id == id)),
    };
    let all = |page: Page| {
        page.targets.get().iter().map(|it| (Chosen::Message(it.id), format!("flight-{}", it.id))).collect()
    };
    with_menu(page, svg("circle"), Chosen::Message(id), all)
        .follow("class", move || if chosen() { "flight selected" } else { "flight" })
        .attr("id", format!("flight-{id}"))
        .attr("data-fact", Fact::Message(id).to_string())
        .attr("r", "12")
        .attr("cx", tenths(at.x))
        .attr("cy", tenths(at.y))
        .attr("role", "button")
        .follow("tabindex", move || if first() { "0" } else { "-1" })
        .bind("aria-label", name)
}

/// Returns the legend of the messages.
pub fn legend(page: Page) -> El {
    let sign = |shape: Shape, words: &str| {
        let mut d = String::new();
        shape.outline(Point { x: 7.0, y: 7.0 }, 5.6, &mut d);
        let picture = picture("0 0 14 14").child(path(&format!("body {}", shape.class()), &d));
        html("li").child(picture).text(words)
    };
    let streams = move || page.cluster.with(|cluster| !cluster.streams.is_empty());
    let stream = || {
        let picture = picture("0 0 22 14").class("wide").child(path("stream", "M1 7h20"));
        html("li").child(picture).text("open stream")
    };
    let snapshots = move || page.logs.with(Logs::folded);
    html("ul")
        .class("legend")
        .attr("aria-label", "Message symbols")
        .child(sign(Shape::Vote, "vote"))
        .child(sign(Shape::Append, "append"))
        .child(sign(Shape::Heartbeat, "heartbeat"))
        .when(snapshots, move || sign(Shape::Snapshot, "snapshot"))
        .when(streams, stream)
        .child(sign(Shape::AppendReply, "hollow: reply"))
        .when(move || page.fixed_times.get(), hand)
}

/// Returns the poster of a figure that is not started yet.
pub fn poster(page: Page) -> El {
    let title = move || page.title_or(common::NAME);
    html("button")
        .class("poster")
        .follow("aria-label", move || raft_sim_scenario::text!("Play: {title}", title = title()))
        .click(move || page.play())
        .child(html("span").class("disc").child(play_icon()))
        .child(html("b").say(title))
}

/// Returns the sign for fixed timers or delays.
fn hand() -> El {
    let palm = "M5 9V4.2a1.1 1.1 0 012.2 0V8m0-.5V2.6a1.1 1.1 0 012.2 0V8m0-.4V3.4a1.1 1.1 0 012.2 0V9\
                m0-3.4a1.1 1.1 0 012.2 0V10c0 3-1.6 5-4.6 5-2.6 0-3.6-1.2-4.7-3L3 9.3a1.1 1.1 0 011.8-1.2z";
    let picture = picture("0 0 16 16").child(svg("path").attr("d", palm));
    html("li").class("by-hand").attr("title", text::FIXED_TIMES_MEAN).child(picture).text(text::FIXED_TIMES)
}

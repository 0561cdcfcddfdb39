//! The board that the game and the whiteboard share: HTML controls that lie over the picture.
//!
//! The picture has a *row* for each server, and leaves two areas of it free: the *inbox*, and room for the server's
//! buttons. The inbox shows a *pile* for each link with waiting messages, and the inboxes of all rows form the *lane*.

use leptos::prelude::*;
use raft_core::{ServerId, Term};
use raft_sim_classroom::whiteboard::{WaitingMessage, WaitingPile};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::card::DecidingEntry;
use raft_sim_picture::geometry::Rect;
use raft_sim_picture::marks::hue;
use raft_sim_picture::seating::BoardRow;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::dom::flow::Each;
use crate::state::learning::open_game::pile_id;
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The state that the picture shares with the controls over it.
#[derive(Default)]
pub struct BoardState {
    /// The rows, which `cluster_view::paint` publishes; none if the picture has no room for a board.
    pub rows: RwSignal<Vec<BoardRow>>,
    /// The log entry on which the receiver's answer to the open message depends. [`mark_deciding`] sets and clears it.
    pub deciding: RwSignal<Option<DecidingEntry>>,
}

/// Returns the free areas in the row of a server, and subscribes to them.
pub fn row(page: Page, id: ServerId) -> Option<BoardRow> {
    page.state::<BoardState>().rows.with(|rows| rows.iter().find(|row| row.id == id).copied())
}

/// Lets the picture mark an entry while the current owner exists.
pub fn mark_deciding(page: Page, entry: impl Fn() -> Option<DecidingEntry> + 'static) {
    let mark = move |entry| {
        if page.state::<BoardState>().deciding.try_get_untracked() != Some(entry) {
            page.state::<BoardState>().deciding.try_set(entry);
            page.redraw_soon();
        }
    };

    crate::signal::react(move || mark(entry()));
    on_cleanup(move || mark(None));
}

/// Returns a length for a style.
pub fn pixels(length: f64) -> String {
    format!("{}px", length as i32)
}

/// Returns the name of a button in a server's row.
pub fn of_server(words: impl Into<Text>, server: ServerId) -> Text {
    text!("{words}: {server}", words = words.into(), server)
}

/// The layer over the picture.
#[component]
pub fn Board(children: Children) -> impl IntoView {
    let page = use_page();
    let first_row = Memo::new(move |_| page.state::<BoardState>().rows.with(|rows| rows.first().copied()));
    let lane = move || first_row.get().map(|row| row.inbox).unwrap_or_default();

    view! {
        <div
            class="board"
            class:has-side-piles=move || first_row.get().is_some_and(|row| row.is_beside)
            style=("--lane-left", move || pixels(lane().left))
            style=("--lane-width", move || pixels(lane().width()))
        >
            {children()}
        </div>
    }
}

/// The things that a board does with its piles.
#[derive(Clone, Copy)]
pub struct PileActions {
    /// Opens or closes the messages of a pile.
    pub press: fn(Page, &WaitingPile),
    /// Returns true while they are open.
    pub is_open: fn(Page, &WaitingPile) -> bool,
    /// Returns true if a guide points at the pile.
    pub is_suggested: fn(Page, &WaitingPile) -> bool,
}

/// The number of messages sent so far, and that number before its latest change.
#[derive(Clone, Copy, PartialEq)]
struct SentCount {
    before: u64,
    now: u64,
}

impl SentCount {
    fn updated(previous: Option<&SentCount>, now: u64) -> SentCount {
        match previous {
            // The messages that wait when the board opens are not new.
            None => SentCount { before: now, now },
            Some(previous) if previous.now == now => *previous,
            Some(previous) => SentCount { before: previous.now, now },
        }
    }
}

/// A pile in an inbox.
#[derive(Clone, PartialEq)]
struct InboxPile {
    /// True if its latest message has just been sent, and so flies in.
    is_new: bool,
    pile: WaitingPile,
}

/// A row for each server, with its piles and with the buttons that `buttons` creates.
#[component]
pub fn BoardRows(actions: PileActions, buttons: fn(ServerId) -> AnyView) -> impl IntoView {
    let page = use_page();
    let piles = Memo::new(move |_| page.watch(|playback| WaitingPile::all(playback.world())));
    let sent =
        Memo::new(move |previous| SentCount::updated(previous, page.watch(|playback| playback.world().flights_sent())));
    // A memo is lazy, but its first count must be that of this moment.
    sent.get_untracked();

    let server_row = move |id: ServerId| {
        let areas = Memo::new(move |_| row(page, id));
        let inbox_area = move || Some(areas.get()?.inbox);
        let buttons_area = move || Some(areas.get()?.buttons).filter(|area| area.width() > 0.0);
        let name = move || page.watch(|_| t(text!("Messages and moves of {server}", server = id)));
        let inbox = move || inbox_of(id, piles.get(), sent);

        view! {
            <div id=format!("board-row-{}", id.0) class="board-row" role="group" tabindex="-1" aria-label=name>
                <Placed class="inbox" area=inbox_area>
                    <Each items=inbox let:item>
                        <PileButton pile=item.pile actions is_new=item.is_new />
                    </Each>
                </Placed>
                <Each items=inbox let:item>
                    {item.is_new.then(|| view! { <FlyingCard pile=item.pile /> })}
                </Each>
                <Placed class="server-moves" area=buttons_area>
                    {buttons(id)}
                </Placed>
            </div>
        }
    };

    view! { <Each items=move || page.roster.get().servers children=server_row /> }
}

fn inbox_of(server: ServerId, piles: Vec<WaitingPile>, sent: Memo<SentCount>) -> Vec<InboxPile> {
    let mut inbox = Vec::new();
    for pile in piles {
        if pile.row() == Some(server) {
            // Messages are numbered in the order in which they are sent.
            let is_new = pile.messages.last().is_some_and(|latest| latest.id > sent.get_untracked().before);
            inbox.push(InboxPile { is_new, pile });
        }
    }
    inbox
}

/// A box over an area of the picture.
#[component]
fn Placed(
    class: &'static str,
    area: impl Fn() -> Option<Rect> + Send + Sync + 'static,
    children: Children,
) -> impl IntoView {
    let area = Memo::new(move |_| area());
    let length = move |measure: fn(Rect) -> f64| move || pixels(area.get().map_or(0.0, measure));

    view! {
        <div
            class=class
            hidden=move || area.with(Option::is_none)
            style:left=length(|area| area.left)
            style:top=length(|area| area.top)
            style:width=length(|area| area.width())
            style:height=length(|area| area.height())
        >
            {children()}
        </div>
    }
}

/// The latest message on a link. It opens all of them.
#[component]
fn PileButton(pile: WaitingPile, actions: PileActions, is_new: bool) -> impl IntoView {
    let page = use_page();
    let message = pile.messages.last()?.clone();
    let older = pile.messages.len() - 1;
    let (from, to) = (pile.from, pile.to);

    let class = format!("pile hue{}", hue(message.card.term));
    let is_reply = message.card.is_reply;
    let other_end = if to.server().is_some() { from } else { to };
    let sign = match message.agrees {
        Some(true) => "✓",
        Some(false) => "✕",
        None => "",
    };

    let pile = StoredValue::new(pile);
    let ask = move |question: fn(Page, &WaitingPile) -> bool| pile.with_value(|pile| question(page, pile));

    Some(view! {
        <button
            id=pile_id(from, to)
            class=class
            data-reply=is_reply
            data-many=older != 0
            data-new=is_new
            data-sign=sign
            data-sender=t(Text::from(other_end))
            data-suggested=move || ask(actions.is_suggested)
            aria-haspopup="dialog"
            aria-expanded=move || ask(actions.is_open).to_string()
            on:click=move |_| (actions.press)(page, &pile.get_value())
        >
            <MessageWords message from to older />
        </button>
    })
}

/// The name of a message, its sender and term, and what it says.
#[component]
pub fn MessageWords(message: WaitingMessage, from: Place, to: Place, older: usize) -> impl IntoView {
    let origin = match (to, message.card.term) {
        (Place::Client(_), _) => text!("to {to}", to),
        (_, Term(0)) => text!("from {from}", from),
        // A level also names the receiver, because on a phone its piles lie between two rows.
        (_, term) if use_page().has_level() => text!("{from} to {to} · term {term}", from, to, term),
        (_, term) => text!("from {from} · term {term}", from, term),
    };

    // A narrow pile breaks "AppendEntries" between its words.
    let mut name = t(message.card.name);
    let second_word = match name.rfind(char::is_uppercase) {
        Some(start) if start > 0 => Some(name.split_off(start)),
        _ => None,
    };

    view! {
        <b>
            {name} <wbr /> {second_word} " " {(older > 0).then(|| view! { <i>{t(text!("+{n} older", n = older))}</i> })}
        </b>
        " "
        <small>{t(origin)}</small>
        " "
        <span>{t(message.card.says)}</span>
    }
}

/// The copy of a new card that slides from its sender to its pile. The pile itself stays still, so it can be pressed.
#[component]
fn FlyingCard(pile: WaitingPile) -> impl IntoView {
    let page = use_page();
    let card = pile.messages.last()?.card.clone();

    // A client has no row, so its messages do not fly.
    let row_of = |endpoint: Place| untrack(|| row(page, endpoint.server()?));
    let start = row_of(pile.from)?.server;
    let end = row_of(pile.to)?.inbox.centre();

    Some(view! {
        <span
            class=format!("flying-card hue{}", hue(card.term))
            aria-hidden="true"
            data-reply=card.is_reply
            data-name=t(card.name)
            style:left=pixels(end.x)
            style:top=pixels(end.y)
            style=("--from", [pixels(start.x - end.x), pixels(start.y - end.y)].join(" "))
        />
    })
}

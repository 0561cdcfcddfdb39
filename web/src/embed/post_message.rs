//! The embed protocol, version 1: the messages between the page and the page that embeds it. Commands: `load play pause
//! next back go-to-stop step seek speed theme get-state`; messages: `ready state current-stop event resize error reply`.
//! Times are microseconds.
//!
//! Every message has the envelope `{raftPlayground: 1, channel, type, …}`. A command can have an `id`, which its reply
//! repeats. The page accepts commands only from the embedding page, from its opener, and, if it is not embedded, from
//! itself.

use std::cell::{Cell, RefCell};

use js_sys::Object;
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{MessageEvent, Window};
use raft_core::Time;
use raft_sim_explain::narration::line_at;
use raft_sim_explain::state::State;
use serde::Serialize;

use super::commands::{self, Field};
use super::requests::{self, Answer};
use super::stops::CurrentStop;
use crate::dom::events::on_window;
use crate::dom::{browser, js};
use crate::drawing::history::main_records;
use crate::host::{self, scheduler};
use crate::state::page::{Notice, Page};
use crate::state::place::activity::{END, stop_name};

/// The real time between two updates that no action of the reader has caused.
const UPDATE_INTERVAL_MICROS: u64 = 250_000;

/// The maximum number of lines of the event list in one update.
const MAX_EVENTS: usize = 20;

/// The state of the conversation with the embedding page.
#[derive(Default)]
struct Conversation {
    /// The name of the channel in the last command that had one. Until then, the URL names it.
    channel: RefCell<Option<String>>,
    sent_state: Cell<Option<StateKey>>,
    /// The number of records of the run at the last update.
    sent_records: Cell<usize>,
    sent_stop: Cell<Option<CurrentStop>>,
    sent_height: Cell<i32>,
    next_update_micros: Cell<u64>,
}

/// The values by which an update notices that the state has changed.
#[derive(Clone, Copy, PartialEq)]
struct StateKey {
    is_playing: bool,
    now: Time,
    version: u64,
}

/// Starts to listen, and reports that the page is ready.
pub fn listen(page: Page) {
    on_window("message", move |event| receive(page, event.unchecked_ref()));

    // `boot.js` reports it for an iframe that starts late, or that may still reload.
    if browser::root().has_attribute("data-announced") {
        return;
    }

    // This does not wait for a frame, because an invisible page has none.
    scheduler::later(0, move || post(page, "ready", &[("version", JsValue::from(env!("CARGO_PKG_VERSION")))]));
}

/// Returns the window that receives messages: the embedding page, otherwise the opener.
fn partner() -> Option<Window> {
    let window = browser::window();
    let parent = window.parent().ok().flatten().filter(|parent| !Object::is(parent, &window));
    parent.or_else(|| window.opener().ok().and_then(|opener| opener.dyn_into().ok()))
}

fn receive(page: Page, event: &MessageEvent) {
    let data = event.data();
    if !data.is_object() {
        return;
    }
    let value = |name: &str| js::get(&data, name);
    let field = |name: &str| to_field(&value(name));
    let Some(kind) = commands::kind(&field) else { return };

    let Some(source) = event.source() else { return };
    let trusted = partner().unwrap_or_else(browser::window);
    if !Object::is(&source, &trusted) {
        return;
    }

    if let Field::Text(channel) = field("channel") {
        page.state::<Conversation>().channel.replace(Some(channel));
    }

    let mut fields = vec![("id", value("id"))];
    let mut reply = move |outcome: Result<JsValue, String>| {
        match outcome {
            Ok(value) => fields.extend([("ok", JsValue::TRUE), ("value", value)]),
            Err(why) => fields.extend([("ok", JsValue::FALSE), ("error", JsValue::from(why))]),
        }
        send(page, source.unchecked_ref(), "reply", &fields);
    };
    match commands::read(&kind, &field) {
        Ok(request) => {
            requests::execute(page, request, Box::new(move |outcome| reply(outcome.map(|it| to_value(page, it)))))
        }
        Err(why) => reply(Err(why)),
    }
}

fn to_field(value: &JsValue) -> Field {
    if value.is_undefined() {
        return Field::Missing;
    }
    value.as_string().map(Field::Text).or_else(|| value.as_f64().map(Field::Number)).unwrap_or(Field::Other)
}

fn to_value(page: Page, answer: Answer) -> JsValue {
    match answer {
        Answer::State => state(page),
        Answer::HasMoved(has_moved) => has_moved.into(),
        Answer::Events(count) => (count as f64).into(),
        Answer::Stop(stop) => js::object(&message_fields(stop)),
    }
}

fn state(page: Page) -> JsValue {
    let state = page.read(|playback| State::of(playback.world(), playback.is_playing()));
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    state.serialize(&serializer).unwrap_or_default()
}

/// Sends the changes to the embedding page: at once after an action of the reader, otherwise a few times per second.
pub fn send_changes(page: &Page, is_forced: bool) {
    if partner().is_none() {
        return;
    }

    let conversation = page.state::<Conversation>();
    let stop = CurrentStop::of(*page);
    if conversation.sent_stop.replace(stop) != stop {
        post(*page, "current-stop", &message_fields(stop));
    }

    let real_micros = scheduler::clock();
    let (key, record_count) = page.read(|playback| {
        let key = StateKey { is_playing: playback.is_playing(), now: playback.now(), version: playback.version() };
        (key, playback.record_count())
    });

    // The records count too, because the stops of a drawn story all have the same time.
    let has_changed = conversation.sent_state.get() != Some(key) || conversation.sent_records.get() != record_count;
    let is_due = is_forced || real_micros >= conversation.next_update_micros.get();
    if !has_changed || !is_due {
        return;
    }

    conversation.sent_state.set(Some(key));
    conversation.next_update_micros.set(real_micros + UPDATE_INTERVAL_MICROS);
    post(*page, "state", &[("state", state(*page))]);

    let sent_records = conversation.sent_records.replace(record_count);
    if sent_records < record_count {
        send_events(page, sent_records, record_count);
    }
}

/// Sends the last lines of the event list for the records `from..to`, oldest first.
fn send_events(page: &Page, from: usize, to: usize) {
    let newest_first: Vec<(u64, String)> = page.read(|playback| {
        // `listed` is sorted by `place`, the number of an item's record.
        let listed = &playback.history.listed;
        let start = listed.partition_point(|item| item.place < from);
        let end = listed.partition_point(|item| item.place < to);
        let new = &listed[start..end];

        let newest = main_records(new).rev().take(MAX_EVENTS);
        newest.filter_map(|(index, item)| Some((item.record.at.0, line_at(new, index)?.text.into()))).collect()
    });

    for (micros, text) in newest_first.into_iter().rev() {
        post(*page, "event", &[("t", JsValue::from(micros as f64)), ("text", JsValue::from(text))]);
    }
}

/// Sends the preferred height to the embedding page.
pub fn resize(page: Page, height: i32) {
    if page.state::<Conversation>().sent_height.replace(height) != height {
        post(page, "resize", &[("height", JsValue::from(height))]);
        if let Some(partner) = partner() {
            send_height(&partner, height);
        }
    }
}

/// Returns true once the embedding page has got a height.
pub fn has_sent_height(page: Page) -> bool {
    page.state::<Conversation>().sent_height.get() > 0
}

/// Sends the height in two other protocols: of learning management systems (`lti.frameResize`, for Canvas), and of
/// Embedly and compatible hosts.
fn send_height(to: &Window, height: i32) {
    let address = browser::window().location().href().unwrap_or_default();
    let address = js_sys::JSON::stringify(&address.into()).map_or_else(|_| "null".to_owned(), String::from);
    for message in [
        format!("{{\"subject\":\"lti.frameResize\",\"height\":{height}}}"),
        format!("{{\"context\":\"iframe.resize\",\"height\":{height},\"src\":{address}}}"),
    ] {
        let _ = to.post_message(&message.into(), "*");
    }
}

/// Hands a key of a clicker to the deck around an embed that has no further section. The message is that of reveal.js.
/// Other decks get the focus, and so the next key.
pub fn turn_slide(page: Page, is_forward: bool) {
    if page.is_embed
        && let Some(deck) = partner()
    {
        let method = if is_forward { "next" } else { "prev" };
        let _ = deck.focus();
        let _ = deck.post_message(&format!("{{\"method\":\"{}\"}}", method).into(), "*");
    }
}

/// Sends an error to the embedding page.
pub fn error(page: Page, notice: &Notice) {
    post(page, "error", &[("message", JsValue::from(format!("{} {}", notice.head, notice.text)))]);
}

fn post(page: Page, kind: &str, fields: &[(&str, JsValue)]) {
    if let Some(partner) = partner() {
        send(page, &partner, kind, fields);
    }
}

fn send(page: Page, to: &Window, kind: &str, fields: &[(&str, JsValue)]) {
    let channel = page.state::<Conversation>().channel.borrow().clone();
    let channel = JsValue::from(channel.or_else(|| host::query("channel")).unwrap_or_default());
    let envelope = [("raftPlayground", 1.into()), ("channel", channel), ("type", kind.into())];
    let message = js::object(&[&envelope, fields].concat());

    // The messages contain no secret, and a sandboxed page has no origin that could be named.
    let _ = to.post_message(&message, "*");
}

/// Returns the fields of the message `current-stop`.
fn message_fields(current: Option<CurrentStop>) -> [(&'static str, JsValue); 2] {
    let Some(CurrentStop { position, stop_count }) = current else {
        return [("stop", JsValue::NULL), ("stops", JsValue::NULL)];
    };
    let stop = if position == END { JsValue::from(stop_name(END)) } else { JsValue::from(position as f64) };
    [("stop", stop), ("stops", JsValue::from(stop_count as f64))]
}

//! The operations of clients: a row for each operation, with a bar from its request to its answer.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::kv_store::Outcome;
use raft_sim_scenario::characters::in_direction_of;

use super::super::Excerpt;
use super::super::excerpt::is_filler;
use super::canvas::{self, Canvas, FAULT, INK, LINE, SOFT};
use crate::intervals::Stretch;

const ROW: i64 = 24;
const LEFT: i64 = 190;
const WIDE: i64 = 520;
const TOP: i64 = 62;

/// The maximum number of operations for each client. The latest ones are drawn.
const MOST: usize = 60;

/// Returns the picture of all operations in a part.
pub fn history(excerpt: &Excerpt) -> String {
    let paced = excerpt.paced();
    let mut rows = Vec::new();
    let mut left_out = 0;
    for client in excerpt.world().clients() {
        let calls = calls_of(client, excerpt, paced.as_ref());
        let first = calls.len().saturating_sub(MOST);
        left_out += first;
        rows.extend(calls.into_iter().skip(first).map(|call| (client.id, call)));
    }
    let height = TOP + ROW * rows.len().max(1) as i64 + 34;
    let what = format!("client requests until {}", canvas::clock(excerpt.to));
    let mut canvas = Canvas::new(LEFT + WIDE + 150, height, &what, excerpt);
    let title = in_direction_of(excerpt.title(), excerpt.title());
    canvas.bold((12, 22), &format!("{title}: {what}"));
    let span = paced.as_ref().unwrap_or(excerpt).to.since(excerpt.from).0.max(1);
    let at = |time: Time| {
        let passed = u128::from(time.since(excerpt.from).0.min(span)) * WIDE as u128 / u128::from(span);
        LEFT + passed as i64
    };
    canvas.text((LEFT, TOP - 14), SOFT, "", &canvas::clock(excerpt.from));
    canvas.text((LEFT + WIDE, TOP - 14), SOFT, " text-anchor=\"end\"", &canvas::clock(excerpt.to));
    if rows.is_empty() {
        canvas.text((12, TOP + 16), SOFT, "", "Clients sent no requests.");
    }
    for ((client, Stretch { what: call, from, to }), row) in rows.into_iter().zip(0..) {
        let y = TOP + ROW * row;
        let short: String = format!("#{} {}", call.serial, call.operation).chars().take(20).collect();
        canvas.line((12, y + ROW - 2), (LEFT + WIDE, y + ROW - 2), LINE, "");
        canvas.bold((12, y + 16), &client.to_string());
        canvas.text((44, y + 16), INK, "", &short);
        let (colour, dashes, told) = ending(call);
        let from = at(from);
        let to = to.map_or(LEFT + WIDE, at);
        canvas.put(format_args!(
            "<rect x=\"{from}\" y=\"{}\" width=\"{}\" height=\"12\" rx=\"3\" fill=\"#ffffff\" stroke=\"{colour}\" stroke-width=\"2\"{dashes}/>\n",
            y + 5,
            (to - from).max(2)
        ));
        canvas.text((LEFT + WIDE + 10, y + 16), colour, "", &told);
    }
    let mut explained = String::from("Solid border: done. Dashed: no answer yet, or unknown. Dotted: failed.");
    if left_out > 0 {
        explained.push_str(&format!(" {left_out} earlier requests are not drawn."));
    }
    canvas.text((12, height - 12), SOFT, " font-size=\"11\"", &explained);
    canvas.done()
}

/// Returns the calls of a client that were not over when a part starts, with their times in the picture.
fn calls_of<'c>(client: &'c Client, excerpt: &Excerpt, paced: Option<&Excerpt>) -> Vec<Stretch<&'c Call>> {
    let earlier = excerpt.start.world().client(client.id).into_iter().flat_map(|client| client.latest(usize::MAX));
    let finished = earlier.take_while(|call| call.result.is_some()).count();
    let own = client.latest(usize::MAX).skip(finished).filter(|call| !is_filler(&call.operation));
    let lanes = paced.iter().flat_map(|paced| &paced.lanes.calls);
    let mut lanes = lanes.filter(|lane| lane.what.client == client.id).peekable();
    own.map(|call| match lanes.next_if(|lane| lane.what.words == call.operation.to_string()) {
        Some(lane) => Stretch { what: call, from: lane.from, to: lane.to },
        // Without a lane, the bar covers all moves of its first and its last time.
        None => {
            let to = call.result.as_ref().map(|(told, _)| excerpt.pace.shown(*told + Time(1)).since(Time(1)));
            Stretch { what: call, from: excerpt.pace.shown(call.invoked), to }
        }
    })
    .collect()
}

/// Returns the colour, the dashes and the name of an operation's result.
fn ending(call: &Call) -> (&'static str, &'static str, String) {
    let (dashed, dotted) = (" stroke-dasharray=\"6 4\"", " stroke-dasharray=\"2 3\"");
    match call.result.as_ref().map(|(_, verdict)| verdict) {
        None => (SOFT, dashed, String::from("no answer yet")),
        Some(Verdict::Ok(Outcome::Value(Some(value)))) => (INK, "", format!("got {value}").chars().take(18).collect()),
        Some(Verdict::Ok(Outcome::Value(None))) => (INK, "", String::from("got no value")),
        Some(Verdict::Ok(Outcome::Done | Outcome::Token(_))) => (INK, "", String::from("done")),
        Some(Verdict::Ok(Outcome::Mismatch(_) | Outcome::OldToken) | Verdict::Failed) => {
            (FAULT, dotted, String::from("failed"))
        }
        Some(Verdict::Ok(Outcome::Expired) | Verdict::Expired) => (FAULT, dotted, String::from("expired")),
        Some(Verdict::Unknown) => (SOFT, dashed, String::from("unknown")),
    }
}

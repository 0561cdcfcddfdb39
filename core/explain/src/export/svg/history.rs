//! The operations of clients: a row for each operation, with a bar from its request to its answer.
//!
//! ```text
//!               0 ms           300 ms
//! C1  #1 x=1     [=====]               done
//! C2  #1 y=2        [- - - - - - - -]  no answer yet
//! ```

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::kv_store::{ClientId, Outcome};
use raft_sim_picture::lettering::Font;
use raft_sim_scenario::text::Text;

use super::super::Excerpt;
use super::super::excerpt::is_filler;
use super::canvas::{self, Canvas, FAULT, INK, LINE, RIGHT_ALIGNED, SOFT, TEXT_LEFT};
use crate::intervals::Stretch;

const OPERATION_LEFT: i64 = 44;
const BARS_WIDTH: i64 = 520;
const MIN_BAR_WIDTH: i64 = 2;

const AXIS_Y: i64 = 48;
const ROWS_TOP: i64 = 62;
const ROW_HEIGHT: i64 = 24;
const BASELINE_IN_ROW: i64 = 16;
const FOOTER_HEIGHT: i64 = 34;

/// The columns of the operations and of the results grow with their texts, within these widths.
const MIN_TEXT_WIDTH: u16 = 136;
const MAX_TEXT_WIDTH: u16 = 360;
const TEXT_GAP: i64 = 10;
const FONT: Font = Font::regular(13.0);

/// The latest calls are drawn.
const MAX_CALLS_PER_CLIENT: usize = 60;

/// Returns the picture of all operations in a part.
pub fn history(excerpt: &Excerpt) -> String {
    let paced = excerpt.paced();
    let mut rows = Vec::new();
    let mut left_out = 0;
    for client in excerpt.world().clients() {
        let bars = bars_of(client, excerpt, paced.as_ref());
        let surplus = bars.len().saturating_sub(MAX_CALLS_PER_CLIENT);
        left_out += surplus;
        rows.extend(bars.into_iter().skip(surplus).map(|bar| Row::of(excerpt, client.id, bar)));
    }

    let left = OPERATION_LEFT + column_width(rows.iter().map(|row| &row.operation)) + TEXT_GAP;
    let axis = TimeAxis { left, from: excerpt.from, to: paced.as_ref().unwrap_or(excerpt).to };
    let width = axis.right() + column_width(rows.iter().map(|row| &row.result)) + 2 * TEXT_GAP;
    let height = ROWS_TOP + ROW_HEIGHT * rows.len().max(1) as i64 + FOOTER_HEIGHT;

    let subject = text!("client requests until {time}", time = canvas::clock(excerpt.to));
    let mut canvas = Canvas::new(width, height, subject.clone(), excerpt);
    canvas.heading(excerpt, subject);
    canvas.text((axis.left, AXIS_Y), SOFT, "", &canvas::clock(excerpt.from));
    canvas.text((axis.right(), AXIS_Y), SOFT, RIGHT_ALIGNED, &canvas::clock(excerpt.to));

    if rows.is_empty() {
        let mut calls = excerpt.world().clients().iter().flat_map(|client| client.latest(usize::MAX));
        let remark = excerpt.say(if calls.any(|call| !is_filler(&call.operation)) {
            text!("All requests had ended before this part of the run.")
        } else {
            text!("Clients sent no requests.")
        });
        canvas.text((TEXT_LEFT, ROWS_TOP + BASELINE_IN_ROW), SOFT, "", &remark);
    }
    for (row, index) in rows.iter().zip(0..) {
        draw_row(&mut canvas, &axis, ROWS_TOP + ROW_HEIGHT * index, row);
    }

    let mut legend = Vec::from([text!("Solid border: done. Dashed: no answer yet, or unknown. Dotted: failed.")]);
    if left_out > 0 {
        legend.push(text!("{n} earlier requests are not drawn.", n = left_out));
    }
    canvas.footnote(height, &excerpt.say(Text::sentences(legend)));
    canvas.finish()
}

/// A call with its words. A text that is too long ends with `…`.
struct Row<'c> {
    client: ClientId,
    bar: Stretch<&'c Call>,
    border: Border,
    operation: String,
    result: String,
}

impl<'c> Row<'c> {
    fn of(excerpt: &Excerpt, client: ClientId, bar: Stretch<&'c Call>) -> Row<'c> {
        let call = bar.what;
        let (border, result) = describe_result(call);
        let operation = FONT.fit(format!("#{} {}", call.serial, call.operation), MAX_TEXT_WIDTH.into());
        Row { client, bar, border, operation, result: FONT.fit(excerpt.say(result), MAX_TEXT_WIDTH.into()) }
    }
}

fn column_width<'t>(texts: impl Iterator<Item = &'t String>) -> i64 {
    texts.map(|text| FONT.width(text) as i64).fold(MIN_TEXT_WIDTH.into(), i64::max)
}

/// Returns the calls of a client that were not over when an excerpt starts, with their times in the picture. It omits
/// fillers, the writes with which the whiteboard builds a drawn log.
fn bars_of<'c>(client: &'c Client, excerpt: &Excerpt, paced: Option<&Excerpt>) -> Vec<Stretch<&'c Call>> {
    let finished_earlier = match excerpt.start.world().client(client.id) {
        Some(at_start) => at_start.latest(usize::MAX).take_while(|call| call.result.is_some()).count(),
        None => 0,
    };
    let calls = client.latest(usize::MAX).skip(finished_earlier).filter(|call| !is_filler(&call.operation));

    // A paced excerpt, which gives time to moves by hand, has intervals for the calls that begin in it, in their order.
    let intervals = paced.iter().flat_map(|paced| &paced.lanes.calls);
    let mut intervals = intervals.filter(|interval| interval.what.client == client.id).peekable();

    let mut bars = Vec::new();
    for call in calls {
        if let Some(interval) = intervals.next_if(|interval| interval.what.words == call.operation.to_string()) {
            bars.push(Stretch { what: call, from: interval.from, to: interval.to });
        } else {
            // The bar covers all moves of its first and its last microsecond, so it ends just before the next one.
            let to = call.result.as_ref().map(|(ended, _)| excerpt.pace.shown(*ended + Time(1)).since(Time(1)));
            bars.push(Stretch { what: call, from: excerpt.pace.shown(call.invoked), to });
        }
    }
    bars
}

struct TimeAxis {
    left: i64,
    from: Time,
    to: Time,
}

impl TimeAxis {
    fn right(&self) -> i64 {
        self.left + BARS_WIDTH
    }

    fn x(&self, time: Time) -> i64 {
        let span = self.to.since(self.from).0.max(1);
        let elapsed = time.since(self.from).0.min(span);
        self.left + (u128::from(elapsed) * BARS_WIDTH as u128 / u128::from(span)) as i64
    }
}

fn draw_row(canvas: &mut Canvas, axis: &TimeAxis, top: i64, row: &Row<'_>) {
    let Row { client, bar, border: Border { colour, dashes }, operation, result } = row;
    let baseline = top + BASELINE_IN_ROW;
    let separator_y = top + ROW_HEIGHT - 2;
    canvas.line((TEXT_LEFT, separator_y), (axis.right(), separator_y), LINE, "");
    canvas.bold((TEXT_LEFT, baseline), &client.to_string());
    canvas.text((OPERATION_LEFT, baseline), INK, "", operation);

    let left = axis.x(bar.from);
    let right = bar.to.map_or(axis.right(), |to| axis.x(to));
    canvas.put(format_args!(
        "<rect x=\"{left}\" y=\"{}\" width=\"{}\" height=\"12\" rx=\"3\" fill=\"#ffffff\" stroke=\"{colour}\" stroke-width=\"2\"{dashes}/>\n",
        top + 5,
        (right - left).max(MIN_BAR_WIDTH)
    ));
    canvas.text((axis.right() + TEXT_GAP, baseline), colour, "", result);
}

struct Border {
    colour: &'static str,
    dashes: &'static str,
}

const SOLID: Border = Border { colour: INK, dashes: "" };
const DASHED: Border = Border { colour: SOFT, dashes: " stroke-dasharray=\"6 4\"" };
const DOTTED: Border = Border { colour: FAULT, dashes: " stroke-dasharray=\"2 3\"" };

fn describe_result(call: &Call) -> (Border, Text) {
    let Some((_, verdict)) = &call.result else { return (DASHED, text!("no answer yet")) };
    match verdict {
        Verdict::Ok(Outcome::Value(Some(value))) => (SOLID, text!("got {value}", value = Text::literal(value))),
        Verdict::Ok(Outcome::Value(None)) => (SOLID, text!("got no value")),
        Verdict::Ok(Outcome::Done | Outcome::Token(_)) => (SOLID, text!("done")),
        Verdict::Ok(Outcome::Mismatch(_) | Outcome::OldToken) | Verdict::Failed => (DOTTED, text!("failed")),
        Verdict::Ok(Outcome::Expired) | Verdict::Expired => (DOTTED, text!("expired")),
        Verdict::Unknown => (DASHED, text!("unknown")),
    }
}

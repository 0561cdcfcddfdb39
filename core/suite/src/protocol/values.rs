//! Reads single JSON values of an answer. Each function returns `None` for a value of the wrong form.
//!
//! Times are milliseconds with decimals. They are read from their digits, because this crate uses no floating point.

use alloc::format;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, RoleName, ServerId, Term, Time};
use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_scenario::units;
use serde_json::Value;

const LONGEST_TIMER: Time = Time::seconds(24 * 60 * 60);

/// The cap on the time of a wake-up. No run lasts so long.
pub(super) const LATEST_WAKE: Time = Time::seconds(365 * 24 * 60 * 60);

/// The resolution of simulated time, and the decimals that it has in milliseconds.
const MICROSECOND: Time = Time(1);
const DECIMALS: usize = 3;

pub(super) fn string(value: &Value) -> Option<Arc<str>> {
    value.as_str().map(Arc::from)
}

pub(super) fn plain_text(value: &Value) -> Option<Arc<str>> {
    value.as_str().map(|text| without_escape_codes(text).into())
}

pub(super) fn plain_texts(value: &Value) -> Option<Vec<Arc<str>>> {
    value.as_array()?.iter().map(plain_text).collect()
}

pub(super) fn text_pairs(value: &Value) -> Option<Vec<(Arc<str>, Arc<str>)>> {
    let pair = |value| <[Arc<str>; 2]>::try_from(plain_texts(value)?).ok().map(Into::into);
    value.as_array()?.iter().map(pair).collect()
}

pub(super) fn index(value: &Value) -> Option<Index> {
    value.as_u64().map(Index)
}

pub(super) fn server(value: &Value) -> Option<ServerId> {
    value.as_u64().and_then(|id| u32::try_from(id).ok()).filter(|id| *id > 0).map(ServerId)
}

pub(super) fn server_or_null(value: &Value) -> Option<Option<ServerId>> {
    if value.is_null() { Some(None) } else { server(value).map(Some) }
}

pub(super) fn role(value: &Value) -> Option<RoleName> {
    let roles = [RoleName::Follower, RoleName::PreCandidate, RoleName::Candidate, RoleName::Leader];
    roles.into_iter().find(|role| value.as_str() == Some(role.name()))
}

pub(super) fn term(value: &Value) -> Option<Term> {
    value.as_u64().map(Term)
}

/// Reads a time on a clock, and rounds it up to a microsecond: a program that wakes too early has to ask again.
pub(super) fn wake_time_or_null(value: &Value) -> Option<Option<Time>> {
    if value.is_null() {
        return Some(None);
    }

    // Numbers such as -3 and 1e-9 become the earliest time, and 1e30 the latest.
    let text = value.as_number()?.to_string();
    if text.contains('-') {
        return Some(Some(Time::ZERO));
    }
    if text.contains('e') {
        return Some(Some(LATEST_WAKE));
    }

    // The fraction is padded or cut to three digits: 1.25 becomes 1250.
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let micros = format!("{whole}{fraction:0<3.3}").parse().unwrap_or(u64::MAX).min(LATEST_WAKE.0);
    let was_cut = fraction.len() > DECIMALS;
    Some(Some(Time(micros + u64::from(was_cut))))
}

/// Reads the length of a timer: a range such as `[150,300]`, or one number, which becomes a range with equal ends.
pub(super) fn timer_range(value: &Value) -> Option<Range<Time>> {
    let Value::Array(ends) = value else { return timer_length(value).map(|time| time..time) };
    let [start, end] = ends.as_slice() else { return None };
    let range = timer_length(start)?..timer_length(end)?;
    (range.start <= range.end).then_some(range)
}

/// Reads a positive time, rounded down but at least a microsecond.
fn timer_length(value: &Value) -> Option<Time> {
    if let Some(millis) = value.as_u64() {
        let time = Time(millis.checked_mul(1_000)?);
        return (millis > 0 && time <= LONGEST_TIMER).then_some(time);
    }

    let text = value.as_number()?.to_string();
    let end = text.find('.').map_or(text.len(), |point| text.len().min(point + 1 + DECIMALS));
    let time = units::time(&format!("{}ms", &text[..end])).ok()?.max(MICROSECOND);
    let is_above_zero = text.bytes().any(|byte| (b'1'..=b'9').contains(&byte));
    (is_above_zero && time <= LONGEST_TIMER).then_some(time)
}

//! The names and values of the settings, as their controls show them.

use raft_core::Time;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::settings::{Setting, Takes};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Scope, Set, text};

/// The names of the replication modes, in the order of the setting's words.
pub const REPLICATION_MODES: [&str; 3] = ["Stop-and-wait", "Pipelined", "Streaming"];

/// Returns the advice for a setting's control in place of the statement that `raftlab` advises; `None` for other texts.
pub fn with_control(part: &Text) -> Option<Text> {
    let (setting, value) = part.as_advised_setting()?;
    Some(text!("set “{control}” to {value}", control = label(setting), value))
}

/// Returns the label of a setting's control.
pub fn label(setting: &Setting) -> &'static str {
    match setting.name {
        "election-timeout" => "Election timeout",
        "heartbeat" => "Heartbeat interval",
        "latency" => "Network latency",
        "loss" => "Lost messages",
        "duplicate" => "Duplicated messages",
        "bandwidth" => "Bandwidth per link",
        "load" => "Writes per second",
        "entry-size" => "Entry size",
        "fsync-jitter" => "Disk jitter",
        "fsync-slow" => "Slow disk write",
        "latency-slow" => "Latency of a slow message",
        "slow-share" => "Share of slow writes and messages",
        "never-leads" => "Never start an election",
        "network" => "Message delivery",
        "client-timeout" => "Client timeout",
        "batch" => "Entries per message",
        "batch-bytes" => "Bytes per message",
        "window" => "Messages in flight",
        "window-bytes" => "Bytes in flight",
        "adaptive-batch" => "Adaptive batching",
        "eager-commit" => "Announce commits at once",
        "sessions" => "Client sessions",
        "sessions-kept" => "Sessions kept",
        "snapshot-every" => "Entries per snapshot",
        "snapshot-margin" => "Entries kept after a snapshot",
        "snapshot-piece" => "Snapshot chunk size",
        "clock-drift" => "Tolerated clock drift",
        "speed" => "Playback speed",
        name if setting.title.is_empty() => name,
        _ => setting.title,
    }
}

/// Returns a change in the words of its control: `Disk write 2 ms`, `Group commit on`, `Pipelined`.
pub fn change(change: &Change) -> Text {
    let setting = change.setting();
    let name = label(setting);
    if let Takes::Switch(_) = setting.takes {
        let is_on = setting.choice(1).as_ref() == Some(change);
        return if is_on { text!("{name} on", name) } else { text!("{name} off", name) };
    }

    // Only a setting with a fixed list of values has words.
    let word_index = (0..setting.words.len()).find(|index| setting.choice(*index).as_ref() == Some(change));
    match word_index {
        Some(index) if setting.name == "replication" => REPLICATION_MODES[index].into(),
        Some(index) => text!("{name} {value}", name, value = setting.label(index)),
        None => text!("{name} {value}", name, value = value(change)),
    }
}

/// Returns the link or the server of a change; `None` if it applies to all.
pub fn scope(on: Scope) -> Option<Text> {
    match on {
        Scope::All => None,
        Scope::Link { from, to } => Some(Text::verbatim(format!("{from}->{to}"))),
        Scope::Server(server) => Some(server.into()),
    }
}

/// Returns the line of the event list for a changed setting, in the words of its control.
pub fn event_line(set: &Set) -> Text {
    let setting = change(&set.change);
    match scope(set.on) {
        Some(scope) => text!("Setting changed for {scope}: {setting}.", scope, setting),
        None => text!("Setting changed: {setting}.", setting),
    }
}

/// Returns an exact value: `10 to 20 ms`, `3,000`, `64 KiB`. Times are always in milliseconds, which is also the unit
/// of a typed number.
pub fn value(change: &Change) -> Text {
    // A half-open range of one microsecond is a single time.
    if let Change::Latency(range) | Change::ElectionTimeout(range) = change
        && range.end > range.start + Time(1)
    {
        return text!("{low} to {high} ms", low = milliseconds(range.start), high = milliseconds(range.end));
    }

    // The value as a scenario has it, such as `2ms` or `64KiB`.
    let written = change.to_string();
    if let Some(time) = raft_sim_scenario::parse_time(&written) {
        return Text::verbatim([&milliseconds(time), "ms"].join(" "));
    }

    let unit = written.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let digits = &written[..written.len() - unit.len()];
    let number = grouped(digits.parse().unwrap_or(0));
    match change.setting().takes {
        Takes::Rate(_) if *change == Change::Bandwidth(0) => text!("unlimited"),
        Takes::Load(_) | Takes::Count(..) => Text::verbatim(number),
        Takes::Percent(_) | Takes::Bytes(..) | Takes::Rate(_) => Text::verbatim([&number, unit].join(" ")),
        _ => Text::verbatim(written),
    }
}

/// Returns a number of milliseconds without trailing zeros: `0.25`, `1,500`.
fn milliseconds(time: Time) -> String {
    let exact = format!("{}.{:03}", grouped(time.0 / 1_000), time.0 % 1_000);
    exact.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::checks::stability::Unstable;
    use raft_sim_explain::narration::stalls::unstable;

    use super::*;

    #[test]
    fn advice_names_the_control_instead_of_the_statement() {
        let advice = unstable(&Unstable::EqualTimeouts(Time::millis(1_000)));
        assert!(advice.ends_with("Use a range: set election-timeout 1s..2s."), "{advice}");

        let shown = advice.replacing(&with_control);
        assert!(shown.ends_with("Use a range: set “Election timeout” to 1s..2s."), "{shown}");
    }

    #[test]
    fn a_users_words_that_look_like_advice_stay() {
        let line = text!("Setting changed: {setting}.", setting = Text::verbatim("set heartbeat 6ms"));
        assert_eq!(line.replacing(&with_control), "Setting changed: set heartbeat 6ms.");
    }
}

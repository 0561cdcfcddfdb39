//! Random values for every setting that can affect a run.
//!
//! The table of settings has values for the explorer, whose seeds are released and so cannot get more. [`MORE_VALUES`]
//! adds the rest.

use std::collections::BTreeSet;

use raft_sim::explore::Chance;
use raft_sim::scenario::settings::{Scopes, Setting, TABLE};
use raft_sim::scenario::{Action, Protocol, Scope};

use super::schedule::Schedule;

/// The values that are drawn besides those in the row of a setting.
const MORE_VALUES: &[(&str, &[&str])] = &[
    ("election-timeout", &["150ms..300ms", "150ms..160ms", "80ms..400ms"]),
    ("heartbeat", &["20ms", "50ms", "50ms", "120ms"]),
    ("latency", &["0ms..1ms", "10ms"]),
    ("load", &["50/s"]),
    ("fsync", &["0ms", "20ms"]),
    ("fsync-jitter", &["0ms", "0ms", "3ms", "30ms"]),
    ("fsync-slow", &["0ms", "0ms", "200ms", "900ms"]),
    ("latency-slow", &["0ms", "0ms", "200ms", "900ms"]),
    ("slow-share", &["1%", "1%", "10%"]),
    ("disk-blocks", &["on", "off"]),
    ("ordered-links", &["on", "off"]),
    ("never-leads", &["off", "off", "off", "off", "off", "off", "off", "on"]),
    ("network", &["auto", "auto", "auto", "auto", "auto", "auto", "auto", "manual"]),
    ("client-timeout", &["40ms", "500ms", "5s"]),
    ("reads", &["lease"]),
    ("clock-drift", &["0%", "20%", "75%", "100%"]),
];

/// The settings and values that are never drawn, each with the reason.
const NOT_DRAWN: &[(&str, &str)] = &[
    ("speed", "it is the speed of the playback, and changes no run"),
    ("reads local", "it answers with old values on purpose"),
];

/// The settings on which all servers must agree at all times if there are leases (HOST.md, Leases).
pub const OF_LEASES: [&str; 4] = ["reads", "check-quorum", "election-timeout", "clock-drift"];

fn values(setting: &Setting) -> Vec<&'static str> {
    let more = MORE_VALUES.iter().filter(|(name, _)| *name == setting.name).flat_map(|(_, values)| *values);
    setting.draws.iter().chain(more).copied().collect()
}

/// Returns the settings that have random values.
pub fn drawn() -> Vec<&'static Setting> {
    TABLE.iter().filter(|setting| !values(setting).is_empty()).collect()
}

/// Returns a line that gives a setting a random value for the whole cluster.
pub fn for_all(setting: &Setting, chance: &mut Chance) -> String {
    format!("set {} {}", setting.name, chance.pick(&values(setting)))
}

/// Returns such a line, half of the time for one server or link if the setting allows that.
pub fn for_any(setting: &Setting, servers: u64, chance: &mut Chance) -> String {
    let line = for_all(setting, chance);
    let server = 1 + chance.below(servers);
    match setting.scopes {
        Scopes::Servers if chance.once_in(2) => format!("{line} on S{server}"),
        Scopes::Links if chance.once_in(2) => format!("{line} on S{server}->S{}", 1 + server % servers),
        _ => line,
    }
}

#[test]
fn each_setting_is_drawn_or_has_a_reason() {
    // Each item is a name, followed by nothing, a value, `changed`, `later` or `scoped`.
    let mut seen = BTreeSet::new();
    for seed in 0..200 {
        let mut schedule = Schedule::new(seed, Protocol::Raft);
        while schedule.advance() {}

        let scenario = schedule.scenario();
        let actions = scenario.actions();
        let later = actions.filter_map(|action| if let Action::Set(set) = action { Some(set) } else { None });
        seen.extend(later.clone().map(|set| format!("{} later", set.change.name())));

        for set in scenario.settings.iter().chain(later) {
            let name = set.change.name();
            let default = set.change.setting().read(set.change.setting().default).expect("a default");
            seen.extend([name.into(), format!("{name} {}", set.change)]);
            seen.extend((set.change != default).then(|| format!("{name} changed")));
            seen.extend((set.on != Scope::All).then(|| format!("{name} scoped")));
        }
    }

    let has_reason = |item: &str| NOT_DRAWN.iter().any(|(excused, _)| *excused == item);
    for setting in TABLE.iter().filter(|setting| !has_reason(setting.name)) {
        let scope = (setting.scopes != Scopes::AllOnly).then_some(&"scoped");
        for word in ["changed", "later"].iter().chain(setting.words).chain(scope) {
            let item = format!("{} {word}", setting.name);
            assert!(seen.contains(&item) || has_reason(&item), "no run has \"{item}\": add values or a reason here");
        }
    }
    assert!(NOT_DRAWN.iter().all(|(excused, _)| !seen.contains(*excused)));
}

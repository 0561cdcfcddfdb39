//! Two clusters that differ in one setting, with the same seed, the same actions and the same load.

use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use raft_sim_scenario::settings::{Setting, TABLE};
use raft_sim_scenario::{Action, Change, ParseError, Protocol, Scenario, Scope, Set, units};

use crate::metrics::seeds::adapt;

/// A setting in which two clusters can differ: a protocol setting, or the number of servers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Knob(pub(crate) &'static str);

/// Two clusters that differ in one setting.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Contrast {
    /// The setting.
    pub knob: Knob,
    /// The positions of the two values in the list of values.
    pub sides: [usize; 2],
    /// The load of both clusters in writes per second, in addition to the run's own requests. `None` keeps the load of
    /// the run.
    pub load: Option<u32>,
}

/// The load for a run without requests, in writes per second. Without it the protocols hardly differ.
const DEFAULT_LOAD: u32 = 20;
const MAX_LOAD: u32 = 100_000;

/// The possible numbers of servers.
const SERVERS: [u32; 3] = [3, 5, 7];
const SERVERS_IN_WORDS: &[&str] = &["3", "5", "7"];

impl Knob {
    /// The replication method (§5.3, thesis §10.2.2). It is the default comparison.
    pub const REPLICATION: Knob = Knob("replication");
    /// The number of servers.
    pub const SERVERS: Knob = Knob("servers");
    /// Raft or Multi-Paxos. Both clusters run without the settings that only Raft has.
    pub const PROTOCOL: Knob = Knob("protocol");

    /// Returns all of them: the settings whose rows have a title and a choice of words, the number of servers, and the
    /// protocol.
    pub fn all() -> impl Iterator<Item = Knob> {
        let choices = TABLE.iter().filter(|setting| !setting.title.is_empty() && !setting.words.is_empty());
        choices.map(|setting| Knob(setting.name)).chain([Knob::SERVERS, Knob::PROTOCOL])
    }

    /// Returns its word in the scenario language.
    pub fn word(self) -> &'static str {
        self.0
    }

    /// Returns its row in the table of settings; `None` for the number of servers and the protocol.
    pub fn setting(self) -> Option<&'static Setting> {
        Setting::find(self.0)
    }

    /// Returns its values as words of the scenario language.
    pub fn values(self) -> &'static [&'static str] {
        let others = if self == Knob::PROTOCOL { &Protocol::NAMES } else { SERVERS_IN_WORDS };
        self.setting().map_or(others, |setting| setting.words)
    }

    /// Returns the setting with this word.
    pub fn find(word: &str) -> Option<Knob> {
        Knob::all().find(|knob| knob.word() == word)
    }

    /// Returns the value at the start of a scenario as a position; `None` if the value is not in the list.
    pub fn of(self, original: &Scenario) -> Option<usize> {
        if self == Knob::PROTOCOL {
            return Some(original.protocol as usize);
        }
        let Some(setting) = self.setting() else {
            return SERVERS.iter().position(|count| original.servers == Scenario::first_servers(*count));
        };

        let set = original.settings.iter().rev().find(|set| set.change.name() == setting.name);
        let value = set.map_or_else(|| setting.default.into(), |set| set.change.to_string());
        setting.words.iter().position(|word| *word == value)
    }

    /// Gives a scenario the value with this index in [`Knob::values`].
    fn set_value(self, scenario: &mut Scenario, value: usize) {
        match self.setting() {
            Some(setting) => {
                if let Some(change) = setting.choice(value) {
                    set_throughout(scenario, change);
                }
            }
            None if self == Knob::PROTOCOL => *scenario = scenario.with_protocol(Protocol::ALL[value]),
            None => scenario.servers = Scenario::first_servers(SERVERS[value]),
        }
    }
}

/// Gives a setting one value for a whole run. A step that changed it later would make both sides the same.
fn set_throughout(scenario: &mut Scenario, change: Change) {
    let is_replaced = |set: &Set| set.change.name() == change.name();
    for step in &mut scenario.steps {
        step.actions.retain(|action| !matches!(action, Action::Set(set) if is_replaced(set)));
    }
    scenario.settings.retain(|set| !is_replaced(set));
    scenario.settings.push(Set { change, on: Scope::All });
}

/// Returns true if clients write or read in a run.
fn has_work(original: &Scenario) -> bool {
    let mut actions = original.actions();
    let sets_load = |set: &Set| matches!(set.change, Change::Load(rate) if rate > 0);
    original.settings.iter().any(sets_load)
        || actions.any(|action| match action {
            Action::Request { .. } => true,
            Action::Set(set) => sets_load(set),
            _ => false,
        })
}

impl Contrast {
    /// Returns the default comparison: the value of the run, beside the next value that fits it.
    pub fn default_for(knob: Knob, original: &Scenario) -> Contrast {
        let own = knob.of(original).unwrap_or(0);
        let load = (!has_work(original)).then_some(DEFAULT_LOAD);
        // A run that only one protocol can play gets an error, and no comparison with itself.
        if knob == Knob::PROTOCOL {
            return Contrast { knob, sides: [0, 1], load };
        }

        let against = |other| Contrast { knob, sides: [own, other], load };
        // The values before the run's own are tried first, the nearest one first.
        let mut others = (0..own).rev().chain(own + 1..knob.values().len()).map(against);
        others.find(|contrast| contrast.scenarios(original).is_ok()).unwrap_or(against(own))
    }

    /// Returns the words of its two values.
    pub fn words(&self) -> [&'static str; 2] {
        self.sides.map(|value| self.knob.values()[value])
    }

    /// Returns the two scenarios, or an error if an action of the run is impossible in one of them. For example, three
    /// servers have no S5 that can crash.
    pub fn scenarios(&self, original: &Scenario) -> Result<[Scenario; 2], Box<ParseError>> {
        Ok(self.adapted(original)?.map(|(scenario, _)| scenario))
    }

    /// Returns the two scenarios, each with the conditions and actions that it has lost: a step that was written for
    /// one protocol can be impossible with the other one.
    pub fn adapted(&self, original: &Scenario) -> Result<[(Scenario, Vec<String>); 2], Box<ParseError>> {
        let [first, second] = self.sides;
        let variants = [self.variant(original, first)?, self.variant(original, second)?];

        Ok(variants.map(|mut variant| {
            let changes = if self.knob == Knob::PROTOCOL { adapt(&mut variant, original) } else { Vec::new() };
            (variant, changes.into_iter().map(|change| change.lost_words).collect())
        }))
    }

    /// Returns the scenario of one side. `value` is an index into [`Knob::values`].
    fn variant(&self, original: &Scenario, value: usize) -> Result<Scenario, Box<ParseError>> {
        let mut variant = original.clone();
        self.knob.set_value(&mut variant, value);
        if let Some(rate) = self.load {
            set_throughout(&mut variant, Change::Load(rate));
        }

        // The parser checks that the script is still valid with the new value.
        variant.checked().map_err(Box::new)
    }

    /// Parses the form in a link: `replication.stop-and-wait.streaming.20`.
    pub fn parse(text: &str) -> Option<Contrast> {
        let mut words = text.split('.');
        let knob = Knob::find(words.next()?)?;

        let mut value = || {
            let word = words.next()?;
            knob.values().iter().position(|value| *value == word)
        };
        let sides = [value()?, value()?];

        let load = match words.next() {
            Some(rate) => Some(u32::try_from(units::number(rate)?).ok().filter(|rate| *rate <= MAX_LOAD)?),
            None => None,
        };
        words.next().is_none().then_some(Contrast { knob, sides, load })
    }
}

/// The form in a link.
impl fmt::Display for Contrast {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [first, second] = self.words();
        write!(f, "{}.{first}.{second}", self.knob.word())?;
        self.load.map_or(Ok(()), |rate| write!(f, ".{rate}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scenario(text: &str) -> Scenario {
        raft_sim_scenario::parse(text).unwrap_or_else(|error| panic!("{error}")).scenario
    }

    #[track_caller]
    fn check_sides(contrast: &str, text: &str, sides: [&str; 2]) {
        let both = Contrast::parse(contrast).expect("a contrast").scenarios(&scenario(text)).expect("both make sense");
        for (side, expected) in both.iter().zip(sides) {
            assert_eq!(*side, scenario(expected));
        }
    }

    #[test]
    fn one_setting_differs_and_nothing_else() {
        check_sides(
            "replication.stop-and-wait.streaming",
            "raft 1\nseed 3\nset replication pipelined\nset batch 2\nat 1s crash S5\n",
            [
                "raft 1\nseed 3\nset batch 2\nset replication stop-and-wait\nat 1s crash S5\n",
                "raft 1\nseed 3\nset batch 2\nset replication streaming\nat 1s crash S5\n",
            ],
        );
        check_sides("servers.3.5.20", "raft 1\n", ["raft 1\nservers 3\nset load 20/s\n", "raft 1\nset load 20/s\n"]);
    }

    #[test]
    fn a_script_may_be_invalid_with_fewer_servers() {
        let original = scenario("raft 1\nat 1s crash S5\n");
        assert!(Contrast::parse("servers.5.3").expect("a contrast").scenarios(&original).is_err());
        assert_eq!(Contrast::default_for(Knob::SERVERS, &original).words(), ["5", "7"]);
        assert_eq!(Contrast::default_for(Knob::SERVERS, &scenario("raft 1\n")).words(), ["5", "3"]);
    }

    #[test]
    fn the_default_comparison_starts_with_the_settings_of_the_run() {
        let usual = |text: &str, knob| Contrast::default_for(knob, &scenario(text)).to_string();
        let knob = |word| Knob::find(word).expect("a setting to compare");
        assert_eq!(
            usual("raft 1\nset replication pipelined\n", Knob::REPLICATION),
            "replication.pipelined.stop-and-wait.20"
        );
        assert_eq!(usual("raft 1\nset pre-vote on\nat 1s write x=1\n", knob("pre-vote")), "pre-vote.on.off");
        assert_eq!(usual("raft 1\nset load 5/s\n", knob("check-quorum")), "check-quorum.off.on");
    }

    #[test]
    fn a_comparison_is_part_of_a_link() {
        for text in ["replication.stop-and-wait.streaming", "servers.3.5.100", "pre-vote.off.on"] {
            assert_eq!(Contrast::parse(text).map(|contrast| contrast.to_string()).as_deref(), Some(text));
        }
        for wrong in [
            "",
            "replication",
            "replication.streaming",
            "pre-vote.on.maybe",
            "servers.3.5.x",
            "servers.3.5.1.2",
            "servers.3.5.100001",
        ] {
            assert_eq!(Contrast::parse(wrong), None, "{wrong}");
        }
    }
}

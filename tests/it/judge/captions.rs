//! The trial of the captions and of the short sentences, in all shipped scenarios and in random runs.

use std::sync::Arc;

use raft_core::{Index, ServerId, Time};
use raft_library::scenarios::{self, BROKEN, EXERCISES, FIXES, RULES, SHIPPED};
use raft_sim::explain::inspect::{Subject, explain};
use raft_sim::explain::narration::{brief, headline_between, line};
use raft_sim::explain::situation::without_notes;
use raft_sim::explore::Chance;
use raft_sim::scenario::{Action, Scenario, Step, Trigger, parse};
use raft_sim::text;
use raft_sim::text::Text;
use raft_sim::timeline::{Timeline, is_routine};
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trace};
use raft_sim::world::run::Run;
use raft_sim_picture::moment::{RaftPart, ShownParts};

use super::moment::{History, Moment};
use super::observed::Observed;
use super::sentence::{Sentence, sentences};
use super::situations::PastEntries;
use super::{Judge, MOMENTS, briefs, kinds_in, load, runs, situations};
use crate::tidy;

/// The number of random runs.
const RUNS: u64 = 600;

/// The starts of runs with sentences that random runs seldom have.
const RARE: [&str; 2] = [
    "raft 1\nservers 3\nat 0ms timeout S1\nadd S4",
    "raft 1\nservers 5\nbug votes-counted-by-message\nset duplicate 100%\nat 0ms partition S1 S2 | S3 S4 S5\ntimeout S1",
];

/// A run with each kind of waiting client, and then with two leaders whose logs conflict.
const WAITING: &str = "raft 1\nservers 5\nclients 2\nat 0ms timeout S3\nat 100ms crash S1\nwrite x=1 to S1\n\
    at 700ms write x=2\nat 701ms write x=3 by C2\nat 1500ms write x=4\nread x by C2\n\
    at 1700ms isolate S3\nwrite x=5 to S3\nat 3s heal\nat 3100ms mark end";

/// Experiments in the sandbox while S3 leads, each with the captions that tell its outcome. The last one ends the run.
const EXPERIMENTS: [(&str, &[&str]); 10] = [
    (
        "partition S1 S3 | S2 S4 S5\nwrite x=1\nat 1200ms",
        &[
            "so C1 retries on the other side",
            "S3 could not commit x=1. C1 retried on the other side, where S4 saved it.",
        ],
    ),
    ("isolate S5\nwrite x=1\nat 1300ms heal\nat 1450ms", &["S5's higher term has deposed S3, but S5's log is too old"]),
    ("isolate S3\nwrite x=1 to S3\nat 1300ms heal\nat 2s", &["S3 has lost x=1, which was never confirmed"]),
    (
        "crash S1\nwrite x=1\nwrite x=2\nwrite x=3\nat 890ms crash S3\nrestart S1\ntimeout S1\nwhen leader",
        &["S1 has too few votes: its log is too old to win.", "C1 asks S3, which is down."],
    ),
    (
        "partition S1 S3 | S2 S4 S5\nwrite x=1\nat 1200ms write x=2 to S3\nat 2s heal\nat 2500ms",
        &["x=2 is stuck on S3, which reaches no majority.", "has lost x=2, which was never confirmed"],
    ),
    (
        "isolate S3\nwrite x=1 to S3\nwrite y=2 to S3\nat 1500ms heal\nat 2s",
        &["y=2 is stuck on S3", "S3 has lost x=1 and y=2, which were never confirmed"],
    ),
    (
        "remove S3\nat 1500ms",
        &["S3 is no longer a voter, and has stepped down. No", "has stepped down. S", "is the leader"],
    ),
    (
        "crash S1\ncrash S3\nat 1500ms",
        &["S1 and S3 have crashed, and no server leads.", "S1 and S3 have crashed. S", "S1 and S3 are down, but"],
    ),
    ("crash S1\npause S2\nat 400ms", &["S1 and S2 are not running, but the leader S3"]),
    ("crash S3\ntimeout S1\ntimeout S2\ndrop all\nat 280ms", &["S1 and S2 have too few votes to win term 2."]),
];

fn experiment(steps: &str) -> Scenario {
    parse(&format!("raft 1\nseed 3\nat 270ms {steps} mark end")).unwrap().scenario
}

/// Returns true for a file with captions or short sentences.
pub fn is_source(path: &str) -> bool {
    ["/situation/", "/narration/brief.rs", "/narration/headlines.rs"].iter().any(|part| path.contains(part))
}

/// A run as far as it has been played.
pub struct Played {
    pub moment: Moment,
    pub observed: Observed,
    entries: PastEntries,
    /// The input of the narrator, which the judge does not read.
    records: Vec<Record>,
}

impl Played {
    pub fn new(world: &World) -> Played {
        let mut played = Played {
            moment: Moment::at(world),
            observed: Observed::default(),
            entries: PastEntries::new(),
            records: Vec::new(),
        };
        played.add(Vec::new());
        played
    }

    /// Plays a scenario to its last step, and shows each moment to `look`.
    pub fn to_end(scenario: &Scenario, mut look: impl FnMut(&Played)) -> Played {
        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(scenario.clone()), &mut trace);
        let mut played = Played::new(run.world());
        look(&played);
        while !run.is_over() && run.step(&mut trace) {
            played.moment.after.clone_from(run.world());
            played.add(trace.drain().collect());
            look(&played);
        }
        played
    }

    /// Lets a span of time pass, without any step of a scenario.
    pub fn pass(&mut self, span: Time, trace: &mut Trace) {
        let end = self.moment.after.now() + span;
        while self.moment.after.next_due().is_some_and(|due| due <= end) {
            self.moment.after.step(trace);
            self.add(trace.drain().collect());
        }
        self.moment.after.reach(end);
    }

    pub fn add(&mut self, records: Vec<Record>) {
        self.observed.add(&self.moment.after);
        let has_load = self.moment.after.settings().all().load > 0;
        self.records.extend(records.into_iter().filter(|record| !is_routine(&record.what)));
        for server in self.moment.after.servers() {
            let log = server.log();
            // Only a load makes long logs, and its captions name no entry.
            let recent = (log.base().index.0..=log.last_index().0).rev().take(40).map(Index);
            for entry in recent.filter_map(|index| Some((server.id, index, log.term(index)?))) {
                if !self.entries.insert(entry) && has_load {
                    break;
                }
            }
        }
    }

    fn caption(&self) -> Text {
        without_notes(&self.moment.after, &mut self.records.iter().rev()).text
    }

    fn holds(&self, sentence: &Text) -> Option<bool> {
        let sentence = Sentence::of(sentence);
        situations::holds(&sentence, &self.moment, &self.entries)
            .or_else(|| load::holds(&sentence, &self.moment.after, &self.observed))
    }
}

impl Judge {
    pub(super) fn caption(&mut self, played: &Played, scenario: &Scenario) {
        let caption = played.caption();
        self.see(&caption);
        let found = sentences(&caption).iter().filter(|sentence| played.holds(sentence) != Some(true));
        self.report(
            found.map(|text| (text.clone(), "a caption".into())).collect(),
            scenario,
            played.moment.after.now(),
        );
    }

    /// Judges the short sentences of a record in the words of an early, a middle and a late chapter, and of the game.
    fn briefs(&mut self, record: &Record, moment: &Moment, history: &History, scenario: &Scenario) {
        let early = ShownParts::NONE.with(RaftPart::Copies).with(RaftPart::Timers);
        let middle = early.with(RaftPart::Logs).with(RaftPart::Terms);
        let of_lessons = [early, middle, ShownParts::default()]
            .into_iter()
            .filter_map(|parts| brief(record, parts, moment.after.protocol()));
        let of_story = line(record).text;
        let all = of_lessons.chain([headline_between(record, &moment.before, &moment.after)]);
        // The lines of the story have their own trial.
        for text in all.filter(|text| *text != of_story) {
            self.see(&text);
            if briefs::holds(&Sentence::of(&text), moment, history) != Some(true) {
                self.report(vec![(text, format!("for: {of_story}"))], scenario, moment.after.now());
            }
        }
    }

    fn captions_under_load(&mut self) {
        for (text, expected) in load::RUNS {
            let scenario = parse(&format!("raft 1\nservers 3\nset latency 10ms\n{text} mark end")).unwrap().scenario;
            let last = Played::to_end(&scenario, |played| self.caption(played, &scenario)).caption();
            assert!(last.contains(expected), "{text}: {last}");
        }
    }

    pub(super) fn captions_of_seed(&mut self, seed: u64, usual: runs::Draw) {
        let mut chance = Chance::new(seed);
        let header = runs::header(seed, &mut chance);
        // Most captions need a working leader, so faults are rarer than in the trial of the story.
        let calm = *chance.pick(&[6, 15, 40]);
        self.captions_of_run(header, |world| {
            let draw = if chance.once_in(6) { runs::silence } else { usual };
            chance.once_in(calm).then(|| draw(world, &mut chance)).flatten()
        });
    }

    /// Judges a run in which `next` chooses each action, or with `None` lets the next event happen.
    fn captions_of_run(&mut self, mut scenario: Scenario, mut next: impl FnMut(&World) -> Option<Action>) {
        let mut played = Played::new(&World::new(&scenario, &mut Trace::silent()));
        let (mut history, mut trace) = (History::default(), Trace::new());
        for _ in 0..MOMENTS {
            let action = next(&played.moment.after);
            played.moment.advance(action.clone(), &mut trace);
            history.add(&played.moment);
            let (world, records) = (&played.moment.after, Vec::from_iter(trace.drain()));
            if world.full_since().is_some() {
                break;
            }
            let step = |action| Step { trigger: Trigger::At(world.now()), actions: vec![action] };
            scenario.steps.extend(action.filter(|_| !records.is_empty()).map(step));
            records.iter().for_each(|record| self.briefs(record, &played.moment, &history, &scenario));
            played.add(records);
            self.caption(&played, &scenario);
        }
    }
}

#[test]
#[ignore = "long: each event of each story"]
fn no_caption_is_false_in_runs_that_have_each_kind_of_caption() {
    let mut judge = Judge::default();
    let shipped = [SHIPPED, BROKEN, EXERCISES, FIXES, RULES].into_iter().flatten();
    let shipped = shipped.map(|shipped| shipped.text).chain([WAITING]).map(|text| parse(text).unwrap().scenario);
    let shipped = shipped.chain(EXPERIMENTS.map(|(steps, _)| experiment(steps)));
    for scenario in shipped.chain(former_mistakes().into_iter().map(|(scenario, ..)| scenario)) {
        Played::to_end(&scenario, |played| judge.caption(played, &scenario));
    }
    judge.captions_under_load();
    for text in RARE {
        let mut scenario = parse(text).unwrap().scenario;
        let mut actions = scenario.steps.remove(0).actions.into_iter();
        judge.captions_of_run(scenario, |_| actions.next());
    }
    (0..effort::runs(RUNS)).for_each(|seed| judge.captions_of_seed(seed, runs::action));
    judge.must_be_silent();
    let mut sources = tidy::files("core/explain/src", &[".rs"]);
    sources.retain(|(path, _)| is_source(path));
    let all = kinds_in(&sources);
    println!("{} sentences of {} kinds", judge.sentences, all.len());
    if effort::is_thorough() {
        assert_eq!(Vec::from_iter(all.difference(&judge.kinds)), [""; 0], "no run has these sentences");
    }
}

#[test]
fn the_captions_under_load_state_true_measurements() {
    let mut judge = Judge::default();
    judge.captions_under_load();
    judge.must_be_silent();
}

/// Returns runs, each with a false caption that its end once had, and with the true one.
fn former_mistakes() -> Vec<(Scenario, Text, &'static str)> {
    let [s1, s2, s3, s4] = [1, 2, 3, 4].map(ServerId);
    let led_by_s1 = |header: &str, steps: &str| {
        parse(&format!("raft 1\n{header}\nset latency 10ms\nat 0ms timeout S1\nat 100ms {steps}")).unwrap().scenario
    };
    let shipped = |name| parse(scenarios::find(name).unwrap().text).unwrap().scenario;
    let only = |up: u64, all: u64| text!("Only {up} of {all} servers are up: too few to elect a leader.", up, all);
    vec![
        (
            Scenario { steps: Vec::new(), ..shipped("joint-consensus") },
            only(0, 0),
            "No server leads. Who times out first?",
        ),
        (
            led_by_s1("servers 3", "pause S2\npause S3"),
            text!("{server} is paused, but the leader {leader} still reaches a majority.", server = s2, leader = s1),
            "Too few voters are running: 1 of 3, and a majority needs 2.",
        ),
        (
            led_by_s1("servers 3", "crash S3\nset loss 100% on S2->S1"),
            text!("{server} is down, but the leader {leader} still reaches a majority.", server = s3, leader = s1),
            "No server reaches a majority, so no new write can be committed.",
        ),
        (
            led_by_s1("servers 3\nrule majority = 1", "isolate S1"),
            text!("{leader} reaches no majority, so it cannot commit a new write.", leader = s1),
            "S1 reaches 1 of 3 voters, which the changed rule counts as a majority.",
        ),
        (
            shipped("majority"),
            text!("No server reaches a majority, so no new write can be committed."),
            "Term 1 has more than one leader: S1 and S3.",
        ),
        (
            parse("raft 1\nservers 3\nrule majority = 1\nat 0ms timeout S1\ntimeout S2").unwrap().scenario,
            text!("{leader} is the leader. Its followers wait for its heartbeats.", leader = s2),
            "Term 1 has more than one leader: S1 and S2.",
        ),
        (
            led_by_s1("servers 5", "reconfigure S1 S2 S3\ncrash S2\ncrash S3"),
            only(3, 5),
            "Too few new voters are running: 1 of 3, and their majority needs 2.",
        ),
        (
            led_by_s1("servers 3", "transfer to S2\nwhen S2 is candidate mark now"),
            text!("{rival} has not heard {leader}, and asks for votes in a new term.", rival = s2, leader = s1),
            "S1 hands its leadership over to S2, which asks for votes.",
        ),
        (
            led_by_s1("servers 3", "add S4\ncrash S4"),
            text!(
                "{server} is a learner: it catches up with {leader} before its vote counts.",
                server = s4,
                leader = s1
            ),
            "The learner S4 is down, so it cannot catch up with S1.",
        ),
    ]
}

#[test]
fn each_former_caption_is_found_false_and_has_a_true_one_in_its_place() {
    for (scenario, former, right) in former_mistakes() {
        let played = Played::to_end(&scenario, |_| {});
        assert_eq!(played.holds(&former), Some(false), "{former}");
        assert_eq!(played.caption(), right);
    }
}

#[test]
fn a_caption_tells_the_outcome_of_an_experiment() {
    for (steps, expected) in EXPERIMENTS {
        let scenario = experiment(steps);
        let mut judge = Judge::default();
        let mut said = Vec::new();
        Played::to_end(&scenario, |played| {
            judge.caption(played, &scenario);
            said.push(played.caption().to_string());
        });
        judge.must_be_silent();
        said.dedup();
        assert!(expected.iter().all(|part| said.iter().any(|caption| caption.contains(part))), "{said:#?}");
        assert!(said.last().unwrap().contains(expected.last().unwrap()), "{said:#?}");
    }
}

#[test]
fn a_caption_says_what_each_client_waits_for() {
    let scenario = parse(WAITING).unwrap().scenario;
    let mut judge = Judge::default();
    let mut said = Vec::new();
    Played::to_end(&scenario, |played| {
        judge.caption(played, &scenario);
        said.push(played.caption().to_string());
    });
    judge.must_be_silent();
    said.dedup();
    for expected in [
        "C1 waits for an answer from S1, which is down.",
        "C1 asks S1, which is down. It tries another server after 500 ms.",
        "Several clients ask S1, which is down. Each tries another server after 500 ms.",
        "Several clients wait, and still look for the leader S3.",
        "Several clients wait, and not all have found the leader S3 yet.",
        "Several clients wait for the leader S3 to commit their writes and answer.",
        "Several clients wait for answers from the leader S3.",
        "has a majority. Logs conflict at entry 6.",
        "S3 still leads an old term. Its log conflicts with that of",
    ] {
        assert!(said.iter().any(|caption| caption.contains(expected)), "{expected}: {said:#?}");
    }
}

#[test]
fn a_caption_and_a_card_agree_on_a_split_vote() {
    for fsync in ["0ms", "3ms"] {
        let text = format!(
            "raft 1\nservers 4\nset fsync {fsync}\nset latency 10ms\nset latency 20ms on S1-S4\n\
             set latency 20ms on S2-S3\nat 0ms timeout S1\ntimeout S2"
        );
        let mut timeline = Timeline::new(parse(&text).unwrap().scenario);
        for millis in (1..100).step_by(2) {
            timeline.seek(Time::millis(millis));
            let caption = without_notes(timeline.run().world(), &mut timeline.records().iter().rev()).text;
            let card = explain(Subject::Cluster, &timeline).reason.unwrap().text();

            let is_split = caption.starts_with("Split vote");
            assert_eq!(is_split, card.contains("split the vote"), "at {millis} ms: {caption} {card}");
            assert!(is_split || millis < 15, "at {millis} ms: {caption}");
        }
    }
}

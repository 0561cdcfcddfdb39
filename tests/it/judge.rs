//! A judge for the story, the captions and "Why?": each sentence is compared with the world of a random run.
//!
//! The judge reads the sentence that a reader gets, and not the record behind it. It knows the meaning of each kind of
//! sentence, and checks it with the states before and after the event, and with the messages. A sentence without a
//! meaning in these files fails the test.
//!
//! Three words mean what they mean in the paper. A server *knows* what its state says, which a bug can make wrong. *The
//! leader* of a server is the one that it follows. A *majority* is what the rules of the run count as one.

mod sentence;
mod moment;
mod events;
mod elections;
mod logs;
mod paxos;
mod answers;
mod summaries;
mod briefs;
mod situations;
mod observed;
mod load;
mod stalls;
mod captions;
mod tuning;
mod runs;
mod former;

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Message, Time};
use raft_sim::explain::narration::{self, Line, line, line_at, own_rule};
use raft_sim::explain::why::{Answer, Found, Goal, Question, Search, ask};
use raft_sim::explore::Chance;
use raft_sim::scenario::{Scenario, Step, Trigger, format, parse};
use raft_sim::text::{Form, Text};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::built_in::BuiltIn;
use raft_sim::world::event_log::{Record, Trace};

use self::answers::Asked;
use self::moment::{History, Moment};
use self::sentence::{Sentence, sentences};
use crate::{tidy, why};

/// The events and actions of a run.
const MOMENTS: usize = 400;

/// Sentences that explain a word or a fault, and say nothing about one run.
const GENERAL: [&str; 12] = [
    "A new leader does not know how much of this time has passed.",
    "A server does not notice that it was paused.",
    "A client does not notice that it was paused.",
    "A server must keep the entries that it acknowledged. Raft does not tolerate this fault.",
    "This server can now commit entries alone. Entries that only the other servers have are lost.",
    "The server can vote again in that term. Raft does not tolerate this fault.",
    "All timers of the server follow its clock. Only reads under a leader lease need a correct clock.",
    "The removal is a log entry, so all servers remove the key at the same index.",
    "When this entry is committed, the entries of earlier terms before it are committed, too.",
    "Paxos calls this request \"prepare\", and its term \"ballot\".",
    "A voter compares no logs, and promises to reject all lower terms. Paxos calls this vote \"promise\".",
    "A follower accepts each index on its own.",
];

/// The kinds of sentences that no random run has, by their first words, with the reason.
const NOT_IN_RUNS: &[(&str, &[&str])] = &[
    (
        "warnings beside the story, which `judge/tuning.rs` judges in longer runs",
        &[
            "No leader for",
            "{leader} has not committed",
            "{server} has received no",
            "A message takes",
            "All servers have",
            "Followers start",
        ],
    ),
    (
        "broken lemmas, which stand beside the story",
        &["{server} voted for both", "{server} voted or", "{server}'s commit index went", "The configuration of entry"],
    ),
    (
        "steps of a scenario; these runs have no script",
        &["The answer is", "The condition", "The next step", "The scenario fails", "This moment"],
    ),
    (
        "only programs cause them",
        &[
            "{server}: {note}",
            "{leader} steps down, without",
            "Leader {leader} changes",
            "{server} becomes the leader of term {term}.",
            "The program ",
            "The reports of the program",
            "The search found no restart",
            "{server} has applied entries up to",
            "{server} has applied no entry",
            "{server} has not applied entry {index} for",
        ],
    ),
    (
        "they need a million entries, or a flood of messages",
        &["{leader} rejects further", "More entries", "The network drops"],
    ),
    ("in a scenario, joint consensus ends by itself", &["the cluster is not in joint"]),
    ("the search names each server, and is judged at its end", &["a follower", "the leader", "Searching for"]),
];

/// Returns true if a sentence of the story holds at a moment.
fn is_true(sentence: &Sentence, moment: &Moment, history: &History) -> bool {
    GENERAL.contains(&sentence.kind()) || events::holds(sentence, moment, history) == Some(true)
}

/// Returns the first false sentence of a line.
fn false_in(line: &Line, moment: &Moment, history: &History) -> Option<Text> {
    let main = Sentence::of(&line.text);
    let reasons = line.why.iter().flat_map(sentences).map(|text| Sentence { text, outer: Some(&main) });
    [main].into_iter().chain(reasons).find(|it| !is_true(it, moment, history)).map(|it| it.text.clone())
}

/// Returns true if a run has the rule that a line names, and if the moment is one for this rule.
fn has_decided(named: &Text, moment: &Moment) -> bool {
    let rule = Sentence::of(named).gap("rule").unwrap();
    let name = rule.split(" = ").next().unwrap();
    let message = moment.envelope().map(|envelope| &envelope.message);
    let configurations = || moment.after.servers().iter().filter_map(|it| moment.configurations(it.id)).flatten();
    let applies = match name {
        "joint-majority" => configurations().any(|members| members.is_joint()),
        "conflicts" | "previous-matches" => moment.carried().is_some(),
        "installs-snapshot" | "snapshot-base" => matches!(message, Some(Message::InstallSnapshot { .. })),
        "may-vote-for" | "up-to-date" | "grants-pre-vote" => {
            use raft_core::Kind::{PreVote, PreVoteReply, Vote, VoteReply};
            matches!(message.map(Message::kind), Some(PreVote | PreVoteReply | Vote | VoteReply))
        }
        _ => true,
    };
    applies && moment.own_rules().find(|line| line.starts_with(&format!("{name} = "))).as_deref() == Some(rule)
}

/// Returns the first false sentence of an answer, or one that it must have.
fn false_in_answer(answer: &Answer, moment: &Moment, history: &History, records: &[Record]) -> Option<Text> {
    let question = answer.question;
    let entry = if let Question::NotCommitted(index) | Question::NotKnown(_, index) = question {
        Some((index, false))
    } else {
        None
    };
    let mut asked = Asked { question, moment, history, since: None, candidate: None, entry };
    let mut told = Vec::new();
    let premise = narration::why::premise(question, answer.so).map(|text| (text, None));
    for (text, since) in
        premise.into_iter().chain(answer.reasons.iter().map(|it| (narration::why::fact(&it.fact).0, it.since)))
    {
        asked.since = since.map(|since| since.at);
        let then = since.map_or(&[][..], |since| &records[records.partition_point(|it| it.event < since.event)..]);
        let then: Vec<_> = then.iter().take_while(|it| Some(it.event) == since.map(|since| since.event)).collect();
        // The story has told this about the linked event, and that line was judged.
        let is_of_the_story = then.iter().any(|record| line(record).text == text);
        let is_linked = since.is_none_or(|since| then.iter().any(|record| record.at == since.at));
        let is_well_formed = text.ends_with('.') && !text.contains("  ");
        let mut holds = |text| answers::holds(&Sentence::of(text), &mut asked) == Some(true);
        let is_about_now = text.starts_with("The link") || text.ends_with("is paused.");
        if !is_linked
            || !is_well_formed
            || !(is_of_the_story && !is_about_now || sentences(&text).iter().all(&mut holds))
        {
            return Some(text);
        }
        told.push(text.to_string());
    }
    if answer.reasons.is_empty() {
        return Some("no reason".into());
    }
    answers::omitted_link(question, &moment.after, &told).map(|_| "a cut link is left out".into())
}

/// The findings of the judge in its runs.
#[derive(Default)]
struct Judge {
    /// For each kind of false sentence, its number and the first one with its run.
    findings: BTreeMap<String, (usize, String)>,
    /// The kinds of sentences that occurred.
    kinds: BTreeSet<String>,
    /// The former mistakes that it has found.
    mistakes: BTreeSet<&'static str>,
    sentences: usize,
}

impl Judge {
    fn of_runs(count: u64) -> Judge {
        let mut judge = Judge::default();
        (0..count).for_each(|seed| judge.run(seed, runs::action));
        judge
    }

    fn run(&mut self, seed: u64, draw: runs::Draw) {
        let (mut chance, mut trace) = (Chance::new(seed), Trace::new());
        let mut scenario = runs::header(seed, &mut chance);
        let mut moment = Moment::at(&World::new(&scenario, &mut trace));
        let (mut history, mut records) = (History::default(), Vec::from_iter(trace.drain()));
        let calm = *chance.pick(&[3, 6, 12]);
        for _ in 0..MOMENTS {
            let action = chance.once_in(calm).then(|| draw(&moment.after, &mut chance)).flatten();
            moment.advance(action, &mut trace);
            history.add(&moment);
            let first = records.len();
            records.extend(trace.drain());
            if let Some(action) = moment.action.clone().filter(|_| records.len() > first) {
                scenario.steps.push(Step { trigger: Trigger::At(moment.after.now()), actions: vec![action] });
            }
            // A broken rule can flood the network, which then drops messages without a trace.
            if moment.after.full_since().is_some() || moment.after.flights_sent() > 2_000 {
                break;
            }
            let mut found = self.story(&records[first..], &moment, &history, &scenario);
            if chance.once_in(100) {
                let questions = why::questions(&moment.after);
                for _ in 0..12 {
                    found.extend(self.answer(*chance.pick(&questions), &moment, &history, &records));
                }
                if chance.once_in(4) {
                    found.extend(self.search(*chance.pick(&questions), &moment.after, 60));
                }
            }
            self.report(found, &scenario, moment.after.now());
        }
    }

    /// Counts false sentences, each with its context.
    fn report(&mut self, found: Vec<(Text, String)>, scenario: &Scenario, now: Time) {
        for (text, context) in found {
            let example = || format!("{text}\n{context} (at {now})\n{}", format(scenario));
            self.findings.entry(Sentence::of(&text).kind().into()).or_insert_with(|| (0, example())).0 += 1;
        }
    }

    /// Judges the lines of one event, each alone and in its run.
    fn story(
        &mut self,
        records: &[Record],
        moment: &Moment,
        history: &History,
        scenario: &Scenario,
    ) -> Vec<(Text, String)> {
        let mut found = Vec::new();
        for (place, record) in records.iter().enumerate() {
            let alone = line(record);
            for line in line_at(records, place).filter(|joined| *joined != alone).iter().chain([&alone]) {
                line.why.iter().chain([&line.text]).for_each(|text| self.see(text));
                found.extend(false_in(line, moment, history).map(|text| (text, format!("in: {}", line.text))));
            }
            if let Some(named) = own_rule(record, scenario) {
                self.see(&named);
                found.extend((!has_decided(&named, moment)).then(|| (named, format!("for: {}", alone.text))));
            }
            if self.mistakes.len() < former::MISTAKES
                && let Some((name, line)) = former::line_of(record, moment)
                && false_in(&line, moment, history).is_some()
            {
                self.mistakes.insert(name);
            }
        }
        found
    }

    fn answer(
        &mut self,
        question: Question,
        moment: &Moment,
        history: &History,
        records: &[Record],
    ) -> Option<(Text, String)> {
        let answer = Answer::to(question, &moment.after, records);
        let facts = answer.reasons.iter().map(|reason| narration::why::fact(&reason.fact).0);
        let facts: Vec<Text> = facts.chain(narration::why::premise(question, answer.so)).collect();
        facts.iter().for_each(|text| self.see(text));
        if let Some(text) = false_in_answer(&answer, moment, history, records) {
            return Some((text, question.to_string()));
        }
        for line in narration::answer::lines(&answer).into_iter().filter(|line| !facts.contains(&line.text)) {
            self.see(&line.text);
            if summaries::holds(&Sentence::of(&line.text), &answer, &moment.after) != Some(true) {
                return Some((line.text, question.to_string()));
            }
        }
        if self.mistakes.len() < former::MISTAKES {
            let all = former::answers_of(&answer, &moment.after).into_iter();
            let found = all.filter(|(_, answer)| false_in_answer(answer, moment, history, records).is_some());
            self.mistakes.extend(found.map(|(name, _)| name));
        }
        None
    }

    /// Judges the result of a search that visits about so many worlds.
    fn search(&mut self, question: Question, world: &World, worlds: usize) -> Option<(Text, String)> {
        let found = Search::new(Goal::of(question, world), BuiltIn::of(world).unwrap()).advance(worlds).clone();
        let (mut after, mut count) = (world.clone(), None);
        match &found {
            Found::NotYet => return None,
            Found::None { .. } | Found::NoRepair => {}
            Found::Way(steps) => {
                after.step_until(world.now(), 1_000, &mut Trace::silent());
                count = Some(steps.len());
                for step in steps {
                    let text = narration::why::step(&after, step);
                    self.see(&text);
                    if answers::takes(&Sentence::of(&sentences(&text)[0]), step, &mut after) != Some(true) {
                        return Some((text, question.to_string()));
                    }
                }
            }
        }
        let text = narration::why::found(&found);
        self.see(&text);
        let holds = answers::concludes(&Sentence::of(&text), question, world, count.map(|count| (count, &after)));
        (holds != Some(true)).then(|| (text, question.to_string()))
    }

    /// Notes the kinds of a sentence and of its parts.
    fn see(&mut self, text: &Text) {
        self.sentences += sentences(text).len();
        self.see_parts(text);
    }

    fn see_parts(&mut self, text: &Text) {
        let parts = match text.form() {
            Form::Verbatim => return,
            Form::Words => &[],
            Form::Template(_, parts) => &parts[..],
            Form::Sentences(_) | Form::Capital(_) => {
                return sentences(text).iter().for_each(|part| self.see_parts(part));
            }
        };
        let kind = Sentence::of(text).kind();
        if !self.kinds.contains(kind) {
            self.kinds.insert(kind.into());
        }
        parts.iter().for_each(|part| self.see_parts(part));
    }

    #[track_caller]
    fn must_be_silent(&self) {
        let all = self.findings.values().map(|(count, example)| format!("FALSE ({count} times): {example}\n"));
        assert!(self.findings.is_empty(), "{}", all.collect::<String>());
    }
}

/// Returns each text with several words in the sources of the story and of the answers.
fn all_kinds() -> BTreeSet<String> {
    let mut files = tidy::files("core/explain/src/narration", &[".rs"]);
    files.retain(|(path, _)| !captions::is_source(path));
    let verdict = tidy::text("core/engine/src/checks/verdict.rs");
    files.push((String::new(), verdict.split_once("pub fn conflict").unwrap().1.into()));
    kinds_in(&files)
}

fn kinds_in(files: &[(String, String)]) -> BTreeSet<String> {
    let code = files.iter().flat_map(|(_, text)| crate::tidy::code(text).map(|(_, line)| line));
    let code = code.map(|line| line.replace("\\\"", "\u{1}"));
    let texts = code
        .flat_map(|line| Vec::from_iter(line.split('"').skip(1).step_by(2).map(|text| text.replace('\u{1}', "\""))));
    let is_no_text = |text: &str| {
        ["thesis §", "Figure ", "not in the paper", "{whole}", "{us}", "{} "]
            .iter()
            .any(|start| text.starts_with(start))
    };
    texts.filter(|text| text.trim().contains(' ') && !is_no_text(text)).collect()
}

#[test]
fn no_sentence_is_false_and_the_former_ones_are_found() {
    let judge = Judge::of_runs(effort::runs(600));
    judge.must_be_silent();
    if effort::is_thorough() {
        assert_eq!(judge.mistakes.len(), former::MISTAKES, "{:#?}", judge.mistakes);
    }
}

#[test]
#[ignore = "long: 10,000 runs"]
fn no_sentence_is_false_in_many_runs_that_have_each_kind_of_sentence() {
    let (judge, all) = (Judge::of_runs(10_000), all_kinds());
    judge.must_be_silent();
    let listed: Vec<&str> = NOT_IN_RUNS.iter().flat_map(|(_, starts)| *starts).copied().collect();
    let unseen: Vec<&String> = all.difference(&judge.kinds).collect();
    println!("{} sentences, {} of {} kinds", judge.sentences, all.len() - unseen.len(), all.len());
    let missing: Vec<_> = unseen.iter().filter(|kind| !listed.iter().any(|start| kind.starts_with(start))).collect();
    assert!(missing.is_empty(), "no run has these sentences: {missing:#?}");
    let needless: Vec<_> = listed.iter().filter(|start| !unseen.iter().any(|kind| kind.starts_with(*start))).collect();
    assert!(needless.is_empty(), "runs have these sentences, or the story has not: {needless:#?}");
}

/// S2 is cut off and has a higher term than the leader. It must win an election before it learns anything.
#[test]
fn the_search_tries_a_timeout_beside_a_leader_and_denies_no_way() {
    let text =
        "raft 1\nprotocol multi-paxos\nservers 3\nat 0ms isolate S2\ntimeout S1\nwhen S3 commit >= 1 timeout S2\n";
    let mut timeline = Timeline::new(parse(text).unwrap().scenario);
    timeline.seek(Time::millis(120));
    let world = timeline.run().world();
    let question = ask("why does S2 not know that entry 1 is committed?", world).unwrap();
    let mut judge = Judge::default();
    assert_eq!(judge.search(question, world, usize::MAX), None);
    assert!(judge.kinds.contains("{count} steps achieve this:"), "{:?}", judge.kinds);
    let denial = raft_sim::text!(
        "No sequence of up to {count} deliveries, timeouts, restarts and link repairs achieves this.",
        count = 13_u32
    );
    assert_eq!(answers::concludes(&Sentence::of(&denial), question, world, None), Some(false));
}

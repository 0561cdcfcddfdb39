//! The default output of `raftlab run`: a line for each event, with warnings at the time at which they arise.
//!
//! The first 12 columns of a line are for its time, as in the lines of `transcript_line`.

use std::io::{self, BufWriter, Write};

use raft_core::Time;
use raft_sim_engine::checks::liveness::Warning;
use raft_sim_engine::checks::stability::Unstable;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_explain::export::{millis, transcript_line};
use raft_sim_explain::narration::{stalls, violations};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Quiz, Scenario};

use crate::output::Output;

/// Prints the events from a time up to the present moment of a timeline.
pub(super) fn print(timeline: &Timeline, from: Time, shows_all_events: bool, out: &mut Output) -> io::Result<()> {
    let mut transcript = Transcript {
        out: BufWriter::new(out),
        labels: &timeline.scenario().labels,
        from,
        shows_all_events,
        lemmas_seen: 0,
        last_stall: None,
        last_instability: None,
    };

    // A timeline keeps only the latest records, so the run starts again.
    let mut trace = Trace::new();
    let mut run = Run::new(timeline.scenario().clone(), &mut trace);
    let mut records_left = timeline.place();
    loop {
        // A stop can lie inside the last event.
        let is_last = run.world().events() >= timeline.events();
        let world = if is_last && timeline.open_step().is_some() { timeline.world() } else { run.world() };
        let records: Vec<Record> = trace.drain().take(records_left).collect();
        records_left -= records.len();

        transcript.print_records(&records, timeline.scenario())?;
        transcript.print_new_broken_lemmas(world)?;
        transcript.print_changed_warnings(world)?;

        if is_last || transcript.out.get_ref().is_closed() || !run.step(&mut trace) {
            return transcript.out.flush();
        }
    }
}

struct Transcript<'a> {
    out: BufWriter<&'a mut Output>,
    labels: &'a Labels,
    from: Time,
    shows_all_events: bool,
    // The world reports these again after every event, and the transcript prints only what is new.
    lemmas_seen: usize,
    last_stall: Option<Warning>,
    last_instability: Option<Unstable>,
}

impl Transcript<'_> {
    fn print_records(&mut self, records: &[Record], scenario: &Scenario) -> io::Result<()> {
        for (index, record) in records.iter().enumerate().filter(|(_, record)| record.at >= self.from) {
            let Some(line) = transcript_line(scenario, records, index, self.shows_all_events, &|text| {
                self.labels.named(text).into()
            }) else {
                continue;
            };
            self.out.write_all(line.as_bytes())?;

            if let What::Poses(quiz) = &record.what
                && let Some(reason) = scenario.reason(quiz)
            {
                writeln!(self.out, "{:>12}  {}{reason}", "", right_answers(quiz, self.labels))?;
            }
        }
        Ok(())
    }

    fn print_new_broken_lemmas(&mut self, world: &World) -> io::Result<()> {
        let lemmas = world.checker().broken_lemmas();
        for lemma in lemmas.iter().skip(self.lemmas_seen).filter(|lemma| lemma.at >= self.from) {
            let text = self.labels.named(violations::lemma(&lemma.what));
            let section = violations::lemma_section(&lemma.what);
            writeln!(self.out, "{:>12}  rule violated: {text} {section}", millis(lemma.at))?;
        }
        self.lemmas_seen = lemmas.len();
        Ok(())
    }

    fn print_changed_warnings(&mut self, world: &World) -> io::Result<()> {
        let now = world.now();
        if now < self.from {
            return Ok(());
        }

        let stall = world.stall();
        if stall != self.last_stall {
            if let Some(stall) = &stall {
                writeln!(self.out, "{:>12}  warning: {}", millis(now), self.labels.named(stalls::warning(stall, now)))?;
            }
            self.last_stall = stall;
        }

        let instability = world.unstable();
        if instability != self.last_instability {
            if let Some(cause) = &instability {
                writeln!(self.out, "{:>12}  warning: {}", millis(now), self.labels.named(stalls::unstable(cause)))?;
            }
            self.last_instability = instability;
        }
        Ok(())
    }
}

/// Returns a prefix such as `"S1, S2. "`, which is empty if the quiz lists no right answer.
fn right_answers(quiz: &Quiz, labels: &Labels) -> String {
    let right = quiz.answers.listed().iter().filter(|answer| answer.right);
    let texts: Vec<String> = right.map(|answer| labels.named(Text::verbatim(&answer.text)).into()).collect();
    if texts.is_empty() { String::new() } else { format!("{}. ", texts.join(", ")) }
}

//! Runs the tests of a stage in parallel.
//!
//! A *job* is a thread that plays one run after another from a shared queue. The main thread judges the finished runs
//! in the order of this queue, so the result does not depend on the number of jobs.
//!
//! A test is a fixed scenario with one run, or a *search* with one run of random faults for each seed.

use std::collections::BTreeMap;
use std::io::{self, IsTerminal, Write, stderr};
use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::{Action, Change, Scenario};
use raft_sim_suite::Played;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::runner::Test;
use raft_sim_suite::stages::Stage;

use super::cluster::Pool;
use super::report::TestResult;
use super::{AddTest, DEFAULT_SEEDS, TestSuite};

enum PlannedTest {
    Run(Test),
    Skip { title: String, reason: String },
}

struct PlannedRun<'a> {
    /// Its position in the queue.
    index: usize,
    test: &'a Test,
    /// One of [`Test::runs`]: the seed, in a search.
    number: u64,
}

struct FinishedRun {
    index: usize,
    run: Answered,
    real_time: Range<Instant>,
}

impl TestSuite {
    /// Runs the fixed scenarios and the search of a stage, with one job for each item of `pools`. `add` gets each test
    /// as soon as its result is known.
    pub(super) fn run_stage(&self, stage: &'static Stage, pools: &[Option<Pool>], add: &mut AddTest) -> io::Result<()> {
        let tests = self.plan(stage);
        let queue = &RunQueue::new(&tests);

        std::thread::scope(|scope| {
            let (sender, receiver) = channel();
            for (job, pool) in pools.iter().enumerate() {
                let sender = sender.clone();
                scope.spawn(move || {
                    stay_on_a_core(job, pools.len());
                    relax_timers();
                    self.work(queue, pool.as_ref(), sender);
                });
            }
            drop(sender);

            // Each test takes only its own runs from this iterator, and leaves the rest to the next one.
            let mut finished = in_order(receiver);
            for test in &tests {
                add(match test {
                    PlannedTest::Run(test) => self.judge(stage, test, &mut finished),
                    PlannedTest::Skip { title, reason } => TestResult::skipped(title.clone(), reason),
                })?;
            }
            Ok(())
        })
    }

    /// Lists the tests of a stage. The search must come last, because its first failure ends the queue.
    fn plan(&self, stage: &'static Stage) -> Vec<PlannedTest> {
        let mut tests = Vec::new();
        if !self.random {
            for (test, scenario) in Test::fixed(stage).zip(stage.scenarios()) {
                tests.push(match self.lab_parts().and_then(|parts| parts.reason_to_skip(&scenario)) {
                    Some(reason) => PlannedTest::Skip { title: scenario.title, reason },
                    None => PlannedTest::Run(test),
                });
            }
        }

        tests.push(PlannedTest::Run(Test::search(stage, self.seeds.clone().unwrap_or(DEFAULT_SEEDS))));
        tests
    }

    /// Plays runs until the queue ends, or nobody receives them any more.
    fn work(&self, queue: &RunQueue, pool: Option<&Pool>, results: Sender<FinishedRun>) {
        while let Some(PlannedRun { index, test, number }) = queue.pop() {
            let began = Instant::now();
            let run = test.play(number, |scenario, director| {
                // A fixed scenario with a restart has a new process for each start, so that a program cannot hide state
                // in its memory.
                let pool = if test.is_search() || !has_restart(scenario) { pool } else { None };
                self.program.play(scenario, director, pool)
            });
            let run = self.retry_with_fast_disk(&run).unwrap_or(run);

            // Only the lowest seed that fails counts.
            if test.is_search() && run.fails() {
                queue.last_needed.fetch_min(index, Ordering::Relaxed);
            }
            queue.count_finished_run();

            let run = if run.played.problem.is_none() { without_records(run) } else { run };
            if results.send(FinishedRun { index, run, real_time: began..Instant::now() }).is_err() {
                return;
            }
        }
    }

    /// Repeats the run of a lab that made no progress on slow disks. The lab's Persister takes no time, so a lab may
    /// give up on a reply sooner than such a disk allows.
    fn retry_with_fast_disk(&self, run: &Answered) -> Option<Answered> {
        let Some(Problem::Expected { condition, .. }) = &run.played.problem else { return None };
        let mut scenario = run.played.scenario.clone();
        scenario.settings.retain(|set| !matches!(set.change, Change::Fsync(_)));

        let had_slow_disk = scenario != run.played.scenario;
        let expects_progress = !condition.starts_with("not ");
        (self.program.lab.is_some() && had_slow_disk && expects_progress).then(|| self.play(&scenario))
    }

    /// Judges a test by the next runs, and shortens its failure.
    fn judge(&self, stage: &Stage, test: &Test, finished: impl Iterator<Item = FinishedRun>) -> TestResult {
        // Runs overlap, so a test lasts from the first start to the last end of the runs that it takes.
        let mut span: Option<Range<Instant>> = None;
        let runs = finished.map(|FinishedRun { run, real_time, .. }| {
            let so_far = span.take().unwrap_or(real_time.clone());
            span = Some(so_far.start.min(real_time.start)..so_far.end.max(real_time.end));
            run
        });

        let mut shortening = Duration::ZERO;
        let (title, result) = test.judge(runs, |run, problem, name| {
            let began = Instant::now();
            let shortest = self.shorten(test, run, problem);
            shortening = began.elapsed();

            let name = format!("{} {name}", stage.name);
            self.failure(&shortest.run, &shortest.problem, shortest.difference, Some(&name))
        });

        let time = span.map_or(Duration::ZERO, |span| span.end - span.start) + shortening;
        TestResult { title, ms: time.as_millis(), result }
    }
}

struct RunQueue<'a> {
    /// The runs that no job has taken yet. They are not collected, because `--seeds` can name billions.
    runs: Mutex<Box<dyn Iterator<Item = PlannedRun<'a>> + Send + 'a>>,
    /// The index after which the queue ends early. `work` lowers it to the first failed run of the search.
    last_needed: AtomicUsize,
    finished: AtomicUsize,
    shows_progress: bool,
}

impl<'a> RunQueue<'a> {
    fn new(tests: &'a [PlannedTest]) -> RunQueue<'a> {
        let tests = tests.iter().filter_map(|planned| match planned {
            PlannedTest::Run(test) => Some(test),
            PlannedTest::Skip { .. } => None,
        });
        let runs = tests.flat_map(|test| test.runs().map(move |number| (test, number)));
        let runs = runs.enumerate().map(|(index, (test, number))| PlannedRun { index, test, number });

        RunQueue {
            runs: Mutex::new(Box::new(runs)),
            last_needed: AtomicUsize::new(usize::MAX),
            finished: AtomicUsize::new(0),
            shows_progress: stderr().is_terminal(),
        }
    }

    fn pop(&self) -> Option<PlannedRun<'a>> {
        let run = self.runs.lock().unwrap_or_else(PoisonError::into_inner).next()?;
        (run.index <= self.last_needed.load(Ordering::Relaxed)).then_some(run)
    }

    fn count_finished_run(&self) {
        let count = self.finished.fetch_add(1, Ordering::Relaxed) + 1;
        if self.shows_progress {
            let _ = write!(stderr(), "\r  {count} runs \r");
        }
    }
}

/// Returns the runs in the order of the queue, each as soon as it has arrived.
fn in_order(receiver: Receiver<FinishedRun>) -> impl Iterator<Item = FinishedRun> {
    let mut arrived = BTreeMap::new();
    (0..).map_while(move |index| {
        while !arrived.contains_key(&index) {
            let run = receiver.recv().ok()?;
            arrived.insert(run.index, run);
        }
        arrived.remove(&index)
    })
}

fn has_restart(scenario: &Scenario) -> bool {
    scenario.actions().any(|action| matches!(action, Action::Restart(_)))
}

/// Frees the memory of a run that passed.
fn without_records(run: Answered) -> Answered {
    Answered { played: Played { records: Vec::new(), ..run.played }, answers: Vec::new() }
}

/// Keeps the thread of a job, and the programs that it starts, on one core, if there is a job for each core.
///
/// A job and its programs take turns. To wake another core for each turn costs a quarter of the time.
fn stay_on_a_core(job: usize, jobs: usize) {
    #[cfg(target_os = "linux")]
    if let Ok(allowed) = rustix::thread::sched_getaffinity(None) {
        use rustix::thread::{CpuSet, sched_setaffinity};
        let cores: Vec<usize> = (0..CpuSet::MAX_CPU).filter(|core| allowed.is_set(*core)).collect();
        if cores.len() == jobs
            && let Some(core) = cores.get(job)
        {
            let mut one = CpuSet::new();
            one.set(*core);
            // After an error, the job runs on any core.
            let _ = sched_setaffinity(None, &one);
        }
    }
    #[cfg(not(target_os = "linux"))]
    let _ = (job, jobs);
}

/// Lets the real timers of this thread, and of the programs that it starts, fire up to 4 ms late.
///
/// A program has only simulated timers. But the runtime of Go checks each blocked read after 20 µs, and these checks
/// cost an eighth of the time.
fn relax_timers() {
    // After an error, the timers stay as they are.
    #[cfg(target_os = "linux")]
    let _ = rustix::thread::set_current_timer_slack(std::num::NonZeroU64::new(4_000_000));
}

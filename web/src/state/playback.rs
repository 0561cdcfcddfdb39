//! The playback of a run: the current moment, the speed, and the pauses for the reader.

mod by_hand;
mod captions;
mod changes;
mod guide;
mod lesson;
mod level;
mod outline;
mod reader;
mod reading;
mod script_end;
mod schedule;
mod story;
mod texts;

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft_core::Time;
use raft_sim_classroom::prediction::predict;
use raft_sim_engine::checks::safety::Violation;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Search};
use raft_sim_engine::timeline::{Branch, Refused, Timeline, is_routine};
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::run::Run;
use raft_sim_explain::narration::{Weight, line};
use raft_sim_scenario::labels::{Labelled, Labels};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, Change, Scenario, Speed, Step, Trigger, format_action};

use super::activity::Layout;
use super::quiz::{Asked, Halt};
use super::quiz_text;
use crate::drawing::history::History;

use guide::Guide;
use lesson::NextStop;
use level::ShownLevel;
pub use reader::{Bookmark, Reader};
use reading::{Limit, Reading};
use script_end::AtScriptEnd;
use story::ViewerState;
pub use story::{Autoplay, OpenStep, StoryCommand, is_story};

/// The maximum number of events in one frame of a search, or for one step. It keeps the page responsive in a huge
/// scenario.
pub const MAX_EVENTS_PER_FRAME: usize = 4_000;

/// The number of events between two looks at the clock. A run with too many events for a frame plays slower, and its
/// picture still moves smoothly.
const EVENTS_PER_CLOCK_CHECK: usize = 50;

/// The maximum number of events in one frame of a jump.
pub const MAX_EVENTS_PER_SEEK: usize = 8_000;

/// The maximum number of events that are simulated in advance to answer a question.
const MAX_EVENTS_AHEAD: usize = 100_000;

/// The longest time between two frames that counts. After a longer one, the tab was inactive, and the run does not
/// catch up.
const LONGEST_FRAME: u64 = 100_000;

/// The latest version that a run has got.
static LAST_VERSION: AtomicU64 = AtomicU64::new(0);

/// The speed of simulated time, as a fraction of real time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pace {
    /// Simulated microseconds …
    pub simulated: u64,
    /// … per this many real microseconds.
    pub real: u64,
}

impl Pace {
    /// All speeds, from slow to fast.
    pub const ALL: [Pace; 15] = [
        Pace::slow(1_000),
        Pace::slow(500),
        Pace::slow(200),
        Pace::slow(100),
        Pace::slow(50),
        Pace::slow(20),
        Pace::slow(10),
        Pace::slow(5),
        Pace::slow(2),
        Pace::fast(1),
        Pace::fast(2),
        Pace::fast(5),
        Pace::fast(10),
        Pace::fast(50),
        Pace::fast(100),
    ];

    /// A speed at which messages can be followed by eye.
    pub const DEFAULT: Pace = Pace::slow(20);

    /// Returns the speed that is this many times slower than real time.
    pub const fn slow(times: u64) -> Pace {
        Pace { simulated: 1, real: times }
    }

    const fn fast(times: u64) -> Pace {
        Pace { simulated: times, real: 1 }
    }

    /// Returns the speed as text: `1/20`, `5×`.
    pub fn name(self) -> String {
        if self.real == 1 { format!("{}×", self.simulated) } else { format!("{}/{}", self.simulated, self.real) }
    }

    /// Returns the speed that a scenario names; `None` leaves it to the automatic pace.
    pub fn of_scenario(scenario: &Scenario) -> Option<Pace> {
        scenario.settings.iter().rev().find_map(|set| match set.change {
            Change::Speed(speed) => Some(Pace::of_speed(speed)),
            _ => None,
        })
    }

    /// Returns the speed of a setting or a link.
    pub fn of_speed(speed: Speed) -> Pace {
        let asked = f64::from(speed.numerator()) / f64::from(speed.denominator().max(1));
        Pace::from_number(asked).unwrap_or(Pace::DEFAULT)
    }

    /// Returns the speed for a number such as 0.05, limited to the range of the list.
    pub fn from_number(value: f64) -> Option<Pace> {
        if !value.is_finite() || value <= 0.0 {
            return None;
        }
        let thousandths = (value.clamp(0.001, 100.0) * 1_000.0).round() as u64;
        let near = Pace::ALL.iter().find(|pace| pace.simulated * 1_000 == thousandths * pace.real);
        Some(near.copied().unwrap_or(Pace { simulated: thousandths, real: 1_000 }))
    }

    /// Returns true if a message is in flight for only a few frames.
    pub fn is_fast(self) -> bool {
        self.simulated >= 5 * self.real
    }

    /// Returns the speed as a number.
    pub fn number(self) -> f64 {
        self.simulated as f64 / self.real as f64
    }

    /// Returns the next faster speed of the list, or this one if there is none.
    pub fn faster(self) -> Pace {
        Pace::ALL.into_iter().find(|pace| pace.number() > self.number()).unwrap_or(self)
    }

    /// Returns the next slower speed of the list, or this one if there is none.
    pub fn slower(self) -> Pace {
        Pace::ALL.into_iter().rfind(|pace| pace.number() < self.number()).unwrap_or(self)
    }
}

/// The way in which a run moves, which follows from the activity around it.
#[derive(Clone, Debug)]
enum Drive {
    /// Time runs until the user or the scenario pauses it.
    Clock {
        /// False in a layout that has no control for the speed, and therefore plays at the automatic pace.
        obeys_speed: bool,
        /// True if the layout shows the caption, so that the automatic pace leaves time to read it.
        has_caption: bool,
    },
    /// On the whiteboard, time never runs.
    ByHand,
    /// A lesson moves to its next stop. Only an embedding page or a key can choose its speed.
    Lesson { stop: NextStop, obeys_speed: bool },
    /// A level stands at the end of the player's moves.
    Level(ShownLevel),
    /// The viewer moves from stop to stop.
    Viewer(Box<ViewerState>),
}

impl Drive {
    /// The drive of a run with all tools.
    const FREE: Drive = Drive::Clock { obeys_speed: true, has_caption: true };
}

/// A run with its playback state.
pub struct Playback {
    timeline: Timeline,
    /// The history of the run, the future after the present moment included.
    pub history: History,
    /// The names and the look, which all branches share.
    pub(super) labels: Arc<Labels>,
    drive: Drive,
    /// True while time runs.
    pub playing: bool,
    /// The chosen speed; `None` for the automatic pace.
    pub pace: Option<Pace>,
    /// The remainder of the last frame in fractions of a microsecond.
    carry: u64,
    guide: Guide,
    at_script_end: AtScriptEnd,
    reading: Option<Reading>,
    /// The reason why the run waits for the reader.
    waits: Option<Halt>,
    /// The question whose answer the run determines.
    answered: Option<Asked>,
    /// The other texts and questions of the same event.
    next: VecDeque<Halt>,
    /// The running search.
    search: Option<Search>,
    /// The version of the run, and the scenario that it stands for.
    version: (u64, Option<Arc<Scenario>>),
    /// True if the reader's program runs behind the page, and answers when the run needs it.
    pub has_live_program: bool,
    /// True if the run was opened from a file with the answers of a program.
    pub is_recording: bool,
}

impl Default for Playback {
    /// The run of a first visit.
    fn default() -> Playback {
        Playback::plain(super::scenarios::first())
    }
}

impl Playback {
    /// Returns the first action of another branch that this branch does not have.
    pub fn first_difference(&self, branch: &Branch) -> String {
        let (here, there) = (&self.scenario().steps, &branch.scenario.steps);
        match there.get(shared_steps(here, there)).and_then(|step| step.actions.first()) {
            Some(action) => format_action(action).to_string(),
            None => "no action".into(),
        }
    }

    /// Creates the playback of a scenario that has no labels.
    pub fn plain(scenario: Scenario) -> Playback {
        Playback::new(Labelled::plain(scenario))
    }

    /// Creates the playback of a run, paused at its start.
    pub fn new(Labelled { scenario, labels, .. }: Labelled) -> Playback {
        let mut playback = Playback {
            pace: Pace::of_scenario(&scenario),
            timeline: Timeline::new(Arc::unwrap_or_clone(scenario)),
            history: History::default(),
            labels,
            drive: Drive::FREE,
            playing: false,
            carry: 0,
            guide: Guide::default(),
            at_script_end: AtScriptEnd::PlaysOn,
            reading: None,
            waits: None,
            answered: None,
            next: VecDeque::new(),
            search: None,
            version: (0, None),
            has_live_program: false,
            is_recording: false,
        };
        playback.sync_history();
        // The scenario can start with a text or a question.
        playback.halt_at_stop(0);
        playback
    }

    /// Returns the current world.
    pub fn world(&self) -> &World {
        self.reader().map_or(self.timeline.run().world(), |reader| reader.walk().world())
    }

    /// Returns the current run with the remaining steps of its scenario.
    pub fn run(&self) -> &Run {
        self.timeline.run()
    }

    /// Returns the scenario with its names and its look, which a share link contains.
    pub fn labelled(&self) -> Labelled {
        Labelled::new(self.scenario().clone(), self.labels.clone())
    }

    /// Returns the names and the look.
    pub fn labels(&self) -> &Labels {
        &self.labels
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Arc<Scenario> {
        self.timeline.scenario()
    }

    /// Returns a number that no other run has. It changes with the scenario, so with each action of the reader. The
    /// number of an event, a record or a message identifies something only together with this version.
    pub fn version(&self) -> u64 {
        self.version.0
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.world().now()
    }

    /// Returns the latest time that was shown.
    pub fn end(&self) -> Time {
        self.timeline.end().max(self.now())
    }

    /// Returns the number of records up to the present moment.
    pub fn record_count(&self) -> usize {
        self.timeline.place()
    }

    /// Returns the stored records up to the current moment.
    pub fn records(&self) -> &[Record] {
        self.timeline.records()
    }

    /// Returns all stored records, including later ones.
    pub fn all_records(&self) -> &[Record] {
        self.timeline.all_records()
    }

    /// Returns the number of records before [`Self::records`].
    pub fn first_record(&self) -> usize {
        self.timeline.first_record()
    }

    /// Lets time run for this many real microseconds, or less if the frame has no time left. Returns true if anything
    /// changed.
    pub fn tick(&mut self, real: u64, mut has_time: impl FnMut() -> bool) -> bool {
        if !self.playing {
            return false;
        }
        let Limit { step, last_event } = self.limit_of_frame(real.min(LONGEST_FRAME));
        let (before, to) = (self.record_count(), self.now() + step);
        let awaits_end = self.awaits_script_end();
        // A lesson waits at an event, whatever the frame rate.
        let look = if self.is_lesson() || awaits_end { 1 } else { EVENTS_PER_CLOCK_CHECK };
        // The number of iterations is limited, in case the clock does not advance.
        for _ in 0..MAX_EVENTS_PER_FRAME / EVENTS_PER_CLOCK_CHECK {
            if awaits_end && self.is_stranded() {
                self.playing = false;
                break;
            }
            let allowed = last_event.saturating_sub(self.timeline.events());
            if allowed == 0 && self.run().next_due().is_some_and(|due| due <= to) {
                break;
            }
            if self.timeline.approach(to, allowed.clamp(1, look as u64) as usize) || self.is_at_stop() || !has_time() {
                break;
            }
        }
        self.sync_history();
        self.halt_at_stop(before);
        true
    }

    /// Returns how far a frame of this real time goes.
    fn limit_of_frame(&mut self, real: u64) -> Limit {
        if let Some(pace) = self.fixed_pace() {
            self.carry += real * pace.simulated;
            let step = Time(self.carry / pace.real);
            self.carry %= pace.real;
            return Limit { step, ..Limit::NONE };
        }
        let has_caption = matches!(self.drive, Drive::Clock { has_caption: true, .. });
        let limit = if has_caption { self.read_for(real) } else { Limit::NONE };
        Limit { step: self.guide.step(self.timeline.run(), real).min(limit.step), ..limit }
    }

    /// Returns the speed at which the run plays; `None` for the automatic pace.
    pub fn fixed_pace(&self) -> Option<Pace> {
        self.pace.filter(|_| self.obeys_speed())
    }

    fn obeys_speed(&self) -> bool {
        matches!(self.drive, Drive::Clock { obeys_speed: true, .. } | Drive::Lesson { obeys_speed: true, .. })
    }

    /// Sets the speed, even in a layout that has no control for it.
    pub fn set_pace(&mut self, pace: Option<Pace>) {
        self.pace = pace;
        if let Drive::Clock { obeys_speed, .. } | Drive::Lesson { obeys_speed, .. } = &mut self.drive {
            *obeys_speed = true;
        }
    }

    /// Lets the run move as a layout needs it. A lesson, a level and a story stay what they are.
    pub fn adapt_to(&mut self, layout: Layout, has_caption: bool) {
        match &mut self.drive {
            Drive::Lesson { obeys_speed, .. } => *obeys_speed = false,
            Drive::Level(_) | Drive::Viewer(_) => {}
            drive if layout == Layout::Whiteboard => {
                *drive = Drive::ByHand;
                self.playing = false;
            }
            drive => *drive = Drive::Clock { obeys_speed: layout == Layout::Tools, has_caption },
        }
    }

    /// Waits for the reader if the scenario asked for it since `before`.
    fn halt_at_stop(&mut self, before: usize) {
        if self.is_lesson() {
            self.playing &= !self.is_at_stop();
            return;
        }
        let new = self.timeline.records_from(before);
        let mut stops = new.iter().filter_map(|record| match &record.what {
            What::Stops(text) => Some((record.event, Halt::Said(text.clone()))),
            What::Poses(quiz) => Some((record.event, Halt::Asked(Asked::new(quiz.clone(), self.scenario())))),
            What::Violates(violation) if self.is_first_violation(violation) => Some((record.event, Halt::Violated)),
            What::Fails(failure) if self.scenario().programs.are_needed() => {
                let words = quiz_text::mistake(failure, self.world().problem()).to_string();
                Some((record.event, Halt::Said(words)))
            }
            _ => None,
        });
        let first = stops.next();
        let first_at = first.as_ref().map_or(u64::MAX, |(event, _)| *event);
        let more = stops.take_while(|(at, _)| *at == first_at).map(|(_, halt)| halt);
        let mut halts: VecDeque<Halt> = first.map(|(_, halt)| halt).into_iter().chain(more).collect();
        let predicted =
            self.answered.as_ref().and_then(|asked| asked.prediction).map_or(u64::MAX, |prediction| prediction.event);
        let event = first_at.min(if predicted <= self.timeline.events() { predicted } else { u64::MAX });
        if event == u64::MAX {
            if self.playing
                && !self.has_live_program
                && let Some(question) = self.timeline.run().world().question()
            {
                let words = quiz_text::no_answer(question).to_string();
                (self.playing, self.waits) = (false, Some(Halt::Said(words)));
            }
            return;
        }
        if event == predicted {
            // The result of the question is shown after the answer.
            halts.retain(|_| first_at == event);
            self.answered.take().into_iter().for_each(|asked| halts.push_front(Halt::Asked(asked)));
        }
        // Fast play can have passed the event. The run waits at the time of the event, whatever the frame rate.
        let at = new.iter().find(|record| record.event == event).map_or(self.now(), |record| record.at);
        if event < self.timeline.events() {
            self.timeline.seek_event(event);
        } else if at < self.now() {
            self.timeline.approach(at, MAX_EVENTS_PER_SEEK);
        }
        self.playing = false;
        self.waits = halts.pop_front();
        self.next = halts;
    }

    /// Selects an answer. If the run determines the correct answer, it continues up to there.
    pub fn answer(&mut self, place: usize) {
        let Some(Halt::Asked(asked)) = &mut self.waits else { return };
        if !asked.given {
            asked.pick(place);
            self.answered_now();
        }
    }

    /// Submits the selected answers.
    pub fn submit_answer(&mut self) {
        let Some(Halt::Asked(asked)) = &mut self.waits else { return };
        if !asked.given {
            asked.submit_answer();
            self.answered_now();
        }
    }

    /// Continues without an answer. The reader first sees the reason for the right one, if the scenario has it.
    pub fn skip(&mut self) {
        if let Some(Halt::Asked(asked)) = &mut self.waits
            && asked.skip()
        {
            return self.answered_now();
        }
        self.play();
    }

    fn answered_now(&mut self) {
        let events = self.timeline.events();
        let Some(Halt::Asked(asked)) = &mut self.waits else { return };
        if !asked.given {
            return;
        }
        asked.event = events;
        if matches!(self.drive, Drive::Viewer(_)) {
            return self.answered_in_story();
        }
        if let Answers::Run(predicate) = &asked.quiz.answers {
            asked.prediction = predict(self.timeline.run(), predicate, MAX_EVENTS_AHEAD);
            if asked.prediction.is_some_and(|prediction| prediction.event > events) {
                let asked = asked.clone();
                self.play();
                self.answered = Some(asked);
            }
        }
    }

    /// Returns the world after this many events. The present moment stays.
    pub fn world_at(&self, event: u64) -> World {
        let mut timeline = self.timeline.clone();
        timeline.seek_event(event);
        timeline.run().world().clone()
    }

    /// Returns the run at a time, unless its replay needs more than `budget` events. The present moment stays.
    pub fn run_at(&self, time: Time, budget: usize) -> Option<Run> {
        self.timeline.glance(time, budget)
    }

    /// Returns true for the first violation of the run. Only this one pauses play.
    fn is_first_violation(&self, violation: &Violation) -> bool {
        self.world().checker().violations().first() == Some(violation)
    }

    /// Returns the reason why the run waits for the user.
    pub fn halt(&self) -> Option<&Halt> {
        self.waits.as_ref()
    }

    /// Pauses, and shows this halt.
    pub fn halt_with(&mut self, halt: Halt) {
        self.playing = false;
        self.waits = Some(halt);
    }

    /// Starts to play.
    pub fn play(&mut self) {
        if self.reader().is_some() {
            return self.autoplay(Autoplay::Notes);
        }
        self.count_note_as_read();
        self.decline_choice();
        self.waits = self.next.pop_front();
        self.playing = self.waits.is_none() && !self.is_by_hand();
        self.carry = 0;
    }

    /// Ends the pause, because the reader goes to another moment.
    fn forget_stop(&mut self) {
        (self.waits, self.answered) = (None, None);
        self.next.clear();
    }

    /// Pauses. A lesson does that only at a stop.
    pub fn pause(&mut self) {
        self.skip_to_stop();
        self.autoplay(Autoplay::Off);
        self.playing = false;
    }

    /// Goes to a time without waiting for the reader on the way. Returns false if this needs more frames.
    pub fn seek(&mut self, to: Time) -> bool {
        self.forget_stop();
        let there = self.timeline.approach(to, MAX_EVENTS_PER_SEEK);
        self.sync_history();
        there
    }

    /// Goes this many events forward, or back if negative, and pauses. Returns the number of events.
    pub fn step(&mut self, events: i64) -> u64 {
        self.playing = false;
        if events < 0 {
            self.forget_stop();
        }
        self.waits = None;
        let before = self.record_count();
        let mut done = 0;
        for _ in 0..events.unsigned_abs().min(MAX_EVENTS_PER_FRAME as u64) {
            let moved = if events < 0 { self.timeline.back() } else { self.timeline.step() };
            if !moved {
                break;
            }
            done += 1;
        }
        self.sync_history();
        if events > 0 {
            self.halt_at_stop(before);
        }
        done
    }

    /// Continues up to the next event of the event list, within a limit.
    pub fn next_listed_event(&mut self) -> bool {
        self.playing = false;
        self.waits = None;
        let limit = self.now() + Time::seconds(10);
        for _ in 0..MAX_EVENTS_PER_FRAME {
            let before = self.record_count();
            if self.now() >= limit || !self.timeline.step() {
                break;
            }
            let new = self.timeline.records_from(before);
            if new.iter().any(|record| !is_routine(&record.what) && line(record).weight == Weight::Story) {
                self.sync_history();
                self.halt_at_stop(before);
                return true;
            }
        }
        self.sync_history();
        false
    }

    /// Returns true if the run waits for the reader's program.
    pub fn needs_program(&self) -> bool {
        self.has_live_program && self.world().question().is_some()
    }

    /// Waits for the reader if the scenario starts with a text or a question.
    pub fn halt_at_start(&mut self) {
        self.halt_at_stop(0);
    }

    /// Waits for the reader if the latest event has a text or a question.
    pub fn halt_at_event(&mut self) {
        let earlier = self.records().partition_point(|record| record.event < self.timeline.events());
        self.halt_at_stop(self.first_record() + earlier);
        // A text stays while the reader acts on it, and each action is a step at its time.
        let now = self.now();
        let latest_step = self.scenario().steps.iter().take(self.run().steps_done()).next_back();
        if self.waits.is_none() && !self.is_lesson() && latest_step.is_some_and(|it| it.trigger == Trigger::At(now)) {
            let mut of_this_time = self.records().iter().rev().take_while(|record| record.at == now);
            self.waits = of_this_time.find_map(|record| match &record.what {
                What::Stops(text) => Some(Halt::Said(text.clone())),
                What::Poses(quiz) => Some(Halt::Asked(Asked::new(quiz.clone(), self.scenario()))),
                _ => None,
            });
        }
    }

    /// Executes an action now. In the past this starts a new branch, and the old one is kept.
    pub fn act(&mut self, action: Action) -> Result<(), Text> {
        self.change_run(|playback| playback.add_step(action))
    }

    /// Adds to the scenario at the present moment, and forgets what the old run had after it.
    fn change_run(&mut self, add: impl FnOnce(&mut Playback) -> Result<(), Refused>) -> Result<(), Text> {
        let now = self.now();
        let branches = self.branches().len();
        let was_halted = self.run().is_halted();
        if let Err(error) = add(self) {
            self.timeline.drop_branch(branches);
            // The remaining events of this time have happened.
            self.sync_history();
            return Err(error.text());
        }
        // The pending question belongs to the old run.
        self.answered = None;
        self.next.clear();
        if was_halted {
            self.history.cut_at_failure();
        }
        let before = self.records().partition_point(|record| record.at < now);
        self.history.cut(self.timeline.first_record() + before, now);
        self.sync_history();
        Ok(())
    }

    /// Replaces the run and goes to the same time. Returns false if this needs more frames.
    pub fn replace(&mut self, scenario: Scenario) -> bool {
        let now = self.now();
        self.timeline.begin_anew(scenario);
        self.history = History::default();
        self.forget_stop();
        let there = self.timeline.approach(now, MAX_EVENTS_PER_SEEK);
        self.sync_history();
        there
    }

    /// Runs the same scenario without these rules, and with all others, up to the present moment or to the first
    /// violation. Returns false if this needs more frames.
    pub fn switch_rules(&mut self, bugs: Vec<Bug>) -> bool {
        let mut scenario = Scenario { bugs, ..Scenario::clone(self.scenario()) };
        // Multi-Paxos has some actions only with a bug.
        for step in &mut scenario.steps {
            step.actions.retain(|action| scenario.protocol.refuses(action, &scenario.bugs).is_none());
        }
        self.replace_to_violation(scenario)
    }

    /// The same with these edited rules.
    pub fn edit_rules(&mut self, rules: Vec<EditedRule>) -> bool {
        self.replace_to_violation(Scenario { rules, ..Scenario::clone(self.scenario()) })
    }

    fn replace_to_violation(&mut self, scenario: Scenario) -> bool {
        if self.is_by_hand() {
            self.show_steps(scenario, self.run().steps_done());
            return true;
        }
        let there = self.replace(scenario);
        let is_violation = |record: &&Record| matches!(record.what, What::Violates(_));
        let violation = self.records().iter().find(is_violation).map(|record| record.event);
        if let Some(event) = violation {
            self.timeline.seek_event(event);
            self.playing = false;
            self.waits = Some(Halt::Violated);
            return true;
        }
        there
    }

    /// Returns the other branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        self.timeline.branches()
    }

    /// Switches to another branch at its start. The current branch is kept. Returns the latest time that was shown of
    /// the branch, and the time at which it separates. The caller goes to both, one after the other.
    pub fn take_branch(&mut self, place: usize) -> Option<(Time, Time)> {
        let ways = self.timeline.switch(place)?;
        self.history = History::default();
        self.playing = false;
        self.forget_stop();
        self.sync_history();
        Some(ways)
    }

    /// Names another branch, or the current one for `None`.
    pub fn rename(&mut self, place: Option<usize>, name: &str) {
        self.timeline.rename(place, name);
    }

    /// Returns the name of this branch.
    pub fn name(&self) -> &str {
        self.timeline.name()
    }

    /// Starts a search in the run. [`Playback::continue_search`] continues it.
    pub fn start_search(&mut self, goal: Goal, within: Time) {
        self.pause();
        self.forget_stop();
        self.search = Some(Search::new(&self.timeline, goal, within));
    }

    /// Returns true while a search runs.
    pub fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    /// Continues the search. Returns its result when it has ended.
    pub fn continue_search(&mut self) -> Option<Progress> {
        let progress = self.search.as_mut()?.go_on(&mut self.timeline, MAX_EVENTS_PER_FRAME);
        self.sync_history();
        if progress == Progress::Open {
            return None;
        }
        self.search = None;
        Some(progress)
    }

    /// Cancels the search.
    pub fn cancel_search(&mut self) {
        self.search = None;
    }

    /// Removes another branch and returns it, so that the reader can undo this.
    pub fn drop_branch(&mut self, place: usize) -> Option<Branch> {
        self.timeline.drop_branch(place)
    }

    /// Restores a deleted branch.
    pub fn put_branch(&mut self, place: usize, branch: Branch) {
        self.timeline.put_branch(place, branch);
    }

    /// Reads the new records, and gives a changed run a new version.
    fn sync_history(&mut self) {
        let scenario = self.timeline.scenario();
        if !self.version.1.as_ref().is_some_and(|known| Arc::ptr_eq(known, scenario)) {
            // No move on the whiteboard may change the look of a story.
            if let (Drive::ByHand, Some(before)) = (&self.drive, self.version.1.take()) {
                self.labels = Labelled::new(before, self.labels.clone()).with_scenario(scenario.clone()).labels;
            }
            self.version = (LAST_VERSION.fetch_add(1, Ordering::Relaxed) + 1, Some(scenario.clone()));
        }
        self.history.read(self.timeline.first_record(), self.timeline.all_records());
    }

    /// Goes to the moment after an event.
    pub fn seek_event(&mut self, event: u64) {
        self.playing = false;
        self.forget_stop();
        self.timeline.seek_event(event);
        self.sync_history();
    }
}

/// Returns the number of steps that both runs have in common.
pub fn shared_steps(a: &[Step], b: &[Step]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario::{Who, format, parse};

    #[test]
    fn a_frame_of_a_crowded_run_has_no_more_events_than_it_has_time_for() {
        let text = "raft 1\nservers 9\nset load 5000/s\nset speed 100\nat 0ms timeout S1\n";
        let mut playback = Playback::plain(parse(text).expect("a scenario").scenario);
        playback.seek(Time::seconds(1));
        playback.play();
        let (events, now) = (playback.world().events(), playback.now());
        let mut looks = 0;
        let has_time = || {
            looks += 1;
            looks < 20
        };
        assert!(playback.tick(16_667, has_time));
        let (events, passed) = (playback.world().events() - events, playback.now().since(now));
        assert_eq!(events, 20 * EVENTS_PER_CLOCK_CHECK as u64);
        assert!(passed > Time::ZERO && passed < Time::micros(1_666_700), "{passed:?}");
    }

    fn at(text: &str, millis: u64) -> Playback {
        let mut playback = Playback::plain(parse(text).expect("a scenario").scenario);
        assert!(playback.seek(Time::millis(millis)));
        playback
    }

    #[test]
    fn each_run_has_its_own_version_at_all_its_moments() {
        let text = "raft 1\nservers 3\nat 0ms timeout S1\n";
        let (other, mut playback) = (at(text, 0), at(text, 900));
        let mut versions = vec![other.version(), playback.version()];
        playback.seek(Time::millis(100));
        assert_eq!(playback.version(), versions[1]);
        playback.act(Action::Crash(Who::Leader)).expect("S1 leads");
        versions.push(playback.version());
        playback.seek(Time::ZERO);
        assert_eq!(playback.version(), versions[2]);
        playback.take_branch(0).expect("the action was in the past");
        versions.push(playback.version());
        assert!(versions.is_sorted_by(|a, b| a < b), "{versions:?}");
    }

    #[test]
    fn an_action_after_a_failed_step_removes_the_failure_from_the_history() {
        let mut playback = at("raft 1\nservers 3\nat 0ms crash leader\n", 600);
        assert!(playback.run().is_halted());
        playback.act(Action::Crash(Who::Leader)).expect("a server leads by now");
        playback.seek(Time::millis(700));
        let fresh = at(&format(playback.scenario()), 700);
        assert_eq!((&playback.history.listed, &playback.history.marks), (&fresh.history.listed, &fresh.history.marks));
    }

    #[test]
    fn a_stop_does_not_depend_on_the_length_of_frames() {
        let text = "raft 1\nservers 3\nat 0ms timeout S1\nat 57ms stop Look.\nat 1s write x=1\n";
        let waits_at = |frame| {
            let mut playback = Playback::plain(parse(text).expect("a scenario").scenario);
            playback.pace = Pace::from_number(10.0);
            playback.play();
            while playback.tick(frame, || true) {}
            assert!(playback.halt().is_some());
            playback.now()
        };
        for frame in [700, 1_000, 16_667, 33_333] {
            assert_eq!(waits_at(frame), Time::millis(57), "frames of {frame} µs");
        }
    }
}

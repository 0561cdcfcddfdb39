//! Round trips: random sandbox runs go through a link, a file and the saved work, and must show what their author saw.
//!
//! `tests/e2e/round-trip.test.mjs` does the same through the page's own buttons.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::slides::Deck;
use raft_sim_classroom::whiteboard::{Cursor, Editor};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::world::rng::Chance;
use raft_sim_explain::storyboard::{stops_in, unmet_choices};
use raft_sim_picture::card::MessageFacts;
use raft_sim_picture::moment::MessageState;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::parse;
use raft_sim_scenario::pointer::caption_of;

use super::{SavedRun, SavedRunList};
use crate::state::place::activity::{END, Layout};
use crate::state::playback::{Edit, Playback};
use crate::state::run::stored_branch::SavedBranch;

const FAULTS: &[&str] = &["crash", "restart", "pause", "resume", "isolate", "timeout"];
const OTHER_ACTIONS: &[&str] = &["write x=1", "write y=2", "read x", "heal", "hold S1->S2", "release all"];
const SLIDERS: &[&str] = &[
    "loss 20%",
    "loss 0%",
    "latency 40ms",
    "fsync 5ms",
    "batch 4",
    "bandwidth 1MB/s",
    "replication pipelined",
    "replication streaming",
    "load 20/s",
    "load 300/s",
    "load off",
];

/// A moment as a person sees it.
#[derive(Clone, PartialEq, Debug)]
struct Seen {
    now: Time,
    digest: u64,
    /// Each message with all that decides its look.
    messages: Vec<String>,
    card: Option<MessageFacts>,
}

impl Seen {
    fn in_picture(playback: &Playback) -> Seen {
        let moment = playback.moment();
        let messages = moment.messages.iter().map(look_of).collect();
        Seen { now: playback.now(), digest: playback.world().digest(), messages, card: card_of(playback) }
    }

    fn in_viewer(run: &Arc<Scenario>, position: usize) -> Seen {
        let mut viewer = Playback::new(run.clone());
        viewer.open_in_viewer(position, false);
        while viewer.is_preparing() {
            viewer.tick_story(0, &mut || true);
        }
        Seen::in_picture(&viewer)
    }
}

fn look_of(message: &MessageState<'_>) -> String {
    let MessageState { id, kind, from, to, share, cut_at, is_cause, is_aside, has_ended, .. } = *message;
    // The viewer keeps only the latest records, so it cannot tell whether a long-held reply answers a heartbeat.
    let is_routine = message.is_routine && !message.is_held;
    format!(
        "{id} {kind} {from}->{to} at {share:.2}, cut {cut_at:.2?}, {:?}",
        [is_routine, is_cause, is_aside, has_ended]
    )
}

/// Returns the card of the present moment without its notes, which in the sandbox also tell the future.
fn card_of(playback: &Playback) -> Option<MessageFacts> {
    let mut card = match playback.reader() {
        Some(reader) => reader.walk().card()?.clone(),
        None if playback.time_of_passed_end().is_some() => return None,
        None => playback.leg()?.facts(playback.world()).clone(),
    };
    card.notes.clear();
    Some(card)
}

/// A person in the sandbox.
struct Author {
    playback: Playback,
    /// The picture under each caption, just before the author kept it.
    seen: Vec<(String, Seen)>,
}

impl Author {
    fn after_random_work(seed: u64) -> Author {
        let chance = &mut Chance::new(seed);
        let header = format!("raft 1\nservers {}\nseed {seed}\n", chance.pick(&[3, 5]));
        let mut author = Author { playback: Playback::new(read(&header)), seen: Vec::new() };
        for _ in 0..40 {
            author.work(chance);
        }
        author.write_caption();
        author.work(chance);
        author
    }

    fn work(&mut self, chance: &mut Chance) {
        let now = self.playback.now();
        match chance.below(20) {
            0..4 => seek(&mut self.playback, now + Time(chance.below(300_000))),
            4 => seek(&mut self.playback, now.since(Time(chance.below(200_000)))),
            5 | 6 => _ = self.playback.step(chance.below(12) as i64 - 3),
            7 => self.act(&format!("{} S{}", chance.pick(FAULTS), 1 + chance.below(3))),
            8 | 9 => self.act(chance.pick::<&str>(OTHER_ACTIONS)),
            10 | 11 => self.act(&format!("set {}", chance.pick(SLIDERS))),
            12 => self.remove_caption(chance),
            13 => self.write_caption_by_hand(),
            14..17 => self.follow_message(chance),
            17 => self.partition_and_caption(),
            _ => self.write_caption(),
        }
    }

    fn act(&mut self, words: &str) {
        let mut scenario = parse(&format!("raft 1\nat 0ms {words}")).expect("an action").scenario;
        // A random action can be impossible, and the page refuses it, too.
        _ = self.playback.apply(Edit::Act(scenario.steps.remove(0).actions));
    }

    fn write_caption(&mut self) {
        let caption = format!("Caption {}.", self.seen.len());
        let before = Seen::in_picture(&self.playback);
        // A step comes after all events of its time, so keeping a stop first lets those happen.
        let has_due_events = self.playback.world().next_due().is_some_and(|due| due <= self.playback.now());
        let keeps_picture = !has_due_events && !self.playback.is_by_hand();
        self.playback.edit(Edit::AddStop(caption.clone()));
        // By hand, the same messages appear as cards instead.
        self.playback.adapt_to(Layout::Tools, true);
        self.playback.find_leg();
        let after = Seen::in_picture(&self.playback);
        if keeps_picture {
            assert_eq!(
                after,
                before,
                "the author's picture has changed\n{}",
                raft_sim_scenario::format(self.playback.scenario())
            );
        }
        self.seen.push((caption, if keeps_picture { before } else { after }));
    }

    /// Clicks a message, follows its exchange, and keeps stops on the way.
    fn follow_message(&mut self, chance: &mut Chance) {
        let flights: Vec<u64> = self.playback.world().flights().iter().map(|flight| flight.id).collect();
        if flights.is_empty() {
            return;
        }
        self.playback.open_card(*chance.pick(&flights));
        self.playback.find_leg();
        for _ in 0..3 {
            if chance.below(2) == 0 {
                self.write_caption();
            }
            self.playback.follow(false);
        }
        self.playback.forget_card();
    }

    fn partition_and_caption(&mut self) {
        let others = if self.playback.scenario().servers.len() == 3 { "S3" } else { "S3 S4 S5" };
        self.act(&format!("partition S1 S2 | {others}"));
        self.write_caption();
    }

    fn write_caption_by_hand(&mut self) {
        self.playback.adapt_to(Layout::Whiteboard, true);
        self.write_caption();
    }

    /// Captions a moment after all steps, and checks that the viewer and the slides end there. Then it removes stops
    /// from the end, and checks each new ending.
    fn check_ending(mut self) {
        let end = self.playback.end() + Time::millis(1);
        seek(&mut self.playback, end);
        self.write_caption();
        let text = raft_sim_scenario::format(self.playback.scenario());
        let run = &read(&text);
        assert_eq!(Seen::in_viewer(run, END), Seen::in_picture(&self.playback), "at the end\n{text}");
        let mut deck = Deck::new(String::from);
        deck.add_run(run, end, "");
        assert_eq!(deck.slides().len(), stops_in(run).len(), "slides\n{text}");

        while let [.., before, last] = &self.playback.scenario().steps[..]
            && let (Some(caption), Some(_)) = (caption_of(before), caption_of(last))
        {
            let expected = self.seen_at(caption).clone();
            let (line, _) = self.playback.captions().pop().expect("a caption");
            self.playback.edit(Edit::Caption(line, "".into()));
            let text = raft_sim_scenario::format(self.playback.scenario());
            assert_eq!(Seen::in_viewer(&read(&text), END), expected, "without the last stop\n{text}");
        }
    }

    fn seen_at(&self, caption: &str) -> &Seen {
        &self.seen.iter().find(|(own, _)| own == caption).expect("a caption of the author").1
    }

    fn remove_caption(&mut self, chance: &mut Chance) {
        let captions = self.playback.captions();
        if !captions.is_empty() {
            let before = Seen::in_picture(&self.playback);
            self.playback.edit(Edit::Caption(chance.pick(&captions).0, "".into()));
            assert_eq!(
                Seen::in_picture(&self.playback),
                before,
                "{}",
                raft_sim_scenario::format(self.playback.scenario())
            );
        }
    }

    fn link(&self) -> String {
        self.playback.route_to_moment().to_string()
    }

    /// Checks each stop of the downloaded file in the viewer. Returns the number of stops with a card.
    fn check_file(&self) -> usize {
        let text = raft_sim_scenario::format(self.playback.scenario());
        let run = &read(&text);
        assert_eq!(*run, self.playback.scenario().clone(), "{text}");
        assert_eq!(unmet_choices(run), [], "{text}");
        if !run.is_drawn() && !stops_in(run).is_empty() {
            assert_eq!(Seen::in_viewer(run, 0), Seen::in_viewer(run, 1), "at the start\n{text}");
        }
        let mut with_cards = 0;
        for (index, stop) in stops_in(run).iter().enumerate() {
            let shown = Seen::in_viewer(run, index + 1);
            for caption in &stop.texts {
                assert_eq!(shown, *self.seen_at(caption), "at {caption}\n{text}");
            }
            with_cards += usize::from(shown.card.is_some());
        }
        with_cards
    }

    /// Checks a run that has opened at its stored moment. With the same scenario, it has the stops of the file.
    fn check_opened(&self, opened: &Playback, form: &str) {
        let text = raft_sim_scenario::format(opened.scenario());
        assert_eq!(opened.scenario().clone(), self.playback.scenario().clone(), "through {form}:\n{text}");
        assert_eq!(Seen::in_picture(opened), Seen::in_picture(&self.playback), "through {form}:\n{text}");
    }

    fn check_link(&self, link: &str, form: &str) {
        let Ok(Route { place: Place::Scenario(run), view, .. }) = Route::parse(link) else { panic!("{form}: {link}") };
        let mut opened = Playback::new(run);
        opened.open_view(view);
        self.check_opened(&opened, form);
    }

    /// Saves the run by name and as a story, and checks both after the browser has stored them.
    fn check_saved_work(&self) {
        let run = SavedRun { name: "Run".into(), ..SavedRun::of(self.link(), &self.playback.open_run().extras) };
        let cursor = Cursor::of(self.playback.run());
        let stored = Editor::new(self.playback.scenario().clone(), cursor, String::from).stored_for_sandbox();
        let story = SavedRun {
            name: "Story".into(),
            link: stored.link,
            id: Some("1".into()),
            draft: stored.draft,
            ..SavedRun::default()
        };
        let list = SavedRunList::read(&SavedRunList { runs: vec![run, story], ..SavedRunList::default() }.text())
            .expect("the saved work");

        self.check_link(&list.runs[0].link, "a saved run");
        let branches = list.runs[0]
            .extras
            .branches
            .iter()
            .filter_map(SavedBranch::branch)
            .map(|it| (Scenario::clone(&it.scenario), it.end));
        let unlabelled = Scenario::default();
        assert!(branches.eq(self.playback.branches().iter().map(|it| (it.scenario.relabelled(&unlabelled), it.end))));

        let editor = Editor::reopen(&list.runs[1].story().expect("a story"), String::from).expect("a readable story");
        let mut opened = Playback::new(editor.story().clone());
        opened.edit(Edit::Story(Scenario::clone(editor.story()).into(), editor.cursor()));
        self.check_opened(&opened, "a saved story");
    }
}

fn read(text: &str) -> Arc<Scenario> {
    Arc::new(
        Document::parse(text).unwrap_or_else(|mistakes| panic!("{}\n{text}", mistakes[0])).first_run().scenario.clone(),
    )
}

fn seek(playback: &mut Playback, to: Time) {
    while !playback.seek(to) {}
}

#[test]
fn a_random_run_looks_the_same_through_a_link_a_file_and_the_saved_work() {
    let mut stops_with_cards = 0;
    let runs = effort::runs(300);
    for seed in 0..runs {
        let author = Author::after_random_work(seed);
        stops_with_cards += author.check_file();
        author.check_link(&author.link(), "a link");
        author.check_saved_work();
        author.check_ending();
    }
    assert!(stops_with_cards as u64 > runs, "only {stops_with_cards} stops have a card");
}

#[test]
fn a_stop_that_was_kept_before_a_quiet_one_is_the_end_once_that_is_removed() {
    let run = read("raft 1\nat 0ms timeout S1\nat 100ms write x=1\n");
    let mut author = Author { playback: Playback::new(run), seen: Vec::new() };
    for time in [Time::seconds(3), Time::millis(105)] {
        seek(&mut author.playback, time);
        author.write_caption();
    }
    author.check_ending();
}

//! The editor loses no work: moves in the middle, captions, pointers, the history and the saved form.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim::explain::storyboard::Storyboard;
use raft_sim::explore::Chance;
use raft_sim::formats::export;
use raft_sim::formats::slides::Deck;
use raft_sim::scenario::document::Document;
use raft_sim::scenario::pointer::Pointer;
use raft_sim::scenario::text::Text;
use raft_sim::scenario::{Action, Scenario, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::digest::Digest;
use raft_sim_classroom::whiteboard::{
    Cursor, Editor, MAX_FIRST_INDEX, Setup, SetupRole, StoredStory, has_bare_terms, proposed_caption, with_caption,
};

pub fn read(text: &str) -> Arc<Scenario> {
    Arc::new(
        Document::parse(text).unwrap_or_else(|mistakes| panic!("{}\n{text}", mistakes[0])).first_run().scenario.clone(),
    )
}

/// An author, who uses the timeline and the editor as the page does.
pub struct Author(pub Editor);

impl Author {
    pub fn new() -> Author {
        let (_, scenario) = Setup::template("").unwrap();
        Author(Editor::new(scenario.into(), Cursor::default(), String::from))
    }

    pub fn look(&mut self, steps: usize) -> Timeline {
        let scenario = Scenario::clone(self.0.story());
        let end = self.0.strip().impossible.as_ref().map_or(scenario.steps.len(), |(step, _)| *step);
        let steps = steps.max(Setup::steps_in(&scenario)).min(end);
        let mut timeline = Timeline::new(scenario);
        while timeline.run().steps_done() < steps && timeline.step() {}
        self.0.look_at(Cursor::of(timeline.run()));
        timeline
    }

    pub fn here(&mut self) -> Timeline {
        self.look(self.0.cursor().steps)
    }

    pub fn act(&mut self, words: &str) -> bool {
        let actions = parse(&format!("raft 1\nclients 8\nat 0ms {words}")).unwrap().scenario.steps.remove(0).actions;
        let mut timeline = self.here();
        timeline.act_here(actions).is_ok()
            && self.0.insert_move(timeline.scenario(), Cursor::of(timeline.run())).is_ok()
    }

    /// Keeps a stop with the typed caption, or else with the proposal.
    fn keep(&mut self, pointer: Option<Pointer>) {
        let mut timeline = self.here();
        let proposal = self.0.story().labels.named(proposed_caption(timeline.scenario(), timeline.records()));
        let caption = self.0.drawing().typed(None).unwrap_or(&proposal).trim().to_owned();
        timeline.annotate_here(Action::stop(caption)).unwrap();
        self.0.keep_stop(
            Scenario::clone(timeline.scenario()).with_look_of(self.0.story()),
            Cursor::of(timeline.run()),
            pointer,
        );
    }

    pub fn say(&mut self, caption: &str, pointer: Option<Pointer>) {
        self.0.type_caption(None, Some(caption.into()));
        self.keep(pointer);
    }

    pub fn change_start(&mut self, change: impl FnOnce(&mut Setup)) {
        let mut start = self.0.start().unwrap();
        change(&mut start);
        self.0.set_start(start);
    }

    pub fn reopen(&mut self) {
        self.0 = Editor::reopen(&self.0.stored(), String::from).unwrap();
    }

    pub fn text(&self) -> String {
        self.0.drawing().as_file()
    }

    /// Returns the captions, the flagged ones after a `!`.
    fn captions(&self) -> Vec<String> {
        let flag = |stop| if self.0.drawing().is_flagged(stop) { "!" } else { "" };
        self.0.strip().stops.iter().map(|stop| [flag(stop), &stop.caption].concat()).collect()
    }
}

fn typed_words(text: &str) -> BTreeSet<String> {
    text.split_whitespace().filter(|word| word.starts_with("word")).map(String::from).collect()
}

/// Makes a random edit, or only looks. Returns the numbers of added and deleted stops, and notes the typed words.
fn any_work(author: &mut Author, chance: &mut Chance, word: String, words: &mut BTreeSet<String>) -> (usize, usize) {
    let scenario = Scenario::clone(author.0.story());
    let stops = &author.0.strip().stops;
    let stop = (!stops.is_empty()).then(|| chance.pick(stops).clone());
    let step = chance.below(scenario.steps.len() as u64 + 1) as usize;
    let row = chance.below(3) as usize;
    let before = author.text();
    match (chance.below(20), stop) {
        (0..=2, _) => {
            let mut auto = author.look(step);
            auto.act_here(auto.run().world().way_to_auto(&scenario)).unwrap();
            auto.seek(Time::millis(20));
            assert_eq!(author.text(), before);
        }
        (3..=5, _) => {
            author.keep(Some(Pointer::Server(ServerId(1))));
            return (1, 0);
        }
        (6..=8, stop) => {
            let stop = stop.filter(|_| row == 0);
            let step = stop.as_ref().map(|stop| stop.step);
            let so_far = author.0.drawing().typed(step).or(stop.as_ref().map(|it| &*it.caption)).unwrap_or_default();
            author.0.type_caption(step, Some(format!("{so_far} {word}")));
            words.insert(word);
        }
        (9, Some(stop)) if stop.event.is_some() => {
            let caption = author.0.drawing().typed(Some(stop.step)).unwrap_or(&stop.caption).to_owned();
            author.look(stop.step + 1);
            let story = with_caption(&scenario, stop.step, Some(caption));
            author.0.keep_stop(story.clone(), author.0.cursor(), story.steps[stop.step].pointer().cloned());
        }
        (10, Some(stop)) => {
            *words = &*words - &typed_words(author.0.drawing().typed(Some(stop.step)).unwrap_or(&stop.caption));
            author.0.remove_stop(stop.step);
            return (0, 1);
        }
        (11, _) if (Setup::steps_in(&scenario)..scenario.steps.len()).contains(&step) => {
            author.0.remove_move(step).unwrap()
        }
        (12..=13, _) => author.change_start(|start| match chance.below(4) {
            0 => start.set_role(row, *chance.pick(&[SetupRole::Leader, SetupRole::Follower, SetupRole::Down])),
            1 => start.set_entry(row, start.rows[row].log.len() + 1, 1 + chance.below(3)).unwrap(),
            2 => _ = start.labels.set_name(ServerId(1), chance.pick::<&str>(&["Ada", "Bob"])),
            _ => start.renumber(1 + chance.below(4)),
        }),
        (14, _) if row == 0 => author.0.use_template("figure-8"),
        (14, _) => {
            let bugs = Bug::all().take(row - 1).collect();
            author.0.record(&Scenario { bugs, ..scenario }, author.0.cursor());
        }
        _ => {
            let moves =
                ["timeout S1", "timeout S2", "settle", "deliver S1->S2", "crash S1", "restart S1", "heartbeat S1"];
            author.act(chance.pick::<&str>(&moves));
        }
    }
    (0, 0)
}

#[test]
fn random_work_loses_no_stop_and_no_word_and_an_earlier_version_returns_whole() {
    let (mut refused, mut impossible, mut flagged) = (0, 0, 0);
    for seed in 0..effort::runs(40) {
        let chance = &mut Chance::new(seed);
        let mut author = Author::new();
        let mut words = BTreeSet::new();
        let mut stops = 0;
        for visit in 0..4 {
            let state = |author: &Author| (author.text(), author.captions(), author.0.drawing().refusal.clone());
            let first = (state(&author), author.0.drawing().clone(), author.0.cursor());
            for turn in 0..15 {
                let (added, deleted) = any_work(&mut author, chance, format!("word{visit}-{turn}"), &mut words);
                stops = stops + added - deleted;
                let text = author.text();
                assert_eq!(typed_words(&text), words, "seed {seed}\n{text}");
                assert_eq!(
                    (author.captions().len(), text.matches("point S1").count()),
                    (stops, stops),
                    "seed {seed}\n{text}"
                );
            }
            let last = state(&author);
            let (version, cursor) = (author.0.drawing().clone(), author.0.cursor());
            author.0.restore(first.1, first.2);
            assert_eq!(state(&author), first.0, "seed {seed}");
            author.0.restore(version, cursor);
            assert_eq!(state(&author), last, "seed {seed}");
            author.reopen();
            assert_eq!((author.text(), author.captions()), (last.0, last.1), "seed {seed}");
            refused += usize::from(last.2.is_some());
            impossible += usize::from(author.0.strip().impossible.is_some());
            flagged += usize::from(author.captions().iter().any(|caption| caption.starts_with('!')));
        }
    }
    if effort::is_thorough() {
        assert!(refused.min(impossible).min(flagged) >= 3, "{refused} {impossible} {flagged}");
    }
}

/// Returns a story with a typed stop, an election, a proposed stop, a heartbeat and another typed stop.
fn election() -> Author {
    let mut author = Author::new();
    author.say("Quiet.", None);
    assert!(author.act("timeout S1") && author.act("settle"));
    author.keep(None);
    assert!(author.act("heartbeat S1"));
    author.say("S1 calls.", None);
    author
}

#[test]
fn proposed_captions_follow_a_change_and_typed_ones_are_flagged() {
    let mut author = election();
    let before = author.captions();
    author.look(1);
    assert!(author.act("timeout S1"));
    author.reopen();
    assert!(before[1].contains("term 1"), "{before:?}");
    assert_eq!(author.captions(), ["Quiet.", &before[1].replace("term 1", "term 2"), "!S1 calls."]);
    assert!(author.0.share_warning().unwrap().as_str().ends_with("Stops to check: 3."));
    author.0.remove_move(1).unwrap();
    assert_eq!(author.0.share_warning(), None);
    assert_eq!(author.captions(), before);

    // A link has no draft.
    let mut author = Author(Editor::new(read(&author.text()), Cursor::default(), String::from));
    author.change_start(|start| start.labels.set_name(ServerId(1), "Ada").unwrap());
    assert_eq!(author.captions(), ["Quiet.", &before[1].replace("S1", "Ada"), "!S1 calls."]);
    author.0.confirm_caption(5);
    assert_eq!(author.captions()[2], "S1 calls.");
}

#[test]
fn an_impossible_move_stays_until_the_author_repairs_the_story() {
    let mut author = election();
    author.look(4);
    assert!(author.act("crash S1"));
    let (step, says) = author.0.strip().impossible.clone().unwrap();
    assert!(step == 5 && says.starts_with("The move “Heartbeat: S1” is impossible now"), "{says}");
    assert_eq!(author.0.share_warning(), Some(Text::sentences([says])));
    assert!(["restart S1", "timeout S1", "settle"].iter().all(|words| author.act(words)));
    assert_eq!((author.0.strip().impossible.clone(), &*author.captions()[2]), (None, "!S1 calls."));
    assert_eq!(author.0.with_other_ending("Other".into()).strip().stops.len(), 2);
}

#[test]
fn logs_are_renumbered_up_to_the_limit_and_still_play() {
    let mut author = Author::new();
    author.0.use_template("figure-8");
    let entry = |index| Pointer::Entry(Position { index: Index(index), term: Term(2) });
    author.say("Look.", Some(entry(2)));
    let first = author.text();
    author.change_start(|start| start.renumber(MAX_FIRST_INDEX));
    author.reopen();
    assert_eq!((author.0.story().steps[1].pointer(), &author.0.drawing().refusal), (Some(&entry(1_001)), &None));
    assert_eq!(author.here().run().world().leading().unwrap().commit(), Index(1_000));
    let mut start = author.0.start().unwrap();
    assert!(!start.can_be_checked() && has_bare_terms(author.0.story()));
    assert!(start.set_entry(0, 1_039, 2).is_ok() && start.set_entry(0, 1_040, 2).is_err());
    author.change_start(|start| start.renumber(1));
    assert_eq!(author.text(), first);
}

#[test]
fn a_start_that_an_earlier_release_refused_becomes_that_of_its_story() {
    let link = Author::new().0.stored().link;
    let draft = [
        "start plain",
        "server 1 leader - - - 1 1 1",
        "server 2 follower - - 1 1 1 1",
        "server 3 follower - - - 1 1 1",
    ];
    let mut author =
        Author(Editor::reopen(&StoredStory::new(link, draft.map(String::from).into()), String::from).unwrap());

    let timeline = author.here();
    let world = timeline.run().world();
    assert_eq!((world.leader(), world.servers()[1].commit()), (Some(ServerId(1)), Index(1)));
    assert!(author.0.drawing().refusal.is_none());
}

#[test]
fn a_damaged_draft_is_refused() {
    let stored = election().0.stored();
    for lines in
        ["what", "caption 1 No stop.", "start plain", "start plain;server 1 leader - - 2 1", "server 1 down - - -"]
    {
        assert!(
            !StoredStory::new(stored.link.clone(), lines.split(';').map(String::from).collect()).is_readable(),
            "{lines}"
        );
    }
}

#[test]
fn a_pointer_appears_only_at_its_stop_on_the_slides_and_in_the_figure() {
    let head = "raft 1\nservers 3\nset network manual\nstart S1 term 1 log 1\ndrawn\nat 0ms timeout S1\n";
    for target in ["S2", "entry 1 term 1", "S1->S2 vote #1"] {
        let text = format!("{head}at 0ms stop Look.\nat 0ms\n  stop Look.\n  point {target}\nat 0ms stop Look.\n");
        let story = read(&text);
        assert_eq!(
            [raft_sim::scenario::format(&story), Document::parse(&text).unwrap().format()],
            [text.clone(), text.clone()]
        );
        let board = Storyboard::of(&story);
        let figures: Vec<String> =
            board.stops.iter().map(|stop| export::figure(&board, &[stop], String::from)).collect();
        let mut deck = Deck::new(String::from);
        deck.add_run(&story, Time::ZERO, "https://example.org/#board");
        let slides = deck.slides().iter().filter(|slide| slide.heading() == "Look.").map(|slide| slide.svg()).collect();
        for pictures in [figures, slides] {
            // The number of lines in a figure's key depends on its width.
            let shapes =
                |svg: &String| svg.split('<').filter(|tag| !tag.trim_start_matches('/').starts_with("text")).count();
            let marks: Vec<usize> = pictures.iter().map(shapes).collect();
            assert!(marks[1] > marks[0] && marks[2] == marks[0], "{target}: {marks:?}");
            assert_eq!(pictures[1].contains("lastLogIndex"), target.contains("->"));
            assert!(!pictures[1].contains("replies"), "the answer stays open");
        }
    }
    for (lines, problem) in
        [("point S1", "\"stop\" above"), ("stop A\npoint entry 1", "one target"), ("stop A\npoint S9", "S9")]
    {
        let mistake = Document::parse(&format!("{head}{lines}")).unwrap_err()[0].to_string();
        assert!(mistake.contains(problem), "{mistake}");
    }
}

#[test]
fn the_strip_of_a_growing_sandbox_run_equals_that_of_a_replay() {
    let mut text = "raft 1\nservers 3\nat 1s write x=1\nat 2s stop First.\n".to_owned();
    let mut editor = Editor::new(read(&text), Cursor::default(), String::from);
    for (step, stops) in [("at 2s crash S1", 1), ("at 3s restart S1", 1), ("at 4s stop Second.", 2), ("at 5s heal", 2)]
    {
        text = format!("{text}{step}\n");
        editor.record_run(&read(&text), Cursor::default(), None);
        assert_eq!(editor.strip().stops.len(), stops, "{step}");
        assert_eq!(editor.strip(), Editor::new(read(&text), Cursor::default(), String::from).strip(), "{step}");
    }
}

#[test]
fn a_proposal_of_release_0_1_5_stays_until_its_moves_change() {
    let old = "S2 votes for S1. S3 votes for S1.";
    let moves = "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\nat 0ms deliver all";
    let story = read(&format!("{moves}\nat 0ms stop {old}"));
    let link = Editor::new(story, Cursor::default(), String::from).stored().link;
    for draft in [Vec::new(), vec![format!("stop 2 proposed {}", Digest::of(&old))]] {
        let mut editor = Editor::reopen(&StoredStory::new(link.clone(), draft), String::from).unwrap();
        assert_eq!(editor.strip().stops[0].caption, old);
        editor.remove_move(1).unwrap();
        assert_eq!(editor.strip().stops[0].caption, "S1 starts an election for term 1, and asks for votes.");
    }
}

#[test]
fn a_proposal_of_release_0_1_13_stays_without_its_overwrite() {
    let link = "#s1.dY5BboNQEEP3_xS-QFGBdtNdFj1BTjAFU9Ly_0fzJ4ly-wwgImWR3diyPU9lMNShUC_UgtYvQ6Jds_4jSjrLtFn5Lc_IwxCKiRqONYwa8YEp_6JGs_vNC7999tvQq1xTEMN7LCjm64dddSpl9Be7tlNkPi8jjzzNJj61nWjtsVTLtx92OdK7IzFReqrTbwyf1YKp_GNnW-Awz0z9dzI9ecVzx_YLdHlDs8oGoxRIyp7WdaUKdw&at=0ms&event=5&in=board";
    let draft = ["cursor 5", "stop 0 typed 13935675716450860066", "stop 4 proposed 5034346032540287097"];
    let stored = StoredStory::new(link.into(), draft.map(String::from).into());

    let editor = Editor::reopen(&stored, String::from).unwrap();
    let caption = &editor.strip().stops[1].caption;
    assert!(caption.starts_with("S1 crashes. S3 becomes the leader of term 5. S2 rejects"), "{caption}");
}

//! A law: after any edits in *Make a story* or on the whiteboard, the link, the embed and the slides have one stop for
//! each caption that the author has written, whether it was kept or only typed.
//!
//! The author notes each caption in a list of their own, at the place where they see it in the run.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::slides::Deck;
use raft_sim_classroom::whiteboard::{Editor, Setup};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::world::rng::Chance;
use raft_sim_explain::storyboard::Storyboard;
use raft_sim_scenario::{Action, Scenario, format, parse};

use super::user::settle;
use crate::share::inline_embed::{InlineChoice, InlineEmbed};
use crate::state::place::activity::Layout;
use crate::state::playback::{Edit, Playback, TypedCaptions};

const MOVES: &[&str] = &["timeout S1", "timeout S2", "heal", "isolate S3"];

/// Each operation calls what its button calls.
struct Author {
    playback: Playback,
    editor: Editor,
    chance: Chance,
    /// The caption of each stop, as the author has last written it.
    captions: Vec<String>,
    written: usize,
}

impl Author {
    /// Opens the sandbox, its run on the whiteboard, or a drawn story.
    fn new(seed: u64) -> Author {
        let scenario = match seed % 3 {
            2 => Setup::template("").expect("the empty template").1,
            _ => parse(&format!("raft 1\nservers 3\nseed {seed}\n")).expect("a scenario").scenario,
        };
        let mut playback = Playback::new(scenario);
        playback.adapt_to(if seed.is_multiple_of(3) { Layout::Tools } else { Layout::Whiteboard }, true);
        let editor = Editor::new(playback.scenario().clone(), playback.cursor(), String::from);
        Author { playback, editor, chance: Chance::new(seed), captions: Vec::new(), written: 0 }
    }

    fn new_words(&mut self) -> String {
        self.written += 1;
        format!("Caption {:02}.", self.written)
    }

    /// Returns the number of captions up to the present moment.
    fn captions_passed(&self) -> usize {
        self.playback.captions().iter().filter(|(line, _)| line.step < self.playback.run().steps_done()).count()
    }

    /// Lets the run follow the editor, as the session does after each edit.
    fn show(&mut self) {
        settle(&mut self.playback);
        if self.playback.scenario() != self.editor.story() {
            self.playback.edit(Edit::Story(self.editor.story().clone(), self.editor.cursor()));
            settle(&mut self.playback);
        }
        self.editor.look_at(self.playback.cursor());
    }

    fn go_to_step(&mut self, steps: usize) {
        self.playback.show_steps(steps);
        self.show();
    }

    fn make_move(&mut self) {
        self.go_to_step(usize::MAX);
        if !self.playback.is_by_hand() {
            self.playback.seek(self.playback.now() + Time::millis(self.chance.below(2) * 120));
        }

        let words = self.chance.pick::<&str>(MOVES);
        let actions = parse(&format!("raft 1\nat 0ms {words}")).expect("a move").scenario.steps.remove(0).actions;
        if self.playback.apply(Edit::Act(actions)).is_ok() {
            self.editor.record_run(self.playback.scenario(), self.playback.cursor(), None);
        }
    }

    fn keep_stop(&mut self) {
        let words = self.new_words();
        self.captions.insert(self.captions_passed(), words.clone());
        self.playback.edit(Edit::AddStop(words.clone()));
        self.editor.keep_stop(Scenario::clone(self.playback.scenario()), self.playback.cursor(), None);
    }

    fn edit_stop(&mut self) {
        let index = self.chance.below(self.captions.len() as u64) as usize;
        let line = self.playback.captions()[index].0;
        if self.chance.once_in(2) {
            self.captions[index] = self.new_words();
            return self.editor.type_caption(Some(line.step), Some(self.captions[index].clone()));
        }

        self.captions.remove(index);
        if self.playback.is_by_hand() {
            self.editor.remove_stop(line.step);
        } else {
            self.playback.apply(Edit::Caption(line, "".into())).expect("an empty caption");
            settle(&mut self.playback);
            self.editor.record_run(self.playback.scenario(), self.playback.cursor(), Some(line.step));
        }
    }

    fn remove_move(&mut self, step: usize) {
        let is_move =
            self.playback.scenario().steps.get(step).is_some_and(|step| !step.actions.iter().all(Action::is_remark));
        if is_move && self.playback.is_by_hand() && step > 0 {
            self.editor.remove_move(step).expect("no move needs another");
        }
    }

    fn edit(&mut self) {
        let step = 1 + self.chance.below(self.playback.scenario().steps.len().max(1) as u64) as usize;
        match self.chance.below(9) {
            0 | 1 => self.make_move(),
            2 => self.go_to_step(step),
            3 => self.remove_move(step),
            4 | 5 if !self.captions.is_empty() => self.edit_stop(),
            _ => self.keep_stop(),
        }
        self.show();
    }

    /// Types a last caption, perhaps looks at another stop, and opens *Share*.
    fn share(&mut self) -> Arc<Scenario> {
        let words = self.new_words();
        self.captions.insert(self.captions_passed(), words.clone());
        self.editor.type_caption(None, Some(words));
        if let Some((line, _)) = self.playback.captions().first()
            && self.chance.once_in(2)
        {
            self.go_to_step(line.step + 1);
        }

        self.playback.apply(Edit::TypedCaptions(TypedCaptions::of(&self.editor))).expect("short captions");
        self.editor.keep_typed_captions(self.playback.scenario(), self.playback.cursor());
        self.show();
        assert!(!self.editor.drawing().has_typed_captions());

        let link = Route::from(Place::Scenario(self.playback.scenario().clone())).to_string();
        match Route::parse(&link).expect("a link").place {
            Place::Scenario(story) => story,
            Place::Text(text) => Arc::new(parse(&text).expect("a scenario").scenario),
            other => panic!("{other:?} is no run"),
        }
    }
}

#[test]
fn the_link_the_embed_and_the_slides_have_the_stops_of_the_editor() {
    for seed in 0..effort::runs(2_000) {
        let mut author = Author::new(seed);
        author.make_move();
        for _ in 0..author.chance.below(14) {
            author.edit();
        }
        let story = author.share();
        let context = format!("seed {seed}\n{}", format(&story));

        let listed: Vec<&str> = author.editor.strip().stops.iter().map(|stop| stop.caption.as_str()).collect();
        assert_eq!(listed, author.captions, "the editor, {context}");

        let read: Vec<String> = Storyboard::of(&story).stops.iter().map(|stop| stop.text.caption().into()).collect();
        assert_eq!(read, author.captions, "the link, {context}");

        let choice = InlineChoice { has_logs: false, has_captions: true, is_diagram: false };
        let embedded =
            InlineEmbed::of(&InlineEmbed::measure(&story, choice, 100_000, String::from), choice, String::from).stops;
        assert_eq!(
            Vec::from_iter(embedded.into_iter().map(|stop| stop.caption)),
            author.captions,
            "the embed, {context}"
        );

        let mut deck = Deck::new(String::from);
        deck.add_run(&story, Time::ZERO, "#link");
        let slides: Vec<String> =
            deck.slides().iter().map(|slide| format!("{} {:?}", slide.heading, slide.paragraphs)).collect();
        let slide_of = |caption: &String| slides.iter().position(|slide| slide.contains(caption.trim_end_matches('.')));
        let places: Option<Vec<usize>> = author.captions.iter().map(slide_of).collect();
        assert!(places.is_some_and(|places| places.is_sorted_by(|a, b| a < b)), "the slides, {context}\n{slides:#?}");
    }
}

//! The edits of the captions that the sandbox lists. Each keeps all other steps and the present moment.
//!
//! A *stop* is a moment with a caption. The labels `starts_at_stop` and `ends_at_stop` make the viewer leave out the
//! run before the first stop and after the last.

use raft_sim_classroom::whiteboard::{Cursor, Editor};
use raft_sim_explain::storyboard::{Line, keep_stops_apart, stops_in};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_TEXT, Scenario, whole_clean_text};

use super::Playback;

/// The captions that an author has typed, and not yet kept.
#[derive(Debug)]
pub struct TypedCaptions {
    /// The new text, if any, of each of [`Playback::captions`].
    replacements: Vec<Option<String>>,
    new_caption: Option<String>,
    /// The moment at which the author began the new caption.
    typed_at: Cursor,
}

impl TypedCaptions {
    /// Returns those of an editor of the open run.
    pub fn of(editor: &Editor) -> TypedCaptions {
        TypedCaptions {
            replacements: editor.drawing().replacements().into_iter().map(|typed| typed.map(String::from)).collect(),
            new_caption: editor.drawing().new_caption().map(String::from),
            typed_at: editor.typed_at(),
        }
    }
}

impl Playback {
    pub(super) fn edit_caption(&mut self, line: Line, typed: &str) -> Result<(), Text> {
        let text = Some(whole_clean_text(typed, MAX_TEXT)?).filter(|text| !text.is_empty());
        let mut edited = self.scenario().with_caption(line.step, line.action, text).with_look_of(self.scenario());

        keep_stops_apart(self.scenario(), &mut edited, line.step);

        let loses_last_step = line.step == edited.steps.len();
        if stops_in(&edited).is_empty() {
            edited.labels.starts_at_stop = false;
            edited.labels.ends_at_stop = false;
        } else if loses_last_step && !edited.is_drawn() {
            // The viewer would play on after the stop that is now the last, and could contradict its caption.
            edited.labels.ends_at_stop = true;
        }

        self.show_edit_of_step(edited, line.step);
        Ok(())
    }

    /// The run stays at its moment. A caption that is too long changes nothing.
    pub(super) fn keep_typed_captions(&mut self, typed: TypedCaptions) -> Result<(), Text> {
        let clean = |typed: Option<String>| typed.map(|typed| whole_clean_text(&typed, MAX_TEXT)).transpose();
        let mut replacements = typed.replacements.into_iter().map(clean).collect::<Result<Vec<_>, _>>()?;
        let new_caption = clean(typed.new_caption)?;

        let mut present = self.cursor();
        if let Some(caption) = new_caption {
            // The field with the new caption is at every moment that has no caption yet.
            let place = if self.step_with_text_here().is_some() { typed.typed_at } else { present };
            self.add_stop_at(place, &caption)?;

            let new_step = self.run().steps_done().saturating_sub(1);
            let earlier_captions = self.captions().iter().filter(|(line, _)| line.step < new_step).count();
            replacements.insert(earlier_captions.min(replacements.len()), None);

            // The new step is an event.
            if place == present {
                present = self.cursor();
            } else if (place.now, place.event) < (present.now, present.event) {
                present = Cursor { steps: present.steps + 1, event: present.event + 1, ..present };
            }
        }

        let mut story = Scenario::clone(self.scenario());
        let captions = story.steps.iter_mut().flat_map(|step| &mut step.actions).filter_map(|action| match action {
            Action::Note(caption) | Action::Stop { caption, .. } => Some(caption),
            _ => None,
        });
        for (caption, replacement) in captions.zip(replacements) {
            if let Some(replacement) = replacement {
                *caption = replacement;
            }
        }

        if story != **self.scenario() || present != self.cursor() {
            self.show_version(story, present);
        }
        Ok(())
    }

    fn add_stop_at(&mut self, place: Cursor, caption: &str) -> Result<(), Text> {
        if place != self.cursor() {
            self.show_version(Scenario::clone(self.scenario()), place);
            self.hurry_seek(place.event);
        }
        self.add_stop(caption)
    }

    /// Shows a version in which one step has other texts, or is gone with its last text, at the present moment.
    pub(super) fn show_edit_of_step(&mut self, edited: Scenario, step: usize) {
        let mut cursor = self.cursor();
        // Each step is an event, so removing a past step lowers the number of the current event.
        if edited.steps.len() < self.scenario().steps.len() && step < cursor.steps {
            cursor.steps -= 1;
            cursor.event -= 1;
        }
        self.show_version(edited, cursor);
    }
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_explain::storyboard::Storyboard;
    use raft_sim_scenario::{format, parse};

    use super::*;
    use crate::state::playback::Edit;

    const STORY: &str = "raft 1\nservers 3\nat 0ms stop One.\nat 0ms timeout S1\nnote Two.\nwhen leader note Three.\n\
                         after 200ms crash S1\nask \"Who?\" (\"S1\") \"S2\"\nbecause It led.\nat 400ms stop Four.\n";

    /// Returns a run that has been at 1 s, and is now at 80 ms.
    fn rewound(text: &str) -> Playback {
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        playback.seek(Time::seconds(1));
        playback.seek(Time::millis(80));
        playback
    }

    fn texts(playback: &Playback) -> Vec<String> {
        playback.captions().into_iter().map(|(_, text)| text).collect()
    }

    fn last_digest(mut playback: Playback) -> u64 {
        playback.seek(Time::seconds(1));
        playback.world().digest()
    }

    #[test]
    fn each_caption_changes_or_goes_and_the_run_stays() {
        for (index, typed) in (0..4).flat_map(|index| [(index, "New."), (index, "")]) {
            let mut playback = rewound(STORY);
            let place = |it: &Playback| (it.now(), it.end(), it.world().digest(), it.branches().len());
            let before = place(&playback);
            playback.edit(Edit::Caption(playback.captions()[index].0, typed.into()));
            let mut expected = vec!["One.", "Two.", "Three.", "Four."];
            expected[index] = typed;
            expected.retain(|text| !text.is_empty());
            assert_eq!(texts(&playback), expected);
            assert_eq!(place(&playback), before, "{expected:?}");
            let linked = rewound(&format(playback.scenario()));
            assert_eq!(playback.history.listed, linked.history.listed, "{expected:?}");
            assert_eq!(last_digest(linked), last_digest(rewound(STORY)), "{expected:?}");
        }
    }

    #[test]
    fn a_new_caption_keeps_its_messages_until_an_edit_stops_them() {
        let mut playback = rewound("raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\n");
        playback.seek(Time::millis(5));
        playback.edit(Edit::AddStop("S1 asks.".into()));
        let text = |playback: &Playback| format(playback.scenario());
        assert!(text(&playback).ends_with("  stop S1 asks.\n  point messages in-flight vote\n"), "{}", text(&playback));

        let mut editor = Editor::new(playback.scenario().clone(), Cursor::of(playback.run()), String::from);
        editor.remove_move(0).expect("the timeout is a move");
        assert!(format(editor.story()).ends_with("\nat 5ms stop S1 asks.\n"), "{}", format(editor.story()));
    }

    #[test]
    fn a_story_ends_at_the_stop_before_a_removed_one_unless_an_action_follows() {
        for (action, plays_on) in [("", false), ("at 2s crash S3", true)] {
            let start = "raft 1\nat 0ms timeout S1\nat 100ms write x=1\nat 105ms stop Not saved.";
            let mut playback = rewound(&format!("{start}\n{action}\nat 3s stop Saved.\n"));
            playback.edit(Edit::Caption(playback.captions()[1].0, "".into()));
            assert_eq!(Storyboard::of(playback.scenario()).end.world().now() > Time::millis(105), plays_on);
            playback.edit(Edit::Caption(playback.captions()[0].0, "".into()));
            assert!(playback.labels().is_empty(), "a run without stops is no story");
        }
    }

    #[test]
    fn a_new_story_opens_at_its_first_stop_unless_it_has_an_introduction() {
        for (header, position) in [("", 1), ("about An election.", 0)] {
            let mut playback = rewound(&format!("raft 1\n{header}\n"));
            playback.edit(Edit::AddStop("Look.".into()));
            playback.open_in_viewer(0, false);
            let bookmark = playback.reader().expect("a story").bookmark();
            assert_eq!((bookmark.position, bookmark.is_first), (position, true));
        }
    }

    #[test]
    fn a_seek_to_the_event_of_a_stop_returns_to_its_time() {
        let mut playback = rewound("raft 1\nset election-timeout 5s..6s\nat 10ms stop Quiet.\n");
        playback.seek_event(playback.world().events());
        assert_eq!((playback.now(), playback.caption_here()), (Time::millis(10), Some((0, "Quiet."))));
    }

    #[test]
    fn a_caption_keeps_the_clock_although_no_event_follows() {
        let mut playback = rewound("raft 1\nservers 3\nset election-timeout 5s..6s\n");
        playback.edit(Edit::CaptionHere("Quiet.".into()));
        assert_eq!((playback.now(), playback.end()), (Time::millis(80), Time::seconds(1)));
        assert!(playback.apply(Edit::Caption(playback.captions()[0].0, "x".repeat(MAX_TEXT + 1))).is_err());
        assert_eq!(texts(&playback), ["Quiet."]);
    }
}

//! The inline embeds that an author has made of a story. Links in the author's text name their ids, so *Share* must
//! offer the same embeds again after each correction.
//!
//! The browser stores a line for each *key*, followed by the embeds: `run-3f2a raft-split,1,logs raft-split-2,4,dark`.
//! A story has up to two keys. That of its saved version survives any edit in the page. That of its run without the
//! texts also finds a story that comes back as a link or a file, with other captions or another title.

use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format, text};

use super::embed_form::EmbedForm;
use super::embed_snippets::Theme;
use crate::state::workspace::DiagramKind;
use crate::text::common;

/// The start of each id that the script for code blocks accepts.
const PREFIX: &str = "raft-";

const MAX_WORDS_IN_ID: usize = 3;
const MAX_ID_LENGTH: usize = 60;

/// The number of stored lines, which is enough for 500 stories.
const MAX_LINES: usize = 1_000;

const THEMES: [(&str, Theme); 3] = [("light", Theme::Light), ("dark", Theme::Dark), ("system", Theme::System)];
const DIAGRAMS: [DiagramKind; 2] = [DiagramKind::Roles, DiagramKind::SpaceTime];

/// An inline component with the choices that shape it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KnownEmbed {
    /// Its id.
    pub id: String,
    /// Its stop, and a word for each other choice, with commas.
    choices: String,
}

impl KnownEmbed {
    /// Returns the embed that a form describes.
    pub fn of(form: &EmbedForm) -> KnownEmbed {
        let ticked = [("logs", form.has_logs), ("captions", form.has_captions), ("block", form.is_block)];
        let themes = THEMES.map(|(word, theme)| (word, form.theme == theme));
        let diagrams = DIAGRAMS.map(|kind| (kind.option(), form.diagram == Some(kind)));

        let mut choices = form.stop().unwrap_or(1).to_string();
        for (word, _) in ticked.into_iter().chain(themes).chain(diagrams).filter(|(_, is_chosen)| *is_chosen) {
            choices.extend([",", word]);
        }
        KnownEmbed { id: form.id.clone(), choices }
    }

    /// Returns a form with this embed's choices. The story may have lost stops since.
    pub fn restore(&self, form: EmbedForm) -> EmbedForm {
        let has = |word: &str| self.choices.split(',').any(|choice| choice == word);
        let stop = self.choices.split(',').next().and_then(|stop| stop.parse().ok()).unwrap_or(1);
        EmbedForm {
            id: self.id.clone(),
            is_inline: true,
            chosen_stop: Some(form.stop_count.min(stop)),
            has_logs: has("logs"),
            has_captions: has("captions"),
            is_block: has("block"),
            theme: THEMES.into_iter().find(|(word, _)| has(word)).map_or(Theme::Page, |(_, theme)| theme),
            diagram: DIAGRAMS.into_iter().find(|kind| has(kind.option())),
            ..form
        }
    }

    /// Returns a further embed of the story with the same choices, and an id such as `raft-split-2`.
    pub fn copy_among(&self, all: &[KnownEmbed]) -> KnownEmbed {
        let first = &all.first().unwrap_or(self).id;
        let stem = &first[..first.len().min(MAX_ID_LENGTH - "-99".len())];
        let mut ids = (2..).map(|number| format!("{stem}-{number}"));
        let id = ids.find(|id| all.iter().all(|embed| embed.id != *id)).unwrap_or_default();
        KnownEmbed { id, choices: self.choices.clone() }
    }

    fn read(word: &str) -> Option<KnownEmbed> {
        let (id, choices) = word.split_once(',')?;
        is_valid(id).then(|| KnownEmbed { id: id.into(), choices: choices.into() })
    }
}

/// The names under which the browser remembers the embeds of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryKeys {
    saved_story: Option<String>,
    run_digest: u64,
}

impl StoryKeys {
    /// Returns the keys of a story. `saved_story` is the id of its saved version.
    pub fn of(scenario: &Scenario, saved_story: Option<String>) -> StoryKeys {
        let mut run = Scenario { title: String::new(), about: Vec::new(), ..scenario.clone() };
        for step in &mut run.steps {
            step.actions.retain(|action| !action.is_remark());
        }
        StoryKeys { saved_story, run_digest: Digest::of(&format(&run)) }
    }

    /// Returns the keys, the more certain one first.
    fn names(&self) -> Vec<String> {
        let saved = self.saved_story.iter().map(|id| format!("saved-{id}"));
        saved.chain([format!("run-{:x}", self.run_digest)]).collect()
    }

    /// Returns the story's embeds from the stored text.
    pub fn embeds(&self, stored: &str) -> Vec<KnownEmbed> {
        let line_of = |name: &String| stored.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        let line = self.names().iter().find_map(line_of).unwrap_or_default();
        line.split(' ').filter_map(KnownEmbed::read).collect()
    }

    /// Returns a first id, such as `raft-split-vote-3f2`. Its digits tell stories apart whose titles begin alike, or have
    /// no Latin letters.
    pub fn propose_id(&self, title: &str) -> String {
        let title = title.to_ascii_lowercase();
        let words = title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        let mut name: String = words.take(MAX_WORDS_IN_ID).flat_map(|word| [word, "-"]).collect();
        name.truncate(MAX_ID_LENGTH / 2);
        format!("{PREFIX}{name}{:03x}", self.run_digest % 0x1000)
    }

    /// Returns the stored text with these embeds for the story. The least recently shared stories give way.
    pub fn remember(&self, stored: &str, embeds: &[KnownEmbed]) -> String {
        let words = Vec::from_iter(embeds.iter().map(|embed| format!("{},{}", embed.id, embed.choices))).join(" ");
        let names = self.names();
        let own = names.iter().map(|name| format!("{name} {words}"));
        let is_own = |line: &str| line.split(' ').next().is_some_and(|key| names.iter().any(|name| name == key));
        let others = stored.lines().filter(|line| !is_own(line)).map(String::from);
        Vec::from_iter(own.chain(others).take(MAX_LINES)).join("\n")
    }
}

/// Returns true for an id that needs no escapes in HTML, a URL or a selector.
fn is_valid(id: &str) -> bool {
    id.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && id.len() <= MAX_ID_LENGTH
        && id.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter))
}

/// Returns the error in a typed id. `others` are the story's other embeds.
pub fn error_in(typed: &str, others: &[KnownEmbed]) -> Option<Text> {
    let id = Text::verbatim(common::cut(typed, MAX_ID_LENGTH));
    if !is_valid(typed) {
        Some(text!(
            "“{id}” is not an id. Start with a letter, and use at most {most} letters, digits and hyphens, as in raft-split.",
            id,
            most = MAX_ID_LENGTH
        ))
    } else if others.iter().any(|other| other.id == typed) {
        Some(text!("Another embed of this story has the id “{id}”. Choose a different one.", id))
    } else {
        None
    }
}

/// Returns the error in an id that a code block cannot have.
pub fn error_in_block(id: &str) -> Option<Text> {
    let has_prefix = id.strip_prefix(PREFIX).is_some_and(|rest| !rest.is_empty());
    (!has_prefix).then(|| text!("The id of a code block must start with “raft-”, as in raft-split."))
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    fn keys(title: &str, steps: &str, saved_story: Option<&str>) -> StoryKeys {
        let scenario = parse(&format!("raft 1\ntitle {title}\n{steps}")).expect("a scenario").scenario;
        StoryKeys::of(&scenario, saved_story.map(String::from))
    }

    fn embed(id: &str) -> KnownEmbed {
        KnownEmbed::of(&EmbedForm { id: id.into(), ..EmbedForm::default() })
    }

    #[test]
    fn an_embed_survives_new_texts_and_in_a_saved_story_also_new_actions() {
        let stored = keys("A crsh", "at 1s crash S1\nstop It crshes.", Some("a")).remember("", &[embed("crash")]);

        let corrected = "at 1s crash S1\nstop It crashes.";
        for (steps, saved_story, is_same) in [
            (corrected, Some("a"), true),
            (corrected, None, true),
            (corrected, Some("copy"), true),
            ("at 1s crash S2\nstop It crashes.", Some("a"), true),
            ("at 1s crash S2\nstop It crashes.", Some("b"), false),
        ] {
            let found = keys("A crash", steps, saved_story).embeds(&stored);
            assert_eq!(found == [embed("crash")], is_same, "{steps} {saved_story:?}");
        }
    }

    #[test]
    fn each_choice_comes_back_and_a_removed_stop_becomes_the_last() {
        let blank = EmbedForm { is_component: true, stop_count: 4, theme: Theme::Page, ..EmbedForm::default() };
        let plain = EmbedForm { id: "a".into(), is_inline: true, chosen_stop: Some(3), ..blank.clone() };
        let story = keys("A", "at 1s stop One.", None);
        for form in [
            plain.clone(),
            EmbedForm { diagram: Some(DiagramKind::SpaceTime), ..plain.clone() },
            EmbedForm { has_logs: true, theme: Theme::Dark, ..plain.clone() },
            EmbedForm { has_captions: true, is_block: true, theme: Theme::System, ..plain.clone() },
        ] {
            let stored = story.remember("", &[KnownEmbed::of(&form)]);
            assert_eq!(story.embeds(&stored)[0].restore(blank.clone()), form);
        }
        assert_eq!(KnownEmbed::of(&plain).restore(EmbedForm { stop_count: 2, ..blank }).stop(), Some(2));
    }

    #[test]
    fn a_story_has_one_line_for_each_key_and_the_oldest_lines_give_way() {
        let story = keys("A", "at 1s stop One.", Some("a"));
        let full = Vec::from_iter((0..MAX_LINES).map(|n| format!("run-{n} id{n},1"))).join("\n");
        let embeds = [embed("new"), embed("new-2")];
        let stored = story.remember(&story.remember(&full, &[embed("old")]), &embeds);

        assert_eq!(story.embeds(&stored), embeds);
        assert_eq!(stored.lines().count(), MAX_LINES);
        assert!(stored.contains("\nrun-0 id0,1\n") && !stored.contains("old"));
    }

    #[test]
    fn each_proposed_id_suits_a_code_block() {
        let story = keys("A", "at 1s stop One.", None);
        for title in ["Figure 8: \"why\" it fails", "选举", &"long".repeat(40)] {
            let mut embeds = vec![embed(&story.propose_id(title))];
            for _ in 0..12 {
                let copy = embeds[0].copy_among(&embeds);
                assert_eq!(error_in(&copy.id, &embeds), None);
                embeds.push(copy);
            }
            assert!(embeds.iter().all(|embed| is_valid(&embed.id) && error_in_block(&embed.id).is_none()), "{title}");
        }
    }

    #[test]
    fn an_id_that_would_break_its_snippet_is_refused() {
        for typed in ["", "two words", "a\"b", "a,b", "8", "选举", &"a".repeat(61), "taken"] {
            assert!(error_in(typed, &[embed("taken")]).is_some(), "{typed}");
        }
        assert!(error_in("split", &[]).is_none() && error_in_block("split").is_some());
    }
}

//! The inline embeds that an author has made of a story. Links in the author's text name their ids, so *Share* must
//! offer the same embeds again after each correction. `state/story/story_keys.rs` finds the stored line of a story.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::embed_form::EmbedForm;
use super::embed_snippets::Theme;
use crate::state::story::story_keys::StoryKeys;
use crate::state::workspace::DiagramKind;
use crate::text::common;

/// The start of each id that the script for code blocks accepts.
const PREFIX: &str = "raft-";

const MAX_WORDS_IN_ID: usize = 3;
const MAX_ID_LENGTH: usize = 60;

const THEMES: [(&str, Theme); 3] = [("light", Theme::Light), ("dark", Theme::Dark), ("system", Theme::System)];
const DIAGRAMS: [DiagramKind; 2] = [DiagramKind::Roles, DiagramKind::SpaceTime];

/// An inline component with the choices that shape it. It keeps its id if the author later gives it a box.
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
        let ticked = [
            ("logs", form.has_logs),
            ("captions", form.has_captions),
            ("block", form.is_block),
            ("picture", form.has_poster),
            ("boxed", !form.is_inline),
        ];
        let themes = THEMES.map(|(word, theme)| (word, form.theme == theme));
        let diagrams = DIAGRAMS.map(|kind| (kind.option(), form.diagram == Some(kind)));

        let mut choices = form.stop().unwrap_or(0).to_string();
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
            is_inline: !has("boxed"),
            chosen_stop: Some(form.stop_count.min(stop)),
            has_logs: has("logs"),
            has_captions: has("captions"),
            is_block: has("block"),
            has_poster: has("picture"),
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

/// Returns the embeds of a story from the stored text.
pub fn embeds_of(story: &StoryKeys, stored: &str) -> Vec<KnownEmbed> {
    story.line(stored).unwrap_or_default().split(' ').filter_map(KnownEmbed::read).collect()
}

/// Returns the stored text in which an embed replaces the story's one with `old_id`, or is added. The story's other
/// embeds stay, also those that another tab has stored.
pub fn with_embed(story: &StoryKeys, stored: &str, old_id: &str, embed: &KnownEmbed) -> String {
    let mut embeds = embeds_of(story, stored);
    embeds.retain(|other| other.id == old_id || other.id != embed.id);
    match embeds.iter_mut().find(|other| other.id == old_id) {
        Some(old) => old.clone_from(embed),
        None => embeds.push(embed.clone()),
    }

    let mut words = Vec::from_iter(embeds.iter().map(|embed| format!("{},{}", embed.id, embed.choices)));
    // A newer release may have stored words that this one cannot read.
    let old_words = story.line(stored).unwrap_or_default().split_whitespace();
    words.extend(old_words.filter(|word| KnownEmbed::read(word).is_none()).map(String::from));
    story.with_line(stored, &words.join(" "))
}

/// Returns a first id, such as `raft-split-vote-3f2`. Its digits tell stories apart whose titles begin alike, or have no
/// Latin letters.
pub fn propose_id(story: &StoryKeys, title: &str) -> String {
    let title = title.to_ascii_lowercase();
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut name: String = words.take(MAX_WORDS_IN_ID).flat_map(|word| [word, "-"]).collect();
    name.truncate(MAX_ID_LENGTH / 2);
    format!("{PREFIX}{name}{:03x}", story.run_digest % 0x1000)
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
    use crate::state::story::story_keys::MAX_LINES;

    fn keys(title: &str, steps: &str, saved_story: Option<&str>) -> StoryKeys {
        let scenario = parse(&format!("raft 1\ntitle {title}\n{steps}")).expect("a scenario").scenario;
        StoryKeys::of(&scenario, saved_story)
    }

    fn embed(id: &str) -> KnownEmbed {
        KnownEmbed::of(&EmbedForm { id: id.into(), is_inline: true, ..EmbedForm::default() })
    }

    fn added(story: &StoryKeys, stored: &str, embed: &KnownEmbed) -> String {
        with_embed(story, stored, &embed.id, embed)
    }

    fn ids(story: &StoryKeys, stored: &str) -> Vec<String> {
        embeds_of(story, stored).into_iter().map(|embed| embed.id).collect()
    }

    #[test]
    fn the_lines_of_version_0_1_11_find_their_stories() {
        let stored = "saved-1f raft-crash-2,2,dark\nrun-c5bec4e07ff7ad2b raft-crash,1,logs";
        let story = |saved_story| keys("A crash", "at 1s crash S1\nstop It crashes.\nat 2s stop Later.", saved_story);
        assert_eq!(ids(&story(None), stored), ["raft-crash"]);
        assert_eq!(ids(&story(Some("1f")), stored), ["raft-crash-2"]);

        let form = embeds_of(&story(None), stored)[0].restore(EmbedForm { stop_count: 2, ..EmbedForm::default() });
        assert!(form.is_inline && form.has_logs && form.stop() == Some(1));
    }

    #[test]
    fn a_story_with_another_stop_keeps_its_embed_by_its_title_or_as_a_saved_copy() {
        let first = "at 1s stop One.";
        let edited = "at 1s stop One.\nat 2s stop Two.";
        for (title, is_found) in [("A crash", true), (crate::state::scenarios::first().title.as_str(), false)] {
            let original = keys(title, first, None);
            let stored = added(&original, "", &embed("crash"));
            assert_eq!(ids(&keys(title, edited, None), &stored) == ["crash"], is_found, "{title}");

            let stored = original.passed_on(&stored, "copy").expect("it has an embed");
            assert_eq!(ids(&keys("Another title", edited, Some("copy")), &stored), ["crash"]);
        }
    }

    #[test]
    fn a_changed_embed_leaves_the_one_of_another_tab_alone() {
        let story = keys("A", "at 1s stop One.", None);
        let stored = added(&story, &added(&story, "", &embed("own")), &embed("other"));
        assert_eq!(ids(&story, &with_embed(&story, &stored, "own", &embed("renamed"))), ["renamed", "other"]);
    }

    #[test]
    fn a_word_of_a_newer_release_stays() {
        let story = keys("A", "at 1s stop One.", None);
        let stored = added(&story, &story.with_line("", "group:week-1"), &embed("own"));
        assert_eq!(ids(&story, &stored), ["own"]);
        assert!(stored.ends_with(" group:week-1"), "{stored}");
    }

    #[test]
    fn an_embed_survives_new_texts_and_in_a_saved_story_also_new_actions() {
        let stored = added(&keys("A crsh", "at 1s crash S1\nstop It crshes.", Some("a")), "", &embed("crash"));

        let corrected = "at 1s crash S1\nstop It crashes.";
        for (steps, saved_story, is_same) in [
            (corrected, Some("a"), true),
            (corrected, None, true),
            (corrected, Some("copy"), true),
            ("at 1s crash S2\nstop It crashes.", Some("a"), true),
            ("at 1s crash S2\nstop It crashes.", Some("b"), false),
        ] {
            let found = embeds_of(&keys("A crash", steps, saved_story), &stored);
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
            EmbedForm { is_inline: false, chosen_stop: Some(0), ..plain.clone() },
            EmbedForm { diagram: Some(DiagramKind::SpaceTime), ..plain.clone() },
            EmbedForm { has_logs: true, theme: Theme::Dark, ..plain.clone() },
            EmbedForm { has_captions: true, is_block: true, theme: Theme::System, ..plain.clone() },
        ] {
            let stored = added(&story, "", &KnownEmbed::of(&form));
            assert_eq!(embeds_of(&story, &stored)[0].restore(blank.clone()), form);
        }
        assert_eq!(KnownEmbed::of(&plain).restore(EmbedForm { stop_count: 2, ..blank }).stop(), Some(2));
    }

    #[test]
    fn a_story_has_one_line_for_each_key_and_the_oldest_lines_give_way() {
        let story = keys("A", "at 1s stop One.", Some("a"));
        let full = Vec::from_iter((0..MAX_LINES).map(|n| format!("run-{n} id{n},1"))).join("\n");
        let embeds = [embed("new"), embed("new-2")];
        let stored =
            added(&story, &with_embed(&story, &added(&story, &full, &embed("old")), "old", &embeds[0]), &embeds[1]);

        assert_eq!(embeds_of(&story, &stored), embeds);
        assert_eq!(stored.lines().count(), MAX_LINES);
        assert!(stored.contains("\nrun-0 id0,1\n") && !stored.contains("old"));
    }

    #[test]
    fn each_proposed_id_suits_a_code_block() {
        let story = keys("A", "at 1s stop One.", None);
        for title in ["Figure 8: \"why\" it fails", "选举", &"long".repeat(40)] {
            let mut embeds = vec![embed(&propose_id(&story, title))];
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

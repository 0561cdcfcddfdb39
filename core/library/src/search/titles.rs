//! The questions and titles that the page prints. A text that repeats one asks for exactly this, so its row comes
//! first. The ranking cannot promise that: it drops words such as "one" and "not", and knows only some Chinese words.

use crate::answers::answers;
use crate::catalogue::Entry;

/// The owner of a title.
#[derive(Clone, Copy)]
pub(super) enum Titled {
    /// The answer with this name.
    Answer(&'static str),
    /// The scenario with this name.
    Scenario(&'static str),
}

/// The [`wording`] of each title in English and in the reader's language, with its owner.
pub(super) struct Titles(Vec<(String, Titled)>);

impl Titles {
    pub(super) fn new(entries: &[&Entry], translate: &dyn Fn(&str) -> String) -> Titles {
        let mut titles = Vec::new();
        let mut add = |english: &str, owner: Titled| {
            titles.push((wording(english), owner));
            titles.push((wording(&translate(english)), owner));
        };

        // A story can have a frequent question as its title. The answer comes first, because it leads to the story.
        for answer in answers() {
            add(answer.question, Titled::Answer(answer.name));
        }
        for entry in entries {
            add(&entry.title, Titled::Scenario(entry.shipped.name));
        }

        // The description of a story begins with the question that it answers.
        for entry in entries {
            for about in [&entry.about, &translate(&entry.about)] {
                let question = opening_question(about);
                titles.extend(question.map(|question| (wording(question), Titled::Scenario(entry.shipped.name))));
            }
        }
        Titles(titles)
    }

    /// Returns the owners of the titles that a text repeats. An owner can occur twice.
    pub(super) fn owners(&self, text: &str) -> impl Iterator<Item = Titled> {
        let typed = wording(text);
        self.0.iter().filter(move |(title, _)| *title == typed).map(|(_, owner)| *owner)
    }
}

/// Returns the first sentence of a text, if this is a question.
pub fn opening_question(text: &str) -> Option<&str> {
    let (question, _) = text.split_once(['?', '？'])?;
    let is_first = !question.contains(". ") && !question.contains('。');
    is_first.then_some(question)
}

/// Returns the letters and digits of a text in lowercase. A text repeats a title if the two have the same wording.
pub fn wording(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

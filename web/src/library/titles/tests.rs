//! Types what the library prints into its search, in English and in Chinese.

use std::sync::LazyLock;

use raft_library::answers::answers;
use raft_library::catalogue::{entries, fixes};
use raft_library::search::Library;
use raft_library::stories;

use super::*;
use crate::library::search::{offers, tool_for};
use crate::library::search_text;
use crate::text::table::Table;

/// A language of the page, as its search gets it.
struct Language {
    say: fn(Text) -> String,
    library: Library,
}

static LANGUAGES: LazyLock<[Language; 2]> = LazyLock::new(|| {
    let language = |say: fn(Text) -> String| Language {
        say,
        library: Library::translated(|english| say(english.to_owned().into())),
    };
    [language(String::from), language(in_chinese)]
});

fn in_chinese(text: Text) -> String {
    static TABLE: LazyLock<Table> = LazyLock::new(Table::chinese);
    TABLE.say(&text)
}

impl Language {
    fn rows(&self, query: &str) -> Vec<Offer> {
        offers(&self.library, query, None, self.say)
    }
}

/// Checks that each text, typed in each language, has the row that opens its target first. Only a row with the same
/// title can come before it, such as the story "Split vote" before the chapter of that name.
#[track_caller]
fn check_first_rows(printed: impl IntoIterator<Item = (Text, Opens)>) {
    let printed = Vec::from_iter(printed);
    let mut wrong = Vec::new();
    for language in &*LANGUAGES {
        for (text, target) in &printed {
            let typed = (language.say)(text.clone());
            let is_typed = |title: &Text| (language.say)(title.clone()) == typed;
            let is_namesake = |row: &Offer| {
                is_typed(&row.title) || printed.iter().any(|(title, opens)| *opens == row.opens && is_typed(title))
            };

            let rows = language.rows(&typed);
            let first = rows.iter().find(|row| row.opens == *target || !is_namesake(row));
            if first.is_none_or(|row| row.opens != *target) {
                wrong.push(format!("{typed}: {:?}, and not {target:?}", first.map(|row| &row.opens)));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_frequent_question_finds_its_answer() {
    let target = |answer| tool_for(&answer).unwrap_or(Opens::Answer(answer.name));
    check_first_rows(answers().into_iter().map(|answer| (answer.question.into(), target(answer))));
}

#[test]
fn each_title_finds_its_story_or_exercise() {
    let stories = stories::all().map(|story| scenarios::find(story.name).expect("a scenario"));
    let all = stories.chain(scenarios::EXERCISES);

    // A story whose title is a frequent question opens through its answer.
    let answers = answers();
    check_first_rows(all.map(|shipped| {
        let title = title_in(shipped.text);
        let answer = answers.iter().find(|answer| answer.question == title && answer.shown_by(shipped.name));
        (title.into(), answer.map_or(Opens::Scenario(shipped.name), |answer| Opens::Answer(answer.name)))
    }));
}

/// Stories can share their question with an answer or with each other, as a fix does with its fault.
#[test]
fn the_question_of_each_story_finds_a_row_that_prints_it() {
    let mut wrong = Vec::new();
    for entry in entries().iter().chain(&fixes()) {
        for language in &*LANGUAGES {
            let about = (language.say)((&entry.about).into());
            let Some(question) = opening_question(&about) else { continue };

            let rows = language.rows(question);
            let asks = |text: &Text| wording(&(language.say)(text.clone())).starts_with(&wording(question));
            if !rows.first().is_some_and(|row| asks(&row.title) || asks(&row.text)) {
                wrong.push(format!("{question}: {:?}", rows.first().map(|row| &row.opens)));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_title_finds_its_section_trial_chapter_rule_or_level() {
    let mut printed: Vec<(Text, Place)> = Vec::new();
    printed.extend(Section::all().map(|section| (section.words().0.into(), section.place())));
    printed.extend(TOPICS.map(|topic| (topic.about.into(), Section::Topic(topic).place())));
    for trial in &TRIALS {
        printed.extend([trial.title, trial.about].map(|text| (text.into(), Place::Trial(trial.name.into()))));
    }

    printed.extend(TOPICS.into_iter().flat_map(crate::library::chapters));
    let titles = |course: Course| course.chapters.into_iter().map(|step| (Text::from(step.title), step.scenario));
    printed.extend(titles(Course::first()).map(|(title, name)| (title, Place::Lesson(name))));
    printed.extend(titles(Course::rules()).map(|(title, name)| (title, Place::Demo(name))));
    printed.extend(scenarios::RULES.iter().map(|rule| (title_in(rule.text).into(), Place::Demo(rule.name.into()))));

    for (&name, n) in levels::NAMES.iter().zip(1_usize..) {
        let title = title_in(levels::source(name).expect("a level"));
        printed.push((raft_sim_scenario::text!("Level {n}: {title}", n, title), Place::Level(name.into())));
    }
    check_first_rows(printed.into_iter().map(|(text, place)| (text, Opens::Place(place))));
}

#[test]
fn a_level_without_its_number_follows_the_answer_to_these_words() {
    let [english, _] = &*LANGUAGES;
    let opens = |query| english.rows(query).into_iter().map(|row| row.opens).collect::<Vec<_>>();
    let level = |name: &str| Opens::Place(Place::Level(name.into()));
    assert_eq!(opens("raft")[..2], [Opens::Answer("what-is-raft"), level("raft")]);
    assert_eq!(opens("echo")[0], level("echo"));
}

#[test]
fn the_example_after_an_empty_result_finds_its_checklist() {
    for language in &*LANGUAGES {
        let advice = (language.say)(search_text::NOTHING.into());
        let example = advice.split(['"', '“', '”']).nth(1).expect("a quoted example");
        assert_eq!(language.rows(example)[0].opens, Opens::Answer("leader-changes"), "{example}");
    }
}

#[test]
fn a_chinese_question_in_other_words_finds_its_answer() {
    let [_, chinese] = &*LANGUAGES;
    for (question, answer) in [
        ("两个候选人票数相同怎么办", "equal-votes"),
        ("哪些状态需要写入磁盘", "persistent-state"),
        ("客户端重试会执行两次吗", "runs-twice"),
    ] {
        assert_eq!(chinese.rows(question)[0].opens, Opens::Answer(answer), "{question}");
    }
}

//! A chapter's part of the essay, from the lines `#>` of its lesson files.

use crate::state::learning::course::Chapter;
use crate::state::learning::lesson_files;

/// The subject of a paragraph.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// `#> from 3: …`: the stops of the chapter.
    Stops,
    /// `#> aside deputy: …`: the detour with this name.
    Detour(&'static str),
    /// `#> practice: …`: other implementations.
    Practice,
}

/// Returns the paragraphs of a chapter, in English.
pub fn paragraphs(chapter: &Chapter) -> Vec<(Subject, &'static str)> {
    let files = [&chapter.scenario].into_iter().chain(&chapter.further).filter_map(|name| lesson_files::text(name));
    files.flat_map(str::lines).filter_map(paragraph).collect()
}

fn paragraph(line: &'static str) -> Option<(Subject, &'static str)> {
    let (label, text) = line.strip_prefix("#> ")?.split_once(": ")?;
    let subject = match label.strip_prefix("aside ") {
        Some(name) => Subject::Detour(name),
        None if label == "practice" => Subject::Practice,
        None => Subject::Stops,
    };
    Some((subject, text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::learning::course::Course;

    #[test]
    fn each_chapter_has_a_translated_essay_which_in_part_two_ends_with_real_systems() {
        // An editor of catalogs breaks a long string into several lines.
        let catalog = include_str!("../../../www/course/essay.zh-Hans.po").replace("\"\n\"", "");
        let course = Course::first();
        for (index, chapter) in course.chapters.iter().enumerate() {
            let essay = paragraphs(chapter);
            let (last, _) = essay.last().expect("an essay");
            assert_eq!(*last == Subject::Practice, course.parts[1].chapters.contains(&index), "{}", chapter.title);
            for (_, text) in essay {
                assert!(catalog.contains(&format!("msgid \"{text}\"")), "{text}");
            }
        }
    }
}

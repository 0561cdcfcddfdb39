//! The picture that stands in the place of an inline embed.

use crate::raftlab;

fn poster(options: &[&str], input: &str) -> String {
    let answer = raftlab(&[&["export", "-", "--as", "svg", "--view", "embed"], options].concat(), input);
    assert_eq!(answer.code, 0, "{}", answer.err);
    answer.out
}

#[test]
fn the_manual_has_the_height_of_its_picture() {
    let manual = include_str!("../../../../docs/embed.md");
    let after = |text: &'static str, start| text.split_once(start).expect("a part of the manual").1;
    let story = after(manual, "Save this as `cut-off.raft`:\n\n```raft\n").split("```").next().expect("a story");
    let image = after(manual, "<img src=\"cut-off.svg\"");
    let height = after(image, "height=\"").split('"').next().expect("a height");
    let file = poster(&["--stops", "1"], story);
    assert!(file.contains(&format!("width=\"100%\" height=\"{height}\"")), "{}", &file[..200]);
}

#[test]
fn the_stops_of_a_lesson_count_through_all_its_runs() {
    let lesson = "raft 1\nat 0ms timeout S1\nonly 1 at 100ms stop Alpha.\nswitch Go\n\
                  only 2 at 200ms stop Beta.\nonly 2 at 300ms stop Gamma.\n";
    for (options, caption) in [(&[][..], "Alpha."), (&["--stops", "2"], "Beta."), (&["--stops", "3"], "Gamma.")] {
        assert!(poster(options, lesson).contains(&format!("<desc>{caption}")), "{caption}");
    }
}

#[test]
fn the_picture_of_a_lesson_does_not_answer_its_question() {
    let story = "raft 1\nservers 3\nat 0ms timeout S1\nat 200ms stop One leads.\nPRESS\nat 210ms isolate S1\n\
                 write x=2 to S1\nat 300ms stop S1 has x=2.\nask \"Is x=2 committed?\" Yes (No)\nat 400ms stop No.\n";
    // An inline story asks no questions.
    for (line, has_verdict) in [("", true), ("press Go", false)] {
        assert_eq!(poster(&["--stops", "2"], &story.replace("PRESS", line)).contains("lacks 1 copy"), has_verdict);
    }
}

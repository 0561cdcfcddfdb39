//! Outputs near the limits of their readers.

use std::fs;

use raft_sim::explore::Chance;

use crate::raftlab;

#[test]
fn format_never_makes_a_text_too_long_to_read() {
    for comment in ["", "# A comment.\n"] {
        let steps = "after 1ms\nnote A step of the story.\nmark x\n".repeat(1_500);
        let text = format!("raft 1\n{comment}{steps}");
        assert!((62_000..65_536).contains(&text.len()), "{}", text.len());

        let formatted = raftlab(&["format", "-"], &text);
        assert_eq!((formatted.code, &formatted.out), (0, &text));
    }
}

#[test]
fn pictures_and_slides_of_a_story_that_is_too_long_for_a_link_have_none_and_say_so() {
    // Random letters do not compress, and a folder may hold the slides of an earlier export.
    let mut chance = Chance::new(1);
    let mut word = |_| String::from_iter((0..9).map(|_| char::from(b'a' + chance.below(26) as u8)));
    let mut stop = |_| format!("after 1ms stop {}\n", Vec::from_iter((0..190).map(&mut word)).join(" "));
    let story = format!("raft 1\nservers 1\n{}", String::from_iter((0..14).map(&mut stop)));
    let folder = tempfile::tempdir().expect("a folder");
    let out = folder.path().to_string_lossy();
    let slides = ["slides", "--url", "https://example.org/", "--out", &out];

    for format in [&["figure", "--stops", "1"][..], &["svg"], &slides, &slides] {
        let answer = raftlab(&[&["export", "-", "--as"], format].concat(), &story);
        assert_eq!(answer.code, 0, "{}", answer.err);
        assert_eq!(answer.err.matches("too long for a link").count(), 1, "{format:?}: {}", answer.err);
        assert!(!answer.out.contains("#s"), "{format:?}");
    }
    let slide = fs::read_to_string(folder.path().join("001.svg")).expect("a slide");
    assert!(!slide.contains("example.org") && !slide.contains("Play from here"));
}

//! A story of the library is recognised in each wording that it has had.

use std::fs;
use std::path::Path;

use raft_library::recognition::{Likeness, name_by_title_hash, recognise, wording};
use raft_library::scenarios::{self, BROKEN, FIXES, SHIPPED};
use raft_library::variant::Variant;
use raft_sim::formats::share_link::View;
use raft_sim::scenario::{Scenario, parse};

fn read(text: &str) -> Scenario {
    parse(text).unwrap().scenario
}

/// Links outlive a wording, so it must be on record before the next edit replaces it. `UPDATE=1` only adds.
#[test]
fn the_wording_of_each_story_is_on_record() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/library/wordings.txt");
    let text = fs::read_to_string(&path).unwrap();
    let mut lines: Vec<Vec<String>> = text.lines().map(|line| line.split(' ').map(String::from).collect()).collect();
    let mut reworded = Vec::new();
    for story in SHIPPED.iter().chain(BROKEN).chain(FIXES) {
        let hashes: Vec<String> = wording(&read(story.text)).iter().map(|hash| format!("{hash:08x}")).collect();
        let head = vec![story.name.to_owned(), hashes[0].clone()];
        let index = lines.iter().position(|line| line.starts_with(&head)).unwrap_or_else(|| {
            lines.push(head);
            lines.len() - 1
        });
        for hash in hashes {
            if !lines[index].contains(&hash) {
                lines[index].push(hash);
                reworded.push(story.name);
            }
        }
    }
    reworded.dedup();
    if std::env::var_os("UPDATE").is_none() {
        assert!(reworded.is_empty(), "core/library/wordings.txt lacks the words of {reworded:?}; UPDATE=1 adds them");
    } else if !reworded.is_empty() {
        lines.sort();
        fs::write(path, lines.iter().map(|line| line.join(" ") + "\n").collect::<String>()).unwrap();
    }
    for line in &lines {
        let found = name_by_title_hash(u32::from_str_radix(&line[1], 16).unwrap());
        assert_eq!(found, Some(line[0].as_str()), "add the story's old title to EARLIER_TITLES");
    }
}

#[test]
fn the_link_of_wiped_disk_from_0_1_5_becomes_a_variant_with_seven_servers() {
    let present = scenarios::find("wiped-disk").unwrap().text;
    let released = read(include_str!("wiped-disk-0.1.5.raft"));
    assert_ne!(wording(&released), wording(&read(present)));
    let changed = View { servers: Some(7), ..View::default() }.apply(released.clone()).unwrap();
    let variant = Variant::find(&released, &changed).expect("a variant");
    assert!(variant.scenario.actions().all(|action| !action.is_remark()));
}

#[test]
fn only_the_present_text_is_identical_and_own_words_are_not_derived() {
    let text = scenarios::find("wiped-disk").unwrap().text;
    for (text, likeness) in [
        (text.to_owned(), Some(Likeness::Identical)),
        (include_str!("wiped-disk-0.1.5.raft").to_owned(), Some(Likeness::Derived)),
        (text.replace("point messages none", "point messages vote"), Some(Likeness::Derived)),
        (format!("{text}after 1s crash S3\n"), Some(Likeness::Derived)),
        (format!("{text}note Mine.\n"), None),
        (text.replace("latency 10ms", "latency 11ms"), None),
    ] {
        assert_eq!(recognise(&read(&text)).map(|story| story.likeness), likeness, "{text}");
    }
}

//! Tests of the text beside a run: comments, the current line, positions of characters.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_scenario as scenario;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::{Action, Parsed, Scenario, Who, parse};

use super::draft::text_of;
use super::merge::merged;
use super::*;
use crate::state::playback::{Edit, Playback};
use crate::state::scenarios;

const TEXT: &str = "raft 1\n# Mine.\nservers 3\n\nat 0ms timeout S1 # go\nwhen S1 is leader\n  write x=1\n  # later\nafter 5ms crash S1\n";

fn read(text: &str) -> Parsed {
    parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn run_of(text: &str) -> Arc<Scenario> {
    Arc::new(Document::parse(text).expect(text).first_run().scenario.clone())
}

#[test]
fn an_action_on_the_page_adds_a_line_to_the_text() {
    let parsed = read(TEXT);
    let mut playback = Playback::new(parsed.scenario.clone());
    playback.seek(Time::seconds(1));
    playback.act(Action::Restart(Who::Server(raft_core::ServerId(1)))).expect("it is down");
    let text = merged(TEXT, playback.scenario(), None);
    assert_eq!(text, [TEXT, "at 1s restart S1\n"].concat());
    // A change in the past removes the later steps. Comments before it stay.
    playback.seek(Time::millis(1));
    playback.act(Action::Pause(Who::Server(raft_core::ServerId(2)))).expect("it runs");
    let text = merged(&text, playback.scenario(), None);
    assert_eq!(text, "raft 1\n# Mine.\nservers 3\n\nat 0ms timeout S1 # go\nat 1ms pause S2\n");
}

#[test]
fn a_line_with_two_steps_follows_the_run() {
    let typed = "raft 1\nservers 3\nat 0ms timeout S1; at 100ms crash S2\n";
    let longer = run_of("raft 1\nservers 3\nat 0ms timeout S1\nat 100ms crash S2\nat 1s restart S2\n");
    assert_eq!(merged(typed, &longer, None), [typed, "at 1s restart S2\n"].concat());
}

#[test]
fn the_text_keeps_its_comments_while_programs_are_the_servers() {
    let run = Scenario { programs: raft_sim_scenario::programs::answers::Answers::none(), ..read(TEXT).scenario };
    assert_eq!(text_of(&Arc::new(run.clone()), Some(TEXT)), TEXT);
    let longer = [TEXT, "at 1s restart S1\n"].concat();
    let now = Scenario { steps: read(&longer).scenario.steps, ..run.clone() };
    assert_eq!(merged(TEXT, &Arc::new(now), None), longer);
}

#[test]
fn a_change_of_the_run_leaves_the_other_lines_as_they_were_written() {
    let typed = "raft 1\n# Mine.\nbug double-vote\nname S1 Alice\nservers 3 # few\n\n# Go.\nat 0ms stop Look.\npoint S1 # her\n";
    for (old, new) in [
        ("bug double-vote\n", ""),
        ("# few\n", "# few\nseed 9\n"),
        ("raft 1\n", "raft 1\ntitle Your Raft\n"),
        ("Alice\n", "Alice\nname S2 Bob\n"),
        ("# her\n", "# her\nat 1s write x=1\n"),
    ] {
        let changed = typed.replace(old, new);
        let mut draft = Draft::of(&run_of(typed), Some(typed));
        assert!(draft.follow(&run_of(&changed), Some(typed)));
        assert_eq!(draft.text, changed);
    }

    // A changed statement keeps its place.
    let four = "raft 1\nservers 4\nseed 9\nset fsync 2ms\n";
    let seven = four.replace("servers 4", "servers 7");
    assert_eq!(merged(four, &run_of(&seven), None), seven);

    // A line that is not in its canonical form cannot be found, so the header is written anew.
    let text = merged(&TEXT.replace("servers 3", "servers  3"), &run_of(&TEXT.replace("servers 3", "servers 4")), None);
    assert!(text.starts_with("raft 1\nservers 4\nat") && text.contains("  # later\n"), "{text}");
}

#[test]
fn formatting_keeps_comments_and_the_meaning() {
    let untidy = "raft 1\n\n\n  seed 3\n# why\nat 0ms\ncrash S1\n      pause S2  # x\n";
    let parsed = read(untidy);
    let text = formatted(untidy).expect("a scenario");
    assert_eq!(text, "raft 1\n\nseed 3\n# why\nat 0ms\n  crash S1\n  pause S2  # x\n");
    assert_eq!(read(&text).scenario, parsed.scenario);
    let plain = "raft 1\nat 0ms\n  crash S1\n";
    assert_eq!(formatted(plain).as_deref(), Some("raft 1\nat 0ms crash S1\n"));
    let pasted = "> Raft 1;\n> at 1,5 s # why\n> crash s1;\n";
    assert_eq!(formatted(pasted).as_deref(), Some("raft 1\nat 1.5s # why\n  crash S1\n"));
    assert_eq!(formatted("raft 1\nat once"), None);
}

#[test]
fn a_scenario_of_the_page_keeps_its_text() {
    for shipped in scenarios::SHIPPED.iter().chain(scenarios::EXERCISES) {
        assert_eq!(text_of(&run_of(shipped.text), None), shipped.text, "{}", shipped.name);
    }
    let other = Scenario { seed: 77, ..read(scenarios::SHIPPED[0].text).scenario };
    assert_eq!(text_of(&Arc::new(other.clone()), None), scenario::format(&other));
}

#[test]
fn the_line_of_the_present_and_the_time_of_a_line() {
    let parsed = read(TEXT);
    assert_eq!([0, 1, 2, 3].map(|done| current_line(&parsed, done)), [0, 5, 6, 9]);
    assert_eq!(
        [1, 4, 5, 7, 9, 99].map(|line| step_of_line(&parsed, line)),
        [None, None, Some(0), Some(1), Some(2), Some(2)]
    );
    assert_eq!(time_of_step(&parsed.scenario, 0), Some(Time::ZERO));
    let elected = time_of_step(&parsed.scenario, 1).expect("it is elected");
    assert!(elected > Time::millis(10) && elected < Time::millis(60), "{elected}");
    assert_eq!(time_of_step(&parsed.scenario, 2), Some(elected + Time::millis(5)));
    let never = read("raft 1\nwhen S1 is down within 1s note no\n").scenario;
    assert_eq!(time_of_step(&never, 0), None);
}

#[track_caller]
fn check_pieces(line: &str, wrong: &str) {
    let text = format!("raft 1\nat 0ms\n{line}\n");
    let error = parse(&text).err();
    let all = pieces(line, error.as_ref());
    let whole: String = all.iter().map(|piece| &line[piece.range.clone()]).collect();
    assert_eq!(whole, line);
    let marked: String = all.iter().filter(|piece| piece.is_error).map(|piece| &line[piece.range.clone()]).collect();
    assert_eq!(marked, wrong, "{error:?}");
}

#[test]
fn only_the_wrong_part_of_a_line_is_marked() {
    check_pieces("  crash S1 # yes", "");
    check_pieces("  crsh S1", "crsh");
    check_pieces("crash", "crash");
    check_pieces("crash S9", "S9");
    check_pieces("cut S1->S9", "S9");
    check_pieces("note größer, é", "");
    check_pieces("write größer=é=", "=");
    check_pieces("partition S1 | ", "|");
}

#[test]
fn the_last_word_is_marked_after_a_space_of_several_bytes() {
    let error = parse("raft 1\nat 0ms crash\n").expect_err("the server is missing");
    for line in ["at 0ms\u{a0}crash", "at 0ms\u{3000}crash"] {
        let marked = pieces(line, Some(&error)).into_iter().filter(|piece| piece.is_error);
        assert_eq!(marked.map(|piece| &line[piece.range]).collect::<String>(), "crash");
    }
}

#[test]
fn lines_that_stay_are_not_drawn_again() {
    let old = ["a", "b", "c", "d"].map(String::from);
    assert_eq!(unchanged_lines(&old, &["a", "b", "x", "d"]), (2, 1));
    assert_eq!(unchanged_lines(&old, &["a", "b", "c", "d"]), (4, 0));
    assert_eq!(unchanged_lines(&old, &["a", "d"]), (1, 1));
    assert_eq!(unchanged_lines(&old, &["a", "b", "b", "c", "d"]), (2, 2));
    assert_eq!(unchanged_lines(&[], &["a"]), (0, 0));
}

#[test]
fn positions_are_converted_between_bytes_letters_and_utf_16() {
    let text = "é👩x\nyz";
    assert_eq!([0, 1, 3, 4, 5, 99].map(|units| bytes_before(text, units)), [0, 2, 6, 7, 8, 10]);
    for at in [0, 2, 6, 7, 8, 10] {
        assert_eq!(bytes_before(text, units_before(text, at)), at);
    }
    assert_eq!(line_and_column(text, 7), (1, 3));
    assert_eq!(line_and_column(text, 9), (2, 1));
    let wrong = "raft 1\nat 0ms crsh S1\n";
    let error = parse(wrong).expect_err("a slip");
    assert_eq!(error_offset(wrong, &error), 14);
    assert_eq!(correction(wrong, &error), Some((14..18, "crash".to_owned())));
    let end = "raft 1\nat 0ms cut S1->S9\n";
    assert_eq!(error_offset(end, &parse(end).expect_err("there is no S9")), end.len() - 3);
}

#[test]
fn a_draft_follows_the_run_and_unfinished_text_stays() {
    let parsed = read(TEXT);
    let mut playback = Playback::new(parsed.scenario.clone());
    let mut draft = Draft::of(playback.scenario(), None);
    draft.write(TEXT.to_owned());
    assert!(draft.pending_scenario().is_none() && !draft.follow(playback.scenario(), None));
    playback.seek(Time::seconds(1));
    playback.act(Action::Restart(Who::Server(raft_core::ServerId(1)))).expect("it is down");
    assert!(draft.follow(playback.scenario(), None));
    assert_eq!(draft.text, [TEXT, "at 1s restart S1\n"].concat());

    let half = [&draft.text, "at 2s cra"].concat();
    draft.write(half.clone());
    playback.act(Action::Pause(Who::Server(raft_core::ServerId(2)))).expect("it runs");
    assert!(!draft.follow(playback.scenario(), None) && draft.outdated);
    assert_eq!(draft.text, half);
    draft.write([&half, "sh S1"].concat());
    let pending_scenario = draft.pending_scenario().expect("another run").clone();
    playback.edit(Edit::Replace(Box::new(pending_scenario)));
    assert!(!draft.follow(playback.scenario(), None) && !draft.outdated);
    assert_eq!(playback.now(), Time::seconds(1));
}

#[test]
fn a_run_plays_on_when_its_title_is_edited() {
    let mut playback = Playback::new(read(TEXT).scenario);
    playback.play();
    playback.edit(Edit::Replace(Box::new(Scenario {
        title: "Another title".into(),
        ..Scenario::clone(playback.scenario())
    })));
    assert!(playback.is_playing());
}

#[test]
fn comments_belong_to_the_text_and_to_its_link() {
    let run = run_of(TEXT);
    assert!(has_comments(TEXT) && !has_comments(&raft_sim_scenario::format(&run)));
    let mut draft = Draft::of(&run, Some(TEXT));
    assert_eq!(draft.text, TEXT);
    // The other run has its own text, even with the same title.
    let other = "raft 1\nservers 4 # as many\n";
    assert!(draft.follow(&run_of(other), Some(other)));
    assert_eq!(draft.text, other);
    assert_eq!(text_of(&run, Some(other)), raft_sim_scenario::format(&run), "it came as another one");

    let view = View { at: Some(Time::millis(3)), ..View::default() };
    let fragment = fragment_with_comments(TEXT, &view).expect("there are comments");
    let link = raft_sim_engine::share_link::decode(&fragment).expect("it is a link");
    assert_eq!(link.view.at, view.at);
    assert!(matches!(link.source, raft_sim_engine::share_link::Source::Scenario(says, _) if *says == *run));
    assert_eq!(fragment_with_comments(&raft_sim_scenario::format(&run), &view), None);
    let long = [TEXT, &"# and so on\n".repeat(2_000)].concat();
    assert_eq!(fragment_with_comments(&long, &view), None);
}

#[test]
fn comments_survive_a_line_with_two_steps_and_come_back_with_their_steps() {
    let text = "raft 1\n# Mine.\nservers 3\nat 500ms crash S1; at 600ms restart S1 # both\nat 900ms crash S2 # late\n";
    let run = Arc::new(scenario::read(text).expect("a repairable text").scenario);
    let mut draft = Draft::of(&run, Some(text));

    let reseeded = Arc::new(Scenario { seed: 7, ..Scenario::clone(&run) });
    draft.follow(&reseeded, None);
    let whole = draft.text.clone();
    assert_eq!(whole.replace("seed 7\n", ""), text);

    let mut playback = Playback::new(Scenario::clone(&reseeded));
    playback.seek(Time::millis(550));
    playback.act(Action::Pause(Who::Server(raft_core::ServerId(3)))).expect("it runs");
    draft.follow(playback.scenario(), None);
    assert!(draft.text.contains("# Mine.") && draft.text.ends_with("at 500ms crash S1\nat 550ms pause S3\n"));

    draft.follow(&reseeded, None);
    assert_eq!(draft.text, whole);
}

#[test]
fn an_action_that_is_taken_while_the_text_has_an_error_joins_the_corrected_text() {
    for (corrected, missed) in [("at 5ms crash S1", Missed::Added), ("at 9s crash S1", Missed::DoNotFit)] {
        let run = run_of("raft 1\n");
        let mut draft = Draft::of(&run, None);
        draft.write("raft 1\nat 5ms crash".into());
        draft.follow(&run_of("raft 1\nat 1s write x=1\n"), None);
        assert_eq!(draft.add_missed_actions(), Missed::Nothing, "the error is still there");

        draft.write(format!("raft 1\n{corrected}"));
        assert_eq!(draft.add_missed_actions(), missed);
        assert_eq!(draft.text.ends_with("crash S1\nat 1s write x=1\n"), missed == Missed::Added);
    }
}

#[test]
fn the_actions_on_another_story_stay_out_of_the_corrected_text() {
    let mut draft = Draft::of(&run_of("raft 1\ntitle Mine\n"), None);
    draft.write("raft 1\ntitle Mine\nat 5ms crash".into());
    draft.follow(&run_of("raft 1\ntitle Other\n"), None);
    draft.follow(&run_of("raft 1\ntitle Other\nat 1s write x=1\n"), None);

    draft.write("raft 1\ntitle Mine\nat 5ms crash S1".into());
    assert_eq!(draft.add_missed_actions(), Missed::Nothing);
}

#[test]
fn typing_another_seed_hides_the_texts_of_the_library_and_leaves_the_text_as_typed() {
    let source = scenarios::find("double-vote").expect("a story").text;
    let mut playback = Playback::new(read(source).scenario);
    let mut draft = Draft::of(playback.scenario(), None);
    let text = draft.text.clone();
    assert!(text.lines().filter(|line| !line.starts_with("supplied ")).eq(source.lines()), "{text}");

    let reseeded = text.replace("servers 3", "servers 3\nseed 2");
    let without_list = source.replace("servers 3", "servers 3\nseed 2");
    for (typed, hides) in [(reseeded.clone(), true), (text, false), (reseeded, true), (without_list, false)] {
        draft.write(typed.clone());
        playback.edit(Edit::Type(Box::new(draft.typed_scenario().expect("an edit"))));
        assert!(!draft.follow(playback.scenario(), None));

        assert_eq!((&draft.text, draft.outdated, draft.pending_scenario()), (&typed, false, None));
        assert_eq!(playback.scenario().actions().any(Action::makes_stop), !hides);
        assert_eq!(read(&typed).scenario, **playback.scenario(), "the text alone gives the same run");
    }
}

#[test]
fn a_pasted_scenario_keeps_an_expectation_that_the_story_before_it_has_too() {
    let story = read(scenarios::find("first-election").expect("a story").text).scenario;
    let own = "raft 1\ntitle Mine\nservers 3\nat 0ms expect one leader\n";

    for seed in [story.seed, story.seed + 1] {
        let mut playback = Playback::new(story.clone());
        playback.edit(Edit::Replace(Box::new(Scenario { seed, ..Scenario::clone(playback.scenario()) })));
        let mut draft = Draft::of(playback.scenario(), None);

        draft.write(own.into());
        playback.edit(Edit::Type(Box::new(draft.typed_scenario().expect("an edit"))));
        playback.seek(Time::seconds(1));
        assert_eq!(**playback.scenario(), read(own).scenario);
        assert_eq!(playback.run().failures().len(), 1);
    }
}

#[test]
fn a_typed_step_of_a_solution_gets_its_given_line_and_the_cursor_stays_behind_it() {
    let exercise = scenarios::find("two-leaders").expect("an exercise").text;
    let mut playback = Playback::new(read(exercise).scenario);
    let mut draft = Draft::of(playback.scenario(), None);

    let typed = [exercise, "at 2s isolate leader # mine"].concat();
    draft.write(typed.clone());
    playback.edit(Edit::Type(Box::new(draft.typed_scenario().expect("an edit"))));
    draft.mark_as_run();
    assert!(draft.follow(playback.scenario(), None) && !draft.outdated);
    assert!(read(&draft.text).scenario.is_attempt(), "{}", draft.text);

    let cursor = cursor_after_change(&typed, &draft.text, typed.len());
    assert!(draft.text[..cursor].ends_with("isolate leader # mine"), "{}", &draft.text[..cursor]);
}

#[test]
fn the_cursor_stays_beside_its_words() {
    for (old, new) in [("a\nb|c\n", "a\nnew\nb|c\n"), ("a\nb|\n", "a\nb|\nnew\n"), ("old\nb|", "b|\n"), ("a|b", "x|y")]
    {
        let [(old, cursor), (new, expected)] = [old, new].map(|text| (text.replace('|', ""), text.find('|')));
        assert_eq!(cursor.map(|cursor| cursor_after_change(&old, &new, cursor)), expected, "{new}");
    }
}

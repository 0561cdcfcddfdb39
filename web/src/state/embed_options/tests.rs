//! Tests of the parts and keys of an embed, and of the tables in docs/embed-reference.md.

use super::table::{COMMANDS, MESSAGES, OPTIONS, OURS, Row, SHOWN, VIEW};
use super::*;
use crate::embed::commands;
use crate::embed::commands::Field;

fn embed(query: &str) -> EmbedOptions {
    let value = |name: &str| {
        query.split('&').find_map(|pair| {
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            (key == name).then(|| value.to_owned())
        })
    };
    EmbedOptions::read(value)
}

#[track_caller]
fn check(query: &str, view: &str, controls: &str) {
    let embed = embed(query);
    let has = CONTROLS.iter().filter(|(_, control)| embed.has(*control));
    assert_eq!(embed.view(), view, "{query}");
    assert_eq!(has.map(|(name, _)| *name).collect::<Vec<_>>().join(" "), controls, "{query}");
}

#[test]
fn a_query_selects_the_visible_parts() {
    let default = "step play clock scrub";
    check("embed=1", "ring legend", default);
    check("view=ring", "ring", default);
    check("view=logs,ring", "ring rows logs", default);
    check("view=ring+time", "ring time", default);
    check("view=events,hologram", "events", default);
    check(
        "view=all&controls=all",
        "ring rows legend title logs events time",
        "step play clock scrub speed next faults",
    );
    check("controls=0", "ring legend", "");
    check("controls=play", "ring legend", "play");
    check("controls=sandbox", "ring legend", "step play scrub faults sandbox");
    check("controls=sandbox,speed&readonly", "ring legend", "step play scrub speed sandbox");
    check("controls=all&readonly", "ring legend", "step play clock scrub speed next");
    check("view=all&exam=1", "ring rows legend logs time", default);
}

#[test]
fn the_event_list_keeps_its_released_name() {
    assert!(embed("view=story").shows(Part::EventList));
    assert_eq!(embed("view=ring,story,time"), embed("view=ring,events,time"));
}

#[test]
fn a_run_about_logs_gets_rows_unless_the_options_choose() {
    for (query, has_rows) in
        [("", true), ("controls=play", true), ("view=ring,legend", false), ("exam=1", false), ("like=raftscope", true)]
    {
        assert_eq!(embed(query).for_run(true).shows(Part::Rows), has_rows, "{query}");
        assert_eq!(embed(query).for_run(false), embed(query), "{query}");
    }
    assert_eq!(embed("").for_run(true).height(640), embed("").height(640));
}

#[test]
fn switches_are_off_until_they_are_asked_for() {
    let plain = embed("embed=1");
    assert!(plain.links && plain.poster && !plain.readonly && !plain.exam);
    assert!(!embed("links=0").links && !embed("exam=1").links && embed("links=1").links);
    assert!(embed("readonly").readonly && !embed("readonly=0").readonly);
    assert!(!embed("poster=0").poster && !embed("view=logs").poster, "a poster lies over the ring");
    assert!(embed("links=0").has_bar() && !embed("links=0&controls=0").has_bar());
}

#[test]
fn false_switches_an_option_off() {
    for name in ["readonly", "exam", "links", "caption", "poster", "charts"] {
        for value in ["false", "False"] {
            assert_eq!(embed(&format!("{name}={value}")), embed(&format!("{name}=0")), "{name}");
        }
    }
}

#[test]
fn a_view_without_a_known_part_is_an_error() {
    let error = |list| view_error(list).map(|error| error.to_string());
    assert_eq!(error("ringg").as_deref(), Some("“ringg” is not a part of an embed. Did you mean “ring”?"));
    assert!(error("hologram,x").is_some_and(|error| error.contains("Write one of: ring, rows, legend")));
    for list in ["events,hologram", "story", "all", "", "0", "none"] {
        assert_eq!(error(list), None, "{list}");
    }
}

#[test]
fn all_can_stand_in_a_list_and_a_typo_beside_a_known_part_is_named() {
    let all = embed("view=all");
    let with_roles = embed("view=all,roles");
    assert!(PARTS.into_iter().all(|(_, part)| with_roles.shows(part) == (all.shows(part) || part == Part::Roles)));

    let warning = |list| unknown_part(list).map(|warning| warning.to_string());
    assert_eq!(warning("ring,rolse").as_deref(), Some("“rolse” is not a part of an embed. Did you mean “roles”?"));
    assert_eq!((warning("all,roles"), warning("ring,story")), (None, None));
}

#[test]
fn a_figure_like_raftscope_has_its_parts_and_no_poster() {
    check("like=raftscope", "ring rows logs events", "step play clock scrub speed");
    check("like=raftscope&view=ring&controls=play", "ring", "play");
    check("like=something", "ring legend", "step play clock scrub");
    let like = embed("like=raftscope");
    assert!(like.raftscope && !like.poster && !embed("like=something").raftscope);
    assert!(like.allows(Command::Request) && !embed("like=raftscope&readonly").allows(Command::Request));
    assert!(!embed("like=raftscope&links=0").allows(Command::Replication), "the reader keeps the run");
}

#[test]
fn keys_have_no_effect_without_their_control() {
    let allows = |query: &str, command| embed(query).allows(command);
    assert!(allows("", Command::Crash) && allows("", Command::Knowledge) && allows("", Command::Share));
    assert!(!allows("", Command::Why) && allows("view=ring,events", Command::Why), "an answer needs a place");
    assert!(!allows("readonly", Command::Crash) && !allows("readonly", Command::Scenarios));
    assert!(allows("readonly", Command::StepBack) && allows("readonly&view=events", Command::Why));
    assert!(
        !allows("exam&view=events", Command::Why)
            && !allows("exam", Command::Knowledge)
            && allows("exam", Command::Crash)
    );
    assert!(!allows("links=0", Command::Share) && allows("links=0", Command::Help));
    assert!(crate::state::keymap::KEYS.iter().all(|key| EmbedOptions::WHOLE.allows(key.command)));
}

#[test]
fn the_height_of_a_figure_depends_on_its_parts() {
    assert_eq!(embed("").height(640), story_height(640), "an embed keeps its height when it leaves the viewer");
    assert!(embed("view=ring").height(640) < embed("").height(640));
    assert!(embed("view=all").height(640) > embed("view=all").height(720), "beside each other they need less");
    assert_eq!(embed("view=logs&controls=0&links=0").height(640), 290);
}

#[test]
fn an_inline_embed_is_the_viewer_unless_an_option_rules_that_out() {
    for query in
        ["inline", "inline=1&controls=0", "inline=1&caption=0", "inline=1&caption=1&poster=1", "inline=1&view=ring"]
    {
        let options = embed(query);
        assert!(options.is_inline && options.uses_viewer && !options.poster && !options.has_story_title, "{query}");
        assert_eq!(options.has_caption, query.contains("caption=1"), "{query}");
    }
    for query in ["", "inline=0", "inline=1&exam=1", "inline=1&controls=play", "inline=1&view=logs"] {
        assert!(!embed(query).is_inline, "{query}");
    }
}

#[test]
fn a_diagram_alone_takes_the_place_of_the_picture() {
    use DiagramKind::{Roles, SpaceTime};
    for (view, kind) in [("roles", Roles), ("roles,title", Roles), ("time", SpaceTime), ("time,legend", SpaceTime)] {
        let options = embed(&format!("view={view}&inline=1"));
        assert!(options.diagram == Some(kind) && options.is_inline, "{view}");
        assert_eq!(options.inline_height(640), 320);
    }
    for view in ["all", "rows,time", "time,title", "time,events", "ring,roles", "roles,time"] {
        let options = embed(&format!("view={view}"));
        assert!(options.diagram.is_none() && !options.uses_viewer, "{view}");
    }
    check("view=ring,rows,legend,title,logs,events,time&controls=0", "ring rows legend title events time", "");
}

fn rows(head: &str, rows: impl Iterator<Item = Vec<String>>) -> String {
    let columns = head.matches('|').count() - 1;
    let rows = rows.map(|row| format!("| {} |\n", row.join(" | ")));
    format!("{head}\n{}|\n{}", "|---".repeat(columns), rows.collect::<String>())
}

fn named(row: &Row, mark: &str) -> Vec<String> {
    let name = format!("`{}{mark}`", row[0]);
    std::iter::once(name).chain(row[1..].iter().map(|&cell| cell.to_owned())).collect()
}

/// Compares `docs/embed-reference.md` with the tables; `UPDATE=1` rewrites it.
#[test]
fn the_docs_about_embedding_match_the_tables() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/embed-reference.md");
    let page = std::fs::read_to_string(file).expect("docs/embed-reference.md");
    let plain = |of: &[Row]| of.iter().map(|row| named(row, "")).collect::<Vec<_>>();
    let tables = [
        ("options", rows("| Option | Values | Meaning | Default |", plain(OPTIONS).into_iter())),
        ("parts", rows("| Part | Shows |", plain(VIEW).into_iter())),
        ("shown", rows("| Attribute | Value | In an iframe's URL |", plain(SHOWN).into_iter())),
        ("ours", rows("| Attribute | Value | Meaning |", plain(OURS).into_iter())),
        ("commands", rows("| `type` | Fields | Effect | Method |", plain(COMMANDS).into_iter())),
        ("messages", rows("| `type` | Fields | Sent |", plain(MESSAGES).into_iter())),
    ];
    let mut right = page.clone();
    for (name, table) in tables {
        let open = format!("<!-- table: {name} -->\n");
        let from = right.find(&open).expect("a place for the table") + open.len();
        let to = from + right[from..].find("<!-- end -->").expect("the end of the table");
        right.replace_range(from..to, &table);
    }
    if page != right && std::env::var_os("UPDATE").is_some() {
        std::fs::write(file, right).expect("docs/embed-reference.md is written");
    } else {
        assert!(page == right, "docs/embed-reference.md is behind; UPDATE=1 rewrites its tables");
    }
}

#[test]
fn the_tables_name_every_part_and_control() {
    for command in COMMANDS {
        let answer = commands::read(command[0], &|_| Field::Missing);
        assert!(!answer.is_err_and(|why| why.starts_with("unknown")), "{} is read", command[0]);
    }
    let said: Vec<&str> = MESSAGES.iter().map(|row| row[0]).collect();
    assert_eq!(said, commands::OUTGOING_TYPES, "what goes out is no question");
    let options = |name: &str| OPTIONS.iter().find(|row| row[0] == name).expect("an option")[1];
    assert!(PARTS.iter().all(|(name, _)| VIEW.iter().any(|row| row[0] == *name)));
    assert!(CONTROLS.iter().all(|(name, _)| options("controls").contains(&format!("`{name}`"))));
}

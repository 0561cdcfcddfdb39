//! Tests that a snippet is valid in its page, whatever the title of the run.

use std::sync::Arc;

use raft_library::scenarios;
use raft_sim_scenario::parse;

use super::*;
use crate::share::inline_embed::InlineChoice;

fn run(title: &str, has_logs: bool) -> Run {
    Run {
        page: "https://host/raft/".into(),
        fragment: "s1.Kys&at=1.2s".into(),
        title: title.into(),
        has_logs,
        diagram: None,
        has_actions: false,
        is_story: false,
        names_view: has_logs,
        theme: Theme::System,
        is_slide: false,
        picture: None,
        dashboard: Dashboard::default(),
        is_chart_figure: false,
        poster: None,
        inline: None,
        stop: None,
        id: String::new(),
    }
}

/// Returns the code block of an empty scenario whose link has these parts.
fn block(run: &Run, parts: &str) -> String {
    let route = Route::parse(&format!("#demo=any{parts}")).expect("a link");
    run.code_block(&Route { place: Place::Scenario(Arc::default()), ..route }).expect("a scenario")
}

#[test]
fn each_snippet_names_the_charts_and_the_settings() {
    let dashboard = Dashboard { has_charts: true, trial: None, settings: vec!["load", "batch"] };
    let run = Run { dashboard, ..run("Load", false) };
    assert!(run.embed_url().contains("?embed=1&charts=1&settings=load,batch#"));
    assert!(run.component().contains(" charts=\"1\" settings=\"load,batch\" "));
    assert!(block(&run, "").contains("# embed: charts=1 settings=load,batch\n"));
}

#[test]
fn each_snippet_has_the_run_and_its_parts() {
    let (ring, logs) = (run("An election", false), run("Figure 8 [why]", true));
    assert_eq!(
        ring.component(),
        "<script src=\"https://host/raft/embed/v1.js\" async></script>\n\
         <raft-playground title=\"An election\" same-origin=\"1\" link=\"#s1.Kys&amp;at=1.2s\">\
         <a href=\"https://host/raft/#s1.Kys&amp;at=1.2s\">An election</a></raft-playground>",
    );
    assert!(logs.component().contains(" view=\"rows,legend\" "));
    assert_eq!((ring.embed_url(), ring.height()), ("https://host/raft/?embed=1#s1.Kys&at=1.2s".into(), 474));
    assert!(logs.frame(logs.height()).starts_with(
        "<iframe src=\"https://host/raft/?embed=1&view=rows,legend#s1.Kys&at=1.2s\" title=\"Figure 8 [why]\" \
         width=\"100%\" height=\"588\""
    ));
    assert_eq!(logs.picture("rows.svg"), "[![Figure 8 \\[why\\]](rows.svg)](https://host/raft/#s1.Kys&at=1.2s)");
    let script =
        "<script src=\"https://host/raft/embed/v1.js\" data-code-blocks data-same-origin=\"1\" async></script>";
    assert_eq!(block(&ring, ""), format!("{script}\n\n```raft\nraft 1\n```"));
    assert_eq!(
        block(&logs, "&at=1.2s&event=7&digest=0123456789abcdef&in=board"),
        format!("{script}\n\n```raft\n# embed: view=rows,legend at=1.2s event=7 in=board\nraft 1\n```"),
    );
}

#[test]
fn each_snippet_names_its_theme() {
    let run = Run::of_link("https://host/raft/".into(), "#demo=terms", "Terms".into());
    assert!(run.frame(474).contains("?embed=1&theme=light#demo=terms"));
    assert!(run.component().contains(" theme=\"light\" "));
    assert!(block(&run, "").contains("# embed: theme=light\n"));
}

#[test]
fn a_slide_has_a_clicker_and_a_library_story_its_picture() {
    let run = Run { is_slide: true, picture: Some("terms"), ..run("Terms", false) };
    assert!(run.embed_url().contains("?embed=1&slide=1#"));
    assert!(run.component().contains(r#" slide="1" clicker="1" "#));
    assert!(run.component().contains(r#"Terms</a><noscript><img src="https://host/raft/s/terms.png" "#));
    assert!(run.component().contains(r#" class="nostretch" /></noscript>"#), "Quarto would show it on the slide");
}

#[test]
fn a_title_cannot_add_markup() {
    let run = run("\"><script>alert(1)</script>{process.exit()}@author", true);
    for text in [run.frame(475), run.component()] {
        assert!(["<script>alert", "\"><script", "{", "@"].iter().all(|part| !text.contains(part)), "{text}");
    }
    assert!(run.picture("ring.svg").contains("\\<script\\>"));
}

#[test]
fn markdown_leaves_the_title_in_a_component_alone() {
    assert!(run("![a](b) *c*", false).component().contains(">!&#91;a&#93;(b) &#42;c&#42;</a>"));
}

#[test]
fn a_run_is_about_logs_if_it_has_entries_to_show() {
    for (name, is_about) in [
        ("figure-8", true),
        ("figure-7", true),
        ("write-and-commit", true),
        ("first-election", false),
        ("split-vote", false),
    ] {
        let scenario = parse(scenarios::find(name).expect("a shipped scenario").text).expect("a scenario").scenario;
        let arrangement = Surface::Embed.arrangement(&Arc::new(scenario), false);
        assert_eq!(arrangement == Arrangement::Rows, is_about, "{name}");
    }
}

#[test]
fn the_component_of_a_story_with_logs_asks_for_their_height_except_on_a_slide() {
    for (has_logs, is_slide, has_height) in [(true, false, true), (true, true, false), (false, false, false)] {
        let story = Run { is_story: true, is_slide, ..run("A story", has_logs) };
        assert_eq!(story.component().contains(" height=\"600\" "), has_height, "{story:?}");
    }
}

fn inline_run() -> Run {
    let choice = InlineChoice { has_logs: true, has_captions: false, is_diagram: false };
    let inline = Some(InlineEmbed { choice, bare_height: 340, stops: Vec::new() });
    let linked = Run::of_link("https://host/raft/".into(), "#demo=terms", "Terms".into());
    Run { inline, stop: Some("2".into()), id: "raft-terms".into(), is_story: true, has_logs: true, ..linked }
}

#[test]
fn each_inline_snippet_has_its_stop_and_height_and_the_id_of_its_link() {
    let run = inline_run();
    assert!(run.component().contains(r#" inline="1" id="raft-terms" stop="2" height="340" same-origin"#));
    assert!(block(&run, "").contains(" inline=1 id=raft-terms stop=2 height=340\n"));
    assert!(run.embed_url().ends_with("&inline=1#demo=terms&stop=2"));

    let link = run.stop_link(&LinkedStop { number: 3, caption: "a <b>".into() });
    assert_eq!(link, r##"<a href="#raft-terms" data-stop="3">a &lt;b&gt;</a>"##);
}

#[test]
fn only_an_inline_iframe_that_can_be_dark_has_a_style() {
    let frame = |theme| Run { theme, ..inline_run() }.frame(340);
    assert!(frame(Theme::Dark).contains(r#" style="color-scheme: dark" "#));
    assert!(frame(Theme::System).contains(r#" style="color-scheme: light dark" "#));
    assert!(!frame(Theme::Light).contains("style="));
    assert!(!Run { theme: Theme::Dark, inline: None, ..inline_run() }.frame(340).contains("style="));
}

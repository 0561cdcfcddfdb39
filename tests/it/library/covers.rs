//! The covers of stories show their subject, and give nothing away.

use std::sync::Arc;

use raft_library::cover::Cover;
use raft_library::{scenarios, stories};
use raft_sim::explain::storyboard::{Storyboard, Walk};
use raft_sim::scenario::{Scenario, parse};
use raft_sim_picture::stop::{StopPicture, Surface};
use raft_sim_picture::{Arrangement, Moment, Picture};

fn story_of(text: &str) -> Arc<Scenario> {
    Arc::new(parse(text).unwrap().scenario)
}

fn draw(moment: &Moment<'_>, choices: &StopPicture<'_>) -> Picture {
    raft_sim_picture::picture(moment, &choices.view(moment, Surface::Viewer, (880.0, 540.0)))
}

/// Draws a position as the viewer does before or after the answer to a question.
fn draw_question(stop: &Walk, is_open: bool) -> Picture {
    let mut moment = stop.moment();
    if is_open {
        moment.hide_verdicts();
    }

    let mut choices = stop.stop_picture(Arrangement::Rows, String::from);
    choices.has_open_question = is_open;
    draw(&moment, &choices)
}

#[test]
fn no_cover_lies_behind_a_question_or_shows_a_verdict_that_the_question_hides() {
    let mut covers_with_hidden_verdict = 0;
    for stories::Story { name, key_stop, .. } in stories::all() {
        let story = story_of(scenarios::find(name).unwrap().text);
        let board = Storyboard::of(&story);
        let position = Cover::position_for(&board.beginning).unwrap();

        let describes_logs = ["longer-log", "figure-6", "figure-7", "heartbeat-checks-the-log"].contains(&name);
        assert_eq!(position == 0, describes_logs, "{name}");

        let first_question = board.stops.iter().position(|stop| stop.text.question.is_some()).map(|index| index + 1);
        assert!(describes_logs || position == key_stop || Some(position) == first_question, "{name}");
        let Some(first_question) = first_question else { continue };
        assert!(position <= first_question, "{name} is behind a question");

        let walk = board.stops[..position].last().map_or(&board.beginning, |stop| &stop.at);
        let cover = Cover { walk, position };
        let drawn = draw(&cover.moment(), &cover.picture(Arrangement::Rows, String::from));
        assert!(drawn == draw_question(walk, true), "{name} shows a verdict");
        covers_with_hidden_verdict += usize::from(drawn != draw_question(walk, false));
    }
    assert!(covers_with_hidden_verdict > 0, "the comparison can tell an open question from an answered one");
}

#[test]
fn an_authors_story_shows_its_first_stop_even_with_a_title_of_the_library() {
    let position = |header: &str| {
        let text = format!("raft 1\n{header}\nat 1s stop One.\nat 2s stop Two.\nat 3s stop Three.\n");
        Cover::position_for(&Walk::new(&story_of(&text)))
    };
    assert_eq!(position("title My story"), Some(1));
    assert_eq!(position("title Split vote"), Some(1));
    assert_eq!(position("start S1 term 1 log 1"), Some(1));
    assert_eq!(position("about S1 has an entry.\nstart S1 term 1 log 1"), Some(0));
}

//! One figure from the stops of a story.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_picture::card::MessageFacts;
use raft_sim_picture::figure::Panel;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use super::excerpt::title_of;
use super::quiz::{answer, with_choices};
use crate::narration;
use crate::storyboard::{Stop, StopText, Storyboard};

/// Returns the SVG of a figure with a panel for each of these stops.
pub fn figure<'b>(board: &'b Storyboard, stops: &[&'b Stop], translate: fn(Text) -> String) -> String {
    let story = board.end.story();
    let mut panels: Vec<Panel<'_>> = stops.iter().map(|stop| panel(stop, &story.labels, translate)).collect();

    // A figure that ends with a question leaves it to the reader.
    for (panel, Stop { text, at, .. }) in panels.iter_mut().zip(stops).rev().skip(1) {
        let Some(quiz) = &text.question else { continue };
        let outcome = text.condition().and_then(|condition| at.comes_true(condition));
        panel.answer = translate(answer(quiz, outcome, &text.reason));
    }

    let broken_rules = Text::sentences(board.end.broken_rules().into_iter().map(|(statement, _)| statement));
    let title = translate(String::from(title_of(story)).into());
    raft_sim_picture::figure::figure(&title, &panels, broken_rules, &story.labels, translate)
}

/// Returns the link that the figure of these stops may have.
pub fn figure_route(stops: &[&Stop]) -> Option<Route> {
    let end = &stops.last()?.at;
    (!end.withholds_answer()).then(|| Place::Scenario(end.story().clone()).into())
}

fn panel<'b>(stop: &'b Stop, labels: &Labels, translate: fn(Text) -> String) -> Panel<'b> {
    let violation = stop.at.world().checker().violations().first().filter(|_| labels.shows_violations());
    let warning =
        violation.map(|violation| text!("{property} is violated.", property = narration::title(violation.property())));

    let mut moment = stop.at.moment();
    if stop.text.question.is_some() {
        moment.hide_verdicts();
    }

    let message_note = match stop.at.pointed_card() {
        Some(card) => Some(labels.named(card_in_words(card))),
        None => moment.name_of_arrows().map(|message| labels.named(text!("(Arrows: {message}.)", message))),
    };
    let caption = [printed_caption(&stop.text, &translate), message_note.map(translate).unwrap_or_default()].join(" ");
    Panel::new(moment, caption.trim().into(), warning.into_iter().collect())
}

/// Returns a waiting message with its fields, because a panel has no room for a card.
fn card_in_words(card: &MessageFacts) -> Text {
    let field = |(name, value): &(&str, Text)| text!("{field} = {value}", field = Text::verbatim(name), value);
    let fields = Text::list(card.fields.iter().map(field));
    text!("({message}, {route}: {fields}.)", message = &card.name, route = &card.route, fields)
}

/// Returns the words under the picture of a stop: its caption, and its question.
pub fn stop_caption(stop: &StopText) -> Text {
    let question = stop.question.iter().map(|quiz| Text::from(&quiz.question));
    Text::sentences([stop.caption()].into_iter().chain(question))
}

/// Returns the [`stop_caption`] with the choices of its question, in the words of `say`.
pub(super) fn printed_caption(stop: &StopText, say: &dyn Fn(Text) -> String) -> String {
    with_choices(stop_caption(stop), stop.question.as_ref(), say)
}

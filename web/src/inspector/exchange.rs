//! The card of a message in a run that the clock moves, with which the user steps through Figure 2.
//!
//! This file decides what the card says and offers. `state/playback/following.rs` moves the run.

#[cfg(test)]
mod tests;

use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_explain::exchange::{Fate, Leg, NextKind};
use raft_sim_explain::{figure_2, message};
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_suite::readable::readable_value;

use crate::state::embed_options::{Control, EmbedOptions};
use crate::state::keymap::Command;
use crate::state::playback::Playback;
use crate::state::selection::facts::Facts;
use crate::state::selection::reveal::Checks;
use crate::text::common;

/// The content of the card at one moment.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct FollowedCard {
    /// The fields, and after the arrival the checks.
    pub facts: Facts,
    /// The sentence about the time of the arrival; may be empty.
    pub timing: Text,
    /// The checks that the receiver would make now.
    pub forecast: Option<MessageFacts>,
    /// The meanings of the fields, and the size.
    pub explanations: Vec<Text>,
    /// The actions on the message, with their labels.
    pub moves: Vec<(Command, Text)>,
    /// The label of the button that goes back.
    pub back: Option<Text>,
    /// The main button.
    pub onward: Option<Onward>,
}

/// The effect of the main button.
#[derive(Clone, PartialEq, Debug)]
pub enum Onward {
    /// It plays to the next arrival, and has this label.
    Follow(Text),
    /// It closes the card, and plays.
    PlayOn,
}

impl FollowedCard {
    /// Returns the card of the followed message.
    pub fn of(playback: &Playback, options: EmbedOptions, checks: Checks) -> Option<FollowedCard> {
        let leg = playback.leg()?;
        let world = playback.world();
        let in_flight = world.flights().into_iter().find(|flight| flight.id == leg.flight.id && flight.lost.is_none());

        let mut card = FollowedCard { facts: facts(leg, &leg.sent), ..FollowedCard::default() };
        if let Some(flight) = in_flight
            && !playback.is_gliding()
        {
            card.moves = moves(flight, options);
        }

        // Even the time of the arrival, or the label of a button, tells the fate of the message.
        if checks == Checks::Hidden {
            return Some(card);
        }

        if leg.has_ended(world) {
            card.add_result(playback, leg);
        } else {
            card.add_outlook(playback, leg, in_flight);
        }
        if options.has(Control::Play) || options.has(Control::Step) {
            card.add_steps(playback, leg, options);
        }
        Some(card)
    }

    fn add_result(&mut self, playback: &Playback, leg: &Leg) {
        self.facts = facts(leg, &leg.ended);

        if let Some(time) = playback.time_of_passed_end() {
            self.facts.condition = text!("Earlier, at {time}:", time = common::moment(time));
            // The logs may have changed since.
            self.facts.deciding = None;
        }
    }

    fn add_outlook(&mut self, playback: &Playback, leg: &Leg, in_flight: Option<&Flight>) {
        let world = playback.world();
        self.timing = leg.outlook(world);

        // A forecast copies the world, which is too slow for each frame.
        if !playback.is_playing() {
            let forecast = in_flight.map(|flight| figure_2::on_arrival(world, flight));
            self.forecast = forecast.filter(|forecast| !forecast.checks.is_empty());
            self.explanations = explanations(world, &leg.flight);
        }
    }

    /// Adds the buttons that go back and forward in the exchange.
    fn add_steps(&mut self, playback: &Playback, leg: &Leg, options: EmbedOptions) {
        if playback.can_follow_back() {
            let names_request = playback.leads_back_to_request() && !playback.is_gliding();
            self.back = Some(if names_request { text!("← Its request") } else { text!("← Back") });
        }

        self.onward = match follow_label(leg, leg.has_ended(playback.world())) {
            Some(label) => Some(Onward::Follow(label)),
            None => options.has(Control::Play).then_some(Onward::PlayOn),
        };
    }
}

fn facts(leg: &Leg, message: &MessageFacts) -> Facts {
    let mut facts = Facts::from(message.clone());

    // The only field of a program's message is its body.
    if let (Parcel::Program { body, .. }, [(_, value)]) = (&leg.flight.parcel, &mut facts.fields[..]) {
        *value = Text::verbatim(readable_value(body));
    }
    facts
}

fn explanations(world: &World, flight: &Flight) -> Vec<Text> {
    let explained = message::fields(world, flight).into_iter().filter(|field| !field.meaning.is_empty());
    let mut lines: Vec<Text> = explained
        .map(|field| text!("{field}: {meaning}", field = Text::verbatim(field.name), meaning = field.meaning))
        .collect();
    lines.push(text!("Sent at {time}, about {n} bytes.", time = common::moment(flight.sent), n = flight.size()));
    lines
}

fn moves(flight: &Flight, options: EmbedOptions) -> Vec<(Command, Text)> {
    let mut moves = vec![(Command::Drop, text!("Drop"))];
    if !options.raftscope {
        moves.push((Command::Hold, if flight.held.is_some() { text!("Release") } else { text!("Hold") }));
        moves.push((Command::Duplicate, text!("Duplicate")));
        moves.push((Command::Deliver, text!("Deliver now")));
    }

    moves.retain(|(command, _)| options.allows(*command));
    moves
}

/// Returns `None` if there is nothing left to follow.
fn follow_label(leg: &Leg, has_ended: bool) -> Option<Text> {
    if has_ended {
        return leg.next.map(|next| match next.kind {
            NextKind::Reply => text!("Follow the reply →"),
            NextKind::Retry => text!("Follow the next request →"),
        });
    }

    leg.end.map(|_| match leg.fate {
        Fate::Lost => text!("Follow it →"),
        _ => text!("Follow it to {receiver} →", receiver = leg.flight.to),
    })
}

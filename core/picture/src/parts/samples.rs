//! Samples of the basic signs, for the legend.

use alloc::vec::Vec;

use raft_core::{RoleName, ServerId, Tally, Term};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::entries;
use super::glyphs::{self, NO, YES};
use super::messages::{Dots, held_sign};
use super::servers::{self, Look};
use crate::geometry::{Point, Rect, point};
use crate::marks::{Colour, EntryState, Mark, Pen, Shape, hue};
use crate::moment::ServerState;
use crate::text::legend;

const TERM: Term = Term(1);
const ENTRY_HUE: u8 = 1;

// The looks of an entry.
const LIT: bool = true;
const PALE: bool = false;

// The looks of a dot.
const HOLLOW: bool = true;
const FILLED: bool = false;

/// Returns a sample of each sign with its meaning. The marks of a sample fit into 56 × 32 px around the origin.
pub fn samples() -> Vec<(Vec<Mark>, Text)> {
    let origin = Point::default();
    let follower = || ServerState { term: TERM, timer: Some(0.65), ..ServerState::new(ServerId(0)) };
    let candidate = ServerState { role: RoleName::Candidate, ..follower() };
    let leader = ServerState { role: RoleName::Leader, ..follower() };
    let crashed = ServerState { condition: Condition::Down, ..follower() };

    let entry = |x, state, is_lit| {
        Mark::from(entries::plate(Rect::around(point(x, 0.0), 26.0, 24.0), ENTRY_HUE, state, is_lit))
    };

    let colour = Colour::Term(hue(TERM));
    let token_area = |x| Rect::around(point(x, 0.0), 24.0, 16.0);
    let token = |x, fill| Mark::from(Shape::plate(token_area(x), 8.0).filled(fill).lined(Pen::new(colour, 1.6)));

    let mut pips = Vec::new();
    glyphs::add_pips(&mut pips, origin, Tally { have: 2, need: 3, of: 5, agreed: false }, 10.0, colour);
    let mut fault = Vec::new();
    glyphs::add_fault(&mut fault, origin);
    let wall = Shape::path("M-24-4l12 8 12-8 12 8 12-8".into()).lined(Pen::new(Colour::Fault, 2.5));

    let samples: [(Vec<Mark>, &'static str); 16] = [
        (server(&follower(), Look::LIT_VOTER, None), legend::FOLLOWER),
        (server(&candidate, Look::LIT_VOTER, None), legend::CANDIDATE),
        (server(&leader, Look::LIT_VOTER, Some(glyphs::crown(origin, Colour::On, FILLED))), legend::LEADER),
        (server(&leader, Look::LIT_VOTER, Some(glyphs::crown(origin, Colour::On, HOLLOW))), legend::OUTDATED_LEADER),
        (server(&follower(), Look { is_voteless: true, is_lit: true }, None), legend::LEARNER),
        (server(&crashed, Look::LIT_VOTER, Some(NO.lined(origin, Colour::Fault, 2.4))), legend::CRASHED),
        (pips, legend::TALLY),
        (Vec::from([entry(0.0, EntryState::Unsaved, PALE)]), legend::UNSAVED),
        (Vec::from([entry(0.0, EntryState::Stored, PALE)]), legend::STORED),
        (Vec::from([entry(0.0, EntryState::Committed, PALE)]), legend::COMMITTED),
        (Vec::from([entry(-14.0, EntryState::Stored, LIT), entry(14.0, EntryState::Committed, LIT)]), legend::STRESSED),
        (
            [Dots::one(point(-13.0, 0.0), colour, FILLED), Dots::one(point(13.0, 0.0), colour, HOLLOW)].concat(),
            legend::HEARTBEAT,
        ),
        (
            Vec::from([token(-14.0, colour), token(14.0, Colour::Card), YES.lined(point(14.0, 0.0), colour, 1.8)]),
            legend::EXCHANGE,
        ),
        (Vec::from([token(0.0, colour), held_sign(token_area(0.0).grown(1.0), colour)]), legend::DELAYED),
        (fault, legend::FAULT),
        (Vec::from([wall.into()]), legend::PARTITION),
    ];
    samples
        .into_iter()
        .map(|(marks, meaning)| (marks, Text::from(meaning)))
        .chain(super::mechanism_samples::all())
        .collect()
}

fn server(state: &ServerState<'_>, look: Look, sign: Option<Mark>) -> Vec<Mark> {
    // The first shape is only the target of a pointer.
    servers::body(state, hue(TERM), point(14.0, 14.0), look).into_iter().skip(1).chain(sign).collect()
}

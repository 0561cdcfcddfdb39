//! Samples of the basic signs, for the legend.

use alloc::vec::Vec;

use raft_core::{RoleName, ServerId, Tally, Term};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::entries;
use super::glyphs::{self, CROWN, NO, YES};
use super::messages::{Dots, held_sign};
use super::servers::{self, Look};
use crate::geometry::{Point, Rect, point};
use crate::marks::{Colour, EntryState, Mark, Pen, Shape, hue};
use crate::moment::ServerState;
use crate::text;

const TERM: Term = Term(1);

/// Returns a sample of each sign with its meaning. The marks of a sample fit into 56 × 32 px around the origin.
pub fn samples() -> Vec<(Vec<Mark>, Text)> {
    let origin = Point::default();
    let follower = || ServerState { term: TERM, timer: Some(0.65), ..ServerState::new(ServerId(0)) };
    let candidate = ServerState { role: RoleName::Candidate, ..follower() };
    let leader = ServerState { role: RoleName::Leader, ..follower() };
    let crashed = ServerState { condition: Condition::Down, ..follower() };

    let entry = |state| Vec::from([entries::plate(Rect::around(origin, 36.0, 24.0), 1, state, true).into()]);
    let committed = |x, is_lit| {
        Mark::from(entries::plate(Rect::around(point(x, 0.0), 26.0, 24.0), 1, EntryState::Committed, is_lit))
    };

    let colour = Colour::Term(hue(TERM));
    let token_area = |x| Rect::around(point(x, 0.0), 24.0, 16.0);
    let token = |x, fill| Mark::from(Shape::plate(token_area(x), 8.0).filled(fill).lined(Pen::new(colour, 1.6)));

    let mut pips = Vec::new();
    glyphs::add_pips(&mut pips, origin, Tally { have: 2, need: 3, of: 5, agreed: false }, 10.0, colour);
    let mut fault = Vec::new();
    glyphs::add_fault(&mut fault, origin);
    let wall = Shape::path("M-24-4l12 8 12-8 12 8 12-8".into()).lined(Pen::new(Colour::Fault, 2.5));

    // The order is that of the meanings in `text::SAMPLES`.
    let marks: [Vec<Mark>; text::SAMPLES.len()] = [
        server(&follower(), Look::LIT_VOTER, None),
        server(&candidate, Look::LIT_VOTER, None),
        server(&leader, Look::LIT_VOTER, Some(CROWN.filled(origin, Colour::On))),
        server(&follower(), Look { is_voteless: true, is_lit: true }, None),
        server(&crashed, Look::LIT_VOTER, Some(NO.lined(origin, Colour::Fault, 2.4))),
        pips,
        entry(EntryState::Unsaved),
        entry(EntryState::Stored),
        Vec::from([committed(-14.0, false), committed(14.0, true)]),
        [Dots::one(point(-13.0, 0.0), colour, false), Dots::one(point(13.0, 0.0), colour, true)].concat(),
        Vec::from([token(-14.0, colour), token(14.0, Colour::Card), YES.lined(point(14.0, 0.0), colour, 1.8)]),
        Vec::from([token(0.0, colour), held_sign(token_area(0.0).grown(1.0), colour)]),
        fault,
        Vec::from([wall.into()]),
    ];
    marks.into_iter().zip(text::SAMPLES.map(Text::from)).chain(super::mechanism_samples::all()).collect()
}

fn server(state: &ServerState<'_>, look: Look, sign: Option<Mark>) -> Vec<Mark> {
    // The first shape is only the target of a pointer.
    servers::body(state, hue(TERM), point(14.0, 14.0), look).into_iter().skip(1).chain(sign).collect()
}

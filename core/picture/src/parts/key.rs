//! The key: one line that explains the signs in this picture, and samples of all signs for a longer legend.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, RoleName, ServerId, Tally, Term};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::capsules::{Token, TokenPaths};
use super::columns::Grid;
use super::glyphs::{self, CROWN, NO};
use super::{Layer, Line, Sheet, entries, logs, network, servers};
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::{RaftPart, ServerState};
use crate::text;
use crate::view::Arrangement;
use crate::wording::{Length, Wording};

/// Below this width, the key uses its short words, so that it has room for a third sign.
const NARROW: f64 = 480.0;

/// A sign in the key.
#[derive(Clone, Copy)]
enum Sign {
    Nothing,
    Entry(EntryState),
    Token(Token),
    Timer,
    Stream,
    BlockedStream,
    Progress,
}

pub fn draw(sheet: &mut Sheet<'_>, grid: Option<&Grid>) {
    let Some(y) = sheet.seating.key else { return };
    let font = Font::regular(sheet.view.smallest());
    let mut line = Line::default();
    let lengths: &[Length] =
        if sheet.seating.width < NARROW { &[Length::Short] } else { &[Length::Long, Length::Short] };
    for (sign, wording) in items(sheet, grid) {
        let (gap, wide) = (if line.width > 0.0 { 16.0 } else { 0.0 }, sign.width());
        let area =
            |words: &String| Rect::new(14.0, y - 8.0, 19.0 + line.width + gap + wide + font.width(words), y + 8.0);
        let mut choices = lengths.iter().map(|length| sheet.view.say(wording.get(*length)));
        let Some(words) = choices.find(|it| sheet.is_free(area(it))) else {
            continue;
        };
        let at = line.make_room(gap, wide);
        sign.add(&mut line.marks, at, sheet.moment.leader().map_or(Term(0), |leader| leader.term));
        line.add_text(5.0, Label::new("", Point::default(), words, font, Colour::Soft));
    }
    sheet.taken.push(Rect::new(14.0, y - 8.0, 14.0 + line.width, y + 8.0));
    sheet.add(Layer::Ground, Group::new(Subject::Part("legend"), point(14.0, y), line.marks).into());
}

/// Returns the signs that need an explanation, the most important one first, each with long and short words.
fn items(sheet: &Sheet<'_>, grid: Option<&Grid>) -> Vec<(Sign, Wording)> {
    let (moment, mut items) = (sheet.moment, Vec::new());
    let mut add = |sign, words: Text| items.push((sign, Wording::same(words)));
    match grid {
        None if sheet.view.arrangement != Arrangement::Ring => {}
        None => {
            add(Sign::Timer, text::TIMER.into());
            add(Sign::Token(Token::Dot), text::HEARTBEAT.into());
            add(Sign::Token(Token::HollowDot), text::REPLY.into());
        }
        Some(grid) if grid.columns.last > 0 => {
            if moment.servers.iter().any(|server| server.durable.max(Index(1)) < server.last().index) {
                add(Sign::Entry(EntryState::Unsaved), text::UNSAVED.into());
            }
            if let Some(leader) = moment.leader().filter(|_| sheet.view.has_progress && moment.servers.len() > 1) {
                add(Sign::Progress, text::progress(leader.id));
            }
            if (grid.step < 52.0 || grid.height < 34.0) && moment.parts.has(RaftPart::EntryTerms) {
                let has_content = grid.shows_content() && moment.given_term == Term(0);
                match has_content {
                    true => add(Sign::Nothing, text!("t1 means term 1")),
                    false => items.push((
                        Sign::Nothing,
                        Wording { long: text::NUMBER_IS_TERM.into(), short: text!("1 = term 1") },
                    )),
                }
            }
            // The signs that come and go stand last, so that they move nothing.
            items.reverse();
            items.insert(0, (Sign::Entry(EntryState::Stored), Wording::same(text::STORED.into())));
            items.insert(1, (Sign::Entry(EntryState::Committed), text::known(moment.parts)));
        }
        Some(_) => {}
    }
    let blocked = network::blocked_streams(sheet).len();
    if blocked > 0 {
        let words = text!("blocked stream");
        items.insert(0, (Sign::BlockedStream, Wording::same(words)));
    }
    if moment.streams.len() > blocked {
        items.push((Sign::Stream, Wording::same(text::STREAM.into())));
    }
    items
}

impl Sign {
    fn width(self) -> f64 {
        match self {
            Sign::Nothing => 0.0,
            Sign::Entry(EntryState::Committed) => 27.0,
            Sign::Token(_) => 11.0,
            _ => 16.0,
        }
    }

    fn add(self, marks: &mut Vec<Mark>, at: Point, leader: Term) {
        let small = |x: f64, width| Rect::around(at.plus(x, 0.0), width, 13.0);
        match self {
            Sign::Nothing => {}
            // Older entries are pale, and mean the same.
            Sign::Entry(EntryState::Committed) => {
                marks.push(entries::plate(small(-7.0, 13.0), 0, EntryState::Committed, false).into());
                marks.push(entries::plate(small(7.0, 13.0), 0, EntryState::Committed, true).into());
            }
            Sign::Entry(state) => marks.push(entries::plate(small(0.0, 16.0), 0, state, true).into()),
            Sign::Token(token) => marks.extend(TokenPaths::one(token, at, Colour::Soft)),
            Sign::Timer => {
                let follower = ServerState { timer: Some(0.65), ..ServerState::new(ServerId(0)) };
                let body = servers::body(&follower, point(8.0, 8.0), false, true).split_off(1);
                marks.push(Group::new(Subject::Part(""), at, body).into());
            }
            Sign::Stream => {
                let line = Shape::path(path(&[("M", at.x - 5.0), (" ", at.y)], "h10"));
                marks.push(line.lined(Pen::new(Colour::tint_of(leader), 7.0)).into());
            }
            Sign::BlockedStream => {
                let pipe = Shape::plate(small(0.0, 16.0), 6.0).filled(Colour::FaultTint);
                marks.push(pipe.lined(Pen::new(Colour::Fault, 2.5)).into());
            }
            Sign::Progress => {
                let mut signs = String::new();
                logs::trace_match(&mut signs, at.plus(-3.0, 0.0), 5.0);
                logs::trace_next(&mut signs, at.plus(-2.0, 0.0));
                marks.push(Shape::path(signs).lined(Pen::new(Colour::of(leader), 1.6)).into());
            }
        }
    }
}

/// Returns a sample of each sign with its meaning. The marks of a sample fit into 56 × 32 px around the origin.
pub fn samples() -> Vec<(Vec<Mark>, Text)> {
    let (origin, term) = (Point::default(), Term(1));
    let server = |role, condition, is_voteless, sign: Option<Mark>| {
        let state = ServerState { role, condition, term, timer: Some(0.65), ..ServerState::new(ServerId(0)) };
        servers::body(&state, point(14.0, 14.0), is_voteless, true).into_iter().skip(1).chain(sign).collect()
    };
    let entry = |state| Vec::from([entries::plate(Rect::around(origin, 36.0, 24.0), 1, state, true).into()]);
    let tokens = |left, right| {
        let token = |token, x| TokenPaths::one(token, point(x, 0.0), Colour::of(term));
        [token(left, -13.0), token(right, 13.0)].concat()
    };
    let (mut pips, mut fault) = (Vec::new(), Vec::new());
    glyphs::add_pips(&mut pips, origin, Tally { have: 2, need: 3, of: 5, agreed: false }, 10.0, Colour::of(term));
    glyphs::add_fault(&mut fault, origin);
    let wall = Shape::path("M-24-4l12 8 12-8 12 8 12-8".into()).lined(Pen::new(Colour::Fault, 2.5));
    let marks: [Vec<Mark>; text::SAMPLES.len()] = [
        server(RoleName::Follower, Condition::Up, false, None),
        server(RoleName::Candidate, Condition::Up, false, None),
        server(RoleName::Leader, Condition::Up, false, Some(CROWN.filled(origin, Colour::On))),
        server(RoleName::Follower, Condition::Up, true, None),
        server(RoleName::Follower, Condition::Down, false, Some(NO.lined(origin, Colour::Fault, 2.4))),
        pips,
        entry(EntryState::Unsaved),
        entry(EntryState::Stored),
        entry(EntryState::Committed),
        tokens(Token::Dot, Token::HollowDot),
        tokens(Token::Ask, Token::Parcel),
        tokens(Token::Yes, Token::No),
        fault,
        Vec::from([wall.into()]),
    ];
    marks.into_iter().zip(text::SAMPLES.map(Text::from)).chain(super::mechanism_samples::all()).collect()
}

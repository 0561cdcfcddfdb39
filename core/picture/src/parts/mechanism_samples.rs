//! The samples of the mechanisms, for the legend.

use alloc::vec::Vec;

use raft_core::Tally;
use raft_sim_scenario::text::Text;

use super::glyphs::{self, CLOCK, DISK, MORE, NEXT, WAIT};
use super::{GREY, entries, leases, remarks, trays, violation, windows};
use crate::geometry::{Point, Rect, point};
use crate::marks::{Colour, EntryState, Mark, Pen, Shape};

pub fn all() -> [(Vec<Mark>, Text); 14] {
    let origin = Point::default();
    let colour = Colour::Term(1);
    let edge = Pen::new(Colour::Edge, 1.2);
    let area = |x, width, height| Rect::around(point(x, 0.0), width, height);
    let entry = |x| Mark::from(entries::plate(area(x, 18.0, 16.0), 1, EntryState::Committed, false));
    let pip = |y, fill| Shape::plate(Rect::around(point(0.0, y), 8.0, 8.0), 4.0).filled(fill).lined(edge).into();
    let line = |steps: &str, pen| Mark::from(Shape::path(steps.into()).lined(pen));
    let pipe = |colour, width| line("M-18-5h36", Pen::new(colour, width));

    let mut conflict = Vec::from([entry(-13.0), violation::frame(area(-13.0, 24.0, 22.0))]);
    glyphs::add_warning(&mut conflict, point(15.0, 0.0));

    let mut refusal = Vec::new();
    glyphs::add_votes(&mut refusal, origin, Tally { have: 1, need: 2, of: 3, agreed: false }, 1, 14.0, colour);

    let rail = Shape::plate(area(0.0, 16.0, 30.0), 8.0).filled(Colour::Faint).lined(edge).into();
    let sent = Shape::plate(area(0.0, 26.0, 14.0), 7.0).filled(colour).into();
    let tie = line("M-14-8v-6h28v6", Pen::new(Colour::Ink, 1.4));

    let mut lease = Vec::from(leases::hatched(area(12.0, 24.0, 10.0)));
    lease.push(Shape::plate(area(-12.0, 24.0, 11.0), 2.0).filled(colour).into());

    [
        (conflict, text!("violation: the framed facts contradict each other")),
        (refusal, text!("a cross is a refused vote; the reason follows the voter's log")),
        (
            [entry(-9.0), NEXT.filled(point(6.0, 0.0), Colour::Ink)].into(),
            text!("nextIndex: the next entry that the leader sends to this follower"),
        ),
        (
            [rail, pip(-7.0, colour), pip(7.0, Colour::Card)].into(),
            text!("set of voters: a filled pip has the entry, has voted, or has answered the leader"),
        ),
        (
            [trays::tray(area(0.0, 50.0, 26.0)), DISK.lined(point(-13.0, 0.0), Colour::Ink, 1.3), entry(10.0)].into(),
            text!("disk: the term, vote and entries on this tray survive a crash"),
        ),
        (remarks::bar(point(-22.0, 0.0), 44.0, 0.4).into(), text!("progress of a disk write or a snapshot transfer")),
        (
            [entries::plate(area(0.0, 36.0, 24.0), GREY, EntryState::InSnapshot, false).into()].into(),
            text!("snapshot, with its last index, term and values"),
        ),
        ([entry(-14.0), entry(14.0), tie].into(), text!("copies of one request: C1 #1 is the first request of C1")),
        (
            [windows::outline(area(0.0, 36.0, 24.0), 7.0), sent, MORE.lined(origin, Colour::On, 1.6)].into(),
            text!("entries that the leader has sent, and that are not acknowledged yet"),
        ),
        ([WAIT.lined(origin, Colour::Ink, 1.7)].into(), text!("a client, a read or an entry waits")),
        (
            [pipe(colour, 13.0), pipe(Colour::Tint(1), 10.0), line("M-22 9h44", Pen::new(colour, 1.2))].into(),
            text!("stream of entries, and beside it the path of the heartbeats"),
        ),
        (
            [line("M-20 0h41", Pen::new(Colour::Fault, 1.6).dashed(9.0, 7.0))].into(),
            text!("slow link: its bandwidth or latency is beside the follower"),
        ),
        (lease, text!("time left of a lease: in the hatched part, another server can win")),
        ([CLOCK.lined(origin, Colour::Fault, 1.5)].into(), text!("clock that runs too slowly or too fast")),
    ]
}

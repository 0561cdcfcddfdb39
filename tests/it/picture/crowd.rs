//! A frame that moves only the messages of a crowd shows them as a whole picture does.

use raft_core::Time;
use raft_sim::scenario::parse;
use raft_sim_picture::{Arrangement, Layer, View, move_crowd, picture};

use super::runs::Played;

const LOADED: &str = "raft 1\nservers 9\nset latency 100ms\nset replication pipelined\nset window 256\nset load 95/s\n\
    set election-timeout 1s..2s\nset heartbeat 300ms\nat 0ms timeout S1\n";

#[test]
fn a_crowd_moves_without_the_rest_of_the_picture() {
    for arrangement in [Arrangement::Ring, Arrangement::Rows] {
        let (mut played, view) = (Played::new(parse(LOADED).unwrap().scenario), View::new(820.0, 400.0, arrangement));
        played.advance(Time::millis(50));
        let mut shown = picture(&played.moment(), &view);
        assert_eq!(move_crowd(&played.moment(), &view, &mut shown), None, "eight requests have words and trails");

        played.advance(Time::millis(1_000));
        let mut shown = picture(&played.moment(), &view);
        played.advance(Time::millis(1_010));
        let (before, whole) = (move_crowd(&played.moment(), &view, &mut shown), picture(&played.moment(), &view));
        let layer = Layer::Messages as usize;
        assert_ne!(before.unwrap(), whole.marks[layer]);
        assert_eq!((&shown.marks[layer], &shown.messages), (&whole.marks[layer], &whole.messages));
    }
}

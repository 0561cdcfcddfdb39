//! The additions of version 0.1.7 to the public API, without `#[doc(hidden)]` items.

use raft_core::Time;
use raft_sim_scenario::{Action, End, Fate, MessageChoice, MessageKind, Predicate, Quiz, Remark};

fn additions() {
    function!(Action::remark: (&Action) -> Option<Remark>);
    some_variants!(Remark { Note { 0: &str }, Stop { 0: &str }, Question { 0: &Quiz }, Reason { 0: &str } });
    some_variants!(Remark { Mark { 0: &str }, Messages { 0: MessageChoice }, Expectation { 0: &Predicate, 1: Option<Time> } });
    traits!(Remark: Clone + Eq + std::fmt::Debug);
    some_fields!(MessageChoice { kind: Option<MessageKind>, is_first: bool, fate: Option<Fate>, from: Vec<End>, to: Vec<End> });
    traits!(MessageChoice: Clone + Eq + Default + std::fmt::Debug + std::fmt::Display);
    some_variants!(Fate { Arrived, Lost, Held, Refused, InFlight });
    traits!(Fate: Copy + Eq + std::fmt::Debug);
}

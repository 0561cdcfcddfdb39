//! The painter and the screen of a page without elements. As in a browser before its first layout, the picture is
//! empty and nothing slides. The tests of `raft-sim-picture` check what they would draw.

use raft_sim_picture::Picture;

#[derive(Default)]
pub struct Painter;

impl Painter {
    pub fn forget(&mut self) {}
}

#[derive(Default)]
pub struct Screen {
    pub picture: Picture,
}

impl Screen {
    pub fn is_sliding(&self) -> bool {
        false
    }

    pub fn settle(&mut self) {}

    pub fn reset_scale(&mut self) {}
}

//! The inputs and answers of a server that is a program. A scenario can contain these answers.

pub mod contract;
pub mod extensions;
pub mod answers;
pub mod extra_check;

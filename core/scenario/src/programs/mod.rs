//! What a server that is a program gets and answers. A scenario can contain these answers.

pub mod contract;
pub mod answers;

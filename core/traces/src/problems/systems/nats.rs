//! The bugs, limits and errors of NATS alone.

use crate::problems::Problem;

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[];

const SYMPTOMS: &[Problem] = &[];

const CLUES: &[Problem] = &[];

//! Tables of metrics as text.

use raft_core::Time;
use raft_sim_engine::metrics::seeds::Unit;
use raft_sim_scenario::units::length;

pub(super) fn with_unit(unit: Unit, value: u64) -> String {
    match unit {
        Unit::Time => length(Time(value)),
        Unit::Count => value.to_string(),
    }
}

/// Returns a line for each row. The first column is aligned left, and the others right.
pub(super) fn aligned<const N: usize>(rows: &[[String; N]]) -> Vec<String> {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or_default();
    let widths: Vec<usize> = (0..N).map(width).collect();

    let line = |row: &[String; N]| {
        let cells = row.iter().zip(&widths).skip(1).map(|(cell, width)| format!("  {cell:>width$}"));
        format!("{:<width$}{}", row[0], cells.collect::<String>(), width = widths[0])
    };
    rows.iter().map(line).collect()
}

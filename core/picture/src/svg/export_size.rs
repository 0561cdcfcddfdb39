//! The size of an exported picture. A file has no window to fit into, so it gets the room that its content needs.

use alloc::vec::Vec;

use crate::moment::{Moment, ServerState, sides};
use crate::seating::reserved::{Reserved, lease_height};
use crate::view::{Arrangement, View};

/// Returns a view of rows in which a moment has room: the servers are discs, and the logs show the content of about 25
/// entries, or without messages 50. Longer logs show only terms, and then fold. The entries before
/// `first_index` are folded from the start.
pub fn roomy_rows(moment: &Moment<'_>, has_messages: bool, first_index: u64) -> View<'static> {
    const BASE_HEIGHT: f64 = 50.0;
    const HEIGHT_PER_SIDE: f64 = 70.0;

    // The size is not known yet, so the parts are measured in a view without a limit on its height.
    let unsized_view = View::new(0.0, f64::MAX, if has_messages { Arrangement::Rows } else { Arrangement::Logs });
    let log_width = log_width(moment, &unsized_view, first_index);

    let ids: Vec<_> = moment.servers.iter().map(|server| server.id).collect();
    let partition_sides = sides(&moment.cuts, &ids).len() as f64;
    let height_without_rows = BASE_HEIGHT + partition_sides * HEIGHT_PER_SIDE + lease_height(moment, &unsized_view);

    if has_messages {
        view_with_messages(moment, log_width, height_without_rows)
    } else {
        view_of_logs(moment, log_width, height_without_rows)
    }
}

/// Returns the width that the logs want, including the room that is reserved beside them.
fn log_width(moment: &Moment<'_>, view: &View<'_>, first_index: u64) -> f64 {
    const WIDE_COLUMN: f64 = 88.0;
    const NARROW_COLUMN: f64 = 64.0;
    const MAX_WIDE_COLUMNS: f64 = 8.0;
    const COLUMNS_OF_FOLD: u64 = 2;

    let last_index = moment.servers.iter().map(ServerState::last_with_removed).max().unwrap_or(0);
    let saved_by_fold = first_index.saturating_sub(1 + COLUMNS_OF_FOLD);
    let columns = last_index.saturating_sub(saved_by_fold) as f64;

    // A short log has wide columns. In a longer one, they shrink until they are narrow.
    let wide = columns.min(MAX_WIDE_COLUMNS) * WIDE_COLUMN;
    let narrow = columns * NARROW_COLUMN;

    let reserved = Reserved::of(moment, view, f64::MAX);
    let remarks = if moment.mechanisms.remarks.is_empty() { 0.0 } else { reserved.remarks };
    wide.max(narrow).max(narrow + remarks) + reserved.before_logs()
}

fn view_of_logs(moment: &Moment<'_>, log_width: f64, height_without_rows: f64) -> View<'static> {
    const MAX_LOG_WIDTH: f64 = 2_600.0;
    const WIDTH_BESIDE_LOGS: f64 = 230.0;
    const MIN_WIDTH: f64 = 624.0;
    const ROW_HEIGHT: f64 = 64.0;

    let width = (log_width.min(MAX_LOG_WIDTH) + WIDTH_BESIDE_LOGS).max(MIN_WIDTH);
    let height = height_without_rows + moment.servers.len() as f64 * ROW_HEIGHT;
    View::new(width, height, Arrangement::Logs)
}

fn view_with_messages(moment: &Moment<'_>, log_width: f64, height_without_rows: f64) -> View<'static> {
    const MAX_LOG_WIDTH: f64 = 1_300.0;
    /// The room for the widest ring and the words.
    const WIDTH_BESIDE_LOGS: f64 = 660.0;
    const MIN_WIDTH: f64 = 944.0;
    const ROW_HEIGHT: f64 = 76.0;

    const MIN_WIDTH_FOR_CLIENT_COLUMN: f64 = 1_150.0;
    const CLIENT_COLUMN_WIDTH: f64 = 264.0;
    const CLIENTS_BASE_HEIGHT: f64 = 64.0;
    const CLIENT_HEIGHT: f64 = 60.0;

    let mut width = libm::ceil(log_width.min(MAX_LOG_WIDTH) + WIDTH_BESIDE_LOGS).max(MIN_WIDTH);
    if width >= MIN_WIDTH_FOR_CLIENT_COLUMN && !moment.clients.is_empty() {
        width += CLIENT_COLUMN_WIDTH;
    }

    let servers_height = height_without_rows + moment.servers.len() as f64 * ROW_HEIGHT;
    let clients_height = CLIENTS_BASE_HEIGHT + moment.clients.len() as f64 * CLIENT_HEIGHT;
    View::new(width, servers_height.max(clients_height), Arrangement::Rows)
}

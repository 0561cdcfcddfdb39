//! The height that an embed needs for its parts. All lengths are pixels.

use super::{EmbedOptions, Part};

/// The height of an embed with a lesson or a level: its picture and its strip.
pub const STAGED_HEIGHT: u32 = 680;

/// The height that suits a story with logs in a column of text, and any story on a phone.
pub const TALL_STORY: i32 = 600;

/// The height of an inline embed with only the charts. `www/embed/v1.js` has the same value.
pub const CHART_FIGURE_HEIGHT: i32 = 300;

/// The height of an inline embed's caption below the width of 560 px. `styles/inline.css` has this value and the next.
pub const INLINE_CAPTION_ON_PHONE: i32 = 120;
const INLINE_CAPTION: i32 = 80;

/// The height of a diagram in the place of the picture. Inline, it includes the row of controls.
pub const DIAGRAM_ALONE_HEIGHT: i32 = 320;

/// The width below which a caption has more lines, and a row of logs is higher.
const NARROW_WIDTH: i32 = 560;

/// The height of the ring of servers, in percent of its width.
const RING_HEIGHT_PERCENT: i32 = 62;

const TITLE_HEIGHT: i32 = 40;
const LEGEND_HEIGHT: i32 = 30;
const ROWS_HEIGHT: i32 = 440;
const LOGS_HEIGHT: i32 = 290;
const EVENT_LIST_HEIGHT: i32 = 260;
const DIAGRAM_HEIGHT: i32 = 220;
const ROLES_HEIGHT: i32 = 232;
const BAR_HEIGHT: i32 = 48;

/// Without the option `view`, the rows fit the iframes of 640×475 that other pages have for a ring.
const AUTOMATIC_ROWS_HEIGHT: i32 = 426;

/// The width from which the events are beside the picture. `styles/embed.css` has the same value.
const MIN_TWO_COLUMN_WIDTH: i32 = 700;

impl EmbedOptions {
    /// Returns the best height at this width.
    pub fn height(self, width: i32) -> i32 {
        let if_shown = |part, height| if self.shows(part) { height } else { 0 };
        let has_two_columns = width >= MIN_TWO_COLUMN_WIDTH && self.shows(Part::EventList) && self.shows(Part::Ring);

        let ring_width = if has_two_columns || self.shows(Part::Logs) { width / 2 } else { width };
        let ring = if_shown(Part::Ring, ring_width * RING_HEIGHT_PERCENT / 100) + if_shown(Part::Legend, LEGEND_HEIGHT);
        let rows = if_shown(Part::Rows, if self.follows_run { AUTOMATIC_ROWS_HEIGHT } else { ROWS_HEIGHT });
        let picture = ring.max(rows).max(if_shown(Part::Logs, LOGS_HEIGHT));

        let events = if_shown(Part::EventList, EVENT_LIST_HEIGHT);
        let picture_and_events = if has_two_columns { picture.max(events) } else { picture + events };

        let bar = if self.has_bar() { BAR_HEIGHT } else { 0 };
        let diagrams = if_shown(Part::Time, DIAGRAM_HEIGHT) + if_shown(Part::Roles, ROLES_HEIGHT);
        if_shown(Part::Title, TITLE_HEIGHT) + picture_and_events + diagrams + bar
    }

    /// Returns the height of an inline embed. `www/embed/v1.js` has the same numbers, to reserve the room.
    pub fn inline_height(self, width: i32) -> i32 {
        let (bare, caption) = if width < NARROW_WIDTH { (400, INLINE_CAPTION_ON_PHONE) } else { (380, INLINE_CAPTION) };
        let bare = if self.diagram.is_some() { DIAGRAM_ALONE_HEIGHT } else { bare };
        if self.has_caption { bare + caption } else { bare }
    }
}

/// Returns the height of an embed in the viewer. In a narrow one, the caption has more lines. `www/embed/v1.js` has the
/// same formula, because it reserves the room before anything loads.
pub fn story_height(width: i32) -> i32 {
    const HEIGHT_AROUND_RING: i32 = 78;
    const MIN_HEIGHT: i32 = 474;

    if width < NARROW_WIDTH {
        return TALL_STORY;
    }
    (width * RING_HEIGHT_PERCENT / 100 + HEIGHT_AROUND_RING).max(MIN_HEIGHT)
}

/// Returns false if an iframe of this height would hide some rows of a large cluster, whose ring needs less room.
pub fn rows_fit(servers: usize, height: f64) -> bool {
    const MAX_SMALL_CLUSTER: usize = 7;
    const HEIGHT_AROUND_ROWS: f64 = 240.0;
    const ROW_HEIGHT: f64 = 24.0;

    servers <= MAX_SMALL_CLUSTER || height >= HEIGHT_AROUND_ROWS + ROW_HEIGHT * servers as f64
}

//! The components that several features share and that need the state of the page. Those that do not are in `dom`.

pub(crate) mod board;
pub(crate) mod built_in_only;
pub(crate) mod diagram_preview;
pub(crate) mod done_sign;
pub(crate) mod link_notice;
pub(crate) mod load_charts;
mod load_marks;
pub(crate) mod message_card;
pub(crate) mod modal;
pub(crate) mod mode_switch;
pub(crate) mod move_leader;
pub(crate) mod one_file;
pub(crate) mod panel;
pub(crate) mod place_link;
pub(crate) mod popover;
pub(crate) mod range_fields;
pub(crate) mod reference_view;
pub(crate) mod sentence;
pub(crate) mod setting_control;
mod setting_slider;
pub(crate) mod slow_writes_link;
pub(crate) mod stop_view;
pub(crate) mod term_view;
pub(crate) mod title_field;

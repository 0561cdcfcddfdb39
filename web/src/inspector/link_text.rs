//! The texts about a link between two servers.

use raft_core::ServerId;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that cuts both directions.
pub const CUT_BOTH: &str = "Cut both directions";
/// The button that heals both directions.
pub const HEAL_BOTH: &str = "Heal both directions";
/// The heading of the messages.
pub const IN_FLIGHT: &str = "In flight";
/// The text for a link without messages.
pub const NOTHING: &str = "No message is on this link. A held message waits here until you release or drop it.";
/// The state of a held message.
pub const HELD: &str = "held";
/// The state of a moving message.
pub const MOVING: &str = "moving";

/// Returns the name of a direction.
pub fn direction(from: ServerId, to: ServerId) -> Text {
    text!("From {from} to {to}", from, to)
}

/// Returns the switch that cuts a direction.
pub fn cut(from: ServerId, to: ServerId) -> Text {
    text!("Cut {from} → {to}", from, to)
}

/// Returns the switch that holds the messages of a direction.
pub fn hold(from: ServerId, to: ServerId) -> Text {
    text!("Hold all {from} → {to}", from, to)
}

/// Returns the label of the lowest latency.
pub fn min_latency(from: ServerId, to: ServerId) -> Text {
    text!("Minimum latency from {from} to {to}, in milliseconds", from, to)
}

/// Returns the label of the highest latency.
pub fn max_latency(from: ServerId, to: ServerId) -> Text {
    text!("Maximum latency from {from} to {to}, in milliseconds", from, to)
}

/// Returns the label of the loss.
pub fn loss(from: ServerId, to: ServerId) -> Text {
    text!("Lost messages from {from} to {to}, in percent", from, to)
}

/// Returns the label of the bandwidth.
pub fn bandwidth(from: ServerId, to: ServerId) -> Text {
    text!("Bandwidth from {from} to {to} in KB/s (0 = unlimited)", from, to)
}

/// Returns the name of a button that acts on a message.
pub fn action(label: &'static str, message: Text) -> Text {
    text!("{action}: {message}", action = label, message)
}

//! The texts of the home page, the layouts and presentation mode.

/// The purpose of Raft.
pub const PURPOSE: &str = "Raft keeps your data when servers fail.";
/// This purpose in the terms of the picture.
pub const AGREE: &str = "Five servers agree on the value of x.";
/// The claim that the user can try out.
pub const SURVIVE: &str = "It survives any two crashes.";

/// The name of the part with the picture.
pub const CLUSTER: &str = "The cluster";
/// The text of an embed in an exam while its run waits.
pub const PAUSES: &str = "The run pauses here.";

/// The name of the home page's list of links.
pub const NEXT_STEPS: &str = "Next steps";
/// The link to the course. Each of these links has the form "Name: description".
pub const LEARN: &str = "Learn: Basics to production";
/// The link to the game.
pub const PLAY: &str = "Play: You are the network";
/// The link to the whiteboard.
pub const DRAW: &str = "Draw: Your story";
/// The link to the tools for a class.
pub const TEACH: &str = "Teach: Slides, exams";
/// The link to the library.
pub const LIBRARY: &str = "Library: Stories, troubleshooting";
/// The link to the sandbox.
pub const SANDBOX: &str = "Sandbox: Faults, rules, code";

/// The message in the check of server logs after its URL was opened.
pub const NO_SERVER_LOGS: &str = "A link never contains server logs. Paste or open them here.";
/// The same for the grading of a class.
pub const NO_CLASS_LIST: &str = "A link never contains a class list. Paste or open it here.";

/// The button that starts presentation mode.
pub const PRESENT: &str = "Present";
/// The button for full screen.
pub const FULL_SCREEN: &str = "Full screen";
/// The message if the browser refuses full screen.
pub const NO_FULL_SCREEN: &str = "This browser does not allow full screen.";

//! The table of keys, used by the key handlers, the help dialog and the tests.

/// The command of a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Command {
    /// Play or pause.
    Play,
    /// Go one event forward.
    StepForward,
    /// Go one event back.
    StepBack,
    /// Go to the next line of the event list.
    NextListedEvent,
    /// Open the card that searches for an event or a condition.
    GoTo,
    /// Go to the next event of the selected kind.
    FindNext,
    /// Go to the previous event of the selected kind.
    FindPrevious,
    /// Show or hide the space-time diagram.
    Diagram,
    /// Zoom into the diagram.
    ZoomIn,
    /// Zoom out of the diagram.
    ZoomOut,
    /// Scroll the diagram to earlier times.
    Earlier,
    /// Scroll the diagram to later times.
    Later,
    /// Explain the selected object or the current situation.
    Why,
    /// Open the rules with their switches.
    Rules,
    /// Open the run as text.
    Text,
    /// Open or close the highlights.
    Highlight,
    /// Show the decisions that the selected servers can make.
    Quorum,
    /// Show the knowledge of a server.
    Knowledge,
    /// Show the safety of each entry.
    Commit,
    /// Go to the start.
    Start,
    /// Go to the latest time that was shown.
    End,
    /// Increase the speed.
    Faster,
    /// Reduce the speed.
    Slower,
    /// Select the server at this position of the picture, from 1.
    Server(usize),
    /// Select the next message in flight.
    Message,
    /// Select the next client.
    Client,
    /// Select the next link.
    Link,
    /// Crash or restart the selected server, or the leader.
    Crash,
    /// Pause or resume the selected server.
    Pause,
    /// Let the election timer of the selected server expire.
    Timeout,
    /// Write the next value.
    Write,
    /// Drop the selected message.
    Drop,
    /// Hold or release the selected message.
    Hold,
    /// Duplicate the selected message.
    Duplicate,
    /// Deliver the selected message now.
    Deliver,
    /// Cut all links of the selected server.
    Isolate,
    /// Open the card for partitions.
    Partition,
    /// Heal all links.
    Heal,
    /// Return to before the last change of the run.
    Undo,
    /// Repeat the change that was undone.
    Redo,
    /// Open the comparison of two runs.
    Compare,
    /// Open the share dialog.
    Share,
    /// Open the list of scenarios.
    Scenarios,
    /// Open the saved runs.
    SavedWork,
    /// Go to the next section and pause.
    NextSection,
    /// Go to the previous section and pause.
    PreviousSection,
    /// Start or end presentation mode.
    Present,
    /// Switch full screen on or off.
    FullScreen,
    /// Open the help.
    Help,
    /// Send a request to the leader.
    Request,
    /// Restart the leader.
    RestartLeader,
    /// Let one server start an election, if there is no leader.
    OneElection,
    /// Let two servers start elections at the same time, if there is no leader.
    TwoElections,
    /// Open a run in which a leader has entries to replicate.
    Replication,
    /// Restart all servers that are down.
    RestartAll,
    /// Remove the later steps of the run.
    ForgetLater,
    /// Close the innermost open element, or clear the selection.
    Close,
}

/// A row of the table.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// The names of the keys in `KeyboardEvent.key`, after any modifiers. `Control` also stands for the Command key.
    pub keys: &'static [&'static str],
    /// The names of the keys in the help.
    pub shown: &'static [&'static str],
    /// The command. For the digits, it is the command of the first one.
    pub command: Command,
    /// The description of the command.
    pub words: &'static str,
}

const fn key(
    keys: &'static [&'static str],
    shown: &'static [&'static str],
    command: Command,
    words: &'static str,
) -> Key {
    Key { keys, shown, command, words }
}

/// The table.
pub const KEYS: &[Key] = &[
    key(&[" "], &["Space"], Command::Play, "play or pause"),
    key(&["ArrowRight"], &["→"], Command::StepForward, "one event forward"),
    key(&["ArrowLeft"], &["←"], Command::StepBack, "one event back"),
    key(&["n"], &["N"], Command::NextListedEvent, "to the next line of the event list"),
    key(&["f"], &["F"], Command::GoTo, "go to an event, or run until a condition holds"),
    key(&["]"], &["]"], Command::FindNext, "to the next event of the chosen kind"),
    key(&["["], &["["], Command::FindPrevious, "to the previous event of the chosen kind"),
    key(&["y"], &["Y"], Command::Diagram, "show or hide the space-time diagram"),
    key(&["z"], &["Z"], Command::ZoomIn, "zoom in: the space-time diagram shows less time"),
    key(&["v"], &["V"], Command::ZoomOut, "zoom out: the space-time diagram shows more time"),
    key(&["j"], &["J"], Command::Earlier, "earlier times in that diagram"),
    key(&["k"], &["K"], Command::Later, "later times in that diagram"),
    key(&["/"], &["/"], Command::Why, "why? (for the selection, otherwise for the cluster)"),
    key(&["!"], &["!"], Command::Rules, "the rules of Raft: switch one off"),
    key(&[":"], &[":"], Command::Text, "the run as text, to read and edit"),
    key(&["l"], &["L"], Command::Highlight, "open or close a highlight, which answers one question"),
    key(&["q"], &["Q"], Command::Quorum, "highlight: are these servers a majority?"),
    key(&["b"], &["B"], Command::Knowledge, "highlight: what can a server know?"),
    key(&["g"], &["G"], Command::Commit, "highlight: how safe is each entry?"),
    key(&["Home"], &["Home"], Command::Start, "to the start"),
    key(&["End"], &["End"], Command::End, "to the latest moment"),
    key(&["+", "="], &["+"], Command::Faster, "faster"),
    key(&["-"], &["−"], Command::Slower, "slower"),
    key(&["1", "2", "3", "4", "5", "6", "7", "8", "9"], &["1", "…", "9"], Command::Server(1), "select a server"),
    key(&["m"], &["M"], Command::Message, "select the next message"),
    key(&["0"], &["0"], Command::Client, "select the next client, and see its requests"),
    key(&[","], &[","], Command::Link, "select the next link (of the server): cut, delay, hold"),
    key(&["c"], &["C"], Command::Crash, "crash or restart the selected server, or else the leader"),
    key(&["p"], &["P"], Command::Pause, "pause or resume the server"),
    key(&["t"], &["T"], Command::Timeout, "time out the selected server: it starts an election"),
    key(&["w"], &["W"], Command::Write, "write the next value"),
    key(&["d"], &["D"], Command::Drop, "drop the message"),
    key(&["h"], &["H"], Command::Hold, "hold or release the message"),
    key(&["u"], &["U"], Command::Duplicate, "duplicate the message"),
    key(&["a"], &["A"], Command::Deliver, "the message arrives now"),
    key(&["i"], &["I"], Command::Isolate, "cut all links of the server"),
    key(&["x"], &["X"], Command::Partition, "partition the network"),
    key(&["e"], &["E"], Command::Heal, "heal all links"),
    key(&["Control+z"], &["Ctrl", "Z"], Command::Undo, "undo your last action, setting or caption"),
    key(&["Control+y", "Control+Shift+z"], &["Ctrl", "Y"], Command::Redo, "redo it"),
    key(&["r"], &["R"], Command::Compare, "compare with another run"),
    key(&["s"], &["S"], Command::Share, "share this moment"),
    key(&["o"], &["O"], Command::Scenarios, "open the library of scenarios"),
    key(&["'"], &["'"], Command::SavedWork, "saved work"),
    key(
        &["PageDown"],
        &["Page ↓"],
        Command::NextSection,
        "in presentation mode: next section (clickers send this key)",
    ),
    key(
        &["PageUp"],
        &["Page ↑"],
        Command::PreviousSection,
        "in presentation mode: previous section (clickers send this key)",
    ),
    key(&[";"], &[";"], Command::Present, "presentation mode: large text, full screen, no private panels"),
    key(&["."], &["."], Command::FullScreen, "full screen"),
    key(&["?"], &["?"], Command::Help, "legend and keys"),
    key(&["Escape"], &["Esc"], Command::Close, "close, clear the selection, or end the presentation"),
];

/// The single-key shortcuts of an embed like RaftScope. Each has the meaning that it has there.
pub const RAFTSCOPE_KEYS: [Key; 9] = [
    key(&[" ", "."], &["Space", "."], Command::Play, "play or pause"),
    key(&["c"], &["C"], Command::Request, "send a request to the leader"),
    key(&["r"], &["R"], Command::RestartLeader, "restart the leader"),
    key(&["t"], &["T"], Command::OneElection, "without a leader: one server starts an election now"),
    key(
        &["a"],
        &["A"],
        Command::TwoElections,
        "without a leader: two servers start elections now, which can split the vote",
    ),
    key(&["l"], &["L"], Command::Replication, "open a run in which the leader has three entries to replicate"),
    key(&["b"], &["B"], Command::RestartAll, "restart all servers that are down"),
    key(&["f"], &["F"], Command::ForgetLater, "remove all later actions"),
    key(&["?"], &["?"], Command::Help, "legend and keys"),
];

/// Returns the keys of the page, or those of an embed like RaftScope.
pub fn keys(raftscope: bool) -> impl Iterator<Item = &'static Key> {
    let raftscope_keys: &'static [Key] = if raftscope { &RAFTSCOPE_KEYS } else { &[] };
    // RaftScope's shortcuts replace all character keys. Named keys, such as the arrows, stay.
    let page_keys = KEYS.iter().filter(move |key| !raftscope || !is_character(key.keys[0]));
    raftscope_keys.iter().chain(page_keys)
}

/// Returns the command of a key, by its `KeyboardEvent.key`.
pub fn command(pressed: &str, raftscope: bool) -> Option<Command> {
    let lower = pressed.to_ascii_lowercase();
    for key in keys(raftscope) {
        let Some(index) = key.keys.iter().position(|name| *name == pressed || **name == *lower) else { continue };
        return match key.command {
            // All digits share one row of the table.
            Command::Server(first) => Some(Command::Server(first + index)),
            command => Some(command),
        };
    }
    None
}

/// Returns true for letters, digits, signs and the space bar. Speech input can produce them by accident.
pub fn is_character(pressed: &str) -> bool {
    pressed.chars().count() == 1
}

/// Returns the key of a command as a button shows it.
pub fn shown(command: Command) -> &'static str {
    KEYS.iter().find(|key| key.command == command).map_or("", |key| key.shown[0])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_does_two_things() {
        for raftscope in [false, true] {
            let mut all: Vec<&str> = keys(raftscope).flat_map(|key| key.keys).copied().collect();
            let count = all.len();
            all.sort_unstable();
            all.dedup();
            assert_eq!(all.len(), count);
        }
    }

    #[test]
    fn a_key_works_with_caps_lock_too_and_digits_count() {
        assert_eq!(command("C", false), Some(Command::Crash));
        assert_eq!(command("4", false), Some(Command::Server(4)));
        assert_eq!(command("ArrowLeft", false), Some(Command::StepBack));
        assert_eq!(command("F1", false), None);
        assert_eq!(shown(Command::Help), "?");
    }

    #[test]
    fn a_figure_like_raftscope_has_only_its_single_key_shortcuts() {
        assert_eq!(command("C", true), Some(Command::Request));
        assert_eq!(command(".", true), Some(Command::Play));
        assert_eq!(command("w", true), None);
        assert_eq!(command("ArrowLeft", true), Some(Command::StepBack));
    }

    #[test]
    fn named_keys_are_not_characters() {
        assert!([" ", "w", "→", "?"].into_iter().all(is_character));
        assert!(!["ArrowLeft", "Home", "PageDown", "Escape"].into_iter().any(is_character));
    }

    /// Compares the tables of keys in the docs with the code; `UPDATE=1` rewrites them.
    #[test]
    fn the_docs_about_keys_match_the_tables() {
        let shown = |key: &Key| {
            let shown: Vec<_> = key.shown.iter().map(|shown| format!("<kbd>{shown}</kbd>")).collect();
            shown.join(" ")
        };
        let row = |key: &Key| format!("| {} | {} |\n", shown(key), key.words);
        let table = |keys: &[Key]| "| Key | Does |\n|---|---|\n".to_owned() + &keys.iter().map(row).collect::<String>();
        check("interface", table(KEYS));
        check("embed", table(&RAFTSCOPE_KEYS));
    }

    /// Compares a table of keys with a page of the docs.
    #[track_caller]
    fn check(page: &str, table: String) {
        let file = format!("{}/../docs/{page}.md", env!("CARGO_MANIFEST_DIR"));
        let page = std::fs::read_to_string(&file).expect("a page of the docs");
        let open = "<!-- table: keys -->\n";
        let from = page.find(open).expect("a place for the table") + open.len();
        let to = from + page[from..].find("<!-- end -->").expect("the end of the table");
        let mut right = page.clone();
        right.replace_range(from..to, &table);
        // Another test reads the same page at the same time, so an unchanged page is not written.
        if page != right && std::env::var_os("UPDATE").is_some() {
            std::fs::write(file, right).expect("the page is written");
        } else {
            assert!(page == right, "{file} is behind; UPDATE=1 rewrites its table");
        }
    }
}

//! The texts of the rules that can be switched off, and of violations.

use raft_sim_engine::checks::safety::Conflict;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that opens the list.
pub const RULES: &str = "Rules";
/// The label of the search field.
pub const SEARCH: &str = "Find a rule …";
/// The message if no rule matches.
pub const NOTHING: &str = "No rule matches.";
/// The button that switches all rules on.
pub const KEEP_ALL: &str = "All rules on";
/// Shows the rules as expressions.
pub const EXPRESSIONS: &str = "Write the rules yourself";
/// The explanation of this list.
pub const EXPRESSIONS_ABOUT: &str =
    "Each rule is an expression. Change it: the same run starts again with your rule. Then search for a violation.";
/// The button that starts the run again with the typed rule.
pub const RUN: &str = "Run with this rule";
/// The button that removes the reader's rule.
pub const USE_PAPER: &str = "Use the paper's rule";
/// The button that searches for a run in which the reader's rule fails.
pub const SHOW_FAILURE: &str = "Show a run in which it fails";
/// The message during this search.
pub const LOOKS_FOR_FAILURE: &str = "Searching for a run in which this rule fails …";
/// The message about a run that violates a safety property.
pub const VIOLATES_HERE: &str = "The rule violates a safety property in this run.";
/// The message about a run whose cluster makes no progress.
pub const STALLS_HERE: &str = "With this rule, the cluster does not reach the goal of this run.";
/// The message if a safe rule stops no run.
pub const NO_STALL: &str = "With this rule, the cluster reaches the goals of all simple runs.";
/// The message if no known run fails with a rule that is not safe.
pub const NO_KNOWN_RUN: &str = "No known run fails with this rule. Search for a violation.";
/// The text for a run in which nothing happens at the first difference.
pub const NOTHING_HAPPENS: &str = "nothing happens";
/// The button that goes to the first difference.
pub const GO_TO_DIFFERENCE: &str = "Go to the first difference";
/// The button that shows both runs.
pub const COMPARE_RUNS: &str = "Compare both runs";
/// The words that fit at the cursor.
pub const WORDS: &str = "Words that fit here";

/// The label of the behaviour without a rule.
pub const WITHOUT: &str = "Without it:";
/// The label of the software in which a bug occurred.
pub const KNOWN: &str = "Seen in:";
/// The remark while only rules that no safety property needs are off.
pub const ONLY_PROGRESS: &str = "Only progress depends on what is off, so expect no violation.";
/// The button that opens the scenario of a rule.
pub const WATCH: &str = "Watch it fail";
/// The name of the card about a violation.
pub const VIOLATED: &str = "Violated safety property";
/// The word between two conflicting facts.
pub const AND_YET: &str = "but";

/// The heading of the lemmas that were broken before the violation.
pub const BROKEN_LEMMAS: &str = "Rules violated before:";

/// Returns the first difference after a change of the rules.
pub fn first_difference(at: String, before: Text, now: Text) -> Text {
    text!("Your change has its first effect at {moment}. Before: {before} Now: {now}", moment = at, before, now)
}

/// Returns the message if a change of the rules has no effect up to this time.
pub fn no_difference(until: String) -> Text {
    text!("Your change has no effect on this run up to {moment}.", moment = until)
}

/// Returns the name of the violated safety property.
pub fn violated(property: &str) -> Text {
    text!("✕ {property} is violated. These two facts conflict:", property = property.to_owned())
}

/// Returns the number of rules that are off or edited, and the first safety property that the run violates.
pub fn status(off: usize, edited: usize, violated: Option<&'static str>) -> Text {
    let mut sentences = Vec::new();
    if off > 0 || edited == 0 {
        sentences.push(self::off(off));
    }
    match edited {
        0 => {}
        1 => sentences.push("One rule is edited.".into()),
        n => sentences.push(text!("{n} rules are edited.", n)),
    }

    sentences.push(match violated {
        Some(property) => text!("This run violates {property}.", property),
        None if off + edited == 0 => "Switch one off to test it.".into(),
        None => "This run has no violation yet.".into(),
    });
    Text::sentences(sentences)
}

/// Returns the same for a program or a recording, whose rules nobody knows.
pub fn status_of_program(violated: Option<&'static str>) -> Text {
    Text::sentences([
        "These are the rules of the built-in Raft, and they do not change a program.".into(),
        violated.map(|property| text!("This run violates {property}.", property)).unwrap_or_default(),
    ])
}

/// Returns the name of the button that explains a rule.
pub fn about(title: &'static str) -> Text {
    text!("About this rule: {title}", title)
}

/// Returns the number of switched-off rules.
pub fn off(count: usize) -> Text {
    match count {
        0 => "All rules are on.".into(),
        1 => "One rule is off.".into(),
        n => text!("{n} rules are off.", n),
    }
}

/// Returns the two facts of a violation that contradict each other, the earlier one first.
pub fn conflict(conflict: &Conflict) -> [Text; 2] {
    match conflict {
        Conflict::TwoLeaders { term, first, second } => [
            text!("{server} is the leader of term {term}.", server = first, term),
            text!("{server} is also the leader of term {term}.", server = second, term),
        ],
        Conflict::LeaderRewrites { leader, from } => [
            text!("{leader} is the leader. A leader never changes or deletes its own entries.", leader),
            text!("{leader} changes its own entry {index}.", leader, index = from),
        ],
        Conflict::LogsDisagree { at, server } => [
            text!("A leader created entry {index} in term {term}.", index = at.index, term = at.term),
            text!("{server} stores a different entry there, or a different entry before it.", server),
        ],
        Conflict::LeaderLacks { leader, term, entry, committed_in } => [
            text!(
                "Entry {index} of term {old} was committed in term {term}.",
                index = entry.index,
                old = entry.term,
                term = committed_in
            ),
            text!("{leader} is the leader of term {term}, and its log does not contain the entry.", leader, term),
        ],
        Conflict::StatesDiffer { index, server } => [
            text!("The committed entries up to {index} lead to one state of the state machine.", index),
            text!("{server}'s snapshot of the same entries has a different state.", server),
        ],
        Conflict::DoneTwice { client, serial, server, first, second } => [
            text!("{client}'s request {serial} was applied at index {index}.", client, serial, index = first),
            text!("{server} applies it again at index {index}.", server, index = second),
        ],
        Conflict::AppliedDifferently { index, server, first, second } => [
            text!("An entry of term {term} was applied at index {index}.", term = first, index),
            text!("{server} applies an entry of term {term} at the same index.", server, term = second),
        ],
        Conflict::StaleRead { server, client, applied: index, missed } => [
            text!("The write of entry {index} is applied, and a client then hears of it.", index = missed),
            text!("{server} answers {client}'s later read with the state of entry {index}.", server, client, index),
        ],
    }
}

/// The remark on the rules of reads while none of them applies.
pub const READS_USE_LOG: &str =
    "In this run, reads go through the log. The rules about reads apply once you choose other reads in Settings.";
/// The remark on the rule of the no-op while it does not apply.
pub const NO_OP_IS_OFF: &str = "In this run, new leaders do not append a no-op. You can switch this on in Settings.";

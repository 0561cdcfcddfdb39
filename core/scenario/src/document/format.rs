//! The canonical text of a document. Each run is formatted alone. Lines that runs have in common are then written
//! once, and the others get an `only`.
//!
//! ```text
//! run 1              run 2          document
//! servers 3          servers 3      servers 3
//! bug double-vote                   only 1 bug double-vote
//! ```

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::statements::{LOST_WRITE, STATEMENTS};
use super::{DocumentRun, LessonLines, LevelLines, OnLine};
use crate::format::{self as scenario, continues_condition, header, trigger};
use crate::{Action, format_action};

/// The statement for the button that ends a run.
const SWITCH: &str = "switch";

/// A line with the runs that have it. A trigger has the lines of its step below it.
struct SharedLine {
    text: String,
    /// The numbers of the runs, from 1.
    runs: Vec<usize>,
    below: Vec<SharedLine>,
}

pub(super) fn format(runs: &[DocumentRun]) -> String {
    runs.chunk_by(|one, next| one.lesson.detour == next.lesson.detour).map(section).collect()
}

/// Returns the text of the runs before the first detour, or of those of one detour.
fn section(runs: &[DocumentRun]) -> String {
    let mut out = match &runs[0].lesson.detour {
        Some(name) => format!("detour {}\n", name.value),
        None => "raft 1\n".into(),
    };

    let lines = shared_lines(runs);
    for (line, number) in lines.iter().zip(1..) {
        if runs[0].lesson.has_needless_only && number == lines.len() {
            out += "only 1 ";
        }
        out += &line.with_only(runs.len());
        match &line.below[..] {
            [action] if action.fits_beside(line) => out.extend([" ", &action.text]),
            actions => {
                for action in actions {
                    out.extend(["\n  ", &action.with_only(line.runs.len())]);
                }
            }
        }
        out.push('\n');
    }
    out
}

/// Returns the merged headers of these runs, followed by their merged steps.
fn shared_lines(runs: &[DocumentRun]) -> Vec<SharedLine> {
    let mut headers = Vec::new();
    let mut steps = Vec::new();
    for (run, number) in runs.iter().zip(1..) {
        let own_line = |text: String| SharedLine { text, runs: Vec::from([number]), below: Vec::new() };
        merge(&mut headers, header_lines(run).into_iter().map(own_line).collect());

        let own_steps = run.scenario.steps.iter().enumerate().map(|(index, step)| SharedLine {
            below: step_lines(run, index).into_iter().map(own_line).collect(),
            ..own_line(trigger(&step.trigger))
        });
        merge(&mut steps, own_steps.collect());
    }

    headers.append(&mut steps);
    headers
}

fn header_lines(run: &DocumentRun) -> Vec<String> {
    // Without `..`, a new field does not compile until it is written.
    let LessonLines { has_needless_only: _, buttons: _, options: _, detour: _, price, control } = &run.lesson;
    let LevelLines {
        name,
        broken_rule,
        cards,
        goal_is_lost_write,
        fewest_moves,
        solution,
        can_give_up,
        guide,
        hints,
        won,
        teaches,
    } = &run.level;

    let mut of_scenario = String::new();
    header(&run.scenario, &mut of_scenario);
    let mut lines: Vec<String> = name.iter().map(|name| format!("level {}", name.value)).collect();
    lines.extend(of_scenario.lines().map(String::from));

    // The statements of a lesson.
    lines.extend(price.iter().map(|sentence| format!("price {}", sentence.value)));
    lines.extend(control.iter().map(|_| String::from("control")));

    // The statements of a level.
    lines.extend(broken_rule.iter().map(|sentence| format!("broken {}", sentence.value)));
    for OnLine { value: (client, operation), .. } in cards {
        let request = Action::Request { operation: operation.clone(), to: None, by: Some(*client) };
        lines.push(format!("card {}", format_action(&request)));
    }
    lines.extend(goal_is_lost_write.then(|| format!("goal {LOST_WRITE}")));
    lines.extend(fewest_moves.map(|moves| format!("best {moves}")));
    lines.extend(solution.iter().map(|moves| format!("solution {}", moves.value)));
    lines.extend(can_give_up.then(|| "give-up".into()));
    for OnLine { value: (action, sentence), .. } in guide {
        lines.push(format!("guide {}: {sentence}", format_action(action)));
    }
    lines.extend(hints.iter().map(|hint| format!("hint {hint}")));
    lines.extend(won.iter().map(|sentence| format!("won {sentence}")));
    lines.extend(teaches.iter().map(|sentence| format!("teaches {sentence}")));
    lines
}

fn step_lines(run: &DocumentRun, step: usize) -> Vec<String> {
    let mut lines = scenario::step_lines(&run.scenario.steps[step], &run.scenario.sites);

    for button in run.lesson.buttons.iter().map(|button| &button.value).filter(|button| button.step == step) {
        lines.push(format!("{} {}", if button.is_switch { SWITCH } else { "press" }, button.words));
    }
    for option in run.lesson.options.iter().map(|option| &option.value).filter(|option| option.step == step) {
        lines.push(format!("option {}: {}", option.detour, option.words));
    }
    lines
}

/// Adds the lines of one more run. Each joins the next equal line of the earlier runs, so every run keeps its order.
/// Between two such matches, the lines of the earlier runs come first.
fn merge(shared: &mut Vec<SharedLine>, own: Vec<SharedLine>) {
    let mut earlier = core::mem::take(shared).into_iter();
    let mut unmatched = Vec::new();
    for line in own {
        // The number of `switch` lines gives the number of runs, so none is shared.
        let is_same = |other: &SharedLine| other.text == line.text && !line.is_switch();
        let Some(skipped) = earlier.as_slice().iter().position(is_same) else {
            unmatched.push(line);
            continue;
        };

        shared.extend(earlier.by_ref().take(skipped));
        shared.append(&mut unmatched);

        let mut same = earlier.next().expect("it was found above");
        same.runs.extend(line.runs);
        merge(&mut same.below, line.below);
        shared.push(same);
    }

    shared.extend(earlier.chain(unmatched));
}

impl SharedLine {
    /// Returns its text, after `only` if it is in fewer runs than the step or the document around it.
    fn with_only(&self, runs_around: usize) -> String {
        if self.runs.len() == runs_around {
            return self.text.clone();
        }

        let mut prefix = String::from("only ");
        for run in &self.runs {
            prefix += &format!("{run} ");
        }
        prefix + &self.text
    }

    fn is_switch(&self) -> bool {
        self.text.split_once(' ').is_some_and(|(word, _)| word == SWITCH)
    }

    /// Returns true if it can stand on the line of its trigger: it is an action, needs no `only` of its own, and cannot
    /// be taken for a part of the condition.
    fn fits_beside(&self, trigger: &SharedLine) -> bool {
        let is_action = STATEMENTS.iter().all(|row| self.text.split(' ').next() != Some(row.word));
        is_action && self.runs == trigger.runs && !continues_condition(&trigger.text, &self.text)
    }
}

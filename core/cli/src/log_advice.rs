//! The parts of an answer about a log, as `find` and `trace` print them.

use raft_sim_scenario::text::Text;
use raft_sim_traces::problems::{Advice, Problem};
use serde_json::{Value, json};

/// Returns all parts except the scenario, as indented lines.
pub fn as_text(advice: &Advice, indent: &str) -> String {
    let mut lines = vec![advice.about.to_string()];
    for (label, items) in advice.lists() {
        lines.push(format!("{label}:"));
        lines.extend(items.iter().map(|item| format!("  - {item}")));
    }
    lines.extend(advice.warning().map(String::from));
    lines.extend(advice.guides.iter().flatten().map(|guide| format!("  {}: {}", guide.system, guide.url)));
    lines.iter().map(|line| format!("{indent}{line}\n")).collect()
}

/// Returns a problem with each part as a field. The field `advice` has the same parts as one paragraph.
pub fn as_json(problem: &Problem, text: &str, advice: &Advice) -> Value {
    let paragraph = as_text(advice, "");
    let sentences: Vec<&str> = paragraph.lines().map(|line| line.trim_start().trim_start_matches("- ")).collect();
    json!({
        "name": problem.name,
        "text": text,
        "advice": sentences.join(" "),
        "about": advice.about.as_str(),
        "causes": advice.causes.iter().map(Text::as_str).collect::<Vec<_>>(),
        "checks": advice.checks.iter().map(Text::as_str).collect::<Vec<_>>(),
        "scenario": advice.scenario,
        "recoveryGuides": advice.guides.iter().flatten().map(|guide| guide.url).collect::<Vec<_>>(),
    })
}

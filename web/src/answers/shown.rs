//! The answer that a URL names.

use raft_library::answers::answers;
use raft_library::scenarios;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::state::learning::course::Course;
use crate::state::place::activity::{ABOUT, ShownAnswer};

/// The end of the name of an answer that refutes what many people think.
pub const WHY_NOT: &str = ".why-not";

/// Returns the answer with a name. For [`ABOUT`], that is the title and the description of the library scenario.
pub fn find(name: &str, library_scenario: Option<&'static str>) -> Option<ShownAnswer> {
    if name == ABOUT {
        let shipped = scenarios::find(library_scenario?)?;
        let header = |keyword| shipped.text.lines().find_map(|line| line.strip_prefix(keyword)).unwrap_or_default();
        let text = header("about ").into();
        let lesson = Course::first().number(shipped.name);
        return Some(ShownAnswer { name: name.into(), question: header("title "), text, lesson });
    }

    let refuted = name.strip_suffix(WHY_NOT);
    let answer = answers().into_iter().find(|answer| answer.name == refuted.unwrap_or(name))?;
    let text = match refuted {
        None => answer.text.into(),
        Some(_) if answer.belief.is_empty() => return None,
        // A correction such as "Here it does" refers to the belief, and not to the question.
        Some(_) => Text::sentences([texts::many_think(answer.belief), answer.correction.into()]),
    };
    let lesson = Course::first().number(answer.moment.scenario);
    Some(ShownAnswer { name: name.into(), question: answer.question, text, lesson })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::table::Table;

    #[test]
    fn a_correction_follows_the_belief_that_it_refutes() {
        let shown = find("empty-entry.why-not", None).expect("an answer");
        let start = "Many people think that a new leader can answer reads at once. Here it does";
        assert!(shown.text.starts_with(start), "{}", shown.text);
        assert_eq!(find("what-is-a-log.why-not", None), None, "this answer refutes no belief");
    }

    #[test]
    fn each_text_of_an_answer_is_translated() {
        let table = Table::chinese();
        for answer in answers() {
            for english in [answer.question, answer.text, answer.belief, answer.correction] {
                assert!(english.is_empty() || table.say(&english.into()) != english, "{english}");
            }
        }
    }
}

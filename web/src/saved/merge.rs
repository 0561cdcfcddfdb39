//! Joins two copies of a stored value: `own` is that of this browser, and may be empty, and `other` that of a file.
//! A function returns `None` if it cannot read the other copy.

use raft_library::levels;
use raft_sim_classroom::game::Solutions;
use raft_sim_classroom::possible_logs::exam::Sheet;

use crate::state::story::story_keys::MAX_LINES;

/// Returns the shorter win of each level. The moves of the file are played, so only real wins count.
pub fn wins(own: &str, other: &str) -> Option<String> {
    let other = Solutions::read(other).ok()?;
    let mut all = Solutions::read(own).unwrap_or_default();
    for game in levels::all().iter().filter_map(|level| other.game(level)?.ok()) {
        all.add(&game);
    }
    Some(if all.is_empty() { own.to_owned() } else { all.link() })
}

/// Returns the own answers of an exam's sheet, and the other ones where it has none.
pub fn answers(own: &str, other: &str) -> Option<String> {
    let mut sheet = Sheet::read(other).ok()?;
    let own_answers = Sheet::read(own).map(|own| own.answers).unwrap_or_default();
    for (answer, own_answer) in sheet.answers.iter_mut().zip(own_answers) {
        *answer = own_answer.or(*answer);
    }
    Some(sheet.link())
}

/// Returns the own lines, and the other ones whose key, the first word, is new.
pub fn lines(own: &str, other: &str) -> Option<String> {
    fn key(line: &str) -> Option<&str> {
        line.split(' ').next()
    }

    let is_new = |line: &&str| own.lines().all(|own_line| key(own_line) != key(line));
    let new_lines = other.lines().take(MAX_LINES).filter(is_new);
    Some(Vec::from_iter(own.lines().chain(new_lines).take(MAX_LINES)).join("\n"))
}

#[cfg(test)]
mod tests {
    use raft_sim_classroom::possible_logs::exam::{Exam, Level, QuestionKind};

    use super::*;

    #[test]
    fn a_file_fills_the_gaps_of_a_sheet_and_changes_no_answer() {
        let link = |answers: [Option<usize>; 3]| {
            let mut sheet = Exam::new(QuestionKind::Mixed, Level::Easy, 3, 7).sheet(1);
            sheet.answers = answers.into();
            sheet.link()
        };
        let other = link([Some(1), Some(1), None]);
        assert_eq!(answers(&link([Some(0), None, None]), &other), Some(link([Some(0), Some(1), None])));
        assert_eq!(answers("", &other), Some(other));
        assert_eq!(answers("", "no link"), None);
    }

    #[test]
    fn a_story_keeps_its_own_embeds_and_moves_that_do_not_win_are_no_win() {
        assert_eq!(lines("run-1 a,1", "run-1 b,2\nrun-12 c,3").as_deref(), Some("run-1 a,1\nrun-12 c,3"));
        assert_eq!(wins("", &format!("#level={}&moves=", levels::NAMES[0])).as_deref(), Some(""));
    }
}

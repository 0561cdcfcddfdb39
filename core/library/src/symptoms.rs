//! The words with which people look for a scenario: lines of logs, symptoms and questions. They come from
//! `core/library/symptoms.txt`.

const TEXT: &str = include_str!("../symptoms.txt");

/// Returns the symptoms of a scenario. A scenario without a symptom is found by its own texts only.
pub fn symptoms(name: &str) -> Vec<&'static str> {
    let lines = TEXT.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#'));
    // The symptoms are the indented lines below the name.
    let below_name = lines.skip_while(|line| *line != name).skip(1);
    below_name.take_while(|line| line.starts_with(' ')).map(str::trim).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenarios;

    #[test]
    fn each_name_is_that_of_a_scenario_and_has_symptoms() {
        let names: Vec<&str> = TEXT.lines().filter(|line| !line.is_empty() && !line.starts_with([' ', '#'])).collect();
        assert!(names.len() > 20);
        for name in &names {
            assert!(scenarios::find(name).is_some(), "symptoms.txt: `{name}` is no scenario");
            assert_eq!(names.iter().filter(|other| *other == name).count(), 1, "symptoms.txt: `{name}` occurs twice");
            assert!(!symptoms(name).is_empty(), "symptoms.txt: `{name}` has no line");
        }
    }
}

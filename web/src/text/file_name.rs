//! The names of downloads.

/// The most characters from a title. File systems allow 255 bytes, and a character has up to four.
const MAX_CHARACTERS: usize = 56;

/// Returns the words of a title and an ending such as `.html` or `-logs.svg`. The name needs no quoting in a shell or
/// in Markdown.
pub fn file_name(title: &str, ending: &str) -> String {
    let title = title.to_lowercase().replace(['\'', '’'], "");
    let mut words = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());

    // Only the first word is cut. The others are added while they fit whole.
    let mut stem: String = words.next().unwrap_or("raft-run").chars().take(MAX_CHARACTERS).collect();
    for word in words {
        if stem.chars().count() + 1 + word.chars().count() > MAX_CHARACTERS {
            break;
        }
        stem.extend(["-", word]);
    }
    stem + ending
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_named_after_the_words_of_its_title() {
        for (title, expected) in [
            ("Week 3: S1's vote", "week-3-s1s-vote.svg"),
            ("../a\\b (c).exe", "a-b-c-exe.svg"),
            ("领导者崩溃：Ü", "领导者崩溃-ü.svg"),
            ("", "raft-run.svg"),
            ("?!", "raft-run.svg"),
        ] {
            assert_eq!(file_name(title, ".svg"), expected);
        }
        assert_eq!(file_name(&"election ".repeat(9), ""), ["election"; 6].join("-"));
        assert_eq!(file_name(&"选".repeat(99), ""), "选".repeat(MAX_CHARACTERS));
    }
}

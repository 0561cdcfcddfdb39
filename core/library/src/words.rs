//! The words of a text as the search compares them: without endings, and with one word for each group of synonyms.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Words that say nothing about the subject of a question, and the labels of log lines. Each needs a space on both
/// sides.
const STOP_WORDS: &str = " a about after all also am an and any are as at be because been but by can cannot could \
    did do does doing each either error even for from get gets getting give given go goes got had happen happens has \
    have having he help here how i if in info into is it its just know level like make makes may mean means \
    might msg must my need needs no nor not now of off on one only or other our ours out own please possible question \
    really see seem seems shall should show so some something still such than that the their them then there these \
    they thing this those though to too try trying ts use used using want was way we well were what when where \
    whether which while who whom why will with without would wrong yes yet you your caller don doesn didn isn \
    won aren wasn hasn haven couldn raft explain explained explanation ever whole already again good work works \
    difference between right everyone during me someone somebody everybody cause causes caused vs versus \
    due supposedly sometimes unexpectedly suddenly randomly setup describe briefly suppose justify ";

/// Each group is one word for the search.
const SYNONYMS: [&str; 36] = [
    "server node member peer machine host instance replica broker manager",
    "majority quorum",
    "leader leadership master primary",
    "election elect chosen",
    "choose pick select prefer",
    "consistent consistency",
    "site datacenter datacentre region zone dc az room country continent",
    "failure fail outage down dead die offline unhealthy kill crash gone broken",
    "lost lose loss loose",
    "old stale outdated obsolete",
    "start boot begin launch",
    "restart reboot",
    "remove delete drop evict truncate discard throw",
    "upgrade update migrate",
    "stall stuck hang freeze",
    "client application app user",
    "often frequent constant repeat continuous permanent",
    "twice duplicate double",
    "differ conflict inconsistent diverge mismatch",
    "configuration reconfiguration reconfigure config membership",
    "exercise homework assignment",
    "teacher instructor professor lecture",
    "witness arbiter observer",
    "save store persist",
    "behind lag",
    "replace swap exchange",
    "return rejoin reconnect",
    "answer response reply serve",
    "request command operation",
    "disk storage hdd ssd drive",
    "acknowledge confirm",
    "redirect forward",
    "forever endless ever",
    "itself himself themselves",
    "lack miss missed",
    "tell inform notify",
];

/// The stems of all synonyms, each with the word that stands for its group.
static GROUPS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let group = |group: &&'static str| {
        let first = stem(group.split(' ').next().unwrap_or_default());
        group.split(' ').map(move |word| (stem(word), first.clone()))
    };
    SYNONYMS.iter().flat_map(group).collect()
});

/// Chinese words of the field with their English meaning. Question words have none.
static CHINESE: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    include_str!("../chinese.txt").lines().map(|line| line.split_once(' ').unwrap_or((line, ""))).collect()
});

/// The most parts of a name that also count as one word.
const MAX_JOINED_PARTS: usize = 3;

/// Splits a text into words. A number also belongs to the word before it, as in `Figure 8`. A name such as `nextIndex`,
/// `next_index` or `pre-vote` is one word, and each of its parts is another. Chinese words become English ones.
pub fn words(text: &str) -> Vec<String> {
    let mut list = WordList { words: Vec::new(), previous: None };
    for token in in_english(text).split(|c: char| !c.is_alphanumeric() && !"._-".contains(c)) {
        let token = token.trim_matches(['.', '_', '-']);

        // A dot joins the numbers of a section and separates everything else.
        let is_number = !token.is_empty() && token.bytes().all(|b| b.is_ascii_digit() || b == b'.');
        if is_number {
            list.add_number(token);
        } else if token.starts_with(is_ideograph) {
            list.add_pairs(token);
        } else {
            for name in token.split('.') {
                list.add_name(name);
            }
        }
    }
    list.words
}

/// Replaces the known Chinese words of a text by English ones. Chinese has no spaces, even around a name such as
/// `nextIndex`, so they are added: `Raft和Paxos的日志` has the words `Raft Paxos log`.
pub fn in_english(mut text: &str) -> String {
    let mut english = String::new();
    while let Some(first) = text.chars().next() {
        if is_ideograph(first)
            && let Some((chinese, meaning)) = longest_chinese_prefix(text)
        {
            english.extend([" ", meaning, " "]);
            text = &text[chinese.len()..];
            continue;
        }

        let changes_script = english.ends_with(is_ideograph) != is_ideograph(first);
        if changes_script {
            english.push(' ');
        }
        english.push(first);
        text = &text[first.len_utf8()..];
    }
    english
}

struct WordList {
    words: Vec<String>,
    /// The word to which the next number belongs.
    previous: Option<String>,
}

impl WordList {
    /// Adds a section such as `5.4.2` as it is. The number of `Figure 8` adds `figur8` and `eight`.
    fn add_number(&mut self, number: &str) {
        let previous = self.previous.take();
        if number.contains('.') {
            self.words.push(number.to_owned());
        } else if let Some(previous) = previous {
            self.words.push([&previous, number].concat());
        }

        if let Ok(value @ 2..=9) = number.parse::<usize>() {
            self.words.push(meaning(TWO_TO_NINE[value - 2]));
        }
    }

    /// Adds a plain word, or a compound name and then its parts.
    fn add_name(&mut self, name: &str) {
        let parts = parts(name);
        if (2..=MAX_JOINED_PARTS).contains(&parts.len()) {
            self.words.extend(normalise(&parts.concat()));
        }

        for part in parts {
            if let Some(word) = normalise(&part) {
                self.words.push(word.clone());
                self.previous = Some(word);
            }
        }
    }

    /// Adds each two adjacent characters of unknown Chinese words, whose boundaries nothing shows.
    fn add_pairs(&mut self, chinese: &str) {
        let characters: Vec<char> = chinese.chars().collect();
        self.words.extend(characters.windows(2).map(|pair| pair.iter().collect::<String>()));
    }
}

/// Returns the set of the words that say what a text asks for, with a bit for each. They tell `why do we need a leader`
/// from `which server is the leader`.
pub fn question_words(text: &str) -> u32 {
    const ASKING: [&str; 10] = ["why", "what", "when", "how", "who", "which", "can", "need", "happens", "no"];
    let bit = |word: &str| ASKING.iter().position(|asking| word.eq_ignore_ascii_case(asking));
    text.split(|c: char| !c.is_alphanumeric()).filter_map(bit).fold(0, |set, bit| set | 1 << bit)
}

/// Returns true if a text says that something does not happen. [`words`] leaves these words out.
pub fn denies(text: &str) -> bool {
    // The last one is the end of `won't`.
    const DENIALS: [&str; 7] = ["no", "not", "never", "nobody", "cannot", "unable", "t"];
    let is_denial = |word: &str| DENIALS.iter().any(|denial| word.eq_ignore_ascii_case(denial));
    // Hyphens do not split, because `no-op` denies nothing.
    text.split(|c: char| !c.is_alphanumeric() && c != '-').any(is_denial)
}

/// Joins each two and each three adjacent words into one: `next index` becomes `nextindex`.
pub fn joined_neighbours(text: &str) -> Vec<String> {
    let all: Vec<String> = text.split(|c: char| !c.is_alphanumeric()).flat_map(parts).collect();
    [2, 3].iter().flat_map(|count| all.windows(*count)).filter_map(|parts| normalise(&parts.concat())).collect()
}

/// The words for small numbers: `2 of 3 servers` is `two of three servers`.
const TWO_TO_NINE: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Returns the word that the search compares, or `None` for a single letter, a stop word or a number.
fn normalise(part: &str) -> Option<String> {
    let says_nothing = part.chars().count() < 2 || STOP_WORDS.contains(&[" ", part, " "].concat());
    let is_number = part.bytes().all(|b| b.is_ascii_digit());
    (!says_nothing && !is_number).then(|| meaning(part))
}

/// Splits `prevLogIndex`, `prev_log_index` or `pre-vote` into its parts, in lowercase.
fn parts(name: &str) -> Vec<String> {
    let mut parts = vec![String::new()];
    let mut follows_lowercase = false;
    for c in name.chars() {
        let is_separator = "_-".contains(c);
        if is_separator || (c.is_uppercase() && follows_lowercase) {
            parts.push(String::new());
        }
        if !is_separator {
            parts.last_mut().expect("one part at least").extend(c.to_lowercase());
        }
        follows_lowercase = c.is_lowercase();
    }

    parts.retain(|part| !part.is_empty());
    parts
}

/// Returns the longest known Chinese word with which a text starts, and its English meaning.
fn longest_chinese_prefix(text: &str) -> Option<(&'static str, &'static str)> {
    let prefixes = CHINESE.iter().copied().filter(|(word, _)| text.starts_with(word) && !word.is_empty());
    prefixes.max_by_key(|(word, _)| word.len())
}

/// Returns true for a character of the CJK blocks, whose scripts have no spaces between words.
pub fn is_ideograph(c: char) -> bool {
    ('\u{2e80}'..'\u{ac00}').contains(&c)
}

/// Returns the word that stands for all forms and synonyms of this one.
fn meaning(word: &str) -> String {
    let stem = stem(word);
    GROUPS.get(&stem).cloned().unwrap_or(stem)
}

/// Finds the synonyms that are at most one typing error from a word, and returns the words that stand for their groups.
pub fn similar_synonyms(word: &str) -> impl Iterator<Item = &'static str> {
    let similar = GROUPS.iter().filter(|(other, _)| distance(word, other, 1).is_some());
    similar.map(|(_, first)| first.as_str())
}

/// Removes the ending of an English word: `elections`, `elected` and `electing` become `elect`.
///
/// `PRODUCTS` in `search/vocabulary.rs` lists stems, and must follow a change here.
fn stem(word: &str) -> String {
    if !word.is_ascii() || word.bytes().any(|b| b.is_ascii_digit()) {
        return word.to_owned();
    }

    let mut stem = word;
    // `loss`, `consensus`, `thesis` and `paxos` are no plurals.
    if !["ss", "us", "is", "os"].iter().any(|ending| stem.ends_with(ending)) {
        stem = strip_ending(stem, "s", 3).unwrap_or(stem);
    }
    stem = strip_ending(stem, "ly", 4).unwrap_or(stem);

    if let Some(rest) = strip_ending(stem, "ability", 5).or(strip_ending(stem, "able", 5)) {
        return rest.to_owned();
    }
    if let Some(rest) = strip_ending(stem, "ing", 3).or(strip_ending(stem, "ed", 3)) {
        // `stopped` becomes `stop`, but `missing` becomes `miss`.
        let is_doubled = matches!(rest.as_bytes(), [.., before, last] if before == last && !b"slz".contains(last));
        stem = if is_doubled { &rest[..rest.len() - 1] } else { rest };
    }
    stem = strip_ending(stem, "ion", 4).unwrap_or(stem);
    stem = strip_ending(stem, "e", 3).unwrap_or(stem);

    // `prioritize`, `priority` and `priorities` all become `prioriti`.
    if stem.ends_with("iz") {
        stem = strip_ending(stem, "z", 4).unwrap_or(stem);
    }
    match strip_ending(stem, "y", 3) {
        Some(rest) => [rest, "i"].concat(),
        None => stem.to_owned(),
    }
}

/// Returns a word without an ending, if it has that ending and at least `min_length` letters remain.
fn strip_ending<'a>(word: &'a str, ending: &str, min_length: usize) -> Option<&'a str> {
    word.strip_suffix(ending).filter(|rest| rest.len() >= min_length)
}

/// Returns the edit distance of two words, if it is at most `max`. Two swapped neighbours count as one edit.
pub fn distance(one: &str, other: &str, max: usize) -> Option<usize> {
    if one.len().abs_diff(other.len()) > max {
        return None;
    }
    Some(raft_sim_scenario::distance(one, other)).filter(|distance| *distance <= max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forms_of_a_word_are_one_word() {
        for forms in [
            "election elections elected electing",
            "committed commits commit committing",
            "stops stopped stopping",
            "write writes writing",
            "disk disks",
            "partition partitioned partitions",
            "vote votes voted voting",
            "entry entries",
            "majority quorum",
            "node member servers",
            "crashes crashed crash",
        ] {
            let words = words(forms);
            assert!(words.iter().all(|word| *word == words[0]), "{forms}: {words:?}");
        }
    }

    #[test]
    fn a_word_has_one_group_of_synonyms() {
        let words = || SYNONYMS.iter().flat_map(|group| group.split(' '));
        for word in words() {
            let groups = SYNONYMS.iter().filter(|group| group.split(' ').any(|other| stem(other) == stem(word)));
            assert_eq!(groups.count(), 1, "{word}");
        }
    }

    #[test]
    fn different_words_stay_different() {
        let all = words("leader learner log lose link lease read ready term timeout vote voter");
        for (place, word) in all.iter().enumerate() {
            assert!(!all[..place].contains(word), "{word}");
        }
    }

    #[test]
    fn log_lines_and_sections_have_words() {
        assert_eq!(words("tocommit(3730) is out of range [lastIndex(0)]"), words("tocommit 3730 range lastIndex 0"));
        assert_eq!(words("Figure 8"), ["figur", "figur8", "eight"]);
        assert_eq!(words("3 of 5"), words("three of five"));
        assert_eq!(words("(§5.4.2)."), ["5.4.2"]);
        assert_eq!(words("领导者的日志"), words("leader log"));
        assert_eq!(words("选民"), ["选民"], "an unknown word stays");
        assert_eq!(words("why is the, of?"), [""; 0]);
    }

    #[test]
    fn english_words_and_numbers_need_no_spaces_in_chinese() {
        for (chinese, english) in [
            ("Raft和Paxos有什么区别", "Paxos"),
            ("nextIndex是什么", "nextIndex"),
            ("为什么需要no-op日志", "no-op log"),
            ("图8", "Figure 8"),
            ("选民leader选民", "选民 leader 选民"),
        ] {
            assert_eq!(words(chinese), words(english), "{chinese}");
        }
    }

    #[test]
    fn a_name_has_the_words_of_each_way_to_write_it() {
        for name in ["prevLogIndex", "prev_log_index", "prev-log-index", "PrevLogIndex"] {
            assert_eq!(words(name), ["prevlogindex", "prev", "log", "index"], "{name}");
        }
        assert!(joined_neighbours("prev log index").contains(&"prevlogindex".to_owned()));
    }

    #[test]
    fn typing_errors_are_counted() {
        assert_eq!(distance("heartbeat", "haertbeat", 2), Some(1));
        assert_eq!(distance("heartbeat", "hartbeat", 2), Some(1));
        assert_eq!(distance("heartbeat", "heartbeat", 0), Some(0));
        assert_eq!(distance("leader", "learner", 2), Some(2));
        assert_eq!(distance("disk", "leader", 2), None);
        assert_eq!(distance("", "ab", 2), Some(2));
    }
}

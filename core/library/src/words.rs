//! The words of a text as the search compares them: without endings, and with one word for each group of synonyms.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Words that say nothing about the subject of a question, and the labels of log lines.
const STOP_WORDS: &str = " a about after all also am an and any are as at be because been but by can cannot could \
    did do does doing each either error even for from get gets getting give given go goes got had happen happens has \
    have having he help here how i if in info into is it its just know level like make makes may mean means \
    might msg must my need needs no nor not now of off on one only or other our ours out own please possible question \
    really see seem seems shall should show so some something still such than that the their them then there these \
    they thing this those though to too try trying ts use used using want was way we well were what when where \
    whether which while who whom why will with without would wrong yes yet you your caller don doesn didn isn \
    won aren wasn hasn haven couldn raft explain explained explanation ever whole already again good work works \
    difference between right everyone during me someone somebody everybody cause causes caused vs versus \
    due supposedly sometimes unexpectedly suddenly randomly setup ";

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
const CHINESE: &str = include_str!("../chinese.txt");

/// Splits a text into words. A number also belongs to the word before it, as in `Figure 8`. A name such as `nextIndex`,
/// `next_index` or `pre-vote` is one word, and each of its parts is another. Chinese words become English ones.
pub fn words(text: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    let mut before: Option<String> = None;
    for name in text.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c)) {
        let name = name.trim_matches(['.', '_', '-']);
        // A dot joins the numbers of a section and separates everything else.
        if !name.is_empty() && name.bytes().all(|b| b.is_ascii_digit() || b == b'.') {
            match before.take() {
                Some(before) if !name.contains('.') => all.push([&before, name].concat()),
                _ if name.contains('.') => all.push(name.to_owned()),
                _ => {}
            }
            let small = name.parse().ok().and_then(|number: usize| NUMBERS.get(number.wrapping_sub(2)));
            all.extend(small.map(|number| meaning(number)));
            continue;
        }
        for name in name.split('.') {
            let parts = parts(name);
            if parts.len() > 1 && parts.len() < 4 {
                all.extend(word(&parts.concat()));
            }
            for part in parts {
                if part.chars().any(is_ideograph) {
                    chinese(&part, &mut all);
                } else if let Some(word) = word(&part) {
                    all.push(word.clone());
                    before = Some(word);
                }
            }
        }
    }
    all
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
    // A no-op denies nothing.
    text.split(|c: char| !c.is_alphanumeric() && c != '-').any(is_denial)
}

/// Returns each two and three words that stand together as one word: `next index` is `nextindex`.
pub fn neighbours(text: &str) -> Vec<String> {
    let all: Vec<String> = text.split(|c: char| !c.is_alphanumeric()).flat_map(parts).collect();
    [2, 3].iter().flat_map(|count| all.windows(*count)).filter_map(|parts| word(&parts.concat())).collect()
}

/// The words for small numbers: `2 of 3 servers` is `two of three servers`.
const NUMBERS: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Returns the word that the search compares, or `None` for a word without a subject.
fn word(part: &str) -> Option<String> {
    let says_nothing = part.chars().count() < 2 || STOP_WORDS.contains(&[" ", part, " "].concat());
    let is_number = part.bytes().all(|b| b.is_ascii_digit());
    (!says_nothing && !is_number).then(|| meaning(part))
}

/// Splits `prevLogIndex`, `prev_log_index` or `pre-vote` into its parts, in small letters.
fn parts(name: &str) -> Vec<String> {
    let mut parts = vec![String::new()];
    let mut was_small = false;
    for c in name.chars() {
        let is_start = c.is_uppercase() && was_small;
        was_small = c.is_lowercase();
        if is_start || "_-".contains(c) {
            parts.push(String::new());
        }
        if !"_-".contains(c) {
            parts.last_mut().expect("one part at least").extend(c.to_lowercase());
        }
    }
    parts.retain(|part| !part.is_empty());
    parts
}

/// Adds the English meaning of a text without spaces: the longest known word first. Unknown characters become pairs.
fn chinese(text: &str, all: &mut Vec<String>) {
    let mut rest = text;
    let mut unknown = String::new();
    let pairs = |unknown: &mut String, all: &mut Vec<String>| {
        let letters: Vec<char> = std::mem::take(unknown).chars().collect();
        all.extend(letters.windows(2).map(|pair| pair.iter().collect::<String>()));
    };
    while let Some(first) = rest.chars().next() {
        let known = CHINESE.lines().filter_map(|line| line.split_once(' ').or(Some((line, ""))));
        let longest =
            known.filter(|(word, _)| rest.starts_with(word) && !word.is_empty()).max_by_key(|(word, _)| word.len());
        if let Some((word, english)) = longest {
            pairs(&mut unknown, all);
            all.extend(words(english));
            rest = &rest[word.len()..];
        } else {
            unknown.push(first);
            rest = &rest[first.len_utf8()..];
        }
    }
    pairs(&mut unknown, all);
}

/// Returns true for a character of a writing without spaces.
fn is_ideograph(c: char) -> bool {
    ('\u{2e80}'..'\u{ac00}').contains(&c)
}

/// Returns the word that stands for all forms and synonyms of this one.
fn meaning(word: &str) -> String {
    let stem = stem(word);
    GROUPS.get(&stem).cloned().unwrap_or(stem)
}

/// Returns the words that stand for the synonyms with one different letter.
pub fn similar_synonyms(word: &str) -> impl Iterator<Item = &'static str> {
    let similar = GROUPS.iter().filter(|(other, _)| distance(word, other, 1).is_some());
    similar.map(|(_, first)| first.as_str())
}

/// Removes the ending of an English word: `elections`, `elected` and `electing` become `elect`.
fn stem(word: &str) -> String {
    let mut stem = word;
    let cut = |word: &mut &str, ending: &str, least: usize| {
        let rest = word.strip_suffix(ending).filter(|rest| rest.len() >= least);
        rest.map(|rest| *word = rest).is_some()
    };
    if !word.is_ascii() || word.bytes().any(|b| b.is_ascii_digit()) {
        return word.to_owned();
    }
    if !["ss", "us", "is", "os"].iter().any(|ending| stem.ends_with(ending)) {
        cut(&mut stem, "s", 3);
    }
    cut(&mut stem, "ly", 4);
    if cut(&mut stem, "ability", 5) || cut(&mut stem, "able", 5) {
        return stem.to_owned();
    }
    if cut(&mut stem, "ing", 3) || cut(&mut stem, "ed", 3) {
        // `stopped` becomes `stop`, but `missing` stays `miss`.
        let last = stem.as_bytes()[stem.len() - 1];
        if stem.as_bytes()[stem.len() - 2] == last && !b"slz".contains(&last) {
            stem = &stem[..stem.len() - 1];
        }
    }
    cut(&mut stem, "ion", 4);
    cut(&mut stem, "e", 3);
    if stem.ends_with("iz") {
        // `prioritize` becomes `priority`.
        cut(&mut stem, "z", 4);
    }
    match stem.strip_suffix(['y', 'i']) {
        Some(rest) if rest.len() >= 3 => [rest, "i"].concat(),
        _ => stem.to_owned(),
    }
}

/// Returns the number of letters that differ, two swapped neighbours counted as one, if it is at most `most`.
pub fn distance(one: &str, other: &str, most: usize) -> Option<usize> {
    if one.len().abs_diff(other.len()) > most {
        return None;
    }
    Some(raft_sim_scenario::distance(one, other)).filter(|distance| *distance <= most)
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
    fn a_name_has_the_words_of_each_way_to_write_it() {
        for name in ["prevLogIndex", "prev_log_index", "prev-log-index", "PrevLogIndex"] {
            assert_eq!(words(name), ["prevlogindex", "prev", "log", "index"], "{name}");
        }
        assert!(neighbours("prev log index").contains(&"prevlogindex".to_owned()));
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

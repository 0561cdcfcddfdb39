//! Two texts beside each other, line by line.

/// The lines of both texts in one row. Equal lines share a row.
pub type Pair<'a> = [Option<&'a str>; 2];

/// The largest product of two numbers of lines for which common lines are searched. Above it, the lines between the
/// common start and the common end count as different.
const MAX_WORK: usize = 4_000_000;

/// Aligns the lines of two texts, with as many equal lines as possible.
pub fn beside<'a>(first: &'a str, second: &'a str) -> Vec<Pair<'a>> {
    let (first, second): (Vec<&str>, Vec<&str>) = (first.lines().collect(), second.lines().collect());
    let is_same = |pair: &(&&str, &&str)| pair.0 == pair.1;
    let start = first.iter().zip(&second).take_while(is_same).count();
    let (left, right) = (&first[start..], &second[start..]);
    let end = left.iter().rev().zip(right.iter().rev()).take_while(is_same).count();
    let (left, right) = (&left[..left.len() - end], &right[..right.len() - end]);

    let same = |line: &&'a str| [Some(*line), Some(*line)];
    let mut pairs: Vec<Pair> = first[..start].iter().map(same).collect();
    let (mut i, mut j) = (0, 0);
    for (at, other) in common(left, right) {
        differ(&left[i..at], &right[j..other], &mut pairs);
        pairs.push(same(&left[at]));
        (i, j) = (at + 1, other + 1);
    }
    differ(&left[i..], &right[j..], &mut pairs);
    pairs.extend(first[first.len() - end..].iter().map(same));
    pairs
}

/// Adds the different lines between two equal ones.
fn differ<'a>(left: &[&'a str], right: &[&'a str], pairs: &mut Vec<Pair<'a>>) {
    pairs.extend((0..left.len().max(right.len())).map(|n| [left.get(n).copied(), right.get(n).copied()]));
}

/// Returns the positions of the longest common subsequence.
fn common(left: &[&str], right: &[&str]) -> Vec<(usize, usize)> {
    let width = right.len() + 1;
    if left.len().saturating_mul(right.len()) > MAX_WORK {
        return Vec::new();
    }
    // The length of the longest common subsequence from each pair of positions on.
    let mut length = vec![0_u16; (left.len() + 1) * width];
    for i in (0..left.len()).rev() {
        for j in (0..right.len()).rev() {
            length[i * width + j] = if left[i] == right[j] {
                length[(i + 1) * width + j + 1].saturating_add(1)
            } else {
                length[(i + 1) * width + j].max(length[i * width + j + 1])
            };
        }
    }
    let (mut i, mut j, mut all) = (0, 0, Vec::new());
    while i < left.len() && j < right.len() {
        if left[i] == right[j] {
            all.push((i, j));
            (i, j) = (i + 1, j + 1);
        } else if length[(i + 1) * width + j] >= length[i * width + j + 1] {
            i += 1;
        } else {
            j += 1;
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Writes equal lines once, and different lines as `left|right`.
    #[track_caller]
    fn check_beside(first: &str, second: &str, expected: &str) {
        let (first, second) = (first.replace(' ', "\n"), second.replace(' ', "\n"));
        let pairs = beside(&first, &second);
        let said = pairs.iter().map(|[left, right]| match (left, right) {
            (Some(left), Some(right)) if left == right => (*left).to_owned(),
            (left, right) => format!("{}|{}", left.unwrap_or_default(), right.unwrap_or_default()),
        });
        assert_eq!(said.collect::<Vec<_>>().join(" "), expected);
    }

    #[test]
    fn equal_lines_share_a_row() {
        check_beside("a b c", "a b c", "a b c");
        check_beside("a b c", "a x c", "a b|x c");
        check_beside("a b c", "a c", "a b| c");
        check_beside("a c d", "a b c e d", "a |b c |e d");
        check_beside("a b c d", "c d a b", "a| b| c d |a |b");
        check_beside("", "a", "|a");
        check_beside("a a", "a", "a a|");
    }

    #[test]
    fn long_texts_need_no_long_search() {
        let lines = |word: &str| (0..6_000).map(|n| format!("{word} {n}\n")).collect::<String>();
        let (first, second) = (format!("start\n{}end", lines("a")), format!("start\n{}end", lines("b")));
        let pairs = beside(&first, &second);
        assert_eq!((pairs.len(), pairs[0][1], pairs[1][1]), (6_002, Some("start"), Some("b 0")));
    }
}

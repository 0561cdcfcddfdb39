//! A side-by-side diff of two texts, by the longest common subsequence of their lines.

/// The lines of both texts in one row. Equal lines share a row.
pub type Pair<'a> = [Option<&'a str>; 2];

/// The largest product of two numbers of lines for which common lines are searched. Above it, the lines between the
/// common start and the common end count as different.
const MAX_WORK: usize = 4_000_000;

/// Aligns the lines of two texts, with as many equal lines as possible.
pub fn beside<'a>(first: &'a str, second: &'a str) -> Vec<Pair<'a>> {
    let first: Vec<&str> = first.lines().collect();
    let second: Vec<&str> = second.lines().collect();

    // The search is quadratic, so it gets only the lines between the common prefix and the common suffix.
    let is_same = |(a, b): &(&&str, &&str)| a == b;
    let prefix = first.iter().zip(&second).take_while(is_same).count();
    let suffix = first[prefix..].iter().rev().zip(second[prefix..].iter().rev()).take_while(is_same).count();
    let left = &first[prefix..first.len() - suffix];
    let right = &second[prefix..second.len() - suffix];

    let on_both_sides = |line: &&'a str| [Some(*line), Some(*line)];
    let mut pairs: Vec<Pair> = first[..prefix].iter().map(on_both_sides).collect();

    let (mut next_left, mut next_right) = (0, 0);
    for (i, j) in longest_common_subsequence(left, right) {
        push_different(&left[next_left..i], &right[next_right..j], &mut pairs);
        pairs.push(on_both_sides(&left[i]));
        (next_left, next_right) = (i + 1, j + 1);
    }
    push_different(&left[next_left..], &right[next_right..], &mut pairs);

    pairs.extend(first[first.len() - suffix..].iter().map(on_both_sides));
    pairs
}

/// Adds the lines between two equal ones. The shorter side is padded with `None`.
fn push_different<'a>(left: &[&'a str], right: &[&'a str], pairs: &mut Vec<Pair<'a>>) {
    let rows = left.len().max(right.len());
    pairs.extend((0..rows).map(|row| [left.get(row).copied(), right.get(row).copied()]));
}

/// Returns the index of each common line in `left` and in `right`.
fn longest_common_subsequence(left: &[&str], right: &[&str]) -> Vec<(usize, usize)> {
    if left.len().saturating_mul(right.len()) > MAX_WORK {
        return Vec::new();
    }

    // `length[cell(i, j)]` is the length of the longest common subsequence of `left[i..]` and `right[j..]`.
    let width = right.len() + 1;
    let cell = |i: usize, j: usize| i * width + j;
    let mut length = vec![0_u16; (left.len() + 1) * width];
    for i in (0..left.len()).rev() {
        for j in (0..right.len()).rev() {
            length[cell(i, j)] = if left[i] == right[j] {
                length[cell(i + 1, j + 1)].saturating_add(1)
            } else {
                length[cell(i + 1, j)].max(length[cell(i, j + 1)])
            };
        }
    }

    // Where two lines differ, skip the one without which the subsequence stays longer.
    let mut common = Vec::new();
    let (mut i, mut j) = (0, 0);
    while i < left.len() && j < right.len() {
        if left[i] == right[j] {
            common.push((i, j));
            (i, j) = (i + 1, j + 1);
        } else if length[cell(i + 1, j)] >= length[cell(i, j + 1)] {
            i += 1;
        } else {
            j += 1;
        }
    }
    common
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

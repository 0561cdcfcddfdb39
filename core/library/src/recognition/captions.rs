//! The recognition of a story by its captions. The table holds only hashes, so it adds no text to a program.

use raft_sim_scenario::{Action, Scenario};

use super::hash;
use super::titles::hash_of_line;
use crate::scenarios::{BROKEN, FIXES, SHIPPED, Shipped};

/// Returns true if a scenario has exactly the present captions of a story of the library.
pub fn has_library_captions(scenario: &Scenario) -> bool {
    let captions = scenario.actions().filter_map(Action::caption);
    let sum = captions.map(|caption| hash(caption.as_bytes())).reduce(u32::wrapping_add);
    sum.is_some_and(|sum| SUMS.iter().any(|list| list.contains(&sum)))
}

/// The sum of the hashes of each story's captions.
static SUMS: [&[u32]; 3] =
    [&sums::<{ SHIPPED.len() }>(SHIPPED), &sums::<{ BROKEN.len() }>(BROKEN), &sums::<{ FIXES.len() }>(FIXES)];

const fn sums<const COUNT: usize>(stories: &[Shipped]) -> [u32; COUNT] {
    let mut sums = [0; COUNT];
    let mut index = 0;
    while index < COUNT {
        sums[index] = sum_of_captions(stories[index].text.as_bytes());
        index += 1;
    }
    sums
}

/// Finds the captions without the parser, which cannot run at compile time. A test compares the two for each story.
const fn sum_of_captions(mut text: &[u8]) -> u32 {
    let mut sum: u32 = 0;
    loop {
        text = match text {
            [b'n', b'o', b't', b'e', b' ', caption @ ..] | [b's', b't', b'o', b'p', b' ', caption @ ..] => {
                sum = sum.wrapping_add(hash_of_line(caption));
                after(b'\n', caption)
            }
            // A caption can follow a time on the same line: `at 10ms note …`.
            [b'a', b't', b' ', time @ ..] | [b'a', b'f', b't', b'e', b'r', b' ', time @ ..] => after(b' ', time),
            [b' ', rest @ ..] => rest,
            [] => return sum,
            _ => after(b'\n', text),
        };
    }
}

/// Returns the text after a separator, or after the end of the line if that comes first.
const fn after(separator: u8, mut text: &[u8]) -> &[u8] {
    while let [byte, rest @ ..] = text {
        text = rest;
        if *byte == separator || *byte == b'\n' {
            break;
        }
    }
    text
}

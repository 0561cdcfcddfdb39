//! The parser for the text about the simulation. `docs/model.md` is its only source. The text uses headings, paragraphs
//! and lists, with bold words and code; a test checks this.

pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;

/// A part of the text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Block {
    /// A heading.
    Heading(String),
    /// A paragraph.
    Text(Vec<Span>),
    /// A list.
    List(Vec<Vec<Span>>),
}

/// A part of a line in one style.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Span {
    /// Plain text.
    Plain(String),
    /// In bold.
    Strong(String),
    /// As code.
    Code(String),
}

/// Parses the text without its title.
pub fn read(text: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    for part in text.split("\n\n").map(str::trim).filter(|part| !part.is_empty()) {
        if part.starts_with("# ") {
            continue;
        }

        if let Some(heading) = part.strip_prefix("## ") {
            blocks.push(Block::Heading(heading.to_owned()));
        } else if let Some(list) = part.strip_prefix("- ") {
            blocks.push(Block::List(list.split("\n- ").map(spans).collect()));
        } else {
            blocks.push(Block::Text(spans(part)));
        }
    }
    blocks
}

/// Splits a paragraph or a list item at its backticks and `**`.
fn spans(text: &str) -> Vec<Span> {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");

    // Delimiters come in pairs, so each part with an odd index lies inside a pair.
    let mut spans = Vec::new();
    for (index, part) in line.split('`').enumerate() {
        if index % 2 == 1 {
            spans.push(Span::Code(part.to_owned()));
            continue;
        }

        for (index, words) in part.split("**").enumerate().filter(|(_, words)| !words.is_empty()) {
            let style = if index % 2 == 1 { Span::Strong } else { Span::Plain };
            spans.push(style(words.to_owned()));
        }
    }
    spans
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::{MAX_CLIENTS, MAX_SERVERS};

    use super::*;

    const SOURCE: &str = include_str!("../../../docs/model.md");

    #[test]
    fn headings_paragraphs_and_lists() {
        let plain = |text: &str| Span::Plain(text.into());
        let blocks = read("# Title\n\n## One\n\nTwo\nlines, `code`.\n\n- **Bold.** more\n  and\n- last\n");
        let text = Block::Text(vec![plain("Two lines, "), Span::Code("code".into()), plain(".")]);
        let first = vec![Span::Strong("Bold.".into()), plain(" more and")];
        assert_eq!(blocks, [Block::Heading("One".into()), text, Block::List(vec![first, vec![plain("last")]])]);
    }

    #[test]
    fn the_text_uses_only_these_parts() {
        let blocks = read(SOURCE);
        assert_eq!(blocks.iter().filter(|block| matches!(block, Block::Heading(_))).count(), 5);
        let left = |text: &String| ["**", "](", "|", "##", "```", "\n"].iter().any(|sign| text.contains(sign));
        let all = blocks.iter().flat_map(|block| match block {
            Block::Heading(text) => vec![text.clone()],
            Block::Text(spans) => spans.iter().map(words).collect(),
            Block::List(items) => items.iter().flatten().map(words).collect(),
        });
        let odd: Vec<String> = all.filter(left).collect();
        assert!(odd.is_empty(), "{odd:?}");
    }

    fn words(span: &Span) -> String {
        match span {
            Span::Plain(text) | Span::Strong(text) | Span::Code(text) => text.clone(),
        }
    }

    #[test]
    fn the_numbers_are_those_of_the_other_pages() {
        // Numbers that the text writes as words.
        const WORDS: [&str; 16] = [
            "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
            "thirteen", "fourteen", "fifteen",
        ];
        let source = SOURCE.split_whitespace().collect::<Vec<_>>().join(" ");
        let (servers, clients) = (WORDS[MAX_SERVERS], WORDS[MAX_CLIENTS as usize]);
        assert!(source.contains(&format!("At most {servers} servers and {clients} clients")));
        // The number of runs in the tests.
        let testing = include_str!("../../../docs/testing.md");
        let seeds = include_str!("../../../tests/it/seeds.rs");
        assert!(testing.contains("20,000 runs of thirty simulated seconds with faults, 2,000 with many reads"));
        let parts = ["const QUICK: u64 = 2_000;", "unwrap_or(10 * QUICK)", "QUICK..seeds()", "seeds() / 10"];
        assert!(parts.iter().all(|part| seeds.contains(part)));
        assert!(seeds.contains("const LONG: u64 = 30;"));
        assert!(testing.contains("no violation in 3,000,000 events"));
        assert!(include_str!("../../../core/cli/tests/cli/main.rs").contains(r#""explore", "--events", "3M""#));
        assert_eq!(raft_sim_engine::world::broken_rules::TABLE.len(), 46, "forty-six rules, it says");
        assert_eq!(
            raft_sim_engine::checks::safety::SafetyProperty::ALL.len(),
            8,
            "seven after every event, and one where a run ends"
        );
    }
}

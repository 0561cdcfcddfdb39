//! Random logs, printed in each supported form and read back.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::rng::{Purpose, Random};

use crate::possible_logs::{LogTable, PastedQuestion, ServerLog};
use crate::whiteboard::Setup;

const NAMES: [[&str; 4]; 9] = [
    ["S1", "S2", "S3", "S4"],
    ["S0", "S1", "S2", "S3"],
    ["(a)", "(b)", "(c)", "(d)"],
    ["Server 1", "Server 2", "Server 3", "Server 4"],
    ["Ann", "Bob", "Cy", "Zoë"],
    ["节点1", "节点2", "节点3", "节点4"],
    ["db_1.eu", "db_2.eu", "db_3.us", "db_4.us"],
    ["10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4"],
    ["The first one", "O'Brien", "🐱", "R&D #4"],
];

/// The forms of an entry, with `$t` for its term and `$i` for its index.
const ENTRIES: [&str; 23] = [
    "$t",
    "[$t]",
    "($t,x=$i)",
    "(y ← $i, $t)",
    "($i,$t)",
    "($t, $i)",
    "($i, $t, 'x')",
    "[$i,$t]",
    "[$t, $i]",
    "<$t,$i>",
    "{$t $i}",
    "{$t x}",
    "$i@$t",
    "t$t",
    "t$t:put",
    "$t:x=$i",
    "($i,t$t)",
    "[$i, T$t]",
    "(t$t, x=$i)",
    "{Term:$t Command:10$i}",
    "{\"index\": $i, \"term\": $t}",
    "Entry { term: $t, index: $i, command: Set(\"x\", 1) }",
    "LogEntry(term=$t, command='x')",
];

/// The forms of a table: its heading, a row, and the text between two entries. `$I` stands for the indexes, `$S` for
/// `Slot 1` and so on, `$N` for a name, `$R` for a role, `$T` for a term, `$L` for a log, and `$C` for a log that is
/// filled up with empty cells.
const LAYOUTS: [(&str, &str, &str); 21] = [
    ("", "$N: $L", " "),
    ("", "$N = [$L]", ", "),
    ("", "- **$N**: `$L`", " "),
    ("", "1. $N: $L", ", "),
    ("", "$N ($R, term $T): $L", " "),
    ("", "$N [$R]: $L", " "),
    ("", "$N: $L ($R) term $T", " "),
    ("", "2025/03/01 12:00:01 $N: state=$R currentTerm=$T log=[$L]", " "),
    ("{", "  \"$N\": [\n    $L\n  ],", ",\n    "),
    ("[", "{\"id\": \"$N\", \"term\": $T, \"log\": [$L]},", ", "),
    ("index $I", "$N: $L", " "),
    ("索引：$I", "$N（$R，任期$T）：【$L】", "、"),
    ("Server  $S", "$N:  $L", "  "),
    ("NODE  ROLE  TERM  LOG", "$N  $R  $T  $L", " "),
    ("| Server | $S |\n|:--|--:|", "| $N | $C |", " | "),
    ("| Node | Role | Current term | Log |\n|---|---|---|---|", "| $N | $R | $T | $L |", ", "),
    ("┌───┬───┐\n│ Node │ $I │ Term │\n├───┼───┤", "│ $N │ $C │ $T │\n├───┼───┤", " │ "),
    ("+---+---+\n| Server \\ Index | $I |\n+===+===+", "| $N | $C |", " | "),
    ("Server name,$I", "$N,$C", ","),
    ("Host;Term;$S", "$N;$T;$C", ";"),
    ("\t$I", "$N\t$C", "\t"),
];

/// The ways in which a whole table arrives.
const FRAMES: [fn(&str) -> String; 6] = [
    |table| table.into(),
    |table| format!("```text\n{table}\n```\n"),
    |table| table.lines().map(|line| format!("> {line}\r\n")).collect(),
    |table| table.lines().map(|line| format!("\u{1b}[1;32m{line}\u{1b}[0m\n")).collect(),
    |table| table.replace(':', "：").replace(',', "，").replace('(', "（").replace(')', "）").replace('2', "２"),
    |table| format!("## Homework\nLook at these logs.\n\n{table}\n\nWho can win?"),
];

struct Dice(Random, u64);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.1 += 1;
        (self.0.roll(Purpose::SlowWrite, [0, 0], Time::ZERO, self.1) % limit as u64) as usize
    }
}

/// The logs that an author means. The first server leads, and all are in term 20.
struct Meant {
    names: [&'static str; 4],
    first: usize,
    logs: Vec<Vec<usize>>,
}

impl Meant {
    fn random(dice: &mut Dice, shows_indexes: bool) -> Meant {
        let names = NAMES[dice.below(NAMES.len())];
        let first = if shows_indexes { [1, 1, 2, 10][dice.below(4)] } else { 1 };
        let servers = 2 + dice.below(3);
        // Terms that count up like indexes are the hard case.
        let counts_up = dice.below(5) == 0;
        let start = dice.below(3);
        let log = |server: usize| {
            // Without a second entry anywhere, `[1,2]` is the usual form of a whole log.
            let length = if server == 0 { 2 + dice.below(3) } else { dice.below(5) };
            let mut term = start;
            let next = |_| {
                term = (term + if counts_up { 1 } else { dice.below(3) }).max(1);
                term
            };
            (0..length).map(next).collect()
        };
        Meant { names, first, logs: (0..servers).map(log).collect() }
    }

    fn printed(&self, (heading, row, between): (&str, &str, &str), entry: &str) -> String {
        let width = self.logs.iter().map(Vec::len).max().unwrap_or(0);
        let titles =
            |word: &str| (self.first..).take(width).map(|at| format!("{word}{at}")).collect::<Vec<_>>().join(between);
        let mut table = heading.replace("$I", &titles("")).replace("$S", &titles("Slot "));
        for (place, (name, log)) in self.names.iter().zip(&self.logs).enumerate() {
            let print = |(term, index): (&usize, usize)| {
                entry.replace("$t", &term.to_string()).replace("$i", &index.to_string())
            };
            let mut cells: Vec<String> = log.iter().zip(self.first..).map(print).collect();
            if log.is_empty() && !row.contains("[$L") {
                cells.push("none".into());
            }
            let row = row.replace("$L", &cells.join(between));
            cells.resize(width, String::new());
            let row = row.replace("$C", &cells.join(between)).replace("$N", name).replace("$T", "20");
            table = table + "\n" + &row.replace("$R", if place == 0 { "Leader" } else { "Follower" });
        }
        table + [("{", "\n}"), ("[", "\n]")].iter().find(|(open, _)| *open == heading).map_or("", |(_, close)| close)
    }

    /// Returns true if exchanging each index and its term gives a table, too, and another one.
    fn has_second_reading(&self) -> bool {
        let first = self.logs[0][0];
        first != self.first && self.logs.iter().all(|log| log.iter().zip(first..).all(|(term, index)| *term == index))
    }

    fn is(&self, table: &LogTable, row: &str) -> bool {
        let is_same = |(place, server): (usize, &ServerLog)| {
            let meant = core::iter::repeat_n(1, self.first - 1).chain(self.logs[place].iter().copied());
            server.log.iter().map(|term| term.0 as usize).eq(meant)
                && table.name(server.server) == self.names[place]
                && server.term.map(|term| term.0) == row.contains("$T").then_some(20)
                && (table.leader == Some(server.server)) == (place == 0 && row.contains("$R"))
        };
        table.logs.servers.len() == self.logs.len() && table.logs.servers.iter().enumerate().all(is_same)
    }
}

#[test]
#[ignore = "long: each form of many tables"]
fn random_logs_are_read_back_from_each_form_unless_they_have_two_readings() {
    let mut dice = Dice(Random::new(1), 0);
    let mut wrong = Vec::new();
    let mut refused = 0;
    for layout @ (heading, row, _) in LAYOUTS {
        for (entry, frame) in ENTRIES.into_iter().flat_map(|entry| FRAMES.map(|frame| (entry, frame))) {
            let is_bare_pair = ["$i,$t", "$t,$i", "$t$i"].iter().any(|pair| entry.replace(' ', "").contains(pair))
                && !entry.contains('←');
            let has_heading = heading.contains('$');
            let meant = Meant::random(&mut dice, has_heading || is_bare_pair || entry.contains("index"));
            let text = frame(&meant.printed(layout, entry));
            let is_ambiguous = is_bare_pair && !has_heading && meant.has_second_reading();
            match PastedQuestion::read(&[&text]).map(|question| question.table) {
                Ok(table) if !is_ambiguous && meant.is(&table, row) => {
                    assert!(LogTable::from_link(&table.link()).is_some_and(|linked| meant.is(&linked, row)), "{text}");
                }
                Err(error) if is_ambiguous && error.text.starts_with("either number") => refused += 1,
                other => wrong.push(format!("{text}\n=> {:?}", other.map(|table| table.link()))),
            }
        }
    }
    let some: Vec<&str> = wrong.iter().step_by(wrong.len() / 30 + 1).map(String::as_str).collect();
    assert!(wrong.is_empty(), "{} tables, such as:\n{}", wrong.len(), some.join("\n\n"));
    assert!(refused > 10, "{refused}");
}

#[test]
fn a_damaged_table_is_refused_or_opens_on_the_whiteboard() {
    let mut dice = Dice(Random::new(2), 0);
    for _ in 0..effort::runs(1000) {
        let meant = Meant::random(&mut dice, true);
        let printed = meant.printed(LAYOUTS[dice.below(LAYOUTS.len())], ENTRIES[dice.below(ENTRIES.len())]);
        let mut text: Vec<char> = printed.chars().collect();
        for _ in 0..=dice.below(3) {
            let start = dice.below(text.len());
            let end = text.len().min(start + dice.below(12));
            text.splice(start..end, [text[dice.below(text.len())]]);
        }
        let text: String = text.into_iter().collect();
        if let Ok(PastedQuestion { table, .. }) = PastedQuestion::read(&[&text]) {
            assert_eq!(Setup::of_table(&table).rows.len(), table.logs.servers.len(), "{text}");
            assert_eq!(LogTable::from_link(&table.link()).map(|linked| linked.logs), Some(table.logs), "{text}");
        }
    }
}

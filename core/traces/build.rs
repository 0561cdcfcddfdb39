//! Checks the TOML files in `problems` and turns them into statics, so that the page needs no parser.
//! `problems/README.md` describes their fields.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{env, fs};

use toml::Spanned;
use toml::de::{DeTable, DeValue};

const SYSTEMS: &[&str] =
    &["systems/etcd", "systems/k3s", "systems/consul", "systems/nomad", "systems/vault", "systems/nats"];

/// The arrays of problems with their files. Order is priority: a cause comes before its effects.
const PROBLEMS: &[(&str, &[&str])] = &[
    ("problem", &["harmless"]),
    ("problem", SYSTEMS),
    ("problem", &["machine", "data", "security", "settings", "member-lists", "members"]),
    ("problem", &["load", "majorities", "network", "joins"]),
    ("symptom", SYSTEMS),
    ("problem", &["effects", "routine"]),
];
const CLUES: &[(&str, &[&str])] = &[("clue", &["clues"]), ("clue", SYSTEMS)];

// The accepted words must match `Subject`, `Kind`, `Sign` and `LineContext` in `src/problems.rs`, and the guides in
// `src/problems/advice.rs`.
const SUBJECTS: &[&str] = &["writer", "peer", "either", "named", "client", "cluster"];
const GUIDES: &[&str] = &["any", "etcd", "k3s", "consul", "nomad", "vault", "nats"];
const KINDS: &[&str] = &["outside", "trouble", "routine", "harmless"];
const SIGNS: &[&str] = &[
    "stops",
    "removed",
    "peer-removed",
    "fails",
    "transfer",
    "stall",
    "slow",
    "no-majority",
    "closed",
    "refused",
    "unreachable",
    "silent",
    "reconnected",
];
const CONDITIONS: &[&str] = &["near", "same-line", "then", "after", "not-in-line", "without", "anywhere"];

/// The fields of a row's *answer* to the user: what a matching line proves, whom it affects, and what to check next.
const ANSWER_FIELDS: [&str; 3] = ["proves", "about", "checks"];

type Value<'a> = Spanned<DeValue<'a>>;
type Outcome<T> = Result<T, String>;

fn main() {
    println!("cargo::rerun-if-changed=problems");
    if let Err(error) = generate() {
        for line in error.lines() {
            println!("cargo::error={line}");
        }
    }
}

fn generate() -> Outcome<()> {
    let mut table = Table::default();
    let sets = File::read("sets")?;
    for (name, members) in &sets.parse()? {
        let members = table.references(&sets, members)?;
        table.sets.insert(name.get_ref().to_string(), members);
    }

    let problems = table.rows(PROBLEMS)?;
    let clues = table.rows(CLUES)?;
    // A row can refer to a later one, so the references are checked last.
    if let Some((_, error)) = table.references.into_iter().find(|(name, _)| !table.names.contains(name)) {
        return Err(error);
    }

    let code = format!("static PROBLEMS: &[Problem] = &[\n{problems}];\nstatic CLUES: &[Problem] = &[\n{clues}];\n");
    let folder = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("problems.rs"), code).map_err(|error| error.to_string())
}

/// The names in the rows so far. Its methods return Rust code.
#[derive(Default)]
struct Table {
    /// The members of each set, with `|` between them.
    sets: BTreeMap<String, String>,
    names: BTreeSet<String>,
    /// Each use of a name, with the error to report if no row has it.
    references: Vec<(String, String)>,
}

impl Table {
    fn rows(&mut self, order: &[(&str, &[&str])]) -> Outcome<String> {
        let mut code = String::new();
        for (array, files) in order {
            for name in *files {
                code += &self.rows_of_file(name, array)?;
            }
        }
        Ok(code)
    }

    /// Returns the rows of one `[[array]]`. A file with several arrays is read once for each.
    fn rows_of_file(&mut self, name: &str, array: &str) -> Outcome<String> {
        let file = File::read(name)?;
        let is_clue = array == "clue";

        let mut code = String::new();
        for (key, rows) in &file.parse()? {
            let key: &str = key.get_ref();
            let is_allowed = PROBLEMS.iter().chain(CLUES).any(|(known, files)| *known == key && files.contains(&name));
            if !is_allowed {
                return Err(file.error(rows, &format!("this file cannot have [[{key}]]: write [[{array}]]")));
            }

            let rows = file.list(rows)?;
            if key == array {
                for row in rows {
                    code += &self.row(&file, row, is_clue)?;
                }
            }
        }
        Ok(code)
    }

    /// Returns a literal of `Problem`, whose fields have the names of the TOML keys.
    fn row(&mut self, file: &File, row: &Value<'_>, is_clue: bool) -> Outcome<String> {
        let fields = row.get_ref().as_table().ok_or_else(|| file.error(row, "expected a table"))?;
        let name = file.string(fields.get("name").ok_or_else(|| file.error(row, "a row needs a name"))?)?;
        if !self.names.insert(name.to_owned()) {
            return Err(file.error(row, &format!("another row is already named {name:?}")));
        }

        let mut code = String::from(if is_clue { "kind: Kind::Clue, " } else { "" });
        for (key, value) in fields {
            code += &format!("{}: {}, ", key.get_ref().replace('-', "_"), self.field(file, key.get_ref(), value)?);
        }

        // Only clues and harmless rows may lack an answer, and with `proves` they need all of it, too.
        // A harmless row without an answer only keeps its lines from matching later rows.
        let is_harmless = fields.get("kind").and_then(|kind| kind.get_ref().as_str()) == Some("harmless");
        let needs_answer = fields.contains_key("proves") || !(is_clue || is_harmless);
        if needs_answer && let Some(key) = ANSWER_FIELDS.into_iter().find(|key| !fields.contains_key(*key)) {
            return Err(file.error(row, &format!("the row {name:?} needs the field {key:?}")));
        }
        Ok(format!("    Problem {{ {code}..DEFAULTS }},\n"))
    }

    fn field(&mut self, file: &File, key: &str, value: &Value<'_>) -> Outcome<String> {
        Ok(match key {
            "name" | "proves" => format!("{:?}", file.string(value)?),
            "about" => format!("Subject::{}", file.variant(value, file.string(value)?, SUBJECTS)?),
            "causes" | "checks" => {
                format!("&[{}]", file.join(value, ", ", |text| Ok(format!("{:?}", file.string(text)?)))?)
            }
            "scenario" => format!("Some({:?})", file.string(value)?),
            "recovery-guide" => format!("Some({:?})", file.variant(value, file.string(value)?, GUIDES)?.to_lowercase()),
            "kind" => format!("Kind::{}", file.variant(value, file.string(value)?, KINDS)?),
            "sign" => format!("Sign::{}", file.variant(value, file.string(value)?, SIGNS)?),
            "overrides" | "same-as" => format!("Some({:?})", self.reference(file, value)?),
            "phrases" => format!("{:?}", file.join(value, "|", |phrase| file.phrase(phrase))?),
            "anchor" => format!("{:?}", self.references(file, value)?),
            "context" | "minor-if" => format!("&[{}]", file.join(value, ", ", |item| self.condition(file, item))?),
            _ => return Err(file.error(value, &format!("unknown field {key:?}: problems/README.md lists the fields"))),
        })
    }

    fn condition(&mut self, file: &File, value: &Value<'_>) -> Outcome<String> {
        if value.get_ref().as_str() == Some("leaderless") {
            return Ok("LineContext::Leaderless".into());
        }

        let only = value.get_ref().as_table().filter(|table| table.len() == 1).and_then(|table| table.iter().next());
        let (key, names) = only.ok_or_else(|| file.error(value, "expected \"leaderless\" or { near = [\"NAME\"] }"))?;
        let variant = file.variant(value, key.get_ref(), CONDITIONS)?;
        Ok(format!("LineContext::{variant}({:?})", self.references(file, names)?))
    }

    fn references(&mut self, file: &File, names: &Value<'_>) -> Outcome<String> {
        file.join(names, "|", |name| self.reference(file, name))
    }

    /// Returns the name of a row, or the names in a set.
    fn reference(&mut self, file: &File, value: &Value<'_>) -> Outcome<String> {
        let name = file.string(value)?;
        if let Some(members) = self.sets.get(name) {
            return Ok(members.clone());
        }
        self.references.push((name.into(), file.error(value, &format!("no problem, clue or set is named {name:?}"))));
        Ok(name.into())
    }
}

/// A TOML file. Its errors name the line of a value.
struct File {
    path: String,
    text: String,
}

impl File {
    fn read(name: &str) -> Outcome<File> {
        let path = format!("problems/{name}.toml");
        let text = fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
        Ok(File { path, text })
    }

    fn parse(&self) -> Outcome<DeTable<'_>> {
        DeTable::parse(&self.text).map(Spanned::into_inner).map_err(|error| format!("{}: {error}", self.path))
    }

    fn error(&self, value: &Value<'_>, message: &str) -> String {
        format!("{}:{}: {message}", self.path, self.text[..value.span().start].split('\n').count())
    }

    fn string<'a>(&self, value: &'a Value<'_>) -> Outcome<&'a str> {
        value.get_ref().as_str().ok_or_else(|| self.error(value, "expected a string in quotes"))
    }

    fn list<'a, 'i>(&self, value: &'a Value<'i>) -> Outcome<&'a [Value<'i>]> {
        value.get_ref().as_array().map(|items| &**items).ok_or_else(|| self.error(value, "expected a list in brackets"))
    }

    fn join(
        &self,
        list: &Value<'_>,
        separator: &str,
        item: impl FnMut(&Value<'_>) -> Outcome<String>,
    ) -> Outcome<String> {
        Ok(self.list(list)?.iter().map(item).collect::<Outcome<Vec<_>>>()?.join(separator))
    }

    fn phrase(&self, value: &Value<'_>) -> Outcome<String> {
        let phrase = self.string(value)?;
        // Phrases are indexed by their first three bytes, and tried only at the start of a word.
        let has_start = phrase.starts_with(|first: char| first.is_ascii_alphanumeric())
            && phrase.find('*').unwrap_or(phrase.len()) >= 3;
        let has_empty_part = phrase.trim_end_matches('$').split('*').any(str::is_empty);
        if has_start && !phrase.contains('|') && !has_empty_part {
            return Ok(phrase.into());
        }

        let form = "a phrase starts with a word and three plain characters, has text after each *, and has no |";
        Err(self.error(value, &format!("{phrase:?}: {form}")))
    }

    /// Returns `NoMajority` for `no-majority`.
    fn variant(&self, value: &Value<'_>, word: &str, known: &[&str]) -> Outcome<String> {
        if !known.contains(&word) {
            return Err(self.error(value, &format!("unknown word {word:?}: write one of {}", known.join(", "))));
        }
        Ok(word.split('-').map(|part| part[..1].to_uppercase() + &part[1..]).collect())
    }
}

//! The search field of the page: what a reader types, pastes or drops, and what the page offers for it. Plain data;
//! `search_view` shows it.

use raft_library::answers::{Answer, first_sentence};
use raft_library::bottleneck::{self, Obstacle};
use raft_library::search::{Found, Hit, Library};
use raft_library::trials::{self, Trial};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::world::World;
use raft_sim_scenario as scenario;
use raft_sim_scenario::text::Text;
use raft_sim_traces::problems::Advice;

use super::search_text as texts;
use super::titles::TitleQuery;
use crate::text::glossary;

/// The maximum number of scenarios below the field.
const MAX_RESULTS: usize = 5;

/// Phrases that ask for the Code tab, which a search of the library's scenarios cannot find.
const OWN_RAFT: [&str; 8] = [
    " own raft",
    "write raft",
    "write a raft",
    "implement raft",
    "test my raft",
    "my implementation",
    "javascript",
    "自己的 raft",
];

/// A row below the search field.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Offer {
    /// The question that it answers, the title of a scenario, or an action.
    pub title: Text,
    /// The answer, or what the scenario shows. Only the first row has a complete answer.
    pub text: Text,
    /// The line of the reader's log on which the answer rests.
    pub line: Option<String>,
    /// The causes and checks for that line.
    pub advice: Option<Advice>,
    /// The thing that it opens.
    pub opens: Opens,
}

impl Offer {
    /// Returns a row that is not about a line of a log.
    pub(super) fn new(title: Text, text: Text, opens: Opens) -> Offer {
        Offer { title, text, line: None, advice: None, opens }
    }

    /// Returns a row that has only a title.
    fn action(title: &'static str, opens: Opens) -> Offer {
        Offer::new(title.into(), Text::default(), opens)
    }
}

/// The target of a row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Opens {
    /// The run of an answer, at the moment that shows it.
    Answer(&'static str),
    /// A scenario of the page.
    Scenario(&'static str),
    /// A trial, a chapter, a level, a rule to write, or a section of the library.
    Place(Place),
    /// A link, or the text of a scenario.
    Given(String),
    /// The check of a log.
    Log(String),
    /// The tasks of an instructor, with homework and exercises.
    Exercises,
    /// The answer to "Could these logs exist?".
    PossibleLogs,
    /// The legend of the picture.
    Legend,
    /// The editor for the reader's own Raft.
    Program,
    /// The answer to "Why are writes slow?" for the open run.
    SlowWrites,
}

/// Returns the part of the page that an answer is about, if it is not about its run.
pub fn tool_for(answer: &Answer) -> Option<Opens> {
    match answer.name {
        "exercises" => Some(Opens::Exercises),
        "possible-logs" => Some(Opens::PossibleLogs),
        "shapes" => Some(Opens::Legend),
        _ => None,
    }
}

/// Returns the rows for a query, the best first. No row means that nothing was found. `about_run` is the
/// [`speed_offer`] for the open run.
pub fn offers(library: &Library, query: &str, about_run: Option<Offer>, translate: fn(Text) -> String) -> Vec<Offer> {
    let query = query.trim();
    if Route::is_link(query) || scenario::has_opening(query) {
        return vec![Offer::action(texts::OPEN, Opens::Given(query.into()))];
    }

    let hits = library.search(query);
    let mut offers: Vec<Offer> = Vec::new();
    for hit in hits.iter().take(MAX_RESULTS) {
        let is_first = offers.is_empty();
        if let Some(offer) = diagnosis_offer(hit, query).or_else(|| scenario_offer(hit, is_first, translate)) {
            offers.push(offer);
        }
    }

    // The rows whose title the query repeats are set aside, so that no other row gets before them.
    let titles = TitleQuery::new(query, translate);
    let mut titled: Vec<Offer> = offers.drain(..library.titled(query).len().min(offers.len())).collect();
    // A hit that *fits* answers the query, and any other is only related to it. After a title, the rest is no answer.
    let has_answer = titled.is_empty() && hits.first().is_some_and(|hit| hit.fits);
    for place in titles.places() {
        if !titled.iter().any(|row| row.title == place.title) {
            titled.push(place);
        }
    }

    // Levels and trials follow an answer, and come before scenarios that have only some of the words.
    let trials = trials::search(query).into_iter().map(trial_offer).filter(|trial| !titled.contains(trial));
    let position = usize::from(has_answer);
    offers.splice(position..position, titles.level().into_iter().chain(trials));

    if let Some(definition) = glossary::look_up(query, translate) {
        // The definition comes first, unless the first row is a written answer to the query.
        let has_written_answer = has_answer && matches!(offers.first(), Some(Offer { opens: Opens::Answer(_), .. }));
        offers.insert(usize::from(has_written_answer), term_offer(definition));
    }

    // The space lets " own raft" match at the start, too.
    let padded = format!(" {}", query.to_lowercase());
    if OWN_RAFT.iter().any(|words| padded.contains(words)) {
        offers.insert(0, Offer::action(texts::OWN_RAFT, Opens::Program));
    }

    if query.contains('\n') {
        offers.push(Offer::action(texts::CHECK_LOG, Opens::Log(query.into())));
    }
    titled.into_iter().chain(about_run).chain(offers).collect()
}

/// Returns the row for a known problem in a line of a log.
fn diagnosis_offer(hit: &Hit<'_>, query: &str) -> Option<Offer> {
    let diagnosis = hit.diagnosis.as_ref()?;
    Some(Offer {
        title: diagnosis.meaning.clone().capital(),
        text: hit.found.map(|found| texts::mechanism(&found.entry.title)).unwrap_or_default(),
        line: hit.quoted_line(query),
        advice: Some(diagnosis.advice.clone()),
        opens: diagnosis.advice.scenario.map_or_else(|| Opens::Log(query.into()), Opens::Scenario),
    })
}

/// Returns the row for a scenario, or for the written answer that it shows.
fn scenario_offer(hit: &Hit<'_>, is_first: bool, translate: fn(Text) -> String) -> Option<Offer> {
    let found = hit.found?;
    let text = match (is_first, hit.fits) {
        (true, true) => summary(found, translate),
        (true, false) => Text::sentences([texts::NEAR.into(), summary(found, translate)]),
        (false, _) => Text::default(),
    };
    let (title, opens) = match found.answer {
        Some(answer) => (answer.question, tool_for(answer).unwrap_or(Opens::Answer(answer.name))),
        None => (found.entry.title.as_str(), Opens::Scenario(found.entry.shipped.name)),
    };
    Some(Offer::new(title.to_owned().into(), text, opens))
}

/// Returns the written answer, or the first sentence of the scenario's description.
fn summary(found: Found<'_>, translate: fn(Text) -> String) -> Text {
    if let Some(answer) = found.answer {
        return answer.text.into();
    }

    // The catalog has only the whole description, so it is translated before it is cut.
    let about = translate(found.entry.about.clone().into());
    let sentence = about.split_inclusive('。').next().unwrap_or_default();
    Text::verbatim(first_sentence(sentence))
}

/// Returns the row for a query that asks what limits the open run, if that has a load.
pub fn speed_offer(query: &str, world: &World) -> Option<Offer> {
    if Obstacle::of(world).is_some() || !bottleneck::is_asked(query) {
        return None;
    }
    let text = scenario::text!("Replays your run to find the cause, and shows which changes help.");
    Some(Offer::new(bottleneck::QUESTION.into(), text, Opens::SlowWrites))
}

fn term_offer(definition: &glossary::Definition) -> Offer {
    let title =
        scenario::text!("Glossary: {term} ({source})", term = definition.title, source = definition.source.words());
    Offer::new(title, definition.means.into(), Opens::Scenario(definition.story))
}

pub(super) fn trial_offer(trial: &'static Trial) -> Offer {
    let title = scenario::text!("Try this: {title}", title = trial.title);
    Offer::new(title, trial.about.into(), Opens::Place(Place::Trial(trial.name.into())))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn offers(library: &Library, text: &str) -> Vec<Offer> {
        super::offers(library, text, None, String::from)
    }

    #[test]
    fn a_term_gets_its_definition_and_its_story() {
        let rows = offers(&Library::new(), "what is a no-op?");
        let row =
            rows.iter().take(2).find(|row| row.title.as_str() == "Glossary: No-op (paper §8)").expect("a definition");
        assert_eq!(row.opens, Opens::Scenario("power-cut"));
    }

    #[test]
    fn what_a_reader_gives_decides_what_the_page_offers() {
        let library = Library::new();
        let first = |text: &str| offers(&library, text).into_iter().next().map(|offer| (offer.title, offer.opens));
        let open = |given: &str| Some((Text::from(texts::OPEN), Opens::Given(given.into())));
        assert_eq!(first(" #demo=figure-8 "), open("#demo=figure-8"));
        assert_eq!(
            first("https://example.org/raft/#demo=figure-8&at=1s"),
            open("https://example.org/raft/#demo=figure-8&at=1s")
        );
        assert_eq!(first("raft 1\nservers 3"), open("raft 1\nservers 3"));
        assert_eq!(first("homework").map(|(_, opens)| opens), Some(Opens::Exercises));
        assert_eq!(first("write my own Raft").map(|(_, opens)| opens), Some(Opens::Program));
        assert_ne!(first("shutting down raft").map(|(_, opens)| opens), Some(Opens::Program));
        assert_eq!(first("what do the shapes mean").map(|(_, opens)| opens), Some(Opens::Legend));
        assert_eq!(first("xylophone"), None);
    }

    #[test]
    fn the_first_row_answers_and_opens_the_moment_that_shows_it() {
        let library = Library::new();
        let rows = offers(&library, "why is votedFor on disk");
        assert!(rows[0].text.starts_with("A server has one vote in each term"), "{:?}", rows[0]);
        assert_eq!(rows[0].opens, Opens::Answer("vote-on-disk"));
        assert!(rows[1..].iter().all(|row| row.text.is_empty()));
    }

    #[test]
    fn a_description_is_translated_before_it_is_cut() {
        fn chinese(text: Text) -> String {
            let is_whole = text.starts_with("What happens to a leader") && text.ends_with("can commit.");
            if is_whole { "会怎样？网络分区了。其余。".into() } else { text.into() }
        }
        let rows = super::offers(&Library::new(), "脑裂", None, chinese);
        assert_eq!(rows[0].text.as_str(), "会怎样？网络分区了。");
    }

    #[test]
    fn a_trial_is_found_by_its_title_and_by_an_engineers_question() {
        let library = Library::new();
        let questions = [
            ("does one slow follower slow down writes?", "slow-followers"),
            ("where should the leader of three regions be?", "far-leader"),
            ("how many messages should be in flight?", "pipelining"),
            ("does batching improve throughput", "batch"),
            ("批处理能提高吞吐量吗", "batch"),
            ("is group commit worth it on an SSD?", "group-commit"),
        ];
        for (query, name) in trials::TRIALS.iter().map(|trial| (trial.title, trial.name)).chain(questions) {
            let trial = Opens::Place(Place::Trial(name.into()));
            assert!(offers(&library, query).iter().any(|row| row.opens == trial), "{query}");
        }
    }

    #[test]
    fn a_cause_outside_raft_has_its_advice_and_no_run() {
        let line = "x509: certificate has expired";
        let [row] = &*offers(&Library::new(), line) else { panic!("one row") };
        assert_eq!(
            (row.title.as_str(), &row.opens),
            ("A TLS certificate has expired, or is not yet valid", &Opens::Log(line.into()))
        );
        assert!(row.advice.as_ref().is_some_and(|advice| advice.about.ends_with("no fault of Raft.")), "{row:?}");
    }

    #[test]
    fn a_log_with_several_lines_can_be_checked() {
        let library = Library::new();
        let log =
            "raft: S1 starts\netcdserver: re-configuration failed due to not enough started members\nraft: S1 stops";
        let rows = offers(&library, log);
        assert_eq!(rows[0].opens, Opens::Scenario("add-before-remove"));
        assert_eq!(rows.last().map(|row| &row.opens), Some(&Opens::Log(log.into())));
    }
}

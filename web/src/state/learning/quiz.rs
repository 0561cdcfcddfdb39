//! The questions of a scenario (`ask`), with the user's answer and its grading, and the other reasons why a run halts.
//!
//! A question asks for one answer (`Answers::Choice`), all right ones (`All`), their order (`Order`), free text
//! (`Text`), or a *prediction* (`Run`): whether something will happen, which the run itself decides. An `index` counts
//! the answers in the order in which the page shows them.

use raft_core::compact;
use raft_core::{ServerId, Time};
use raft_sim_classroom::prediction::Prediction;
use raft_sim_engine::world::event_log::Failure;
use raft_sim_scenario::programs::answers::Question;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answer, Answers, Predicate, Quiz, Scenario, State, Who};

use super::quiz_text as texts;

/// The index of "Yes" among the answers to a prediction.
const YES_INDEX: usize = 0;
/// The index of "No".
const NO_INDEX: usize = 1;

/// The reason why the run waits for the user.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Halt {
    /// A text of the scenario.
    Said(String),
    /// A safety property is violated. Its card says which one.
    Violated,
    /// A question of the scenario.
    Asked(Asked),
    /// A problem with the user's program.
    Program(ProgramHalt),
}

/// The reason why a run with the user's program cannot go on. Its words come with the tools, because they need a copy
/// of Raft.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProgramHalt {
    /// The program has made the mistake that the world has.
    Mistake,
    /// The program has missed an expectation, or a step was impossible.
    Failed(Box<Failure>),
    /// The recording has no answer to this input, and no program runs that could give one.
    Unanswered(Question),
}

/// A question with the state of its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Asked {
    /// The question and its possible answers, as the scenario states them.
    pub quiz: Box<Quiz>,
    /// The reason for the right answer, if the scenario has one.
    because: Option<String>,
    /// The listed answers as a reader sees them, in the scenario's order.
    labels: Vec<Text>,
    /// The selected answers, by their position on the page, in the order of selection.
    pub picked: Vec<usize>,
    /// True if the answer is final: nothing more can be selected.
    pub given: bool,
    /// The outcome of a prediction. The playback simulates ahead to find it, and shows the question again when play has
    /// reached it.
    pub prediction: Option<Prediction>,
    /// The number of events before the answer. The playback sets it once the answer is final.
    pub event: u64,
}

/// The state of one answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    /// The answer can be selected.
    Open,
    /// The answer is correct.
    Right,
    /// The answer was selected and is wrong.
    Wrong,
    /// The answer is wrong and was not selected.
    Other,
}

/// The condition under which a wrong answer would be right.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Counterfactual {
    /// This condition holds.
    Holds(Predicate),
    /// This condition does not become true until a time.
    Never(Predicate, Time),
}

impl Asked {
    /// Creates a question of a scenario. It is unanswered, unless the scenario contains a written answer.
    pub fn new(quiz: Box<Quiz>, scenario: &Scenario) -> Asked {
        let given = matches!(&quiz.answers, Answers::Text(answer) if !answer.is_empty());
        let because = scenario.reason(&quiz).map(str::to_owned);
        let labels = quiz.answers.listed().iter().map(|answer| texts::answer_label(&answer.text, scenario)).collect();
        Asked { quiz, because, labels, picked: Vec::new(), given, prediction: None, event: 0 }
    }

    /// Returns the answer that the user has written; `None` if the question has answers to choose from.
    pub fn written(&self) -> Option<&str> {
        match &self.quiz.answers {
            Answers::Text(answer) => Some(answer),
            _ => None,
        }
    }

    /// Returns the scenario's index of each answer on the page.
    fn display_order(&self) -> Vec<usize> {
        let listed = self.quiz.answers.listed();
        let mut shown: Vec<usize> = (0..listed.len()).collect();
        if let Answers::Order(_) = &self.quiz.answers {
            // The scenario lists these answers in the right order, which the page must not give away.
            compact::sort_by_key(&mut shown, |index| &listed[*index].text);
            if shown.is_sorted() {
                shown.reverse();
            }
        }
        shown
    }

    /// Returns the answers as the page shows them.
    pub fn labels(&self) -> Vec<Text> {
        match &self.quiz.answers {
            Answers::Run(_) => vec![texts::YES.into(), texts::NO.into()],
            _ => self.display_order().into_iter().map(|index| self.labels[index].clone()).collect(),
        }
    }

    /// Returns the answers as the scenario writes them, in the order of the page.
    pub fn answers(&self) -> Vec<String> {
        match &self.quiz.answers {
            Answers::Run(_) => vec![texts::YES.to_owned(), texts::NO.to_owned()],
            answers => self.display_order().into_iter().map(|index| answers.listed()[index].text.clone()).collect(),
        }
    }

    /// Returns true if the user must confirm that the answer is complete.
    pub fn wants_all(&self) -> bool {
        matches!(self.quiz.answers, Answers::All(_))
    }

    /// Returns the instruction for answering.
    pub fn instruction(&self) -> &'static str {
        match self.quiz.answers {
            _ if self.given => "",
            Answers::All(_) => texts::ALL,
            Answers::Order(_) => texts::ORDER,
            Answers::Choice(_) | Answers::Run(_) | Answers::Text(_) => "",
        }
    }

    /// Selects an answer. If several are possible, a second click removes it.
    pub fn pick(&mut self, index: usize) {
        let count = self.answers().len();
        if self.given || index >= count {
            return;
        }

        crate::state::toggle(&mut self.picked, index);
        self.given = match self.quiz.answers {
            Answers::Choice(_) | Answers::Run(_) => true,
            Answers::All(_) | Answers::Text(_) => false,
            Answers::Order(_) => self.picked.len() == count,
        };
    }

    /// Makes the selection final, for a question that wants all right answers. Other choices are final once picked.
    pub fn submit_answer(&mut self) {
        if self.wants_all() && !self.picked.is_empty() {
            self.given = true;
        }
    }

    /// Returns true if the user can give up and learn something: the scenario explains the right answer.
    pub fn can_reveal(&self) -> bool {
        !self.given && self.written().is_none() && self.because.is_some()
    }

    /// Gives up, to see the right answer and its reason. Returns false if the scenario has no reason.
    pub fn skip(&mut self) -> bool {
        if !self.can_reveal() {
            return false;
        }

        self.picked.clear();
        self.given = true;
        true
    }

    /// Returns the position of the answer that names the selected server or entry.
    pub fn named(&self, name: &str) -> Option<usize> {
        if self.given {
            return None;
        }
        self.answers().iter().position(|answer| answer == name)
    }

    /// Returns the position of an answer in the selected order, from 1.
    pub fn rank(&self, index: usize) -> Option<usize> {
        let position = self.picked.iter().position(|picked| *picked == index)?;
        matches!(self.quiz.answers, Answers::Order(_)).then_some(position + 1)
    }

    /// Returns true if the answer at this position is right, if that is known.
    fn is_right(&self, index: usize) -> Option<bool> {
        match &self.quiz.answers {
            Answers::Choice(answers) | Answers::All(answers) => answers.get(index).map(|answer| answer.right),
            Answers::Order(_) => {
                // The scenario lists the answers in the right order, so an answer's index there is its right position.
                let right_position = self.display_order().get(index).copied();
                let picked_position = self.rank(index).map(|rank| rank - 1);
                Some(right_position == picked_position)
            }
            Answers::Run(_) => self.prediction.map(|prediction| prediction.yes == (index == YES_INDEX)),
            Answers::Text(_) => None,
        }
    }

    /// Returns the state of the answer at this position.
    pub fn mark(&self, index: usize) -> Mark {
        if !self.given {
            return Mark::Open;
        }
        match self.is_right(index) {
            Some(true) => Mark::Right,
            Some(false) if self.picked.contains(&index) => Mark::Wrong,
            _ => Mark::Other,
        }
    }

    /// Returns true if the whole answer is right, if that is known.
    fn is_all_right(&self) -> Option<bool> {
        let mut are_picks_right = true;
        for index in &self.picked {
            are_picks_right &= self.is_right(*index)?;
        }

        let listed = self.quiz.answers.listed();
        let needed_picks = if self.wants_all() { listed.iter().filter(|answer| answer.right).count() } else { 1 };
        Some(are_picks_right && self.picked.len() >= needed_picks)
    }

    /// Returns the text about the answer, when the result is known.
    pub fn verdict(&self) -> Option<Text> {
        if !self.given {
            return None;
        }
        if self.written().is_some() {
            return Some(texts::SAVED.into());
        }

        let is_right = self.is_all_right()?;
        let verdict = if self.picked.is_empty() {
            // A user who has not answered is not wrong.
            Text::default()
        } else if is_right {
            texts::RIGHT.into()
        } else {
            texts::WRONG.into()
        };

        // A prediction is followed by its outcome, and a wrong or skipped answer by the right one.
        let listed = self.quiz.answers.listed();
        let mut right_answers =
            listed.iter().zip(&self.labels).filter(|(answer, _)| answer.right).map(|(_, label)| label.clone());
        let solution = match (&self.quiz.answers, self.prediction) {
            (Answers::Run(_), Some(prediction)) => texts::outcome(prediction.yes, prediction.at),
            (Answers::Run(_), None) => return Some(verdict),
            _ if is_right => return Some(verdict),
            (Answers::Order(_), _) => texts::order_is(&mut right_answers),
            _ => texts::right_is(&mut right_answers),
        };
        Some(Text::sentences([verdict, solution]))
    }

    /// Returns the reason for the right answer, when the result is known.
    pub fn reason(&self) -> Option<Text> {
        // Before the verdict, the reason would give the answer away.
        self.verdict()?;
        self.because.clone().map(Text::from)
    }

    /// Returns the selected wrong answer, if the scenario lists it.
    fn picked_wrong_answer(&self) -> Option<&Answer> {
        let (Answers::Choice(answers) | Answers::All(answers)) = &self.quiz.answers else { return None };
        if !self.given {
            return None;
        }
        self.picked.iter().filter_map(|index| answers.get(*index)).find(|answer| !answer.right)
    }

    /// Returns the server of a wrong answer to the question for the leader.
    pub fn not_leader(&self) -> Option<ServerId> {
        // `so` is the condition under which an answer would be right.
        match self.picked_wrong_answer()?.so.as_deref()? {
            Predicate::Is(Who::Server(id), State::Leader) | Predicate::LeaderIs(Who::Server(id)) => Some(*id),
            _ => None,
        }
    }

    /// Returns the condition under which the wrong answer would be right, if the page can search for it.
    pub fn counterfactual(&self) -> Option<Counterfactual> {
        let Answers::Run(predicate) = &self.quiz.answers else {
            let condition = self.picked_wrong_answer()?.so.as_deref()?;
            return Some(Counterfactual::Holds(condition.clone()));
        };

        let outcome = self.prediction?;
        match *self.picked.first()? {
            NO_INDEX if outcome.yes => Some(Counterfactual::Never(Predicate::clone(predicate), outcome.at)),
            YES_INDEX if !outcome.yes => Some(Counterfactual::Holds(Predicate::clone(predicate))),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::{Action, parse};

    use super::*;
    use crate::state::playback::Playback;

    fn asked(ask: &str) -> Asked {
        let scenario = parse(&format!("raft 1\nat 0ms {ask}\n")).expect("a scenario").scenario;
        match &scenario.steps[0].actions[0] {
            Action::Ask(quiz) => Asked::new(quiz.clone(), &scenario),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_choice_is_right_or_wrong_at_once() {
        let mut asked = asked("ask \"Who can win?\" S1 (S2 S3)");
        assert_eq!(asked.answers(), ["S1", "S2", "S3"]);
        assert_eq!((asked.mark(0), asked.verdict()), (Mark::Open, None));
        let mut other = asked.clone();
        asked.pick(0);
        assert_eq!([0, 1, 2].map(|n| asked.mark(n)), [Mark::Wrong, Mark::Right, Mark::Right]);
        assert_eq!(asked.verdict().as_deref(), Some("Wrong. The right answer is: S2, S3."));
        other.pick(2);
        assert_eq!(other.verdict().as_deref(), Some("Right."));
        assert_eq!((asked.not_leader(), asked.counterfactual(), other.counterfactual()), (None, None, None));
    }

    #[test]
    fn the_reason_follows_the_result_of_any_answer() {
        let mut choice = asked("ask \"Who can win?\" S1 (S2 S3)\nbecause S1 is down.");
        assert_eq!(choice.reason(), None);
        let mut wrong = choice.clone();
        choice.pick(1);
        wrong.pick(0);
        let mut run = asked("ask \"Will there be a leader?\" = leader\nbecause S1 is down.");
        run.pick(0);
        assert_eq!(run.reason(), None);
        run.prediction = Some(Prediction { yes: true, at: Time::millis(512), event: 9 });
        for asked in [choice, wrong, run, asked("ask text \"Why?\" = So.\nbecause S1 is down.")] {
            assert_eq!(asked.reason().as_deref(), Some("S1 is down."), "{asked:?}");
        }
    }

    #[test]
    fn the_run_answers_a_prediction_when_it_gets_there() {
        let mut asked = asked("ask \"Will there be a leader?\" = leader");
        asked.pick(1);
        assert_eq!((asked.mark(0), asked.verdict()), (Mark::Other, None));
        asked.prediction = Some(Prediction { yes: true, at: Time::millis(512), event: 9 });
        assert_eq!([0, 1].map(|n| asked.mark(n)), [Mark::Right, Mark::Wrong]);
        assert_eq!(asked.verdict().as_deref(), Some("Wrong. It happened at 512.0 ms."));
        assert_eq!(asked.counterfactual(), Some(Counterfactual::Never(Predicate::SomeLeader, Time::millis(512))));
        asked.prediction = Some(Prediction { yes: false, at: Time::millis(512), event: 9 });
        assert_eq!(
            (asked.verdict().as_deref(), asked.counterfactual()),
            (Some("Right. It had not happened by 512.0 ms."), None)
        );
        asked.picked = vec![0];
        assert_eq!(asked.counterfactual(), Some(Counterfactual::Holds(Predicate::SomeLeader)));
    }

    #[test]
    fn a_wrong_answer_has_a_counterfactual_if_the_scenario_names_its_condition() {
        let mut asked = asked("ask \"Who can win?\" S1 {leader is S1} S2 {S2 is down} (S3 {S3 is leader})");
        let mut other = asked.clone();
        asked.pick(0);
        assert_eq!(asked.not_leader(), Some(ServerId(1)));
        assert_eq!(asked.counterfactual(), Some(Counterfactual::Holds(Predicate::LeaderIs(Who::Server(ServerId(1))))));
        other.pick(1);
        assert_eq!(other.not_leader(), None);
        let down = Predicate::Is(Who::Server(ServerId(2)), State::Down);
        assert_eq!(other.counterfactual(), Some(Counterfactual::Holds(down)));
    }

    #[test]
    fn a_question_can_require_all_correct_answers() {
        let asked = asked("ask all \"Which are committed?\" 1@1 (2@1 3@1) 4@2");
        let said = |indexes: &[usize]| {
            let mut asked = asked.clone();
            asked.submit_answer();
            assert!(!asked.given);
            indexes.iter().for_each(|index| asked.pick(*index));
            assert_eq!(asked.verdict(), None);
            asked.submit_answer();
            asked.pick(3);
            ([0, 1, 2, 3].map(|n| asked.mark(n)), asked.verdict().expect("a verdict"))
        };
        let (right, wrong, other) = (Mark::Right, Mark::Wrong, Mark::Other);
        assert_eq!(said(&[2, 1]), ([other, right, right, other], "Right.".into()));
        assert_eq!(said(&[2, 3, 1, 3]).1, "Right.");
        assert_eq!(
            said(&[1]),
            ([other, right, right, other], "Wrong. The right answer is: entry 2 of term 1, entry 3 of term 1.".into())
        );
        assert_eq!(
            said(&[0, 1, 2]),
            ([wrong, right, right, other], "Wrong. The right answer is: entry 2 of term 1, entry 3 of term 1.".into())
        );
        assert_eq!((asked.named("3@1"), asked.named("S1")), (Some(2), None));
    }

    #[test]
    fn answers_to_order_are_shown_in_another_order() {
        let check = |ask: &str, shown: &[&str], right: &[usize]| {
            let mut asked = asked(ask);
            assert_eq!(asked.answers(), shown);
            let mut wrong = asked.clone();
            right.iter().for_each(|index| asked.pick(*index));
            assert_eq!((asked.verdict().as_deref(), asked.rank(right[0])), (Some("Right."), Some(1)));
            right.iter().rev().for_each(|index| wrong.pick(*index));
            assert_eq!(wrong.verdict().as_deref(), Some("Wrong. The right order is: S2, S3, S1."));
            assert_eq!([0, 1, 2].map(|n| wrong.mark(n)).iter().filter(|mark| **mark == Mark::Right).count(), 1);
        };
        check("ask order \"Who comes first?\" S2 S3 S1", &["S1", "S2", "S3"], &[1, 2, 0]);
        let mut asked = asked("ask order \"Who comes first?\" S1 S2");
        assert_eq!(asked.answers(), ["S2", "S1"]);
        asked.pick(1);
        asked.pick(1);
        asked.pick(0);
        assert_eq!((asked.given, asked.rank(0), asked.rank(1)), (false, Some(1), None));
        asked.pick(1);
        assert_eq!(asked.verdict().as_deref(), Some("Wrong. The right order is: S1, S2."));
    }

    /// Plays a run until it waits, in frames of 10 ms with one simulated second each.
    fn played(text: &str) -> Playback {
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        playback.play();
        until_it_waits(&mut playback);
        playback
    }

    fn until_it_waits(playback: &mut Playback) {
        for _ in 0..10_000 {
            if playback.halt().is_some() {
                return;
            }
            playback.tick(10_000, || true);
        }
        panic!("it does not wait");
    }

    #[test]
    fn play_continues_to_the_answer_and_then_to_the_next_text() {
        let text = "raft 1\nset speed 1\nat 0ms ask \"Is there a leader by then?\" = leader\nat 20ms stop So.\n";
        let mut playback = played(text);
        assert!(matches!(playback.halt(), Some(Halt::Asked(asked)) if !asked.given));
        playback.answer(5);
        playback.answer(0);
        assert!(playback.is_playing() && playback.halt().is_none());
        until_it_waits(&mut playback);
        let Some(Halt::Asked(asked)) = playback.halt() else { panic!("{:?}", playback.halt()) };
        assert_eq!(asked.verdict().as_deref(), Some("Wrong. It had not happened by 20.0 ms."));
        assert_eq!((playback.now(), playback.is_playing()), (Time::millis(20), false));
        playback.play();
        assert_eq!(playback.halt(), Some(&Halt::Said("So.".into())));
        playback.play();
        assert!(playback.is_playing() && playback.halt().is_none());
    }

    #[test]
    fn a_reader_who_does_not_answer_learns_the_reason() {
        let told = |text: &str| {
            let mut playback = played(text);
            playback.skip();
            if playback.is_playing() {
                until_it_waits(&mut playback);
            }
            match playback.halt() {
                Some(Halt::Asked(asked)) => [asked.verdict(), asked.reason()].map(Option::unwrap_or_default),
                waits => panic!("{waits:?}"),
            }
        };
        let text = "raft 1\nset speed 1\nat 0ms ask \"Who leads?\" S1 (S2)\nbecause S2 is first.\nat 20ms stop So.\n";
        assert_eq!(told(text), ["The right answer is: S2.", "S2 is first."]);
        let text = "raft 1\nset speed 1\nat 0ms ask \"A leader by then?\" = leader\nbecause Terms.\nat 20ms stop So.\n";
        assert_eq!(told(text), ["It had not happened by 20.0 ms.", "Terms."]);

        // Without a reason, the run goes on.
        let mut playback = played("raft 1\nset speed 1\nat 0ms ask \"Who leads?\" S1 (S2)\n");
        playback.skip();
        assert!(playback.is_playing() && playback.halt().is_none());
    }

    #[test]
    fn an_action_of_the_reader_changes_the_run() {
        let mut playback =
            played("raft 1\nset speed 1\nat 0ms ask \"Is there a leader by then?\" = leader\nat 900ms stop So.\n");
        playback.answer(0);
        playback.act(Action::Crash(raft_sim_scenario::Who::Follower)).expect("an action");
        playback.play();
        for _ in 0..200 {
            playback.tick(10_000, || true);
        }
        assert!(playback.now() > Time::seconds(1) && playback.halt().is_none());
    }
}

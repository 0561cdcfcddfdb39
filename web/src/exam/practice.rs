//! A round of "Test yourself": an exam with a seed of its own, and then questions of the library about part two of
//! the course. The answers are final one by one.

use std::sync::Arc;

use raft_sim_classroom::possible_logs::exam::{Exam, Level, Question, QuestionKind};
use raft_sim_engine::share_link::route::{Overlay, Place, Route};

use super::practice_text::PROOF;
use super::revision::chapter_for;
use super::story_question::{self, StoryQuestion};

/// The number of exam questions: two of each kind. They come first, because rounds of earlier releases had no others.
const EXAM_QUESTIONS: usize = 10;

/// The number of questions in a round.
pub const QUESTIONS: usize = EXAM_QUESTIONS + story_question::COUNT;

/// A question of a round.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RoundQuestion {
    /// One of the exam.
    Exam(Question),
    /// One of a library story.
    Story(StoryQuestion),
}

impl RoundQuestion {
    /// Returns the right answer.
    pub fn right(&self) -> usize {
        match self {
            RoundQuestion::Exam(question) => question.right,
            RoundQuestion::Story(question) => question.right,
        }
    }

    /// Returns the name of the chapter to revisit; `None` after the right answer.
    pub fn chapter_to_revisit(&self, answer: usize) -> Option<&'static str> {
        (answer != self.right()).then(|| match self {
            RoundQuestion::Exam(question) => chapter_for(question, answer),
            RoundQuestion::Story(question) => question.chapter,
        })
    }

    fn accepts(&self, answer: usize) -> bool {
        match self {
            RoundQuestion::Exam(question) => question.field.accepts(answer),
            RoundQuestion::Story(question) => answer < question.quiz.answers.listed().len(),
        }
    }
}

/// The questions of a round, and the student's way through them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Round {
    exam: Exam,
    questions: Vec<RoundQuestion>,
    /// The answers to the first questions.
    answers: Vec<usize>,
    /// The question on the screen, at most the first open one. [`QUESTIONS`] stands for the result.
    position: usize,
}

impl Round {
    /// Draws the questions for a seed.
    pub fn new(level: Level, seed: u32) -> Round {
        let exam = Exam::new(QuestionKind::Mixed, level, EXAM_QUESTIONS as u32, seed);
        let mut questions: Vec<_> = exam.sheet(0).questions().into_iter().map(RoundQuestion::Exam).collect();
        questions.extend(StoryQuestion::draw(seed).into_iter().map(RoundQuestion::Story));
        Round { questions, exam, answers: Vec::new(), position: 0 }
    }

    /// Reads the text of [`Round::write`]. Returns `None` for any other text.
    pub fn read(text: &str) -> Option<Round> {
        let mut words = text.split(' ');
        let exam = Exam::read(words.next()?).ok()?;
        let position = words.next()?.parse().ok()?;

        let mut round = Round::new(exam.level, exam.seed);
        for word in words {
            round.submit(word.parse().ok()?);
            round.advance();
        }
        round.review(position);

        // The steps above ignore or correct what does not fit, so only an intact text is written back unchanged.
        (round.write() == text).then_some(round)
    }

    /// Returns the text to store: the exam's link, the position, and the answers. A change of this format needs a
    /// migration, because [`Round::read`] accepts only a text that it would write itself.
    pub fn write(&self) -> String {
        let numbers = [&self.position].into_iter().chain(&self.answers);
        numbers.fold(self.exam.link(), |text, number| format!("{text} {number}"))
    }

    /// Returns the exam from which the questions come.
    pub fn exam(&self) -> &Exam {
        &self.exam
    }

    /// Returns the question on the screen with its position; `None` at the result.
    pub fn question(&self) -> Option<(usize, &RoundQuestion)> {
        Some((self.position, self.questions.get(self.position)?))
    }

    /// Returns the submitted answer to the question on the screen.
    pub fn answer(&self) -> Option<usize> {
        self.answers.get(self.position).copied()
    }

    /// Answers the question on the screen. Only the first answer counts.
    pub fn submit(&mut self, answer: usize) {
        if self.answer().is_none() && self.question().is_some_and(|(_, question)| question.accepts(answer)) {
            self.answers.push(answer);
        }
    }

    /// Goes to the first open question, or to the result.
    pub fn advance(&mut self) {
        self.position = self.answers.len();
    }

    /// Returns to an answered question.
    pub fn review(&mut self, position: usize) {
        self.position = position.min(self.answers.len());
    }

    /// Returns true if all questions have an answer.
    pub fn is_complete(&self) -> bool {
        self.answers.len() == QUESTIONS
    }

    /// Returns the answered questions, each with its answer.
    pub fn answered(&self) -> impl Iterator<Item = (&RoundQuestion, usize)> {
        self.questions.iter().zip(self.answers.iter().copied())
    }

    /// Returns the number of right answers.
    pub fn points(&self) -> usize {
        self.answered().filter(|(question, answer)| question.right() == *answer).count()
    }
}

/// Returns the route to the proof of a question, with the way back.
pub fn proof_of(question: &Question) -> Route {
    let mut route = Route::parse(&question.link()).expect("a question links to its proof");
    // The run's own description only lists the logs that its picture shows.
    if let Place::Scenario(run) = &mut route.place {
        Arc::make_mut(run).about = vec![PROOF.into()];
    }
    Route { back: Some(Box::new(Overlay::Practice.into())), ..route }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_answer_counts_and_the_grader_agrees() {
        let mut round = Round::new(Level::Easy, 7);
        let mut sheet = round.exam().sheet(0);
        while let Some((position, question)) = round.question() {
            let right = question.right();
            let answer = if position < 3 { usize::from(right == 0) } else { right };
            assert_eq!(question.chapter_to_revisit(answer).is_some(), position < 3);
            if position < EXAM_QUESTIONS {
                sheet.answers[position] = Some(answer);
            }
            round.submit(answer);
            round.submit(right);
            round.advance();
        }
        assert!(round.is_complete());
        assert_eq!((round.points(), round.exam().grade(&sheet.link()).expect("its sheet").points), (12, 7));
    }

    #[test]
    fn a_stored_round_returns_to_its_verdict_or_its_open_question() {
        for (numbers, position, answer) in
            [("0", 0, None), ("1 0 5", 1, Some(5)), ("2 0 5", 2, None), ("10 0 0 0 0 0 0 0 0 0 0", 10, None)]
        {
            let round = Round::read(&format!("#exam=2.mixed.easy.10.7 {numbers}")).expect(numbers);
            assert_eq!((round.position, round.answer()), (position, answer));
        }
    }

    #[test]
    fn the_url_of_a_proving_run_keeps_its_way_back() {
        let questions = Level::ALL.into_iter().flat_map(|level| Round::new(level, 7).exam.sheet(0).questions());
        for route in questions.map(|question| proof_of(&question)).filter(|route| route.overlay.is_none()) {
            assert!(route.to_string().ends_with("&back=practice"));
            assert_eq!(Route::parse(&route.to_string()), Ok(route));
        }
    }

    #[test]
    fn a_damaged_round_is_refused_whole() {
        for text in ["", "easy.10.7", "easy.10.7 1", "easy.10.7 0 99", "easy.10.7 0 x", "easy.99.7 0"] {
            assert_eq!(Round::read(&format!("#exam=2.mixed.{text}")), None, "{text}");
        }
    }
}

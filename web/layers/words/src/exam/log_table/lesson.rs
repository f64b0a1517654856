//! Lessons about a table, as Markdown in the user's language: an example on real nodes, and the questions for a class.

use glassraft_lessons::lesson::writer::{LessonWriter, OfferedAnswer, manual_start};
use glassraft_lessons::lesson::{self, Beat};
use glassraft_logs::Example;

use crate::model::{Answered, Asked, TableTopic};
use crate::texts::{Phrase, list, log_table, plan};

use super::answers::{Card, headline};
use super::given::given_facts;
use super::story::{paragraph, sentence, title};
use super::vote::choices;

/// The longest example that follows a vote, in steps. A lecture has no time for more.
const MAX_PROOF_STEPS: usize = 12;

/// The longest history whose elections fit into the explanation of an answer.
const MAX_TOLD_ELECTIONS: usize = 5;

/// The lesson in which real nodes play the example for a question.
pub fn example_lesson(answered: &Answered, asked: Asked, example: &Example) -> String {
    let story = lesson::ExampleScript::of(example);
    let title = title(answered, asked).text();
    story.lesson(&title, "", |beat| caption(answered, beat, asked, example))
}

/// The lesson with a question for each topic, after which real nodes prove the most telling answer.
///
/// The app draws the table in place of the run while it asks, because no cluster can start from an impossible table.
pub fn vote_lesson(answered: &Answered, topics: &[TableTopic]) -> String {
    let proof = [answered.most_telling(), Asked::History]
        .into_iter()
        .find_map(|asked| {
            let example = answered.example(asked)?;
            let story = lesson::ExampleScript::of(&example);
            (story.beats().len() <= MAX_PROOF_STEPS).then_some((story, asked, example))
        });
    // The class tells lessons apart by their titles, so each table has its own.
    let table = answered.table.to_string();
    let mut lesson = match &proof {
        Some((.., example)) => {
            LessonWriter::new(&table, &manual_start(&example.start().to_string()))
        }
        None => {
            let nodes = answered.table.rows().len().to_string();
            let settings = [
                ("system", "Raft"),
                ("nodes", &nodes),
                ("settings", "manual on"),
            ];
            LessonWriter::new(&table, &settings)
        }
    };
    for topic in topics {
        ask(&mut lesson, answered, *topic);
    }
    if let Some((story, asked, example)) = &proof {
        let heading = title(answered, *asked).text();
        for beat in story.beats() {
            let (_, text) = caption(answered, beat, *asked, example);
            lesson.step(&heading, &text, &beat.lines());
        }
    }
    lesson.finish()
}

fn ask(lesson: &mut LessonWriter, answered: &Answered, topic: TableTopic) {
    let card = Card::of(answered, topic);
    let (heading, situation) = match topic {
        TableTopic::Reach => (plan::from_logs(), log_table::vote_headline()),
        TableTopic::Leaders => (plan::next_election(), log_table::vote_headline()),
        TableTopic::Survival => (log_table::heading(), plan::all_restart()),
    };
    let told = match given_facts(answered) {
        // The restart comes after what the table states.
        Some(facts) if topic == TableTopic::Survival => facts.then(situation),
        Some(facts) => Phrase::from(situation).then(facts),
        None => situation.into(),
    };
    lesson.step(heading, &told.text(), "expect no leader");
    lesson.text(&card.question.text());
    let offered = choices(answered, topic).into_iter();
    lesson.answers(offered.map(|choice| OfferedAnswer {
        text: choice.text.text(),
        is_right: choice.is_right,
        reason: choice.reason.map(str::to_owned),
    }));
    let explanation = match topic {
        TableTopic::Reach => {
            let history = answered
                .example(Asked::History)
                .filter(|example| example.rounds().len() <= MAX_TOLD_ELECTIONS);
            let rounds = history.iter().flat_map(|example| example.rounds().iter());
            let elections = rounds.map(|round| sentence(&round.election()));
            elections.chain(card.notes).fold(card.answer, Phrase::then)
        }
        TableTopic::Leaders if answered.table.has_membership() => {
            Phrase::from(log_table::own_configuration()).then(plan::winners_marked())
        }
        TableTopic::Leaders => Phrase::from(log_table::not_length())
            .then(log_table::not_best())
            .then(plan::winners_marked()),
        TableTopic::Survival => {
            let about_entry = Some(answered.most_telling()).filter(|asked| asked.cell().is_some());
            let example = about_entry.map(|asked| headline(answered, Some(asked)));
            example
                .into_iter()
                .fold(log_table::why_safe().into(), Phrase::then)
        }
    };
    lesson.text(&explanation.text());
}

/// The heading and the text of a step.
fn caption(answered: &Answered, beat: &Beat, asked: Asked, example: &Example) -> (String, String) {
    let said = answered.caption(asked, example, beat);
    let heading = log_table::round(list(said.terms.iter().map(u64::to_string)));
    (heading.text(), paragraph(&said.sentences).text())
}

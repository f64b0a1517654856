//! Lessons about a table, as Markdown in the user's language: an example on real nodes, and the questions for a class.

use std::fmt::Write as _;

use glassraft_core::logs::Example;
use glassraft_core::scene::{self, Beat, BeatKind};

use crate::model::{Answered, Asked, TableTopic};
use crate::texts::{Phrase, list, what_if};

use super::answers::Card;
use super::story::{Phase, ending, phases, restarts, sentences, title};
use super::vote::choices;

/// The longest example that follows a vote, in steps. A lecture has no time for more.
const MAX_PROOF_STEPS: usize = 12;

/// The lesson in which real nodes play the example for a question.
pub(crate) fn example_lesson(answered: &Answered, asked: Asked, example: &Example) -> String {
    let story = scene::Story::of(example);
    let title = title(answered, asked).text();
    story.lesson(&title, "", |beat| {
        caption(answered, &story, beat, asked, example)
    })
}

/// The lesson with a question for each topic, after which real nodes prove the most telling answer.
///
/// The page draws the table in place of the run while it asks, because no cluster can start from an impossible table.
pub(crate) fn vote_lesson(answered: &Answered, topics: &[TableTopic]) -> String {
    let proof = [answered.most_telling(), Asked::History]
        .into_iter()
        .find_map(|asked| {
            let example = answered.example(asked)?;
            let story = scene::Story::of(&example);
            (story.beats().len() <= MAX_PROOF_STEPS).then_some((story, asked, example))
        });
    let settings = match &proof {
        Some((story, ..)) => story.settings(),
        None => format!(
            "system: Raft\nnodes: {}\nsettings: manual on\n",
            answered.table.rows().len()
        ),
    };
    // The class tells lessons apart by their titles, so each table has its own.
    let mut lesson = format!("---\ntitle: {}\n{settings}---\n", answered.table);
    lesson.extend(topics.iter().map(|topic| question(answered, *topic)));
    if let Some((story, asked, example)) = &proof {
        let heading = title(answered, *asked).text();
        for beat in story.beats() {
            let (_, text) = caption(answered, story, beat, *asked, example);
            lesson += &format!(
                "\n## {heading}\n\n{text}\n\n```console\n{}\n```\n",
                beat.lines().trim_end()
            );
        }
    }
    lesson
}

fn question(answered: &Answered, topic: TableTopic) -> String {
    let card = Card::of(answered, topic);
    let (heading, table) = (what_if::heading(), &answered.table);
    let assumption = if topic == TableTopic::Survival {
        what_if::assumption()
    } else {
        ""
    };
    let mut step = format!(
        "\n## {heading}\n\n`{table}` {assumption}\n\n```console\nexpect no leader\n```\n\n{}\n\n",
        card.question.text()
    );
    for choice in choices(answered, topic) {
        let mark = if choice.is_right { 'x' } else { ' ' };
        let _infallible = writeln!(step, "- [{mark}] {}", choice.text.text());
        step.extend(choice.reason.map(|reason| format!("  > {reason}\n")));
    }
    let explanation = match topic {
        TableTopic::Reach => card.notes.into_iter().fold(card.answer, Phrase::then),
        TableTopic::Leaders => what_if::not_best().into(),
        TableTopic::Survival => what_if::why_safe().into(),
    };
    format!("{step}\n{}\n", explanation.text())
}

/// The heading and the text of a step.
fn caption(
    answered: &Answered,
    story: &scene::Story,
    beat: &Beat,
    asked: Asked,
    example: &Example,
) -> (String, String) {
    let rounds = &example.rounds()[beat.rounds()];
    let is_told = |phase: &Phase| match beat.kind() {
        BeatKind::Election => *phase == Phase::Election,
        BeatKind::Append => *phase == Phase::Append,
        BeatKind::Copies => *phase == Phase::Replication,
        BeatKind::Start | BeatKind::Rounds => true,
    };
    let mut restarted = beat.restarted().to_vec();
    if story.beats().first() == Some(beat) {
        restarted.extend(answered.restarted(asked));
    }
    let told = rounds.iter().flat_map(|round| {
        phases(round)
            .filter(is_told)
            .flat_map(move |phase| sentences(round, phase))
    });
    let is_last = story
        .beats()
        .last()
        .is_some_and(|last| std::ptr::eq(last, beat));
    let all = restarts(&restarted)
        .into_iter()
        .chain(told)
        .chain(ending(asked).filter(|_| is_last).map(Phrase::from));
    let terms = list(rounds.iter().map(|round| round.term().to_string()));
    (
        what_if::round(terms).text(),
        all.reduce(Phrase::then).unwrap_or_default().text(),
    )
}

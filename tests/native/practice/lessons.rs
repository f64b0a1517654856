//! Each question plays as a lesson, whose `expect` lines compare the real nodes with its answer.

use glassraft_base::Wording;
use glassraft_lessons::lesson::Text;
use glassraft_practice::LessonForm;
use glassraft_sample::sample_size;

use super::of_all_kinds;
use crate::lessons::built_in::play;

fn size<'a>(texts: impl IntoIterator<Item = &'a Text>) -> usize {
    let sizes = texts.into_iter().map(|it| it.to_string().chars().count());
    sizes.sum()
}

/// The sizes are those of `docs/scenes/README.md`.
#[test]
fn lessons_play_and_their_texts_fit() {
    for question in of_all_kinds(sample_size(10, 40)) {
        let seed = question.id().seed();
        let poll = question.poll();
        let form = [LessonForm::AskFirst, LessonForm::Watch][seed as usize % 2];
        let source = question.lesson(form, Wording::to_string);
        let place = format!("{}:\n{source}", question.id());
        let played = play(&source, Some(seed.into()));
        let steps = played
            .unwrap_or_else(|error| panic!("{error} in {place}"))
            .steps;
        assert!(steps.iter().all(|it| size(&it.part.text) <= 380), "{place}");
        let asked: Vec<_> = steps.iter().filter_map(|it| it.question.as_ref()).collect();
        assert_eq!(
            asked.len(),
            usize::from(form == LessonForm::AskFirst),
            "{place}"
        );
        for vote in asked {
            let options: Vec<String> = vote.answers.iter().map(Text::to_string).collect();
            let offered: Vec<String> = poll.options().iter().map(Wording::to_string).collect();
            assert_eq!((options, vote.right), (offered, poll.right()), "{place}");
            assert!(vote.reasons[vote.right].is_none(), "{place}");
            assert!(vote.answers.iter().all(|it| size([it]) <= 60), "{place}");
            assert!(size(&steps[0].part.text) <= 260, "{place}");
            assert!(
                size([&vote.text]) <= 100 && size(&vote.reveal.text) <= 340,
                "{place}"
            );
        }
    }
}

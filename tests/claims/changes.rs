//! The stories, lessons and tasks of changed rules, and what the view says in runs with such rules.

use glassraft_lessons::harm::ChangeVerdict;
use glassraft_lessons::lesson::{Lesson, LessonPlayer};
use glassraft_lessons::task::Task;
use glassraft_run::Run;
use glassraft_run::check::RunObserver;
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;

use crate::model::{Item, Mistake, parsed};
use crate::words::rule_changes::{HarmStory, conditions, harm_lesson, harm_task, vote_lesson};

use super::played::{Findings, Scope, check_run};
use super::{conclude, seeds, tables};

/// How long a lesson of etcd goes on after its last step, in µs.
const REST_US: u64 = 20_000_000;

fn play(lesson: Lesson, name: &str) -> LessonPlayer {
    let mut player = LessonPlayer::new(lesson).expect("the lesson has a valid setup");
    while !player
        .advance(|| false)
        .unwrap_or_else(|error| panic!("{name}: {error}"))
    {}
    player
}

/// Checks every change, even after one has failed.
fn check_each(check: fn(RuleChange)) {
    let fails = |change: &&RuleChange| std::panic::catch_unwind(|| check(**change)).is_err();
    let failed = Vec::from_iter(RuleChange::ALL.iter().filter(fails));
    assert!(failed.is_empty(), "{failed:?}");
}

/// The lessons check their logs against the storyboard, so this also shows that both are the same run.
#[test]
fn each_change_plays_as_a_lesson_and_as_a_vote() {
    check_each(|change| {
        let harm = ChangeVerdict::of(change);
        let vote = vote_lesson(change);
        let parse =
            |text: &str| Lesson::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let (_, played) = play(parse(&vote), &vote).into_runs();
        let question = played.steps[0]
            .question
            .as_ref()
            .expect("the vote comes first");
        let expected = match harm {
            ChangeVerdict::Safety(_) => "violate",
            ChangeVerdict::Progress => "halt",
            ChangeVerdict::Time => "slower",
            _ => "no real difference",
        };
        assert!(
            question.answers[question.right]
                .to_string()
                .contains(expected),
            "{change}"
        );
        if let Some(text) = conditions(change.into()) {
            assert!(vote.contains(&text.text()), "{change}");
        }
        let lesson = harm_lesson(change);
        assert_eq!(
            lesson.is_none(),
            harm == ChangeVerdict::NotFound,
            "{change}"
        );
        if let Some(text) = lesson {
            assert!(
                vote.ends_with(&text[text.find("\n## ").unwrap()..]),
                "{change}"
            );
            let harmful = &played.steps[played.steps.len() - 2].part.text[0];
            assert!(
                harmful
                    .to_string()
                    .contains(&change.description().to_string()),
                "{harmful}"
            );
            parse(&text);
        }
    });
}

#[test]
fn each_task_is_solved_by_its_script_and_only_with_its_change() {
    check_each(|change| {
        let Some(text) = harm_task(change) else {
            return;
        };
        let check = |source: &str| Task::parse(source).and_then(|task| task.check()).map(drop);
        assert_eq!(check(&text), Ok(()), "{text}");
        let correct = text.replace(&format!("break {change}"), "no-op off");
        assert!(
            Task::parse(&correct).is_ok() && check(&correct).is_err(),
            "{correct}"
        );
    });
}

#[test]
fn each_story_tells_every_step_and_a_difference() {
    check_each(|change| {
        let Some(story) = HarmStory::of(change) else {
            return;
        };
        let captions: Vec<String> = story.panels.iter().map(|it| it.caption.text()).collect();
        let [changed, correct] = story
            .outcomes
            .map(|it| (it.decision.text(), it.values, it.ending.text()));
        println!(
            "{change}, step {}: {captions:#?}\n{changed:?}\n{correct:?}",
            story.runs.decisive + 1
        );
        assert!(captions.iter().all(|it| it.ends_with('.')), "{change}");
        assert_ne!(changed.2, correct.2, "{change}");
        if let ChangeVerdict::Safety(promise) = ChangeVerdict::of(change) {
            assert!(
                changed.2.contains(&format!("end, {} is", promise.name())),
                "{change}"
            );
            assert_ne!((changed.0, changed.1), (correct.0, correct.1), "{change}");
        }
    });
}

#[test]
fn a_story_tells_what_its_tables_cannot_show() {
    for (change, words) in [
        (RuleChange::ForgetVote, "n2 forgets its vote"),
        (RuleChange::ForgetVote, "n2 has now voted twice in term 1"),
        (RuleChange::FilterOnArrival, "sends the same request again"),
        (
            RuleChange::CountOldVotes,
            "n2's delayed message from term 1 reaches n1",
        ),
        (
            RuleChange::AcceptOldLeader,
            "n3 overwrites its entry 1 from term 2",
        ),
    ] {
        let story = HarmStory::of(change).expect("it does harm");
        let told: String = story.panels.iter().map(|it| it.caption.text()).collect();
        assert!(told.contains(words), "{told}");
    }
    for mistake in Mistake::all() {
        assert_eq!(
            conditions(mistake).is_none(),
            matches!(mistake.harm(), ChangeVerdict::Safety(promise) if promise != Promise::PersistentVote)
        );
    }
}

#[test]
fn each_mistake_has_an_address_and_those_of_etcd_do_their_harm() {
    for mistake in Mistake::all() {
        assert_eq!(
            Mistake::from_fragment(&mistake.to_fragment()),
            Some(mistake)
        );
        assert_eq!(mistake.etcd_lesson().is_some(), mistake.in_etcd().is_some());
        if let (Mistake::EtcdOnly(_), Some(Item::Lesson(lesson)), ChangeVerdict::Safety(promise)) =
            (mistake, mistake.etcd_lesson(), mistake.harm())
        {
            let (mut run, _) = play(parsed(lesson), lesson.name).into_played();
            let mut observer = RunObserver::new();
            run.advance(run.now() + REST_US);
            assert_eq!(observer.catch_up(run.trace()), Ok(()));
            assert!(!observer.verdict(promise).is_held(), "{mistake:?}");
        }
    }
    assert_eq!(Mistake::from_fragment("change=nothing"), None);
}

#[test]
fn sentences_under_changed_rules_are_true() {
    let mut findings = Findings::default();
    let mut check = |run: Run, name: String| {
        let end = run.now();
        check_run(run, &[end], Scope::Caption, &name, &mut findings);
    };
    let all = RuleChange::ALL;
    for story in all.iter().filter_map(|change| HarmStory::of(*change)) {
        let run = Run::replay(story.runs.changed.run().recording()).expect("it was played");
        let name = run.frame().changed_rules().to_string();
        check(run, name);
    }
    for seed in seeds(all.len() as u64) {
        let change = all[usize::try_from(seed).expect("seeds are small") % all.len()];
        check(
            tables::changed_run(seed, &[change]),
            format!("{change}, seed {seed}"),
        );
    }
    conclude("Changed rules", findings);
}

//! The `invite` lines, with which a lesson lets the learner act, and the setting for beginners.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::{
    CHECKED_SEEDS, Invitation, Lesson, LessonError, LessonPlayer, StudentAction, built_in_lessons,
};

/// A lesson of two pauses, in which n1 leads. `first` stands in line 13, and `second` in line 20.
fn lesson(first: &str, second: &str) -> String {
    format!(
        "---\ntitle: Acting\nnodes: 3\n---\n\n```console\ncampaign n1; until leader n1 and quiet\n```\n\n\
         ## First\n\n```console\n{first}\nexpect leader\n```\n\n\
         ## Second\n\n```console\n{second}\nexpect no promise is broken\n```\n"
    )
}

fn play(lesson: Lesson) -> Result<LessonPlayer, LessonError> {
    let mut player = LessonPlayer::new(lesson)?;
    while !player.advance(|| false)? {}
    Ok(player)
}

#[test]
fn the_pause_before_an_invited_command_offers_what_it_does() {
    for (first, command, student_action, node) in [
        ("", "kill n2", StudentAction::Crash, 2),
        ("", "kill all", StudentAction::PowerFailure, 1),
        ("kill n3", "restart n3", StudentAction::Restart, 3),
        ("", "n2$ etcdctl put x 1 &", StudentAction::Write, 2),
        ("", "n3$ etcdctl get x", StudentAction::Read, 3),
        ("", "transfer n2", StudentAction::HandOver, 2),
    ] {
        let [invited, plain] = [format!("invite\n{command}"), command.to_owned()]
            .map(|second| play(Lesson::parse(&lesson(first, &second)).unwrap()).unwrap());
        let node = NodeId::new(node).unwrap();
        assert_eq!(
            *invited.invitations(),
            [(
                0,
                Invitation {
                    student_action,
                    node
                }
            )]
            .into(),
            "{command}"
        );
        assert!(plain.invitations().is_empty());
        assert_eq!(invited.into_played().1, plain.into_played().1, "{command}");
    }
}

#[test]
fn an_invitation_that_the_picture_cannot_offer_is_reported_with_its_line() {
    for (first, second, line, reason) in [
        ("invite\nkill n2", "", 13, "needs an earlier pause"),
        ("", "again\ninvite\nkill n2", 21, "needs an earlier pause"),
        ("", "invite\nkill n2 n3", 20, "must be followed by"),
        ("", "invite\npartition n1 | rest", 20, "must be followed by"),
        ("", "invite", 20, "must be followed by"),
        (
            "",
            "invite\nkill n2\ninvite\nkill n3",
            22,
            "only one command",
        ),
    ] {
        let error = play(Lesson::parse(&lesson(first, second)).unwrap()).unwrap_err();
        assert_eq!(error.line, line, "{second}: {error}");
        assert!(error.to_string().contains(reason), "{second}: {error}");
    }
    let error =
        Lesson::parse(&lesson("", "").replace("nodes: 3", "audience: experts")).unwrap_err();
    assert!(
        error.line == 3 && error.to_string().contains("beginners"),
        "{error}"
    );
}

#[test]
fn the_six_lessons_of_the_first_chapter_are_for_beginners_and_let_them_act() {
    for (place, known) in built_in_lessons().enumerate() {
        let lesson = Lesson::parse(known.source).unwrap();
        assert_eq!(lesson.is_for_beginners(), place < 6, "{}", known.name);
        if lesson.is_for_beginners() {
            let other_run = Lesson::parse(known.source)
                .unwrap()
                .with_seed(*CHECKED_SEEDS.start());
            for run in [lesson, other_run] {
                assert!(
                    !play(run).unwrap().invitations().is_empty(),
                    "{}",
                    known.name
                );
            }
        }
    }
}

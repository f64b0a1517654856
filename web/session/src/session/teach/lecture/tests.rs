//! The lecture follows its commands, without a store or a browser.

use std::rc::Rc;

use glassraft_lessons::lecture::{LecturePlace, LectureSource};

use super::command::LectureCommand::{Plan, TurnBackwards, TurnOnwards};
use super::command::{LectureCommand, PlanCommand, Turn};
use super::state::{LectureEffect, LectureState, Projected};

/// The number of the run in which every stop is shown.
const RUN: u64 = 1;

fn slides() -> Rc<LectureSource> {
    let text = "# Title\n## One (10 min)\n## Two (5 min)";
    Rc::new(LectureSource::Text(text.to_owned()))
}

/// Executes a command, and arrives where it leads.
fn send(lecture: &mut LectureState, command: LectureCommand, now_ms: u64) {
    if let Some(LectureEffect::Show(stop)) = lecture.execute(command, None, now_ms).unwrap() {
        lecture.arrive(*stop, None, RUN, now_ms);
    }
}

fn opened() -> LectureState {
    let mut lecture = LectureState::default();
    send(&mut lecture, Plan(PlanCommand::Open(slides())), 0);
    lecture
}

fn part_and_clock(lecture: &LectureState) -> (usize, Option<u64>) {
    let plan = lecture.plan().unwrap();
    (plan.place.part, plan.started_ms)
}

#[test]
fn the_clock_starts_after_the_title_and_survives_a_link_into_the_same_lecture() {
    let mut lecture = opened();
    assert_eq!(part_and_clock(&lecture), (0, None));
    send(&mut lecture, TurnOnwards(Turn::Part(1)), 5_000);
    assert_eq!(part_and_clock(&lecture), (1, Some(5_000)));
    let linked = PlanCommand::OpenAt(slides(), LecturePlace { part: 2, pause: 0 });
    send(&mut lecture, Plan(linked), 6_000);
    assert_eq!(part_and_clock(&lecture), (2, Some(5_000)));
    send(&mut lecture, TurnBackwards(Turn::Part(0)), 7_000);
    assert_eq!(part_and_clock(&lecture), (0, None));
}

#[test]
fn the_lecture_keeps_its_place_until_the_next_part_is_shown() {
    let mut lecture = opened();
    let effect = lecture.execute(Plan(PlanCommand::GoTo(2)), None, 5_000);
    assert!(matches!(effect, Ok(Some(LectureEffect::Show(_)))));
    assert_eq!(part_and_clock(&lecture), (0, None));
}

#[test]
fn the_lecturer_returns_from_another_run_to_the_same_part() {
    let mut lecture = opened();
    send(&mut lecture, Plan(PlanCommand::GoTo(2)), 0);
    lecture.follow(&Projected {
        run: RUN + 1,
        lesson: None,
        systems: None,
        is_presented: true,
        is_covered: false,
    });
    assert_eq!(lecture.plan().unwrap().run, None);
    send(&mut lecture, Plan(PlanCommand::Return), 0);
    let plan = lecture.plan().unwrap();
    assert_eq!((plan.place.part, plan.run), (2, Some(RUN)));
}
